/*-------------------------------------------------------------------------
 *
 * join_rows.c
 *	  The transactions in which a joining node applies a snapshot of its peer (snapshot.c).
 *
 * The receiver calls the two entry points from join_copy.c.
 *
 * cvg_join_take_start() handles the first snapshot.  It stores the basis, the list of tables and,
 * in a first copy, the rows of schema converge.  If the peer's schema keeps changing, that snapshot
 * is read twice: first to run its commands, which gives our tables the definitions that they have
 * in the snapshot, and then as usual.
 *
 * cvg_join_take_spool() is for a node that had rows before the join.  Such a node keeps its rows
 * until all of the peer's are in the spool, and then replaces them.  The transaction that replaces
 * rows always also records that the join may go on to catching up.
 *
 * A message begins with a letter for its type (core/log/wire.h).  'S' describes the snapshot, 'T'
 * has the name, key and history (earlier names and columns) of a table, 'D' a descriptor, 'R' rows,
 * and 'Z' ends the answer.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "core/base/compress.h"
#include "core/log/entry.h"
#include "group/copy/join.h"
#include "group/copy/join_steps.h"
#include "group/copy/join_terms.h"
#include "group/copy/log_tail.h"
#include "node/backend/errors.h"
#include "node/backend/scope.h"
#include "node/backend/temp_file.h"
#include "node/catalog/commands.h"
#include "node/catalog/descriptors.h"
#include "node/catalog/dumped_schema.h"
#include "node/catalog/meta.h"
#include "node/catalog/node.h"
#include "node/catalog/roster.h"
#include "node/guc.h"
#include "node/shmem/join_state.h"
#include "node/shmem/node_clocks.h"
#include "node/shmem/own_commits.h"
#include "node/shmem/stamps.h"
#include "node/sql/sql.h"
#include "replication/apply/apply.h"
#include "replication/apply/apply_int.h"
#include "storage/log/xactlog.h"
#include "storage/merge/strategies.h"
#include "storage/table/relrow.h"
#include "utils/memutils.h"
#include "utils/snapmgr.h"

/* The state of reading one snapshot of a peer. */
typedef struct JoinReader
{
	CvgResync  *rs;
	MemoryContext mcxt;			/* to be reset after each message */
	List	   *tables;			/* CvgJoinTable: the peer's tables, sorted by name */
	CvgSlice	beside;			/* the peer's data besides replicated rows (join_extras.c) */
	CvgJoinStart start;			/* from the first message */
	uint64		messages;		/* how many were handled */
	bool		ended;			/* the 'Z' message has arrived */
} JoinReader;

/* What has been read so far of the answer of converge.copy_start(). */
typedef struct FirstSnapshot
{
	JoinReader	t;
	bool		again;			/* a first copy starts over, with the definitions that it has */
	List	   *leaves;			/* CvgCopyLeaf */
	bool		has_basis;		/* the 'B' message has arrived */
	CvgCopyingRow	copying;		/* to be recorded */
	bool		emptied;		/* our tables were emptied, so rows of schema converge apply */
} FirstSnapshot;

/* A position in the answer of converge.copy_start(), for next_message(). */
typedef struct AnswerReader
{
	const JoinReader *taking;
	const char *path;			/* of the saved answer; NULL to read from the connection */
	int64		size;			/* of the file */
	int64		offset;			/* of the next message in the file */
	CvgDecompressor decompressor;	/* for the connection */
} AnswerReader;

/* ----------------------------------------------------------------
 *		Messages
 * ----------------------------------------------------------------
 */

/*
 * Decode the 'S' message that describes a snapshot into t->start, and advance our clock past its
 * timestamps.  Raises an error if those are too far in the future.
 */
