/*-------------------------------------------------------------------------
 *
 * changed_values.h
 *	  Reporting the values that rows lose when a column gets another strategy.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_MERGE_CHANGED_VALUES_H
#define CVG_MERGE_CHANGED_VALUES_H

#include "node/compat.h"

#include "storage/table/relrow.h"

/* One change of strategy records the losses of so many rows. */
#define CVG_LISTED_ROWS	100

/*
 * Record a loss for each value that the row in "slot" shows, and that is about to be replaced.
 * Call as the table's owner.
 */
extern void cvg_record_changed_values(Relation relation, CvgRel *rel, TupleTableSlot *slot,
									  CvgSlice state, const CvgReplaced *replaced);

/* Warn that a new strategy has changed so many rows of a table. */
extern void cvg_warn_of_changed_values(Oid relid, int64 nrows);

#endif							/* CVG_MERGE_CHANGED_VALUES_H */
