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
#include "fmgr.h"
#include "miscadmin.h"
#include "utils/guc.h"

#if PG_VERSION_NUM < 150000
#error "pg_converge needs PostgreSQL 15 or later"
#elif PG_VERSION_NUM >= 200000
#error "pg_converge does not know this version of PostgreSQL; 19 is the latest"
#endif

/* 16: VARDATA_ANY and its kin have moved out of postgres.h; 19: IndexAmRoutine out of utils/rel.h */
#if PG_VERSION_NUM >= 160000
#include "access/amapi.h"
#include "varatt.h"
#endif
/* 16: input functions may report an error without raising it */
#if PG_VERSION_NUM >= 160000
#include "nodes/miscnodes.h"
#else
#define errsave(context, ...) \
	do { \
		(void) (context); \
		ereport(ERROR, __VA_ARGS__); \
	} while (0)
#endif

/* 18: generated columns that are not stored.  Null in every tuple. */
#include "catalog/pg_attribute.h"
#ifndef ATTRIBUTE_GENERATED_VIRTUAL
#define ATTRIBUTE_GENERATED_VIRTUAL	'v'
#endif

/* 17: an extension may name what it waits for. */
#if PG_VERSION_NUM >= 170000
#define CVG_NAMED_WAIT_EVENTS
#endif

/* 16: entries of the status of backends were renamed.  The i-th, from 1. */
#include "utils/backend_status.h"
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

/* 18: ExecutorRun() is no longer told whether it is called once. */
#if PG_VERSION_NUM >= 180000
#define CVG_RUN_ONCE_PARAM
#define CVG_RUN_ONCE_ARG
#else
#define CVG_RUN_ONCE_PARAM	, bool execute_once
#define CVG_RUN_ONCE_ARG	, execute_once
#endif

/*
 * 17: MyBackendId gave way to MyProcNumber.  A number in 0 .. MaxBackends-1, and a
 * small one while there are few sessions: those of workers come first.
 */
#if PG_VERSION_NUM >= 170000
#include "miscadmin.h"
#include "storage/procnumber.h"
#define CVG_MY_SLOT()	((MyProcNumber + MaxBackends - MaxConnections) % MaxBackends)
#else
#include "storage/backendid.h"
#define CVG_MY_SLOT()	(MyBackendId - 1)
#endif

/* 17: CreateWaitEventSet() takes a resource owner, a memory context before. */
#include "storage/latch.h"
#include "utils/memutils.h"
static inline struct WaitEventSet *
cvg_create_wait_event_set(int nevents)
{
#if PG_VERSION_NUM >= 170000
	return CreateWaitEventSet(NULL, nevents);
#else
	return CreateWaitEventSet(TopMemoryContext, nevents);
#endif
}

/* 18: pg_attribute_noreturn() became pg_noreturn, before the declaration. */
#if PG_VERSION_NUM < 180000
#define pg_noreturn pg_attribute_noreturn()
#endif

/* 16: pg_database_ownercheck() and its kin became object_ownercheck(). */
#include "utils/acl.h"
#if PG_VERSION_NUM >= 160000
#include "catalog/pg_class.h"
#include "catalog/pg_database.h"
#include "catalog/pg_namespace.h"
#include "catalog/pg_proc.h"
#endif
static inline bool
cvg_database_ownercheck(Oid dboid, Oid roleid)
{
#if PG_VERSION_NUM >= 160000
	return object_ownercheck(DatabaseRelationId, dboid, roleid);
#else
	return pg_database_ownercheck(dboid, roleid);
#endif
}
static inline bool
cvg_namespace_ownercheck(Oid nspoid, Oid roleid)
{
#if PG_VERSION_NUM >= 160000
	return object_ownercheck(NamespaceRelationId, nspoid, roleid);
#else
	return pg_namespace_ownercheck(nspoid, roleid);
#endif
}

static inline bool
cvg_class_ownercheck(Oid relid, Oid roleid)
{
#if PG_VERSION_NUM >= 160000
	return object_ownercheck(RelationRelationId, relid, roleid);
#else
	return pg_class_ownercheck(relid, roleid);
#endif
}

