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
 * Return a snapshot that sees all transactions that have committed by now.  Register or push it
 * before taking another.
 *
 * Code that is reachable from a function that is not PARALLEL UNSAFE must use this, since the
 * server refuses GetLatestSnapshot() in parallel mode, even in the leader.  The server does allow a
 * catalog snapshot there, and takes a new one for any relation that has no syscache, which is true
 * of InvalidOid.
 *
 * A catalog snapshot also serves before the transaction's first query.  Any other would count as
 * that query, and make SET TRANSACTION fail.
 */
static inline Snapshot
cvg_latest_snapshot(void)
{
	return IsInParallelMode() || !FirstSnapshotSet ? GetCatalogSnapshot(InvalidOid) :
		GetLatestSnapshot();
}

#endif							/* CVG_BACKEND_SNAPSHOT_H */
