/*-------------------------------------------------------------------------
 *
 * receiver.c
 *	  The process that gets a peer's entries and applies them.
 *
 * core/stream/receive.h decides what to do next; this file does it and reports the outcome.  The process begins in
 * group/worker/receiver_main.c.
 *
 * Durability.  Commits here are asynchronous.  Before every report, including the progress in a request, we flush
 * all the commits that it covers (cvg_member_own_report).  So a crash loses only commits that nobody was told of,
 * and those are sent again.
 *
 * Errors.  Any error that intake.c does not retry ends the process.  It is noted in the peer's slot and logged, and
 * the manager starts another process after a pause that grows with each failure in a row.  So nothing needs to be
 * cleaned up.  Applying a whole response resets the count of failures.  We own the peer's slot from when we enter
 * our pid until we clear it at exit.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "common/pg_prng.h"
#include "core/base/backoff.h"
#include "core/log/wire.h"
#include "core/members/peers.h"
#include "core/stream/links.h"
#include "core/stream/receive.h"
#include "mb/pg_wchar.h"
#include "node/backend/error_causes.h"
#include "node/backend/varlena.h"
#include "node/backend/worker_xact.h"
#include "node/guc.h"
#include "node/peer/branch_peers.h"
#include "node/peer/conn.h"
#include "node/peer/inbound.h"
#include "node/peer/worker_main.h"
#include "node/shmem/join_state.h"
#include "node/shmem/manager_state.h"
#include "node/shmem/member_slots.h"
#include "node/shmem/origin_slots.h"
#include "node/shmem/peer_slots.h"
#include "node/shmem/report_requests.h"
#include "node/shmem/stuck_entry.h"
#include "replication/apply/apply.h"
#include "replication/branch/standby.h"
#include "replication/receive/fetching.h"
#include "replication/receive/intake.h"
#include "replication/receive/link_states.h"
#include "replication/receive/receiver.h"
#include "replication/receive/stream.h"
#include "replication/reports/admission.h"
#include "replication/reports/branch_reports.h"
#include "replication/reports/reports.h"
#include "storage/ipc.h"
#include "storage/log/identity.h"
#include "storage/table/invalid_value.h"
#include "utils/memutils.h"
#include "utils/timestamp.h"

#define RETRY_BASE_MS		200
#define JOIN_WAIT_MS		20		/* a join ends when all have answered, and not all of them may ask us */

/* An answer may be longer than what was asked for by one entry. */
#define RESPONSE_SLACK_KB	(16 * 1024)

/*
 * So many heartbeats, a minute by default, something may be lacking before the
 * DBA is told.
 */
#define LACK_HEARTBEATS		60

/* A repeated error is logged only once in this many times. */
#define LOG_EVERY			20

/* The end of an answer. */
typedef struct Head
{
	CvgHead		head;
	CvgSentRequest request;		/* that it answers */
} Head;

static CvgReceiver receiver;		/* for the exit callback too */

static char ended_by[CVG_ERROR_LEN];	/* see see_fatal() */
static emit_log_hook_type next_log_hook = NULL;

/* ----------------------------------------------------------------
 *		The peer's slot
 * ----------------------------------------------------------------
 */

/* Is the slot still this peer's, and the manager running?  The caller holds CvgDb.lock. */
static bool
slot_wants(CvgReceiver *r)
{
	return r->db->dboid == r->dboid && r->db->ready && !r->db->awaits_id &&
		cvg_manager_pid(r->db) != 0 && r->slot->in_use && !r->slot->paused && !r->slot->unlinked &&
		!cvg_standing(r->db)->closed && strcmp(r->slot->name, r->name) == 0;
}

bool
cvg_receiver_is_wanted(CvgReceiver *r)
{
	bool		wanted;

	LWLockAcquire(&r->db->lock, LW_SHARED);
	wanted = slot_wants(r);
	LWLockRelease(&r->db->lock);
	return wanted;
}

