/*-------------------------------------------------------------------------
 *
 * state_singles.c
 *	  Access to converge.states, which stores row states one to a row.
 *
 * A single is found through an index on its relation and hash, and then by comparing keys.  Updates
 * of a single are HOT where the page has room, since no indexed column changes.  Its TID is usually
 * remembered (rowhints.c).
 *
 * Most keys have no single.  For searches of the latest rows, a filter in shared memory knows that
 * (state_filter.c).
 *
 * Surveys.  The filter does not help a search with a snapshot, nor while it is full or being built.
 * Searching the index for each row of a large statement would then cost as much as the statement
 * itself.  So after some searches that found nothing (*misses*), a transaction copies a range of
 * hashes from the index into memory.  We call that copy a *survey*.  A hash that is not in it has
 * no single.  The heap is not read, so singles that are dead or uncommitted count as well.
 *
 * A survey is valid until somebody adds to the index (state_watch.h), and always for the snapshot
 * that it was made for.  If it did not reach the end of the relation, or has saved less than it
 * cost, the next survey comes later and reads more.
 *
 * A search that finds nothing in the index is remembered as a survey of one hash.  That serves the
 * applying of other nodes' changes, which searches again once it has locked the row.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/htup_details.h"
#include "access/itup.h"
#include "access/stratnum.h"
#include "access/table.h"
#include "access/xact.h"
#include "access/xlog.h"
#include "node/backend/arming.h"
#include "node/backend/cache_check.h"
#include "node/backend/varlena.h"
#include "node/catalog/meta.h"
#include "node/sql/sql.h"
#include "storage/state/key_filter.h"
#include "storage/state/rowhints.h"
#include "storage/state/state_filter.h"
#include "storage/state/state_singles.h"
#include "storage/state/state_watch.h"
#include "utils/fmgroids.h"
#include "utils/lsyscache.h"
#include "utils/memutils.h"
#include "utils/snapmgr.h"

/* The columns, in an order that needs no padding. */
enum
{
	STATE_KEYHASH = 1,
	STATE_RELID,
	STATE_KEY,
	STATE_STATE,
	STATE_DELETED
};

/* Number of relations that can have a survey at a time. */
#define SURVEYS				8

/*
 * Misses before the first survey; hashes that cost as much to read as one search; the most hashes.
 */
#define SURVEY_AFTER		16
#define READ_PER_SEARCH		16
#define SURVEY_MAX			(1024 * 1024)

#define INSERTED_AT_ONCE	500

/* The hashes that the index has in one range for one relation. */
typedef struct Survey
{
	Oid			relid;
	bool		holds;			/* has it been made? */
	uint64		changes;		/* cvg_state_changes() before it was made */
	CvgSnapshotId snapshot;		/* of the search that has led to it */
	int64		from;			/* first and last hash of the range */
	int64		until;
	int64	   *hashes;			/* sorted; in TopTransactionContext */
	int			n;
	int			max;
	int64		spared;			/* searches that it has saved */

	/* for the next survey */
	int64		patience;		/* misses that cause the next survey */
	int64		vain;			/* misses so far */
	int64		lowest;			/* the lowest hash among them */
} Survey;

static Survey surveys[SURVEYS];
static bool any_survey = false;
static Survey last_search;		/* the hash of the last index search, if it found nothing */

Oid
cvg_singles_table(void)
{
	return cvg_table_oid(CVG_T_STATES);
}

Oid
cvg_singles_index(void)
{
	return cvg_index_oid(CVG_T_STATES);
}

/*
 * Return the bytes of a single's column, which are empty for a null, and a copy if "copy" is set.
 */
static CvgSlice
get_bytes(HeapTuple tuple, AttrNumber attnum, TupleDesc desc, bool copy)
{
	bool		isnull;
	Datum		value = heap_getattr(tuple, attnum, desc, &isnull);

	if (isnull)
		return cvg_slice(NULL, 0);
	return copy ? cvg_datum_slice_copy(value) : cvg_datum_slice(value);
}

