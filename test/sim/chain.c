/*
 * chain.c: what every node of branches.c does, whether office or branch.
 */
#include "chain.h"

#include "core/log/shortcut.h"

#include "core/log/progress.h"
#include "port/pg_bswap.h"

#define ARENA_BYTES	((size_t) 256 * 1024 * 1024)
#define UNIT		1

int			now;
int			nids;
int			node_of_id[MAX_IDS];
const CvgDescriptor *descriptors[NTABLES];

static char ids[MAX_IDS][8];
static uint8 *arena;
static size_t arena_used;

void
begin_history(void)
{
	static CvgColumn columns[] = {{.keypos = 1}, {.keypos = 2}, {.unit = UNIT}};
	static const CvgDescriptor desc = {.on_delete = POLICY,.merges = true,.ncolumns = 3,
	.columns = columns,.nkeys = 2,.keycols = {0, 1}};
	static CvgDescriptor tables[NTABLES];

	if (arena == NULL)
		arena = palloc(ARENA_BYTES);
	for (int i = 0; i < NTABLES; i++)
	{
		tables[i] = desc;
		tables[i].number = i + 1;
		descriptors[i] = &tables[i];
	}
	arena_used = now = nids = 0;
}

CvgSlice
node_name(int node)
{
	return cvg_slice(&"opabc"[node], 1);
}

int
new_id(int node)
{
	snprintf(ids[nids], sizeof(ids[nids]), nids < NNODES ? "%c" : "%c~%d", node_name(node).data[0],
			 nids);
	node_of_id[nids] = node;
	return nids++;
}

CvgSlice
id_name(int id)
{
	return cvg_slice_cstring(ids[id]);
}

CvgSlice
keep(CvgBuf *buf)
{
	CvgSlice	copy = cvg_slice(arena + arena_used, buf->len);

	if (arena_used + buf->len > ARENA_BYTES)
		abort();
	memcpy(arena + arena_used, buf->data, buf->len);
	arena_used += buf->len;
	cvg_buf_free(buf);
	return copy;
}

/* ---- clocks and keys ---- */

CvgSlice
encode_clock(const Clock *clock)
{
	CvgClockEntry entries[MAX_IDS];
	CvgBuf		out = cvg_new_buf();
	int			n = 0;

	for (int i = 0; i < nids; i++)
	{
		if (clock->of[i] > 0)
			entries[n++] = (CvgClockEntry) {id_name(i), clock->of[i]};
	}
	(void) cvg_vclock_from_entries(entries, n, &out);
	return keep(&out);
}

static int
id_named(CvgSlice name)
{
	int			id = 0;

	while (!cvg_slice_eq(id_name(id), name))
		id++;
	return id;
}

static Clock
decode_clock(CvgSlice bytes)
{
	Clock		clock = {0};

	cvg_vclock_foreach(entry, bytes)
		clock.of[id_named(entry.id)] = (int16) entry.value;
	return clock;
}

bool
covers(const Clock *a, const Clock *b)
{
	for (int i = 0; i < nids; i++)
	{
		if (a->of[i] < b->of[i])
			return false;
	}
	return true;
}

void
join_clock(Clock *to, const Clock *from)
{
	for (int i = 0; i < nids; i++)
		to->of[i] = Max(to->of[i], from->of[i]);
}

Clock
clock_of_row(const Row *row)
{
	CvgBuf		out = cvg_new_buf();
	Clock		clock;

	if (row->state.len > 0)
		cvg_rowstate_clock(row->state, &out);
	clock = decode_clock(cvg_buf_slice(&out));
	cvg_buf_free(&out);
	return clock;
}

bool
is_alive(const Row *row)
{
	return row->state.len > 0 && cvg_rowstate_alive(row->state, POLICY);
}

/* The id comes first.  Shops count from -1, and their column has another width in each table. */
/* The labels of the sales, in the order of their keys.  The values are 7, "a b" and "NULL". */
static const char *const labels[NSHOPS * ROWS_PER_SHOP] = {
	"{7}", "{7,\"a b\"}", "{\"a b\"}", "{NULL}", "{\"NULL\"}", "{}"
};

