/*-------------------------------------------------------------------------
 *
 * marks.h
 *	  How far the sequences of the group have got: converge.sequence_marks.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_IDS_MARKS_H
#define CVG_IDS_MARKS_H

#include "schema/ids/sequence.h"

/* ---- These take effect when the transaction commits. ---- */

/* This node has drawn a value that no mark is known to cover. */
extern void cvg_mark_drawn(const CvgSequence *seq, int64 value);

/* Likewise for the last value that was drawn unobserved, if it is after "covered". */
extern void cvg_mark_position(CvgSequence *seq, int64 covered);

/* All nodes are to go on from this bound. */
extern void cvg_mark_floor(const CvgSequence *seq, int64 bound);

/* The sequence starts again, here or on all nodes. */
extern void cvg_mark_restart(const CvgSequence *seq, bool everywhere);

/* The sequence may be about to lose its name.  Runs no statement. */
extern void cvg_mark_name(Oid relid);

/* Its increment equals the number of shares, but is the size of its blocks. */
extern void cvg_mark_blocks(Oid relid);

/* This node has joined.  Whoever gets its share later must leap, even if no other mark arrives. */
extern void cvg_mark_joined(void);

/* ---- Reading ---- */

extern bool cvg_marks_say_blocks(Oid relid);

/* Has this node's share had an earlier life? */
extern bool cvg_marks_know_share(void);

/* The bound after all floors, and with "drawn" after all that any node has drawn. */
extern int64 cvg_marks_bound(const CvgSequence *seq, bool drawn);

/* Put an unlogged sequence back where it was, if a crash or a promotion has reset it. */
extern void cvg_marks_recover(CvgSequence *seq);

/* Move a sequence as the marks that are here demand, or as one that arrives. */
extern void cvg_marks_obey(CvgSequence *seq);
extern void cvg_mark_arrived(TupleTableSlot *row);
extern bool cvg_is_marks_table(Oid relid);

#endif							/* CVG_IDS_MARKS_H */
