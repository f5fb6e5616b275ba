/*
 * copies.c: nodes call replicate() for a table that has rows, while the others write to it.
 *
 * The first node replicates the table with its rows.  The others begin with a copy of what some
 * node had, or with no rows, and core/copy/copies.h decides what becomes of them.  Others come
 * between all its steps.  Nodes are linked in a mesh or a tree, peers fail to answer, clocks
 * differ, and transactions stay open for a while.
 *
 * Clients write a row only when their node has the latest write to it, so their writes never
 * conflict.  What must hold: in the end every node has the latest write to each row, as if there
 * had been no copies.
 */
#include "seeds.h"

#include "../unit/cell.h"
#include "core/copy/copies.h"
#include "course.h"

#define NODES		4
#define SHARED		3			/* keys that clients write */
#define KEYS		(SHARED + NODES)	/* and one that each node may write while its replicate() is
										 * under way */
#define ENTRIES		200
#define STEPS		500

typedef struct Row
{
	int			value;			/* 0: absent or deleted */
	CvgSlice	state;			/* empty until the table is replicated */
} Row;

typedef struct Entry
{
	Row			rows[KEYS];		/* those with a state are changes */
	int			needs[NODES];	/* what its node had applied */
} Entry;

typedef struct Node
{
	CvgCopies	copies;			/* first */
	int			index;
	CvgSlice	id;
	CvgStamp	clock_ahead;
	CvgStamp	hlc;
	bool		replicated;
	Row			rows[KEYS];
	Entry		log[ENTRIES];
	int			applied[NODES]; /* by origin; of itself, what it has committed */
	int			open_key;		/* written by a transaction that has not ended; -1: none */
	int			transactions;	/* ended */
	/* while replicate() runs */
	Course	   *course;
	bool		locked;
	CvgStamp	first_stamp;
	int			peers[NODES];
	bool		answers[NODES]; /* by peer */
} Node;

/* The latest write of a client to a row. */
typedef struct Truth
{
	int			value;
	CvgDot		dot;
	bool		open;			/* another one is under way */
} Truth;

static Node nodes[NODES];
static int	nnodes;
static bool linked[NODES][NODES];
static Truth truth[KEYS];
static CvgOnDelete policy;
static CvgStamp now;
static int	last_value;
static const uint32 unit = 1;

/* ---- bytes that live as long as the history ---- */

static uint8 arena[1024 * 1024];
static size_t arena_used;
static CvgBuf out;

static CvgSlice
keep(const void *data, size_t len)
{
	if (arena_used + len > sizeof(arena))
		abort();
	memcpy(arena + arena_used, data, len);
	arena_used += len;
	return cvg_slice(arena + arena_used - len, len);
}

static CvgSlice
keep_state(CvgStatus status)
{
	CvgSlice	state = keep(out.data, out.len);

	if (status != CVG_OK)
		fail("a row state cannot be made: %s", cvg_status_message(status));
	cvg_buf_reset(&out);
	return state;
}

/* ---- writing and applying ---- */

static CvgStamp
draw(Node *node)
{
	return node->hlc = cvg_hlc_next(node->hlc, now + node->clock_ahead);
}

static void
observe(void *node, CvgStamp seen)
{
	((Node *) node)->hlc = cvg_hlc_observe(((Node *) node)->hlc, seen);
}

static Entry *
open_entry(Node *node)
{
	return &node->log[node->applied[node->index]];
}

static void
commit(Node *node)
{
	Entry	   *entry = open_entry(node);

	for (int key = 0; key < KEYS; key++)
	{
		if (entry->rows[key].state.len > 0)
			node->rows[key] = entry->rows[key];
	}
	memcpy(entry->needs, node->applied, sizeof(entry->needs));
	node->applied[node->index]++;
}

static void
note_truth(int key, const Row *row)
{
	truth[key] = (Truth) {row->value, cvg_rowstate_last_dot(row->state)};
}

static void
begin_write(Node *node, int key)
{
	const Row  *old = &node->rows[key];
	Row		   *row = &open_entry(node)->rows[key];

	if (truth[key].open || node->applied[node->index] == ENTRIES - 1 ||
		(truth[key].dot.stamp != 0 &&
		 cvg_rowstate_latest(old->state, truth[key].dot.replica) < truth[key].dot.stamp))
		return;
	row->value = old->value != 0 && below(3) == 0 ? 0 : ++last_value;
	if (old->value == 0)
		row->state = keep_state(cvg_rowstate_insert(old->state, node->id, draw(node),
													policy == CVG_ON_DELETE_DELETE_WINS &&
														cvg_rowstate_ever_deleted(old->state),
													&out));
	else if (row->value == 0)
		row->state = keep_state(cvg_rowstate_delete(old->state, node->id, draw(node), &out));
	else
		row->state =
			keep_state(cvg_rowstate_update(old->state, node->id, draw(node), &unit, 1, &out));
	node->open_key = key;
	truth[key].open = true;
}

