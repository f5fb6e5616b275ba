/*
 * truncations.c: nodes write a few rows while others truncate their table without tombstones.
 *
 * Holds may lapse here at any time, so a node that runs a truncation may have late rows.  One that
 * has not written since its issuer last heard of it may count as held, and then empties the table
 * unread.  Any node may log a row again at any time, as a repair does.  A node may go on under a
 * new replica id, as after a restore.  The clocks differ.  core/row/truncation.c decides.
 *
 * What must hold: the nodes have the same live rows; none has a row that an issuer had as it is;
 * and a write that no issuer had is in its row, unless that has been deleted.
 */
#include "core/row/truncation.h"
#include "seeds.h"

#define NODES		3
#define KEYS		3
#define STEPS		120
#define MAX_WRITES	60
#define MAX_ENTRIES 1024
#define POLICY		CVG_ON_DELETE_LWW

typedef struct Row
{
	CvgSlice	state;			/* empty: absent */
	uint64		writes;			/* one bit for each */
} Row;

typedef struct Entry
{
	int			key;
	Row			row;
	CvgTruncation truncation;	/* instead of a row */
	int			origin;
	CvgDot		dot;
} Entry;

typedef struct Node
{
	const char *id;
	CvgStamp	now;
	bool		has[MAX_ENTRIES];
	Row			rows[KEYS];
	CvgSlice	clock;
	CvgTruncation truncation;
} Node;

static const char *const first_ids[NODES] = {"a", "b", "c"};
static const char *const second_ids[NODES] = {"a~2", "b~2", "c~2"};
static Entry entries[MAX_ENTRIES];
static int	nentries;
static Node nodes[NODES];
static int	nwrites;
static uint64 writes[KEYS];
static uint64 known;			/* the writes that some issuer had */
static bool was_deleted[KEYS];

static CvgDot
next_dot(Node *node)
{
	return (CvgDot) {cvg_slice_cstring(node->id), node->now += 1 + below(5)};
}

static void
observe(Node *node, CvgDot dot)
{
	CvgBuf		clock = cvg_new_buf();

	(void) cvg_vclock_set(node->clock, dot.replica, dot.stamp, &clock);
	node->clock = cvg_buf_slice(&clock);
	node->now = Max(node->now, dot.stamp);
}

static void
log_entry(Node *node, Entry entry)
{
	if (nentries == MAX_ENTRIES)
	{
		fail("rows are logged again without end");
		return;
	}
	entry.origin = node - nodes;
	entry.dot = next_dot(node);
	observe(node, entry.dot);
	entries[nentries] = entry;
	node->has[nentries++] = true;
}

static void
log_row(Node *node, int key)
{
	log_entry(node, (Entry) {key, node->rows[key]});
}

static bool
is_alive(Row row)
{
	return row.state.len > 0 && cvg_rowstate_alive(row.state, POLICY);
}

static void
write_row(Node *node, int key, CvgOp op)
{
	static const uint32 unit = 1;
	CvgLocalWrite write = {op,.units = &unit,.nunits = op == CVG_OP_UPDATE};
	CvgDot		dot = next_dot(node);
	CvgBuf		state = cvg_new_buf();
	Row		   *row = &node->rows[key];
	uint64		bit = UINT64CONST(1) << nwrites++;

	if (cvg_rowstate_write_at(&write, row->state, dot.replica, dot.stamp, &state) != CVG_OK)
		fail("could not write a row");
	writes[key] |= bit;
	was_deleted[key] |= op == CVG_OP_DELETE;
	*row = (Row) {cvg_buf_slice(&state), row->writes | bit};
	log_row(node, key);
}

/* Has a node logged nothing that the issuer of a truncation lacked? */
static bool
was_quiet(const Node *node, const CvgTruncation *truncation)
{
	for (const Entry *e = entries; e < entries + nentries; e++)
	{
		if (&nodes[e->origin] == node &&
			e->dot.stamp > cvg_vclock_get(truncation->had, e->dot.replica))
			return false;
	}
	return true;
}

