/*
 * assignments.c: nodes change a row's numbers, set them to the values that they have, and save it.
 *
 * Changes arrive in causal order, one by one or as a whole row.  The model remembers all writes.
 *
 * What must hold: each column ends with the value of the last statement that has meant it.  Equal
 * numbers are never reported if nobody has changed the column, and always if two concurrent changes
 * meet.
 */
#include "seeds.h"

#include "core/row/assignments.h"

#define NODES		3
#define COLUMNS		5
#define WRITES		12

typedef struct Row
{
	CvgSlice	state;
	int			values[COLUMNS];
	bool		is_change[COLUMNS]; /* has the write that it has the value from changed it? */
} Row;

typedef struct Write
{
	Row			row;
	bool		carries[COLUMNS];
	int			seen;			/* a bit for each write, itself included */
} Write;

static const char *const names[NODES] = {"london", "paris", "rome"};
static Row	rows[NODES];
static int	seen[NODES];
static Write writes[WRITES];
static int	nwrites;
static int	meant[COLUMNS];		/* by the last statement that has meant the column */
static bool was_changed[COLUMNS];

static uint32
unit_of(int column)
{
	return 100 + column;
}

/* Run a statement that names some columns, and gives most of them the values that they have. */
static void
update(int node)
{
	Row		   *row = &rows[node];
	Write	   *write = &writes[nwrites];
	int			first = below(COLUMNS);
	int			named = 1 + below(COLUMNS - first);
	uint32		units[COLUMNS];
	uint32		marks[COLUMNS];
	CvgLocalWrite local = {CVG_OP_UPDATE, .units = units, .marks = marks};
	CvgBuf		state = cvg_new_buf();

	*write = (Write) {.seen = seen[node] |= 1 << nwrites++};
	for (int c = first; c < first + named; c++)
	{
		bool		changes = below(4) == 0;

		row->values[c] += changes;
		was_changed[c] |= changes;
		if (changes || named <= 3)
			meant[c] = row->values[c];
		if (!changes && cvg_may_be_save(named, named, COLUMNS))
			continue;
		write->carries[c] = true;
		row->is_change[c] = changes;
		units[local.nunits++] = unit_of(c);
		if (!changes)
			marks[local.nmarks++] = cvg_unchanged_mark(unit_of(c));
	}
	if (cvg_rowstate_write_at(&local, row->state, cvg_slice_cstring(names[node]), 1 + nwrites,
							  &state) != CVG_OK)
		fail("a write is refused");
	row->state = cvg_buf_slice(&state);
	write->row = *row;
}

/* Check what is said of two concurrent writes that have left the same number in a column. */
static void
judge(const Row *here, const Row *there, int c, bool is_whole)
{
	bool		is_reported = cvg_changes_coincide(here->state, there->state, unit_of(c), is_whole);

	if (is_reported && !here->is_change[c] && !there->is_change[c])
		fail("two writes that changed nothing are reported");
	if (!is_reported && (there->is_change[c] || (is_whole && here->is_change[c])))
		fail("a change that counts as one with another is not reported");
	if (is_reported && !was_changed[c])
		fail("a column that nobody has changed is reported");
}

/* Merge a row into a node's.  "carries" is NULL for a whole row. */
static void
merge(Row *here, const Row *there, const bool *carries)
{
	CvgBuf		state = cvg_new_buf();

	for (int c = 0; c < COLUMNS; c++)
	{
		CvgDot		ours = cvg_rowstate_unit_dot(here->state, unit_of(c));
		CvgDot		theirs = cvg_rowstate_unit_dot(there->state, unit_of(c));

		if (carries != NULL && !carries[c])
			continue;
		if (here->values[c] == there->values[c] &&
			cvg_rowstate_latest(here->state, theirs.replica) < theirs.stamp &&
			cvg_rowstate_latest(there->state, ours.replica) < ours.stamp)
			judge(here, there, c, carries == NULL);
		if (cvg_dots_cmp(theirs, ours) <= 0)
			continue;
		here->values[c] = there->values[c];
		here->is_change[c] = there->is_change[c];
	}
	if (cvg_rowstate_merge(here->state, there->state, &state) != CVG_OK)
		fail("a merge is refused");
	here->state = cvg_buf_slice(&state);
}

/* Apply a write, unless the node has it, or lacks one that it builds on. */
static void
apply(int node, int i)
{
	if ((writes[i].seen & ~seen[node]) != 1 << i)
		return;
	merge(&rows[node], &writes[i].row, writes[i].carries);
	seen[node] |= 1 << i;
}

void
run_history(void)
{
	CvgBuf		born = cvg_new_buf();

	(void) cvg_rowstate_insert(cvg_slice(NULL, 0), cvg_slice_cstring(names[0]), 1, false, &born);
	nwrites = 0;
	memset(seen, 0, sizeof(seen));
	memset(meant, 0, sizeof(meant));
	memset(was_changed, 0, sizeof(was_changed));
	for (int node = 0; node < NODES; node++)
		rows[node] = (Row) {cvg_buf_slice(&born)};
	while (nwrites < WRITES)
	{
		int			node = below(NODES);
		int			other = below(NODES);

		if (below(3) == 0 || nwrites == 0)
			update(node);
		else if (below(8) > 0)
			apply(node, below(nwrites));
		else if (other != node)
		{
			merge(&rows[node], &rows[other], NULL);
			seen[node] |= seen[other];
		}
	}
	for (int node = 0; node < NODES; node++)
	{
		for (int i = 0; i < nwrites; i++)
			apply(node, i);
		if (memcmp(rows[node].values, meant, sizeof(meant)) != 0)
			fail("%s lacks a value that the last statement has meant", names[node]);
		if (!cvg_slice_eq(rows[node].state, rows[0].state))
			fail("the states of %s and %s differ", names[node], names[0]);
	}
}
