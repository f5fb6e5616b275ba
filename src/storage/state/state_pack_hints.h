/*-------------------------------------------------------------------------
 *
 * state_pack_hints.h
 *	  Remembering the TIDs of a table's packs of row states, to spare index searches.
 *
 * Only state_pack_search.c uses this.  The functions are described in state_pack_hints.c.
 *
 * A *hint* is the last hash and the TID of a pack in the lowest layer, which has most of the
 * states.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_STATE_STATE_PACK_HINTS_H
#define CVG_STATE_STATE_PACK_HINTS_H

#include "node/compat.h"

#include "storage/itemptr.h"

/* The hints that this process knows for one table. */
typedef struct CvgPackHints CvgPackHints;

extern CvgPackHints *cvg_pack_hints_create(Oid relid, MemoryContext mcxt);
extern bool cvg_pack_hints_find(const CvgPackHints *hints, int64 keyhash, ItemPointerData *tid);
extern void cvg_pack_hints_missed(CvgPackHints *hints, int64 first, int64 last,
								   ItemPointerData tid);

#endif							/* CVG_STATE_STATE_PACK_HINTS_H */
