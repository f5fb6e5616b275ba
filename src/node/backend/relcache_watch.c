/*-------------------------------------------------------------------------
 *
 * relcache_watch.c
 *	  Callbacks for relcache invalidations.
 *
 * The exported functions are described in relcache_watch.h.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/backend/relcache_watch.h"

static RelcacheCallbackFunction callbacks[16];
static int	ncallbacks = 0;
static uint64 invalidations = 0;

/* Pass a relcache invalidation on to all our callbacks. */
static void
call_all(Datum arg, Oid relid)
{
	for (int i = 0; i < ncallbacks; i++)
		callbacks[i] (arg, relid);
}

void
cvg_watch_relcache(RelcacheCallbackFunction callback)
{
	if (ncallbacks == lengthof(callbacks))
		elog(FATAL, "too many relcache callbacks");
	if (ncallbacks == 0)
		CacheRegisterRelcacheCallback(call_all, (Datum) 0);
	callbacks[ncallbacks++] = callback;
}

/* Count one invalidation. */
static void
count_invalidation(Datum arg, Oid relid)
{
	invalidations++;
}

uint64
cvg_relations_version(void)
{
	/* start counting at the first call */
	if (invalidations == 0)
	{
		cvg_watch_relcache(count_invalidation);
		invalidations = 1;
	}
	return invalidations;
}
