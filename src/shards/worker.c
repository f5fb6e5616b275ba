/*-------------------------------------------------------------------------
 *
 * worker.c
 *	  What a node of a shard does in the background.
 *
 * The manager takes part in the choice of the shard's host (host.c).  What may have to wait for
 * other shards or for locks is left to a short-lived *shard worker*.  That updates routers which a
 * migration has had to leave outdated, and calls converge_internal.tend_shards() (survey.sql),
 * which compares the maps and columns of all shards, and finishes an interrupted move.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "core/base/backoff.h"
#include "group/worker/workers.h"
#include "node/backend/relcache_watch.h"
#include "node/backend/worker_xact.h"
#include "node/peer/worker_main.h"
#include "node/shmem/member_slots.h"
#include "node/sql/sql.h"
#include "node/sql/try_catch.h"
#include "shards/host.h"
#include "shards/map.h"
#include "shards/router.h"
#include "shards/worker.h"
#include "storage/ipc.h"
#include "utils/timestamp.h"

/* The manager looks at most this often, unless a session is waiting for it. */
#define LOOK_MS			200

/*
 * The longest and the shortest time between two workers.  While a move is unfinished, it is a tenth
 * of how long that has been so.
 */
#define INTERVAL_MS		20000
#define HURRY_MS		2000

static BackgroundWorkerHandle *worker = NULL;	/* in the manager */
static uint32 started_for = 0;	/* cvg_routers_asked() when it was started */

/* ----------------------------------------------------------------
 *		The manager
 * ----------------------------------------------------------------
 */

/* Tell the worker to stop, when the manager exits. */
static void
stop_worker(int code, Datum arg)
{
	if (worker != NULL)
		TerminateBackgroundWorker(worker);
}

/* Start the worker if it is due.  The first one starts at once, since we may have been restored. */
static void
tend_worker(CvgDb *db, bool is_moving)
{
	static TimestampTz ran_at = 0;
	static TimestampTz idle_at = 0;
	TimestampTz now = GetCurrentTimestamp();
	int64		move_ms = Max(HURRY_MS, (now - idle_at) / 10000);
	pid_t		pid;

	if (cvg_standing(db)->branch)
		return;
	if (!is_moving || idle_at == 0)
		idle_at = now;
	if (worker != NULL)
	{
		ran_at = now;
		if (GetBackgroundWorkerPid(worker, &pid) != BGWH_STOPPED)
			return;
		pfree(worker);
		worker = NULL;
		cvg_routers_answer(db, started_for);
	}
	if (started_for == cvg_routers_asked(db) &&
		(!cvg_has_passed(ran_at, now, HURRY_MS) ||
		 !(cvg_has_passed(ran_at, now, INTERVAL_MS) ||
		   cvg_has_passed(Max(ran_at, idle_at), now, move_ms) || cvg_routers_are_due(db))))
		return;
	if (ran_at == 0)
		before_shmem_exit(stop_worker, (Datum) 0);
	ran_at = now;
	started_for = cvg_routers_asked(db);
	(void) cvg_worker_launch("cvg_shard_worker_main", "shard worker", db->node_name, MyDatabaseId,
							 NULL, &worker);
}

/* The manager's task.  Where there never was a shard, it begins no transaction. */
static void
tend_shard(CvgDb *db)
{
	static uint64 no_shard_version = 0;
	static TimestampTz looked_at = 0;
	uint64		version = cvg_relations_version();
	MemoryContext mcxt = CurrentMemoryContext;
	char	   *conninfo = NULL;
	bool		is_moving = false;
	bool		may_work = false;

	if (!cvg_shard_host_is_asked(db) && worker == NULL && started_for == cvg_routers_asked(db) &&
		!cvg_has_passed(looked_at, GetCurrentTimestamp(), LOOK_MS))
		return;
	looked_at = GetCurrentTimestamp();
	if (version != no_shard_version)
	{
		cvg_worker_begin();
		MemoryContextSwitchTo(mcxt);

		/* the map belongs to an ordinary role, which must not be able to hold up the manager */
		(void) set_config_option("lock_timeout", "100ms", PGC_SUSET, PGC_S_OVERRIDE,
								 GUC_ACTION_LOCAL, true, 0, false);
		if (!OidIsValid(get_namespace_oid(CVG_SHARD_SCHEMA, true)))
			no_shard_version = version;
		else if ((conninfo = cvg_shard_map_conninfo()) != NULL)
		{
			CvgShardMap map;

			cvg_shard_map_read(InvalidSnapshot, &map);
			is_moving = !map.disputed && memchr(map.moving, true, sizeof(map.moving)) != NULL;
			may_work = cvg_shards_are_tended();
		}
		cvg_worker_commit();
	}
	cvg_shard_host_tend(db, conninfo);
	if (may_work)
		tend_worker(db, is_moving);
}

void
cvg_shards_init(void)
{
	cvg_db_area_add(&cvg_shard_host_area);
	cvg_db_area_add(&cvg_routers_area);
	cvg_janitor_add("look after the shard", tend_shard);
}

/* ----------------------------------------------------------------
 *		The worker
 * ----------------------------------------------------------------
 */

/* Call converge_internal.tend_shards() in a transaction. */
static void
tend_shards(void *arg)
{
	cvg_sql_begin();
	(void) cvg_sql("SELECT converge_internal.tend_shards()", "");
	cvg_sql_end();
}

void
cvg_shard_worker_main(Datum arg)
{
	ErrorData  *error;

	cvg_worker_start(DatumGetObjectId(arg));
	cvg_worker_session(false);

	/* the attempts are repeated, and converge.check() says what keeps them from succeeding */
	cvg_worker_set("log_min_messages", "error");
	cvg_sql_begin();
	cvg_routers_try_update();
	cvg_sql_end();
	error = cvg_worker_attempt(tend_shards, NULL);
	if (error != NULL && ERRCODE_TO_CATEGORY(error->sqlerrcode) != ERRCODE_CONNECTION_EXCEPTION)
		ereport(LOG,
				(errcode(error->sqlerrcode),
				 errmsg("could not bring the shard maps up to date: %s", error->message)));
}
