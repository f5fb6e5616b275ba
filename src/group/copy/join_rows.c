/*-------------------------------------------------------------------------
 *
 * join_rows.c
 *	  The transactions in which a joining node takes a snapshot of its peer (snapshot.c).
 *
 * A small database is applied like one very long entry: rows, progress, the stable clock and the
 * tail of the log.  So is any database of an older peer, through a file if that can send the rest
 * after a break (upgrade/legacy/download.c).  Of a large database this transaction takes only the
 * basis and the list of tables; join_copy.c goes on from there.
 *
 * A node that has rows keeps them until all of the peer's are in the spool, and then replaces them
 * here.  The step to catching up is always part of the transaction that replaces rows.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "core/base/compress.h"
#include "core/log/entry.h"
#include "group/copy/join.h"
#include "group/copy/join_steps.h"
#include "node/backend/errors.h"
#include "node/backend/scope.h"
#include "node/catalog/commands.h"
#include "node/catalog/descriptors.h"
#include "node/catalog/dumped_schema.h"
#include "node/catalog/node.h"
#include "node/catalog/origins.h"
#include "node/catalog/roster.h"
#include "node/catalog/sql.h"
#include "node/guc.h"
#include "node/shmem/join_state.h"
#include "node/shmem/node_clocks.h"
#include "node/shmem/own_commits.h"
#include "node/shmem/stamps.h"
#include "replication/apply/apply.h"
#include "storage/log/changelog.h"
#include "storage/log/xactlog.h"
#include "storage/merge/strategies.h"
#include "storage/table/relrow.h"
#include "upgrade/legacy/download.h"
#include "utils/memutils.h"

typedef struct Taking
{
	CvgDb	   *db;
	const char *peer;
	const char *replica_id;		/* the peer's */
	CvgConn    *conn;			/* NULL: the messages come from the spool */
	MemoryContext mcxt;			/* reset after each message */
	CvgDownload *download;		/* NULL: they come straight from conn */
	CvgDecompressor decompressor;
	List	   *tables;			/* CvgJoinTable: as they were listed, sorted by name */
	CvgSlice	beside;			/* see join_extras.c */
	bool		again;			/* a first copy starts over, with the definitions that it has */
	CvgJoinStart start;
	List	   *leaves;			/* CvgCopyLeaf */
	bool		in_parts;		/* the rows do not follow, */
	CvgCopying	copying;		/* and this is to be recorded */
	bool		emptied;		/* our rows are gone, and those that follow are applied */
	uint64		messages;
	bool		ended;
	bool		logged;			/* the current entry was already in our log */
} Taking;

/* ----------------------------------------------------------------
 *		Messages
 * ----------------------------------------------------------------
 */

static void
take_start(Taking *t, CvgSlice message)
{
	MemoryContext old = MemoryContextSwitchTo(TopTransactionContext);
	CvgSlice	copy = cvg_slice_copy(message);

	MemoryContextSwitchTo(old);
	cvg_check_message(cvg_join_start_decode(copy, &t->start, NULL), t->peer, "start of its rows");
	if (t->start.latest > cvg_latest_stamp())
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("rows of peer \"%s\" have timestamps in the future", t->peer),
				 errdetail("The clock of the peer or of another node is further ahead than "
						   "converge.max_clock_skew allows."),
				 errhint("Correct the system clocks, and call converge.join() again.")));
	cvg_stamp_observe(t->db, t->start.latest);
}

static void
take_descriptor(Taking *t, CvgReader *r)
{
	CvgSlice	bytes = cvg_get_bytes(r, r->len - r->pos);
	uint32		seal = 0;

	cvg_check_message(cvg_unseal(&bytes, &seal, NULL), t->peer, "table description");
	cvg_descriptor_store(bytes);
	cvg_strategies_adopt(cvg_descriptor_lookup(cvg_descriptor_hash(bytes)), CVG_COLUMNS_BY_NAME);
}

static void
take_rows(Taking *t, CvgReader *r, size_t len)
{
	uint64		descriptor = cvg_get_u64(r);
	const CvgDescriptor *desc = cvg_descriptor_lookup(descriptor);
	int64		rows = cvg_apply_rows(descriptor, cvg_get_bytes(r, r->len - r->pos));

	LWLockAcquire(&t->db->lock, LW_EXCLUSIVE);
	cvg_db_join(t->db)->rows = rows;
	if (t->conn != NULL && t->download == NULL)
		cvg_db_join(t->db)->bytes += len;
	if (desc != NULL)
		snprintf(cvg_db_join(t->db)->table_name, sizeof(cvg_db_join(t->db)->table_name),
				 "%.*s.%.*s", CVG_SLICE_ARGS(desc->schema), CVG_SLICE_ARGS(desc->table));
	LWLockRelease(&t->db->lock);
}

