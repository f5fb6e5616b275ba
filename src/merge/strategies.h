/*-------------------------------------------------------------------------
 *
 * strategies.h
 *	  Which columns have which strategy.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_MERGE_STRATEGIES_H
#define CVG_MERGE_STRATEGIES_H

#include "compat.h"

#include "table/relinfo.h"

/*
 * After DDL on a root: a renamed column keeps its strategy, one that has been
 * dropped leaves none behind.  For the caller that holds the DDL's lock.
 */
extern void cvg_strategies_follow(Relation root);

/*
 * For a table that is replicated again: its columns have the strategies that
 * they had, unless these do not fit any more.
 */
extern void cvg_strategies_revive(Relation root);

/*
 * Set the strategy of some columns (a list of names), or adopt those of another
 * node's descriptor that are newer.  Both recompute what rows show.
 * cvg_strategies_news() tells whether there is anything to adopt, and so does
 * cvg_strategies_differ() for a decoded descriptor and our table (or NULL).
 */
extern void cvg_strategy_set(Relation rel, List *columns, const char *strategy);
extern bool cvg_strategies_news(CvgSlice descriptor);
extern bool cvg_strategies_differ(const CvgDescriptor *theirs, CvgRel *ours);
extern void cvg_strategies_adopt(CvgSlice descriptor);

#endif							/* CVG_MERGE_STRATEGIES_H */
