/*
 * local.c: clients and their transactions: capture.c and xactlog.c.
 *
 * A client writes some keys in one transaction, waits now and then in the
 * middle, commits or rolls back, and does the next.  UPDATE and DELETE lock
 * the row first and draw their stamps then.  INSERT looks for a tombstone,
 * draws its stamp, waits for the key, and looks again, each in a step of its
 * own.
 */
#include "contest.h"

#include "../unit/cell.h"
#include "core/row/claims.h"
#include "core/row/arrival.h"

typedef struct Client
{
	Proc		proc;
	Txn		   *txn;
	int			nstatements;
	int			statement;
	char		kind;			/* I insert, P upsert, U update, D delete */
	int			key;
	int			columns;
	CvgSlice	state;			/* of the row to be inserted */
	int			grave_version;
	CvgSlice	grave_n;		/* counter of the tombstone that it is inserted over */
	int64		vacated;		/* the delete after which it begins a tenure, or 0 */
	CvgStamp	stamp;
	int			amount;			/* added by the insert */
	Row			fresh;			/* what is to be written */
	bool		made;			/* that */
	bool		sync;
	bool		rolls_back;
	CvgBody		body;
	int64		needs[MAX_IDS]; /* visible after the last statement */
	Course	   *course;			/* after an insert */
} Client;

enum
{
	PC_IDLE, PC_BEGIN, PC_STATEMENT, PC_LOCK, PC_BEFORE_INSERT, PC_INSERT, PC_AFTER_INSERT,
	PC_AGAIN, PC_END, PC_TAKE_SEQ, PC_TOOK_SEQ, PC_COMMIT
};

static const CvgSlice no_bytes = {NULL, 0};

/* ---- stamps and states ---- */

static CvgStamp
draw(Txn *t)
{
	if (t->first_stamp == 0)
		t->first_stamp = t->node->shm.hlc + 1;
	t->last_stamp = stamp_draw(t->node);
	return t->last_stamp;
}

static CvgStamp
draw_stamp(void *t)
{
	return draw(t);
}

static void
observe_stamp(void *t, CvgStamp seen)
{
	stamp_observe(((Txn *) t)->node, seen);
}

/* What a write does to a row's state. */
typedef struct Write
{
	char		kind;
	int			columns;
	bool		ends;			/* a delete: what it has seen is over */
	CvgSlice	undone;			/* by that, of the counter */
	int			amount;			/* counted in the state */
	bool		passive;		/* an update */
	bool		leaves;			/* a delete: the row gets another key */
} Write;

/* Units with cells, in order. */
static int
choose_cells(Txn *t, int key, CvgSlice old, const Write *what, CvgCellWrite *cells, uint8 *bytes)
{
	int			n = 0;

	if (!CELLS(key) || what->kind == 'D')
		return 0;
	if (what->kind == 'I' || (what->columns & (1 << (NCOLS - 1))))
		cells[n++] = (CvgCellWrite) {.unit = w.descs[key].columns[NCOLS].unit,.multi = true};
	if (what->amount != 0)
	{
		cells[n] = (CvgCellWrite) {.unit = COUNTED_UNIT,.count = true};
		cells[n++].amount = number_slice(own_amount(old, COUNTED_UNIT, w.ids[t->id].slice) + what->amount, bytes);
	}
	if (n == 2 && cells[0].unit > cells[1].unit)
	{
		CvgCellWrite first = cells[0];

		cells[0] = cells[1];
		cells[1] = first;
	}
	return n;
}

/* The state after a local write with a fresh stamp. */
static CvgSlice
write_state(Txn *t, int key, CvgSlice old, Write what, CvgStamp *stamp)
{
	static CvgBuf out;
	CvgStamper	stamper = {w.ids[t->id].slice, draw_stamp, observe_stamp, t};
	CvgLocalWrite write = {(CvgOp) what.kind};
	CvgCellWrite cells[2];
	uint8		bytes[8];
	uint32		units[NCOLS];

	write.units = units;
	for (int i = 0; i < NCOLS; i++)
	{
		uint32		unit = w.descs[key].columns[i + 1].unit;

		if ((what.columns & (1 << i)) != 0 && (write.nunits == 0 || units[write.nunits - 1] != unit))
			units[write.nunits++] = unit;
	}
	write.cells = cells;
	write.ncells = choose_cells(t, key, old, &what, cells, bytes);
	write.undone = what.undone;
	write.leaves = what.leaves;
	/* not all nodes may know yet that all can read it */
	write.marked = what.ends || what.passive ||
		(what.kind == 'I' && w.cfg.policy[key] == CVG_ON_DELETE_DELETE_WINS && chance(0.7));
	cvg_buf_reset(&out);
	if (cvg_rowstate_write(&write, old, &stamper, &out) != CVG_OK)
		fail(key, "%s: a local write is refused", t->node->name);
	*stamp = t->last_stamp;
	return sim_keep(cvg_buf_slice(&out));
}

