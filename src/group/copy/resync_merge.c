/*-------------------------------------------------------------------------
 *
 * resync_merge.c
 *	  The second half of a resync: merging the spool.
 *
 * The receiver calls cvg_resync_merge() when the spool is complete.  Commands come first, since the
 * rows have the definitions that the peer has now.  That is so for each snapshot of the spool: its
 * rows follow the commands that it has.  resync_commands.c adapts the commands to running without
 * the rows that they were written for.  Only the rows of *bystanders*, the tables that no command
 * affects, can come earlier (resync_bystanders.c).
 *
 * Commands and rows are one transaction, which also takes over the progress.  It locks all origins
 * of the snapshot first, so no other receiver applies their entries meanwhile.  Rows come in the
 * order of their latest writes, so those that are written often are locked last, and briefly.
 * If it loses a lock conflict it is repeated from the spool, and like a large entry it gives way
 * less each time (core/stream/contention.h).  Very many commands commit ahead (resync_steps.h).
 *
 * In converge.stuck_entries the merge appears as the last entry that it stands for.  So
 * converge.quarantine_stuck() gets it past a failing row, as it does for an entry.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "core/copy/census.h"
#include "core/log/incarnation.h"
#include "executor/instrument.h"
#include "group/copy/log_tail.h"
#include "group/copy/resync.h"
#include "group/copy/resync_bystanders.h"
#include "group/copy/resync_census.h"
#include "group/copy/resync_commands.h"
#include "group/copy/resync_forgotten.h"
#include "group/copy/resync_retry.h"
#include "group/copy/resync_steps.h"
#include "node/catalog/descriptors.h"
#include "node/catalog/history.h"
#include "node/catalog/meta.h"
#include "node/catalog/origins.h"
#include "node/catalog/terms.h"
#include "node/guc.h"
#include "node/peer/worker_main.h"
#include "node/shmem/node_clocks.h"
#include "node/shmem/origin_slots.h"
#include "node/shmem/peer_slots.h"
#include "node/shmem/stamps.h"
#include "node/sql/sql.h"
#include "node/sql/try_catch.h"
#include "replication/apply/apply.h"
#include "replication/receive/intake.h"
#include "schema/notes/notes.h"
#include "schema/run/run_command.h"
#include "storage/log/identity.h"
#include "storage/merge/strategies.h"
#include "storage/table/relrow.h"
#include "upgrade/stored_formats/text_notes.h"
#include "utils/memutils.h"
#include "utils/snapmgr.h"

/*
 * Read the next message of a pass, and return false at its end.  Resets m->mcxt, and switches to
 * it.
 */
static bool
next_message(Merge *m, CvgSpoolCursor *cursor, CvgSlice *message)
{
	Assert(IsTransactionState());
	MemoryContextSwitchTo(m->mcxt);
	MemoryContextReset(m->mcxt);
	CHECK_FOR_INTERRUPTS();
	return cvg_spool_next(cursor, message);
}

/* Return the descriptor hash of a message with rows. */
static uint64
descriptor_of(CvgSlice message)
{
	CvgReader	r = cvg_reader(message);

	(void) cvg_get_u8(&r);
	return cvg_get_u64(&r);
}

/* Apply a message with rows, and return the number of rows of the transaction so far. */
static int64
apply_message(Merge *m, CvgSlice message)
{
	CvgReader	r = cvg_reader(message);
	uint8		letter = cvg_get_u8(&r);
	uint64		descriptor = cvg_get_u64(&r);

	if (letter == CVG_MESSAGE_DETACHED)
		return cvg_apply_counts().rows;

	/* a call without rows says that the peer shows the next ones: skip NOT VALID constraints */
	if (letter != CVG_MESSAGE_ROWS)
		(void) cvg_apply_rows(descriptor, cvg_slice(NULL, 0));
	return cvg_apply_rows(descriptor, cvg_reader_rest(r));
}

/* ----------------------------------------------------------------
 *		Commands
 * ----------------------------------------------------------------
 */

