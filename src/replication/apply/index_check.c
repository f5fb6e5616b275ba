/*-------------------------------------------------------------------------
 *
 * index_check.c
 *	  Checking that a table's indexes still find its rows, and rebuilding them.
 *
 * A row that the index of its key does not find would look missing when we apply another node's
 * change to it, and be inserted a second time.  A disk may have lost writes to the index.  Or an
 * upgrade of the operating system has changed how text is sorted, which the collation version that
 * the server records need not show.
 *
 * So each applying process looks up the rows of some blocks before its first change to a table.
 * Apply waits for that, so unless the sort order is in doubt, it takes only the newest rows.
 * The whole index is checked when a row is missing, and before each automatic comparison: it must
 * lead to as many rows as the table has.  That takes two scans, and no extension such as amcheck.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/htup_details.h"
#include "access/table.h"
#include "access/visibilitymap.h"
#include "catalog/pg_am.h"
#include "catalog/pg_collation.h"
#include "catalog/pg_inherits.h"
#include "common/pg_prng.h"
#include "core/base/backoff.h"
#include "node/catalog/replicated.h"
#include "node/shmem/read_repairs.h"
#include "node/sql/sql.h"
#include "node/sql/try_catch.h"
#include "replication/apply/index_check.h"
#include "storage/bufmgr.h"
#include "storage/lmgr.h"
#include "storage/log/attach.h"
#include "storage/table/relcache.h"
#include "storage/table/relkey.h"
#include "storage/table/user_tables.h"
#include "utils/lsyscache.h"
#include "utils/memutils.h"
#include "utils/snapmgr.h"
#include "utils/timestamp.h"

#define LAST_BLOCKS		4		/* blocks to check at the table's end, with the newest rows */
#define BLOCKS			64		/* with random ones, if the index depends on a collation */
#define TRUST_MS		3600000 /* how long apply relies on a check of a whole index */
#define REBUILD_BYTES	(64 * 1024 * 1024)	/* the largest table whose indexes we rebuild */

/* Less than the usual deadlock_timeout, so that we give up before a user is made to. */
#define MEND_LOCK_TIMEOUT	"500ms"

void
cvg_report_damaged_index(Oid rootid, Relation index)
{
	cvg_read_repair_ask(cvg_db(), rootid, "", cvg_slice_cstring(""));
	ereport(ERROR,
			(errcode(ERRCODE_INDEX_CORRUPTED),
			 errmsg("index \"%s\" does not match the rows of table \"%s\"",
					RelationGetRelationName(index), get_rel_name(index->rd_index->indrelid)),
			 errdetail("The index or the table is damaged."),
			 errhint("Use REINDEX TABLE, which is done automatically for a small table. "
					 "Apply is blocked until then.")));
}

/* ----------------------------------------------------------------
 *		The whole index of a key
 * ----------------------------------------------------------------
 */

/* Return the number of rows of a plain table or leaf partition that a snapshot sees. */
static int64
count_in_table(Relation rel, Snapshot snapshot)
{
	TableScanDesc scan = cvg_table_beginscan(rel, snapshot);
	TupleTableSlot *row = table_slot_create(rel, NULL);
	int64		n = 0;

	for (; table_scan_getnextslot(scan, ForwardScanDirection, row); n++)
		CHECK_FOR_INTERRUPTS();
	ExecDropSingleTupleTableSlot(row);
	table_endscan(scan);
	return n;
}

