/*-------------------------------------------------------------------------
 *
 * copy_from.c
 *	  COPY FROM into a replicated table, in batches.
 *
 * Our BEFORE ROW trigger *stamps* each row: it gives the row its row state.  Our AFTER ROW trigger
 * *captures* the row for the change log.  With a BEFORE ROW trigger the server copies row by row,
 * and it queues every row for the AFTER ROW trigger, to fetch it again at the end.  That is twice
 * the cost of the load itself.  So for most tables our utility hook runs COPY FROM here.  The
 * server's functions read the input, check and insert, and between them we stamp and capture the
 * rows as the triggers would.
 *
 * We do this for an ordinary table whose only triggers for inserts are ours and the server's own
 * checks (foreign keys, deferrable constraints).  All else is left to the server, with the
 * triggers: anything that could notice that rows are inserted in batches, options that are not
 * known here, and read-only transactions.  So is every COPY if converge.fast_capture is off, or
 * another library has a utility hook that is to be called after ours.  The server checks the
 * statement in any case (storage/rights/copy_checks.c).
 *
 * Each batch has a command id of its own, since a row whose key turns out to have been deleted
 * before is written once more, to continue from the deleted row's state (capture.c).  No user code
 * runs that could see a part of the load: tables with volatile defaults are left to the server too.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/heapam.h"
#include "access/table.h"
#include "access/tableam.h"
#include "access/xact.h"
#include "catalog/pg_trigger.h"
#include "commands/copy.h"
#include "commands/copyfrom_internal.h"
#include "commands/progress.h"
#include "commands/trigger.h"
#include "executor/executor.h"
#include "executor/nodeModifyTable.h"
#include "node/backend/scope.h"
#include "node/catalog/meta.h"
#include "node/guc.h"
#include "optimizer/optimizer.h"
#include "parser/parse_node.h"
#include "parser/parse_relation.h"
#include "replication/capture/capture.h"
#include "replication/capture/capture_int.h"
#include "replication/capture/labels.h"
#include "rewrite/rewriteHandler.h"
#include "steps.h"
#include "storage/lmgr.h"
#include "storage/log/xactlog.h"
#include "storage/rights/copy_checks.h"
#include "storage/state/states.h"
#include "storage/table/relcache.h"
#include "utils/backend_progress.h"
#include "utils/fmgroids.h"
#include "utils/memutils.h"
#include "utils/rel.h"
#include "utils/rls.h"

/* A batch is written when it has this many rows, or uses this much memory. */
#define BATCH_ROWS		1000
#define BATCH_BYTES		(512 * 1024)

/* The state of one COPY FROM. */
typedef struct Load
{
	Relation	rel;
	TupleDesc	desc;			/* a copy: a thousand pins on the table's descriptor would make each
								 * further pin slow */
	CvgRel	   *info;
	bool		has_labels;
	CopyFromState input;
	EState	   *estate;			/* its per-tuple memory is reset for each batch */
	ResultRelInfo *rri;
	BulkInsertState bistate;
	MemoryContext row_mcxt;		/* reset after each row is captured */
	int			n;				/* rows in the current batch */
	int			nslots;			/* slots created so far */
	TupleTableSlot *slots[BATCH_ROWS];
	uint64		lines[BATCH_ROWS];	/* input line of each row, for error messages */
} Load;

/* ----------------------------------------------------------------
 *		Can we run this COPY?
 * ----------------------------------------------------------------
 */

/* Does a COPY have only options that affect nothing but the parsing of its input? */
static bool
options_are_known(List *options)
{
	static const char *const known[] = {
		"format", "delimiter", "null", "header", "quote", "escape", "encoding",
		"force_not_null", "force_null"
	};

	foreach_node(DefElem, option, options)
	{
		bool		found = false;

		for (int i = 0; i < lengthof(known) && !found; i++)
			found = strcmp(option->defname, known[i]) == 0;
		if (!found)
			return false;
	}
	return true;
}

/*
 * Is this one of the server's triggers that check a foreign key or a deferrable unique constraint
 * for an inserted row?
 */
static bool
is_constraint_trigger(const Trigger *trigger)
{
	return trigger->tgfoid == F_RI_FKEY_CHECK_INS || trigger->tgfoid == F_UNIQUE_KEY_RECHECK;
}

