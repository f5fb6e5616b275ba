/*-------------------------------------------------------------------------
 *
 * attached_writes.h
 *	  Keeping this node's writes to a table that another node has attached as a partition.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_DDL_ATTACHED_WRITES_H
#define CVG_DDL_ATTACHED_WRITES_H

#include "node/compat.h"

/* Call before a locked table is attached to the replicated table "rootid". */
extern void cvg_before_attach(Oid relid, Oid rootid);

/* Call after that, when the partition's rows are captured. */
extern void cvg_after_attach(Oid relid);

#endif							/* CVG_DDL_ATTACHED_WRITES_H */
