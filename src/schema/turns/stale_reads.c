/*-------------------------------------------------------------------------
 *
 * stale_reads.c
 *	  Failing a migration that is based on reads from before another node's migration arrived.
 *
 * A migration tool takes its lock, reads its table of versions, and runs the steps that are
 * missing.  Its lock keeps out only the tools of this node.  So by the time the tool gets its
 * claims, another node may just have run the same steps.  The transaction then fails with a
 * serialization error if a migration has been applied here (has "arrived") that
 *
 * - has changed an object of this command, since the transaction ran its first query;
 * - has written to a tool's table, since the session last read that table; or
 * - has run the very same command, since the session last read anything at all.
 *
 * The last two rules are for tools that use one transaction for each step.  They cover recent reads
 * only, and fail a session once.  A command that depends on nothing just runs after the other
 * migration, and migrations of unrelated objects do not matter.
 *
 * A write to a tool's table fails only if that same table has changed.  The write may record a step
 * that is committed already, and without the record the tool could neither go on nor start again.
 * So it must not fail merely because the tool of another node has tried the tool's lock table.
 *
 * Sessions report their reads and check them through statement_claims.c.  Transactions that apply
 * migrations publish them in shared memory, through schema/run/apply_command.c.  All times are
 * those of this server.  A read counts from the start of its statement and an arrival from after
 * its commit, so a read that seems later has seen the arrival.
 *
 * A *tool's table* is the one in which a known migration tool, such as Flyway, records its
 * versions.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "core/base/backoff.h"
#include "node/backend/wait_event.h"
#include "node/catalog/meta.h"
#include "node/catalog/replicated.h"
#include "node/catalog/tool_tables.h"
#include "node/shmem/turn_state.h"
#include "schema/turns/object_claims.h"
#include "schema/turns/stale_reads.h"
#include "schema/turns/tool_session.h"
#include "steps.h"
#include "storage/log/attach.h"
#include "storage/proc.h"
#include "utils/hsearch.h"
#include "utils/lsyscache.h"
#include "utils/memutils.h"

/*
 * An arrival is listed under several keys: the OID of each tool's table that it has written, the
 * digest of each command, and this value for each claim.  Key 0 stands for an unknown migration.
 */
#define KEY_OF(kind, name)	((uint64) (kind) << 32 | (name))

/* When this session last read a table. */
typedef struct TableRead
{
	Oid			relid;			/* hash key */
	TimestampTz at;
	bool		is_of_tool;
	bool		has_versions;
} TableRead;

/* The session's latest read of each of the users' tables, and of anything. */
static HTAB *reads = NULL;
static TimestampTz last_read_at = 0;

/* The latest transaction that has run a query, and when its first query began. */
static LocalTransactionId queried_in = InvalidLocalTransactionId;
static TimestampTz queried_at = 0;

/* The keys of the migrations that this transaction applies; in TopTransactionContext. */
static uint64 *arrivals = NULL;
static int	narrivals = 0;
static int	max_arrivals = 0;

/* Is this transaction counted in CvgTurnState.arriving? */
static bool committing = false;

/* ----------------------------------------------------------------
 *		Reads
 * ----------------------------------------------------------------
 */

/* Note a read of one of the users' tables, and return whether it is a version table. */
static bool
note_read(Oid relid, TimestampTz at)
{
	bool		found;
	TableRead  *read = hash_search(reads, &relid, HASH_ENTER, &found);

	if (!found)
	{
		*read = (TableRead) {relid};
		read->is_of_tool = cvg_is_migration_table(relid);
		read->has_versions = read->is_of_tool && cvg_is_version_table(relid);
	}
	read->at = at;
	if (read->has_versions)
		cvg_tool_reads_versions(relid);
	else if (!read->is_of_tool)
		cvg_tool_reads_other();
	return read->has_versions;
}

