/*-------------------------------------------------------------------------
 *
 * detached_rows.c
 *	  Giving a detached partition the same rows on all nodes.
 *
 * The issuer has the table without the writes that its migration had not seen.  A row that is *new*
 * to the issuer therefore leaves it, and stays with the partitioned table (dropped_values.c).  The
 * other rows with such writes are sent again under the table's own name, and their copies are
 * removed (schema/notes/removed_partitions.c).
 *
 * That a row is quarantined must make no difference, since nodes need not agree on it at the time
 * of the command: one may not have made its sweep yet, or may have a rival of the row that the
 * others lack.  So a quarantined row goes with its partition too, unless it is new.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/sysattr.h"
#include "access/table.h"
#include "access/xact.h"
#include "node/backend/scope.h"
#include "node/catalog/history.h"
#include "node/catalog/replicated.h"
#include "node/catalog/terms.h"
#include "replication/apply/apply_int.h"
#include "replication/capture/capture.h"
#include "schema/notes/object_names.h"
#include "schema/notes/removed_partitions.h"
#include "schema/run/detached_rows.h"
#include "schema/run/dropped_values.h"
#include "schema/run/unseen_writes.h"
#include "storage/lmgr.h"
#include "storage/log/attach.h"
#include "storage/log/xactlog.h"
#include "storage/merge/strategies.h"
#include "storage/rows/relog.h"
#include "storage/table/relcache.h"
#include "storage/table/relrow.h"
#include "storage/table/user_tables.h"

/* The work on one detached table. */
typedef struct Detached
{
	Oid			relid;
	Oid			root;			/* its former one; InvalidOid if that is not replicated */
	CvgStamp	attached_at;	/* no row that was born until then is new */
	const CvgPartitionBounds *bounds;	/* NULL if this node has detached it earlier, by itself */
	CvgUnseen	unseen;
	Relation	leaf;			/* being read */
	TransactionId hidden_by;	/* see CvgDetaching */
	bool		has_taken;		/* other nodes may have copies of its rows in the root */
} Detached;

/*
 * Is a row one of which the migration had seen nothing, not even an earlier row of its key?  All
 * nodes must agree, so it does not count that our own hold has ended early.  Nor does a row that
 * was inserted under the table's own name, since that is where the others put it.
 */
static bool
is_new_row(Detached *d, CvgSlice state)
{
	CvgBuf		clock = cvg_new_buf();
	bool		was_held = d->unseen.was_held;
	bool		is_new;

	d->unseen.was_held = true;
	is_new = d->unseen.record != NULL && !cvg_rowstate_ever_deleted(state) &&
		cvg_rowstate_born_at(state) > d->attached_at &&
		cvg_is_unseen(&d->unseen, cvg_rowstate_birth(state), false);
	cvg_rowstate_clock(state, &clock);
	cvg_vclock_foreach(entry, cvg_buf_slice(&clock))
		is_new = is_new && cvg_is_unseen(&d->unseen, (CvgDot) {entry.id, entry.value}, false);
	d->unseen.was_held = was_held;
	return is_new;
}

/* Is a row our own, and written while its partition was hidden, so under the partition's name? */
static bool
was_written_in_hiding(const Detached *d, TupleTableSlot *slot, CvgSlice state)
{
	bool		isnull;

	return TransactionIdIsValid(d->hidden_by) &&
		cvg_slice_eq(cvg_rowstate_birth(state).replica, cvg_slice_cstring(cvg_db()->replica_id)) &&
		TransactionIdFollowsOrEquals(DatumGetTransactionId(
			slot_getsysattr(slot, MinTransactionIdAttributeNumber, &isnull)), d->hidden_by);
}

/*
 * Log a row of a detached table again if it has an unseen write, or remove it if it is new, and its
 * former table has quarantined it.  A resync leaves that out for rows that its peer has, which come
 * back from there.  Always returns true, to continue the scan.  A CvgRowFn.
 */
static bool
send_if_unseen(CvgRel *rel, TupleTableSlot *slot, void *arg)
{
	Detached   *d = arg;
	CvgSlice	state = cvg_rel_state(rel, slot);
	CvgShelved	kept;
	CvgDot		dot;
	CvgKey		key;

	if (state.len == 0 || !cvg_has_unseen_write(&d->unseen, state, true, &dot))
		return true;
	cvg_key_of_row(rel, slot, state, &key);
	if (OidIsValid(d->root) && is_new_row(d, state) && !was_written_in_hiding(d, slot, state) &&
		((cvg_is_applying() && cvg_apply_state()->resyncing) ||
		 (cvg_shelf_find(CVG_QUARANTINE, cvg_rel_by_oid(d->root), &key, NULL, &kept) &&
		  cvg_rowstate_knows(kept.state, state))))
		cvg_remove_row(d->leaf, rel, slot);
	else
	{
		(void) cvg_relog_row(cvg_rel_by_oid(rel->rootid), key.bytes);
		if (OidIsValid(d->root) && d->bounds != NULL)
			(void) cvg_remove_late_copy(d->root, key.bytes, state);
	}
	d->has_taken = true;
	return true;
}

/* Delete the row of a tombstone again, if the migration had not seen it.  A CvgShelvedRowFn. */
static void
delete_if_unseen(CvgRel *rel, const CvgShelved *tombstone, void *arg)
{
	Detached   *d = arg;
	CvgDot		dot;

	if (cvg_has_unseen_write(&d->unseen, tombstone->state, true, &dot) &&
		!cvg_rowstate_alive(tombstone->state, rel->desc->on_delete))
		cvg_delete_again(d->leaf, tombstone->image, tombstone->state);
}

