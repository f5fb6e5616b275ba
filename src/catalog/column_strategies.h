/*-------------------------------------------------------------------------
 *
 * column_strategies.h
 *	  converge.column_strategies: each column's strategy, and which node set it when.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_COLUMN_STRATEGIES_H
#define CVG_CATALOG_COLUMN_STRATEGIES_H

#include "compat.h"

#include "core/base/base.h"

typedef struct CvgStrategyRow
{
	const char *column;
	AttrNumber	attnum;			/* tells a renamed column from a dropped one */
	CvgSlice	strategy;
	CvgSlice	set_by;
	CvgStamp	set_at;
} CvgStrategyRow;

/* The strategies of a table, palloc'ed; returns their number. */
extern int	cvg_column_strategies(Oid relid, CvgStrategyRow **rows);

/* Delete the strategy of one column, or of all if column is NULL. */
extern void cvg_strategies_delete(Oid relid, const char *column);

/* The caller has deleted any previous strategy. */
extern void cvg_column_strategy_insert(Oid relid, const CvgStrategyRow *row);

#endif							/* CVG_CATALOG_COLUMN_STRATEGIES_H */
