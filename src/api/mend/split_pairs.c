/*-------------------------------------------------------------------------
 *
 * split_pairs.c
 *	  Finding the duplicates that automatic rules must leave to a person.
 *
 * In a split table (core/log/subset.h), a quarantined row and the visible row with its unique value
 * may belong to different shops.  Merging them would give one shop's values to another, and
 * discarding the first would delete its sale.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/relation.h"
#include "api/mend/row_sql.h"
#include "funcapi.h"
#include "node/backend/result_rows.h"
#include "node/catalog/terms.h"
#include "storage/quarantine/discard.h"
#include "storage/table/relinfo.h"
#include "storage/table/user_tables.h"

/* Does a visible row with one of a row's unique values have another value in the split column? */
static bool
has_foreign_blocker(const CvgRowTexts *row, List *indexes, AttrNumber split_column)
{
	foreach_ptr(CvgBlocker, blocker, cvg_find_blockers(row, indexes))
	{
		if (!cvg_texts_agree(row, blocker->row, split_column))
			return true;
	}
	return false;
}

/* Add the keys of such quarantined rows of a split table to the result.  Needs SPI. */
static void
put_pairs(FunctionCallInfo fcinfo, Oid relid, AttrNumber split_column)
{
	Relation	relation = relation_open(relid, AccessShareLock);
	CvgAsOwner	outer = cvg_as_owner(relid, CVG_ALL_SETTINGS);
	List	   *indexes = cvg_unique_indexes(relid);

	foreach_ptr(CvgQuarantinedRow, row, cvg_quarantined_rows(relation, (Datum) 0, INT_MAX))
	{
		if (has_foreign_blocker(cvg_quarantined_texts(row), indexes, split_column))
			cvg_put_row(fcinfo, cvg_col(row->key));
	}
	cvg_as_owner_end(&outer);
	relation_close(relation, NoLock);
}

/*
 * converge_internal.split_pairs(table): list the keys of a table's quarantined rows that conflict
 * with a row of another shop.
 */
CVG_FUNCTION(split_pairs)
{
	Oid			relid = PG_GETARG_OID(0);
	AttrNumber	split_column = cvg_table_access(relid).split_column;

	InitMaterializedSRF(fcinfo, MAT_SRF_USE_EXPECTED_DESC);
	if (split_column != InvalidAttrNumber &&
		cvg_shelf_has(CVG_QUARANTINE, relid, PG_INT64_MIN, PG_INT64_MAX, NULL))
	{
		CvgTrusted	caller = cvg_trusted_begin();

		put_pairs(fcinfo, relid, split_column);
		cvg_trusted_end(&caller);
	}
	return (Datum) 0;
}
