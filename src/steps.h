/*-------------------------------------------------------------------------
 *
 * steps.h
 *	  The functions that steps.c lists, grouped by the hook or callback that runs them.
 *
 * Nothing else calls them, unless their own file does.  steps.c says in a line what each does.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_STEPS_H
#define CVG_STEPS_H

#include "node/compat.h"

#include "node/backend/executor.h"
#include "node/backend/hooks.h"
#include "node/backend/transaction.h"
#include "node/backend/utility.h"

/*
 * Register our callbacks and hooks.  If the library is not preloaded, register only the few that
 * the data types need.
 */
extern void cvg_steps_install(bool preloaded);

/*
 * Marks the steps that every statement runs.  Most find nothing to do, so their cost
 * is that of fetching their code; the compiler puts such functions next to each other.
 */
#define CVG_HOT pg_attribute_hot

/* in the worker of a subscription */
extern void cvg_subscriber_finishes(bool prepares);
extern void cvg_subscriber_fails(void);
extern bool cvg_subscriber_watches_function(Oid function);
extern void cvg_subscriber_function_call(FmgrHookEventType event, FmgrInfo *flinfo, Datum *private);

/* in a session that asks for the leader */
extern void cvg_leader_executor_start(CvgExecution *e);
extern void cvg_leader_utility(CvgUtility *u);
extern void cvg_leader_object_access(ObjectAccessType access, Oid classid, Oid function, int subid,
									 void *arg);
extern bool cvg_leader_watches_function(Oid function);
extern void cvg_leader_function_call(FmgrHookEventType event, FmgrInfo *flinfo, Datum *private);
extern void cvg_leader_before_commit(void);
extern void cvg_leader_at_end(CvgXactEnd end);

/* before a commit or PREPARE TRANSACTION */
extern void cvg_clients_before_commit(void);
extern void cvg_labels_before_commit(void);
extern void cvg_removal_before_commit(void);
extern void cvg_router_before_commit(void);
extern void cvg_router_tables_before_commit(void);
extern void cvg_shard_session_before_commit(void);
extern void cvg_conversions_before_commit(void);
extern void cvg_large_objects_before_commit(void);
extern void cvg_runner_before_commit(void);
extern void cvg_partitions_before_commit(void);
extern void cvg_secret_values_before_commit(void);
extern void cvg_repack_before_commit(void);
extern void cvg_maintenance_before_commit(void);
extern void cvg_triggers_before_commit(void);
extern void cvg_triggers_before_prepare(void);
extern void cvg_unchanged_before_commit(void);
extern void cvg_turn_before_commit(void);
extern void cvg_sides_before_commit(void);
extern void cvg_subscribers_before_commit(void);
extern void cvg_migration_before_commit(void);
extern void cvg_local_migrations_before_commit(void);
extern void cvg_openings_before_commit(void);
extern void cvg_future_access_before_commit(void);
extern void cvg_applied_ids_before_commit(void);
extern void cvg_marks_before_commit(void);
extern void cvg_arrivals_before_commit(void);
extern void cvg_shelves_before_commit(void);
extern void cvg_states_before_commit(void);
extern void cvg_state_watch_before_commit(void);
extern void cvg_delete_truncated_duplicates(void);
extern void cvg_restatements_before_commit(void);
extern void cvg_truncated_before_commit(void);
extern void cvg_xactlog_before_commit(void);
extern void cvg_token_before_commit(void);
extern void cvg_truncated_before_prepare(void);
extern void cvg_xactlog_before_prepare(void);

