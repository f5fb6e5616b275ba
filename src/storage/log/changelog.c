/*-------------------------------------------------------------------------
 *
 * changelog.c
 *	  The change log on disk.
 *
 * Order.  Within log_N the index gives seq order, within own_N the order of
 * its blocks.  Between tables there is none to rely on: the current segment may
 * change between a neighbour's insert and ours, and entries of an old
 * incarnation of this node may have come from peers.  So a scan merges the
 * tables by seq.
 *
 * Visibility.  An own entry's row becomes visible with its transaction, and
 * seqs are taken before that, so a reader may see seq 7 and not yet 6.  It
 * must stop at the watermark, and must take its snapshot after the
 * watermark: whatever is at or below it had ended, visibly, before.
 *
 * Crash.  A seq whose commit record was not flushed is gone after a crash and
 * will be taken again; that is why the watermark flushes before it is told.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/genam.h"
#include "access/htup_details.h"
#include "access/table.h"
#include "access/xact.h"
#include "access/xlog.h"
#include "core/log/horizon.h"
#include "node/backend/varlena.h"
#include "node/catalog/log_tables.h"
#include "node/catalog/meta.h"
#include "node/catalog/origins.h"
#include "node/shmem/node_clocks.h"
#include "node/shmem/origin_slots.h"
#include "node/shmem/own_commits.h"
#include "node/sql/sql.h"
#include "storage/bufmgr.h"
#include "storage/log/changelog.h"
#include "storage/log/ownlog.h"
#include "utils/fmgroids.h"
#include "utils/rel.h"
#include "utils/snapmgr.h"

/* One table's part of a merge scan. */
typedef struct TableScan
{
	Relation	heap;
	Relation	index;			/* NULL: own_N */
	SysScanDesc scan;
	CvgOwnScan *own;
	HeapTuple	tuple;			/* NULL at the end */
	CvgBatchReader batch;		/* of that */
} TableScan;

struct CvgLogScan
{
	int			ntables;
	TableScan	tables[2 * CVG_LOG_SEGMENTS];
	int64		until;
	TableScan  *given;			/* the one whose entry was returned last */
};

void
cvg_log_insert(CvgDb *db, int32 origin, int64 seq, int part, int64 prev_seq,
			   CvgStamp stamp, int64 spill, CvgSlice body)
{
	Relation	rel = cvg_log_open(cvg_current_segment(db), false, RowExclusiveLock);
	HeapTuple	tuple = cvg_log_form_tuple(rel, origin, seq, part, prev_seq, stamp, spill, body);

	cvg_meta_insert_tuple(rel, tuple);
	heap_freetuple(tuple);
	table_close(rel, NoLock);
}

static void
drop_tuple(TableScan *table)
{
	cvg_batch_close(&table->batch);
	table->tuple = NULL;
}

/* Go to the table's next entry in a range; its tuple becomes NULL at the end. */
static void
advance(TableScan *table, int64 from, int64 until)
{
	do
	{
		while (!cvg_batch_next(&table->batch))
		{
			drop_tuple(table);
			table->tuple = table->own != NULL ? cvg_ownlog_scan_next(table->own) :
				systable_getnext_ordered(table->scan, ForwardScanDirection);
			if (table->tuple == NULL)
				return;
			cvg_batch_open(&table->batch, table->heap, table->tuple);
		}
	} while (table->batch.entry.seq < from);
	if (table->batch.entry.seq > until)
		drop_tuple(table);
}

static void
add_table(CvgLogScan *scan, TableScan table, int64 from_seq)
{
	scan->tables[scan->ntables] = table;
	advance(&scan->tables[scan->ntables++], from_seq, scan->until);
}

static void
open_own(CvgLogScan *scan, CvgDb *db, int segment, int32 origin, int64 from_seq, Snapshot snapshot)
{
	TableScan	table = {cvg_log_open(segment, true, AccessShareLock)};

	table.own = cvg_ownlog_scan_begin(db, table.heap, origin, from_seq, scan->until, snapshot);
	add_table(scan, table, from_seq);
}

static void
open_indexed(CvgLogScan *scan, int segment, int32 origin, int64 from_seq, Snapshot snapshot)
{
	TableScan	table = {cvg_log_open(segment, false, AccessShareLock)};
	ScanKeyData keys[3];

	if (RelationGetNumberOfBlocks(table.heap) == 0)
	{
		table_close(table.heap, AccessShareLock);
		return;
	}
	ScanKeyInit(&keys[0], CVG_LOG_ORIGIN, BTEqualStrategyNumber, F_INT4EQ, Int32GetDatum(origin));
	ScanKeyInit(&keys[1], CVG_LOG_SEQ, BTGreaterEqualStrategyNumber, F_INT8GE, Int64GetDatum(from_seq));
	ScanKeyInit(&keys[2], CVG_LOG_PART, BTEqualStrategyNumber, F_INT4EQ, Int32GetDatum(0));
	table.index = index_open(cvg_log_index(segment), AccessShareLock);
	table.scan = systable_beginscan_ordered(table.heap, table.index, snapshot, 3, keys);
	add_table(scan, table, from_seq);
}