/* Add the entries that our log lacks.  A node that was a member before has some of them. */
static void
take_entries(Taking *t, CvgReader *r)
{
	CvgEntryHeader header;
	CvgSlice	bytes;
	CvgStamp	stamp;

	while (cvg_entries_next(r, &header, &bytes))
	{
		t->logged = cvg_log_find(cvg_origin_id(t->db, header.origin), header.seq, &stamp);
		if (!t->logged)
			cvg_apply_log_only(&header, 0, bytes);
	}
	cvg_check_message(r->status, t->peer, "entry");
}

static void
take_part(Taking *t, CvgReader *r)
{
	CvgEntryHeader header;
	int			number = cvg_entry_header_decode(r, &header) == CVG_OK ?
		(int) cvg_get_varint_max(r, PG_INT32_MAX) :
		0;

	cvg_check_message(r->status, t->peer, "entry");
	if (number > 0 && !t->logged)
		cvg_apply_log_only(&header, number, cvg_get_bytes(r, r->len - r->pos));
}

/* A list_sort_comparator: by name, then by history. */
static int
compare_tables(const ListCell *a, const ListCell *b)
{
	const CvgJoinTable *x = lfirst(a);
	const CvgJoinTable *y = lfirst(b);
	int			cmp = cvg_slice_cmp(x->schema, y->schema);

	if (cmp == 0)
		cmp = cvg_slice_cmp(x->table, y->table);
	return cmp != 0 ? cmp : cvg_slice_cmp(x->history, y->history);
}

/* Is there a table with this name and history in a sorted list? */
static bool
is_listed(List *tables, CvgJoinTable *table)
{
	ListCell	key = {.ptr_value = table};

	return tables != NIL &&
		bsearch(&key, list_head(tables), list_length(tables), sizeof(ListCell),
				(int (*) (const void *, const void *)) compare_tables) != NULL;
}

/* The rows of a table follow.  It must not have changed since it was listed. */
static void
take_table(Taking *t, CvgSlice message)
{
	CvgJoinTable table;

	cvg_check_message(cvg_join_table_decode(message, &table, NULL), t->peer, "table");
	if (t->again || is_listed(t->tables, &table))
		return;
	cvg_download_discard();
	ereport(ERROR,
			(errcode(ERRCODE_T_R_SERIALIZATION_FAILURE),
			 errmsg("table \"%.*s\" was altered on peer \"%s\" before its rows were copied",
					CVG_SLICE_ARGS(table.table), t->peer),
			 errdetail("Its rows will be requested again.")));
}

/* Empty the tables.  Their rows without a state of their own get the one that they have there. */
static void
empty_tables(Taking *t)
{
	CVG_SUSPEND(CVG_JOIN_SETUP);
	{
		cvg_join_empty_tables();
	}
	CVG_END_SCOPE();
	foreach_ptr(CvgCopyLeaf, leaf, t->in_parts ? NIL : t->leaves)
		cvg_join_take_first_state(cvg_join_leaf_here(leaf), leaf->first_state);
	t->emptied = true;
}

/* A reader after the letter of a message, which is copied into the current context. */
static CvgReader
read_copy(CvgSlice message)
{
	return cvg_reader(cvg_slice_copy(cvg_slice(message.data + 1, message.len - 1)));
}

static void
take_leaf(Taking *t, CvgSlice message)
{
	CvgCopyLeaf *leaf;
	CvgReader	r;

	MemoryContextSwitchTo(TopTransactionContext);
	r = read_copy(message);
	leaf = palloc_object(CvgCopyLeaf);
	*leaf = cvg_get_leaf(&r);
	cvg_check_message(cvg_reader_finish(&r, NULL), t->peer, "list of tables");
	t->leaves = lappend(t->leaves, leaf);
}

/* Does this node have no rows yet, and nothing else of the group? */
static bool
is_first_copy(Taking *t)
{
	if (!cvg_copy_is_first(&t->copying.basis, cvg_slice_cstring(t->db->replica_id),
						   cvg_progress_clock(t->db), cvg_stable_clock(t->db)))
		return false;
	foreach_oid(relid, cvg_join_filled_tables())
	{
		if (cvg_has_rows(relid, "true"))
			return false;
	}
	return true;
}