char *
cvg_spooled_command_id(CvgSlice message, const char *peer)
{
	CvgChange  *change = palloc(sizeof(CvgChange));
	CvgReader	r = cvg_reader(message);
	const CvgDescriptor *desc;

	(void) cvg_get_u8(&r);
	desc = cvg_descriptor_lookup(cvg_get_u64(&r));
	if (cvg_change_decode(&r, &desc, 1, change, NULL) != CVG_OK || change->nkeys != 1)
		cvg_check_message(CVG_E_MALFORMED, peer, "command");
	return cvg_slice_string(change->keys[0].bytes);
}

/* Is this the id of a note which says that a table was unreplicated and replicated again? */
static bool
is_replicated_again(const char *id)
{
	CvgCommand	command;
	CvgNote		note;
	bool		is_note = cvg_command_find(id, &command) ? cvg_text_note_read(&command, &note) :
		cvg_note_find(id, &note);

	return is_note && note.kind == CVG_NOTE_REPLICATED_AGAIN;
}

/*
 * Show all spooled commands and notes to apply in advance.  The record of a migration, the note
 * that says what its commands touch, follows those commands, but is needed to run them.
 */
static void
foresee_migrations(Merge *m)
{
	CvgSpoolCursor cursor = m->committed;
	CvgSlice	message;

	while (next_message(m, &cursor, &message))
	{
		CvgReader	r = cvg_reader(message);

		(void) cvg_get_bytes(&r, 1 + sizeof(uint64));
		cvg_apply_foresee_rows(descriptor_of(message), cvg_reader_rest(r));
	}
}

/*
 * Run the next spooled commands, up to a timestamp, and set m->all_run after the last.  A command
 * that has arrived before is not run again.
 */
static void
run_commands(Merge *m, CvgStamp until)
{
	CvgSpoolCursor next = m->commands;
	CvgSlice	message;

	while (next_message(m, &next, &message))
	{
		char	   *id = cvg_spooled_command_id(message, m->rs->peer);

		if (next.stamp > until)
			return;
		m->is_full = !cvg_steps_make_room(m);
		if (m->is_full)
			return;
		cvg_replay_command(&m->replay, id, &next);
		(void) apply_message(m, message);
		cvg_replay_command(&m->replay, NULL, NULL);
		m->renewed |= is_replicated_again(id);
		m->commands = next;
		m->ncommands++;
	}
	m->all_run = true;
}

/* ----------------------------------------------------------------
 *		Before the rows
 * ----------------------------------------------------------------
 */

/* Would the merge advance our progress for a node other than the peer and this node? */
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

/*
 * Handle a 'U' message: raise an error if the peer has skipped changes of other nodes to a table
 * that is replicated here.
 */
static void
check_unapplied(Merge *m, CvgReader *r)
{
	CvgSlice	schema = cvg_get_object_name(r);
	CvgSlice	table = cvg_get_numbered_name(r);
	bool		at_branch = cvg_own_branch() != NULL;
	Oid			relid;

	cvg_check_message(cvg_reader_finish(r, NULL), m->rs->peer, "table");
	relid = cvg_history_oid(schema, table);

	/* a join accepts that the peer does not replicate a table that is empty here */
	if (OidIsValid(relid) && advances_third_node(m) &&
		(m->rs->sent_ahead.len == 0 || cvg_has_rows(relid, "true")))
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("table %s is replicated on this node, but no longer on peer \"%s\"",
						cvg_qualified_name(relid), m->rs->peer),
				 errdetail("A resync with that peer would lose the changes that other nodes have "
						   "made to the table."),
				 at_branch ?
				 errhint("Call converge.replicate() for it on that peer.") :
				 errhint("Call converge.unreplicate() for it on this node, "
						 "or converge.resync() with another peer.")));
}

