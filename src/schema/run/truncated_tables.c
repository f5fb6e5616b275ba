/*-------------------------------------------------------------------------
 *
 * truncated_tables.c
 *	  Removing the rows that another node has truncated without tombstones.
 *
 * core/row/truncation.h says which rows go, and which are *late* and stay.  There are two ways to
 * remove them, and all tables of one TRUNCATE go the same way.
 *
 * The quick one gives the tables new files, as TRUNCATE does, and so frees the disk.  A table that
 * was held is not read.  Any other is searched for late rows, which wait in the quarantine
 * meanwhile.  All that needs an exclusive lock, and takes the rows from older snapshots too.
 *
 * The other way deletes the rows one by one, stops nobody, and leaves the space to VACUUM.  We take
 * it if a session has locked a table or has a late snapshot (node/shmem/late_snapshots.h), if an
 * earlier REFRESH is to read a table, or if we would keep our lock for long while others need it.
 * So does a resync, which brings a row's copy in an archive only with its commit.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/table.h"
#include "access/xact.h"
#include "core/base/backoff.h"
#include "node/backend/wait_event.h"
#include "node/catalog/meta.h"
#include "node/catalog/pending_commands.h"
#include "node/catalog/roster.h"
#include "node/catalog/terms.h"
#include "node/shmem/late_snapshots.h"
#include "node/shmem/origin_slots.h"
#include "node/shmem/turn_state.h"
#include "node/sql/sql.h"
#include "node/sql/try_catch.h"
#include "pgstat.h"
#include "schema/notes/truncations.h"
#include "schema/run/truncated_tables.h"
#include "storage/lmgr.h"
#include "storage/log/attach.h"
#include "storage/quarantine/moved_shelves.h"
#include "storage/rows/lookup.h"
#include "storage/rows/relog.h"
#include "storage/table/relcache.h"
#include "storage/table/relrow.h"
#include "storage/table/user_tables.h"
#include "utils/builtins.h"
#include "utils/lsyscache.h"
#include "utils/snapmgr.h"

/* How long we wait for late snapshots to end, and then for the locks. */
#define PATIENCE_MS		1000
#define LOOK_AGAIN_MS	20

/*
 * For so long we search locked tables whoever waits.  Then we look for waiters every so many rows.
 */
#define SEARCH_MS		2000
#define ROWS_PER_LOOK	4096

/* More late rows would take too long to set aside and to bring back. */
#define MAX_LATE_ROWS	50000

/* A late row of a locked table. */
typedef struct LateRow
{
	CvgSlice	key;
	CvgSlice	state;
	uint64		version;		/* see cvg_row_version() */
} LateRow;

/* The work on one plain table or leaf partition. */
typedef struct Removal
{
	struct Job *job;
	CvgArrivedTruncation what;
	bool		is_held;		/* it is known to have nothing late */
	List	   *late_rows;		/* LateRow *, of the quick way */
	List	   *keys;			/* (CvgSlice *) of all that is to be logged again */
} Removal;

/* The work on all tables of a TRUNCATE. */
typedef struct Job
{
	CvgApply   *ap;
	MemoryContext mcxt;			/* for what the scans keep */
	List	   *removals;		/* Removal * */
	TimestampTz locked_at;
	int64		nsearched;		/* rows */
	int64		nlate;
} Job;

/* Have the row with this key logged again.  Returns a copy of the key that lasts. */
static CvgSlice
add_key(Removal *removal, CvgSlice key)
{
	MemoryContext old = MemoryContextSwitchTo(removal->job->mcxt);
	CvgSlice   *copy = palloc_object(CvgSlice);

	*copy = cvg_slice_copy(key);
	removal->keys = lappend(removal->keys, copy);
	MemoryContextSwitchTo(old);
	return *copy;
}

/* Call fn for each row of a table. */
static void
scan_rows(Removal *removal, CvgRowFn fn)
{
	Relation	leaf = table_open(removal->what.leaf, NoLock);

	(void) cvg_rel_each_row(cvg_rel(leaf), leaf, fn, removal);
	table_close(leaf, NoLock);
}