CvgSlice
encode_key(int key)
{
	uint8		id = key % ROWS_PER_SHOP;
	uint64		shop = pg_hton64((uint64) (int64) (SHOP_OF(key) - 1));
	size_t		width = 2 << (history_seed + TABLE_OF(key)) % 3;
	CvgBuf		out = cvg_new_buf();

	cvg_put_value(&out, CVG_VALUE_BINARY, &id, 1);
	if (HAS_LABELS(TABLE_OF(key)))
	{
		CvgSlice	label = cvg_slice_cstring(labels[key - KEY(SALE, 0, 0)]);

		cvg_put_value(&out, CVG_VALUE_BINARY, label.data, label.len);
	}
	else
		cvg_put_value(&out, CVG_VALUE_BINARY, (uint8 *) (&shop + 1) - width, width);
	return keep(&out);
}

int
decode_key(const CvgChange *change)
{
	CvgSlice	shop = change->keys[1].bytes;

	for (int i = 0; HAS_LABELS(change->descriptor) && i < lengthof(labels); i++)
	{
		if (cvg_slice_eq(shop, cvg_slice_cstring(labels[i])))
			return KEY(SALE, 0, 0) + i;
	}
	return KEY(change->descriptor, (int8) shop.data[shop.len - 1] + 1,
			   change->keys[0].bytes.data[0]);
}

/* ---- writing ---- */

/* Append a change.  An insert has the whole counter, and the others only the writer's part. */
static void
put_change(int key, CvgOp op, const Row *row, CvgStamp previous, CvgBuf *changes)
{
	size_t		start = cvg_change_start(changes, op, TABLE_OF(key), row->state);
	CvgSlice	bytes = encode_key(key);
	Row			sent = {.counter = op == CVG_OP_INSERT ? row->counter : (Clock) {{0}},
	.setting = row->setting};

	cvg_put_bytes(changes, bytes.data, bytes.len);
	if (op != CVG_OP_INSERT)
		cvg_change_back(changes, now, previous);
	cvg_change_columns(changes, op != CVG_OP_DELETE);
	if (op != CVG_OP_DELETE)
	{
		cvg_put_varint(changes, 2);
		cvg_put_value(changes, CVG_VALUE_BINARY, &sent, sizeof(sent));
	}
	cvg_change_finish(changes, start);
}

void
write_row(Node *node, int key, CvgOp op, int setting, CvgBuf *changes)
{
	static const uint32 unit = UNIT;
	Row		   *row = &node->rows[key];
	CvgLocalWrite write = {op, op == CVG_OP_DELETE || (op == CVG_OP_INSERT && row->state.len > 0),
	&unit, op == CVG_OP_UPDATE};
	CvgStamp	previous = clock_of_row(row).of[node->id];
	CvgBuf		out;

	if (op == 0)
	{
		put_change(key, CVG_OP_INSERT, row, 0, changes);
		return;
	}
	out = cvg_new_buf();
	if (cvg_rowstate_write_at(&write, row->state, id_name(node->id), ++now, &out) != CVG_OK)
		abort();
	row->state = keep(&out);
	row->counter.of[node->id] = (int16) now;
	row->setting = setting;
	row->is_discarded = false;
	put_change(key, op, row, previous, changes);
}

void
discard_row(Node *node, int key, CvgBuf *changes)
{
	node->rows[key].is_discarded = true;
	now++;
	put_change(key, CVG_OP_DELETE, &node->rows[key], 0, changes);
}

void
keep_row(Node *office, int key, CvgBuf *changes)
{
	Row		   *row = &office->rows[key];
	CvgBuf		out = cvg_new_buf();

	if (cvg_gate_keep(row->state, id_name(office->id), ++now, &out) != CVG_OK)
		abort();
	row->state = keep(&out);
	row->counter.of[office->id] = (int16) now;
	row->is_discarded = false;
	put_change(key, CVG_OP_INSERT, row, 0, changes);
}

Entry
make_entry(int origin, int prev, const Clock *deps, const Clock *stable, CvgBuf *changes)
{
	static const uint64 hashes[NTABLES];
	Entry		entry = {{id_name(origin), now + 1, prev, now + 1}, origin};
	CvgBody		body = {.deps = encode_clock(deps),.stable = encode_clock(stable),
	.ndescriptors = NTABLES,.changes = keep(changes)};
	CvgBuf		out = cvg_new_buf();

	for (size_t at = 0; at < body.changes.len; body.nchanges++)
		at += cvg_change_size(cvg_slice(body.changes.data + at, body.changes.len - at));
	cvg_body_encode(&body, hashes, &out);
	cvg_body_seal(&out, &entry.header);
	entry.sealed = keep(&out);
	now++;
	return entry;
}

