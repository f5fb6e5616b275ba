/*-------------------------------------------------------------------------
 *
 * storage.h
 *	  Rows that are not in their table: converge.tombstones, those that were deleted
 *	  and that somebody may still write to, and converge.quarantine.
 *
 * Both are tables (relid oid, keyhash int8, key bytea, state row_state, image bytea)
 * with an index (relid, keyhash); relid is the root's.  Who knows the key of a row
 * uses storage/tombstone/tombstone.h.  The tombstones of large transactions are first in memory
 * (storage/table/waiting_rows.h) and then in packs (packs.h); the functions here find them in all
 * three places.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_TOMBSTONE_STORAGE_H
#define CVG_TOMBSTONE_STORAGE_H

#include "node/compat.h"

#include "access/genam.h"
#include "storage/bufmgr.h"
#include "storage/itemptr.h"
#include "storage/tombstone/packs.h"
#include "utils/relcache.h"
#include "utils/snapshot.h"

typedef enum CvgShelf
{
	CVG_TOMBSTONES,
	CVG_QUARANTINE
} CvgShelf;

typedef struct CvgShelved
{
	ItemPointerData tid;		/* of the shelf row, or what stands for it */
	CvgSlice	key;
	CvgSlice	state;
	CvgSlice	image;			/* may be empty: row contents unknown */
} CvgShelved;

/* ---- one key ---- */

/*
 * Find the row of a key; copies into the current context.  snapshot NULL: the
 * answer about finished transactions and our own; waits for the one that is just
 * inserting or deleting the row of this key.
 */
extern bool cvg_shelf_search(CvgShelf shelf, const CvgShelfKey *key, Snapshot snapshot,
							 CvgShelved *out);

/* Is its tombstone still where it was found? */
extern bool cvg_tombstone_at(ItemPointer tid, const CvgShelfKey *key, CvgShelved *out);

/*
 * Insert a row; the caller makes it visible to itself.  reason and detail only for
 * the quarantine, NULL for tombstones.
 */
extern void cvg_shelf_put(CvgShelf shelf, Oid relid, int64 keyhash, CvgSlice key, CvgSlice state,
						  CvgSlice image, const char *reason, const char *detail);

/*
 * Find a tombstone without a search: one that waits to be written, or one in a pack that was read
 * before.  That one may have been replaced since, unless *certain.
 */
extern bool cvg_tombstone_at_hand(const CvgShelfKey *key, CvgShelved *out, bool *certain);

/* Keep a tombstone in memory until the commit.  False if there is no room. */
extern bool cvg_tombstone_put_off(Oid relid, int64 keyhash, CvgSlice key, CvgSlice state,
								  CvgSlice image);

/* Are at least n in memory, which came in the order of their hashes? */
extern bool cvg_tombstones_in_order(int n);

/* Is it one of this transaction that has not been written yet? */
extern bool cvg_tombstone_waits(ItemPointer tid);

/* Is it a row of converge.tombstones?  Only deleting one of those takes a lock. */
extern bool cvg_tombstone_is_row(ItemPointer tid);

/* Write the tombstones that wait now, and not just before the commit. */
extern void cvg_tombstones_write(void);

/* written hears of each tombstone once it is in a table. */
extern void cvg_shelves_init(CvgKeyedRowFn written);

/*
 * Delete a row that was found; waits for others.  False when another
 * transaction (or this one) has deleted it since: look again.  A packed tombstone is no lock,
 * and several transactions may delete it.
 */
extern bool cvg_shelf_delete(CvgShelf shelf, ItemPointer tid);

/* ---- many ---- */

typedef struct CvgShelfScan
{
	Relation	rel;
	Snapshot	snapshot;
	SysScanDesc scan;
	HeapTuple	tuple;			/* the row at hand; NULL once those in packs have begun */
	CvgPackScan *packs;
	CvgPacked	packed;
	bool		in_packs;
	bool		gave_tid;		/* the lock is kept after the scan */
} CvgShelfScan;

/* All rows; or those of a table whose keys have these hashes, first to last. */
extern void cvg_shelf_begin_all(CvgShelfScan *s, CvgShelf shelf, Snapshot snapshot);
extern void cvg_shelf_begin(CvgShelfScan *s, CvgShelf shelf, Oid relid, int64 first, int64 last,
							Snapshot snapshot);
extern bool cvg_shelf_next(CvgShelfScan *s);
extern void cvg_shelf_end(CvgShelfScan *s);

/*
 * Of the row at hand: its table, and the hash of its key; the rest, copied into the current
 * context.
 */
extern Oid	cvg_shelf_place(const CvgShelfScan *s, int64 *keyhash);
extern void cvg_shelf_row(CvgShelfScan *s, CvgShelved *out);

/* Is there one of these?  snapshot NULL: those of transactions in progress included. */
extern bool cvg_shelf_has(CvgShelf shelf, Oid relid, int64 first, int64 last, Snapshot snapshot);

/*
 * Pass the hashes of a table's written tombstones, committed or ours, to fn, from the hash "first"
 * on.  Gives up and returns false after the work of reading "most" packed ones.
 */
extern bool cvg_tombstones_survey(Oid relid, int64 first, int64 most, CvgKeyedRowFn fn, void *arg);

/* Are there no tombstones at all?  False says nothing. */
extern bool cvg_tombstones_none(void);

/* Is there any row, one that is not committed yet or not gone for good included? */
extern bool cvg_shelf_any(CvgShelf shelf);

/* The next table, after one, that has rows there; InvalidOid: none. */
extern Oid	cvg_shelf_next_table(CvgShelf shelf, Oid after);

/*
 * Offer each row of a table to fn, which may put another image in its place.  The
 * caller's lock on the table keeps all others out.
 */
typedef bool (*CvgImageFn) (const CvgShelved *row, CvgBuf *image, void *arg);
extern void cvg_shelf_change_images(CvgShelf shelf, Oid rootid, CvgImageFn fn, void *arg);

/* Delete what there is of a table that is not replicated any more. */
extern void cvg_shelves_forget(Oid relid);

/* ---- by page: to learn of all tombstones in pieces (storage/tombstone/filter.c) ---- */

/* The table of single tombstones, or that of packs, for which it may be NULL. */
extern Relation cvg_tombstones_open(bool packs);
extern void cvg_tombstones_read_block(Relation rel, BlockNumber block,
									  BufferAccessStrategy strategy, CvgKeyedRowFn fn, void *arg);

/* ---- with SPI connected, as the superuser ---- */

typedef struct CvgTombstone
{
	ItemPointerData tid;
	Oid			relid;
	int64		keyhash;
	CvgSlice	state;
} CvgTombstone;

/* Some tombstones, in the order of tables and hashes, after one; they live as long as SPI. */
extern CvgTombstone *cvg_tombstones_after(Oid relid, int64 keyhash, int max, uint64 *n);

/* Make both empty, and forget the quarantined changes with them. */
extern void cvg_shelves_truncate(void);

/* The OIDs of the tables that this locks exclusively. */
extern List *cvg_shelves_tables(void);

/* Quarantined rows of a table, as a json array; is one of them of this key, a json object? */
extern char *cvg_quarantine_shown(Oid relid);
extern bool cvg_quarantine_shows_key(Oid relid, const char *key);

#endif							/* CVG_TOMBSTONE_STORAGE_H */