/*
 * Will our two triggers do their work for an insert, and are all other triggers for inserts the
 * server's checks, or that for labels?
 */
static bool
triggers_are_supported(Relation rel)
{
	const TriggerDesc *desc = rel->trigdesc;
	int			ours = 0;

	for (int i = 0; desc != NULL && i < desc->numtriggers; i++)
	{
		const Trigger *trigger = &desc->triggers[i];

		if (!TRIGGER_FOR_INSERT(trigger->tgtype) || is_constraint_trigger(trigger) ||
			(strcmp(trigger->tgname, CVG_TRIGGER_LABEL) == 0 && cvg_labeler(rel) != NULL))
			continue;
		if (strcmp(trigger->tgname, CVG_TRIGGER_STAMP) != 0 &&
			strcmp(trigger->tgname, CVG_TRIGGER_CAPTURE) != 0)
			return false;
		ours += cvg_trigger_fires(trigger) ? 1 : 0;
	}

	/* cvg_passes_over(): ours fire, but ignore this process, as under session_replication_role */
	return ours == 2 && !cvg_passes_over(desc);
}

/* Are the defaults of all columns free of volatile functions, apart from nextval()? */
static bool
defaults_are_stable(Relation rel)
{
	TupleDesc	desc = RelationGetDescr(rel);

	for (int i = 0; i < desc->natts; i++)
	{
		Form_pg_attribute att = TupleDescAttr(desc, i);

		if (!att->attisdropped && !att->attgenerated &&
			contain_volatile_functions_not_nextval(build_column_default(rel, i + 1)))
			return false;
	}
	return true;
}

/*
 * Can we load this table?  It must be a replicated plain table, not a partition, without row
 * security, users' insert triggers or volatile defaults.
 */
static bool
table_is_supported(Relation rel)
{
	if (rel->rd_rel->relkind != RELKIND_RELATION || rel->rd_rel->relispartition ||
		!triggers_are_supported(rel))
		return false;
	return cvg_rel(rel) != NULL &&
		check_enable_rls(RelationGetRelid(rel), InvalidOid, true) != RLS_ENABLED &&
		defaults_are_stable(rel);
}

/*
 * Can we run this COPY, as far as the statement and the session tell?
 */
static bool
statement_is_supported(const CopyStmt *copy)
{
	return cvg_fast_capture && copy->is_from && copy->relation != NULL &&
		copy->whereClause == NULL && !copy->is_program && options_are_known(copy->options) &&
		!XactReadOnly && !IsInParallelMode() && !cvg_is_applying();
}

/* ----------------------------------------------------------------
 *		Loading
 * ----------------------------------------------------------------
 */

/*
 * In our copy of the table's triggers, disable the capture trigger, so that only the server's
 * checks are queued.  The trigger is not removed: the events that are queued when a row is written
 * once more are looked up in this copy, too.
 */
static void
keep_checks(TriggerDesc *desc)
{
	desc->trig_insert_after_row = false;
	for (int i = 0; i < desc->numtriggers; i++)
	{
		Trigger    *trigger = &desc->triggers[i];

		if (strcmp(trigger->tgname, CVG_TRIGGER_CAPTURE) == 0)
			trigger->tgenabled = TRIGGER_DISABLED;
		desc->trig_insert_after_row |= is_constraint_trigger(trigger) &&
			TRIGGER_FOR_INSERT(trigger->tgtype);
	}
}

/* Return the columns that a COPY lists, offset by FirstLowInvalidHeapAttributeNumber. */
static Bitmapset *
listed_columns(Relation rel, List *attlist)
{
	Bitmapset  *columns = NULL;
	ListCell   *lc;

	foreach(lc, CopyGetAttnums(RelationGetDescr(rel), rel, attlist))
		columns = bms_add_member(columns, lfirst_int(lc) - FirstLowInvalidHeapAttributeNumber);
	return columns;
}

