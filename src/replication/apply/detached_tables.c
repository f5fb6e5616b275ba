/*-------------------------------------------------------------------------
 *
 * detached_tables.c
 *	  Changes to a row whose partition has been detached or dropped here since.
 *
 * Such a change counts as made before the DETACH.  It goes to the table that has taken the row
 * (storage/quarantine/takers.c), and must not be merged with a row that has got its key in the
 * partitioned table.  We look for a taker only if the change does not find its row.
 *
 * A delete also leaves its tombstone in the partitioned table, as it has where it came before the
 * command, since the taker may become local and be attached again.  That tombstone gives way to
 * another row of its key.
 *
 * If the partition is gone, the old row comes back, unless it meets its replacement
 * (core/row/replacements.h).  It then becomes a loss.  Nodes disagree on all this while only some
 * have dropped a taker, so a node that may have lacked one logs the row again.
 * test/sim/crossing.c is the model.
 *
 * In any table, an insert also replaces a quarantined row of its key, which becomes a loss too.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/genam.h"
#include "access/table.h"
#include "access/xact.h"
#include "catalog/partition.h"
#include "catalog/pg_inherits.h"
#include "core/log/incarnation.h"
#include "node/catalog/descriptors.h"
#include "node/catalog/terms.h"
#include "node/guc.h"
#include "replication/apply/detached_tables.h"
#include "replication/apply/truncated_changes.h"
#include "storage/history/stored_rows.h"
#include "storage/loss/lost_row.h"
#include "storage/merge/counter.h"
#include "storage/quarantine/takers.h"
#include "storage/table/relcache.h"
#include "storage/table/relrow.h"
#include "utils/datum.h"
#include "utils/fmgroids.h"
#include "utils/lsyscache.h"

/* Are these the changes of another node to a partitioned table? */
static bool
may_have_takers(const CvgApply *ap, const CvgMap *map)
{
	return map->store->plain == NULL && map->strict && !ap->sifting &&
		(!ap->joining || ap->resyncing);
}

/* Return the takers of a map's table, which are looked up once in a transaction. */
static const CvgTakers *
takers_of(CvgApply *ap, CvgMap *map)
{
	if (map->takers == NULL)
	{
		MemoryContext old = MemoryContextSwitchTo(ap->xact_mcxt);

		map->takers = cvg_takers(map->store->relid);
		MemoryContextSwitchTo(old);
	}
	return map->takers;
}

/* Likewise during the work on a row, which runs as the table's owner. */
static const CvgTakers *
takers_for(RowWork *w)
{
	cvg_owner_pause(w->ap);
	(void) takers_of(w->ap, w->map);
	cvg_owner_resume(w->ap);
	return w->map->takers;
}

/* Is this an insert that has just made its row? */
static bool
is_first_write(const CvgApply *ap, const CvgMap *map, const CvgChange *change)
{
	return change->op == CVG_OP_INSERT && !ap->resyncing &&
		!cvg_is_resent_to_partitions(ap, map, change) &&
		cvg_rowstate_born_at(change->state) == cvg_rowstate_last_dot(change->state).stamp;
}

bool
cvg_may_be_taken(CvgApply *ap, CvgMap *map, const CvgChange *change)
{
	return may_have_takers(ap, map) && !is_first_write(ap, map, change) &&
		takers_of(ap, map)->present != NIL;
}

/* May the origin of the arriving change make it in a taker?  The gate has tested another table. */
static bool
may_write(const CvgApply *ap, Oid taker)
{
	const CvgDescriptor *desc = cvg_rel_by_oid(taker)->desc;
	const char *node = ap->header.origin.len > 0 ?
		cvg_slice_string(cvg_incarnation_node(ap->header.origin)) : ap->branch;
	CvgRule		rule;

	if (node == NULL || cvg_own_branch() != NULL || cvg_branch_find(node) == NULL)
		return true;
	rule = cvg_branch_rule(node, desc);
	return cvg_gate_test(&rule, ap->change.op, ap->change.key, ap->change.state,
						 desc->on_delete) == CVG_NO_OFFENCE;
}

