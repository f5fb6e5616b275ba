/*
 * receiver.c: carries out what core/stream/receive.h says, as the server's receiver
 * does: requests to a peer, and apply transactions.
 */
#include "sim.h"

#include "core/base/backoff.h"
#include "core/log/progress.h"
#include "core/stream/fetch_ahead.h"
#include "core/stream/flight.h"
#include "core/stream/receive.h"

#define HEARTBEAT		(500 * MS)
#define ANSWER			(1 * SECOND)
#define HEALTHY			(HEARTBEAT + 1 * SECOND)
#define BROKEN_RETRY	(2 * SECOND)
#define LACK			(2 * SECOND)

/* A server that goes on does so this often at most, with a pause between two answers. */
#define MAX_EARLY		24

/* So many answers of a stream are applied as one at most. */
#define MAX_PILE		4

/* An answer of a stream, and the request that it follows. */
typedef struct Answer
{
	struct Answer *next;
	int			n;
	CvgSlice	body;
	CvgSlice	head_bytes;
	CvgHead		head;
} Answer;

/* The receiver's end of a stream; new for each connection. */
typedef struct Stream
{
	Answer	   *first;			/* those that have arrived */
	Answer	   *last;
	Answer	   *pile[MAX_PILE]; /* those at hand */
	int			npiled;
	int64		heard;
	int64		taken;
	CvgWindow	window;
	bool		broken;			/* a request was lost */
	int			hello;			/* number of the greeting among the calls */
	CvgFlightTotals sent[2 * CVG_MAX_IN_FLIGHT];	/* kick and time of each request */
} Stream;

struct Receiver
{
	Proc		proc;
	int			peer;
	int			peer_id;
	Conn	   *conn;
	bool		streaming;
	bool		admitted;		/* what comes may be applied */
	int64		last_contact;
	int64		contact_clock;	/* that time by the clock of the node */
	int64		connected_at;
	int64		worked_at;		/* by the clock of the node */
	int			failures;
	ReportJob	job;
	int64		deadline;
	bool		heard;
	CvgSlice	body;
	CvgSlice	head_bytes;
	const char *error;
	CvgHead		head;
	int			nearly;			/* answers that came while another was applied */
	CvgSlice	early_body[MAX_EARLY];
	CvgSlice	early_head[MAX_EARLY];
	CvgReceive	loop;
	CvgLack		lack;
	/* apply */
	CvgUnit		units[MAX_UNITS];
	Txn		   *txn;
	int			id;				/* replica id of the entry at hand */
	LockResult	lock;			/* of its origin */
	CvgBody		change_body;
	CvgReader	reader;
	CvgChange	change;
	Entry	   *entry;
	int			nchange;
	RowWork    *row;
	bool		fetch_pending;
	bool		fetch_failed;
	struct Fetch *batch;		/* the rows of the latest round trip */
	uint64		kick;			/* as of the last request ... */
	int64		sent_at;		/* ... and when it was made */
	uint64		heard_kick;		/* as of the request that the answer at hand is to */
	int64		heard_sent_at;
	Stream	   *stream;
	/* parts outlive a connection */
	CvgHeldParts held[CVG_PART_SLOTS];
	uint8		parts[CVG_PART_SLOTS][MAX_PARTS * PART_BYTES];
	size_t		parts_len[CVG_PART_SLOTS];
};

enum
{
	PC_START, PC_HELLO_REPORT, PC_HELLO, PC_REPORT, PC_WAIT, PC_PASS, PC_CHANGE, PC_FETCH,
	PC_COMMIT, PC_CHECK, PC_TAKE, PC_DONE, PC_LACK
};

static Node *
node_of(Receiver *r)
{
	return r->proc.node;
}

static void
go(Receiver *r, int pc, int64 delay)
{
	r->proc.pc = pc;
	schedule(&r->proc, delay);
}

/* ---- what is next ---- */

/* Wait for an answer, if it did not come while the one before was applied. */
static void
await_answer(Receiver *r)
{
	if (r->loop.streams)
	{
		r->heard = r->stream->first != NULL;
		r->error = NULL;
		go(r, PC_WAIT, r->heard ? 1 : HEARTBEAT + ANSWER);
		return;
	}
	r->heard = (r->loop.ahead || r->loop.goes_on) && r->nearly > 0;
	if (r->heard)
	{
		r->body = r->early_body[0];
		r->head_bytes = r->early_head[0];
	}

	/* of other requests the rest is what has come twice */
	r->nearly = r->heard ? r->nearly - 1 : 0;
	memmove(r->early_body, r->early_body + 1, sizeof(CvgSlice) * r->nearly);
	memmove(r->early_head, r->early_head + 1, sizeof(CvgSlice) * r->nearly);
	go(r, PC_WAIT, r->heard ? 1 : HEARTBEAT + ANSWER);
}

/* In the pass, too, others come first. */
static void
go_on(Receiver *r)
{
	const CvgPass *p = &r->loop.pass;

	go(r, PC_PASS, p->step == CVG_PASS_PAUSE ? p->wait_ms * MS :
	   p->step == CVG_PASS_AWAIT ? Min(p->wait_ms, 5) * MS : 1);
}