static void
close_table(TableScan *table)
{
	drop_tuple(table);
	if (table->own != NULL)
		cvg_ownlog_scan_end(table->own);
	else
	{
		systable_endscan_ordered(table->scan);
		index_close(table->index, AccessShareLock);
	}
	table_close(table->heap, AccessShareLock);
}

static CvgLogScan *
new_scan(int64 until_seq)
{
	CvgLogScan *scan = palloc(sizeof(CvgLogScan));

	scan->until = until_seq;
	scan->ntables = 0;
	scan->given = NULL;
	return scan;
}

CvgLogScan *
cvg_log_scan_begin(int32 origin, int64 from_seq, int64 until_seq, Snapshot snapshot)
{
	CvgLogScan *scan = new_scan(until_seq);

	for (int i = 0; i < CVG_LOG_SEGMENTS; i++)
	{
		open_indexed(scan, i, origin, from_seq, snapshot);
		open_own(scan, NULL, i, origin, from_seq, snapshot);
	}
	return scan;
}

CvgLogScan *
cvg_log_scan_begin_own(CvgDb *db, int32 origin, int64 from_seq, int64 until_seq,
					   Snapshot snapshot)
{
	int			segment = cvg_ownlog_segment(db, origin, from_seq);
	CvgLogScan *scan;

	if (segment < 0)
		return cvg_log_scan_begin(origin, from_seq, until_seq, snapshot);
	scan = new_scan(until_seq);
	open_own(scan, db, segment, origin, from_seq, snapshot);

	/* the update to 0.2.0 may have moved any of them there; often a single one is wanted, and found by now */
	if (scan->tables[0].tuple == NULL || from_seq < until_seq)
		open_indexed(scan, segment, origin, from_seq, snapshot);
	return scan;
}

bool
cvg_log_scan_next(CvgLogScan *scan, CvgLogRow *row)
{
	TableScan  *best = NULL;

	if (scan->given != NULL)
		advance(scan->given, PG_INT64_MIN, scan->until);
	for (int i = 0; i < scan->ntables; i++)
	{
		TableScan  *table = &scan->tables[i];

		if (table->tuple != NULL && (best == NULL || table->batch.entry.seq < best->batch.entry.seq))
			best = table;
	}
	scan->given = best;
	if (best != NULL)
		*row = *cvg_batch_entry(&best->batch);
	return best != NULL;
}

void
cvg_log_scan_end(CvgLogScan *scan)
{
	for (int i = 0; i < scan->ntables; i++)
		close_table(&scan->tables[i]);
	pfree(scan);
}

bool
cvg_log_find(int32 origin, int64 seq, CvgStamp *stamp)
{
	Snapshot	snapshot;
	CvgLogScan *scan;
	CvgLogRow	row;
	bool		found;

	if (cvg_log_flush())
		CommandCounterIncrement();
	snapshot = RegisterSnapshot(GetLatestSnapshot());
	scan = cvg_log_scan_begin(origin, seq, seq, snapshot);
	found = cvg_log_scan_next(scan, &row);
	if (found)
		*stamp = row.stamp;
	cvg_log_scan_end(scan);
	UnregisterSnapshot(snapshot);
	return found;
}

CvgStamp
cvg_log_horizon_at(int32 origin, const char *replica_id, int64 seq)
{
	Snapshot	snapshot = RegisterSnapshot(GetLatestSnapshot());
	CvgLogScan *scan = cvg_log_scan_begin(origin, seq, seq, snapshot);
	CvgLogRow	row;
	CvgBody		body;
	CvgStamp	horizon = 0;

	if (cvg_log_scan_next(scan, &row))
	{
		CvgEntryHeader header = cvg_log_header(&row, replica_id);

		if (cvg_sealed_body_decode(&header, row.body, &body, NULL) == CVG_OK)
			horizon = cvg_body_horizon(&body, row.stamp);
	}
	cvg_log_scan_end(scan);
	UnregisterSnapshot(snapshot);
	return horizon;
}

