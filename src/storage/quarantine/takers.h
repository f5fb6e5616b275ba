/*-------------------------------------------------------------------------
 *
 * takers.h
 *	  Finding the detached table that has taken a row of a partitioned table along.
 *
 * All functions need a transaction, and allocate in the current memory context.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_QUARANTINE_TAKERS_H
#define CVG_QUARANTINE_TAKERS_H

#include "node/compat.h"

#include "core/row/replacements.h"
#include "storage/tombstone/tombstone.h"

/* The partitions that were detached from a table so recently that writes may still cross that. */
typedef struct CvgTakers
{
	List	   *present;		/* those whose rows are still in another replicated table */
	List	   *unlike;			/* likewise, but that has other options, and can take no change */
	bool		lacks_any;		/* one is dropped, local, attached again, or has another key */
	bool		has_removals;	/* any partition was detached or dropped */
	CvgRemovals removals;		/* the offices' notes about all of these */
} CvgTakers;

/*
 * Return the replicated table that has the rows of the detached table which a note names, or
 * InvalidOid.
 */
extern Oid	cvg_taker_named(const char *schema, const char *table, int64 number);

/* Return the takers of a replicated table.  This takes a query. */
extern CvgTakers *cvg_takers(Oid root);

/*
 * Return the taker that has a row or tombstone with this key and this state's birth, if the issuer
 * of the DETACH had seen that birth; otherwise InvalidOid.
 */
extern Oid	cvg_taker_of(const CvgTakers *takers, CvgSlice key, CvgSlice state);

/*
 * Does a tombstone of "root" give way to another row of its key, with this state and image?  It
 * does if the deleted row has gone to a taker, or the other is its replacement.  If that is a copy
 * of it, the delete is recorded as lost.
 */
extern bool cvg_tombstone_gives_way(const CvgTakers *takers, Oid root, const CvgShelved *grave,
									CvgSlice state, CvgSlice image, bool is_in_place);

#endif							/* CVG_QUARANTINE_TAKERS_H */
