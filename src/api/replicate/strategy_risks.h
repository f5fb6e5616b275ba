/*-------------------------------------------------------------------------
 *
 * strategy_risks.h
 *	  What set_strategy() checks so that a merge takes no row away unannounced.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_API_STRATEGY_RISKS_H
#define CVG_API_STRATEGY_RISKS_H

#include "node/compat.h"

#include "storage/table/relinfo.h"

/*
 * Raise an ERROR if some node is known to lack a strategy's function, which may be InvalidOid.
 * Warn if a node cannot be asked about the function.
 */
extern void cvg_strategy_check_nodes(Oid function);

/*
 * Warn of the constraints that a strategy can violate by merging valid values of a column, or of
 * whole rows if "column" is NULL.
 */
extern void cvg_strategy_warn(Relation rel, const char *column, CvgStrategyKind kind);

#endif							/* CVG_API_STRATEGY_RISKS_H */
