/*-------------------------------------------------------------------------
 *
 * compare_worker.c
 *	  The worker that automatically compares tables with peers.
 *
 * Each table is compared once per converge.compare_interval, with the peer it last differed from or
 * else a random one.  A new table waits a whole interval.  Where the row clocks show which node has
 * the correct version, the rows are checked again and repaired in batches.  The others are put to a
 * vote (api/compare/votes.c), and what remains stays in converge.differences.  Before that, the
 * index of the table's key is checked (table_damage.c).
 *
 * Those that remain are compared again by their keys, 24 times in an interval.
 *
 * A branch compares its subset with the office to which it is linked, and repairs nothing: if the
 * office has lost a row, that would remove its last copy.
 *
 * After a join, it first has the peers confirm the copied tables (node/catalog/copied_tables.h).
 *
 * The worker also does *read repair*: it compares a sample of the
 * rows that converge.store_get(), the lookup of our key-value stores, has read, which sessions put
 * into a queue in shared memory.
 *
 * The manager starts this worker when there is work, and the worker exits when none is left.  After
 * each table it sleeps nineteen times as long as it and the peer have worked.  Like autovacuum, it
 * is canceled as soon as anybody waits for it.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include <signal.h>

#include "common/pg_prng.h"
#include "core/base/backoff.h"
#include "group/worker/readiness.h"
#include "group/worker/table_damage.h"
#include "group/worker/workers.h"
#include "node/backend/relcache_watch.h"
#include "node/backend/worker_xact.h"
#include "node/catalog/comparisons.h"
#include "node/catalog/copied_tables.h"
#include "node/catalog/damage.h"
#include "node/catalog/node.h"
#include "node/guc.h"
#include "node/peer/worker_main.h"
#include "node/shmem/join_state.h"
#include "node/shmem/manager_state.h"
#include "node/shmem/member_slots.h"
#include "node/shmem/peer_slots.h"
#include "node/shmem/read_repairs.h"
#include "node/sql/giving_way.h"
#include "node/sql/sql.h"
#include "node/sql/try_catch.h"
#include "portability/instr_time.h"
#include "utils/builtins.h"
#include "utils/memutils.h"
#include "utils/timestamp.h"

#define SLEEP_FACTOR	(2 * 19)	/* the peer works as long as we do */
#define LOOK_MAX_S		60		/* longest delay for a table that is due */
#define BATCH_ROWS		1000	/* repaired in one transaction at most */

/* A confirmation that takes less than this is followed by no sleep. */
#define BRIEF_MS		1000

/* A table to compare, and the peer to compare it with. */
typedef struct TableJob
{
	Oid			relid;
	char	   *table;			/* its name, for messages */
	char		peer[CVG_NAME_LEN];
	bool		at_branch;
} TableJob;

static BackgroundWorkerHandle *worker = NULL;	/* in the manager */
static bool knows_copies = false;	/* see any_copy_is_due() */
static bool has_findings = false;	/* or may have, since the worker has run */

/* ----------------------------------------------------------------
 *		Manager
 * ----------------------------------------------------------------
 */

/*
 * Choose a connected peer that has data: "wanted" if possible, and otherwise
 * a random one.  "wanted" may be NULL.  Copies the peer's name into "name", which must be empty on
 * entry.  Returns false if there is no such peer, or this node is joining.  No branch is chosen.
 */
static bool
choose_peer(CvgDb *db, const char *wanted, char *name)
{
	int			n = 0;

	Assert(name[0] == '\0');
	if (cvg_join_state(db) != CVG_JOIN_NONE)
		return false;
	LWLockAcquire(&db->lock, LW_SHARED);
	for (int i = 0; i < CVG_MAX_PEERS; i++)
	{
		const CvgPeerSlot *peer = &cvg_db_peers(db)->slots[i];
		const CvgMemberSlot *member = cvg_member_slot(db, cvg_slice_cstring(peer->name));
		bool		is_wanted = wanted != NULL && strcmp(peer->name, wanted) == 0;

		if (!peer->in_use || peer->state != CVG_PEER_STREAMING || member == NULL ||
			member->witness || member->branch != 0)
			continue;

		/* reservoir sampling: each candidate has the same chance */
		if (is_wanted || pg_prng_uint32(&pg_global_prng_state) % ++n == 0)
			strlcpy(name, peer->name, CVG_NAME_LEN);
		if (is_wanted)
			break;
	}
	LWLockRelease(&db->lock);
	return name[0] != '\0';
}

