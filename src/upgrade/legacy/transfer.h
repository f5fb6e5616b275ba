/*-------------------------------------------------------------------------
 *
 * transfer.h
 *	  Snapshots for joining nodes that outlast a connection.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_LEGACY_TRANSFER_H
#define CVG_LEGACY_TRANSFER_H

#include "node/compat.h"

#include "node/shmem.h"

/* Request the shared memory; called from _PG_init(). */
extern void cvg_transfer_init(void);

/* End the transfers to a node.  Takes CvgDb.lock, but only if there are any. */
extern void cvg_transfer_cancel(CvgDb *db, const char *node_name);

extern PGDLLEXPORT void cvg_transfer_main(Datum arg);

#endif							/* CVG_LEGACY_TRANSFER_H */
