/*-------------------------------------------------------------------------
 *
 * refreshed_views.c
 *	  Waiting until this node has repeated another node's REFRESH MATERIALIZED VIEW.
 *
 * Such a command is queued for a background worker, so its transaction counts as applied before the
 * view has changed.  A session that waits for the transaction has to wait for the worker too.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "catalog/pg_class.h"
#include "core/base/backoff.h"
#include "miscadmin.h"
#include "node/backend/wait_event.h"
#include "node/catalog/pending_commands.h"
#include "node/guc.h"
#include "replication/session/read_wait.h"
#include "storage/lmgr.h"
#include "utils/lsyscache.h"
#include "utils/memutils.h"
#include "utils/timestamp.h"

#define LOOK_AGAIN_MS	20

/*
 * Return a materialized view that one of these pending commands refreshes, or InvalidOid.  Unless
 * "among" is NIL, only those relations count.
 */
static Oid
find_pending(List *queue, List *among)
{
	foreach_ptr(CvgPendingCommand, pending, queue)
	{
		if (cvg_pending_is_refresh(pending) &&
			(among == NIL || list_member_oid(among, pending->relid)))
			return pending->relid;
	}
	return InvalidOid;
}

/* Does somebody, probably the worker, wait for the lock that our statement has on a view? */
static bool
is_blocked_by_us(Oid view)
{
	LOCKTAG		tag;

	SET_LOCKTAG_RELATION(tag, MyDatabaseId, view);
	return cvg_lock_is_mine(&tag, AccessShareLock) && LockHasWaiters(&tag, AccessShareLock, false);
}

Oid
cvg_refreshes_await(List *views, int64 limit_ms)
{
	TimestampTz began = GetCurrentTimestamp();
	MemoryContext scratch = AllocSetContextCreate(CurrentMemoryContext, "pg_converge refreshes",
												  ALLOCSET_SMALL_SIZES);
	MemoryContext caller = MemoryContextSwitchTo(scratch);
	Oid			view;

	while (OidIsValid(view = find_pending(cvg_pending_all(), views)) &&
		   !cvg_has_passed(began, GetCurrentTimestamp(), limit_ms) &&
		   (views == NIL || !is_blocked_by_us(view)))
	{
		(void) cvg_wait_latch(LOOK_AGAIN_MS, CVG_WAIT_STATEMENT);
		MemoryContextReset(scratch);
	}
	MemoryContextSwitchTo(caller);
	MemoryContextDelete(scratch);
	return view;
}

void
cvg_refreshes_require(List *relations, bool can_wait)
{
	List	   *views = NIL;
	Oid			view;

	foreach_oid(relid, relations)
	{
		if (get_rel_relkind(relid) == RELKIND_MATVIEW)
			views = lappend_oid(views, relid);
	}
	if (views == NIL)
		return;
	view = can_wait ? cvg_refreshes_await(views, cvg_consistency_timeout_ms) :
		find_pending(cvg_pending_all(), views);
	if (!OidIsValid(view))
		view = find_pending(cvg_pending_postponed(), views);
	if (OidIsValid(view))
		ereport(ERROR,
				(errcode(ERRCODE_T_R_SERIALIZATION_FAILURE),
				 errmsg("materialized view \"%s\" has not been refreshed on this node yet",
						get_rel_name(view)),
				 errhint("Retry the transaction. See converge.pending_commands.")));
}
