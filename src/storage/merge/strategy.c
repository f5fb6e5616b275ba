/*-------------------------------------------------------------------------
 *
 * strategy.c
 *	  Recording writes, and computing what a column shows, by its strategy.
 *
 * counter.c has the rules for counts.  After each local write, a column that counts is set to what
 * the state says, as on other nodes.
 *
 * Folds go in dot order.  max and min use the type's default order, text by its
 * bytes, and both ignore NULL.  union takes each element once, and so does set in a row
 * that has kept values under an earlier strategy.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "catalog/pg_collation.h"
#include "miscadmin.h"
#include "storage/log/attach.h"
#include "storage/merge/counter.h"
#include "storage/merge/counter_moves.h"
#include "storage/merge/fact_columns.h"
#include "storage/merge/merge_function.h"
#include "storage/merge/old_edited.h"
#include "storage/merge/old_paths.h"
#include "storage/merge/strategy.h"
#include "storage/merge/unit_value.h"
#include "storage/table/invalid_value.h"
#include "storage/table/relkey.h"
#include "storage/table/relrow.h"
#include "utils/array.h"
#include "utils/datum.h"
#include "utils/lsyscache.h"
#include "utils/typcache.h"

static const CvgCellView no_cell = {0};

/* ----------------------------------------------------------------
 *		Recording
 * ----------------------------------------------------------------
 */

/* The column of a unit whose strategy was set last, or -1. */
static int
strategy_column(CvgRel *rel, int unit)
{
	const CvgColumn *columns = rel->desc->columns;
	int			last = -1;

	for (int m = rel->first_member[unit]; m < rel->first_member[unit + 1]; m++)
	{
		int			i = rel->members[m];

		if (rel->columns[i].strategy != NULL &&
			(last < 0 || cvg_dot_cmp(columns[i].set_at, columns[i].set_by,
									 columns[last].set_at, columns[last].set_by) > 0))
			last = i;
	}
	return last;
}

const CvgStrategy *
cvg_unit_strategy(CvgRel *rel, int unit)
{
	int			column = strategy_column(rel, unit);

	return column < 0 ? NULL : rel->columns[column].strategy;
}

CvgRewriting cvg_rewriting = {CVG_REWRITE_NONE};

/* Is this column to be set, whatever its strategy is? */
static bool
is_reset(CvgRel *rel, int column)
{
	return cvg_rewriting.mode == CVG_REWRITE_RESET && cvg_rewriting.rootid == rel->rootid &&
		cvg_slice_eq(rel->desc->columns[column].name, cvg_slice_cstring(cvg_rewriting.column));
}

/* Is a unit in a sorted list?  Units are asked for in order, and *at keeps the place. */
static bool
contains(const uint32 *units, int n, int *at, uint32 unit)
{
	while (*at < n && units[*at] < unit)
		(*at)++;
	return *at < n && units[*at] == unit;
}

int
cvg_strategy_add_kept(CvgRel *rel, CvgSlice state, uint32 *units, int nunits)
{
	bool		every = cvg_rewriting.mode == CVG_REWRITE_ALL;
	bool		resolves = cvg_rewriting.mode == CVG_REWRITE_RESOLVE;
	int			only = !resolves && cvg_rewriting.column != NULL ?
		cvg_descriptor_column(rel->desc, cvg_slice_cstring(cvg_rewriting.column)) : -1;
	CvgCellView *views;
	uint32	   *all;
	int			at = 0;
	int			n = 0;

	if (cvg_rewriting.rootid != rel->rootid)
		return nunits;
	all = palloc(sizeof(uint32) * Max(rel->nunits, 1));
	views = every ? NULL : cvg_rowstate_cells(state, rel->units, rel->nunits);
	for (int u = 0; u < rel->nunits; u++)
	{
		bool		named = only < 0 || rel->columns[only].unit == u;

		/* a counter that shows 0 may have another sum, which a reset takes back */
		if (contains(units, nunits, &at, rel->units[u]) ||
			(every ? named :
			 views != NULL && (resolves ? views[u].npairs > 1 : named && views[u].counted)))
			all[n++] = rel->units[u];
	}
	memcpy(units, all, sizeof(uint32) * n);
	return n;
}

