/*-------------------------------------------------------------------------
 *
 * resync_locks.c
 *	  The locks that the commands of a resync pile up.
 *
 * resync_locks.h describes the exported functions.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/genam.h"
#include "access/htup_details.h"
#include "access/table.h"
#include "access/xact.h"
#include "access/xlog.h"
#include "catalog/objectaddress.h"
#include "catalog/pg_attrdef.h"
#include "group/copy/resync_locks.h"
#include "miscadmin.h"
#include "node/sql/sql.h"
#include "storage/lock.h"
#include "utils/fmgroids.h"
#include "utils/snapmgr.h"

bool
cvg_has_many_locks(double share)
{
	const LockData *all = GetLockStatusData();
	int64		n = 0;

	for (int i = 0; i < all->nelements; i++)
		n += all->locks[i].pid == MyProcPid;
	return (double) n > share * max_locks_per_xact * MaxBackends;
}

/* Has another transaction written this version of a row, and ours updated or deleted it? */
static bool
was_replaced_by_us(HeapTupleHeader row)
{
	return !TransactionIdIsCurrentTransactionId(HeapTupleHeaderGetXmin(row)) &&
		TransactionIdIsCurrentTransactionId(HeapTupleHeaderGetUpdateXid(row));
}

/*
 * Does an object exist?  With "before": did it exist before the transaction, which has since
 * dropped it?  True for a catalog that we cannot search.
 */
static bool
object_exists(Oid classid, Oid objid, bool before)
{
	bool		is_default = classid == AttrDefaultRelationId;
	Relation	catalog;
	SysScanDesc scan;
	ScanKeyData key;
	HeapTuple	row;
	bool		found = false;

	if (!is_default && !is_objectclass_supported(classid))
		return true;
	ScanKeyInit(&key, is_default ? Anum_pg_attrdef_oid : get_object_attnum_oid(classid),
				BTEqualStrategyNumber, F_OIDEQ, ObjectIdGetDatum(objid));
	catalog = table_open(classid, AccessShareLock);
	scan = systable_beginscan(catalog,
							  is_default ? AttrDefaultOidIndexId : get_object_oid_index(classid),
							  true, before ? SnapshotAny : NULL, 1, &key);
	while (!found && (row = systable_getnext(scan)) != NULL)
		found = !before || was_replaced_by_us(row->t_data);
	systable_endscan(scan);
	table_close(catalog, AccessShareLock);
	return found;
}

/* Is this the lock of a transient object? */
static bool
is_transient(const LOCKTAG *tag)
{
	bool		is_relation = tag->locktag_type == LOCKTAG_RELATION;
	Oid			classid = is_relation ? RelationRelationId : tag->locktag_field2;
	Oid			objid = is_relation ? tag->locktag_field2 : tag->locktag_field3;

	return (is_relation || tag->locktag_type == LOCKTAG_OBJECT) &&
		tag->locktag_field1 == MyDatabaseId && objid >= FirstNormalObjectId &&
		!object_exists(classid, objid, false) && !object_exists(classid, objid, true);
}

/*
 * Does the server send or keep its WAL for another?  That one keeps the exclusive locks of
 * relations until our commit, and shuts down if it has no room for them.
 */
static bool
may_have_standby(void)
{
	return XLogArchivingActive() || (XLogStandbyInfoActive() && wal_keep_size_mb > 0) ||
		cvg_trusted_sql("SELECT FROM pg_replication_slots WHERE slot_type = 'physical' UNION ALL"
						" SELECT FROM pg_stat_get_wal_senders() s WHERE NOT EXISTS"
						"   (SELECT FROM pg_replication_slots WHERE active_pid = s.pid)", "") > 0;
}

/* Release a lock in all modes, as often as it was taken. */
static void
release(const LOCKTAG *tag)
{
	for (LOCKMODE mode = AccessShareLock; mode <= AccessExclusiveLock; mode++)
	{
		while (cvg_lock_is_mine(tag, mode) && LockRelease(tag, mode, false))
			continue;
	}
}

void
cvg_unlock_transient_objects(void)
{
	const LockData *all = GetLockStatusData();
	bool		keeps_relations = may_have_standby();

	/* a subtransaction does not own the locks, and could undo the drops */
	Assert(!IsSubTransaction());
	for (const LockInstanceData *lock = all->locks; lock < all->locks + all->nelements; lock++)
	{
		if (lock->pid == MyProcPid &&
			!(keeps_relations && lock->locktag.locktag_type == LOCKTAG_RELATION) &&
			is_transient(&lock->locktag))
			release(&lock->locktag);
	}
}
