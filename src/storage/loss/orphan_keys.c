/*-------------------------------------------------------------------------
 *
 * orphan_keys.c
 *	  Finding orphans: rows whose foreign key refers to a parent that does not exist.
 *
 * A foreign key is checked only on the node where a statement runs.  While one node inserts a row,
 * another may delete its parent, or the parent may be quarantined (set aside because it violates a
 * constraint).  The nodes then agree, and all have a row without a parent.  A branch looks only
 * where it reads all parents.
 *
 * A table is read as its owner, because the query casts its values to the type of the parent's key,
 * and a cast may run a user's function.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/relation.h"
#include "catalog/pg_type.h"
#include "node/catalog/terms.h"
#include "node/sql/own_statements.h"
#include "node/sql/sql.h"
#include "node/sql/try_catch.h"
#include "storage/bufmgr.h"
#include "storage/lmgr.h"
#include "storage/loss/deleted_parents.h"
#include "storage/loss/orphan_keys.h"
#include "storage/table/guarantees.h"
#include "storage/table/relinfo.h"
#include "storage/table/relrow.h"
#include "storage/table/user_tables.h"
#include "utils/builtins.h"
#include "utils/memutils.h"
#include "utils/relcache.h"
#include "utils/snapmgr.h"

/* So many bytes of deleted or quarantined parents are looked up with one query. */
#define BATCH_BYTES		((Size) 32 * 1024 * 1024)

/* ----------------------------------------------------------------
 *		Keys
 * ----------------------------------------------------------------
 */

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
"     FILTER (WHERE k.temporal AND u.i = cardinality(k.conkey)), k.oid::int8"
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
							   cvg_sql_text(i, 5), cvg_sql_text(i, 6), cvg_sql_text(i, 7),
							   (Oid) cvg_sql_int64(i, 8)};
		if (!lacks_rows(key->parent))
			result = lappend(result, key);
	}
	cvg_trusted_end(&caller);
	return result;
}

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

/* Lock the two tables of a key, and count their pages, as cvg_try_lock_count_pages() does. */
static int64
pages_of_key(const CvgOrphanKey *key)
{
	int64		pages = cvg_try_lock_count_pages(key->table);
	int64		parents = pages < 0 ? -1 : cvg_try_lock_count_pages(key->parent);

	return parents < 0 ? -1 : pages + parents;
}

bool
cvg_orphan_key_is_small(const CvgOrphanKey *key)
{
	int64		pages = pages_of_key(key);

	return pages >= 0 && pages <= CVG_SMALL_PAGES;
}

List *
cvg_sized_orphan_keys(void)
{
	int64		pages_left = CVG_ALL_PAGES;
	List	   *keys = NIL;

	foreach_ptr(CvgOrphanKey, key, cvg_orphan_keys(InvalidOid))
	{
		int64		pages;

		if (!cvg_registration_find(cvg_root_table(key->table), NULL))
			continue;
		pages = pages_of_key(key);
		key->size = pages < 0 ? CVG_KEY_LOCKED :
			pages > Min(CVG_SMALL_PAGES, pages_left) ? CVG_KEY_LARGE : CVG_KEY_SMALL;
		if (key->size == CVG_KEY_SMALL)
			pages_left -= pages;
		keys = lappend(keys, key);
	}
	return keys;
}

/* ----------------------------------------------------------------
 *		Queries
 * ----------------------------------------------------------------
 */

char *
cvg_orphan_clauses(const CvgOrphanKey *key)
{
	return psprintf("FROM %s c WHERE %s AND NOT EXISTS (SELECT FROM %s p WHERE %s%s%s)",
					cvg_own_rows(key->table), key->given, cvg_own_rows(key->parent), key->matches,
					key->covers != NULL ? " HAVING " : "", key->covers != NULL ? key->covers : "");
}

