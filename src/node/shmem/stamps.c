/*-------------------------------------------------------------------------
 *
 * stamps.c
 *	  The node's hybrid logical clock, which generates the timestamps of writes and reports.
 *
 * See stamps.h for what each exported function does.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "core/base/wall_clock.h"
#include "core/log/ceiling.h"
#include "node/guc.h"
#include "node/shmem/member_slots.h"
#include "node/shmem/stamps.h"
#include "storage/spin.h"

/* The clock of one database, in shared memory. */
typedef struct Stamps
{
	pg_atomic_uint64 hlc;		/* the last timestamp that was generated or seen */
	pg_atomic_uint64 ceiling;	/* a copy of the ceiling on disk */
	pg_atomic_uint32 drawn;		/* see cvg_stamps_were_drawn() */
	slock_t		wall_lock;
	CvgWallClock wall;			/* tracks jumps of the wall clock; under wall_lock, which may be
								 * taken under any other lock */
} Stamps;

/* Initialize the spinlock of a clock that has just been zeroed. */
static void
reset_stamps(void *state)
{
	SpinLockInit(&((Stamps *) state)->wall_lock);
}

CvgDbArea	cvg_stamps_area = {"pg_converge stamps", sizeof(Stamps), 0, reset_stamps};

/* Return the clock of a database. */
static inline Stamps *
stamps_of(CvgDb *db)
{
	return cvg_db_area(&cvg_stamps_area, db);
}

CvgStamp
cvg_last_stamp(CvgDb *db)
{
	return (CvgStamp) pg_atomic_read_u64(&stamps_of(db)->hlc);
}

CvgStamp
cvg_stamp_ceiling(CvgDb *db)
{
	return (CvgStamp) pg_atomic_read_u64(&stamps_of(db)->ceiling);
}

void
cvg_stamp_ceiling_set(CvgDb *db, CvgStamp ceiling)
{
	pg_atomic_write_u64(&stamps_of(db)->ceiling, (uint64) ceiling);
}

/* Return a reading of all clocks for core/base/wall_clock.h; "now" is the wall clock. */
static CvgClockReading
read_clocks(CvgDb *db, TimestampTz now)
{
	return (CvgClockReading) {now, cvg_boot_clock(),
							 (CvgStamp) pg_atomic_read_u64(&stamps_of(db)->hlc),
							 cvg_max_clock_skew_ms * INT64CONST(1000)};
}

/*
 * Return the time on which to base a timestamp when the wall clock says "now".  That is "now"
 * itself, unless the wall clock has jumped ahead and is doubted.  Writes are more willing to
 * believe a jump after a restart, since a backdated write loses conflicts.
 */
static TimestampTz
time_for_stamps(CvgDb *db, TimestampTz now, bool for_write)
{
	CvgClockReading reading;

	/* the usual case needs no spinlock */
	if (cvg_wall_is_near(now, (CvgStamp) pg_atomic_read_u64(&stamps_of(db)->hlc),
						 cvg_max_clock_skew_ms * INT64CONST(1000)))
		return now;
	reading = read_clocks(db, now);
	SpinLockAcquire(&stamps_of(db)->wall_lock);
	now = cvg_wall_time(&stamps_of(db)->wall, &reading, for_write);
	SpinLockRelease(&stamps_of(db)->wall_lock);
	return now;
}

TimestampTz
cvg_believed_time(CvgDb *db)
{
	return time_for_stamps(db, GetCurrentTimestamp(), false);
}

void
cvg_wall_clock_heard(CvgDb *db, TimestampTz peer_time)
{
	CvgClockReading reading = read_clocks(db, GetCurrentTimestamp());

	SpinLockAcquire(&stamps_of(db)->wall_lock);
	cvg_wall_heard(&stamps_of(db)->wall, &reading, peer_time);
	SpinLockRelease(&stamps_of(db)->wall_lock);
}

