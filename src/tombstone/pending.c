/*-------------------------------------------------------------------------
 *
 * pending.c
 *	  Tombstones of this transaction that are not in their table yet.
 *
 * The lock on the deleted row keeps others from the key until the transaction ends, so
 * nobody needs the tombstone before.  Most of those that a reload leaves (TRUNCATE and
 * COPY in one transaction) are gone by then, and the others are written in order.
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include "access/xact.h"
#include "common/hashfn.h"
#include "miscadmin.h"
#include "tombstone/pending.h"
#include "utils/memutils.h"

/* Where a subtransaction began to add and take. */
typedef struct Mark
{
	SubTransactionId subid;
	int			n;
	int			ntaken;
} Mark;

static struct
{
	MemoryContext mcxt;			/* child of TopTransactionContext; all is in there */
	MemoryContextCallback forget;
	int			n;
	int			nlive;			/* of these, not taken */
	bool		unordered;		/* they did not come by table and hash */
	int			max;
	CvgBuried  *rows;
	int			nlinked;		/* rows that are in the buckets: none until somebody searches */
	uint32		nbuckets;		/* a power of two */
	uint32	   *buckets;		/* 1 + index */
	int			nmarks;
	int			max_marks;
	Mark	   *marks;
	int			ntaken;			/* those taken since the first mark */
	int			max_taken;
	int		   *taken;
	uint8	   *room;			/* for bytes of rows */
	Size		room_left;
	Size		room_size;
}			waiting;

#define TAKEN			((uint32) 1 << 31)
#define ROOM_MIN		1024
#define ROOM_MAX		(1024 * 1024)

static bool
is_taken(const CvgBuried *row)
{
	return (row->next & TAKEN) != 0;
}

static void
forget(void *arg)
{
	memset(&waiting, 0, sizeof(waiting));
}

static void *
grow(void *array, int *max, Size size)
{
	array = repalloc_huge(array, 2 * size * *max);
	*max *= 2;
	return array;
}

static void
begin(void)
{
	MemoryContext old;

	waiting.mcxt = AllocSetContextCreate(TopTransactionContext, "pg_converge tombstones to write",
										 ALLOCSET_DEFAULT_SIZES);
	waiting.forget.func = forget;
	MemoryContextRegisterResetCallback(waiting.mcxt, &waiting.forget);
	old = MemoryContextSwitchTo(waiting.mcxt);
	waiting.max = waiting.max_marks = waiting.max_taken = 16;
	waiting.rows = palloc(sizeof(CvgBuried) * waiting.max);
	waiting.marks = palloc(sizeof(Mark) * waiting.max_marks);
	waiting.taken = palloc(sizeof(int) * waiting.max_taken);
	MemoryContextSwitchTo(old);
}

/*
 * Keys that are numbers are their own hashes, and often come in order: neighbours get neighbouring
 * buckets.
 */
static uint32 *
bucket_of(int64 keyhash)
{
	uint32		place = murmurhash32((uint32) ((keyhash >> 8) ^ (keyhash >> 40))) + (uint8) keyhash;

	return &waiting.buckets[place & (waiting.nbuckets - 1)];
}

static void
link_rows(void)
{
	if (waiting.nbuckets < waiting.max)
	{
		uint32	   *buckets = MemoryContextAllocExtended(waiting.mcxt, sizeof(uint32) * waiting.max,
														 MCXT_ALLOC_HUGE | MCXT_ALLOC_ZERO);

		if (waiting.buckets != NULL)
			pfree(waiting.buckets);
		waiting.buckets = buckets;
		waiting.nbuckets = waiting.max;
		waiting.nlinked = 0;
	}
	while (waiting.nlinked < waiting.n)
	{
		CvgBuried  *row = &waiting.rows[waiting.nlinked];
		uint32	   *bucket = bucket_of(row->keyhash);

		row->next = *bucket | (row->next & TAKEN);
		*bucket = ++waiting.nlinked;
	}
}

/* Remember where this subtransaction began, when it does something for the first time. */
static void
mark_subxact(void)
{
	SubTransactionId subid = GetCurrentSubTransactionId();

	if (subid == TopSubTransactionId ||
		(waiting.nmarks > 0 && waiting.marks[waiting.nmarks - 1].subid >= subid))
		return;
	if (waiting.nmarks == waiting.max_marks)
		waiting.marks = grow(waiting.marks, &waiting.max_marks, sizeof(Mark));
	waiting.marks[waiting.nmarks++] = (Mark) {subid, waiting.n, waiting.ntaken};
}

double
cvg_tombstone_memory(void)
{
	return maintenance_work_mem * 1024.0 * hash_mem_multiplier;
}

bool
cvg_waiting_any(void)
{
	return waiting.nlive > 0;
}

/* Few large pieces: there may be millions of rows. */
static uint8 *
get_room(Size len)
{
	uint8	   *room;

	if (len > waiting.room_left)
	{
		waiting.room_size = Max(len, Min(Max(2 * waiting.room_size, ROOM_MIN), ROOM_MAX));
		waiting.room = MemoryContextAllocHuge(waiting.mcxt, waiting.room_size);
		waiting.room_left = waiting.room_size;
	}
	room = waiting.room;
	waiting.room += len;
	waiting.room_left -= len;
	return room;
}

/*
 * Where a row belongs in the order of tables and hashes.  Sorting these spares a cache miss in each
 * comparison.
 */
typedef struct Place
{
	int64		keyhash;
	Oid			relid;
	int			index;
} Place;

#define IS_AFTER(a, b) \
	((a)->relid != (b)->relid ? (a)->relid > (b)->relid : (a)->keyhash > (b)->keyhash)

