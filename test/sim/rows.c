/*
 * rows.c: what core/row/arrival.c asks of the server when a change comes to a row.
 *
 * Others can come between any two answers.  Locks are those of the server, and whoever waits for one
 * too long, or in a circle, gives up its transaction.
 */
#include "contest.h"

#include "../unit/cell.h"
#include "core/row/arrival.h"

#define MAX_INPUTS	8
#define FROM_LOCAL		(-1)
#define FROM_NOWHERE	(-2)
#define FROM_STATE		(-3)	/* one of several values of z, or the largest of them */

typedef struct Input
{
	CvgSlice	state;
	int			carries;		/* columns, as bits */
	int			values[NCOLS];
	bool		whole;			/* the counter is whole, not a delta */
	bool		has_n;
	CvgSlice	n;
} Input;

struct RowWork
{
	CvgArrival	at;				/* first */
	Course	   *course;
	Txn		   *txn;
	int			key;
	int			id;				/* origin of the entry */
	Bits		writes;			/* that the change brings */
	CvgStamp	back;
	int			ninputs;
	Input		inputs[MAX_INPUTS]; /* the change is the last */
	const Fetched *answer;		/* of the peer; NULL: it is awaited, if asked */
	bool		asked;
	CvgStamp	forgotten[MAX_IDS]; /* S of whom the row was fetched from */
	uint32		deleters;
	uint32		deleted;
	Row			found[CVG_ROW_QUARANTINED + 1]; /* by place */
	Row			beside;			/* another tombstone than ours */
	Bits		taken;			/* writes in inputs other than the change */
	Bits		past;			/* of a quarantined row that was taken */
	/* result of the merge */
	Row			merged;
	CvgOrder	order;
	CvgOrder	births;
	int			nundone;
	CvgSlice   *undone;
	int		   *source;			/* of each column's value */
	int			merging;		/* the input that is being merged */
	int			kept;			/* z, if it is FROM_STATE; 0: of several values */
};

static RowWork *
work_of(CvgArrival *a)
{
	return (RowWork *) a;
}

static int
int_value(CvgValue v)
{
	return (int) (((uint32) v.bytes.data[0] << 24) | (v.bytes.data[1] << 16) |
				  (v.bytes.data[2] << 8) | v.bytes.data[3]);
}

CvgSlice
birth_of(CvgSlice state)
{
	static CvgBuf out;
	CvgDot		last;

	cvg_buf_reset(&out);
	if (!MUTANT(M_LAST_DOT))
	{
		cvg_rowstate_birth_bytes(state, &out);
		return sim_keep(cvg_buf_slice(&out));
	}
	last = cvg_rowstate_last_dot(state);
	cvg_put_slice(&out, last.replica);
	cvg_put_u64(&out, (uint64) last.stamp);
	return sim_keep(cvg_buf_slice(&out));
}

/* A further state of the row: merged before the change. */
static void
add_image(RowWork *rw, const Row *row)
{
	Input		change = rw->inputs[rw->ninputs - 1];
	Input	   *in = &rw->inputs[rw->ninputs - 1];

	if (rw->ninputs >= MAX_INPUTS)
		course_fail();
	in->state = row->state;
	in->carries = row->known;
	memcpy(in->values, row->values, sizeof(in->values));
	in->whole = true;
	in->has_n = row->n_known;
	in->n = row->n;
	rw->inputs[rw->ninputs++] = change;
}

static void
set_stable(RowWork *rw)
{
	CvgStamp	stable[MAX_IDS];
	int			i;

	for (i = 0; i < w.nids; i++)
		stable[i] = Max(rw->txn->stable[i], rw->forgotten[i]);
	rw->at.stable = clock_bytes(stable);
}

