/*-------------------------------------------------------------------------
 *
 * auto_join_starter.c
 *	  The launcher's part of converge.auto_join.
 *
 * The launcher is in no database, so its settings are those of the server.  It publishes them as
 * the *wish* (node/shmem/auto_join_state.h), and starts the worker of group/setup/auto_join.c in
 * the database that they name, until that has nothing left to do.  Each attempt is a new process,
 * so that a database which waits for days has no session that would keep it from being dropped.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "common/pg_prng.h"
#include "core/base/backoff.h"
#include "group/worker/workers.h"
#include "node/guc.h"
#include "node/peer/conninfo.h"
#include "node/peer/worker_main.h"
#include "node/shmem/auto_join_state.h"
#include "node/shmem/manager_state.h"
#include "steps.h"

#define RETRY_BASE_MS	200
#define WAITING_MAX_MS	2000	/* between two surveys */
#define FAILED_MAX_MS	Min(cvg_max_retry_interval_ms, 10000)	/* after a failed call */

/* What the launcher remembers. */
static struct
{
	char		database[NAMEDATALEN];	/* of the wish; "" if there is none */
	BackgroundWorkerHandle *worker; /* NULL if none runs */
	Oid			dboid;			/* its database at the last look */
	bool		due;			/* another attempt is to be made, */
	TimestampTz retry_at;		/* and not before then, */
	bool		hurry;			/* unless the wish or the database is new */
	int			attempts;		/* since the last change */
}			starter;

/*
 * Return the database that the own item of a wish names, or NULL.  An inbound item may leave that
 * to the first other item.
 */
static char *
named_database(const CvgWish *wish)
{
	const char *own = cvg_wished_address(wish, wish->name);
	char	   *database = own != NULL ? cvg_conninfo_database(own) : NULL;
	char		role[NAMEDATALEN];

	if (own == NULL || !cvg_conninfo_inbound_role(own, role))
		return database;
	for (int i = 0; i < wish->npeers && database == NULL; i++)
		database = cvg_conninfo_database(wish->peers[i].conninfo);
	return database;
}

/* Return a setting as the configuration has it, whether or not it is in effect. */
static char *
server_setting(const char *name)
{
	Assert(!OidIsValid(MyDatabaseId));
	return pstrdup(GetConfigOption(name, false, false));
}

/* Publish the wish of the server's settings.  Returns why they have none, or NULL. */
static const char *
publish_wish(void)
{
	CvgWish		wish = {"", server_setting("converge.node_name"),
	server_setting("converge.accept_peers"), server_setting("converge.peers")};
	const char *problem = NULL;

	(void) cvg_peers_parse(wish.peers_text, &wish.peers, &wish.npeers, NULL);
	if (!cvg_auto_join)
		 /* nothing */ ;
	else if (wish.name[0] == '\0')
		problem = "The server's configuration has no converge.node_name.";
	else if (cvg_wished_address(&wish, wish.name) == NULL)
		problem = psprintf("The server's converge.peers has no item for its own node \"%s\".",
						   wish.name);
	else if (named_database(&wish) == NULL)
		problem = psprintf("The item for node \"%s\" in converge.peers has no dbname.", wish.name);
	else if (Max(strlen(wish.peers_text), strlen(wish.accept_peers)) >= CVG_WISH_PEERS_LEN)
		problem = psprintf("A list of peers is longer than %d bytes.", CVG_WISH_PEERS_LEN - 1);
	else
		wish.database = named_database(&wish);
	if (wish.database[0] == '\0')
		wish = (CvgWish) {"", "", "", ""};
	cvg_wish_publish(&wish, problem != NULL ? problem :
					 psprintf("It concerns only database \"%s\".", wish.database));
	strlcpy(starter.database, wish.database, sizeof(starter.database));
	return problem;
}

/* Set up the shared memory, with the wish, so that the first session finds it. */
void
cvg_auto_join_startup(void)
{
	if (cvg_wish_attach())
		(void) publish_wish();
}

const char *
cvg_auto_join_configure(void)
{
	const char *problem = publish_wish();

	starter.hurry = true;
	if (problem != NULL)
		ereport(WARNING,
				(errcode(ERRCODE_CONFIG_FILE_ERROR),
				 errmsg("converge.auto_join has no effect"),
				 errdetail_internal("%s", problem)));
	return starter.database;
}

/* Notice that the worker has ended, and decide when the next one starts, if at all. */
static void
reap_worker(TimestampTz now)
{
	CvgJoinOutcome outcome;
	pid_t		pid;

	if (starter.worker == NULL || GetBackgroundWorkerPid(starter.worker, &pid) != BGWH_STOPPED)
		return;
	pfree(starter.worker);
	starter.worker = NULL;
	outcome = cvg_join_outcome_swap(CVG_OUTCOME_WAITS);
	starter.due |= outcome != CVG_OUTCOME_DONE;
	if (outcome == CVG_OUTCOME_DONE || starter.hurry)
		starter.retry_at = starter.attempts = 0;
	else
		starter.retry_at = now + 1000 *
			cvg_backoff_ms(++starter.attempts, RETRY_BASE_MS,
						   outcome == CVG_OUTCOME_FAILED ? FAILED_MAX_MS : WAITING_MAX_MS,
						   pg_prng_uint32(&pg_global_prng_state));
}

TimestampTz
cvg_auto_join_tend(Oid dboid, bool probe, TimestampTz now)
{
	CvgDb	   *db = OidIsValid(dboid) ? cvg_db_find(dboid) : NULL;

	/* DROP DATABASE and the like keep the manager out, and need the same of us */
	bool		wanted = OidIsValid(dboid) && (db == NULL || cvg_manager_wanted(db));

	starter.hurry |= !wanted || dboid != starter.dboid;
	starter.due |= probe || starter.hurry;
	starter.dboid = dboid;
	reap_worker(now);
	if (starter.worker != NULL && !wanted)
		TerminateBackgroundWorker(starter.worker);
	if (starter.worker != NULL || !wanted || !starter.due)
		return DT_NOEND;
	if (starter.hurry)
		starter.attempts = 0;
	else if (!cvg_has_come(starter.retry_at, now, Max(FAILED_MAX_MS, WAITING_MAX_MS)))
		return starter.retry_at;
	starter.hurry = false;
	if (cvg_worker_launch("cvg_auto_join_main", "setup", "auto_join", dboid, NULL, &starter.worker))
	{
		starter.due = false;
		return DT_NOEND;
	}
	(void) cvg_join_status_set("no background worker slot is free for converge.auto_join", NULL,
							   "Increase max_worker_processes.");
	return starter.retry_at = TimestampTzPlusMilliseconds(now, WAITING_MAX_MS);
}
