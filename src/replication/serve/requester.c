/*-------------------------------------------------------------------------
 *
 * requester.c
 *	  The session's client as the caller of converge.stream().
 *
 * This is the default implementation of requester.h.  We only wait for the socket to become
 * readable, and leave the reading to the server.  Input that is already in the buffers of TLS is
 * therefore not noticed until the next heartbeat, the empty answer that an idle stream sends at
 * intervals.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

/* libpq.h would need the headers of GSSAPI and OpenSSL, for a structure that we do not look at. */
#undef ENABLE_GSS
#undef USE_OPENSSL
#undef USE_SSL

#include "libpq/libpq.h"
#include "miscadmin.h"
#include "node/backend/wait_event.h"
#include "replication/serve/requester.h"
#include "storage/ipc.h"
#include "tcop/tcopprot.h"

/* Send the rows in the server's output buffer to the client. */
static void
flush_client(void)
{
	if (whereToSendOutput == DestRemote)
		(void) pq_flush();		/* if it fails, the next interrupt ends the session */
}

/*
 * Wait until the client has sent more input, the latch is set or the timeout has passed.  Returns
 * true if there is input, or there is no client.
 */
static bool
wait_for_client(long timeout_ms)
{
	WaitEvent	events[FeBeWaitSetNEvents];
	uint32		occurred = 0;
	int			n;

	if (whereToSendOutput != DestRemote || pq_buffer_remaining_data() > 0)
		return true;
	ModifyWaitEvent(FeBeWaitSet, FeBeWaitSetSocketPos, WL_SOCKET_READABLE, NULL);
	n = WaitEventSetWait(FeBeWaitSet, timeout_ms, events, lengthof(events),
						 cvg_wait_event(CVG_WAIT_PULL));
	for (int i = 0; i < n; i++)
		occurred |= events[i].events;
	if (occurred & WL_POSTMASTER_DEATH)
		proc_exit(1);
	if (occurred & WL_LATCH_SET)
		ResetLatch(MyLatch);
	CHECK_FOR_INTERRUPTS();

	/* the server may report only the latch when both are ready, so poll the socket again */
	if (occurred == WL_LATCH_SET)
		return WaitEventSetWait(FeBeWaitSet, 0, events, 1, 0) == 1 &&
			events[0].events == WL_SOCKET_READABLE;
	return (occurred & WL_SOCKET_READABLE) != 0;
}

static const CvgRequester client = {flush_client, wait_for_client};

const CvgRequester *cvg_requester = &client;
