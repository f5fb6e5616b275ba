/*-------------------------------------------------------------------------
 *
 * explain.c
 *	  siblings(), explain_conflict() and row_status(): a row's concurrent writes, and which nodes have it.
 *
 * The row is read by a query of the caller, with the caller's rights; or with those of the table's
 * owner, if the caller has them too and no policy applies.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/htup_details.h"
#include "access/relation.h"
#include "catalog/pg_type.h"
#include "funcapi.h"
#include "lib/qunique.h"
#include "node/backend/json_fields.h"
#include "node/backend/result_rows.h"
#include "node/backend/varlena.h"
#include "node/catalog/conflictlog.h"
#include "node/shmem/member_slots.h"
#include "node/shmem/node_clocks.h"
#include "node/shmem/origin_slots.h"
#include "node/shmem/own_commits.h"
#include "node/sql/own_statements.h"
#include "node/sql/sql.h"
#include "storage/log/attach.h"
#include "storage/loss/rowjson.h"
#include "storage/merge/counter.h"
#include "storage/merge/old_edited.h"
#include "storage/merge/strategy.h"
#include "storage/merge/unit_value.h"
#include "storage/table/key_names.h"
#include "storage/table/user_tables.h"
#include "storage/tombstone/tombstone.h"
#include "storage/value/typeform.h"
#include "utils/acl.h"
#include "utils/builtins.h"
#include "utils/fmgrprotos.h"
#include "utils/jsonb.h"
#include "utils/timestamp.h"
#include "utils/typcache.h"

/* A row that was looked for by its key. */
typedef struct FoundRow
{
	CvgRel	   *rel;
	Datum	   *values;			/* by attribute number - 1; NULL if there is no such row */
	bool	   *nulls;
	CvgSlice	state;
	char	   *key;			/* as JSON, spelled as in the conflict log if the whole key was given */
	char	   *own_key;		/* the whole key as the row spells it; NULL if only a part was given */
} FoundRow;

/* Read the key's columns from JSON as values of their types, however they are spelled.  False if some are missing.  SPI is connected. */
static bool
read_key(const CvgRel *rel, Datum key, Oid *types, Datum *values)
{
	Oid			argtype = JSONBOID;
	const char *columns = "";
	bool		isnull = rel->desc->nkeys == 0;

	for (int i = 0; i < rel->desc->nkeys; i++)
	{
		const CvgRelColumn *col = &rel->columns[rel->desc->keycols[i]];

		types[i] = getBaseType(col->codec.type);
		columns = psprintf("%s%s%s %s", columns, i > 0 ? ", " : "", quote_identifier(get_attname(rel->relid, col->attnum, false)),
						   format_type_extended(types[i], -1, FORMAT_TYPE_TYPEMOD_GIVEN | FORMAT_TYPE_FORCE_QUALIFY));
	}
	if (!isnull)
		(void) cvg_spi_execute(psprintf("SELECT * FROM pg_catalog.jsonb_to_record($1) AS k(%s)", columns), 1, &argtype, &key, NULL, true, 1);
	for (int i = 0; i < rel->desc->nkeys && !isnull; i++)
	{
		int32		typmod = rel->columns[rel->desc->keycols[i]].codec.typmod;

		values[i] = SPI_getbinval(SPI_tuptable->vals[0], SPI_tuptable->tupdesc, i + 1, &isnull);
		if (!isnull && types[i] == BPCHAROID && DatumGetInt32(DirectFunctionCall1(bpcharlen, values[i])) <= typmod - VARHDRSZ)
			values[i] = DirectFunctionCall3(bpchar, values[i], Int32GetDatum(typmod), BoolGetDatum(false));	/* padded */
	}
	return !isnull;
}

