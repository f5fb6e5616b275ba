/*-------------------------------------------------------------------------
 *
 * steps.c
 *	  All that pg_converge does when the server calls it, in the order in which it does so.
 *
 * We register one callback for transactions and install one hook of each kind (node/backend/).
 * Each runs a list of *steps* from this file.  To add a step, declare it in steps.h and put it into
 * its list; no other file registers a callback or sets a hook.
 *
 * The comments use these terms; docs/internals.md has the whole glossary.
 * - entry, seq: a transaction's changes in our change log, and its number there
 * - origin: a replica id as the author of entries
 * - row state, tombstone: the record of a row's writes, and that of a deleted row
 * - pack: many row states or tombstones that are stored in one row
 * - migration, record: a transaction with replicated DDL, and the row that describes it
 * - claim, hold: a migration's lock on a name, and its lock on a table on all nodes
 * - bid: a request to the voters for a value of a globally unique (*guarded*) index
 * - router: a partitioned table that sends statements to the shards
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "steps.h"

/*
 * Before a commit.  Steps that write replicated rows come before the entry is written.  The entry
 * comes as late as it can, since peers get no later entry until this one has committed.
 */
static const CvgFinishStep before_commit[] = {
	cvg_router_before_commit,			/* warns if a write level came too late */
	cvg_router_tables_before_commit,	/* makes the routers follow a migration */
	cvg_shard_session_before_commit,	/* tells a router that connects if we are the host */
	cvg_truncated_before_commit,		/* drops deletes of reinserted truncated rows */
	cvg_runner_before_commit,			/* records the index that is built CONCURRENTLY */
	cvg_partitions_before_commit,		/* refuses to lose rows of a default partition */
	cvg_repack_before_commit,			/* tells pg_repack of rows that we have rewritten */
	cvg_maintenance_before_commit,		/* sends an index that has become valid */
	cvg_turn_before_commit,				/* waits for a migration's unconfirmed claims */
	cvg_migration_before_commit,		/* writes the record of a migration, a replicated row */
	cvg_marks_before_commit,			/* records how far sequences have advanced */
	cvg_arrivals_before_commit,			/* announces that a peer's migration is arriving */
	cvg_shelves_before_commit,			/* writes the tombstones of all the rows above */
	cvg_states_before_commit,			/* writes their row states */
	cvg_state_watch_before_commit,		/* announces that new packs of states are arriving */
	cvg_xactlog_before_commit,			/* takes a seq, and writes the entry to the log */
	cvg_token_before_commit,			/* reports the session token to the client */
	NULL
};

/* Before PREPARE TRANSACTION, which is only allowed for transactions that write no entry. */
static const CvgFinishStep before_prepare[] = {
	cvg_partitions_before_commit,		/* refuses to lose rows of a default partition */
	cvg_states_before_commit,			/* writes the row states that wait in memory */
	cvg_truncated_before_prepare,		/* forgets truncated rows */
	cvg_xactlog_before_prepare,			/* refuses a transaction with replicated changes */
	NULL
};

/*
 * At the end of a transaction.  The first steps publish its outcome to other processes, and their
 * order matters: no process may learn of an entry before what the entry has written can be found.
 */
static const CvgEndStep at_end[] = {
	cvg_origins_at_end,					/* keeps or drops new origins */
	cvg_progress_at_end,				/* publishes which entries were applied */
	cvg_arrivals_at_end,				/* publishes the migrations among them */
	cvg_state_watch_at_end,				/* publishes new packs of states */
	cvg_deleters_at_end,				/* publishes that there may be new tombstones */
	cvg_xactlog_at_end,					/* publishes the own entry, and wakes senders */
	cvg_turn_at_end,					/* ends the claims, naming that entry's seq */
	cvg_bids_at_end,					/* ends the bids; rival bids then need that entry */
	cvg_peer_orders_at_end,				/* pauses and resumes peers */
	cvg_wake_workers_at_end,			/* wakes launcher and manager */
	cvg_smart_stop_at_end,				/* notes whether the session still serves a peer */

	/* the others only reset the state of this process, in any order */
	cvg_descriptors_at_end,
	cvg_guarded_at_end,
	cvg_held_statements_at_end,
	cvg_levels_at_end,
	cvg_marks_at_end,
	cvg_migration_at_end,
	cvg_partitions_at_end,
	cvg_relcache_at_end,
	cvg_repack_at_end,
	cvg_router_at_end,
	cvg_router_scans_at_end,
	cvg_router_tables_at_end,
	cvg_runner_at_end,
	cvg_scope_at_end,
	cvg_shard_guard_at_end,
	cvg_shard_session_at_end,
	cvg_statement_claims_at_end,
	cvg_states_at_end,
	cvg_token_at_end,
	NULL
};

