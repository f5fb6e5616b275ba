/*-------------------------------------------------------------------------
 *
 * waiting_rows.c
 *	  Buffering the tombstones or row states of a transaction before they are written.
 *
 * The lock on a written row keeps other transactions from its key until ours ends, so nobody else
 * needs its tombstone or state before the commit.  Most tombstones that a reload leaves (TRUNCATE
 * and COPY in one transaction) are taken again by then.  The rest are written in order, many to a
 * row.
 *
 * Rows are kept in an array in the order of their arrival, and are only flagged when taken.  A hash
 * table over them is built lazily, when somebody searches.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "common/hashfn.h"
#include "miscadmin.h"
#include "node/backend/arming.h"
#include "storage/state/waiting_rows.h"
#include "utils/memutils.h"

/* The numbers of added and taken rows when a subtransaction first changed the buffer. */
typedef struct CvgWaitingSavepoint
{
	SubTransactionId subid;
	int			n;
	int			ntaken;
} Savepoint;

/* The flag in CvgKeyedRow.next, and the sizes of the chunks that hold the bytes of rows. */
#define TAKEN			((uint32) 1 << 31)
#define ROOM_MIN		1024
#define ROOM_MAX		(1024 * 1024)

/* Has a row been removed from the buffer? */
static bool
is_taken(const CvgKeyedRow *row)
{
	return (row->next & TAKEN) != 0;
}

/* Zero a buffer when its memory context is deleted. */
static void
reset_buffer(void *arg)
{
	memset(arg, 0, sizeof(CvgWaiting));
}

/* Double an array of *max elements of "size" bytes each, and return it. */
static void *
grow(void *array, int *max, Size size)
{
	array = repalloc_huge(array, 2 * size * *max);
	*max *= 2;
	return array;
}

/* Allocate the memory of an empty buffer, for the rest of the transaction. */
static void
init_buffer(CvgWaiting *p)
{
	MemoryContext old;

	Assert(p->mcxt == NULL);
	p->mcxt = AllocSetContextCreate(TopTransactionContext, "pg_converge rows to write",
										 ALLOCSET_DEFAULT_SIZES);
	p->forget.func = reset_buffer;
	p->forget.arg = p;
	MemoryContextRegisterResetCallback(p->mcxt, &p->forget);
	old = MemoryContextSwitchTo(p->mcxt);
	p->max = p->max_savepoints = p->max_taken = 16;
	p->rows = palloc(sizeof(CvgKeyedRow) * p->max);
	p->savepoints = palloc(sizeof(Savepoint) * p->max_savepoints);
	p->taken = palloc(sizeof(int) * p->max_taken);
	MemoryContextSwitchTo(old);
}

/*
 * Return the bucket for a hash.  Keys that are numbers are their own hashes and often come in
 * order, so consecutive hashes get consecutive buckets.
 */
static uint32 *
bucket_of(const CvgWaiting *p, int64 keyhash)
{
	uint32		bucket = murmurhash32((uint32) ((keyhash >> 8) ^ (keyhash >> 40))) +
		(uint8) keyhash;

	return &p->buckets[bucket & (p->nbuckets - 1)];
}

/*
 * Enter the rows that were added since the last search into the hash table, enlarging it if needed.
 */
static void
link_rows(CvgWaiting *p)
{
	if (p->nbuckets < p->max)
	{
		uint32	   *buckets = MemoryContextAllocExtended(p->mcxt, sizeof(uint32) * p->max,
														 MCXT_ALLOC_HUGE | MCXT_ALLOC_ZERO);

		if (p->buckets != NULL)
			pfree(p->buckets);
		p->buckets = buckets;
		p->nbuckets = p->max;
		p->nlinked = 0;
	}
	while (p->nlinked < p->n)
	{
		CvgKeyedRow  *row = &p->rows[p->nlinked];
		uint32	   *bucket = bucket_of(p, row->keyhash);

		row->next = *bucket | (row->next & TAKEN);
		*bucket = ++p->nlinked;
	}
}

