/*
 * Who inherits the rights of a bounded counter, and how they are balanced: core/members/rights.h.
 *
 * A seeded simulation.  Nodes sell from one counter and pass on all that they know, in any order.
 * Some go back to a backup under a new replica id, and some are removed.  No node may ever see more
 * sales than there was stock, and in the end one node must be able to sell all that is left.
 */
#include "gen.h"
#include "core/members/rights.h"

#define NODES		4
#define STOCK		60
#define STEPS		150

/* What a backup contains. */
typedef struct Data
{
	CvgSlice	counter;
	CvgSlice	progress;
} Data;

typedef struct Node
{
	CvgSlice	id;
	Data		data;
	Data		backup;
	CvgReport	reports[NODES];
	bool		answered[NODES];	/* since it last learned of a change of members */
	CvgShortage wish;
	bool		is_removed;
} Node;

static const char *const names[NODES] = {"a", "b", "c", "d"};
static Node nodes[NODES];
static int64 now;
static int	inherited = 0;

static int64
value_of(CvgSlice counter)
{
	int64		value;

	CHECK(cvg_counter_value(counter, &value) == CVG_OK);
	return value;
}

/* Store the result of an update, unless it was refused. */
static bool
commit(Node *node, CvgStatus status, CvgBuf *counter)
{
	CvgSlice	written = gen_take(counter);
	CvgBuf		progress;

	if (status != CVG_OK)
		return false;
	progress = cvg_new_buf();
	CHECK(cvg_vclock_increment(node->data.progress, node->id, 1, &progress) == CVG_OK);
	node->data = (Data) {written, gen_take(&progress)};
	return true;
}

static void
sell(Node *node, int64 n)
{
	CvgSlice	counter = node->data.counter;
	CvgBuf		out = cvg_new_buf();

	if (!commit(node, cvg_counter_add(counter, node->id, ++now, -n, &out), &out))
		node->wish = (CvgShortage) {{node->id, now}, cvg_bcounter_mark(counter), n};
}

/* Make the moves that are due on a node. */
static void
move_rights(int i, bool balances)
{
	Node	   *node = &nodes[i];
	CvgMember	members[NODES];
	CvgShortage wishes[NODES];
	CvgRightsView view = {node->id, members, 0, node->data.progress, true, balances, true, wishes};
	CvgRightsMove move;

	for (int k = 0; k < NODES; k++)
	{
		if (nodes[k].wish.amount > 0)
			wishes[view.nwishes++] = nodes[k].wish;
		if (k == i)
			continue;
		members[view.nmembers++] = (CvgMember) {node->reports[k]};
		view.has_all &= node->answered[k] || node->reports[k].flags != 0;
	}
	for (int n = 0; n < 2 * NODES && cvg_rights_next_move(&view, node->data.counter, &move); n++)
	{
		CvgSlice	counter = node->data.counter;
		CvgDot		dot = {node->id, ++now};
		CvgBuf		out = cvg_new_buf();
		bool		inherits = cvg_slice_eq(move.to, node->id);

		inherited += inherits;
		CHECK(commit(node, inherits ? cvg_bcounter_inherit(counter, move.from, dot, &out) :
					 cvg_bcounter_transfer(counter, dot, move.to, move.amount, &out), &out));
	}
}

/* Let a node receive all that another one has. */
static void
receive(int i, int from)
{
	Node	   *node = &nodes[i];
	Node	   *peer = &nodes[from];
	CvgReport  *own = &peer->reports[from];
	CvgBuf		counter;
	CvgBuf		progress;

	if (i == from || node->is_removed || peer->is_removed)
		return;
	counter = cvg_new_buf();
	progress = cvg_new_buf();
	*own = (CvgReport) {own->node_name, peer->id, ++now, .progress = peer->data.progress};
	for (int k = 0; k < NODES; k++)
		own->obituaries += cvg_obituary(peer->reports[k].replica_id, peer->reports[k].flags, false);
	for (int k = 0; k < NODES; k++)
	{
		const CvgReport *report = &peer->reports[k];

		if (k == i || report->generation <= node->reports[k].generation)
			continue;
		if (report->flags != node->reports[k].flags ||
			!cvg_slice_eq(report->replica_id, node->reports[k].replica_id))
			memset(node->answered, 0, sizeof(node->answered));
		node->reports[k] = *report;
	}
	node->answered[from] = true;
	CHECK(cvg_crdt_merge(node->data.counter, peer->data.counter, &counter) == CVG_OK);
	CHECK(cvg_vclock_join(node->data.progress, peer->data.progress, &progress) == CVG_OK);
	node->data = (Data) {gen_take(&counter), gen_take(&progress)};
	CHECK(value_of(node->data.counter) >= 0, "nothing is sold twice");
}

