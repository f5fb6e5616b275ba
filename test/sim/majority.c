/*
 * majority.c: nodes take leases from one another by what src/core/majority decides.
 *
 *	majority -n SEEDS -s FIRST	so many histories from this seed on
 *	majority -s SEED -v 1		one of them, in words
 *
 * Nodes crash, lose machines and disks, are restored from a backup (and get a new replica id), join
 * and leave; voters are changed by anybody at any time.  Clocks are up to one part in two hundred
 * wrong, those that say the time of day by anything.  Messages are late, doubled, lost and out of
 * order.  What must hold, by true time:
 *
 *	- while a node may believe that it has a lease, or did so when it crashed, no other node has it;
 *	- the numbers of a lease grow from holder to holder;
 *	- a lease whose asker has given up is free for others once that node can reach the voters;
 *	- after the last fault each lease is to be had within its time.
 */
#include "majority.h"

#include <inttypes.h>
#include <sys/wait.h>
#include <unistd.h>

Node		nodes[NODES];
static Message messages[MESSAGES];
static int	nmessages;
int64		now;
bool		faults;
static bool talk;
static uint64 state;
static int64 best[LEASES];		/* number */
static int64 held_at[LEASES];	/* somebody had it then, or will until then */
static int	taken;
static int	refused;
static int	changed;
static int	restored;

/* ---- chance ---- */

uint64
draw(void)
{
	state ^= state << 13;
	state ^= state >> 7;
	state ^= state << 17;
	return state * UINT64CONST(0x2545F4914F6CDD1D) >> 11;
}

int
below(int n)
{
	return (int) (draw() % (uint64) n);
}

void
say(const char *format,...)
{
	va_list		ap;

	if (!talk)
		return;
	printf("%9.3f ", (double) now / SECOND);
	va_start(ap, format);
	vprintf(format, ap);
	va_end(ap);
	printf("\n");
}

void
fail(const char *format,...)
{
	va_list		ap;

	va_start(ap, format);
	vprintf(format, ap);
	va_end(ap);
	printf("\n");
	fflush(stdout);
	_exit(1);
}

static int64
clock_of(const Node *n)
{
	return (int64) ((double) now * n->rate + n->offset);
}

/* ---- voters' disks ---- */

static CvgSlice
get(void *arg, const char *name)
{
	Store	   *s = &((Node *) arg)->store;

	for (int i = 0; i < s->n; i++)
	{
		if (strcmp(s->names[i], name) == 0)
			return s->votes[i];
	}
	return cvg_slice(NULL, 0);
}

static void
put(void *arg, const char *name, CvgSlice vote)
{
	Store	   *s = &((Node *) arg)->store;
	uint8	   *copy = palloc(vote.len);
	int			i = 0;

	memcpy(copy, vote.data, vote.len);
	while (i < s->n && strcmp(s->names[i], name) != 0)
		i++;
	if (i == s->n)
		s->n++;
	strlcpy(s->names[i], name, sizeof(s->names[i]));
	s->votes[i] = cvg_slice(copy, vote.len);
}

/* A server answers such requests side by side with others. */
static void
put_unlocked(void *arg, const char *name, CvgSlice vote)
{
	fail("%s writes \"%s\" without the voter's lock", ((Node *) arg)->id, name);
}

static void
clear(void *arg)
{
	((Node *) arg)->store.n = ((Node *) arg)->store.nbids = 0;
}

static int
list(void *arg, char (**names)[CVG_MAX_VOTE_NAME + 1])
{
	Store	   *s = &((Node *) arg)->store;
	int			n = 0;

	*names = palloc(ROWS * (CVG_MAX_VOTE_NAME + 1));
	for (int i = 0; i < s->n; i++)
	{
		if (s->names[i][0] == CVG_VOTE_LEASE)
			strlcpy((*names)[n++], s->names[i], CVG_MAX_VOTE_NAME + 1);
	}
	return n;
}

CvgVoteStore
store_of(Node *n)
{
	return (CvgVoteStore) {n, get, put, clear, list, values_put_bids, values_get_bids};
}

CvgVoterSelf
self_of(Node *n)
{
	return (CvgVoterSelf) {n->id, clock_of(n), n->started_at, n->start};
}

/* ---- what nodes believe ---- */

