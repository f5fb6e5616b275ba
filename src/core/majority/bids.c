/*-------------------------------------------------------------------------
 *
 * bids.c
 *	  Bidding for the values of guarded unique indexes.
 *
 * bids.h explains places, bids and rivals, and describes the exported functions.
 *
 *-------------------------------------------------------------------------
 */
#include "core/majority/bids.h"
#include "core/majority/lease.h"

void
cvg_put_bid(CvgBuf *out, const CvgBid *bid)
{
	cvg_put_u64(out, bid->place);
	cvg_put_varint(out, (uint64) bid->stamp);
	cvg_put_slice(out, cvg_slice_cstring(bid->replica_id));
}

void
cvg_get_bid(CvgReader *r, CvgBid *bid)
{
	bid->place = cvg_get_u64(r);
	bid->stamp = cvg_get_int64(r);
	cvg_get_name(r, bid->replica_id, sizeof(bid->replica_id));
}

bool
cvg_bid_is_seen(const CvgBid *bid, const CvgBidFacts *facts)
{
	return facts->ours || facts->ended || bid->stamp <= facts->horizon ||
		(facts->over_in >= 0 && facts->progress >= facts->over_in);
}

bool
cvg_bids_have(const CvgBid *bids, int n, const CvgBid *bid)
{
	for (int i = 0; i < n; i++)
	{
		if (bids[i].stamp == bid->stamp && strcmp(bids[i].replica_id, bid->replica_id) == 0)
			return true;
	}
	return false;
}

CvgBidWord
cvg_bidder_answer(CvgBidder *bidder, const char *replica_id, const CvgBid *asker)
{
	bool		older;
	bool		asks = false;

	if (bidder == NULL)
		return CVG_BID_OVER;

	/* is the asker's bid the older one?  Replica ids break a tie. */
	older = cvg_dot_cmp(asker->stamp, cvg_slice_cstring(asker->replica_id),
						bidder->stamp, cvg_slice_cstring(replica_id)) < 0;

	/* a younger asker has to wait; if we wait for it too, that is a deadlock */
	if (!older)
		return cvg_bids_have(bidder->rivals, bidder->nrivals, asker) ? CVG_BID_CIRCLE :
																	   CVG_BID_STANDS;
	if (cvg_bids_have(bidder->ahead, bidder->nahead, asker))
		return CVG_BID_WAITS;

	/* yield to an older asker, if we are still requesting the place and can record that */
	for (int i = 0; i < bidder->nplaces; i++)
		asks |= bidder->places[i] == asker->place;
	if (!asks || bidder->nahead == CVG_MAX_AHEAD)
		return CVG_BID_STANDS;
	bidder->ahead[bidder->nahead++] = *asker;
	return CVG_BID_WAITS;
}

bool
cvg_bidder_hold(CvgBidder *bidder, int nseen)
{
	if (bidder->nahead > nseen)
		return false;
	bidder->nplaces = bidder->nahead = bidder->nrivals = 0;
	return true;
}
