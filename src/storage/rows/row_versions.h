/*-------------------------------------------------------------------------
 *
 * row_versions.h
 *	  Searching a split table for the other versions of rows (core/row/move_marks.h).
 *
 * No index has the tags, and a row that has never moved stores none.  But most moves change only
 * the split column.  So for each key, we have the key's index list the values that this column has,
 * and try those.  Tombstones and quarantined rows are found only by their whole keys, so all of the
 * table's are read.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_ROWS_ROW_VERSIONS_H
#define CVG_ROWS_ROW_VERSIONS_H

#include "node/compat.h"

#include "storage/rows/lineage.h"

/* A search.  Keys are encoded as in a change. */
typedef struct CvgVersionSearch
{
	Oid			rootid;
	List	   *keys;			/* of CvgSlice *: one version of each row that is wanted */
	bool		reads_all;		/* other columns of the key may differ too */

	/* gets each version and other rows as well, perhaps twice, in a short-lived memory context */
	void		(*found) (void *arg, CvgSlice key, const CvgLineage *lineage);
	void	   *arg;
	bool		only_live;		/* leave out tombstones and quarantined rows */
} CvgVersionSearch;

/* Search what is committed now, or our own.  Call this inside cvg_codec_enter(). */
extern void cvg_search_versions(const CvgVersionSearch *search);

#endif							/* CVG_ROWS_ROW_VERSIONS_H */
