/*-------------------------------------------------------------------------
 *
 * counter_moves.h
 *	  Keeping the contributions to a counter when its row changes its key.
 *
 * A change of the key is a delete and an insert.  If the whole count were the inserter's
 * contribution, two nodes that make the same change would double it.  So the base, each share and
 * each item of the old row become items (united_counts.h) of the new one.  Their ids follow from
 * the old row alone, and of two items with one id only the later version counts.
 *
 * A delete ends only the copies of these items that it has seen: if another node has made the same
 * change meanwhile, its row stays, and must keep its count.  So a floor takes back such an item
 * only while its share still has it, as after a reset, and a replica drops them after a delete.
 *
 * Each move gives the items new ids.  Otherwise a row that returns to a key would find them taken
 * back by its own delete.  The low bits of an id count the moves, and items that have made eight
 * are added up into one, which bounds the state of a row that keeps moving.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_MERGE_COUNTER_MOVES_H
#define CVG_MERGE_COUNTER_MOVES_H

#include "node/compat.h"

#include "storage/merge/counter.h"

/*
 * Return what all counters of a row with this state bring along to a new key; empty if nothing.
 * "key_tag" is that of the old key (node/catalog/key_tags.h).  The bytes are never stored.
 */
extern CvgSlice cvg_counts_to_move(CvgRel *rel, TupleTableSlot *slot, CvgSlice state,
								   int64 key_tag);

/* Return the part of such bytes that is for the insert of one column, if it can take them. */
extern CvgMovedCount cvg_moved_count(const CvgCounterWrite *write, CvgSlice moved);

#endif							/* CVG_MERGE_COUNTER_MOVES_H */
