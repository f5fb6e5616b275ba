/*-------------------------------------------------------------------------
 *
 * compat.h
 *	  What differs between the server versions we support.  Included first,
 *	  instead of postgres.h, by every file outside core.
 *
 * Each shim names the version that changed and goes away with the last
 * version that needs it.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_COMPAT_H
#define CVG_COMPAT_H

/*
 * We build with hidden visibility.  15 defines this empty unless somebody
 * else was first, and 16 keeps what it finds, so it comes before postgres.h.
 */
#ifndef PGDLLEXPORT
#define PGDLLEXPORT __attribute__((visibility("default")))
#endif

#include "postgres.h"

#if PG_VERSION_NUM < 150000
#error "pg_converge requires PostgreSQL 15 or later"
#elif PG_VERSION_NUM >= 200000
#error "pg_converge does not support PostgreSQL versions after 19"
#endif

#include "access/amapi.h"
#include "access/genam.h"
#include "access/heapam.h"
#include "access/tableam.h"
#include "access/tupdesc.h"
#include "catalog/dependency.h"
#include "catalog/index.h"
#include "catalog/namespace.h"
#include "catalog/pg_attribute.h"
#include "catalog/pg_class.h"
#include "catalog/pg_database.h"
#include "catalog/pg_namespace.h"
#include "catalog/pg_proc.h"
#include "commands/trigger.h"
#include "executor/executor.h"
#include "fmgr.h"
#include "miscadmin.h"
#include "nodes/nodeFuncs.h"
#include "nodes/parsenodes.h"
#include "nodes/pg_list.h"
#include "nodes/readfuncs.h"
#include "parser/parse_relation.h"
#include "replication/message.h"
#include "replication/origin.h"
#include "rewrite/rewriteHandler.h"
#include "storage/bufmgr.h"
#include "storage/latch.h"
#include "storage/proc.h"
#include "storage/procsignal.h"
#include "storage/standby.h"
#include "utils/acl.h"
#include "utils/backend_status.h"
#include "utils/guc.h"
#include "utils/guc_tables.h"
#include "utils/jsonb.h"
#include "utils/memutils.h"
#include "utils/regproc.h"
#include "utils/rel.h"
#include "utils/relcache.h"

/* ---- Renamed in 16, or given another argument ---- */
#if PG_VERSION_NUM >= 160000
#include "nodes/miscnodes.h"	/* errsave() */
#include "varatt.h"				/* was in postgres.h */
#define cvg_database_ownercheck(oid, role)	object_ownercheck(DatabaseRelationId, oid, role)
#define cvg_namespace_ownercheck(oid, role) object_ownercheck(NamespaceRelationId, oid, role)
#define cvg_class_ownercheck(oid, role)		object_ownercheck(RelationRelationId, oid, role)
#define cvg_function_aclcheck(oid, role)	object_aclcheck(ProcedureRelationId, oid, role, ACL_EXECUTE)
#define cvg_create_aclcheck(catalog, oid, role) object_aclcheck(catalog, oid, role, ACL_CREATE)
#define cvg_member_can_set_role(who, role)	member_can_set_role(who, role)
#define cvg_name_list(name)					stringToQualifiedNameList(name, NULL)
#define cvg_replorigin_setup(id)			replorigin_session_setup(id, 0)
#define cvg_set_new_file(rel)				RelationSetNewRelfilenumber(rel, (rel)->rd_rel->relpersistence)
#define cvg_guc_malloc(size)				guc_malloc(LOG, size)
#define CVG_COPY_DEFAULTS_BY_COLUMN			true	/* the index of CopyFromState.defexprs */
#define CVG_FILE_LOCATOR(rel)				((rel)->rd_locator)
#define CVG_FILE_NUMBER(rel)				((rel)->rd_locator.relNumber)
#define CVG_NEW_FILE_SUBID(rel)				((rel)->rd_newRelfilelocatorSubid)
#define cvg_index_summarizes(index)			((index)->rd_indam->amsummarizing)	/* wants entries for HOT updates */
#else
#define errsave(context, ...) \
	do { \
		(void) (context); \
		ereport(ERROR, __VA_ARGS__); \
	} while (0)
