/*
 * check_row.c: what a row must be.
 */
#include "sim.h"

#include "../unit/cell.h"

#define LATER(a, b) ((b) == NULL || cvg_dot_cmp((a)->stamp, w.ids[(a)->id].slice, \
												(b)->stamp, w.ids[(b)->id].slice) > 0)

/*
 * The tenure of the row that these writes make.  What an insert has seen without finding a trace of
 * it is forgotten, unless a later write has built on it.
 */
Tenure
tenure_of(int key, const Bits *set)
{
	Bits		forgotten = {{0}};
	Tenure		all = {0};

	for (int i = 0; i < w.nops[key] && w.cfg.tenures; i++)
	{
		if (bit_test(set, i) && w.ops[key][i]->is_first)
			bits_join(&forgotten, &w.ops[key][i]->context);
	}
	for (int i = 0; i < w.nops[key] && w.cfg.tenures; i++)
	{
		Tenure		one = w.ops[key][i]->tenure;

		if (!bit_test(set, i) || bit_test(&forgotten, i) || one.since < all.since)
			continue;
		all = one.since > all.since ? one :
			(Tenure) {one.since, Max(all.deleted, one.deleted), Max(all.left, one.left),
					  all.saved || one.saved};
	}
	return all;
}

/* Those of the writes that were made to the row which holds the key now.  No others count. */
static Bits
of_holder(int key, const Bits *set)
{
	int64		since = tenure_of(key, set).since;
	Bits		own = *set;

	for (int i = 0; i < w.nops[key] && w.cfg.tenures; i++)
	{
		if (w.ops[key][i]->tenure.since != since)
			bit_clear(&own, i);
	}
	return own;
}

/* The latest insert that began the row anew, unless another insert has seen it. */
static Op *
birth_anew(int key, const Bits *set)
{
	Bits		over = {{0}};
	Op		   *birth = NULL;
	int			i;

	for (i = 0; i < w.nops[key]; i++)
	{
		if (bit_test(set, i) && w.ops[key][i]->kind == 'I')
			bits_join(&over, &w.ops[key][i]->context);
	}
	for (i = 0; i < w.nops[key]; i++)
	{
		Op		   *op = w.ops[key][i];

		if (bit_test(set, i) && op->anew && !bit_test(&over, i) && LATER(op, birth))
			birth = op;
	}
	return birth;
}

/* Or was it beaten by the delete before that insert? */
static bool
belongs(const Op *op, const Op *birth)
{
	return birth == NULL || op == birth || bit_test(&op->context, birth->index);
}

static const Op *latest_birth(int key, const Bits *set);

/* The largest value of z that no other write of it has seen, and no end of an earlier row. */
static int
largest_oracle(int key, const Bits *set)
{
	const Op   *birth = birth_anew(key, set);
	Bits		over = values_over(key, set);
	int			max = 0;

	for (int i = 0; i < w.nops[key]; i++)
	{
		const Op   *op = w.ops[key][i];

		if (bit_test(set, i) && (op->columns & (1 << (NCOLS - 1))))
			bits_join(&over, &op->context);
	}
	for (int i = 0; i < w.nops[key]; i++)
	{
		const Op   *op = w.ops[key][i];

		if (bit_test(set, i) && !bit_test(&over, i) && (op->columns & (1 << (NCOLS - 1))) && belongs(op, birth))
			max = Max(max, op->values[NCOLS - 1]);
	}
	return max;
}

/* Compute the row that the writes of one tenure make; return whether it outlives their deletes. */
static bool
row_oracle(int key, const Bits *set, int *values, Op **last, Op **claims)
{
	const Op   *birth = birth_anew(key, set);
	Op		   *write = NULL;
	Op		   *delete = NULL;
	Op		   *best[NCOLS] = {NULL};
	Bits		answered = {{0}};
	Bits		observed = {{0}};
	bool		unseen = false;
	bool		all_answered = true;
	int			i;
	int			c;

	for (i = 0; i < w.nops[key]; i++)
	{
		Op		   *op = w.ops[key][i];

		if (!bit_test(set, i))
			continue;
		if (op->kind == 'D')
		{
			bits_join(&observed, &op->context);
			if (LATER(op, delete))
				delete = op;
			continue;
		}
		if (op->kind == 'I')
			bits_join(&answered, &op->context);
		if (!op->passive && LATER(op, write))
			write = op;
		for (c = 0; c < NCOLS && belongs(op, birth); c++)
		{
			if ((op->columns & (1 << c)) && LATER(op, best[c]))
				best[c] = op;
		}
	}
	for (i = 0; i < w.nops[key]; i++)
	{
		if (!bit_test(set, i))
			continue;
		if (w.ops[key][i]->kind == 'D')
			all_answered &= bit_test(&answered, i);
		else if (!w.ops[key][i]->passive)
			unseen |= !bit_test(&observed, i);
	}
	for (c = 0; c < NCOLS; c++)
		values[c] = best[c] ? best[c]->values[c] : 0;
	if (CELLS(key))
		values[NCOLS - 1] = largest_oracle(key, set);
	*last = write;
	memcpy(claims, best, sizeof(best));
	if (write == NULL)
		return false;
	switch (w.cfg.policy[key])
	{
		case CVG_ON_DELETE_LWW:
			return delete == NULL || LATER(write, delete);
		case CVG_ON_DELETE_UPDATE_WINS:
			return unseen;
		default:
			return all_answered;
	}
}

