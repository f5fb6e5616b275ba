/*
 * migrations.c: nodes migrate while they are apart, and then exchange what they have done.
 *
 * A schema has a few tables, with columns, and indexes on these.  Commands go by names, and fail as
 * they would on a server.  They arrive as core/schema/migrations.h rules, with a person's consent
 * to every conflict.  There are three kinds of histories:
 *
 * - All nodes run the first so many steps of one plan, cut into transactions as each likes.  All
 *   must end as one server that has run the longest part once, and without a conflict.
 * - Besides, each runs steps on things of its own.  Again there is no conflict, and all of it is
 *   done.
 * - Two nodes run what they like.  No command may fail, and their schemas must end equal.
 *
 * Nodes find records by core/schema/record_index.h.  In the last kind they also forget void steps
 * (core/schema/forget.h).  A fourth kind has one node migrate, while another is then restored from
 * a backup, and must catch up with the steps that are left.
 */
#include "seeds.h"

#include "core/schema/forget.h"

#define NODES		3
#define TABLES		12
#define COLUMNS		24
#define INDEXES		12
#define MAX_STEPS	40
#define NAME		24

typedef struct Column
{
	char		name[NAME];		/* "": the place is free */
	int			type;
	int			value;			/* of its default */
	int			conversions;	/* of its values */
	int			made_by;
} Column;

typedef struct Table
{
	char		name[NAME];
	Column		columns[COLUMNS];
	int			made_by;
} Table;

typedef struct ColumnIndex
{
	char		name[NAME];
	int			table;
	int			column;
} ColumnIndex;

typedef struct Schema
{
	Table		tables[TABLES];
	ColumnIndex		indexes[INDEXES];
} Schema;

typedef enum Verb
{
	CREATE_TABLE, RENAME_TABLE, DROP_TABLE, ADD_COLUMN, RENAME_COLUMN, DROP_COLUMN, SET_DEFAULT,
	SET_TYPE, CONVERT, CREATE_INDEX, DROP_INDEX, NUM_VERBS
} Verb;

typedef struct Command
{
	Verb		verb;
	char		table[NAME];
	char		column[NAME];
	char		name[NAME];		/* a new one, or that of an index */
	int			value;
	char		along[INDEXES][NAME];	/* indexes that it has dropped on its node */
} Command;

typedef struct Migration
{
	CvgMigration record;
	CvgStep		steps[MAX_STEPS];
	CvgTouch	touches[MAX_STEPS][2 + INDEXES];
	Command		commands[MAX_STEPS];
	int			needs[NODES];
	bool		is_void[MAX_STEPS];
	CvgMigration left;			/* the record without its void steps */
	CvgStep		left_steps[MAX_STEPS];
	int			nkeys;
	uint64	   *keys;
} Migration;

typedef struct Node
{
	CvgRecordIndex index;		/* first, so that its callback finds the rest */
	CvgTwinMark marks[CVG_TWIN_MARKS];
	Schema		schema;
	Migration	log[MAX_STEPS];
	int			applied[NODES];
	CvgStamp	latest[NODES];
} Node;

static const char *const names[NODES] = {"a", "b", "c"};
static Node nodes[NODES];
static CvgStamp now;
static CvgStamp forgotten;		/* void steps up to this */
static bool supersedes;
static int	conflicts;

/* ---- a server ---- */

static Table *
find_table(Schema *s, const char *name)
{
	for (Table *t = s->tables; t < s->tables + TABLES; t++)
	{
		if (strcmp(t->name, name) == 0)
			return t;
	}
	return NULL;
}

static Column *
find_column(Table *t, const char *name)
{
	for (int i = 0; t != NULL && i < COLUMNS; i++)
	{
		if (strcmp(t->columns[i].name, name) == 0)
			return &t->columns[i];
	}
	return NULL;
}

static ColumnIndex *
find_index(Schema *s, const char *name)
{
	for (ColumnIndex *i = s->indexes; i < s->indexes + INDEXES; i++)
	{
		if (strcmp(i->name, name) == 0)
			return i;
	}
	return NULL;
}

