/*-------------------------------------------------------------------------
 *
 * log_tables.h
 *	  The tables of the change log: converge.own_N and converge.log_N, whose rows
 *	  converge.log has together.
 *
 * What is in them, and how they are read, is the matter of storage/log/changelog.h.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_LOG_TABLES_H
#define CVG_CATALOG_LOG_TABLES_H

#include "node/compat.h"

#include "core/base/base.h"
#include "node/catalog/meta.h"

/* Of a segment: those of our own entries, or of others and of parts. */
extern Relation cvg_log_open(int segment, bool own, LOCKMODE lockmode);

/* Of the latter: the index on origin, seq and part. */
extern Oid	cvg_log_index(int segment);
#define CVG_LOG_TABLE(segment)	(CVG_T_LOG_0 + (segment))

/* Columns of the log's tables: log_N and own_N. */
typedef enum CvgLogColumn
{
	CVG_LOG_SEQ = 1,
	CVG_LOG_STAMP,
	CVG_LOG_ORIGIN,
	CVG_LOG_PART,
	CVG_LOG_PREV_SEQ,
	CVG_LOG_SPILL,
	CVG_LOG_BODY,
	CVG_LOG_COLUMNS = CVG_LOG_BODY
} CvgLogColumn;

/* A row of the log.  part -1 = null, prev_seq and spill 0 = null. */
extern HeapTuple cvg_log_form_tuple(Relation rel, int32 origin, int64 seq, int part,
									int64 prev_seq, CvgStamp stamp, int64 spill,
									CvgSlice body);
extern HeapTuple cvg_log_tuple_of(Relation rel, int32 origin, int64 seq, int part,
								  int64 prev_seq, CvgStamp stamp, int64 spill, Datum body);

/*
 * A part as it is stored: compressed, since it holds many rows that are alike.  Takes over the
 * value.
 */
extern Datum cvg_log_part_value(Datum bytes);

/* One of its int8 columns; 0 if it is null. */
extern int64 cvg_log_number(Relation rel, HeapTuple tuple, CvgLogColumn column);

/* ---- both tables of a segment; in cvg_sql_begin() ---- */

extern int64 cvg_log_segment_size(int segment);
extern bool cvg_log_segment_is_empty(int segment);

/* Keep all others out, and empty it. */
extern void cvg_log_segment_lock(int segment);
extern void cvg_log_segment_truncate(int segment);

/*
 * The last entry of an origin, anywhere, whose parts are in this segment; 0: none.  A scan of
 * the whole log, but only where there are such parts.
 */
extern int64 cvg_log_last_with_parts(int segment, int32 origin, CvgStamp *stamp);

#endif							/* CVG_CATALOG_LOG_TABLES_H */
