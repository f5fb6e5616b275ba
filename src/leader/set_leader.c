/*-------------------------------------------------------------------------
 *
 * set_leader.c
 *	  The SQL functions that tell and change who leads.
 *
 * converge.set_leader() commits, and then waits for the new leader, so a background worker carries
 * it out (group/setup/runner.c).  That finds the node which serves, and has it switch over.  If
 * none does, it fails, or with "force" takes the lead.  leader.h describes the exported functions.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xlog.h"
#include "core/base/backoff.h"
#include "group/setup/setup.h"
#include "leader/leader.h"
#include "node/backend/json_fields.h"
#include "node/backend/result_rows.h"
#include "node/catalog/versions.h"
#include "node/guc.h"
#include "node/shmem/latency_stats.h"
#include "node/sql/sql.h"
#include "node/sql/try_catch.h"
#include "replication/reports/db_state.h"
#include "storage/log/attach.h"
#include "utils/builtins.h"
#include "utils/json.h"

#define SEARCH_MS	3000		/* for a node that serves, after the last change of the leader */
#define NEWS_MS		2000		/* for the new leader's report */
#define ORDER_MS	600000		/* for the answer to an order; a dead line is noticed earlier */
#define LOOK_MS		10

/* ----------------------------------------------------------------
 *		Carrying out an order
 * ----------------------------------------------------------------
 */

char *
cvg_lead_order_encode(const CvgLeadOrder *order)
{
	StringInfoData json;

	initStringInfo(&json);
	escape_json(&json, order->successor);
	return psprintf("{\"successor\": %s, \"force\": %s, \"failover\": " INT64_FORMAT
					", \"is_forwarded\": %s}", json.data, order->force ? "true" : "false",
					order->failover, order->is_forwarded ? "true" : "false");
}

/* Raise an error unless this is a valid value for "failover". */
static void
check_failover(int64 failover)
{
	if (failover != 0 && (failover < USECS_PER_SEC || failover > USECS_PER_HOUR))
		ereport(ERROR,
				(errcode(ERRCODE_INVALID_PARAMETER_VALUE),
				 errmsg("failover must be between one second and one hour"),
				 errhint("Specify '0' to turn it off.")));
}

CvgLeadOrder
cvg_lead_order_decode(const char *json)
{
	char	   *successor = cvg_json_get(json, "successor");
	char	   *failover = cvg_json_get(json, "failover");
	CvgLeadOrder order = {successor != NULL ? successor : "", cvg_json_is(json, "force", "true"),
						  failover != NULL ? pg_strtoint64(failover) : -1,
						  cvg_json_is(json, "is_forwarded", "true")};

	if (order.failover != -1)
		check_failover(order.failover);
	return order;
}

/* An order on its way to the leader. */
typedef struct Forwarding
{
	CvgDb	   *db;
	const char *leader;
	const CvgLeadOrder *order;
	CvgConn    *conn;
} Forwarding;

/* Have the leader carry out an order.  "arg" is a Forwarding. */
static void
forward(void *arg)
{
	Forwarding *f = arg;

	cvg_lead_connect(f->db, f->leader, &f->conn);
	(void) cvg_lead_call(f->db, f->conn, "order", cvg_lead_order_encode(f->order), ORDER_MS);
}

/*
 * Have another node carry out an order.  Returns NULL, or the error if that node does not answer or
 * does not serve.
 */
static ErrorData *
ask_leader(CvgDb *db, const char *leader, const CvgLeadOrder *order)
{
	Forwarding	f = {db, leader, order};
	ErrorData  *error;
	int			class;

	cvg_sql_step_begin();
	error = cvg_attempt(forward, &f);
	cvg_conn_close(f.conn);
	class = error != NULL ? ERRCODE_TO_CATEGORY(error->sqlerrcode) : 0;
	if (error != NULL && (error->sqlerrcode == ERRCODE_QUERY_CANCELED ||
						  (class != ERRCODE_CONNECTION_EXCEPTION &&
						   class != ERRCODE_OPERATOR_INTERVENTION)))
		ReThrowError(error);
	cvg_sql_step_end();
	return error;
}