/* A failure that has not been noted yet; the caller has CvgDb.lock. */
static void
enter_failure(CvgReceiver *r, const char *text, bool invalid)
{
	TimestampTz now = GetCurrentTimestamp();

	strlcpy(r->slot->last_error, text, CVG_ERROR_LEN);
	r->slot->last_error_at = now;
	r->slot->state = CVG_PEER_FAILED;
	r->slot->failures++;
	r->slot->errors++;
	r->slot->invalid = invalid;
	r->slot->retry_at = TimestampTzPlusMilliseconds(now,
													cvg_backoff_ms(r->slot->failures, RETRY_BASE_MS,
																   Max(cvg_max_retry_interval_ms, RETRY_BASE_MS),
																   pg_prng_uint32(&pg_global_prng_state)));
}

static void
receiver_exit(int code, Datum arg)
{
	CvgReceiver *r = &receiver;

	if (r->db->dboid != r->dboid)
		return;
	LWLockAcquire(&r->db->lock, LW_EXCLUSIVE);
	if (r->slot->pid == MyProcPid)
	{
		/* "greeted" stays: being ended from outside says nothing of whether the peer can be reached */
		if (ended_by[0] != '\0' && !r->slot->stopping && slot_wants(r))
			enter_failure(r, ended_by, false);
		r->slot->pid = 0;
		r->slot->admitted = false;
		r->slot->waits = false;
		if (r->slot->state != CVG_PEER_FAILED)
			r->slot->state = CVG_PEER_OFF;
	}
	LWLockRelease(&r->db->lock);
}

static bool
take_slot(CvgReceiver *r)
{
	bool		taken = false;

	LWLockAcquire(&r->db->lock, LW_EXCLUSIVE);

	/* a join may have found no receiver since this one was launched */
	if (slot_wants(r) && r->slot->pid == 0 && !cvg_join_blocks_peer(r->db, r->name))
	{
		r->slot->pid = MyProcPid;
		r->slot->stopping = false;
		r->slot->state = CVG_PEER_CONNECTING;
		taken = true;
	}
	LWLockRelease(&r->db->lock);
	if (taken)
		before_shmem_exit(receiver_exit, (Datum) 0);
	return taken;
}

/* Show that the peer has answered, and how far it is, before applying, which may take long or fail. */
static void
note_head(CvgReceiver *r)
{
	LWLockAcquire(&r->db->lock, LW_EXCLUSIVE);
	r->slot->state = CVG_PEER_STREAMING;
	r->slot->heard_at = GetCurrentTimestamp();
	r->slot->head_seq = cvg_vclock_get(r->head.progress, cvg_slice_cstring(r->replica_id));
	LWLockRelease(&r->db->lock);
}

bool
cvg_receiver_note_failure(CvgReceiver *r, ErrorData *edata)
{
	char		text[CVG_ERROR_LEN];
	bool		news;

	cvg_error_text(edata, text);
	cvg_verdicts_note_error(r->db, r->name, edata);
	LWLockAcquire(&r->db->lock, LW_EXCLUSIVE);
	news = strcmp(r->slot->last_error, text) != 0 ||
		r->slot->failures % LOG_EVERY == 0;
	enter_failure(r, text, cvg_error_blames_data(edata->sqlerrcode));
	r->slot->greeted = r->replica_id[0] != '\0';
	r->slot->refused = !r->slot->greeted && cvg_refusal_reason(edata) != NULL;
	r->slot->is_down = cvg_error_is(edata, CVG_CAUSE_NO_SERVER);
	LWLockRelease(&r->db->lock);
	return news;
}

/* A FATAL error, as from pg_terminate_backend(), cannot be caught.  Keep its text for receiver_exit(). */
static void
see_fatal(ErrorData *edata)
{
	if (edata->elevel == FATAL)
		cvg_error_text(edata, ended_by);
	if (next_log_hook != NULL)
		next_log_hook(edata);
}

/* ----------------------------------------------------------------
 *		Connecting
 * ----------------------------------------------------------------
 */

static bool
is_brought(CvgSlice origin, void *arg)
{
	CvgReceiver *r = arg;
	CvgLinks	links = cvg_link_states(r->db, r->index);

	return cvg_links_bring(&links, origin);
}

/*
 * A busy server accepts connections in turn, and a client that gives up and retries only makes the queue longer.
 * So after failures we wait longer, by at most converge.max_retry_interval.
 */
