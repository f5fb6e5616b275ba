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
 * If two nodes have inserted one thing, such as a membership, a DELETE means that thing and not one
 * of its two rows.  So cvg_delete_twins() also deletes the waiting rows that are twins of the
 * deleted one (storage/loss/twin_rows.c), unless a row refers to them, and records them as losses.
 * All other rows return.  A TRUNCATE only notes the twins, since a row that is put back was never
 * deleted (capture/put_back.c).  They are deleted when that is no longer possible: at the commit,
 * or before a migration is sent, for which other nodes would let them return.
 *
 * This is cheap for most writes: most tables have no quarantined rows, and few such rows want the
 * value that is written.  They are found through converge.reasons, which a migration therefore
 * brings up to date.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/genam.h"
#include "access/table.h"
#include "access/tableam.h"
#include "access/xact.h"
#include "catalog/index.h"
#include "executor/executor.h"
#include "executor/nodeModifyTable.h"
#include "node/backend/json_fields.h"
#include "node/backend/scope.h"
#include "node/catalog/replicated.h"
#include "node/sql/try_catch.h"
#include "replication/capture/capture.h"
#include "replication/capture/capture_int.h"
#include "replication/capture/truncated_rows.h"
#include "steps.h"
#include "storage/history/stored_rows.h"
#include "storage/log/attach.h"
#include "storage/log/xactlog.h"
#include "storage/loss/deleted_parents.h"
#include "storage/loss/lost_row.h"
#include "storage/loss/twin_rows.h"
#include "storage/quarantine/quarantine.h"
#include "storage/rows/lookup.h"
#include "storage/table/relcache.h"
#include "storage/table/relrow.h"
#include "storage/table/user_tables.h"
#include "utils/rel.h"
#include "utils/snapmgr.h"

/* The most rows of a table whose reasons a migration renews.  The manager does the rest. */
#define MAX_RENEWED		10000

