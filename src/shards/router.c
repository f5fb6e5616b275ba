/*-------------------------------------------------------------------------
 *
 * router.c
 *	  Sending statements to the shards that own their rows.
 *
 * A *shard* is a group of nodes.  A row's shard key is hashed to a *bucket*, and the *shard map*
 * says which shard owns each bucket (map.h).  A *move* gives buckets to another shard, and *pauses*
 * their writers for its last step.
 *
 * A *router* is a table that is partitioned by hash, with a postgres_fdw partition for each shard
 * (router.sql).  Its hash function returns the number of the shard that owns a key, so the server
 * routes rows and prunes partitions by the shard map, and a move needs no DDL.  A function that is
 * not immutable does no harm there, because a router stores no rows.  A transaction keeps the map
 * that it has read first.
 *
 * That map may be outdated, and during a move a shard has rows that it does not own.  So each scan
 * tells its shard which buckets it wants.  The shard returns only their rows, and raises an error
 * unless it owns them all.
 *
 * A statement does what it would do on one server, or is refused.  This file checks statements
 * before they run, and router_scans.c while they run.  router_tables.c follows migrations, and
 * session.c is the other end, in the shard.
 *
 * The exported functions are steps of the planner, executor, utility and commit hooks (steps.c).
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/parallel.h"
#include "access/relation.h"
#include "access/xact.h"
#include "catalog/pg_type.h"
#include "common/hashfn.h"
#include "node/backend/errors.h"
#include "node/backend/varlena.h"
#include "node/catalog/branch_users.h"
#include "node/guc.h"
#include "nodes/makefuncs.h"
#include "nodes/nodeFuncs.h"
#include "optimizer/pathnode.h"
#include "parser/parse_func.h"
#include "parser/parsetree.h"
#include "partitioning/partbounds.h"
#include "partitioning/partdesc.h"
#include "shards/guard.h"
#include "shards/keys.h"
#include "shards/map.h"
#include "shards/router.h"
#include "steps.h"
#include "utils/builtins.h"
#include "utils/lsyscache.h"
#include "utils/plancache.h"
#include "utils/snapmgr.h"
#include "utils/syscache.h"

/*
 * The shard of each bucket, by the map of this transaction if has_routed is set.  Otherwise it is
 * from the session's last transaction that used a router, or all zero.
 */
static uint8 routed_owner[CVG_BUCKETS];
static int	own_shard = 0;		/* that of this node, if has_routed is set */
static bool has_routed = false;

/* Has this transaction written or locked rows through a router? */
static bool has_remote_locks = false;

/* Reset the state of this file at the end of a transaction. */
void
cvg_router_at_end(CvgXactEnd end)
{
	CVG_ASSERT_ARMED(has_routed || has_remote_locks);
	has_routed = has_remote_locks = false;
}

/*
 * May this transaction wait for the pause of a move to end?  Only if it can hold no locks on rows
 * or buckets, here or in a shard, for which the move might be waiting.
 */
static bool
may_wait_for_move(void)
{
	return !has_routed && !cvg_shard_guard_has_locks() &&
		!TransactionIdIsValid(GetTopTransactionIdIfAny());
}

/*
 * Read the map into routed_owner, unless this transaction has done so.  This may wait while
 * "bucket" is paused.  Returns true if buckets have moved since the session last read the map, in
 * which case its cached plans are invalidated.
 */
static bool
begin_routing(int bucket)
{
	CvgShardMap map;
	bool		have_moved;

	if (has_routed)
		return false;
	cvg_shard_map_await(bucket, may_wait_for_move(), &map);
	have_moved = routed_owner[0] != 0 && memcmp(routed_owner, map.owner, CVG_BUCKETS) != 0;
	memcpy(routed_owner, map.owner, CVG_BUCKETS);
	own_shard = map.this_shard;
	has_routed = true;
	cvg_arm(CVG_ON_SHARDS);
	if (have_moved)
		ResetPlanCache();
	return have_moved;
}

