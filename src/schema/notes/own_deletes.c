/*-------------------------------------------------------------------------
 *
 * own_deletes.c
 *	  Keeping this node's deletes when another node has given a table a key without it.
 *
 * A change of key drops the table's tombstones, since all nodes have stopped writing and have each
 * other's deletes.  That does not hold for a node that was excused (core/schema/key_barrier.h).
 * The others skip its changes and ask for its rows and tombstones again, so it has to keep those.
 * A tombstone has all values of its row, and thus the new key.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "core/row/rowstate.h"
#include "node/catalog/descriptors.h"
#include "schema/notes/own_deletes.h"
#include "storage/history/stored_rows.h"
#include "storage/log/attach.h"
#include "storage/rows/lookup.h"
#include "storage/table/relcache.h"
#include "storage/table/relrow.h"
#include "storage/tombstone/tombstone.h"
#include "utils/snapmgr.h"

List *
cvg_own_deletes(Oid relid)
{
	CvgSlice	self = cvg_slice_cstring(cvg_db()->replica_id);
	List	   *tombstones = NIL;
	CvgShelfScan scan;
	CvgShelved	row;
	Snapshot	snapshot;

	cvg_tombstones_write();
	snapshot = RegisterSnapshot(GetLatestSnapshot());
	cvg_shelf_begin(&scan, CVG_TOMBSTONES, relid, PG_INT64_MIN, PG_INT64_MAX, snapshot);
	while (cvg_shelf_next(&scan))
	{
		CHECK_FOR_INTERRUPTS();
		cvg_shelf_row(&scan, &row);
		if (cvg_rowstate_latest(row.state, self) != 0)
			tombstones = lappend(tombstones, memcpy(palloc_object(CvgShelved), &row, sizeof(row)));
	}
	cvg_shelf_end(&scan);
	UnregisterSnapshot(snapshot);
	return tombstones;
}

void
cvg_own_deletes_restore(Oid relid, List *tombstones)
{
	Relation	relation = table_open(relid, NoLock);
	CvgRel	   *rel = cvg_rel(relation);
	TupleTableSlot *slot = MakeSingleTupleTableSlot(RelationGetDescr(relation), &TTSOpsVirtual);
	int			nest = cvg_rel_codec_enter(rel);

	foreach_ptr(CvgShelved, tombstone, rel->desc->flags & CVG_DESC_KEYLESS ? NIL : tombstones)
	{
		CvgFetchAnswer present = {0};
		CvgKey		key;
		CvgBuf		renewed;

		CHECK_FOR_INTERRUPTS();
		if (!cvg_image_to_slot(rel, tombstone->image, cvg_slice(NULL, 0), slot))
			continue;
		cvg_key_of_row(rel, slot, tombstone->state, &key);
		cvg_row_lookup(rel, key.bytes, &present);
		if (present.state.len > 0)
			continue;
		cvg_deleters_join(cvg_db(), relid);

		/* an image names the definition of its table, and the key is part of that */
		cvg_descriptor_store(rel->desc_bytes);
		cvg_buf_init(&renewed);
		cvg_rel_put_image(rel, slot, NULL, &renewed);
		cvg_shelf_insert(CVG_TOMBSTONES, rel, &key, tombstone->state, cvg_buf_slice(&renewed), NULL,
						 NULL);
	}
	cvg_codec_leave(nest);
	ExecDropSingleTupleTableSlot(slot);
	table_close(relation, NoLock);
}
