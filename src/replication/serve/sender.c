/*-------------------------------------------------------------------------
 *
 * sender.c
 *	  The worker that serves a peer over a connection which this node has opened.
 *
 * If a peer cannot connect to us, as when we are behind NAT, we are its *inbound peer*
 * (node/peer/inbound.c).  A *sender* then stands in for the backend that the peer would get here.
 * group/worker/inbound_dialer.c starts the senders.  A sender connects and calls converge.relay()
 * on the peer (relay.c), and then the two exchange packets (core/stream/relay.h):
 *
 *	sender:	OPEN, with our encoding and the functions that may be called
 *	peer:	TAKEN, when one of its processes starts to use the connection
 *	peer:	CALL, with a function and its argument
 *	sender:	ROW for each row, and END; or ERROR, which ends the connection
 *
 * The peer can call nothing but the functions of the protocol.  They run as the role that our own
 * connection string names, and only if that role may connect as a peer here, too.  So this node's
 * administrator has to agree, just as for a peer that connects.
 *
 * The *protocol* consists of the SQL functions that nodes call on each other, such as
 * converge.stream().  A sender is a *spare* while it is connected, and not yet taken.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "core/stream/relay.h"
#include "mb/pg_wchar.h"
#include "node/backend/error_causes.h"
#include "node/guc.h"
#include "node/peer/branch_peers.h"
#include "node/peer/conn_duplex.h"
#include "node/peer/inbound.h"
#include "node/peer/worker_main.h"
#include "node/sql/sql.h"
#include "node/sql/try_catch.h"
#include "replication/serve/requester.h"
#include "replication/serve/sender.h"
#include "replication/serve/worker_call.h"
#include "storage/ipc.h"
#include "utils/builtins.h"
#include "utils/memutils.h"

/* Passed to a sender in bgw_extra. */
typedef struct SenderArg
{
	char		peer[CVG_NAME_LEN];
	bool		quiet;			/* do not log a failure to connect */
} SenderArg;

/* The state of this process. */
typedef struct Sender
{
	CvgDb	   *db;
	SenderArg	arg;
	CvgDuplex  *duplex;			/* the connection, in COPY BOTH mode */
	List	   *functions;		/* names of the functions that the peer may call */
	CvgBuf		packet;			/* the packet that is being sent */
	CvgBuf		incoming;		/* the next call, or its beginning */
	bool		has_call;		/* "incoming" is complete */
	bool		connected;		/* we have sent OPEN */
	bool		taken;			/* a process of the peer uses the connection */
	ErrorData  *error;			/* the error that has ended serve_calls() */
} Sender;

static Sender sender;			/* static, because a CvgRequester has no argument */

bool
cvg_sender_launch(const char *peer, bool quiet, BackgroundWorkerHandle **handle)
{
	SenderArg	arg = {.quiet = quiet};

	strlcpy(arg.peer, peer, CVG_NAME_LEN);
	return cvg_worker_launch_with("cvg_sender_main", "sender", peer, MyDatabaseId,
								  &arg, sizeof(arg), handle);
}

/* ----------------------------------------------------------------
 *		Messages
 * ----------------------------------------------------------------
 */

/* Send a message of the type "letter" to the peer, in as many packets as it needs. */
static void
send_message(Sender *s, uint8 letter, CvgSlice bytes)
{
	bool		last = false;

	while (!last)
	{
		last = cvg_packet_next(letter, &bytes, &s->packet);
		cvg_duplex_send(s->duplex, cvg_buf_slice(&s->packet));
	}
}

/* Send one result row to the peer.  "arg" is the Sender. */
static void
send_row(CvgSlice row, void *arg)
{
	send_message(arg, CVG_PACKET_ROW, row);
}

/*
 * Read the packets that have arrived, up to the end of a call, without waiting.  Returns whether
 * s->incoming has a complete call.
 */
static bool
receive_call(Sender *s)
{
	CvgSlice	packet;

	while (!s->has_call && cvg_duplex_receive(s->duplex, &packet))
	{
		uint8		letter = cvg_packet_add(&s->incoming, packet);

		/* a PIECE is continued in the next packet; the last one has the type of the message */
		if (letter == CVG_PACKET_CALL)
			s->has_call = true;
		else if (letter == CVG_PACKET_TAKEN && !s->taken)
		{
			s->taken = true;
			cvg_dial_set_spare(s->db, s->arg.peer, CVG_SPARE_TAKEN);
		}
		else if (letter != CVG_PACKET_PIECE && letter != CVG_PACKET_HEARTBEAT)
			ereport(ERROR,
					(errcode(ERRCODE_PROTOCOL_VIOLATION),
					 errmsg("peer \"%s\" sent an invalid packet", s->arg.peer)));
	}
	return s->has_call;
}

