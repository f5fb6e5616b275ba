/*-------------------------------------------------------------------------
 *
 * steps.c
 *	  All that pg_converge does when the server calls it, in the order in which it does so.
 *
 * We register one callback for transactions and install one hook of each kind (node/backend/).
 * Each runs a list of *steps* from this file.  To add a step, declare it in steps.h and put it into
 * its list; no other file registers a callback or sets a hook.
 *
 * A step of the executor or of a commit runs only if one of its concerns is armed
 * (node/backend/arming.h).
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
	/* labels the rows that have waited for their parents */
	{cvg_labels_before_commit, CVG_ON_ROWS},
	/* gives a migration's tables their access for branches, by commands of its own */
	{cvg_future_access_before_commit, CVG_ON_DDL},
	/* converts stored data, if an update has stopped at the floor */
	{cvg_conversions_before_commit, CVG_ON_DDL},
	/* keeps a client that asks for a member off other databases */
	{cvg_clients_before_commit, CVG_ON_MEMBERSHIP},
	/* warns if a write level came too late */
	{cvg_router_before_commit, CVG_ON_SHARDS},
	/* makes the routers follow a migration */
	{cvg_router_tables_before_commit, CVG_ON_SHARDS},
	/* tells a router that connects if we are the host */
	{cvg_shard_session_before_commit, CVG_ON_SHARDS},
	/* warns of a migration that writes rows on each node */
	{cvg_local_migrations_before_commit, CVG_ON_DDL},
	/* deletes the quarantined duplicates of truncated rows */
	{cvg_delete_truncated_duplicates, CVG_ON_ROWS},
	/* logs the last version of large rows that were updated often */
	{cvg_restatements_before_commit, CVG_ON_ROWS},
	/* drops deletes of reinserted truncated rows */
	{cvg_truncated_before_commit, CVG_ON_ROWS},
	/* refuses the number of a large object in a replicated row */
	{cvg_large_objects_before_commit, CVG_ON_ROWS},
	/* records the index that is built CONCURRENTLY */
	{cvg_runner_before_commit, CVG_ON_DDL},
	/* refuses a change of a table that its subscription could not follow */
	{cvg_subscribers_before_commit, CVG_ON_DDL},
	/* refuses to lose rows of a default partition */
	{cvg_partitions_before_commit, CVG_ON_DDL},
	/* refuses random values of added columns that others can compute */
	{cvg_secret_values_before_commit, CVG_ON_DDL},
	/* tells pg_repack of rows that we have rewritten */
	{cvg_repack_before_commit, CVG_ON_DDL},
	/* sends an index that has become valid */
	{cvg_maintenance_before_commit, CVG_ON_DDL},
	/* sends which triggers were enabled and disabled */
	{cvg_triggers_before_commit, CVG_ON_DDL},
	/* refuses a superuser's change that would stay on this node */
	{cvg_unchanged_before_commit, CVG_ON_DDL},
	/* waits for a migration's unconfirmed claims */
	{cvg_turn_before_commit, CVG_ON_DDL},
	/* refuses a migration that the other side of a split network might run too */
	{cvg_sides_before_commit, CVG_ON_DDL},
	/* writes the record of a migration, a replicated row */
	{cvg_migration_before_commit, CVG_ON_DDL},
	/* completes the past that new terms hide from branches */
	{cvg_openings_before_commit, CVG_ON_DDL},
	/* moves sequences past the ids of the rows that were applied */
	{cvg_applied_ids_before_commit, CVG_ON_MARKS},
	/* records how far sequences have advanced */
	{cvg_marks_before_commit, CVG_ON_MARKS},
	/* announces that a peer's migration is arriving */
	{cvg_arrivals_before_commit, CVG_ON_DDL},
	/* writes the tombstones of all the rows above */
	{cvg_shelves_before_commit, CVG_ON_ROWS},
	/* writes their row states */
	{cvg_states_before_commit, CVG_ON_ROWS},
	/* announces that new packs of states are arriving */
	{cvg_state_watch_before_commit, CVG_ON_ROWS},
	/* refuses an entry that would reach no other node */
	{cvg_removal_before_commit, CVG_ON_ROWS},
	/* refuses the write of a session whose node no longer leads */
	{cvg_leader_before_commit, CVG_ON_LEADER},
	/* takes a seq, and writes the entry to the log */
	{cvg_xactlog_before_commit, CVG_ON_ROWS},
	/* reports the session token to the client */
	{cvg_token_before_commit, CVG_ON_LEVELS},
	{NULL}
};

