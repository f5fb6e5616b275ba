/*-------------------------------------------------------------------------
 *
 * conn.c
 *	  Connections to peers.  This is the only file that uses libpq.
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
 * We resolve host names ourselves, because libpq would block (lookup.h).  The resolver is told to give up
 * within the connection timeout, so abandoned lookups do not pile up.
 *
 * Sockets close when the process exits, so there is no exit callback.  Within a process, callers must call
 * cvg_conn_close() on all paths.
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include <sys/ioctl.h>
#include <sys/stat.h>
#include <unistd.h>

#include "catalog/attempt.h"
#include "libpq/libpq-be-fe-helpers.h"
#include "mb/pg_wchar.h"
#include "peer/conn.h"
#include "peer/lookup.h"
#include "portability/instr_time.h"
#include "storage/latch.h"
#include "utils/memutils.h"
#include "utils/timestamp.h"

/*
 * Settings for our session at the peer, so that nothing set for the database or role there changes our
 * role, cuts a long poll short, or affects what our functions see.  The first four have no effect inside a
 * transaction.
 */
static const struct
{
	const char *name;
	const char *value;
	int			since;			/* version of the server */
	bool		superuser;		/* only superusers may set it */
}			session_settings[] =
{
	{"default_transaction_isolation", "read committed"},
	{"default_transaction_read_only", "off"},
	{"default_transaction_deferrable", "off"},
	{"idle_session_timeout", "0"},
	{"role", "none"},
	{"statement_timeout", "0"},
	{"lock_timeout", "0"},
	{"idle_in_transaction_session_timeout", "0"},
	{"transaction_timeout", "0", 170000},
	{"search_path", ""},
	{"log_statement", "none", 0, true},
	{"log_min_duration_statement", "-1", 0, true}
};

#define FIRST_TRANSACTION_SETTING	4

#define BEGIN_CALL \
	"BEGIN ISOLATION LEVEL READ COMMITTED, READ WRITE, NOT DEFERRABLE; "

/* A peer slower than this, which is far below any modem, counts as hung.  What comes promptly is not worth counting. */
#define MIN_BYTES_PER_S		128
#define UNCOUNTED_MS		100

/* How long to wait for the end of an otherwise complete answer. */
#define END_MS				1000

/* An answer with more notices than this is invalid. */
#define MAX_NOTICES			1000

struct CvgConn
{
	PGconn	   *pg;
	WaitEventSet *wait_set;		/* latch, postmaster, socket */
	int			socket_pos;
	char	   *name;			/* of the peer */
	double		silent_ms;		/* time waited without socket activity */
	double		waited_ms;		/* time waited since the last pace check */
	int64		heard;			/* bytes received in that time */
	int			notices;		/* in this answer */
	bool		pooled;			/* sessions are shared with others */
	bool		calling;		/* pooled, in the transaction of a call */
	CvgGreeting greeting;		/* what such a call begins with, or NULL */
	void	   *greeting_arg;
};

static char *run_sql(CvgConn *conn, const char *sql, int timeout_ms);

CvgConninfoCheck
cvg_conninfo_check(const char *conninfo)
{
	PQconninfoOption *options = PQconninfoParse(conninfo, NULL);
	CvgConninfoCheck result = options != NULL ? CVG_CONNINFO_OK : CVG_CONNINFO_INVALID;

	for (PQconninfoOption *opt = options; opt != NULL && opt->keyword != NULL; opt++)
	{
		/* libpq marks password-like options, except for the SCRAM keys of newer versions */
		if (opt->val != NULL && opt->val[0] != '\0' &&
			(opt->dispchar[0] == '*' || strcmp(opt->keyword, "scram_client_key") == 0 ||
			 strcmp(opt->keyword, "scram_server_key") == 0))
			result = CVG_CONNINFO_PASSWORD;
	}
	PQconninfoFree(options);
	return result;
}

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

pg_noinline static void
report_no_extension(CvgConn *conn)
{
	ereport(ERROR,
			(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
			 errmsg("peer \"%s\" does not have the extension pg_converge yet", conn->name),
			 errdetail("There is no schema \"converge\" in its database \"%s\".",
					   PQdb(conn->pg)),
			 errhint("Use CREATE EXTENSION pg_converge there; all else happens by itself.")));
}

