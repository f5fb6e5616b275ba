/*-------------------------------------------------------------------------
 *
 * strategies.h
 *	  Which columns have which strategy, and which they can have.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_MERGE_STRATEGIES_H
#define CVG_MERGE_STRATEGIES_H

#include "compat.h"

#include "table/relcache.h"
#include "table/relinfo.h"

/*
 * The strategy of that name for a column of that type, or an ERROR.  A function is not looked up.
 */
extern CvgStrategy *cvg_strategy_parse(const char *text, Oid type, const char *column);
pg_noreturn extern void cvg_strategy_unknown(const char *text);

/* Do the columns that this one moves together with allow such a strategy? */
extern bool cvg_strategy_fits_unit(CvgRel *rel, int column, CvgStrategyKind kind);

/* ERROR when columns move together whose strategies do not allow it. */
extern void cvg_strategies_check_units(Relation root);

/*
 * ERROR when a column may not get that type, before it does.  The caller holds
 * AccessExclusiveLock on the table, which is the root.
 */
extern void cvg_strategies_check_type(Oid relid, const char *column, Oid type);

/* Can values that were encoded as one type be read as the other? */
extern bool cvg_type_is_readable(Oid from, Oid to);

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
