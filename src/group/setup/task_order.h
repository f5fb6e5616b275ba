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

#include "group/setup/setup.h"

#define CVG_TASK_QUEUE_SIZE 16384
#define CVG_TASK_DONE		'Z'		/* the worker's last message */

/* The task for the worker.  In the shared segment it follows the message queue. */
typedef struct CvgTaskOrder
{
	CvgGroupTask task;
	char		args[FLEXIBLE_ARRAY_MEMBER];	/* the arguments of the call, as a JSON object */
} CvgTaskOrder;

#endif							/* CVG_SETUP_TASK_ORDER_H */
