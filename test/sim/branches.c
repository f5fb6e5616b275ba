/*
 * branches.c: one or two offices, and three branches that hold and write only some rows.
 *
 * Links break, logs are cut, terms change, processes crash, and branches send forgeries.  The seed
 * also says how bad a history gets; see Weather.  Stripping, the gate and the fate of rows are the
 * code of core/log/subset.c, stripper.c and core/copy/hand_in.c.  The judge has its own idea of the
 * terms, and a plain record of all writes.  In some histories, offices fail over to synchronous
 * standbys.  In others, orders name branches, which may then hand in all that they read, once.
 */
#include "chain.h"

#include "core/copy/hand_in.h"
#include "port/pg_bswap.h"

#define STEPS		200
#define MAX_WRITES	1024
#define FORGED		(-1)		/* the setting of a forged row */

/* Each kind of history adds to the one before.  In the first two, no branch may need a person. */
typedef enum Weather
{
	CALM, SHOPS_RESTORED, RIGHTS_END, OFFICES_RESTORED, NWEATHERS
} Weather;

enum
{
	HIDDEN, READ_ALL, WRITE_ALL, READ_OWN, WRITE_OWN, SHARED_OWN, NO_DELETES,
	WITH_READER, SHARED_WITH_READER, NULLS_READ, NULLS_WRITTEN, NULLS_OWN
};

static const CvgRule accesses[] = {
	[HIDDEN] = {CVG_REACH_NONE},
	[READ_ALL] = {CVG_REACH_ALL},
	[WRITE_ALL] = {CVG_REACH_ALL, CVG_REACH_ALL, true},
	[READ_OWN] = {CVG_REACH_OWN},
	[WRITE_OWN] = {CVG_REACH_OWN, CVG_REACH_OWN, true},
	[SHARED_OWN] = {CVG_REACH_ALL, CVG_REACH_OWN, true},
	[NO_DELETES] = {CVG_REACH_ALL, CVG_REACH_ALL, false},
	[WITH_READER] = {CVG_REACH_OWN, CVG_REACH_OWN, true,.has_reader = true},
	[SHARED_WITH_READER] = {CVG_REACH_ALL, CVG_REACH_OWN, true,.has_reader = true},
	[NULLS_READ] = {CVG_REACH_OWN, CVG_REACH_OWN, true,.nulls = CVG_NULLS_READ,.has_reader = true},
	[NULLS_WRITTEN] = {CVG_REACH_OWN, CVG_REACH_OWN, true,.nulls = CVG_NULLS_WRITE},
	[NULLS_OWN] = {CVG_REACH_OWN, CVG_REACH_OWN, true,.nulls = CVG_NULLS_OWN},
};

/* What a crash takes from a node. */
typedef struct Memory
{
	int			office;			/* to which a branch is linked */
	Entry		in_flight[MAX_LOG];
	int			nin_flight;
	bool		has_copy;
	bool		copy_is_whole;	/* for a reinitialization, and not for marked tables */
	int			copy_at;
	Node		copy;
	int			reported_at[NNODES];
	Clock		reports[NNODES];
} Memory;

typedef struct Write
{
	int			key;
	int			id;
	int			stamp;
	CvgStamp	birth;			/* of the row that it has written */
	bool		deletes;
	bool		is_owed;		/* it has to survive */
	bool		is_replaced;	/* by its own transaction, so its version never committed */
	Clock		seen;			/* its node's progress */
} Write;

static struct
{
	Weather		weather;
	int			noffices;
	int			busy;
	bool		office_was_lost;
	bool		has_standbys;
	bool		has_repairs;
	bool		has_names;
	Node		standbys[NOFFICES];
	int			certain[NOFFICES];	/* up to this seq, a standby keeps the numbers of the entries */
	Node		nodes[NNODES];
	Node		backups[NNODES];
	Memory		memories[NNODES];
	Write		writes[MAX_WRITES];
	int			nwrites;
	bool		was_deleted[NKEYS];
	const Node *peer;			/* from which rows are fetched */
}			w;

#define foreach_office(n)	for (Node *n = w.nodes; n < w.nodes + w.noffices; n++)
#define foreach_branch(n)	for (Node *n = w.nodes + NOFFICES; n < w.nodes + NNODES; n++)

static bool
exists(int number)
{
	return number < w.noffices || number >= NOFFICES;
}

/* ---- terms ---- */

static int
setting_of(const Node *node, int table, int shop, int otherwise)
{
	const Row  *row = &node->rows[KEY(table, shop, 0)];

	return row->state.len > 0 ? row->setting : otherwise;
}

static int
owns_of(const Node *node, int branch)
{
	return setting_of(node, OWNS, branch - NOFFICES, 1 << (branch - NOFFICES));
}

static int
access_of(const Node *node, int table)
{
	static const int first[NDATA_TABLES] = {READ_ALL, NO_DELETES, WRITE_OWN};

	return table >= NDATA_TABLES ? READ_ALL :
		setting_of(node, ACCESS, table, HAS_LABELS(table) ? WITH_READER : first[table]);
}

