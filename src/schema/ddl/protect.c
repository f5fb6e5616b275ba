/*-------------------------------------------------------------------------
 *
 * protect.c
 *	  Refusing commands that would damage our tables, or the keys of replicated ones.
 *
 * Event triggers check most DDL after it has run, and roll it back if need be (ddl.c).  This file
 * has what cannot be rolled back, or fires no event trigger.
 *
 * DROP INDEX CONCURRENTLY commits the index as dead before any trigger fires.  So we refuse it up
 * front for the key of a replicated table.  We also refuse any DROP INDEX on our own tables.
 *
 * The tables of our own log are in commit order (ownlog.c) and must stay so.  VACUUM FULL and a
 * rewriting ALTER TABLE copy a table with a scan that may start in the middle, to join another
 * scan, so we turn synchronized scans off for them.  CLUSTER would sort the rows by something else,
 * and is refused.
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
	 * an ordinary drop is verified afterwards, but only that of the recorded key, which lags behind
	 * REINDEX CONCURRENTLY
	 */
	if ((concurrent || !OidIsValid(cvg_registration_by_key(indexid))) &&
		cvg_registration_find(relid, &reg) && reg.key_index == indexid)
		cvg_refuse_change(relid, "Replication requires the index that identifies its rows.");
}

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

/* Refuse what must not run.  Returns whether the command may copy a table row by row. */
static bool
check(Node *stmt)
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

void
cvg_guard_utility(CvgUtility *u)
{
	bool		synchronized = synchronize_seqscans;

	if (!IsTransactionState() || !check(u->statement->utilityStmt))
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