#define cvg_database_ownercheck(oid, role)	pg_database_ownercheck(oid, role)
#define cvg_namespace_ownercheck(oid, role) pg_namespace_ownercheck(oid, role)
#define cvg_class_ownercheck(oid, role)		pg_class_ownercheck(oid, role)
#define cvg_function_aclcheck(oid, role)	pg_proc_aclcheck(oid, role, ACL_EXECUTE)
#define cvg_create_aclcheck(catalog, oid, role) \
	((catalog) == DatabaseRelationId ? pg_database_aclcheck : pg_namespace_aclcheck) (oid, role, ACL_CREATE)
#define cvg_member_can_set_role(who, role)	is_member_of_role(who, role)
#define cvg_name_list(name)					stringToQualifiedNameList(name)
#define cvg_replorigin_setup(id)			replorigin_session_setup(id)
#define cvg_set_new_file(rel)				RelationSetNewRelfilenode(rel, (rel)->rd_rel->relpersistence)
#define cvg_guc_malloc(size)				malloc(size)
#define CVG_COPY_DEFAULTS_BY_COLUMN			false
#define CVG_FILE_LOCATOR(rel)				((rel)->rd_node)
#define CVG_FILE_NUMBER(rel)				((rel)->rd_node.relNode)
#define CVG_NEW_FILE_SUBID(rel)				((rel)->rd_newRelfilenodeSubid)
#define cvg_index_summarizes(index)			((void) (index), false)
#endif

/* 16: find_option() is exported. */
static inline struct config_generic *
cvg_find_option(const char *name)
{
#if PG_VERSION_NUM >= 160000
	return find_option(name, false, false, ERROR);
#else
	for (int i = 0; i < GetNumConfigOptions(); i++)
	{
		if (pg_strcasecmp(get_guc_variables()[i]->name, name) == 0)
			return get_guc_variables()[i];
	}
	elog(ERROR, "unrecognized configuration parameter \"%s\"", name);
#endif
}

/* 16: get_guc_variables() also counts the settings. */
static inline struct config_generic **
cvg_all_options(int *n)
{
#if PG_VERSION_NUM >= 160000
	return get_guc_variables(n);
#else
	*n = GetNumConfigOptions();
	return get_guc_variables();
#endif
}

/*
 * The role whose privileges count for a range table entry of a plan, or for a foreign scan of it;
 * InvalidOid for the current user.  16: that is kept apart from the range table.
 */
#if PG_VERSION_NUM >= 160000
#define cvg_entry_user(stmt, rte) \
	((rte)->perminfoindex == 0 ? InvalidOid : \
	 getRTEPermissionInfo((stmt)->permInfos, rte)->checkAsUser)
#define cvg_scan_user(scan, rte)			((scan)->checkAsUser)
#else
#define cvg_entry_user(stmt, rte)			((rte)->checkAsUser)
#define cvg_scan_user(scan, rte)			((rte)->checkAsUser)
#endif

/* 16: parallel apply workers.  The leader of this process if it is one, or else InvalidPid. */
#if PG_VERSION_NUM >= 160000
#include "replication/logicallauncher.h"
#define cvg_apply_leader_pid()				GetLeaderApplyWorkerPid(MyProcPid)
#else
#define cvg_apply_leader_pid()				InvalidPid
#endif

/* 16: the callbacks of tree walkers have parameters.  15 declares "()", which is none in C23. */
#if PG_VERSION_NUM < 160000
#define CVG_WALKER(f)						((bool (*) (void)) (pg_funcptr_t) (f))
#define CVG_MUTATOR(f)						((Node *(*) (void)) (pg_funcptr_t) (f))
#define expression_tree_walker(n, f, c)		expression_tree_walker(n, CVG_WALKER(f), c)
#define expression_tree_mutator(n, f, c)	expression_tree_mutator(n, CVG_MUTATOR(f), c)
#define query_tree_walker(q, f, c, flags)	query_tree_walker(q, CVG_WALKER(f), c, flags)
#define query_tree_mutator(q, f, c, flags)	query_tree_mutator(q, CVG_MUTATOR(f), c, flags)
#define raw_expression_tree_walker(n, f, c) raw_expression_tree_walker(n, CVG_WALKER(f), c)
#define planstate_tree_walker(s, f, c)		planstate_tree_walker(s, CVG_WALKER(f), c)
#endif

