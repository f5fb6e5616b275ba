/*-------------------------------------------------------------------------
 *
 * resync_bystanders.h
 *	  Finding the bystanders: the tables that the commands of a resync do not affect.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_COPY_RESYNC_BYSTANDERS_H
#define CVG_COPY_RESYNC_BYSTANDERS_H

#include "node/compat.h"

#include "nodes/pg_list.h"

/*
 * Return the bystanders among the tables in a peer's spool, allocated in mcxt.  Call in the
 * transaction that has run the commands.
 */
extern List *cvg_bystanders_find(const char *peer, MemoryContext mcxt);

/*
 * Return the list without the tables whose descriptors the commands change.  Call after the
 * rollback, before the commands run again.
 */
extern List *cvg_bystanders_confirm(List *bystanders);

/* Is this the hash of the peer's descriptor for a table in the list? */
extern bool cvg_is_bystander(List *bystanders, uint64 descriptor);

#endif							/* CVG_COPY_RESYNC_BYSTANDERS_H */
