/*-------------------------------------------------------------------------
 *
 * explain.c
 *	  siblings(), explain_conflict() and row_status(): a row's concurrent writes, and which nodes have it.
 *
 * The row is read by a query of the caller, with the caller's rights.
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include "access/htup_details.h"
#include "access/relation.h"
#include "api/columns.h"
#include "api/tables.h"
#include "catalog/conflictlog.h"
#include "catalog/pg_type.h"
#include "catalog/shelves.h"
#include "catalog/sql.h"
#include "funcapi.h"
#include "lib/qunique.h"
#include "log/attach.h"
#include "merge/strategy.h"
#include "merge/unit_value.h"
#include "table/relinfo.h"
#include "utils/acl.h"
#include "utils/builtins.h"
#include "utils/fmgrprotos.h"
#include "utils/timestamp.h"
#include "utils/typcache.h"
#include "varlena.h"

/* A row that was found; in the context of the call. */
typedef struct FoundRow
{
	CvgRel	   *rel;
	HeapTuple	tuple;			/* NULL: there is none */
	TupleDesc	tupdesc;
	CvgSlice	state;
} FoundRow;

/* Conditions on the key columns, so that the query can use the index. */
static char *
key_condition(CvgRel *rel)
{
	StringInfoData out;

	initStringInfo(&out);
	for (int i = 0; i < rel->desc->nkeys; i++)
	{
		CvgRelColumn *col = &rel->columns[rel->desc->keycols[i]];
		char	   *name = get_attname(rel->relid, col->attnum, false);

		appendStringInfo(&out, "t.%s OPERATOR(pg_catalog.=) ($1 OPERATOR(pg_catalog.->>) %s)::%s AND ",
						 quote_identifier(name), quote_literal_cstr(name),
						 format_type_be_qualified(col->codec.type));
	}
	return out.data;
}

static FoundRow
find_row(Oid relid, Datum key)
{
	Relation	relation = relation_open(relid, AccessShareLock);
	FoundRow	found = {NULL};
	MemoryContext context = CurrentMemoryContext;
	Oid			argtype = JSONBOID;
	char	   *sql;

	found.rel = cvg_check_replicated(relation);
	relation_close(relation, NoLock);
	sql = psprintf("SELECT t.*, converge.state(t.*) FROM %s AS t WHERE %s pg_catalog.to_jsonb(t.*) OPERATOR(pg_catalog.@>) $1 LIMIT 2",
				   cvg_qualified_name(relid), key_condition(found.rel));
	SPI_connect();
	if (SPI_execute_with_args(sql, 1, &argtype, &key, NULL, true, 2) != SPI_OK_SELECT)
		elog(ERROR, "could not run \"%s\"", sql);
	if (SPI_processed > 1)
		ereport(ERROR,
				(errcode(ERRCODE_TOO_MANY_ROWS),
				 errmsg("the key matches more than one row")));
	if (SPI_processed == 1)
	{
		MemoryContext old = MemoryContextSwitchTo(context);
		bool		isnull;
		Datum		state;

		found.tuple = heap_copytuple(SPI_tuptable->vals[0]);
		/* dropped columns are not in the query's result */
		found.tupdesc = CreateTupleDescCopy(SPI_tuptable->tupdesc);
		state = heap_getattr(found.tuple, found.tupdesc->natts, found.tupdesc, &isnull);
		if (!isnull)
			found.state = cvg_datum_slice(state);
		MemoryContextSwitchTo(old);
	}
	SPI_finish();
	return found;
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

/* Distinct dots of all values that are kept, ascending.  Returns their number. */
static int
kept_dots(FoundRow *row, CvgDot **dots)
{
	int			n = 0;
	int			max = 0;

	*dots = NULL;
	for (int u = 0; u < row->rel->nunits; u++)
	{
		CvgCellView view;

		if (!cvg_rowstate_cell(row->state, row->rel->units[u], &view) || view.npairs < 2)
			continue;
		for (int i = 0; i < view.npairs; i++)
			*CVG_PUSH(*dots, n, max) = view.dots[i];
	}
	qsort(*dots, n, sizeof(CvgDot), compare_dots);
	return (int) qunique(*dots, n, sizeof(CvgDot), compare_dots);
}

/* The row with one write's values in the columns that keep concurrent values. */
static Datum
sibling_row(FoundRow *row, CvgDot dot, TupleDesc rowdesc)
{
	int			natts = rowdesc->natts;
	Datum	   *values = palloc0(sizeof(Datum) * natts);
	bool	   *nulls = palloc(sizeof(bool) * natts);
	int			shown = 0;

	for (int i = 0; i < natts; i++)
	{
		nulls[i] = true;
		if (!TupleDescAttr(rowdesc, i)->attisdropped)
			values[i] = heap_getattr(row->tuple, ++shown, row->tupdesc, &nulls[i]);
	}
	for (int c = 0; c < row->rel->desc->ncolumns; c++)
	{
		CvgRelColumn *col = &row->rel->columns[c];
		CvgCellView view;

		if (col->unit < 0 ||
			!cvg_rowstate_cell(row->state, row->rel->units[col->unit], &view) || view.npairs < 2)
			continue;
		for (int i = 0; i < view.npairs; i++)
		{
			if (compare_dots(&dot, &view.dots[i]) == 0)
				values[col->attnum - 1] = cvg_unit_column(row->rel, c, view.values[i],
														  &nulls[col->attnum - 1]);
		}
	}
	return HeapTupleGetDatum(heap_form_tuple(rowdesc, values, nulls));
}

static void
put_sibling(FunctionCallInfo fcinfo, FoundRow *row, CvgDot dot, TupleDesc rowdesc)
{
	cvg_put_row(fcinfo, cvg_col(sibling_row(row, dot, rowdesc)), cvg_col(cvg_varlena_copy(dot.replica)),
				cvg_col(TimestampTzGetDatum(dot.stamp)));
}

CVG_FUNCTION(siblings)
{
	Oid			type = get_fn_expr_argtype(fcinfo->flinfo, 0);
	Oid			relid = cvg_table_of_row(type, "Call it as converge.siblings(NULL::my_table, '{\"id\": 1}').");
	TupleDesc	rowdesc;
	FoundRow	row;
	CvgDot	   *dots;
	int			n;
	int			nestlevel;

	cvg_check_argument(fcinfo, 1, "key");
	InitMaterializedSRF(fcinfo, 0);
	row = find_row(relid, PG_GETARG_DATUM(1));
	if (row.tuple == NULL)
		return (Datum) 0;
	nestlevel = cvg_codec_enter();
	rowdesc = lookup_rowtype_tupdesc(type, -1);
	n = kept_dots(&row, &dots);
	for (int i = 0; i < n; i++)
		put_sibling(fcinfo, &row, dots[i], rowdesc);
	if (n == 0 && row.state.len > 0)
		put_sibling(fcinfo, &row, cvg_rowstate_last_dot(row.state), rowdesc);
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
	Oid			out;
	bool		varlena;

	if (isnull)
		return "NULL";
	getTypeOutputInfo(col->codec.type, &out, &varlena);
	return quote_literal_cstr(OidOutputFunctionCall(out, value));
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
			return "the elements of all";
		case CVG_STRATEGY_FUNCTION:
		case CVG_STRATEGY_ROW_FUNCTION:
			return psprintf("what %s() makes of them, in this order", s->function);
		default:
			return "the latest write";
	}
}

