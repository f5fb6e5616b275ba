/*-------------------------------------------------------------------------
 *
 * resync_detached.h
 *	  Partitions that are detached or dropped by a command that a resync replays.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_COPY_RESYNC_DETACHED_H
#define CVG_COPY_RESYNC_DETACHED_H

#include "node/compat.h"

#include "core/base/base.h"
#include "nodes/pg_list.h"

/*
 * Quarantine copies of the rows that have writes which the clock "seen" does not cover.  Call
 * before a locked partition leaves its table.
 */
extern void cvg_keep_late_rows(Oid partition, CvgSlice seen);

/* Has this transaction quarantined a row of the table whose writes the clock "seen" covers? */
extern bool cvg_has_quarantined_seen(Oid root, CvgSlice seen);

/*
 * Register a detached table as replicated for the moment, so that the peer's rows with this
 * descriptor can be applied, and add it to *opened, in the transaction's memory.  Returns false if
 * there is no matching table here.
 */
extern bool cvg_detached_open(uint64 descriptor, const char *peer, List **opened);

/* Unregister the tables in *opened again.  Call before the next command, and before the commit. */
extern void cvg_detached_close(List **opened);

/*
 * Remove the rows of a former partition that were deleted before it was detached from root.  Call
 * after the rows are merged.
 */
extern void cvg_detached_follow_deletes(Oid partition, Oid root, CvgStamp detached_at);

#endif							/* CVG_COPY_RESYNC_DETACHED_H */
