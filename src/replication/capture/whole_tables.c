/*-------------------------------------------------------------------------
 *
 * whole_tables.c
 *	  Capturing all rows of a table at once.
 *
 * converge.replicate() and ATTACH PARTITION log every row of a table as an insert, through
 * cvg_capture_table().  TRUNCATE logs every row as a delete, through the trigger function
 * capture_truncate(), unless it is sent as a whole (schema/turns/large_truncate.c).
 *
 * The rows may have states already, from a dump or from the time before a partition was detached.
 * Rows that were written since then have lost theirs (restored_tables.c).
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/table.h"
#include "access/xact.h"
#include "catalog/pg_class.h"
#include "commands/trigger.h"
#include "core/row/arrival.h"
#include "node/backend/scope.h"
#include "node/catalog/descriptors.h"
#include "node/catalog/meta.h"
#include "node/shmem/node_clocks.h"
#include "replication/capture/capture.h"
#include "replication/capture/capture_int.h"
#include "storage/log/attach.h"
#include "storage/log/xactlog.h"
#include "storage/loss/lost_row.h"
#include "storage/merge/crdt_column.h"
#include "storage/quarantine/takers.h"
#include "storage/rows/restamp.h"
#include "storage/state/detached.h"
#include "storage/state/states.h"
#include "storage/table/relcache.h"
#include "storage/table/relrow.h"
#include "storage/tombstone/tombstone.h"
#include "utils/rel.h"

CvgWholeTruncate cvg_whole_truncate = {};

/* The argument of capture_existing_row(). */
typedef struct TableScanState
{
	CvgWriter	w;
	CvgRestamp *restamp;		/* NULL unless the table is a partition that was attached */
	bool		replaces;		/* see replaces_rows() */
	CvgAttachedRows attached;
	bool		has_lock;		/* CVG_LOCK_ATTACH, which a table without rows does not need */
	bool		has_put_off;	/* a row waits for the version of the command's issuer */
	CvgTakers  *takers;			/* of the root; NULL like "restamp" */
} TableScanState;

/*
 * Should the rows that were written while this partition was detached be logged as deleted and
 * inserted again?
 *
 * Under the policy delete_wins, the other nodes may have a row with the same key that was inserted
 * after a delete.  Such a row beats every write that has not seen it, except a later insert after a
 * delete.  So we make our row one of those.  We do not if the table has CRDT columns or strategies,
 * since that would discard what other nodes have added to them meanwhile.
 *
 * If the table was local on all nodes, our rows are always meant to replace theirs.  Otherwise a
 * counter would have their earlier additions twice.
 */
static bool
replaces_rows(Relation relation, const CvgRel *rel)
{
	/* only a partition that was detached has this trigger */
	return cvg_find_trigger(relation->trigdesc, CVG_TRIGGER_DELETED) != NULL &&
		!(rel->desc->flags & CVG_DESC_KEYLESS) &&
		(cvg_is_former_partition(rel->relid, CVG_TRIGGER_DELETED) ||
		 (rel->desc->on_delete == CVG_ON_DELETE_DELETE_WINS && !rel->desc->merges &&
		  !rel->has_strategies));
}

/* Log a row as inserted after a delete of the row that has this state. */
static void
capture_replacing(const CvgWriter *w, CvgRestamp *restamp, TupleTableSlot *slot, CvgSlice state)
{
	CvgBuf		dead = cvg_new_buf();
	CvgBuf		born = cvg_new_buf();

	cvg_check_state(cvg_rowstate_write_at(&(CvgLocalWrite) {.op = CVG_OP_DELETE}, state,
										  cvg_writer_id(w), cvg_xactlog_stamp(w->db), &dead),
					w->rel);

	/*
	 * Only under delete_wins does every insert after a delete keep the earlier row's writes out.
	 * But a birth without values would set the counters of a copied state to zero.
	 */
	if (w->rel->desc->on_delete != CVG_ON_DELETE_DELETE_WINS && cvg_is_own_state(w, state))
		cvg_check_state(cvg_rowstate_insert(cvg_buf_slice(&dead), cvg_writer_id(w),
											cvg_xactlog_stamp(w->db), true, &born),
						w->rel);
	cvg_write_row_anew(w, restamp, slot, cvg_buf_slice(born.len > 0 ? &born : &dead));
}