static void
next_step(Receiver *r)
{
	switch (r->loop.step)
	{
		case CVG_RECEIVE_GREET:
			go(r, PC_HELLO_REPORT, 1);
			break;
		case CVG_RECEIVE_ASK:
			memset(&r->job, 0, sizeof(r->job));
			r->kick = node_of(r)->shm.kick;
			r->sent_at = w.now;
			go(r, PC_REPORT, r->loop.ahead ? 1 : 1 + below(100));
			break;
		case CVG_RECEIVE_HEAR:
			r->heard_kick = r->kick;
			r->heard_sent_at = r->sent_at;
			await_answer(r);
			break;
		case CVG_RECEIVE_CHECK:
			go(r, PC_CHECK, 1);
			break;
		case CVG_RECEIVE_APPLY:
			go_on(r);
			break;
		case CVG_RECEIVE_TAKE:
			go(r, PC_TAKE, 1);
			break;
		case CVG_RECEIVE_PAUSE:
			go(r, PC_DONE, r->loop.wait_us);
			break;
		case CVG_RECEIVE_LACK:
			go(r, PC_LACK, 1);
			break;
	}
}

static void
loop_done(Receiver *r)
{
	cvg_receive_done(&r->loop, HEARTBEAT / MS, wall_clock(node_of(r)));
	next_step(r);
}

static void
pass_done(Receiver *r)
{
	cvg_pass_done(&r->loop.pass, wall_clock(node_of(r)));
	go_on(r);
}

/* ---- errors ---- */

static void
end_with_error(Receiver *r, const char *why)
{
	TRACE("%s: receiver of %s ends: %s", node_of(r)->name, w.nodes[r->peer].name, why);
	if (r->txn != NULL)
		txn_abort(r->txn);
	r->txn = NULL;
	if (r->conn != NULL)
		r->conn->open = false;
	r->conn = NULL;
	r->streaming = r->admitted = false;
	r->failures++;
	r->nearly = 0;
	go(r, PC_START, cvg_backoff_ms(r->failures, 50, 1000, (uint32) rnd()) * MS);
}

/* ---- connecting ---- */

/* What is committed here: a CvgProgressFn. */
static int64
committed(CvgSlice origin, void *arg)
{
	return ((Node *) arg)->shm.seq[id_by_name(origin)];
}

static void
begin(Receiver *r)
{
	Node	   *node = node_of(r);

	if (!node->shm.ready)
	{
		go(r, PC_START, 20 * MS);
		return;
	}
	r->conn = sim_alloc(sizeof(Conn));
	r->conn->from = node->index;
	r->conn->to = r->peer;
	r->conn->epoch_from = node->epoch;
	r->conn->epoch_to = w.nodes[r->peer].epoch;
	r->conn->open = true;
	memset(&r->job, 0, sizeof(r->job));
	cvg_receive_init(&r->loop, r->failures > 0);
	memset(&r->lack, 0, sizeof(r->lack));
	r->loop.streams = w.cfg.streams;
	r->stream = w.cfg.streams ? sim_alloc(sizeof(Stream)) : NULL;
	r->loop.pass.units = r->units;
	next_step(r);
}

typedef struct Message
{
	Conn	   *conn;
	int			n;
	CvgSlice	bytes;
	Call		call;
} Message;

static void
arrive(void *arg)
{
	Message    *m = arg;

	server_hears(m->conn, m->n, m->bytes, m->call);
}

/* TCP has given up on a request.  Until then, answers may still have come. */
static void
give_up(void *arg)
{
	const Conn *conn = arg;
	Receiver   *r = w.nodes[conn->from].receivers[conn->to];

	if (r != NULL && r->conn == conn)
		reset_receiver(r);
}

static void
send(Receiver *r, CvgSlice bytes, Call call)
{
	Message    *m = sim_alloc(sizeof(Message));

	m->conn = r->conn;
	m->n = ++r->conn->nasked;
	m->bytes = bytes;
	m->call = call;
	r->deadline = w.now + HEARTBEAT + ANSWER;
	if (call != CALL_STREAM)
		deliver(r->conn->from, r->conn->to, arrive, m);
	else if (!r->stream->broken &&
			 !deliver_in_order(r->conn->from, r->conn->to, &r->conn->requested_at, w.cfg.line_delay,
							   arrive, m))
	{
		r->stream->broken = true;
		at(HEARTBEAT + ANSWER, give_up, r->conn);
	}
}

static CvgHello
make_hello(Node *node, const CvgReport *self)
{
	CvgHello	hello = {0};

	hello.protocol = CVG_PROTOCOL_VERSION;
	hello.node_name = self->node_name;
	hello.replica_id = self->replica_id;
	hello.boot_id = node->shm.boot_id;
	hello.now = wall_clock(node);
	hello.last_seq = self->last_seq;
	hello.progress = self->progress;
	hello.past = past_clock(node);
	hello.version = cvg_slice_cstring("sim");
	return hello;
}

static void
say_hello(Receiver *r)
{
	CvgReport	self;
	CvgHello	hello;
	CvgBuf		buf;
	int64		delay;

	if (!report_step(node_of(r), &r->job, &delay))
	{
		schedule(&r->proc, delay);
		return;
	}
	self = report_message(node_of(r), &r->job);
	hello = make_hello(node_of(r), &self);
	cvg_buf_init(&buf);
	cvg_hello_encode(&hello, &buf);
	send(r, sim_keep(cvg_buf_slice(&buf)), CALL_HELLO);
	cvg_buf_free(&buf);
	r->heard = false;
	go(r, PC_HELLO, HEARTBEAT + ANSWER);
}

static bool is_brought(CvgSlice origin, void *receiver);

