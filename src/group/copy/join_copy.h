/*-------------------------------------------------------------------------
 *
 * join_copy.h
 *	  A receiver's part in a join: copying the rows of its peer.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_COPY_JOIN_COPY_H
#define CVG_COPY_JOIN_COPY_H

#include "node/compat.h"

#include "group/copy/resync.h"

/*
 * Copy them, or what is missing of them, outside a transaction.  With invalid, rows whose values do
 * not fit here are quarantined.  Takes CvgDb.lock.
 */
extern void cvg_join_copy(CvgResync *rs, bool invalid);

#endif							/* CVG_COPY_JOIN_COPY_H */