/* Start the worker.  If no worker slot is free, log that, but only once. */
static void
start_worker(CvgDb *db)
{
	static bool complained = false;

	Assert(worker == NULL);
	knows_copies = false;
	has_findings = true;
	if (cvg_worker_launch("cvg_comparer_main", "comparer", db->node_name, MyDatabaseId, NULL,
						  &worker) ||
		complained)
		return;
	complained = true;
	ereport(LOG,
			(errcode(ERRCODE_INSUFFICIENT_RESOURCES),
			 errmsg("no background worker slot is free to compare tables"),
			 errhint("Increase max_worker_processes.")));
}

/*
 * Is any table due for a comparison, or are its findings?  The list of tables is read only if
 * relations have changed, there are findings, or the oldest comparison is over an interval ago.
 */
static bool
any_table_is_due(TimestampTz now)
{
	static uint64 listed_version = 0;
	static TimestampTz oldest = 0;
	uint64		version = cvg_relations_version();
	bool		due;

	if (version == listed_version && !has_findings &&
		now - oldest < cvg_compare_interval_s * USECS_PER_SEC)
		return false;
	cvg_sql_begin();
	due = cvg_comparison_is_due(cvg_compare_interval_s) ||
		cvg_has_old_findings(cvg_compare_interval_s);
	has_findings = cvg_has_findings();
	oldest = cvg_oldest_comparison();
	cvg_sql_end();
	listed_version = version;
	return due;
}

/*
 * Is a copied table due to be confirmed?  The list of them is read only after the worker has run,
 * after a join, and after an order to the manager.
 */
static bool
any_copy_is_due(CvgDb *db, TimestampTz now)
{
	static TimestampTz due_at;
	static uint32 orders_seen;
	uint32		orders = cvg_orders_given(db);

	if (!knows_copies || orders != orders_seen)
	{
		cvg_sql_begin();
		due_at = cvg_copied_next().due_at;
		cvg_sql_end();
		knows_copies = true;
		orders_seen = orders;
	}
	return due_at <= now;
}

/* Forget the worker if it has ended, and cancel its work if somebody waits for it. */
static void
watch_worker(void)
{
	pid_t		pid;
	BgwHandleStatus status = GetBackgroundWorkerPid(worker, &pid);

	if (status == BGWH_STOPPED)
	{
		pfree(worker);
		worker = NULL;
	}
	else if (status == BGWH_STARTED)
	{
		cvg_sql_begin();
		if (cvg_is_in_the_way(pid))
			(void) kill(pid, SIGINT);
		cvg_sql_end();
	}
}

/* Forget the differences that this branch has found before it was last reinitialized. */
static void
forget_former_differences(CvgDb *db)
{
	static int32 origin_seen = 0;

	if (db->origin == origin_seen)
		return;

	/* a round can take hours, and must store nothing afterwards */
	if (worker != NULL)
	{
		TerminateBackgroundWorker(worker);
		return;
	}
	cvg_sql_begin();
	cvg_comparisons_forget(cvg_node_since());
	cvg_sql_end();
	origin_seen = db->origin;
}

