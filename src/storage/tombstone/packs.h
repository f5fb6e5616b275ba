/*-------------------------------------------------------------------------
 *
 * packs.h
 *	  Access to converge.tombstone_packs: tombstones of large transactions, many to a row.
 *
 * A *tombstone* has the key, the replication metadata and the values of a deleted row.  It is
 * *taken* when a transaction uses it up, as by inserting the key again.  Other files find and take
 * tombstones through storage.h, which hides where they are.
 *
 * A row and an index entry for each tombstone cost several times as much as the DELETE itself.  A
 * *pack* holds up to 64 tombstones of one table, sorted by the hashes of their keys (relkey.h).  It
 * is updated only by converge.erase().
 *
 * Finding.  A table has a few *layers* of packs, and the ranges of hashes in one layer do not
 * overlap.  So a hash can only be in the first pack of each layer that ends at or after it.
 * Writers of packs for one table exclude each other by a lock.  A writer that does not get the lock
 * at once, or finds no layer with room for its range, writes ordinary tombstones.  So the cost of a
 * search is bounded.
 *
 * Taking.  If a transaction had to update a pack to take a tombstone, it would block writers of 63
 * unrelated keys.  Instead, before its commit it inserts a *row of bits*, which says which
 * tombstones of that pack it has taken.  That is no lock, and two transactions may take the same
 * tombstone.  Nor is there a lock for a key that has no tombstone, and the same checks make both
 * cases safe: each writer of a key stores its row or tombstone first, and then looks for that of
 * another (core/row/arrival.h).
 *
 * Searches use SnapshotSelf, because an MVCC snapshot would make serializable transactions fail
 * over unrelated keys.  In the index the rows of bits come before their pack, so a pack that is
 * dropped meanwhile is never seen without them.
 *
 * Gaps.  Dropped packs stay in the index until VACUUM, and each search would walk past all of them
 * to the next pack.  So a transaction remembers one such *gap* in each layer, for as long as no
 * pack can have appeared in it.  For that, a writer is counted in CvgShared.packers from before its
 * commit until after it.
 *
 * Copies.  Keys that are numbers mostly come in order, so the next one is in the pack that was read
 * last, which is said to be *at hand*.  Other keys come to their packs at random, so a transaction
 * also keeps copies of the packs that it has had to read several times, as memory allows.
 *
 * Crash.  Packs and bits are ordinary rows of the transaction that deletes or inserts.
 *
 * The low 32 bits of CvgShared.packers count the transactions that are committing packs, and its
 * high 32 bits those that have ended.  deleters.c explains the number "calm".
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_PACKS_H
#define CVG_CATALOG_PACKS_H

#include "node/compat.h"

#include "access/htup.h"
#include "storage/state/waiting_rows.h"
#include "storage/tombstone/pack_body.h"
#include "utils/relcache.h"
#include "utils/snapshot.h"

/* A key that is looked for among the tombstones or the quarantined rows. */
typedef struct CvgShelfKey
{
	Oid			relid;
	int64		keyhash;
	bool		(*matches) (CvgSlice key, void *arg);	/* is a stored key equal to it? */
	void	   *arg;
	bool		others;			/* skip what this transaction has written */
	uint64		calm;			/* cvg_deleters_calm() before the search, or 0 */
} CvgShelfKey;

/* A tombstone in a pack.  Its bytes are valid until the next call of a function in this file. */
typedef struct CvgPacked
{
	const CvgKeyedRow *row;
	uint32		pack;			/* a number that the pack has in this transaction */
	int			index;			/* below CVG_PACK_ROWS */
} CvgPacked;

/*
 * Try to write one pack from the first of these rows, which are sorted by table and hash.  Returns
 * the number of rows that were considered, at least 1.  If *packed is false, no pack was written,
 * and the caller has to write those rows singly.
 */
extern int	cvg_pack_write(CvgKeyedRow **rows, int n, bool *packed);