void
fetch_answer(Node *node, int key, Fetched *answer)
{
	memset(answer, 0, sizeof(*answer));
	memcpy(answer->stable, node->shm.stable, sizeof(answer->stable));
	if (node->mem.live[key].present)
	{
		answer->found = 1;
		answer->row = node->mem.live[key];
	}
	else if (node->mem.tomb[key].present &&
			 !state_stable(node->mem.tomb[key].state, node->shm.stable))
	{
		answer->found = 2;
		answer->row = node->mem.tomb[key];
	}
	else if (node->mem.quarantined[key].row.present)
	{
		answer->found = 1;
		answer->row = node->mem.quarantined[key].row;
		answer->seen = node->mem.quarantined[key].writes;
		return;
	}
	if (answer->found != 0)
		answer->seen = table_seen(&node->mem, key);
}

/* ---- waiting ---- */

void
give_way(void)
{
	course_wait(1 + below(2) * below(w.cfg.apply_pause));
}

void
await(LockResult lock)
{
	if (lock == LOCK_FAILED)
		course_fail();
	course_wait(100 + below(300));
}

static void
await_row(RowWork *rw, bool take)
{
	LockResult	lock;

	while ((lock = lock_row(rw->txn, rw->key, take)) != LOCKED)
		await(lock);
}

static void
await_shelf(RowWork *rw, bool take)
{
	LockResult	lock;

	while ((lock = lock_shelf(rw->txn, rw->key, take)) != LOCKED)
		await(lock);
}

static void
lock_quarantine(CvgArrival *a)
{
	LockResult	lock;

	while ((lock = lock_quarantined(work_of(a)->txn)) != LOCKED)
		await(lock);
}

/* ---- where is it ---- */

/* Every other node keeps row states outside of the tables, and reads them after the row. */
static bool
states_outside(const Node *node)
{
	return node->index % 2 == 1;
}

/*
 * The row may have been written since, or be gone: then its state is that of the rows
 * that were there before the table was replicated.
 */
static CvgSlice
state_apart(RowWork *rw)
{
	CvgSlice	state;
	CvgBuf		first;

	give_way();
	if (txn_live(rw->txn, rw->key)->present)
		return txn_live(rw->txn, rw->key)->state;
	cvg_buf_init(&first);
	if (cvg_rowstate_insert(cvg_slice(NULL, 0), w.ids[rw->txn->id].slice, 1, false, &first) != CVG_OK)
		fail(rw->key, "no first state");
	state = sim_keep(cvg_buf_slice(&first));
	cvg_buf_free(&first);
	return state;
}

static bool
find(CvgArrival *a, CvgRowLocation location, CvgFoundRow *out)
{
	RowWork    *rw = work_of(a);
	Txn		   *t = rw->txn;
	Row		   *found = &rw->found[location];

	if (location == CVG_ROW_QUARANTINED && (!RIVAL(rw->key) || !any_quarantined(t)))
		return false;
	give_way();
	switch (location)
	{
		case CVG_ROW_LIVE:
			rw->deleters = t->node->shm.deleters;
			rw->deleted = t->node->shm.deleted;
			await_row(rw, false);
			*found = *txn_live(t, rw->key);
			if (found->present && a->apart)
				found->state = state_apart(rw);
			break;
		case CVG_ROW_TOMBSTONE:
			await_shelf(rw, false);
			*found = txn_tomb(t, rw->key)->present ? *txn_tomb(t, rw->key) : rw->beside;
			break;
		default:
			lock_quarantine(a);
			*found = txn_quarantined(t, rw->key)->row;
			break;
	}
	*out = (CvgFoundRow) {found->state, found->version};
	return found->present;
}

