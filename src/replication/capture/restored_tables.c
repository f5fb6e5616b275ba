/*-------------------------------------------------------------------------
 *
 * restored_tables.c
 *	  Writes to a table that came from a dump and is not replicated yet, or to a detached partition.
 *
 * The table has triggers of ours, and its rows have the states that the dump had.  A row
 * that is written now is another one than its state says, so it gives that away, and
 * replicate() gives it a new one.  All other rows keep theirs.
 *
 * A state in the column is taken away before the row is written.  Outside, the row
 * gets an entry without a state; that of one that is gone is deleted.  This is done after
 * the write, when the row is ours, by what there is of the key by then: so the order
 * in which triggers hear of several writes to a row does not matter.
 *
 * Entries are found by the primary key, unless our trigger has the columns of another one for
 * arguments.  If that key is not there, all rows of the table give their states away.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/table.h"
#include "node/backend/errors.h"
#include "node/backend/replica_role.h"
#include "node/catalog/meta.h"
#include "node/catalog/replicated.h"
#include "replication/capture/capture.h"
#include "replication/capture/capture_int.h"
#include "storage/table/lookup.h"
#include "storage/table/relcache.h"
#include "storage/table/states.h"
#include "utils/builtins.h"
#include "utils/lsyscache.h"
#include "utils/rel.h"
#include "utils/snapmgr.h"

const char *
cvg_key_arguments(Oid relid)
{
	Relation	relation = table_open(relid, AccessShareLock);
	const CvgRel *rel = cvg_rel(relation);
	const char *names = "";

	for (int i = rel->key_index == cvg_primary_key(relation) ? rel->desc->nkeys : 0;
		 i < rel->desc->nkeys; i++)
		names = psprintf("%s%s%s", names, i > 0 ? ", " : "",
						 quote_literal_cstr(
							 cvg_slice_string(rel->desc->columns[rel->desc->keycols[i]].name)));
	table_close(relation, NoLock);
	return names;
}

CvgRel *
cvg_restored_rel(Relation relation)
{
	const Trigger *detached = cvg_find_trigger(relation->trigdesc, CVG_TRIGGER_DELETED);

	return cvg_rel_restored(relation,
							detached != NULL ?
								detached :
								cvg_find_trigger(relation->trigdesc, CVG_TRIGGER_CAPTURE));
}

HeapTuple
cvg_restored_stamp(Relation relation, HeapTuple tuple)
{
	int			attnum = get_attnum(RelationGetRelid(relation), CVG_STATE_COLUMN);
	Datum		value = (Datum) 0;
	bool		isnull = true;

	if (attnum == InvalidAttrNumber || heap_attisnull(tuple, attnum, RelationGetDescr(relation)))
		return tuple;
	return heap_modify_tuple_by_cols(tuple, RelationGetDescr(relation), 1, &attnum, &value,
									 &isnull);
}

static void
give_away(Relation relation, CvgRel *rel, TupleTableSlot *slot)
{
	CvgStateEntry entry;
	CvgKey		key;

	cvg_key_of_row(rel, slot, cvg_slice(NULL, 0), &key);
	cvg_state_find(rel, &key, NULL, &entry);
	if (!cvg_row_is_there(relation, rel, &key, SnapshotSelf))
		cvg_state_delete(rel, &key, &entry);
	else if (!entry.exists || entry.state.len > 0)
		cvg_state_write(rel, &key, &entry, cvg_slice(NULL, 0));
}

void
cvg_restored_written(TriggerData *trigdata)
{
	Relation	relation = trigdata->tg_relation;
	CvgRel	   *rel;
	int			nest;

	if (!cvg_states_outside(RelationGetRelid(relation), NULL))
		return;
	rel = cvg_restored_rel(relation);
	if (rel == NULL)
	{
		cvg_states_end(RelationGetRelid(relation));
		return;
	}
	nest = cvg_codec_enter();
	cvg_states_hash_again(rel, false);
	give_away(relation, rel, trigdata->tg_trigslot);
	if (TRIGGER_FIRED_BY_UPDATE(trigdata->tg_event) &&
		cvg_key_changed(rel, trigdata->tg_trigslot, trigdata->tg_newslot))
		give_away(relation, rel, trigdata->tg_newslot);
	cvg_codec_leave(nest);
}

/* Of rows that were deleted only this is left: that there were some. */
CVG_FUNCTION(written_detached)
{
	TriggerData *trigdata = (TriggerData *) fcinfo->context;

	if (!CALLED_AS_TRIGGER(fcinfo))
		cvg_report_not_trigger("written_detached");
	if (cvg_acts_as_replica() || cvg_passes_over(NULL))
		PG_RETURN_POINTER(TRIGGER_FIRED_BY_UPDATE(trigdata->tg_event) ? trigdata->tg_newtuple :
						  trigdata->tg_trigtuple);
	if (!TRIGGER_FIRED_FOR_ROW(trigdata->tg_event))
		cvg_uncaptured_note(RelationGetRelid(trigdata->tg_relation));
	else if (TRIGGER_FIRED_BEFORE(trigdata->tg_event))
		PG_RETURN_POINTER(cvg_restored_stamp(trigdata->tg_relation,
											 TRIGGER_FIRED_BY_UPDATE(trigdata->tg_event) ?
												 trigdata->tg_newtuple :
												 trigdata->tg_trigtuple));
	else
		cvg_restored_written(trigdata);
	PG_RETURN_POINTER(NULL);
}