static void
let_go(Node *n, int lease, int64 number)
{
	cvg_tenure_drop(&n->held[lease], number);
	if (n->held[lease].until == 0 && n->believes[lease] > now)
		n->believes[lease] = held_at[lease] = now;
}

static void
have(Node *n, int lease, int64 number, int64 until)
{
	bool		renewed = n->held[lease].number == number;

	n->believes[lease] = (int64) (((double) until - n->offset) / n->rate);
	say("%s has lease %d, number " INT64_FORMAT ", for %.1f s, by voters " INT64_FORMAT, n->id,
		lease, number, (double) (n->believes[lease] - now) / SECOND, n->known.number);
	taken++;
	if (number < best[lease] || (number == best[lease] && !renewed))
		fail("%s has number " INT64_FORMAT " after " INT64_FORMAT, n->id, number, best[lease]);
	best[lease] = number;
	held_at[lease] = n->believes[lease];
	for (int i = 0; i < NODES; i++)
	{
		if (&nodes[i] != n && nodes[i].believes[lease] > now)
			fail("at %.3f s lease %d is held by %s and %s", (double) now / SECOND, lease,
				 nodes[i].id, n->id);
	}
}

/* ---- messages ---- */

void
post(const Message *m)
{
	if (nmessages == MESSAGES)
		fail("too many messages");
	messages[nmessages] = *m;
	messages[nmessages++].at = now + MS + below(20) * MS +
		(faults && below(20) == 0 ? below(30) * SECOND : 0) +
		(faults && below(10) == 0 ? below(1500) * MS : 0);
}

static Node *
find(const char *name)
{
	for (int i = 0; i < NODES; i++)
	{
		if (strcmp(nodes[i].name, name) == 0 && nodes[i].there)
			return &nodes[i];
	}
	return NULL;
}

static void
send_requests(Node *n, int which)
{
	CvgAsk	   *ask = &n->asks[which].ask;

	for (int i = 0; i < ask->targets.n; i++)
	{
		Message		m = {.from = n - nodes,
						 .ask = which,
						 .target = i,
						 .turn = ask->turn,
						 .start = n->start};
		Node	   *to = find(ask->targets.electors[i].node_name);
		CvgBuf		buf;

		if (!cvg_ask_wants(ask, i))
			continue;
		if (cvg_ask_requests_lease(ask))
			n->in_doubt[which] = true;
		cvg_buf_init(&buf);
		cvg_ask_request(ask, i, &buf);
		m.to = to == NULL ? -1 : to - nodes;
		m.bytes = cvg_buf_slice(&buf);
		post(&m);
		if (faults && below(50) == 0)
			post(&m);
	}
}

static CvgSlice
answer(Node *n, CvgSlice request)
{
	CvgVoterSelf self = self_of(n);
	CvgVoteStore store = store_of(n);
	CvgVoteRequest req;
	CvgBuf		out;

	cvg_buf_init(&out);
	if (cvg_vote_request_decode(request, &req) != CVG_OK)
		fail("a request cannot be read");
	if (req.kind == CVG_VOTE_DROP)
	{
		bool		mine = strcmp(req.voter, n->id) == 0;

		if (mine)
			let_go(n, atoi(req.name + 1), req.age);
		say("%s lets go of lease %s up to " INT64_FORMAT " for %s", n->id, req.name + 1, req.age,
			req.asker);
		cvg_vote_say(mine ? CVG_VOTE_YES : CVG_VOTE_OTHER_REPLICA_ID, &out);
	}
	else if (req.kind == CVG_VOTE_RIVAL)
		values_answer(n, &req, &out);
	else
	{
		CvgVoteWord word;

		if (!cvg_vote_may_write(&store, &req))
			store.put = put_unlocked;
		word = cvg_vote(&self, &store, &req, &out);
		if (word == CVG_VOTE_BEHIND || word == CVG_VOTE_OTHER_REPLICA_ID)
			begin_ask(n, LEASES + 2, CVG_ASK_REFRESH_VOTERS);
		n->disk = n->store;		/* flushed before the answer goes out */
	}
	return cvg_buf_slice(&out);
}

static const char *
names_of(const CvgElectorate *e)
{
	static char names[512];

	names[0] = '\0';
	for (int i = 0; i < e->n; i++)
		snprintf(names + strlen(names), sizeof(names) - strlen(names), " %s",
				 e->electors[i].replica_id);
	return names;
}

