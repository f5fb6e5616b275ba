/*
 * values.c: in the histories of majority.c, transactions take values that one row at a time may
 * have.
 *
 * Rows are inserted, renamed and deleted, several in a transaction, and travel in entries, each
 * after all that its author had.  Transactions are rolled back, give up and ask again, and go with
 * their node.  A node that is restored lacks rows, one that joins copies some other node, however
 * far behind that is.  What must hold: no two living rows with one value ever meet on any node, and
 * after the last fault each value is to be had.
 */
#include "majority.h"

#include "core/base/vclock.h"

#define VALUES		3
#define KEYS		4000
#define ORIGINS		64
#define RIVALS		8			/* that it looks at at a time; then it asks again */
#define TXN_TIME	(6 * SECOND)
#define ENDED		(20 * SECOND)	/* after that nobody comes back as what he was */

typedef enum OpKind
{
	INSERT,
	RENAME,
	DELETE
} OpKind;

typedef struct Op
{
	OpKind		kind;
	int			key;
	int			value;
	int			before;			/* RENAME */
} Op;

typedef struct Entry
{
	int			deps[ORIGINS];
	CvgStamp	stamp;
	CvgStamp	horizon;
	int			nops;
	Op			ops[4];
} Entry;

typedef struct Row
{
	bool		there;
	bool		dead;			/* for good */
	int			value;
	CvgStamp	stamp;			/* of the value */
	int			origin;
} Row;

struct Data
{
	int			origin;			/* in this life */
	CvgStamp	last_stamp;
	int			progress[ORIGINS];
	CvgStamp	horizon[ORIGINS];
	int			nkeys;
	Row			rows[KEYS];
};

typedef enum TxnState
{
	FREE = 0,
	ASKS_VOTERS,
	ASKS_RIVALS,
	HOLDS
} TxnState;

typedef struct Rival
{
	CvgBid		bid;
	bool		waits;
	int64		over_in;
} Rival;

struct Txn
{
	TxnState	state;
	int			serial;
	CvgStamp	first_stamp;
	int64		give_up_at;
	int			nops;
	Op			ops[4];
	int			nasked;			/* ops whose values it has asked for */
	CvgBidder	bidder;
	int			nrivals;
	Rival		rivals[RIVALS];
	bool		more;
	CvgSlice	forgotten;
};

typedef struct Origin
{
	char		id[16];
	int64		gone_at;		/* nobody is it any more; 0: somebody is */
	int			nentries;
	Entry	   *entries;
} Origin;

int			values_taken;
int			values_waited;
static Origin origins[ORIGINS];
static int	norigins;
static int	nkeys;
static int	serial;
static int	had[VALUES];

/* ---- origins ---- */

static int
find_origin(const char *id)
{
	int			i = 0;

	while (i < norigins && strcmp(origins[i].id, id) != 0)
		i++;
	if (i == ORIGINS)
		fail("too many origins");
	if (i == norigins)
	{
		memset(&origins[i], 0, sizeof(Origin));
		strlcpy(origins[i].id, id, sizeof(origins[i].id));
		norigins++;
	}
	return i;
}

static CvgStamp
draw_stamp(Node *n)
{
	return n->data->last_stamp = Max(n->data->last_stamp + 1, 1000 * SECOND + now + n->wall);
}

static CvgStamp
own_horizon(const Node *n)
{
	CvgStamp	horizon = n->data->last_stamp;

	for (int i = 0; i < TXNS && n->up; i++)
	{
		if (n->txns[i].state != FREE)
			horizon = Min(horizon, n->txns[i].first_stamp - 1);
	}
	return horizon;
}

static CvgStamp
horizon_of(const Node *n, int origin)
{
	return origin == n->data->origin ? own_horizon(n) : n->data->horizon[origin];
}

/* Is that life over, and has nobody more of it than this node? */
static bool
has_ended(const Node *n, int origin)
{
	if (origins[origin].gone_at == 0 || now - origins[origin].gone_at < ENDED)
		return false;
	for (int i = 0; i < NODES; i++)
	{
		if (nodes[i].there && nodes[i].data->progress[origin] > n->data->progress[origin])
			return false;
	}
	return true;
}