/* Return the image of a change, with the counters of an update, which are only in its state. */
static CvgSlice
sent_image(RowWork *w, const CvgChange *sent)
{
	CvgSlice	image = cvg_image_of_change(w->map->theirs, sent);
	CvgFold		fold = {.rel = w->rel,.state = w->at.change,.keys = w->key.values};
	const CvgValue **values;

	if (sent->op != CVG_OP_UPDATE || !w->rel->has_strategies)
		return image;
	values = cvg_image_values(w->rel, image, w->map->theirs, sent->state);
	for (int i = 0; i < w->rel->desc->ncolumns; i++)
	{
		CvgBuf		out = cvg_new_buf();
		CvgValue   *value;
		CvgReader	reader;
		Datum		sum;
		bool		isnull;

		if (values[i] != NULL || !cvg_column_is_counter(&w->rel->columns[i]) ||
			!cvg_strategy_folds(&fold, i))
			continue;
		sum = cvg_strategy_fold(&fold, i, &isnull);
		cvg_codec_put(&w->rel->columns[i].codec, sum, isnull, &out);
		reader = cvg_reader(cvg_buf_slice(&out));
		values[i] = value = palloc_object(CvgValue);
		*value = cvg_get_value(&reader);
	}
	cvg_descriptor_store(w->rel->desc_bytes);
	return cvg_image_of_values(w->rel->desc, values);
}

/* Record a change of a branch whose row has gone to a table that the branch may not write. */
static void
record_refused(RowWork *w, const CvgChange *sent)
{
	CvgLoss		loss = cvg_lost_row(w->map->store->rel, CVG_LOSS_REFUSED, w->key.bytes, sent->state,
									sent_image(w, sent), cvg_slice(NULL, 0));

	loss.lost_write = cvg_rowstate_last_write(sent->state);
	(void) cvg_loss_record(&loss);
}

/* Return the image of the row that was found. */
static CvgSlice
found_image(RowWork *w)
{
	CvgBuf		image = cvg_new_buf();

	if (w->at.location != CVG_ROW_LIVE)
		return w->shelved[w->at.location].image;
	cvg_rel_put_image(w->target->info, w->target->found, NULL, &image);
	cvg_descriptor_store(w->rel->desc_bytes);
	return cvg_buf_slice(&image);
}

/* Record a row that has given way to the one with "new_image", unless it is deleted. */
static void
record_replaced(RowWork *w, CvgSlice state, CvgSlice image, CvgSlice new_image)
{
	CvgLoss		loss;

	if (!cvg_rowstate_alive(state, w->at.policy))
		return;
	loss = cvg_lost_row(w->map->store->rel, CVG_LOSS_DELETED, w->key.bytes, state, image,
						new_image);
	if (!cvg_loss_is_recorded(&loss))
		(void) cvg_loss_record(&loss);
}

/* Return the state of the row that was found.  One that has none is about to get the change's. */
static CvgSlice
found_state(const CvgArrival *a)
{
	return a->found.state.len > 0 ? a->found.state : a->change;
}

/*
 * Record a row that the one which was found keeps out, unless it has no late write.  The clock of
 * the found row alone does not tell, since one node may have written to both.
 */
static void
record_kept_out(RowWork *w, CvgSlice state, CvgSlice image)
{
	if (!cvg_rowstate_knows(found_state(&w->at), state) ||
		!cvg_issuer_had_all(w->map->takers->removals, state, false))
		record_replaced(w, state, image,
						w->at.location != CVG_ROW_TOMBSTONE ? found_image(w) : cvg_slice(NULL, 0));
}

/*
 * Remove the live or quarantined row that was found, without a tombstone, since the change with
 * this image replaces it.  Returns false if a trigger has kept it.
 */
