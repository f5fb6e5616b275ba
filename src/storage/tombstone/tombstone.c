/*-------------------------------------------------------------------------
 *
 * tombstone.c
 *	  Deleted and quarantined rows by their keys.
 *
 * Most keys have no tombstone, and a filter in shared memory knows that
 * (filter.c): it spares a look at tombstones without a snapshot, and only such
 * a one.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include <xxhash.h>

#include "access/tableam.h"
#include "access/xact.h"
#include "node/backend/cache_check.h"
#include "node/backend/snapshot.h"
#include "node/catalog/descriptors.h"
#include "node/catalog/meta.h"
#include "node/shmem/node_clocks.h"
#include "node/shmem/origin_slots.h"
#include "storage/log/attach.h"
#include "storage/quarantine/quarantine.h"
#include "storage/state/states.h"
#include "storage/table/relrow.h"
#include "storage/table/repack_log.h"
#include "storage/tombstone/tombstone.h"
#include "utils/memutils.h"
#include "utils/snapmgr.h"

typedef struct Sought
{
	CvgRel	   *rel;
	const CvgKey *key;
} Sought;

/* Same key, as the key's own operators see it? */
static bool
is_sought(CvgSlice key, void *arg)
{
	const Sought *sought = arg;

	if (cvg_slice_eq(key, sought->key->bytes))
		return true;
	if ((sought->rel->desc->flags & CVG_DESC_KEYLESS) || cvg_rel_key_is_unreadable(sought->rel, sought->key->bytes))
		return false;
	return cvg_rel_key_matches(sought->rel, key, sought->key->values);
}

/* hint: a tombstone will do that has been replaced since. */
static bool
find(CvgShelf shelf, CvgRel *rel, const CvgKey *key, Snapshot snapshot, bool hint, CvgShelved *out)
{
	Sought		sought = {rel, key};
	CvgShelfKey shelf_key = {rel->rootid, cvg_key_hash(rel, key), is_sought, &sought};

	/* a snapshot may show tombstones that the filter has forgotten */
	bool		filtered = shelf == CVG_TOMBSTONES && snapshot == NULL;
	bool		certain;

	if (filtered)
		shelf_key.calm = cvg_deleters_calm(cvg_db(), rel->rootid);
	if (shelf != CVG_TOMBSTONES || !cvg_tombstone_at_hand(&shelf_key, out, &certain) || !(certain || hint))
	{
		if (filtered && !cvg_grave_possible(cvg_db(), &shelf_key))
			return false;
		if (!cvg_shelf_search(shelf, &shelf_key, snapshot, out))
		{
			if (filtered)
				cvg_grave_missed(cvg_db(), &shelf_key);
			return false;
		}
	}
	out->state = cvg_rel_present_state(rel, out->state);
	return true;
}

bool
cvg_shelf_find(CvgShelf shelf, CvgRel *rel, const CvgKey *key, Snapshot snapshot, CvgShelved *out)
{
	return find(shelf, rel, key, snapshot, false, out);
}

bool
cvg_tombstone_first_look(CvgRel *rel, const CvgKey *key, CvgShelved *out)
{
	return find(CVG_TOMBSTONES, rel, key, NULL, true, out);
}

bool
cvg_tombstone_of_others(CvgRel *rel, const CvgKey *key)
{
	Sought		sought = {rel, key};
	CvgShelfKey shelf_key = {rel->rootid, cvg_key_hash(rel, key), is_sought, &sought, true};
	CvgShelved	row;

	return cvg_shelf_search(CVG_TOMBSTONES, &shelf_key, NULL, &row);
}

void
cvg_shelf_insert(CvgShelf shelf, CvgRel *rel, const CvgKey *key, CvgSlice state,
				 CvgSlice image, const char *reason, const char *detail)
{
	int64		keyhash = cvg_key_hash(rel, key);

	cvg_shelf_put(shelf, rel->rootid, keyhash, key->bytes, state, image, reason, detail);
	if (shelf == CVG_TOMBSTONES)
		cvg_grave_note(cvg_db(), rel->rootid, keyhash);
	if (cvg_rel_key_is_unreadable(rel, key->bytes))
		cvg_quarantine_version_bump(cvg_db());

	/* the same transaction may want to delete it again */
	CommandCounterIncrement();
}

/*
 * To wait pays where a transaction deletes many rows.  Those of a few are in the table at once, for whoever
 * looks there in the same transaction.
 */
#define FEW_CHANGES		100

void
cvg_tombstone_insert(CvgRel *rel, const CvgKey *key, CvgSlice state, CvgSlice image, int64 changes)
{
	if (changes < FEW_CHANGES || !cvg_tombstone_put_off(rel->rootid, cvg_key_hash(rel, key), key->bytes, state, image))
	{
		/* a subtransaction would free no memory by that, and its rollback would have them all written again */
		if (!IsSubTransaction())
			cvg_tombstones_write();
		cvg_shelf_insert(CVG_TOMBSTONES, rel, key, state, image, NULL, NULL);
	}
}