/* What the process that asks does with the result. */
static void
take_result(Node *n, int which)
{
	Asking	   *a = &n->asks[which];
	CvgAsk	   *ask = &a->ask;

	if (ask->phase != CVG_ASK_DONE)
		return;
	a->busy = false;
	n->known = ask->electorate;
	if (ask->only_mine)
		n->in_doubt[which] = false;
	if (ask->result == CVG_ASK_HELD)
	{
		bool		vain = held_at[which] < now - PATIENCE;

		refused += vain;
		say("%s hears that %s has lease %d%s", n->id, ask->lease.holder.replica_id, which,
			vain ? ", in vain" : "");
	}
	else if (ask->result == CVG_ASK_ENDED)
		say("%s has ended lease %d of %s", n->id, which, ask->lease.holder.replica_id);
	else if (ask->result == CVG_ASK_CHANGED)
	{
		changed++;
		say("%s has changed the voters to " INT64_FORMAT ": %s", n->id, ask->electorate.number,
			names_of(&ask->electorate));
	}
	else if (ask->result == CVG_ASK_NOTED)
		values_noted(n, which - FIRST_TXN, ask);
	else if (ask->result == CVG_ASK_TAKEN)
	{
		CvgTenure		before = n->held[which];

		if (cvg_tenure_take(&n->held[which], ask->lease.number, ask->until))
		{
			CvgTenure		after = n->held[which];

			n->in_doubt[which] = false;
			n->held[which] = before;
			have(n, which, ask->lease.number, ask->until);
			n->held[which] = after;
		}
		else
			say("%s has lost lease %d meanwhile", n->id, which);
	}
}

static void
deliver(Message m)
{
	Node	   *from = &nodes[m.from];

	if (m.back && m.ask >= ASKS)
	{
		if (from->up && from->start == m.start)
			values_heard(from, &m);
		return;
	}
	if (m.back)
	{
		Asking	   *a = &from->asks[m.ask];

		if (from->up && from->start == m.start && a->busy)
		{
			cvg_ask_answer(&a->ask, m.target, m.turn, m.bytes, clock_of(from));
			take_result(from, m.ask);
			if (a->busy)
				send_requests(from, m.ask);
		}
		return;
	}
	m.back = true;
	if (m.to < 0 || !nodes[m.to].up || (faults && below(20) == 0) ||
		(m.to != m.from && faults && Max(from->cut_until, nodes[m.to].cut_until) > now))
		m.bytes = cvg_slice(NULL, 0);
	else
		m.bytes = answer(&nodes[m.to], m.bytes);
	post(&m);
}

/* ---- what nodes do ---- */

static void
all_members(CvgElectorate *e, int part)
{
	memset(e, 0, sizeof(*e));
	for (int i = 0; i < NODES; i++)
	{
		if (!nodes[i].there || below(100) >= part)
			continue;
		strlcpy(e->electors[e->n].node_name, nodes[i].name, CVG_MAX_REPLICA_ID);
		strlcpy(e->electors[e->n++].replica_id, nodes[i].id, CVG_MAX_REPLICA_ID);
	}
}

/* Who has joined lately may not know all members yet. */
static void
forget_one(CvgElectorate *e, const char *but)
{
	int			i = below(e->n);

	if (strcmp(e->electors[i].node_name, but) != 0)
		e->electors[i] = e->electors[--e->n];
}

/* Is this a lease that the node has claimed, and does not hold? */
static bool
owes_release(const Node *n, int which)
{
	return which < LEASES && n->in_doubt[which] && !cvg_tenure_lasts(&n->held[which], clock_of(n));
}

