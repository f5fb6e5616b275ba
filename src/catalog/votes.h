/*-------------------------------------------------------------------------
 *
 * votes.h
 *	  converge.votes: what this node has promised and agreed to as a voter.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_VOTES_H
#define CVG_CATALOG_VOTES_H

#include "compat.h"

#include "core/majority/bids.h"
#include "core/majority/vote.h"

/* The store of core/majority/vote.h, with SPI connected, as the superuser. */
extern CvgVoteStore cvg_votes(void);

/* One votes at a time, to the end of the transaction: what it has read stays true until it has answered. */
extern void cvg_votes_lock(void);

/* Is the table there?  Not before ALTER EXTENSION UPDATE. */
extern bool cvg_bids_exist(void);

/* Drop those of a replica id up to a stamp; the ids that there are, and the oldest bid of each. */
extern void cvg_bids_drop(const char *replica_id, CvgStamp upto);
extern int	cvg_bids_oldest(CvgBid **oldest);

#endif							/* CVG_CATALOG_VOTES_H */
