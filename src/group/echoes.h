/*-------------------------------------------------------------------------
 *
 * echoes.h
 *	  Questions and answers between nodes that are not linked: core/gossip/heard.h.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_GROUP_ECHOES_H
#define CVG_GROUP_ECHOES_H

#include "compat.h"

#include "shmem.h"

/* What a report says besides its clocks; names are copied, so that it outlives the lock. */
typedef struct CvgEchoes
{
	int			n;
	CvgClockEntry entries[CVG_MAX_MEMBERS + 1];
	char		ids[CVG_MAX_MEMBERS + 1][CVG_NAME_LEN];
} CvgEchoes;

/*
 * The echoes of our next report, whose generation was drawn at "at" or later.  Call before
 * its clocks are read.
 */
extern void cvg_echoes_own(CvgDb *db, CvgStamp generation, int64 at, CvgEchoes *echoes);

/* The echoes of a member's latest report, to be passed on.  Under CvgDb.lock, or of a copy. */
extern void cvg_echoes_of(const CvgDb *db, const CvgMemberSlot *member, CvgEchoes *echoes);

/* The horizon clock with them; palloc'ed if there are any. */
extern CvgSlice cvg_echoes_join(CvgEchoes *echoes, CvgSlice horizon);

/*
 * A member's new report is taken in.  True if somebody is to be told at once: call cvg_echoes_tell()
 * after the lock is released.  Under CvgDb.lock.
 */
extern bool cvg_echoes_take(CvgDb *db, CvgMemberSlot *member, const CvgReport *report);
extern void cvg_echoes_tell(CvgDb *db);

/* Changes when this member has to be told something at once; member may be NULL. */
extern uint64 cvg_echoes_told(CvgDb *db, const CvgMemberSlot *member);

#endif							/* CVG_GROUP_ECHOES_H */
