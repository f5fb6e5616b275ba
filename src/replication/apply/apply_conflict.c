/*-------------------------------------------------------------------------
 *
 * apply_conflict.c
 *	  Recording a conflict, with both versions of the row as JSON.
 *
 * apply_row.c calls this when a remote change has met a concurrent local version of its row, or
 * could not be written because of a constraint.  The record appears in converge.conflicts.  A
 * RowWork (apply_values.h) is one change while it is merged into its row, and its *target* is the
 * table or leaf partition of that row.
 *
 * An *input* is a version of the row that goes into the merge.  The last is the change itself.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/catalog/losses.h"
#include "replication/apply/apply_values.h"
#include "storage/loss/rowjson.h"

/*
 * Record a conflict with the key, the local row and the remote values, and record what it has lost
 * (apply_losses.c).  Call as the table's owner.
 */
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
	uint64		losses = cvg_losses_recorded();
	int			nest = cvg_codec_enter();	/* explain_conflict() expects the key in this form */

	Assert(w->target != NULL);
	for (int i = 0; i < rel->desc->nkeys; i++)
	{
		int			att = rel->columns[rel->desc->keycols[i]].attnum - 1;

		in_key[att] = true;

		/* the key has no valid values on this node */
		if (w->unreadable != NULL)
			continue;
		slot->tts_values[att] = w->key.values[i];
		slot->tts_isnull[att] = false;
		in_remote[att] = true;
	}
	cvg_values_put_input(rel, &w->inputs[w->ninputs - 1], slot, in_remote);
	cvg_values_put_counts(w, slot, in_remote);

	/*
	 * The origin is that of the entry being applied.  But a row that only moves into the quarantine
	 * (as_it_is), or comes with a resync, has no entry, so we take the writer from its state: the
	 * last writer of its unique columns in the first case, and of any column in the second.
	 */
	conflict.origin = w->as_it_is ? cvg_rank_in(w->target, -1, w->state).dot.replica :
		w->ap->resyncing ? cvg_rowstate_last_write(w->change->state).replica : w->ap->header.origin;
	if (!w->as_it_is)
		conflict.remote_state = w->change->state;
	if (!w->as_it_is && w->change->op != CVG_OP_DELETE)
		conflict.remote_row = cvg_conflict_row(w->target->rel, slot, in_remote);
	conflict.key = cvg_conflict_row(w->target->rel, slot, in_key);

	/* the local version is in the table, or else in a tombstone or the quarantine */
	if (w->at.location == CVG_ROW_LIVE)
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
	if (!cvg_losses_of_move(w, &conflict))
		cvg_losses_of_conflict(w, &conflict);
	conflict.is_harmless = cvg_losses_recorded() == losses && decision != CVG_CD_SET_ASIDE &&
		type != CVG_CT_INSERTED_TWICE;
	cvg_codec_leave(nest);

	/* the table's owner may not write to our log of conflicts */
	cvg_owner_pause(w->ap);
	cvg_conflict_log(&conflict);
	cvg_owner_resume(w->ap);
}

/* Record the conflict of the change in *w, of the given type and with the given outcome. */
void
cvg_values_log_conflict(RowWork *w, CvgConflictType type, CvgConflictDecision decision)
{
	CvgTarget  *target = w->target;

	/* a deleted row of a keyless table has no partition, so use the columns of the root */
	if (target == NULL)
		w->target = cvg_store_nowhere(w->map->store, "the row is deleted");
	log_conflict(w, type, decision);
	w->target = target;
}
