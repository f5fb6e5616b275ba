/*-------------------------------------------------------------------------
 *
 * rowscan.c
 *	  Scanning all that a snapshot has of replicated tables: rows, tombstones and quarantined rows.
 *
 * The scan is a state machine: row.location goes from live rows to tombstones, to quarantined rows,
 * to CVG_ROW_ABSENT.  Tombstones and quarantined rows are each in one table for the whole database,
 * called a *shelf*, which is read once for all tables.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/table.h"
#include "access/tableam.h"
#include "node/catalog/descriptors.h"
#include "node/catalog/replicated.h"
#include "storage/lmgr.h"
#include "storage/rows/rowscan.h"
#include "storage/rows/subset_scan.h"
#include "storage/table/relcache.h"
#include "storage/table/relkey.h"
#include "storage/table/relrow.h"
#include "storage/table/repack_log.h"
#include "storage/table/user_tables.h"
#include "storage/tombstone/tombstone.h"
#include "utils/builtins.h"
#include "utils/lsyscache.h"
#include "utils/memutils.h"
#include "utils/snapmgr.h"

struct CvgRowScan
{
	MemoryContext mcxt;			/* lasts as long as the scan */
	MemoryContext row_mcxt;		/* reset before each row */
	Snapshot	snapshot;
	CvgRowFilter filter;
	CvgTableFn	begin_table;
	void	   *arg;
	int			ntables;
	Oid		   *tables;			/* ascending */
	int			next_table;		/* index in tables[] */
	bool		stateless;		/* rows without a state are returned too */
	List	   *leaves;			/* OIDs of the current table's partitions that are still to be
								 * read */

	/* row.location says which of these is being read; CVG_ROW_ABSENT after the end */
	Relation	rel;
	CvgSubsetScan *rows;
	TupleTableSlot *slot;
	bool		all_first;		/* do all rows of "rel" have its default state
								 * (CvgRel.first_state)? */
	CvgRule		rule;			/* of the filter, for the rows of "rel" */
	CvgShelfScan shelf;			/* its scan is NULL until it has begun */
	CvgShelved	shelved;		/* the current row of the shelf */

	CvgScannedRow row;
	bool		is_hidden;		/* the filter hides the current row */
};

/* Lock a table and its partitions for reading, and return their OIDs; NIL if it was dropped. */
static List *
lock_table(Oid relid)
{
	LockRelationOid(relid, AccessShareLock);
	return get_rel_name(relid) != NULL ? cvg_table_tree(relid, AccessShareLock) : NIL;
}

void
cvg_row_scan_lock(List *tables)
{
	List	   *relids = NIL;

	foreach_oid(relid, tables)
		relids = list_concat(relids, cvg_table_tree(relid, NoLock));
	cvg_lock_together(relids, AccessShareLock);
	list_free(relids);

	/* for the partitions that were added meanwhile */
	foreach_oid(relid, tables)
		list_free(lock_table(relid));
}

CvgRowScan *
cvg_row_scan_begin(List *tables, Snapshot snapshot, CvgRowFilter filter, CvgTableFn begin_table,
				   void *arg)
{
	CvgRowScan *scan = palloc(sizeof(CvgRowScan));

	*scan = (CvgRowScan) {.mcxt = CurrentMemoryContext,.snapshot = snapshot,.filter = filter,
	.begin_table = begin_table,.arg = arg,.row.location = CVG_ROW_LIVE};
	scan->row_mcxt = AllocSetContextCreate(scan->mcxt, "pg_converge scanned row",
										   ALLOCSET_DEFAULT_SIZES);
	scan->tables = palloc(sizeof(Oid) * list_length(tables));
	foreach_oid(relid, tables)
		scan->tables[scan->ntables++] = relid;
	qsort(scan->tables, scan->ntables, sizeof(Oid), oid_cmp);
	return scan;
}

void
cvg_row_scan_add_stateless(CvgRowScan *scan)
{
	scan->stateless = true;
}

