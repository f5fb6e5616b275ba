/*-------------------------------------------------------------------------
 *
 * late_keys.c
 *	  Applying a late change whose key a conversion may have made equal to another.
 *
 * After lower(id), late changes of 'Ann' and of 'ann' arrive under one key.  A node that has had
 * them before the command has applied them to two rows (schema/history/converted_key.c).  Row
 * states cannot tell which row is meant, so:
 *
 * - If 'Ann' was deleted here, and its tombstone has made way for 'ann', it stays deleted until it
 *   is inserted again.  Its updates and deletes are passed over.  Their own node records what is
 *   lost, and sends the row again if it has survived there.
 * - Any other change is applied.  If two rows have met under its key, we log the result again,
 *   which is no new write.  So all nodes merge the same writes, whenever they have run the command.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "node/catalog/folded_keys.h"
#include "replication/apply/late_keys.h"
#include "storage/log/xactlog.h"
#include "storage/loss/lost_row.h"
#include "storage/rows/lookup.h"
#include "storage/rows/relog.h"
#include "utils/memutils.h"

/* Is the current change one of a displaced tombstone, and no insert that begins its row again? */
static bool
stays_deleted(CvgApply *ap, CvgMap *map)
{
	CvgFoldedKey key = cvg_displaced_key(map->store->relid, map->theirs, ap->change.key);
	CvgSlice	tombstone = cvg_folded_key_find(key);
	CvgBuf		both = cvg_new_buf();

	if (tombstone.len == 0)
		return false;
	if (ap->change.op != CVG_OP_INSERT ||
		(cvg_rowstate_merge(tombstone, ap->change.state, &both) == CVG_OK &&
		 !cvg_rowstate_alive(cvg_buf_slice(&both), map->store->info->desc->on_delete)))
		return true;
	cvg_folded_key_remove(key);
	return false;
}

/* Has a change another birth than the row here, other than by following its delete? */
static bool
has_other_birth(const CvgChange *change, const CvgFetchAnswer *here)
{
	return cvg_dots_cmp(cvg_rowstate_birth(change->state), cvg_rowstate_birth(here->state)) != 0 &&
		!(here->found == 2 && cvg_rowstate_ever_deleted(change->state) &&
		  cvg_rowstate_knows(change->state, here->state));
}

/*
 * Record what a change has taken from a row that may be another than its own.  Only concurrent
 * writes are on record already, and the clock of one row can cover that of another.
 */
static void
record_loss(CvgStore *store, const CvgChange *change, const CvgFetchAnswer *before,
			const CvgFetchAnswer *after)
{
	bool		ended = after->found != 1;
	CvgLoss		loss;

	if (before->found != 1 ||
		(!ended && (!has_other_birth(change, before) ||
					cvg_rowstate_compare(change->state, before->state) == CVG_CONCURRENT)))
		return;
	loss = cvg_lost_row(store->rel, ended ? CVG_LOSS_DELETED : CVG_LOSS_REPLACED, change->key,
						before->state, before->image, ended ? cvg_slice(NULL, 0) : after->image);
	loss.remote_state = change->state;
	(void) cvg_loss_record(&loss);
}

/* Apply a change, and log the result again if two rows have met under its key. */
static void
apply_and_tell(CvgApply *ap, CvgMap *map, const CvgChange *change)
{
	CvgRel	   *rel = map->store->info;
	CvgKey		key = {.bytes = change->key};
	CvgFoldedKey mixed = {rel->rootid, CVG_KEY_MIXED};
	CvgFetchAnswer before = {0};
	CvgFetchAnswer after = {0};
	bool		is_mixed;

	if (!ap->joining && cvg_rel_try_key(rel, key.bytes, key.values) == NULL)
		cvg_row_lookup(rel, key.bytes, &before);
	cvg_apply_change(ap, map, change);
	if (before.state.len == 0)
		return;
	mixed.hash = cvg_key_hash(rel, &key);
	is_mixed = has_other_birth(change, &before) || cvg_folded_key_find(mixed).len > 0;
	if (!is_mixed &&
		cvg_folded_key_find((CvgFoldedKey) {rel->rootid, CVG_KEY_SHARED, mixed.hash}).len == 0)
		return;
	CommandCounterIncrement();
	cvg_row_lookup(rel, key.bytes, &after);
	if (cvg_slice_eq(before.state, after.state))
		return;
	if (is_mixed)
	{
		cvg_folded_key_add(mixed, before.state, cvg_xactlog_stamp(ap->db));
		record_loss(map->store, change, &before, &after);
	}
	(void) cvg_relog_row(rel, key.bytes);
}

void
cvg_apply_with_folded_key(CvgApply *ap, CvgMap *map, const CvgChange *change)
{
	MemoryContext mcxt = AllocSetContextCreate(ap->xact_mcxt, "pg_converge late key",
											   ALLOCSET_DEFAULT_SIZES);
	MemoryContext old = MemoryContextSwitchTo(mcxt);
	CvgChange  *copy = memcpy(palloc_object(CvgChange), change, sizeof(CvgChange));
	int			nest = cvg_store_codec_enter(map->store);

	/* these two are needed after the memory of the row is reset */
	copy->key = cvg_slice_copy(change->key);
	copy->state = cvg_slice_copy(change->state);
	if (!stays_deleted(ap, map))
		apply_and_tell(ap, map, copy);
	cvg_codec_leave(nest);
	MemoryContextSwitchTo(old);
	MemoryContextDelete(mcxt);
	MemoryContextReset(ap->row_mcxt);
}
