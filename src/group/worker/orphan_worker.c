/*-------------------------------------------------------------------------
 *
 * orphan_worker.c
 *	  The worker that looks for the orphans of tables that are too large for converge.check().
 *
 * It has two ways to examine a foreign key, and leaves the result in converge.orphan_searches:
 *
 * - A *probe* looks up the children of the deleted parents, by an index.  That
 *   finds most orphans within seconds, whatever the size of the tables.  A delete is probed until
 *   all nodes have it, and we have all that they wrote before.
 * - A *search* reads both tables.  It finds the other orphans too: those of a key without an index,
 *   of a referenced value that was updated, of a dropped partition, of a new constraint, of a load.
 *
 * Both are repeated when anything has been written, after a pause that keeps each kind below one
 * percent of the time.  Time without such work counts toward later pauses, up to a limit.  A search
 * is made at least daily, and sooner if a record is in doubt, as when the orphans that it names
 * have been repaired.  Writers and apply do nothing for all this.
 *
 * At an office, each table whose labels come from parents is examined in the same ways for late
 * children (storage/loss/late_children.c).  It is searched only daily, or if it is in doubt.
 *
 * Each foreign key of a table to itself is also searched for rings (storage/loss/rings.c), even if
 * the table is small.  That is repeated until the moves that a search has read are settled.
 *
 * The manager starts the worker when there is work, and cancels it as soon as anybody waits for it.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include <signal.h>

#include "core/base/backoff.h"
#include "group/worker/workers.h"
#include "node/backend/relcache_watch.h"
#include "node/catalog/orphan_searches.h"
#include "node/catalog/replicated.h"
#include "node/catalog/terms.h"
#include "node/peer/worker_main.h"
#include "node/shmem/join_state.h"
#include "node/shmem/node_clocks.h"
#include "node/sql/giving_way.h"
#include "node/sql/sql.h"
#include "node/sql/try_catch.h"
#include "replication/reports/reports.h"
#include "storage/loss/foreign_keys.h"
#include "storage/loss/late_children.h"
#include "storage/loss/orphan_keys.h"
#include "storage/loss/rings.h"
#include "storage/quarantine/quarantine.h"
#include "storage/rows/rowscan.h"
#include "utils/memutils.h"
#include "utils/snapmgr.h"
#include "utils/timestamp.h"

#define PAUSE_FACTOR	100		/* a pause, in units of the work before it */
#define REST_FACTOR		10		/* the least pause after a search */
#define LONG_SEARCH_MS	1000	/* after a longer one, the searches of all keys rest */
#define LEAST_RING_MS	50		/* a search for rings counts as no less, for the worker's start */
#define SAVED_US		(10 * USECS_PER_MINUTE) /* the most that counts toward later pauses */
#define MAX_PAUSE_MS	(SECS_PER_DAY * INT64CONST(1000))

/* How often the manager looks for work: while some is coming, and otherwise. */
#define LOOK_MS			2000
#define IDLE_LOOK_MS	60000

/* A foreign key of large tables or to its own table, or a table that may have late children. */
typedef struct Job
{
	CvgOrphanKey *key;			/* NULL for such a table; its record has its OID */
	CvgOrphanRecord *record;
	bool		is_for_rings;	/* then "can_probe" in its record says that moves are unsettled */
	TimestampTz began_at;		/* of the running probe or search */
} Job;

/* All those keys, and what decides which of them are due. */
typedef struct Agenda
{
	List	   *jobs;			/* of Job, the one that was searched longest ago first */
	List	   *kept;			/* OIDs of their keys, and of those whose tables are locked */
	TimestampTz changed_at;		/* nothing was written after this time */
} Agenda;

static BackgroundWorkerHandle *worker = NULL;	/* in the manager */

/* ----------------------------------------------------------------
 *		What is due
 * ----------------------------------------------------------------
 */

/* Order Jobs by the time of their last search. */
static int
compare_jobs(const ListCell *a, const ListCell *b)
{
	return timestamp_cmp_internal(((const Job *) lfirst(a))->record->searched_at,
								  ((const Job *) lfirst(b))->record->searched_at);
}

/* Add the search for the rings of a key to an Agenda. */
static void
add_ring_job(Agenda *agenda, CvgOrphanKey *key, List *records)
{
	Job		   *job = palloc_object(Job);

	*job = (Job) {key, cvg_orphan_record_of(records, cvg_ring_record_id(key)), true};
	agenda->kept = lappend_oid(agenda->kept, job->record->foreign_key);
	if (key->size != CVG_KEY_LOCKED)
		agenda->jobs = lappend(agenda->jobs, job);
}

