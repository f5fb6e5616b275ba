/*-------------------------------------------------------------------------
 *
 * bids.h
 *	  Bidding for the values of guarded unique indexes.
 *
 * A *guarded* index is kept unique across all nodes, with the help of the *voters*, the nodes that
 * take part in majority decisions.  A value of such an index is a *place*, and a transaction's
 * request for it is a *bid*.  The server's side is in replication/session/unique_values.c.
 *
 * Voters decide nothing about places: they record each bid and return the other bids for that
 * place, the *rivals*.  A transaction proceeds once a majority has recorded its bid and each rival
 * is *seen*: the rival's transaction has ended, and its result is in this node's tables.  The local
 * index then knows whether the value is free, as on a single server, and the new row depends on
 * everything that was checked.  For any two bids, some voter has recorded one after the other, so
 * one sees the other.
 *
 * A transaction need not announce its end.  Its node answers when asked.  The node's *horizon*, the
 * timestamp up to which all its transactions have ended and arrived here, gives the answer too
 * (log/horizon.h).  So an abort or crash frees a place without any particular message having to
 * arrive.
 *
 * Two simultaneous bids may each reach some voter first.  Then the older one goes ahead: when
 * asked, the younger one yields and waits, unless it already holds the place.  If two transactions
 * each hold what the other wants, the younger one is told to abort.
 *
 * A voter forgets the bids that it has seen itself.  Later bidders must then have applied every
 * transaction that the voter had (vote.h).
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_MAJORITY_BIDS_H
#define CVG_CORE_MAJORITY_BIDS_H

#include "core/base/buf.h"

#define CVG_MAX_BIDS	250		/* per request of a transaction */
#define CVG_MAX_AHEAD	8		/* rivals that a bidder keeps track of */

/*
 * One bid.  All bids of a transaction have the same timestamp, which is generated for this purpose.
 */
typedef struct CvgBid
{
	uint64		place;			/* identifies the index and the value */
	CvgStamp	stamp;
	char		replica_id[CVG_MAX_REPLICA_ID + 1];	/* in a request, "" means the asker */
} CvgBid;

/* Append a bid to a list of bids. */
extern void cvg_put_bid(CvgBuf *out, const CvgBid *bid);

/* Read a bid from a list of bids.  Errors go into the reader. */
extern void cvg_get_bid(CvgReader *r, CvgBid *bid);

/* Do the n "bids" include one by the same transaction as "bid"? */
extern bool cvg_bids_have(const CvgBid *bids, int n, const CvgBid *bid);

/* What this node knows about the node that made a bid. */
typedef struct CvgBidFacts
{
	bool		ours;			/* it is this node, whose index orders such bids */
	CvgStamp	horizon;		/* its writes up to this timestamp are applied here */
	bool		ended;			/* its replica id is retired, and we have all its transactions */
	int64		over_in;		/* it has said that the bid had ended by this seq; or -1 */
	int64		progress;		/* the seq of its last transaction that is applied here */
} CvgBidFacts;

/* Is a rival bid seen: has its transaction ended, with the result applied here? */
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

/* What a bidder's node answers to a rival. */
typedef enum CvgBidWord
{
	CVG_BID_OVER,				/* the transaction has ended */
	CVG_BID_WAITS,				/* it has yielded, and waits for the asker */
	CVG_BID_STANDS,				/* it goes first: the asker must wait */
	CVG_BID_CIRCLE				/* deadlock: the asker must abort */
} CvgBidWord;

/*
 * Answer a rival ("asker") that asks about a bid of this node, and yield to it if it is older and
 * we do not hold the place yet.  "bidder" is NULL if the transaction has ended; replica_id is ours.
 * The caller holds the lock that protects bidders.
 */
extern CvgBidWord cvg_bidder_answer(CvgBidder *bidder, const char *replica_id, const CvgBid *asker);

/*
 * Mark the requested places as held, so that the bidder no longer yields them.  Call this once all
 * rivals, and the first nseen of those that we have yielded to, are seen.  Returns false, and does
 * nothing, if we have yielded to more in the meantime.
 */
extern bool cvg_bidder_hold(CvgBidder *bidder, int nseen);

#endif							/* CVG_CORE_MAJORITY_BIDS_H */
