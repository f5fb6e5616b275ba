/*-------------------------------------------------------------------------
 *
 * detached_tables.c
 *	  Changes to a row whose partition has been detached here since they were written.
 *
 * Such a change counts as made before the DETACH.  It goes to the table that has taken the row
 * (storage/quarantine/takers.c), and must not be merged with a row that has got its key in the
 * partitioned table.  We look for a taker only if the change does not find its row.
 *
 * A delete also leaves its tombstone in the partitioned table, as it has where it came before the
 * command, since the taker may become local and be attached again.  That tombstone gives way to
 * another row of its key.
 *
 * If the partition is gone, nothing tells its rows from their successors, and the two are merged.
 * Nodes thus disagree while only some have dropped a taker.  So a node that may have lacked the
 * taker logs the row again.  test/sim/crossing.c is the model.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "core/log/incarnation.h"
#include "node/catalog/descriptors.h"
#include "node/catalog/terms.h"
#include "replication/apply/detached_tables.h"
#include "storage/loss/lost_row.h"
#include "storage/quarantine/takers.h"
#include "storage/table/relcache.h"
#include "storage/table/relrow.h"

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

/* Record a change of a branch whose row has gone to a table that the branch may not write. */
static void
record_refused(RowWork *w, const CvgChange *sent)
{
	CvgLoss		loss = cvg_lost_row(w->map->store->rel, CVG_LOSS_REFUSED, w->key.bytes, sent->state,
									cvg_image_of_change(w->map->theirs, sent), cvg_slice(NULL, 0));

	loss.lost_write = cvg_rowstate_last_write(sent->state);
	(void) cvg_loss_record(&loss);
}

/*
 * Record the live row as it is, if it is about to get the counts of another row of its key, whose
 * partition is gone.  That conflict of two inserts would not show, since only one has come here.
 */
static void
record_if_mixed(RowWork *w)
{
	CvgSlice	here = w->at.found.state;
	CvgSlice	there = w->at.change;
	CvgDot		birth = cvg_rowstate_birth(there);
	CvgBuf		image = cvg_new_buf();
	CvgLoss		loss;

	if (w->at.location != CVG_ROW_LIVE || !cvg_rowstate_alive(there, w->at.policy) ||
		!(cvg_rowstate_has_cells(there) || w->rel->desc->merges) || cvg_rowstate_knows(here, there))
		return;
	if (!cvg_rowstate_born_again(here, there) && !cvg_rowstate_born_again(there, here) &&
		(w->at.is_insert || cvg_rowstate_latest(here, birth.replica) >= birth.stamp))
		return;
	cvg_rel_put_image(w->target->info, w->target->found, NULL, &image);
	cvg_descriptor_store(w->rel->desc_bytes);
	loss = cvg_lost_row(w->map->store->rel, CVG_LOSS_REPLACED, w->key.bytes, here,
						cvg_buf_slice(&image), cvg_slice(NULL, 0));
	(void) cvg_loss_record(&loss);
}

bool
cvg_is_taken(CvgArrival *a)
{
	RowWork    *w = (RowWork *) a;
	CvgApply   *ap = w->ap;
	const CvgChange *sent = w->change == &ap->translated ? &ap->change : w->change;
	const CvgTakers *takers;
	bool		meets_other;
	bool		gives_way;
	bool		is_refused;
	Oid			taker;

	if (!may_have_takers(ap, w->map) || !(cvg_is_arriving(w) || a->is_insert))
		return false;

	/* a row that was inserted over its tombstone is the same row */
	meets_other = a->found.state.len > 0 && !cvg_have_same_birth(a->found.state, a->change) &&
		!(a->location == CVG_ROW_TOMBSTONE && a->is_insert &&
		  cvg_rowstate_ever_deleted(a->change) && cvg_rowstate_knows(a->change, a->found.state));
	if (!meets_other && (a->location == CVG_ROW_LIVE || is_first_write(ap, w->map, w->change)))
		return false;

	cvg_owner_pause(ap);
	takers = takers_of(ap, w->map);
	cvg_refuse_ahead(takers->has_removals, "a partition was removed");

	/* an insert that was in a batch is not for a taker */
	taker = cvg_is_arriving(w) ? cvg_taker_of(takers, sent->key, a->change) : InvalidOid;
	ap->taker = OidIsValid(taker) && may_write(ap, taker) ? taker : InvalidOid;
	gives_way = !OidIsValid(taker) && meets_other && a->location == CVG_ROW_TOMBSTONE &&
		cvg_tombstone_gives_way(takers, w->rel->rootid, &w->shelved[CVG_ROW_TOMBSTONE],
								cvg_image_of_change(w->map->theirs, sent));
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
	if (gives_way && a->ops->take(a, CVG_ROW_TOMBSTONE, &a->found))
	{
		cvg_row_locate(a);
		return false;
	}
	if (meets_other && takers->has_removals)
		record_if_mixed(w);
	w->is_disputed = meets_other ? takers->has_removals : takers->lacks_any && !a->is_insert;
	return false;
}
