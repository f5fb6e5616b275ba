/*-------------------------------------------------------------------------
 *
 * lookup.c
 *	  Finding a row by its key, whether it is live, deleted or quarantined.
 *
 * Partitions are searched one after the other, each through its key index.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/htup_details.h"
#include "access/table.h"
#include "access/xact.h"
#include "node/backend/varlena.h"
#include "node/catalog/descriptors.h"
#include "node/catalog/replicated.h"
#include "storage/log/attach.h"
#include "storage/rows/lookup.h"
#include "storage/rows/restamp.h"
#include "storage/table/relcache.h"
#include "storage/table/relrow.h"
#include "storage/tombstone/tombstone.h"
#include "utils/lsyscache.h"
#include "utils/snapmgr.h"

/* Open a leaf's key index, and begin a scan for one key. */
static IndexScanDesc
begin_key_scan(Relation rel, CvgRel *info, const CvgKey *key, Snapshot snapshot)
{
	bool		keyless = (info->desc->flags & CVG_DESC_KEYLESS) != 0;
	int			nkeys = keyless ? 1 : info->desc->nkeys;
	ScanKeyData scankeys[CVG_MAX_KEY_COLUMNS];
	Relation	index = index_open(info->key_index, AccessShareLock);
	IndexScanDesc scan;

	cvg_key_scan_init(index, nkeys, scankeys);
	for (int i = 0; i < nkeys; i++)
		scankeys[i].sk_argument = keyless ? cvg_varlena_copy(key->bytes) : key->values[i];
	scan = cvg_index_beginscan(rel, index, snapshot, NULL, nkeys, 0);
	index_rescan(scan, scankeys, nkeys, NULL, 0);
	return scan;
}

/* End a scan from begin_key_scan(), and close its index. */
static void
end_key_scan(IndexScanDesc scan)
{
	Relation	index = scan->indexRelation;

	index_endscan(scan);
	index_close(index, AccessShareLock);
}

bool
cvg_row_has_key(CvgRel *info, TupleTableSlot *slot, const CvgKey *key)
{
	Datum		values[CVG_MAX_KEY_COLUMNS];
	CvgSlice	state;
	CvgBuf		birth;

	if ((info->desc->flags & CVG_DESC_KEYLESS) == 0)
	{
		cvg_rel_key_values(info, slot, values);
		return cvg_rel_key_equal(info, values, key->values);
	}
	state = cvg_rel_state(info, slot);
	birth = cvg_new_buf();
	if (state.len > 0)
		cvg_rowstate_birth_bytes(state, &birth);
	return cvg_slice_eq(cvg_buf_slice(&birth), key->bytes);
}

/* Fetch the row of a key that the snapshot sees into "slot".  Returns false if there is none. */
static bool
read_row(Relation rel, CvgRel *info, const CvgKey *key, Snapshot snapshot, TupleTableSlot *slot)
{
	IndexScanDesc scan = begin_key_scan(rel, info, key, snapshot);
	bool		found = false;

	while (!found && index_getnext_slot(scan, ForwardScanDirection, slot))
		found = cvg_row_has_key(info, slot, key);
	end_key_scan(scan);
	return found;
}

TupleTableSlot *
cvg_row_written_since(Relation leaf, CvgRel *info, const CvgKey *key, CommandId command)
{
	IndexScanDesc scan = begin_key_scan(leaf, info, key, SnapshotAny);
	TupleTableSlot *slot = table_slot_create(leaf, NULL);
	TupleTableSlot *last = NULL;

	while (index_getnext_slot(scan, ForwardScanDirection, slot))
	{
		HeapTupleHeader header = ExecFetchSlotHeapTuple(slot, false, NULL)->t_data;

		if (!TransactionIdIsCurrentTransactionId(HeapTupleHeaderGetXmin(header)) ||
			HeapTupleHeaderGetCmin(header) < command)
			continue;
		command = HeapTupleHeaderGetCmin(header);
		last = cvg_copy_row(leaf, slot);
	}
	ExecDropSingleTupleTableSlot(slot);
	end_key_scan(scan);
	return last;
}