/* Before PREPARE TRANSACTION, which is only allowed for transactions that write no entry. */
static const CvgFinishStep before_prepare[] = {
	/* converts stored data, if an update has stopped at the floor */
	{cvg_conversions_before_commit, CVG_ON_DDL},
	/* refuses to lose rows of a default partition */
	{cvg_partitions_before_commit, CVG_ON_DDL},
	/* refuses random values of added columns that others can compute */
	{cvg_secret_values_before_commit, CVG_ON_DDL},
	/* refuses to leave triggers enabled or disabled on this node only */
	{cvg_triggers_before_prepare, CVG_ON_DDL},
	/* refuses a superuser's change that would stay on this node */
	{cvg_unchanged_before_commit, CVG_ON_DDL},
	/* writes the row states that wait in memory */
	{cvg_states_before_commit, CVG_ON_ROWS},
	/* forgets truncated rows */
	{cvg_truncated_before_prepare, CVG_ON_ROWS},
	/* refuses a transaction with replicated changes */
	{cvg_xactlog_before_prepare, CVG_ON_ROWS},
	{NULL}
};

/*
 * At the end of a transaction.  The first steps publish its outcome to other processes, and their
 * order matters: no process may learn of an entry before what the entry has written can be found.
 */
static const CvgEndStep at_end[] = {
	/* has those who serve branches read new terms */
	{cvg_terms_at_end, CVG_ON_DDL},
	/* keeps or drops new origins */
	{cvg_origins_at_end, CVG_ON_ROWS},
	/* publishes which entries were applied */
	{cvg_progress_at_end, CVG_ON_ROWS},
	/* publishes the migrations among them */
	{cvg_arrivals_at_end, CVG_ON_DDL},
	/* publishes new packs of states */
	{cvg_state_watch_at_end, CVG_ON_ROWS},
	/* publishes that there may be new tombstones */
	{cvg_deleters_at_end, CVG_ON_ROWS},
	/* makes users wait for a reinitialized branch's new replica id */
	{cvg_orders_at_end, CVG_ON_ROWS},
	/* publishes the own entry, and wakes senders */
	{cvg_xactlog_at_end, CVG_ON_ROWS},
	/* ends the claims, naming that entry's seq */
	{cvg_turn_at_end, CVG_ON_DDL},
	/* ends the bids; rival bids then need that entry */
	{cvg_bids_at_end, CVG_ON_ROWS},
	/* pauses and resumes peers */
	{cvg_peer_orders_at_end, CVG_ON_PEERS},
	/* wakes launcher and manager */
	{cvg_wake_workers_at_end, CVG_ON_PEERS},
	/* notes whether the session still serves a peer */
	{cvg_smart_stop_at_end, CVG_ON_PEERS},
	/* counts the commit */
	{cvg_written_at_end, CVG_ON_ROWS},
	/* remembers whether that was a tool's step or its record */
	{cvg_tool_session_at_end, CVG_ON_DDL},

	/* these only reset the state of this process, in any order */
	{cvg_descriptors_at_end, CVG_ON_ROWS},
	{cvg_guarded_at_end, CVG_ON_ROWS},
	{cvg_held_statements_at_end, CVG_ON_DDL},
	{cvg_levels_at_end, CVG_ON_LEVELS},
	{cvg_local_migrations_at_end, CVG_ON_DDL},
	{cvg_marks_at_end, CVG_ON_MARKS},
	{cvg_migration_at_end, CVG_ON_DDL},
	{cvg_partitions_at_end, CVG_ON_DDL},
	{cvg_relcache_at_end, CVG_ON_ROWS},
	{cvg_repack_at_end, CVG_ON_DDL},
	{cvg_router_at_end, CVG_ON_SHARDS},
	{cvg_router_scans_at_end, CVG_ON_SHARDS},
	{cvg_secret_values_at_end, CVG_ON_DDL},
	{cvg_router_tables_at_end, CVG_ON_SHARDS},
	{cvg_runner_at_end, CVG_ON_DDL},
	{cvg_scope_at_end, CVG_ON_ROWS},
	{cvg_shard_guard_at_end, CVG_ON_SHARDS},
	{cvg_shard_session_at_end, CVG_ON_SHARDS},
	{cvg_statement_claims_at_end, CVG_ON_DDL},
	{cvg_states_at_end, CVG_ON_ROWS},
	{cvg_token_at_end, CVG_ON_LEVELS},
	{cvg_triggers_at_end, CVG_ON_DDL},
	{cvg_unchanged_at_end, CVG_ON_DDL},

	/* lets a switchover go on, which then finds the entry; last, so that a reader skips the rest */
	{cvg_leader_at_end, CVG_ON_LEADER},
	{NULL}
};