static bool
take(CvgArrival *a, CvgRowLocation location, const CvgFoundRow *row)
{
	static const Row none;
	RowWork    *rw = work_of(a);
	Txn		   *t = rw->txn;

	if (location == CVG_ROW_QUARANTINED)
	{
		const Quarantined *quarantined = txn_quarantined(t, rw->key);

		rw->past = quarantined->past;
		bits_join(&rw->taken, &quarantined->writes);
		txn_take_quarantined(t, rw->key);
		return true;
	}
	if (rw->beside.present && rw->beside.version == (int) row->version)
	{
		rw->beside = none;
		return true;
	}
	if (txn_take_packed(t, rw->key, (int) row->version))
		return true;
	await_shelf(rw, true);
	if (!txn_tomb(t, rw->key)->present || txn_tomb(t, rw->key)->version != (int) row->version)
		return false;
	txn_set_tomb(t, rw->key, &none);
	return true;
}

static void
add(CvgArrival *a, CvgRowLocation location)
{
	add_image(work_of(a), &work_of(a)->found[location]);
	if (location == CVG_ROW_QUARANTINED)
		COUNT(settled);
}

static bool
fetch(CvgArrival *a)
{
	RowWork    *rw = work_of(a);

	rw->asked = true;
	course_wait(0);
	rw->asked = false;
	COUNT(fetched);
	for (int i = 0; i < w.nids; i++)
		rw->forgotten[i] = Max(rw->forgotten[i], rw->answer->stable[i]);
	set_stable(rw);
	if (rw->answer->found == 0)
	{
		COUNT(fetched_nothing);
		return false;
	}
	stamp_observe(rw->txn->node, cvg_rowstate_last_dot(rw->answer->row.state).stamp);
	w.fetched_keys |= 1u << rw->key;
	add_image(rw, &rw->answer->row);
	bits_join(&rw->txn->seen[rw->key], &rw->answer->seen);
	bits_join(&rw->taken, &rw->answer->seen);
	return true;
}

static CvgSlice
stable(CvgArrival *a)
{
	return clock_bytes(work_of(a)->txn->node->shm.stable);
}

static bool
had_other_ids(CvgArrival *a)
{
	const Node *node = work_of(a)->txn->node;
	int			i;

	for (i = 0; i < w.nids; i++)
	{
		if ((i == node->mem.self || node->mem.seq[i] > 0) && cvg_is_other_life(w.ids[i].slice, a->origin))
			return true;
	}
	return false;
}

/* Who is quarantined for what a visible row has is looked at before the commit. */
static void
wake_rivals(RowWork *rw, const Row *row)
{
	if (RIVAL(rw->key))
		wake_wanting(rw->txn, row);
}

/* ---- merging ---- */

/* CvgRowMerge.value; only z is kept in the state. */
static bool
value_of(void *arg, CvgSide side, int unit, CvgSlice *out)
{
	static uint8 bytes[2][4];
	RowWork    *rw = arg;
	int			z = NCOLS - 1;
	int			source = side == CVG_SIDE_B ? rw->merging : rw->source[z];
	const Row  *local = &rw->found[rw->at.location];
	int			value;

	if (source == FROM_NOWHERE || (source >= 0 && !(rw->inputs[source].carries & (1 << z))))
		return false;
	value = source == FROM_STATE ? rw->kept : source == FROM_LOCAL ? local->values[z] : rw->inputs[source].values[z];
	for (int i = 0; i < 4; i++)
		bytes[side][i] = value >> (24 - 8 * i);
	*out = cvg_slice(bytes[side], 4);
	return true;
}

static int
largest_of(CvgSlice state, uint32 unit)
{
	CvgCellView view;
	int			max = 0;

	if (!cvg_rowstate_cell(state, unit, &view))
		return 0;
	for (int i = 0; i < view.npairs; i++)
		max = Max(max, int_value((CvgValue) {CVG_VALUE_BINARY, view.values[i]}));
	free_view(&view);
	return max;
}