static int
patience(CvgReceiver *r)
{
	int64		timeout_ms = cvg_connect_timeout_s * INT64CONST(1000);
	int			failures = cvg_peer_get_at(r->db, r->index).failures;

	return (int) (timeout_ms + Min(timeout_ms * failures, cvg_max_retry_interval_ms));
}

/*
 * The peer knows more entries of ours than we do: we come from a backup.  The
 * manager ends us and goes on under another replica id.
 */
static void
check_claim(CvgReceiver *r, CvgSlice progress)
{
	int64		claimed;

	if (!cvg_note_claim(r->db, progress, &claimed))
		return;
	ereport(ERROR,
			(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
			 errmsg("peer has entry " INT64_FORMAT " of this node, which this node has lost",
					claimed),
			 errdetail("This database was restored to an earlier state."),
			 errhint("The node switches to a new replica id automatically.")));
}

/* ERROR if the replica id is ours, or that of a peer that is connected. */
static void
check_duplicate(CvgReceiver *r, const CvgHello *hello)
{
	char		other[CVG_NAME_LEN] = "";

	if (cvg_slice_eq(hello->replica_id, cvg_slice_cstring(r->db->replica_id)))
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("peer \"%s\" has the same replica id as this node", r->name),
				 errhint("Give each node its own converge.node_name.")));
	LWLockAcquire(&r->db->lock, LW_SHARED);
	for (int i = 0; i < cvg_peer_slots_used(r->db); i++)
	{
		CvgPeerSlot *p = &cvg_db_peers(r->db)->slots[i];

		if (i != r->index && p->in_use && p->state == CVG_PEER_STREAMING &&
			cvg_slice_eq(hello->replica_id, cvg_slice_cstring(p->replica_id)))
			strlcpy(other, p->name, CVG_NAME_LEN);
	}
	LWLockRelease(&r->db->lock);
	if (other[0] != '\0')
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("replica id \"%.*s\" of peer \"%s\" is in use by peer \"%s\"",
						(int) hello->replica_id.len, (const char *) hello->replica_id.data,
						r->name, other),
				 errhint("Give each node its own converge.node_name and its own entry in converge.peers.")));
}

/*
 * Names, identities and text inside of values that merge travel as they are
 * stored, so characters must be the same bytes here and there.
 */
static void
check_encoding(CvgReceiver *r)
{
	const char *theirs = cvg_conn_encoding(r->conn);

	if (theirs != NULL && strcmp(theirs, GetDatabaseEncodingName()) != 0)
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("database of peer \"%s\" has encoding %s, but this database has %s",
						r->name, theirs, GetDatabaseEncodingName()),
				 errhint("All nodes must use the same encoding. Create one of the databases again.")));
}

static void
check_hello(CvgReceiver *r, CvgHello *hello)
{
	int64		skew_us = hello->now - GetCurrentTimestamp();

	check_encoding(r);
	check_duplicate(r, hello);
	if (!cvg_slice_eq(hello->node_name, cvg_slice_cstring(r->name)))
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("peer \"%s\" identifies itself as node \"%.*s\"", r->name,
						(int) hello->node_name.len, (const char *) hello->node_name.data),
				 errhint("Use its converge.node_name in converge.peers, or correct the connection string.")));
	if (Max(skew_us, -skew_us) > (int64) cvg_max_clock_skew_ms * 1000)
		ereport(WARNING,
				(errmsg("clock of peer \"%s\" is %.3f s %s the local clock", r->name,
						(double) Max(skew_us, -skew_us) / USECS_PER_SEC,
						skew_us > 0 ? "ahead of" : "behind"),
				 errhint("Check the clocks of both servers; see converge.max_clock_skew.")));
	if (cvg_member_is_branch(r->db, r->name))
	{
		cvg_branch_check_greeting(r->db, hello);
		hello->progress = cvg_branch_believed_progress(r->db, r->name, hello->progress);
	}
	check_claim(r, hello->progress);
	cvg_member_check_admission(r->db, hello);
	cvg_worker_begin();
	cvg_check_greeting_release(r->db, hello);
	cvg_worker_commit();
	MemoryContextSwitchTo(r->request_mcxt);
}