/* Drop a column, or with NULL its whole table, and the indexes on it. */
static void
drop(Schema *s, Table *t, Column *c)
{
	for (ColumnIndex *i = s->indexes; i < s->indexes + INDEXES; i++)
	{
		if (i->table == t - s->tables && (c == NULL || i->column == c - t->columns))
			memset(i, 0, sizeof(ColumnIndex));
	}
	if (c != NULL)
		memset(c, 0, sizeof(Column));
	else
		memset(t, 0, sizeof(Table));
}

static bool
give_name(char *place, const char *name, bool taken)
{
	if (place != NULL && !taken)
		strlcpy(place, name, NAME);
	return place != NULL && !taken;
}

static bool
run_on_column(Schema *s, const Command *cmd, Table *t, Column *c)
{
	ColumnIndex	   *index = find_index(s, "");

	switch (cmd->verb)
	{
		case RENAME_COLUMN:
			return give_name(c->name, cmd->name, find_column(t, cmd->name) != NULL);
		case DROP_COLUMN:
			drop(s, t, c);
			return true;
		case SET_DEFAULT:
			c->value = cmd->value;
			return true;
		case CREATE_INDEX:
			if (index == NULL || !give_name(index->name, cmd->name, find_index(s, cmd->name)))
				return false;
			index->table = (int) (t - s->tables);
			index->column = (int) (c - t->columns);
			return true;
		default:
			c->type = cmd->value;
			c->conversions += cmd->verb == CONVERT;
			return true;
	}
}

/* False if the command fails; then nothing has changed. */
static bool
run(Schema *s, const Command *cmd)
{
	Table	   *t = find_table(s, cmd->verb == CREATE_TABLE ? "" : cmd->table);
	Column	   *c = find_column(t, cmd->verb == ADD_COLUMN ? "" : cmd->column);

	if (cmd->verb == DROP_INDEX)
		return find_index(s, cmd->name) && memset(find_index(s, cmd->name), 0, sizeof(ColumnIndex));
	if (t == NULL)
		return false;
	switch (cmd->verb)
	{
		case CREATE_TABLE:
			return give_name(t->name, cmd->table, find_table(s, cmd->table)) &&
				(t->made_by = cmd->value) >= 0;
		case RENAME_TABLE:
			return give_name(t->name, cmd->name, find_table(s, cmd->name));
		case DROP_TABLE:
			drop(s, t, NULL);
			return true;
		case ADD_COLUMN:
			return c != NULL && give_name(c->name, cmd->column, find_column(t, cmd->column)) &&
				(c->made_by = cmd->value) >= 0;
		default:
			return c != NULL && run_on_column(s, cmd, t, c);
	}
}

/* A sum that does not depend on the places of things. */
static uint64
sum_of(const Schema *s, bool conversions)
{
	uint64		sum = 0;
	char		line[6 * NAME];

	for (int i = 0; i < TABLES * COLUMNS + TABLES + INDEXES; i++)
	{
		const ColumnIndex *x = i < INDEXES ? &s->indexes[i] : NULL;
		const Table *t = &s->tables[i < INDEXES ? x->table : (i - INDEXES) % TABLES];
		int			place = i < INDEXES ? x->column : (i - INDEXES) / TABLES;
		const Column *c = place < COLUMNS ? &t->columns[place] : &(Column) {"-"};
		uint64		hash = 0;

		if (t->name[0] == '\0' || c->name[0] == '\0' || (x != NULL && x->name[0] == '\0'))
			continue;
		snprintf(line, sizeof(line), "%s %d %s %d %d %d %d %s", t->name, t->made_by, c->name,
				 c->made_by, c->type, c->value, conversions ? c->conversions : 0, x ? x->name : "");
		for (const char *p = line; *p != '\0'; p++)
			hash = (hash ^ (uint8) *p) * UINT64CONST(0x100000001b3);
		sum += hash;
	}
	return sum;
}

