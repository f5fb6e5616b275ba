/*-------------------------------------------------------------------------
 *
 * strategy.h
 *	  How concurrent writes to an ordinary column are merged.
 *
 * A strategy has two sides.  A local write is *recorded* in the row's state in
 * one of four ways: as a value that the next write replaces (lww), as a value
 * that is kept beside concurrent ones, as a contribution to a count, or as
 * facts about the parts of a set, document, list or text.  That
 * is all that merging states needs to know (core/row/rowcell.h).  What the
 * column *shows* is then computed from the merged state: the fold.  So nodes
 * that disagree about a strategy for a while still agree about states, and show
 * the same once they agree.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_MERGE_STRATEGY_H
#define CVG_MERGE_STRATEGY_H

#include "node/compat.h"

#include "core/row/rowstate.h"
#include "storage/table/relcache.h"
#include "storage/table/relinfo.h"

/* The strategy of a unit: what was set last for one of its columns; NULL if none. */
extern const CvgStrategy *cvg_unit_strategy(CvgRel *rel, int unit);

/* --- recording --- */

/*
 * What an insert (oldslot is NULL) or update writes into the state.  For an insert,
 * old_state and image are those of the deleted row that it replaces.  units are
 * those with a changed column.  A counter may then show another value than was
 * assigned; cvg_strategy_show_counts() adds those to replaced.
 */
struct CvgReplaced;
typedef struct CvgRecorded
{
	CvgCellWrite *cells;
	int			ncells;
	uint32	   *units;
	int			nunits;
	const CvgCellView *before;	/* by unit; NULL if the row had no cells */
} CvgRecorded;

/* Who writes. */
typedef struct CvgRecorder
{
	CvgSlice	self;
	CvgSeenFn	seen;
	TupleTableSlot *shown;		/* the row's current version, whose values the change will have */
	bool		(*inserts_seed) (const CvgRel *rel, int column);	/* see counter_seeds.h */
	CvgSlice	moved;			/* if it inserts a row that had another key (counter_moves.h) */
} CvgRecorder;

extern void cvg_strategy_record(CvgRel *rel, CvgSlice old_state, const CvgRecorder *by, TupleTableSlot *oldslot,
								TupleTableSlot *newslot, const uint32 *units, int nunits, CvgRecorded *out);
extern void cvg_strategy_show_counts(CvgRel *rel, CvgSlice state, TupleTableSlot *newslot,
									 struct CvgReplaced *replaced);

/*
 * Call this if a counter would show another value than was assigned.  Returns true if it has
 * changed "rec" so that rounding no longer causes that; "state" must then be computed again.
 */
extern bool cvg_strategy_amend(CvgRel *rel, CvgSlice state, TupleTableSlot *oldslot,
							   TupleTableSlot *newslot, CvgRecorded *rec);

/*
 * Set while one of our functions runs an UPDATE with a special meaning.  reset()
 * sets its column instead of counting.  resolve() writes every unit that has
 * several values, even if what it shows stays.  repair() writes all units.
 */
typedef enum CvgRewriteMode
{
	CVG_REWRITE_NONE,
	CVG_REWRITE_RESET,
	CVG_REWRITE_RESOLVE,
	CVG_REWRITE_ALL
} CvgRewriteMode;

typedef struct CvgRewriting
{
	CvgRewriteMode mode;
	Oid			rootid;
	const char *column;
} CvgRewriting;

extern CvgRewriting cvg_rewriting;

/* Add the units that such an UPDATE also writes, keeping them sorted; returns their number. */
extern int	cvg_strategy_add_kept(CvgRel *rel, CvgSlice state, uint32 *units, int nunits);

/* --- showing --- */

/*
 * A row whose columns are folded.  Its key is in slot (of this relation) or, if
 * that is NULL, in keys.  The rest is private, and zero at first.
 */
typedef struct CvgFold
{
	CvgRel	   *rel;
	CvgSlice	state;
	TupleTableSlot *slot;
	const Datum *keys;			/* in key order */
	NullableDatum *values;		/* by columns: the result of a function over the whole row */
	bool		opened;
	CvgCellView *cells;			/* by unit; NULL if there are none */
} CvgFold;

/* Is what a column shows computed from the state? */
extern bool cvg_strategy_folds(CvgFold *fold, int column);

/* Are the values that its cell keeps from before the column was grouped with others? */
extern bool cvg_strategy_keeps_former(CvgFold *fold, int column);

/*
 * What a column shows whose unit has several values or counts.  invalid_value.h
 * decides whether the column can hold that.  This may call users' functions, so
 * run it as the table's owner.
 */
extern Datum cvg_strategy_fold(CvgFold *fold, int column, bool *isnull);

/* Merge n values of a column, the earliest first, as a strategy that keeps values does. */
extern NullableDatum cvg_strategy_combine(CvgRel *rel, int column, const NullableDatum *v, int n);

/* ERROR if a value that is kept for the column can no longer be read as its type. */
extern void cvg_strategy_read_kept(CvgFold *fold, int column);

#endif							/* CVG_MERGE_STRATEGY_H */
