/*-------------------------------------------------------------------------
 *
 * resync_merge.c
 *	  The second half of a resync: merging the spool.
 *
 * Commands come first, each in a transaction of its own as when it comes through the log, since
 * the rows have the definitions that the peer has now.  A command may also need the rows, as SET
 * NOT NULL after a backfill does; those that fail are run once more after the merge.
 *
 * All rows are merged in one transaction, which also takes over the progress.  It locks all origins
 * of the snapshot first, so no other receiver applies their entries meanwhile.  Rows come in the
 * order of their latest writes, so those that are written often are locked last, and briefly.
 * If it loses a lock conflict it is repeated from the spool, and like a large entry it gives way
 * less each time (core/gossip/contention.h).
 *
 * In converge.stuck_entries the merge appears as the last entry that it stands for.  So
 * converge.quarantine_stuck() gets it past a failing row, as it does for an entry.
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include "access/xact.h"
#include "apply/apply.h"
#include "catalog/descriptors.h"
#include "catalog/history.h"
#include "catalog/meta.h"
#include "catalog/origins.h"
#include "catalog/sql.h"
#include "catalog/try_catch.h"
#include "common/pg_prng.h"
#include "copy/resync.h"
#include "copy/resync_census.h"
#include "core/base/backoff.h"
#include "core/gossip/census.h"
#include "core/gossip/incarnation.h"
#include "guc.h"
#include "legacy/text_notes.h"
#include "log/identity.h"
#include "mb/pg_wchar.h"
#include "merge/strategies.h"
#include "migration/arrival.h"
#include "migration/notes.h"
#include "migration/run_command.h"
#include "peer/worker_main.h"
#include "receive/intake.h"
#include "receive/lock_wait.h"
#include "shmem/node_clocks.h"
#include "shmem/origin_slots.h"
#include "shmem/peer_slots.h"
#include "shmem/stamps.h"
#include "table/invalid_value.h"
#include "utils/memutils.h"
#include "utils/snapmgr.h"

/* The merge waits twice as long after each timeout, up to this many times. */
#define LOCK_TIMEOUT_MS	500
#define MAX_DOUBLINGS	7

#define RETRY_BASE_MS	10
#define RETRY_MAX_MS	5000

typedef struct Merge
{
	CvgResync  *rs;
	CvgJoinStart start;			/* of the last snapshot */
	MemoryContext mcxt;			/* reset before each message */
	CvgSlice	message;		/* the command at hand */
	bool		renewed;		/* a table was replicated anew, so rows may be absent for that */
	int			timeouts;		/* that the transaction at hand has had */
	int64		priority_since; /* when it lost its first deadlock, or 0 */
	CvgSlice	stable;			/* ours when the transaction began, */
	uint64		stable_version; /* and its version */
	CvgEntryHeader entry;		/* the last one that the merge stands for; seq 0: none */
	CvgErrorSite site;			/* of the merge's latest error */
} Merge;

/* Read the next message of a pass, and switch to its memory context.  In a transaction. */
static bool
next_message(Merge *m, CvgSpoolCursor *cursor, CvgSlice *message)
{
	MemoryContextSwitchTo(m->mcxt);
	MemoryContextReset(m->mcxt);
	CHECK_FOR_INTERRUPTS();
	return cvg_spool_next(cursor, message);
}

/* Apply an 'R' message, and return the number of rows of the transaction so far. */
static int64
apply_message(CvgSlice message)
{
	CvgReader	r = cvg_reader(message);
	uint64		descriptor;

	(void) cvg_get_u8(&r);
	descriptor = cvg_get_u64(&r);
	return cvg_apply_rows(descriptor, cvg_reader_rest(r));
}

static bool
is_lock_conflict(int sqlerrcode)
{
	return ERRCODE_TO_CATEGORY(sqlerrcode) == ERRCODE_TRANSACTION_ROLLBACK ||
		sqlerrcode == ERRCODE_LOCK_NOT_AVAILABLE || sqlerrcode == ERRCODE_OBJECT_IN_USE;
}

