/*-------------------------------------------------------------------------
 *
 * own_deletes.c
 *	  Keeping this node's deletes when another node has changed a table's key or options without it.
 *
 * Such a change drops the table's tombstones, since all nodes have stopped writing and have each
 * other's deletes.  That does not hold for a node that was excused (core/schema/key_barrier.h).
 * The others skip its changes, and ask for its rows again.  Its tombstones cannot be sent along,
 * because a skipped delete becomes stable like any other, and is then ignored
 * (storage/rows/relog.h).  So it repeats these deletes, which keep their times, so that a later
 * write still wins.  A tombstone has all values of its row, and thus the new key.  Without a key it
 * is named by the birth that the others have given its row, and with a new serial key by the number
 * that they have given it (schema/ddl/serial_key.c).
 *
 * Nor does it hold for a branch with deletes that it may not send yet, and has recorded as refused
 * (schema/ddl/attached_writes.c).  It keeps these tombstones as they are.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "core/row/rowstate.h"
#include "node/backend/transaction_list.h"
#include "node/catalog/descriptors.h"
#include "node/catalog/losses.h"
#include "node/catalog/terms.h"
#include "replication/capture/capture.h"
#include "schema/notes/own_deletes.h"
#include "storage/history/stored_rows.h"
#include "storage/log/attach.h"
#include "storage/table/relcache.h"
#include "storage/table/relrow.h"
#include "storage/tombstone/tombstone.h"
#include "utils/snapmgr.h"

/* The tables from whose barriers this node was excused, if this transaction applies these. */
static List *excused_tables = NIL;

void
cvg_note_excused(Oid relid, const char *excused)
{
	MemoryContext old = cvg_enter_transaction_list(&excused_tables);

	excused_tables = list_delete_oid(excused_tables, relid);
	if (excused != NULL && strstr(excused, psprintf(" %s ", cvg_db()->node_name)) != NULL)
		excused_tables = lappend_oid(excused_tables, relid);
	MemoryContextSwitchTo(old);
}

bool
cvg_was_excused(Oid relid)
{
	return list_member_oid(excused_tables, relid);
}

/* A function that gets a tombstone of a table, and its row in a slot. */
typedef void (*TombstoneFn) (Relation relation, CvgShelved *tombstone, TupleTableSlot *slot);

/* Call fn for each of these tombstones that has values for the table's present key. */
static void
each_tombstone(Oid relid, List *tombstones, TombstoneFn fn)
{
	Relation	relation = table_open(relid, NoLock);
	CvgRel	   *rel = cvg_rel(relation);
	TupleTableSlot *slot = MakeSingleTupleTableSlot(RelationGetDescr(relation), &TTSOpsVirtual);
	int			nest = cvg_rel_codec_enter(rel);

	/* what fn writes is read again after the next change of the key, in this transaction */
	cvg_descriptor_store(rel->desc_bytes);
	foreach_ptr(CvgShelved, tombstone, tombstones)
	{
		CHECK_FOR_INTERRUPTS();
		if (cvg_image_to_slot(rel, tombstone->image, tombstone->state, slot))
			fn(relation, tombstone, slot);
	}
	cvg_codec_leave(nest);
	ExecDropSingleTupleTableSlot(slot);
	table_close(relation, NoLock);
}

/*
 * Give a tombstone the values of columns that were added since.  A random default is derived from
 * the key (storage/history/first_value.c), so this must precede a change of that.  A TombstoneFn.
 */
static void
complete_image(Relation relation, CvgShelved *tombstone, TupleTableSlot *slot)
{
	CvgRel	   *rel = cvg_rel(relation);
	CvgBuf		image;

	if (cvg_image_definition(rel, tombstone->image) == rel->desc)
		return;
	cvg_buf_init(&image);
	cvg_rel_put_image(rel, slot, NULL, &image);
	tombstone->image = cvg_buf_slice(&image);
}

/* Send a tombstone again, under the table's present key.  A TombstoneFn. */
static void
repeat_delete(Relation relation, CvgShelved *tombstone, TupleTableSlot *slot)
{
	cvg_delete_again(relation, tombstone->image, tombstone->state);
}

