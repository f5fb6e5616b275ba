/*
 * truncations.c: nodes write a few rows while others truncate their table without tombstones.
 *
 * Holds may lapse here at any time, so a node that runs a truncation may have late rows.  One that
 * has not written since its issuer last heard of it, and has no late write of a third node, may
 * count as held, and then empties the table unread.  An issuer may also do without holds, while
 * nodes lag and have transactions open.  A node that removes the rows one by one does not see the
 * inserts that commit meanwhile.  Any node may log a row again at any time, as a repair does.  A
 * node may go on under a new replica id, as after a restore.  The clocks differ.
 * core/row/truncation.c decides.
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
	CvgStamp	horizon;		/* its origin has logged all writes up to here */
} Entry;

typedef struct Node
{
	const char *id;
	CvgStamp	now;
	bool		has[MAX_ENTRIES];
	Row			rows[KEYS];
	CvgSlice	clock;
	CvgSlice	horizons;
	CvgTruncation truncation;
	Entry		open;			/* the insert or update of an open transaction, if it has a dot */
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
static CvgBuf *kept;
static int	nkept;
static int	max_kept;

/* Return the bytes of a buffer, which are freed at the end of the history. */
static CvgSlice
keep(CvgBuf buf)
{
	*CVG_PUSH(kept, nkept, max_kept) = buf;
	return cvg_buf_slice(&buf);
}

static CvgDot
next_dot(Node *node)
{
	return (CvgDot) {cvg_slice_cstring(node->id), node->now += 1 + below(5)};
}

static void
raise_clock(CvgSlice *clock, CvgSlice replica, CvgStamp stamp)
{
	CvgBuf		raised = cvg_new_buf();

	(void) cvg_vclock_set(*clock, replica, Max(stamp, cvg_vclock_get(*clock, replica)), &raised);
	*clock = keep(raised);
}

static void
observe(Node *node, CvgDot dot, CvgStamp horizon)
{
	raise_clock(&node->clock, dot.replica, dot.stamp);
	raise_clock(&node->horizons, dot.replica, horizon);
	node->now = Max(node->now, dot.stamp);
}

static bool
has_open(const Node *node)
{
	return node->open.dot.stamp != 0;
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
	entry.horizon = has_open(node) ? node->open.dot.stamp - 1 : entry.dot.stamp;
	observe(node, entry.dot, entry.horizon);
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

/* Return the row that a node's write would make, with its dot. */
static Entry
new_version(Node *node, int key, CvgOp op, uint64 bit)
{
	static const uint32 unit = 1;
	CvgLocalWrite write = {op,.units = &unit,.nunits = op == CVG_OP_UPDATE};
	CvgDot		dot = next_dot(node);
	CvgBuf		state = cvg_new_buf();
	Row			row = node->rows[key];

	if (cvg_rowstate_write_at(&write, row.state, dot.replica, dot.stamp, &state) != CVG_OK)
		fail("could not write a row");
	writes[key] |= bit;
	was_deleted[key] |= op == CVG_OP_DELETE;
	return (Entry) {key, {keep(state), row.writes | bit},.dot = dot};
}

static void
commit_version(Node *node, Entry version)
{
	node->rows[version.key] = version.row;
	log_row(node, version.key);
}

static void
write_row(Node *node, int key, CvgOp op)
{
	commit_version(node, new_version(node, key, op, UINT64CONST(1) << nwrites++));
}

static void
commit_open(Node *node)
{
	Entry		version = node->open;

	node->open = (Entry) {};
	if (version.dot.stamp != 0)
		commit_version(node, version);
}

/* Does a node have no entry that the issuer of a truncation lacked? */
static bool
was_quiet(const Node *node, const CvgTruncation *truncation)
{
	for (const Entry *e = entries; e < entries + nentries; e++)
	{
		if (e->truncation.at == 0 && node->has[e - entries] &&
			e->dot.stamp > cvg_vclock_get(truncation->had, e->dot.replica))
			return false;
	}
	return !has_open(node);
}

/*
 * May a node's removal overlook a row?  It may if the node has inserted that after the last note.
 */
static bool
may_overlook(const Node *node, Row row)
{
	for (int i = nentries - 1; i >= 0 && entries[i].truncation.at == 0; i--)
	{
		if (entries[i].row.writes == row.writes && (row.writes & (row.writes - 1)) == 0 &&
			&nodes[entries[i].origin] == node &&
			cvg_rowstate_last_dot(row.state).stamp > node->truncation.at)
			return below(2) == 0;
	}
	return false;
}

static void
run_truncation(Node *node, CvgTruncation truncation, bool is_held)
{
	node->truncation = truncation;
	for (int key = 0; key < KEYS; key++)
	{
		Row		   *row = &node->rows[key];

		if (!is_held && row->state.len > 0 && !cvg_is_truncated(&truncation, row->state))
		{
			if (!may_overlook(node, *row))
				log_row(node, key);
		}
		else if (is_alive(*row))
			*row = (Row) {};
	}
}

static void
apply(Node *node, const Entry *entry)
{
	Row		   *row = &node->rows[entry->key];
	CvgBuf		merged = cvg_new_buf();

	/* the open transaction has its row locked, unless it inserts that */
	if (entry->truncation.at != 0 ? node->rows[node->open.key].state.len > 0 :
		node->open.key == entry->key)
		commit_open(node);
	node->has[entry - entries] = true;
	observe(node, entry->dot, entry->horizon);
	if (entry->truncation.at != 0)
		run_truncation(node, entry->truncation, was_quiet(node, &entry->truncation));
	else if (!is_alive(entry->row) || !cvg_is_truncated(&node->truncation, entry->row.state))
	{
		(void) cvg_rowstate_merge(row->state, entry->row.state, &merged);
		*row = (Row) {keep(merged), row->writes | entry->row.writes};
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
		apply(node, &entries[i]);
		return true;
	}
	return false;
}

static void
deliver_all(void)
{
	for (int n = 0; n < NODES; n++)
		commit_open(&nodes[n]);
	for (bool moves = true; moves;)
	{
		moves = false;
		for (int i = 0, first = below(NODES * NODES); i < NODES * NODES; i++)
			moves |= deliver(&nodes[(first + i) % NODES], &nodes[(first + i) / NODES % NODES]);
	}
}

/* Let a node write or fetch an entry. */
static void
step(int n)
{
	Node	   *node = &nodes[n];
	int			key = below(KEYS);

	if (below(3) > 0 || nwrites == MAX_WRITES)
		(void) deliver(node, &nodes[below(NODES)]);
	else if (has_open(node) && (node->open.key == key || below(4) == 0))
		commit_open(node);
	else if (!has_open(node) && node->id == first_ids[n] && below(20) == 0)
		node->id = second_ids[n];
	else if (!has_open(node) && below(4) == 0)
		node->open = new_version(node, key,
								 is_alive(node->rows[key]) ? CVG_OP_UPDATE : CVG_OP_INSERT,
								 UINT64CONST(1) << nwrites++);
	else if (!is_alive(node->rows[key]))
		write_row(node, key, CVG_OP_INSERT);
	else if (below(3) == 0)
		log_row(node, key);
	else
		write_row(node, key, below(8) == 0 ? CVG_OP_DELETE : CVG_OP_UPDATE);
}

/* Let the nodes write and talk for some steps. */
static void
live(int steps)
{
	for (int i = 0; i < steps; i++)
		step(below(NODES));
}

/* Have all nodes run the earlier truncations, and the issuer get what they have logged by then. */
static void
settle_truncations(Node *issuer)
{
	for (Node *node = nodes; node < nodes + NODES; node++)
	{
		for (int i = 0; i < nentries; i++)
		{
			while (entries[i].truncation.at != 0 && !node->has[i])
				(void) deliver(node, &nodes[entries[i].origin]);
		}
	}
	for (Node *node = nodes; node < nodes + NODES; node++)
	{
		while (deliver(issuer, node))
			;
	}
}

/*
 * Truncate the table.  With holds, all nodes were in sync, and some holds may have lapsed since.
 * Without, the issuer deletes the rows that are above the horizons.
 */
static void
issue_truncation(Node *node, bool with_holds)
{
	CvgSlice	had;
	CvgDot		dot;
	CvgBuf		joined = cvg_new_buf();

	if (with_holds)
		deliver_all();
	else
	{
		settle_truncations(node);
		live(below(STEPS / 2));
	}
	commit_open(node);
	had = with_holds ? node->clock : node->horizons;
	for (int i = 0; i < nentries; i++)
		known |= node->has[i] ? entries[i].row.writes : 0;
	for (int i = with_holds ? below(2) * below(STEPS / 4) : 0; i > 0; i--)
	{
		int			n = below(NODES);

		if (&nodes[n] != node)
			step(n);
		else
			(void) deliver(node, &nodes[below(NODES)]);
	}
	dot = next_dot(node);
	raise_clock(&had, dot.replica, dot.stamp);
	for (int n = 0; n < NODES; n++)
		raise_clock(&had, cvg_slice_cstring(first_ids[n]), 1);
	if (node->truncation.at != 0 && cvg_vclock_join(had, node->truncation.had, &joined) == CVG_OK)
		had = keep(joined);
	node->truncation = (CvgTruncation) {dot.stamp, had};
	log_entry(node, (Entry) {.truncation = node->truncation});
	for (int key = 0; key < KEYS && !with_holds; key++)
	{
		Row			row = node->rows[key];

		if (is_alive(row) && !cvg_is_truncated(&node->truncation, row.state))
			commit_version(node, new_version(node, key, CVG_OP_DELETE, 0));
	}
	run_truncation(node, node->truncation, true);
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
		nodes[n].now = 1;
		write_row(&nodes[n], n % KEYS, CVG_OP_INSERT);
	}
	for (int round = below(3); round < 3; round++)
	{
		live(below(STEPS));
		issue_truncation(&nodes[below(NODES)], below(2) == 0);
	}
	live(below(STEPS));
	deliver_all();
	for (int key = 0; key < KEYS; key++)
		check_key(key);
	while (nkept > 0)
		cvg_buf_free(&kept[--nkept]);
}
