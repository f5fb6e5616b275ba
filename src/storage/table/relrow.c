/*-------------------------------------------------------------------------
 *
 * relrow.c
 *	  Reading the states and values of rows in replicated tables, and scanning whole tables.
 *
 * relrow.h describes the functions.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/backend/varlena.h"
#include "node/catalog/replicated.h"
#include "node/catalog/truncations.h"
#include "node/sql/own_statements.h"
#include "node/sql/sql.h"
#include "storage/table/invalid_value.h"
#include "storage/table/relrow.h"
#include "utils/lsyscache.h"
#include "utils/snapmgr.h"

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
cvg_rel_find_state(CvgRel *rel, const CvgKey *key, Snapshot snapshot, CvgStateLookup *lookup)
{
	cvg_state_find(rel, key, snapshot, lookup);
	lookup->state = cvg_rel_move_units(rel, lookup->state, rel->moves, rel->nlive);
}

CvgSlice
cvg_rel_state_as_of(CvgRel *rel, TupleTableSlot *slot, Snapshot snapshot)
{
	CvgStateLookup lookup;
	CvgKey		key;
	bool		isnull;
	Datum		value;

	if (rel->state_attnum == 0)
	{
		cvg_key_of_row(rel, slot, cvg_slice(NULL, 0), &key);
		cvg_rel_find_state(rel, &key, snapshot, &lookup);
		return lookup.state;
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

const CvgTruncation *
cvg_rel_truncation(CvgRel *leaf)
{
	/* the next truncation invalidates the cache entry */
	if (unlikely(leaf->truncation == NULL))
	{
		List	   *rows = cvg_truncation_rows(leaf->relid);
		MemoryContext old = MemoryContextSwitchTo(leaf->mcxt);
		CvgTruncation *truncation = palloc0_object(CvgTruncation);

		if (rows != NIL)
			*truncation = cvg_truncation_of_row(linitial(rows));
		leaf->truncation = truncation;
		MemoryContextSwitchTo(old);
	}
	return leaf->truncation;
}

void
cvg_rel_set_state(const CvgRel *rel, TupleTableSlot *slot, Datum state)
{
	if (rel->state_attnum == 0)
		return;
	slot->tts_values[rel->state_attnum - 1] = state;
	slot->tts_isnull[rel->state_attnum - 1] = false;
}

/* Start an empty list with room for the state, one derived value, and "more" others. */
static void
init_replaced(CvgReplaced *replaced, int more)
{
	int			max = 2 + more;

	replaced->n = 0;

	/* one allocation, since this is done for each row */
	replaced->values = palloc(max * (sizeof(Datum) + sizeof(int) + sizeof(bool)));
	replaced->attnums = (int *) (replaced->values + max);
	replaced->nulls = (bool *) (replaced->attnums + max);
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
	Assert(state_attnum > 0);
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
	MemoryContext context = AllocSetContextCreate(CurrentMemoryContext,
												  "pg_converge row of a table",
												  ALLOCSET_DEFAULT_SIZES);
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
	CvgAsOwner	outer = cvg_as_owner_of(relation, CVG_NO_SETTINGS);
	int			nestlevel = cvg_codec_enter();
	bool		all = cvg_rel_scan(rel, relation, snapshot, fn, arg);

	cvg_codec_leave(nestlevel);
	cvg_as_owner_end(&outer);
	UnregisterSnapshot(snapshot);
	return all;
}

/*
 * Run a query about a table as its owner.  The planner runs the constant parts of the table's
 * indexes and statistics, which are the owner's code.  So only the names are looked up as the
 * superuser.  Such code needs the owner's schemas, which come after pg_catalog: qualify a function
 * unless its argument types match exactly.
 */
char *
cvg_ask_table(const char *query, Oid relid)
{
	Relation	rel = table_open(relid, AccessShareLock);
	CvgTrusted	caller = cvg_trusted_begin();
	SPIPlanPtr	plan = cvg_spi_prepare(query, 1, (Oid[]) {OIDOID},
									   CURSOR_OPT_PARALLEL_OK | CURSOR_OPT_GENERIC_PLAN);
	CvgAsOwner	outer = cvg_as_owner_to_run(relid, plan);
	char	   *answer;

	if (SPI_execute_plan(plan, (Datum[]) {ObjectIdGetDatum(relid)}, NULL, false, 0) !=
		SPI_OK_SELECT)
		elog(ERROR, "could not run \"%s\"", query);
	MemoryContextSwitchTo(caller.mcxt);
	answer = cvg_sql_text(0, 1);
	cvg_as_owner_end(&outer);
	cvg_trusted_end(&caller);
	table_close(rel, NoLock);
	return answer;
}

bool
cvg_has_rows(Oid relid, const char *condition)
{
	return strcmp(cvg_ask_table(psprintf("SELECT EXISTS (SELECT FROM %s WHERE %s)",
										 cvg_own_rows(relid), condition),
								relid),
				  "t") == 0;
}
