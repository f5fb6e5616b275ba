/*
 * server.c: converge.hello(), follow() and stream(), as in src/replication/serve; and the
 * network between receivers and them.
 */
#include "sim.h"

#include "core/stream/flight.h"
#include "core/stream/pace.h"

/* Entries of one origin that are still to be sent. */
typedef struct Range
{
	int			id;
	int64		position;
	int64		until;
} Range;

typedef struct Server
{
	Proc		proc;
	Conn	   *conn;
	int			n;				/* number of the request */
	CvgRequest	req;
	CvgHello	hello;
	ReportJob	job;
	uint64		kick;			/* when that was begun, */
	int64		head_at;		/* and when this was */
	int64		deadline;
	int64		watermark;
	int64		lsn;
	int			nranges;
	Range		ranges[MAX_IDS];
	CvgBuf		out;
	int			nsent;
	bool		more;
	bool		may_wait;
	int			self;			/* replica id when the request came */
	int64		since;			/* see cvg_follow() */
	int64		sent[MAX_IDS];	/* the last entry of each */
	struct Stream *stream;		/* NULL: it answers one request */
} Server;

/* A transaction whose parts are being sent. */
typedef struct Transfer
{
	int			slot;			/* of the receiver */
	int			nparts;			/* 0: there is none */
	const Entry *entry;			/* it has committed, ... */
	Node	   *node;			/* ... or is running there */
	uint64		serial;
} Transfer;

typedef struct Stream
{
	CvgFlight	flight;
	CvgPartSlots slots;
	Transfer	entry;
	Transfer	running[OPEN_SPILLS];
	int			arrived;		/* requests */
	CvgSlice	requests[2 * CVG_MAX_IN_FLIGHT];
	int64		sizes[CVG_MAX_IN_FLIGHT];	/* of answers, for the check of the window */
} Stream;

enum
{
	PC_HELLO, PC_REQUEST, PC_LOOK, PC_RANGES, PC_READ, PC_HEAD
};

/* ---- the network ---- */

bool
can_reach(int from, int to)
{
	return !w.cut[from][to] && !w.exiled[from][to];
}

/* A message on its way: it may be lost, late, or come twice. */
void
deliver(int from, int to, void (*fn) (void *arg), void *arg)
{
	int64		delay = 20 + around(w.latency);

	if (!can_reach(from, to) || below(1000) < w.loss)
	{
		COUNT(lost_messages);
		return;
	}
	if ((w.cfg.faults & (1u << F_DELAY)) && !w.quiet && chance(0.02))
		delay += around(300 * MS);
	at(delay, fn, arg);
	if (below(1000) < w.doubles)
	{
		COUNT(doubled_messages);
		at(delay + around(50 * MS), fn, arg);
	}
}

typedef struct Reply
{
	Conn	   *conn;
	int			n;
	CvgSlice	body;
	CvgSlice	head;
	const char *error;
} Reply;

static void
reply_arrives(void *arg)
{
	Reply	   *reply = arg;

	receiver_hears(reply->conn, reply->n, reply->body, reply->head, reply->error);
}

static Reply *
make_reply(Conn *conn, int n, CvgSlice body, CvgSlice head, const char *error)
{
	Reply	   *m = sim_alloc(sizeof(Reply));

	m->conn = conn;
	m->n = n;
	m->body = body;
	m->head = head;
	m->error = error;
	return m;
}

static void
reply(Conn *conn, int n, CvgSlice body, CvgSlice head, const char *error)
{
	deliver(conn->to, conn->from, reply_arrives, make_reply(conn, n, body, head, error));
}

bool
deliver_in_order(int from, int to, int64 *last, int64 delay, void (*fn) (void *arg), void *arg)
{
	delay += 20 + around(w.latency);
	if (!can_reach(from, to) || below(1000) < w.loss)
	{
		COUNT(lost_messages);
		return false;
	}
	if ((w.cfg.faults & (1u << F_DELAY)) && !w.quiet && chance(0.02))
		delay += around(300 * MS);
	*last = Max(*last + 1, w.now + delay);
	at(*last - w.now, fn, arg);
	return true;
}