static inline AclResult
cvg_function_aclcheck(Oid function, Oid roleid)
{
#if PG_VERSION_NUM >= 160000
	return object_aclcheck(ProcedureRelationId, function, roleid, ACL_EXECUTE);
#else
	return pg_proc_aclcheck(function, roleid, ACL_EXECUTE);
#endif
}

#include "access/genam.h"
#include "access/heapam.h"
#include "access/tableam.h"
#include "commands/trigger.h"
#include "executor/executor.h"

/* 18: a place for counting the index's pages.  19: flags. */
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
 * 19: to prune a page takes more.  If it has less room than that, it is pruned; false: it
 * should be, and only the server can.
 */
#include "storage/bufmgr.h"
#include "utils/rel.h"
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
 * 19: a scan of an index notes the page that it is in elsewhere.  Goes to that of the row
 * that was found, and prunes it if it has less room than that.  See table/rowhints.h.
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

/* 19: flags of a scan.  All rows of a table. */
static inline TableScanDesc
cvg_table_beginscan(Relation rel, Snapshot snapshot)
{
#if PG_VERSION_NUM >= 190000
	return table_beginscan(rel, snapshot, 0, NULL, SO_NONE);
#else
	return table_beginscan(rel, snapshot, 0, NULL);
#endif
}

/* 19: options of a delete, "moves to another partition" among them.  Waits. */
static inline TM_Result
cvg_heap_delete(Relation rel, ItemPointer tid, CommandId cid, TM_FailureData *failure)
{
#if PG_VERSION_NUM >= 190000
	return heap_delete(rel, tid, cid, 0, InvalidSnapshot, true, failure);
#else
	return heap_delete(rel, tid, cid, InvalidSnapshot, true, failure, false);
#endif
}
static inline TM_Result
cvg_table_tuple_delete(Relation rel, ItemPointer tid, CommandId cid,
					   Snapshot snapshot, TM_FailureData *failure)
{
#if PG_VERSION_NUM >= 190000
	return table_tuple_delete(rel, tid, cid, 0, snapshot, InvalidSnapshot, true, failure);
#else
	return table_tuple_delete(rel, tid, cid, snapshot, InvalidSnapshot, true, failure, false);
#endif
}

/*
 * 16: permissions, and with them the set of updated columns, are kept apart
 * from the range table.  18: which of its members no pruning removed.  An executor
 * state with a range table of one relation, which is number 1; the columns updated in
 * it; and the check of a statement's right to insert into some columns.
 */
#if PG_VERSION_NUM >= 160000
#include "parser/parse_relation.h"
#endif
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

static inline void
cvg_check_insert_privileges(ParseState *pstate, ParseNamespaceItem *item, Bitmapset *columns)
{
#if PG_VERSION_NUM >= 160000
	item->p_perminfo->requiredPerms = ACL_INSERT;
	item->p_perminfo->insertedCols = columns;
	(void) ExecCheckPermissions(pstate->p_rtable, list_make1(item->p_perminfo), true);
#else
	item->p_rte->requiredPerms = ACL_INSERT;
	item->p_rte->insertedCols = columns;
	(void) ExecCheckRTPerms(pstate->p_rtable, true);
#endif
}

/* 16: rows of which relations a recheck takes from the caller. */
static inline void
cvg_eval_plan_qual_init(EPQState *epq, EState *estate, Plan *subplan,
						List *auxrowmarks, int epq_param, List *result_relations)
{
#if PG_VERSION_NUM >= 160000
	EvalPlanQualInit(epq, estate, subplan, auxrowmarks, epq_param, result_relations);
#else
	EvalPlanQualInit(epq, estate, subplan, auxrowmarks, epq_param);
#endif
}

