/*-------------------------------------------------------------------------
 *
 * index_check.c
 *	  Checking that a table's indexes still find its rows.
 *
 * A row that the index of its key does not find would look missing when we apply another node's
 * change to it, and be inserted a second time.  A disk may have lost writes to the index.  Or an
 * upgrade of the operating system has changed how text is sorted, which the collation version that
 * the server records need not show.
 *
 * So each applying process looks up the rows of some blocks before its first change to a table.
 * Apply waits for that, so unless the sort order is in doubt, it takes only the newest rows.
 * It reads a whole index only when damage is proved: a row has a state, and is not found.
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
#include "core/base/backoff.h"
#include "node/backend/varlena.h"
#include "node/catalog/doubts.h"
#include "replication/apply/index_check.h"
#include "storage/bufmgr.h"
#include "storage/lmgr.h"
#include "storage/rows/index_match.h"
#include "storage/table/relcache.h"
#include "storage/table/relkey.h"
#include "storage/table/relrow.h"
#include "utils/lsyscache.h"
#include "utils/memutils.h"
#include "utils/snapmgr.h"
#include "utils/timestamp.h"

#define LAST_BLOCKS		4		/* blocks to check at the table's end, with the newest rows */
#define BLOCKS			64		/* with random ones, if the index depends on a collation */
#define TRUST_MS		3600000 /* how long apply relies on a check of a whole index */

void
cvg_report_damaged_index(Relation index)
{
	ereport(ERROR,
			(errcode(ERRCODE_INDEX_CORRUPTED),
			 errmsg("index \"%s\" does not match the rows of table \"%s\"",
					RelationGetRelationName(index), get_rel_name(index->rd_index->indrelid)),
			 errdetail("The index or the table is damaged."),
			 errhint("Use REINDEX TABLE, which is done automatically for a small table. "
					 "Apply is blocked until then.")));
}

void
cvg_check_missing_row(Relation leaf, const CvgKey *key)
{
	static List *trusted = NIL;
	static TimestampTz since = 0;
	CvgRel	   *rel = cvg_rel(leaf);
	CvgStateLookup lookup = {0};
	MemoryContext old;
	Relation	index;

	if (cvg_has_passed(since, GetCurrentTimestamp(), TRUST_MS))
	{
		list_free(trusted);
		trusted = NIL;
	}
	if (rel->state_attnum != 0 || list_member_oid(trusted, rel->relid))
		return;
	cvg_rel_find_state(rel, key, NULL, &lookup);
	if (!lookup.exists || cvg_is_in_doubt(rel->rootid))
		return;
	index = index_open(rel->key_index, AccessShareLock);
	if (cvg_match_index(leaf, index) != CVG_INDEX_MATCHES)
		cvg_report_damaged_index(index);
	index_close(index, AccessShareLock);
	old = MemoryContextSwitchTo(TopMemoryContext);
	trusted = lappend_oid(trusted, rel->relid);
	since = GetCurrentTimestamp();
	MemoryContextSwitchTo(old);
}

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

/* Return the value that a row of a keyless table has in its birth index. */
static Datum
birth_of(Relation leaf, TupleTableSlot *row, bool *isnull)
{
	CvgSlice	state = cvg_rel_state(cvg_rel(leaf), row);
	CvgBuf		birth = cvg_new_buf();

	*isnull = state.len == 0;
	cvg_rowstate_birth_bytes(state, &birth);
	return cvg_varlena_copy(cvg_buf_slice(&birth));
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

		keys[i].sk_argument = form->indkey.values[i] == 0 ?
			birth_of(scan->heapRelation, row, &isnull) :
			slot_getattr(row, form->indkey.values[i], &isnull);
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
	BlockNumber sample = depends_on_collation(index) ? BLOCKS : LAST_BLOCKS;
	int			nkeys = index->rd_index->indnkeyatts;
	IndexScanDesc lookup = cvg_index_beginscan(rel, index, snapshot, NULL, nkeys, 0);
	TupleTableSlot *row = table_slot_create(rel, NULL);
	TupleTableSlot *found = table_slot_create(rel, NULL);
	ScanKeyData keys[INDEX_MAX_KEYS];

	Assert(index->rd_index->indrelid == RelationGetRelid(rel));
	cvg_key_scan_init(index, nkeys, keys);
	for (BlockNumber i = 0; i < Min(nblocks, sample); i++)
	{
		BlockNumber block = nblocks <= BLOCKS || i < LAST_BLOCKS ? nblocks - 1 - i :
			pg_prng_uint32(&pg_global_prng_state) % nblocks;
		ItemPointerData from;
		ItemPointerData to;
		TableScanDesc scan;

		ItemPointerSet(&from, block, FirstOffsetNumber);
		ItemPointerSet(&to, block, MaxOffsetNumber);
		scan = table_beginscan_tidrange(rel, snapshot, &from, &to);
		while (table_scan_getnextslot_tidrange(scan, ForwardScanDirection, row))
		{
			CHECK_FOR_INTERRUPTS();
			if (index_finds_row(lookup, keys, row, found))
				continue;
			if (!depends_on_collation(index) || cvg_match_index(rel, index) != CVG_INDEX_MATCHES)
				cvg_report_damaged_index(index);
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
 * Check the index of a leaf's key, and those that depend on a collation.  This runs as the table's
 * owner, because comparing values may call the owner's functions.
 */
static void
check_relation(Relation rel)
{
	CvgAsOwner	outer = cvg_as_owner_of(rel, CVG_SETTINGS_IF_CODE);
	Snapshot	snapshot = RegisterSnapshot(GetLatestSnapshot());

	foreach_oid(oid, RelationGetIndexList(rel))
	{
		Relation	index = index_open(oid, AccessShareLock);

		if (depends_on_collation(index) ||
			(cvg_rel(rel) != NULL && oid == cvg_rel(rel)->key_index &&
			 index->rd_index->indisvalid))
			check_index(rel, index, snapshot);
		index_close(index, AccessShareLock);
	}
	UnregisterSnapshot(snapshot);
	cvg_as_owner_end(&outer);
}

void
cvg_check_indexes(Oid rootid)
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
