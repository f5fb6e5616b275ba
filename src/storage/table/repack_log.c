/*-------------------------------------------------------------------------
 *
 * repack_log.c
 *	  Telling pg_repack of the rows that we write without firing triggers.
 *
 * pg_repack copies a table, and has a trigger log what is written meanwhile.  The trigger is ENABLE
 * ALWAYS, so it fires for the changes of other nodes.  But we fire no triggers when we complete a
 * CRDT value (one of our self-merging types, such as a counter) that a statement has written,
 * update a row's replication metadata, or remove a row in the course of a DDL command.  The copy
 * would lack these writes, so we call the trigger's function for them.
 *
 * pg_repack replays its log in order.  Our AFTER trigger fires before pg_repack's, which then logs
 * the version that the statement wrote, not the one that we have put in its place.  So ours is
 * logged at the commit, unless it has been replaced in turn.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/table.h"
#include "access/tableam.h"
#include "access/xact.h"
#include "catalog/pg_language.h"
#include "catalog/pg_proc.h"
#include "catalog/pg_trigger.h"
#include "commands/trigger.h"
#include "steps.h"
#include "storage/bufmgr.h"
#include "storage/table/repack_log.h"
#include "utils/lsyscache.h"
#include "utils/memutils.h"
#include "utils/rel.h"
#include "utils/snapmgr.h"
#include "utils/syscache.h"

/* A row version that is to be logged before the commit. */
typedef struct RowVersion
{
	Oid			relid;
	ItemPointerData tid;
} RowVersion;

static List *unlogged = NIL;	/* of RowVersion, in TopTransactionContext */

/*
 * Is it pg_repack's trigger function?  We call it with our own privileges, so it must be written in
 * C: only a superuser can create such a function.
 */
static bool
is_repack_function(Oid function)
{
	return GetSysCacheOid1(PROCOID, Anum_pg_proc_prolang, ObjectIdGetDatum(function)) ==
		ClanguageId && strcmp(get_func_name(function), CVG_REPACK_TRIGGER) == 0;
}

/* Return pg_repack's trigger, or NULL if the table is not being repacked. */
static Trigger *
find_trigger(Relation rel)
{
	for (int i = 0; rel->trigdesc != NULL && i < rel->trigdesc->numtriggers; i++)
	{
		Trigger    *trigger = &rel->trigdesc->triggers[i];

		if (strcmp(trigger->tgname, CVG_REPACK_TRIGGER) == 0 &&
			trigger->tgenabled == TRIGGER_FIRES_ALWAYS && is_repack_function(trigger->tgfoid))
			return trigger;
	}
	return NULL;
}

void
cvg_repack_log(Relation rel, TupleTableSlot *old_row, TupleTableSlot *new_row)
{
	LOCAL_FCINFO(fcinfo, 0);
	TriggerData event = {T_TriggerData, TRIGGER_EVENT_ROW, rel};
	MemoryContext call_mcxt;
	MemoryContext caller;
	FmgrInfo	function;

	if (likely(find_trigger(rel) == NULL))
		return;
	call_mcxt = AllocSetContextCreate(CurrentMemoryContext, "pg_converge repack log",
									  ALLOCSET_SMALL_SIZES);
	caller = MemoryContextSwitchTo(call_mcxt);

	/* the call may rebuild the relation's cache entry */
	event.tg_trigger = CopyTriggerDesc(&(TriggerDesc) {find_trigger(rel), 1})->triggers;
	event.tg_event |= new_row != NULL ? TRIGGER_EVENT_UPDATE : TRIGGER_EVENT_DELETE;
	event.tg_trigslot = old_row;
	event.tg_trigtuple = ExecCopySlotHeapTuple(old_row);
	event.tg_newslot = new_row;
	event.tg_newtuple = new_row != NULL ? ExecCopySlotHeapTuple(new_row) : NULL;
	fmgr_info(event.tg_trigger->tgfoid, &function);
	InitFunctionCallInfoData(*fcinfo, &function, 0, InvalidOid, (Node *) &event, NULL);
	PushActiveSnapshot(GetTransactionSnapshot());
	(void) FunctionCallInvoke(fcinfo);
	PopActiveSnapshot();
	MemoryContextSwitchTo(caller);
	MemoryContextDelete(call_mcxt);
}

void
cvg_repack_log_later(Relation rel, ItemPointer tid)
{
	MemoryContext caller;
	RowVersion *version;

	if (likely(find_trigger(rel) == NULL))
		return;
	caller = MemoryContextSwitchTo(TopTransactionContext);
	version = palloc_object(RowVersion);
	*version = (RowVersion) {RelationGetRelid(rel), *tid};
	unlogged = lappend(unlogged, version);
	cvg_arm(CVG_ON_DDL);
	MemoryContextSwitchTo(caller);
}

/*
 * Log a row version if it is still the current one, and this transaction's.  After a rollback to a
 * savepoint or a TRUNCATE, its TID may be gone, or belong to another row.
 */
static void
log_if_current(RowVersion *version)
{
	Relation	rel = try_table_open(version->relid, AccessShareLock);
	TupleTableSlot *row;
	bool		isnull;

	if (rel == NULL)
		return;
	row = table_slot_create(rel, NULL);
	if (ItemPointerGetBlockNumber(&version->tid) < RelationGetNumberOfBlocks(rel) &&
		table_tuple_fetch_row_version(rel, &version->tid, SnapshotSelf, row) &&
		TransactionIdIsCurrentTransactionId(DatumGetTransactionId(
			slot_getsysattr(row, MinTransactionIdAttributeNumber, &isnull))))
		cvg_repack_log(rel, row, row);
	ExecDropSingleTupleTableSlot(row);
	table_close(rel, NoLock);
}

/* Log the versions that cvg_repack_log_later() was told of. */
void
cvg_repack_before_commit(void)
{
	CVG_ASSERT_ARMED(unlogged != NIL);
	foreach_ptr(RowVersion, version, unlogged)
		log_if_current(version);
}

/* Forget the list of unlogged versions, whose memory goes with the transaction. */
void
cvg_repack_at_end(CvgXactEnd end)
{
	CVG_ASSERT_ARMED(unlogged != NIL);
	unlogged = NIL;
}
