/*-------------------------------------------------------------------------
 *
 * guard.c
 *	  The triggers of a sharded table: they refuse rows of other shards, and record changes for a
 *	  move.
 *
 * A *shard* is a group of nodes.  The value of a table's *shard key* column is hashed to one of 256
 * *buckets*, and the *shard map* says which shard owns each bucket (map.h).  A *move* gives buckets
 * to another shard (move.sql).  It copies their rows, then copies the rows that have changed
 * meanwhile, and *pauses* the writers for the last of those rounds.
 *
 * A transaction that writes a row first takes a shared advisory lock on the row's bucket, and then
 * reads the newest map.  A move first commits its pause, and then waits for those who hold such a
 * lock.  So each writer either sees the pause, or has ended before the move reads the last changes.
 * Nobody takes the lock exclusively, so it never makes a writer wait.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/table.h"
#include "access/xact.h"
#include "catalog/pg_type.h"
#include "node/backend/errors.h"
#include "node/backend/scope.h"
#include "node/backend/varlena.h"
#include "node/sql/sql.h"
#include "replication/capture/capture.h"
#include "shards/guard.h"
#include "shards/keys.h"
#include "shards/map.h"
#include "steps.h"
#include "storage/lmgr.h"
#include "storage/table/relcache.h"
#include "utils/array.h"
#include "utils/builtins.h"
#include "utils/fmgrprotos.h"
#include "utils/guc.h"
#include "utils/lsyscache.h"
#include "utils/snapmgr.h"

/* The last field of a bucket's advisory lock.  SQL can take only locks that have 1 or 2 there. */
#define BUCKET_LOCK_CLASS	0x6376

/* The application_name of the sessions that move rows; nodes.sql sets it. */
#define MOVER_NAME			"pg_converge shards"

/*
 * What this transaction has done so far: locked a bucket, and read the map in
 * record_shard_change().
 */
static bool has_locks = false;
static bool has_read_moving = false;
static CvgShardMap moving_map;		/* valid if has_read_moving, except for its names */

/* Has this transaction locked a bucket of this node, by a write or by converge.lock_shard_key()? */
bool
cvg_shard_guard_has_locks(void)
{
	return has_locks;
}

/* Reset the state of this file at the end of a transaction. */
void
cvg_shard_guard_at_end(CvgXactEnd end)
{
	CVG_ASSERT_ARMED(has_locks || has_read_moving);
	has_locks = has_read_moving = false;
}

/*
 * Lock a bucket until the end of the transaction, and raise error 40001 unless this node may write
 * to it.  The error releases the lock, so a transaction that holds the lock already has passed the
 * test before.  It is not tested again, and may finish during a pause.  The rows of a disputed
 * bucket can only be deleted, which is how a dispute is ended.
 */
static void
lock_bucket(int bucket, bool deletes)
{
	LOCKTAG		tag;
	CvgShardMap map;

	Assert(bucket >= 0 && bucket < CVG_BUCKETS);
	SET_LOCKTAG_ADVISORY(tag, MyDatabaseId, 0, bucket, BUCKET_LOCK_CLASS);
	has_locks = true;
	cvg_arm(CVG_ON_SHARDS);
	if (LockAcquire(&tag, ShareLock, false, false) != LOCKACQUIRE_OK)
		return;
	cvg_shard_map_read(InvalidSnapshot, &map);
	if (map.paused && map.moving[bucket])
		ereport(ERROR,
				(errcode(ERRCODE_T_R_SERIALIZATION_FAILURE),
				 errmsg("bucket %d is being moved to another shard", bucket),
				 errhint("Retry the transaction. If this lasts, see converge.check().")));
	if (!deletes)
		cvg_shard_require_undisputed(&map, bucket);
	cvg_shard_require_owner(&map, bucket);
}

/*
 * converge.lock_shard_key([table,] key): raise an error unless this shard owns a key, and keep the
 * key's bucket from moving until the transaction ends.
 */
CVG_FUNCTION(lock_shard_key)
{
	int			bucket = cvg_shard_argument_bucket(fcinfo);
	CvgShardMap map;

	cvg_shard_map_await(bucket, !has_locks && !TransactionIdIsValid(GetTopTransactionIdIfAny()),
						&map);
	lock_bucket(bucket, false);

	/* a snapshot from before the bucket came here would lack some of its rows */
	if (IsolationUsesXactSnapshot())
	{
		cvg_shard_map_read(GetTransactionSnapshot(), &map);
		cvg_shard_require_owner(&map, bucket);
	}
	PG_RETURN_VOID();
}

/*
 * converge_internal.await_bucket_writers(bucket): wait for the transactions that hold the lock of a
 * bucket now, within lock_timeout.
 */
CVG_FUNCTION(await_bucket_writers)
{
	LOCKTAG		tag;

	SET_LOCKTAG_ADVISORY(tag, MyDatabaseId, 0, PG_GETARG_INT32(0), BUCKET_LOCK_CLASS);
	WaitForLockers(tag, ExclusiveLock, false);
	PG_RETURN_VOID();
}

/*
 * Return the canonical bytes of a row's shard key, and its bucket in *bucket.  ERROR if the table
 * has no shard key, or the key is null.
 */
static CvgSlice
row_shard_key(Relation rel, TupleTableSlot *row, int *bucket)
{
	Form_pg_attribute column = cvg_shard_key_column(rel);
	bool		isnull;
	Datum		key = slot_getattr(row, column->attnum, &isnull);

	if (isnull)
		ereport(ERROR,
				(errcode(ERRCODE_NOT_NULL_VIOLATION),
				 errmsg("shard key of table \"%s\" must not be null",
						RelationGetRelationName(rel))));
	*bucket = cvg_shard_key_bucket(key, column->atttypid);
	return cvg_shard_key_bytes(key, column->atttypid);
}

