/*-------------------------------------------------------------------------
 *
 * giving_way.c
 *	  Work that nobody has to wait for, because it ends as soon as somebody does.
 *
 * The promise is an advisory lock, so whoever lists the locks of others sees it too.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/sql/giving_way.h"
#include "node/sql/sql.h"

/* The last field of its tag.  The locks of SQL functions have 1 or 2 there. */
#define PROMISE_KIND	0x6777

void
cvg_promise_to_give_way(void)
{
	LOCKTAG		tag;

	SET_LOCKTAG_ADVISORY(tag, MyDatabaseId, 0, 0, PROMISE_KIND);
	(void) LockAcquire(&tag, ShareLock, false, false);
}

bool
cvg_is_promise_to_give_way(const LOCKTAG *tag)
{
	return tag->locktag_type == LOCKTAG_ADVISORY && tag->locktag_field4 == PROMISE_KIND;
}

bool
cvg_is_in_the_way(pid_t pid)
{
	return cvg_trusted_sql("SELECT FROM pg_locks WHERE CASE WHEN NOT granted"
						   " THEN $1 = ANY (pg_blocking_pids(pid)) END LIMIT 1",
						   "i", (int) pid) > 0;
}
