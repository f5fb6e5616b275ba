/*-------------------------------------------------------------------------
 *
 * unique_values.h
 *	  Reserving values of guarded indexes for the current transaction.
 *
 * The protocol is in core/majority/bids.h.  A place is the hash of a guarded index and a value.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SESSION_UNIQUE_VALUES_H
#define CVG_SESSION_UNIQUE_VALUES_H

#include "node/compat.h"

#include "node/shmem.h"

/*
 * Take up to CVG_MAX_BIDS places, or fail with 40001.  Afterwards this node has the rows of
 * everyone who may have held them, and nobody else gets them until this transaction has ended and
 * its rows have arrived.
 */
extern void cvg_places_take(CvgDb *db, const uint64 *places, int n);

/*
 * Has the transaction of this bid ended, and are its rows here?  over_in is the last entry of its
 * node when it had ended, or -1 if that is unknown.  Takes CvgDb.lock.
 */
extern bool cvg_bid_is_here(CvgDb *db, const CvgBid *bid, int64 over_in);

/*
 * Wait up to a second for the latest writes of the reachable nodes.  Returns the number of the
 * cvg_kick(), the request for new reports, that asked for them.
 */
extern uint64 cvg_places_await_news(CvgDb *db);

/*
 * Return the state of the local transaction that bids with this timestamp, for the rival "asker".
 * Sets *last_seq to our last committed entry, which includes that transaction if it has ended.
 */
extern CvgBidWord cvg_places_answer(CvgDb *db, CvgStamp stamp, const CvgBid *asker,
									int64 *last_seq);

#endif							/* CVG_SESSION_UNIQUE_VALUES_H */
