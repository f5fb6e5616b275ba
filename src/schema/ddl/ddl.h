/*-------------------------------------------------------------------------
 *
 * ddl.h
 *	  What the event triggers in ddl.c call in the files beside it.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_API_DDL_DDL_H
#define CVG_API_DDL_DDL_H

#include "node/compat.h"

#include "nodes/parsenodes.h"

/*
 * partitions.c.  The first returns the partition that a subcommand attaches or detaches, or
 * InvalidOid.
 */
extern Oid	cvg_partition_named(const AlterTableCmd *cmd);
extern void cvg_check_before_attach(Oid parent, Oid partition);
extern void cvg_partition_attached(Oid partition);
extern void cvg_partition_detached(Oid partition);
extern void cvg_widen_default_partitions(void);

/* keys.c: before a command is sent, raise the barriers that it will need. */
extern void cvg_keys_foresee(Node *stmt);

/* keys.c: is this session running a script of pg_dump or pg_restore? */
extern bool cvg_session_restores_dump(void);

/* child_columns.c: after ADD COLUMN, let the children of a table take its rows by position. */
extern void cvg_order_children(Oid parent);

/* serial_key.c */
extern List *cvg_number_new_keys(List *columns);

/*
 * schema_tables.c: replicate a new schema if the node asks for that, and a table if its schema
 * does.
 */
extern void cvg_schema_made(Oid schema);
extern void cvg_schema_table_made(Oid relid, bool dumped);

/* schema_tables.c: would the table be replicated if it were created as it is now? */
extern bool cvg_schema_wants_table(Oid relid);

/* schema_tables.c: will all nodes run the running command, as far as is known? */
extern bool cvg_command_is_for_all_nodes(void);

#endif							/* CVG_API_DDL_DDL_H */
