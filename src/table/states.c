/*-------------------------------------------------------------------------
 *
 * states.c
 *	  Row states that are kept outside their table, in converge.states.
 *
 * A table need not have the column _converge.  Then each of its rows has an entry
 * here, found by relation and key like a tombstone; partitions have their own.
 * The entry with the empty key marks the relation as keeping its states here.  It
 * holds the state of all rows without an entry: those that existed when the table
 * was replicated.
 *
 * Concurrency.  A transaction that writes an entry has written or locked the row,
 * so entries need no locks of their own, and SnapshotSelf finds the latest one.  A
 * transaction that has only read a row may get the entry of a later version; it
 * notices when it writes, because the row has changed.  Callers that need both as
 * of one moment pass a snapshot.
 *
 * Updates of an entry are HOT where the page has room, since no indexed column
 * changes.  The place of an entry is usually remembered (rowhints.c).
 *
 * Leftovers.  Entries of a relation without the empty key belong to nobody, and the
 * manager deletes them gradually, so dropping a large table is quick.
 *
 * Dumps.  pg_dump includes this table, with relations by name.  Loaded rows pass a
 * trigger, which our own writes bypass.  It discards entries for a table that is
 * replicated, whose rows have their states, and for one that was left out.  Key hashes
 * are recomputed when the table is written or replicated, since only then is its key known.
 *
 * Crash.  Entries are written by the transaction that writes the table.
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include "access/htup_details.h"
#include "access/stratnum.h"
#include "access/table.h"
#include "access/xact.h"
#include "backend/varlena.h"
#include "catalog/meta.h"
#include "catalog/replicated.h"
#include "catalog/sql.h"
#include "storage/lmgr.h"
#include "table/rowhints.h"
#include "table/states.h"
#include "utils/fmgroids.h"
#include "utils/snapmgr.h"

/* The columns, in an order that needs no padding. */
enum
{
	STATE_KEYHASH = 1,
	STATE_RELID,
	STATE_KEY,
	STATE_STATE
};

/* The entry with the empty key is the first of its relation. */
#define DEFAULT_KEYHASH		PG_INT64_MIN

static CvgSlice
get_bytes(HeapTuple tuple, AttrNumber attnum, TupleDesc desc, bool copy)
{
	bool		isnull;
	Datum		value = heap_getattr(tuple, attnum, desc, &isnull);

	if (isnull)
		return cvg_slice(NULL, 0);
	return copy ? cvg_datum_slice_copy(value) : cvg_datum_slice(value);
}

/* What is looked for: the entry of a relation and a key.  rel is not needed for the empty one. */
typedef struct Wanted
{
	Oid			relid;
	int64		keyhash;
	CvgRel	   *rel;
	const CvgKey *key;
} Wanted;

/* Take a row with the right relation and hash if its key is equal, by the key's own operators. */
static bool
take_entry(const Wanted *wanted, HeapTuple tuple, TupleDesc desc, CvgStateEntry *entry)
{
	CvgSlice	key = get_bytes(tuple, STATE_KEY, desc, false);

	if (!cvg_slice_eq(key, wanted->key->bytes) &&
		(key.len == 0 || wanted->key->bytes.len == 0 ||
		 !cvg_rel_key_matches(wanted->rel, key, wanted->key->values)))
		return false;
	entry->exists = true;
	entry->tid = tuple->t_self;
	entry->state = get_bytes(tuple, STATE_STATE, desc, true);
	entry->ours = TransactionIdIsCurrentTransactionId(HeapTupleHeaderGetXmin(tuple->t_data));
	entry->command = entry->ours ? HeapTupleHeaderGetCmin(tuple->t_data) : InvalidCommandId;
	return true;
}

