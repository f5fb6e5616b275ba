/*-------------------------------------------------------------------------
 *
 * conn.c
 *	  Connections to peers.  connect.c establishes them.
 *
 * Connections are non-blocking, so neither a large request nor a peer that does not read can delay
 * interrupts.  Results use single-row mode, so only one message is in memory at a time.
 *
 * TCP detects a dead peer in about five seconds (keepalives when idle, tcp_user_timeout for unacknowledged
 * data), unless the conninfo overrides that.  The timeout of each call detects a hung peer, or a very slow
 * one: it must average MIN_BYTES_PER_S over each timeout.  libpq does not report how much it reads, so we
 * ask the socket first, which includes encryption overhead.  Only time spent waiting counts, on the
 * monotonic clock, so the peer is not blamed for our own work or for a clock step.
 *
 * Through a pooler in transaction mode we share sessions with applications, and must leave no state in
 * them.  We detect a pooler because the process id reported at connection time differs from the one that
 * answers.  We then use no prepared statements, and each call is a transaction with its own settings and
 * its own greeting, since the session may be new to us.
 *
 * An inbound peer is called over a connection that it has opened (channel.c).  All calls are queued there.
 *
 * Sockets close when the process exits, so there is no exit callback.  Within a process, callers must call
 * cvg_conn_close() on all paths.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include <sys/ioctl.h>

#include "libpq/libpq-be-fe-helpers.h"
#include "node/backend/error_causes.h"
#include "node/backend/varlena.h"
#include "node/peer/channel.h"
#include "node/peer/conn.h"
#include "node/peer/connect.h"
#include "node/peer/conninfo.h"
#include "node/peer/fixed_queries.h"
#include "node/peer/traffic.h"
#include "portability/instr_time.h"
#include "storage/latch.h"
#include "utils/memutils.h"

/* A peer slower than this, which is far below any modem, counts as hung.  What comes promptly is not worth counting. */
#define MIN_BYTES_PER_S		128
#define UNCOUNTED_MS		100

/* An answer with more notices than this is invalid. */
#define MAX_NOTICES			1000

struct CvgConn
{
	CvgChannel *channel;		/* to an inbound peer; then there is no socket */
	CvgConnector *connector;	/* until it is established */
	PGconn	   *pg;				/* from then on */
	CvgRoute	route;			/* the address that it leads to */
	WaitEventSet *wait_set;		/* latch, postmaster, socket */
	int			socket_pos;
	char	   *name;			/* of the peer */
	char		group_id[NAMEDATALEN];	/* its converge.group_id */
	double		silent_ms;		/* time waited without socket activity */
	double		waited_ms;		/* time waited since the last pace check */
	int64		heard;			/* bytes received in that time */
	int			notices;		/* in this answer */
	bool		pooled;			/* sessions are shared with others */
	bool		calling;		/* pooled, in the transaction of a call */
	CvgGreeting greeting;		/* what such a call begins with, or NULL */
	void	   *greeting_arg;

	/* calls that do not wait */
	bool		unflushed;		/* libpq has more to send */
	const char *pending_function;	/* pooled: to be called when its transaction has begun */
	CvgSlice	pending_arg;	/* in TopMemoryContext */

	/* queued calls */
	int64		queued;			/* number of the last one */
	int64		ended;			/* all results of those up to this one have been read */
	bool		open;			/* the last one has no Sync yet */
	bool		by_row;			/* libpq is in single-row mode for the next one to be read */
	List	   *early;			/* EarlyRow, in TopMemoryContext */

	CvgConnInputFn on_input;
	void	   *on_input_arg;
};

/* A row of a queued call that had to be read before another call could be made. */
typedef struct EarlyRow
{
	int64		call;
	CvgSlice	row;
} EarlyRow;

/* A peer that was told to stop, and sends more than this, does not keep to any window. */
#define MAX_EARLY_BYTES		(1024 * 1024 * 1024)

static bool read_queued(CvgConn *conn, int64 last, int timeout_ms, CvgSlice *row, int64 *call);
static void read_early_rows(CvgConn *conn, int64 last, int timeout_ms);
static void leave_pipeline(CvgConn *conn, int timeout_ms);