/* ---- counters ---- */

/* What a counter comes to when something is added; anew: the row was deleted. */
static CvgSlice
add_to_counter(Txn *t, CvgSlice n, bool anew, int amount)
{
	CvgBuf		start;
	CvgBuf		out;
	CvgSlice	result;

	cvg_buf_init(&start);
	cvg_buf_init(&out);
	if (n.len == 0 || (anew && MUTANT(M_COUNTER_ANEW)))
		cvg_crdt_bottom(&cvg_pncounter_ops, &start);
	else if (!anew)
		cvg_put_bytes(&start, n.data, n.len);
	else if (cvg_crdt_reset(n, &start) != CVG_OK)
		fail(-1, "%s: a counter cannot be reset", t->node->name);
	if (n.len > 0)
		stamp_observe(t->node, cvg_crdt_latest(n));
	if (cvg_counter_add(cvg_buf_slice(&start), w.ids[t->id].slice, draw(t), amount, &out) != CVG_OK)
		fail(-1, "%s: nothing can be added to a counter", t->node->name);
	result = sim_keep(cvg_buf_slice(&out));
	cvg_buf_free(&start);
	cvg_buf_free(&out);
	return result;
}

/* What takes back all that is in a counter now. */
static CvgSlice
undo_counter(CvgSlice n)
{
	CvgBuf		start;
	CvgBuf		out;
	CvgSlice	result;

	if (n.len == 0)
		return no_bytes;
	cvg_buf_init(&start);
	cvg_buf_init(&out);
	if (cvg_crdt_reset(n, &start) != CVG_OK || cvg_crdt_delta(n, cvg_buf_slice(&start), &out) != CVG_OK)
		fail(-1, "a counter cannot be undone");
	result = sim_keep(cvg_buf_slice(&out));
	cvg_buf_free(&start);
	cvg_buf_free(&out);
	return result;
}

/* ---- changes ---- */

void
put_int(CvgBuf *out, int value)
{
	uint8		bytes[4] = {value >> 24, value >> 16, value >> 8, value};

	cvg_put_value(out, CVG_VALUE_BINARY, bytes, 4);
}

/* The whole value, or what was added to it. */
static void
put_counter(CvgBuf *out, char kind, const Row *old, const Row *row)
{
	CvgBuf		delta;

	cvg_put_varint(out, NCOLS + 1);
	if (kind == 'I' || old->n.len == 0)
	{
		cvg_put_value(out, CVG_VALUE_BINARY, row->n.data, row->n.len);
		return;
	}
	cvg_buf_init(&delta);
	if (cvg_crdt_delta(old->n, row->n, &delta) != CVG_OK)
		fail(-1, "a counter has no delta");
	cvg_put_value(out, CVG_VALUE_BINARY, delta.data, delta.len);
	cvg_buf_free(&delta);
	COUNT(deltas);
}

/* Append the change, and tell the checks. */
static void
capture(Txn *t, char kind, int key, const Row *old, const Row *row, CvgStamp stamp, int columns,
		int amount)
{
	CvgBuf	   *out = &t->changes;
	size_t		start;
	bool		added = amount != 0 && w.cfg.counter[key];
	int			n = added;
	int			i;

	for (i = 0; i < NCOLS; i++)
		n += (columns >> i) & 1;
	start = cvg_change_start(out, kind, Min(key, w.cfg.keyless), row->state);
	if (!KEYLESS(key))
		put_int(out, key);
	else if (kind == 'I')
		w.births[key] = birth_of(row->state);
	counters.keyless_changes += KEYLESS(key);
	if (kind != 'I' && w.cfg.counter[key])
		cvg_change_back(out, stamp, cvg_rowstate_latest(old->state, w.ids[t->id].slice));
	cvg_change_columns(out, kind == 'I' ? n + 1 : n);
	if (kind == 'I')
	{
		cvg_put_varint(out, 0);
		put_int(out, key);
	}
	for (i = 0; i < NCOLS; i++)
	{
		if ((columns & (1 << i)) == 0)
			continue;
		cvg_put_varint(out, i + 1);
		put_int(out, row->values[i]);
	}
	if (added)
		put_counter(out, kind, old, row);
	cvg_change_finish(out, start);
	t->ops[t->nchanges++] = check_new_op(t, kind, key, stamp, columns, row, amount);
}