/* Return the rule of a branch for a table, by the terms that a node has. */
static CvgRule
rule_of(const Node *node, int branch, int table)
{
	static uint64 numbers[NSHOPS];
	static const char *const elements[NSHOPS] = {"7", "\"a b\"", "\"NULL\""};
	static CvgSlice values[2][1 << NSHOPS][NSHOPS];
	int			owns = owns_of(node, branch);
	CvgRule		rule = accesses[access_of(node, table)];

	rule.keypos = 2;
	rule.type = HAS_LABELS(table) ? CVG_SPLIT_LABEL : CVG_SPLIT_INTEGER;
	rule.owned.values = values[HAS_LABELS(table)][owns];
	for (int shop = 0; shop < NSHOPS; shop++)
	{
		numbers[shop] = pg_hton64((uint64) (int64) (shop - 1));
		if (owns & 1 << shop)
			rule.owned.values[rule.owned.n++] = HAS_LABELS(table) ?
				cvg_slice_cstring(elements[shop]) : cvg_slice(&numbers[shop], sizeof(uint64));
	}
	rule.owned.n = cvg_slices_sort(rule.owned.values, rule.owned.n);
	return rule;
}

/* The judge's own answer: does a right to own rows cover one, for a branch with these values? */
static bool
is_own(const CvgRule *access, int owns, int key, bool writes)
{
	bool		is_owner = (owns & 1 << SHOP_OF(key)) != 0;

	if (!HAS_LABELS(TABLE_OF(key)) || key % ROWS_PER_SHOP == 0)
		return is_owner;
	if (key == NULL_KEY)
		return access->nulls == CVG_NULLS_WRITE || (access->nulls == CVG_NULLS_READ && !writes);
	if (key == OFFICE_KEY)
		return false;
	return writes ? is_owner && access->has_reader : is_owner || (access->has_reader && owns & 2);
}

/* The judge's own answer: may a branch read a row (op 0), or change it? */
static bool
may(const Node *node, int branch, int key, CvgOp op)
{
	const CvgRule *access = &accesses[access_of(node, TABLE_OF(key))];
	CvgReach	reach = op == 0 ? access->read : access->write;

	return (op != CVG_OP_DELETE || access->deletes) &&
		(reach == CVG_REACH_ALL ||
		 (reach == CVG_REACH_OWN && is_own(access, owns_of(node, branch), key, op != 0)));
}

/* Has a branch an order that names it, and that it is not known to have followed? */
static bool
is_named(const Node *node, int branch)
{
	int			order = setting_of(node, ORDER, branch - NOFFICES, 0);

	return node->rows[NAMED_KEY(branch)].setting == order &&
		node->rows[FOLLOWED_KEY(branch)].setting < order;
}

/* Return the rule for a branch's changes.  The terms are never handed in. */
static CvgRule
rule_for_changes(const Node *node, int branch, int table, bool is_trusted)
{
	CvgRule		rule = rule_of(node, branch, table);

	return is_trusted && table < NDATA_TABLES ? cvg_rule_trusting(rule) : rule;
}

/* The judge's own answer: may a branch hand in this change of a row? */
static bool
may_hand_in(const Node *node, int branch, int key, CvgOp op)
{
	return may(node, branch, key, is_named(node, branch) && TABLE_OF(key) < NDATA_TABLES ? 0 : op);
}

void
terms_changed(Node *node, int key)
{
	int			table = TABLE_OF(key) == ACCESS ? SHOP_OF(key) : SALE;

	if (!IS_BRANCH(node) || TABLE_OF(key) == ORDER ||
		(TABLE_OF(key) == OWNS && key != KEY(OWNS, node->number - NOFFICES, 0)))
		return;
	node->marked_at[table] = ++now;
	node->before_mark = node->progress;
}

/* ---- the judge's record ---- */

/* A write to these rows (key -1: all) stays owed only if some node still has it. */
static void
excuse_lost(int key)
{
	for (Write *x = w.writes; x < w.writes + w.nwrites; x++)
	{
		bool		is_somewhere = key >= 0 && x->key != key;

		for (Node *n = w.nodes; n < w.nodes + NNODES && x->is_owed && !is_somewhere; n++)
			is_somewhere = clock_of_row(&n->rows[x->key]).of[x->id] >= x->stamp ||
				(!IS_BRANCH(n) && n->progress.of[x->id] >= x->stamp);
		x->is_owed &= is_somewhere;
	}
}

/* Fail if an office has a forged row, or one whose delete it has applied. */
static void
check_office(const Node *office)
{
	for (int key = 0; key < NKEYS; key++)
	{
		if (office->rows[key].setting == FORGED)
			fail("an office has applied a forbidden change");
	}
	for (Write *x = w.writes; x < w.writes + w.nwrites && w.weather < RIGHTS_END; x++)
	{
		const Row  *row = &office->rows[x->key];

		if (x->deletes && office->progress.of[x->id] >= x->stamp && is_alive(row) &&
			cvg_rowstate_birth(row->state).stamp == x->birth)
			fail("a deleted row returns");
	}
}

/* ---- offices ---- */

