/*-------------------------------------------------------------------------
 *
 * preexisting_rows.c
 *	  Rows that were in a table when create_group(), or a command of another node, replicated it.
 *
 * The first node of a group has nobody to send its rows to, so they are neither read nor logged.
 * Instead its log begins with an entry that is missing.  A node that joins copies the rows anyway,
 * and one that is added by hand finds the gap, and resyncs.
 *
 * Rows that are there when replicate() is called are new to the group, and win over what others
 * have written before.  Not so with another node's command: it comes later than it was issued, and
 * meanwhile the other node may have changed or deleted its rows.  So the rows here get no
 * state at first.  The entry that has the command has the other node's rows, too; they take
 * the place of those with their keys, and what was written to them since comes after them.
 * Rows that are left without a state then are this node's, and new.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/table.h"
#include "node/catalog/replicated.h"
#include "replication/capture/capture.h"
#include "replication/capture/capture_int.h"
#include "storage/log/attach.h"
#include "storage/log/changelog.h"
#include "storage/table/crdt_column.h"
#include "storage/table/relcache.h"
#include "storage/table/restamp.h"
#include "utils/lsyscache.h"
#include "utils/rel.h"

/* The tables of cvg_leave_rows_unlogged(), in the memory of its caller. */
static List *unlogged = NIL;

void
cvg_leave_rows_unlogged(List *tables)
{
	unlogged = tables;
	if (tables != NIL)
		cvg_log_skip_entry(cvg_db());
}

bool
cvg_rows_stay_unlogged(const CvgRel *rel)
{
	return list_member_oid(unlogged, rel->rootid);
}

typedef struct LeftOver
{
	CvgWriter	w;
	CvgRestamp *restamp;
	CvgSlice	state;			/* that they all get */
	bool		any;
} LeftOver;

static bool
begin_row(CvgRel *rel, TupleTableSlot *slot, void *arg)
{
	LeftOver   *l = arg;
	CvgReplaced replaced;

	if (cvg_rel_state(rel, slot).len > 0)
		return true;
	l->any = true;
	cvg_replaced_init(&replaced, rel);
	cvg_crdt_keep_columns(rel, slot, &replaced);
	cvg_restamp_row(l->restamp, slot, l->state, &replaced);
	return true;
}

static bool
capture_row(CvgRel *rel, TupleTableSlot *slot, void *arg)
{
	const LeftOver *l = arg;

	if (cvg_slice_eq(cvg_rel_state(rel, slot), l->state))
		cvg_log_inserted(&l->w, slot, l->state);
	return true;
}

static void
capture_relation(Relation relation, CvgRel *rel, CvgSlice state)
{
	LeftOver	l = {{cvg_db(), relation, rel},
					 cvg_restamp_begin(relation, rel->state_attnum, false),
					 state,
					 false};

	(void) cvg_rel_each_row(rel, relation, begin_row, &l);
	cvg_restamp_end(l.restamp);
	CommandCounterIncrement();
	if (l.any)
		(void) cvg_rel_each_row(rel, relation, capture_row, &l);
}

void
cvg_capture_left_over(Oid relid, CvgSlice state)
{
	List	   *tree = get_rel_name(relid) != NULL ? cvg_table_tree(relid, AccessShareLock) : NIL;

	foreach_oid(member, tree)
	{
		Relation	relation = table_open(member, RowExclusiveLock);
		CvgRel	   *rel = cvg_rel(relation);

		/* a later command may have ended it */
		if (rel != NULL && relation->rd_rel->relkind == RELKIND_RELATION)
			capture_relation(relation, rel, state);
		table_close(relation, NoLock);
	}
}
