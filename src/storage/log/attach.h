/*-------------------------------------------------------------------------
 *
 * attach.h
 *	  How a process gets at the shared memory of its database.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_LOG_ATTACH_H
#define CVG_LOG_ATTACH_H

#include "node/compat.h"

#include "node/shmem.h"

/*
 * This database's slot, ready for use.  ERROR if preloading, the extension, the node name or the
 * manager is missing.
 */
extern CvgDb *cvg_db(void);

/*
 * Before counting other nodes: wait until the manager has read them after a start.  ERROR if it
 * does not.
 */
extern void cvg_await_members(CvgDb *db);

#endif							/* CVG_LOG_ATTACH_H */
