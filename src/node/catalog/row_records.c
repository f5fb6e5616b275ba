/*-------------------------------------------------------------------------
 *
 * row_records.c
 *	  Reading conflicts, losses and other records about rows in one form, for converge.erase().
 *
 * row_records.h describes the functions.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include <xxhash.h>

#include "catalog/pg_type.h"
#include "node/catalog/meta.h"
#include "node/catalog/row_records.h"
#include "node/shmem/stamps.h"
#include "node/sql/sql.h"
#include "utils/array.h"
#include "utils/memutils.h"
#include "utils/rel.h"
#include "utils/timestamp.h"

#define FETCH_ROWS	500

/*
 * Return the query for a scan.  "d" has the columns that ALTER EXTENSION UPDATE may have yet to
 * add.
 */
static char *
scan_query(const CvgRecordSource *source, const CvgRecordFilter *filter)
{
	return psprintf("SELECT id, place::int8, stamp, r.birth::int8, CASE WHEN r.birth = 0"
					"     AND key IS NULL THEN hashtextextended(clock::text, 0) END,"
					"   key, a, b, successor, successor_birth::int8"
					" FROM (VALUES (0, 0, NULL::jsonb)) d (birth, defined_at, belongs_to),"
					"   LATERAL (%s) r (relid, id, place, at, defined_at, birth, clock, key, a, b,"
					"     successor, successor_birth),"
					"   LATERAL (SELECT COALESCE(NULLIF(r.defined_at, 0),"
					"     (extract(epoch FROM at - '2000-01-01 00:00+00') * 1e6)::int8)) s (stamp)"
					" WHERE relid = ANY ($1) AND (%s OR %s)", source->query,
					filter->key_hash != 0 ? source->by_key : "true",
					filter->key_since != 0 ? "stamp < $3" : "false");
}

/* Return the record in a row of that query. */
static CvgRowRecord
read_record(const CvgRecordSource *source, HeapTuple tuple, TupleDesc desc)
{
	Datum		values[10];
	bool		nulls[lengthof(values)];

	heap_deform_tuple(tuple, desc, values, nulls);
#define NUMBER(i)	(nulls[i] ? 0 : DatumGetInt64(values[i]))
#define OBJECT(i)	(nulls[i] ? NULL : DatumGetJsonbP(values[i]))
	return (CvgRowRecord) {source, NUMBER(0), NUMBER(1), NUMBER(2), NUMBER(3), NUMBER(4), OBJECT(5),
						   {OBJECT(6), OBJECT(7)}, OBJECT(8), NUMBER(9)};
}

void
cvg_row_records_scan(const CvgRecordSource *source, const CvgRecordFilter *filter,
					 CvgRowRecordFn fn, void *arg)
{
	CvgTrusted	caller = cvg_trusted_begin_indexed();
	MemoryContext mcxt = AllocSetContextCreate(CurrentMemoryContext, "pg_converge record",
											   ALLOCSET_DEFAULT_SIZES);
	ArrayBuildState *relids = initArrayResult(OIDOID, CurrentMemoryContext, false);
	Oid			types[] = {OIDARRAYOID, INT8OID, INT8OID};
	Datum		args[] = {0, Int64GetDatum(filter->key_hash), Int64GetDatum(filter->key_since)};
	Portal		portal;

	foreach_oid(relid, filter->relids)
		accumArrayResult(relids, ObjectIdGetDatum(relid), false, OIDOID, CurrentMemoryContext);
	args[0] = makeArrayResult(relids, CurrentMemoryContext);
	portal = SPI_cursor_open_with_args(NULL, scan_query(source, filter), lengthof(args), types,
									   args, NULL, false, CURSOR_OPT_NO_SCROLL);
	for (uint64 n = FETCH_ROWS; n == FETCH_ROWS;)
	{
		SPITupleTable *rows;

		SPI_cursor_fetch(portal, true, FETCH_ROWS);
		rows = SPI_tuptable;
		n = SPI_processed;
		for (uint64 i = 0; i < n; i++)
		{
			MemoryContext old = MemoryContextSwitchTo(mcxt);
			CvgRowRecord record = read_record(source, rows->vals[i], rows->tupdesc);

			fn(&record, arg);
			MemoryContextSwitchTo(old);
			MemoryContextReset(mcxt);
		}
		SPI_freetuptable(rows);
	}
	SPI_cursor_close(portal);
	cvg_trusted_end(&caller);
}

bool
cvg_row_record_erase(const CvgRowRecord *record)
{
	return cvg_trusted_indexed_sql(record->source->erase, "ll", record->id, record->place) > 0;
}

int64
cvg_dot_hash(CvgDot dot)
{
	/* a sum keeps the dots of one node in order, which suits an index */
	return (int64) (XXH64(dot.replica.data, dot.replica.len, 0) + (uint64) dot.stamp);
}

int64
cvg_record_birth(CvgSlice a, CvgSlice b)
{
	if (a.len == 0 || (b.len > 0 && cvg_dots_cmp(cvg_rowstate_birth(a), cvg_rowstate_birth(b)) < 0))
		a = b;
	return a.len > 0 ? cvg_dot_hash(cvg_rowstate_birth(a)) : 0;
}

CvgStamp
cvg_record_now(void)
{
	CvgDb	   *db = cvg_db_find(MyDatabaseId);

	return db != NULL ? cvg_last_stamp(db) : GetCurrentTimestamp();
}

void
cvg_row_record_insert(Relation rel, Datum *values, bool *nulls, int ncolumns)
{
	cvg_meta_insert(rel, values, nulls, Min(ncolumns, RelationGetNumberOfAttributes(rel)));
}