/* Record our delete of a row as lost, if the issuer of the ATTACH has moved the row without it. */
static void
record_if_undone(const TableScanState *scan, TupleTableSlot *slot, const CvgShelved *grave)
{
	CvgSlice	self = cvg_writer_id(&scan->w);
	CvgClockEntry last = {self, cvg_rowstate_latest(grave->state, self)};
	CvgBuf		image = cvg_new_buf();
	Relation	root;
	CvgLoss		loss;

	if (scan->attached.known.len == 0 || last.value <= cvg_vclock_get(scan->attached.known, self) ||
		!cvg_rowstate_deleted_by(grave->state, cvg_make_clock(&last, 1)))
		return;
	cvg_rel_put_image(scan->w.rel, slot, NULL, &image);
	cvg_descriptor_store(scan->w.rel->desc_bytes);
	root = table_open(scan->w.rel->rootid, AccessShareLock);
	loss = cvg_lost_row(root, CVG_LOSS_REVIVED, grave->key, grave->state, cvg_slice(NULL, 0),
						cvg_buf_slice(&image));
	loss.lost_write = (CvgDot) {self, last.value};
	(void) cvg_loss_record(&loss);
	table_close(root, NoLock);
}

/* Does the tombstone of another row give way to the one in a slot? */
static bool
gives_way(const TableScanState *scan, TupleTableSlot *slot, CvgSlice state, const CvgShelved *grave)
{
	CvgBuf		image = cvg_new_buf();

	if (!cvg_command_is_foreign())
		return false;
	cvg_rel_put_image(scan->w.rel, slot, NULL, &image);
	return cvg_tombstone_gives_way(scan->takers, scan->w.rel->rootid, grave, state,
								   cvg_buf_slice(&image), true);
}

/* Does the stable clock that has come with the ATTACH let us forget a tombstone? */
static bool
is_forgotten_by_issuer(const TableScanState *scan, const CvgKey *key, const CvgShelved *grave)
{
	CvgShelved	quarantined;

	return scan->attached.stable.len > 0 &&
		cvg_rowstate_covered(grave->state, scan->attached.stable) &&
		!cvg_shelf_find(CVG_QUARANTINE, scan->w.rel, key, NULL, &quarantined);
}

/*
 * If the key of a row of an attached partition has a tombstone, deal with the row and return true.
 * Otherwise it is still to be logged.
 *
 * A row that has only now got its state is written over the tombstone.  So is a row that is not the
 * deleted one, as when rows were copied to a new table and then deleted from the default partition.
 * A row that knows of the tombstone replaces it.  So does a row that another node attaches, if the
 * deleted one has left with its partition (replication/apply/detached_tables.c).  Otherwise another
 * node has deleted the row while we had no partition for it.  We then quarantine the row, and the
 * next check of quarantined rows merges it with the tombstone.  Only the result of that is logged:
 * a node that has forgotten the tombstone would take the row as it is now for a live one.
 */
static bool
capture_over_tombstone(TableScanState *scan, TupleTableSlot *slot, CvgSlice state)
{
	const CvgWriter *w = &scan->w;
	CvgRel	   *rel = w->rel;
	CvgShelved	grave;
	CvgKey		key;
	bool		is_other;

	cvg_key_of_row(rel, slot, state, &key);

	/* a tombstone is forgotten, and counts as absent, once all nodes may have removed theirs */
	if (!cvg_shelf_find(CVG_TOMBSTONES, rel, &key, NULL, &grave) ||
		cvg_tombstone_forgotten(w->db, rel->rootid, cvg_key_hash(rel, &key), grave.state))
		return false;
	if (is_forgotten_by_issuer(scan, &key, &grave) ||
		(cvg_insert_replaces(state, grave.state, rel->desc->on_delete) &&
		 cvg_rowstate_ever_deleted(state)) ||
		(!cvg_have_same_birth(state, grave.state) && gives_way(scan, slot, state, &grave)))
	{
		(void) cvg_shelf_delete(CVG_TOMBSTONES, &grave.tid);
		return false;
	}

	/* the rows of a partition that was local may be older than those that were deleted */
	is_other = cvg_rowstate_compare(grave.state, state) == CVG_BEFORE ||
		(cvg_dots_cmp(cvg_rowstate_birth(state), cvg_rowstate_birth(grave.state)) != 0 &&
		 cvg_find_trigger(w->relation->trigdesc, CVG_TRIGGER_DELETED) == NULL);

	/* the deleted row may have replaced this one, which the quarantine then finds out */
	if (cvg_command_is_foreign() &&
		cvg_is_replacement(scan->takers->removals, grave.state, state, false))
		is_other = false;

	/* the issuer has written the row over this tombstone, or had forgotten the tombstone by then */
	if (is_other && cvg_command_is_foreign() && scan->attached.known.len > 0 &&
		cvg_rowstate_covered(grave.state, scan->attached.known) &&
		cvg_rowstate_covered(state, scan->attached.known))
		(void) cvg_shelf_delete(CVG_TOMBSTONES, &grave.tid);
	else if (is_other && cvg_command_is_foreign())
	{
		scan->has_put_off = true;
		record_if_undone(scan, slot, &grave);
	}
	else if (is_other || cvg_is_own_state(w, state))
		cvg_write_row_anew(w, scan->restamp, slot, cvg_slice(NULL, 0));
	else
		cvg_quarantine_row(w->relation, rel, slot, &key, state, "partition",
						   "deleted while its partition was detached");
	return true;
}