bool
cvg_row_is_there(Relation leaf, CvgRel *info, const CvgKey *key, Snapshot snapshot)
{
	TupleTableSlot *slot = table_slot_create(leaf, NULL);
	bool		found = read_row(leaf, info, key, snapshot, slot);

	ExecDropSingleTupleTableSlot(slot);
	return found;
}

/*
 * Look for a key in one leaf, and fill in the answer if its row is there.  Returns true only if
 * that row also has a state.
 */
static bool
fetch_from_leaf(Oid relid, const CvgKey *key, Snapshot snapshot, CvgFetchAnswer *answer)
{
	Relation	rel = table_open(relid, AccessShareLock);
	CvgRel	   *info = cvg_rel(rel);
	TupleTableSlot *slot = table_slot_create(rel, NULL);
	bool		found = info != NULL && read_row(rel, info, key, snapshot, slot);

	if (found)
	{
		CvgBuf		image = cvg_new_buf();

		answer->found = 1;
		answer->state = cvg_slice_copy(cvg_rel_state_as_of(info, slot, snapshot));
		cvg_rel_put_image(info, slot, NULL, &image);
		answer->image = cvg_buf_slice(&image);
		answer->descriptor = info->desc_bytes;
	}
	ExecDropSingleTupleTableSlot(slot);
	table_close(rel, NoLock);
	return found && answer->state.len > 0;
}

/*
 * Look for a key among the tombstones or the quarantined rows, as "shelf" says.  Fills in the
 * answer and returns true if it is there.
 */
static bool
fetch_shelved(CvgShelf shelf, CvgRel *root, const CvgKey *key,
			  Snapshot snapshot, CvgFetchAnswer *answer)
{
	CvgShelved	row;
	CvgReader	reader;

	if (!cvg_shelf_find(shelf, root, key, snapshot, &row))
		return false;
	answer->found = shelf == CVG_TOMBSTONES ? 2 : 1;
	answer->state = row.state;
	answer->image = row.image;
	reader = cvg_reader(row.image);
	answer->descriptor = row.image.len > 0 ? cvg_descriptor_bytes(cvg_get_u64(&reader)) :
											 cvg_slice(NULL, 0);
	return true;
}

/*
 * Look for a key's tombstone, or else for its quarantined row, and fill in the answer.  Returns
 * false if there is neither.  A tombstone that is due for removal gives true, but no answer.
 */
static bool
fetch_elsewhere(CvgRel *root, const CvgKey *key, Snapshot snapshot, CvgFetchAnswer *answer)
{
	CvgFetchAnswer dead = {0};

	if (!fetch_shelved(CVG_TOMBSTONES, root, key, snapshot, &dead))
		return fetch_shelved(CVG_QUARANTINE, root, key, snapshot, answer);
	if (!cvg_tombstone_forgotten(cvg_db(), root->rootid, cvg_key_hash(root, key), dead.state))
		*answer = dead;
	return true;
}

