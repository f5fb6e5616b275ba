/*-------------------------------------------------------------------------
 *
 * pending_commands.h
 *	  converge.pending_commands: the replicated DDL commands that wait to be run in the background.
 *
 * Commands from other nodes that are meant to take long, such as CREATE INDEX CONCURRENTLY, are
 * queued here when they arrive (schema/run/background.c), and a background worker runs them in
 * order.  The id of a pending command is that of its row in converge.commands, the replicated table
 * by which DDL commands reach all nodes.
 *
 * All functions need a transaction, and allocate in the current memory context.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_PENDING_COMMANDS_H
#define CVG_CATALOG_PENDING_COMMANDS_H

#include "node/compat.h"

#include "core/base/base.h"

/* Marks a refresh for which a worker has taken a snapshot, which may be lost by now. */
#define CVG_PENDING_BEGUN	(-1)

/*
 * Marks a refresh that is to be tried again, and holds up nothing (schema/run/postponed_views.c).
 */
#define CVG_PENDING_POSTPONED	(-2)

/* A pending command. */
typedef struct CvgPendingCommand
{
	const char *id;
	Oid			relid;			/* the table, if it was known when the command arrived */
	List	   *names;			/* names (char *) of the relations that it concerns, in no order;
								 * "" for all */
	CvgStamp	seen;			/* our own timestamp in the stable clock when it arrived: up to
								 * there, all nodes had our writes; or one of the marks */
	bool		concurrent;		/* to be run with CONCURRENTLY; otherwise in one transaction */
	bool		detaches;		/* it detaches a partition of the table */
	Oid			new_index;		/* the index that an attempt has created, if any */
	bool		is_uncommitted; /* this transaction has queued it */
} CvgPendingCommand;

/*
 * Return all pending commands (CvgPendingCommand *) but the postponed ones, in the order of the
 * queue.  Sees the latest committed rows, whatever the isolation level.
 */
extern List *cvg_pending_all(void);

/* Likewise, return the postponed refreshes. */
extern List *cvg_pending_postponed(void);

/* Return the postponed refreshes and then the others, as this transaction's snapshot shows them. */
extern List *cvg_pending_in_snapshot(void);

/* Add what the view of a refresh may read to its names. */
extern void cvg_pending_add_sources(CvgPendingCommand *refresh);

/* Does a pending command refresh a materialized view? */
extern bool cvg_pending_is_refresh(const CvgPendingCommand *pending);

/* May a pending command use the relation with this name? */
extern bool cvg_pending_uses(const CvgPendingCommand *pending, CvgSlice name);

/*
 * May a command compute values or check rows with a function that reads this materialized view?
 * Any word of the text counts as a call, so the answer only justifies waiting for something that
 * ends.
 */
extern bool cvg_command_may_read_view(Node *stmt, const char *text, Oid view);

/* Return the name of a pending command's table or view, or "" if that is unknown. */
extern const char *cvg_pending_relation(const CvgPendingCommand *pending);

/* May one of two refreshes read the view of the other, or have the same? */
extern bool cvg_pending_share_view(const CvgPendingCommand *a, const CvgPendingCommand *b);

/* Return a number that tells a pending command from the others. */
extern uint32 cvg_pending_number(const CvgPendingCommand *pending);

/* Let others know that a refresh has its snapshot, until this transaction ends. */
extern void cvg_pending_announce_snapshot(const CvgPendingCommand *pending);

/* Has a worker announced that, or is one kept, so that later rows cannot get into the view? */
extern bool cvg_pending_has_snapshot(const CvgPendingCommand *pending);

/*
 * Before a peer's change of the table with this name: return whether one of these pending commands
 * is a refresh that reads it.  Raises ERRCODE_LOCK_NOT_AVAILABLE, to be retried, if such a refresh
 * has no snapshot yet (schema/run/background.c).
 */
extern bool cvg_yield_to_refreshes(List *commands, CvgSlice table);

/* Let others know that a refresh computes its view, until this subtransaction is rolled back. */
extern void cvg_pending_announce_computing(const CvgPendingCommand *pending);

/* Has a worker announced that? */
extern bool cvg_pending_is_computing(const CvgPendingCommand *pending);

/* Add a command at the end of the queue, unless it is queued already. */
extern void cvg_pending_add(const CvgPendingCommand *pending);

/* Store a command's fields "seen", "concurrent" and "new_index", and its last error or NULL. */
extern void cvg_pending_update(const CvgPendingCommand *pending, const char *error);

/* Put a command behind all others. */
extern void cvg_pending_move_to_end(const char *id);

/* Remove a command from the queue, and return whether it was there. */
extern bool cvg_pending_remove(const char *id);

/* Return the ids of the replicated commands that are here and not pending, as a JSON array. */
extern char *cvg_commands_not_pending(void);

#endif							/* CVG_CATALOG_PENDING_COMMANDS_H */
