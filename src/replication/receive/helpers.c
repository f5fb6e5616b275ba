/*-------------------------------------------------------------------------
 *
 * helpers.c
 *	  The receiver's side of parallel apply: when to use helpers, and starting them.
 *
 * The receiver never waits for a helper to start; it applies alone until two are ready.  If a run
 * does not pay or fails early, it also goes on alone, each time for twice as many rows.  So a load
 * whose transactions all share a row, or often conflict, costs next to nothing more than without
 * helpers.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "miscadmin.h"
#include "node/backend/cores.h"
#include "node/backend/wait_event.h"
#include "node/backend/worker_xact.h"
#include "node/guc.h"
#include "node/peer/worker_main.h"
#include "node/shmem/peer_slots.h"
#include "replication/receive/helpers.h"
#include "storage/dsm.h"
#include "storage/ipc.h"
#include "utils/backend_status.h"

/* Fewer bytes of entries than this are no backlog. */
#define BACKLOG_BYTES	((Size) 64 * 1024)

/* Worker slots that stay free for joins and the like, besides one for each link that is down. */
#define SPARE_WORKERS	2

#define MAX_SERIAL_ROWS	1000000

static dsm_segment *segment = NULL;
static CvgCrew *crew = NULL;
static BackgroundWorkerHandle *handles[CVG_MAX_HELPERS];

static int64 serial_rows = 0;	/* to apply alone before the next run */
static int64 penalty = 0;		/* the same, after the last run that was in vain */

/* ----------------------------------------------------------------
 *		Processes
 * ----------------------------------------------------------------
 */

/* Are helpers to be used even without a backlog? */
static bool
is_forced(void)
{
	return cvg_apply_helpers < 0;
}

/*
 * Return how many helpers we want.  That is one for each core, since more of them only wait for
 * each other's locks on index pages.  A single core gains nothing.
 */
static int
wanted(void)
{
	if (is_forced())
		return -cvg_apply_helpers;
	return cvg_usable_cores() < 2 ? 0 : Min(cvg_apply_helpers, cvg_usable_cores());
}

/* Return how many more workers may start without taking the last slots. */
static int
free_slots(CvgDb *db)
{
	int			n = max_worker_processes - SPARE_WORKERS;

	pgstat_clear_backend_activity_snapshot();
	for (int i = pgstat_fetch_stat_numbackends(); i >= 1; i--)
	{
		const PgBackendStatus *status = cvg_backend_status(i);

		n -= status != NULL && status->st_backendType == B_BG_WORKER;
	}
	pgstat_clear_backend_activity_snapshot();
	for (int i = 0; i < CVG_MAX_PEERS; i++)
	{
		CvgPeerSlot peer = cvg_peer_get_at(db, i);

		n -= peer.in_use && peer.pid == 0;
	}
	return n;
}

/* Stop the helpers, and wait until they are gone, so that none commits after our exit. */
static void
dismiss(int code, Datum arg)
{
	SpinLockAcquire(&crew->mutex);
	cvg_run_stop(&crew->run);
	crew->dismissed = true;
	SpinLockRelease(&crew->mutex);
	ConditionVariableCancelSleep();
	ConditionVariableBroadcast(&crew->changed);
	for (int i = 0; i < CVG_MAX_HELPERS; i++)
	{
		if (handles[i] != NULL)
			(void) WaitForBackgroundWorkerShutdown(handles[i]);
	}
}

/* Create the crew's memory unless it exists.  Returns false if the server has no segment left. */
static bool
make_crew(const char *peer)
{
	if (crew != NULL)
		return true;
	if ((segment = dsm_create(sizeof(CvgCrew), DSM_CREATE_NULL_IF_MAXSEGMENTS)) == NULL)
		return false;
	dsm_pin_mapping(segment);
	crew = memset(dsm_segment_address(segment), 0, offsetof(CvgCrew, batches));
	ConditionVariableInit(&crew->changed);
	SpinLockInit(&crew->mutex);
	strlcpy(crew->peer, peer, CVG_NAME_LEN);
	before_shmem_exit(dismiss, (Datum) 0);
	return true;
}

