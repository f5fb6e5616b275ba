/*-------------------------------------------------------------------------
 *
 * restore_state.c
 *	  What the sessions of a restore tell each other and converge.auto_join, in shared memory.
 *
 * restore_state.h describes the exported functions.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "core/base/backoff.h"
#include "node/shmem/restore_state.h"
#include "steps.h"
#include "storage/ipc.h"
#include "storage/shmem.h"
#include "storage/spin.h"

/* How long the next session of a restore may take to start: that of a program, or of a person. */
#define PROGRAM_GAP_MS	2000
#define PERSON_GAP_MS	600000

#define MAX_LIMITS		16

/* A limit that a session has left for later ones. */
typedef struct LeftLimit
{
	Oid			database;
	Oid			user;
	CvgRestoreLimit limit;
	TimestampTz at;
} LeftLimit;

/* All that is shared. */
typedef struct RestoreState
{
	slock_t		mutex;			/* covers the rest */
	LeftLimit	limits[MAX_LIMITS];
	Oid			database;		/* that of converge.auto_join, at its latest restore */
	int			sessions;		/* how many are restoring it */
	TimestampTz changed_at;		/* when one last began or ended */
	bool		incomplete;
} RestoreState;

static RestoreState *restores = NULL;

/* Request the shared memory. */
void
cvg_restores_request(void)
{
	RequestAddinShmemSpace(sizeof(RestoreState));
}

/* Set up the shared memory. */
void
cvg_restores_startup(void)
{
	bool		found;

	LWLockAcquire(AddinShmemInitLock, LW_EXCLUSIVE);
	restores = ShmemInitStruct("pg_converge restores", sizeof(RestoreState), &found);
	if (!found)
	{
		*restores = (RestoreState) {0};
		SpinLockInit(&restores->mutex);
	}
	LWLockRelease(AddinShmemInitLock);
}

/* Return the slot of a user in this database, or else the oldest.  The caller has the spinlock. */
static LeftLimit *
slot_of(Oid user)
{
	LeftLimit  *oldest = restores->limits;

	for (LeftLimit *slot = restores->limits; slot < restores->limits + MAX_LIMITS; slot++)
	{
		if (slot->database == MyDatabaseId && slot->user == user)
			return slot;
		if (slot->at < oldest->at)
			oldest = slot;
	}
	return oldest;
}

void
cvg_restore_limit_leave(CvgRestoreLimit limit)
{
	LeftLimit	left = {MyDatabaseId, GetAuthenticatedUserId(), limit, GetCurrentTimestamp()};

	SpinLockAcquire(&restores->mutex);
	*slot_of(left.user) = left;
	SpinLockRelease(&restores->mutex);
}

CvgRestoreLimit
cvg_restore_limit_find(void)
{
	Oid			user = GetAuthenticatedUserId();
	LeftLimit	left;

	SpinLockAcquire(&restores->mutex);
	left = *slot_of(user);
	SpinLockRelease(&restores->mutex);
	return left.database == MyDatabaseId && left.user == user && left.at <= MyStartTimestamp &&
		!cvg_has_passed(left.at, MyStartTimestamp, PROGRAM_GAP_MS) ? left.limit : CVG_RESTORE_FREE;
}

/* Stop counting this session, as it exits. */
static void
stop_running(int code, Datum arg)
{
	cvg_restore_set_running(false);
}

void
cvg_restore_set_running(bool running)
{
	static bool is_counted = false;
	static bool has_callback = false;
	TimestampTz now = GetCurrentTimestamp();

	if (running == is_counted)
		return;
	if (!has_callback)
		on_shmem_exit(stop_running, (Datum) 0);
	has_callback = true;
	is_counted = running;
	SpinLockAcquire(&restores->mutex);
	if (running && restores->database != MyDatabaseId)
	{
		restores->database = MyDatabaseId;
		restores->incomplete = false;
	}
	restores->sessions += running ? 1 : -1;
	restores->changed_at = now;
	SpinLockRelease(&restores->mutex);
}

void
cvg_restore_set_incomplete(bool incomplete)
{
	SpinLockAcquire(&restores->mutex);
	restores->incomplete = incomplete;
	SpinLockRelease(&restores->mutex);
}

bool
cvg_restore_is_running(void)
{
	TimestampTz now = GetCurrentTimestamp();
	bool		running;

	SpinLockAcquire(&restores->mutex);
	running = restores->database == MyDatabaseId &&
		(restores->sessions > 0 ||
		 !cvg_has_passed(restores->changed_at, Max(now, restores->changed_at),
						 restores->incomplete ? PERSON_GAP_MS : PROGRAM_GAP_MS));
	SpinLockRelease(&restores->mutex);
	return running;
}
