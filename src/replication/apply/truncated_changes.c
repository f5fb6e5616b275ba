/*-------------------------------------------------------------------------
 *
 * truncated_changes.c
 *	  Changes that would bring back a row which a large TRUNCATE has removed.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/catalog/truncations.h"
#include "replication/apply/truncated_changes.h"

/* Read a table's truncation into its cache entry, which the next one invalidates. */
static void
read_truncation(CvgRel *leaf)
{
	List	   *rows = cvg_truncation_rows(leaf->relid);
	MemoryContext old = MemoryContextSwitchTo(leaf->mcxt);
	CvgTruncation *truncation = palloc0_object(CvgTruncation);

	if (rows != NIL)
		*truncation = cvg_truncation_of_row(linitial(rows));
	leaf->truncation = truncation;
	MemoryContextSwitchTo(old);
}

bool
cvg_change_is_truncated(CvgRel *leaf, CvgSlice state)
{
	if (unlikely(leaf->truncation == NULL))
		read_truncation(leaf);
	return unlikely(leaf->truncation->at != 0) && cvg_is_truncated(leaf->truncation, state) &&
		cvg_rowstate_alive(state, leaf->desc->on_delete);
}
