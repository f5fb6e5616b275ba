/*
 * merges.c: nodes write to one set, document, list or text, and merge what the others have written.
 *
 * Changes arrive in causal order, whole rows of any age in any order, and what the others have seen
 * is known only late.  A node may be away for most of a history.  Some histories begin on 0.8.0
 * or without marks, and in some a node is restored.  There are two kinds of writers:
 *
 * - Orderly ones add, remove and move unique tokens, and a plain record says what the result must
 *   be.  Histories from seed 1000000 on have 20,000 writes, and their cells must not grow with
 *   them, except as check_size() says.
 * - Wild ones use few tokens, and also write NULL, delete the row and insert it.  Nodes that have
 *   seen the same writes must have the same bytes.
 *
 * With TRACE=1, each version of each node is printed; "*" marks a write, and "!" a node that is
 * away.
 */
#include "seeds.h"

#include "../unit/merged_row.h"

#define NODES		4
#define LONG_SEEDS	1000000
#define LONG_WRITES	20000
#define MAX_CHANGES	(3 * LONG_WRITES)
#define MAX_TOKENS	400
#define PAST		128

/* So many steps old a write must be for the retention to have passed. */
#define RETENTION	150

typedef struct Node
{
	Row			row;
	int			applied[NODES]; /* changes of each origin, without gaps */
	int			written;		/* changes of its own */
	CvgStamp	noted_at;
	CvgStamp	started;
	CvgStamp	upgraded_at;	/* when it hears that all can read facts */
} Node;

typedef struct Change
{
	Row			sent;
	Row			whole;
	CvgStamp	stamp;
	int			needs[NODES];
} Change;

/* The record of one token. */
typedef struct Token
{
	bool		is_removed;
	bool		has_moved;
	bool		may_be_new;		/* it has moved to an end, as a repeated entry of a log does */
	bool		may_be_two;		/* it has done so more than once */
	int			neighbors[2];	/* when it was added; 0 for none */
	int			position;		/* in the result, from 1 */
} Token;

static Node nodes[NODES];
static Node past[NODES][PAST];	/* the latest versions, as a ring */
static int	npast[NODES];
static Change changes[NODES][MAX_CHANGES];
static Token tokens[2 * LONG_WRITES];

static struct
{
	int			nnodes;
	int			nwrites;
	bool		is_wild;
	bool		is_upgraded;
	bool		has_restores;
	bool		has_moves;
	bool		by_words;		/* the tokens of a text are words, and not lines */
	int			away;			/* a node, or -1 */
	int			habit;			/* where tokens are added */
	int			writer;
	CvgStamp	now;
	int			ntokens;
	bool		may_lose;		/* a backup was so old that 0.8.0 would have lost its edits too */
	bool		was_reported;
	size_t		sizes[10];		/* of the states that each tenth of the writes has left */
}			h;

static CvgSlice
name_of(int node)
{
	return cvg_slice(&"abcd"[node], 1);
}

/* --- values --- */

/* A value as its members, elements, lines or words. */
typedef struct Value
{
	int			n;
	struct Part
	{
		int			token;
		int			extra;		/* the value of a member, or what follows a word */
		int			depth;
	}			parts[MAX_TOKENS + 10];
} Value;

static const char *const separators[] = {"\n", " ", "", "\r\n", "\n\n", ", "};

static CvgContent
content_of(const Value *v)
{
	CvgBuf		out = cvg_new_buf();

	for (const struct Part *p = v->parts; p < v->parts + v->n; p++)
	{
		char		name[32];
		int			len = sprintf(name, "t%d%s", p->token,
								  row_shape == CVG_SHAPE_TEXT ? separators[p->extra] : "");

		if (cvg_is_sequence(row_shape))
			cvg_put_bytes(&out, name, len + (row_shape == CVG_SHAPE_LIST));
		else
			cvg_put_member(&out, p->depth, cvg_slice(name, len), cvg_slice("xxxxx", p->extra));
	}
	cvg_put_bytes(&out, "\n", row_shape == CVG_SHAPE_TEXT);
	return (CvgContent) {kept_bytes(&out)};
}

