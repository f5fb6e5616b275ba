/*-------------------------------------------------------------------------
 *
 * json_paths.h
 *	  Strategy jsonb_merge: between jsonb and the leaves that core merges.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_MERGE_JSON_PATHS_H
#define CVG_MERGE_JSON_PATHS_H

#include "node/compat.h"

#include "core/row/rowstate.h"

/* Split a document into its leaves, sorted.  Returns false if the document is not an object. */
extern bool cvg_json_leaves(NullableDatum doc, CvgLeaves *out);

/* Return the document that consists of these leaves. */
extern NullableDatum cvg_json_document(const CvgLeaves *leaves);

#endif							/* CVG_MERGE_JSON_PATHS_H */