void
begin_ask(Node *n, int which, CvgAskKind wish)
{
	Asking	   *a = &n->asks[which];
	CvgAsk	   *ask = &a->ask;

	if (a->busy && !(ask->only_mine && wish == CVG_ASK_LEASE))
		return;
	memset(a, 0, sizeof(*a));
	a->busy = true;
	a->give_up_at = now + PATIENCE;
	ask->wish = wish;
	ask->only_mine = wish == CVG_ASK_END && owes_release(n, which);
	strlcpy(ask->me.node_name, n->name, sizeof(ask->me.node_name));
	strlcpy(ask->me.replica_id, n->id, sizeof(ask->me.replica_id));
	snprintf(ask->name, sizeof(ask->name), "=%d", which);
	ask->length = LENGTH;
	ask->stamp = 1000 * SECOND + now + n->wall;
	ask->ballot.nonce = draw();
	if (which < LEASES)
		ask->mine = n->held[which];
	if (wish == CVG_ASK_BID)
		ask->bids = values_bids(n, which - FIRST_TXN);
	all_members(&ask->members, 100);
	if (changed == 0 && ask->members.n > 3 && below(2) == 0)
		forget_one(&ask->members, n->name);
	ask->electorate = n->known.n > 0 ? n->known : ask->members;
	if (wish == CVG_ASK_VOTERS)
		all_members(&ask->wanted, faults ? 60 : 100);
	if (wish == CVG_ASK_VOTERS && ask->wanted.n == 0)
		ask->wanted = ask->members;
	cvg_ask_begin(ask, clock_of(n));
	take_result(n, which);
	if (a->busy)
		send_requests(n, which);
}

static void
go_on(Node *n, int which)
{
	Asking	   *a = &n->asks[which];

	if (now >= a->give_up_at)
		a->busy = false;
	if (!a->busy)
	{
		if (owes_release(n, which))
			begin_ask(n, which, CVG_ASK_END);
		return;
	}
	cvg_ask_tick(&a->ask, clock_of(n));
	take_result(n, which);
	if (a->busy)
		send_requests(n, which);
}

static void
start_node(Node *n)
{
	n->up = true;
	n->store = n->disk;
	n->start = draw();
	n->started_at = clock_of(n);
	memset(n->held, 0, sizeof(n->held));
	memset(n->in_doubt, 0, sizeof(n->in_doubt));
	memset(n->asks, 0, sizeof(n->asks));
	memset(&n->known, 0, sizeof(n->known));
	values_start(n);
}

/* ---- faults ---- */

static void
read_set(Node *n, const char *name, CvgElectorate *e)
{
	CvgSlice	value = cvg_vote_value(get(n, name));

	memset(e, 0, sizeof(*e));
	if (value.len > 0)
		(void) cvg_electorate_decode(value, e);
}

/*
 * Would a majority of the voters be left without this node, who vote already, while no change is
 * under way?
 */
static bool
can_lose(const Node *lost)
{
	CvgElectorate all[2 * NODES];
	int64		latest = 0;

	for (int i = 0; i < NODES; i++)
	{
		read_set(&nodes[i], CVG_VOTE_SET, &all[2 * i]);
		read_set(&nodes[i], CVG_VOTE_SUCCESSOR, &all[2 * i + 1]);
		if (nodes[i].there)
			latest = Max(latest, all[2 * i].number);
		if (nodes[i].asks[LEASES].busy || nodes[i].asks[LEASES + 2].busy)
			return false;
	}
	if (latest == 0)
		return false;
	for (int i = 0; i < 2 * NODES; i++)
	{
		int			alive = 0;

		if (!nodes[i / 2].there || all[i].number < latest)
			continue;
		for (int j = 0; j < all[i].n; j++)
		{
			Node	   *n = find(all[i].electors[j].node_name);

			alive += n != NULL && n != lost && strcmp(n->id, all[i].electors[j].replica_id) == 0 &&
				all[2 * (n - nodes)].number == latest;
		}
		if (all[i].number > latest || alive < cvg_electorate_quorum(&all[i]))
			return false;
	}
	return true;
}

static void
show_sets(void)
{
	CvgElectorate e;

	for (int i = 0; i < NODES; i++)
	{
		read_set(&nodes[i], CVG_VOTE_SET, &e);
		say("%s%s votes in " INT64_FORMAT ":%s", nodes[i].id, nodes[i].there ? "" : " (gone)",
			e.number, names_of(&e));
		read_set(&nodes[i], CVG_VOTE_SUCCESSOR, &e);
		if (e.n > 0)
			say("  and has agreed to " INT64_FORMAT ":%s", e.number, names_of(&e));
	}
}