/* After the locks are released, and before the commit is reported to the client. */
static const CvgReleaseStep after_locks[] = {
	/* ends the claim on a migration tool's advisory lock, if that is released */
	{cvg_tool_lock_after_locks, CVG_ON_TOOL_LOCK},
	/* pauses for converge.max_lag */
	{cvg_throttle_after_locks, CVG_ON_ROWS},
	/* waits for converge.write_consistency */
	{cvg_levels_after_locks, CVG_ON_ROWS},
	/* waits until the other shards know of new columns */
	{cvg_router_tables_after_locks, CVG_ON_SHARDS},
	{NULL}
};

/* At the start and the end of a subtransaction.  These do not depend on each other. */
static const CvgSubxactStep subxact[] = {
	cvg_deferred_checks_subxact,
	cvg_descriptors_subxact,
	cvg_graves_subxact,
	cvg_large_objects_subxact,
	cvg_levels_subxact,
	cvg_migration_subxact,
	cvg_partitions_subxact,
	cvg_router_scans_subxact,
	cvg_shelves_subxact,
	cvg_states_subxact,
	cvg_turn_subxact,
	cvg_written_subxact,
	cvg_xactlog_subxact,
	NULL
};

/* Around a utility statement.  The first step sees it first, and sees its end last. */
static const CvgUtilityStep utility_steps[] = {
	cvg_leader_utility,					/* enforces converge.require_leader */
	cvg_outdated_utility,				/* refuses DDL until ALTER EXTENSION UPDATE */
	cvg_literals_utility,				/* gives literals in definitions fixed dots */
	cvg_restore_utility,				/* skips or refuses statements of a dump */
	cvg_group_utility,					/* picks up settings; lets peers dump the schema */
	cvg_clients_utility,				/* enforces converge.require_membership */
	cvg_dump_scope_utility,				/* notes the tables that pg_dump locks */
	cvg_tools_utility,					/* adapts statements of pg_dump and other tools */
	cvg_unknown_names_utility,			/* warns of node names that match no node */
	cvg_repack_utility,					/* keeps the commands of pg_repack on this node */
	cvg_shard_session_utility,			/* sets up the transactions of a router's session */
	cvg_router_tables_utility,			/* notes that the routers may have to follow */
	cvg_router_ddl_utility,				/* refuses what the routers could not follow */
	cvg_held_statements_utility,			/* waits for migrations of other nodes */
	cvg_large_truncate_utility,			/* sends a large TRUNCATE as a whole */
	cvg_statement_claims_utility,		/* has other nodes hold what a migration locks */
	cvg_maintenance_utility,			/* notices indexes that become valid */
	cvg_label_guards_utility,			/* protects labels; labels a table that is attached */
	cvg_auto_ddl_utility,				/* sends DDL to the other nodes */
	cvg_sides_utility,					/* keeps a release from beginning on both sides of a cut */
	cvg_unfinished_detach_utility,		/* keeps migrations from missing a hidden partition */
	cvg_label_names_utility,			/* keeps the triggers of labels right */
	cvg_outdated_views_utility,			/* keeps a migration from reading an outdated view */
	cvg_local_migrations_utility,		/* notes DDL that each node has to run */
	cvg_fit_tables_utility,				/* replicates a table that becomes eligible */
	cvg_resync_utility,					/* adapts commands that a resync runs before its rows */
	cvg_ids_utility,					/* follows commands that move a sequence */
	cvg_colliding_keys_utility,			/* refuses a key that all nodes would number alike */
	cvg_reasons_utility,				/* notes the values that quarantined rows want now */
	cvg_keys_utility,					/* follows commands that change a key */
	cvg_bounds_utility,					/* recomputes counters whose bounds change */
	cvg_deferred_checks_utility,		/* notes SET CONSTRAINTS, for repairs */
	cvg_protect_utility,					/* refuses what would put the log out of order */
	cvg_copy_utility,					/* leaves the column _converge out of COPY */
	cvg_uncaptured_utility,				/* warns of writes that will not be replicated */
	cvg_stop_workers_utility,				/* stops workers for DROP DATABASE and the like */
	cvg_router_utility,					/* checks COPY, LOCK and TRUNCATE of routers */
	cvg_statement_utility,				/* waits for the read consistency level */
	cvg_lasting_snapshots_utility,		/* records a snapshot that a TRUNCATE has to mind */
	cvg_dump_utility,					/* handles our security labels in dumps */
	cvg_ids_copy_utility,				/* keeps ids that COPY generates in our offset */
	cvg_load_utility,					/* runs COPY FROM with our own code */
	NULL
};

