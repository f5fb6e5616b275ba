/*-------------------------------------------------------------------------
 *
 * state_filter.h
 *	  Knowing which keys have no row in converge.states, without searching it.
 *
 * converge.states has the row states (the replication metadata) of recently written rows.
 * state_singles.c and states.c call these functions, which state_filter.c describes.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_STATE_STATE_FILTER_H
#define CVG_STATE_STATE_FILTER_H

#include "node/compat.h"

extern void cvg_state_filter_add(Oid relid, int64 keyhash);
extern bool cvg_state_filter_excludes(Oid relid, int64 keyhash);
extern void cvg_state_filter_missed(void);
extern uint64 cvg_state_filter_version(void);
extern void cvg_state_filter_distrust(void);

#endif							/* CVG_STATE_STATE_FILTER_H */
