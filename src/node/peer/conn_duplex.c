/*-------------------------------------------------------------------------
 *
 * conn_duplex.c
 *	  A client connection to a peer's converge.relay(), on which both sides send packets.
 *
 * On this connection the client sends most of the bytes, and the server may be unable to take them
 * for a long time, while it applies earlier ones.  tcp_user_timeout would mistake that for a broken
 * network link.  So we turn it off, and rely on the heartbeats that converge.relay() sends.  Only
 * time that we spend waiting counts as silence of the peer.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/socket.h>

#include "core/stream/relay.h"
#include "node/backend/wait_event.h"
#include "node/peer/conn_duplex.h"
#include "node/peer/connect.h"
#include "node/peer/fixed_queries.h"
#include "node/shmem.h"
#include "utils/builtins.h"

/* A connection to a peer's converge.relay(). */
struct CvgDuplex
{
	const char *name;			/* of the peer */
	PGconn	   *pg;
	char	   *packet;			/* the last packet received, allocated by libpq; or NULL */
	int64		silent_us;		/* time spent waiting since the last event on the socket */
	bool		broken;			/* see cvg_duplex_is_broken() */
};

/*
 * Mark the connection as broken, and raise the peer's error from a result.  If res is NULL or has
 * no such error, raise libpq's error about the connection.
 */
static void
report_error(CvgDuplex *d, const PGresult *res)
{
	const char *state = PQresultErrorField(res, PG_DIAG_SQLSTATE);
	const char *primary = PQresultErrorField(res, PG_DIAG_MESSAGE_PRIMARY);
	const char *detail = PQresultErrorField(res, PG_DIAG_MESSAGE_DETAIL);
	const char *hint = PQresultErrorField(res, PG_DIAG_MESSAGE_HINT);

	d->broken = true;
	if (primary == NULL || state == NULL || strlen(state) != 5)
		ereport(ERROR,
				(errcode(ERRCODE_CONNECTION_FAILURE),
				 errmsg("lost the connection to peer \"%s\"", d->name),
				 errdetail_internal("%s", pchomp(PQerrorMessage(d->pg)))));
	ereport(ERROR,
			(errcode(MAKE_SQLSTATE(state[0], state[1], state[2], state[3], state[4])),
			 errmsg("peer \"%s\": %s", d->name, primary),
			 detail != NULL ? errdetail_internal("%s", detail) : 0,
			 hint != NULL ? errhint("%s", hint) : 0));
}

/*
 * Wait for events on a socket or for the latch, process interrupts, and return what has occurred.
 */
static int
wait_for(pgsocket socket, int events, long timeout_ms, CvgWaitEvent name)
{
	int			occurred;

	occurred = WaitLatchOrSocket(MyLatch, WL_LATCH_SET | WL_TIMEOUT | WL_EXIT_ON_PM_DEATH | events,
								 socket, timeout_ms, cvg_wait_event(name));
	if (occurred & WL_LATCH_SET)
		ResetLatch(MyLatch);
	CHECK_FOR_INTERRUPTS();
	return occurred;
}

/*
 * Wait for input or for the given other events, and let libpq read what has arrived.  May return
 * before timeout_ms.  Raises an ERROR if the peer has been silent for too long.
 */
static void
await_socket(CvgDuplex *d, int events, long timeout_ms)
{
	int64		begin = cvg_boot_clock();
	int			occurred = wait_for(PQsocket(d->pg), events | WL_SOCKET_READABLE,
									Min(timeout_ms, CVG_RELAY_HEARTBEAT_MS), CVG_WAIT_RELAY);

	d->silent_us = (occurred & WL_SOCKET_MASK) ? 0 : d->silent_us + cvg_boot_clock() - begin;
	if ((occurred & WL_SOCKET_READABLE) && PQconsumeInput(d->pg) == 0)
		report_error(d, NULL);
	if (d->silent_us < CVG_RELAY_SILENCE_MS * INT64CONST(1000))
		return;
	d->broken = true;
	ereport(ERROR,
			(errcode(ERRCODE_CONNECTION_FAILURE),
			 errmsg("peer \"%s\" did not respond", d->name),
			 errdetail("No data was received from the peer for %d ms.", CVG_RELAY_SILENCE_MS)));
}

