/*-------------------------------------------------------------------------
 *
 * restamp.h
 *	  Giving rows a new state without changing anything else.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_TABLE_RESTAMP_H
#define CVG_TABLE_RESTAMP_H

#include "node/compat.h"

#include "access/attnum.h"
#include "core/base/base.h"
#include "storage/table/relrow.h"

typedef struct CvgRestamp CvgRestamp;

/*
 * Start on one locked relation.  state_attnum is the number of its column _converge, or 0 if its states are
 * outside; then a row is only written if it has new values.  The server's pending checks of the new versions
 * run at the end or, with in_trigger, with those of the statement that fired the trigger.
 */
extern CvgRestamp *cvg_restamp_begin(Relation rel, AttrNumber state_attnum, bool in_trigger);

/* Make no index entries for the new versions.  The caller rebuilds the indexes afterwards. */
extern void cvg_restamp_skip_indexes(CvgRestamp *restamp);

/*
 * slot holds a stored row that this transaction has locked or inserted.  replaced has new values for other
 * columns; it may be NULL, and is used up.  An empty state leaves one that is outside the table unchanged,
 * and makes the column null.  Increments the command counter.
 */
extern void cvg_restamp_row(CvgRestamp *restamp, TupleTableSlot *slot, CvgSlice state,
							CvgReplaced *replaced);

/* Return the version that cvg_restamp_row() has written last, valid until its next call. */
extern TupleTableSlot *cvg_restamp_written(CvgRestamp *restamp);

extern void cvg_restamp_end(CvgRestamp *restamp);

/* Like cvg_restamp_end(), but returns the last row's new version, in the current context. */
extern TupleTableSlot *cvg_restamp_end_with(CvgRestamp *restamp);

/* A self-contained copy of a row, with its TID, in the current context. */
extern TupleTableSlot *cvg_copy_row(Relation rel, TupleTableSlot *slot);

#endif							/* CVG_TABLE_RESTAMP_H */