static void
new_values(Row *row, int key, int columns)
{
	int			i;

	for (i = 0; i < NCOLS; i++)
	{
		if (columns & (1 << i))
			row->values[i] = i < unique_columns() && RIVAL(key) ? 1 + below(w.cfg.claims) :
				i == NCOLS - 1 && CELLS(key) ? 1 + below(1000) : ++w.next_value;
	}
	row->known |= columns;
}

#define ALL_COLUMNS	((1 << NCOLS) - 1)

/* By row: all columns belong to one unit, so all of them travel. */
static int
columns_to_log(int key, int columns)
{
	return w.cfg.granularity[key] == CVG_GRANULARITY_ROW ? ALL_COLUMNS : columns;
}

/* See replication/quarantine/local_write.c: others have waited for what was written. */
static void
overtake(Txn *t, int key)
{
	Op		   *op = t->ops[t->nchanges - 1];

	if (!RIVAL(key) || !any_quarantined(t))
		return;
	check_is_ahead(t, key, txn_live(t, key), op);
	for (int c = 0; c < unique_columns(); c++)
	{
		static CvgBuf out;
		Row			old = *txn_live(t, key);
		Row			row = old;
		int			ahead = (op->columns & (1 << c)) ? must_be_ahead(t, key, &row, c) : 0;
		CvgStamp	stamp;

		if (ahead == 0 || MUTANT(M_NOT_AHEAD))
			continue;
		cvg_buf_reset(&out);
		stamp = draw(t);
		if (cvg_claim_go_ahead(row.state, w.ids[t->id].slice, stamp, &w.descs[key].columns[1 + c].unit, 1, ahead, &out) != CVG_OK)
			fail(key, "%s: a row cannot come ahead of others", t->node->name);
		row.state = sim_keep(cvg_buf_slice(&out));
		txn_set_live(t, key, &row);
		capture(t, 'U', key, &old, &row, stamp, 0, 0);
		COUNT(overtakes);
	}
}

/* Do the rows that hold a key one after the other have tenures? */
static bool
has_tenures(int key)
{
	return w.cfg.tenures && w.cfg.policy[key] == CVG_ON_DELETE_LWW;
}

/* ---- UPDATE and DELETE: the row is ours ---- */

static void
do_update(Client *c)
{
	Txn		   *t = c->txn;
	Row			old = *txn_live(t, c->key);
	Row			row = c->fresh;
	CvgStamp	stamp;
	int			amount = (w.cfg.counter[c->key] || CELLS(c->key)) && chance(0.6) ? 1 + below(9) : 0;

	if (amount != 0 && w.cfg.counter[c->key])
		row.n = add_to_counter(t, row.n, false, amount);
	row.state = write_state(t, c->key, row.state, (Write) {KEYLESS(c->key) && MUTANT(M_NEW_BIRTH) ? 'I' : 'U', c->columns,
													.amount = amount}, &stamp);
	txn_set_live(t, c->key, &row);
	capture(t, 'U', c->key, &old, &row, stamp, columns_to_log(c->key, c->columns), amount);
	overtake(t, c->key);
	COUNT(updates);
	TRACE("%s: UPDATE %d -> %s", t->node->name, c->key, show_row(c->key, &row));
}

/* See cvg_write_crdt_value().  Adding to the counter stands for a move of its rights. */
static void
update_passively(Txn *t, int key)
{
	Row			old = *txn_live(t, key);
	Row			row = old;
	int			amount = w.cfg.counter[key] && !CELLS(key) ? 1 + below(9) : 0;
	CvgStamp	stamp;

	if (amount != 0)
		row.n = add_to_counter(t, row.n, false, amount);
	row.state = write_state(t, key, row.state, (Write) {'U',.passive = true}, &stamp);
	txn_set_live(t, key, &row);
	capture(t, 'U', key, &old, &row, stamp, 0, amount);
	t->ops[t->nchanges - 1]->passive = true;
	COUNT(passive_updates);
	TRACE("%s: passive UPDATE %d -> %s", t->node->name, key, show_row(key, &row));
}