/*
 * Wait until the socket has taken all that libpq has buffered.  "queued" is the result of the libpq
 * function that buffered it; anything but 1 is reported as an error.
 */
static void
flush(CvgDuplex *d, int queued)
{
	int			left = -1;

	while (queued == 1 && (left = PQflush(d->pg)) > 0)
		await_socket(d, WL_SOCKET_WRITEABLE, CVG_RELAY_HEARTBEAT_MS);
	if (left < 0)
		report_error(d, NULL);
}

CvgDuplex *
cvg_duplex_open(const char *name, const char *conninfo, const char *application_name)
{
	CvgConnector *connector = cvg_connector_create(name, conninfo, application_name, NULL, 0);
	CvgDuplex  *d = palloc0_object(CvgDuplex);
	CvgSession	session;

	while (!cvg_connector_poll(connector, &session))
	{
		CvgSocketWait wait = cvg_connector_wait(connector);

		(void) wait_for(wait.socket, wait.events, wait.timeout_ms, CVG_WAIT_CONNECT);
	}
	cvg_connector_free(connector);
	if (session.pooled)
		ereport(ERROR,
				(errcode(ERRCODE_FEATURE_NOT_SUPPORTED),
				 errmsg("cannot send changes to peer \"%s\" through a connection pooler", name),
				 errdetail("This node is an inbound peer of that node."),
				 errhint("Specify a direct connection to the server in converge.peers.")));
	d->name = pstrdup(name);
	d->pg = session.pg;
#ifdef TCP_USER_TIMEOUT
	(void) setsockopt(PQsocket(d->pg), IPPROTO_TCP, TCP_USER_TIMEOUT, &(int) {0}, sizeof(int));
#endif
	return d;
}

const char *
cvg_duplex_user(const CvgDuplex *d)
{
	return PQuser(d->pg);
}

void
cvg_duplex_begin(CvgDuplex *d, CvgSlice request)
{
	char	   *hex = palloc0(2 * request.len + 1);
	PGresult   *res;

	(void) hex_encode((const char *) request.data, request.len, hex);
	flush(d, PQsendQuery(d->pg, psprintf(CVG_QUERY_RELAY, hex)));
	while (PQisBusy(d->pg))
		await_socket(d, 0, CVG_RELAY_HEARTBEAT_MS);
	res = PQgetResult(d->pg);
	if (PQresultStatus(res) != PGRES_COPY_BOTH)
		report_error(d, res);
	PQclear(res);
}

void
cvg_duplex_send(CvgDuplex *d, CvgSlice packet)
{
	flush(d, PQputCopyData(d->pg, (const char *) packet.data, (int) packet.len));
}

bool
cvg_duplex_receive(CvgDuplex *d, CvgSlice *packet)
{
	int			len;

	PQfreemem(d->packet);
	d->packet = NULL;
	len = PQgetCopyData(d->pg, &d->packet, 1);
	if (len < 0)
		report_error(d, len == -1 && !PQisBusy(d->pg) ? PQgetResult(d->pg) : NULL);
	*packet = cvg_slice(d->packet, len);
	return len > 0;
}

void
cvg_duplex_wait(CvgDuplex *d, long timeout_ms)
{
	await_socket(d, 0, timeout_ms);

	/* if the latch was set, the wait may not have reported that the socket is readable */
	if (PQconsumeInput(d->pg) == 0)
		report_error(d, NULL);
}

bool
cvg_duplex_is_broken(const CvgDuplex *d)
{
	return d->broken;
}
