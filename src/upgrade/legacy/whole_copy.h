/*-------------------------------------------------------------------------
 *
 * whole_copy.h
 *	  Copying all rows for a join in one snapshot, without the functions and tables of 0.5.0.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_LEGACY_WHOLE_COPY_H
#define CVG_LEGACY_WHOLE_COPY_H

#include "node/compat.h"

#include "group/copy/resync.h"

/* Replace all rows with those of the peer.  Call outside a transaction, in rs->mcxt. */
extern void cvg_copy_whole(CvgResync *rs);

#endif							/* CVG_LEGACY_WHOLE_COPY_H */