/* Deal with the rows and tombstones of a locked table that have unseen writes. */
static void
send_unseen_rows(Detached *d, List *tree)
{
	cvg_foreach_leaf(leaf, tree, NoLock)
	{
		d->leaf = leaf;
		(void) cvg_rel_each_row(cvg_rel(leaf), leaf, send_if_unseen, d);
	}
	d->leaf = table_open(d->relid, NoLock);
	cvg_each_shelved_within(CVG_TOMBSTONES, d->relid, &(CvgPartitionBounds) {}, delete_if_unseen,
							d);
	table_close(d->leaf, NoLock);
}

/*
 * Move a quarantined row of the root to the detached table, unless it is new.  A branch logs only
 * the rows that it has written.  A CvgShelvedRowFn.
 */
static void
take_unless_new(CvgRel *root, const CvgShelved *row, void *arg)
{
	Detached   *d = arg;
	CvgDot		own = {cvg_slice_cstring(cvg_db()->replica_id)};

	if (is_new_row(d, row->state))
		return;
	own.stamp = cvg_rowstate_latest(row->state, own.replica);
	cvg_move_quarantined(root, row, d->relid, cvg_own_branch() == NULL ||
						 (own.stamp > 0 && cvg_is_unseen(&d->unseen, own, true)));
	d->has_taken = true;
}

/* Take the quarantined rows, and have other nodes remove their copies of all that were taken. */
static void
finish_taking(Detached *d)
{
	if (OidIsValid(d->root) && d->bounds != NULL && cvg_shelf_maybe_quarantined(d->root, NULL))
	{
		cvg_shelf_lock_quarantined(d->root);
		cvg_each_shelved_within(CVG_QUARANTINE, d->root, d->bounds, take_unless_new, d);
	}
	if (OidIsValid(d->root) && d->has_taken)
		cvg_note_rows_taken(d->root, d->relid);
	CommandCounterIncrement();
}

/* Announce the strategies of a detached table, if the migration may have lacked one of them. */
static void
send_unseen_strategies(const CvgRel *rel, const CvgRecord *remover)
{
	for (const CvgColumn *column = rel->desc->columns;
		 column < rel->desc->columns + rel->desc->ncolumns; column++)
	{
		if ((column->flags & CVG_COL_STRATEGY) &&
			!cvg_slice_eq(column->set_by, cvg_slice_cstring(CVG_SET_BY_TYPE)) &&
			(remover == NULL || column->set_at > cvg_vclock_get(remover->seen, column->set_by)))
		{
			(void) cvg_xactlog_stamp(cvg_db());
			cvg_xactlog_announce(rel->desc->hash, rel->desc_bytes);
		}
	}
}

/* Does a migration that detaches a table attach it too?  Then all its rows stay in it. */
static bool
attaches_again(const CvgRecord *record, Oid relid)
{
	int			n = 0;

	for (int i = 0; record != NULL && i < record->migration.nsteps; i++)
	{
		const CvgStep *step = &record->migration.steps[i];

		for (const CvgTouch *touch = step->touches; touch < step->touches + step->ntouches; touch++)
			n += touch->kind == CVG_SETS && cvg_may_remove_partition(touch) &&
				cvg_thing_table(touch->thing) == relid;
	}
	return n > 1;
}

CvgDetaching
cvg_detaching(Oid relid, Oid parent, bool held_nobody)
{
	CvgPastName *names;

	return (CvgDetaching) {relid, parent, cvg_history_names(relid, &names) > 0 ? names->gone : 0,
		held_nobody};
}

void
cvg_complete_detached(CvgDetaching table, const CvgPartitionBounds *bounds,
					  const CvgRecord *remover)
{
	Detached	d = {table.relid, cvg_registered_root(table.parent), table.attached_at, bounds};
	List	   *tree;

	if (!cvg_registration_find(d.relid, NULL) ||
		(cvg_own_branch() != NULL && !cvg_branches_write(d.relid)))
		return;
	d.unseen = cvg_unseen_of(d.relid, remover);
	d.unseen.was_held |= cvg_unseen_of(table.parent, remover).was_held;
	d.unseen.held_nobody = table.held_nobody;
	d.hidden_by = table.hidden_by;
	if (attaches_again(remover, d.relid))
		d.attached_at = PG_INT64_MAX;
	tree = cvg_lock_for_migration(d.relid);
	if (OidIsValid(d.root))
		LockRelationOid(d.root, AccessShareLock);
	if (cvg_own_branch() == NULL)
		send_unseen_strategies(cvg_rel_by_oid(d.relid), remover);
	if (cvg_may_have_unseen(&d.unseen))
		send_unseen_rows(&d, tree);
	finish_taking(&d);
}

void
cvg_complete_after_twin(const CvgStep *step, const CvgRecord *record)
{
	for (const CvgTouch *touch = step->touches; touch < step->touches + step->ntouches; touch++)
	{
		Oid			relid = touch->kind == CVG_SETS && cvg_may_remove_partition(touch) ?
			cvg_thing_table(touch->thing) : InvalidOid;

		/* the first touch is the parent; all rows that the table has shown here stay in it */
		if (OidIsValid(relid))
			cvg_complete_detached((CvgDetaching) {relid, cvg_thing_table(step->touches[0].thing),
									  PG_INT64_MAX, true}, NULL, record);
	}
}

void
cvg_complete_own_detached(Oid relid, Oid root, const CvgPartitionBounds *bounds)
{
	finish_taking(&(Detached) {relid, root,.bounds = bounds});
}