bool
oracle(int key, const Bits *set, int *values, Op **last, Op **claims)
{
	Tenure		tenure = tenure_of(key, set);
	Bits		own = of_holder(key, set);

	/* after a change of its key, only an insert that has never known the row is left */
	return row_oracle(key, &own, values, last, claims) &&
		(tenure.left == 0 || (!tenure.saved && latest_birth(key, &own)->stamp > tenure.left));
}

/* The latest insert that belongs to the row. */
static const Op *
latest_birth(int key, const Bits *set)
{
	const Op   *anew = birth_anew(key, set);
	const Op   *birth = NULL;

	for (int i = 0; i < w.nops[key]; i++)
	{
		const Op   *op = w.ops[key][i];

		if (bit_test(set, i) && op->kind == 'I' && belongs(op, anew) && LATER(op, birth))
			birth = op;
	}
	return birth;
}

/*
 * What deletes have seen is over for what the state keeps if the row lives by an insert that none has seen.
 */
static Bits
ended_in_state(int key, const Bits *all)
{
	Bits		own = of_holder(key, all);
	const Bits *set = &own;
	const Op   *birth = latest_birth(key, set);
	Bits		none = {{0}};
	Bits		observed = {{0}};
	bool		ends = false;

	for (int i = 0; i < w.nops[key]; i++)
	{
		const Op   *op = w.ops[key][i];

		if (!bit_test(set, i) || op->kind != 'D')
			continue;
		ends |= op->ends;
		bits_join(&observed, &op->context);
	}
	return ends && birth != NULL && !bit_test(&observed, birth->index) ? observed : none;
}

/* Values that are over, and stay so once the row was deleted again. */
Bits
values_over(int key, const Bits *set)
{
	Bits		over = ended_in_state(key, set);

	for (int i = 0; i < w.nops[key]; i++)
	{
		if (bit_test(set, i))
			bits_join(&over, &w.ops[key][i]->values_over);
	}
	return over;
}

/*
 * Who counts has one total, which is over if all of it is; and an update that has not seen the delete brings it back.
 * Whoever goes on counting leaves out what was over, for good.
 */
Bits
counts_over(int key, const Bits *set)
{
	Bits		ended = ended_in_state(key, set);
	Bits		over = {{0}};
	const Op   *last[MAX_IDS] = {NULL};

	for (int i = 0; i < w.nops[key]; i++)
	{
		const Op   *op = w.ops[key][i];

		if (bit_test(set, i) && op->amount != 0 && LATER(op, last[op->id]))
			last[op->id] = op;
	}
	for (int i = 0; i < w.nops[key]; i++)
	{
		const Op   *op = w.ops[key][i];

		if (bit_test(set, i))
			bits_join(&over, &op->counts_over);
		if (bit_test(set, i) && op->amount != 0 && bit_test(&ended, last[op->id]->index))
			bit_set(&over, i);
	}
	return over;
}

/* Did a delete end a row before this one? */
static bool
ended_before(int key, const Op *op, const Op *birth)
{
	Bits		seen = op->ends ? of_holder(key, &op->context) : op->context;
	const Op   *ended = op->ends ? latest_birth(key, &seen) : NULL;

	return ended != NULL && birth != ended && LATER(birth, ended);
}

/* What was added, less what an insert saw, or the end of an earlier row: the row begins anew with it. */
static int64
counter_oracle(int key, const Bits *set)
{
	const Op   *birth = birth_anew(key, set);
	const Op   *latest = latest_birth(key, set);
	Bits		undone = {{0}};
	int64		sum = 0;

	if (CELLS(key))
		undone = counts_over(key, set);

	for (int i = 0; i < w.nops[key]; i++)
	{
		const Op   *op = w.ops[key][i];

		if (bit_test(set, i) && (op->kind == 'I' || (!CELLS(key) && ended_before(key, op, latest))))
			bits_join(&undone, &op->context);
	}
	for (int i = 0; i < w.nops[key]; i++)
	{
		if (bit_test(set, i) && !bit_test(&undone, i) && belongs(w.ops[key][i], birth))
			sum += w.ops[key][i]->amount;
	}
	return sum;
}