static void
restore(Node *n)
{
	if (!n->has_backup || !can_lose(n))
		return;
	n->disk = n->backup;
	snprintf(n->id, sizeof(n->id), "%s~%d", n->name, ++n->lives);
	values_restore(n);
	start_node(n);
	restored++;
	say("%s is restored", n->id);
}

static void
fault(void)
{
	Node	   *n = &nodes[below(NODES)];

	switch (below(13))
	{
		case 0:
		case 1:
			if (n->there && !n->up)
			{
				if (below(2) == 0)
					/* on another machine */
					n->offset = -(double) now * n->rate + below(2) * 3000 * SECOND;
				start_node(n);
				say("%s is up", n->id);
			}
			break;
		case 2:
			if (n->there && n->up)
				say("%s crashes", n->id);
			n->up = false;
			break;
		case 3:
			n->backup = n->disk;
			n->has_backup = true;
			values_back_up(n);
			break;
		case 4:
			if (n->there)
				restore(n);
			break;
		case 5:
			n->wall += (below(3) - 1) * below(1000) * SECOND;
			break;
		case 6:
			if (!n->there && n->lives == 0)
			{
				n->there = true;
				values_join(n);
				start_node(n);
				say("%s joins", n->id);
			}
			break;
		case 7:
			if (n->there && below(4) == 0 && can_lose(n))
			{
				n->there = n->up = false;
				n->lives++;
				values_leave(n);
				say("%s is removed", n->id);
			}
			break;
		case 8:
		case 9:
			n->cut_until = now + below(30) * SECOND;
			say("%s is cut off", n->id);
			break;
		case 10:
		case 11:
			if (n->there && can_lose(n))
			{
				n->disk.n = n->store.n = n->disk.nbids = n->store.nbids = 0;
				say("%s has lost its votes", n->id);
			}
			break;
		default:
			begin_ask(n, LEASES, CVG_ASK_VOTERS);
	}
}

static void
act(void)
{
	Node	   *n = &nodes[below(NODES)];
	int			which = below(LEASES);
	int			dice = below(100);

	/* the first voters need all members */
	if (changed == 0 && below(50) == 0 && n->up)
		begin_ask(n, LEASES, CVG_ASK_VOTERS);
	if (below(20) == 0)
		n->disk = n->store;
	if (faults && below(60) == 0)
		fault();
	for (int i = 0; i < NODES; i++)
	{
		for (int j = 0; j < ASKS && nodes[i].up; j++)
			go_on(&nodes[i], j);
	}
	if (!n->up)
		return;
	values_act(n);
	if (dice < 70)
		begin_ask(n, which, CVG_ASK_LEASE);
	else if (dice < 72)
		begin_ask(n, which, CVG_ASK_END);
	else if (dice < 74)
		begin_ask(n, LEASES + 1, CVG_ASK_LIST);
}

static void
run_until(int64 end)
{
	int64		next_act = now;

	while (now < end)
	{
		int			first = -1;

		for (int i = 0; i < nmessages; i++)
		{
			if (first < 0 || messages[i].at < messages[first].at)
				first = i;
		}
		if (first >= 0 && messages[first].at <= next_act)
		{
			Message		m = messages[first];

			messages[first] = messages[--nmessages];
			now = Max(now, m.at);
			deliver(m);
		}
		else
		{
			now = next_act;
			next_act += below(100) * MS;
			act();
		}
	}
}

/* After the last fault each lease is to be had, by all who are left. */
static void
check_end(void)
{
	faults = false;
	for (int i = 0; i < NODES; i++)
	{
		if (nodes[i].there && !nodes[i].up)
			start_node(&nodes[i]);
	}
	run_until(now + 40 * SECOND);	/* what is late arrives */
	for (int i = 0; i < LEASES; i++)
	{
		int			before = taken;
		int64		number = best[i];

		run_until(now + 2 * LENGTH);
		if (taken == before || (best[i] == number && nodes[0].believes[i] == 0 && taken == before))
		{
			show_sets();
			fail("nobody gets a lease after the last fault");
		}
	}
	values_check_end(run_until);
}

/* ---- what chance rarely makes ---- */