/* Show a failure of the merge in converge.stuck_entries, which also decides how to try it next. */
static void
note_stuck(Merge *m, const ErrorData *error)
{
	CvgResync  *rs = m->rs;
	const char *context = error->context != NULL ? error->context : "";
	CvgStuckEntry stuck = {
		.seq = m->entry.seq,
		.stamp = m->entry.stamp,
		.site = m->site,
		.sqlerrcode = error->sqlerrcode,
	};

	if (m->entry.seq == 0)
		return;
	strlcpy(stuck.peer, rs->peer, CVG_NAME_LEN);
	cvg_id_copy(stuck.origin, m->entry.origin);
	cvg_error_text(error, stuck.error);
	memcpy(stuck.context, context, pg_mbcliplen(context, (int) strlen(context), CVG_ERROR_LEN - 1));
	if (error->sqlerrcode == ERRCODE_LOCK_NOT_AVAILABLE ||
		error->sqlerrcode == ERRCODE_T_R_DEADLOCK_DETECTED ||
		ERRCODE_TO_CATEGORY(error->sqlerrcode) == ERRCODE_OPERATOR_INTERVENTION)
		stuck.site.movable = false;
	cvg_stuck_note(rs->db, cvg_peer_index(rs->db, rs->slot), &stuck);
}

/* Run a transaction until it succeeds.  Errors other than lock conflicts are thrown on. */
static void
run_transaction(Merge *m, CvgAttemptFn fn)
{
	CvgResync  *rs = m->rs;

	cvg_invalid_allowed = false;
	m->timeouts = 0;
	m->priority_since = 0;
	for (int retries = 1;; retries++)
	{
		char		text[CVG_ERROR_LEN];
		CvgAwaitedLock awaited;
		ErrorData  *error;

		MemoryContextSwitchTo(rs->mcxt);
		cvg_lock_wait_set_timeout(LOCK_TIMEOUT_MS);
		cvg_lock_wait_begin(rs->db, cvg_peer_index(rs->db, rs->slot));
		error = cvg_worker_attempt(fn, m);
		cvg_lock_wait_end();
		if (error == NULL)
			return;

		/* a value that does not fit here sends its row to the quarantine at the next try */
		if (cvg_invalid_error(error->sqlerrcode) && !cvg_invalid_allowed)
		{
			cvg_invalid_allowed = true;
			continue;
		}
		note_stuck(m, error);
		if (!is_lock_conflict(error->sqlerrcode))
			ReThrowError(error);
		awaited = cvg_lock_wait_awaited();
		if (error->sqlerrcode == ERRCODE_LOCK_NOT_AVAILABLE)
			m->timeouts++;
		else
			awaited.mode = NoLock;
		if (error->sqlerrcode == ERRCODE_T_R_DEADLOCK_DETECTED && m->priority_since == 0)
			m->priority_since = cvg_boot_clock();
		cvg_error_text(error, text);
		FreeErrorData(error);
		LWLockAcquire(&rs->db->lock, LW_EXCLUSIVE);
		strlcpy(rs->slot->last_error, text, CVG_ERROR_LEN);
		rs->slot->last_error_at = GetCurrentTimestamp();
		rs->slot->retries++;
		cvg_resync_state(rs->db, rs->slot)->rows_merged = 0;
		LWLockRelease(&rs->db->lock);
		cvg_lock_wait_for_release(&awaited);
		cvg_worker_rest(1000 * cvg_backoff_ms(retries, RETRY_BASE_MS, RETRY_MAX_MS,
											  pg_prng_uint32(&pg_global_prng_state)),
						CVG_WAIT_RECEIVER_BACKOFF);
	}
}

/* ----------------------------------------------------------------
 *		Commands
 * ----------------------------------------------------------------
 */

/* Run fn for each message of a pass, each time in a transaction that it begins and commits. */
static void
each_message(Merge *m, CvgSpoolPass pass, CvgAttemptFn fn)
{
	CvgSpoolCursor cursor = {m->rs->peer, pass};

	for (;;)
	{
		bool		found;

		cvg_sql_begin();
		found = next_message(m, &cursor, &m->message);
		cvg_sql_end();
		if (!found)
			return;
		run_transaction(m, fn);
	}
}

/* The id of the command in an 'R' message that has been applied. */
static char *
command_id(CvgSlice message)
{
	CvgChange  *change = palloc(sizeof(CvgChange));
	CvgReader	r = cvg_reader(message);
	const CvgDescriptor *desc;

	(void) cvg_get_u8(&r);
	desc = cvg_descriptor_lookup(cvg_get_u64(&r));
	if (cvg_change_decode(&r, &desc, 1, change, NULL) != CVG_OK)
		elog(ERROR, "could not decode a change that was decoded before");
	return cvg_slice_string(change->keys[0].bytes);
}

