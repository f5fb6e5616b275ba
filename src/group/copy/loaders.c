/*-------------------------------------------------------------------------
 *
 * loaders.c
 *	  Loading the tables of a joining node, by the receiver and the workers that help it.
 *
 * join_copy.c calls cvg_load_tables() in the receiver, which may start workers.  Each of these
 * *loaders* has its own connection to the peer.  A loader reserves a *batch*: the largest table
 * that no other loader has, or several small ones.  It asks for their rows (send_tables.c), and
 * builds their indexes.  The rows up to a resume point are committed together with the table's
 * position, and each index is committed by itself.
 *
 * A reservation is an advisory session lock, so it ends with its process.  Workers do not depend on
 * the receiver, which exits whenever its connection breaks: an index that takes an hour is still
 * finished.  If a worker fails, the receiver takes over its tables.
 *
 * A table that cannot be loaded in bulk is *spooled*.  Only the receiver writes rows to the spool;
 * the row states that wait there belong to load_states.c.
 *
 * The peer's messages begin with a letter: 'D' has a descriptor, 'H' begins a table, 'R' has rows,
 * and 'M' is a resume point.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "group/copy/join.h"
#include "group/copy/join_steps.h"
#include "group/copy/load_states.h"
#include "node/backend/errors.h"
#include "node/backend/worker_xact.h"
#include "node/catalog/descriptors.h"
#include "node/catalog/node.h"
#include "node/guc.h"
#include "node/peer/worker_main.h"
#include "node/shmem/join_state.h"
#include "node/shmem/manager_state.h"
#include "node/sql/sql.h"
#include "node/sql/try_catch.h"
#include "replication/apply/apply.h"
#include "replication/reports/reports.h"
#include "storage/ipc.h"
#include "storage/lmgr.h"
#include "storage/table/invalid_value.h"
#include "utils/memutils.h"
#include "utils/snapmgr.h"

#define MAX_WORKERS		16

/*
 * Limits of a batch.  It is full at BATCH_TABLES tables, or once it has 1/BATCH_SHARE of the bytes
 * that are left, a limit that is kept between BATCH_MIN_BYTES and BATCH_BYTES.
 */
#define BATCH_TABLES	64
#define BATCH_MIN_BYTES	(512 * 1024)
#define BATCH_BYTES		(32 * 1024 * 1024)
#define BATCH_SHARE		16

/* Each worker needs WORKER_BYTES to load, and none is started for ALONE_BYTES or less in all. */
#define WORKER_BYTES	(1024 * 1024)
#define ALONE_BYTES		(4 * 1024 * 1024)

#define LOOK_MS			50

/*
 * What an advisory lock stands for: a table, or the number of a worker.  It is the tag's last
 * field.
 */
typedef enum LockKind
{
	LOCK_OF_TABLE = 1001,
	LOCK_OF_WORKER
} LockKind;

/* A descriptor that the peer has sent in the current answer. */
typedef struct PeerDescriptor
{
	CvgSlice	message;
	CvgSlice	bytes;			/* the descriptor in the message, without the checksum */
	CvgDescriptor desc;
} PeerDescriptor;

/* The state of one loader: the receiver or a worker. */
typedef struct Loader
{
	CvgDb	   *db;
	const char *peer;
	CvgConn    *conn;
	CvgResync  *rs;				/* NULL in a worker */
	CvgCopyBasis basis;
	MemoryContext batch_mcxt;
	MemoryContext message_mcxt;
	CvgDecompressor decompressor;

	List	   *batch;			/* CvgCopiedTable *: the reserved tables */
	List	   *descriptors;	/* PeerDescriptor * */
	CvgCopiedTable *table;		/* being loaded or indexed; or NULL */
	const PeerDescriptor *described;	/* the peer's descriptor of that table */
	bool		differs;		/* our table does not match that descriptor */

	/* since the last resume point */
	bool		in_transaction;
	CvgLoad    *load;
	int64		rows;
	int64		bytes;
} Loader;

/* ----------------------------------------------------------------
 *		Reservations
 * ----------------------------------------------------------------
 */

/* Return the advisory lock tag for a table id or a worker number. */
static LOCKTAG
lock_tag(LockKind kind, uint64 number)
{
	LOCKTAG		tag;

	SET_LOCKTAG_ADVISORY(tag, MyDatabaseId, 0, (uint32) number, kind);
	return tag;
}

