/*-------------------------------------------------------------------------
 *
 * whole_tables.c
 *	  All rows of a table at once: replicate() and ATTACH PARTITION take
 *	  them over, capture_truncate() takes them away.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "catalog/pg_class.h"
#include "commands/trigger.h"
#include "node/backend/scope.h"
#include "replication/capture/capture.h"
#include "replication/capture/capture_int.h"
#include "schema/run/run_command.h"
#include "storage/log/attach.h"
#include "storage/log/xactlog.h"
#include "storage/table/crdt_column.h"
#include "storage/table/relcache.h"
#include "storage/table/restamp.h"
#include "storage/table/states.h"
#include "storage/tombstone/tombstone.h"
#include "utils/rel.h"

typedef struct Existing
{
	CvgWriter	w;
	CvgRestamp *restamp;		/* NULL unless the table is a partition that was attached */
	bool		replaces;		/* see replaces_rows() */
} Existing;

/*
 * Do rows that were written while the partition was detached count as deleted and inserted again?
 * They have lost their states.  Under delete_wins the row of the other nodes may be one that was
 * inserted anew, which beats every write that has not seen it, except a later one of its kind.  But
 * that would discard what others have added to merging columns meanwhile.
 */
static bool
replaces_rows(Relation relation, const CvgRel *rel)
{
	return cvg_find_trigger(relation->trigdesc, CVG_TRIGGER_DELETED) != NULL &&
		rel->desc->on_delete == CVG_ON_DELETE_DELETE_WINS &&
		!(rel->desc->flags & CVG_DESC_KEYLESS) && !rel->desc->merges && !rel->has_strategies;
}

static void
capture_replacing(const CvgWriter *w, CvgRestamp *restamp, TupleTableSlot *slot, CvgSlice state)
{
	CvgBuf		dead = cvg_new_buf();

	cvg_check_state(cvg_rowstate_write_at(&(CvgLocalWrite) {.op = CVG_OP_DELETE}, state,
										  cvg_writer_id(w), cvg_xactlog_stamp(w->db), &dead),
					w->rel);
	cvg_write_row_anew(w, restamp, slot, cvg_buf_slice(&dead));
}

/*
 * Log a row of an attached partition whose key has a tombstone; false if it has none.  A later row
 * is written over it, as is one that has only now got its state.  Else another node has deleted the
 * row while there was no partition for it, and whoever looks at quarantined rows merges the two.
 */
static bool
capture_over_tombstone(const CvgWriter *w, CvgRestamp *restamp, TupleTableSlot *slot,
					   CvgSlice state)
{
	CvgRel	   *rel = w->rel;
	CvgShelved	grave;
	CvgKey		key;

	cvg_key_of_row(rel, slot, state, &key);
	if (!cvg_shelf_find(CVG_TOMBSTONES, rel, &key, NULL, &grave) ||
		cvg_tombstone_forgotten(w->db, rel->rootid, cvg_key_hash(rel, &key), grave.state))
		return false;
	if (cvg_rowstate_compare(grave.state, state) == CVG_BEFORE || cvg_is_own_state(w, state))
		cvg_write_row_anew(w, restamp, slot, cvg_slice(NULL, 0));
	else
	{
		cvg_log_inserted(w, slot, state);
		cvg_quarantine_row(w->relation, rel, slot, &key, state, "partition",
						   "deleted while its partition was detached");
	}
	return true;
}

/* A row that is new to all nodes, though it was written before this one replicated it. */
static CvgSlice
begin_state(CvgRel *rel, TupleTableSlot *slot)
{
	CvgDb	   *db = cvg_db();
	CvgStateEntry entry;
	CvgKey		key;
	CvgBuf		state = cvg_new_buf();

	cvg_check_state(cvg_rowstate_insert(cvg_slice(NULL, 0), cvg_slice_cstring(db->replica_id),
										cvg_xactlog_stamp(db), false, &state),
					rel);
	cvg_key_of_row(rel, slot, cvg_slice(NULL, 0), &key);
	cvg_state_find(rel, &key, NULL, &entry);
	cvg_state_write(rel, &key, &entry, cvg_buf_slice(&state));
	return cvg_buf_slice(&state);
}

