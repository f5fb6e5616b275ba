/*-------------------------------------------------------------------------
 *
 * stale_reads.c
 *	  Refusing a migration that was decided on before another node's arrived.
 *
 * A tool takes its lock, reads its table of versions, and runs what is missing.  The lock keeps out
 * only the tools of this node.  So when the tool gets its claims, another node may just have done
 * the same.  The transaction then fails with a serialization error if a migration has arrived that
 *
 * - has changed an object of this command, since the transaction ran its first query;
 * - has written to a tool's table, since the session last read that table; or
 * - has run the very same command, since the session last read anything at all.
 *
 * The last two are for tools that take one transaction for each step.  They cover recent reads
 * only, and fail a session once.  A command that depends on nothing just runs after the other
 * migration, and migrations of unrelated objects do not matter.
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
#include "node/catalog/replicated.h"
#include "node/shmem/turn_state.h"
#include "schema/turns/object_claims.h"
#include "schema/turns/stale_reads.h"
#include "steps.h"
#include "storage/log/attach.h"
#include "utils/hsearch.h"
#include "utils/lsyscache.h"
#include "utils/memutils.h"

/* No tool waits for so long between reading its versions and migrating. */
#define RECENT_MS	600000

/* A key is the OID of a tool's table, the digest of a command, or this for a claim. */
#define KEY_OF(kind, name)	((uint64) (kind) << 32 | (name))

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

/* When has something with this key last arrived?  0 if that is not known. */
static TimestampTz
arrived_at(const CvgTurnState *state, uint64 key)
{
	for (const CvgArrived *a = state->arrived; a < state->arrived + CVG_MAX_ARRIVED; a++)
	{
		if (a->key == key)
			return a->at;
	}
	return 0;
}

/* When has a migration last arrived that conflicts with this claim? */
static TimestampTz
rival_arrived_at(const CvgTurnState *state, const CvgTurnClaim *claim)
{
	TimestampTz at = arrived_at(state, KEY_OF(CVG_CLAIM_EXCLUSIVE, claim->name));

	return claim->kind == CVG_CLAIM_USES ? at :
		Max(at, arrived_at(state, KEY_OF(CVG_CLAIM_CHANGES, claim->name)));
}

/* Return the name of a tool's table that has changed since the session read it, or NULL. */
static const char *
find_outdated_table(const CvgTurnState *state)
{
	HASH_SEQ_STATUS status;
	const char *name = NULL;
	const Read *read;

	if (reads == NULL)
		return NULL;
	hash_seq_init(&status, reads);
	while ((read = hash_seq_search(&status)) != NULL)
	{
		TimestampTz at = state->unknown_at;

		for (int i = 0; i < CVG_MAX_TOOL_TABLES; i++)
			at = state->tool_tables[i].key == read->relid ? Max(at, state->tool_tables[i].at) : at;
		if (is_outdated(read->at, at) && cvg_is_migration_table(read->relid))
			name = get_rel_name(read->relid);
	}
	return name;
}

/* Say why the session's reads are outdated, as a sentence; NULL if they are not. */
static const char *
find_outdated_read(const CvgTurnState *state, TimestampTz since, uint64 command, List *claims)
{
	const char *table = find_outdated_table(state);
	TimestampTz read_at = since != 0 ? since : last_read_at != 0 ? last_read_at : MyStartTimestamp;

	if (table != NULL)
		return psprintf("It has changed table \"%s\" since this session last read it.", table);
	if (command != 0 &&
		is_outdated(last_read_at != 0 ? Min(read_at, last_read_at) : read_at,
					arrived_at(state, command)))
		return "It has run the same command.";
	foreach_ptr(CvgTurnClaim, claim, since != 0 ? claims : NIL)
	{
		if (claim->kind != CVG_CLAIM_USES && since <= rival_arrived_at(state, claim))
			return "It has changed an object of this command after this transaction had begun.";
	}
	return NULL;
}

