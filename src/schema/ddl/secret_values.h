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

/* Return a table whose rows have got such values, and that is older than the transaction; or 0. */
extern Oid	cvg_table_with_random_values(void);

#endif							/* CVG_DDL_SECRET_VALUES_H */