/*
 * Raise an error if a move is unfinished.  A table may then contain rows that belong to another
 * shard, so it must not be truncated.
 */
static void
check_truncate(Relation rel)
{
	CvgShardMap map;

	cvg_shard_map_read(InvalidSnapshot, &map);
	if (memchr(map.moving, true, sizeof(map.moving)) != NULL)
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_IN_USE),
				 errmsg("cannot truncate table \"%s\" while buckets are being moved",
						RelationGetRelationName(rel))));
}

/*
 * converge.guard_shard(): a trigger that refuses a write to a bucket that this shard does not own
 * or has paused, a change of the shard key, and TRUNCATE during a move.
 */
CVG_FUNCTION(guard_shard)
{
	TriggerData *event = (TriggerData *) fcinfo->context;
	CvgSlice	key;
	int			bucket;

	if (!CALLED_AS_TRIGGER(fcinfo))
		cvg_report_not_trigger("guard_shard");

	/* a replicated change was checked on its own node, and a move writes to both shards */
	if (cvg_is_applying() || (SessionReplicationRole == SESSION_REPLICATION_ROLE_REPLICA &&
							  strcmp(application_name, MOVER_NAME) == 0))
		return PointerGetDatum(NULL);
	if (!TRIGGER_FIRED_FOR_ROW(event->tg_event))
	{
		check_truncate(event->tg_relation);
		return PointerGetDatum(NULL);
	}
	key = row_shard_key(event->tg_relation, event->tg_trigslot, &bucket);
	if (TRIGGER_FIRED_BY_UPDATE(event->tg_event) &&
		!cvg_slice_eq(key, row_shard_key(event->tg_relation, event->tg_newslot, &bucket)))
		ereport(ERROR,
				(errcode(ERRCODE_FEATURE_NOT_SUPPORTED),
				 errmsg("cannot change the shard key of a row of table \"%s\"",
						RelationGetRelationName(event->tg_relation)),
				 errhint("Insert a row with the new key, and delete the old one.")));
	lock_bucket(bucket, TRIGGER_FIRED_BY_DELETE(event->tg_event));
	return PointerGetDatum(NULL);
}

/*
 * Return the key by which replication identifies a row (not its shard key), as a jsonb object with
 * the text of each key column.
 */
static Datum
row_identity(const CvgRel *info, TupleTableSlot *row)
{
	Datum		texts[2 * CVG_MAX_KEY_COLUMNS];
	int			n = 0;
	int			nestlevel = cvg_codec_enter();

	for (int i = 0; i < info->desc->nkeys; i++)
	{
		AttrNumber	attnum = info->columns[info->desc->keycols[i]].attnum;
		Form_pg_attribute column = TupleDescAttr(row->tts_tupleDescriptor, attnum - 1);
		Oid			output;
		bool		is_varlena;
		bool		isnull;

		getTypeOutputInfo(column->atttypid, &output, &is_varlena);
		texts[n++] = CStringGetTextDatum(NameStr(column->attname));
		texts[n++] = CStringGetTextDatum(
			OidOutputFunctionCall(output, slot_getattr(row, attnum, &isnull)));
	}
	cvg_codec_leave(nestlevel);
	return DirectFunctionCall1(
		jsonb_object, PointerGetDatum(construct_array(texts, n, TEXTOID, -1, false, TYPALIGN_INT)));
}

/* Add a row's key to converge_shards.changes, if the row is in a moving bucket. */
static void
record_change(Relation rel, TupleTableSlot *row)
{
	const CvgRel *info = cvg_rel(rel);
	Relation	changes;
	TupleTableSlot *change;
	int			bucket;

	(void) row_shard_key(rel, row, &bucket);
	if (!moving_map.moving[bucket] || info == NULL || info->desc->nkeys == 0)
		return;
	changes = cvg_shard_table_open("changes", OIDOID, JSONBOID, RowExclusiveLock);
	if (changes == NULL)
		return;					/* the move fails when it looks for that table */
	change = ExecStoreAllNullTuple(table_slot_create(changes, NULL));
	change->tts_values[0] = ObjectIdGetDatum(info->rootid);
	change->tts_values[1] = row_identity(info, row);
	change->tts_isnull[0] = change->tts_isnull[1] = false;
	simple_table_tuple_insert(changes, change);
	ExecDropSingleTupleTableSlot(change);
	table_close(changes, NoLock);
}

/*
 * converge.record_shard_change(): a trigger that records which rows of the moving buckets have
 * changed, by a local write or by applying another node's.
 *
 * A move enables this trigger after it has stored its map, and needs a lock on the table for that.
 * So the map that a transaction reads on its first call here is new enough until it ends.
 */
CVG_FUNCTION(record_shard_change)
{
	TriggerData *event = (TriggerData *) fcinfo->context;

	if (!CALLED_AS_TRIGGER(fcinfo) || !TRIGGER_FIRED_FOR_ROW(event->tg_event))
		cvg_report_not_trigger("record_shard_change");
	if (!has_read_moving)
		cvg_shard_map_read(InvalidSnapshot, &moving_map);
	has_read_moving = true;
	cvg_arm(CVG_ON_SHARDS);
	record_change(event->tg_relation, event->tg_trigslot);
	if (TRIGGER_FIRED_BY_UPDATE(event->tg_event))
		record_change(event->tg_relation, event->tg_newslot);
	return PointerGetDatum(NULL);
}
