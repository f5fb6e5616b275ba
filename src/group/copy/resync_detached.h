/*-------------------------------------------------------------------------
 *
 * resync_detached.h
 *	  Partitions that are detached or dropped inside the gap of a resync.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_COPY_RESYNC_DETACHED_H
#define CVG_COPY_RESYNC_DETACHED_H

#include "node/compat.h"

#include "core/base/base.h"
#include "nodes/pg_list.h"

/* Before a locked partition leaves its table: keep the rows that "seen" does not cover. */
extern void cvg_keep_late_rows(Oid partition, CvgSlice seen);

/* Has this transaction quarantined a row of the table that "seen" covers? */
extern bool cvg_has_displaced_seen(Oid root, CvgSlice seen);

/*
 * Make ready for rows that a peer has in a detached table with this description.  Returns false if
 * there is no such table here.  *opened lists those that cvg_detached_close() must be called for
 * before the next command, and before the commit; it is in the transaction's memory.
 */
extern bool cvg_detached_open(uint64 descriptor, const char *peer, List **opened);
extern void cvg_detached_close(List **opened);

/* After the rows: remove those of a table that were deleted before it was detached from root. */
extern void cvg_detached_follow_deletes(Oid partition, Oid root, CvgStamp detached_at);

#endif							/* CVG_COPY_RESYNC_DETACHED_H */