/* Look at the hinted places, as the index would; see rowhints.c. */
static bool
find_by_hints(Relation states, const Wanted *wanted, CvgStateEntry *entry)
{
	static Size length = BLCKSZ;	/* of the last one */
	TupleDesc	desc = RelationGetDescr(states);
	ItemPointerData places[CVG_MAX_HINTS];
	int			n = cvg_hints_find(CVG_HINTED_STATE, wanted->relid, wanted->keyhash, places);
	bool		found = false;

	for (int i = 0; i < n && !found; i++)
	{
		HeapTupleData tuple;
		bool		isnull;
		Buffer		buffer = cvg_hint_follow(states, places[i], SnapshotSelf, 2 * MAXALIGN(length),
											 &tuple);

		if (!BufferIsValid(buffer))
			continue;
		length = tuple.t_len;
		found = DatumGetObjectId(heap_getattr(&tuple, STATE_RELID, desc, &isnull)) ==
				wanted->relid &&
			DatumGetInt64(heap_getattr(&tuple, STATE_KEYHASH, desc, &isnull)) == wanted->keyhash &&
			take_entry(wanted, &tuple, desc, entry);
		ReleaseBuffer(buffer);
		if (found && i > 0)
			cvg_hint_note(CVG_HINTED_STATE, wanted->relid, wanted->keyhash, &places[i]);
	}
	return found;
}

static bool
find_by_index(Relation states, const Wanted *wanted, Snapshot snapshot, CvgStateEntry *entry)
{
	static Size length = BLCKSZ;	/* of the last one */
	Relation	index = index_open(cvg_index_oid(CVG_T_STATES), AccessShareLock);
	TupleTableSlot *slot = table_slot_create(states, NULL);
	ScanKeyData keys[2];
	IndexScanDesc scan;
	bool		found = false;

	/* by columns of the index */
	ScanKeyInit(&keys[0], 1, BTEqualStrategyNumber, F_OIDEQ, ObjectIdGetDatum(wanted->relid));
	ScanKeyInit(&keys[1], 2, BTEqualStrategyNumber, F_INT8EQ, Int64GetDatum(wanted->keyhash));
	scan = cvg_index_beginscan(states, index, snapshot, NULL, 2, 0);
	index_rescan(scan, keys, 2, NULL, 0);
	while (!found && index_getnext_tid(scan, ForwardScanDirection) != NULL)
	{
		ItemPointerData place = scan->xs_heaptid;

		cvg_prune_if_full(scan, length);
		if (!index_fetch_heap(scan, slot))
			continue;
		length = cvg_fetched_length(slot);
		found = take_entry(wanted, ExecFetchSlotHeapTuple(slot, false, NULL),
						   RelationGetDescr(states), entry);
		if (found && snapshot == SnapshotSelf)
			cvg_hint_note(CVG_HINTED_STATE, wanted->relid, wanted->keyhash, &place);
	}
	ExecDropSingleTupleTableSlot(slot);
	index_endscan(scan);
	index_close(index, AccessShareLock);
	return found;
}

/* Look for an entry.  A writer's lock on the table is kept. */
static bool
find_entry(const Wanted *wanted, Snapshot snapshot, LOCKMODE lockmode, CvgStateEntry *entry)
{
	Relation	states = table_open(cvg_table_oid(CVG_T_STATES), lockmode);
	bool		found;

	ItemPointerSetInvalid(&entry->tid);
	entry->exists = entry->ours = false;
	found = snapshot != NULL ? find_by_index(states, wanted, snapshot, entry) :
							   (find_by_hints(states, wanted, entry) ||
								find_by_index(states, wanted, SnapshotSelf, entry));
	table_close(states, lockmode == AccessShareLock ? lockmode : NoLock);
	return found;
}

/* Update the entry at tid, or insert one if tid is invalid. */
static void
put_entry(Oid relid, int64 keyhash, CvgSlice key, CvgSlice state, ItemPointer tid)
{
	Relation	states = table_open(cvg_table_oid(CVG_T_STATES), RowExclusiveLock);
	Datum		values[] = {Int64GetDatum(keyhash), ObjectIdGetDatum(relid), cvg_varlena_copy(key),
							cvg_varlena_copy(state)};
	bool		nulls[] = {false, false, false, state.len == 0};
	HeapTuple	tuple = cvg_meta_form_tuple(states, values, nulls, lengthof(values));

	if (ItemPointerIsValid(tid))
		cvg_meta_update_tuple(states, tid, tuple);
	else
		cvg_meta_insert_tuple(states, tuple);
	*tid = tuple->t_self;
	if (!HeapTupleIsHeapOnly(tuple))
		cvg_hint_note(CVG_HINTED_STATE, relid, keyhash, tid);
	heap_freetuple(tuple);
	pfree(DatumGetPointer(values[STATE_KEY - 1]));
	pfree(DatumGetPointer(values[STATE_STATE - 1]));
	table_close(states, NoLock);
}

