/*-------------------------------------------------------------------------
 *
 * named_keys.h
 *	  Parsing the parameter "columns" of unite(), restore_with_references() and undo_unite().
 *
 * It lists references that have no foreign key.  Each becomes a *named key*: a CvgForeignKey that
 * is then treated like one from the catalogs.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_MEND_NAMED_KEYS_H
#define CVG_MEND_NAMED_KEYS_H

#include "node/compat.h"

#include "storage/loss/foreign_keys.h"
#include "utils/array.h"

/*
 * Return a CvgForeignKey for each text of an array, and for each inheritance child of its table.
 * A text has one of the forms below.  The first two refer to the key of "parent".
 *
 *	 table.column
 *	 table (column, ...)
 *	 table (column, ...) REFERENCES table [ (column, ...) ]
 */
extern List *cvg_named_keys(Oid parent, ArrayType *texts);

/*
 * Return the CvgKeyPair that compares a referring column of key->child with a referenced column of
 * key->parent.  If only the referring column is a string, both are compared as text.
 */
extern CvgKeyPair cvg_key_pair(const CvgForeignKey *key, AttrNumber referring, AttrNumber referred);

#endif							/* CVG_MEND_NAMED_KEYS_H */
