/*-------------------------------------------------------------------------
 *
 * janitor.c
 *	  The manager's housekeeping: members, stable clock, tombstones, log,
 *	  conflicts, quarantine.
 *
 * Every task is a transaction of its own and can be cut off by a crash
 * anywhere.  A task that fails is logged and tried again later, with
 * back-off; this is the one place where the manager goes on after an error,
 * because a bad row in one table must not end the exchange with all peers.
 *
 * The log is a ring of segments.  The current one is left for the next when
 * it has grown over converge.log_segment_size, and the next may be emptied:
 * all members have acknowledged what is in it, or it is all older than
 * converge.max_hint_age, or the log is larger than converge.max_log_size.
 * Otherwise the current one grows on, and so it does for a while after each
 * change, and after the start of the manager (cvg_log_may_turn()).
 *	 - Nobody writes to the segment that is emptied, for it was left seven
 *	   changes ago; a straggler who read the segment's number then and
 *	   inserts now is waited for by our lock, and what it inserted is looked
 *	   at under the lock.  Nobody waits for us long: lock_timeout.
 *	 - A spilled own transaction has its parts in the segment that was current
 *	   when it committed; its entry may be in the next one, after a change in
 *	   between.  The entry decides for the parts.
 *	 - Readers must not take what is gone for what never was.  The floors in
 *	   shared memory are raised before TRUNCATE, and readers look at the floor
 *	   after they have read.  If the truncation fails, floors stay raised in
 *	   memory until the next start: that only refuses what is still there.
 *	 - Floors and TRUNCATE are one transaction.
 *
 * The stable clock is committed before it is published, but asynchronously:
 * what relies on it comes later in the WAL, so it cannot survive a crash that
 * the clock does not.  New members are saved before it is computed.
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include "access/xact.h"
#include "apply/apply.h"
#include "catalog/attempt.h"
#include "catalog/column_history.h"
#include "catalog/conflictlog.h"
#include "catalog/log_tables.h"
#include "catalog/meta.h"
#include "catalog/node.h"
#include "catalog/progress.h"
#include "catalog/reasons.h"
#include "catalog/replicated.h"
#include "catalog/sql.h"
#include "catalog/table_history.h"
#include "common/pg_prng.h"
#include "core/base/backoff.h"
#include "core/gossip/incarnation.h"
#include "core/gossip/progress.h"
#include "group/formers.h"
#include "group/reports.h"
#include "guc.h"
#include "keep/keep.h"
#include "log/changelog.h"
#include "majority/vote.h"
#include "table/gravefilter.h"
#include "table/states.h"
#include "table/tombstone.h"
#include "utils/inval.h"
#include "utils/memutils.h"
#include "utils/snapmgr.h"
#include "utils/timestamp.h"

#define TOMBSTONE_BATCH		2000
#define TOMBSTONE_BUDGET_MS 300
#define CONFLICT_BATCH		5000
#define STATE_BATCH			20000
#define CONFLICT_BUDGET_MS	1000

/*
 * The stable clock moves as time goes by.  It is advanced, which is a commit,
 * so often within the time that tombstones are kept, and at least so often.
 */
#define STABLE_STEPS		100
#define STABLE_INTERVAL_MAX_S	60

#define RETRY_BASE_MS		1000
#define RETRY_MAX_MS		300000

#define SEGMENT_LOCK_TIMEOUT	"200ms"

StaticAssertDecl((CVG_LOG_SEGMENTS - 1) * CVG_LOG_TURN_US > CVG_NOTE_LAG_US,
				 "the log keeps what is not noted as confirmed");

typedef struct Task
{
	const char *what;			/* "could not ..." */
	void		(*run) (CvgDb *db);
	int			interval_ms;
	TimestampTz due;
	int			failures;
} Task;

/* Where the sweep over tombstones stands. */
static struct
{
	uint64		version;		/* of the stable clock that it is about */
	bool		done;
	bool		in_packs;		/* they come after the single ones */
	Oid			relid;
	int64		keyhash;
}			sweep;

/* ----------------------------------------------------------------
 *		Stable clock
 * ----------------------------------------------------------------
 */

static void
save_members(CvgDb *db)
{
	static uint64 saved = 0;
	uint64		now = cvg_members_hash(db);

	if (now == saved)
		return;
	cvg_sql_begin();
	cvg_members_save(db);
	cvg_sql_end();
	saved = now;
}