/* Start the helpers that are missing, as far as slots are free.  Returns how many there are now. */
static int
start_helpers(CvgDb *db, const char *peer_name)
{
	dsm_handle	handle = dsm_segment_handle(segment);
	int			n = 0;
	int			room;
	pid_t		pid;

	for (int i = 0; i < CVG_MAX_HELPERS; i++)
	{
		if (handles[i] != NULL && GetBackgroundWorkerPid(handles[i], &pid) == BGWH_STOPPED)
		{
			pfree(handles[i]);
			handles[i] = NULL;
		}
		n += handles[i] != NULL;
	}

	/* those that are still starting are not among the server's processes yet */
	room = n < wanted() ? free_slots(db) - (n - crew->ready) : 0;
	for (int i = 0; i < CVG_MAX_HELPERS && n < wanted() && room > 0 && n + room >= 2; i++)
	{
		if (handles[i] != NULL)
			continue;
		if (!cvg_worker_launch_with("cvg_helper_main", "helper", peer_name, MyDatabaseId, &handle,
									sizeof(handle), &handles[i]))
			break;
		n++;
		room--;
	}
	return n;
}

/* ----------------------------------------------------------------
 *		Runs
 * ----------------------------------------------------------------
 */

/* Let the helpers apply the planned run, and wait for its end.  Returns what has committed. */
static CvgApplyCounts
await_run(int nbatches)
{
	bool		is_over = false;

	SpinLockAcquire(&crew->mutex);
	crew->run = (CvgRun) {nbatches};
	crew->counts = (CvgApplyCounts) {0};
	SpinLockRelease(&crew->mutex);
	ConditionVariableBroadcast(&crew->changed);
	for (;;)
	{
		SpinLockAcquire(&crew->mutex);
		if (crew->ready == 0)
			cvg_run_stop(&crew->run);
		is_over = cvg_run_is_over(&crew->run);
		SpinLockRelease(&crew->mutex);
		if (is_over)
			break;
		ConditionVariableSleep(&crew->changed, cvg_wait_event(CVG_WAIT_RECEIVER_BACKOFF));
	}
	ConditionVariableCancelSleep();
	return crew->counts;
}

/* Go on alone for a while, after an attempt with this many rows that was in vain. */
static void
back_off(int64 rows)
{
	penalty = is_forced() ? 1 : Min(Max(penalty * 2, rows), MAX_SERIAL_ROWS);
	serial_rows = penalty;
}

/* Plan a run, and return its number of entries; 0 if helpers would not be faster. */
static int
plan_run(CvgDb *db, const char *peer, const CvgUnit *units, CvgRunSize size)
{
	MemoryContext caller = CurrentMemoryContext;
	int			n = 0;

	cvg_worker_begin();
	if (make_crew(peer))
		n = cvg_run_plan(db, crew, units, size, wanted());
	cvg_worker_commit();
	MemoryContextSwitchTo(caller);
	return n > 0 && (is_forced() || cvg_run_pays(crew->plan, n)) ? n : 0;
}

CvgApplyCounts
cvg_helpers_apply(CvgDb *db, const char *peer_name, const char *peer, const CvgUnit *units,
				  int nunits)
{
	CvgApplyCounts counts = {0};
	CvgRunSize	size;
	int			n;

	/* only one process can have a replication origin */
	if (serial_rows > 0 || nunits < 2 || cvg_apply_helpers == 0 || cvg_mark_origins ||
		cvg_apply_rate_limit > 0)
		return counts;
	size = cvg_run_measure(units, nunits);
	if (size.entries < 2 || (size.bytes < BACKLOG_BYTES && !is_forced()) || wanted() < 2)
		return counts;
	n = plan_run(db, peer, units, size);
	if (n == 0 || start_helpers(db, peer_name) < 2)
		back_off(size.rows);
	else if (crew->ready < 2)
		serial_rows = 1;
	else
	{
		counts = await_run(crew->plan[n - 1].batch + 1);
		if (counts.entries * 2 < n)
			back_off(size.rows);
		else
		{
			penalty = 0;
			serial_rows = counts.entries < n ? 1 : 0;
		}
	}
	return counts;
}

void
cvg_helpers_note_serial(int64 rows)
{
	serial_rows = Max(serial_rows - rows, 0);
}
