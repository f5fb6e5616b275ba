/*-------------------------------------------------------------------------
 *
 * resync_retry.h
 *	  Repeating a transaction of a merge (resync_merge.c) that has lost a lock conflict.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_COPY_RESYNC_RETRY_H
#define CVG_COPY_RESYNC_RETRY_H

#include "node/compat.h"

#include "group/copy/resync_steps.h"
#include "node/sql/try_catch.h"

/*
 * Call fn, which runs one transaction, until it succeeds.  It is repeated after a lock conflict,
 * and once after an invalid value.  Other errors are rethrown.
 */
extern void cvg_merge_retry(Merge *m, CvgAttemptFn fn);

/* Have the transaction that has just begun give way less, the more often it has lost. */
extern void cvg_merge_insist(const Merge *m);

#endif							/* CVG_COPY_RESYNC_RETRY_H */
