/*-------------------------------------------------------------------------
 *
 * fact_columns.h
 *	  Writes to columns with the strategies "set", "jsonb_merge", "list" and "text".
 *
 * Their cells have facts (core/facts/fact_cell.h).  NULL counts as empty when a write adds to it.
 * Any other write from or to a value without parts is a whole one.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_MERGE_FACT_COLUMNS_H
#define CVG_MERGE_FACT_COLUMNS_H

#include "node/compat.h"

#include "core/row/rowstate.h"
#include "storage/table/relinfo.h"

/* Return the column of a unit if it is the only one, and can have this shape; else NULL. */
extern CvgRelColumn *cvg_shaped_column(CvgRel *rel, int unit, CvgShape shape);

/* A write to a unit. */
typedef struct CvgColumnWrite
{
	CvgRel	   *rel;
	int			unit;
	const CvgCellView *view;
	CvgSeenFn	seen;
	TupleTableSlot *oldslot;	/* NULL for an insert */
	TupleTableSlot *newslot;
} CvgColumnWrite;

/* Record a write under a strategy in *out, or return false if it does not go into a fact cell. */
extern bool cvg_fact_column_record(const CvgColumnWrite *write, const CvgStrategy *strategy,
								   bool is_whole, CvgCellWrite *out);

/* Let the fact cell of a unit that is not written forget, or return false if it has nothing to. */
extern bool cvg_fact_column_forget(const CvgColumnWrite *write, CvgCellWrite *out);

/* An update that is being logged.  The arrays are by unit. */
typedef struct CvgLoggedUpdate
{
	CvgRel	   *rel;
	TupleTableSlot *slots[2];	/* the old row, which may be NULL, and the new one */
	const bool *written;
	Datum	   *inserted;		/* set where only the inserted items are to be sent */
} CvgLoggedUpdate;

/* Return the state that an update from the state "old" sends. */
extern CvgSlice cvg_fact_columns_brief(CvgLoggedUpdate *update, CvgSlice old, CvgSlice state);

/* Has a change with this state only the inserted items as the value of a column? */
extern bool cvg_column_is_partial(CvgRel *rel, int column, CvgSlice state);

#endif							/* CVG_MERGE_FACT_COLUMNS_H */
