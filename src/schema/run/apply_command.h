/*-------------------------------------------------------------------------
 *
 * apply_command.h
 *	  Acting on a command or note that has not come in an entry.
 *
 * replication/schema_calls.h has the functions for those that have.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SCHEMA_RUN_APPLY_COMMAND_H
#define CVG_SCHEMA_RUN_APPLY_COMMAND_H

#include "node/compat.h"

/*
 * Act on the command or note that has just been stored under this id, unless it was seen before.
 * Call in an apply transaction, with a snapshot.
 */
extern void cvg_apply_stored(const char *id);

#endif							/* CVG_SCHEMA_RUN_APPLY_COMMAND_H */