static bool
remove_replaced(RowWork *w, CvgSlice new_image)
{
	CvgArrival *a = &w->at;
	CvgSlice	image = found_image(w);
	CvgWrite	result;

	if (a->location == CVG_ROW_LIVE && (result = a->ops->remove(a)) != CVG_WRITE_OK)
		return result == CVG_WRITE_RETRY;
	if (a->location == CVG_ROW_LIVE)
		a->ops->wake(a, true, false);
	else if (!a->ops->take(a, a->location, &a->found))
		return true;
	if (!cvg_issuer_had_all(w->map->takers->removals, a->found.state, true))
		record_replaced(w, a->found.state, image,
						cvg_rowstate_alive(a->change, a->policy) ? new_image : cvg_slice(NULL, 0));
	return true;
}

/* Has the row that was found replaced a quarantined one, whose partition a command has removed? */
static bool
replaces_removed_row(RowWork *w, const CvgShelved *row)
{
	CvgArrival *a = &w->at;

	if (w->map->store->plain != NULL)
		return false;

	/* an ATTACH has not logged a row that has a tombstone (replication/capture/whole_tables.c) */
	w->is_disputed |= a->location == CVG_ROW_TOMBSTONE;
	if (cvg_have_same_birth(found_state(a), row->state))
		return false;
	if (cvg_is_replacement(takers_for(w)->removals, found_state(a), row->state, true))
	{
		record_kept_out(w, row->state, row->image);
		return true;
	}

	/* a partition has come back with the old row; a change that is being applied may be to that */
	if (a->location == CVG_ROW_LIVE && cvg_slice_eq(a->change, row->state) &&
		cvg_is_replacement(w->map->takers->removals, row->state, a->found.state, false))
	{
		(void) remove_replaced(w, row->image);
		cvg_row_locate(a);
	}
	w->is_disputed |= w->map->takers->has_removals && a->location != CVG_ROW_ABSENT;
	return false;
}

/*
 * Record a quarantined row whose key a later insert has taken, since it looked free.  Their merge
 * keeps nothing of it.  converge.restore() removes the row that it inserts, so that does not count.
 */
static void
record_if_inserted_over(RowWork *w, const CvgShelved *row)
{
	CvgSlice	found = w->at.found.state;
	CvgLoss		loss;

	if (!cvg_log_conflicts || w->ap->sifting || found.len == 0 ||
		cvg_dots_cmp(cvg_rowstate_birth(found), cvg_rowstate_birth(row->state)) <= 0)
		return;
	loss = cvg_lost_row(w->map->store->rel, CVG_LOSS_REPLACED, w->key.bytes, row->state, row->image,
						found_image(w));
	loss.lost_write = cvg_rowstate_birth(row->state);
	loss.remote_state = found;
	if (loss.lost != (Datum) 0 &&
		(loss.kept == (Datum) 0 || !datumIsEqual(loss.lost, loss.kept, false, -1)))
		(void) cvg_loss_record(&loss);
}

bool
cvg_was_replaced(CvgArrival *a)
{
	RowWork    *w = (RowWork *) a;
	const CvgShelved *row = &w->shelved[CVG_ROW_QUARANTINED];

	if (replaces_removed_row(w, row))
		return true;
	record_if_inserted_over(w, row);
	return false;
}

bool
cvg_fetched_other_row(RowWork *w, CvgSlice state)
{
	if (cvg_have_same_birth(state, w->at.change))
		return false;

	/* the peer may be ahead of the notes that would show a replacement */
	return OidIsValid(w->ap->taker) ||
		(w->at.location == CVG_ROW_ABSENT && may_have_takers(w->ap, w->map) &&
		 cvg_removals_after(takers_for(w)->removals, cvg_rowstate_birth(w->at.change)) > 0);
}

/*
 * Record the live row as it is, if it is about to get the counts of another row of its key, in
 * doubt.  That conflict of two inserts would not show, since only one has come here.
 */