/* Wait a little until this node knows that an order has been carried out. */
static void
await_news(CvgDb *db, const CvgLeadOrder *order)
{
	for (int64 began = cvg_boot_clock(); !cvg_has_passed(began, cvg_boot_clock(), NEWS_MS);)
	{
		CvgLeadFacts facts;
		CvgLeadView view;

		cvg_lead_reread(db, &facts);
		view = cvg_lead_view();
		if (view.serves && strcmp(NameStr(view.name), order->successor) == 0 &&
			(order->failover < 0 || order->failover == cvg_failover_of(&facts.applied)))
			break;
		(void) cvg_wait_latch(LOOK_MS, CVG_WAIT_LEADER);
	}
}

/* Raise an error unless the group can have a leader, and the order names a candidate. */
static void
check_order(CvgDb *db, const CvgLeadOrder *order)
{
	char		laggard[CVG_NAME_LEN];
	char	   *problem = cvg_candidate_problem(db, order->successor);

	if (problem == NULL && !cvg_lead_view().exists && !cvg_all_have(db, CVG_CAP_LEADER, laggard))
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("cannot set a leader before all nodes run release %s",
						cvg_release_name(cvg_release_with(CVG_CAP_LEADER))),
				 errdetail("Node \"%s\" has not been upgraded.", laggard)));
	if (problem != NULL)
		cvg_report_cannot_lead(order->successor, ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE, problem,
							   "See the view converge.nodes.");
}

/* Raise the error that no leader has carried out an order, for this reason. */
pg_noreturn static void
report_no_leader(const CvgLeadOrder *order, const char *reason)
{
	ereport(ERROR,
			(errcode(ERRCODE_CANNOT_CONNECT_NOW),
			 errmsg("no leader can hand over to node \"%s\"", order->successor),
			 errdetail_internal("%s", reason),
			 order->is_forwarded ? 0 :
			 errhint("If the leader is down or does not serve, run this on node \"%s\": SELECT "
					 "converge.set_leader(%s, force => true);",
					 order->successor, quote_literal_cstr(order->successor))));
}

/* Carry out an order on whichever node serves, outside a transaction. */
static void
carry_out(CvgDb *db, const CvgLeadOrder *order)
{
	CvgAppointment tried = {0};
	int64		began = cvg_boot_clock();

	for (;;)
	{
		CvgLeadFacts facts;
		CvgLeadVerdict verdict;
		const char *reason;
		bool		is_silent = false;

		cvg_sql_step_begin();
		verdict = cvg_lead_refresh(db, true, &facts);
		check_order(db, order);
		cvg_sql_step_end();
		if (cvg_appointment_compare(cvg_lead_latest(&facts), &tried) != 0)
			began = cvg_boot_clock();
		tried = *cvg_lead_latest(&facts);
		reason = cvg_lead_reason(verdict, &facts);
		if (verdict == CVG_LEAD_SERVES)
		{
			if (cvg_switch_over(db, order))
				break;
			continue;
		}
		if (order->is_forwarded)
			report_no_leader(order, reason);
		if (verdict == CVG_LEAD_OTHER)
		{
			ErrorData  *error = ask_leader(db, tried.leader, order);

			if (error == NULL)
				break;
			is_silent = ERRCODE_TO_CATEGORY(error->sqlerrcode) == ERRCODE_CONNECTION_EXCEPTION;
			reason = is_silent || error->detail == NULL ?
				psprintf("%s It was asked in vain: %s.", reason, error->message) : error->detail;
		}

		/* the lead may be on its way, or its node may have just started */
		if (strcmp(cvg_lead_view().name.data, tried.leader) != 0 ||
			(!is_silent && !cvg_has_passed(began, cvg_boot_clock(), SEARCH_MS)))
			(void) cvg_wait_latch(10 * LOOK_MS, CVG_WAIT_LEADER);
		else if (!order->force || strcmp(order->successor, db->node_name) != 0)
			report_no_leader(order, reason);
		else if (cvg_lead_take(db, order))
			break;
	}
	if (!order->is_forwarded)
		await_news(db, order);
}