/*
 * Return the hash value that sends a key to the partition of its shard.  This is the support
 * function of the routers' operator classes.  The server passes the result through
 * hash_combine64(), which adds a constant, so we subtract that: the remainder is then the number of
 * the shard.
 */
CVG_FUNCTION(route_key)
{
	Oid		   *types = fcinfo->flinfo->fn_extra;
	int			ntypes;
	int			bucket;

	cvg_check_office(CVG_TASK_SHARDS);
	if (types == NULL)
	{
		MemoryContext old = MemoryContextSwitchTo(fcinfo->flinfo->fn_mcxt);

		(void) get_func_signature(fcinfo->flinfo->fn_oid, &types, &ntypes);
		fcinfo->flinfo->fn_extra = types;
		MemoryContextSwitchTo(old);
	}
	bucket = cvg_shard_key_bucket(PG_GETARG_DATUM(0), types[0]);
	(void) begin_routing(bucket);
	PG_RETURN_UINT64(routed_owner[bucket] - hash_combine64(0, 0));
}

/*
 * converge.shard_of([table,] key): return the name of the shard that owns a key.  The map is read
 * once for each query.
 */
CVG_FUNCTION(shard_of)
{
	CvgShardMap *map = fcinfo->flinfo->fn_extra;
	int			bucket = cvg_shard_argument_bucket(fcinfo);

	if (map == NULL)
	{
		MemoryContext old = MemoryContextSwitchTo(fcinfo->flinfo->fn_mcxt);

		map = palloc_object(CvgShardMap);
		cvg_shard_map_await(bucket, may_wait_for_move(), map);
		fcinfo->flinfo->fn_extra = map;
		MemoryContextSwitchTo(old);
	}
	cvg_shard_require_undisputed(map, bucket);
	PG_RETURN_TEXT_P(cstring_to_text(cvg_shard_owner_name(map, bucket)));
}

/* ----------------------------------------------------------------
 *		Scans.  A set of buckets is a bytea with a bit for each.
 * ----------------------------------------------------------------
 */

/* Is a bucket in a set? */
static bool
set_has_bucket(CvgSlice set, int bucket)
{
	Assert(bucket >= 0 && bucket < CVG_BUCKETS);
	return bucket / 8 < set.len && (set.data[bucket / 8] >> bucket % 8 & 1) != 0;
}

/* converge_internal.is_in_buckets(key, buckets): is the bucket of a key in a set? */
CVG_FUNCTION(is_in_buckets)
{
	int			bucket = cvg_shard_key_bucket(PG_GETARG_DATUM(0),
											  get_fn_expr_argtype(fcinfo->flinfo, 0));

	PG_RETURN_BOOL(set_has_bucket(cvg_datum_slice(PG_GETARG_DATUM(1)), bucket));
}

/*
 * converge_internal.require_buckets(buckets): return true if this shard owns a set of buckets, and
 * else raise error 40001.  The map is read with the statement's snapshot, which then also shows all
 * rows of the buckets that this map gives us.
 */
CVG_FUNCTION(require_buckets)
{
	CvgSlice	set = cvg_datum_slice(PG_GETARG_DATUM(0));
	CvgShardMap map;

	cvg_shard_map_read(GetActiveSnapshot(), &map);
	for (int bucket = 0; bucket < CVG_BUCKETS; bucket++)
	{
		if (!set_has_bucket(set, bucket))
			continue;
		cvg_shard_require_undisputed(&map, bucket);
		cvg_shard_require_owner(&map, bucket);
	}
	PG_RETURN_BOOL(true);
}

/* Return the number of the shard that a partition of a router stands for: its remainder. */
static int
partition_shard(Oid relid)
{
	HeapTuple	tuple = SearchSysCache1(RELOID, ObjectIdGetDatum(relid));
	Datum		bound;
	bool		isnull;
	int			shard;

	if (!HeapTupleIsValid(tuple))
		elog(ERROR, "cache lookup failed for relation %u", relid);
	bound = SysCacheGetAttr(RELOID, tuple, Anum_pg_class_relpartbound, &isnull);
	shard = isnull ? 0 :
		castNode(PartitionBoundSpec, stringToNode(TextDatumGetCString(bound)))->remainder;
	ReleaseSysCache(tuple);
	return shard;
}

