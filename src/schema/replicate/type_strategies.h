/*-------------------------------------------------------------------------
 *
 * type_strategies.h
 *	  Giving new columns the strategies that their types bring.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SCHEMA_REPLICATE_TYPE_STRATEGIES_H
#define CVG_SCHEMA_REPLICATE_TYPE_STRATEGIES_H

#include "node/compat.h"

#include "core/log/entry.h"
#include "utils/relcache.h"

/*
 * ERROR if a column has a merging type, and could not merge in a table with this key and
 * granularity.  With a NULL column, all are checked.  Only if cvg_may_refuse_columns().
 */
extern void cvg_check_merging_types(Relation root, Oid key_index, CvgGranularity granularity,
									const char *column);

/*
 * Give a column that is new, or has a new type, the strategy of its type; with a NULL column, all
 * of a new table.  The caller has locked the table against writers.
 */
extern void cvg_give_type_strategies(Oid relid, const char *column);

#endif							/* CVG_SCHEMA_REPLICATE_TYPE_STRATEGIES_H */
