/*-------------------------------------------------------------------------
 *
 * log_tables.h
 *	  Opening the tables of the change log, and forming their rows.
 *
 * The log is a ring of CVG_LOG_SEGMENTS segments, of which the oldest is truncated for reuse.
 * Segment N has two tables.  converge.own_N has this node's own entries, and converge.log_N has the
 * entries of other origins and all parts.  converge.log shows them together.
 * storage/log/changelog.h explains how they are written and read.
 *
 * Our own large transaction writes its parts before its seq is known.  It stores them under a
 * number, its *spill*, as seq = -spill.  Parts are numbered from 1.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_LOG_TABLES_H
#define CVG_CATALOG_LOG_TABLES_H

#include "node/compat.h"

#include "core/base/base.h"
#include "node/catalog/meta.h"

/* Open a segment's table own_N if "own" is true, or else its table log_N. */
extern Relation cvg_log_open(int segment, bool own, LOCKMODE lockmode);

/* Return the OID of the index of a segment's table log_N, on origin, seq and part. */
extern Oid	cvg_log_index(int segment);

/* The CvgTable of a segment's table log_N. */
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

/*
 * Form a row of the log, with a copy of the body, which is compressed if it is a small part.  A
 * negative "part" is stored as NULL, and so are prev_seq and spill if they are 0.
 */
extern HeapTuple cvg_log_form_tuple(Relation rel, int32 origin, int64 seq, int part,
									int64 prev_seq, CvgStamp stamp, int64 spill,
									CvgSlice body);

/* Form a row like cvg_log_form_tuple(), from a body that is a varlena ready to be stored. */
extern HeapTuple cvg_log_tuple_of(Relation rel, int32 origin, int64 seq, int part,
								  int64 prev_seq, CvgStamp stamp, int64 spill, Datum body);

/*
 * Return a part as it is to be stored.  One that is smaller than a page is compressed here, since
 * it holds many similar rows.  The argument is freed unless it is the result.
 */
extern Datum cvg_log_part_value(Datum bytes);

/* Return an int8 column of a row of the log, or 0 if it is NULL. */
extern int64 cvg_log_number(Relation rel, HeapTuple tuple, CvgLogColumn column);

/* ---- on both tables of a segment; call these inside cvg_sql_begin() ---- */

/* Return the size of a segment in bytes, with indexes and TOAST. */
extern int64 cvg_log_segment_size(int segment);

/* Does a segment have no rows? */
extern bool cvg_log_segment_is_empty(int segment);

/* Take AccessExclusiveLock on a segment, until the transaction ends. */
extern void cvg_log_segment_lock(int segment);

/* Truncate a segment. */
extern void cvg_log_segment_truncate(int segment);

/*
 * Return the seq of an origin's last entry, in any segment, that has spilled parts in this segment,
 * and set *stamp to its timestamp.  Returns 0 if there is none.  This scans the whole log, but only
 * if the segment has such parts.
 */
extern int64 cvg_log_last_with_parts(int segment, int32 origin, CvgStamp *stamp);

#endif							/* CVG_CATALOG_LOG_TABLES_H */
