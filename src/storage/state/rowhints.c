/*-------------------------------------------------------------------------
 *
 * rowhints.c
 *	  Remembering where rows, and their singles in converge.states, were last seen.
 *
 * Apply looks up the row of each change.  If a table has no column for its replication metadata,
 * each write also looks up the row's single in converge.states.  The index
 * search costs more than everything else: it touches a dozen cold places in memory and, in a table
 * larger than memory, reads a page.
 *
 * Runs.  Rows are mostly inserted in key order, so neighbouring keys follow one another on a page,
 * as do their singles.  A key that is a number is its own hash, so one hint can serve a *run* of
 * eight consecutive hashes.  The shared array cvg_row_hints is then enough for millions of rows.
 * Where the pattern breaks, as at the end of a page or when several sessions insert, a key also
 * gets a hint of its own.
 *
 * A hint says only which line pointer the index had for the key.  Without our being told,
 *	 - the row may have moved to another page, so that its chain ends with a dead version;
 *	 - VACUUM may have given the line pointer to another row, or to a version in the
 *	   middle of a chain, where no search can start;
 *	 - the table may have been truncated or rewritten: a block that does not exist must not
 *	   be read, and one that does may hold anything.  The caller's lock on the table keeps
 *	   that from happening during the lookup;
 *	 - the row's writer may have aborted, perhaps in a subtransaction, or still be running.
 * So the chain is searched with the same function and snapshot as after an index search, and
 * the version found must have the key.  It is then the row that the index would have led to,
 * since two are never visible at once.  If there is none, we ask the index.
 *
 * Long chains.  A row that is written all the time has a hundred versions before its page is
 * pruned.  So each process remembers where it has last found a few rows within their HOT chains (a
 * *shortcut*), and goes on from there.  That is as safe as a hint, since the version found must be
 * visible and have the key.
 *
 * Concurrency.  A hint is one word, read and written atomically.
 *
 * Crash.  Shared memory starts again without hints.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "common/hashfn.h"
#include "node/catalog/meta.h"
#include "node/shmem.h"
#include "storage/state/rowhints.h"
#include "utils/snapmgr.h"

/* Keys of a run. */
#define RUN_SHIFT		3
#define RUN_KEYS		(1 << RUN_SHIFT)

/*
 * In a hint, from its low end: line pointer, which key of the run has it, some bits of the hash,
 * block.
 */
#define OFFSET_BITS		13
#define HASH_BITS		(32 - OFFSET_BITS - RUN_SHIFT)

StaticAssertDecl(MaxOffsetNumber < 1 << OFFSET_BITS, "line pointers fit");

/* The version of a row that this process has last found, if that was not the first of its chain. */
typedef struct Shortcut
{
	Oid			relid;
	ItemPointerData root;
	OffsetNumber offset;
	TransactionId xmin;			/* tells it from later tuples at that offset */
} Shortcut;

static Shortcut shortcuts[256];

/*
 * Return the shared word that holds the hint for a key or, without of_key, for its run.  *tag is
 * set to the bits that tell its hint from those of other keys that share the word.
 */
static pg_atomic_uint64 *
word_of(bool of_key, CvgHinted what, Oid relid, int64 keyhash, uint32 *tag)
{
	uint64		n = of_key ? (uint64) keyhash : (uint64) keyhash >> RUN_SHIFT;
	uint64		seed = ((uint64) relid << 32 | MyDatabaseId) +
		(n >> 32) * UINT64CONST(0x9E3779B97F4A7C15);
	uint64		hash = hash_bytes_uint32_extended((uint32) n, seed + 2 * what + of_key);

	*tag = (uint32) (hash >> 32) >> (32 - HASH_BITS);
	return &cvg_row_hints[(uint32) hash % CVG_ROW_HINTS];
}

/* Return a key's position in its run. */
static int
nth_of_run(int64 keyhash)
{
	return (uint64) keyhash % RUN_KEYS;
}

/*
 * Set *tid to the TID that a hint predicts for a key, assuming that the keys of a run have
 * consecutive line pointers.  Returns false if the hint is empty or about other keys.
 */
static bool
read_hint(uint64 hint, uint32 tag, int64 keyhash, ItemPointerData *tid)
{
	uint32		low = (uint32) hint;
	int			offset = low % (1 << OFFSET_BITS);

	if (low >> (OFFSET_BITS + RUN_SHIFT) != tag || offset == InvalidOffsetNumber)
		return false;
	offset += nth_of_run(keyhash) - (int) (low >> OFFSET_BITS) % RUN_KEYS;
	if (offset < FirstOffsetNumber || offset > MaxOffsetNumber)
		return false;
	ItemPointerSet(tid, (BlockNumber) (hint >> 32), offset);
	return true;
}