/* The argument of converge.hello(), as of now. */
static CvgSlice
greeting(void *arg)
{
	return cvg_member_own_greeting(((CvgReceiver *) arg)->db);
}

static void
say_hello(CvgReceiver *r, CvgGreetedFn greeted)
{
	CvgHello	hello = {0};
	CvgError	err;
	CvgSlice	answer;
	CvgSlice	ours;
	TimestampTz asked_at;
	TimestampTz heard_at;
	CvgClockOf	clock;

	cvg_conn_prepare(r->conn, "converge.hello", CVG_ANSWER_MS);
	ours = greeting(r);
	asked_at = GetCurrentTimestamp();
	answer = cvg_conn_call(r->conn, "converge.hello", ours, CVG_ANSWER_MS);
	heard_at = GetCurrentTimestamp();
	cvg_conn_greet(r->conn, greeting, r);
	if (cvg_hello_decode(answer, &hello, &err) != CVG_OK)
		ereport(ERROR,
				(errcode(ERRCODE_PROTOCOL_VIOLATION),
				 errmsg("peer \"%s\" sent an invalid handshake", r->name),
				 err.status == CVG_E_VERSION ?
				 errdetail("The peer uses protocol version %u, but this node uses version %u.",
						   hello.protocol, CVG_PROTOCOL_VERSION) :
				 errdetail("Reason: %s.", cvg_status_message(err.status))));
	check_hello(r, &hello);
	if (!cvg_member_is_branch(r->db, r->name))
		greeted(r->name, cvg_conn_group_id(r->conn));
	cvg_member_admit(r->db, hello.node_name, hello.replica_id, hello.progress,
					 hello.past, r->slot);
	cvg_slice_keep(&r->past, hello.past);
	cvg_slice_keep(&r->greeted_with, hello.progress);
	clock = cvg_facts_clock(&(CvgFacts) {.received = hello.now,.sent = hello.now}, asked_at, heard_at);
	clock.node_name = hello.node_name;
	cvg_member_note_clock(r->db, &clock);

	LWLockAcquire(&r->db->lock, LW_EXCLUSIVE);
	cvg_id_copy(r->replica_id, hello.replica_id);
	strlcpy(r->slot->replica_id, r->replica_id, CVG_NAME_LEN);
	r->slot->connected_at = r->slot->heard_at = GetCurrentTimestamp();
	r->slot->head_seq = hello.last_seq;
	if (r->slot->round_trip_us == 0 || heard_at - asked_at < r->slot->round_trip_us)
		r->slot->round_trip_us = Max(heard_at - asked_at, 1);

	/* before it answered for the first time the peer was just not ready yet: no news now */
	if (r->slot->last_contact == 0 && !r->slot->greeted)
	{
		r->slot->last_error[0] = '\0';
		r->slot->last_error_at = 0;
		r->slot->errors = 0;
	}
	r->slot->greeted = true;
	r->slot->refused = r->slot->is_down = false;
	r->slot->verdicts &= ~CVG_VERDICT_UNDECLARED;
	r->slot->login_problem[0] = '\0';
	LWLockRelease(&r->db->lock);
}

/* Have this branch dial its office without being asked, which it is not while it is ahead. */
static void
offer_entries(CvgReceiver *r)
{
	if (!cvg_conn_can_queue(r->conn))
		ereport(ERROR,
				(errcode(ERRCODE_FEATURE_NOT_SUPPORTED),
				 errmsg("a branch cannot connect to peer \"%s\" through a pooler", r->name),
				 errhint("Give the address of the server itself in converge.peers.")));
	if (!cvg_dial_is_wanted(r->db, r->name))
		cvg_dial_set_wanted(r->db, r->name, true);
}

void
cvg_receiver_open(CvgReceiver *r)
{
	MemoryContext old = MemoryContextSwitchTo(r->request_mcxt);

	r->conn = cvg_conn_open(r->name, r->conninfo, r->application_name, patience(r));
	MemoryContextSwitchTo(old);
}