void
cvg_strategy_record(CvgRel *rel, CvgSlice old_state, const CvgRecorder *by,
					TupleTableSlot *oldslot, TupleTableSlot *newslot,
					const uint32 *units, int nunits, CvgRecorded *out)
{
	CvgCellView *views = cvg_rowstate_cells(old_state, rel->units, rel->nunits);
	int			at = 0;

	/* a repair writes whole values, since they may differ on other nodes */
	bool		is_repair = cvg_rewriting.mode == CVG_REWRITE_ALL;

	out->cells = palloc0(sizeof(CvgCellWrite) * (2 * rel->nunits + 1));
	out->units = palloc(sizeof(uint32) * Max(rel->nunits, 1));
	out->ncells = out->nunits = 0;
	out->before = views;
	for (int u = 0; u < rel->nunits; u++)
	{
		CvgCellWrite *cell = &out->cells[out->ncells];
		const CvgCellView *view = views != NULL ? &views[u] : &no_cell;
		CvgColumnWrite parts = {rel, u, view, by->seen, oldslot, by->shown};
		const CvgStrategy *s;
		bool		whole = true;
		int			column;
		int			nedits = view->edits.len > 0 ? cvg_edited_head(view).nedits : 0;

		cell->unit = rel->units[u];
		if (oldslot != NULL && !contains(units, nunits, &at, rel->units[u]))
		{
			/* any update of the row lets a cell forget */
			if (nedits > 0)
				out->cells[out->ncells++].seen = by->seen(nedits >= CVG_MANY_FACTS);
			else
				out->ncells += cvg_fact_column_forget(&parts, cell);
			continue;
		}
		column = strategy_column(rel, u);
		s = column < 0 ? NULL : rel->columns[column].strategy;
		if (s != NULL && s->kind == CVG_STRATEGY_COUNTER && !is_reset(rel, column))
		{
			CvgCounterWrite write = {rel, column, view, by->self, oldslot, newslot,
									 oldslot == NULL && by->inserts_seed(rel, column)};

			if (by->moved.len > 0)
				write.moved = cvg_moved_count(&write, by->moved);
			out->ncells += cvg_counter_record(&write, cell, &whole);
		}
		else if (cvg_fact_column_record(&parts, s, is_repair, cell))
			out->ncells++;
		else if (cvg_strategy_edits(s) && !view->counted)
		{
			cell->edit = cvg_edited_write(&rel->columns[column],
										  is_repair ? NULL : oldslot,
										  by->shown);
			if (nedits > 0)
				cell->seen = by->seen(nedits >= CVG_MANY_FACTS);
			out->ncells++;
		}
		else if (view->there || cvg_strategy_keeps_values(s))
		{
			cell->multi = cvg_strategy_keeps_values(s);
			if (view->counted)
				cell->value = cvg_counter_base(rel, u, newslot);
			out->ncells++;
		}
		if (whole)
			out->units[out->nunits++] = rel->units[u];
	}
}

bool
cvg_strategy_amend(CvgRel *rel, CvgSlice state, TupleTableSlot *oldslot, TupleTableSlot *newslot,
				   CvgRecorded *rec)
{
	CvgCellView *after = cvg_rowstate_cells(state, rel->units, rel->nunits);
	bool		amended = false;
	int			u = 0;

	for (CvgCellWrite *cell = rec->cells; cell < rec->cells + rec->ncells; cell++)
	{
		CvgCounterWrite write = {rel, .oldslot = oldslot, .newslot = newslot};

		while (rel->units[u] != cell->unit)
			u++;
		write.column = strategy_column(rel, u);
		write.view = rec->before != NULL ? &rec->before[u] : &no_cell;
		amended |= cell->count && cvg_counter_amend(&write, &after[u], cell);
	}
	return amended;
}

/* The cell of a column's unit; all of them are looked up for the first column. */
static const CvgCellView *
fold_cell(CvgFold *fold, int column)
{
	CvgRel	   *rel = fold->rel;

	if (!fold->opened)
		fold->cells = cvg_rowstate_cells(fold->state, rel->units, rel->nunits);
	fold->opened = true;
	if (fold->cells == NULL || rel->columns[column].unit < 0)
		return &no_cell;
	return &fold->cells[rel->columns[column].unit];
}

