/*-------------------------------------------------------------------------
 *
 * log_tables.c
 *	  Opening the tables of the change log, and forming their rows.
 *
 * See log_tables.h for what each exported function does.
 *
 * cvg_sql() runs a statement through SPI, and returns its row count; its second argument has a
 * letter for the type of each parameter.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/htup_details.h"
#include "access/table.h"
#include "node/backend/varlena.h"
#include "node/catalog/log_tables.h"
#include "node/sql/sql.h"
#include "utils/rel.h"

Relation
cvg_log_open(int segment, bool own, LOCKMODE lockmode)
{
	return table_open(cvg_table_oid((own ? CVG_T_OWN_0 : CVG_T_LOG_0) + segment), lockmode);
}

Oid
cvg_log_index(int segment)
{
	return cvg_index_oid(CVG_LOG_TABLE(segment));
}

HeapTuple
cvg_log_tuple_of(Relation rel, int32 origin, int64 seq, int part, int64 prev_seq, CvgStamp stamp,
				 int64 spill, Datum body)
{
	Datum		values[CVG_LOG_COLUMNS];
	bool		nulls[CVG_LOG_COLUMNS] = {false};

	values[CVG_LOG_SEQ - 1] = Int64GetDatum(seq);
	values[CVG_LOG_STAMP - 1] = Int64GetDatum(stamp);
	values[CVG_LOG_ORIGIN - 1] = Int32GetDatum(origin);
	values[CVG_LOG_PART - 1] = Int32GetDatum(part);
	nulls[CVG_LOG_PART - 1] = part < 0;
	values[CVG_LOG_PREV_SEQ - 1] = Int64GetDatum(prev_seq);
	nulls[CVG_LOG_PREV_SEQ - 1] = prev_seq == 0;
	values[CVG_LOG_SPILL - 1] = Int64GetDatum(spill);
	nulls[CVG_LOG_SPILL - 1] = spill == 0;
	values[CVG_LOG_BODY - 1] = body;
	return cvg_meta_form_tuple(rel, values, nulls, CVG_LOG_COLUMNS);
}

Datum
cvg_log_part_value(Datum bytes)
{
	return VARSIZE(DatumGetPointer(bytes)) < BLCKSZ ? cvg_varlena_compress(bytes) : bytes;
}

HeapTuple
cvg_log_form_tuple(Relation rel, int32 origin, int64 seq, int part, int64 prev_seq,
				   CvgStamp stamp, int64 spill, CvgSlice body)
{
	Datum		bytes = part > 0 ? cvg_log_part_value(cvg_varlena_copy(body)) :
								   cvg_varlena_copy(body);
	HeapTuple	tuple = cvg_log_tuple_of(rel, origin, seq, part, prev_seq, stamp, spill, bytes);

	pfree(DatumGetPointer(bytes));
	return tuple;
}

int64
cvg_log_number(Relation rel, HeapTuple tuple, CvgLogColumn column)
{
	bool		isnull;
	Datum		value = heap_getattr(tuple, column, RelationGetDescr(rel), &isnull);

	Assert(column != CVG_LOG_ORIGIN && column != CVG_LOG_PART && column != CVG_LOG_BODY);
	return isnull ? 0 : DatumGetInt64(value);
}

/* ----------------------------------------------------------------
 *		Segments
 * ----------------------------------------------------------------
 */

int64
cvg_log_segment_size(int segment)
{
	cvg_sql(psprintf("SELECT pg_catalog.pg_total_relation_size('converge.log_%d') + "
					 "pg_catalog.pg_total_relation_size('converge.own_%d')", segment, segment), "");
	return cvg_sql_int64(0, 1);
}

bool
cvg_log_segment_is_empty(int segment)
{
	return cvg_sql(psprintf("SELECT 1 FROM converge.log_%d UNION ALL SELECT 1 "
							"FROM converge.own_%d LIMIT 1",
							segment, segment), "") == 0;
}

void
cvg_log_segment_lock(int segment)
{
	cvg_sql(psprintf("LOCK TABLE converge.log_%d, converge.own_%d IN ACCESS EXCLUSIVE MODE",
					 segment, segment),
			"");
}

void
cvg_log_segment_truncate(int segment)
{
	cvg_sql(psprintf("TRUNCATE converge.log_%d, converge.own_%d", segment, segment), "");
}

int64
cvg_log_last_with_parts(int segment, int32 origin, CvgStamp *stamp)
{
	if (cvg_sql(psprintf("SELECT 1 FROM converge.log_%d WHERE origin = $1 AND seq < 0 LIMIT 1",
						 segment),
				"i", origin) == 0 ||
		cvg_sql(psprintf("SELECT seq, stamp FROM converge.log "
						 "WHERE origin = $1 AND -spill IN "
						 "(SELECT seq FROM converge.log_%d WHERE origin = $1 AND seq < 0) "
						 "ORDER BY seq DESC LIMIT 1",
						 segment),
				"i", origin) == 0)
		return 0;
	*stamp = cvg_sql_int64(0, 2);
	return cvg_sql_int64(0, 1);
}
