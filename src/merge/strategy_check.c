/*-------------------------------------------------------------------------
 *
 * strategy_check.c
 *	  Which strategies a column can have: when one is set, and when the table's
 *	  definition changes under one.
 *
 * Two things can make a strategy unfit: a new type for the column, and other
 * columns that come to move together with it.  Such DDL is refused, with a hint
 * on what to do first.  A change of type does not convert the values kept in row
 * states, so it is also refused if there are any that the new type cannot read.
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include "access/table.h"
#include "catalog/pg_inherits.h"
#include "merge/strategy_check.h"
#include "merge/unit_value.h"
#include "parser/parse_func.h"
#include "table/relrow.h"
#include "utils/builtins.h"
#include "utils/lsyscache.h"
#include "utils/typcache.h"

void
cvg_strategy_unknown(const char *text)
{
	ereport(ERROR,
			(errcode(ERRCODE_INVALID_PARAMETER_VALUE),
			 errmsg("unknown strategy \"%s\"", text),
			 errhint("Available are: lww, counter, max, min, union, jsonb_merge, siblings, function:schema.name.")));
}

CvgStrategy *
cvg_strategy_parse(const char *text, Oid type, const char *column)
{
	Oid			base = getBaseType(type);
	CvgStrategy *s;

	if (!cvg_strategy_is_name(text))
		cvg_strategy_unknown(text);
	s = cvg_strategy_known(cvg_slice_cstring(text), base, CurrentMemoryContext);
	if (s->kind == CVG_STRATEGY_LWW && strcmp(text, "lww") != 0)
		ereport(ERROR,
				(errcode(ERRCODE_DATATYPE_MISMATCH),
				 errmsg("strategy \"%s\" does not fit column \"%s\" of type %s",
						text, column, format_type_be(type)),
				 errhint("A counter is smallint, integer, bigint, numeric or double precision; union is for arrays, jsonb_merge for jsonb.")));
	if ((s->kind == CVG_STRATEGY_MAX || s->kind == CVG_STRATEGY_MIN) &&
		!OidIsValid(lookup_type_cache(base, TYPECACHE_CMP_PROC)->cmp_proc))
		ereport(ERROR,
				(errcode(ERRCODE_DATATYPE_MISMATCH),
				 errmsg("strategy \"%s\" does not fit column \"%s\": type %s has no order",
						text, column, format_type_be(type))));
	return s;
}

/* ----------------------------------------------------------------
 *		When the table changes
 * ----------------------------------------------------------------
 */

/* Like cvg_strategy_parse(), but raises no errors, and looks for the function. */
static bool
fits_type(CvgRel *rel, CvgSlice text, Oid type)
{
	Oid			base = getBaseType(type);
	CvgStrategy *s = cvg_strategy_known(text, base, CurrentMemoryContext);
	Oid			args[2] = {type, type};
	Oid			function;

	switch (s->kind)
	{
		case CVG_STRATEGY_LWW:
			return cvg_slice_eq(text, cvg_slice_cstring("lww"));
		case CVG_STRATEGY_MAX:
		case CVG_STRATEGY_MIN:
			return OidIsValid(lookup_type_cache(base, TYPECACHE_CMP_PROC)->cmp_proc);
		case CVG_STRATEGY_FUNCTION:
			function = LookupFuncName(cvg_name_list(s->function), 2, args, true);
			return OidIsValid(function) && get_func_rettype(function) == type;
		case CVG_STRATEGY_ROW_FUNCTION:
			return rel->desc->granularity == CVG_GRANULARITY_ROW;
		default:
			return true;
	}
}

bool
cvg_strategy_fits_unit(CvgRel *rel, int column, CvgStrategyKind kind)
{
	int			n = 0;

	if (kind == CVG_STRATEGY_LWW || kind == CVG_STRATEGY_SIBLINGS ||
		kind == CVG_STRATEGY_ROW_FUNCTION)
		return true;
	for (int i = 0; i < rel->desc->ncolumns; i++)
		n += rel->columns[i].unit == rel->columns[column].unit;
	return n == 1;
}

