/*-------------------------------------------------------------------------
 *
 * strategy_check.h
 *	  Which strategies a column can have.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_MERGE_STRATEGY_CHECK_H
#define CVG_MERGE_STRATEGY_CHECK_H

#include "compat.h"

#include "table/relcache.h"
#include "table/relinfo.h"

/* The strategy of that name for a column of that type, or an ERROR.  A function is not looked up. */
extern CvgStrategy *cvg_strategy_parse(const char *text, Oid type, const char *column);
pg_noreturn extern void cvg_strategy_unknown(const char *text);

/* Do the columns that this one moves together with allow such a strategy? */
extern bool cvg_strategy_fits_unit(CvgRel *rel, int column, CvgStrategyKind kind);

/* Can a column have the strategy that it has? */
extern bool cvg_strategy_fits(CvgRel *rel, int column);

/* ERROR when columns move together whose strategies do not allow it. */
extern void cvg_strategies_check_units(Relation root);

/*
 * ERROR when a column may not get that type, before it does.  The caller holds
 * AccessExclusiveLock on the table, which is the root.
 */
extern void cvg_strategies_check_type(Oid relid, const char *column, Oid type);

/* Can values that were encoded as one type be read as the other? */
extern bool cvg_type_is_readable(Oid from, Oid to);

#endif							/* CVG_MERGE_STRATEGY_CHECK_H */
