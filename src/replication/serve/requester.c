/*-------------------------------------------------------------------------
 *
 * requester.c
 *	  The session's client as the other end of a call that returns rows until the next call.
 *
 * Input may be hidden in the buffers of TLS.  It is then seen with the next heartbeat.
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

static void
flush_client(void)
{
	if (whereToSendOutput == DestRemote)
		(void) pq_flush();		/* if it fails, the next interrupt ends the session */
}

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

	/* a latch that is set may hide the socket */
	if (occurred == WL_LATCH_SET)
		return WaitEventSetWait(FeBeWaitSet, 0, events, 1, 0) == 1 &&
			events[0].events == WL_SOCKET_READABLE;
	return (occurred & WL_SOCKET_READABLE) != 0;
}

static const CvgRequester client = {flush_client, wait_for_client};

const CvgRequester *cvg_requester = &client;
