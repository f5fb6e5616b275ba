/*-------------------------------------------------------------------------
 *
 * rights_worker.c
 *	  The worker that moves the rights of bounded counters, as core/members/rights.h decides.
 *
 * The manager starts it when a table has such a column, and this node is an heir or the column is
 * balanced.  It reads those tables whenever rows have changed, rests for some time after
 * each pass, and exits when it has been idle for a while.  Each worker inherits once, so a busy one
 * is replaced when that is due again.
 *
 * It writes rows directly, so no trigger, rule or policy acts.  To stay out of the application's
 * way, it works in *batches*, which are transactions of a few milliseconds.  It waits for a row
 * only briefly, and only while it has locked no other.  A row that cannot be written is passed
 * over.
 *
 * This file owns the table converge.wanted_rights, in which the nodes tell each other their wishes.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/table.h"
#include "access/xact.h"
#include "group/members/rights_view.h"
#include "group/worker/workers.h"
#include "node/backend/relcache_watch.h"
#include "node/backend/wait_event.h"
#include "node/catalog/roster.h"
#include "node/peer/worker_main.h"
#include "node/shmem/join_state.h"
#include "node/shmem/latency_stats.h"
#include "node/shmem/member_slots.h"
#include "node/shmem/origin_slots.h"
#include "node/shmem/own_commits.h"
#include "node/shmem/report_requests.h"
#include "node/shmem/rights_wishes.h"
#include "node/shmem/stamps.h"
#include "node/sql/sql.h"
#include "node/sql/try_catch.h"
#include "replication/capture/capture.h"
#include "replication/reports/reports.h"
#include "replication/schema_calls.h"
#include "storage/bufmgr.h"
#include "storage/ipc.h"
#include "storage/log/attach.h"
#include "storage/log/xactlog.h"
#include "storage/merge/crdt_column.h"
#include "storage/table/relcache.h"
#include "types/crdt_type.h"
#include "utils/builtins.h"
#include "utils/snapmgr.h"
#include "utils/timestamp.h"

extern PGDLLEXPORT void cvg_rights_worker_main(Datum arg);

#define LOOK_MS			100
#define IDLE_MS			10000
#define REST_FACTOR		20

/*
 * An heir looks again for rights that have reached an ended id late.  That reads whole tables, so
 * the pause doubles as long as the members stay the same, and in touch.
 */
#define FIRST_INHERIT_MS	15000
#define LAST_INHERIT_MS		3600000

/* A wish counts for this long. */
#define WISH_US			(20 * USECS_PER_SEC)

/* The limits of a batch.  Each row needs a subtransaction, and those must fit into our PGPROC. */
#define BATCH_BLOCKS	128
#define BATCH_ROWS		60
#define BATCH_US		10000

/* We wait for a lock this long, and for so many rows in a pass. */
#define LOCK_TIMEOUT	"50ms"
#define MAX_WAITS		20

static BackgroundWorkerHandle *worker = NULL;	/* in the manager */

/* Return a number that grows whenever replicated rows are written or applied. */
static uint64
rows_version(CvgDb *db)
{
	return cvg_committed_seq(db) + cvg_progress_version(db);
}

/*
 * Return a hash of who the members are, which of them have data, and which removed ones are
 * settled.
 */
static uint64
hash_of_members(const CvgRightsView *view)
{
	uint64		hash = cvg_hash_string(cvg_slice_string(view->self));

	for (const CvgMember *m = view->members; m < view->members + view->nmembers; m++)
		hash += cvg_hash_string(cvg_slice_string(m->report.replica_id)) *
			((m->report.flags & CVG_REPORT_FORGOTTEN) == 0 ? (cvg_has_reported_entry(m) ? 1 : 7) :
			 cvg_member_settled(m, view->members, view->nmembers, view->progress) ? 3 : 5);
	return hash;
}

/* Is this node the heir of any replica id? */
static bool
is_heir(const CvgRightsView *view)
{
	CvgSlice	heir;
	bool		found = !cvg_slice_eq(view->self, cvg_incarnation_node(view->self));

	cvg_vclock_foreach(origin, view->progress)
		found |= cvg_is_other_life(origin.id, view->self);
	for (const CvgMember *m = view->members; m < view->members + view->nmembers; m++)
		found |= cvg_rights_holder(view, m->report.replica_id, &heir) == CVG_HOLDER_ENDED &&
			cvg_slice_eq(heir, view->self);
	return found;
}

