/*-------------------------------------------------------------------------
 *
 * unique_values.h
 *	  Taking values of guarded indexes for the current transaction.
 *
 * The protocol is in core/majority/bids.h.  A place is the hash of a guarded index and a value.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_UNIQUE_VALUES_H
#define CVG_UNIQUE_VALUES_H

#include "node/compat.h"

#include "node/shmem.h"

/*
 * Take up to CVG_MAX_BIDS places, or fail with 40001.  Afterwards this node has the rows of
 * everyone who may have held them, and nobody else gets them until this transaction has ended and
 * its rows have arrived.
 */
extern void cvg_places_take(CvgDb *db, const uint64 *places, int n);

/*
 * Is the transaction of this bid over, and are its rows here?  over_in is its node's last entry
 * when it was, or -1.  Takes CvgDb.lock.
 */
extern bool cvg_bid_is_here(CvgDb *db, const CvgBid *bid, int64 over_in);

/*
 * Wait briefly for the latest writes of the reachable nodes.  Returns the kick that asked for them.
 */
extern uint64 cvg_places_await_news(CvgDb *db);

/* Tell a rival's node the state of our bid with this stamp. */
extern CvgBidWord cvg_places_answer(CvgDb *db, CvgStamp stamp, const CvgBid *asker,
									int64 *last_seq);

#endif							/* CVG_UNIQUE_VALUES_H */
