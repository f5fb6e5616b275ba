/*-------------------------------------------------------------------------
 *
 * ownlog.c
 *	  Our own part of the change log: entries in order, without an index.
 *
 * An index on the log would be written to by every transaction: two fifths
 * of the cost of an entry, and a third of its WAL.  Entries of other origins
 * have one (changelog.c); ours do without, because we decide ourselves where
 * each goes.
 *
 * Order.  With its seq a transaction gets its place: a block of the current
 * segment, and room in it.  Both are given out under commit_lock, so seqs
 * ascend from block to block; within a block they may be in any order.  A new
 * incarnation of the node has a larger origin id than all before, so
 * (origin, seq) ascends from block to block over incarnations too.  A reader
 * finds an entry by a binary search over blocks, and reads on from there.
 *
 * Only tuples that the reader's snapshot sees count for the order.  Others may
 * break it: a seq whose transaction was cut off by a crash is taken again, in
 * a later block, while its first tuple is still there, aborted.  A block
 * without any visible tuple says nothing and is stepped over.
 *
 * Room is counted, not looked up: nothing else inserts into these tables, and
 * after a restart, or when the table has got a new file (TRUNCATE, VACUUM
 * FULL), counting begins with a block of its own.  VACUUM makes more room than
 * we know of, which is harmless; it truncates only on request (vacuum_truncate),
 * and then all processes forget their target block and look at the size again.  An
 * UPDATE would move a tuple out of order: nobody does, and identity.c, which
 * gives entries to another incarnation, moves them to a segment with an index.
 *
 * Whoever copies the table row by row must keep the order, and schema/ddl/protect.c sees
 * to that.  0.1.0 did not: its VACUUM FULL could begin in the middle.  Such a
 * table is read as a whole and sorted, until the update of the extension has
 * moved its entries.
 *
 * A transaction that fails after its reservation leaves a gap of room, or a
 * dead tuple; both go with the segment.  The block given out may not exist
 * yet: whoever comes first extends the table, under the extension lock.  That takes long
 * where there are many sessions, for all whose entries go there have to wait, so a block that is
 * begun while few are left has more of them made.
 *
 * Crash: a block that was added and not written to is all zeros, or gone.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/heapam.h"
#include "access/hio.h"
#include "access/htup_details.h"
#include "access/table.h"
#include "access/xact.h"
#include "node/backend/snapshot.h"
#include "node/catalog/log_tables.h"
#include "node/catalog/meta.h"
#include "node/shmem/own_commits.h"
#include "storage/bufmgr.h"
#include "storage/lmgr.h"
#include "storage/log/ownlog.h"
#include "utils/rel.h"
#include "utils/snapmgr.h"

/* Where the next own entry goes; under CvgDb.commit_lock. */
typedef struct InsertPosition
{
	Oid			file;			/* file number of the table, 0 = begin anew */
	uint32		block;			/* block that is being filled */
	uint32		blocks;			/* number of blocks that exist */
	uint32		room;			/* bytes that are left in that block */
	int32		segment;		/* of the latest place, -1: none was given yet ... */
	int64		since;			/* ... nor has it been another since this own seq */
} InsertPosition;

static void
reset_position(void *state)
{
	((InsertPosition *) state)->segment = -1;
}

CvgDbArea	cvg_ownlog_area = {"pg_converge own log", sizeof(InsertPosition), 0, reset_position};

static inline InsertPosition *
position(CvgDb *db)
{
	Assert(LWLockHeldByMe(&db->commit_lock));
	return cvg_db_area(&cvg_ownlog_area, db);
}

void
cvg_ownlog_forget_segment(CvgDb *db)
{
	position(db)->segment = -1;
}

/* What a page offers to tuples and their line pointers. */
#define PAGE_ROOM			(BLCKSZ - SizeOfPageHeaderData)

/* A tuple whose body was moved out of line is smaller than this. */
#define TOASTED_TUPLE_SIZE	160

/* Blocks that are added ahead of entries: one for so many that there are, and at most so many. */
#define BLOCKS_PER_AHEAD	16
#define AHEAD_MAX			64

/* So many blocks are looked at to see whether a table is in order. */
#define ORDER_PROBES		64

