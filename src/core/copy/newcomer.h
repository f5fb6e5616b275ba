/*-------------------------------------------------------------------------
 *
 * newcomer.h
 *	  What a node that joins is sent, and when it may begin to write.
 *
 * Rows, tombstones, progress, S and the log are read one after the other, while
 * others write, delete and forget.  So all of them come from one snapshot, S too:
 * a later S covers deletes that the snapshot does not show, or whose tombstones
 * would be left out although the newcomer has not heard that they may be forgotten.
 *
 * The newcomer must not write before it has everything that its writers could see or
 * miss.  The rows it got may show entries of their source that are later than its progress.
 * And a member that had not heard of the newcomer may have forgotten deletes that have not
 * arrived yet.  So once all members have had time to hear of it, it asks those it is in
 * touch with, and waits until it has what they had.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_COPY_NEWCOMER_H
#define CVG_CORE_COPY_NEWCOMER_H

#include "core/members/heard.h"

/* ---- the node whose rows are taken ---- */

/* Implemented by the server and by the simulator. */
typedef struct CvgHandoverOps
{
	/* Own entries up to this seq are visible, or never will be. */
	int64		(*watermark) (void *arg);
	void		(*snapshot) (void *arg);

	/* Fill in the clocks from the snapshot; own entries count up to the watermark. */
	void		(*describe) (void *arg, int64 watermark, CvgJoinStart *start);

	/* Make all that is visible durable. */
	void		(*flush) (void *arg);
} CvgHandoverOps;

/*
 * Take the first snapshot of a join, and describe it in *start.  It is the basis of a copy in parts
 * (bulk_copy.h), and all that a node of 0.4.0 or earlier gets.
 */
extern void cvg_handover_begin(const CvgHandoverOps *ops, void *arg, CvgJoinStart *start);

/* Is this tombstone of the snapshot sent? */
extern bool cvg_newcomer_needs(const CvgJoinStart *start, CvgSlice tombstone, CvgOnDelete policy);

/*
 * Entries of an origin after the returned seq are sent, up to "seq", which the rows have:
 * those that not all members have, as far as the log still has them.
 */
extern int64 cvg_newcomer_log_after(int64 acknowledged, int64 floor, int64 seq);

/* ---- the node that joins ---- */

/*
 * Does the member count as caught up with?  in_touch: it has a link with us, in either direction.
 */
extern bool cvg_member_is_covered(const CvgReported *member, bool in_touch, uint64 kick,
								  const int64 *applied, int norigins);

typedef struct CvgCatchUpOps
{
	/* Make members answer at once; returns the number of the kick. */
	uint64		(*kick) (void *arg);

	/* Have we got the source's entries up to CvgJoinStart.last_seq? */
	bool		(*has_source) (void *arg);

	/* cvg_member_is_covered(), of all members. */
	bool		(*covers_members) (void *arg, uint64 kick);
} CvgCatchUpOps;

/*
 * May the newcomer write?  Called until it may.  known: all members have had time to hear of it.
 * *kick is 0 at first, and after a restart.
 */
extern bool cvg_newcomer_catch_up(const CvgCatchUpOps *ops, void *arg, bool known, uint64 *kick);

#endif							/* CVG_CORE_COPY_NEWCOMER_H */
