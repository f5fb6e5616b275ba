/*-------------------------------------------------------------------------
 *
 * united_counts.h
 *	  What converge.unite() adds to a column with the strategy "counter".
 *
 * Two nodes may each unite the same duplicate, and its count must be added once.  So that count is
 * no part of the writer's total.  It follows the total as an *item*, which names the duplicate, and
 * of all items for one duplicate only the latest counts.  A reset copies a replica's bytes into its
 * floor, and so takes back the items too.
 *
 * Other amounts that must count once are items as well: see counter_moves.h and counter_seeds.h.
 *
 *	 items: (u64 duplicate | varint version | slice amount)*
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_MERGE_UNITED_COUNTS_H
#define CVG_MERGE_UNITED_COUNTS_H

#include "node/compat.h"

#include "core/base/buf.h"

/* The bits of an id that count how often its item has moved to another key. */
#define CVG_AGE_MASK	UINT64CONST(7)

/* The count that a duplicate had. */
typedef struct CvgUnitedCount
{
	uint64		duplicate;		/* a hash that is the same on all nodes */
	CvgStamp	version;		/* of its last write */
	CvgSlice	amount;			/* opaque here */
} CvgUnitedCount;

/* The duplicate whose counts an UPDATE of converge.unite() is adding to a table, if any. */
typedef struct CvgUniting
{
	Oid			rootid;
	uint64		duplicate;
	CvgStamp	version;
	bool		continues;		/* it adds only what has changed since an earlier call */
} CvgUniting;

extern CvgUniting cvg_uniting;

/* Add encoded items to a list of CvgUnitedCount *, which keeps the latest for each duplicate. */
extern List *cvg_united_counts_add(List *counts, CvgSlice items);

/* Add a copy of one item likewise. */
extern List *cvg_united_count_add(List *counts, const CvgUnitedCount *count);

/* Return the item of a duplicate in such a list, or NULL. */
extern CvgUnitedCount *cvg_united_count_of(List *counts, uint64 duplicate);

/* Append encoded items to a buffer, with "count" in place of any for the same duplicate. */
extern void cvg_united_counts_put(CvgSlice items, const CvgUnitedCount *count, CvgBuf *out);

#endif							/* CVG_MERGE_UNITED_COUNTS_H */