void
cvg_receiver_greet(CvgReceiver *r, CvgGreetedFn greeted)
{
	MemoryContext old = MemoryContextSwitchTo(r->request_mcxt);

	say_hello(r, greeted);
	r->loop.streams = cvg_conn_can_queue(r->conn);
	if (cvg_standing(r->db)->branch)
		offer_entries(r);
	r->stream = (CvgStream) {r->conn, r->name, r->loop.streams};
	MemoryContextSwitchTo(old);
	MemoryContextReset(r->request_mcxt);

	/* in a row of failures the error is what matters */
	ereport(r->failed ? DEBUG1 : LOG,
			(errmsg("connected to peer \"%s\", replica id \"%s\"", r->name, r->replica_id)));
}

/* ----------------------------------------------------------------
 *		Fetching single rows, for apply
 * ----------------------------------------------------------------
 */

static CvgSlice
fetch_row(const CvgFetchRequest *req, void *arg)
{
	CvgReceiver *r = arg;
	CvgSlice	answer;

	r->intake.fetching = true;
	if (r->fetch == NULL)
	{
		r->fetch = cvg_conn_open(r->name, r->conninfo, r->application_name, cvg_connect_timeout_s * 1000);
		cvg_fetching_begin(r->fetch);
	}
	answer = cvg_fetch_row(r->fetch, r->name, req);
	r->intake.fetching = false;
	return answer;
}

/* A CvgGivenUpFn. */
static CvgStamp
given_up(CvgSlice schema, CvgSlice table, void *arg)
{
	const CvgReceiver *r = arg;

	return cvg_unreplicated_since(r->db, r->name, schema, table);
}

/* ----------------------------------------------------------------
 *		Requests
 * ----------------------------------------------------------------
 */

static void
list_exceptions(CvgReceiver *r, CvgRequest *req)
{
	CvgLinks	links = cvg_link_states(r->db, r->index);

	req->want = CVG_WANT_EXCEPT;
	req->except = palloc(sizeof(CvgSlice) * (links.n + CVG_MAX_BLOCKED));
	req->nexcept = cvg_links_except(&links, &r->loop.pass.blocks, req->except);
	if (!cvg_member_is_branch(r->db, r->name))
		return;

	/* a branch is asked only for its own entries, unless they have to wait */
	for (int i = 0; i < req->nexcept; i++)
	{
		if (cvg_slice_eq(req->except[i], cvg_slice_cstring(r->replica_id)))
			return;
	}
	req->want = CVG_WANT_OWN;
	req->nexcept = 0;
}

/* Stamp of the peer's own entry at this progress, if it is the latest here. */
static CvgStamp
anchor_stamp(CvgReceiver *r, CvgSlice progress)
{
	CvgSlice	id = cvg_slice_cstring(r->replica_id);
	CvgOriginSlot slot = cvg_origin_get_by_name(r->db, id);

	return slot.seq == cvg_vclock_get(progress, id) ? slot.stamp : 0;
}

static void
send_to_stream(CvgReceiver *r, CvgRequest *req)
{
	req->restart = r->loop.restart;
	for (int i = 0; i < CVG_PART_SLOTS; i++)
		req->held[i] = r->intake.parts.slots[i].head.held;
	cvg_stream_request(&r->stream, req, &r->request, CVG_ANSWER_MS);
}

static void
send_to_follow(CvgReceiver *r, CvgRequest *req)
{
	CvgBuf		buf = cvg_new_buf();

	if (r->loop.ahead)
		req->position = cvg_intake_position(&r->intake);
	req->parts = cvg_intake_parts(&r->intake);
	cvg_follow_encode(req, &buf);
	cvg_conn_send(r->conn, "converge.follow", cvg_buf_slice(&buf), CVG_ANSWER_MS);
}