/*
 * Adopt the merge strategies in the spooled descriptors, for which no table may be open.  If
 * "last", no command is left to run, and the tables that the peer has skipped are checked too.
 * Until then, only a column with the peer's definition adopts a strategy (CVG_COLUMNS_ALIKE).
 */
static void
prepare_tables(Merge *m, bool last)
{
	CvgSpoolCursor cursor = {m->rs->peer, CVG_SPOOL_TABLES};
	CvgSlice	message;

	while (next_message(m, &cursor, &message))
	{
		CvgReader	r = cvg_reader(message);
		uint8		letter = cvg_get_u8(&r);
		CvgSlice	bytes = cvg_reader_rest(r);
		uint32		seal = 0;
		CvgDescriptor desc;

		if (letter == CVG_MESSAGE_UNAPPLIED && last)
			check_unapplied(m, &r);
		if (letter == CVG_MESSAGE_DESCRIPTOR && cvg_unseal(&bytes, &seal, NULL) == CVG_OK &&
			cvg_descriptor_decode(bytes, &desc, NULL) == CVG_OK)
			cvg_strategies_adopt(&desc, last ? CVG_COLUMNS_BY_NAME : CVG_COLUMNS_ALIKE);
	}
}

/*
 * Run a short transaction ahead of the merge, for work that would keep others waiting until the
 * merge ends: registering new origins and, if there are no commands, adopting strategies.
 */
