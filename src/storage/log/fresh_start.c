/*-------------------------------------------------------------------------
 *
 * fresh_start.c
 *	  The change log and progress of a reinitialized branch, under its new replica id.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/table.h"
#include "access/xact.h"
#include "core/copy/resync.h"
#include "miscadmin.h"
#include "node/catalog/log_tables.h"
#include "node/catalog/origins.h"
#include "storage/log/changelog.h"
#include "storage/log/fresh_start.h"
#include "utils/memutils.h"
#include "utils/snapmgr.h"

/* Raise the error for one of our entries that cannot be read. */
pg_noreturn static void
report_damage(const CvgPast *past, const CvgLogRow *row)
{
	ereport(ERROR,
			(errcode(ERRCODE_DATA_CORRUPTED),
			 errmsg("entry " INT64_FORMAT " of replica id \"%s\" in the log is damaged", row->seq,
					past->replica_id)));
}

/* Copy the parts of a large entry to the table "rel" of the log, under the new replica id. */
static void
copy_parts(const CvgPast *past, const CvgLogRow *row, int64 nparts, Relation rel)
{
	MemoryContext mcxt = AllocSetContextCreate(CurrentMemoryContext, "pg_converge part",
											   ALLOCSET_DEFAULT_SIZES);
	MemoryContext old = MemoryContextSwitchTo(mcxt);

	for (int part = 1; part <= nparts; part++)
	{
		CvgSlice	bytes;

		CHECK_FOR_INTERRUPTS();
		if (!cvg_log_read_part(past->origin, row->spill_key, part, GetActiveSnapshot(), &bytes))
			report_damage(past, row);
		cvg_meta_insert_tuple(rel, cvg_log_form_tuple(rel, past->later, row->spill_key, part, 0,
													  row->stamp, 0, bytes));
		MemoryContextReset(mcxt);
	}
	MemoryContextSwitchTo(old);
	MemoryContextDelete(mcxt);
}

/* Likewise copy an entry, with the clocks of the office's snapshot in place of its own. */
static void
copy_entry(const CvgPast *past, const CvgLogRow *row, const CvgJoinStart *start, Relation rel)
{
	CvgEntryHeader header = cvg_log_header(row, past->replica_id);
	CvgBuf		out = cvg_new_buf();
	CvgBody		body;

	if (cvg_sealed_body_decode(&header, row->body, &body, NULL) != CVG_OK)
		report_damage(past, row);
	body.deps = start->progress;
	body.stable = start->stable;
	header.origin = cvg_slice_cstring(past->later_id);
	cvg_body_encode(&body, NULL, &out);
	cvg_body_seal(&out, &header);
	cvg_meta_insert_tuple(rel, cvg_log_form_tuple(rel, past->later, row->seq, 0, 0, row->stamp,
												  Max(-row->spill_key, 0), cvg_buf_slice(&out)));
	copy_parts(past, row, body.nparts, rel);
}

/* Leave only the entries after "last_dropped" in the log, in the segment after the current one. */
static void
replace_log(const CvgPast *past, int64 last_dropped, const CvgJoinStart *start, int current)
{
	int			next = (current + 1) % CVG_LOG_SEGMENTS;
	CvgLogScan *scan;
	CvgLogRow	row;
	Relation	rel;

	cvg_log_segment_truncate(next);
	PushActiveSnapshot(GetLatestSnapshot());
	rel = cvg_log_open(next, false, RowExclusiveLock);
	scan = cvg_log_scan_begin(past->origin, last_dropped + 1, PG_INT64_MAX, GetActiveSnapshot());
	while (cvg_log_scan_next(scan, &row))
		copy_entry(past, &row, start, rel);
	cvg_log_scan_end(scan);
	table_close(rel, NoLock);
	PopActiveSnapshot();
	for (int segment = 0; segment < CVG_LOG_SEGMENTS; segment++)
	{
		if (segment != next)
			cvg_log_segment_truncate(segment);
	}
	cvg_node_write_segment(next);
}

/* Store the progress and the stable clock of the office's snapshot in place of ours. */
static void
replace_clocks(CvgDb *db, const CvgJoinStart *start)
{
	cvg_progress_clear();
	cvg_node_clear_stable();
	CommandCounterIncrement();
	PushActiveSnapshot(GetLatestSnapshot());
	cvg_vclock_foreach(entry, start->progress)
	{
		CvgReached	reached;

		if (cvg_resync_advances(start, entry.id, cvg_slice("", 0), 0, &reached))
			cvg_progress_put(cvg_origin_id(db, entry.id), &reached, reached.seq);
	}
	cvg_vclock_foreach(entry, start->stable)
		(void) cvg_origin_id(db, entry.id);
	cvg_node_join_stable(start->stable);
	PopActiveSnapshot();
	CommandCounterIncrement();
}

void
cvg_start_afresh(CvgDb *db, const CvgPast *past, const CvgOwnOrder *order, int segment)
{
	CvgJoinStart start;

	if (cvg_join_start_decode(order->start, &start, NULL) != CVG_OK)
		ereport(ERROR,
				(errcode(ERRCODE_DATA_CORRUPTED),
				 errmsg("table \"converge.own_order\" is damaged")));
	replace_log(past, order->last_dropped, &start, segment);
	replace_clocks(db, &start);
	cvg_own_order_write(&(CvgOwnOrder) {order->followed_at});
}
