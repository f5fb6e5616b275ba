/*-------------------------------------------------------------------------
 *
 * type_strategies.c
 *	  Giving new columns the strategies that their types bring.
 *
 * A domain such as converge.counter is its base type to the server and to clients, and merges by a
 * strategy.  So does a vclock: it has no dots, and needs none of what the CRDT types have.
 *
 * Each node sets such a strategy by itself, when the column becomes replicated or gets the type.
 * All use the same writer and the earliest time, so they agree, and any call of set_strategy()
 * takes precedence.  A clock that was replicated before keeps what it has, and converge.advise()
 * names it.
 *
 * A column that wins or loses together with others cannot have such a strategy.  Whoever types the
 * command is refused.  A column that comes in another way gets a warning, and check() names it.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "catalog/namespace.h"
#include "catalog/pg_type.h"
#include "core/crdt/crdt.h"
#include "node/backend/errors.h"
#include "node/backend/scope.h"
#include "node/catalog/dump.h"
#include "node/catalog/replicated.h"
#include "node/sql/sql.h"
#include "schema/replicate/replicate.h"
#include "schema/replicate/table_check.h"
#include "schema/replicate/type_strategies.h"
#include "storage/merge/bounds.h"
#include "storage/merge/strategies.h"
#include "storage/value/typeform.h"
#include "utils/builtins.h"
#include "utils/lsyscache.h"

/* A type of schema converge, and its strategy. */
typedef struct TypeStrategy
{
	const char *type;
	const char *strategy;
	CvgStrategyKind kind;
} TypeStrategy;

static const TypeStrategy type_strategies[] = {
	{"counter", "counter", CVG_STRATEGY_COUNTER},
	{"merged_flag", "max", CVG_STRATEGY_MAX},
	{"merged_jsonb", "jsonb_merge", CVG_STRATEGY_JSONB_MERGE},
	{"merged_list", "list", CVG_STRATEGY_LIST},
	{"merged_set", "set", CVG_STRATEGY_SET},
	{"merged_text", "text", CVG_STRATEGY_TEXT},
	{"vclock", "function:converge.merge", CVG_STRATEGY_FUNCTION}
};

/* Return the strategy of a type, or of one that it is a domain over; NULL if there is none. */
static const TypeStrategy *
strategy_of_type(Oid type)
{
	Oid			schema = get_namespace_oid(CVG_SCHEMA, false);

	while (OidIsValid(type))
	{
		FormData_pg_type row = cvg_type_row(type);

		for (int i = 0; row.typnamespace == schema && i < lengthof(type_strategies); i++)
		{
			if (strcmp(NameStr(row.typname), type_strategies[i].type) == 0)
				return &type_strategies[i];
		}
		type = row.typbasetype;
	}
	return NULL;
}

/* converge_internal.strategy_of_type(type): return the strategy of a merging type, or null. */
CVG_FUNCTION(strategy_of_merging_type)
{
	Oid			type = PG_GETARG_OID(0);
	const TypeStrategy *s = get_typtype(type) == TYPTYPE_DOMAIN ? strategy_of_type(type) : NULL;

	if (s == NULL || s->kind == CVG_STRATEGY_FUNCTION)
		PG_RETURN_NULL();
	PG_RETURN_TEXT_P(cstring_to_text(s->strategy));
}

/* Has somebody given a column a strategy with converge.set_strategy()? */
static bool
has_chosen_strategy(Oid relid, const char *column)
{
	return cvg_trusted_sql("SELECT FROM converge.strategies WHERE \"table\"::oid = $1"
						   " AND column_name = $2 AND set_by <> $3",
						   "oss", relid, column, CVG_SET_BY_TYPE) > 0;
}

void
cvg_check_merging_types(Relation root, Oid key_index, CvgGranularity granularity,
						const char *column)
{
	if (!cvg_may_refuse_columns())
		return;
	cvg_foreach_column(att, root)
	{
		const char *name = NameStr(att->attname);
		const TypeStrategy *s = column == NULL || strcmp(column, name) == 0 ?
			strategy_of_type(att->atttypid) : NULL;

		/* a clock is of use without its strategy */
		if (s == NULL || s->kind == CVG_STRATEGY_FUNCTION ||
			!bms_is_member(att->attnum, cvg_grouped_columns(root, key_index, granularity)) ||
			has_chosen_strategy(RelationGetRelid(root), name))
			continue;
		ereport(ERROR,
				(errcode(ERRCODE_FEATURE_NOT_SUPPORTED),
				 errmsg("column \"%s\" of table \"%s\" cannot have type %s because it is merged "
						"together with other columns",
						name, RelationGetRelationName(root), format_type_be(att->atttypid)),
				 granularity == CVG_GRANULARITY_ROW ?
				 errdetail("The table is replicated by row, so of two concurrent writes the later "
						   "one would win.") :
				 errdetail("The columns share a check constraint, a foreign key, or the partition "
						   "key, so of two concurrent writes the later one would win."),
				 errhint("%s, or give the column type %s.",
						 granularity == CVG_GRANULARITY_ROW ? "Replicate the table by column" :
						 "Keep the column out of these",
						 format_type_be(getBaseType(att->atttypid)))));
	}
}

