/*-------------------------------------------------------------------------
 *
 * rowstore.c
 *	  Open tables for applying, and find one row by its key.  rowwrite.c
 *	  writes it.
 *
 * Concurrency.  A find scans the key index with a dirty snapshot and waits
 * for whoever is writing the row, so it sees the latest committed version.
 * It takes no lock: update and delete go by the version found, and the table
 * AM says when that is not the latest any more (CVG_WRITE_RETRY: the caller
 * decides anew).  Only where row triggers of the user fire is the row locked
 * first, because they must see what will be written over.
 *
 * A dirty index scan can miss a row that moves to another index entry while
 * it runs.  It then has seen the entry of an older version, and a fresh MVCC
 * snapshot is asked; but a row may also be inserted just after, which only an
 * insert notices.
 *
 * Triggers.  Those of this extension are left out, as are all that do not
 * fire for replicated changes.
 *
 * Crash.  Nothing here outlives the transaction.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/table.h"
#include "access/xact.h"
#include "catalog/pg_trigger.h"
#include "executor/execPartition.h"
#include "node/backend/errors.h"
#include "node/backend/varlena.h"
#include "node/catalog/doubts.h"
#include "node/catalog/meta.h"
#include "node/catalog/replicated.h"
#include "partitioning/partdesc.h"
#include "replication/apply/apply.h"
#include "replication/apply/index_check.h"
#include "replication/apply/rowstore.h"
#include "replication/capture/capture.h"
#include "storage/lmgr.h"
#include "storage/rows/lookup.h"
#include "storage/state/rowhints.h"
#include "storage/table/relcache.h"
#include "utils/lsyscache.h"
#include "utils/snapmgr.h"

#define SEARCHES_PER_SCAN	1000

void		(*cvg_before_row_wait) (void) = NULL;

CvgStore   *cvg_open_stores = NULL;

/* ----------------------------------------------------------------
 *		Opening and closing
 * ----------------------------------------------------------------
 */

/*
 * In our copy of the triggers, disable those that do not fire here.  That includes our own triggers,
 * which are ENABLE ALWAYS.  For most tables the executor then has nothing to do.
 */
static void
filter_triggers(CvgTarget *target)
{
	TriggerDesc *desc = target->rri->ri_TrigDesc;
	bool		any = false;

	if (desc == NULL)
		return;
	for (int i = 0; i < desc->numtriggers; i++)
	{
		Trigger    *trigger = &desc->triggers[i];

		if ((trigger->tgenabled != TRIGGER_FIRES_ALWAYS &&
			 trigger->tgenabled != TRIGGER_FIRES_ON_REPLICA) ||
			!TRIGGER_FOR_ROW(trigger->tgtype) ||
			strcmp(trigger->tgname, CVG_TRIGGER_STAMP) == 0 || strcmp(trigger->tgname, CVG_TRIGGER_CAPTURE) == 0 ||
			(trigger->tgenabled == TRIGGER_FIRES_ALWAYS && get_func_namespace(trigger->tgfoid) == get_namespace_oid(CVG_SCHEMA, true) &&
			 strcmp(trigger->tgname, "invalidate") != 0 && strcmp(trigger->tgname, "!converge_shard_changes") != 0))
		{
			trigger->tgenabled = TRIGGER_DISABLED;
			continue;
		}
		any = true;
		/* the executor would put this, and what the function caches, into the current row's context */
		fmgr_info_cxt(trigger->tgfoid, &target->rri->ri_TrigFunctions[i],
					  target->estate->es_query_cxt);
		if (TRIGGER_FOR_AFTER(trigger->tgtype))
			target->fires_after = true;
		if (TRIGGER_FOR_BEFORE(trigger->tgtype))
			target->fires_before |= trigger->tgtype;
	}
	cvg_refuse_ahead(any, "a trigger would fire");
	if (!any)
		target->rri->ri_TrigDesc = NULL;
}

/* Prepare to look rows up by key. */
static void
open_key_index(CvgTarget *target)
{
	ResultRelInfo *rri = target->rri;
	Relation	index = NULL;

	for (int i = 0; i < rri->ri_NumIndices; i++)
	{
		if (RelationGetRelid(rri->ri_IndexRelationDescs[i]) == target->info->key_index)
			index = rri->ri_IndexRelationDescs[i];
		if (rri->ri_IndexRelationDescs[i]->rd_index->indisunique)
			target->has_unique = true;
	}
	if (index == NULL || !index->rd_index->indisvalid)
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("key index of replicated table \"%s\" is missing",
						RelationGetRelationName(target->rel)),
				 errhint("Call converge.unreplicate() and converge.replicate() on the table.")));

	target->nkeys = (target->info->desc->flags & CVG_DESC_KEYLESS) ? 1 : target->info->desc->nkeys;
	target->keys = palloc0(sizeof(ScanKeyData) * target->nkeys);
	cvg_key_scan_init(index, target->nkeys, target->keys);
	InitDirtySnapshot(target->dirty);
	target->scan = cvg_index_beginscan(target->rel, index, &target->dirty, NULL, target->nkeys, 0);
	target->scan_mcxt = target->store->mcxt;
	target->row_length = BLCKSZ;
}

