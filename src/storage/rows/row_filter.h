/*-------------------------------------------------------------------------
 *
 * row_filter.h
 *	  Which stored rows may be shown to whoever has asked for them.
 *
 * All code that reads rows for another node takes a filter.  That of a branch lets only its subset
 * through (core/log/subset.h).  The functions need a transaction, within which a filter is valid.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_ROWS_ROW_FILTER_H
#define CVG_ROWS_ROW_FILTER_H

#include "node/compat.h"

#include "core/log/subset.h"
#include "storage/table/relinfo.h"

typedef struct CvgRowFilter
{
	const char *branch;			/* whose subset passes; NULL: all rows do */
} CvgRowFilter;

/* The filter for rows that stay on this node. */
#define CVG_ALL_ROWS	((CvgRowFilter) {NULL})

/*
 * Return the filter for this session's client.  Call after taking the snapshot, or after reading
 * the row: the terms must not be older than the rows.
 */
extern CvgRowFilter cvg_caller_filter(void);

/* Return the rule by which a filter treats the rows with this descriptor. */
extern CvgRule cvg_filter_rule(CvgRowFilter filter, const CvgDescriptor *desc);

/* Does a filter let the row with this key through?  The key is encoded as in a change. */
extern bool cvg_filter_passes(CvgRowFilter filter, const CvgDescriptor *desc, CvgSlice key);

/* Return the state of a tombstone as a filter shows it: a branch gets it bare. */
extern CvgSlice cvg_filter_tombstone(CvgRowFilter filter, CvgSlice state);

/* Return the image of a quarantined row as a filter shows it: a branch gets no dropped columns. */
extern CvgSlice cvg_filter_image(CvgRowFilter filter, const CvgRel *rel, CvgSlice image);

/* Does a filter hide all rows of a replicated table? */
extern bool cvg_filter_hides_table(CvgRowFilter filter, const CvgRel *rel);

/*
 * Raise an error if the named node is a branch, so that its rows are no measure of what others
 * should have.  "action" completes "cannot ... branch".
 */
extern void cvg_check_has_all_rows(const char *node, const char *action);

#endif							/* CVG_ROWS_ROW_FILTER_H */