void
cvg_comparer_tend(CvgDb *db)
{
	static TimestampTz looked_at = 0;
	TimestampTz now = GetCurrentTimestamp();
	char		peer[CVG_NAME_LEN] = "";
	bool		was_running = worker != NULL;

	if (was_running)
		watch_worker();
	if (cvg_standing(db)->branch)
		forget_former_differences(db);
	cvg_readiness_tend(db, was_running);
	if (worker != NULL || cvg_join_state(db) != CVG_JOIN_NONE)
		knows_copies = false;
	else if (cvg_read_repairs_pending(db) ||
			 (cvg_compare_interval_s > 0 && cvg_exchange && any_copy_is_due(db, now)))
		start_worker(db);
	else if (cvg_compare_interval_s > 0 &&
			 cvg_has_passed(looked_at, now, Min(cvg_compare_interval_s, LOOK_MAX_S) * 1000) &&
			 choose_peer(db, NULL, peer))
	{
		looked_at = now;
		if (any_table_is_due(now))
			start_worker(db);
	}
}

void
cvg_comparer_stop(void)
{
	if (worker != NULL)
		TerminateBackgroundWorker(worker);
}

/* ----------------------------------------------------------------
 *		Worker
 * ----------------------------------------------------------------
 */

/* Put the rows that clocks have not decided to a vote, and warn of those that were damaged. */
static void
vote_on_rest(const TableJob *job, int64 undecided)
{
	int64		replaced;

	cvg_sql_begin();
	replaced = cvg_comparison_vote(job->relid, job->peer, undecided);
	cvg_sql_end();
	if (replaced > 0)
		ereport(WARNING,
				(errcode(ERRCODE_DATA_CORRUPTED),
				 errmsg_plural("replaced " INT64_FORMAT " damaged row of table \"%s\"",
							   "replaced " INT64_FORMAT " damaged rows of table \"%s\"",
							   (unsigned long) replaced, replaced, job->table),
				 errdetail("Most nodes had another version."),
				 errhint("See converge.losses, and check the disks of this node.")));
	if (replaced > 0)
		(void) cvg_mend_indexes(job->relid, true);
}

/*
 * Compare the table of a TableJob with its peer, and warn of differences.  With
 * converge.auto_repair, repair those that the row clocks decide, at the pace of
 * converge.repair_rate, and then those that a vote decides.
 */
static void
compare_and_repair(void *arg)
{
	const TableJob  *job = arg;
	int			batch = Min(cvg_repair_rate, BATCH_ROWS);
	bool		repairs = cvg_auto_repair && !job->at_branch;
	CvgComparisonCounts found;
	bool		lacks_rows;
	bool		more;

	/* a row that the index does not find would be sent again, and stored twice */
	if (!cvg_mend_indexes(job->relid, false))
		ereport(ERROR,
				(errcode(ERRCODE_INDEX_CORRUPTED),
				 errmsg("index of the key of table \"%s\" is damaged", job->table),
				 errhint("See converge.check().")));
	cvg_sql_begin();
	found = cvg_comparison_make(job->relid, job->peer, repairs);
	more = repairs && found.known > 0;
	lacks_rows = more && cvg_comparison_lacks_rows(job->relid, job->peer);
	cvg_sql_end();

	/* the indexes may still have entries of rows that the table has lost */
	if (lacks_rows)
		(void) cvg_mend_indexes(job->relid, true);
	if (found.rows > 0)
		ereport(WARNING,
				(errmsg_plural("table \"%s\" differs from peer \"%s\" in " INT64_FORMAT " row",
							   "table \"%s\" differs from peer \"%s\" in " INT64_FORMAT " rows",
							   (unsigned long) found.rows, job->table, job->peer, found.rows),
				 more ? errdetail("Row clocks determine the correct version for " INT64_FORMAT
								  " of them, which will be repaired.",
								  found.known) :
						0,
				 job->at_branch ? errhint("See converge.differences and converge.check().") :
								  errhint("See converge.differences and converge.repair().")));
	while (more)
	{
		cvg_sql_begin();
		more = cvg_comparison_repair(job->relid, job->peer, batch);
		cvg_sql_end();
		if (more)
			(void) cvg_wait_latch(batch * 1000L / cvg_repair_rate, CVG_WAIT_COMPARER);
	}
	if (repairs && found.rows > found.known)
		vote_on_rest(job, found.rows - found.known);
}

