/*-------------------------------------------------------------------------
 *
 * relabel.c
 *	  Writing rows again whose labels have become outdated.
 *
 * That is so for the children of a parent that has moved, for a *late* row, which has come before
 * its parent, and for all rows of a table that gets other sources.  On one server none of these
 * rows would be written, so no trigger or rule of the application notices.
 *
 * A row that is still late when an office commits it has the label {}, and *waits*.  It gets its
 * label when a session of an office writes the parent.  A parent that arrives from another node
 * labels no row, or a branch could fetch a waiting row by inserting its parent.
 *
 * The keys of such parents and rows are collected in *batches*, each of which takes one query for
 * each link, so the work is linear also without an index on the foreign key.  Batches run when
 * their statement ends.  Three kinds wait for the commit, as a deferred foreign key does: rows that
 * are still late, new parents, and deleted ones, which may be inserted again with another label.  A
 * batch only says where to look.  So one whose subtransaction has aborted does no harm.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/tableam.h"
#include "access/xact.h"
#include "node/catalog/terms.h"
#include "node/catalog/waiting_children.h"
#include "node/sql/own_statements.h"
#include "node/sql/sql.h"
#include "replication/capture/capture.h"
#include "replication/capture/capture_int.h"
#include "replication/capture/label_batches.h"
#include "replication/capture/labels.h"
#include "replication/capture/written_tables.h"
#include "steps.h"
#include "storage/lmgr.h"
#include "storage/state/states.h"
#include "storage/table/user_tables.h"
#include "utils/builtins.h"
#include "utils/memutils.h"
#include "utils/snapmgr.h"

#define ROWS_PER_FETCH	1000

/* One pass over the rows that a query returns. */
typedef struct Pass
{
	const CvgLabelBatch *batch; /* NULL for all rows of a table */
	int			link;			/* the one to the batch's parents */
	bool		spares;			/* see cvg_label_fill() for these two */
	bool		keeps_owners;
	const CvgLabelBatch *deleted;	/* of new parents: those that had a predecessor, or NULL */
	bool		leaves_waiting; /* result: is a row late for good? */

	/* the partition that is open, if any */
	Relation	leaf;
	CvgLabeler *labeler;
	TupleTableSlot *row;
	TupleTableSlot *fresh;
	CvgRestamp *restamp;		/* NULL until a row is written */
} Pass;

/* ----------------------------------------------------------------
 *		One row
 * ----------------------------------------------------------------
 */

/* Close the partition of a pass, if it has one. */
static void
close_leaf(Pass *pass)
{
	if (pass->leaf == NULL)
		return;
	if (pass->restamp != NULL)
		cvg_restamp_end(pass->restamp);
	ExecDropSingleTupleTableSlot(pass->row);
	ExecDropSingleTupleTableSlot(pass->fresh);
	table_close(pass->leaf, NoLock);
	pass->leaf = NULL;
	pass->restamp = NULL;
}

/* Make this the open partition of a pass. */
static void
open_leaf(Pass *pass, Oid relid)
{
	if (pass->leaf != NULL && RelationGetRelid(pass->leaf) == relid)
		return;
	close_leaf(pass);
	pass->leaf = table_open(relid, RowExclusiveLock);
	pass->labeler = cvg_labeler(pass->leaf);
	pass->row = table_slot_create(pass->leaf, NULL);
	pass->fresh = MakeSingleTupleTableSlot(RelationGetDescr(pass->leaf), &TTSOpsVirtual);
}

/* Lock the latest version of a row, and put it into pass->row.  Returns false if it is gone. */
static bool
lock_row(Pass *pass, ItemPointerData tid)
{
	TM_FailureData failure;
	TM_Result	result = table_tuple_lock(pass->leaf, &tid, GetActiveSnapshot(), pass->row,
										  GetCurrentCommandId(true), LockTupleExclusive,
										  LockWaitBlock, TUPLE_LOCK_FLAG_FIND_LAST_VERSION,
										  &failure);

	/* as in a foreign key's cascade, a snapshot must not miss a row that we have to change */
	if (result == TM_Ok && pass->batch != NULL && IsolationUsesXactSnapshot() &&
		!table_tuple_satisfies_snapshot(pass->leaf, pass->row, GetTransactionSnapshot()))
		ereport(ERROR,
				(errcode(ERRCODE_T_R_SERIALIZATION_FAILURE),
				 errmsg("could not serialize access due to concurrent update")));
	return result == TM_Ok;
}

