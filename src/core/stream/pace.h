/*-------------------------------------------------------------------------
 *
 * pace.h
 *	  How often a node that serves entries answers.
 *
 * While entries come one after the other, a node goes on answering without a new request.  It does not do so
 * for long, because only a request acknowledges.  Where it can, a series ends with an empty answer, one gap after the
 * last entries: the request and its flush then compete neither with those nor with the next ones.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_STREAM_PACE_H
#define CVG_CORE_STREAM_PACE_H

#include "core/base/base.h"

/* The gap between answers while up to so many nodes are served, and the largest gap. */
#define CVG_GAP_US			3000
#define CVG_GAP_NODES		3
#define CVG_GAP_MAX_US		30000

/* The gap is so many times longer for a branch, whose answers have mostly emptied entries. */
#define CVG_BRANCH_GAPS		4

/* In gaps: the silence that ends a series of answers, and the longest series. */
#define CVG_FOLLOW_QUIET	2
#define CVG_FOLLOW_MAX		10

/*
 * Microseconds between the answers of a series.  Each costs about as much as ten transactions, whatever is in
 * it, and goes to every node that is served.  So the more nodes there are, the more goes into one answer.
 */
static inline int64
cvg_answer_gap_us(int served)
{
	return Min((int64) CVG_GAP_US * Max(served, CVG_GAP_NODES) / CVG_GAP_NODES, CVG_GAP_MAX_US);
}

/*
 * Entries are being sent: may more follow without a request, and until when do we wait for them?  last is when
 * the previous ones were sent, and *since is 0 after a new request.  Times are in microseconds.
 */
static inline bool
cvg_follow(int64 *since, int64 last, int64 now, int64 gap, int64 *until)
{
	bool		alone = *since == 0 && (last > now || now - last >= CVG_FOLLOW_QUIET * gap);

	/* a clock that was set back does not make it longer */
	if (*since == 0 || *since > now)
		*since = now;
	*until = now + (alone || now - *since >= (CVG_FOLLOW_MAX - CVG_FOLLOW_QUIET) * gap ? 1 : CVG_FOLLOW_QUIET) * gap;
	return now < *since + CVG_FOLLOW_MAX * gap;
}

#endif							/* CVG_CORE_STREAM_PACE_H */