static void
take_start(JoinReader *t, CvgSlice message)
{
	MemoryContext old = MemoryContextSwitchTo(TopTransactionContext);
	CvgSlice	copy = cvg_slice_copy(message);

	Assert(IsTransactionState());
	MemoryContextSwitchTo(old);
	cvg_check_message(cvg_join_start_decode(copy, &t->start, NULL), t->rs->peer,
					  "start of its rows");
	if (t->start.latest > cvg_latest_stamp())
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("rows of peer \"%s\" have timestamps in the future", t->rs->peer),
				 errdetail("The clock of the peer or of another node is further ahead than "
						   "converge.max_clock_skew allows."),
				 errhint("Correct the system clocks, and call converge.join() again.")));
	cvg_stamp_observe(t->rs->db, t->start.latest);
}

/*
 * Check the checksum ("seal") of the descriptor in a 'D' message, store it, and adopt the merge
 * strategies of its columns.
 */
static void
take_descriptor(JoinReader *t, CvgSlice message)
{
	CvgSlice	bytes = cvg_slice(message.data + 1, message.len - 1);
	uint32		seal = 0;

	cvg_check_message(cvg_unseal(&bytes, &seal, NULL), t->rs->peer, "table description");
	cvg_descriptor_store(bytes);
	cvg_strategies_adopt(cvg_descriptor_lookup(cvg_descriptor_hash(bytes)), CVG_COLUMNS_BY_NAME);
}

/*
 * Count a message, and handle it if it is 'S' (start), 'D' (descriptor) or 'Z' (end).  Returns 0 in
 * that case, and otherwise the letter of the message, which the caller has to handle.
 */
static uint8
reading_message(JoinReader *t, CvgSlice message)
{
	uint8		letter = message.len > 0 ? message.data[0] : 0;
	uint64		before = t->messages++;

	if (letter == 0 || t->ended || (letter == CVG_MESSAGE_START) != (before == 0))
		cvg_check_message(CVG_E_MALFORMED, t->rs->peer, "message");
	if (letter == CVG_MESSAGE_START)
		take_start(t, message);
	else if (letter == CVG_MESSAGE_DESCRIPTOR)
		take_descriptor(t, message);
	else if (letter == CVG_MESSAGE_END)
		cvg_check_end(t->rs->peer, message, before);
	else
		return letter;
	t->ended = letter == CVG_MESSAGE_END;
	return 0;
}

/* Return the descriptor hash of a message with rows, and set *rows to the encoded rows. */
static uint64
split_rows(CvgSlice message, CvgSlice *rows)
{
	CvgReader	r = cvg_reader(message);
	uint64		descriptor;

	(void) cvg_get_u8(&r);
	descriptor = cvg_get_u64(&r);
	*rows = cvg_get_bytes(&r, r.len - r.pos);
	return descriptor;
}

/* Apply a message with rows.  "bytes" are added to those that converge.stat_join shows. */
static void
reading_apply_rows(JoinReader *t, CvgSlice message, int64 bytes)
{
	CvgDb	   *db = t->rs->db;
	CvgSlice	changes;
	uint64		descriptor = split_rows(message, &changes);
	const CvgDescriptor *desc = cvg_descriptor_lookup(descriptor);
	int64		rows = cvg_apply_rows(descriptor, changes);

	Assert(IsTransactionState());
	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	cvg_db_join(db)->rows = rows;
	cvg_db_join(db)->bytes += bytes;
	if (desc != NULL)
		snprintf(cvg_db_join(db)->table_name, sizeof(cvg_db_join(db)->table_name), "%.*s.%.*s",
				 CVG_SLICE_ARGS(desc->schema), CVG_SLICE_ARGS(desc->table));
	LWLockRelease(&db->lock);
}

/* Decode a 'T' message into *table.  Is that table in t->tables, with the same history? */
static bool
reading_is_listed(const JoinReader *t, CvgSlice message, CvgJoinTable *table)
{
	const CvgJoinTable *listed;

	cvg_check_message(cvg_join_table_decode(message, table, NULL), t->rs->peer, "table");
	listed = cvg_join_find_table(t->tables, table->schema, table->table);
	return listed != NULL && cvg_slice_eq(listed->history, table->history);
}