/* Is this the slot of another member with data? */
static bool
is_other_member(CvgDb *db, const CvgMemberSlot *member)
{
	return cvg_member_counts(member) && strcmp(member->node_name, db->node_name) != 0;
}

/* What there is to do for this node. */
typedef struct Work
{
	List	   *columns;		/* of CvgRightsColumn */
	bool		takes_writes;
	bool		heeds_wishes;	/* a column is balanced */
} Work;

/* Find out what there is to do, in the current memory context. */
static Work
find_work(CvgDb *db)
{
	MemoryContext mcxt = CurrentMemoryContext;
	Work		work = {NIL};

	cvg_sql_begin();
	MemoryContextSwitchTo(mcxt);
	work.takes_writes = cvg_join_state(db) == CVG_JOIN_NONE && cvg_takes_writes(db);
	work.columns = cvg_rights_columns();
	foreach_ptr(CvgRightsColumn, column, work.columns)
		work.heeds_wishes |= column->is_balanced;
	cvg_sql_end();
	MemoryContextSwitchTo(mcxt);
	return work;
}

/* ----------------------------------------------------------------
 *		The manager
 * ----------------------------------------------------------------
 */

/* Tell the worker to stop, when the manager exits. */
static void
stop_worker(int code, Datum arg)
{
	if (worker != NULL)
		TerminateBackgroundWorker(worker);
}

/* Have all members reported lately? */
static bool
all_are_in_touch(CvgDb *db)
{
	bool		in_touch = true;

	LWLockAcquire(&db->lock, LW_SHARED);
	cvg_foreach_member(m, db)
		in_touch &= !is_other_member(db, m) || cvg_reported_lately(m->received_at);
	LWLockRelease(&db->lock);
	return in_touch;
}

void
cvg_rights_tend(CvgDb *db)
{
	static uint64 without_columns = 0;	/* a cvg_relations_version() at which there were none */
	static uint64 members_seen = 0;
	static uint64 rows_seen = 0;
	static TimestampTz ran_at = 0;
	static int	pause_ms = FIRST_INHERIT_MS;
	uint64		relations = cvg_relations_version();
	uint64		members;
	CvgRightsView view;
	Work		work;
	bool		is_due;
	pid_t		pid;

	if (relations == without_columns || cvg_standing(db)->branch ||
		(worker != NULL && GetBackgroundWorkerPid(worker, &pid) != BGWH_STOPPED))
		return;
	view = cvg_rights_view(db);
	members = hash_of_members(&view) + all_are_in_touch(db);
	is_due = members != members_seen || cvg_has_passed(ran_at, GetCurrentTimestamp(), pause_ms);
	if (!is_due && rows_version(db) == rows_seen && !cvg_wishes_wait(db))
		return;
	work = find_work(db);
	without_columns = work.columns == NIL ? relations : 0;
	if (work.columns == NIL || !work.takes_writes)
		return;
	if (worker != NULL)
		pfree(worker);
	worker = NULL;
	if (!work.heeds_wishes)
		(void) cvg_wishes_take(db, &(int) {0});
	if (ran_at == 0)
		before_shmem_exit(stop_worker, (Datum) 0);
	if (is_due)
		ran_at = GetCurrentTimestamp();
	if ((work.heeds_wishes || (is_due && is_heir(&view))) &&
		!cvg_worker_launch("cvg_rights_worker_main", "rights worker", db->node_name, MyDatabaseId,
						   NULL, &worker))
		return;
	if (is_due)
		pause_ms = members != members_seen ? FIRST_INHERIT_MS : Min(2 * pause_ms, LAST_INHERIT_MS);
	members_seen = members;
	rows_seen = rows_version(db);
}

/* ----------------------------------------------------------------
 *		Moving rights
 * ----------------------------------------------------------------
 */

