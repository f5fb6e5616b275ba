/*-------------------------------------------------------------------------
 *
 * apply_conflict.c
 *	  Recording a conflict, with both versions of the row as JSON.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "replication/apply/apply_values.h"
#include "storage/table/rowjson.h"

static void
log_conflict(RowWork *w, CvgConflictType type, CvgConflictDecision decision)
{
	CvgRel	   *rel = w->target->info;
	TupleDesc	desc = RelationGetDescr(w->target->rel);
	TupleTableSlot *slot = ExecStoreAllNullTuple(MakeSingleTupleTableSlot(desc, &TTSOpsVirtual));
	bool	   *in_key = palloc0(sizeof(bool) * desc->natts);
	bool	   *in_remote = palloc0(sizeof(bool) * desc->natts);
	bool	   *in_local = palloc0(sizeof(bool) * desc->natts);
	CvgConflict conflict = {.relid = rel->rootid,
							.type = type,
							.decision = decision,
							.local_state = w->at.found.state};
	int			nest = cvg_codec_enter();	/* explain_conflict() looks for the key in this form */

	for (int i = 0; i < rel->desc->nkeys; i++)
	{
		int			att = rel->columns[rel->desc->keycols[i]].attnum - 1;

		in_key[att] = true;
		if (w->unreadable != NULL)
			continue;
		slot->tts_values[att] = w->key.values[i];
		slot->tts_isnull[att] = false;
		in_remote[att] = true;
	}
	cvg_values_put_input(rel, &w->inputs[w->ninputs - 1], slot, in_remote);
	conflict.origin = w->as_it_is ? cvg_claimed_since(w->target, -1, w->state).dot.replica :
		w->ap->resyncing ? cvg_rowstate_last_dot(w->change->state).replica : w->ap->header.origin;
	if (!w->as_it_is)
		conflict.remote_state = w->change->state;
	if (!w->as_it_is && w->change->op != CVG_OP_DELETE)
		conflict.remote_row = cvg_conflict_row(w->target->rel, slot, in_remote);
	conflict.key = cvg_conflict_row(w->target->rel, slot, in_key);

	if (w->at.place == CVG_ROW_LIVE)
	{
		for (int i = 0; i < rel->desc->ncolumns; i++)
			in_local[rel->columns[i].attnum - 1] = true;
		conflict.local_row = cvg_conflict_row(w->target->rel, w->target->found, in_local);
	}
	else if (w->local.map != NULL)
	{
		cvg_values_put_input(rel, &w->local, ExecStoreAllNullTuple(slot), in_local);
		conflict.local_row = cvg_conflict_row(w->target->rel, slot, in_local);
	}
	ExecDropSingleTupleTableSlot(slot);
	cvg_losses_of_conflict(w, &conflict);
	cvg_codec_leave(nest);

	cvg_owner_pause(w->ap);
	cvg_conflict_log(&conflict);
	cvg_owner_resume(w->ap);
}

/* Without a key only a live row says where it belongs, so for others we use the table's root. */
void
cvg_values_log_conflict(RowWork *w, CvgConflictType type, CvgConflictDecision decision)
{
	CvgTarget  *target = w->target;

	if (target == NULL)
		w->target = cvg_store_nowhere(w->map->store, "the row is deleted");
	log_conflict(w, type, decision);
	w->target = target;
}