/* ERROR if we have entries of others that the snapshot lacks. */
static void
check_progress(Taking *t)
{
	cvg_vclock_foreach(entry, cvg_progress_clock(t->db))
	{
		CvgReached	theirs = {cvg_vclock_get(t->start.progress, entry.id)};

		if (theirs.seq < entry.value &&
			!cvg_slice_eq(entry.id, cvg_slice_cstring(t->db->replica_id)))
			cvg_apply_taken_over(entry.id, &theirs, 0);
	}
}

/* The peer says whether all rows follow.  If not, find out now whether our tables can take them. */
static void
take_basis(Taking *t, CvgSlice message)
{
	CvgBuf		known;
	CvgReader	r;

	MemoryContextSwitchTo(TopTransactionContext);
	r = read_copy(message);
	cvg_reader_fail_if(&r, t->emptied || t->in_parts, CVG_E_MALFORMED);
	t->in_parts = cvg_get_u8(&r) != 0 || t->again;
	t->copying.basis = cvg_get_basis(&r);
	cvg_check_message(cvg_reader_finish(&r, NULL), t->peer, "start of its rows");

	/* so the snapshot has all that we have reported, which the peer may forget */
	check_progress(t);
	known = cvg_new_buf();
	if (cvg_vclock_join(t->copying.basis.known, cvg_visible_clock(t->db), &known) != CVG_OK)
		cvg_report_stable_too_large();
	t->copying.basis.known = cvg_buf_slice(&known);
	t->copying.first = t->again || (t->in_parts && is_first_copy(t));
	if (t->again)
		return;
	if (!t->in_parts || t->copying.first)
		empty_tables(t);
	foreach_ptr(CvgCopyLeaf, leaf, t->in_parts ? t->leaves : NIL)
		cvg_apply_check_table(leaf->descriptor);
}

static void
take_message(Taking *t, CvgSlice message)
{
	CvgReader	r = cvg_reader(message);
	uint8		letter;

	letter = cvg_get_u8(&r);
	if (t->ended || (letter == CVG_MESSAGE_START) != (t->messages == 0))
		cvg_check_message(CVG_E_MALFORMED, t->peer, "message");
	switch (letter)
	{
		case CVG_MESSAGE_START:
			take_start(t, message);
			break;
		case CVG_MESSAGE_TABLE:
			take_table(t, message);
			break;
		case CVG_MESSAGE_DESCRIPTOR:
			take_descriptor(t, &r);
			break;
		case CVG_MESSAGE_LEAF:
			take_leaf(t, message);
			break;
		case CVG_MESSAGE_BASIS:
			take_basis(t, message);
			break;
		case CVG_MESSAGE_ROWS:
			if (t->emptied)
				take_rows(t, &r, message.len);
			break;
		case CVG_MESSAGE_ENTRIES:
			if (t->emptied)
				take_entries(t, &r);
			break;
		case CVG_MESSAGE_PART:
			if (t->emptied)
				take_part(t, &r);
			break;
		case CVG_MESSAGE_END:
			cvg_check_end(t->peer, message, t->messages);
			t->ended = true;
			break;
		default:
			cvg_check_message(CVG_E_MALFORMED, t->peer, "message");
	}
	t->messages++;
}

/* ----------------------------------------------------------------
 *		The transaction
 * ----------------------------------------------------------------
 */

/* Take over the progress of all origins but our own. */
static void
take_progress(Taking *t)
{
	check_progress(t);
	cvg_vclock_foreach(entry, t->start.progress)
	{
		CvgReached	reached = {entry.value, cvg_vclock_get(t->start.stamps, entry.id),
		cvg_vclock_get(t->start.horizon, entry.id), 0};

		if (!cvg_slice_eq(entry.id, cvg_slice_cstring(t->db->replica_id)))
			cvg_apply_taken_over(entry.id, &reached, cvg_vclock_get(t->start.floor, entry.id));
	}
	cvg_apply_stable(t->start.stable);
}

static Taking
begin_taking(CvgResync *rs)
{
	return (Taking) {rs->db, rs->peer, rs->replica_id, rs->conn,
					 AllocSetContextCreate(rs->mcxt, "pg_converge rows of a peer",
										   ALLOCSET_DEFAULT_SIZES)};
}

