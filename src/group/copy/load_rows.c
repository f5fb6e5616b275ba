/*-------------------------------------------------------------------------
 *
 * load_rows.c
 *	  Filling an empty table as a restore does: rows in bulk, then indexes, then statistics.
 *
 * loaders.c calls this file during a join; join_steps.h describes the exported functions.  The rows
 * of a first copy are all from one snapshot of the peer, so they cannot conflict, and nothing is
 * looked up.  No index entries are made.  The indexes are marked invalid with the first rows, so
 * that no query uses them; that flag also says, after a crash, which are still to be built.  Nobody
 * else writes, since the node is joining.
 *
 * Whatever is unusual is left to replication/apply: a table with other columns, or with triggers
 * that fire for replicated changes, and a row that does not fit.  The caller sends those through
 * the spool.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/heapam.h"
#include "access/table.h"
#include "access/xact.h"
#include "catalog/indexing.h"
#include "catalog/pg_index.h"
#include "catalog/pg_trigger.h"
#include "commands/defrem.h"
#include "commands/vacuum.h"
#include "group/copy/join_steps.h"
#include "group/copy/load_states.h"
#include "node/backend/scope.h"
#include "node/backend/varlena.h"
#include "node/catalog/descriptors.h"
#include "node/catalog/meta.h"
#include "node/catalog/resyncs.h"
#include "node/shmem/stamps.h"
#include "node/sql/try_catch.h"
#include "nodes/makefuncs.h"
#include "replication/apply/rowstore.h"
#include "replication/schema_calls.h"
#include "schema/ids/ids.h"
#include "storage/lmgr.h"
#include "storage/log/xactlog.h"
#include "storage/table/relcache.h"
#include "storage/table/relrow.h"
#include "storage/table/user_tables.h"
#include "utils/inval.h"
#include "utils/lsyscache.h"
#include "utils/snapmgr.h"
#include "utils/syscache.h"

#define BATCH_ROWS		1000

/* Building an index takes about this share, in percent, of the time for the table's rows. */
#define INDEX_WORK		40

struct CvgLoad
{
	CvgTarget	target;			/* without indexes, for the checks of apply */
	const CvgDescriptor *theirs;	/* the peer's definition of the table */
	int		   *local;			/* column there -> column here, or -1 */
	TupleDesc	desc;			/* a copy, which the slots need not pin */
	CvgChange	change;			/* the row that is being decoded */
	int			n;				/* slots that hold a row */
	TupleTableSlot *slots[BATCH_ROWS];	/* NULL until they are needed */
	CvgLoadedStates states;		/* if the table keeps row states outside */
};

/* ----------------------------------------------------------------
 *		Indexes and statistics
 * ----------------------------------------------------------------
 */

/* Return the OIDs of a relation's valid indexes, or of its invalid ones. */
static List *
indexes_of(Relation rel, bool valid)
{
	List	   *indexes = NIL;

	foreach_oid(index, RelationGetIndexList(rel))
	{
		if (get_index_isvalid(index) == valid)
			indexes = lappend_oid(indexes, index);
	}
	return indexes;
}

/* Clear pg_index.indisvalid for all indexes of a relation. */
static void
invalidate_indexes(Relation rel)
{
	Assert(CheckRelationLockedByMe(rel, RowExclusiveLock, true));
	foreach_oid(index, indexes_of(rel, true))
	{
		Relation	catalog = table_open(IndexRelationId, RowExclusiveLock);
		HeapTuple	tuple = SearchSysCacheCopy1(INDEXRELID, ObjectIdGetDatum(index));

		if (!HeapTupleIsValid(tuple))
			elog(ERROR, "cache lookup failed for index %u", index);
		((Form_pg_index) GETSTRUCT(tuple))->indisvalid = false;
		CatalogTupleUpdate(catalog, &tuple->t_self, tuple);
		table_close(catalog, RowExclusiveLock);
		CacheInvalidateRelcache(rel);
	}
	CommandCounterIncrement();
}