/* The current value of a column in the row, as a literal. */
static const char *
shown_text(FoundRow *row, int column)
{
	CvgRelColumn *col = &row->rel->columns[column];
	char	   *name = get_attname(row->rel->relid, col->attnum, false);
	bool		isnull;
	Datum		value = heap_getattr(row->tuple, SPI_fnumber(row->tupdesc, name), row->tupdesc,
									 &isnull);

	return value_text(col, value, isnull);
}

static void
explain_values(FoundRow *row, int column, const CvgCellView *view, StringInfo out)
{
	CvgRelColumn *col = &row->rel->columns[column];

	appendStringInfo(out, "concurrent values ");
	for (int i = 0; i < view->npairs; i++)
	{
		bool		isnull;
		Datum		value = cvg_unit_column(row->rel, column, view->values[i], &isnull);

		appendStringInfo(out, "%s%s written by %s", i > 0 ? ", " : "",
						 value_text(col, value, isnull), dot_text(view->dots[i]));
	}
	appendStringInfo(out, "; shown is %s, %s", shown_text(row, column),
					 why_text(cvg_unit_strategy(row->rel, col->unit)));
}

static void
explain_counts(FoundRow *row, int column, const CvgCellView *view, StringInfo out)
{
	CvgRelColumn *col = &row->rel->columns[column];
	const char *separator = "";

	appendStringInfo(out, "counted in by ");
	for (int i = 0; i < view->nshares; i++)
	{
		if (view->amounts[i].len == 0)
			continue;
		appendStringInfo(out, "%s%.*s (%s)", separator, (int) view->replicas[i].len,
						 (const char *) view->replicas[i].data,
						 cvg_strategy_share_text(col->codec.base, view, i));
		separator = ", ";
	}
	appendStringInfo(out, "; shown is %s, the sum", shown_text(row, column));
}

static void
explain_paths(FoundRow *row, int column, const CvgCellView *view, StringInfo out)
{
	appendStringInfo(out, "%s merged path by path: %s written by %s", shown_text(row, column),
					 view->by_path ? "first" : "last as a whole",
					 dot_text(cvg_rowstate_unit_dot(row->state,
													row->rel->units[row->rel->columns[column].unit])));
	if (view->nmarks > 0)
		appendStringInfo(out, ", parts of it by other writes, the latest by %s",
						 dot_text(view->latest_mark));
}

