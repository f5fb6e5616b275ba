/*-------------------------------------------------------------------------
 *
 * stale_tables.h
 *	  converge.stale_tables: the tables that this branch has to copy again.
 *
 * A branch *marks* a table when its terms for the table change (terms.h).  All functions need a
 * transaction.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_STALE_TABLES_H
#define CVG_CATALOG_STALE_TABLES_H

#include "node/compat.h"

/* Mark a replicated table, as of now. */
extern void cvg_stale_table_mark(Oid rootid);

#endif							/* CVG_CATALOG_STALE_TABLES_H */