/* Carry out an order, given as JSON.  This is the task of the worker. */
static void
run_order(const char *json)
{
	CvgDb	   *db;
	CvgLeadOrder order;

	cvg_step_begin();
	db = cvg_db();
	cvg_await_members(db);
	order = cvg_lead_order_decode(json);
	cvg_step_commit();
	carry_out(db, &order);
}

void
cvg_set_leader_main(Datum arg)
{
	cvg_task_serve(DatumGetObjectId(arg), run_order);
}

void
cvg_lead_order(FunctionCallInfo fcinfo, const CvgLeadOrder *order)
{
	cvg_task_run(fcinfo, "cvg_set_leader_main", cvg_lead_order_encode(order), order->is_forwarded);
}

/* ----------------------------------------------------------------
 *		SQL functions
 * ----------------------------------------------------------------
 */

/* converge.set_leader(node, force, failover): move the lead, and return when that node serves. */
CVG_FUNCTION(set_leader)
{
	CvgLeadOrder order = {.force = !PG_ARGISNULL(1) && PG_GETARG_BOOL(1), .failover = -1};

	if (PG_ARGISNULL(0))
		ereport(ERROR,
				(errcode(ERRCODE_NULL_VALUE_NOT_ALLOWED), errmsg("node name must not be null")));
	order.successor = cvg_trimmed(text_to_cstring(PG_GETARG_TEXT_PP(0)));
	if (!PG_ARGISNULL(2))
	{
		order.failover = cvg_interval_us(PG_GETARG_INTERVAL_P(2));
		check_failover(order.failover);
	}
	cvg_lead_order(fcinfo, &order);
	PG_RETURN_VOID();
}

/* converge.is_leader(): would a session that asks for the leader be served here? */
CVG_FUNCTION(is_leader)
{
	CvgDb	   *db = cvg_db_peek();

	PG_RETURN_BOOL(db != NULL && cvg_lead_serves(db));
}

/* Return the verdict on this database, and set *facts, also if no manager runs here. */
static CvgLeadVerdict
look(CvgLeadFacts *facts)
{
	CvgDb	   *db = cvg_db_peek();
	CvgDbState	state = cvg_db_state();
	int64		until;

	*facts = (CvgLeadFacts) {0};
	if (state != CVG_DB_NO_NODE && db != NULL)
	{
		bool		is_loaded = cvg_db_lead_unlocked(db)->is_loaded;
		CvgLeadVerdict verdict = cvg_lead_settle(db, facts);

		if (is_loaded)
			return verdict;
	}
	strlcpy(facts->me, cvg_node_name, sizeof(facts->me));
	if (state == CVG_DB_MEMBER || state == CVG_DB_STANDBY)
		facts->applied = cvg_appointment_read();
	return cvg_lead_verdict(facts, 0, &until);
}

/* converge.leader(): return the name of the leader, as far as this node knows. */
CVG_FUNCTION(leader)
{
	CvgLeadFacts facts;

	if (look(&facts) == CVG_LEAD_NOBODY)
		PG_RETURN_NULL();
	PG_RETURN_TEXT_P(cstring_to_text(cvg_lead_latest(&facts)->leader));
}

/* converge_internal.leadership(): return the row of the view converge.leadership. */
CVG_FUNCTION(leadership)
{
	CvgLeadFacts facts;
	CvgLeadVerdict verdict = look(&facts);
	const CvgAppointment *latest = cvg_lead_latest(&facts);
	Interval	failover = {.time = latest->failover ? facts.applied.lease : 0};
	CvgMemberSlot leader;
	bool		serves = verdict == CVG_LEAD_SERVES ||
		(cvg_lead_view().serves && cvg_member_get(cvg_db(), latest->leader, &leader) &&
		 cvg_reported_lately(leader.received_at));

	return cvg_return_row(fcinfo, cvg_col_text(latest->leader),
						  cvg_col_if(latest->term != 0, Int64GetDatum(latest->term)),
						  cvg_col(IntervalPGetDatum(&failover)), cvg_col_bool(serves),
						  cvg_col_bool(verdict == CVG_LEAD_SERVES),
						  cvg_col_text(verdict > CVG_LEAD_OTHER ?
									   cvg_lead_reason(verdict, &facts) : NULL));
}
