/*-------------------------------------------------------------------------
 *
 * send_refresh.c
 *	  Running a user's REFRESH MATERIALIZED VIEW CONCURRENTLY, and sending it to the other nodes.
 *
 * Applications run this command all day, so it waits for no node.  It takes no claims, and no peer
 * is asked whether it could run there: a node that lacks the view passes over it.  It is sent in
 * the name of the view's owner, whom every node with the view has.  If that is a superuser, and the
 * nodes have not consented, it is refused or stays here, like a plain refresh (admin_commands.c).
 *
 * It is sent when it has ended.  Until then the transaction may have written nothing, and so does
 * not hold back this node's horizon.  If it still has no other change at the commit, it is exempt
 * from converge.write_consistency and converge.max_lag (own_steps.c).
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "catalog/namespace.h"
#include "node/catalog/roster.h"
#include "node/shmem/node_clocks.h"
#include "node/sql/sql.h"
#include "schema/run/concurrent_refresh.h"
#include "schema/run/rights.h"
#include "schema/run/session_settings.h"
#include "schema/send/admin_commands.h"
#include "schema/send/issue_command.h"
#include "schema/send/own_steps.h"
#include "schema/send/peer_objects.h"
#include "schema/send/send_as.h"
#include "schema/send/send_call.h"
#include "storage/log/attach.h"
#include "storage/log/xactlog.h"

/* May this transaction have written to a table that a view reads? */
static bool
follows_own_writes(Oid view)
{
	return cvg_xactlog_pending() && OidIsValid(view) &&
		cvg_trusted_sql("SELECT FROM converge_internal.view_sources($1) s, pg_locks l"
						"   JOIN pg_class c ON c.oid = l.relation"
						" WHERE l.pid = pg_backend_pid() AND c.relkind IN ('r', 'p')"
						"   AND l.mode IN ('RowExclusiveLock', 'AccessExclusiveLock')"
						"   AND c.relnamespace <> 'converge'::regnamespace"
						"   AND (s IS NULL OR s = c.relname)", "o", view) > 0;
}

/* Could the other nodes refresh a view only as a superuser, which they do not accept? */
static bool
lacks_consent(const ObjectAddress *view)
{
	return OidIsValid(view->objectId) && superuser_arg(cvg_object_owner(view)) &&
		!cvg_accepts_superusers() && cvg_has_other_nodes();
}

void
cvg_send_concurrent_refresh(CvgUtility *u)
{
	const RefreshMatViewStmt *stmt = castNode(RefreshMatViewStmt, u->statement->utilityStmt);
	CvgSlice	seen = cvg_visible_clock(cvg_db());
	ObjectAddress view = {RelationRelationId, RangeVarGetRelid(stmt->relation, NoLock, true)};
	const char *id;
	bool		after_writes = follows_own_writes(view.objectId);
	int			nest = 0;

	Assert(stmt->concurrent && cvg_sends_commands());

	if (lacks_consent(&view))
		cvg_check_local_refresh(u->statement->utilityStmt);
	cvg_utility_go_on(u);
	if (!cvg_has_other_nodes() || !cvg_takes_writes(cvg_db()))
		return;
	view.objectId = RangeVarGetRelid(stmt->relation, NoLock, false);
	if (lacks_consent(&view))
	{
		cvg_report_local(CVG_NO_CONSENT, cvg_superuser_hint());
		return;
	}

	/* a transaction's first change is refused if the group is too small for its level */
	cvg_pin_setting(&nest, false, "converge.write_consistency", "one");
	id = cvg_send_text(cvg_concurrent_refresh_text(view.objectId, after_writes),
					   cvg_object_owner(&view), CVG_NEW_TABLE_UNSAID);
	AtEOXact_GUC(true, nest);
	cvg_step_add_details(id, &(CvgStepDetails) {.settings = cvg_changed_settings(true)});
	cvg_step_is_concurrent_refresh(seen);
}
