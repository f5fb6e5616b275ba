/*
 * tables.c: tables are made, renamed and dropped on one node after the other while all of them
 * write.
 *
 * Each node notes the names of its tables as node/catalog/history.c does, and reads what the others
 * write by core/schema/tables.h.  Commands are run by all in one order, at moments of each node's
 * own.  A node may begin with a dump of another one.  What must hold: a row gets into the table
 * that it was written to, whatever that is called by then; nothing waits for ever.  Names of a
 * table that is dropped are not given to another one here.
 */
#include "seeds.h"

#include "core/schema/tables.h"

#define NODES		4
#define COMMANDS	14
#define NAMES		5
#define ROWS		3
#define RECORDS		128
#define WRITES		150

typedef enum Kind
{
	CREATE, RENAME, DROP
} Kind;

typedef struct Command
{
	Kind		kind;
	int			name;
	int			to;
} Command;

/* By the command that made it: the truth, which nodes do not know. */
typedef struct Table
{
	int			name;			/* -1: it is not there */
	uint32		oid;
	int64		stamp[ROWS];
} Table;

typedef struct Write
{
	CvgSlice	name;			/* with its number */
	int			table;
	int			row;
	int64		stamp;
} Write;

typedef struct Node
{
	bool		exists;
	Table		tables[COMMANDS];
	CvgPastName names[RECORDS];
	int			nnames;
	int			done;
	int			applied[NODES];
	Write		writes[WRITES];
	int			nwrites;
} Node;

static const char *const names[NAMES] = {"a", "b", "c", "d", "e"};
static Node nodes[NODES];
static Command commands[COMMANDS];
static int64 now;
static uint32 last_oid;

static int
find_table(const Node *node, int name)
{
	for (int i = 0; i < COMMANDS; i++)
	{
		if (node->tables[i].name == name)
			return i;
	}
	return -1;
}

/* All records of a name. */
static int
get_names(const Node *node, CvgSlice name, CvgPastName *found)
{
	int			n = 0;

	for (int i = 0; i < node->nnames; i++)
	{
		if (cvg_slice_eq(node->names[i].table, name))
			found[n++] = node->names[i];
	}
	return n;
}

/* ---- commands ---- */

static void
note(Node *node, const Table *table)
{
	CvgPastName name = {.id = table->oid,
						.table = cvg_slice_cstring(names[table->name]),
						.since = ++now};
	CvgPastName like[RECORDS];
	int			n = get_names(node, name.table, like);

	for (int i = 0; i < n; i++)
	{
		if (like[i].id == table->oid)
			return;
	}
	name.number = cvg_past_name_number(like, n, table->oid);
	node->names[node->nnames++] = name;
}

static void
run(Node *node)
{
	const Command *command = &commands[node->done];
	int			id = command->kind == CREATE ? node->done : find_table(node, command->name);
	Table	   *table = &node->tables[id];

	node->done++;
	if (id < 0)
		return;
	if (command->kind == DROP)
	{
		table->name = -1;
		for (int i = 0; i < node->nnames; i++)
			node->names[i].gone = node->names[i].id == table->oid ? ++now : node->names[i].gone;
		return;
	}
	if (command->kind == CREATE)
		table->oid = ++last_oid;
	table->name = command->kind == CREATE ? command->name : command->to;
	note(node, table);
}

static void
clear(Node *node)
{
	memset(node, 0, sizeof(Node));
	for (int i = 0; i < COMMANDS; i++)
		node->tables[i].name = -1;
}

static void
make_commands(void)
{
	static Node node;
	bool		retired[NAMES] = {false};

	clear(&node);
	for (int tries = 0; node.done < COMMANDS && tries < 10000; tries++)
	{
		Command    *command = &commands[node.done];
		int			table;

		*command = (Command) {(Kind) (below(8) == 0 ? DROP : below(2)), below(NAMES), below(NAMES)};
		table = find_table(&node, command->name);
		if ((table < 0) != (command->kind == CREATE) ||
			(command->kind == CREATE && retired[command->name]) ||
			(command->kind == RENAME &&
			 (retired[command->to] || find_table(&node, command->to) >= 0)))
			continue;
		for (int i = 0; command->kind == DROP && i < node.nnames; i++)
		{
			if (node.names[i].id == node.tables[table].oid)
				retired[node.names[i].table.data[0] - 'a'] = true;
		}
		run(&node);
	}
	/* no name is left */
	while (node.done < COMMANDS)
		commands[node.done++] = (Command) {DROP, NAMES};
}