static void
do_delete(Client *c)
{
	Txn		   *t = c->txn;
	Row			old = *txn_live(t, c->key);
	Row			row = old;
	Row			none = {0};
	Write		write = {'D'};
	CvgStamp	stamp;

	/* not all nodes may know yet that all can read it; what is in the state counts then as long as that says so */
	write.ends = CELLS(c->key) ? w.cfg.seed % 3 != 0 : w.cfg.counter[c->key] && chance(0.7);
	if (write.ends)
		write.undone = undo_counter(old.n);
	write.leaves = has_tenures(c->key) && chance(0.3);
	row.state = write_state(t, c->key, row.state, write, &stamp);
	txn_note_delete(t);
	txn_set_live(t, c->key, &none);
	if (txn_tomb(t, c->key)->present)
		fail(c->key, "%s: a live row has a tombstone beside it", t->node->name);
	txn_set_tomb(t, c->key, &row);
	txn_may_pack(t, c->key);
	capture(t, 'D', c->key, &old, &row, stamp, 0, 0);
	t->ops[t->nchanges - 1]->ends = write.ends;
	t->ops[t->nchanges - 1]->tenure.deleted = stamp;
	if (write.leaves)
		t->ops[t->nchanges - 1]->tenure.left = stamp;
	counters.renames += write.leaves;
	COUNT(deletes);
	TRACE("%s: DELETE %d -> %s", t->node->name, c->key, show_row(c->key, &row));
}

/* ---- INSERT ---- */

/* The tombstone that still counts; drops one that does not. */
static LockResult
find_tombstone(Txn *t, int key, CvgSlice *state, CvgSlice *counter)
{
	LockResult	lock = lock_shelf(t, key, false);
	const Row  *tomb = txn_tomb(t, key);
	Row			none = {0};

	*state = *counter = cvg_slice(NULL, 0);
	if (lock != LOCKED || !tomb->present)
		return lock;
	if (!state_stable(tomb->state, t->node->shm.stable) || (maybe_quarantined(t->node, key) && !MUTANT(M_FORGOTTEN_TWIN)))
	{
		*state = tomb->state;
		*counter = tomb->n;
		return LOCKED;
	}
	COUNT(treated_absent);
	TRACE("%s: finds the tombstone of %d forgotten", t->node->name, key);
	if (txn_take_packed(t, key, tomb->version))
		return LOCKED;
	(void) lock_shelf(t, key, true);
	txn_set_tomb(t, key, &none);
	return LOCKED;
}

/*
 * See cvg_vacate().  Unless the transaction has deleted the row itself, make a tombstone that of a
 * new tenure, and return when that begins; else return 0.
 */
static int64
vacate(Txn *t, int key, CvgSlice *state, CvgSlice *counter)
{
	static CvgBuf out;
	Bits		seen = txn_table_seen(t, key);
	bool		is_kept = false;

	if (!has_tenures(key) || state->len == 0)
		return 0;
	for (int i = 0; i < t->nchanges; i++)
		is_kept |= t->said[i] == NULL && t->ops[i]->key == key && t->ops[i]->kind == 'D';

	/* not all nodes may know yet that all can read it */
	is_kept |= chance(0.1);
	cvg_buf_reset(&out);
	if ((is_kept && !cvg_rowstate_has_left(*state)) || !cvg_rowstate_vacate(*state, &out))
		return 0;
	*state = sim_keep(cvg_buf_slice(&out));
	*counter = no_bytes;
	return tenure_of(key, &seen).deleted;
}

/* Tell the checks which row an insert belongs to.  So far that is the one which it has seen. */
static void
note_tenure(const Client *c, Op *insert)
{
	Tenure	   *tenure = &insert->tenure;

	insert->is_first = !c->txn->over_grave;
	if (insert->is_first || c->vacated > tenure->since)
		*tenure = (Tenure) {insert->is_first ? 0 : c->vacated};
	else if (tenure->left != 0)
		*tenure = (Tenure) {tenure->deleted};
	else
		tenure->saved |= tenure->deleted != 0;
	counters.tenures += c->vacated != 0;
}

static LockResult
before_insert(Client *c)
{
	Txn		   *t = c->txn;
	CvgSlice	old;
	LockResult	lock;

	if (!t->looked)
	{
		t->deleters_seen = t->node->shm.deleters;
		t->deleted_seen = t->node->shm.deleted;
		t->looked = true;
	}
	old = c->grave_n = cvg_slice(NULL, 0);
	/* a new row has a new birth */
	lock = KEYLESS(c->key) ? LOCKED : find_tombstone(t, c->key, &old, &c->grave_n);
	if (lock != LOCKED)
		return lock;
	if (old.len > 0)
		COUNT(over_tombstone);
	c->vacated = vacate(t, c->key, &old, &c->grave_n);
	t->over_grave = old.len > 0;
	c->grave_version = old.len > 0 ? txn_tomb(t, c->key)->version : 0;
	t->saw = txn_table_seen(t, c->key);
	c->amount = w.cfg.counter[c->key] || CELLS(c->key) ? 1 + below(9) : 0;
	c->state = write_state(t, c->key, old, (Write) {'I',.amount = c->amount}, &c->stamp);
	return LOCKED;
}

