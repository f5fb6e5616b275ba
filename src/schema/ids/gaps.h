/*-------------------------------------------------------------------------
 *
 * gaps.h
 *	  The values of a sequence that this node has skipped: converge.sequence_gaps.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_IDS_GAPS_H
#define CVG_IDS_GAPS_H

#include "schema/ids/sequence.h"

/* Going back over fewer values than this is not worth a record, or a lock. */
#define CVG_LEAST_GAP	8

/* Return the recorded stretches of a sequence, in the current memory context. */
extern CvgIdStretches cvg_gaps_read(const CvgSequence *seq);

/*
 * Record a stretch, unless it is a short gap, and delete the stretches that it makes obsolete.
 * This waits for no other transaction.
 */
extern void cvg_gaps_add(const CvgSequence *seq, CvgIdStretch stretch);

/*
 * Update the stretches of a sequence that has gone back from "next" to the skipped value "to".  The
 * caller's lock must keep other sessions from generating values.
 */
extern void cvg_gaps_go_back(const CvgSequence *seq, int64 next, int64 to);

/*
 * Delete all stretches of a sequence, because it is dropped, starts all over, or has its values
 * divided among the nodes in a new way.
 */
extern void cvg_gaps_forget(Oid relid);

/*
 * Check a value that the server has just generated.  If the value was already used before the
 * sequence went back, move the sequence past its stretch and return true.  Otherwise set
 * seq->drawn_ahead, which spares this check for the following values, and return false.
 */
extern bool cvg_gaps_pass_drawn(CvgSequence *seq, int64 value);

#endif							/* CVG_IDS_GAPS_H */