/* Does a single mark a deleted row? */
static bool
is_deleted(HeapTuple tuple, TupleDesc desc)
{
	bool		isnull;

	return DatumGetBool(heap_getattr(tuple, STATE_DELETED, desc, &isnull));
}

/* Start a scan of the index for a relation's singles from a hash on. */
static IndexScanDesc
scan_from(Relation states, Snapshot snapshot, Oid relid, int64 from, bool index_only)
{
	Relation	index = index_open(cvg_singles_index(), AccessShareLock);
	IndexScanDesc scan = cvg_index_beginscan(states, index, snapshot, NULL, 2, 0);
	ScanKeyData keys[2];

	scan->xs_want_itup = index_only;
	ScanKeyInit(&keys[0], 1, BTEqualStrategyNumber, F_OIDEQ, ObjectIdGetDatum(relid));
	ScanKeyInit(&keys[1], 2, BTGreaterEqualStrategyNumber, F_INT8GE, Int64GetDatum(from));
	index_rescan(scan, keys, 2, NULL, 0);
	return scan;
}

/* End a scan from scan_from(), and close its index. */
static void
end_scan(IndexScanDesc scan)
{
	Relation	index = scan->indexRelation;

	index_endscan(scan);
	index_close(index, AccessShareLock);
}

/* ----------------------------------------------------------------
 *		Surveys
 * ----------------------------------------------------------------
 */

void
cvg_singles_forget(void)
{
	CVG_ASSERT_ARMED(any_survey || last_search.holds);
	if (any_survey)
		memset(surveys, 0, sizeof(surveys));
	any_survey = last_search.holds = false;
}

/* Fill a survey with up to "most" hashes from s->from on, and set the end of its range. */
static void
make_survey(Survey *s, Relation states, int64 most)
{
	MemoryContext old = MemoryContextSwitchTo(TopTransactionContext);
	IndexScanDesc scan;

	Assert(most > 0);
	s->holds = false;
	s->changes = cvg_state_changes(cvg_state_watch_of(s->relid), CVG_SINGLE_STATES);
	s->until = PG_INT64_MAX;
	s->n = 0;
	scan = scan_from(states, SnapshotSelf, s->relid, s->from, true);
	scan->ignore_killed_tuples = false; /* or there is no bound on the pages that are read */
	while (s->n < most && index_getnext_tid(scan, ForwardScanDirection) != NULL)
	{
		bool		isnull;

		*CVG_PUSH(s->hashes, s->n, s->max) =
			DatumGetInt64(index_getattr(scan->xs_itup, 2, scan->xs_itupdesc, &isnull));
	}
	end_scan(scan);
	if (s->n == most)
		s->until = s->hashes[s->n - 1];
	s->holds = true;
	MemoryContextSwitchTo(old);
}

/*
 * Count a miss, and make a new survey of the relation once there have been enough.  The first
 * survey begins at the lowest possible hash, and so do later ones while they cover the whole
 * relation.  Otherwise a survey begins at the lowest hash that was missed.
 */
static void
count_miss(Relation states, const CvgStateKey *key, Snapshot snapshot)
{
	Survey	   *s = &surveys[key->relid % SURVEYS];

	if (s->relid != key->relid)
		*s = (Survey) {.relid = key->relid,.from = PG_INT64_MIN,.until = PG_INT64_MAX,
					   .hashes = s->hashes,.max = s->max,.patience = SURVEY_AFTER};
	any_survey = true;
	s->lowest = s->vain == 0 ? key->keyhash : Min(s->lowest, key->keyhash);
	if (++s->vain < s->patience || cvg_shared == NULL)
		return;

	/* wait longer and read more if the last survey did not pay, or was too short */
	if (s->spared < s->n / READ_PER_SEARCH ||
		(s->until != PG_INT64_MAX && s->patience * READ_PER_SEARCH < SURVEY_MAX))
		s->patience *= 2;
	if (s->from != PG_INT64_MIN || s->until != PG_INT64_MAX)
		s->from = s->lowest;
	make_survey(s, states, Min(s->patience * READ_PER_SEARCH, SURVEY_MAX));
	s->snapshot = cvg_snapshot_id(snapshot);
	s->vain = s->spared = 0;
}

