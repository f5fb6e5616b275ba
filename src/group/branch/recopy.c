/*-------------------------------------------------------------------------
 *
 * recopy.c
 *	  A branch copies the tables again whose terms have changed.
 *
 * The entries that a branch has applied were stripped under the terms of their time.  So when a
 * table is marked (node/catalog/stale_tables.h), its rows here are no longer the subset.  The
 * receiver then replaces them by the office's, with the spool and the merge of a resync:
 *
 * 1. Wait until all our writes from before the marks have committed, and the office has them.
 * 2. Ask for the marked tables whole, and for the commands and notes that we may lack.
 * 3. If the snapshot has one that we lack, its rows may not fit our tables.  Go on with the log,
 *    and start over when that has arrived.  Likewise if its stable clock is ahead of ours.
 * 4. In one transaction, replace the tables' rows, except those with later writes of ours
 *    (fates.c), and delete the marks.  Writers wait for it, and readers see the old rows.
 * 5. Refresh the materialized views of those tables (stale_views.c).
 *
 * The snapshot has all entries that we have applied, so no change of another node is lost.  It may
 * have more.  Our progress stays as it is, and those entries change nothing when they come.
 *
 * A transfer that is interrupted goes on from its last checkpoint, as long as its *premises* hold:
 * we have the same marks, commands and notes as when it began.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/table.h"
#include "core/base/backoff.h"
#include "group/branch/fates.h"
#include "group/branch/recopy.h"
#include "group/branch/stale_views.h"
#include "group/copy/resync_whole.h"
#include "node/backend/worker_xact.h"
#include "node/catalog/meta.h"
#include "node/catalog/replicated.h"
#include "node/catalog/stale_tables.h"
#include "node/shmem/node_clocks.h"
#include "node/shmem/own_commits.h"
#include "node/sql/sql.h"
#include "storage/rows/rowhash.h"
#include "utils/memutils.h"
#include "utils/snapmgr.h"
#include "utils/timestamp.h"

/* The marks are read at most this often, and one must have been the latest for so long. */
#define LOOK_MS			100

/* After an error, wait as long as the copy had lasted by then, but no longer than this. */
#define RETRY_MAX_MS	30000

/* Our writes up to a timestamp, which have all committed, and the last entry that can have one. */
typedef struct OwnWrites
{
	CvgStamp	until;
	int64		seq;
} OwnWrites;

/* The state of one attempt at a copy. */
typedef struct Recopy
{
	CvgResync  *rs;
	List	   *marks;			/* CvgStaleMark *, the oldest first */
	OwnWrites	sent;			/* the office has these */
} Recopy;

/* ----------------------------------------------------------------
 *		Is it time?
 * ----------------------------------------------------------------
 */

/*
 * Has the office got all that we wrote before the last mark?  If so, set c->sent.  A new mark is
 * not acted on at once, since a migration may set the access of many tables one by one.
 */
static bool
writes_are_sent(Recopy *c, CvgSlice theirs)
{
	static OwnWrites awaited;
	CvgDb	   *db = c->rs->db;
	CvgSlice	self = cvg_slice_cstring(db->replica_id);

	if (awaited.until < ((CvgStaleMark *) llast(c->marks))->marked_at)
	{
		/* a transaction that is still open holds this clock back */
		awaited.until = cvg_vclock_get(cvg_visible_clock(db), self);
		awaited.seq = cvg_committed_seq(db);
		return false;
	}
	c->sent = awaited;
	return cvg_vclock_get(theirs, self) >= awaited.seq;
}

/* Has the unfinished copy in rs->row met an error so recently that the log should go first? */
static bool
has_failed_lately(const CvgResync *rs)
{
	TimestampTz failed_at;

	LWLockAcquire(&rs->db->lock, LW_SHARED);
	failed_at = rs->slot->last_error_at;
	LWLockRelease(&rs->db->lock);
	return failed_at > rs->row.started_at &&
		!cvg_has_passed(failed_at, GetCurrentTimestamp(),
						Min((failed_at - rs->row.started_at) / 1000, RETRY_MAX_MS));
}

/* ----------------------------------------------------------------
 *		The spool
 * ----------------------------------------------------------------
 */

/* Add the hash of a row to the sum at "arg".  A CvgRowHashFn. */
static void
add_hash(CvgSlice key, XXH128_hash_t hash, void *arg)
{
	*(uint64 *) arg += hash.low64;
}

/* Return a hash of all rows of one of our replicated tables. */
static uint64
hash_table(const char *name)
{
	Relation	rel = table_open(cvg_relation_named(CVG_SCHEMA, name), AccessShareLock);
	Snapshot	snapshot = RegisterSnapshot(GetLatestSnapshot());
	uint64		sum = 0;

	cvg_rows_hash(rel, snapshot, CVG_ALL_ROWS, false, add_hash, &sum);
	UnregisterSnapshot(snapshot);
	table_close(rel, AccessShareLock);
	return sum;
}

/* Return bytes that change with the marks, and with our commands and notes. */
static CvgSlice
read_premises(const Recopy *c)
{
	CvgBuf		buf = cvg_new_buf();

	cvg_put_u64(&buf, hash_table("commands") + hash_table("notes"));
	foreach_ptr(CvgStaleMark, mark, c->marks)
		cvg_put_u64(&buf, (uint64) mark->marked_at);
	return cvg_buf_slice(&buf);
}

/* Did the copy in the spool begin with the marks, commands and notes that we have now? */
static bool
premises_hold(const Recopy *c)
{
	CvgSlice	stored;

	return cvg_spool_next(&(CvgSpoolCursor) {c->rs->peer, CVG_SPOOL_PREMISES}, &stored) &&
		cvg_slice_eq(stored, read_premises(c));
}