/* at the end of a transaction */
extern void cvg_origins_at_end(CvgXactEnd end);
extern void cvg_progress_at_end(CvgXactEnd end);
extern void cvg_arrivals_at_end(CvgXactEnd end);
extern void cvg_state_watch_at_end(CvgXactEnd end);
extern void cvg_deleters_at_end(CvgXactEnd end);
extern void cvg_orders_at_end(CvgXactEnd end);
extern void cvg_xactlog_at_end(CvgXactEnd end);
extern void cvg_written_at_end(CvgXactEnd end);
extern void cvg_tool_session_at_end(CvgXactEnd end);
extern void cvg_turn_at_end(CvgXactEnd end);
extern void cvg_bids_at_end(CvgXactEnd end);
extern void cvg_peer_orders_at_end(CvgXactEnd end);
extern void cvg_wake_workers_at_end(CvgXactEnd end);
extern void cvg_smart_stop_at_end(CvgXactEnd end);
extern void cvg_descriptors_at_end(CvgXactEnd end);
extern void cvg_guarded_at_end(CvgXactEnd end);
extern void cvg_held_statements_at_end(CvgXactEnd end);
extern void cvg_levels_at_end(CvgXactEnd end);
extern void cvg_local_migrations_at_end(CvgXactEnd end);
extern void cvg_marks_at_end(CvgXactEnd end);
extern void cvg_migration_at_end(CvgXactEnd end);
extern void cvg_partitions_at_end(CvgXactEnd end);
extern void cvg_secret_values_at_end(CvgXactEnd end);
extern void cvg_relcache_at_end(CvgXactEnd end);
extern void cvg_repack_at_end(CvgXactEnd end);
extern void cvg_router_at_end(CvgXactEnd end);
extern void cvg_router_scans_at_end(CvgXactEnd end);
extern void cvg_router_tables_at_end(CvgXactEnd end);
extern void cvg_shard_session_at_end(CvgXactEnd end);
extern void cvg_runner_at_end(CvgXactEnd end);
extern void cvg_scope_at_end(CvgXactEnd end);
extern void cvg_shard_guard_at_end(CvgXactEnd end);
extern void cvg_statement_claims_at_end(CvgXactEnd end);
extern void cvg_states_at_end(CvgXactEnd end);
extern void cvg_terms_at_end(CvgXactEnd end);
extern void cvg_token_at_end(CvgXactEnd end);
extern void cvg_triggers_at_end(CvgXactEnd end);
extern void cvg_unchanged_at_end(CvgXactEnd end);

/* after its locks are released */
extern void cvg_tool_lock_after_locks(bool committed);
extern void cvg_throttle_after_locks(bool committed);
extern void cvg_levels_after_locks(bool committed);
extern void cvg_router_tables_after_locks(bool committed);

/* at the start and the end of a subtransaction */
extern void cvg_deferred_checks_subxact(SubXactEvent event, SubTransactionId subid,
										SubTransactionId parent);
extern void cvg_descriptors_subxact(SubXactEvent event, SubTransactionId subid,
									SubTransactionId parent);
extern void cvg_graves_subxact(SubXactEvent event, SubTransactionId subid, SubTransactionId parent);
extern void cvg_large_objects_subxact(SubXactEvent event, SubTransactionId subid,
									  SubTransactionId parent);
extern void cvg_levels_subxact(SubXactEvent event, SubTransactionId subid, SubTransactionId parent);
extern void cvg_migration_subxact(SubXactEvent event, SubTransactionId subid,
								  SubTransactionId parent);
extern void cvg_partitions_subxact(SubXactEvent event, SubTransactionId subid,
								   SubTransactionId parent);
extern void cvg_router_scans_subxact(SubXactEvent event, SubTransactionId subid,
									 SubTransactionId parent);
extern void cvg_shelves_subxact(SubXactEvent event, SubTransactionId subid,
								SubTransactionId parent);
extern void cvg_states_subxact(SubXactEvent event, SubTransactionId subid, SubTransactionId parent);
extern void cvg_turn_subxact(SubXactEvent event, SubTransactionId subid, SubTransactionId parent);
extern void cvg_written_subxact(SubXactEvent event, SubTransactionId own, SubTransactionId parent);
extern void cvg_xactlog_subxact(SubXactEvent event, SubTransactionId subid,
								SubTransactionId parent);

/* during a login */
extern void cvg_clients_authenticated(const char *database, const char *options);