bool
cvg_stale_note_statement(const PlannedStmt *stmt)
{
	TimestampTz at = IsolationUsesXactSnapshot() ? GetCurrentTransactionStartTimestamp() :
		GetCurrentStatementStartTimestamp();
	bool		reads_versions = false;

	if (queried_in != CVG_MY_LXID())
		queried_at = at;
	queried_in = CVG_MY_LXID();
	if (stmt->commandType != CMD_SELECT || stmt->relationOids == NIL)
		return false;
	last_read_at = at;
	if (reads == NULL)
		reads = CVG_HASH_CREATE("pg_converge tables read", Oid, TableRead, TopMemoryContext);
	foreach_oid(relid, stmt->relationOids)
	{
		if (relid >= FirstNormalObjectId)
			reads_versions |= note_read(relid, at);
	}
	return reads_versions;
}

/* Did a read happen within CVG_TOOL_PAUSE_MS, and before an arrival?  A time of 0 means never. */
static bool
is_outdated(TimestampTz read_at, TimestampTz arrived_at)
{
	return read_at != 0 && read_at <= arrived_at &&
		!cvg_has_passed(read_at, GetCurrentTimestamp(), CVG_TOOL_PAUSE_MS);
}

/* Return when a migration with this key last arrived, or 0 if none is listed. */
static TimestampTz
arrived_at(const CvgTurnState *state, uint64 key)
{
	for (const CvgArrivalTime *a = state->arrived; a < state->arrived + CVG_MAX_ARRIVED; a++)
	{
		if (a->key == key)
			return a->at;
	}
	return 0;
}

/* Return when a migration that conflicts with this claim last arrived, or 0. */
static TimestampTz
rival_arrived_at(const CvgTurnState *state, const CvgTurnClaim *claim)
{
	TimestampTz at = arrived_at(state, KEY_OF(CVG_CLAIM_EXCLUSIVE, claim->name));

	return claim->kind == CVG_CLAIM_USES ? at :
		Max(at, arrived_at(state, KEY_OF(CVG_CLAIM_CHANGES, claim->name)));
}

/* If a read is of a tool's table that has changed since, return the error's detail, or NULL. */
static const char *
describe_outdated_read(const CvgTurnState *state, const TableRead *read)
{
	TimestampTz at = state->unknown_at;

	for (int i = 0; i < CVG_MAX_TOOL_TABLES; i++)
		at = state->tool_tables[i].key == read->relid ? Max(at, state->tool_tables[i].at) : at;
	if (!is_outdated(read->at, at) || !cvg_is_migration_table(read->relid))
		return NULL;
	return psprintf("It has changed table \"%s\" since this session last read it.",
					get_rel_name(read->relid));
}

/* Return the error's detail for a tool's table that changed after the session read it, or NULL. */
static const char *
find_outdated_table(const CvgTurnState *state)
{
	HASH_SEQ_STATUS status;
	const char *why = NULL;
	const TableRead *read;

	if (reads == NULL)
		return NULL;

	/* a session can have read thousands of tables, so usually we look up those that have changed */
	if (state->unknown_at == 0)
	{
		for (int i = 0; why == NULL && i < CVG_MAX_TOOL_TABLES; i++)
		{
			Oid			relid = (Oid) state->tool_tables[i].key;

			read = hash_search(reads, &relid, HASH_FIND, NULL);
			why = read != NULL ? describe_outdated_read(state, read) : NULL;
		}
		return why;
	}
	hash_seq_init(&status, reads);
	while ((read = hash_seq_search(&status)) != NULL)
	{
		if (why == NULL)
			why = describe_outdated_read(state, read);
	}
	return why;
}

/*
 * Apply the three rules at the head of this file.  Returns why the session's reads are outdated, as
 * a sentence, or NULL.  "since" is when the transaction's first query began, or 0.
 */
