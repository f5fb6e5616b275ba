/*-------------------------------------------------------------------------
 *
 * orders.h
 *	  Orders to reinitialize a branch, and how far this branch is with its own.
 *
 * An *order* is a timestamp in the branch's row of converge.branch_values (terms.h).  The branch
 * stores the latest one that it has *followed* in converge.own_order, and follows any later one
 * (group/branch/reinitialize.c).  So a branch that is restored from an earlier backup does it
 * again.
 *
 * The transaction that replaces the rows also stores the office's snapshot.  While that is there,
 * the stored identity counts as outdated, and the manager replaces it (storage/log/fresh_start.h).
 *
 * All functions need a transaction.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_ORDERS_H
#define CVG_CATALOG_ORDERS_H

#include "node/compat.h"

#include "node/catalog/terms.h"

/* The row of converge.own_order. */
typedef struct CvgOwnOrder
{
	CvgStamp	followed_at;
	int64		last_dropped;	/* our entries up to this seq are never to be sent */
	CvgSlice	start;			/* the office's CvgJoinStart; empty once we have a new replica id */
} CvgOwnOrder;

/* Return that row, or zeroes. */
extern CvgOwnOrder cvg_own_order(void);

/* Store that row.  If it has a start, the commit makes users wait, and wakes the manager. */
extern void cvg_own_order_write(const CvgOwnOrder *order);

/* Store the ids (char *) of the commands that the office has lost, for converge.check(). */
extern void cvg_lost_commands_write(List *ids);

#endif							/* CVG_CATALOG_ORDERS_H */