static void
record_if_mixed(RowWork *w)
{
	CvgSlice	here = w->at.found.state;
	CvgSlice	there = w->at.change;
	CvgDot		birth = cvg_rowstate_birth(there);
	CvgLoss		loss;

	if (w->at.location != CVG_ROW_LIVE || !cvg_rowstate_alive(there, w->at.policy) ||
		!(cvg_rowstate_has_cells(there) || w->rel->desc->merges) || cvg_rowstate_knows(here, there))
		return;
	if (!cvg_rowstate_born_again(here, there) && !cvg_rowstate_born_again(there, here) &&
		(w->at.is_insert || cvg_rowstate_latest(here, birth.replica) >= birth.stamp))
		return;
	loss = cvg_lost_row(w->map->store->rel, CVG_LOSS_REPLACED, w->key.bytes, here, found_image(w),
						cvg_slice(NULL, 0));
	(void) cvg_loss_record(&loss);
}

/* Has this transaction made a table a partition, or one that is above it? */
static bool
is_new_partition(Oid relid)
{
	Relation	inherits = table_open(InheritsRelationId, AccessShareLock);
	bool		is_new = false;

	for (; !is_new && get_rel_relispartition(relid); relid = get_partition_parent(relid, true))
	{
		ScanKeyData key;
		SysScanDesc scan;
		HeapTuple	tuple;

		ScanKeyInit(&key, Anum_pg_inherits_inhrelid, BTEqualStrategyNumber, F_OIDEQ,
					ObjectIdGetDatum(relid));
		scan = systable_beginscan(inherits, InheritsRelidSeqnoIndexId, true, NULL, 1, &key);
		is_new = HeapTupleIsValid(tuple = systable_getnext(scan)) &&
			TransactionIdIsCurrentTransactionId(HeapTupleHeaderGetXmin(tuple->t_data));
		systable_endscan(scan);
	}
	table_close(inherits, AccessShareLock);
	return is_new;
}

/*
 * Deal with a change that meets another row of its key, and that no taker has.  Returns whether it
 * is to be left out.
 */
static bool
meet_other_row(RowWork *w, const CvgTakers *takers, const CvgChange *sent)
{
	CvgArrival *a = &w->at;
	CvgSlice	image = sent_image(w, sent);
	bool		gives_way;

	/* in a resync and at a branch, the rows of an attached table may come after the command */
	bool		is_attached = is_new_partition(RelationGetRelid(w->target->rel));

	if (a->location == CVG_ROW_TOMBSTONE)
	{
		cvg_owner_pause(w->ap);
		gives_way = cvg_tombstone_gives_way(takers, w->rel->rootid, &w->shelved[a->location],
											a->change, image, is_attached);
		cvg_owner_resume(w->ap);
		gives_way = gives_way && a->ops->take(a, a->location, &a->found);
	}
	else
		gives_way = cvg_is_replacement(takers->removals, a->change, a->found.state, is_attached) &&
			remove_replaced(w, image);
	if (gives_way)
	{
		cvg_row_locate(a);
		return a->location != CVG_ROW_ABSENT && cvg_is_taken(a);
	}
	if (cvg_is_replacement(takers->removals, a->found.state, a->change, !is_attached))
	{
		if (!cvg_issuer_had_all(takers->removals, a->change, true))
			record_kept_out(w, a->change, image);
		return true;
	}
	record_if_mixed(w);
	w->is_disputed = true;
	return false;
}

/*
 * Deal with the tombstone beside a row without a state, which another node's ATTACH has left for
 * this change (replication/capture/preexisting_rows.c).  The change meets it as if the row were not
 * there yet.
 */