/* Was the last pack that this transaction wrote one of this table? */
extern bool cvg_packs_begun(Oid relid);

/*
 * Find the packed tombstone of a key, and return whether there is one.  Without a snapshot, this
 * sees what is committed now or written by this transaction.  Never waits.
 */
extern bool cvg_packed_find(const CvgShelfKey *key, Snapshot snapshot, CvgPacked *out);

/*
 * Find the tombstone of a key in this transaction's copies of packs only.  *certain is set if
 * nobody else has deleted rows of the table since the copy was read, so that this is the key's only
 * tombstone.
 */
extern bool cvg_packed_at_hand(const CvgShelfKey *key, CvgPacked *out, bool *certain);

/*
 * Stop using the present copies of packs; call this on writing tombstones.  A copy does not show
 * what others have taken since it was read, so a tombstone in it could hide the new one of its key.
 */
extern void cvg_packs_distrust_copies(void);

/*
 * Take a tombstone that one of the two searches above has returned.  Returns false if this
 * transaction has taken it before.  Other transactions may take it as well.
 */
extern bool cvg_packed_take(uint32 pack, int index);

/* Before the commit, insert the rows of bits for what was taken, and announce any new packs. */
extern void cvg_packs_commit(void);

/* Put back what an aborted subtransaction has taken. */
extern void cvg_packs_roll_back(SubTransactionId subid);

/* A scan of packed tombstones.  A NULL pointer is a valid, empty scan. */
typedef struct CvgPackScan CvgPackScan;

/*
 * Begin an unordered scan of a table's packed tombstones with hashes from "first" to "last", or of
 * those of all tables for InvalidOid.  A NULL snapshot means SnapshotSelf.
 */
extern CvgPackScan *cvg_packs_begin(Oid relid, int64 first, int64 last, Snapshot snapshot);

/*
 * Fetch the next tombstone that is not taken; false at the end.  It cannot be taken through *out.
 */
extern bool cvg_packs_next(CvgPackScan *scan, CvgPacked *out);

/* End a scan, and free it. */
extern void cvg_packs_end(CvgPackScan *scan);

/* Receives one tombstone.  Only cvg_packs_sweep() uses the result. */
typedef bool (*CvgKeyedRowFn) (const CvgKeyedRow *row, void *arg);

/* Call fn for each tombstone in a row of converge.tombstone_packs, including taken ones. */
extern void cvg_pack_read(HeapTuple tuple, TupleDesc desc, CvgKeyedRowFn fn, void *arg);

/*
 * Call fn for each tombstone in the packs that a new scan finds.  Gives up and returns false after
 * reading about "most" tombstones, taken ones included.
 */
extern bool cvg_packs_survey(CvgPackScan *scan, int64 most, CvgKeyedRowFn fn, void *arg);

/*
 * Give all tombstones in the packs of a new scan, including taken ones, the images that fn returns.
 * Before it replaces one, fn must lock the table's writers out, since their searches could miss a
 * pack that is updated.  So could a build of the filter, which written() has to tell.  Returns
 * false if a pack was changed by somebody else meanwhile.
 */
extern bool cvg_packs_shorten(CvgPackScan *scan, CvgImageFn fn, CvgKeyedRowFn written, void *arg);

/*
 * Examine the next few packs, and drop those whose tombstones are all taken, or expired as
 * forgotten() says.  Adds an estimate of the dropped tombstones to *dropped.  Returns true after
 * the last pack of all tables; the next call then starts over.
 */
extern bool cvg_packs_sweep(CvgKeyedRowFn forgotten, void *arg, int *dropped);

/* Open converge.tombstone_packs with AccessShareLock. */
extern Relation cvg_packs_open(void);

/* Delete the packs of a table, or with InvalidOid all. */
extern void cvg_packs_delete(Oid relid);

#endif							/* CVG_CATALOG_PACKS_H */
