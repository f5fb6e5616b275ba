/*-------------------------------------------------------------------------
 *
 * statement_claims.c
 *	  Making a transaction a migration, and claiming on all nodes what its statements need.
 *
 * A transaction becomes a migration (turn.h) at its first DDL command that is sent to other nodes,
 * or when it writes to the table in which a migration tool keeps its versions or its lock.  The
 * latter covers a tool's steps that only change rows.  We are called from schema/send, and from the
 * hooks in steps.c.
 *
 * Each relation that a migration locks is held on all nodes, in the same mode.  That has to happen
 * before it is locked here, since the other nodes' last writes to it must be applied first.  A
 * command that is a transaction of its own and leaves the rows alone needs only a brief hold, which
 * makes sure that it can be applied.  A table that a migration only reads is not held; we just wait
 * until what the other nodes have written so far has been applied here.
 *
 * LOCK TABLE before the first command ("locking early") is no sign of a migration, and may block
 * those last writes.  The transaction then fails.  We take the next transaction that locks the
 * table for its second try, and treat it as a migration from its LOCK TABLE on.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "catalog/pg_authid.h"
#include "core/base/backoff.h"
#include "node/backend/replica_role.h"
#include "node/backend/scope.h"
#include "node/catalog/terms.h"
#include "node/catalog/tool_tables.h"
#include "node/guc.h"
#include "node/shmem/turn_state.h"
#include "parser/parse_type.h"
#include "parser/parsetree.h"
#include "schema/notes/object_names.h"
#include "schema/replicate/replicate.h"
#include "schema/run/background.h"
#include "schema/run/outdated_views.h"
#include "schema/run/run_command.h"
#include "schema/send/command_objects.h"
#include "schema/send/own_steps.h"
#include "schema/send/send_call.h"
#include "schema/turns/claim_names.h"
#include "schema/turns/object_claims.h"
#include "schema/turns/stale_reads.h"
#include "schema/turns/statement_claims.h"
#include "schema/turns/statement_locks.h"
#include "schema/turns/tool_lock.h"
#include "schema/turns/turn.h"
#include "steps.h"
#include "storage/log/attach.h"
#include "storage/log/xactlog.h"
#include "storage/merge/crdt_column.h"
#include "storage/table/user_tables.h"
#include "utils/inval.h"
#include "utils/lsyscache.h"

/* For so long after such a failure, LOCK TABLE counts as the start of a migration. */
#define SECOND_TRY_MS	600000

/*
 * The tables that this transaction has locked before it became a migration, and those whose rows
 * it has waited for since.  In TopTransactionContext.
 */
static List *locked_early = NIL;
static List *caught_up = NIL;

/* Is the running command a transaction of its own? */
static bool is_own_transaction = false;

/* Forget the tables of this transaction. */
void
cvg_statement_claims_at_end(CvgXactEnd end)
{
	CVG_ASSERT_ARMED(locked_early != NIL || caught_up != NIL);
	locked_early = caught_up = NIL;
}

/* Add a table to one of this transaction's lists. */
static void
remember_table(List **tables, Oid relid)
{
	MemoryContext old = MemoryContextSwitchTo(TopTransactionContext);

	cvg_arm(CVG_ON_DDL);
	*tables = list_append_unique_oid(*tables, relid);
	MemoryContextSwitchTo(old);
}

/* ----------------------------------------------------------------
 *		Holds
 * ----------------------------------------------------------------
 */

/*
 * Does the current role have the privileges to lock the relation?  Other roles must not be able to
 * stop its users on all nodes.
 */
static bool
may_lock(Oid relid)
{
	return get_rel_name(relid) != NULL &&
		pg_class_aclcheck(relid, GetUserId(), ACL_UPDATE | ACL_DELETE | ACL_TRUNCATE) ==
		ACLCHECK_OK;
}

/*
 * Claim a hold for each strong lock (CvgRelationLock *) that a statement will take.  With
 * may_be_brief, holds that need not protect rows are brief.  Returns true if any claim is new.
 */
static bool
claim_locks(List *locks, bool may_be_brief)
{
	bool		any = false;

	foreach_ptr(CvgRelationLock, lock, locks)
	{
		if (lock->mode >= ShareUpdateExclusiveLock && may_lock(lock->relid))
			any |= cvg_turn_claim_lock(lock->relid, lock->mode, may_be_brief && !lock->guards_rows);
	}
	return any;
}