/*
 * Has a row the state of one that has left with a detached partition?  SELECT * copies the column
 * _converge into a local table.  Logged as it is, the copy would be taken for a late write to the
 * original (replication/apply/detached_tables.c).
 */
static bool
is_copy_of_taken(const TableScanState *scan, TupleTableSlot *slot, CvgSlice state)
{
	CvgKey		key;

	if (scan->takers == NULL || scan->takers->present == NIL || scan->w.rel->state_attnum == 0)
		return false;
	cvg_key_of_row(scan->w.rel, slot, state, &key);
	return OidIsValid(cvg_taker_of(scan->takers, key.bytes, state));
}

/* Give a row without a state that of a new insert, store that outside the table, and return it. */
static CvgSlice
begin_state(CvgRel *rel, TupleTableSlot *slot)
{
	CvgDb	   *db = cvg_db();
	CvgStateLookup lookup;
	CvgKey		key;
	CvgBuf		state = cvg_new_buf();

	Assert(rel->state_attnum == 0);
	cvg_check_state(cvg_rowstate_insert(cvg_slice(NULL, 0), cvg_slice_cstring(db->replica_id),
										cvg_xactlog_stamp(db), false, &state),
					rel);
	cvg_key_of_row(rel, slot, cvg_slice(NULL, 0), &key);
	cvg_state_find(rel, &key, NULL, &lookup);
	cvg_state_write(rel, &key, &lookup, cvg_buf_slice(&state));
	return cvg_buf_slice(&state);
}

/*
 * Log an existing row as inserted.  "arg" is the TableScanState.  Always returns true, to continue
 * the scan.
 *
 * The row may have a state of another node, from a dump.  Where states are in a column, each row
 * has one by now.  Where they are outside, rows that were written since the dump get theirs here.
 */
static bool
capture_existing_row(CvgRel *rel, TupleTableSlot *slot, void *arg)
{
	TableScanState *existing = arg;
	CvgSlice	state = cvg_rel_state(rel, slot);
	bool		is_copy;

	/* from now on, a delete that finds no partition waits (replication/apply/attached_tables.c) */
	if (existing->restamp != NULL && !existing->has_lock)
		existing->has_lock = cvg_lock(CVG_LOCK_ATTACH, rel->rootid, true);

	/* under another node's DDL, that node's rows come first; preexisting_rows.c logs the rest */
	if (state.len == 0 && cvg_command_is_foreign())
		return true;
	if (state.len == 0 && rel->state_attnum == 0)
		state = begin_state(rel, slot);
	cvg_check_state(cvg_rowstate_validate(state, NULL), rel);
	is_copy = is_copy_of_taken(existing, slot, state);
	if (is_copy && cvg_command_is_foreign())
		existing->has_put_off = true;
	else if (is_copy || (existing->replaces && cvg_is_own_state(&existing->w, state)))
		capture_replacing(&existing->w, existing->restamp, slot, state);
	else if ((existing->restamp != NULL && capture_over_tombstone(existing, slot, state)) ||
			 (existing->attached.known.len > 0 &&
			  cvg_rowstate_covered(state, existing->attached.known)))
		return true;
	else if (existing->attached.are_converted)
		cvg_write_row_anew(&existing->w, existing->restamp, slot, cvg_slice(NULL, 0));
	else
		cvg_log_inserted(&existing->w, slot, state);
	return true;
}

/*
 * Clear the flags in the CRDT values of a row.  They say that a value stems from a literal, which
 * matters only when it is assigned.  Values that are sent to other nodes lack them, so ours must
 * too.  "arg" is a CvgRestamp.  Always returns true, to continue the scan.
 */
static bool
normalize_crdt_values(CvgRel *rel, TupleTableSlot *slot, void *arg)
{
	CvgReplaced replaced;

	if (cvg_rel_state(rel, slot).len == 0 && cvg_command_is_foreign())
		return true;
	cvg_replaced_init(&replaced, rel);
	cvg_crdt_keep_columns(rel, slot, &replaced);
	if (replaced.n > 0)
		cvg_restamp_row(arg, slot, cvg_rel_state(rel, slot), &replaced);
	return true;
}