/*
 * Is a survey still valid for a search with this snapshot?  On a standby, changes are not counted,
 * so only the same snapshot will do; all searches have one there.
 */
static bool
still_holds(const Survey *s, Snapshot snapshot)
{
	if (snapshot != NULL && cvg_same_snapshot(s->snapshot, cvg_snapshot_id(snapshot)))
		return true;
	return s->changes == cvg_state_changes(cvg_state_watch_of(s->relid), CVG_SINGLE_STATES) &&
		!RecoveryInProgress();
}

/* Does a survey prove that a key has no single?  If so, count that as a search saved. */
static bool
is_known_absent(Survey *s, const CvgStateKey *key, Snapshot snapshot)
{
	int			low = 0;
	int			high = s->n;

	if (!s->holds || s->relid != key->relid || key->keyhash < s->from || key->keyhash > s->until ||
		!still_holds(s, snapshot))
		return false;
	while (low < high)
	{
		int			middle = low + (high - low) / 2;

		if (s->hashes[middle] == key->keyhash)
			return false;
		if (s->hashes[middle] < key->keyhash)
			low = middle + 1;
		else
			high = middle;
	}
	s->spared++;
	return true;
}

/* ----------------------------------------------------------------
 *		One key
 * ----------------------------------------------------------------
 */

/*
 * Fill in *entry and return true if a tuple, whose relation and hash are right, has the wanted key.
 */
static bool
take_single(const CvgStateKey *wanted, HeapTuple tuple, TupleDesc desc, CvgStoredState *single)
{
	if (!cvg_state_key_matches(get_bytes(tuple, STATE_KEY, desc, false),
							   unconstify(CvgStateKey *, wanted)))
		return false;
	*single = (CvgStoredState) {tuple->t_self, get_bytes(tuple, STATE_STATE, desc, true),
							   is_deleted(tuple, desc)};
	single->ours = TransactionIdIsCurrentTransactionId(HeapTupleHeaderGetXmin(tuple->t_data));
	single->command = single->ours ? HeapTupleHeaderGetCmin(tuple->t_data) : InvalidCommandId;
	return true;
}

/*
 * Look for the latest single of a key at its remembered TIDs (rowhints.c).  False proves nothing.
 */
static bool
find_by_hints(Relation states, const CvgStateKey *wanted, CvgStoredState *single)
{
	static Size length = BLCKSZ;	/* of the last one */
	TupleDesc	desc = RelationGetDescr(states);
	ItemPointerData tids[CVG_MAX_HINTS];
	int			n = cvg_hints_find(CVG_HINTED_STATE, wanted->relid, wanted->keyhash, tids);
	bool		found = false;

	for (int i = 0; i < n && !found; i++)
	{
		HeapTupleData tuple;
		bool		isnull;
		Buffer		buffer = cvg_hint_follow(states, tids[i], SnapshotSelf, 2 * MAXALIGN(length),
											 &tuple);

		if (!BufferIsValid(buffer))
			continue;
		length = tuple.t_len;
		found = DatumGetObjectId(heap_getattr(&tuple, STATE_RELID, desc, &isnull)) ==
				wanted->relid &&
			DatumGetInt64(heap_getattr(&tuple, STATE_KEYHASH, desc, &isnull)) == wanted->keyhash &&
			take_single(wanted, &tuple, desc, single);
		ReleaseBuffer(buffer);
		if (found && i > 0)
			cvg_hint_note(CVG_HINTED_STATE, wanted->relid, wanted->keyhash, &tids[i]);
	}
	return found;
}

/*
 * Search the index for the single of a key, and return whether there is one.  *survey is set to a
 * survey of the key's hash, which is valid if the index has no item for that hash.
 */