/* Advance to the next table, and list its partitions unless it is no longer replicated. */
static void
next_table(CvgRowScan *scan)
{
	Oid			relid = scan->tables[scan->next_table++];
	List	   *leaves = lock_table(relid);
	CvgRel	   *root = leaves != NIL ? cvg_rel_by_oid(relid) : NULL;

	if (root == NULL)
		return;
	MemoryContextSwitchTo(scan->row_mcxt);
	scan->leaves = cvg_filter_hides_table(scan->filter, root) ? NIL : leaves;
	if (scan->begin_table != NULL)
		scan->begin_table(root, scan->arg);
	MemoryContextSwitchTo(scan->mcxt);
}

/* Open a relation, and begin its scan.  "first" is as in cvg_subset_scan_begin(). */
static void
open_rows(CvgRowScan *scan, Oid relid, BlockNumber first)
{
	scan->rel = table_open(relid, NoLock);
	scan->slot = table_slot_create(scan->rel, NULL);
	scan->row.info = cvg_rel(scan->rel);
	scan->rule = cvg_filter_rule(scan->filter, scan->row.info->desc);
	scan->all_first = scan->row.info->state_attnum == 0 && !cvg_states_any(relid, scan->snapshot);
	scan->rows = cvg_subset_scan_begin(scan->rel, &scan->rule, scan->snapshot, first);
}

CvgRowScan *
cvg_row_scan_begin_at(Oid relid, Snapshot snapshot, CvgRowFilter filter, BlockNumber block)
{
	CvgRowScan *scan = cvg_row_scan_begin(NIL, snapshot, filter, NULL, NULL);

	open_rows(scan, relid, block);
	return scan;
}

/* Open the next relation that can have rows, and begin its scan.  Returns false after the last. */
static bool
open_relation(CvgRowScan *scan)
{
	Assert(CurrentMemoryContext == scan->mcxt && scan->rel == NULL);
	for (;;)
	{
		Oid			relid;

		while (scan->leaves == NIL && scan->next_table < scan->ntables)
			next_table(scan);
		if (scan->leaves == NIL)
			return false;
		relid = linitial_oid(scan->leaves);
		scan->leaves = list_delete_first(scan->leaves);
		if (get_rel_relkind(relid) == RELKIND_RELATION && cvg_rel_by_oid(relid) != NULL)
		{
			open_rows(scan, relid, InvalidBlockNumber);
			return true;
		}
	}
}

/*
 * Take one step through the live rows, and return true if that has found a row that has a state or
 * is hidden.  After the last table, moves the scan on to the tombstones.  May switch to the row's
 * memory context.
 */
static bool
read_live(CvgRowScan *scan)
{
	CvgScannedRow *row = &scan->row;

	Assert(row->location == CVG_ROW_LIVE);
	if (scan->rel == NULL && !open_relation(scan))
	{
		row->location = scan->ntables > 0 ? CVG_ROW_TOMBSTONE : CVG_ROW_ABSENT;
		return false;
	}
	if (!cvg_subset_scan_next(scan->rows, scan->slot))
	{
		cvg_subset_scan_end(scan->rows);
		ExecDropSingleTupleTableSlot(scan->slot);
		table_close(scan->rel, NoLock);
		scan->rel = NULL;
		return false;
	}
	MemoryContextSwitchTo(scan->row_mcxt);

	scan->is_hidden = !cvg_rule_reads_all(&scan->rule) &&
		!cvg_rule_reads(&scan->rule, cvg_row_scan_key(scan));
	if (scan->is_hidden)
		return true;

	/* cvg_rel_move_units() adapts a state to columns that were renamed or dropped since */
	if (scan->all_first)
		row->state = cvg_rel_move_units(row->info, row->info->first_state, row->info->moves,
										row->info->nlive);
	else
		row->state = cvg_rel_state_as_of(row->info, scan->slot, scan->snapshot);
	row->descriptor = row->info->desc->hash;
	return row->state.len > 0 || scan->stateless;
}

/*
 * Take one step through the current shelf, and return true if that has found a row of one of the
 * scan's tables.  At the end of the shelf, advances row.location.  May switch to the row's memory
 * context.
 */
