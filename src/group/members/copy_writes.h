/*-------------------------------------------------------------------------
 *
 * copy_writes.h
 *	  Finding out whether a copy or a dump of a node has writes that a member lacks.
 *
 * A physical copy that joins sends its whole change log to the group.  converge.auto_join must not
 * do that with somebody's experiments, but should with the last transactions of the original.
 *
 * A copy that has noticed that it is one has a new replica id, and its own writes are those since.
 * A disk snapshot notices nothing, so a member is asked whether the last write has reached it.
 *
 * A dump has no change log, and no trace of deleted rows.  So converge.unsent_writes gets the seq
 * of each origin's last write that some member may lack: the members that have it may be lost
 * together with the dumped node.  The member through which it joins must have these writes.
 * Until then, a dump of the restored database names them again.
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

/*
 * Return why this restored database must not join a member with that progress, which may be
 * NULL: the member lacks a write that the dump names.  Returns NULL if it has them all.
 */
extern const char *cvg_dump_unsent_problem(const char *progress);

#endif							/* CVG_MEMBERS_COPY_WRITES_H */