static void
check_counter(Node *node, int key)
{
	const Row  *row = &node->mem.live[key];
	Bits		seen = table_seen(&node->mem, key);
	Bits		own = of_holder(key, &seen);
	int64		expected = counter_oracle(key, &own);
	int64		value = 0;

	if (CELLS(key))
		value = counted_in(row->state, COUNTED_UNIT);
	else if (!row->n_known || (row->n.len > 0 && cvg_crdt_validate(&cvg_pncounter_ops, row->n, NULL) != CVG_OK))
		fail(key, "%s: the counter of row %d is not one", node->name, key);
	else if (row->n.len > 0 && cvg_counter_value(row->n, &value) != CVG_OK)
		fail(key, "%s: the counter of row %d is too large", node->name, key);
	if (value != expected)
		fail(key, "%s: the counter of row %d is " INT64_FORMAT ", and should be " INT64_FORMAT ": %s",
			 node->name, key, value, expected, show_row(key, row));
}

/* What follows from a set of writes, or from a row clock: the same everywhere. */
typedef struct Fact
{
	uint64		cause;
	uint64		effect;
} Fact;

#define NFACTS	4096

static Fact facts[NFACTS];

void
check_reset(void)
{
	memset(facts, 0, sizeof(facts));
}

static uint64
hash_bytes(uint64 h, const void *data, size_t len)
{
	const uint8 *p = data;

	h = (h + 1) * UINT64CONST(0x9e3779b97f4a7c15);
	while (len-- > 0)
		h = (h ^ *p++) * UINT64CONST(0x100000001b3);
	h = (h ^ (h >> 30)) * UINT64CONST(0xbf58476d1ce4e5b9);
	h = (h ^ (h >> 27)) * UINT64CONST(0x94d049bb133111eb);
	return h ^ (h >> 31);
}

static bool
check_fact(uint64 cause, uint64 effect)
{
	int			i = cause % NFACTS;
	int			tries;

	for (tries = 0; tries < 64; tries++, i = (i + 1) % NFACTS)
	{
		if (facts[i].cause == cause)
			return facts[i].effect == effect;
		if (facts[i].cause == 0)
		{
			facts[i].cause = cause;
			facts[i].effect = effect;
			return true;
		}
	}
	return true;				/* no room */
}

void
check_row(Node *node, int key)
{
	const Row  *live = &node->mem.live[key];
	const Row  *tomb = &node->mem.tomb[key];
	Bits		seen = table_seen(&node->mem, key);
	int			values[NCOLS];
	bool		alive;
	Op		   *last;
	Op		   *claims[NCOLS];

	if (is_confused(key, &node->mem.seen[key]))
	{
		COUNT(confused_rows);
		return;
	}
	COUNT(checks);
	alive = oracle(key, &seen, values, &last, claims);
	if (live->present && tomb->present)
		fail(key, "%s: row %d has a tombstone beside it: %s / %s", node->name, key,
			 show_row(key, live), show_row(key, tomb));
	if (alive != live->present)
		fail(key, "%s: row %d is %s, and should be %s", node->name, key, show_row(key, live),
			 alive ? "live" : "dead");
	if (!live->present || w.failure != NULL)
		return;
	if (cvg_rowstate_validate(live->state, NULL) != CVG_OK)
		fail(key, "%s: the state of row %d is invalid", node->name, key);
	if (memcmp(values, live->values, sizeof(values)) != 0)
		fail(key, "%s: row %d is %s, and should be x=%d y=%d z=%d", node->name, key,
			 show_row(key, live), values[0], values[1], values[2]);
	if (w.cfg.counter[key] || CELLS(key))
		check_counter(node, key);
}

/* A row that is durable: what is only visible yet may be lost, dot and all. */
void
check_durable_row(Node *node, int key)
{
	static CvgBuf clock;
	const Row  *live = &node->disk.live[key];
	Bits		seen = table_seen(&node->disk, key);
	uint64		content;
	uint64		cause;

	if (!live->present || is_confused(key, &node->disk.seen[key]) ||
		has_redrawn_dot(key, &node->disk.seen[key]))
		return;
	content = hash_bytes(1, live->state.data, live->state.len);
	cause = hash_bytes(key + 2, &seen, sizeof(Bits)) | 1;
	if (!check_fact(cause, content))
		fail(key, "%s: row %d is %s, elsewhere the same writes made another state", node->name, key,
			 show_row(key, live));
	cvg_buf_reset(&clock);
	cvg_rowstate_clock(live->state, &clock);
	cause = hash_bytes(key + 1000, clock.data, clock.len) & ~UINT64CONST(1);
	content = hash_bytes(content, live->values, sizeof(live->values));
	content = hash_bytes(content, live->n.data, live->n.len);
	if (cause != 0 && !check_fact(cause, content))
		fail(key, "%s: row %d is %s, and was different elsewhere with that clock", node->name, key,
			 show_row(key, live));
}
