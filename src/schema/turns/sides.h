/*-------------------------------------------------------------------------
 *
 * sides.h
 *	  What a node tells the others about who counts for a side of a split network.
 *
 * All functions need a transaction.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_TURNS_SIDES_H
#define CVG_TURNS_SIDES_H

#include "node/compat.h"

#include "node/shmem.h"

/* Is this node behind NAT or read-only, so that it counts for no side? */
extern bool cvg_stands_aside(CvgDb *db);

/* Return a JSON array with the names of the nodes that we list as behind NAT. */
extern char *cvg_inbound_names(void);

/* Likewise for the members that may be away, by our converge.max_absence. */
extern char *cvg_away_names(CvgDb *db);

#endif							/* CVG_TURNS_SIDES_H */