/* Check the statement, open the input and the table's indexes, and return the state of the load. */
static Load *
begin_load(const CopyStmt *copy, Relation rel, const char *query_string)
{
	Load	   *load = palloc0(sizeof(Load));
	ParseState *pstate = cvg_copy_check(copy, query_string);

	Assert(CheckRelationLockedByMe(rel, RowExclusiveLock, false));
	load->rel = rel;
	load->desc = CreateTupleDescCopyConstr(RelationGetDescr(rel));
	load->info = cvg_rel(rel);
	load->has_labels = cvg_find_trigger(rel->trigdesc, CVG_TRIGGER_LABEL) != NULL;
	load->input = BeginCopyFrom(pstate, rel, NULL, copy->filename, false, NULL, copy->attlist,
								copy->options);
	load->estate = cvg_create_estate(rel);
	cvg_set_updated_cols(load->estate, listed_columns(rel, copy->attlist));
	load->rri = makeNode(ResultRelInfo);
	InitResultRelInfo(load->rri, rel, 1, NULL, 0);
	keep_checks(load->rri->ri_TrigDesc);
	load->estate->es_opened_result_relations = list_make1(load->rri);
	ExecOpenIndices(load->rri, false);
	load->bistate = GetBulkInsertState();
	load->row_mcxt = AllocSetContextCreate(CurrentMemoryContext, "pg_converge loaded row",
										   ALLOCSET_DEFAULT_SIZES);
	AfterTriggerBeginQuery();

	/* if row states are kept outside the table, buffer them, to store many in one row */
	cvg_states_expect_many();
	return load;
}

/* Return an empty slot for the next row of the batch. */
static TupleTableSlot *
next_slot(Load *load)
{
	Assert(load->n < BATCH_ROWS);
	if (load->n == load->nslots)
		load->slots[load->nslots++] = MakeSingleTupleTableSlot(load->desc, &TTSOpsVirtual);
	return ExecClearTuple(load->slots[load->n]);
}

/*
 * Read, stamp and check the next row, and add it to the batch.  Returns false at the end of the
 * input.
 */
static bool
read_row(Load *load)
{
	TupleTableSlot *slot = next_slot(load);
	TupleConstr *constr = RelationGetDescr(load->rel)->constr;
	MemoryContext old = MemoryContextSwitchTo(GetPerTupleMemoryContext(load->estate));
	bool		found = NextCopyFrom(load->input, GetPerTupleExprContext(load->estate),
									 slot->tts_values, slot->tts_isnull);

	if (found)
	{
		ExecStoreVirtualTuple(slot);
		slot->tts_tableOid = RelationGetRelid(load->rel);
		if (load->has_labels)
			cvg_label_inserted(load->rel, slot);
		cvg_stamp(load->rel, NULL, slot);
		if (constr != NULL && constr->has_generated_stored)
			ExecComputeStoredGenerated(load->rri, load->estate, slot, CMD_INSERT);
		if (constr != NULL)
			ExecConstraints(load->rri, slot, load->estate);
		load->lines[load->n++] = load->input->cur_lineno;
	}
	MemoryContextSwitchTo(old);
	return found;
}

/* Insert the index entries of a stored row, and queue the server's checks for it. */
static void
index_row(Load *load, TupleTableSlot *slot)
{
	List	   *recheck = NIL;

	if (load->rri->ri_NumIndices > 0)
		recheck = cvg_insert_index_tuples(load->rri, slot, load->estate, false, false, NULL, NIL,
										  false);
	ExecARInsertTriggers(load->estate, load->rri, slot, recheck, NULL);
	list_free(recheck);
}

/* Capture the rows of the batch, which are all in the table and its indexes by now. */
static void
capture_rows(Load *load)
{
	int			nestlevel = cvg_rel_codec_enter(load->info);

	for (int i = 0; i < load->n; i++)
	{
		MemoryContext old = MemoryContextSwitchTo(load->row_mcxt);

		load->input->cur_lineno = load->lines[i];
		cvg_capture(load->rel, NULL, load->slots[i]);
		MemoryContextSwitchTo(old);
		MemoryContextReset(load->row_mcxt);
	}
	cvg_codec_leave(nestlevel);
}

