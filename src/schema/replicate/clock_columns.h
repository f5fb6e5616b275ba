/*-------------------------------------------------------------------------
 *
 * clock_columns.h
 *	  Making new columns of type vclock merge.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_REPLICATE_CLOCK_COLUMNS_H
#define CVG_REPLICATE_CLOCK_COLUMNS_H

#include "node/compat.h"

/*
 * Have a new column of a table merge if it is a clock; with a NULL column, all of a new table.  The
 * caller has locked the table against writers.
 */
extern void cvg_merge_new_clocks(Oid relid, const char *column);

#endif							/* CVG_REPLICATE_CLOCK_COLUMNS_H */
