/*-------------------------------------------------------------------------
 *
 * keep.h
 *	  What the manager does besides its receivers: housekeeping, listening, comparing tables.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_KEEP_KEEP_H
#define CVG_KEEP_KEEP_H

#include "compat.h"

#include "shmem.h"

/* Do what is due.  Outside of a transaction; errors are logged, not raised. */
extern void cvg_janitor_run(CvgDb *db);

/* Listen to the channels of converge.notify_channels: once, and in every turn. */
extern void cvg_listener_start(void);
extern void cvg_listener_run(CvgDb *db);

/* Outside of a transaction: start the worker that compares tables if one is due; end it, without waiting for that. */
extern void cvg_comparer_tend(CvgDb *db);
extern void cvg_comparer_stop(void);

#endif							/* CVG_KEEP_KEEP_H */
