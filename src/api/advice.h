/*-------------------------------------------------------------------------
 *
 * advice.h
 *	  Warnings about the application around a replicated table.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_API_ADVICE_H
#define CVG_API_ADVICE_H

#include "compat.h"

#include "nodes/pg_list.h"

/* A WARNING for each column whose values may collide between nodes, or do not reach them. */
extern void cvg_advise_rows(List *tables);

/* A WARNING for each trigger, function and view that _converge breaks. */
extern void cvg_advise_tables(List *tables);

/* A WARNING for each subscription that writes to these tables (NIL: to any). */
extern void cvg_warn_of_subscriptions(List *tables);

#endif							/* CVG_API_ADVICE_H */
