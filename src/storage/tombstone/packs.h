/*-------------------------------------------------------------------------
 *
 * packs.h
 *	  converge.tombstone_packs: tombstones of large transactions, many to a row.
 *
 * Tombstones are found and taken through storage/tombstone/storage.h, so that nobody else has to
 * know where one is.  Before ALTER EXTENSION UPDATE has made the table there are no packs, and none
 * is written.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_PACKS_H
#define CVG_CATALOG_PACKS_H

#include "node/compat.h"

#include "access/htup.h"
#include "storage/table/waiting_rows.h"
#include "utils/relcache.h"
#include "utils/snapshot.h"

#define CVG_PACK_ROWS	64

/* A key whose row is looked for on a shelf. */
typedef struct CvgShelfKey
{
	Oid			relid;
	int64		keyhash;
	bool		(*matches) (CvgSlice key, void *arg);	/* is it this one? */
	void	   *arg;
	bool		others;			/* skip what this transaction has written */
	uint64		calm;			/* cvg_deleters_calm() before the search, or 0 */
} CvgShelfKey;

/* A tombstone in a pack.  Its bytes are good until the next call here. */
typedef struct CvgPacked
{
	const CvgKeyedRow *row;
	uint32		pack;			/* a number that the pack has in this transaction */
	int			index;			/* below CVG_PACK_ROWS */
} CvgPacked;

/*
 * Write one pack of the first few of these rows, which are in the order of tables and hashes.
 * Returns how many rows that is about; if *packed is false, the caller has to write them one by
 * one.
 */
extern int	cvg_pack_write(CvgKeyedRow **rows, int n, bool *packed);

/* Was the last pack that this transaction wrote one of this table? */
extern bool cvg_packs_begun(Oid relid);

/*
 * Find the tombstone of a key.  Without a snapshot, what is committed now and our own.  Never
 * waits.
 */
extern bool cvg_packed_find(const CvgShelfKey *key, Snapshot snapshot, CvgPacked *out);

/*
 * Look only into the packs of which this transaction has copies.  *certain: nobody else has deleted
 * anything since that one was read, so that this is the key's only tombstone.
 */
extern bool cvg_packed_at_hand(const CvgShelfKey *key, CvgPacked *out, bool *certain);

/*
 * Call this on writing tombstones.  A copy does not show what others have taken since it was read,
 * so a tombstone in it could hide the new one of its key.
 */
extern void cvg_packs_distrust_copies(void);

/* False if this transaction has taken it before.  Others may take it as well. */
extern bool cvg_packed_take(uint32 pack, int index);

/* Before the commit: write down what was taken. */
extern void cvg_packs_commit(void);

/* Put back what an aborted subtransaction has taken. */
extern void cvg_packs_roll_back(SubTransactionId subid);

/*
 * The tombstones of a table that have these hashes, in no order; or with InvalidOid all.  NULL is
 * an empty scan.
 */
typedef struct CvgPackScan CvgPackScan;

extern CvgPackScan *cvg_packs_begin(Oid relid, int64 first, int64 last, Snapshot snapshot);
extern bool cvg_packs_next(CvgPackScan *scan, CvgPacked *out);
extern void cvg_packs_end(CvgPackScan *scan);

/* Offer all tombstones in a row of the table to fn, taken ones too. */
typedef bool (*CvgKeyedRowFn) (const CvgKeyedRow *row, void *arg);
extern void cvg_pack_read(HeapTuple tuple, TupleDesc desc, CvgKeyedRowFn fn, void *arg);

/*
 * Pass all that a new scan finds to fn.  Gives up and returns false after "most" tombstones, taken
 * ones included.
 */
extern bool cvg_packs_survey(CvgPackScan *scan, int64 most, CvgKeyedRowFn fn, void *arg);

/*
 * Go through some more packs, and drop those whose tombstones have all been taken or are forgotten,
 * as fn says.  True at the end; the next call then begins anew.  Adds to *dropped.
 */
extern bool cvg_packs_sweep(CvgKeyedRowFn forgotten, void *arg, int *dropped);

/* Their table, or NULL. */
extern Relation cvg_packs_open(void);

/* Delete the packs of a table, or with InvalidOid all. */
extern void cvg_packs_delete(Oid relid);

#endif							/* CVG_CATALOG_PACKS_H */
