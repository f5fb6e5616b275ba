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

/*
 * Give a column that is new, or has a new type, the strategy of its type; with a NULL column, all
 * of a new table.  The caller has locked the table against writers.
 */
extern void cvg_give_type_strategies(Oid relid, const char *column);

#endif							/* CVG_SCHEMA_REPLICATE_TYPE_STRATEGIES_H */