/* What every target has, even "nowhere". */
static CvgTarget *
make_target(CvgStore *store, Relation rel)
{
	CvgTarget  *target = palloc0(sizeof(CvgTarget));

	target->store = store;
	target->rel = rel;
	target->estate = store->estate;
	target->rri = makeNode(ResultRelInfo);
	InitResultRelInfo(target->rri, rel, 1, NULL, 0);
	target->found = table_slot_create(rel, &store->estate->es_tupleTable);
	target->fresh = ExecInitExtraTupleSlot(store->estate, RelationGetDescr(rel), &TTSOpsVirtual);
	return target;
}

static CvgTarget *
open_target(CvgStore *store, Relation rel)
{
	CvgTarget  *target;
	TupleConstr *constr = RelationGetDescr(rel)->constr;

	if (rel->rd_rel->relkind != RELKIND_RELATION)
		ereport(ERROR,
				(errcode(ERRCODE_WRONG_OBJECT_TYPE),
				 errmsg("cannot apply changes to \"%s\" because it is not a table",
						RelationGetRelationName(rel))));
	target = make_target(store, rel);
	target->info = cvg_rel(rel);
	if (target->info == NULL)
		cvg_report_not_replicated(RelationGetRelationName(rel), NULL);
	target->has_generated = constr != NULL && constr->has_generated_stored;
	target->has_not_null = constr != NULL && constr->has_not_null;
	store->estate->es_opened_result_relations =
		lappend(store->estate->es_opened_result_relations, target->rri);
	filter_triggers(target);
	if (target->fires_before != 0)
		cvg_doubt(store->relid);	/* the trigger may change or skip rows */
	ExecOpenIndices(target->rri, true);
	target->other = table_slot_create(rel, &store->estate->es_tupleTable);
	open_key_index(target);
	cvg_rowcheck_init(target);
	store->targets = lappend(store->targets, target);
	return target;
}

/* Set up tuple routing for a partitioned table. */
static void
open_routing(CvgStore *store)
{
	store->mtstate = makeNode(ModifyTableState);
	store->mtstate->ps.state = store->estate;
	store->mtstate->operation = CMD_INSERT;
	store->mtstate->resultRelInfo = makeNode(ResultRelInfo);
	InitResultRelInfo(store->mtstate->resultRelInfo, store->rel, 1, NULL, 0);

	/* a partition that is being detached still takes changes (schema/ddl/unfinished_detach.c) */
	store->estate->es_partition_directory =
		CreatePartitionDirectory(store->estate->es_query_cxt, false);
	store->routing = ExecSetupPartitionTupleRouting(store->estate, store->rel);
	store->root_slot = ExecInitExtraTupleSlot(store->estate, RelationGetDescr(store->rel),
											  &TTSOpsVirtual);
}

/* Does a table have a strategy with a function other than ours? */
static bool
merges_by_users_function(const CvgRel *info)
{
	for (int i = 0; info->has_strategies && i < info->desc->ncolumns; i++)
	{
		const CvgStrategy *s = info->columns[i].strategy;

		if (s != NULL && s->function != NULL &&
			strncmp(s->function, CVG_SCHEMA ".", strlen(CVG_SCHEMA ".")) != 0)
			return true;
	}
	return false;
}