/* ----------
 * Errors
 * ----------
 */

/* Report libpq's error about the connection. */
static void
report_connection_error(CvgConn *conn)
{
	char	   *message = pchomp(PQerrorMessage(conn->pg));

	ereport(ERROR,
			(errcode(ERRCODE_CONNECTION_FAILURE),
			 errmsg("lost the connection to peer \"%s\"", conn->name),
			 message[0] != '\0' ? errdetail_internal("%s", message) : 0));
}

void
cvg_report_bad_answer(const char *peer, const char *detail)
{
	ereport(ERROR,
			(errcode(ERRCODE_PROTOCOL_VIOLATION),
			 errmsg("peer \"%s\" sent an invalid response", peer),
			 detail != NULL ? errdetail_internal("%s", detail) : 0));
}

void
cvg_check_message(CvgStatus status, const char *peer, const char *what)
{
	if (status != CVG_OK)
		ereport(ERROR,
				(errcode(ERRCODE_PROTOCOL_VIOLATION),
				 errmsg("peer \"%s\" sent an invalid %s", peer, what),
				 errdetail("Reason: %s.", cvg_status_message(status))));
}

static char *
result_field(const PGresult *res, int code)
{
	const char *field = PQresultErrorField(res, code);

	return field != NULL ? pstrdup(field) : NULL;
}

/* An error that the peer's server reported.  Frees the result. */
static void
report_remote_error(CvgConn *conn, PGresult *res)
{
	char	   *sqlstate = result_field(res, PG_DIAG_SQLSTATE);
	char	   *primary = result_field(res, PG_DIAG_MESSAGE_PRIMARY);
	char	   *detail = result_field(res, PG_DIAG_MESSAGE_DETAIL);
	char	   *hint = result_field(res, PG_DIAG_MESSAGE_HINT);
	char	   *context = result_field(res, PG_DIAG_CONTEXT);
	char	   *cause = result_field(res, PG_DIAG_CONSTRAINT_NAME);
	int			code = ERRCODE_CONNECTION_FAILURE;

	PQclear(res);
	if (primary == NULL)
		report_connection_error(conn);

	/* undefined schema: converge is the only one we name */
	if (sqlstate != NULL && strcmp(sqlstate, "3F000") == 0)
		cvg_report_no_extension(conn->name, conn->pg);
	if (sqlstate != NULL && strlen(sqlstate) == 5)
		code = MAKE_SQLSTATE(sqlstate[0], sqlstate[1], sqlstate[2],
							 sqlstate[3], sqlstate[4]);
	/* we only call our own functions, so a privilege error is about those */
	if (hint == NULL && code == ERRCODE_INSUFFICIENT_PRIVILEGE)
		hint = psprintf("On the peer, run as a superuser: SELECT converge.grant_peer('%s');", PQuser(conn->pg));
	ereport(ERROR,
			(errcode(code),
			 cvg_errcause(cause != NULL ? cause : CVG_CAUSE_AT_PEER),
			 errmsg("peer \"%s\": %s", conn->name, primary),
			 detail != NULL ? errdetail_internal("%s", detail) : 0,
			 hint != NULL ? errhint("%s", hint) : 0,
			 context != NULL ? errcontext("%s", context) : 0));
}

/* ----------
 * Connecting
 * ----------
 */

/* Log the peer's notices, which libpq would print to stderr. */
static void
receive_notice(void *arg, const char *text)
{
	CvgConn    *conn = arg;

	/* no ERROR here: libpq is in the middle of something */
	conn->notices++;
	ereport(DEBUG1, (errmsg_internal("peer \"%s\": %.*s", conn->name,
									 (int) strcspn(text, "\n"), text)));
}

/* Free what cvg_conn_start_call() has kept of a call that is not sent yet. */
static void
forget_pending(CvgConn *conn)
{
	if (conn->pending_function != NULL)
		pfree(unconstify(uint8 *, conn->pending_arg.data));
	conn->pending_function = NULL;
}

