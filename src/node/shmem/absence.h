/*-------------------------------------------------------------------------
 *
 * absence.h
 *	  How long a member may be away: the setting converge.max_absence.
 *
 * A ship or a shop is offline as a matter of course.  A member that does not report is *away* for
 * as long as the setting allows, which is no alarm, and only then *unreachable*.  The setting
 * changes what is reported and who counts for a side (core/schema/sides.h), but never what is
 * waited for.  A member that refuses this node is running, and so is never away.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SHMEM_ABSENCE_H
#define CVG_SHMEM_ABSENCE_H

#include "node/compat.h"

#include "node/shmem/member_slots.h"

/* One item of the setting. */
typedef struct CvgAllowance
{
	char	   *node;			/* NULL for all nodes that the list does not name */
	int			seconds;
} CvgAllowance;

/* Define the setting. */
extern void cvg_absence_define(void);

/* Return the items (CvgAllowance *) of a valid value of the setting. */
extern List *cvg_allowances(const char *value);

/* Return for how many seconds such a value lets the node with this name be away. */
extern int	cvg_allowance_in(const char *value, const char *node);

/* Return when a member was last known to be running.  The caller holds CvgDb.lock. */
extern TimestampTz cvg_member_last_seen(CvgDb *db, const CvgMemberSlot *member);

/* Has a member refused our last attempt to connect?  The caller holds CvgDb.lock. */
extern bool cvg_member_refuses(CvgDb *db, const CvgMemberSlot *member);

/*
 * Return until when this node may do without a silent member, whatever the cause; 0 if it reports,
 * or is overdue.  A node that hears of nobody also counts its own allowance.  The caller holds
 * CvgDb.lock.
 */
extern TimestampTz cvg_member_excused_until(CvgDb *db, const CvgMemberSlot *member);

/* Likewise, but return 0 for a member that refuses us. */
extern TimestampTz cvg_member_away_until(CvgDb *db, const CvgMemberSlot *member);

/*
 * Would a member be away within its own allowance if it were silent now?  The caller holds
 * CvgDb.lock.
 */
extern bool cvg_member_may_be_away(CvgDb *db, const CvgMemberSlot *member);

/* Likewise for the member with this name.  Takes CvgDb.lock. */
extern bool cvg_absence_is_declared(CvgDb *db, const char *name);

#endif							/* CVG_SHMEM_ABSENCE_H */