/* Tables get new OIDs, and nothing is known of those that are gone. */
static void
load_dump(Node *node, const Node *from)
{
	*node = *from;
	node->nwrites = node->nnames = 0;
	for (int i = 0; i < COMMANDS; i++)
	{
		if (node->tables[i].name < 0)
			continue;
		node->tables[i].oid = ++last_oid;
		for (int j = 0; j < from->nnames; j++)
		{
			if (from->names[j].id != from->tables[i].oid)
				continue;
			node->names[node->nnames] = from->names[j];
			node->names[node->nnames++].id = last_oid;
		}
	}
}

/* ---- writes ---- */

static void
write_row(Node *node)
{
	int			id = below(COMMANDS);
	Table	   *table = &node->tables[id];
	Write	   *write = &node->writes[node->nwrites];
	CvgPastName like[RECORDS];
	CvgSlice	name;
	int			n;

	if (table->name < 0 || node->nwrites == WRITES)
		return;
	name = cvg_slice_cstring(names[table->name]);
	n = get_names(node, name, like);
	*write = (Write) {cvg_numbered_name(name, cvg_past_name_number(like, n, table->oid)), id,
					 below(ROWS), ++now};
	table->stamp[write->row] = write->stamp;
	node->nwrites++;
}

/* The next change of another node; false: it waits for a migration. */
static bool
apply(Node *node, int origin)
{
	const Write *write = &nodes[origin].writes[node->applied[origin]];
	const Table *meant = &node->tables[write->table];
	CvgSlice	name = write->name;
	int			number = cvg_split_numbered_name(&name);
	CvgPastName like[RECORDS];
	int			n = get_names(node, name, like);
	int			present = find_table(node, name.data[0] - 'a');
	const CvgPastName *found =
		cvg_past_name_find(like, n, present >= 0 ? node->tables[present].oid : 0, number);

	/* what the others have dropped, too, is passed over: receive/given_up.c */
	if (found == NULL && (meant->name >= 0 || write->table >= node->done))
		return false;
	node->applied[origin]++;
	if (found != NULL && (found->gone == 0 ? found->id != meant->oid : meant->name >= 0))
		fail("what was written to table %d, \"%s\" %d, went elsewhere",
			 write->table, names[name.data[0] - 'a'], number);
	if (found != NULL && found->gone == 0 && write->stamp > meant->stamp[write->row])
		node->tables[write->table].stamp[write->row] = write->stamp;
	return true;
}

/* ---- a run ---- */

static void
step(Node *node)
{
	int			origin = below(NODES);

	if (!node->exists)
	{
		if (below(40) == 0)
			load_dump(node, &nodes[0]);
	}
	else if (below(12) == 0 && node->done < COMMANDS)
		run(node);
	else if (below(2) == 0)
		write_row(node);
	else if (&nodes[origin] != node && node->applied[origin] < nodes[origin].nwrites)
		(void) apply(node, origin);
}

static void
finish(Node *node)
{
	while (node->done < COMMANDS)
		run(node);
	for (int origin = 0; origin < NODES; origin++)
	{
		while (!has_failed() && &nodes[origin] != node &&
			   node->applied[origin] < nodes[origin].nwrites)
		{
			if (!apply(node, origin))
				fail("a change waits though all are migrated");
		}
	}
}

void
run_history(void)
{
	now = 0;
	make_commands();
	for (int i = 0; i < NODES; i++)
	{
		clear(&nodes[i]);
		nodes[i].exists = i < NODES - 1;
	}
	for (int i = 0; i < 600 && !has_failed(); i++)
		step(&nodes[below(NODES)]);
	for (int i = 0; i < NODES; i++)
	{
		if (nodes[i].exists)
			finish(&nodes[i]);
	}
	for (int i = 1; i < NODES && !has_failed(); i++)
	{
		for (int id = 0; nodes[i].exists && id < COMMANDS; id++)
		{
			const Table *a = &nodes[0].tables[id];
			const Table *b = &nodes[i].tables[id];

			if (a->name != b->name ||
				(a->name >= 0 && memcmp(a->stamp, b->stamp, sizeof(a->stamp)) != 0))
				fail("table %d differs between two nodes", id);
		}
	}
}
