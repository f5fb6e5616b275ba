/*-------------------------------------------------------------------------
 *
 * late_snapshots.c
 *	  Which sessions have a snapshot that one server would not have given them.
 *
 * See late_snapshots.h for what each exported function does.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "node/shmem/late_snapshots.h"
#include "node/shmem/member_slots.h"
#include "steps.h"
#include "storage/ipc.h"
#include "storage/shmem.h"
#include "utils/timestamp.h"

/* The last transaction of a backend that had a lasting snapshot. */
typedef struct Taker
{
	/* only the backend writes these */
	pid_t		pid;
	Oid			dboid;
	TimestampTz xact_start;
	TimestampTz taken_at;		/* of its latest such snapshot */

	TimestampTz late_xact;		/* equal to xact_start if one of them is late */
} Taker;

/* For each database, when its last lag has ended. */
CvgDbArea	cvg_lags_area = {"pg_converge lags", sizeof(TimestampTz)};

/* One for each backend, in shared memory. */
static volatile Taker *takers = NULL;

/* Request the shared memory. */
void
cvg_late_snapshots_request(void)
{
	RequestAddinShmemSpace(mul_size(MaxBackends, sizeof(Taker)));
}

/* Set up the shared memory. */
void
cvg_late_snapshots_startup(void)
{
	Size		size = mul_size(MaxBackends, sizeof(Taker));
	bool		found;
	Taker	   *all;

	LWLockAcquire(AddinShmemInitLock, LW_EXCLUSIVE);
	takers = all = ShmemInitStruct("pg_converge lasting snapshots", size, &found);
	if (!found)
		memset(all, 0, size);
	LWLockRelease(AddinShmemInitLock);
}

/* Return the place that says when the last lag of a database has ended. */
static volatile TimestampTz *
lag_end(CvgDb *db)
{
	return cvg_db_area(&cvg_lags_area, db);
}

void
cvg_lag_ended(CvgDb *db, CvgStamp since)
{
	int64		ahead = 0;

	/* "since" is by the clock of another node, which may be measurably ahead */
	LWLockAcquire(&db->lock, LW_SHARED);
	cvg_foreach_member(m, db)
		ahead = Max(ahead, m->clock_ahead > m->clock_error ? m->clock_ahead + m->clock_error : 0);
	LWLockRelease(&db->lock);

	/* either we see a snapshot, or the backend that records it sees this */
	*lag_end(db) = GetCurrentTimestamp();
	pg_memory_barrier();
	for (volatile Taker *taker = takers; taker < takers + MaxBackends; taker++)
	{
		if (taker->taken_at >= since - ahead && taker->dboid == MyDatabaseId)
			taker->late_xact = taker->xact_start;
	}
}

bool
cvg_has_lasting_snapshot(void)
{
	return takers[CVG_MY_SLOT()].pid == MyProcPid &&
		takers[CVG_MY_SLOT()].xact_start == GetCurrentTransactionStartTimestamp();
}

void
cvg_lasting_snapshot_taken(CvgDb *db)
{
	volatile Taker *own = &takers[CVG_MY_SLOT()];

	own->pid = MyProcPid;
	own->dboid = MyDatabaseId;
	own->xact_start = GetCurrentTransactionStartTimestamp();
	pg_write_barrier();
	own->taken_at = GetCurrentTimestamp();
	pg_memory_barrier();

	/* the snapshot may be as old as the statement */
	if (*lag_end(db) >= GetCurrentStatementStartTimestamp())
		own->late_xact = own->xact_start;
}

bool
cvg_snapshot_is_late(pid_t pid, TimestampTz xact_start)
{
	bool		is_late = false;

	for (const volatile Taker *taker = takers; taker < takers + MaxBackends; taker++)
		is_late |= taker->pid == pid && taker->late_xact == taker->xact_start &&
			(xact_start == 0 || taker->xact_start == xact_start);
	return is_late;
}
