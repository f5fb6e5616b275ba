/*-------------------------------------------------------------------------
 *
 * statement_holds.c
 *	  Which statements make a transaction a migration, and which tables they need held.
 *
 * A transaction takes its turn (turn.h) at its first command that is sent, or when it writes to the
 * table in which a migration tool keeps its versions or its lock.  The latter covers steps that
 * only change rows.
 *
 * A table has to be held before it is locked, since the other nodes' last writes must be applied
 * here.  So in a transaction block any command that stops writers needs a hold: what follows is not
 * known.  So does a query that writes what it has read.  A command on its own needs a hold only if
 * it reads the rows or changes their meaning.
 *
 * LOCK TABLE before the first command is no sign of a migration, and may block those last writes.
 * The transaction then fails, and the next one that locks the table is taken for its second try.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "catalog/index.h"
#include "catalog/namespace.h"
#include "catalog/pg_authid.h"
#include "commands/tablecmds.h"
#include "core/base/backoff.h"
#include "executor/executor.h"
#include "node/guc.h"
#include "node/shmem/turn_state.h"
#include "parser/analyze.h"
#include "parser/parsetree.h"
#include "schema/replicate/replicate.h"
#include "schema/run/background.h"
#include "schema/run/run_command.h"
#include "schema/send/command_objects.h"
#include "schema/send/send_call.h"
#include "schema/turns/held_writers.h"
#include "schema/turns/stale_reads.h"
#include "schema/turns/statement_holds.h"
#include "schema/turns/turn.h"
#include "steps.h"
#include "storage/log/attach.h"
#include "storage/table/user_tables.h"
#include "utils/acl.h"
#include "utils/inval.h"
#include "utils/memutils.h"

/* For so long after such a failure, LOCK TABLE counts as the start of a migration. */
#define SECOND_TRY_MS	600000

/* The tables that this transaction has locked without the turn. */
static List *locked_early = NIL;

/* ----------------------------------------------------------------
 *		Tables
 * ----------------------------------------------------------------
 */

/* Append the replicated table that a relation is part of, if the user could lock it here. */
static List *
add_table(List *rootids, Oid relid)
{
	Oid			rootid = relid >= FirstNormalObjectId ? cvg_registered_root(relid) : InvalidOid;

	if (!OidIsValid(rootid) || get_rel_namespace(rootid) == get_namespace_oid(CVG_SCHEMA, false) ||
		pg_class_aclcheck(relid, GetUserId(), ACL_UPDATE | ACL_DELETE | ACL_TRUNCATE) !=
			ACLCHECK_OK ||
		cvg_table_is_new(rootid))
		return rootids;
	return list_append_unique_oid(rootids, rootid);
}

static List *
add_named(List *rootids, const RangeVar *name)
{
	Oid			relid = name != NULL ? RangeVarGetRelid(name, NoLock, true) : InvalidOid;

	foreach_oid(member, OidIsValid(relid) ? cvg_inheritance_tree(relid) : NIL)
		rootids = add_table(rootids, member);
	return rootids;
}

/* Append the tables that a column, a constraint or a partition names. */
static List *
add_referenced(List *rootids, Node *def)
{
	if (def != NULL && IsA(def, Constraint))
		return add_named(rootids, ((Constraint *) def)->pktable);
	if (def != NULL && IsA(def, PartitionCmd))
		return add_named(rootids, ((PartitionCmd *) def)->name);
	foreach_ptr(Node, constraint,
				def != NULL && IsA(def, ColumnDef) ? ((ColumnDef *) def)->constraints : NIL)
		rootids = add_referenced(rootids, constraint);
	return rootids;
}

static List *
add_read(List *rootids, Query *query)
{
	RangeTblEntry *filled = query->commandType == CMD_INSERT ?
		rt_fetch(query->resultRelation, query->rtable) : NULL;

	foreach_ptr(RangeTblEntry, entry, cvg_query_relations(query))
	{
		if (entry != filled && !cvg_is_migration_table(entry->relid))
			rootids = add_table(rootids, entry->relid);
	}
	return rootids;
}