static bool
find_by_index(Relation states, const CvgStateKey *wanted, Snapshot snapshot, CvgStoredState *single,
			  Survey *survey)
{
	static Size length = BLCKSZ;	/* of the last one */
	Relation	index = index_open(cvg_index_oid(CVG_T_STATES), AccessShareLock);
	TupleTableSlot *slot = table_slot_create(states, NULL);
	ScanKeyData keys[2];
	IndexScanDesc scan;
	bool		found = false;
	Survey		search = {wanted->relid,.from = wanted->keyhash,.until = wanted->keyhash};

	search.holds = cvg_shared != NULL && wanted->bytes.len > 0;
	search.changes = cvg_state_changes(cvg_state_watch_of(wanted->relid), CVG_SINGLE_STATES);

	/* by columns of the index */
	ScanKeyInit(&keys[0], 1, BTEqualStrategyNumber, F_OIDEQ, ObjectIdGetDatum(wanted->relid));
	ScanKeyInit(&keys[1], 2, BTEqualStrategyNumber, F_INT8EQ, Int64GetDatum(wanted->keyhash));
	scan = cvg_index_beginscan(states, index, snapshot, NULL, 2, 0);
	index_rescan(scan, keys, 2, NULL, 0);
	while (!found && index_getnext_tid(scan, ForwardScanDirection) != NULL)
	{
		ItemPointerData tid = scan->xs_heaptid;

		search.holds = false;
		cvg_prune_if_full(scan, length);
		if (!index_fetch_heap(scan, slot))
			continue;
		length = cvg_fetched_length(slot);
		found = take_single(wanted, ExecFetchSlotHeapTuple(slot, false, NULL),
						   RelationGetDescr(states), single);
		if (found && snapshot == SnapshotSelf)
			cvg_hint_note(CVG_HINTED_STATE, wanted->relid, wanted->keyhash, &tid);
	}
	ExecDropSingleTupleTableSlot(slot);
	index_endscan(scan);
	index_close(index, AccessShareLock);
	*survey = search;
	cvg_arm(CVG_ON_ROWS);
	return found;
}

/*
 * Return the name of a filter or survey that says that a key has no single, or NULL if none does.
 */
static inline const char *
excluded_by(const CvgStateKey *key, Snapshot snapshot)
{
	if (snapshot == NULL && key->bytes.len > 0 &&
		cvg_state_filter_excludes(key->relid, key->keyhash))
		return "filter of single row states";
	if (is_known_absent(&surveys[key->relid % SURVEYS], key, snapshot) ||
		(snapshot == NULL && is_known_absent(&last_search, key, NULL)))
		return "survey of single row states";
	return NULL;
}

/*
 * For converge.check_caches: search for the single of an excluded key.  One that another
 * transaction has written since the answer is no mistake, so the question is asked again.
 */
static void
check_excluded(const CvgStateKey *key, Snapshot snapshot)
{
	uint64		version = cvg_state_filter_version();
	Relation	states = table_open(cvg_singles_table(), AccessShareLock);
	CvgStoredState single;
	Survey		unused;
	const char *cache = NULL;

	if (find_by_index(states, key, snapshot != NULL ? snapshot : SnapshotSelf, &single, &unused))
		cache = excluded_by(key, snapshot);
	table_close(states, AccessShareLock);
	if (cache != NULL && version == cvg_state_filter_version())
		cvg_report_wrong_cache(cache, key->relid,
							   psprintf("The key with hash " INT64_FORMAT
										" has a row in converge.states.", key->keyhash));
}

bool
cvg_single_find(const CvgStateKey *key, Snapshot snapshot, LOCKMODE lockmode, CvgStoredState *out)
{
	Relation	states;
	bool		found;

	if (excluded_by(key, snapshot) != NULL)
	{
		if (unlikely(cvg_check_caches))
			check_excluded(key, snapshot);
		return false;
	}
	states = table_open(cvg_singles_table(), lockmode);
	found = (snapshot == NULL && find_by_hints(states, key, out)) ||
		find_by_index(states, key, snapshot != NULL ? snapshot : SnapshotSelf, out, &last_search);
	if (!found && key->bytes.len > 0)
	{
		count_miss(states, key, snapshot);
		if (snapshot == NULL)
			cvg_state_filter_missed();
	}
	table_close(states, lockmode == AccessShareLock ? lockmode : NoLock);
	return found;
}

