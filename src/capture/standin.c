/*-------------------------------------------------------------------------
 *
 * standin.c
 *	  The state of our functions that stand in front of the executor's.
 *
 * The executor passes them only its own node, so their state is found by the address of that node.
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include "capture/capture_int.h"

static slist_head standins = SLIST_STATIC_INIT(standins);

static void
forget(void *arg)
{
	slist_delete(&standins, &((CvgStandIn *) arg)->link);
}

void *
cvg_standin_make(EState *estate, const void *node, Size size)
{
	CvgStandIn *standin = MemoryContextAllocZero(estate->es_query_cxt, size);

	standin->node = node;
	standin->forget.func = forget;
	standin->forget.arg = standin;
	slist_push_head(&standins, &standin->link);
	MemoryContextRegisterResetCallback(estate->es_query_cxt, &standin->forget);
	return standin;
}

/* Few are open at a time, and the newest is asked for most often. */
void *
cvg_standin_find(const void *node)
{
	slist_iter	iter;

	slist_foreach(iter, &standins)
	{
		CvgStandIn *standin = slist_container(CvgStandIn, link, iter.cur);

		if (standin->node == node)
			return standin;
	}
	elog(ERROR, "node of the executor is not known");
	return NULL;
}
