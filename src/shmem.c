/*-------------------------------------------------------------------------
 *
 * shmem.c
 *	  Shared memory: layout, attachment, stamps, clocks of the node.
 *
 * Stamps and the own horizon.  The own horizon h promises that every write
 * of ours stamped <= h is in an entry already taken.  A backend therefore
 * publishes a lower bound of its stamps in its in-flight slot *before* it
 * draws the first one, and a reader of the horizon reads hlc *before* it scans
 * the slots, with full barriers in between on both sides:
 *	 - the backend published before the scan: the bound is seen;
 *	 - it published after the scan: its draw comes later still, so its stamp
 *	   is larger than the hlc value the reader started from.
 * The slot is cleared only after the commit is visible (and an entry is told
 * to anybody only after it is flushed).
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include "core/base/vclock.h"
#include "core/gossip/progress.h"
#include "errors.h"
#include "guc.h"
#include "shmem.h"
#include "storage/ipc.h"
#include "storage/shmem.h"
#include "utils/timestamp.h"

CvgShared  *cvg_shared = NULL;
CvgGraves  *cvg_graves = NULL;
pg_atomic_uint64 *cvg_row_hints = NULL;
CvgBidderSlot *cvg_bidders = NULL;

/*
 * After a loud question our reports ask everybody for echoes for this long; by then each link has
 * carried one.
 */
#define LOUD_MS	1000

#define SHARED_SIZE		add_size(offsetof(CvgShared, inflight), mul_size(MaxBackends, sizeof(CvgInflight)))
#define GRAVES_SIZE		mul_size(CVG_MAX_DATABASES, sizeof(CvgGraves))
#define HINTS_SIZE		mul_size(CVG_ROW_HINTS, sizeof(pg_atomic_uint64))
#define BIDDERS_SIZE	mul_size(MaxBackends, sizeof(CvgBidderSlot))

static shmem_request_hook_type prev_shmem_request_hook = NULL;
static shmem_startup_hook_type prev_shmem_startup_hook = NULL;

static CvgDbArea *areas = NULL;

/* Have shared memory allocated for an area, which must be static. */
void
cvg_db_area_add(CvgDbArea *area)
{
	area->next = areas;
	areas = area;
}

/* The part of an area that belongs to a database.  The module says which lock covers it. */
void *
cvg_db_area(const CvgDbArea *area, const CvgDb *db)
{
	return area->base + (db - cvg_shared->db) * area->size;
}

static void
shmem_request(void)
{
	if (prev_shmem_request_hook)
		prev_shmem_request_hook();
	RequestAddinShmemSpace(add_size(add_size(SHARED_SIZE, BIDDERS_SIZE), add_size(GRAVES_SIZE, HINTS_SIZE)));
	for (CvgDbArea *area = areas; area != NULL; area = area->next)
		RequestAddinShmemSpace(CACHELINEALIGN(mul_size(CVG_MAX_DATABASES, area->size)));
	RequestNamedLWLockTranche("pg_converge", 1);
}

static void
init_db(CvgDb *db, int tranche)
{
	memset(db, 0, offsetof(CvgDb, origins));
	LWLockInitialize(&db->commit_lock, tranche);
	LWLockInitialize(&db->lock, tranche);
	SpinLockInit(&db->wall_lock);
	pg_atomic_init_u64(&db->hlc, 0);
	pg_atomic_init_u64(&db->stamp_ceiling, 0);
	pg_atomic_init_u64(&db->progress_version, 0);
	pg_atomic_init_u64(&db->stable_version, 0);
	pg_atomic_init_u64(&db->members_version, 1);
	pg_atomic_init_u64(&db->kick, 0);
	pg_atomic_init_u64(&db->asking.told, 0);
	pg_atomic_init_u32(&db->waiting, 0);
	for (int i = 0; i < CVG_DELETER_COUNTERS; i++)
		pg_atomic_init_u64(&db->deleters[i], 0);
	pg_atomic_init_u64(&db->quarantined, 1);
	pg_atomic_init_u64(&db->none_quarantined, 0);
	ConditionVariableInit(&db->changed);
	ConditionVariableInit(&db->hurry);
	ConditionVariableInit(&db->news);
}

