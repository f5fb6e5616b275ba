/*-------------------------------------------------------------------------
 *
 * channel.c
 *	  Calling a peer over a connection that this peer has opened to us.
 *
 * We exchange packets (core/stream/relay.h) with the relay, the backend of the peer's connection,
 * through two queues in shared memory.  A message consists of one or more packets, and the first
 * byte of a packet, its "letter", gives its type.  We send TAKEN, so that the peer opens another
 * idle connection, and it answers OPEN, with its encoding and functions.  Each CALL is then
 * answered, in order, by any number of ROWs and an END, or by an ERROR.  PIECE says that the
 * message continues in the next packet.
 *
 * Sending never waits: what does not fit into the queue is kept, and is sent while we wait for
 * rows.  So full queues in both directions cause no deadlock.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "core/stream/relay.h"
#include "mb/pg_wchar.h"
#include "node/backend/error_causes.h"
#include "node/backend/wait_event.h"
#include "node/guc.h"
#include "node/peer/branch_calls.h"
#include "node/peer/channel.h"
#include "node/peer/inbound.h"
#include "node/peer/traffic.h"
#include "node/shmem/auto_join_state.h"
#include "storage/shm_mq.h"
#include "utils/memutils.h"

/* One session with an inbound peer. */
struct CvgChannel
{
	MemoryContext mcxt;			/* contains this struct and all that it points to */
	char	   *name;			/* of the peer */
	char	   *role;			/* that the peer must connect as; for messages */
	char	   *function;		/* that the caller wants to call, or "" */
	int64		created_at;		/* by cvg_boot_clock() */
	int64		timeout_us;		/* how long to wait for a connection */
	bool		to_source;		/* this database is joining through the peer */
	bool		has_called;		/* we have asked for one, ... */
	bool		is_dialing;		/* ... and the peer will hear of that */

	dsm_segment *segment;		/* the relay's queues; NULL until a connection is taken */
	shm_mq_handle *in;			/* packets from the peer */
	shm_mq_handle *out;			/* packets to the peer */
	List	   *unsent;			/* packets (CvgBuf) that did not fit into the queue yet */
	CvgBuf		message;		/* what has arrived of the next message */

	char	   *encoding;		/* of the peer's database; NULL until the channel is open */
	List	   *functions;		/* names of the functions that the peer has */
	int64		called;			/* number of the last call that was sent */
	int64		ended;			/* number of the last call that has ended */
};

CvgChannel *
cvg_channel_create(const char *name, const char *role, const char *function, int timeout_ms)
{
	MemoryContext mcxt = AllocSetContextCreate(TopMemoryContext, "pg_converge channel",
											   ALLOCSET_DEFAULT_SIZES);
	MemoryContext old = MemoryContextSwitchTo(mcxt);
	CvgChannel *c = palloc_object(CvgChannel);

	*c = (CvgChannel) {mcxt, pstrdup(name), pstrdup(role), pstrdup(function ? function : "")};
	c->created_at = cvg_boot_clock();
	c->timeout_us = Max(timeout_ms, cvg_connect_timeout_s * 1000) * INT64CONST(1000);
	c->message = cvg_new_buf();

	/* the source has been turned away until now, so it dials only after a pause */
	c->to_source = cvg_is_source(name);
	if (c->to_source)
		c->timeout_us += cvg_max_retry_interval_ms * INT64CONST(1000);
	MemoryContextSwitchTo(old);
	return c;
}

void
cvg_channel_free(CvgChannel *c)
{
	if (c->segment != NULL)
		dsm_detach(c->segment);
	MemoryContextDelete(c->mcxt);
}

/* ----------
 * Packets
 * ----------
 */

/* Raise the ERROR for a relay that has gone. */
static void
report_lost(const CvgChannel *c)
{
	ereport(ERROR,
			(errcode(ERRCODE_CONNECTION_FAILURE),
			 errmsg("lost the connection to peer \"%s\"", c->name),
			 errdetail("The inbound connection was closed.")));
}

/* Raise the ERROR for a packet that is malformed or unexpected. */
static void
report_invalid(const CvgChannel *c)
{
	ereport(ERROR,
			(errcode(ERRCODE_PROTOCOL_VIOLATION),
			 errmsg("peer \"%s\" sent an invalid packet", c->name)));
}

/*
 * Send as many unsent packets as fit into the queue.  If the relay has gone, nothing is reported
 * here: receive_packet() notices that once it has read all that the relay had sent.
 */
static void
send_some(CvgChannel *c)
{
	while (c->unsent != NIL)
	{
		CvgBuf	   *packet = linitial(c->unsent);

		if (shm_mq_send(c->out, packet->len, packet->data, true, true) != SHM_MQ_SUCCESS)
			return;
		c->unsent = list_delete_first(c->unsent);
		cvg_buf_free(packet);
		pfree(packet);
	}
}

