/*-------------------------------------------------------------------------
 *
 * listing.h
 *	  Asking the voters who they are and which leases they have granted.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_MAJORITY_LISTING_H
#define CVG_MAJORITY_LISTING_H

#include "node/compat.h"

#include "core/majority/ask.h"
#include "node/shmem.h"

/*
 * Return the finished CvgAsk with the voters and their leases, palloc'ed.  Returns NULL if no
 * majority answers, and sets *problem to the reason.  Needs a transaction.
 */
extern const CvgAsk *cvg_list_votes(CvgDb *db, char **problem);

/*
 * Is a node a voter?  Unlike cvg_is_voter(), this asks the voters, and returns false if a majority
 * knows of a later set without that node.  Voters are changed by a majority, and the others are not
 * told.
 */
extern bool cvg_is_still_voter(CvgDb *db, const char *node_name);

#endif							/* CVG_MAJORITY_LISTING_H */
