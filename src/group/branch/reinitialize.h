/*-------------------------------------------------------------------------
 *
 * reinitialize.h
 *	  A branch follows the order to be reinitialized.
 *
 * The receiver calls these functions, outside a transaction.  They do nothing on other nodes.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_BRANCH_REINITIALIZE_H
#define CVG_BRANCH_REINITIALIZE_H

#include "node/compat.h"

#include "group/copy/resync.h"
#include "replication/receive/receiver.h"

/*
 * Connect to the peer in place of cvg_receiver_open(), and ask for an order.  Returns whether one
 * is due.  An office of another group is accepted only then, and the branch takes its group id.
 */
extern bool cvg_order_is_due(CvgReceiver *r);

/*
 * Follow that order.  The receiver has to end afterwards; if the work is not done, the next goes
 * on.
 */
extern void cvg_order_follow(CvgReceiver *r, CvgResync *rs);

/* Between two requests: has an order arrived, so that the receiver has to end? */
extern bool cvg_order_has_arrived(CvgReceiver *r);

#endif							/* CVG_BRANCH_REINITIALIZE_H */
