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
 * It changes a counter by an UPDATE as the table's owner, without the user's triggers.  It waits
 * for a row only while it has locked no other, so it causes no deadlock.
 *
 * This file owns the table converge.wanted_rights, in which the nodes tell each other their wishes.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/table.h"
#include "group/members/rights_view.h"
#include "group/worker/workers.h"
#include "node/backend/relcache_watch.h"
#include "node/backend/replica_role.h"
#include "node/backend/wait_event.h"
#include "node/catalog/roster.h"
#include "node/catalog/versions.h"
#include "node/peer/worker_main.h"
#include "node/shmem/join_state.h"
#include "node/shmem/latency_stats.h"
#include "node/shmem/member_slots.h"
#include "node/shmem/origin_slots.h"
#include "node/shmem/own_commits.h"
#include "node/shmem/report_requests.h"
#include "node/shmem/rights_wishes.h"
#include "node/sql/sql.h"
#include "node/sql/try_catch.h"
#include "replication/reports/reports.h"
#include "storage/bufmgr.h"
#include "storage/ipc.h"
#include "storage/log/attach.h"
#include "storage/log/xactlog.h"
#include "storage/table/relinfo.h"
#include "types/crdt_type.h"
#include "utils/builtins.h"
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

/* A table is read in ranges of this many blocks, each of which is tried this often. */
#define RANGE_BLOCKS	128
#define RANGE_TRIES		10

static BackgroundWorkerHandle *worker = NULL;	/* in the manager */
static const CvgRightsView *moving = NULL;	/* in the worker, while it updates a column */

/* Return a number that grows whenever replicated rows are written or applied. */
static uint64
rows_version(CvgDb *db)
{
	return cvg_committed_seq(db) + cvg_progress_version(db);
}

