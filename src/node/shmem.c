/*-------------------------------------------------------------------------
 *
 * shmem.c
 *	  Shared memory: layout, and the slots of databases.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/backend/errors.h"
#include "node/shmem.h"
#include "steps.h"
#include "storage/ipc.h"
#include "storage/shmem.h"
#include "utils/timestamp.h"

CvgShared  *cvg_shared = NULL;
pg_atomic_uint64 *cvg_row_hints = NULL;
CvgBidderSlot *cvg_bidders = NULL;

#define SHARED_SIZE		add_size(offsetof(CvgShared, inflight), mul_size(MaxBackends, sizeof(CvgInflight)))
#define HINTS_SIZE		mul_size(CVG_ROW_HINTS, sizeof(pg_atomic_uint64))
#define BIDDERS_SIZE	mul_size(MaxBackends, sizeof(CvgBidderSlot))

static CvgDbArea *areas = NULL;

/* Have shared memory allocated for an area, which must be static. */
void
cvg_db_area_add(CvgDbArea *area)
{
	area->size = CACHELINEALIGN(area->size);	/* databases share no cache line */
	area->next = areas;
	areas = area;
}

void
cvg_shmem_request(void)
{
	RequestAddinShmemSpace(add_size(add_size(SHARED_SIZE, BIDDERS_SIZE), HINTS_SIZE));
	for (CvgDbArea *area = areas; area != NULL; area = area->next)
		RequestAddinShmemSpace(CACHELINEALIGN(mul_size(CVG_MAX_DATABASES, area->size)));
	RequestNamedLWLockTranche("pg_converge", 1);
}

static void
init_db(CvgDb *db, int tranche)
{
	memset(db, 0, sizeof(CvgDb));
	LWLockInitialize(&db->commit_lock, tranche);
	LWLockInitialize(&db->report_lock, tranche);
	LWLockInitialize(&db->lock, tranche);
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
cvg_shmem_startup(void)
{
	bool		found;

	LWLockAcquire(AddinShmemInitLock, LW_EXCLUSIVE);
	cvg_shared = ShmemInitStruct("pg_converge", SHARED_SIZE, &found);
	if (!found)
	{
		int			tranche = GetNamedLWLockTranche("pg_converge")->lock.tranche;

		memset(cvg_shared, 0, offsetof(CvgShared, db));
		LWLockInitialize(&cvg_shared->lock, tranche);
		cvg_shared->started_at = GetCurrentTimestamp();
		for (int i = 0; i < CVG_MAX_DATABASES; i++)
		{
			init_db(&cvg_shared->db[i], tranche);
			memset(&cvg_shared->figures[i], 0, offsetof(CvgFigures, here));
			pg_atomic_init_u64(&cvg_shared->figures[i].probe_seq, 0);
		}
		init_majority(&cvg_shared->majority, tranche);
		pg_atomic_init_u64(&cvg_shared->packers, 0);
		for (int i = 0; i < CVG_STATE_WATCHES; i++)
		{
			pg_atomic_init_u64(&cvg_shared->state_watches[i].singles, 0);
			pg_atomic_init_u64(&cvg_shared->state_watches[i].packs, 0);
			pg_atomic_init_u64(&cvg_shared->state_watches[i].packer, 0);
		}
		pg_atomic_init_u32(&cvg_shared->inflight_used, 0);
		memset(cvg_shared->inflight, 0, sizeof(CvgInflight) * MaxBackends);
		for (int i = 0; i < MaxBackends; i++)
		{
			pg_atomic_init_u64(&cvg_shared->inflight[i].first_stamp, 0);
			pg_atomic_init_u64(&cvg_shared->inflight[i].seq, 0);
			pg_atomic_init_u64(&cvg_shared->inflight[i].wait_seq, 0);
		}
	}
	cvg_row_hints = ShmemInitStruct("pg_converge hints", HINTS_SIZE, &found);
	for (int i = 0; !found && i < (int) CVG_ROW_HINTS; i++)
		pg_atomic_init_u64(&cvg_row_hints[i], 0);
	cvg_bidders = ShmemInitStruct("pg_converge bidders", BIDDERS_SIZE, &found);
	for (int i = 0; !found && i < MaxBackends; i++)
		cvg_bidders[i].bidder.stamp = 0;
	for (CvgDbArea *area = areas; area != NULL; area = area->next)
	{
		area->base = ShmemInitStruct(area->name, mul_size(CVG_MAX_DATABASES, area->size), &found);
		for (int i = 0; !found && i < CVG_MAX_DATABASES; i++)
			memset(area->base + i * area->size, 0, area->lasting);
	}
	LWLockRelease(AddinShmemInitLock);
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

/*
 * Return the slot of a database, or NULL; InvalidOid finds a free slot.  The answer stays true only
 * while the caller holds CvgShared.lock.
 */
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

CvgDb *
cvg_db_peek(void)
{
	static CvgDb *last_found = NULL;

	if (unlikely(last_found == NULL || last_found->dboid != MyDatabaseId) && cvg_shared != NULL)
	{
		last_found = slot_of(MyDatabaseId);
		pg_read_barrier();		/* pairs with the barrier before a slot gets its dboid */
	}
	return last_found;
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
	db->origin = 0;
	db->replica_id[0] = db->node_name[0] = '\0';
	db->boot_id = 0;
	for (CvgDbArea *area = areas; area != NULL; area = area->next)
	{
		char	   *state = cvg_db_area(area, db);

		if (!area->common)
			memset(state + area->lasting, 0, area->size - area->lasting);
		if (area->reset != NULL)
			area->reset(state);
	}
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
		pg_write_barrier();		/* for cvg_db_peek() */
		result->dboid = dboid;
	}
	LWLockRelease(&cvg_shared->lock);

	if (result == NULL)
		ereport(ERROR,
				(errcode(ERRCODE_PROGRAM_LIMIT_EXCEEDED),
				 errmsg("too many databases on this server use pg_converge"),
				 errdetail("The maximum is %d databases.", CVG_MAX_DATABASES)));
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
