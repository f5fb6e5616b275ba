/*-------------------------------------------------------------------------
 *
 * dumped_schema.h
 *	  The commands that the schema of a joining node includes.  All functions need a transaction.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_DUMPED_SCHEMA_H
#define CVG_CATALOG_DUMPED_SCHEMA_H

#include "node/compat.h"

/*
 * Record the schema of a member as of its converge_internal.group_description.  drop_commands is an
 * array, or NULL if the user has loaded the schema.
 */
extern void cvg_schema_note_load(const char *group, const char *drop_commands);

/* The commands that drop what we have loaded; NULL if there are none. */
extern char *cvg_schema_drop_script(void);

/* Did we load the schema, and has the peer's changed since? */
extern bool cvg_schema_is_outdated(const char *group);

/* With the first snapshot: the id of a command that the schema includes and it lacks, or NULL. */
extern char *cvg_schema_surplus_command(void);

/* Has cvg_schema_catch_up() committed? */
extern bool cvg_schema_is_caught_up(void);

/* Was the schema loaded from a member whose replicated commands keep changing it? */
extern bool cvg_schema_is_moving(void);

/* Run the commands of a snapshot that the schema lacks, or record them as not run. */
extern void cvg_schema_run_missed(bool run);

/*
 * After the first snapshot: like cvg_schema_run_missed(), and let newer commands run from now on.
 */
extern void cvg_schema_catch_up(bool run);

/* For a session that is restoring a dump of the schema alone. */
extern void cvg_schema_note_restore(void);

#endif							/* CVG_CATALOG_DUMPED_SCHEMA_H */
