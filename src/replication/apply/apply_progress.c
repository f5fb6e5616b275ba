/*-------------------------------------------------------------------------
 *
 * apply_progress.c
 *	  How far each origin is applied here, and what is stable.
 *
 * A transaction that applies an entry holds an advisory lock on its origin to its
 * end: core/log/progress.h.
 *
 * Shared memory follows the commit: pending_seq goes up before it, so that a
 * local transaction which sees the rows names the entry as a dependency; seq
 * goes up after it, so that nothing is acknowledged that may still roll back.
 * Between the two a local transaction may name an entry that then aborts:
 * its origin has it, and it will come again.
 *
 * With converge.mark_origins, a transaction gets a replication origin named after the node that wrote
 * its entries, so that logical decoding can tell it from local writes.  Only one process at a time can
 * have an origin set.  We hold the lock on the entry's replica id, so another receiver can have the
 * origin only for a former replica id of the same node.  Then the server raises an error, and the
 * transaction is repeated (replication/receive/intake.c).
 *
 * Crash.  Progress is written in the same transaction as the rows that it covers,
 * and shared memory is loaded from it.  So is S: a crash takes it back together
 * with the entries that brought it.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "access/xlog.h"
#include "node/backend/errors.h"
#include "node/catalog/meta.h"
#include "node/catalog/node.h"
#include "node/catalog/origins.h"
#include "node/guc.h"
#include "node/shmem/late_snapshots.h"
#include "node/shmem/member_slots.h"
#include "node/shmem/node_clocks.h"
#include "node/shmem/origin_slots.h"
#include "node/shmem/own_commits.h"
#include "node/shmem/own_past.h"
#include "replication/apply/apply_int.h"
#include "steps.h"
#include "storage/log/identity.h"
#include "utils/timestamp.h"

/* What the commit or abort of the current transaction is to publish. */
static CvgApply *publishing = NULL;

/* ----------------------------------------------------------------
 *		After the transaction.  Nothing here may fail.
 * ----------------------------------------------------------------
 */

/*
 * Note that an origin's progress grows, so that the next own entry names it as a dependency.  The
 * version is bumped after the lock is released, perhaps by others first; whoever reads a later
 * version sees this slot as it is then.
 */
static void
note_growth(CvgDb *db, CvgOriginSlot *slot, int64 seq)
{
	if (seq > Max(slot->seq, slot->pending_seq))
		slot->seq_version = cvg_progress_version(db) + 1;
}

static void
publish_commit(CvgApply *ap)
{
	CvgDb	   *db = ap->db;
	uint64		moved = 0;
	uint64		wanted = 0;		/* by peers that are served here */

	/* before a TRUNCATE that depends on these entries can be admitted */
	if (ap->norigins > 0)
		cvg_lag_ended(db, ap->first_stamp);
	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	for (int i = 0; i < ap->norigins; i++)
	{
		CvgApplyOrigin *origin = &ap->origins[i];
		CvgOriginSlot *slot = cvg_origin_slot(db, origin->id);
		CvgReached	now;

		if (slot == NULL)
			continue;
		now = (CvgReached) {slot->seq, slot->stamp, slot->horizon, cvg_db_past(db)->confirmed_seq};
		cvg_reached_publish(&now, &origin->reached);
		moved |= cvg_origin_bit(cvg_origin_index(db, slot));
		note_growth(db, slot, now.seq);
		slot->seq = slot->pending_seq = now.seq;
		slot->stamp = now.stamp;
		slot->horizon = now.horizon;
		slot->floor = Max(slot->floor, origin->floor);
		cvg_db_past(db)->confirmed_seq = now.own_seq;
	}
	if (ap->stable.grew)
	{
		cvg_vclock_foreach(entry, ap->stable.clock)
		{
			CvgOriginSlot *slot = cvg_origin_slot_by_name(db, entry.id);

			if (slot != NULL)
				(void) cvg_stable_raise(db, cvg_origin_index(db, slot), entry.value);
		}
		cvg_stable_version_bump(db);
	}
	cvg_db_origins(db)->apply_lsn = Max(cvg_db_origins(db)->apply_lsn, XactLastCommitEnd);
	for (int i = 0; i < cvg_db_members(db)->n; i++)
		wanted |= cvg_db_members(db)->wants[i];
	LWLockRelease(&db->lock);
	cvg_progress_version_bump(db);
	ConditionVariableBroadcast(&db->changed);
	if (wanted & moved)
		ConditionVariableBroadcast(&db->news);
}

/* Set pending_seq of our origins to what this transaction has reached, or back to what is committed. */
static void
set_pending(CvgApply *ap, bool ahead)
{
	CvgDb	   *db = ap->db;

	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	for (int i = 0; i < ap->norigins; i++)
	{
		CvgOriginSlot *slot = cvg_origin_slot(db, ap->origins[i].id);
		int64		seq;

		if (slot == NULL)
			continue;
		seq = ahead ? ap->origins[i].reached.seq : slot->seq;
		note_growth(db, slot, seq);
		slot->pending_seq = seq;
	}
	ap->pending_set = ahead;
	LWLockRelease(&db->lock);
	cvg_progress_version_bump(db);
}

