/*-------------------------------------------------------------------------
 *
 * detached_tables.h
 *	  Changes to a row whose partition has been detached or dropped here since they were written.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_APPLY_DETACHED_TABLES_H
#define CVG_APPLY_DETACHED_TABLES_H

#include "node/compat.h"

#include "replication/apply/apply_values.h"

/* Could a change be for a row that is in a detached table now?  Then it must be applied singly. */
extern bool cvg_may_be_taken(CvgApply *ap, CvgMap *map, const CvgChange *change);

/*
 * Set ap->taker if the row of the arriving change is in a detached table, and return whether the
 * change is to be left out of the partitioned one.  This is CvgArrivalOps.is_taken.
 */
extern bool cvg_is_taken(CvgArrival *a);

/*
 * This is CvgArrivalOps.was_replaced.  It also removes a row that the quarantined one replaces, and
 * records whichever of them is lost.
 */
extern bool cvg_was_replaced(CvgArrival *a);

/* Has the peer, which has sent this state, given the key of a removed row to another? */
extern bool cvg_fetched_other_row(RowWork *w, CvgSlice state);

#endif							/* CVG_APPLY_DETACHED_TABLES_H */