/* List the jobs of an Agenda.  A CvgAttemptFn, to be undone so that no table stays locked. */
static void
read_agenda(void *arg)
{
	Agenda	   *agenda = arg;
	List	   *records = cvg_orphan_records();

	foreach_ptr(CvgOrphanKey, key, cvg_sized_orphan_keys())
	{
		Job		   *job;

		if (cvg_key_can_form_rings(key))
			add_ring_job(agenda, key, records);
		if (key->size != CVG_KEY_SMALL)
			agenda->kept = lappend_oid(agenda->kept, key->id);
		if (key->size != CVG_KEY_LARGE)
			continue;
		job = palloc_object(Job);
		*job = (Job) {key, cvg_orphan_record_of(records, key->id)};
		agenda->jobs = lappend(agenda->jobs, job);
	}
	foreach_oid(relid, cvg_branches() != NIL && cvg_own_branch() == NULL ?
				cvg_registered_tables() : NIL)
	{
		Job		   *job;

		if (cvg_links_of(relid) == NIL)
			continue;
		job = palloc_object(Job);
		*job = (Job) {NULL, cvg_orphan_record_of(records, relid)};
		job->record->can_probe = job->record->sqlstate == NULL && cvg_parents_may_have_moved(relid);
		agenda->kept = lappend_oid(agenda->kept, relid);
		agenda->jobs = lappend(agenda->jobs, job);
	}
	list_sort(agenda->jobs, compare_jobs);
}

/* Return the agenda, in the current memory context, and delete the records that it lacks. */
static Agenda
current_agenda(TimestampTz changed_at)
{
	MemoryContext caller = CurrentMemoryContext;
	Agenda		agenda = {.changed_at = changed_at};
	ErrorData  *error;

	cvg_sql_begin();
	MemoryContextSwitchTo(caller);
	if ((error = cvg_attempt_undone(read_agenda, &agenda)) != NULL)
		ReThrowError(error);
	cvg_orphan_records_prune(agenda.kept);
	cvg_sql_end();
	MemoryContextSwitchTo(caller);
	return agenda;
}

/* Return when the pause after so much work ends, given the last such time.  Keys share the time. */
static TimestampTz
end_of_pause(const Agenda *agenda, TimestampTz last, int64 ms)
{
	TimestampTz now = GetCurrentTimestamp();
	TimestampTz start = Min(Max(last, now - SAVED_US), now);

	return TimestampTzPlusMilliseconds(start, Min(ms * PAUSE_FACTOR * list_length(agenda->jobs),
												  MAX_PAUSE_MS));
}

/* Is the pause over that ends at this time? */
static bool
has_paused(TimestampTz end)
{
	return cvg_has_come(end, GetCurrentTimestamp(), MAX_PAUSE_MS);
}

/* Has the last search of a key had its rest? */
static bool
has_rested(const CvgOrphanRecord *record)
{
	return cvg_has_passed(record->searched_at, GetCurrentTimestamp(),
						  record->search_ms * (1 + REST_FACTOR));
}

/* Is a key to be probed now? */
static bool
probe_is_due(const Agenda *agenda, const Job *job)
{
	const CvgOrphanRecord *record = job->record;

	return !job->is_for_rings && (record->can_probe || record->found != NULL) &&
		agenda->changed_at >= record->probed_at && has_paused(record->probe_after);
}

/* Will a Job be due after its pause, because of what was written up to this time? */
static bool
has_unseen_changes(const Job *job, TimestampTz changed_at)
{
	if (job->key == NULL)
		return job->record->can_probe && changed_at >= job->record->probed_at;
	return changed_at >= job->record->searched_at || (job->is_for_rings && job->record->can_probe);
}

/* Is a key to be searched now? */
static bool
search_is_due(const Agenda *agenda, const Job *job)
{
	const CvgOrphanRecord *record = job->record;

	if (!cvg_orphan_record_in_doubt(record) &&
		!cvg_has_passed(record->searched_at, GetCurrentTimestamp(), MAX_PAUSE_MS) &&
		(job->key == NULL || !has_unseen_changes(job, agenda->changed_at) ||
		 !has_paused(record->search_after)))
		return false;
	foreach_ptr(Job, other, agenda->jobs)
	{
		if ((other->record == record || other->record->search_ms > LONG_SEARCH_MS) &&
			!has_rested(other->record))
			return false;
	}
	return true;
}

/* ----------------------------------------------------------------
 *		Manager
 * ----------------------------------------------------------------
 */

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

/* Have rows been committed, or relations changed, since the last call? */
static bool
has_changed(CvgDb *db)
{
	static uint64 seen = 0;
	uint64		before = seen;

	seen = cvg_quarantine_version(db) + cvg_relations_version();
	cvg_vclock_foreach(entry, cvg_progress_clock(db))
		seen += entry.value;
	return seen != before;
}

