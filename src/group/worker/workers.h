/*-------------------------------------------------------------------------
 *
 * workers.h
 *	  The tasks of the manager, apart from starting receivers.
 *
 * In each iteration of its loop, the manager (manager.c) calls the functions here, directly or
 * through the *janitor*, its table of periodic tasks (janitor.c).  A function whose name ends in
 * "_tend" checks whether there is work, and does it or starts a worker for it.  Those functions
 * must be called outside a transaction.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_WORKERS_H
#define CVG_WORKERS_H

#include "node/compat.h"

#include "node/shmem.h"

/*
 * Run the periodic tasks that are due.  Call outside a transaction; errors are logged, not raised.
 */
extern void cvg_janitor_run(CvgDb *db);

/*
 * Add the periodic task of a higher folder, to be run in each turn; there is room for two.  "what"
 * completes the message "could not ...".  Call from _PG_init().
 */
extern void cvg_janitor_add(const char *what, void (*run) (CvgDb *db));

/* Remove the history of old migrations that no member needs, if a round is due. */
extern void cvg_forgetting_tend(CvgDb *db);

/*
 * Start to LISTEN on converge.notify_channels.  Call once, outside a transaction.  If there are any
 * channels, TopMemoryContext becomes the current memory context.
 */
extern void cvg_listener_start(void);

/* Forward the notifications that have arrived since the last call to the other nodes. */
extern void cvg_listener_run(CvgDb *db);

/* Start the worker that compares tables with peers, if it is not running and has work. */
extern void cvg_comparer_tend(CvgDb *db);

/* Tell the worker that compares tables to stop, without waiting for it. */
extern void cvg_comparer_stop(void);

/* Start the worker that looks for orphans in large tables, if it is not running and has work. */
extern void cvg_orphan_worker_tend(CvgDb *db);

/* Tell that worker to stop, without waiting for it. */
extern void cvg_orphan_worker_stop(void);

/* Start the worker that recovers from branches, if it is not running and a branch is named. */
extern void cvg_recovery_worker_tend(CvgDb *db);

/* Tell that worker to stop, without waiting for it. */
extern void cvg_recovery_worker_stop(void);

/* Start the worker that moves the rights of bounded counters, if it may have work. */
extern void cvg_rights_tend(CvgDb *db);

/* Start the worker that runs pending DDL commands, if it is not running and one is due. */
extern void cvg_command_runner_tend(CvgDb *db);

/* Tell the worker that runs pending commands to stop, without waiting for it. */
extern void cvg_command_runner_stop(void);

/* Return the process id of the worker that runs pending commands, or 0 if none runs. */
extern pid_t cvg_command_runner_pid(void);

/*
 * Decide for which peers a receiver is to run, and say so in their slots.  Call in
 * TopMemoryContext.  Takes CvgDb.lock.
 */
extern void cvg_links_choose(CvgDb *db);

/*
 * Start a sender for the peer in this slot, if the peer cannot connect to us and needs a spare
 * connection.  Call in TopMemoryContext.
 */
extern void cvg_dialer_tend(CvgDb *db, int peer);

/* Tell all senders for the peer in this slot to stop, without waiting for them. */
extern void cvg_dialer_stop(int peer);

/*
 * For the launcher, at its start and after a reload: publish what converge.auto_join asks for.
 * Returns the name of the database that it concerns, or "".  The result changes at the next call.
 */
extern const char *cvg_auto_join_configure(void);

/*
 * For the launcher: start the worker of converge.auto_join in that database, if an attempt is due.
 * dboid is InvalidOid if it does not exist.  "probe" says that the extension or the settings of a
 * database may have changed.  Returns when to call again at the latest.
 */
extern TimestampTz cvg_auto_join_tend(Oid dboid, bool probe, TimestampTz now);

#endif							/* CVG_WORKERS_H */
