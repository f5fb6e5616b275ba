/*-------------------------------------------------------------------------
 *
 * dropped_values.c
 *	  Saving the writes to a column, table or partition that another node has removed.
 *
 * One node may write to a column while another, which is disconnected, drops it.  The DROP wins,
 * and each node saves in converge.conflicts the values that it would lose.  The writer's side does
 * so when the DROP arrives (run_step.c), and the other side when the write arrives (late_values.c).
 * Nulls are not saved.
 *
 * A row of a dropped or detached partition still has a table, so it is quarantined instead, and
 * returns if another partition takes it.  It is also logged again, whole: an update carries only
 * the columns that it has changed, and the migrating node no longer has the others.
 *
 * A detached partition is still replicated, and takes some of these rows back (detached_rows.c).
 *
 * If we cannot tell whether the migration had seen a write (unseen_writes.c), its value is saved.
 * But its row is not quarantined, since that could bring back a row that was meant to go.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/table.h"
#include "access/tupconvert.h"
#include "access/xact.h"
#include "catalog/partition.h"
#include "catalog/pg_authid.h"
#include "node/backend/scope.h"
#include "node/catalog/conflictlog.h"
#include "node/catalog/replicated.h"
#include "node/catalog/versions.h"
#include "replication/apply/apply_int.h"
#include "schema/notes/object_names.h"
#include "schema/run/dropped_values.h"
#include "schema/run/unseen_writes.h"
#include "storage/history/stored_rows.h"
#include "storage/lmgr.h"
#include "storage/log/attach.h"
#include "storage/loss/rowjson.h"
#include "storage/quarantine/moved_shelves.h"
#include "storage/rows/relog.h"
#include "storage/state/detached.h"
#include "storage/table/relcache.h"
#include "storage/table/relrow.h"
#include "storage/table/user_tables.h"
#include "storage/tombstone/tombstone.h"
#include "utils/builtins.h"
#include "utils/lsyscache.h"

List *
cvg_lock_for_migration(Oid relid)
{
	int			nest = cvg_limit_lock_waits();
	List	   *tree;

	Assert(IsTransactionState());
	tree = cvg_lock_table_tree(relid, AccessExclusiveLock);
	AtEOXact_GUC(true, nest);
	return tree;
}

/* ----------------------------------------------------------------
 *		Which writes a migration has not seen
 * ----------------------------------------------------------------
 */

/* A scan of one table or partition for values that are about to be dropped. */
typedef struct DropScan
{
	CvgUnseen	unseen;
	Relation	leaf;
	int			column;			/* index in the table's descriptor; -1 for whole rows */
	CvgKeyTestFn is_chosen;		/* if not NULL, only the rows that pass this are kept */
	const void *arg;
	bool		keeps_others;	/* or the others are, as reviewed */

	/* for a partition */
	Relation	root;			/* its table */
	TupleConversionMap *map;	/* from the leaf to the root; NULL if their rows are alike */
	TupleTableSlot *row;		/* of the root */
	bool		is_dropped;		/* and not detached */
} DropScan;

/*
 * Did a write that the migration had not seen set any of the row's values that are to be dropped?
 * If so, *dot is set to that write.
 */
static bool
find_unseen_write(DropScan *k, CvgRel *rel, CvgSlice state, CvgDot *dot)
{
	if (k->column >= 0)
	{
		*dot = cvg_rowstate_unit_dot(state, rel->desc->columns[k->column].unit);
		if (cvg_is_unseen(&k->unseen, *dot, true))
			return true;
		if (rel->columns[k->column].crdt == NULL)
			return false;
	}

	/* a CRDT column has no dot of its own, so go by each node's last write to the row */
	return cvg_has_unseen_write(&k->unseen, state, true, dot);
}

/* ----------------------------------------------------------------
 *		Tables and columns
 * ----------------------------------------------------------------
 */

/* Return some columns of a row as jsonb.  Only apply is retried if a value has no such form. */
static Datum
row_json(Relation leaf, TupleTableSlot *slot, const bool *include)
{
	return cvg_is_applying() ? cvg_conflict_row(leaf, slot, include) :
		cvg_careful_row(leaf, slot, include);
}

