/*-------------------------------------------------------------------------
 *
 * orphans.c
 *	  Rows whose foreign key leads nowhere.
 *
 * A foreign key is checked where a statement runs.  While one node inserts a row, another
 * one may delete its parent, and a parent may be quarantined: then the
 * nodes agree, and have a row without a parent.
 *
 * A table is read as its owner: casts of its values are run, to the type of the parent's key and
 * to json.  For converge.check() nothing of the rows is needed, and so anybody may ask; it waits
 * for no lock, and looks at small tables only, if their owners may read the parents.
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include "api/run.h"
#include "api/table_check.h"
#include "catalog/attempt.h"
#include "catalog/codec_settings.h"
#include "catalog/pg_type.h"
#include "catalog/replicated.h"
#include "catalog/shelves.h"
#include "catalog/sql.h"
#include "funcapi.h"
#include "storage/bufmgr.h"
#include "storage/lmgr.h"
#include "utils/builtins.h"
#include "utils/guc.h"
#include "utils/lsyscache.h"
#include "utils/rel.h"
#include "utils/relcache.h"
#include "utils/tuplestore.h"

#define FETCH_ROWS	1000

/* What check() reads at most, in pages: of the tables of one key, and in all. */
#define SMALL_PAGES	2000
#define ALL_PAGES	10000

typedef struct ForeignKey
{
	char	   *name;
	Oid			table;
	Oid			parent;
	char	   *given;			/* c has a parent */
	char	   *matches;		/* p is the parent of c */
	char	   *parent_key;		/* arguments of jsonb_build_object() */
} ForeignKey;

/* Foreign keys of one table, or of all if $1 is 0.  Temporal keys are left out: they use other operators. */
static const char keys_query[] =
"SELECT k.conname, k.conrelid::int8, k.confrelid::int8,"
"       string_agg(format('c.%I IS NOT NULL', ca.attname), ' AND ' ORDER BY u.i),"
"       string_agg(format('p.%I OPERATOR(%I.=) c.%I', pa.attname, n.nspname, ca.attname), ' AND ' ORDER BY u.i),"
"       string_agg(format('%L, c.%I', pa.attname, ca.attname), ', ' ORDER BY u.i)"
"  FROM pg_constraint k CROSS JOIN LATERAL unnest(k.conkey, k.confkey, k.conpfeqop) WITH ORDINALITY u(c, p, op, i)"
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
		*key = (ForeignKey) {cvg_sql_text(i, 1), (Oid) cvg_sql_int64(i, 2), (Oid) cvg_sql_int64(i, 3),
		cvg_sql_text(i, 4), cvg_sql_text(i, 5), cvg_sql_text(i, 6)};
		result = lappend(result, key);
	}
	cvg_trusted_end(&caller);
	return result;
}

/* As the server looks for parents: not in tables that inherit. */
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

/* Run work with SPI connected, as the table's owner, in a restricted operation. */
static void
run_as_owner(Oid relid, void (*work) (void *), void *arg)
{
	Relation	rel = relation_open(relid, AccessShareLock);
	Oid			user;
	int			security;
	int			nest = NewGUCNestLevel();

	GetUserIdAndSecContext(&user, &security);
	SetUserIdAndSecContext(rel->rd_rel->relowner,
						   security | SECURITY_LOCAL_USERID_CHANGE | SECURITY_RESTRICTED_OPERATION);
	SPI_connect();
	work(arg);
	SPI_finish();
	AtEOXact_GUC(false, nest);
	SetUserIdAndSecContext(user, security);
	relation_close(rel, NoLock);
}

/* ----------------------------------------------------------------
 *		converge.orphans()
 * ----------------------------------------------------------------
 */

typedef struct Question
{
	ReturnSetInfo *rsinfo;
	Oid			relid;
	List	   *keys;
	char	   *row_key;		/* arguments of jsonb_build_object(), or NULL */
	char	  **quarantined;	/* rows of the parent of each key, as a json array */
} Question;

/* What only we may read. */
static void
prepare(Question *q)
{
	CvgRegistration reg = {.key_index = InvalidOid};
	CvgTrusted	caller;
	ListCell   *lc;

	(void) cvg_registration_find(q->relid, &reg);
	q->keys = find_keys(q->relid);
	q->quarantined = palloc0(sizeof(char *) * (list_length(q->keys) + 1));
	caller = cvg_trusted_begin();
	foreach(lc, q->keys)
	{
		q->quarantined[foreach_current_index(lc)] =
			MemoryContextStrdup(caller.mcxt, cvg_quarantine_shown(((ForeignKey *) lfirst(lc))->parent));
	}
	cvg_trusted_end(&caller);
	q->row_key = cvg_trusted_text("SELECT string_agg(format('%L, c.%I', a.attname, a.attname), ', ' ORDER BY u.i)"
								  "  FROM pg_index x CROSS JOIN LATERAL unnest(x.indkey::int2[]) WITH ORDINALITY u(n, i)"
								  "  JOIN pg_attribute a ON a.attrelid = x.indrelid AND a.attnum = u.n"
								  " WHERE x.indrelid = $1 AND u.i <= x.indnkeyatts AND x.indexrelid = coalesce("
								  "       nullif($2, 0::oid),"
								  "       (SELECT indexrelid FROM pg_index WHERE indrelid = $1 AND indisprimary))",
								  "oo", q->relid, reg.key_index);
}