/* Where an entry stands in the order of blocks. */
typedef struct OwnKey
{
	int32		origin;
	int64		seq;
} OwnKey;

typedef struct OwnItem
{
	int64		seq;
	HeapTuple	tuple;
} OwnItem;

struct CvgOwnScan
{
	Relation	rel;
	Snapshot	snapshot;
	int32		origin;
	int64		from;
	int64		until;
	BlockNumber next_block;
	BlockNumber nblocks;		/* 0 once all that is wanted was read */
	bool		all;			/* out of order: all is read, then sorted */
	int			nitems;			/* of the block read last */
	int			next_item;
	OwnItem    *items;
	MemoryContext mcxt;			/* of the items' tuples */
};

/* ----------------------------------------------------------------
 *		Writing
 * ----------------------------------------------------------------
 */

void
cvg_ownlog_open(CvgDb *db, CvgOwnPlace *place)
{
	place->segment = cvg_current_segment(db);
	place->rel = cvg_log_open(place->segment, true, RowExclusiveLock);
	place->existing = InvalidBlockNumber;
	if (((InsertPosition *) cvg_db_area(&cvg_ownlog_area, db))->file != CVG_FILE_NUMBER(place->rel) ||
		RelationGetTargetBlock(place->rel) == InvalidBlockNumber)
		place->existing = RelationGetNumberOfBlocks(place->rel);
}

/* Bytes that an entry takes of a page. */
static uint32
entry_room(Size body_len, bool spilled)
{
	/* seq, stamp and origin; spill, which is aligned */
	Size		size = MAXALIGN(SizeofHeapTupleHeader + BITMAPLEN(CVG_LOG_COLUMNS)) +
		(spilled ? 4 : 2) * sizeof(int64) + (spilled ? 0 : sizeof(int32)) +
		(body_len + VARHDRSZ_SHORT <= VARATT_SHORT_MAX ? VARHDRSZ_SHORT : VARHDRSZ) + body_len;

	/* the server moves a body out of line when the tuple does not fit a page */
	if (MAXALIGN(size) > MaxHeapTupleSize)
		size = TOASTED_TUPLE_SIZE;
	return MAXALIGN(size) + sizeof(ItemIdData);
}

static inline BlockNumber
blocks_ahead(BlockNumber nblocks)
{
	return Min(nblocks / BLOCKS_PER_AHEAD, AHEAD_MAX);
}

bool
cvg_ownlog_reserve(CvgDb *db, CvgOwnPlace *place, Size body_len, bool spilled)
{
	uint32		room = entry_room(body_len, spilled);
	bool		begins = false;

	if (place->segment != cvg_current_segment(db))
		return false;
	if (position(db)->file != CVG_FILE_NUMBER(place->rel))
	{
		if (place->existing == InvalidBlockNumber)
			return false;
		position(db)->file = CVG_FILE_NUMBER(place->rel);
		position(db)->block = place->existing;
		position(db)->blocks = place->existing;
		position(db)->room = PAGE_ROOM;
	}
	position(db)->blocks = Min(position(db)->blocks, place->existing);
	if (position(db)->room < room)
	{
		position(db)->block++;
		position(db)->room = PAGE_ROOM;
		begins = true;
	}
	position(db)->room -= room;
	if (position(db)->segment != place->segment)
	{
		position(db)->segment = place->segment;
		position(db)->since = cvg_db_commits(db)->last_seq;
	}
	place->block = position(db)->block;
	place->extend = position(db)->block >= position(db)->blocks ||
		(begins && position(db)->blocks - position(db)->block == blocks_ahead(position(db)->blocks) / 2);
	return true;
}

/* Make the reserved block exist, and some after it.  Under the extension lock. */
static void
extend(CvgDb *db, CvgOwnPlace *place)
{
	Relation	rel = place->rel;
	BlockNumber nblocks = RelationGetNumberOfBlocks(rel);
	BlockNumber last = place->block + blocks_ahead(nblocks);

	for (; nblocks <= last; nblocks++)
		ReleaseBuffer(ReadBufferExtended(rel, MAIN_FORKNUM, P_NEW, RBM_NORMAL, NULL));
	LWLockAcquire(&db->commit_lock, LW_EXCLUSIVE);
	if (position(db)->file == CVG_FILE_NUMBER(rel))
		position(db)->blocks = Max(position(db)->blocks, nblocks);
	LWLockRelease(&db->commit_lock);
}