/* A key as the conflict log would spell it: that of the row, or else the given one. */
static char *
logged_key(Relation relation, const FoundRow *row, const Datum *given)
{
	TupleTableSlot *slot = ExecStoreAllNullTuple(MakeSingleTupleTableSlot(RelationGetDescr(relation), &TTSOpsVirtual));
	bool	   *in_key = palloc0(RelationGetNumberOfAttributes(relation));
	int			nest = cvg_codec_enter();
	Datum		json;

	for (int i = 0; i < row->rel->desc->nkeys; i++)
	{
		int			att = row->rel->columns[row->rel->desc->keycols[i]].attnum - 1;

		slot->tts_values[att] = given != NULL ? given[i] : row->values[att];
		slot->tts_isnull[att] = false;
		in_key[att] = true;
	}
	json = cvg_conflict_row(relation, slot, in_key);
	cvg_codec_leave(nest);
	ExecDropSingleTupleTableSlot(slot);
	return cvg_json_text(json);
}

static FoundRow
find_row(Oid relid, Datum key)
{
	Relation	relation = relation_open(relid, AccessShareLock);
	FoundRow	found = {cvg_check_replicated(relation)};
	int			natts = RelationGetNumberOfAttributes(relation);
	int			nkeys = found.rel->desc->nkeys;
	MemoryContext caller = CurrentMemoryContext;
	Oid			types[CVG_MAX_KEY_COLUMNS + 1] = {JSONBOID};
	Datum		args[CVG_MAX_KEY_COLUMNS + 1] = {key};
	bool		whole;
	bool		as_owner = GetUserId() != relation->rd_rel->relowner &&
		has_privs_of_role(GetUserId(), relation->rd_rel->relowner) && !cvg_rows_are_hidden(relid);
	CvgAsOwner	outer;
	SPIPlanPtr	plan;
	StringInfoData sql;

	cvg_check_column_names(relation, DatumGetJsonbP(key));
	initStringInfo(&sql);
	appendStringInfo(&sql, "SELECT converge.state(t.*), t.* FROM %s AS t WHERE ", cvg_own_rows(relid));
	SPI_connect();
	outer = cvg_as_owner(relid, CVG_ONLY_PATH);
	whole = read_key(found.rel, key, types + 1, args + 1);
	cvg_as_owner_end(&outer);
	for (int i = 0; whole && i < nkeys; i++)
	{
		char	   *name = get_attname(relid, found.rel->columns[found.rel->desc->keycols[i]].attnum, false);

		appendStringInfo(&sql, "t.%s OPERATOR(pg_catalog.=) $%d AND ", quote_identifier(name), i + 2);
		args[0] = DirectFunctionCall2(jsonb_delete, args[0], CStringGetTextDatum(name));
	}
	if (nkeys > 0 && !whole)
		appendStringInfoString(&sql, "false");
	else if (whole && JB_ROOT_COUNT(DatumGetJsonbP(args[0])) == 0)
		appendStringInfoString(&sql, "true");
	else
		appendStringInfoString(&sql, "pg_catalog.to_jsonb(t.*) OPERATOR(pg_catalog.@>) $1 LIMIT 2");
	plan = cvg_spi_prepare(sql.data, whole ? nkeys + 1 : 1, types, as_owner ? CURSOR_OPT_GENERIC_PLAN : 0);
	if (as_owner)
		outer = cvg_as_owner_to_run(relid, plan);
	if (SPI_execute_plan(plan, args, NULL, true, 2) != SPI_OK_SELECT)
		elog(ERROR, "could not run \"%s\"", sql.data);
	if (as_owner)
		cvg_as_owner_end(&outer);
	if (SPI_processed > 1)
		ereport(ERROR,
				(errcode(ERRCODE_TOO_MANY_ROWS),
				 errmsg("key matches more than one row")));
	MemoryContextSwitchTo(caller);
	if (SPI_processed == 1)
	{
		HeapTuple	tuple = heap_copytuple(SPI_tuptable->vals[0]);
		int			column = 1;

		found.state = cvg_sql_bytes(0, 1);
		found.values = palloc0_array(Datum, natts);
		found.nulls = memset(palloc(natts), true, natts);
		cvg_foreach_column(att, relation)
			found.values[att->attnum - 1] = heap_getattr(tuple, ++column, SPI_tuptable->tupdesc, &found.nulls[att->attnum - 1]);
	}
	found.key = whole ? logged_key(relation, &found, args + 1) : cvg_json_text(key);
	if (whole)
		found.own_key = found.values != NULL ? logged_key(relation, &found, NULL) : found.key;
	SPI_finish();
	relation_close(relation, NoLock);
	return found;
}

