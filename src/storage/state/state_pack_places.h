/*-------------------------------------------------------------------------
 *
 * state_pack_places.h
 *	  Remembering the TIDs of a table's packs of row states, to spare index searches.
 *
 * Only state_pack_search.c uses this.  The functions are described in state_pack_places.c.
 *
 * A *place* is the last hash and the TID of a pack in the lowest layer, which has most of the
 * states.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_STATE_STATE_PACK_PLACES_H
#define CVG_STATE_STATE_PACK_PLACES_H

#include "node/compat.h"

#include "storage/itemptr.h"

/* The places that this process knows for one table. */
typedef struct CvgPackPlaces CvgPackPlaces;

extern CvgPackPlaces *cvg_pack_places_create(Oid relid, MemoryContext mcxt);
extern bool cvg_pack_places_find(const CvgPackPlaces *places, int64 keyhash, ItemPointerData *tid);
extern void cvg_pack_places_missed(CvgPackPlaces *places, int64 first, int64 last,
								   ItemPointerData tid);

#endif							/* CVG_STATE_STATE_PACK_PLACES_H */
