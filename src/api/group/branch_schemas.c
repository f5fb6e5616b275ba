/*-------------------------------------------------------------------------
 *
 * branch_schemas.c
 *	  converge.set_schema_access(): the access of all tables in a schema, and of its future ones.
 *
 * The call plans the caller's tables whose access nobody has set by hand
 * (schema/ddl/access_plan.c), and then calls set_branch_access() for each.  It leaves a rule for
 * the caller, and for each owner of a table in the schema for whom the caller may act.  So a
 * superuser's call covers the future tables of the application, and not those of a later role.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "api/group/plan_remarks.h"
#include "catalog/namespace.h"
#include "catalog/pg_namespace.h"
#include "funcapi.h"
#include "node/backend/result_rows.h"
#include "node/catalog/replicated.h"
#include "node/sql/sql.h"
#include "schema/ddl/access_plan.h"
#include "schema/notes/schema_notes.h"
#include "schema/replicate/split_tables.h"
#include "storage/lmgr.h"
#include "storage/rights/as_owner.h"
#include "storage/table/user_tables.h"
#include "utils/acl.h"
#include "utils/builtins.h"
#include "utils/lsyscache.h"

/* The arguments of set_schema_access(). */
enum
{
	ARG_SCHEMA,
	ARG_BY,
	ARG_WRITE,
	ARG_DELETES,
	ARG_NULLS,
	ARG_OTHERS,
	ARG_FUTURE,
	ARG_PREVIEW
};

/* Return which of some words an argument is, or NULL if it is null.  ERROR if it is none. */
static const char *
read_choice(FunctionCallInfo fcinfo, int arg, const char *name, const char *const *choices)
{
	return PG_ARGISNULL(arg) ? NULL :
		choices[cvg_parse_choice(name, text_to_cstring(PG_GETARG_TEXT_PP(arg)), choices)];
}

/* Return the rule that the arguments ask for.  ERROR if it is invalid. */
static CvgSchemaRule
read_rule(FunctionCallInfo fcinfo)
{
	CvgSchemaRule rule = {NULL};

	cvg_check_argument(fcinfo, ARG_BY, "by");
	cvg_check_argument(fcinfo, ARG_WRITE, "write");
	cvg_check_argument(fcinfo, ARG_FUTURE, "future");
	rule.by = NameStr(*PG_GETARG_NAME(ARG_BY));
	rule.write = read_choice(fcinfo, ARG_WRITE, "write", (const char *[]) {"none", "own", NULL});
	rule.nulls = read_choice(fcinfo, ARG_NULLS, "nulls", cvg_nulls_names);
	rule.others = read_choice(fcinfo, ARG_OTHERS, "others", (const char *[]) {"none", "all", NULL});
	rule.future = read_choice(fcinfo, ARG_FUTURE, "future", cvg_reaches);
	if (!PG_ARGISNULL(ARG_DELETES))
		rule.deletes = PG_GETARG_BOOL(ARG_DELETES) ? "true" : "false";
	if (strcmp(rule.write, "none") == 0 &&
		((rule.deletes != NULL && PG_GETARG_BOOL(ARG_DELETES)) ||
		 (rule.nulls != NULL && strcmp(rule.nulls, "write") == 0)))
		ereport(ERROR,
				(errcode(ERRCODE_INVALID_PARAMETER_VALUE),
				 errmsg("invalid access for schema \"%s\"", NameStr(*PG_GETARG_NAME(ARG_SCHEMA))),
				 errdetail("Both deletes => true and nulls => 'write' require a right to write.")));
	return rule;
}

/* Return the replicated tables (OIDs) of a schema in the order of their names, and lock them. */
static List *
lock_tables(Oid schema)
{
	List	   *relids = NIL;

	foreach_ptr(CvgColumnText, row,
				cvg_trusted_rows("SELECT oid FROM pg_class WHERE relnamespace = $1"
								 "   AND relkind IN ('r', 'p') AND NOT relispartition"
								 " ORDER BY relname", "o", schema))
	{
		Oid			relid = atooid(row[0]);

		if (!cvg_registration_find(relid, NULL))
			continue;
		LockRelationOid(relid, AccessShareLock);
		if (get_rel_namespace(relid) == schema && cvg_registration_find(relid, NULL))
			relids = lappend_oid(relids, relid);
	}
	return relids;
}

/* ERROR if no table has the column, since a mistyped name would make all tables "others". */
static void
check_column_exists(Oid schema, List *relids, const char *by)
{
	foreach_oid(relid, relids)
	{
		if (get_attnum(relid, by) > 0)
			return;
	}

	/* a schema may have only the children of another's tables */
	if (relids != NIL &&
		cvg_trusted_sql("SELECT FROM converge.branch_tables WHERE by = $1::name LIMIT 1", "s",
						by) == 0)
		ereport(ERROR,
				(errcode(ERRCODE_UNDEFINED_COLUMN),
				 errmsg("no replicated table of schema \"%s\" has a column \"%s\"",
						get_namespace_name(schema), by),
				 errhint("Give the name as it is stored: without quotes, and in the same case.")));
}