/* Claim the strongest lock that this transaction has on a relation, if it stops writers. */
static void
claim_own_lock(Oid relid, bool is_brief)
{
	LOCKMODE	mode = AccessExclusiveLock;
	LOCKTAG		tag;

	SET_LOCKTAG_RELATION(tag, MyDatabaseId, relid);
	while (mode >= ShareLock && !cvg_lock_is_mine(&tag, mode))
		mode--;
	if (mode >= ShareLock)
		(void) cvg_turn_claim_lock(relid, mode, is_brief);
}

/*
 * Return the shared slot that remembers a table's last failure after locking early.  Tables may
 * share a slot.  The caller holds CvgDb.lock.
 */
static CvgArrivalTime *
early_lock_slot(CvgDb *db, Oid rootid)
{
	Assert(LWLockHeldByMeInMode(&db->lock, LW_EXCLUSIVE));
	return &cvg_db_turn(db)->locked_early[rootid % CVG_MAX_LOCKED_EARLY];
}

/*
 * Has a migration failed lately because it had locked one of these tables early?  Each failure is
 * reported only once, and then forgotten.
 */
static bool
is_second_try(CvgDb *db, List *locks)
{
	bool		found = false;

	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	foreach_ptr(CvgRelationLock, lock, locks)
	{
		CvgArrivalTime *failure = early_lock_slot(db, lock->relid);

		if (failure->key != lock->relid)
			continue;
		found |= !cvg_has_passed(failure->at, GetCurrentTimestamp(), SECOND_TRY_MS);
		*failure = (CvgArrivalTime) {0};
	}
	LWLockRelease(&db->lock);
	return found;
}

/*
 * Wait for the new claims, if need be; options are CVG_AWAIT_ flags, such as CVG_AWAIT_MIGRATIONS
 * to wait briefly for unrelated migrations too.  If a table that was locked early blocks the other
 * nodes' writes, remember that for the second try, and raise an ERROR.
 */
static void
await_claims(int options)
{
	CvgDb	   *db;

	if (cvg_turn_await_if_needed(options | (locked_early != NIL ? CVG_AWAIT_MAY_FAIL : 0)))
		return;
	db = cvg_db();
	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	foreach_oid(relid, locked_early)
		*early_lock_slot(db, relid) = (CvgArrivalTime) {relid, GetCurrentTimestamp()};
	LWLockRelease(&db->lock);
	ereport(ERROR,
			(errcode(ERRCODE_T_R_SERIALIZATION_FAILURE),
			 errmsg("could not serialize access due to writes on another node"),
			 errdetail("They wait for a table that was locked before the first command of this "
					   "migration."),
			 errhint("Retry the transaction. Its LOCK TABLE will then hold on all nodes.")));
}

/*
 * Make this transaction a migration, and claim the tables that it has locked early.  Returns false
 * if it is a migration already, or cannot be one.
 */
static bool
begin_migration(void)
{
	if (!cvg_turn_begin())
		return false;
	foreach_oid(relid, locked_early)
		claim_own_lock(relid, false);
	return true;
}

/* ----------------------------------------------------------------
 *		Commands
 * ----------------------------------------------------------------
 */

/* Does the name of a new relation say that it is temporary? */
static bool
is_temporary(const RangeVar *name)
{
	return name->relpersistence == RELPERSISTENCE_TEMP ||
		(name->schemaname != NULL && strcmp(name->schemaname, "pg_temp") == 0);
}

bool
cvg_command_is_private(Node *stmt)
{
	bool		named;
	List	   *targets;

	if (IsA(stmt, CreateSchemaStmt) && ((CreateSchemaStmt *) stmt)->if_not_exists &&
		((CreateSchemaStmt *) stmt)->schemaname != NULL)
		return OidIsValid(get_namespace_oid(((CreateSchemaStmt *) stmt)->schemaname, true));
	if (IsA(stmt, CreateStmt) && is_temporary(((CreateStmt *) stmt)->relation))
		return true;
	if (IsA(stmt, CreateTableAsStmt))
		return is_temporary(((CreateTableAsStmt *) stmt)->into->rel);
	if (IsA(stmt, ViewStmt))
		return is_temporary(((ViewStmt *) stmt)->view);
	if (IsA(stmt, CreateSeqStmt))
		return is_temporary(((CreateSeqStmt *) stmt)->sequence);
	if (IsA(stmt, CreateFunctionStmt))
		return strcmp(strVal(linitial(((CreateFunctionStmt *) stmt)->funcname)), "pg_temp") == 0;
	targets = cvg_statement_targets(stmt, &named);
	foreach_ptr(ObjectAddress, target, targets)
	{
		if (!cvg_object_is_private(target))
			return false;
	}
	return targets != NIL || (IsA(stmt, DropStmt) && ((DropStmt *) stmt)->missing_ok);
}