int64
cvg_boot_clock(void)
{
	struct timespec t;

#ifdef CLOCK_BOOTTIME
	if (clock_gettime(CLOCK_BOOTTIME, &t) != 0)
#endif
		clock_gettime(CLOCK_MONOTONIC, &t);
	return t.tv_sec * INT64CONST(1000000) + t.tv_nsec / 1000;
}

static void
init_majority(CvgMajority *m, int tranche)
{
	memset(m, 0, sizeof(*m));
	LWLockInitialize(&m->lock, tranche);
	ConditionVariableInit(&m->answered);
	m->started_at = cvg_boot_clock();
	cvg_strong_random(&m->start, sizeof(m->start));
}

void
cvg_graves_distrust(CvgGraves *graves)
{
	uint32		version = pg_atomic_read_u32(&graves->version);

	pg_atomic_write_u32(&graves->version, version + (version & 1));
	pg_memory_barrier();
}

static void
shmem_startup(void)
{
	bool		found;

	if (prev_shmem_startup_hook)
		prev_shmem_startup_hook();

	LWLockAcquire(AddinShmemInitLock, LW_EXCLUSIVE);
	cvg_shared = ShmemInitStruct("pg_converge", SHARED_SIZE, &found);
	if (!found)
	{
		int			tranche = GetNamedLWLockTranche("pg_converge")->lock.tranche;

		memset(cvg_shared, 0, offsetof(CvgShared, db));
		LWLockInitialize(&cvg_shared->lock, tranche);
		for (int i = 0; i < CVG_MAX_DATABASES; i++)
		{
			init_db(&cvg_shared->db[i], tranche);
			memset(&cvg_shared->figures[i], 0, offsetof(CvgFigures, here));
			pg_atomic_init_u64(&cvg_shared->figures[i].probe_seq, 0);
		}
		init_majority(&cvg_shared->majority, tranche);
		pg_atomic_init_u64(&cvg_shared->packers, 0);
		pg_atomic_init_u32(&cvg_shared->inflight_used, 0);
		memset(cvg_shared->inflight, 0, sizeof(CvgInflight) * MaxBackends);
		for (int i = 0; i < MaxBackends; i++)
		{
			pg_atomic_init_u64(&cvg_shared->inflight[i].first_stamp, 0);
			pg_atomic_init_u64(&cvg_shared->inflight[i].wait_seq, 0);
		}
	}
	cvg_graves = ShmemInitStruct("pg_converge tombstone filters", GRAVES_SIZE, &found);
	for (int i = 0; !found && i < CVG_MAX_DATABASES; i++)
	{
		/* the bits are cleared when a filter is made */
		pg_atomic_init_u32(&cvg_graves[i].version, 0);
		pg_atomic_init_u32(&cvg_graves[i].vain, 0);
		cvg_graves[i].rows = 0;
	}
	cvg_row_hints = ShmemInitStruct("pg_converge hints", HINTS_SIZE, &found);
	for (int i = 0; !found && i < (int) CVG_ROW_HINTS; i++)
		pg_atomic_init_u64(&cvg_row_hints[i], 0);
	cvg_bidders = ShmemInitStruct("pg_converge bidders", BIDDERS_SIZE, &found);
	for (int i = 0; !found && i < MaxBackends; i++)
		cvg_bidders[i].bidder.stamp = 0;
	for (CvgDbArea *area = areas; area != NULL; area = area->next)
		area->base = ShmemInitStruct(area->name, mul_size(CVG_MAX_DATABASES, area->size), &found);
	LWLockRelease(AddinShmemInitLock);
}