/* 18: a NOT NULL constraint can be NOT VALID. */
#if PG_VERSION_NUM >= 180000
#define cvg_not_null_is_valid(desc, i)		(TupleDescCompactAttr(desc, i)->attnullability != ATTNULLABLE_INVALID)
#else
#define cvg_not_null_is_valid(desc, i)		true
#endif

/*
 * ---- In 17 ----
 *
 * CVG_MY_SLOT() is in 0 .. MaxBackends-1, and small while there are few sessions: workers come first.
 * cvg_log_message() returns where the message ends in the WAL.
 */
#if PG_VERSION_NUM >= 170000
#include "storage/procnumber.h"
#define CVG_NAMED_WAIT_EVENTS
#define CVG_MY_SLOT()						((MyProcNumber + MaxBackends - MaxConnections) % MaxBackends)
#define cvg_create_wait_event_set(n)		CreateWaitEventSet(NULL, n)
#define cvg_identity_sequence(rel, attnum)	getIdentitySequence(rel, attnum, false)
#define cvg_log_message(prefix, text, len)	LogLogicalMessage(prefix, text, len, false, false)
#define cvg_index_insert_cleanup(rel, info) index_insert_cleanup(rel, info)
#define cvg_lock_is_mine(tag, mode)			LockHeldByMe(tag, mode, false)
#define CVG_LOCKER_LXID(instance)			((instance)->vxid.localTransactionId)
#define CVG_MY_LXID()						(MyProc->vxid.lxid)
#else
#include "storage/backendid.h"
#define CVG_MY_SLOT()						(MyBackendId - 1)
#define cvg_create_wait_event_set(n)		CreateWaitEventSet(TopMemoryContext, n)
#define cvg_identity_sequence(rel, attnum)	getIdentitySequence(RelationGetRelid(rel), attnum, false)
#define cvg_log_message(prefix, text, len)	LogLogicalMessage(prefix, text, len, false)
#define cvg_index_insert_cleanup(rel, info) ((void) (rel), (void) (info))
#define cvg_lock_is_mine(tag, mode)			LockHeldByMe(tag, mode)
#define CVG_LOCKER_LXID(instance)			((instance)->lxid)
#define CVG_MY_LXID()						(MyProc->lxid)
#endif

/*
 * ---- In 18 ----
 *
 * ExecutorRun() is no longer told whether it is called only once.  cvg_update_colnos_lists() leaves out the
 * tables that were pruned.  A constraint WITHOUT OVERLAPS refuses empty ranges.
 */
#if PG_VERSION_NUM >= 180000
#define CVG_RUN_ONCE_PARAM
#define CVG_RUN_ONCE_ARG(once)
#define cvg_portal_run(portal, dest)		PortalRun(portal, FETCH_ALL, true, dest, dest, NULL)
#define cvg_update_colnos_lists(mtstate)	((mtstate)->mt_updateColnosLists)
#define cvg_index_without_overlaps(info)	((info)->ii_WithoutOverlaps)
#define cvg_lock_again(tag, mode, local)	LockAcquireExtended(tag, mode, false, true, true, local, false)
#define CVG_IS_CLIENT(proc)					((proc)->isRegularBackend)
#else
#define CVG_RUN_ONCE_PARAM					, bool once
#define CVG_RUN_ONCE_ARG(once)				, once
#define cvg_portal_run(portal, dest)		PortalRun(portal, FETCH_ALL, true, true, dest, dest, NULL)
#define cvg_update_colnos_lists(mtstate)	(((ModifyTable *) (mtstate)->ps.plan)->updateColnosLists)
#define cvg_index_without_overlaps(info)	((void) (info), false)
#define cvg_lock_again(tag, mode, local)	LockAcquireExtended(tag, mode, false, true, true, local)
#define CVG_IS_CLIENT(proc)					(!(proc)->isBackgroundWorker)
#define pg_noreturn							pg_attribute_noreturn()
#endif