static void
send_request(CvgReceiver *r)
{
	MemoryContext old = MemoryContextSwitchTo(r->request_mcxt);
	CvgRequest	req = {0};

	cvg_intake_unblock(&r->intake);
	r->request = (CvgSentRequest) {r->loop.requests + 1, cvg_kicks(r->db), cvg_boot_clock()};
	req.protocol = CVG_PROTOCOL_VERSION;
	req.boot_id = r->db->boot_id;
	req.max_bytes = (int64) cvg_pull_size_kb * 1024;
	req.wait_ms = cvg_request_wait_ms(&r->loop.pass.blocks, cvg_heartbeat_interval_ms);
	if (cvg_join_state(r->db) != CVG_JOIN_NONE)
		req.wait_ms = Min(req.wait_ms, JOIN_WAIT_MS);
	req.reports = cvg_member_reports(r->db, &(CvgCarrier) {r->name, true, r->stream.brief, req.wait_ms,
									 r->stream.heard_at}, &r->passed, &req.nreports);
	if (cvg_member_is_branch(r->db, r->name))
		cvg_await_standby(r->db);
	req.replica_id = req.reports[0].replica_id;
	req.progress = req.reports[0].progress;
	req.anchor_stamp = anchor_stamp(r, req.progress);
	list_exceptions(r, &req);
	(r->loop.streams ? send_to_stream : send_to_follow) (r, &req);
	MemoryContextSwitchTo(old);
	MemoryContextReset(r->request_mcxt);
}

/* ----------------------------------------------------------------
 *		Responses
 * ----------------------------------------------------------------
 */

/* It may have got another replica id, or been forgotten, since it greeted. */
static void
check_peer(CvgReceiver *r)
{
	foreach_ptr(Head, h, r->heads)
	{
		if (h->head.nreports < 1 ||
			!cvg_slice_eq(h->head.reports[0].replica_id, cvg_slice_cstring(r->replica_id)))
			ereport(ERROR,
					(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
					 errmsg("peer \"%s\" has switched to a new replica id", r->name)));
	}
	if (cvg_member_is_branch(r->db, r->name))
		r->head.progress = cvg_branch_believed_progress(r->db, r->name, r->head.progress);
	note_head(r);
	check_claim(r, r->head.progress);
	cvg_member_admit(r->db, cvg_slice_cstring(r->name), r->head.reports[0].replica_id,
					 r->head.progress, r->past, NULL);
}

/* Wait for the next message; false at the end of a response of follow(). */
static bool
next_message(CvgReceiver *r, CvgIncoming *arrival)
{
	int			timeout_ms = cvg_heartbeat_interval_ms + CVG_ANSWER_MS;

	if (r->loop.streams)
		return cvg_stream_next(&r->stream, timeout_ms, arrival);
	if (!cvg_conn_recv(r->conn, timeout_ms, &arrival->message))
		return false;
	arrival->size = arrival->message.len;
	arrival->request = r->request;
	return true;
}

/* Read an answer from its first message, if there is any, to its head.  *bytes grows by its size. */
static void
receive_answer(CvgReceiver *r, CvgIncoming *arrival, bool any, int64 *bytes)
{
	Head	   *h = palloc(sizeof(Head));

	for (; any; any = next_message(r, arrival))
	{
		CvgSlice	message = arrival->message;
		bool		stale = r->loop.streams && !cvg_receive_accept(&r->loop, arrival->request.number);

		if (message.len == 0)
			cvg_report_bad_answer(r->name, NULL);
		if (cvg_is_head(message))
			break;

		/* a peer must not fill our memory; an entry says how many parts follow() may send */
		*bytes += message.data[0] == CVG_MESSAGE_PART ? 0 : message.len;
		if (*bytes > ((int64) cvg_pull_size_kb * 2 + RESPONSE_SLACK_KB) * 1024)
			cvg_report_bad_answer(r->name, psprintf("The response is much longer than the requested %d kB.", cvg_pull_size_kb));
		if (!cvg_intake_add(&r->intake, message, arrival->size, stale))
			r->loop.restart = true;
	}
	if (!any)
		ereport(ERROR,
				(errcode(ERRCODE_PROTOCOL_VIOLATION),
				 errmsg("peer \"%s\" sent an incomplete response", r->name)));
	cvg_stream_head(&r->stream, arrival->message, &h->head, bytes);
	h->request = arrival->request;
	r->heads = lappend(r->heads, h);
	r->head = h->head;
}