/* Remember where this subtransaction began, when it does something for the first time. */
static void
note_subxact(CvgWaiting *p)
{
	SubTransactionId subid = GetCurrentSubTransactionId();

	if (subid == TopSubTransactionId ||
		(p->nsavepoints > 0 && p->savepoints[p->nsavepoints - 1].subid >= subid))
		return;
	if (p->nsavepoints == p->max_savepoints)
		p->savepoints = grow(p->savepoints, &p->max_savepoints, sizeof(Savepoint));
	p->savepoints[p->nsavepoints++] = (Savepoint) {subid, p->n, p->ntaken};
}

double
cvg_waiting_memory(void)
{
	return maintenance_work_mem * 1024.0 * hash_mem_multiplier;
}

/*
 * Allocate len bytes for a row.  They are cut from large chunks, since there may be millions of
 * rows.
 */
static uint8 *
get_room(CvgWaiting *p, Size len)
{
	uint8	   *room;

	if (len > p->room_left)
	{
		p->room_size = Max(len, Min(Max(2 * p->room_size, ROOM_MIN), ROOM_MAX));
		p->room = MemoryContextAllocHuge(p->mcxt, p->room_size);
		p->room_left = p->room_size;
	}
	room = p->room;
	p->room += len;
	p->room_left -= len;
	return room;
}

/*
 * The sort key of a row, with its index.  Sorting these instead of pointers to rows spares a cache
 * miss in each comparison.
 */
typedef struct SortItem
{
	int64		keyhash;
	Oid			relid;
	int			index;
} SortItem;

#define IS_AFTER(a, b) \
	((a)->relid != (b)->relid ? (a)->relid > (b)->relid : (a)->keyhash > (b)->keyhash)

#define ST_SORT sort_items
#define ST_ELEMENT_TYPE SortItem
#define ST_COMPARE(a, b) (IS_AFTER(a, b) - IS_AFTER(b, a))
#define ST_CHECK_FOR_INTERRUPTS
#define ST_SCOPE static
#define ST_DEFINE
#include "lib/sort_template.h"

bool
cvg_waiting_in_order(const CvgWaiting *p, int n)
{
	return p->n >= n && !p->unordered;
}

bool
cvg_waiting_add(CvgWaiting *p, Oid relid, int64 keyhash, CvgSlice key, CvgSlice state,
				CvgSlice image)
{
	CvgKeyedRow  *row;
	uint8	   *bytes;

	if (p->mcxt == NULL)
		init_buffer(p);
	if (p->n == PG_INT32_MAX / 2 ||
		MemoryContextMemAllocated(p->mcxt, false) > cvg_waiting_memory())
		return false;
	if (p->n == p->max)
		p->rows = grow(p->rows, &p->max, sizeof(CvgKeyedRow));
	note_subxact(p);
	bytes = get_room(p, key.len + state.len + image.len);
	memcpy(bytes, key.data, key.len);
	memcpy(bytes + key.len, state.data, state.len);
	if (image.len > 0)
		memcpy(bytes + key.len + state.len, image.data, image.len);
	row = &p->rows[p->n++];
	*row = (CvgKeyedRow) {keyhash, relid, 0, bytes, key.len, state.len, image.len};
	if (p->n > 1 && IS_AFTER(row - 1, row))
		p->unordered = true;
	p->nlive++;
	cvg_arm(CVG_ON_ROWS);
	return true;
}

int
cvg_waiting_find(CvgWaiting *p, Oid relid, int64 keyhash, bool (*matches) (CvgSlice key, void *arg),
				 void *arg)
{
	SortItem		sought = {keyhash, relid};

	/* a load in order looks for each key before adding it, and so needs no hash table */
	if (p->nlive == 0 || (!p->unordered && IS_AFTER(&sought, &p->rows[p->n - 1])))
		return -1;
	link_rows(p);
	for (uint32 i = *bucket_of(p, keyhash); i != 0; i = p->rows[i - 1].next & ~TAKEN)
	{
		const CvgKeyedRow *row = &p->rows[i - 1];

		if (!is_taken(row) && row->keyhash == keyhash && row->relid == relid &&
			matches(cvg_keyed_key(row), arg))
			return i - 1;
	}
	return -1;
}

const CvgKeyedRow *
cvg_waiting_get(const CvgWaiting *p, int i)
{
	Assert(i >= 0);
	return i < p->n && !is_taken(&p->rows[i]) ? &p->rows[i] : NULL;
}

