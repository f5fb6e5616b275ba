/*-------------------------------------------------------------------------
 *
 * voter_links.c
 *	  Connections to the nodes that are asked for votes.
 *
 * vote_worker.c and listing.c call converge.vote() on other nodes through this file.  A *link* here
 * is such a connection, which is separate from that of our receiver.  A link carries one call at a
 * time.  It stays open, because connecting takes far longer than asking.  We do not try a node that
 * our receiver knows to be unreachable.
 *
 * How long an answer may take follows from how long the last one took, or was waited for in vain.
 * So a voter with a slow network link or a slow disk is slow, but not lost.
 *
 * The *targets* of a question (CvgAsk) are the nodes that it asks.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "group/majority/voter_links.h"
#include "node/backend/error_causes.h"
#include "node/catalog/versions.h"
#include "node/guc.h"
#include "node/peer/conn.h"
#include "node/shmem/peer_slots.h"
#include "node/sql/try_catch.h"

#define FUNCTION		"converge.vote"

#define ANSWER_US		INT64CONST(3000000) /* for an answer, plus twice the latency */
#define MAX_LATENCY_US	INT64CONST(30000000)
#define RETRY_US		INT64CONST(500000)	/* pause after a failure */

typedef enum LinkState
{
	LINK_CLOSED,
	LINK_CONNECTING,
	LINK_IDLE,
	LINK_CALLING
} LinkState;

/* The connection to one node.  Times are in microseconds, by cvg_boot_clock(). */
typedef struct Link
{
	CvgVoterLinks *set;
	char		node_name[CVG_NAME_LEN];
	LinkState	state;
	CvgConn    *conn;			/* NULL if closed */
	CvgVoterCall call;			/* whom to deliver the answer to */
	CvgSlice	request;		/* valid while it is being sent */
	CvgSlice	answer;			/* as far as it has arrived, in the context of the set */
	int64		sent_at;
	int64		answered_at;	/* 0: no answer on this connection yet */
	int64		latency;		/* of the last call; 0: unknown */
	bool		timed_out;		/* the current call has passed its deadline */
	int64		failed_at;		/* 0: no failure since the last answer */
	char		problem[CVG_ERROR_LEN];	/* the latest error, or "" */
} Link;

struct CvgVoterLinks
{
	MemoryContext mcxt;
	CvgDb	   *db;
	const char *application_name;
	CvgVoterAnswerFn deliver;
	int			n;
	Link		links[CVG_MAX_ELECTORS];
};

CvgVoterLinks *
cvg_voter_links_create(CvgDb *db, const char *application_name, CvgVoterAnswerFn deliver)
{
	CvgVoterLinks *set = palloc0_object(CvgVoterLinks);

	set->mcxt = CurrentMemoryContext;
	set->db = db;
	set->application_name = application_name;
	set->deliver = deliver;
	return set;
}

/* Return a node's link, or NULL if the node has never been asked. */
static Link *
find_link(CvgVoterLinks *set, const char *node_name)
{
	for (Link *link = set->links; link < set->links + set->n; link++)
	{
		if (strcmp(link->node_name, node_name) == 0)
			return link;
	}
	return NULL;
}

/* Find or create a node's link; NULL if we have seen more nodes than there can be members. */
static Link *
make_link(CvgVoterLinks *set, const char *node_name)
{
	Link	   *link = find_link(set, node_name);

	if (link == NULL && set->n < CVG_MAX_ELECTORS)
	{
		link = &set->links[set->n++];
		link->set = set;
		strlcpy(link->node_name, node_name, CVG_NAME_LEN);
	}
	return link;
}

/* Free what has arrived of an answer. */
static void
forget_answer(Link *link)
{
	if (link->answer.data != NULL)
		pfree(unconstify(uint8 *, link->answer.data));
	link->answer = cvg_slice(NULL, 0);
}

/* Close the connection, if any.  Never raises an error. */
static void
close_link(Link *link)
{
	cvg_conn_close(link->conn);
	link->conn = NULL;
	link->state = LINK_CLOSED;
	link->answered_at = 0;
	forget_answer(link);
}

void
cvg_voter_links_close(CvgVoterLinks *set)
{
	for (Link *link = set->links; link < set->links + set->n; link++)
		close_link(link);
}

/*
 * Call work(link).  If that raises an error, record it in the link, close the link and return
 * false.
 */
