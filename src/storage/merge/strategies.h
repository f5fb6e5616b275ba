/*-------------------------------------------------------------------------
 *
 * strategies.h
 *	  Setting and checking the merge strategies of columns.
 *
 * By default the later of two concurrent writes to a column wins ("lww").  A *strategy*, such as
 * "counter" or "max", merges them instead.  These functions serve converge.set_strategy(), the
 * event triggers that follow DDL, and apply, which learns of other nodes' strategies from their
 * descriptors.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_MERGE_STRATEGIES_H
#define CVG_MERGE_STRATEGIES_H

#include "node/compat.h"

#include "storage/table/relcache.h"
#include "storage/table/relinfo.h"

/* Stands for the replica id in a strategy that a column has got because of its type. */
#define CVG_SET_BY_TYPE "~type"

/*
 * Return the strategy that "text" names, for a column of this type.  Raises an ERROR if it is
 * unknown or does not suit the type.  The function of a strategy is not looked up.
 */
extern CvgStrategy *cvg_strategy_parse(const char *text, Oid type, const char *column);

/* Raise the error for a text that names no strategy. */
pg_noreturn extern void cvg_strategy_unknown(const char *text);

/*
 * May a column have this kind of strategy, given its unit?  Most kinds need a unit of one column.
 */
extern bool cvg_strategy_fits_unit(CvgRel *rel, int column, CvgStrategyKind kind);

/* Raise an ERROR if a column of the table has a strategy that its unit does not allow. */
extern void cvg_strategies_check_units(Relation root);

/*
 * Raise an ERROR if a column's strategy does not allow changing it to this type.  Call this before
 * the change, with AccessExclusiveLock on the table, which must be a root.
 */
extern void cvg_strategies_check_type(Oid relid, const char *column, Oid type);

/* Can values that were encoded as one type be read as the other? */
extern bool cvg_type_is_readable(Oid from, Oid to);

/*
 * Bring the stored strategies up to date after DDL: a renamed column keeps its strategy, and that
 * of a dropped column is removed.  The caller holds the lock that the DDL has taken.
 */
extern void cvg_strategies_follow(Relation root);

/* Recompute what the rows of a replicated table show, after DDL has changed the result. */
extern void cvg_strategies_refold(Oid relid);

/* Restore the strategies that a table had when it was last replicated, where they still fit. */
extern void cvg_strategies_revive(Relation root);

/* Set the strategy of some columns (a list of names), and recompute their values in all rows. */
extern void cvg_strategy_set(Relation rel, List *columns, const char *strategy);

/* How a column in another node's descriptor is matched with one of ours. */
typedef enum CvgWhichColumns
{
	CVG_COLUMNS_BY_NAME,		/* even if its type differs, or DDL is still to replace ours */
	CVG_COLUMNS_ALIKE			/* only if ours has, or once had, the same definition */
} CvgWhichColumns;

/*
 * Adopt the strategies in another node's descriptor that were set later than ours, and recompute
 * the values of those columns in all rows.
 */
extern void cvg_strategies_adopt(const CvgDescriptor *theirs, CvgWhichColumns which);

/* Would cvg_strategies_adopt() find any strategy to adopt? */
extern bool cvg_strategies_newer(const CvgDescriptor *theirs, CvgWhichColumns which);

/*
 * Does the descriptor have a strategy that the table "ours" should adopt?  False if that is NULL.
 */
extern bool cvg_strategies_differ(const CvgDescriptor *theirs, CvgRel *ours, CvgWhichColumns which);

#endif							/* CVG_MERGE_STRATEGIES_H */