/*
 * Do nothing: a sender does not buffer rows.  converge.stream() calls this and wait_for_call(),
 * through cvg_requester, where a backend would use its client.
 */
static void
flush_rows(void)
{
}

/* Wait for the next call, as CvgRequester.wait describes.  Returns whether a call has arrived. */
static bool
wait_for_call(long timeout_ms)
{
	if (receive_call(&sender))
		return true;
	cvg_duplex_wait(sender.duplex, timeout_ms);
	return receive_call(&sender);
}

/* ----------------------------------------------------------------
 *		Connecting
 * ----------------------------------------------------------------
 */

/*
 * Return the local role that has the name with which we have connected.  ERROR unless that role may
 * call the functions of the protocol here.  Call between cvg_sql_begin() and cvg_sql_end().
 */
static Oid
consenting_role(const Sender *s)
{
	const char *name = cvg_duplex_user(s->duplex);
	Oid			role = get_role_oid(name, true);

	Assert(IsTransactionState());
	if (!OidIsValid(role) ||
		cvg_sql("SELECT WHERE pg_catalog.has_function_privilege($1, "
				"'converge.hello(pg_catalog.bytea)', 'EXECUTE')", "o", role) == 0)
		ereport(ERROR,
				(errcode(ERRCODE_INSUFFICIENT_PRIVILEGE),
				 errmsg("permission denied to send changes to peer \"%s\"", s->arg.peer),
				 errdetail("This node is an inbound peer of that node and connects as role \"%s\". "
						   "That role must also be a peer role on this node.", name),
				 errhint("%s SELECT converge.grant_peer(%s);",
						 OidIsValid(role) ? "Run" : "Create the role on this node, and run",
						 quote_literal_cstr(name))));
	return role;
}

/*
 * List the functions of the protocol in s->functions.  They are the functions of the form f(request
 * bytea) that return bytea, in our schema, where only superusers can create any.
 */
static void
list_functions(Sender *s)
{
	uint64		n = cvg_sql("SELECT 'converge.' || proname FROM pg_proc"
							" WHERE pronamespace = 'converge'::regnamespace AND prokind = 'f'"
							" AND proname ~ '^[a-z0-9_]+$'"
							" AND proargnames = '{request}' AND pronargs = 1"
							" AND proargtypes[0] = 'bytea'::regtype"
							" AND prorettype = 'bytea'::regtype", "");
	MemoryContext old = MemoryContextSwitchTo(TopMemoryContext);

	Assert(IsTransactionState());
	for (uint64 i = 0; i < n; i++)
		s->functions = lappend(s->functions, pstrdup(cvg_sql_text(i, 1)));
	MemoryContextSwitchTo(old);
}

/*
 * Connect to the peer, switch to the role of the connection, and offer the connection to the peer's
 * processes.  TopMemoryContext becomes the current memory context.
 */
static void
dial(Sender *s)
{
	CvgBuf		buf = cvg_new_buf();
	Oid			role;

	s->duplex = cvg_duplex_open(s->arg.peer, cvg_peer_conninfo(s->arg.peer, false),
								psprintf("pg_converge sender %s", s->db->node_name));
	cvg_sql_begin();

	/* a worker would not filter what it sends */
	if (cvg_node_is_branch(s->arg.peer))
		ereport(ERROR,
				(errcode(ERRCODE_INSUFFICIENT_PRIVILEGE),
				 errmsg("cannot be an inbound peer of branch \"%s\"", s->arg.peer)));
	role = consenting_role(s);
	list_functions(s);
	cvg_sql_end();
	MemoryContextSwitchTo(TopMemoryContext);
	cvg_worker_become(role);

	cvg_put_u8(&buf, CVG_RELAY_VERSION);
	cvg_put_slice(&buf, cvg_slice_cstring(s->db->node_name));
	cvg_duplex_begin(s->duplex, cvg_buf_slice(&buf));
	cvg_buf_reset(&buf);
	cvg_put_slice(&buf, cvg_slice_cstring(GetDatabaseEncodingName()));
	foreach_ptr(char, name, s->functions)
		cvg_put_slice(&buf, cvg_slice_cstring(name));
	send_message(s, CVG_PACKET_OPEN, cvg_buf_slice(&buf));
	s->connected = true;
	cvg_dial_set_spare(s->db, s->arg.peer, CVG_SPARE_WAITING);
}