/* Raise the error for a table that fails reading_is_listed().  The copy is then retried. */
pg_noreturn static void
reading_report_altered(const JoinReader *t, const CvgJoinTable *table)
{
	ereport(ERROR,
			(errcode(ERRCODE_T_R_SERIALIZATION_FAILURE),
			 errmsg("table \"%.*s\" was altered on peer \"%s\" before its rows were copied",
					CVG_SLICE_ARGS(table->table), t->rs->peer),
			 errdetail("Its rows will be requested again.")));
}

/* ----------------------------------------------------------------
 *		The transaction
 * ----------------------------------------------------------------
 */

/* Return the initial state, with a new memory context under rs->mcxt. */
static JoinReader
reading_begin(CvgResync *rs)
{
	return (JoinReader) {rs, AllocSetContextCreate(rs->mcxt, "pg_converge rows of a peer",
												  ALLOCSET_DEFAULT_SIZES)};
}

/* Set t->tables from an encoded list, which must outlive them. */
static void
set_tables(JoinReader *t, CvgSlice list)
{
	t->tables = cvg_join_decode_tables(list, t->rs->peer);
	cvg_join_sort_tables(t->tables);
}

/* Ask the peer for its tables, replicate them here, and set t->tables and t->beside. */
static void
reading_prepare(JoinReader *t)
{
	CvgResync  *rs = t->rs;
	CvgSlice	list = cvg_join_list_tables(rs->conn, rs->peer);

	Assert(!IsTransactionState());
	cvg_join_prepare_tables(rs->peer, cvg_join_decode_tables(list, rs->peer));
	set_tables(t, list);
	t->beside = cvg_join_extras_ask(rs->conn, CVG_JOIN_ANSWER_MS);
}

/* Remove all rows of the replicated tables, with their tombstones and quarantined rows. */
static void
reading_empty_tables(void)
{
	Assert(IsTransactionState());
	CVG_SUSPEND(CVG_JOIN_SETUP);
	{
		cvg_join_empty_tables();
	}
	CVG_END_SCOPE();
}

/* Raise an error if we have applied entries of other nodes that the snapshot lacks. */
static void
check_progress(JoinReader *t)
{
	cvg_vclock_foreach(entry, cvg_progress_clock(t->rs->db))
	{
		CvgReached	theirs = {cvg_vclock_get(t->start.progress, entry.id)};

		/* cvg_apply_taken_over() refuses to set progress back */
		if (theirs.seq < entry.value &&
			!cvg_slice_eq(entry.id, cvg_slice_cstring(t->rs->db->replica_id)))
			cvg_apply_taken_over(entry.id, &theirs, 0);
	}
}

/* Take over the snapshot's stable clock, and its progress of all origins but our own. */
static void
take_progress(JoinReader *t)
{
	check_progress(t);
	cvg_vclock_foreach(entry, t->start.progress)
	{
		CvgReached	reached = {entry.value, cvg_vclock_get(t->start.stamps, entry.id),
		cvg_vclock_get(t->start.horizon, entry.id), 0};

		if (!cvg_slice_eq(entry.id, cvg_slice_cstring(t->rs->db->replica_id)))
			cvg_apply_taken_over(entry.id, &reached, cvg_vclock_get(t->start.floor, entry.id));
	}
	cvg_apply_stable(t->start.stable);
}

/*
 * Raise an error if our schema includes a command that the snapshot lacks, as when the peer was
 * restored from a backup after we dumped its schema.  The log would bring that command a second
 * time.
 */
static void
check_schema(JoinReader *t)
{
	const char *id = cvg_schema_surplus_command();

	if (id == NULL)
		return;
	cvg_join_note_schema_ahead(t->rs->db);
	ereport(ERROR,
			(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
			 errmsg("peer \"%s\" lacks command \"%s\", which the schema of this node includes",
					t->rs->peer, id),
			 errdetail("The peer is behind the node that the schema came from, or was restored.")));
}

/*
 * Record that the commands among the rows have run, and store the answer of cvg_join_extras_ask().
 */