/* Write the locked row of a pass with the values in pass->fresh, as an UPDATE would. */
static void
write_row(Pass *pass, MemoryContext pass_mcxt)
{
	CvgRel	   *rel = cvg_rel(pass->leaf);
	TupleTableSlot *fresh = pass->fresh;
	bool		is_captured = !cvg_passes_over(pass->leaf->trigdesc);
	CvgReplaced replaced;

	if (pass->restamp == NULL)
	{
		MemoryContext old = MemoryContextSwitchTo(pass_mcxt);

		pass->restamp = cvg_restamp_begin(pass->leaf, rel->state_attnum, false);
		MemoryContextSwitchTo(old);
	}
	if (is_captured)
		cvg_stamp(pass->leaf, pass->row, fresh);
	cvg_replaced_init_all(&replaced, rel);
	for (int i = 0; i < fresh->tts_nvalid; i++)
	{
		if (i + 1 != rel->state_attnum && (fresh->tts_values[i] != pass->row->tts_values[i] ||
										   fresh->tts_isnull[i] != pass->row->tts_isnull[i]))
			cvg_replaced_add(&replaced, i + 1, fresh->tts_values[i], fresh->tts_isnull[i]);
	}
	cvg_restamp_row(pass->restamp, pass->row,
					rel->state_attnum != 0 ? cvg_rel_state(rel, fresh) : cvg_slice(NULL, 0),
					&replaced);
	if (is_captured)
		cvg_capture(pass->leaf, pass->row, cvg_restamp_written(pass->restamp));
	cvg_relabel_children(pass->leaf, pass->row, fresh);
}

/*
 * Is the locked row of a pass one that may have waited for its parent?  This transaction's own rows
 * have been labeled as late ones, or were given {} on purpose.
 */
static bool
may_have_waited(Pass *pass)
{
	bool		isnull;
	Datum		xmin = slot_getsysattr(pass->row, MinTransactionIdAttributeNumber, &isnull);

	return cvg_stored_label(pass->labeler, pass->row).kind == CVG_LABEL_OFFICES &&
		!TransactionIdIsCurrentTransactionId(DatumGetTransactionId(xmin));
}

/* Return the label that the locked row of a pass is to have.  Its parent had the label "before". */
static CvgLabel
next_label(Pass *pass, CvgLabel before)
{
	CvgLabeler *labeler = pass->labeler;
	const CvgLabelSources *sources = &labeler->sources;
	CvgLabel	label = cvg_stored_label(labeler, pass->row);
	CvgLabel	others = {CVG_LABEL_NULL};
	CvgLabel	computed;
	bool		is_late;

	if (pass->batch == NULL)
	{
		bool		lacks_value = sources->by != 0 && slot_attisnull(pass->row, sources->by);

		if (pass->spares && cvg_label_is_empty(label) && !lacks_value)
			return label;
		if (label.kind == CVG_LABEL_INVALID || (lacks_value && label.kind == CVG_LABEL_NULL))
			label = (CvgLabel) {CVG_LABEL_OFFICES};
		if (sources->links == NIL)
			label.reader = cvg_slice(NULL, 0);
	}
	computed = cvg_label_of_row(labeler, pass->row, label, &is_late);
	if (pass->batch != NULL && pass->batch->kind == CVG_LATE_ROWS && is_late)
		cvg_batch_add_row(CVG_STILL_LATE_ROWS, pass->leaf, pass->row);
	if (pass->batch == NULL || pass->batch->kind == CVG_STILL_LATE_ROWS)
		pass->leaves_waiting |= is_late && computed.kind == CVG_LABEL_OFFICES;
	if (pass->keeps_owners && sources->links != NIL && label.kind == CVG_LABEL_OWNED &&
		!cvg_label_owners_equal(label, computed))
		return label;
	if (pass->batch == NULL || !cvg_batch_has_parents(pass->batch))
		return computed;
	if (pass->batch->kind == CVG_NEW_PARENTS)
		return may_have_waited(pass) ? computed : label;
	if (pass->link >= list_length(sources->links) ||
		!cvg_has_link(list_nth(sources->links, pass->link), pass->row) ||
		cvg_label_equal(cvg_parent_label(labeler, pass->link, pass->row), before))
		return label;
	for (int i = 0; i < list_length(sources->links); i++)
	{
		if (i != pass->link && cvg_has_link(list_nth(sources->links, i), pass->row))
			others = cvg_label_combine(others, cvg_parent_label(labeler, i, pass->row));
	}
	return cvg_label_follows(label, before, others, computed) ? computed : label;
}

