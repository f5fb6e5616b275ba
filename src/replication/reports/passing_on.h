/*-------------------------------------------------------------------------
 *
 * passing_on.h
 *	  The reports that go with a request or an answer.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_REPORTS_PASSING_ON_H
#define CVG_REPORTS_PASSING_ON_H

#include "node/compat.h"

#include "core/log/wire.h"
#include "node/shmem.h"

/* Which reports of other members were passed on over one connection; zero at its start. */
typedef struct CvgPassedOn
{
	int64		at;				/* when the last ones were, by cvg_boot_clock() */
	uint64		told;			/* cvg_echoes_told() as of then */
	uint64		told_alone;		/* the recipient's CvgMemberSlot.told, likewise */
	uint64		obituaries;		/* CvgObituaries.version as of then */
	int64		generation[CVG_MAX_MEMBERS];	/* by member slot, plus 1 */
	uint64		digest[CVG_MAX_MEMBERS];	/* of those reports' clocks */
} CvgPassedOn;

/* The message that the reports go with. */
typedef struct CvgCarrier
{
	const char *to;				/* the name of the recipient */
	bool		is_request;		/* or else an answer */
	bool		is_brief;		/* it has the form of core/log/brief.h */
	int			wait_ms;		/* how long the connection's requests may wait for an answer */
	int64		heard_at;		/* when the message that it follows arrived, by cvg_boot_clock(), or
								 * 0; see CvgReport.made */
} CvgCarrier;

/*
 * Return the reports to send, palloc'ed.  Ours comes first.  From time to time it is followed by
 * those of other members that were not passed on yet.  Flushes WAL, and takes CvgDb.lock.
 */
extern CvgReport *cvg_member_reports(CvgDb *db, const CvgCarrier *carrier, CvgPassedOn *passed,
									 int *nreports);

/*
 * Take in the reports of a message, of which the first is its sender's own.  The message was made
 * after the kick, and follows one that we sent at sent_at, or 0.  Takes CvgDb.lock.
 */
extern void cvg_members_absorb(CvgDb *db, const CvgReport *reports, int nreports, uint64 kick,
							   int64 sent_at);

/* Allocate memory for a CvgBriefs: a CvgAllocFn. */
extern void *cvg_alloc_for_briefs(size_t size);

#endif							/* CVG_REPORTS_PASSING_ON_H */
