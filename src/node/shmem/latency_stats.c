/*-------------------------------------------------------------------------
 *
 * latency_stats.c
 *	  Statistics of replication lag, and whether members respond and make progress.
 *
 * See latency_stats.h for what each exported function does.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/shmem/latency_stats.h"
#include "node/shmem/member_slots.h"
#include "node/shmem/origin_slots.h"
#include "node/shmem/own_commits.h"
#include "node/shmem/peer_slots.h"

void
cvg_figures_watch(CvgDb *db, int64 seq, TimestampTz at)
{
	CvgFigures *f = cvg_figures(db);

	LWLockAcquire(&db->commit_lock, LW_EXCLUSIVE);
	if (!cvg_figures_is_watching(db))
	{
		f->probe_at = at;
		f->probe_origin = db->origin;

		/* end_watch() reads these fields without commit_lock, once it has seen the seq */
		pg_write_barrier();
		pg_atomic_write_u64(&f->probe_seq, (uint64) seq);
	}
	LWLockRelease(&db->commit_lock);
}

/*
 * Have all members with data reported our entry with this seq?  Returns false if there are no such
 * members.  The caller holds CvgDb.lock.
 */
static bool
is_everywhere(CvgDb *db, int64 seq)
{
	int			own = cvg_own_slot(db);
	bool		any = false;

	for (int i = 0; i < cvg_db_members(db)->n && own >= 0; i++)
	{
		CvgMemberSlot *m = &cvg_db_members(db)->slots[i];

		if (!cvg_member_has_data(m))
			continue;
		if (m->progress[own] < seq)
			return false;
		any = true;
	}
	return any;
}

/* If all members have the watched entry, count its lag, and let the next commit be watched. */
static void
end_watch(CvgDb *db, TimestampTz now)
{
	CvgFigures *f = cvg_figures(db);
	int64		seq = (int64) pg_atomic_read_u64(&f->probe_seq);

	Assert(LWLockHeldByMeInMode(&db->lock, LW_EXCLUSIVE));
	if (seq == 0)
		return;
	pg_read_barrier();
	if (f->probe_origin == db->origin)
	{
		if (!is_everywhere(db, seq))
			return;
		cvg_histogram_add(&f->everywhere, now - f->probe_at);
	}
	/* otherwise it was written under a former replica id; watch the next one */
	pg_atomic_write_u64(&f->probe_seq, 0);
}

CvgGap
cvg_figures_gap(CvgDb *db, const CvgMemberSlot *member, const int64 *ours)
{
	CvgGap		gap = {0};

	for (int i = 0; i < cvg_db_origins(db)->n; i++)
	{
		/* db->origin is this node, whose own progress is not kept in its slot */
		int64		here = cvg_db_origins(db)->slots[i].id == db->origin ?
			cvg_committed_seq(db) :
			cvg_db_origins(db)->slots[i].seq;
		int64		there = member->progress[i];

		/* the member has all its own entries, including those that it has only just announced */
		if (strcmp(cvg_db_origins(db)->slots[i].replica_id, member->replica_id) == 0)
			there = Max(there, member->last_seq);
		gap.there += Max((ours != NULL ? ours[i] : here) - there, 0);
		if (cvg_db_origins(db)->slots[i].id != db->origin)
			gap.here += Max(there - here, 0);
		gap.sum_there += member->progress[i];
		gap.sum_here += here;
	}
	if (cvg_origin_slot_by_name(db, cvg_slice_cstring(member->replica_id)) == NULL)
		gap.here += member->last_seq;	/* none of its entries has arrived yet */
	return gap;
}

void
cvg_figures_reported(CvgDb *db, CvgMemberSlot *member, TimestampTz now)
{
	CvgGap		gap = cvg_figures_gap(db, member, NULL);

	/* note when each direction last advanced; api/check/sync_status.c finds stalls by that */
	if (gap.there == 0 || gap.sum_there > member->taken)
		member->took_at = now;
	if (gap.there == 0)
		member->large_answer = 0;
	if (gap.here == 0 || gap.sum_here > member->given)
		member->gave_at = now;
	member->taken = gap.sum_there;
	member->given = gap.sum_here;
	end_watch(db, now);
}

