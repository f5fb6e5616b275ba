/*-------------------------------------------------------------------------
 *
 * late_writes.h
 *	  The elements of CvgApply.late_writes.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_APPLY_LATE_WRITES_H
#define CVG_APPLY_LATE_WRITES_H

#include "node/compat.h"

#include "core/row/move_marks.h"
#include "nodes/bitmapset.h"

/*
 * A late write that this node may be able to repeat.  Its rows are from
 * cvg_texts_to_array().
 */
typedef struct CvgLateWrite
{
	Oid			rootid;
	CvgSlice	key;			/* that the row has left */
	CvgMoveTag	tag;
	int64		loss;
	Datum		written;		/* 0 for a delete */
	Datum		overwritten;	/* the values that both its writer and the move have seen */
	Bitmapset  *times;			/* the columns that only have the time of the write */
} CvgLateWrite;

#endif							/* CVG_APPLY_LATE_WRITES_H */
