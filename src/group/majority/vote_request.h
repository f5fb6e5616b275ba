/*-------------------------------------------------------------------------
 *
 * vote_request.h
 *	  How a session puts a question to the voters, and the leases that this node has won.
 *
 * This node's vote must be on disk before others hear of it, even if the requesting transaction
 * aborts. So a separate worker does the asking (vote_worker.c).  It keeps the connections open, and
 * exits when idle.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_VOTE_REQUEST_H
#define CVG_VOTE_REQUEST_H

#include "node/compat.h"

#include "core/majority/ask.h"
#include "node/shmem.h"

/* Ask, and wait until the answer is stored in *question. */
extern void cvg_question(CvgDb *db, CvgQuestion *question);

/* Start repairing this node's state as a voter, in the background.  Never raises an error. */
extern void cvg_mend_voters(CvgDb *db);

/* All known members as an electorate, with this node first.  Takes CvgDb.lock. */
extern void cvg_all_members(CvgDb *db, CvgElectorate *members);

/* ERROR: no voters have been chosen. */
pg_noreturn extern void cvg_report_no_voters(void);

/* ERROR: no majority answered.  problem is the reason, or "". */
pg_noreturn extern void cvg_report_no_majority(const char *problem);

/* The state of a lease; all zero if it is unknown. */
extern CvgTenure cvg_own_lease(const char *name);

/* Reserve a slot before requesting a lease; ERROR if none is free. */
extern void cvg_own_lease_reserve(const char *name);

/* See cvg_tenure_take() and cvg_tenure_drop().  Taking ends a doubt; dropping begins one. */
extern bool cvg_own_lease_take(const char *name, int64 number, int64 until);
extern void cvg_own_lease_drop(const char *name, int64 number);

/*
 * Note whether voters may count a lease as this node's although it does not hold it
 * (vote_worker.c).
 */
extern void cvg_own_lease_doubt(const char *name, bool in_doubt);

/*
 * Find the next lease in doubt that is due to be released.  *position starts at 0; name must have
 * room for CVG_NAME_LEN bytes.
 */
extern bool cvg_own_lease_next_to_release(int *position, char *name);

/* Start the asker if it has a lease to release.  The manager calls this periodically. */
extern void cvg_own_leases_tend(CvgDb *db);

#endif							/* CVG_VOTE_REQUEST_H */