static void
take_extras(JoinReader *t)
{
	CvgTrusted	caller = cvg_trusted_begin();

	check_schema(t);
	cvg_commands_note_all();
	cvg_join_extras_store(t->rs->peer, t->beside);
	cvg_trusted_end(&caller);
}

/* Take over the peer's progress, record that the rows are copied, and commit. */
static void
reading_commit(JoinReader *t)
{
	CvgTrusted	caller;

	take_progress(t);
	take_extras(t);
	cvg_apply_close_tables(cvg_apply_state());
	cvg_finish_filled_tables();
	caller = cvg_trusted_begin();
	cvg_joining_copied(t->rs->replica_id, t->start.last_seq);
	cvg_trusted_end(&caller);
	(void) cvg_apply_commit();
}

/* ----------------------------------------------------------------
 *		The first snapshot
 * ----------------------------------------------------------------
 */

/* Copy a message into the current memory context, and return a reader after its type letter. */
static CvgReader
read_message_copy(CvgSlice message)
{
	return cvg_reader(cvg_slice_copy(cvg_slice(message.data + 1, message.len - 1)));
}

/* Add the table or partition in an 'L' message to s->leaves. */
static void
take_leaf(FirstSnapshot *s, CvgSlice message)
{
	CvgCopyLeaf *leaf;
	CvgReader	r;

	MemoryContextSwitchTo(TopTransactionContext);
	r = read_message_copy(message);
	leaf = palloc_object(CvgCopyLeaf);
	*leaf = cvg_get_leaf(&r);
	cvg_check_message(cvg_reader_finish(&r, NULL), s->t.rs->peer, "list of tables");
	s->leaves = lappend(s->leaves, leaf);
}

/* Can this join be a first copy?  This node must have no rows, and nothing else of the group. */
static bool
is_first_copy(CvgDb *db, const CvgCopyBasis *basis)
{
	if (!cvg_copy_is_first(basis, cvg_slice_cstring(db->replica_id), cvg_progress_clock(db),
						   cvg_stable_clock(db)))
		return false;
	foreach_oid(relid, cvg_join_filled_tables())
	{
		if (cvg_has_rows(relid, "true"))
			return false;
	}
	return true;
}

/*
 * Handle the 'B' message: store the basis, decide whether this is a first copy, and raise an error
 * now if our tables cannot take the rows that are to come.
 */
static void
take_basis(FirstSnapshot *s, CvgSlice message)
{
	CvgDb	   *db = s->t.rs->db;
	CvgCopyBasis *basis = &s->copying.basis;
	CvgBuf		known;
	CvgReader	r;

	MemoryContextSwitchTo(TopTransactionContext);
	r = read_message_copy(message);
	cvg_reader_fail_if(&r, s->has_basis, CVG_E_MALFORMED);
	(void) cvg_get_u8(&r);
	*basis = cvg_get_basis(&r);
	cvg_check_message(cvg_reader_finish(&r, NULL), s->t.rs->peer, "start of its rows");
	s->has_basis = true;

	/* the snapshot must contain all that we have reported, since the peer may discard that */
	check_progress(&s->t);
	known = cvg_new_buf();

	/* add the writes that are visible here to those that need not be sent again */
	if (cvg_vclock_join(basis->known, cvg_visible_clock(db), &known) != CVG_OK)
		cvg_report_stable_too_large();
	basis->known = cvg_buf_slice(&known);
	s->copying.first = s->again || is_first_copy(db, basis);
	if (s->again)
		return;
	s->emptied = s->copying.first;
	if (s->emptied)
		reading_empty_tables();
	foreach_ptr(CvgCopyLeaf, leaf, s->leaves)
		cvg_apply_check_table(leaf->descriptor);
}