/*
 * Claim what a command needs, as the catalogs are now, and set *claims to the claims on the objects
 * that it names.  Returns true if any claim is new.
 */
static bool
claim_for_command(Node *stmt, List **claims)
{
	List	   *locks = cvg_command_locks(stmt);
	bool		any = !cvg_command_is_concurrent(stmt) && claim_locks(locks, is_own_transaction);

	*claims = cvg_command_claims(stmt, locks);
	foreach_ptr(CvgTurnClaim, claim, *claims)
		any |= cvg_turn_claim(claim->name, claim->kind);
	return any;
}

/* Does a subcommand convert a CRDT column, whose late updates would arrive as deltas? */
static bool
converts_crdt(Oid relid, const AlterTableCmd *cmd)
{
	const ColumnDef *def = castNode(ColumnDef, cmd->def);
	const CvgCrdtOps *ops = cvg_crdt_of_type(get_atttype(relid, get_attnum(relid, cmd->name)));
	Oid			type = LookupTypeNameOid(NULL, def->typeName, true);

	return ops != NULL && OidIsValid(type) &&
		(cvg_crdt_of_type(type) != ops || def->raw_default != NULL);
}

/* Return a node that can write to a table, and for which the migration has not waited; or NULL. */
static const char *
absent_writer(Oid relid)
{
	int			n;
	CvgMemberSlot *members = cvg_members_get(cvg_db(), &n);

	for (const CvgMemberSlot *m = members; m < members + n; m++)
	{
		if (cvg_member_has_data(m) && m->branch != 0 && cvg_branches_write(relid))
			return m->node_name;
	}
	return cvg_steps_passed_over();
}

/*
 * ERROR if an ALTER COLUMN TYPE of a replicated table goes on without a node whose late writes
 * to a CRDT column could not be converted.  They are reported when they arrive, so the user may
 * overrule.
 */
static void
check_absent_writers(Oid relid, const AlterTableCmd *cmd)
{
	const char *absent = absent_writer(relid);

	if (absent != NULL && converts_crdt(relid, cmd))
		ereport(cvg_ddl_level == CVG_LEVEL_ONE ? WARNING : ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("changing the type of column \"%s\" without node \"%s\" can lose updates",
						cmd->name, absent),
				 errdetail("Updates of a CRDT value that arrive later cannot be converted."),
				 errhint("If that node does not write to the column, converge.ddl_consistency = "
						 "\"one\" allows the command.")));
}

/* Call check_absent_writers() for each column that a command converts. */
static void
check_conversions(const AlterTableStmt *stmt)
{
	Oid			table = RangeVarGetRelid(stmt->relation, NoLock, true);

	foreach_node(AlterTableCmd, cmd, OidIsValid(table) ? stmt->cmds : NIL)
	{
		foreach_oid(relid, cmd->subtype == AT_AlterColumnType ? cvg_inheritance_tree(table) : NIL)
		{
			if (get_attnum(relid, cmd->name) > 0 && cvg_registration_find(relid, NULL) &&
				!cvg_table_is_new(relid) && !cvg_steps_add_column(table, cmd->name))
				check_absent_writers(relid, cmd);
		}
	}
}

void
cvg_migration_prepare(Node *stmt, const char *text, bool nested)
{
	bool		is_refresh = IsA(stmt, RefreshMatViewStmt);
	uint64		digest;
	List	   *claims;

	Assert(IsTransactionState());

	/* wait for background commands; one of them may be building an index that is missing */
	if (!cvg_command_is_private(stmt) ||
		(IsA(stmt, DropStmt) && ((DropStmt *) stmt)->removeType == OBJECT_INDEX))
		cvg_background_await(stmt, text, !nested);
	if (cvg_command_is_private(stmt))
		return;
	cvg_tool_lock_claim(CVG_TOOL_RUNS_COMMAND);
	is_own_transaction = !nested && !IsTransactionBlock();
	digest = cvg_command_digest(text);

	/* claim the first command's text, so that two runs of one migration always conflict */
	if (begin_migration())
		(void) cvg_turn_claim((uint32) digest | 1, CVG_CLAIM_CHANGES);
	if (!cvg_has_turn())
		return;

	/* what arrives while we wait may change what the command means */
	(void) claim_for_command(stmt, &claims);
	do
	{
		await_claims(CVG_AWAIT_MIGRATIONS);
		AcceptInvalidationMessages();
	} while (claim_for_command(stmt, &claims));
	if (IsA(stmt, AlterTableStmt))
		check_conversions((AlterTableStmt *) stmt);

	/* ERROR if a migration that has arrived makes what this session has read outdated */
	if (!is_refresh)
		cvg_stale_check(nested ? CVG_DECIDED_NOW : CVG_DECIDED_BEFORE, digest, claims);
	cvg_background_await(stmt, text, false);	/* for what has arrived meanwhile */
}