/* Create a connection that has yet to be established, in TopMemoryContext. */
static CvgConn *
start_conn(const char *name, const char *conninfo, const char *application_name,
		   const char *function, int timeout_ms)
{
	CvgConn    *conn = MemoryContextAllocZero(TopMemoryContext, sizeof(CvgConn));
	char		role[NAMEDATALEN];

	conn->name = MemoryContextStrdup(TopMemoryContext, name);
	if (cvg_conninfo_inbound_role(conninfo, role))
		conn->channel = cvg_channel_create(name, role, function, timeout_ms);
	else
		conn->connector = cvg_connector_create(name, conninfo, application_name, function, timeout_ms);
	return conn;
}

CvgConn *
cvg_conn_start(const char *name, const char *conninfo, const char *application_name,
			   const char *function)
{
	return start_conn(name, conninfo, application_name, function, 0);
}

bool
cvg_conn_poll_start(CvgConn *conn, bool *has_function)
{
	CvgSession	session;

	if (conn->channel != NULL)
		return cvg_channel_poll_open(conn->channel, has_function);
	if (!cvg_connector_poll(conn->connector, &session))
		return false;
	cvg_connector_free(conn->connector);
	conn->connector = NULL;
	conn->pg = session.pg;
	conn->pooled = session.pooled;
	conn->route = session.route;
	strlcpy(conn->group_id, session.group_id, sizeof(conn->group_id));
	*has_function = session.has_function;
	PQsetNoticeProcessor(conn->pg, receive_notice, conn);
	conn->wait_set = cvg_create_wait_event_set(3);
	AddWaitEventToSet(conn->wait_set, WL_LATCH_SET, PGINVALID_SOCKET, MyLatch, NULL);
	AddWaitEventToSet(conn->wait_set, WL_EXIT_ON_PM_DEATH, PGINVALID_SOCKET, NULL, NULL);
	conn->socket_pos = AddWaitEventToSet(conn->wait_set, WL_SOCKET_READABLE,
										 PQsocket(conn->pg), NULL, NULL);
	return true;
}

bool
cvg_conn_await_start(CvgConn *conn, int limit_ms)
{
	TimestampTz began = GetCurrentTimestamp();
	bool		has_function;

	while (!cvg_conn_poll_start(conn, &has_function))
	{
		long		waited_ms = TimestampDifferenceMilliseconds(began, GetCurrentTimestamp());

		if (waited_ms > limit_ms)
			ereport(ERROR,
					(errcode(ERRCODE_SQLCLIENT_UNABLE_TO_ESTABLISH_SQLCONNECTION),
					 errmsg("could not connect to peer \"%s\"", conn->name),
					 errdetail("The peer did not answer within %d ms.", limit_ms)));
		cvg_conns_wait(&conn, 1, limit_ms - waited_ms, CVG_WAIT_CONNECT);
	}
	return has_function;
}

CvgConn *
cvg_conn_open(const char *name, const char *conninfo,
			  const char *application_name, int timeout_ms)
{
	CvgConn    *conn = start_conn(name, conninfo, application_name, NULL, timeout_ms);

	PG_TRY();
	{
		(void) cvg_conn_await_start(conn, INT_MAX);
	}
	PG_CATCH();
	{
		cvg_conn_close(conn);
		PG_RE_THROW();
	}
	PG_END_TRY();
	return conn;
}

void
cvg_conn_note_hung(CvgConn *conn)
{
	conn->route.hung = true;
	cvg_route_set(conn->name, conn->route);
}

void
cvg_conn_close(CvgConn *conn)
{
	if (conn == NULL)
		return;
	if (conn->wait_set != NULL)
		FreeWaitEventSet(conn->wait_set);
	if (conn->connector != NULL)
		cvg_connector_free(conn->connector);
	if (conn->channel != NULL)
		cvg_channel_free(conn->channel);
	libpqsrv_disconnect(conn->pg);
	forget_pending(conn);
	foreach_ptr(EarlyRow, early, conn->early)
		pfree(unconstify(uint8 *, early->row.data));
	list_free_deep(conn->early);
	pfree(conn->name);
	pfree(conn);
}

