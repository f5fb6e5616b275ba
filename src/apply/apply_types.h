/*-------------------------------------------------------------------------
 *
 * apply_types.h
 *	  What apply is given, and what it gives back.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_APPLY_APPLY_TYPES_H
#define CVG_APPLY_APPLY_TYPES_H

#include "compat.h"

#include "core/gossip/wire.h"

/*
 * How apply gets the whole state of a row when the entry does not carry all
 * it needs: the receiver asks its peer (synchronously, on a connection of
 * its own) and returns the answer's bytes (CvgFetchAnswer), palloc'ed.
 */
typedef CvgSlice (*CvgFetchFn) (const CvgFetchRequest *req, void *arg);

/*
 * For a table that is unknown here: when did the peer stop replicating it?  0 if it is still
 * replicated, there or elsewhere, or if nobody knows.
 */
typedef CvgStamp (*CvgGivenUpFn) (CvgSlice schema, CvgSlice table, void *arg);

typedef struct CvgApplyCounts
{
	int64		entries;
	int64		rows;
	int64		conflicts;
	int64		fetches;
	int64		quarantined;
} CvgApplyCounts;

#endif							/* CVG_APPLY_APPLY_TYPES_H */
