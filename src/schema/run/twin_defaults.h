/*-------------------------------------------------------------------------
 *
 * twin_defaults.h
 *	  Making old rows equal after two nodes have each added a column, with different values.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SCHEMA_RUN_TWIN_DEFAULTS_H
#define CVG_SCHEMA_RUN_TWIN_DEFAULTS_H

#include "node/compat.h"

#include "schema/run/rulings.h"

/*
 * Reconcile the defaults that were sent with a twin with those that this node has used.  Call when
 * the twin is applied.  Raises ERRCODE_LOCK_NOT_AVAILABLE, to be retried, if a table is in use.
 */
extern void cvg_twin_defaults_merge(const CvgArrivedStep *twin);

#endif							/* CVG_SCHEMA_RUN_TWIN_DEFAULTS_H */