const char *
cvg_conn_group_id(CvgConn *conn)
{
	return conn->group_id;
}

const char *
cvg_conn_encoding(CvgConn *conn)
{
	if (conn->channel != NULL)
		return cvg_channel_encoding(conn->channel);
	return PQparameterStatus(conn->pg, "server_encoding");
}

/* ----------
 * Calls
 * ----------
 */

/*
 * Wait for the socket, and return its events, or 0 if something else woke us.  ERROR once it has been
 * silent for timeout_ms, summed over calls, because an applying receiver's latch is set every few
 * milliseconds.
 */
static uint32
wait_socket(CvgConn *conn, uint32 io, int timeout_ms)
{
	WaitEvent	event = {0};
	instr_time	begin;
	instr_time	end;

	ModifyWaitEvent(conn->wait_set, conn->socket_pos, io, NULL);
	INSTR_TIME_SET_CURRENT(begin);
	(void) WaitEventSetWait(conn->wait_set, Max(timeout_ms - (long) conn->silent_ms, 0),
							&event, 1, cvg_wait_event(CVG_WAIT_RECEIVER_MAIN));
	INSTR_TIME_SET_CURRENT(end);
	INSTR_TIME_SUBTRACT(end, begin);
	conn->waited_ms += INSTR_TIME_GET_MILLISEC(end);
	conn->silent_ms = (event.events & io) ? 0 :
		conn->silent_ms + INSTR_TIME_GET_MILLISEC(end);
	if (conn->silent_ms >= timeout_ms)
	{
		cvg_conn_note_hung(conn);
		ereport(ERROR,
				(errcode(ERRCODE_CONNECTION_FAILURE),
				 errmsg("peer \"%s\" did not respond", conn->name),
				 errdetail("No data was received from the peer for %d ms.", timeout_ms)));
	}
	if (event.events & WL_LATCH_SET)
	{
		ResetLatch(MyLatch);
		CHECK_FOR_INTERRUPTS();
		return 0;
	}
	return event.events & io;
}

/* ERROR if the peer has been too slow for a whole timeout. */
static void
check_pace(CvgConn *conn, int timeout_ms)
{
	if (conn->waited_ms < timeout_ms)
		return;
	if (conn->heard * 1000 < (int64) timeout_ms * MIN_BYTES_PER_S)
		ereport(ERROR,
				(errcode(ERRCODE_CONNECTION_FAILURE),
				 errmsg("peer \"%s\" did not respond", conn->name),
				 errdetail("Only " INT64_FORMAT " bytes were received from the peer in %d ms.",
						   conn->heard, (int) conn->waited_ms - UNCOUNTED_MS)));
	conn->waited_ms = 0;
	conn->heard = 0;
}

/* Wait for input and take it in; ERROR when there is none, or too little. */
static void
await_input(CvgConn *conn, int timeout_ms)
{
	int			available = 0;

	if (wait_socket(conn, WL_SOCKET_READABLE, timeout_ms) == 0)
		return;
	if (conn->waited_ms > UNCOUNTED_MS && ioctl(PQsocket(conn->pg), FIONREAD, &available) != 0)
		available = timeout_ms; /* cannot tell: fast enough */
	conn->heard += available;
	if (PQconsumeInput(conn->pg) == 0)
		report_connection_error(conn);
	if (PQisBusy(conn->pg))
	{
		check_pace(conn, timeout_ms);
		if (conn->on_input != NULL && available >= MIN_BYTES_PER_S)
			conn->on_input(conn->on_input_arg);
	}
	if (conn->notices > MAX_NOTICES)
		cvg_report_bad_answer(conn->name, psprintf("The response contains more than %d notices.", MAX_NOTICES));
}