/* ----------------------------------------------------------------
 *		Commands
 * ----------------------------------------------------------------
 */

/* Can a row from another node lack what the new column demands? */
static bool
column_restricts(const ColumnDef *def)
{
	bool		has_default = false;
	bool		not_null = false;

	foreach_node(Constraint, constraint, def->constraints)
	{
		if (constraint->contype == CONSTR_DEFAULT)
			has_default = true;
		else if (constraint->contype == CONSTR_NOTNULL)
			not_null = true;
		else if (constraint->contype != CONSTR_NULL)
			return true;
	}
	return not_null && !has_default;
}

static bool
reinterprets_rows(const AlterTableCmd *cmd)
{
	switch (cmd->subtype)
	{
		case AT_AddColumn:
			return column_restricts(castNode(ColumnDef, cmd->def));
		case AT_AddConstraint:
		case AT_AlterColumnType:
		case AT_AttachPartition:
		case AT_DetachPartition:
		case AT_DropColumn:
		case AT_DropConstraint: /* it may be the key */
		case AT_SetNotNull:
			return true;
		default:
			return false;
	}
}

static List *
altered_tables(const AlterTableStmt *stmt, bool alone)
{
	List	   *rootids = NIL;
	bool		needed = !alone && AlterTableGetLockLevel(stmt->cmds) >= ShareLock;

	foreach_node(AlterTableCmd, cmd, stmt->cmds)
	{
		needed |= reinterprets_rows(cmd);
		rootids = add_referenced(rootids, cmd->def);
	}
	return needed ? add_named(rootids, stmt->relation) : NIL;
}

/* What goes with a schema or a type is not known before it is dropped. */
static List *
dropped_tables(const DropStmt *stmt, bool alone)
{
	List	   *rootids = NIL;

	if (stmt->removeType == OBJECT_SCHEMA || stmt->removeType == OBJECT_TYPE ||
		stmt->removeType == OBJECT_DOMAIN || stmt->removeType == OBJECT_EXTENSION)
		return stmt->behavior == DROP_CASCADE ? list_make1_oid(InvalidOid) : NIL;
	foreach_ptr(List, names, stmt->objects)
	{
		if (stmt->removeType == OBJECT_TABLE)
			rootids = add_named(rootids, makeRangeVarFromNameList(names));
		else if (stmt->removeType == OBJECT_INDEX && !alone)
			rootids = add_table(rootids, IndexGetRelation(
				RangeVarGetRelid(makeRangeVarFromNameList(names), NoLock, true), true));
		else if (!alone && (stmt->removeType == OBJECT_TRIGGER || stmt->removeType == OBJECT_RULE ||
							stmt->removeType == OBJECT_POLICY) && list_length(names) > 1)
			rootids = add_named(rootids, makeRangeVarFromNameList(
				list_truncate(list_copy(names), list_length(names) - 1)));
	}
	return rootids;
}

/* The tables that a command locks against writers, though it leaves their rows alone. */
static List *
locked_tables(Node *stmt)
{
	List	   *rootids = NIL;

	switch (nodeTag(stmt))
	{
		case T_AlterObjectSchemaStmt:
			return add_named(NIL, ((AlterObjectSchemaStmt *) stmt)->relation);
		case T_AlterPolicyStmt:
			return add_named(NIL, ((AlterPolicyStmt *) stmt)->table);
		case T_CreatePolicyStmt:
			return add_named(NIL, ((CreatePolicyStmt *) stmt)->table);
		case T_CreateTrigStmt:
			return add_named(NIL, ((CreateTrigStmt *) stmt)->relation);
		case T_RenameStmt:
			return add_named(NIL, ((RenameStmt *) stmt)->relation);
		case T_RuleStmt:
			return add_named(NIL, ((RuleStmt *) stmt)->relation);
		case T_CreateStmt:
			foreach_ptr(Node, element, ((CreateStmt *) stmt)->tableElts)
				rootids = add_referenced(rootids, element);
			return ((CreateStmt *) stmt)->partbound == NULL ? rootids :
				add_named(rootids, linitial(((CreateStmt *) stmt)->inhRelations));
		default:
			return NIL;
	}
}

