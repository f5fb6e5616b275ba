/*-------------------------------------------------------------------------
 *
 * state_pack_places.c
 *	  Remembering the TIDs of a table's packs of row states, to spare index searches.
 *
 * The first write to a row reads its state from a pack, and an index scan for that pack costs more
 * than the rest of the read.  So a process that often searches a table keeps a copy of that table's
 * index entries: the last hash and the ctid of each pack.
 *
 * A place is only a hint, and is never invalidated.  The caller reads the row there, and uses it
 * only if it is a visible pack of the right table and layer whose range includes the hash.
 * Otherwise it searches the index.  So the packer, VACUUM FULL and rollbacks cannot cause a wrong
 * answer.
 *
 * Reading the entries costs no more than the searches that it would have spared since the last
 * reading.  Entries are read from the highest hash down, because new rows are written most often.
 * A place takes 16 bytes, and those of all tables together take at most work_mem.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "storage/state/state_pack_places.h"
#include "storage/state/state_packs.h"

/*
 * Index searches before places are first read; and index entries that cost as much as one search.
 */
#define MIN_MISSES		8
#define READ_PER_MISS	32

struct CvgPackPlaces
{
	Oid			relid;
	CvgPackPlace *items;			/* in descending order of hashes */
	int			n;
	bool		complete;		/* do they reach down to the first pack? */
	int			misses;			/* searches of the index since they were read */
	MemoryContextCallback forget;	/* corrects total_places when the memory is freed */
};

/* The number of places that this process has, for all tables. */
static int64 total_places = 0;

/* Stop counting the places of a table, whose memory is about to be freed. */
static void
forget_places(void *arg)
{
	CvgPackPlaces *places = arg;

	total_places -= places->n;
	places->n = 0;
}

/* Return an empty set of places for a table.  It lives as long as the memory context. */
CvgPackPlaces *
cvg_pack_places_create(Oid relid, MemoryContext mcxt)
{
	CvgPackPlaces *places = MemoryContextAllocZero(mcxt, sizeof(CvgPackPlaces));

	places->relid = relid;
	places->forget = (MemoryContextCallback) {forget_places, places};
	MemoryContextRegisterResetCallback(mcxt, &places->forget);
	return places;
}

/* Return the number of places whose pack ends at or after a hash. */
static int
count_from(const CvgPackPlaces *places, int64 keyhash)
{
	int			low = 0;
	int			high = places->n;

	while (low < high)
	{
		int			middle = low + (high - low) / 2;

		if (places->items[middle].last >= keyhash)
			low = middle + 1;
		else
			high = middle;
	}
	return low;
}

/* Set *tid to the place where the pack for a hash is likely to be.  False if none is known. */
bool
cvg_pack_places_find(const CvgPackPlaces *places, int64 keyhash, ItemPointerData *tid)
{
	int			count = count_from(places, keyhash);

	if (count == 0 || (count == places->n && !places->complete))
		return false;
	*tid = places->items[count - 1].tid;
	return true;
}

/* Replace the places of a table by up to "most" entries of the index. */
static void
read_places(CvgPackPlaces *places, int most)
{
	CvgPackPlace *items = palloc(sizeof(CvgPackPlace) * most);
	int			n = cvg_state_packs_read_places(places->relid, items, most);

	Assert(most > 0);
	forget_places(places);
	if (places->items != NULL)
		pfree(places->items);

	/* leave no dangling pointer if the allocation fails */
	places->items = NULL;
	places->items = MemoryContextAlloc(GetMemoryChunkContext(places), sizeof(CvgPackPlace) * n);
	memcpy(places->items, items, sizeof(CvgPackPlace) * n);
	pfree(items);
	places->n = n;
	places->complete = n < most;
	places->misses = 0;
	total_places += n;
}

/*
 * Record that a search of the index was needed to find the pack at tid, which has the hashes from
 * first to last.  Reads the places of the table again when there have been enough such searches.
 */
void
cvg_pack_places_missed(CvgPackPlaces *places, int64 first, int64 last, ItemPointerData tid)
{
	int64		limit = Min((int64) work_mem * 1024, MaxAllocSize) / sizeof(CvgPackPlace);
	int64		room = limit - (total_places - places->n);
	int			count = count_from(places, first);

	/* the index may have had entries of the packs that this one has replaced */
	for (int i = count - 1; i >= 0 && places->items[i].last <= last; i--)
		places->items[i].tid = tid;

	/* without more memory, another reading would not reach this pack either */
	if (room <= places->n && count == places->n)
		return;
	if (++places->misses >= Max(MIN_MISSES, 2 * places->n / READ_PER_MISS) && room > 0)
		read_places(places, Min((int64) places->misses * READ_PER_MISS, room));
}