static bool
fetch_from_office(const Node *asker, int key, Row *row, Clock *stable)
{
	CvgRule		rule = IS_BRANCH(asker) ? rule_of(w.peer, asker->number, TABLE_OF(key)) :
		accesses[READ_ALL];

	*row = w.peer->rows[key];
	*stable = w.peer->stable;
	if (row->state.len == 0 || !cvg_rule_reads(&rule, encode_key(key)))
		return false;
	if (IS_BRANCH(asker) && !may(w.peer, asker->number, key, 0))
		fail("a branch fetches a row outside its subset");
	return true;
}

static void
pull_from_office(Node *node, const Node *peer, int most)
{
	Memory	   *ours = &w.memories[node->number];
	const Memory *theirs = &w.memories[peer->number];

	w.peer = peer;
	if (!covers(&node->progress, &peer->floor))
		resync(node, peer);
	for (int i = 0; i < peer->nlog && most > 0; i++)
	{
		if (!is_next(node, &peer->log[i]))
			continue;
		apply(node, &peer->log[i], fetch_from_office);
		most--;
	}
	for (int m = 0; m < NNODES; m++)
	{
		if (m != peer->number && theirs->reported_at[m] <= ours->reported_at[m])
			continue;
		ours->reports[m] = m == peer->number ? peer->progress : theirs->reports[m];
		ours->reported_at[m] = m == peer->number ? ++now : theirs->reported_at[m];
	}
	check_office(node);
}

/* Advance an office's stable clock, by the reports of all members whose own writes are here. */
static void
advance_stable(Node *office)
{
	const Memory *memory = &w.memories[office->number];
	Clock		stable = office->progress;

	for (int m = 0; m < NNODES; m++)
	{
		if (m == office->number || !exists(m))
			continue;
		for (int i = 0; i < nids; i++)
		{
			if (node_of_id[i] == m && memory->reports[m].of[i] > office->progress.of[i])
				return;
			stable.of[i] = Min(stable.of[i], memory->reports[m].of[i]);
		}
	}
	forget(office, &stable);
}

static void
log_stable(Node *office)
{
	CvgBuf		nothing;

	if (covers(&office->stable_logged, &office->stable))
		return;
	nothing = cvg_new_buf();
	commit(office, &nothing);
}

/* Record an office's entries as certain, and wait until its standby has all. */
static void
await_standby(const Node *office)
{
	if (!w.has_standbys)
		return;
	w.certain[office->number] = office->progress.of[office->id];
	w.standbys[office->number] = *office;
}

static void
set_row(Node *office, int key, int setting)
{
	CvgBuf		changes = cvg_new_buf();

	write_row(office, key, CVG_OP_INSERT, setting, &changes);
	commit(office, &changes);
}

/* ---- up ---- */

static bool
fetch_from_branch(const Node *office, int key, Row *row, Clock *stable)
{
	CvgRule		rule = rule_of(office, w.peer->number, TABLE_OF(key));

	*row = w.peer->rows[key];
	*stable = office->stable;
	return row->state.len > 0 &&
		cvg_gate_test(&rule, CVG_OP_UPDATE, encode_key(key), row->state, POLICY) == CVG_NO_OFFENCE;
}

/* Put a branch's entry to the gate, and apply it whole or not at all. */
static void
gate(Node *office, const Node *branch, const Entry *entry)
{
	static CvgChange change;
	CvgBody		body;
	CvgReader	reader;
	int			discarded = -1;
	bool		is_trusted = entry->header.prev_seq == 0 && is_named(office, branch->number);

	if (!is_next(office, entry))
		return;
	body = body_of(entry);
	if (!cvg_gate_is_author(node_name(branch->number), entry->header.origin, &body) ||
		!cvg_gate_is_open(&body, encode_clock(&office->stable), id_name(office->id),
						  office->progress.of[office->id]))
		return;
	reader = cvg_reader(body.changes);
	for (size_t at = 0; next_change(&reader, &change); at = reader.pos)
	{
		CvgRule		rule = rule_for_changes(office, branch->number, change.descriptor, is_trusted);
		CvgSlice	bytes = cvg_slice(body.changes.data + at, reader.pos - at);
		CvgOffence	offence = cvg_gate_test_change(&rule, bytes, POLICY);

		if (offence == CVG_OFFENCE_DISCARD)
			discarded = decode_key(&change);
		else if (offence != CVG_NO_OFFENCE)
			return;
	}
	w.peer = branch;
	apply(office, entry, fetch_from_branch);
	if (discarded >= 0 && is_alive(&office->rows[discarded]))
	{
		CvgBuf		changes = cvg_new_buf();

		keep_row(office, discarded, &changes);
		commit(office, &changes);
	}
	check_office(office);
}

/* What was on its way from another office is dropped. */
static void
link_to(Node *branch, const Node *office)
{
	Memory	   *memory = &w.memories[branch->number];

	if (memory->office != office->number)
		memory->nin_flight = memory->has_copy = 0;
	memory->office = office->number;
}

