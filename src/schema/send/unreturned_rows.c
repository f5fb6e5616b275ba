/*-------------------------------------------------------------------------
 *
 * unreturned_rows.c
 *	  Keeping the quarantined rows of a partition that a command of this node drops or detaches.
 *
 * After a local command or write, quarantined rows return to their table only in the background
 * (replication/quarantine/sweep.c), but other nodes return them as they apply it.  If the partition
 * of such a row is removed in between, the row stays here and goes with the partition there.  The
 * user has never seen it in the partition, so it is kept: we log it again after the command.
 *
 * Only rows that belong in the partition are logged, and the partition itself is not read.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/table.h"
#include "access/xact.h"
#include "catalog/objectaccess.h"
#include "catalog/partition.h"
#include "catalog/pg_inherits.h"
#include "executor/executor.h"
#include "node/catalog/descriptors.h"
#include "node/catalog/replicated.h"
#include "node/sql/sql.h"
#include "node/sql/try_catch.h"
#include "optimizer/optimizer.h"
#include "schema/notes/removed_partitions.h"
#include "schema/send/unreturned_rows.h"
#include "steps.h"
#include "storage/history/stored_rows.h"
#include "storage/rights/as_owner.h"
#include "storage/rows/relog.h"
#include "storage/table/relcache.h"
#include "storage/tombstone/tombstone.h"
#include "utils/lsyscache.h"
#include "utils/partcache.h"
#include "utils/snapmgr.h"

/* A partition that the command has removed. */
typedef struct RemovedPartition
{
	Oid			root;
	List	   *bounds;			/* its constraint, in terms of the root's columns */
} RemovedPartition;

/*
 * Note the bounds of a partition that is being dropped or detached, if its table has quarantined
 * rows.  A step of the object access hook; the catalogs still show the partition in its place.
 */
void
cvg_unreturned_object_access(ObjectAccessType access, Oid classid, Oid objid, int subid, void *arg)
{
	bool		drops = access == OAT_DROP && classid == RelationRelationId && subid == 0;
	bool		detaches = access == OAT_POST_ALTER && classid == InheritsRelationId;
	RemovedPartition *removed;
	Relation	partition;
	Relation	table;
	MemoryContext old;
	Oid			root;

	if (cvg_outgoing == NULL || !(drops || detaches) || !get_rel_relispartition(objid))
		return;

	/* a drop reports each leaf; CREATE TABLE also reports pg_inherits, before its row is visible */
	if (drops ? get_rel_relkind(objid) != RELKIND_RELATION :
		get_rel_relkind(objid) == RELKIND_INDEX ||
		get_rel_relkind(objid) == RELKIND_PARTITIONED_INDEX || !has_superclass(objid))
		return;

	/* during a DETACH CONCURRENTLY, only the parent leads to the root */
	root = cvg_registered_root(get_partition_parent(objid, true));
	if (!OidIsValid(root) || !cvg_shelf_maybe_quarantined(root, NULL))
		return;
	partition = table_open(objid, AccessShareLock);
	table = table_open(root, AccessShareLock);
	old = MemoryContextSwitchTo(cvg_outgoing->effects.mcxt);
	removed = palloc_object(RemovedPartition);
	removed->root = root;
	removed->bounds =
		map_partition_varattnos(RelationGetPartitionQual(partition), 1, table, partition);
	cvg_outgoing->removed_partitions = lappend(cvg_outgoing->removed_partitions, removed);
	MemoryContextSwitchTo(old);
	table_close(table, NoLock);
	table_close(partition, NoLock);
}

/* A search for the quarantined rows within the bounds of a partition. */
typedef struct BoundsSearch
{
	Relation	table;
	List	   *bounds;
	CvgSlice	image;			/* of the current row */
	bool		is_within;		/* the result for it */
} BoundsSearch;

