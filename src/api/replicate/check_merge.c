/*-------------------------------------------------------------------------
 *
 * check_merge.c
 *	  converge.check_merge(): counter-examples to the laws that a merge function should obey.
 *
 * We build one query around the caller's samples, and run it with the caller's rights.  A function over
 * whole rows is called as in a conflict: both rows have the same key, generated and CRDT columns are null,
 * and the third argument says who wrote what.  Each sample counts as written by another node, later than
 * those before it.  Triples are tried only in the order of their writes, as in a conflict.  We compare only
 * the columns that a merge would take from the result.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/relation.h"
#include "catalog/namespace.h"
#include "catalog/pg_type.h"
#include "funcapi.h"
#include "node/backend/result_rows.h"
#include "node/sql/sql.h"
#include "nodes/parsenodes.h"
#include "schema/replicate/table_check.h"
#include "storage/table/user_tables.h"
#include "tcop/tcopprot.h"
#include "utils/builtins.h"

/* We try so many samples, with all their pairs and triples, and show so many examples for each law. */
#define SAMPLES		"24"
#define EXAMPLES	"5"

/* For a function over values.  1: the samples, 2: the function. */
static const char value_query[] =
	"WITH s AS MATERIALIZED (SELECT pg_catalog.row_number() OVER () AS i, q.v"
	" FROM (SELECT DISTINCT d.v FROM (%1$s\n) AS d(v) LIMIT " SAMPLES ") AS q)"
	" (SELECT 'idempotent', pg_catalog.format('%%L with itself gives %%L', a.v, %2$s(a.v, a.v)) FROM s a"
	" WHERE %2$s(a.v, a.v) IS DISTINCT FROM a.v LIMIT " EXAMPLES ")"
	" UNION ALL (SELECT 'commutative', pg_catalog.format('%%L, %%L gives %%L, the other way round %%L',"
	" a.v, b.v, %2$s(a.v, b.v), %2$s(b.v, a.v)) FROM s a JOIN s b ON a.i OPERATOR(pg_catalog.<) b.i"
	" WHERE %2$s(a.v, b.v) IS DISTINCT FROM %2$s(b.v, a.v) LIMIT " EXAMPLES ")"
	" UNION ALL (SELECT 'associative', pg_catalog.format('%%L, %%L, %%L gives %%L from the left, %%L from the right',"
	" a.v, b.v, c.v, %2$s(%2$s(a.v, b.v), c.v), %2$s(a.v, %2$s(b.v, c.v))) FROM s a, s b, s c"
	" WHERE %2$s(%2$s(a.v, b.v), c.v) IS DISTINCT FROM %2$s(a.v, %2$s(b.v, c.v)) LIMIT " EXAMPLES ")";

/* The part of the row in argument n that a merge takes, as jsonb. */
#define TAKEN(n)	"(pg_catalog.to_jsonb(%" #n "$s) OPERATOR(pg_catalog.-) %4$s)"

/*
 * For a function over rows.  1: the samples, 2: the table, 3: the key's columns, 4: all columns that a merge does not
 * take, and the calls 5: f(a, a), 6: f(a, b), 7: f(b, a), 8: f(f(a, b), c), 9: f(a, f(b, c)).
 */
static const char row_query[] =
	"WITH r AS MATERIALIZED (SELECT pg_catalog.to_jsonb(d.v) AS j FROM (%1$s\n) AS d(v)),"
	" k AS MATERIALIZED (SELECT pg_catalog.jsonb_object_agg(e.key, e.value) AS j FROM"
	" (SELECT r.j FROM r LIMIT 1) AS f, pg_catalog.jsonb_each(f.j) AS e WHERE e.key OPERATOR(pg_catalog.=) ANY (%3$s)),"
	" q AS MATERIALIZED (SELECT DISTINCT r.j OPERATOR(pg_catalog.-) %4$s AS j FROM r LIMIT " SAMPLES "),"
	" n AS MATERIALIZED (SELECT pg_catalog.row_number() OVER () AS i, q.j FROM q),"
	" s AS MATERIALIZED (SELECT n.i, n.j, k.j AS key,"
	" pg_catalog.jsonb_populate_record(NULL::%2$s, n.j OPERATOR(pg_catalog.||) COALESCE(k.j, '{}')) AS v,"
	" pg_catalog.jsonb_build_object('writer', pg_catalog.format('sample %%s', n.i), 'written_at',"
	" pg_catalog.to_timestamp(n.i::pg_catalog.float8)) AS w FROM n, k)"
	" (SELECT 'key', pg_catalog.format('%%L, %%L gives key %%L instead of %%L', a.j, b.j, g.key, a.key)"
	" FROM s a JOIN s b ON a.i OPERATOR(pg_catalog.<) b.i, LATERAL"
	" (SELECT pg_catalog.jsonb_object_agg(e.key, e.value) AS key FROM pg_catalog.jsonb_each(pg_catalog.to_jsonb(%6$s)) AS e"
	" WHERE e.key OPERATOR(pg_catalog.=) ANY (%3$s)) AS g WHERE g.key IS DISTINCT FROM a.key LIMIT " EXAMPLES ")"
	" UNION ALL (SELECT 'idempotent', pg_catalog.format('%%L with itself gives %%L', a.j, g.j)"
	" FROM s a, LATERAL (SELECT " TAKEN(5) " AS j) AS g WHERE g.j IS DISTINCT FROM a.j LIMIT " EXAMPLES ")"
	" UNION ALL (SELECT 'commutative', pg_catalog.format('%%L, %%L gives %%L, the other way round %%L',"
	" a.j, b.j, g.x, g.y) FROM s a JOIN s b ON a.i OPERATOR(pg_catalog.<) b.i,"
	" LATERAL (SELECT " TAKEN(6) " AS x, " TAKEN(7) " AS y) AS g WHERE g.x IS DISTINCT FROM g.y LIMIT " EXAMPLES ")"
	" UNION ALL (SELECT 'associative', pg_catalog.format('%%L, %%L, %%L gives %%L from the left, %%L from the right',"
	" a.j, b.j, c.j, g.x, g.y) FROM s a, s b, s c, LATERAL (SELECT " TAKEN(8) " AS x, " TAKEN(9) " AS y) AS g"
	" WHERE a.i OPERATOR(pg_catalog.<=) b.i AND b.i OPERATOR(pg_catalog.<=) c.i AND g.x IS DISTINCT FROM g.y LIMIT " EXAMPLES ")";