void
cvg_strategy_show_counts(CvgRel *rel, CvgSlice state, TupleTableSlot *newslot, CvgReplaced *replaced)
{
	CvgFold		fold = {.rel = rel,.state = state,.slot = newslot};

	for (int i = 0; i < rel->desc->ncolumns; i++)
	{
		CvgRelColumn *col = &rel->columns[i];
		bool		was_null;
		bool		isnull;
		Datum		was;
		Datum		shows;

		if (!fold_cell(&fold, i)->counted)
			continue;
		was = slot_getattr(newslot, col->attnum, &was_null);
		shows = cvg_strategy_fold(&fold, i, &isnull);
		if (was_null == isnull &&
			(isnull || datum_image_eq(was, shows, col->codec.typbyval, col->codec.typlen)))
			continue;

		/* a value beyond a bound stays, so that the constraint refuses it */
		if (!was_null && cvg_is_countable(col->codec.base) && cvg_counter_refuses(rel, i, was))
			continue;
		shows = cvg_invalid_fit(NULL, rel, i, shows, &isnull);
		cvg_replaced_add(replaced, col->attnum, shows, isnull);
	}
}

/* ----------------------------------------------------------------
 *		Folds
 * ----------------------------------------------------------------
 */

/* The values that are kept for a column, in dot order. */
static NullableDatum *
column_values(CvgRel *rel, int column, const CvgCellView *view, int *n)
{
	NullableDatum *v = palloc(sizeof(NullableDatum) * view->npairs);

	*n = 0;
	for (int i = 0; i < view->npairs; i++)
	{
		if (view->values[i].len == 0)
			continue;			/* not known: the peer had forgotten it */
		v[*n].value = cvg_unit_column(rel, column, view->values[i], &v[*n].isnull);
		(*n)++;
	}
	return v;
}

static NullableDatum
largest(const CvgRelColumn *col, const NullableDatum *v, int n, bool smallest)
{
	TypeCacheEntry *tc = lookup_type_cache(col->codec.base, TYPECACHE_CMP_PROC_FINFO);
	NullableDatum best = {.isnull = true};

	for (int i = 0; i < n; i++)
	{
		int			c = 0;

		if (!best.isnull && !v[i].isnull)
			c = DatumGetInt32(FunctionCall2Coll(&tc->cmp_proc_finfo, C_COLLATION_OID, v[i].value, best.value));
		if (best.isnull || (smallest ? c < 0 : c > 0))
			best = v[i];
	}
	return best;
}

/* Elements of a type without an equality, such as json, are compared by their bytes. */
static bool
same_element(TypeCacheEntry *tc, Datum a, Datum b)
{
	CHECK_FOR_INTERRUPTS();
	return OidIsValid(tc->eq_opr) ? DatumGetBool(FunctionCall2Coll(&tc->eq_opr_finfo, C_COLLATION_OID, a, b)) :
		datum_image_eq(a, b, tc->typbyval, tc->typlen);
}

static uint32
hash_element(TypeCacheEntry *tc, Datum a)
{
	if (!OidIsValid(tc->eq_opr))
		return datum_image_hash(a, tc->typbyval, tc->typlen);
	return OidIsValid(tc->hash_proc) ? DatumGetUInt32(FunctionCall1Coll(&tc->hash_proc_finfo, C_COLLATION_OID, a)) : 0;
}

/* All elements, each once, in the order in which they come. */
static NullableDatum
array_union(const CvgRelColumn *col, const NullableDatum *v, int nvalues)
{
	Oid			element = get_element_type(col->codec.base);
	TypeCacheEntry *tc = lookup_type_cache(element, TYPECACHE_EQ_OPR_FINFO | TYPECACHE_HASH_PROC_FINFO);
	ArrayBuildState *all = initArrayResult(element, CurrentMemoryContext, false);
	List	  **buckets;		/* of the elements that stay; the last one is for NULL */
	bool		any = false;
	int			n = 0;

	for (int i = 0; i < nvalues; i++)
	{
		ArrayIterator it = v[i].isnull ? NULL : array_create_iterator(DatumGetArrayTypeP(v[i].value), 0, NULL);
		NullableDatum e;

		any |= it != NULL;
		while (it != NULL && array_iterate(it, &e.value, &e.isnull))
			accumArrayResult(all, e.value, e.isnull, element, CurrentMemoryContext);
	}
	buckets = palloc0(sizeof(List *) * (all->nelems + 1));
	for (int i = 0; i < all->nelems; i++)
	{
		List	  **bucket = &buckets[all->dnulls[i] ? all->nelems : hash_element(tc, all->dvalues[i]) % all->nelems];
		bool		there = false;

		foreach_ptr(Datum, other, *bucket)
			there = there || all->dnulls[i] || same_element(tc, *other, all->dvalues[i]);
		if (there)
			continue;
		all->dvalues[n] = all->dvalues[i];
		all->dnulls[n] = all->dnulls[i];
		*bucket = lappend(*bucket, &all->dvalues[n++]);
	}
	all->nelems = n;
	return (NullableDatum) {any ? makeArrayResult(all, CurrentMemoryContext) : (Datum) 0, !any};
}

