/*-------------------------------------------------------------------------
 *
 * reinitialize.c
 *	  A branch follows the order to be reinitialized.
 *
 * A person gives the order at an office (node/catalog/orders.h).  The branch then applies no more
 * entries, and its receiver does this:
 *
 * 1. Compare commands with the office, and wait while that has lost any (lost_commands.h).
 * 2. If the office has commands or notes that are new here, run an ordinary resync, and start over.
 * 3. Spool all rows of the subset.  A transfer that is interrupted goes on from its last
 *    checkpoint.
 * 4. In one transaction, replace the terms and the rows, and log what the office lacks (hand_in.c).
 *
 * Before each merge, it stops if the office's rows have come without their states (copied_rows.h).
 *
 * The manager then takes a new replica id (storage/log/fresh_start.h).  Writers wait from step 4
 * until then.  Each step can be repeated after a crash, and none before step 4 removes a user's row
 * that the office lacks.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "core/base/backoff.h"
#include "core/members/group_id.h"
#include "group/branch/copied_rows.h"
#include "group/branch/fates.h"
#include "group/branch/hand_in.h"
#include "group/branch/lost_commands.h"
#include "group/branch/offer.h"
#include "group/branch/reinitialize.h"
#include "group/branch/replace.h"
#include "group/copy/resync_whole.h"
#include "group/members/branch_orders.h"
#include "group/members/membership_calls.h"
#include "node/backend/error_causes.h"
#include "node/backend/json_fields.h"
#include "node/backend/worker_xact.h"
#include "node/catalog/commands.h"
#include "node/catalog/node.h"
#include "node/catalog/orders.h"
#include "node/catalog/replicated.h"
#include "node/catalog/roster.h"
#include "node/guc.h"
#include "node/peer/branch_calls.h"
#include "node/peer/same_group.h"
#include "node/shmem/join_state.h"
#include "node/shmem/member_slots.h"
#include "node/shmem/node_clocks.h"
#include "node/shmem/own_commits.h"
#include "node/shmem/stamps.h"
#include "node/sql/db_settings.h"
#include "node/sql/sql.h"
#include "replication/reports/branch_reports.h"
#include "utils/builtins.h"
#include "utils/memutils.h"

/* A linked branch looks for an order at most this often. */
#define LOOK_MS		200

/* The office's answer, and what follows from it. */
typedef struct Order
{
	char	   *answer;
	bool		is_due;
	CvgCommandMatch commands;
} Order;

/* Does the peer belong to another group? */
static bool
is_of_other_group(const CvgReceiver *r)
{
	return cvg_group_id_verdict(cvg_group_id, cvg_conn_group_id(r->conn), false) ==
		CVG_GROUP_REFUSE;
}

/* Send a membership request, and return the answer. */
static char *
call(const CvgReceiver *r, const char *request)
{
	Assert(r->has_membership);
	return cvg_peer_text(cvg_conn_call(r->conn, "converge.membership", cvg_slice_cstring(request),
									   CVG_SLOW_ANSWER_MS));
}

/* Send the request "branch", with these further keys as JSON, and return the answer. */
static Order
ask(const CvgReceiver *r, const char *more)
{
	CvgStamp	followed;
	char	   *request;
	char	   *ordered;
	Order		order = {0};

	cvg_sql_step_begin();
	followed = cvg_own_order().followed_at;
	request =
		cvg_trusted_text("SELECT jsonb_build_object('followed', $1, 'replica_id', $2,"
						 " 'other_group', $3, 'copied', $4, 'recovers', true) || $5::jsonb",
						 "lsbbs", followed, r->db->replica_id, is_of_other_group(r),
						 !is_of_other_group(r) &&
							 (cvg_peer_get_at(r->db, r->index).verdicts & CVG_VERDICT_COPIED_ROWS),
						 psprintf("{%s}", more));
	request = cvg_membership_request("branch", r->db->node_name, request);
	cvg_sql_step_end();
	order.answer = call(r, request);
	ordered = cvg_json_get(order.answer, "ordered_at");
	order.is_due = ordered != NULL && pg_strtoint64(ordered) > followed;
	return order;
}

/* Ask with the ids of our commands and notes. */
static Order
ask_with_ids(const CvgReceiver *r)
{
	char	   *ids;

	cvg_sql_step_begin();
	ids = cvg_own_command_ids();
	cvg_sql_step_end();
	return ask(r, psprintf("\"commands\": %s", ids));
}

/* Ask, and make our offer if the office is recovering from this branch, or plans to. */
static Order
ask_and_offer(const CvgReceiver *r)
{
	Order		order = ask(r, "");
	char	   *offer;

	if (!cvg_json_is(order.answer, "wants_offer", "true"))
		return order;
	order = ask_with_ids(r);
	cvg_sql_step_begin();
	offer = cvg_offer_make(order.answer);
	cvg_sql_step_end();

	/* our order may follow soon, however long we have been turned away */
	LWLockAcquire(&r->db->lock, LW_EXCLUSIVE);
	r->slot->failures = 0;
	LWLockRelease(&r->db->lock);
	return ask(r, psprintf("\"offer\": %s", offer));
}