/* One of several answers: they come in order, or none does any more.  A stream's line may be long and thin. */
static bool
reply_in_order(Conn *conn, int n, CvgSlice body, CvgSlice head)
{
	int64		delay = 0;

	if (conn->stream != NULL)
	{
		conn->free_at = Max(conn->free_at, w.now);
		if (w.cfg.bandwidth > 0)
			conn->free_at += (int64) (body.len + head.len) * SECOND / w.cfg.bandwidth;
		delay = conn->free_at - w.now + w.cfg.line_delay;
	}
	return deliver_in_order(conn->to, conn->from, &conn->replied_at, delay, reply_arrives,
							make_reply(conn, n, body, head, NULL));
}

static void
free_request(Server *s)
{
	if (s->req.except != NULL)
		pfree(s->req.except);
	if (s->req.reports != NULL)
		pfree(s->req.reports);
	s->req.except = NULL;
	s->req.reports = NULL;
}

/* What a crash ends is not freed: the model's memory, not the server's. */
static void
free_server(Server *s)
{
	cvg_buf_free(&s->out);
	free_request(s);
	s->proc.dead = true;
}

/* Until it has a new id, a node whose past was lost tells nobody anything. */
static bool
is_serving(const Node *node)
{
	return node->shm.ready && node->shm.lost_seq == 0;
}

static void
refuse(Server *s, const char *why)
{
	CvgSlice	none = {NULL, 0};

	reply(s->conn, s->stream != NULL ? 0 : s->n, none, none, why);
	free_server(s);
}

/* It is told so until it has caught up by a resync. */
static void
refuse_removed(Server *s)
{
	COUNT(cut_refused);
	refuse(s, "entries were removed from the peer's log");
}

static void
turn_away(Server *s, const char *why)
{
	/* a witness has no entries to judge by; it changes its mind when the others have */
	if (!is_witness(s->proc.node->index))
		turned_away(&w.nodes[s->conn->from], s->proc.node->name);
	refuse(s, why);
}

/* ---- claims ---- */

/* Is the requester's last entry of ours in our history? */
static bool
same_history(Server *s, int64 progress)
{
	Node	   *node = s->proc.node;
	LogRow	   *row;

	if (progress == 0 || progress == node->shm.floor[node->mem.self] ||
		(progress == s->conn->verified_seq && node->mem.self == s->conn->verified_id))
		return true;
	row = log_find(&node->mem.log[node->mem.self], progress);
	if (!cvg_past_is_shared(row != NULL, row != NULL ? row->entry->stamp : 0, s->req.anchor_stamp))
		return false;
	s->conn->verified_id = node->mem.self;
	s->conn->verified_seq = progress;
	if (s->req.anchor_stamp != 0)
	{
		node->shm.confirmed_seq = Max(node->shm.confirmed_seq, progress);
		node->shm.verified_seq = Max(node->shm.verified_seq, progress);
	}
	return true;
}

/* ---- hello ---- */

static void
answer_hello(Server *s)
{
	Node	   *node = s->proc.node;
	CvgSlice	none = {NULL, 0};
	CvgReport	self;
	CvgHello	hello = {0};
	const char *why;
	int64		delay;

	if (s->job.pc == 0)
	{
		if (!is_serving(node))
			return refuse(s, "the peer is getting a new replica id");
		if (is_duplicate(node, s->hello.replica_id))
			return refuse(s, "another server has its name");
		if (is_claimed(node, s->hello.progress))
			return refuse(s, "the peer does not have its own entries");
		why = admit_member(node, s->hello.replica_id, s->hello.progress, s->hello.past);
		if (why != NULL)
			return turn_away(s, why);
		s->conn->client_id = id_by_name(s->hello.replica_id);
		s->conn->client_past = s->hello.past;
		s->conn->greeted = true;
	}
	if (!report_step(node, &s->job, &delay))
	{
		schedule(&s->proc, delay);
		return;
	}
	self = report_message(node, &s->job);
	hello.protocol = CVG_PROTOCOL_VERSION;
	hello.node_name = self.node_name;
	hello.replica_id = self.replica_id;
	hello.boot_id = node->shm.boot_id;
	hello.now = wall_clock(node);
	hello.last_seq = self.last_seq;
	hello.progress = self.progress;
	hello.past = past_clock(node);
	hello.version = cvg_slice_cstring("sim");
	cvg_hello_encode(&hello, &s->out);
	reply(s->conn, s->n, sim_keep(cvg_buf_slice(&s->out)), none, NULL);
	free_server(s);
}