void
cvg_orphan_worker_tend(CvgDb *db)
{
	static TimestampTz changed_at = 0;
	static TimestampTz looked_at = 0;
	static int64 look_ms = 0;	/* how long that took */
	static bool has_jobs = false;
	static bool expects_work = false;
	TimestampTz now = GetCurrentTimestamp();
	bool		is_due = false;
	Agenda		agenda;

	if (worker != NULL)
		watch_worker();
	if (worker != NULL || cvg_join_state(db) != CVG_JOIN_NONE ||
		!cvg_has_passed(looked_at, now, Max(LOOK_MS, Min(look_ms * PAUSE_FACTOR, IDLE_LOOK_MS))))
		return;
	if (has_changed(db))
	{
		changed_at = GetCurrentTimestamp();
		expects_work = true;
	}
	if (!expects_work && !(has_jobs && cvg_has_passed(looked_at, now, IDLE_LOOK_MS)))
		return;

	agenda = current_agenda(changed_at);
	has_jobs = agenda.kept != NIL;
	expects_work = list_length(agenda.kept) > list_length(agenda.jobs);
	foreach_ptr(Job, job, agenda.jobs)
	{
		is_due = is_due || probe_is_due(&agenda, job) ||
			search_is_due(&agenda, job);
		expects_work |= is_due || has_unseen_changes(job, changed_at) ||
			cvg_orphan_record_in_doubt(job->record);
	}
	looked_at = now;
	look_ms = TimestampDifferenceMilliseconds(now, GetCurrentTimestamp());

	/* without a free slot we try again, and converge.check() says that the keys are waiting */
	if (is_due)
		(void) cvg_worker_launch_with("cvg_orphan_worker_main", "orphan finder", db->node_name,
									  MyDatabaseId, &changed_at, sizeof(changed_at), &worker);
}

void
cvg_orphan_worker_stop(void)
{
	if (worker != NULL)
		TerminateBackgroundWorker(worker);
}

/* ----------------------------------------------------------------
 *		Worker
 * ----------------------------------------------------------------
 */

/* Are the orphans on record for a Job still there?  If they are gone, ask for a search. */
static bool
confirm_found(Job *job)
{
	ErrorData  *error;

	if (job->record->found == NULL)
		return false;
	if (cvg_orphans_remain(job->key, job->record->found, &error))
		return true;
	if (error != NULL && cvg_error_is_of_lock(error))
		ReThrowError(error);
	job->record->found = NULL;
	job->record->doubted_at = job->began_at;
	return false;
}

/* Probe the key of a Job, unless it is known to have orphans.  A CvgAttemptFn. */
static void
probe(void *arg)
{
	Job		   *job = arg;
	CvgOrphanRecord *record = job->record;
	CvgDb	   *db = cvg_db_find(MyDatabaseId);
	CvgSlice	settled = record->settled;

	if (confirm_found(job) || !record->can_probe)
		return;

	/* the reports that a branch has prove nothing; the snapshot must be newer than they are */
	if (db != NULL && cvg_own_branch() == NULL)
		(void) cvg_members_stable(db, job->began_at, &settled);

	/* a quarantined parent that is discarded leaves a tombstone with its old state */
	if (job->key != NULL && cvg_shelf_maybe_quarantined(cvg_root_table(job->key->parent), NULL))
		settled = cvg_slice("", 0);
	PushActiveSnapshot(GetLatestSnapshot());
	if (job->key != NULL)
		record->found = cvg_probe_orphans(job->key, record->settled);
	else if (!cvg_probe_late_children(record->foreign_key, record->settled))
		record->doubted_at = job->began_at;
	PopActiveSnapshot();
	if (record->found == NULL)
		record->settled = settled;
}

/* Search the key of a Job for rings.  If there is none, settle the moves that all nodes have. */
static void
search_rings(Job *job)
{
	CvgOrphanRecord *record = job->record;
	CvgDb	   *db = cvg_db_find(MyDatabaseId);
	CvgRingSearch search = {job->key, record->settled,.limit = CVG_FOUND_ROWS};
	CvgSlice	stable = record->settled;

	/* the snapshot must be newer than the reports, and than the lock */
	if (db != NULL)
		(void) cvg_members_stable(db, job->began_at, &stable);
	cvg_row_scan_lock(list_make1_oid(cvg_root_table(job->key->table)));
	PushActiveSnapshot(GetLatestSnapshot());
	cvg_search_rings(&search);
	record->found = cvg_rings_selection(&search);
	PopActiveSnapshot();
	record->can_probe = record->found == NULL && stable.len > 0 &&
		!cvg_vclock_covered(search.moves, stable);
	if (record->found == NULL)
		record->settled = stable;
}

