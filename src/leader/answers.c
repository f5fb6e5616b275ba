/*-------------------------------------------------------------------------
 *
 * answers.c
 *	  converge.lead(): what nodes ask one another to move the lead.
 *
 * A request is a JSON object with an "action", the "name" of the node that asks, and "arguments".
 * The answer is an object too, and has a "problem" if the node declines.  Readers ignore keys that
 * they do not know.
 *
 * order     Carry out this call of converge.set_leader(), since you are the leader.
 * check     Could you take over?  My sessions have these "roles", and there is "failover" or not.
 * catch_up  Apply the entries of this "clock", which is in hex digits, within "limit_ms".
 *           Then move your sequences past these "sequences".
 * await     Answer when you have been appointed, not before "term" and "at", and serve.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "core/base/backoff.h"
#include "group/members/membership_calls.h"
#include "leader/leader.h"
#include "node/backend/json_fields.h"
#include "node/backend/varlena.h"
#include "node/catalog/versions.h"
#include "node/peer/callers.h"
#include "node/shmem/report_requests.h"
#include "node/sql/sql.h"
#include "replication/reports/admission.h"
#include "replication/serve/smart_stop.h"
#include "replication/session/read_wait.h"
#include "storage/log/attach.h"
#include "utils/builtins.h"
#include "utils/guc.h"

#define LOOK_MS		50

/*
 * Wait until this node has applied the entries of a clock.  Returns false if that takes too long.
 */
static bool
await_clock(CvgDb *db, CvgSlice clock, int limit_ms)
{
	int64		began = cvg_boot_clock();
	bool		is_here;

	ConditionVariablePrepareToSleep(&db->changed);
	for (;;)
	{
		cvg_note_wait(db);
		LWLockAcquire(&db->lock, LW_SHARED);
		is_here = cvg_token_is_at(db, NULL, clock);
		LWLockRelease(&db->lock);
		if (is_here || cvg_has_passed(began, cvg_boot_clock(), limit_ms))
			break;
		(void) ConditionVariableTimedSleep(&db->changed, LOOK_MS, cvg_wait_event(CVG_WAIT_LEADER));
	}
	ConditionVariableCancelSleep();
	return is_here;
}

/* Carry out "catch_up".  Returns the problem, or NULL. */
static char *
catch_up(CvgDb *db, const char *leader, const char *arguments)
{
	char	   *hex = cvg_json_required(arguments, "clock");
	char	   *bytes = palloc(strlen(hex) / 2 + 1);
	CvgSlice	clock = cvg_slice(bytes, hex_decode(hex, strlen(hex), bytes));
	char	   *positions = cvg_json_get(arguments, "sequences");
	CvgError	error;

	if (cvg_vclock_validate(clock, &error) != CVG_OK)
		cvg_json_report_invalid("clock");
	if (!await_clock(db, clock, pg_strtoint32(cvg_json_required(arguments, "limit_ms"))))
		return psprintf("Node \"%s\" does not catch up with node \"%s\".", db->node_name, leader);
	if (positions != NULL)
	{
		int			nest = cvg_limit_lock_waits();

		cvg_sequences_pass(positions);
		AtEOXact_GUC(true, nest);
		ForceSyncCommit();
	}
	return NULL;
}

/* Carry out "await".  Returns the problem, or NULL. */
static char *
await_appointment(CvgDb *db, const char *arguments)
{
	CvgAppointment ours = {.term = pg_strtoint64(cvg_json_required(arguments, "term")),
						   .at = pg_strtoint64(cvg_json_required(arguments, "at"))};

	strlcpy(ours.leader, db->node_name, sizeof(ours.leader));
	return cvg_await_serving(db, &ours);
}

/* converge.lead(): carry out one request, and return the answer. */
CVG_FUNCTION(lead)
{
	CvgDb	   *db = cvg_db();
	char	   *request;
	char	   *action;
	char	   *arguments;
	char	   *problem = NULL;

	cvg_check_peer("lead");
	request = cvg_peer_text(cvg_datum_slice(PG_GETARG_DATUM(0)));
	action = cvg_json_required(request, "action");
	arguments = cvg_json_required(request, "arguments");
	cvg_check_caller_name(cvg_json_required(request, "name"), NULL);
	cvg_await_members(db);
	cvg_check_admitted(db, cvg_json_required(request, "name"));
	cvg_smart_stop_mark();
	if (strcmp(action, "order") == 0)
	{
		CvgLeadOrder order = cvg_lead_order_decode(arguments);

		order.is_forwarded = true;
		cvg_lead_order(fcinfo, &order);
	}
	else if (strcmp(action, "check") == 0)
		problem = cvg_successor_problem(db, cvg_json_required(arguments, "roles"),
										cvg_json_is(arguments, "failover", "true"));
	else if (strcmp(action, "catch_up") == 0)
		problem = catch_up(db, cvg_json_required(request, "name"), arguments);
	else if (strcmp(action, "await") == 0)
		problem = await_appointment(db, arguments);
	else
		cvg_json_report_invalid("action");
	PG_RETURN_DATUM(cvg_varlena_copy(cvg_slice_cstring(
		cvg_trusted_text("SELECT jsonb_build_object('problem', $1)", "s", problem))));
}
