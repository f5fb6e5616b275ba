/*-------------------------------------------------------------------------
 *
 * orphans.c
 *	  Finding orphans: rows whose foreign key refers to a parent that does not exist.
 *
 * A foreign key is checked only on the node where a statement runs.  While one node inserts a row,
 * another may delete its parent, or the parent may be quarantined (set aside because it violates a
 * constraint).  The nodes then agree, and all have a row without a parent.  converge.orphans()
 * lists such rows, and converge.check() reports the tables that have them.  A branch looks only
 * where it reads all parents.
 *
 * A table is read as its owner, because the query casts its values to the type of the parent's key
 * and to json, and a cast may run a user's function.  The search for converge.check() reveals no
 * rows, so anybody may call it.  It waits for no lock, and reads only small tables whose owners may
 * read the parents.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "api/compare/orphans.h"
#include "catalog/pg_type.h"
#include "funcapi.h"
#include "node/backend/result_rows.h"
#include "node/catalog/terms.h"
#include "node/sql/own_statements.h"
#include "node/sql/sql.h"
#include "node/sql/try_catch.h"
#include "storage/bufmgr.h"
#include "storage/lmgr.h"
#include "storage/loss/foreign_keys.h"
#include "storage/table/guarantees.h"
#include "storage/table/relinfo.h"
#include "storage/table/relrow.h"
#include "storage/table/user_tables.h"
#include "storage/tombstone/tombstone.h"
#include "utils/builtins.h"
#include "utils/relcache.h"

#define FETCH_ROWS	1000

/*
 * Selects the fields of a CvgOrphanKey for each foreign key of table $1 and its partitions, or of
 * all tables if $1 is 0.  The server copies a key for each partition on either side, and we skip
 * the copies of keys that are in the result.  The last pair of a temporal key is matched by
 * overlap.
 */
static const char keys_query[] =
"WITH RECURSIVE tree (relid) AS (SELECT $1 UNION ALL SELECT i.inhrelid FROM tree"
"     JOIN pg_inherits i ON i.inhparent = tree.relid"
"     JOIN pg_class c ON c.oid = i.inhrelid AND c.relispartition),"
"   keys AS (SELECT *, " CVG_SQL_IS_TEMPORAL("k") " AS temporal FROM pg_constraint k"
"     WHERE contype = 'f' AND " CVG_SQL_IS_ENFORCED("k")
"       AND ($1 = 0::oid OR conrelid IN (TABLE tree)))"
" SELECT k.conname, k.conrelid::int8, k.confrelid::int8,"
"   string_agg(format('c.%I IS NOT NULL', ca.attname), ' AND ' ORDER BY u.i),"
"   string_agg(format('p.%I OPERATOR(%I.%s) c.%I', pa.attname, n.nspname, o.oprname, ca.attname),"
"     ' AND ' ORDER BY u.i),"
"   string_agg(format('%L, c.%I', pa.attname, ca.attname), ', ' ORDER BY u.i),"
"   min(format('pg_catalog.range_agg(p.%I) OPERATOR(pg_catalog.@>) c.%I', pa.attname, ca.attname))"
"     FILTER (WHERE k.temporal AND u.i = cardinality(k.conkey))"
" FROM keys k CROSS JOIN unnest(k.conkey, k.confkey, k.conpfeqop) WITH ORDINALITY u (c, p, op, i)"
"   JOIN pg_attribute ca ON ca.attrelid = k.conrelid AND ca.attnum = u.c"
"   JOIN pg_attribute pa ON pa.attrelid = k.confrelid AND pa.attnum = u.p"
"   JOIN pg_operator o ON o.oid = u.op JOIN pg_namespace n ON n.oid = o.oprnamespace"
" WHERE k.conparentid NOT IN (SELECT oid FROM keys)"
" GROUP BY k.oid, k.conname, k.conrelid, k.confrelid"
" ORDER BY k.conname, k.conrelid";

/* Is this node a branch that does not read all rows of a table or partition? */
static bool
lacks_rows(Oid relid)
{
	Oid			root = cvg_own_branch() != NULL ? cvg_registered_root(relid) : InvalidOid;

	return OidIsValid(root) && cvg_table_access(root).read != CVG_REACH_ALL;
}