static bool
delete_possible(Txn *t)
{
	return t->node->shm.deleters != 0 || t->deleters_seen != 0 ||
		t->deleted_seen != t->node->shm.deleted;
}

/* Is another transaction quarantining this row, or changing it there? */
static bool
changes_quarantined(const Txn *owner, const Txn *t, int key)
{
	return owner != NULL && owner != t && (owner->quarantined_set & (1u << key)) != 0 &&
		!MUTANT(M_BLIND_INSERT);
}

/* ---- what core/row/arrival.h asks ---- */

/* A row that is in. */
typedef struct Inserted
{
	CvgLocalInsert at;				/* first */
	Client	   *client;
	Row			row;
	CvgSlice	counter;		/* of what was found */
	bool		quarantined;	/* that is */
	int64		vacated;		/* of a tombstone that was found */
} Inserted;

static bool
is_delete_possible(CvgLocalInsert *i)
{
	return delete_possible(((Inserted *) i)->client->txn);
}

static bool
find_second(CvgLocalInsert *i, bool *known)
{
	Inserted   *in = (Inserted *) i;
	LockResult	lock;

	*known = false;
	if (MUTANT(M_NO_SECOND_LOOK))
		return false;

	/* a packed one is still the only one unless somebody has deleted */
	*known = in->client->grave_version < 0 && (!delete_possible(in->client->txn) || MUTANT(M_PACKED_TRUSTED));
	if (*known)
		return true;
	while ((lock = find_tombstone(in->client->txn, in->client->key, &i->found, &in->counter)) != LOCKED)
		await(lock);
	in->client->grave_version = txn_tomb(in->client->txn, in->client->key)->version;
	in->vacated = vacate(in->client->txn, in->client->key, &i->found, &in->counter);
	return i->found.len > 0;
}

static bool
take_second(CvgLocalInsert *i)
{
	static const Row none;
	const Client *c = ((Inserted *) i)->client;
	LockResult	lock;

	if (txn_take_packed(c->txn, c->key, c->grave_version))
		return true;
	while ((lock = lock_shelf(c->txn, c->key, true)) != LOCKED)
		await(lock);
	txn_set_tomb(c->txn, c->key, &none);
	return true;
}

static bool
find_quarantined(CvgLocalInsert *i)
{
	Inserted   *in = (Inserted *) i;
	Txn		   *t = in->client->txn;
	int			key = in->client->key;
	LockResult	lock;

	while (changes_quarantined(t->node->quarantined_owner, t, key) &&
		   (lock = lock_any(t, &t->node->quarantined_owner, false)) != LOCKED)
		await(lock);
	if (!any_quarantined(t) || !txn_quarantined(t, key)->row.present || MUTANT(M_BLIND_INSERT))
		return false;
	i->found = txn_quarantined(t, key)->row.state;
	in->counter = merge_counters(in->row.n, txn_quarantined(t, key)->row.n);
	in->quarantined = true;
	return true;
}

static bool
is_there(CvgLocalInsert *i)
{
	return true;
}

static void
write_over(CvgLocalInsert *i, CvgSlice old)
{
	Inserted   *in = (Inserted *) i;
	Client	   *c = in->client;
	Txn		   *t = c->txn;

	if (w.cfg.counter[c->key])
		in->row.n = add_to_counter(t, in->counter, true, c->amount);
	t->over_grave = true;
	if (!in->quarantined)
		c->vacated = in->vacated;
	t->saw = in->quarantined ? txn_seen(t, c->key) : txn_table_seen(t, c->key);
	if (in->quarantined)
		in->row.over = txn_quarantined(t, c->key)->writes;
	i->state = in->row.state = write_state(t, c->key, old, (Write) {'I',.amount = c->amount}, &c->stamp);
	txn_set_live(t, c->key, &in->row);
	if (in->quarantined)
		COUNT(over_quarantined);
	else
		COUNT(restamped);
}

static const CvgLocalInsertOps inserted_ops = {
	.delete_possible = is_delete_possible,
	.find_tombstone = find_second,
	.take_tombstone = take_second,
	.find_quarantined = find_quarantined,
	.is_there = is_there,
	.write_over = write_over,
};