/* One pass over a column. */
typedef struct Pass
{
	CvgDb	   *db;
	CvgRightsView view;
	const CvgRightsColumn *column;
	ItemPointerData next;		/* where the next batch begins */
	int			waits;
	int64		waited_us;
	bool		is_unfinished;
} Pass;

/* One transaction of a pass. */
typedef struct Batch
{
	Pass	   *pass;
	CvgRightsView view;			/* as it holds for this table */
	Relation	relation;
	CvgRelColumn column;
	TupleTableSlot *row;		/* as the scan has found it */
	int			locked;			/* how many rows it has locked */
	bool		waits;			/* for the lock on this row */
	bool		is_blocked;		/* somebody else has that lock */
} Batch;

/* Find the next move in a counter, which is empty for NULL. */
static bool
next_move(const Batch *batch, CvgCrdtValue counter, CvgRightsMove *move)
{
	return counter.len > 0 && cvg_rights_next_move(&batch->view, counter, move);
}

/* Make the moves that are due in a locked row. */
static void
write_moves(Batch *batch, TupleTableSlot *row)
{
	AttrNumber	attnum = batch->column.attnum;
	Oid			type = TupleDescAttr(row->tts_tupleDescriptor, attnum - 1)->atttypid;
	CvgCrdtValue counter = cvg_crdt_slot_value(&batch->column, row);
	CvgRightsMove move;
	int			moves = 0;

	/* a counter lists only so many updates of a node, which must include those of one write */
	for (; moves < CVG_CRDT_RECENT / 2 && next_move(batch, counter, &move); moves++)
	{
		CvgDot		dot = cvg_draw_dots(counter, 1);
		CvgBuf		out = cvg_new_buf();

		cvg_crdt_check_status(cvg_slice_eq(move.to, dot.replica) ?
							  cvg_bcounter_inherit(counter, move.from, dot, &out) :
							  cvg_bcounter_transfer(counter, dot, move.to, move.amount, &out),
							  counter);
		counter = cvg_crdt_kept(cvg_buf_slice(&out));
	}
	if (moves == 0)
		return;
	batch->pass->is_unfinished |= moves == CVG_CRDT_RECENT / 2;
	if (type != batch->column.codec.base)
		domain_check(cvg_varlena_copy(counter), false, type, NULL, NULL);
	cvg_write_crdt_value(batch->relation, row, attnum, cvg_varlena_copy(counter));
}

/* Raise the error that an UPDATE of the row would meet, without locking or writing it. */
static void
check_writable(Batch *batch)
{
	EState	   *estate = CreateExecutorState();
	ResultRelInfo *rri = makeNode(ResultRelInfo);

	InitResultRelInfo(rri, batch->relation, 0, NULL, 0);
	CheckCmdReplicaIdentity(batch->relation, CMD_UPDATE);
	if (RelationGetDescr(batch->relation)->constr != NULL)
		ExecConstraints(rri, batch->row, estate);
	FreeExecutorState(estate);
}

/* A CvgAttemptFn that locks the latest version of the batch's row, and moves its rights. */
static void
move_in_row(void *arg)
{
	Batch	   *batch = arg;
	TupleTableSlot *row = table_slot_create(batch->relation, NULL);
	ItemPointerData tid = batch->row->tts_tid;
	TM_FailureData failure;
	TM_Result	result;

	check_writable(batch);
	result = table_tuple_lock(batch->relation, &tid, GetActiveSnapshot(), row,
							  GetCurrentCommandId(true), LockTupleNoKeyExclusive,
							  batch->waits ? LockWaitBlock : LockWaitSkip,
							  TUPLE_LOCK_FLAG_FIND_LAST_VERSION, &failure);
	batch->is_blocked = result == TM_WouldBlock;
	if (result == TM_Ok)
	{
		batch->locked++;
		(void) cvg_xactlog_stamp(batch->pass->db);	/* fails if the node takes no writes */
		write_moves(batch, row);
	}
	ExecDropSingleTupleTableSlot(row);
}

