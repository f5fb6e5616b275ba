/*-------------------------------------------------------------------------
 *
 * state_filter.h
 *	  Which keys have no row in converge.states.  For state_singles.c and states.c.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_TABLE_STATE_FILTER_H
#define CVG_TABLE_STATE_FILTER_H

#include "node/compat.h"

extern void cvg_state_filter_add(Oid relid, int64 keyhash);
extern bool cvg_state_filter_excludes(Oid relid, int64 keyhash);
extern void cvg_state_filter_missed(void);
extern uint64 cvg_state_filter_version(void);
extern void cvg_state_filter_distrust(void);

#endif							/* CVG_TABLE_STATE_FILTER_H */