/* Return a hash of who the members are, and of which removed ones are settled. */
static uint64
hash_of_members(const CvgRightsView *view)
{
	uint64		hash = cvg_hash_string(cvg_slice_string(view->self));

	for (const CvgMember *m = view->members; m < view->members + view->nmembers; m++)
		hash += cvg_hash_string(cvg_slice_string(m->report.replica_id)) *
			((m->report.flags & CVG_REPORT_FORGOTTEN) == 0 ? 1 :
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

/* Is one of these columns balanced? */
static bool
any_is_balanced(List *columns)
{
	foreach_ptr(CvgRightsColumn, column, columns)
	{
		if (column->is_balanced)
			return true;
	}
	return false;
}

/* Return the columns whose rights this node may move now, in the current memory context. */
static List *
movable_columns(CvgDb *db, bool *takes_writes)
{
	MemoryContext mcxt = CurrentMemoryContext;
	List	   *columns = NIL;

	cvg_sql_begin();
	MemoryContextSwitchTo(mcxt);
	*takes_writes = cvg_join_state(db) == CVG_JOIN_NONE && cvg_takes_writes(db);
	if (cvg_installed(CVG_CAP_MOVING_RIGHTS))
		columns = cvg_rights_columns();
	cvg_sql_end();
	MemoryContextSwitchTo(mcxt);
	return columns;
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
	List	   *columns;
	bool		is_due;
	bool		takes_writes;
	pid_t		pid;

	if (relations == without_columns ||
		(worker != NULL && GetBackgroundWorkerPid(worker, &pid) != BGWH_STOPPED))
		return;
	view = cvg_rights_view(db);
	members = hash_of_members(&view) + all_are_in_touch(db);
	is_due = members != members_seen || cvg_has_passed(ran_at, GetCurrentTimestamp(), pause_ms);
	if (!is_due && rows_version(db) == rows_seen && !cvg_wishes_wait(db))
		return;
	columns = movable_columns(db, &takes_writes);
	without_columns = columns == NIL ? relations : 0;
	if (columns == NIL || !takes_writes)
		return;
	if (worker != NULL)
		pfree(worker);
	worker = NULL;
	if (!any_is_balanced(columns))
		(void) cvg_wishes_take(db, &(int) {0});
	if (ran_at == 0)
		before_shmem_exit(stop_worker, (Datum) 0);
	if (is_due)
		ran_at = GetCurrentTimestamp();
	if ((any_is_balanced(columns) || (is_due && is_heir(&view))) &&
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

CVG_FUNCTION(has_rights_to_move)
{
	PG_RETURN_BOOL(moving != NULL &&
				   cvg_rights_next_move(moving, PG_GETARG_CVG_SLICE(0), &(CvgRightsMove) {0}));
}

CVG_FUNCTION(move_rights)
{
	CvgSlice	counter = PG_GETARG_CVG_SLICE(0);
	CvgRightsMove move;

	/* a counter lists only so many updates of a node, which must include those of one write */
	for (int i = 0; i < CVG_CRDT_RECENT / 2 && moving != NULL &&
		 cvg_rights_next_move(moving, counter, &move); i++)
	{
		CvgDot		dot = cvg_draw_dots(counter, 1);
		CvgBuf		out = cvg_new_buf();

		cvg_crdt_check_status(cvg_slice_eq(move.to, dot.replica) ?
							  cvg_bcounter_inherit(counter, move.from, dot, &out) :
							  cvg_bcounter_transfer(counter, dot, move.to, move.amount, &out),
							  counter);
		counter = cvg_buf_slice(&out);
	}
	return cvg_varlena_copy(counter);
}

/* One pass over a column. */
typedef struct Pass
{
	CvgDb	   *db;
	CvgRightsView view;
	const CvgRightsColumn *column;
	BlockNumber block;			/* the first of the current range */
	BlockNumber nblocks;
	bool		is_unfinished;
} Pass;

/*
 * Lock rows of the current range that have rights to move, and update them; returns their number.
 */
static uint64
update_rows(Pass *pass, const char *locking)
{
	const char *table = cvg_qualified_name(pass->column->relid);
	const char *name = quote_identifier(pass->column->name);

	(void) cvg_sql(psprintf("SELECT array_agg(ctid) FROM (SELECT ctid FROM ONLY %s"
							" WHERE ctid >= '(%u,0)' AND ctid < '(%u,0)'"
							" AND converge_internal.has_rights_to_move(%s) %s) r",
							table, pass->block, pass->block + RANGE_BLOCKS, name, locking), "");
	if (cvg_sql_text(0, 1) == NULL)
		return 0;
	return cvg_sql(psprintf("UPDATE ONLY %s SET %s = converge_internal.move_rights(%s)"
							" WHERE ctid = ANY ($1::tid[])", table, name, name),
				   "s", cvg_sql_text(0, 1));
}

/* In a transaction, move rights in the current range.  Returns false if there were none to move. */
static bool
move_in_range(Pass *pass)
{
	Relation	relation;
	CvgAsOwner	outer;
	CvgRightsView now;
	bool		found = false;

	cvg_sql_begin();
	relation = try_table_open(pass->column->relid, RowExclusiveLock);
	pass->nblocks = relation != NULL ? RelationGetNumberOfBlocks(relation) : 0;
	if (pass->block < pass->nblocks)
	{
		outer = cvg_as_owner_of(relation, CVG_ALL_SETTINGS);
		found = update_rows(pass, "LIMIT 1 FOR NO KEY UPDATE") > 0;
		if (found)
			(void) update_rows(pass, "FOR NO KEY UPDATE SKIP LOCKED");
		cvg_as_owner_end(&outer);
	}
	if (relation != NULL)
		table_close(relation, NoLock);

	/* with other members, another node may be the heir */
	now = found ? cvg_rights_view(pass->db) : pass->view;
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

	for (pass->block = 0; pass->block == 0 || pass->block < pass->nblocks;
		 pass->block += RANGE_BLOCKS)
	{
		int			tries = 0;

		while (tries < RANGE_TRIES && move_in_range(pass))
			tries++;
		pass->is_unfinished |= tries == RANGE_TRIES;
	}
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
	CvgWish    *wishes = cvg_wishes_take(db, &n);
	CvgStamp	oldest = GetCurrentTimestamp() - WISH_US;
	List	   *rows;

	cvg_sql_begin();
	for (const CvgWish *w = wishes; w < wishes + n; w++)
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
	view->wishes = wishes = palloc_array(CvgWish, list_length(rows) + 1);
	foreach_ptr(CvgColumnText, row, rows)
		wishes[view->nwishes++] = (CvgWish) {{cvg_slice_cstring(row[0]), pg_strtoint64(row[1])},
			{cvg_slice_cstring(row[2]), pg_strtoint64(row[3])}, pg_strtoint64(row[4])};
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
	bool		balances;
	uint64		rows;			/* rows_version() when it last read the balanced ones; or 0 */
	int64		rests_until;	/* by cvg_boot_clock() */
	int64		busy_at;		/* likewise */
} Mover;

/* Make a pass over each column that may have rights to move; false if one is unfinished. */
static bool
move_in_columns(CvgDb *db, const CvgRightsView *view, List *columns, bool all)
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
		moving = &pass.view;
		error = cvg_worker_attempt(move_in_column, &pass);
		moving = NULL;
		MemoryContextSwitchTo(mcxt);
		if (error != NULL && error->sqlerrcode != ERRCODE_LOCK_NOT_AVAILABLE &&
			ERRCODE_TO_CATEGORY(error->sqlerrcode) != ERRCODE_TRANSACTION_ROLLBACK)
			ereport(LOG,
					(errcode(error->sqlerrcode),
					 errmsg("could not move the rights in column \"%s\": %s", column->name,
							error->message)));
		else
			is_finished &= error == NULL && !pass.is_unfinished;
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
	bool		takes_writes;
	bool		inherits;
	List	   *columns;

	if (hash_of_members(&view) != mover->members)
		*mover = (Mover) {hash_of_members(&view), cvg_ask(db), .has_inherited = !is_heir(&view),
			.busy_at = began};
	mover->has_all |= has_heard_all(db, mover->poll);
	view.has_all = mover->has_all;
	view.all_in_touch = all_are_in_touch(db);
	inherits = view.has_all && !mover->has_inherited;
	if (began < mover->rests_until || (!inherits && rows == mover->rows && !cvg_wishes_wait(db)))
		return;
	columns = movable_columns(db, &takes_writes);
	mover->rows = rows;
	mover->balances = any_is_balanced(columns);
	if (!takes_writes || (!inherits && !mover->balances))
		return;
	if (mover->balances)
		exchange_wishes(db, &view);
	if (move_in_columns(db, &view, columns, inherits))
		mover->has_inherited |= inherits;
	else
		mover->rows = 0;
	mover->busy_at = cvg_boot_clock();
	mover->rests_until = mover->busy_at +
		Min((mover->busy_at - began) * REST_FACTOR, IDLE_MS * INT64CONST(500));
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
	cvg_worker_skips_triggers();
	cvg_worker_set("lock_timeout", "1s");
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
	} while ((mover.balances || !mover.has_inherited) && cvg_boot_clock() < ends_at &&
			 cvg_boot_clock() - mover.busy_at < IDLE_MS * INT64CONST(1000));
}