/* The rows of one key: key, parent's key, and whether that one is quarantined. */
static char *
rows_query(const Question *q, const ForeignKey *key)
{
	return psprintf("SELECT %s, pg_catalog.jsonb_build_object(%s),"
					" CASE WHEN EXISTS (SELECT FROM pg_catalog.jsonb_array_elements($1::pg_catalog.jsonb) q"
					" WHERE q OPERATOR(pg_catalog.@>) pg_catalog.jsonb_build_object(%s))"
					" THEN 'quarantined' ELSE 'missing' END %s",
					q->row_key == NULL ? "NULL::pg_catalog.jsonb" :
					psprintf("pg_catalog.jsonb_build_object(%s)", q->row_key),
					key->parent_key, key->parent_key, orphans_of(key));
}

static void
put_orphans(const Question *q, const ForeignKey *key, const char *quarantined)
{
	Oid			argtype = TEXTOID;
	Datum		arg = CStringGetTextDatum(quarantined);
	Portal		portal = SPI_cursor_open_with_args(NULL, rows_query(q, key), 1, &argtype, &arg, " ",
												   true, 0);

	for (;;)
	{
		uint64		i;

		SPI_cursor_fetch(portal, true, FETCH_ROWS);
		if (SPI_processed == 0)
			break;
		for (i = 0; i < SPI_processed; i++)
		{
			HeapTuple	tuple = SPI_tuptable->vals[i];
			TupleDesc	desc = SPI_tuptable->tupdesc;
			Datum		values[5];
			bool		nulls[5] = {false};

			values[0] = DirectFunctionCall1(namein, CStringGetDatum(key->name));
			values[1] = SPI_getbinval(tuple, desc, 1, &nulls[1]);
			values[2] = ObjectIdGetDatum(key->parent);
			values[3] = SPI_getbinval(tuple, desc, 2, &nulls[3]);
			values[4] = CStringGetTextDatum(SPI_getvalue(tuple, desc, 3));
			tuplestore_putvalues(q->rsinfo->setResult, q->rsinfo->setDesc, values, nulls);
		}
		SPI_freetuptable(SPI_tuptable);
	}
	SPI_cursor_close(portal);
}

static void
read_rows(void *arg)
{
	const Question *q = arg;
	ListCell   *lc;

	foreach(lc, q->keys)
		put_orphans(q, lfirst(lc), q->quarantined[foreach_current_index(lc)]);
}

CVG_FUNCTION(orphans)
{
	Question	q = {.rsinfo = (ReturnSetInfo *) fcinfo->resultinfo,.relid = PG_GETARG_OID(0)};

	cvg_check_owner(q.relid);
	InitMaterializedSRF(fcinfo, 0);
	prepare(&q);
	run_as_owner(q.relid, read_rows, &q);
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
	int64		pages = 0;

	if (!ConditionalLockRelationOid(relid, AccessShareLock))
		return -1;
	rel = RelationIdGetRelation(relid);
	if (!RelationIsValid(rel))
		return -1;
	/* of a partitioned table the server knows the size as of the last ANALYZE */
	if (RELKIND_HAS_STORAGE(rel->rd_rel->relkind))
		pages = RelationGetNumberOfBlocks(rel);
	else
		pages = SMALL_PAGES + 1;
	RelationClose(rel);
	return pages;
}

typedef struct Search
{
	const ForeignKey *key;
	bool		found;
} Search;

static void
look_at_rows(void *arg)
{
	Search	   *search = arg;

	search->found = cvg_sql(psprintf("SELECT %s LIMIT 1", orphans_of(search->key)), "") > 0;
}

/* A CvgAttemptFn: the owner may have no right to read the parent, and casts may fail. */
static void
search_as_owner(void *arg)
{
	run_as_owner(((Search *) arg)->key->table, look_at_rows, arg);
}

/* Can we look without disturbing anybody, and is there something to report? */
static bool
has_orphans(const ForeignKey *key, int64 *pages_left)
{
	Search		search = {key, false};
	ErrorData  *error;
	int64		pages = pages_of(key->table);
	int64		parents = pages < 0 ? -1 : pages_of(key->parent);

	if (parents < 0 || pages + parents > Min(SMALL_PAGES, *pages_left))
		return false;
	*pages_left -= pages + parents;
	error = cvg_attempt(search_as_owner, &search);
	cvg_attempt_obey(error);
	return error == NULL && search.found;
}

CVG_FUNCTION(tables_with_orphans)
{
	ReturnSetInfo *rsinfo = (ReturnSetInfo *) fcinfo->resultinfo;
	List	   *keys = find_keys(InvalidOid);
	int64		pages_left = ALL_PAGES;
	int			nest;
	ListCell   *lc;

	InitMaterializedSRF(fcinfo, 0);
	nest = cvg_codec_enter();	/* not under the caller's search_path */
	cvg_pin_setting(&nest, false, "row_security", "off");	/* an error, and no half of the rows */
	foreach(lc, keys)
	{
		ForeignKey *key = lfirst(lc);
		Datum		values[3] = {ObjectIdGetDatum(key->table),
		DirectFunctionCall1(namein, CStringGetDatum(key->name)), ObjectIdGetDatum(key->parent)};
		bool		nulls[3] = {false};

		if (has_orphans(key, &pages_left))
			tuplestore_putvalues(rsinfo->setResult, rsinfo->setDesc, values, nulls);
	}
	cvg_codec_leave(nest);
	return (Datum) 0;
}
