/*-------------------------------------------------------------------------
 *
 * launcher.c
 *	  The process that keeps a manager running in each database that replicates.
 *
 * It connects to no database, so it never blocks one, and can read only pg_database.  A manager finds out
 * whether its database has the extension and a node name; if not, it releases the slot and exits.  So the
 * launcher starts a manager:
 * - once in every newly seen database, except templates and those that allow no connections;
 * - once in every database without one, on request: after CREATE EXTENSION, ALTER DATABASE SET and the
 *   like (stop_workers.c), on SIGHUP, or when a backend finds no manager;
 * - again, with backoff, where one has exited but kept its slot, which means that there is work.
 *
 * The shared slot is taken before the manager starts, so DROP DATABASE can use it to keep our processes
 * out.  If the launcher dies, managers keep running; the postmaster restarts it, and it probes all
 * databases again.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/genam.h"
#include "access/htup_details.h"
#include "access/table.h"
#include "access/xact.h"
#include "catalog/pg_database.h"
#include "common/pg_prng.h"
#include "core/base/backoff.h"
#include "group/worker/workers.h"
#include "init.h"
#include "node/backend/worker_xact.h"
#include "node/peer/branch_peers.h"
#include "node/peer/part_store.h"
#include "node/peer/worker_main.h"
#include "node/shmem/manager_state.h"
#include "node/shmem/member_slots.h"
#include "replication/serve/smart_stop.h"
#include "storage/ipc.h"
#include "utils/hsearch.h"
#include "utils/memutils.h"
#include "utils/snapmgr.h"
#include "utils/timestamp.h"

#define ROUND_MS			10000	/* databases are listed at least that often */
#define PROBE_GAP_MS		500		/* least time between two probes of all databases */
#define MAX_PROBES			4		/* managers starting at a time */
#define RETRY_BASE_MS		500
#define RETRY_MAX_MS		60000
#define STEADY_MS			60000	/* a manager that lived this long did not fail */
#define COMPLAIN_MS			60000
#define STOP_LOOK_MS		1000	/* see smart_stop.h */

#define RESTART_S			5		/* of the launcher itself */

typedef struct Watched
{
	Oid			dboid;			/* key */
	bool		seen;			/* in this round's list */
	bool		probe_due;
	BackgroundWorkerHandle *handle; /* NULL if none runs that we started */
	TimestampTz started_at;
	TimestampTz retry_at;
	int			failures;
	char		name[NAMEDATALEN];
} Watched;

typedef struct Launcher
{
	HTAB	   *databases;
	uint32		probes_done;	/* CvgShared.probe_requests at the last probe */
	TimestampTz next_probe;
	TimestampTz complain_at;
	TimestampTz wake_at;		/* when the next round is due */
	int			starting;
	const char *wished;			/* the database of converge.auto_join, or "" */
	MemoryContext round;		/* reset after each round */
} Launcher;

void
cvg_launcher_register(void)
{
	BackgroundWorker worker;

	cvg_worker_init(&worker, "cvg_launcher_main", "launcher", "", InvalidOid);
	worker.bgw_restart_time = RESTART_S;
	RegisterBackgroundWorker(&worker);
}

static void
launcher_exit(int code, Datum arg)
{
	LWLockAcquire(&cvg_shared->lock, LW_EXCLUSIVE);
	cvg_shared->launcher_pid = 0;
	cvg_shared->launcher_latch = NULL;
	LWLockRelease(&cvg_shared->lock);
}

static bool
may_take_part(Form_pg_database form)
{
#ifdef DATCONNLIMIT_INVALID_DB
	if (form->datconnlimit == DATCONNLIMIT_INVALID_DB)
		return false;
#endif
	return form->datallowconn && !form->datistemplate;
}

static void
list_databases(Launcher *l)
{
	Relation	rel;
	SysScanDesc scan;
	HeapTuple	tuple;

	cvg_worker_begin();
	(void) GetTransactionSnapshot();
	rel = table_open(DatabaseRelationId, AccessShareLock);
	scan = systable_beginscan(rel, InvalidOid, false, NULL, 0, NULL);
	while (HeapTupleIsValid(tuple = systable_getnext(scan)))
	{
		Form_pg_database form = (Form_pg_database) GETSTRUCT(tuple);
		Watched    *w;
		bool		found;

		if (!may_take_part(form))
			continue;
		w = hash_search(l->databases, &form->oid, HASH_ENTER, &found);
		if (!found)
			*w = (Watched) {.dboid = form->oid,.probe_due = true};
		w->seen = true;
		strlcpy(w->name, NameStr(form->datname), NAMEDATALEN);
	}
	systable_endscan(scan);
	table_close(rel, AccessShareLock);
	cvg_worker_commit();
	MemoryContextSwitchTo(l->round);
}