/* The tables that a command needs held.  alone: it is the whole transaction. */
static List *
tables_to_hold(Node *stmt, bool alone)
{
	if (cvg_command_is_concurrent(stmt))
		return NIL;
	if (IsA(stmt, AlterTableStmt))
		return altered_tables((AlterTableStmt *) stmt, alone);
	if (IsA(stmt, DropStmt))
		return dropped_tables((DropStmt *) stmt, alone);
	if (IsA(stmt, IndexStmt))
		return alone && !((IndexStmt *) stmt)->unique ? NIL :
			add_named(NIL, ((IndexStmt *) stmt)->relation);
	if (IsA(stmt, AlterDomainStmt))
		return strchr("CO", ((AlterDomainStmt *) stmt)->subtype) ? list_make1_oid(InvalidOid) : NIL;
	return alone ? NIL : locked_tables(stmt);
}

static bool
is_temporary(const RangeVar *name)
{
	return name->relpersistence == RELPERSISTENCE_TEMP ||
		(name->schemaname != NULL && strcmp(name->schemaname, "pg_temp") == 0);
}

/*
 * Is it the kind of command that applications run all day, and that changes no shared definition?
 */
static bool
is_everyday(Node *stmt)
{
	bool		named;
	List	   *targets;

	if (IsA(stmt, RefreshMatViewStmt))
		return true;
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

/* ----------------------------------------------------------------
 *		Tables that are locked before the first command
 * ----------------------------------------------------------------
 */

static void
forget_locked(void *arg)
{
	locked_early = NIL;
}

static void
note_locked(List *rootids)
{
	MemoryContext old = MemoryContextSwitchTo(TopTransactionContext);

	if (locked_early == NIL)
	{
		MemoryContextCallback *callback = palloc0_object(MemoryContextCallback);

		callback->func = forget_locked;
		MemoryContextRegisterResetCallback(TopTransactionContext, callback);
	}
	locked_early = list_concat_unique_oid(locked_early, rootids);
	MemoryContextSwitchTo(old);
}

static CvgArrived *
place_of(CvgDb *db, Oid rootid)
{
	return &cvg_db_turn(db)->locked_early[rootid % CVG_MAX_LOCKED_EARLY];
}

static bool
is_second_try(CvgDb *db, List *rootids)
{
	bool		found = false;

	LWLockAcquire(&db->lock, LW_SHARED);
	foreach_oid(rootid, rootids)
		found |= place_of(db, rootid)->key == rootid &&
			!cvg_has_passed(place_of(db, rootid)->at, GetCurrentTimestamp(), SECOND_TRY_MS);
	LWLockRelease(&db->lock);
	return found;
}

static void
hold_tables(List *rootids)
{
	CvgDb	   *db;

	if (cvg_turn_hold(rootids, locked_early != NIL))
		return;
	db = cvg_db();
	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	foreach_oid(rootid, locked_early)
		*place_of(db, rootid) = (CvgArrived) {rootid, GetCurrentTimestamp()};
	LWLockRelease(&db->lock);
	ereport(ERROR,
			(errcode(ERRCODE_T_R_SERIALIZATION_FAILURE),
			 errmsg("could not serialize access due to writes on another node"),
			 errdetail("They wait for a table that was locked before the first command of this "
					   "migration."),
			 errhint("Retry the transaction. Its LOCK TABLE will then hold on all nodes.")));
}

/* ----------------------------------------------------------------
 *		Hooks
 * ----------------------------------------------------------------
 */

static void
take_turn(CvgDecided decided, const char *text)
{
	if (cvg_turn_take())
		cvg_stale_check(decided, text != NULL ? cvg_command_digest(text) : 0);
}

void
cvg_migration_prepare(Node *stmt, const char *text, bool nested)
{
	/* an index that is missing may be on its way */
	if (!is_everyday(stmt) ||
		(IsA(stmt, DropStmt) && ((DropStmt *) stmt)->removeType == OBJECT_INDEX))
		cvg_background_await(stmt, text, !nested);
	if (is_everyday(stmt))
		return;
	take_turn(nested ? CVG_DECIDED_NOW : CVG_DECIDED_BEFORE, text);
	AcceptInvalidationMessages();
	cvg_background_await(stmt, text, false);	/* for what has arrived meanwhile */
	if (cvg_has_turn())
		hold_tables(tables_to_hold(stmt, !nested && !IsTransactionBlock()));
}

/* The utility step, for LOCK TABLE and TRUNCATE. */
void
cvg_statement_holds_utility(CvgUtility *u)
{
	Node	   *stmt = u->statement->utilityStmt;
	bool		locks = IsA(stmt, LockStmt) && ((LockStmt *) stmt)->mode >= ShareLock;
	List	   *rootids = NIL;

	if ((locks || (IsA(stmt, TruncateStmt) && cvg_has_turn())) && cvg_sends_commands())
	{
		foreach_node(RangeVar, table,
					 locks ? ((LockStmt *) stmt)->relations : ((TruncateStmt *) stmt)->relations)
			rootids = add_named(rootids, table);
	}
	if (rootids != NIL && !cvg_has_turn() && is_second_try(cvg_db(), rootids))
		take_turn(CVG_DECIDED_BEFORE, NULL);
	if (rootids != NIL && cvg_has_turn())
		hold_tables(rootids);
	else if (rootids != NIL)
		note_locked(rootids);
	cvg_utility_go_on(u);
}

/* Is it one of our own statements (node/catalog/sql.h)? */
static inline bool
is_internal(void)
{
	return GetUserId() == BOOTSTRAP_SUPERUSERID && InLocalUserIdChange();
}

/*
 * In a migration, have other nodes hold the tables that a writing statement names.  It gets the
 * snapshot that it runs with after this, unless the transaction has only one.
 */
void
cvg_statement_holds_analyzed(ParseState *pstate, Query *query)
{
	if (likely(!cvg_has_turn()) || is_internal() || !cvg_sends_commands())
		return;
	if (query->resultRelation > 0 || query->hasModifyingCTE)
		hold_tables(add_read(NIL, query));
	else if (query->utilityStmt != NULL && IsA(query->utilityStmt, CreateTableAsStmt))
		hold_tables(
			add_read(NIL, castNode(Query, ((CreateTableAsStmt *) query->utilityStmt)->query)));
}

/* Every statement that writes asks this, so the tables that are none are remembered. */
static bool
writes_table_of_tool(const PlannedStmt *stmt)
{
	static Oid	ordinary[64];
	Oid			relid;

	if (stmt->resultRelations == NIL)
		return false;
	relid = rt_fetch(linitial_int(stmt->resultRelations), stmt->rtable)->relid;
	if (likely(ordinary[relid % lengthof(ordinary)] == relid))
		return false;
	if (cvg_is_migration_table(relid))
		return cvg_sends_commands() && OidIsValid(cvg_registered_root(relid)) &&
			SessionReplicationRole != SESSION_REPLICATION_ROLE_REPLICA;
	ordinary[relid % lengthof(ordinary)] = relid;
	return false;
}

/* Note what a statement reads, and take the turn if it writes a migration tool's table. */
void
cvg_statement_holds_executor_start(CvgExecution *e)
{
	if (cvg_replicate_ddl && (e->eflags & EXEC_FLAG_EXPLAIN_ONLY) == 0 && !is_internal())
	{
		cvg_stale_note_statement(e->query->plannedstmt);
		if (unlikely(writes_table_of_tool(e->query->plannedstmt)))
			take_turn(CVG_DECIDED_NOW, NULL);
	}
	cvg_executor_go_on(e);
}
