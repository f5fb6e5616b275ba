/*-------------------------------------------------------------------------
 *
 * background.h
 *	  Queuing received commands for a background worker, and waiting for the queued ones.
 *
 * A queued command is called pending.  All functions need a transaction.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SCHEMA_RUN_BACKGROUND_H
#define CVG_SCHEMA_RUN_BACKGROUND_H

#include "node/compat.h"

#include "node/catalog/commands.h"
#include "node/catalog/pending_commands.h"

/*
 * Return the subcommand of an ALTER TABLE ... DETACH PARTITION that says CONCURRENTLY or FINALIZE,
 * or NULL for any other statement.
 */
extern AlterTableCmd *cvg_concurrent_detach(Node *stmt);

/* Return the partition of a table that has begun to be detached concurrently, or InvalidOid. */
extern Oid	cvg_leaving_partition(Oid relid);

/* Return the pending command of another node that detaches a partition of a table, or NULL. */
extern const CvgPendingCommand *cvg_pending_detach(Oid relid);

/* ERROR if a table has a leaving partition. */
extern void cvg_check_none_leaving(Oid relid);

/* Is the statement of a kind that the background worker runs? */
extern bool cvg_belongs_in_background(Node *stmt);

/* Raise ERRCODE_LOCK_NOT_AVAILABLE, saying that a pending command has not finished yet. */
pg_noreturn extern void cvg_background_report(const CvgPendingCommand *pending);

/* Runs a pending command in the current transaction. */
typedef void (*CvgRunFn) (const CvgCommand *command);

/*
 * Queue a received command if it belongs in the background, or skip it if it is a REFRESH that a
 * later one replaces, and return true.  Otherwise return false, and the caller runs it, and calls
 * cvg_view_wait_end().  has_rows says that its transaction also changes users' tables.
 *
 * Raises ERRCODE_LOCK_NOT_AVAILABLE, to be retried, if the command may depend on a pending one.  If
 * this transaction has queued that pending command itself, it is passed to "run" instead.
 */
extern bool cvg_background_take(const CvgCommand *command, CvgRunFn run, bool resyncing,
								bool has_rows);

/* Tell other processes that this transaction adds a refresh to the queue. */
extern void cvg_background_announce_refresh(void);

/*
 * Raise ERRCODE_LOCK_NOT_AVAILABLE while a pending command concerns a replicated table, so that a
 * note about the table waits.  With "routing", only a DETACH that has not begun counts, since its
 * partition is not hidden yet.
 */
extern void cvg_background_check_table(Oid relid, bool routing);

/*
 * Raise ERRCODE_LOCK_NOT_AVAILABLE while a DETACH is pending.  A node that copies our rows would
 * run it first, and then get the partition's rows as those of the parent.  Call with the tables
 * locked.
 */
extern void cvg_background_check_copy(void);

/*
 * Make a user's statement wait until it depends on no pending command.  Raises
 * ERRCODE_LOCK_NOT_AVAILABLE at lock_timeout, and within seconds if waiting could deadlock.
 */
extern void cvg_background_await(Node *stmt, const char *text, bool is_top_level);

#endif							/* CVG_SCHEMA_RUN_BACKGROUND_H */
