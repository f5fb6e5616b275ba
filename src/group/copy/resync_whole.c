/*-------------------------------------------------------------------------
 *
 * resync_whole.c
 *	  Tables that a resync has to copy whole.
 *
 * A resync sends only the rows that have changed.  That works as long as a row stays in one table,
 * under one key.  A DDL command that ends this (resync_commands.c) leaves the peer without the
 * tombstones from before, and the rows here cannot be matched with their later versions.  So the
 * rows that the peer has seen are removed before such a command, and the peer sends all that it
 * has.  Rows with other writes stay.
 *
 * Only running the commands shows which tables these are.  So the first merge is rolled back, and
 * the transfer goes on with their names.  They have a clock of their own, which begins empty.  The
 * spool lists the relations by their OIDs here, since names change from one command to the next.
 *
 * Rows are removed for good only if the peer has *promised*, in an 'H' message, to send their
 * table.  A peer that is older, or does not replicate the table, promises nothing, and the command
 * then runs on the rows as they are.
 *
 * The *position* of a row is the timestamp of its latest write that we lack.  The peer sends rows
 * in that order.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/tableam.h"
#include "access/xact.h"
#include "core/schema/tables.h"
#include "group/copy/resync_whole.h"
#include "node/catalog/history.h"
#include "node/peer/conn.h"
#include "node/shmem/node_clocks.h"
#include "storage/bufmgr.h"
#include "storage/rows/rowscan.h"
#include "storage/state/detached.h"
#include "storage/table/relrow.h"
#include "storage/table/user_tables.h"
#include "storage/tombstone/tombstone.h"
#include "utils/memutils.h"
#include "utils/snapmgr.h"

/* A relation whose rows a whole copy replaces. */
typedef struct WholeRelation
{
	Oid			relid;			/* a table or a partition, from before the commands */
	CvgSlice	schema;			/* of its replicated table after the commands */
	CvgSlice	table;			/* the name of that table; empty if there is none */
	bool		dropped;		/* by the commands, so nothing is lost without a copy */
	bool		promised;		/* the peer sends that table whole */
} WholeRelation;

/* ----------------------------------------------------------------
 *		The spool
 *
 * One message: varint asked_at | clock stable | clock known | for each relation:
 * varint relid | slice schema | slice table | u8 dropped
 * ----------------------------------------------------------------
 */

/* Write the list of whole tables to the spool, in place of the previous one. */
static void
store_list(const CvgWholeTables *whole, CvgResyncRow *row)
{
	CvgBuf		buf = cvg_new_buf();

	cvg_put_varint(&buf, (uint64) whole->asked_at);
	cvg_put_clock(&buf, whole->stable);
	cvg_put_clock(&buf, whole->known);
	foreach_ptr(WholeRelation, listed, whole->relations)
	{
		cvg_put_varint(&buf, listed->relid);
		cvg_put_slice(&buf, listed->schema);
		cvg_put_slice(&buf, listed->table);
		cvg_put_u8(&buf, listed->dropped);
	}
	cvg_spool_delete(row->peer, CVG_SPOOL_WHOLE);
	cvg_spool_add(row, CVG_SPOOL_WHOLE, 0, cvg_buf_slice(&buf));
}

/* Mark the listed relations whose tables the peer has promised in its last answer. */
static void
read_promises(CvgWholeTables *whole, const char *peer)
{
	CvgSpoolCursor cursor = {peer, CVG_SPOOL_PROMISES};
	CvgSlice	message;

	while (cvg_spool_next(&cursor, &message))
	{
		CvgReader	r = cvg_reader(cvg_slice(message.data + 1, message.len - 1));
		CvgSlice	schema = cvg_get_object_name(&r);
		CvgSlice	table = cvg_get_numbered_name(&r);

		cvg_check_message(cvg_reader_finish(&r, NULL), peer, "table");
		foreach_ptr(WholeRelation, listed, whole->relations)
			listed->promised |= cvg_slice_eq(listed->schema, schema) &&
				cvg_slice_eq(listed->table, table);
	}
}

