/*-------------------------------------------------------------------------
 *
 * manager_state.h
 *	  The state of a database's manager process, in shared memory.
 *
 * Sessions change our configuration in tables, which the manager has to read again.  An "order" is
 * the notice of such a change.  Orders are only counted: a session increments one counter at
 * commit, and the manager sets a second counter to that value once it has acted.  A session can
 * thus wait until its change has taken effect.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SHMEM_MANAGER_STATE_H
#define CVG_SHMEM_MANAGER_STATE_H

#include "node/compat.h"

#include "node/shmem.h"

extern CvgDbArea cvg_manager_area;

/* Count an order like cvg_orders_give(), for a caller that holds CvgDb.lock exclusively. */
extern void cvg_orders_give_locked(CvgDb *db);

/* ----------------------------------------------------------------
 *		Functions that take CvgDb.lock
 * ----------------------------------------------------------------
 */

/*
 * Register this process as the manager of the database.  Returns false if there is a manager
 * already, or if none is wanted.
 */
extern bool cvg_manager_register(CvgDb *db);

/* Unregister this process as the manager.  Does nothing if it is not the manager. */
extern void cvg_manager_unregister(CvgDb *db);

/* Set the latch of the manager, if it runs. */
extern void cvg_wake_manager(CvgDb *db);

/* Return whether the manager runs, and set *wanted to whether it should, both as of one moment. */
extern bool cvg_manager_runs(CvgDb *db, bool *wanted);

/*
 * Set whether a manager should run.  It should not while DROP DATABASE or a similar command needs
 * our processes to disconnect from the database.
 */
extern void cvg_manager_set_wanted(CvgDb *db, bool wanted);

/* Record that the manager is about to exit on purpose, and is to be restarted at once. */
extern void cvg_manager_ask_restart(CvgDb *db);

/* Return when cvg_manager_ask_restart() was last called, or 0. */
extern TimestampTz cvg_manager_restart_asked_at(CvgDb *db);

/* Record that the manager has loaded the members from their table into shared memory. */
extern void cvg_members_set_read(CvgDb *db);

/* Count an order: a commit has changed our settings, or has paused or removed peers. */
extern void cvg_orders_give(CvgDb *db);

/* ----------------------------------------------------------------
 *		Functions that access one word, and may be called with or without the lock
 * ----------------------------------------------------------------
 */

/* Return the pid of the manager, or 0 if it does not run. */
extern pid_t cvg_manager_pid(const CvgDb *db);

/* Should a manager run?  See cvg_manager_set_wanted(). */
extern bool cvg_manager_wanted(const CvgDb *db);

/* Has the manager loaded the members into shared memory since this server started? */
extern bool cvg_members_are_read(const CvgDb *db);

/*
 * Return when the database's shared state was last reset, by cvg_boot_clock().  The members are
 * unknown from then until the manager loads them.
 */
extern int64 cvg_db_reset_at(const CvgDb *db);

/* Return the number of orders so far.  It may wrap around. */
extern uint32 cvg_orders_given(const CvgDb *db);

/* Return the number of orders that the manager has acted on. */
extern uint32 cvg_orders_followed(const CvgDb *db);

/* Has the manager yet to act on an order up to this cvg_orders_given()?  No lock is needed. */
extern bool cvg_orders_are_pending(const CvgDb *db, uint32 given);

/* Set the number of orders that the manager has acted on.  Only the manager calls this. */
extern void cvg_orders_set_followed(CvgDb *db, uint32 orders);

/*
 * Does any of our processes run in the database: the manager, a receiver, a backend that serves a
 * peer, or the vote worker, which asks other nodes for majority decisions?  Unlike the functions
 * above, this one takes CvgDb.lock.
 */
extern bool cvg_db_has_processes(CvgDb *db);

/*
 * Get and set whether our reports call this node fit (group/worker/readiness.c).  No lock needed.
 */
extern bool cvg_node_is_fit(const CvgDb *db);
extern void cvg_node_set_fit(CvgDb *db, bool is_fit);

/* Likewise whether they say that it counts for no side of a split (schema/turns/sides.c). */
extern bool cvg_node_stands_aside(const CvgDb *db);
extern void cvg_node_set_aside(CvgDb *db, bool stands_aside);

#endif							/* CVG_SHMEM_MANAGER_STATE_H */
