/*-------------------------------------------------------------------------
 *
 * resync_detached.c
 *	  Partitions that are detached or dropped by a command that a resync replays.
 *
 * The log would have brought the writes to such a partition before the command.  A resync runs the
 * command first (resync_commands.c), so the writes are made up for afterwards:
 *
 * - The rows of a detached table keep their states until they are written to there.  The peer sends
 *   those that we lack, under the table's own name.  They are merged like any others, for which the
 *   table counts as replicated for a moment that no other transaction sees.
 * - The tombstones stay with the partitioned table, and arrive as usual.  They are looked up for
 *   each row of the detached one.
 *
 * Our own writes that the peer has not seen are *late* for the command, and have to survive in the
 * partitioned table (schema/notes/removed_partitions.c).  The peer would send them back, but it may
 * never get them if our log is gone too.  So those rows are put into the quarantine of the
 * partitioned table at once.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "group/copy/resync_detached.h"
#include "group/copy/resync_whole.h"
#include "node/catalog/descriptors.h"
#include "node/catalog/meta.h"
#include "replication/apply/apply.h"
#include "storage/lmgr.h"
#include "storage/quarantine/quarantine.h"
#include "storage/rows/rowscan.h"
#include "storage/state/detached.h"
#include "storage/table/relrow.h"
#include "storage/table/user_tables.h"
#include "storage/tombstone/tombstone.h"
#include "utils/snapmgr.h"

/* ----------------------------------------------------------------
 *		Before the command
 * ----------------------------------------------------------------
 */

/*
 * Copy a row into the quarantine, unless the clock "seen" covers its writes or its key is there
 * already.  Always returns true, to continue the scan.
 */
static bool
keep_if_late(CvgRel *rel, TupleTableSlot *slot, void *seen)
{
	CvgSlice	state = cvg_rel_state(rel, slot);
	CvgKey		key;

	if (state.len == 0 || cvg_rowstate_covered(state, *(CvgSlice *) seen))
		return true;
	cvg_key_of_row(rel, slot, state, &key);
	cvg_quarantine_late_row(rel, slot, &key, state);
	return true;
}

void
cvg_keep_late_rows(Oid partition, CvgSlice seen)
{
	Assert(IsTransactionState());
	cvg_foreach_leaf(leaf, cvg_table_tree(partition, NoLock), NoLock)
	{
		Assert(CheckRelationLockedByMe(leaf, AccessExclusiveLock, false));
		if (cvg_may_exceed_clock(cvg_rel(leaf), seen))
			(void) cvg_rel_each_row(cvg_rel(leaf), leaf, keep_if_late, &seen);
	}
	CommandCounterIncrement();
}

bool
cvg_has_quarantined_seen(Oid root, CvgSlice seen)
{
	Snapshot	snapshot = RegisterSnapshot(GetLatestSnapshot());
	CvgShelfScan scan;
	CvgShelved	row;
	bool		found = false;

	cvg_shelf_begin(&scan, CVG_QUARANTINE, root, PG_INT64_MIN, PG_INT64_MAX, snapshot);
	while (!found && cvg_shelf_next(&scan))
	{
		CHECK_FOR_INTERRUPTS();
		if (!TransactionIdIsCurrentTransactionId(HeapTupleHeaderGetXmin(scan.tuple->t_data)))
			continue;
		cvg_shelf_row(&scan, &row);
		found = cvg_rowstate_covered(row.state, seen);
	}
	cvg_shelf_end(&scan);
	UnregisterSnapshot(snapshot);
	return found;
}

/* ----------------------------------------------------------------
 *		Rows
 * ----------------------------------------------------------------
 */

/*
 * Lock a table against writers, and return its CvgRel.  Returns NULL unless the table was detached
 * from a replicated table and still has its key.
 */
static CvgRel *
detached_rel(Oid relid)
{
	Relation	relation = OidIsValid(relid) ? try_relation_open(relid, ExclusiveLock) : NULL;
	CvgRel	   *rel = NULL;

	if (relation == NULL)
		return NULL;
	if (cvg_rel(relation) == NULL)
		rel = cvg_rel_or_detached(relation);
	relation_close(relation, NoLock);
	return rel;
}

/* Do two descriptors have the same flags, and the same columns with the same types and key? */
static bool
has_same_columns(const CvgDescriptor *ours, const CvgDescriptor *theirs)
{
	bool		same = ours->ncolumns == theirs->ncolumns && ours->flags == theirs->flags;

	for (int i = 0; same && i < theirs->ncolumns; i++)
	{
		const CvgColumn *there = &theirs->columns[i];
		int			at = cvg_descriptor_column(ours, there->name);

		same = at >= 0 && cvg_slice_eq(ours->columns[at].type_name, there->type_name) &&
			ours->columns[at].keypos == there->keypos && ours->columns[at].flags == there->flags;
	}
	return same;
}

