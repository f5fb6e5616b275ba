/*-------------------------------------------------------------------------
 *
 * report_requests.h
 *	  How sessions get fresh reports from the other nodes.
 *
 * Members send reports at intervals.  A session that needs to know how far they are now, as for a
 * read with a consistency level, asks for new ones.  The state is in shared memory, and covered by
 * CvgDb.lock, except for the atomic counters.  core/members/heard.h evaluates the answers.
 *
 * A member that pulls from here sends a report with each request.  The others are asked by a
 * timestamp in our reports, and answer with an echo (core/members/heard.h).
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SHMEM_REPORT_REQUESTS_H
#define CVG_SHMEM_REPORT_REQUESTS_H

#include "node/compat.h"

#include "core/members/heard.h"
#include "node/shmem.h"

/* What the sessions of one database have asked of the members. */
typedef struct CvgAsking
{
	pg_atomic_uint64 kick;		/* number of the latest kick */
	pg_atomic_uint64 told;		/* advanced when reports must be passed on to all members at once */
	pg_atomic_uint64 waited_at; /* see cvg_note_wait(); by cvg_boot_clock() */
	CvgStamp	latest;			/* the latest question of a session here */
	int64		loud_until;		/* by cvg_boot_clock(): until then our reports ask for echoes, even
								 * if all members pull from here */
	uint64		asked_kick;		/* with a fan-out: the last kick that was put as a question, ... */
	CvgStampSamples kicks;		/* ... and those questions, with their kicks in place of times */
	CvgStamp	last_number;	/* the latest result of cvg_report_number() */
	CvgStampSamples samples;			/* when our recent reports were made, to tell the age of an
										 * echo */
} CvgAsking;

extern CvgDbArea cvg_asking_area;

/* Return the CvgAsking of a database.  The caller holds CvgDb.lock. */
static inline CvgAsking *
cvg_db_asking(const CvgDb *db)
{
	Assert(LWLockHeldByMe(unconstify(LWLock *, &db->lock)));
	return cvg_db_area(&cvg_asking_area, db);
}

/* Return the CvgAsking without the lock.  Use it only for the atomic counters. */
static inline CvgAsking *
cvg_db_asking_unlocked(const CvgDb *db)
{
	return cvg_db_area(&cvg_asking_area, db);
}

/* Return the number of the latest kick.  Needs no lock. */
static inline uint64
cvg_kicks(const CvgDb *db)
{
	return pg_atomic_read_u64(&cvg_db_asking_unlocked(db)->kick);
}

/* Count a kick like cvg_kick(), but leave it to the caller to wake the serving backends. */
static inline void
cvg_kicks_bump(const CvgDb *db)
{
	pg_atomic_fetch_add_u64(&cvg_db_asking_unlocked(db)->kick, 1);
}

/*
 * Return a new number for a report or a question, above all earlier ones.  Members ignore a report
 * whose number is not above the last, so numbers must not go back after a crash.  They follow our
 * timestamps only up to the ceiling on disk, and count on by one from there.  Takes CvgDb.lock.
 */
extern CvgStamp cvg_report_number(CvgDb *db);

/*
 * Note that a session waits for reports, so that other nodes pass them on quickly for the next few
 * seconds (core/members/gossip.h).  A kick does so too.  Needs no lock, and never raises an error.
 */
extern void cvg_note_wait(CvgDb *db);

/* Was cvg_note_wait() called in the last few seconds?  Needs no lock. */
extern bool cvg_waits_lately(const CvgDb *db);

/*
 * Kick: have the waiting requests of all members that pull from here answered at once.  Returns the
 * number of the kick; their next requests bring reports that are newer than it.  Never raises an
 * error.
 */
extern uint64 cvg_kick(CvgDb *db);

/*
 * Kick, and also put a question to the members that do not pull from here.  Returns the poll, by
 * which cvg_poll_answered() tells whether a member has answered.  Takes CvgDb.lock.
 */
extern CvgPoll cvg_ask(CvgDb *db);

/*
 * Ask like cvg_ask(), but have all members echo the question, even if they pull from here.  Then
 * the nodes that we pull from also answer at once, which frees our receivers (the workers that wait
 * for their entries) for other work.  Returns the number of the kick.  Takes CvgDb.lock.
 */
extern uint64 cvg_ask_loudly(CvgDb *db);

#endif							/* CVG_SHMEM_REPORT_REQUESTS_H */