/* A CvgAttemptFn.  A command that has come before is not run again. */
static void
run_command(void *arg)
{
	Merge	   *m = arg;
	CvgResyncRow row = m->rs->row;
	CvgCommand	command;
	CvgNote		note;
	char	   *id;

	cvg_apply_begin();
	cvg_apply_resyncing();
	(void) apply_message(m->message);
	id = command_id(m->message);
	if (cvg_command_find(id, &command) ? cvg_text_note_read(&command, &note) :
		cvg_note_find(id, &note))
		m->renewed |= note.kind == CVG_NOTE_REPLICATED_AGAIN;
	if (cvg_command_failure() != NULL && cvg_accept_ddl != CVG_ACCEPT_OFF)
	{
		cvg_spool_add(&row, CVG_SPOOL_RETRIES, 0, cvg_slice_cstring(id));
		cvg_resync_write(&row);
	}
	(void) cvg_apply_commit();
	m->rs->row = row;
}

/* A CvgAttemptFn.  Somebody may have run the command by hand meanwhile. */
static void
retry_command(void *arg)
{
	Merge	   *m = arg;
	CvgCommand	command;
	bool		due;

	cvg_apply_begin();
	PushActiveSnapshot(GetTransactionSnapshot());
	due = cvg_command_find(cvg_slice_string(m->message), &command);
	foreach_ptr(CvgCommand, done, cvg_commands_after(0))
		due = due && strcmp(done->id, command.id) != 0;
	if (due)
	{
		cvg_command_is_due(&command);
		(void) cvg_command_finish();
	}
	PopActiveSnapshot();
	(void) cvg_apply_commit();
}

/* ----------------------------------------------------------------
 *		Before the rows
 * ----------------------------------------------------------------
 */

/* Would we take over the progress of a node other than the peer? */
static bool
advances_third_node(Merge *m)
{
	CvgDb	   *db = m->rs->db;

	cvg_vclock_foreach(entry, m->start.progress)
	{
		if (entry.value > cvg_intake_progress(entry.id, db) &&
			!cvg_is_incarnation(entry.id, cvg_slice_cstring(m->rs->peer)) &&
			!cvg_is_incarnation(entry.id, cvg_slice_cstring(db->node_name)))
			return true;
	}
	return false;
}

/* ERROR if the peer has skipped changes of other nodes to a table that is replicated here. */
static void
check_unapplied(Merge *m, CvgReader *r)
{
	CvgSlice	schema = cvg_get_object_name(r);
	CvgSlice	table = cvg_get_object_name(r);
	Oid			relid;

	cvg_check_message(cvg_reader_finish(r, NULL), m->rs->peer, "table");
	relid = cvg_history_oid(schema, table);
	if (OidIsValid(relid) && advances_third_node(m))
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("table %s is replicated on this node, but no longer on peer \"%s\"",
						cvg_qualified_name(relid), m->rs->peer),
				 errdetail("A resync with that peer would lose the changes that other nodes have "
						   "made to the table."),
				 errhint("Call converge.unreplicate() for it on this node, "
						 "or converge.resync() with another peer.")));
}

/* A CvgAttemptFn: adopt strategies, which needs closed tables, and make the origins known. */
static void
prepare_tables(void *arg)
{
	Merge	   *m = arg;
	CvgSpoolCursor cursor = {m->rs->peer, CVG_SPOOL_TABLES};
	CvgSlice	message;

	cvg_apply_begin();
	while (next_message(m, &cursor, &message))
	{
		CvgReader	r = cvg_reader(message);
		CvgSlice	bytes;
		uint32		seal = 0;

		if (cvg_get_u8(&r) == CVG_MESSAGE_UNAPPLIED)
		{
			check_unapplied(m, &r);
			continue;
		}
		bytes = cvg_reader_rest(r);
		if (cvg_unseal(&bytes, &seal, NULL) == CVG_OK && cvg_strategies_news(bytes))
			cvg_strategies_adopt(bytes);
	}
	cvg_vclock_foreach(entry, m->start.progress)
		(void) cvg_origin_id(m->rs->db, entry.id);
	cvg_vclock_foreach(entry, m->start.stable)
		(void) cvg_origin_id(m->rs->db, entry.id);
	(void) cvg_apply_commit();
}

/* ----------------------------------------------------------------
 *		The rows
 * ----------------------------------------------------------------
 */

/*
 * Let failing rows be quarantined, if that was ordered or their table has such changes already.
 * Call when the origins are locked.
 */
