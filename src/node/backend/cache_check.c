/*-------------------------------------------------------------------------
 *
 * cache_check.c
 *	  The developer setting converge.check_caches.
 *
 * The exported functions are described in cache_check.h.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/backend/cache_check.h"

bool		cvg_check_caches = false;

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