/* Flush a query that libpq has queued, and get ready for its answer. */
static void
finish_sending(CvgConn *conn, bool queued, int timeout_ms)
{
	int			left = -1;

	conn->silent_ms = 0;
	conn->notices = 0;
	while (queued && (left = PQflush(conn->pg)) > 0)
	{
		/* read too: the peer may be unable to read before we do */
		if ((wait_socket(conn, WL_SOCKET_READABLE | WL_SOCKET_WRITEABLE, timeout_ms) & WL_SOCKET_READABLE) &&
			PQconsumeInput(conn->pg) == 0)
			report_connection_error(conn);
	}
	if (left < 0)
		report_connection_error(conn);

	/* the wait for the answer starts now */
	conn->waited_ms = 0;
	conn->heard = 0;
}

/* Read an answer to its end; returns the first value as text, or NULL. */
static char *
read_answer(CvgConn *conn, int timeout_ms)
{
	char	   *first = NULL;
	CvgSlice	row;

	while (cvg_conn_recv(conn, timeout_ms, &row))
	{
		if (first == NULL)
			first = cvg_slice_string(row);
	}
	return first;
}

/* Run SQL that has no arguments. */
static char *
run_sql(CvgConn *conn, const char *sql, int timeout_ms)
{
	leave_pipeline(conn, timeout_ms);
	cvg_traffic_call(conn->name, false, sql, 0);
	finish_sending(conn, PQsendQuery(conn->pg, sql) && PQsetSingleRowMode(conn->pg), timeout_ms);
	return read_answer(conn, timeout_ms);
}

char *
cvg_conn_query(CvgConn *conn, const char *sql, int timeout_ms)
{
	Assert(conn->channel == NULL);
	return run_sql(conn, sql, timeout_ms);
}

/* Asking first avoids an error in the log of an older peer. */
bool
cvg_conn_has_function(CvgConn *conn, const char *signature, int timeout_ms)
{
	char	   *answer;

	if (conn->channel != NULL)
		return cvg_channel_has_function(conn->channel, signature);
	answer = run_sql(conn, psprintf(CVG_QUERY_HAS_FUNCTION, signature), timeout_ms);
	return answer != NULL && strcmp(answer, "t") == 0;
}

void
cvg_conn_prepare(CvgConn *conn, const char *function, int timeout_ms)
{
	char	   *query;

	if (conn->pooled || conn->channel != NULL)
		return;
	leave_pipeline(conn, timeout_ms);
	query = psprintf("SELECT %s($1)", function);
	finish_sending(conn, PQsendPrepare(conn->pg, function, query, 1, NULL), timeout_ms);
	(void) read_answer(conn, timeout_ms);
	pfree(query);
}

/* Queue the call, as a prepared statement unless we are behind a pooler; false if libpq fails. */
static bool
queue_call(CvgConn *conn, const char *function, CvgSlice arg)
{
	const char *const values[1] = {(const char *) arg.data};
	const int	lengths[1] = {(int) arg.len};
	const int	formats[1] = {1};
	int			sent;

	cvg_traffic_call(conn->name, false, function, arg.len);
	if (conn->pooled)
	{
		char	   *query = psprintf("SELECT %s($1)", function);

		sent = PQsendQueryParams(conn->pg, query, 1, NULL, values, lengths, formats, 1);
		pfree(query);
	}
	else
		sent = PQsendQueryPrepared(conn->pg, function, 1, values, lengths, formats, 1);
	return sent && (PQpipelineStatus(conn->pg) != PQ_PIPELINE_OFF || PQsetSingleRowMode(conn->pg));
}

void
cvg_conn_greet(CvgConn *conn, CvgGreeting greeting, void *arg)
{
	conn->greeting = greeting;
	conn->greeting_arg = arg;
}

