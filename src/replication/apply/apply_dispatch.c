/*-------------------------------------------------------------------------
 *
 * apply_dispatch.c
 *	  Choosing how a decoded change is applied: as a command, in a batch, alone, or not at all.
 *
 * apply_entry.c and apply_subxact.c call this for each change.
 *
 * Changes are applied as the table's owner, with AFTER triggers queued until cvg_owner_leave().
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/catalog/descriptors.h"
#include "node/guc.h"
#include "node/shmem/turn_state.h"
#include "replication/apply/apply_int.h"
#include "replication/apply/attached_tables.h"
#include "replication/apply/late_keys.h"
#include "replication/apply/unchecked_rows.h"
#include "replication/schema_calls.h"
#include "storage/history/translate.h"
#include "storage/loss/late_values.h"
#include "utils/lsyscache.h"

/*
 * Return the current change converted to our definition of its table (translate.h).  Values of
 * columns that were dropped here are saved as losses first.  Switches to the table's owner.
 */
static const CvgChange *
translate_change(CvgApply *ap, CvgMap *map)
{
	MemoryContext old;
	const int  *to;
	int			nest;

	Assert(map->translation != NULL);
	cvg_bulk_flush(ap);
	cvg_owner_enter(ap, map->store);
	old = MemoryContextSwitchTo(ap->row_mcxt);
	nest = cvg_codec_enter();
	to = cvg_translation_targets(map->translation, ap->change.op);
	if ((map->translation->drops || to != map->translation->to) && cvg_log_conflicts &&
		!ap->joining && !ap->twin_entry)
		cvg_keep_late_values(map->store->relid, map->theirs, &ap->change, to, ap->header.origin);
	cvg_translate_change(map->translation, &ap->change, &ap->translated);
	cvg_codec_leave(nest);
	MemoryContextSwitchTo(old);
	return &ap->translated;
}

/* Apply the current change, which was written with another definition of its table. */
static void
apply_translated(CvgApply *ap, CvgMap *map)
{
	const CvgChange *change = translate_change(ap, map);

	if (cvg_translation_may_fold_keys(map->translation))
		cvg_apply_with_folded_key(ap, map, change);
	else
		cvg_apply_change(ap, map, change);
}

/* Apply the current change, whose table has become a partition, if its row belongs there. */
static void
apply_to_parent(CvgApply *ap, CvgMap *map)
{
	cvg_bulk_flush(ap);
	cvg_owner_enter(ap, map->store);
	if (cvg_change_fits_partition(ap, map))
		cvg_apply_change(ap, map, &ap->change);
}

/* Apply the current change to the detached table that has its row (detached_tables.c). */
static void
apply_to_taker(CvgApply *ap, const CvgDescriptor *theirs)
{
	CvgMap	   *map;

	cvg_owner_leave(ap);
	map = cvg_map_loose(ap, theirs, cvg_store_open(ap->taker), false);
	cvg_apply_change(ap, map, map->translation != NULL ? translate_change(ap, map) : &ap->change);
	ap->taker = InvalidOid;
}

/*
 * Skip the current change, whose table is not replicated any more.  If the table was dropped, its
 * values are saved as a loss.
 */
static void
pass_over_change(CvgApply *ap, CvgMap *map)
{
	MemoryContext old = MemoryContextSwitchTo(ap->row_mcxt);

	Assert(OidIsValid(map->gone));
	map->passed++;
	if (cvg_log_conflicts && !ap->joining && !ap->twin_entry && get_rel_name(map->gone) == NULL)
		cvg_keep_late_values(map->gone, map->theirs, &ap->change, NULL, ap->header.origin);
	MemoryContextSwitchTo(old);
	MemoryContextReset(ap->row_mcxt);
}

/*
 * In a resync, set ap->twin_entry if the current row was inserted by a DDL transaction that has run
 * here too.
 */
static void
notice_repeated_insert(CvgApply *ap, CvgMap *map)
{
	ap->twin_entry = cvg_is_repeated_insert(ap->repeated_inserts, map->store->relid,
											ap->change.state);
	if (ap->twin_entry)
		cvg_bulk_flush(ap);		/* the row is applied alone, after the rows before it */
}

/*
 * Apply ap->change, which was decoded from "bytes".  On return the change may still wait in a
 * batch, and its triggers may still be queued.  That is not so if changes are applied "singly", in
 * order to tell which of them fails, or because each has a subtransaction (ap->isolated).
 */
void
cvg_apply_decoded(CvgApply *ap, CvgSlice bytes)
{
	CvgMap	  **map = &ap->entry_maps[ap->change.descriptor];
	bool		singly = ap->mode == CVG_APPLY_ROW_BY_ROW || ap->isolated;

	if (singly || ap->twin_entry)
		cvg_bulk_flush(ap);		/* an earlier entry may have left its batch open */
	if (*map == NULL && ap->owner_of != NULL && ap->owner_of->runs_code)
		cvg_owner_leave(ap);	/* the last table's settings must not apply to mapping another */

	/* an error in mapping the table is due to this change */
	ap->at_change = true;
	if (*map == NULL)
	{
		*map = cvg_map(ap, ap->descs[ap->change.descriptor]);
		cvg_refuse_ahead(ap->ahead && (OidIsValid((*map)->gone) || OidIsValid((*map)->partition) ||
									   (*map)->translation != NULL ||
									   cvg_quarantine_any((*map)->store)),
						 "a table has changed, or has quarantined rows");
		if (!OidIsValid((*map)->gone))
			cvg_holds_note_entry((*map)->store->relid, &ap->header);
	}
	ap->at_change = singly;
	ap->taker = InvalidOid;		/* a change that was quarantined may have left it set */
	if (ap->repeated_inserts != NULL && !OidIsValid((*map)->gone))
		notice_repeated_insert(ap, *map);
	if (unlikely((*map)->unchecked_until != 0) && !(*map)->peer_was_first &&
		(ap->change.op == CVG_OP_INSERT || ap->resyncing))
		cvg_notice_earlier_row(ap, *map);

	/* a new node only stores the commands that it copies; otherwise they are run */
	if (OidIsValid((*map)->gone))
		pass_over_change(ap, *map);
	else if (unlikely(OidIsValid((*map)->partition)))
		apply_to_parent(ap, *map);
	else if ((*map)->translation != NULL)
		apply_translated(ap, *map);
	else if ((!ap->joining || ap->resyncing) && ap->change.op == CVG_OP_INSERT &&
			 cvg_descriptor_is_commands((*map)->desc))
		cvg_apply_command(ap, *map, &ap->change);
	else if (singly || ap->twin_entry || !cvg_bulk_add(ap, *map, &ap->change, bytes))
		cvg_apply_change(ap, *map, &ap->change);
	if (unlikely(OidIsValid(ap->taker)))
		apply_to_taker(ap, (*map)->theirs);
	if (singly)
		cvg_owner_leave(ap);
	ap->at_change = ap->isolated;
	cvg_apply_context(NULL, NULL);
}
