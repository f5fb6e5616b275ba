/*-------------------------------------------------------------------------
 *
 * transfer.h
 *	  Serving a snapshot to a joining node of 0.4.0, so that it can resume after a lost connection.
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

/* Main function of the worker that writes one snapshot to a file.  arg is the database's OID. */
extern PGDLLEXPORT void cvg_transfer_main(Datum arg);

#endif							/* CVG_LEGACY_TRANSFER_H */
