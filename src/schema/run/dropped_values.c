/*-------------------------------------------------------------------------
 *
 * dropped_values.c
 *	  Saving in converge.conflicts the values whose column or table another node has dropped.
 *
 * One node may write to a column while another, which is disconnected, drops it.  The DROP wins,
 * and each node saves the values that it would lose.  The writer's side does so when the DROP
 * arrives (run_step.c), and the other side when the write arrives (late_values.c).  Nulls are
 * not saved.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "catalog/pg_authid.h"
#include "node/catalog/commands.h"
#include "node/catalog/conflictlog.h"
#include "node/catalog/replicated.h"
#include "node/catalog/versions.h"
#include "node/shmem/turn_state.h"
#include "schema/notes/object_names.h"
#include "schema/run/dropped_values.h"
#include "storage/log/attach.h"
#include "storage/loss/rowjson.h"
#include "storage/table/relcache.h"
#include "storage/table/relrow.h"
#include "storage/table/user_tables.h"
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

/* A scan of one table or partition for values that are about to be dropped. */
typedef struct DropScan
{
	Relation	leaf;
	int			column;			/* index in the table's descriptor; -1 for whole rows */
	const CvgRecord *dropper;	/* record of the dropping migration; NULL to save all values */
} DropScan;

/*
 * Was a write unknown to the dropping migration?  That is so if it is later than the migration, or
 * if the migration went on without the writer's node ("absent") and had not received the write
 * ("seen").
 *
 * The first case covers nodes that the migration did wait for: such a node resumes writing if it
 * restarts or loses its link.
 */
static bool
is_unseen(const CvgRecord *dropper, CvgDot dot)
{
	return dropper == NULL || dot.stamp > dropper->migration.stamp ||
		(dot.stamp > cvg_vclock_get(dropper->seen, dot.replica) &&
		 list_member(dropper->absent,
					 makeString(cvg_command_author(cvg_slice_string(dot.replica)))));
}

/*
 * Did a write that the migration had not seen set any of the row's values that are to be dropped?
 * If so, *dot is set to that write.
 */
static bool
find_unseen_write(const DropScan *k, CvgRel *rel, CvgSlice state, CvgDot *dot)
{
	for (int i = 0; i < rel->desc->ncolumns; i++)
	{
		*dot = cvg_rowstate_unit_dot(state, rel->desc->columns[i].unit);
		if ((k->column < 0 || k->column == i) && is_unseen(k->dropper, *dot))
			return true;
	}

	/* a CRDT column has no dot of its own, so go by the row's last write */
	*dot = cvg_rowstate_last_write(state);
	return (k->column < 0 || rel->columns[k->column].crdt != NULL) && is_unseen(k->dropper, *dot);
}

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

/*
 * Have the table's writers on this node been held since before the migration committed, and did it
 * wait for all nodes?  Then there is nothing to save, and a DROP need not read the table.
 *
 * A hold that began after the commit does not count: an earlier one had ended in between.
 */
static bool
all_were_held(Oid relid, const CvgRecord *dropper)
{
	return dropper->absent == NIL && cvg_was_held_at(relid, dropper->migration.stamp);
}

void
cvg_keep_dropped_values(CvgThing thing, const CvgRecord *dropper)
{
	Oid			relid = cvg_thing_has_values(thing) ? cvg_thing_table(thing) : InvalidOid;
	const char *column = cvg_thing_column(thing);
	List	   *tree;

	if (!OidIsValid(relid) || !cvg_registration_find(relid, NULL) ||
		(dropper != NULL && all_were_held(relid, dropper)))
		return;
	tree = cvg_lock_for_migration(relid);
	cvg_foreach_leaf(leaf, tree, NoLock)
	{
		CvgRel	   *rel = cvg_rel(leaf);
		DropScan	k = {leaf, -1, dropper};

		if (rel != NULL && column != NULL)
			k.column = cvg_descriptor_column(rel->desc, cvg_slice_cstring(column));
		if (rel != NULL && (column == NULL || k.column >= 0))
			(void) cvg_rel_each_row(rel, leaf, keep_row, &k);
	}
}