static void
complain(Launcher *l, TimestampTz now, const char *what, const char *hint)
{
	if (!cvg_has_come(l->complain_at, now, COMPLAIN_MS))
		return;
	l->complain_at = TimestampTzPlusMilliseconds(now, COMPLAIN_MS);
	ereport(LOG,
			(errcode(ERRCODE_INSUFFICIENT_RESOURCES),
			 errmsg("%s", what),
			 errhint("%s", hint)));
}

static void
start_manager(Launcher *l, Watched *w, TimestampTz now)
{
	/* a free slot is one without a database */
	if (cvg_db_find(w->dboid) == NULL && cvg_db_find(InvalidOid) == NULL)
	{
		/* most likely other databases are just being looked at */
		if (l->starting == 0)
		{
			w->probe_due = false;
			complain(l, now, "too many databases on this server use pg_converge",
					 "Drop the extension in databases that do not need it.");
		}
		return;
	}
	(void) cvg_db_acquire(w->dboid);
	if (!cvg_worker_launch("cvg_manager_main", "manager", w->name, w->dboid, NULL, &w->handle))
	{
		complain(l, now, "no background worker slot is free for pg_converge",
				 "Increase max_worker_processes.");
		w->retry_at = TimestampTzPlusMilliseconds(now, RETRY_BASE_MS * 10);
	}
	else
	{
		w->probe_due = false;
		w->started_at = now;
		l->starting++;
	}
}

/* A manager has ended: decide when the next one starts, if at all. */
static void
manager_ended(Watched *w, TimestampTz now)
{
	CvgDb	   *db = cvg_db_find(w->dboid);
	bool		on_purpose = true;	/* if it released its slot, there is nothing to do there */

	pfree(w->handle);
	w->handle = NULL;
	if (db != NULL)
		on_purpose = cvg_manager_restart_asked_at(db) >= w->started_at;
	if (on_purpose || cvg_has_passed(w->started_at, now, STEADY_MS))
		w->failures = 0;
	if (on_purpose)
		w->retry_at = 0;
	else
		w->retry_at = TimestampTzPlusMilliseconds(now,
												  cvg_backoff_ms(++w->failures, RETRY_BASE_MS, RETRY_MAX_MS,
																 pg_prng_uint32(&pg_global_prng_state)));
}

/* Is a manager running in this slot, and is one allowed to?  db may be NULL. */
static bool
has_manager(CvgDb *db, bool *wanted)
{
	*wanted = true;
	return db != NULL && cvg_manager_runs(db, wanted);
}

static void
tend_database(Launcher *l, Watched *w, TimestampTz now)
{
	CvgDb	   *db;
	bool		running;
	bool		wanted;
	pid_t		pid;

	w->seen = false;			/* for the next round */
	if (w->handle != NULL && GetBackgroundWorkerPid(w->handle, &pid) == BGWH_STOPPED)
		manager_ended(w, now);
	db = cvg_db_find(w->dboid);
	running = has_manager(db, &wanted);
	if (running)
		w->probe_due = false;
	if (w->handle != NULL)
	{
		if (!running)
			l->starting++;
		return;
	}
	if (running || !wanted || (db == NULL && !w->probe_due))
		return;
	if (!cvg_has_come(w->retry_at, now, RETRY_MAX_MS))
		l->wake_at = Min(l->wake_at, w->retry_at);
	else if (l->starting < MAX_PROBES)
		start_manager(l, w, now);
}

/* Forget a dropped database, once its manager has exited. */
static void
forget_database(Launcher *l, Watched *w)
{
	CvgDb	   *db = cvg_db_find(w->dboid);
	bool		wanted;

	if (has_manager(db, &wanted))
		return;
	if (db != NULL)
		cvg_db_release(w->dboid);
	if (w->handle != NULL)
		pfree(w->handle);
	hash_search(l->databases, &w->dboid, HASH_REMOVE, NULL);
}

