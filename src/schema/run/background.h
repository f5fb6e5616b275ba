/*-------------------------------------------------------------------------
 *
 * background.h
 *	  Commands of other nodes that run beside replication, and what has to wait for them.
 *
 * All functions need a transaction.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SCHEMA_RUN_BACKGROUND_H
#define CVG_SCHEMA_RUN_BACKGROUND_H

#include "node/compat.h"

#include "node/catalog/commands.h"

/*
 * The subcommand of a statement that detaches a partition CONCURRENTLY, or finishes that; or NULL.
 */
extern AlterTableCmd *cvg_concurrent_detach(Node *stmt);

/* Has a partition of this table begun to be detached concurrently? */
extern bool cvg_is_detaching(Oid relid);

/*
 * For a command that has just arrived.  Returns true if it is left to the background.  Otherwise
 * it may be run now: ERROR, to be retried, while it may need a command that is not done yet.
 * "run" is for a command that this transaction has left to the background, and then needs.
 */
typedef void (*CvgRunFn) (const CvgCommand *command);
extern bool cvg_background_take(const CvgCommand *command, CvgRunFn run, bool resyncing);

/*
 * That ERROR for a note about a table.  With "routing", only until a partition takes no more rows.
 */
extern void cvg_background_check_table(Oid relid, bool routing);

/* For a user's command: wait until it needs no such command, or raise that ERROR if we cannot. */
extern void cvg_background_await(Node *stmt, const char *text, bool is_top_level);

#endif							/* CVG_SCHEMA_RUN_BACKGROUND_H */