/*
 * Switch to the settings under which the table owner's code runs, but keep the current user.
 * REINDEX and ANALYZE become the owner themselves, after they have looked up the name.  Undo with
 * cvg_as_owner_end().
 */
static CvgAsOwner
take_owner_settings(Oid relid)
{
	Relation	rel = table_open(relid, AccessShareLock);
	CvgAsOwner	outer = cvg_as_owner_of(rel, CVG_SETTINGS_IF_CODE);

	table_close(rel, NoLock);
	SetUserIdAndSecContext(outer.user, outer.security);
	return outer;
}

/* Return the qualified name of a relation as a RangeVar. */
static RangeVar *
name_of(Oid relid)
{
	return makeRangeVar(get_namespace_name(get_rel_namespace(relid)), get_rel_name(relid), -1);
}

/* Build an index of a table with REINDEX, which checks its constraint and marks it valid. */
static void
build_index(Oid relid, Oid index)
{
	ReindexStmt *stmt = makeNode(ReindexStmt);
	CvgAsOwner	outer = take_owner_settings(relid);

	stmt->kind = REINDEX_OBJECT_INDEX;
	stmt->relation = name_of(index);
	cvg_lift_temp_file_limit(&outer.nest);
	ExecReindex(NULL, stmt, false);
	cvg_as_owner_end(&outer);
	CommandCounterIncrement();
}

/* Run ANALYZE on the table whose OID "arg" points to. */
static void
run_analyze(void *arg)
{
	Oid			relid = *(Oid *) arg;
	VacuumStmt *stmt = makeNode(VacuumStmt);
	CvgAsOwner	outer = take_owner_settings(relid);

	stmt->rels = list_make1(makeVacuumRelation(name_of(relid), InvalidOid, NIL));
	PushActiveSnapshot(GetTransactionSnapshot());
	ExecVacuum(NULL, stmt, false);
	PopActiveSnapshot();
	cvg_as_owner_end(&outer);
}

/*
 * Analyze a table, and only warn if that fails.  An expression of extended statistics can raise an
 * error, which is no reason to stop a join.
 */
static void
analyze(Oid relid)
{
	ErrorData  *error = cvg_attempt(run_analyze, &relid);

	cvg_rethrow_if_canceled(error);
	if (error != NULL)
		ereport(WARNING,
				(errmsg("could not analyze table %s: %s", cvg_qualified_name(relid),
						error->message)));
}

/*
 * Build the indexes of a table or partition again whose access method is not the server's own.
 * Such a method may take its structure from the rows that it is built with, as one does that
 * searches for nearest neighbors, and then gives poor answers if the table was empty.
 */
static void
rebuild_other_indexes(Oid relid)
{
	Relation	rel = table_open(relid, AccessShareLock);
	List	   *indexes = rel->rd_rel->relkind == RELKIND_RELATION ? indexes_of(rel, true) : NIL;

	table_close(rel, NoLock);
	foreach_oid(index, indexes)
	{
		if (GetSysCacheOid1(RELOID, Anum_pg_class_relam, ObjectIdGetDatum(index)) >=
			FirstNormalObjectId)
			build_index(relid, index);
	}
}

void
cvg_finish_filled_tables(void)
{
	List	   *loaded = NIL;

	foreach_ptr(CvgCopiedTable, table, cvg_copied_tables(false))
	{
		if (!table->spooled)
			loaded = lappend_oid(loaded, table->relid);
	}
	foreach_oid(relid, cvg_join_filled_tables())
	{
		foreach_oid(member, list_difference_oid(cvg_table_tree(relid, NoLock), loaded))
			rebuild_other_indexes(member);
		if (cvg_trusted_sql("SELECT FROM pg_statistic WHERE starelid = $1", "o", relid) == 0)
			analyze(relid);
	}
}