/*
 * Return the only bucket that a scan of a router can match, if it has a condition "key = constant";
 * otherwise CVG_ANY_BUCKET.
 */
static int
only_bucket(const RelOptInfo *router)
{
	foreach_node(RestrictInfo, condition, router->baserestrictinfo)
	{
		OpExpr	   *op = (OpExpr *) condition->clause;

		if (!is_opclause(op) || !op_in_opfamily(op->opno, router->part_scheme->partopfamily[0]) ||
			op->inputcollid != router->part_scheme->partcollation[0])
			continue;
		for (int side = 0; side < 2; side++)
		{
			Node	   *column = strip_implicit_coercions(list_nth(op->args, side));
			Const	   *value = list_nth(op->args, 1 - side);

			if (equal(column, linitial(router->partexprs[0])) && IsA(value, Const) &&
				!value->constisnull)
				return cvg_shard_key_bucket(value->constvalue, value->consttype);
		}
	}
	return CVG_ANY_BUCKET;
}

/* Return an expression that calls one of our boolean functions, given by its qualified name. */
static Expr *
make_condition(const char *name, List *args)
{
	Oid			any = InvalidOid;	/* not read, but the server asserts that it is there */
	Oid			function = LookupFuncName(cvg_name_list(name), -1, &any, false);

	return (Expr *) makeFuncExpr(function, BOOLOID, args, InvalidOid, InvalidOid,
								 COERCE_EXPLICIT_CALL);
}

/*
 * Return the conditions that limit the scan of one partition of a router to the buckets of its
 * shard, or a constant false if none of them can match.  "key" is the partition's shard key column.
 */
static List *
shard_conditions(const RelOptInfo *router, int shard, Node *key)
{
	int			wanted = only_bucket(router);
	uint8		bits[CVG_BUCKETS / 8] = {0};
	bool		is_empty = true;
	Const	   *set;

	(void) begin_routing(wanted);
	for (int bucket = 0; bucket < CVG_BUCKETS; bucket++)
	{
		if (routed_owner[bucket] != shard || (wanted != CVG_ANY_BUCKET && bucket != wanted))
			continue;
		bits[bucket / 8] |= 1 << bucket % 8;
		is_empty = false;
	}
	if (is_empty)
		return list_make1(makeBoolConst(false, false));
	set = makeConst(BYTEAOID, -1, InvalidOid, -1, cvg_varlena_copy(cvg_slice(bits, sizeof(bits))),
					false, false);
	return list_make2(make_condition("converge_internal.require_buckets", list_make1(set)),
					  make_condition("converge_internal.is_in_buckets", list_make2(key, set)));
}

/*
 * If the planner is about to scan a partition of a router, limit the scan to the buckets of that
 * shard.  The planner takes conditions for a single partition only as security quals, and does not
 * evaluate them, so postgres_fdw sends them to the shard.
 */
void
cvg_router_plan_relation(PlannerInfo *root, RelOptInfo *rel)
{
	RangeTblEntry *rte = root->simple_rte_array[rel->relid];
	AppendRelInfo *link;
	RelOptInfo *router;
	Node	   *key;

	if (rel->reloptkind != RELOPT_OTHER_MEMBER_REL || rte->relkind != RELKIND_FOREIGN_TABLE)
		return;
	link = root->append_rel_array[rel->relid];
	router = find_base_rel(root, link->parent_relid);
	if (router->part_scheme == NULL || !cvg_is_router(link->parent_reloid) ||
		!IsA(linitial(router->partexprs[0]), Var))
		return;
	key = list_nth(link->translated_vars, linitial_node(Var, router->partexprs[0])->varattno - 1);
	rte->securityQuals = list_make1(shard_conditions(router, partition_shard(rte->relid),
													 copyObject(key)));
	root->qual_security_level = Max(root->qual_security_level, 1);

	/* a cached plan is made again after any commit, which may have been that of a new map */
	root->glob->transientPlan = true;
}

