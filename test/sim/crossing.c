/*
 * crossing.c: nodes write the rows of a partition while a migration removes it.
 *
 * A write is *late* for a command whose issuer had not seen it.  The rule is that whoever has both
 * keeps the row and logs it again: a node that has the write first does so when it runs the command
 * (schema/run/dropped_values.c), and one that has the command first does so when a note says that
 * the author has run it (schema/notes/removed_partitions.c).
 *
 * Entries are delivered in causal order, by any node that has them.  One node may be lost for good.
 * Otherwise a second one may issue the same command.  What must hold among the survivors: they have
 * the same rows; each write that one of them has got is there, with the rest of its row, unless an
 * issuer had seen it; and no row is there of which each issuer had seen all.
 *
 * Two cases are left to the comparison of tables, which copies the row: a lost node's write that
 * only a fetched row has brought, and a lost node beside two issuers.
 *
 * In a *swap*, the partition is detached instead, and other rows get its keys.  A late write is led
 * to the detached table (replication/apply/detached_tables.c).  That table must end with all writes
 * to the old rows, and the new rows with none.  If it is dropped too, the nodes must still be
 * equal.
 */
#include "seeds.h"

#define NODES		4
#define ROWS		3
#define STEPS		24
#define MAX_ENTRIES 2048
#define INSERTED	1			/* the write that has made each row, which all nodes have */
#define REPLACED	2			/* the one that makes its successor in a swap */

/* A set of writes, one bit for each. */
typedef uint32 Writes;

typedef enum Kind
{
	UPDATE, WHOLE_ROW, COMMAND, NOTE, DETACHED_ROW, DROP_DETACHED
} Kind;

typedef struct Entry
{
	Kind		kind;
	int			row;
	Writes		writes;			/* that it carries; of a command, those that its issuer had */
} Entry;

typedef struct Node
{
	bool		is_lost;
	bool		has_run;		/* the command */
	bool		has[MAX_ENTRIES];
	Writes		got;			/* all updates that it has applied or made */
	Writes		own;
	Writes		rows[ROWS];		/* in the partition, or kept after the command; 0: absent */
	Writes		detached[ROWS];
	bool		has_dropped;	/* the detached table */
} Node;

static Entry entries[MAX_ENTRIES];
static int	nentries;
static Node nodes[NODES];
static Writes of_row[ROWS];
static Writes last_write;
static bool is_swap;
static Writes deletes;			/* of a swap; a row with one of them is a tombstone */

static void
log_entry(int n, Kind kind, int row, Writes writes)
{
	entries[nentries] = (Entry) {kind, row, writes};
	nodes[n].has[nentries++] = true;
}

static void
update(int n, int row)
{
	last_write <<= 1;
	of_row[row] |= last_write;
	nodes[n].rows[row] |= last_write;
	nodes[n].got |= last_write;
	nodes[n].own |= last_write;
	log_entry(n, UPDATE, row, is_swap ? nodes[n].rows[row] : last_write);
}

/* Run a command whose issuer had these writes. */
static void
run_command(int n, Writes seen)
{
	Node	   *node = &nodes[n];

	node->has_run = true;
	for (int row = 0; row < ROWS; row++)
	{
		Writes		late = node->rows[row] & ~seen;

		if (late == 0)
			node->rows[row] = 0;
		else
			log_entry(n, WHOLE_ROW, row, node->rows[row]);
	}
	log_entry(n, NOTE, 0, node->own);
}

static void
issue(int n)
{
	log_entry(n, COMMAND, 0, nodes[n].got);
	run_command(n, nodes[n].got);
}

/* Apply an entry that a peer has delivered.  An update of an absent row fetches the peer's. */
static void
apply(int n, const Node *peer, const Entry *entry)
{
	Node	   *node = &nodes[n];
	Writes	   *row = &node->rows[entry->row];

	if (entry->kind == UPDATE)
		node->got |= entry->writes;
	if (entry->kind == UPDATE && *row == 0)
		*row = peer->rows[entry->row] & node->got;
	else if (entry->kind == UPDATE || entry->kind == WHOLE_ROW)
		*row |= entry->writes;
	else if (entry->kind == COMMAND && !node->has_run)
		run_command(n, entry->writes);
	for (int i = 0; entry->kind == NOTE && i < ROWS; i++)
	{
		if ((node->rows[i] & entry->writes) != 0)
			log_entry(n, WHOLE_ROW, i, node->rows[i]);
	}
}