static void
add_to_log(Node *node, const Entry *entry)
{
	if (node->nlog == MAX_LOG)
		fail("replication does not come to rest");
	else
		node->log[node->nlog++] = *entry;
	node->progress.of[entry->origin] = (int16) entry->header.seq;
}

void
commit(Node *node, CvgBuf *changes)
{
	Entry		entry = make_entry(node->id, node->progress.of[node->id], &node->progress,
								   &node->stable, changes);

	node->stable_logged = node->stable;
	add_to_log(node, &entry);
}

/* ---- applying ---- */

CvgBody
body_of(const Entry *entry)
{
	CvgBody		body = {0};

	if (cvg_sealed_body_decode(&entry->header, entry->sealed, &body, NULL) != CVG_OK)
	{
		fail("an entry cannot be read");
		return (CvgBody) {0};
	}
	return body;
}

bool
next_change(CvgReader *reader, CvgChange *change)
{
	if (cvg_reader_at_end(reader))
		return false;
	if (cvg_change_decode(reader, descriptors, NTABLES, change, NULL) == CVG_OK)
		return true;
	fail("a change cannot be read");
	return false;
}

void
merge_row(Node *node, int key, const Row *row)
{
	Row		   *here = &node->rows[key];
	CvgSlice	before = here->state;
	CvgBuf		out;

	if (row->state.len == 0)
		return;
	if (before.len == 0)
		*here = (Row) {row->state, row->counter, row->setting, below(8) == 0};
	else
	{
		if (cvg_dots_cmp(cvg_rowstate_last_dot(row->state), cvg_rowstate_last_dot(before)) > 0)
			here->setting = row->setting;
		out = cvg_new_buf();
		(void) cvg_rowstate_merge(before, row->state, &out);
		here->state = keep(&out);
		join_clock(&here->counter, &row->counter);
		here->is_discarded &= cvg_slice_eq(before, here->state);
	}
	if (TABLE_OF(key) >= NDATA_TABLES && !cvg_slice_eq(before, here->state))
		terms_changed(node, key);
}

/* Remove a row if it is a tombstone that a stable clock covers. */
static void
forget_row(Row *row, const Clock *stable)
{
	Clock		clock;

	if (row->state.len == 0 || is_alive(row))
		return;
	clock = clock_of_row(row);
	if (covers(stable, &clock))
		*row = (Row) {0};
}

void
forget(Node *node, const Clock *stable)
{
	if (covers(&node->stable, stable))
		return;
	join_clock(&node->stable, stable);
	for (int key = 0; key < NKEYS; key++)
		forget_row(&node->rows[key], &node->stable);
}

static int64
progress_of(CvgSlice origin, void *arg)
{
	return ((const Node *) arg)->progress.of[id_named(origin)];
}

static int64
last_own(void *arg)
{
	return PG_INT64_MAX;
}

bool
is_next(const Node *node, const Entry *entry)
{
	CvgAdmission admission = {.self = id_name(node->id),.now = now,.progress = progress_of,
	.last_own = last_own,.arg = unconstify(Node *, node)};

	return entry->header.prev_seq == node->progress.of[entry->origin] &&
		cvg_admission_look(&admission, &entry->header, body_of(entry).deps, NULL) == CVG_ADMIT;
}

/* Apply one change.  If its base is neither here nor at the peer, the row is left as it is. */
static void
apply_change(Node *node, int origin, const CvgChange *change, FetchFn fetch)
{
	int			key = decode_key(change);
	Row		   *here = &node->rows[key];
	Row			row = {0};
	Row			fetched;
	Clock		stable;

	if (change->ncolumns > 0)
		memcpy(&row, change->values[0].bytes.data, sizeof(row));
	row.state = change->state;

	/* a bare tombstone has no counts, but all that its delete has seen are void anyway */
	if (change->op == CVG_OP_INSERT && change->ncolumns == 0)
		row.counter = clock_of_row(&row);
	if (change->op == CVG_OP_DELETE && is_alive(&row))
	{
		Clock		seen = clock_of_row(&row);
		Clock		ours = clock_of_row(here);

		here->is_discarded |= is_alive(here) && covers(&seen, &ours);
		return;
	}
	if (change->op != CVG_OP_INSERT)
	{
		row.counter.of[origin] = (int16) cvg_rowstate_latest(row.state, id_name(origin));
		if (here->state.len == 0 ||
			!cvg_rowstate_has_base(here->state, row.state, id_name(origin), change->back))
		{
			if (!fetch(node, key, &fetched, &stable))
				return;
			forget_row(here, &stable);
			row = fetched;
		}
	}
	if (here->state.len == 0)
		forget_row(&row, &node->stable);
	merge_row(node, key, &row);
}