bool
cvg_strategy_fits(CvgRel *rel, int column)
{
	return rel->columns[column].unit >= 0 &&
		cvg_strategy_fits_unit(rel, column, rel->columns[column].strategy->kind) &&
		fits_type(rel, rel->desc->columns[column].strategy, rel->columns[column].codec.type);
}

void
cvg_strategies_check_units(Relation root)
{
	CvgRel	   *rel = cvg_rel(root);

	for (int i = 0; i < rel->desc->ncolumns; i++)
	{
		const char *name;

		if (rel->columns[i].strategy == NULL ||
			cvg_strategy_fits_unit(rel, i, rel->columns[i].strategy->kind))
			continue;
		name = get_attname(rel->relid, rel->columns[i].attnum, false);
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("column \"%s\" of table \"%s\" has strategy \"%s\" and cannot move together with other columns",
						name, RelationGetRelationName(root), cvg_slice_string(rel->desc->columns[i].strategy)),
				 errdetail("A CHECK, a foreign key or the partition key would tie them."),
				 errhint("Use converge.set_strategy('%s', '%s', 'lww') first.",
						 RelationGetRelationName(root), name)));
	}
}

bool
cvg_type_is_readable(Oid from, Oid to)
{
	from = getBaseType(from);
	to = getBaseType(to);
	return from == to || (cvg_is_integer_type(from) && cvg_is_integer_type(to)) ||
		((from == TEXTOID || from == VARCHAROID) && (to == TEXTOID || to == VARCHAROID));
}

/* False: the state of this row has something encoded in the column's type. */
static bool
keeps_nothing(CvgRel *rel, TupleTableSlot *slot, void *arg)
{
	int			column = *(int *) arg;
	CvgSlice	state = cvg_rel_state(rel, slot);
	CvgCellView view;

	if (!cvg_rowstate_cell(state, rel->units[rel->columns[column].unit], &view))
		return true;
	for (int i = 0; i < view.npairs; i++)
	{
		if (view.values[i].len > 0)
			return false;
	}
	return !view.counted;
}

/* Does any row, in any partition, keep values of the column? */
static bool
tree_keeps_values(Oid relid, int column)
{
	bool		found = false;

	foreach_oid(member, find_all_inheritors(relid, AccessExclusiveLock, NULL))
	{
		Relation	rel = table_open(member, NoLock);

		if (!found && rel->rd_rel->relkind == RELKIND_RELATION)
			found = !cvg_rel_each_row(cvg_rel(rel), rel, keeps_nothing, &column);
		table_close(rel, NoLock);
	}
	return found;
}

void
cvg_strategies_check_type(Oid relid, const char *column, Oid type)
{
	CvgRel	   *rel = cvg_rel_by_oid(relid);
	const char *table = get_rel_name(relid);
	int			at = rel != NULL ? cvg_descriptor_column(rel->desc, cvg_slice_cstring(column)) : -1;

	if (at < 0 || rel->columns[at].unit < 0 || !rel->has_strategies)
		return;
	if (rel->columns[at].strategy != NULL &&
		!fits_type(rel, rel->desc->columns[at].strategy, type))
		ereport(ERROR,
				(errcode(ERRCODE_DATATYPE_MISMATCH),
				 errmsg("column \"%s\" of table \"%s\" has strategy \"%s\", which does not fit type %s",
						column, table, cvg_slice_string(rel->desc->columns[at].strategy), format_type_be(type)),
				 errhint("Use converge.set_strategy('%s', '%s', 'lww') first.", table, column)));
	if (!cvg_type_is_readable(rel->columns[at].codec.type, type) && tree_keeps_values(relid, at))
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("cannot change column \"%s\" of table \"%s\" to type %s", column, table,
						format_type_be(type)),
				 errdetail("Concurrent values, or contributions to a counter, are kept in row states in the old type."),
				 errhint("End conflicts with converge.resolve(); for a counter, call converge.unreplicate() and converge.replicate() on all nodes.")));
}
