/*-------------------------------------------------------------------------
 *
 * uncaptured.c
 *	  Detecting writes to replicated tables that our triggers do not capture.
 *
 * Our triggers *capture* writes for the change log.  If they do not fire, the write stays on this
 * node, and nothing in the rows shows that.  So our executor hook checks each statement when it
 * begins, and our utility hook each COPY and TRUNCATE: does it write to a table whose capture
 * trigger will not fire?
 *
 * While a change of another node is applied, such a write comes from a user's trigger that fires
 * for replicated changes, and we refuse it.  If we captured it, every node would make that write:
 * there would be N rows where the application expects one, and a counter would count N times.
 * Where two tables' triggers write to one another, changes would travel for ever.  The node where
 * the statement ran has fired its triggers already, and what they wrote is on its way.
 *
 * All other uncaptured writes are recorded in converge.local_writes, in the same transaction, and
 * converge.check() reports them until the table has been compared with a peer.  If the triggers are
 * disabled, the table is also noted in converge.uncaptured, and whoever enables them is warned
 * (schema/ddl/ddl.c).  Under session_replication_role = replica nobody enables anything afterwards,
 * so the session is warned at once, one time per table.
 *
 * A subscription only puts its tables in doubt (node/catalog/doubts.h).  We do not see statements
 * that name a partitioned table while only the triggers of a partition are disabled.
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
#include "node/catalog/doubts.h"
#include "node/catalog/replicated.h"
#include "replication/capture/capture.h"
#include "replication/capture/capture_int.h"
#include "steps.h"
#include "storage/log/xactlog.h"
#include "storage/table/relcache.h"
#include "utils/memutils.h"
#include "utils/rel.h"

/*
 * Are our triggers on a table in their default form, in which they ignore the writes of
 * subscriptions?  The form is marked by an argument of the BEFORE trigger
 * (schema/replicate/own_triggers.c).
 */
bool
cvg_excepts_subscriptions(const TriggerDesc *desc)
{
	const Trigger *stamp = cvg_find_trigger(desc, CVG_TRIGGER_STAMP);

	return stamp != NULL && stamp->tgnargs > 0;
}

/*
 * Must our triggers ignore what this process writes to their table, given that
 * session_replication_role is "replica"?  They must while we apply other nodes' changes, and, if
 * they are in their default form, for a process that acts as a replica: a subscription, one of our
 * workers, or any session without converge.always_capture.  They also must where we have set that
 * role ourselves for writes that are to stay local; we then suspend CVG_UNCAPTURED_CHECK, which
 * turns the check of this file off.
 */
bool
cvg_passes_over_replica(const TriggerDesc *desc)
{
	Assert(SessionReplicationRole == SESSION_REPLICATION_ROLE_REPLICA);
	return cvg_is_applying() || cvg_is_suspended(CVG_UNCAPTURED_CHECK) ||
		(cvg_acts_as_replica() && cvg_excepts_subscriptions(desc));
}

/* Warn that session_replication_role keeps writes to a table local, once per session and table. */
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

/*
 * Handle a write to a relation that will not be captured: refuse it during apply, and otherwise
 * record it.  Does nothing if the table is not replicated, or the check is suspended.
 */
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
	cvg_doubt(info->rootid);

	/* converge.check() reports subscriptions separately, and every node may have the same one */
	if (!cvg_is_subscriber())
		cvg_local_write_record(info->rootid, as_replica);
}

/*
 * Check whether our trigger will capture what a statement writes to a relation with these triggers,
 * and if not, record or refuse the write.
 */
void
cvg_uncaptured_check(Relation rel, const TriggerDesc *triggers)
{
	const Trigger *trigger = cvg_find_trigger(triggers, CVG_TRIGGER_CAPTURE);

	if (trigger != NULL &&
		(cvg_is_applying() || !cvg_trigger_fires(trigger) || cvg_passes_over(triggers)))
		handle_write(rel);
}

/*
 * Record or refuse the write of a row that our trigger has ignored.  The check at the start of the
 * statement misses it if one of the statement's triggers sets session_replication_role.
 */
void
cvg_uncaptured_row(Relation rel)
{
	static TransactionId last_xid = InvalidTransactionId;
	static Oid	last_relid = InvalidOid;

	/* handle only the first of consecutive rows of a table */
	if (cvg_shared == NULL ||
		(last_xid == GetCurrentTransactionId() && last_relid == RelationGetRelid(rel)))
		return;
	last_xid = GetCurrentTransactionId();
	last_relid = RelationGetRelid(rel);
	if (!cvg_is_subscriber())
		handle_write(rel);
	else if (cvg_rel(rel) != NULL)
		cvg_doubt(cvg_rel(rel)->rootid);
}

/*
 * Return the OIDs of the tables that a TRUNCATE has emptied, including partitions, inheritance
 * children and those reached by CASCADE.
 */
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

/* Return the OIDs of the tables that a utility command has written to: by TRUNCATE or COPY FROM. */
static List *
written_tables(const Node *stmt)
{
	if (IsA(stmt, TruncateStmt))
		return truncated_tables((const TruncateStmt *) stmt);
	if (IsA(stmt, CopyStmt) && ((const CopyStmt *) stmt)->is_from)
		return list_make1_oid(RangeVarGetRelid(((const CopyStmt *) stmt)->relation, NoLock, true));
	return NIL;
}

/*
 * Our step in ProcessUtility(): run the command, and then check the tables that it has written to.
 */
void
cvg_uncaptured_utility(CvgUtility *u)
{
	const Node *stmt = u->statement->utilityStmt;
	bool		writes = IsA(stmt, TruncateStmt) || IsA(stmt, CopyStmt);

	/* the rows of a subscription outlast it */
	if ((IsA(stmt, DropSubscriptionStmt) || IsA(stmt, AlterSubscriptionStmt)) && !XactReadOnly)
		cvg_doubt_subscribed();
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