static void
hear_hello(Receiver *r)
{
	Node	   *node = node_of(r);
	CvgHello	hello;
	CvgError	err;
	const char *why;

	if (!r->heard || r->error != NULL)
	{
		end_with_error(r, r->heard ? r->error : "no greeting");
		return;
	}
	if (cvg_hello_decode(r->body, &hello, &err) != CVG_OK)
	{
		fail(-1, "a greeting is not readable: %s", cvg_status_message(err.status));
		return;
	}
	if (is_claimed(node, hello.progress))
	{
		end_with_error(r, "the peer has entries of ours that we do not have");
		return;
	}
	r->conn->server_past = hello.past;
	why = admit_member(node, hello.replica_id, hello.progress, hello.past);
	if (why != NULL)
	{
		turned_away(&w.nodes[r->peer], node->name);
		end_with_error(r, why);
		return;
	}
	r->peer_id = id_by_name(hello.replica_id);
	note_dialed(node, r->peer_id);
	r->loop.pass.rules = (CvgPassRules) {w.ids[r->peer_id].slice, committed, node,
										w.cfg.max_skew, BROKEN_RETRY, PG_INT64_MAX, is_brought, r};
	r->admitted = true;
	r->connected_at = w.now;
	loop_done(r);
}

/* ---- requests ---- */

static CvgLinks
current_links(Receiver *r, CvgLink *items)
{
	Node	   *node = node_of(r);
	CvgLinks	links = {items, w.cfg.redundant ? 0 : MAX_NODES, r->peer, wall_clock(node),
	HEALTHY, w.now - r->connected_at};
	int			i;

	memset(items, 0, sizeof(CvgLink) * MAX_NODES);
	for (i = 0; i < MAX_NODES; i++)
	{
		const Receiver *other = node->receivers[i];

		if (other == NULL || other->peer_id < 0)
			continue;
		items[i].replica_id = w.ids[other->peer_id].slice;
		items[i].streaming = other->streaming;
		items[i].last_contact = other->contact_clock;
		items[i].worked_at = other->streaming ? other->worked_at : 0;
		items[i].starting = !other->streaming && other->failures == 0;
	}
	return links;
}

static bool
is_brought(CvgSlice origin, void *receiver)
{
	CvgLink		items[MAX_NODES];
	CvgLinks	links = current_links(receiver, items);

	return cvg_links_bring(&links, origin);
}

static void
list_exceptions(Receiver *r, CvgRequest *req, CvgSlice *except)
{
	CvgLink		items[MAX_NODES];
	CvgLinks	links = current_links(r, items);

	req->want = CVG_WANT_EXCEPT;
	req->except = except;
	req->nexcept = cvg_links_except(&links, &r->loop.pass.blocks, except);
}

static CvgSlice
position(Receiver *r)
{
	CvgSlice	result;
	CvgBuf		buf;

	cvg_buf_init(&buf);
	if (cvg_pass_position(&r->loop.pass, &buf) != CVG_OK)
		fail(-1, "a position is no clock");
	result = sim_keep(cvg_buf_slice(&buf));
	cvg_buf_free(&buf);
	return result;
}

/* Complete a request for a stream. */
static void
encode_for_stream(Receiver *r, CvgRequest *req, CvgBuf *out)
{
	Stream	   *st = r->stream;

	if (r->loop.requests == 0)
		st->hello = r->conn->nasked;
	else if (r->loop.restart)
		COUNT(stream_restarts);
	req->restart = r->loop.restart;
	req->heard = st->heard;
	memcpy(req->held, r->held, sizeof(r->held));
	cvg_window_request(&st->window, st->taken, 40 * w.cfg.max_units, w.now, req);
	st->taken = 0;
	st->sent[(r->conn->nasked + 1) % lengthof(st->sent)] = (CvgFlightTotals) {.kick = r->kick,
																		   .at = r->sent_at};
	cvg_stream_encode(req, out);
}

/* The report is made. */
static void
send_pull(Receiver *r)
{
	Node	   *node = node_of(r);
	CvgReport	reports[MAX_NODES + 1];
	CvgSlice	except[MAX_NODES + CVG_MAX_BLOCKED];
	CvgRequest	req = {0};
	CvgBuf		buf;

	(void) cvg_pass_unblock(&r->loop.pass, wall_clock(node));
	req.protocol = CVG_PROTOCOL_VERSION;
	req.boot_id = node->shm.boot_id;
	req.max_bytes = 1024 * 1024;
	req.wait_ms = cvg_request_wait_ms(&r->loop.pass.blocks, HEARTBEAT / MS);
	reports[0] = report_message(node, &r->job);
	req.nreports = 1 +
		passed_reports(node, r->peer, r->conn->asked, &r->conn->asked_at, &r->conn->asked_told,
					   reports + 1);
	req.reports = reports;
	req.replica_id = reports[0].replica_id;
	req.progress = reports[0].progress;
	if (r->loop.ahead)
		req.position = position(r);
	if (node->shm.seq[r->peer_id] == r->job.progress[r->peer_id])
		req.anchor_stamp = node->shm.stamp[r->peer_id];
	list_exceptions(r, &req, except);
	cvg_buf_init(&buf);
	if (r->loop.streams)
		encode_for_stream(r, &req, &buf);
	else
		cvg_follow_encode(&req, &buf);
	send(r, sim_keep(cvg_buf_slice(&buf)), r->loop.streams ? CALL_STREAM : CALL_FOLLOW);
	cvg_buf_free(&buf);
}

static void
make_request(Receiver *r)
{
	int64		delay;

	if (!report_step(node_of(r), &r->job, &delay))
	{
		schedule(&r->proc, delay);
		return;
	}
	if (r->job.id != node_of(r)->mem.self)
	{
		end_with_error(r, "this node has got a new replica id");
		return;
	}
	send_pull(r);
	loop_done(r);
}

