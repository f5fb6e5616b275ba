/*-------------------------------------------------------------------------
 *
 * refill.c
 *	  converge.refill(): copying the rows from a peer that this node has lost with a page.
 *
 * Unlike repair(), this changes no other node, and no row that can be read.  So it is also safe for
 * a table that differs on purpose.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "api/compare/differences.h"
#include "node/catalog/comparisons.h"
#include "node/catalog/damage.h"
#include "node/catalog/replicated.h"
#include "replication/apply/replace_rows.h"
#include "storage/loss/lost_row.h"
#include "storage/rows/unreadable.h"
#include "storage/table/relrow.h"
#include "utils/builtins.h"
#include "utils/snapmgr.h"

#define PATIENCE_MS		10000	/* how long to wait for changes that are in transit */

/* The state of one call. */
typedef struct Refill
{
	CvgComparison c;			/* first, so that its callback can cast to this struct */
	MemoryContext mcxt;
	List	   *missing;		/* of CvgReplacement */
	List	   *left;			/* keys (CvgSlice) of the rows that go on differing */
} Refill;

/*
 * If a row has a value that cannot be read, remove it from the Relation "leaf" without telling the
 * peers.  Its other values become a loss.  A CvgRowFn.
 */
static bool
remove_if_unreadable(CvgRel *rel, TupleTableSlot *row, void *leaf)
{
	if (cvg_clear_unreadable(row))
	{
		cvg_keep_removed(rel, row);
		simple_table_tuple_delete(leaf, &row->tts_tid, GetActiveSnapshot());
	}
	return true;
}

/* Add a differing row to one of the lists of the Refill. */
static void
note_row(CvgComparison *c, const CvgDifferingRow *row)
{
	Refill	   *refill = (Refill *) c;
	MemoryContext old = MemoryContextSwitchTo(refill->mcxt);
	CvgReplacement *r = cvg_replacement(row->key, row->row_here, row->row_there);

	r->contests = cvg_row_is_missing(&row->here, &row->there);
	if (r->contests)
		refill->missing = lappend(refill->missing, r);
	else
		refill->left = lappend(refill->left, &r->key);
	MemoryContextSwitchTo(old);
}

/* converge.refill(table, peer): copy the rows that are missing or unreadable, and count them. */
CVG_FUNCTION(refill)
{
	Oid			relid = PG_GETARG_OID(0);
	Relation	root = cvg_open_to_compare(relid);
	Refill		refill = {{relid, text_to_cstring(PG_GETARG_TEXT_PP(1)),.patience_ms = PATIENCE_MS,
						   .found = note_row}, CurrentMemoryContext};
	int64		copied = 0;

	PreventCommandIfReadOnly("refill()");
	cvg_foreach_leaf(leaf, cvg_lock_table_tree(relid, RowExclusiveLock), NoLock)
		(void) cvg_rel_each_row(cvg_rel(leaf), leaf, remove_if_unreadable, leaf);
	CommandCounterIncrement();
	PushActiveSnapshot(GetLatestSnapshot());
	cvg_compare(&refill.c);
	PopActiveSnapshot();
	(void) cvg_lock_table_tree(relid, ShareRowExclusiveLock);
	cvg_replace_rows(relid, refill.missing);
	foreach_ptr(CvgReplacement, r, refill.missing)
	{
		copied += r->done;
		if (!r->done)
			refill.left = lappend(refill.left, &r->key);
	}
	cvg_comparison_settle(relid, refill.c.peer, refill.left);
	cvg_damage_forget(relid, CVG_DAMAGE_UNREADABLE);

	/* the comparison reports what is still missing */
	if (copied < list_length(refill.missing))
		cvg_comparison_make_due(relid);
	if (refill.left != NIL)
		ereport(NOTICE,
				(errmsg_plural("%d other row differs from peer \"%s\"",
							   "%d other rows differ from peer \"%s\"", list_length(refill.left),
							   list_length(refill.left), refill.c.peer),
				 errhint("See converge.compare().")));
	table_close(root, NoLock);
	PG_RETURN_INT64(copied);
}