void
cvg_report_bad_answer(const char *peer, const char *detail)
{
	ereport(ERROR,
			(errcode(ERRCODE_PROTOCOL_VIOLATION),
			 errmsg("peer \"%s\" sent an invalid answer", peer),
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
	int			code = ERRCODE_CONNECTION_FAILURE;

	PQclear(res);
	if (primary == NULL)
		report_connection_error(conn);

	/* undefined schema: converge is the only one we name */
	if (sqlstate != NULL && strcmp(sqlstate, "3F000") == 0)
		report_no_extension(conn);
	if (sqlstate != NULL && strlen(sqlstate) == 5)
		code = MAKE_SQLSTATE(sqlstate[0], sqlstate[1], sqlstate[2],
							 sqlstate[3], sqlstate[4]);
	/* we only call our own functions, so a privilege error is about those */
	if (hint == NULL && code == ERRCODE_INSUFFICIENT_PRIVILEGE)
		hint = psprintf("On the peer, a superuser lets this role connect: SELECT converge.grant_peer('%s');", PQuser(conn->pg));
	ereport(ERROR,
			(errcode(code),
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

/* Drive PQconnectPoll; false when time runs out. */
static bool
poll_connection(PGconn *pg, TimestampTz deadline, int timeout_ms)
{
	PostgresPollingStatusType status = PGRES_POLLING_WRITING;

	while (status != PGRES_POLLING_OK && status != PGRES_POLLING_FAILED)
	{
		int			io = status == PGRES_POLLING_READING ?
			WL_SOCKET_READABLE : WL_SOCKET_WRITEABLE;

		if (!cvg_await_socket(PQsocket(pg), io, deadline, timeout_ms))
			return false;
		status = PQconnectPoll(pg);
	}
	return true;
}

/* The value of a connection option, palloc'ed; NULL if it is not set. */
static char *
get_option(PGconn *pg, const char *keyword)
{
	PQconninfoOption *options = PQconninfo(pg);
	char	   *value = NULL;

	for (PQconninfoOption *opt = options; opt != NULL && opt->keyword != NULL; opt++)
	{
		if (strcmp(opt->keyword, keyword) == 0 && opt->val != NULL)
			value = pstrdup(opt->val);
	}
	PQconninfoFree(options);
	return value;
}

/* A line that explains why libpq found no password, which it only prints to stderr.  "" if none was needed. */
static const char *
explain_no_password(PGconn *pg)
{
	char	   *file = PQconnectionNeedsPassword(pg) ? get_option(pg, "passfile") : NULL;
	struct stat st;

	if (file == NULL)
		return "";
	if (stat(file, &st) != 0)
		return psprintf("\nPassword file \"%s\" cannot be read: %s.", file, strerror(errno));
	if (!S_ISREG(st.st_mode))
		return psprintf("\nPassword file \"%s\" is not a plain file.", file);
	if (st.st_mode & (S_IRWXG | S_IRWXO))
		return psprintf("\nPassword file \"%s\" is ignored because others than its owner have rights on it; chmod 0600 it.", file);
	if (access(file, R_OK) != 0)
		return psprintf("\nPassword file \"%s\" cannot be read: %s.", file, strerror(errno));
	return psprintf("\nPassword file \"%s\" has no line for this host, port, database and user.", file);
}

pg_noreturn static void
report_not_connected(const char *name, const char *detail)
{
	ereport(ERROR,
			(errcode(ERRCODE_SQLCLIENT_UNABLE_TO_ESTABLISH_SQLCONNECTION),
			 errmsg("could not connect to peer \"%s\"", name),
			 errdetail_internal("%s", detail)));
}

/*
 * The hosts of a conninfo, after applying service files and the environment.  libpq only reveals them for
 * a connection, so we start one with an invalid option, which fails before doing anything, and with a
 * password, so that it does not look for one.
 */
static void
get_hosts(const char *conninfo, CvgHosts *hosts)
{
	const char *const keywords[] = {"dbname", "password", "target_session_attrs", NULL};
	const char *const values[] = {conninfo, "none", "none", NULL};
	PGconn	   *pg = PQconnectStartParams(keywords, values, 1);

	*hosts = (CvgHosts) {get_option(pg, "host"), get_option(pg, "hostaddr"), get_option(pg, "port")};
	PQfinish(pg);
}

/* Later keywords win: our defaults come before the conninfo, and our requirements after it. */
static PGconn *
start_connection(const char *conninfo, const CvgHosts *hosts, const char *application_name)
{
	const char *const keywords[] = {
		"keepalives", "keepalives_idle", "keepalives_interval",
		"keepalives_count", "tcp_user_timeout", "fallback_application_name",
		"dbname",
		"host", "hostaddr", "port",
		"client_encoding", NULL
	};
	const char *const values[] = {
		"1", "2", "1",
		"2", "4000", application_name,
		conninfo,
		hosts->host, hosts->hostaddr, hosts->port,
		GetDatabaseEncodingName(), NULL
	};

	libpqsrv_connect_prepare();
	return PQconnectStartParams(keywords, values, 1);
}

/* Run "before", and then SET or SET LOCAL for each setting that we may set, starting at index "from". */
static void
send_settings(CvgConn *conn, const char *before, const char *set, int from, int timeout_ms)
{
	const char *is_superuser = PQparameterStatus(conn->pg, "is_superuser");
	bool		superuser = is_superuser != NULL && strcmp(is_superuser, "on") == 0;
	StringInfoData sql;

	initStringInfo(&sql);
	appendStringInfoString(&sql, before);
	for (int i = from; i < lengthof(session_settings); i++)
	{
		if (PQserverVersion(conn->pg) >= session_settings[i].since &&
			(superuser || !session_settings[i].superuser))
			appendStringInfo(&sql, "%s %s = '%s'; ", set, session_settings[i].name, session_settings[i].value);
	}
	(void) run_sql(conn, sql.data, timeout_ms);
	pfree(sql.data);
}

/*
 * Which process answers, and does it have the extension?  Asking avoids errors that would fill the log of
 * a peer that is not set up yet.
 */
#define ASK_SESSION \
	"SELECT pg_catalog.concat(pg_catalog.pg_backend_pid(), ' ', pg_catalog.to_regnamespace('converge'))"

static void
set_up_session(CvgConn *conn, int timeout_ms)
{
	char	   *answer = run_sql(conn, ASK_SESSION, timeout_ms);

	if (answer != NULL && strstr(answer, "converge") == NULL)
		report_no_extension(conn);
	conn->pooled = answer == NULL || atoi(answer) != PQbackendPID(conn->pg);
	if (!conn->pooled)
		send_settings(conn, "", "SET", 0, timeout_ms);
}

CvgConn *
cvg_conn_open(const char *name, const char *conninfo,
			  const char *application_name, int timeout_ms)
{
	TimestampTz deadline = TimestampTzPlusMilliseconds(GetCurrentTimestamp(), timeout_ms);
	CvgConn    *conn;
	CvgHosts	hosts;
	char	   *problem;

	/* try each name server once, so that a lookup takes about as long as the timeout; keep an existing setting */
	(void) setenv("RES_OPTIONS", psprintf("timeout:%d attempts:1", Max(timeout_ms / 2000, 1)), 0);
	get_hosts(conninfo, &hosts);
	problem = cvg_lookup_hosts(&hosts, timeout_ms);
	if (problem != NULL)
		report_not_connected(name, problem);
	conn = MemoryContextAllocZero(TopMemoryContext, sizeof(CvgConn));
	conn->name = MemoryContextStrdup(TopMemoryContext, name);
	PG_TRY();
	{
		conn->pg = start_connection(conninfo, &hosts, application_name);
		if (conn->pg == NULL)
		{
			ReleaseExternalFD();
			ereport(ERROR,
					(errcode(ERRCODE_OUT_OF_MEMORY),
					 errmsg("out of memory")));
		}
		if (PQstatus(conn->pg) != CONNECTION_BAD && !poll_connection(conn->pg, deadline, timeout_ms))
			report_not_connected(name, psprintf("There was no answer within %d ms.", timeout_ms));
		if (PQstatus(conn->pg) != CONNECTION_OK)
			report_not_connected(name, psprintf("%s%s", cvg_name_hosts(&hosts, pchomp(PQerrorMessage(conn->pg))),
												explain_no_password(conn->pg)));
		PQsetNoticeProcessor(conn->pg, receive_notice, conn);
		if (PQsetnonblocking(conn->pg, 1) != 0)
			report_connection_error(conn);
		conn->wait_set = cvg_create_wait_event_set(3);
		AddWaitEventToSet(conn->wait_set, WL_LATCH_SET, PGINVALID_SOCKET, MyLatch, NULL);
		AddWaitEventToSet(conn->wait_set, WL_EXIT_ON_PM_DEATH, PGINVALID_SOCKET, NULL, NULL);
		conn->socket_pos = AddWaitEventToSet(conn->wait_set, WL_SOCKET_READABLE,
											 PQsocket(conn->pg), NULL, NULL);
		set_up_session(conn, timeout_ms);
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
cvg_conn_close(CvgConn *conn)
{
	if (conn == NULL)
		return;
	if (conn->wait_set != NULL)
		FreeWaitEventSet(conn->wait_set);
	libpqsrv_disconnect(conn->pg);
	pfree(conn->name);
	pfree(conn);
}

void
cvg_conn_use(const char *name, const char *conninfo, const char *application_name,
			 int timeout_ms, CvgConnFn fn, void *arg)
{
	CvgConn    *conn = cvg_conn_open(name, conninfo, application_name, timeout_ms);

	PG_TRY();
	{
		fn(conn, arg);
	}
	PG_FINALLY();
	{
		cvg_conn_close(conn);
	}
	PG_END_TRY();
}

const char *
cvg_conn_encoding(CvgConn *conn)
{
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
		ereport(ERROR,
				(errcode(ERRCODE_CONNECTION_FAILURE),
				 errmsg("peer \"%s\" does not answer", conn->name),
				 errdetail("Nothing was heard from it for %d ms.", timeout_ms)));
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
				 errmsg("peer \"%s\" does not answer", conn->name),
				 errdetail("Only " INT64_FORMAT " bytes were heard from it in %d ms.",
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
		check_pace(conn, timeout_ms);
	if (conn->notices > MAX_NOTICES)
		cvg_report_bad_answer(conn->name, psprintf("There are more than %d notices in it.", MAX_NOTICES));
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
	finish_sending(conn, PQsendQuery(conn->pg, sql) && PQsetSingleRowMode(conn->pg), timeout_ms);
	return read_answer(conn, timeout_ms);
}

/* Asking first avoids an error in the log of an older peer. */
bool
cvg_conn_has_function(CvgConn *conn, const char *signature, int timeout_ms)
{
	char	   *sql = psprintf("SELECT pg_catalog.to_regprocedure('%s') IS NOT NULL", signature);
	char	   *answer = run_sql(conn, sql, timeout_ms);

	return answer != NULL && strcmp(answer, "t") == 0;
}

void
cvg_conn_prepare(CvgConn *conn, const char *function, int timeout_ms)
{
	char	   *query;

	if (conn->pooled)
		return;
	query = psprintf("SELECT %s($1)", function);
	finish_sending(conn, PQsendPrepare(conn->pg, function, query, 1, NULL), timeout_ms);
	(void) read_answer(conn, timeout_ms);
	pfree(query);
}

bool
cvg_conn_try_prepare(CvgConn *conn, const char *function, int timeout_ms)
{
	if (!cvg_conn_has_function(conn, psprintf("%s(pg_catalog.bytea)", function), timeout_ms))
		return false;
	cvg_conn_prepare(conn, function, timeout_ms);
	return true;
}

/* Send the call, as a prepared statement unless we are behind a pooler. */
static void
send_call(CvgConn *conn, const char *function, CvgSlice arg, int timeout_ms)
{
	const char *const values[1] = {(const char *) arg.data};
	const int	lengths[1] = {(int) arg.len};
	const int	formats[1] = {1};
	int			sent;

	if (conn->pooled)
	{
		char	   *query = psprintf("SELECT %s($1)", function);

		sent = PQsendQueryParams(conn->pg, query, 1, NULL, values, lengths, formats, 1);
		pfree(query);
	}
	else
		sent = PQsendQueryPrepared(conn->pg, function, 1, values, lengths, formats, 1);
	finish_sending(conn, sent && PQsetSingleRowMode(conn->pg), timeout_ms);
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
	if (conn->pooled)
	{
		/* begin the transaction of the call; cvg_conn_recv() ends it */
		send_settings(conn, BEGIN_CALL, "SET LOCAL", FIRST_TRANSACTION_SETTING, timeout_ms);
		if (conn->greeting != NULL)
		{
			send_call(conn, "converge.hello", conn->greeting(conn->greeting_arg), timeout_ms);
			(void) read_answer(conn, timeout_ms);	/* it was checked when we connected */
		}
		conn->calling = true;
	}
	send_call(conn, function, arg, timeout_ms);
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
	if (!valid)
		cvg_report_bad_answer(conn->name, NULL);
	if (copy == NULL)
		ereport(ERROR,
				(errcode(ERRCODE_OUT_OF_MEMORY),
				 errmsg("out of memory"),
				 errdetail("A message from peer \"%s\" has %d bytes.", conn->name, len)));
	return cvg_slice(copy, len);
}

bool
cvg_conn_recv(CvgConn *conn, int timeout_ms, CvgSlice *row)
{
	for (;;)
	{
		PGresult   *res;

		while (PQisBusy(conn->pg))
			await_input(conn, timeout_ms);
		res = PQgetResult(conn->pg);
		if (res == NULL)
		{
			if (PQstatus(conn->pg) == CONNECTION_BAD)
				report_connection_error(conn);
			if (conn->calling)
			{
				conn->calling = false;
				(void) run_sql(conn, "COMMIT", timeout_ms);
			}
			return false;
		}
		switch (PQresultStatus(res))
		{
			case PGRES_SINGLE_TUPLE:
				*row = take_value(conn, res);
				return true;
			case PGRES_TUPLES_OK:
			case PGRES_COMMAND_OK:
				PQclear(res);
				break;
			default:
				report_remote_error(conn, res);
		}
	}
}

bool
cvg_conn_poll(CvgConn *conn, CvgSlice *row)
{
	CvgSlice	next;

	if (PQconsumeInput(conn->pg) == 0)
		report_connection_error(conn);
	while (!PQisBusy(conn->pg))
	{
		if (!cvg_conn_recv(conn, END_MS, &next))
			return true;
		*row = next;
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
		AddWaitEventToSet(set, WL_SOCKET_READABLE, PQsocket(conns[i]->pg), NULL, NULL);
	(void) WaitEventSetWait(set, timeout_ms, &occurred, 1, cvg_wait_event(event));
	FreeWaitEventSet(set);
	if (occurred.events & WL_LATCH_SET)
		ResetLatch(MyLatch);
	CHECK_FOR_INTERRUPTS();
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
 * One call on its own connection
 * ----------
 */

#define CONNECT_MS	5000

typedef struct Asked
{
	const char *name;
	const char *conninfo;
	const char *application_name;
	const char *function;
	CvgSlice	request;
	int			answer_ms;
	CvgConn    *conn;
	CvgSlice	answer;
} Asked;

/* A CvgAttemptFn. */
static void
connect_and_ask(void *arg)
{
	Asked	   *asked = arg;

	asked->conn = cvg_conn_open(asked->name, asked->conninfo, asked->application_name, Min(CONNECT_MS, asked->answer_ms));
	if (cvg_conn_try_prepare(asked->conn, asked->function, CONNECT_MS))
		asked->answer = cvg_conn_call(asked->conn, asked->function, asked->request, asked->answer_ms);
}

CvgSlice
cvg_ask_peer(const char *name, const char *conninfo, const char *application_name, const char *function,
			 CvgSlice request, int answer_ms, ErrorData **error)
{
	Asked		asked = {name, conninfo, application_name, function, request, answer_ms};

	*error = cvg_attempt(connect_and_ask, &asked);
	cvg_conn_close(asked.conn);
	return *error == NULL ? asked.answer : cvg_slice(NULL, 0);
}
