/*-------------------------------------------------------------------------
 *
 * orphans.c
 *	  Rows whose foreign key refers to no parent.
 *
 * A foreign key is checked only on the node where a statement runs.  While one node inserts a row,
 * another may delete its parent, or the parent may be quarantined.  The nodes then agree, and all
 * have a row without a parent.
 *
 * A table is read as its owner, because casts of its values are run, to the type of the parent's
 * key and to json.  converge.check() reveals no rows, so anybody may call it.  It waits for no
 * lock, and reads only small tables whose owners may read the parents.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/relation.h"
#include "catalog/pg_type.h"
#include "funcapi.h"
#include "node/backend/result_rows.h"
#include "node/catalog/sql.h"
#include "node/catalog/try_catch.h"
#include "storage/bufmgr.h"
#include "storage/lmgr.h"
#include "storage/table/relinfo.h"
#include "storage/table/user_tables.h"
#include "storage/tombstone/tombstone.h"
#include "utils/builtins.h"
#include "utils/relcache.h"

#define FETCH_ROWS	1000

/* How many pages check() reads at most: for one foreign key, and in total. */
#define SMALL_PAGES	2000
#define ALL_PAGES	10000

typedef struct ForeignKey
{
	char	   *name;
	Oid			table;
	Oid			parent;
	char	   *given;			/* the condition that row c refers to a parent */
	char	   *matches;		/* the condition that row p is that parent */
	char	   *parent_key;		/* arguments of jsonb_build_object() */
	char	   *quarantined;	/* rows of the parent, as a JSON array */
	bool		violated;		/* set by search_as_owner() */
} ForeignKey;

/*
 * Foreign keys of one table, or of all if $1 is 0.  Temporal keys are left out: they use other
 * operators.
 */
static const char keys_query[] =
"SELECT k.conname, k.conrelid::int8, k.confrelid::int8,"
"       string_agg(format('c.%I IS NOT NULL', ca.attname), ' AND ' ORDER BY u.i),"
"       string_agg(format('p.%I OPERATOR(%I.=) c.%I', pa.attname, n.nspname, ca.attname), ' AND ' "
"ORDER BY u.i),"
"       string_agg(format('%L, c.%I', pa.attname, ca.attname), ', ' ORDER BY u.i)"
"  FROM pg_constraint k CROSS JOIN LATERAL unnest(k.conkey, k.confkey, "
"k.conpfeqop) WITH ORDINALITY u(c, p, op, i)"
"  JOIN pg_attribute ca ON ca.attrelid = k.conrelid AND ca.attnum = u.c"
"  JOIN pg_attribute pa ON pa.attrelid = k.confrelid AND pa.attnum = u.p"
"  JOIN pg_operator o ON o.oid = u.op JOIN pg_namespace n ON n.oid = o.oprnamespace"
" WHERE k.contype = 'f' AND (k.conrelid = $1 OR $1 = 0::oid AND k.conparentid = 0)"
" GROUP BY k.oid, k.conname, k.conrelid, k.confrelid HAVING bool_and(o.oprname = '=')"
" ORDER BY k.conname, k.conrelid";

/* InvalidOid stands for all replicated tables. */
static List *
find_keys(Oid relid)
{
	CvgTrusted	caller = cvg_trusted_begin();
	uint64		n = cvg_sql(keys_query, "o", relid);
	List	   *result = NIL;

	MemoryContextSwitchTo(caller.mcxt);
	for (uint64 i = 0; i < n; i++)
	{
		ForeignKey *key;

		if (!OidIsValid(relid) && !cvg_registration_find((Oid) cvg_sql_int64(i, 2), NULL))
			continue;
		key = palloc(sizeof(ForeignKey));
		*key = (ForeignKey) {cvg_sql_text(i, 1), (Oid) cvg_sql_int64(i, 2),
							(Oid) cvg_sql_int64(i, 3), cvg_sql_text(i, 4),
							cvg_sql_text(i, 5), cvg_sql_text(i, 6)};
		result = lappend(result, key);
	}
	/* do this now, since the owner may not read the quarantine */
	if (OidIsValid(relid))
	{
		foreach_ptr(ForeignKey, key, result)
			key->quarantined = MemoryContextStrdup(caller.mcxt, cvg_quarantine_shown(key->parent));
	}
	cvg_trusted_end(&caller);
	return result;
}

/* Like the server's own checks, ignore tables that inherit. */
static const char *
from_table(Oid relid)
{
	return psprintf("%s%s", get_rel_relkind(relid) == RELKIND_PARTITIONED_TABLE ? "" : "ONLY ",
					cvg_qualified_name(relid));
}

static char *
orphans_of(const ForeignKey *key)
{
	return psprintf("FROM %s c WHERE %s AND NOT EXISTS (SELECT FROM %s p WHERE %s)",
					from_table(key->table), key->given, from_table(key->parent), key->matches);
}

/* Become the owner of a table, and connect to SPI. */
static CvgAsOwner
begin_as_owner(Oid relid)
{
	Relation	rel = relation_open(relid, AccessShareLock);
	CvgAsOwner	outer = cvg_as_owner_of_all_rows(rel->rd_rel->relowner);

	cvg_pin_user_path(&outer.nest, RelationGetNamespace(rel));	/* for expressions of indexes */
	relation_close(rel, NoLock);
	SPI_connect();
	return outer;
}

/* ----------------------------------------------------------------
 *		converge.orphans()
 * ----------------------------------------------------------------
 */