/*
 * A row that is there already may have a state of another node, from a dump.  In the column
 * each has one by now; outside there is none for what was written since the dump.
 */
static bool
capture_existing(CvgRel *rel, TupleTableSlot *slot, void *arg)
{
	const Existing *existing = arg;
	CvgSlice	state = cvg_rel_state(rel, slot);

	if (state.len == 0 && cvg_command_is_foreign())
		return true;			/* see preexisting_rows.c */
	if (state.len == 0 && rel->state_attnum == 0)
		state = begin_state(rel, slot);
	cvg_check_state(cvg_rowstate_validate(state, NULL), rel);
	if (existing->replaces && cvg_is_own_state(&existing->w, state))
		capture_replacing(&existing->w, existing->restamp, slot, state);
	else if (existing->restamp == NULL ||
			 !capture_over_tombstone(&existing->w, existing->restamp, slot, state))
		cvg_log_inserted(&existing->w, slot, state);
	return true;
}

/* What goes to others says nothing of how values were made, so what is here must not either. */
static bool
keep_values(CvgRel *rel, TupleTableSlot *slot, void *arg)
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

void
cvg_capture_table(Relation relation, bool attached)
{
	CvgRel	   *rel = cvg_rel(relation);
	Existing	existing = {{cvg_db(), relation, rel}};

	Assert(rel != NULL);
	if (rel->desc->merges)
	{
		CvgRestamp *restamp = cvg_restamp_begin(relation, rel->state_attnum, false);

		(void) cvg_rel_each_row(rel, relation, keep_values, restamp);
		cvg_restamp_end(restamp);
	}

	/* takes part in the log, even if none of the rows needed a stamp */
	(void) cvg_xactlog_stamp(cvg_db());
	if (cvg_rows_stay_unlogged(rel))
		return;
	if (attached)
		existing.restamp = cvg_restamp_begin(relation, rel->state_attnum, false);
	existing.replaces = attached && replaces_rows(relation, rel);
	(void) cvg_rel_each_row(rel, relation, capture_existing, &existing);
	if (attached)
		cvg_restamp_end(existing.restamp);
}

static bool
capture_truncated(CvgRel *rel, TupleTableSlot *slot, void *arg)
{
	cvg_bury_truncated(arg, slot);
	return true;
}

/*
 * TRUNCATE removes what is here, row by row as far as the log is concerned:
 * rows that others have written and we have not seen are none of its
 * business.  BEFORE STATEMENT, so the rows are still there; the server holds
 * an access exclusive lock, so no others come, except from a later trigger.
 * Those are refused until the table has its new file.  One whose file is new
 * already is emptied in place, at a moment that we cannot tell.
 *
 * DISABLE TRIGGER on a partitioned table reaches only the row triggers of its
 * partitions, so this one goes by them.
 */
CVG_FUNCTION(capture_truncate)
{
	TriggerData *trigdata = (TriggerData *) fcinfo->context;
	CvgRel	   *rel = cvg_trigger_rel(fcinfo, "capture_truncate");
	Relation	relation = trigdata->tg_relation;
	Trigger    *rows = cvg_find_trigger(relation->trigdesc, CVG_TRIGGER_CAPTURE);

	if (cvg_is_applying() || cvg_passes_over(relation->trigdesc))
		return PointerGetDatum(NULL);
	if (rel == NULL)
		cvg_states_clear(RelationGetRelid(relation));
	else if (relation->rd_rel->relkind == RELKIND_RELATION &&
			 (rows == NULL || cvg_trigger_fires(rows)))
	{
		(void) cvg_rel_each_row(rel, relation, capture_truncated,
								&(CvgWriter) {cvg_db(), relation, rel});
		if (rel->state_attnum == 0)
			cvg_states_clear(rel->relid);
		rel->truncated_file = CVG_FILE_NUMBER(relation);
		rel->truncated_by = relation->rd_createSubid == GetCurrentSubTransactionId() ||
				CVG_NEW_FILE_SUBID(relation) == GetCurrentSubTransactionId() ?
			InvalidTransactionId :
			GetCurrentTransactionId();
	}
	return PointerGetDatum(NULL);
}