bool
cvg_waiting_has(const CvgWaiting *p, Oid relid, int64 first, int64 last)
{
	for (int i = 0; i < p->n && p->nlive > 0; i++)
	{
		const CvgKeyedRow *row = &p->rows[i];

		if (!is_taken(row) && row->relid == relid && row->keyhash >= first && row->keyhash <= last)
			return true;
	}
	return false;
}

bool
cvg_waiting_take(CvgWaiting *p, int i)
{
	if (cvg_waiting_get(p, i) == NULL)
		return false;
	note_subxact(p);
	if (p->nsavepoints > 0)
	{
		if (p->ntaken == p->max_taken)
			p->taken = grow(p->taken, &p->max_taken, sizeof(int));
		p->taken[p->ntaken++] = i;
	}
	p->rows[i].next |= TAKEN;
	p->nlive--;
	return true;
}

CvgKeyedRow **
cvg_waiting_all(CvgWaiting *p, int *n)
{
	CvgKeyedRow **rows;
	SortItem   *items;

	*n = 0;
	if (p->nlive == 0)
		return NULL;
	items = MemoryContextAllocHuge(p->mcxt, sizeof(SortItem) * p->nlive);
	for (int i = 0; i < p->n; i++)
	{
		if (!is_taken(&p->rows[i]))
			items[(*n)++] = (SortItem) {p->rows[i].keyhash, p->rows[i].relid, i};
	}
	if (p->unordered)
		sort_items(items, *n);
	rows = MemoryContextAllocHuge(p->mcxt, sizeof(CvgKeyedRow *) * *n);
	for (int i = 0; i < *n; i++)
		rows[i] = &p->rows[items[i].index];
	pfree(items);
	return rows;
}

bool
cvg_waiting_can_free(const CvgWaiting *p)
{
	SubTransactionId subid = GetCurrentSubTransactionId();

	return subid == TopSubTransactionId || p->n == 0 ||
		(p->nsavepoints > 0 && p->savepoints[0].subid >= subid && p->savepoints[0].n == 0);
}

void
cvg_waiting_written(CvgWaiting *p)
{
	if (p->mcxt == NULL)
		return;
	if (cvg_waiting_can_free(p))
		MemoryContextDelete(p->mcxt);
	else
	{
		/* keep the memory: a rollback removes the rows from the table, and they must wait again */
		for (int i = 0; i < p->n && p->nlive > 0; i++)
			(void) cvg_waiting_take(p, i);
	}
}

/* ----------------------------------------------------------------
 *		Subtransactions
 * ----------------------------------------------------------------
 */

/*
 * Roll back to a savepoint: restore the rows that were taken since, and flag those added since as
 * taken.
 */
static void
undo(CvgWaiting *p, const Savepoint *savepoint)
{
	Assert(savepoint->n <= p->n && savepoint->ntaken <= p->ntaken);
	for (; p->ntaken > savepoint->ntaken; p->nlive++)
		p->rows[p->taken[--p->ntaken]].next &= ~TAKEN;
	for (int i = savepoint->n; i < p->n; i++)
	{
		p->nlive -= is_taken(&p->rows[i]) ? 0 : 1;
		p->rows[i].next |= TAKEN;
	}
}

void
cvg_waiting_subxact(CvgWaiting *p, SubXactEvent event, SubTransactionId subid,
					SubTransactionId parent)
{
	while (event == SUBXACT_EVENT_ABORT_SUB && p->nsavepoints > 0 &&
		   p->savepoints[p->nsavepoints - 1].subid >= subid)
		undo(p, &p->savepoints[--p->nsavepoints]);
	if (event != SUBXACT_EVENT_COMMIT_SUB || p->nsavepoints == 0 ||
		p->savepoints[p->nsavepoints - 1].subid < subid)
		return;

	/* the parent inherits the child's savepoint, unless it has its own or is the top transaction */
	if (parent != TopSubTransactionId &&
		(p->nsavepoints == 1 || p->savepoints[p->nsavepoints - 2].subid < parent))
		p->savepoints[p->nsavepoints - 1].subid = parent;
	else if (--p->nsavepoints == 0)
		p->ntaken = 0;
}
