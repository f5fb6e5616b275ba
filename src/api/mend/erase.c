/*-------------------------------------------------------------------------
 *
 * erase.c
 *	  converge.erase(): remove the copies of a row's old values.
 *
 * schema/notes/erasures.c does the work.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/htup_details.h"
#include "access/table.h"
#include "funcapi.h"
#include "node/backend/errors.h"
#include "node/catalog/meta.h"
#include "node/guc.h"
#include "schema/notes/erasures.h"
#include "storage/loss/rowjson.h"
#include "storage/rows/lookup.h"
#include "storage/table/key_names.h"
#include "storage/table/relcache.h"
#include "storage/table/user_tables.h"
#include "utils/builtins.h"
#include "utils/fmgrprotos.h"
#include "utils/jsonb.h"

/* Return a phrase that says how long the change log keeps what is in it now. */
static char *
log_keeps(void)
{
	int64		bytes = (int64) cvg_log_segment_size_mb * 1024 * 1024 * CVG_LOG_SEGMENTS;
	Datum		size = DirectFunctionCall1(pg_size_pretty, Int64GetDatum(bytes));

	return psprintf("until all nodes have fetched them, "
					"and about %s of further changes were logged",
					TextDatumGetCString(size));
}

/* converge.erase(table, key): return the number of copies here, and what the log still has. */
CVG_FUNCTION(erase)
{
	Relation	root = table_open(PG_GETARG_OID(0), RowExclusiveLock);
	CvgRel	   *rel = cvg_check_replicated(root);
	Datum		key = PG_GETARG_DATUM(1);
	CvgSlice	bytes = {NULL, 0};
	CvgFetchAnswer row = {0};
	TupleDesc	result;
	Datum		values[2];

	cvg_check_owner_of_all_rows(RelationGetRelid(root));
	if (rel->rootid != RelationGetRelid(root))
		cvg_report_not_replicated(RelationGetRelationName(root),
								  "It is a partition. Name the partitioned table instead.");
	if (rel->desc->nkeys > 0)
	{
		bytes = cvg_key_from_json(root, rel, key);
		key = cvg_key_json(root, rel, bytes);
	}
	else
		cvg_check_column_names(root, DatumGetJsonbP(key));
	if (JB_ROOT_COUNT(DatumGetJsonbP(key)) == 0)
		ereport(ERROR,
				(errcode(ERRCODE_INVALID_PARAMETER_VALUE),
				 errmsg("key has no columns"),
				 errhint("Specify the values that identify the rows as a JSON object.")));
	values[0] = Int64GetDatum(cvg_erase(root, key, bytes));
	values[1] = CStringGetTextDatum(log_keeps());
	if (bytes.len > 0)
		cvg_row_lookup(rel, bytes, &row);
	if (row.found == 1)
		ereport(NOTICE,
				(errmsg("row is still in table \"%s\"", RelationGetRelationName(root)),
				 errdetail("Only the copies of its earlier values were removed."),
				 errhint("To remove the row, delete it and call converge.erase() again.")));
	table_close(root, NoLock);
	(void) get_call_result_type(fcinfo, NULL, &result);
	PG_RETURN_DATUM(HeapTupleGetDatum(heap_form_tuple(BlessTupleDesc(result), values,
													  (bool[]) {false, false})));
}