/* Return the OIDs of the marked tables that are still replicated. */
static List *
marked_tables(const Recopy *c)
{
	List	   *tables = NIL;

	foreach_ptr(CvgStaleMark, mark, c->marks)
	{
		if (cvg_registration_find(mark->relid, NULL))
			tables = list_append_unique_oid(tables, mark->relid);
	}
	return tables;
}

/* Begin a new spool, which has the premises and the tables to ask for. */
static void
begin_spool(Recopy *c)
{
	CvgResync  *rs = c->rs;
	CvgWholeTables whole = {.wanted = marked_tables(c)};

	cvg_spool_delete(rs->peer, CVG_SPOOL_ALL);
	cvg_resync_begin(rs, CVG_RESYNC_TERMS);
	cvg_spool_add(&rs->row, CVG_SPOOL_PREMISES, 0, read_premises(c));
	cvg_whole_name_wanted(&whole);
	cvg_whole_ask(&whole, &rs->row, cvg_stable_clock(rs->db));
}

/* Has the unfinished copy in rs->row a stable clock that the log has yet to bring? */
static bool
awaits_stable(const CvgResync *rs)
{
	CvgJoinStart start;

	return cvg_join_start_decode(rs->row.start, &start, NULL) == CVG_OK &&
		!cvg_vclock_covered(start.stable, cvg_stable_clock(rs->db));
}

/*
 * Decide whether to ask the office now, and if so store rs->row for that.  Call in a transaction,
 * and in rs->mcxt.
 */
static bool
prepare_request(Recopy *c, CvgSlice theirs)
{
	CvgResync  *rs = c->rs;
	bool		goes_on;

	c->marks = cvg_stale_marks();
	if (c->marks == NIL || !writes_are_sent(c, theirs))
		return false;
	goes_on = cvg_resync_read(rs->peer, rs->mcxt, &rs->row) &&
		rs->row.reason == CVG_RESYNC_TERMS && cvg_resync_can_go_on(rs);
	if (goes_on && (has_failed_lately(rs) || awaits_stable(rs)))
		return false;
	goes_on = goes_on && premises_hold(c);
	if ((goes_on && cvg_spool_has_new_command(rs->peer)) || !cvg_resync_claim(rs))
		return false;
	MemoryContextSwitchTo(rs->mcxt);
	if (!goes_on)
		begin_spool(c);

	/* even a complete spool needs another snapshot, since we may have applied entries since */
	rs->row.stage = CVG_RESYNC_RECEIVING;
	cvg_resync_write(&rs->row);
	return true;
}

/* ----------------------------------------------------------------
 *		Replacing the rows
 * ----------------------------------------------------------------
 */

/* Does a snapshot have all that we have applied of other nodes, and the writes in c->sent? */
static bool
has_all_of_ours(const Recopy *c, const CvgJoinStart *start)
{
	CvgDb	   *db = c->rs->db;

	return !cvg_is_ahead_of(db, start) &&
		cvg_vclock_get(start->progress, cvg_slice_cstring(db->replica_id)) >= c->sent.seq;
}

/* Replace the rows of the marked tables, and delete the marks.  A CvgReplaceFn for a Recopy. */
static bool
replace_tables(struct Merge *m, const CvgJoinStart *start, void *arg)
{
	Recopy	   *c = arg;
	const char *peer = c->rs->peer;
	CvgWholeTables whole = cvg_whole_read(peer);
	List	   *tables = NIL;
	CvgCopy    *copy;
	CvgClockEntry sent = {cvg_slice_cstring(c->rs->db->replica_id), c->sent.until};
	CvgFates	fates = {{cvg_slice_cstring(c->rs->db->node_name),.trusts_others = true},
						 sent.value};

	if (!cvg_spool_segments_fit(peer, start))
	{
		cvg_resync_drop(&c->rs->row);
		return false;
	}

	/* the copy lacks forgotten tombstones, and our later entries must tell other offices so */
	if (cvg_spool_has_new_command(peer) || !has_all_of_ours(c, start) ||
		!cvg_vclock_covered(start->stable, cvg_stable_clock(c->rs->db)))
		return false;
	copy = cvg_copy_read(m, peer);
	cvg_lock_for_copy(marked_tables(c));
	if (!premises_hold(c))
		return false;
	foreach_oid(relid, marked_tables(c))
	{
		/* an office that does not replicate the table has no rows to put in their place */
		if (cvg_whole_is_promised(&whole, relid))
			tables = lappend_oid(tables, relid);
	}
	fates.core.horizons = cvg_make_clock(&sent, 1);
	cvg_replace_users_rows(copy, tables, &fates);
	cvg_pass_marks_to_views(c->marks);
	return true;
}

bool
cvg_recopy_tend(CvgResync *rs, CvgSlice theirs, bool backlog)
{
	static int64 looked_at = 0;
	MemoryContext old = CurrentMemoryContext;
	Recopy		c = {rs};
	bool		is_due;

	if (backlog || rs->has_spool ||
		!cvg_has_passed(looked_at, cvg_boot_clock(), LOOK_MS))
		return false;
	looked_at = cvg_boot_clock();
	MemoryContextReset(rs->mcxt);
	cvg_sql_begin();
	MemoryContextSwitchTo(rs->mcxt);
	is_due = prepare_request(&c, theirs);
	if (!is_due)
		(void) cvg_refresh_stale_view();
	cvg_sql_end();
	if (is_due)
	{
		cvg_worker_activity("copying tables: receiving");
		cvg_resync_receive(rs, &(CvgLogBounds) {0});
		cvg_worker_activity("copying tables: merging");
		if (cvg_resync_replace(rs, replace_tables, &c))
			cvg_resync_finish(rs);
	}
	MemoryContextSwitchTo(old);
	return is_due;
}