/* 16: triggers report what locking the row met.  18: whether MERGE asks. */
static inline bool
cvg_br_update_triggers(EState *estate, EPQState *epq, ResultRelInfo *rri,
					   ItemPointer tid, HeapTuple fdw_tuple, TupleTableSlot *slot,
					   TM_Result *result, TM_FailureData *failure, bool is_merge)
{
#if PG_VERSION_NUM >= 180000
	return ExecBRUpdateTriggers(estate, epq, rri, tid, fdw_tuple, slot, result, failure,
								is_merge);
#elif PG_VERSION_NUM >= 160000
	return ExecBRUpdateTriggers(estate, epq, rri, tid, fdw_tuple, slot, result, failure);
#else
	return ExecBRUpdateTriggers(estate, epq, rri, tid, fdw_tuple, slot, failure);
#endif
}
static inline bool
cvg_br_delete_triggers(EState *estate, EPQState *epq, ResultRelInfo *rri,
					   ItemPointer tid, HeapTuple fdw_tuple, TupleTableSlot **epqslot,
					   TM_Result *result, TM_FailureData *failure, bool is_merge)
{
#if PG_VERSION_NUM >= 180000
	return ExecBRDeleteTriggers(estate, epq, rri, tid, fdw_tuple, epqslot, result, failure,
								is_merge);
#elif PG_VERSION_NUM >= 160000
	return ExecBRDeleteTriggers(estate, epq, rri, tid, fdw_tuple, epqslot, result, failure);
#else
	return ExecBRDeleteTriggers(estate, epq, rri, tid, fdw_tuple, epqslot);
#endif
}