/* ---- pull ---- */

/* Returns what the request is known to be younger than. */
static CvgFlightTotals
take_stream_request(Server *s)
{
	Stream	   *st = s->stream;

	if (!cvg_flight_request(&st->flight, &s->req, w.now))
		fail(-1, "a request counts answers that were not sent");
	if (s->req.restart)
	{
		memset(s->sent, 0, sizeof(s->sent));
		memcpy(st->slots.held, s->req.held, sizeof(s->req.held));
		memset(st->running, 0, sizeof(st->running));
		st->entry.nparts = 0;
	}
	return *cvg_flight_heard(&st->flight);
}

static void
take_request(Server *s)
{
	CvgFlightTotals heard = {0};
	Node	   *node = s->proc.node;
	int64		progress = cvg_vclock_get(s->req.progress, w.ids[node->mem.self].slice);
	const char *why;
	int			i;

	if (!is_serving(node))
		return refuse(s, "the peer is getting a new replica id");
	if (!s->conn->greeted || id_by_name(s->req.replica_id) != s->conn->client_id)
		return refuse(s, "not who greeted");
	if (is_duplicate(node, s->req.replica_id))
		return refuse(s, "another server has its name");
	why = admit_member(node, s->req.replica_id, s->req.progress, s->conn->client_past);
	if (why != NULL)
		return turn_away(s, why);
	if (is_claimed(node, s->req.progress))
		return refuse(s, "the peer does not have its own entries");
	if (!cvg_floor_serves(node->shm.floor[node->mem.self], progress))
		return refuse_removed(s);
	if (!same_history(s, progress))
	{
		COUNT(history_differs);
		if (!MUTANT(M_LOSE_FORK) && !MUTANT(M_LOSE_CLAIM))
			node->shm.lost_seq = cvg_past_claim(progress, progress - 1, node->shm.lost_seq);
		return refuse(s, "the peer's history differs");
	}
	if (s->stream != NULL)
		heard = take_stream_request(s);
	else if (s->n == s->conn->nanswered + 1)	/* one that comes twice was made before */
		heard = (CvgFlightTotals) {.kick = s->conn->kick,.at = s->conn->head_at};
	for (i = 0; i < s->req.nreports; i++)
		absorb_report(node, &s->req.reports[i], i == 0 ? heard.kick : 0, i == 0 ? heard.at : 0);
	node->shm.members[s->conn->from].pulled_at = w.now;
	s->self = node->mem.self;
	if (MUTANT(M_SENT_ONCE) && s->stream == NULL)
		memcpy(s->sent, s->conn->sent, sizeof(s->sent));
	s->deadline = w.now + s->req.wait_ms * MS;
	s->may_wait = true;
	s->proc.pc = PC_LOOK;
	schedule(&s->proc, 1 + below(30));
}

static bool
is_excepted(const CvgRequest *req, int id)
{
	int			i;

	if (id == id_by_name(req->replica_id))
		return true;
	for (i = 0; i < req->nexcept; i++)
	{
		if (id == id_by_name(req->except[i]))
			return true;
	}
	return false;
}

static void
add_range(Server *s, int id, int64 position, int64 until)
{
	if (position >= until)
		return;
	s->ranges[s->nranges].id = id;
	s->ranges[s->nranges].position = position;
	s->ranges[s->nranges++].until = until;
}