/* Does a unit of the row keep concurrent values? */
static bool
is_concurrent(const FoundRow *row, int unit, CvgCellView *view)
{
	return unit >= 0 && cvg_rowstate_cell(row->state, row->rel->units[unit], view) && view->npairs > 1;
}

static const char *
dot_text(CvgDot dot)
{
	return psprintf("%.*s at %s", (int) dot.replica.len, (const char *) dot.replica.data,
					timestamptz_to_str(dot.stamp));
}

/* ----------------------------------------------------------------
 *		siblings()
 * ----------------------------------------------------------------
 */

static int
compare_dots(const void *a, const void *b)
{
	const CvgDot *x = a;
	const CvgDot *y = b;

	return cvg_dot_cmp(x->stamp, x->replica, y->stamp, y->replica);
}

/* Add the row with one write's values in the columns that keep concurrent values. */
static void
put_sibling(FunctionCallInfo fcinfo, const FoundRow *row, CvgDot dot, TupleDesc desc)
{
	Datum	   *values = memcpy(palloc_array(Datum, desc->natts), row->values, sizeof(Datum) * desc->natts);
	bool	   *nulls = memcpy(palloc(desc->natts), row->nulls, desc->natts);

	for (int c = 0; c < row->rel->desc->ncolumns; c++)
	{
		CvgRelColumn *col = &row->rel->columns[c];
		CvgCellView view;

		if (!is_concurrent(row, col->unit, &view))
			continue;
		for (int i = 0; i < view.npairs; i++)
		{
			if (compare_dots(&dot, &view.dots[i]) == 0)
				values[col->attnum - 1] = cvg_unit_column(row->rel, c, view.values[i], &nulls[col->attnum - 1]);
		}
	}
	cvg_put_row(fcinfo, cvg_col(HeapTupleGetDatum(heap_form_tuple(desc, values, nulls))), cvg_col(cvg_varlena_copy(dot.replica)),
				cvg_col(TimestampTzGetDatum(dot.stamp)));
}

CVG_FUNCTION(siblings)
{
	Oid			type = get_fn_expr_argtype(fcinfo->flinfo, 0);
	Oid			relid = cvg_table_of_row(type, "Call it as converge.siblings(NULL::my_table, '{\"id\": 1}').");
	TupleDesc	rowdesc;
	FoundRow	row;
	CvgDot	   *dots = NULL;
	int			n = 0;
	int			max = 0;
	int			nestlevel;

	cvg_check_argument(fcinfo, 1, "key");
	InitMaterializedSRF(fcinfo, 0);
	row = find_row(relid, PG_GETARG_DATUM(1));
	if (row.values == NULL)
		return (Datum) 0;
	nestlevel = cvg_codec_enter();
	rowdesc = lookup_rowtype_tupdesc(type, -1);
	for (int u = 0; u < row.rel->nunits; u++)
	{
		CvgCellView view;
		int			kept = is_concurrent(&row, u, &view) ? view.npairs : 0;

		for (int i = 0; i < kept; i++)
			*CVG_PUSH(dots, n, max) = view.dots[i];
	}
	if (n == 0 && row.state.len > 0)
		*CVG_PUSH(dots, n, max) = cvg_rowstate_last_write(row.state);
	qsort(dots, n, sizeof(CvgDot), compare_dots);
	n = (int) qunique(dots, n, sizeof(CvgDot), compare_dots);
	for (int i = 0; i < n; i++)
		put_sibling(fcinfo, &row, dots[i], rowdesc);
	ReleaseTupleDesc(rowdesc);
	cvg_codec_leave(nestlevel);
	return (Datum) 0;
}

/* ----------------------------------------------------------------
 *		explain_conflict()
 * ----------------------------------------------------------------
 */

static const char *
value_text(CvgRelColumn *col, Datum value, bool isnull)
{
	return isnull ? "NULL" : quote_literal_cstr(OidOutputFunctionCall(cvg_type_row(col->codec.type).typoutput, value));
}