/*
 * One does it, and all who wait for that go on together: they would go on one after the other if
 * each had the lock for itself.
 */
static void
extend_or_wait(CvgDb *db, CvgOwnPlace *place)
{
	if (!ConditionalLockRelationForExtension(place->rel, ExclusiveLock))
	{
		LockRelationForExtension(place->rel, ShareLock);
		UnlockRelationForExtension(place->rel, ShareLock);
		if (RelationGetNumberOfBlocks(place->rel) > place->block)
			return;
		LockRelationForExtension(place->rel, ExclusiveLock);
	}
	extend(db, place);
	UnlockRelationForExtension(place->rel, ExclusiveLock);
}

/*
 * The block is pinned, and not the relation's target block: the server forgets that one
 * whenever it hears of a change to the table, as it may while a body is moved out of line.
 */
void
cvg_ownlog_insert(CvgDb *db, CvgOwnPlace *place, int64 seq, CvgStamp stamp,
				  int64 spill, CvgSlice body)
{
	Relation	rel = place->rel;
	BulkInsertStateData at = {0};
	HeapTuple	tuple = cvg_log_form_tuple(rel, db->origin, seq, -1, 0, stamp, spill, body);
	bool		pushed = (tuple->t_len > MaxHeapTupleSize || cvg_insert_wants_snapshot()) &&
		!HaveRegisteredOrActiveSnapshot();

	if (place->extend)
		extend_or_wait(db, place);

	/* at PRE_COMMIT there is none, and moving a body out of line wants one */
	if (pushed)
		PushActiveSnapshot(GetTransactionSnapshot());
	at.current_buf = ReadBuffer(rel, place->block);
	heap_insert(rel, tuple, GetCurrentCommandId(true), HEAP_INSERT_SKIP_FSM, &at);
	ReleaseBuffer(at.current_buf);
	if (unlikely(rel->rd_rel->relhasindex))
		cvg_meta_index_tuple(rel, tuple);	/* somebody has made one */
	if (pushed)
		PopActiveSnapshot();
	if (ItemPointerGetBlockNumber(&tuple->t_self) != place->block)
		elog(ERROR, "entry " INT64_FORMAT " did not fit block %u of table \"%s\"",
			 seq, place->block, RelationGetRelationName(rel));
	heap_freetuple(tuple);
	table_close(rel, NoLock);
}

/* ----------------------------------------------------------------
 *		Reading
 * ----------------------------------------------------------------
 */

int
cvg_ownlog_segment(CvgDb *db, int32 origin, int64 from_seq)
{
	int			segment;

	LWLockAcquire(&db->commit_lock, LW_SHARED);
	segment = origin == db->origin && from_seq > position(db)->since ? position(db)->segment : -1;
	LWLockRelease(&db->commit_lock);
	return segment;
}

static int
key_cmp(OwnKey a, OwnKey b)
{
	return a.origin != b.origin ? CVG_SIGN_OF(a.origin, b.origin) : CVG_SIGN_OF(a.seq, b.seq);
}

static OwnKey
key_of(HeapTuple tuple, TupleDesc desc)
{
	bool		isnull;

	return (OwnKey) {
		DatumGetInt32(heap_getattr(tuple, CVG_LOG_ORIGIN, desc, &isnull)),
		DatumGetInt64(heap_getattr(tuple, CVG_LOG_SEQ, desc, &isnull))
	};
}

typedef struct Smallest
{
	bool		found;
	OwnKey		key;
} Smallest;

static bool
visit_smallest(HeapTuple tuple, TupleDesc desc, void *arg)
{
	Smallest   *smallest = arg;
	OwnKey		key = key_of(tuple, desc);

	if (!smallest->found || key_cmp(key, smallest->key) < 0)
		smallest->key = key;
	smallest->found = true;
	return true;
}

/* Is all of a block after a key? */
typedef struct After
{
	OwnKey		key;
	bool		found;			/* a tuple */
	bool		after;
} After;

static bool
visit_after(HeapTuple tuple, TupleDesc desc, void *arg)
{
	After	   *after = arg;

	after->found = true;
	after->after = key_cmp(key_of(tuple, desc), after->key) > 0;
	return after->after;
}

