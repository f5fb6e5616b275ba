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

extern CvgIdStretches cvg_gaps_read(const CvgSequence *seq);

/* Record a stretch.  This waits for no other transaction. */
extern void cvg_gaps_add(const CvgSequence *seq, CvgIdStretch stretch);

/* The sequence has gone back from "next" to "to".  The caller keeps others from drawing. */
extern void cvg_gaps_go_back(const CvgSequence *seq, int64 next, int64 to);

/* The sequence is dropped, starts again, or has its values dealt anew. */
extern void cvg_gaps_forget(Oid relid);

/* If a value was drawn before the sequence went back, move past its stretch and return true. */
extern bool cvg_gaps_pass_drawn(CvgSequence *seq, int64 value);

#endif							/* CVG_IDS_GAPS_H */