/* An answer of follow() has come. */
static void
end_followed_answer(CvgReceiver *r)
{
	int64		timeout_us = (cvg_heartbeat_interval_ms + CVG_ANSWER_MS) * INT64CONST(1000);
	CvgIncoming extra;

	if (!r->head.goes_on && next_message(r, &extra))
		cvg_report_bad_answer(r->name, NULL);

	/* a peer that never ends its answers would never hear how far we are */
	if (r->head.goes_on && cvg_boot_clock() - r->request.at > timeout_us)
		cvg_report_bad_answer(r->name, "The response is longer than requested.");
	if (r->intake.next_part > 1)
		cvg_report_bad_answer(r->name, "Parts of a large transaction are missing.");
}

/* Read an answer, and of a stream also those that have piled up behind it. */
static void
receive_response(CvgReceiver *r)
{
	CvgIncoming arrival;
	int64		bytes = 0;
	bool		goes_on;

	cvg_intake_reset(&r->intake);
	r->heads = NIL;
	MemoryContextSwitchTo(r->intake.mcxt);
	receive_answer(r, &arrival, next_message(r, &arrival), &bytes);
	goes_on = r->head.goes_on;
	if (!r->loop.streams)
		end_followed_answer(r);
	while (r->loop.streams && bytes < cvg_pull_size_kb * INT64CONST(1024) &&
		   !cvg_pass_ends_large(&r->loop.pass) && cvg_stream_next(&r->stream, 0, &arrival))
	{
		receive_answer(r, &arrival, true, &bytes);
		goes_on &= r->head.goes_on;
	}
	r->intake.sent_at = r->head.now;
	cvg_receive_answered(&r->loop, r->head.more, goes_on);
}

/* Say once, in the log, what does not come, and why that matters. */
static void
warn_of_lack(CvgReceiver *r, const CvgLack *lack, const char *text)
{
	char	   *age = psprintf("%d s", (int) (LACK_HEARTBEATS * cvg_heartbeat_interval_ms / 1000));
	bool		has = lack->there > lack->here;

	ereport(WARNING,
			(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
			 errmsg("peer \"%s\": %s", r->name, text),
			 has ? errdetail("The peer has applied them up to entry " INT64_FORMAT ", but has sent none for %s.",
							 lack->there, age) :
			 errdetail("The peer does not have them either, and none has arrived for %s.", age),
			 errhint("They are fetched automatically from any connected node that has them in its log. Otherwise this node resyncs with a peer that has applied them. If converge.auto_resync is off, call converge.resync() or converge.join().")));
}

/*
 * The peer has nothing more to send.  Is something lacking?  It may have cut
 * its log, or what an entry of its depends on may be lost.
 */
static void
check_lack(CvgReceiver *r)
{
	CvgLinks	links = cvg_link_states(r->db, r->index);
	CvgLack    *lack = &r->lack;
	int64		limit = LACK_HEARTBEATS * cvg_heartbeat_interval_ms * INT64CONST(1000);
	char		text[CVG_ERROR_LEN];

	if (!cvg_lack_look(lack, &links, &r->loop.pass.blocks, r->head.progress,
					   cvg_slice_cstring(r->db->replica_id), cvg_intake_progress, r->db, limit))
		return;
	if (lack->waiter[0] != '\0')
		snprintf(text, sizeof(text),
				 "entry " INT64_FORMAT " of replica id \"%s\" is waiting for entries of replica id \"%s\" after " INT64_FORMAT " up to " INT64_FORMAT ", which have not arrived",
				 lack->waiter_seq, lack->waiter, lack->origin, lack->here, lack->needed);
	else
		snprintf(text, sizeof(text),
				 "entries of replica id \"%s\" after " INT64_FORMAT " are no longer in its log",
				 lack->origin, lack->here);
	cvg_intake_note_problem(&r->intake, text);
	if (!lack->said)
		warn_of_lack(r, lack, text);
	lack->said = true;
}

/* The response is applied: learn what its head says. */
static void
take_head(CvgReceiver *r)
{
	bool		is_branch = cvg_member_is_branch(r->db, r->name);

	MemoryContextSwitchTo(r->intake.mcxt);
	foreach_ptr(Head, h, r->heads)
		cvg_peer_reports_absorb(r->db, r->name, h->head.reports, h->head.nreports, h->request.kick,
								h->request.at);

	/* the response is applied to its end: all is well */
	LWLockAcquire(&r->db->lock, LW_EXCLUSIVE);
	r->slot->verdicts &= cvg_standing(r->db)->branch ? 0 : ~CVG_VERDICTS_OF_APPLYING;
	if (is_branch)
		cvg_stuck_forget(r->db, r->name);
	r->slot->failures = 0;
	r->slot->last_contact = GetCurrentTimestamp();
	LWLockRelease(&r->db->lock);

	cvg_worker_idle();
}

