/*-------------------------------------------------------------------------
 *
 * former_incarnations.c
 *	  Keeping the change log for the former replica ids of other nodes.
 *
 * reports.c calls this file when a member's replica id changes, and the manager before it truncates
 * the log; reports.h describes the exported functions.  A node that appears under a new replica id
 * may be the same node, restored or promoted, whose former self is gone for good.  Or it may be a
 * copy that somebody started for an experiment while the original is down for an hour.  Nobody can
 * tell which.  So the log keeps for the former self what it would have kept without the copy,
 * within its limits of age and size, converge.max_hint_age and converge.max_log_size.  If it
 * returns, it is the member again.
 *
 * Only the log is kept.  The stable clock advances without the former self;
 * converge.tombstone_retention protects nodes that return from the past.
 *
 * Former ids are kept in shared memory, and in a table that survives a restart.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "core/base/vclock.h"
#include "node/catalog/members.h"
#include "node/guc.h"
#include "node/shmem/member_slots.h"
#include "node/shmem/origin_slots.h"
#include "node/shmem/stamps.h"
#include "node/sql/sql.h"
#include "replication/reports/reports.h"
#include "utils/timestamp.h"

/* Return a vector clock with values[i] for the origin in slot i; empty if it cannot be built. */
CvgSlice
cvg_clock_by_origin(const CvgOriginTable *origins, const int64 *values)
{
	CvgClockEntry entries[CVG_MAX_ORIGINS];
	CvgBuf		out = cvg_new_buf();

	for (int i = 0; i < origins->n; i++)
		entries[i] = (CvgClockEntry) {cvg_slice_cstring(origins->slots[i].replica_id), values[i]};
	if (cvg_vclock_from_entries(entries, origins->n, &out) != CVG_OK)
		cvg_vclock_empty(&out);
	return cvg_buf_slice(&out);
}

/* Does a slot hold a former incarnation? */
static bool
is_used(const CvgFormerSlot *slot)
{
	return slot->replica_id[0] != '\0';
}

/* Return the slot of a former replica id, or NULL. */
static CvgFormerSlot *
find_former(CvgDb *db, CvgSlice replica_id)
{
	Assert(LWLockHeldByMe(&db->lock));
	for (int i = 0; i < CVG_MAX_FORMERS; i++)
	{
		if (cvg_slice_eq(replica_id, cvg_slice_cstring(cvg_db_members(db)->formers[i].replica_id)))
			return &cvg_db_members(db)->formers[i];
	}
	return NULL;
}

/*
 * Initialize and return a slot for a former replica id: the one that has this id, or a free one, or
 * else the oldest.
 */
static CvgFormerSlot *
make_former(CvgDb *db, const char *replica_id, const char *node_name, TimestampTz since)
{
	CvgFormerSlot *slot = find_former(db, cvg_slice_cstring(replica_id));

	Assert(LWLockHeldByMeInMode(&db->lock, LW_EXCLUSIVE));
	if (slot == NULL)
	{
		slot = &cvg_db_members(db)->formers[0];
		for (int i = 0; i < CVG_MAX_FORMERS && is_used(slot); i++)
		{
			if (!is_used(&cvg_db_members(db)->formers[i]) ||
				cvg_db_members(db)->formers[i].since < slot->since)
				slot = &cvg_db_members(db)->formers[i];
		}
	}
	memset(slot, 0, sizeof(CvgFormerSlot));
	strlcpy(slot->replica_id, replica_id, CVG_NAME_LEN);
	strlcpy(slot->node_name, node_name, CVG_NAME_LEN);
	slot->since = since;
	return slot;
}

/*
 * Remember the replica id and progress in a member's slot as a former incarnation, because the
 * member now appears under the id "later".  If that id was a former one, it is so no longer.
 */
