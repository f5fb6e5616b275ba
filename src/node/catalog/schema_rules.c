/*-------------------------------------------------------------------------
 *
 * schema_rules.c
 *	  The tables converge.schema_rules, converge.restored_rules and converge.unplaced_tables.
 *
 * See schema_rules.h for what each exported function does.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/catalog/meta.h"
#include "node/catalog/schema_rules.h"
#include "node/sql/sql.h"
#include "utils/builtins.h"
#include "utils/lsyscache.h"

/* The column of converge.unplaced_tables. */
#define UNPLACED_CREATED_AT	2

bool
cvg_has_schema_rules(void)
{
	return cvg_extension_exists() && cvg_rows_any(CVG_T_SCHEMA_RULES, InvalidOid);
}

CvgSchemaRule *
cvg_schema_rule_find(Oid schema, Oid owner)
{
	foreach_ptr(CvgColumnText, row,
				cvg_trusted_rows("SELECT a.*, r.set_at FROM converge.schema_rules r,"
								 "   jsonb_to_record(r.arguments) a (by text, write text,"
								 "     deletes text, nulls text, others text, future text)"
								 " WHERE r.schema = $1 AND r.owner = $2"
								 "   AND (a.by, a.write, a.future) IS NOT NULL", "oo",
								 schema, owner))
	{
		CvgSchemaRule *rule = palloc_object(CvgSchemaRule);

		*rule = (CvgSchemaRule) {row[0], row[1], row[2], row[3], row[4], row[5],
			pg_strtoint64(row[6])};
		return rule;
	}
	return NULL;
}

CvgNamedRule
cvg_schema_rule_named(Oid schema, Oid owner, const CvgSchemaRule *rule)
{
	char	   *arguments = cvg_trusted_text("SELECT jsonb_strip_nulls(jsonb_build_object('by', $1,"
											 " 'write', $2, 'deletes', $3::bool, 'nulls', $4,"
											 " 'others', $5, 'future', $6))", "ssssss", rule->by,
											 rule->write, rule->deletes, rule->nulls, rule->others,
											 rule->future);

	return (CvgNamedRule) {get_namespace_name(schema), GetUserNameFromId(owner, false),
		rule->set_at, arguments};
}

char *
cvg_schema_rule_call(CvgNamedRule rule)
{
	return cvg_trusted_text("SELECT format('SELECT converge.set_schema_access(%L, %s)', $1,"
							"   string_agg(format('%I => %L', key, value), ', '))"
							" FROM jsonb_each_text($2::jsonb)", "ss", rule.schema, rule.arguments);
}

void
cvg_schema_rule_store(const CvgNamedRule *rule)
{
	/* no event trigger tells us of a dropped role */
	(void) cvg_trusted_sql("DELETE FROM converge.schema_rules"
						   " WHERE owner NOT IN (SELECT oid FROM pg_roles)", "");
	(void) cvg_trusted_sql("INSERT INTO converge.schema_rules AS r"
						   " SELECT n.oid, o.oid, $3, $4::jsonb FROM pg_namespace n, pg_roles o"
						   " WHERE n.nspname = $1::name AND o.rolname = $2::name"
						   " ON CONFLICT (schema, owner) DO UPDATE"
						   "   SET set_at = $3, arguments = $4::jsonb"
						   "   WHERE ($3, $4::jsonb) > (r.set_at, r.arguments)", "ssls",
						   rule->schema, rule->owner, rule->set_at, rule->arguments);
}

/* Return the rules (CvgNamedRule *) that a statement returns. */
static List *
query_rules(const char *statement)
{
	List	   *rules = NIL;

	foreach_ptr(CvgColumnText, row, cvg_trusted_rows(statement, ""))
	{
		CvgNamedRule *rule = palloc_object(CvgNamedRule);

		*rule = (CvgNamedRule) {row[0], row[1], pg_strtoint64(row[2]), row[3]};
		rules = lappend(rules, rule);
	}
	return rules;
}

List *
cvg_schema_rules(void)
{
	return query_rules("SELECT n.nspname, o.rolname, r.set_at, r.arguments"
					   " FROM converge.schema_rules r JOIN pg_namespace n ON n.oid = r.schema"
					   "   JOIN pg_roles o ON o.oid = r.owner");
}

void
cvg_schema_rules_forget(Oid schema)
{
	cvg_foreach_row(rows, CVG_T_SCHEMA_RULES, schema, RowExclusiveLock)
		cvg_rows_delete(&rows);
}

void
cvg_restored_rules_adopt(void)
{
	foreach_ptr(CvgNamedRule, rule, query_rules("DELETE FROM converge.restored_rules RETURNING *"))
		cvg_schema_rule_store(rule);
}

void
cvg_unplaced_add(Oid relid, CvgStamp created_at)
{
	if (!cvg_rows_any(CVG_T_UNPLACED_TABLES, relid))
		cvg_rows_add(CVG_T_UNPLACED_TABLES,
					 (Datum[]) {ObjectIdGetDatum(relid), Int64GetDatum(created_at), (Datum) 0},
					 (bool[]) {false, false, true}, 3);
}

CvgStamp
cvg_unplaced_since(Oid relid)
{
	CvgStamp	since = 0;

	cvg_foreach_row(rows, CVG_T_UNPLACED_TABLES, relid, AccessShareLock)
		since = DatumGetInt64(cvg_rows_get(&rows, UNPLACED_CREATED_AT));
	return since;
}

void
cvg_unplaced_explain(Oid relid, const char *reason)
{
	(void) cvg_trusted_sql("INSERT INTO converge.unplaced_tables VALUES ($1, 0, $2)"
						   " ON CONFLICT (relid) DO UPDATE SET reason = $2", "os", relid, reason);
}

void
cvg_unplaced_forget(Oid relid)
{
	cvg_foreach_row(rows, CVG_T_UNPLACED_TABLES, relid, RowExclusiveLock)
		cvg_rows_delete(&rows);
}
