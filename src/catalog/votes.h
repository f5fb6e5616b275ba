/*-------------------------------------------------------------------------
 *
 * votes.h
 *	  This node's durable state as a voter: converge.votes and converge.bids.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_VOTES_H
#define CVG_CATALOG_VOTES_H

#include "compat.h"

#include "core/majority/bids.h"
#include "core/majority/vote.h"

/* The store for core/majority/vote.h.  Use it as the superuser, with SPI connected. */
extern CvgVoteStore cvg_votes(void);

/* Serialize voting until the transaction ends, so that what a voter has read stays true until it answers. */
extern void cvg_votes_lock(void);

/* Is the table there?  Not before ALTER EXTENSION UPDATE. */
extern bool cvg_bids_exist(void);

/* Delete a replica's bids up to a stamp; get the oldest bid of each replica. */
extern void cvg_bids_drop(const char *replica_id, CvgStamp upto);
extern int	cvg_bids_oldest(CvgBid **oldest);

#endif							/* CVG_CATALOG_VOTES_H */
