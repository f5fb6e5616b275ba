/*-------------------------------------------------------------------------
 *
 * duplicate_values.h
 *	  Merging the values of a duplicate row into the row that stays.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_MEND_DUPLICATE_VALUES_H
#define CVG_MEND_DUPLICATE_VALUES_H

#include "node/compat.h"

#include "api/mend/mend.h"
#include "api/mend/row_sql.h"

/* A row that converge.unite() removes, and the visible row with the same unique value. */
typedef struct CvgUnitedPair
{
	const CvgRowTexts *removed;
	const CvgRowTexts *kept;
	const CvgUniqueIndex *index;	/* in which they conflict */
	const CvgRowTexts *earlier; /* a version of "removed" that was merged before, or NULL */
	CvgSlice	writer;			/* the replica id that has inserted "removed", or empty */
	TimestampTz born_at;		/* when "removed" was inserted, or 0 */
	TimestampTz written_at;		/* likewise, when it was last written */
	CvgSlice	state;			/* of "removed" if later values win, else empty */
	const Bitmapset *redirected;	/* columns in which "removed" may refer to a removed row */
} CvgUnitedPair;

/*
 * Merge each column of the removed row into the kept one by its strategy or CRDT type, and record
 * the removed row in converge.losses.  converge.check() reports that if it has a value that the
 * kept row still lacks.  The removal is added to mend->changes as "action".  Returns the id of the
 * loss.
 */
extern int64 cvg_merge_duplicate(CvgMend *mend, const CvgUnitedPair *duplicate,
								 CvgMendAction action);

#endif							/* CVG_MEND_DUPLICATE_VALUES_H */
