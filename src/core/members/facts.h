/*-------------------------------------------------------------------------
 *
 * facts.h
 *	  The messages of converge.facts(), by which a node gets a peer's description and clock.
 *
 * The description is for monitoring and checks.  group/members/facts.c sends and answers the
 * request.
 *
 * Request: u8 version | [u64 known].  Answer: u8 version | u64 received | u64 sent | varint n |
 * (slice node name | u64 ahead | varint error)* | slice about.
 *
 * "received" and "sent" are by the wall clock of the node that answers.  Together with the
 * requester's own two times they give the offset between the clocks, as in NTP, however long it
 * took to compute the answer.  The list has the offsets of other nodes' clocks as the peer has
 * measured them, for requesters that have no link with those nodes.  "about" is the description, a
 * JSON object; readers ignore keys that they do not know.  It is left empty if "known" is its hash.
 * Only a peer that takes the brief form of other requests (core/log/brief.h) takes that field.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_MEMBERS_FACTS_H
#define CVG_CORE_MEMBERS_FACTS_H

#include "core/base/buf.h"

/* Two clocks drift apart by at most one part in this many. */
#define CVG_CLOCK_DRIFT	10000

/*
 * The offset of one node's wall clock from that of the node that has measured it, in microseconds.
 */
typedef struct CvgClockOf
{
	CvgSlice	node_name;
	int64		ahead;			/* how far its clock is ahead; negative if behind */
	int64		error;			/* bound of the measuring error, in either direction */
} CvgClockOf;

/* The answer of converge.facts(). */
typedef struct CvgFacts
{
	int64		received;		/* when the peer received the request, by its clock */
	int64		sent;			/* when it sent the answer */
	int			nclocks;
	CvgClockOf *clocks;			/* the offsets of other nodes from the peer */
	CvgSlice	about;			/* JSON */
} CvgFacts;

/*
 * Compute how far the peer's clock is ahead of ours.  We sent the request at asked_at and received
 * the answer at heard_at, both by our clock.  The result has no node_name.
 */
extern CvgClockOf cvg_facts_clock(const CvgFacts *facts, int64 asked_at, int64 heard_at);

/* Convert "there", a time by another node's clock, to our clock. */
static inline int64
cvg_clock_ours(const CvgClockOf *clock, int64 there)
{
	return there - clock->ahead;
}

/*
 * Return how long ago another node made the write with this timestamp; never less than 0.
 *
 * The timestamp can be ahead of that node's clock, if the node had seen one from a faster clock
 * (cvg_hlc_observe()).  So it is capped at the time when the write was sent.  "sent" and "now" are
 * by our clock.
 */
static inline int64
cvg_clock_age(const CvgClockOf *clock, int64 stamp, int64 sent, int64 now)
{
	return Max(now - Min(cvg_clock_ours(clock, stamp), sent), 0);
}

/* Append a request to "out".  "known" is the description that the requester has, or empty. */
extern void cvg_facts_request_encode(CvgSlice known, CvgBuf *out);

/* Decode a request.  *known is for cvg_facts_about(). */
extern CvgStatus cvg_facts_request_decode(CvgSlice bytes, uint64 *known, CvgError *err);

/* Return the description for an answer: "about", or nothing if the requester has that. */
extern CvgSlice cvg_facts_about(CvgSlice about, uint64 known);

/* Append an answer to "out". */
extern void cvg_facts_encode(const CvgFacts *facts, CvgBuf *out);

/*
 * Decode an answer.  facts->clocks is NULL or palloc'ed, even on failure.  All slices point into
 * the bytes.
 */
extern CvgStatus cvg_facts_decode(CvgSlice bytes, CvgFacts *facts, CvgError *err);

#endif							/* CVG_CORE_MEMBERS_FACTS_H */