/*
 * ---- In 19 ----
 *
 * The planner is told of EXPLAIN, and hooks must not change what a query's id is made of.
 * cvg_table_beginscan() scans all rows.  cvg_heap_delete() waits for other writers, and
 * cvg_heap_try_delete() does not.  The timer of a whole query has another name, and so has the
 * planner's hook for a relation.
 */
#if PG_VERSION_NUM >= 190000
#include "commands/sequence_xlog.h"	/* was in commands/sequence.h */
#define CVG_PLANNER_PARAM					, struct ExplainState *es
#define CVG_PLANNER_ARG						, es
#define CVG_JUMBLE							const JumbleState
#define CVG_RELATION_INFO_PARAMS			RelOptInfo *rel, RangeTblEntry *rte
#define CVG_RELATION_INFO_ARGS				rel, rte
#define get_relation_info_hook				build_simple_rel_hook
#define get_relation_info_hook_type			build_simple_rel_hook_type
#define cvg_query_timer(query)				((query)->query_instr)
#define cvg_table_beginscan(rel, snapshot)	table_beginscan(rel, snapshot, 0, NULL, SO_NONE)
#define cvg_heap_delete(rel, tid, cid, out) heap_delete(rel, tid, cid, 0, InvalidSnapshot, true, out)
#define cvg_heap_try_delete(rel, tid, cid, out) heap_delete(rel, tid, cid, 0, InvalidSnapshot, false, out)
#else
#define CVG_PLANNER_PARAM
#define CVG_PLANNER_ARG
#define CVG_JUMBLE							JumbleState
#define CVG_RELATION_INFO_PARAMS			Oid relid, bool inherits, RelOptInfo *rel
#define CVG_RELATION_INFO_ARGS				relid, inherits, rel
#define cvg_query_timer(query)				((query)->totaltime)
#define cvg_table_beginscan(rel, snapshot)	table_beginscan(rel, snapshot, 0, NULL)
#define cvg_heap_delete(rel, tid, cid, out) heap_delete(rel, tid, cid, InvalidSnapshot, true, out, false)
#define cvg_heap_try_delete(rel, tid, cid, out) heap_delete(rel, tid, cid, InvalidSnapshot, false, out, false)
#define ReplOriginId						RepOriginId
#define InvalidReplOriginId					InvalidRepOriginId
#endif

/* ---- Changes that take more than another name ---- */

/* 18: generated columns that are not stored.  Null in every tuple. */
#ifndef ATTRIBUTE_GENERATED_VIRTUAL
#define ATTRIBUTE_GENERATED_VIRTUAL	'v'
#endif

/* The status of backend i, counting from 1.  16: the function was renamed. */
static inline PgBackendStatus *
cvg_backend_status(int i)
{
#if PG_VERSION_NUM >= 160000
	LocalPgBackendStatus *entry = pgstat_get_local_beentry_by_index(i);
#else
	LocalPgBackendStatus *entry = pgstat_fetch_stat_local_beentry(i);
#endif

	return entry != NULL ? &entry->backendStatus : NULL;
}

/* 18: an index scan can count the pages that it reads.  19: it takes flags. */
#if PG_VERSION_NUM < 180000
struct IndexScanInstrumentation;
#endif
static inline IndexScanDesc
cvg_index_beginscan(Relation heap, Relation index, Snapshot snapshot,
					struct IndexScanInstrumentation *instrument,
					int nkeys, int norderbys)
{
#if PG_VERSION_NUM >= 190000
	return index_beginscan(heap, index, snapshot, instrument, nkeys, norderbys, SO_NONE);
#elif PG_VERSION_NUM >= 180000
	return index_beginscan(heap, index, snapshot, instrument, nkeys, norderbys);
#else
	return index_beginscan(heap, index, snapshot, nkeys, norderbys);
#endif
}