static void
parse(CvgSlice content, Value *v)
{
	CvgReader	r = cvg_reader(
		cvg_slice(content.data, content.len - (row_shape == CVG_SHAPE_TEXT && content.len > 0)));
	bool		is_sequence = cvg_is_sequence(row_shape);

	for (v->n = 0; cvg_reader_has_more(&r) && v->n < MAX_TOKENS;)
	{
		struct Part p = {.extra = 1};
		CvgSlice	name = cvg_reader_rest(r);
		CvgSlice	value = {0};
		size_t		len = 1;

		if (!is_sequence)
			p.depth = cvg_get_member(&r, &name, &value);
		for (; len < name.len && isdigit(name.data[len]); len++)
			p.token = 10 * (p.token % 100000) + name.data[len] - '0';
		if (is_sequence)
		{
			while (len + value.len < name.len && name.data[len + value.len] != 't')
				value.len++;
			for (int i = 0; i < (int) lengthof(separators); i++)
				p.extra = cvg_slice_eq(cvg_slice(name.data + len, value.len),
									   cvg_slice_cstring(separators[i])) ?
					i :
					p.extra;
			r.pos += len + value.len;
		}
		else
			p.extra = (int) value.len;
		if (p.token > 0)
			v->parts[v->n++] = p;
	}
}

static void
insert_part(Value *v, int at, struct Part part)
{
	memmove(v->parts + at + 1, v->parts + at, sizeof(part) * (v->n++ - at));
	v->parts[at] = part;
}

/* Remove a part with those inside of it, and return it. */
static struct Part
remove_part(Value *v, int at)
{
	struct Part part = v->parts[at];

	do
		memmove(v->parts + at, v->parts + at + 1, sizeof(part) * (--v->n - at));
	while (at < v->n && v->parts[at].depth > part.depth);
	return part;
}

static void
note_renewal(int token)
{
	tokens[token].may_be_two = tokens[token].may_be_new;
	tokens[token].may_be_new = cvg_is_sequence(row_shape);
}

/* Add, remove or move one token, and record that. */
static void
edit_orderly(Value *v)
{
	int			places[] = {below(v->n + 1), 0, v->n, v->n / 2};
	int			at = places[h.habit];
	int			from = below(Max(v->n, 1));

	if (v->n > 2 && h.has_moves && below(3) == 0)
	{
		/* of two neighbors that change places, either may count as moved */
		at = below(v->n);
		tokens[v->parts[from].token].has_moved = true;
		tokens[v->parts[at].token].has_moved |= abs(at - from) == 1;
		insert_part(v, at, remove_part(v, from));
		if (at != from && (at == 0 || at == v->n - 1))
			note_renewal(v->parts[at].token);
		if (abs(at - from) == 1 && (from == 0 || from == v->n - 1))
			note_renewal(v->parts[from].token);
	}
	else if (v->n > 10 + below(20))
		tokens[remove_part(v,
						   h.habit == 1 ? v->n - 1 :
							   h.habit == 2 ? 0 :
											  from)
				   .token]
			.is_removed = true;
	else
	{
		tokens[++h.ntokens] = (Token) {
			.neighbors = {at > 0 ? v->parts[at - 1].token : 0, at < v->n ? v->parts[at].token : 0}};
		insert_part(v, at, (struct Part) {h.ntokens, h.by_words || !cvg_is_sequence(row_shape)});
	}
}

/* Give a set or object a member, in place of the one of that name. */
static void
put_member(Value *v, int object, struct Part part)
{
	part.depth = object < 0 ? 0 : v->parts[object].depth + 1;
	for (int i = object + 1; i < v->n && v->parts[i].depth >= part.depth; i++)
	{
		if (v->parts[i].depth == part.depth && v->parts[i].token == part.token)
			(void) remove_part(v, i);
	}
	insert_part(v, object + 1, part);
}

static void
edit_wildly(Value *v)
{
	for (int n = 1 + below(3); n > 0; n--)
	{
		int			at = below(v->n + 1);
		struct Part part = {1 + below(history_seed % 5 == 0 ? 2 : h.habit < 2 ? 6 : 60),
							row_shape == CVG_SHAPE_SET ? 1 :
								below(2) == 0 ? below(2) :
														 below(6)};
		bool		removes = at < v->n && below(20) < v->n;
		struct Part old = removes ? remove_part(v, at) : part;

		if (removes && below(2) == 0)
			continue;
		if (!cvg_is_sequence(row_shape))
			put_member(v, at < v->n && v->parts[at].extra == 0 ? at : -1, part);
		else if (below(2) == 0)
			insert_part(v, at, part);
		else
			insert_part(v, below(v->n + 1), old);
	}
}

/* Return what must be equal on all nodes.  That includes the order of a set that has facts. */
static CvgSlice
comparable(CvgArena *mem, Row row)
{
	if (row_shape == CVG_SHAPE_SET && cell_of(row).facts.len > 0)
		return row.content.bytes;
	return in_fixed_order(mem, row.content.bytes);
}