static bool
try_link(Link *link, CvgAttemptFn work)
{
	bool		in_transaction = IsTransactionState();
	ErrorData  *error = in_transaction ? cvg_attempt(work, link) : cvg_worker_attempt(work, link);
	int64		now = cvg_boot_clock();
	bool		stale;

	if (error == NULL)
		return true;
	if (in_transaction && error->sqlerrcode == ERRCODE_QUERY_CANCELED)
		ReThrowError(error);

	/* if an idle connection fails at once, the node may merely have restarted, and we can retry */
	stale = link->answered_at != 0 && now - link->answered_at > RETRY_US &&
		(link->state != LINK_CALLING || now - link->sent_at < RETRY_US);
	link->failed_at = stale ? 0 : now;
	link->latency = link->timed_out ? Min(now - link->sent_at, MAX_LATENCY_US) : 0;
	link->timed_out = false;
	close_link(link);
	strlcpy(link->problem, error->message, CVG_ERROR_LEN);

	/* any user sees this text, and the error's detail may name hosts and files */
	if (error->sqlerrcode == ERRCODE_SQLCLIENT_UNABLE_TO_ESTABLISH_SQLCONNECTION)
	{
		const char *reason = cvg_refusal_reason(error);

		strlcat(link->problem, ": ", CVG_ERROR_LEN);
		strlcat(link->problem, reason != NULL ? reason :
				"the server is unreachable, or accepts no connections now", CVG_ERROR_LEN);
	}
	return false;
}

/*
 * Start to connect a Link, or continue without waiting.  It is idle once the connection is ready.
 */
static void
connect_link(void *arg)
{
	Link	   *link = arg;
	bool		has_function;

	Assert(link->state == LINK_CLOSED || link->state == LINK_CONNECTING);
	if (link->state == LINK_CLOSED)
	{
		/* with converge.exchange off, this node connects to no peer */
		char	   *conninfo = cvg_exchange ? cvg_peer_conninfo(link->node_name, true) : NULL;

		if (conninfo == NULL)
			ereport(ERROR,
					(errcode(ERRCODE_UNDEFINED_OBJECT),
					 errmsg("node \"%s\" is not in converge.peers", link->node_name)));
		link->conn = cvg_conn_start(link->node_name, conninfo, link->set->application_name,
									FUNCTION);
		link->state = LINK_CONNECTING;
		pfree(conninfo);
	}
	if (!cvg_conn_poll_start(link->conn, &has_function))
		return;
	cvg_check_member_release(link->set->db, cvg_slice_cstring(link->node_name));
	link->state = LINK_IDLE;
}

/* Start the call with the request of a Link. */
static void
send_request(void *arg)
{
	Link	   *link = arg;

	Assert(link->state == LINK_IDLE);
	cvg_conn_start_call(link->conn, FUNCTION, link->request);
	link->state = LINK_CALLING;
	link->sent_at = cvg_boot_clock();
}

/* Return the time at which the current call times out. */
static int64
answer_deadline(const Link *link)
{
	return link->sent_at + ANSWER_US + 2 * link->latency;
}

/*
 * Read what has arrived of a Link's answer, without waiting.  Raises an error after the deadline.
 */
static void
poll_call(void *arg)
{
	Link	   *link = arg;
	MemoryContext old = MemoryContextSwitchTo(link->set->mcxt);
	bool		complete = cvg_conn_poll_call(link->conn, &link->answer);
	int64		now = cvg_boot_clock();

	Assert(link->state == LINK_CALLING);
	MemoryContextSwitchTo(old);
	if (complete)
	{
		link->state = LINK_IDLE;
		link->answered_at = now;
		link->latency = Min(now - link->sent_at, MAX_LATENCY_US);
		link->failed_at = 0;
		link->problem[0] = '\0';
	}
	else if (now >= answer_deadline(link))
	{
		link->timed_out = true;
		cvg_conn_note_hung(link->conn);
		ereport(ERROR,
				(errcode(ERRCODE_CONNECTION_FAILURE),
				 errmsg("peer \"%s\" did not respond", link->node_name)));
	}
}

/* Find out whether our receiver is connected to a link's node, or whether its attempts fail. */
static void
ask_receiver(const Link *link, bool *streaming, bool *failing)
{
	CvgPeerSlot peer = cvg_peer_get(link->set->db, link->node_name);

	*streaming = peer.state == CVG_PEER_STREAMING;
	*failing = !peer.paused && peer.failures > 0 && !*streaming;
}

/*
 * Start to connect a closed link, unless that has just failed, or our receiver cannot connect
 * either.
 */
