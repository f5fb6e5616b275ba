/*-------------------------------------------------------------------------
 *
 * index_check.h
 *	  Checking that a table's indexes still find its rows.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_APPLY_INDEX_CHECK_H
#define CVG_APPLY_INDEX_CHECK_H

#include "node/compat.h"

#include "storage/table/relkey.h"
#include "utils/relcache.h"

/*
 * Raise an ERROR if an index of a table, or of one of its partitions, does not find a sample of its
 * rows.  A table that has passed is not checked again by this process.
 */
extern void cvg_check_indexes(Oid rootid);

/*
 * Call before believing that the row of an update or delete is not in a leaf.  If its state proves
 * that it should be, raise an ERROR unless the index of the key matches the leaf.
 */
extern void cvg_check_missing_row(Relation leaf, const CvgKey *key);

/* Raise the ERROR for a key's damaged index. */
pg_noreturn extern void cvg_report_damaged_index(Relation index);

#endif							/* CVG_APPLY_INDEX_CHECK_H */
