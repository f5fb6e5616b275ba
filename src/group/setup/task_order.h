/*-------------------------------------------------------------------------
 *
 * task_order.h
 *	  The shared memory in which a session (runner.c) hands a task to its worker (task_worker.c).
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SETUP_TASK_ORDER_H
#define CVG_SETUP_TASK_ORDER_H

#include "node/compat.h"

/* The shared segment has the message queue, and then the arguments of the call as a JSON object. */
#define CVG_TASK_QUEUE_SIZE 16384
#define CVG_TASK_DONE		'Z'		/* the worker's last message */

#endif							/* CVG_SETUP_TASK_ORDER_H */