static bool
is_seen(const Node *n, const CvgBid *bid, int64 over_in)
{
	int			o = find_origin(bid->replica_id);
	CvgBidFacts facts = {o == n->data->origin, n->data->horizon[o], has_ended(n, o), over_in,
						 n->data->progress[o]};

	return cvg_bid_is_seen(bid, &facts);
}

/* ---- rows ---- */

static int
find_living(const struct Data *d, int value, int but)
{
	for (int k = 0; k < d->nkeys; k++)
	{
		if (k != but && d->rows[k].there && !d->rows[k].dead && d->rows[k].value == value)
			return k;
	}
	return -1;
}

static void
write_entry(Node *n, int origin, const Entry *e)
{
	struct Data *d = n->data;

	for (int i = 0; i < e->nops; i++)
	{
		const Op   *op = &e->ops[i];
		Row		   *row = &d->rows[op->key];

		d->nkeys = Max(d->nkeys, op->key + 1);
		if (op->kind == DELETE)
			row->dead = true;
		else if (op->kind == INSERT || e->stamp > row->stamp ||
				 (e->stamp == row->stamp && origin > row->origin))
			*row = (Row) {true, row->dead, op->value, e->stamp, origin};
	}
	for (int v = 0; v < VALUES; v++)
	{
		int			k = find_living(d, v, -1);
		int			other = k < 0 ? -1 : find_living(d, v, k);

		if (other >= 0)
			fail("at %.3f s rows %d of %s and %d of %s meet on %s: both have value %d",
				 (double) now / SECOND, k, origins[d->rows[k].origin].id, other,
				 origins[d->rows[other].origin].id, n->id, v);
	}
	d->progress[origin]++;
	d->last_stamp = Max(d->last_stamp, e->stamp);
}

/* The next entry of an origin, if all is there that its author had. */
static bool
apply_next(Node *n, int origin)
{
	const Entry *e = &origins[origin].entries[n->data->progress[origin]];

	for (int o = 0; o < norigins; o++)
	{
		if (o != origin && n->data->progress[o] < e->deps[o])
			return false;
	}
	write_entry(n, origin, e);
	n->data->horizon[origin] = Max(n->data->horizon[origin], e->horizon);
	return true;
}

static void
pull(Node *n, const Node *from, int max)
{
	bool		more = true;
	int			o = from->data->origin;

	while (more && max > 0)
	{
		more = false;
		for (int i = 0; i < norigins; i++)
		{
			if (n->data->progress[i] < from->data->progress[i] && max-- > 0)
				more |= apply_next(n, i);
		}
	}
	if (n->data->progress[o] >= from->data->progress[o])
		n->data->horizon[o] = Max(n->data->horizon[o], own_horizon(from));
}

/* ---- voters ---- */

void
values_put_bids(void *arg, const CvgBid *bids, int n)
{
	Store	   *s = &((Node *) arg)->store;

	for (int i = 0; i < n; i++)
	{
		int			o = find_origin(bids[i].replica_id);
		int			j = 0;

		while (j < s->nbids &&
			   (s->bids[j].stamp != bids[i].stamp || s->bids[j].place != (int16) bids[i].place ||
				s->bids[j].origin != o))
			j++;
		if (j == BIDS)
			fail("too many bids");
		s->bids[j].stamp = bids[i].stamp;
		s->bids[j].place = (int16) bids[i].place;
		s->bids[j].origin = o;
		s->nbids = Max(s->nbids, j + 1);
	}
}

int
values_get_bids(void *arg, const CvgBid *wanted, int n, CvgBid **found)
{
	const Store *s = &((Node *) arg)->store;
	int			nfound = 0;

	*found = palloc(sizeof(CvgBid) * Max(s->nbids, 1));
	for (int i = 0; i < s->nbids; i++)
	{
		bool		is_wanted = n == 0;

		for (int j = 0; j < n; j++)
			is_wanted |= wanted[j].place == (uint64) s->bids[i].place;
		if (!is_wanted)
			continue;
		(*found)[nfound].place = s->bids[i].place;
		(*found)[nfound].stamp = s->bids[i].stamp;
		strlcpy((*found)[nfound++].replica_id, origins[s->bids[i].origin].id,
				sizeof((*found)->replica_id));
	}
	return nfound;
}