void
cvg_shmem_init(void)
{
	prev_shmem_request_hook = shmem_request_hook;
	shmem_request_hook = shmem_request;
	prev_shmem_startup_hook = shmem_startup_hook;
	shmem_startup_hook = shmem_startup;
}

void
cvg_require_preload(void)
{
	if (cvg_shared == NULL)
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("pg_converge must be loaded via shared_preload_libraries"),
				 errhint("Add pg_converge to shared_preload_libraries and restart the server.")));
}

/* Under CvgShared.lock.  InvalidOid finds a free slot. */
static CvgDb *
slot_of(Oid dboid)
{
	for (int i = 0; i < CVG_MAX_DATABASES; i++)
	{
		if (cvg_shared->db[i].dboid == dboid)
			return &cvg_shared->db[i];
	}
	return NULL;
}

CvgDb *
cvg_db_find(Oid dboid)
{
	CvgDb	   *result;

	if (cvg_shared == NULL)
		return NULL;
	LWLockAcquire(&cvg_shared->lock, LW_SHARED);
	result = slot_of(dboid);
	LWLockRelease(&cvg_shared->lock);
	return result;
}

void
cvg_figures_reset(CvgDb *db)
{
	CvgFigures *f = cvg_figures(db);

	memset(f->here, 0, sizeof(f->here));
	memset(&f->everywhere, 0, sizeof(f->everywhere));
	memset(f->levels, 0, sizeof(f->levels));
	f->reset_at = GetCurrentTimestamp();
	pg_atomic_write_u64(&f->probe_seq, 0);
}

/* Forget what a slot knew, but keep its locks: somebody may be waiting. */
static void
reset_db(CvgDb *db)
{
	db->ready = false;
	cvg_graves_distrust(&cvg_graves[db - cvg_shared->db]);
	db->origin = 0;
	db->replica_id[0] = db->node_name[0] = '\0';
	db->boot_id = 0;
	db->renewing = db->members_read = false;
	db->reset_at = cvg_boot_clock();
	db->claimed_seq = db->confirmed_seq = 0;
	db->log_segment = 0;
	db->boot_seq = 0;
	pg_atomic_write_u64(&db->hlc, 0);
	pg_atomic_write_u64(&db->stamp_ceiling, 0);
	db->wall = (CvgWallClock) {0};
	db->last_seq = db->last_committed_seq = 0;
	db->last_commit_lsn = InvalidXLogRecPtr;
	db->stable_logged = db->deps_logged = 0;
	db->own_file = InvalidOid;
	db->own_segment = -1;
	/* versions start above the *_logged ones: say everything once */
	pg_atomic_write_u64(&db->quarantined, 1);
	pg_atomic_write_u64(&db->none_quarantined, 0);
	pg_atomic_write_u64(&db->progress_version, 1);
	pg_atomic_write_u64(&db->stable_version, 1);
	pg_atomic_fetch_add_u64(&db->members_version, 1);
	db->manager_pid = 0;
	db->manager_wanted = true;
	db->out_of_ids = false;
	db->manager_latch = NULL;
	db->manager_retry_at = 0;
	db->norigins = db->nmembers = 0;
	memset(&db->join, 0, sizeof(db->join));
	memset(db->origins, 0, sizeof(CvgDb) - offsetof(CvgDb, origins));	/* and all that follows */
	for (CvgDbArea *area = areas; area != NULL; area = area->next)
		memset(cvg_db_area(area, db), 0, area->size);
	cvg_figures_reset(db);
}

CvgDb *
cvg_db_acquire(Oid dboid)
{
	CvgDb	   *result;

	cvg_require_preload();
	LWLockAcquire(&cvg_shared->lock, LW_EXCLUSIVE);
	result = slot_of(dboid);
	if (result == NULL && (result = slot_of(InvalidOid)) != NULL)
	{
		reset_db(result);
		result->dboid = dboid;
	}
	LWLockRelease(&cvg_shared->lock);

	if (result == NULL)
		ereport(ERROR,
				(errcode(ERRCODE_PROGRAM_LIMIT_EXCEEDED),
				 errmsg("too many databases of this server use pg_converge"),
				 errdetail("At most %d databases can.", CVG_MAX_DATABASES)));
	return result;
}

