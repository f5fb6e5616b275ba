/*-------------------------------------------------------------------------
 *
 * maintenance.c
 *	  Replicating the changes that maintenance commands make to the state of an index.
 *
 * A CREATE INDEX CONCURRENTLY that fails is not sent to the other nodes, and leaves an invalid
 * index here.  Whatever rebuilds that index makes it valid: REINDEX, VACUUM FULL, CLUSTER,
 * TRUNCATE, REFRESH, or an ALTER TABLE that rewrites the table.  The other nodes then have to build
 * it.  Also, CLUSTER ... USING marks its index for later runs, which a dump shows.
 *
 * Our utility hook lists ("watches") such indexes before the statement, and sends a command for
 * each in the transaction that changes it.  A statement may have many transactions, and fail in a
 * later one.  Indexes are identified by name, since REINDEX CONCURRENTLY replaces them.  Nothing
 * here makes the statement fail.
 *
 * A command from another node must not rebuild such an index.  The issuer does not have it, so the
 * rows may well violate it, which would fail the command here; and if they do not, only this node
 * would enforce it.  So in that case we drop the invalid index, and say so in the log.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/htup_details.h"
#include "access/xact.h"
#include "catalog/catalog.h"
#include "catalog/dependency.h"
#include "node/backend/replica_role.h"
#include "node/backend/scope.h"
#include "node/catalog/commands.h"
#include "node/sql/sql.h"
#include "schema/run/rights.h"
#include "schema/send/command_objects.h"
#include "schema/send/send_as.h"
#include "schema/send/send_call.h"
#include "steps.h"
#include "storage/lmgr.h"
#include "storage/table/user_tables.h"
#include "utils/builtins.h"
#include "utils/fmgroids.h"
#include "utils/snapmgr.h"
#include "utils/syscache.h"

/* The change of an index that we wait for; IS_SENT once there is none left. */
typedef enum Change
{
	BECOMES_VALID,
	BECOMES_CLUSTERED,
	IS_SENT
} Change;

/* An index that the running statement may change. */
typedef struct WatchedIndex
{
	Oid			schema;
	char	   *name;
	Change		awaited;
} WatchedIndex;

/* The indexes (WatchedIndex *) that the running statement may change. */
static List *watched = NIL;

/* ----------------------------------------------------------------
 *		Before the statement
 * ----------------------------------------------------------------
 */

/*
 * Append a WatchedIndex to a list, unless the index is partitioned, temporary, ours, or on a TOAST
 * table.
 */
static List *
add_index(List *indexes, Oid index, Change awaited)
{
	WatchedIndex *item = palloc_object(WatchedIndex);

	*item = (WatchedIndex) {get_rel_namespace(index), get_rel_name(index), awaited};
	if (get_rel_relkind(index) != RELKIND_INDEX || item->name == NULL ||
		IsToastNamespace(item->schema) ||
		cvg_object_is_private(&(ObjectAddress) {RelationRelationId, index}))
		return indexes;
	return lappend(indexes, item);
}

/* Appends the invalid indexes of a table, or of all tables if it is InvalidOid.  Locks none. */
static List *
add_invalid(List *indexes, Oid table)
{
	Relation	rel = table_open(IndexRelationId, AccessShareLock);
	ScanKeyData key;
	SysScanDesc scan;
	HeapTuple	tuple;

	ScanKeyInit(&key, Anum_pg_index_indrelid, BTEqualStrategyNumber, F_OIDEQ, table);
	scan = systable_beginscan(rel, IndexIndrelidIndexId, OidIsValid(table), NULL,
							  OidIsValid(table) ? 1 : 0, &key);
	while (HeapTupleIsValid(tuple = systable_getnext(scan)))
	{
		Form_pg_index form = (Form_pg_index) GETSTRUCT(tuple);

		if (!form->indisvalid)
			indexes = add_index(indexes, form->indexrelid, BECOMES_VALID);
	}
	systable_endscan(scan);
	table_close(rel, AccessShareLock);
	return indexes;
}

/* Append the invalid indexes of a table and of its partitions or children. */
static List *
add_invalid_of_tree(List *indexes, const RangeVar *name)
{
	Oid			root = RangeVarGetRelid(name, NoLock, true);

	foreach_oid(table, OidIsValid(root) ? find_all_inheritors(root, NoLock, NULL) : NIL)
		indexes = add_invalid(indexes, table);
	return indexes;
}

/* Append the index that CLUSTER ... USING names, unless it is marked for clustering already. */
static List *
add_clustered(List *indexes, const RangeVar *table, const char *name)
{
	Oid			schema = get_rel_namespace(RangeVarGetRelid(table, NoLock, true));
	Oid			index = get_relname_relid(name, schema);

	return get_rel_relkind(index) == RELKIND_INDEX && !get_index_isclustered(index) ?
		add_index(indexes, index, BECOMES_CLUSTERED) : indexes;
}

