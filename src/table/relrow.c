/*-------------------------------------------------------------------------
 *
 * relrow.c
 *	  Rows of replicated tables: their states and images, and scans of whole tables.
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include "access/heapam_xlog.h"
#include "access/table.h"
#include "access/xact.h"
#include "access/xloginsert.h"
#include "catalog/catalog.h"
#include "catalog/descriptors.h"
#include "catalog/history.h"
#include "commands/tablecmds.h"
#include "pgstat.h"
#include "storage/predicate.h"
#include "table/invalid_value.h"
#include "table/relrow.h"
#include "utils/lsyscache.h"
#include "utils/snapmgr.h"
#include "varlena.h"

CvgSlice
cvg_rel_move_units(const CvgRel *rel, CvgSlice state, const CvgUnitMove *moves, int n)
{
	CvgBuf		out;
	bool		moved;

	if (likely(n == 0) || state.len == 0)
		return state;
	cvg_buf_init(&out);
	if (cvg_rowstate_move_units(state, moves, n, &moved, &out) != CVG_OK)
		ereport(ERROR,
				(errcode(ERRCODE_DATA_CORRUPTED),
				 errmsg("metadata of a row of table \"%s\" is damaged", get_rel_name(rel->relid))));
	return moved ? cvg_buf_slice(&out) : state;
}

CvgSlice
cvg_rel_present_state(const CvgRel *rel, CvgSlice state)
{
	return cvg_rel_move_units(rel, state, rel->moves, rel->nmoves);
}

void
cvg_rel_find_entry(CvgRel *rel, const CvgKey *key, Snapshot snapshot, CvgStateEntry *entry)
{
	cvg_state_find(rel, key, snapshot, entry);
	entry->state = cvg_rel_move_units(rel, entry->state, rel->moves, rel->nlive);
}

CvgSlice
cvg_rel_state_as_of(CvgRel *rel, TupleTableSlot *slot, Snapshot snapshot)
{
	CvgStateEntry entry;
	CvgKey		key;
	bool		isnull;
	Datum		value;

	if (rel->state_attnum == 0)
	{
		cvg_key_of_row(rel, slot, cvg_slice(NULL, 0), &key);
		cvg_rel_find_entry(rel, &key, snapshot, &entry);
		return entry.state;
	}
	value = slot_getattr(slot, rel->state_attnum, &isnull);
	if (isnull)
		return cvg_slice(NULL, 0);
	return cvg_rel_move_units(rel, cvg_datum_slice(value), rel->moves, rel->nlive);
}

CvgSlice
cvg_rel_state(CvgRel *rel, TupleTableSlot *slot)
{
	return cvg_rel_state_as_of(rel, slot, NULL);
}

void
cvg_rel_set_state(const CvgRel *rel, TupleTableSlot *slot, Datum state)
{
	if (rel->state_attnum == 0)
		return;
	slot->tts_values[rel->state_attnum - 1] = state;
	slot->tts_isnull[rel->state_attnum - 1] = false;
}

/* Make room for the state, one derived value, and "more" others. */
static void
init_replaced(CvgReplaced *replaced, int more)
{
	int			max = 2 + more;

	replaced->n = 0;
	replaced->attnums = palloc(max * sizeof(int));
	replaced->values = palloc(max * sizeof(Datum));
	replaced->nulls = palloc(max * sizeof(bool));
}

void
cvg_replaced_init(CvgReplaced *replaced, CvgRel *rel)
{
	init_replaced(replaced, rel->desc->merges || rel->has_strategies ? rel->desc->ncolumns : 0);
}

void
cvg_replaced_init_all(CvgReplaced *replaced, CvgRel *rel)
{
	init_replaced(replaced, rel->desc->ncolumns);
}

void
cvg_replaced_add(CvgReplaced *replaced, AttrNumber attnum, Datum value, bool isnull)
{
	replaced->attnums[replaced->n] = attnum;
	replaced->values[replaced->n] = value;
	replaced->nulls[replaced->n] = isnull;
	replaced->n++;
}

void
cvg_replaced_state(CvgReplaced *replaced, AttrNumber state_attnum, CvgSlice state)
{
	cvg_replaced_add(replaced, state_attnum, cvg_varlena_copy(state), false);
}

void
cvg_rel_put_image(CvgRel *rel, TupleTableSlot *slot, const CvgInvalid *invalid, CvgBuf *out)
{
	const CvgDescriptor *desc = rel->desc;
	int			n = 0;

	for (int i = 0; i < desc->ncolumns; i++)
		n += (desc->columns[i].flags & CVG_COL_GENERATED) ? 0 : 1;
	cvg_image_start(out, desc->hash, n);
	for (int i = 0; i < desc->ncolumns; i++)
	{
		const CvgInvalid *it = cvg_invalid_of(invalid, i);
		bool		isnull;
		Datum		value;

		if (desc->columns[i].flags & CVG_COL_GENERATED)
			continue;
		cvg_put_varint(out, i);
		if (it != NULL)
		{
			cvg_put_value(out, it->value.kind, it->value.bytes.data, it->value.bytes.len);
			continue;
		}
		value = slot_getattr(slot, rel->columns[i].attnum, &isnull);
		cvg_codec_put(&rel->columns[i].codec, value, isnull, out);
	}
}

