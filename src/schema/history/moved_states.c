/*-------------------------------------------------------------------------
 *
 * moved_states.c
 *	  Rewriting row states when a column takes the former name of another.
 *
 * Without numbers, a row state identifies a column by its name.  After a RENAME, the table's
 * history can resolve that until another column takes the name.  From then on, writes to the two
 * cannot be told apart by time, because nodes that were migrated earlier wrote to the new column
 * before it existed here.  So the existing rows are updated at that moment.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/table.h"
#include "node/catalog/history.h"
#include "node/catalog/replicated.h"
#include "schema/history/moved_states.h"
#include "storage/rows/restamp.h"
#include "storage/table/relcache.h"
#include "storage/table/relrow.h"
#include "utils/rel.h"

/* A scan that rewrites row states. */
typedef struct StateRewrite
{
	const CvgUnitMove *moves;	/* which column's metadata goes where */
	int			n;
	int			nrenamed;		/* the first so many moves are of columns that still exist */
	CvgRestamp *restamp;
} StateRewrite;

/*
 * Apply the moves to the state of one row, and store it if it has changed.  Always returns true, to
 * continue the scan.  A CvgRowFn.
 */
static bool
rewrite_state(CvgRel *rel, TupleTableSlot *slot, void *arg)
{
	StateRewrite *rewrite = arg;
	CvgSlice	state = cvg_rel_state(rel, slot);
	CvgSlice	moved;
	int			n = rewrite->nrenamed;

	/* values that the state keeps for a dropped column must go; its timestamp is harmless */
	if (state.len > 0 && cvg_rowstate_has_cells(state))
		n = rewrite->n;
	moved = cvg_rel_move_units(rel, state, rewrite->moves, n);
	if (moved.data != state.data)
		cvg_restamp_row(rewrite->restamp, slot, moved, NULL);
	return true;
}

void
cvg_states_follow(Relation root, CvgRel *root_rel, CvgStamp since)
{
	int			n;
	int			npast;
	CvgPastColumn *past = cvg_history_columns(root_rel->rootid, &npast);
	CvgUnitMove *moves = cvg_history_moves(root_rel, past, npast, &n);
	StateRewrite rewrite = {moves};

	/* keep only the moves that are due now, with those of renamed columns first */
	for (int i = 0; i < n; i++)
	{
		CvgUnitMove move = moves[i];

		if (move.before != since)
			continue;
		moves[rewrite.n++] = move;
		if (move.to == 0)
			continue;
		moves[rewrite.n - 1] = moves[rewrite.nrenamed];
		moves[rewrite.nrenamed++] = move;
	}
	if (rewrite.n == 0)
		return;
	foreach_oid(child, cvg_table_tree(RelationGetRelid(root), NoLock))
	{
		Relation	relation = table_open(child, NoLock);
		CvgRel	   *rel = relation->rd_rel->relkind == RELKIND_RELATION ? cvg_rel(relation) : NULL;

		if (rel != NULL)
		{
			rewrite.restamp = cvg_restamp_begin(relation, rel->state_attnum, false);
			(void) cvg_rel_each_row(rel, relation, rewrite_state, &rewrite);
			cvg_restamp_end(rewrite.restamp);
		}
		table_close(relation, NoLock);
	}
}
