/*-------------------------------------------------------------------------
 *
 * preexisting_rows.c
 *	  Rows that were in a table when create_group(), or a command of another node, replicated it.
 *
 * converge.replicate() usually logs each existing row as an insert (whole_tables.c).  This file has
 * the two exceptions.
 *
 * The first node of a group has nobody to send its rows to, so they are neither read nor logged.
 * Instead its change log begins with a missing entry.  A node that joins copies the rows anyway,
 * and a manually configured node finds the gap, and resyncs.
 *
 * Rows that are there when replicate() is called are new to the group, and win over what others
 * have written before.  That would be wrong when another node's command replicates the table: the
 * command arrives later than it was issued, and meanwhile the other node may have changed or
 * deleted its rows.  So our rows get no state at first.  The entry that has the command has the
 * other node's rows, too.  They replace our rows with the same keys, and later writes to them
 * follow in the log.  The rows that are *left over*, without a state, exist only on this node, and
 * are logged as new.  In a table without a key, each of them gets a birth of its own.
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
#include "storage/log/xactlog.h"
#include "storage/merge/crdt_column.h"
#include "storage/rows/restamp.h"
#include "storage/table/relcache.h"
#include "utils/lsyscache.h"
#include "utils/rel.h"

/* The tables that were passed to cvg_leave_rows_unlogged(), in the memory of its caller. */
static List *unlogged = NIL;

/*
 * Have the existing rows of these tables (a list of OIDs) reach other nodes by a copy, and not
 * through the log.  The transaction must go on to replicate the tables, and then call this with
 * NIL.
 */
void
cvg_leave_rows_unlogged(List *tables)
{
	unlogged = tables;
	if (tables != NIL)
		cvg_log_skip_entry(cvg_db());
}

/* Is this table among those that were passed to cvg_leave_rows_unlogged()? */
bool
cvg_rows_stay_unlogged(const CvgRel *rel)
{
	return list_member_oid(unlogged, rel->rootid);
}

/* The state of the two scans for the left-over rows of one relation. */
typedef struct LeftOverScan
{
	CvgWriter	w;
	CvgRestamp *restamp;		/* writes the states */
	CvgSlice	state;			/* the state that all such rows get */
	bool		is_keyless;		/* then each gets another one instead */
	bool		any;			/* was such a row found? */
} LeftOverScan;

/* Is there a tombstone for the key of a row without a state, from another partition? */
static bool
has_tombstone(const LeftOverScan *l, TupleTableSlot *slot)
{
	CvgShelved	grave;
	CvgKey		key;

	if (l->is_keyless || l->w.rel->rootid == l->w.rel->relid)
		return false;
	cvg_key_of_row(l->w.rel, slot, cvg_slice(NULL, 0), &key);
	return cvg_find_tombstone(&l->w, &key, &grave);
}

/*
 * Give a row the state of left-over rows, if it has no state, or write it over its key's tombstone.
 * "arg" is the LeftOverScan.  Always returns true, to continue the scan.
 */
static bool
give_state(CvgRel *rel, TupleTableSlot *slot, void *arg)
{
	LeftOverScan   *l = arg;
	CvgReplaced replaced;
	CvgBuf		own = cvg_new_buf();

	if (cvg_rel_state(rel, slot).len > 0)
		return true;
	if (has_tombstone(l, slot))
	{
		cvg_write_row_anew(&l->w, l->restamp, slot, cvg_slice(NULL, 0));
		return true;
	}
	if (l->is_keyless &&
		cvg_rowstate_insert(cvg_slice(NULL, 0), cvg_slice_cstring(cvg_db()->replica_id),
							cvg_xactlog_stamp(cvg_db()), false, &own) != CVG_OK)
		elog(ERROR, "could not form the state of a new row");
	l->any = true;
	cvg_replaced_init(&replaced, rel);

	/* values of CRDT types may have flags that replicated rows must not have; clear them */
	cvg_crdt_keep_columns(rel, slot, &replaced);
	cvg_restamp_row(l->restamp, slot, l->is_keyless ? cvg_buf_slice(&own) : l->state, &replaced);
	return true;
}

/*
 * Log a row as inserted, if it has the state of left-over rows.  "arg" is the LeftOverScan.  Always
 * returns true, to continue the scan.
 */
static bool
capture_row(CvgRel *rel, TupleTableSlot *slot, void *arg)
{
	LeftOverScan *l = arg;
	CvgSlice	state = cvg_rel_state(rel, slot);

	if (l->is_keyless ? cvg_is_own_state(&l->w, state) : cvg_slice_eq(state, l->state))
		cvg_log_inserted(&l->w, slot, state);
	return true;
}

/*
 * Give the left-over rows of a plain table or leaf partition this state, and log them in a second
 * scan.
 */
static void
capture_relation(Relation relation, CvgRel *rel, CvgSlice state)
{
	LeftOverScan	l = {{cvg_db(), relation, rel},
					 cvg_restamp_begin(relation, rel->state_attnum, false),
					 state,
					 cvg_is_birth_index(rel->key_index)};

	Assert(relation->rd_rel->relkind == RELKIND_RELATION);
	(void) cvg_rel_each_row(rel, relation, give_state, &l);
	cvg_restamp_end(l.restamp);
	CommandCounterIncrement();
	if (l.any)
		(void) cvg_rel_each_row(rel, relation, capture_row, &l);
}

/*
 * Give the left-over rows of a table and its partitions this state, and log them as inserts.
 * Called at the end of an entry whose command has replicated the table or attached it as a
 * partition.  The table may have been dropped since.
 */
void
cvg_capture_left_over(Oid relid, CvgSlice state)
{
	List	   *tree = get_rel_name(relid) != NULL ? cvg_table_tree(relid, AccessShareLock) : NIL;

	foreach_oid(member, tree)
	{
		Relation	relation = table_open(member, RowExclusiveLock);
		CvgRel	   *rel = cvg_rel(relation);

		/* a later command may have stopped its replication */
		if (rel != NULL && relation->rd_rel->relkind == RELKIND_RELATION)
			capture_relation(relation, rel, state);
		table_close(relation, NoLock);
	}
}