/* Run a DETACH whose issuer had these writes.  The partitioned table keeps its tombstones. */
static void
run_detach(int n, Writes seen)
{
	Node	   *node = &nodes[n];

	node->has_run = true;
	for (int row = 0; row < ROWS; row++)
	{
		Writes		writes = node->detached[row] = node->rows[row];

		if (!(writes & deletes))
			node->rows[row] = 0;
		if ((writes & ~seen) != 0 && !(writes & deletes))
			log_entry(n, WHOLE_ROW, row, writes);
		if ((writes & ~seen) != 0)
			log_entry(n, DETACHED_ROW, row, writes);
	}
	log_entry(n, NOTE, 0, nodes[n].own);
}

/* Apply a change to the partitioned table, after its partition was detached. */
static void
apply_after_detach(int n, const Entry *entry)
{
	Node	   *node = &nodes[n];
	Writes	   *row = &node->rows[entry->row];
	bool		meets_other = *row != 0 && (*row & REPLACED) != (entry->writes & REPLACED);
	bool		finds_row = *row != 0 && !(*row & deletes) && !meets_other;
	bool		is_taken = !node->has_dropped && !(entry->writes & REPLACED);
	bool		is_disputed = node->has_dropped && !finds_row &&
		(meets_other || entry->kind == UPDATE);

	if (is_taken)
		node->detached[entry->row] |= entry->writes;
	if (is_taken && (meets_other || !(entry->writes & deletes)))
		return;
	if (meets_other && (*row & deletes) && !node->has_dropped)
		*row = 0;
	if (is_disputed && (entry->writes & ~*row) != 0)
		log_entry(n, WHOLE_ROW, entry->row, *row | entry->writes);
	*row |= entry->writes;
}

/* Apply an entry of a swap. */
static void
apply_swapped(int n, const Entry *entry)
{
	Node	   *node = &nodes[n];

	if (entry->kind == UPDATE)
		node->got |= entry->writes;
	if (entry->kind == COMMAND)
		run_detach(n, entry->writes);
	else if (entry->kind == DROP_DETACHED)
		node->has_dropped = true;
	else if (entry->kind == DETACHED_ROW)
		node->detached[entry->row] |= entry->writes;
	else if (entry->kind != NOTE && !node->has_run)
		node->rows[entry->row] |= entry->writes;
	else if (entry->kind != NOTE)
		apply_after_detach(n, entry);
	for (int i = 0; entry->kind == NOTE && i < ROWS; i++)
	{
		if ((node->rows[i] & entry->writes) != 0 && !(node->rows[i] & deletes))
			log_entry(n, WHOLE_ROW, i, node->rows[i]);
	}
}

/* Take node 0 through the next step of a swap: DETACH, the new rows, and perhaps a DROP. */
static void
go_on_swapping(int step, bool drops)
{
	if (step == 0)
	{
		log_entry(0, COMMAND, 0, nodes[0].got);
		run_detach(0, nodes[0].got);
	}
	for (int row = 0; step == 1 && row < ROWS; row++)
	{
		nodes[0].rows[row] = REPLACED;
		log_entry(0, WHOLE_ROW, row, REPLACED);
	}
	if (step == 2 && drops)
	{
		nodes[0].has_dropped = true;
		log_entry(0, DROP_DETACHED, 0, 0);
	}
}

/* Deliver the first entry that a node lacks and a peer has, and return whether there was one. */
static bool
deliver(int n, int peer)
{
	for (int i = 0; i < nentries && !nodes[n].is_lost && !nodes[peer].is_lost; i++)
	{
		if (nodes[n].has[i] || !nodes[peer].has[i])
			continue;
		nodes[n].has[i] = true;
		if (is_swap)
			apply_swapped(n, &entries[i]);
		else
			apply(n, &nodes[peer], &entries[i]);
		return true;
	}
	return false;
}