/* around a utility statement */
extern void cvg_outdated_utility(CvgUtility *u);
extern void cvg_restore_utility(CvgUtility *u);
extern void cvg_clients_utility(CvgUtility *u);
extern void cvg_group_utility(CvgUtility *u);
extern void cvg_local_migrations_utility(CvgUtility *u);
extern void cvg_tools_utility(CvgUtility *u);
extern void cvg_dump_scope_utility(CvgUtility *u);
extern void cvg_colliding_keys_utility(CvgUtility *u);
extern void cvg_unknown_names_utility(CvgUtility *u);
extern void cvg_repack_utility(CvgUtility *u);
extern void cvg_held_statements_utility(CvgUtility *u);
extern void cvg_large_truncate_utility(CvgUtility *u);
extern void cvg_statement_claims_utility(CvgUtility *u);
extern void cvg_sides_utility(CvgUtility *u);
extern void cvg_maintenance_utility(CvgUtility *u);
extern void cvg_label_guards_utility(CvgUtility *u);
extern void cvg_auto_ddl_utility(CvgUtility *u);
extern void cvg_label_names_utility(CvgUtility *u);
extern void cvg_outdated_views_utility(CvgUtility *u);
extern void cvg_fit_tables_utility(CvgUtility *u);
extern void cvg_resync_utility(CvgUtility *u);
extern void cvg_ids_utility(CvgUtility *u);
extern void cvg_reasons_utility(CvgUtility *u);
extern void cvg_keys_utility(CvgUtility *u);
extern void cvg_unfinished_detach_utility(CvgUtility *u);
extern void cvg_bounds_utility(CvgUtility *u);
extern void cvg_deferred_checks_utility(CvgUtility *u);
extern void cvg_protect_utility(CvgUtility *u);
extern void cvg_copy_utility(CvgUtility *u);
extern void cvg_uncaptured_utility(CvgUtility *u);
extern void cvg_stop_workers_utility(CvgUtility *u);
extern void cvg_router_utility(CvgUtility *u);
extern void cvg_router_ddl_utility(CvgUtility *u);
extern void cvg_router_tables_utility(CvgUtility *u);
extern void cvg_shard_session_utility(CvgUtility *u);
extern void cvg_statement_utility(CvgUtility *u);
extern void cvg_lasting_snapshots_utility(CvgUtility *u);
extern void cvg_dump_utility(CvgUtility *u);
extern void cvg_literals_utility(CvgUtility *u);
extern void cvg_ids_copy_utility(CvgUtility *u);
extern void cvg_load_utility(CvgUtility *u);

/* after parse analysis */
extern CVG_HOT void cvg_branch_analyzed(ParseState *pstate, Query *query);
extern CVG_HOT void cvg_held_statements_analyzed(ParseState *pstate, Query *query);
extern CVG_HOT void cvg_column_lists_analyzed(ParseState *pstate, Query *query);
extern CVG_HOT void cvg_whole_rows_analyzed(ParseState *pstate, Query *query);
extern CVG_HOT void cvg_stars_analyzed(ParseState *pstate, Query *query);
extern CVG_HOT void cvg_repack_analyzed(ParseState *pstate, Query *query);
extern CVG_HOT void cvg_restore_analyzed(ParseState *pstate, Query *query);
extern CVG_HOT void cvg_dump_scope_analyzed(ParseState *pstate, Query *query);
extern CVG_HOT void cvg_group_analyzed(ParseState *pstate, Query *query);
extern CVG_HOT void cvg_own_statements_analyzed(ParseState *pstate, Query *query);
extern CVG_HOT void cvg_statement_claims_analyzed(ParseState *pstate, Query *query);

/* before a query is planned */
extern void cvg_held_partitions_planning(const CvgPlanning *planning);
extern CVG_HOT Query *cvg_router_planner(Query *parse);
extern CVG_HOT Query *cvg_ids_planner(Query *parse);
extern CVG_HOT Query *cvg_copied_values_planner(Query *parse);

/* when the planner has looked up a relation */
extern CVG_HOT void cvg_router_plan_relation(PlannerInfo *root, RelOptInfo *rel);
extern CVG_HOT void cvg_owner_plan_relation(PlannerInfo *root, RelOptInfo *rel);