static bool
read_shelved(CvgRowScan *scan)
{
	CvgScannedRow *row = &scan->row;
	bool		dead = row->location == CVG_ROW_TOMBSTONE;
	CvgReader	image;
	int64		keyhash;
	Oid			relid;

	Assert(dead || row->location == CVG_ROW_QUARANTINED);
	if (scan->shelf.scan == NULL)
		cvg_shelf_begin_all(&scan->shelf, dead ? CVG_TOMBSTONES : CVG_QUARANTINE, scan->snapshot);
	if (!cvg_shelf_next(&scan->shelf))
	{
		cvg_shelf_end(&scan->shelf);
		row->location = dead ? CVG_ROW_QUARANTINED : CVG_ROW_ABSENT;
		return false;
	}
	MemoryContextSwitchTo(scan->row_mcxt);
	relid = cvg_shelf_relid_and_hash(&scan->shelf, &keyhash);
	if (bsearch(&relid, scan->tables, scan->ntables, sizeof(Oid), oid_cmp) == NULL ||
		get_rel_name(relid) == NULL || (row->info = cvg_rel_by_oid(relid)) == NULL)
		return false;
	cvg_shelf_row(&scan->shelf, &scan->shelved);
	row->state = dead ? cvg_filter_tombstone(scan->filter, scan->shelved.state) :
		scan->shelved.state;
	if (scan->filter.branch != NULL)
		scan->shelved.image = dead ? cvg_slice(NULL, 0) :
			cvg_filter_image(scan->filter, row->info, scan->shelved.image);

	/* a tombstone without an image says only that the row was deleted */
	image = cvg_reader(scan->shelved.image);
	row->descriptor = image.len > sizeof(uint64) ? cvg_get_u64(&image) : row->info->desc->hash;
	scan->is_hidden = scan->filter.branch != NULL &&
		!cvg_filter_passes(scan->filter, cvg_row_scan_descriptor(scan), cvg_row_scan_key(scan));
	return true;
}

bool
cvg_row_scan_step(CvgRowScan *scan, CvgScannedRow **row)
{
	MemoryContext old = CurrentMemoryContext;
	bool		found = false;

	while (!found && scan->row.location != CVG_ROW_ABSENT)
	{
		CHECK_FOR_INTERRUPTS();
		MemoryContextSwitchTo(scan->mcxt);
		MemoryContextReset(scan->row_mcxt);
		found = scan->row.location == CVG_ROW_LIVE ? read_live(scan) : read_shelved(scan);
	}
	MemoryContextSwitchTo(old);
	*row = found && !scan->is_hidden ? &scan->row : NULL;
	return found;
}

CvgScannedRow *
cvg_row_scan_next(CvgRowScan *scan)
{
	CvgScannedRow *row = NULL;

	while (row == NULL && cvg_row_scan_step(scan, &row))
		continue;
	return row;
}

HeapTuple
cvg_row_scan_tuple(CvgRowScan *scan)
{
	if (scan->row.location != CVG_ROW_LIVE || scan->rel->rd_tableam != GetHeapamTableAmRoutine())
		return NULL;
	return ExecFetchSlotHeapTuple(scan->slot, false, NULL);
}

const CvgDescriptor *
cvg_row_scan_descriptor(CvgRowScan *scan)
{
	const CvgDescriptor *present = scan->row.info->desc;
	const CvgDescriptor *earlier;

	if (scan->row.descriptor == present->hash)
		return present;
	earlier = cvg_descriptor_lookup(scan->row.descriptor);
	return earlier != NULL ? earlier : present;
}

CvgSlice
cvg_key_of_image(CvgSlice bytes, const CvgDescriptor *desc, CvgSlice stored)
{
	CvgImage   *image = palloc(sizeof(CvgImage));
	CvgBuf		key = cvg_new_buf();

	if (bytes.len == 0 || cvg_image_decode(bytes, image, NULL) != CVG_OK ||
		image->hash != desc->hash)
		return stored;
	for (int k = 0; k < desc->nkeys; k++)
	{
		int			i = 0;

		while (i < image->ncolumns && image->cols[i] != desc->keycols[k])
			i++;
		if (i == image->ncolumns)
			return stored;
		cvg_put_value(&key, image->values[i].kind, image->values[i].bytes.data,
					  image->values[i].bytes.len);
	}
	return cvg_buf_slice(&key);
}

