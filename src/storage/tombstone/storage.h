/*-------------------------------------------------------------------------
 *
 * storage.h
 *	  Storing and finding deleted and quarantined rows, which are not in their own table.
 *
 * Both kinds are on a *shelf*: converge.tombstones or converge.quarantine.  A shelf has the columns
 * (relid, keyhash, key, state, image) and an index on (relid, keyhash); for a partition, relid is
 * that of its root.  Code that has the decoded key of a row calls tombstone.h instead.
 *
 * A tombstone is in one of three places.  It *waits* in the memory of the deleting transaction
 * (storage/state/waiting_rows.h), or is a *single* row of converge.tombstones, or is in a *pack*, a
 * row of converge.tombstone_packs with up to 64 tombstones of a large transaction (packs.h).  Using
 * up a waiting or packed one is *taking* it.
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

/* The two tables for rows that are not in their own table. */
typedef enum CvgShelf
{
	CVG_TOMBSTONES,
	CVG_QUARANTINE
} CvgShelf;

/* A row that was found on a shelf. */
typedef struct CvgShelved
{
	ItemPointerData tid;		/* of the shelf row, or a made-up one if waiting or packed */
	CvgSlice	key;
	CvgSlice	state;
	CvgSlice	image;			/* may be empty: row contents unknown */
} CvgShelved;

/* ---- one key ---- */

/*
 * Find the row of a key, copy it to *out, and return whether there is one.  Without a snapshot,
 * this sees what is committed now or written by this transaction, and waits for a transaction that
 * is inserting or deleting that row.  Tombstones that wait in memory are not found; see
 * cvg_tombstone_at_hand().
 */
extern bool cvg_shelf_search(CvgShelf shelf, const CvgShelfKey *key, Snapshot snapshot,
							 CvgShelved *out);

/* Is the tombstone of a key still at the tid where it was found?  If so, copy it to *out. */
extern bool cvg_tombstone_at(ItemPointer tid, const CvgShelfKey *key, CvgShelved *out);

/*
 * Insert a row into a shelf; the caller increments the command counter.  "reason" and "detail" say
 * why a row is quarantined, and are NULL for tombstones.
 */
extern void cvg_shelf_put(CvgShelf shelf, Oid relid, int64 keyhash, CvgSlice key, CvgSlice state,
						  CvgSlice image, const char *reason, const char *detail);

/*
 * Find a key's tombstone in this transaction's memory: one that waits, or one in a pack that was
 * read before.  Returns false if none is there.  Unless *certain is set, another transaction may
 * have replaced it since.
 */
extern bool cvg_tombstone_at_hand(const CvgShelfKey *key, CvgShelved *out, bool *certain);

/*
 * Keep a tombstone in memory, to be written before the commit.  Returns false if there is no room.
 */
extern bool cvg_tombstone_put_off(Oid relid, int64 keyhash, CvgSlice key, CvgSlice state,
								  CvgSlice image);

/* Have at least n tombstones been put into memory, all in the order of their tables and hashes? */
extern bool cvg_tombstones_in_order(int n);

/* Does the tid stand for a tombstone that waits in this transaction's memory? */
extern bool cvg_tombstone_waits(ItemPointer tid);

/* Is the tid that of a real row, not of a waiting or packed tombstone?  Only rows can be locked. */
extern bool cvg_tombstone_is_row(ItemPointer tid);

/* Write the waiting tombstones to their tables now, and make them visible to this transaction. */
extern void cvg_tombstones_write(void);

/*
 * Register the function that learns of tombstones once they are in a table; it adds them to the
 * filter (filter.c).  It is not called for those of cvg_shelf_put().
 */
extern void cvg_shelves_init(CvgKeyedRowFn written);

/*
 * Delete a row that was found, waiting for others if necessary.  Returns false if this or another
 * transaction has deleted it since; the caller then searches again.  A packed tombstone is not
 * locked, so several transactions may succeed in deleting it.
 */
extern bool cvg_shelf_delete(CvgShelf shelf, ItemPointer tid);

/* Has this transaction inserted the row of converge.quarantine that was found at this tid? */
extern bool cvg_quarantined_by_this_transaction(const ItemPointerData *tid);

/* Replace the image of a quarantined row, which keeps its reason.  Lock the quarantine first. */
extern void cvg_quarantine_set_image(const ItemPointerData *tid, CvgSlice image);

/* Has a table a quarantined row that was stored with this detail? */
extern bool cvg_quarantine_has_detail(Oid relid, const char *detail);

/* ---- many ---- */