void
cvg_db_release(Oid dboid)
{
	CvgDb	   *db;

	LWLockAcquire(&cvg_shared->lock, LW_EXCLUSIVE);
	db = slot_of(dboid);
	if (db != NULL)
	{
		reset_db(db);
		db->dboid = InvalidOid;
	}
	LWLockRelease(&cvg_shared->lock);
}

void
cvg_wake_launcher(void)
{
	if (cvg_shared == NULL)
		return;
	LWLockAcquire(&cvg_shared->lock, LW_EXCLUSIVE);
	cvg_shared->probe_requests++;
	if (cvg_shared->launcher_pid != 0 && cvg_shared->launcher_latch != NULL)
		SetLatch(cvg_shared->launcher_latch);
	LWLockRelease(&cvg_shared->lock);
}

void
cvg_wake_manager(CvgDb *db)
{
	LWLockAcquire(&db->lock, LW_SHARED);
	if (db->manager_pid != 0 && db->manager_latch != NULL)
		SetLatch(db->manager_latch);
	LWLockRelease(&db->lock);
}

uint64
cvg_kick(CvgDb *db)
{
	uint64		kick = pg_atomic_add_fetch_u64(&db->kick, 1);

	ConditionVariableBroadcast(&db->news);
	ConditionVariableBroadcast(&db->hurry);
	return kick;
}

uint64
cvg_ask(CvgDb *db, CvgStamp *asked)
{
	*asked = cvg_stamp_draw(db);
	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	db->asking.latest = Max(db->asking.latest, *asked);
	LWLockRelease(&db->lock);
	return cvg_kick(db);
}

uint64
cvg_ask_loudly(CvgDb *db)
{
	CvgStamp	asked;

	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	db->asking.loud_until = cvg_boot_clock() + LOUD_MS * INT64CONST(1000);
	LWLockRelease(&db->lock);
	return cvg_ask(db, &asked);
}

void
cvg_tell_all(CvgDb *db)
{
	ConditionVariableBroadcast(&db->changed);
	ConditionVariableBroadcast(&db->news);
}

CvgInflight *
cvg_my_inflight(void)
{
	static int	counted = -1;
	int			slot = CVG_MY_SLOT();

	if (slot != counted)
	{
		uint32		used = pg_atomic_read_u32(&cvg_shared->inflight_used);

		while (used <= (uint32) slot &&
			   !pg_atomic_compare_exchange_u32(&cvg_shared->inflight_used, &used, slot + 1))
			;
		pg_memory_barrier();	/* before anything is written there */
		counted = slot;
	}
	return &cvg_shared->inflight[slot];
}

/* ----------------------------------------------------------------
 *		Stamps
 * ----------------------------------------------------------------
 */

static CvgClockReading
read_clocks(CvgDb *db, TimestampTz now)
{
	return (CvgClockReading) {now, cvg_boot_clock(), (CvgStamp) pg_atomic_read_u64(&db->hlc),
	cvg_max_clock_skew_ms * INT64CONST(1000)};
}

/* The time to draw from when the wall clock says "now".  Any lock may be held. */
static TimestampTz
time_for_stamps(CvgDb *db, TimestampTz now, bool for_write)
{
	CvgClockReading reading;

	if (cvg_wall_is_near(now, (CvgStamp) pg_atomic_read_u64(&db->hlc),
						 cvg_max_clock_skew_ms * INT64CONST(1000)))
		return now;
	reading = read_clocks(db, now);
	SpinLockAcquire(&db->wall_lock);
	now = cvg_wall_time(&db->wall, &reading, for_write);
	SpinLockRelease(&db->wall_lock);
	return now;
}