void
cvg_row_lookup_both(CvgRel *root, CvgSlice bytes, CvgFetchAnswer *answer, CvgFetchAnswer *beside)
{
	CvgKey		key = {.bytes = bytes};
	bool		unreadable = cvg_rel_try_key(root, bytes, key.values) != NULL;

	/* locks first: a partition that is truncated and filled again is empty for older snapshots */
	List	   *tree = unreadable ? NIL : cvg_table_tree(root->relid, AccessShareLock);
	Snapshot	snapshot = RegisterSnapshot(GetLatestSnapshot());
	CvgFetchAnswer dead = {0};

	foreach_oid(relid, tree)
	{
		if (get_rel_relkind(relid) == RELKIND_RELATION &&
			fetch_from_leaf(relid, &key, snapshot, answer))
			break;
	}
	/* if a live row's state is not newer than its key's tombstone, the row has been put back */
	if (answer->found == 1 && fetch_shelved(CVG_TOMBSTONES, root, &key, snapshot, &dead) &&
		!cvg_tombstone_forgotten(cvg_db(), root->rootid, cvg_key_hash(root, &key), dead.state) &&
		(answer->state.len == 0 || cvg_rowstate_compare(dead.state, answer->state) != CVG_BEFORE))
		*beside = dead;
	else if (answer->state.len == 0)
	{
		bool		shelved = !unreadable && fetch_elsewhere(root, &key, snapshot, answer);

		/* the row may have arrived while its key was unreadable, and is then stored by its text */
		if (unreadable || (!shelved && !(root->desc->flags & CVG_DESC_KEYLESS)))
		{
			key.bytes = cvg_rel_unreadable_key(root, bytes);
			(void) fetch_elsewhere(root, &key, snapshot, answer);
		}
	}
	UnregisterSnapshot(snapshot);
}

void
cvg_row_lookup(CvgRel *root, CvgSlice bytes, CvgFetchAnswer *answer)
{
	CvgFetchAnswer beside = {0};

	cvg_row_lookup_both(root, bytes, answer, &beside);
	if (beside.found != 0 && answer->state.len == 0)
		*answer = beside;
}

CvgSlice
cvg_row_state_by_name(Oid relid, const char *name)
{
	CvgRel	   *root = cvg_rel_by_oid(relid);
	CvgFetchAnswer row = {0};
	CvgBuf		key = cvg_new_buf();
	int			nest = cvg_rel_codec_enter(root);

	cvg_put_value(&key, CVG_VALUE_BINARY, name, strlen(name));
	cvg_row_lookup(root, cvg_buf_slice(&key), &row);
	cvg_codec_leave(nest);
	return row.state;
}

/*
 * Lock a row of this leaf and call fn.  The row is that of a key, or if that is NULL, the one with
 * a version at "tid".  Returns false if there is none.
 */
static bool
lock_in_leaf(Oid relid, const CvgKey *key, ItemPointerData tid, CvgLockedRowFn fn, void *arg)
{
	Relation	rel = table_open(relid, RowExclusiveLock);
	CvgRel	   *info = cvg_rel(rel);
	TupleTableSlot *slot = table_slot_create(rel, NULL);
	Snapshot	snapshot = RegisterSnapshot(GetLatestSnapshot());
	TM_FailureData failure;
	bool		locked = info != NULL && (key == NULL || read_row(rel, info, key, snapshot, slot));

	if (locked)
	{
		tid = key != NULL ? slot->tts_tid : tid;
		locked = table_tuple_lock(rel, &tid, snapshot, slot, GetCurrentCommandId(false),
								  LockTupleNoKeyExclusive, LockWaitBlock,
								  TUPLE_LOCK_FLAG_FIND_LAST_VERSION, &failure) == TM_Ok;
	}
	if (locked && fn != NULL)
		fn(rel, info, slot, arg);
	UnregisterSnapshot(snapshot);
	ExecDropSingleTupleTableSlot(slot);
	table_close(rel, NoLock);
	return locked;
}

void
cvg_row_lock_version(Oid leaf, ItemPointerData tid, CvgLockedRowFn fn, void *arg)
{
	(void) lock_in_leaf(leaf, NULL, tid, fn, arg);
}

bool
cvg_row_lock(CvgRel *root, CvgSlice bytes, CvgLockedRowFn fn, void *arg)
{
	CvgKey		key = {.bytes = bytes};
	bool		unreadable = cvg_rel_try_key(root, bytes, key.values) != NULL;

	if (unreadable)
		return false;
	foreach_oid(relid, cvg_table_tree(root->relid, AccessShareLock))
	{
		if (get_rel_relkind(relid) == RELKIND_RELATION &&
			lock_in_leaf(relid, &key, (ItemPointerData) {}, fn, arg))
			return true;
	}
	return false;
}
