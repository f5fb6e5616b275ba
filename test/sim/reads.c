/*
 * reads.c: statements that ask other nodes, and sessions that move:
 * replication/session/read_wait.c, replication/reports/reports.c.
 *
 * A reader asks a quorum, or all nodes, or none, and brings the token of the reader before it from
 * another node.  It must see all that this one saw, and all that had reached a quorum when it asked
 * one.  The age of data is compared with what really was committed at that time.
 */
#include "sim.h"

#include "core/log/horizon.h"
#include "core/members/quorum.h"
#include "core/members/token.h"

#define LATELY			(1500 * MS)
#define PATIENCE		(1 * SECOND)
#define WAY_THERE		(600 * MS)	/* and back, through all nodes, one message being late; less
									 * than a heartbeat */
#define NSAMPLES		256

/* Here quorums may be of different nodes, or what they had is gone. */
#define NO_QUORUMS \
	((1u << F_RESTORE) | (1u << F_SNAPSHOT) | (1u << F_PROMOTE) | (1u << F_CLONE) | \
	 (1u << F_LEAVE) | (1u << F_RETURN) | (1u << F_CUT_LOG) | (1u << F_OLD_HINTS))

typedef struct Reader
{
	Proc		proc;
	bool		waits;
	bool		settled;		/* all had all when it asked */
	CvgLevel	level;
	int64		began;
	CvgPoll		poll;
	CvgSlice	needs;			/* a clock of seqs */
	int64		must_see[MAX_IDS];
} Reader;

/* What a node had committed. */
typedef struct Sample
{
	int64		at;
	int			id;
	int64		seq;
} Sample;

static struct
{
	int64		reached[MAX_IDS];	/* by a quorum, as its node knows */
	int64		saw[MAX_IDS];	/* the session that goes on elsewhere */
	const char *token;			/* NULL: there is none yet */
	int			seen_at;
	struct
	{
		int			next;
		Sample		samples[NSAMPLES];
		uint32		epoch;
	}			nodes[MAX_NODES];
}			reads;

void
reads_reset(void)
{
	memset(&reads, 0, sizeof(reads));
}

/* ---- questions and answers: replication/reports/reports.c ---- */

static bool
pulls(const Member *m)
{
	return m->pulled_at != 0 && w.now - m->pulled_at <= LATELY;
}

void
own_echoes(Node *node, CvgStamp generation, CvgStamp *echoes)
{
	bool		wants = false;
	int			i;

	memset(echoes, 0, sizeof(CvgStamp) * MAX_NODES);
	for (i = 0; i < MAX_NODES; i++)
	{
		const Member *m = &node->shm.members[i];

		if (!member_counts(node, i))
			continue;
		wants |= cvg_needs_echoes(m->received_at != 0 && w.now - m->received_at < LATELY, pulls(m));
		if (m->asks != 0)
			echoes[i] = m->generation;
	}
	if (!wants || !cvg_stamp_lasts(generation, node->shm.ceiling, wall_clock(node)))
		return;
	echoes[node->index] = Max(node->shm.asked, CVG_ASKS_NOTHING);
	cvg_samples_add(&node->shm.marks, generation, w.now, 100 * MS);
}

CvgSlice
with_echoes(CvgSlice horizon, const CvgStamp *echoes)
{
	static char ids[MAX_NODES][CVG_MAX_REPLICA_ID + 1];
	CvgClockEntry entries[MAX_NODES];
	CvgBuf		clock;
	CvgBuf		both;
	int			n = 0;
	int			i;

	for (i = 0; i < MAX_NODES; i++)
	{
		if (echoes[i] != 0)
			entries[n++] = (CvgClockEntry) {cvg_echo_id(cvg_slice_cstring(w.nodes[i].name), ids[i]),
										   echoes[i]};
	}
	if (n == 0)
		return horizon;
	cvg_buf_init(&clock);
	cvg_buf_init(&both);
	if (cvg_vclock_from_entries(entries, n, &clock) != CVG_OK ||
		cvg_vclock_join(horizon, cvg_buf_slice(&clock), &both) != CVG_OK)
		fail(-1, "echoes are no clock");
	horizon = sim_keep(cvg_buf_slice(&both));
	cvg_buf_free(&clock);
	cvg_buf_free(&both);
	return horizon;
}

static void
tell(Node *node, const CvgStamp *now, int index)
{
	const CvgStamp *before = node->shm.members[index].echoes;
	bool		all = cvg_heard_new_poll(before[index], now[index]);
	bool		any = all;

	for (int i = 0; i < MAX_NODES; i++)
	{
		Member	   *m = &node->shm.members[i];

		if (i == index || !cvg_heard_new_answer(m->asks, before[i], now[i]))
			continue;
		m->told++;
		all |= !pulls(m);
		any = true;
	}
	node->shm.told += all;
	if (any)
		broadcast(node);
}