bool
cvg_detached_open(uint64 descriptor, const char *peer, List **opened)
{
	const CvgDescriptor *theirs = cvg_descriptor_lookup(descriptor);
	Oid			relid = cvg_relation_named(cvg_slice_string(theirs->schema),
										   cvg_slice_string(theirs->table));
	MemoryContext old;
	CvgRel	   *rel;

	if (list_member_oid(*opened, relid))
		return true;

	/* a detached table is local, so one that was dropped or altered here stops nothing */
	rel = detached_rel(relid);
	if (rel == NULL || rel->rootid != relid)
		return false;
	if (!has_same_columns(rel->desc, theirs))
	{
		ereport(WARNING,
				(errmsg("rows that peer \"%s\" has in detached table \"%s\" were not copied", peer,
						get_rel_name(relid)),
				 errdetail("The table has other columns or another key on this node.")));
		return false;
	}
	(void) cvg_table_tree(relid, ExclusiveLock);
	cvg_registration_insert(relid, &(CvgRegistration) {.key_index = rel->key_index});
	CommandCounterIncrement();
	cvg_invalidate_tree(relid);
	old = MemoryContextSwitchTo(TopTransactionContext);
	*opened = lappend_oid(*opened, relid);
	MemoryContextSwitchTo(old);
	return true;
}

void
cvg_detached_close(List **opened)
{
	/* apply has to decide about quarantined rows, and close the tables, first */
	if (*opened != NIL)
		cvg_apply_settle(false);
	foreach_oid(relid, *opened)
	{
		if (cvg_shelf_has(CVG_QUARANTINE, relid, PG_INT64_MIN, PG_INT64_MAX, NULL))
			ereport(WARNING,
					(errmsg("some rows of detached table \"%s\" were left out by a resync",
							get_rel_name(relid)),
					 errdetail("They violate a constraint of the table on this node.")));
		cvg_shelves_forget(relid);
		cvg_reasons_forget(relid);
		cvg_registration_remove(relid);
		CommandCounterIncrement();
		cvg_invalidate_tree(relid);
	}
	*opened = NIL;
}

/* ----------------------------------------------------------------
 *		Deletes
 * ----------------------------------------------------------------
 */

/* The argument of remove_if_deleted(). */
typedef struct DeleteScan
{
	Relation	relation;		/* the detached table */
	CvgRel	   *root;			/* its former table, which has the tombstones */
	CvgStamp	before;			/* later deletes concern a row of another partition */
} DeleteScan;

/* Do two descriptors have keys of the same types? */
static bool
has_same_key(const CvgDescriptor *a, const CvgDescriptor *b)
{
	bool		same = a->nkeys == b->nkeys;

	for (int i = 0; same && i < a->nkeys; i++)
		same = cvg_slice_eq(a->columns[a->keycols[i]].type_name,
							b->columns[b->keycols[i]].type_name);
	return same;
}

/*
 * Remove a row of a detached table if a tombstone of its former table deletes it.  Always returns
 * true, to continue the scan.
 */
static bool
remove_if_deleted(CvgRel *rel, TupleTableSlot *slot, void *arg)
{
	const DeleteScan *deletes = arg;
	CvgSlice	state = cvg_rel_state(rel, slot);
	CvgBuf		merged = cvg_new_buf();
	CvgShelved	grave;
	CvgKey		key;

	if (state.len == 0)
		return true;
	cvg_key_of_row(rel, slot, state, &key);
	if (cvg_shelf_find(CVG_TOMBSTONES, deletes->root, &key, NULL, &grave) &&
		cvg_rowstate_last_write(grave.state).stamp < deletes->before &&
		cvg_rowstate_merge(state, grave.state, &merged) == CVG_OK &&
		!cvg_rowstate_alive(cvg_buf_slice(&merged), deletes->root->desc->on_delete))
		cvg_remove_row(deletes->relation, rel, slot);
	return true;
}

void
cvg_detached_follow_deletes(Oid partition, Oid root, CvgStamp detached_at)
{
	CvgRel	   *rel = detached_rel(partition);
	DeleteScan	deletes = {.before = detached_at};

	if (rel == NULL || get_rel_name(root) == NULL ||
		(deletes.root = cvg_rel_by_oid(root)) == NULL ||
		!has_same_key(rel->desc, deletes.root->desc) ||
		!cvg_shelf_has(CVG_TOMBSTONES, root, PG_INT64_MIN, PG_INT64_MAX, NULL))
		return;
	deletes.relation = table_open(partition, NoLock);
	(void) cvg_rel_each_row(rel, deletes.relation, remove_if_deleted, &deletes);
	table_close(deletes.relation, NoLock);
	CommandCounterIncrement();
}