TimestampTz
cvg_believed_time(CvgDb *db)
{
	return time_for_stamps(db, GetCurrentTimestamp(), false);
}

/* A peer has sent an answer at this time of its clock. */
void
cvg_wall_clock_heard(CvgDb *db, TimestampTz peer_time)
{
	CvgClockReading reading = read_clocks(db, GetCurrentTimestamp());

	SpinLockAcquire(&db->wall_lock);
	cvg_wall_heard(&db->wall, &reading, peer_time);
	SpinLockRelease(&db->wall_lock);
}

/* Follow the wall clock or doubt it, and log a leap.  Takes CvgDb.lock. */
void
cvg_wall_clock_check(CvgDb *db)
{
	CvgStamp	peers_stamp = 0;
	bool		alone = true;
	CvgClockReading reading;
	CvgWallClock before;
	CvgWallClock after;

	LWLockAcquire(&db->lock, LW_SHARED);
	for (int i = 0; i < db->nmembers; i++)
	{
		if (!cvg_member_counts(&db->members[i]))
			continue;
		peers_stamp = Max(peers_stamp, db->members[i].generation);
		alone = false;
	}
	LWLockRelease(&db->lock);

	reading = read_clocks(db, GetCurrentTimestamp());
	SpinLockAcquire(&db->wall_lock);
	before = db->wall;
	cvg_wall_check(&db->wall, &reading, peers_stamp, alone);
	after = db->wall;
	SpinLockRelease(&db->wall_lock);
	if (after.believed && after.doubted && !before.doubted)
		ereport(WARNING,
				(errmsg("system clock has jumped ahead by " INT64_FORMAT " s",
						(after.doubted_offset - after.offset) / USECS_PER_SEC),
				 errdetail("Node \"%s\" keeps stamping its writes as if it had not, until its peers confirm the new time.",
						   db->node_name)));
}

static CvgStamp
draw_stamps(CvgDb *db, TimestampTz now, int n)
{
	uint64		last = pg_atomic_read_u64(&db->hlc);

	for (;;)
	{
		CvgStamp	next = cvg_hlc_next((CvgStamp) last, now);

		if (pg_atomic_compare_exchange_u64(&db->hlc, &last,
										   (uint64) (next + n - 1)))
			return next;
	}
}

CvgStamp
cvg_stamps_draw(CvgDb *db, TimestampTz now, int n)
{
	return draw_stamps(db, time_for_stamps(db, now, true), n);
}

CvgStamp
cvg_stamp_draw(CvgDb *db)
{
	return draw_stamps(db, cvg_believed_time(db), 1);
}

void
cvg_stamp_observe(CvgDb *db, CvgStamp seen)
{
	uint64		last = pg_atomic_read_u64(&db->hlc);

	while (cvg_hlc_observe((CvgStamp) last, seen) != (CvgStamp) last)
	{
		if (pg_atomic_compare_exchange_u64(&db->hlc, &last, (uint64) seen))
			return;
	}
}

CvgStamp
cvg_latest_stamp(void)
{
	return GetCurrentTimestamp() + cvg_max_clock_skew_ms * INT64CONST(1000);
}

/* ----------------------------------------------------------------
 *		Origins and clocks
 * ----------------------------------------------------------------
 */

CvgOriginSlot *
cvg_origin_slot(CvgDb *db, int32 id)
{
	for (int i = 0; i < db->norigins; i++)
	{
		if (db->origins[i].id == id)
			return &db->origins[i];
	}
	return NULL;
}

CvgOriginSlot *
cvg_origin_slot_by_name(CvgDb *db, CvgSlice replica_id)
{
	for (int i = 0; i < db->norigins; i++)
	{
		pid_t		owner = db->origins[i].uncommitted;

		if ((owner == 0 || owner == MyProcPid) &&
			cvg_slice_eq(cvg_slice_cstring(db->origins[i].replica_id), replica_id))
			return &db->origins[i];
	}
	return NULL;
}