/*
 * A command cannot change what it has written itself.  A new one for each row would take memory,
 * for combo command ids.
 */
static void
prepare_change(const CvgStateEntry *entry)
{
	if (entry->ours && entry->command >= GetCurrentCommandId(false))
		CommandCounterIncrement();
}

static TM_Result
delete_entry(CvgStateEntry *entry)
{
	Relation	states = table_open(cvg_table_oid(CVG_T_STATES), RowExclusiveLock);
	TM_FailureData tmfd;
	TM_Result	result;

	prepare_change(entry);
	result = cvg_heap_delete(states, &entry->tid, GetCurrentCommandId(true), &tmfd);
	table_close(states, NoLock);
	ItemPointerSetInvalid(&entry->tid);
	entry->exists = entry->ours = false;
	return result;
}

/* ----------------------------------------------------------------
 *		Tables
 * ----------------------------------------------------------------
 */

static bool
find_default(Oid relid, CvgStateEntry *entry)
{
	CvgKey		key = {.bytes = {NULL, 0}};
	Wanted		wanted = {relid, DEFAULT_KEYHASH, NULL, &key};

	return cvg_states_exist() && find_entry(&wanted, NULL, AccessShareLock, entry);
}

bool
cvg_states_outside(Oid relid, CvgSlice *first)
{
	CvgStateEntry entry;
	bool		found = find_default(relid, &entry);

	if (found && first != NULL)
		*first = entry.state;
	return found;
}

void
cvg_states_begin(Oid relid, CvgSlice first)
{
	ItemPointerData tid;

	/* entries may be left from an earlier time */
	cvg_rows_delete_all(CVG_T_STATES, relid);
	ItemPointerSetInvalid(&tid);
	put_entry(relid, DEFAULT_KEYHASH, cvg_slice(NULL, 0), first, &tid);
	CommandCounterIncrement();
}

/*
 * A write to a restored table that is not replicated also calls this, and several may do so at
 * once.
 */
void
cvg_states_end(Oid relid)
{
	CvgStateEntry entry;

	if (!find_default(relid, &entry))
		return;
	(void) delete_entry(&entry);
	CommandCounterIncrement();
}

void
cvg_states_clear(Oid relid)
{
	if (cvg_states_outside(relid, NULL))
		cvg_states_begin(relid, cvg_slice(NULL, 0));
}

void
cvg_states_each(Oid relid, CvgStateFn fn, void *arg)
{
	cvg_foreach_row(rows, CVG_T_STATES, relid, AccessShareLock)
	{
		Datum		state = cvg_rows_get(&rows, STATE_STATE);

		CHECK_FOR_INTERRUPTS();
		if (state != (Datum) 0)
			fn(state, arg);
	}
}

bool
cvg_states_any(Oid relid, Snapshot snapshot)
{
	ScanKeyData key;
	CvgRows		rows;
	bool		any = false;

	ScanKeyInit(&key, STATE_RELID, BTEqualStrategyNumber, F_OIDEQ, ObjectIdGetDatum(relid));
	cvg_rows_scan(&rows, CVG_T_STATES, snapshot, 1, &key, AccessShareLock);
	while (!any && cvg_rows_next(&rows))
		any = get_bytes(rows.tuple, STATE_KEY, RelationGetDescr(rows.rel), false).len > 0;
	cvg_rows_end(&rows);
	return any;
}

