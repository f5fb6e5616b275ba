/*-------------------------------------------------------------------------
 *
 * temp_conn.c
 *	  Connections that are opened for one purpose, and closed however that ends.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/catalog/try_catch.h"
#include "node/peer/conn.h"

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

	asked->conn = cvg_conn_start(asked->name, asked->conninfo, asked->application_name,
								 asked->function);
	if (cvg_conn_await_start(asked->conn))
		asked->answer = cvg_conn_call(asked->conn, asked->function, asked->request,
									  asked->answer_ms);
}

CvgSlice
cvg_ask_peer(const char *name, const char *conninfo, const char *application_name,
			 const char *function, CvgSlice request, int answer_ms, ErrorData **error)
{
	Asked		asked = {name, conninfo, application_name, function, request, answer_ms};

	*error = cvg_attempt(connect_and_ask, &asked);
	cvg_conn_close(asked.conn);
	return *error == NULL ? asked.answer : cvg_slice(NULL, 0);
}
