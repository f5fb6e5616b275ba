/*-------------------------------------------------------------------------
 *
 * activity.h
 *	  Whether anything has happened on this server that periodic work has to look at.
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
