/*-------------------------------------------------------------------------
 *
 * report_requests.c
 *	  How sessions get fresh reports from the other nodes.
 *
 * See report_requests.h for what each exported function does.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "core/log/ceiling.h"
#include "node/shmem/report_requests.h"
#include "node/shmem/stamps.h"

/*
 * After cvg_ask_loudly(), our reports ask all members for echoes for this long; by then each
 * connection has carried one.
 */
#define LOUD_MS	1000

/* How long a wait is announced after its end, so that a series of them is announced once. */
#define WAIT_MS	5000

/* The third field keeps the state from being zeroed when another database takes this CvgDb. */
CvgDbArea	cvg_asking_area = {"pg_converge report requests", sizeof(CvgAsking), sizeof(CvgAsking)};

CvgStamp
cvg_report_number(CvgDb *db)
{
	CvgStamp	number;

	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	number = cvg_next_report_number(cvg_db_asking(db)->last_number, cvg_stamp_draw_for_report(db),
									cvg_stamp_ceiling(db));
	cvg_db_asking(db)->last_number = number;
	LWLockRelease(&db->lock);
	return number;
}

bool
cvg_waits_lately(const CvgDb *db)
{
	int64		at = (int64) pg_atomic_read_u64(&cvg_db_asking_unlocked(db)->waited_at);

	return at != 0 && cvg_boot_clock() - at < WAIT_MS * INT64CONST(1000);
}

void
cvg_note_wait(CvgDb *db)
{
	pg_atomic_write_u64(&cvg_db_asking_unlocked(db)->waited_at, (uint64) cvg_boot_clock());
}

uint64
cvg_kick(CvgDb *db)
{
	uint64		kick;

	cvg_note_wait(db);
	kick = pg_atomic_add_fetch_u64(&cvg_db_asking_unlocked(db)->kick, 1);

	/* wake the backends that serve members, whether they wait for entries or pause */
	ConditionVariableBroadcast(&db->news);
	ConditionVariableBroadcast(&db->hurry);
	return kick;
}

CvgPoll
cvg_ask(CvgDb *db)
{
	CvgPoll		poll;

	/*
	 * A member can also answer by our horizon, which then has to pass the question soon.
	 * Generating a timestamp causes the ceiling to be moved ahead, which allows that.
	 */
	poll.drawn = cvg_stamp_draw(db);
	poll.stamp = cvg_report_number(db);
	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	cvg_db_asking(db)->latest = Max(cvg_db_asking(db)->latest, poll.stamp);
	LWLockRelease(&db->lock);
	poll.kick = cvg_kick(db);
	return poll;
}

uint64
cvg_ask_loudly(CvgDb *db)
{
	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	cvg_db_asking(db)->loud_until = cvg_boot_clock() + LOUD_MS * INT64CONST(1000);
	LWLockRelease(&db->lock);
	return cvg_ask(db).kick;
}