List *
cvg_orphan_keys(Oid relid)
{
	CvgTrusted	caller = cvg_trusted_begin();
	uint64		n = cvg_sql(keys_query, "o", relid);
	List	   *result = NIL;

	MemoryContextSwitchTo(caller.mcxt);
	for (uint64 i = 0; i < n; i++)
	{
		CvgOrphanKey *key = palloc_object(CvgOrphanKey);

		*key = (CvgOrphanKey) {cvg_sql_text(i, 1), (Oid) cvg_sql_int64(i, 2),
							   (Oid) cvg_sql_int64(i, 3), cvg_sql_text(i, 4),
							   cvg_sql_text(i, 5), cvg_sql_text(i, 6), cvg_sql_text(i, 7)};
		if (!lacks_rows(key->parent))
			result = lappend(result, key);
	}
	cvg_trusted_end(&caller);
	return result;
}

/* Return the FROM and WHERE clauses for the rows "c" that violate a key. */
static char *
orphan_clauses(const CvgOrphanKey *key)
{
	return psprintf("FROM %s c WHERE %s AND NOT EXISTS (SELECT FROM %s p WHERE %s%s%s)",
					cvg_own_rows(key->table), key->given, cvg_own_rows(key->parent), key->matches,
					key->covers != NULL ? " HAVING " : "", key->covers != NULL ? key->covers : "");
}

/*
 * Connect to SPI, and open a cursor as the owner of a key's table; $1 is the text "arg".  The
 * caller ends with close_as_owner().  The query fails if a policy hides rows from the owner, since
 * a hidden parent would look like a missing one.
 */
static Portal
open_as_owner(const CvgOrphanKey *key, const char *query, Datum arg, CvgAsOwner *outer)
{
	SPIPlanPtr	plan;

	/* the first plan computes the constants of the parent's indexes, so let its owner make one */
	if (cvg_table_runs_code(key->parent))
		(void) cvg_has_rows(key->parent, "true");
	SPI_connect();
	*outer = cvg_as_owner(key->table, CVG_NO_SETTINGS);
	plan = cvg_spi_prepare(query, 1, (Oid[]) {TEXTOID}, CURSOR_OPT_GENERIC_PLAN);
	cvg_as_owner_end(outer);
	*outer = cvg_as_owner_to_run(key->table, plan);
	return SPI_cursor_open(NULL, plan, &arg, NULL, true);
}

/* End what open_as_owner() has begun. */
static void
close_as_owner(Portal portal, const CvgAsOwner *outer)
{
	SPI_cursor_close(portal);
	cvg_as_owner_end(outer);
	SPI_finish();
}

/* ----------------------------------------------------------------
 *		converge.orphans()
 * ----------------------------------------------------------------
 */

/*
 * Return an SQL expression of type jsonb for the key of a table's row "c": the unique index by
 * which replication identifies rows, or else the primary key.  Its value is null if the table has
 * neither.
 */
static const char *
row_key_sql(Oid relid)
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

/* Return the quarantined rows of a table or of its root, as the text of a JSON array. */
static Datum
quarantined_rows(Oid relid)
{
	CvgTrusted	caller = cvg_trusted_begin();
	char	   *rows = MemoryContextStrdup(caller.mcxt,
										   cvg_quarantine_shown(cvg_root_table(relid)));

	cvg_trusted_end(&caller);
	return CStringGetTextDatum(rows);
}

/*
 * Add a result row for each orphan of one foreign key: its own key, its parent's key, and whether
 * the parent is quarantined or missing.  own_key comes from row_key_sql().
 */
static void
put_orphans(FunctionCallInfo fcinfo, const CvgOrphanKey *key, const char *own_key)
{
	CvgAsOwner	outer;
	Datum		arg = quarantined_rows(key->parent);
	Datum		name = DirectFunctionCall1(namein, CStringGetDatum(key->name));
	char	   *query = psprintf("SELECT %s, pg_catalog.jsonb_build_object(%s),"
								 " CASE WHEN EXISTS (SELECT "
								 "FROM pg_catalog.jsonb_array_elements($1::pg_catalog.jsonb) q "
								 "WHERE q OPERATOR(pg_catalog.@>) "
								 "pg_catalog.jsonb_build_object(%s)) THEN 'quarantined' ELSE "
								 "'missing' END %s",
								 own_key, key->parent_key, key->parent_key, orphan_clauses(key));
	Portal		portal = open_as_owner(key, query, arg, &outer);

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
	close_as_owner(portal, &outer);
}