/* ----------------------------------------------------------------
 *		Tombstones that an insert has found
 * ----------------------------------------------------------------
 */

/*
 * An insert over a tombstone looks for it twice: before the row is in, and
 * after, when the whole statement is.  Where the first look found it is
 * remembered, in the order in which the second looks come.  No more than a
 * hint: what is there then is looked at, and what was forgotten is looked for.
 */
#define REMEMBERED_MAX		(512 * 1024)
#define REMEMBERED_AHEAD	8

typedef struct Remembered
{
	Oid			relid;
	ItemPointerData tid;
	uint32		witness;
	int64		keyhash;
} Remembered;

static struct
{
	Remembered *entries;		/* in TopTransactionContext */
	int			n;
	int			next;
	int			size;
	MemoryContextCallback forget;
}			remembered;

static void
forget_remembered(void *arg)
{
	memset(&remembered, 0, sizeof(remembered));
}

static bool
make_room(void)
{
	if (remembered.entries == NULL)
	{
		remembered.size = 32;
		remembered.entries = MemoryContextAlloc(TopTransactionContext, sizeof(Remembered) * remembered.size);
		remembered.forget.func = forget_remembered;
		MemoryContextRegisterResetCallback(TopTransactionContext, &remembered.forget);
	}
	else if (remembered.n == remembered.size && remembered.size < REMEMBERED_MAX)
	{
		remembered.size *= 2;
		remembered.entries = repalloc(remembered.entries, sizeof(Remembered) * remembered.size);
	}
	return remembered.n < remembered.size;
}

/* Tells whose look it was, and at what: not every first look has a second one, and tids are used again. */
static uint32
witness_of(const CvgShelved *grave, CvgSlice state)
{
	return (uint32) XXH3_64bits_withSeed(state.data, state.len, XXH3_64bits(grave->state.data, grave->state.len));
}

void
cvg_tombstone_remember(CvgRel *rel, const CvgKey *key, const CvgShelved *grave, CvgSlice state)
{
	if (!make_room())
		return;
	remembered.entries[remembered.n++] = (Remembered) {
		.relid = rel->rootid,.tid = grave->tid,.witness = witness_of(grave, state),.keyhash = cvg_key_hash(rel, key)
	};
}

/* Take the entry of a key, and drop those before it; false if it is not near. */
static bool
take_remembered(Oid relid, int64 keyhash, Remembered *out)
{
	int			end = Min(remembered.next + REMEMBERED_AHEAD, remembered.n);
	bool		found = false;
	int			i;

	for (i = remembered.next; i < end && !found; i++)
	{
		Remembered *lookup = &remembered.entries[i];

		found = lookup->relid == relid && lookup->keyhash == keyhash;
		if (found)
			*out = *lookup;
	}
	remembered.next = i;
	if (!found || remembered.next == remembered.n)
		remembered.n = remembered.next = 0;
	return found;
}

bool
cvg_tombstone_recall(CvgRel *rel, const CvgKey *key, CvgSlice state, CvgShelved *out)
{
	Sought		sought = {rel, key};
	CvgShelfKey shelf_key = {rel->rootid, 0, is_sought, &sought};
	Remembered	lookup;

	if (remembered.n == 0)
		return false;
	shelf_key.keyhash = cvg_key_hash(rel, key);
	shelf_key.calm = cvg_deleters_calm(cvg_db(), rel->rootid);
	return take_remembered(rel->rootid, shelf_key.keyhash, &lookup) && cvg_tombstone_at(&lookup.tid, &shelf_key, out) &&
		lookup.witness == witness_of(out, state);
}

/* ----------------------------------------------------------------
 *		Quarantined rows
 * ----------------------------------------------------------------
 */

void
cvg_shelf_lock_quarantined(Oid relid)
{
	(void) cvg_lock(CVG_LOCK_QUARANTINE, relid, true);
}

bool
cvg_shelf_maybe_quarantined(Oid relid, const int64 *keyhash)
{
	return keyhash != NULL ? cvg_shelf_has(CVG_QUARANTINE, relid, *keyhash, *keyhash, NULL) :
		cvg_shelf_has(CVG_QUARANTINE, relid, PG_INT64_MIN, PG_INT64_MAX, NULL);
}

/*
 * Return whether the manager has found no quarantined row in any table, at this value of the
 * counter.  converge.check_caches verifies that for one table.
 */