CvgWholeTables
cvg_whole_read(const char *peer)
{
	CvgSpoolCursor cursor = {peer, CVG_SPOOL_WHOLE};
	CvgWholeTables whole = {.known = cvg_make_clock(NULL, 0)};
	CvgSlice	message;
	CvgReader	r;

	Assert(IsTransactionState());
	if (!cvg_spool_next(&cursor, &message))
		return whole;
	r = cvg_reader(message);
	whole.asked_at = (int64) cvg_get_varint(&r);
	whole.stable = cvg_get_clock(&r);
	whole.known = cvg_get_clock(&r);
	while (cvg_reader_has_more(&r))
	{
		WholeRelation *listed = palloc0_object(WholeRelation);

		listed->relid = (Oid) cvg_get_varint(&r);
		listed->schema = cvg_get_slice(&r, r.len);
		listed->table = cvg_get_slice(&r, r.len);
		listed->dropped = cvg_get_u8(&r) != 0;
		whole.relations = lappend(whole.relations, listed);
	}
	cvg_check_message(r.status, peer, "list of tables");
	read_promises(&whole, peer);
	return whole;
}

void
cvg_whole_put_request(const CvgWholeTables *whole, CvgResyncRequest *req)
{
	CvgBuf		names = cvg_new_buf();
	const WholeRelation *last = NULL;

	/* the partitions of a table follow one another, so most repetitions are left out */
	foreach_ptr(WholeRelation, listed, whole->relations)
	{
		if (listed->table.len == 0 || (last != NULL && cvg_slice_eq(last->table, listed->table) &&
									   cvg_slice_eq(last->schema, listed->schema)))
			continue;
		cvg_put_slice(&names, listed->schema);
		cvg_put_slice(&names, listed->table);
		last = listed;
	}
	req->whole_tables = cvg_buf_slice(&names);
	req->whole_known = whole->known;
}

void
cvg_whole_checkpoint(const CvgWholeTables *whole, CvgResyncRow *row, CvgSlice horizon,
					 CvgStamp position)
{
	CvgWholeTables next = *whole;
	CvgBuf		known = cvg_new_buf();

	if (whole->asked_at == 0)
		return;
	cvg_check_message(cvg_resync_resume(whole->known, horizon, position, &known), row->peer,
					  "checkpoint");
	next.known = cvg_buf_slice(&known);
	store_list(&next, row);
}

/* ----------------------------------------------------------------
 *		Removing rows
 * ----------------------------------------------------------------
 */

/* The argument of remove_if_chosen(). */
typedef struct Removal
{
	Relation	relation;
	CvgRemovesFn removes;
	void	   *arg;
} Removal;

/* Remove a row if it has a state that the Removal chooses.  Returns true, to continue the scan. */
static bool
remove_if_chosen(CvgRel *rel, TupleTableSlot *slot, void *arg)
{
	const Removal *removal = arg;
	CvgSlice	state = cvg_rel_state(rel, slot);

	if (state.len > 0 && removal->removes(state, removal->arg))
		cvg_remove_row(removal->relation, rel, slot);
	return true;
}

/* Remove what fn chooses of a table's quarantined rows. */
static void
remove_quarantined(Oid rootid, CvgRemovesFn fn, void *arg)
{
	MemoryContext mcxt = AllocSetContextCreate(CurrentMemoryContext, "pg_converge removed row",
											   ALLOCSET_DEFAULT_SIZES);
	Snapshot	snapshot = RegisterSnapshot(GetLatestSnapshot());
	CvgShelfScan scan;

	cvg_shelf_begin(&scan, CVG_QUARANTINE, rootid, PG_INT64_MIN, PG_INT64_MAX, snapshot);
	while (cvg_shelf_next(&scan))
	{
		MemoryContext old = MemoryContextSwitchTo(mcxt);
		CvgShelved	row;

		CHECK_FOR_INTERRUPTS();
		cvg_shelf_row(&scan, &row);
		if (fn(row.state, arg))
			(void) cvg_shelf_delete(CVG_QUARANTINE, &row.tid);
		MemoryContextSwitchTo(old);
		MemoryContextReset(mcxt);
	}
	cvg_shelf_end(&scan);
	UnregisterSnapshot(snapshot);
	MemoryContextDelete(mcxt);
}

void
cvg_remove_rows(List *tree, CvgRemovesFn fn, void *arg)
{
	Assert(tree != NIL);
	cvg_foreach_leaf(leaf, tree, NoLock)
	{
		CvgRel	   *rel = cvg_rel_or_detached(leaf);

		if (rel != NULL)
			(void) cvg_rel_each_row(rel, leaf, remove_if_chosen, &(Removal) {leaf, fn, arg});
	}
	remove_quarantined(linitial_oid(tree), fn, arg);
	CommandCounterIncrement();
}

