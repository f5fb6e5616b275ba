/*-------------------------------------------------------------------------
 *
 * smart_stop.c
 *	  Keeping a smart shutdown of the server from waiting for peers.
 *
 * A smart shutdown accepts no new clients, and waits until the others have disconnected.  To the
 * server, the session of a *peer*, another node that replicates from us, is a client that never
 * disconnects.  So we end these sessions, but last, so that whatever other clients still commit
 * reaches the peers.  The peers reconnect when the server is back, as after any shutdown.
 *
 * Only the postmaster knows of a smart shutdown.  It notes that in postmaster.pid for pg_ctl, and
 * the *launcher*, our background worker for the whole server, polls that file.
 *
 * A session is *marked* as a peer's in its slot of shared memory (cvg_my_inflight()), from its
 * first call of a function that is meant for peers until it ends a transaction without such a call:
 * a pooler may have given it to another client.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include <signal.h>

#include "access/xact.h"
#include "node/shmem.h"
#include "node/shmem/member_slots.h"
#include "replication/serve/smart_stop.h"
#include "steps.h"
#include "storage/ipc.h"
#include "storage/proc.h"
#include "storage/procarray.h"
#include "utils/backend_status.h"
#include "utils/pidfile.h"

/* In the data directory, which is our working directory. */
#define LOCK_FILE	"postmaster.pid"

static bool marked = false;		/* is this session marked in shared memory? */
static bool called = false;		/* has this transaction served a peer? */

/* Remove this session's flag.  This also serves as an exit callback. */
static void
unmark(int code, Datum arg)
{
	if (marked)
		cvg_my_inflight()->peer_pid = 0;
	marked = false;
}

/* At the end of a transaction, remove the session's flag if the transaction has served no peer. */
void
cvg_smart_stop_at_end(CvgXactEnd end)
{
	CVG_ASSERT_ARMED(marked || called);
	if (marked && !called)
		unmark(0, (Datum) 0);
	called = false;
}

void
cvg_smart_stop_mark(void)
{
	static bool registered = false;

	cvg_require_preload();
	if (!registered)
		before_shmem_exit(unmark, (Datum) 0);
	registered = called = marked = true;
	cvg_arm_lastingly(CVG_ON_PEERS);
	cvg_my_inflight()->peer_pid = MyProcPid;
}

/* Does postmaster.pid say that the server is shutting down? */
static bool
server_is_stopping(void)
{
	char		line[MAXPGPATH];
	FILE	   *file = fopen(LOCK_FILE, "r");
	bool		stopping = false;

	if (file == NULL)
		return false;
	for (int i = 1; fgets(line, sizeof(line), file) != NULL; i++)
	{
		if (i == LOCK_FILE_LINE_PM_STATUS)
			stopping = strncmp(line, PM_STATUS_STOPPING, strlen(PM_STATUS_STOPPING)) == 0;
	}
	fclose(file);
	return stopping;
}

/* Is the session with this process id marked as a peer's? */
static bool
serves_peer(int pid)
{
	for (int i = 0; i < cvg_inflight_used(); i++)
	{
		if (cvg_shared->inflight[i].peer_pid == pid)
			return true;
	}
	return false;
}

/*
 * Does another node fetch changes through the session with this process id?  Such sessions end by
 * themselves when the database stops serving.
 */
static bool
fetches_changes(const CvgDb *db, int pid)
{
	for (int i = 0; i < CVG_MAX_MEMBERS; i++)
	{
		if (cvg_db_members_unlocked(db)->slots[i].in_use &&
			cvg_db_members_unlocked(db)->slots[i].server_pid == pid)
			return true;
	}
	return false;
}

void
cvg_end_nonstreaming_peers(Oid dboid)
{
	CvgDb	   *db = cvg_db_find(dboid);

	for (int i = 0; db != NULL && i < cvg_inflight_used(); i++)
	{
		int			pid = cvg_shared->inflight[i].peer_pid;
		PGPROC	   *proc = pid == 0 ? NULL : BackendPidGetProc(pid);

		if (proc != NULL && proc->databaseId == dboid && !fetches_changes(db, pid))
			(void) kill(pid, SIGTERM);
	}
}

void
cvg_smart_stop_check(void)
{
	List	   *pids = NIL;

	if (!server_is_stopping())
		return;
	pgstat_clear_backend_activity_snapshot();
	for (int i = 1; i <= pgstat_fetch_stat_numbackends(); i++)
	{
		PgBackendStatus *entry = cvg_backend_status(i);

		if (entry == NULL || entry->st_backendType != B_BACKEND)
			continue;
		if (!serves_peer(entry->st_procpid))
			return;				/* another client is still there */
		pids = lappend_int(pids, entry->st_procpid);
	}
	for (int i = 0; i < list_length(pids); i++)
		(void) kill(list_nth_int(pids, i), SIGTERM);
}