static void
check_same(Row a, Row b, const char *when)
{
	CvgArena	mem = {0};

	if (!cvg_slice_eq(comparable(&mem, a), comparable(&mem, b)) ||
		a.content.is_opaque != b.content.is_opaque)
		fail("shape %d, step %d: values differ %s", row_shape, (int) h.now, when);
	if (!cvg_slice_eq(a.state, b.state))
		fail("shape %d, step %d: states differ %s", row_shape, (int) h.now, when);
	cvg_arena_free(&mem);
}

/* --- nodes --- */

/* Return a node as it was up to so many versions ago. */
static const Node *
earlier(int node, int back)
{
	return &past[node][Max(npast[node] - Min(back, PAST - 1), 0) % PAST];
}

static void
trace(int node)
{
	Row			row = nodes[node].row;

	printf("%5d %c%c%c %4zu ", (int) h.now, 'a' + node, node == h.away ? '!' : ' ',
		   cvg_rowstate_latest(row.state, name_of(node)) == h.now ? '*' : ' ',
		   cell_of(row).facts.len);
	for (size_t i = 0; i < row.content.bytes.len; i++)
		putchar(row.content.bytes.data[i] < ' ' ? '|' : row.content.bytes.data[i]);
	putchar('\n');
}

/* Note a new version of a node, and compare it with those that have seen the same. */
static void
note_version(int node)
{
	if (getenv("TRACE") != NULL)
		trace(node);
	nodes[node].noted_at = h.now;
	past[node][++npast[node] % PAST] = nodes[node];
	for (int i = 0; i < 4 * h.nnodes && h.is_wild; i++)
	{
		Row			other = earlier(i % h.nnodes, i / h.nnodes)->row;

		if (cvg_rowstate_compare(other.state, nodes[node].row.state) == CVG_EQUAL)
			check_same(other, nodes[node].row, "at equal clocks");
	}
}

/* A CvgSeenFn for the writer.  A report counts once all that its node wrote before it is here. */
static CvgSlice
seen_by_all(bool at_once)
{
	CvgClockEntry entries[NODES];
	CvgBuf		clock = cvg_new_buf();
	int			least[NODES];

	memcpy(least, nodes[h.writer].applied, sizeof(least));
	for (int i = 0; i < h.nnodes; i++)
	{
		int			back = (int) (h.now % 3);

		while (back < PAST && earlier(i, back)->written > nodes[h.writer].applied[i])
			back++;
		for (int k = 0; k < h.nnodes; k++)
			least[k] = back < PAST && h.writer != h.away ?
				Min(least[k], earlier(i, back)->applied[k]) :
				0;
	}
	for (int k = 0; k < h.nnodes; k++)
	{
		CvgStamp	stamp = least[k] > 0 ? changes[k][least[k] - 1].stamp : 0;

		entries[k] = (CvgClockEntry) {name_of(k),
									 at_once ? stamp : Min(stamp, Max(h.now - RETENTION, 0))};
	}
	(void) cvg_vclock_from_entries(entries, h.nnodes, &clock);
	return kept_bytes(&clock);
}

static void
log_change(int node, Row sent)
{
	Node	   *n = &nodes[node];
	Change	   *change = &changes[node][n->written];

	*change = (Change) {sent, n->row, h.now};
	memcpy(change->needs, n->applied, sizeof(n->applied));
	n->applied[node] += n->applied[node] == n->written;
	n->written++;
	note_version(node);
}

/* Merge a row or change into a node; false if it lacks something. */
static bool
merge_into(int node, Row row, bool is_fetched)
{
	Merged		m = row_merged(nodes[node].row, row, nodes[node].started, is_fetched);
	bool		is_new = !cvg_slice_eq(m.row.state, nodes[node].row.state);

	if (!m.row.has_value)
		return false;
	nodes[node].row = m.row;
	h.was_reported |= m.is_reported;
	if (m.is_irregular && !h.is_upgraded && !h.has_restores)
		fail("shape %d, step %d: a merge is irregular", row_shape, (int) h.now);
	if (m.is_irregular && is_new)
		log_change(node, m.row);
	return true;
}

/* Apply the next change of an origin, if its turn has come. */
static bool
receive(int node, int origin)
{
	Node	   *n = &nodes[node];
	const Change *change = &changes[origin][n->applied[origin]];

	for (int k = 0; k < h.nnodes; k++)
	{
		if (n->applied[origin] == nodes[origin].written || n->applied[k] < change->needs[k])
			return false;
	}
	n->applied[origin]++;
	if (!merge_into(node, change->sent, false) &&
		!(merge_into(node,
					 below(2) == 0 && nodes[origin].applied[origin] >= n->applied[origin] &&
							 origin != node ?
						 nodes[origin].row :
						 change->whole,
					 true) &&
		  merge_into(node, change->sent, true)))
		fail("shape %d, step %d: the whole row is not enough", row_shape, (int) h.now);
	note_version(node);
	return true;
}