/* Handle one message of converge.copy_start(). */
static void
take_message(FirstSnapshot *s, CvgSlice message)
{
	CvgJoinTable table;

	switch (reading_message(&s->t, message))
	{
		case CVG_MESSAGE_TABLE:
			if (!reading_is_listed(&s->t, message, &table) && !s->again)
				reading_report_altered(&s->t, &table);
			break;
		case CVG_MESSAGE_LEAF:
			take_leaf(s, message);
			break;
		case CVG_MESSAGE_BASIS:
			take_basis(s, message);
			break;
		case CVG_MESSAGE_ROWS:
			if (s->emptied)
				reading_apply_rows(&s->t, message, message.len);
			break;
		case 0:
			break;
		default:
			cvg_check_message(CVG_E_MALFORMED, s->t.rs->peer, "message");
	}
}

/* Send the call of converge.copy_start(), without waiting for its answer. */
static void
ask_for_snapshot(CvgResync *rs)
{
	CvgBuf		request = cvg_new_buf();

	cvg_join_set_counts(rs->db, 0, 0);
	cvg_put_u8(&request, CVG_COPY_VERSION);
	cvg_put_varint(&request, (uint64) cvg_committed_seq(rs->db));
	cvg_put_u8(&request, cvg_compression);
	cvg_conn_send(rs->conn, "converge.copy_start", cvg_buf_slice(&request), CVG_JOIN_ANSWER_MS);
}

/*
 * Begin to read the answer to ask_for_snapshot(): from the file that save_answer() has written, or
 * from the connection if path is NULL.  t->mcxt is used for each message.
 */
static AnswerReader
begin_answer(const JoinReader *t, const char *path)
{
	return (AnswerReader) {t, path,.size = path != NULL ? cvg_temp_file_size(path) : 0};
}

/* Read the next bytes of a saved answer. */
static void
read_saved(AnswerReader *reader, void *into, size_t len)
{
	if (!cvg_temp_file_try_read(reader->path, reader->offset, into, len))
		ereport(ERROR,
				(errcode_for_file_access(),
				 errmsg("could not read file \"%s\": %m", reader->path)));
	reader->offset += len;
}

/*
 * Read the next message of the answer, and return false after the last.  Resets the memory context
 * of the previous message, and switches to that context.
 */
static bool
next_message(AnswerReader *reader, CvgSlice *message)
{
	const CvgResync *rs = reader->taking->rs;
	size_t		len;
	uint8	   *bytes;

	MemoryContextSwitchTo(reader->taking->mcxt);
	MemoryContextReset(reader->taking->mcxt);
	CHECK_FOR_INTERRUPTS();
	if (reader->path == NULL)
	{
		if (cvg_join_receive(rs->conn, rs->peer, &reader->decompressor, message))
			return true;
		cvg_decompressor_free(&reader->decompressor);
		return false;
	}
	if (reader->offset == reader->size)
		return false;
	read_saved(reader, &len, sizeof(len));
	bytes = palloc(len);
	read_saved(reader, bytes, len);
	*message = cvg_slice(bytes, len);
	return true;
}

/* Receive the whole answer into a temporary file, each message after its length. */
static void
save_answer(const JoinReader *t, const char *path)
{
	AnswerReader reader = begin_answer(t, NULL);
	int64		size = 0;
	CvgSlice	message;

	cvg_temp_file_remove(path); /* a receiver that was terminated may have left the file */
	while (next_message(&reader, &message))
	{
		cvg_temp_file_write(path, size, cvg_slice(&message.len, sizeof(message.len)));
		cvg_temp_file_write(path, size + sizeof(message.len), message);
		size += sizeof(message.len) + message.len;
	}
}

/*
 * Store the rows of schema converge in a saved answer, among them the commands, and commit.
 * Returns the tables that the answer lists, for set_tables().  Switches to rs->mcxt.
 */
