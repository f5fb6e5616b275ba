/*-------------------------------------------------------------------------
 *
 * refreshes.h
 *	  Whether a REFRESH MATERIALIZED VIEW may be among the pending commands, and their snapshots.
 *
 * Every entry that is applied has to know that, and so has every report.  Finding it out takes no
 * lock.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SHMEM_REFRESHES_H
#define CVG_SHMEM_REFRESHES_H

#include "node/compat.h"

#include "node/shmem.h"

extern CvgDbArea cvg_refreshes_area;

/* May a refresh be queued?  That is so from before its commit until the manager finds it done. */
extern bool cvg_may_be_refreshing(const CvgDb *db);

/* Note that this transaction queues a refresh; and that such a transaction has ended. */
extern void cvg_refreshes_queuing(CvgDb *db);
extern void cvg_refreshes_queued(CvgDb *db);

/* The manager calls the first before it reads the queue, and the second if that has no refresh. */
extern uint32 cvg_refreshes_before_look(const CvgDb *db);
extern void cvg_refreshes_found_none(CvgDb *db, uint32 before_look);

/* The manager notes whether some refresh is postponed.  Returns true if that is news. */
extern bool cvg_refreshes_note_postponed(CvgDb *db, bool any);

/* May a refresh be queued or postponed? */
extern bool cvg_may_owe_refresh(const CvgDb *db);

/*
 * Return the timestamp of the last command that may replace the refresh with the timestamp "at".
 * That stays the same until apply has passed it, and then becomes "newest".
 */
extern CvgStamp cvg_refreshes_backlog_end(CvgDb *db, CvgStamp at, CvgStamp newest);

/* ---- kept snapshots (group/worker/snapshot_keeper.c), by cvg_pending_number() ---- */

typedef enum CvgKeptState
{
	CVG_KEPT_NONE,
	CVG_KEPT_WANTED,
	CVG_KEPT_TAKEN
} CvgKeptState;

typedef struct CvgKeptSnapshot
{
	uint32		number;
	CvgKeptState state;
	NameData	name;			/* for ImportSnapshot(), once it is taken */
} CvgKeptSnapshot;

/* Ask for a snapshot for a refresh, unless that was done before or there is no room. */
extern void cvg_kept_ask(CvgDb *db, uint32 number);

/* Return the snapshot of a refresh. */
extern CvgKeptSnapshot cvg_kept_find(CvgDb *db, uint32 number);

/* Return one of the snapshots that are wanted.  If there is none, its state says so. */
extern CvgKeptSnapshot cvg_kept_wanted(CvgDb *db);

/* Replace the snapshot with the same number, if there is one. */
extern void cvg_kept_update(CvgDb *db, CvgKeptSnapshot snapshot);

/* Forget all snapshots that are in this state. */
extern void cvg_kept_forget(CvgDb *db, CvgKeptState state);

#endif							/* CVG_SHMEM_REFRESHES_H */