/* Join into the slots; they may have grown meanwhile by what entries said. */
static void
publish_stable(CvgDb *db, CvgSlice stable)
{
	bool		grew = false;
	int			i;

	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	for (i = 0; i < db->norigins; i++)
	{
		CvgStamp	value = cvg_vclock_get(stable,
										   cvg_slice_cstring(db->origins[i].replica_id));

		grew |= cvg_stable_raise(db, i, value);
	}
	/* before the lock goes: who decides by the new S must say it in its entry */
	if (grew)
		pg_atomic_fetch_add_u64(&db->stable_version, 1);
	LWLockRelease(&db->lock);
}

static void
advance_stable(CvgDb *db)
{
	static uint64 saved_version = 0;
	static TimestampTz advanced_at = 0;
	uint64		version = pg_atomic_read_u64(&db->stable_version);
	TimestampTz now = GetCurrentTimestamp();
	CvgSlice	stable;
	CvgStamp	limit;

	if (cvg_tombstone_retention_s < 0 ||
		!cvg_has_passed(advanced_at, now,
						Min(cvg_tombstone_retention_s / STABLE_STEPS, STABLE_INTERVAL_MAX_S) * 1000))
		return;
	advanced_at = now;
	limit = now - (int64) cvg_tombstone_retention_s * USECS_PER_SEC;
	/* it may also have grown by what entries said */
	if (!cvg_members_stable(db, limit, &stable) && version == saved_version)
		return;
	cvg_sql_begin();
	cvg_sql("SET LOCAL synchronous_commit = off", "");
	cvg_node_join_stable(stable);
	cvg_sql_end();
	publish_stable(db, stable);
	saved_version = version;
}

/* ----------------------------------------------------------------
 *		Tombstones
 * ----------------------------------------------------------------
 */

static bool
is_forgotten(const CvgBuried *row, void *db)
{
	return cvg_tombstone_forgotten(db, row->relid, row->keyhash, cvg_buried_state(row));
}

static int
drop_pack_batch(CvgDb *db)
{
	int			dropped = 0;

	cvg_sql_begin();
	sweep.done = cvg_packs_sweep(is_forgotten, db, &dropped);
	cvg_sql_end();
	return dropped;
}

/*
 * One batch from where the last one stopped; returns how many were dropped.
 * Rows that share their key hash with the last row of a batch may be missed;
 * the next sweep has them.
 */
static int
drop_tombstone_batch(CvgDb *db)
{
	const CvgTombstone *rows;
	int			dropped = 0;
	uint64		n;

	cvg_sql_begin();
	rows = cvg_tombstones_after(sweep.relid, sweep.relid == InvalidOid ? PG_INT64_MIN : sweep.keyhash,
								TOMBSTONE_BATCH, &n);
	for (uint64 i = 0; i < n; i++)
	{
		ItemPointerData tid = rows[i].tid;

		if (cvg_tombstone_forgotten(db, rows[i].relid, rows[i].keyhash, rows[i].state) && cvg_shelf_delete(CVG_TOMBSTONES, &tid))
			dropped++;
	}
	sweep.in_packs = n < TOMBSTONE_BATCH;
	if (!sweep.in_packs)
	{
		sweep.relid = rows[n - 1].relid;
		sweep.keyhash = rows[n - 1].keyhash;
	}
	cvg_sql_end();
	return dropped + (sweep.in_packs ? drop_pack_batch(db) : 0);
}

/*
 * Go on with the sweep: one batch, and more for a while as long as that is
 * worth it.  A sweep ends and another begins when the stable clock has grown.
 */
static void
drop_tombstones(CvgDb *db)
{
	uint64		version = pg_atomic_read_u64(&db->stable_version);
	TimestampTz enough = TimestampTzPlusMilliseconds(GetCurrentTimestamp(), TOMBSTONE_BUDGET_MS);

	if (sweep.done && sweep.version == version)
		return;
	if (sweep.done || (sweep.relid == InvalidOid && !sweep.in_packs))
	{
		memset(&sweep, 0, sizeof(sweep));
		sweep.version = version;
	}
	while ((sweep.in_packs ? drop_pack_batch(db) : drop_tombstone_batch(db)) > TOMBSTONE_BATCH / 2 && !sweep.done &&
		   GetCurrentTimestamp() < enough)
		CHECK_FOR_INTERRUPTS();
}

