/*-------------------------------------------------------------------------
 *
 * json_paths.h
 *	  Strategy jsonb_merge: a document's paths as units of the row state.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_MERGE_JSON_PATHS_H
#define CVG_MERGE_JSON_PATHS_H

#include "compat.h"

#include "core/row/rowstate.h"
#include "table/relinfo.h"

/*
 * Record an update, or an insert if oldslot is NULL, by the paths that it changes.  The arguments are as for
 * cvg_strategy_record().  False if it has to count as a write of the whole document.
 */
extern bool cvg_json_record(CvgRel *rel, int column, const CvgCellView *view, CvgSlice old_state, CvgSlice image,
							TupleTableSlot *oldslot, TupleTableSlot *newslot, CvgCellWrite *out);

/* The leaves of a document, in order; false if it is not an object.  And the document of some leaves. */
extern bool cvg_json_leaves(NullableDatum doc, CvgLeaves *out);
extern NullableDatum cvg_json_document(const CvgLeaves *leaves);

#endif							/* CVG_MERGE_JSON_PATHS_H */
