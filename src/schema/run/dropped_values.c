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
 * In doubt a write counts as unseen.  The migration's clock can lag behind the writes that its node
 * has applied, by as long as the oldest open transaction of their node has been writing.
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
#include "node/catalog/commands.h"
#include "node/catalog/conflictlog.h"
#include "node/catalog/replicated.h"
#include "node/catalog/versions.h"
#include "node/shmem/origin_slots.h"
#include "node/shmem/turn_state.h"
#include "replication/apply/apply_int.h"
#include "schema/notes/object_names.h"
#include "schema/run/dropped_values.h"
#include "storage/lmgr.h"
#include "storage/log/attach.h"
#include "storage/log/changelog.h"
#include "storage/loss/rowjson.h"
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
	const CvgRecord *dropper;	/* record of the dropping migration; NULL to save all values */
	bool		was_held;		/* our writers have been held since before that committed */
	Relation	leaf;
	int			column;			/* index in the table's descriptor; -1 for whole rows */

	/* for a partition */
	Relation	root;			/* its table */
	TupleConversionMap *map;	/* from the leaf to the root; NULL if their rows are alike */
	TupleTableSlot *row;		/* of the root */
} DropScan;

/*
 * Return a scan for a relation that a migration removes.  A hold that began after the migration's
 * commit does not count: an earlier one had ended in between.
 */
static DropScan
begin_scan(Oid relid, const CvgRecord *dropper)
{
	return (DropScan) {dropper, dropper != NULL && cvg_was_held_at(relid, dropper->migration.stamp),
					   .column = -1};
}

/*
 * May a node have written while the migration ran?  It may if the migration went on without it.
 * Another one resumes writing if it restarts or loses its link, which only that node knows.
 */
static bool
wrote_freely(const DropScan *k, CvgSlice replica)
{
	char	   *node = cvg_command_author(cvg_slice_string(replica));

	return list_member(k->dropper->absent, makeString(node)) ||
		(!k->was_held && strcmp(node, cvg_db()->node_name) == 0);
}

/* Was a write unknown to the dropping migration? */
static bool
is_unseen(const DropScan *k, CvgDot dot)
{
	return k->dropper == NULL || dot.stamp > k->dropper->migration.stamp ||
		(dot.stamp > cvg_vclock_get(k->dropper->seen, dot.replica) && wrote_freely(k, dot.replica));
}

/*
 * Can this node have a write that the migration had not seen?  This reads no rows, but only when
 * each origin's last entry was committed.  The caller's lock keeps writers out.
 */
static bool
may_have_unseen(const DropScan *k)
{
	CvgDb	   *db = cvg_db();
	CvgOriginSlot *slots = palloc_array(CvgOriginSlot, CVG_MAX_ORIGINS);

	if (k->dropper == NULL)
		return true;
	for (int i = cvg_origins_copy(db, slots) - 1; i >= 0; i--)
	{
		CvgDot		last = {cvg_slice_cstring(slots[i].replica_id), slots[i].stamp};

		if (k->was_held && !wrote_freely(k, last.replica))
			continue;

		/* our own last entry is known only from the log, which may have been cut */
		if (slots[i].id == db->origin && cvg_log_last_now(db->origin, &last.stamp) == 0)
			last.stamp = cvg_log_own_watermark(db) > 0 ? PG_INT64_MAX : 0;
		if (is_unseen(k, last))
			return true;
	}
	return false;
}

/*
 * Did a write that the migration had not seen set any of the row's values that are to be dropped?
 * If so, *dot is set to that write.
 */
static bool
find_unseen_write(const DropScan *k, CvgRel *rel, CvgSlice state, CvgDot *dot)
{
	CvgBuf		clock;

	if (k->column >= 0)
	{
		*dot = cvg_rowstate_unit_dot(state, rel->desc->columns[k->column].unit);
		if (is_unseen(k, *dot))
			return true;
		if (rel->columns[k->column].crdt == NULL)
			return false;
	}

	/* a CRDT column has no dot of its own, so go by each node's last write to the row */
	clock = cvg_new_buf();
	cvg_rowstate_clock(state, &clock);
	cvg_vclock_foreach(entry, cvg_buf_slice(&clock))
	{
		*dot = (CvgDot) {entry.id, entry.value};
		if (is_unseen(k, *dot))
			return true;
	}
	return false;
}

/* ----------------------------------------------------------------
 *		Tables and columns
 * ----------------------------------------------------------------
 */

/*
 * Log a conflict with the row's key and the values to be dropped, if the migration had not seen
 * them.  Always returns true, to continue the scan.  A CvgRowFn.
 */