/* ----------------------------------------------------------------
 *		The quick way
 * ----------------------------------------------------------------
 */

/* Return a process that may have a late snapshot, or 0. */
static pid_t
find_late_snapshot(void)
{
	pgstat_clear_snapshot();
	foreach_ptr(CvgColumnText, row,
				cvg_trusted_rows("SELECT pid, coalesce((extract(epoch FROM xact_start)"
								 "   - extract(epoch FROM '2000-01-01Z'::timestamptz)) * 1e6, "
								 "0)::int8 FROM pg_stat_activity WHERE datname = current_database()"
								 " AND backend_xmin IS NOT NULL"
								 " AND backend_type NOT LIKE 'pg\\_converge %'", ""))
	{
		if (cvg_snapshot_is_late(pg_strtoint32(row[0]), pg_strtoint64(row[1])))
			return pg_strtoint32(row[0]);
	}
	return 0;
}

/*
 * Does a queued refresh read one of the tables?  ERROR, to be retried, if it has no snapshot yet.
 */
static bool
is_refreshed_from(const Job *job)
{
	List	   *pending = cvg_pending_all();
	bool		is_read = false;

	foreach_ptr(Removal, removal, job->removals)
		is_read |= cvg_yield_to_refreshes(pending,
										  cvg_slice_cstring(get_rel_name(removal->what.root)));
	return is_read;
}

/* Does another process wait for one of the tables that we have locked? */
static bool
anybody_waits(const Job *job)
{
	bool		waits = false;

	foreach_ptr(Removal, removal, job->removals)
	{
		Relation	leaf = table_open(removal->what.leaf, NoLock);

		waits |= LockHasWaitersRelation(leaf, AccessExclusiveLock);
		table_close(leaf, NoLock);
	}
	return waits;
}

/* Note a row if it is late, or give up.  A CvgRowFn that returns true. */
static bool
note_if_late(CvgRel *rel, TupleTableSlot *slot, void *arg)
{
	Removal    *removal = arg;
	Job		   *job = removal->job;
	CvgSlice	state = cvg_rel_state(rel, slot);
	MemoryContext old;
	LateRow    *late;
	CvgKey		key;

	if (++job->nsearched % ROWS_PER_LOOK == 0 &&
		cvg_has_passed(job->locked_at, GetCurrentTimestamp(), SEARCH_MS) && anybody_waits(job))
		cvg_truncation_give_up_if("other sessions need the table while it is searched for "
								  "newer rows");
	if (cvg_is_truncated(&removal->what.truncation, state))
		return true;
	if (state.len == 0 || ++job->nlate > MAX_LATE_ROWS)
		cvg_truncation_give_up_if("the table has many newer rows, or rows that were never "
								  "replicated");
	cvg_key_of_row(rel, slot, state, &key);
	old = MemoryContextSwitchTo(job->mcxt);
	late = palloc_object(LateRow);
	*late = (LateRow) {add_key(removal, key.bytes), cvg_slice_copy(state),
					   cvg_row_version(&slot->tts_tid)};
	removal->late_rows = lappend(removal->late_rows, late);
	MemoryContextSwitchTo(old);
	return true;
}

/*
 * Wait for late snapshots and refreshes, lock all tables, and find their late rows; or give up.  A
 * CvgAttemptFn.
 */
