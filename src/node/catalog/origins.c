/*-------------------------------------------------------------------------
 *
 * origins.c
 *	  The replica ids known here (converge.origins), and how far each is applied
 *	  (converge.progress).
 *
 * The transaction that first needs a replica id inserts its row, holding a self-conflicting table
 * lock until it ends, and at once takes a slot in shared memory that is marked uncommitted.  Other
 * processes cannot find such a slot by name: they wait for the lock, and then find the slot
 * committed or gone.  So any number that another process uses has a committed row.
 *
 * cvg_sql() runs a statement through SPI, and returns its row count; its second argument has a
 * letter for the type of each parameter.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/htup_details.h"
#include "access/table.h"
#include "access/xact.h"
#include "node/backend/varlena.h"
#include "node/catalog/meta.h"
#include "node/catalog/origins.h"
#include "node/shmem/member_slots.h"
#include "node/shmem/origin_slots.h"
#include "node/shmem/own_past.h"
#include "node/sql/sql.h"
#include "steps.h"
#include "storage/bufmgr.h"
#include "storage/lmgr.h"
#include "utils/builtins.h"
#include "utils/fmgroids.h"
#include "utils/snapmgr.h"

/* Columns of converge.origins. */
enum
{
	ORIGIN_ID = 1,
	ORIGIN_REPLICA_ID,
	ORIGIN_MOVED_SEQ
};

static CvgDb *new_origins_db = NULL;	/* set while we have uncommitted slots there */

int
cvg_origins_read(Snapshot snapshot, CvgOriginSlot *slots)
{
	CvgRows		rows;
	int			n;

	cvg_rows_read(&rows, CVG_T_ORIGINS, snapshot);
	for (n = 0; cvg_rows_next(&rows); n++)
	{
		if (n >= CVG_MAX_ORIGINS)
			ereport(ERROR,
					(errcode(ERRCODE_DATA_CORRUPTED),
					 errmsg("converge.origins has more than %d rows", CVG_MAX_ORIGINS)));
		slots[n] = (CvgOriginSlot) {.id = DatumGetInt32(cvg_rows_get(&rows, ORIGIN_ID))};
		strlcpy(slots[n].replica_id, TextDatumGetCString(cvg_rows_get(&rows, ORIGIN_REPLICA_ID)),
				CVG_NAME_LEN);
		slots[n].moved_seq = DatumGetInt64(cvg_rows_get(&rows, ORIGIN_MOVED_SEQ));
	}
	cvg_rows_end(&rows);
	return n;
}

/*
 * At the end of a transaction, publish the slots of the origins that it has inserted, or remove
 * them if it has aborted.  Called from src/steps.c.
 */
void
cvg_origins_at_end(CvgXactEnd end)
{
	CvgDb	   *db = new_origins_db;

	CVG_ASSERT_ARMED(db != NULL);
	if (db == NULL || end == CVG_PREPARED)
		return;
	new_origins_db = NULL;
	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	for (int i = cvg_db_origins(db)->n - 1; i >= 0; i--)
	{
		if (cvg_db_origins(db)->slots[i].uncommitted != MyProcPid)
			continue;
		cvg_db_origins(db)->slots[i].uncommitted = 0;
		if (end == CVG_ABORTED)
		{
			/* under the table lock nobody else has appended, so our slots are the last */
			memset(&cvg_db_origins(db)->slots[i], 0, sizeof(CvgOriginSlot));
			cvg_db_origins(db)->n = i;
		}
	}
	LWLockRelease(&db->lock);
}

void
cvg_report_out_of_ids(void)
{
	ereport(ERROR,
			(errcode(ERRCODE_PROGRAM_LIMIT_EXCEEDED),
			 errmsg("too many replica ids are known to this node"),
			 errdetail("The limit is %d, and each node uses one more after a restore or promotion.",
					   CVG_MAX_ORIGINS),
			 errhint("Start the nodes that are down, or rebuild the group; "
					 "see \"Replica ids\" in docs/reference/limits.md.")));
}

