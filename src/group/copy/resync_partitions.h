/*-------------------------------------------------------------------------
 *
 * resync_partitions.h
 *	  Partitions that are detached or dropped by a command that a resync replays.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_COPY_RESYNC_PARTITIONS_H
#define CVG_COPY_RESYNC_PARTITIONS_H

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

#endif							/* CVG_COPY_RESYNC_PARTITIONS_H */