/* Try to take the session lock for a table or a worker number.  Returns false if it is taken. */
static bool
try_lock(LockKind kind, uint64 number)
{
	LOCKTAG		tag = lock_tag(kind, number);

	return LockAcquire(&tag, ExclusiveLock, true, true) != LOCKACQUIRE_NOT_AVAIL;
}

/* Release a lock of try_lock(). */
static void
release_lock(LockKind kind, uint64 number)
{
	LOCKTAG		tag = lock_tag(kind, number);

	(void) LockRelease(&tag, ExclusiveLock, true);
}

/* Is a table unfinished, and may this loader work on it?  Workers skip spooled tables. */
static bool
has_work_for(const Loader *l, const CvgCopiedTable *table)
{
	return table != NULL && table->stage != CVG_TABLE_DONE && (l->rs != NULL || !table->spooled);
}

/*
 * Add a table to the batch, and return its size.  Returns 0 if another process has reserved the
 * table, or if this loader has nothing to do for it.
 */
static int64
reserve_table(Loader *l, uint64 id)
{
	CvgCopiedTable *table;

	if (!try_lock(LOCK_OF_TABLE, id))
		return 0;
	cvg_sql_begin();
	MemoryContextSwitchTo(l->batch_mcxt);
	table = cvg_copied_table_read(id);
	if (!has_work_for(l, table))
	{
		release_lock(LOCK_OF_TABLE, id);
		table = NULL;
	}
	else
		l->batch = lappend(l->batch, table);

	/* keep autovacuum away between our transactions */
	if (table != NULL && OidIsValid(table->relid))
		LockRelationIdForSession(&(LockRelId) {table->relid, MyDatabaseId},
								 ShareUpdateExclusiveLock);
	cvg_sql_end();
	return table != NULL ? table->leaf.bytes : 0;
}

/* Unlock all tables of the batch, and free its memory. */
static void
release_batch(Loader *l)
{
	foreach_ptr(CvgCopiedTable, table, l->batch)
	{
		if (OidIsValid(table->relid))
			UnlockRelationIdForSession(&(LockRelId) {table->relid, MyDatabaseId},
									   ShareUpdateExclusiveLock);
		release_lock(LOCK_OF_TABLE, table->leaf.id);
	}
	l->batch = l->descriptors = NIL;
	MemoryContextReset(l->batch_mcxt);
}

/*
 * Exit if this is a worker and the copy has ended, the manager is to stop, or the link is paused.
 */
static void
exit_if_unwanted(const Loader *l)
{
	bool		wanted;

	if (l->rs != NULL)
		return;
	LWLockAcquire(&l->db->lock, LW_SHARED);
	wanted = l->db->dboid == MyDatabaseId && cvg_join_state(l->db) == CVG_JOIN_COPYING &&
		cvg_manager_wanted(l->db);
	LWLockRelease(&l->db->lock);
	if (!wanted || cvg_peer_get(l->db, l->peer).paused)
		proc_exit(0);
}

/* ----------------------------------------------------------------
 *		Messages
 * ----------------------------------------------------------------
 */

/*
 * Raise a protocol error unless "right" is true and the message was read to its end without error.
 */
static void
check_form(const Loader *l, CvgReader *r, bool right)
{
	cvg_reader_fail_if(r, !right, CVG_E_MALFORMED);
	cvg_check_message(cvg_reader_finish(r, NULL), l->peer, "message");
	if (!right)
		pg_unreachable();
}

/* Begin a transaction unless one is open, and switch to the memory context of the message. */
static void
need_transaction(Loader *l)
{
	if (!l->in_transaction)
		cvg_apply_begin();
	l->in_transaction = true;
	MemoryContextSwitchTo(l->message_mcxt);
}

/* Return the table of the batch that has this id and still lacks rows, or NULL. */
static CvgCopiedTable *
table_of(const Loader *l, uint64 id)
{
	foreach_ptr(CvgCopiedTable, table, l->batch)
	{
		if (table->leaf.id == id && table->stage == CVG_TABLE_ROWS)
			return table;
	}
	return NULL;
}

/* Decode a 'D' message, and keep its descriptor for the rest of the batch. */
static void
take_descriptor(Loader *l, CvgSlice message)
{
	PeerDescriptor *d;
	uint32		seal = 0;

	MemoryContextSwitchTo(l->batch_mcxt);
	d = palloc_object(PeerDescriptor);
	d->message = cvg_slice_copy(message);
	d->bytes = cvg_slice(d->message.data + 1, message.len - 1);
	cvg_check_message(cvg_unseal(&d->bytes, &seal, NULL), l->peer, "table description");
	cvg_check_message(cvg_descriptor_decode(d->bytes, &d->desc, NULL), l->peer,
					  "table description");
	l->descriptors = lappend(l->descriptors, d);
}