static void
meet_tombstone_beside(RowWork *w, const CvgChange *sent)
{
	CvgArrival *a = &w->at;
	const CvgTakers *takers;
	CvgFoundRow grave;
	bool		gives_way;

	if (!a->ops->find(a, CVG_ROW_TOMBSTONE, &grave) ||
		!a->ops->take(a, CVG_ROW_TOMBSTONE, &grave) || cvg_rowstate_covered(grave.state, a->stable))
		return;
	takers = takers_for(w);
	cvg_owner_pause(w->ap);
	gives_way = !cvg_have_same_birth(grave.state, a->change) &&
		!cvg_rowstate_knows(a->change, grave.state) &&
		cvg_tombstone_gives_way(takers, w->rel->rootid, &w->shelved[CVG_ROW_TOMBSTONE], a->change,
								cvg_image_of_change(w->map->theirs, sent), true);
	cvg_owner_resume(w->ap);
	if (gives_way || cvg_insert_replaces(a->change, grave.state, a->policy))
		return;
	a->ops->add(a, CVG_ROW_TOMBSTONE);
	w->is_disputed |= takers->has_removals;
}

bool
cvg_is_taken(CvgArrival *a)
{
	RowWork    *w = (RowWork *) a;
	CvgApply   *ap = w->ap;
	const CvgChange *sent = w->change == &ap->translated ? &ap->change : w->change;
	const CvgTakers *takers;
	bool		meets_other;
	bool		is_behind;
	bool		is_refused;
	Oid			taker;

	/* a row may also have gone with a TRUNCATE; an update of a live row cannot bring one back */
	if (!a->is_delete && (a->location != CVG_ROW_LIVE || a->is_insert) &&
		cvg_change_is_truncated(w->target != NULL ? w->target->info : w->rel, a->change))
		return true;
	if (!may_have_takers(ap, w->map) || !(cvg_is_arriving(w) || a->is_insert))
		return false;
	if (a->location == CVG_ROW_LIVE && a->found.state.len == 0)
	{
		meet_tombstone_beside(w, sent);
		return false;
	}

	/* a row that was inserted over its tombstone is the same row */
	meets_other = a->found.state.len > 0 && !cvg_have_same_birth(a->found.state, a->change) &&
		!(a->location == CVG_ROW_TOMBSTONE && a->is_insert &&
		  cvg_rowstate_ever_deleted(a->change) && cvg_rowstate_knows(a->change, a->found.state));
	is_behind = cvg_misses_delete(a->change, a->found.state, a->policy);
	if (!meets_other && !is_behind && !a->dug_up &&
		(a->location == CVG_ROW_LIVE || is_first_write(ap, w->map, w->change)))
		return false;

	takers = takers_for(w);
	if (!takers->has_removals)
		return false;
	cvg_owner_pause(ap);
	cvg_refuse_ahead(true, "a partition was removed");

	/* an insert that was in a batch is not for a taker */
	taker = cvg_is_arriving(w) && (meets_other || a->location != CVG_ROW_LIVE) ?
		cvg_taker_of(takers, sent->key, a->change) : InvalidOid;
	ap->taker = OidIsValid(taker) && may_write(ap, taker) ? taker : InvalidOid;
	if (!OidIsValid(taker) && meets_other && cvg_is_arriving(w))
		taker = cvg_taker_of(&(CvgTakers) {takers->unlike}, sent->key, a->change);
	is_refused = meets_other && OidIsValid(taker) && !may_write(ap, taker);
	cvg_owner_resume(ap);

	if (OidIsValid(ap->taker))
		return meets_other || cvg_rowstate_alive(a->change, a->policy);
	if (is_refused)
	{
		record_refused(w, sent);
		return true;
	}
	w->is_irregular |= is_behind && cvg_own_branch() == NULL &&
		cvg_removals_after(takers->removals, cvg_rowstate_birth(a->found.state)) > 0 &&
		!cvg_is_replacement(takers->removals, a->change, a->found.state, false);

	/* a tombstone that has appeared during the insert is merged, whichever row it is of */
	w->is_disputed = w->is_irregular || a->dug_up ||
		(!meets_other && takers->lacks_any && !a->is_insert);
	return meets_other && meet_other_row(w, takers, sent);
}
