/*-------------------------------------------------------------------------
 *
 * state_pack_places.h
 *	  Where a process has seen the packs in the lowest layer of a table.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_TABLE_STATE_PACK_PLACES_H
#define CVG_TABLE_STATE_PACK_PLACES_H

#include "node/compat.h"

#include "storage/itemptr.h"

typedef struct CvgPackPlaces CvgPackPlaces;

extern CvgPackPlaces *cvg_pack_places_create(Oid relid, MemoryContext mcxt);
extern bool cvg_pack_places_find(const CvgPackPlaces *places, int64 keyhash, ItemPointerData *tid);
extern void cvg_pack_places_missed(CvgPackPlaces *places, int64 first, int64 last,
								   ItemPointerData tid);

#endif							/* CVG_TABLE_STATE_PACK_PLACES_H */