void
apply(Node *node, const Entry *entry, FetchFn fetch)
{
	static CvgChange change;
	CvgBody		body = body_of(entry);
	CvgReader	reader = cvg_reader(body.changes);
	Clock		stable = decode_clock(body.stable);
	Clock		floor = {0};

	forget(node, &stable);
	while (next_change(&reader, &change))
		apply_change(node, entry->origin, &change, fetch);
	add_to_log(node, entry);

	/* a restored branch gets its own entries back stripped, and must not pass those on */
	floor.of[entry->origin] = (int16) entry->header.seq;
	if (IS_BRANCH(node))
		cut_log(node, &floor);
}

void
cut_log(Node *node, const Clock *floor)
{
	int			n = 0;

	join_clock(&node->floor, floor);
	for (int i = 0; i < node->nlog; i++)
	{
		if (node->log[i].header.seq > node->floor.of[node->log[i].origin])
			node->log[n++] = node->log[i];
	}
	node->nlog = n;
}

void
resync(Node *node, const Node *peer)
{
	Clock		floor = {0};

	forget(node, &peer->stable);
	for (int key = NKEYS - 1; key >= 0; key--)
	{
		Clock		ours = clock_of_row(&node->rows[key]);
		Clock		theirs = clock_of_row(&peer->rows[key]);

		/* the census: the peer has forgotten the delete of this row */
		if (peer->rows[key].state.len == 0 && covers(&peer->stable, &ours))
			node->rows[key] = (Row) {0};
		if (!covers(&node->progress, &theirs))
			merge_row(node, key, &peer->rows[key]);
	}
	for (int i = 0; i < nids; i++)
		floor.of[i] = peer->progress.of[i] > node->progress.of[i] ? peer->progress.of[i] : 0;
	cut_log(node, &floor);
	join_clock(&node->progress, &peer->progress);
}

/* ---- shortcuts ---- */

/* Admit all that can be, except the entry "held".  Return the progress that results. */
static Clock
admit_all(const Node *branch, const Entry *sent, const Entry *originals, int n, int held)
{
	static Node node;
	bool		moves = true;

	node.id = branch->id;
	node.progress = branch->progress;
	while (moves)
	{
		moves = false;
		for (int i = 0; i < n; i++)
		{
			if (i == held || !is_next(&node, &sent[i]))
				continue;
			if (!is_next(&node, &originals[i]))
				fail("a branch applies an entry before its causes");
			node.progress.of[sent[i].origin] = (int16) sent[i].header.seq;
			moves = true;
		}
	}
	return node.progress;
}

/* One entry is sent too early, and in a second try one cannot be applied. */
void
check_shortcuts(const Node *branch, const Entry *entries, int n)
{
	static CvgShortcut shortcut;
	static Entry originals[MAX_LOG];
	static Entry sent[MAX_LOG];
	int			early = now / 4 % Max(n, 1);
	Clock		expected;
	Clock		reached;

	memcpy(originals, entries, sizeof(Entry) * n);
	for (; early > 0 && originals[early - 1].origin != originals[early].origin; early--)
	{
		Entry		overtaken = originals[early - 1];

		originals[early - 1] = originals[early];
		originals[early] = overtaken;
	}
	cvg_shortcut_begin(&shortcut, id_name(branch->id), encode_clock(&branch->progress));
	for (int i = 0; i < n; i++)
	{
		CvgBody		body = body_of(&originals[i]);
		CvgBuf		out = cvg_new_buf();

		/* a real entry seldom has the stable clock */
		body.stable.len = 0;
		sent[i] = originals[i];
		if (cvg_shortcut_take(&shortcut, &sent[i].header, body, &out))
			sent[i].sealed = keep(&out);
		else
			cvg_buf_free(&out);
	}
	expected = admit_all(branch, originals, originals, n, -1);
	reached = admit_all(branch, sent, originals, n, -1);
	if (!covers(&reached, &expected))
		fail("entries wait for each other at a branch");
	(void) admit_all(branch, sent, originals, n, now / 8 % Max(n, 1));
}
