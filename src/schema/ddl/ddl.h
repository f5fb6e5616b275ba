/*-------------------------------------------------------------------------
 *
 * ddl.h
 *	  What the event triggers in ddl.c, and the files beside it, call in this folder.
 *
 * Each function is described at its definition.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_API_DDL_DDL_H
#define CVG_API_DDL_DDL_H

#include "node/compat.h"

#include "nodes/parsenodes.h"

/* partitions.c */
extern Oid	cvg_partition_named(const AlterTableCmd *cmd);
extern void cvg_check_before_attach(Oid parent, Oid partition, PartitionBoundSpec *bound);
extern void cvg_partition_attached(Oid partition);
extern void cvg_partition_detached(Oid partition, Oid parent);
extern const struct CvgPartitionBounds *cvg_detached_bounds(void);
extern void cvg_widen_default_partitions(void);

/* keys.c */
extern void cvg_keys_foresee(Node *stmt);
extern bool cvg_session_restores_dump(void);

/* future_access.c */

/* Note that a statement has created or altered a table, which is placed at the commit. */
extern void cvg_table_migrated(Oid relid, Node *stmt);

/* child_columns.c */
extern void cvg_order_children(Oid parent);

/* secret_values.c */
extern void cvg_keep_secrets(List *columns);

/* serial_key.c */
extern List *cvg_number_new_keys(List *columns);

/* schema_tables.c */
extern void cvg_schema_made(Oid schema);
extern void cvg_schema_table_made(Oid relid, bool dumped);
extern bool cvg_schema_wants_table(Oid relid);
extern bool cvg_command_is_for_all_nodes(void);

/* store_names.c */

/* After tables or schemas were renamed, rename the key-value stores in converge.placement too. */
extern void cvg_stores_follow(void);

/* Return the name under which converge.placement lists a table. */
extern char *cvg_placement_name(Oid relid);

/* Record the current definitions of the replicated tables among these (history/history.h). */
extern void cvg_note_definitions_of(List *relids);

/* ---- subscriptions.c ---- */

/* After CREATE or ALTER SUBSCRIPTION, have the rows of its new tables passed on, or refuse it. */
extern void cvg_subscription_changed(Node *stmt);

#endif							/* CVG_API_DDL_DDL_H */