void
cvg_wall_clock_check(CvgDb *db)
{
	CvgStamp	peers_stamp = 0;
	bool		alone = true;
	CvgClockReading reading;
	CvgWallClock before;
	CvgWallClock after;

	/* the latest timestamp ("generation") of any report of a member with data can confirm a jump */
	LWLockAcquire(&db->lock, LW_SHARED);
	for (int i = 0; i < cvg_db_members(db)->n; i++)
	{
		if (!cvg_member_counts(&cvg_db_members(db)->slots[i]))
			continue;
		peers_stamp = Max(peers_stamp, cvg_db_members(db)->slots[i].generation);
		alone = false;
	}
	LWLockRelease(&db->lock);

	reading = read_clocks(db, GetCurrentTimestamp());
	SpinLockAcquire(&stamps_of(db)->wall_lock);
	before = stamps_of(db)->wall;
	cvg_wall_check(&stamps_of(db)->wall, &reading, peers_stamp, alone);
	after = stamps_of(db)->wall;
	SpinLockRelease(&stamps_of(db)->wall_lock);
	if (after.believed && after.doubted && !before.doubted)
		ereport(WARNING,
				(errmsg("system clock has jumped ahead by " INT64_FORMAT " s",
						(after.doubted_offset - after.offset) / USECS_PER_SEC),
				 errdetail("Node \"%s\" ignores the jump in the timestamps of its writes until its "
						   "peers confirm the new time.",
						   db->node_name)));
}

/* Advance the clock by n timestamps that are not before "now", and return the first. */
static inline CvgStamp
advance_clock(CvgDb *db, TimestampTz now, int n)
{
	uint64		last = pg_atomic_read_u64(&stamps_of(db)->hlc);

	for (;;)
	{
		/* "now", unless the clock has reached that already; then one more than "last" */
		CvgStamp	next = cvg_hlc_next((CvgStamp) last, now);

		if (pg_atomic_compare_exchange_u64(&stamps_of(db)->hlc, &last,
										   (uint64) (next + n - 1)))
			return next;
	}
}

/*
 * Generate n timestamps and return the first.  Also flags that the manager has to keep the ceiling
 * ahead, so that our horizon can pass these timestamps soon.
 */
static CvgStamp
draw_stamps(CvgDb *db, TimestampTz now, int n)
{
	CvgStamp	first = advance_clock(db, now, n);

	/* read first, so that the flag is not written for every timestamp */
	if (unlikely(pg_atomic_read_u32(&stamps_of(db)->drawn) == 0))
		pg_atomic_write_u32(&stamps_of(db)->drawn, 1);
	return first;
}

bool
cvg_stamps_were_drawn(CvgDb *db)
{
	return pg_atomic_exchange_u32(&stamps_of(db)->drawn, 0) != 0;
}

CvgStamp
cvg_stamp_draw_for_report(CvgDb *db)
{
	/* take the wall clock only up to the ceiling, so that reports do not look like activity */
	return advance_clock(db, cvg_time_for_reports(cvg_believed_time(db), cvg_stamp_ceiling(db)), 1);
}

CvgStamp
cvg_stamp_now(CvgDb *db)
{
	CvgStamp	stamp = cvg_stamp_draw_for_report(db);
	TimestampTz now = cvg_believed_time(db);

	return Max(stamp, now);
}

CvgStamp
cvg_stamps_draw(CvgDb *db, TimestampTz now, int n)
{
	return draw_stamps(db, time_for_stamps(db, now, true), n);
}

CvgStamp
cvg_stamp_draw(CvgDb *db)
{
	return cvg_stamp_draw_at(db, cvg_believed_time(db));
}

CvgStamp
cvg_stamp_draw_at(CvgDb *db, TimestampTz believed)
{
	return draw_stamps(db, believed, 1);
}

void
cvg_stamp_observe(CvgDb *db, CvgStamp seen)
{
	uint64		last = pg_atomic_read_u64(&stamps_of(db)->hlc);

	/* retry for as long as the clock is behind "seen" */
	while (cvg_hlc_observe((CvgStamp) last, seen) != (CvgStamp) last)
	{
		if (pg_atomic_compare_exchange_u64(&stamps_of(db)->hlc, &last, (uint64) seen))
			return;
	}
}

CvgStamp
cvg_latest_stamp(void)
{
	return GetCurrentTimestamp() + cvg_max_clock_skew_ms * INT64CONST(1000);
}