/* A message of the server arrives. */
void
receiver_hears(Conn *conn, int n, CvgSlice body, CvgSlice head, const char *error)
{
	Node	   *node = &w.nodes[conn->from];
	Receiver   *r = node->receivers[conn->to];
	bool		streamed = conn->stream != NULL && head.len > 0;

	if (conn->epoch_from != node->epoch || r == NULL || r->conn != conn || !conn->open ||
		(n != 0 && n != conn->nasked && !streamed))
	{
		COUNT(late_messages);
		return;
	}
	if (streamed)
	{
		Answer	   *a = sim_alloc(sizeof(Answer));

		*a = (Answer) {NULL, n, body, head};
		*(r->stream->first == NULL ? &r->stream->first : &r->stream->last->next) = a;
		r->stream->last = a;
		if (r->proc.pc == PC_WAIT && !r->heard)
			await_answer(r);
		return;
	}
	/* a greeting has no head; one that comes again is of no use */
	if (error == NULL && (r->proc.pc == PC_HELLO) != (head.len == 0))
		return;
	if ((r->proc.pc != PC_WAIT && r->proc.pc != PC_HELLO) || r->heard)
	{
		/* asked ahead, and still busy */
		if (r->nearly < MAX_EARLY && (r->loop.ahead || r->loop.goes_on) && error == NULL)
		{
			r->early_body[r->nearly] = body;
			r->early_head[r->nearly++] = head;
		}
		return;
	}
	r->heard = true;
	r->body = body;
	r->head_bytes = head;
	r->error = error;
	schedule(&r->proc, 1);
}

/* ---- the response ---- */

static Entry *
find_entry(int id, const CvgUnit *u)
{
	Log		   *log = &w.history[id];
	int			i;

	for (i = 0; i < log->n; i++)
	{
		if (log->rows[i].seq == u->header.seq && log->rows[i].entry->stamp == u->header.stamp)
			return log->rows[i].entry;
	}
	fail(-1, "an entry comes that nobody wrote");
	return NULL;
}

/* The parts that an entry has in a stream, or NULL. */
static const Spill *
spill_of(Receiver *r, const CvgUnit *u)
{
	const Entry *e = r->loop.streams ? find_entry(id_by_name(u->header.origin), u) : NULL;

	return e != NULL ? e->spill : NULL;
}

/* The slot that has all parts of an entry, or -1. */
static int
stored_parts(Receiver *r, const CvgUnit *u)
{
	const Spill *spill = u->nparts > 0 ? spill_of(r, u) : NULL;

	for (int i = 0; i < CVG_PART_SLOTS && spill != NULL; i++)
	{
		CvgBody		body = {.nparts = spill->nparts,.parts_seal = spill->seals[spill->nparts - 1]};

		if (!cvg_held_completes(&r->held[i], &body))
			continue;
		for (int k = 0; k < spill->nparts; k++)
		{
			if (!cvg_slice_eq(cvg_slice(r->parts[i] + k * PART_BYTES, PART_BYTES), spill->parts[k]))
				fail(-1, "%s has stored other parts than those of the entry", node_of(r)->name);
		}
		return i;
	}
	return -1;
}

static void
store_pieces(Receiver *r, CvgReader *reader)
{
	int			slot = cvg_get_u8(reader);
	CvgPiece	piece;

	while (cvg_piece_next(reader, &piece))
	{
		bool		first = piece.part == 1 && piece.offset == 0;

		if (!cvg_held_add(&r->held[slot], &piece))
			return fail(-1, "%s is sent a piece that does not follow what it has",
						node_of(r)->name);
		if (first)
			r->parts_len[slot] = 0;
		memcpy(r->parts[slot] + r->parts_len[slot], piece.bytes.data, piece.bytes.len);
		r->parts_len[slot] += piece.bytes.len;
		r->worked_at = wall_clock(node_of(r));
		COUNT(pieces);
	}
}

static void
decode_units(Receiver *r)
{
	CvgReader	reader;
	CvgEntryHeader header;
	CvgSlice	bytes;

	reader = cvg_reader(r->body);
	if (r->body.len > 0 && cvg_get_u8(&reader) == CVG_MESSAGE_PIECES)
		store_pieces(r, &reader);
	while (r->loop.pass.nunits < MAX_UNITS && cvg_entries_next(&reader, &header, &bytes))
	{
		CvgUnit    *u = &r->units[r->loop.pass.nunits++];
		const Spill *spill;

		memset(u, 0, sizeof(*u));
		u->header = header;
		u->bytes = bytes;
		u->nchanges = 1;
		spill = spill_of(r, u);
		u->nparts = spill != NULL ? spill->nparts : 0;
		u->stored = stored_parts(r, u) >= 0;
		if (u->nparts > 0 && !u->stored)
			fail(-1, "%s is sent an entry before its parts", node_of(r)->name);
	}
	if (!cvg_reader_ok(&reader))
		fail(-1, "entries are not readable");
}

