/*-------------------------------------------------------------------------
 *
 * temp_conn.c
 *	  Connections to a peer that are opened for one purpose, and closed even after an error.
 *
 * The two exported functions are declared and described in conn.h.  cvg_conn_use() runs a callback
 * on a new connection.  cvg_ask_peer() calls one function on the peer, another node, and returns an
 * error instead of raising it.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/peer/conn.h"
#include "node/sql/try_catch.h"

void
cvg_conn_use(const char *name, const char *conninfo, const char *application_name,
			 CvgConnFn fn, void *arg)
{
	CvgConn    *conn = cvg_conn_open(name, conninfo, application_name, 0);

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

/* The arguments of cvg_ask_peer(), and what connect_and_ask() has produced. */
typedef struct PeerCall
{
	const char *name;			/* of the peer */
	const char *conninfo;
	const char *application_name;
	const char *function;
	CvgSlice	request;		/* the function's argument */
	int			connect_ms;		/* limit on connecting, over all of the peer's addresses */
	int			answer_ms;		/* timeout of the call */
	CvgConn    *conn;			/* NULL until connecting starts; the caller closes it */
	CvgSlice	answer;			/* stays empty if the peer lacks the function */
} PeerCall;

/*
 * Connect to the peer, and call the function if the peer has it.  cvg_attempt() runs this and
 * catches its errors.
 */
static void
connect_and_ask(void *arg)
{
	PeerCall   *call = arg;

	call->conn = cvg_conn_start(call->name, call->conninfo, call->application_name,
								 call->function);
	/* wait until we are connected; false if the peer lacks the function */
	if (cvg_conn_await_start(call->conn, call->connect_ms))
		call->answer = cvg_conn_call(call->conn, call->function, call->request,
									  call->answer_ms);
}

CvgSlice
cvg_ask_peer(const char *name, const char *conninfo, const char *application_name,
			 const char *function, CvgSlice request, int answer_ms, ErrorData **error)
{
	return cvg_ask_peer_within(name, conninfo, application_name, function, request, INT_MAX,
							   answer_ms, error);
}

CvgSlice
cvg_ask_peer_within(const char *name, const char *conninfo, const char *application_name,
					const char *function, CvgSlice request, int connect_ms, int answer_ms,
					ErrorData **error)
{
	PeerCall	call = {name, conninfo, application_name, function, request, connect_ms, answer_ms};

	*error = cvg_attempt(connect_and_ask, &call);
	cvg_conn_close(call.conn);
	return *error == NULL ? call.answer : cvg_slice(NULL, 0);
}
