/*-------------------------------------------------------------------------
 *
 * rowhints.h
 *	  Where rows, and their entries in converge.states, were when they were last seen.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_TABLE_ROWHINTS_H
#define CVG_TABLE_ROWHINTS_H

#include "node/compat.h"

#include "access/htup.h"
#include "executor/tuptable.h"
#include "storage/buf.h"
#include "storage/itemptr.h"
#include "utils/snapshot.h"

/* What a key is used to find. */
typedef enum CvgHinted
{
	CVG_HINTED_STATE,			/* the row's entry in converge.states */
	CVG_HINTED_ROW
} CvgHinted;

#define CVG_MAX_HINTS	2

/* Fill in the line pointers that its index entry may have, and return their number. */
extern int	cvg_hints_find(CvgHinted what, Oid relid, int64 keyhash, ItemPointerData *places);

/*
 * Find the version at that place that the snapshot sees, whatever its key, and return its pinned
 * buffer or InvalidBuffer.  The page is pruned if it has less free space than "room".  The caller
 * has locked the table.
 */
extern Buffer cvg_hint_follow(Relation rel, ItemPointerData place, Snapshot snapshot, Size room,
							  HeapTuple tuple);

/* Remember a place that the hints did not lead to. */
extern void cvg_hint_note(CvgHinted what, Oid relid, int64 keyhash, const ItemPointerData *place);

/*
 * Call between index_getnext_tid() and index_fetch_heap(); row is the expected length of a row.
 *
 * An index scan prunes each page that it moves to, as soon as the page has one dead version and is
 * as full as its fillfactor allows.  Where rows are updated all the time, that costs a fifth of
 * applying an UPDATE.  So we move the scan to the page beforehand, and prune only if the next
 * version has no room.
 */
static inline void
cvg_prune_if_full(IndexScanDesc scan, Size row)
{
	cvg_index_prune(scan, 2 * MAXALIGN(row));
}

/* The length of a row that was fetched. */
static inline Size
cvg_fetched_length(TupleTableSlot *slot)
{
	return TTS_IS_BUFFERTUPLE(slot) ? ((HeapTupleTableSlot *) slot)->tuple->t_len : BLCKSZ;
}

#endif							/* CVG_TABLE_ROWHINTS_H */
