/*-------------------------------------------------------------------------
 *
 * subscriptions.c
 *	  Deciding whether the rows of a new subscription are passed on to the other nodes.
 *
 * They are, unless another node subscribes to the same table: then each would write every row.  So
 * when a subscription gets a replicated table, we ask the peers, and have its rows captured
 * (schema/replicate/own_triggers.c) if none of them subscribes.  The command is refused if a peer
 * already passes such rows on, or if some node cannot be asked.
 *
 * Nothing is decided for a table for which the user has called converge.capture_subscriptions(),
 * nor for one that a subscription of this node already writes to.  A subscription that keeps its
 * rows on this node does the same with its further tables.
 *
 * A subscription that could not work is refused (schema/replicate/subscribers.c).
 *
 * If the subscription comes first, cvg_pass_on_subscriptions() decides when its table is
 * replicated.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "commands/defrem.h"
#include "commands/subscriptioncmds.h"
#include "node/catalog/replicated.h"
#include "node/catalog/terms.h"
#include "node/sql/sql.h"
#include "schema/ddl/ddl.h"
#include "schema/replicate/subscribers.h"
#include "schema/send/peer_objects.h"
#include "storage/log/identity.h"
#include "utils/builtins.h"
#include "utils/lsyscache.h"

/* The tables in $1 that this transaction has subscribed to, and that are to be decided. */
static const char tables_query[] =
"WITH written AS (SELECT srsubid, tgrelid AS relid, age(l.xmin) <= 0 AS is_new, tgnargs, tgenabled"
"   FROM pg_subscription_rel l JOIN pg_trigger ON tgname = '~~converge_stamp'"
"     AND tgrelid = coalesce(pg_partition_root(srrelid)::oid, srrelid) AND tgrelid = ANY ($1)),"
" kept AS (SELECT * FROM written WHERE NOT is_new AND (tgnargs > 0 OR tgenabled <> 'A'))"
" SELECT DISTINCT relid FROM written WHERE is_new AND (tgnargs = 1 OR tgenabled <> 'A')"
"   AND srsubid NOT IN (SELECT srsubid FROM kept) AND relid NOT IN (SELECT relid FROM kept)"
" ORDER BY 1";

/* Drop the replication slot that a CREATE SUBSCRIPTION has made, since no rollback does that. */
static void
drop_new_slot(Node *stmt)
{
	DropSubscriptionStmt *drop = makeNode(DropSubscriptionStmt);

	if (!IsA(stmt, CreateSubscriptionStmt))
		return;
	foreach_node(DefElem, option, ((CreateSubscriptionStmt *) stmt)->options)
	{
		if (strcmp(option->defname, "create_slot") == 0 && !defGetBoolean(option))
			return;
	}
	drop->subname = ((CreateSubscriptionStmt *) stmt)->subname;
	DropSubscription(drop, true);
}

/* Refuse a statement that subscribes to a table, for the reason in "detail". */
pg_noreturn static void
refuse(Node *stmt, Oid relid, const char *detail)
{
	char	   *name = quote_literal_cstr(cvg_qualified_name(relid));

	drop_new_slot(stmt);
	ereport(ERROR,
			(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
			 errmsg("cannot subscribe to replicated table \"%s\"", get_rel_name(relid)),
			 errdetail("%s", detail),
			 errhint("If no other node subscribes to the same rows, first call "
					 "converge.capture_subscriptions(%s). If every node is to have its own "
					 "subscription, first call converge.capture_subscriptions(%s, false) on each.",
					 name, name)));
}

/* Return the peers' answers (CvgSought *) about these tables (rows of tables_query). */
static List *
ask_peers(List *tables, CvgAbility ability)
{
	List	   *sought = NIL;

	foreach_ptr(CvgColumnText, row, tables)
	{
		CvgSought  *table = palloc_object(CvgSought);

		*table = (CvgSought) {{RelationRelationId, atooid(row[0])}, ability};
		sought = lappend(sought, table);
	}
	cvg_peers_seek(sought);
	return sought;
}

/* Have the rows of the statement's new tables passed on, unless another node subscribes too. */
static void
decide_capture(Node *stmt)
{
	List	   *tables = cvg_trusted_rows(tables_query, "O", cvg_registered_tables());

	foreach_ptr(CvgSought, table, ask_peers(tables, CVG_CAN_FIND_UNCAPTURED))
	{
		if (table->missing_on != NULL)
			refuse(stmt, table->address.objectId,
				   psprintf("Node \"%s\" subscribes to it, and passes the rows on to this node.",
							table->missing_on));
	}
	foreach_ptr(CvgSought, table, ask_peers(tables, CVG_CAN_FIND_UNSUBSCRIBED))
	{
		if (table->missing_on != NULL)
			continue;
		if (table->unknown_on != NULL)
			refuse(stmt, table->address.objectId,
				   psprintf("Node \"%s\" could not say whether it subscribes to it too.",
							table->unknown_on));
		(void) cvg_trusted_sql("SELECT converge.capture_subscriptions($1)", "o",
							   table->address.objectId);
	}
}

/*
 * Return the replicated tables (OIDs) for which a statement may have made its subscription unfit.
 * Other statements must be allowed, since they may be the way out.
 */
static List *
affected_tables(Node *stmt, const char *name)
{
	List	   *relids = NIL;
	bool		all = false;

	if (IsA(stmt, AlterSubscriptionStmt))
	{
		foreach_node(DefElem, option, ((AlterSubscriptionStmt *) stmt)->options)
			all |= strcmp(option->defname, "two_phase") == 0 && defGetBoolean(option);
	}
	foreach_ptr(CvgColumnText, row,
				cvg_trusted_rows("SELECT coalesce(pg_partition_root(srrelid)::oid, srrelid)"
								 " FROM pg_subscription_rel l JOIN pg_subscription s"
								 "   ON s.oid = srsubid AND subname = $1"
								 " WHERE $2 OR age(l.xmin) = 0", "sb", name, all))
		relids = lappend_oid(relids, atooid(row[0]));
	return relids;
}

void
cvg_subscription_changed(Node *stmt)
{
	const char *name = IsA(stmt, CreateSubscriptionStmt) ?
		((CreateSubscriptionStmt *) stmt)->subname :
		IsA(stmt, AlterSubscriptionStmt) ? ((AlterSubscriptionStmt *) stmt)->subname :
										   NULL;

	if (!cvg_has_own_name() || name == NULL)
		return;
	if (cvg_own_branch() == NULL)
		decide_capture(stmt);
	foreach_ptr(CvgUnfitSubscription, unfit,
				cvg_unfit_subscriptions(affected_tables(stmt, name), CVG_SUBSCRIBED_AS_THEY_ARE,
										name))
	{
		drop_new_slot(stmt);
		cvg_refuse_subscription(unfit);
	}
}
