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
 * Where the triggers are disabled the table is noted in converge.uncaptured, in
 * the same transaction, and whoever enables them is warned (schema/ddl/ddl.c).  Under
 * session_replication_role = replica nobody enables anything afterwards: the
 * session is warned at once, one time per table.
 *
 * Not seen: rows that a subscription of the server writes, and statements that
 * name a partitioned table while the triggers of a partition only are disabled.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/relation.h"
#include "catalog/namespace.h"
#include "node/backend/scope.h"
#include "node/catalog/replicated.h"
#include "replication/capture/capture.h"
#include "replication/capture/capture_int.h"
#include "steps.h"
#include "storage/log/xactlog.h"
#include "storage/table/relcache.h"
#include "utils/memutils.h"
#include "utils/rel.h"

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
			 errdetail("Its pg_converge triggers do not fire while session_replication_role is "
					   "\"replica\".")));
}

static void
handle_write(Relation rel)
{
	CvgRel	   *info = cvg_rel(rel);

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
	if (SessionReplicationRole == SESSION_REPLICATION_ROLE_REPLICA)
		warn_once(rel);
	else
		cvg_uncaptured_note(info->rootid);
}

void
cvg_uncaptured_check(Relation rel, const TriggerDesc *triggers)
{
	const Trigger *trigger = cvg_find_trigger(triggers, CVG_TRIGGER_CAPTURE);

	if (trigger != NULL && (cvg_is_applying() || !cvg_trigger_fires(trigger)))
		handle_write(rel);
}

/* Tables that a command writes to without the executor. */
static List *
written_tables(const Node *stmt)
{
	List	   *names = NIL;
	List	   *tables = NIL;

	if (IsA(stmt, TruncateStmt))
		names = ((const TruncateStmt *) stmt)->relations;
	else if (IsA(stmt, CopyStmt) && ((const CopyStmt *) stmt)->is_from)
		names = list_make1(((const CopyStmt *) stmt)->relation);
	foreach_node(RangeVar, name, names)
		tables = lappend_oid(tables, RangeVarGetRelid(name, NoLock, true));
	return tables;
}

void
cvg_uncaptured_utility(CvgUtility *u)
{
	List	   *tables = written_tables(u->statement->utilityStmt);

	cvg_utility_go_on(u);
	foreach_oid(relid, tables)
	{
		Relation	rel = OidIsValid(relid) ? try_relation_open(relid, AccessShareLock) : NULL;

		if (rel == NULL)
			continue;
		cvg_uncaptured_check(rel, rel->trigdesc);
		relation_close(rel, NoLock);
	}
}
