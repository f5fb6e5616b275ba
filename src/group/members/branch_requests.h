/*-------------------------------------------------------------------------
 *
 * branch_requests.h
 *	  What converge.membership() tells about branches, and how much it takes from one.
 *
 * The functions need a transaction.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_MEMBERS_BRANCH_REQUESTS_H
#define CVG_MEMBERS_BRANCH_REQUESTS_H

#include "node/compat.h"

#include "node/shmem.h"

/* Return the names of the declared branches as a JSON array. */
extern char *cvg_branch_names(void);

/* Does an answer that has a node's view of the group say that the named node is a branch? */
extern bool cvg_view_has_branch(const char *answer, const char *name);

/* Store a branch's state from the roster in its message, and nothing else. */
extern void cvg_branch_take_state(CvgDb *db, const char *name, const char *message);

/* May a branch have this offset?  It cannot change the total, nor an offset that it has used. */
extern bool cvg_branch_may_reserve(CvgDb *db, const char *name, int number, int total);

#endif							/* CVG_MEMBERS_BRANCH_REQUESTS_H */