static CvgSlice
take_commands(CvgResync *rs, const char *path)
{
	JoinReader	t = reading_begin(rs);
	AnswerReader reader = begin_answer(&t, path);
	CvgBuf		tables;
	CvgSlice	message;
	CvgTrusted	caller;

	MemoryContextSwitchTo(rs->mcxt);
	tables = cvg_new_buf();
	cvg_apply_begin();
	while (next_message(&reader, &message))
	{
		uint8		letter = reading_message(&t, message);

		if (letter == CVG_MESSAGE_TABLE)
			cvg_put_slice(&tables, message);
		else if (letter == CVG_MESSAGE_ROWS)
			reading_apply_rows(&t, message, 0);
	}
	if (!t.ended)
		cvg_check_message(CVG_E_TRUNCATED, rs->peer, "end of its rows");
	caller = cvg_trusted_begin();
	check_schema(&t);
	cvg_commands_note_all();
	cvg_trusted_end(&caller);
	(void) cvg_apply_commit();
	MemoryContextSwitchTo(rs->mcxt);
	return cvg_buf_slice(&tables);
}

/*
 * Bring our schema to where it is in a saved answer, as if the dump had been made from that
 * snapshot, and replicate the tables that it lists.  This takes the place of reading_prepare().
 */
static void
follow_snapshot(JoinReader *t, const char *path)
{
	Assert(!IsTransactionState());
	set_tables(t, take_commands(t->rs, path));

	cvg_sql_begin();
	CVG_SUSPEND(CVG_JOIN_SETUP);
	{
		cvg_schema_run_missed(cvg_accept_ddl == CVG_ACCEPT_ALL);

		/* CREATE TABLE replicates its table, but calls such as make_local() are not commands */
		cvg_join_unreplicate_unlike(t->tables);

		/* the commands have altered tables that record no history yet */
		cvg_join_forget_outdated_histories(t->tables);
	}
	CVG_END_SCOPE();
	cvg_sql_end();
	MemoryContextSwitchTo(t->rs->mcxt);
	cvg_join_prepare_tables(t->rs->peer, t->tables);
}

/* Was our schema dumped from a member whose schema keeps changing?  Uses its own transaction. */
static bool
schema_is_moving(CvgResync *rs)
{
	bool		is_moving;

	cvg_sql_begin();
	is_moving = cvg_schema_is_moving();
	cvg_sql_end();
	MemoryContextSwitchTo(rs->mcxt);
	return is_moving;
}

/* Record the basis and the tables of the copy, empty the spool, and commit. */
static void
record_copy(FirstSnapshot *s)
{
	CvgResync  *rs = s->t.rs;
	CvgBuf		nothing = cvg_new_buf();

	Assert(s->has_basis);
	if (s->emptied)
		take_extras(&s->t);
	cvg_copying_end();
	cvg_copying_write(&s->copying);
	foreach_ptr(CvgCopyLeaf, leaf, s->leaves)
		cvg_copied_table_add(leaf);
	cvg_vclock_empty(&nothing);
	cvg_spool_delete(rs->peer, CVG_SPOOL_ALL);
	cvg_resync_write(&(CvgResyncRow) {
		.peer = rs->peer,
		.reason = CVG_RESYNC_JOIN,
		.peer_replica_id = rs->replica_id,
		.own_replica_id = rs->db->replica_id,
		.known = cvg_buf_slice(&nothing),
		.started_at = GetCurrentTimestamp(),
	});
	(void) cvg_apply_commit();
	if (s->copying.first)
		cvg_join_keep_rows(rs->db);
}

/*
 * Handle all messages of the first snapshot and record the copy, in one transaction.  path is that
 * of the saved answer, or NULL to read from the connection.
 */
static void
take_answer(FirstSnapshot *s, const char *path)
{
	AnswerReader reader = begin_answer(&s->t, path);
	CvgSlice	message;

	cvg_apply_begin();
	while (next_message(&reader, &message))
		take_message(s, message);
	if (!s->t.ended || !s->has_basis)
		cvg_check_message(CVG_E_TRUNCATED, s->t.rs->peer, "end of its rows");
	record_copy(s);
}

/*
 * Take the first snapshot of a peer whose schema keeps changing.  The answer is read twice, and
 * contains all commands that the peer has kept, so it is saved in a file and not in memory.
 */