/* Handle an 'H' message, which says from which table and position the following rows are. */
static void
take_head(Loader *l, CvgReader *r)
{
	CvgCopyPosition position = cvg_get_position(r);
	uint64		hash = cvg_get_u64(r);
	CvgCopiedTable *table = table_of(l, position.id);

	l->described = NULL;
	foreach_ptr(PeerDescriptor, d, l->descriptors)
		l->described = d->desc.hash == hash ? d : l->described;
	check_form(l, r, l->table == NULL && table != NULL && l->described != NULL &&
			   position.row == cvg_copy_resumes_at(&table->position, position.file));
	l->table = table;
	cvg_worker_activity(psprintf("join: copying table %.*s",
								 CVG_SLICE_ARGS(table->leaf.name)));
	need_transaction(l);
	if (table->spooled)
	{
		cvg_descriptor_store(l->described->bytes);
		cvg_spool_add(&l->rs->row, CVG_SPOOL_TABLES, 0, l->described->message);
	}

	/* the peer has rewritten the table; in the spool a second copy of a row does no harm */
	else if (position.row != table->position.row)
	{
		l->rows -= table->rows;
		PushActiveSnapshot(GetTransactionSnapshot());
		cvg_load_undo(table);
		PopActiveSnapshot();
	}
}

/*
 * Add the rows of an 'R' message to the spool, marked as visible on the peer.  Returns their
 * number.
 */
static int64
spool_rows(Loader *l, CvgSlice message, CvgReader *r)
{
	CvgSpooledRow row;
	CvgBuf		live = cvg_new_buf();
	int64		n = 0;

	Assert(l->rs != NULL);
	cvg_put_u8(&live, CVG_MESSAGE_LIVE_ROWS);
	cvg_put_bytes(&live, message.data + 1, message.len - 1);
	cvg_spool_add(&l->rs->row, CVG_SPOOL_ROWS, 0, cvg_buf_slice(&live));
	cvg_buf_free(&live);
	while (cvg_resync_next_row(r, &row))
		n++;
	check_form(l, r, true);
	return n;
}

/*
 * Insert rows into the current table in bulk, and return their number.  Sets l->differs and raises
 * an error if the table does not match the peer's descriptor.
 */
static int64
load_rows(Loader *l, CvgSlice changes)
{
	Assert(l->in_transaction && !l->table->spooled);
	if (l->load == NULL)
	{
		MemoryContextSwitchTo(TopTransactionContext);
		PushActiveSnapshot(GetTransactionSnapshot());
		l->load = cvg_load_begin(l->table->relid, &l->described->desc);
		PopActiveSnapshot();
		MemoryContextSwitchTo(l->message_mcxt);
	}
	l->differs = l->load == NULL;
	if (l->differs)
		ereport(ERROR,
				(errcode(ERRCODE_INVALID_OBJECT_DEFINITION),
				 errmsg("table was altered during the copy")));
	return cvg_load_rows(l->load, changes);
}

/* Handle an 'R' message: load or spool its rows, and count them. */
static void
take_rows(Loader *l, CvgSlice message, CvgReader *r)
{
	uint64		hash = cvg_get_u64(r);
	int64		rows;

	if (!cvg_reader_ok(r) || l->table == NULL || hash != l->described->desc.hash)
		check_form(l, r, false);
	need_transaction(l);
	rows = l->table->spooled ? spool_rows(l, message, r) : load_rows(l, cvg_reader_rest(*r));
	l->table->rows += rows;
	l->rows += rows;
	l->bytes += message.len;
}

/*
 * Handle an 'M' message: commit the rows since the last resume point, with the position after them.
 */
static void
take_resume_point(Loader *l, CvgReader *r)
{
	CvgResumePoint point = cvg_get_resume_point(r);
	CvgCopiedTable *table = table_of(l, point.position.id);

	check_form(l, r,
			   table != NULL && l->table == (point.outcome == CVG_COPY_REFUSED ? NULL : table));
	need_transaction(l);
	if (l->load != NULL)
		cvg_load_end(l->load);
	table->position = point.position;
	table->work_done = (int64) ((double) table->leaf.bytes * point.share / CVG_COPY_WHOLE);
	table->complete = point.outcome == CVG_COPY_COMPLETE;
	if (point.outcome != CVG_COPY_GOES_ON)
	{
		table->stage = CVG_TABLE_INDEXES;
		l->table = NULL;
	}
	cvg_copied_table_write(table);
	if (table->spooled)
		cvg_resync_write(&l->rs->row);
	(void) cvg_apply_commit();
	cvg_join_note_rows(l->db, table->leaf.schema, table->leaf.name, l->rows, l->bytes);
	l->in_transaction = false;
	l->load = NULL;
	l->rows = l->bytes = 0;
	(void) cvg_worker_reload();
	exit_if_unwanted(l);
}