/* Find out what is damaged in the table whose OID is at "arg", and mend it if it is an index. */
static void
examine_table(void *arg)
{
	if (!cvg_find_unreadable(*(Oid *) arg))
		(void) cvg_mend_indexes(*(Oid *) arg, false);
}

/* Record that a comparison has failed, and look for the damage that its error speaks of. */
static void
handle_failure(TableJob *job, ErrorData *error)
{
	if (error->sqlerrcode == ERRCODE_QUERY_CANCELED)
		error->message = psprintf("canceling comparison of table \"%s\" because another command is "
								  "waiting for a lock on it", job->table);
	cvg_sql_begin();
	cvg_comparison_failed(job->relid, job->peer, error);
	cvg_sql_end();
	if (error->sqlerrcode == ERRCODE_DATA_CORRUPTED)
		(void) cvg_worker_attempt(examine_table, &job->relid);
}

/*
 * Compare the table that has waited longest.  Returns false if no table is due or no peer is
 * available.  Memory that outlasts a transaction comes from mcxt.
 */
static bool
compare_next_table(CvgDb *db, MemoryContext mcxt)
{
	TableJob			job = {0};
	CvgDueTable due;
	ErrorData  *error;

	if (cvg_compare_interval_s == 0)
		return false;
	cvg_sql_begin();
	if (cvg_comparison_next(cvg_compare_interval_s, &due) && choose_peer(db, due.peer, job.peer))
	{
		job.relid = due.relid;
		job.at_branch = cvg_standing(db)->branch;
		job.table = MemoryContextStrdup(mcxt, due.table);
	}
	cvg_sql_end();
	if (job.table == NULL)
		return false;

	/* an error is recorded in converge.stat_compare, and the table is tried again later */
	MemoryContextSwitchTo(mcxt);
	error = cvg_worker_attempt(compare_and_repair, &job);
	if (error != NULL)
		handle_failure(&job, error);
	return true;
}

/* Look again at the findings of the CvgDueTable "arg". */
static void
recheck_findings(void *arg)
{
	cvg_sql_begin();
	cvg_recheck_findings(((CvgDueTable *) arg)->relid, ((CvgDueTable *) arg)->peer);
	cvg_sql_end();
}

/* Do that for the next old findings, unless the peer is away.  Returns false if there are none. */
static bool
recheck_next_findings(MemoryContext mcxt)
{
	CvgDueTable due;
	bool		found;

	cvg_sql_begin();
	found = cvg_compare_interval_s > 0 && cvg_take_old_findings(cvg_compare_interval_s, &due);
	if (found)
		due.peer = MemoryContextStrdup(mcxt, due.peer);
	cvg_sql_end();
	MemoryContextSwitchTo(mcxt);
	if (found)
		(void) cvg_worker_attempt(recheck_findings, &due);
	return found;
}

/* Carry out a CvgConfirmation.  A difference is left to the regular comparison. */
static void
confirm_copy(void *arg)
{
	const CvgConfirmation *c = arg;

	cvg_sql_begin();
	if (cvg_sql("SELECT FROM converge_internal.compare_rows($1::pg_catalog.regclass, $2, NULL,"
				" false) LIMIT 1", "os", c->rootid, c->peer) == 0)
		cvg_copied_confirm(c->rootid, c->peer);
	else
		cvg_copied_put_off(c->rootid, cvg_compare_interval_s);
	cvg_sql_end();
}

/* Ask a peer to confirm a copied table.  Returns false if none is due. */
static bool
confirm_next_copy(MemoryContext mcxt)
{
	CvgConfirmation next;

	cvg_sql_begin();
	next = cvg_copied_next();
	cvg_sql_end();
	MemoryContextSwitchTo(mcxt);
	if (cvg_compare_interval_s == 0 || next.due_at > GetCurrentTimestamp())
		return false;
	if (cvg_worker_attempt(confirm_copy, &next) != NULL)
	{
		cvg_sql_begin();
		cvg_copied_put_off(next.rootid, cvg_compare_interval_s);
		cvg_sql_end();
	}
	return true;
}

