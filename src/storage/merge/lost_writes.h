/*-------------------------------------------------------------------------
 *
 * lost_writes.h
 *	  Which writes a merge by a strategy or by a CRDT type has not kept.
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
	CVG_WRITE_REPEATS,			/* an insert counts as an earlier, equal one, which was edited */
	CVG_WRITE_COINCIDES,		/* the other side has written the same number at some path */
	CVG_WRITE_OVERLAPS,			/* it is kept, but may be wrong beside an edit of the other side */
	CVG_WRITE_OVERWRITTEN		/* all of it, or some part */
} CvgWriteFate;

/*
 * Say what "merged" has of those writes of "mine" that "other" had not seen.  *dot is set to such a
 * write unless all are kept.  The column has a strategy other than "lww", and no fact cell.
 */
extern CvgWriteFate cvg_write_fate(CvgRel *rel, int column, const CvgColumnVersion *mine,
								   const CvgColumnVersion *other, const CvgColumnVersion *merged,
								   CvgDot *dot);

/* Say what a clash in a fact cell means for the write of its side. */
extern CvgWriteFate cvg_clash_fate(const CvgClash *clash);

/*
 * Say what the merged value of an ormap has of those writes of "mine", which may be a delta, that
 * the row state "other" had not seen.  Unless all are kept, *dot is set to such a write, and *lost
 * to the merged plain value with their values put back.
 */
extern CvgWriteFate cvg_map_fate(CvgSlice mine, CvgSlice other, CvgSlice merged, CvgDot *dot,
								 Datum *lost);

/* Return the plain value of a CRDT as jsonb. */
extern Datum cvg_plain_jsonb(CvgSlice value);

/* Is a jsonb value a number below zero? */
extern bool cvg_is_negative(Datum json);

/* Has a CHECK said how low a counter may go?  That of a CRDT column is not examined. */
extern bool cvg_has_lower_limit(Oid relid, const char *column, bool is_crdt);

#endif							/* CVG_MERGE_LOST_WRITES_H */