/*
 * Is a column to get the strategy of its type?  Tells the user if it will not merge as that says.
 */
static bool
takes_strategy(CvgRel *rel, int column, const TypeStrategy *wanted)
{
	const CvgColumn *col = &rel->desc->columns[column];
	bool		has_one = (col->flags & CVG_COL_STRATEGY) != 0;
	bool		is_chosen = has_one &&
		!cvg_slice_eq(col->set_by, cvg_slice_cstring(CVG_SET_BY_TYPE));

	if (rel->columns[column].unit < 0 ||
		(has_one && cvg_slice_eq(col->strategy, cvg_slice_cstring(wanted->strategy))))
		return false;
	if (!is_chosen && rel->desc->granularity == CVG_GRANULARITY_COLUMN &&
		cvg_strategy_fits_unit(rel, column, wanted->kind))
		return true;

	/* a clock is of use without its strategy */
	if (wanted->kind != CVG_STRATEGY_FUNCTION)
		ereport(WARNING,
				(errmsg("column \"%.*s\" of table \"%s\" does not get strategy \"%s\" of its type "
						"%s",
						CVG_SLICE_ARGS(col->name), get_rel_name(rel->relid), wanted->strategy,
						format_type_be(rel->columns[column].codec.type)),
				 is_chosen ?
				 errdetail("It keeps strategy \"%.*s\", which was set with "
						   "converge.set_strategy().",
						   CVG_SLICE_ARGS(col->strategy)) :
				 errdetail("It is merged together with other columns, so of two concurrent writes "
						   "the later one wins."),
				 is_chosen ? 0 :
				 errhint("Replicate the table by column, and keep this column out of check "
						 "constraints and foreign keys of several columns.")));
	return false;
}

/* Warn of a column's CHECK constraints if its type can merge valid values to an invalid one. */
static void
warn_of_constraints(CvgRel *rel, int column, const TypeStrategy *s)
{
	const CvgRelColumn *col = &rel->columns[column];
	int			tag = col->crdt != NULL ? col->crdt->tag : 0;
	CvgBounds	bounds;

	if (s != NULL ? s->kind == CVG_STRATEGY_MAX || s->kind == CVG_STRATEGY_FUNCTION :
		tag != CVG_CRDT_PNCOUNTER && tag != CVG_CRDT_ORSET && tag != CVG_CRDT_RWSET &&
		tag != CVG_CRDT_ORMAP && tag != CVG_CRDT_CART && tag != CVG_CRDT_DOCUMENT)
		return;
	bounds = cvg_column_bounds(rel->relid, col->attnum, true);
	if (bounds.others != NIL)
		ereport(WARNING,
				(errmsg("merged values can violate constraints of table \"%s\": \"%s\"",
						get_rel_name(rel->relid), (char *) linitial(bounds.others)),
				 errdetail("Each write is checked alone. If the result of merging them is invalid, "
						   "all nodes quarantine the row."),
				 tag == CVG_CRDT_PNCOUNTER ?
				 errhint("Use type converge.counter, which stops at a limit and keeps its row, or "
						 "converge.bcounter, which never passes one.") :
				 errhint("Such a row is reported by converge.check(), with a command that brings "
						 "it back.")));
}

void
cvg_give_type_strategies(Oid relid, const char *column)
{
	CvgRel	   *rel = cvg_registration_find(relid, NULL) ? cvg_rel_by_oid(relid) : NULL;
	int			ncolumns = rel != NULL ? rel->desc->ncolumns : 0;
	CvgStrategyRow *rows = palloc_array(CvgStrategyRow, ncolumns + 1);
	int			n = 0;

	for (int i = 0; i < ncolumns; i++)
	{
		char	   *name = cvg_slice_string(rel->desc->columns[i].name);
		const TypeStrategy *s;

		if (column != NULL && strcmp(column, name) != 0)
			continue;
		s = strategy_of_type(rel->columns[i].codec.type);
		if (!cvg_is_applying())
			warn_of_constraints(rel, i, s);
		if (s != NULL && takes_strategy(rel, i, s))
			rows[n++] = (CvgStrategyRow) {name, get_attnum(relid, name),
				cvg_slice_cstring(s->strategy), cvg_slice_cstring(CVG_SET_BY_TYPE), 1};
	}
	for (const CvgStrategyRow *row = rows; row < rows + n; row++)
	{
		cvg_strategies_delete(relid, row->column);
		cvg_column_strategy_insert(relid, row);
		cvg_dump_label(relid, row->attnum, row->strategy, row->set_by, row->set_at);
	}
	if (n > 0)
		cvg_invalidate_tree(relid);
}
