/*-------------------------------------------------------------------------
 *
 * prefetch_pages.h
 *	  Requesting the pages that a batch of coming changes will need.
 *
 * prefetch.c calls the three functions in this order.  All calls for one batch are made in one
 * memory context that the caller resets afterwards, in a transaction with a snapshot.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_APPLY_PREFETCH_PAGES_H
#define CVG_APPLY_PREFETCH_PAGES_H

#include "node/compat.h"

#include "core/log/entry.h"

/* Begin a batch, and forget what an error may have left of the previous one. */
extern void cvg_prefetch_batch_begin(void);

/*
 * Start the searches for the pages of one change, which was written with the table definition
 * "desc".  Skips a change whose table or key we cannot handle.
 */
extern void cvg_prefetch_batch_add(const CvgDescriptor *desc, const CvgChange *change);

/* Continue all searches until they have ended.  No lock or pin is left. */
extern void cvg_prefetch_batch_finish(void);

#endif							/* CVG_APPLY_PREFETCH_PAGES_H */