/* Build a tuple for converge.states.  An empty state is stored as a null. */
static HeapTuple
form_single(Relation states, Oid relid, int64 keyhash, CvgSlice key, CvgSlice state, bool deleted)
{
	Datum		values[] = {Int64GetDatum(keyhash), ObjectIdGetDatum(relid), cvg_varlena_copy(key),
							cvg_varlena_copy(state), BoolGetDatum(deleted)};
	bool		nulls[] = {false, false, false, state.len == 0, false};
	HeapTuple	tuple = cvg_meta_form_tuple(states, values, nulls,
											Min(STATE_DELETED,
												RelationGetNumberOfAttributes(states)));

	pfree(DatumGetPointer(values[STATE_KEY - 1]));
	pfree(DatumGetPointer(values[STATE_STATE - 1]));
	return tuple;
}

/*
 * Start a new command if the current one has written this single, since it could not change it
 * again.  We do that only when necessary, because a command for each row would use memory for combo
 * command ids.
 */
static void
prepare_change(const CvgStoredState *single)
{
	if (single->ours && single->command >= GetCurrentCommandId(false))
		CommandCounterIncrement();
}

/* Tell the filter, the surveys and the hints of a single that has just been put into the index. */
static void
note_indexed(const CvgStateKey *key, const ItemPointerData *tid)
{
	cvg_state_filter_add(key->relid, key->keyhash);
	cvg_state_changed(key->relid, CVG_SINGLE_STATES);
	cvg_hint_note(CVG_HINTED_STATE, key->relid, key->keyhash, tid);
}

/* Return the description of a single that the current command has just written. */
static CvgStoredState
just_stored(ItemPointerData tid, CvgSlice state, bool deleted)
{
	return (CvgStoredState) {tid, state, deleted, false, true, GetCurrentCommandId(false)};
}

/*
 * Insert a single, and describe it in *at.  With "probe", returns true if the insert into the index
 * has shown that the hash had no other single.  Otherwise returns false.
 */
static bool
insert_single(const CvgStateKey *key, CvgSlice state, bool deleted, bool probe, CvgStoredState *at)
{
	Relation	states = table_open(cvg_singles_table(), RowExclusiveLock);
	HeapTuple	tuple = form_single(states, key->relid, key->keyhash, key->bytes, state, deleted);
	bool		alone = false;

	if (probe)
		alone = cvg_meta_insert_probing(CVG_T_STATES, states, tuple);
	else
		cvg_meta_insert_tuple(states, tuple);
	*at = just_stored(tuple->t_self, state, deleted);
	heap_freetuple(tuple);
	table_close(states, NoLock);
	note_indexed(key, &at->tid);
	return alone;
}

bool
cvg_single_add(const CvgStateKey *key, CvgSlice state, CvgStoredState *at)
{
	return insert_single(key, state, false, true, at);
}

bool
cvg_single_put(const CvgStateKey *key, CvgStoredState *at, CvgSlice state, bool deleted)
{
	ItemPointerData tid = at->tid;
	Relation	states;
	HeapTuple	tuple;
	bool		indexed = true;
	bool		done;

	Assert(!deleted || state.len == 0);
	if (!ItemPointerIsValid(&tid))
	{
		(void) insert_single(key, state, deleted, false, at);
		return true;
	}
	states = table_open(cvg_singles_table(), RowExclusiveLock);
	tuple = form_single(states, key->relid, key->keyhash, key->bytes, state, deleted);
	prepare_change(at);
	done = cvg_meta_try_update(states, &tid, tuple, &indexed) == TM_Ok;
	table_close(states, NoLock);
	if (indexed)
		note_indexed(key, &tid);
	if (done)
		*at = just_stored(tid, state, deleted);
	return done;
}

bool
cvg_single_delete(const CvgStoredState *at)
{
	Relation	states = table_open(cvg_singles_table(), RowExclusiveLock);
	ItemPointerData tid = at->tid;
	TM_FailureData failure;
	TM_Result	result;

	Assert(ItemPointerIsValid(&tid));
	prepare_change(at);
	result = cvg_heap_delete(states, &tid, GetCurrentCommandId(true), &failure);
	table_close(states, NoLock);
	return result == TM_Ok;
}

