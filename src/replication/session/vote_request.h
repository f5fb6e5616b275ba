/*-------------------------------------------------------------------------
 *
 * vote_request.h
 *	  How a session puts a question to the voters, and the leases that this node has won.
 *
 * This node's vote must be on disk before others hear of it, even if the requesting transaction
 * aborts. So a separate worker, the *asker*, sends the requests (vote_worker.c).  It keeps the
 * connections open, and exits when idle.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SESSION_VOTE_REQUEST_H
#define CVG_SESSION_VOTE_REQUEST_H

#include "node/compat.h"

#include "core/majority/ask.h"
#include "node/shmem.h"

/*
 * Hand a question to the asker, and wait until the answer is stored in *question.  If no answer
 * comes within question->patience, question->problem says why.
 */
extern void cvg_question(CvgDb *db, CvgQuestion *question);

/*
 * Hand a question about a lease to the asker, and do not wait.  Returns false, and does nothing, if
 * one about that lease is still open.
 */
extern bool cvg_question_post(CvgDb *db, CvgQuestion *question);

/* Start repairing this node's state as a voter, in the background.  Never raises an error. */
extern void cvg_repair_voters(CvgDb *db);

/* Set *members to all known members that may vote, with this node first.  Takes CvgDb.lock. */
extern void cvg_all_members(CvgDb *db, CvgElectorate *members);

/* Raise the error that no voters have been chosen. */
pg_noreturn extern void cvg_report_no_voters(void);

/* Raise the error that no majority has answered.  problem is the reason, or "". */
pg_noreturn extern void cvg_report_no_majority(const char *problem);

/* Return under which number and until when this node holds a lease; all zero if it is unknown. */
extern CvgTenure cvg_own_lease(const char *name);

/* Reserve a slot before requesting a lease; ERROR if none is free. */
extern void cvg_own_lease_reserve(const char *name);

/*
 * Record that this node has won a lease, which ends any doubt about it.  Returns false if the lease
 * has no slot, or was revoked meanwhile (cvg_tenure_take()).
 */
extern bool cvg_own_lease_take(const char *name, int64 number, int64 until);

/* Stop holding a lease whose number is at most this one.  It is in doubt until it is released. */
extern void cvg_own_lease_drop(const char *name, int64 number);

/*
 * Record whether a lease is in doubt: voters may count it as this node's, although this node does
 * not hold it.  The asker releases such a lease.
 */
extern void cvg_own_lease_doubt(const char *name, bool in_doubt);

/*
 * Copy the name of the next lease in doubt that is due to be released, or return false if there is
 * none.  *position starts at 0; name must have room for CVG_NAME_LEN bytes.
 */
extern bool cvg_own_lease_next_to_release(int *position, char *name);

/* Start the asker if it has a lease to release.  The manager calls this periodically. */
extern void cvg_own_leases_tend(CvgDb *db);

#endif							/* CVG_SESSION_VOTE_REQUEST_H */
