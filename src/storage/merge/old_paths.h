/*-------------------------------------------------------------------------
 *
 * old_paths.h
 *	  Values that are merged part by part: the strategies "jsonb_merge" and "set".
 *
 * Both turn a value into leaves with paths, which core/row/old_leaves.h merges.
 *
 * Only the cells of 0.8.0 and earlier need this file (core/row/old_cells.h).
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_MERGE_OLD_PATHS_H
#define CVG_MERGE_OLD_PATHS_H

#include "node/compat.h"

#include "core/row/rowstate.h"
#include "storage/table/relinfo.h"

/* Return the column of a unit that consists of one jsonb or array column; -1 for other units. */
extern int	cvg_paths_column(CvgRel *rel, int unit);

/*
 * Split a value of such a column into its leaves, sorted.  Returns false if it has no parts, and is
 * a single leaf with the empty path.
 */
extern bool cvg_paths_split(const CvgRelColumn *col, NullableDatum value, CvgLeaves *out);

/* Return the value that consists of these leaves. */
extern NullableDatum cvg_paths_join(const CvgRelColumn *col, const CvgLeaves *leaves);

#endif							/* CVG_MERGE_OLD_PATHS_H */
