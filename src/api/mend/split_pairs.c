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
#include "storage/quarantine/discard.h"
#include "storage/table/relinfo.h"
#include "storage/table/user_tables.h"
#include "utils/builtins.h"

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
			cvg_put_row(fcinfo, cvg_col(ObjectIdGetDatum(relid)), cvg_col(row->key));
	}
	cvg_as_owner_end(&outer);
	relation_close(relation, NoLock);
}

/*
 * converge_internal.split_pairs(): list the quarantined rows, in tables with a rule, that conflict
 * with a row of another shop.
 */
CVG_FUNCTION(split_pairs)
{
	CvgTrusted	caller;

	InitMaterializedSRF(fcinfo, 0);
	caller = cvg_trusted_begin();
	foreach_ptr(CvgColumnText, table,
				cvg_trusted_rows("SELECT relid, split_column FROM converge.quarantine_rules"
								 " JOIN converge.branch_access USING (relid) WHERE split_column > 0"
								 " AND relid IN (SELECT relid FROM converge.quarantine)", ""))
		put_pairs(fcinfo, atooid(table[0]), pg_strtoint16(table[1]));
	cvg_trusted_end(&caller);
	return (Datum) 0;
}
