/*-------------------------------------------------------------------------
 *
 * strategy.c
 *	  converge.set_strategy(), reset() and resolve().
 *
 * reset() and resolve() run an UPDATE with the caller's rights.  cvg_rewriting tells the triggers what is
 * special about it.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/relation.h"
#include "access/xact.h"
#include "api/mend/acting.h"
#include "api/replicate/strategy_risks.h"
#include "catalog/pg_type.h"
#include "executor/spi.h"
#include "node/catalog/dump.h"
#include "node/catalog/replicated.h"
#include "node/sql/own_statements.h"
#include "schema/replicate/table_check.h"
#include "storage/log/identity.h"
#include "storage/merge/crdt_column.h"
#include "storage/merge/merge_function.h"
#include "storage/merge/strategies.h"
#include "storage/merge/strategy.h"
#include "storage/table/key_names.h"
#include "storage/table/relinfo.h"
#include "storage/table/user_tables.h"
#include "types/crdt_type.h"
#include "utils/builtins.h"

/* ----------------------------------------------------------------
 *		set_strategy()
 * ----------------------------------------------------------------
 */

#define FUNCTION_PREFIX	"function:"

/* A strategy as the user has typed it, without spaces around it, and with its name in lower case. */
static char *
strategy_arg(FunctionCallInfo fcinfo, int n)
{
	char	   *strategy = TextDatumGetCString(DirectFunctionCall2(btrim, PG_GETARG_DATUM(n),
																   CStringGetTextDatum(" \t\r\n")));

	/* the name of a function, after the colon, follows the rules of SQL */
	for (char *c = strategy; *c != '\0' && *c != ':'; c++)
		*c = (char) pg_ascii_tolower((unsigned char) *c);
	return strategy;
}

/*
 * The columns of a table's key, as a set of attribute numbers.  A table that is not replicated yet is going to
 * have its primary key.  ERROR if the relation cannot have strategies.
 */
static Bitmapset *
key_columns(Relation rel)
{
	Oid			relid = RelationGetRelid(rel);
	CvgRegistration reg;

	if (cvg_registration_find(relid, &reg))
		return cvg_index_columns(reg.key_index);
	if (rel->rd_rel->relispartition ||
		(rel->rd_rel->relkind != RELKIND_RELATION && rel->rd_rel->relkind != RELKIND_PARTITIONED_TABLE))
		cvg_check_registered(relid, &reg);
	(void) RelationGetIndexList(rel);	/* sets rd_pkindex */
	return OidIsValid(rel->rd_pkindex) ? cvg_index_columns(rel->rd_pkindex) : NULL;
}

/*
 * The strategy in the form in which it is stored, or an ERROR.  Columns that move together cannot be folded
 * one by one.
 */
static const char *
check_strategy(Relation rel, const char *column, const char *strategy)
{
	CvgRel	   *info = cvg_rel(rel);
	Oid			type = get_atttype(RelationGetRelid(rel), get_attnum(RelationGetRelid(rel), column));
	CvgStrategy *s;
	Oid			function = InvalidOid;

	if (cvg_crdt_of_type(type) != NULL && !cvg_is_rights_strategy(cvg_slice_cstring(strategy)))
		ereport(ERROR,
				(errcode(ERRCODE_WRONG_OBJECT_TYPE),
				 errmsg("cannot set a strategy for column \"%s\" of table \"%s\" because it is "
						"merged by its type %s", column,
						RelationGetRelationName(rel), format_type_be(type)),
				 cvg_crdt_of_type(type)->tag == CVG_CRDT_BCOUNTER ?
				 errhint("Available strategies: balanced, manual.") :
				 errhint("Strategies apply only to columns of ordinary types.")));
	s = cvg_strategy_parse(strategy, type, column);
	if (s->kind == CVG_STRATEGY_FUNCTION)
		function = info != NULL ? cvg_merge_function(info, s->function, type) :
			cvg_future_merge_function(rel, s->function, type);
	if (s->kind == CVG_STRATEGY_ROW_FUNCTION)	/* only for storage; users cannot name it */
	{
		if (info != NULL)
			(void) cvg_row_function(info, s->function);
		cvg_strategy_unknown(strategy);
	}
	if (info != NULL &&
		!cvg_strategy_fits_unit(info, cvg_descriptor_column(info->desc, cvg_slice_cstring(column)), s->kind))
		ereport(ERROR,
				(errcode(ERRCODE_FEATURE_NOT_SUPPORTED),
				 errmsg("column \"%s\" of table \"%s\" cannot have strategy \"%s\" because it is "
						"merged together with other columns",
						column, RelationGetRelationName(rel), strategy),
				 errdetail("The table is replicated by row, or the columns share a check "
						   "constraint, a foreign key, or the partition key."),
				 errhint("Available strategies: lww, siblings.")));
	if (info != NULL)
		cvg_strategy_check_nodes(function);
	cvg_strategy_warn(rel, column, s->kind);
	return OidIsValid(function) ? psprintf(FUNCTION_PREFIX "%s", cvg_function_name(function)) : strategy;
}