static void
run_truncation(Node *node, CvgTruncation truncation, bool is_held)
{
	node->truncation = truncation;
	for (int key = 0; key < KEYS; key++)
	{
		Row		   *row = &node->rows[key];

		if (!is_held && row->state.len > 0 && !cvg_is_truncated(&truncation, row->state))
			log_row(node, key);
		else if (is_alive(*row))
			*row = (Row) {};
	}
}

static void
apply(Node *node, const Entry *entry)
{
	Row		   *row = &node->rows[entry->key];
	CvgBuf		merged = cvg_new_buf();

	observe(node, entry->dot);
	if (entry->truncation.at != 0)
		run_truncation(node, entry->truncation, was_quiet(node, &entry->truncation));
	else if (!is_alive(entry->row) || !cvg_is_truncated(&node->truncation, entry->row.state))
	{
		(void) cvg_rowstate_merge(row->state, entry->row.state, &merged);
		*row = (Row) {cvg_buf_slice(&merged), row->writes | entry->row.writes};
	}
}

/* Deliver the first entry that a node lacks and a peer has, and return whether there was one. */
static bool
deliver(Node *node, const Node *peer)
{
	for (int i = 0; i < nentries; i++)
	{
		if (node->has[i] || !peer->has[i])
			continue;
		node->has[i] = true;
		apply(node, &entries[i]);
		return true;
	}
	return false;
}

static void
deliver_all(void)
{
	for (bool moves = true; moves;)
	{
		moves = false;
		for (int i = 0, first = below(NODES * NODES); i < NODES * NODES; i++)
			moves |= deliver(&nodes[(first + i) % NODES], &nodes[(first + i) / NODES % NODES]);
	}
}

/* Let the nodes write and talk for some steps. */
static void
live(int steps)
{
	for (int i = 0; i < steps; i++)
	{
		int			n = below(NODES);
		Node	   *node = &nodes[n];
		int			key = below(KEYS);

		if (below(3) > 0 || nwrites == MAX_WRITES)
			(void) deliver(node, &nodes[below(NODES)]);
		else if (node->id == first_ids[n] && below(20) == 0)
			node->id = second_ids[n];
		else if (!is_alive(node->rows[key]))
			write_row(node, key, CVG_OP_INSERT);
		else if (below(3) == 0)
			log_row(node, key);
		else
			write_row(node, key, below(8) == 0 ? CVG_OP_DELETE : CVG_OP_UPDATE);
	}
}

/* Truncate the table once all nodes were in sync, and some holds have lapsed. */
static void
issue_truncation(Node *node)
{
	CvgDot		dot;

	deliver_all();
	live(below(2) * below(STEPS / 4));
	dot = next_dot(node);
	observe(node, dot);
	for (int i = 0; i < nentries; i++)
		known |= node->has[i] ? entries[i].row.writes : 0;
	run_truncation(node, (CvgTruncation) {dot.stamp, node->clock}, true);
	log_entry(node, (Entry) {.truncation = node->truncation});
}

static void
check_key(int key)
{
	Row			row = nodes[0].rows[key];

	for (int n = 1; n < NODES; n++)
	{
		Row			other = nodes[n].rows[key];

		if (!cvg_slice_eq(other.state, row.state) && (is_alive(row) || is_alive(other)))
			fail("nodes 0 and %d differ in row %d", n, key);
	}
	if (is_alive(row) && (row.writes & ~known) == 0)
		fail("row %d has returned", key);
	if (!was_deleted[key] && (writes[key] & ~known & ~row.writes) != 0)
		fail("a late write to row %d has vanished", key);
}

void
run_history(void)
{
	nentries = nwrites = 0;
	known = 0;
	memset(writes, 0, sizeof(writes));
	memset(was_deleted, 0, sizeof(was_deleted));
	memset(nodes, 0, sizeof(nodes));
	for (int n = 0; n < NODES; n++)
	{
		nodes[n].id = first_ids[n];
		write_row(&nodes[n], n % KEYS, CVG_OP_INSERT);
	}
	for (int round = below(3); round < 3; round++)
	{
		live(below(STEPS));
		issue_truncation(&nodes[below(NODES)]);
	}
	live(below(STEPS));
	deliver_all();
	for (int key = 0; key < KEYS; key++)
		check_key(key);
}
