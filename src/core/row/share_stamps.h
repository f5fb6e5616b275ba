/*-------------------------------------------------------------------------
 *
 * share_stamps.h
 *	  When the replicas have contributed to a unit that counts.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_ROW_SHARE_STAMPS_H
#define CVG_CORE_ROW_SHARE_STAMPS_H

#include "core/base/vclock.h"

/* A replica's first and last contribution, or zeroes.  The first identifies its share. */
typedef struct CvgShareStamps
{
	CvgStamp	start;
	CvgStamp	last;
} CvgShareStamps;

/* Return a palloc'ed array with the stamps of a unit's shares, in the order of its CvgCellView. */
extern CvgShareStamps *cvg_rowstate_share_stamps(CvgSlice state, uint32 unit);

#endif							/* CVG_CORE_ROW_SHARE_STAMPS_H */
