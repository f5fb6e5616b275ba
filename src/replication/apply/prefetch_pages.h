/*-------------------------------------------------------------------------
 *
 * prefetch_pages.h
 *	  Request the pages that some changes will need.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_APPLY_PREFETCH_PAGES_H
#define CVG_APPLY_PREFETCH_PAGES_H

#include "node/compat.h"

#include "core/log/entry.h"

/*
 * One batch: begin, add changes, finish.  All calls are made in one memory context that the caller
 * resets afterwards, in a transaction with a snapshot.  No lock or pin is left.
 */
extern void cvg_prefetch_batch_begin(void);
extern void cvg_prefetch_batch_add(const CvgDescriptor *desc, const CvgChange *change);
extern void cvg_prefetch_batch_finish(void);

#endif							/* CVG_APPLY_PREFETCH_PAGES_H */
