/*-------------------------------------------------------------------------
 *
 * activity.h
 *	  Whether anything has happened on this server that periodic work has to look at.
 *
 * Periodic work, such as the retry of rows that violate a constraint, remembers
 * cvg_activity_version(), so that it can tell whether anything has changed since its last pass.  A
 * "routine" commit is one of our own that such work need not look at.  The exported functions are
 * described in activity.c.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SHMEM_ACTIVITY_H
#define CVG_SHMEM_ACTIVITY_H

#include "node/compat.h"

#include "node/shmem.h"

extern CvgDbArea cvg_activity_area;

extern uint64 cvg_activity_version(void);
extern void cvg_commit_is_routine(CvgDb *db);

#endif							/* CVG_SHMEM_ACTIVITY_H */
