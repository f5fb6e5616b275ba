/*-------------------------------------------------------------------------
 *
 * facts.h
 *	  Messages of converge.facts(): what a node says of itself, for people, and
 *	  what time it is there.
 *
 * Request: u8 version.  Answer: u8 version | u64 received | u64 sent | varint n |
 * (slice node name | u64 ahead | varint error)* | slice about.
 *
 * The two times are by the wall clock of the node that answers.  With the asker's own they tell
 * how far the clocks are apart, as in NTP, however long the answer took to make.  The clocks of
 * other nodes are as the peer has measured them, for askers that have no link with them.  "about"
 * is a JSON object, of which readers ignore what they do not know.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_MEMBERS_FACTS_H
#define CVG_CORE_MEMBERS_FACTS_H

#include "core/base/buf.h"

/* Two clocks drift apart by at most one part in this many. */
#define CVG_CLOCK_DRIFT	10000

/* A clock, compared with another one, in microseconds. */
typedef struct CvgClockOf
{
	CvgSlice	node_name;
	int64		ahead;
	int64		error;			/* at most, either way */
} CvgClockOf;

typedef struct CvgFacts
{
	int64		received;
	int64		sent;
	int			nclocks;
	CvgClockOf *clocks;
	CvgSlice	about;
} CvgFacts;

/* How far the peer's clock is ahead of ours, by which asked_at and heard_at are measured. */
extern CvgClockOf cvg_facts_clock(const CvgFacts *facts, int64 asked_at, int64 heard_at);

/* Convert a reading of that clock to ours. */
static inline int64
cvg_clock_ours(const CvgClockOf *clock, int64 there)
{
	return there - clock->ahead;
}

/*
 * How long before now something was written by the node of this clock.  A stamp can be later
 * than the clock, where the node had seen one of a faster clock: see cvg_hlc_observe().  But
 * nothing was written after it was sent.  sent, now: by our clock.
 */
static inline int64
cvg_clock_age(const CvgClockOf *clock, int64 stamp, int64 sent, int64 now)
{
	return Max(now - Min(cvg_clock_ours(clock, stamp), sent), 0);
}

extern void cvg_facts_request_encode(CvgBuf *out);
extern CvgStatus cvg_facts_request_decode(CvgSlice bytes, CvgError *err);
extern void cvg_facts_encode(const CvgFacts *facts, CvgBuf *out);

/* clocks is NULL or the caller's to free, even on failure; all else points into the bytes. */
extern CvgStatus cvg_facts_decode(CvgSlice bytes, CvgFacts *facts, CvgError *err);

#endif							/* CVG_CORE_MEMBERS_FACTS_H */