/* Insert and capture the rows of the batch, and empty it. */
static void
write_rows(Load *load)
{
	uint64		line = load->input->cur_lineno;
	MemoryContext old = MemoryContextSwitchTo(GetPerTupleMemoryContext(load->estate));

	Assert(load->n > 0);

	/* errors from here on are not about the line that was read last */
	load->input->line_buf_valid = false;
	table_multi_insert(load->rel, load->slots, load->n, GetCurrentCommandId(true), 0,
					   load->bistate);
	for (int i = 0; i < load->n; i++)
	{
		load->input->cur_lineno = load->lines[i];
		index_row(load, load->slots[i]);
	}
	MemoryContextSwitchTo(old);
	capture_rows(load);
	CommandCounterIncrement();
	for (int i = 0; i < load->n; i++)
		ExecClearTuple(load->slots[i]);
	load->n = 0;
	load->input->cur_lineno = line;
	ResetPerTupleExprContext(load->estate);
}

/* Load the whole input, and return the number of rows. */
static uint64
load_all(Load *load)
{
	uint64		rows = 0;
	ErrorContextCallback callback = {
		.callback = CopyFromErrorCallback,.arg = load->input,.previous = error_context_stack
	};

	error_context_stack = &callback;
	while (read_row(load))
	{
		CHECK_FOR_INTERRUPTS();
		pgstat_progress_update_param(PROGRESS_COPY_TUPLES_PROCESSED, ++rows);
		if (load->n == BATCH_ROWS ||
			MemoryContextMemAllocated(GetPerTupleMemoryContext(load->estate), false) > BATCH_BYTES)
			write_rows(load);
	}
	if (load->n > 0)
		write_rows(load);
	error_context_stack = callback.previous;
	return rows;
}

/* Fire the queued checks, and free all that begin_load() has set up. */
static void
end_load(Load *load)
{
	FreeBulkInsertState(load->bistate);
	AfterTriggerEndQuery(load->estate);
	for (int i = 0; i < load->nslots; i++)
		ExecDropSingleTupleTableSlot(load->slots[i]);
	ExecCloseIndices(load->rri);
	ExecResetTupleTable(load->estate->es_tupleTable, false);
	FreeExecutorState(load->estate);
	MemoryContextDelete(load->row_mcxt);
	EndCopyFrom(load->input);
	pfree(load);
}

/*
 * Run a statement if it is a COPY FROM that we support.  Returns false if the server has to run it.
 */
static bool
try_load(Node *stmt, const char *query_string, QueryCompletion *qc)
{
	const CopyStmt *copy = (const CopyStmt *) stmt;
	Relation	rel;
	bool		usual;

	if (!IsA(stmt, CopyStmt) || !statement_is_supported(copy))
		return false;
	rel = table_openrv_extended(copy->relation, RowExclusiveLock, true);
	if (rel == NULL)
		return false;
	usual = table_is_supported(rel);
	if (usual)
	{
		Load	   *state = begin_load(copy, rel, query_string);
		uint64		rows = load_all(state);

		end_load(state);
		if (qc != NULL)
			SetQueryCompletion(qc, CMDTAG_COPY, rows);
	}
	table_close(rel, NoLock);
	return usual;
}

/*
 * Our step in ProcessUtility(): run COPY FROM here if we can, and otherwise pass the statement on.
 * After any COPY, have the row states that are still in memory stored.
 */
void
cvg_load_utility(CvgUtility *u)
{
	Node	   *stmt = u->statement->utilityStmt;
	const CopyStmt *copy = IsA(stmt, CopyStmt) ? (const CopyStmt *) stmt : NULL;
	CommandId	command = GetCurrentCommandId(false);
	Relation	relation;

	if (!cvg_utility_is_last() || !try_load(stmt, u->text, u->completion))
		cvg_utility_go_on(u);
	if (copy == NULL)
		return;
	cvg_states_statement_ends(command);
	cvg_relabel_pending();
	if (copy->is_from && cvg_extension_exists() &&
		(relation = table_openrv_extended(copy->relation, AccessShareLock, true)) != NULL)
	{
		cvg_note_insert_into(relation, false);
		table_close(relation, AccessShareLock);
	}

	/*
	 * a dump is being restored into converge.states itself, so the filter of its keys is outdated
	 */
	if (copy->is_from && strcmp(copy->relation->relname, CVG_STATES_TABLE_NAME) == 0)
		cvg_states_written_by_sql(RangeVarGetRelid(copy->relation, NoLock, true));
}