/* ---- records ---- */

/* Call when a record is new, or has lost steps.  All nodes that have it see that at once. */
static void
index_record(Migration *m)
{
	m->left = m->record;
	m->left.steps = m->left_steps;
	m->left.nsteps = 0;
	for (int i = 0; i < m->record.nsteps; i++)
	{
		m->left_steps[m->left.nsteps] = m->steps[i];
		m->left_steps[m->left.nsteps].migration = &m->left;
		m->left.nsteps += !m->is_void[i];
	}
	m->nkeys = cvg_index_keys(&m->left, &m->keys);
}

static int
find_records(CvgRecordIndex *index, const CvgRecordRange *range, const CvgMigration ***found)
{
	int			origin = range->origin.data[0] - 'a';
	int			count = ((Node *) index)->applied[origin];
	int			n = 0;

	*found = palloc(sizeof(CvgMigration *) * (count + 1));
	for (int i = 0; i < count && n < range->limit; i++)
	{
		const Migration *m = &nodes[origin].log[range->latest_first ? count - 1 - i : i];

		for (int k = 0; k < m->nkeys; k++)
		{
			if (m->keys[k] == range->key && m->left.stamp > range->after &&
				m->left.stamp <= range->until)
				(*found)[n++] = &m->left;
		}
	}
	return n;
}

static CvgRecordIndex *
index_of(Node *node)
{
	CvgClockEntry latest[NODES];
	CvgBuf		clock = cvg_new_buf();

	for (int i = 0; i < NODES; i++)
		latest[i] = (CvgClockEntry) {cvg_slice_cstring(names[i]), node->latest[i]};
	(void) cvg_vclock_from_entries(latest, NODES, &clock);
	node->index = (CvgRecordIndex) {cvg_buf_slice(&clock), find_records, node->marks};
	return &node->index;
}

static CvgKnown *
all_known(const Node *node)
{
	CvgKnown   *known = cvg_known_new();

	for (int origin = 0; origin < NODES; origin++)
	{
		for (int i = 0; i < node->applied[origin]; i++)
			(void) cvg_known_add_all(known, &nodes[origin].log[i].left);
	}
	return known;
}

/* Node 0 has all records.  It deletes the void steps of those up to a stamp. */
static void
forget(CvgStamp until)
{
	const CvgMigration *old[NODES * MAX_STEPS];
	const CvgStep **steps;
	int			n = 0;

	for (Node *origin = nodes; origin < nodes + NODES; origin++)
	{
		for (int i = 0; i < origin->applied[origin - nodes]; i++)
		{
			old[n] = &origin->log[i].left;
			n += old[n]->stamp > forgotten && old[n]->stamp <= until;
		}
	}
	n = cvg_find_void_steps(index_of(&nodes[0]), old, n, until, &steps);
	for (int i = 0; i < n; i++)
	{
		Migration  *m = (Migration *) ((char *) steps[i]->migration - offsetof(Migration, left));

		m->is_void[(CvgTouch (*)[2 + INDEXES]) steps[i]->touches - m->touches] = true;
	}
	for (Node *origin = nodes; origin < nodes + NODES; origin++)
	{
		for (int i = 0; i < origin->applied[origin - nodes]; i++)
			index_record(&origin->log[i]);
	}
	forgotten = until;
}

/* ---- migrating ---- */

