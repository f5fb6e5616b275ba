/*
 * relog.c: a node says a row again, for others that may have lost it: storage/rows/relog.c.
 */
#include "sim.h"

static Op *
latest_op(int key, CvgSlice state)
{
	CvgDot		dot = cvg_rowstate_last_dot(state);
	int			i;

	for (i = w.nops[key] - 1; i >= 0; i--)
	{
		if (w.ops[key][i]->stamp == dot.stamp &&
			cvg_slice_eq(w.ids[w.ops[key][i]->id].slice, dot.replica))
			return w.ops[key][i];
	}
	return NULL;
}

/* The row, or the tombstone, as an insert with its present state: it has no new dot. */
static void
log_again(Txn *t, int key, const Row *row)
{
	CvgBuf	   *out = &t->changes;
	bool		counter = w.cfg.counter[key] && row->n.len > 0;
	Op		   *op = latest_op(key, row->state);
	Bits	   *said = sim_alloc(sizeof(Bits));
	size_t		start;
	int			i;

	if (op == NULL)
		return;
	start = cvg_change_start(out, 'I', Min(key, w.cfg.keyless), row->state);
	if (!KEYLESS(key))
		put_int(out, key);
	cvg_change_columns(out, NCOLS + 1 + counter);
	cvg_put_varint(out, 0);
	put_int(out, key);
	for (i = 0; i < NCOLS; i++)
	{
		cvg_put_varint(out, i + 1);
		put_int(out, row->values[i]);
	}
	if (counter)
	{
		cvg_put_varint(out, NCOLS + 1);
		cvg_put_value(out, CVG_VALUE_BINARY, row->n.data, row->n.len);
	}
	cvg_change_finish(out, start);
	*said = txn_table_seen(t, key);
	t->said[t->nchanges] = said;
	t->ops[t->nchanges++] = op;
	COUNT(said_again);
	TRACE("%s: says %d again: %s", t->node->name, key, show_row(key, row));
}

/* The caller has drawn a stamp, and then locked the row. */
void
say_again(Txn *t, int key)
{
	const Row  *row = txn_live(t, key);

	if (!row->present)
		row = txn_tomb(t, key);
	if (row->present && row->known == (1 << NCOLS) - 1 && row->n_known &&
		!state_stable(row->state, t->node->shm.stable))
		log_again(t, key, row);
}
