/*-------------------------------------------------------------------------
 *
 * wanted_values.c
 *	  Computing, hashing and comparing a row's values in unique indexes and exclusion constraints.
 *
 * A row that loses a conflict over such a value is *quarantined*: it is kept outside its table, and
 * so is in none of the table's indexes.  To decide whether it can become visible,
 * replication/quarantine needs the values that it *wants*, and has to compare them without the
 * index.  Globally unique indexes (storage/quarantine/guarded.c) use the same hashes.  quarantine.h
 * declares the functions.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "common/hashfn.h"
#include "optimizer/optimizer.h"
#include "storage/quarantine/quarantine.h"
#include "utils/typcache.h"

/* Return the columns that decide whether, and under which value, a row is in an index. */
Bitmapset *
cvg_index_attrs(const IndexInfo *info)
{
	Bitmapset  *attrs = NULL;

	for (int i = 0; i < info->ii_NumIndexKeyAttrs; i++)
	{
		if (info->ii_IndexAttrNumbers[i] != 0)
			attrs =
				bms_add_member(attrs,
							   info->ii_IndexAttrNumbers[i] - FirstLowInvalidHeapAttributeNumber);
	}
	pull_varattnos((Node *) info->ii_Expressions, 1, &attrs);
	pull_varattnos((Node *) info->ii_Predicate, 1, &attrs);
	return attrs;
}

/* Compute a row's values in an index.  Returns false if the row cannot conflict there. */
bool
cvg_wanted_values(IndexInfo *info, TupleTableSlot *slot, EState *estate, Datum *values, bool *nulls)
{
	ExprContext *econtext = GetPerTupleExprContext(estate);

	econtext->ecxt_scantuple = slot;
	if (info->ii_Predicate != NIL && info->ii_PredicateState == NULL)
		info->ii_PredicateState = ExecPrepareQual(info->ii_Predicate, estate);
	if (!ExecQual(info->ii_PredicateState, econtext))
		return false;
	FormIndexDatum(info, slot, estate, values, nulls);
	for (int i = 0; i < info->ii_NumIndexKeyAttrs && !info->ii_NullsNotDistinct; i++)
	{
		if (nulls[i])
			return false;
	}
	return true;
}

/* Return a hash of such values, which is equal for any two rows that exclude each other. */
int64
cvg_wanted_hash(Relation index, const IndexInfo *info, const Datum *values, const bool *nulls)
{
	const Oid  *operators = info->ii_ExclusionOps != NULL ? info->ii_ExclusionOps :
															info->ii_UniqueOps;
	uint64		hash = 0;

	Assert(info->ii_ExclusionOps != NULL || info->ii_UniqueOps != NULL);
	for (int i = 0; i < info->ii_NumIndexKeyAttrs; i++)
	{
		Oid			type = TupleDescAttr(RelationGetDescr(index), i)->atttypid;
		TypeCacheEntry *entry =
			lookup_type_cache(type, TYPECACHE_EQ_OPR | TYPECACHE_HASH_EXTENDED_PROC_FINFO);
		uint64		part = 0;

		/*
		 * hash only columns that are compared for equality; with other operators, such as &&,
		 * different values can conflict
		 */
		if (!nulls[i] && operators[i] == entry->eq_opr && OidIsValid(entry->hash_extended_proc))
			part = DatumGetUInt64(FunctionCall2Coll(&entry->hash_extended_proc_finfo,
													index->rd_indcollation[i], values[i],
													Int64GetDatum(0)));
		hash = hash_combine64(hash, part);
	}
	return (int64) hash;
}

/* Do two rows with the index values a[] and b[] exclude each other? */
bool
cvg_wanted_conflict(Relation index, const IndexInfo *info, const Datum *a, const bool *anull,
					const Datum *b, const bool *bnull)
{
	const Oid  *procs = info->ii_ExclusionOps != NULL ? info->ii_ExclusionProcs :
														info->ii_UniqueProcs;

	Assert(info->ii_ExclusionOps != NULL || info->ii_UniqueProcs != NULL);
	for (int i = 0; i < info->ii_NumIndexKeyAttrs; i++)
	{
		if (anull[i] && bnull[i])
			continue;			/* NULLS NOT DISTINCT */
		if (anull[i] || bnull[i] ||
			!DatumGetBool(OidFunctionCall2Coll(procs[i], index->rd_indcollation[i], a[i], b[i])))
			return false;
	}
	return true;
}