static void
upload(Node *branch, Node *office, int most)
{
	Memory	   *memory = &w.memories[office->number];

	link_to(branch, office);
	if (branch->is_handing_in)
		return;
	for (int i = 0; i < branch->nlog && most > 0; i++)
	{
		const Entry *entry = &branch->log[i];

		if (node_of_id[entry->origin] != branch->number ||
			entry->header.seq <= office->progress.of[entry->origin])
			continue;
		gate(office, branch, entry);
		most--;
	}
	if (is_named(office, branch->number) &&
		branch->reinitialized == office->rows[NAMED_KEY(branch->number)].setting &&
		office->progress.of[branch->id] >= branch->progress.of[branch->id])
		set_row(office, FOLLOWED_KEY(branch->number), branch->reinitialized);
	memory->reports[branch->number] = branch->progress;
	memory->reported_at[branch->number] = ++now;
	await_standby(office);
	join_clock(&branch->acknowledged, &office->progress);
}

/*
 * A branch sends an entry that it must not, under a new replica id.  If it is named, and may hand
 * that row in, it sends it as a later entry instead.
 */
static void
forge(Node *office, const Node *branch)
{
	static Node forger;
	int			how = below(5);
	int			key = below(NKEYS / ROWS_PER_SHOP) * ROWS_PER_SHOP;
	Clock		none = {0};
	Clock		deps = {0};
	CvgBuf		changes = cvg_new_buf();
	Entry		entry;
	int			prev = 0;

	if (HAS_LABELS(SALE) && below(2))
		key = KEY(SALE, below(NSHOPS), 1);
	forger.id = new_id(how == 0 ? (branch->number + 1) % NNODES : branch->number);
	forger.rows[key] = office->rows[key];
	if (how == 0 || (how == 1 && !may(office, branch->number, key, CVG_OP_INSERT)))
		write_row(&forger, key, is_alive(&forger.rows[key]) ? CVG_OP_UPDATE : CVG_OP_INSERT, FORGED,
				  &changes);
	if (how == 2 && is_alive(&forger.rows[key]) && !may(office, branch->number, key, CVG_OP_DELETE))
	{
		/* a delete in the guise of an insert */
		write_row(&forger, key, CVG_OP_DELETE, FORGED, &changes);
		cvg_buf_reset(&changes);
		write_row(&forger, key, 0, 0, &changes);
	}
	if (how != 0 && changes.len > 0 && may_hand_in(office, branch->number, key, CVG_OP_DELETE))
	{
		forger.id = branch->id;
		prev = office->progress.of[branch->id];
		if (prev == 0)
			cvg_buf_reset(&changes);
	}
	deps.of[office->id] = how == 3 ? PG_INT16_MAX : 0;
	if (changes.len == 0 && how != 3 && (how != 4 || covers(&office->stable, &office->progress)))
	{
		cvg_buf_free(&changes);
		return;
	}
	entry = make_entry(forger.id, prev, &deps, how == 4 ? &office->progress : &none, &changes);
	forger.number = branch->number;
	gate(office, &forger, &entry);
	if (office->progress.of[forger.id] != prev)
		fail("an office has taken a forged entry");
}

/* ---- down ---- */

/* Is this the change of an insert or update that its own transaction has replaced? */
static bool
never_committed(const CvgChange *change)
{
	CvgStamp	stamp = cvg_rowstate_last_dot(change->state).stamp;

	for (const Write *x = w.writes; x < w.writes + w.nwrites; x++)
	{
		if (x->stamp == stamp)
			return x->is_replaced && !x->deletes;
	}
	return false;
}

/*
 * Survey an entry's changes, or with "out" strip them.  They come in pieces, as if it were large.
 */
static void
pass_in_pieces(CvgStripper *stripper, CvgSlice changes, CvgBuf *out)
{
	for (size_t at = 0, len; at < changes.len; at += len)
	{
		len = 1 + below(below(2) ? 20 : 2000);
		len = Min(len, changes.len - at);
		if (out == NULL)
			cvg_survey_changes(stripper, cvg_slice(changes.data + at, len));
		else
			cvg_strip(stripper, cvg_slice(changes.data + at, len), out);
	}
}

/* Strip an entry for a branch. */
static Entry
strip(const Node *office, int branch, Entry entry)
{
	static CvgChange change;
	CvgRule		rules[NTABLES];
	CvgStripper stripper = {rules, descriptors, NTABLES};
	CvgBody		body = body_of(&entry);
	CvgBuf		changes = cvg_new_buf();
	CvgBuf		out = cvg_new_buf();
	bool		is_due[NKEYS] = {0};
	CvgReader	reader;

	for (int table = 0; table < NTABLES; table++)
		rules[table] = rule_of(office, branch, table);
	for (reader = cvg_reader(body.changes); next_change(&reader, &change);)
		is_due[decode_key(&change)] = may(office, branch, decode_key(&change), 0);
	pass_in_pieces(&stripper, body.changes, NULL);
	cvg_survey_changes_end(&stripper);
	pass_in_pieces(&stripper, body.changes, &changes);
	cvg_stripper_free(&stripper);
	body.nchanges = stripper.kept;
	body.changes = keep(&changes);
	for (reader = cvg_reader(body.changes); next_change(&reader, &change);)
	{
		if (!may(office, branch, decode_key(&change), 0))
			fail("a branch is sent a row outside its subset");
		if (never_committed(&change))
			fail("a branch is sent a version that never committed");
		if (change.ncolumns > 0 && !cvg_rowstate_alive(change.state, POLICY))
			fail("a branch is sent the values of a deleted row");
		is_due[decode_key(&change)] = false;
	}
	if (memchr(is_due, true, sizeof(is_due)) != NULL)
		fail("a change of the subset is stripped");
	cvg_stripped_body(&entry.header, body, descriptors, &out);
	entry.sealed = keep(&out);
	return entry;
}