/* Ask while only these nodes, as bits, can be reached. */
static void
ask_some(Node *n, int which, CvgAskKind wish, int known, int reached)
{
	Asking	   *a = &n->asks[which];

	for (int i = 0; i < NODES; i++)
		nodes[i].there = (known & (1 << i)) != 0;
	begin_ask(n, which, wish);
	for (int i = 0; i < NODES; i++)
		nodes[i].there = nodes[i].up;
	for (int step = 0; step < 200 && a->busy; step++)
	{
		int			nsent = nmessages;

		for (int i = 0; i < nsent; i++)
		{
			Message		m = messages[i];

			m.back = true;
			m.bytes = (reached & (1 << m.to)) != 0 ? answer(&nodes[m.to], m.bytes) :
													 cvg_slice(NULL, 0);
			deliver(m);
		}
		memmove(messages, messages + nsent, (nmessages - nsent) * sizeof(Message));
		nmessages -= nsent;
		now += 100 * MS;
		go_on(n, which);
	}
	a->busy = false;
	nmessages = 0;
}

static void
begin_script(void)
{
	memset(nodes, 0, sizeof(nodes));
	memset(best, 0, sizeof(best));
	now = 0;
	values_begin();
	for (int i = 0; i < 4; i++)
	{
		snprintf(nodes[i].name, sizeof(nodes[i].name), "n%d", i);
		strlcpy(nodes[i].id, nodes[i].name, sizeof(nodes[i].id));
		nodes[i].rate = i == 0 ? 0.9951 : 1.0049;
		nodes[i].there = true;
		start_node(&nodes[i]);
	}
}

/* Two who do not know all members choose the first voters at the same time. */
static void
choose_twice(void)
{
	begin_script();
	ask_some(&nodes[0], LEASES, CVG_ASK_VOTERS, 7, 3);
	ask_some(&nodes[3], LEASES, CVG_ASK_VOTERS, 14, 12);
	if (nodes[0].known.n > 0 && nodes[3].known.n > 0 &&
		!cvg_electorate_same(&nodes[0].known, &nodes[3].known))
		fail("there are two first sets of voters");
}

/*
 * n0 has a lease by itself and n1, and n2 has not heard of it.  Then something happens to n1, and
 * n2 asks it.
 */
static void
ask_after(const char *what)
{
	Node	   *n = &nodes[1];

	begin_script();
	ask_some(&nodes[0], LEASES, CVG_ASK_VOTERS, 7, 7);
	n->disk = n->backup = n->store;
	taken = 0;
	ask_some(&nodes[0], 0, CVG_ASK_LEASE, 7, 3);
	if (strcmp(what, "loses its votes") == 0)
	{
		n->disk.n = n->store.n = 0;
		ask_some(n, LEASES + 2, CVG_ASK_REFRESH_VOTERS, 7, 6);
	}
	else if (strcmp(what, "is restored") == 0)
	{
		n->disk = n->backup;
		strlcpy(n->id, "n1~1", sizeof(n->id));
		start_node(n);
	}
	else if (strcmp(what, "crashes") == 0)
		start_node(n);
	else
		now = nodes[0].believes[0] - 150 * MS;	/* its clock is fast, and that of n0 slow */
	ask_some(&nodes[2], 0, CVG_ASK_LEASE, 7, 6);
	if (taken != 1)
		fail("a lease is taken %d times where a voter %s", taken, what);
}

/*
 * Deliver the requests that are under way to these nodes, and the answers of those; lose the rest.
 */
static void
exchange_once(int reached, int heard)
{
	int			nsent = nmessages;

	for (int i = 0; i < nsent; i++)
	{
		Message		m = messages[i];

		if ((reached & (1 << m.to)) == 0)
			continue;
		m.back = true;
		m.bytes = answer(&nodes[m.to], m.bytes);
		if ((heard & (1 << m.to)) != 0)
			deliver(m);
	}
	memmove(messages, messages + nsent, (nmessages - nsent) * sizeof(Message));
	nmessages -= nsent;
}

/*
 * These voters accept n0 as the holder of a lease, and n0 hears nothing until it has given up.
 * Then it can reach itself and n1 only.  After that n2 asks n1 and itself.
 */
