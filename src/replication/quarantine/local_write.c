/*-------------------------------------------------------------------------
 *
 * local_write.c
 *	  What a local write means for the quarantined rows that want its unique values.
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
 * A DELETE means the thing that a unique value stands for, such as a membership, and not one of its
 * two rows.  So cvg_delete_duplicates() also deletes the rows that wait for the value, with
 * ordinary deletes, and records them as losses.  Rows that only overlap in an exclusion constraint
 * are other things, and return.  A TRUNCATE only notes the duplicates, since a row that is put back
 * was never deleted (capture/put_back.c).  They are deleted when that is no longer possible: at the
 * commit, or before a migration is sent, for which other nodes would let them return.
 *
 * This is cheap for most writes: most tables have no quarantined rows, and few such rows want the
 * value that is written.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/genam.h"
#include "access/table.h"
#include "access/xact.h"
#include "catalog/index.h"
#include "executor/executor.h"
#include "executor/nodeModifyTable.h"
#include "node/backend/scope.h"
#include "node/catalog/versions.h"
#include "node/sql/try_catch.h"
#include "replication/capture/capture_int.h"
#include "replication/capture/truncated_rows.h"
#include "steps.h"
#include "storage/history/stored_rows.h"
#include "storage/log/attach.h"
#include "storage/log/xactlog.h"
#include "storage/loss/lost_row.h"
#include "storage/quarantine/quarantine.h"
#include "storage/rows/lookup.h"
#include "storage/table/relcache.h"
#include "storage/table/relrow.h"
#include "utils/rel.h"
#include "utils/snapmgr.h"

/* The value that the written row has in one unique index or exclusion constraint. */
typedef struct TakenValue
{
	CvgRel	   *rel;
	Relation	relation;
	Relation	index;
	IndexInfo  *info;
	EState	   *estate;
	const CvgShelved *row;		/* the quarantined row that it is compared with */
	TupleTableSlot *other;		/* scratch slot for that row */
	Datum		values[INDEX_MAX_KEYS];
	bool		nulls[INDEX_MAX_KEYS];
	uint32		units[CVG_MAX_UNITS];	/* the units that the index depends on */
	int			nunits;
	CvgRank		rank;			/* of the written row */
	int			ahead;			/* the CvgRank.ahead that it needs to come first */
	bool		conflicts;		/* the answer of compare_values() */
	bool		truncated;		/* the row was deleted by TRUNCATE, and may be put back */
	List	   *duplicates;		/* the CvgShelved that want the value of a deleted row */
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

/* Compute the stored generated columns of taken->other, which an image lacks. */
static void
generate_columns(TakenValue *taken)
{
	TupleConstr *constr = RelationGetDescr(taken->relation)->constr;
	ResultRelInfo *rri = makeNode(ResultRelInfo);

	if (constr == NULL || !constr->has_generated_stored)
		return;
	InitResultRelInfo(rri, taken->relation, 0, NULL, 0);
	ExecComputeStoredGenerated(rri, taken->estate, taken->other, CMD_INSERT);
}

/*
 * Load taken->row into taken->other and, if that works, set taken->conflicts to whether it
 * conflicts with the written row in this index.  "arg" is the TakenValue.
 */
static void
compare_values(void *arg)
{
	TakenValue *taken = arg;
	TupleTableSlot *slot = taken->other;
	Datum		values[INDEX_MAX_KEYS];
	bool		nulls[INDEX_MAX_KEYS];

	if (!cvg_image_to_slot(taken->rel, taken->row->image, taken->row->state, slot))
		return;
	generate_columns(taken);
	taken->conflicts = cvg_wanted_values(taken->info, slot, taken->estate, values, nulls) &&
		cvg_wanted_conflict(taken->index, taken->info, taken->values, taken->nulls, values, nulls);
}

/*
 * Does a quarantined row conflict with the written row in this index?  Returns "if_unknown" for a
 * row that does not fit the table as it is here, which must not make the user's statement fail.
 */
static bool
wants_same_value(TakenValue *taken, const CvgShelved *row, bool if_unknown)
{
	taken->conflicts = if_unknown;
	taken->row = row;
	cvg_rethrow_if_canceled(cvg_attempt(compare_values, taken));
	return taken->conflicts;
}

/* Return the quarantined rows (CvgShelved) of the table whose keys have this hash. */
static List *
rows_with_hash(const CvgRel *rel, int64 keyhash)
{
	Snapshot	snapshot = RegisterSnapshot(GetLatestSnapshot());
	List	   *rows = NIL;
	CvgShelfScan scan;

	cvg_shelf_begin(&scan, CVG_QUARANTINE, rel->rootid, keyhash, keyhash, snapshot);
	while (cvg_shelf_next(&scan))
	{
		rows = lappend(rows, palloc_object(CvgShelved));
		cvg_shelf_row(&scan, llast(rows));
	}
	cvg_shelf_end(&scan);
	UnregisterSnapshot(snapshot);
	return rows;
}

/* Call fn for the quarantined rows that may want the value of the row in "slot". */
static void
each_waiting(TakenValue *taken, TupleTableSlot *slot, CvgReasonFn fn)
{
	if (cvg_wanted_values(taken->info, slot, taken->estate, taken->values, taken->nulls))
		cvg_reason_each(taken->rel->rootid,
						cvg_wanted_hash(taken->index, taken->info, taken->values, taken->nulls), fn,
						taken);
}

/*
 * Raise taken->ahead above each quarantined row with this key hash that wants the value and would
 * come first.  "arg" is the TakenValue.
 */
static void
look_at_waiting(int64 keyhash, void *arg)
{
	TakenValue	   *taken = arg;

	foreach_ptr(CvgShelved, row, rows_with_hash(taken->rel, keyhash))
	{
		CvgRank		rank = cvg_claim_rank(row->state, taken->units, taken->nunits);

		if (cvg_claim_overtakes(&rank, &taken->rank, taken->ahead) > taken->ahead &&
			wants_same_value(taken, row, true))
			taken->ahead = rank.ahead + 1;
	}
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
	if (cvg_xactlog_is_own(taken->rank.dot.stamp))
		each_waiting(taken, slot, look_at_waiting);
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
 * Note the quarantined rows with this key hash that want the value: for the commit if the row was
 * truncated, and otherwise in taken->duplicates.
 */
static void
note_duplicates(int64 keyhash, void *arg)
{
	TakenValue *taken = arg;

	foreach_ptr(CvgShelved, row, rows_with_hash(taken->rel, keyhash))
	{
		if (!wants_same_value(taken, row, false))
			continue;
		if (taken->truncated)
			cvg_truncated_add_duplicate(taken->rel->relid, keyhash,
										cvg_rowstate_born_at(row->state));
		else
			taken->duplicates = lappend(taken->duplicates, row);
	}
}

/*
 * Delete a locked quarantined row, whose values are in "slot", and record it as a loss.  A row
 * whose key is in use is left to be merged.
 */
static void
end_duplicate(const CvgWriter *w, const CvgShelved *row, TupleTableSlot *slot)
{
	Relation	root;
	CvgLoss		loss;
	CvgKey		key;

	cvg_key_of_bytes(w->rel, row->key, &key);
	if (cvg_row_is_there(w->relation, w->rel, &key, SnapshotSelf))
		return;
	root = table_open(w->rel->rootid, AccessShareLock);
	loss = cvg_lost_row(root, CVG_LOSS_DUPLICATE, row->key, row->state, row->image,
						cvg_slice(NULL, 0));
	(void) cvg_loss_record(&loss);
	cvg_delete_quarantined(w, row, slot);
	table_close(root, NoLock);
}

/* Delete the quarantined rows that want the value of the deleted row in "slot". */
static void
delete_duplicates(const CvgWriter *w, TakenValue *taken, TupleTableSlot *slot)
{
	taken->duplicates = NIL;
	each_waiting(taken, slot, note_duplicates);
	foreach_ptr(CvgShelved, seen, taken->duplicates)
	{
		CvgShelved	row;
		CvgKey		key;

		/* look again with the lock */
		cvg_shelf_lock_quarantined(w->rel->rootid);
		cvg_key_of_bytes(w->rel, seen->key, &key);
		if (cvg_shelf_find(CVG_QUARANTINE, w->rel, &key, NULL, &row) &&
			wants_same_value(taken, &row, false))
			end_duplicate(w, &row, taken->other);
	}
}

/* Delete the duplicate of a truncated row, if it is still quarantined. */
static void
delete_noted(const CvgWriter *w, const CvgDuplicate *noted)
{
	TupleTableSlot *slot = MakeSingleTupleTableSlot(RelationGetDescr(w->relation), &TTSOpsVirtual);
	CvgAsOwner	outer = cvg_as_owner(w->rel->rootid, CVG_SETTINGS_IF_CODE);
	int			nest = cvg_rel_codec_enter(w->rel);

	cvg_shelf_lock_quarantined(w->rel->rootid);
	foreach_ptr(CvgShelved, row, rows_with_hash(w->rel, noted->keyhash))
	{
		if (cvg_rowstate_born_at(row->state) == noted->born &&
			cvg_image_to_slot(w->rel, row->image, row->state, slot))
			end_duplicate(w, row, slot);
	}
	cvg_codec_leave(nest);
	cvg_as_owner_end(&outer);
	ExecDropSingleTupleTableSlot(slot);
}

/* Delete the duplicates of the truncated rows that were not put back. */
void
cvg_delete_truncated_duplicates(void)
{
	CVG_ASSERT_ARMED(cvg_rows_truncated);
	if (likely(!cvg_rows_truncated))
		return;
	foreach_ptr(CvgDuplicate, noted, cvg_truncated_take_duplicates())
	{
		Relation	relation = try_table_open(noted->relid, NoLock);

		if (relation == NULL)
			continue;			/* dropped since */
		CommandCounterIncrement();
		PushActiveSnapshot(GetTransactionSnapshot());
		if (cvg_rel(relation) != NULL)
			delete_noted(&(CvgWriter) {cvg_db(), relation, cvg_rel(relation)}, noted);
		PopActiveSnapshot();
		table_close(relation, NoLock);
	}
}

void
cvg_delete_quarantined(const CvgWriter *w, const CvgShelved *row, TupleTableSlot *slot)
{
	ItemPointerData tid = row->tid;
	CvgKey		key;

	cvg_key_of_bytes(w->rel, row->key, &key);
	(void) cvg_shelf_delete(CVG_QUARANTINE, &tid);
	(void) cvg_bury(w, slot, cvg_join_states(w->rel, cvg_rel_present_state(w->rel, row->state),
											 cvg_take_tombstones(w, &key).state));
}

/*
 * Go through the unique indexes and exclusion constraints of a row that was just written, and has
 * this state; or that was deleted or truncated, if the state is empty.
 */
static void
visit_indexes(const CvgWriter *w, TupleTableSlot *slot, CvgSlice state, bool truncated)
{
	CvgRel	   *rel = w->rel;
	TakenValue	taken;			/* large: not cleared for each row */

	/* this needs converge.reasons, and a release on all nodes that knows about going ahead */
	if (!cvg_shelf_any_quarantined(rel->rootid, &rel->none_quarantined) ||
		!cvg_installed(CVG_CAP_REASONS) || !cvg_all_have(w->db, CVG_CAP_UNIQUE_AGES, NULL))
		return;
	taken.rel = rel;
	taken.relation = w->relation;
	taken.truncated = truncated;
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
			if (state.len == 0 && taken.info->ii_ExclusionOps == NULL)
				delete_duplicates(w, &taken, slot);
			else if (state.len > 0 && has_to_overtake(&taken, state, slot))
				go_ahead(w, &taken, &slot, &state);
		}
		index_close(taken.index, NoLock);
	}
	ExecDropSingleTupleTableSlot(taken.other);
	FreeExecutorState(taken.estate);
}

void
cvg_overtake(const CvgWriter *w, TupleTableSlot *slot, CvgSlice state)
{
	if (state.len > 0)
		visit_indexes(w, slot, state, false);
}

void
cvg_delete_duplicates(const CvgWriter *w, TupleTableSlot *slot, bool truncated)
{
	if (!cvg_is_suspended(CVG_DUPLICATE_DELETES))
		visit_indexes(w, slot, cvg_slice(NULL, 0), truncated);
}