static int
touches_of(const Command *cmd, CvgTouch *touches)
{
	static const CvgTouchKind kinds[NUM_VERBS] = {CVG_MAKES, CVG_RENAMES, CVG_DROPS, CVG_MAKES,
	CVG_RENAMES, CVG_DROPS, CVG_SETS, CVG_SETS, CVG_CONVERTS, CVG_USES, CVG_DROPS};
	CvgTouchKind kind = kinds[cmd->verb];
	int			n = cmd->verb == CREATE_INDEX ? 2 : 1;

	touches[0] = (CvgTouch) {kind, {cmd->table, cmd->verb >= ADD_COLUMN ? cmd->column : ""},
		kind == CVG_RENAMES ? cmd->name : kind != CVG_SETS ? "" :
	cmd->verb == SET_TYPE ? CVG_PROPERTY_TYPE : "default"};
	if (cmd->verb >= CREATE_INDEX)
		touches[cmd->verb == CREATE_INDEX] =
			(CvgTouch) {cmd->verb == CREATE_INDEX ? CVG_MAKES : CVG_DROPS, {cmd->name, ""}, ""};
	for (int i = 0; i < INDEXES; i++)
	{
		if (cmd->along[i][0] != '\0')
			touches[n++] = (CvgTouch) {CVG_DROPS, {cmd->along[i], ""}, "", CVG_BY_DEPENDENCY};
	}
	return n;
}

/* A command on things whose names end with "own".  With "shared", its table's name does not. */
static Command
random_command(const char *own, bool shared)
{
	Command		cmd;

	memset(&cmd, 0, sizeof(cmd));
	cmd.verb = shared ? ADD_COLUMN + below(NUM_VERBS - ADD_COLUMN) : below(NUM_VERBS);
	if (cmd.verb != DROP_INDEX)
		snprintf(cmd.table, NAME, "t%d%s", shared ? 9 : below(3), shared ? "" : own);
	if (cmd.verb >= ADD_COLUMN && cmd.verb != DROP_INDEX)
		snprintf(cmd.column, NAME, "c%d%s", below(3), own);
	if (cmd.verb == RENAME_TABLE || cmd.verb == RENAME_COLUMN || cmd.verb >= CREATE_INDEX)
		snprintf(cmd.name, NAME, "%c%d%s",
				 cmd.verb == RENAME_TABLE ? 't' :
					 cmd.verb == RENAME_COLUMN ? 'c' :
												 'i',
				 below(3), own);
	if (cmd.verb == CREATE_TABLE || cmd.verb == ADD_COLUMN ||
		(cmd.verb >= SET_DEFAULT && cmd.verb <= CONVERT))
		cmd.value = below(3);
	return cmd;
}

/* A command that succeeds on this schema, and has run there. */
static Command
next_command(Schema *s, const char *own, bool may_share)
{
	for (;;)
	{
		Command		cmd = random_command(own, may_share && below(2) == 0);
		ColumnIndex before[INDEXES];

		memcpy(before, s->indexes, sizeof(before));
		if (!run(s, &cmd))
			continue;
		for (int i = 0; i < INDEXES && cmd.verb != DROP_INDEX; i++)
		{
			if (s->indexes[i].name[0] == '\0')
				strlcpy(cmd.along[i], before[i].name, NAME);
		}
		return cmd;
	}
}

/* Commit commands that have run on a node. */
static void
commit(int n, const Command *commands, int count)
{
	Node	   *node = &nodes[n];
	Migration  *m = &node->log[node->applied[n]];
	CvgKnown   *known = cvg_known_by_index(index_of(node));
	CvgKnown   *all = all_known(node);

	m->record = (CvgMigration) {cvg_slice_cstring(names[n]), ++now, node->index.latest, count,
	m->steps, supersedes};
	memset(m->is_void, 0, sizeof(m->is_void));
	memcpy(m->needs, node->applied, sizeof(m->needs));
	for (int i = 0; i < count; i++)
	{
		uint64		digest = 1;
		uint64		identity;

		memcpy(&m->commands[i], &commands[i], sizeof(Command));
		for (size_t k = 0; k < offsetof(Command, along); k++)
			digest = (digest ^ ((const uint8 *) &commands[i])[k]) * UINT64CONST(0x100000001b3);
		m->steps[i] = (CvgStep) {&m->record, "", "", digest, 0,
		touches_of(&m->commands[i], m->touches[i]), m->touches[i]};
		cvg_step_number(known, &m->steps[i]);
		identity = m->steps[i].identity;
		cvg_step_number(all, &m->steps[i]);
		if (m->steps[i].identity != identity)
			fail("a step has another identity by the index than by all records");
	}
	index_record(m);
	node->latest[n] = now;
	node->applied[n]++;
}