void
cvg_singles_insert(Oid relid, const CvgPackRow *rows, int n)
{
	Relation	states = table_open(cvg_singles_table(), RowExclusiveLock);
	HeapTuple	tuples[INSERTED_AT_ONCE];

	for (int count; n > 0; rows += count, n -= count)
	{
		count = Min(n, INSERTED_AT_ONCE);
		for (int i = 0; i < count; i++)
			tuples[i] = form_single(states, relid, rows[i].keyhash, cvg_pack_row_key(&rows[i]),
								   cvg_pack_row_state(&rows[i]), rows[i].state_len == 0);
		cvg_meta_insert_tuples(states, tuples, count);
		for (int i = 0; i < count; i++)
		{
			cvg_state_filter_add(relid, rows[i].keyhash);
			cvg_hint_note(CVG_HINTED_STATE, relid, rows[i].keyhash, &tuples[i]->t_self);
			heap_freetuple(tuples[i]);
		}
	}
	cvg_state_changed(relid, CVG_SINGLE_STATES);
	table_close(states, NoLock);
}

/* ----------------------------------------------------------------
 *		Building the filter
 * ----------------------------------------------------------------
 */

/*
 * Add the key of a single to the filter, increment the int64 at "count", and let the scan continue.
 */
static bool
add_to_filter(HeapTuple tuple, TupleDesc desc, void *count)
{
	bool		isnull;

	cvg_state_filter_add(DatumGetObjectId(heap_getattr(tuple, STATE_RELID, desc, &isnull)),
						 DatumGetInt64(heap_getattr(tuple, STATE_KEYHASH, desc, &isnull)));
	(*(int64 *) count)++;
	return true;
}

/* Open converge.states for a build of the filter. */
static Relation
open_for_filter(int table)
{
	return table_open(cvg_singles_table(), AccessShareLock);
}

/* Add the singles in a block to the filter, including uncommitted ones, and return their number. */
static int64
add_block_to_filter(CvgDb *db, Relation states, BlockNumber block, BufferAccessStrategy strategy)
{
	SnapshotData dirty;
	int64		count = 0;

	InitDirtySnapshot(dirty);
	cvg_meta_read_block(states, block, strategy, &dirty, add_to_filter, &count);
	return count;
}

void
cvg_singles_tend_filter(CvgDb *db)
{
	static CvgFilterBuild build = {CVG_FILTER_SINGLES, 1, open_for_filter, add_block_to_filter};

	cvg_key_filter_tend(db, &build);
}

/* ----------------------------------------------------------------
 *		Relations
 * ----------------------------------------------------------------
 */

bool
cvg_singles_each(Oid relid, int64 from, Snapshot snapshot, CvgSingleFn fn, void *arg)
{
	Relation	states = table_open(cvg_singles_table(), AccessShareLock);
	TupleDesc	desc = RelationGetDescr(states);
	TupleTableSlot *slot = table_slot_create(states, NULL);
	Snapshot	used = RegisterSnapshot(snapshot != NULL ? snapshot : GetLatestSnapshot());
	IndexScanDesc scan = scan_from(states, used, relid, from, false);
	MemoryContext mcxt = AllocSetContextCreate(CurrentMemoryContext, "pg_converge row state",
											   ALLOCSET_SMALL_SIZES);
	bool		go_on = true;

	while (go_on && index_getnext_slot(scan, ForwardScanDirection, slot))
	{
		HeapTuple	tuple = ExecFetchSlotHeapTuple(slot, false, NULL);
		MemoryContext old = MemoryContextSwitchTo(mcxt);
		bool		isnull;
		CvgSingle	single = {tuple->t_self, HeapTupleHeaderGetXmin(tuple->t_data),
							  DatumGetInt64(heap_getattr(tuple, STATE_KEYHASH, desc, &isnull)),
							  get_bytes(tuple, STATE_KEY, desc, false),
							  get_bytes(tuple, STATE_STATE, desc, false), is_deleted(tuple, desc)};

		CHECK_FOR_INTERRUPTS();
		go_on = single.key.len == 0 || fn(&single, arg);
		MemoryContextSwitchTo(old);
		MemoryContextReset(mcxt);
	}
	MemoryContextDelete(mcxt);
	ExecDropSingleTupleTableSlot(slot);
	end_scan(scan);
	UnregisterSnapshot(used);
	table_close(states, AccessShareLock);
	return go_on;
}

