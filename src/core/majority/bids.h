/*-------------------------------------------------------------------------
 *
 * bids.h
 *	  Bidding for the values of guarded unique indexes.
 *
 * A value of a guarded index is a *place*.  Voters decide nothing about places: they record each
 * bid and return the other bids for that place, the *rivals*.  A transaction proceeds once a
 * majority has recorded its bid and each rival is *seen*: that transaction has ended, and its
 * result is in this node's tables.  The local index then knows whether the value is free, as on a
 * single server, and the new row depends on everything it checked.  For any two bids, some voter
 * recorded one after the other, so one sees the other.
 *
 * A transaction need not announce its end.  Its node answers when asked, and its horizon implies
 * the answer (log/horizon.h), so an abort or crash frees a place without any message having to
 * arrive.
 *
 * Two simultaneous bids may each reach some voter first.  Then the older one goes ahead: when
 * asked, the younger one yields and waits, unless it already holds the place.  If two transactions
 * each hold what the other wants, the younger one is told to abort.
 *
 * A voter forgets bids that it has seen itself.  Later bidders must then have every entry it had
 * (vote.h).
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_MAJORITY_BIDS_H
#define CVG_CORE_MAJORITY_BIDS_H

#include "core/base/buf.h"

#define CVG_MAX_BIDS	250		/* per request of a transaction */
#define CVG_MAX_AHEAD	8

/* All bids of a transaction carry the same stamp, drawn for this purpose. */
typedef struct CvgBid
{
	uint64		place;
	CvgStamp	stamp;
	char		replica_id[CVG_MAX_REPLICA_ID + 1];	/* in a request, "" means the asker */
} CvgBid;

extern void cvg_put_bid(CvgBuf *out, const CvgBid *bid);
extern void cvg_get_bid(CvgReader *r, CvgBid *bid);

/* Does the array contain a bid of the same transaction? */
extern bool cvg_bids_have(const CvgBid *bids, int n, const CvgBid *bid);

/* What this node knows about the node that made a bid. */
typedef struct CvgBidFacts
{
	bool		ours;			/* our own replica id: the local index orders such bids */
	CvgStamp	horizon;		/* its writes up to this stamp are here */
	bool		ended;			/* that incarnation has ended, and we have all its entries */
	int64		over_in;		/* it said that the bid ended by this entry; -1: it has not */
	int64		progress;		/* its last entry applied here */
} CvgBidFacts;

extern bool cvg_bid_is_seen(const CvgBid *bid, const CvgBidFacts *facts);

/* A transaction that bids. */
typedef struct CvgBidder
{
	CvgStamp	stamp;			/* of its bids; 0: it has none */
	int			nplaces;		/* places that it is requesting but does not hold yet */
	uint64		places[CVG_MAX_BIDS];
	int			nahead;			/* rivals it has yielded to during this request */
	CvgBid		ahead[CVG_MAX_AHEAD];
	int			nrivals;		/* some of the rivals it waits for */
	CvgBid		rivals[CVG_MAX_AHEAD];
} CvgBidder;

typedef enum CvgBidWord
{
	CVG_BID_OVER,
	CVG_BID_WAITS,				/* it waits for the asker */
	CVG_BID_STANDS,
	CVG_BID_CIRCLE				/* deadlock: the asker must abort */
} CvgBidWord;

/*
 * Answer a rival that asks about this transaction's bid.  bidder is NULL if no transaction has that
 * stamp any more.  The caller holds the lock that protects bidders.
 */
extern CvgBidWord cvg_bidder_answer(CvgBidder *bidder, const char *replica_id, const CvgBid *asker);

/*
 * Take the requested places, once all rivals and the first nseen that we yielded to are seen.
 * Returns false if we have yielded to more in the meantime.
 */
extern bool cvg_bidder_hold(CvgBidder *bidder, int nseen);

#endif							/* CVG_CORE_MAJORITY_BIDS_H */
