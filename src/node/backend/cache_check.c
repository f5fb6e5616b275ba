/*-------------------------------------------------------------------------
 *
 * cache_check.c
 *	  The developer setting converge.check_caches.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/backend/cache_check.h"

bool		cvg_check_caches = false;

/*
 * Report that a filter or cache has given an answer that the tables contradict.  "cache" is its
 * name, such as "filter of tombstones".  relid is the table that the answer was about, or
 * InvalidOid.  "detail" is a sentence that says what differs.
 *
 * This is a PANIC.  An ERROR could be caught, and a worker would retry after one, so a test might
 * pass.  The restart also discards the wrong contents, in shared memory and in all processes.
 */
void
cvg_report_wrong_cache(const char *cache, Oid relid, const char *detail)
{
	ereport(PANIC,
			(errcode(ERRCODE_DATA_CORRUPTED),
			 OidIsValid(relid) ?
			 errmsg("wrong answer of the %s for the table with OID %u", cache, relid) :
			 errmsg("wrong answer of the %s", cache),
			 errdetail_internal("%s", detail),
			 errhint("This was found because converge.check_caches is on. Please report it.")));
	pg_unreachable();
}