/* ERROR unless the caller may make a rule for a schema. */
static void
check_may_set(Oid schema, bool owns_tables)
{
	cvg_check_sets_terms("converge.set_schema_access()");
	if (!owns_tables &&
		cvg_create_aclcheck(NamespaceRelationId, schema, GetUserId()) != ACLCHECK_OK)
		aclcheck_error(ACLCHECK_NO_PRIV, OBJECT_SCHEMA, get_namespace_name(schema));
}

/* Return why the call leaves a table alone, or NULL. */
static const char *
why_left_alone(Oid relid)
{
	CvgAccess	access = cvg_table_access(relid);

	if (access.set.stamp != 0 && !access.by_rule)
		return "its access was set by hand";
	if (!cvg_class_ownercheck(relid, GetUserId()))
		return "it belongs to another role";
	return access.set.stamp == 0 && access.read == CVG_REACH_ALL ?
		"a migration tool keeps its records in it" : NULL;
}

/* Return the row for a table that keeps its access.  "command" may be NULL. */
static void
put_unchanged(FunctionCallInfo fcinfo, Oid relid, const char *reason, const char *command)
{
	CvgAccess	access = cvg_table_access(relid);
	bool		is_set = access.set.stamp != 0 || access.read != CVG_REACH_NONE;
	const char *source = access.split_column == 0 ? NULL :
		cvg_trusted_text("SELECT coalesce(by, through) FROM converge.branch_tables"
						 " WHERE \"table\"::oid = $1", "o", relid);

	cvg_put_row(fcinfo, cvg_col(ObjectIdGetDatum(relid)),
				cvg_col_text(is_set ? cvg_reaches[access.read] : NULL),
				cvg_col_text(is_set ? cvg_reaches[access.write] : NULL), cvg_col_text(source),
				cvg_col_text(reason), cvg_col_text(command));
}

/* Return the row for a table of the plan. */
static void
put_planned(FunctionCallInfo fcinfo, const CvgPlanned *table)
{
	const char *call = cvg_planned_call(table);

	if (table->read != NULL)
		cvg_put_row(fcinfo, cvg_col(ObjectIdGetDatum(table->relid)), cvg_col_text(table->read),
					cvg_col_text(table->write), cvg_col_text(table->source),
					cvg_col_text(table->reason), cvg_col_text(call));
	else
		put_unchanged(fcinfo, table->relid,
					  psprintf("%s%s%s", table->place == CVG_PLACE_UNDECIDED ? "undecided: " : "",
							   table->reason, cvg_table_access(table->relid).by_rule ?
							   "; it keeps the access that an earlier call has given it" : ""),
					  call);
}

/* converge.set_schema_access(schema, by, write, deletes, nulls, others, future, preview) */
CVG_FUNCTION(set_schema_access)
{
	CvgSchemaRule rule;
	List	   *relids;
	List	   *owners = list_make1_oid(GetUserId());
	List	   *plan = NIL;
	bool		owns_tables = false;
	Oid			schema;

	InitMaterializedSRF(fcinfo, 0);
	cvg_check_argument(fcinfo, ARG_SCHEMA, "schema");
	cvg_check_argument(fcinfo, ARG_PREVIEW, "preview");
	rule = read_rule(fcinfo);
	schema = LookupExplicitNamespace(NameStr(*PG_GETARG_NAME(ARG_SCHEMA)), false);
	LockDatabaseObject(NamespaceRelationId, schema, 0, AccessShareLock);
	relids = lock_tables(schema);
	check_column_exists(schema, relids, rule.by);
	foreach_oid(relid, relids)
	{
		const char *reason = why_left_alone(relid);

		if (cvg_class_ownercheck(relid, GetUserId()))
		{
			owners = list_append_unique_oid(owners, cvg_table_owner(relid));
			owns_tables = true;
		}
		if (reason != NULL)
			put_unchanged(fcinfo, relid, reason, NULL);
		else
			plan = lappend(plan, cvg_planned_table(relid, &rule));
	}
	plan = cvg_plan_access(plan);
	if (PG_GETARG_BOOL(ARG_PREVIEW))
		cvg_add_remarks(plan);
	else
		check_may_set(schema, owns_tables);
	foreach_ptr(CvgPlanned, table, plan)
	{
		if (table->read != NULL && !PG_GETARG_BOOL(ARG_PREVIEW))
			cvg_place_table(table);
		put_planned(fcinfo, table);
	}
	foreach_oid(owner, PG_GETARG_BOOL(ARG_PREVIEW) ? NIL : owners)
		cvg_schema_rule_set(schema, owner, rule);
	return (Datum) 0;
}
