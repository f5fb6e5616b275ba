/*
 * reloads.c: nodes write a row while its partition is dropped, and its key is loaded again.
 *
 * Node 0 drops the partition once or twice.  The new row is inserted after the command, or earlier
 * into a table that is then attached, or not at all.  Late writes bring the old row back as in
 * crossing.c, and core/row/replacements.c decides what happens when it meets the new one.  A second
 * key lies in a partition that stays, and is inserted, updated and deleted by all.
 *
 * What must hold: the nodes are equal; the second row has all its writes; the last new row has none
 * of the old ones; and each late update is in the row or on record.  In a *wild* history anybody
 * may insert the first key too, the old row may be attached again, and only the first two hold.
 * The third does not hold either for a new row that is older than the old one, once it is deleted.
 */
#include "core/row/replacements.h"
#include "seeds.h"

#define NODES		4
#define STEPS		70
#define MAX_WRITES	60
#define MAX_ENTRIES 4096
#define POLICY		CVG_ON_DELETE_LWW

enum
{
	RELOADED, KEPT, KEYS
};

typedef struct Row
{
	CvgSlice	state;			/* empty: absent */
	uint64		writes;			/* one bit for each */
} Row;

typedef enum Kind
{
	CHANGE, ATTACH, NOTE
} Kind;

typedef struct Entry
{
	Kind		kind;
	int			key;
	Row			row;
	CvgRemoval	note;			/* that of the issuer stands for the command */
	CvgDot		dot;
} Entry;

typedef struct Node
{
	bool		has[MAX_ENTRIES];
	Row			rows[KEYS];
	CvgSlice	clock;
	CvgRemoval	notes[2 * NODES + 2];
	int			nnotes;
	int			ndrops;
	bool		awaits_attach;	/* the first key has no partition */
} Node;

static const char *const first_names[NODES] = {"a", "b", "c", "d"};
static const char *names[NODES];	/* the present replica ids */
static Entry entries[MAX_ENTRIES];
static int	nentries;
static Node nodes[NODES];
static CvgStamp now;
static int	nwrites;
static uint64 inserts[KEYS];
static uint64 writes[KEYS];
static uint64 accounted;		/* deletes, and what an issuer had or a node has recorded */
static bool is_wild;

static CvgDot
next_dot(int n)
{
	return (CvgDot) {cvg_slice_cstring(names[n]), ++now};
}

static void
observe(Node *node, CvgDot dot)
{
	CvgBuf		clock = cvg_new_buf();

	(void) cvg_vclock_set(node->clock, dot.replica, dot.stamp, &clock);
	node->clock = cvg_buf_slice(&clock);
}

static void
log_entry(int n, Entry entry)
{
	if (nentries == MAX_ENTRIES)
	{
		fail("rows are logged again without end");
		return;
	}
	entry.dot = next_dot(n);
	observe(&nodes[n], entry.dot);
	entries[nentries] = entry;
	nodes[n].has[nentries++] = true;
}

static void
log_row(int n, int key)
{
	log_entry(n, (Entry) {CHANGE, key, nodes[n].rows[key]});
}

static bool
is_alive(Row row)
{
	return cvg_rowstate_alive(row.state, POLICY);
}

static Row
written(int n, int key, Row old, CvgOp op)
{
	static const uint32 unit = 1;
	CvgLocalWrite write = {op,.units = &unit,.nunits = op == CVG_OP_UPDATE};
	CvgDot		dot = next_dot(n);
	CvgBuf		state = cvg_new_buf();
	uint64		bit = UINT64CONST(1) << nwrites++;

	if (cvg_rowstate_write_at(&write, old.state, dot.replica, dot.stamp, &state) != CVG_OK)
		fail("could not write a row");
	writes[key] |= bit;
	inserts[key] |= op == CVG_OP_INSERT ? bit : 0;
	accounted |= op == CVG_OP_UPDATE ? 0 : bit;
	return (Row) {cvg_buf_slice(&state), old.writes | bit};
}