/* Does the first entry have the right hash for its key?  With "mend", correct all entries. */
static bool
look_at_hashes(CvgRel *rel, bool mend)
{
	MemoryContext mcxt = AllocSetContextCreate(CurrentMemoryContext, "pg_converge key of a row",
											   ALLOCSET_SMALL_SIZES);
	CvgRows		rows;
	bool		known = false;
	bool		right = true;

	cvg_rows_begin(&rows, CVG_T_STATES, rel->relid, RowExclusiveLock);
	while ((mend || !known) && cvg_rows_next(&rows))
	{
		MemoryContext old = MemoryContextSwitchTo(mcxt);
		CvgSlice	key = get_bytes(rows.tuple, STATE_KEY, RelationGetDescr(rows.rel), false);
		int64		hash;

		CHECK_FOR_INTERRUPTS();
		known = key.len > 0 && cvg_key_hash_again(rel, key, &hash);
		right = !known || hash == DatumGetInt64(cvg_rows_get(&rows, STATE_KEYHASH));
		MemoryContextSwitchTo(old);
		if (mend && !right)
			cvg_rows_set(&rows, STATE_KEYHASH, Int64GetDatum(hash));
		MemoryContextReset(mcxt);
	}
	cvg_rows_end(&rows);
	MemoryContextDelete(mcxt);
	return right;
}

void
cvg_states_hash_again(CvgRel *rel, bool all)
{
	int			nest;

	if (rel->state_attnum != 0)
		return;
	nest = cvg_codec_enter();
	if (all || !look_at_hashes(rel, false))
	{
		LockRelationOid(rel->relid, ShareUpdateExclusiveLock);	/* one session does it */
		(void) look_at_hashes(rel, true);
		CommandCounterIncrement();
	}
	cvg_codec_leave(nest);
}

/* ----------------------------------------------------------------
 *		The whole table
 * ----------------------------------------------------------------
 */

bool
cvg_states_exist(void)
{
	return cvg_table_exists(CVG_T_STATES);
}

Oid
cvg_states_table(void)
{
	return cvg_table_oid(CVG_T_STATES);
}

Oid
cvg_states_index(void)
{
	return cvg_index_oid(CVG_T_STATES);
}

bool
cvg_states_public(void)
{
	return pg_class_aclcheck(cvg_table_oid(CVG_T_STATES), ACL_ID_PUBLIC, ACL_SELECT) == ACLCHECK_OK;
}

void
cvg_states_hide(void)
{
	(void) cvg_sql("REVOKE SELECT ON converge.states FROM PUBLIC", "");
}

void
cvg_states_replace(Oid relid)
{
	(void) cvg_sql("DELETE FROM converge.states WHERE relid = $1 AND key <> ''", "o", relid);
	(void) cvg_sql("UPDATE converge.states SET state = NULL WHERE relid = $1", "o", relid);
}

bool
cvg_states_any_new(Oid relid)
{
	return cvg_trusted_sql("SELECT FROM converge.states s "
						   "WHERE s.key OPERATOR(pg_catalog.<>) '' AND s.state IS NULL "
						   "AND (s.relid OPERATOR(pg_catalog.=) $1 "
						   "OR s.relid OPERATOR(pg_catalog.=) ANY (SELECT relid "
						   "FROM pg_catalog.pg_partition_tree($1))) LIMIT 1", "o", relid) > 0;
}

/* The condition that a relation is gone, or does not keep its states here. */
#define HAS_NO_STATES(relid) \
	"NOT (EXISTS (SELECT FROM pg_class c WHERE c.oid = " relid \
	") AND EXISTS (SELECT FROM converge.states d" \
	" WHERE d.relid::oid = " relid " AND d.keyhash = int8 '-9223372036854775808' AND d.key = ''))"