/* Ask for the peer's tables and replicate them.  Returns their list as it has arrived. */
static CvgSlice
prepare_tables(Taking *t)
{
	CvgSlice	list = cvg_join_list_tables(t->conn, t->peer);

	t->tables = cvg_join_decode_tables(list, t->peer);
	cvg_join_prepare_tables(t->peer, t->replica_id, t->tables);
	t->beside = cvg_beside_ask(t->conn, CVG_JOIN_ANSWER_MS);
	return list;
}

/* Apply the peer's answer, in the transaction that the caller has begun. */
static void
take_answer(Taking *t)
{
	CvgSlice	message;

	list_sort(t->tables, compare_tables);
	MemoryContextSwitchTo(t->mcxt);
	while (t->download != NULL ? cvg_download_next(t->download, &message) :
		   cvg_join_receive(t->conn, t->peer, &t->decompressor, &message))
	{
		take_message(t, message);
		MemoryContextSwitchTo(t->mcxt);
		MemoryContextReset(t->mcxt);
	}
	cvg_decompressor_free(&t->decompressor);
	if (!t->ended || (!t->emptied && !t->in_parts))
		cvg_check_message(CVG_E_TRUNCATED, t->peer, "end of its rows");
}

/* ERROR if our schema is ahead of the snapshot: the log would bring its commands a second time. */
static void
check_schema(Taking *t)
{
	const char *id = cvg_roster_exists() ? cvg_schema_surplus_command() : NULL;

	if (id == NULL)
		return;
	cvg_download_discard();
	cvg_join_note_schema_ahead(t->db);
	ereport(ERROR,
			(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
			 errmsg("peer \"%s\" lacks command \"%s\", which the schema of this node includes",
					t->peer, id),
			 errdetail("The peer is behind the node that the schema came from, or was restored.")));
}

/* Record that the commands among the rows have run, and store what comes besides rows. */
static void
take_extras(Taking *t)
{
	CvgTrusted	caller = cvg_trusted_begin();

	check_schema(t);
	cvg_commands_note_all();
	cvg_beside_take(t->peer, t->beside);
	cvg_trusted_end(&caller);
}

/* All rows are here: go on to catching up, in the same transaction. */
static void
commit_rows(Taking *t)
{
	CvgTrusted	caller;

	take_progress(t);
	take_extras(t);
	cvg_analyze_filled_tables();
	caller = cvg_trusted_begin();
	cvg_joining_copied(t->replica_id, t->start.last_seq);
	cvg_trusted_end(&caller);
	(void) cvg_apply_commit();
}

/* Record a copy in parts, with an empty spool. */
static void
commit_parts(Taking *t)
{
	CvgBuf		nothing = cvg_new_buf();

	if (t->emptied)
		take_extras(t);
	cvg_copying_end();
	cvg_copying_write(&t->copying);
	foreach_ptr(CvgCopyLeaf, leaf, t->leaves)
		cvg_copied_table_add(leaf);
	cvg_vclock_empty(&nothing);
	cvg_spool_delete(t->peer, CVG_SPOOL_ALL);
	cvg_resync_write(&(CvgResyncRow) {
		.peer = t->peer,
		.reason = CVG_RESYNC_JOIN,
		.peer_replica_id = t->replica_id,
		.own_replica_id = t->db->replica_id,
		.known = cvg_buf_slice(&nothing),
		.started_at = GetCurrentTimestamp(),
	});
	(void) cvg_apply_commit();
	if (t->copying.first)
		cvg_join_keep_rows(t->db);
}

bool
cvg_join_take_start(CvgResync *rs, bool again, CvgSlice *beside)
{
	Taking		t = begin_taking(rs);
	CvgBuf		request = cvg_new_buf();

	t.again = again;
	if (!again)
		(void) prepare_tables(&t);
	*beside = t.beside;
	cvg_join_set_counts(t.db, 0, 0);
	cvg_put_u8(&request, CVG_COPY_VERSION);
	cvg_put_varint(&request, (uint64) cvg_committed_seq(t.db));
	cvg_put_u8(&request, cvg_compression);
	cvg_conn_send(t.conn, "converge.copy_start", cvg_buf_slice(&request), CVG_JOIN_ANSWER_MS);
	cvg_apply_begin();
	take_answer(&t);
	(t.in_parts ? commit_parts : commit_rows) (&t);
	MemoryContextSwitchTo(rs->mcxt);
	return t.in_parts;
}