void
cvg_row_scan_ignore_old_values(CvgRowScan *scan)
{
	if (scan->row.location != CVG_ROW_TOMBSTONE ||
		scan->row.descriptor == scan->row.info->desc->hash)
		return;
	scan->row.descriptor = scan->row.info->desc->hash;
	scan->shelved.image = cvg_slice(NULL, 0);
}

CvgSlice
cvg_row_scan_key(CvgRowScan *scan)
{
	MemoryContext old = MemoryContextSwitchTo(scan->row_mcxt);
	CvgSlice	key;

	if (scan->row.info->desc->flags & CVG_DESC_KEYLESS)
		key = cvg_slice(NULL, 0);
	else if (scan->row.location != CVG_ROW_LIVE)
		key = cvg_key_of_image(scan->shelved.image, cvg_row_scan_descriptor(scan),
							   scan->shelved.key);
	else
	{
		CvgBuf		buf = cvg_new_buf();

		cvg_rel_put_key(scan->row.info, scan->slot, &buf);
		key = cvg_buf_slice(&buf);
	}
	MemoryContextSwitchTo(old);
	return key;
}

CvgSlice
cvg_row_scan_image(CvgRowScan *scan)
{
	MemoryContext old;
	CvgBuf		buf;

	if (scan->row.location != CVG_ROW_LIVE)
		return scan->shelved.image;
	old = MemoryContextSwitchTo(scan->row_mcxt);
	buf = cvg_new_buf();
	cvg_rel_put_image(scan->row.info, scan->slot, NULL, &buf);
	MemoryContextSwitchTo(old);
	return cvg_buf_slice(&buf);
}

void
cvg_row_scan_put_insert(CvgRowScan *scan, CvgBuf *out)
{
	size_t		start = cvg_change_start(out, CVG_OP_INSERT, 0, scan->row.state);

	cvg_change_whole_row(out, cvg_row_scan_key(scan), cvg_row_scan_image(scan));
	cvg_change_finish(out, start);
}

void
cvg_row_scan_put_delete(CvgRowScan *scan, CvgSlice state, CvgStamp back, CvgBuf *out)
{
	size_t		start = cvg_change_start(out, CVG_OP_DELETE, 0, state);
	CvgSlice	key = cvg_row_scan_key(scan);

	cvg_put_bytes(out, key.data, key.len);

	/* only tables with CRDT columns, whose types merge concurrent values, have this field */
	if (cvg_row_scan_descriptor(scan)->merges)
		cvg_put_varint(out, (uint64) back);
	cvg_change_columns(out, 0);
	cvg_change_finish(out, start);
}

void
cvg_remove_row(Relation relation, CvgRel *rel, TupleTableSlot *slot)
{
	CvgStateLookup lookup;
	CvgKey		key;

	Assert(ActiveSnapshotSet());
	if (rel->state_attnum == 0)
	{
		cvg_key_of_row(rel, slot, cvg_slice(NULL, 0), &key);
		cvg_state_find(rel, &key, NULL, &lookup);
		cvg_state_delete(rel, &key, &lookup);
	}
	simple_table_tuple_delete(relation, &slot->tts_tid, GetActiveSnapshot());
	cvg_repack_log(relation, slot, NULL);
}

void
cvg_row_scan_remove(CvgRowScan *scan)
{
	MemoryContext old = MemoryContextSwitchTo(scan->row_mcxt);

	if (scan->row.location == CVG_ROW_LIVE)
		cvg_remove_row(scan->rel, scan->row.info, scan->slot);
	else
		(void) cvg_shelf_delete(scan->row.location == CVG_ROW_TOMBSTONE ? CVG_TOMBSTONES :
								CVG_QUARANTINE, &scan->shelved.tid);
	MemoryContextSwitchTo(old);
}
