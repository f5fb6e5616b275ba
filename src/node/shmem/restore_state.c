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
#include "node/backend/wait_event.h"
#include "node/shmem/restore_state.h"
#include "steps.h"
#include "storage/ipc.h"
#include "storage/shmem.h"
#include "storage/spin.h"

/* How long the next session of a restore may take to start: that of a program, or of a person. */
#define PROGRAM_GAP_MS	2000
#define PERSON_GAP_MS	600000

#define LOOK_MS			20
#define MAX_LIMITS		16

/* A limit that a session has left for later ones. */
typedef struct LeftLimit
{
	Oid			database;
	Oid			user;
	CvgRestoreLimit limit;
	TimestampTz since;			/* a session that is older is none of the later ones */
	TimestampTz at;				/* the same, or when the session has exited */
	int			pid;			/* of that session while its script goes on, else 0 */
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

/* What this session has left. */
static LeftLimit own;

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

/* Share the limit of this session as of now.  "pid" is 0 if no more statements will follow. */
static void
share_limit(int pid)
{
	own.pid = pid;
	own.at = GetCurrentTimestamp();
	SpinLockAcquire(&restores->mutex);
	*slot_of(own.user) = own;
	SpinLockRelease(&restores->mutex);
}

/* Leave the limit once more as the session exits, however long its last statement has taken. */
static void
leave_at_exit(int code, Datum arg)
{
	if (own.limit != CVG_RESTORE_FREE)
		share_limit(0);
}

void
cvg_restore_limit_leave(CvgRestoreLimit limit)
{
	if (!OidIsValid(own.database))
		on_shmem_exit(leave_at_exit, (Datum) 0);
	own = (LeftLimit) {MyDatabaseId, GetAuthenticatedUserId(), limit, GetCurrentTimestamp()};
	share_limit(MyProcPid);
}

void
cvg_restore_limit_end(void)
{
	if (own.limit == CVG_RESTORE_FREE)
		return;
	own.limit = CVG_RESTORE_FREE;
	SpinLockAcquire(&restores->mutex);
	if (slot_of(own.user)->pid == MyProcPid)
		slot_of(own.user)->pid = 0;
	SpinLockRelease(&restores->mutex);
}

CvgRestoreLimit
cvg_restore_limit_find(void)
{
	Oid			user = GetAuthenticatedUserId();

	for (int ms = 0;; ms += LOOK_MS)
	{
		LeftLimit	left;

		SpinLockAcquire(&restores->mutex);
		left = *slot_of(user);
		SpinLockRelease(&restores->mutex);
		if (left.database != MyDatabaseId || left.user != user || left.since > MyStartTimestamp)
			return CVG_RESTORE_FREE;
		if (!cvg_has_passed(left.at, Max(left.at, MyStartTimestamp), PROGRAM_GAP_MS))
			return left.limit;

		/* a client that disconnects does not wait for the exit of its session */
		if (left.limit == CVG_RESTORE_FREE || left.pid == 0 || ms >= PROGRAM_GAP_MS)
			return CVG_RESTORE_FREE;
		(void) cvg_wait_latch(LOOK_MS, CVG_WAIT_SYNC);
	}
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