/* Return the number of a replica id that has a slot, or 0.  Takes CvgDb.lock. */
static int32
find_origin(CvgDb *db, CvgSlice replica_id)
{
	CvgOriginSlot *slot;
	int32		id;

	LWLockAcquire(&db->lock, LW_SHARED);
	slot = cvg_origin_slot_by_name(db, replica_id);
	id = slot ? slot->id : 0;
	LWLockRelease(&db->lock);
	return id;
}

/* Return a number above those of all origins.  The caller holds CvgDb.lock. */
static int32
next_number(CvgDb *db)
{
	int32		id = 0;

	for (int i = 0; i < cvg_db_origins(db)->n; i++)
		id = Max(id, cvg_db_origins(db)->slots[i].id);
	return id + 1;
}

int32
cvg_origin_renumber(CvgDb *db, int32 id)
{
	Relation	rel = table_open(cvg_table_oid(CVG_T_ORIGINS), ShareRowExclusiveLock);
	int32		next;

	LWLockAcquire(&db->lock, LW_SHARED);
	next = next_number(db);
	LWLockRelease(&db->lock);
	cvg_sql("UPDATE converge.origins SET id = $2 WHERE id = $1", "ii", id, next);
	cvg_sql("UPDATE converge.progress SET origin = $2, seq = 0, floor = GREATEST(floor, seq) "
			"WHERE origin = $1", "ii", id, next);
	table_close(rel, NoLock);
	return next;
}

/*
 * Add an uncommitted slot for a replica id, and return the origin's new number.  Raises an ERROR if
 * all slots are in use.  The caller has locked converge.origins against other writers.
 */
static int32
append_origin(CvgDb *db, CvgSlice replica_id)
{
	int32		id = 0;
	int			n;

	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	if (cvg_db_origins(db)->n < CVG_MAX_ORIGINS)
	{
		CvgOriginSlot *slot = &cvg_db_origins(db)->slots[cvg_db_origins(db)->n];

		id = next_number(db);
		*slot = (CvgOriginSlot) {.id = id,.uncommitted = MyProcPid};
		memcpy(slot->replica_id, replica_id.data, replica_id.len);
		/*
		 * The slot may have been used by an insert that was rolled back.  So clear its element in
		 * all arrays that are indexed like the slots: our stable clock (up to when deletes may be
		 * forgotten), and what other nodes have reported under their present and former replica
		 * ids.
		 */
		cvg_db_origins(db)->stable[cvg_db_origins(db)->n] = 0;
		for (int i = 0; i < cvg_db_members(db)->n; i++)
		{
			cvg_db_members(db)->slots[i].progress[cvg_db_origins(db)->n] = 0;
			cvg_db_members(db)->slots[i].horizon[cvg_db_origins(db)->n] = 0;
			cvg_db_members(db)->slots[i].digest = 0;
		}
		for (int i = 0; i < CVG_MAX_FORMERS; i++)
			cvg_db_members(db)->formers[i].progress[cvg_db_origins(db)->n] = 0;
		cvg_db_origins(db)->n++;
		new_origins_db = db;
		cvg_arm(CVG_ON_ROWS);
	}
	n = cvg_db_origins(db)->n;
	/* while the node is not ready, the id that found no slot is its own */
	cvg_db_past(db)->out_of_ids = id == 0 && !db->ready;
	LWLockRelease(&db->lock);
	if (id == 0)
		cvg_report_out_of_ids();
	if (n > CVG_MAX_ORIGINS / 4 * 3)
		ereport(WARNING,
				(errmsg("%d of the %d available replica ids are in use", n,
						CVG_MAX_ORIGINS),
				 errdetail("Each restore, promotion, or rename of a node uses one. "
						   "A node reuses a former replica id only if all other nodes are "
						   "reachable and none of them needs it."),
				 errhint("Make sure that all nodes are running when a node is restored or "
						 "promoted; see \"Replica ids\" in docs/reference/limits.md.")));
	return id;
}

