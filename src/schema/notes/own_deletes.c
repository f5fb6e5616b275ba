/*-------------------------------------------------------------------------
 *
 * own_deletes.c
 *	  Keeping this node's deletes when another node has given a table a key without it.
 *
 * A change of key drops the table's tombstones, since all nodes have stopped writing and have each
 * other's deletes.  That does not hold for a node that was excused (core/schema/key_barrier.h).
 * The others skip its changes, and ask for its rows again.  Its tombstones cannot be sent along,
 * because a skipped delete becomes stable like any other, and is then ignored
 * (storage/rows/relog.h).  So it deletes these rows anew.  A tombstone has all values of its row,
 * and thus the new key.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "core/row/rowstate.h"
#include "replication/capture/capture.h"
#include "schema/notes/own_deletes.h"
#include "storage/history/stored_rows.h"
#include "storage/log/attach.h"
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
cvg_own_deletes_repeat(Oid relid, List *tombstones)
{
	Relation	relation = table_open(relid, NoLock);
	CvgRel	   *rel = cvg_rel(relation);
	TupleTableSlot *slot = MakeSingleTupleTableSlot(RelationGetDescr(relation), &TTSOpsVirtual);
	int			nest = cvg_rel_codec_enter(rel);

	foreach_ptr(CvgShelved, tombstone, rel->desc->flags & CVG_DESC_KEYLESS ? NIL : tombstones)
	{
		CvgKey		key;

		CHECK_FOR_INTERRUPTS();
		if (!cvg_image_to_slot(rel, tombstone->image, cvg_slice(NULL, 0), slot))
			continue;
		cvg_key_of_row(rel, slot, tombstone->state, &key);
		(void) cvg_delete_anew(relation, key.bytes, tombstone->image, tombstone->state);
	}
	cvg_codec_leave(nest);
	ExecDropSingleTupleTableSlot(slot);
	table_close(relation, NoLock);
}
