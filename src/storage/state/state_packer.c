/*-------------------------------------------------------------------------
 *
 * state_packer.c
 *	  Packing row states in the background.
 *
 * The manager merges two things into the lowest layer of packs (state_packs.c): the packs of the
 * higher layers, within seconds, and the single states that are older than
 * converge.pack_states_after.  Each has its own *sweep*, a pass over all relations.  A sweep
 * consists of *steps*: short transactions for a range of one relation's hashes.  A step looks only
 * at bytes, so no user's code runs.
 *
 * Concurrency.  A step changes where states are stored, and not what a search finds.
 *	- For each hash it takes all that its snapshot sees in the higher layers, or nothing.  What it
 *	  does not see is newer, and stays in front.
 *	- It takes a row of converge.states only if it can delete it at once.  A writer that comes
 *	  later waits for the commit, and looks again.
 *	- It has the lock on packs, so nobody chooses a layer meanwhile.  It leaves a range alone in
 *	  which a pack of the lowest layer is not committed yet.
 *	- Its lock on the relation keeps out those who delete all states of it.
 *	- It waits for no transaction, so it is in no deadlock.
 * Older snapshots, those of standbys included, go on seeing the states where they were.
 *
 * Sweeps.  A sweep visits only the relations whose *watch*, a change counter in shared memory
 * (state_watch.h), has advanced, or in which the last sweep has left something for later.  So an
 * idle database is not read.
 *
 * Crash.  Steps commit asynchronously, because losing a step loses no state.  Sweeps start again
 * after a crash.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/heapam.h"
#include "access/table.h"
#include "access/xact.h"
#include "node/backend/worker_xact.h"
#include "node/catalog/replicated.h"
#include "node/guc.h"
#include "node/sql/sql.h"
#include "storage/lmgr.h"
#include "storage/state/state_packer.h"
#include "storage/state/state_packs.h"
#include "storage/state/state_singles.h"
#include "storage/state/state_watch.h"
#include "storage/state/states.h"
#include "utils/lsyscache.h"
#include "utils/snapmgr.h"

/*
 * Limits of one step: single states read, packs read from each higher layer, and packs rewritten.
 */
#define STEP_SINGLES		2000
#define STEP_PACKS			16
#define STEP_REWRITES		128

/*
 * It is worth rewriting this many bytes of a pack to save one single state, which takes about 120.
 */
#define BYTES_PER_SINGLE	600

/* Each of the two sweeps works for this long in one call. */
#define BUDGET_US			(150 * 1000)

/* Time between sweeps of the higher layers, unless converge.pack_states_after is less. */
#define LAYERS_INTERVAL_S	5

/* A state that is to go into the lowest layer. */
typedef struct IncomingState
{
	CvgPackRow	row;
	int			order;			/* of two with one hash, the lower is newer */
	struct UpperPack *pack;			/* the higher pack that it is in, or NULL for a single state */
	int			index;			/* its position in that pack */
	ItemPointerData tid;		/* of a single state */
} IncomingState;

/* A pack of a higher layer. */
typedef struct UpperPack
{
	CvgPackHead head;
	CvgPackRow *rows;			/* "bytes" is NULL in those that were moved down */
	int			ntaken;			/* number of those */
} UpperPack;

/* The work of one step. */
typedef struct Step
{
	Oid			relid;
	int64		from;			/* first hash of the range */
	int64		until;			/* last hash; lowered when a limit is reached */
	TransactionId cold;			/* single states older than this are packed; invalid: none */
	MemoryContext mcxt;
	Relation	singles;		/* converge.states */
	CvgPackCursor *packs;		/* sees uncommitted packs too */
	List	   *uppers;			/* the UpperPacks that were read */
	IncomingState   *incoming;	/* the states to move down, n of them */
	int			n;
	int			max;
	int			nread;			/* single states read so far */
	int64		last_read;		/* hash of the last of them */
	bool		left;			/* was anything left for a later sweep? */
} Step;

/* ----------------------------------------------------------------
 *		Reading
 * ----------------------------------------------------------------
 */

/*
 * Read the packs of all higher layers from step->from on, newest layer first.  If a layer has too
 * many, shorten the step's range.
 */