static bool
quarantine_is_empty(Oid relid, uint64 version)
{
	Snapshot	snapshot;

	if (!cvg_quarantine_was_empty(cvg_db(), version))
		return false;
	if (likely(!cvg_check_caches))
		return true;
	snapshot = RegisterSnapshot(cvg_latest_snapshot());
	if (cvg_shelf_has(CVG_QUARANTINE, relid, PG_INT64_MIN, PG_INT64_MAX, snapshot) &&
		cvg_quarantine_version(cvg_db()) == version)
		cvg_report_wrong_cache("counter of quarantined rows", relid,
							   "The table has a quarantined row that was not counted.");
	UnregisterSnapshot(snapshot);
	return true;
}

bool
cvg_shelf_any_quarantined(Oid relid, uint64 *none)
{
	uint64		quarantined = cvg_quarantine_version(cvg_db());

	/* the number changes after a row was put in, and before that is committed */
	pg_memory_barrier();
	if (quarantined == *none)
		return false;
	if ((!quarantine_is_empty(relid, quarantined) && cvg_shelf_maybe_quarantined(relid, NULL)) ||
		(cvg_unreadable_grave_possible(cvg_db(), relid) &&
		 cvg_shelf_has(CVG_TOMBSTONES, relid, CVG_ODD_KEYHASH, CVG_ODD_KEYHASH_END, NULL)))
		return true;
	*none = quarantined;
	return false;
}

/* Insert a row into the quarantine, and leave its table and the states there as they are. */
static void
quarantine_copy(CvgRel *rel, TupleTableSlot *slot, const CvgKey *key, CvgSlice state,
				const char *reason, const char *detail)
{
	CvgBuf		image = cvg_new_buf();

	cvg_shelf_lock_quarantined(rel->rootid);
	cvg_descriptor_store(rel->desc_bytes);
	cvg_rel_put_image(rel, slot, NULL, &image);
	cvg_shelf_insert(CVG_QUARANTINE, rel, key, state, cvg_buf_slice(&image), reason, detail);
	cvg_quarantine_version_bump(cvg_db());
}

List *
cvg_list_quarantined(Oid relid, int64 first, int64 last, int max)
{
	Snapshot	snapshot = RegisterSnapshot(GetLatestSnapshot());
	List	   *rows = NIL;
	CvgShelfScan scan;

	cvg_shelf_begin(&scan, CVG_QUARANTINE, relid, first, last, snapshot);
	while (list_length(rows) < max && cvg_shelf_next(&scan))
	{
		rows = lappend(rows, palloc_object(CvgShelved));
		cvg_shelf_row(&scan, llast(rows));
	}
	cvg_shelf_end(&scan);
	UnregisterSnapshot(snapshot);
	return rows;
}

void
cvg_quarantine_late_row(CvgRel *rel, TupleTableSlot *slot, const CvgKey *key, CvgSlice state)
{
	CvgShelved	other;

	if (!cvg_shelf_find(CVG_QUARANTINE, rel, key, NULL, &other))
		quarantine_copy(rel, slot, key, state, "partition",
						"written while another node removed its partition");
}

void
cvg_quarantine_absent(CvgRel *rel, TupleTableSlot *slot, const CvgKey *key, CvgSlice state,
					  const char *reason, const char *detail)
{
	quarantine_copy(rel, slot, key, state, reason, detail);
	if (rel->state_attnum == 0)
	{
		CvgStateLookup lookup;

		cvg_state_find(rel, key, NULL, &lookup);
		cvg_state_delete(rel, key, &lookup);
	}
}

void
cvg_quarantine_row(Relation relation, CvgRel *rel, TupleTableSlot *slot, const CvgKey *key,
				 CvgSlice state, const char *reason, const char *detail)
{
	Snapshot	snapshot;

	cvg_quarantine_absent(rel, slot, key, state, reason, detail);
	snapshot = RegisterSnapshot(GetLatestSnapshot());
	simple_table_tuple_delete(relation, &slot->tts_tid, snapshot);
	UnregisterSnapshot(snapshot);
	cvg_repack_log(relation, slot, NULL);
}

/* ----------------------------------------------------------------
 *		Tombstones that are not needed any more
 * ----------------------------------------------------------------
 */

/* The stable clock is copied once per version of it. */
bool
cvg_tombstone_forgotten(CvgDb *db, Oid relid, int64 keyhash, CvgSlice state)
{
	static CvgBuf stable;
	static uint64 version = 0;
	uint64		now = cvg_stable_version(db);

	if (stable.data == NULL || version != now)
	{
		CvgSlice	clock = cvg_stable_clock(db);

		if (stable.data == NULL)
		{
			MemoryContext old = MemoryContextSwitchTo(TopMemoryContext);

			cvg_buf_init(&stable);
			MemoryContextSwitchTo(old);
		}
		cvg_buf_reset(&stable);
		cvg_put_bytes(&stable, clock.data, clock.len);
		version = now;
	}
	return cvg_rowstate_covered(state, cvg_buf_slice(&stable)) &&
		(cvg_quarantine_was_empty(db, cvg_quarantine_version(db)) ||
		 !cvg_shelf_maybe_quarantined(relid, &keyhash));
}
