/*-------------------------------------------------------------------------
 *
 * rings.c
 *	  Showing the rings that concurrent moves have closed in a table that refers to itself.
 *
 * converge.rings() lists their rows, and converge.check() reports the tables that have them.  As
 * for orphans (orphans.c), the function for converge.check() reveals no rows, waits for no lock,
 * and reads only small tables.  In the others, it looks whether the rings on record are still
 * there.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "funcapi.h"
#include "node/backend/result_rows.h"
#include "node/catalog/orphan_searches.h"
#include "node/catalog/replicated.h"
#include "node/sql/sql.h"
#include "node/sql/try_catch.h"
#include "storage/loss/foreign_keys.h"
#include "storage/loss/rings.h"
#include "storage/rows/rowscan.h"
#include "storage/table/user_tables.h"
#include "utils/builtins.h"
#include "utils/snapmgr.h"

/* Return the name of a key as a column of a result. */
static NullableDatum
name_column(const CvgOrphanKey *key)
{
	return cvg_col(DirectFunctionCall1(namein, CStringGetDatum(key->name)));
}

/* Add a result row for a row of the ring with this number.  own_key is from cvg_row_key_sql(). */
static void
put_ring_row(FunctionCallInfo fcinfo, const CvgOrphanKey *key, const char *own_key, int number,
			 const CvgRingRow *row)
{
	CvgAsOwner	outer;
	Portal		portal = cvg_orphan_cursor(key,
										   psprintf("SELECT %s, pg_catalog.jsonb_build_object(%s)"
													" FROM %s c WHERE %s",
													own_key, key->parent_key,
													cvg_own_rows(key->table),
													cvg_ring_row_sql(row)),
										   0, NULL, NULL, &outer);
	NullableDatum keys[2];

	SPI_cursor_fetch(portal, true, 1);
	if (SPI_processed != 1)
		elog(ERROR, "could not fetch a row of table \"%s\" again", get_rel_name(key->table));
	for (int i = 0; i < lengthof(keys); i++)
		keys[i].value = SPI_getbinval(SPI_tuptable->vals[0], SPI_tuptable->tupdesc, i + 1,
									  &keys[i].isnull);
	cvg_put_row(fcinfo, name_column(key), cvg_col(Int32GetDatum(number)), keys[0], keys[1],
				cvg_col_text(row->move.stamp != 0 ? cvg_slice_string(row->move.replica) : NULL),
				cvg_col_time(row->move.stamp));
	cvg_orphan_cursor_close(portal, &outer);
}

/* converge.rings(table): list the rows of the rings in a table and its partitions. */
CVG_FUNCTION(rings)
{
	Oid			relid = PG_GETARG_OID(0);
	int			number = 0;
	const char *own_key;
	List	   *records;
	int			nest;

	cvg_check_owner_of_all_rows(relid);
	InitMaterializedSRF(fcinfo, 0);
	if (!OidIsValid(cvg_registered_root(relid)))
		return (Datum) 0;
	cvg_row_scan_lock(list_make1_oid(cvg_root_table(relid)));
	PushActiveSnapshot(GetTransactionSnapshot());
	nest = cvg_codec_enter();
	own_key = cvg_row_key_sql(cvg_root_table(relid));
	records = cvg_orphan_records();
	foreach_ptr(CvgOrphanKey, key, cvg_orphan_keys(relid))
	{
		CvgRingSearch search = {key};

		if (!cvg_key_can_form_rings(key))
			continue;
		search.settled = cvg_orphan_record_of(records, cvg_ring_record_id(key))->settled;
		cvg_search_rings(&search);
		foreach_ptr(List, ring, search.rings)
		{
			number++;
			foreach_ptr(CvgRingRow, row, ring)
				put_ring_row(fcinfo, key, own_key, number, row);
		}
	}
	cvg_codec_leave(nest);
	PopActiveSnapshot();
	return (Datum) 0;
}

/* Run the CvgRingSearch "arg" without waiting for a lock.  A CvgAttemptFn. */
static void
search_at_once(void *arg)
{
	int			nest = 0;

	cvg_pin_setting(&nest, false, "lock_timeout", "1ms");
	cvg_search_rings(arg);
	cvg_codec_leave(nest);
}

/*
 * converge_internal.tables_with_rings(): list the foreign keys of replicated tables that are known
 * to have rings.  A key that is locked or cannot be read is named by the search for its orphans.
 */
CVG_FUNCTION(tables_with_rings)
{
	int			nest = cvg_codec_enter();	/* not under the caller's search_path */
	List	   *records = cvg_orphan_records();

	InitMaterializedSRF(fcinfo, 0);
	foreach_ptr(CvgOrphanKey, key, cvg_sized_orphan_keys())
	{
		CvgRingSearch search = {key,.limit = 1};
		const CvgOrphanRecord *record;

		if (!cvg_key_can_form_rings(key) || key->size == CVG_KEY_LOCKED)
			continue;
		record = cvg_orphan_record_of(records, cvg_ring_record_id(key));
		search.settled = record->settled;
		if (key->size == CVG_KEY_LARGE && (search.among = record->found) == NULL)
			continue;
		cvg_rethrow_if_canceled(cvg_attempt(search_at_once, &search));
		if (search.rings != NIL)
			cvg_put_row(fcinfo, cvg_col(ObjectIdGetDatum(cvg_root_table(key->table))),
						name_column(key));
	}
	cvg_codec_leave(nest);
	return (Datum) 0;
}