/* Is it time to probe all databases?  Requests for that are granted at a limited rate. */
static bool
probe_is_due(Launcher *l, bool reloaded, TimestampTz now)
{
	uint32		requests;

	LWLockAcquire(&cvg_shared->lock, LW_SHARED);
	requests = cvg_shared->probe_requests;
	LWLockRelease(&cvg_shared->lock);
	if (requests == l->probes_done && !reloaded)
		return false;
	if (!cvg_has_come(l->next_probe, now, PROBE_GAP_MS) && !reloaded)
	{
		l->wake_at = Min(l->wake_at, l->next_probe);
		return false;
	}
	l->probes_done = requests;
	l->next_probe = TimestampTzPlusMilliseconds(now, PROBE_GAP_MS);
	return true;
}

static void
launcher_round(Launcher *l, bool reloaded)
{
	TimestampTz now = GetCurrentTimestamp();
	HASH_SEQ_STATUS seq;
	Watched    *w;
	bool		probe;
	Oid			wished = InvalidOid;
	TimestampTz attempt_at;

	if (reloaded || l->wished == NULL)
		l->wished = cvg_auto_join_configure();
	l->wake_at = TimestampTzPlusMilliseconds(now, ROUND_MS);
	l->starting = 0;
	list_databases(l);
	probe = probe_is_due(l, reloaded, now);
	hash_seq_init(&seq, l->databases);
	while ((w = hash_seq_search(&seq)) != NULL)
	{
		if (probe)
		{
			w->probe_due = true;
			w->retry_at = 0;
		}
		if (w->seen && strcmp(w->name, l->wished) == 0)
			wished = w->dboid;
		if (w->seen)
			tend_database(l, w, now);
		else
			forget_database(l, w);
	}
	attempt_at = cvg_auto_join_tend(wished, probe, now);
	l->wake_at = Min(l->wake_at, attempt_at);
}

/* Does any database have a declared branch? */
static bool
has_branches(const Launcher *l)
{
	HASH_SEQ_STATUS seq;
	const Watched *w;
	bool		found = false;

	hash_seq_init(&seq, l->databases);
	while ((w = hash_seq_search(&seq)) != NULL)
	{
		const CvgDb *db = cvg_db_find(w->dboid);

		found |= db != NULL && cvg_db_members_unlocked(db)->ndeclared > 0;
	}
	return found;
}

/* Sleep until there is something to do. */
static void
rest(Launcher *l)
{
	long		left;

	do
	{
		cvg_smart_stop_check();
		if (has_branches(l))
			cvg_branches_give_way();
		MemoryContextReset(CurrentMemoryContext);
		left = Max(cvg_left_ms(l->wake_at, GetCurrentTimestamp(), ROUND_MS), 10);
	} while (!cvg_wait_latch(Min(left, STOP_LOOK_MS), CVG_WAIT_LAUNCHER_MAIN) &&
			 left > STOP_LOOK_MS);
}

void
cvg_launcher_main(Datum arg)
{
	Launcher	l = {0};
	bool		reloaded = false;
	TimestampTz swept_at = 0;

	cvg_worker_start(InvalidOid);
	before_shmem_exit(launcher_exit, (Datum) 0);
	LWLockAcquire(&cvg_shared->lock, LW_EXCLUSIVE);
	cvg_shared->launcher_pid = MyProcPid;
	cvg_shared->launcher_latch = MyLatch;
	LWLockRelease(&cvg_shared->lock);
	l.databases = CVG_HASH_CREATE("pg_converge databases", Oid, Watched, TopMemoryContext);
	l.round = AllocSetContextCreate(TopMemoryContext, "pg_converge launcher round", ALLOCSET_DEFAULT_SIZES);

	for (;;)
	{
		MemoryContextSwitchTo(l.round);
		launcher_round(&l, reloaded);
		if (cvg_has_passed(swept_at, GetCurrentTimestamp(), SECS_PER_HOUR * 1000))
		{
			cvg_part_store_sweep();
			swept_at = GetCurrentTimestamp();
		}
		cvg_worker_idle();
		rest(&l);
		reloaded = cvg_worker_reload();
	}
}
