/*-------------------------------------------------------------------------
 *
 * state_pack_search.h
 *	  Finding the state of a key in the packs of its table.  Only if cvg_state_packs_exist().
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_TABLE_STATE_PACK_SEARCH_H
#define CVG_TABLE_STATE_PACK_SEARCH_H

#include "node/compat.h"

#include "storage/table/state_search.h"

extern bool cvg_packed_state_find(const CvgStateKey *key, Snapshot snapshot, bool others,
								  CvgStoredState *out);
extern uint32 cvg_state_packs_layers(CvgRel *rel, int64 keyhash);
extern void cvg_state_packs_forget(bool aborted);

#endif							/* CVG_TABLE_STATE_PACK_SEARCH_H */