/* ----------------------------------------------------------------
 *		The log
 * ----------------------------------------------------------------
 */

static int64
log_size(void)
{
	int64		total = 0;
	int			i;

	for (i = 0; i < CVG_LOG_SEGMENTS; i++)
		total += cvg_log_segment_size(i);
	return total;
}

/* What a segment holds of one origin. */
typedef struct Held
{
	int			index;			/* of its slot */
	int32		origin;
	CvgHeld		held;
} Held;

/* Own entries elsewhere may have their parts in this segment. */
static void
look_at_parts(int segment, int32 own, CvgHeld *held)
{
	CvgStamp	stamp;
	int64		last = cvg_log_last_with_parts(segment, own, &stamp);

	if (last > held->last)
	{
		held->last = last;
		held->stamp = stamp;
	}
}

/* Fill held[] for all origins that a segment has anything of. */
static int
look_at_segment(CvgDb *db, int segment, Held *held)
{
	int			norigins;
	int32		ids[CVG_MAX_ORIGINS];
	Snapshot	snapshot;
	int			n = 0;
	int			i;

	LWLockAcquire(&db->lock, LW_SHARED);
	norigins = db->norigins;
	for (i = 0; i < norigins; i++)
		ids[i] = db->origins[i].id;
	LWLockRelease(&db->lock);

	for (i = 0; i < norigins; i++)
	{
		Held	   *h = &held[n];

		memset(h, 0, sizeof(Held));
		h->index = i;
		h->origin = ids[i];
		snapshot = RegisterSnapshot(GetLatestSnapshot());
		h->held.last = cvg_log_segment_last(segment, ids[i], snapshot, &h->held.stamp);
		UnregisterSnapshot(snapshot);
		if (ids[i] == db->origin)
			look_at_parts(segment, ids[i], &h->held);
		if (h->held.last > 0)
			n++;
	}
	return n;
}

/* Has everybody what the segment holds, or must it go all the same? */
static bool
may_empty(CvgDb *db, const Held *held, int n, bool too_large)
{
	TimestampTz oldest = GetCurrentTimestamp() - (int64) cvg_max_hint_age_s * USECS_PER_SEC;
	CvgHeld    *parts = palloc(sizeof(CvgHeld) * Max(n, 1));
	int			nmembers;
	CvgMember  *members = cvg_members_known(db, &nmembers);
	int			i;

	for (i = 0; i < n; i++)
	{
		CvgSlice	id = cvg_slice_cstring(db->origins[held[i].index].replica_id);

		parts[i] = held[i].held;
		parts[i].acknowledged = Min(cvg_members_acknowledged(members, nmembers, id),
									cvg_formers_acknowledged(db, held[i].index));
	}
	return cvg_log_may_go(parts, n, oldest, too_large);
}

static void
raise_floors(CvgDb *db, const Held *held, int n)
{
	int			i;

	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	for (i = 0; i < n; i++)
	{
		CvgOriginSlot *slot = &db->origins[held[i].index];

		slot->floor = Max(slot->floor, held[i].held.last);
	}
	LWLockRelease(&db->lock);
	for (i = 0; i < n; i++)
		cvg_progress_raise_floor(held[i].origin, held[i].held.last);
}

/* Names of the members that have not taken all that is held; "" if all have. */
static void
name_laggards(CvgDb *db, const Held *held, int n, char *names, size_t size)
{
	int			nmembers;
	CvgMember  *members = cvg_members_known(db, &nmembers);

	names[0] = '\0';
	for (int i = 0; i < nmembers; i++)
	{
		CvgSlice	name = members[i].report.node_name;
		bool		lacks = false;
		size_t		len = strlen(names);

		for (int k = 0; k < n && !lacks; k++)
			lacks = cvg_member_lacks(&members[i], cvg_slice_cstring(db->origins[held[k].index].replica_id),
									 held[k].held.last);
		if (lacks)
			snprintf(names + len, size - len, "%s\"%.*s\"", len > 0 ? ", " : "",
					 (int) name.len, (const char *) name.data);
	}
}

