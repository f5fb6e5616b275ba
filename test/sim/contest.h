/*
 * contest.h: rows that exclude each other, by how many columns.
 */
#ifndef CVG_SIM_CONTEST_H
#define CVG_SIM_CONTEST_H

#include "sim.h"

/* So many columns are unique, each for itself: x, then y, then z. */
static inline int
unique_columns(void)
{
	return 1 + (int) (w.cfg.seed / 8 % NCOLS);
}

/* Those in which two rows want the same, as bits. */
static inline uint32
same_claims(const int *a, const int *b)
{
	uint32		same = 0;

	for (int c = 0; c < unique_columns(); c++)
		same |= a[c] == b[c] ? 1u << c : 0;
	return same;
}

/*
 * How far ahead must a row that was just written come to be before those that wait for its value?
 * By the rows, and by their writes.
 */
extern int	must_be_ahead(Txn *t, int key, const Row *row, int column);
extern void check_is_ahead(Txn *t, int key, const Row *row, Op *op);

/* A visible row has changed: who wants what it had, or has now, is looked at. */
extern void wake_wanting(Txn *t, const Row *row);

/*
 * A quarantined row is about to change: so are those that want what it or its visible rivals have.
 */
extern void wake_contest_of(Txn *t, int key);

#endif							/* CVG_SIM_CONTEST_H */