/* As early as can be: all that it has seen. */
static void
forget_bids(Node *n)
{
	CvgVoteStore store = store_of(n);
	CvgVoterSelf self = self_of(n);
	Store	   *s = &n->store;
	CvgClockEntry entries[ORIGINS];
	CvgBuf		progress;
	int			left = 0;

	for (int o = 0; o < norigins; o++)
		entries[o] = (CvgClockEntry) {cvg_slice_cstring(origins[o].id), n->data->progress[o]};
	cvg_buf_init(&progress);
	if (cvg_vclock_from_entries(entries, norigins, &progress) != CVG_OK)
		fail("progress is no clock");
	cvg_vote_forget(&self, &store, cvg_buf_slice(&progress));
	for (int i = 0; i < s->nbids; i++)
	{
		if (s->bids[i].stamp > horizon_of(n, s->bids[i].origin))
			s->bids[left++] = s->bids[i];
	}
	s->nbids = left;
	n->disk = n->store;
}

/* ---- rivals ---- */

static void
end_txn(struct Txn *t, const char *how, const Node *n)
{
	say("%s: transaction " INT64_FORMAT " %s", n->id, t->bidder.stamp, how);
	t->state = FREE;
	t->bidder.stamp = 0;
}

void
values_answer(Node *n, const CvgVoteRequest *req, CvgBuf *out)
{
	CvgBidder  *bidder = NULL;
	CvgReader	r;
	CvgBid		asker;
	CvgBidWord	word;

	if (strcmp(req->voter, n->id) != 0)
	{
		cvg_vote_say(CVG_VOTE_OTHER_REPLICA_ID, out);
		return;
	}
	for (int i = 0; i < TXNS; i++)
	{
		if (n->txns[i].state != FREE && n->txns[i].bidder.stamp == req->age)
			bidder = &n->txns[i].bidder;
	}
	r = cvg_reader(req->list);
	cvg_get_bid(&r, &asker);
	word = cvg_bidder_answer(bidder, n->id, &asker);
	cvg_vote_say_bid(word, n->data->progress[n->data->origin], out);
}

static void
ask_about(Node *n, int txn, int rival)
{
	struct Txn *t = &n->txns[txn];
	const CvgBid *bid = &t->rivals[rival].bid;
	Message		m = {.from = n - nodes,
					 .to = -1,
					 .ask = ASKS + txn,
					 .target = rival,
					 .turn = t->serial,
					 .start = n->start};
	CvgVoteRequest req = {CVG_VOTE_RIVAL, .age = bid->stamp};
	CvgBid		mine = {bid->place, t->bidder.stamp};
	CvgBuf		list;
	CvgBuf		out;

	for (int i = 0; i < NODES; i++)
	{
		if (nodes[i].there && strcmp(nodes[i].id, bid->replica_id) == 0)
			m.to = i;
	}
	strlcpy(mine.replica_id, n->id, sizeof(mine.replica_id));
	strlcpy(req.voter, bid->replica_id, sizeof(req.voter));
	strlcpy(req.asker, n->id, sizeof(req.asker));
	cvg_buf_init(&list);
	cvg_put_bid(&list, &mine);
	req.list = cvg_buf_slice(&list);
	cvg_buf_init(&out);
	cvg_vote_request_encode(&req, &out);
	m.bytes = cvg_buf_slice(&out);
	post(&m);
}

void
values_heard(Node *n, const Message *m)
{
	struct Txn *t = &n->txns[m->ask - ASKS];
	CvgVoteAnswer a;

	if (t->serial != m->turn || t->state != ASKS_RIVALS || m->target >= t->nrivals ||
		m->bytes.len == 0 || cvg_vote_answer_decode(m->bytes, &a) != CVG_OK)
		return;
	if (a.word == CVG_VOTE_YES)
		t->rivals[m->target].over_in = a.agreed.age;
	t->rivals[m->target].waits |= a.word == CVG_VOTE_WAITS;
	if (a.word == CVG_VOTE_REFUSED)
		end_txn(t, "gives way", n);
}

