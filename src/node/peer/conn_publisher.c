/*-------------------------------------------------------------------------
 *
 * conn_publisher.c
 *	  Asking the publisher of a logical replication subscription, which need not have pg_converge.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "core/base/backoff.h"
#include "libpq/libpq-be-fe-helpers.h"
#include "mb/pg_wchar.h"
#include "node/backend/wait_event.h"
#include "node/peer/conn_publisher.h"
#include "storage/latch.h"
#include "utils/timestamp.h"

#define ANSWER_MS		5000

/* Wait for these events of a connection's socket.  Returns false at the deadline. */
static bool
await_socket(PGconn *pg, int events, TimestampTz deadline)
{
	long		left;

	while ((left = cvg_left_ms(deadline, GetCurrentTimestamp(), ANSWER_MS)) > 0)
	{
		int			fired =
			WaitLatchOrSocket(MyLatch, WL_LATCH_SET | WL_TIMEOUT | WL_EXIT_ON_PM_DEATH | events,
							  PQsocket(pg), left, cvg_wait_event(CVG_WAIT_CONNECT));

		ResetLatch(MyLatch);
		CHECK_FOR_INTERRUPTS();
		if (fired & events)
			return true;
	}
	return false;
}

/* Complete a connection that has been started, and return as cvg_ask_publisher() does. */
static char *
ask(PGconn *pg, const char *query)
{
	TimestampTz deadline = TimestampTzPlusMilliseconds(GetCurrentTimestamp(), ANSWER_MS);
	PGresult   *res;
	char	   *value;

	for (PostgresPollingStatusType status = PGRES_POLLING_WRITING; status != PGRES_POLLING_OK;
		 status = PQconnectPoll(pg))
	{
		if (PQstatus(pg) == CONNECTION_BAD ||
			!await_socket(pg, status == PGRES_POLLING_READING ? WL_SOCKET_READABLE :
						  WL_SOCKET_WRITEABLE, deadline))
			return NULL;
	}
	if (!PQsendQuery(pg, query))
		return NULL;
	while (PQisBusy(pg))
	{
		if (!await_socket(pg, WL_SOCKET_READABLE, deadline) || !PQconsumeInput(pg))
			return NULL;
	}
	res = PQgetResult(pg);
	value = PQntuples(res) > 0 && !PQgetisnull(res, 0, 0) ? pstrdup(PQgetvalue(res, 0, 0)) : NULL;
	PQclear(res);
	return value;
}

char *
cvg_ask_publisher(const char *conninfo, const char *query)
{
	/* as for the subscription's own connections, no schema of the publisher's users is searched */
	const char *const keywords[] = {"dbname", "client_encoding", "options", NULL};
	const char *const values[] = {conninfo, GetDatabaseEncodingName(), "-c search_path=", NULL};
	PGconn	   *pg;
	char	   *volatile value = NULL;

	libpqsrv_connect_prepare();
	pg = PQconnectStartParams(keywords, values, 1);
	if (pg == NULL)
	{
		ReleaseExternalFD();
		return NULL;
	}
	PG_TRY();
	{
		value = ask(pg, query);
	}
	PG_FINALLY();
	{
		libpqsrv_disconnect(pg);
	}
	PG_END_TRY();
	return value;
}