/*
 * Prune a page that has less than the given room.  19: only the server can; false says that it should.
 */
static inline bool
cvg_prune_page(Relation rel, Buffer buffer, Size room)
{
	if (PageGetHeapFreeSpace(BufferGetPage(buffer)) >= room)
		return true;
#if PG_VERSION_NUM < 190000
	heap_page_prune_opt(rel, buffer);
	return true;
#else
	return false;
#endif
}

/*
 * Move an index scan to the page of the row it found, and prune that page if it has less than the given
 * room (storage/state/rowhints.h).  19: the scan keeps its page elsewhere, and nothing is done.
 */
static inline void
cvg_index_prune(IndexScanDesc scan, Size room)
{
#if PG_VERSION_NUM < 190000
	IndexFetchHeapData *fetch = (IndexFetchHeapData *) scan->xs_heapfetch;

	if (scan->heapRelation->rd_tableam != GetHeapamTableAmRoutine())
		return;
	fetch->xs_cbuf = ReleaseAndReadBuffer(fetch->xs_cbuf, scan->heapRelation,
										  ItemPointerGetBlockNumber(&scan->xs_heaptid));
	(void) cvg_prune_page(scan->heapRelation, fetch->xs_cbuf, room);
#endif
}

/* 19: a delete takes options, "moves to another partition" among them.  Waits for other writers. */
static inline TM_Result
cvg_table_tuple_delete(Relation rel, ItemPointer tid, CommandId cid, Snapshot snapshot)
{
	TM_FailureData failure;

#if PG_VERSION_NUM >= 190000
	return table_tuple_delete(rel, tid, cid, 0, snapshot, InvalidSnapshot, true, &failure);
#else
	return table_tuple_delete(rel, tid, cid, snapshot, InvalidSnapshot, true, &failure, false);
#endif
}

/*
 * 16: permissions, and with them the set of updated columns, are kept apart
 * from the range table.  18: which of its members no pruning removed.  An executor
 * state with a range table of one relation, which is number 1; the columns updated in
 * it; and the check of a statement's right to insert into some columns.
 */
static inline EState *
cvg_create_estate(Relation rel)
{
	EState	   *estate = CreateExecutorState();
	RangeTblEntry *rte = makeNode(RangeTblEntry);
#if PG_VERSION_NUM >= 160000
	List	   *permissions = NIL;
#endif

	rte->rtekind = RTE_RELATION;
	rte->relid = RelationGetRelid(rel);
	rte->relkind = rel->rd_rel->relkind;
	rte->rellockmode = AccessShareLock;
#if PG_VERSION_NUM >= 160000
	(void) addRTEPermissionInfo(&permissions, rte);
#endif
#if PG_VERSION_NUM >= 180000
	ExecInitRangeTable(estate, list_make1(rte), permissions, bms_make_singleton(1));
#elif PG_VERSION_NUM >= 160000
	ExecInitRangeTable(estate, list_make1(rte), permissions);
#else
	ExecInitRangeTable(estate, list_make1(rte));
#endif
	return estate;
}
static inline void
cvg_set_updated_cols(EState *estate, Bitmapset *columns)
{
	RangeTblEntry *rte = exec_rt_fetch(1, estate);

#if PG_VERSION_NUM >= 160000
	getRTEPermissionInfo(estate->es_rteperminfos, rte)->updatedCols = columns;
#else
	rte->updatedCols = columns;
#endif
}

/*
 * Fire the BEFORE ROW triggers for an update of a locked row, or for its delete if slot is NULL; false if
 * one suppresses it.  16: more arguments for rechecks and for the result of locking.  18: one for MERGE.
 */
