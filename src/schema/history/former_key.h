/*-------------------------------------------------------------------------
 *
 * former_key.h
 *	  Recognizing changes that identify their rows by a key which the table no longer has.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_PAST_FORMER_KEY_H
#define CVG_PAST_FORMER_KEY_H

#include "node/compat.h"

#include "storage/table/relinfo.h"

/*
 * If set, this is called before a locked table loses its tombstones, its records of deleted rows,
 * because its key or its options change.  A resync, which catches up by merging a peer's rows, sets
 * it while it runs commands (group/copy/resync_commands.c).
 */
extern void (*cvg_tombstones_end_hook) (Oid rootid);

#endif							/* CVG_PAST_FORMER_KEY_H */
