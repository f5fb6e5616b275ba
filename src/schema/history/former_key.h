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

extern bool cvg_is_former_key(Oid rootid, const CvgDescriptor *theirs);

/*
 * Called before a locked table loses its tombstones, since its key or its options change.  It is
 * set while a resync runs commands.
 */
extern void (*cvg_tombstones_end_hook) (Oid rootid);

#endif							/* CVG_PAST_FORMER_KEY_H */
