/*-------------------------------------------------------------------------
 *
 * listing.h
 *	  What the voters have agreed to.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_MAJORITY_LISTING_H
#define CVG_MAJORITY_LISTING_H

#include "node/compat.h"

#include "core/majority/ask.h"
#include "node/shmem.h"

/* The voters and their leases; NULL if no majority answers, and then *problem says why. */
extern const CvgAsk *cvg_list_votes(CvgDb *db, char **problem);

/*
 * Like cvg_is_voter(), but false if a majority knows of later voters without that node.  Voters are
 * changed by a majority, and the others are not told.
 */
extern bool cvg_is_still_voter(CvgDb *db, const char *node_name);

#endif							/* CVG_MAJORITY_LISTING_H */