static inline bool
cvg_fire_before_row(EState *estate, ResultRelInfo *rri, ItemPointer tid, TupleTableSlot *slot)
{
	EPQState	epq;
	bool		go_on;

#if PG_VERSION_NUM >= 160000
	EvalPlanQualInit(&epq, estate, NULL, NIL, -1, NIL);
#else
	EvalPlanQualInit(&epq, estate, NULL, NIL, -1);
#endif
#if PG_VERSION_NUM >= 180000
	go_on = slot != NULL ? ExecBRUpdateTriggers(estate, &epq, rri, tid, NULL, slot, NULL, NULL, false) :
		ExecBRDeleteTriggers(estate, &epq, rri, tid, NULL, NULL, NULL, NULL, false);
#elif PG_VERSION_NUM >= 160000
	go_on = slot != NULL ? ExecBRUpdateTriggers(estate, &epq, rri, tid, NULL, slot, NULL, NULL) :
		ExecBRDeleteTriggers(estate, &epq, rri, tid, NULL, NULL, NULL, NULL);
#else
	go_on = slot != NULL ? ExecBRUpdateTriggers(estate, &epq, rri, tid, NULL, slot, NULL) :
		ExecBRDeleteTriggers(estate, &epq, rri, tid, NULL, NULL);
#endif
	EvalPlanQualEnd(&epq);
	return go_on;
}

/* 17: reindexing is told which statement asks for it. */
static inline void
cvg_reindex_relation(Oid relid)
{
	ReindexParams params = {0};

#if PG_VERSION_NUM >= 170000
	(void) reindex_relation(NULL, relid, REINDEX_REL_PROCESS_TOAST, &params);
#else
	(void) reindex_relation(relid, REINDEX_REL_PROCESS_TOAST, &params);
#endif
}

/* 16: which indexes an update needs is no longer yes or no.  19: options. */
#if PG_VERSION_NUM < 160000
typedef enum TU_UpdateIndexes
{
	TU_None,
	TU_All,
	TU_Summarizing,
} TU_UpdateIndexes;
#endif
static inline TU_UpdateIndexes
cvg_simple_heap_update(Relation rel, ItemPointer tid, HeapTuple tuple)
{
#if PG_VERSION_NUM >= 160000
	TU_UpdateIndexes result;

	simple_heap_update(rel, tid, tuple, &result);
	return result;
#else
	simple_heap_update(rel, tid, tuple);
	return HeapTupleIsHeapOnly(tuple) ? TU_None : TU_All;
#endif
}
static inline TM_Result
cvg_table_tuple_update(Relation rel, ItemPointer tid, TupleTableSlot *slot, CommandId cid,
					   Snapshot snapshot, TU_UpdateIndexes *indexes)
{
	TM_FailureData failure;
	LockTupleMode mode;

#if PG_VERSION_NUM >= 190000
	return table_tuple_update(rel, tid, slot, cid, 0, snapshot, InvalidSnapshot, true, &failure, &mode, indexes);
#elif PG_VERSION_NUM >= 160000
	return table_tuple_update(rel, tid, slot, cid, snapshot, InvalidSnapshot, true, &failure, &mode, indexes);
#else
	bool		all;
	TM_Result	result = table_tuple_update(rel, tid, slot, cid, snapshot, InvalidSnapshot, true, &failure, &mode, &all);

	*indexes = result == TM_Ok && all ? TU_All : TU_None;
	return result;
#endif
}

/* 16: whether only summarizing indexes want the row.  19: flags say all that. */
static inline List *
cvg_insert_index_tuples(ResultRelInfo *rri, TupleTableSlot *slot, EState *estate,
						bool update, bool no_dup_err, bool *spec_conflict,
						List *arbiters, bool only_summarizing)
{
#if PG_VERSION_NUM >= 190000
	uint32		flags = (update ? EIIT_IS_UPDATE : 0) | (no_dup_err ? EIIT_NO_DUPE_ERROR : 0) |
		(only_summarizing ? EIIT_ONLY_SUMMARIZING : 0);

	return ExecInsertIndexTuples(rri, estate, flags, slot, arbiters, spec_conflict);
#elif PG_VERSION_NUM >= 160000
	return ExecInsertIndexTuples(rri, slot, estate, update, no_dup_err, spec_conflict,
								 arbiters, only_summarizing);
#else
	return ExecInsertIndexTuples(rri, slot, estate, update, no_dup_err, spec_conflict,
								 arbiters);
#endif
}