Portal
cvg_orphan_cursor(const CvgOrphanKey *key, const char *query, int nargs, Oid *types, Datum *values,
				  CvgAsOwner *outer)
{
	SPIPlanPtr	plan;

	/* the first plan computes the constants of the parent's indexes, so let its owner make one */
	if (cvg_table_runs_code(key->parent))
		(void) cvg_has_rows(key->parent, "true");
	SPI_connect();
	*outer = cvg_as_owner(key->table, CVG_NO_SETTINGS);
	plan = cvg_spi_prepare(query, nargs, types, CURSOR_OPT_GENERIC_PLAN);
	cvg_as_owner_end(outer);
	*outer = cvg_as_owner_to_run(key->table, plan);
	return SPI_cursor_open(NULL, plan, values, NULL, true);
}

void
cvg_orphan_cursor_close(Portal portal, const CvgAsOwner *outer)
{
	SPI_cursor_close(portal);
	cvg_as_owner_end(outer);
	SPI_finish();
}

List *
cvg_key_column_names(Oid rootid)
{
	CvgRegistration reg = {.key_index = InvalidOid};
	List	   *names = NIL;

	(void) cvg_registration_find(rootid, &reg);
	foreach_ptr(CvgColumnText, row,
				cvg_trusted_rows("SELECT a.attname FROM pg_index x"
								 "   CROSS JOIN unnest(x.indkey::int2[]) WITH ORDINALITY u (n, i)"
								 "   JOIN pg_attribute a"
								 "     ON a.attrelid = x.indrelid AND a.attnum = u.n"
								 " WHERE x.indrelid = $1 AND u.i <= x.indnkeyatts"
								 "   AND CASE $2 WHEN 0 THEN x.indisprimary"
								 "     ELSE x.indexrelid = $2 END"
								 " ORDER BY u.i", "oo", rootid, reg.key_index))
		names = lappend(names, row[0]);
	return names;
}

const char *
cvg_row_key_sql(Oid rootid)
{
	const char *columns = "";

	foreach_ptr(char, name, cvg_key_column_names(rootid))
		columns = psprintf("%s%s%s, c.%s", columns, *columns ? ", " : "", quote_literal_cstr(name),
						   quote_identifier(name));
	return *columns ? psprintf("pg_catalog.jsonb_build_object(%s)", columns) :
		"NULL::pg_catalog.jsonb";
}

/*
 * Return an SQL expression for a row "c" of a table, whose value is the text of a condition that
 * selects this row.  Without a key, the condition holds only until the row is updated.
 */
static char *
selection_sql(Oid rootid)
{
	List	   *names = cvg_key_column_names(rootid);
	const char *parts = "'true'";

	if (names == NIL)
		names = list_make1(pstrdup("ctid"));
	foreach_ptr(char, name, names)
	{
		Oid			type = getBaseType(get_atttype(rootid, get_attnum(rootid, name)));
		const char *column = psprintf("c.%s", quote_identifier(name));
		const char *before = psprintf(" AND %s %s ", column, cvg_equals_operator(type));
		const char *after = psprintf("::%s", format_type_extended(type, -1,
																  FORMAT_TYPE_TYPEMOD_GIVEN |
																  FORMAT_TYPE_FORCE_QUALIFY));

		parts = psprintf("%s, %s, pg_catalog.format('%%L', %s), %s", parts,
						 quote_literal_cstr(before), column, quote_literal_cstr(after));
	}
	return psprintf("pg_catalog.concat(%s)", parts);
}

/* Return a key as a CvgForeignKey; NULL if it is temporal, or its parent is not replicated. */
static const CvgForeignKey *
key_with_tombstones(const CvgOrphanKey *key)
{
	Oid			parent = cvg_root_table(key->parent);

	foreach_ptr(CvgForeignKey, other,
				cvg_registration_find(parent, NULL) ? cvg_foreign_keys_to(parent) : NIL)
	{
		if (other->id == key->id)
			return other;
	}
	return NULL;
}

/* The argument of exclude_batch(). */
typedef struct Exclusion
{
	const CvgForeignKey *foreign;
	CvgColumnArrays *arrays;
	MemoryContext mcxt;			/* for the result */
	const char *condition;		/* the result */
} Exclusion;