static void
add_rival(struct Txn *t, const CvgBid *bid)
{
	int			i = 0;

	while (i < t->nrivals &&
		   (t->rivals[i].bid.stamp != bid->stamp || t->rivals[i].bid.place != bid->place ||
			strcmp(t->rivals[i].bid.replica_id, bid->replica_id) != 0))
		i++;
	if (i == RIVALS)
		t->more = true;
	else if (i == t->nrivals)
		t->rivals[t->nrivals++] = (Rival) {*bid, false, -1};
}

static bool
has_entries(const Node *n, CvgSlice clock)
{
	CvgClockIter it;
	CvgClockEntry entry;

	it = cvg_vclock_begin(clock);
	while (cvg_vclock_next(&it, &entry))
	{
		char		id[16];

		snprintf(id, sizeof(id), "%.*s", (int) entry.id.len, (const char *) entry.id.data);
		if (n->data->progress[find_origin(id)] < entry.value)
			return false;
	}
	return true;
}

/* Does it hold what it has asked for? */
static void
look_at_rivals(Node *n, int txn)
{
	struct Txn *t = &n->txns[txn];
	int			nahead = t->bidder.nahead;
	bool		clear = has_entries(n, t->forgotten);

	t->bidder.nrivals = 0;
	for (int i = 0; i < nahead; i++)
		add_rival(t, &t->bidder.ahead[i]);
	for (int i = 0; i < t->nrivals; i++)
	{
		if (t->rivals[i].waits || is_seen(n, &t->rivals[i].bid, t->rivals[i].over_in))
			continue;
		clear = false;
		if (t->bidder.nrivals < CVG_MAX_AHEAD)
			t->bidder.rivals[t->bidder.nrivals++] = t->rivals[i].bid;
		if (below(4) == 0)
			ask_about(n, txn, i);
	}
	if (clear && t->more)
		begin_ask(n, FIRST_TXN + txn, CVG_ASK_BID);
	else if (clear && cvg_bidder_hold(&t->bidder, nahead))
		t->state = HOLDS;
}

/* ---- transactions ---- */

static void
ask_next(Node *n, int txn, int nops)
{
	struct Txn *t = &n->txns[txn];

	t->bidder.nplaces = t->bidder.nahead = 0;
	for (int i = t->nasked; i < t->nasked + nops; i++)
	{
		if (t->ops[i].kind != DELETE)
			t->bidder.places[t->bidder.nplaces++] = t->ops[i].value + 1;
	}
	t->nasked += nops;
	t->state = ASKS_VOTERS;
	begin_ask(n, FIRST_TXN + txn, CVG_ASK_BID);
}

CvgSlice
values_bids(Node *n, int txn)
{
	const CvgBidder *bidder = &n->txns[txn].bidder;
	CvgBuf		out;

	cvg_buf_init(&out);
	for (int i = 0; i < bidder->nplaces; i++)
	{
		CvgBid		bid = {bidder->places[i], bidder->stamp};

		cvg_put_bid(&out, &bid);
	}
	return cvg_buf_slice(&out);
}

void
values_noted(Node *n, int txn, const CvgAsk *ask)
{
	struct Txn *t = &n->txns[txn];
	CvgReader	r;

	t->nrivals = 0;
	t->more = false;
	t->forgotten = ask->forgotten;
	r = cvg_reader(cvg_buf_slice(&ask->rivals));
	while (cvg_reader_ok(&r) && !cvg_reader_at_end(&r))
	{
		CvgBid		bid;

		cvg_get_bid(&r, &bid);
		if (!is_seen(n, &bid, -1))
			add_rival(t, &bid);
	}
	values_waited += t->nrivals > 0;
	t->state = ASKS_RIVALS;
	t->serial = ++serial;
	look_at_rivals(n, txn);
}