/*
 * Log every row of a replicated plain table or leaf partition as an insert.  Returns false if some
 * rows have to wait for the rest of another node's transaction.
 */
bool
cvg_capture_table(Relation relation, const CvgAttachedRows *attached)
{
	CvgRel	   *rel = cvg_rel(relation);
	TableScanState	existing = {{cvg_db(), relation, rel,.is_wholesale = true}};

	Assert(rel != NULL);
	if (rel->desc->merges)
	{
		CvgRestamp *restamp = cvg_restamp_begin(relation, rel->state_attnum, false);

		(void) cvg_rel_each_row(rel, relation, normalize_crdt_values, restamp);
		cvg_restamp_end(restamp);
	}

	/* register the transaction as a writer, even if no row needs a new timestamp */
	(void) cvg_xactlog_stamp(cvg_db());

	/* the first node of a group logs nothing, since later nodes copy its rows */
	if (cvg_rows_stay_unlogged(rel))
		return true;
	if (attached != NULL)
	{
		existing.attached = *attached;
		existing.restamp = cvg_restamp_begin(relation, rel->state_attnum, false);
		existing.replaces = replaces_rows(relation, rel);
		existing.takers = cvg_takers(rel->rootid);
	}
	(void) cvg_rel_each_row(rel, relation, capture_existing_row, &existing);
	if (attached != NULL)
		cvg_restamp_end(existing.restamp);
	return !existing.has_put_off;
}

/*
 * Capture the delete of one truncated row.  "arg" is a CvgWriter.  Always returns true, to continue
 * the scan.
 */
static bool
capture_truncated(CvgRel *rel, TupleTableSlot *slot, void *arg)
{
	cvg_capture_truncated(arg, slot);
	return true;
}

/* Likewise, but only if the table's truncation does not stand for the row's delete. */
static bool
capture_uncovered(CvgRel *rel, TupleTableSlot *slot, void *arg)
{
	return cvg_is_truncated(cvg_rel_truncation(rel), cvg_rel_state(rel, slot)) ||
		capture_truncated(rel, slot, arg);
}

/*
 * BEFORE TRUNCATE trigger function: log a delete for each row of the table.
 *
 * Only the rows that are here are deleted; rows that other nodes have written and we have not seen
 * survive.  The server holds an AccessExclusiveLock, so no further rows can appear, except through
 * a later trigger.  cvg_capture() refuses such writes until the table has its new file.  It cannot
 * do so for a table whose file is new already, since that is emptied in place, at a moment that we
 * cannot tell.
 *
 * DISABLE TRIGGER on a partitioned table reaches only the row triggers of its partitions.  So this
 * trigger does nothing if our row trigger is disabled.
 */
CVG_FUNCTION(capture_truncate)
{
	TriggerData *trigdata = (TriggerData *) fcinfo->context;
	CvgRel	   *rel = cvg_trigger_rel(fcinfo, "capture_truncate");
	Relation	relation = trigdata->tg_relation;
	Trigger    *rows = cvg_find_trigger(relation->trigdesc, CVG_TRIGGER_CAPTURE);

	if (cvg_is_applying() || cvg_passes_over(relation->trigdesc))
		return PointerGetDatum(NULL);

	/* a table from a dump that is not replicated yet only loses its states */
	if (rel == NULL)
		cvg_states_clear(RelationGetRelid(relation));
	else if (relation->rd_rel->relkind == RELKIND_RELATION &&
			 (rows == NULL || cvg_trigger_fires(rows)))
	{
		bool		is_whole = list_member_oid(cvg_whole_truncate.leaves, rel->relid);

		if (!is_whole || !cvg_whole_truncate.covers_all)
			(void) cvg_rel_each_row(rel, relation, is_whole ? capture_uncovered : capture_truncated,
									&(CvgWriter) {cvg_db(), relation, rel,.is_wholesale = true});
		if (rel->state_attnum == 0)
			cvg_states_clear(rel->relid);

		/* record the present file, so that cvg_capture() can refuse writes to it */
		rel->truncated_file = CVG_FILE_NUMBER(relation);
		rel->truncated_by = relation->rd_createSubid == GetCurrentSubTransactionId() ||
				CVG_NEW_FILE_SUBID(relation) == GetCurrentSubTransactionId() ?
			InvalidTransactionId :
			GetCurrentTransactionId();
	}
	return PointerGetDatum(NULL);
}
