/*-------------------------------------------------------------------------
 *
 * named_keys.h
 *	  References that have no foreign key, as the caller of a mend names them.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_MEND_NAMED_KEYS_H
#define CVG_MEND_NAMED_KEYS_H

#include "node/compat.h"

#include "storage/table/foreign_keys.h"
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

/* Return how two columns of such a key are compared.  Its tables must be set. */
extern CvgKeyPair cvg_key_pair(const CvgForeignKey *key, AttrNumber referring, AttrNumber referred);

#endif							/* CVG_MEND_NAMED_KEYS_H */
