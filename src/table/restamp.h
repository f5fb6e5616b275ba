/*-------------------------------------------------------------------------
 *
 * restamp.h
 *	  Give rows of a table a new state, and change nothing else.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_TABLE_RESTAMP_H
#define CVG_TABLE_RESTAMP_H

#include "compat.h"

#include "access/attnum.h"
#include "core/base/base.h"
#include "table/relrow.h"

typedef struct CvgRestamp CvgRestamp;

/*
 * Begin and end enclose any number of rows of one relation, which the caller
 * has locked.  state_attnum is the place of _converge in it, 0 if states are outside the
 * table: then a row is written only if it has new values.  What the server
 * still has to check of a row is checked of its new version: in_trigger with the
 * other checks of the statement that fired the trigger, else at the end.
 */
extern CvgRestamp *cvg_restamp_begin(Relation rel, AttrNumber state_attnum, bool in_trigger);

/*
 * slot holds the row as it is in the table (tts_tid); the row is ours to
 * write: locked, or inserted by this transaction.  Makes a new command id.
 * replaced: columns that get new values besides; it may be NULL, and is used up.
 * An empty state leaves one that is beside the table as it is.
 */
extern void cvg_restamp_row(CvgRestamp *restamp, TupleTableSlot *slot, CvgSlice state,
							CvgReplaced *replaced);
extern void cvg_restamp_end(CvgRestamp *restamp);

/* Like cvg_restamp_end(), but returns the last row's new version, in the current context. */
extern TupleTableSlot *cvg_restamp_end_with(CvgRestamp *restamp);

/* A row with its place, in the current context and needing nothing else. */
extern TupleTableSlot *cvg_copy_row(Relation rel, TupleTableSlot *slot);

#endif							/* CVG_TABLE_RESTAMP_H */
