/*-------------------------------------------------------------------------
 *
 * resync_whole.c
 *	  Tables that a resync has to copy whole.
 *
 * Clocks and tombstones tell what has changed as long as a row stays in one table, under one key.
 * A command that ends this leaves the peer without the tombstones from before, and the rows here
 * without a way to meet their later versions.  So the rows that the peer has seen are removed
 * before such a command, and the peer sends all that it has.  Rows with other writes stay.
 *
 * Only running the commands shows which tables these are.  So the first merge is rolled back, and
 * the transfer goes on with their names.  They have a clock of their own, which begins empty.  The
 * spool lists the relations by their OIDs here, since names change from one command to the next.
 *
 * Rows are removed for good only if the peer has promised their table.  One that is older, or does
 * not replicate the table, promises nothing, and the command then runs on the rows as they are.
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
#include "storage/table/detached.h"
#include "storage/table/relrow.h"
#include "storage/table/repack_log.h"
#include "storage/table/user_tables.h"
#include "storage/tombstone/tombstone.h"
#include "utils/memutils.h"
#include "utils/snapmgr.h"

typedef struct Listed
{
	Oid			relid;			/* a table or a partition, from before the commands */
	CvgSlice	schema;			/* of its table after them; */
	CvgSlice	table;			/* empty if that is not replicated */
	bool		dropped;		/* by the commands, so nothing is lost without a copy */
	bool		promised;
} Listed;

/* ----------------------------------------------------------------
 *		The spool
 *
 * One message: varint asked_at | clock stable | clock known | for each relation:
 * varint relid | slice schema | slice table | u8 dropped
 * ----------------------------------------------------------------
 */

static void
store(const CvgWhole *whole, CvgResyncRow *row)
{
	CvgBuf		buf = cvg_new_buf();

	cvg_put_varint(&buf, (uint64) whole->asked_at);
	cvg_put_clock(&buf, whole->stable);
	cvg_put_clock(&buf, whole->known);
	foreach_ptr(Listed, listed, whole->relations)
	{
		cvg_put_varint(&buf, listed->relid);
		cvg_put_slice(&buf, listed->schema);
		cvg_put_slice(&buf, listed->table);
		cvg_put_u8(&buf, listed->dropped);
	}
	cvg_spool_delete(row->peer, CVG_SPOOL_WHOLE);
	cvg_spool_add(row, CVG_SPOOL_WHOLE, 0, cvg_buf_slice(&buf));
}

static void
read_promises(CvgWhole *whole, const char *peer)
{
	CvgSpoolCursor cursor = {peer, CVG_SPOOL_PROMISES};
	CvgSlice	message;

	while (cvg_spool_next(&cursor, &message))
	{
		CvgReader	r = cvg_reader(cvg_slice(message.data + 1, message.len - 1));
		CvgSlice	schema = cvg_get_object_name(&r);
		CvgSlice	table = cvg_get_numbered_name(&r);

		cvg_check_message(cvg_reader_finish(&r, NULL), peer, "table");
		foreach_ptr(Listed, listed, whole->relations)
			listed->promised |= cvg_slice_eq(listed->schema, schema) &&
				cvg_slice_eq(listed->table, table);
	}
}

