/*-------------------------------------------------------------------------
 *
 * resync_bystanders.h
 *	  The tables that the commands of a gap do not concern.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_COPY_RESYNC_BYSTANDERS_H
#define CVG_COPY_RESYNC_BYSTANDERS_H

#include "node/compat.h"

#include "nodes/pg_list.h"

/* After the commands: list those that a peer's spool has rows of, in mcxt. */
extern List *cvg_bystanders_find(const char *peer, MemoryContext mcxt);

/* Before the commands are run again: remove those whose descriptions they change. */
extern List *cvg_bystanders_confirm(List *bystanders);

/* Is this the peer's description of one of them? */
extern bool cvg_is_bystander(List *bystanders, uint64 descriptor);

#endif							/* CVG_COPY_RESYNC_BYSTANDERS_H */
