/*-------------------------------------------------------------------------
 *
 * late_snapshots.h
 *	  Which sessions have a snapshot that one server would not have given them.
 *
 * TRUNCATE takes a table's rows from older snapshots too, if they have not locked the table.  On
 * one server, a snapshot that begins after the rows were copied to an archive finds them there.  On
 * a node that lags it may not.  So a snapshot is *late* if it was taken while this node lacked a
 * transaction that had already committed on another, and if it can still get to further tables.
 *
 * Receivers record when the node has lagged, and sessions when they take such snapshots
 * (replication/session/lasting_snapshots.c).
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SHMEM_LATE_SNAPSHOTS_H
#define CVG_SHMEM_LATE_SNAPSHOTS_H

#include "node/compat.h"

#include "node/shmem.h"

extern CvgDbArea cvg_lags_area;

/*
 * Record that this node has lacked, until now, a transaction that was committed at "since".  Takes
 * CvgDb.lock.
 */
extern void cvg_lag_ended(CvgDb *db, CvgStamp since);

/*
 * Record that this statement has a snapshot with which it may read tables that it has not locked.
 */
extern void cvg_lasting_snapshot_taken(CvgDb *db);

/* Has this transaction recorded a snapshot with cvg_lasting_snapshot_taken()? */
extern bool cvg_has_lasting_snapshot(void);

/*
 * May the process with this pid have a late snapshot?  xact_start is when its transaction began, or
 * 0 if that is unknown.
 */
extern bool cvg_snapshot_is_late(pid_t pid, TimestampTz xact_start);

#endif							/* CVG_SHMEM_LATE_SNAPSHOTS_H */