static void
find_ranges(Server *s)
{
	Node	   *node = s->proc.node;
	int			i;

	s->nranges = 0;
	s->lsn = 0;
	for (i = 0; i < w.nids; i++)
	{
		int64		position = Max(Max(cvg_vclock_get(s->req.progress, w.ids[i].slice),
									   cvg_vclock_get(s->req.position, w.ids[i].slice)),
								   s->sent[i]);

		if (!node->mem.known[i] || is_excepted(&s->req, i))
			continue;
		if (i == node->mem.self)
			add_range(s, i, position, s->watermark);
		else if (cvg_floor_serves(node->shm.floor[i], position))
		{
			add_range(s, i, position, node->shm.seq[i]);
			s->lsn = node->shm.apply_lsn;
		}
	}
}

static void
send_entry(Server *s, int id, const LogRow *row, int64 prev)
{
	CvgEntryHeader header;

	header.origin = w.ids[id].slice;
	header.seq = row->seq;
	header.prev_seq = prev;
	header.stamp = row->entry->stamp;
	if (s->out.len == 0)
		cvg_put_u8(&s->out, CVG_MESSAGE_ENTRIES);
	cvg_entry_header_encode(&header, &s->out);
	cvg_put_slice(&s->out, row->entry->body);
	row->entry->told = true;
	s->nsent++;
}

/* Ranges below which the log was cut go; false if that is the one of own entries. */
static bool
drop_cut_ranges(Server *s)
{
	Node	   *node = s->proc.node;
	int			kept = 0;
	int			i;

	for (i = 0; i < s->nranges && !MUTANT(M_FLOOR_ONCE); i++)
	{
		if (cvg_floor_serves(node->shm.floor[s->ranges[i].id], s->ranges[i].position))
			s->ranges[kept++] = s->ranges[i];
		else if (s->ranges[i].id == node->mem.self)
			return false;
	}
	if (!MUTANT(M_FLOOR_ONCE))
		s->nranges = kept;
	return true;
}

/* The next entry of a range, NULL: there is none. */
static const LogRow *
next_row(Server *s, const Range *range)
{
	const Log  *log = &s->proc.node->mem.log[range->id];
	int			i;

	for (i = 0; i < log->n; i++)
	{
		if (log->rows[i].seq > range->position && log->rows[i].seq <= range->until)
			return &log->rows[i];
	}
	return NULL;
}

/* Of all ranges the entry with the smallest stamp: causes come first. */
static const LogRow *
earliest_row(Server *s, Range **from)
{
	const LogRow *earliest = NULL;
	int			i;

	for (i = 0; i < s->nranges; i++)
	{
		const LogRow *row = next_row(s, &s->ranges[i]);

		if (row == NULL || (earliest != NULL && earliest->entry->stamp <= row->entry->stamp))
			continue;
		earliest = row;
		*from = &s->ranges[i];
	}
	return earliest;
}

/* ---- parts ---- */

/* A CvgPartSource.read. */
static CvgSlice
read_part(int64 part, void *arg)
{
	const Transfer *t = arg;
	const Spill *spill = t->entry != NULL ? t->entry->spill : open_spill(t->node, t->serial);

	return spill != NULL && part <= spill->nparts ? spill->parts[part - 1] : cvg_slice(NULL, 0);
}

/* Find the slot for a transfer, which no other one has from now on. */
static void
begin_transfer(Stream *st, Transfer *t)
{
	t->slot = cvg_parts_choose(&st->slots, &(CvgPartSource) {t->nparts, read_part, t});
	counters.parts_resumed += st->slots.held[t->slot].part > 0;
	for (int i = 0; i <= OPEN_SPILLS; i++)
	{
		Transfer   *other = i < OPEN_SPILLS ? &st->running[i] : &st->entry;

		if (other != t && other->slot == t->slot)
			other->nparts = 0;
	}
}

static bool
send_parts(Server *s, Transfer *t)
{
	return cvg_parts_send(&s->stream->slots, t->slot, &(CvgPartSource) {t->nparts, read_part, t},
						  16 + below(2 * PART_BYTES), &s->out);
}