static void
end_write(Node *node)
{
	commit(node);
	note_truth(node->open_key, &node->rows[node->open_key]);
	node->open_key = -1;
	node->transactions++;
}

static void
merge(Node *node, Row *row, const Row *change)
{
	CvgSide		side;

	observe(node, cvg_rowstate_last_dot(change->state).stamp);
	row->state = keep_state(
		cvg_rowstate_merge_cells(row->state, change->state, &(CvgRowMerge) {&unit, 1, &side},
								 &out));
	if (!cvg_rowstate_alive(row->state, policy))
		row->value = 0;
	else if (side == CVG_SIDE_B || row->value == 0)
		row->value = change->value;
}

/*
 * The next entry of an origin, by way of a peer.  A node that does not replicate the table yet
 * waits.
 */
static bool
apply(Node *node, const Node *peer, int origin)
{
	const Entry *entry = &nodes[origin].log[node->applied[origin]];

	if (!node->replicated || node->open_key >= 0 || !linked[node->index][peer->index] ||
		peer->applied[origin] <= node->applied[origin])
		return false;
	for (int i = 0; i < nnodes; i++)
	{
		if (node->applied[i] < entry->needs[i])
			return false;
	}
	for (int key = 0; key < KEYS; key++)
	{
		if (entry->rows[key].state.len > 0)
			merge(node, &node->rows[key], &entry->rows[key]);
	}
	node->applied[origin]++;
	return true;
}

/* ---- converge.holds() ---- */

static void
let_others_come(void)
{
	for (int i = below(3); i > 0; i--)
		course_wait(0);
}

static void
await_writers(void *arg)
{
	Node	   *node = arg;
	int			ended = node->transactions;

	while (node->open_key >= 0 && node->transactions == ended)
		course_wait(0);
	let_others_come();
}

static bool
has_had_rows(void *arg)
{
	for (int key = 0; key < KEYS; key++)
	{
		if (((Node *) arg)->rows[key].state.len > 0)
			return true;
	}
	return false;
}

static CvgSlice
digest(void *arg)
{
	int			values[KEYS];

	for (int key = 0; key < KEYS; key++)
		values[key] = ((Node *) arg)->rows[key].value;
	return keep(values, sizeof(values));
}

/* ---- replicate() ---- */

static CvgStamp
reserve_stamps(CvgCopies *c)
{
	Node	   *node = (Node *) c;

	node->first_stamp = draw(node);
	node->hlc += KEYS;
	return draw(node);
}

static bool
ask(CvgCopies *c, int peer, CvgSlice *answers)
{
	static const CvgCopyAnswerOps ops = {observe, await_writers, has_had_rows, digest};
	Node	   *node = (Node *) c;
	Node	   *other = &nodes[node->peers[peer]];

	let_others_come();
	if (!node->answers[peer])
		return false;
	answers[0] = cvg_copy_answer(&ops, other, other->replicated, c->stamp);
	let_others_come();
	return true;
}

static bool
is_member(CvgCopies *c, int peer)
{
	return true;
}

static CvgSlice
own_digest(CvgCopies *c, int table)
{
	return digest(c);
}

static void
log_rows(Node *node)
{
	for (int key = 0; key < KEYS; key++)
	{
		if (node->rows[key].value != 0)
			open_entry(node)->rows[key] =
				(Row) {node->rows[key].value,
					  keep_state(cvg_rowstate_insert(cvg_slice(NULL, 0), node->id,
													 node->first_stamp + key, false, &out))};
	}
	commit(node);
}

/* As schema/replicate/stale_copies.c: each row becomes what it is at the peer by now. */
static void
adopt_rows(Node *node, const Node *peer)
{
	for (int key = 0; key < KEYS; key++)
	{
		if (node->rows[key].value == 0)
			continue;
		let_others_come();
		node->rows[key] = peer->rows[key];
		if (node->rows[key].state.len > 0)
			observe(node, cvg_rowstate_last_dot(node->rows[key].state).stamp);
	}
}

static void
replicate(void *arg)
{
	Node	   *node = arg;
	CvgCopies  *c = &node->copies;
	int			own = SHARED + node->index;
	CvgCopyFate fate = CVG_COPY_CHANGED;

	if (cvg_copies_ask(c))
	{
		/* it waits for its lock */
		for (int i = below(4) * below(4); i > 0; i--)
			course_wait(0);
		node->locked = true;
		fate = cvg_copy_fate(c, 0, policy);
	}
	if (fate != CVG_COPY_CHANGED)
		truth[own].value = node->rows[own].value;
	if (fate == CVG_COPY_ADOPT)
		adopt_rows(node, &nodes[node->peers[c->tables[0].peer]]);
	else if (fate == CVG_COPY_LOG)
		log_rows(node);
	node->replicated = fate != CVG_COPY_CHANGED;
	node->locked = false;
	pfree(c->tables);
}