/* Those of them that BEGIN, COMMIT and the commands for savepoints concern, in the same order. */
static const CvgUtilityStep transaction_steps[] = {
	cvg_group_utility,
	cvg_clients_utility,
	cvg_shard_session_utility,
	cvg_statement_utility,
	NULL
};

/* After parse analysis.  These steps may replace the query, so they run before examine_query[]. */
static const CvgAnalysisStep replace_query[] = {
	cvg_branch_analyzed,				/* refuses what a branch's role may not run */
	cvg_repack_analyzed,				/* leaves our tables out of pg_repack's list */
	cvg_held_statements_analyzed,			/* waits for migrations of other nodes */
	cvg_whole_rows_analyzed,			/* leaves _converge out of comparisons of whole rows */
	cvg_stars_analyzed,					/* leaves it out of a "*" that feeds an INSERT */
	cvg_own_statements_analyzed,		/* keeps our SQL out of pg_stat_statements */
	cvg_group_analyzed,					/* keeps a join's LOCK statements out of it too */
	NULL
};

/* After parse analysis, when the query is final. */
static const CvgAnalysisStep examine_query[] = {
	cvg_restore_analyzed,				/* refuses rows of a dump */
	cvg_dump_scope_analyzed,			/* notes the tables that pg_dump leaves out */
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
	cvg_owner_plan_relation,			/* lets no plan be kept that ignores forced policies */
	NULL
};

/*
 * Around the four phases of the executor.  The first step of a list sees the start of the phase
 * first, and its end last.
 */
static const CvgExecutorStep executor_start[] = {
	/* enforces converge.require_leader */
	{cvg_leader_executor_start, CVG_ON_LEADER},
	/* enforces converge.require_membership, before the next step can refuse a write */
	{cvg_clients_executor_start, CVG_ON_MEMBERSHIP},
	/* picks up settings, early so that all see them */
	{cvg_group_executor_start, CVG_ON_WRITE | CVG_ON_SETTINGS},
	/* refuses a read on a joining node */
	{cvg_joining_executor_start, CVG_ALWAYS},
	/* claims the table of a migration tool */
	{cvg_statement_claims_executor_start, CVG_ALWAYS},
	/* refuses a migration's read of an outdated view */
	{cvg_outdated_views_executor_start, CVG_ON_DDL},
	/* checks the use of routers and sharded tables */
	{cvg_router_executor_start, CVG_ALWAYS},
	/* keeps this node the host while a router writes */
	{cvg_shard_session_executor_start, CVG_ON_SHARDS},
	/* keeps rows from being routed to held partitions */
	{cvg_held_partitions_executor_start, CVG_ON_WRITE},
	/* makes the plan set row states and capture rows */
	{cvg_stamp_executor_start, CVG_ON_WRITE},
	/* waits for the read consistency level, and for a restored node to catch up */
	{cvg_levels_executor_start, CVG_ON_LEVELS | CVG_ON_WRITE},
	/* records a snapshot that a TRUNCATE has to mind */
	{cvg_lasting_snapshots_executor_start, CVG_ALWAYS},
	/* keeps bookkeeping out of the audit log */
	{cvg_own_statements_executor_start, CVG_ON_OWN_SQL | CVG_ON_NO_TABLE},
	{NULL}
};

static const CvgExecutorStep executor_run[] = {
	/* uses the formats of a router's client */
	{cvg_shard_session_executor_run, CVG_ON_SHARDS},
	/* says who has a value that is globally unique */
	{cvg_guarded_executor_run, CVG_ON_WRITE},
	/* notes who takes rows with SKIP LOCKED, for check() */
	{cvg_job_takers_executor_run, CVG_ALWAYS},
	/* keeps nested statements from waiting again */
	{cvg_levels_executor_run, CVG_ALWAYS},
	{NULL}
};

