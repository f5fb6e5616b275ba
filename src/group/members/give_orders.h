/*-------------------------------------------------------------------------
 *
 * give_orders.h
 *	  Ordering branches to be reinitialized (node/catalog/orders.h).
 *
 * All functions need a transaction.  Lists of branches have their names (char *).
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_MEMBERS_GIVE_ORDERS_H
#define CVG_MEMBERS_GIVE_ORDERS_H

#include "node/compat.h"

#include "node/catalog/terms.h"
#include "node/shmem.h"

/* Has the node with this name been removed from the group? */
extern bool cvg_node_was_removed(CvgDb *db, const char *name);

/* Return the declared branches that have not been removed. */
extern List *cvg_current_branches(CvgDb *db);

/*
 * Return how many of the group's replica ids would be left after these branches have followed an
 * order.  ERROR if there are too few.
 */
extern int	cvg_ids_left_after_orders(CvgDb *db, List *names);

/*
 * Give this node a new replica id, and wait for that, if one of these branches has entries that it
 * has lost.  Call before the transaction writes anything.
 */
extern void cvg_renew_for_branches(CvgDb *db, List *names);

/*
 * Give a branch an order.  is_named: it is to hand in all that it reads (node/catalog/recovery.h).
 */
extern void cvg_give_order(CvgDb *db, const char *name, CvgBranchOrder order, bool is_named);

/* Has this node given a branch its latest order, and has it kept its replica id since? */
extern bool cvg_order_is_ours(CvgDb *db, const char *name);

#endif							/* CVG_MEMBERS_GIVE_ORDERS_H */