/* ---- arriving ---- */

static void
drop_thing(Schema *s, CvgThing thing)
{
	Table	   *t = find_table(s, thing.object);

	if (find_index(s, thing.object) != NULL)
		memset(find_index(s, thing.object), 0, sizeof(ColumnIndex));
	else if (t != NULL && (thing.part[0] == '\0' || find_column(t, thing.part) != NULL))
		drop(s, t, thing.part[0] != '\0' ? find_column(t, thing.part) : NULL);
}

/* The server gives things the step's names for a moment; here the command gets theirs. */
static void
apply_step(Schema *s, Command cmd, const CvgStep *step, const CvgRuling *ruling)
{
	const CvgTouchFate *fate = &ruling->fates[0];
	bool		skip = false;

	for (int i = 0; i < step->ntouches; i++)
	{
		for (int k = 0; k < ruling->fates[i].nousted; k++)
			drop_thing(s, ruling->fates[i].ousted[k]);
		if (ruling->fates[i].loses)
			drop_thing(s, ruling->fates[i].now);
		skip |= ruling->fates[i].skip && step->touches[i].element != CVG_BY_DEPENDENCY;
	}
	if (skip)
		return;
	if (cmd.verb != DROP_INDEX)
	{
		strlcpy(cmd.table, fate->now.object, NAME);
		strlcpy(cmd.column, fate->now.part, NAME);
	}
	if (cmd.verb == RENAME_TABLE || cmd.verb == RENAME_COLUMN)
	{
		strlcpy(cmd.name, cmd.verb == RENAME_TABLE ? fate->then.object : fate->then.part, NAME);
		if (strcmp(cmd.name, cmd.verb == RENAME_TABLE ? cmd.table : cmd.column) == 0)
			return;
	}
	if (!run(s, &cmd))
		fail("command %d on %s %s %s fails", cmd.verb, cmd.table, cmd.column, cmd.name);
}

/* Apply the origin's next migration; false if there is none, or it has to wait. */
static bool
receive(int n, int origin)
{
	Node	   *node = &nodes[n];
	const Migration *m = &nodes[origin].log[node->applied[origin]];
	CvgKnown   *known;

	if (node->applied[origin] == nodes[origin].applied[origin])
		return false;
	for (int i = 0; i < NODES; i++)
	{
		if (node->applied[i] < m->needs[i])
			return false;
	}
	known = cvg_known_for_ruling(index_of(node), &m->left);
	for (int i = 0; i < m->record.nsteps; i++)
	{
		CvgRuling	ruling;

		if (m->is_void[i])
			continue;
		ruling = cvg_step_rule(known, &m->steps[i]);
		conflicts += ruling.rival != NULL;
		if (!ruling.is_twin)
			apply_step(&node->schema, m->commands[i], &m->steps[i], &ruling);
	}
	node->latest[origin] = m->record.stamp;
	node->applied[origin]++;
	return true;
}

static void
exchange(void)
{
	for (int idle = 0; idle < 200; idle++)
		idle = receive(below(NODES), below(NODES)) ? 0 : idle;
}

/* ---- histories ---- */

static void
begin(Schema *first)
{
	memset(first, 0, sizeof(Schema));
	for (int i = 0; i < 3; i++)
	{
		Command		cmd = {CREATE_TABLE};

		snprintf(cmd.table, NAME, "t%d", i == 2 ? 9 : i);
		(void) run(first, &cmd);
		for (cmd.verb = ADD_COLUMN; cmd.value < 2; cmd.value++)
		{
			snprintf(cmd.column, NAME, "c%d", cmd.value);
			(void) run(first, &cmd);
		}
	}
	for (int n = 0; n < NODES; n++)
	{
		nodes[n].schema = *first;
		memset(nodes[n].applied, 0, sizeof(nodes[n].applied));
		memset(nodes[n].marks, 0, sizeof(nodes[n].marks));
		memset(nodes[n].latest, 0, sizeof(nodes[n].latest));
	}
	now = forgotten = conflicts = 0;
	supersedes = below(4) > 0;
}

