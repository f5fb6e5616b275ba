/*-------------------------------------------------------------------------
 *
 * rowhints.h
 *	  Remembering where rows were last found, to spare index searches.
 *
 * A *hint* is a guess at a row's TID, kept in shared memory under its table and the hash of its key
 * (relkey.h).  Apply, which writes the changes of other nodes, uses hints to find rows of users'
 * tables.  state_singles.c uses them for converge.states, which has the replication metadata of
 * such rows.  A hint may be wrong, so the caller must check the key of the row that it finds.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_STATE_ROWHINTS_H
#define CVG_STATE_ROWHINTS_H

#include "node/compat.h"

#include "access/htup.h"
#include "executor/tuptable.h"
#include "storage/buf.h"
#include "storage/itemptr.h"
#include "utils/snapshot.h"

/* What a hint leads to. */
typedef enum CvgHinted
{
	CVG_HINTED_STATE,			/* the key's row in converge.states */
	CVG_HINTED_ROW				/* the row in the user's table */
} CvgHinted;

#define CVG_MAX_HINTS	2

/*
 * Fill in places[] with up to CVG_MAX_HINTS TIDs that a key's index entry may point to, and return
 * their number.
 */
extern int	cvg_hints_find(CvgHinted what, Oid relid, int64 keyhash, ItemPointerData *tids);

/*
 * Set *tuple to the version that the snapshot sees in the HOT chain at "tid", whatever its key,
 * and return its pinned buffer.  Returns InvalidBuffer if there is none.  The page is pruned if it
 * has less free space than "room".  The caller has locked the table.
 */
extern Buffer cvg_hint_follow(Relation rel, ItemPointerData tid, Snapshot snapshot, Size room,
							  HeapTuple tuple);

/* Remember the TID of a key's index entry, after the hints have not led to it. */
extern void cvg_hint_note(CvgHinted what, Oid relid, int64 keyhash, const ItemPointerData *tid);

/*
 * Make an index scan prune its next heap page only if that is full.  Call this between
 * index_getnext_tid() and index_fetch_heap(); "row" is the expected length of a row.  An index scan
 * prunes each page that it moves to, as soon as the page has one dead version and is as full as its
 * fillfactor allows.  Where rows are updated all the time, that costs a fifth of applying an
 * UPDATE.  So we move the scan to the page beforehand, and prune only if the next version has no
 * room.
 */
static inline void
cvg_prune_if_full(IndexScanDesc scan, Size row)
{
	cvg_index_prune(scan, 2 * MAXALIGN(row));
}

/* Return the length of a row that was fetched into a slot, or BLCKSZ if it is not a heap tuple. */
static inline Size
cvg_fetched_length(TupleTableSlot *slot)
{
	return TTS_IS_BUFFERTUPLE(slot) ? ((HeapTupleTableSlot *) slot)->tuple->t_len : BLCKSZ;
}

#endif							/* CVG_STATE_ROWHINTS_H */