/* Take an answer of a stream, and perhaps some that have piled up behind it. */
static void
decode_stream(Receiver *r)
{
	Stream	   *st = r->stream;
	bool		goes_on = true;

	st->npiled = 0;
	do
	{
		Answer	   *a = st->pile[st->npiled++] = st->first;

		st->first = a->next;
		st->heard++;
		st->taken += (int64) a->body.len;
		if (cvg_head_decode(a->head_bytes, &a->head, NULL) != CVG_OK)
			return fail(-1, "a head is not readable");
		r->head = a->head;
		r->body = a->body;
		goes_on &= a->head.goes_on;
		if (cvg_receive_accept(&r->loop, a->n - st->hello))
			decode_units(r);
		else
			COUNT(stale_answers);
	} while (st->first != NULL && st->npiled < MAX_PILE && !cvg_pass_ends_large(&r->loop.pass) &&
			 r->loop.pass.nunits + w.cfg.max_units <= MAX_UNITS &&
			 id_by_name(r->head.reports[0].replica_id) == r->peer_id);
	counters.piled_up += st->npiled > 1;
	cvg_receive_answered(&r->loop, r->head.more, goes_on);
	next_step(r);
}

static void
decode(Receiver *r)
{
	CvgError	err;

	if (!r->heard || r->error != NULL)
	{
		end_with_error(r, r->heard ? r->error : "no answer");
		return;
	}
	if (r->loop.streams)
		return decode_stream(r);
	if (cvg_head_decode(cvg_slice(r->head_bytes.data, r->head_bytes.len), &r->head, &err) != CVG_OK)
	{
		fail(-1, "a head is not readable: %s", cvg_status_message(err.status));
		return;
	}
	decode_units(r);
	cvg_receive_answered(&r->loop, r->head.more, r->head.goes_on);
	next_step(r);
}

/* The peer may be another one by now, or no member any more. */
static void
check_peer(Receiver *r)
{
	const char *why;

	if (id_by_name(r->head.reports[0].replica_id) != r->peer_id)
	{
		end_with_error(r, "the peer has got another replica id");
		return;
	}
	note_dialed(node_of(r), r->peer_id);
	if (is_claimed(node_of(r), r->head.progress))
	{
		end_with_error(r, "the peer has entries of ours that we do not have");
		return;
	}
	why = admit_member(node_of(r), w.ids[r->peer_id].slice, r->head.progress, r->conn->server_past);
	if (why != NULL)
	{
		turned_away(&w.nodes[r->peer], node_of(r)->name);
		end_with_error(r, why);
		return;
	}
	loop_done(r);
}

/* ---- admission ---- */

static int64
progress_of(CvgSlice origin, void *arg)
{
	Txn		   *t = arg;
	int			id = id_by_name(origin);
	int			i;

	for (i = 0; i < t->norigins; i++)
	{
		if (t->origins[i].id == id)
			return t->origins[i].reached.seq;
	}
	return t->node->shm.seq[id];
}

static int64
last_own(void *arg)
{
	Txn		   *t = arg;

	return t->node->shm.last_seq;
}

static void
count_wait(Receiver *r, CvgVerdict verdict, const CvgClockEntry *missing)
{
	const CvgUnit *u = &r->units[r->loop.pass.at];

	TRACE("%s: entry %s#" INT64_FORMAT " has to wait (%s)", node_of(r)->name, w.ids[r->id].name,
		  u->header.seq,
		  verdict == CVG_WAIT_DEPS ? "dependency" :
			  verdict == CVG_WAIT_CLOCK ? "clock" :
			  verdict == CVG_WAIT_GAP ? "gap" :
			  verdict == CVG_FORKED ? "forked" :
										  "covered or busy");
	if (verdict == CVG_WAIT_DEPS)
	{
		COUNT(waited_deps);
		TRACE("%s: it depends on %s#" INT64_FORMAT, node_of(r)->name,
			  w.ids[id_by_name(missing->id)].name, missing->value);
	}
	else if (verdict == CVG_WAIT_CLOCK)
		COUNT(waited_clock);
	else if (verdict == CVG_WAIT_GAP)
		COUNT(waited_gap);
	else if (verdict == CVG_FORKED)
		COUNT(history_differs);
	else if (verdict == CVG_COVERED)
		COUNT(covered);
}

static void
enter_origin(Txn *t, int id)
{
	int			n = t->norigins++;

	t->origins[n].id = id;
	t->origins[n].reached = (CvgReached) {t->node->shm.seq[id], t->node->shm.stamp[id],
		t->node->shm.horizon[id], 0};
}

static bool
has_origin(Txn *t, int id)
{
	int			i;

	for (i = 0; i < t->norigins; i++)
	{
		if (t->origins[i].id == id)
			return true;
	}
	return false;
}

static void
adopt_stable(Txn *t, CvgSlice stable, bool from_entry)
{
	static CvgBuf joined;
	CvgStableView view = {clock_bytes(t->stable), t->stable_grew};

	cvg_buf_reset(&joined);
	if (cvg_stable_adopt(&view, stable, from_entry, &joined) != CVG_OK)
		fail(-1, "%s: S cannot be adopted", t->node->name);
	if (joined.len > 0 && !from_entry)
		COUNT(stable_late);
	get_clock(view.clock, t->stable);
	t->stable_grew = view.grew;
}

static void
refresh_stable(void *arg)
{
	Txn		   *t = arg;

	adopt_stable(t, clock_bytes(t->node->shm.stable), false);
}

/* What is not in the log any more, everybody has acknowledged. */
static bool
has_entry(CvgSlice origin, int64 seq, CvgStamp stamp, void *arg)
{
	Node	   *node = arg;
	int			id = id_by_name(origin);
	LogRow	   *row = log_find(&node->mem.log[id], seq);

	return row != NULL ? row->entry->stamp == stamp : seq <= node->shm.floor[id];
}

