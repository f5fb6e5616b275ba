/*-------------------------------------------------------------------------
 *
 * unfinished_detach.c
 *	  Commands that meet a partition whose DETACH CONCURRENTLY has begun here, but not ended.
 *
 * From its first commit on, the server hides such a *leaving* partition from queries and commands
 * that name the parent.  It stays so until FINALIZE if the command is interrupted, and the other
 * nodes hear of the DETACH only at its end (schema/send/send_detach.c).  Until then it therefore
 * remains a partition for replication: its writes are those of the partitioned table
 * (node/catalog/replicated.h), and it takes those of other nodes (replication/apply/rowstore.c).
 *
 * That needs the partition to be defined as its parent is.  A command such as ADD COLUMN would pass
 * it over here, and change it on the other nodes.  So it is refused, here and on each node that
 * can ask us.  If one arrives all the same, we undo the DETACH before it runs.  That is the last
 * resort, because the server then waits for all older snapshots, and replication with it.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "commands/defrem.h"
#include "commands/extension.h"
#include "node/backend/scope.h"
#include "node/catalog/replicated.h"
#include "node/sql/sql.h"
#include "node/sql/try_catch.h"
#include "schema/ddl/ddl.h"
#include "schema/run/background.h"
#include "schema/run/run_command.h"
#include "schema/send/command_objects.h"
#include "schema/send/peer_objects.h"
#include "schema/send/send_command.h"
#include "schema/send/send_detach.h"
#include "steps.h"
#include "storage/loss/orphan_keys.h"
#include "storage/table/user_tables.h"
#include "utils/snapmgr.h"

/* Does a subcommand of ALTER TABLE go wrong beside a leaving partition of its table? */
static bool
subcommand_needs_partitions(const AlterTableCmd *cmd)
{
	switch (cmd->subtype)
	{
		case AT_AttachPartition:
			return castNode(PartitionCmd, cmd->def)->bound != NULL &&
				castNode(PartitionCmd, cmd->def)->bound->is_default;
		case AT_ChangeOwner:
		case AT_DetachPartition:
		case AT_DetachPartitionFinalize:
		case AT_DisableRowSecurity:
		case AT_EnableRowSecurity:
		case AT_ForceRowSecurity:
		case AT_NoForceRowSecurity:
		case AT_ReplicaIdentity:
		case AT_ResetOptions:
		case AT_SetOptions:
		case AT_SetTableSpace:
			return false;
		default:
			return true;
	}
}

/*
 * Return the table that a statement names, if the statement also changes its partitions; or NULL.
 * A default partition counts too, since the other nodes could not detach concurrently beside it.
 */
static RangeVar *
table_with_partitions(Node *stmt)
{
	switch (nodeTag(stmt))
	{
		case T_AlterTableStmt:
			foreach_node(AlterTableCmd, cmd, ((AlterTableStmt *) stmt)->cmds)
			{
				if (subcommand_needs_partitions(cmd))
					return ((AlterTableStmt *) stmt)->relation;
			}
			return NULL;
		case T_CreateStmt:
			return ((CreateStmt *) stmt)->partbound != NULL &&
				((CreateStmt *) stmt)->partbound->is_default ?
				linitial(((CreateStmt *) stmt)->inhRelations) : NULL;
		case T_CreateTrigStmt:
			return ((CreateTrigStmt *) stmt)->row ? ((CreateTrigStmt *) stmt)->relation : NULL;
		case T_IndexStmt:
			return ((IndexStmt *) stmt)->relation;
		case T_RenameStmt:
			return ((RenameStmt *) stmt)->renameType != OBJECT_TABLE &&
				((RenameStmt *) stmt)->renameType != OBJECT_POLICY ?
				((RenameStmt *) stmt)->relation : NULL;
		default:
			return NULL;
	}
}

/* Return the OID of a table if it is partitioned, replicated and the current user's. */
static Oid
own_partitioned_table(const RangeVar *name)
{
	Oid			relid = name != NULL ? RangeVarGetRelid(name, NoLock, true) : InvalidOid;

	return OidIsValid(relid) && get_rel_relkind(relid) == RELKIND_PARTITIONED_TABLE &&
		!creating_extension && cvg_extension_exists() &&
		OidIsValid(cvg_registered_root(relid)) &&
		cvg_class_ownercheck(relid, GetUserId()) ? relid : InvalidOid;
}

