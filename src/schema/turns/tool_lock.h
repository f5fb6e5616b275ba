/*-------------------------------------------------------------------------
 *
 * tool_lock.h
 *	  Making the advisory lock of a migration tool count on all reachable nodes.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_TURNS_TOOL_LOCK_H
#define CVG_TURNS_TOOL_LOCK_H

#include "node/compat.h"

#include "node/shmem.h"

/* Has this session a lock whose claim it may have to make or renew?  Every write asks that. */
extern bool cvg_tool_lock_is_due;

/* Look for the lock of a tool.  Call when the session reads a version table. */
extern void cvg_tool_lock_find(void);

/* What a session is about to do. */
typedef enum CvgToolWrite
{
	CVG_TOOL_WRITES_ROWS,		/* as any application does */
	CVG_TOOL_RUNS_COMMAND,
	CVG_TOOL_RECORDS			/* it writes a version table */
} CvgToolWrite;

/*
 * Claim the lock if that is due.  Call before a step or a record.  Raises a serialization failure
 * if the tool of another node has that claim, or has changed the versions since we read them.
 */
extern void cvg_tool_lock_claim(CvgToolWrite write);

/* End the claims that have lapsed.  For the manager. */
extern void cvg_tool_locks_tend(CvgDb *db);

#endif							/* CVG_TURNS_TOOL_LOCK_H */
