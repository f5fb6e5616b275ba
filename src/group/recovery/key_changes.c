/*-------------------------------------------------------------------------
 *
 * key_changes.c
 *	  Taking a lost change of a table's key, although rows are quarantined.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/table.h"
#include "access/xact.h"
#include "common/hashfn.h"
#include "group/branch/rekeyed_rows.h"
#include "group/recovery/harm.h"
#include "group/recovery/key_changes.h"
#include "miscadmin.h"
#include "node/catalog/terms.h"
#include "node/shmem/node_clocks.h"
#include "replication/apply/apply.h"
#include "replication/capture/capture.h"
#include "schema/replicate/table_check.h"
#include "schema/run/apply_command.h"
#include "schema/run/dropped_values.h"
#include "storage/history/stored_rows.h"
#include "storage/log/attach.h"
#include "storage/loss/lost_row.h"
#include "storage/rights/as_owner.h"
#include "storage/rows/lineage.h"
#include "storage/rows/lookup.h"
#include "storage/rows/rowscan.h"
#include "storage/table/relcache.h"
#include "storage/table/relrow.h"
#include "storage/table/user_tables.h"
#include "storage/tombstone/tombstone.h"
#include "utils/memutils.h"
#include "utils/snapmgr.h"

/* The work on one table. */
typedef struct KeyChange
{
	const CvgLostItem *item;
	Oid			rootid;
	bool		terms_change;	/* later, so that no branch may read these rows any more */
	List	   *removed;		/* the quarantined rows (CvgShelved *) */
} KeyChange;

/* Does one of these branches read the row with this key? */
static bool
is_read_by(List *branches, const CvgRel *root, CvgSlice key)
{
	foreach_ptr(char, name, branches)
	{
		CvgRule		rule = cvg_branch_rule(name, root->desc);

		if (cvg_rule_reads(&rule, key))
			return true;
	}
	return false;
}

/* Record a row that is removed.  It needs a review unless a named branch still reads it. */
static void
record_row(const KeyChange *k, CvgSlice key, CvgSlice state, CvgSlice image)
{
	Relation	root = table_open(k->rootid, NoLock);
	CvgLoss		loss = cvg_lost_row(root, CVG_LOSS_DELETED, key, state, image, cvg_slice(NULL, 0));

	loss.acknowledged = !k->terms_change && is_read_by(k->item->holders, cvg_rel(root), key);
	(void) cvg_loss_record(&loss);
	table_close(root, NoLock);
}

/* Remove the quarantined rows that a branch can bring back, and add them to k->removed. */
static void
remove_quarantined(KeyChange *k)
{
	MemoryContext scratch = AllocSetContextCreate(CurrentMemoryContext, "pg_converge removed row",
												  ALLOCSET_DEFAULT_SIZES);
	List	   *restorers = cvg_restorers(k->rootid, k->item);
	Snapshot	snapshot = RegisterSnapshot(GetLatestSnapshot());
	CvgShelfScan scan;

	cvg_shelf_begin(&scan, CVG_QUARANTINE, k->rootid, PG_INT64_MIN, PG_INT64_MAX, snapshot);
	while (cvg_shelf_next(&scan))
	{
		CvgShelved *row = palloc_object(CvgShelved);
		MemoryContext old;
		CvgSlice	key;
		bool		is_removed;

		CHECK_FOR_INTERRUPTS();
		cvg_shelf_row(&scan, row);
		old = MemoryContextSwitchTo(scratch);
		key = cvg_rel_ordinary_key(cvg_rel_by_oid(k->rootid), row->key);
		is_removed = is_read_by(restorers, cvg_rel_by_oid(k->rootid), key) &&
			cvg_shelf_delete(CVG_QUARANTINE, &row->tid);
		if (is_removed)
			record_row(k, key, row->state, row->image);
		MemoryContextSwitchTo(old);
		MemoryContextReset(scratch);
		if (is_removed)
			k->removed = lappend(k->removed, row);
	}
	cvg_shelf_end(&scan);
	UnregisterSnapshot(snapshot);
	MemoryContextDelete(scratch);
	CommandCounterIncrement();
}

/* Record and remove a live row.  A CvgLockedRowFn; "arg" is the KeyChange. */
static void
remove_live_row(Relation leaf, CvgRel *rel, TupleTableSlot *slot, void *arg)
{
	CvgSlice	state = cvg_rel_state(rel, slot);
	CvgBuf		image = cvg_new_buf();
	CvgKey		key;

	cvg_key_of_row(rel, slot, state, &key);
	cvg_rel_put_image(rel, slot, NULL, &image);
	record_row(arg, key.bytes, state, cvg_buf_slice(&image));
	cvg_remove_row(leaf, rel, slot);
	CommandCounterIncrement();
}

/* Remove the rows that have the new keys of k->removed.  Only a branch knows which was to stay. */
static void
remove_duplicates(KeyChange *k)
{
	Relation	table = table_open(k->rootid, NoLock);
	TupleTableSlot *slot = MakeSingleTupleTableSlot(RelationGetDescr(table), &TTSOpsVirtual);
	MemoryContext scratch = AllocSetContextCreate(CurrentMemoryContext, "pg_converge removed row",
												  ALLOCSET_DEFAULT_SIZES);
	MemoryContext old = MemoryContextSwitchTo(scratch);

	foreach_ptr(CvgShelved, row, k->removed)
	{
		CvgRel	   *root = cvg_rel(table);
		bool		has_key = cvg_image_to_slot(root, row->image, row->state, slot);
		CvgKey		key;

		CHECK_FOR_INTERRUPTS();
		for (int i = 0; i < root->desc->nkeys && has_key; i++)
			has_key = !slot_attisnull(slot, root->columns[root->desc->keycols[i]].attnum);
		if (has_key)
		{
			cvg_key_of_row(root, slot, row->state, &key);
			(void) cvg_row_lock(root, key.bytes, remove_live_row, k);
		}
		MemoryContextReset(scratch);
	}
	MemoryContextSwitchTo(old);
	MemoryContextDelete(scratch);
	ExecDropSingleTupleTableSlot(slot);
	table_close(table, NoLock);
}