static void
allow_quarantine(Merge *m)
{
	CvgDb	   *db = m->rs->db;
	CvgSlice	visible = cvg_visible_clock(db);
	CvgClockEntry *horizons = palloc(sizeof(CvgClockEntry) * CVG_MAX_ORIGINS);
	CvgStuckEntry stuck;
	int			n = 0;

	if (m->entry.seq == 0)
		return;
	cvg_vclock_foreach(entry, m->start.progress)
	{
		if (!cvg_slice_eq(entry.id, cvg_slice_cstring(db->replica_id)))
			horizons[n++] = (CvgClockEntry) {entry.id, Max(cvg_vclock_get(visible, entry.id), 1)};
	}
	cvg_apply_resync_may_quarantine(&m->entry, cvg_make_clock(horizons, n));
	if (cvg_stuck_get(db, cvg_peer_index(db, m->rs->slot), &stuck) && stuck.seq == m->entry.seq &&
		cvg_slice_eq(m->entry.origin, cvg_slice_cstring(stuck.origin)))
		cvg_apply_set_mode(stuck.mode, stuck.sqlerrcode);
}

/* Whoever has one of these locks never waits for another, so waiting for all is safe. */
static void
lock_origins(Merge *m)
{
	cvg_vclock_foreach(entry, m->start.progress)
		(void) cvg_lock(CVG_LOCK_ORIGIN, (uint32) cvg_origin_id(m->rs->db, entry.id), true);
}

/* Have other links brought rows that the census should have counted?  The origins are locked. */
static bool
census_is_outdated(Merge *m)
{
	CvgSpoolCursor cursor = {m->rs->peer, CVG_SPOOL_CENSUS_BASE};
	CvgCensusBase base;
	CvgSlice	message;
	CvgReader	r;

	if (!cvg_spool_next(&cursor, &message))
		return false;
	r = cvg_reader(message);
	base.known = cvg_get_clock(&r);
	base.progress = cvg_get_clock(&r);
	return !cvg_reader_ok(&r) ||
		cvg_census_outdated(&base, cvg_progress_clock(m->rs->db), m->start.progress,
							m->start.stable);
}

/* Have the transfer go on from its last checkpoint, with a new request. */
static void
reopen_spool(CvgResync *rs)
{
	(void) cvg_resync_read(rs->peer, rs->mcxt, &rs->row);
	rs->row.stage = CVG_RESYNC_RECEIVING;
	cvg_resync_write(&rs->row);
}

/* Take over the progress of the origins that the snapshot has more of. */
static void
take_progress(Merge *m)
{
	CvgDb	   *db = m->rs->db;
	CvgSlice	self = cvg_slice_cstring(db->replica_id);

	m->entry.seq = 0;
	cvg_vclock_foreach(entry, m->start.progress)
	{
		CvgReached	reached;

		if (!cvg_resync_advances(&m->start, entry.id, self, cvg_intake_progress(entry.id, db),
								 &reached))
			continue;
		cvg_apply_taken_over(entry.id, &reached, reached.seq);
		if (m->entry.seq == 0 || reached.stamp > m->entry.stamp)
			m->entry =
				(CvgEntryHeader) {.origin = entry.id,.seq = reached.seq,.stamp = reached.stamp};
	}
}

/*
 * ERROR, to be retried, if our stable clock has grown: the tombstone of a row that was just merged
 * may have been dropped before.  That is rare, since the clock waits for the entries that we lack.
 */
static void
check_stable(Merge *m)
{
	if (cvg_stable_version(m->rs->db) != m->stable_version)
		ereport(ERROR,
				(errcode(ERRCODE_T_R_SERIALIZATION_FAILURE),
				 errmsg("tombstones were removed while a resync was merging rows")));
}

/* A CvgCensusFn. */
static void
merge_message(CvgBuf *message, void *arg)
{
	Merge	   *m = arg;
	CvgResync  *rs = m->rs;
	int64		rows = apply_message(cvg_buf_slice(message));

	cvg_buf_free(message);
	check_stable(m);
	LWLockAcquire(&rs->db->lock, LW_EXCLUSIVE);
	cvg_resync_state(rs->db, rs->slot)->rows_merged = rows;
	LWLockRelease(&rs->db->lock);
}

/* Delete the rows that a census has found the peer to have deleted and forgotten. */
static void
remove_forgotten(Merge *m)
{
	CvgSpoolCursor cursor = {m->rs->peer, CVG_SPOOL_CENSUS};
	CvgCensus  *census = NULL;
	CvgSlice	message;

	while (!m->renewed && next_message(m, &cursor, &message))
	{
		MemoryContextSwitchTo(TopTransactionContext);
		if (census == NULL)
			census = cvg_census_new(cvg_slice_cstring(m->rs->db->replica_id));
		cvg_census_take(census, message, m->rs->peer);
	}
	if (census == NULL)
		return;
	MemoryContextSwitchTo(TopTransactionContext);
	cvg_apply_stable(m->start.stable);
	cvg_census_remove(census, m->start.stable, merge_message, m);
}