static void
tell_laggards(const char *names, bool too_large)
{
	if (names[0] != '\0')
		ereport(WARNING,
				(errmsg("changes were dropped from the log that some nodes have not fetched: %s", names),
				 too_large ?
				 errdetail("The log is larger than converge.max_log_size (%d MB).", cvg_max_log_size_mb) :
				 errdetail("They are older than converge.max_hint_age (%d s).", cvg_max_hint_age_s),
				 errhint("A node that cannot get them from others either has to call converge.join() when it is back. "
						 "If it is gone for good, call converge.forget_peer().")));
}

/* Empty a segment under its lock, if it still may be; who has not taken all of it. */
static bool
empty_segment(CvgDb *db, int segment, bool too_large, char *laggards, size_t size)
{
	Held	   *held = palloc(sizeof(Held) * CVG_MAX_ORIGINS);
	int			n;

	cvg_sql("SET LOCAL lock_timeout = '" SEGMENT_LOCK_TIMEOUT "'", "");
	cvg_log_segment_lock(segment);
	n = look_at_segment(db, segment, held);
	if (!may_empty(db, held, n, too_large))
		return false;
	name_laggards(db, held, n, laggards, size);
	raise_floors(db, held, n);
	cvg_log_segment_truncate(segment);
	return true;
}

/*
 * Go on in the next segment when it is time.  First a look without the lock,
 * so that readers are not bothered in vain.
 */
static void
rotate_log(CvgDb *db)
{
	static TimestampTz turned_at = 0;
	int			current = db->log_segment;
	int			next = (current + 1) % CVG_LOG_SEGMENTS;
	bool		too_large = false;
	bool		ready = true;
	char		laggards[CVG_ERROR_LEN] = "";

	if (!cvg_log_may_turn(&turned_at, GetCurrentTimestamp(), CVG_LOG_TURN_US))
		return;
	cvg_sql_begin();
	if (cvg_log_segment_size(current) >= (int64) cvg_log_segment_size_mb * 1024 * 1024)
	{
		too_large = log_size() > (int64) cvg_max_log_size_mb * 1024 * 1024;
		if (!cvg_log_segment_is_empty(next))
		{
			Held	   *held = palloc(sizeof(Held) * CVG_MAX_ORIGINS);
			int			n = look_at_segment(db, next, held);

			ready = may_empty(db, held, n, too_large) &&
				empty_segment(db, next, too_large, laggards, sizeof(laggards));
		}
		if (ready)
			cvg_node_write_segment(next);
	}
	else
		ready = false;
	cvg_sql_end();
	if (ready)
	{
		LWLockAcquire(&db->lock, LW_EXCLUSIVE);
		db->log_segment = next;
		LWLockRelease(&db->lock);
		turned_at = GetCurrentTimestamp();
		tell_laggards(laggards, too_large);
	}
}

/* ----------------------------------------------------------------
 *		Conflicts and quarantine
 * ----------------------------------------------------------------
 */

/* One batch of those that are too old or too many; false if it was the last. */
static bool
trim_conflict_batch(void)
{
	TimestampTz oldest = GetCurrentTimestamp() - (int64) cvg_conflict_retention_s * USECS_PER_SEC;
	bool		more;

	cvg_sql_begin();
	more = cvg_conflicts_trim(oldest, cvg_conflict_limit, CONFLICT_BATCH);
	cvg_sql_end();
	return more;
}

static void
trim_conflicts(CvgDb *db)
{
	TimestampTz enough = TimestampTzPlusMilliseconds(GetCurrentTimestamp(), CONFLICT_BUDGET_MS);

	while (trim_conflict_batch() && GetCurrentTimestamp() < enough)
		CHECK_FOR_INTERRUPTS();
}

/* Record the indexes that took the place of key indexes; see keyindex.c. */
static void
note_key_indexes(CvgDb *db)
{
	cvg_sql_begin();
	cvg_registrations_follow_keys();
	cvg_sql_end();
}

static void
sweep_quarantine(CvgDb *db)
{
	cvg_quarantine_sweep();		/* makes its own transactions */
}

/* Their owners have said which (api/compare/quarantine_rules.c). */
static void
end_quarantined(CvgDb *db)
{
	if (pg_atomic_read_u64(&db->quarantined) == pg_atomic_read_u64(&db->none_quarantined))
		return;
	cvg_sql_begin();
	if (cvg_quarantine_rules_any())
		(void) cvg_sql("SELECT converge.end_quarantined()", "");
	cvg_sql_end();
}

