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
#include "utils/builtins.h"
#include "utils/memutils.h"
#include "utils/rel.h"
#include "utils/snapmgr.h"
#include "utils/timestamp.h"

#define FETCH_ROWS	500

/* Return the query for a scan. */
static char *
scan_query(const CvgRecordSource *source, const char *where)
{
	return psprintf("SELECT id, place::int8, stamp, r.birth::int8, CASE WHEN r.birth = 0"
					"     AND key IS NULL THEN hashtextextended(clock::text, 0) END,"
					"   key, a, b, successor, successor_birth::int8, relid::int8"
					" FROM (%s) r (relid, id, place, at, defined_at, birth, clock, key, a, b,"
					"     successor, successor_birth, tag_a, tag_b),"
					"   LATERAL (SELECT COALESCE(NULLIF(r.defined_at, 0),"
					"     (extract(epoch FROM at - '2000-01-01 00:00+00') * 1e6)::int8)) s (stamp)"
					" WHERE %s", source->query, where);
}

/* Return the record in a row of that query. */
static CvgRowRecord
read_record(const CvgRecordSource *source, HeapTuple tuple, TupleDesc desc)
{
	Datum		values[11];
	bool		nulls[lengthof(values)];

	heap_deform_tuple(tuple, desc, values, nulls);
#define NUMBER(i)	(nulls[i] ? 0 : DatumGetInt64(values[i]))
#define OBJECT(i)	(nulls[i] ? NULL : DatumGetJsonbP(values[i]))
	return (CvgRowRecord) {source, (Oid) NUMBER(10), NUMBER(0), NUMBER(1), NUMBER(2), NUMBER(3),
						   NUMBER(4), OBJECT(5), {OBJECT(6), OBJECT(7)}, OBJECT(8), NUMBER(9)};
}

/* Call fn for the records in the latest SPI result, and free that.  Returns their number. */
static int
pass_records(const CvgRecordSource *source, CvgRowRecordFn fn, void *arg)
{
	MemoryContext mcxt = AllocSetContextCreate(CurrentMemoryContext, "pg_converge record",
											   ALLOCSET_DEFAULT_SIZES);
	SPITupleTable *rows = SPI_tuptable;
	int			n = (int) SPI_processed;

	for (int i = 0; i < n; i++)
	{
		MemoryContext old = MemoryContextSwitchTo(mcxt);
		CvgRowRecord record = read_record(source, rows->vals[i], rows->tupdesc);

		fn(&record, arg);
		MemoryContextSwitchTo(old);
		MemoryContextReset(mcxt);
	}
	MemoryContextDelete(mcxt);
	SPI_freetuptable(rows);
	return n;
}

/* Return a list of OIDs as an oid[]. */
static Datum
oid_array(List *oids)
{
	ArrayBuildState *array = initArrayResult(OIDOID, CurrentMemoryContext, false);

	foreach_oid(oid, oids)
		accumArrayResult(array, ObjectIdGetDatum(oid), false, OIDOID, CurrentMemoryContext);
	return makeArrayResult(array, CurrentMemoryContext);
}

void
cvg_row_records_scan(const CvgRecordSource *source, const CvgRecordFilter *filter,
					 CvgRowRecordFn fn, void *arg)
{
	CvgTrusted	caller = cvg_trusted_begin_indexed();
	const char *where = filter->key_tag == 0 ? "relid = ANY ($1)" :
		"relid = ANY ($1) AND (tag_a = ANY (string_to_array($2, ' ')::int8[])"
		" OR tag_b = ANY (string_to_array($2, ' ')::int8[]))";
	char	   *tags = psprintf("%d %d " INT64_FORMAT "%s", CVG_TAG_PENDING, CVG_TAG_UNKNOWN,
								filter->key_tag, filter->births);
	Oid			types[] = {OIDARRAYOID, TEXTOID};
	Datum		args[] = {oid_array(filter->relids), CStringGetTextDatum(tags)};
	Portal		portal = SPI_cursor_open_with_args(NULL, scan_query(source, where), lengthof(args),
												   types, args, NULL, false, CURSOR_OPT_NO_SCROLL);

	do
		SPI_cursor_fetch(portal, true, FETCH_ROWS);
	while (pass_records(source, fn, arg) == FETCH_ROWS);
	SPI_cursor_close(portal);
	cvg_trusted_end(&caller);
}

int
cvg_row_records_pending(const CvgRecordSource *source, int max, CvgRowRecordFn fn, void *arg)
{
	CvgTrusted	caller = cvg_trusted_begin();
	int			n = 0;

	/* one at a time, since a bitmap for both would have all pending records */
	for (char tag = 'a'; tag <= 'b' && n == 0; tag++)
	{
		(void) cvg_indexed_sql(scan_query(source, psprintf("tag_%c = %d LIMIT %d", tag,
														   CVG_TAG_PENDING, max)), "");
		n = pass_records(source, fn, arg);
	}
	cvg_trusted_end(&caller);
	return n;
}

void
cvg_row_record_set_tags(const CvgRowRecord *record, int64 first, int64 second)
{
	(void) cvg_indexed_sql(record->source->set_tags, "llll", record->id, record->place, first,
						   second);
}

void
cvg_row_records_reset_tags(const CvgRecordSource *source, List *relids)
{
	CvgTrusted	caller = cvg_trusted_begin();

	/* the snapshot of the transaction may be older than its lock */
	(void) SPI_execute_snapshot(SPI_prepare(source->reset_tags, 1, (Oid[]) {OIDARRAYOID}),
								(Datum[]) {oid_array(relids)}, NULL, GetLatestSnapshot(),
								InvalidSnapshot, false, true, 0);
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