/* The value that the written row has in one unique index or exclusion constraint. */
typedef struct TakenValue
{
	CvgRel	   *rel;
	Relation	relation;
	CvgAsOwner	outer;			/* we are the owner, since indexes run code */
	List	   *indexes;		/* OIDs of those that come after this one */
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
	CvgStatedRow deleted;		/* the written row, if it was deleted; else its slot is NULL */
	bool		truncated;		/* the row was deleted by TRUNCATE, and may be put back */
	List	   *duplicates;		/* the CvgShelved that are its twins */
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

/* Load taken->row into taken->other.  Returns false if its key cannot be read. */
static bool
load_other(TakenValue *taken)
{
	if (!cvg_image_to_slot(taken->rel, taken->row->image, taken->row->state, taken->other))
		return false;
	generate_columns(taken);
	return true;
}

/*
 * Load taken->row and, if that works, set taken->conflicts to whether it conflicts with the written
 * row in this index.  For a deleted row, only a twin counts.  "arg" is the TakenValue.
 */
static void
compare_values(void *arg)
{
	TakenValue *taken = arg;
	CvgStatedRow other = {taken->other, cvg_rel_present_state(taken->rel, taken->row->state)};
	Datum		values[INDEX_MAX_KEYS];
	bool		nulls[INDEX_MAX_KEYS];

	if (!load_other(taken))
		return;
	taken->conflicts = cvg_wanted_values(taken->info, other.slot, taken->estate, values, nulls) &&
		cvg_wanted_conflict(taken->index, taken->info, taken->values, taken->nulls, values,
							nulls) &&
		(taken->deleted.slot == NULL ||
		 cvg_rows_are_twins(taken->relation, cvg_index_attrs(taken->info), taken->deleted, other));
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
	return cvg_list_quarantined(rel->rootid, keyhash, keyhash, INT_MAX);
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

/* The arguments and the result of look_for_references(). */
typedef struct References
{
	Oid			rootid;
	const CvgShelved *row;
	bool		found;
} References;

/* Fill in the References in "arg".  Called in a subtransaction. */
static void
look_for_references(void *arg)
{
	References *references = arg;

	references->found = cvg_may_be_referred_to(references->rootid, references->row);
}

/* May a row refer to this quarantined one?  A failed search must not fail the user's statement. */
static bool
is_referred_to(const CvgWriter *w, const CvgShelved *row)
{
	References	references = {w->rel->rootid, row, true};

	cvg_rethrow_if_canceled(cvg_attempt(look_for_references, &references));
	return references.found;
}

/*
 * Delete a locked twin, whose values are in "slot", and record it as a loss.  One whose key is in
 * use is left to be merged, and one that is referred to is left to return.
 */
static void
end_duplicate(const CvgWriter *w, const CvgShelved *row, TupleTableSlot *slot)
{
	Relation	root;
	CvgLoss		loss;
	CvgKey		key;

	cvg_key_of_bytes(w->rel, row->key, &key);
	if (cvg_row_is_there(w->relation, w->rel, &key, SnapshotSelf) || is_referred_to(w, row))
		return;
	root = table_open(w->rel->rootid, AccessShareLock);
	loss = cvg_lost_row(root, CVG_LOSS_DUPLICATE, row->key, row->state, row->image,
						cvg_slice(NULL, 0));
	loss.belongs_to = w->deleted != NULL ? cvg_identifying_json(w, w->deleted) :
		cvg_truncated_twin_of(cvg_key_hash(w->rel, &key), cvg_rowstate_born_at(row->state));
	(void) cvg_loss_record(&loss);
	cvg_delete_quarantined(w, row, slot);
	table_close(root, NoLock);
}

/* Delete the twins of the deleted row that want its value in taken->index. */
static void
delete_duplicates(const CvgWriter *w, TakenValue *taken)
{
	taken->duplicates = NIL;
	each_waiting(taken, taken->deleted.slot, note_duplicates);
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
delete_noted(const CvgWriter *w, const CvgWantingRow *noted)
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
	foreach_ptr(CvgWantingRow, noted, cvg_truncated_take_duplicates())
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

/* ----------------------------------------------------------------
 *		Going through the indexes
 * ----------------------------------------------------------------
 */

/* May quarantined rows wait for values of this table? */
static bool
rows_may_wait(CvgRel *rel)
{
	return cvg_shelf_any_quarantined(rel->rootid, &rel->none_quarantined);
}

/* Prepare a TakenValue for next_index().  It is large, and so is not cleared for each row. */
static void
begin_indexes(TakenValue *taken, Relation relation)
{
	taken->rel = cvg_rel(relation);
	taken->relation = relation;
	taken->indexes = RelationGetIndexList(relation);
	taken->index = NULL;
	taken->deleted.slot = NULL;
	taken->estate = CreateExecutorState();
	taken->other = MakeSingleTupleTableSlot(RelationGetDescr(relation), &TTSOpsVirtual);
	taken->outer = cvg_as_owner(taken->rel->rootid, CVG_SETTINGS_IF_CODE);
}

/*
 * Advance to the next unique index or exclusion constraint other than the key.  After the last,
 * undo begin_indexes() and return false.
 */
static bool
next_index(TakenValue *taken)
{
	if (taken->index != NULL)
		index_close(taken->index, NoLock);
	while (taken->indexes != NIL)
	{
		taken->index = index_open(linitial_oid(taken->indexes), AccessShareLock);
		taken->indexes = list_delete_first(taken->indexes);
		taken->info = BuildIndexInfo(taken->index);
		if (RelationGetRelid(taken->index) != taken->rel->key_index &&
			cvg_index_excludes(taken->info))
		{
			if (taken->info->ii_ExclusionOps == NULL)
				BuildSpeculativeIndexInfo(taken->index, taken->info);
			return true;
		}
		index_close(taken->index, NoLock);
	}
	cvg_as_owner_end(&taken->outer);
	ExecDropSingleTupleTableSlot(taken->other);
	FreeExecutorState(taken->estate);
	return false;
}

void
cvg_overtake(const CvgWriter *w, TupleTableSlot *slot, CvgSlice state)
{
	TakenValue	taken;

	if (state.len == 0 || !rows_may_wait(w->rel))
		return;
	for (begin_indexes(&taken, w->relation); next_index(&taken);)
	{
		if (!has_to_overtake(&taken, state, slot))
			continue;

		/* this write belongs to the user's statement, and may queue deferred checks */
		cvg_as_owner_end(&taken.outer);
		go_ahead(w, &taken, &slot, &state);
		taken.outer = cvg_as_owner(w->rel->rootid, CVG_SETTINGS_IF_CODE);
	}
}

CvgSlice
cvg_state_for_twins(const CvgWriter *w, TupleTableSlot *slot)
{
	/* an UPDATE moves a row to another partition by a delete and an insert */
	if (!rows_may_wait(w->rel) || cvg_is_suspended(CVG_DUPLICATE_DELETES) ||
		HeapTupleHeaderIndicatesMovedPartitions(ExecFetchSlotHeapTuple(slot, false, NULL)->t_data))
		return cvg_slice(NULL, 0);
	return cvg_slice_copy(cvg_rel_state(w->rel, slot));
}

void
cvg_delete_twins(const CvgWriter *w, TupleTableSlot *slot, CvgSlice state, bool truncated)
{
	TakenValue	taken;

	if (state.len == 0)
		return;
	begin_indexes(&taken, w->relation);
	taken.deleted = (CvgStatedRow) {slot, state};
	taken.truncated = truncated;
	while (next_index(&taken))
	{
		if (taken.info->ii_ExclusionOps == NULL)
			delete_duplicates(w, &taken);
	}
}

/* ----------------------------------------------------------------
 *		Duplicates that stay
 * ----------------------------------------------------------------
 */

/* The search of cvg_duplicates_of(). */
typedef struct Staying
{
	TakenValue	taken;			/* must be first */
	const CvgShelved *tombstone;
	List	   *keys;
} Staying;

/* Add a row to the result, unless it has taken the value after the delete. */
static void
add_staying(Staying *s, TupleTableSlot *slot, CvgSlice state)
{
	TakenValue *taken = &s->taken;
	CvgWriter	w = {cvg_db(), taken->relation, taken->rel};
	int			n = cvg_units_of(taken->rel, cvg_index_attrs(taken->info), taken->units);
	CvgDot		took = state.len > 0 ? cvg_claim_rank(state, taken->units, n).dot : (CvgDot) {0};

	if (took.stamp < cvg_rowstate_last_write(s->tombstone->state).stamp)
		s->keys = lappend(s->keys, cvg_json_text(cvg_identifying_json(&w, slot)));
}

/* Add the quarantined rows with this key hash that want the value.  "arg" is the Staying. */
static void
add_waiting(int64 keyhash, void *arg)
{
	Staying    *s = arg;

	foreach_ptr(CvgShelved, row, rows_with_hash(s->taken.rel, keyhash))
	{
		if (wants_same_value(&s->taken, row, false))
			add_staying(s, s->taken.other, row->state);
	}
}

/* Add the visible row that has the value. */
static void
add_visible(Staying *s)
{
	TakenValue *taken = &s->taken;
	int			n = taken->info->ii_NumIndexKeyAttrs;
	Snapshot	snapshot = RegisterSnapshot(GetLatestSnapshot());
	IndexScanDesc scan = cvg_index_beginscan(taken->relation, taken->index, snapshot, NULL, n, 0);
	TupleTableSlot *slot = table_slot_create(taken->relation, NULL);
	ScanKeyData keys[INDEX_MAX_KEYS];

	cvg_key_scan_init(taken->index, n, keys);
	for (int i = 0; i < n; i++)
	{
		keys[i].sk_argument = taken->values[i];
		keys[i].sk_flags |= taken->nulls[i] ? SK_ISNULL | SK_SEARCHNULL : 0;
	}
	index_rescan(scan, keys, n, NULL, 0);
	if (index_getnext_slot(scan, ForwardScanDirection, slot))
		add_staying(s, slot, cvg_rel_state(taken->rel, slot));
	ExecDropSingleTupleTableSlot(slot);
	index_endscan(scan);
	UnregisterSnapshot(snapshot);
}

/* Add the duplicates in one unique index.  "arg" is the Staying. */
static void
find_staying(void *arg)
{
	Staying    *s = arg;
	TakenValue *taken = &s->taken;
	TupleTableSlot *slot = MakeSingleTupleTableSlot(RelationGetDescr(taken->relation),
													&TTSOpsVirtual);

	taken->row = s->tombstone;
	if (load_other(taken) && cvg_wanted_values(taken->info, ExecCopySlot(slot, taken->other),
											   taken->estate, taken->values, taken->nulls))
	{
		/* in this order, so that a row which returns meanwhile is not missed */
		if (rows_may_wait(taken->rel))
			each_waiting(taken, slot, add_waiting);
		add_visible(s);
	}
	ExecDropSingleTupleTableSlot(slot);
}

List *
cvg_duplicates_of(Oid rootid, const CvgShelved *tombstone)
{
	Staying		s = {.tombstone = tombstone};

	cvg_foreach_leaf(leaf, cvg_table_tree(rootid, AccessShareLock), NoLock)
	{
		for (begin_indexes(&s.taken, leaf); next_index(&s.taken);)
		{
			if (s.taken.info->ii_ExclusionOps == NULL)
				cvg_rethrow_if_canceled(cvg_attempt(find_staying, &s));
		}
	}
	return s.keys;
}

/* ----------------------------------------------------------------
 *		Migrations
 * ----------------------------------------------------------------
 */

/* Record the value that taken->row wants in taken->index.  "arg" is the TakenValue. */
static void
add_reason(void *arg)
{
	TakenValue *taken = arg;
	CvgKey		key;

	if (!load_other(taken) ||
		!cvg_wanted_values(taken->info, taken->other, taken->estate, taken->values, taken->nulls))
		return;
	cvg_key_of_bytes(taken->rel, taken->row->key, &key);
	(void) cvg_reason_add(taken->rel->rootid,
						  cvg_wanted_hash(taken->index, taken->info, taken->values, taken->nulls),
						  cvg_key_hash(taken->rel, &key));
}

void
cvg_renew_reasons(Oid relid)
{
	CvgRel	   *rel = cvg_rel_by_oid(relid);
	List	   *rows;

	if (rel == NULL || !rows_may_wait(rel))
		return;
	cvg_shelf_lock_quarantined(rel->rootid);
	rows = cvg_list_quarantined(rel->rootid, PG_INT64_MIN, PG_INT64_MAX, MAX_RENEWED);
	PushActiveSnapshot(GetTransactionSnapshot());
	foreach_oid(member, cvg_table_tree(relid, AccessShareLock))
	{
		Relation	relation = table_open(member, NoLock);
		TakenValue	taken;

		/* a partitioned index stands for all its partitions */
		for (begin_indexes(&taken, relation); next_index(&taken);)
		{
			foreach_ptr(CvgShelved, row, taken.index->rd_rel->relispartition ? NIL : rows)
			{
				taken.row = row;
				cvg_rethrow_if_canceled(cvg_attempt(add_reason, &taken));
			}
		}
		table_close(relation, NoLock);
	}
	PopActiveSnapshot();
}

/* Return the table whose unique values a statement may change, or NULL. */
static RangeVar *
table_with_new_values(Node *stmt)
{
	if (IsA(stmt, AlterTableStmt) && ((AlterTableStmt *) stmt)->objtype != OBJECT_TABLE)
		return NULL;
	if (IsA(stmt, IndexStmt) && ((IndexStmt *) stmt)->unique)
		return ((IndexStmt *) stmt)->relation;
	foreach_node(AlterTableCmd, cmd,
				 IsA(stmt, AlterTableStmt) ? ((AlterTableStmt *) stmt)->cmds : NIL)
	{
		if (cmd->subtype == AT_AlterColumnType || cmd->subtype == AT_AddConstraint)
			return ((AlterTableStmt *) stmt)->relation;
	}
	return NULL;
}

/* Our step in ProcessUtility(): run the command, and renew the reasons that it has outdated. */
void
cvg_reasons_utility(CvgUtility *u)
{
	/* between two statements of our own, a table may lack its key */
	bool		is_whole = u->context != PROCESS_UTILITY_SUBCOMMAND &&
		!cvg_is_suspended(CVG_DDL_TRACKING);
	RangeVar   *name = !is_whole ? NULL : table_with_new_values(u->statement->utilityStmt);
	Oid			relid = name != NULL ? RangeVarGetRelid(name, NoLock, true) : InvalidOid;

	cvg_utility_go_on(u);
	if (!OidIsValid(relid) || cvg_shared == NULL)
		return;
	CommandCounterIncrement();
	cvg_renew_reasons(relid);
}