/* After the locks are released, and before the commit is reported to the client. */
static const CvgReleaseStep after_locks[] = {
	cvg_throttle_after_locks,			/* pauses for converge.max_lag */
	cvg_levels_after_locks,				/* waits for converge.write_consistency */
	NULL
};

/* At the start and the end of a subtransaction.  These do not depend on each other. */
static const CvgSubxactStep subxact[] = {
	cvg_descriptors_subxact,
	cvg_graves_subxact,
	cvg_levels_subxact,
	cvg_migration_subxact,
	cvg_partitions_subxact,
	cvg_router_scans_subxact,
	cvg_shelves_subxact,
	cvg_states_subxact,
	cvg_turn_subxact,
	cvg_xactlog_subxact,
	NULL
};

/* Around a utility statement.  The first step sees it first, and sees its end last. */
static const CvgUtilityStep utility_steps[] = {
	cvg_literals_utility,				/* gives literals in definitions fixed dots */
	cvg_group_utility,					/* picks up settings; lets peers dump the schema */
	cvg_tools_utility,					/* adapts statements of pg_dump and other tools */
	cvg_unknown_names_utility,			/* warns of node names that match no node */
	cvg_repack_utility,					/* keeps the commands of pg_repack on this node */
	cvg_shard_session_utility,			/* sets up the transactions of a router's session */
	cvg_router_tables_utility,			/* notes that the routers may have to follow */
	cvg_held_statements_utility,			/* waits for migrations of other nodes */
	cvg_statement_claims_utility,		/* has other nodes hold what a migration locks */
	cvg_maintenance_utility,			/* notices indexes that become valid */
	cvg_auto_ddl_utility,				/* sends DDL to the other nodes */
	cvg_fit_tables_utility,				/* replicates a table that becomes eligible */
	cvg_resync_utility,					/* adapts commands that a resync runs before its rows */
	cvg_ids_utility,					/* follows commands that move a sequence */
	cvg_keys_utility,					/* follows commands that change a key */
	cvg_bounds_utility,					/* recomputes counters whose bounds change */
	cvg_protect_utility,					/* refuses what would put the log out of order */
	cvg_copy_utility,					/* leaves the column _converge out of COPY */
	cvg_uncaptured_utility,				/* warns of writes that will not be replicated */
	cvg_stop_workers_utility,				/* stops workers for DROP DATABASE and the like */
	cvg_router_utility,					/* checks COPY, LOCK and TRUNCATE of routers */
	cvg_statement_utility,				/* waits for the read consistency level */
	cvg_dump_utility,					/* handles our security labels in dumps */
	cvg_ids_copy_utility,				/* keeps ids that COPY generates in our offset */
	cvg_load_utility,					/* runs COPY FROM with our own code */
	NULL
};

/* Those of them that BEGIN, COMMIT and the commands for savepoints concern, in the same order. */
static const CvgUtilityStep transaction_steps[] = {
	cvg_group_utility,
	cvg_shard_session_utility,
	cvg_statement_utility,
	NULL
};

/* After parse analysis.  These steps may replace the query, so they run before examine_query[]. */
static const CvgAnalysisStep replace_query[] = {
	cvg_repack_analyzed,				/* leaves our tables out of pg_repack's list */
	cvg_held_statements_analyzed,			/* waits for migrations of other nodes */
	cvg_own_statements_analyzed,		/* keeps our SQL out of pg_stat_statements */
	cvg_group_analyzed,					/* keeps a join's LOCK statements out of it too */
	NULL
};

/* After parse analysis, when the query is final. */
static const CvgAnalysisStep examine_query[] = {
	cvg_column_lists_analyzed,			/* refuses a value that would land in _converge */
	cvg_statement_claims_analyzed,		/* waits for the rows that a migration reads */
	NULL
};

/* Before the steps of before_planner[].  These leave the query as it is. */
static const CvgPlanningStep planning[] = {
	cvg_held_partitions_planning,		/* waits for the held partitions that it needs */
	NULL
};

/* Before a query is planned. */
static const CvgPlannerStep before_planner[] = {
	cvg_router_planner,					/* refuses clauses that a router cannot pass on */
	cvg_ids_planner,					/* reroutes nextval() and setval() */
	cvg_copied_values_planner,			/* marks CRDT values copied from another row */
	NULL
};

