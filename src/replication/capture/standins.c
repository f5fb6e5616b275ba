/*-------------------------------------------------------------------------
 *
 * standins.c
 *	  Functions that the executor calls in place of its own, to replace a trigger.
 *
 * Our row triggers record each write for replication.  Triggers are slow, so execstamp.c,
 * execinserted.c and execwritten.c replace a function pointer of the executor with a *stand-in*.
 * That does the trigger's work and calls the original function.  The executor passes a stand-in
 * only its own node, so this file keeps a list that maps nodes to the stand-ins' states.
 * capture_int.h has more on the exported functions.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "catalog/pg_trigger.h"
#include "nodes/execnodes.h"
#include "replication/capture/capture.h"
#include "replication/capture/capture_int.h"

/* The states (CvgStandIn) of all running queries, the most recently used first. */
static dlist_head standins = DLIST_STATIC_INIT(standins);

/* Remove a state from the list.  Called when the memory of its query is freed. */
static void
forget_standin(void *arg)
{
	dlist_delete(&((CvgStandIn *) arg)->link);
}

/*
 * Allocate and register a zeroed state for an executor node.  It begins with a CvgStandIn, and
 * lives as long as the query.
 */
void *
cvg_standin_make(EState *estate, const void *node, Size size)
{
	CvgStandIn *standin = MemoryContextAllocZero(estate->es_query_cxt, size);

	Assert(size >= sizeof(CvgStandIn));
	standin->node = node;
	standin->estate = estate;
	standin->forget.func = forget_standin;
	standin->forget.arg = standin;
	dlist_push_head(&standins, &standin->link);
	MemoryContextRegisterResetCallback(estate->es_query_cxt, &standin->forget);
	return standin;
}

/* Return the state that was registered for a node.  ERROR if there is none. */
void *
cvg_standin_find(const void *node)
{
	dlist_iter	iter;

	dlist_foreach(iter, &standins)
	{
		CvgStandIn *standin = dlist_container(CvgStandIn, link, iter.cur);

		if (standin->node != node)
			continue;

		/* there may be a state for each partition, but rows come partition by partition */
		dlist_move_head(&standins, iter.cur);
		return standin;
	}
	elog(ERROR, "unrecognized executor node");
	return NULL;
}

/* Raise an ERROR if a stand-in has missed rows, so that they are not left out of the log. */
void
cvg_standins_check(const EState *estate)
{
	dlist_iter	iter;

	dlist_foreach(iter, &standins)
	{
		const CvgStandIn *s = dlist_container(CvgStandIn, link, iter.cur);

		if (s->estate == estate && s->counted != NULL &&
			(s->may_repeat ? s->rows < estate->es_processed : s->rows != estate->es_processed))
			ereport(ERROR,
					(errcode(ERRCODE_INTERNAL_ERROR),
					 errmsg("not all rows were captured for replication"),
					 errdetail("The statement has written " UINT64_FORMAT " rows of table \"%s\", "
							   "but " UINT64_FORMAT " were captured.", estate->es_processed,
							   RelationGetRelationName(s->counted), s->rows),
					 errhint("Set converge.fast_capture to off, and report this with your version "
							 "of PostgreSQL.")));
	}
}

/*
 * Is our trigger of this name the only row trigger for this timing and event, and will it do its
 * work?  Under session_replication_role = replica it may fire and yet ignore the rows
 * (cvg_passes_over()).
 */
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
