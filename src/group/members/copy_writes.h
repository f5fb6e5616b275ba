/*-------------------------------------------------------------------------
 *
 * copy_writes.h
 *	  Finding out whether a copy of a node has writes of its own.
 *
 * A physical copy that joins sends its whole change log to the group.  converge.auto_join must not
 * do that with somebody's experiments, but should with the last transactions of the original.
 *
 * A copy that has noticed that it is one has a new replica id, and its own writes are those since.
 * A disk snapshot notices nothing, so a member is asked whether the last write has reached it.
 *
 * A dump has no change log, and no trace of deleted rows.  So it names the last write that its node
 * had yet to send, in converge.unsent_writes (group/setup/restored.c).
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_MEMBERS_COPY_WRITES_H
#define CVG_MEMBERS_COPY_WRITES_H

#include "node/compat.h"

#include "node/shmem.h"

/*
 * Has this copy changed rows or the schema, unknown to the member at the address?  What it has done
 * since its server was started or promoted counts only with since_start.  Needs a transaction.
 */
extern bool cvg_copy_has_own_writes(const char *member, const char *address, bool since_start);

#endif							/* CVG_MEMBERS_COPY_WRITES_H */
