/*-------------------------------------------------------------------------
 *
 * steps.c
 *	  All that pg_converge does when the server calls it, in the order in which it does so.
 *
 * We register one callback for transactions and install one hook of each kind (node/backend/).
 * Each runs a list of steps from this file.  To add a step, declare it in steps.h and put it into
 * its list; no other file registers a callback or sets a hook.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "steps.h"

/*
 * Before a commit.  Steps that write replicated rows come before the entry is sealed.  The entry
 * comes as late as it can, since peers get no later entry until this one has committed.
 */
static const CvgFinishStep before_commit[] = {
	cvg_router_before_commit,			/* warns of a level that a router has not applied */
	cvg_truncated_before_commit,		/* drops the deletes of rows that were put back */
	cvg_runner_before_commit,			/* records the index that is built CONCURRENTLY */
	cvg_partitions_before_commit,		/* refuses to lose rows of a default partition */
	cvg_repack_before_commit,			/* tells pg_repack of rows that we have rewritten */
	cvg_maintenance_before_commit,		/* sends an index that has become valid */
	cvg_turn_before_commit,				/* makes sure of the claims of a migration */
	cvg_migration_before_commit,		/* writes the record of a migration, a replicated row */
	cvg_marks_before_commit,			/* writes marks of sequences, if there are such rows */
	cvg_arrivals_before_commit,			/* announces that a peer's migration is arriving */
	cvg_shelves_before_commit,			/* writes the tombstones of all the rows above */
	cvg_states_before_commit,			/* writes their row states */
	cvg_state_watch_before_commit,		/* announces that new packs of states are arriving */
	cvg_xactlog_before_commit,			/* takes a seq, and writes the entry to the log */
	cvg_token_before_commit,			/* has the session token reported to the client */
	NULL
};

/* Before PREPARE TRANSACTION, which is only for transactions that make no entry. */
static const CvgFinishStep before_prepare[] = {
	cvg_partitions_before_commit,		/* as for a commit */
	cvg_states_before_commit,			/* as for a commit */
	cvg_truncated_before_prepare,		/* forgets truncated rows */
	cvg_xactlog_before_prepare,			/* refuses a transaction with replicated changes */
	NULL
};

/*
 * At the end of a transaction.  The first steps tell other processes of it, and their order
 * matters: nobody may hear of an entry before what it has written can be found.
 */
static const CvgEndStep at_end[] = {
	cvg_origins_at_end,					/* keeps or drops new origins */
	cvg_progress_at_end,				/* publishes the entries that it has applied */
	cvg_arrivals_at_end,				/* publishes the migrations among them */
	cvg_state_watch_at_end,				/* publishes new packs of states */
	cvg_deleters_at_end,				/* publishes that there may be new tombstones */
	cvg_xactlog_at_end,					/* publishes its own entry, and wakes senders */
	cvg_turn_at_end,					/* ends its turn, naming the seq of that entry */
	cvg_bids_at_end,					/* ends its bids, whose rivals then need that entry */
	cvg_peer_orders_at_end,				/* pauses and resumes peers */
	cvg_wake_workers_at_end,			/* wakes launcher and manager */
	cvg_smart_stop_at_end,				/* says whether the session still serves a peer */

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
	cvg_runner_at_end,
	cvg_scope_at_end,
	cvg_shard_guard_at_end,
	cvg_statement_claims_at_end,
	cvg_states_at_end,
	cvg_token_at_end,
	NULL
};

/* After the locks are released, and before the client hears of the commit. */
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
	cvg_shelves_subxact,
	cvg_states_subxact,
	cvg_turn_subxact,
	cvg_xactlog_subxact,
	NULL
};

/* Around a utility statement.  The first step sees it first, and sees its end last. */
static const CvgUtilityStep utility_steps[] = {
	cvg_group_utility,					/* picks up settings; lets peers dump the schema */
	cvg_tools_utility,					/* adapts statements of pg_dump and other tools */
	cvg_unknown_names_utility,			/* warns of node names that match no node */
	cvg_repack_utility,					/* keeps the commands of pg_repack on this node */
	cvg_held_statements_utility,			/* waits for migrations of other nodes */
	cvg_statement_claims_utility,		/* has other nodes hold what a migration locks */
	cvg_maintenance_utility,			/* notices indexes that become valid */
	cvg_auto_ddl_utility,				/* sends DDL to the other nodes */
	cvg_fit_tables_utility,				/* replicates a table that becomes fit for it */
	cvg_resync_utility,					/* adapts commands that a resync runs before its rows */
	cvg_ids_utility,					/* follows commands that move a sequence */
	cvg_keys_utility,					/* follows commands that change a key */
	cvg_guard_utility,					/* refuses what would put the log out of order */
	cvg_copy_utility,					/* COPY means no column of ours */
	cvg_uncaptured_utility,				/* warns of writes that stay here */
	cvg_make_way_utility,				/* for DROP DATABASE and the like */
	cvg_router_utility,					/* refuses a COPY that a router cannot do right */
	cvg_statement_utility,				/* waits for what it must see */
	cvg_dump_utility,					/* labels in dumps */
	cvg_ids_copy_utility,				/* keeps the defaults of COPY in the id share */
	cvg_load_utility,					/* does COPY FROM itself */
	NULL
};

