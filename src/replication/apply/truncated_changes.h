/*-------------------------------------------------------------------------
 *
 * truncated_changes.h
 *	  Changes that would bring back a row which a large TRUNCATE has removed.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_APPLY_TRUNCATED_CHANGES_H
#define CVG_APPLY_TRUNCATED_CHANGES_H

#include "replication/apply/apply_int.h"

/*
 * Is this the state of a live row that a TRUNCATE has removed from a locked table or leaf partition
 * (core/row/truncation.h)?  A change with such a state is skipped.
 */
extern bool cvg_change_is_truncated(CvgRel *leaf, CvgSlice state);

#endif							/* CVG_APPLY_TRUNCATED_CHANGES_H */
