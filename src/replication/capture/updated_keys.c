/*-------------------------------------------------------------------------
 *
 * updated_keys.c
 *	  Noting which deletes and inserts are the two halves of an UPDATE (node/catalog/key_updates.h).
 *
 * The server itself moves a row to another partition by a delete and an insert, which are captured
 * one after the other.  So the deleted row is remembered until the next insert into its table.
 * So are its counts and its lineage (core/row/move_marks.h), which that insert takes over.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include <xxhash.h>

#include "access/htup_details.h"
#include "access/transam.h"
#include "access/xact.h"
#include "node/catalog/key_updates.h"
#include "replication/capture/capture_int.h"
#include "replication/capture/tenures.h"
#include "storage/loss/rowjson.h"
#include "storage/merge/counter_moves.h"
#include "storage/rows/lineage.h"
#include "utils/datum.h"
#include "utils/memutils.h"

/* The row whose insert is still to come. */
static struct
{
	Oid			rootid;			/* invalid if there is none */
	TransactionId xid;
	CvgRowName	name;			/* in TopMemoryContext */
	CvgSlice	counts;			/* in TopMemoryContext, unless they are empty */
	bool		has_lineage;
	CvgLineage	lineage;
	uint64		rest;			/* the hash of its key without the split column */
}			former;

Datum
cvg_identifying_json(const CvgWriter *w, TupleTableSlot *slot)
{
	const CvgDescriptor *desc = w->rel->desc;
	bool	   *include = palloc0_array(bool, RelationGetNumberOfAttributes(w->relation));
	bool		is_plain = desc->nkeys > 0;
	CvgBuf		bytes = cvg_new_buf();

	for (int i = 0; i < desc->nkeys; i++)
	{
		const CvgRelColumn *column = &w->rel->columns[desc->keycols[i]];

		include[column->attnum - 1] = true;
		is_plain &= column->codec.base < FirstGenbkiObjectId;
	}

	/* keys of built-in types run no code and cannot fail, which saves subtransactions */
	if (is_plain)
		return cvg_conflict_row(w->relation, slot, include);
	if (desc->nkeys > 0)
	{
		cvg_rel_put_key(w->rel, slot, &bytes);
		return cvg_key_json(w->relation, w->rel, cvg_buf_slice(&bytes));
	}
	cvg_rel_put_image(w->rel, slot, NULL, &bytes);
	return cvg_image_json(w->relation, w->rel, cvg_buf_slice(&bytes), desc);
}

/* Return the key and the birth of a row. */
static CvgRowName
name_of(const CvgWriter *w, TupleTableSlot *slot, CvgSlice state)
{
	return (CvgRowName) {w->rel->desc->nkeys > 0 ? cvg_identifying_json(w, slot) : (Datum) 0,
						 cvg_record_birth(state, cvg_slice(NULL, 0))};
}

/* Return the key of a row, encoded as in a change. */
static CvgSlice
key_of(const CvgWriter *w, TupleTableSlot *slot)
{
	CvgBuf		key = cvg_new_buf();

	cvg_rel_put_key(w->rel, slot, &key);
	return cvg_buf_slice(&key);
}

/* Return the hash of a key without its split column, or of all of it if the table has none. */
static uint64
hash_of_rest(const CvgWriter *w, CvgSlice key)
{
	int			place = cvg_split_place(w->rel);
	CvgSlice	rest = place < 0 ? key : cvg_key_with_part(key, place, cvg_slice("", 0));

	return XXH3_64bits(rest.data, rest.len);
}

/* Have both halves of a move marked, unless late writes are to bring the old row back. */
static void
remember_lineage(CvgWriter *w, TupleTableSlot *slot, CvgSlice state)
{
	CvgLineage *lineage;
	CvgSlice	key;

	former.has_lineage = state.len > 0 &&
		(cvg_split_place(w->rel) >= 0 || cvg_tells_rows_apart(w));
	if (!former.has_lineage)
		return;
	key = key_of(w, slot);
	lineage = palloc_object(CvgLineage);
	*lineage = cvg_row_lineage(w->rel, key, state);
	lineage->is_stand_in = false;
	former.lineage = *lineage;
	former.rest = hash_of_rest(w, key);
	w->lineage = lineage;
	w->leaving = CVG_LEAVING_MOVED;
}

void
cvg_key_given_up(CvgWriter *w, TupleTableSlot *slot, bool is_update)
{
	CvgRowName	name;
	CvgSlice	state;
	CvgSlice	counts = {0};
	MemoryContext old;

	is_update |= w->rel->relid != w->rel->rootid &&
		HeapTupleHeaderIndicatesMovedPartitions(ExecFetchSlotHeapTuple(slot, false, NULL)->t_data);
	if (!is_update)
	{
		w->leaving = cvg_note_delete_from(w->rel);
		return;
	}
	state = cvg_rel_state(w->rel, slot);
	remember_lineage(w, slot, state);
	name = name_of(w, slot, state);
	if (cvg_has_counters(w->rel))
		counts = cvg_counts_to_move(w->rel, slot, state, cvg_key_tag(name.key));
	old = MemoryContextSwitchTo(TopMemoryContext);
	if (name.key != (Datum) 0)
		name.key = datumCopy(name.key, false, -1);
	if (counts.len > 0)
		counts = cvg_slice_copy(counts);
	MemoryContextSwitchTo(old);
	if (former.counts.len > 0)
		pfree(unconstify(uint8 *, former.counts.data));
	former.counts = counts;
	if (former.name.key != (Datum) 0)
		pfree(DatumGetPointer(former.name.key));
	former.name = name;
	former.rootid = w->rel->rootid;
	former.xid = GetCurrentTransactionId();
}

void
cvg_key_arrives(CvgWriter *w, TupleTableSlot *slot)
{
	CvgLineage *lineage;

	if (likely(former.rootid != w->rel->rootid) || !TransactionIdIsCurrentTransactionId(former.xid))
		return;
	if (former.counts.len > 0)
		w->moved = cvg_slice_copy(former.counts);
	if (!former.has_lineage)
		return;
	lineage = palloc_object(CvgLineage);
	*lineage = former.lineage;
	lineage->is_renamed |= hash_of_rest(w, key_of(w, slot)) != former.rest;
	w->lineage = lineage;
}

void
cvg_key_taken(const CvgWriter *w, TupleTableSlot *slot, CvgSlice state)
{
	if (likely(former.rootid != w->rel->rootid))
		return;
	former.rootid = InvalidOid;
	if (TransactionIdIsCurrentTransactionId(former.xid))
		cvg_key_update_add(w->rel->rootid, former.name, name_of(w, slot, state));
}
