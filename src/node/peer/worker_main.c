/*-------------------------------------------------------------------------
 *
 * worker_main.c
 *	  What our background processes have in common.
 *
 * SIGTERM calls die(), which takes effect at the next CHECK_FOR_INTERRUPTS, in any wait.  SIGHUP reloads
 * at the next turn of the main loop.  The postmaster restarts only the launcher, because the other
 * workers' databases may be gone.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "core/base/backoff.h"
#include "node/backend/worker_xact.h"
#include "node/peer/worker_main.h"
#include "postmaster/interrupt.h"
#include "storage/ipc.h"
#include "storage/proc.h"
#include "tcop/tcopprot.h"
#include "utils/memutils.h"
#include "utils/timeout.h"
#include "utils/timestamp.h"

/*
 * A receiver that waits for a user's lock checks for deadlocks long before the user's backend does, so
 * that the receiver is the victim.  intake.c makes it repeat the check.
 */
#define RECEIVER_DEADLOCK_TIMEOUT	"1ms"

/*
 * The server checks once per wait, too early for a cycle that a user closes later; the user's backend
 * would then detect it and fail.  So we check several times within the users' deadlock_timeout.
 */
#define DEADLOCK_CHECKS		4
#define DEADLOCK_CHECK_MAX_MS	10

bool		cvg_worker_is_spent = false;

static TimeoutId lock_watch = MAX_TIMEOUTS;
static int	lock_watch_ms = DEADLOCK_CHECK_MAX_MS;

void
cvg_worker_init(BackgroundWorker *worker, const char *function,
				const char *kind, const char *subject, Oid dboid)
{
	memset(worker, 0, sizeof(*worker));
	worker->bgw_flags = BGWORKER_SHMEM_ACCESS | BGWORKER_BACKEND_DATABASE_CONNECTION;
	worker->bgw_start_time = BgWorkerStart_RecoveryFinished;
	worker->bgw_restart_time = BGW_NEVER_RESTART;
	strlcpy(worker->bgw_library_name, "pg_converge", BGW_MAXLEN);
	strlcpy(worker->bgw_function_name, function, BGW_MAXLEN);
	snprintf(worker->bgw_type, BGW_MAXLEN, "pg_converge %s", kind);
	snprintf(worker->bgw_name, BGW_MAXLEN, "pg_converge %s%s%s", kind, subject[0] != '\0' ? " " : "", subject);
	worker->bgw_main_arg = ObjectIdGetDatum(dboid);
}

bool
cvg_worker_launch(const char *function, const char *kind, const char *subject, Oid dboid,
				  const CvgReceiverArg *extra, BackgroundWorkerHandle **handle)
{
	return cvg_worker_launch_with(function, kind, subject, dboid, extra, sizeof(*extra), handle);
}

bool
cvg_worker_launch_with(const char *function, const char *kind, const char *subject, Oid dboid,
					   const void *extra, size_t size, BackgroundWorkerHandle **handle)
{
	MemoryContext old = MemoryContextSwitchTo(TopMemoryContext);
	BackgroundWorker worker;
	bool		started;

	cvg_worker_init(&worker, function, kind, subject, dboid);
	worker.bgw_notify_pid = handle != NULL ? MyProcPid : 0;
	if (extra != NULL)
		memcpy(worker.bgw_extra, extra, size);
	started = RegisterDynamicBackgroundWorker(&worker, handle);
	MemoryContextSwitchTo(old);
	return started;
}

/*
 * Settings that postgresql.conf, ALTER DATABASE or ALTER ROLE could use to change the meaning of
 * our statements and of users' constraints, or how long we may wait.  Settings that affect the text form
 * of values are pinned by node/sql/sql.c.
 */
