/*-------------------------------------------------------------------------
 *
 * keyindex.c
 *	  The index that identifies the rows of a replicated table.
 *
 * It is recorded by OID, so renaming it is harmless.  But REINDEX CONCURRENTLY swaps in an index with a
 * new OID, and before 17 no event tells an extension.  So we also record the key's attribute numbers, and
 * if the recorded index is no longer valid, readers use the valid index on those columns.  The swap sends
 * a relcache invalidation, so everyone looks again before the old index stops being maintained.  The
 * manager updates the record later (janitor.c).
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include "access/genam.h"
#include "access/htup_details.h"
#include "access/table.h"
#include "catalog/keyindex.h"
#include "catalog/meta.h"
#include "catalog/pg_index.h"
#include "catalog/pg_type.h"
#include "optimizer/optimizer.h"
#include "utils/builtins.h"
#include "utils/lsyscache.h"
#include "utils/syscache.h"

ArrayType *
cvg_key_columns(Oid indexid)
{
	Relation	index = index_open(indexid, AccessShareLock);
	int			n = index->rd_index->indnkeyatts;
	Datum	   *values = palloc(sizeof(Datum) * n);
	ArrayType  *result;

	for (int i = 0; i < n; i++)
		values[i] = Int16GetDatum(index->rd_index->indkey.values[i]);
	result = construct_array(values, n, INT2OID, sizeof(int16), true, TYPALIGN_SHORT);
	index_close(index, AccessShareLock);
	return result;
}

static bool
is_valid_index(Oid indexid)
{
	HeapTuple	tuple = SearchSysCache1(INDEXRELID, ObjectIdGetDatum(indexid));
	bool		valid;

	if (!HeapTupleIsValid(tuple))
		return false;
	valid = ((Form_pg_index) GETSTRUCT(tuple))->indisvalid;
	ReleaseSysCache(tuple);
	return valid;
}

/* A user's key is unique and on plain columns, so it cannot look like this. */
static bool
looks_like_birth(Form_pg_index form)
{
	return !form->indisunique && form->indkey.values[0] == 0;
}

bool
cvg_is_birth_index(Oid indexid)
{
	HeapTuple	tuple = SearchSysCache1(INDEXRELID, ObjectIdGetDatum(indexid));
	bool		result;

	if (!HeapTupleIsValid(tuple))
		return false;
	result = looks_like_birth((Form_pg_index) GETSTRUCT(tuple));
	ReleaseSysCache(tuple);
	return result;
}

/* The user may have other indexes on expressions, but not over the state. */
static bool
is_on_state(Relation index)
{
	AttrNumber	state = get_attnum(index->rd_index->indrelid, CVG_STATE_COLUMN);
	Bitmapset  *attrs = NULL;
	bool		isnull;
	Datum		exprs = SysCacheGetAttr(INDEXRELID, index->rd_indextuple, Anum_pg_index_indexprs, &isnull);

	/* RelationGetIndexExpressions() would run functions in them */
	pull_varattnos(stringToNode(TextDatumGetCString(exprs)), 1, &attrs);
	return bms_is_member(state - FirstLowInvalidHeapAttributeNumber, attrs);
}

static bool
can_replace(Relation index, const int16 *columns, int n)
{
	Form_pg_index form = index->rd_index;

	if (!form->indisvalid || form->indnkeyatts != n ||
		!heap_attisnull(index->rd_indextuple, Anum_pg_index_indpred, NULL))
		return false;
	for (int i = 0; i < n; i++)
	{
		if (form->indkey.values[i] != columns[i])
			return false;
	}
	if (columns[0] == 0)
		return looks_like_birth(form) && is_on_state(index);
	return form->indisunique && form->indimmediate;
}

Oid
cvg_key_index_now(Oid relid, Oid recorded, ArrayType *columns)
{
	Oid			result = recorded;
	Relation	rel;
	List	   *indexes;

	if (is_valid_index(recorded))
		return recorded;
	rel = try_table_open(relid, AccessShareLock);
	if (rel == NULL)
		return recorded;
	indexes = RelationGetIndexList(rel);
	foreach_oid(indexid, indexes)
	{
		Relation	index = index_open(indexid, AccessShareLock);

		if (can_replace(index, (int16 *) ARR_DATA_PTR(columns), ARR_DIMS(columns)[0]))
			result = indexid;
		index_close(index, AccessShareLock);
	}
	list_free(indexes);
	table_close(rel, NoLock);
	return result;
}

/* RelationGetPrimaryKeyIndex() would skip a deferrable key. */
Oid
cvg_primary_key(Relation rel)
{
	List	   *indexes = RelationGetIndexList(rel);
	Oid			result = InvalidOid;

	foreach_oid(indexid, indexes)
	{
		Relation	index = index_open(indexid, AccessShareLock);

		if (index->rd_index->indisprimary)
			result = indexid;
		index_close(index, AccessShareLock);
	}
	list_free(indexes);
	return result;
}
