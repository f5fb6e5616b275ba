/*-------------------------------------------------------------------------
 *
 * stale_reads.c
 *	  Refusing a migration that was decided on before another node's arrived.
 *
 * A tool takes its lock, reads its table of versions, and runs what is missing.  The lock keeps out
 * only the tools of this node.  So when the tool gets its turn, another node may just have done the
 * same.  The transaction then fails with a serialization error if a migration has arrived
 *
 * - since the transaction ran its first query;
 * - since the session last read a table that the migration has written to; or
 * - since the session read anything at all, and it has the very command that is to run now.
 *
 * The last two are for tools that take one transaction for each step.  They cover recent reads
 * only, and fail a session once.  A command that depends on nothing just runs after the other
 * migration.
 *
 * Times are those of this server.  A read counts from the start of its statement and an arrival
 * from after its commit, so a read that seems later has seen it.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "core/base/backoff.h"
#include "node/backend/wait_event.h"
#include "node/catalog/meta.h"
#include "node/shmem/turn_state.h"
#include "schema/turns/stale_reads.h"
#include "steps.h"
#include "storage/log/attach.h"
#include "utils/hsearch.h"
#include "utils/lsyscache.h"
#include "utils/memutils.h"

/* No tool waits for so long between reading its versions and migrating. */
#define RECENT_MS	600000

typedef struct Read
{
	Oid			relid;			/* hash key */
	TimestampTz at;
} Read;

/* The session's latest read of each of the users' tables, and of anything. */
static HTAB *reads = NULL;
static TimestampTz last_read_at = 0;

/* When the transaction's first query began; 0: there was none. */
static TimestampTz queried_at = 0;

/* What this transaction applies; in TopTransactionContext. */
static uint64 *arrivals = NULL;
static int	narrivals = 0;
static int	max_arrivals = 0;
static bool committing = false;

/* ----------------------------------------------------------------
 *		Reads
 * ----------------------------------------------------------------
 */

void
cvg_stale_note_statement(const PlannedStmt *stmt)
{
	TimestampTz at = IsolationUsesXactSnapshot() ? GetCurrentTransactionStartTimestamp() :
		GetCurrentStatementStartTimestamp();

	if (queried_at == 0)
		queried_at = at;
	if (stmt->commandType != CMD_SELECT || stmt->relationOids == NIL)
		return;
	last_read_at = at;
	if (reads == NULL)
		reads = CVG_HASH_CREATE("pg_converge tables read", Oid, Read, TopMemoryContext);
	foreach_oid(relid, stmt->relationOids)
	{
		if (relid >= FirstNormalObjectId)
			((Read *) hash_search(reads, &relid, HASH_ENTER, NULL))->at = at;
	}
}

/* Was something read lately, but before an arrival? */
static bool
is_outdated(TimestampTz read_at, TimestampTz arrived_at)
{
	return read_at != 0 && read_at <= arrived_at &&
		!cvg_has_passed(read_at, GetCurrentTimestamp(), RECENT_MS);
}

/* Why the session's reads are outdated, as a sentence; NULL if they are not. */
static const char *
find_outdated_read(const CvgTurnState *state, uint64 command)
{
	if (is_outdated(last_read_at, state->forgotten_at))
		return "It was applied after this session last read from the database.";
	for (const CvgArrived *a = state->arrived; a < state->arrived + CVG_MAX_ARRIVED; a++)
	{
		Oid			relid = (Oid) a->key;
		const Read *read = reads != NULL && relid == a->key ?
			hash_search(reads, &relid, HASH_FIND, NULL) : NULL;

		if (read != NULL && is_outdated(read->at, a->at) && get_rel_name(relid) != NULL)
			return psprintf("It has changed table \"%s\" since this session last read it.",
							get_rel_name(relid));
		if (command != 0 && a->key == command &&
			is_outdated(last_read_at != 0 ? last_read_at : MyStartTimestamp, a->at))
			return "It has run the same command.";
	}
	return NULL;
}

/* A copy of the arrivals, when none is in the middle of its commit. */
static CvgTurnState *
copy_arrivals(CvgDb *db)
{
	CvgTurnState *state = palloc_object(CvgTurnState);

	for (;;)
	{
		LWLockAcquire(&db->lock, LW_SHARED);
		memcpy(state, cvg_db_turn(db), sizeof(CvgTurnState));
		LWLockRelease(&db->lock);
		if (state->arriving == 0)
			return state;
		(void) cvg_wait_latch(1, CVG_WAIT_MIGRATION);
	}
}

void
cvg_stale_check(CvgDecided decided, uint64 command)
{
	CvgTurnState *state = copy_arrivals(cvg_db());
	TimestampTz statement = GetCurrentStatementStartTimestamp();
	TimestampTz since = queried_at != 0 || decided == CVG_DECIDED_BEFORE ? queried_at : statement;
	const char *why = since != 0 && since <= state->arrived_at ?
		"It was applied after this transaction had begun." : find_outdated_read(state, command);

	pfree(state);
	if (why == NULL)
		return;
	hash_destroy(reads);
	reads = NULL;
	last_read_at = GetCurrentTimestamp();
	ereport(ERROR,
			(errcode(ERRCODE_T_R_SERIALIZATION_FAILURE),
			 errmsg("could not serialize access due to a migration of another node"),
			 errdetail_internal("%s", why),
			 errhint("Start the migration again, so that it sees what has been done already.")));
}

/* ----------------------------------------------------------------
 *		Arrivals
 * ----------------------------------------------------------------
 */

void
cvg_stale_note_arrival(uint64 table_or_command)
{
	MemoryContext old = MemoryContextSwitchTo(TopTransactionContext);

	*CVG_PUSH(arrivals, narrivals, max_arrivals) = table_or_command;
	MemoryContextSwitchTo(old);
}

/* List a key, in place of the oldest one if need be.  The caller holds CvgDb.lock. */
static void
list_arrival(CvgTurnState *state, uint64 key)
{
	CvgArrived *place = state->arrived;

	for (CvgArrived *a = place; a < state->arrived + CVG_MAX_ARRIVED && place->key != key; a++)
		place = a->key == key || a->at < place->at ? a : place;
	if (key == 0 || place->key != key)
		state->forgotten_at = key == 0 ? state->arrived_at : Max(state->forgotten_at, place->at);
	if (key != 0)
		*place = (CvgArrived) {key, state->arrived_at};
}

/* Tell sessions that another node's migration is about to become visible. */
void
cvg_arrivals_before_commit(void)
{
	CvgDb	   *db;

	if (narrivals == 0)
		return;
	db = cvg_db_find(MyDatabaseId);
	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	cvg_db_turn(db)->arriving++;
	committing = true;
	LWLockRelease(&db->lock);
}

/* Take that back, and if the migration has committed, list the tables that it has written. */
static void
publish_arrivals(bool committed)
{
	CvgDb	   *db = cvg_db_find(MyDatabaseId);
	CvgTurnState *state;

	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	state = cvg_db_turn(db);
	state->arriving -= committing;
	committing = false;
	if (committed)
		state->arrived_at = GetCurrentTimestamp();
	for (int i = 0; committed && i < narrivals; i++)
		list_arrival(state, arrivals[i]);
	LWLockRelease(&db->lock);
}

/* Publish what this transaction has applied of migrations, and forget what it has read. */
void
cvg_arrivals_at_end(CvgXactEnd end)
{
	if (narrivals > 0)
		publish_arrivals(end == CVG_COMMITTED);
	queried_at = 0;
	arrivals = NULL;
	narrivals = max_arrivals = 0;
}