/* Is it a VACUUM with the option FULL? */
static bool
is_vacuum_full(Node *stmt)
{
	foreach_node(DefElem, option, IsA(stmt, VacuumStmt) ? ((VacuumStmt *) stmt)->options : NIL)
	{
		if (strcmp(option->defname, "full") == 0)
			return true;
	}
	return false;
}

/* Returns the indexes that a statement may change. */
static List *
indexes_to_watch(Node *stmt)
{
	List	   *indexes = NIL;
	RangeVar   *table = NULL;

	if (IsA(stmt, AlterTableStmt))
		return add_invalid_of_tree(NIL, ((AlterTableStmt *) stmt)->relation);
	if (IsA(stmt, RefreshMatViewStmt))
		return add_invalid_of_tree(NIL, ((RefreshMatViewStmt *) stmt)->relation);
	if (IsA(stmt, TruncateStmt) && ((TruncateStmt *) stmt)->behavior == DROP_RESTRICT)
	{
		foreach_node(RangeVar, name, ((TruncateStmt *) stmt)->relations)
			indexes = add_invalid_of_tree(indexes, name);
	}
	else if (IsA(stmt, TruncateStmt) || IsA(stmt, ReindexStmt) || is_vacuum_full(stmt) ||
			 cvg_is_cluster(stmt, &table))
		indexes = add_invalid(NIL, InvalidOid);
	if (table != NULL && cvg_cluster_index(stmt) != NULL)
		indexes = add_clustered(indexes, table, cvg_cluster_index(stmt));
	return indexes;
}

/* ----------------------------------------------------------------
 *		Afterwards
 * ----------------------------------------------------------------
 */

/*
 * Has the index changed as awaited, in this transaction?  It may also have become valid because
 * another session has finished building it, and that session sends it.
 */
static bool
has_changed(Oid index, Change awaited)
{
	HeapTuple	tuple = SearchSysCache1(INDEXRELID, ObjectIdGetDatum(index));
	Form_pg_index form;
	bool		changed;

	if (!HeapTupleIsValid(tuple))
		return false;
	form = (Form_pg_index) GETSTRUCT(tuple);
	changed = (awaited == BECOMES_VALID ? form->indisvalid : form->indisclustered) &&
		TransactionIdIsCurrentTransactionId(HeapTupleHeaderGetXmin(tuple->t_data));
	ReleaseSysCache(tuple);
	return changed;
}

/*
 * Return a CREATE INDEX CONCURRENTLY for an index.  It says IF NOT EXISTS, because the other nodes
 * still have the index if it became invalid here by a DROP INDEX CONCURRENTLY that did not finish.
 */
static char *
create_text(Oid index)
{
	int			nest = cvg_codec_enter();
	char	   *plain = TextDatumGetCString(DirectFunctionCall1(pg_get_indexdef, index));
	const char *name = strstr(plain, "INDEX ") + strlen("INDEX ");

	cvg_codec_leave(nest);
	return psprintf("%.*sCONCURRENTLY IF NOT EXISTS %s", (int) (name - plain), plain, name);
}

/* Send a command of the index's owner that makes the same change.  Gives a NOTICE if that fails. */
static void
send_change(Oid index, Change change)
{
	ObjectAddress address = {RelationRelationId, index};
	Oid			owner = cvg_object_owner(&address);
	CvgUnsent  *unsent;

	Assert(change != IS_SENT);
	if (change == BECOMES_VALID)
		unsent = cvg_send_as(owner, create_text(index), list_make1(&address));
	else
		unsent = cvg_send_as(owner, psprintf("ALTER TABLE %s CLUSTER ON %s",
											 cvg_qualified_name(IndexGetRelation(index, false)),
											 quote_identifier(get_rel_name(index))), NIL);
	if (unsent != NULL && cvg_has_other_nodes())
		ereport(NOTICE,
				(change == BECOMES_VALID ?
				 errmsg("index \"%s\" has become valid on this node only", get_rel_name(index)) :
				 errmsg("index \"%s\" is marked for clustering on this node only",
						get_rel_name(index)),
				 errdetail("%s", unsent->why)));
}

/*
 * Send a command for each watched index that this transaction has changed.  Called before each
 * commit, and at the end of the statement.
 */
void
cvg_maintenance_before_commit(void)
{
	CVG_ASSERT_ARMED(watched != NIL);
	if (watched == NIL || !TransactionIdIsValid(GetTopTransactionIdIfAny()))
		return;
	CommandCounterIncrement();
	foreach_ptr(WatchedIndex, item, watched)
	{
		Oid			index = get_relname_relid(item->name, item->schema);

		if (item->awaited == IS_SENT || !has_changed(index, item->awaited))
			continue;
		PushActiveSnapshot(GetTransactionSnapshot());
		send_change(index, item->awaited);
		PopActiveSnapshot();
		item->awaited = IS_SENT;
	}
}