/*
 * Ask with our commands, and record at both nodes whether the office has lost any.  ERROR if that
 * keeps us from following an order.
 */
static Order
ask_with_commands(const CvgReceiver *r)
{
	Order		order = ask_with_ids(r);
	bool		has_lost;

	cvg_sql_step_begin();
	order.commands = cvg_match_commands(order.answer);
	has_lost = order.commands.lost != NIL &&
		!(order.is_due && cvg_json_is(order.answer, "ignore_commands", "true"));
	cvg_lost_commands_write(order.commands.lost);
	cvg_sql_step_end();
	cvg_verdicts_set(r->db, r->name, CVG_VERDICT_LOST_COMMANDS, has_lost);
	(void) ask(r, has_lost ? "\"lost\": true" : "\"lost\": false");
	if (has_lost && order.is_due)
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("this branch has run commands that peer \"%s\" lacks", r->name),
				 errdetail("It is not reinitialized until that node has them."),
				 errhint("See converge.check().")));
	return order;
}

/* Take the group id of an office that has replaced ours.  The manager then starts again. */
static void
change_group(const CvgReceiver *r)
{
	CvgResyncRow spool;

	cvg_verdicts_set(r->db, r->name, CVG_VERDICT_COPIED_ROWS, false);
	cvg_sql_step_begin();
	if (cvg_resync_read(r->name, CurrentMemoryContext, &spool))
		cvg_resync_drop(&spool);
	cvg_db_setting_store("converge.group_id", cvg_conn_group_id(r->conn));
	cvg_db_settings_announce();
	cvg_sql_step_end();
	SetConfigOption("converge.group_id", cvg_conn_group_id(r->conn), PGC_SUSET, PGC_S_DATABASE);
}

/* Is this node joining?  Needs a transaction. */
static bool
is_joining(CvgDb *db)
{
	return cvg_own_state() == CVG_NODE_JOINING || cvg_join_state(db) != CVG_JOIN_NONE;
}

bool
cvg_order_is_due(CvgReceiver *r)
{
	bool		is_ahead = (cvg_peer_get_at(r->db, r->index).verdicts & CVG_VERDICT_AHEAD) != 0 &&
		!cvg_member_is_branch(r->db, r->name);
	bool		asks;
	bool		is_due;

	/* a shop that is being turned into a branch may not have heard of that */
	cvg_sql_step_begin();
	asks = (cvg_own_branch() != NULL || is_ahead) && !is_joining(r->db);
	cvg_sql_step_end();
	cvg_other_group_is_checked_later = asks;
	cvg_receiver_open(r);
	cvg_other_group_is_checked_later = false;
	if (!asks)
		return false;
	cvg_conn_prepare(r->conn, "converge.membership", CVG_ANSWER_MS);
	r->has_membership = true;
	is_due = ask_and_offer(r).is_due;

	/* we keep our group id until the office has its terms, so that it checks its rows by those */
	if (is_of_other_group(r) || (is_ahead && !is_due))
		is_due = ask_with_commands(r).is_due;
	if (!is_of_other_group(r))
		return is_due;
	if (!is_due)
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 cvg_errcause(CVG_CAUSE_BRANCH_AHEAD),
				 errmsg("peer \"%s\" belongs to a different group", r->name),
				 errhint("Check its address. If it has replaced the office, see converge.check() "
						 "there.")));
	change_group(r);
	return true;
}

bool
cvg_order_has_arrived(CvgReceiver *r)
{
	static int64 looked_at = 0;
	static int32 origin = 0;
	static int64 last_seq = 0;
	MemoryContext old;
	bool		is_due;

	if (!cvg_standing(r->db)->branch || !cvg_has_passed(looked_at, cvg_boot_clock(), LOOK_MS))
		return false;
	looked_at = cvg_boot_clock();
	old = MemoryContextSwitchTo(r->request_mcxt);
	cvg_sql_step_begin();
	is_due = cvg_branch_has_order(cvg_own_branch()) && !is_joining(r->db);
	cvg_sql_step_end();

	/* a fixed number, since a busy shop always has later entries that the office lacks */
	if (is_due && origin != r->db->origin)
	{
		origin = r->db->origin;
		last_seq = cvg_committed_seq(r->db);
	}

	/* if we have followed it, this tells the office so */
	r->asking = true;
	is_due = is_due && (!r->has_membership ||
						ask(r, psprintf("\"last_seq\": " INT64_FORMAT, last_seq)).is_due);
	r->asking = false;
	MemoryContextSwitchTo(old);
	return is_due;
}