static void
prepare_quick_way(void *arg)
{
	Job		   *job = arg;
	TimestampTz began = GetCurrentTimestamp();
	int			nest = 0;
	pid_t		pid;

	while ((pid = find_late_snapshot()) != 0 || is_refreshed_from(job))
	{
		if (cvg_has_passed(began, GetCurrentTimestamp(), PATIENCE_MS))
			cvg_truncation_give_up_if(pid == 0 ? "a materialized view is being refreshed from it" :
									  psprintf("process %d took its snapshot while this node was "
											   "behind", (int) pid));
		(void) cvg_wait_latch(LOOK_AGAIN_MS, CVG_WAIT_MIGRATION);
	}
	job->locked_at = GetCurrentTimestamp();
	foreach_ptr(Removal, removal, job->removals)
	{
		long		left_ms = PATIENCE_MS -
			TimestampDifferenceMilliseconds(job->locked_at, GetCurrentTimestamp());

		cvg_pin_setting(&nest, false, "lock_timeout", psprintf("%ld", Max(left_ms, 1)));
		LockRelationOid(removal->what.leaf, AccessExclusiveLock);
	}
	AtEOXact_GUC(true, nest);
	foreach_ptr(Removal, removal, job->removals)
	{
		foreach_oid(relid, cvg_with_ancestors(removal->what.leaf))
			removal->is_held |= cvg_was_held_for(relid, &removal->what.truncation);
	}
	foreach_ptr(Removal, removal, job->removals)
	{
		if (!removal->is_held)
			scan_rows(removal, note_if_late);
	}
}

/* Move the late rows of a locked table into the quarantine, and give the table new files. */
static void
empty_table(Removal *removal)
{
	CvgApply   *ap = removal->job->ap;
	CvgApplyCounts counts = ap->counts;

	if (removal->late_rows != NIL)
	{
		CvgStore   *store = cvg_store_open(removal->what.root);

		ap->sifting = true;
		cvg_owner_enter(ap, store);
		foreach_ptr(LateRow, late, removal->late_rows)
		{
			int			nest = cvg_store_codec_enter(store);
			MemoryContext old = MemoryContextSwitchTo(ap->row_mcxt);

			CHECK_FOR_INTERRUPTS();
			if (!cvg_row_move(ap, store, late->key, late->state, &late->version))
				elog(ERROR, "a row of a locked table has changed");
			MemoryContextSwitchTo(old);
			MemoryContextReset(ap->row_mcxt);
			cvg_codec_leave(nest);
		}

		/* they are not to come back yet */
		store->recheck.n = 0;
		store->recheck_all = false;
		cvg_apply_close_tables(ap);
		ap->sifting = false;
		ap->counts = counts;
		CommandCounterIncrement();
		UpdateActiveSnapshotCommandId();
	}
	cvg_states_clear(removal->what.leaf);
	cvg_truncate(removal->what.leaf);
}

/* ----------------------------------------------------------------
 *		One by one
 * ----------------------------------------------------------------
 */

/* Remove a locked row if it is truncated, and else have it logged again.  A CvgLockedRowFn. */
static void
remove_or_keep(Relation leaf, CvgRel *rel, TupleTableSlot *slot, void *arg)
{
	Removal    *removal = arg;
	CvgSlice	state = cvg_rel_state(rel, slot);
	CvgKey		key;

	if (cvg_is_truncated(&removal->what.truncation, state))
		cvg_remove_row(leaf, rel, slot);
	else if (state.len > 0)
	{
		cvg_key_of_row(rel, slot, state, &key);
		(void) add_key(removal, key.bytes);
	}
}

/*
 * Do that for the latest version of a row, which others may write.  A CvgRowFn that returns true.
 */
static bool
lock_and_remove(CvgRel *rel, TupleTableSlot *slot, void *arg)
{
	cvg_row_lock_version(rel->relid, slot->tts_tid, remove_or_keep, arg);
	return true;
}

/*
 * Wait for the other receivers' transactions, and keep them from beginning others.  Without an
 * exclusive lock on the table, they would not learn of the truncation, and might bring a row back.
 */
static void
stop_other_receivers(CvgDb *db)
{
	CvgOriginSlot *origins = palloc_array(CvgOriginSlot, CVG_MAX_ORIGINS);

	for (int i = cvg_origins_copy(db, origins) - 1; i >= 0; i--)
		(void) cvg_lock(CVG_LOCK_ORIGIN, (uint32) origins[i].id, true);
}

/* ----------------------------------------------------------------
 *		Either way
 * ----------------------------------------------------------------
 */