static void
read_upper_layers(Step *step, Snapshot snapshot)
{
	CvgPackCursor *c = cvg_pack_cursor_open(step->relid, snapshot, AccessShareLock);
	CvgPackHead top = {.layer = CVG_STATE_LAYERS};

	while (cvg_pack_cursor_last(c, top.layer - 1, &top) && top.layer > 0)
	{
		CvgPackHead head;

		cvg_pack_cursor_seek(c, top.layer, step->from);
		for (int n = 1; cvg_pack_cursor_next(c, &head) && head.first <= step->until; n++)
		{
			UpperPack	   *upper = palloc(sizeof(UpperPack));

			*upper = (UpperPack) {head, cvg_pack_cursor_rows(c, &head)};
			step->uppers = lappend(step->uppers, upper);
			if (n == STEP_PACKS)
				step->until = Min(step->until, head.last);
		}
	}
	cvg_pack_cursor_close(c);
}

/* Add a state to those that the step moves down.  Newer states must be added first. */
static void
add_incoming(Step *step, IncomingState in)
{
	in.order = step->n;
	*CVG_PUSH(step->incoming, step->n, step->max) = in;
}

/*
 * Add a single state to the Step in "arg", if it is old enough and can be packed.  Returns false at
 * the end of the step's range, which is shortened after STEP_SINGLES states, but never within one
 * hash.
 */
static bool
read_single(const CvgSingle *single, void *arg)
{
	Step	   *step = arg;
	Size		len = single->key.len + single->state.len;
	MemoryContext old;
	uint8	   *bytes;

	if (step->nread++ >= STEP_SINGLES && single->keyhash > step->last_read)
		step->until = Min(step->until, step->last_read);
	if (single->keyhash > step->until)
		return false;
	step->last_read = single->keyhash;

	/* a pack can hold neither a long state, nor the marker of a live row without a state */
	if (len > CVG_MAX_PACKED_BYTES || (single->state.len == 0 && !single->deleted))
		return true;
	if (!TransactionIdPrecedes(single->xmin, step->cold))
	{
		step->left = true;
		return true;
	}
	old = MemoryContextSwitchTo(step->mcxt);
	bytes = memcpy(palloc(len), single->key.data, single->key.len);
	if (single->state.len > 0)
		memcpy(bytes + single->key.len, single->state.data, single->state.len);
	add_incoming(step,
				 (IncomingState) {{single->keyhash, bytes, single->key.len, single->state.len},
							 .tid = single->tid});
	MemoryContextSwitchTo(old);
	return true;
}

/* Compare IncomingStates for qsort(): by hash, and then newest first. */
static int
compare_incoming(const void *a, const void *b)
{
	const IncomingState *x = a;
	const IncomingState *y = b;

	if (x->row.keyhash != y->row.keyhash)
		return x->row.keyhash < y->row.keyhash ? -1 : 1;
	return x->order - y->order;
}

/* Collect all states that the step is to move down, as of one snapshot, and sort them. */
static void
read_incoming(Step *step)
{
	Snapshot	snapshot = RegisterSnapshot(GetLatestSnapshot());

	read_upper_layers(step, snapshot);
	if (TransactionIdIsValid(step->cold))
		(void) cvg_singles_each(step->relid, step->from, snapshot, read_single, step);
	UnregisterSnapshot(snapshot);
	foreach_ptr(UpperPack, upper, step->uppers)
	{
		for (int i = 0; i < upper->head.nrows; i++)
		{
			if (upper->rows[i].keyhash >= step->from && upper->rows[i].keyhash <= step->until)
				add_incoming(step, (IncomingState) {upper->rows[i],.pack = upper,.index = i});
		}
	}
	if (step->n > 1)
		qsort(step->incoming, step->n, sizeof(IncomingState), compare_incoming);
}

/* ----------------------------------------------------------------
 *		Merging
 * ----------------------------------------------------------------
 */

/*
 * Remove a state from its present place: delete a single state without waiting, or mark the row in
 * its higher pack.  Returns false if a writer has changed the single state first.
 */
static bool
remove_from_source(Step *step, IncomingState *in)
{
	TM_FailureData failure;
	UpperPack	   *upper = in->pack;

	if (upper == NULL)
		return cvg_heap_try_delete(step->singles, &in->tid, GetCurrentCommandId(true), &failure) ==
			TM_Ok;
	upper->rows[in->index].bytes = NULL;
	upper->ntaken++;
	return true;
}

/*
 * Replace a pack of the lowest layer by packs that also have these n states.  If there is no such
 * pack yet, base->nrows is 0.
 */
