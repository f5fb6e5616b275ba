/*-------------------------------------------------------------------------
 *
 * key_holds.c
 *	  converge.key_holds: tables that accept no writes because another node is changing their key.
 *
 * The exported functions are described in key_holds.h.
 *
 * cvg_foreach_row() scans one of our tables without SPI: the rows about the given relation, or all
 * for InvalidOid.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "node/backend/transaction_list.h"
#include "node/backend/worker_xact.h"
#include "node/catalog/key_holds.h"
#include "node/catalog/meta.h"
#include "node/catalog/versions.h"
#include "node/shmem.h"
#include "node/shmem/member_slots.h"
#include "node/shmem/node_clocks.h"
#include "node/shmem/origin_slots.h"
#include "node/shmem/turn_state.h"
#include "storage/lmgr.h"
#include "utils/builtins.h"
#include "utils/inval.h"
#include "utils/lsyscache.h"
#include "utils/memutils.h"

/* Columns of converge.key_holds. */
enum
{
	HOLD_RELID = 1,
	HOLD_NODE,
	HOLD_STAMP
};

/* A barrier that all members have answered with a hold. */
typedef struct CompletedBarrier
{
	Oid			rootid;
	CvgStamp	stamp;
} CompletedBarrier;

/* The completed barriers of this transaction, in TopTransactionContext. */
static List *completed = NIL;

void
cvg_key_barrier_completed(Oid rootid, CvgStamp stamp)
{
	MemoryContext caller = cvg_enter_transaction_list(&completed);
	CompletedBarrier *barrier = palloc_object(CompletedBarrier);

	*barrier = (CompletedBarrier) {rootid, stamp};
	completed = lappend(completed, barrier);
	MemoryContextSwitchTo(caller);
}

CvgStamp
cvg_key_barrier_stamp(Oid rootid)
{
	foreach_ptr(CompletedBarrier, barrier, completed)
	{
		if (barrier->rootid == rootid)
			return barrier->stamp;
	}
	return 0;
}

/* Are an origin's entries applied up to "end", or is no member or link left to bring them? */
static bool
backlog_is_over(CvgDb *db, const char *replica_id, int64 end)
{
	bool		is_member = false;

	LWLockAcquire(&db->lock, LW_SHARED);
	cvg_foreach_member(m, db)
		is_member |= cvg_member_is_current(m) && strcmp(m->replica_id, replica_id) == 0;
	LWLockRelease(&db->lock);
	return cvg_origin_get_by_name(db, cvg_slice_cstring(replica_id)).seq >= end ||
		(!is_member && cvg_backlog_end(db, replica_id, NULL) == 0);
}

/*
 * Is the hold of a node's barrier over, without the change of key?  Returns false while the members
 * are unknown.  The node may have had several replica ids since; the highest horizon counts.
 */
static bool
is_over(const char *node, CvgStamp stamp)
{
	CvgDb	   *db = cvg_db_find(MyDatabaseId);
	CvgStamp	horizon;
	bool		is_member;

	/* just after a start, this waits a little for the manager to load the members */
	if (db == NULL || !cvg_members_known_soon(db))
		return false;
	if (stamp < 0)
		return backlog_is_over(db, node, -stamp);
	horizon = cvg_horizon_of_node(db, node, &is_member);
	return cvg_key_hold_is_over(stamp, horizon, is_member);
}

void
cvg_key_hold_add(Oid rootid, const char *node, CvgStamp stamp)
{
	CvgDb	   *db = cvg_db_find(MyDatabaseId);

	cvg_key_hold_remove(rootid, node, stamp);
	cvg_rows_add(CVG_T_KEY_HOLDS,
				 CVG_ROW(ObjectIdGetDatum(rootid), CStringGetTextDatum(node),
						 Int64GetDatum(stamp)));

	/* our lock on the table keeps the manager from undoing this before we commit */
	if (db != NULL)
		cvg_db_turn_unlocked(db)->no_key_holds = false;
}

