/*-------------------------------------------------------------------------
 *
 * index_check.h
 *	  Checking that a table's indexes still find its rows, and rebuilding them.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_APPLY_INDEX_CHECK_H
#define CVG_APPLY_INDEX_CHECK_H

#include "node/compat.h"

#include "utils/relcache.h"

/*
 * Raise an ERROR if an index of a table, or of one of its partitions, does not find a sample of its
 * rows.  A table that has passed is not checked again by this process.
 */
extern void cvg_check_indexes(Oid rootid);

/*
 * Raise an ERROR if the index of a table's key is damaged.  For apply, before it believes that a
 * row which should be here is missing.  This reads the whole table, at most once an hour.
 */
extern void cvg_check_whole_index(Oid rootid);

/* Raise the ERROR for a key's damaged index, and have the worker that compares tables mend it. */
pg_noreturn extern void cvg_report_damaged_index(Oid rootid, Relation index);

/* Return the file of an index of a table's key that lacks entries or has wrong ones; else 0. */
extern Oid	cvg_damaged_key_index(Oid rootid);

/* Return the number of rows in a table and its partitions. */
extern int64 cvg_count_rows(Oid rootid);

/* Lock a table and its partitions against writers.  ERROR if that would make them wait long. */
extern void cvg_lock_to_mend(Oid rootid);

/*
 * Rebuild the indexes of a table and its partitions, as the superuser.  Returns false if that
 * fails, or if the table is so large that its users would wait for more than some seconds.
 */
extern bool cvg_rebuild_indexes(Oid rootid);

#endif							/* CVG_APPLY_INDEX_CHECK_H */
