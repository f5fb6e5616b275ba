/*-------------------------------------------------------------------------
 *
 * copied_rows.h
 *	  Recording our deletes of rows without a key that another node has copied to a new partition.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SCHEMA_DDL_COPIED_ROWS_H
#define CVG_SCHEMA_DDL_COPIED_ROWS_H

#include "node/compat.h"

/*
 * Record these deletes as lost, if the running command is another node's.  Call after it has
 * attached a partition.  "root" may be InvalidOid.
 */
extern void cvg_record_copied_rows(Oid root);

#endif							/* CVG_SCHEMA_DDL_COPIED_ROWS_H */