const char *
cvg_backlog_hold_find(Oid rootid, CvgStamp *stamp)
{
	const char *creator = NULL;

	cvg_foreach_row(rows, CVG_T_KEY_HOLDS, rootid, AccessShareLock)
	{
		if (DatumGetInt64(cvg_rows_get(&rows, HOLD_STAMP)) >= 0)
			continue;
		*stamp = DatumGetInt64(cvg_rows_get(&rows, HOLD_STAMP));
		creator = cvg_slice_string(cvg_rows_get_text(&rows, HOLD_NODE));
	}
	return creator;
}

void
cvg_key_holds_refresh(CvgDb *db)
{
	bool		any = false;

	if (cvg_db_turn_unlocked(db)->no_key_holds ||
		(!ConditionalLockRelationOid(cvg_table_oid(CVG_T_KEY_HOLDS), ShareLock)))
		return;
	cvg_foreach_row(rows, CVG_T_KEY_HOLDS, InvalidOid, RowExclusiveLock)
	{
		CvgStamp	since = DatumGetInt64(cvg_rows_get(&rows, HOLD_STAMP));
		Oid			relid = DatumGetObjectId(cvg_rows_get(&rows, HOLD_RELID));

		if (!is_over(cvg_slice_string(cvg_rows_get_text(&rows, HOLD_NODE)), since))
			any = true;
		else if (since < 0)
		{
			cvg_rows_delete(&rows);

			/* so that its writers stop looking for holds */
			if (ConditionalLockRelationOid(relid, AccessShareLock) && get_rel_name(relid) != NULL)
				CacheInvalidateRelcacheByRelid(relid);
		}
	}
	cvg_db_turn_unlocked(db)->no_key_holds = !any;
}

void
cvg_key_hold_remove(Oid rootid, const char *node, CvgStamp stamp)
{
	cvg_foreach_row(rows, CVG_T_KEY_HOLDS, rootid, RowExclusiveLock)
	{
		const char *holder = cvg_slice_string(cvg_rows_get_text(&rows, HOLD_NODE));
		CvgStamp	since = DatumGetInt64(cvg_rows_get(&rows, HOLD_STAMP));

		if ((since == stamp && strcmp(holder, node) == 0) || is_over(holder, since))
			cvg_rows_delete(&rows);
	}
	CommandCounterIncrement();
}

void
cvg_key_holds_forget(Oid rootid)
{
	cvg_rows_delete_all(CVG_T_KEY_HOLDS, rootid);
}

bool
cvg_key_holds_any(Oid rootid)
{
	return cvg_rows_any(CVG_T_KEY_HOLDS, rootid);
}

const char *
cvg_key_holder(Oid rootid, bool *any)
{
	const char *found = NULL;

	*any = false;
	cvg_foreach_row(rows, CVG_T_KEY_HOLDS, rootid, AccessShareLock)
	{
		const char *holder = cvg_slice_string(cvg_rows_get_text(&rows, HOLD_NODE));
		CvgStamp	since = DatumGetInt64(cvg_rows_get(&rows, HOLD_STAMP));

		if (is_over(holder, since))
			continue;
		*any = true;
		if (since < 0 &&
			(cvg_is_worker() || cvg_backlog_end(cvg_db_find(MyDatabaseId), holder, NULL) == 0))
			continue;

		/* any hold stops us, unless our own completed barrier is earlier and so goes first */
		if (cvg_key_hold_binds(since, cvg_key_barrier_stamp(rootid)))
			found = holder;
	}
	return found;
}

bool
cvg_key_holds_check(Oid rootid)
{
	bool		any;
	const char *holder = cvg_key_holder(rootid, &any);

	if (holder != NULL)
		ereport(ERROR,
				(errcode(ERRCODE_T_R_SERIALIZATION_FAILURE),
				 errmsg("cannot modify table \"%s\" while node \"%s\" is changing its key",
						get_rel_name(rootid), holder),
				 errdetail("The table is writable again when this node has applied the end of that "
						   "node's migration."),
				 errhint("Retry the transaction. If that node is permanently lost, "
						 "remove it with converge.forget_peer().")));
	return any;
}

/*
 * SQL function: return the node whose hold stops this transaction from writing to a table, or NULL.
 */
CVG_FUNCTION(key_holder)
{
	bool		any;
	const char *holder = cvg_key_holder(PG_GETARG_OID(0), &any);

	if (holder == NULL)
		PG_RETURN_NULL();
	PG_RETURN_TEXT_P(cstring_to_text(holder));
}
