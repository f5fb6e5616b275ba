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
#include "node/catalog/pending_erasures.h"
#include "node/guc.h"
#include "schema/notes/erasures.h"
#include "storage/log/attach.h"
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
	char	   *until = psprintf("until all nodes have fetched them, "
								 "and about %s of further changes were logged",
								 TextDatumGetCString(size));
	int			minutes = (cvg_erasure_time() + SECS_PER_MINUTE - 1) / SECS_PER_MINUTE;
	bool		in_hours = minutes % MINS_PER_HOUR == 0;

	return psprintf("%s or a further %d %s passed", until,
					in_hours ? minutes / MINS_PER_HOUR : minutes, in_hours ? "h" : "min");
}

/* Tell the user what an erasure has left. */
static void
report_rest(const char *table, const CvgErased *erased)
{
	if (erased->unrecognized > 0)
		ereport(WARNING,
				(errmsg("values of the row may be left in " INT64_FORMAT
						" of the conflicts, losses, "
						"and deleted or quarantined rows of table \"%s\"",
						erased->unrecognized, table),
				 errdetail("Their keys could not be converted, or it is not known to which row "
						   "they belong."),
				 errhint("Review converge.quarantined_rows and converge.losses. "
						 "Acknowledged losses expire like conflicts and deleted rows.")));
	foreach_node(String, key, erased->duplicates)
		ereport(WARNING,
				(errmsg("a duplicate of the row stays in table \"%s\", or returns to it from the "
						"quarantine", table),
				 errdetail("Row %s has had the same unique value.", strVal(key)),
				 errhint("If it belongs to the same person, delete and erase it too.")));
	if (erased->left_set_aside)
		ereport(WARNING,
				(errmsg("values of the row may be left in changes of table \"%s\" that were set "
						"aside", table),
				 errdetail("The erasure is repeated when those have been applied."),
				 errhint("Correct the errors in converge.quarantined_changes.")));
	if (erased->left_packed)
		ereport(NOTICE,
				(errmsg("tombstone of the row is erased in the background"),
				 errdetail("That happens after this transaction, when nobody is writing to table "
						   "\"%s\".", table)));
	if (erased->left_merged)
		ereport(NOTICE,
				(errmsg("values that a strategy has merged stay in the tombstone of the row"),
				 errdetail("It expires after converge.tombstone_retention.")));
}

/* converge.erase(table, key): return the number of copies here, and what the log still has. */
CVG_FUNCTION(erase)
{
	Relation	root = table_open(PG_GETARG_OID(0), RowExclusiveLock);
	CvgRel	   *rel = cvg_check_replicated(root);
	Datum		key = PG_GETARG_DATUM(1);
	CvgSlice	bytes = {NULL, 0};
	CvgFetchAnswer row = {0};
	CvgErased	erased;
	TupleDesc	result;
	Datum		values[2];

	cvg_check_owner_of_all_rows(RelationGetRelid(root));
	if (rel->rootid != RelationGetRelid(root))
		cvg_report_not_replicated(RelationGetRelationName(root),
								  "It is a partition. Name the partitioned table instead.");
	if (rel->desc->nkeys > 0)
	{
		int			nest;

		bytes = cvg_key_from_json(root, rel, key);
		nest = cvg_codec_enter();
		key = cvg_key_json(root, rel, bytes);
		cvg_codec_leave(nest);
		cvg_row_lookup(rel, bytes, &row);
	}
	else
		cvg_check_column_names(root, DatumGetJsonbP(key));
	if (JB_ROOT_COUNT(DatumGetJsonbP(key)) == 0)
		ereport(ERROR,
				(errcode(ERRCODE_INVALID_PARAMETER_VALUE),
				 errmsg("key has no columns"),
				 errhint("Specify the values that identify the rows as a JSON object.")));
	erased = cvg_erase(rel->rootid, key, &row);
	report_rest(RelationGetRelationName(root), &erased);
	values[0] = Int64GetDatum(erased.copies);
	values[1] = CStringGetTextDatum(log_keeps());
	row = (CvgFetchAnswer) {0};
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