static void
open_link(Link *link)
{
	bool		streaming;
	bool		failing;

	Assert(link->state == LINK_CLOSED);
	if (link->failed_at != 0 && cvg_boot_clock() - link->failed_at < RETRY_US)
		return;
	ask_receiver(link, &streaming, &failing);
	if (failing)
		strlcpy(link->problem, cvg_peer_get(link->set->db, link->node_name).refused ?
				"not connected, because it refuses this node" : "not connected", CVG_ERROR_LEN);
	else
		(void) try_link(link, connect_link);
}

bool
cvg_voter_links_ask(CvgVoterLinks *set, CvgAsk *ask, int target, void *owner)
{
	CvgVoterCall call = {owner, target, ask->turn};
	Link	   *link = make_link(set, ask->targets.electors[target].node_name);
	CvgBuf		request;

	if (link != NULL && link->state == LINK_CLOSED)
		open_link(link);
	if (link != NULL && (link->state == LINK_CONNECTING || link->state == LINK_CALLING))
		return false;
	request = cvg_new_buf();
	cvg_ask_request(ask, target, &request);
	if (link != NULL && link->state == LINK_IDLE)
	{
		link->call = call;
		link->request = cvg_buf_slice(&request);
		(void) try_link(link, send_request);
	}
	cvg_buf_free(&request);
	if (link == NULL || link->state != LINK_CALLING)
		set->deliver(call, cvg_slice(NULL, 0));
	return true;
}

void
cvg_voter_links_poll(CvgVoterLinks *set)
{
	for (Link *link = set->links; link < set->links + set->n; link++)
	{
		if (link->state == LINK_CONNECTING)
			(void) try_link(link, connect_link);
		else if (link->state == LINK_CALLING)
		{
			(void) try_link(link, poll_call);
			if (link->state == LINK_CALLING)
				continue;
			set->deliver(link->call, link->answer);
			forget_answer(link);
		}
	}
}

void
cvg_voter_links_wait(CvgVoterLinks *set, int64 until)
{
	CvgConn    *conns[CVG_MAX_ELECTORS];
	int			n = 0;

	for (Link *link = set->links; link < set->links + set->n; link++)
	{
		if (link->state == LINK_CONNECTING || link->state == LINK_CALLING)
			conns[n++] = link->conn;
		if (link->state == LINK_CALLING)
			until = Min(until, answer_deadline(link));
	}
	cvg_conns_wait(conns, n, (Max(until - cvg_boot_clock(), 0) + 999) / 1000, CVG_WAIT_MAJORITY);
}

bool
cvg_voter_links_opening(CvgVoterLinks *set, const CvgElectorate *nodes, bool streaming)
{
	for (int i = 0; i < nodes->n; i++)
	{
		const Link *link = find_link(set, nodes->electors[i].node_name);
		bool		is_streaming;
		bool		failing;

		if (link == NULL || link->state != LINK_CONNECTING || link->failed_at != 0)
			continue;
		ask_receiver(link, &is_streaming, &failing);
		if (is_streaming || !streaming)
			return true;
	}
	return false;
}

int64
cvg_voter_links_latency(CvgVoterLinks *set, const CvgElectorate *nodes)
{
	int64		latencies[CVG_MAX_ELECTORS];
	int			n = 0;

	/* this node has no link, and counts as immediate */
	for (int i = 0; i < nodes->n; i++)
	{
		const Link *link = find_link(set, nodes->electors[i].node_name);

		if (link == NULL || link->latency > 0)
			latencies[n++] = link != NULL ? link->latency : 0;
	}
	if (n == 0)
		return 0;
	qsort(latencies, n, sizeof(int64), cvg_int64_cmp);
	return latencies[Min(cvg_electorate_quorum(nodes), n) - 1];
}

char *
cvg_voter_links_problems(CvgVoterLinks *set, const CvgElectorate *nodes)
{
	StringInfoData text;

	initStringInfo(&text);
	for (int i = 0; i < nodes->n; i++)
	{
		const Link *link = find_link(set, nodes->electors[i].node_name);
		const char *problem = link != NULL ? link->problem : "";

		if (link != NULL && link->state == LINK_CONNECTING && problem[0] == '\0')
			problem = "still connecting";
		if (problem[0] != '\0')
			appendStringInfo(&text, "%sNode \"%s\": %s.", text.len > 0 ? " " : "",
							 link->node_name, problem);
	}
	return text.data;
}