static void
merge_input(RowWork *rw, int number, CvgSlice *state, int *source)
{
	static CvgBuf out;
	Input	   *in = &rw->inputs[number];
	CvgDescriptor *desc = &w.descs[rw->key];
	bool		by_row = w.cfg.granularity[rw->key] == CVG_GRANULARITY_ROW;
	uint32		units[NCOLS];
	int			column[NCOLS];
	CvgSide		sides[NCOLS];
	int			n = by_row ? 1 : NCOLS;
	CvgSlice	values[NCOLS];
	bool		missing[NCOLS] = {false};
	CvgRowMerge merge = {units, n, sides, values, missing, value_of, rw};
	int			i;
	int			j;

	/* unit ids ascend */
	for (i = 0; i < n; i++)
	{
		for (j = i; j > 0 && units[j - 1] > desc->columns[i + 1].unit; j--)
		{
			units[j] = units[j - 1];
			column[j] = column[j - 1];
		}
		units[j] = desc->columns[i + 1].unit;
		column[j] = i;
	}
	rw->source = source;
	rw->merging = number;
	cvg_buf_reset(&out);
	if (cvg_rowstate_merge_cells(*state, in->state, &merge, &out) != CVG_OK)
		fail(rw->key, "%s: states do not merge", rw->txn->node->name);
	rw->order = merge.order;
	rw->births = merge.births;
	rw->nundone = MUTANT(M_ENDED_COUNT) ? 0 : merge.nundone;
	rw->undone = merge.undone;
	for (i = 0; i < n; i++)
	{
		if (MUTANT(M_SIDE) && rw->order == CVG_CONCURRENT && (in->carries & (1 << column[i])))
			sides[i] = CVG_SIDE_B;
		if (sides[i] == CVG_SIDE_VALUE || sides[i] == CVG_SIDE_FOLD)
		{
			source[column[i]] = missing[i] ? FROM_NOWHERE : FROM_STATE;
			rw->kept = sides[i] == CVG_SIDE_VALUE ? int_value((CvgValue) {CVG_VALUE_BINARY, values[i]}) : 0;
		}
		if (sides[i] == CVG_SIDE_A && source[column[i]] == FROM_NOWHERE &&
			cvg_rowstate_same_write(*state, in->state, units[i]) && !MUTANT(M_SAME_WRITE_IGNORED))
			sides[i] = CVG_SIDE_B;
		if (sides[i] != CVG_SIDE_B)
			continue;
		for (j = by_row ? 0 : column[i]; j < (by_row ? NCOLS : column[i] + 1); j++)
			source[j] = in->carries & (1 << j) ? number : FROM_NOWHERE;
	}
	*state = sim_keep(cvg_buf_slice(&out));
}

CvgSlice
merge_counters(CvgSlice a, CvgSlice b)
{
	static CvgBuf out;

	if (a.len == 0 || b.len == 0)
		return a.len == 0 ? b : a;
	cvg_buf_reset(&out);
	if (cvg_crdt_merge(a, b, &out) != CVG_OK)
		fail(-1, "counters do not merge");
	return sim_keep(cvg_buf_slice(&out));
}

/* An input was merged into a row of this state. */
static void
fold_counter(RowWork *rw, const Input *in, CvgSlice before)
{
	Row		   *m = &rw->merged;
	CvgOrder	order = rw->order;
	CvgFolding	folding;

	if (rw->births != CVG_EQUAL && !MUTANT(M_BEATEN_COUNT))
	{
		if (rw->births == CVG_AFTER)
			return;
		m->n_known = false;
		order = CVG_BEFORE;
	}
	folding = in->whole ? cvg_fold_whole(m->n_known, in->has_n, order) :
		cvg_fold_delta(before, in->state, w.ids[rw->id].slice, rw->back, order);
	counters.unknown_bases += folding == CVG_FOLD_UNKNOWN && !in->whole;
	if (folding == CVG_FOLD_TAKE)
		m->n = in->n;
	else if (folding == CVG_FOLD_MERGE && in->has_n && m->n_known)
		m->n = merge_counters(m->n, in->n);
	m->n_known = folding == CVG_FOLD_TAKE || (m->n_known && folding != CVG_FOLD_UNKNOWN);
}