/* When the planner has looked up a relation. */
static const CvgRelationStep plan_relation[] = {
	cvg_router_plan_relation,			/* limits the scan of a shard to its buckets */
	NULL
};

/*
 * Around the four phases of the executor.  The first step of a list sees the start of the phase
 * first, and its end last.
 */
static const CvgExecutorStep executor_start[] = {
	cvg_group_executor_start,			/* picks up settings, first so that all see them */
	cvg_statement_claims_executor_start,	/* claims the table of a migration tool */
	cvg_router_executor_start,			/* checks the use of routers and sharded tables */
	cvg_shard_session_executor_start,	/* keeps this node the host while a router writes */
	cvg_held_partitions_executor_start,	/* keeps rows from being routed to held partitions */
	cvg_stamp_executor_start,			/* makes the plan set row states and capture rows */
	cvg_levels_executor_start,			/* waits for the read consistency level */
	cvg_own_statements_executor_start,	/* keeps bookkeeping out of the audit log */
	NULL
};

static const CvgExecutorStep executor_run[] = {
	cvg_shard_session_executor_run,		/* uses the formats of a router's client */
	cvg_guarded_executor_run,			/* says who has a value that is globally unique */
	cvg_levels_executor_run,			/* keeps nested statements from waiting again */
	NULL
};

static const CvgExecutorStep executor_finish[] = {
	cvg_shard_session_executor_run,		/* uses the formats of a router's client */
	cvg_stamp_executor_finish,			/* afterwards, ends the statement for row states */
	cvg_levels_executor_run,			/* keeps triggers' statements from waiting again */
	cvg_own_statements_executor_finish,	/* hides our bookkeeping from auto_explain */
	NULL
};

static const CvgExecutorStep executor_end[] = {
	cvg_ids_executor_end,				/* follows up a setval() that was not rerouted */
	NULL
};

/* When an object is created, altered, dropped or used. */
static const object_access_hook_type object_access[] = {
	cvg_ids_object_access,				/* follows shared sequences */
	cvg_effects_object_access,			/* records the effects of replicated DDL */
	cvg_names_object_access,			/* notices what a peer's command creates */
	cvg_partitions_object_access,		/* notices what a peer's command drops */
	cvg_runner_object_access,			/* notices the index that is built CONCURRENTLY */
	cvg_schema_dump_object_access,			/* records what a member's schema dump creates */
	cvg_held_statements_object_access,	/* waits for holds before an SQL-standard body */
	cvg_owner_object_access,			/* refuses functions that such a dump may not call */
	NULL
};

/* When a function is looked up.  If a step returns true, function_call[] runs around its calls. */
static const needs_fmgr_hook_type watches_function[] = {
	cvg_owner_watches_function,
	cvg_event_triggers_watches_function,
	cvg_ids_watches_function,			/* only keeps it from being inlined */
	cvg_held_statements_watches_function,	/* the same, if it reads a held table */
	NULL
};

/* Around the calls of a watched function. */
static const fmgr_hook_type function_call[] = {
	cvg_event_triggers_function_call,	/* skips users' event triggers where they must not fire */
	cvg_owner_function_call,			/* runs users' code with its owner's rights */
	NULL
};

/* At the start of the server: requesting shared memory. */
static const CvgShmemStep shmem_request[] = {
	cvg_shmem_request,
	cvg_key_filters_request,
	cvg_saved_stamps_request,
	cvg_waiters_request,
	NULL
};

/* At the start of the server: initializing shared memory. */
static const CvgShmemStep shmem_startup[] = {
	cvg_shmem_startup,
	cvg_key_filters_startup,
	cvg_saved_stamps_startup,
	cvg_waiters_startup,
	NULL
};

/* The utility steps when only the data types are needed. */
static const CvgUtilityStep types_only_steps[] = {cvg_literals_utility, cvg_dump_utility, NULL};

void
cvg_steps_install(bool preloaded)
{
	static const CvgXactSteps transaction = {
		before_commit, before_prepare, at_end, after_locks, subxact
	};
	static const CvgExecutorSteps executor = {
		executor_start, executor_run, executor_finish, executor_end
	};
	static const CvgHookSteps hooks = {
		replace_query, examine_query, before_planner, plan_relation, object_access,
		watches_function, function_call, shmem_request, shmem_startup, planning
	};

	/* caches follow transactions even where nothing is replicated */
	cvg_transaction_init(&transaction);
	cvg_utility_init(preloaded ? utility_steps : types_only_steps,
					 preloaded ? transaction_steps : types_only_steps);
	if (!preloaded)
		return;
	cvg_executor_init(&executor);
	cvg_hooks_init(&hooks);
}
