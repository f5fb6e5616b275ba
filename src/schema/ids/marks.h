/*-------------------------------------------------------------------------
 *
 * marks.h
 *	  Telling the other nodes how far the sequences of this node have got.
 *
 * Values and bounds count up, as in core/schema/id_values.h.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_IDS_MARKS_H
#define CVG_IDS_MARKS_H

#include "node/shmem.h"
#include "schema/ids/mark_table.h"

/* ---- Requests for marks, which are written when the transaction commits ---- */

/* Ask for a mark that covers these values, which this session has just generated. */
extern void cvg_mark_drawn(const CvgSequence *seq, CvgIdRun run);

/*
 * Ask for a mark that covers the values from "first" up to the sequence's last value, if that is
 * beyond "covered".  This is for values that the server has generated without us.  An applied row
 * may have moved the sequence since, and the mark then covers more.
 */
extern void cvg_mark_position(CvgSequence *seq, int64 first, int64 covered);

/*
 * Ask for a floor, so that all nodes continue at this bound.  The values from "first" on are
 * skipped on purpose; CVG_ID_EXHAUSTED for "first" says that all may be in use.
 */
extern void cvg_mark_floor(const CvgSequence *seq, int64 first, int64 bound);

/* Have the floors deleted that are ahead of a sequence which has just gone back. */
extern void cvg_mark_going_back(const CvgSequence *seq);

/*
 * Have the marks of a sequence's position deleted, because it starts all over: on all nodes, or
 * only on this one.
 */
extern void cvg_mark_restart(const CvgSequence *seq, bool everywhere);

/*
 * Remember the name of a sequence that is being dropped or may be renamed, so that its marks can
 * follow.  This runs no statement, and so is safe in the object access hook.
 */
extern void cvg_mark_name(Oid relid);

/*
 * Ask for a mark which says that a sequence's increment is the size of its blocks of ids, although
 * it equals the number of offsets, like the increment that we set.
 */
extern void cvg_mark_blocks(Oid relid);

/*
 * Ask for a mark which says that this node has joined.  A node that gets the same offset later then
 * knows that it must skip values, even if no other mark of ours arrives.
 */
extern void cvg_mark_joined(void);

/* Ask for a mark with this node's new range of offsets, and its own offset (range.c). */
extern void cvg_mark_range(void);

/* ---- Interpreting marks ---- */

/* Has some node called cvg_mark_blocks() for this sequence? */
extern bool cvg_marks_say_blocks(Oid relid);

/*
 * Return the bound after all floors of a sequence and, if "drawn" is set, after all values that any
 * node has marked as generated.  Returns CVG_ID_NO_BOUND if there is no such mark.
 */
extern int64 cvg_marks_bound(const CvgSequence *seq, bool drawn);

/* Return all marks (CvgIdMark *) of a sequence, even if this transaction has renamed it. */
extern List *cvg_marks_of(Oid relid);

/* Return the last value that may have been generated under the mark of a run. */
extern int64 cvg_mark_reach(const CvgSequence *seq, const CvgIdMark *mark);

/*
 * Return the most ids that, by these marks of a sequence, one replica id has used on a recent day.
 */
extern int64 cvg_marks_busiest(const CvgSequence *seq, List *marks);

/* Has this transaction restarted the sequence, so that its marks are about to go? */
extern bool cvg_marks_are_obsolete(Oid relid);

#endif							/* CVG_IDS_MARKS_H */
