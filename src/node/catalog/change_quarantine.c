/*-------------------------------------------------------------------------
 *
 * change_quarantine.c
 *	  converge.change_quarantine: changes from peers that have failed here, and wait for a retry.
 *
 * See change_quarantine.h for what each exported function does.
 *
 * cvg_sql() runs a statement through SPI, and returns its row count; its second argument has a
 * letter for the type of each parameter.  The cvg_trusted_*() functions first connect SPI and
 * become the superuser.  cvg_trusted_text() returns the first value, or NULL.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/catalog/change_quarantine.h"
#include "node/catalog/descriptors.h"
#include "node/catalog/history.h"
#include "node/catalog/meta.h"
#include "node/catalog/replicated.h"
#include "node/shmem/node_clocks.h"
#include "node/shmem/origin_slots.h"
#include "node/sql/sql.h"
#include "storage/lmgr.h"
#include "utils/builtins.h"

static CvgDbArea area = {"pg_converge retries", sizeof(CvgRetryRequests)};

void
cvg_change_quarantine_init(void)
{
	cvg_db_area_add(&area);
}

CvgRetryRequests *
cvg_retry_requests(CvgDb *db)
{
	Assert(LWLockHeldByMe(&db->lock));
	return cvg_db_area(&area, db);
}

bool
cvg_change_quarantine_any(CvgDb *db)
{
	bool		any = false;

	LWLockAcquire(&db->lock, LW_SHARED);
	for (int i = 0; i < cvg_db_origins(db)->n && !any; i++)
		any = cvg_db_origins(db)->slots[i].horizon_limit != 0;
	LWLockRelease(&db->lock);
	return any;
}

bool
cvg_change_quarantine_has(const char *table, int sqlerrcode)
{
	return cvg_trusted_sql("SELECT FROM converge.change_quarantine"
						   " WHERE table_name = $1 AND ($2 IS NULL OR sqlstate = $2) LIMIT 1",
						   "ss", table,
						   sqlerrcode != 0 ? pstrdup(unpack_sql_state(sqlerrcode)) : NULL) > 0;
}

bool
cvg_change_quarantine_concerns(Oid rootid)
{
	CvgTrusted	caller = cvg_trusted_begin();
	uint64		n = cvg_sql("SELECT DISTINCT descriptor FROM converge.change_quarantine", "");
	bool		found = false;

	for (uint64 i = 0; i < n && !found; i++)
	{
		const CvgDescriptor *desc = cvg_descriptor_lookup((uint64) cvg_sql_int64(i, 1));

		/* find the table that has, or once had, the name in the descriptor */
		found = desc != NULL &&
			cvg_history_oid(desc->schema, cvg_numbered_name(desc->table, desc->number)) == rootid;
	}
	cvg_trusted_end(&caller);
	return found;
}

int64
cvg_change_quarantine_count(const char *origin, int64 seq)
{
	return pg_strtoint64(cvg_trusted_text("SELECT count(*) FROM converge.change_quarantine"
										  " WHERE $1 IS NULL OR (origin = $1 AND seq = $2)",
										  "sl", origin, seq));
}

/* Lower the horizon_limit of each origin slot to its value in the vector clock "limits", if any. */
static void
limit_horizons(CvgOriginSlot *slots, int nslots, CvgSlice limits)
{
	for (CvgOriginSlot *slot = slots; slot < slots + nslots; slot++)
	{
		CvgStamp	limit = cvg_vclock_get(limits, cvg_slice_cstring(slot->replica_id));

		if (limit != 0 && (slot->horizon_limit == 0 || limit < slot->horizon_limit))
			slot->horizon_limit = limit;
	}
}

void
cvg_change_quarantine_add(CvgDb *db, const CvgQuarantinedChange *change,
						  const CvgChangeLabel *label, CvgStamp horizon)
{
	/* a limit of 0 would mean none */
	CvgClockEntry limit = {change->entry.origin, Max(horizon, 1)};
	bool		resync = change->resync_peer != NULL;
	CvgSlice	limits = resync ? change->resync_horizons : cvg_make_clock(&limit, 1);

	(void) cvg_trusted_sql("INSERT INTO converge.change_quarantine (origin, seq, stamp, horizon,"
						   " stable, descriptor, descriptor_index, change,"
						   " table_name, operation, key, sqlstate, error,"
						   " resync_peer, resync_horizons) VALUES ($1, $2, $3, $4, $5, $6, $7, $8,"
						   " $9, $10, $11, $12, $13, $14, CASE WHEN $14 IS NOT NULL THEN $15 END)",
						   "slllyliyssssssy",
						   cvg_slice_string(change->entry.origin), change->entry.seq,
						   change->entry.stamp, limit.value, &change->stable,
						   (int64) change->descriptor,
						   change->descriptor_index, &change->bytes, label->table, label->operation,
						   label->key, pstrdup(unpack_sql_state(label->sqlerrcode)), label->error,
						   change->resync_peer, &limits);

	/* our lock on the table keeps the manager from lifting this before we commit */
	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	limit_horizons(cvg_db_origins(db)->slots, cvg_db_origins(db)->n, limits);
	LWLockRelease(&db->lock);
}