bool
cvg_rel_scan(CvgRel *rel, Relation relation, Snapshot snapshot, CvgRowFn fn, void *arg)
{
	TupleTableSlot *slot = table_slot_create(relation, NULL);
	TableScanDesc scan = cvg_table_beginscan(relation, snapshot);
	MemoryContext context = AllocSetContextCreate(CurrentMemoryContext, "pg_converge row of a table", ALLOCSET_DEFAULT_SIZES);
	bool		go_on = true;

	while (go_on && table_scan_getnextslot(scan, ForwardScanDirection, slot))
	{
		MemoryContext old = MemoryContextSwitchTo(context);

		CHECK_FOR_INTERRUPTS();
		go_on = fn(rel, slot, arg);
		MemoryContextSwitchTo(old);
		MemoryContextReset(context);
	}
	MemoryContextDelete(context);
	table_endscan(scan);
	ExecDropSingleTupleTableSlot(slot);
	return go_on;
}

bool
cvg_rel_each_row(CvgRel *rel, Relation relation, CvgRowFn fn, void *arg)
{
	Snapshot	snapshot = RegisterSnapshot(GetLatestSnapshot());
	CvgAsOwner	outer = cvg_as_owner_begin(relation->rd_rel->relowner);
	int			nestlevel = cvg_codec_enter();
	bool		all = cvg_rel_scan(rel, relation, snapshot, fn, arg);

	cvg_codec_leave(nestlevel);
	cvg_as_owner_end(&outer);
	UnregisterSnapshot(snapshot);
	return all;
}

/* ----------------------------------------------------------------
 *		Columns of earlier definitions
 *
 * Tombstones, quarantined rows and row states outlive migrations.  The name that a column has in them
 * may belong to another column by now, so it is followed through the history of the table.
 * ----------------------------------------------------------------
 */

/* The last answer is kept, since rows that were deleted together often come back together. */
static struct
{
	Oid			rootid;
	uint64		present;
	uint64		earlier;
	int16		column[CVG_MAX_COLUMNS];	/* present, by earlier column; -1: dropped */
}			followed;

static void
follow(const CvgRel *rel, const CvgDescriptor *earlier)
{
	const CvgPastColumn **then = palloc0(sizeof(CvgPastColumn *) * (earlier->ncolumns + 1));
	int			npast;
	CvgPastColumn *past = cvg_history_columns(rel->rootid, &npast);

	followed.rootid = InvalidOid;
	if (npast > 0)
		cvg_past_find(past, npast, earlier, then);
	for (int i = 0; i < earlier->ncolumns; i++)
	{
		char	   *name = then[i] != NULL ? get_attname(rel->rootid, then[i]->attnum, true) : NULL;

		followed.column[i] = cvg_descriptor_column(rel->desc, name != NULL ? cvg_slice_cstring(name) : earlier->columns[i].name);
	}
	followed.present = rel->desc->hash;
	followed.earlier = earlier->hash;
	followed.rootid = rel->rootid;
}

const CvgValue *
cvg_earlier_value(const CvgRel *rel, int column, const CvgImage *image)
{
	bool		same = image->hash == rel->desc->hash;
	const CvgDescriptor *earlier = same ? rel->desc : cvg_descriptor_lookup(image->hash);

	if (earlier == NULL)
		return NULL;
	if (!same && (followed.rootid != rel->rootid || followed.present != rel->desc->hash || followed.earlier != earlier->hash))
		follow(rel, earlier);
	for (int i = 0; i < image->ncolumns && image->cols[i] < earlier->ncolumns; i++)
	{
		int			then = image->cols[i];

		if ((same ? then : followed.column[then]) == column)
			return cvg_slice_eq(earlier->columns[then].type_name, rel->desc->columns[column].type_name) ? &image->values[i] : NULL;
	}
	return NULL;
}

/* The present unit of a column, by its number in the root; 0 if it is dropped or has none. */
static uint32
present_unit(const CvgRel *rel, AttrNumber attnum)
{
	char	   *name = get_attname(rel->rootid, attnum, true);
	int			i = name != NULL ? cvg_descriptor_column(rel->desc, cvg_slice_cstring(name)) : -1;

	return i >= 0 ? rel->desc->columns[i].unit : 0;
}

/*
 * Since when the unit has had its present column; 0 if it has none.  Earlier writes to it belong to
 * another column of the same name.
 */