static void
restore(int i)
{
	char	   *id = gen_alloc(32);

	snprintf(id, 32, "%s~%" PRId64, names[i], ++now);
	nodes[i].id = cvg_slice_cstring(id);
	nodes[i].data = nodes[i].backup;
	nodes[i].wish.amount = 0;
	memset(nodes[i].answered, 0, sizeof(nodes[i].answered));
}

/* Stop a node for good, and tell another one. */
static void
remove_node(int i, int by)
{
	nodes[i].is_removed = true;
	nodes[i].wish.amount = 0;
	nodes[by].reports[i].flags = CVG_REPORT_FORGOTTEN;
	nodes[by].reports[i].generation = PG_INT64_MAX;
	memset(nodes[by].answered, 0, sizeof(nodes[by].answered));
}

/* Start all nodes with equal rights. */
static void
start(void)
{
	CvgBuf		counter = cvg_new_buf();
	CvgBuf		progress = cvg_new_buf();
	Data		data;

	CHECK(cvg_bcounter_new(0, &counter) == CVG_OK);
	cvg_vclock_empty(&progress);
	data = (Data) {gen_take(&counter), gen_take(&progress)};
	for (int i = 0; i < NODES; i++)
	{
		CvgBuf		out = cvg_new_buf();
		Node	   *node = &nodes[i];

		*node = (Node) {cvg_slice_cstring(names[i]), data};
		CHECK(commit(node, cvg_counter_add(data.counter, node->id, ++now, STOCK / NODES, &out),
					 &out));
		data = node->data;
	}
	for (int i = 0; i < NODES; i++)
	{
		nodes[i].data = nodes[i].backup = data;
		for (int k = 0; k < NODES; k++)
			nodes[i].reports[k] = (CvgReport) {nodes[k].id, nodes[k].id, .progress = data.progress};
	}
}

/* Let all nodes hear of each other and move rights, until nothing is left to do. */
static void
settle(bool balances)
{
	for (int round = 0; round < 6; round++)
	{
		for (int i = 0; i < NODES; i++)
		{
			for (int k = 0; k < NODES; k++)
				receive(i, k);
			if (!nodes[i].is_removed)
				move_rights(i, balances);
		}
	}
}

static void
test_history(void)
{
	bool		balances = gen_chance(50);
	int			stays = unit_below(NODES);
	Node	   *last = &nodes[stays];

	start();
	for (int step = 0; step < STEPS; step++)
	{
		int			i = unit_below(NODES);
		int			what = unit_below(100);

		if (nodes[i].is_removed)
			continue;
		if (what < 20)
			sell(&nodes[i], 1 + unit_below(4));
		else if (what < 70)
			receive(i, unit_below(NODES));
		else if (what < 93)
			move_rights(i, balances);
		else if (what < 96)
			nodes[i].backup = nodes[i].data;
		else if (what < 99)
			restore(i);
		else if (i != stays)
			remove_node(i, stays);
	}
	for (int i = 0; i < NODES; i++)
		nodes[i].wish.amount = 0;
	settle(balances);
	for (int tries = 0; tries < 2 && value_of(last->data.counter) > 0; tries++)
	{
		sell(last, value_of(last->data.counter));
		settle(true);
	}
	CHECK(value_of(last->data.counter) == 0, "all can be sold");
	gen_reset();
}