void
take_echoes(Node *node, int index, const CvgReport *report)
{
	Member	   *m = &node->shm.members[index];
	CvgStamp	now[MAX_NODES];
	int			i;

	if (report->generation != m->generation)
		return;
	for (i = 0; i < MAX_NODES; i++)
		now[i] = cvg_echo_for(report->horizon, cvg_slice_cstring(w.nodes[i].name));
	tell(node, now, index);
	memcpy(m->echoes, now, sizeof(now));
	m->asks = now[index];
}

uint64
told_to(const Node *node, int index)
{
	return node->shm.told + node->shm.members[index].told;
}

/* ---- how old data is ---- */

/* Note what is committed. */
static void
sample(Node *node)
{
	int			i = node->index;

	/* what was not flushed is gone */
	if (node->epoch != reads.nodes[i].epoch)
		memset(reads.nodes[i].samples, 0, sizeof(reads.nodes[i].samples));
	reads.nodes[i].epoch = node->epoch;
	reads.nodes[i].samples[reads.nodes[i].next] = (Sample) {w.now, node->mem.self,
														   node->shm.last_committed_seq};
	reads.nodes[i].next = (reads.nodes[i].next + 1) % NSAMPLES;
}

static void
check_age(Node *node, int index)
{
	const Member *m = &node->shm.members[index];
	int64		age = cvg_heard_age(&m->heard, node->shm.seq[m->id], w.now);
	int			i;

	if (age < -1)
		fail(-1, "%s takes what it has of %s for data of the future", node->name,
			 w.nodes[index].name);
	for (i = NSAMPLES - 1; i >= 0 && age >= 0; i--)
	{
		const Sample *s = &reads.nodes[index].samples[(reads.nodes[index].next + i) % NSAMPLES];

		/* they come latest first, so the node has what all further ones had */
		if (s->at == 0 || (s->id == m->id && s->seq <= node->shm.seq[m->id]))
			break;
		if (s->at < w.now - age && s->id == m->id && s->seq > node->shm.seq[m->id])
			fail(-1,
				 "%s takes what it has of %s for " INT64_FORMAT
				 " ms old, and lacks its entry " INT64_FORMAT " of " INT64_FORMAT " ms ago",
				 node->name, w.nodes[index].name, age / MS, s->seq, (w.now - s->at) / MS);
	}
}

/* ---- readers ---- */

static bool
has_quorums(void)
{
	return (w.cfg.faults & NO_QUORUMS) == 0 && w.cfg.nspare == 0 && !w.any_lost && !w.set_back;
}

void
note_reached(Node *node, int64 seq, int nvoters)
{
	int			id = node->mem.self;

	if (nvoters == w.cfg.nnodes)
		reads.reached[id] = Max(reads.reached[id], seq);
}

/* A CvgProgressFn. */
static int64
applied(CvgSlice origin, void *arg)
{
	Node	   *node = arg;
	int			id = id_by_name(origin);

	return id == node->mem.self ? node->shm.last_seq : node->shm.seq[id];
}

static bool
is_answered(Reader *r)
{
	Node	   *node = r->proc.node;
	CvgVoter	voters[MAX_NODES];
	int64		here[MAX_IDS];
	int			n = 0;
	int			i;

	memcpy(here, node->shm.seq, sizeof(here));
	here[node->mem.self] = node->shm.last_seq;
	voters[n++] = (CvgVoter) {0, true};
	for (i = 0; i < MAX_NODES; i++)
	{
		const Member *m = &node->shm.members[i];

		if (member_counts(node, i))
			voters[n++] =
				(CvgVoter) {0,
						   cvg_poll_counts(r->poll,
										   &(CvgMemberReport) {&m->heard, m->flags, m->progress},
										   here, w.nids)};
	}
	return n == w.cfg.nnodes && cvg_level_reached(r->level, voters, n) &&
		cvg_clock_is_applied(r->needs, applied, node);
}

/* Has every node all that any has? */
static bool
is_settled(void)
{
	int			i;
	int			id;

	for (i = 0; i < w.cfg.nnodes && w.quiet; i++)
	{
		/* its next entry would have to wait for the clocks of the others */
		if (w.nodes[i].shm.hlc > w.now + w.cfg.max_skew)
			return false;
		for (id = 0; id < w.nids; id++)
		{
			if (applied(w.ids[id].slice, &w.nodes[i]) !=
				applied(w.ids[id].slice, &w.nodes[w.ids[id].node]))
				return false;
		}
	}
	return w.quiet && w.now > w.quiet_since + 4 * SECOND;
}