/* Ask the peer for the rows that the tables of the batch lack, and handle its whole answer. */
static void
receive_batch(Loader *l)
{
	CvgBuf		request = cvg_new_buf();
	size_t		empty;
	CvgSlice	message;

	cvg_put_u8(&request, CVG_COPY_VERSION);
	cvg_put_u8(&request, cvg_compression);
	cvg_put_basis(&request, &l->basis);
	empty = request.len;
	foreach_ptr(CvgCopiedTable, table, l->batch)
	{
		if (table->stage == CVG_TABLE_ROWS)
			cvg_put_position(&request, &table->position);
	}
	if (request.len == empty)
		return;
	cvg_conn_send(l->conn, "converge.copy_tables", cvg_buf_slice(&request), CVG_JOIN_ANSWER_MS);
	for (uint64 n = 0; cvg_join_receive(l->conn, l->peer, &l->decompressor, &message); n++)
	{
		CvgReader	r = cvg_reader(message);
		uint8		letter = cvg_get_u8(&r);

		if (letter == CVG_MESSAGE_ROWS)
			take_rows(l, message, &r);
		else if (letter == CVG_MESSAGE_RESUME)
			take_resume_point(l, &r);
		else if (letter == CVG_MESSAGE_DESCRIPTOR)
			take_descriptor(l, message);
		else if (letter == CVG_MESSAGE_TABLE_HEAD)
			take_head(l, &r);
		else if (letter == CVG_MESSAGE_END)
			cvg_check_end(l->peer, message, n);
		else
			check_form(l, &r, false);
		MemoryContextSwitchTo(l->message_mcxt);
		MemoryContextReset(l->message_mcxt);
	}
	foreach_ptr(CvgCopiedTable, table, l->batch)
	{
		if (table->stage == CVG_TABLE_ROWS)
			cvg_check_message(CVG_E_TRUNCATED, l->peer, "end of its rows");
	}
}

/* ----------------------------------------------------------------
 *		Batches
 * ----------------------------------------------------------------
 */

/* Error context callback: name the table that a Loader is working on. */
static void
table_error_context(void *arg)
{
	const CvgCopiedTable *table = ((Loader *) arg)->table;

	if (table != NULL)
		errcontext("copying the rows of table \"%.*s.%.*s\"", CVG_SLICE_ARGS(table->leaf.schema),
				   CVG_SLICE_ARGS(table->leaf.name));
}

/* Receive the rows of a Loader's batch, and then index and analyze each of its tables. */
static void
finish_batch(void *arg)
{
	Loader	   *l = arg;
	ErrorContextCallback callback = {error_context_stack, table_error_context, l};

	error_context_stack = &callback;
	MemoryContextSwitchTo(l->message_mcxt);
	receive_batch(l);

	/* flush now, or the new rows would be added to the count that ANALYZE has found */
	cvg_worker_flush_stats();
	foreach_ptr(CvgCopiedTable, table, l->batch)
	{
		for (l->table = table; table->stage != CVG_TABLE_DONE; exit_if_unwanted(l))
		{
			cvg_sql_begin();
			cvg_worker_activity(psprintf("join: indexing table %.*s",
										 CVG_SLICE_ARGS(table->leaf.name)));
			cvg_load_finish_step(table);
			cvg_copied_table_write(table);
			cvg_sql_end();
		}
	}
	l->table = NULL;
	error_context_stack = callback.previous;
}

/*
 * Record that the current table cannot be loaded in bulk, and raise an error.  On the retry, the
 * rest of its rows go through the spool, or all of them if building an index has failed.
 */
