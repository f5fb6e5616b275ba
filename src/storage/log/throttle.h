/*-------------------------------------------------------------------------
 *
 * throttle.h
 *	  Slowing commits down while another node is further behind than converge.max_lag.
 *
 * xactlog.c announces each commit that has replicated changes.  The pause itself is a step after
 * the transaction's locks are released (steps.c).
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_LOG_THROTTLE_H
#define CVG_LOG_THROTTLE_H

#include "node/compat.h"

#include "node/shmem.h"

/* Request the shared memory; called while the library is preloaded. */
extern void cvg_throttle_init(void);

/* Note that a transaction with replicated changes is about to commit, and may have to pause. */
extern void cvg_throttle_commit(CvgDb *db);

/* Has converge.max_lag applied to a commit in the last seconds?  Takes no lock. */
extern bool cvg_throttle_watches(CvgDb *db);

#endif							/* CVG_LOG_THROTTLE_H */
