/*
 * migrate.c: nodes are migrated one after the other while all of them write.
 *
 * Each node has one table, its history as schema/history/history.c notes it, and the changes of the
 * others, which it reads by core/schema/columns.h.  Two lists of commands about different names are
 * run by all, each list in its order, and at moments of each node's own.  A node may begin with a
 * dump of another one.  What must hold: a value gets into the column that it was written to,
 * whatever that is called by then, and has become there what it became where it was written;
 * nothing waits for ever.
 */
#include "seeds.h"

#include "core/schema/columns.h"

#define NODES		4
#define LISTS		2
#define COMMANDS	12			/* of a list */
#define ROWS		3
#define COLUMNS		64			/* a table ever has */
#define RECORDS		256
#define WRITES		150
#define GONE		1600		/* columns that were gone before the dump have numbers above it */

typedef enum Kind
{
	ADD, DROP, RENAME, RETYPE, COMPUTE
} Kind;

typedef struct Command
{
	Kind		kind;
	char		name[8];
	char		to[8];			/* a new name, or a type */
	int			factor;			/* USING name * factor + 1 */
} Command;

typedef struct Column
{
	int			id;				/* the command that made it: the truth, which nodes do not know */
	char		name[8];		/* empty: dropped */
	char		type[8];
	int64		value[ROWS];
	int64		stamp[ROWS];
} Column;

typedef struct Write
{
	CvgSlice	descriptor;
	int			column;			/* in the descriptor */
	int			id;
	int			row;
	int			origin;
	int64		value;
	int64		stamp;
} Write;

typedef struct Node
{
	bool		exists;
	Column		columns[COLUMNS];	/* [attnum] */
	int			natts;
	CvgPastColumn past[RECORDS];
	int			npast;
	int			done[LISTS];
	int			applied[NODES];
	Write		writes[WRITES];
	int			nwrites;
} Node;

static Node nodes[NODES];
static Command commands[LISTS][COMMANDS];
static int64 now;

static int
find_name(const Node *node, const char *name)
{
	for (int i = 1; i <= node->natts; i++)
	{
		if (strcmp(node->columns[i].name, name) == 0)
			return i;
	}
	return 0;
}

/* ---- commands ---- */

/* What a migration does to the values that are there. */
static int64
compute(int64 value, const char *derived)
{
	return value * atoi(derived) + 1;
}

static void
note(Node *node, int attnum, const char *derived)
{
	const Column *column = &node->columns[attnum];
	CvgPastColumn *record = &node->past[node->npast];

	memset(record, 0, sizeof(*record));
	record->attnum = (int16) attnum;
	record->name = cvg_slice_cstring(pstrdup(column->name));
	record->type_name = cvg_slice_cstring(pstrdup(column->type));
	record->since = ++now;
	record->derived = derived != NULL ? pstrdup(derived) : NULL;
	if (record->name.len > 0)
		record->number = cvg_past_next_number(node->past, node->npast, attnum, record->name,
											  derived != NULL);
	node->npast++;
}

static void
run(Node *node, int list)
{
	int			step = node->done[list]++;
	const Command *command = &commands[list][step];
	int			attnum = command->kind == ADD ? ++node->natts : find_name(node, command->name);
	Column	   *column = &node->columns[attnum];
	char		derived[16];

	switch (command->kind)
	{
		case ADD:
			memset(column, 0, sizeof(*column));
			column->id = list * COMMANDS + step + 1;
			strcpy(column->name, command->name);
			strcpy(column->type, "int4");
			break;
		case DROP:
			column->name[0] = '\0';
			break;
		case RENAME:
			strcpy(column->name, command->to);
			break;
		case RETYPE:
		case COMPUTE:
			strcpy(column->type, command->to);
			break;
	}
	if (command->kind != COMPUTE)
	{
		note(node, attnum, NULL);
		return;
	}
	snprintf(derived, sizeof(derived), "%d", command->factor);
	for (int row = 0; row < ROWS; row++)
		column->value[row] = column->stamp[row] > 0 ? compute(column->value[row], derived) : 0;
	note(node, attnum, derived);
}

/* Commands that can be run one after the other; names are few, so that they are used again. */
static void
make_commands(int list)
{
	static Node table;
	static const char *const types[] = {"int4", "int8", "numeric"};

	memset(&table, 0, sizeof(table));
	while (table.done[list] < COMMANDS)
	{
		Command    *command = &commands[list][table.done[list]];
		int			attnum;

		memset(command, 0, sizeof(*command));
		command->kind = (Kind) below(COMPUTE + 1);
		command->factor = 2 + below(8);
		snprintf(command->name, sizeof(command->name), "%c%d", 'a' + list, below(3));
		snprintf(command->to, sizeof(command->to), "%c%d", 'a' + list, below(3));
		attnum = find_name(&table, command->name);
		if ((command->kind == ADD) != (attnum == 0) ||
			(command->kind == RENAME && find_name(&table, command->to) != 0))
			continue;
		if (command->kind >= RETYPE)
			strcpy(command->to, types[below(lengthof(types))]);
		if (command->kind == RETYPE && strcmp(table.columns[attnum].type, command->to) == 0)
			continue;
		run(&table, list);
	}
}