static void
explain_column(FunctionCallInfo fcinfo, FoundRow *row, int column)
{
	CvgRelColumn *col = &row->rel->columns[column];
	CvgCellView view;
	StringInfoData out;

	if (col->crdt == NULL && col->unit < 0)
		return;
	initStringInfo(&out);
	appendStringInfo(&out, "column \"%s\": ", get_attname(row->rel->relid, col->attnum, false));
	if (col->crdt != NULL)
		appendStringInfo(&out, "merges by its type; all writes are in it");
	else if (cvg_rowstate_cell(row->state, row->rel->units[col->unit], &view) &&
			 (view.nmarks > 0 || view.by_path))
		explain_paths(row, column, &view, &out);
	else if (view.npairs < 2 && !view.counted)
		appendStringInfo(&out, "%s written by %s, the latest write", shown_text(row, column),
						 dot_text(cvg_rowstate_unit_dot(row->state, row->rel->units[col->unit])));
	else if (view.counted)
		explain_counts(row, column, &view, &out);
	else
		explain_values(row, column, &view, &out);
	cvg_put_row(fcinfo, cvg_col_text(out.data));
}

/* Add the row's entries in the conflict log, if the caller may see them in converge.conflicts. */
static void
explain_log(FunctionCallInfo fcinfo, const CvgRel *rel, Datum key)
{
	char	   *json = DatumGetCString(DirectFunctionCall1(jsonb_out, key));
	CvgTrusted	caller;
	uint64		n;
	char	  **lines;
	int64	   *at;

	if (!has_privs_of_role(GetUserId(), rel->owner))
		return;
	caller = cvg_trusted_begin();
	n = cvg_conflicts_in_words(rel->relid, json, rel->desc->nkeys);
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
	if (row.tuple == NULL)
		cvg_put_row(fcinfo, cvg_col_text("there is no such row here: it never came, was deleted, or is quarantined"));
	else if (row.state.len > 0)
	{
		nestlevel = cvg_codec_enter();
		cvg_put_row(fcinfo, cvg_col_text(psprintf("row: created by %s, last changed by %s",
												  dot_text(cvg_rowstate_birth(row.state)),
												  dot_text(cvg_rowstate_last_dot(row.state)))));
		for (int i = 0; i < row.rel->desc->ncolumns; i++)
			explain_column(fcinfo, &row, i);
		cvg_codec_leave(nestlevel);
	}
	explain_log(fcinfo, row.rel, PG_GETARG_DATUM(1));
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

		if (strategy != NULL && strategy->kind == CVG_STRATEGY_SIBLINGS &&
			cvg_rowstate_cell(row->state, row->rel->units[u], &view) && view.npairs > 1)
			return true;
	}
	return false;
}

/*
 * Does a member have all the writes in the row?  It does if, for each origin, its horizon covers the write
 * or it has every entry that we have.  The caller holds db->lock.
 */
static bool
member_has(CvgDb *db, const CvgMemberSlot *m, CvgSlice clock, int64 last_own)
{
	CvgClockIter it;
	CvgClockEntry entry;

	cvg_vclock_iter(&it, clock);
	while (cvg_vclock_next(&it, &entry))
	{
		CvgOriginSlot *slot = cvg_origin_slot_by_name(db, entry.id);
		int			i = slot != NULL ? (int) (slot - db->origins) : -1;

		if (i < 0)
			return false;
		if (m->horizon[i] < entry.value &&
			m->progress[i] < (slot->id == db->origin ? last_own : slot->seq))
			return false;
	}
	return true;
}

static bool
is_everywhere(CvgDb *db, CvgSlice clock)
{
	bool		everywhere = true;
	int64		last_own;

	cvg_await_members(db);
	last_own = cvg_committed_seq(db);
	LWLockAcquire(&db->lock, LW_SHARED);
	for (int i = 0; i < CVG_MAX_MEMBERS && everywhere; i++)
	{
		const CvgMemberSlot *m = &db->members[i];

		everywhere = !cvg_member_counts(m) || member_has(db, m, clock, last_own);
	}
	LWLockRelease(&db->lock);
	return everywhere;
}

CVG_FUNCTION(row_status)
{
	Oid			relid = PG_GETARG_OID(0);
	FoundRow	row = find_row(relid, PG_GETARG_DATUM(1));
	CvgBuf		clock;

	if (cvg_quarantine_shows_key(relid, DatumGetCString(DirectFunctionCall1(jsonb_out, PG_GETARG_DATUM(1)))))
		PG_RETURN_TEXT_P(cstring_to_text("in conflict"));
	if (row.tuple == NULL)
		PG_RETURN_NULL();
	if (row.state.len > 0 && has_siblings(&row))
		PG_RETURN_TEXT_P(cstring_to_text("in conflict"));
	cvg_buf_init(&clock);
	if (row.state.len > 0)
		cvg_rowstate_clock(row.state, &clock);
	PG_RETURN_TEXT_P(cstring_to_text(is_everywhere(cvg_db(), cvg_buf_slice(&clock)) ? "everywhere" : "spreading"));
}
