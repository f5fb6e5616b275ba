/*-------------------------------------------------------------------------
 *
 * index_match.c
 *	  Checking that a whole index matches its table.
 *
 * Under one snapshot, the index must lead to as many rows as the table has, with the same values in
 * its first column.  No entry may point to a place that the table does not use, because VACUUM
 * removes the entries first.  That takes two scans, and no extension such as amcheck.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/htup_details.h"
#include "access/relscan.h"
#include "access/visibilitymap.h"
#include "catalog/pg_am.h"
#include "storage/bufmgr.h"
#include "storage/rows/index_match.h"
#include "utils/datum.h"
#include "utils/rel.h"
#include "utils/snapmgr.h"

/* What a scan has found. */
typedef struct Total
{
	int64		rows;
	uint64		hashes;			/* the sum, over the values of the first column */
	bool		dangles;		/* an entry points to no row, not even a dead one */
} Total;

/* Return the table's column that an index has first and stores as it is, or else NULL. */
static Form_pg_attribute
first_column(Relation leaf, Relation index)
{
	AttrNumber	attnum = index->rd_index->indkey.values[0];
	Form_pg_attribute att = attnum > 0 ? TupleDescAttr(RelationGetDescr(leaf), attnum - 1) : NULL;

	return att != NULL && att->atttypid == TupleDescAttr(RelationGetDescr(index), 0)->atttypid ?
		att : NULL;
}

/* Add a row to a total.  "att" is the result of first_column(). */
static void
add_row(Total *total, Form_pg_attribute att, Datum value, bool isnull)
{
	total->rows++;
	if (att != NULL && !isnull)
		total->hashes += datum_image_hash(value, att->attbyval, att->attlen);
}

/* Return the total of a table's rows. */
static Total
scan_table(Relation leaf, Form_pg_attribute att, Snapshot snapshot)
{
	TableScanDesc scan = cvg_table_beginscan(leaf, snapshot);
	TupleTableSlot *row = table_slot_create(leaf, NULL);
	Total		total = {0};

	while (table_scan_getnextslot(scan, ForwardScanDirection, row))
	{
		bool		isnull = true;
		Datum		value = att != NULL ? slot_getattr(row, att->attnum, &isnull) : 0;

		CHECK_FOR_INTERRUPTS();
		add_row(&total, att, value, isnull);
	}
	ExecDropSingleTupleTableSlot(row);
	table_endscan(scan);
	return total;
}

/* Does a page of the table use this line pointer, if only for a dead row? */
static bool
place_is_used(Relation leaf, ItemPointer tid)
{
	Buffer		buffer = ReadBuffer(leaf, ItemPointerGetBlockNumber(tid));
	OffsetNumber offset = ItemPointerGetOffsetNumber(tid);
	bool		is_used;

	LockBuffer(buffer, BUFFER_LOCK_SHARE);
	is_used = offset <= PageGetMaxOffsetNumber(BufferGetPage(buffer)) &&
		ItemIdIsUsed(PageGetItemId(BufferGetPage(buffer), offset));
	UnlockReleaseBuffer(buffer);
	return is_used;
}

/* Return the total that an index-only scan gives. */
static Total
scan_index(Relation leaf, Relation index, Form_pg_attribute att, Snapshot snapshot)
{
	IndexScanDesc scan = cvg_index_beginscan(leaf, index, snapshot, NULL, 0, 0);
	TupleTableSlot *row = table_slot_create(leaf, NULL);
	BlockNumber nblocks = 0;
	Buffer		map = InvalidBuffer;
	ItemPointer next;
	Total		total = {0};

	scan->xs_want_itup = true;	/* this also keeps VACUUM away from the entries that we hold */
	index_rescan(scan, NULL, 0, NULL, 0);
	while (!total.dangles && (next = index_getnext_tid(scan, ForwardScanDirection)) != NULL)
	{
		ItemPointerData tid = *next;
		BlockNumber block = ItemPointerGetBlockNumber(&tid);
		bool		isnull;
		Datum		value = index_getattr(scan->xs_itup, 1, scan->xs_itupdesc, &isnull);

		CHECK_FOR_INTERRUPTS();
		if (block >= nblocks && block >= (nblocks = RelationGetNumberOfBlocks(leaf)))
			total.dangles = true;
		else if (VM_ALL_VISIBLE(leaf, block, &map) || index_fetch_heap(scan, row))
			add_row(&total, att, value, isnull);
		else
			total.dangles = !place_is_used(leaf, &tid);
	}
	if (BufferIsValid(map))
		ReleaseBuffer(map);
	ExecDropSingleTupleTableSlot(row);
	index_endscan(scan);
	return total;
}

/*
 * Clear the bits of the visibility map that the table's pages contradict, as VACUUM does, and
 * return whether there were any.  A map that is newer than its table makes index-only scans, ours
 * too, return rows that are gone.  To clear a bit is always safe.
 */
static bool
correct_visibility_map(Relation leaf)
{
	BlockNumber nblocks = RelationGetNumberOfBlocks(leaf);
	Buffer		map = InvalidBuffer;
	bool		corrected = false;

	for (BlockNumber block = 0; block == 0 || BufferIsValid(map); block++)
	{
		bool		is_right = false;

		CHECK_FOR_INTERRUPTS();
		if (!VM_ALL_VISIBLE(leaf, block, &map))
			continue;
		if (block < nblocks)
		{
			Buffer		page = ReadBuffer(leaf, block);

			LockBuffer(page, BUFFER_LOCK_SHARE);
			is_right = PageIsAllVisible(BufferGetPage(page));
			UnlockReleaseBuffer(page);
		}
		if (!is_right)
			corrected |= visibilitymap_clear(leaf, block, map, VISIBILITYMAP_VALID_BITS);
	}
	return corrected;
}

/* Compare an index with its table once. */
static CvgIndexMatch
compare_totals(Relation leaf, Relation index)
{
	Snapshot	snapshot = RegisterSnapshot(GetLatestSnapshot());
	Total		entries = scan_index(leaf, index, first_column(leaf, index), snapshot);
	Total		rows = scan_table(leaf, first_column(leaf, index), snapshot);

	UnregisterSnapshot(snapshot);
	if (entries.dangles || entries.rows > rows.rows)
		return CVG_INDEX_IS_NEWER;
	return entries.rows == rows.rows && entries.hashes == rows.hashes ? CVG_INDEX_MATCHES :
		CVG_INDEX_DIFFERS;
}

/* Is this a valid B-tree on all rows of its table? */
static bool
can_be_checked(Relation index)
{
	return index->rd_index->indisvalid && index->rd_rel->relam == BTREE_AM_OID &&
		heap_attisnull(index->rd_indextuple, Anum_pg_index_indpred, NULL);
}

CvgIndexMatch
cvg_match_index(Relation leaf, Relation index)
{
	CvgIndexMatch match = can_be_checked(index) ? compare_totals(leaf, index) :
		CVG_INDEX_MATCHES;

	return match != CVG_INDEX_MATCHES && correct_visibility_map(leaf) ?
		compare_totals(leaf, index) : match;
}