static void
write_row(int n, int key, CvgOp op)
{
	nodes[n].rows[key] = written(n, key, nodes[n].rows[key], op);
	log_row(n, key);
}

/* Let a version meet the node's row.  An attached one is in place, and the node's is not. */
static void
meet(int n, int key, Row other, bool is_attached)
{
	Node	   *node = &nodes[n];
	CvgRemovals removals = {node->notes, node->nnotes};
	Row			here = is_attached ? other : node->rows[key];
	Row			there = is_attached ? node->rows[key] : other;
	CvgBuf		merged = cvg_new_buf();
	bool		stays = cvg_is_replacement(removals, here.state, there.state, true);
	bool		comes_in = (!is_attached || !is_alive(there) || !stays) &&
		cvg_is_replacement(removals, there.state, here.state, false);
	bool		is_disputed = false;

	if (comes_in || stays)
	{
		accounted |= comes_in ? here.writes : there.writes;
		node->rows[key] = comes_in ? there : here;
	}
	else
	{
		(void) cvg_rowstate_merge(here.state, there.state, &merged);
		node->rows[key] = (Row) {cvg_buf_slice(&merged), here.writes | there.writes};
		is_disputed = removals.n > 0 && !cvg_slice_eq(node->rows[key].state, here.state) &&
			here.state.len > 0 && there.state.len > 0 &&
			!cvg_have_same_birth(here.state, there.state);
	}
	if (is_disputed ||
		(!comes_in && !is_attached && cvg_misses_delete(there.state, here.state, POLICY) &&
		 cvg_removals_after(removals, cvg_rowstate_birth(here.state)) > 0))
		log_row(n, key);
}

/* Run the command of an issuer that had this clock, and send the note. */
static void
run_drop(int n, CvgSlice had, bool awaits_attach)
{
	Node	   *node = &nodes[n];
	Row		   *row = &node->rows[RELOADED];
	CvgRemoval	note = {next_dot(n)};

	if (n == 0)
		note.had = had;
	else
		note.ran = cvg_removals_ran((CvgRemovals) {node->notes, node->nnotes});
	if (is_alive(*row) && cvg_rowstate_covered(row->state, had))
	{
		accounted |= row->writes;
		*row = (Row) {};
	}
	else if (is_alive(*row))
		log_row(n, RELOADED);
	node->ndrops++;
	node->awaits_attach = awaits_attach;
	node->notes[node->nnotes++] = note;
	log_entry(n, (Entry) {NOTE, awaits_attach,.note = note});
}

/* Let a node go on under a new replica id, and say which commands it has run. */
static void
renew(int n)
{
	Node	   *node = &nodes[n];
	CvgRemoval	note = {.ran = cvg_removals_ran((CvgRemovals) {node->notes, node->nnotes})};

	names[n] = node->ndrops == 1 ? "e" : "f";
	note.noted = next_dot(n);
	node->notes[node->nnotes++] = note;
	log_entry(n, (Entry) {NOTE,.note = note});
}

static void
apply(int n, const Entry *entry)
{
	Node	   *node = &nodes[n];

	observe(node, entry->dot);
	if (entry->kind == NOTE)
		node->notes[node->nnotes++] = entry->note;
	if (entry->kind == NOTE && entry->note.had.len > 0)
		run_drop(n, entry->note.had, entry->key);
	else if (entry->kind == NOTE && is_alive(node->rows[RELOADED]))
		log_row(n, RELOADED);
	else if (entry->kind != NOTE && entry->row.state.len > 0)
		meet(n, entry->key, entry->row, entry->kind == ATTACH);
	node->awaits_attach &= entry->kind != ATTACH;
}

/* Deliver the first entry that a node lacks and a peer has, and return whether there was one. */
static bool
deliver(int n, int peer)
{
	for (int i = 0; i < nentries; i++)
	{
		if (nodes[n].has[i] || !nodes[peer].has[i])
			continue;
		nodes[n].has[i] = true;
		apply(n, &entries[i]);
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
			moves |= deliver((first + i) % NODES, (first + i) / NODES % NODES);
	}
}