/* What a row is to become: each value at most once. */
static void
choose_ops(Node *n, struct Txn *t)
{
	struct Data *d = n->data;
	int			nvalues = 1 + below(2);
	int			value = below(VALUES);

	for (int i = 0; i < nvalues; i++, value = (value + 1) % VALUES)
	{
		int			key = find_living(d, value, -1);
		int			other = d->nkeys == 0 ? -1 : find_living(d, (value + 1) % VALUES, -1);

		if (key >= 0)
			t->ops[t->nops++] = (Op) {DELETE, key};
		if (key >= 0 && below(2) == 0)
			continue;
		if (nvalues == 1 && other >= 0 && below(3) == 0)
			t->ops[t->nops++] = (Op) {RENAME, other, value, d->rows[other].value};
		else
			t->ops[t->nops++] = (Op) {INSERT, nkeys++, value};
	}
	if (nkeys > KEYS)
		fail("too many keys");
}

static void
begin_txn(Node *n, int txn)
{
	struct Txn *t = &n->txns[txn];

	memset(t, 0, sizeof(*t));
	n->asks[FIRST_TXN + txn].busy = false;
	t->first_stamp = draw_stamp(n);
	t->bidder.stamp = draw_stamp(n);
	t->give_up_at = now + TXN_TIME;
	choose_ops(n, t);
	ask_next(n, txn, below(2) == 0 ? t->nops : 1);
}

/* Is all as it was when the transaction began, and no other row in its way? */
static bool
index_allows(const struct Data *d, const struct Txn *t)
{
	for (int i = 0; i < t->nops; i++)
	{
		const Op   *op = &t->ops[i];
		int			key = op->kind == DELETE ? -1 : find_living(d, op->value, op->key);
		bool		leaves = false;

		if (op->kind != INSERT &&
			(d->rows[op->key].dead || (op->kind == RENAME && d->rows[op->key].value != op->before)))
			return false;
		for (int j = 0; j < t->nops; j++)
			leaves |= t->ops[j].kind == DELETE && t->ops[j].key == key;
		if (key >= 0 && !leaves)
			return false;
	}
	return true;
}

static void
commit_txn(Node *n, struct Txn *t)
{
	int			o = n->data->origin;
	Origin	   *origin = &origins[o];
	Entry	   *e;

	if (!index_allows(n->data, t))
	{
		end_txn(t, "finds another row in its way", n);
		return;
	}
	if ((origin->nentries & (origin->nentries - 1)) == 0)
	{
		Entry	   *more = palloc0(sizeof(Entry) * Max(2 * origin->nentries, 1));

		memcpy(more, origin->entries, sizeof(Entry) * origin->nentries);
		origin->entries = more;
	}
	e = &origin->entries[origin->nentries++];
	memcpy(e->deps, n->data->progress, sizeof(e->deps));
	e->stamp = draw_stamp(n);
	e->nops = t->nops;
	memcpy(e->ops, t->ops, sizeof(e->ops));
	for (int i = 0; i < t->nops; i++)
	{
		say("%s: %s row %d, value %d", n->id,
			t->ops[i].kind == INSERT ? "insert" :
				t->ops[i].kind == DELETE ? "delete" :
										   "rename",
			t->ops[i].key, t->ops[i].value);
		if (t->ops[i].kind != DELETE)
		{
			values_taken++;
			had[t->ops[i].value]++;
		}
	}
	end_txn(t, "commits", n);
	e->horizon = own_horizon(n);
	write_entry(n, o, e);
}

static void
go_on(Node *n, int txn)
{
	struct Txn *t = &n->txns[txn];

	if (now > t->give_up_at)
		end_txn(t, "gives up", n);
	else if (t->state == ASKS_RIVALS)
		look_at_rivals(n, txn);
	else if (t->state == ASKS_VOTERS && !n->asks[FIRST_TXN + txn].busy)
		begin_ask(n, FIRST_TXN + txn, CVG_ASK_BID); /* no majority; the transaction has not ended
													 * with that */
	else if (t->state == HOLDS && below(5) == 0)
		end_txn(t, "rolls back", n);
	else if (t->state == HOLDS && t->nasked < t->nops)
		ask_next(n, txn, t->nops - t->nasked);
	else if (t->state == HOLDS && below(3) > 0)
		commit_txn(n, t);
}