/* around the phases of the executor */
extern void cvg_clients_executor_start(CvgExecution *e);
extern void cvg_outdated_views_executor_start(CvgExecution *e);
extern void cvg_group_executor_start(CvgExecution *e);
extern void cvg_joining_executor_start(CvgExecution *e);
extern void cvg_local_migrations_executor_finish(CvgExecution *e);
extern CVG_HOT void cvg_statement_claims_executor_start(CvgExecution *e);
extern CVG_HOT void cvg_router_executor_start(CvgExecution *e);
extern void cvg_shard_session_executor_start(CvgExecution *e);
extern void cvg_shard_session_executor_run(CvgExecution *e);
extern void cvg_held_partitions_executor_start(CvgExecution *e);
extern void cvg_stamp_executor_start(CvgExecution *e);
extern void cvg_levels_executor_start(CvgExecution *e);
extern CVG_HOT void cvg_lasting_snapshots_executor_start(CvgExecution *e);
extern void cvg_own_statements_executor_start(CvgExecution *e);
extern void cvg_guarded_executor_run(CvgExecution *e);
extern CVG_HOT void cvg_job_takers_executor_run(CvgExecution *e);
extern CVG_HOT void cvg_levels_executor_run(CvgExecution *e);
extern void cvg_statement_claims_executor_finish(CvgExecution *e);
extern void cvg_stamp_executor_finish(CvgExecution *e);
extern void cvg_own_statements_executor_finish(CvgExecution *e);
extern void cvg_ids_executor_end(CvgExecution *e);

/* when an object is created, altered, dropped or used */
extern CVG_HOT void cvg_ids_object_access(ObjectAccessType access, Oid classid, Oid objid,
										  int subid, void *arg);
extern void cvg_effects_object_access(ObjectAccessType access, Oid classid, Oid objid, int subid,
									  void *arg);
extern void cvg_names_object_access(ObjectAccessType access, Oid classid, Oid objid, int subid,
									void *arg);
extern void cvg_partitions_object_access(ObjectAccessType access, Oid classid, Oid objid, int subid,
										 void *arg);
extern void cvg_unreturned_object_access(ObjectAccessType access, Oid classid, Oid objid, int subid,
										 void *arg);
extern void cvg_detach_object_access(ObjectAccessType access, Oid classid, Oid objid, int subid,
									 void *arg);
extern void cvg_runner_object_access(ObjectAccessType access, Oid classid, Oid objid, int subid,
									 void *arg);
extern void cvg_schema_dump_object_access(ObjectAccessType access, Oid classid, Oid objid,
										  int subid, void *arg);
extern CVG_HOT void cvg_held_statements_object_access(ObjectAccessType access, Oid classid,
													  Oid objid, int subid, void *arg);
extern CVG_HOT void cvg_branch_users_object_access(ObjectAccessType access, Oid classid,
												   Oid function, int subid, void *arg);
extern CVG_HOT void cvg_branch_object_access(ObjectAccessType access, Oid classid, Oid objid,
											 int subid, void *arg);
extern CVG_HOT void cvg_outdated_object_access(ObjectAccessType access, Oid classid, Oid objid,
											   int subid, void *arg);
extern CVG_HOT void cvg_owner_object_access(ObjectAccessType access, Oid classid, Oid objid,
											int subid, void *arg);

/* when a function is looked up */
extern bool cvg_owner_watches_function(Oid function);
extern bool cvg_event_triggers_watches_function(Oid function);
extern bool cvg_ids_watches_function(Oid function);
extern bool cvg_held_statements_watches_function(Oid function);

/* around the call of a watched function */
extern void cvg_event_triggers_function_call(FmgrHookEventType event, FmgrInfo *flinfo,
											 Datum *private);
extern void cvg_owner_function_call(FmgrHookEventType event, FmgrInfo *flinfo, Datum *private);

/* at the start of the server */
extern void cvg_shmem_request(void);
extern void cvg_saved_stamps_request(void);
extern void cvg_key_filters_request(void);
extern void cvg_key_filters_startup(void);
extern void cvg_restores_request(void);
extern void cvg_restores_startup(void);
extern void cvg_waiters_request(void);
extern void cvg_waiters_startup(void);
extern void cvg_late_snapshots_request(void);
extern void cvg_lead_request(void);
extern void cvg_late_snapshots_startup(void);
extern void cvg_lead_startup(void);
extern void cvg_auto_join_request(void);
extern void cvg_auto_join_startup(void);
extern void cvg_shmem_startup(void);
extern void cvg_saved_stamps_startup(void);

#endif							/* CVG_STEPS_H */