/* converge.orphans(table): list the orphans of a table and its partitions. */
CVG_FUNCTION(orphans)
{
	Oid			relid = PG_GETARG_OID(0);

	cvg_check_owner_of_all_rows(relid);
	InitMaterializedSRF(fcinfo, 0);
	foreach_ptr(CvgOrphanKey, key, cvg_orphan_keys(relid))
		put_orphans(fcinfo, key, row_key_sql(cvg_root_table(relid)));
	return (Datum) 0;
}

/* ----------------------------------------------------------------
 *		For converge.check()
 * ----------------------------------------------------------------
 */

int64
cvg_try_lock_count_pages(Oid relid)
{
	Relation	rel;
	int64		pages = 0;

	if (!ConditionalLockRelationOid(relid, AccessShareLock))
		return -1;
	rel = RelationIdGetRelation(relid);
	if (!RelationIsValid(rel))
		return -1;
	if (RELKIND_HAS_STORAGE(rel->rd_rel->relkind))
		pages = RelationGetNumberOfBlocks(rel);
	RelationClose(rel);
	if (get_rel_relkind(relid) != RELKIND_PARTITIONED_TABLE)
		return pages;

	/* a large table may have thousands of partitions, which need not all be locked */
	foreach_oid(partition, find_inheritance_children(relid, NoLock))
	{
		int64		more = pages > CVG_SMALL_PAGES ? 0 : cvg_try_lock_count_pages(partition);

		if (more < 0)
			return -1;
		pages += more;
	}
	return pages;
}

/* The argument and result of search_as_owner(). */
typedef struct OrphanSearch
{
	const CvgOrphanKey *key;
	bool		found;
} OrphanSearch;

/*
 * Find out whether a foreign key has an orphan; arg is an OrphanSearch.  Run this in a
 * subtransaction, since the owner may lack the right to read the parent, and casts may fail.
 */
static void
search_as_owner(void *arg)
{
	OrphanSearch *search = arg;
	CvgAsOwner	outer;
	char	   *query = psprintf("SELECT %s LIMIT 1", orphan_clauses(search->key));
	Portal		portal = open_as_owner(search->key, query, CStringGetTextDatum(""), &outer);

	SPI_cursor_fetch(portal, true, 1);
	search->found = SPI_processed > 0;
	close_as_owner(portal, &outer);
}

bool
cvg_has_orphans(const CvgOrphanKey *key)
{
	OrphanSearch search = {key};

	cvg_rethrow_if_canceled(cvg_attempt(search_as_owner, &search));
	return search.found;
}

/*
 * converge_internal.tables_with_orphans(): list the violated foreign keys of small replicated
 * tables.  Those of a partition are listed under its root.
 */
CVG_FUNCTION(tables_with_orphans)
{
	int64		pages_left = CVG_ALL_PAGES;
	int			nest;

	InitMaterializedSRF(fcinfo, 0);
	nest = cvg_codec_enter();	/* not under the caller's search_path */
	foreach_ptr(CvgOrphanKey, key, cvg_orphan_keys(InvalidOid))
	{
		Oid			root = cvg_root_table(key->table);
		int64		pages = cvg_registration_find(root, NULL) ?
			cvg_try_lock_count_pages(key->table) :
			-1;
		int64		parents = pages < 0 ? -1 : cvg_try_lock_count_pages(key->parent);

		if (parents < 0 || pages + parents > Min(CVG_SMALL_PAGES, pages_left))
			continue;			/* locked, too large, or not replicated */
		pages_left -= pages + parents;
		if (cvg_has_orphans(key))
			cvg_put_row(fcinfo, cvg_col(ObjectIdGetDatum(root)),
						cvg_col(DirectFunctionCall1(namein, CStringGetDatum(key->name))),
						cvg_col(ObjectIdGetDatum(key->parent)));
	}
	cvg_codec_leave(nest);
	return (Datum) 0;
}