/* Give the locked row of a pass its next_label(), and an id if it lacks one. */
static void
relabel_row(Pass *pass, CvgLabel before, MemoryContext pass_mcxt)
{
	const CvgLabelSources *sources = &pass->labeler->sources;
	TupleTableSlot *fresh = ExecClearTuple(pass->fresh);
	int			natts = fresh->tts_tupleDescriptor->natts;
	CvgLabel	label = next_label(pass, before);
	bool		lacks_id = sources->row_id != 0 && slot_attisnull(pass->row, sources->row_id);

	if (!lacks_id && cvg_label_equal(label, cvg_stored_label(pass->labeler, pass->row)))
		return;
	slot_getallattrs(pass->row);
	memcpy(fresh->tts_values, pass->row->tts_values, natts * sizeof(Datum));
	memcpy(fresh->tts_isnull, pass->row->tts_isnull, natts * sizeof(bool));
	fresh->tts_values[sources->label - 1] = cvg_label_datum(label);
	fresh->tts_isnull[sources->label - 1] = false;
	if (lacks_id)
	{
		fresh->tts_values[sources->row_id - 1] = cvg_new_row_id();
		fresh->tts_isnull[sources->row_id - 1] = false;
	}
	ExecStoreVirtualTuple(fresh);
	write_row(pass, pass_mcxt);
}

/* ----------------------------------------------------------------
 *		One query
 * ----------------------------------------------------------------
 */

/* Relabel the rows in a result, which has their partition, TID and, if known, the parent's past. */
static void
relabel_fetched(Pass *pass, SPITupleTable *fetched, MemoryContext row_mcxt)
{
	for (uint64 i = 0; i < fetched->numvals; i++)
	{
		Datum		values[3];
		bool		nulls[3];
		MemoryContext pass_mcxt;

		CHECK_FOR_INTERRUPTS();
		heap_deform_tuple(fetched->vals[i], fetched->tupdesc, values, nulls);
		open_leaf(pass, DatumGetObjectId(values[0]));
		if (pass->labeler == NULL || cvg_rel(pass->leaf) == NULL)
			continue;
		pass_mcxt = MemoryContextSwitchTo(row_mcxt);
		if (lock_row(pass, *(ItemPointer) DatumGetPointer(values[1])))
			relabel_row(pass, cvg_label_of_value(TEXTOID, true, values[2], nulls[2]), pass_mcxt);
		MemoryContextSwitchTo(pass_mcxt);
		MemoryContextReset(row_mcxt);
	}
}

/*
 * Relabel the rows of a table "t" that a condition joins with the batch "b" of a pass, or all
 * without a batch.  The query sees all rows that have committed by now.
 */