/* ----------------------------------------------------------------
 *		Commands from other nodes
 * ----------------------------------------------------------------
 */

/* Does an action of ALTER TABLE usually rebuild indexes?  The server decides only as it runs. */
static bool
action_rebuilds(const AlterTableCmd *cmd)
{
	foreach_node(Constraint, constraint,
				 cmd->subtype == AT_AddColumn ? castNode(ColumnDef, cmd->def)->constraints : NIL)
	{
		if (constraint->contype == CONSTR_GENERATED || constraint->contype == CONSTR_IDENTITY)
			return true;
	}
	return cmd->subtype == AT_AlterColumnType || cmd->subtype == AT_SetAccessMethod ||
		cmd->subtype == AT_SetLogged || cmd->subtype == AT_SetUnLogged ||
		cvg_sets_expression(cmd);
}

/* Is a statement likely to rebuild the indexes of its table? */
static bool
statement_rebuilds(Node *stmt)
{
	if (!IsA(stmt, AlterTableStmt))
		return true;
	foreach_node(AlterTableCmd, cmd, ((AlterTableStmt *) stmt)->cmds)
	{
		if (action_rebuilds(cmd))
			return true;
	}
	return false;
}

/*
 * Drop a watched index that only this node has.  With if_rebuilt, it is dropped if this transaction
 * has made it valid; otherwise, if it is still invalid.  Does nothing unless the current role owns
 * the table.
 */
static void
drop_local_index(const WatchedIndex *item, bool if_rebuilt)
{
	Oid			index = get_relname_relid(item->name, item->schema);
	Oid			table = IndexGetRelation(index, true);

	if (!OidIsValid(table) || !cvg_class_ownercheck(table, GetUserId()))
		return;

	/* this waits for a session that is still building the index */
	LockRelationOid(table, if_rebuilt ? AccessShareLock : AccessExclusiveLock);

	/* a "common" index is one that all nodes have */
	if (get_rel_relkind(index) != RELKIND_INDEX || get_rel_relispartition(index) ||
		(if_rebuilt ? !has_changed(index, BECOMES_VALID) : get_index_isvalid(index)) ||
		cvg_common_object_exists(RelationRelationId, index))
		return;
	performDeletion(&(ObjectAddress) {RelationRelationId, index}, DROP_RESTRICT,
					PERFORM_DELETION_INTERNAL);
	CommandCounterIncrement();
	ereport(LOG,
			(errmsg("dropped invalid index \"%s\" because a replicated command rebuilds its table",
					item->name),
			 errhint("Create the index again to have it on all nodes.")));
}

/* Run a command from another node, and keep it from making this node's invalid indexes valid. */
static void
run_received(CvgUtility *u)
{
	Node	   *stmt = u->statement->utilityStmt;
	List	   *indexes = NIL;

	if ((IsA(stmt, AlterTableStmt) && !cvg_command_is_concurrent(stmt)) ||
		IsA(stmt, RefreshMatViewStmt))
		indexes = indexes_to_watch(stmt);
	foreach_ptr(WatchedIndex, item, statement_rebuilds(stmt) ? indexes : NIL)
		drop_local_index(item, false);
	cvg_utility_go_on(u);

	/* the guess above may have missed a rebuild */
	if (indexes != NIL)
		CommandCounterIncrement();
	foreach_ptr(WatchedIndex, item, indexes)
		drop_local_index(item, true);
}

/*
 * The utility step: run a statement, and send the changes of indexes that it makes.  The list of
 * indexes survives a statement that commits, since that runs in the memory context of its portal.
 */
void
cvg_maintenance_utility(CvgUtility *u)
{
	List	   *outer = watched;
	List	   *volatile indexes = NIL;

	/* another node's command, other than the DDL with which we maintain its tables */
	if (u->context != PROCESS_UTILITY_SUBCOMMAND && cvg_command_is_foreign() &&
		!cvg_is_suspended(CVG_DDL_TRACKING))
	{
		run_received(u);
		return;
	}

	if (u->context != PROCESS_UTILITY_SUBCOMMAND && cvg_sends_commands() && !cvg_acts_as_replica())
		indexes = indexes_to_watch(u->statement->utilityStmt);
	if (indexes == NIL)
	{
		cvg_utility_go_on(u);
		return;
	}
	watched = indexes;
	cvg_arm_lastingly(CVG_ON_DDL);
	PG_TRY();
	{
		cvg_utility_go_on(u);
		cvg_maintenance_before_commit();
	}
	PG_FINALLY();
	{
		watched = outer;
		if (watched == NIL)
			cvg_disarm(CVG_ON_DDL);
	}
	PG_END_TRY();
}
