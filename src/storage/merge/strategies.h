/*-------------------------------------------------------------------------
 *
 * strategies.h
 *	  Which columns have which strategy, and which they can have.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_MERGE_STRATEGIES_H
#define CVG_MERGE_STRATEGIES_H

#include "node/compat.h"

#include "storage/table/relcache.h"
#include "storage/table/relinfo.h"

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

/* Set the strategy of some columns (a list of names), and recompute what rows show. */
extern void cvg_strategy_set(Relation rel, List *columns, const char *strategy);

/* Which of our columns is meant by a column in another node's descriptor. */
typedef enum CvgWhichColumns
{
	CVG_COLUMNS_BY_NAME,
	CVG_COLUMNS_ALIKE			/* not one that commands have yet to make like theirs */
} CvgWhichColumns;

/*
 * Adopt the strategies of another node's descriptor that are newer, and recompute what rows show.
 * cvg_strategies_news() tells whether there are any, and so does
 * cvg_strategies_differ() for a table that the caller has at hand (or NULL).
 */
extern void cvg_strategies_adopt(const CvgDescriptor *theirs, CvgWhichColumns which);
extern bool cvg_strategies_news(const CvgDescriptor *theirs, CvgWhichColumns which);
extern bool cvg_strategies_differ(const CvgDescriptor *theirs, CvgRel *ours, CvgWhichColumns which);

#endif							/* CVG_MERGE_STRATEGIES_H */
