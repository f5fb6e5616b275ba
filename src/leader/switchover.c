/*-------------------------------------------------------------------------
 *
 * switchover.c
 *	  Handing the lead to another node, the *successor*.  The old leader does this.
 *
 * 1. The successor says that it could take over, and nearly catches up.
 * 2. New transactions of the served sessions are held back, and running ones get half a second.
 * 3. The successor applies all that we have, and moves its sequences past ours.
 * 4. We resign, which ends the sessions, and write the appointment.
 *
 * Until step 4, a failure lets the sessions go on.  A crash before the commit leaves this node the
 * leader, since holding back and resigning are only in shared memory.  cvg_lead_lock() keeps calls
 * that cross apart.  leader.h describes the exported function.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include <signal.h>

#include "core/base/backoff.h"
#include "leader/leader.h"
#include "miscadmin.h"
#include "node/backend/json_fields.h"
#include "node/peer/worker_main.h"
#include "node/shmem/node_clocks.h"
#include "node/shmem/report_requests.h"
#include "node/shmem/stamps.h"
#include "node/sql/sql.h"
#include "node/sql/try_catch.h"
#include "replication/session/vote_request.h"
#include "storage/ipc.h"
#include "utils/builtins.h"

#define CATCH_UP_MS		30000	/* for step 1 */
#define NEAR_MS			100		/* a successor is nearly there if it needs no longer than this */
#define GRACE_MS		500		/* for running transactions */
#define EXIT_MS			2000	/* for the processes of ended sessions */
#define DRAIN_MS		3000	/* for step 3 */
#define MARGIN_MS		2000	/* for an answer, beyond the time that its work may take */
#define LOOK_MS			1

/* One switchover. */
typedef struct Switchover
{
	CvgDb	   *db;
	const char *successor;
	int64		failover;		/* from now on */
	CvgConn    *conn;			/* to the successor */
} Switchover;

/* Raise the error that the switchover has failed, and changed nothing. */
pg_noreturn static void
give_up(const Switchover *s, const char *problem)
{
	cvg_report_cannot_lead(s->successor, ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE, problem,
						   "See converge.check() on that node.");
}

/* A request to the successor. */
typedef struct Request
{
	Switchover *s;
	const char *action;
	const char *arguments;
	int			limit_ms;
	char	   *answer;
} Request;

/* Send a Request, after connecting if it is the first. */
static void
send_request(void *arg)
{
	Request    *r = arg;

	if (r->s->conn == NULL)
		cvg_lead_connect(r->s->db, r->s->successor, &r->s->conn);
	r->answer = cvg_lead_call(r->s->db, r->s->conn, r->action, r->arguments,
							  r->limit_ms + MARGIN_MS);
}

/* Send a request to the successor.  Returns the problem that it names, or our error, or NULL. */
static char *
ask(Switchover *s, const char *action, const char *arguments, int limit_ms)
{
	Request		request = {s, action, arguments, limit_ms};
	ErrorData  *error = cvg_attempt(send_request, &request);

	if (error == NULL)
		return cvg_json_get(request.answer, "problem");
	if (error->sqlerrcode == ERRCODE_QUERY_CANCELED)
		ReThrowError(error);
	return psprintf("Node \"%s\" has asked it in vain: %s. %s", s->db->node_name, error->message,
					error->detail != NULL ? error->detail : "");
}

/* ----------------------------------------------------------------
 *		The sessions
 * ----------------------------------------------------------------
 */

/* Return a JSON object with the roles of the served sessions, for cvg_successor_problem(). */
static char *
session_roles(CvgDb *db)
{
	List	   *all = NIL;
	List	   *by_default = NIL;

	for (CvgLeadSession *s = cvg_lead_sessions; s < cvg_lead_sessions + MaxBackends; s++)
	{
		if (!cvg_lead_session_counts(s, db))
			continue;
		all = list_append_unique_oid(all, s->login);
		if (s->asks_by_default)
			by_default = list_append_unique_oid(by_default, s->login);
	}
	return cvg_trusted_text("SELECT coalesce(jsonb_object_agg(rolname, oid = ANY ($2)), '{}')"
							" FROM pg_roles WHERE oid = ANY ($1) AND rolcanlogin", "OO",
							all, by_default);
}

