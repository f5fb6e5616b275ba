/*-------------------------------------------------------------------------
 *
 * subscription.h
 *	  Rows that a subscription writes into replicated tables.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_API_REPLICATE_SUBSCRIPTION_H
#define CVG_API_REPLICATE_SUBSCRIPTION_H

#include "compat.h"

#include "nodes/pg_list.h"

/* New partitions of a table are captured as it is. */
extern void cvg_subscriptions_adopt(Oid root, List *tree);

/* A WARNING for each subscription that writes to these tables (NIL: to any). */
extern void cvg_warn_of_subscriptions(List *tables);

#endif							/* CVG_API_REPLICATE_SUBSCRIPTION_H */
