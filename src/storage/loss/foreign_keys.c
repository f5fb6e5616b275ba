/*-------------------------------------------------------------------------
 *
 * foreign_keys.c
 *	  Listing the foreign keys that refer to a table or to any of its partitions.
 *
 * The keys are read from pg_constraint.  Their columns are translated by name to those of the root
 * tables, because a partition can number its columns differently.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "catalog/partition.h"
#include "catalog/pg_operator.h"
#include "node/sql/sql.h"
#include "storage/loss/foreign_keys.h"
#include "storage/table/guarantees.h"
#include "utils/builtins.h"
#include "utils/lsyscache.h"
#include "utils/syscache.h"
#include "utils/typcache.h"

/*
 * Returns a row for each column of each foreign key that refers to table $1.  The copies of a
 * constraint that partitions inherit are left out, and so are keys that do not tie a row to one
 * parent.
 */
static const char columns_query[] =
"SELECT k.oid::int8, k.conrelid::int8, k.confrelid::int8, c.attname, p.attname, u.operator::int8"
" FROM pg_constraint k"
"   CROSS JOIN unnest(k.conkey, k.confkey, k.conpfeqop) WITH ORDINALITY"
"     u (referring, referred, operator, place)"
"   JOIN pg_attribute c ON c.attrelid = k.conrelid AND c.attnum = u.referring"
"   JOIN pg_attribute p ON p.attrelid = k.confrelid AND p.attnum = u.referred"
" WHERE k.contype = 'f' AND k.conparentid = 0"
"   AND " CVG_SQL_IS_ENFORCED("k") " AND NOT " CVG_SQL_IS_TEMPORAL("k")
"   AND (k.confrelid = $1 OR pg_partition_root(k.confrelid) = $1)"
" ORDER BY k.oid, u.place";

const char *
cvg_qualified_operator(Oid operator)
{
	HeapTuple	tuple = SearchSysCache1(OPEROID, ObjectIdGetDatum(operator));
	Form_pg_operator form;
	char	   *name;

	if (!HeapTupleIsValid(tuple))
		elog(ERROR, "cache lookup failed for operator %u", operator);
	form = (Form_pg_operator) GETSTRUCT(tuple);
	name = psprintf("OPERATOR(%s.%s)", quote_identifier(get_namespace_name(form->oprnamespace)),
					NameStr(form->oprname));
	ReleaseSysCache(tuple);
	return name;
}

const char *
cvg_equals_operator(Oid type)
{
	Oid			operator = lookup_type_cache(getBaseType(type), TYPECACHE_EQ_OPR)->eq_opr;

	return OidIsValid(operator) ? cvg_qualified_operator(operator) : "OPERATOR(pg_catalog.=)";
}

Oid
cvg_root_table(Oid relid)
{
	List	   *ancestors = get_rel_relispartition(relid) ? get_partition_ancestors(relid) : NIL;

	return ancestors != NIL ? llast_oid(ancestors) : relid;
}

List *
cvg_foreign_keys_to(Oid parent)
{
	CvgTrusted	caller = cvg_trusted_begin();
	uint64		n = cvg_sql(columns_query, "o", parent);
	CvgForeignKey *key = NULL;
	List	   *keys = NIL;

	MemoryContextSwitchTo(caller.mcxt);
	for (uint64 i = 0; i < n; i++)
	{
		CvgKeyPair *pair = palloc_object(CvgKeyPair);

		if (key == NULL || key->id != (Oid) cvg_sql_int64(i, 1))
		{
			key = palloc_object(CvgForeignKey);
			*key = (CvgForeignKey) {
				.id = (Oid) cvg_sql_int64(i, 1),
				.child = cvg_root_table((Oid) cvg_sql_int64(i, 2)),
				.parent = parent,
				.declared_on = (Oid) cvg_sql_int64(i, 2),
				.declared_to = (Oid) cvg_sql_int64(i, 3)
			};
			keys = lappend(keys, key);
		}
		*pair = (CvgKeyPair) {get_attnum(key->child, cvg_sql_text(i, 4)),
							  get_attnum(parent, cvg_sql_text(i, 5)),
							  cvg_qualified_operator((Oid) cvg_sql_int64(i, 6))};
		key->pairs = lappend(key->pairs, pair);
	}
	cvg_trusted_end(&caller);
	return keys;
}