static void
run_one_plan(Schema *single, bool with_own)
{
	Command		plan[10];
	int			length = 1 + below(lengthof(plan));
	int			done[NODES] = {0};

	for (int i = 0; i < length; i++)
		plan[i] = next_command(single, "", false);
	for (int round = 0; round < 8 || done[0] < length; round++)
	{
		int			n = round < 8 ? below(NODES) : 0;
		int			wanted = 1 + below(3);
		int			count = Min(wanted, length - done[n]);

		if (with_own && round < 8 && below(2) == 0)
		{
			Command		cmd = next_command(&nodes[n].schema, names[n], true);

			(void) run(single, &cmd);
			commit(n, &cmd, 1);
		}
		else if (count > 0)
		{
			for (int i = 0; i < count; i++)
				(void) run(&nodes[n].schema, &plan[done[n] + i]);
			commit(n, &plan[done[n]], count);
			done[n] += count;
		}
	}
	exchange();
	if (conflicts > 0)
		fail("the same migrations conflict");
	for (int n = 0; n < NODES; n++)
	{
		if (sum_of(&nodes[n].schema, true) != sum_of(single, true))
			fail("node %d differs from a single server", n);
	}
}

/* Values are not compared: the winner of a conflict sends its own again. */
static void
run_rivals(void)
{
	for (int round = 0; round < 3; round++)
	{
		for (int i = 0; i < 4; i++)
		{
			int			n = i < 2 ? i : below(2);
			Command		cmd = next_command(&nodes[n].schema, "", false);

			commit(n, &cmd, 1);
		}
		exchange();
		for (int n = 1; n < NODES; n++)
		{
			if (sum_of(&nodes[n].schema, false) != sum_of(&nodes[0].schema, false))
				fail("nodes 0 and %d differ after round %d", n, round);
		}
		if (supersedes)
			forget(forgotten + below((int) (now - forgotten) + 1));
	}
}

/* Node 0 migrates.  Node 1 has a backup from some time, and gets only what is not forgotten. */
static void
run_restore(void)
{
	int			backup = below(12);
	CvgKnown   *restored = cvg_known_new();

	for (int i = 0; i < 3; i++)
	{
		/* tables from before the group */
		for (int n = 0; n < 2; n++)
			snprintf(nodes[n].schema.tables[i].name, NAME, "t%da", i);
	}
	for (int i = 0; i < 24; i++)
	{
		Command		commands[2];
		int			count = 1 + below(2);

		for (int k = 0; k < count; k++)
			commands[k] = next_command(&nodes[0].schema, "a", false);
		commit(0, commands, count);
		if (i < backup && receive(1, 0))
			(void) cvg_known_add_all(restored, &nodes[0].log[i].record);
		else if (below(4) == 0)
			forget(forgotten + below((int) (now - forgotten) + 1));
	}
	for (const Migration *m = nodes[0].log; m < nodes[0].log + backup; m++)
	{
		CvgThing	object;

		for (int i = 0; i < m->record.nsteps; i++)
		{
			if (m->is_void[i] && cvg_find_leftover(restored, &m->steps[i], &object))
				drop_thing(&nodes[1].schema, object);
		}
	}
	while (receive(1, 0))
		;
	if (sum_of(&nodes[1].schema, true) != sum_of(&nodes[0].schema, true))
		fail("the restored node differs");
}

void
run_history(void)
{
	static Schema single;
	int			kind = below(4);

	begin(&single);
	if (kind < 2)
		run_one_plan(&single, kind == 1);
	else if (kind == 2)
		run_rivals();
	else
		run_restore();
}
