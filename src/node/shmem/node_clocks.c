/*-------------------------------------------------------------------------
 *
 * node_clocks.c
 *	  The vector clocks of this node, made from shared memory: progress, horizons, S.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "core/base/vclock.h"
#include "core/log/ceiling.h"
#include "core/log/progress.h"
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

/* A copy of the origin slots and of S, from which a clock can be made without the lock. */
typedef struct Origins
{
	int			n;
	CvgOriginSlot slots[CVG_MAX_ORIGINS];
	int64		values[CVG_MAX_ORIGINS];	/* of the clock; at first those of S */
} Origins;

static void
copy_origins(CvgDb *db, Origins *o)
{
	LWLockAcquire(&db->lock, LW_SHARED);
	o->n = cvg_db_origins(db)->n;
	memcpy(o->slots, cvg_db_origins(db)->slots, o->n * sizeof(CvgOriginSlot));
	memcpy(o->values, cvg_db_origins(db)->stable, o->n * sizeof(CvgStamp));
	LWLockRelease(&db->lock);
}

/* Origins whose value is 0 are left out. */
static CvgSlice
clock_of(const Origins *o)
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
	Origins		o;

	copy_origins(db, &o);
	for (int i = 0; i < o.n; i++)
		o.values[i] = o.slots[i].id == db->origin ? own : o.slots[i].seq;
	return clock_of(&o);
}

/*
 * Compute a horizon of our own stamps, and the first seq in flight, from the in-flight slots.  No
 * lock is needed; own_commits.h says what may be concluded.
 */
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

		if (first != 0 && slot != skipped)
			cvg_horizon_add(own, first, by == CVG_UNSEEN_WRITERS ? 0 : seq);
	}
	pg_read_barrier();
}

static CvgSlice
make_horizon(CvgDb *db, Origins *o, CvgStamp own)
{
	for (int i = 0; i < o->n; i++)
	{
		const CvgOriginSlot *slot = &o->slots[i];

		o->values[i] = slot->id == db->origin ? own : slot->horizon;
		if (slot->horizon_limit != 0)
			o->values[i] = Min(o->values[i], slot->horizon_limit);
	}
	return clock_of(o);
}

CvgSlice
cvg_horizon_clock(CvgDb *db, int64 *own_last_seq)
{
	CvgStamp	ceiling = cvg_stamp_ceiling(db);
	CvgHorizon	own;
	Origins		o;

	/*
	 * The horizons of others first, the own last seq after: a local write
	 * that did not see what these horizons cover had its row before that was
	 * applied, so it has its seq by now, and last_seq must not be older.
	 */
	copy_origins(db, &o);

	/*
	 * Without a write the clock does not move: bring it to now, so that an
	 * idle node's horizon advances.
	 */
	cvg_stamp_observe(db, cvg_time_for_reports(cvg_believed_time(db), ceiling));

	cvg_horizon_inflight(db, CVG_ALL_WRITERS, &own);
	if (own_last_seq != NULL)
		*own_last_seq = cvg_horizon_last_seq(&own, cvg_last_seq(db), cvg_committed_seq(db));
	cvg_horizon_cap(&own, ceiling);
	return make_horizon(db, &o, own.stamp);
}

CvgSlice
cvg_visible_clock(CvgDb *db)
{
	CvgHorizon	own;
	Origins		o;

	copy_origins(db, &o);
	cvg_horizon_inflight(db, CVG_UNSEEN_WRITERS, &own);
	return make_horizon(db, &o, own.stamp);
}

CvgSlice
cvg_past_clock(CvgDb *db)
{
	Origins		o;

	copy_origins(db, &o);
	for (int i = 0; i < o.n; i++)
		o.values[i] = o.slots[i].moved_seq;
	return clock_of(&o);
}

CvgSlice
cvg_stable_news(CvgDb *db, uint64 said)
{
	Origins		o;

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
	*is_member = member != NULL && cvg_member_counts(member);
	for (int i = 0; i < cvg_db_origins(db)->n; i++)
	{
		const char *id = cvg_db_origins(db)->slots[i].replica_id;

		if (strcspn(id, "~") == len && strncmp(id, node, len) == 0)
			horizon = Max(horizon, cvg_db_origins(db)->slots[i].horizon);
	}
	LWLockRelease(&db->lock);
	return horizon;
}

bool
cvg_clock_is_everywhere(CvgDb *db, CvgSlice clock)
{
	int64		last_own = cvg_committed_seq(db);
	bool		everywhere = true;

	LWLockAcquire(&db->lock, LW_SHARED);
	cvg_vclock_foreach(entry, clock)
	{
		const CvgOriginSlot *slot = cvg_origin_slot_by_name(db, entry.id);

		cvg_foreach_member(m, db)
		{
			if (cvg_member_counts(m))
				everywhere &= slot != NULL &&
					(m->horizon[cvg_origin_index(db, slot)] >= entry.value ||
					 m->progress[cvg_origin_index(db, slot)] >=
						 (slot->id == db->origin ? last_own : slot->seq));
		}
	}
	LWLockRelease(&db->lock);
	return everywhere;
}