static CvgStore *
make_store(Oid relid)
{
	Relation	rel = try_table_open(relid, RowExclusiveLock);
	CvgRel	   *info = rel ? cvg_rel(rel) : NULL;
	MemoryContext mcxt;
	MemoryContext old;
	CvgStore   *store;
	CvgAsOwner	outer;

	if (info == NULL || info->rootid != relid)
		ereport(ERROR,
				(errcode(ERRCODE_UNDEFINED_TABLE),
				 errmsg("table with OID %u is no longer replicated", relid)));

	cvg_refuse_ahead(cvg_table_may_read_rows(relid) || merges_by_users_function(info),
					 "a user's function would run");
	outer = cvg_as_owner_of(rel, CVG_SETTINGS_IF_CODE);
	mcxt = AllocSetContextCreate(CurTransactionContext, "pg_converge open table",
								 ALLOCSET_DEFAULT_SIZES);
	old = MemoryContextSwitchTo(mcxt);
	store = palloc(sizeof(CvgStore));
	*store = (CvgStore) {.relid = relid,.rel = rel,.info = info,.mcxt = mcxt,.estate = cvg_create_estate(rel)};
	store->runs_code = cvg_table_runs_code(relid);
	if (info->partitioned)
		open_routing(store);
	else
		store->plain = open_target(store, rel);
	MemoryContextSwitchTo(old);
	cvg_as_owner_end(&outer);
	store->next = cvg_open_stores;
	cvg_open_stores = store;
	return store;
}

CvgStore *
cvg_store_open(Oid relid)
{
	for (CvgStore *store = cvg_open_stores; store != NULL; store = store->next)
	{
		if (store->relid == relid)
			return store;
	}
	return make_store(relid);
}

/* Undo open_routing() and cvg_create_estate(). */
static void
close_executor(CvgStore *store)
{
	if (store->routing != NULL)
		ExecCleanupTupleRouting(store->mtstate, store->routing);
	ExecResetTupleTable(store->estate->es_tupleTable, false);
	FreeExecutorState(store->estate);
}

void
cvg_stores_close(void)
{
	while (cvg_open_stores != NULL)
	{
		CvgStore   *store = cvg_open_stores;

		cvg_open_stores = store->next;
		foreach_ptr(CvgTarget, target, store->targets)
		{
			index_endscan(target->scan);
			ExecCloseIndices(target->rri);
			if (target->rel != store->rel)
				table_close(target->rel, NoLock);
		}
		close_executor(store);
		table_close(store->rel, NoLock);
		MemoryContextDelete(store->mcxt);
	}
}

/* ----------------------------------------------------------------
 *		Partitions
 * ----------------------------------------------------------------
 */

static CvgTarget *
leaf_target(CvgStore *store, Oid relid)
{
	MemoryContext old;
	Relation	leaf;

	if (store->last_target != NULL && RelationGetRelid(store->last_target->rel) == relid)
		return store->last_target;
	foreach_ptr(CvgTarget, target, store->targets)
	{
		if (RelationGetRelid(target->rel) == relid)
			return store->last_target = target;
	}
	leaf = table_open(relid, RowExclusiveLock);
	if (cvg_rel(leaf) == NULL || cvg_rel(leaf)->rootid != store->relid)
		ereport(ERROR,
				(errcode(ERRCODE_T_R_SERIALIZATION_FAILURE),
				 errmsg("partition \"%s\" was detached concurrently",
						RelationGetRelationName(leaf))));
	old = MemoryContextSwitchTo(store->mcxt);
	store->last_target = open_target(store, leaf);
	MemoryContextSwitchTo(old);
	return store->last_target;
}

CvgTarget *
cvg_store_nowhere(CvgStore *store, const char *why)
{
	if (store->nowhere == NULL)
	{
		MemoryContext old = MemoryContextSwitchTo(store->mcxt);

		store->nowhere = make_target(store, store->rel);
		store->nowhere->info = store->info;
		store->nowhere->rri->ri_TrigDesc = NULL;
		store->nowhere->has_checks = true;
		MemoryContextSwitchTo(old);
	}
	store->nowhere->no_partition = why;
	return store->nowhere;
}

static Oid
find_partition(CvgStore *store, TupleTableSlot *slot)
{
	ResultRelInfo *leaf = ExecFindPartition(store->mtstate, store->mtstate->resultRelInfo, store->routing, slot, store->estate);

	return RelationGetRelid(leaf->ri_RelationDesc);
}

/* An attempt to find the partition of root_slot. */
typedef struct Search
{
	CvgStore   *store;
	Oid			leaf;
} Search;

/* Whatever routing opens belongs to the subtransaction, so the store's own routing must not be used. */
static void
search_partition(void *arg)
{
	Search	   *search = arg;
	CvgStore	once = {.rel = search->store->rel,.estate = cvg_create_estate(search->store->rel)};

	open_routing(&once);
	search->leaf = find_partition(&once, search->store->root_slot);
	close_executor(&once);
}