void
cvg_singles_hash_again(CvgRel *rel)
{
	MemoryContext mcxt = AllocSetContextCreate(CurrentMemoryContext, "pg_converge key of a row",
											   ALLOCSET_SMALL_SIZES);

	cvg_foreach_row(rows, CVG_T_STATES, rel->relid, RowExclusiveLock)
	{
		MemoryContext old = MemoryContextSwitchTo(mcxt);
		CvgSlice	key = get_bytes(rows.tuple, STATE_KEY, RelationGetDescr(rows.rel), false);
		int64		stored = DatumGetInt64(cvg_rows_get(&rows, STATE_KEYHASH));
		int64		hash;
		bool		wrong = key.len > 0 && cvg_key_hash_again(rel, key, &hash) && hash != stored;

		CHECK_FOR_INTERRUPTS();
		if (wrong)
			cvg_rows_set(&rows, STATE_KEYHASH, Int64GetDatum(hash));
		cvg_state_filter_add(rel->relid, wrong ? hash : stored);
		MemoryContextSwitchTo(old);
		MemoryContextReset(mcxt);
	}
	MemoryContextDelete(mcxt);
	cvg_state_changed(rel->relid, CVG_SINGLE_STATES);
}

void
cvg_singles_delete_all(Oid relid)
{
	cvg_rows_delete_all(CVG_T_STATES, relid);
}

Oid
cvg_singles_next_relid(Oid after)
{
	return cvg_rows_next_relid(CVG_T_STATES, after);
}

void
cvg_singles_hide(void)
{
	(void) cvg_sql("REVOKE SELECT ON converge.states FROM PUBLIC", "");
}

bool
cvg_singles_any_new(Oid relid)
{
	return cvg_trusted_sql("SELECT FROM converge.states s "
						   "WHERE s.key OPERATOR(pg_catalog.<>) '' AND s.state IS NULL "
						   "AND NOT s.deleted AND (s.relid OPERATOR(pg_catalog.=) $1 "
						   "OR s.relid OPERATOR(pg_catalog.=) ANY (SELECT relid "
						   "FROM pg_catalog.pg_partition_tree($1))) LIMIT 1", "o", relid) > 0;
}

/* The condition that a relation is gone, or does not keep its states here. */
#define HAS_NO_STATES(relid) \
	"NOT (EXISTS (SELECT FROM pg_class c WHERE c.oid = " relid \
	") AND EXISTS (SELECT FROM converge.states d" \
	" WHERE d.relid::oid = " relid " AND d.keyhash = int8 '-9223372036854775808' AND d.key = ''))"

void
cvg_singles_drop_leftovers(int max)
{
	/* a relation may start keeping its states here at any moment, so the DELETE checks again */
	if (cvg_sql("WITH RECURSIVE t AS ((SELECT relid::oid FROM converge.states "
				"ORDER BY relid::oid LIMIT 1) UNION ALL SELECT (SELECT s.relid::oid "
				"FROM converge.states s WHERE s.relid::oid > t.relid "
				"ORDER BY s.relid::oid LIMIT 1) FROM t WHERE t.relid IS NOT NULL) SELECT relid "
				"FROM t WHERE relid IS NOT NULL AND " HAS_NO_STATES("t.relid") " LIMIT 1", "") > 0)
		(void) cvg_sql("DELETE FROM converge.states WHERE ctid = ANY (ARRAY(SELECT ctid "
					   "FROM converge.states WHERE relid::oid = $1 AND " HAS_NO_STATES(
						   "$1") " LIMIT $2))",
					   "oi", (Oid) cvg_sql_int64(0, 1), max);
}