/* Count them as an index-only scan does.  Returns -1 if an entry points past the table's end. */
static int64
count_in_index(Relation rel, Relation index, Snapshot snapshot)
{
	IndexScanDesc scan = cvg_index_beginscan(rel, index, snapshot, NULL, 0, 0);
	TupleTableSlot *row = table_slot_create(rel, NULL);
	BlockNumber nblocks = 0;
	Buffer		map = InvalidBuffer;
	ItemPointer tid;
	int64		n = 0;

	scan->xs_want_itup = true;	/* keeps VACUUM away from the entries that we hold */
	index_rescan(scan, NULL, 0, NULL, 0);
	while (n >= 0 && (tid = index_getnext_tid(scan, ForwardScanDirection)) != NULL)
	{
		BlockNumber block = ItemPointerGetBlockNumber(tid);

		CHECK_FOR_INTERRUPTS();
		if (block >= nblocks && block >= (nblocks = RelationGetNumberOfBlocks(rel)))
			n = -1;
		else
			n += VM_ALL_VISIBLE(rel, block, &map) || index_fetch_heap(scan, row);
	}
	if (BufferIsValid(map))
		ReleaseBuffer(map);
	ExecDropSingleTupleTableSlot(row);
	index_endscan(scan);
	return n;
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

/* Does the index of a leaf's key lead to more or fewer rows than the leaf has? */
static bool
key_index_is_damaged(Relation leaf)
{
	Relation	index = index_open(cvg_rel(leaf)->key_index, AccessShareLock);
	Snapshot	snapshot = RegisterSnapshot(GetLatestSnapshot());
	bool		damaged = index->rd_index->indisvalid &&
		heap_attisnull(index->rd_indextuple, Anum_pg_index_indpred, NULL) &&
		count_in_index(leaf, index, snapshot) != count_in_table(leaf, snapshot);

	if (damaged && correct_visibility_map(leaf))
		damaged = count_in_index(leaf, index, snapshot) != count_in_table(leaf, snapshot);
	UnregisterSnapshot(snapshot);
	index_close(index, AccessShareLock);
	return damaged;
}

/* Return the first damaged index of the key of a table or its partitions, open; or NULL. */
static Relation
find_damaged_index(Oid rootid)
{
	Oid			damaged = InvalidOid;

	cvg_foreach_leaf(leaf, cvg_lock_table_tree(rootid, AccessShareLock), NoLock)
	{
		if (!OidIsValid(damaged) && key_index_is_damaged(leaf))
			damaged = cvg_rel(leaf)->key_index;
	}
	return OidIsValid(damaged) ? index_open(damaged, AccessShareLock) : NULL;
}

Oid
cvg_damaged_key_index(Oid rootid)
{
	Relation	index = find_damaged_index(rootid);
	Oid			file = index != NULL ? index->rd_rel->relfilenode : InvalidOid;

	if (index != NULL)
		index_close(index, AccessShareLock);
	return file;
}

void
cvg_check_whole_index(Oid rootid)
{
	static List *trusted = NIL;
	static TimestampTz since = 0;
	MemoryContext old;
	Relation	index;

	if (cvg_has_passed(since, GetCurrentTimestamp(), TRUST_MS))
	{
		list_free(trusted);
		trusted = NIL;
		since = GetCurrentTimestamp();
	}
	if (list_member_oid(trusted, rootid))
		return;
	if ((index = find_damaged_index(rootid)) != NULL)
		cvg_report_damaged_index(rootid, index);
	old = MemoryContextSwitchTo(TopMemoryContext);
	trusted = lappend_oid(trusted, rootid);
	MemoryContextSwitchTo(old);
}

int64
cvg_count_rows(Oid rootid)
{
	int64		rows = 0;

	cvg_foreach_leaf(leaf, cvg_lock_table_tree(rootid, AccessShareLock), NoLock)
		rows += count_in_table(leaf, GetActiveSnapshot());
	return rows;
}

/* ----------------------------------------------------------------
 *		Rebuilding
 * ----------------------------------------------------------------
 */

void
cvg_lock_to_mend(Oid rootid)
{
	(void) set_config_option("lock_timeout", MEND_LOCK_TIMEOUT, PGC_SUSET, PGC_S_SESSION,
							 GUC_ACTION_LOCAL, true, 0, false);
	(void) cvg_lock_table_tree(rootid, ShareRowExclusiveLock);
}

/* Rebuild the indexes of the table whose OID is at "arg". */
static void
rebuild(void *arg)
{
	cvg_lock_to_mend(*(Oid *) arg);
	foreach_oid(relid, cvg_table_tree(*(Oid *) arg, NoLock))
	{
		if (get_rel_relkind(relid) == RELKIND_RELATION)
			cvg_trusted_sql(psprintf("REINDEX TABLE %s", cvg_qualified_name(relid)), "");
	}
}

bool
cvg_rebuild_indexes(Oid rootid)
{
	int64		bytes = 0;
	ErrorData  *error;

	cvg_foreach_leaf(leaf, cvg_lock_table_tree(rootid, AccessShareLock), NoLock)
	{
		(void) correct_visibility_map(leaf);
		bytes += (int64) RelationGetNumberOfBlocks(leaf) * BLCKSZ;
	}
	if (bytes > REBUILD_BYTES)
		return false;
	error = cvg_attempt(rebuild, &rootid);
	if (error == NULL)
		ereport(LOG, (errmsg("rebuilt the indexes of table \"%s\"", get_rel_name(rootid))));
	else
		ereport(LOG,
				(errcode(error->sqlerrcode),
				 errmsg("could not rebuild the indexes of table \"%s\": %s", get_rel_name(rootid),
						error->message)));
	return error == NULL;
}

/* ----------------------------------------------------------------
 *		A sample of the rows
 * ----------------------------------------------------------------
 */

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
			if (!depends_on_collation(index) || key_index_is_damaged(rel))
				cvg_report_damaged_index(cvg_rel(rel)->rootid, index);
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
			 cvg_rel(rel)->desc->nkeys > 0 && index->rd_index->indisvalid))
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