/* ----------------------------------------------------------------
 *		What is refused
 * ----------------------------------------------------------------
 */

/*
 * Raise an error if the session asks for a consistency level or guarantee, that is, to wait for
 * other nodes of a group; the write level counts only if the statement writes.  A shard cannot
 * provide these through postgres_fdw, which takes its snapshot there before it sends anything of
 * ours, and drops the warning for a missed level.
 */
static void
check_levels(bool writes)
{
	const char *setting = cvg_read_level > CVG_LEVEL_ONE ? "converge.read_consistency" :
		cvg_guarantees != 0 ? "converge.session_guarantees" :
		cvg_max_staleness_ms >= 0 ? "converge.max_staleness" :
		writes && cvg_write_level > CVG_LEVEL_ONE ? "converge.write_consistency" : NULL;

	if (setting != NULL)
		ereport(ERROR,
				(errcode(ERRCODE_FEATURE_NOT_SUPPORTED),
				 errmsg("cannot apply %s through the router", setting),
				 errhint("Connect to the shard that converge.shard_of() returns, or turn the "
						 "setting off for this transaction.")));
}

/* Warn at commit if converge.write_consistency was raised after a write through a router. */
void
cvg_router_before_commit(void)
{
	CVG_ASSERT_ARMED(has_remote_locks);
	/* postgres_fdw has committed by now, so an error would mislead */
	if (has_remote_locks && cvg_write_level > CVG_LEVEL_ONE)
		ereport(WARNING,
				(errcode(CVG_ERRCODE_NOT_REACHED),
				 errmsg("commit did not wait for consistency level \"%s\"",
						cvg_level_name(cvg_write_level)),
				 errdetail("The level was set after a write through the router, where it cannot "
						   "be applied.")));
}

/*
 * Raise the error for a transaction that writes both directly and through a router.  Its two
 * sessions on the shard could wait for each other forever.
 */
pg_noreturn static void
report_both_ways(void)
{
	ereport(ERROR,
			(errcode(ERRCODE_FEATURE_NOT_SUPPORTED),
			 errmsg("cannot write to sharded tables both directly and through the router in one "
					"transaction"),
			 errdetail("The router uses another session, so the transaction could block itself.")));
}

/* Raise an error if a shard that owns buckets has no partition in a router. */
static void
check_partitions(Oid relid)
{
	Relation	router = relation_open(relid, AccessShareLock);
	PartitionBoundInfo bounds = RelationGetPartitionDesc(router, true)->boundinfo;

	Assert(has_routed);
	for (int bucket = 0; bucket < CVG_BUCKETS; bucket++)
	{
		if (bounds == NULL || bounds->nindexes != CVG_BUCKETS ||
			bounds->indexes[routed_owner[bucket]] < 0)
			ereport(ERROR,
					(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
					 errmsg("router \"%s\" does not know all shards",
							RelationGetRelationName(router)),
					 errhint("Call converge.create_router() on this node.")));
	}
	relation_close(router, NoLock);
}

/* Raise the error for a clause or command that a router cannot pass on to the shards. */
pg_noreturn static void
report_unsupported(const char *what, Oid router)
{
	ereport(ERROR,
			(errcode(ERRCODE_FEATURE_NOT_SUPPORTED),
			 errmsg("%s is not supported through router \"%s\"", what, get_rel_name(router)),
			 CVG_HINT_DIRECT()));
}

/* Raise an error if a query has a clause that the planner would refuse for a router. */
static void
check_query(const Query *query)
{
	const RangeTblEntry *target;
	Oid			router;

	if (query->commandType != CMD_MERGE && query->onConflict == NULL)
		return;
	target = rt_fetch(query->resultRelation, query->rtable);
	router = cvg_router_of(target->relid, target->relkind);
	if (!OidIsValid(router))
		return;
	if (query->commandType == CMD_MERGE)
		report_unsupported("MERGE", router);
	if (query->onConflict->arbiterElems != NIL)
		report_unsupported("ON CONFLICT with a conflict target", router);
}