/* Have all parts of an entry been sent?  If not, an answer that is still empty gets some. */
static bool
parts_are_sent(Server *s, const Entry *e)
{
	Stream	   *st = s->stream;
	Transfer   *t = &st->entry;

	if (t->nparts == 0 || t->entry != e)
	{
		*t = (Transfer) {.nparts = e->spill->nparts,.entry = e};
		begin_transfer(st, t);
		counters.early_parts_used += cvg_held_reaches(&st->slots.held[t->slot], t->nparts);
	}
	if (!cvg_held_reaches(&st->slots.held[t->slot], t->nparts))
	{
		if (s->nsent == 0)
			(void) send_parts(s, t);
		return false;
	}
	st->slots.held[t->slot] = (CvgHeldParts) {0};
	t->nparts = 0;
	return true;
}

/* With nothing else to do, send parts of a transaction that is still running. */
static void
send_running(Server *s)
{
	Node	   *node = s->proc.node;

	if (!cvg_flight_is_idle(&s->stream->flight) || is_excepted(&s->req, node->mem.self))
		return;
	for (int i = 0; i < OPEN_SPILLS; i++)
	{
		const Spill *spill = node->shm.spills[i];
		Transfer   *t = &s->stream->running[i];

		if (spill == NULL)
			continue;
		if (t->serial != spill->serial)
		{
			*t = (Transfer) {.nparts = spill->nparts,.node = node,.serial = spill->serial};
			begin_transfer(s->stream, t);
		}
		if (t->nparts == 0)
			continue;
		t->nparts = spill->nparts;
		if (send_parts(s, t))
		{
			COUNT(early_answers);
			return;
		}
	}
}

/* ---- answers ---- */

static void
send_entries(Server *s)
{
	const LogRow *row;
	Range	   *range = NULL;

	while ((row = earliest_row(s, &range)) != NULL)
	{
		bool		unchained = range->id == s->proc.node->mem.self ||
			(row->prev == 0 && !MUTANT(M_OLD_CHAIN));
		bool		spilled = s->stream != NULL && row->entry->spill != NULL;

		if (s->more || s->nsent >= w.cfg.max_units || (s->stream != NULL && (int64) s->out.len >= s->req.max_bytes) ||
			(spilled && !parts_are_sent(s, row->entry)))
		{
			s->more = true;
			return;
		}
		send_entry(s, range->id, row, unchained ? range->position : row->prev);
		range->position = s->sent[range->id] = row->seq;
		s->more = spilled;
	}
}

/* Does somebody wait for what the requester says next, or for what we can tell it? */
static bool
is_urgent(Server *s)
{
	Node	   *node = s->proc.node;

	return node->shm.kick != s->conn->kick || told_to(node, s->conn->from) != s->conn->passed_told;
}

static void
wait_for_news(Server *s)
{
	Node	   *node = s->proc.node;

	bool		may_answer = s->stream == NULL || cvg_flight_may_answer(&s->stream->flight);
	int			i = 0;

	if (s->stream != NULL)
		s->deadline = may_answer ? Min(s->stream->flight.deadline, w.now + 60 * SECOND) : w.now + SECOND;
	if (may_answer && (w.now >= s->deadline || is_urgent(s)))
	{
		s->proc.pc = PC_HEAD;
		schedule(&s->proc, 1);
		return;
	}
	s->proc.pc = PC_LOOK;
	while (i < node->nwaiting && node->waiting[i] != &s->proc)
		i++;
	if (i == node->nwaiting && node->nwaiting < (int) lengthof(node->waiting))
		node->waiting[node->nwaiting++] = &s->proc;
	schedule(&s->proc, s->stream != NULL && s->stream->arrived > s->n ? 1 : s->deadline - w.now);
}

