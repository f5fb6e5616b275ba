/*-------------------------------------------------------------------------
 *
 * state_pack_search.h
 *	  Finding the row state of a key in the packs of its table.
 *
 * states.c calls this when a key has no row in converge.states.  The functions are described in
 * state_pack_search.c.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_STATE_STATE_PACK_SEARCH_H
#define CVG_STATE_STATE_PACK_SEARCH_H

#include "node/compat.h"

#include "storage/state/state_search.h"

extern bool cvg_packed_state_find(const CvgStateKey *key, Snapshot snapshot, bool others,
								  CvgStoredState *out);
extern uint32 cvg_state_packs_layers(CvgRel *rel, int64 keyhash);
extern void cvg_state_packs_forget(bool aborted);

#endif							/* CVG_STATE_STATE_PACK_SEARCH_H */