/* Let all nodes that are not away apply all that they can. */
static void
catch_up(void)
{
	for (bool more = true; more && !has_failed();)
	{
		more = false;
		for (int i = 0; i < h.nnodes * h.nnodes; i++)
			more |= i / h.nnodes != h.away && i % h.nnodes != h.away &&
				receive(i / h.nnodes, i % h.nnodes);
	}
}

/* Update another column. */
static void
touch(int node)
{
	Node	   *n = &nodes[node];
	Row			old = n->row;
	CvgDot		dot = {name_of(node), h.now};

	h.writer = node;
	if (!cvg_rowstate_alive(old.state, CVG_ON_DELETE_LWW))
		return;
	n->row = cvg_fact_cell_can_forget((CvgStoredCell) {cell_of(old).facts}, seen_by_all) ?
		row_written(old, dot, (CvgFactWrite) {CVG_FACTS_FORGET, .started = n->started, seen_by_all},
					old.content) :
		row_after(old, dot, CVG_OP_UPDATE, NULL, old.content);
	log_change(node, row_change(old, n->row, true));
}

static void
write_value(int node)
{
	Node	   *n = &nodes[node];
	Row			old = n->row;
	CvgDot		dot = {name_of(node), h.now};
	bool		is_alive = cvg_rowstate_alive(old.state, CVG_ON_DELETE_LWW);
	CvgFactWrite write = {is_alive ? CVG_FACTS_UPDATE : CVG_FACTS_INSERT, .started = n->started,
						  seen_by_all};
	int			odd = h.is_wild && h.has_moves ? below(!is_alive ? 3 :
														   h.nwrites < 40 ? 8 :
																			100) :
												 -1;
	Value		v;

	h.writer = node;
	write.is_unmarked = history_seed % 3 == 0 && h.now < (CvgStamp) h.nwrites * node;
	parse(is_alive ? old.content.bytes : cvg_slice("", 0), &v);
	(h.is_wild ? edit_wildly : edit_orderly) (&v);
	write.op = is_alive && (odd == 0 || odd == 1) ? CVG_FACTS_WHOLE : write.op;
	if (odd == 2 && is_alive)
		n->row = row_after(old, dot, CVG_OP_DELETE, NULL, old.content);
	else if (cell_of(old).facts.len == 0 &&
			 (h.now < n->upgraded_at ||
			  !cvg_old_edits_can_convert(cell_of(old).edits, seen_by_all)))
		n->row = row_written_as_before(old, dot, seen_by_all(false), content_of(&v));
	else
	{
		n->row = row_written(old, dot, write, odd == 0 ? null_content() : content_of(&v));
		if (write.op == CVG_FACTS_UPDATE && cell_of(n->row).facts.len == 1)
			fail("shape %d, step %d: an edit has become a whole write", row_shape, (int) h.now);
	}
	log_change(node,
			   is_alive && odd != 2 && below(10) > 0 ? row_change(old, n->row, below(4) > 0) :
													   n->row);
}

/* Set a node back.  It goes on under its name, and gets the writes that it has lost from others. */
static void
restore(int node)
{
	int			back = below(h.habit == 0 ? PAST : CVG_MANY_FACTS);
	Node		backup;

	catch_up();
	backup = *earlier(node, back);
	h.may_lose |= cvg_is_sequence(row_shape) &&
		(back >= CVG_MANY_FACTS || h.now - backup.noted_at > RETENTION);
	if (backup.row.state.len == 0)
		return;
	backup.written = nodes[node].written;
	backup.started = h.now;
	nodes[node] = backup;
	h.away = node;
	note_version(node);
}

/* --- the judge --- */

static void
check_record(void)
{
	bool		has_doubt = false;
	Value		v;

	parse(nodes[0].row.content.bytes, &v);
	for (int i = 0; i < v.n; i++)
	{
		Token	   *t = &tokens[Min(v.parts[i].token, h.ntokens + 1)];

		if (t->position != 0 || (t->is_removed && !(t->may_be_new && h.was_reported)) ||
			v.parts[i].token > h.ntokens)
			fail("shape %d: token %d is there twice, or has come back", row_shape,
				 v.parts[i].token);
		t->position = i + 1;
	}
	for (const Token *t = tokens + 1; t <= tokens + h.ntokens; t++)
	{
		has_doubt |= (t->is_removed && t->may_be_new) || t->may_be_two;
		if (t->position == 0 && !t->is_removed)
			fail("shape %d: token %d is lost", row_shape, (int) (t - tokens));
		for (int i = 0; i < 2 && cvg_is_sequence(row_shape) && t->position != 0 && !t->has_moved;
			 i++)
		{
			const Token *other = &tokens[t->neighbors[i]];

			if (other->position != 0 && !other->has_moved && (other->position > t->position) != i)
				fail("shape %d: tokens %d and %d have changed places", row_shape,
					 (int) (t - tokens), t->neighbors[i]);
		}
	}
	if (h.was_reported && !has_doubt && row_shape != CVG_SHAPE_TEXT)
		fail("shape %d: a loss is reported", row_shape);
}