/* Give all nodes a counter whose rights are all the first node's. */
static void
start_with_one_holder(int64 stock)
{
	CvgBuf		out = cvg_new_buf();

	start();
	CHECK(commit(&nodes[0],
				 cvg_counter_add(cvg_bcounter_ops.bottom, nodes[0].id, ++now, stock, &out), &out));
	for (int i = 1; i < NODES; i++)
		nodes[i].data = nodes[0].data;
}

static int64
rights_of(int i)
{
	return (int64) cvg_bcounter_rights_of(nodes[i].data.counter, nodes[i].id).usable;
}

/* A node asks for one right, while the holder sells this often. */
static void
test_share(int sales)
{
	start_with_one_holder(1000 + sales);
	sell(&nodes[1], 1);
	for (int i = 0; i < sales; i++)
		sell(&nodes[0], 1);
	settle(true);
	CHECK(rights_of(1) == 1000 / NODES, "a wish for one right is served with a share");
	CHECK(rights_of(2) == 1000 / NODES, "others are filled up");
	gen_reset();
}

static CvgDot
next_dot(CvgDotSupply *supply, int n)
{
	now += n;
	return (CvgDot) {((Node *) supply->arg)->id, now - n + 1};
}

/* A node that holds a quarter of a large stock inserts the row again with a small one. */
static void
test_debt(int debtor, bool is_removed)
{
	CvgBuf		small = cvg_new_buf();
	CvgBuf		out = cvg_new_buf();
	Node	   *node = &nodes[debtor];
	Node	   *seller = &nodes[is_removed ? (debtor + 1) % NODES : debtor];
	CvgDotSupply dots = {next_dot, 0, node};

	start_with_one_holder(1000000);
	settle(true);
	CHECK(cvg_counter_add(cvg_bcounter_ops.bottom, node->id, ++now, 2, &small) == CVG_OK);
	CHECK(commit(node, cvg_bcounter_begin_anew(node->data.counter, gen_take(&small), &dots, &out),
				 &out));
	settle(false);
	CHECK(rights_of(debtor) < 0, "the node has a debt");
	if (is_removed)
		remove_node(debtor, (debtor + 1) % NODES);
	for (int tries = 0; tries < 3; tries++)
	{
		sell(seller, 2);
		settle(true);
	}
	CHECK(value_of(seller->data.counter) == 0, "a debt is paid at once, and the rest can be sold");
	gen_reset();
}

static void
test_new_witness(void)
{
	CvgBuf		nothing = cvg_new_buf();

	start_with_one_holder(1000);
	cvg_vclock_empty(&nothing);
	nodes[0].reports[1].progress = gen_take(&nothing);
	move_rights(0, true);
	receive(1, 0);
	receive(2, 0);
	CHECK(rights_of(1) == 0 && rights_of(2) > 0, "a member without data is not filled up");
	gen_reset();
}

static void
test_one_heir(void)
{
	start_with_one_holder(1000);
	remove_node(0, 1);
	for (int i = 0; i < 3 * NODES * NODES; i++)
		receive(i / NODES % NODES, i % NODES);
	move_rights(2, false);
	move_rights(1, false);
	CHECK(rights_of(1) == 1000 && rights_of(2) == 0, "only the first member inherits");
	gen_reset();
}

static void
test_heir_waits(void)
{
	start_with_one_holder(1000);
	nodes[0].backup = nodes[0].data;
	sell(&nodes[0], 400);
	receive(1, 0);
	restore(0);
	move_rights(0, false);
	CHECK(rights_of(0) == 0, "a restored node first hears of its sales");
	settle(false);
	CHECK(rights_of(0) == 600, "then it inherits the rest");
	gen_reset();
}

int
main(void)
{
	int			cases = unit_env_cases(10000) / 10;

	for (int i = 0; i < cases; i++)
	{
		unit_start(unit_env_seed() + i);
		test_history();
	}
	CHECK(inherited >= cases, "rights were inherited %d times", inherited);
	test_share(0);
	test_new_witness();
	test_one_heir();
	test_heir_waits();
	for (int i = 0; i < 2 * NODES; i++)
		test_debt(i / 2, i % 2);
	test_share(2 * CVG_CRDT_RECENT);
	return unit_done();
}
