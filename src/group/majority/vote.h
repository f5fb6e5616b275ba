/*-------------------------------------------------------------------------
 *
 * vote.h
 *	  This node as a voter, one of the nodes whose majority grants leases and unique values.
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

/*
 * Make this node the only voter, unless it knows of voters; returns whether it did.  The first
 * voters need the consent of all members, so there must be no others until this has committed.
 */
extern bool cvg_become_only_voter(CvgDb *db);

/* Encode the request to guard an index, that is, to enforce its uniqueness across all nodes. */
extern void cvg_guard_put(const char *table, const char *index, const char *definition,
						  CvgBuf *out);

/*
 * Delete old bids, the requests of transactions for values of guarded indexes.  The manager, the
 * worker that does the housekeeping, calls this periodically, outside a transaction.
 */
extern void cvg_bids_tend(CvgDb *db);

#endif							/* CVG_MAJORITY_VOTE_H */