/* After parse analysis.  The first list may replace the query, so it comes before all that look. */
static const CvgAnalysisStep replace_query[] = {
	cvg_repack_analyzed,				/* leaves our tables out of pg_repack's list */
	cvg_held_statements_analyzed,			/* waits for migrations of other nodes */
	cvg_own_statements_analyzed,		/* keeps ours out of pg_stat_statements */
	cvg_group_analyzed,					/* and the locks of a joining node's dump */
	NULL
};

static const CvgAnalysisStep examine_query[] = {
	cvg_column_lists_analyzed,			/* refuses a value that would land in _converge */
	cvg_statement_claims_analyzed,		/* waits for the rows that a migration reads */
	NULL
};

/* Before a query is planned. */
static const CvgPlannerStep before_planner[] = {
	cvg_ids_planner,					/* reroutes nextval() and setval() */
	cvg_copied_values_planner,			/* marks merging values copied from another row */
	NULL
};

/* When the planner has looked up a relation. */
static const CvgRelationStep plan_relation[] = {
	cvg_router_plan_relation,			/* limits the scan of a shard to its buckets */
	NULL
};

/* Around the four phases of the executor.  As above, the first step sees the end last. */
static const CvgExecutorStep executor_start[] = {
	cvg_group_executor_start,			/* picks up settings, first so that all see them */
	cvg_statement_claims_executor_start,	/* claims the table of a migration tool */
	cvg_router_executor_start,			/* refuses what a router cannot do right */
	cvg_stamp_executor_start,			/* afterwards, has the plan stamp and capture rows */
	cvg_levels_executor_start,			/* waits for what the statement must see */
	cvg_own_statements_executor_start,	/* keeps bookkeeping out of the audit log */
	NULL
};

static const CvgExecutorStep executor_run[] = {
	cvg_guarded_executor_run,			/* explains a refusal by a guarded index */
	cvg_levels_executor_run,			/* spares nested statements that wait */
	NULL
};

static const CvgExecutorStep executor_finish[] = {
	cvg_stamp_executor_finish,			/* afterwards, ends the statement for row states */
	cvg_levels_executor_run,			/* as above, for the statements of triggers */
	cvg_own_statements_executor_finish,	/* afterwards, keeps it from auto_explain */
	NULL
};

static const CvgExecutorStep executor_end[] = {
	cvg_ids_executor_end,				/* follows up a setval() that was not rerouted */
	NULL
};

/* When an object is created, altered, dropped or used. */
static const object_access_hook_type object_access[] = {
	cvg_ids_object_access,				/* follows shared sequences */
	cvg_effects_object_access,			/* records what a command of ours does */
	cvg_names_object_access,			/* notices what a peer's command creates */
	cvg_partitions_object_access,		/* notices what a peer's command drops */
	cvg_runner_object_access,			/* notices the index that is built CONCURRENTLY */
	cvg_schema_dump_object_access,			/* records what the dump of a member creates */
	cvg_held_statements_object_access,	/* has a function with a stored body wait for holds */
	cvg_owner_object_access,			/* refuses functions that such a dump may not call */
	NULL
};

/* When a function is looked up, and around the calls of one that is watched. */
static const needs_fmgr_hook_type watches_function[] = {
	cvg_owner_watches_function,
	cvg_event_triggers_watches_function,
	cvg_ids_watches_function,			/* only keeps it from being inlined */
	NULL
};

static const fmgr_hook_type function_call[] = {
	cvg_event_triggers_function_call,	/* skips users' event triggers where they must not fire */
	cvg_owner_function_call,			/* runs users' code with its owner's rights */
	NULL
};

/* At the start of the server. */
static const CvgShmemStep shmem_request[] = {
	cvg_shmem_request,
	cvg_key_filters_request,
	cvg_saved_stamps_request,
	cvg_waiters_request,
	NULL
};

static const CvgShmemStep shmem_startup[] = {
	cvg_shmem_startup,
	cvg_key_filters_startup,
	cvg_saved_stamps_startup,
	cvg_waiters_startup,
	NULL
};

/* The utility steps when only the data types are needed. */
static const CvgUtilityStep types_only_steps[] = {cvg_dump_utility, NULL};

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
		watches_function, function_call, shmem_request, shmem_startup
	};

	/* caches follow transactions even where nothing is replicated */
	cvg_transaction_init(&transaction);
	cvg_utility_init(preloaded ? utility_steps : types_only_steps);
	if (!preloaded)
		return;
	cvg_executor_init(&executor);
	cvg_hooks_init(&hooks);
}