/* Wait until no served session is left, or no busy one.  Returns false if that takes too long. */
static bool
await_sessions(CvgDb *db, bool only_busy, int limit_ms)
{
	int64		began = cvg_boot_clock();

	for (CvgLeadSession *s = cvg_lead_sessions; s < cvg_lead_sessions + MaxBackends; s++)
	{
		while (cvg_lead_session_counts(s, db) && (s->is_busy || !only_busy))
		{
			if (cvg_has_passed(began, cvg_boot_clock(), limit_ms))
				return false;
			(void) cvg_wait_latch(LOOK_MS, CVG_WAIT_LEADER);
		}
	}
	pg_memory_barrier();
	return true;
}

/* Hold back new transactions, and wait for the running ones, or end their sessions. */
static void
quiet_sessions(const Switchover *s)
{
	cvg_db_lead_unlocked(s->db)->is_holding_back = true;
	pg_memory_barrier();
	if (await_sessions(s->db, true, GRACE_MS))
		return;
	for (int i = 0; i < MaxBackends; i++)
	{
		if (cvg_lead_session_counts(&cvg_lead_sessions[i], s->db) && cvg_lead_sessions[i].is_busy)
			(void) kill(cvg_lead_sessions[i].pid, SIGTERM);
	}
	if (!await_sessions(s->db, true, EXIT_MS))
		give_up(s, psprintf("A transaction on node \"%s\" does not end.", s->db->node_name));
}

/* Say whether this node is about to appoint another.  If so, its sessions end. */
static void
set_resigned(CvgDb *db, bool has_resigned)
{
	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	cvg_db_lead(db)->facts.has_resigned = has_resigned;
	LWLockRelease(&db->lock);
	(void) cvg_lead_settle(db, NULL);
}

/* Stop holding back and resigning, and release the lock, however we end.  "arg" is the CvgDb. */
static void
let_go(int code, Datum arg)
{
	CvgDb	   *db = (CvgDb *) DatumGetPointer(arg);

	set_resigned(db, false);
	cvg_db_lead_unlocked(db)->is_holding_back = false;
	ConditionVariableBroadcast(&cvg_db_lead_unlocked(db)->changed);
	cvg_lead_unlock();
}

/* ----------------------------------------------------------------
 *		The steps
 * ----------------------------------------------------------------
 */

/*
 * Have the successor apply all that we have now.  "positions" are those of our sequences, or NULL.
 */
static void
catch_up(Switchover *s, const char *positions, int limit_ms)
{
	CvgSlice	clock = cvg_progress_clock(s->db);
	char	   *hex = palloc0(2 * clock.len + 1);
	char	   *problem;

	(void) hex_encode((const char *) clock.data, clock.len, hex);
	(void) cvg_kick(s->db);
	problem = ask(s, "catch_up",
				  psprintf("{\"clock\": \"%s\", \"limit_ms\": %d, \"sequences\": %s}", hex,
						   limit_ms, positions != NULL ? positions : "null"),
				  limit_ms);
	if (problem != NULL)
		give_up(s, problem);
}

/* Carry out step 1.  Needs a transaction. */
static void
prepare(Switchover *s, bool needs_lease)
{
	char	   *problem = cvg_candidate_problem(s->db, s->successor);
	int64		began = cvg_boot_clock();
	int64		took = PG_INT64_MAX;
	int64		before;

	if (problem == NULL)
		problem = ask(s, "check",
					  psprintf("{\"roles\": %s, \"failover\": %s}", session_roles(s->db),
							   needs_lease ? "true" : "false"),
					  CVG_ANSWER_MS);
	if (problem != NULL)
		give_up(s, problem);

	/* go on while that gains something; over a long line, no round is short */
	do
	{
		int64		now = cvg_boot_clock();

		before = took;
		catch_up(s, NULL, (int) Max(CATCH_UP_MS - (now - began) / 1000, 0));
		took = (cvg_boot_clock() - now) / 1000;
	} while (took > NEAR_MS && (took < before - NEAR_MS || took > DRAIN_MS / 2) &&
			 !cvg_has_passed(began, cvg_boot_clock(), CATCH_UP_MS));
}