/*
 * Split a message into packets, and send those that fit into the queue.  The rest are sent later.
 */
static void
send_message(CvgChannel *c, uint8 letter, CvgSlice bytes)
{
	MemoryContext old = MemoryContextSwitchTo(c->mcxt);
	bool		last = false;

	while (!last)
	{
		CvgBuf	   *packet = palloc_object(CvgBuf);

		*packet = cvg_new_buf();
		last = cvg_packet_next(letter, &bytes, packet);
		c->unsent = lappend(c->unsent, packet);
	}
	MemoryContextSwitchTo(old);
	send_some(c);
}

/*
 * Append the next packet to c->message, and return its letter, or 0 if none has arrived.  Also
 * sends unsent packets.  Does not wait.
 */
static uint8
receive_packet(CvgChannel *c)
{
	Size		len;
	void	   *data;
	shm_mq_result result;
	uint8		letter;

	Assert(c->segment != NULL);
	send_some(c);
	result = shm_mq_receive(c->in, &len, &data, true);
	if (result == SHM_MQ_WOULD_BLOCK)
		return 0;
	if (result == SHM_MQ_DETACHED)
		report_lost(c);
	letter = cvg_packet_add(&c->message, cvg_slice(data, len));
	if (letter == 0)
		report_invalid(c);
	return letter;
}

/*
 * Read the next string of a message, and return a palloc'ed copy.  The copy ends before the first
 * byte that is invalid in our database encoding.
 */
static char *
get_text(CvgReader *r)
{
	char	   *text = cvg_slice_string(cvg_get_slice(r, r->len));

	text[pg_encoding_verifymbstr(GetDatabaseEncoding(), text, strlen(text))] = '\0';
	return text;
}

/* Raise the peer's error, which is in c->message, with the peer's SQLSTATE. */
static void
report_remote_error(const CvgChannel *c)
{
	CvgReader	r = cvg_reader(cvg_buf_slice(&c->message));
	char	   *state = get_text(&r);
	char	   *primary = get_text(&r);
	char	   *detail = get_text(&r);
	char	   *hint = get_text(&r);
	const char *cause = cvg_reader_has_more(&r) ? get_text(&r) : CVG_CAUSE_AT_PEER;

	if (cvg_reader_finish(&r, NULL) != CVG_OK || strlen(state) != 5)
		report_invalid(c);
	ereport(ERROR,
			(errcode(MAKE_SQLSTATE(state[0], state[1], state[2], state[3], state[4])),
			 cvg_errcause(cause),
			 errmsg("peer \"%s\": %s", c->name, primary),
			 detail[0] != '\0' ? errdetail_internal("%s", detail) : 0,
			 hint[0] != '\0' ? errhint("%s", hint) : 0));
}

/* ----------
 * Opening
 * ----------
 */

/*
 * Attach to the queues of a relay, and tell the peer that its idle connection is taken.  c->segment
 * stays NULL if the relay has just exited.
 */
static void
attach(CvgChannel *c, dsm_handle handle)
{
	MemoryContext old;
	char	   *queues;

	Assert(c->segment == NULL);
	c->segment = dsm_attach(handle);
	if (c->segment == NULL)
		return;

	/* the channel may outlive the transaction */
	dsm_pin_mapping(c->segment);
	queues = dsm_segment_address(c->segment);
	shm_mq_set_receiver((shm_mq *) queues, MyProc);
	shm_mq_set_sender((shm_mq *) (queues + CVG_RELAY_QUEUE_BYTES), MyProc);
	old = MemoryContextSwitchTo(c->mcxt);
	c->in = shm_mq_attach((shm_mq *) queues, c->segment, NULL);
	c->out = shm_mq_attach((shm_mq *) (queues + CVG_RELAY_QUEUE_BYTES), c->segment, NULL);
	MemoryContextSwitchTo(old);
	send_message(c, CVG_PACKET_TAKEN, cvg_slice_cstring(""));
}

/* Store the peer's encoding and functions from its first message, which is in c->message. */
static void
take_opening(CvgChannel *c)
{
	MemoryContext old = MemoryContextSwitchTo(c->mcxt);
	CvgReader	r = cvg_reader(cvg_buf_slice(&c->message));

	c->encoding = get_text(&r);
	while (cvg_reader_has_more(&r))
		c->functions = lappend(c->functions, get_text(&r));
	MemoryContextSwitchTo(old);
	if (!cvg_reader_ok(&r))
		report_invalid(c);
	cvg_buf_reset(&c->message);
}

