/*-------------------------------------------------------------------------
 *
 * readiness.h
 *	  Whether clients should come to this node.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_WORKER_READINESS_H
#define CVG_WORKER_READINESS_H

#include "node/compat.h"

#include "node/shmem.h"

/* The lag that converge.ready() allows by default. */
#define CVG_READY_LAG_US	(10 * USECS_PER_SEC)

/*
 * Is this node connected to its group, undamaged, and at most max_lag microseconds behind?  A
 * max_lag of -1 allows any lag.  Needs a transaction.
 */
extern bool cvg_node_is_ready(CvgDb *db, int64 max_lag);

/* In the manager: have our reports say whether this node could stand in for an outvoted one. */
extern void cvg_readiness_tend(CvgDb *db, bool may_be_damaged);

#endif							/* CVG_WORKER_READINESS_H */
