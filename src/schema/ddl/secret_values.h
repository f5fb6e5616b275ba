/*-------------------------------------------------------------------------
 *
 * secret_values.h
 *	  The random values that this transaction's ADD COLUMN commands have given to existing rows.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_DDL_SECRET_VALUES_H
#define CVG_DDL_SECRET_VALUES_H

#include "node/compat.h"

#include "nodes/pg_list.h"

/* Return the OIDs of the tables whose rows have got such values. */
extern List *cvg_tables_with_random_values(void);

#endif							/* CVG_DDL_SECRET_VALUES_H */