/* Log a conflict with the row's key and the values to be dropped, if they were not seen. */
static void
keep_row_with_state(DropScan *k, CvgRel *rel, TupleTableSlot *slot, CvgSlice state)
{
	bool	   *include = palloc0_array(bool, slot->tts_tupleDescriptor->natts);
	CvgConflict conflict = {rel->rootid,
							k->column < 0 ? CVG_CT_TABLE_DROPPED : CVG_CT_COLUMN_DROPPED,
							CVG_CD_APPLY_REMOTE,.local_state = state};
	CvgAsOwner	outer;
	CvgDot		dot;

	if (conflict.local_state.len == 0 || !find_unseen_write(k, rel, conflict.local_state, &dot) ||
		(k->column >= 0 && slot_attisnull(slot, rel->columns[k->column].attnum)))
		return;
	if (k->is_chosen != NULL)
	{
		CvgKey		key;

		cvg_key_of_row(rel, slot, conflict.local_state, &key);
		conflict.is_harmless = !k->is_chosen(key.bytes, k->arg);
		if (conflict.is_harmless && !k->keeps_others)
			return;
	}
	for (int i = 0; i < rel->desc->nkeys; i++)
		include[rel->columns[rel->desc->keycols[i]].attnum - 1] = true;
	conflict.key = row_json(k->leaf, slot, include);

	/* without a key, only the whole row identifies the value */
	for (int i = 0; i < rel->desc->ncolumns; i++)
		include[rel->columns[i].attnum - 1] |= k->column < 0 || k->column == i || conflict.key == 0;
	conflict.local_row = row_json(k->leaf, slot, include);
	conflict.origin = dot.replica;
	outer = cvg_as_role(BOOTSTRAP_SUPERUSERID);
	cvg_conflict_log(&conflict);
	cvg_as_owner_end(&outer);
}

/* Likewise for a row of a table.  Always returns true, to continue the scan.  A CvgRowFn. */
static bool
keep_row(CvgRel *rel, TupleTableSlot *slot, void *arg)
{
	keep_row_with_state(arg, rel, slot, cvg_rel_state(rel, slot));
	return true;
}

/* Likewise for a quarantined row.  A CvgShelvedRowFn. */
static void
keep_quarantined_row(CvgRel *rel, const CvgShelved *row, void *arg)
{
	DropScan   *k = arg;

	if (cvg_image_to_slot(rel, row->image, row->state, k->row))
		keep_row_with_state(k, rel, k->row, cvg_rel_present_state(rel, row->state));
}

/* Lock a table or partition, and keep the values of a column, or for NULL the whole rows. */
static void
keep_values(Oid relid, const char *column, DropScan k)
{
	List	   *tree = cvg_lock_for_migration(relid);

	if (!cvg_may_have_unseen(&k.unseen))
		return;
	cvg_foreach_leaf(leaf, tree, NoLock)
	{
		CvgRel	   *rel = cvg_rel(leaf);

		k.leaf = leaf;
		if (rel != NULL && column != NULL)
			k.column = cvg_descriptor_column(rel->desc, cvg_slice_cstring(column));
		if (rel != NULL && (column == NULL || k.column >= 0))
			(void) cvg_rel_each_row(rel, leaf, keep_row, &k);
	}
}

void
cvg_keep_dropped_values(CvgThing thing, const CvgRecord *dropper)
{
	Oid			relid = cvg_thing_has_values(thing) ? cvg_thing_table(thing) : InvalidOid;

	if (OidIsValid(relid) && cvg_registration_find(relid, NULL))
		keep_values(relid, cvg_thing_column(thing),
					(DropScan) {cvg_unseen_of(relid, dropper),.column = -1});
}

void
cvg_keep_chosen_values(CvgThing thing, CvgKeyTestFn is_chosen, const void *arg, bool keeps_others)
{
	Oid			relid = cvg_thing_table(thing);
	const char *column = cvg_thing_column(thing);
	DropScan	k = {cvg_unseen_of(relid, NULL),.column = -1,.is_chosen = is_chosen,.arg = arg,
		.keeps_others = keeps_others};

	keep_values(relid, column, k);

	/* the quarantine outlives a partition */
	if (cvg_registered_root(relid) != relid || !cvg_may_have_unseen(&k.unseen))
		return;
	if (column != NULL)
		k.column = cvg_descriptor_column(cvg_rel_by_oid(relid)->desc, cvg_slice_cstring(column));
	k.leaf = table_open(relid, NoLock);
	k.row = MakeSingleTupleTableSlot(RelationGetDescr(k.leaf), &TTSOpsVirtual);
	if (column == NULL || k.column >= 0)
		cvg_each_shelved_within(CVG_QUARANTINE, relid, &(CvgPartitionBounds) {},
								keep_quarantined_row, &k);
	ExecDropSingleTupleTableSlot(k.row);
	table_close(k.leaf, NoLock);
}

/* ----------------------------------------------------------------
 *		Partitions
 * ----------------------------------------------------------------
 */

/*
 * Copy a row into the quarantine of its table and log it again, if it has a write that the
 * migration had not seen; in doubt, record it.  Always returns true, to go on.  A CvgRowFn.
 */