/* Between two answers of a stream: go on with a request that has arrived, or wait for room.  False: there is room. */
static bool
stream_is_held_up(Server *s)
{
	Stream	   *st = s->stream;

	if (!s->conn->open)
		free_server(s);
	else if (st->arrived > s->n)
	{
		free_request(s);
		if (cvg_stream_decode(st->requests[++s->n % lengthof(st->requests)], &s->req, NULL) != CVG_OK)
			fail(-1, "a request is not readable");
		s->proc.pc = PC_REQUEST;
		schedule(&s->proc, 1 + below(50));
	}
	else if (!cvg_flight_has_room(&st->flight))
	{
		COUNT(windows_full);
		s->nsent = 0;
		s->more = true;
		wait_for_news(s);
	}
	else
		return false;
	return true;
}

/* An answer of a stream ends; returns whether the next one comes without a request. */
static bool
end_stream_answer(Server *s, bool ask)
{
	Stream	   *st = s->stream;
	int64		in_flight = 0;

	for (int64 i = s->req.heard; i < st->flight.answers; i++)
		in_flight += st->sizes[i % lengthof(st->sizes)];
	if (s->out.len > 0 && in_flight >= s->req.window)
		fail(-1, "%s sends more than the window has room for", s->proc.node->name);
	st->sizes[st->flight.answers % lengthof(st->sizes)] = (int64) s->out.len;
	return cvg_flight_answered(&st->flight, (CvgFlightTotals) {(int64) s->out.len, 0, s->kick, s->head_at}, ask,
							   cvg_answer_gap_us(w.cfg.nnodes - 1));
}

static void
read_entries(Server *s)
{
	s->nsent = 0;
	s->more = false;
	if (!drop_cut_ranges(s))
		return refuse_removed(s);
	send_entries(s);
	if (s->out.len == 0 && s->stream != NULL)
		send_running(s);
	if (s->out.len == 0)
	{
		wait_for_news(s);
		return;
	}
	s->proc.pc = PC_HEAD;
	schedule(&s->proc, 1 + below(60));
}

/* The request is answered once more. */
static void
go_on(Server *s)
{
	COUNT(went_on);
	memcpy(s->conn->sent, s->sent, sizeof(s->sent));
	cvg_buf_reset(&s->out);
	memset(&s->job, 0, sizeof(s->job));
	s->proc.pc = PC_LOOK;
	schedule(&s->proc, 1 * MS);
}

static void
send_head(Server *s)
{
	Node	   *node = s->proc.node;
	CvgReport	reports[MAX_NODES + 1];
	CvgHead		head = {0};
	bool		arrives;
	CvgBuf		buf;
	int64		delay;

	/* the report may not speak of a question that comes now */
	if (s->job.pc == 0)
	{
		s->kick = node->shm.kick;
		s->head_at = w.now;
	}
	if (!report_step(node, &s->job, &delay))
	{
		schedule(&s->proc, delay);
		return;
	}
	reports[0] = report_message(node, &s->job);
	head.now = wall_clock(node);
	head.more = s->more;
	head.goes_on = s->stream == NULL && !s->more && s->nsent > 0 && !is_urgent(s) && s->self == node->mem.self &&
		cvg_follow(&s->since, w.cfg.busy ? w.now : s->conn->sent_at, w.now, cvg_answer_gap_us(w.cfg.nnodes - 1),
				   &s->deadline);
	if (s->stream != NULL)
		head.goes_on = end_stream_answer(s, s->more || is_urgent(s) || s->self != node->mem.self);
	if (s->nsent > 0)
		s->conn->sent_at = w.now;
	head.reports = reports;
	head.nreports = 1 + passed_reports(node, s->conn->from, s->conn->passed, &s->conn->passed_at,
										&s->conn->passed_told, reports + 1);
	/* what is asked twice is answered twice, and what follows was made after the first answer */
	if (!head.goes_on && (s->n > s->conn->nanswered || s->stream != NULL))
	{
		s->conn->nanswered = s->n;
		s->conn->kick = s->kick;
		s->conn->head_at = s->head_at;
	}
	head.progress = reports[0].progress;
	cvg_buf_init(&buf);
	cvg_head_encode(&head, &buf);
	/* the receiver has looked at the tag when it decodes */
	arrives = reply_in_order(s->conn, s->n, sim_keep(cvg_buf_slice(&s->out)), sim_keep(cvg_buf_slice(&buf)));
	cvg_buf_free(&buf);
	if (arrives && (head.goes_on || s->stream != NULL))
		go_on(s);
	else
		free_server(s);
}