/* Let the nodes write and talk for some steps. */
static void
live(int steps)
{
	for (int i = 0; i < steps; i++)
	{
		int			n = below(NODES);
		int			key = below(3) == 0 ? KEPT : RELOADED;

		if (below(3) > 0 || nwrites >= MAX_WRITES - 4)
			(void) deliver(n, below(NODES));
		else if (key == RELOADED && nodes[n].awaits_attach)
			continue;
		else if (is_alive(nodes[n].rows[key]))
			write_row(n, key, below(5) == 0 ? CVG_OP_DELETE : CVG_OP_UPDATE);
		else if (key == KEPT || is_wild)
			write_row(n, key, CVG_OP_INSERT);
	}
}

/* Insert a row into a table that is to be attached, and let node 0 have it. */
static Row
stage(int loader)
{
	Row			row = written(loader, RELOADED, (Row) {}, CVG_OP_INSERT);

	log_entry(loader, (Entry) {CHANGE});
	while (deliver(0, loader))
		;
	return row;
}

/* Drop the partition, and load the key again.  Returns the new insert, or 0 if none is sure. */
static uint64
reload(int loader, Row staged)
{
	Row		   *row = &nodes[loader].rows[RELOADED];

	while (deliver(0, loader))
		;
	observe(&nodes[0], next_dot(0));
	run_drop(0, nodes[0].clock, staged.state.len > 0);
	live(below(2) * below(STEPS / 4));
	if (staged.state.len > 0)
	{
		log_entry(0, (Entry) {ATTACH, RELOADED, staged});
		apply(0, &entries[nentries - 1]);
		return staged.writes;
	}
	while (nodes[loader].ndrops < nodes[0].ndrops && deliver(loader, 0))
		;
	if (row->state.len > 0 || below(3) == 0)
		return 0;
	if (history_seed % 5 == 0)
		renew(loader);
	write_row(loader, RELOADED, CVG_OP_INSERT);
	return row->writes;
}

static void
check_nodes(uint64 loaded)
{
	Row			row = nodes[0].rows[RELOADED];

	for (int n = 0; n < NODES; n++)
	{
		Row			other = nodes[n].rows[RELOADED];

		if (!cvg_slice_eq(other.state, row.state) && (is_alive(row) || is_alive(other)))
			fail("nodes 0 and %d differ", n);
		if (nodes[n].rows[KEPT].writes != writes[KEPT])
			fail("node %d lacks a write to the partition that has stayed", n);
		if (!is_wild && loaded != 0 && (other.writes & inserts[RELOADED]) != loaded)
			fail("node %d does not have the new row alone", n);
	}
	if (!is_wild && (writes[RELOADED] & ~row.writes & ~accounted) != 0)
		fail("a late update has vanished");
}

void
run_history(void)
{
	int			loader = below(2) * below(NODES);
	Row			staged = {};
	Row			removed;
	uint64		loaded = 0;
	bool		is_older = false;

	memcpy(names, first_names, sizeof(names));
	nentries = nwrites = 0;
	now = accounted = 0;
	memset(inserts, 0, sizeof(inserts));
	memset(writes, 0, sizeof(writes));
	memset(nodes, 0, sizeof(nodes));
	is_wild = below(3) == 0;
	if (below(4) == 0)
		staged = stage(loader);
	write_row(loader, RELOADED, CVG_OP_INSERT);
	deliver_all();
	for (int round = below(2); round < 2; round++)
	{
		live(below(STEPS));
		if (staged.state.len == 0 && below(2) == 0)
			staged = stage(loader);
		is_older = staged.writes == 1;
		removed = nodes[0].rows[RELOADED];
		loaded = reload(loader, staged);
		staged = is_wild && is_alive(removed) && below(2) == 0 ? removed : (Row) {};
	}
	live(below(STEPS));
	deliver_all();
	check_nodes(is_older && cvg_rowstate_ever_deleted(nodes[0].rows[RELOADED].state) ? 0 : loaded);
}
