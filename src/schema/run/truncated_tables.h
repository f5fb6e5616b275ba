/*-------------------------------------------------------------------------
 *
 * truncated_tables.h
 *	  Removing the rows that another node has truncated without tombstones.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SCHEMA_RUN_TRUNCATED_TABLES_H
#define CVG_SCHEMA_RUN_TRUNCATED_TABLES_H

#include "node/compat.h"

#include "replication/apply/apply_int.h"

/* Run the truncations whose notes this transaction has applied.  Its tables have to be closed. */
extern void cvg_run_truncations(CvgApply *ap);

#endif							/* CVG_SCHEMA_RUN_TRUNCATED_TABLES_H */