CvgTarget *
cvg_store_route(CvgStore *store, const Datum *keys, const CvgColumnValue *row)
{
	const CvgDescriptor *desc = store->info->desc;
	Search		search = {store, InvalidOid};
	const ErrorData *error;

	if (store->plain != NULL)
		return store->plain;
	ResetPerTupleExprContext(store->estate);
	ExecStoreAllNullTuple(store->root_slot);
	for (int i = 0; i < (row != NULL ? desc->ncolumns : desc->nkeys); i++)
	{
		int			att = store->info->columns[row != NULL ? i : desc->keycols[i]].attnum - 1;

		store->root_slot->tts_values[att] = row != NULL ? row[i].value : keys[i];
		store->root_slot->tts_isnull[att] = row != NULL && (!row[i].set || row[i].isnull);
	}
	if (!cvg_invalid_allowed)
	{
		MemoryContext old = MemoryContextSwitchTo(GetPerTupleMemoryContext(store->estate));

		search.leaf = find_partition(store, store->root_slot);
		MemoryContextSwitchTo(old);
	}
	else if ((error = cvg_invalid_attempt(search_partition, &search)) != NULL)
		return cvg_store_nowhere(store, error->detail != NULL ? error->detail : error->message);
	return leaf_target(store, search.leaf);
}

/* ----------------------------------------------------------------
 *		Finding
 * ----------------------------------------------------------------
 */

/* Look for the row in the chain that begins at "place".  A row that somebody is writing does not count. */
static bool
find_at(CvgTarget *target, const CvgKey *key, ItemPointerData place)
{
	BufferHeapTupleTableSlot *slot = (BufferHeapTupleTableSlot *) target->found;
	Buffer		buffer;

	ExecClearTuple(target->found);
	buffer = cvg_hint_follow(target->rel, place, &target->dirty, 2 * MAXALIGN(target->row_length),
							 &slot->base.tupdata);
	if (!BufferIsValid(buffer))
		return false;
	ExecStorePinnedBufferHeapTuple(&slot->base.tupdata, target->found, buffer);
	target->place = place;
	target->row_length = cvg_fetched_length(target->found);
	return !TransactionIdIsValid(target->dirty.xmin) && !TransactionIdIsValid(target->dirty.xmax) &&
		cvg_row_has_key(target->info, target->found, key);
}

/* Look where the row was last found. */
static bool
find_by_hints(CvgTarget *target, const CvgKey *key, int64 hash)
{
	ItemPointerData places[CVG_MAX_HINTS];
	int			n = cvg_hints_find(CVG_HINTED_ROW, target->info->relid, hash, places);

	for (int i = 0; i < n; i++)
	{
		if (find_at(target, key, places[i]))
			return true;
	}
	return false;
}

/* One scan; *seen says whether the index had any entry for the key. */
static bool
scan_for_row(CvgTarget *target, IndexScanDesc scan, bool *seen)
{
	*seen = false;
	index_rescan(scan, target->keys, target->nkeys, NULL, 0);
	for (;;)
	{
		if (!scan->xs_heap_continue)
		{
			if (index_getnext_tid(scan, ForwardScanDirection) == NULL)
				return false;
			*seen = true;
			target->place = scan->xs_heaptid;
			cvg_prune_if_full(scan, target->row_length);
		}
		if (index_fetch_heap(scan, target->found))
		{
			target->row_length = cvg_fetched_length(target->found);
			return true;
		}
	}
}

/* The row as a fresh MVCC snapshot has it; see the file header. */
static bool
find_with_mvcc(CvgTarget *target)
{
	Snapshot	snapshot = RegisterSnapshot(GetLatestSnapshot());
	IndexScanDesc scan;
	bool		seen;
	bool		found;

	snapshot->curcid = InvalidCommandId;	/* all of our own commands */
	scan = cvg_index_beginscan(target->rel, target->scan->indexRelation, snapshot, NULL,
							   target->nkeys, 0);
	found = scan_for_row(target, scan, &seen);
	index_endscan(scan);
	UnregisterSnapshot(snapshot);
	return found;
}

/*
 * Wait until whoever is writing the row has ended, in the queue of those who
 * want it.  Without a place in it, users who write one row all the time would
 * overtake us again and again.  What is locked is the row's last version, if
 * there is one; the caller looks for the row again.
 */
static void
queue_for_row(CvgTarget *target)
{
	ItemPointerData tid = target->found->tts_tid;
	TM_FailureData tmfd;

	ExecClearTuple(target->found);
	(void) table_tuple_lock(target->rel, &tid, SnapshotAny, target->other,
							GetCurrentCommandId(true), LockTupleNoKeyExclusive,
							LockWaitBlock, TUPLE_LOCK_FLAG_FIND_LAST_VERSION, &tmfd);
	ExecClearTuple(target->other);
}

