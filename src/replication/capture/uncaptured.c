/*-------------------------------------------------------------------------
 *
 * uncaptured.c
 *	  Writes to replicated tables that our triggers do not see.
 *
 * They stay on this node, and nothing in the rows tells them from others.  So
 * each statement is looked at when it begins: is it about to write to a table
 * whose capture trigger will not fire?
 *
 * While a change of another node is applied, that is a trigger of the user
 * which fires for such changes, and it is refused.  Captured, its writes would
 * come from every node: N rows where the application expects one, a counter that
 * counts N times, and, where the tables' triggers write to one another, changes
 * that travel for ever.  The node where the statement ran has fired its triggers,
 * and what they wrote is on its way.
 *
 * All others are recorded in converge.local_writes, in the same transaction, and
 * converge.check() reports them until the table has been compared.  Where the
 * triggers are disabled the table is also noted in converge.uncaptured, and whoever
 * enables them is warned (schema/ddl/ddl.c).  Under session_replication_role =
 * replica nobody enables anything afterwards: the session is warned at once, one
 * time per table.
 *
 * Not seen: rows that a subscription of the server writes, and statements that
 * name a partitioned table while the triggers of a partition only are disabled.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/relation.h"
#include "access/xact.h"
#include "catalog/heap.h"
#include "catalog/namespace.h"
#include "catalog/pg_inherits.h"
#include "node/backend/replica_role.h"
#include "node/backend/scope.h"
#include "node/catalog/comparisons.h"
#include "node/catalog/replicated.h"
#include "replication/capture/capture.h"
#include "replication/capture/capture_int.h"
#include "steps.h"
#include "storage/log/xactlog.h"
#include "storage/table/relcache.h"
#include "utils/memutils.h"
#include "utils/rel.h"

bool
cvg_excepts_subscriptions(const TriggerDesc *desc)
{
	const Trigger *stamp = cvg_find_trigger(desc, CVG_TRIGGER_STAMP);

	return stamp != NULL && stamp->tgnargs > 0;
}

/* We take that role ourselves for writes that are meant to stay here, and suspend the check. */
bool
cvg_passes_over_replica(const TriggerDesc *desc)
{
	return cvg_is_applying() || cvg_is_suspended(CVG_UNCAPTURED_CHECK) ||
		(cvg_acts_as_replica() && cvg_excepts_subscriptions(desc));
}

/* Warn that session_replication_role keeps writes local, unless this session has been told. */
static void
warn_once(Relation rel)
{
	static List *warned = NIL;
	MemoryContext old;

	if (list_member_oid(warned, RelationGetRelid(rel)))
		return;
	old = MemoryContextSwitchTo(TopMemoryContext);
	warned = lappend_oid(warned, RelationGetRelid(rel));
	MemoryContextSwitchTo(old);
	ereport(WARNING,
			(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
			 errmsg("changes to table \"%s\" are not replicated",
					RelationGetRelationName(rel)),
			 errdetail("They are not captured while session_replication_role is \"replica\"."),
			 cvg_acts_as_replica() ?
			 errhint("To replicate such changes, set converge.always_capture.") :
			 errhint("See converge.check().")));
}

/* Refuse or record a write to a relation that will not be captured. */
static void
handle_write(Relation rel)
{
	CvgRel	   *info = cvg_rel(rel);
	bool		as_replica = SessionReplicationRole == SESSION_REPLICATION_ROLE_REPLICA;

	if (info == NULL || cvg_is_suspended(CVG_UNCAPTURED_CHECK))
		return;
	if (cvg_is_applying())
		ereport(ERROR,
				(errcode(ERRCODE_FEATURE_NOT_SUPPORTED),
				 errmsg("cannot write to replicated table \"%s\" while applying a change from "
						"another node",
						RelationGetRelationName(rel)),
				 errdetail("Changes that a trigger makes during apply would not be replicated."),
				 errhint("Use ALTER TABLE ... ENABLE TRIGGER without ALWAYS or REPLICA. "
						 "The trigger then fires only on the origin node, "
						 "and its changes are replicated.")));
	if (as_replica)
		warn_once(rel);
	else
		cvg_uncaptured_note(info->rootid);

	/* a subscription has a finding of its own, and every node may be subscribed */
	if (!cvg_is_subscriber())
		cvg_local_write_record(info->rootid, as_replica);
}

void
cvg_uncaptured_check(Relation rel, const TriggerDesc *triggers)
{
	const Trigger *trigger = cvg_find_trigger(triggers, CVG_TRIGGER_CAPTURE);

	if (trigger != NULL &&
		(cvg_is_applying() || !cvg_trigger_fires(trigger) || cvg_passes_over(triggers)))
		handle_write(rel);
}

/* The check at the start of a statement misses a role that is set by one of its own triggers. */
void
cvg_uncaptured_row(Relation rel)
{
	static TransactionId last_xid = InvalidTransactionId;
	static Oid	last_relid = InvalidOid;

	if (cvg_shared == NULL || cvg_is_subscriber() ||
		(last_xid == GetCurrentTransactionId() && last_relid == RelationGetRelid(rel)))
		return;
	last_xid = GetCurrentTransactionId();
	last_relid = RelationGetRelid(rel);
	handle_write(rel);
}

/* Returns the tables that a TRUNCATE has emptied, with partitions, children and CASCADE. */
static List *
truncated_tables(const TruncateStmt *stmt)
{
	List	   *tables = NIL;
	List	   *more;

	foreach_node(RangeVar, name, stmt->relations)
	{
		Oid			relid = RangeVarGetRelid(name, NoLock, true);

		if (OidIsValid(relid))
			tables = list_concat(tables, name->inh ? find_all_inheritors(relid, NoLock, NULL) :
								 list_make1_oid(relid));
	}
	while (stmt->behavior == DROP_CASCADE && (more = heap_truncate_find_FKs(tables)) != NIL)
		tables = list_concat(tables, more);
	return tables;
}

/* Returns the tables that a command has written to without the executor. */
static List *
written_tables(const Node *stmt)
{
	if (IsA(stmt, TruncateStmt))
		return truncated_tables((const TruncateStmt *) stmt);
	if (IsA(stmt, CopyStmt) && ((const CopyStmt *) stmt)->is_from)
		return list_make1_oid(RangeVarGetRelid(((const CopyStmt *) stmt)->relation, NoLock, true));
	return NIL;
}

void
cvg_uncaptured_utility(CvgUtility *u)
{
	const Node *stmt = u->statement->utilityStmt;
	bool		writes = IsA(stmt, TruncateStmt) || IsA(stmt, CopyStmt);

	cvg_utility_go_on(u);

	/* other commands may have ended the transaction, and freed their statement with it */
	foreach_oid(relid, writes ? written_tables(stmt) : NIL)
	{
		Relation	rel = OidIsValid(relid) ? try_relation_open(relid, AccessShareLock) : NULL;

		if (rel == NULL)
			continue;
		cvg_uncaptured_check(rel, rel->trigdesc);
		relation_close(rel, NoLock);
	}
}