/* The row is in: what it does not know of goes into it now. */
static void
after_insert(void *arg)
{
	Client	   *c = arg;
	Txn		   *t = c->txn;
	Inserted	in = {{&inserted_ops, txn_live(t, c->key)->state}, c, *txn_live(t, c->key)};

	if (!KEYLESS(c->key) && cvg_inserted_settle(&in.at) != CVG_OK)
		fail(c->key, "%s: states do not merge", t->node->name);
	capture(t, 'I', c->key, NULL, &in.row, c->stamp, ALL_COLUMNS, c->amount);
	note_tenure(c, t->ops[t->nchanges - 1]);
	overtake(t, c->key);
	COUNT(inserts);
	TRACE("%s: INSERT %d -> %s", t->node->name, c->key, show_row(c->key, &in.row));
}

/* ---- the transaction ---- */

static void
end_client_xact(Client *c, int64 delay)
{
	c->txn = NULL;
	c->proc.pc = PC_IDLE;
	schedule(&c->proc, delay + around(w.cfg.think));
}

static void
roll_back(Client *c)
{
	TRACE("%s: rolls back", c->txn->node->name);
	txn_abort(c->txn);
	end_client_xact(c, 1);
}

static void
begin_xact(Client *c)
{
	Node	   *node = c->proc.node;

	if (w.xacts_left <= 0)
	{
		c->proc.dead = true;
		return;
	}
	if (!node->shm.ready || !may_write(node) || node->joined)
	{
		schedule(&c->proc, around(50 * MS));
		return;
	}
	w.xacts_left--;
	COUNT(xacts);
	c->txn = txn_begin(node, false);
	c->nstatements = 1 + below(3) * below(2);
	if (w.cfg.streams && chance(0.25))
		c->txn->spill = sim_alloc(sizeof(Spill));
	c->statement = 0;
	c->sync = !(w.cfg.faults & (1u << F_ASYNC)) || chance(0.7);
	c->rolls_back = (w.cfg.faults & (1u << F_ABORT)) && chance(0.1);
	c->proc.pc = PC_STATEMENT;
	schedule(&c->proc, 1 + below(50));
}

/* Rows of a table without a key are all different: the next one, or none is left. */
static void
choose_keyless(Client *c)
{
	int			i;

	if (!KEYLESS(c->key) || (c->kind != 'I' && c->kind != 'P'))
		return;
	for (i = w.cfg.keyless; i < w.cfg.nkeys && w.taken[i];)
		i++;
	c->kind = i < w.cfg.nkeys ? 'I' : 'U';
	if (c->kind == 'U')
		return;
	c->key = i;
	w.taken[i] = true;
}

static void
begin_statement(Client *c)
{
	int64		delay = 1 + below(100);

	if (c->statement == c->nstatements)
	{
		c->proc.pc = PC_END;
		schedule(&c->proc, delay);
		return;
	}
	if (c->statement > 0 && (w.cfg.faults & (1u << F_LONG_XACT)) && chance(0.1))
	{
		delay = Min(around(1 * SECOND), 3 * SECOND);
		COUNT(long_xacts);
	}
	c->statement++;
	c->key = below(w.cfg.nkeys);
	c->kind = w.cfg.hot ? "IPPPUDDD"[below(8)] : "IPPUUUDDD"[below(9)];
	c->columns = 1 + below(ALL_COLUMNS);
	c->made = false;
	if (w.cfg.again && chance(0.2))
	{
		c->proc.pc = PC_AGAIN;
		schedule(&c->proc, delay);
		return;
	}
	choose_keyless(c);
	c->proc.pc = c->kind == 'I' || c->kind == 'P' ? PC_BEFORE_INSERT : PC_LOCK;
	schedule(&c->proc, delay);
}

/* What to do after a lock; true if we have it. */
static bool
have_lock(Client *c, LockResult lock)
{
	if (lock == LOCKED)
		return true;
	if (lock == LOCK_WAIT)
		schedule(&c->proc, 100 + below(400));
	else
		roll_back(c);
	return false;
}

static void
next_statement(Client *c)
{
	spill_statement(c->txn);
	c->proc.pc = PC_STATEMENT;
	schedule(&c->proc, c->txn->spill != NULL ? around(4 * MS) : 1 + below(80));
}

/*
 * The row's values are chosen; may it be visible with them?  If not, the
 * statement or the whole transaction fails.
 */
static bool
is_admitted(Client *c, const Row *old)
{
	bool		refused;

	if (!have_lock(c, violates(c->txn, c->key, &c->fresh, old, &refused)))
		return false;
	c->made = false;
	if (!refused)
		return true;
	COUNT(refused);
	if (chance(0.3))
		roll_back(c);
	else
		next_statement(c);
	return false;
}

