/*-------------------------------------------------------------------------
 *
 * merge_function.h
 *	  Users' functions that merge concurrent values of a column, or
 *	  concurrent versions of a whole row.
 *
 * Strategy "row_function:schema.fn" needs a table that is replicated by row.
 * The unit is then the whole row, so each value that is kept is a complete
 * version.  With replication by column, the state does not say what the other
 * columns were when a value was written, and a result that depended on them
 * would differ from node to node.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_MERGE_MERGE_FUNCTION_H
#define CVG_MERGE_MERGE_FUNCTION_H

#include "node/compat.h"

#include "core/row/rowstate.h"
#include "storage/table/relinfo.h"

/* Look up a function fn(t, t) returns t; ERROR if there is none or it is unfit. */
extern Oid	cvg_merge_function(CvgRel *rel, const char *name, Oid type);

/*
 * Look up a function fn(t, t, jsonb) returns t, where t is the table's row type.
 * ERROR if there is none, it is unfit, or the table is replicated by column.
 */
extern Oid	cvg_row_function(CvgRel *rel, const char *name);

/* The name with its schema, which means the same in every session and on every node. */
extern char *cvg_function_name(Oid function);

/*
 * Merge all versions of a row.  The result is by the descriptor's columns; keys are in key order.
 */
extern NullableDatum *cvg_row_function_fold(CvgRel *rel, const char *name, const CvgCellView *view,
											const Datum *keys);

/*
 * Pin the settings for calling one, until cvg_codec_leave().  It gets the user's search path, but
 * runs in UTC, because nodes in different time zones must come to the same result.
 */
extern int	cvg_merge_function_enter(const CvgRel *rel);

#endif							/* CVG_MERGE_MERGE_FUNCTION_H */
