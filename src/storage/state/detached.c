/*-------------------------------------------------------------------------
 *
 * detached.c
 *	  Finding detached partitions of replicated tables, whose rows still have their row states.
 *
 * Such a table is recognized by its trigger CVG_TRIGGER_DELETED.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "catalog/pg_trigger.h"
#include "commands/comment.h"
#include "commands/trigger.h"
#include "node/catalog/meta.h"
#include "storage/state/detached.h"
#include "storage/state/states.h"
#include "storage/table/relcache.h"
#include "utils/lsyscache.h"

/*
 * Does a table still have its row states, in converge.states or in its state column?  They are lost
 * if the key or that column is dropped, and a dump of the schema alone lacks them.
 */
static bool
has_states(Oid relid)
{
	return cvg_states_outside(relid, NULL) ||
		get_atttype(relid, get_attnum(relid, CVG_STATE_COLUMN)) == cvg_row_state_oid();
}

#define FORMER_PARTITION	"all nodes have detached this table"

void
cvg_mark_former_partition(Oid relid, const char *trigger)
{
	CreateComments(get_trigger_oid(relid, trigger, false), TriggerRelationId, 0, FORMER_PARTITION);
	CommandCounterIncrement();
}

bool
cvg_is_former_partition(Oid relid, const char *trigger)
{
	char	   *comment = GetComment(get_trigger_oid(relid, trigger, true), TriggerRelationId, 0);

	return comment != NULL && strcmp(comment, FORMER_PARTITION) == 0;
}

CvgRel *
cvg_rel_or_detached(Relation relation)
{
	const TriggerDesc *triggers;
	CvgRel	   *rel = cvg_rel(relation);

	triggers = rel == NULL ? relation->trigdesc : NULL;

	/* cvg_rel_restored() builds a CvgRel although the table is not replicated */
	for (int i = 0; triggers != NULL && i < triggers->numtriggers; i++)
	{
		if (strcmp(triggers->triggers[i].tgname, CVG_TRIGGER_DELETED) == 0 &&
			has_states(RelationGetRelid(relation)))
			return cvg_rel_restored(relation, &triggers->triggers[i]);
	}
	return rel;
}