/* The table whose rows a function fn(t, t, jsonb) takes; InvalidOid for any other function. */
static Oid
row_function_table(List *name)
{
	Oid			table = InvalidOid;

	for (FuncCandidateList c = cvg_function_candidates(name); c != NULL; c = c->next)
	{
		if (c->nargs == 2)
			return InvalidOid;	/* a function over values has priority */
		if (c->nargs == 3 && c->args[0] == c->args[1] && c->args[2] == JSONBOID)
			table = get_typ_typrelid(c->args[0]);
	}
	return table;
}

/* A call of the function in SQL.  If it returns NULL, the later row is kept. */
static char *
row_call(const char *f, const char *table, const char *mine, const char *theirs,
		 const char *mine_by, const char *theirs_by)
{
	return psprintf("COALESCE(%s(%s, %s, pg_catalog.jsonb_build_object('mine', %s, 'theirs', %s, 'table', %s)), %s)",
					f, mine, theirs, mine_by, theirs_by, quote_literal_cstr(table), theirs);
}

static char *
row_check(Oid relid, const char *f, const char *samples)
{
	const char *table = cvg_qualified_name(relid);
	char	   *ab = row_call(f, table, "a.v", "b.v", "a.w", "b.w");
	char	   *bc = row_call(f, table, "b.v", "c.v", "b.w", "c.w");
	Relation	rel = relation_open(relid, AccessShareLock);
	CvgRegistration reg;
	Bitmapset  *in_key = cvg_index_columns(cvg_registration_find(relid, &reg) ? reg.key_index : cvg_primary_key(rel));
	StringInfoData key;
	StringInfoData rest;

	initStringInfo(&key);
	initStringInfo(&rest);
	cvg_foreach_column(att, rel)
	{
		if (bms_is_member(att->attnum, in_key))
			appendStringInfo(&key, "%s%s", key.len > 0 ? ", " : "", quote_literal_cstr(NameStr(att->attname)));
		if (!cvg_is_unit_column(att, in_key))
			appendStringInfo(&rest, "%s%s", rest.len > 0 ? ", " : "", quote_literal_cstr(NameStr(att->attname)));
	}
	relation_close(rel, AccessShareLock);
	return psprintf(row_query, samples, table,
					psprintf("ARRAY[%s]::pg_catalog.text[]", key.data), psprintf("ARRAY[%s]::pg_catalog.text[]", rest.data),
					row_call(f, table, "a.v", "a.v", "a.w", "a.w"), ab, row_call(f, table, "b.v", "a.v", "b.w", "a.w"),
					row_call(f, table, ab, "c.v", "b.w", "c.w"), row_call(f, table, "a.v", bc, "a.w", "c.w"));
}

CVG_FUNCTION(check_merge)
{
	List	   *name = cvg_name_list(text_to_cstring(PG_GETARG_TEXT_PP(0)));
	char	   *f = NameListToQuotedString(name);
	char	   *samples = text_to_cstring(PG_GETARG_TEXT_PP(1));
	Oid			table = row_function_table(name);
	List	   *statements = pg_parse_query(samples);
	char	   *sql;

	/* the text becomes a subquery; if it is a valid query by itself, it cannot close the parentheses around it */
	if (list_length(statements) != 1 || !IsA(linitial_node(RawStmt, statements)->stmt, SelectStmt))
		ereport(ERROR,
				(errcode(ERRCODE_INVALID_PARAMETER_VALUE),
				 errmsg("\"%s\" is not a single query", samples)));
	sql = OidIsValid(table) ? row_check(table, f, samples) : psprintf(value_query, samples, f);
	InitMaterializedSRF(fcinfo, MAT_SRF_USE_EXPECTED_DESC);
	SPI_connect();
	if (SPI_execute(sql, true, 0) != SPI_OK_SELECT)
		elog(ERROR, "could not test the merge function");
	for (uint64 i = 0; i < SPI_processed; i++)
		cvg_put_row(fcinfo, cvg_col_text(cvg_sql_text(i, 1)), cvg_col_text(cvg_sql_text(i, 2)));
	SPI_finish();
	return (Datum) 0;
}