bool
cvg_channel_poll_open(CvgChannel *c, bool *has_function)
{
	CvgDb	   *db = cvg_db_find(MyDatabaseId);
	int64		now = cvg_boot_clock();
	int64		gone_at = 0;
	dsm_handle	handle;
	uint8		letter = 0;

	if (!c->has_called && db != NULL)
		c->is_dialing = cvg_inbound_call(db, c->name);
	c->has_called = true;

	/* take the peer's idle connection; if there is none, gone_at is when the last one went */
	if (c->segment == NULL && db != NULL && cvg_inbound_take(db, c->name, &handle, &gone_at))
		attach(c, handle);
	if (c->segment == NULL && c->to_source && cvg_source_take(c->name, &handle))
		attach(c, handle);
	if (c->is_dialing || c->to_source)
		gone_at = Max(gone_at, c->created_at);
	if (c->segment != NULL)
		letter = receive_packet(c);
	if (letter == CVG_PACKET_OPEN)
	{
		take_opening(c);
		*has_function = cvg_channel_has_function(c, c->function);
		return true;
	}
	if (letter != 0)
		report_invalid(c);

	/*
	 * Waiting for a connection is worthwhile only shortly after one was asked for, taken or closed,
	 * while the peer is connecting again.  Other processes may be waiting too and take that one, so
	 * allow twice the timeout in all.
	 */
	if (now - c->created_at > 2 * c->timeout_us ||
		(c->segment == NULL && (gone_at == 0 || now - gone_at > c->timeout_us)))
		ereport(ERROR,
				(errcode(ERRCODE_SQLCLIENT_UNABLE_TO_ESTABLISH_SQLCONNECTION),
				 errmsg("could not connect to peer \"%s\"", c->name),
				 errdetail("It is an inbound peer and has no idle connection to this node."),
				 errhint("That is normal while it is switched off or offline. Otherwise it must "
						 "have this node in converge.peers, and connect as role \"%s\". "
						 "See its server log.",
						 c->role)));
	return false;
}

const char *
cvg_channel_encoding(const CvgChannel *c)
{
	return c->encoding;
}

bool
cvg_channel_has_function(const CvgChannel *c, const char *function)
{
	size_t		len = strcspn(function, "(");

	foreach_ptr(char, name, c->functions)
	{
		if (strlen(name) == len && strncmp(name, function, len) == 0)
			return cvg_may_call_peer(c->name, function);
	}
	return false;
}

/* ----------
 * Calls
 * ----------
 */

bool
cvg_channel_is_busy(const CvgChannel *c)
{
	return c->encoding == NULL || c->ended < c->called;
}

int64
cvg_channel_call(CvgChannel *c, const char *function, CvgSlice arg)
{
	CvgBuf		buf = cvg_new_buf();

	cvg_check_may_call_peer(c->name, function);
	cvg_traffic_call(c->name, true, function, arg.len);
	cvg_put_slice(&buf, cvg_slice_cstring(function));
	cvg_put_bytes(&buf, arg.data, arg.len);
	send_message(c, CVG_PACKET_CALL, cvg_buf_slice(&buf));
	cvg_buf_free(&buf);
	return ++c->called;
}

/* Move the row in c->message to the current memory context, and return it. */
static CvgSlice
take_row(CvgChannel *c)
{
	CvgSlice	row = cvg_slice_copy(cvg_buf_slice(&c->message));
	MemoryContext old = MemoryContextSwitchTo(c->mcxt);

	cvg_traffic_row(c->name, true, row.len);

	/* do not keep the memory of a very long row */
	cvg_buf_free(&c->message);
	c->message = cvg_new_buf();
	MemoryContextSwitchTo(old);
	return row;
}

bool
cvg_channel_next(CvgChannel *c, int64 last, int timeout_ms, CvgSlice *row, int64 *call,
				 void (*on_piece) (void *arg), void *arg)
{
	int64		heard_at = cvg_boot_clock();

	while (c->ended < last)
	{
		uint8		letter = receive_packet(c);
		int64		left_ms;

		if (letter != 0)
			heard_at = cvg_boot_clock();
		switch (letter)
		{
			case CVG_PACKET_ROW:
				*row = take_row(c);
				*call = c->ended + 1;
				return true;
			case CVG_PACKET_END:
				c->ended++;
				break;
			case CVG_PACKET_PIECE:
				if (on_piece != NULL)
					on_piece(arg);
				break;
			case CVG_PACKET_ERROR:
				report_remote_error(c);
				break;
			case 0:
				if (timeout_ms == 0)
					return false;
				left_ms = timeout_ms - (cvg_boot_clock() - heard_at) / 1000;
				if (left_ms <= 0)
					ereport(ERROR,
							(errcode(ERRCODE_CONNECTION_FAILURE),
							 errmsg("peer \"%s\" did not respond", c->name),
							 errdetail("No data was received from the peer for %d ms.",
									   timeout_ms)));
				(void) cvg_wait_latch((long) left_ms, CVG_WAIT_RECEIVER_MAIN);
				break;
			default:
				report_invalid(c);
		}
		CHECK_FOR_INTERRUPTS();
	}
	return false;
}