/* 16: a relation's file got another name.  17: reindexing is told of the statement. */
#include "catalog/index.h"
#include "utils/relcache.h"
static inline void
cvg_set_new_file(Relation rel)
{
#if PG_VERSION_NUM >= 160000
	RelationSetNewRelfilenumber(rel, rel->rd_rel->relpersistence);
#else
	RelationSetNewRelfilenode(rel, rel->rd_rel->relpersistence);
#endif
}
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
cvg_table_tuple_update(Relation rel, ItemPointer tid, TupleTableSlot *slot,
					   CommandId cid, Snapshot snapshot, Snapshot crosscheck,
					   bool wait, TM_FailureData *failure, LockTupleMode *lockmode,
					   TU_UpdateIndexes *update_indexes)
{
#if PG_VERSION_NUM >= 190000
	return table_tuple_update(rel, tid, slot, cid, 0, snapshot, crosscheck, wait, failure,
							  lockmode, update_indexes);
#elif PG_VERSION_NUM >= 160000
	return table_tuple_update(rel, tid, slot, cid, snapshot, crosscheck, wait, failure,
							  lockmode, update_indexes);
#else
	bool		all;
	TM_Result	result = table_tuple_update(rel, tid, slot, cid, snapshot, crosscheck, wait,
											failure, lockmode, &all);

	*update_indexes = result == TM_Ok && all ? TU_All : TU_None;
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

/* 16: an index that wants an entry for an update that leaves others alone. */
#include "utils/rel.h"
static inline bool
cvg_index_summarizes(Relation index)
{
#if PG_VERSION_NUM >= 160000
	return index->rd_indam->amsummarizing;
#else
	return false;
#endif
}

/* 17: an index may keep something open between inserts. */
static inline void
cvg_index_insert_cleanup(Relation index, IndexInfo *info)
{
#if PG_VERSION_NUM >= 170000
	index_insert_cleanup(index, info);
#endif
}

/* 18: has this.  The first n attributes; where they are depends on how many there are. */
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

/*
 * 19: REPACK does what CLUSTER did.  Is it one of them?  Then *table is what it
 * sorts, NULL if that is not said or nothing is sorted.
 */
#include "nodes/parsenodes.h"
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

/*
 * 18: a CHECK may not be enforced, and may refer to generated columns that are
 * not stored.  The expression to check rows with, or NULL.
 */
#include "access/tupdesc.h"
#include "nodes/readfuncs.h"
#include "rewrite/rewriteHandler.h"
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

/* 18: a range in an index may not be empty, if it is of a constraint WITHOUT OVERLAPS. */
static inline bool
cvg_index_without_overlaps(const IndexInfo *info)
{
#if PG_VERSION_NUM >= 180000
	return info->ii_WithoutOverlaps;
#else
	return false;
#endif
}

/* 18: the lists of updated columns of those tables that no pruning removed. */
static inline List *
cvg_update_colnos_lists(ModifyTableState *mtstate)
{
#if PG_VERSION_NUM >= 180000
	return mtstate->mt_updateColnosLists;
#else
	return ((ModifyTable *) mtstate->ps.plan)->updateColnosLists;
#endif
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

/* 16: the number that names a relation's file. */
#if PG_VERSION_NUM >= 160000
#define CVG_FILE_NUMBER(rel)	((rel)->rd_locator.relNumber)
#else
#define CVG_FILE_NUMBER(rel)	((rel)->rd_node.relNode)
#endif

/* 17: getIdentitySequence() takes the relation, its OID before. */
#include "catalog/dependency.h"
#include "utils/rel.h"
static inline Oid
cvg_identity_sequence(Relation rel, AttrNumber attnum)
{
#if PG_VERSION_NUM >= 170000
	return getIdentitySequence(rel, attnum, false);
#else
	return getIdentitySequence(RelationGetRelid(rel), attnum, false);
#endif
}

/* 19: says what it found, too.  All functions of a name. */
#include "catalog/namespace.h"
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

/* 16: stringToQualifiedNameList() can save its error. */
#include "utils/regproc.h"
static inline List *
cvg_name_list(const char *name)
{
#if PG_VERSION_NUM >= 160000
	return stringToQualifiedNameList(name, NULL);
#else
	return stringToQualifiedNameList(name);
#endif
}

/* 19: one state collects a jsonb value; 15 to 18 return it from the last push. */
#include "utils/jsonb.h"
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

/* 19: the planner is told of EXPLAIN, and hooks leave alone what a query's id is made of. */
#if PG_VERSION_NUM >= 190000
#define CVG_PLANNER_PARAM	, struct ExplainState *es
#define CVG_PLANNER_ARG		, es
#define CVG_JUMBLE			const JumbleState
#else
#define CVG_JUMBLE			JumbleState
#define CVG_PLANNER_PARAM
#define CVG_PLANNER_ARG
#endif

/* 17: LogLogicalMessage() may flush.  Where the message ends in the WAL. */
#include "replication/message.h"
static inline XLogRecPtr
cvg_log_message(const char *prefix, const char *text, Size len)
{
#if PG_VERSION_NUM >= 170000
	return LogLogicalMessage(prefix, text, len, false, false);
#else
	return LogLogicalMessage(prefix, text, len, false);
#endif
}

/* 16: a replication origin may be shared with another process; 19: what a transaction has of it is in one place. */
#include "replication/origin.h"
#if PG_VERSION_NUM < 190000
#define ReplOriginId				RepOriginId
#define InvalidReplOriginId			InvalidRepOriginId
#endif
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
static inline void
cvg_replorigin_setup(ReplOriginId id)
{
#if PG_VERSION_NUM >= 160000
	replorigin_session_setup(id, 0);
#else
	replorigin_session_setup(id);
#endif
	cvg_replorigin_set(id);
}

/* 17: loops over a List that declare their own variable.  The outer loop runs once, only to declare it. */
#include "nodes/pg_list.h"
#if PG_VERSION_NUM < 170000
#define CVG_FOREACH(type, var, list, value) \
	for (type var = 0, *var##_once = (void *) 1; var##_once != NULL; var##_once = NULL) \
		for (ForEachState var##_at = {(list), 0}; \
			 var##_at.i < list_length(var##_at.l) && (var = value(list_nth_cell(var##_at.l, var##_at.i)), true); \
			 var##_at.i++)
#define foreach_ptr(type, var, list)	CVG_FOREACH(__typeof__(type *), var, list, lfirst)
#define foreach_node(type, var, list)	foreach_ptr(type, var, list)
#define foreach_oid(var, list)			CVG_FOREACH(Oid, var, list, lfirst_oid)
#endif

/* Heads a function callable from SQL: the only symbols that we export. */
#define CVG_FUNCTION(name) \
	extern PGDLLEXPORT Datum name(PG_FUNCTION_ARGS); \
	PG_FUNCTION_INFO_V1(name); \
	Datum \
	name(PG_FUNCTION_ARGS)

#endif							/* CVG_COMPAT_H */