/*
 * Update a row and its indexes; without triggers and constraint checks.  Returns
 * the indexes whose deferrable constraint is to be checked.
 */
static inline List *
cvg_update_row(ResultRelInfo *rri, EState *estate, ItemPointer tid,
			   TupleTableSlot *slot, Snapshot snapshot)
{
	TU_UpdateIndexes update_indexes;

#if PG_VERSION_NUM >= 160000
	simple_table_tuple_update(rri->ri_RelationDesc, tid, slot, snapshot, &update_indexes);
#else
	bool		all;

	simple_table_tuple_update(rri->ri_RelationDesc, tid, slot, snapshot, &all);
	update_indexes = all ? TU_All : TU_None;
#endif
	if (rri->ri_NumIndices == 0 || update_indexes == TU_None)
		return NIL;
	return cvg_insert_index_tuples(rri, slot, estate, true, false, NULL, NIL,
								   update_indexes == TU_Summarizing);
}

/* A descriptor of the first n attributes.  18: it cannot be cut in place, and there is a function for it. */
static inline TupleDesc
cvg_truncated_tuple_desc(TupleDesc desc, int n)
{
#if PG_VERSION_NUM >= 180000
	return CreateTupleDescTruncatedCopy(desc, n);
#else
	TupleDesc	result = CreateTemplateTupleDesc(n);
	int			i;

	for (i = 1; i <= n; i++)
		TupleDescCopyEntry(result, i, desc, i);
	return result;
#endif
}

/* Is an action of ALTER TABLE a SET EXPRESSION, which is new in 17? */
#if PG_VERSION_NUM >= 170000
#define cvg_sets_expression(cmd)	((cmd)->subtype == AT_SetExpression)
#else
#define cvg_sets_expression(cmd)	false
#endif

/*
 * Is the statement CLUSTER, or REPACK as 19 calls it?  If so, *table is the table that it sorts, or NULL
 * if it names none or does not sort.
 */
static inline bool
cvg_is_cluster(Node *stmt, RangeVar **table)
{
#if PG_VERSION_NUM >= 190000
	RepackStmt *repack = (RepackStmt *) stmt;

	if (!IsA(stmt, RepackStmt))
		return false;
	*table = repack->relation != NULL && repack->usingindex ? repack->relation->relation : NULL;
#else
	if (!IsA(stmt, ClusterStmt))
		return false;
	*table = ((ClusterStmt *) stmt)->relation;
#endif
	return true;
}

/* The index that such a statement names, or NULL. */
static inline const char *
cvg_cluster_index(Node *stmt)
{
#if PG_VERSION_NUM >= 190000
	return castNode(RepackStmt, stmt)->indexname;
#else
	return castNode(ClusterStmt, stmt)->indexname;
#endif
}

/*
 * 18: a CHECK may not be enforced, and may refer to generated columns that are
 * not stored.  The expression to check rows with, or NULL.
 */
static inline Expr *
cvg_check_expression(Relation rel, const ConstrCheck *check)
{
	Node	   *expr = stringToNode(check->ccbin);

#if PG_VERSION_NUM >= 180000
	if (!check->ccenforced)
		return NULL;
	expr = expand_generated_columns_in_expr(expr, rel, 1);
#endif
	return (Expr *) expr;
}

/*
 * 18, and the later minor versions of those before if the server has
 * assertions: any insert into a table that has a TOAST table wants a snapshot.
 */
static inline bool
cvg_insert_wants_snapshot(void)
{
#if PG_VERSION_NUM >= 180000
	return true;
#else
	static int	asserts = -1;	/* -1: not asked yet */

	if (asserts < 0)
		asserts = strcmp(GetConfigOption("debug_assertions", false, false), "on") == 0;
	return asserts != 0;
#endif
}