pg_noreturn static void
give_up_table(Loader *l, const ErrorData *error)
{
	CvgCopiedTable *table;

	Assert(l->table != NULL);
	cvg_sql_begin();
	table = cvg_copied_table_read(l->table->leaf.id);
	if (table->stage == CVG_TABLE_INDEXES)
		cvg_load_undo(table);
	table->spooled = true;
	cvg_copied_table_write(table);
	cvg_sql_end();
	ereport(ERROR,
			(errcode(ERRCODE_T_R_SERIALIZATION_FAILURE),
			 errmsg("could not load table \"%.*s.%.*s\" in bulk: %s",
					CVG_SLICE_ARGS(l->table->leaf.schema), CVG_SLICE_ARGS(l->table->leaf.name),
					error->message),
			 errdetail("Its rows will be merged one by one.")));
}

/*
 * Finish the reserved tables and release them.  If a row or definition does not fit here, switch
 * its table to the spool; all errors are raised.  mcxt must outlive a transaction.
 */
static void
run_batch(Loader *l, MemoryContext mcxt)
{
	ErrorData  *error;

	MemoryContextSwitchTo(mcxt);
	error = cvg_worker_attempt(finish_batch, l);
	MemoryContextSwitchTo(mcxt);
	if (error == NULL)
		release_batch(l);
	else if (l->differs || (l->table != NULL && cvg_error_blames_data(error->sqlerrcode) &&
							(!l->table->spooled || l->table->stage == CVG_TABLE_INDEXES)))
		give_up_table(l, error);
	else
		ReThrowError(error);
}

/*
 * Return the tables (CvgCopiedTable *) that are not done, the largest first, and set *bytes to
 * their total size.  Uses its own transaction, and allocates in the current memory context.
 */
static List *
unfinished_tables(int64 *bytes)
{
	MemoryContext mcxt = CurrentMemoryContext;
	List	   *tables;

	cvg_sql_begin();
	MemoryContextSwitchTo(mcxt);
	tables = cvg_copied_tables(true);
	cvg_sql_end();
	MemoryContextSwitchTo(mcxt);
	*bytes = 0;
	foreach_ptr(CvgCopiedTable, table, tables)
		*bytes += table->leaf.bytes;
	return tables;
}

/* Finish each table that no other loader has reserved.  Returns false if all were done before. */
static bool
load_round(Loader *l)
{
	MemoryContext old = CurrentMemoryContext;
	MemoryContext mcxt = AllocSetContextCreate(old, "pg_converge tables to load",
											   ALLOCSET_DEFAULT_SIZES);
	List	   *tables;
	int64		total;
	int64		bytes = 0;

	Assert(!IsTransactionOrTransactionBlock());
	MemoryContextSwitchTo(mcxt);
	tables = unfinished_tables(&total);
	foreach_ptr(CvgCopiedTable, table, tables)
	{
		if (has_work_for(l, table))
			bytes += reserve_table(l, table->leaf.id);
		if (list_length(l->batch) < BATCH_TABLES &&
			bytes <= Min(BATCH_BYTES, Max(BATCH_MIN_BYTES, total / BATCH_SHARE)))
			continue;
		run_batch(l, mcxt);
		bytes = 0;
	}
	if (l->batch != NIL)
		run_batch(l, mcxt);
	MemoryContextSwitchTo(old);
	MemoryContextDelete(mcxt);
	return tables != NIL;
}

/* Return the state of a new loader, and prepare converge.copy_tables() on its connection. */
static Loader
begin_loader(CvgDb *db, const char *peer, CvgConn *conn, const CvgCopyingRow *copying)
{
	Loader		l = {db, peer, conn, NULL, copying->basis};

	l.batch_mcxt = AllocSetContextCreate(CurrentMemoryContext, "pg_converge claimed tables",
										 ALLOCSET_DEFAULT_SIZES);
	l.message_mcxt = AllocSetContextCreate(CurrentMemoryContext, "pg_converge rows to load",
										   1024 * 1024, 1024 * 1024, ALLOCSET_DEFAULT_MAXSIZE);
	cvg_conn_prepare(conn, "converge.copy_tables", CVG_JOIN_ANSWER_MS);
	return l;
}

/* ----------------------------------------------------------------
 *		Workers
 * ----------------------------------------------------------------
 */

/* Return this node's argument for converge.hello(), the handshake with a peer. */
static CvgSlice
greeting(void *db)
{
	return cvg_member_own_greeting(db);
}

/*
 * Connect a worker to the peer.  Returns NULL if the peer's replica id has changed since the copy
 * began: the peer may have been restored, so that the basis no longer holds.
 */
