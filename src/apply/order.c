/*-------------------------------------------------------------------------
 *
 * order.c
 *	  Checking that a table's indexes still find its rows.
 *
 * The system's library decides how text is sorted, and an upgrade may change that.  A row that its
 * index no longer finds would look missing, and be inserted a second time.  The collation version
 * that the server records may not change, so each process checks for itself, once per table: it reads
 * the rows of some blocks and looks them up.
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include "access/genam.h"
#include "access/htup_details.h"
#include "access/table.h"
#include "access/tableam.h"
#include "apply/apply_int.h"
#include "catalog/pg_am.h"
#include "catalog/pg_collation.h"
#include "catalog/pg_inherits.h"
#include "common/pg_prng.h"
#include "miscadmin.h"
#include "storage/bufmgr.h"
#include "table/lookup.h"
#include "utils/memutils.h"
#include "utils/rel.h"
#include "utils/snapmgr.h"

#define BLOCKS			64		/* of a table; all if it has no more */

/* An index that was made in an order which may be another by now. */
typedef struct Suspect
{
	Relation	index;
	int			nkeys;
	ScanKeyData keys[INDEX_MAX_KEYS];
	IndexScanDesc scan;
	TupleTableSlot *slot;
} Suspect;

/* Is it a unique index that sorts text by more than its bytes? */
static bool
is_suspect(Relation index)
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

static List *
open_suspects(Relation rel, Snapshot snapshot)
{
	List	   *suspects = NIL;

	foreach_oid(oid, RelationGetIndexList(rel))
	{
		Relation	index = index_open(oid, AccessShareLock);
		Suspect    *s;

		if (!is_suspect(index))
		{
			index_close(index, AccessShareLock);
			continue;
		}
		s = palloc0(sizeof(Suspect));
		s->index = index;
		s->nkeys = index->rd_index->indnkeyatts;
		cvg_key_scan_init(index, s->nkeys, s->keys);
		s->scan = cvg_index_beginscan(rel, index, snapshot, NULL, s->nkeys, 0);
		s->slot = table_slot_create(rel, NULL);
		suspects = lappend(suspects, s);
	}
	return suspects;
}

static bool
finds(Suspect *s, TupleTableSlot *row)
{
	for (int i = 0; i < s->nkeys; i++)
	{
		bool		isnull;

		s->keys[i].sk_argument = slot_getattr(row, s->index->rd_index->indkey.values[i], &isnull);
		if (isnull)
			return true;
	}
	index_rescan(s->scan, s->keys, s->nkeys, NULL, 0);
	while (index_getnext_slot(s->scan, ForwardScanDirection, s->slot))
	{
		if (ItemPointerEquals(&s->slot->tts_tid, &row->tts_tid))
			return true;
	}
	return false;
}

/* All rows of a few blocks from this one on. */
static void
check_blocks(Relation rel, List *suspects, Snapshot snapshot, BlockNumber first, BlockNumber last)
{
	TupleTableSlot *row = table_slot_create(rel, NULL);
	ItemPointerData from;
	ItemPointerData to;
	TableScanDesc scan;

	ItemPointerSet(&from, first, FirstOffsetNumber);
	ItemPointerSet(&to, last, MaxOffsetNumber);
	scan = table_beginscan_tidrange(rel, snapshot, &from, &to);
	while (table_scan_getnextslot_tidrange(scan, ForwardScanDirection, row))
	{
		CHECK_FOR_INTERRUPTS();
		foreach_ptr(Suspect, s, suspects)
		{
			if (!finds(s, row))
				ereport(ERROR,
						(errcode(ERRCODE_INDEX_CORRUPTED),
						 errmsg("rows of table \"%s\" are not found by its index \"%s\"",
								RelationGetRelationName(rel), RelationGetRelationName(s->index)),
						 errdetail("Text is sorted in another way than when the index was made, as after an upgrade of the system."),
						 errhint("Use REINDEX DATABASE, or REINDEX TABLE for each table with an index on text. Changes of other nodes wait for it.")));
		}
	}
	table_endscan(scan);
	ExecDropSingleTupleTableSlot(row);
}

/* As the owner, because comparing values may run the owner's functions. */
static void
check_relation(Relation rel)
{
	CvgAsOwner	outer = cvg_as_owner_begin(rel->rd_rel->relowner);
	Snapshot	snapshot = RegisterSnapshot(GetLatestSnapshot());
	List	   *suspects = open_suspects(rel, snapshot);
	BlockNumber nblocks = suspects != NIL ? RelationGetNumberOfBlocks(rel) : 0;

	if (nblocks > 0 && nblocks <= BLOCKS)
		check_blocks(rel, suspects, snapshot, 0, nblocks - 1);
	for (int i = 0; i < BLOCKS && nblocks > BLOCKS; i++)
	{
		BlockNumber block = pg_prng_uint32(&pg_global_prng_state) % nblocks;

		check_blocks(rel, suspects, snapshot, block, block);
	}
	foreach_ptr(Suspect, s, suspects)
	{
		index_endscan(s->scan);
		ExecDropSingleTupleTableSlot(s->slot);
		index_close(s->index, AccessShareLock);
	}
	UnregisterSnapshot(snapshot);
	cvg_as_owner_end(&outer);
}

void
cvg_check_order(Oid rootid)
{
	static List *checked = NIL;
	MemoryContext old;

	if (list_member_oid(checked, rootid))
		return;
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