/*
 * Make a leaving partition an ordinary one again, on this node only.  The server has no command for
 * that, so we finish the DETACH, and attach the table while its CHECK spares that a scan.
 */
static void
undo_detach(Oid parent, Oid partition)
{
	const CvgLeftCheck *check = cvg_left_check(partition);
	int			nest = cvg_codec_enter();
	char	   *bound = cvg_trusted_text("SELECT pg_get_expr(relpartbound, oid) FROM pg_class"
										 " WHERE oid = $1", "o", partition);
	CvgEffects *effects = cvg_effects_record(NULL);

	/* after an error, whoever records the effects restores the destination */
	cvg_run_command("ALTER TABLE %s DETACH PARTITION %s FINALIZE", cvg_qualified_name(parent),
					cvg_qualified_name(partition));
	cvg_run_command("ALTER TABLE %s ATTACH PARTITION %s %s", cvg_qualified_name(parent),
					cvg_qualified_name(partition), bound);
	if (check != NULL)
		cvg_run_command("ALTER TABLE %s DROP CONSTRAINT %s", cvg_qualified_name(partition),
						check->name);
	(void) cvg_effects_record(effects);
	cvg_codec_leave(nest);
	cvg_invalidate_tree(parent);
	CommandCounterIncrement();
	ereport(LOG,
			(errmsg("undid the unfinished DETACH of partition \"%s\" for a command of another node",
					get_rel_name(partition))));
}

/* Return a peer that lacks an ability for a table, if the statement is to be sent; or NULL. */
static const char *
peer_that_cannot(CvgAbility ability, Oid relid)
{
	return cvg_outgoing != NULL && !cvg_command_is_received() && !cvg_table_is_new(relid) ?
		cvg_peers_can(ability, &(ObjectAddress) {RelationRelationId, relid})->missing_on : NULL;
}

/* ERROR if "node" is not NULL, and thus names a peer with a leaving partition of this table. */
static void
refuse_for_peer(Oid parent, const char *node)
{
	if (node != NULL)
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("a partition of table \"%s\" has an incomplete detach on node \"%s\"",
						get_rel_name(parent), node),
				 errdetail("The command could not run on that node as it does here."),
				 errhint("Let that command end. If it was interrupted, run the FINALIZE that "
						 "converge.check() prints on that node.")));
}

/* Before a statement that changes the partitions of a table, deal with one that is leaving it. */
static void
before_change(Oid parent)
{
	Oid			partition = cvg_leaving_partition(parent);
	const CvgPendingCommand *pending;

	if (!OidIsValid(partition))
	{
		if (get_rel_relkind(parent) == RELKIND_PARTITIONED_TABLE)
			refuse_for_peer(parent, peer_that_cannot(CVG_CAN_FIND_PARTITIONS, parent));
		return;
	}
	if (!cvg_command_is_received())
		cvg_check_none_leaving(parent);

	/* if the DETACH is another node's, it is about to end */
	if ((pending = cvg_pending_detach(parent)) != NULL)
		cvg_background_report(pending);
	undo_detach(parent, partition);
}

/*
 * ERROR if a peer would have to undo its unfinished DETACH for this one.  It need not for a
 * concurrent DETACH of the same partition, which finishes its own.
 */
static void
check_peers_can_detach(Oid parent, Oid partition, bool concurrent)
{
	const char *node = peer_that_cannot(CVG_CAN_FIND_PARTITIONS, parent);
	const char *with_same = node != NULL ? peer_that_cannot(CVG_CAN_FIND_ATTACHED, partition) :
		NULL;

	refuse_for_peer(parent, !concurrent ? with_same : with_same == NULL ? node : NULL);
}

/* Before a statement that detaches a partition of a table, deal with one that is leaving it. */
static void
before_detach(Oid parent, Oid partition, const AlterTableCmd *cmd)
{
	Oid			leaving = cvg_leaving_partition(parent);

	if (cmd->subtype == AT_DetachPartition)
	{
		/* the server would refuse the same partition, and another one with CONCURRENTLY */
		if (cvg_command_is_received() && OidIsValid(leaving) &&
			(leaving == partition || castNode(PartitionCmd, cmd->def)->concurrent))
			undo_detach(parent, leaving);
		else
			check_peers_can_detach(parent, partition, castNode(PartitionCmd, cmd->def)->concurrent);
	}
	else if (leaving == partition)
	{
		/* the server does this too, but with a lock on the partition, which holds up replication */
		WaitForOlderSnapshots(GetActiveSnapshot()->xmin, false);
	}
	else if (list_member_oid(cvg_ancestors(partition), parent))
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("cannot complete detaching partition \"%s\"", get_rel_name(partition)),
				 errdetail("There is no pending concurrent detach on this node."),
				 errhint("If it was begun on another node, or a migration has undone it, "
						 "use DETACH PARTITION ... CONCURRENTLY again.")));
}

