/*-------------------------------------------------------------------------
 *
 * token.h
 *	  What a session has written and may have seen, as text: "1;{a:5};{a:5,b:9}".
 *
 * Both clocks are of seqs, in the text form of vclock.h.  A node that has applied both has
 * everything the session can know of, whichever nodes it has been on.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_MEMBERS_TOKEN_H
#define CVG_CORE_MEMBERS_TOKEN_H

#include "core/base/vclock.h"

/* What a session may ask for besides a level; bits. */
typedef enum CvgGuarantee
{
	CVG_READ_YOUR_WRITES = 1,
	CVG_MONOTONIC_READS = 2,
	CVG_MONOTONIC_WRITES = 4,
	CVG_WRITES_FOLLOW_READS = 8,
	CVG_CAUSAL = 15				/* all of them */
} CvgGuarantee;

/*
 * Both clocks are appended to their buffers.  The empty text is a session that has done
 * nothing.  CVG_E_VERSION: of a later release.
 */
extern CvgStatus cvg_token_parse(const char *text, CvgBuf *wrote, CvgBuf *seen, CvgError *err);

/* Nothing if both are empty; no trailing NUL. */
extern void cvg_token_print(CvgSlice wrote, CvgSlice seen, CvgBuf *out);

/* What has to be here before a statement that reads or writes begins, appended as a clock. */
extern CvgStatus cvg_token_needs(int guarantees, bool reads, bool writes, CvgSlice wrote,
								 CvgSlice seen, CvgBuf *out);

/*
 * How much of an origin a session may have seen: rows become visible before their progress is
 * published.
 */
static inline int64
cvg_token_seen(int64 published, int64 pending)
{
	return Max(published, pending);
}

/* Has every entry that a clock of seqs names been applied? */
extern bool cvg_clock_is_applied(CvgSlice clock, CvgProgressFn progress, void *arg);

#endif							/* CVG_CORE_MEMBERS_TOKEN_H */
