/*-------------------------------------------------------------------------
 *
 * attach.h
 *	  Attaching a process to the shared memory of its database.
 *
 * Each database that is a node has a slot in shared memory, a CvgDb.  Nearly all code that
 * replicates begins by calling cvg_db() to get that slot.
 *
 * A slot is *current* if its identity is loaded, and is not left from a dropped extension.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_LOG_ATTACH_H
#define CVG_LOG_ATTACH_H

#include "node/compat.h"

#include "node/shmem.h"

/*
 * Return this database's slot, with the node's identity loaded.  The first call may wait for the
 * manager.  Raises an ERROR if the library is not preloaded, or the extension, the node name or the
 * manager is missing.
 */
extern CvgDb *cvg_db(void);

/*
 * Wait until the manager has loaded the list of members after a start of the server.  Call this
 * before counting nodes, or this node would seem to be alone.  Raises an ERROR on a timeout.
 */
extern void cvg_await_members(CvgDb *db);

/* Wait while a restored or promoted node is catching up.  Returns false if there was no need. */
extern bool cvg_await_catch_up(CvgDb *db);

#endif							/* CVG_LOG_ATTACH_H */
