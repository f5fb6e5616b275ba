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
 * Copy the rows of the peer, or resume an interrupted copy, and take over the peer's progress.
 * Call outside a transaction.  If "invalid" is true, a row with a value that its column cannot have
 * here is quarantined and raises no error.  Takes CvgDb.lock.
 */
extern void cvg_join_copy(CvgResync *rs, bool invalid);

#endif							/* CVG_COPY_JOIN_COPY_H */