void
cvg_load_finish_step(CvgCopiedTable *table)
{
	Relation	rel = OidIsValid(table->relid) ? try_table_open(table->relid, ShareLock) : NULL;
	List	   *invalid = rel != NULL ? indexes_of(rel, false) : NIL;
	bool		analyzes = rel != NULL && !rel->rd_rel->relispartition && !table->spooled;

	Assert(table->stage == CVG_TABLE_INDEXES);
	if (rel != NULL)
		table_close(rel, NoLock);

	/* storing the row states that wait in the spool, if any, is a step by itself */
	if (rel != NULL && cvg_loaded_states_pack(table->relid))
		return;
	if (invalid != NIL)
		build_index(table->relid, linitial_oid(invalid));
	else
		table->stage = CVG_TABLE_DONE;

	/* partitions are analyzed with their table, at the end of the join */
	if (invalid == NIL && analyzes)
		analyze(table->relid);
	if (!table->spooled)
		table->work_done += (table->work - table->work_done) / Max(list_length(invalid), 1);
}

/* ----------------------------------------------------------------
 *		Which tables
 * ----------------------------------------------------------------
 */

/* Does a table have a row trigger, other than ours, that fires for replicated changes? */
static bool
fires_triggers(Relation rel)
{
	for (int i = 0; rel->trigdesc != NULL && i < rel->trigdesc->numtriggers; i++)
	{
		const Trigger *trigger = &rel->trigdesc->triggers[i];

		if ((trigger->tgenabled == TRIGGER_FIRES_ALWAYS ||
			 trigger->tgenabled == TRIGGER_FIRES_ON_REPLICA) &&
			TRIGGER_FOR_ROW(trigger->tgtype) &&
			get_func_namespace(trigger->tgfoid) != get_namespace_oid(CVG_SCHEMA, false))
			return true;
	}
	return false;
}

/*
 * Map each of the peer's columns to the index of ours, or to -1.  Returns NULL unless the peer's
 * table has our name, key and options, and all our columns with the same definitions.
 *
 * The peer may have added columns since the copy began.  Those commands run here later, and give
 * the loaded rows the same values as there.
 */
static int *
match_columns(const CvgDescriptor *ours, const CvgDescriptor *theirs)
{
	int		   *local = palloc(sizeof(int) * theirs->ncolumns);
	int			matched = 0;

	for (int i = 0; i < theirs->ncolumns; i++)
	{
		const CvgColumn *col = &theirs->columns[i];
		const CvgColumn *own;

		local[i] = cvg_descriptor_column_near(ours, col->name, i);
		own = local[i] >= 0 ? &ours->columns[local[i]] : NULL;
		matched += own != NULL && cvg_slice_eq(own->type_name, col->type_name) &&
			own->number == col->number && own->unit == col->unit && own->keypos == col->keypos &&
			own->flags == col->flags;
	}
	return matched == ours->ncolumns && ours->nkeys == theirs->nkeys &&
		ours->flags == theirs->flags && ours->number == theirs->number &&
		ours->on_delete == theirs->on_delete && ours->granularity == theirs->granularity &&
		cvg_slice_eq(ours->schema, theirs->schema) && cvg_slice_eq(ours->table, theirs->table) ?
		local : NULL;
}

/*
 * Return the result of match_columns() for a relation, or NULL if the relation is not replicated or
 * has triggers that must fire.
 */
static int *
match_table(Relation rel, const CvgDescriptor *theirs)
{
	CvgRel	   *info = cvg_rel(rel);

	return info != NULL && !fires_triggers(rel) ? match_columns(info->desc, theirs) : NULL;
}

void
cvg_load_choose_relation(CvgCopiedTable *table)
{
	const CvgDescriptor *theirs = cvg_descriptor_lookup(table->leaf.descriptor);
	Oid			relid = cvg_join_leaf_here(&table->leaf);
	Relation	rel = OidIsValid(relid) ? table_open(relid, ShareUpdateExclusiveLock) : NULL;

	if (rel == NULL)
		return;
	cvg_join_take_first_state(relid, table->leaf.first_state);
	if (theirs != NULL && match_table(rel, theirs) != NULL &&
		cvg_rel(rel)->desc->ncolumns == theirs->ncolumns && indexes_of(rel, false) == NIL)
	{
		table->relid = relid;
		table->spooled = false;
		table->work = table->leaf.bytes / 100 *
			(100 + INDEX_WORK * list_length(indexes_of(rel, true)));
	}
	table_close(rel, NoLock);
}