/* ----------------------------------------------------------------
 *		From the spool
 * ----------------------------------------------------------------
 */

static void
take_pass(Taking *t, CvgSpoolPass pass)
{
	CvgSpoolCursor cursor = {t->peer, pass};
	CvgSlice	message;

	for (MemoryContextSwitchTo(t->mcxt); cvg_spool_next(&cursor, &message);)
	{
		CvgReader	r = cvg_reader(message);
		uint8		letter = cvg_get_u8(&r);
		CvgJoinStart segment;

		/* a later snapshot's stable clock may cover a tombstone that its rows know nothing of */
		CHECK_FOR_INTERRUPTS();
		if (cvg_join_start_decode(message, &segment, NULL) == CVG_OK)
			cvg_apply_stable(segment.stable);
		else if (letter == CVG_MESSAGE_DESCRIPTOR)
			take_descriptor(t, &r);
		else if (letter == CVG_MESSAGE_ROWS || letter == CVG_MESSAGE_LIVE_ROWS)
		{
			CvgReader	head = r;

			if (letter == CVG_MESSAGE_LIVE_ROWS)
				(void) cvg_apply_rows(cvg_get_u64(&head), cvg_slice(NULL, 0));
			take_rows(t, &r, message.len);
		}
		MemoryContextSwitchTo(t->mcxt);
		MemoryContextReset(t->mcxt);
	}
}

void
cvg_join_take_spool(CvgResync *rs, CvgSlice beside)
{
	Taking		t = begin_taking(rs);

	t.conn = NULL;
	t.beside = beside;
	cvg_apply_begin();
	take_start(&t, rs->row.start);
	t.start.floor = t.start.progress;	/* no entries have come along */
	foreach_ptr(CvgCopiedTable, table, cvg_copied_tables(false))
		t.leaves = lappend(t.leaves, &table->leaf);
	empty_tables(&t);
	take_pass(&t, CVG_SPOOL_TABLES);
	take_pass(&t, CVG_SPOOL_COMMANDS);
	take_pass(&t, CVG_SPOOL_ROWS);
	rs->row.stage = CVG_RESYNC_DONE;
	rs->row.rows_merged = cvg_apply_counts().rows;
	cvg_resync_write(&rs->row);
	commit_rows(&t);
	MemoryContextSwitchTo(rs->mcxt);
}

/* ----------------------------------------------------------------
 *		From an older peer
 * ----------------------------------------------------------------
 */

/*
 * Replicate the peer's tables, and have it take a snapshot, unless an earlier attempt has done
 * that.  What the peer has said before its snapshot is kept with it, since it may have changed by
 * now.
 */
static void
begin_download(Taking *t)
{
	CvgBuf		buf = cvg_new_buf();
	CvgSlice	notes;

	t->download = cvg_download_create(t->db, t->conn, t->peer, t->replica_id);
	if (t->download != NULL && cvg_download_resume(t->download, &notes))
	{
		CvgReader	r = cvg_reader(notes);

		t->tables = cvg_join_decode_tables(cvg_get_slice(&r, r.len), t->peer);
		t->beside = cvg_get_slice(&r, r.len);
		return;
	}
	cvg_put_slice(&buf, prepare_tables(t));
	cvg_put_slice(&buf, t->beside);
	if (t->download == NULL || cvg_download_start(t->download, cvg_buf_slice(&buf)))
		return;
	ereport(LOG,
			(errmsg("peer \"%s\" has no free background worker, so this join cannot be resumed",
					t->peer),
			 errdetail("The join starts over if the connection is lost."),
			 errhint("Increase max_worker_processes on the peer.")));
	t->download = NULL;
}

void
cvg_join_take_older(CvgResync *rs)
{
	Taking		t = begin_taking(rs);

	begin_download(&t);
	cvg_join_set_counts(t.db, 0, t.download != NULL ? cvg_join_get(t.db).bytes : 0);
	if (t.download == NULL)
		cvg_join_ask_snapshot(t.conn, false, cvg_committed_seq(t.db));
	cvg_apply_begin();
	empty_tables(&t);
	take_answer(&t);
	commit_rows(&t);
	MemoryContextSwitchTo(rs->mcxt);
	if (t.download != NULL)
		cvg_download_end(t.download);
	cvg_download_discard();
}