static void
server_step(Proc *p)
{
	Server	   *s = (Server *) p;
	int64		delay;

	if (!is_serving(p->node) && p->pc != PC_HELLO)
	{
		refuse(s, "the peer is getting a new replica id");
		return;
	}
	switch (p->pc)
	{
		case PC_HELLO:
			answer_hello(s);
			break;
		case PC_REQUEST:
			take_request(s);
			break;
		case PC_LOOK:
			if (s->stream != NULL && stream_is_held_up(s))
				break;
			s->watermark = own_watermark(p->node, &s->lsn);
			p->pc = PC_RANGES;
			schedule(p, 1 + below(30));
			break;
		case PC_RANGES:
			if (!MUTANT(M_SERVE_BEFORE_FLUSH) && !flush_wait(p->node, s->lsn, &delay))
			{
				schedule(p, delay);
				break;
			}
			find_ranges(s);
			p->pc = PC_READ;
			/* reading takes a while, now and then */
			schedule(p, 1 + below(30) + (chance(0.03) ? around(20 * MS) : 0));
			break;
		case PC_READ:
			if (!MUTANT(M_SERVE_BEFORE_FLUSH) && !flush_wait(p->node, s->lsn, &delay))
				schedule(p, delay);
			else
				read_entries(s);
			break;
		default:
			send_head(s);
			break;
	}
}

static void
reset_client(Conn *conn)
{
	CvgSlice	none = {NULL, 0};

	reply(conn, 0, none, none, "connection refused");
}

/* One process answers all requests of a stream. */
static void
stream_hears(Conn *conn, int n, CvgSlice bytes)
{
	Server	   *s = conn->stream;

	if (s == NULL)
	{
		s = conn->stream = (Server *) new_proc(&w.nodes[conn->to], sizeof(Server), server_step);
		s->conn = conn;
		s->n = n - 1;
		s->stream = sim_alloc(sizeof(Stream));
		s->proc.pc = PC_LOOK;
		cvg_buf_init(&s->out);
	}
	/* a request that was refused has ended the connection, though the client may not know yet */
	if (s->proc.dead || (s->stream->arrived != 0 && n != s->stream->arrived + 1))
		return;
	s->stream->arrived = n;
	s->stream->requests[n % lengthof(s->stream->requests)] = bytes;
	if (s->proc.pc == PC_LOOK)
		schedule(&s->proc, 1 + below(50));
}

/* A request arrives; perhaps of a connection that the client has given up. */
void
server_hears(Conn *conn, int n, CvgSlice bytes, Call call)
{
	Node	   *node = &w.nodes[conn->to];
	CvgError	err;
	CvgStatus	status;
	Server	   *s;

	if (!node->running || conn->epoch_to != node->epoch || !w.peers[conn->from][conn->to])
	{
		reset_client(conn);
		return;
	}
	if (call == CALL_STREAM)
		return stream_hears(conn, n, bytes);
	if (call == CALL_FOLLOW && n <= conn->nserved)
		return;					/* there is one who answers it */
	s = (Server *) new_proc(node, sizeof(Server), server_step);
	s->conn = conn;
	s->n = n;
	cvg_buf_init(&s->out);
	if (call == CALL_FOLLOW)
		conn->nserved = n;
	if (call == CALL_HELLO)
		status = cvg_hello_decode(bytes, &s->hello, &err);
	else
		status = cvg_follow_decode(bytes, &s->req, &err);
	if (status != CVG_OK)
	{
		fail(-1, "a request is not readable: %s", cvg_status_message(status));
		return;
	}
	s->proc.pc = call == CALL_HELLO ? PC_HELLO : PC_REQUEST;
	schedule(&s->proc, 1 + below(50));
}
