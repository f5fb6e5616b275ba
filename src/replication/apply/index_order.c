/*-------------------------------------------------------------------------
 *
 * index_order.c
 *	  Checking that a table's indexes still find its rows.
 *
 * The operating system's library decides how text is sorted, and an upgrade may change that.  A row
 * that its index no longer finds would look missing when we apply another node's change to it, and
 * be inserted a second time.  The collation version that the server records may not change, so each
 * applying process checks for itself, before its first change to a table (apply_map.c): it reads
 * the rows of some blocks and looks them up.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/htup_details.h"
#include "access/table.h"
#include "catalog/pg_am.h"
#include "catalog/pg_collation.h"
#include "catalog/pg_inherits.h"
#include "common/pg_prng.h"
#include "replication/apply/apply_int.h"
#include "storage/lmgr.h"
#include "utils/snapmgr.h"

#define BLOCKS			64		/* random blocks to check; all of a smaller table */

/*
 * Is this a valid unique btree that sorts some column by a collation other than "C"?  Partial
 * indexes and those with expressions do not count, since we cannot look rows up in them.
 */
static bool
depends_on_collation(Relation index)
{
	Form_pg_index form = index->rd_index;
	bool		sorts = false;

	if (!form->indisunique || !form->indisvalid || index->rd_rel->relam != BTREE_AM_OID ||
		!heap_attisnull(index->rd_indextuple, Anum_pg_index_indpred, NULL))
		return false;
	for (int i = 0; i < form->indnkeyatts; i++)
	{
		Oid			collation = index->rd_indcollation[i];

		if (form->indkey.values[i] == 0)
			return false;
		sorts |= OidIsValid(collation) && collation != C_COLLATION_OID;
	}
	return sorts;
}

/*
 * Does an index scan for the values of "row" find that row?  True if one of them is NULL.  "keys"
 * has been initialized for the index, and "found" is a scratch slot.
 */
static bool
index_finds_row(IndexScanDesc scan, ScanKey keys, TupleTableSlot *row, TupleTableSlot *found)
{
	Form_pg_index form = scan->indexRelation->rd_index;

	for (int i = 0; i < form->indnkeyatts; i++)
	{
		bool		isnull;

		keys[i].sk_argument = slot_getattr(row, form->indkey.values[i], &isnull);
		if (isnull)
			return true;
	}
	index_rescan(scan, keys, form->indnkeyatts, NULL, 0);
	while (index_getnext_slot(scan, ForwardScanDirection, found))
	{
		if (ItemPointerEquals(&found->tts_tid, &row->tts_tid))
			return true;
	}
	return false;
}

/* Raise an ERROR if the index does not find all rows in a sample of the table's blocks. */
static void
check_index(Relation rel, Relation index, Snapshot snapshot)
{
	BlockNumber nblocks = RelationGetNumberOfBlocks(rel);
	int			nkeys = index->rd_index->indnkeyatts;
	IndexScanDesc lookup = cvg_index_beginscan(rel, index, snapshot, NULL, nkeys, 0);
	TupleTableSlot *row = table_slot_create(rel, NULL);
	TupleTableSlot *found = table_slot_create(rel, NULL);
	ScanKeyData keys[INDEX_MAX_KEYS];

	Assert(index->rd_index->indrelid == RelationGetRelid(rel));
	cvg_key_scan_init(index, nkeys, keys);
	for (BlockNumber i = 0; i < Min(nblocks, BLOCKS); i++)
	{
		BlockNumber block = nblocks <= BLOCKS ? i : pg_prng_uint32(&pg_global_prng_state) % nblocks;
		ItemPointerData from;
		ItemPointerData to;
		TableScanDesc scan;

		ItemPointerSet(&from, block, FirstOffsetNumber);
		ItemPointerSet(&to, block, MaxOffsetNumber);
		scan = table_beginscan_tidrange(rel, snapshot, &from, &to);
		while (table_scan_getnextslot_tidrange(scan, ForwardScanDirection, row))
		{
			CHECK_FOR_INTERRUPTS();
			if (!index_finds_row(lookup, keys, row, found))
				ereport(ERROR,
						(errcode(ERRCODE_INDEX_CORRUPTED),
						 errmsg("could not find rows of table \"%s\" through index \"%s\"",
								RelationGetRelationName(rel), RelationGetRelationName(index)),
						 errdetail("The sort order of text has changed since the index was built, "
								   "for example due to an operating system upgrade."),
						 errhint("Use REINDEX DATABASE, or REINDEX TABLE for each table with an "
								 "index on text. Apply is blocked until then.")));
		}
		table_endscan(scan);
	}
	index_endscan(lookup);
	ExecDropSingleTupleTableSlot(row);
	ExecDropSingleTupleTableSlot(found);
}

/*
 * Check the indexes of a plain table or leaf partition that depend on a collation.  This runs as
 * the table's owner, because comparing values may call the owner's functions.
 */
static void
check_relation(Relation rel)
{
	CvgAsOwner	outer = cvg_as_owner_of(rel);
	Snapshot	snapshot = RegisterSnapshot(GetLatestSnapshot());

	foreach_oid(oid, RelationGetIndexList(rel))
	{
		Relation	index = index_open(oid, AccessShareLock);

		if (depends_on_collation(index))
			check_index(rel, index, snapshot);
		index_close(index, AccessShareLock);
	}
	UnregisterSnapshot(snapshot);
	cvg_as_owner_end(&outer);
}

/*
 * Raise an ERROR if an index of a table, or of one of its partitions, no longer finds its rows.  A
 * table that has passed is not checked again by this process.
 */
void
cvg_check_order(Oid rootid)
{
	static List *checked = NIL;
	MemoryContext old;

	if (list_member_oid(checked, rootid))
		return;

	/* find_all_inheritors() locks only the partitions */
	LockRelationOid(rootid, AccessShareLock);
	foreach_oid(oid, find_all_inheritors(rootid, AccessShareLock, NULL))
	{
		Relation	rel = table_open(oid, NoLock);

		if (rel->rd_rel->relkind == RELKIND_RELATION)
			check_relation(rel);
		table_close(rel, NoLock);
	}
	old = MemoryContextSwitchTo(TopMemoryContext);
	checked = lappend_oid(checked, rootid);
	MemoryContextSwitchTo(old);
}
