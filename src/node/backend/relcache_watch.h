/*-------------------------------------------------------------------------
 *
 * relcache_watch.h
 *	  Callbacks for relcache invalidations.
 *
 * The server has room for only ten relcache callbacks, for all loaded libraries together.  So
 * pg_converge registers one, which calls those of all our caches.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_BACKEND_RELCACHE_WATCH_H
#define CVG_BACKEND_RELCACHE_WATCH_H

#include "node/compat.h"

#include "utils/inval.h"

/*
 * Register a relcache callback, in place of CacheRegisterRelcacheCallback().  It stays registered
 * until the process ends, and its Datum argument is always 0.
 */
extern void cvg_watch_relcache(RelcacheCallbackFunction callback);

/*
 * Return a number above 0 that grows whenever this process receives a relcache invalidation, which
 * means that some relation was created, changed or dropped.  A process receives invalidations when
 * it begins a transaction or takes a lock.
 */
extern uint64 cvg_relations_version(void);

#endif							/* CVG_BACKEND_RELCACHE_WATCH_H */