/*
 * Rows count as new if no peer that answers has had any.  Users are told so, and do not try that
 * here.
 */
static void
begin_replicate(Node *node)
{
	static const CvgCopiesOps ops = {reserve_stamps, ask, is_member, own_digest};
	bool		known = false;
	int			n = 0;

	for (int i = 0; i < nnodes; i++)
	{
		if (!linked[node->index][i])
			continue;
		node->peers[n] = i;
		node->answers[n] = below(8) != 0;
		known |= node->answers[n++] && nodes[i].replicated && has_had_rows(&nodes[i]);
	}
	node->copies = (CvgCopies) {&ops, nnodes - 1, n, 1};
	if (known)
		node->course = course_begin(replicate, node);
}

static void
go_on_replicating(Node *node)
{
	int64		delay;

	if (course_step(node->course, &delay) != COURSE_WAITS)
		node->course = NULL;
}

/* ---- a history ---- */

/* What an administrator does with a table that is not replicated yet. */
static void
administer(Node *node)
{
	const Node *from = &nodes[below(nnodes)];
	int			what = below(40);

	if (what == 0)
	{
		memset(node->rows, 0, sizeof(node->rows));
		node->replicated = true;
	}
	else if (what < 20 && from->replicated)
	{
		for (int key = 0; key < KEYS; key++)
			node->rows[key].value = from->rows[key].value;
	}
	else if (what >= 30)
		begin_replicate(node);
}

static void
step(Node *node, int busy)
{
	now += below(20);
	if (node->course != NULL && !node->locked && below(60) == 0)
		node->rows[SHARED + node->index].value = ++last_value;
	else if (node->course != NULL)
		go_on_replicating(node);
	else if (!node->replicated)
		administer(node);
	else if (node->open_key >= 0)
	{
		if (below(4) == 0)
			end_write(node);
	}
	else if (below(busy) == 0)
		begin_write(node, below(SHARED));
	else
		(void) apply(node, &nodes[below(nnodes)], below(nnodes));
}

static void
make_nodes(void)
{
	static const char *const ids[NODES] = {"a", "b", "c", "d"};
	bool		mesh = below(2) == 0;

	memset(nodes, 0, sizeof(nodes));
	memset(linked, 0, sizeof(linked));
	nnodes = 2 + below(NODES - 1);
	for (int i = 0; i < nnodes; i++)
	{
		int			parent = i > 0 ? below(i) : 0;

		nodes[i].index = i;
		nodes[i].id = cvg_slice_cstring(ids[i]);
		nodes[i].clock_ahead = below(2) * below(5000);
		nodes[i].open_key = -1;
		for (int j = 0; j < i; j++)
			linked[i][j] = linked[j][i] = mesh || j == parent;
	}
	for (int key = 0; key < SHARED; key++)
		nodes[0].rows[key].value = ++last_value;
	(void) reserve_stamps(&nodes[0].copies);
	log_rows(&nodes[0]);
	nodes[0].replicated = true;
	for (int key = 0; key < SHARED; key++)
		note_truth(key, &nodes[0].rows[key]);
}

/* Whatever is under way ends, tables that are still refused are emptied, and all get everything. */
static void
finish(void)
{
	bool		more = true;

	for (int i = 0; i < nnodes; i++)
	{
		if (nodes[i].open_key >= 0)
			end_write(&nodes[i]);
	}
	for (int i = 0; i < nnodes; i++)
	{
		while (nodes[i].course != NULL)
			go_on_replicating(&nodes[i]);
		if (!nodes[i].replicated)
			memset(nodes[i].rows, 0, sizeof(nodes[i].rows));
		nodes[i].replicated = true;
	}
	while (more)
	{
		more = false;
		for (int i = 0; i < nnodes * nnodes * nnodes; i++)
			more |= apply(&nodes[i % nnodes], &nodes[i / nnodes % nnodes], i / nnodes / nnodes);
	}
}

void
run_history(void)
{
	int			busy = 3 + below(30);
	int			steps = 20 + below(STEPS);

	courses_reset();
	memset(truth, 0, sizeof(truth));
	arena_used = 0;
	now = 1;
	last_value = 0;
	policy = (CvgOnDelete) below(3);
	make_nodes();
	for (int i = 0; i < steps; i++)
		step(&nodes[below(nnodes)], busy);
	finish();
	for (int i = 0; i < nnodes * KEYS; i++)
	{
		if (nodes[i / KEYS].rows[i % KEYS].value != truth[i % KEYS].value)
			fail("on_delete %d: node %d has %d in row %d, and the latest write was %d",
				 (int) policy, i / KEYS, nodes[i / KEYS].rows[i % KEYS].value, i % KEYS,
				 truth[i % KEYS].value);
	}
}