void
cvg_migration_touched(List *touches)
{
	if (!cvg_has_turn())
		return;
	foreach_ptr(CvgTouch, touch, touches)
	{
		CvgTurnClaim claim = cvg_claim_of_touch(touch);

		(void) cvg_turn_claim(claim.name, claim.kind);
	}

	/* do not wait for these claims; they are verified before the commit */
	cvg_turn_presume();
	foreach_ptr(CvgTouch, touch, touches)
		claim_own_lock(cvg_thing_table(touch->thing), is_own_transaction);
	await_claims(0);
}

/* Is it the table of a migration tool, and does writing it make this transaction a migration? */
static bool
is_shared_table_of_tool(Oid relid)
{
	return cvg_is_migration_table(relid) && cvg_sends_commands() &&
		OidIsValid(cvg_registered_root(relid)) && !cvg_acts_as_replica();
}

/* Return such a table among those of these locks (CvgRelationLock *), or InvalidOid. */
static Oid
locked_table_of_tool(List *locks)
{
	foreach_ptr(CvgRelationLock, lock, locks)
	{
		if (is_shared_table_of_tool(lock->relid) && may_lock(lock->relid))
			return lock->relid;
	}
	return InvalidOid;
}

/*
 * Utility hook step: in a migration, get the holds for a LOCK TABLE or TRUNCATE before it runs.
 * Outside one, remember its tables as locked early.  It begins one if it names a tool's table.
 */
void
cvg_statement_claims_utility(CvgUtility *u)
{
	Node	   *stmt = u->statement->utilityStmt;
	bool		is_lock = IsA(stmt, LockStmt) && ((LockStmt *) stmt)->mode >= ShareLock;
	List	   *locks = (is_lock || IsA(stmt, TruncateStmt)) && cvg_sends_commands() ?
		cvg_command_locks(stmt) : NIL;
	Oid			tools = locked_table_of_tool(locks);
	bool		begins = is_lock && locks != NIL && !cvg_has_turn() &&
		is_second_try(cvg_db(), locks) && begin_migration();

	if (IsA(stmt, TruncateStmt) || (IsA(stmt, CopyStmt) && ((CopyStmt *) stmt)->is_from))
		cvg_tool_lock_claim(OidIsValid(tools) ? CVG_TOOL_RECORDS : CVG_TOOL_WRITES_ROWS);
	if (OidIsValid(tools))
		(void) begin_migration();
	if (cvg_has_turn() && claim_locks(locks, false))
		await_claims(is_lock && ((LockStmt *) stmt)->nowait ? CVG_AWAIT_NOWAIT : 0);
	if (begins)
		cvg_stale_check(CVG_DECIDED_BEFORE, 0, NIL);

	/* after a lock, the tool reads its versions anew */
	if (OidIsValid(tools) && !is_lock)
		cvg_stale_check_table(tools);
	foreach_ptr(CvgRelationLock, lock, cvg_has_turn() ? NIL : locks)
		remember_table(&locked_early, lock->relid);
	cvg_utility_go_on(u);
}

/* Step of a utility statement: if it belongs to a migration, keep it off outdated views. */
void
cvg_outdated_views_utility(CvgUtility *u)
{
	if (cvg_has_turn() || cvg_command_is_foreign())
		cvg_outdated_guard(u);
	else
		cvg_utility_go_on(u);
}

/* ----------------------------------------------------------------
 *		Queries
 * ----------------------------------------------------------------
 */

/* Is it one of our own statements (node/sql/sql.h)? */
static inline bool
is_internal(void)
{
	return GetUserId() == BOOTSTRAP_SUPERUSERID && InLocalUserIdChange();
}

/*
 * Hook after parse analysis: if a statement of a migration writes, first wait for the other nodes'
 * rows of the replicated tables that it reads.  The statement gets its snapshot after this wait,
 * unless the transaction uses a single snapshot.
 */
