/*-------------------------------------------------------------------------
 *
 * execwritten.c
 *	  Capturing the rows of a plain UPDATE or DELETE without triggers.
 *
 * Our AFTER ROW trigger *captures* each written row for the change log.  For it the server queues
 * an event and fetches the row again, which costs as much as a DELETE itself.  Where ours is the
 * only such trigger and the rows come straight from a scan of the table, execstamp.c calls
 * cvg_watch_scan() to avoid that.  We then *stand in* for the scan: the executor calls our
 * function, which calls the scan's own (standins.c).  When it is asked for the next row and the
 * statement's row count has gone up, the row that the scan still holds has been written, and we
 * capture it.
 *
 * If another transaction has updated the row meanwhile, the server has written over a later version
 * (READ COMMITTED).  An UPDATE has that version in a slot.  For a DELETE we follow the chain from
 * the scanned version, as our snapshot keeps all versions in between.
 *
 * The trigger remains for everything else: joins, partitions, RETURNING (whose caller may stop
 * after any row), WITH queries that write, and tables with other row triggers, those of foreign
 * keys included.  It also remains for updates under row security, through a view with a check
 * option, or of a table with indexes that are kept unique across nodes, since the trigger reserves
 * many values of those at once (guarded.c).
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/tableam.h"
#include "catalog/pg_trigger.h"
#include "executor/executor.h"
#include "replication/capture/capture.h"
#include "replication/capture/capture_int.h"
#include "storage/quarantine/guarded.h"
#include "storage/table/relcache.h"
#include "utils/rel.h"
#include "utils/snapmgr.h"

/*
 * The number of tombstones (records of deleted rows) that are written together while the statement
 * runs: enough to be stored many to a row, and few enough to stay in the CPU's cache.
 */
#define WRITTEN_EARLY	(16 * CVG_PACK_ROWS)

/* The state of the stand-in for a scan.  It lives as long as the query. */
typedef struct WatchedScan
{
	CvgStandIn	standin;
	ExecProcNodeMtd next_row;	/* the scan's own function */
	ResultRelInfo *updated;		/* the table of an UPDATE; NULL for a DELETE */
	uint64		captured;		/* the statement's row count at the last capture */
} WatchedScan;

/*
 * Capture the delete of a scanned row.  If other transactions have updated the row since, follow
 * its chain to the version that we have deleted.
 */
static void
capture_deleted(Relation relation, TupleTableSlot *scanned)
{
	TupleTableSlot *slot = scanned;

	/* until we reach the version that this transaction has deleted */
	while (!cvg_is_replaced_here(slot))
	{
		ItemPointerData tid = ExecFetchSlotHeapTuple(slot, false, NULL)->t_data->t_ctid;
		bool		is_last = ItemPointerEquals(&tid, &slot->tts_tid);

		if (slot == scanned)
			slot = table_slot_create(relation, NULL);
		if (is_last || !table_tuple_fetch_row_version(relation, &tid, SnapshotAny, slot))
			elog(ERROR, "deleted row of table \"%s\" was not found",
				 RelationGetRelationName(relation));
	}
	cvg_capture(relation, slot, NULL);
	if (slot != scanned)
		ExecDropSingleTupleTableSlot(slot);
}

/* Stand in for the scan: capture the previous row if it was written, and return the next. */
static TupleTableSlot *
capture_and_go_on(PlanState *node)
{
	WatchedScan *watched = cvg_standin_find(node);
	ScanState  *scan = (ScanState *) node;

	if (watched->captured != node->state->es_processed)
	{
		/* the server resets this context for each row */
		MemoryContext old = MemoryContextSwitchTo(GetPerTupleMemoryContext(node->state));

		watched->captured = node->state->es_processed;
		watched->standin.rows++;
		if (watched->updated != NULL)
			cvg_capture(scan->ss_currentRelation, watched->updated->ri_oldTupleSlot,
						watched->updated->ri_newTupleSlot);
		else
			capture_deleted(scan->ss_currentRelation, scan->ss_ScanTupleSlot);

		/*
		 * Tombstones usually wait in memory to be sorted by the hashes of their keys.  If they are
		 * in order already, write them now.  In a subtransaction that would not free their memory.
		 */
		if (cvg_tombstones_in_order(WRITTEN_EARLY) && !IsSubTransaction())
			cvg_tombstones_write();
		MemoryContextSwitchTo(old);
	}
	return watched->next_row(node);
}

/* Does the statement do nothing but write what a scan of the table finds? */
static bool
is_plain(ModifyTableState *mtstate, PlanState *scan)
{
	EState	   *estate = mtstate->ps.state;
	ResultRelInfo *rri = mtstate->resultRelInfo;

	return mtstate->mt_nrels == 1 && mtstate->canSetTag && rri->ri_projectReturning == NULL &&
		!estate->es_plannedstmt->hasModifyingCTE &&
		(IsA(scan, SeqScanState) || IsA(scan, IndexScanState) || IsA(scan, BitmapHeapScanState)) &&
		((Scan *) scan->plan)->scanrelid == rri->ri_RangeTableIndex &&
		TTS_IS_BUFFERTUPLE(((ScanState *) scan)->ss_ScanTupleSlot);
}

/*
 * Install a stand-in for the scan of a started UPDATE or DELETE, and turn our AFTER ROW trigger
 * off, if the statement is simple enough.  No BEFORE ROW trigger may fire.
 */
void
cvg_watch_scan(ModifyTableState *mtstate, ResultRelInfo *rri)
{
	PlanState  *scan = outerPlanState(mtstate);
	bool		update = mtstate->operation == CMD_UPDATE;
	WatchedScan *watched;
	CvgRel	   *rel;

	Assert(update || mtstate->operation == CMD_DELETE);
	if (!is_plain(mtstate, scan) ||
		!cvg_is_only_trigger(rri, CVG_TRIGGER_CAPTURE, TRIGGER_TYPE_AFTER,
							 update ? TRIGGER_TYPE_UPDATE : TRIGGER_TYPE_DELETE) ||
		(rel = cvg_rel(rri->ri_RelationDesc)) == NULL)
		return;

	/*
	 * If the rows' replication metadata is outside the table, the capture may write a row a second
	 * time, for columns that merge concurrent values by their type or by a strategy.
	 */
	if (update && rel->state_attnum == 0 && (rel->desc->merges || rel->has_strategies))
		return;

	/*
	 * a row that moves to another partition raises the row count too, and the check option of a
	 * view may write the row again
	 */
	if (update &&
		(mtstate->rootResultRelInfo != rri || rri->ri_WithCheckOptions != NIL ||
		 cvg_guards_of(rri->ri_RelationDesc) != NULL))
		return;
	watched = cvg_standin_make(mtstate->ps.state, scan, sizeof(WatchedScan));
	watched->standin.counted = rri->ri_RelationDesc;
	watched->next_row = scan->ExecProcNodeReal;
	watched->updated = update ? rri : NULL;
	ExecSetExecProcNode(scan, capture_and_go_on);
	rri->ri_TrigDesc->trig_update_after_row = rri->ri_TrigDesc->trig_delete_after_row = false;
}
