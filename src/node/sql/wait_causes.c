/*-------------------------------------------------------------------------
 *
 * wait_causes.c
 *	  Following lock waits to the client that causes them.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/backend/lock_blockers.h"
#include "node/backend/varlena.h"
#include "node/sql/sql.h"
#include "node/sql/wait_causes.h"

/* Is it one of our workers, or the backend that serves one of a peer? */
static bool
is_ours(pid_t pid)
{
	return cvg_trusted_sql("SELECT FROM pg_stat_get_activity($1)"
						   " WHERE starts_with(backend_type, 'pg_converge ')"
						   "   OR starts_with(application_name, 'pg_converge ')", "i", pid) > 0;
}

pid_t
cvg_wait_cause(pid_t pid)
{
	List	   *pids = list_make1_int(pid);
	pid_t		last_client = 0;

	/* the list grows while we go through it, so the nearest cause is found */
	for (int i = 0; i < Min(list_length(pids), CVG_MAX_FOLLOWED_WAITS); i++)
	{
		pid_t		next = list_nth_int(pids, i);
		List	   *blockers;

		if (next == 0)
			continue;
		blockers = cvg_lock_blockers(next);
		pids = list_concat_unique_int(pids, blockers);
		if (is_ours(next))
			continue;
		if (blockers == NIL)
			return next;
		last_client = next;
	}
	return list_member_int(pids, 0) ? 0 : last_client;
}

/* converge_internal.wait_cause(pid): return the client that a process waits for, or null. */
CVG_FUNCTION(wait_cause)
{
	pid_t		cause = cvg_wait_cause(PG_GETARG_INT32(0));

	if (cause == 0 || cause == PG_GETARG_INT32(0))
		PG_RETURN_NULL();
	PG_RETURN_INT32(cause);
}