void
cvg_progress_at_end(CvgXactEnd end)
{
	CvgApply   *ap = publishing;

	CVG_ASSERT_ARMED(ap != NULL);
	if (ap == NULL)
		return;
	publishing = NULL;

	/* the commit record is written, and nobody else has heard of our end yet */
	if (ap->marked.data != NULL)
	{
		replorigin_session_reset();
		cvg_replorigin_set(InvalidReplOriginId);
	}
	if (end == CVG_COMMITTED)
		publish_commit(ap);
	else if (ap->pending_set)
		set_pending(ap, false);
}

CvgSlice
cvg_applied_stable(void)
{
	return publishing != NULL ? publishing->stable.clock : cvg_slice(NULL, 0);
}

void
cvg_progress_begin(CvgApply *ap)
{
	MemoryContext old = MemoryContextSwitchTo(ap->xact_mcxt);

	ap->stable_version = cvg_stable_version(ap->db);
	ap->stable.clock = cvg_stable_clock(ap->db);
	MemoryContextSwitchTo(old);
	publishing = ap;
	cvg_arm(CVG_ON_ROWS);
}

/* ----------------------------------------------------------------
 *		Admission
 * ----------------------------------------------------------------
 */

static CvgApplyOrigin *
find_origin(CvgApply *ap, CvgSlice replica_id)
{
	for (int i = 0; i < ap->norigins; i++)
	{
		if (cvg_slice_eq(ap->origins[i].replica_id, replica_id))
			return &ap->origins[i];
	}
	return NULL;
}

/* Progress as this transaction has it: a CvgProgressFn. */
static int64
progress_of(CvgSlice origin, void *arg)
{
	CvgApply   *ap = arg;
	const CvgApplyOrigin *applied = find_origin(ap, origin);

	return applied != NULL ? applied->reached.seq : cvg_intake_progress(origin, ap->db);
}

static int64
last_own(void *arg)
{
	return cvg_last_seq(((CvgApply *) arg)->db);
}

/* Lock an origin and prepare its element of ap->origins, which counts once an entry is admitted. */
static bool
lock_origin(CvgSlice replica_id, bool wait, void *arg)
{
	CvgApply   *ap = arg;
	int32		id = cvg_origin_id(ap->db, replica_id);
	CvgApplyOrigin *origin;
	CvgOriginSlot *slot;
	uint8	   *name;

	if (!cvg_lock(CVG_LOCK_ORIGIN, (uint32) id, wait))
		return false;
	ap->locked = true;
	if (ap->norigins >= CVG_MAX_ORIGINS)
		elog(ERROR, "too many origins in one transaction");
	name = MemoryContextAlloc(ap->xact_mcxt, replica_id.len);
	memcpy(name, replica_id.data, replica_id.len);
	origin = &ap->origins[ap->norigins];
	*origin = (CvgApplyOrigin) {id, cvg_slice(name, replica_id.len)};
	LWLockAcquire(&ap->db->lock, LW_SHARED);
	slot = cvg_origin_slot(ap->db, id);
	if (slot != NULL)
		origin->reached = (CvgReached) {slot->seq, slot->stamp, slot->horizon, 0};
	LWLockRelease(&ap->db->lock);
	return true;
}

static void
adopt_stable(CvgApply *ap, CvgSlice stable, bool from_entry)
{
	MemoryContext old = MemoryContextSwitchTo(ap->xact_mcxt);
	CvgBuf		joined = cvg_new_buf();

	if (cvg_stable_adopt(&ap->stable, stable, from_entry, &joined) != CVG_OK)
		cvg_report_stable_too_large();
	MemoryContextSwitchTo(old);
}

/* Take in what others have published since we looked.  Their transactions have stored it. */
static void
refresh_stable(void *arg)
{
	CvgApply   *ap = arg;
	uint64		version = cvg_stable_version(ap->db);

	if (version == ap->stable_version)
		return;
	ap->stable_version = version;
	adopt_stable(ap, cvg_stable_clock(ap->db), false);
}

CvgAdmission
cvg_progress_admission(CvgApply *ap, const CvgApplyOrigin *origin)
{
	return (CvgAdmission) {
		.self = cvg_slice_cstring(ap->db->replica_id),
		.now = GetCurrentTimestamp(),
		.max_skew = cvg_max_clock_skew_ms * INT64CONST(1000),
		.holds = origin != NULL,
		.has_locks = ap->locked,
		.progress = progress_of,
		.last_own = last_own,
		.lock = lock_origin,
		.refresh = refresh_stable,
		.arg = ap,
	};
}

