/*-------------------------------------------------------------------------
 *
 * local_write.c
 *	  Letting a local write keep a unique value that quarantined rows want.
 *
 * Of rows from different nodes that have the same unique value, the one with the earliest rank is
 * visible.  The others are quarantined, and become visible when the value is free.  A local write
 * would lose against them, being younger.  But it could write the value only because the former
 * holder has given it up, perhaps in this very transaction, as when an application replaces a row
 * by DELETE and INSERT.
 *
 * So capture.c calls cvg_overtake() for each written row, which puts the row *ahead* of those that
 * wait (core/row/claims.h).  A rank has a number, "ahead", that counts before its age.  The new
 * number is recorded in the row's state, and replicated as an update that writes no column.
 * Nothing is written to the rows that wait, since other nodes may be deleting them.
 *
 * This is cheap for most writes: most tables have no quarantined rows, and few such rows want the
 * value that is written.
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

/* The value that the written row has in one unique index or exclusion constraint. */
typedef struct TakenValue
{
	CvgRel	   *rel;
	Relation	index;
	IndexInfo  *info;
	EState	   *estate;
	TupleTableSlot *other;		/* scratch slot for a quarantined row */
	CvgImage   *image;			/* scratch space to decode that row; large */
	Datum		values[INDEX_MAX_KEYS];
	bool		nulls[INDEX_MAX_KEYS];
	uint32		units[CVG_MAX_UNITS];	/* the units that the index depends on */
	int			nunits;
	CvgRank		rank;			/* of the written row */
	int			ahead;			/* the CvgRank.ahead that it needs to come first */
} TakenValue;

/*
 * Store in "units" the ids of the units that contain one of these attributes, in ascending order,
 * and return their number.
 */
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

/*
 * Does a quarantined row conflict with the written row in this index?  If the row was stored under
 * another definition of the table, we go by the matching hash and assume so.
 */
static bool
wants_same_value(TakenValue *taken, const CvgShelved *row)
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

/*
 * Raise taken->ahead above each quarantined row with this key hash that wants the value and would
 * come first.  "arg" is the TakenValue.
 */
static void
look_at_waiting(int64 keyhash, void *arg)
{
	TakenValue	   *taken = arg;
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
			wants_same_value(taken, &row))
			taken->ahead = rank.ahead + 1;
	}
	cvg_shelf_end(&scan);
	UnregisterSnapshot(snapshot);
}

/*
 * Must the written row be put ahead for its value in taken->index?  Fills in the rest of *taken;
 * "ahead" then says how far.
 */
static bool
has_to_overtake(TakenValue *taken, CvgSlice state, TupleTableSlot *slot)
{
	taken->nunits = cvg_units_of(taken->rel, cvg_index_attrs(taken->info), taken->units);
	taken->rank = cvg_claim_rank(state, taken->units, taken->nunits);
	taken->ahead = 0;

	/* a value that the row had before this transaction keeps its rank */
	if (!cvg_xactlog_is_own(taken->rank.dot.stamp) ||
		!cvg_wanted_values(taken->info, slot, taken->estate, taken->values, taken->nulls))
		return false;
	cvg_reason_each(taken->rel->rootid,
					cvg_wanted_hash(taken->index, taken->info, taken->values, taken->nulls),
					look_at_waiting, taken);
	return taken->ahead > 0;
}

/*
 * Put the row ahead by taken->ahead: store its new state, and log that as an update.  *slot and
 * *state become those of the new version.
 */
static void
go_ahead(const CvgWriter *w, const TakenValue *taken, TupleTableSlot **slot, CvgSlice *state)
{
	CvgRel	   *rel = taken->rel;
	CvgSlice	old = *state;
	CvgBuf		fresh = cvg_new_buf();

	Assert(taken->ahead > 0);
	if (cvg_claim_go_ahead(old, cvg_writer_id(w), cvg_xactlog_stamp(w->db), taken->units,
						   taken->nunits, taken->ahead, &fresh) != CVG_OK)
		return;					/* so many units that the state has no room */
	*state = cvg_buf_slice(&fresh);
	if (rel->state_attnum != 0)
		cvg_write_again(w, *state, NULL, slot);
	else
	{
		CvgStateLookup lookup;
		CvgKey		key;

		cvg_key_of_row(rel, *slot, old, &key);
		cvg_rel_find_state(rel, &key, NULL, &lookup);
		cvg_state_write(rel, &key, &lookup, *state);
	}
	cvg_log_updated(w, old, *slot, *slot, *state, *state);
}

/*
 * Put a row that was just written, and has this state, ahead of the quarantined rows that want its
 * unique values.  May update the row, and log that.
 */
void
cvg_overtake(const CvgWriter *w, TupleTableSlot *slot, CvgSlice state)
{
	CvgRel	   *rel = w->rel;
	TakenValue		taken;			/* large: not cleared for each row */

	/* this needs converge.reasons, and a release on all nodes that knows about going ahead */
	if (!cvg_shelf_any_quarantined(rel->rootid, &rel->none_quarantined) ||
		!cvg_installed(CVG_CAP_REASONS) || !cvg_all_have(w->db, CVG_CAP_UNIQUE_AGES, NULL))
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
