/*-------------------------------------------------------------------------
 *
 * course.h
 *	  The steps by which a restored office recovers from its branches.
 *
 * converge.recover_from() only names the branches (node/catalog/recovery.h).  A worker then does
 * this:
 *
 * 1. It asks each named branch for its offer (group/branch/offer.h).
 * 2. It takes a new replica id, if they have entries that this office has lost under its present
 *    one.
 * 3. It takes their removals, then their commands, notes and values (lost_items.h), and then their
 *    strategies and the positions of sequences.  An item may need a person first (harm.h).
 * 4. It orders them to be reinitialized, and to hand in all that they read.
 * 5. When one has done so, it takes the items that had to wait for the rows.
 * 6. When all have, it orders the other branches.  They would otherwise record rows as lost that
 *    are about to return.
 *
 * The office takes no entries of the past and no progress from a branch, whose log lacks the rows
 * of the others.  Each step can be repeated, so the worker starts over after a crash.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_RECOVERY_COURSE_H
#define CVG_RECOVERY_COURSE_H

#include "node/compat.h"

#include "node/shmem.h"

/* What cvg_recovery_advance() has come to. */
typedef enum CvgRecoveryState
{
	CVG_RECOVERY_OVER,			/* no branch is named */
	CVG_RECOVERY_UNDER_WAY,		/* it waits for branches */
	CVG_RECOVERY_STOPPED		/* it waits for a person */
} CvgRecoveryState;

/*
 * Take the steps that are due, and record what the recovery is waiting for.  Call in a worker,
 * outside a transaction.
 */
extern CvgRecoveryState cvg_recovery_advance(CvgDb *db);

/* Return how long a branch that is open takes at most to call again, in milliseconds. */
extern int64 cvg_call_patience_ms(void);

#endif							/* CVG_RECOVERY_COURSE_H */