/* Search the key of a Job.  A CvgAttemptFn. */
static void
search(void *arg)
{
	Job		   *job = arg;

	if (job->key == NULL)
	{
		cvg_search_late_children(job->record->foreign_key);
		cvg_search_waiting_children(job->record->foreign_key);
		return;
	}
	if (job->is_for_rings)
	{
		search_rings(job);
		return;
	}
	job->record->can_probe = cvg_can_probe(job->key);
	job->record->found = cvg_search_orphans(job->key);

	/* the manager, which removes tombstones, does this only where it can probe */
	if (job->record->found != NULL && !job->record->can_probe)
		cvg_keep_parents_of(job->key);
}

/* Call probe() or search() in a transaction.  Returns its error or NULL, and sets *ms. */
static ErrorData *
attempt(CvgAttemptFn examine, Job *job, int64 *ms)
{
	MemoryContext caller = CurrentMemoryContext;
	ErrorData  *error;
	int			nest;

	job->began_at = GetCurrentTimestamp();
	cvg_sql_begin();
	cvg_promise_to_give_way();
	nest = cvg_codec_enter();
	MemoryContextSwitchTo(caller);
	error = cvg_attempt(examine, job);
	*ms = TimestampDifferenceMilliseconds(job->began_at, GetCurrentTimestamp());
	cvg_codec_leave(nest);
	cvg_sql_end();
	MemoryContextSwitchTo(caller);
	return error;
}

/* Was this the error of work that has given way to somebody, and so says nothing about the key? */
static bool
has_given_way(const ErrorData *error)
{
	return error != NULL &&
		(error->sqlerrcode == ERRCODE_QUERY_CANCELED || cvg_error_is_of_lock(error));
}

/* Store the record of a Job, in a transaction of its own. */
static void
store(const Job *job)
{
	MemoryContext caller = CurrentMemoryContext;

	cvg_sql_begin();
	(void) cvg_sql("SET LOCAL synchronous_commit = off", "");
	cvg_orphan_record_store(job->record);
	cvg_sql_end();
	MemoryContextSwitchTo(caller);
}

/* Probe a key, and store the result.  If probes fail, its searches have to do. */
static void
run_probe(const Agenda *agenda, Job *job)
{
	int64		ms;
	ErrorData  *error = attempt(probe, job, &ms);

	job->record->probe_after = end_of_pause(agenda, job->record->probe_after, ms);
	if (!has_given_way(error))
	{
		job->record->probed_at = job->began_at;
		job->record->can_probe &= error == NULL;
		if (job->key == NULL && error != NULL)
			job->record->doubted_at = job->began_at;
	}
	store(job);
}

/* Search a key, and store the result. */
static void
run_search(const Agenda *agenda, Job *job)
{
	CvgOrphanRecord *record = job->record;
	ErrorData  *error = attempt(search, job, &record->search_ms);

	record->searched_at = job->began_at;
	record->search_after =
		end_of_pause(agenda, record->search_after,
					 Max(record->search_ms, job->is_for_rings ? LEAST_RING_MS : 0));
	record->sqlstate = NULL;
	if (has_given_way(error))
		record->doubted_at = job->began_at;
	else
	{
		record->doubted_at = 0;
		if (error != NULL)
			record->sqlstate = pstrdup(unpack_sql_state(error->sqlerrcode));
		if (error != NULL && job->key == NULL)
			ereport(LOG,
					(errcode(error->sqlerrcode),
					 errmsg("could not look for rows that have missed a move of their parents: %s",
							error->message)));
	}
	store(job);
}

PGDLLEXPORT void cvg_orphan_worker_main(Datum arg);

/*
 * Main function of the worker: make the probes that are due, and then the searches.  "arg" is the
 * OID of the database, and bgw_extra has the time of the last change.
 */
void
cvg_orphan_worker_main(Datum arg)
{
	TimestampTz changed_at;
	Agenda		agenda;

	cvg_worker_start(DatumGetObjectId(arg));
	cvg_worker_session(false);
	cvg_worker_set("jit", "off");
	memcpy(&changed_at, MyBgworkerEntry->bgw_extra, sizeof(changed_at));
	MemoryContextSwitchTo(AllocSetContextCreate(TopMemoryContext, "pg_converge orphan finder",
												ALLOCSET_DEFAULT_SIZES));
	agenda = current_agenda(changed_at);
	foreach_ptr(Job, job, agenda.jobs)
	{
		if (probe_is_due(&agenda, job))
			run_probe(&agenda, job);
	}
	foreach_ptr(Job, job, agenda.jobs)
	{
		if (search_is_due(&agenda, job))
			run_search(&agenda, job);
	}
}