/* Check the current row of a BoundsSearch.  Only the bounds' columns are read.  A CvgAttemptFn. */
static void
check_bounds(void *arg)
{
	BoundsSearch *search = arg;
	CvgRel	   *rel = cvg_rel(search->table);
	const CvgDescriptor *desc = cvg_descriptor_of_image(search->image);
	const CvgValue **values;
	Bitmapset  *columns = NULL;
	ExprContext *context;
	ExprState  *check;
	TupleTableSlot *slot;
	int			nest;

	if (desc == NULL)
		return;
	values = cvg_image_values(rel, search->image, desc, cvg_slice(NULL, 0));
	pull_varattnos((Node *) search->bounds, 1, &columns);
	slot = MakeSingleTupleTableSlot(CreateTupleDescCopy(RelationGetDescr(search->table)),
									&TTSOpsVirtual);
	ExecStoreAllNullTuple(slot);
	nest = cvg_rel_codec_enter(rel);
	for (int i = 0; i < rel->desc->ncolumns; i++)
	{
		AttrNumber	attnum = rel->columns[i].attnum;

		if (values[i] != NULL &&
			bms_is_member(attnum - FirstLowInvalidHeapAttributeNumber, columns))
			slot->tts_values[attnum - 1] =
				cvg_codec_get(&rel->columns[i].codec, *values[i], &slot->tts_isnull[attnum - 1]);
	}
	cvg_codec_leave(nest);
	context = CreateStandaloneExprContext();
	context->ecxt_scantuple = slot;
	check = ExecInitCheck((List *) expression_planner((Expr *) search->bounds), NULL);
	search->is_within = ExecCheck(check, context);
	FreeExprContext(context, true);
}

/*
 * Return the keys (CvgSlice *) of the quarantined rows within the bounds of a partition, and of any
 * that cannot be checked.
 */
static List *
keys_within(Relation table, List *bounds)
{
	MemoryContext mcxt = AllocSetContextCreate(CurrentMemoryContext, "pg_converge unreturned row",
											   ALLOCSET_DEFAULT_SIZES);
	Snapshot	snapshot = RegisterSnapshot(GetLatestSnapshot());
	CvgAsOwner	outer = cvg_as_owner(RelationGetRelid(table), CVG_ALL_SETTINGS);
	List	   *keys = NIL;
	CvgShelfScan scan;

	cvg_shelf_begin(&scan, CVG_QUARANTINE, RelationGetRelid(table), PG_INT64_MIN, PG_INT64_MAX,
					snapshot);
	while (cvg_shelf_next(&scan))
	{
		MemoryContext old = MemoryContextSwitchTo(mcxt);
		BoundsSearch search = {table, bounds,.is_within = true};
		CvgShelved	row;

		CHECK_FOR_INTERRUPTS();
		cvg_shelf_row(&scan, &row);
		search.image = row.image;
		(void) cvg_attempt(check_bounds, &search);
		MemoryContextSwitchTo(old);
		if (search.is_within)
		{
			keys = lappend(keys, palloc_object(CvgSlice));
			*(CvgSlice *) llast(keys) = cvg_slice_copy(row.key);
		}
		MemoryContextReset(mcxt);
	}
	cvg_shelf_end(&scan);
	cvg_as_owner_end(&outer);
	UnregisterSnapshot(snapshot);
	MemoryContextDelete(mcxt);
	return keys;
}

/* Lock a table, and return it if it still exists and is replicated, or else NULL. */
static Relation
open_if_replicated(Oid relid)
{
	Relation	table = try_table_open(relid, AccessShareLock);

	if (table == NULL || cvg_rel(table) != NULL)
		return table;
	table_close(table, NoLock);
	return NULL;
}

void
cvg_log_unreturned_rows(CvgOutgoing *c, bool is_concurrent)
{
	foreach_ptr(RemovedPartition, removed, c->removed_partitions)
	{
		Relation	table = open_if_replicated(removed->root);
		MemoryContext old;
		List	   *keys;

		if (table == NULL)
			continue;
		PushActiveSnapshot(GetTransactionSnapshot());
		old = MemoryContextSwitchTo(c->effects.mcxt);
		keys = keys_within(table, removed->bounds);
		MemoryContextSwitchTo(old);
		PopActiveSnapshot();
		table_close(table, NoLock);
		if (keys == NIL)
			continue;

		/* other nodes detach in the background; a note in a later transaction waits for that */
		if (is_concurrent)
		{
			while (ActiveSnapshotSet())
				PopActiveSnapshot();
			CommitTransactionCommand();
			StartTransactionCommand();
		}
		if ((table = open_if_replicated(removed->root)) == NULL)
			continue;
		PushActiveSnapshot(GetTransactionSnapshot());
		if (is_concurrent)
			cvg_partition_removed_since(removed->root, PG_INT64_MAX);
		cvg_relog_rows(removed->root, keys);
		PopActiveSnapshot();
		table_close(table, NoLock);
	}
}