static CvgConn *
connect_to_peer(CvgDb *db, const CvgResyncRow *row)
{
	char	   *conninfo = cvg_peer_conninfo(row->peer, false);
	CvgConn    *conn = cvg_conn_open(row->peer, conninfo,
									 psprintf("pg_converge loader %s", db->node_name),
									 cvg_connect_timeout_s * 1000);
	CvgHello	hello;

	cvg_conn_prepare(conn, "converge.hello", CVG_JOIN_ANSWER_MS);
	cvg_check_message(cvg_hello_decode(cvg_conn_call(conn, "converge.hello", greeting(db),
													 CVG_JOIN_ANSWER_MS), &hello, NULL),
					  row->peer, "handshake");
	cvg_conn_greet(conn, greeting, db);
	return cvg_slice_eq(hello.replica_id, cvg_slice_cstring(row->peer_replica_id)) ? conn : NULL;
}

void
cvg_loader_main(Datum arg)
{
	CvgReceiverArg which;
	CvgCopyingRow	copying;
	CvgResyncRow row;
	CvgDb	   *db;
	CvgConn    *conn;
	Loader		l;
	bool		wanted;

	memcpy(&which, MyBgworkerEntry->bgw_extra, sizeof(which));
	cvg_worker_start(DatumGetObjectId(arg));
	cvg_worker_session(true);
	db = cvg_db_find(MyDatabaseId);
	if (db == NULL || !try_lock(LOCK_OF_WORKER, which.slot))
		proc_exit(0);
	cvg_sql_begin();
	MemoryContextSwitchTo(TopMemoryContext);
	wanted = cvg_copying_read(&copying) && copying.placed &&
		cvg_resync_read(which.name, TopMemoryContext, &row) && row.stage == CVG_RESYNC_RECEIVING;
	cvg_sql_end();
	MemoryContextSwitchTo(TopMemoryContext);
	if (!wanted || (conn = connect_to_peer(db, &row)) == NULL)
		proc_exit(0);
	cvg_apply_init(NULL, NULL, NULL, row.peer_replica_id);
	l = begin_loader(db, row.peer, conn, &copying);
	(void) load_round(&l);
	cvg_conn_close(conn);
	proc_exit(0);
}

/*
 * Start workers for all tables but the largest, which the receiver loads.  A worker whose number is
 * still in use by an earlier worker exits at once.
 */
static void
start_workers(const CvgResync *rs, List *tables)
{
	int			most = Min(Min(max_parallel_maintenance_workers, MAX_WORKERS),
						   list_length(tables) - 1);
	int64		bytes = 0;
	CvgReceiverArg which = {0};

	for (int i = 1; i < list_length(tables); i++)
	{
		const CvgCopiedTable *table = list_nth(tables, i);

		bytes += table->spooled ? 0 : table->leaf.bytes;
	}
	strlcpy(which.name, rs->peer, CVG_NAME_LEN);
	while (which.slot < Min(most, bytes / WORKER_BYTES) &&
		   cvg_worker_launch("cvg_loader_main", "loader", rs->peer, MyDatabaseId, &which, NULL))
		which.slot++;
}

void
cvg_loaders_await(void)
{
	for (int i = 0; i < MAX_WORKERS; i++)
	{
		while (!try_lock(LOCK_OF_WORKER, i))
			(void) cvg_wait_latch(LOOK_MS, CVG_WAIT_TRANSFER);
		release_lock(LOCK_OF_WORKER, i);
	}
}

void
cvg_load_tables(CvgResync *rs, const CvgCopyingRow *copying)
{
	int64		bytes;
	List	   *tables = unfinished_tables(&bytes);
	Loader		l;

	Assert(!IsTransactionOrTransactionBlock());
	if (tables == NIL)
		return;
	cvg_sql_begin();
	cvg_join_set_counts(rs->db, cvg_copying_resumed(), cvg_join_get(rs->db).bytes);
	cvg_sql_end();
	MemoryContextSwitchTo(rs->mcxt);
	l = begin_loader(rs->db, rs->peer, rs->conn, copying);
	l.rs = rs;
	if (bytes > ALONE_BYTES)
		start_workers(rs, tables);

	/* wait for the workers' tables too, and take over those of a worker that fails */
	for (int rounds = 0; load_round(&l); rounds++)
	{
		if (rounds > 0)
			(void) cvg_wait_latch(Min(rounds, 5) * LOOK_MS, CVG_WAIT_TRANSFER);
	}
	cvg_decompressor_free(&l.decompressor);
	cvg_sql_begin();
	cvg_loaded_states_release();
	cvg_sql_end();
	MemoryContextSwitchTo(rs->mcxt);
}
