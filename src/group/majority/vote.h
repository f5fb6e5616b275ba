/*-------------------------------------------------------------------------
 *
 * vote.h
 *	  This node as a voter.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_MAJORITY_VOTE_H
#define CVG_MAJORITY_VOTE_H

#include "node/compat.h"

#include "core/majority/vote.h"
#include "node/shmem.h"

/* Is the named node a voter, as far as this node knows?  This node need not be one. */
extern bool cvg_is_voter(const char *node_name);

/*
 * Answer a request; the result is palloc'ed.  Call as the superuser, with SPI connected.  Do not
 * use the answer until the transaction has committed and is flushed.
 */
extern CvgSlice cvg_vote_here(CvgDb *db, CvgSlice request);

/* Encode the request to guard an index. */
extern void cvg_guard_put(const char *table, const char *index, const char *definition,
						  CvgBuf *out);

/* Forget old bids.  The manager calls this periodically, outside a transaction. */
extern void cvg_bids_tend(CvgDb *db);

#endif							/* CVG_MAJORITY_VOTE_H */
