/*-------------------------------------------------------------------------
 *
 * truncated_changes.c
 *	  Changes that would bring back a row which a large TRUNCATE has removed.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "replication/apply/truncated_changes.h"
#include "storage/table/relrow.h"

bool
cvg_change_is_truncated(CvgRel *leaf, CvgSlice state)
{
	const CvgTruncation *truncation = cvg_rel_truncation(leaf);

	return unlikely(truncation->at != 0) && cvg_is_truncated(truncation, state) &&
		cvg_rowstate_alive(state, leaf->desc->on_delete);
}