static void
check_survivors(void)
{
	Writes		seen_by_any = 0;
	Writes		seen_by_all = ~(Writes) 0;

	for (const Entry *entry = entries; entry < entries + nentries; entry++)
	{
		seen_by_any |= entry->kind == COMMAND ? entry->writes : 0;
		seen_by_all &= entry->kind == COMMAND ? entry->writes : ~(Writes) 0;
	}
	for (int n = 0; n < NODES; n++)
	{
		for (int row = 0; row < ROWS && !nodes[n].is_lost; row++)
		{
			Writes		has = nodes[n].rows[row];
			Writes		late = nodes[n].got & of_row[row] & ~seen_by_any;

			if (has != nodes[0].rows[row])
				fail("nodes 0 and %d differ in row %d", n, row);
			if ((late & ~has) != 0 || (has != 0 && !(has & INSERTED)))
				fail("node %d has lost a late write to row %d, or a part of that row", n, row);
			if (has != 0 && (has & ~seen_by_all) == 0)
				fail("node %d has kept row %d, which was meant to go", n, row);
		}
	}
}

static void
check_swapped(void)
{
	for (int n = 0; n < NODES; n++)
	{
		for (int row = 0; row < ROWS && !nodes[n].is_lost; row++)
		{
			Writes		has = nodes[n].rows[row];
			Writes		detached = nodes[n].detached[row];

			if (has != nodes[0].rows[row] && !((has & deletes) && (nodes[0].rows[row] & deletes)))
				fail("nodes 0 and %d differ in row %d", n, row);
			if (nodes[n].has_dropped)
				continue;
			if ((has & INSERTED) || !(has & REPLACED))
				fail("node %d has merged a late write into the successor of row %d", n, row);
			if (detached != nodes[0].detached[row] ||
				(nodes[n].got & of_row[row] & ~(has | detached)) != 0)
				fail("node %d lacks a write to the detached row %d", n, row);
		}
	}
}

/* Make the writes of a history in which the partition is dropped. */
static void
run_drop(int twin)
{
	for (int i = 0; i < STEPS; i++)
	{
		int			n = below(NODES);

		if (nodes[n].has_run || below(2) == 0)
			(void) deliver(n, below(NODES));
		else if ((n == 0 || n == twin) && below(3) == 0)
			issue(n);
		else
			update(n, below(ROWS));
	}
	if (!nodes[0].has_run)
		issue(0);
}

/* Likewise for a swap.  Both the old and the new rows are updated and deleted. */
static void
run_swap(bool drops)
{
	int			step = 0;

	for (int i = 0; i < 2 * STEPS; i++)
	{
		int			n = below(NODES);
		int			row = below(ROWS);

		if (below(3) > 0 || last_write >= (Writes) 1 << STEPS)
			(void) deliver(n, below(NODES));
		else if (n == 0 && below(3) > 0)
			go_on_swapping(step++, drops);
		else if (nodes[n].rows[row] != 0 && !(nodes[n].rows[row] & deletes))
		{
			update(n, row);
			deletes |= below(4) == 0 ? last_write : 0;
		}
	}
	while (step < 3)
		go_on_swapping(step++, drops);
}

void
run_history(void)
{
	int			lost = below(2) == 0 ? 1 + below(NODES - 1) : 0;
	int			twin = lost == 0 ? below(NODES) : 0;
	bool		moves = true;

	nentries = 0;
	is_swap = history_seed % 3 == 0;
	last_write = REPLACED;
	deletes = 0;
	memset(of_row, 0, sizeof(of_row));
	for (int n = 0; n < NODES; n++)
		nodes[n] = (Node) {.got = INSERTED,.rows = {INSERTED, INSERTED, INSERTED}};
	if (is_swap)
		run_swap(below(2) == 0);
	else
		run_drop(twin);
	nodes[lost].is_lost = lost != 0;
	while (moves)
	{
		moves = false;
		for (int i = 0, first = below(NODES * NODES); i < NODES * NODES; i++)
			moves |= deliver((first + i) % NODES, (first + i) / NODES % NODES);
	}
	if (is_swap)
		check_swapped();
	else
		check_survivors();
}