int
cvg_hints_find(CvgHinted what, Oid relid, int64 keyhash, ItemPointerData *tids)
{
	int			n = 0;

	for (int i = 0; cvg_row_hints != NULL && i < CVG_MAX_HINTS; i++)
	{
		uint32		tag;
		/* the key's, then the run's */
		pg_atomic_uint64 *word = word_of(i == 0, what, relid, keyhash, &tag);

		if (read_hint(pg_atomic_read_u64(word), tag, keyhash, &tids[n]))
			n++;
	}
	return n;
}

/*
 * Set *tuple to the visible version at or after a shortcut's place in its chain.  Returns false if
 * there is none, or the shortcut is outdated.  The caller has locked the buffer.
 */
static bool
take_shortcut(const Shortcut *shortcut, Relation rel, Buffer buffer, Snapshot snapshot,
			  HeapTuple tuple)
{
	Page		page = BufferGetPage(buffer);
	ItemPointerData tid;
	ItemId		item;

	if (shortcut->offset > PageGetMaxOffsetNumber(page))
		return false;
	item = PageGetItemId(page, shortcut->offset);
	if (!ItemIdIsNormal(item))
		return false;
	ItemPointerSet(&tid, ItemPointerGetBlockNumber(&shortcut->root), shortcut->offset);
	*tuple = (HeapTupleData) {ItemIdGetLength(item), tid, shortcut->relid,
							  (HeapTupleHeader) PageGetItem(page, item)};

	/* a search that is not the first call begins with the next version */
	return HeapTupleHeaderGetRawXmin(tuple->t_data) == shortcut->xmin &&
		(HeapTupleSatisfiesVisibility(tuple, snapshot, buffer) ||
		 heap_hot_search_buffer(&tid, rel, buffer, snapshot, tuple, NULL, false));
}

/*
 * Set *tuple to the version that the snapshot sees in the HOT chain at "root", and remember it as a
 * shortcut.  Returns false if there is none.  The caller has locked the buffer.
 */
static bool
search_chain(Relation rel, Buffer buffer, ItemPointerData root, Snapshot snapshot, HeapTuple tuple)
{
	Oid			relid = RelationGetRelid(rel);
	Shortcut   *shortcut = &shortcuts[(murmurhash32(relid + ItemPointerGetBlockNumber(&root)) +
									   ItemPointerGetOffsetNumber(&root)) % lengthof(shortcuts)];
	ItemPointerData tid = root;

	if (!(shortcut->relid == relid && ItemPointerEquals(&shortcut->root, &root) &&
		  take_shortcut(shortcut, rel, buffer, snapshot, tuple)) &&
		!heap_hot_search_buffer(&tid, rel, buffer, snapshot, tuple, NULL, true))
		return false;
	if (HeapTupleIsHeapOnly(tuple))
		*shortcut = (Shortcut) {relid, root, ItemPointerGetOffsetNumber(&tuple->t_self),
								HeapTupleHeaderGetRawXmin(tuple->t_data)};
	return true;
}

Buffer
cvg_hint_follow(Relation rel, ItemPointerData tid, Snapshot snapshot, Size room, HeapTuple tuple)
{
	Buffer		buffer;
	bool		found;

	Assert(!IsMVCCSnapshot(snapshot));
	if (rel->rd_tableam != GetHeapamTableAmRoutine() ||
		!cvg_has_block(rel, ItemPointerGetBlockNumber(&tid)))
		return InvalidBuffer;
	buffer = ReadBuffer(rel, ItemPointerGetBlockNumber(&tid));

	/* false on PostgreSQL 19 if the page needs pruning, which only an index scan can do there */
	found = cvg_prune_page(rel, buffer, room);
	if (found)
	{
		LockBuffer(buffer, BUFFER_LOCK_SHARE);
		found = search_chain(rel, buffer, tid, snapshot, tuple);
		LockBuffer(buffer, BUFFER_LOCK_UNLOCK);
	}
	if (found)
		return buffer;
	ReleaseBuffer(buffer);
	return InvalidBuffer;
}

/*
 * Remember the TID of a key.  A run's hint follows its first key.  If another of its keys has
 * moved, that key gets its own hint.
 */
void
cvg_hint_note(CvgHinted what, Oid relid, int64 keyhash, const ItemPointerData *tid)
{
	bool		own = false;	/* the key needs a hint of its own */

	for (int i = 0; cvg_row_hints != NULL && i < CVG_MAX_HINTS; i++)
	{
		bool		of_key = i > 0; /* the run comes first */
		uint32		tag;
		pg_atomic_uint64 *word = word_of(of_key, what, relid, keyhash, &tag);
		ItemPointerData said;
		bool		any = read_hint(pg_atomic_read_u64(word), tag, keyhash, &said);
		uint32		low = (tag << RUN_SHIFT | nth_of_run(keyhash)) << OFFSET_BITS |
			ItemPointerGetOffsetNumber(tid);

		if (any && ItemPointerEquals(&said, unconstify(ItemPointerData *, tid)))
			continue;
		if (!of_key && any && nth_of_run(keyhash) != 0)
			own = true;
		else if (!of_key || any || own)
			pg_atomic_write_u64(word, (uint64) ItemPointerGetBlockNumber(tid) << 32 | low);
	}
}