static const char *
why_text(const CvgStrategy *s)
{
	switch (s != NULL ? s->kind : CVG_STRATEGY_LWW)
	{
		case CVG_STRATEGY_MAX:
			return "the largest";
		case CVG_STRATEGY_MIN:
			return "the smallest";
		case CVG_STRATEGY_UNION:
			return "the union of all elements";
		case CVG_STRATEGY_FUNCTION:
		case CVG_STRATEGY_ROW_FUNCTION:
			return psprintf("computed from them by %s(), in this order", s->function);
		default:
			return "the latest write";
	}
}

/* Say who has written a single value, whose unit has the dot "first". */
static char *
explain_writes(const CvgRelColumn *col, const CvgCellView *view, CvgDot first)
{
	CvgShape	shape = cvg_fact_cell_shape(view->facts.bytes);
	bool		is_whole = !view->by_path;
	CvgDot		latest = view->nmarks > 0 ? view->latest_mark : first;

	if (view->facts.bytes.len > 0)
		first = cvg_fact_cell_birth(view->facts, &is_whole);
	else if (view->edits.len > 0)
	{
		first = cvg_edited_head(view).base;
		latest = cvg_edited_head(view).latest;
	}
	if (view->nmarks > 0 || view->by_path || shape == CVG_SHAPE_SET || shape == CVG_SHAPE_JSON)
		return psprintf("merged %s: %s written by %s%s",
						col->codec.base == JSONBOID ? "path by path" : "element by element",
						is_whole ? "last as a whole" : "first", dot_text(first),
						cvg_dots_cmp(first, latest) == 0 ? "" :
						psprintf(", with parts updated by other writes, the latest by %s", dot_text(latest)));
	if (cvg_dots_cmp(first, latest) != 0)
		return psprintf("merged edit by edit: as left by %s, with later edits, the latest by %s",
						dot_text(first), dot_text(latest));
	return psprintf("written by %s, the latest write", dot_text(first));
}

/* How a column that belongs to a unit has got its value. */
static char *
explain_column(const FoundRow *row, int column)
{
	CvgRelColumn *col = &row->rel->columns[column];
	uint32		unit = row->rel->units[col->unit];
	const char *shown = value_text(col, row->values[col->attnum - 1], row->nulls[col->attnum - 1]);
	CvgCellView view;
	StringInfoData list;

	if (!cvg_rowstate_cell(row->state, unit, &view) || (view.npairs < 2 && !view.counted))
		return psprintf("%s %s", shown, explain_writes(col, &view, cvg_rowstate_unit_dot(row->state, unit)));

	initStringInfo(&list);
	if (view.counted)
	{
		for (int i = 0; i < view.nshares; i++)
		{
			if (view.amounts[i].len > 0)
				appendStringInfo(&list, "%s%s (%s)", list.len > 0 ? ", " : "", cvg_slice_string(view.replicas[i]),
								 cvg_counter_share_text(col->codec.base, &view, i));
		}
		return psprintf("contributions from %s%s; the result is %s, %s", list.data,
						cvg_counter_united_text(col->codec.base, &view), shown,
						row->nulls[col->attnum - 1] ? "which overrides them" :
						cvg_counter_excess(row->rel, column, &view) != (Datum) 0 ?
						"the nearest to their sum that the column allows" : "the sum");
	}
	for (int i = 0; i < view.npairs; i++)
	{
		bool		isnull;
		Datum		value = cvg_unit_column(row->rel, column, view.values[i], &isnull);

		appendStringInfo(&list, "%s%s written by %s", i > 0 ? ", " : "", value_text(col, value, isnull), dot_text(view.dots[i]));
	}
	return psprintf("concurrent values %s; the result is %s, %s", list.data, shown, why_text(cvg_unit_strategy(row->rel, col->unit)));
}