static void
merge(CvgArrival *a)
{
	RowWork    *rw = work_of(a);
	const Row  *local = &rw->found[a->location];
	CvgSlice	state = a->found.state;
	bool		incomplete;
	int			source[NCOLS];
	int			i;

	for (i = 0; i < NCOLS; i++)
		source[i] = rw->at.location == CVG_ROW_ABSENT || (local->known & (1 << i)) ? FROM_LOCAL : FROM_NOWHERE;
	memset(&rw->merged, 0, sizeof(Row));
	rw->merged.present = true;
	rw->merged.n_known = rw->at.location != CVG_ROW_TOMBSTONE || local->n_known;
	rw->merged.n = rw->at.location != CVG_ROW_ABSENT ? local->n : cvg_slice(NULL, 0);
	for (i = 0; i < rw->ninputs; i++)
	{
		CvgSlice	before = state;

		merge_input(rw, i, &state, source);
		if (w.cfg.counter[rw->key])
			fold_counter(rw, &rw->inputs[i], before);
		for (int k = 0; k < rw->nundone && rw->merged.n_known; k++)
			rw->merged.n = merge_counters(rw->merged.n, rw->undone[k]);
	}
	if (rw->order == CVG_CONCURRENT)
		COUNT(concurrent);
	rw->merged.state = state;
	incomplete = w.cfg.counter[rw->key] && !rw->merged.n_known;
	for (i = 0; i < NCOLS; i++)
	{
		if (source[i] == FROM_NOWHERE)
		{
			incomplete = true;
			continue;
		}
		if (source[i] == FROM_LOCAL && rw->at.location == CVG_ROW_ABSENT)
			continue;
		rw->merged.known |= 1 << i;
		if (source[i] == FROM_STATE)
			rw->merged.values[i] = rw->kept != 0 ? rw->kept : largest_of(state, w.descs[rw->key].columns[i + 1].unit);
		else
			rw->merged.values[i] = source[i] == FROM_LOCAL ? local->values[i] : rw->inputs[source[i]].values[i];
	}
	if (CELLS(rw->key) && MUTANT(M_LARGER) && a->location == CVG_ROW_LIVE)
		rw->merged.values[NCOLS - 1] = Max(rw->merged.values[NCOLS - 1], local->values[NCOLS - 1]);
	a->alive = cvg_rowstate_alive(state, a->policy);

	/* a server skips the merge then */
	Assert(!a->follows || rw->ninputs > 1 ||
		   (cvg_slice_eq(state, a->change) && rw->order == CVG_BEFORE && !a->alive));
	a->lacks = incomplete && cvg_needs_values(a, w.cfg.counter[rw->key] && !rw->merged.n_known);
	a->lacks &= !(w.cfg.bare_deletes && a->is_delete && !a->alive && !w.cfg.counter[rw->key]);
	a->lacks &= !MUTANT(M_NOT_FETCHED);
	if (!a->alive && MUTANT(M_BARE_TOMBSTONE))
		memset(rw->merged.values, 0, sizeof(rw->merged.values));
	if (MUTANT(M_LOOK_ONCE))
		a->looks = 3;
}

/* ---- moving ---- */

static void
keep(CvgArrival *a)
{
	work_of(a)->merged = work_of(a)->found[a->location];
}

/* May the merged row be visible? */
static bool
is_refused(RowWork *rw, const Row *old)
{
	bool		refused;
	LockResult	lock;

	while ((lock = violates(rw->txn, rw->key, &rw->merged, old, &refused)) != LOCKED)
		await(lock);
	return refused;
}

