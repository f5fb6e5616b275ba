/*-------------------------------------------------------------------------
 *
 * range.h
 *	  Returning to the group's range of sequence offsets after a restore.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_IDS_RANGE_H
#define CVG_IDS_RANGE_H

#include "node/compat.h"

#include "executor/tuptable.h"

/*
 * Look at a row of converge.sequence_marks that is about to be applied.  If it shows that this node
 * has lost a call of converge.set_id_share_range(), take that range and sequence offset again.
 */
extern void cvg_range_mark_arrived(TupleTableSlot *row);

#endif							/* CVG_IDS_RANGE_H */