/* Remind the office of our sequence offset, or it might give that to a new node. */
static void
reserve_offset(const CvgReceiver *r)
{
	CvgOwnNumbers own;
	char	   *request;

	cvg_sql_step_begin();
	own = cvg_own_numbers();
	request = cvg_membership_request("reserve", r->db->node_name,
									 psprintf("{\"number\": %d, \"total\": %d, \"stamp\": 1}",
											  own.number, own.total));
	cvg_sql_step_end();
	if (own.number != 0 &&
		!cvg_json_is(call(r, request), "granted", "true"))
		ereport(WARNING,
				(errmsg("peer \"%s\" has not granted sequence offset %d of %d to this branch",
						r->name, own.number, own.total),
				 errdetail("Another node may generate the same ids."),
				 errhint("See converge.check() on that node.")));
}

/* Would a resync leave out one of these commands and notes (ids), because we seem to have it? */
static bool
seems_known(CvgDb *db, List *ids)
{
	CvgSlice	visible = cvg_visible_clock(db);
	CvgSlice	stable = cvg_stable_clock(db);

	foreach_ptr(char, id, ids)
	{
		CvgSlice	origin = cvg_command_dot(id).replica;

		if (cvg_command_stamp(id) <= Max(cvg_vclock_get(visible, origin),
										 cvg_vclock_get(stable, origin)))
			return true;
	}
	return false;
}

/* Make rs->row a copy of all rows: the unfinished one, or a new one. */
static void
prepare_copy(CvgResync *rs)
{
	cvg_sql_step_begin();
	if (!cvg_resync_read(rs->peer, rs->mcxt, &rs->row) || rs->row.reason != CVG_RESYNC_ORDER ||
		!cvg_resync_can_go_on(rs))
	{
		CvgWholeTables whole = {.wanted = cvg_registered_tables()};

		cvg_spool_delete(rs->peer, CVG_SPOOL_ALL);
		cvg_resync_begin(rs, CVG_RESYNC_ORDER);
		rs->row.known = cvg_make_clock(NULL, 0);
		cvg_spool_add(&rs->row, CVG_SPOOL_PREMISES, 0, cvg_slice_cstring(""));
		cvg_whole_name_wanted(&whole);
		cvg_whole_ask(&whole, &rs->row, cvg_stable_clock(rs->db));
	}

	/* even a complete spool needs another snapshot, which is no older than the terms */
	rs->row.stage = CVG_RESYNC_RECEIVING;
	cvg_resync_write(&rs->row);
	cvg_sql_step_end();
}

/*
 * Prepare to merge the complete spool.  ERROR if it has rows that would count twice.  The office
 * learns of that with our next request.
 */
static void
prepare_merge(const CvgReceiver *r, const Order *order)
{
	Oid			relid;
	char	   *table = NULL;

	cvg_sql_step_begin();
	relid = cvg_table_with_copied_rows(r->name, order->answer);
	if (OidIsValid(relid))
		table = cvg_qualified_name(relid);
	else
		cvg_align_commands(&order->commands);
	cvg_sql_step_end();
	cvg_verdicts_set(r->db, r->name, CVG_VERDICT_COPIED_ROWS, table != NULL);
	if (table != NULL)
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 cvg_errcause(CVG_CAUSE_BRANCH_AHEAD),
				 errmsg("peer \"%s\" has rows of table %s that were restored without their row "
						"states", r->name, table),
				 errdetail("Merging them would count the writes of this branch twice, "
						   "or undo them."),
				 errhint("See converge.check() on that node.")));
}

/* Record the rows that a resync with a restored office is about to bring back. */
static void
record_revived(const CvgResync *rs)
{
	CvgJoinStart start;

	cvg_sql_step_begin();
	start = cvg_spool_first_start(rs->peer);
	if (cvg_is_ahead_of(rs->db, &start))
		cvg_record_revived_rows(rs->peer, &(CvgFates) {0});
	cvg_sql_step_end();
}

void
cvg_order_follow(CvgReceiver *r, CvgResync *rs)
{
	Order		order;

	cvg_resync_prepare(rs);
	MemoryContextSwitchTo(rs->mcxt);
	order = ask_with_commands(r);
	if (!order.is_due)
		return;
	reserve_offset(r);
	if (order.commands.missed != NIL || rs->has_spool)
	{
		cvg_resync_receive_now(rs, seems_known(rs->db, order.commands.missed));
		prepare_merge(r, &order);
		record_revived(rs);
		cvg_resync_merge(rs);
		cvg_resync_finish(rs);
		return;
	}
	prepare_copy(rs);
	cvg_worker_activity("reinitializing: receiving");
	cvg_resync_receive(rs, &(CvgLogBounds) {0});
	cvg_worker_activity("reinitializing: merging");
	prepare_merge(r, &order);
	if (cvg_hand_in(rs, order.answer))
		cvg_resync_finish(rs);
}