static const CvgExecutorStep executor_finish[] = {
	/* refuses an outdated write to the table of a migration tool */
	{cvg_statement_claims_executor_finish, CVG_ON_DDL},
	/* notes what a migration writes on each node */
	{cvg_local_migrations_executor_finish, CVG_ON_WRITE},
	/* uses the formats of a router's client */
	{cvg_shard_session_executor_run, CVG_ON_SHARDS},
	/* afterwards, ends the statement for labels and row states */
	{cvg_stamp_executor_finish, CVG_ON_WRITE},
	/* keeps triggers' statements from waiting again */
	{cvg_levels_executor_run, CVG_ON_LEVELS | CVG_ON_WRITE},
	/* hides our bookkeeping from auto_explain */
	{cvg_own_statements_executor_finish, CVG_ON_OWN_SQL | CVG_ON_NO_TABLE},
	{NULL}
};

static const CvgExecutorStep executor_end[] = {
	/* follows up a setval() that was not rerouted */
	{cvg_ids_executor_end, CVG_ON_SETVAL},
	{NULL}
};

/* When an object is created, altered, dropped or used. */
static const object_access_hook_type object_access[] = {
	cvg_ids_object_access,				/* follows shared sequences */
	cvg_effects_object_access,			/* records the effects of replicated DDL */
	cvg_names_object_access,			/* notices what a peer's command creates */
	cvg_partitions_object_access,		/* notices what a peer's command drops */
	cvg_unreturned_object_access,		/* notices the partitions that our command removes */
	cvg_detach_object_access,			/* notes the bounds of a partition that is detached */
	cvg_runner_object_access,			/* notices the index that is built CONCURRENTLY */
	cvg_schema_dump_object_access,			/* records what a member's schema dump creates */
	NULL
};

/* Instead of those, when an expression is about to call a function. */
static const object_access_hook_type function_access[] = {
	cvg_outdated_object_access,			/* refuses our functions until ALTER EXTENSION UPDATE */
	cvg_leader_object_access,			/* keeps advisory locks and sequences to the leader */
	cvg_branch_object_access,			/* refuses a branch's fast-path calls */
	cvg_branch_users_object_access,		/* refuses what a branch's users may not call */
	cvg_ids_object_access,				/* notices setval() */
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
	cvg_subscriber_watches_function,
	cvg_leader_watches_function,
	NULL
};

/* Around the calls of a watched function. */
static const fmgr_hook_type function_call[] = {
	cvg_event_triggers_function_call,	/* skips users' event triggers where they must not fire */
	cvg_owner_function_call,			/* runs users' code with its owner's rights */
	cvg_subscriber_function_call,		/* has a subscription's worker wait instead of failing */
	cvg_leader_function_call,			/* lets our functions work on a node that does not lead */
	NULL
};

/* When a client has been authenticated. */
static const CvgLoginStep authenticated[] = {
	cvg_clients_authenticated,			/* sends it on if its database is missing */
	NULL
};

/* At the start of the server: requesting shared memory. */
static const CvgShmemStep shmem_request[] = {
	cvg_shmem_request,
	cvg_key_filters_request,
	cvg_saved_stamps_request,
	cvg_restores_request,
	cvg_waiters_request,
	cvg_late_snapshots_request,
	cvg_lead_request,
	cvg_auto_join_request,
	NULL
};

/* At the start of the server: initializing shared memory. */
static const CvgShmemStep shmem_startup[] = {
	cvg_shmem_startup,
	cvg_key_filters_startup,
	cvg_saved_stamps_startup,
	cvg_restores_startup,
	cvg_waiters_startup,
	cvg_late_snapshots_startup,
	cvg_lead_startup,
	cvg_auto_join_startup,
	NULL
};

/* The utility steps when only the data types are needed. */
static const CvgUtilityStep types_only_steps[] = {cvg_literals_utility, cvg_dump_utility, NULL};

void
cvg_steps_install(bool preloaded)
{
	static const CvgXactSteps transaction = {
		before_commit, before_prepare, at_end, after_locks, subxact, cvg_subscriber_finishes,
		cvg_subscriber_fails
	};
	static const CvgExecutorSteps executor = {
		executor_start, executor_run, executor_finish, executor_end
	};
	static const CvgHookSteps hooks = {
		replace_query, examine_query, before_planner, plan_relation, object_access,
		watches_function, function_call, shmem_request, shmem_startup, planning, function_access,
		authenticated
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