int
cvg_own_slot(CvgDb *db)
{
	const CvgOriginSlot *own = cvg_origin_slot(db, db->origin);

	return own != NULL ? (int) (own - db->origins) : -1;
}

CvgMemberSlot *
cvg_member_slot(CvgDb *db, CvgSlice node_name)
{
	for (int i = 0; i < db->nmembers; i++)
	{
		if (db->members[i].in_use &&
			cvg_slice_eq(cvg_slice_cstring(db->members[i].node_name), node_name))
			return &db->members[i];
	}
	return NULL;
}

CvgSlice
cvg_make_clock(CvgClockEntry *entries, int n)
{
	CvgBuf		out = cvg_new_buf();

	if (cvg_vclock_from_entries(entries, n, &out) != CVG_OK)
		elog(ERROR, "could not form a clock of the node");
	return cvg_buf_slice(&out);
}

/* A copy of the origin slots and of S, from which a clock can be made without the lock. */
typedef struct Origins
{
	int			n;
	CvgOriginSlot slots[CVG_MAX_ORIGINS];
	int64		values[CVG_MAX_ORIGINS];	/* of the clock; at first those of S */
} Origins;

static void
copy_origins(CvgDb *db, Origins *o)
{
	LWLockAcquire(&db->lock, LW_SHARED);
	o->n = db->norigins;
	memcpy(o->slots, db->origins, o->n * sizeof(CvgOriginSlot));
	memcpy(o->values, db->stable, o->n * sizeof(CvgStamp));
	LWLockRelease(&db->lock);
}

/* Origins whose value is 0 are left out. */
static CvgSlice
clock_of(const Origins *o)
{
	CvgClockEntry entries[CVG_MAX_ORIGINS];
	int			n = 0;

	for (int i = 0; i < o->n; i++)
	{
		if (o->values[i] != 0)
			entries[n++] = (CvgClockEntry) {cvg_slice_cstring(o->slots[i].replica_id), o->values[i]};
	}
	return cvg_make_clock(entries, n);
}

int64
cvg_last_seq(CvgDb *db)
{
	int64		seq;

	LWLockAcquire(&db->commit_lock, LW_SHARED);
	seq = db->last_seq;
	LWLockRelease(&db->commit_lock);
	return seq;
}

int64
cvg_committed_seq(CvgDb *db)
{
	int64		seq;

	LWLockAcquire(&db->commit_lock, LW_SHARED);
	seq = db->last_committed_seq;
	LWLockRelease(&db->commit_lock);
	return seq;
}

CvgPeerSlot *
cvg_peer_slot(CvgDb *db, const char *name)
{
	for (int i = 0; i < CVG_MAX_PEERS; i++)
	{
		if (db->peers[i].in_use && strcmp(db->peers[i].name, name) == 0)
			return &db->peers[i];
	}
	return NULL;
}

CvgSlice
cvg_progress_clock(CvgDb *db)
{
	int64		own = cvg_committed_seq(db);
	Origins		o;

	copy_origins(db, &o);
	for (int i = 0; i < o.n; i++)
		o.values[i] = o.slots[i].id == db->origin ? own : o.slots[i].seq;
	return clock_of(&o);
}

void
cvg_horizon_inflight(CvgDb *db, bool unseen, CvgHorizon *own)
{
	int			dbno = db - cvg_shared->db;

	cvg_horizon_begin(own, (CvgStamp) pg_atomic_read_u64(&db->hlc));
	pg_memory_barrier();
	for (int i = 0; i < cvg_inflight_used(); i++)
	{
		CvgInflight *slot = &cvg_shared->inflight[i];
		uint64		first = pg_atomic_read_u64(&slot->first_stamp);

		if (first != 0 && slot->db == dbno)
			cvg_horizon_add(own, (CvgStamp) first, unseen ? 0 : slot->seq);
	}
}