/*
 * Carry out steps 2 to 4, and set *next.  Returns false if this node has lost the lead meanwhile.
 */
static bool
hand_over(Switchover *s, CvgAppointment *next)
{
	CvgLeadFacts facts;

	quiet_sessions(s);
	cvg_sql_step_begin();
	cvg_worker_set("lock_timeout", "1s");
	catch_up(s, cvg_sequence_positions(), DRAIN_MS);
	cvg_worker_set("lock_timeout", "0");
	cvg_sql_step_end();
	if (cvg_lead_settle(s->db, &facts) != CVG_LEAD_SERVES)
		return false;
	set_resigned(s->db, true);
	(void) await_sessions(s->db, false, EXIT_MS);
	*next = cvg_lead_hand_over(&facts, s->successor, s->failover, cvg_stamp_now(s->db));
	cvg_appoint(s->db, next);
	return true;
}

/* Wait until the successor serves.  The lead has moved, even if this raises an error. */
static void
await_successor(Switchover *s, const CvgAppointment *next)
{
	char	   *problem;

	cvg_sql_step_begin();
	problem = ask(s, "await",
				  psprintf("{\"term\": " INT64_FORMAT ", \"at\": " INT64_FORMAT "}", next->term,
						   next->at),
				  (int) (CVG_SLOW_ANSWER_MS + next->lease / 1000));
	if (problem != NULL)
		cvg_report_not_serving(s->successor, problem);
	cvg_sql_step_end();
}

/* Change only "failover" of this node's own appointment.  Its sessions go on. */
static void
change_failover(const Switchover *s)
{
	CvgLeadFacts facts;
	CvgQuestion question;
	CvgAppointment next;

	while (!cvg_keeper_wake(s->db))
		(void) cvg_wait_latch(10 * LOOK_MS, CVG_WAIT_LEADER);
	if (s->failover > 0 && cvg_lease_obtain(s->db, s->failover, &question) != CVG_ASK_TAKEN)
		give_up(s, psprintf("It does not get the lease from the voters. %s", question.problem));
	if (cvg_lead_settle(s->db, &facts) != CVG_LEAD_SERVES)
		give_up(s, "It has lost the lead meanwhile.");
	next = s->failover > 0 ? cvg_lead_claim(&facts, s->failover, cvg_stamp_now(s->db)) :
		cvg_lead_hand_over(&facts, s->successor, 0, cvg_stamp_now(s->db));
	if (next.term < facts.applied.term)
		give_up(s, "The clock of the node that has appointed it is ahead.");
	cvg_appoint(s->db, &next);
}

/*
 * Carry out an order under the lock, and set *next if the lead moves.  Returns whether we served.
 */
static bool
decide(Switchover *s, const CvgLeadOrder *order, CvgAppointment *next)
{
	bool		stays = strcmp(s->successor, s->db->node_name) == 0;
	CvgLeadFacts facts;

	if (cvg_lead_settle(s->db, &facts) != CVG_LEAD_SERVES)
		return false;
	s->failover = order->failover >= 0 ? order->failover : cvg_failover_of(&facts.applied);
	cvg_sql_step_begin();
	if ((s->failover > 0) != facts.applied.failover)
		cvg_check_all_voters(s->db);
	if (!stays)
		prepare(s, s->failover > 0 || facts.applied.lease > 0);
	cvg_sql_step_end();
	if (stays && s->failover != cvg_failover_of(&facts.applied))
		change_failover(s);
	return stays || hand_over(s, next);
}

bool
cvg_switch_over(CvgDb *db, const CvgLeadOrder *order)
{
	Switchover	s = {db, order->successor};
	CvgAppointment next = {0};
	bool		served;

	(void) cvg_lead_lock(true);
	PG_ENSURE_ERROR_CLEANUP(let_go, PointerGetDatum(db));
	{
		served = decide(&s, order, &next);
	}
	PG_END_ENSURE_ERROR_CLEANUP(let_go, PointerGetDatum(db));
	let_go(0, PointerGetDatum(db));
	if (next.lease > 0)
		(void) cvg_keeper_wake(db); /* to release the lease */
	if (next.term != 0)
		await_successor(&s, &next);
	cvg_conn_close(s.conn);
	return served;
}