/* Add the row's entries in the conflict log, if the caller may see them in converge.conflicts. */
static void
explain_log(FunctionCallInfo fcinfo, const FoundRow *row)
{
	CvgTrusted	caller;
	uint64		n;
	char	  **lines;
	int64	   *at;

	if (!has_privs_of_role(GetUserId(), row->rel->owner) || cvg_rows_are_hidden(row->rel->relid))
		return;
	caller = cvg_trusted_begin();
	n = cvg_conflicts_in_words(row->rel->rootid, row->key, row->own_key);
	MemoryContextSwitchTo(caller.mcxt);
	lines = palloc_extended(sizeof(char *) * (n + 1), MCXT_ALLOC_HUGE);
	at = palloc_extended(sizeof(int64) * (n + 1), MCXT_ALLOC_HUGE);
	for (uint64 i = 0; i < n; i++)
	{
		at[i] = cvg_sql_int64(i, 1);
		lines[i] = cvg_sql_text(i, 2);
	}
	cvg_trusted_end(&caller);
	for (uint64 i = 0; i < n; i++)	/* format times with the caller's settings */
		cvg_put_row(fcinfo, cvg_col_text(psprintf("%s%s", DatumGetCString(DirectFunctionCall1(timestamptz_out, TimestampTzGetDatum(at[i]))), lines[i])));
}

CVG_FUNCTION(explain_conflict)
{
	FoundRow	row;
	int			nestlevel;

	InitMaterializedSRF(fcinfo, MAT_SRF_USE_EXPECTED_DESC);
	row = find_row(PG_GETARG_OID(0), PG_GETARG_DATUM(1));
	if (row.values == NULL)
		cvg_put_row(fcinfo, cvg_col_text("row does not exist on this node: it was never received, was deleted, or is quarantined"));
	else if (row.state.len > 0)
	{
		nestlevel = cvg_codec_enter();
		cvg_put_row(fcinfo, cvg_col_text(psprintf("row: created by %s, last changed by %s",
												  dot_text(cvg_rowstate_birth(row.state)),
												  dot_text(cvg_rowstate_last_write(row.state)))));
		for (int i = 0; i < row.rel->desc->ncolumns; i++)
		{
			const CvgRelColumn *col = &row.rel->columns[i];

			if (col->crdt != NULL || col->unit >= 0)
				cvg_put_row(fcinfo, cvg_col_text(psprintf("column \"%s\": %s", get_attname(row.rel->relid, col->attnum, false),
														  col->crdt != NULL ? "merged by its type, including all writes" : explain_column(&row, i))));
		}
		cvg_codec_leave(nestlevel);
	}
	explain_log(fcinfo, &row);
	return (Datum) 0;
}

/* ----------------------------------------------------------------
 *		row_status()
 * ----------------------------------------------------------------
 */

/* Does the row have versions that a user must choose between? */
static bool
has_siblings(FoundRow *row)
{
	for (int u = 0; u < row->rel->nunits; u++)
	{
		const CvgStrategy *strategy = cvg_unit_strategy(row->rel, u);
		CvgCellView view;

		if (strategy != NULL && strategy->kind == CVG_STRATEGY_SIBLINGS && is_concurrent(row, u, &view))
			return true;
	}
	return false;
}

/*
 * Do all members have the writes in a clock?  A member has a write if its horizon covers it, or if it has every
 * entry of that origin that we have.
 */
static bool
is_everywhere(CvgDb *db, CvgSlice clock)
{
	cvg_await_members(db);
	return cvg_clock_is_everywhere(db, clock);
}

CVG_FUNCTION(row_status)
{
	Oid			relid = PG_GETARG_OID(0);
	FoundRow	row = find_row(relid, PG_GETARG_DATUM(1));
	CvgBuf		clock = cvg_new_buf();

	if (row.values == NULL && cvg_rows_are_hidden(relid))
		PG_RETURN_NULL();		/* a quarantined row may be one that policies would hide */
	if (cvg_quarantine_shows_key(row.rel->rootid, row.key) ||
		(row.state.len > 0 && has_siblings(&row)))
		PG_RETURN_TEXT_P(cstring_to_text("in conflict"));
	if (row.values == NULL)
		PG_RETURN_NULL();
	if (row.state.len > 0)
		cvg_rowstate_clock(row.state, &clock);
	PG_RETURN_TEXT_P(cstring_to_text(is_everywhere(cvg_db(), cvg_buf_slice(&clock)) ? "everywhere" : "spreading"));
}
