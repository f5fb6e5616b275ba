/*-------------------------------------------------------------------------
 *
 * relog.c
 *	  Logging existing rows again, for nodes that have lost them.
 *
 * relog.h explains why this is safe.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/table.h"
#include "node/catalog/descriptors.h"
#include "node/catalog/replicated.h"
#include "storage/log/attach.h"
#include "storage/log/xactlog.h"
#include "storage/rows/lookup.h"
#include "storage/rows/relog.h"
#include "storage/rows/rowscan.h"
#include "storage/table/relcache.h"
#include "storage/table/relkey.h"
#include "storage/table/relrow.h"
#include "storage/tombstone/tombstone.h"
#include "utils/snapmgr.h"

/*
 * Add an insert of a row to the transaction's changes.  "hash" and "descriptor" give the definition
 * of the table under which the image was written.
 */
static void
log_row(const CvgRel *root, uint64 hash, CvgSlice descriptor, CvgSlice state, CvgSlice key,
		CvgSlice image)
{
	CvgBuf	   *out = cvg_xactlog_begin(hash, descriptor, CVG_OP_INSERT, state);

	Assert(state.len > 0);
	cvg_change_whole_row(out, root->desc->flags & CVG_DESC_KEYLESS ? cvg_slice(NULL, 0) : key,
						 image);
	cvg_xactlog_end();
}

/* Log the row in a slot, and set the bool at "arg".  A row without a state is skipped. */
static void
log_live_row(Relation leaf, CvgRel *info, TupleTableSlot *slot, void *arg)
{
	bool	   *said = arg;
	CvgSlice	state = cvg_rel_state(info, slot);
	CvgKey		key;
	CvgBuf		image;

	if (state.len == 0)
		return;
	cvg_key_of_row(info, slot, state, &key);
	cvg_buf_init(&image);
	cvg_rel_put_image(info, slot, NULL, &image);
	log_row(info, info->desc->hash, info->desc_bytes, state, key.bytes, cvg_buf_slice(&image));
	*said = true;
}

/* Log the quarantined row or the tombstone of a key, and return whether anything was logged. */
static bool
log_shelved_row(CvgRel *root, CvgSlice key)
{
	CvgFetchAnswer row = {0};
	CvgDescriptor desc;

	/* wait for any transaction that is taking a row out of the quarantine */
	if (cvg_shelf_any_quarantined(root->rootid, &root->none_quarantined))
		cvg_shelf_lock_quarantined(root->rootid);
	cvg_row_lookup(root, key, &row);

	if (row.state.len == 0 || row.descriptor.len == 0)
		return false;
	(void) cvg_descriptor_decode(row.descriptor, &desc, NULL);
	log_row(root, desc.hash, row.descriptor, row.state, cvg_key_of_image(row.image, &desc, key),
			row.image);
	return true;
}

bool
cvg_relog_row(CvgRel *root, CvgSlice key)
{
	int			nest = cvg_rel_codec_enter(root);
	bool		said = false;

	/* take a timestamp, which holds our horizon back, before the row is locked; see relog.h */
	(void) cvg_xactlog_stamp(cvg_db());
	key = cvg_rel_ordinary_key(root, key);
	if (!cvg_row_lock(root, key, log_live_row, &said))
		said = log_shelved_row(root, key);
	cvg_codec_leave(nest);
	return said;
}

void
cvg_relog_rows(Oid root, List *keys)
{
	MemoryContext mcxt = AllocSetContextCreate(CurrentMemoryContext, "pg_converge late row",
											   ALLOCSET_DEFAULT_SIZES);
	MemoryContext old = MemoryContextSwitchTo(mcxt);

	foreach_ptr(CvgSlice, key, keys)
	{
		CHECK_FOR_INTERRUPTS();
		(void) cvg_relog_row(cvg_rel_by_oid(root), *key);
		MemoryContextReset(mcxt);
	}
	MemoryContextSwitchTo(old);
	MemoryContextDelete(mcxt);
}

void
cvg_relog_image(const CvgRel *rel, uint64 descriptor, CvgSlice state, CvgSlice key, CvgSlice image)
{
	(void) cvg_xactlog_stamp(cvg_db());
	log_row(rel, descriptor,
			descriptor == rel->desc->hash ? rel->desc_bytes : cvg_descriptor_bytes(descriptor),
			state, key, image);
}

void
cvg_relog_scanned(CvgRowScan *scan, const CvgScannedRow *row)
{
	cvg_relog_image(row->info, row->descriptor, row->state, cvg_row_scan_key(scan),
					cvg_row_scan_image(scan));
}

/* Log one row of a table scan, and let the scan continue. */
static bool
relog_live_row(CvgRel *info, TupleTableSlot *slot, void *arg)
{
	log_live_row(NULL, info, slot, arg);
	return true;
}

/* Log all tombstones, or all quarantined rows, of a table. */
static void
relog_shelf(CvgRel *root, CvgShelf shelf)
{
	MemoryContext mcxt = AllocSetContextCreate(CurrentMemoryContext, "pg_converge row logged again",
											   ALLOCSET_DEFAULT_SIZES);
	CvgShelfScan scan;
	CvgShelved	row;
	Snapshot	snapshot;

	/* the scan would not see tombstones that are still buffered in memory */
	cvg_tombstones_write();
	snapshot = RegisterSnapshot(GetLatestSnapshot());
	cvg_shelf_begin(&scan, shelf, root->rootid, PG_INT64_MIN, PG_INT64_MAX, snapshot);
	while (cvg_shelf_next(&scan))
	{
		MemoryContext old = MemoryContextSwitchTo(mcxt);

		CHECK_FOR_INTERRUPTS();
		cvg_shelf_row(&scan, &row);
		(void) log_shelved_row(root, cvg_rel_ordinary_key(root, row.key));
		MemoryContextSwitchTo(old);
		MemoryContextReset(mcxt);
	}
	MemoryContextDelete(mcxt);
	cvg_shelf_end(&scan);
	UnregisterSnapshot(snapshot);
}

void
cvg_relog_table(Oid rootid)
{
	List	   *tree = cvg_lock_table_tree(rootid, AccessShareLock);
	int			nest = cvg_codec_enter();
	bool		said;

	(void) cvg_xactlog_stamp(cvg_db());
	foreach_oid(relid, tree)
	{
		Relation	leaf = table_open(relid, NoLock);
		CvgRel	   *info = cvg_rel(leaf);

		if (info != NULL && leaf->rd_rel->relkind == RELKIND_RELATION)
			(void) cvg_rel_each_row(info, leaf, relog_live_row, &said);
		table_close(leaf, NoLock);
	}
	if (cvg_rel_by_oid(rootid) != NULL)
	{
		relog_shelf(cvg_rel_by_oid(rootid), CVG_TOMBSTONES);
		relog_shelf(cvg_rel_by_oid(rootid), CVG_QUARANTINE);
	}
	cvg_codec_leave(nest);
}