/* Make the condition that no row of one batch is referred to.  A CvgShelvedBatchFn. */
static bool
exclude_batch(List *rows, void *arg)
{
	Exclusion  *e = arg;
	MemoryContext old = MemoryContextSwitchTo(e->mcxt);

	e->condition = psprintf("NOT %s", cvg_refers_to_shelved(e->foreign, rows, e->arrays));
	MemoryContextSwitchTo(old);
	return false;
}

/*
 * Return the condition that the parent of "c" is not quarantined, and add its parameters to
 * *arrays.  Such a parent has a finding of its own, and is what has to be repaired.  Of very many,
 * only one batch counts.
 */
static const char *
parent_is_gone(const CvgOrphanKey *key, CvgColumnArrays *arrays)
{
	Exclusion	e = {NULL, arrays, CurrentMemoryContext, "true"};

	if (cvg_shelf_maybe_quarantined(cvg_root_table(key->parent), NULL) &&
		(e.foreign = key_with_tombstones(key)) != NULL)
		cvg_shelf_in_batches(CVG_QUARANTINE, e.foreign->parent, cvg_slice(NULL, 0), exclude_batch,
							 &e);
	return e.condition;
}

/* Do what cvg_select_rows() does, for clauses that have these parameters. */
static char *
select_rows(const CvgOrphanKey *key, const char *clauses, CvgColumnArrays *arrays)
{
	char	   *query = psprintf("SELECT %s %s", selection_sql(cvg_root_table(key->table)),
								 clauses);
	StringInfoData found;
	CvgAsOwner	outer;
	Portal		portal;

	initStringInfo(&found);
	portal = cvg_orphan_cursor(key, query, arrays->n, arrays->types, arrays->values, &outer);
	SPI_cursor_fetch(portal, true, CVG_FOUND_ROWS);
	for (uint64 i = 0; i < SPI_processed; i++)
		appendStringInfo(&found, "%s%s", i > 0 ? " OR " : "", cvg_sql_text(i, 1));
	cvg_orphan_cursor_close(portal, &outer);
	return found.len > 0 ? found.data : NULL;
}

char *
cvg_select_rows(const CvgOrphanKey *key, const char *clauses)
{
	return select_rows(key, clauses, &(CvgColumnArrays) {0});
}

/* Find orphans among the rows "c" that meet a condition, which has these parameters. */
static char *
find_orphans(const CvgOrphanKey *key, const char *condition, CvgColumnArrays *arrays)
{
	return select_rows(key, psprintf("%s AND (%s)", cvg_orphan_clauses(key), condition), arrays);
}

char *
cvg_search_orphans(const CvgOrphanKey *key)
{
	CvgColumnArrays arrays = {0};

	return find_orphans(key, parent_is_gone(key, &arrays), &arrays);
}

/* The argument and result of look_for_any(). */
typedef struct AnyOrphan
{
	const CvgOrphanKey *key;
	const char *among;			/* selects a few rows; NULL for all */
	bool		exists;
} AnyOrphan;

/* Find out whether there is an AnyOrphan.  A CvgAttemptFn. */
static void
look_for_any(void *arg)
{
	AnyOrphan  *any = arg;
	CvgColumnArrays arrays = {0};
	char	   *query = psprintf("SELECT %s AND (%s) AND %s", cvg_orphan_clauses(any->key),
								 any->among != NULL ? any->among : "true",
								 parent_is_gone(any->key, &arrays));
	int			nest = 0;
	CvgAsOwner	outer;
	Portal		portal;

	cvg_pin_setting(&nest, any->among == NULL, "lock_timeout", "1ms");
	cvg_pin_setting(&nest, any->among == NULL, "enable_seqscan", "off");
	cvg_pin_setting(&nest, any->among == NULL, "jit", "off");
	portal = cvg_orphan_cursor(any->key, query, arrays.n, arrays.types, arrays.values, &outer);
	SPI_cursor_fetch(portal, true, 1);
	any->exists = SPI_processed > 0;
	cvg_orphan_cursor_close(portal, &outer);
	cvg_codec_leave(nest);
}

