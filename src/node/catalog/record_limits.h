/*-------------------------------------------------------------------------
 *
 * record_limits.h
 *	  Choosing the conflicts and losses that go at converge.conflict_limit.
 *
 * Harmless records go first, and last what a repair or a finding needs.  Among equals, the oldest
 * of the most frequent kind go, so that one hot column hides no other.  To choose takes a sort, so
 * a tenth of them goes at a time.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_RECORD_LIMITS_H
#define CVG_CATALOG_RECORD_LIMITS_H

#include "node/compat.h"

/* What is remembered of a table whose ids come from a sequence.  Set the first two fields. */
typedef struct CvgRecordCount
{
	const char *table;
	const char *condition;		/* for the records that count */
	int64		count;
	int64		last_id;		/* when they were counted */
} CvgRecordCount;

/*
 * If there are more than "most" records, return the SQL condition for a batch of those beyond the
 * first "target" in an order, which the caller deletes; or else NULL.  Unless "recount", the table
 * is read only if enough ids have been drawn.  Needs SPI connected.
 */
extern char *cvg_surplus_records(CvgRecordCount *known, const char *order, int64 target, int64 most,
								 bool recount);

#endif							/* CVG_CATALOG_RECORD_LIMITS_H */