#define ST_SORT sort_places
#define ST_ELEMENT_TYPE Place
#define ST_COMPARE(a, b) (IS_AFTER(a, b) - IS_AFTER(b, a))
#define ST_CHECK_FOR_INTERRUPTS
#define ST_SCOPE static
#define ST_DEFINE
#include "lib/sort_template.h"

bool
cvg_waiting_in_order(int n)
{
	return waiting.n >= n && !waiting.unordered;
}

bool
cvg_waiting_add(Oid relid, int64 keyhash, CvgSlice key, CvgSlice state, CvgSlice image)
{
	CvgBuried  *row;
	uint8	   *bytes;

	if (waiting.mcxt == NULL)
		begin();
	if (waiting.n == PG_INT32_MAX / 2 ||
		MemoryContextMemAllocated(waiting.mcxt, false) > cvg_tombstone_memory())
		return false;
	if (waiting.n == waiting.max)
		waiting.rows = grow(waiting.rows, &waiting.max, sizeof(CvgBuried));
	mark_subxact();
	bytes = get_room(key.len + state.len + image.len);
	memcpy(bytes, key.data, key.len);
	memcpy(bytes + key.len, state.data, state.len);
	if (image.len > 0)
		memcpy(bytes + key.len + state.len, image.data, image.len);
	row = &waiting.rows[waiting.n++];
	*row = (CvgBuried) {keyhash, relid, 0, bytes, key.len, state.len, image.len};
	if (waiting.n > 1 && IS_AFTER(row - 1, row))
		waiting.unordered = true;
	waiting.nlive++;
	return true;
}

int
cvg_waiting_find(const CvgShelfKey *key)
{
	if (waiting.nlive == 0)
		return -1;
	link_rows();
	for (uint32 i = *bucket_of(key->keyhash); i != 0; i = waiting.rows[i - 1].next & ~TAKEN)
	{
		const CvgBuried *row = &waiting.rows[i - 1];

		if (!is_taken(row) && row->keyhash == key->keyhash && row->relid == key->relid &&
			key->matches(cvg_buried_key(row), key->arg))
			return i - 1;
	}
	return -1;
}

const CvgBuried *
cvg_waiting_get(int i)
{
	return i < waiting.n && !is_taken(&waiting.rows[i]) ? &waiting.rows[i] : NULL;
}

bool
cvg_waiting_has(Oid relid, int64 first, int64 last)
{
	for (int i = 0; i < waiting.n && waiting.nlive > 0; i++)
	{
		const CvgBuried *row = &waiting.rows[i];

		if (!is_taken(row) && row->relid == relid && row->keyhash >= first && row->keyhash <= last)
			return true;
	}
	return false;
}

bool
cvg_waiting_take(int i)
{
	if (cvg_waiting_get(i) == NULL)
		return false;
	mark_subxact();
	if (waiting.nmarks > 0)
	{
		if (waiting.ntaken == waiting.max_taken)
			waiting.taken = grow(waiting.taken, &waiting.max_taken, sizeof(int));
		waiting.taken[waiting.ntaken++] = i;
	}
	waiting.rows[i].next |= TAKEN;
	waiting.nlive--;
	return true;
}

CvgBuried **
cvg_waiting_all(int *n)
{
	CvgBuried **rows;
	Place	   *places;

	*n = 0;
	if (waiting.nlive == 0)
		return NULL;
	places = MemoryContextAllocHuge(waiting.mcxt, sizeof(Place) * waiting.nlive);
	for (int i = 0; i < waiting.n; i++)
	{
		if (!is_taken(&waiting.rows[i]))
			places[(*n)++] = (Place) {waiting.rows[i].keyhash, waiting.rows[i].relid, i};
	}
	if (waiting.unordered)
		sort_places(places, *n);
	rows = MemoryContextAllocHuge(waiting.mcxt, sizeof(CvgBuried *) * *n);
	for (int i = 0; i < *n; i++)
		rows[i] = &waiting.rows[places[i].index];
	pfree(places);
	return rows;
}

void
cvg_waiting_written(void)
{
	if (waiting.mcxt == NULL)
		return;
	if (GetCurrentSubTransactionId() == TopSubTransactionId)
		MemoryContextDelete(waiting.mcxt);
	else
	{
		/* rolling back takes them out of the table again */
		for (int i = 0; i < waiting.n && waiting.nlive > 0; i++)
			(void) cvg_waiting_take(i);
	}
}

/* ----------------------------------------------------------------
 *		Subtransactions
 * ----------------------------------------------------------------
 */

static void
undo(const Mark *mark)
{
	for (; waiting.ntaken > mark->ntaken; waiting.nlive++)
		waiting.rows[waiting.taken[--waiting.ntaken]].next &= ~TAKEN;
	for (int i = mark->n; i < waiting.n; i++)
	{
		waiting.nlive -= is_taken(&waiting.rows[i]) ? 0 : 1;
		waiting.rows[i].next |= TAKEN;
	}
}

void
cvg_waiting_subxact(SubXactEvent event, SubTransactionId subid, SubTransactionId parent, void *arg)
{
	while (event == SUBXACT_EVENT_ABORT_SUB && waiting.nmarks > 0 &&
		   waiting.marks[waiting.nmarks - 1].subid >= subid)
		undo(&waiting.marks[--waiting.nmarks]);
	if (event != SUBXACT_EVENT_COMMIT_SUB || waiting.nmarks == 0 ||
		waiting.marks[waiting.nmarks - 1].subid < subid)
		return;

	/* the parent goes on from where its child began, unless it has begun before */
	if (parent != TopSubTransactionId &&
		(waiting.nmarks == 1 || waiting.marks[waiting.nmarks - 2].subid < parent))
		waiting.marks[waiting.nmarks - 1].subid = parent;
	else if (--waiting.nmarks == 0)
		waiting.ntaken = 0;
}
