/*-------------------------------------------------------------------------
 *
 * node_clocks.c
 *	  Building this node's vector clocks from shared memory, for reports and entries.
 *
 * See node_clocks.h for what each exported function does.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "core/base/vclock.h"
#include "core/log/ceiling.h"
#include "core/log/progress.h"
#include "core/members/gossip.h"
#include "node/guc.h"
#include "node/shmem/member_slots.h"
#include "node/shmem/node_clocks.h"
#include "node/shmem/origin_slots.h"
#include "node/shmem/own_commits.h"
#include "node/shmem/stamps.h"

CvgSlice
cvg_make_clock(CvgClockEntry *entries, int n)
{
	CvgBuf		out = cvg_new_buf();

	if (cvg_vclock_from_entries(entries, n, &out) != CVG_OK)
		elog(ERROR, "could not build the vector clock of the node");
	return cvg_buf_slice(&out);
}

/* A copy of the origin slots, from which a vector clock can be built without the lock. */
typedef struct OriginsCopy
{
	int			n;
	CvgOriginSlot slots[CVG_MAX_ORIGINS];
	int64		values[CVG_MAX_ORIGINS];	/* the clock to be built, by slot; initially the stable
											 * clock */
} OriginsCopy;

/* Copy the origin slots and the stable clock.  Takes CvgDb.lock. */
static void
copy_origins(CvgDb *db, OriginsCopy *o)
{
	LWLockAcquire(&db->lock, LW_SHARED);
	o->n = cvg_db_origins(db)->n;
	memcpy(o->slots, cvg_db_origins(db)->slots, o->n * sizeof(CvgOriginSlot));
	memcpy(o->values, cvg_db_origins(db)->stable, o->n * sizeof(CvgStamp));
	LWLockRelease(&db->lock);
}

/* Encode o->values as a vector clock.  Origins whose value is 0 are left out. */
static CvgSlice
clock_of(const OriginsCopy *o)
{
	CvgClockEntry entries[CVG_MAX_ORIGINS];
	int			n = 0;

	for (int i = 0; i < o->n; i++)
	{
		if (o->values[i] != 0)
			entries[n++] = (CvgClockEntry) {cvg_slice_cstring(o->slots[i].replica_id),
											o->values[i]};
	}
	return cvg_make_clock(entries, n);
}

CvgSlice
cvg_progress_clock(CvgDb *db)
{
	int64		own = cvg_committed_seq(db);
	OriginsCopy o;

	copy_origins(db, &o);
	for (int i = 0; i < o.n; i++)
		o.values[i] = o.slots[i].id == db->origin ? own : o.slots[i].seq;
	return clock_of(&o);
}

void
cvg_horizon_inflight(CvgDb *db, CvgHeldBack by, CvgHorizon *own)
{
	const CvgInflight *skipped = by == CVG_OTHER_WRITERS ? cvg_my_inflight() : NULL;

	cvg_horizon_begin(own, cvg_last_stamp(db));
	pg_memory_barrier();
	for (int i = 0, n = cvg_inflight_used(); i < n; i++)
	{
		CvgInflight *slot = &cvg_shared->inflight[i];
		int64		seq;
		CvgStamp	first = cvg_inflight_read(db, slot, &seq);

		/* a writer whose seq is given as 0 keeps the horizon below its first timestamp */
		if (first != 0 && slot != skipped)
			cvg_horizon_add(own, first, by == CVG_UNSEEN_WRITERS ? 0 : seq);
	}
	pg_read_barrier();
}

/*
 * Return a horizon with "own" for this node, and the copied horizons for all other origins.  An
 * origin whose changes have failed here and wait for a retry stays at its horizon_limit.
 * "nodes" is as for cvg_gossip_horizon().  Overwrites o->values.
 */
static CvgSlice
make_horizon(CvgDb *db, OriginsCopy *o, CvgStamp own, int nodes)
{
	for (int i = 0; i < o->n; i++)
	{
		const CvgOriginSlot *slot = &o->slots[i];

		o->values[i] = slot->id == db->origin ? own :
			cvg_gossip_horizon(slot->horizon, slot->sampled_horizon, slot->stamp, nodes,
							   cvg_heartbeat_interval_ms * INT64CONST(1000));
		if (slot->horizon_limit != 0)
			o->values[i] = Min(o->values[i], slot->horizon_limit);
	}
	return clock_of(o);
}

/* Sample the horizons of all origins, if a step has passed since that was done. */
static void
sample_horizons(CvgDb *db, int nodes)
{
	int64		step = cvg_gossip_step(nodes, cvg_heartbeat_interval_ms * INT64CONST(1000));
	int64		now = cvg_boot_clock();
	CvgOriginTable *origins;

	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	origins = cvg_db_origins(db);
	if (now - origins->sampled_at >= step)
	{
		origins->sampled_at = now;
		for (int i = 0; i < origins->n; i++)
			origins->slots[i].sampled_horizon = origins->slots[i].horizon;
	}
	LWLockRelease(&db->lock);
}

