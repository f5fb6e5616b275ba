/*-------------------------------------------------------------------------
 *
 * protect.c
 *	  Refusing commands that would damage our tables, or the keys of replicated tables.
 *
 * Event triggers check most DDL after it has run, and roll it back if need be (ddl.c).  This step
 * of the utility hook handles the commands that cannot be rolled back, or fire no event trigger.
 *
 * DROP INDEX CONCURRENTLY commits an index as dead before any trigger fires, so we refuse it up
 * front for the key of a replicated table.  We also refuse any DROP INDEX on our own tables.
 *
 * The tables that hold this node's change log are in commit order (storage/log/ownlog.c) and must
 * stay so.  VACUUM FULL and a rewriting ALTER TABLE copy a table with a scan that may start in the
 * middle, to join another scan, so we turn synchronized scans off for them.  CLUSTER would sort the
 * rows by something else, and is refused.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/tableam.h"
#include "access/xact.h"
#include "catalog/index.h"
#include "catalog/namespace.h"
#include "commands/extension.h"
#include "nodes/parsenodes.h"
#include "steps.h"
#include "storage/lmgr.h"
#include "storage/table/user_tables.h"

/*
 * ERROR if the index with this qualified name belongs to one of our own tables, or is the key of a
 * replicated table and the event trigger could not prevent its drop.
 */
static void
check_drop_index(List *names, bool concurrent)
{
	Oid			indexid = RangeVarGetRelid(makeRangeVarFromNameList(names), NoLock, true);
	Oid			relid = IndexGetRelation(indexid, true);
	CvgRegistration reg;

	if (!OidIsValid(relid) || !cvg_class_ownercheck(relid, GetUserId()))
		return;					/* the server will report that */
	if (cvg_index_is_own(relid, indexid))
		ereport(ERROR,
				(errcode(ERRCODE_DEPENDENT_OBJECTS_STILL_EXIST),
				 errmsg("cannot drop index \"%s\" because extension pg_converge requires it",
						get_rel_name(indexid))));

	/* the command's own lock; after this, nobody can make the index a key */
	if (concurrent)
		LockRelationOid(relid, ShareUpdateExclusiveLock);

	/*
	 * The event trigger refuses an ordinary drop of the key afterwards, but knows the key only by
	 * its recorded OID, which is outdated after REINDEX CONCURRENTLY.
	 */
	if (cvg_registration_find(relid, &reg) && reg.key_index == indexid &&
		(concurrent || !OidIsValid(cvg_registration_by_key(indexid))))
		cvg_refuse_change(relid, "Replication requires the index that identifies its rows.");
}

/* ERROR if the table, which may be NULL, is one of the tables of this node's change log. */
static void
check_cluster(RangeVar *table)
{
	Oid			relid;

	if (table == NULL || !cvg_extension_exists())
		return;
	relid = RangeVarGetRelid(table, NoLock, true);
	if (OidIsValid(relid) && cvg_table_is_own_log(relid))
		ereport(ERROR,
				(errcode(ERRCODE_FEATURE_NOT_SUPPORTED),
				 errmsg("cannot cluster table \"%s\"", get_rel_name(relid)),
				 errdetail("The rows of this table must stay in commit order."),
				 errhint("Use VACUUM FULL, which preserves the order.")));
}

/* ERROR if a statement must not run.  Otherwise return whether it may rewrite a table. */
static bool
check_statement(Node *stmt)
{
	RangeVar   *table;

	if (IsA(stmt, DropStmt) && ((DropStmt *) stmt)->removeType == OBJECT_INDEX &&
		!creating_extension && cvg_extension_exists())
	{
		foreach_ptr(List, names, ((DropStmt *) stmt)->objects)
			check_drop_index(names, ((DropStmt *) stmt)->concurrent);
	}
	else if (cvg_is_cluster(stmt, &table))
	{
		check_cluster(table);
		return true;
	}
	else if (IsA(stmt, AlterTableStmt))
	{
		foreach_node(AlterTableCmd, cmd, ((AlterTableStmt *) stmt)->cmds)
		{
			if (cmd->subtype == AT_ClusterOn)
				check_cluster(((AlterTableStmt *) stmt)->relation);
		}
		return true;
	}
	else if (IsA(stmt, VacuumStmt))
	{
		foreach_node(DefElem, option, ((VacuumStmt *) stmt)->options)
		{
			if (strcmp(option->defname, "full") == 0)
				return true;
		}
	}
	return false;
}

/*
 * Refuse a harmful statement, or run it, without synchronized scans if it may rewrite a table.  A
 * utility hook step.
 */
void
cvg_protect_utility(CvgUtility *u)
{
	bool		synchronized = synchronize_seqscans;

	if (!IsTransactionState() || !check_statement(u->statement->utilityStmt))
	{
		cvg_utility_go_on(u);
		return;
	}

	/* not SET LOCAL: VACUUM has several transactions */
	synchronize_seqscans = false;
	PG_TRY();
	{
		cvg_utility_go_on(u);
	}
	PG_FINALLY();
	{
		synchronize_seqscans = synchronized;
	}
	PG_END_TRY();
}