/* Make a copy of an office for a branch. */
static void
take_copy(Node *office, const Node *branch, bool is_whole)
{
	Memory	   *memory = &w.memories[branch->number];

	memory->copy = *office;
	memory->copy_is_whole = is_whole;
	memory->copy_at = ++now;
	for (int key = 0; key < NKEYS; key++)
	{
		CvgRule		rule = rule_of(office, branch->number, TABLE_OF(key));

		if (!cvg_rule_reads(&rule, encode_key(key)))
			memory->copy.rows[key] = (Row) {0};
		else if (!may(office, branch->number, key, 0))
			fail("a copy has a row outside the subset");
	}
}

static bool
is_marked(const Node *branch)
{
	return branch->marked_at[PRICE] + branch->marked_at[CUSTOMER] + branch->marked_at[SALE] > 0;
}

static bool
is_ahead(const Node *branch, const Node *office)
{
	for (int i = 0; i < nids; i++)
	{
		if (node_of_id[i] != branch->number && branch->progress.of[i] > office->progress.of[i])
			return true;
	}
	return false;
}

/* The branch asks for entries, and applies some of them for now. */
static void
download(Node *branch, Node *office, int most)
{
	Memory	   *memory = &w.memories[branch->number];
	int			n;

	link_to(branch, office);
	if (memory->has_copy || branch->is_handing_in)
		return;
	await_standby(office);
	if (setting_of(office, ORDER, branch->number - NOFFICES, 0) > branch->reinitialized)
	{
		take_copy(office, branch, true);
		memory->has_copy = true;
		memory->nin_flight = 0;
		return;
	}
	if (is_ahead(branch, office))
		return;
	if (!covers(&branch->progress, &office->floor))
	{
		take_copy(office, branch, false);
		resync(branch, &memory->copy);
	}
	for (int i = 0, had = memory->nin_flight; had == 0 && i < office->nlog; i++)
	{
		if (office->log[i].header.seq > branch->progress.of[office->log[i].origin])
			memory->in_flight[memory->nin_flight++] = strip(office, branch->number, office->log[i]);
	}
	if (now % 4 == 0)
		check_shortcuts(branch, memory->in_flight, memory->nin_flight);
	n = Min(most, memory->nin_flight);
	w.peer = office;
	for (int i = 0; i < n; i++)
	{
		if (is_next(branch, &memory->in_flight[i]))
			apply(branch, &memory->in_flight[i], fetch_from_office);
	}
	memory->nin_flight -= n;
	memmove(memory->in_flight, memory->in_flight + n, sizeof(Entry) * memory->nin_flight);
	memory->has_copy = is_marked(branch) && below(4) > 0 &&
		covers(&office->progress, &branch->before_mark);
	if (memory->has_copy)
		take_copy(office, branch, false);
}

/* Replace the marked tables, but for what the branch has written since.  Progress stays. */
static void
copy_tables(Node *branch, const Node *copy)
{
	for (int key = 0; key < KEY(NDATA_TABLES, 0, 0); key++)
	{
		int			marked_at = branch->marked_at[TABLE_OF(key)];
		Clock		clock = clock_of_row(&branch->rows[key]);
		bool		stays = marked_at == 0;

		for (int i = 0; i < nids; i++)
			stays |= node_of_id[i] == branch->number && clock.of[i] > marked_at;
		if (!stays)
			branch->rows[key] = (Row) {0};
		if (marked_at != 0)
			merge_row(branch, key, &copy->rows[key]);
	}
	memset(branch->marked_at, 0, sizeof(branch->marked_at));
}