static bool
keep_row(CvgRel *rel, TupleTableSlot *slot, void *arg)
{
	const DropScan *k = arg;
	bool	   *include = palloc0_array(bool, slot->tts_tupleDescriptor->natts);
	CvgConflict conflict = {rel->rootid,
							k->column < 0 ? CVG_CT_TABLE_DROPPED : CVG_CT_COLUMN_DROPPED,
							CVG_CD_APPLY_REMOTE,.local_state = cvg_rel_state(rel, slot)};
	CvgAsOwner	outer;
	CvgDot		dot;

	if (conflict.local_state.len == 0 || !find_unseen_write(k, rel, conflict.local_state, &dot) ||
		(k->column >= 0 && slot_attisnull(slot, rel->columns[k->column].attnum)))
		return true;
	for (int i = 0; i < rel->desc->nkeys; i++)
		include[rel->columns[rel->desc->keycols[i]].attnum - 1] = true;
	conflict.key = cvg_conflict_row(k->leaf, slot, include);

	/* without a key, only the whole row identifies the value */
	for (int i = 0; i < rel->desc->ncolumns; i++)
		include[rel->columns[i].attnum - 1] |= k->column < 0 || k->column == i || conflict.key == 0;
	conflict.local_row = cvg_conflict_row(k->leaf, slot, include);
	conflict.origin = dot.replica;
	outer = cvg_as_role(BOOTSTRAP_SUPERUSERID);
	cvg_conflict_log(&conflict);
	cvg_as_owner_end(&outer);
	return true;
}

void
cvg_keep_dropped_values(CvgThing thing, const CvgRecord *dropper)
{
	Oid			relid = cvg_thing_has_values(thing) ? cvg_thing_table(thing) : InvalidOid;
	const char *column = cvg_thing_column(thing);
	DropScan	k;
	List	   *tree;

	if (!OidIsValid(relid) || !cvg_registration_find(relid, NULL))
		return;
	k = begin_scan(relid, dropper);
	tree = cvg_lock_for_migration(relid);
	if (!may_have_unseen(&k))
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

/* ----------------------------------------------------------------
 *		Partitions
 * ----------------------------------------------------------------
 */

/*
 * Copy a row into the quarantine of its table and log it again, if it has a write that the
 * migration had not seen.  Always returns true, to continue the scan.  A CvgRowFn.
 */
static bool
quarantine_if_unseen(CvgRel *rel, TupleTableSlot *slot, void *arg)
{
	const DropScan *k = arg;
	CvgSlice	state = cvg_rel_state(rel, slot);
	CvgRel	   *root;
	CvgDot		dot;
	CvgKey		key;

	if (state.len == 0 || !find_unseen_write(k, rel, state, &dot))
		return true;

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
	if (!may_have_unseen(&k))
		return;
	ereport(DEBUG1,
			(errmsg_internal("searching partition \"%s\" for late rows", get_rel_name(partition))));
	k.root = table_open(rootid, AccessShareLock);
	k.row = MakeSingleTupleTableSlot(RelationGetDescr(k.root), &TTSOpsVirtual);
	cvg_foreach_leaf(leaf, cvg_table_tree(partition, AccessExclusiveLock), NoLock)
	{
		CvgRel	   *rel = cvg_rel_or_detached(leaf);

		k.map = convert_tuples_by_name(RelationGetDescr(leaf), RelationGetDescr(k.root));
		if (rel != NULL)
			(void) cvg_rel_each_row(rel, leaf, quarantine_if_unseen, &k);
	}
	ExecDropSingleTupleTableSlot(k.row);
	table_close(k.root, NoLock);
}

void
cvg_keep_partition_rows(CvgThing thing, const CvgRecord *remover)
{
	Oid			relid = thing.part[0] == '\0' ? cvg_thing_table(thing) : InvalidOid;
	Oid			root = OidIsValid(relid) ? cvg_registered_root(relid) : InvalidOid;
	DropScan	k;
	int			nest;

	/* a resync knows better what its peer has seen (group/copy/resync_detached.c) */
	if (!OidIsValid(root) || root == relid || (cvg_is_applying() && cvg_apply_state()->resyncing))
		return;
	k = begin_scan(relid, remover);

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
		keep_rows_of_partition(root, partition, (DropScan) {remover,.column = -1});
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

		for (int t = 0; strcmp(step->command, id) == 0 && t < step->ntouches; t++)
		{
			if (step->touches[t].kind == CVG_DROPS)
				cvg_keep_dropped_values(step->touches[t].thing, record);
			if (cvg_may_remove_partition(&step->touches[t]))
				cvg_keep_partition_rows(step->touches[t].thing, record);
		}
	}
}
