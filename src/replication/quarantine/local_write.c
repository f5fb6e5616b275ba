/*-------------------------------------------------------------------------
 *
 * local_write.c
 *	  A local write takes a value that quarantined rows want.
 *
 * Of rows that did not know of one another the first one is visible.  Here the writer knows of
 * those that wait: whoever was in their way has given the value up, or does so in this
 * transaction, as applications do that replace a row by DELETE and INSERT.  So the new row is put
 * ahead of them (core/row/claims.h), by an update of it that writes no column.  Nothing is written
 * to the rows that wait: others may be deleting them.
 *
 * Most tables have no quarantined rows, and of those that have, few rows want what is written.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/genam.h"
#include "catalog/index.h"
#include "executor/executor.h"
#include "node/catalog/versions.h"
#include "replication/capture/capture_int.h"
#include "storage/log/xactlog.h"
#include "storage/quarantine/quarantine.h"
#include "utils/rel.h"
#include "utils/snapmgr.h"

/* What the row that was written has in one index. */
typedef struct Taken
{
	CvgRel	   *rel;
	Relation	index;
	IndexInfo  *info;
	EState	   *estate;
	TupleTableSlot *other;
	CvgImage   *image;			/* of the other; large */
	Datum		values[INDEX_MAX_KEYS];
	bool		nulls[INDEX_MAX_KEYS];
	uint32		units[CVG_MAX_UNITS];	/* that it depends on */
	int			nunits;
	CvgRank		rank;
	int			ahead;			/* how far it has to be */
} Taken;

int
cvg_units_of(const CvgRel *rel, const Bitmapset *attrs, uint32 *units)
{
	bool		depends[CVG_MAX_UNITS] = {false};
	int			n = 0;

	for (int i = 0; i < rel->desc->ncolumns; i++)
	{
		const CvgRelColumn *col = &rel->columns[i];

		if (col->unit >= 0 &&
			bms_is_member(col->attnum - FirstLowInvalidHeapAttributeNumber, attrs))
			depends[col->unit] = true;
	}
	for (int i = 0; i < rel->nunits; i++)
	{
		if (depends[i])
			units[n++] = rel->units[i];
	}
	return n;
}

/* Does a quarantined row want the same?  One of another definition does, by its hash. */
static bool
wants_it(Taken *taken, const CvgShelved *row)
{
	CvgImage   *image = taken->image;
	TupleTableSlot *slot = taken->other;
	Datum		values[INDEX_MAX_KEYS];
	bool		nulls[INDEX_MAX_KEYS];

	if (cvg_image_decode(row->image, image, NULL) != CVG_OK ||
		image->hash != taken->rel->desc->hash)
		return true;
	ExecClearTuple(slot);
	memset(slot->tts_isnull, true, slot->tts_tupleDescriptor->natts * sizeof(bool));
	for (int i = 0; i < image->ncolumns; i++)
	{
		CvgRelColumn *col = &taken->rel->columns[image->cols[i]];

		slot->tts_values[col->attnum - 1] = cvg_codec_get_base(&col->codec, image->values[i],
															   &slot->tts_isnull[col->attnum - 1]);
	}
	ExecStoreVirtualTuple(slot);
	return cvg_wanted_values(taken->info, slot, taken->estate, values, nulls) &&
		cvg_wanted_conflict(taken->index, taken->info, taken->values, taken->nulls, values, nulls);
}

/* A CvgReasonFn. */
static void
look_at_waiting(int64 keyhash, void *arg)
{
	Taken	   *taken = arg;
	Snapshot	snapshot = RegisterSnapshot(GetLatestSnapshot());
	CvgShelfScan scan;

	cvg_shelf_begin(&scan, CVG_QUARANTINE, taken->rel->rootid, keyhash, keyhash, snapshot);
	while (cvg_shelf_next(&scan))
	{
		CvgShelved	row;
		CvgRank		rank;

		cvg_shelf_row(&scan, &row);
		rank = cvg_claim_rank(row.state, taken->units, taken->nunits);
		if (cvg_claim_overtakes(&rank, &taken->rank, taken->ahead) > taken->ahead &&
			wants_it(taken, &row))
			taken->ahead = rank.ahead + 1;
	}
	cvg_shelf_end(&scan);
	UnregisterSnapshot(snapshot);
}

/* Must the row be put ahead for what it has in this index? */
static bool
has_to_overtake(Taken *taken, CvgSlice state, TupleTableSlot *slot)
{
	taken->nunits = cvg_units_of(taken->rel, cvg_index_attrs(taken->info), taken->units);
	taken->rank = cvg_claim_rank(state, taken->units, taken->nunits);
	taken->ahead = 0;

	/* what it had before this transaction is decided */
	if (!cvg_xactlog_is_own(taken->rank.dot.stamp) ||
		!cvg_wanted_values(taken->info, slot, taken->estate, taken->values, taken->nulls))
		return false;
	cvg_reason_each(taken->rel->rootid,
					cvg_wanted_hash(taken->index, taken->info, taken->values, taken->nulls),
					look_at_waiting, taken);
	return taken->ahead > 0;
}

/* Write the state, and log it. */
static void
go_ahead(const CvgWriter *w, const Taken *taken, TupleTableSlot **slot, CvgSlice *state)
{
	CvgRel	   *rel = taken->rel;
	CvgSlice	old = *state;
	CvgBuf		fresh = cvg_new_buf();

	if (cvg_claim_go_ahead(old, cvg_writer_id(w), cvg_xactlog_stamp(w->db), taken->units,
						   taken->nunits, taken->ahead, &fresh) != CVG_OK)
		return;					/* so many units that the state has no room */
	*state = cvg_buf_slice(&fresh);
	if (rel->state_attnum != 0)
		cvg_write_again(w, *state, NULL, slot);
	else
	{
		CvgStateEntry entry;
		CvgKey		key;

		cvg_key_of_row(rel, *slot, old, &key);
		cvg_rel_find_entry(rel, &key, NULL, &entry);
		cvg_state_write(rel, &key, &entry, *state);
	}
	cvg_log_updated(w, old, *slot, *slot, *state, *state);
}

void
cvg_overtake(const CvgWriter *w, TupleTableSlot *slot, CvgSlice state)
{
	CvgRel	   *rel = w->rel;
	Taken		taken;			/* large: not cleared for each row */

	if (!cvg_shelf_any_quarantined(rel->rootid, &rel->none_quarantined) || !cvg_reasons_exist() ||
		!cvg_all_run(w->db, CVG_RELEASE_CLAIMS, NULL))
		return;
	taken.rel = rel;
	taken.image = palloc(sizeof(CvgImage));
	taken.estate = CreateExecutorState();
	taken.other = MakeSingleTupleTableSlot(RelationGetDescr(w->relation), &TTSOpsVirtual);
	foreach_oid(index, RelationGetIndexList(w->relation))
	{
		taken.index = index_open(index, AccessShareLock);
		taken.info = BuildIndexInfo(taken.index);
		if (RelationGetRelid(taken.index) != rel->key_index && cvg_index_excludes(taken.info))
		{
			if (taken.info->ii_ExclusionOps == NULL)
				BuildSpeculativeIndexInfo(taken.index, taken.info);
			if (has_to_overtake(&taken, state, slot))
				go_ahead(w, &taken, &slot, &state);
		}
		index_close(taken.index, NoLock);
	}
	ExecDropSingleTupleTableSlot(taken.other);
	FreeExecutorState(taken.estate);
	pfree(taken.image);
}
