/*-------------------------------------------------------------------------
 *
 * report_requests.c
 *	  How sessions get fresh reports from the other nodes.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "core/log/ceiling.h"
#include "node/shmem/origin_slots.h"
#include "node/shmem/report_requests.h"
#include "node/shmem/stamps.h"

/*
 * After a loud question our reports ask everybody for echoes for this long; by then each link has
 * carried one.
 */
#define LOUD_MS	1000

CvgDbArea	cvg_asking_area = {"pg_converge report requests", sizeof(CvgAsking), sizeof(CvgAsking)};

/* Return the largest stamp that is on disk when the next report is sent.  Under CvgDb.lock. */
CvgStamp
cvg_stored_stamp(CvgDb *db)
{
	CvgStamp	stored = cvg_stamp_ceiling(db);

	for (int i = 0; i < cvg_db_origins(db)->n; i++)
		stored = Max(stored, cvg_db_origins(db)->slots[i].stamp);
	return stored;
}

/* Return a new number for a report or a question (core/log/ceiling.h).  Takes CvgDb.lock. */
CvgStamp
cvg_report_number(CvgDb *db)
{
	CvgStamp	number;

	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	number = cvg_next_report_number(cvg_db_asking(db)->last_number, cvg_stamp_draw_for_report(db),
									cvg_stored_stamp(db));
	cvg_db_asking(db)->last_number = number;
	LWLockRelease(&db->lock);
	return number;
}

uint64
cvg_kick(CvgDb *db)
{
	uint64		kick = pg_atomic_add_fetch_u64(&cvg_db_asking_unlocked(db)->kick, 1);

	ConditionVariableBroadcast(&db->news);
	ConditionVariableBroadcast(&db->hurry);
	return kick;
}

uint64
cvg_ask(CvgDb *db, CvgStamp *asked)
{
	/* older releases answer by our horizon, which has to pass the question soon */
	(void) cvg_stamp_draw(db);
	*asked = cvg_report_number(db);
	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	cvg_db_asking(db)->latest = Max(cvg_db_asking(db)->latest, *asked);
	LWLockRelease(&db->lock);
	return cvg_kick(db);
}

uint64
cvg_ask_loudly(CvgDb *db)
{
	CvgStamp	asked;

	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	cvg_db_asking(db)->loud_until = cvg_boot_clock() + LOUD_MS * INT64CONST(1000);
	LWLockRelease(&db->lock);
	return cvg_ask(db, &asked);
}