/* Return the tree of tables that a statement attaches to a replicated one, or detaches; or NIL. */
static List *
moved_tree(Node *stmt)
{
	const AlterTableStmt *alter = (AlterTableStmt *) stmt;
	Oid			moved = IsA(stmt, AlterTableStmt) && alter->cmds != NIL ?
		cvg_partition_named(linitial(alter->cmds)) : InvalidOid;

	return OidIsValid(moved) && OidIsValid(own_partitioned_table(alter->relation)) ?
		cvg_table_tree(moved, NoLock) : NIL;
}

/* The argument and result of find_referring_row(). */
typedef struct Referring
{
	const CvgOrphanKey *key;
	Oid			partition;
	bool		exists;
} Referring;

/* Find out whether a row refers to one of the partition.  A CvgAttemptFn. */
static void
find_referring_row(void *arg)
{
	Referring  *r = arg;
	CvgAsOwner	outer;
	Portal		portal;

	PushActiveSnapshot(GetLatestSnapshot());
	portal = cvg_orphan_cursor(r->key,
							   psprintf("SELECT FROM %s c WHERE EXISTS (SELECT FROM %s p WHERE %s)",
										cvg_own_rows(r->key->table), cvg_own_rows(r->partition),
										r->key->matches), 0, NULL, NULL, &outer);
	SPI_cursor_fetch(portal, true, 1);
	r->exists = SPI_processed > 0;
	cvg_orphan_cursor_close(portal, &outer);
	PopActiveSnapshot();
}

/*
 * ERROR if rows refer to a partition that has just been detached concurrently.  The server checks
 * that only at the start.  But other nodes have seen the partition since, and would refuse.
 */
static void
check_unreferenced(Oid parent, Oid partition)
{
	CommandCounterIncrement();
	foreach_ptr(CvgOrphanKey, key, cvg_orphan_keys(InvalidOid))
	{
		Referring	referring = {key, partition};

		if (!list_member_oid(cvg_with_ancestors(parent), key->parent))
			continue;

		/* if the owner of the referring table may not read the partition, we cannot tell */
		cvg_rethrow_if_canceled(cvg_attempt_undone(find_referring_row, &referring));
		if (referring.exists)
			ereport(ERROR,
					(errcode(ERRCODE_FOREIGN_KEY_VIOLATION),
					 errmsg("removing partition \"%s\" violates foreign key constraint \"%s\"",
							get_rel_name(partition), key->name),
					 errdetail("Another node has written rows of table \"%s\" that refer to it.",
							   get_rel_name(key->table)),
					 errhint("Change or delete those rows, and use DETACH PARTITION ... "
							 "FINALIZE.")));
	}
}

/* Run a statement, after preparing for leaving partitions in its way.  A utility hook step. */
void
cvg_unfinished_detach_utility(CvgUtility *u)
{
	Node	   *stmt = u->statement->utilityStmt;
	Oid			detached = cvg_detached_by(stmt);
	Oid			table = own_partitioned_table(OidIsValid(detached) ?
											  ((AlterTableStmt *) stmt)->relation :
											  table_with_partitions(stmt));
	bool		ends_detach = OidIsValid(table) && OidIsValid(detached) &&
		cvg_concurrent_detach(stmt) != NULL && cvg_outgoing != NULL &&
		cvg_outgoing->keeps_partition;

	if (OidIsValid(table) && OidIsValid(detached))
		before_detach(table, detached, linitial(((AlterTableStmt *) stmt)->cmds));
	else if (OidIsValid(table))
	{
		/* a default partition concerns only its own parent */
		foreach_oid(member, IsA(stmt, CreateStmt) ? list_make1_oid(table) :
					cvg_table_tree(table, NoLock))
			before_change(member);
	}
	foreach_oid(member, moved_tree(stmt))
		before_change(member);
	cvg_utility_go_on(u);
	if (ends_detach)
		check_unreferenced(table, detached);
}
