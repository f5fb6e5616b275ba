/*-------------------------------------------------------------------------
 *
 * links.h
 *	  Which peer a node asks for which origin, and how it notices that
 *	  entries do not come.
 *
 * A node has a link to each of its peers.  An origin with a working link of its own
 * is not requested from anybody else, or every entry would come once per peer.  All
 * other origins are requested from every peer, since we do not know who has them.
 * There are two exceptions.  An origin whose next entry has to wait is not requested
 * (core/gossip/blocks.h).  The origin that it waits for is requested from the same
 * peer, whatever the state of its own link: a peer that has applied the entry has
 * its dependencies, while a link may bring nothing and still count as healthy.
 *
 * So an origin can be missed in two ways.  If its own link fails, the link stops
 * counting as healthy after a while, and the other peers are asked.  If no log has
 * its next entries any more, every peer says that it has them but does not send
 * them.  That is a CvgLack, which only a DBA can mend.
 *
 * If the peer says that it has more, the next request may go out before the current
 * answer is applied.  Its position is what has been received, so entries dropped from
 * that answer come again only after a request without a position.  A peer that
 * always has more would postpone that for ever, so nothing is requested ahead while
 * an origin waits.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_GOSSIP_LINKS_H
#define CVG_CORE_GOSSIP_LINKS_H

#include "core/gossip/blocks.h"

/* One link, as it is now. */
typedef struct CvgLink
{
	CvgSlice	replica_id;		/* of the peer; empty: not known yet */
	bool		streaming;		/* connected, and it has brought something */
	int64		last_contact;	/* the last complete answer */
} CvgLink;

/* All of them, as the receiver of one sees them; times in microseconds. */
typedef struct CvgLinks
{
	const CvgLink *items;
	int			n;
	int			asked;			/* index of the receiver's own */
	int64		now;
	int64		healthy;		/* a link is healthy if it has brought an answer within that */
} CvgLinks;

/*
 * Origins that a request leaves out.  except has room for one per link and
 * one per block; what is in it points into these.  Returns how many.
 */
extern int	cvg_links_except(const CvgLinks *links, const CvgBlocks *blocks, CvgSlice *except);

/* Does a request leave out this one? */
extern bool cvg_links_leave_out(const CvgLinks *links, const CvgBlocks *blocks, CvgSlice origin);

/* ---- the request ahead ---- */

/*
 * May the next request go out before an answer of so many entries is applied?
 * ends_large: the last one comes without its parts, which are asked for first.
 */
static inline bool
cvg_may_ask_ahead(const CvgBlocks *blocks, bool more, int nentries, bool ends_large)
{
	return more && nentries > 0 && blocks->n == 0 && !ends_large;
}

/* While an origin waits, the peer holds a request for no longer than this. */
#define CVG_BLOCKED_POLL_MS	100

/* How long the peer may wait for news before it answers. */
static inline int
cvg_request_wait_ms(const CvgBlocks *blocks, int heartbeat_ms)
{
	return blocks->n > 0 ? Min(CVG_BLOCKED_POLL_MS, heartbeat_ms) : heartbeat_ms;
}

/* ---- what does not come ---- */

/* Entries of an origin that the peer does not send though it was asked to. */
typedef struct CvgLack
{
	char		origin[CVG_MAX_REPLICA_ID + 1]; /* "": nothing is lacking */
	int64		here;			/* its entries are applied up to this */
	int64		there;			/* the peer says it has them up to this */
	int64		needed;			/* up to this at least they are waited for ... */
	char		waiter[CVG_MAX_REPLICA_ID + 1]; /* ... by an entry of this origin, "": none */
	int64		waiter_seq;
	int64		since;
	bool		said;			/* the caller's: the DBA was told */
} CvgLack;

/*
 * Update *lack after a complete answer to a request without a position.  theirs is the peer's progress,
 * and self our replica id, whose entries we never lack.  An origin that an entry waits for comes first,
 * then any other that the peer has more of.  Returns whether none of it has come for "limit".
 */
extern bool cvg_lack_look(CvgLack *lack, const CvgLinks *links, const CvgBlocks *blocks,
						  CvgSlice theirs, CvgSlice self,
						  CvgProgressFn progress, void *arg, int64 limit);

#endif							/* CVG_CORE_GOSSIP_LINKS_H */