int32
cvg_origin_id(CvgDb *db, CvgSlice replica_id)
{
	int32		id = find_origin(db, replica_id);
	Relation	rel;

	if (id != 0)
		return id;

	Assert(replica_id.len < CVG_NAME_LEN);
	rel = table_open(cvg_table_oid(CVG_T_ORIGINS), ShareRowExclusiveLock);

	/* another transaction may have added it while we waited for the lock */
	id = find_origin(db, replica_id);
	if (id == 0)
	{
		id = append_origin(db, replica_id);
		cvg_meta_insert(rel,
						CVG_ROW(Int32GetDatum(id), cvg_varlena_copy(replica_id), Int64GetDatum(0)));
	}
	table_close(rel, NoLock);
	return id;
}

void
cvg_origin_note_moved(int32 id, int64 seq)
{
	cvg_sql("UPDATE converge.origins SET moved_seq = $2 WHERE id = $1", "il", id, seq);
}

/* ----------------------------------------------------------------
 *		Progress: the last entry of each origin that is applied here
 * ----------------------------------------------------------------
 */

/* Columns of converge.progress. */
enum
{
	PROGRESS_ORIGIN = 1,
	PROGRESS_SEQ,
	PROGRESS_STAMP,
	PROGRESS_HORIZON,
	PROGRESS_FLOOR,
	PROGRESS_OWN_SEQ,
	PROGRESS_COLUMNS = PROGRESS_OWN_SEQ
};

/* Return the current row of a scan of converge.progress. */
static CvgProgressRow
read_row(const CvgRows *rows)
{
	return (CvgProgressRow) {
		.origin = DatumGetInt32(cvg_rows_get(rows, PROGRESS_ORIGIN)),
		.reached.seq = DatumGetInt64(cvg_rows_get(rows, PROGRESS_SEQ)),
		.reached.stamp = DatumGetInt64(cvg_rows_get(rows, PROGRESS_STAMP)),
		.reached.horizon = DatumGetInt64(cvg_rows_get(rows, PROGRESS_HORIZON)),
		.reached.own_seq = DatumGetInt64(cvg_rows_get(rows, PROGRESS_OWN_SEQ)),
		.floor = DatumGetInt64(cvg_rows_get(rows, PROGRESS_FLOOR))
	};
}

int
cvg_progress_read(Snapshot snapshot, CvgProgressRow **rows)
{
	CvgRows		scan;
	int			n = 0;

	cvg_rows_read(&scan, CVG_T_PROGRESS, snapshot);
	*rows = cvg_grow(NULL, 0, sizeof(CvgProgressRow));
	while (cvg_rows_next(&scan))
	{
		(*rows)[n++] = read_row(&scan);
		*rows = cvg_grow(*rows, n, sizeof(CvgProgressRow));
	}
	cvg_rows_end(&scan);
	return n;
}

/*
 * Lock and return an origin's row in converge.progress, or NULL if it has none.
 *
 * left_at is where this process last wrote a row.  The row is mostly still there, which spares a
 * small transaction the index and the row's older versions.  cvg_has_block() guards against a table
 * that has shrunk or got another file.  An old snapshot can keep any number of older versions,
 * which an index scan would all visit, so we also prune the page ourselves.
 */
static HeapTuple
lock_progress(Relation rel, int32 origin, ItemPointerData left_at, TupleTableSlot *slot)
{
	ScanKeyData key;
	bool		is_pruned = false;
	bool		isnull;

	Assert(CheckRelationLockedByMe(rel, RowExclusiveLock, false));
	if (ItemPointerIsValid(&left_at) && cvg_has_block(rel, ItemPointerGetBlockNumber(&left_at)))
	{
		Buffer		buffer = ReadBuffer(rel, ItemPointerGetBlockNumber(&left_at));

		is_pruned = cvg_prune_page(rel, buffer, BLCKSZ / 10);
		ReleaseBuffer(buffer);
	}
	if (is_pruned && table_tuple_fetch_row_version(rel, &left_at, GetActiveSnapshot(), slot) &&
		DatumGetInt32(slot_getattr(slot, PROGRESS_ORIGIN, &isnull)) == origin)
		return cvg_meta_lock_found(rel, left_at, GetActiveSnapshot(), slot);
	ExecClearTuple(slot);
	ScanKeyInit(&key, PROGRESS_ORIGIN, BTEqualStrategyNumber, F_INT4EQ, Int32GetDatum(origin));
	return cvg_meta_lock_row(rel, cvg_index_oid(CVG_T_PROGRESS), &key, slot);
}