/* Have the pass repeated after an error that goes away.  Log any other, once for each table. */
static void
note_failure(Pass *pass, const ErrorData *error)
{
	static List *logged = NIL;
	MemoryContext outer;

	if (error->sqlerrcode == ERRCODE_LOCK_NOT_AVAILABLE ||
		ERRCODE_TO_CATEGORY(error->sqlerrcode) == ERRCODE_TRANSACTION_ROLLBACK)
	{
		pass->is_unfinished = true;
		return;
	}
	if (list_member_oid(logged, pass->column->relid))
		return;
	outer = MemoryContextSwitchTo(TopMemoryContext);
	logged = lappend_oid(logged, pass->column->relid);
	MemoryContextSwitchTo(outer);
	ereport(LOG,
			(errcode(error->sqlerrcode),
			 errmsg("could not move the rights in column \"%s\": %s", pass->column->name,
					error->message)));
}

/* Move the rights of the batch's row, if it can be written.  Returns false if it is locked. */
static bool
attempt_row(Batch *batch, bool waits)
{
	ErrorData  *error;

	batch->waits = waits;
	batch->is_blocked = false;
	error = cvg_attempt(move_in_row, batch);
	cvg_rethrow_if_canceled(error);
	if (error != NULL)
		note_failure(batch->pass, error);
	return !batch->is_blocked;
}

/* Deal with the row that the scan has found.  Returns false if that needs another batch. */
static bool
visit_row(Batch *batch)
{
	Pass	   *pass = batch->pass;
	int64		began;

	/* a row without a state is not replicated, and stays so */
	if (!next_move(batch, cvg_crdt_slot_value(&batch->column, batch->row), &(CvgRightsMove) {0}) ||
		cvg_rel_state_as_of(cvg_rel(batch->relation), batch->row, GetActiveSnapshot()).len == 0 ||
		attempt_row(batch, false))
		return true;
	if (pass->waits == MAX_WAITS)
	{
		pass->is_unfinished = true;
		return true;
	}
	if (batch->locked > 0)
		return false;

	/* a row that is much in demand is never free unless we queue for it */
	began = cvg_boot_clock();
	(void) attempt_row(batch, true);
	pass->waits++;
	pass->waited_us += cvg_boot_clock() - began;
	return true;
}

/* Visit the rows of a batch, as the table's owner, and note where the next one begins. */
static void
visit_rows(Batch *batch)
{
	ItemPointer next = &batch->pass->next;
	BlockNumber end = ItemPointerGetBlockNumber(next) + BATCH_BLOCKS;
	CvgAsOwner	outer = cvg_as_owner_of(batch->relation, CVG_SETTINGS_IF_CODE);
	int			nest = cvg_rel_codec_enter(cvg_rel(batch->relation));
	int64		ends_at = PG_INT64_MAX;
	ItemPointerData last;
	TableScanDesc scan;

	ItemPointerSet(&last, end - 1, MaxOffsetNumber);
	scan = table_beginscan_tidrange(batch->relation, GetActiveSnapshot(), next, &last);
	ItemPointerSet(next, end, FirstOffsetNumber);
	batch->row = table_slot_create(batch->relation, NULL);
	while (table_scan_getnextslot_tidrange(scan, ForwardScanDirection, batch->row))
	{
		int64		now = cvg_boot_clock();

		ends_at = Min(ends_at, now + BATCH_US);
		if (now > ends_at || batch->locked >= BATCH_ROWS || !visit_row(batch))
		{
			*next = batch->row->tts_tid;
			break;
		}
	}
	ExecDropSingleTupleTableSlot(batch->row);
	table_endscan(scan);
	cvg_codec_leave(nest);
	cvg_as_owner_end(&outer);
}

/* Prepare a batch whose table is open.  Returns false if the pass has nothing more to do. */
static bool
prepare_batch(Batch *batch)
{
	CvgRel	   *rel = cvg_rel(batch->relation);
	int			at = cvg_rights_column_index(batch->pass->column, rel);

	if (at < 0)
		return false;
	if (rel->has_holds)
		(void) cvg_holds_check(rel->rootid);
	batch->column = rel->columns[at];
	return ItemPointerGetBlockNumber(&batch->pass->next) <
		RelationGetNumberOfBlocks(batch->relation);
}

