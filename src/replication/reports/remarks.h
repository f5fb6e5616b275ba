/*-------------------------------------------------------------------------
 *
 * remarks.h
 *	  The echoes and remarks in reports: making ours, and taking in those of the members.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_REPORTS_REMARKS_H
#define CVG_REPORTS_REMARKS_H

#include "node/compat.h"

#include "node/shmem/member_slots.h"

/*
 * Return the echoes and remarks of our next report as a palloc'ed clock.  Its generation was drawn
 * at the time "at" or later.  Call before its other clocks are read.  Takes CvgDb.lock.
 */
extern CvgSlice cvg_remarks_own(CvgDb *db, CvgStamp generation, int64 at);

/* Return these with the status of our views.  Call after the report's progress was read. */
extern CvgSlice cvg_remarks_on_views(CvgDb *db, CvgSlice remarks);

/* The names of the members by slot, and ours at CVG_ABOUT_US. */
typedef char CvgSlotNames[CVG_MAX_MEMBERS + 1][CVG_NAME_LEN];

/* Return those of a member's report as a palloc'ed clock, from a copy of one of n slots. */
extern CvgSlice cvg_remarks_of(const CvgMemberSlot *member, CvgSlotNames *names, int n);

/*
 * Take in those of a member's new report, before its progress is stored.  Returns true if somebody
 * must be told at once.  The caller holds CvgDb.lock exclusively.
 */
extern bool cvg_remarks_take(CvgDb *db, CvgMemberSlot *member, const CvgReport *report);

/*
 * Note that a member has applied more of the origin in slot i, and return true if that origin's
 * node waits and must be told at once.  The caller holds CvgDb.lock exclusively.
 */
extern bool cvg_remarks_note_progress(CvgDb *db, const CvgMemberSlot *member, int i);

/*
 * Have new reports passed on to all members at once, but to onlookers (core/members/gossip.h) only
 * those that are announced.  The caller wakes the backends that do so.
 */
extern void cvg_remarks_tell_all(CvgDb *db);

/* Does this node or a member wait for reports?  The caller holds CvgDb.lock. */
extern bool cvg_reports_are_awaited(CvgDb *db);

/* Return how many links a member has, or this node if it is NULL.  The caller holds CvgDb.lock. */
extern int	cvg_count_links(CvgDb *db, const CvgMemberSlot *member);

/* Return a number that changes when a member must be told something at once; it may be NULL. */
extern uint64 cvg_echoes_told(CvgDb *db, const CvgMemberSlot *member);

#endif							/* CVG_REPORTS_REMARKS_H */