/* The last block that does not begin after the key; 0 if all do. */
static BlockNumber
find_block(Relation rel, Snapshot snapshot, OwnKey key, BlockNumber nblocks)
{
	BlockNumber low = 0;
	BlockNumber high = nblocks; /* it and all after begin after the key */
	After		probe = {key};

	/* most often the end is wanted */
	while (high > 0 && !probe.found)
	{
		CHECK_FOR_INTERRUPTS();
		high--;
		cvg_meta_read_block(rel, high, NULL, snapshot, visit_after, &probe);
		if (probe.found && !probe.after)
			return high;
	}
	while (high - low > 1)
	{
		BlockNumber middle = low + (high - low) / 2;
		BlockNumber block = middle;

		CHECK_FOR_INTERRUPTS();
		probe.found = false;
		for (; block < high && !probe.found; block++)
			cvg_meta_read_block(rel, block, NULL, snapshot, visit_after, &probe);
		if (!probe.found || probe.after)
			high = middle;
		else
			low = block - 1;
	}
	return low;
}

/* Do the blocks ascend, as far as some of them tell? */
static bool
blocks_ascend(Relation rel, Snapshot snapshot, BlockNumber nblocks)
{
	Smallest	before = {0};

	for (int i = 0; i < ORDER_PROBES; i++)
	{
		Smallest	here = {0};

		cvg_meta_read_block(rel, (uint64) (nblocks - 1) * i / (ORDER_PROBES - 1), NULL, snapshot,
							visit_smallest, &here);
		if (here.found && before.found && key_cmp(here.key, before.key) < 0)
			return false;
		if (here.found)
			before = here;
	}
	return true;
}

/* Do the blocks ascend?  A yes is remembered for each file, because our own writes keep the order. */
static bool
is_in_order(Relation rel, Snapshot snapshot, BlockNumber nblocks)
{
	static Oid	ordered[CVG_LOG_SEGMENTS];	/* file numbers */
	static int	next = 0;

	for (int i = 0; i < CVG_LOG_SEGMENTS; i++)
	{
		if (ordered[i] == CVG_FILE_NUMBER(rel))
			return true;
	}
	if (!blocks_ascend(rel, snapshot, nblocks))
		return false;
	ordered[next] = CVG_FILE_NUMBER(rel);
	next = (next + 1) % CVG_LOG_SEGMENTS;
	return true;
}

static int
compare_items(const void *a, const void *b)
{
	return CVG_SIGN_OF(((const OwnItem *) a)->seq, ((const OwnItem *) b)->seq);
}

static bool
visit_collect(HeapTuple tuple, TupleDesc desc, void *arg)
{
	CvgOwnScan *scan = arg;
	OwnKey		key = key_of(tuple, desc);

	if (key.origin > scan->origin || (key.origin == scan->origin && key.seq > scan->until))
	{
		if (!scan->all)
			scan->nblocks = 0;	/* nothing for us comes after this block */
	}
	else if (key.origin == scan->origin && key.seq >= scan->from)
	{
		OwnItem    *item = &scan->items[scan->nitems++];
		MemoryContext old = MemoryContextSwitchTo(scan->mcxt);

		item->seq = key.seq;
		item->tuple = heap_copytuple(tuple);
		MemoryContextSwitchTo(old);
	}
	return true;
}

/* Read what is wanted of a table that is out of order. */
static void
collect_all(CvgOwnScan *scan)
{
	int			room = MaxHeapTuplesPerPage;

	scan->all = true;
	for (scan->next_block = 0; scan->next_block < scan->nblocks; scan->next_block++)
	{
		CHECK_FOR_INTERRUPTS();
		scan->items = cvg_array_reserve(scan->items, scan->nitems, &room, MaxHeapTuplesPerPage, sizeof(OwnItem));
		cvg_meta_read_block(scan->rel, scan->next_block, NULL, scan->snapshot, visit_collect, scan);
	}
	qsort(scan->items, scan->nitems, sizeof(OwnItem), compare_items);
}