static bool
quarantine_if_unseen(CvgRel *rel, TupleTableSlot *slot, void *arg)
{
	DropScan   *k = arg;
	CvgSlice	state = cvg_rel_state(rel, slot);
	CvgRel	   *root;
	CvgDot		dot;
	CvgKey		key;

	if (state.len == 0)
		return true;
	if (!cvg_has_unseen_write(&k->unseen, state, false, &dot))
		return !k->is_dropped || keep_row(rel, slot, k);

	/* a partition that is detached already has another descriptor, and no history */
	root = cvg_rel(k->root);
	if (k->map != NULL)
		slot = execute_attr_map_slot(k->map->attrMap, slot, k->row);
	if (root->state_attnum != 0)
		state = cvg_rel_state(root, slot);
	cvg_key_of_row(root, slot, state, &key);
	cvg_quarantine_late_row(root, slot, &key, state);
	CommandCounterIncrement();
	(void) cvg_relog_row(root, key.bytes);
	return true;
}

/* Keep the rows with unseen writes of a locked partition, which is or was one of the table. */
static void
keep_rows_of_partition(Oid rootid, Oid partition, DropScan k)
{
	if (!cvg_may_have_unseen(&k.unseen))
		return;
	ereport(DEBUG1,
			(errmsg_internal("searching partition \"%s\" for late rows", get_rel_name(partition))));
	k.root = table_open(rootid, AccessShareLock);
	k.row = MakeSingleTupleTableSlot(RelationGetDescr(k.root), &TTSOpsVirtual);
	cvg_foreach_leaf(leaf, cvg_table_tree(partition, AccessExclusiveLock), NoLock)
	{
		CvgRel	   *rel = cvg_rel_or_detached(leaf);

		k.leaf = leaf;
		k.map = convert_tuples_by_name(RelationGetDescr(leaf), RelationGetDescr(k.root));
		if (rel != NULL)
			(void) cvg_rel_each_row(rel, leaf, quarantine_if_unseen, &k);
	}
	ExecDropSingleTupleTableSlot(k.row);
	table_close(k.root, NoLock);
}

/* Is a table above a partition among these OIDs? */
static bool
has_ancestor_in(Oid relid, List *relids)
{
	while (get_rel_relispartition(relid))
	{
		relid = get_partition_parent(relid, true);
		if (list_member_oid(relids, relid))
			return true;
	}
	return false;
}

List *
cvg_add_dropped_table(List *dropped, const CvgTouch *touch, CvgThing thing)
{
	return touch->kind == CVG_DROPS && thing.part[0] == '\0' ?
		lappend_oid(dropped, cvg_thing_table(thing)) : dropped;
}

void
cvg_keep_partition_rows(CvgThing thing, const CvgRecord *remover, List *dropped)
{
	Oid			relid = thing.part[0] == '\0' ? cvg_thing_table(thing) : InvalidOid;
	Oid			root = OidIsValid(relid) ? cvg_registered_root(relid) : InvalidOid;
	DropScan	k;
	int			nest;

	/* a resync knows better what its peer has seen (group/copy/resync_partitions.c) */
	if (!OidIsValid(root) || root == relid || (cvg_is_applying() && cvg_apply_state()->resyncing))
		return;
	if (has_ancestor_in(relid, dropped))
		return;
	k = (DropScan) {cvg_unseen_of(relid, remover),.column = -1,.is_dropped = dropped != NIL};

	/* take the locks of the command, in its order */
	nest = cvg_limit_lock_waits();
	LockRelationOid(get_partition_parent(relid, true), AccessExclusiveLock);
	(void) cvg_lock_table_tree(relid, AccessExclusiveLock);
	AtEOXact_GUC(true, nest);
	keep_rows_of_partition(root, relid, k);
}

void
cvg_keep_detached_rows(Oid parent, Oid partition, const CvgRecord *remover)
{
	Oid			root = cvg_registered_root(parent);

	if (OidIsValid(root) && remover != NULL)
		keep_rows_of_partition(root, partition,
							   (DropScan) {{remover,.held_nobody = true},.column = -1});
}

bool
cvg_may_remove_partition(const CvgTouch *touch)
{
	return touch->kind == CVG_DROPS ||
		(touch->kind == CVG_SETS && strcmp(touch->detail, CVG_PROPERTY_PARENT) == 0);
}

void
cvg_keep_before_command(const char *id, const CvgRecord *record)
{
	for (int i = 0; record != NULL && i < record->migration.nsteps; i++)
	{
		const CvgStep *step = &record->migration.steps[i];
		List	   *dropped = NIL;

		if (strcmp(step->command, id) != 0)
			continue;
		for (int t = 0; t < step->ntouches; t++)
			dropped = cvg_add_dropped_table(dropped, &step->touches[t], step->touches[t].thing);
		for (int t = 0; t < step->ntouches; t++)
		{
			if (step->touches[t].kind == CVG_DROPS)
				cvg_keep_dropped_values(step->touches[t].thing, record);
			if (cvg_may_remove_partition(&step->touches[t]))
				cvg_keep_partition_rows(step->touches[t].thing, record, dropped);
		}
	}
}