/* The key of a table's row c, as an SQL expression of type jsonb. */
static const char *
row_key(Oid relid)
{
	CvgRegistration reg = {.key_index = InvalidOid};
	char	   *columns;

	(void) cvg_registration_find(relid, &reg);
	columns = cvg_trusted_text("SELECT string_agg(format('%L, c.%I', a.attname, a.attname), ', ' "
							   "ORDER BY u.i)"
							   "  FROM pg_index x CROSS JOIN LATERAL unnest(x.indkey::int2[]) WITH "
							   "ORDINALITY u(n, i)"
							   "  JOIN pg_attribute a ON a.attrelid = x.indrelid AND a.attnum = u.n"
							   " WHERE x.indrelid = $1 AND u.i <= x.indnkeyatts "
							   "AND x.indexrelid = coalesce("
							   "       nullif($2, 0::oid),"
							   "       (SELECT indexrelid FROM pg_index "
							   "WHERE indrelid = $1 AND indisprimary))",
							   "oo", relid, reg.key_index);
	return columns == NULL ? "NULL::pg_catalog.jsonb" :
							 psprintf("pg_catalog.jsonb_build_object(%s)", columns);
}

/*
 * For each orphan of one foreign key: its key, its parent's key, and whether the parent is
 * quarantined.
 */
static void
put_orphans(FunctionCallInfo fcinfo, const ForeignKey *key, const char *own_key)
{
	Oid			argtype = TEXTOID;
	Datum		arg = CStringGetTextDatum(key->quarantined);
	Datum		name = DirectFunctionCall1(namein, CStringGetDatum(key->name));
	char	   *query = psprintf("SELECT %s, pg_catalog.jsonb_build_object(%s),"
								 " CASE WHEN EXISTS (SELECT "
								 "FROM pg_catalog.jsonb_array_elements($1::pg_catalog.jsonb) q "
								 "WHERE q OPERATOR(pg_catalog.@>) "
								 "pg_catalog.jsonb_build_object(%s)) THEN 'quarantined' ELSE "
								 "'missing' END %s",
								 own_key, key->parent_key, key->parent_key, orphans_of(key));
	Portal		portal = SPI_cursor_open_with_args(NULL, query, 1, &argtype, &arg, " ", true, 0);

	do
	{
		SPI_cursor_fetch(portal, true, FETCH_ROWS);
		for (uint64 i = 0; i < SPI_processed; i++)
		{
			NullableDatum row;
			NullableDatum parent;

			row.value = SPI_getbinval(SPI_tuptable->vals[i], SPI_tuptable->tupdesc, 1, &row.isnull);
			parent.value = SPI_getbinval(SPI_tuptable->vals[i], SPI_tuptable->tupdesc, 2,
										 &parent.isnull);
			cvg_put_row(fcinfo, cvg_col(name), row, cvg_col(ObjectIdGetDatum(key->parent)), parent,
						cvg_col_text(cvg_sql_text(i, 3)));
		}
		SPI_freetuptable(SPI_tuptable);
	} while (SPI_processed > 0);
	SPI_cursor_close(portal);
}

CVG_FUNCTION(orphans)
{
	Oid			relid = PG_GETARG_OID(0);
	List	   *keys;
	const char *own_key;
	CvgAsOwner	outer;

	cvg_check_owner_of_all_rows(relid);
	InitMaterializedSRF(fcinfo, 0);
	keys = find_keys(relid);
	own_key = row_key(relid);
	outer = begin_as_owner(relid);
	foreach_ptr(ForeignKey, key, keys)
		put_orphans(fcinfo, key, own_key);
	SPI_finish();
	cvg_as_owner_end(&outer);
	return (Datum) 0;
}

/* ----------------------------------------------------------------
 *		For converge.check()
 * ----------------------------------------------------------------
 */

/* Pages of a table; -1 if somebody has locked it, or it has gone. */
static int64
pages_of(Oid relid)
{
	Relation	rel;
	int64		pages;

	if (!ConditionalLockRelationOid(relid, AccessShareLock))
		return -1;
	rel = RelationIdGetRelation(relid);
	if (!RelationIsValid(rel))
		return -1;

	/*
	 * the size of a partitioned table is known only as of the last ANALYZE, so assume it is large
	 */
	pages = RELKIND_HAS_STORAGE(rel->rd_rel->relkind) ? RelationGetNumberOfBlocks(rel) :
														SMALL_PAGES + 1;
	RelationClose(rel);
	return pages;
}

/* A CvgAttemptFn: the owner may have no right to read the parent, and casts may fail. */
static void
search_as_owner(void *arg)
{
	ForeignKey *key = arg;
	CvgAsOwner	outer = begin_as_owner(key->table);

	key->violated = cvg_sql(psprintf("SELECT %s LIMIT 1", orphans_of(key)), "") > 0;
	SPI_finish();
	cvg_as_owner_end(&outer);
}

CVG_FUNCTION(tables_with_orphans)
{
	List	   *keys = find_keys(InvalidOid);
	int64		pages_left = ALL_PAGES;
	int			nest;

	InitMaterializedSRF(fcinfo, 0);
	nest = cvg_codec_enter();	/* not under the caller's search_path */
	/* fail rather than see only some rows */
	cvg_pin_setting(&nest, false, "row_security", "off");
	foreach_ptr(ForeignKey, key, keys)
	{
		int64		pages = pages_of(key->table);
		int64		parents = pages < 0 ? -1 : pages_of(key->parent);

		if (parents < 0 || pages + parents > Min(SMALL_PAGES, pages_left))
			continue;			/* we would disturb somebody */
		pages_left -= pages + parents;
		cvg_attempt_obey(cvg_attempt(search_as_owner, key));
		if (key->violated)
			cvg_put_row(fcinfo, cvg_col(ObjectIdGetDatum(key->table)),
						cvg_col(DirectFunctionCall1(namein, CStringGetDatum(key->name))),
						cvg_col(ObjectIdGetDatum(key->parent)));
	}
	cvg_codec_leave(nest);
	return (Datum) 0;
}