static void
rewrite_base_pack(Step *step, const CvgPackHead *base, IncomingState *incoming, int n)
{
	CvgPackRow *old = base->nrows > 0 ? cvg_pack_cursor_rows(step->packs, base) : NULL;
	CvgPackRow *rows = palloc(sizeof(CvgPackRow) * (base->nrows + n));
	int			nold = 0;
	int			count = 0;

	Assert(n > 0 && !TransactionIdIsValid(base->writer));

	/* tell concurrent searches, which must start over if this transaction commits meanwhile */
	cvg_packer_begins(step->relid);

	/* merge by hash; incoming states come before old ones of the same hash, as they are newer */
	for (IncomingState *in = incoming; in < incoming + n; in++)
	{
		while (nold < base->nrows && old[nold].keyhash < in->row.keyhash)
			rows[count++] = old[nold++];
		if (remove_from_source(step, in))
			rows[count++] = in->row;
		else
			step->left = true;
	}
	while (nold < base->nrows)
		rows[count++] = old[nold++];
	if (base->nrows > 0)
		cvg_pack_cursor_delete(step->packs, base);

	/* pruning drops the older states of each key, and markers of deleted rows that hide nothing */
	cvg_pack_cursor_insert(step->packs, 0, rows, cvg_pack_rows_prune(rows, count));
	CommandCounterIncrement();
}

/*
 * Find the pack of the lowest layer that a hash belongs to: the first that ends at or after it, or
 * else the last.  Returns the highest hash that belongs to it.
 */
static int64
find_base(Step *step, int64 keyhash, CvgPackHead *base)
{
	cvg_pack_cursor_seek(step->packs, 0, keyhash);
	if (cvg_pack_cursor_next(step->packs, base))
		return base->last;
	if (!cvg_pack_cursor_last(step->packs, 0, base))
		*base = (CvgPackHead) {0};
	return PG_INT64_MAX;
}

/*
 * Merge the sorted states into the lowest layer, one pack at a time.  A pack is skipped if it is
 * not committed, or if it would get only a few single states.  After STEP_REWRITES packs, the
 * step's range is shortened.
 */
static void
merge_incoming(Step *step)
{
	int			rewrites = 0;

	for (int i = 0, end; i < step->n; i = end)
	{
		CvgPackHead base;
		int64		last = find_base(step, step->incoming[i].row.keyhash, &base);
		bool		has_packed = false;

		for (end = i; end < step->n && step->incoming[end].row.keyhash <= last; end++)
			has_packed |= step->incoming[end].pack != NULL;
		if (TransactionIdIsValid(base.writer))
			step->left = true;
		else if (has_packed || (Size) (end - i) * BYTES_PER_SINGLE >= base.size)
		{
			rewrite_base_pack(step, &base, &step->incoming[i], end - i);
			if (++rewrites < STEP_REWRITES)
				continue;
			step->until = Min(step->until, last);
			return;
		}
	}
}

/* Rewrite a higher pack, in its layer, without the states that were moved down. */
static void
shrink_upper(Step *step, UpperPack *upper)
{
	int			n = 0;

	if (upper->ntaken == 0)
		return;
	for (int i = 0; i < upper->head.nrows; i++)
	{
		if (upper->rows[i].bytes != NULL)
			upper->rows[n++] = upper->rows[i];
	}
	cvg_pack_cursor_delete(step->packs, &upper->head);
	cvg_pack_cursor_insert(step->packs, upper->head.layer, upper->rows, n);
}

/*
 * Run one step from step->from on, and set step->until and step->left.  Does nothing if the locks
 * are not free.  A table that was restored from a dump is skipped until it is replicated, because
 * its hashes may be wrong until then.
 */
static void
run_step(Step *step)
{
	Assert(IsTransactionState());
	step->until = PG_INT64_MAX;
	step->left = !ConditionalLockRelationOid(step->relid, RowExclusiveLock);
	if (step->left || get_rel_name(step->relid) == NULL ||
		!OidIsValid(cvg_registered_root(step->relid)) || !cvg_states_outside(step->relid, NULL))
		return;

	/* these may wait, so they come before the lock that writers wait for */
	step->singles = table_open(cvg_singles_table(), RowExclusiveLock);
	LockRelationOid(cvg_singles_index(), RowExclusiveLock);
	step->packs = cvg_pack_cursor_open(step->relid, NULL, RowExclusiveLock);
	step->left = !cvg_state_packs_lock(step->relid, false);
	if (!step->left)
	{
		step->mcxt = CurrentMemoryContext;
		read_incoming(step);
		merge_incoming(step);
		foreach_ptr(UpperPack, upper, step->uppers)
			shrink_upper(step, upper);
	}
	cvg_pack_cursor_close(step->packs);
	table_close(step->singles, NoLock);
}

/* ----------------------------------------------------------------
 *		Sweeps
 * ----------------------------------------------------------------
 */

/* What a sweep knows of the relations that share a watch. */
typedef struct WatchStatus
{
	uint64		changes;		/* the watch's counter at the last look */
	TransactionId writers;		/* the transactions that made these changes are older; invalid
								 * before the first look */
	bool		clean;			/* nothing is to be done until the next change */
	bool		due;			/* the running sweep visits these relations */
} WatchStatus;