/* Take the office's rows, terms and clocks, and keep a copy of what is to be handed in. */
static void
reinitialize(Node *branch, const Node *copy)
{
	CvgHandIn	hand_in = {node_name(branch->number), encode_clock(&copy->progress),
	.is_ahead = is_ahead(branch, copy)};
	CvgBuf		changes = cvg_new_buf();

	for (int key = 0; key < NKEYS; key++)
	{
		CvgRule		rule = rule_for_changes(copy, branch->number, TABLE_OF(key),
											is_named(copy, branch->number));
		Row		   *row = &branch->rows[key];
		Clock		clock = clock_of_row(row);
		CvgDifferingRow differing = {encode_key(key), row->state, copy->rows[key].state, false,
		POLICY};
		CvgRowFate	fate = row->state.len == 0 ? CVG_FATE_REPLACED :
			cvg_row_fate(&hand_in, &rule, &differing);
		bool		may_keep = may_hand_in(copy, branch->number, key,
										   is_alive(row) ? CVG_OP_INSERT : CVG_OP_DELETE);

		if (!may_keep && clock.of[branch->id] > copy->progress.of[branch->id] &&
			fate != CVG_FATE_REFUSED && !cvg_rowstate_knows(differing.theirs, row->state))
			fail("a write vanishes without a record");
		if (fate == CVG_FATE_REPLACED && is_alive(row) && may(copy, branch->number, key, 0) &&
			!cvg_rowstate_knows(differing.theirs, row->state))
			fail("a row that the office lacks vanishes without a record");
		if (fate == CVG_FATE_HANDED_IN && differing.theirs.len == 0 &&
			covers(&copy->stable, &clock))
			fail("a row is handed in that the office has deleted and forgotten");
		if (fate == CVG_FATE_HANDED_IN)
			write_row(branch, key, 0, 0, &changes);
		else
			*row = (Row) {0};
		merge_row(branch, key, &copy->rows[key]);
		if (!may_keep)
			excuse_lost(key);
	}
	branch->to_hand_in = keep(&changes);
	branch->progress = copy->progress;
	branch->stable = copy->stable;
	branch->floor = branch->acknowledged = copy->progress;
	branch->nlog = 0;
	branch->reinitialized = setting_of(copy, ORDER, branch->number - NOFFICES, 0);
	branch->is_handing_in = true;
	memset(branch->marked_at, 0, sizeof(branch->marked_at));
}

/* Take a new replica id, under which the office gets those rows.  A crash may have come before. */
static void
hand_in(Node *branch)
{
	CvgBuf		changes = cvg_new_buf();

	branch->id = new_id(branch->number);
	cvg_put_bytes(&changes, branch->to_hand_in.data, branch->to_hand_in.len);
	commit(branch, &changes);
	branch->is_handing_in = false;
}

/* Do a branch's next step with the copy that it has got. */
static void
finish_copy(Node *branch)
{
	Memory	   *memory = &w.memories[branch->number];

	if (branch->is_handing_in)
		hand_in(branch);
	if (!memory->has_copy)
		return;
	memory->has_copy = false;

	/* the copy lacks forgotten tombstones, and later writes must tell other offices so */
	if (!memory->copy_is_whole && !covers(&branch->stable, &memory->copy.stable))
		return;
	(memory->copy_is_whole ? reinitialize : copy_tables) (branch, &memory->copy);

	/* the office was restored since, so the branch has trusted what is gone */
	if (memory->copy.id != w.nodes[memory->copy.number].id)
		excuse_lost(-1);
}

/* ---- what people do, and faults ---- */

static void
write_rows(Node *node)
{
	CvgBuf		changes = cvg_new_buf();
	int			first = w.nwrites;

	for (int n = 1 + below(3); n > 0 && !node->is_handing_in && w.nwrites < MAX_WRITES; n--)
	{
		int			key = below(2) ? below(KEY(NDATA_TABLES, 0, 0)) :
			KEY(SALE, IS_BRANCH(node) ? node->number - NOFFICES : below(NSHOPS), below(2));
		Row		   *row = &node->rows[key];
		CvgOp		op = !is_alive(row) ? CVG_OP_INSERT : below(3) ? CVG_OP_UPDATE : CVG_OP_DELETE;

		if ((IS_BRANCH(node) && !may(node, node->number, key, op)) ||
			(row->is_quarantined && is_alive(row) && below(2)))
			continue;

		/* docs/reference/limits.md: an office may be just forgetting a delete of the key */
		if (row->state.len == 0 && node->marked_at[TABLE_OF(key)] != 0 && w.was_deleted[key])
			continue;
		write_row(node, key, op, 0, &changes);
		for (Write *x = w.writes + first; x < w.writes + w.nwrites; x++)
		{
			if (x->key == key && !x->is_replaced)
				write_row(node, key, 0, 0, &changes);
			x->is_replaced |= x->key == key;
		}
		w.was_deleted[key] |= op == CVG_OP_DELETE;
		w.writes[w.nwrites++] = (Write) {key, node->id, now, cvg_rowstate_birth(row->state).stamp,
		op == CVG_OP_DELETE, true, false, node->progress};
	}
	if (changes.len > 0)
		commit(node, &changes);
	else
		cvg_buf_free(&changes);
}

/* A branch of 1.1.0 repairs a customer, although it may not delete those. */
static void
repair_customer(Node *branch)
{
	int			key = KEY(CUSTOMER, below(NSHOPS), below(ROWS_PER_SHOP));
	CvgBuf		changes;

	if (!is_alive(&branch->rows[key]))
		return;
	changes = cvg_new_buf();
	discard_row(branch, key, &changes);
	commit(branch, &changes);
}

static void
set_term(Node *office, int table, int shop, int setting)
{
	set_row(office, KEY(table, shop, 0), setting);
}

static void
give_order(Node *office, int branch)
{
	int			order = now + 1;

	if (w.has_names && below(2))
		set_row(office, NAMED_KEY(branch), order);
	set_term(office, ORDER, branch - NOFFICES, order);
}