/*
 * Return the member that now writes under this replica id, or NULL.  The caller holds CvgDb.lock.
 */
static const CvgMemberSlot *
member_of(CvgDb *db, CvgSlice origin)
{
	for (int i = 0; i < cvg_db_members(db)->n; i++)
	{
		if (cvg_db_members(db)->slots[i].in_use &&
			cvg_slice_eq(cvg_slice_cstring(cvg_db_members(db)->slots[i].replica_id), origin))
			return &cvg_db_members(db)->slots[i];
	}
	return NULL;
}

/* Return the measured offset of a member's clock from ours; unknown while its clock_at is 0. */
static CvgClockOf
clock_of(const CvgMemberSlot *m)
{
	return (CvgClockOf) {.ahead = m->clock_ahead,.error = m->clock_error};
}

TimestampTz
cvg_figures_sent(CvgDb *db, const char *peer_name, CvgStamp there, TimestampTz now)
{
	const CvgMemberSlot *m = cvg_member_slot(db, cvg_slice_cstring(peer_name));
	CvgClockOf	clock;

	if (there == 0 || m == NULL || m->clock_at == 0)
		return now;
	clock = clock_of(m);
	return cvg_clock_ours(&clock, there);
}

CvgOriginFigures
cvg_figures_of(CvgDb *db, CvgSlice origin)
{
	CvgOriginSlot *slot = cvg_origin_slot_by_name(db, origin);
	const CvgMemberSlot *m = member_of(db, origin);
	CvgOriginFigures of = {0};

	if (slot == NULL || m == NULL || m->clock_at == 0)
		return of;
	of.delays = &cvg_figures(db)->here[cvg_origin_index(db, slot)];
	of.clock = clock_of(m);
	return of;
}

void
cvg_figures_applied(CvgOriginFigures *of, CvgStamp stamp, TimestampTz sent, TimestampTz now)
{
	if (of->delays != NULL)
		cvg_histogram_add(of->delays, cvg_clock_age(&of->clock, stamp, sent, now));
}

void
cvg_figures_large_answer(CvgDb *db, const char *node_name, int64 bytes)
{
	CvgMemberSlot *member;

	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	member = cvg_member_slot(db, cvg_slice_cstring(node_name));
	if (member != NULL)
		member->large_answer = bytes;
	LWLockRelease(&db->lock);
}

void
cvg_figures_moved(CvgDb *db, const char *node_name, bool to_it)
{
	CvgMemberSlot *member;

	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	member = cvg_member_slot(db, cvg_slice_cstring(node_name));
	if (member != NULL)
		*(to_it ? &member->took_at : &member->gave_at) = GetCurrentTimestamp();
	LWLockRelease(&db->lock);
}

bool
cvg_peer_is_silent(CvgDb *db, const char *name)
{
	CvgPeerSlot link = cvg_peer_get(db, name);
	const CvgMemberSlot *member;
	TimestampTz heard_at;

	LWLockAcquire(&db->lock, LW_SHARED);
	member = cvg_member_slot(db, cvg_slice_cstring(name));
	heard_at = member != NULL ? member->received_at : 0;
	LWLockRelease(&db->lock);
	if (!link.in_use || link.paused || cvg_reported_lately(heard_at))
		return false;

	/* its reports have stopped, or it has never reported and does not answer our handshake */
	return heard_at != 0 || (link.failures > 0 && !link.greeted);
}

bool
cvg_peer_is_relayed(CvgDb *db, const CvgMemberSlot *member)
{
	const CvgPeerSlot *link = cvg_peer_slot(db, member->node_name);

	return link != NULL && link->optional && cvg_reported_lately(member->received_at);
}
