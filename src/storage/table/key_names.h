/*-------------------------------------------------------------------------
 *
 * key_names.h
 *	  Checking the column names in a key that a user has given as JSON.
 *
 * Functions such as converge.discard() take the key of a row as in '{"id": 7}', and match it by
 * jsonb containment.  Without these checks, a misspelled name would silently match no row.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_TABLE_KEY_NAMES_H
#define CVG_TABLE_KEY_NAMES_H

#include "node/compat.h"

/* Raise an ERROR unless the key is a JSON object, and each name in it is a column of the table. */
extern void cvg_check_column_names(Relation relation, Jsonb *key);

/*
 * Raise an ERROR unless the key is a JSON object whose names are key columns of the replicated
 * table.  In a table without a key, any of its columns is allowed.
 */
extern void cvg_check_key_names(Relation relation, Jsonb *key);

/*
 * Convert a key given as jsonb to the bytes by which the change log identifies the row.  ERROR if
 * the table has no key, or a key column is missing.
 */
struct CvgRel;
extern CvgSlice cvg_key_from_json(Relation rel, struct CvgRel *info, Datum json);

#endif							/* CVG_TABLE_KEY_NAMES_H */
