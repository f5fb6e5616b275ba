/*-------------------------------------------------------------------------
 *
 * blocks.h
 *	  Origins whose next entry has to wait: why, until when, and what that
 *	  means for the exchange.
 *
 * A receiver keeps one list for its peer.  While an origin is on it, none of its
 * entries is requested or applied from this peer, since they are useless without
 * the one that waits.  Other origins go on.  An origin leaves the list
 *
 *	 * if it waits for a dependency: when that has been applied, whoever brought it;
 *	 * if it waits for the clock: when the entry is no longer too far ahead;
 *	 * if there is a gap in an answer that was requested ahead: at the next request,
 *	   which asks for all that is not applied.  Such a gap follows entries that were
 *	   blocked and dropped in the previous answer;
 *	 * after any other gap, or a fork: after a while.  This peer's log lacks something
 *	   that another peer may have.  The origin itself must have everything, so if
 *	   the peer is the origin, the exchange ends.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_GOSSIP_BLOCKS_H
#define CVG_CORE_GOSSIP_BLOCKS_H

#include "core/base/causality.h"
#include "core/gossip/wire.h"

/* Further origins are not recorded, and are retried with every answer. */
#define CVG_MAX_BLOCKED	1024

/* An origin whose next entry cannot be applied yet. */
typedef struct CvgBlocked
{
	char		origin[CVG_MAX_REPLICA_ID + 1];
	int64		seq;			/* of that entry */
	CvgVerdict	why;
	char		missing[CVG_MAX_REPLICA_ID + 1];	/* CVG_WAIT_DEPS: whose entry ... */
	int64		missing_seq;	/* ... up to which seq */
	int64		until;			/* otherwise: not to be asked for before; CVG_WAIT_CLOCK: its stamp */
} CvgBlocked;

typedef struct CvgBlocks
{
	int			n;
	CvgBlocked	items[CVG_MAX_BLOCKED];
} CvgBlocks;

/* What the caller knows when it blocks an origin; times in microseconds. */
typedef struct CvgBlockRules
{
	CvgSlice	peer;			/* replica id of the sender */
	bool		ahead;			/* requested before the previous answer was applied */
	int64		now;
	int64		broken_retry;	/* interval between requests for a broken history */
} CvgBlockRules;

/* What the caller has to do about it. */
typedef enum CvgBlockKind
{
	CVG_BLOCK_QUIET = 0,		/* nothing: that happens */
	CVG_BLOCK_CLOCK,			/* somebody's clock is wrong: say so */
	CVG_BLOCK_BROKEN,			/* this peer cannot bring the origin: say so */
	CVG_BLOCK_END				/* the peer cannot bring its own entries: end the exchange */
} CvgBlockKind;

/* Block an entry's origin because of a verdict.  "missing" is needed for CVG_WAIT_DEPS. */
extern CvgBlockKind cvg_blocks_add(CvgBlocks *blocks, const CvgEntryHeader *header,
								   CvgVerdict verdict, const CvgClockEntry *missing,
								   const CvgBlockRules *rules);

/* The block of an origin, NULL if there is none. */
extern const CvgBlocked *cvg_blocks_find(const CvgBlocks *blocks, CvgSlice origin);

/* Does an origin wait for entries of this one? */
extern bool cvg_blocks_await(const CvgBlocks *blocks, CvgSlice origin);

/* How many wait for a dependency? */
extern int	cvg_blocks_awaiting(const CvgBlocks *blocks);

/*
 * Remove the origins that need not wait any more.  progress is what is committed here, and max_skew how
 * far ahead a clock may be.  Returns whether a dependency has arrived.
 */
extern bool cvg_blocks_lift(CvgBlocks *blocks, CvgProgressFn progress, void *arg, int64 now,
							int64 max_skew);

#endif							/* CVG_CORE_GOSSIP_BLOCKS_H */