static CvgWrite
insert(CvgArrival *a)
{
	RowWork    *rw = work_of(a);

	give_way();

	/* nobody comes between the look for rivals and the write, as in a unique index */
	do
	{
		await_row(rw, false);
		if (txn_live(rw->txn, rw->key)->present)
			return CVG_WRITE_RETRY;
		if (is_refused(rw, NULL))
			return CVG_WRITE_VIOLATES;
	} while (lock_row(rw->txn, rw->key, true) != LOCKED);
	if (txn_live(rw->txn, rw->key)->present)
		return CVG_WRITE_RETRY;
	/* a unique index checks and inserts in one step, and we may have waited since */
	if (is_refused(rw, NULL))
		return CVG_WRITE_VIOLATES;
	txn_set_live(rw->txn, rw->key, &rw->merged);
	if (a->location == CVG_ROW_TOMBSTONE)
		COUNT(rows_resurrected);
	return CVG_WRITE_OK;
}

/* Has the live row changed since it was found?  Else it is ours. */
static bool
has_changed(RowWork *rw)
{
	const Row  *now;

	await_row(rw, false);
	now = txn_live(rw->txn, rw->key);
	return !now->present || (now->version != (int) rw->at.found.version && !(rw->at.apart && MUTANT(M_STATE_AS_READ)));
}

static CvgWrite
update(CvgArrival *a)
{
	RowWork    *rw = work_of(a);

	give_way();
	if (has_changed(rw))
		return CVG_WRITE_RETRY;
	if (is_refused(rw, &rw->found[CVG_ROW_LIVE]))
		return CVG_WRITE_VIOLATES;
	if (has_changed(rw))
		return CVG_WRITE_RETRY;
	await_row(rw, true);
	if (is_refused(rw, &rw->found[CVG_ROW_LIVE]))
		return CVG_WRITE_VIOLATES;
	txn_set_live(rw->txn, rw->key, &rw->merged);
	return CVG_WRITE_OK;
}

static CvgWrite
remove_row(CvgArrival *a)
{
	static const Row none;
	RowWork    *rw = work_of(a);

	give_way();
	if (has_changed(rw))
		return CVG_WRITE_RETRY;
	await_row(rw, true);
	txn_set_live(rw->txn, rw->key, &none);
	return CVG_WRITE_OK;
}

/* Another transaction may have put one there, too: nothing in the server keeps them apart. */
static void
put_tombstone(RowWork *rw, const Row *row)
{
	await_shelf(rw, true);
	rw->beside = *txn_tomb(rw->txn, rw->key);
	txn_set_tomb(rw->txn, rw->key, row);
}

static bool
buried_twice(CvgArrival *a)
{
	return work_of(a)->beside.present;
}

static void
bury(CvgArrival *a)
{
	put_tombstone(work_of(a), &work_of(a)->merged);
	if (a->location == CVG_ROW_LIVE)
		txn_may_pack(work_of(a)->txn, work_of(a)->key);
}

static void
quarantine(CvgArrival *a)
{
	RowWork    *rw = work_of(a);
	Txn		   *t = rw->txn;
	Bits		writes = {{0}};

	if (txn_quarantined(t, rw->key)->row.present)
		fail(rw->key, "%s: row %d is quarantined twice", t->node->name, rw->key);
	if (a->location != CVG_ROW_QUARANTINED)
	{
		writes = txn_table_seen(t, rw->key);
		memset(&rw->past, 0, sizeof(Bits));
	}
	if (a->location == CVG_ROW_ABSENT)
	{
		rw->past = writes;
		bits_remove(&rw->past, &rw->taken);
	}
	bits_join(&writes, &rw->taken);
	bits_join(&writes, &rw->writes);
	txn_quarantine(t, rw->key, &rw->merged, &writes, &rw->past);
}

/* The write is done; then, and not before, it is asked for whom the row was the reason. */
static void
wake(CvgArrival *a, bool had, bool has)
{
	RowWork    *rw = work_of(a);

	if (!RIVAL(rw->key))
		return;
	give_way();
	if (had)
		wake_rivals(rw, &rw->found[CVG_ROW_LIVE]);
	if (has)
		wake_rivals(rw, txn_live(rw->txn, rw->key));
}