/* The state of one of the two sweeps, which lasts across calls. */
typedef struct Sweep
{
	CvgStateStore store;		/* whether it is for single states or for higher layers */
	WatchStatus		watched[CVG_STATE_WATCHES];
	int64		began;			/* when it last began, by cvg_boot_clock() */
	TransactionId next_xid;		/* the next transaction id at that time */
	TransactionId cold;			/* next_xid of the previous sweep, if it packs single states */
	bool		running;
	Oid			relid;			/* the current relation */
	bool		finished;		/* is that relation done? */
	int64		from;			/* otherwise the hash at which its next step begins */
} Sweep;

static Sweep sweeps[] = {{CVG_PACKED_STATES}, {CVG_SINGLE_STATES}};

/*
 * Begin a sweep by finding out which watches are due.  Sets sweep->running if any is.  The first
 * sweep for single states only records the next transaction id, by which the second one tells old
 * from new.
 */
static void
begin_sweep(Sweep *sweep, int64 now)
{
	TransactionId oldest;

	Assert(!sweep->running);
	cvg_worker_begin();
	oldest = GetTransactionSnapshot()->xmin;
	cvg_worker_commit();
	sweep->cold = sweep->store == CVG_SINGLE_STATES ? sweep->next_xid : InvalidTransactionId;
	sweep->next_xid = ReadNextTransactionId();
	sweep->began = now;
	if (sweep->store == CVG_SINGLE_STATES && !TransactionIdIsValid(sweep->cold))
		return;
	for (int i = 0; i < CVG_STATE_WATCHES; i++)
	{
		WatchStatus    *w = &sweep->watched[i];
		uint64		changes = cvg_state_changes(i, sweep->store);

		if (changes != w->changes || !TransactionIdIsValid(w->writers))
			*w = (WatchStatus) {changes, ReadNextTransactionId()};
		w->due = !w->clean;

		/* this sweep sees all counted changes only if their writers have ended */
		w->clean = w->clean || TransactionIdPrecedesOrEquals(w->writers, oldest);
		sweep->running |= w->due;
	}
	sweep->relid = InvalidOid;
	sweep->finished = true;
}

/* Advance a sweep to the next relation that is due.  Returns false if there is none. */
static bool
next_relation(Sweep *sweep)
{
	do
		sweep->relid = sweep->store == CVG_SINGLE_STATES ?
			cvg_singles_next_relid(sweep->relid) :
			cvg_state_packs_next_relid(sweep->relid);
	while (OidIsValid(sweep->relid) && !sweep->watched[cvg_state_watch_of(sweep->relid)].due);
	sweep->from = PG_INT64_MIN;
	return OidIsValid(sweep->relid);
}

/* Run the next step of a sweep in a transaction of its own, or end the sweep. */
static void
continue_sweep(Sweep *sweep)
{
	Assert(sweep->running);
	cvg_sql_begin();
	sweep->running = !sweep->finished || next_relation(sweep);
	if (sweep->running)
	{
		WatchStatus    *w = &sweep->watched[cvg_state_watch_of(sweep->relid)];
		Step		step = {sweep->relid, sweep->from,.cold = sweep->cold};
		bool		clean = w->clean;

		/* after an error, the other relations have their turn */
		sweep->finished = true;
		w->clean = false;
		(void) cvg_sql("SET LOCAL synchronous_commit = off", "");
		run_step(&step);
		w->clean = clean && !step.left;
		sweep->finished = step.until == PG_INT64_MAX;
		sweep->from = sweep->finished ? PG_INT64_MIN : step.until + 1;
	}
	cvg_sql_end();
}

void
cvg_pack_states(CvgDb *db)
{
	Assert(!IsTransactionState());
	for (int i = 0; i < lengthof(sweeps) && cvg_pack_states_after_s >= 0; i++)
	{
		Sweep	   *sweep = &sweeps[i];
		int64		now = cvg_boot_clock();
		int64		interval = sweep->store == CVG_SINGLE_STATES ?
			cvg_pack_states_after_s :
			Min(cvg_pack_states_after_s, LAYERS_INTERVAL_S);

		if (!sweep->running &&
			(sweep->began == 0 || now - sweep->began >= interval * USECS_PER_SEC))
			begin_sweep(sweep, now);
		while (sweep->running && cvg_boot_clock() - now < BUDGET_US)
		{
			CHECK_FOR_INTERRUPTS();
			continue_sweep(sweep);
		}
	}
}