/* A scan of a shelf.  It returns the single rows and then the packed ones, but none that wait. */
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

/* Begin a scan of the rows of all tables on a shelf. */
extern void cvg_shelf_begin_all(CvgShelfScan *s, CvgShelf shelf, Snapshot snapshot);

/* Begin a scan of one table's rows whose keys have hashes from "first" to "last". */
extern void cvg_shelf_begin(CvgShelfScan *s, CvgShelf shelf, Oid relid, int64 first, int64 last,
							Snapshot snapshot);

/* Advance to the next row.  Returns false at the end. */
extern bool cvg_shelf_next(CvgShelfScan *s);

/* End a scan.  The lock on the shelf is kept if cvg_shelf_row() has returned a real tid. */
extern void cvg_shelf_end(CvgShelfScan *s);

/* Return the table of the scan's current row, and set *keyhash to the hash of its key. */
extern Oid	cvg_shelf_relid_and_hash(const CvgShelfScan *s, int64 *keyhash);

/* Copy the scan's current row to *out, in the current memory context. */
extern void cvg_shelf_row(CvgShelfScan *s, CvgShelved *out);

/*
 * Does the shelf have a row of this table with a hash from "first" to "last"?  Waiting tombstones
 * count and, without a snapshot, so do the rows of transactions in progress.
 */
extern bool cvg_shelf_has(CvgShelf shelf, Oid relid, int64 first, int64 last, Snapshot snapshot);

/*
 * Pass the hashes of a table's written tombstones, committed or ours, to fn, from the hash "first"
 * on.  Gives up and returns false after the work of reading "most" packed ones.
 */
extern bool cvg_tombstones_survey(Oid relid, int64 first, int64 most, CvgKeyedRowFn fn, void *arg);

/* Is it certain that the database has no tombstones?  Only looks whether their files are empty. */
extern bool cvg_tombstones_none(void);

/* Does the shelf's own table have any row, counting those being inserted or deleted right now? */
extern bool cvg_shelf_any(CvgShelf shelf);

/* Return the next larger OID of a table that has single rows on the shelf, or InvalidOid. */
extern Oid	cvg_shelf_next_table(CvgShelf shelf, Oid after);

/* Changes a row's image, or its key and the hash of that, and returns whether it has done so. */
typedef bool (*CvgShelvedFn) (CvgShelved *row, int64 *keyhash, void *arg);

/*
 * Call fn for each of a table's rows on a shelf, and store what it changes.  Packed tombstones
 * become single ones.  The caller's lock on the table keeps all writers out.
 */
extern void cvg_shelf_change_rows(CvgShelf shelf, Oid rootid, CvgShelvedFn fn, void *arg);

/* Delete the tombstones and quarantined rows of a table that is no longer replicated. */
extern void cvg_shelves_forget(Oid relid);

/* ---- by page: to learn of all tombstones in pieces (storage/tombstone/filter.c) ---- */

/* Open the table of single tombstones, or that of packs, with AccessShareLock. */
extern Relation cvg_tombstones_open(bool packs);

/* Pass the table and hash of each tombstone in one block to fn, including uncommitted ones. */
extern void cvg_tombstones_read_block(Relation rel, BlockNumber block,
									  BufferAccessStrategy strategy, CvgKeyedRowFn fn, void *arg);

/* ---- with SPI connected, as the superuser ---- */

/* A row of converge.tombstones, without its key and image. */
typedef struct CvgTombstone
{
	ItemPointerData tid;
	Oid			relid;
	int64		keyhash;
	CvgSlice	state;
} CvgTombstone;

/*
 * Return up to "max" single tombstones that follow (relid, keyhash) in the index, and set *n to
 * their number.  They are freed by SPI_finish().
 */
extern CvgTombstone *cvg_tombstones_after(Oid relid, int64 keyhash, int max, uint64 *n);

/*
 * Empty both shelves and the packs, as a node does when it joins a group.  Also deletes the changes
 * of other nodes that were set aside because applying them failed.
 */
extern void cvg_shelves_truncate(void);

/* Return the OIDs of the tables that cvg_shelves_truncate() locks exclusively. */
extern List *cvg_shelves_tables(void);

/* Return a table's quarantined rows as the text of a JSON array. */
extern char *cvg_quarantine_shown(Oid relid);

/* Does a table have a quarantined row whose key contains the JSON object "key"? */
extern bool cvg_quarantine_shows_key(Oid relid, const char *key);

#endif							/* CVG_TOMBSTONE_STORAGE_H */