/*
 * Set the strategy of some columns.  A table that is not replicated only gets the labels that a dump would give it
 * (node/catalog/dump.c), where replicate() finds them.
 */
static void
set_or_record(Relation rel, List *columns, const char *strategy)
{
	Oid			relid = RelationGetRelid(rel);
	CvgStrategyRow *rows;
	CvgDot		dot;

	if (cvg_rel(rel) != NULL)
	{
		cvg_strategy_set(rel, columns, strategy);
		return;
	}

	/* the strategies of a table that was replicated once would hide the labels */
	for (int i = cvg_column_strategies(relid, &rows) - 1; i >= 0; i--)
	{
		if (!TupleDescAttr(RelationGetDescr(rel), rows[i].attnum - 1)->attisdropped)
			cvg_dump_label(relid, rows[i].attnum, rows[i].strategy, rows[i].set_by, rows[i].set_at);
	}
	cvg_strategies_delete(relid, NULL);
	CommandCounterIncrement();
	dot = cvg_dots_after(0, 1);
	foreach_ptr(char, column, columns)
		cvg_dump_label(relid, get_attnum(relid, column), cvg_slice_cstring(strategy), dot.replica, dot.stamp);
	CommandCounterIncrement();
	if (cvg_has_own_name())
		ereport(NOTICE,
				(errmsg("table \"%s\" is not replicated, so the strategy is only recorded",
						RelationGetRelationName(rel)),
				 errhint("It takes effect when you call converge.replicate().")));
}

CVG_FUNCTION(set_strategy)
{
	Oid			relid = PG_GETARG_OID(0);
	char	   *column = NameStr(*PG_GETARG_NAME(1));
	const char *strategy = strategy_arg(fcinfo, 2);
	Relation	rel = cvg_open_own_table(relid, ShareRowExclusiveLock);
	AttrNumber	attnum = get_attnum(relid, column);
	Bitmapset  *key = key_columns(rel);

	if (attnum == InvalidAttrNumber)
		ereport(ERROR,
				(errcode(ERRCODE_UNDEFINED_COLUMN),
				 errmsg("column \"%s\" of table \"%s\" does not exist", column, get_rel_name(relid))));
	if (attnum < 0 || strcmp(column, CVG_STATE_COLUMN) == 0 ||
		bms_is_member(attnum, key) || get_attgenerated(relid, attnum) != '\0')
		ereport(ERROR,
				(errcode(ERRCODE_WRONG_OBJECT_TYPE),
				 errmsg("column \"%s\" of table \"%s\" cannot have a strategy", column, get_rel_name(relid)),
				 errdetail("Key columns, generated columns, and \"%s\" are not merged.", CVG_STATE_COLUMN)));
	set_or_record(rel, list_make1(column), check_strategy(rel, column, strategy));
	relation_close(rel, NoLock);
	PG_RETURN_VOID();
}

/* Set the strategy of every column that can have one. */
CVG_FUNCTION(set_table_strategy)
{
	const char *strategy = strategy_arg(fcinfo, 1);
	Relation	rel = cvg_open_own_table(PG_GETARG_OID(0), ShareRowExclusiveLock);
	Bitmapset  *key = key_columns(rel);
	List	   *columns = NIL;

	/* a function takes whole rows here, and each column stores that */
	if (strncmp(strategy, FUNCTION_PREFIX, strlen(FUNCTION_PREFIX)) == 0)
	{
		const char *name = strategy + strlen(FUNCTION_PREFIX);
		Oid			function = cvg_rel(rel) != NULL ? cvg_row_function(cvg_rel(rel), name) :
			cvg_future_merge_function(rel, name, rel->rd_rel->reltype);

		if (cvg_rel(rel) != NULL)
			cvg_strategy_check_nodes(function);
		cvg_strategy_warn(rel, NULL, CVG_STRATEGY_ROW_FUNCTION);
		strategy = psprintf("row_" FUNCTION_PREFIX "%s", cvg_function_name(function));
	}
	else if (strcmp(strategy, "siblings") != 0 && strcmp(strategy, "lww") != 0)
		ereport(ERROR,
				(errcode(ERRCODE_INVALID_PARAMETER_VALUE),
				 errmsg("strategy \"%s\" cannot be used for a whole table", strategy),
				 errhint("Available strategies: siblings, lww, function:schema.name.")));
	cvg_foreach_column(att, rel)
	{
		if (cvg_is_unit_column(att, key))
			columns = lappend(columns, pstrdup(NameStr(att->attname)));
	}
	if (columns != NIL)
		set_or_record(rel, columns, strategy);
	relation_close(rel, NoLock);
	PG_RETURN_VOID();
}

/* ----------------------------------------------------------------
 *		reset(), resolve()
 * ----------------------------------------------------------------
 */

/* An UPDATE of a table, with one parameter. */
typedef struct Update
{
	Oid			relid;
	const char *sql;
	Oid			argtype;
	Datum		arg;
	uint64		rows;			/* how many it has changed */
	CvgActor	caller;			/* set for update_as_owner() */
} Update;

