/*-------------------------------------------------------------------------
 *
 * merge_function.h
 *	  Users' functions that merge concurrent values of a column, or concurrent versions of a row.
 *
 * A column with the strategy "function:schema.fn" keeps the values of concurrent writes in its
 * row's state, and shows the result of merging them with fn.  strategies.c checks a function when
 * the strategy is set, and strategy.c computes the result.
 *
 * Strategy "row_function:schema.fn" merges whole rows, and needs a table that is replicated by row.
 * Each value that is kept is then a complete version of the row.  With replication by column, the
 * state does not say what the other columns were when a value was written, and a result that
 * depended on them would differ from node to node.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_MERGE_MERGE_FUNCTION_H
#define CVG_MERGE_MERGE_FUNCTION_H

#include "node/compat.h"

#include "core/row/rowstate.h"
#include "storage/table/relinfo.h"

/*
 * Return the OID of the function name(*type, *type) for a column of the table, or InvalidOid.  For
 * a domain, the function of its base type will do, and *type is then set to that.
 */
extern Oid	cvg_find_merge_function(Oid table, const char *name, Oid *type);

/*
 * Return the OID of the function name(type, type) that returns type.  Raises an ERROR if there is
 * none, it is not immutable, or the table's owner may not execute it.
 */
extern Oid	cvg_merge_function(CvgRel *rel, const char *name, Oid type);

/*
 * Look up a merge function for a table that is not replicated yet, with the same checks.  "type" is
 * that of a column, or the table's row type for a function that merges whole rows.
 */
extern Oid	cvg_future_merge_function(Relation table, const char *name, Oid type);

/*
 * Return the OID of the function name(t, t, jsonb) that returns t, the table's row type.  Raises an
 * ERROR as cvg_merge_function() does, and if the table is replicated by column.
 */
extern Oid	cvg_row_function(CvgRel *rel, const char *name);

/* Return a function's qualified name, which means the same in every session and on every node. */
extern char *cvg_function_name(Oid function);

/*
 * Merge the concurrent versions of a row, which are in "view", with the named function.  "keys" are
 * the values of the row's key, in key order.  Returns a palloc'ed value for each column of the
 * descriptor.
 */
extern NullableDatum *cvg_row_function_fold(CvgRel *rel, const char *name, const CvgCellView *view,
											const Datum *keys);

/*
 * Become the table's owner to call a merge function, until cvg_as_owner_end().  The function runs
 * in UTC, because nodes in different time zones must come to the same result.
 */
extern CvgAsOwner cvg_merge_function_enter(const CvgRel *rel);

#endif							/* CVG_MERGE_MERGE_FUNCTION_H */
