/*-------------------------------------------------------------------------
 *
 * lost_writes.h
 *	  Which writes a merge by counts or by paths has not kept.
 *
 * A strategy keeps most concurrent writes, but not all.  Apply asks here what to record.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_MERGE_LOST_WRITES_H
#define CVG_MERGE_LOST_WRITES_H

#include "node/compat.h"

#include "storage/table/relinfo.h"

/* A column in one version of a row. */
typedef struct CvgColumnVersion
{
	CvgSlice	state;			/* of the row; not empty */
	NullableDatum value;
} CvgColumnVersion;

/* What has become of one side's writes to a column. */
typedef enum CvgWriteFate
{
	CVG_WRITE_KEPT,
	CVG_WRITE_COINCIDES,		/* the other side has written the same number at some path */
	CVG_WRITE_OVERWRITTEN		/* all of it, or some part */
} CvgWriteFate;

/*
 * Say what "merged" has of those writes of "mine" that "other" had not seen.  *dot is set to such a
 * write unless all are kept.  The column has a strategy other than "lww".
 */
extern CvgWriteFate cvg_write_fate(CvgRel *rel, int column, const CvgColumnVersion *mine,
								   const CvgColumnVersion *other, const CvgColumnVersion *merged,
								   CvgDot *dot);

#endif							/* CVG_MERGE_LOST_WRITES_H */