/*
 * Add the size of a state to those of a tenth of the writes.  Insertions that always go between the
 * latest ones may leave a few bytes each while a node is away (core/facts/README.md).
 */
static void
check_size(int tenth, size_t size)
{
	const size_t writes = LONG_WRITES / 10;
	size_t		per_write = h.habit == 3 && cvg_is_sequence(row_shape) ? 3 : 0;

	h.sizes[tenth] += size;
	if (h.nwrites == LONG_WRITES &&
		h.sizes[tenth] > 2 * h.sizes[0] + per_write * tenth * writes * writes)
		fail("shape %d, habit %d: states have grown from %zu to %zu bytes", row_shape, h.habit,
			 h.sizes[0] / writes, size);
}

/* Check that a state gets small once all nodes are back, and the retention has passed. */
static void
check_forgetting(void)
{
	for (int i = 0; i < 10; i++)
	{
		h.now += RETENTION + 1;
		touch(0);
		catch_up();
	}
	if (nodes[0].row.state.len > 300)
		fail("shape %d: a state keeps %zu bytes", row_shape, nodes[0].row.state.len);
}

static void
begin_history(void)
{
	bool		is_long = history_seed >= LONG_SEEDS;

	memset(&h, 0, sizeof(h));
	memset(nodes, 0, sizeof(nodes));
	memset(past, 0, sizeof(past));
	memset(npast, 0, sizeof(npast));
	row_shape = (CvgShape) (1 + history_seed % 4);
	h.nnodes = 3 + below(2);
	h.nwrites = is_long ? LONG_WRITES : 10 << below(6);
	h.is_wild = !is_long && below(2) == 0;
	h.is_upgraded = !is_long && !h.is_wild && below(3) == 0;
	h.has_restores = !is_long && !h.is_wild && !h.is_upgraded && below(2) == 0;
	h.by_words = row_shape == CVG_SHAPE_TEXT && below(2) == 0;
	h.has_moves = below(2) == 0 && !h.is_upgraded && !h.by_words;
	h.habit = below(4);
	h.away = -1;
	for (int i = 0; i < h.nnodes && h.is_upgraded; i++)
		nodes[i].upgraded_at = 2 + below(4 * h.nwrites);

	/* of two inserts of a text, or under 0.8.0 of a list, only one stays */
	h.now = 1;
	write_value(0);
	if (!h.is_wild && (row_shape == CVG_SHAPE_TEXT || h.is_upgraded))
		catch_up();
	h.away = is_long ? h.nnodes - 1 : -1;
}

void
run_history(void)
{
	begin_history();
	for (int writes = 0, calm = 1 + below(30); writes < h.nwrites && !has_failed();)
	{
		int			node = below(h.nnodes);
		int			other = below(h.nnodes);
		int			what = below(100);

		h.now++;
		if (what < 25)
		{
			write_value(node);
			check_size(writes++ * 10 / h.nwrites, nodes[node].row.state.len);
		}
		else if (what < 30)
			touch(node);
		else if (what < 30 + calm)
			catch_up();
		else if (what == 99 && h.nwrites < LONG_WRITES && h.away < 0 && h.has_restores)
			restore(node);
		else if (what == 99 && h.nwrites < LONG_WRITES)
			h.away = h.away < 0 ? node : -1;
		else if (node != h.away && other != h.away && what < 94)
			(void) receive(node, other);
		else if (node != h.away && other != h.away && !h.has_restores &&
				 merge_into(node, earlier(other, below(1 + below(PAST)))->row, false))
			note_version(node);
	}
	h.away = -1;
	catch_up();
	for (int i = 1; i < h.nnodes; i++)
		check_same(nodes[0].row, nodes[i].row, "at the end");
	if (!h.is_wild && !(h.may_lose && h.was_reported))
		check_record();
	if (h.nwrites == LONG_WRITES)
		check_forgetting();
	cvg_arena_free(&row_memory);
}
