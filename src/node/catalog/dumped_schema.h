/*-------------------------------------------------------------------------
 *
 * dumped_schema.h
 *	  converge.dumped_schema: which replicated DDL commands the schema of a joining node includes.
 *
 * A node that joins a group first loads a dump of a member's schema, and later copies that member's
 * rows, beginning with the "first snapshot".  Replicated DDL commands are rows too, of the table
 * converge.commands, and must run here exactly if the dump does not include their effects.
 * dumped_schema.c has the rules.
 *
 * All functions need a transaction.  An argument "group" is the JSON of the member's
 * converge_internal.group_description, which has a version of its schema and the ids of its
 * commands.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_DUMPED_SCHEMA_H
#define CVG_CATALOG_DUMPED_SCHEMA_H

#include "node/compat.h"

/*
 * Record that the schema of a member has been loaded.  drop_commands is the literal of an array of
 * the commands that would drop it again, or NULL if the user has loaded the schema.
 */
extern void cvg_schema_note_load(const char *group, const char *drop_commands);

/* Return the SQL script that drops the schema that we have loaded, or NULL if there is none. */
extern char *cvg_schema_drop_script(void);

/* Has the member's schema changed since we loaded it?  False if we cannot drop and reload it. */
extern bool cvg_schema_is_outdated(const char *group);

/*
 * Return the id of a command that the loaded schema includes but the first snapshot lacks, or NULL.
 * Call this when converge.commands has the rows of that snapshot.
 */
extern char *cvg_schema_surplus_command(void);

/* Has cvg_schema_catch_up() committed? */
extern bool cvg_schema_is_caught_up(void);

/* Was the schema loaded from a member whose replicated commands keep changing it? */
extern bool cvg_schema_is_moving(void);

/*
 * Run the copied commands that the loaded schema lacks.  A command that fails is recorded as
 * failed, and so are all of them, without being run, if "run" is false because converge.accept_ddl
 * refuses the DDL of other nodes.
 */
extern void cvg_schema_run_missed(bool run);

/*
 * After the first snapshot, call cvg_schema_run_missed(), and let newer commands run from now on.
 * Does nothing unless we know which commands the loaded schema includes.
 */
extern void cvg_schema_catch_up(bool run);

/*
 * Record the time at which a user restores a dump of only the schema into a fresh database: one
 * that has no replicated table, and has run no replicated DDL.
 */
extern void cvg_schema_note_restore(void);

#endif							/* CVG_CATALOG_DUMPED_SCHEMA_H */