/* Is it one of a former self of ours that goes on under another number? */
static bool
came_back(Node *node, int id, const CvgUnit *u)
{
	int			i;

	for (i = 0; i < w.nids && u->header.seq <= node->mem.moved[id]; i++)
	{
		if (i != id && (i == node->mem.self || node->mem.moved[i] > 0) &&
			log_find(&node->mem.log[i], u->header.seq) != NULL &&
			log_find(&node->mem.log[i], u->header.seq)->entry->stamp == u->header.stamp)
			return true;
	}
	return false;
}

static void
begin_entry(Receiver *r)
{
	const CvgUnit *u = &r->units[r->loop.pass.at];
	Txn		   *t = r->txn;

	stamp_observe(t->node, u->header.stamp);
	adopt_stable(t, r->change_body.stable, true);
	r->entry = find_entry(r->id, u);
	if (r->entry == NULL)
		return;
	t->prevs[t->nentries] = u->header.prev_seq;
	t->entries[t->nentries++] = r->entry;
	r->reader = cvg_reader(r->change_body.changes);
	if ((cvg_moved_is_known(&r->change_body, u->header.stamp, has_entry, t->node) ||
		 came_back(t->node, r->id, u)) &&
		!MUTANT(M_MOVED_TWICE))
	{
		COUNT(moved_known);
		r->reader = cvg_reader(cvg_slice(NULL, 0));
	}
	r->nchange = 0;
	r->row = NULL;
	r->fetch_pending = false;
	COUNT(entries_applied);
	if (r->id != r->peer_id)
		COUNT(forwarded);
	TRACE("%s: applies entry %s#" INT64_FORMAT " via %s", t->node->name, w.ids[r->id].name,
		  u->header.seq, w.nodes[r->peer].name);
	go(r, PC_CHANGE, 1 + below(w.cfg.apply_pause));
}

/* ---- one local transaction ---- */

static void
retry(Receiver *r)
{
	txn_abort(r->txn);
	r->txn = NULL;
	if (!cvg_pass_failed(&r->loop.pass, CVG_FAIL_CONFLICT, (uint32) rnd()))
		fail(-1, "a conflict is not tried again");
	go_on(r);
}

/* The unit at hand has been applied, or need not or cannot be. */
static void
tell_tried(Receiver *r, CvgVerdict verdict, const CvgClockEntry *missing)
{
	if (verdict != CVG_ADMIT)
		count_wait(r, verdict, missing);
	else
		r->worked_at = wall_clock(node_of(r));
	if (verdict == CVG_WAIT_GAP && r->loop.streams && !w.any_lost && !w.set_back)
		fail(-1, "%s finds a gap in a stream", node_of(r)->name);
	if (cvg_pass_tried(&r->loop.pass, verdict, missing, false, wall_clock(node_of(r))) ==
		CVG_BLOCK_END)
		end_with_error(r, "the peer's history differs");
	else
		go(r, PC_PASS, verdict == CVG_ADMIT ? 1 + below(w.cfg.apply_pause) : 1);
}

static bool
try_lock(CvgSlice origin, bool wait, void *arg)
{
	Txn		   *t = arg;
	int			id = id_by_name(origin);
	Receiver   *r = t->receiver;

	r->lock = lock_origin(t, id, wait);
	return r->lock == LOCKED;
}

static void
try_unit(Receiver *r)
{
	const CvgUnit *u = &r->units[r->loop.pass.at];
	Node	   *node = node_of(r);
	CvgAdmission a = {w.ids[node->mem.self].slice, wall_clock(node), w.cfg.max_skew, false,
					  r->txn->origin_locks != 0, progress_of, last_own, try_lock,
					  r->lock == LOCK_WAIT, refresh_stable, r->txn};
	CvgClockEntry missing;
	CvgVerdict	verdict;

	r->id = id_by_name(u->header.origin);
	r->lock = LOCKED;
	if (cvg_sealed_body_decode(&u->header, u->bytes, &r->change_body, NULL) != CVG_OK)
	{
		fail(-1, "a body is not readable");
		return;
	}
	a.holds = has_origin(r->txn, r->id);
	verdict = cvg_admission_decide(&a, &u->header, r->change_body.deps, &missing);
	if (r->lock == LOCK_WAIT)
		schedule(&r->proc, 100 + below(300));
	else if (r->lock == LOCK_FAILED && !a.has_locks)
		retry(r);				/* a deadlock, or it took too long */
	else if (verdict != CVG_ADMIT)
		tell_tried(r, verdict, &missing);
	else
	{
		if (!a.holds)
			enter_origin(r->txn, r->id);
		begin_entry(r);
	}
}

static void
end_entry(Receiver *r)
{
	const CvgUnit *u = &r->units[r->loop.pass.at];
	Txn		   *t = r->txn;
	int			i;

	for (i = 0; i < t->norigins; i++)
	{
		if (t->origins[i].id != r->id)
			continue;
		cvg_reached_entry(&t->origins[i].reached, &u->header, &r->change_body,
						  w.ids[t->node->mem.self].slice);
	}
	tell_tried(r, CVG_ADMIT, NULL);
}

/*
 * Which row a change is about.  One of a table without a key is known by its
 * birth: whatever is stored here under it, or the first that comes of it.
 */
static int
key_of_change(Receiver *r)
{
	Node	   *node = node_of(r);
	CvgSlice	birth;
	int			k;

	if (!KEYLESS(r->change.descriptor))
		return r->change.descriptor;
	birth = birth_of(r->change.state);
	for (k = w.cfg.keyless; k < w.cfg.nkeys; k++)
	{
		const Row  *row = txn_live(r->txn, k)->present ? txn_live(r->txn, k) : txn_tomb(r->txn, k);

		if (!row->present)
			row = &txn_quarantined(r->txn, k)->row;

		if (row->present && cvg_slice_eq(birth_of(row->state), birth))
			return k;
	}
	for (k = w.cfg.keyless; k < w.cfg.nkeys; k++)
	{
		if (cvg_slice_eq(w.births[k], birth))
			return k;
	}
	fail(-1, "%s: a change is of a row that nobody has inserted", node->name);
	return w.cfg.keyless;
}