bool
cvg_orphans_remain(const CvgOrphanKey *key, const char *found, ErrorData **error)
{
	AnyOrphan	any = {key, found};

	/* the owner may lack the right to read the parent, and casts may fail */
	*error = cvg_attempt(look_for_any, &any);
	cvg_rethrow_if_canceled(*error);
	return any.exists;
}

bool
cvg_has_orphans(const CvgOrphanKey *key, ErrorData **error)
{
	return cvg_orphans_remain(key, NULL, error);
}

/* ----------------------------------------------------------------
 *		Deleted parents
 * ----------------------------------------------------------------
 */

bool
cvg_can_probe(const CvgOrphanKey *key)
{
	const CvgForeignKey *foreign = key_with_tombstones(key);

	return foreign != NULL && cvg_is_searchable(foreign);
}

void
cvg_shelf_in_batches(CvgShelf shelf, Oid relid, CvgSlice settled, CvgShelvedBatchFn fn, void *arg)
{
	MemoryContext caller = CurrentMemoryContext;
	MemoryContext batch = AllocSetContextCreate(caller, "pg_converge shelved parents",
												ALLOCSET_DEFAULT_SIZES);
	List	   *rows = NIL;
	CvgShelfScan scan;

	cvg_shelf_begin(&scan, shelf, relid, PG_INT64_MIN, PG_INT64_MAX, GetActiveSnapshot());
	for (bool more = true; more;)
	{
		CHECK_FOR_INTERRUPTS();
		more = cvg_shelf_next(&scan);
		MemoryContextSwitchTo(batch);
		if (more)
		{
			CvgShelved *row = palloc_object(CvgShelved);

			cvg_shelf_row(&scan, row);
			if (settled.len == 0 || !cvg_rowstate_covered(row->state, settled))
				rows = lappend(rows, row);
		}
		if (!more || MemoryContextMemAllocated(batch, false) > BATCH_BYTES)
		{
			more &= rows == NIL || fn(rows, arg);
			rows = NIL;
			MemoryContextReset(batch);
		}
		MemoryContextSwitchTo(caller);
	}
	cvg_shelf_end(&scan);
	MemoryContextDelete(batch);
}

/* A probe for the orphans of a key. */
typedef struct OrphanProbe
{
	const CvgOrphanKey *key;
	const CvgForeignKey *foreign;
	MemoryContext mcxt;			/* for the result */
	char	   *found;			/* the result, which ends the probe */
} OrphanProbe;

/* Look for the orphans of some rows.  A CvgShelvedBatchFn for an OrphanProbe. */
static bool
probe_batch(List *rows, void *arg)
{
	OrphanProbe *probe = arg;
	CvgColumnArrays arrays = {0};
	char	   *found = find_orphans(probe->key,
									 cvg_refers_to_shelved(probe->foreign, rows, &arrays), &arrays);

	if (found != NULL)
		probe->found = MemoryContextStrdup(probe->mcxt, found);
	return found == NULL;
}

char *
cvg_probe_orphans(const CvgOrphanKey *key, CvgSlice settled)
{
	OrphanProbe probe = {key, key_with_tombstones(key), CurrentMemoryContext};

	if (probe.foreign == NULL)
		return NULL;
	cvg_shelf_in_batches(CVG_TOMBSTONES, probe.foreign->parent, settled, probe_batch, &probe);
	return probe.found;
}

/* Record the tombstones that the CvgForeignKey "arg" refers to.  A CvgShelvedBatchFn. */
static bool
keep_batch(List *rows, void *arg)
{
	(void) cvg_keep_parents(arg, rows);
	return true;
}

void
cvg_keep_parents_of(const CvgOrphanKey *key)
{
	const CvgForeignKey *foreign = key_with_tombstones(key);

	if (foreign != NULL)
		cvg_shelf_in_batches(CVG_TOMBSTONES, foreign->parent, cvg_slice(NULL, 0), keep_batch,
							 unconstify(CvgForeignKey *, foreign));
}