static CvgSlice
make_horizon(CvgDb *db, Origins *o, CvgStamp own)
{
	for (int i = 0; i < o->n; i++)
	{
		const CvgOriginSlot *slot = &o->slots[i];

		o->values[i] = slot->id == db->origin ? own : slot->horizon;
		if (slot->horizon_limit != 0)
			o->values[i] = Min(o->values[i], slot->horizon_limit);
	}
	return clock_of(o);
}

CvgSlice
cvg_horizon_clock(CvgDb *db, int64 *own_last_seq)
{
	CvgStamp	ceiling = (CvgStamp) pg_atomic_read_u64(&db->stamp_ceiling);
	CvgHorizon	own;
	Origins		o;

	/*
	 * The horizons of others first, the own last seq after: a local write
	 * that did not see what these horizons cover had its row before that was
	 * applied, so it has its seq by now, and last_seq must not be older.
	 */
	copy_origins(db, &o);

	/*
	 * Without a write the clock does not move: bring it to now, so that an
	 * idle node's horizon advances.
	 */
	cvg_stamp_observe(db, cvg_believed_time(db));

	LWLockAcquire(&db->commit_lock, LW_SHARED);
	cvg_horizon_inflight(db, false, &own);
	if (own_last_seq != NULL)
		*own_last_seq = cvg_horizon_last_seq(&own, db->last_seq, db->last_committed_seq);
	LWLockRelease(&db->commit_lock);
	cvg_horizon_cap(&own, ceiling);
	return make_horizon(db, &o, own.stamp);
}

CvgSlice
cvg_visible_clock(CvgDb *db)
{
	CvgHorizon	own;
	Origins		o;

	copy_origins(db, &o);
	LWLockAcquire(&db->commit_lock, LW_SHARED);
	cvg_horizon_inflight(db, true, &own);
	LWLockRelease(&db->commit_lock);
	return make_horizon(db, &o, own.stamp);
}

CvgSlice
cvg_past_clock(CvgDb *db)
{
	Origins		o;

	copy_origins(db, &o);
	for (int i = 0; i < o.n; i++)
		o.values[i] = o.slots[i].moved_seq;
	return clock_of(&o);
}

CvgSlice
cvg_stable_news(CvgDb *db, uint64 said)
{
	Origins		o;

	copy_origins(db, &o);
	for (int i = 0; i < o.n; i++)
	{
		if (!cvg_is_unsaid(o.slots[i].stable_version, said))
			o.values[i] = 0;
	}
	return clock_of(&o);
}

CvgSlice
cvg_stable_clock(CvgDb *db)
{
	return cvg_stable_news(db, 0);
}

bool
cvg_stable_raise(CvgDb *db, int slot, CvgStamp value)
{
	if (value <= db->stable[slot])
		return false;
	db->stable[slot] = value;
	db->origins[slot].stable_version = pg_atomic_read_u64(&db->stable_version) + 1;
	return true;
}

/* ----------------------------------------------------------------
 *		Rows to be compared
 * ----------------------------------------------------------------
 */

void
cvg_read_repair_ask(CvgDb *db, Oid relid, const char *peer, CvgSlice key)
{
	if (key.len > CVG_READ_KEY_LEN)
		return;
	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	if (db->nread_repairs < CVG_READ_REPAIRS)
	{
		CvgReadRepair *r = &db->read_repairs[db->nread_repairs++];

		r->relid = relid;
		strlcpy(r->peer, peer, CVG_NAME_LEN);
		r->len = (int) key.len;
		memcpy(r->key, key.data, key.len);
	}
	LWLockRelease(&db->lock);
}

bool
cvg_read_repair_take(CvgDb *db, CvgReadRepair *out)
{
	bool		taken;

	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	taken = db->nread_repairs > 0;
	if (taken)
		*out = db->read_repairs[--db->nread_repairs];
	LWLockRelease(&db->lock);
	return taken;
}
