/*-------------------------------------------------------------------------
 *
 * replace.h
 *	  Replacing a branch's rows by those in the spool.
 *
 * A row that is in the spool just as it is here is left alone.  So writers wait little longer than
 * it takes to read the tables, and a copy leaves few dead rows.
 *
 * All functions need a transaction, and allocate in the current memory context.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_BRANCH_REPLACE_H
#define CVG_BRANCH_REPLACE_H

#include "node/compat.h"

#include "group/copy/resync.h"
#include "storage/rows/rowscan.h"

/* Does the spool have a command or a note that has not been obeyed here? */
extern bool cvg_spool_has_new_command(const char *peer);

/* Return the first snapshot of the spool, which is the only one unless the link has broken. */
extern CvgJoinStart cvg_spool_first_start(const char *peer);

/*
 * Does the last snapshot still have the tombstones of all rows that the first one has sent?  It
 * does if its stable clock covers no write that the first one lacked.
 */
extern bool cvg_spool_segments_fit(const char *peer, const CvgJoinStart *last);

/* Have we applied an entry of another node that a snapshot lacks? */
extern bool cvg_is_ahead_of(CvgDb *db, const CvgJoinStart *start);

/* The rows of a spool. */
typedef struct CvgCopy CvgCopy;

/* Read the rows of a spool, for cvg_copy_replace().  That takes 8 bytes for each. */
extern CvgCopy *cvg_copy_read(struct Merge *m, const char *peer);

/* Is called for a row of a copy, in a memory context that is reset now and then. */
typedef void (*CvgCopiedRowFn) (const CvgDescriptor *desc, const CvgSpooledRow *row, void *arg);

/* Call fn for each row, tombstone and quarantined row in the spool of a peer. */
extern void cvg_spool_each_row(const char *peer, CvgCopiedRowFn fn, void *arg);

/* Lock tables (OIDs) and their partitions against writers. */
extern void cvg_lock_for_copy(List *tables);

/* Is a row that differs from the copy's to be merged with that, instead of being replaced? */
typedef bool (*CvgStaysFn) (CvgRowScan *scan, const CvgScannedRow *row, void *arg);

/*
 * Remove the rows, tombstones and quarantined rows of locked tables (OIDs) that differ from the
 * copy's, unless they stay.  Then merge the copy's rows of our own tables if "ours", and else those
 * of users' tables.  Of those, "stays" is also asked about the rows without a state.
 */
extern void cvg_copy_replace(CvgCopy *copy, List *tables, bool ours, CvgStaysFn stays, void *arg);

#endif							/* CVG_BRANCH_REPLACE_H */