void
cvg_load_undo(CvgCopiedTable *table)
{
	Relation	rel = OidIsValid(table->relid) ?
		try_table_open(table->relid, AccessExclusiveLock) : NULL;
	List	   *invalid = rel != NULL ? indexes_of(rel, false) : NIL;

	Assert(IsTransactionState());
	table->stage = CVG_TABLE_ROWS;
	table->complete = false;
	table->position.row = table->rows = table->work_done = 0;
	if (rel == NULL)
		return;
	table_close(rel, NoLock);
	CVG_SUSPEND(CVG_JOIN_SETUP);
	{
		cvg_truncate(table->relid);
	}
	CVG_END_SCOPE();
	cvg_spool_delete_states(table->relid);
	cvg_join_take_first_state(table->relid, table->leaf.first_state);
	foreach_oid(index, invalid)
		build_index(table->relid, index);
}

/* ----------------------------------------------------------------
 *		Rows
 * ----------------------------------------------------------------
 */

CvgLoad *
cvg_load_begin(Oid relid, const CvgDescriptor *theirs)
{
	Relation	rel = try_table_open(relid, RowExclusiveLock);
	int		   *local = rel != NULL ? match_table(rel, theirs) : NULL;
	TupleConstr *constr;
	CvgLoad    *load;
	CvgAsOwner	outer;

	Assert(ActiveSnapshotSet());
	if (local == NULL)
		return NULL;			/* the caller aborts */
	invalidate_indexes(rel);
	constr = RelationGetDescr(rel)->constr;
	load = palloc0_object(CvgLoad);
	load->theirs = theirs;
	load->local = local;
	load->desc = CreateTupleDescCopyConstr(RelationGetDescr(rel));
	load->target = (CvgTarget) {
		.rel = rel,
		.info = cvg_rel(rel),
		.rri = makeNode(ResultRelInfo),
		.estate = cvg_create_estate(rel),
		.has_generated = constr != NULL && constr->has_generated_stored,
		.has_not_null = constr != NULL && constr->has_not_null,
	};
	load->states = (CvgLoadedStates) {load->target.info, load->target.estate->es_query_cxt};
	InitResultRelInfo(load->target.rri, rel, 1, NULL, 0);
	outer = cvg_as_owner_of(rel, CVG_SETTINGS_IF_CODE);
	cvg_rowcheck_init(&load->target);
	cvg_as_owner_end(&outer);
	return load;
}

void
cvg_load_end(CvgLoad *load)
{
	cvg_loaded_states_store(&load->states);
	FreeExecutorState(load->target.estate);
	table_close(load->target.rel, NoLock);
}

/* Return the slot for the next row of the batch, with all columns null. */
static TupleTableSlot *
next_slot(CvgLoad *load)
{
	Assert(load->n < BATCH_ROWS);
	if (load->slots[load->n] == NULL)
	{
		MemoryContext old = MemoryContextSwitchTo(load->target.estate->es_query_cxt);

		load->slots[load->n] = MakeSingleTupleTableSlot(load->desc, &TTSOpsHeapTuple);
		MemoryContextSwitchTo(old);
	}
	return ExecStoreAllNullTuple(load->slots[load->n]);
}

/*
 * Compute the generated columns of a row, and raise an error if the row violates a constraint of
 * the table or belongs to another partition.
 */