/* A relation may start keeping its states here at any moment, so the DELETE checks again. */
void
cvg_states_drop_left(int max)
{
	if (cvg_states_exist() &&
		cvg_sql("WITH RECURSIVE t AS ((SELECT relid::oid FROM converge.states "
				"ORDER BY relid::oid LIMIT 1) UNION ALL SELECT (SELECT s.relid::oid "
				"FROM converge.states s WHERE s.relid::oid > t.relid "
				"ORDER BY s.relid::oid LIMIT 1) FROM t WHERE t.relid IS NOT NULL) SELECT relid "
				"FROM t WHERE relid IS NOT NULL AND " HAS_NO_STATES("t.relid") " LIMIT 1", "") > 0)
		(void) cvg_sql("DELETE FROM converge.states WHERE ctid = ANY (ARRAY(SELECT ctid "
					   "FROM converge.states WHERE relid::oid = $1 AND " HAS_NO_STATES(
						   "$1") " LIMIT $2))",
					   "oi", (Oid) cvg_sql_int64(0, 1), max);
}

/* ----------------------------------------------------------------
 *		Rows
 * ----------------------------------------------------------------
 */

void
cvg_state_find(CvgRel *rel, const CvgKey *key, Snapshot snapshot, CvgStateEntry *entry)
{
	Wanted		wanted = {rel->relid, cvg_key_hash(rel, key), rel, key};
	bool		reads = snapshot != NULL || XactReadOnly;

	/* a caller without a snapshot usually writes next, so take the writer's lock at once */
	if (!find_entry(&wanted, snapshot, reads ? AccessShareLock : RowExclusiveLock, entry))
		entry->state = rel->first_state;
}

void
cvg_state_write(CvgRel *rel, const CvgKey *key, CvgStateEntry *entry, CvgSlice state)
{
	prepare_change(entry);
	put_entry(rel->relid, cvg_key_hash(rel, key), key->bytes, state, &entry->tid);
	entry->state = state;
	entry->exists = entry->ours = true;
	entry->command = GetCurrentCommandId(false);
}

void
cvg_states_write_rows(CvgRel *rel, TupleTableSlot **slots, const CvgSlice *states, int n)
{
	int			nest = cvg_rel_codec_enter(rel);

	for (int i = 0; i < n; i++)
	{
		CvgStateEntry entry;
		CvgKey		key;

		cvg_key_of_row(rel, slots[i], cvg_slice(NULL, 0), &key);
		cvg_state_find(rel, &key, NULL, &entry);
		if (entry.exists || !cvg_slice_eq(states[i], rel->first_state))
			cvg_state_write(rel, &key, &entry, states[i]);
	}
	cvg_codec_leave(nest);
}

void
cvg_state_delete(CvgRel *rel, const CvgKey *key, CvgStateEntry *entry)
{
	TM_Result	result = ItemPointerIsValid(&entry->tid) ? delete_entry(entry) : TM_Ok;

	if (result != TM_Ok)
		elog(ERROR, "unexpected result %d of deleting a row state", (int) result);
}

/* A dump revokes the privilege after its rows, or not at all. */
static void
hide_loaded_keys(void)
{
	CvgTrusted	caller = cvg_trusted_begin();

	cvg_pin_setting(&caller.nest, false, "converge.replicate_ddl", "off");
	cvg_states_hide();
	cvg_trusted_end(&caller);
}

CVG_FUNCTION(load_state)
{
	TriggerData *trigdata = (TriggerData *) fcinfo->context;
	bool		isnull;
	Oid			relid;

	if (!CALLED_AS_TRIGGER(fcinfo) || !TRIGGER_FIRED_BEFORE(trigdata->tg_event) ||
		!TRIGGER_FIRED_BY_INSERT(trigdata->tg_event))
		ereport(ERROR,
				(errcode(ERRCODE_E_R_I_E_TRIGGER_PROTOCOL_VIOLATED),
				 errmsg("converge.load_state() can only be called as a BEFORE INSERT trigger")));
	if (cvg_states_public())
		hide_loaded_keys();
	relid = DatumGetObjectId(heap_getattr(trigdata->tg_trigtuple, STATE_RELID,
										  RelationGetDescr(trigdata->tg_relation), &isnull));
	return PointerGetDatum(OidIsValid(relid) && !OidIsValid(cvg_registered_root(relid)) ?
						   trigdata->tg_trigtuple : NULL);
}