/* Check a query and its WITH clause before they are planned. */
Query *
cvg_router_planner(Query *parse)
{
	check_query(parse);
	foreach_node(CommonTableExpr, cte, parse->cteList)
		check_query(castNode(Query, cte->ctequery));
	return parse;
}

/*
 * Raise an error if a statement may not use a router now, and read the transaction's map.
 * locks_rows says that the statement writes or locks rows, and scans_partitions that its plan scans
 * the router's partitions.
 */
static void
check_router(Oid relid, bool locks_rows, bool scans_partitions)
{
	check_levels(locks_rows);
	if (locks_rows && cvg_shard_guard_has_locks())
		report_both_ways();

	/* a cached plan names the buckets of an older map, but would be pruned by the present map */
	if (begin_routing(CVG_ANY_BUCKET) && scans_partitions)
		ereport(ERROR,
				(errcode(ERRCODE_T_R_SERIALIZATION_FAILURE),
				 errmsg("buckets were moved since the statement was planned"),
				 errhint("Retry the transaction.")));
	check_partitions(relid);
	if (cvg_router_get(relid).is_outdated)
		ereport(ERROR,
				(errcode(ERRCODE_T_R_SERIALIZATION_FAILURE),
				 errmsg("router \"%s\" has not yet followed a change of its table",
						get_rel_name(relid)),
				 errhint("Retry the transaction, or connect directly to the shard. If this lasts, "
						 "see converge.check().")));
	has_remote_locks |= locks_rows;
	cvg_arm(CVG_ON_SHARDS);
}

/* Raise an error if a statement may not use a table, which is not a router, now. */
static void
check_table(Oid relid, bool locks_rows)
{
	if (locks_rows && has_remote_locks && cvg_is_sharded(relid))
		report_both_ways();
}

/* Raise an error if a partition of a router would not show what this transaction has written. */
static void
check_own_writes(Oid partition, Oid router)
{
	LOCKTAG		tag;

	if (!cvg_shard_guard_has_locks() || partition_shard(partition) != own_shard)
		return;
	SET_LOCKTAG_RELATION(tag, MyDatabaseId, cvg_router_get(router).table);
	if (cvg_lock_is_mine(&tag, RowExclusiveLock))
		report_unsupported("reading a table that the transaction has written directly", router);
}

/* Raise an error unless a command can write through a router. */
static void
check_write(Oid relid, CmdType command)
{
	CvgRouter	router = cvg_router_get(relid);

	if (router.is_partitioned)
		report_unsupported("writing to a partitioned table", relid);
	if (router.key_is_generated && command == CMD_INSERT)
		report_unsupported("inserting a shard key that is GENERATED ALWAYS", relid);
}

/* Return the router that a plan writes to, or InvalidOid.  The plan may be NULL. */
static Oid
written_router(const PlannedStmt *stmt, const Plan *plan)
{
	const RangeTblEntry *rte;

	if (plan == NULL || !IsA(plan, ModifyTable))
		return InvalidOid;
	rte = rt_fetch(((const ModifyTable *) plan)->nominalRelation, stmt->rtable);
	return cvg_router_of(rte->relid, rte->relkind);
}

/* Raise an error if a statement is not to wait for rows that it locks through a router. */
static void
check_row_marks(const PlannedStmt *stmt)
{
	foreach_node(PlanRowMark, mark, stmt->rowMarks)
	{
		RangeTblEntry *rte = rt_fetch(mark->rti, stmt->rtable);
		Oid			router = mark->waitPolicy == LockWaitBlock || rte->rtekind != RTE_RELATION ?
			InvalidOid : cvg_router_of(rte->relid, rte->relkind);

		if (OidIsValid(router))
			report_unsupported(mark->waitPolicy == LockWaitSkip ? "SKIP LOCKED" : "NOWAIT", router);
	}
}