bool
cvg_log_read_part(int32 origin, int64 spill_key, int part, Snapshot snapshot,
				  CvgSlice *bytes)
{
	bool		found = false;

	for (int i = 0; i < CVG_LOG_SEGMENTS && !found; i++)
	{
		ScanKeyData keys[3];
		CvgRows		rows;

		ScanKeyInit(&keys[0], CVG_LOG_ORIGIN, BTEqualStrategyNumber, F_INT4EQ, Int32GetDatum(origin));
		ScanKeyInit(&keys[1], CVG_LOG_SEQ, BTEqualStrategyNumber, F_INT8EQ, Int64GetDatum(spill_key));
		ScanKeyInit(&keys[2], CVG_LOG_PART, BTEqualStrategyNumber, F_INT4EQ, Int32GetDatum(part));
		cvg_rows_scan(&rows, CVG_LOG_TABLE(i), snapshot, 3, keys, AccessShareLock);
		rows.unlock = AccessShareLock;
		found = cvg_rows_next(&rows);
		if (found)
			*bytes = cvg_datum_slice_copy(cvg_rows_get(&rows, CVG_LOG_BODY));
		cvg_rows_end(&rows);
	}
	return found;
}

/* Join the last entry that log_N has of an origin into *last, *stamp. */
static void
look_at_last(int segment, int32 origin, Snapshot snapshot, int64 *last, CvgStamp *stamp)
{
	Relation	heap = cvg_log_open(segment, false, AccessShareLock);
	Relation	index = index_open(cvg_log_index(segment), AccessShareLock);
	ScanKeyData keys[2];
	SysScanDesc scan;
	HeapTuple	tuple;

	/* seq > 0: the parts of own spilled entries have negative ones */
	ScanKeyInit(&keys[0], CVG_LOG_ORIGIN, BTEqualStrategyNumber, F_INT4EQ, Int32GetDatum(origin));
	ScanKeyInit(&keys[1], CVG_LOG_SEQ, BTGreaterStrategyNumber, F_INT8GT, Int64GetDatum(0));
	scan = systable_beginscan_ordered(heap, index, snapshot, 2, keys);
	tuple = systable_getnext_ordered(scan, BackwardScanDirection);
	if (HeapTupleIsValid(tuple) && cvg_log_number(heap, tuple, CVG_LOG_SEQ) > *last)
	{
		*last = cvg_log_number(heap, tuple, CVG_LOG_SEQ);
		*stamp = cvg_log_number(heap, tuple, CVG_LOG_STAMP);
	}
	systable_endscan_ordered(scan);
	index_close(index, AccessShareLock);
	table_close(heap, AccessShareLock);
}

int64
cvg_log_segment_last(int segment, int32 origin, Snapshot snapshot, CvgStamp *stamp)
{
	Relation	own = cvg_log_open(segment, true, AccessShareLock);
	int64		last;

	*stamp = 0;
	last = cvg_ownlog_last(own, origin, snapshot, stamp);
	table_close(own, AccessShareLock);
	look_at_last(segment, origin, snapshot, &last, stamp);
	return last;
}

int64
cvg_log_last(int32 origin, Snapshot snapshot, CvgStamp *stamp)
{
	int64		last = 0;

	*stamp = 0;
	for (int i = 0; i < CVG_LOG_SEGMENTS; i++)
	{
		CvgStamp	here;
		int64		seq = cvg_log_segment_last(i, origin, snapshot, &here);

		if (seq > last)
		{
			last = seq;
			*stamp = here;
		}
	}
	return last;
}

int64
cvg_log_last_now(int32 origin, CvgStamp *stamp)
{
	Snapshot	snapshot = RegisterSnapshot(GetLatestSnapshot());
	int64		seq = cvg_log_last(origin, snapshot, stamp);

	UnregisterSnapshot(snapshot);
	return seq;
}

int64
cvg_log_own_watermark(CvgDb *db)
{
	int64		taken = cvg_last_seq(db);
	CvgHorizon	horizon;
	XLogRecPtr	lsn;

	/* in this order: see own_commits.h */
	cvg_horizon_inflight(db, CVG_ALL_WRITERS, &horizon);
	lsn = cvg_committed_lsn(db);
	if (!XLogRecPtrIsInvalid(lsn) && !RecoveryInProgress())
		XLogFlush(lsn);
	return cvg_horizon_watermark(&horizon, taken);
}

void
cvg_log_flush_own(CvgDb *db)
{
	int64		taken = cvg_last_seq(db);

	/* a commit that is under way may be visible before it has published its position */
	if (cvg_log_own_watermark(db) < taken && !RecoveryInProgress())
		XLogFlush(cvg_log_message("pg_converge", "", 0));
}

void
cvg_log_skip_entry(CvgDb *db)
{
	CvgTrusted	caller;
	int64		seq;

	LWLockAcquire(&db->commit_lock, LW_EXCLUSIVE);
	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	seq = ++cvg_db_commits(db)->last_seq;
	cvg_commit_ended(db, seq, InvalidXLogRecPtr, 0, 0);
	cvg_origin_slot(db, db->origin)->floor = seq;
	LWLockRelease(&db->lock);
	LWLockRelease(&db->commit_lock);

	caller = cvg_trusted_begin();
	cvg_progress_raise_floor(db->origin, seq);
	cvg_trusted_end(&caller);
}