CvgWhole
cvg_whole_read(const char *peer)
{
	CvgSpoolCursor cursor = {peer, CVG_SPOOL_WHOLE};
	CvgWhole	whole = {.known = cvg_make_clock(NULL, 0)};
	CvgSlice	message;
	CvgReader	r;

	if (!cvg_spool_next(&cursor, &message))
		return whole;
	r = cvg_reader(message);
	whole.asked_at = (int64) cvg_get_varint(&r);
	whole.stable = cvg_get_clock(&r);
	whole.known = cvg_get_clock(&r);
	while (cvg_reader_has_more(&r))
	{
		Listed	   *listed = palloc0_object(Listed);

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

/* The partitions of a table follow one another, so most repetitions are left out. */
void
cvg_whole_put_request(const CvgWhole *whole, CvgResyncRequest *req)
{
	CvgBuf		names = cvg_new_buf();
	const Listed *last = NULL;

	foreach_ptr(Listed, listed, whole->relations)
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
cvg_whole_checkpoint(const CvgWhole *whole, CvgResyncRow *row, CvgSlice horizon, CvgStamp position)
{
	CvgWhole	next = *whole;
	CvgBuf		known = cvg_new_buf();

	if (whole->asked_at == 0)
		return;
	cvg_check_message(cvg_resync_resume(whole->known, horizon, position, &known), row->peer,
					  "checkpoint");
	next.known = cvg_buf_slice(&known);
	store(&next, row);
}

/* ----------------------------------------------------------------
 *		Removing rows
 * ----------------------------------------------------------------
 */

typedef struct Removal
{
	Relation	relation;
	CvgSlice	seen;
} Removal;

void
cvg_remove_row(Relation relation, CvgRel *rel, TupleTableSlot *slot)
{
	CvgStateEntry entry;
	CvgKey		key;

	if (rel->state_attnum == 0)
	{
		cvg_key_of_row(rel, slot, cvg_slice(NULL, 0), &key);
		cvg_state_find(rel, &key, NULL, &entry);
		cvg_state_delete(rel, &key, &entry);
	}
	simple_table_tuple_delete(relation, &slot->tts_tid, GetActiveSnapshot());
	cvg_repack_log(relation, slot, NULL);
}

/* A CvgRowFn.  A row without a state was never sent. */
static bool
remove_if_seen(CvgRel *rel, TupleTableSlot *slot, void *arg)
{
	const Removal *removal = arg;
	CvgSlice	state = cvg_rel_state(rel, slot);

	if (state.len > 0 && cvg_rowstate_covered(state, removal->seen))
		cvg_remove_row(removal->relation, rel, slot);
	return true;
}

static void
remove_quarantined(Oid relid, CvgSlice seen)
{
	MemoryContext mcxt = AllocSetContextCreate(CurrentMemoryContext, "pg_converge removed row",
											   ALLOCSET_DEFAULT_SIZES);
	Snapshot	snapshot = RegisterSnapshot(GetLatestSnapshot());
	CvgShelfScan scan;

	cvg_shelf_begin(&scan, CVG_QUARANTINE, relid, PG_INT64_MIN, PG_INT64_MAX, snapshot);
	while (cvg_shelf_next(&scan))
	{
		MemoryContext old = MemoryContextSwitchTo(mcxt);
		CvgShelved	row;

		CHECK_FOR_INTERRUPTS();
		cvg_shelf_row(&scan, &row);
		if (cvg_rowstate_covered(row.state, seen))
			(void) cvg_shelf_delete(CVG_QUARANTINE, &row.tid);
		MemoryContextSwitchTo(old);
		MemoryContextReset(mcxt);
	}
	cvg_shelf_end(&scan);
	UnregisterSnapshot(snapshot);
	MemoryContextDelete(mcxt);
}

static void
remove_seen(List *tree, CvgSlice seen)
{
	cvg_foreach_leaf(leaf, tree, NoLock)
	{
		CvgRel	   *rel = cvg_rel_or_detached(leaf);

		if (rel != NULL)
			(void) cvg_rel_each_row(rel, leaf, remove_if_seen, &(Removal) {leaf, seen});
	}
	remove_quarantined(linitial_oid(tree), seen);
	CommandCounterIncrement();
}

/* ----------------------------------------------------------------
 *		Merging
 * ----------------------------------------------------------------
 */

/* The copy would bring back a row that was deleted and forgotten here after it was read. */
void
cvg_whole_check_stable(CvgWhole *whole, CvgSlice stable)
{
	if (!cvg_slice_eq(whole->stable, stable))
		whole->asked_at = 0;
}

static Listed *
find_listed(const CvgWhole *whole, Oid relid)
{
	foreach_ptr(Listed, listed, whole->relations)
	{
		if (listed->relid == relid)
			return listed;
	}
	return NULL;
}

/* The members of a tree that are older than this transaction; NIL if none of them has rows. */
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
cvg_whole_replace(CvgWhole *whole, Oid relid, CvgSlice seen, int64 command, MemoryContext mcxt)
{
	List	   *tree = cvg_table_tree(relid, AccessExclusiveLock);
	List	   *relations = old_relations(tree);
	bool		asked = command <= whole->asked_at;
	bool		promised = true;

	foreach_oid(member, relations)
	{
		const Listed *listed = find_listed(whole, member);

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

	/* also without a copy, so that the later commands get through */
	remove_seen(tree, seen);
	return true;
}

void
cvg_whole_name_wanted(CvgWhole *whole)
{
	foreach_oid(relid, whole->wanted)
	{
		if (find_listed(whole, relid) == NULL)
		{
			whole->relations = lappend(whole->relations, palloc0_object(Listed));
			((Listed *) llast(whole->relations))->relid = relid;
		}
	}
	foreach_ptr(Listed, listed, whole->wanted != NIL ? whole->relations : NIL)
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
cvg_whole_ask(CvgWhole *whole, CvgResyncRow *row, CvgSlice stable)
{
	whole->asked_at = row->messages;
	whole->stable = stable;
	whole->known = cvg_make_clock(NULL, 0);
	store(whole, row);
}