/* Check the clauses of a statement that uses routers, start it, and have it watched. */
static void
start_routed(CvgExecution *e)
{
	const PlannedStmt *stmt = e->query->plannedstmt;
	List	   *writes = NIL;

	check_row_marks(stmt);
	foreach_ptr(Plan, plan, lcons(stmt->planTree, list_copy(stmt->subplans)))
	{
		if (!OidIsValid(written_router(stmt, plan)))
			continue;
		check_write(written_router(stmt, plan), ((ModifyTable *) plan)->operation);
		writes = lappend(writes, plan);
	}
	cvg_executor_go_on(e);
	foreach_ptr(ModifyTable, write, writes)
		cvg_router_add_writer(written_router(stmt, &write->plan),
							  cvg_entry_user(stmt, rt_fetch(write->nominalRelation, stmt->rtable)),
							  e->query->estate->es_query_cxt);
	cvg_router_watch(e->query);
}

/* Check the routers and the sharded tables of a statement before it runs. */
void
cvg_router_executor_start(CvgExecution *e)
{
	const PlannedStmt *stmt = e->query->plannedstmt;
	bool		runs = (e->eflags & EXEC_FLAG_EXPLAIN_ONLY) == 0 && !IsParallelWorker();
	bool		uses_router = false;

	foreach_node(RangeTblEntry, rte, runs ? stmt->rtable : NIL)
	{
		Oid			router;

		if (rte->rtekind != RTE_RELATION)
			continue;
		router = cvg_router_of(rte->relid, rte->relkind);
		uses_router |= OidIsValid(router);
		if (!OidIsValid(router))
			check_table(rte->relid, rte->rellockmode > AccessShareLock);
		else
			check_router(router, rte->rellockmode > AccessShareLock, rte->inh);
		if (OidIsValid(router) && router != rte->relid)
			check_own_writes(rte->relid, router);
	}
	if (uses_router)
		start_routed(e);
	else
		cvg_executor_go_on(e);
}

/* Return the router that a name stands for, or InvalidOid.  It is not locked. */
static Oid
router_named(const RangeVar *name)
{
	Oid			relid = RangeVarGetRelid(name, NoLock, true);

	return OidIsValid(relid) ? cvg_router_of(relid, get_rel_relkind(relid)) : InvalidOid;
}

/* Raise the error for a command if one of these names is that of a router. */
static void
refuse_routers(const char *command, List *names)
{
	foreach_node(RangeVar, name, names)
	{
		if (OidIsValid(router_named(name)))
			report_unsupported(command, router_named(name));
	}
}

/*
 * Check the commands that do not start the executor.  LOCK would lock nothing in the shards; the
 * modes that keep out no writer are allowed, since pg_dump takes one.
 */
void
cvg_router_utility(CvgUtility *u)
{
	Node	   *stmt = u->statement->utilityStmt;
	CopyStmt   *copy = IsA(stmt, CopyStmt) ? (CopyStmt *) stmt : NULL;
	MemoryContext mcxt = NULL;

	if (IsA(stmt, TruncateStmt))
		refuse_routers("TRUNCATE", ((TruncateStmt *) stmt)->relations);
	else if (IsA(stmt, LockStmt) && ((LockStmt *) stmt)->mode >= ShareLock)
		refuse_routers("LOCK TABLE", ((LockStmt *) stmt)->relations);
	else if (copy != NULL && !copy->is_from && copy->relation != NULL)
		refuse_routers("COPY TO without a query", list_make1(copy->relation));
	else if (copy != NULL && copy->is_from)
	{
		Oid			relid = RangeVarGetRelid(copy->relation, RowExclusiveLock, true);
		Oid			router = router_named(copy->relation);

		if (OidIsValid(router))
		{
			mcxt = AllocSetContextCreate(CurrentMemoryContext, "pg_converge routed COPY",
										 ALLOCSET_SMALL_SIZES);
			check_router(router, true, false);
			check_write(router, CMD_INSERT);
			cvg_router_add_writer(router, InvalidOid, mcxt);
		}
		else if (OidIsValid(relid))
			check_table(relid, true);
	}
	cvg_utility_go_on(u);
	if (mcxt != NULL)
		MemoryContextDelete(mcxt);
}