/* Call a function as the owner of the table, whose code may run. */
static void
as_owner(void (*fn) (KeyChange *k), KeyChange *k)
{
	CvgAsOwner	outer = cvg_as_owner(k->rootid, CVG_SETTINGS_IF_CODE);
	int			nest = cvg_codec_enter();

	fn(k);
	cvg_codec_leave(nest);
	cvg_as_owner_end(&outer);
}

void
cvg_take_key_change(const CvgLostItem *item, List *later)
{
	const CvgNote *note = &item->note;
	KeyChange	k = {item, cvg_rekeyed_table(note)};

	foreach_ptr(CvgLostItem, other, later)
		k.terms_change |= other->kind == CVG_ITEM_VALUES ||
			(other->kind == CVG_ITEM_NOTE && other->note.kind == CVG_NOTE_BRANCH_ACCESS);
	if (OidIsValid(k.rootid) && strcmp(cvg_present_key(k.rootid), note->key_change.columns) != 0)
	{
		(void) cvg_lock_for_migration(k.rootid);
		as_owner(remove_quarantined, &k);
	}
	cvg_apply_stored(item->id);
	if (k.removed != NIL && note->key_change.columns[0] != '\0')
		as_owner(remove_duplicates, &k);
}

/* ----------------------------------------------------------------
 *		After the hand-in
 * ----------------------------------------------------------------
 */

/* A row that a named branch reads. */
typedef struct ReadRow
{
	uint64		hash;			/* of its birth, and of its key without the split column */
	CvgSlice	state;
} ReadRow;

/* Return ReadRow.hash for the row with this key and state. */
static uint64
hash_of_row(const CvgRel *root, CvgSlice key, CvgSlice state)
{
	CvgSlice	rest = cvg_key_with_part(key, cvg_split_place(root), cvg_slice("", 0));

	return hash_bytes_extended(rest.data, (int) rest.len, (uint64) cvg_rowstate_born_at(state));
}

/* Scan a table, and add the rows that the branches read to "read", or else delete by that. */
static void
scan_for_unfilled(Relation root, List *names, HTAB *read, bool deletes)
{
	MemoryContext outer = CurrentMemoryContext;
	MemoryContext scratch = AllocSetContextCreate(outer, "pg_converge removed row",
												  ALLOCSET_DEFAULT_SIZES);
	CvgRowScan *scan = cvg_row_scan_begin(list_make1_oid(RelationGetRelid(root)),
										  GetActiveSnapshot(), CVG_ALL_ROWS, NULL, NULL);
	CvgScannedRow *row;

	while ((row = cvg_row_scan_next(scan)) != NULL)
	{
		CvgSlice	key;
		ReadRow    *twin = NULL;

		CHECK_FOR_INTERRUPTS();
		if (row->location == CVG_ROW_TOMBSTONE &&
			(deletes || row->descriptor != cvg_rel(root)->desc->hash))
			continue;
		MemoryContextSwitchTo(scratch);
		key = cvg_row_scan_key(scan);
		if (is_read_by(names, cvg_rel(root), key) != deletes)
			twin = hash_search(read, &(uint64) {hash_of_row(cvg_rel(root), key, row->state)},
							   deletes ? HASH_FIND : HASH_ENTER, NULL);
		if (twin != NULL && deletes && cvg_rowstate_knows(twin->state, row->state) &&
			!cvg_rowstate_knows(row->state, twin->state))
		{
			CvgSlice	image = cvg_row_scan_image(scan);

			cvg_row_scan_remove(scan);
			CommandCounterIncrement();
			(void) cvg_delete_anew(root, key, image, row->state);
		}
		MemoryContextSwitchTo(outer);
		if (twin != NULL && !deletes)
			twin->state = cvg_slice_copy(row->state);
		MemoryContextReset(scratch);
	}
	MemoryContextDelete(scratch);
}

bool
cvg_delete_unfilled_rows(List *names)
{
	bool		any = false;

	foreach_oid(rootid, cvg_rekeyed_tables(cvg_visible_clock(cvg_db())))
	{
		HTAB	   *read;
		Relation	root;
		int			nest;

		if (cvg_table_access(rootid).read != CVG_REACH_OWN ||
			!cvg_has_rows(rootid, cvg_rows_unread_by(rootid, names)))
			continue;
		read = CVG_HASH_CREATE("pg_converge read rows", uint64, ReadRow, CurrentMemoryContext);
		(void) cvg_lock_table_tree(rootid, ShareRowExclusiveLock);
		root = table_open(rootid, NoLock);
		nest = cvg_codec_enter();
		PushCopiedSnapshot(GetLatestSnapshot());
		scan_for_unfilled(root, names, read, false);
		scan_for_unfilled(root, names, read, true);
		PopActiveSnapshot();
		cvg_codec_leave(nest);
		table_close(root, NoLock);
		hash_destroy(read);
		any = true;
	}
	return any;
}