void
cvg_conn_send(CvgConn *conn, const char *function, CvgSlice arg, int timeout_ms)
{
	if (conn->channel != NULL)
	{
		conn->queued = cvg_channel_call(conn->channel, function, arg);
		read_early_rows(conn, conn->queued - 1, timeout_ms);
		return;
	}
	leave_pipeline(conn, timeout_ms);
	if (conn->pooled && PQtransactionStatus(conn->pg) != PQTRANS_INTRANS)
	{
		/* unless the caller has begun a transaction, begin one; cvg_conn_recv() ends it */
		char	   *begin = cvg_session_begin_sql(conn->pg);

		(void) run_sql(conn, begin, timeout_ms);
		pfree(begin);
		if (conn->greeting != NULL)
		{
			CvgSlice	greeting = conn->greeting(conn->greeting_arg);

			finish_sending(conn, queue_call(conn, "converge.hello", greeting), timeout_ms);
			(void) read_answer(conn, timeout_ms);	/* it was checked when we connected */
		}
		conn->calling = true;
	}
	finish_sending(conn, queue_call(conn, function, arg), timeout_ms);
}

/* Copy the single value out of a result, and free the result. */
static CvgSlice
take_value(CvgConn *conn, PGresult *res)
{
	int			len = PQgetlength(res, 0, 0);
	bool		valid = PQnfields(res) == 1 && !PQgetisnull(res, 0, 0);
	uint8	   *copy = valid ? palloc_extended(Max(len, 1), MCXT_ALLOC_NO_OOM | MCXT_ALLOC_HUGE) : NULL;

	if (copy != NULL)
		memcpy(copy, PQgetvalue(res, 0, 0), len);
	PQclear(res);
	cvg_traffic_row(conn->name, false, len);
	if (!valid)
		cvg_report_bad_answer(conn->name, NULL);
	if (copy == NULL)
		ereport(ERROR,
				(errcode(ERRCODE_OUT_OF_MEMORY),
				 errmsg("out of memory"),
				 errdetail("Failed on a message from peer \"%s\" of %d bytes.", conn->name, len)));
	return cvg_slice(copy, len);
}

/* Wait for the next result; NULL at the end of a statement's. */
static PGresult *
next_result(CvgConn *conn, int timeout_ms)
{
	PGresult   *res;

	while (PQisBusy(conn->pg))
		await_input(conn, timeout_ms);
	res = PQgetResult(conn->pg);
	if (res == NULL && PQstatus(conn->pg) == CONNECTION_BAD)
		report_connection_error(conn);
	return res;
}

/* Take in a result and free it; true if it is a row.  ERROR if it is an error. */
static bool
take_result(CvgConn *conn, PGresult *res, CvgSlice *row)
{
	ExecStatusType status = PQresultStatus(res);

	if (status == PGRES_SINGLE_TUPLE)
		*row = take_value(conn, res);
	else if (status == PGRES_TUPLES_OK || status == PGRES_COMMAND_OK)
		PQclear(res);
	else
		report_remote_error(conn, res);
	return status == PGRES_SINGLE_TUPLE;
}

bool
cvg_conn_recv(CvgConn *conn, int timeout_ms, CvgSlice *row)
{
	if (conn->channel != NULL)
		return read_queued(conn, conn->queued, timeout_ms, row, &(int64) {0});
	for (;;)
	{
		PGresult   *res = next_result(conn, timeout_ms);

		if (res == NULL)
		{
			if (conn->calling)
			{
				conn->calling = false;
				(void) run_sql(conn, "COMMIT", timeout_ms);
			}
			return false;
		}
		if (take_result(conn, res, row))
			return true;
	}
}

CvgSlice
cvg_conn_call(CvgConn *conn, const char *function, CvgSlice arg, int timeout_ms)
{
	CvgSlice	row;
	CvgSlice	extra;

	cvg_conn_send(conn, function, arg, timeout_ms);
	if (!cvg_conn_recv(conn, timeout_ms, &row) ||
		cvg_conn_recv(conn, timeout_ms, &extra))
		cvg_report_bad_answer(conn->name, NULL);
	return row;
}

/* ----------
 * Queued calls
 *
 * Each is followed by a Sync, so it has a transaction of its own.  The Sync of an open call is
 * sent with the next call, since the function takes any input for a sign to return.
 * ----------
 */

bool
cvg_conn_can_queue(CvgConn *conn)
{
	return !conn->pooled;
}

void
cvg_conn_watch_input(CvgConn *conn, CvgConnInputFn fn, void *arg)
{
	conn->on_input = fn;
	conn->on_input_arg = arg;
}

