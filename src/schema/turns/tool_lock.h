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

/* Has this session a lock that it has yet to claim?  Every write asks that. */
extern bool cvg_tool_lock_is_due;

/* Look for the lock of a tool.  Call when the session reads a version table. */
extern void cvg_tool_lock_find(void);

/*
 * Claim the lock if that is due.  Call before a step or a record.  Raises a serialization failure
 * if the tool of another node has that claim, or has changed the versions since we read them.
 */
extern void cvg_tool_lock_claim(void);

#endif							/* CVG_TURNS_TOOL_LOCK_H */