/* Run the next batch of a pass.  Returns false if there is none. */
static bool
run_batch(Pass *pass)
{
	Batch		batch = {pass, pass->view};
	CvgRightsView now;
	bool		found;

	cvg_sql_begin();
	batch.relation = try_table_open(pass->column->relid, RowExclusiveLock);
	PushActiveSnapshot(GetTransactionSnapshot());
	found = batch.relation != NULL && prepare_batch(&batch);
	if (found)
		visit_rows(&batch);
	PopActiveSnapshot();
	if (batch.relation != NULL)
		table_close(batch.relation, NoLock);

	/* with other members, another node may be the heir */
	now = batch.locked > 0 ? cvg_rights_view(pass->db) : pass->view;
	if (hash_of_members(&now) != hash_of_members(&pass->view))
		ereport(ERROR,
				(errcode(ERRCODE_T_R_SERIALIZATION_FAILURE),
				 errmsg("the members of the group have changed")));
	cvg_sql_end();
	return found;
}

/* A CvgAttemptFn that makes a pass. */
static void
move_in_column(void *arg)
{
	Pass	   *pass = arg;

	ItemPointerSet(&pass->next, 0, FirstOffsetNumber);
	while (run_batch(pass))
		CHECK_FOR_INTERRUPTS();
}

/* ----------------------------------------------------------------
 *		The worker
 * ----------------------------------------------------------------
 */

/* Tell the others this node's new wishes, remove its old ones, and put all into the view. */
static void
exchange_wishes(CvgDb *db, CvgRightsView *view)
{
	MemoryContext mcxt = CurrentMemoryContext;
	int			n;
	CvgShortage *wishes = cvg_wishes_take(db, &n);
	CvgStamp	oldest = cvg_believed_time(db) - WISH_US;
	List	   *rows;

	cvg_sql_begin();
	for (const CvgShortage *w = wishes; w < wishes + n; w++)
		(void) cvg_sql("INSERT INTO converge.wanted_rights VALUES ($1, $2, $3, $4, $5)"
					   " ON CONFLICT ON CONSTRAINT wanted_rights_pkey"
					   " DO UPDATE SET amount = $4, stamp = $5", "sslll",
					   cvg_slice_string(view->self), cvg_slice_string(w->counter.replica),
					   w->counter.stamp, w->amount, cvg_xactlog_stamp(db));

	/* those of a node that has gone are removed by the others */
	(void) cvg_sql("DELETE FROM converge.wanted_rights"
				   " WHERE stamp < CASE replica WHEN $1 THEN $2 ELSE $3 END", "sll",
				   cvg_slice_string(view->self), oldest, oldest - USECS_PER_HOUR);
	MemoryContextSwitchTo(mcxt);
	rows = cvg_trusted_rows("SELECT replica, stamp, counter_replica, counter_stamp, amount"
							" FROM converge.wanted_rights WHERE stamp >= $1 ORDER BY stamp", "l",
							oldest);
	view->wishes = wishes = palloc_array(CvgShortage, list_length(rows) + 1);
	foreach_ptr(CvgColumnText, row, rows)
		wishes[view->nwishes++] =
			(CvgShortage) {{cvg_slice_cstring(row[0]), pg_strtoint64(row[1])},
							{cvg_slice_cstring(row[2]), pg_strtoint64(row[3])},
							pg_strtoint64(row[4])};
	cvg_sql_end();
	MemoryContextSwitchTo(mcxt);
}

/* Have all members answered a poll, and is all that they had here? */
static bool
has_heard_all(CvgDb *db, CvgPoll poll)
{
	int64		applied[CVG_MAX_ORIGINS];
	const CvgOriginTable *origins;
	bool		has_all = true;

	LWLockAcquire(&db->lock, LW_SHARED);
	origins = cvg_db_origins(db);
	for (int i = 0; i < origins->n; i++)
		applied[i] = origins->slots[i].id == db->origin ? PG_INT64_MAX : origins->slots[i].seq;
	cvg_foreach_member(m, db)
	{
		CvgMemberReport report = {&m->heard, m->flags, m->progress};

		has_all &= !is_other_member(db, m) || cvg_poll_counts(poll, &report, applied, origins->n);
	}
	LWLockRelease(&db->lock);
	return has_all;
}

