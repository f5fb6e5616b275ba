/*-------------------------------------------------------------------------
 *
 * only_at.c
 *	  only_at(): a trigger that lets one node decide who gets a value.
 *
 * Two nodes can take the same unique or exclusive value at the same time.  If all such writes are
 * made on one node, its own index sees them all.  The trigger restricts only sessions; changes from that
 * node are applied as usual.
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include "commands/trigger.h"
#include "guc.h"
#include "utils/datum.h"
#include "utils/rel.h"

/*
 * Does the row take no value in the columns of the trigger?  An UPDATE can leave them as they
 * were, for applications like to set all columns, and an INSERT can leave them null.
 */
static bool
takes_nothing(TriggerData *trigdata)
{
	const Trigger *trigger = trigdata->tg_trigger;
	TupleDesc	desc = RelationGetDescr(trigdata->tg_relation);
	bool		is_update = TRIGGER_FIRED_BY_UPDATE(trigdata->tg_event);
	int			i;

	for (i = 0; i < trigger->tgnattr; i++)
	{
		Form_pg_attribute att = TupleDescAttr(desc, trigger->tgattr[i] - 1);
		bool		was_null = true;
		bool		is_null;
		Datum		was = is_update ? heap_getattr(trigdata->tg_trigtuple, att->attnum, desc, &was_null) : 0;
		Datum		is = heap_getattr(is_update ? trigdata->tg_newtuple : trigdata->tg_trigtuple,
									  att->attnum, desc, &is_null);

		if (!is_null && (was_null || !datum_image_eq(was, is, att->attbyval, att->attlen)))
			return false;
	}
	return trigger->tgnattr > 0;
}

CVG_FUNCTION(only_at)
{
	TriggerData *trigdata = (TriggerData *) fcinfo->context;
	const char *node;

	if (!CALLED_AS_TRIGGER(fcinfo) || !TRIGGER_FIRED_BEFORE(trigdata->tg_event) ||
		!TRIGGER_FIRED_FOR_ROW(trigdata->tg_event) || trigdata->tg_trigger->tgnargs != 1)
		ereport(ERROR,
				(errcode(ERRCODE_E_R_I_E_TRIGGER_PROTOCOL_VIOLATED),
				 errmsg("converge.only_at() can only be called as a trigger before each row, with the name of a node")));
	node = trigdata->tg_trigger->tgargs[0];

	/* a copy that is an ordinary database has no name */
	if (cvg_node_name[0] != '\0' && strcmp(node, cvg_node_name) != 0 && !takes_nothing(trigdata))
		ereport(ERROR,
				(errcode(ERRCODE_READ_ONLY_SQL_TRANSACTION),
				 errmsg("this can be written on node \"%s\" only", node),
				 errdetail("Trigger \"%s\" of table \"%s\" says so, and this is node \"%s\".",
						   trigdata->tg_trigger->tgname, RelationGetRelationName(trigdata->tg_relation),
						   cvg_node_name)));
	return PointerGetDatum(TRIGGER_FIRED_BY_UPDATE(trigdata->tg_event) ?
						   trigdata->tg_newtuple : trigdata->tg_trigtuple);
}