/* Return a copy of the arrivals, when none is in the middle of its commit.  The rest is unset. */
static CvgTurnState *
copy_arrivals(CvgDb *db)
{
	CvgTurnState *state = palloc_object(CvgTurnState);

	for (;;)
	{
		LWLockAcquire(&db->lock, LW_SHARED);
		memcpy(&state->arriving, &cvg_db_turn(db)->arriving,
			   offsetof(CvgTurnState, places) - offsetof(CvgTurnState, arriving));
		LWLockRelease(&db->lock);
		if (state->arriving == 0)
			return state;
		(void) cvg_wait_latch(1, CVG_WAIT_MIGRATION);
	}
}

pg_noreturn static void
report_stale(const char *why)
{
	hash_destroy(reads);
	reads = NULL;
	last_read_at = GetCurrentTimestamp();
	ereport(ERROR,
			(errcode(ERRCODE_T_R_SERIALIZATION_FAILURE),
			 errmsg("could not serialize access due to a migration of another node"),
			 errdetail_internal("%s", why),
			 errhint("Start the migration again, so that it sees what has been done already.")));
}

void
cvg_stale_check(CvgDecided decided, uint64 command, List *claims)
{
	CvgTurnState *state = copy_arrivals(cvg_db());
	TimestampTz statement = GetCurrentStatementStartTimestamp();
	TimestampTz since = queried_at != 0 || decided == CVG_DECIDED_BEFORE ? queried_at : statement;
	const char *why = find_outdated_read(state, since, command, claims);

	pfree(state);
	if (why != NULL)
		report_stale(why);
}

void
cvg_stale_check_presumed(const CvgTurnClaim *claim, TimestampTz since)
{
	CvgTurnState *state = copy_arrivals(cvg_db());
	bool		is_stale = since <= rival_arrived_at(state, claim);

	pfree(state);
	if (is_stale)
		report_stale("It has changed an object at the same time as this transaction.");
}

/* ----------------------------------------------------------------
 *		Arrivals
 * ----------------------------------------------------------------
 */

static void
note_key(uint64 key)
{
	MemoryContext old = MemoryContextSwitchTo(TopTransactionContext);

	*CVG_PUSH(arrivals, narrivals, max_arrivals) = key;
	MemoryContextSwitchTo(old);
}

void
cvg_stale_note_arrival(const CvgMigration *migration)
{
	if (migration == NULL)
		note_key(0);
	for (int i = 0; migration != NULL && i < migration->nsteps; i++)
	{
		note_key(migration->steps[i].digest);
		for (int k = 0; k < migration->steps[i].ntouches; k++)
		{
			CvgTurnClaim	claim = cvg_claim_of_touch(&migration->steps[i].touches[k]);

			if (claim.kind != CVG_CLAIM_USES)
				note_key(KEY_OF(claim.kind, claim.name));
		}
	}
}

void
cvg_stale_note_written(Oid relid)
{
	if (cvg_is_migration_table(relid))
		note_key(relid);
}

/* List a key, in place of the oldest one if need be.  The caller holds CvgDb.lock. */
static void
list_arrival(CvgArrived *list, int size, CvgArrived arrival)
{
	CvgArrived *place = list;

	for (CvgArrived *a = place; a < list + size && place->key != arrival.key; a++)
		place = a->key == arrival.key || a->at < place->at ? a : place;
	*place = arrival;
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

/* Take that back, and if the migration has committed, list what it has touched. */
static void
publish_arrivals(bool committed)
{
	CvgDb	   *db = cvg_db_find(MyDatabaseId);
	CvgTurnState *state;

	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	state = cvg_db_turn(db);
	state->arriving -= committing;
	committing = false;
	for (int i = 0; committed && i < narrivals; i++)
	{
		CvgArrived	arrival = {arrivals[i], GetCurrentTimestamp()};

		if (arrival.key == 0)
			state->unknown_at = arrival.at;
		else if (arrival.key <= PG_UINT32_MAX)
			list_arrival(state->tool_tables, CVG_MAX_TOOL_TABLES, arrival);
		else if (i < CVG_MAX_ARRIVED / 2)	/* a run of the same steps fails at the first */
			list_arrival(state->arrived, CVG_MAX_ARRIVED, arrival);
	}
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