static void
prepare_merge(void *arg)
{
	Merge	   *m = arg;
	CvgSpoolCursor cursor = {m->rs->peer, CVG_SPOOL_COMMANDS};
	CvgSlice	message;

	cvg_apply_begin();
	if (!next_message(m, &cursor, &message))
		prepare_tables(m, true);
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
 * Let changes that fail with an error be set aside, if a user has ordered that or their table has
 * such changes already.  Call when the origins are locked.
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

/*
 * Lock all origins of the snapshot, so that no other receiver applies their entries.  A receiver
 * that has one of these locks never waits for another, so waiting for all is safe.
 */
static void
lock_origins(Merge *m)
{
	cvg_vclock_foreach(entry, m->start.progress)
		(void) cvg_lock(CVG_LOCK_ORIGIN, (uint32) cvg_origin_id(m->rs->db, entry.id), true);
}

/*
 * Have other links brought rows that the census should have counted?  Call with the origins locked.
 */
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

/* Set the resync back to receiving, so that it sends a new request from its last checkpoint. */
static void
reopen_spool(CvgResync *rs)
{
	(void) cvg_resync_read(rs->peer, rs->mcxt, &rs->row);
	rs->row.stage = CVG_RESYNC_RECEIVING;
	cvg_resync_write(&rs->row);
}

/*
 * Take over the progress of the origins of which the snapshot has more than we do, and set m->entry
 * to the latest of those entries.  For a join (rs->sent_ahead is set), also store the tail of the
 * log: the entries that some member still lacks.
 */
static void
take_progress(Merge *m)
{
	CvgDb	   *db = m->rs->db;
	CvgSlice	self = cvg_slice_cstring(db->replica_id);

	m->start.floor = m->start.progress;
	if (m->rs->sent_ahead.len > 0)
		cvg_tail_write_spooled(db, m->rs->peer, &m->start);
	m->entry.seq = 0;
	cvg_vclock_foreach(entry, m->start.progress)
	{
		CvgReached	reached;

		if (!cvg_resync_advances(&m->start, entry.id, self, cvg_intake_progress(entry.id, db),
								 &reached))
			continue;
		cvg_apply_taken_over(entry.id, &reached, cvg_vclock_get(m->start.floor, entry.id));
		if (m->entry.seq == 0 || reached.stamp > m->entry.stamp)
			m->entry =
				(CvgEntryHeader) {.origin = entry.id,.seq = reached.seq,.stamp = reached.stamp};
	}
}

/*
 * Raise an error, to be retried, if our stable clock has grown: the tombstone of a row that was
 * just merged may have been removed before.  That is rare, since the clock waits for the entries
 * that we lack.
 */
static void
check_stable(Merge *m)
{
	if (cvg_stable_version(m->rs->db) != m->stable_version)
		ereport(ERROR,
				(errcode(ERRCODE_T_R_SERIALIZATION_FAILURE),
				 errmsg("tombstones were removed while a resync was merging rows")));
}

/* The count of rows is published too. */
void
cvg_resync_merge_message(Merge *m, CvgSlice message)
{
	CvgResync  *rs = m->rs;
	int64		rows = apply_message(m, message);

	check_stable(m);
	LWLockAcquire(&rs->db->lock, LW_EXCLUSIVE);
	cvg_resync_state(rs->db, rs->slot)->rows_merged = rows;
	LWLockRelease(&rs->db->lock);
}

/* Apply a message with rows for the Merge "arg", and free its buffer. */
static void
merge_message(CvgBuf *message, void *arg)
{
	cvg_resync_merge_message(arg, cvg_buf_slice(message));
	cvg_buf_free(message);
}

/* Return the census in the spool, or NULL.  Switches to the transaction's memory context. */
static CvgCensus *
read_census(Merge *m)
{
	CvgSpoolCursor cursor = {m->rs->peer, CVG_SPOOL_CENSUS};
	CvgCensus  *census = NULL;
	CvgSlice	message;

	while (next_message(m, &cursor, &message))
	{
		MemoryContextSwitchTo(TopTransactionContext);
		if (census == NULL)
			census = cvg_census_new(cvg_slice_cstring(m->rs->db->replica_id));
		cvg_census_take(census, message, m->rs->peer);
	}
	MemoryContextSwitchTo(TopTransactionContext);
	return census;
}

/* Delete the rows that a census has found the peer to have deleted and forgotten. */
static void
remove_forgotten(Merge *m)
{
	CvgCensus  *census = m->renewed ? NULL : read_census(m);

	if (census == NULL)
		return;
	cvg_apply_stable(m->start.stable);
	cvg_census_remove(census, m->start.stable, merge_message, m);
}

/* Append a message of the census to the List that "arg" points to. */
static void
keep_message(CvgBuf *message, void *arg)
{
	List	  **messages = arg;

	*messages = lappend(*messages, memcpy(palloc_object(CvgBuf), message, sizeof(CvgBuf)));
}

/*
 * Delete the commands that the group has forgotten, and drop the objects that they have left here
 * (resync_forgotten.c).  Call before newer commands run.
 *
 * Only the deletes that the census has found are applied here.  Those that still have tombstones
 * are among the spooled commands, which is early enough.
 */
static void
forget_commands(Merge *m)
{
	CvgSpoolCursor cursor = {m->rs->peer, CVG_SPOOL_COMMANDS};
	CvgCensus  *census = read_census(m);
	List	   *deletes = NIL;
	List	   *ids = NIL;
	CvgSlice	message;

	if (census != NULL)
	{
		cvg_census_limit_to_commands(census);
		cvg_census_remove(census, m->start.stable, keep_message, &deletes);
	}
	foreach_ptr(CvgBuf, delete, deletes)
		ids = cvg_add_deleted_commands(ids, cvg_buf_slice(delete));
	while (next_message(m, &cursor, &message))
		ids = cvg_add_deleted_commands(ids, message);
	cvg_drop_leftovers(&m->replay, ids);
	foreach_ptr(CvgBuf, delete, deletes)
		merge_message(delete, m);
	if (deletes != NIL)
		cvg_apply_settle(false);
}

/*
 * Merge a message with rows, whose number in the spool is given.  Rows that our stable clock covers
 * are skipped, since they may have been deleted here, and their tombstones removed.  That cannot be
 * so after a request for whole tables (cvg_whole_check_stable()).
 */
static void
merge_rows(Merge *m, CvgSlice message, int64 number)
{
	CvgReader	r = cvg_reader(message);
	CvgSlice	head = cvg_get_bytes(&r, 1 + sizeof(uint64));
	CvgBuf		kept = cvg_new_buf();
	bool		all = m->replay.whole.asked_at != 0 && number > m->replay.whole.asked_at;
	CvgSpooledRow row;

	cvg_put_bytes(&kept, head.data, head.len);
	while (cvg_resync_next_row(&r, &row))
	{
		if ((all || row.discarded || cvg_resync_merges(row.state, m->stable)) &&
			!cvg_replay_skips(&m->replay, descriptor_of(message), row.state))
			cvg_put_bytes(&kept, row.bytes.data, row.bytes.len);
	}
	cvg_check_message(r.status, m->rs->peer, "row");
	if (kept.len > head.len)
		merge_message(&kept, m);
}

/*
 * Merge the rows of the snapshot at the cursor: those of the bystanders if "theirs", or else all
 * others.  Leaves the cursor before the next snapshot.
 */
static void
merge_segment(Merge *m, CvgSpoolCursor *cursor, List *bystanders, bool theirs)
{
	CvgSpoolCursor next = *cursor;
	CvgSlice	message;

	while (next_message(m, &next, &message) && message.data[0] != CVG_MESSAGE_START)
	{
		*cursor = next;
		if (cvg_is_bystander(bystanders, descriptor_of(message)) == theirs &&
			!cvg_replay_may_roll_back(&m->replay))
			merge_rows(m, message, cursor->number);
	}
}

/*
 * After the first commands, set m->bystanders, and return whether to roll back so that their rows
 * come first.  That pays only if the commands were cheap to run, which wal_bytes measures.  It is
 * not done with a census, which has to come before all rows, nor in a join, which has no users.
 */
static bool
choose_bystanders(Merge *m, uint64 wal_bytes)
{
	CvgSpoolCursor census = {m->rs->peer, CVG_SPOOL_CENSUS};
	CvgSlice	message;

	if (m->has_looked || m->commands.number == 0 || m->rs->sent_ahead.len > 0)
		return false;
	m->has_looked = true;
	if (wal_bytes < (uint64) m->rs->row.bytes_received && !next_message(m, &census, &message))
		m->bystanders = cvg_bystanders_find(m->rs->peer, m->rs->mcxt);
	return m->bystanders != NIL;
}

/* Run the commands of the snapshot that begins at the cursor, and merge its rows. */
static void
merge_snapshot(Merge *m, CvgSpoolCursor *cursor, const CvgJoinStart *start, List *bystanders)
{
	bool		is_last = cvg_slice_eq(start->progress, m->start.progress);
	CvgSpoolCursor early = *cursor;
	uint64		wal_bytes = pgWalUsage.wal_bytes;

	if (bystanders != NIL && !m->is_step)
	{
		cvg_apply_stable(start->stable);
		merge_segment(m, &early, bystanders, true);
		cvg_apply_settle(false);
	}
	if (!m->all_run)
	{
		run_commands(m, is_last ? PG_INT64_MAX : start->latest);
		if (m->is_step || m->is_full)
			return;
		m->may_step = false;	/* the rows of this snapshot precede the other commands */
		m->again |= choose_bystanders(m, pgWalUsage.wal_bytes - wal_bytes);
		if (m->again && !cvg_replay_may_roll_back(&m->replay))
			return;
		if (!cvg_replay_may_roll_back(&m->replay))
			prepare_tables(m, m->all_run);
		if (!cvg_replay_may_roll_back(&m->replay) && m->all_run)
			remove_forgotten(m);
	}
	if (m->all_run && cvg_replay_may_roll_back(&m->replay))
		return;

	/* a later snapshot's stable clock may cover a tombstone that these rows know nothing of */
	merge_segment(m, &m->ahead, NIL, false);
	cvg_apply_stable(start->stable);
	merge_segment(m, cursor, bystanders, false);
}

/*
 * Run all commands and merge all rows of the spool.  Returns false if another attempt has to
 * follow.
 */
static bool
merge_spool(Merge *m)
{
	CvgSpoolCursor cursor = {m->rs->peer, CVG_SPOOL_ROWS};
	List	   *bystanders = m->bystanders = cvg_bystanders_confirm(m->bystanders);
	CvgSlice	message;

	cvg_replay_begin(&m->replay, m->rs->peer, m->stable);
	cvg_steps_resume(m);
	if (m->committed.number == 0)
		forget_commands(m);
	foresee_migrations(m);
	while (next_message(m, &cursor, &message))
	{
		CvgJoinStart start;

		if (message.data[0] != CVG_MESSAGE_START)
			continue;
		MemoryContextSwitchTo(TopTransactionContext);
		cvg_check_message(cvg_join_start_decode(cvg_slice_copy(message), &start, NULL), m->rs->peer,
						  "start of its rows");
		merge_snapshot(m, &cursor, &start, bystanders);
		bystanders = NIL;
		if (m->is_step || m->is_full)
		{
			m->replay.whole.wanted = NIL;	/* a later attempt knows their last names */
			break;
		}

		/* what the replay lacks is known only after the last command */
		if (cvg_replay_may_roll_back(&m->replay) ? m->all_run : m->again)
			break;
	}
	m->again |= cvg_replay_needs_rollback(&m->replay) || m->is_step || m->is_full;
	if (m->again)
		return false;
	cvg_replay_finish(&m->replay);
	return true;
}

/* Begin the transaction of a merge, and keep other receivers from applying entries. */
static void
begin_attempt(Merge *m)
{
	cvg_apply_begin();
	cvg_merge_insist(m);
	lock_origins(m);
}

/* Commit the transaction that has merged all rows, with the stage done. */
static void
commit_merge(Merge *m)
{
	CvgResyncRow row = m->rs->row;
	CvgApplyCounts counts = cvg_apply_counts();

	row.stage = CVG_RESYNC_DONE;
	row.rows_merged = counts.rows;
	row.conflicts = counts.conflicts;
	cvg_resync_write(&row);
	(void) cvg_apply_commit();
	m->rs->row = row;
}

/*
 * Run the transaction of the merge.  It commits with the stage done; or ends early, with
 * m->again set; or only sets the stage back to receiving, if the census is outdated.
 */
static void
merge_all(Merge *m)
{
	begin_attempt(m);
	if (census_is_outdated(m))
	{
		reopen_spool(m->rs);
		(void) cvg_apply_commit();
		return;
	}
	if (!m->is_step)
	{
		take_progress(m);
		allow_quarantine(m);
	}
	cvg_apply_resyncing(m->rs->sent_ahead.len > 0 ? NULL : &m->repeated);	/* not for a join */
	m->stable_version = cvg_stable_version(m->rs->db);
	m->stable = cvg_stable_clock(m->rs->db);
	cvg_apply_stable(m->stable);
	if (!merge_spool(m))
	{
		cvg_steps_end_attempt(m);
		return;
	}
	commit_merge(m);
}

/*
 * Reset the state of a Merge for a new attempt, and call merge_all().  After an error, note which
 * row it was about, which is known only before the abort.
 */
static void
attempt_merge(void *arg)
{
	Merge	   *m = arg;

	MemoryContextReset(m->replay.mcxt);
	m->replay = (CvgReplay) {m->rs->db, &m->start, m->replay.mcxt};
	m->commands = m->committed;
	m->ncommands = 0;
	m->ahead = (CvgSpoolCursor) {m->rs->peer, CVG_SPOOL_ROWS};
	m->all_run = m->again = m->is_full = false;
	PG_TRY();
	{
		merge_all(m);
	}
	PG_CATCH();
	{
		MemoryContextSwitchTo(m->mcxt);
		cvg_replay_command(&m->replay, NULL, NULL);
		cvg_apply_error_site(&m->site);
		PG_RE_THROW();
	}
	PG_END_TRY();
}

/*
 * Run the transaction that supplies what an attempt has lacked: enum labels, or a request for whole
 * tables, which sets the stage back to receiving.
 */
static void
provide_missing(void *arg)
{
	Merge	   *m = arg;
	CvgResync  *rs = m->rs;

	cvg_sql_begin();
	(void) cvg_resync_read(rs->peer, rs->mcxt, &rs->row);
	if (cvg_replay_provide(&m->replay, &rs->row))
	{
		rs->row.stage = CVG_RESYNC_RECEIVING;
		cvg_resync_write(&rs->row);
	}
	cvg_sql_end();
}

/* Set m->mcxt and m->start, and advance our clock past the timestamps of the last snapshot. */
static void
begin_merge(Merge *m)
{
	CvgResync  *rs = m->rs;

	Assert(!IsTransactionOrTransactionBlock());
	m->mcxt = AllocSetContextCreate(rs->mcxt, "pg_converge resync message", ALLOCSET_DEFAULT_SIZES);
	cvg_check_message(cvg_join_start_decode(rs->row.start, &m->start, NULL), rs->peer,
					  "start of its rows");
	if (m->start.latest > cvg_latest_stamp())
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("rows of peer \"%s\" have timestamps in the future", rs->peer),
				 errdetail("The clock of the peer or of another node is further ahead than "
						   "converge.max_clock_skew allows."),
				 errhint("Correct the system clocks. The resync will be retried.")));
	cvg_stamp_observe(rs->db, m->start.latest);
}

