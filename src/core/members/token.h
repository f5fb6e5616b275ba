/*-------------------------------------------------------------------------
 *
 * token.h
 *	  Session tokens: what a session has written and what it may have seen, as text.
 *
 * A client carries its token from node to node, to get guarantees such as read-your-writes
 * (replication/session/token.c).
 *
 * An example is "1;{a:5};{a:5,b:9}": the version, the clock "wrote", and the clock "seen".  Both
 * are vector clocks in the text form of vclock.h.  For each replica id, or *origin*, which marks
 * the writes of a node, they have a *seq*, the number of a transaction in that replica's change
 * log.  A node that has applied both clocks has everything that the session can know of, whichever
 * nodes the session has used.
 *
 * A third clock, as in "1;{a:5};{a:5,b:9};ddl{a:4}", has those of these transactions that ran DDL,
 * for as long as some node may lack them.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_MEMBERS_TOKEN_H
#define CVG_CORE_MEMBERS_TOKEN_H

#include "core/base/vclock.h"

/* The session guarantees, as bits. */
typedef enum CvgGuarantee
{
	CVG_READ_YOUR_WRITES = 1,
	CVG_MONOTONIC_READS = 2,
	CVG_MONOTONIC_WRITES = 4,
	CVG_WRITES_FOLLOW_READS = 8,
	CVG_CAUSAL = 15				/* all of them */
} CvgGuarantee;

/*
 * Parse a token, and append its two clocks to "wrote" and "seen".  The empty text is the token of a
 * session that has done nothing.  Returns CVG_E_VERSION for a token of a later release.
 */
extern CvgStatus cvg_token_parse(const char *text, CvgBuf *wrote, CvgBuf *seen, CvgError *err);

/* Append the third clock of a valid token to "ddl", or else the empty clock. */
extern void cvg_token_parse_ddl(const char *text, CvgBuf *ddl);

/* Append a third clock to the token in "out", unless either is empty. */
extern void cvg_token_print_ddl(CvgSlice ddl, CvgBuf *out);

/*
 * Append the token with these clocks to "out", without a NUL.  Appends nothing if both are empty.
 */
extern void cvg_token_print(CvgSlice wrote, CvgSlice seen, CvgBuf *out);

/*
 * Append the clock of the transactions that must be applied here before a statement may begin.
 * "guarantees" has bits of CvgGuarantee; "reads" and "writes" say what the statement does.
 */
extern CvgStatus cvg_token_needs(int guarantees, bool reads, bool writes, CvgSlice wrote,
								 CvgSlice seen, CvgBuf *out);

/*
 * Return the last seq of an origin that a session may have seen.  Rows become visible before their
 * seq is published as applied, so the seq that is being committed ("pending") counts too.
 */
static inline int64
cvg_token_seen(int64 published, int64 pending)
{
	return Max(published, pending);
}

/*
 * Have all transactions up to the seqs in this clock been applied?  progress() returns the last seq
 * of an origin that is applied here.
 */
extern bool cvg_clock_is_applied(CvgSlice clock, CvgProgressFn progress, void *arg);

#endif							/* CVG_CORE_MEMBERS_TOKEN_H */
