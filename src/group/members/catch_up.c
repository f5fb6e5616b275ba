/*-------------------------------------------------------------------------
 *
 * catch_up.c
 *	  Deciding how long the writers of a restored or promoted node wait.
 *
 * Such a node knows that it has lost part of its past, so a write might revive a deleted row, or
 * get an id again.  It is therefore *behind* from the moment that it takes a new replica id, and
 * its writers wait (replication/session/statement.c).  The first report of each peer that has all
 * rows adds that peer's progress to a *target*, and the wait ends when this node has reached that.
 *
 * But a node that was lagging never had much of the target.  Each peer knows what the former life
 * has written and acknowledged, sends that first, and says when we have it again.  Once all that
 * answer have said so, the rest is ordinary lag.  We then wait only a moment longer, for what the
 * former life may have applied after its last report.  A peer says nothing if it has no such
 * report.  Nor can we trust it if we have reported under the former id since the loss, or cannot
 * tell.
 *
 * The wait also ends after five seconds without an answer or progress, since a node that is alone
 * has to take writes.  A long command is progress.  Other traffic is none, or one stuck entry would
 * stop the writers for good.  A restart does not end the wait.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "core/base/backoff.h"
#include "core/members/gossip.h"
#include "group/members/catch_up.h"
#include "node/catalog/behind.h"
#include "node/guc.h"
#include "node/shmem/origin_slots.h"
#include "node/shmem/own_past.h"
#include "node/shmem/peer_slots.h"
#include "node/sql/sql.h"
#include "schema/notes/removed_partitions.h"

#define PATIENCE_MS		5000

/* How long we wait for the entries that the former life had applied, but not acknowledged. */
#define UNREPORTED_MS	2000

/* What the manager sees at one time. */
typedef struct Look
{
	int			silent;			/* peers whose progress is not in the target yet */
	int64		missing;		/* entries up to the target */
	bool		lacks_past;		/* some of them may be ones that this node once had */
	int64		applied;		/* entries of all origins */
	int64		work;			/* changes while a receiver is busy with a large entry or a
								 * resync */
} Look;

/* The present wait. */
static struct
{
	int32		origin;			/* ours, or 0 if there has been no wait */
	TimestampTz began_at;
	int64		advanced_at;	/* by cvg_boot_clock() */
	Look		then;			/* at that time */
	int64		lacked_past_at; /* when Look.lacks_past was last true, by the same clock */
	bool		has_answered[CVG_MAX_PEERS];
	int64		target[CVG_MAX_ORIGINS];	/* indexed like the origin slots */
}			catching_up;

/* Add a peer's progress to the target, unless it counts already.  False if it is not known yet. */
static bool
take_answer(CvgDb *db, int peer, const CvgMemberSlot *member)
{
	if (catching_up.has_answered[peer])
		return true;
	if (member == NULL || member->received_at < catching_up.began_at)
		return false;
	for (int i = 0; i < cvg_db_origins(db)->n; i++)
		catching_up.target[i] = Max(catching_up.target[i], member->progress[i]);

	/* we learn of a new origin by its first entry, and then take the next report */
	catching_up.has_answered[peer] = !member->lacks_origins;
	return catching_up.has_answered[peer];
}

/* May a peer have something that we once had, and still lack?  One that is down does not count. */
static bool
may_have_past(const CvgPeerSlot *peer, const CvgMemberSlot *member)
{
	TimestampTz heard_at = Max(member != NULL ? member->received_at : 0, catching_up.began_at);

	if (member != NULL && member->received_at > catching_up.began_at &&
		(member->remarks[CVG_ABOUT_US] & CVG_REMARK_HAS_PAST) != 0)
		return false;
	return peer->greeted || !cvg_has_passed(heard_at, GetCurrentTimestamp(), PATIENCE_MS);
}

/* Bring the target up to date, and see how far we are. */
static Look
look(CvgDb *db)
{
	Look		now = {0};

	LWLockAcquire(&db->lock, LW_SHARED);
	now.lacks_past = !cvg_db_past(db)->was_noticed;
	for (int i = 0; cvg_exchange && i < cvg_db_peers(db)->n; i++)
	{
		const CvgPeerSlot *peer = &cvg_db_peers(db)->slots[i];
		const CvgMemberSlot *member = cvg_member_slot(db, cvg_slice_cstring(peer->name));

		if (!peer->in_use || peer->paused || (member != NULL && !cvg_member_counts(member)))
			continue;
		now.silent += !take_answer(db, i, member);
		now.lacks_past |= may_have_past(peer, member);
		now.work += peer->worked_at % PG_INT32_MAX + peer->bytes + peer->resync.rows_merged;
	}
	for (int i = 0; i < cvg_db_origins(db)->n; i++)
	{
		const CvgOriginSlot *origin = &cvg_db_origins(db)->slots[i];

		if (origin->id == db->origin)
			continue;
		now.missing += Max(catching_up.target[i] - origin->seq, 0);
		now.applied += origin->seq;
	}
	LWLockRelease(&db->lock);
	return now;
}

/* Is a receiver busy with one long transaction, such as the build of an index? */
static bool
runs_long_transaction(void)
{
	bool		runs;

	cvg_sql_begin();
	runs = cvg_trusted_sql("SELECT FROM pg_stat_activity WHERE datname = current_database()"
						   " AND backend_type = 'pg_converge receiver' AND backend_xid IS NOT NULL"
						   " AND xact_start < clock_timestamp() - interval '2s'"
						   " AND coalesce(wait_event_type, '') NOT IN ('Lock', 'Extension')",
						   "") > 0;
	cvg_sql_end();
	return runs;
}

bool
cvg_catch_up_tend(CvgDb *db)
{
	bool		is_new = catching_up.origin != db->origin;
	const Look *then = &catching_up.then;
	bool		is_overdue;
	Look		now;

	if (likely(!cvg_db_past_unlocked(db)->is_behind))
		return false;
	if (is_new)
	{
		memset(&catching_up, 0, sizeof(catching_up));
		catching_up.origin = db->origin;
		catching_up.began_at = GetCurrentTimestamp();
	}
	now = look(db);
	is_overdue = cvg_has_passed(catching_up.advanced_at, cvg_boot_clock(), PATIENCE_MS);
	if (is_new || now.silent < then->silent || now.missing != then->missing ||
		(is_overdue && now.missing > 0 &&
		 ((now.applied == then->applied && now.work != then->work) || runs_long_transaction())))
	{
		catching_up.advanced_at = cvg_boot_clock();
		catching_up.then = now;
		is_overdue = false;
	}
	if (is_new || now.lacks_past)
		catching_up.lacked_past_at = cvg_boot_clock();
	if (now.silent + now.missing > 0 && !is_overdue &&
		!cvg_has_passed(catching_up.lacked_past_at, cvg_boot_clock(), UNREPORTED_MS))
		return true;
	if (now.silent + now.missing > 0 && is_overdue)
		ereport(LOG,
				(errmsg("pg_converge: node \"%s\" takes writes before it has caught up",
						db->node_name),
				 now.missing > 0 ?
					 errdetail("No missing change has been applied for %d seconds.",
							   PATIENCE_MS / 1000) :
					 errdetail_plural("%d peer has not answered.", "%d peers have not answered.",
									  now.silent, now.silent)));
	cvg_note_removals_run();
	cvg_sql_begin();
	cvg_behind_write(false);
	cvg_sql_end();
	cvg_db_past_unlocked(db)->is_behind = false;
	cvg_tell_all(db);
	return false;
}