/* The first stamp holds our horizon back; then nobody may change the row until we have committed. */
static void
write_again(Client *c)
{
	if (c->txn->first_stamp == 0)
		(void) draw(c->txn);
	if (!MUTANT(M_AGAIN_UNLOCKED) && !have_lock(c, lock_row(c->txn, c->key, true)))
		return;
	say_again(c->txn, c->key);
	next_statement(c);
}

static void
lock_and_write(Client *c)
{
	Txn		   *t = c->txn;

	if (!have_lock(c, lock_row(t, c->key, false)))
		return;
	if (c->kind != 'D' && txn_live(t, c->key)->present)
	{
		(void) lock_row(t, c->key, true);
		if (!c->made)
		{
			c->fresh = *txn_live(t, c->key);
			new_values(&c->fresh, c->key, c->columns);
			c->made = true;
		}
		if (!is_admitted(c, txn_live(t, c->key)))
			return;
	}
	if (txn_live(t, c->key)->present)
	{
		/* the shelf has no lock of its own against inserts into it */
		if (c->kind == 'D' && !have_lock(c, lock_shelf(t, c->key, true)))
			return;
		(void) lock_row(t, c->key, true);
		if (c->kind == 'D')
			do_delete(c);
		else if (w.cfg.passive && chance(0.5))
			update_passively(t, c->key);
		else
			do_update(c);
	}
	next_statement(c);
}

static void
insert_row(Client *c)
{
	Txn		   *t = c->txn;
	Row			row;

	if (!have_lock(c, lock_row(t, c->key, false)))
		return;
	if (txn_live(t, c->key)->present)
	{
		/* the key is there */
		c->made = false;
		if (c->kind == 'P')
		{
			c->kind = 'U';
			c->proc.pc = PC_LOCK;
			lock_and_write(c);
		}
		else
			roll_back(c);
		return;
	}
	(void) lock_row(t, c->key, true);
	if (!c->made)
	{
		c->fresh = (Row) {.present = true, .state = c->state, .n_known = true};
		new_values(&c->fresh, c->key, ALL_COLUMNS);
		c->made = true;
	}
	if (!is_admitted(c, NULL))
		return;
	row = c->fresh;
	if (w.cfg.counter[c->key])
		row.n = add_to_counter(t, c->grave_n, c->grave_n.len > 0, c->amount);
	txn_set_live(t, c->key, &row);
	c->proc.pc = PC_AFTER_INSERT;
	schedule(&c->proc, 1 + below(60));
}

/* ---- PRE_COMMIT ---- */

static void
take_seq(Client *c)
{
	Txn		   *t = c->txn;
	Node	   *node = t->node;
	Shm		   *shm = &node->shm;
	Entry	   *e = sim_alloc(sizeof(Entry));
	CvgStamp	horizon;

	if (!shm->ready || node->mem.self != t->id)
	{
		roll_back(c);
		return;
	}
	t->seq = ++shm->last_seq;
	t->deps_said = shm->deps_logged;
	t->stable_said = shm->stable_logged;
	if (t->deps_said >= t->deps_version)
		t->deps_version = 0;
	if (t->stable_said >= t->stable_version)
		t->stable_version = 0;
	if (MUTANT(M_SAID_EARLY))
	{
		shm->deps_logged = Max(shm->deps_logged, t->deps_version);
		shm->stable_logged = Max(shm->stable_logged, t->stable_version);
	}
	memset(&c->body, 0, sizeof(c->body));
	horizon = entry_horizon(node);
	e->id = t->id;
	e->seq = t->seq;
	e->stamp = stamp_draw(node);
	c->body.horizon_lag = e->stamp - horizon;
	e->moved_from = -1;
	e->spill = t->spill;
	t->entry = e;
	c->proc.pc = PC_TOOK_SEQ;
	/* others may overtake it */
	schedule(&c->proc, 1 + below(100) + (chance(0.03) ? around(5 * MS) : 0));
}

static CvgSlice
dependencies(const Shm *shm, int self, uint64 said)
{
	int64		deps[MAX_IDS] = {0};
	int			i;

	for (i = 0; i < w.nids; i++)
	{
		if (i != self && cvg_is_unsaid(shm->seq_version[i], said))
			deps[i] = Max(shm->seq[i], shm->pending[i]);
	}
	return clock_bytes(deps);
}

static CvgSlice
stable_news(const Shm *shm, uint64 said)
{
	int64		stable[MAX_IDS] = {0};
	int			i;

	for (i = 0; i < w.nids; i++)
	{
		if (cvg_is_unsaid(shm->stable_grew_at[i], said))
			stable[i] = shm->stable[i];
	}
	return clock_bytes(stable);
}