/* All functions of a name.  19: the lookup also reports what it found. */
static inline FuncCandidateList
cvg_function_candidates(List *name)
{
#if PG_VERSION_NUM >= 190000
	int			found;

	return FuncnameGetCandidates(name, -1, NIL, false, false, false, true, &found);
#else
	return FuncnameGetCandidates(name, -1, NIL, false, false, false, true);
#endif
}

/* 19: one state collects a jsonb value; 15 to 18 return it from the last push. */
#if PG_VERSION_NUM >= 190000
typedef JsonbInState CvgJsonbState;
#else
typedef struct CvgJsonbState
{
	JsonbValue *result;
	JsonbParseState *parseState;
} CvgJsonbState;
#endif
static inline void
cvg_push_jsonb_value(CvgJsonbState *state, JsonbIteratorToken token, JsonbValue *value)
{
#if PG_VERSION_NUM >= 190000
	pushJsonbValue(state, token, value);
#else
	state->result = pushJsonbValue(&state->parseState, token, value);
#endif
}

/* Give the transaction a replication origin.  19: its fields are in one struct. */
static inline void
cvg_replorigin_set(ReplOriginId id)
{
#if PG_VERSION_NUM >= 190000
	replorigin_xact_state.origin = id;
	replorigin_xact_state.origin_lsn = InvalidXLogRecPtr;
	replorigin_xact_state.origin_timestamp = 0;
#else
	replorigin_session_origin = id;
	replorigin_session_origin_lsn = InvalidXLogRecPtr;
	replorigin_session_origin_timestamp = 0;
#endif
}

/*
 * Make a process that waits for a lock run the deadlock check again, as the startup process of a
 * standby does.  A process that does not wait ignores it.  19: one signal for all such reasons.
 */
static inline void
cvg_request_deadlock_check(PGPROC *proc, pid_t pid)
{
#if PG_VERSION_NUM >= 190000
	pg_atomic_fetch_or_u32(&proc->pendingRecoveryConflicts, 1 << RECOVERY_CONFLICT_STARTUP_DEADLOCK);
	(void) SendProcSignal(pid, PROCSIG_RECOVERY_CONFLICT, -1);
#else
	(void) SendProcSignal(pid, PROCSIG_RECOVERY_CONFLICT_STARTUP_DEADLOCK, -1);
#endif
}

/* 17: how much of a client's input is buffered; before that, only whether there is any. */
#if PG_VERSION_NUM < 170000
#define pq_buffer_remaining_data()	((int) pq_buffer_has_data())
#endif

/*
 * 17: loops over a List that declare their own variable.  The outer loop runs once, only to declare
 * it.  As with the server's, "type" cannot be a pointer.
 */
#if PG_VERSION_NUM < 170000
#define CVG_FOREACH(type, star, var, list, value) \
	for (type star var = 0, star var##_once = (type star) 1; var##_once; var##_once = 0) \
		for (ForEachState var##_at = {(list), 0}; \
			 var##_at.i < list_length(var##_at.l) && (var = value(list_nth_cell(var##_at.l, var##_at.i)), true); \
			 var##_at.i++)
#define foreach_ptr(type, var, list)	CVG_FOREACH(type, *, var, list, lfirst)
#define foreach_node(type, var, list)	foreach_ptr(type, var, list)
#define foreach_oid(var, list)			CVG_FOREACH(Oid,, var, list, lfirst_oid)
#define foreach_int(var, list)			CVG_FOREACH(int,, var, list, lfirst_int)
#endif

/* A hash table whose keys are compared by their bytes. */
#define CVG_HASH_CREATE(name, key, entry, mcxt) \
	hash_create(name, 64, &(HASHCTL) {.keysize = sizeof(key),.entrysize = sizeof(entry),.hcxt = (mcxt)}, HASH_ELEM | HASH_BLOBS | HASH_CONTEXT)

/* Heads a function callable from SQL: the only symbols that we export. */
#define CVG_FUNCTION(name) \
	extern PGDLLEXPORT Datum name(PG_FUNCTION_ARGS); \
	PG_FUNCTION_INFO_V1(name); \
	Datum \
	name(PG_FUNCTION_ARGS)

#endif							/* CVG_COMPAT_H */