static void
run_pass(Pass *pass, Oid relid, const char *condition)
{
	CommandId	first = GetCurrentCommandId(false);
	MemoryContext row_mcxt;
	CvgAsOwner	outer;
	Portal		cursor;
	const char *query = psprintf("SELECT t.tableoid, t.ctid, %s FROM %s t%s%s",
								 pass->batch != NULL ? "b.label" : "NULL", cvg_own_rows(relid),
								 pass->batch != NULL ? " JOIN b ON " : "", condition);

	SPI_connect();
	row_mcxt = AllocSetContextCreate(CurrentMemoryContext, "pg_converge relabeled row",
									 ALLOCSET_DEFAULT_SIZES);
	if (pass->batch != NULL)
		cvg_batch_register(pass->batch, "b");
	if (pass->deleted != NULL)
		cvg_batch_register(pass->deleted, "deleted");
	CommandCounterIncrement();
	PushActiveSnapshot(GetLatestSnapshot());
	outer = cvg_as_owner(relid, CVG_SETTINGS_IF_CODE);
	cursor = SPI_cursor_open(NULL, cvg_spi_prepare(query, 0, NULL, CURSOR_OPT_NO_SCROLL), NULL,
							 NULL, true);
	for (;;)
	{
		SPITupleTable *fetched;

		SPI_cursor_fetch(cursor, true, ROWS_PER_FETCH);
		cvg_as_owner_end(&outer);
		if ((fetched = SPI_tuptable)->numvals == 0)
			break;
		relabel_fetched(pass, fetched, row_mcxt);
		SPI_freetuptable(fetched);
		outer = cvg_as_owner(relid, CVG_SETTINGS_IF_CODE);
	}
	close_leaf(pass);
	SPI_cursor_close(cursor);
	PopActiveSnapshot();
	SPI_finish();
	cvg_states_statement_ends(first);
	if (pass->leaves_waiting && cvg_own_branch() == NULL)
		cvg_waiting_children_note(cvg_registered_root(relid));
}

/*
 * Label the rows of a child that have waited for the new parents of a pass, which "condition"
 * joins.  A parent that only replaces one that the transaction has deleted is not new.
 */
static void
run_new_parents(Pass *pass, Oid child, const char *condition)
{
	pass->deleted = cvg_batch_of_deleted(pass->batch);
	if (pass->deleted != NULL)
		condition = psprintf("%s AND NOT EXISTS (SELECT FROM deleted b WHERE %s)", condition,
							 condition);
	run_pass(pass, child, psprintf("%s AND " CVG_SQL_IS_AT_OFFICES("t"), condition));
}

/* Have the children of a batch's parents follow them. */
static void
run_parents(const CvgLabelBatch *batch)
{
	foreach_oid(child, cvg_followers(batch->relid))
	{
		const CvgLabelSources *sources;

		LockRelationOid(child, RowExclusiveLock);
		sources = cvg_label_sources_of(child);
		for (int i = 0; sources != NULL && i < list_length(sources->links); i++)
		{
			const char *condition = cvg_batch_join_link(batch, child, list_nth(sources->links, i));

			if (condition != NULL && batch->kind == CVG_NEW_PARENTS)
				run_new_parents(&(Pass) {batch, i}, child, condition);
			else if (condition != NULL)
				run_pass(&(Pass) {batch, i}, child, condition);
		}
	}
}

/* May the transaction have put rows in the place of those that it has deleted from a table? */
static bool
may_have_replaced(Oid relid)
{
	Oid			root = cvg_registered_root(relid);

	foreach_ptr(CvgWrittenTable, table, cvg_written_tables())
	{
		if (table->rootid == root && table->has_inserted)
			return true;
	}
	return false;
}

/* Run the batches that are due, and those to which they lead. */
static void
run_batches(bool at_commit)
{
	CvgLabelBatch *batch;

	while ((batch = cvg_batch_take(at_commit)) != NULL)
	{
		MemoryContext old = MemoryContextSwitchTo(batch->mcxt);
		const char *condition;

		if (!cvg_batch_has_parents(batch))
		{
			if ((condition = cvg_batch_join_key(batch)) != NULL)
				run_pass(&(Pass) {batch}, batch->relid, condition);
		}
		else if (batch->kind != CVG_DELETED_PARENTS || may_have_replaced(batch->relid))
			run_parents(batch);
		MemoryContextSwitchTo(old);
		cvg_batch_free(batch);
	}
}

/* ----------------------------------------------------------------
 *		When it is done
 * ----------------------------------------------------------------
 */

void
cvg_relabel_pending(void)
{
	if (unlikely(cvg_label_batches != NIL))
		run_batches(false);
}

void
cvg_label_fill(Oid relid, bool spares, bool keeps_owners)
{
	run_pass(&(Pass) {.spares = spares,.keeps_owners = keeps_owners}, relid, "");
	cvg_relabel_pending();
}

/* Run all batches that are left.  A step before a commit. */
void
cvg_labels_before_commit(void)
{
	CVG_ASSERT_ARMED(cvg_label_batches != NIL);
	run_batches(true);
}