static void
take_answer_twice(FirstSnapshot *s)
{
	char		path[MAXPGPATH];

	cvg_temp_file_format(path, "first_snapshot");
	PG_TRY();
	{
		save_answer(&s->t, path);
		follow_snapshot(&s->t, path);
		take_answer(s, path);
	}
	PG_FINALLY();
	{
		cvg_temp_file_remove(path);
	}
	PG_END_TRY();
}

CvgSlice
cvg_join_take_start(CvgResync *rs, bool again)
{
	FirstSnapshot s = {reading_begin(rs), again};
	bool		is_moving = !again && schema_is_moving(rs);

	Assert(!IsTransactionOrTransactionBlock());
	if (is_moving)
		s.t.beside = cvg_join_extras_ask(rs->conn, CVG_JOIN_ANSWER_MS);
	else if (!again)
		reading_prepare(&s.t);
	ask_for_snapshot(rs);
	if (is_moving)
		take_answer_twice(&s);
	else
		take_answer(&s, NULL);
	MemoryContextSwitchTo(rs->mcxt);
	return s.t.beside;
}

/* ----------------------------------------------------------------
 *		From the spool
 * ----------------------------------------------------------------
 */

/* Apply all messages of one pass of the spool. */
static void
apply_pass(JoinReader *t, CvgSpoolPass pass)
{
	CvgSpoolCursor cursor = {t->rs->peer, pass};
	CvgSlice	message;

	for (MemoryContextSwitchTo(t->mcxt); cvg_spool_next(&cursor, &message);)
	{
		uint8		letter = message.len > 0 ? message.data[0] : 0;
		CvgJoinStart segment;
		CvgSlice	rows;

		/* a later snapshot's stable clock may cover a tombstone that its rows know nothing of */
		CHECK_FOR_INTERRUPTS();
		if (cvg_join_start_decode(message, &segment, NULL) == CVG_OK)
			cvg_apply_stable(segment.stable);
		else if (letter == CVG_MESSAGE_DESCRIPTOR)
			take_descriptor(t, message);
		else if (letter == CVG_MESSAGE_ROWS || letter == CVG_MESSAGE_LIVE_ROWS)
		{
			/* a call without rows tells apply that the next rows are visible on the peer */
			if (letter == CVG_MESSAGE_LIVE_ROWS)
				(void) cvg_apply_rows(split_rows(message, &rows), cvg_slice(NULL, 0));
			reading_apply_rows(t, message, 0);
		}
		MemoryContextSwitchTo(t->mcxt);
		MemoryContextReset(t->mcxt);
	}
}

/* Adopt the terms of branches among the rows that were applied. */
static void
take_terms(const CvgCopyBasis *basis)
{
	cvg_apply_close_tables(cvg_apply_state());
	PushActiveSnapshot(GetTransactionSnapshot());
	cvg_join_adopt_terms();
	cvg_join_mark_later_terms(basis->known);
	PopActiveSnapshot();
}

void
cvg_join_take_spool(CvgResync *rs, const CvgCopyBasis *basis, CvgSlice beside)
{
	JoinReader	t = reading_begin(rs);

	Assert(!IsTransactionOrTransactionBlock());
	t.beside = beside;
	cvg_apply_begin();
	take_start(&t, rs->row.start);
	reading_empty_tables();
	foreach_ptr(CvgCopiedTable, table, cvg_copied_tables(false))
		cvg_join_take_first_state(cvg_join_leaf_here(&table->leaf), table->leaf.first_state);
	apply_pass(&t, CVG_SPOOL_TABLES);
	apply_pass(&t, CVG_SPOOL_COMMANDS);
	apply_pass(&t, CVG_SPOOL_ROWS);
	take_terms(basis);
	cvg_tail_write_spooled(rs->db, rs->peer, &t.start);
	rs->row.stage = CVG_RESYNC_DONE;
	rs->row.rows_merged = cvg_apply_counts().rows;
	cvg_resync_write(&rs->row);
	reading_commit(&t);
	MemoryContextSwitchTo(rs->mcxt);
}