/* Entries from_seq to until_seq of an origin, from the block where "start" is. */
static CvgOwnScan *
begin_scan(Relation rel, BlockNumber nblocks, int32 origin, int64 start, int64 from_seq, int64 until_seq,
		   Snapshot snapshot)
{
	CvgOwnScan *scan = palloc(sizeof(CvgOwnScan));
	OwnKey		key = {origin, start};

	*scan = (CvgOwnScan) {rel, snapshot, origin, from_seq, until_seq,.nblocks = nblocks};
	if (scan->nblocks == 0)
		return scan;
	scan->items = palloc(sizeof(OwnItem) * MaxHeapTuplesPerPage);
	scan->mcxt = AllocSetContextCreate(CurrentMemoryContext, "pg_converge log page",
									   ALLOCSET_DEFAULT_SIZES);
	if (is_in_order(rel, snapshot, scan->nblocks))
		scan->next_block = find_block(rel, snapshot, key, scan->nblocks);
	else
		collect_all(scan);
	return scan;
}

CvgOwnScan *
cvg_ownlog_scan_begin(CvgDb *db, Relation rel, int32 origin, int64 from_seq, int64 until_seq, Snapshot snapshot)
{
	BlockNumber nblocks = 0;

	/* blocks that were added ahead are still empty */
	if (db != NULL)
	{
		LWLockAcquire(&db->commit_lock, LW_SHARED);
		if (position(db)->file == CVG_FILE_NUMBER(rel))
			nblocks = position(db)->block + 1;
		LWLockRelease(&db->commit_lock);
	}
	if (nblocks == 0 || !cvg_has_block(rel, nblocks - 1))
		nblocks = RelationGetNumberOfBlocks(rel);
	return begin_scan(rel, nblocks, origin, from_seq, from_seq, until_seq, snapshot);
}

HeapTuple
cvg_ownlog_scan_next(CvgOwnScan *scan)
{
	while (scan->next_item == scan->nitems)
	{
		if (scan->next_block >= scan->nblocks)
			return NULL;
		CHECK_FOR_INTERRUPTS();
		MemoryContextReset(scan->mcxt);
		scan->nitems = scan->next_item = 0;
		cvg_meta_read_block(scan->rel, scan->next_block++, NULL, scan->snapshot, visit_collect, scan);
		qsort(scan->items, scan->nitems, sizeof(OwnItem), compare_items);
	}
	return scan->items[scan->next_item++].tuple;
}

void
cvg_ownlog_scan_end(CvgOwnScan *scan)
{
	if (scan->mcxt != NULL)
		MemoryContextDelete(scan->mcxt);
	if (scan->items != NULL)
		pfree(scan->items);
	pfree(scan);
}

int64
cvg_ownlog_last(Relation rel, int32 origin, Snapshot snapshot, CvgStamp *stamp)
{
	/* the search for the largest key ends in the block that has the last entry */
	CvgOwnScan *scan = begin_scan(rel, RelationGetNumberOfBlocks(rel), origin, PG_INT64_MAX, 1, PG_INT64_MAX, snapshot);
	int64		seq = 0;

	for (HeapTuple tuple; (tuple = cvg_ownlog_scan_next(scan)) != NULL;)
	{
		seq = cvg_log_number(rel, tuple, CVG_LOG_SEQ);
		*stamp = cvg_log_number(rel, tuple, CVG_LOG_STAMP);
	}
	cvg_ownlog_scan_end(scan);
	return seq;
}

int64
cvg_ownlog_size_from(int32 origin, int64 from_seq)
{
	Snapshot	snapshot = RegisterSnapshot(cvg_latest_snapshot());
	int64		size = 0;

	for (int i = 0; i < CVG_LOG_SEGMENTS; i++)
	{
		Relation	rel = cvg_log_open(i, true, AccessShareLock);
		CvgOwnScan *scan = cvg_ownlog_scan_begin(NULL, rel, origin, from_seq, PG_INT64_MAX, snapshot);
		BlockNumber nblocks = scan->nblocks;

		if (cvg_ownlog_scan_next(scan) != NULL)
			size += (int64) (nblocks - scan->next_block + 1) * BLCKSZ;
		cvg_ownlog_scan_end(scan);
		table_close(rel, AccessShareLock);
	}
	UnregisterSnapshot(snapshot);
	return size;
}