/* ----------------------------------------------------------------
 *		Merging
 * ----------------------------------------------------------------
 */

void
cvg_whole_check_stable(CvgWholeTables *whole, CvgSlice stable)
{
	/* the copy could bring back a row that was deleted here after the peer read it */
	if (!cvg_slice_eq(whole->stable, stable))
		whole->asked_at = 0;
}

/* Return the entry of a relation in whole->relations, or NULL. */
static WholeRelation *
find_listed(const CvgWholeTables *whole, Oid relid)
{
	foreach_ptr(WholeRelation, listed, whole->relations)
	{
		if (listed->relid == relid)
			return listed;
	}
	return NULL;
}

/*
 * Return the members of a partition tree that are older than this transaction.  Returns NIL if the
 * tree has neither pages nor quarantined rows.
 */
static List *
old_relations(List *tree)
{
	List	   *old = NIL;
	bool		any_rows = cvg_shelf_has(CVG_QUARANTINE, linitial_oid(tree), PG_INT64_MIN,
										 PG_INT64_MAX, NULL);

	cvg_foreach_relation(member, tree, NoLock)
	{
		if (member->rd_createSubid == InvalidSubTransactionId)
			old = lappend_oid(old, RelationGetRelid(member));
		any_rows |= member->rd_rel->relkind == RELKIND_RELATION &&
			RelationGetNumberOfBlocks(member) > 0;
	}
	return any_rows ? old : NIL;
}

bool
cvg_whole_is_promised(const CvgWholeTables *whole, Oid relid)
{
	const WholeRelation *listed = find_listed(whole, relid);

	return listed != NULL && listed->promised;
}

/* Does the clock at "seen" cover all writes of a row?  A CvgRemovesFn. */
static bool
is_seen(CvgSlice state, void *seen)
{
	return cvg_rowstate_covered(state, *(CvgSlice *) seen);
}

bool
cvg_whole_replace(CvgWholeTables *whole, Oid relid, CvgSlice seen, int64 command,
				  MemoryContext mcxt)
{
	List	   *tree = cvg_table_tree(relid, AccessExclusiveLock);
	List	   *relations = old_relations(tree);
	bool		asked = command <= whole->asked_at;
	bool		promised = true;

	foreach_oid(member, relations)
	{
		const WholeRelation *listed = find_listed(whole, member);

		asked &= listed != NULL;
		promised &= listed != NULL && (listed->promised || listed->dropped);
	}
	if (relations == NIL || (asked && !promised))
		return relations == NIL;
	if (!asked)
	{
		MemoryContext old = MemoryContextSwitchTo(mcxt);

		whole->wanted = list_concat_unique_oid(whole->wanted, relations);
		MemoryContextSwitchTo(old);
	}

	/* also in an attempt that will be rolled back, so that its later commands succeed */
	cvg_remove_rows(tree, is_seen, &seen);
	return true;
}

void
cvg_whole_name_wanted(CvgWholeTables *whole)
{
	foreach_oid(relid, whole->wanted)
	{
		if (find_listed(whole, relid) == NULL)
		{
			whole->relations = lappend(whole->relations, palloc0_object(WholeRelation));
			((WholeRelation *) llast(whole->relations))->relid = relid;
		}
	}
	foreach_ptr(WholeRelation, listed, whole->wanted != NIL ? whole->relations : NIL)
	{
		Oid			root = cvg_registered_root(listed->relid);
		const CvgDescriptor *desc = OidIsValid(root) ? cvg_rel_by_oid(root)->desc : NULL;

		listed->schema = listed->table = cvg_slice(NULL, 0);
		listed->dropped = get_rel_name(listed->relid) == NULL;
		if (desc == NULL)
			continue;
		listed->schema = cvg_slice_copy(desc->schema);
		listed->table = cvg_slice_copy(cvg_numbered_name(desc->table, desc->number));
	}
}

void
cvg_whole_ask(CvgWholeTables *whole, CvgResyncRow *row, CvgSlice stable)
{
	whole->asked_at = row->messages;
	whole->stable = stable;
	whole->known = cvg_make_clock(NULL, 0);
	store_list(whole, row);
}