/* Are there still quarantined rows?  See CvgDb.quarantined. */
static void
look_for_quarantine(CvgDb *db)
{
	uint64		quarantined = pg_atomic_read_u64(&db->quarantined);
	bool		empty;

	if (quarantined == pg_atomic_read_u64(&db->none_quarantined))
		return;
	pg_memory_barrier();
	StartTransactionCommand();
	empty = !cvg_shelf_any(CVG_QUARANTINE);
	CommitTransactionCommand();
	if (empty)
		pg_atomic_write_u64(&db->none_quarantined, quarantined);
}

/* Row states of tables that do not keep them outside any more: some of one table each time. */
static void
drop_row_states(CvgDb *db)
{
	cvg_sql_begin();
	cvg_states_drop_left(STATE_BATCH);
	cvg_sql_end();
}

/* All members can read it by now: sessions describe tables anew, with numbers (core/gossip/columns.h). */
static void
begin_to_count(CvgDb *db)
{
	static bool counts = false;

	if (counts)
		return;
	StartTransactionCommand();
	counts = cvg_history_counts();
	if (counts)
	{
		cvg_history_count_tables();
		CacheInvalidateRelcacheAll();
	}
	CommitTransactionCommand();
}

/* ----------------------------------------------------------------
 *		Tasks
 * ----------------------------------------------------------------
 */

static Task tasks[] = {
	{"save the list of members", save_members, 1000},
	{"save what is kept for former members", cvg_formers_save, 1000},
	{"advance the stable clock", advance_stable, 1000},
	{"describe tables with numbers", begin_to_count, 1000},
	{"drop old tombstones", drop_tombstones, 1000},
	{"learn which keys have tombstones", cvg_graves_learn, 500},
	{"go on in the next log segment", rotate_log, 2000},
	{"trim the log of conflicts", trim_conflicts, 5000},
	{"look for quarantined rows", look_for_quarantine, 1000},
	{"compare tables with those of peers", cvg_comparer_tend, 1000},
	{"note new key indexes", note_key_indexes, 5000},
	{"look again at quarantined rows", sweep_quarantine, 5000},
	{"end quarantined rows", end_quarantined, 5000},
	{"drop row states of former tables", drop_row_states, 5000},
	{"forget bids for guarded values", cvg_bids_tend, 10000},
};

/*
 * Run a task, turning an error into a log message and a later retry.  An
 * interrupt is not an error (FATAL does not come here).
 */
static void
run_task(CvgDb *db, Task *task, MemoryContext mcxt)
{
	MemoryContextSwitchTo(mcxt);
	PG_TRY();
	{
		task->run(db);
		task->failures = 0;
		task->due = TimestampTzPlusMilliseconds(GetCurrentTimestamp(), task->interval_ms);
	}
	PG_CATCH();
	{
		ErrorData  *edata;

		MemoryContextSwitchTo(mcxt);
		edata = CopyErrorData();
		cvg_worker_recover();
		task->failures++;
		task->due = TimestampTzPlusMilliseconds(GetCurrentTimestamp(),
												cvg_backoff_ms(task->failures, RETRY_BASE_MS, RETRY_MAX_MS,
															   pg_prng_uint32(&pg_global_prng_state)));
		/* readers that hold the segment for a moment are nothing to report */
		ereport(edata->sqlerrcode == ERRCODE_LOCK_NOT_AVAILABLE ? DEBUG1 : WARNING,
				(errcode(edata->sqlerrcode),
				 errmsg("could not %s: %s", task->what, edata->message),
				 edata->detail != NULL ? errdetail_internal("%s", edata->detail) : 0));
	}
	PG_END_TRY();
}

void
cvg_janitor_run(CvgDb *db)
{
	MemoryContext mcxt = AllocSetContextCreate(TopMemoryContext, "pg_converge janitor",
											   ALLOCSET_DEFAULT_SIZES);
	int			i;

	for (i = 0; i < lengthof(tasks); i++)
	{
		CHECK_FOR_INTERRUPTS();
		if (GetCurrentTimestamp() >= tasks[i].due)
			run_task(db, &tasks[i], mcxt);
		MemoryContextReset(mcxt);
	}
	MemoryContextSwitchTo(TopMemoryContext);
	MemoryContextDelete(mcxt);
}
