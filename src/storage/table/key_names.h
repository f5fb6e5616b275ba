/*-------------------------------------------------------------------------
 *
 * key_names.h
 *	  Checking the column names in a key that a user has given as JSON.
 *
 * Such a key is matched by containment, so a misspelled name would just match no row.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_TABLE_KEY_NAMES_H
#define CVG_TABLE_KEY_NAMES_H

#include "node/compat.h"

/* ERROR unless the key is a JSON object, and each name in it is a column of the table. */
extern void cvg_check_column_names(Relation relation, Jsonb *key);

/* Like cvg_check_column_names(), but if the table has a key, only its columns are allowed. */
extern void cvg_check_key_names(Relation relation, Jsonb *key);

#endif							/* CVG_TABLE_KEY_NAMES_H */
