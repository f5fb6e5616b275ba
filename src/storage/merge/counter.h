/*-------------------------------------------------------------------------
 *
 * counter.h
 *	  The strategy "counter": recording a write as a contribution, and showing the sum.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_MERGE_COUNTER_H
#define CVG_MERGE_COUNTER_H

#include "node/compat.h"

#include "core/row/rowstate.h"
#include "storage/table/relinfo.h"

/* What a row brings along in one column when it changes its key (counter_moves.h). */
typedef struct CvgMovedCount
{
	CvgSlice	shown;			/* the column's value as an amount; empty if nothing is brought */
	CvgSlice	items;			/* the contributions to it (united_counts.h) */
} CvgMovedCount;

/* One write to a column with the strategy "counter". */
typedef struct CvgCounterWrite
{
	CvgRel	   *rel;
	int			column;
	const CvgCellView *view;	/* before the write */
	CvgSlice	self;			/* the writer's replica id */
	TupleTableSlot *oldslot;	/* NULL for an insert */
	TupleTableSlot *newslot;
	bool		may_seed;		/* it is an insert, and no hit (counter_seeds.h) */
	CvgMovedCount moved;
} CvgCounterWrite;

/*
 * Put what a write does to the unit's cell into "cells", which has room for two, and return their
 * number.  *sets_base is set if the unit also counts as written.
 */
extern int	cvg_counter_record(const CvgCounterWrite *write, CvgCellWrite *cells, bool *sets_base);

/* Return the value of a whole write to a unit that has counts, for CvgCellWrite.value. */
extern CvgSlice cvg_counter_base(CvgRel *rel, int unit, TupleTableSlot *slot);

/*
 * Add a note to a contribution if the sum in "after" differs from the assigned value only by
 * rounding or in its scale.  Returns whether it has done so.
 */
extern bool cvg_counter_amend(const CvgCounterWrite *write, const CvgCellView *after,
							  CvgCellWrite *cell);

/* Return the latest base of a cell, which is the one that the strategy "counter" builds on. */
extern NullableDatum cvg_counter_latest_base(CvgRel *rel, int column, const CvgCellView *view);

/* Return what a column shows whose cell has counts.  "base" is the merge of the cell's values. */
extern NullableDatum cvg_counter_fold(CvgRel *rel, int column, const CvgCellView *view,
									  NullableDatum base);

/* Return the exact sum as a numeric if the column cannot hold it, and otherwise 0. */
extern Datum cvg_counter_excess(CvgRel *rel, int column, const CvgCellView *view);

/* Is a value of a countable column outside its simple bounds (bounds.h)? */
extern bool cvg_counter_refuses(CvgRel *rel, int column, Datum value);

/* Is it one of them, or the end of the type's range?  Then the sum may be beyond it. */
extern bool cvg_counter_is_at_limit(CvgRel *rel, int column, Datum value);

/* Does a column have this strategy? */
static inline bool
cvg_column_is_counter(const CvgRelColumn *col)
{
	return col->strategy != NULL && col->strategy->kind == CVG_STRATEGY_COUNTER;
}

/* Return what one replica has contributed to a count, as text. */
extern char *cvg_counter_share_text(Oid type, const CvgCellView *view, int share);

/* Return what the items have contributed, as text that continues a list; or an empty one. */
extern char *cvg_counter_united_text(Oid type, const CvgCellView *view);

#endif							/* CVG_MERGE_COUNTER_H */