static void
wake_contest(CvgArrival *a)
{
	if (RIVAL(work_of(a)->key))
		wake_contest_of(work_of(a)->txn, work_of(a)->key);
}

/*
 * A key that was nowhere has a row or tombstone now.  Another transaction may have
 * quarantined a row of it since we looked: before the commit they become one.
 */
static void
note_key(CvgArrival *a)
{
	RowWork    *rw = work_of(a);

	if (RIVAL(rw->key) && !KEYLESS(rw->key))
		note_twin(rw->txn, rw->key);
}

static void
note_delete(CvgArrival *a)
{
	txn_note_delete(work_of(a)->txn);
}

static bool
buried_since(CvgArrival *a)
{
	RowWork    *rw = work_of(a);
	Txn		   *t = rw->txn;

	give_way();
	return !(KEYLESS(rw->key) && MUTANT(M_KEYLESS_GRAVE)) &&
		(t->node->shm.deleted != rw->deleted || t->node->shm.deleters > (t->deletes ? 1 : 0));
}

static void
applied(CvgArrival *a, bool refused)
{
	if (work_of(a)->beside.present)
		fail(work_of(a)->key, "%s: a row has two tombstones", work_of(a)->txn->node->name);
	if (a->lacks && !refused && !a->alive && a->location != CVG_ROW_LIVE)
		COUNT(gave_up);
}

static const CvgArrivalOps ops = {
	.find = find,
	.take = take,
	.add = add,
	.lock_quarantine = lock_quarantine,
	.merge = merge,
	.fetch = fetch,
	.insert = insert,
	.update = update,
	.remove = remove_row,
	.bury = bury,
	.keep = keep,
	.quarantine = quarantine,
	.wake = wake,
	.wake_contest = wake_contest,
	.note_key = note_key,
	.note_delete = note_delete,
	.buried_since = buried_since,
	.buried_twice = buried_twice,
	.stable = stable,
	.had_other_ids = had_other_ids,
	.applied = applied,
};

/* ---- changes ---- */

static RowWork *
new_work(Txn *t, int key, CvgSlice state)
{
	RowWork    *rw = sim_alloc(sizeof(RowWork));

	rw->txn = t;
	rw->key = key;
	rw->id = t->id;
	rw->inputs[0].state = state;
	rw->ninputs = 1;
	rw->at.ops = &ops;
	rw->at.change = state;
	rw->at.policy = w.cfg.policy[key];
	rw->at.apart = states_outside(t->node);
	set_stable(rw);
	return rw;
}

/* As a batch of inserts does (replication/apply/apply_bulk.c), in half of the histories that have packs. */
static void
clear_key(RowWork *rw)
{
	const Row  *tomb = txn_tomb(rw->txn, rw->key);
	CvgFoundRow	grave = {tomb->state, tomb->version};

	if (w.cfg.seed % 2 == 0 && rw->at.is_insert && rw->inputs[0].carries == (1 << NCOLS) - 1 && tomb->present && tomb->version < 0 &&
		cvg_insert_replaces(rw->at.change, grave.state, rw->at.policy) && take(&rw->at, CVG_ROW_TOMBSTONE, &grave))
		COUNT(graves_replaced);
}

/* Have all nodes applied the writes to a row that this transaction sees? */
static bool
is_everywhere(Txn *t, int key)
{
	Bits		here = txn_table_seen(t, key);

	for (int i = 0; i < w.cfg.nnodes; i++)
	{
		if (!bits_subset(&here, &w.nodes[i].disk.seen[key]))
			return false;
	}
	return true;
}

/*
 * Somebody has removed the row past the extension, just before a change comes to it.  The change
 * has seen all of the row, so the peer has it.  A tombstone without values depends on the node
 * that updates the row next, which may be any.
 */