/* ----------------------------------------------------------------
 *		Calls
 * ----------------------------------------------------------------
 */

/*
 * Return our own copy of the name "wanted", which is safe to put into SQL.  ERROR unless it is a
 * function of the protocol.
 */
static const char *
find_function(const Sender *s, CvgSlice wanted)
{
	foreach_ptr(char, name, s->functions)
	{
		if (cvg_slice_eq(wanted, cvg_slice_cstring(name)))
			return name;
	}
	ereport(ERROR,
			(errcode(ERRCODE_UNDEFINED_FUNCTION),
			 errmsg("peer \"%s\" called a function that is not part of the peer protocol",
					s->arg.peer)));
	return NULL;
}

/* Run the call in s->incoming, and send its rows.  The next call may arrive meanwhile. */
static void
answer_call(Sender *s)
{
	CvgBuf		call = s->incoming;
	CvgReader	r = cvg_reader(cvg_buf_slice(&call));
	const char *function = find_function(s, cvg_get_slice(&r, r.len));

	Assert(s->has_call);
	s->incoming = cvg_new_buf();
	s->has_call = false;
	cvg_worker_call(function, cvg_get_bytes(&r, r.len - r.pos), send_row, s);
	send_message(s, CVG_PACKET_END, cvg_slice_cstring(""));
	cvg_buf_free(&call);
}

/*
 * Connect, and answer calls.  "arg" is the Sender.  This ends only with an ERROR, also when the
 * connection is closed.
 */
static void
serve_calls(void *arg)
{
	static const CvgRequester requester = {flush_rows, wait_for_call};
	Sender	   *s = arg;

	dial(s);
	cvg_requester = &requester;
	for (;;)
	{
		bool		called = wait_for_call(CVG_RELAY_HEARTBEAT_MS);

		(void) cvg_worker_reload();
		if (called)
			answer_call(s);
	}
}

/*
 * Send the error of a failed call to the peer.  Then wait until the peer closes the connection,
 * since closing it here could discard what was not read yet.  "arg" is the Sender.
 */
static void
send_error(void *arg)
{
	Sender	   *s = arg;
	const char *texts[] = {unpack_sql_state(s->error->sqlerrcode), s->error->message,
	s->error->detail, s->error->hint};
	int64		until = cvg_boot_clock() + CVG_RELAY_SILENCE_MS * INT64CONST(1000);
	CvgBuf		buf = cvg_new_buf();

	Assert(s->error != NULL);
	for (int i = 0; i < lengthof(texts); i++)
		cvg_put_slice(&buf, cvg_slice_cstring(texts[i] != NULL ? texts[i] : ""));
	if (cvg_error_cause(s->error)[0] != '\0')
		cvg_put_slice(&buf, cvg_slice_cstring(cvg_error_cause(s->error)));
	send_message(s, CVG_PACKET_ERROR, cvg_buf_slice(&buf));
	while (cvg_boot_clock() < until)
		cvg_duplex_wait(s->duplex, CVG_RELAY_HEARTBEAT_MS);
}

void
cvg_sender_main(Datum arg)
{
	Sender	   *s = &sender;
	bool		call_failed;

	memcpy(&s->arg, MyBgworkerEntry->bgw_extra, sizeof(s->arg));
	cvg_worker_start(DatumGetObjectId(arg));
	cvg_worker_session(false);
	s->db = cvg_db_find(MyDatabaseId);
	if (s->db == NULL)
		proc_exit(0);
	MemoryContextSwitchTo(TopMemoryContext);
	s->packet = cvg_new_buf();
	s->incoming = cvg_new_buf();
	s->error = cvg_worker_attempt(serve_calls, s);

	/* converge.relay() raises this error if we are no longer an inbound peer there */
	if (!s->connected && s->error->sqlerrcode == ERRCODE_UNDEFINED_OBJECT)
	{
		cvg_dial_set_wanted(s->db, s->arg.peer, false);
		s->arg.quiet = false;
	}

	/* every connection ends by being closed, so that is not worth logging */
	call_failed = s->connected && !cvg_duplex_is_broken(s->duplex);
	s->error->elevel = call_failed || !(s->connected || s->arg.quiet) ? LOG : DEBUG1;
	ThrowErrorData(s->error);
	if (call_failed)
		(void) cvg_worker_attempt(send_error, s);
	proc_exit(0);
}