void
cvg_progress_put(int32 origin, CvgReached *reached, int64 floor)
{
	static ItemPointerData left_at;
	int			columns[] = {PROGRESS_ORIGIN, PROGRESS_SEQ, PROGRESS_STAMP,
							 PROGRESS_HORIZON, PROGRESS_FLOOR, PROGRESS_OWN_SEQ};
	Relation	rel = table_open(cvg_table_oid(CVG_T_PROGRESS), RowExclusiveLock);
	TupleTableSlot *slot = table_slot_create(rel, NULL);
	Datum		values[PROGRESS_COLUMNS];
	bool		nulls[PROGRESS_COLUMNS] = {false};
	CvgProgressRow row = {.origin = origin};
	HeapTuple	tuple = lock_progress(rel, origin, left_at, slot);

	if (tuple != NULL)
		row = read_row(&(CvgRows) {.rel = rel,.tuple = tuple});
	cvg_reached_publish(&row.reached, reached);
	values[PROGRESS_ORIGIN - 1] = Int32GetDatum(origin);
	values[PROGRESS_SEQ - 1] = Int64GetDatum(row.reached.seq);
	values[PROGRESS_STAMP - 1] = Int64GetDatum(row.reached.stamp);
	values[PROGRESS_HORIZON - 1] = Int64GetDatum(row.reached.horizon);
	values[PROGRESS_FLOOR - 1] = Int64GetDatum(Max(row.floor, floor));
	values[PROGRESS_OWN_SEQ - 1] = Int64GetDatum(row.reached.own_seq);
	if (tuple == NULL)
		cvg_meta_insert(rel, values, nulls, PROGRESS_COLUMNS);
	else
	{
		/* preserve any columns that this library does not know */
		HeapTuple	changed = heap_modify_tuple_by_cols(tuple, RelationGetDescr(rel),
														PROGRESS_COLUMNS, columns, values, nulls);

		cvg_meta_update_tuple(rel, &tuple->t_self, changed);
		left_at = changed->t_self;
	}
	*reached = row.reached;
	ExecDropSingleTupleTableSlot(slot);
	table_close(rel, NoLock);
}

void
cvg_progress_add(int32 origin)
{
	cvg_sql("INSERT INTO converge.progress VALUES ($1, 0, 0, 0, 0, 0) ON CONFLICT DO NOTHING", "i",
			origin);
}

void
cvg_progress_retire(int32 origin, int64 seq, CvgStamp stamp, CvgStamp horizon)
{
	/* own_seq says which of our entries an origin has; that was about our former replica id */
	cvg_sql("UPDATE converge.progress SET own_seq = 0 WHERE own_seq <> 0", "");
	cvg_sql("INSERT INTO converge.progress AS p VALUES ($1, $2, $3, $4, 0, 0) "
			"ON CONFLICT (origin) DO UPDATE SET "
			"seq = GREATEST(excluded.seq, p.floor), "
			"stamp = excluded.stamp, horizon = excluded.horizon",
			"illl", origin, seq, stamp, horizon);
}

void
cvg_progress_raise_floor(int32 origin, int64 seq)
{
	cvg_sql("UPDATE converge.progress SET floor = GREATEST(floor, $2) WHERE origin = $1",
			"il", origin, seq);
}

void
cvg_progress_clear(void)
{
	cvg_sql("DELETE FROM converge.progress", "");
	cvg_sql("UPDATE converge.origins SET moved_seq = 0", "");
}