void
cvg_resync_merge(CvgResync *rs)
{
	Merge		m = {rs, .committed = {rs->peer, CVG_SPOOL_COMMANDS},
					 .may_step = rs->sent_ahead.len == 0};

	begin_merge(&m);
	m.repeated.mcxt = rs->mcxt;
	m.replay.mcxt = AllocSetContextCreate(rs->mcxt, "pg_converge replay", ALLOCSET_DEFAULT_SIZES);
	cvg_merge_retry(&m, prepare_merge);
	do
	{
		cvg_merge_retry(&m, attempt_merge);
		if (m.again)
			cvg_merge_retry(&m, provide_missing);
	} while (m.again && rs->row.stage == CVG_RESYNC_MERGING);
	MemoryContextSwitchTo(rs->mcxt);
	if (rs->row.stage != CVG_RESYNC_DONE)
		ereport(ERROR,
				(errcode(ERRCODE_T_R_SERIALIZATION_FAILURE),
				 m.again ? errmsg("resync with peer \"%s\" has to copy tables whole", rs->peer) :
				 errmsg("resync with peer \"%s\" has to compare keys again", rs->peer),
				 m.again ? errdetail("A migration has changed keys, or has moved rows.") :
				 errdetail("Another peer has meanwhile sent old rows, "
						   "which might have been deleted since.")));
}

/* ----------------------------------------------------------------
 *		Replacing tables
 * ----------------------------------------------------------------
 */

/* The state of cvg_resync_replace(). */
typedef struct Replacement
{
	Merge		m;				/* first, since cvg_merge_retry() passes its address */
	CvgReplaceFn fn;
	void	   *arg;
} Replacement;

/* Run the transaction of the Replacement "arg". */
static void
attempt_replacement(void *arg)
{
	Replacement *r = arg;
	Merge	   *m = &r->m;

	begin_attempt(m);
	prepare_tables(m, false);
	cvg_apply_resyncing(NULL);
	m->stable_version = cvg_stable_version(m->rs->db);
	MemoryContextSwitchTo(TopTransactionContext);
	if (r->fn(m, &m->start, r->arg))
		commit_merge(m);
	else
		(void) cvg_apply_commit();
}

bool
cvg_resync_replace(CvgResync *rs, CvgReplaceFn fn, void *arg)
{
	Replacement r = {{rs}, fn, arg};

	begin_merge(&r.m);
	cvg_merge_retry(&r.m, attempt_replacement);
	MemoryContextSwitchTo(rs->mcxt);
	return rs->row.stage == CVG_RESYNC_DONE;
}
