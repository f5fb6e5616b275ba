/*-------------------------------------------------------------------------
 *
 * report_requests.h
 *	  How sessions get fresh reports from the other nodes.
 *
 * Covered by CvgDb.lock, which cvg_ask() and cvg_ask_loudly() take.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SHMEM_REPORT_REQUESTS_H
#define CVG_SHMEM_REPORT_REQUESTS_H

#include "node/compat.h"

#include "core/members/heard.h"
#include "node/shmem.h"

/* What sessions here ask all other nodes: core/members/heard.h. */
typedef struct CvgAsking
{
	pg_atomic_uint64 kick;
	pg_atomic_uint64 told;		/* bumped when all are to hear what somebody asks */
	CvgStamp	latest;			/* question of a session here; the rest is under lock, too */
	int64		loud_until;		/* by cvg_boot_clock(): all are told of it, also if all pull from
								 * here */
	CvgStamp	last_number;	/* of a report or a question */
	CvgMarks	marks;			/* of our reports */
} CvgAsking;

extern CvgDbArea cvg_asking_area;

/* The caller holds CvgDb.lock. */
static inline CvgAsking *
cvg_db_asking(const CvgDb *db)
{
	Assert(LWLockHeldByMe(unconstify(LWLock *, &db->lock)));
	return cvg_db_area(&cvg_asking_area, db);
}

/* For the atomic counters. */
static inline CvgAsking *
cvg_db_asking_unlocked(const CvgDb *db)
{
	return cvg_db_area(&cvg_asking_area, db);
}

/* Changes to make long polls answer at once; needs no lock.  See cvg_kick(). */
static inline uint64
cvg_kicks(const CvgDb *db)
{
	return pg_atomic_read_u64(&cvg_db_asking_unlocked(db)->kick);
}

static inline void
cvg_kicks_bump(const CvgDb *db)
{
	pg_atomic_fetch_add_u64(&cvg_db_asking_unlocked(db)->kick, 1);
}

extern CvgStamp cvg_stored_stamp(CvgDb *db);
extern CvgStamp cvg_report_number(CvgDb *db);

/*
 * Answer all who pull from here at once.  Their next requests bring reports that are newer than
 * the number returned.  Never an error.
 */
extern uint64 cvg_kick(CvgDb *db);

/*
 * Like cvg_kick(), but also asks, through other nodes, those that do not pull from here.  A report
 * counts as an answer if its node has heard a stamp of ours no older than *asked.
 */
extern uint64 cvg_ask(CvgDb *db, CvgStamp *asked);

/*
 * Like cvg_ask(), but the peers we pull from also answer at once, which frees our receivers for
 * other work.
 */
extern uint64 cvg_ask_loudly(CvgDb *db);

#endif							/* CVG_SHMEM_REPORT_REQUESTS_H */