/* The node name in a replica id. */
static CvgSlice
node_of(CvgSlice replica_id)
{
	const uint8 *end = memchr(replica_id.data, '~', replica_id.len);

	return cvg_slice(replica_id.data, end != NULL ? (size_t) (end - replica_id.data) : replica_id.len);
}

/* Give the transaction the replication origin of a node. */
static void
mark(CvgApply *ap, CvgSlice node)
{
	char	   *name = cvg_slice_string(node);
	ReplOriginId id = replorigin_by_name(name, true);

	if (id == InvalidReplOriginId)
		id = replorigin_create(name);
	cvg_replorigin_setup(id);
	cvg_replorigin_set(id);
	ap->marked = node;
}

CvgVerdict
cvg_progress_admit(CvgApply *ap, CvgClockEntry *missing)
{
	CvgAdmission a = cvg_progress_admission(ap, find_origin(ap, ap->header.origin));

	/* a transaction that is marked as another node's has to commit first */
	if (ap->marked.data != NULL && !cvg_slice_eq(ap->marked, node_of(ap->header.origin)))
		return CVG_BUSY;
	return cvg_admission_decide(&a, &ap->header, ap->body.deps, missing);
}

void
cvg_progress_enter(CvgApply *ap)
{
	CvgApplyOrigin *origin = find_origin(ap, ap->header.origin);

	ap->origin = origin != NULL ? origin : &ap->origins[ap->norigins++];
	if (ap->first_stamp == 0 || ap->header.stamp < ap->first_stamp)
		ap->first_stamp = ap->header.stamp;
	cvg_progress_mark(ap, ap->origin->replica_id);
}

void
cvg_progress_mark(CvgApply *ap, CvgSlice replica_id)
{
	if (cvg_mark_origins && ap->marked.data == NULL)
		mark(ap, node_of(replica_id));
}

/* The stable clock never goes back, here or at the nodes that get it from us. */
void
cvg_check_stable(CvgSlice stable, CvgStamp latest)
{
	if (stable.len == 0)
		return;
	cvg_vclock_foreach(entry, stable)
	{
		if (entry.value > latest)
			ereport(ERROR,
					(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
					 errmsg("stable clock from a peer is in the future"),
					 errdetail("It is %s for replica id \"%.*s\", further ahead than converge.max_clock_skew allows.",
							   timestamptz_to_str(entry.value),
							   CVG_SLICE_ARGS(entry.id))));
	}
}

void
cvg_progress_join_stable(CvgApply *ap, CvgSlice stable, CvgStamp latest)
{
	cvg_check_stable(stable, latest);
	if (stable.len == 0 || cvg_vclock_covered(stable, ap->stable.clock))
		return;
	adopt_stable(ap, stable, true);
	cvg_vclock_foreach(entry, stable)
		(void) cvg_origin_id(ap->db, entry.id); /* so that it has a slot */
}

void
cvg_progress_take_over(CvgApply *ap, CvgSlice replica_id, const CvgReached *reached, int64 floor)
{
	CvgApplyOrigin *origin = &ap->origins[ap->norigins];

	if (!lock_origin(replica_id, !ap->locked, ap))
		ereport(ERROR,
				(errcode(ERRCODE_LOCK_NOT_AVAILABLE),
				 errmsg("entries of replica id \"%.*s\" are being applied concurrently",
						CVG_SLICE_ARGS(replica_id))));
	if (origin->reached.seq > reached->seq)
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("peer does not have all entries that this node has"),
				 errdetail("For replica id \"%.*s\", the peer has entries up to "
						   INT64_FORMAT ", and this node has entries up to " INT64_FORMAT ".",
						   CVG_SLICE_ARGS(replica_id),
						   reached->seq, origin->reached.seq)));
	origin->reached = *reached;
	origin->floor = floor;
	ap->norigins++;
}

void
cvg_progress_presume(CvgApply *ap, CvgSlice replica_id, int64 seq)
{
	CvgOriginSlot slot = cvg_origin_get_by_name(ap->db, replica_id);

	Assert(ap->norigins == 0);
	cvg_refuse_ahead(slot.id == 0 || slot.uncommitted != 0, "the origin is new");
	ap->origins[ap->norigins++] = (CvgApplyOrigin) {slot.id, replica_id, {seq, slot.stamp, slot.horizon}};
}

void
cvg_progress_write(CvgApply *ap)
{
	if (ap->norigins == 0)
		return;
	for (int i = 0; i < ap->norigins; i++)
		cvg_progress_put(ap->origins[i].id, &ap->origins[i].reached, ap->origins[i].floor);

	/* that has locked a table of the extension */
	if (!cvg_db_is_current(ap->db))
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("extension \"pg_converge\" was concurrently dropped and created again")));
	if (ap->stable.grew)
		cvg_node_join_stable(ap->stable.clock);
	set_pending(ap, true);
}