/*
 * Examine the table with this name, in which apply has met damage, and have it compared.  Apply
 * asks again at each attempt, but a large table must not be read all the time.
 */
static void
examine_for_apply(const char *name)
{
	Oid			relid;
	bool		is_known;

	cvg_sql_begin();
	cvg_sql("SELECT $1::regclass::oid::int8", "s", name);
	relid = (Oid) cvg_sql_int64(0, 1);
	is_known = cvg_has_damage(relid, CVG_DAMAGE_UNREADABLE) ||
		(!cvg_auto_repair && cvg_damaged_indexes(relid) != NIL);
	if (!is_known)
		cvg_comparison_make_due(relid);
	cvg_sql_end();
	if (!is_known)
		examine_table(&relid);
}

/* Carry out a CvgReadRepair, in transactions of its own. */
static void
compare_row(void *arg)
{
	const CvgReadRepair *r = arg;
	char		hex[2 * CVG_READ_KEY_LEN + 1];

	if (r->peer[0] == '\0')
	{
		examine_for_apply(pnstrdup((const char *) r->key, r->len));
		return;
	}
	hex[hex_encode((const char *) r->key, r->len, hex)] = '\0';
	cvg_sql_begin();
	cvg_comparison_of_row(r->relid, r->peer, hex, cvg_auto_repair);
	cvg_sql_end();
}

/*
 * Compare the rows that are queued for read repair.  Returns false if the queue was empty.  Stops
 * after one queue's worth, since the queue may refill just as fast.
 */
static bool
compare_read_rows(CvgDb *db)
{
	CvgReadRepair r;
	int			n = 0;

	while (n < CVG_READ_REPAIRS && cvg_read_repair_take(db, &r))
	{
		/* if the table or the peer is gone, skip the row */
		(void) cvg_worker_attempt(compare_row, &r);
		n++;
	}
	return n > 0;
}

/*
 * Main function of the worker: compare rows and tables until none is due, or replication stops.
 * "arg" is the OID of the database.
 */
void
cvg_comparer_main(Datum arg)
{
	MemoryContext mcxt;
	CvgDb	   *db;

	cvg_worker_start(DatumGetObjectId(arg));
	cvg_worker_session(false);
	db = cvg_db_find(MyDatabaseId);
	mcxt = AllocSetContextCreate(TopMemoryContext, "pg_converge comparer", ALLOCSET_DEFAULT_SIZES);
	PortalContext = mcxt;		/* for REINDEX CONCURRENTLY */
	while (db != NULL && db->dboid == MyDatabaseId && cvg_manager_pid(db) != 0 && cvg_exchange &&
		   cvg_join_state(db) == CVG_JOIN_NONE)
	{
		instr_time	started;
		instr_time	took;
		bool		confirmed;
		bool		compared;

		INSTR_TIME_SET_CURRENT(started);
		confirmed = confirm_next_copy(mcxt);
		MemoryContextSwitchTo(mcxt);
		compared = compare_read_rows(db) || compare_next_table(db, mcxt) ||
			recheck_next_findings(mcxt);
		if (!confirmed && !compared)
			break;
		MemoryContextReset(mcxt);
		cvg_worker_idle();
		/* use the monotonic clock, so that a clock step cannot make us sleep for days */
		INSTR_TIME_SET_CURRENT(took);
		INSTR_TIME_SUBTRACT(took, started);
		if (compared || INSTR_TIME_GET_MILLISEC(took) > BRIEF_MS)
			(void) cvg_wait_latch((long) INSTR_TIME_GET_MILLISEC(took) * SLEEP_FACTOR,
								  CVG_WAIT_COMPARER);
		(void) cvg_worker_reload();
	}
}