/* Merge an 'R' message, less the rows that may have been deleted and forgotten here since. */
static void
merge_rows(Merge *m, CvgSlice message)
{
	CvgReader	r = cvg_reader(message);
	CvgSlice	head = cvg_get_bytes(&r, 1 + sizeof(uint64));
	CvgBuf		kept = cvg_new_buf();
	CvgSpooledRow row;

	cvg_put_bytes(&kept, head.data, head.len);
	while (cvg_resync_next_row(&r, &row))
	{
		if (row.discarded || cvg_resync_merges(row.state, m->stable))
			cvg_put_bytes(&kept, row.bytes.data, row.bytes.len);
	}
	cvg_check_message(r.status, m->rs->peer, "row");
	merge_message(&kept, m);
}

/* The transaction of the merge. */
static void
merge_all(Merge *m)
{
	CvgResyncRow row = m->rs->row;
	CvgSpoolCursor cursor = {row.peer, CVG_SPOOL_ROWS};
	CvgApplyCounts counts;
	CvgSlice	message;

	cvg_apply_begin();
	cvg_lock_wait_insist(LOCK_TIMEOUT_MS << Min(m->timeouts, MAX_DOUBLINGS), m->priority_since);
	lock_origins(m);
	if (census_is_outdated(m))
	{
		reopen_spool(m->rs);
		(void) cvg_apply_commit();
		return;
	}
	take_progress(m);
	allow_quarantine(m);
	cvg_apply_resyncing();
	m->stable_version = cvg_stable_version(m->rs->db);
	m->stable = cvg_stable_clock(m->rs->db);
	cvg_apply_stable(m->stable);
	remove_forgotten(m);
	while (next_message(m, &cursor, &message))
	{
		CvgJoinStart segment;

		/* a later snapshot's stable clock may cover a tombstone that these rows know nothing of */
		if (cvg_join_start_decode(message, &segment, NULL) == CVG_OK)
			cvg_apply_stable(segment.stable);
		else
			merge_rows(m, message);
	}
	counts = cvg_apply_counts();
	row.stage = CVG_RESYNC_DONE;
	row.rows_merged = counts.rows;
	row.conflicts = counts.conflicts;
	cvg_resync_write(&row);
	(void) cvg_apply_commit();
	m->rs->row = row;
}

/* A CvgAttemptFn.  Which row an error is about can be told only before the abort. */
static void
attempt_merge(void *arg)
{
	Merge	   *m = arg;

	PG_TRY();
	{
		merge_all(m);
	}
	PG_CATCH();
	{
		MemoryContextSwitchTo(m->mcxt);
		cvg_apply_error_site(&m->site);
		PG_RE_THROW();
	}
	PG_END_TRY();
}

static Merge
begin_merge(CvgResync *rs)
{
	Merge		m = {rs};

	m.mcxt = AllocSetContextCreate(rs->mcxt, "pg_converge resync message", ALLOCSET_DEFAULT_SIZES);
	return m;
}

void
cvg_resync_merge(CvgResync *rs)
{
	Merge		m = begin_merge(rs);

	cvg_check_message(cvg_join_start_decode(rs->row.start, &m.start, NULL), rs->peer,
					  "start of its rows");
	if (m.start.latest > cvg_latest_stamp())
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("rows of peer \"%s\" have timestamps in the future", rs->peer),
				 errdetail("The clock of the peer or of another node is further ahead than "
						   "converge.max_clock_skew allows."),
				 errhint("Correct the system clocks. The resync will be retried.")));
	cvg_stamp_observe(rs->db, m.start.latest);
	each_message(&m, CVG_SPOOL_COMMANDS, run_command);
	run_transaction(&m, prepare_tables);
	run_transaction(&m, attempt_merge);
	MemoryContextSwitchTo(rs->mcxt);
	if (rs->row.stage != CVG_RESYNC_DONE)
		ereport(ERROR,
				(errcode(ERRCODE_T_R_SERIALIZATION_FAILURE),
				 errmsg("resync with peer \"%s\" has to compare keys again", rs->peer),
				 errdetail("Another peer has meanwhile sent old rows, "
						   "which might have been deleted since.")));
}

void
cvg_resync_retry_commands(CvgResync *rs)
{
	Merge		m = begin_merge(rs);

	each_message(&m, CVG_SPOOL_RETRIES, retry_command);
	MemoryContextSwitchTo(rs->mcxt);
}