void
values_act(Node *n)
{
	const Node *from = &nodes[below(NODES)];
	int			txn = below(TXNS);

	if (from != n && from->there && from->up &&
		(!faults || Max(from->cut_until, n->cut_until) <= now))
		pull(n, from, faults ? below(8) : 1000);
	for (int i = 0; i < TXNS; i++)
	{
		if (n->txns[i].state != FREE)
			go_on(n, i);
	}
	if (n->txns[txn].state == FREE && below(8) == 0)
		begin_txn(n, txn);
	if (below(10) == 0)
		forget_bids(n);
}

/* ---- nodes come, go and come back ---- */

void
values_begin(void)
{
	norigins = nkeys = 0;
}

void
values_start(Node *n)
{
	int			origin = find_origin(n->id);

	if (n->data == NULL)
		n->data = palloc0(sizeof(struct Data));
	n->data->origin = origin;
	n->txns = palloc0(sizeof(struct Txn) * TXNS);
}

static struct Data *
copy_data(const struct Data *from)
{
	struct Data *to = palloc(sizeof(struct Data));

	memcpy(to, from, sizeof(*to));
	return to;
}

void
values_back_up(Node *n)
{
	if (n->data != NULL)
		n->data_backup = copy_data(n->data);
}

static void
end_life(const Node *n)
{
	origins[n->data->origin].gone_at = now;
}

void
values_restore(Node *n)
{
	end_life(n);
	n->data = n->data_backup == NULL ? NULL : copy_data(n->data_backup);
}

void
values_leave(Node *n)
{
	end_life(n);
}

/* From whoever is up. */
void
values_join(Node *n)
{
	for (int i = 0; i < NODES; i++)
	{
		if (nodes[i].there && nodes[i].up && &nodes[i] != n)
			n->data = copy_data(nodes[i].data);
	}
}

/* ---- what chance rarely makes ---- */

/* n1 has a row of n0, which has another life since; n2 has heard of neither. */
static void
ask_about_former_life(void)
{
	CvgBid		bid = {1, 10, "n0"};

	now++;
	nodes[1].data->progress[nodes[0].data->origin] = 1;
	end_life(&nodes[0]);
	now += ENDED + 1;
	if (is_seen(&nodes[2], &bid, -1))
		fail("a bid of a former life counts as seen where its row is still to come");
}

/* Somebody is let ahead while a transaction looks at its last rival. */
static void
let_ahead_meanwhile(void)
{
	CvgBidder	bidder = {.stamp = 20, .nplaces = 1, .places = {1}};
	CvgBid		older = {1, 10, "n0"};

	if (cvg_bidder_answer(&bidder, "n1", &older) != CVG_BID_WAITS || cvg_bidder_hold(&bidder, 0))
		fail("a transaction does not wait for whom it has let ahead");
}

void
values_script(void)
{
	ask_about_former_life();
	let_ahead_meanwhile();
}

/* As a voter, with some rows. */
void
values_forget(Node *n)
{
	n->data->progress[n->data->origin] = 1;
	forget_bids(n);
}

bool
values_heard_of_forgotten(const Node *n)
{
	return cvg_vclock_count(n->txns[0].forgotten) > 0;
}

void
values_check_end(void (*run_until) (int64 end))
{
	int			before[VALUES];

	memcpy(before, had, sizeof(before));
	run_until(now + 100 * SECOND);
	for (int v = 0; v < VALUES; v++)
	{
		if (had[v] == before[v])
			fail("nobody gets value %d after the last fault", v);
	}
	for (int i = 0; i < NODES * NODES; i++)
	{
		if (nodes[i % NODES].there && nodes[i / NODES].there)
			pull(&nodes[i % NODES], &nodes[i / NODES], 1000000);
	}
}