static const struct
{
	const char *name;
	const char *value;
}			pinned[] =
{
	{"default_transaction_isolation", "read committed"},
	{"default_transaction_read_only", "off"},
	{"default_transaction_deferrable", "off"},
	{"session_replication_role", "origin"},
	{"row_security", "off"},
	{"statement_timeout", "0"},
	{"lock_timeout", "0"},
	{"idle_in_transaction_session_timeout", "0"},
	{"transaction_timeout", "0"},	/* since 17 */
	{"converge.write_consistency", "one"},
	{"converge.read_consistency", "one"},
	{"converge.session_guarantees", ""},
	{"converge.max_staleness", "-1"}
};

/*
 * Release this process's session locks as it exits.  The server does that only while it aborts a
 * transaction, so a worker that ends between two would leave them in shared memory.
 */
static void
release_session_locks(int code, Datum arg)
{
	cvg_worker_abort();
	LockReleaseAll(DEFAULT_LOCKMETHOD, true);
}

void
cvg_worker_start(Oid dboid)
{
	pqsignal(SIGHUP, SignalHandlerForConfigReload);
	pqsignal(SIGTERM, die);
	BackgroundWorkerUnblockSignals();

	/* the server drops a reload that comes between the fork and here */
	ConfigReloadPending = true;

	/* connecting takes a transaction already */
	for (int i = 0; i < lengthof(pinned); i++)
	{
		if (GetConfigOption(pinned[i].name, true, false) != NULL)
			cvg_worker_set(pinned[i].name, pinned[i].value);
	}
	BackgroundWorkerInitializeConnectionByOid(dboid, InvalidOid, 0);
	before_shmem_exit(release_session_locks, (Datum) 0);
	if (!OidIsValid(dboid))
		return;
	if (GetSessionUserId() != GetAuthenticatedUserId())
	{
		cvg_worker_begin();
		cvg_worker_set("session_authorization", GetUserNameFromId(GetAuthenticatedUserId(), false));
		cvg_worker_commit();
	}
	cvg_worker_set("role", "none");

	/* this keeps the default, which users' code and the scripts of extensions need */
	SetConfigOption("search_path", "", PGC_SUSET, PGC_S_SESSION);
}

void
cvg_worker_set(const char *name, const char *value)
{
	SetConfigOption(name, value, PGC_SUSET, PGC_S_OVERRIDE);
}

void
cvg_worker_session(bool applies)
{
	cvg_worker_set("application_name", MyBgworkerEntry->bgw_name);

	/* the manager's commits are durable; nobody waits for a standby */
	cvg_worker_set("synchronous_commit", applies ? "off" : "local");
	if (applies)
	{
		cvg_worker_set("session_replication_role", "replica");
		lock_watch = RegisterTimeout(USER_TIMEOUT, CheckDeadLockAlert);
		lock_watch_ms = Min(Max(DeadlockTimeout / DEADLOCK_CHECKS, 1), DEADLOCK_CHECK_MAX_MS);
		cvg_worker_set("deadlock_timeout", RECEIVER_DEADLOCK_TIMEOUT);

		/* the wait would be logged at each check */
		cvg_worker_set("log_lock_waits", "off");
	}
}

void
cvg_worker_watch_locks(bool on)
{
	if (on)
		enable_timeout_every(lock_watch,
							 TimestampTzPlusMilliseconds(GetCurrentTimestamp(), lock_watch_ms),
							 lock_watch_ms);
	else
		disable_timeout(lock_watch, false);
}

void
cvg_worker_rest(int64 us, CvgWaitEvent event)
{
	TimestampTz until;

	if (us < 1000)
	{
		pg_usleep((long) us);
		return;
	}
	until = GetCurrentTimestamp() + us;
	for (int64 left = us / 1000; left > 0; left = cvg_left_ms(until, GetCurrentTimestamp(), us / 1000))
		(void) cvg_wait_latch((long) left, event);
}

bool
cvg_worker_reload(void)
{
	if (!ConfigReloadPending)
		return false;
	ConfigReloadPending = false;
	ProcessConfigFile(PGC_SIGHUP);
	return true;
}
