/*-------------------------------------------------------------------------
 *
 * absence.h
 *	  How long a member may be away: the setting converge.max_absence.
 *
 * A ship or a shop is offline as a matter of course.  A member that does not report is *away* for
 * as long as the setting allows, which is no alarm, and only then *unreachable*.  The setting
 * changes what is reported, and never what is waited for.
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

/* Return when a member was last known to be running.  The caller holds CvgDb.lock. */
extern TimestampTz cvg_member_last_seen(CvgDb *db, const CvgMemberSlot *member);

/*
 * If a member is away, return until when it may be; 0 if it reports, or is overdue.  The caller
 * holds CvgDb.lock.
 */
extern TimestampTz cvg_member_away_until(CvgDb *db, const CvgMemberSlot *member);

/*
 * Would it be within its own allowance if the member with this name were offline now?  Takes
 * CvgDb.lock.
 */
extern bool cvg_absence_is_declared(CvgDb *db, const char *name);

#endif							/* CVG_SHMEM_ABSENCE_H */