/* What the worker remembers between its rounds. */
typedef struct Mover
{
	uint64		members;		/* hash_of_members() when it polled them */
	CvgPoll		poll;
	bool		has_all;		/* they have answered, and all that they had is here */
	bool		has_inherited;	/* and it has read all columns since */
	bool		heeds_wishes;
	uint64		rows;			/* rows_version() when it last read the balanced ones; or 0 */
	int64		rests_until;	/* by cvg_boot_clock() */
	int64		busy_at;		/* likewise */
} Mover;

/*
 * Make a pass over each column that may have rights to move; false if one is unfinished.  The time
 * spent waiting for rows is added to *waited_us.
 */
static bool
move_in_columns(CvgDb *db, const CvgRightsView *view, List *columns, bool all, int64 *waited_us)
{
	MemoryContext mcxt = CurrentMemoryContext;
	bool		is_finished = true;

	foreach_ptr(CvgRightsColumn, column, columns)
	{
		Pass		pass = {db, *view, column};
		ErrorData  *error;

		if (!all && !column->is_balanced)
			continue;
		pass.view.balances = column->is_balanced;
		error = cvg_worker_attempt(move_in_column, &pass);
		MemoryContextSwitchTo(mcxt);
		if (error != NULL)
			note_failure(&pass, error);
		is_finished &= !pass.is_unfinished;
		*waited_us += pass.waited_us;
	}
	return is_finished;
}

/* Do what is due. */
static void
run_round(CvgDb *db, Mover *mover)
{
	CvgRightsView view = cvg_rights_view(db);
	int64		began = cvg_boot_clock();
	uint64		rows = rows_version(db);
	int64		waited_us = 0;
	bool		inherits;
	Work		work;

	if (hash_of_members(&view) != mover->members)
		*mover = (Mover) {hash_of_members(&view), cvg_ask(db), .has_inherited = !is_heir(&view),
			.busy_at = began};
	mover->has_all |= has_heard_all(db, mover->poll);
	view.has_all = mover->has_all;
	view.all_in_touch = all_are_in_touch(db);
	inherits = view.has_all && !mover->has_inherited;
	if (began < mover->rests_until || (!inherits && rows == mover->rows && !cvg_wishes_wait(db)))
		return;
	work = find_work(db);
	mover->rows = rows;
	mover->heeds_wishes = work.heeds_wishes;
	if (!work.takes_writes || (!inherits && !work.heeds_wishes))
		return;
	if (work.heeds_wishes)
		exchange_wishes(db, &view);
	if (move_in_columns(db, &view, work.columns, inherits, &waited_us))
		mover->has_inherited |= inherits;
	else
		mover->rows = 0;
	mover->busy_at = cvg_boot_clock();
	mover->rests_until = mover->busy_at +
		Min((mover->busy_at - began - waited_us) * REST_FACTOR, IDLE_MS * INT64CONST(500));
}

void
cvg_rights_worker_main(Datum arg)
{
	MemoryContext mcxt = AllocSetContextCreate(TopMemoryContext, "pg_converge rights worker",
											   ALLOCSET_DEFAULT_SIZES);
	Mover		mover = {0};
	int64		ends_at = cvg_boot_clock() + LAST_INHERIT_MS * INT64CONST(1000);
	CvgDb	   *db;

	cvg_worker_start(DatumGetObjectId(arg));
	cvg_worker_session(false);
	cvg_worker_set("lock_timeout", LOCK_TIMEOUT);
	cvg_sql_begin();
	db = cvg_db();
	cvg_sql_end();
	do
	{
		MemoryContextSwitchTo(mcxt);
		run_round(db, &mover);
		MemoryContextSwitchTo(TopMemoryContext);
		MemoryContextReset(mcxt);
		(void) cvg_wait_latch(LOOK_MS, CVG_WAIT_SYNC);
	} while ((mover.heeds_wishes || !mover.has_inherited) && cvg_boot_clock() < ends_at &&
			 cvg_boot_clock() - mover.busy_at < IDLE_MS * INT64CONST(1000));
}