static void
next_change(Receiver *r)
{
	const CvgDescriptor *descs[MAX_KEYS];
	CvgError	err;
	int			i;

	if (cvg_reader_at_end(&r->reader))
	{
		end_entry(r);
		return;
	}
	for (i = 0; i < w.cfg.nkeys; i++)
		descs[i] = &w.descs[i];
	if (cvg_change_decode(&r->reader, descs, w.cfg.nkeys, &r->change, &err) != CVG_OK)
	{
		fail(-1, "a change is not readable: %s", cvg_status_message(err.status));
		return;
	}
	r->row = row_begin(r->txn, &r->change, key_of_change(r), r->entry, r->nchange);
	r->nchange++;
}

static void start_fetch(Receiver *r);

static void
apply_change(Receiver *r)
{
	int64		delay;

	if (r->row == NULL)
		next_change(r);
	if (r->row == NULL || w.failure != NULL)
		return;
	switch (row_step(r->row, &delay))
	{
		case ROW_DONE:
			r->row = NULL;
			schedule(&r->proc, 1 + below(w.cfg.apply_pause));
			break;
		case ROW_AGAIN:
			schedule(&r->proc, delay);
			break;
		case ROW_FETCH:
			start_fetch(r);
			break;
		case ROW_FAILED:
			r->row = NULL;
			retry(r);
			break;
	}
}

/* ---- fetching a row: another connection ---- */

typedef struct Fetch
{
	Receiver   *r;
	Conn	   *conn;
	RowWork    *row;
	int			key;
	CvgSlice	received;		/* the entries that may use the answers */
	Fetched    *answers;		/* all rows are fetched ahead, by key */
} Fetch;

static void
fetch_back(void *arg)
{
	Fetch	   *f = arg;
	Receiver   *r = f->r;

	if (f->conn->epoch_from != w.nodes[f->conn->from].epoch || r->conn != f->conn ||
		r->proc.pc != PC_FETCH || r->row != f->row)
		return;
	r->batch = f;
	row_fetched(f->row, &f->answers[f->key]);
	TRACE("%s: fetched row %d from %s: %s", node_of(r)->name, f->key, w.nodes[r->peer].name,
		  f->answers[f->key].found ? show_row(f->key, &f->answers[f->key].row) : "nothing");
	go(r, PC_CHANGE, 1);
}

static void
fetch_there(void *arg)
{
	Fetch	   *f = arg;
	Node	   *peer = &w.nodes[f->conn->to];

	if (peer->epoch != f->conn->epoch_to || !peer->running)
		return;
	f->answers = sim_alloc(sizeof(Fetched) * w.cfg.nkeys);
	for (int key = 0; key < w.cfg.nkeys; key++)
		fetch_answer(peer, key, &f->answers[key]);
	deliver(f->conn->to, f->conn->from, fetch_back, f);
}

static void
start_fetch(Receiver *r)
{
	const CvgPass *pass = &r->loop.pass;
	Fetch	   *f = r->batch;

	if (f != NULL && f->conn == r->conn &&
		cvg_fetch_ahead_serves(f->received, &r->units[pass->at].header))
	{
		COUNT(fetched_ahead);
		row_fetched(r->row, &f->answers[row_key(r->row)]);
		go(r, PC_CHANGE, 1);
		return;
	}
	f = sim_alloc(sizeof(Fetch));
	f->received = cvg_slice(NULL, 0);
	for (int i = pass->at; i < pass->nunits; i++)
	{
		if (!r->units[i].is_descriptor)
			f->received = cvg_fetch_ahead_received(f->received, &r->units[i].header);
	}
	f->r = r;
	f->conn = r->conn;
	f->row = r->row;
	f->key = row_key(r->row);
	deliver(r->conn->from, r->conn->to, fetch_there, f);
	go(r, PC_FETCH, ANSWER);
}

/* ---- the end of a transaction ---- */

static void
commit(Receiver *r)
{
	Txn		   *t = r->txn;
	int64		delay;
	int			i;

	switch (recheck_step(t, &delay))
	{
		case ROW_DONE:
			break;
		case ROW_FAILED:
			retry(r);
			return;
		default:
			schedule(&r->proc, delay);
			return;
	}
	for (i = 0; i < t->norigins; i++)
	{
		note_growth(&t->node->shm, t->origins[i].id, t->origins[i].reached.seq);
		t->node->shm.pending[t->origins[i].id] = t->origins[i].reached.seq;
	}
	t->pending_set = true;
	t->node->shm.progress_version++;
	txn_commit_begin(t, false);
	go(r, PC_COMMIT, 1 + below(60));
}

/* ---- the end of a response ---- */

