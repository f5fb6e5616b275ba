/*-------------------------------------------------------------------------
 *
 * state_pack_hints.c
 *	  Remembering the TIDs of a table's packs of row states, to spare index searches.
 *
 * The first write to a row reads its state from a pack, and an index scan for that pack costs more
 * than the rest of the read.  So a process that often searches a table keeps a copy of that table's
 * index entries: the last hash and the ctid of each pack.
 *
 * A hint may be wrong, and is never invalidated.  The caller reads the row there, and uses it
 * only if it is a visible pack of the right table and layer whose range includes the hash.
 * Otherwise it searches the index.  So the packer, VACUUM FULL and rollbacks cannot cause a wrong
 * answer.
 *
 * Reading the entries costs no more than the searches that it would have spared since the last
 * reading.  Entries are read from the highest hash down, because new rows are written most often.
 * A hint takes 16 bytes, and those of all tables together take at most work_mem.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "storage/state/state_pack_hints.h"
#include "storage/state/state_packs.h"

/*
 * Index searches before hints are first read; and index entries that cost as much as one search.
 */
#define MIN_MISSES		8
#define READ_PER_MISS	32

struct CvgPackHints
{
	Oid			relid;
	CvgPackHint *items;			/* in descending order of hashes */
	int			n;
	bool		complete;		/* do they reach down to the first pack? */
	int			misses;			/* searches of the index since they were read */
	MemoryContextCallback forget;	/* corrects total_hints when the memory is freed */
};

/* The number of hints that this process has, for all tables. */
static int64 total_hints = 0;

/* Stop counting the hints of a table, whose memory is about to be freed. */
static void
forget_hints(void *arg)
{
	CvgPackHints *hints = arg;

	total_hints -= hints->n;
	hints->n = 0;
}

/* Return an empty set of hints for a table.  It lives as long as the memory context. */
CvgPackHints *
cvg_pack_hints_create(Oid relid, MemoryContext mcxt)
{
	CvgPackHints *hints = MemoryContextAllocZero(mcxt, sizeof(CvgPackHints));

	hints->relid = relid;
	hints->forget = (MemoryContextCallback) {forget_hints, hints};
	MemoryContextRegisterResetCallback(mcxt, &hints->forget);
	return hints;
}

/* Return the number of hints whose pack ends at or after a hash. */
static int
count_from(const CvgPackHints *hints, int64 keyhash)
{
	int			low = 0;
	int			high = hints->n;

	while (low < high)
	{
		int			middle = low + (high - low) / 2;

		if (hints->items[middle].last >= keyhash)
			low = middle + 1;
		else
			high = middle;
	}
	return low;
}

/* Set *tid to where the pack for a hash is likely to be.  False if none is known. */
bool
cvg_pack_hints_find(const CvgPackHints *hints, int64 keyhash, ItemPointerData *tid)
{
	int			count = count_from(hints, keyhash);

	if (count == 0 || (count == hints->n && !hints->complete))
		return false;
	*tid = hints->items[count - 1].tid;
	return true;
}

/* Replace the hints of a table by up to "most" entries of the index. */
static void
read_hints(CvgPackHints *hints, int most)
{
	CvgPackHint *items = palloc(sizeof(CvgPackHint) * most);
	int			n = cvg_state_packs_read_hints(hints->relid, items, most);

	Assert(most > 0);
	forget_hints(hints);
	if (hints->items != NULL)
		pfree(hints->items);

	/* leave no dangling pointer if the allocation fails */
	hints->items = NULL;
	hints->items = MemoryContextAlloc(GetMemoryChunkContext(hints), sizeof(CvgPackHint) * n);
	memcpy(hints->items, items, sizeof(CvgPackHint) * n);
	pfree(items);
	hints->n = n;
	hints->complete = n < most;
	hints->misses = 0;
	total_hints += n;
}

/*
 * Record that a search of the index was needed to find the pack at tid, which has the hashes from
 * first to last.  Reads the hints of the table again when there have been enough such searches.
 */
void
cvg_pack_hints_missed(CvgPackHints *hints, int64 first, int64 last, ItemPointerData tid)
{
	int64		limit = Min((int64) work_mem * 1024, MaxAllocSize) / sizeof(CvgPackHint);
	int64		room = limit - (total_hints - hints->n);
	int			count = count_from(hints, first);

	/* the index may have had entries of the packs that this one has replaced */
	for (int i = count - 1; i >= 0 && hints->items[i].last <= last; i--)
		hints->items[i].tid = tid;

	/* without more memory, another reading would not reach this pack either */
	if (room <= hints->n && count == hints->n)
		return;
	if (++hints->misses >= Max(MIN_MISSES, 2 * hints->n / READ_PER_MISS) && room > 0)
		read_hints(hints, Min((int64) hints->misses * READ_PER_MISS, room));
}
