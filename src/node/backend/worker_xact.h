/*-------------------------------------------------------------------------
 *
 * worker_xact.h
 *	  Beginning and ending the transactions of our background workers.
 *
 * Our workers use these functions instead of StartTransactionCommand() and its relatives.
 * worker_xact.c explains why.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_BACKEND_WORKER_XACT_H
#define CVG_BACKEND_WORKER_XACT_H

#include "node/compat.h"

/* Is this process one of our background workers? */
extern bool cvg_is_worker(void);

/*
 * Begin a READ COMMITTED transaction that may write.  It has no snapshot yet; cvg_sql_begin() also
 * takes one.  The transaction's memory context becomes the current one.
 */
extern void cvg_worker_begin(void);

/* Commit the transaction.  TopMemoryContext becomes the current memory context. */
extern void cvg_worker_commit(void);

/*
 * Abort the transaction, if there is one, and release what an error may have left behind outside a
 * transaction, such as LWLocks.  TopMemoryContext becomes the current memory context.
 */
extern void cvg_worker_abort(void);

/* Advance statement_timestamp(), for the next piece of work in the same transaction. */
extern void cvg_worker_next_statement(void);

/*
 * Show the worker as active in pg_stat_activity, with this text as its query, until it calls
 * cvg_worker_idle().  Without such a text it is active only during its transactions.
 */
extern void cvg_worker_activity(const char *text);

/*
 * Show the worker as idle, process pending cache invalidations, and flush statistics if that is
 * due.  A worker's main loop calls this before it waits.
 */
extern void cvg_worker_idle(void);

/* Add the pending counts to the cumulative statistics at once.  Call outside a transaction. */
extern void cvg_worker_flush_stats(void);

#endif							/* CVG_BACKEND_WORKER_XACT_H */