static void
take_head(Receiver *r)
{
	Stream	   *st = r->stream;
	const CvgPass *p = &r->loop.pass;
	int			slot = cvg_pass_ends_large(p) ? stored_parts(r, &p->units[p->nunits - 1]) : -1;

	if (slot >= 0 && p->units[p->nunits - 1].state == CVG_UNIT_DONE)
		r->held[slot] = (CvgHeldParts) {0};
	for (int k = 0; k < (st != NULL ? st->npiled : 1); k++)
	{
		const CvgHead *head = st != NULL ? &st->pile[k]->head : &r->head;
		CvgFlightTotals request = {.kick = r->heard_kick,.at = r->heard_sent_at};

		if (st != NULL)
			request = st->sent[st->pile[k]->n % lengthof(st->sent)];
		for (int i = 0; i < head->nreports; i++)
			absorb_report(node_of(r), &head->reports[i], i == 0 ? request.kick : 0,
						  i == 0 ? request.at : 0);
		pfree(head->reports);
	}
	r->head.reports = NULL;
	r->failures = 0;
	r->streaming = true;
	r->last_contact = w.now;
	r->contact_clock = wall_clock(node_of(r));
	loop_done(r);
}

/* The peer has nothing more to send.  Has it told of more? */
static void
look_for_lack(Receiver *r)
{
	CvgLink		items[MAX_NODES];
	CvgLinks	links = current_links(r, items);
	Node	   *node = node_of(r);

	if (cvg_lack_look(&r->lack, &links, &r->loop.pass.blocks, r->head.progress,
					  w.ids[node->mem.self].slice, committed, node, LACK) && !r->lack.said)
	{
		COUNT(lacks_told);
		TRACE("%s: entries of %s after " INT64_FORMAT " do not come from %s", node->name,
			  r->lack.origin, r->lack.here, w.nodes[r->peer].name);
		r->lack.said = true;
	}
	loop_done(r);
}

static void
pass_step(Receiver *r)
{
	switch (r->loop.pass.step)
	{
		case CVG_PASS_BEGIN:
			r->txn = txn_begin(node_of(r), true);
			r->txn->receiver = r;
			r->lock = LOCKED;
			pass_done(r);
			break;
		case CVG_PASS_TRY:
			try_unit(r);
			break;
		case CVG_PASS_COMMIT:
			commit(r);
			break;
		case CVG_PASS_PAUSE:
		case CVG_PASS_AWAIT:
			pass_done(r);
			break;
		case CVG_PASS_IDLE:
			loop_done(r);
			break;
		case CVG_PASS_LOOK:
		case CVG_PASS_END:
			fail(-1, "the pass has a step that cannot be");
			break;
	}
}

static void
receiver_step(Proc *p)
{
	Receiver   *r = (Receiver *) p;
	int64		delay;

	if (!node_of(r)->shm.ready && p->pc != PC_START && p->pc != PC_COMMIT)
	{
		end_with_error(r, "this node is getting a new replica id");
		return;
	}
	switch (p->pc)
	{
		case PC_START:
			begin(r);
			break;
		case PC_HELLO_REPORT:
			say_hello(r);
			break;
		case PC_HELLO:
			hear_hello(r);
			break;
		case PC_REPORT:
			make_request(r);
			break;
		case PC_WAIT:
			decode(r);
			break;
		case PC_PASS:
			pass_step(r);
			break;
		case PC_CHANGE:
			apply_change(r);
			break;
		case PC_FETCH:
			end_with_error(r, "a row cannot be fetched");
			break;
		case PC_COMMIT:
			if (!txn_commit_step(r->txn, &delay))
			{
				schedule(p, delay);
				break;
			}
			r->txn = NULL;
			pass_done(r);
			break;
		case PC_CHECK:
			check_peer(r);
			break;
		case PC_TAKE:
			take_head(r);
			break;
		case PC_LACK:
			look_for_lack(r);
			break;
		case PC_DONE:
			loop_done(r);
			break;
	}
}

void
start_receiver(Node *node, int peer)
{
	Receiver   *r = (Receiver *) new_proc(node, sizeof(Receiver), receiver_step);

	r->peer = peer;
	r->peer_id = -1;
	node->receivers[peer] = r;
	schedule(&r->proc, around(20 * MS));
}

/* One whose transaction is committing stays: to be called again. */
void
stop_receiver(Node *node, int peer)
{
	Receiver   *r = node->receivers[peer];

	if (r == NULL || (r->txn != NULL && r->txn->stage > 0))
		return;
	if (r->txn != NULL)
		txn_abort(r->txn);
	r->txn = NULL;
	r->proc.dead = true;
	if (r->conn != NULL)
		r->conn->open = false;
	node->receivers[peer] = NULL;
}

void
stop_receivers(Node *node)
{
	int			i;

	for (i = 0; i < MAX_NODES; i++)
		stop_receiver(node, i);
}

/* May entries still come from there? */
bool
takes_from(const Node *node, int peer)
{
	return node->receivers[peer] != NULL && node->receivers[peer]->admitted;
}

/* Does the node say that entries do not come? */
bool
has_told_lack(const Node *node)
{
	int			i;

	for (i = 0; i < MAX_NODES; i++)
	{
		if (node->receivers[i] != NULL && node->receivers[i]->lack.said)
			return true;
	}
	return false;
}

/* As forget_peer() sees it: either way. */
bool
is_connected(Node *node, int peer)
{
	const Receiver *ours = node->receivers[peer];
	const Receiver *theirs = w.nodes[peer].receivers[node->index];

	return (ours != NULL && ours->streaming && w.now - ours->last_contact < HEALTHY) ||
		(theirs != NULL && theirs->streaming && w.now - theirs->last_contact < HEALTHY);
}

/* The connection is cut off. */
void
reset_receiver(Receiver *r)
{
	if (r->conn == NULL)
		return;
	r->conn->open = false;
	if (r->proc.pc == PC_WAIT || r->proc.pc == PC_HELLO)
		schedule(&r->proc, 1);
}
