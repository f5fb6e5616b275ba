/*-------------------------------------------------------------------------
 *
 * workers.h
 *	  What the manager does besides its receivers: housekeeping, listening, comparing tables.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_WORKERS_H
#define CVG_WORKERS_H

#include "node/compat.h"

#include "node/shmem.h"

/* Run the housekeeping that is due.  Call outside a transaction; errors are logged, not raised. */
extern void cvg_janitor_run(CvgDb *db);

/* A task of the janitor: remove old commands, if it is time.  Makes its own transactions. */
extern void cvg_forgetting_tend(CvgDb *db);

/* Start listening on converge.notify_channels; forward notifications, once per turn. */
extern void cvg_listener_start(void);
extern void cvg_listener_run(CvgDb *db);

/*
 * Start the comparer if a table is due (outside a transaction); tell it to stop, without waiting.
 */
extern void cvg_comparer_tend(CvgDb *db);
extern void cvg_comparer_stop(void);

/* Likewise for the process that runs pending commands. */
extern void cvg_command_runner_tend(CvgDb *db);
extern void cvg_command_runner_stop(void);
extern pid_t cvg_command_runner_pid(void);	/* 0 if none runs */

/*
 * Start a sender for one peer slot if it needs one; tell all its senders to stop, without
 * waiting.
 */
extern void cvg_dialer_tend(CvgDb *db, int peer);
extern void cvg_dialer_stop(int peer);

#endif							/* CVG_WORKERS_H */