/* Queue the Sync of the last call, unless it has one; false if libpq fails. */
static bool
close_call(CvgConn *conn)
{
	bool		open = conn->open;

	conn->open = false;
	return !open || PQpipelineSync(conn->pg);
}

int64
cvg_conn_queue_open(CvgConn *conn, const char *function, CvgSlice arg, int timeout_ms)
{
	Assert(cvg_conn_can_queue(conn));
	if (conn->channel != NULL)
		return conn->queued = cvg_channel_call(conn->channel, function, arg);
	finish_sending(conn, PQenterPipelineMode(conn->pg) && close_call(conn) &&
				   queue_call(conn, function, arg), timeout_ms);
	conn->open = true;
	return ++conn->queued;
}

int64
cvg_conn_queue(CvgConn *conn, const char *function, CvgSlice arg, int timeout_ms)
{
	int64		call = cvg_conn_queue_open(conn, function, arg, timeout_ms);

	if (conn->channel == NULL)
		finish_sending(conn, close_call(conn), timeout_ms);
	return call;
}

/* As cvg_conn_next(), for the calls up to last, and without the rows that were read early. */
static bool
read_queued(CvgConn *conn, int64 last, int timeout_ms, CvgSlice *row, int64 *call)
{
	if (conn->channel != NULL)
		return cvg_channel_next(conn->channel, last, timeout_ms, row, call,
								conn->on_input, conn->on_input_arg);
	while (conn->ended < last)
	{
		PGresult   *res;

		/* this must come before libpq parses anything of the call */
		if (!conn->by_row && !PQsetSingleRowMode(conn->pg))
			report_connection_error(conn);
		conn->by_row = true;

		/* if the connection is lost, the caller hears of it when it next waits */
		if (timeout_ms == 0 && PQisBusy(conn->pg) &&
			(PQconsumeInput(conn->pg) == 0 || PQisBusy(conn->pg)))
			return false;
		res = next_result(conn, timeout_ms);
		if (res != NULL && PQresultStatus(res) == PGRES_PIPELINE_SYNC)
		{
			PQclear(res);
			conn->ended++;
			conn->by_row = false;
		}
		else if (res != NULL && take_result(conn, res, row))
		{
			*call = conn->ended + 1;
			return true;
		}
	}
	return false;
}

bool
cvg_conn_next(CvgConn *conn, int timeout_ms, CvgSlice *row, int64 *call)
{
	EarlyRow   *early;

	if (conn->early == NIL)
		return read_queued(conn, conn->queued, timeout_ms, row, call);
	early = linitial(conn->early);
	*row = cvg_slice_copy(early->row);
	*call = early->call;
	conn->early = list_delete_first(conn->early);
	pfree(unconstify(uint8 *, early->row.data));
	pfree(early);
	return true;
}

/* Read the calls up to last to their end, and keep their rows for cvg_conn_next(). */
static void
read_early_rows(CvgConn *conn, int64 last, int timeout_ms)
{
	MemoryContext old = MemoryContextSwitchTo(TopMemoryContext);
	EarlyRow	early;
	size_t		bytes = 0;

	while (read_queued(conn, last, timeout_ms, &early.row, &early.call))
	{
		conn->early = lappend(conn->early, memcpy(palloc(sizeof(early)), &early, sizeof(early)));
		bytes += early.row.len + sizeof(early);
		if (bytes > MAX_EARLY_BYTES)
			cvg_report_bad_answer(conn->name, "The response is longer than requested.");
	}
	MemoryContextSwitchTo(old);
}

/* Before an ordinary call: end the queued ones. */
static void
leave_pipeline(CvgConn *conn, int timeout_ms)
{
	if (PQpipelineStatus(conn->pg) == PQ_PIPELINE_OFF)
		return;
	finish_sending(conn, close_call(conn), timeout_ms);
	read_early_rows(conn, conn->queued, timeout_ms);
	if (!PQexitPipelineMode(conn->pg))
		report_connection_error(conn);
}

