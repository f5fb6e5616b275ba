/*-------------------------------------------------------------------------
 *
 * manager_state.h
 *	  Whether the manager of a database runs, and the orders that sessions give it.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SHMEM_MANAGER_STATE_H
#define CVG_SHMEM_MANAGER_STATE_H

#include "node/compat.h"

#include "node/shmem.h"

extern CvgDbArea cvg_manager_area;

/* Like cvg_orders_give(), for a caller that holds CvgDb.lock exclusively. */
extern void cvg_orders_give_locked(CvgDb *db);

/* ----------------------------------------------------------------
 *		These take CvgDb.lock
 * ----------------------------------------------------------------
 */

/* Become the manager of the database; false if there is one, or none is wanted. */
extern bool cvg_manager_register(CvgDb *db);

/* Stop being the manager, if this process is. */
extern void cvg_manager_unregister(CvgDb *db);

/* Set the latch of the manager, if it runs. */
extern void cvg_wake_manager(CvgDb *db);

/* Does the manager run, and is it wanted?  Both as of one moment. */
extern bool cvg_manager_runs(CvgDb *db, bool *wanted);

/* Our processes must leave the database while DROP DATABASE or the like runs. */
extern void cvg_manager_set_wanted(CvgDb *db, bool wanted);

/* The manager is about to exit, and is to be started again at once. */
extern void cvg_manager_ask_restart(CvgDb *db);

/* When it did that last. */
extern TimestampTz cvg_manager_restart_asked_at(CvgDb *db);

/* The manager has read the members from their table. */
extern void cvg_members_set_read(CvgDb *db);

/* A commit has changed our settings, or has paused or forgotten peers. */
extern void cvg_orders_give(CvgDb *db);

/* ----------------------------------------------------------------
 *		These access one word, with or without the lock
 * ----------------------------------------------------------------
 */

/* 0 if the manager does not run. */
extern pid_t cvg_manager_pid(const CvgDb *db);

/* See cvg_manager_set_wanted(). */
extern bool cvg_manager_wanted(const CvgDb *db);

/* Has the manager read the members since this server started? */
extern bool cvg_members_are_read(const CvgDb *db);

/* When the slot began without them, by cvg_boot_clock(). */
extern int64 cvg_db_reset_at(const CvgDb *db);

/* The number of orders so far. */
extern uint32 cvg_orders_given(const CvgDb *db);

/* How many of them the manager has followed. */
extern uint32 cvg_orders_followed(const CvgDb *db);

/* For the manager only. */
extern void cvg_orders_set_followed(CvgDb *db, uint32 orders);

/*
 * Does a manager, a receiver, a backend that serves a peer or the vote worker run?  Takes
 * CvgDb.lock.
 */
extern bool cvg_db_has_processes(CvgDb *db);

#endif							/* CVG_SHMEM_MANAGER_STATE_H */