static void
log_transaction(Client *c)
{
	Txn		   *t = c->txn;
	Entry	   *e = t->entry;
	uint64		hashes[MAX_KEYS];
	CvgEntryHeader header = entry_header(e);
	CvgBuf		bytes;
	int			i;

	if (t->deps_version != 0 && !MUTANT(M_NO_DEPS))
	{
		c->body.flags |= CVG_BODY_DEPS;
		c->body.deps = dependencies(&t->node->shm, t->node->mem.self, t->deps_said);
	}
	if (t->stable_version != 0 && !MUTANT(M_NO_S_IN_ENTRY))
	{
		c->body.flags |= CVG_BODY_STABLE;
		c->body.stable = stable_news(&t->node->shm, t->stable_said);
	}
	for (i = 0; i < w.cfg.nkeys; i++)
		hashes[i] = w.descs[i].hash;
	c->body.ndescriptors = w.cfg.nkeys;
	c->body.nchanges = t->nchanges;
	c->body.changes = cvg_buf_slice(&t->changes);
	cvg_buf_init(&bytes);
	cvg_body_encode(&c->body, hashes, &bytes);
	cvg_body_seal(&bytes, &header);
	e->body = sim_keep(cvg_buf_slice(&bytes));
	cvg_buf_free(&bytes);
	e->nops = t->nchanges;
	memcpy(e->said, t->said, sizeof(e->said));
	for (i = 0; i < t->nchanges; i++)
	{
		e->ops[i] = t->ops[i];
		if (!is_again(e, i))
			t->ops[i]->entry = e;
	}
	memcpy(e->needs, c->needs, sizeof(e->needs));
	e->needs[e->id] = 0;
	TRACE("%s: commits entry %s#" INT64_FORMAT "%s", t->node->name, w.ids[e->id].name, e->seq,
		  c->body.flags & CVG_BODY_STABLE ? " with S" : "");
	txn_commit_begin(t, c->sync);
	c->proc.pc = PC_COMMIT;
	schedule(&c->proc, 1 + below(60));
}

static void
end_xact(Client *c)
{
	spill_end_savepoint(c->txn);
	if (c->rolls_back && chance(0.5))
		roll_back(c);
	else if (c->txn->nchanges == 0)
	{
		/* a read, or a look at a tombstone that was forgotten */
		txn_commit_begin(c->txn, false);
		c->proc.pc = PC_COMMIT;
		schedule(&c->proc, 1);
	}
	else
	{
		c->txn->deps_version = c->proc.node->shm.progress_version;
		c->txn->stable_version = c->proc.node->shm.stable_version;
		memcpy(c->needs, c->proc.node->mem.seq, sizeof(c->needs));
		c->proc.pc = PC_TAKE_SEQ;
		schedule(&c->proc, 1 + below(30));
	}
}

static void
client_step(Proc *p)
{
	Client	   *c = (Client *) p;
	CourseState state;
	int64		delay;

	switch (p->pc)
	{
		case PC_IDLE:
			begin_xact(c);
			break;
		case PC_STATEMENT:
			begin_statement(c);
			break;
		case PC_LOCK:
			lock_and_write(c);
			break;
		case PC_AGAIN:
			write_again(c);
			break;
		case PC_BEFORE_INSERT:
			if (have_lock(c, before_insert(c)))
			{
				p->pc = PC_INSERT;
				schedule(p, 1 + below(200));
			}
			break;
		case PC_INSERT:
			insert_row(c);
			break;
		case PC_AFTER_INSERT:
			if (c->course == NULL)
				c->course = course_begin(after_insert, c);
			state = course_step(c->course, &delay);
			if (state == COURSE_WAITS)
			{
				schedule(p, delay);
				break;
			}
			c->course = NULL;
			if (state == COURSE_FAILED)
				roll_back(c);
			else
				next_statement(c);
			break;
		case PC_END:
			end_xact(c);
			break;
		case PC_TAKE_SEQ:
			take_seq(c);
			break;
		case PC_TOOK_SEQ:
			/* it may fail here too: the seq is a hole */
			if (c->rolls_back)
				roll_back(c);
			else
				log_transaction(c);
			break;
		case PC_COMMIT:
			if (txn_commit_step(c->txn, &delay))
				end_client_xact(c, delay);
			else
				schedule(p, delay);
			break;
	}
}

void
start_clients(Node *node)
{
	int			i;

	for (i = 0; i < w.cfg.nclients && node->index != w.cfg.lossy_node; i++)
		schedule(new_proc(node, sizeof(Client), client_step), around(w.cfg.think));
}