static const char *
find_outdated_read(const CvgTurnState *state, TimestampTz since, uint64 command, List *claims)
{
	const char *why = find_outdated_table(state);
	TimestampTz read_at = since != 0 ? since : last_read_at != 0 ? last_read_at : MyStartTimestamp;

	if (why != NULL)
		return why;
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

/*
 * Return a palloc'ed CvgTurnState in which only the fields about arrivals are set.  Waits until no
 * migration is in the middle of its commit, when it would be visible but not listed yet.
 */
static CvgTurnState *
copy_arrivals(CvgDb *db)
{
	CvgTurnState *state = palloc_object(CvgTurnState);

	for (;;)
	{
		LWLockAcquire(&db->lock, LW_SHARED);
		memcpy(&state->arriving, &cvg_db_turn(db)->arriving,
			   offsetof(CvgTurnState, extents) - offsetof(CvgTurnState, arriving));
		LWLockRelease(&db->lock);
		if (state->arriving == 0)
			return state;
		(void) cvg_wait_latch(1, CVG_WAIT_MIGRATION);
	}
}

/* Raise the serialization failure.  The session's reads are forgotten, so that it fails once. */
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
	TimestampTz first = queried_in == CVG_MY_LXID() ? queried_at : 0;
	TimestampTz since = first != 0 || decided == CVG_DECIDED_BEFORE ? first : statement;
	const char *why = find_outdated_read(state, since, command, claims);

	pfree(state);
	if (why != NULL)
		report_stale(why);
}

void
cvg_stale_check_table(Oid relid)
{
	CvgTurnState *state = copy_arrivals(cvg_db());
	const TableRead *read = reads != NULL ? hash_search(reads, &relid, HASH_FIND, NULL) : NULL;
	const char *why = read != NULL ? describe_outdated_read(state, read) : NULL;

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

/* Add a key to those that this transaction publishes when it commits. */
static void
note_key(uint64 key)
{
	MemoryContext old = MemoryContextSwitchTo(TopTransactionContext);

	*CVG_PUSH(arrivals, narrivals, max_arrivals) = key;
	cvg_arm(CVG_ON_DDL);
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

/*
 * Store an arrival in a shared array, over the entry with the same key or else the oldest one.  The
 * caller holds CvgDb.lock exclusively.
 */
static void
list_arrival(CvgArrivalTime *list, int size, CvgArrivalTime arrival)
{
	CvgArrivalTime *slot = list;

	for (CvgArrivalTime *a = slot; a < list + size && slot->key != arrival.key; a++)
		slot = a->key == arrival.key || a->at < slot->at ? a : slot;
	*slot = arrival;
}

/* Before a commit: if it applies a migration, make copy_arrivals() wait until that is listed. */
void
cvg_arrivals_before_commit(void)
{
	CvgDb	   *db;

	CVG_ASSERT_ARMED(narrivals > 0);
	if (narrivals == 0)
		return;
	db = cvg_db_find(MyDatabaseId);
	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	cvg_db_turn(db)->arriving++;
	committing = true;
	LWLockRelease(&db->lock);
}

/* Let copy_arrivals() go on, and if this transaction has committed, list its keys as arrived. */
static void
publish_arrivals(bool committed)
{
	CvgDb	   *db = cvg_db_find(MyDatabaseId);
	CvgTurnState *state;

	Assert(narrivals > 0);
	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	state = cvg_db_turn(db);
	state->arriving -= committing;
	committing = false;
	for (int i = 0; committed && i < narrivals; i++)
	{
		CvgArrivalTime	arrival = {arrivals[i], GetCurrentTimestamp()};

		if (arrival.key == 0)
			state->unknown_at = arrival.at;
		else if (arrival.key <= PG_UINT32_MAX)
			list_arrival(state->tool_tables, CVG_MAX_TOOL_TABLES, arrival);
		else if (i < CVG_MAX_ARRIVED / 2)	/* a run of the same steps fails at the first */
			list_arrival(state->arrived, CVG_MAX_ARRIVED, arrival);
	}
	LWLockRelease(&db->lock);
}

/* Publish what this transaction has applied of migrations. */
void
cvg_arrivals_at_end(CvgXactEnd end)
{
	CVG_ASSERT_ARMED(arrivals != NULL);
	if (narrivals > 0)
		publish_arrivals(end == CVG_COMMITTED);
	arrivals = NULL;
	narrivals = max_arrivals = 0;
}