/* Comparisons of composite values and arrays leave a cache in the scan's memory for each search. */
static void
renew_scan(CvgTarget *target)
{
	Relation	index = target->scan->indexRelation;
	MemoryContext old;

	index_endscan(target->scan);
	if (target->scan_mcxt == target->store->mcxt)
		target->scan_mcxt = AllocSetContextCreate(target->store->mcxt, "pg_converge search", ALLOCSET_DEFAULT_SIZES);
	MemoryContextReset(target->scan_mcxt);
	old = MemoryContextSwitchTo(target->scan_mcxt);
	target->scan = cvg_index_beginscan(target->rel, index, &target->dirty, NULL, target->nkeys, 0);
	for (int i = 0; i < target->nkeys; i++)
		fmgr_info(target->keys[i].sk_func.fn_oid, &target->keys[i].sk_func);	/* it says where caches go */
	target->searches = 0;
	MemoryContextSwitchTo(old);
}

/* Find the row by the arguments of the scan keys. */
static bool
find_row(CvgTarget *target)
{
	const SnapshotData *dirty = &target->dirty;

	target->looked_up = false;
	if (++target->searches > SEARCHES_PER_SCAN)
		renew_scan(target);
	for (;;)
	{
		/* the scan lives on, and index access methods allocate parts of it as they need them */
		MemoryContext old = MemoryContextSwitchTo(target->scan_mcxt);
		bool		seen;
		bool		found = scan_for_row(target, target->scan, &seen);

		MemoryContextSwitchTo(old);
		if (!found)
		{
			ExecClearTuple(target->found);
			return seen && find_with_mvcc(target);
		}
		if (!TransactionIdIsValid(dirty->xmin) && !TransactionIdIsValid(dirty->xmax))
			return true;
		if (cvg_before_row_wait != NULL)
			cvg_before_row_wait();
		if (dirty->speculativeToken != 0)
			SpeculativeInsertionWait(dirty->xmin, dirty->speculativeToken);
		else if (TransactionIdIsValid(dirty->xmin))
			XactLockTableWait(dirty->xmin, target->rel, &target->found->tts_tid, XLTW_Lock);
		else
			queue_for_row(target);
	}
}

/* Find the row by hints, or else by the index. */
static bool
find_by_key(CvgTarget *target, const CvgKey *key)
{
	int64		hash = cvg_key_hash(target->info, key);

	for (int i = 0; i < target->nkeys; i++)
		target->keys[i].sk_argument = key->values[i];
	if (find_by_hints(target, key, hash))
		return true;
	if (!find_row(target))
		return false;
	if (!cvg_row_has_key(target->info, target->found, key))
		cvg_report_damaged_index(target->scan->indexRelation);
	cvg_hint_note(CVG_HINTED_ROW, target->info->relid, hash, &target->place);
	return true;
}

/*
 * A statement that scans a table writes its rows in the order of their places, and here they mostly
 * have the same order.  While that holds, the next place is tried first, which is as safe as a hint.
 */
bool
cvg_row_find(CvgTarget *target, const CvgKey *key)
{
	ItemPointerData next = target->place;

	if (target->no_partition != NULL)
		return false;
	next.ip_posid++;
	target->looked_up = false;
	if (!(target->in_order && find_at(target, key, next)) && !find_by_key(target, key))
		return target->in_order = false;
	target->in_order = ItemPointerEquals(&target->place, &next);
	return true;
}

CvgTarget *
cvg_row_find_birth(CvgStore *store, CvgSlice birth)
{
	CvgKey		key = {.bytes = birth};
	Datum		value = cvg_varlena_copy(birth);
	List	   *tree = store->plain != NULL ? NIL : cvg_table_tree(store->relid, RowExclusiveLock);

	/* it may be in any partition, and one may have been attached since the last row */
	if (!equal(tree, store->opened))
	{
		MemoryContext old = MemoryContextSwitchTo(store->mcxt);

		foreach_oid(relid, tree)
		{
			if (get_rel_relkind(relid) != RELKIND_PARTITIONED_TABLE)
				(void) leaf_target(store, relid);
		}
		store->opened = list_copy(tree);
		MemoryContextSwitchTo(old);
	}
	foreach_ptr(CvgTarget, target, store->targets)
	{
		target->keys[0].sk_argument = value;
		if (!find_row(target))
			continue;
		if (!cvg_row_has_key(target->info, target->found, &key))
			cvg_report_damaged_index(target->scan->indexRelation);
		return target;
	}
	return NULL;
}