void
cvg_former_keep(CvgDb *db, const CvgMemberSlot *member, CvgSlice later)
{
	CvgSlice	former = cvg_slice_cstring(member->replica_id);
	CvgFormerSlot *slot = find_former(db, later);

	Assert(LWLockHeldByMeInMode(&db->lock, LW_EXCLUSIVE));
	if (slot != NULL)
		memset(slot, 0, sizeof(CvgFormerSlot));
	/*
	 * until a member's first report (generation > 0), its slot has the node's name in place of a
	 * replica id
	 */
	if (cvg_slice_eq(former, later) ||
		(member->generation <= 0 && cvg_origin_slot_by_name(db, former) == NULL))
		return;
	slot = make_former(db, member->replica_id, member->node_name, GetCurrentTimestamp());
	memcpy(slot->progress, member->progress, sizeof(slot->progress));
}

/*
 * Return the seq up to which all former incarnations have the entries of the origin in this slot,
 * or PG_INT64_MAX if none needs them.  Takes CvgDb.lock.
 */
int64
cvg_formers_acknowledged(CvgDb *db, int origin)
{
	int64		lowest = PG_INT64_MAX;

	LWLockAcquire(&db->lock, LW_SHARED);
	for (int i = 0; i < CVG_MAX_FORMERS; i++)
	{
		CvgFormerSlot *slot = &cvg_db_members(db)->formers[i];

		if (is_used(slot) &&
			strcmp(slot->replica_id, cvg_db_origins(db)->slots[origin].replica_id) != 0)
			lowest = Min(lowest, slot->progress[origin]);
	}
	LWLockRelease(&db->lock);
	return lowest;
}

/* ----------------------------------------------------------------
 *		Over a restart
 * ----------------------------------------------------------------
 */

/*
 * Load the stored former incarnations into shared memory, in its own transaction.  Takes
 * CvgDb.lock.
 */
void
cvg_formers_load(CvgDb *db)
{
	const CvgFormerRow *rows;
	uint64		n;

	cvg_sql_begin();
	rows = cvg_former_rows(&n);
	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	for (uint64 i = 0; i < n; i++)
	{
		CvgFormerSlot *slot;

		if (find_former(db, cvg_slice_cstring(rows[i].replica_id)) != NULL)
			continue;			/* we have heard something newer since startup */
		slot = make_former(db, rows[i].replica_id, rows[i].node_name, rows[i].since);
		for (int k = 0; k < cvg_db_origins(db)->n; k++)
			slot->progress[k] =
				cvg_vclock_get(rows[i].progress,
							   cvg_slice_cstring(cvg_db_origins(db)->slots[k].replica_id));
	}
	LWLockRelease(&db->lock);
	cvg_sql_end();
}

/*
 * Drop the former incarnations that have expired, and store the rest if they have changed, in a
 * transaction of its own.  Takes CvgDb.lock.
 */
void
cvg_formers_save(CvgDb *db)
{
	static uint64 saved = 0;

	/* the wall clock without forward jumps that are still in doubt */
	TimestampTz oldest = cvg_believed_time(db) - (int64) cvg_max_hint_age_s * USECS_PER_SEC;
	CvgFormerRow rows[CVG_MAX_FORMERS];
	uint64		now = 1;
	int			n = 0;

	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	for (CvgFormerSlot *slot = cvg_db_members(db)->formers;
		 slot < cvg_db_members(db)->formers + CVG_MAX_FORMERS; slot++)
	{
		const CvgMemberSlot *member = cvg_member_slot(db, cvg_slice_cstring(slot->node_name));

		/*
		 * drop an incarnation that is too old, or whose node was removed with forget_peer()
		 */
		if (slot->since < oldest || (member != NULL && !cvg_member_has_data(member)))
			memset(slot, 0, sizeof(CvgFormerSlot));
		if (!is_used(slot))
			continue;
		now = hash_combine64(now,
							 hash_bytes_extended((unsigned char *) slot,
												 offsetof(CvgFormerSlot, progress), 0));
		rows[n++] = (CvgFormerRow) {pstrdup(slot->replica_id), pstrdup(slot->node_name),
								   cvg_clock_by_origin(cvg_db_origins(db), slot->progress),
								   slot->since};
	}
	LWLockRelease(&db->lock);
	if (now == saved)
		return;
	cvg_sql_begin();
	cvg_former_rows_write(rows, n);
	cvg_sql_end();
	saved = now;
}