/* A CvgConnInputFn: a message takes long to arrive.  After an error it is probably the same again. */
static void
note_input(void *arg)
{
	CvgReceiver *r = arg;

	if ((r->loop.step == CVG_RECEIVE_HEAR || r->asking) && r->slot->failures == 0)
		cvg_intake_note_work(&r->intake, true);
}

void
cvg_receiver_prepare(CvgReceiver *r)
{
	cvg_conn_prepare(r->conn, r->loop.streams ? "converge.stream" : "converge.follow", CVG_ANSWER_MS);
	cvg_intake_init(&r->intake, &r->loop.pass, r->db, r->index, r->name, r->replica_id);
	r->loop.pass.rules.is_brought = is_brought;
	r->loop.pass.rules.receiver = r;
	cvg_conn_watch_input(r->conn, note_input, r);
	cvg_apply_init(fetch_row, given_up, r, r->replica_id);
}

bool
cvg_receiver_exchange(CvgReceiver *r)
{
	for (;;)
	{
		CHECK_FOR_INTERRUPTS();
		switch (r->loop.step)
		{
			case CVG_RECEIVE_GREET:
				break;			/* cvg_receiver_greet() has done that */
			case CVG_RECEIVE_ASK:
				send_request(r);
				break;
			case CVG_RECEIVE_HEAR:
				receive_response(r);
				continue;
			case CVG_RECEIVE_CHECK:
				/* what arrives after peer_pause() is not applied, however late the manager is */
				if (!cvg_receiver_is_wanted(r))
					return false;
				check_peer(r);
				break;
			case CVG_RECEIVE_APPLY:
				cvg_worker_activity("applying");
				cvg_intake_apply(&r->intake);
				break;
			case CVG_RECEIVE_TAKE:
				take_head(r);
				break;
			case CVG_RECEIVE_PAUSE:
				cvg_worker_rest(r->loop.wait_us, CVG_WAIT_RECEIVER_BACKOFF);
				break;
			case CVG_RECEIVE_LACK:
				check_lack(r);
				break;
		}
		cvg_receive_done(&r->loop, cvg_heartbeat_interval_ms, GetCurrentTimestamp());
		if (r->loop.step == CVG_RECEIVE_ASK && !r->loop.ahead)
			return true;
	}
}

/* ----------------------------------------------------------------
 *		Starting
 * ----------------------------------------------------------------
 */

CvgReceiver *
cvg_receiver_start(Datum arg)
{
	CvgReceiver *r = &receiver;
	CvgReceiverArg ra;

	r->dboid = DatumGetObjectId(arg);
	memcpy(&ra, MyBgworkerEntry->bgw_extra, sizeof(ra));
	cvg_worker_start(r->dboid);
	cvg_worker_session(true);
	r->db = cvg_db_find(r->dboid);
	r->index = ra.slot;
	strlcpy(r->name, ra.name, CVG_NAME_LEN);
	if (r->db != NULL)
		r->slot = &cvg_db_peers_unlocked(r->db)->slots[r->index];
	r->conninfo = cvg_peer_conninfo(r->name, true);
	if (r->conninfo == NULL || r->db == NULL || !take_slot(r))
		proc_exit(0);
	r->application_name = psprintf("pg_converge receiver %s", r->db->node_name);
	r->request_mcxt = AllocSetContextCreate(TopMemoryContext, "pg_converge request",
											ALLOCSET_DEFAULT_SIZES);
	next_log_hook = emit_log_hook;
	emit_log_hook = see_fatal;
	LWLockAcquire(&r->db->lock, LW_SHARED);
	r->witness = cvg_standing(r->db)->witness;
	r->failed = r->slot->failures > 0;
	r->invalid = r->failed && r->slot->invalid;
	LWLockRelease(&r->db->lock);
	cvg_receive_init(&r->loop, r->failed);
	return r;
}
