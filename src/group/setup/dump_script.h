/*-------------------------------------------------------------------------
 *
 * dump_script.h
 *	  Running the script that pg_dump has written.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SETUP_DUMP_SCRIPT_H
#define CVG_SETUP_DUMP_SCRIPT_H

#include "node/compat.h"

#define CVG_LOAD_BY_HAND_HINT \
	"You can load the output of pg_dump --schema-only yourself, and call join_group() again."

/*
 * Run a script in the current transaction, and undo its SET commands afterwards.  The text is
 * modified.  "tables" is a JSON array with the names of the tables that the group replicates.
 */
extern void cvg_run_dump_script(char *script, const char *tables);

#endif							/* CVG_SETUP_DUMP_SCRIPT_H */