static void
lose_row(RowWork *rw)
{
	static const Row none;
	const Row  *row = txn_live(rw->txn, rw->key);

	if (rw->txn->node->index == w.cfg.lossy_node && !rw->at.is_insert &&
		row->present && cvg_rowstate_compare(rw->at.change, row->state) == CVG_AFTER &&
		(!rw->at.is_delete || !w.cfg.bare_deletes || is_everywhere(rw->txn, rw->key)) &&
		rw->txn->node->row_owner[rw->key] == NULL && lock_row(rw->txn, rw->key, true) == LOCKED)
		txn_set_live(rw->txn, rw->key, &none);
}

static void
apply_change(void *arg)
{
	RowWork    *rw = arg;

	lose_row(rw);
	clear_key(rw);
	cvg_change_apply(&rw->at);
	bits_join(&rw->txn->seen[rw->key], &rw->writes);
}

RowWork *
row_begin(Txn *t, const CvgChange *change, int key, const Entry *e, int nchange)
{
	RowWork    *rw = new_work(t, key, sim_keep(change->state));
	Input	   *in = &rw->inputs[0];
	int			i;

	rw->id = e->id;
	rw->at.is_insert = change->op == CVG_OP_INSERT;
	rw->at.is_delete = change->op == CVG_OP_DELETE;
	rw->at.origin = w.ids[e->id].slice;
	rw->at.dot = cvg_rowstate_latest(change->state, rw->at.origin);
	rw->back = change->back;
	if (nchange < e->nops)
	{
		bit_set(&rw->writes, e->ops[nchange]->index);
		/* its state brings what its writer had fetched, which may not be here yet */
		if (w.fetched_keys & (1u << key))
			bits_join(&rw->writes, &e->ops[nchange]->context);
		if (is_again(e, nchange))
			bits_join(&rw->writes, e->said[nchange]);
	}
	for (i = 0; i < change->ncolumns; i++)
	{
		if (change->cols[i] == 0)
			continue;
		if (change->cols[i] == NCOLS + 1)
		{
			in->has_n = true;
			in->n = sim_keep(change->values[i].bytes);
			continue;
		}
		in->carries |= 1 << (change->cols[i] - 1);
		in->values[change->cols[i] - 1] = int_value(change->values[i]);
	}
	in->whole = change->op == CVG_OP_INSERT;
	rw->course = course_begin(apply_change, rw);
	return rw;
}

/* A row of a peer's snapshot, which has no origin. */
RowWork *
row_begin_merge(Txn *t, int key, const Row *row, const Bits *writes)
{
	RowWork    *rw = new_work(t, key, row->state);
	Input	   *in = &rw->inputs[0];

	rw->at.is_insert = in->whole = true;
	rw->writes = *writes;
	in->carries = row->known;
	memcpy(in->values, row->values, sizeof(in->values));
	in->has_n = row->n_known;
	in->n = row->n;
	rw->course = course_begin(apply_change, rw);
	return rw;
}

bool
row_settle(Txn *t, int key)
{
	RowWork    *rw = new_work(t, key, txn_quarantined(t, key)->row.state);
	CvgFoundRow	found;

	return find(&rw->at, CVG_ROW_QUARANTINED, &found) && cvg_shelved_settle(&rw->at, CVG_ROW_QUARANTINED, &found);
}

bool
row_move(Txn *t, int key, const int *version)
{
	RowWork    *rw = new_work(t, key, version != NULL ? txn_live(t, key)->state : txn_quarantined(t, key)->row.state);

	return version != NULL ? cvg_row_displace(&rw->at, *version) : cvg_row_release(&rw->at);
}

int
row_key(const RowWork *rw)
{
	return rw->key;
}

void
row_fetched(RowWork *rw, const Fetched *answer)
{
	rw->answer = answer;
}

RowResult
row_step(RowWork *rw, int64 *delay)
{
	CourseState state = course_step(rw->course, delay);

	if (state != COURSE_WAITS)
		return state == COURSE_DONE ? ROW_DONE : ROW_FAILED;
	return rw->asked ? ROW_FETCH : ROW_AGAIN;
}