static void
change_terms(Node *office, int branch)
{
	static const int of_customers[] = {HIDDEN, READ_ALL, WRITE_ALL, NO_DELETES};
	static const int of_sales[] = {WRITE_OWN, SHARED_OWN, HIDDEN, READ_OWN};
	static const int of_labels[] = {WITH_READER, SHARED_WITH_READER, NULLS_READ, NULLS_WRITTEN,
	NULLS_OWN, HIDDEN, READ_OWN};
	bool		may_end = w.weather >= RIGHTS_END;

	/* of two concurrent lists of values, one would lose */
	if (below(3) == 0 && (may_end || office->number == 0))
		set_term(office, OWNS, branch - NOFFICES,
				 (may_end ? 0 : owns_of(office, branch)) | 1 << below(NSHOPS));
	else if (below(2))
		set_term(office, ACCESS, SALE, HAS_LABELS(SALE) ? of_labels[below(may_end ? 7 : 3)] :
				 of_sales[below(may_end ? 4 : 2)]);
	else if (may_end && below(2))
		set_term(office, ACCESS, CUSTOMER, of_customers[below(4)]);
	else
		set_term(office, ACCESS, PRICE, below(2) ? HIDDEN : READ_ALL);
}

static void
crash(const Node *node)
{
	Memory	   *memory = &w.memories[node->number];

	memory->nin_flight = memory->has_copy = 0;
	memset(memory->reported_at, 0, sizeof(memory->reported_at));
	memset(memory->reports, 0, sizeof(memory->reports));
}

/* Restore a node, unless its backup is older than the tombstones; census.c has that case. */
static void
restore(Node *node)
{
	for (Node *n = w.nodes; n < w.nodes + NNODES; n++)
	{
		if (!covers(&w.backups[node->number].progress, &n->stable))
			return;
	}
	*node = w.backups[node->number];
	node->id = new_id(node->number);
	w.office_was_lost |= !IS_BRANCH(node);
	for (int i = 0; i < NOFFICES; i++)
		w.memories[i].reports[node->number] = node->progress;
	crash(node);
	excuse_lost(-1);
}

/* Promote an office's standby.  Its entries that are not certain move to a new replica id. */
static void
fail_over(Node *office)
{
	static CvgChange change;
	const Node *standby = &w.standbys[office->number];
	Clock		kept = standby->progress;
	int			former = standby->id;
	int			n = 0;
	CvgBuf		changes;

	/* as for a backup; only a branch has a promise that the standby is not that far behind */
	kept.of[former] = Max(w.certain[office->number], standby->floor.of[former]);
	foreach_office(other)
	{
		if (other != office && !covers(&kept, &other->stable))
			return;
	}
	*office = *standby;
	changes = cvg_new_buf();
	for (const Entry *entry = standby->log; entry < standby->log + standby->nlog; entry++)
	{
		if (entry->header.seq <= kept.of[entry->origin])
			office->log[n++] = *entry;
		else
		{
			for (CvgReader r = cvg_reader(body_of(entry).changes); next_change(&r, &change);)
				write_row(office, decode_key(&change), 0, 0, &changes);
		}
	}
	office->nlog = n;
	office->progress = kept;
	office->stable_logged = (Clock) {0};
	office->id = new_id(office->number);
	commit(office, &changes);
	w.certain[office->number] = 0;
	w.standbys[office->number] = *office;
	for (int i = 0; i < NOFFICES; i++)
		w.memories[i].reports[office->number] = kept;
	crash(office);
	excuse_lost(-1);
}

/* Cut the log of some origins.  A branch keeps its entries until an office has them. */
static void
cut_some(Node *node)
{
	Clock		floor = {0};

	for (int i = 0; i < nids; i++)
	{
		bool		is_unsent = IS_BRANCH(node) && node->acknowledged.of[i] < node->progress.of[i];

		if (below(2))
			floor.of[i] = is_unsent ? node->acknowledged.of[i] : node->progress.of[i];
	}
	cut_log(node, &floor);
}

static void
step(void)
{
	static const int amounts[] = {1, 3, 99, 99};
	Node	   *office = &w.nodes[below(w.noffices)];
	Node	   *branch = &w.nodes[NOFFICES + below(NNODES - NOFFICES)];
	Node	   *node = below(3) ? branch : &w.nodes[below(w.noffices)];
	Node	   *linked = below(2) ? &w.nodes[w.memories[branch->number].office] : office;
	int			most = amounts[below(4)];
	int			r = below(200);

	if (w.has_standbys && below(20) == 0)
		w.standbys[office->number] = *office;
	if (w.has_standbys && nids <= MAX_IDS / 2 && below(50) == 0)
		fail_over(office);
	else if (r < 4 && w.has_repairs)
		repair_customer(branch);
	else if (r < w.busy)
		write_rows(node);
	else if (r < 75)
		upload(branch, linked, most);
	else if (r < 120)
		download(branch, linked, most);
	else if (r < 138 && w.noffices > 1)
		pull_from_office(office, &w.nodes[1 - office->number], most);
	else if (r < 150)
		advance_stable(office);
	else if (r < 154)
		log_stable(office);
	else if (r < 174)
		finish_copy(branch);
	else if (r < 178)
		cut_some(node);
	else if (r < 180)
		crash(node);
	else if (r < 186)
		change_terms(office, branch->number);
	else if (r < 190)
		w.backups[node->number] = *node;
	else if (nids > MAX_IDS / 2)
		return;
	else if (r < 194)
		forge(office, branch);
	else if (r < 197 && w.weather >= RIGHTS_END)
		give_order(office, branch->number);
	else if (r >= 197 && w.weather >= SHOPS_RESTORED)
		restore(w.weather == OFFICES_RESTORED ? node : branch);
}