/* What the session that was on another node takes along. */
static CvgSlice
take_token(Reader *r)
{
	static CvgBuf wrote;
	static CvgBuf seen;
	static CvgBuf needs;
	int			i;

	if (reads.token == NULL || reads.seen_at == r->proc.node->index)
		return cvg_slice(NULL, 0);
	cvg_buf_reset(&wrote);
	cvg_buf_reset(&seen);
	cvg_buf_reset(&needs);
	if (cvg_token_parse(reads.token, &wrote, &seen, NULL) != CVG_OK ||
		cvg_token_needs(CVG_CAUSAL, true, false, cvg_buf_slice(&wrote), cvg_buf_slice(&seen),
						&needs) != CVG_OK)
		fail(-1, "a token cannot be read");
	for (i = 0; i < w.nids; i++)
		r->must_see[i] = Max(r->must_see[i], reads.saw[i]);
	COUNT(sessions_moved);
	return sim_keep(cvg_buf_slice(&needs));
}

static void
leave_token(Node *node)
{
	int64		seen[MAX_IDS];
	CvgBuf		text;
	int			i;

	for (i = 0; i < w.nids; i++)
		seen[i] = cvg_token_seen(node->shm.seq[i], node->shm.pending[i]);
	seen[node->mem.self] = node->shm.last_committed_seq;
	memcpy(reads.saw, node->mem.seq, sizeof(reads.saw));
	reads.saw[node->mem.self] = node->shm.last_committed_seq;
	cvg_buf_init(&text);
	cvg_token_print(cvg_slice(NULL, 0), clock_bytes(seen), &text);
	cvg_put_u8(&text, '\0');
	reads.token = (const char *) sim_keep(cvg_buf_slice(&text)).data;
	cvg_buf_free(&text);
	reads.seen_at = node->index;
}

/* A session may read them at once, before the progress that goes with them is published. */
void
note_visible(Node *node)
{
	if (has_quorums() && chance(0.3))
		leave_token(node);
}

static void
ask(Reader *r)
{
	Node	   *node = r->proc.node;
	/* at one, the token alone makes it wait */
	CvgLevel	level = chance(0.5) ? CVG_LEVEL_QUORUM : CVG_LEVEL_ONE;

	COUNT(questions);
	for (int i = 0; i < MAX_IDS; i++)
		r->must_see[i] = level == CVG_LEVEL_QUORUM ? reads.reached[i] : 0;
	r->needs = take_token(r);
	r->settled = is_settled();
	r->level = r->settled ? CVG_LEVEL_ALL : level;
	r->began = w.now;
	r->waits = true;
	if (r->level == CVG_LEVEL_ONE)
		return;
	r->poll.drawn = stamp_draw(node);
	r->poll.stamp = report_number(node);
	node->shm.asked = Max(node->shm.asked, r->poll.stamp);
	r->poll.kick = ++node->shm.kick;
	broadcast(node);
}

static void
look(Reader *r)
{
	Node	   *node = r->proc.node;
	int			i;

	if (is_answered(r))
	{
		COUNT(answers);
		r->waits = false;
		for (i = 0; i < w.nids; i++)
		{
			if (applied(w.ids[i].slice, node) < r->must_see[i])
				fail(-1, "%s has %s, and does not see entry %s#" INT64_FORMAT, node->name,
					 r->level == CVG_LEVEL_ONE ? "a token" : "asked a quorum",
					 w.ids[i].name, r->must_see[i]);
		}
		leave_token(node);
	}
	else if (r->settled && w.now - r->began > WAY_THERE)
		fail(-1, "%s has asked all nodes, and they have not answered in the time of the way there",
			 node->name);
	else if (w.now - r->began > PATIENCE)
		r->waits = false;
}

/* After the last fault only one node asks, so that no other's question carries its own along. */
static bool
may_ask(const Node *node)
{
	return !w.quiet || node->index == (int) (w.cfg.seed / 4 % w.cfg.nnodes);
}

static void
reader_step(Proc *p)
{
	Reader	   *r = (Reader *) p;
	int			i;

	sample(p->node);
	if (p->node->shm.ready && has_quorums())
	{
		for (i = 0; i < MAX_NODES; i++)
		{
			if (p->node->shm.members[i].in_use)
				check_age(p->node, i);
		}
		if (r->waits)
			look(r);
		else if (may_ask(p->node) && chance(0.05))
			ask(r);
	}
	schedule(p, r->waits ? 1 * MS : 5 * MS);
}

void
start_reader(Node *node)
{
	schedule(new_proc(node, sizeof(Reader), reader_step), 1 * MS);
}