static void
abandon_claim(int accepting)
{
	Node	   *n = &nodes[0];

	begin_script();
	ask_some(n, LEASES, CVG_ASK_VOTERS, 7, 7);
	taken = 0;
	begin_ask(n, 0, CVG_ASK_LEASE);
	exchange_once(7, 7);
	exchange_once(accepting, 0);
	for (int i = 0; i < 2; i++)
	{
		now += PATIENCE;
		nmessages = 0;
		go_on(n, 0);
	}
	for (int i = 0; i < 100; i++)
	{
		exchange_once(3, 3);
		now += 100 * MS;
		go_on(n, 0);
	}
	nmessages = 0;
	ask_some(&nodes[2], 0, CVG_ASK_LEASE, 7, 6);
	if (taken != 1)
		fail("nobody holds a lease that voters %d have accepted, and nobody gets it", accepting);
}

/* Voters have forgotten bids, and n3 votes in place of them. */
static void
hand_over_forgotten(void)
{
	begin_script();
	ask_some(&nodes[0], LEASES, CVG_ASK_VOTERS, 7, 7);
	for (int i = 0; i < 3; i++)
		values_forget(&nodes[i]);
	ask_some(&nodes[0], LEASES, CVG_ASK_VOTERS, 8, 15);
	ask_some(&nodes[2], FIRST_TXN, CVG_ASK_BID, 15, 15);
	if (!values_heard_of_forgotten(&nodes[2]))
		fail("new voters do not say that bids have been forgotten");
}

static void
run_scripts(void)
{
	state = 1;
	choose_twice();
	ask_after("loses its votes");
	ask_after("is restored");
	ask_after("crashes");
	ask_after("has waited");
	abandon_claim(7);
	abandon_claim(4);
	hand_over_forgotten();
	begin_script();
	values_script();
	taken = changed = 0;
}

static void
run_seed(uint64 seed)
{
	state = seed * UINT64CONST(0x9E3779B97F4A7C15) + 1;
	memset(nodes, 0, sizeof(nodes));
	memset(best, 0, sizeof(best));
	memset(held_at, 0, sizeof(held_at));
	now = 0;
	faults = true;
	values_begin();
	for (int i = 0; i < NODES; i++)
	{
		Node	   *n = &nodes[i];

		snprintf(n->name, sizeof(n->name), "n%d", i);
		strlcpy(n->id, n->name, sizeof(n->id));
		n->rate = 1 + (below(2) == 0 ? 1 : -1) * 0.0049;
		n->offset = below(1000) * SECOND;
		if (i < 3 + (int) (seed % 5))
		{
			n->there = true;
			start_node(n);
		}
	}
	for (int i = 0; i < (seed % 2 == 0 ? NODES : 1); i++)
	{
		if (nodes[i].up)
			begin_ask(&nodes[i], LEASES, CVG_ASK_VOTERS);
	}
	run_until(HISTORY);
	check_end();
}

int
main(int argc, char **argv)
{
	int			n = 1;
	int			first = 1;
	int			failed = 0;
	int			totals[6] = {0};

	for (int i = 1; i + 1 < argc; i += 2)
	{
		if (argv[i][1] == 'v')
			talk = true;
		else
			*(argv[i][1] == 'n' ? &n : &first) = atoi(argv[i + 1]);
	}
	/* each in a process of its own, which takes its memory along */
	run_scripts();
	for (int i = 0; i < n && failed < 3; i++)
	{
		int			status = 0;
		int			done[2];
		int			counts[6] = {0};

		fflush(stdout);
		if (pipe(done) != 0)
			return 2;
		if (fork() == 0)
		{
			printf("seed %d: ", first + i);
			run_seed((uint64) first + i);
			counts[0] = taken;
			counts[1] = refused;
			counts[2] = changed;
			counts[3] = restored;
			counts[4] = values_taken;
			counts[5] = values_waited;
			_exit(write(done[1], counts, sizeof(counts)) != sizeof(counts));
		}
		(void) wait(&status);
		if (status == 0 && read(done[0], counts, sizeof(counts)) == sizeof(counts))
		{
			for (int j = 0; j < 6; j++)
				totals[j] += counts[j];
		}
		close(done[0]);
		close(done[1]);
		failed += status != 0;
	}
	printf("majority: %d seeds, %d failed; leases taken %d times, refused in vain %d; "
		   "values taken %d, after rivals %d; voters changed %d, nodes restored %d\n",
		   n, failed, totals[0], totals[1], totals[4], totals[5], totals[2], totals[3]);
	return failed > 0;
}
