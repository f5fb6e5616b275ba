/*-------------------------------------------------------------------------
 *
 * xactlog.h
 *	  The changes that the current transaction has captured, until they
 *	  become a log entry at commit.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_LOG_XACTLOG_H
#define CVG_LOG_XACTLOG_H

#include "node/compat.h"

#include "core/log/entry.h"
#include "node/shmem.h"

/*
 * The first of n consecutive stamps for writes of this transaction.  Use this,
 * not cvg_stamps_draw(): it publishes the transaction's lower bound of stamps
 * before the first is drawn.
 */
extern CvgStamp cvg_xactlog_stamps(CvgDb *db, int n);

static inline CvgStamp
cvg_xactlog_stamp(CvgDb *db)
{
	return cvg_xactlog_stamps(db, 1);
}

/* Was this stamp drawn by this transaction?  (Not exact: in its range.) */
extern bool cvg_xactlog_is_own(CvgStamp stamp);

/* Has this transaction drawn a stamp?  It may then write, even if the node begins to refuse writes. */
extern bool cvg_xactlog_has_begun(void);

/*
 * Append a change of the table that a descriptor describes, given by its hash
 * and bytes: begin returns the buffer to write into (as cvg_change_start() left
 * it), end completes it.  Nothing else may be captured in between.  At a branch,
 * end tests the change (node/catalog/branch_writes.h).
 */
extern CvgBuf *cvg_xactlog_begin(uint64 hash, CvgSlice descriptor, CvgOp op, CvgSlice state);
extern void cvg_xactlog_end(void);

/*
 * Leave some changes out of the entry, just before the commit.  "next" returns their numbers, which
 * count from 0, in ascending order, and then -1.
 */
typedef int64 (*CvgNextChangeFn) (void *arg);
extern void cvg_xactlog_omit(CvgNextChangeFn next, void *arg);

/* Changes are going to be left out, so send no more parts ahead of the commit (open_spills.h). */
extern void cvg_xactlog_hold_back(void);

/* Let others know a descriptor, even if nothing in its table is changed; if empty, just our clocks. */
extern void cvg_xactlog_announce(uint64 hash, CvgSlice descriptor);

/* Has this transaction captured changes that are not committed? */
extern bool cvg_xactlog_pending(void);

/* Of the table that has this descriptor? */
extern bool cvg_xactlog_has(uint64 hash);

/* How many changes has it captured? */
extern int64 cvg_xactlog_changes(void);

/* The rows that a transaction has inserted into one table were born between these two stamps. */
typedef struct CvgInsertedRows
{
	const char *schema;
	const char *table;
	int			number;			/* which table of this name, as in a descriptor */
	CvgStamp	first;
	CvgStamp	last;
} CvgInsertedRows;

/* The inserts of this transaction into users' tables, as a palloc'ed list of CvgInsertedRows. */
extern List *cvg_xactlog_inserts(void);

#endif							/* CVG_LOG_XACTLOG_H */