/* ---- the end ---- */

static bool
is_in_sync(const Node *node, const Node *office)
{
	return memcmp(&node->progress, &office->progress, sizeof(Clock)) == 0 &&
		(!IS_BRANCH(node) ||
		 (!is_marked(node) && !node->is_handing_in &&
		  setting_of(office, ORDER, node->number - NOFFICES, 0) <= node->reinitialized));
}

/* Run without faults for a while, and return whether all nodes are then in sync. */
static bool
settle(void)
{
	Node	   *last = &w.nodes[w.noffices - 1];
	bool		in_sync = false;

	for (int round = 0; round < 30 && !in_sync && !has_failed(); round++)
	{
		foreach_office(office)
		{
			log_stable(office);
			if (w.noffices > 1)
				pull_from_office(office, &w.nodes[1 - office->number], MAX_LOG);
		}
		foreach_branch(branch)
		{
			upload(branch, last, MAX_LOG);
			download(branch, last, MAX_LOG);
			finish_copy(branch);
		}
		in_sync = is_in_sync(last, w.nodes);
		foreach_branch(branch)
			in_sync &= is_in_sync(branch, w.nodes);
	}
	return in_sync;
}

/* Does a node have exactly its subset of the office's rows, each with a right counter? */
static void
check_rows(const Node *node, const Node *office)
{
	for (int key = 0; key < NKEYS; key++)
	{
		const Row  *row = &node->rows[key];
		const Row  *wanted = &office->rows[key];
		Clock		clock = clock_of_row(row);

		if (is_alive(row) != (is_alive(wanted) &&
							  (!IS_BRANCH(node) || may(office, node->number, key, 0))))
			fail("node %d %s row %d", node->number, is_alive(row) ? "has" : "lacks", key);
		if (!is_alive(row) || has_failed())
			continue;
		if (row->is_discarded)
			fail("a branch without the right has removed row %d on node %d", key, node->number);
		if (cvg_dots_cmp(cvg_rowstate_last_dot(row->state), cvg_rowstate_last_dot(wanted->state)) ||
			row->setting != wanted->setting)
			fail("node %d has another version of row %d", node->number, key);
		if (memcmp(&clock, &row->counter, sizeof(Clock)) != 0)
			fail("the counter of row %d is wrong on node %d", key, node->number);
	}
}

/* May a delete have ended the row of a write?  A reinitialization can bring back an earlier one. */
static bool
was_deleted(const Write *write)
{
	for (const Write *x = w.writes; x < w.writes + w.nwrites; x++)
	{
		if (x->key == write->key && x->deletes &&
			(x->stamp > write->seen.of[x->id] || w.weather >= RIGHTS_END))
			return true;
	}
	return false;
}

static void
check_writes(const Node *office)
{
	for (const Write *x = w.writes; x < w.writes + w.nwrites; x++)
	{
		const Row  *row = &office->rows[x->key];

		if (!x->is_owed)
			continue;
		if (x->deletes && is_alive(row) && cvg_rowstate_birth(row->state).stamp == x->birth &&
			clock_of_row(row).of[x->id] < x->stamp)
			fail("the delete of row %d at %d is lost", x->key, x->stamp);
		if (!x->deletes && row->counter.of[x->id] < x->stamp && !was_deleted(x))
			fail("the write to row %d at %d is lost", x->key, x->stamp);
	}
}

void
run_history(void)
{
	bool		in_sync;

	begin_history();
	memset(&w, 0, sizeof(w));
	w.weather = (Weather) (history_seed % NWEATHERS);
	w.noffices = 1 + history_seed / NWEATHERS % NOFFICES;
	w.busy = 16 + 12 * below(3);
	for (int i = 0; i < NNODES; i++)
		w.backups[i] = w.nodes[i] = (Node) {i, new_id(i)};
	w.has_standbys = w.weather < RIGHTS_END && history_seed / NWEATHERS / NOFFICES % 2 == 1;
	w.has_repairs = w.weather < RIGHTS_END && history_seed % 3 == 0;
	w.has_names = w.weather >= RIGHTS_END && history_seed / 16 % 2 == 1;
	memcpy(w.standbys, w.nodes, sizeof(w.standbys));
	for (int i = 0; i < STEPS && !has_failed(); i++)
		step();
	in_sync = settle();

	/* a person reinitializes the branches that are stuck, and all if an office has lost data */
	if (w.weather >= RIGHTS_END && (!in_sync || w.office_was_lost))
	{
		foreach_branch(branch)
		{
			if (w.office_was_lost || !is_in_sync(branch, w.nodes))
				give_order(w.nodes, branch->number);
		}
		in_sync = settle();
	}
	if (!in_sync)
		fail("replication stalls");
	for (int i = 0; i < NNODES; i++)
	{
		if (exists(i))
			check_rows(&w.nodes[i], w.nodes);
	}
	check_writes(w.nodes);
}
