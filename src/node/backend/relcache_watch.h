/*-------------------------------------------------------------------------
 *
 * relcache_watch.h
 *	  Hearing of invalidated relations.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_BACKEND_RELCACHE_WATCH_H
#define CVG_BACKEND_RELCACHE_WATCH_H

#include "node/compat.h"

#include "utils/inval.h"

/* Like CacheRegisterRelcacheCallback(), of which the server allows ten for all its libraries. */
extern void cvg_watch_relcache(RelcacheCallbackFunction callback);

extern uint64 cvg_relations_version(void);

#endif							/* CVG_BACKEND_RELCACHE_WATCH_H */