CvgSlice
cvg_horizon_clock(CvgDb *db, int64 *own_last_seq)
{
	return cvg_reported_horizon(db, 0, own_last_seq);
}

CvgSlice
cvg_reported_horizon(CvgDb *db, int nodes, int64 *own_last_seq)
{
	CvgStamp	ceiling = cvg_stamp_ceiling(db);
	CvgHorizon	own;
	OriginsCopy o;

	if (nodes > CVG_EXACT_NODES)
		sample_horizons(db, nodes);

	/*
	 * Read the horizons of other origins first, and our last seq afterwards.  A local write that
	 * did not see what those horizons cover had locked its row before that was applied.  So it has
	 * its seq by now, and the last seq that we return must include it.
	 */
	copy_origins(db, &o);

	/*
	 * The hybrid logical clock does not move without writes.  Advance it, so that the horizon of an
	 * idle node advances too: to the wall clock, but not beyond the ceiling.
	 */
	cvg_stamp_observe(db, cvg_time_for_reports(cvg_believed_time(db), ceiling));

	cvg_horizon_inflight(db, CVG_ALL_WRITERS, &own);
	/* the last seq taken if a running transaction has one, and otherwise the last committed */
	if (own_last_seq != NULL)
		*own_last_seq = cvg_horizon_last_seq(&own, cvg_last_seq(db), cvg_committed_seq(db));
	cvg_horizon_cap(&own, ceiling);
	return make_horizon(db, &o, own.stamp, nodes);
}

CvgSlice
cvg_visible_clock(CvgDb *db)
{
	CvgHorizon	own;
	OriginsCopy o;

	copy_origins(db, &o);
	cvg_horizon_inflight(db, CVG_UNSEEN_WRITERS, &own);
	return make_horizon(db, &o, own.stamp, 0);
}

CvgSlice
cvg_past_clock(CvgDb *db)
{
	OriginsCopy o;

	copy_origins(db, &o);
	for (int i = 0; i < o.n; i++)
		o.values[i] = o.slots[i].moved_seq;
	return clock_of(&o);
}

CvgSlice
cvg_stable_news(CvgDb *db, uint64 said)
{
	OriginsCopy o;

	copy_origins(db, &o);
	for (int i = 0; i < o.n; i++)
	{
		if (!cvg_is_unsaid(o.slots[i].stable_version, said))
			o.values[i] = 0;
	}
	return clock_of(&o);
}

CvgSlice
cvg_stable_clock(CvgDb *db)
{
	return cvg_stable_news(db, 0);
}

CvgStamp
cvg_horizon_of_node(CvgDb *db, const char *node, bool *is_member)
{
	size_t		len = strlen(node);
	CvgStamp	horizon = 0;
	const CvgMemberSlot *member;

	LWLockAcquire(&db->lock, LW_SHARED);
	member = cvg_member_slot(db, cvg_slice_cstring(node));
	*is_member = member != NULL && cvg_member_has_data(member);
	for (int i = 0; i < cvg_db_origins(db)->n; i++)
	{
		const char *id = cvg_db_origins(db)->slots[i].replica_id;

		/* a replica id is the node's name, or that name followed by "~" and a suffix */
		if (strcspn(id, "~") == len && strncmp(id, node, len) == 0)
			horizon = Max(horizon, cvg_db_origins(db)->slots[i].horizon);
	}
	LWLockRelease(&db->lock);
	return horizon;
}

/*
 * Does every member that passes a test, and has this replica id unless that is NULL, have the
 * writes that a clock of timestamps covers?
 */
static bool
is_at_members(CvgDb *db, CvgSlice clock, bool (*test) (const CvgMemberSlot *m), const char *id)
{
	int64		last_own = cvg_committed_seq(db);
	bool		everywhere = true;

	LWLockAcquire(&db->lock, LW_SHARED);
	cvg_vclock_foreach(entry, clock)
	{
		const CvgOriginSlot *slot = cvg_origin_slot_by_name(db, entry.id);

		/* a member's horizon may lag, so it is also enough to have all entries that we have */
		cvg_foreach_member(m, db)
		{
			if (test(m) && (id == NULL || strcmp(m->replica_id, id) == 0))
				everywhere &= slot != NULL &&
					(m->horizon[cvg_origin_index(db, slot)] >= entry.value ||
					 m->progress[cvg_origin_index(db, slot)] >=
						 (slot->id == db->origin ? last_own : slot->seq));
		}
	}
	LWLockRelease(&db->lock);
	return everywhere;
}

bool
cvg_clock_is_everywhere(CvgDb *db, CvgSlice clock)
{
	return is_at_members(db, clock, cvg_member_has_data, NULL);
}

bool
cvg_clock_is_at_offices(CvgDb *db, CvgSlice clock)
{
	return is_at_members(db, clock, cvg_member_counts, NULL);
}

bool
cvg_clock_is_at(CvgDb *db, CvgSlice clock, const char *replica_id)
{
	return is_at_members(db, clock, cvg_member_has_data, replica_id);
}