static void
check_row(CvgTarget *target, TupleTableSlot *slot)
{
	const char *constraint;

	ResetPerTupleExprContext(target->estate);
	cvg_row_generate(target, slot);
	constraint = cvg_row_failed_check(target, slot);
	if (constraint != NULL)
		ereport(ERROR,
				(errcode(ERRCODE_CHECK_VIOLATION),
				 errmsg("row violates constraint \"%s\"", constraint)));
	if (target->rel->rd_rel->relispartition &&
		!ExecPartitionCheck(target->rri, slot, target->estate, false))
		ereport(ERROR,
				(errcode(ERRCODE_CHECK_VIOLATION),
				 errmsg("row belongs to another partition on this node")));
}

/* Decode and check the next row of a message, and add it to the batch. */
static void
add_row(CvgLoad *load, CvgReader *r)
{
	CvgRel	   *info = load->target.info;
	CvgChange  *change = &load->change;
	TupleTableSlot *slot = next_slot(load);

	if (cvg_change_decode(r, &load->theirs, 1, change, NULL) != CVG_OK ||
		change->op != CVG_OP_INSERT)
		ereport(ERROR,
				(errcode(ERRCODE_PROTOCOL_VIOLATION),
				 errmsg("peer sent an invalid row")));
	if (!cvg_slice_eq(change->state, info->first_state) &&
		cvg_rowstate_last_dot(change->state).stamp > cvg_latest_stamp())
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("row received from peer has a timestamp in the future"),
				 errhint("Correct the system clocks.")));
	for (int i = 0; i < change->ncolumns; i++)
	{
		int			at = load->local[change->cols[i]];
		int			att = at >= 0 ? info->columns[at].attnum - 1 : 0;

		if (at >= 0)
			slot->tts_values[att] = cvg_codec_get(&info->columns[at].codec, change->values[i],
												  &slot->tts_isnull[att]);
	}

	/* the row state goes into a column of the table or, if there is none, is stored outside */
	if (info->state_attnum != 0)
		cvg_rel_set_state(info, slot, cvg_varlena_copy(change->state));
	check_row(&load->target, slot);
	if (info->state_attnum == 0 && !cvg_slice_eq(change->state, info->first_state))
		cvg_loaded_states_add(&load->states, slot, change->state);
	load->n++;
}

/* Insert the rows of the batch into the heap, and advance the table's sequences past their ids. */
static void
write_batch(CvgLoad *load)
{
	/* its ring of buffers serves all transactions of the process */
	static BulkInsertState bulk = NULL;
	CvgTarget  *target = &load->target;

	if (bulk == NULL)
	{
		MemoryContext old = MemoryContextSwitchTo(TopMemoryContext);

		bulk = GetBulkInsertState();
		MemoryContextSwitchTo(old);
	}

	for (int i = 0; i < load->n; i++)
		cvg_ids_row_arrived(target->rel, target->info->rootid, NULL, load->slots[i]);
	table_multi_insert(target->rel, load->slots, load->n, GetCurrentCommandId(true), 0, bulk);
	ReleaseBulkInsertStatePin(bulk);
	load->n = 0;
}

int64
cvg_load_rows(CvgLoad *load, CvgSlice changes)
{
	CvgReader	r = cvg_reader(changes);
	CvgAsOwner	outer = cvg_as_owner_of(load->target.rel, CVG_SETTINGS_IF_CODE);
	int			nest = cvg_rel_codec_enter(load->target.info);
	int64		rows;

	PushActiveSnapshot(GetTransactionSnapshot());

	/* the peer shows these rows, so skip constraints that are NOT VALID or run users' code */
	cvg_suspend_in_transaction(CVG_UNPROVEN_CONSTRAINTS, true);
	for (rows = 0; !cvg_reader_at_end(&r); rows++)
	{
		CHECK_FOR_INTERRUPTS();
		add_row(load, &r);
		if (load->n == BATCH_ROWS || cvg_reader_at_end(&r))
			write_batch(load);
	}
	cvg_suspend_in_transaction(CVG_UNPROVEN_CONSTRAINTS, false);
	PopActiveSnapshot();
	cvg_codec_leave(nest);
	cvg_as_owner_end(&outer);
	return rows;
}