void
cvg_statement_claims_analyzed(ParseState *pstate, Query *query)
{
	const RangeTblEntry *filled;
	bool		any = false;

	if (likely(!cvg_has_turn()) || is_internal() || !cvg_sends_commands() ||
		!(query->resultRelation > 0 || query->hasModifyingCTE ||
		  (query->utilityStmt != NULL && IsA(query->utilityStmt, CreateTableAsStmt))))
		return;
	filled = query->commandType == CMD_INSERT ? rt_fetch(query->resultRelation, query->rtable) :
												NULL;

	/* skip the target of an INSERT, and tables that are new (they have no claim name) */
	foreach_ptr(RangeTblEntry, entry, cvg_query_relations((Node *) query))
	{
		Oid			rootid = entry->relid >= FirstNormalObjectId ?
			cvg_registered_root(entry->relid) : InvalidOid;

		if (entry == filled || !OidIsValid(rootid) || list_member_oid(caught_up, rootid) ||
			cvg_is_migration_table(rootid) || cvg_claim_name_of_relation(rootid) == 0)
			continue;
		remember_table(&caught_up, rootid);
		any |= !cvg_turn_holds(rootid);
	}
	if (any)
		(void) cvg_turn_await(CVG_AWAIT_ROWS);
}

/* Return the first table that a statement writes. */
static Oid
written_table(const PlannedStmt *stmt)
{
	Assert(stmt->resultRelations != NIL);
	return rt_fetch(linitial_int(stmt->resultRelations), stmt->rtable)->relid;
}

/*
 * Does the statement write to a migration tool's table, and does that make it a migration?  This is
 * asked for every write, so a small cache remembers the tables that belong to no tool.
 */
static bool
writes_table_of_tool(const PlannedStmt *stmt)
{
	static Oid	ordinary[64];
	Oid			relid;

	if (stmt->resultRelations == NIL)
		return false;
	relid = written_table(stmt);
	if (likely(ordinary[relid % lengthof(ordinary)] == relid))
		return false;
	if (cvg_is_migration_table(relid))
		return is_shared_table_of_tool(relid);
	ordinary[relid % lengthof(ordinary)] = relid;
	return false;
}

/* Does the statement write to a replicated table, other than a tool's lock or settings? */
static bool
writes_step_or_record(const PlannedStmt *stmt)
{
	Oid			relid = stmt->resultRelations != NIL ? written_table(stmt) : InvalidOid;

	return OidIsValid(relid) && OidIsValid(cvg_registered_root(relid)) &&
		(!cvg_is_migration_table(relid) || cvg_is_version_table(relid));
}

/* Note what a statement reads, and claim the table of a migration tool that it writes. */
void
cvg_statement_claims_executor_start(CvgExecution *e)
{
	const PlannedStmt *stmt = e->query->plannedstmt;

	if (cvg_replicate_ddl && (e->eflags & EXEC_FLAG_EXPLAIN_ONLY) == 0 && !is_internal())
	{
		if (unlikely(cvg_stale_note_statement(stmt)))
			cvg_tool_lock_find();
		if (unlikely(cvg_tool_lock_is_due) && writes_step_or_record(stmt))
			cvg_tool_lock_claim(cvg_is_version_table(written_table(stmt)) ? CVG_TOOL_RECORDS :
								CVG_TOOL_WRITES_ROWS);
		if (unlikely(writes_table_of_tool(stmt)))
		{
			Oid			relid = written_table(stmt);

			(void) begin_migration();
			if (cvg_turn_claim(cvg_claim_name(get_namespace_name(get_rel_namespace(relid)),
											  get_rel_name(relid)), CVG_CLAIM_CHANGES))
			{
				await_claims(CVG_AWAIT_MIGRATIONS);
				if (stmt->commandType != CMD_UPDATE || cvg_xactlog_pending())
					cvg_stale_check_table(relid);
			}
		}
	}
	cvg_executor_go_on(e);
}

/*
 * Fail a statement that has written rows of a tool's table, if the session's read of that table is
 * outdated.  An UPDATE before any other write is only checked here.  Tools try their lock with one,
 * and expect it to find no row if the lock is taken, as on one server.  After an error they would
 * release the other tool's lock.
 */
void
cvg_statement_claims_executor_finish(CvgExecution *e)
{
	const PlannedStmt *stmt = e->query->plannedstmt;

	CVG_ASSERT_ARMED(cvg_has_turn());
	if (cvg_has_turn() && e->query->estate->es_processed > 0 && !is_internal() &&
		writes_table_of_tool(stmt))
		cvg_stale_check_table(written_table(stmt));
	cvg_executor_go_on(e);
}