static CvgStamp
unit_since(const CvgRel *rel, uint32 unit, const CvgPastColumn *past, int npast)
{
	CvgStamp	since = 0;

	for (int i = 0; i < npast; i++)
	{
		if (past[i].unit == unit && present_unit(rel, past[i].attnum) == unit &&
			(since == 0 || past[i].since < since))
			since = past[i].since;
	}
	return since;
}

/* Is there a move from this unit: to that one, or to any if "to" is NULL? */
static bool
has_move(const CvgUnitMove *moves, int n, uint32 from, const uint32 *to)
{
	for (int i = 0; i < n; i++)
	{
		if (moves[i].from == from && (to == NULL || moves[i].to == *to))
			return true;
	}
	return false;
}

bool
cvg_earlier_unit(const CvgRel *rel, int column, uint32 unit)
{
	uint32		present = rel->desc->columns[column].unit;

	return unit == present || has_move(rel->moves, rel->nmoves, unit, &present);
}

static int
by_before(const void *a, const void *b)
{
	return (((const CvgUnitMove *) a)->before != 0) - (((const CvgUnitMove *) b)->before != 0);
}

CvgUnitMove *
cvg_history_moves(const CvgRel *rel, int *n)
{
	int			npast;
	CvgPastColumn *past = cvg_history_columns(rel->rootid, &npast);
	CvgUnitMove *moves = palloc(sizeof(CvgUnitMove) * npast);
	int			found = 0;

	for (int i = 0; i < npast; i++)
	{
		CvgUnitMove move = {past[i].unit, present_unit(rel, past[i].attnum), 0};

		if (move.from == 0 || move.from == move.to)
			continue;
		move.before = unit_since(rel, move.from, past, npast);
		/* the unit of a dropped column is harmless until its name is reused */
		if (move.to == 0 && move.before == 0)
			continue;
		/* the present column had the unit first, so there are no earlier writes */
		if (move.before != 0 && move.before <= past[i].since)
			continue;
		if (!has_move(moves, found, move.from, &move.to))
			moves[found++] = move;
	}

	/*
	 * States are written back after moving, and then read again, so no move may begin where another ends.  If
	 * two columns have exchanged names, earlier writes stay with the names until each column is written again.
	 */
	*n = 0;
	for (int i = 0; i < found; i++)
	{
		if (moves[i].to == 0 || !has_move(moves, found, moves[i].to, NULL))
			moves[(*n)++] = moves[i];
	}
	qsort(moves, *n, sizeof(CvgUnitMove), by_before);
	return *n > 0 ? moves : NULL;
}

/* ----------------------------------------------------------------
 *		Emptying a table
 *
 * A TRUNCATE statement would run triggers with the rights of its caller, and refuse a table that others
 * refer to unless they are truncated too.  So we take its steps ourselves, as the table's owner.
 * ----------------------------------------------------------------
 */

static void
replace_files(Relation rel)
{
	Oid			toast = rel->rd_rel->reltoastrelid;

	CheckTableForSerializableConflictIn(rel);
	cvg_set_new_file(rel);
	if (OidIsValid(toast))
	{
		Relation	toastrel = table_open(toast, AccessExclusiveLock);

		cvg_set_new_file(toastrel);
		table_close(toastrel, NoLock);
	}
	cvg_reindex_relation(RelationGetRelid(rel));
	pgstat_count_truncate(rel);
}

/* Tell logical decoding. */
static void
log_logically(Relation rel)
{
	xl_heap_truncate record = {.dbId = MyDatabaseId,.nrelids = 1};
	Oid			relid = RelationGetRelid(rel);

	if (!RelationIsLogicallyLogged(rel))
		return;
	XLogBeginInsert();
	XLogRegisterData((char *) &record, SizeOfHeapTruncate);
	XLogRegisterData((char *) &relid, sizeof(Oid));
	XLogSetRecordFlags(XLOG_INCLUDE_ORIGIN);
	(void) XLogInsert(RM_HEAP_ID, XLOG_HEAP_TRUNCATE);
}

void
cvg_truncate(Oid relid)
{
	Relation	rel = table_open(relid, AccessExclusiveLock);
	CvgAsOwner	outer = cvg_as_owner_begin(rel->rd_rel->relowner);
	EState	   *estate = CreateExecutorState();
	ResultRelInfo *info = makeNode(ResultRelInfo);

	CheckTableNotInUse(rel, "TRUNCATE");
	InitResultRelInfo(info, rel, 0, NULL, 0);
	AfterTriggerBeginQuery();
	ExecBSTruncateTriggers(estate, info);
	replace_files(rel);
	log_logically(rel);
	ExecASTruncateTriggers(estate, info);
	AfterTriggerEndQuery(estate);
	FreeExecutorState(estate);
	cvg_as_owner_end(&outer);
	table_close(rel, NoLock);
	CommandCounterIncrement();
}