/* fn(fn(v1, v2), v3) ... */
static NullableDatum
call_function(CvgRel *rel, const CvgRelColumn *col, const NullableDatum *v, int n)
{
	LOCAL_FCINFO(fcinfo, 2);
	FmgrInfo	fn;
	CvgAsOwner	outer;
	NullableDatum result = v[0];

	fmgr_info(cvg_merge_function(rel, col->strategy->function, col->codec.type), &fn);
	outer = cvg_merge_function_enter(rel);
	for (int i = 1; i < n; i++)
	{
		/* a strict function is not called with NULL: the other value is the result */
		if (fn.fn_strict && (result.isnull || v[i].isnull))
		{
			result = result.isnull ? v[i] : result;
			continue;
		}
		InitFunctionCallInfoData(*fcinfo, &fn, 2, C_COLLATION_OID, NULL, NULL);
		fcinfo->args[0] = result;
		fcinfo->args[1] = v[i];
		result.value = FunctionCallInvoke(fcinfo);
		result.isnull = fcinfo->isnull;
	}
	cvg_as_owner_end(&outer);
	return result;
}

NullableDatum
cvg_strategy_combine(CvgRel *rel, int column, const NullableDatum *v, int n)
{
	const CvgRelColumn *col = &rel->columns[column];
	CvgStrategyKind kind = col->strategy != NULL ? col->strategy->kind : CVG_STRATEGY_LWW;

	if (n == 0)
		return (NullableDatum) {.isnull = true};
	if (kind == CVG_STRATEGY_UNION || kind == CVG_STRATEGY_SET)
		return array_union(col, v, n);
	if (kind == CVG_STRATEGY_FUNCTION)
		return call_function(rel, col, v, n);
	if (kind == CVG_STRATEGY_MAX || kind == CVG_STRATEGY_MIN)
		return largest(col, v, n, kind == CVG_STRATEGY_MIN);
	return v[n - 1];			/* the last write */
}

/* Merge the values that a cell keeps for a column. */
static NullableDatum
fold_values(CvgRel *rel, int column, const CvgCellView *view)
{
	int			n;
	const NullableDatum *v = column_values(rel, column, view, &n);

	return cvg_strategy_combine(rel, column, v, n);
}

/* One column of a row that is merged by a function, which is called for the first column only. */
static NullableDatum
row_function_column(CvgFold *fold, const char *function, const CvgCellView *view, int column)
{
	Datum		keys[CVG_MAX_KEY_COLUMNS];

	if (fold->values == NULL)
	{
		if (fold->slot != NULL)
			cvg_rel_key_values(fold->rel, fold->slot, keys);
		fold->values = cvg_row_function_fold(fold->rel, function, view, fold->slot != NULL ? keys : fold->keys);
	}
	return fold->values[column];
}

bool
cvg_strategy_folds(CvgFold *fold, int column)
{
	const CvgCellView *view = fold_cell(fold, column);

	return view->npairs > 1 || view->counted;
}

bool
cvg_strategy_keeps_former(CvgFold *fold, int column)
{
	const CvgCellView *view = fold_cell(fold, column);

	return view->npairs > 0 &&
		!cvg_unit_value_is_current(fold->rel, fold->rel->columns[column].unit, view->values[0]);
}

void
cvg_strategy_read_kept(CvgFold *fold, int column)
{
	int			n;

	(void) column_values(fold->rel, column, fold_cell(fold, column), &n);
}

Datum
cvg_strategy_fold(CvgFold *fold, int column, bool *isnull)
{
	CvgRel	   *rel = fold->rel;
	CvgRelColumn *col = &rel->columns[column];
	const CvgStrategy *s = rel->desc->granularity == CVG_GRANULARITY_ROW ? cvg_unit_strategy(rel, col->unit) : NULL;
	const CvgCellView *view = fold_cell(fold, column);
	bool		counts = view->counted && cvg_is_countable(col->codec.base);
	NullableDatum v = s != NULL && s->kind == CVG_STRATEGY_ROW_FUNCTION && view->npairs > 1 ?
		row_function_column(fold, s->function, view, column) : fold_values(rel, column, view);

	if (counts)
		v = cvg_counter_fold(rel, column, view, v);
	*isnull = v.isnull;
	return v.value;
}
