/*-------------------------------------------------------------------------
 *
 * snapshot.h
 *	  A new snapshot for reading our own tables, also during a parallel query.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_BACKEND_SNAPSHOT_H
#define CVG_BACKEND_SNAPSHOT_H

#include "node/compat.h"

#include "access/xact.h"
#include "utils/snapmgr.h"

/*
 * Return a snapshot that sees all that has committed.  Register or push it before taking another.
 *
 * Code that a function reaches which is not PARALLEL UNSAFE must use this, since the server refuses
 * GetLatestSnapshot() in parallel mode, even in the leader.  It does allow a snapshot for catalogs,
 * and takes that anew for each relation that has no syscache.
 */
static inline Snapshot
cvg_latest_snapshot(void)
{
	return IsInParallelMode() ? GetCatalogSnapshot(InvalidOid) : GetLatestSnapshot();
}

#endif							/* CVG_BACKEND_SNAPSHOT_H */
