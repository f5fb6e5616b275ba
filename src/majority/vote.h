/*-------------------------------------------------------------------------
 *
 * vote.h
 *	  This node as a voter.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_MAJORITY_VOTE_H
#define CVG_MAJORITY_VOTE_H

#include "compat.h"

#include "core/majority/vote.h"
#include "shmem.h"

/* As what it votes now; palloc'ed. */
extern CvgVoterSelf cvg_voter_self(CvgDb *db);

/* Is that node one of the voters, as far as this one knows, who may be none? */
extern bool cvg_is_voter(const char *node_name);

/*
 * Answer a request, palloc'ed, with SPI connected, as the superuser.  Nobody may hear of it before the transaction
 * has committed, and is flushed.
 */
extern CvgSlice cvg_vote_here(CvgDb *db, CvgSlice request);

/* Encode the request to guard an index. */
extern void cvg_guard_put(const char *table, const char *index, const char *definition, CvgBuf *out);

#endif							/* CVG_MAJORITY_VOTE_H */