bool
cvg_change_quarantine_next(int64 after, CvgQuarantinedChange *out)
{
	CvgTrusted	caller = cvg_trusted_begin();
	bool		found = cvg_sql("SELECT id, origin, seq, stamp, stable, descriptor,"
								" descriptor_index::int8, change, resync_peer"
								" FROM converge.change_quarantine"
								" WHERE id > $1 ORDER BY id LIMIT 1", "l", after) > 0;

	if (found)
	{
		MemoryContext old = MemoryContextSwitchTo(caller.mcxt);

		*out = (CvgQuarantinedChange) {
			.id = cvg_sql_int64(0, 1),
			.entry.origin = cvg_slice_cstring(cvg_sql_text(0, 2)),
			.entry.seq = cvg_sql_int64(0, 3),
			.entry.stamp = cvg_sql_int64(0, 4),
			.stable = cvg_sql_bytes(0, 5),
			.descriptor = (uint64) cvg_sql_int64(0, 6),
			.descriptor_index = (int) cvg_sql_int64(0, 7),
			.bytes = cvg_sql_bytes(0, 8),
			.resync_peer = cvg_sql_text(0, 9),
		};
		MemoryContextSwitchTo(old);
	}
	cvg_trusted_end(&caller);
	return found;
}

void
cvg_change_quarantine_set_error(int64 id, int sqlerrcode, const char *error)
{
	(void) cvg_trusted_sql("UPDATE converge.change_quarantine SET sqlstate = $2, error = $3"
						   " WHERE id = $1 AND (sqlstate, error) <> ($2, $3)", "lss",
						   id, pstrdup(unpack_sql_state(sqlerrcode)), error);
}

void
cvg_change_quarantine_remove(int64 id)
{
	(void) cvg_trusted_sql("DELETE FROM converge.change_quarantine WHERE id = $1", "l", id);
}

void
cvg_change_quarantine_clear(void)
{
	(void) cvg_trusted_sql("DELETE FROM converge.change_quarantine", "");
}

void
cvg_change_quarantine_read_limits(CvgOriginSlot *slots, int nslots)
{
	CvgTrusted	caller;
	uint64		n;

	for (int i = 0; i < nslots; i++)
		slots[i].horizon_limit = 0;
	caller = cvg_trusted_begin();
	n = cvg_sql("SELECT origin, min(horizon) FROM converge.change_quarantine GROUP BY origin", "");
	for (uint64 row = 0; row < n; row++)
	{
		const char *origin = cvg_sql_text(row, 1);

		for (int i = 0; i < nslots; i++)
		{
			if (strcmp(slots[i].replica_id, origin) == 0)
				slots[i].horizon_limit = cvg_sql_int64(row, 2);
		}
	}
	n = cvg_sql("SELECT DISTINCT resync_horizons FROM converge.change_quarantine"
				" WHERE resync_peer IS NOT NULL", "");
	for (uint64 row = 0; row < n; row++)
		limit_horizons(slots, nslots, cvg_sql_bytes(row, 1));
	cvg_trusted_end(&caller);
}

void
cvg_change_quarantine_lift_limits(CvgDb *db)
{
	CvgOriginSlot *slots = palloc(sizeof(CvgOriginSlot) * CVG_MAX_ORIGINS);
	Oid			relid = cvg_relation_named(CVG_SCHEMA, "change_quarantine");
	int			nslots;

	if (OidIsValid(relid) && !ConditionalLockRelationOid(relid, ShareLock))
		return;
	nslots = cvg_origins_copy(db, slots);
	cvg_change_quarantine_read_limits(slots, nslots);
	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	for (int i = 0; i < nslots; i++)
		cvg_db_origins(db)->slots[i].horizon_limit = slots[i].horizon_limit;
	LWLockRelease(&db->lock);
}

void
cvg_change_quarantine_check_empty(CvgDb *db)
{
	if (cvg_change_quarantine_any(db))
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("cannot take a snapshot of node \"%s\" while it has changes set aside",
						db->node_name),
				 errhint("Use another peer, or correct the errors that "
						 "converge.quarantined_changes shows on that node.")));
}