/* Delete a quarantined row if it is truncated, or else log it again.  A CvgShelvedRowFn. */
static void
remove_or_keep_quarantined(CvgRel *rel, const CvgShelved *row, void *arg)
{
	ItemPointerData tid = row->tid;

	if (cvg_is_truncated(&((Removal *) arg)->what.truncation, row->state))
		(void) cvg_shelf_delete(CVG_QUARANTINE, &tid);
	else
		(void) add_key(arg, row->key);
}

/*
 * Have a tombstone logged again if it is late.  A CvgShelvedRowFn.  A resync takes all: it does not
 * tell of a row that has replaced one of them, and was truncated.
 */
static void
keep_tombstone(CvgRel *rel, const CvgShelved *row, void *arg)
{
	Removal    *removal = arg;

	if (removal->job->ap->resyncing || !cvg_is_truncated(&removal->what.truncation, row->state))
		(void) add_key(removal, row->key);
}

/* Remove the truncated rows of a table, and log the late ones again. */
static void
remove_rows(Removal *removal, bool is_quick)
{
	CvgApply   *ap = removal->job->ap;
	Oid			root = removal->what.root;
	CvgPartitionBounds *bounds = removal->what.leaf != root ?
		cvg_partition_bounds(removal->what.leaf) : palloc0_object(CvgPartitionBounds);
	bool		has_quarantined = cvg_shelf_maybe_quarantined(root, NULL);

	if (!is_quick)
		scan_rows(removal, lock_and_remove);
	if (has_quarantined)
	{
		cvg_shelf_lock_quarantined(root);
		cvg_each_shelved_within(CVG_QUARANTINE, root, bounds, remove_or_keep_quarantined, removal);
	}
	if (!removal->is_held)
		cvg_each_shelved_within(CVG_TOMBSTONES, root, bounds, keep_tombstone, removal);
	CommandCounterIncrement();
	if (cvg_takes_writes(ap->db) && cvg_own_branch() == NULL)
		cvg_relog_rows(root, removal->keys);
	if (is_quick)
		empty_table(removal);
	if (has_quarantined || removal->late_rows != NIL)
	{
		/* closing the table brings back the rows that fit */
		UpdateActiveSnapshotCommandId();
		cvg_store_open(root)->recheck_all = true;
		cvg_apply_close_tables(ap);
		CommandCounterIncrement();
	}
	UpdateActiveSnapshotCommandId();
}

/* Try to prepare the quick way, and return whether that has worked.  If not, log why. */
static bool
try_quick_way(Job *job)
{
	ErrorData  *error = job->ap->resyncing ? NULL : cvg_attempt(prepare_quick_way, job);

	if (error == NULL)
		return !job->ap->resyncing;
	if (!cvg_error_is_of_lock(error))
		ReThrowError(error);
	ereport(LOG,
			(errmsg("pg_converge: removing the truncated rows of table \"%s\" one by one",
					get_rel_name(((Removal *) linitial(job->removals))->what.leaf)),
			 errdetail("The table could not be emptied at once: %s.", error->message),
			 errhint("VACUUM frees their space.")));
	foreach_ptr(Removal, removal, job->removals)
		*removal = (Removal) {job, removal->what};
	stop_other_receivers(job->ap->db);
	return false;
}

void
cvg_run_truncations(CvgApply *ap)
{
	Job			job = {ap};
	List	   *arrived = cvg_take_arrived_truncations();
	MemoryContext old;
	bool		is_quick;

	if (likely(arrived == NIL))
		return;
	job.mcxt = AllocSetContextCreate(ap->xact_mcxt, "pg_converge truncation",
									 ALLOCSET_DEFAULT_SIZES);
	old = MemoryContextSwitchTo(job.mcxt);
	foreach_ptr(CvgArrivedTruncation, what, arrived)
	{
		job.removals = lappend(job.removals, palloc_object(Removal));
		*(Removal *) llast(job.removals) = (Removal) {&job, *what};
	}
	if (!ap->resyncing && !ap->joining)
		(void) is_refreshed_from(&job);
	is_quick = try_quick_way(&job);
	foreach_ptr(Removal, removal, job.removals)
		remove_rows(removal, is_quick);
	MemoryContextSwitchTo(old);
	MemoryContextDelete(job.mcxt);
}
