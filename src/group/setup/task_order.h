/*-------------------------------------------------------------------------
 *
 * task_order.h
 *	  What runner.c and task_worker.c share.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SETUP_TASK_ORDER_H
#define CVG_SETUP_TASK_ORDER_H

#include "node/compat.h"

#include "group/setup/setup.h"

#define CVG_TASK_QUEUE_SIZE 16384
#define CVG_TASK_DONE		'Z'		/* the worker's last message */

/* The shared segment has the queue, followed by this. */
typedef struct CvgTaskOrder
{
	CvgGroupTask task;
	char		args[FLEXIBLE_ARRAY_MEMBER];
} CvgTaskOrder;

#endif							/* CVG_SETUP_TASK_ORDER_H */
