/*-------------------------------------------------------------------------
 *
 * report_requests.c
 *	  How sessions get fresh reports from the other nodes.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/shmem/report_requests.h"
#include "node/shmem/stamps.h"

/*
 * After a loud question our reports ask everybody for echoes for this long; by then each link has
 * carried one.
 */
#define LOUD_MS	1000

CvgDbArea	cvg_asking_area = {"pg_converge report requests", sizeof(CvgAsking), sizeof(CvgAsking)};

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
	*asked = cvg_stamp_draw(db);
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