/* ----------
 * Calls that do not wait
 * ----------
 */

/* Send as much of a queued query as the socket takes. */
static void
flush_some(CvgConn *conn, bool queued)
{
	int			left = queued ? PQflush(conn->pg) : -1;

	if (left < 0)
		report_connection_error(conn);
	conn->unflushed = left > 0;
}

void
cvg_conn_start_call(CvgConn *conn, const char *function, CvgSlice arg)
{
	uint8	   *copy;
	char	   *begin;

	Assert(conn->greeting == NULL);
	if (conn->channel != NULL)
	{
		conn->queued = cvg_channel_call(conn->channel, function, arg);
		return;
	}
	if (!conn->pooled)
	{
		flush_some(conn, queue_call(conn, function, arg));
		return;
	}
	copy = MemoryContextAlloc(TopMemoryContext, arg.len);
	memcpy(copy, arg.data, arg.len);
	conn->pending_arg = cvg_slice(copy, arg.len);
	conn->pending_function = function;
	begin = cvg_session_begin_sql(conn->pg);
	flush_some(conn, PQsendQuery(conn->pg, begin));
	pfree(begin);
}

/* A query has ended.  Behind a pooler, send the next one of the call; false if there is none. */
static bool
start_next_query(CvgConn *conn)
{
	if (PQstatus(conn->pg) == CONNECTION_BAD)
		report_connection_error(conn);
	if (conn->pending_function != NULL)
	{
		flush_some(conn, queue_call(conn, conn->pending_function, conn->pending_arg));
		forget_pending(conn);
		conn->calling = true;
		return true;
	}
	if (!conn->calling)
		return false;
	conn->calling = false;
	flush_some(conn, PQsendQuery(conn->pg, "COMMIT"));
	return true;
}

bool
cvg_conn_poll_call(CvgConn *conn, CvgSlice *row)
{
	if (conn->channel != NULL)
	{
		while (cvg_conn_recv(conn, 0, row))
			continue;
		return !cvg_channel_is_busy(conn->channel);
	}
	if (PQconsumeInput(conn->pg) == 0)
		report_connection_error(conn);
	flush_some(conn, true);
	while (!PQisBusy(conn->pg))
	{
		PGresult   *res = PQgetResult(conn->pg);

		if (res != NULL)
			(void) take_result(conn, res, row);
		else if (!start_next_query(conn))
			return true;
	}
	return false;
}

void
cvg_conns_wait(CvgConn **conns, int n, long timeout_ms, CvgWaitEvent event)
{
	WaitEventSet *set = cvg_create_wait_event_set(n + 2);
	WaitEvent	occurred = {0};

	AddWaitEventToSet(set, WL_LATCH_SET, PGINVALID_SOCKET, MyLatch, NULL);
	AddWaitEventToSet(set, WL_EXIT_ON_PM_DEATH, PGINVALID_SOCKET, NULL, NULL);
	for (int i = 0; i < n; i++)
	{
		CvgSocketWait wait = {PGINVALID_SOCKET, WL_SOCKET_READABLE, timeout_ms};

		if (conns[i]->channel != NULL)
			wait.timeout_ms = cvg_channel_is_busy(conns[i]->channel) ? CVG_CHANNEL_POLL_MS : timeout_ms;
		else if (conns[i]->connector != NULL)
			wait = cvg_connector_wait(conns[i]->connector);
		else
		{
			wait.socket = PQsocket(conns[i]->pg);
			wait.events |= conns[i]->unflushed ? WL_SOCKET_WRITEABLE : 0;
		}
		if (wait.socket != PGINVALID_SOCKET)
			AddWaitEventToSet(set, wait.events, wait.socket, NULL, NULL);
		timeout_ms = Min(timeout_ms, wait.timeout_ms);
	}
	(void) WaitEventSetWait(set, timeout_ms, &occurred, 1, cvg_wait_event(event));
	FreeWaitEventSet(set);
	if (occurred.events & WL_LATCH_SET)
		ResetLatch(MyLatch);
	CHECK_FOR_INTERRUPTS();
}