/* Store a tombstone again as it is, under the table's present key.  A TombstoneFn. */
static void
keep_tombstone(Relation relation, CvgShelved *tombstone, TupleTableSlot *slot)
{
	CvgKey		key;

	cvg_key_of_row(cvg_rel(relation), slot, tombstone->state, &key);
	cvg_shelf_insert(CVG_TOMBSTONES, cvg_rel(relation), &key, tombstone->state, tombstone->image,
					 NULL, NULL);
}

/* Return those of some tombstones whose deletes are among the refused writes, or else the rest. */
static List *
select_refused(List *tombstones, HTAB *refused, bool wanted)
{
	List	   *selected = NIL;

	foreach_ptr(CvgShelved, tombstone, tombstones)
	{
		CvgStamp	at = cvg_rowstate_last_write(tombstone->state).stamp;

		if ((refused != NULL && hash_search(refused, &at, HASH_FIND, NULL) != NULL) == wanted)
			selected = lappend(selected, tombstone);
	}
	return selected;
}

/* At a branch, return the refused writes of a table.  NULL if there are none. */
static HTAB *
refused_here(Oid relid)
{
	return cvg_own_branch() != NULL ? cvg_refused_writes(relid) : NULL;
}

List *
cvg_own_deletes_after(Oid relid, CvgStamp after)
{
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
		if (cvg_rowstate_latest(row.state, cvg_slice_cstring(cvg_db()->replica_id)) > after)
			tombstones = lappend(tombstones, memcpy(palloc_object(CvgShelved), &row, sizeof(row)));
	}
	cvg_shelf_end(&scan);
	UnregisterSnapshot(snapshot);
	each_tombstone(relid, tombstones, complete_image);
	return tombstones;
}

List *
cvg_own_deletes(Oid relid)
{
	HTAB	   *refused = refused_here(relid);

	if (cvg_was_excused(relid))
		return cvg_own_deletes_after(relid, 0);
	return refused != NULL ? select_refused(cvg_own_deletes_after(relid, 0), refused, true) : NIL;
}

void
cvg_own_deletes_repeat(Oid relid, List *tombstones)
{
	HTAB	   *refused = refused_here(relid);

	each_tombstone(relid, select_refused(tombstones, refused, true), keep_tombstone);
	each_tombstone(relid, select_refused(tombstones, refused, false), repeat_delete);
}

List *
cvg_own_deletes_of_others(Oid relid)
{
	CvgSlice	own = cvg_slice_cstring(cvg_db()->replica_id);
	List	   *tombstones = NIL;

	foreach_ptr(CvgShelved, tombstone, cvg_own_deletes(relid))
	{
		CvgBuf		all = cvg_new_buf();
		CvgBuf		others = cvg_new_buf();

		cvg_rowstate_clock(tombstone->state, &all);
		if (cvg_vclock_set(cvg_buf_slice(&all), own, 0, &others) == CVG_OK &&
			!cvg_slice_eq(cvg_rowstate_birth(tombstone->state).replica, own) &&
			!cvg_rowstate_deleted_by(tombstone->state, cvg_buf_slice(&others)))
			tombstones = lappend(tombstones, tombstone);
	}
	return tombstones;
}

void
cvg_own_delete_set(Relation relation, const CvgShelved *tombstone, AttrNumber attnum, Datum value)
{
	CvgRel	   *rel = cvg_rel(relation);
	TupleTableSlot *slot = MakeSingleTupleTableSlot(RelationGetDescr(relation), &TTSOpsVirtual);
	int			nest = cvg_rel_codec_enter(rel);
	CvgBuf		image = cvg_new_buf();

	if (cvg_image_to_slot(rel, tombstone->image, tombstone->state, slot))
	{
		slot->tts_values[attnum - 1] = value;
		slot->tts_isnull[attnum - 1] = false;
		cvg_rel_put_image(rel, slot, NULL, &image);
		cvg_delete_again(relation, cvg_buf_slice(&image), tombstone->state);
	}
	cvg_codec_leave(nest);
	ExecDropSingleTupleTableSlot(slot);
}
