/*-------------------------------------------------------------------------
 *
 * newcomer.h
 *	  What a joining node is sent, and when it may begin to write.
 *
 * The source node uses this in group/copy/snapshot.c, and the joining node, the *newcomer*, in
 * group/copy/join.c.
 *
 * The source reads rows, tombstones, progress, the stable clock and the log one after the other,
 * while others write, delete and forget.  So all of them come from one snapshot.  That includes the
 * stable clock: a later one covers deletes that the snapshot does not show, or whose tombstones
 * would be left out although the newcomer has not heard that they may be forgotten.
 *
 * The newcomer must not write before it has everything that its writers could see or miss.  The
 * rows that it got may show entries of the source that are later than its progress.  And a member
 * that had not heard of the newcomer may have forgotten deletes that have not arrived yet.  So once
 * all members have had time to hear of the newcomer, it asks those with which it has a link, and
 * waits until it has applied what they had.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_COPY_NEWCOMER_H
#define CVG_CORE_COPY_NEWCOMER_H

#include "core/members/heard.h"

/* ---- the source node ---- */

/* The source's access to its database, implemented by the server and by the simulator. */
typedef struct CvgHandoverOps
{
	/* Return a seq up to which all our own entries are visible, or never will be. */
	int64		(*watermark) (void *arg);

	/* Take the snapshot. */
	void		(*snapshot) (void *arg);

	/* Fill in the clocks from the snapshot; own entries count up to the watermark. */
	void		(*describe) (void *arg, int64 watermark, CvgJoinStart *start);

	/* Make all that is visible durable. */
	void		(*flush) (void *arg);
} CvgHandoverOps;

/*
 * Take the first snapshot of a join, and describe it in *start.  It is the basis of a copy in parts
 * (bulk_copy.h).
 */
extern void cvg_handover_begin(const CvgHandoverOps *ops, void *arg, CvgJoinStart *start);

/*
 * Must the tombstone with this row state be sent to the newcomer?  "start" describes the snapshot.
 */
extern bool cvg_newcomer_needs(const CvgJoinStart *start, CvgSlice tombstone, CvgOnDelete policy);

/*
 * Return the seq after which an origin's log entries are sent along with the rows.  These are the
 * entries that not all members have ("acknowledged"), as far as the log still has them ("floor").
 * They end at "seq", the last entry that the rows contain.
 */
extern int64 cvg_newcomer_log_after(int64 acknowledged, int64 floor, int64 seq);

/* ---- the node that joins ---- */

/*
 * Has the newcomer caught up with this member?  The member must have answered the kick, and our
 * progress "applied" must cover its report.  A member counts as covered, too, if it was removed or
 * has no link with us in either direction (in_touch).
 */
extern bool cvg_member_is_covered(const CvgMemberReport *member, bool in_touch, uint64 kick,
								  const int64 *applied, int norigins);

/* The newcomer's access to its peers, implemented by the server and by the simulator. */
typedef struct CvgCatchUpOps
{
	/* Make members answer at once; returns the number of the kick. */
	uint64		(*kick) (void *arg);

	/* Have we got the source's entries up to CvgJoinStart.last_seq? */
	bool		(*has_source) (void *arg);

	/* Is cvg_member_is_covered() true for all members? */
	bool		(*covers_members) (void *arg, uint64 kick);
} CvgCatchUpOps;

/*
 * Take the next step of catching up, and return whether the newcomer may write now.  Call this
 * until it returns true.  "known" says that all members have had time to hear of the newcomer.
 * *kick keeps the state between calls; it is 0 at first, and after a restart.
 */
extern bool cvg_newcomer_catch_up(const CvgCatchUpOps *ops, void *arg, bool known, uint64 *kick);

#endif							/* CVG_CORE_COPY_NEWCOMER_H */