/* Run an Update as the current user.  Needs SPI. */
static void
run_update(Update *u)
{
	if (cvg_spi_execute(u->sql, 1, &u->argtype, &u->arg, NULL, false, 0) != SPI_OK_UPDATE)
		elog(ERROR, "could not run \"%s\"", u->sql);
	u->rows = SPI_processed;
}

/* Run the Update in arg as the table's owner.  A CvgAttemptFn. */
static void
update_as_owner(void *arg)
{
	Update	   *u = arg;
	CvgAsOwner	outer = cvg_act_on(&u->caller, u->relid);
	int			nest = cvg_pin_callers_times(&u->caller, u->relid, NULL);

	run_update(u);
	cvg_codec_leave(nest);
	cvg_act_end(&outer);
}

/* Run an UPDATE that the triggers are to treat specially.  A superuser runs it as the owner. */
static uint64
run_rewrite(CvgRewriting rewriting, Oid relid, const char *sql, Oid argtype, Datum arg)
{
	CvgRewriting outer = cvg_rewriting;
	Update		u = {relid, sql, argtype, arg};

	SPI_connect();
	cvg_rewriting = rewriting;
	PG_TRY();
	{
		if (superuser() && GetUserId() != cvg_table_owner(relid))
		{
			u.caller = cvg_actor_begin();
			cvg_actor_run(&u.caller, relid, update_as_owner, &u);
		}
		else
			run_update(&u);
	}
	PG_FINALLY();
	{
		cvg_rewriting = outer;
	}
	PG_END_TRY();
	SPI_finish();
	return u.rows;
}

CVG_FUNCTION(reset_counter)
{
	Oid			relid = PG_GETARG_OID(0);
	const char *column = NameStr(*PG_GETARG_NAME(1));
	Relation	rel = table_open(relid, AccessShareLock);
	CvgRel	   *info = cvg_rel(rel);
	int			at = info != NULL ? cvg_descriptor_column(info->desc, cvg_slice_cstring(column)) : -1;
	bool		counter = at >= 0 && info->columns[at].strategy != NULL && info->columns[at].strategy->kind == CVG_STRATEGY_COUNTER;
	uint64		rows;

	cvg_check_column_names(rel, PG_GETARG_JSONB_P(2));
	table_close(rel, NoLock);
	if (!counter)
		ereport(ERROR,
				(errcode(ERRCODE_WRONG_OBJECT_TYPE),
				 errmsg("column \"%s\" does not have strategy \"counter\"", column),
				 errhint("To reset a column of a counter type, use UPDATE ... SET c = converge.reset(c).")));
	rows = run_rewrite((CvgRewriting) {CVG_REWRITE_RESET, info->rootid, column}, relid,
					   psprintf("UPDATE %s AS t SET %s = 0 WHERE pg_catalog.to_jsonb(t.*) OPERATOR(pg_catalog.@>) $1",
								cvg_own_rows(relid), quote_identifier(column)),
					   JSONBOID, PG_GETARG_DATUM(2));
	PG_RETURN_INT64((int64) rows);
}

/* UPDATE t SET (all that is merged) = (the row's) WHERE key = the row's */
static char *
resolve_command(CvgRel *info)
{
	StringInfoData set;
	StringInfoData where;

	initStringInfo(&set);
	initStringInfo(&where);
	for (int i = 0; i < info->desc->ncolumns; i++)
	{
		const char *name = quote_identifier(get_attname(info->relid, info->columns[i].attnum, false));

		if (info->desc->columns[i].flags & CVG_COL_GENERATED)
			continue;
		if (info->desc->columns[i].keypos > 0)
			appendStringInfo(&where, "%s t.%s OPERATOR(pg_catalog.=) ($1).%s",
							 where.len > 0 ? " AND" : "", name, name);
		else
			appendStringInfo(&set, "%s %s = ($1).%s", set.len > 0 ? "," : "", name, name);
	}
	if (where.len == 0)			/* without a key, a row is known by its birth */
		appendStringInfo(&where, " converge.birth(t.%s) OPERATOR(pg_catalog.=) converge.birth(($1).%s)",
						 CVG_STATE_COLUMN, CVG_STATE_COLUMN);
	return psprintf("UPDATE %s AS t SET%s WHERE%s", cvg_own_rows(info->relid), set.data,
					where.data);
}

CVG_FUNCTION(resolve)
{
	Oid			type = get_fn_expr_argtype(fcinfo->flinfo, 0);
	Relation	rel = relation_open(cvg_table_of_row(type, NULL), RowExclusiveLock);
	CvgRel	   *info = cvg_check_replicated(rel);
	char	   *command = resolve_command(info);

	relation_close(rel, NoLock);
	if (run_rewrite((CvgRewriting) {CVG_REWRITE_RESOLVE, info->rootid}, info->relid, command,
					type, PG_GETARG_DATUM(0)) == 0)
		ereport(ERROR,
				(errcode(ERRCODE_NO_DATA_FOUND),
				 errmsg("table \"%s\" has no row with this key", get_rel_name(info->relid))));
	PG_RETURN_VOID();
}
