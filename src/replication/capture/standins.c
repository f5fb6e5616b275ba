/*-------------------------------------------------------------------------
 *
 * standins.c
 *	  Functions that stand in front of the executor's, in place of a trigger.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "catalog/pg_trigger.h"
#include "nodes/execnodes.h"
#include "replication/capture/capture.h"
#include "replication/capture/capture_int.h"

static dlist_head standins = DLIST_STATIC_INIT(standins);

static void
forget_standin(void *arg)
{
	dlist_delete(&((CvgStandIn *) arg)->link);
}

void *
cvg_standin_make(EState *estate, const void *node, Size size)
{
	CvgStandIn *standin = MemoryContextAllocZero(estate->es_query_cxt, size);

	standin->node = node;
	standin->forget.func = forget_standin;
	standin->forget.arg = standin;
	dlist_push_head(&standins, &standin->link);
	MemoryContextRegisterResetCallback(estate->es_query_cxt, &standin->forget);
	return standin;
}

/*
 * There may be one for each partition, but rows come partition by partition: the one that is found
 * moves to the front.
 */
void *
cvg_standin_find(const void *node)
{
	dlist_iter	iter;

	dlist_foreach(iter, &standins)
	{
		CvgStandIn *standin = dlist_container(CvgStandIn, link, iter.cur);

		if (standin->node != node)
			continue;
		dlist_move_head(&standins, iter.cur);
		return standin;
	}
	elog(ERROR, "unrecognized executor node");
	return NULL;
}

bool
cvg_is_only_trigger(const ResultRelInfo *rri, const char *name, int16 timing, int16 event)
{
	const TriggerDesc *desc = rri->ri_TrigDesc;
	bool		ours = false;

	for (int i = 0; desc != NULL && i < desc->numtriggers; i++)
	{
		const Trigger *trigger = &desc->triggers[i];

		if (!TRIGGER_TYPE_MATCHES(trigger->tgtype, TRIGGER_TYPE_ROW, timing, event))
			continue;
		if (strcmp(trigger->tgname, name) != 0)
			return false;
		ours = cvg_trigger_fires(trigger);
	}
	return ours && !cvg_passes_over(desc);
}