/* A dump: live columns get new numbers, and those that are gone such as no column can have. */
static void
load_dump(Node *node, const Node *from)
{
	int			numbers[COLUMNS] = {0};
	int			gone = GONE;

	*node = *from;
	node->natts = node->nwrites = 0;
	memset(node->columns, 0, sizeof(node->columns));
	for (int i = from->natts; i > 0; i--)
	{
		numbers[i] = from->columns[i].name[0] != '\0' ? ++node->natts : ++gone;
		if (numbers[i] <= GONE)
			node->columns[numbers[i]] = from->columns[i];
	}
	for (int i = 0; i < node->npast; i++)
		node->past[i].attnum = (int16) numbers[node->past[i].attnum];
}

/* ---- writes ---- */

static CvgSlice
describe(const Node *node, int attnum, int *index)
{
	CvgColumn	columns[COLUMNS];
	CvgDescriptor desc = {.schema = cvg_slice_cstring("public"),
						  .table = cvg_slice_cstring("t"),
						  .columns = columns,
						  .flags = CVG_DESC_KEYLESS};
	CvgBuf		out;

	memset(columns, 0, sizeof(columns));
	for (int i = 1; i <= node->natts; i++)
	{
		CvgColumn  *column = &columns[desc.ncolumns];

		if (node->columns[i].name[0] == '\0')
			continue;
		if (i == attnum)
			*index = desc.ncolumns;
		column->name = cvg_slice_cstring(node->columns[i].name);
		column->type_name = cvg_slice_cstring(node->columns[i].type);
		column->number = cvg_past_next_number(node->past, node->npast, i, column->name, false);
		column->unit = cvg_past_unit(node->past, node->npast, i, column->name);
		desc.ncolumns++;
	}
	cvg_buf_init(&out);
	cvg_descriptor_encode(&desc, &out);
	return cvg_buf_slice(&out);
}

static void
write_value(Node *node)
{
	int			attnum = node->natts > 0 ? 1 + below(node->natts) : 0;
	Column	   *column = &node->columns[attnum];
	Write	   *write = &node->writes[node->nwrites];

	if (attnum == 0 || column->name[0] == '\0' || node->nwrites == WRITES)
		return;
	write->descriptor = describe(node, attnum, &write->column);
	write->id = column->id;
	write->row = below(ROWS);
	write->value = below(1000);
	write->stamp = ++now;
	column->value[write->row] = write->value;
	column->stamp[write->row] = write->stamp;
	node->nwrites++;
}

/* The next change of another node; false: it waits for a migration. */
static bool
apply(Node *node, int origin)
{
	const Write *write = &nodes[origin].writes[node->applied[origin]];
	const CvgPastColumn *then[COLUMNS];
	const CvgPastColumn *steps[RECORDS];
	int64		value = write->value;
	CvgDescriptor desc;
	Column	   *column;
	int			nsteps;

	if (cvg_descriptor_decode(write->descriptor, &desc, NULL) != CVG_OK)
	{
		fail("a description cannot be read");
		return false;
	}
	cvg_past_find(node->past, node->npast, &desc, then);
	pfree(desc.columns);
	for (int i = 0; i < desc.ncolumns; i++)
	{
		if (then[i] == NULL)
			return false;
	}
	node->applied[origin]++;
	if (then[write->column]->attnum > GONE)
		return true;
	column = &node->columns[then[write->column]->attnum];
	if (column->id != write->id)
		fail("what was written to column %d went into column %d, \"%s\"",
			 write->id, column->id, column->name);
	nsteps = cvg_past_steps(node->past, node->npast, then[write->column], steps);
	for (int i = 0; i < nsteps; i++)
		value = compute(value, steps[i]->derived);
	if (write->stamp > column->stamp[write->row])
	{
		column->stamp[write->row] = write->stamp;
		column->value[write->row] = value;
	}
	return true;
}

/* ---- a run ---- */

static void
check_equal(const Node *a, const Node *b)
{
	for (int i = 1; i <= a->natts; i++)
	{
		const Column *column = &a->columns[i];
		const Column *other = &b->columns[find_name(b, column->name)];

		if (column->name[0] == '\0')
			continue;
		if (column->id != other->id ||
			memcmp(column->value, other->value, sizeof(column->value)) != 0)
			fail("column \"%s\" differs between two nodes", column->name);
	}
}

static void
step(Node *node)
{
	int			list = below(LISTS);
	int			origin = below(NODES);

	if (!node->exists)
	{
		if (below(40) == 0)
			load_dump(node, &nodes[0]);
	}
	else if (below(5) == 0 && node->done[list] < COMMANDS)
		run(node, list);
	else if (below(2) == 0)
		write_value(node);
	else if (&nodes[origin] != node && node->applied[origin] < nodes[origin].nwrites)
		(void) apply(node, origin);
}

static void
finish(Node *node)
{
	for (int list = 0; list < LISTS; list++)
	{
		while (node->done[list] < COMMANDS)
			run(node, list);
	}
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
	memset(nodes, 0, sizeof(nodes));
	for (int list = 0; list < LISTS; list++)
		make_commands(list);
	for (int i = 0; i < NODES - 1; i++)
		nodes[i].exists = true;
	for (int i = 0; i < 600 && !has_failed(); i++)
		step(&nodes[below(NODES)]);
	/* what a dump has of its node's own writes, it has */
	for (int i = 0; i < NODES; i++)
	{
		if (nodes[i].exists)
			finish(&nodes[i]);
	}
	for (int i = 1; i < NODES && !has_failed(); i++)
	{
		if (nodes[i].exists)
			check_equal(&nodes[0], &nodes[i]);
	}
}
