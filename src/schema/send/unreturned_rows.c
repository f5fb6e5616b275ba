/*-------------------------------------------------------------------------
 *
 * unreturned_rows.c
 *	  Keeping the quarantined rows of a partition that a command of this node drops or detaches.
 *
 * After a local command or write, quarantined rows return to their table only in the background
 * (replication/quarantine/sweep.c), but other nodes return them as they apply it.  If the partition
 * of such a row is removed in between, the row stays here and goes with the partition there.  The
 * user has never seen it in the partition, so it is kept: we log it again after the command.  A
 * partition that stays replicated takes the row along instead (schema/run/detached_rows.c).
 *
 * Only rows that belong in the partition are logged, and the partition itself is not read.
 *
 * A node that takes no part may remove the same partition, and then gets our writes to it too late.
 * So we send the note of a node that runs another's command (schema/notes/removed_partitions.c).
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/table.h"
#include "access/xact.h"
#include "catalog/objectaccess.h"
#include "catalog/partition.h"
#include "catalog/pg_inherits.h"
#include "node/catalog/replicated.h"
#include "schema/notes/removed_partitions.h"
#include "schema/run/detached_rows.h"
#include "schema/send/own_steps.h"
#include "schema/send/unreturned_rows.h"
#include "steps.h"
#include "storage/lmgr.h"
#include "storage/quarantine/moved_shelves.h"
#include "storage/rows/relog.h"
#include "storage/table/relcache.h"
#include "utils/lsyscache.h"
#include "utils/snapmgr.h"

/* A partition that the command has removed. */
typedef struct RemovedPartition
{
	Oid			relid;
	Oid			parent;
	Oid			root;
	CvgPartitionBounds *bounds; /* NULL if the table has no quarantined rows */
} RemovedPartition;

/*
 * Note a partition that is being dropped or detached.  A step of the object access hook; the
 * catalogs still show the partition in its place.
 */
void
cvg_unreturned_object_access(ObjectAccessType access, Oid classid, Oid objid, int subid, void *arg)
{
	bool		drops = access == OAT_DROP && classid == RelationRelationId && subid == 0;
	bool		detaches = access == OAT_POST_ALTER && classid == InheritsRelationId;
	RemovedPartition *removed;
	MemoryContext old;
	Oid			root;

	if (cvg_outgoing == NULL || !(drops || detaches) || !get_rel_relispartition(objid))
		return;

	/* CREATE TABLE also reports pg_inherits, before its row is visible */
	if (get_rel_relkind(objid) == RELKIND_INDEX ||
		get_rel_relkind(objid) == RELKIND_PARTITIONED_INDEX || !has_superclass(objid))
		return;

	/* during a DETACH CONCURRENTLY, only the parent leads to the root */
	root = cvg_registered_root(get_partition_parent(objid, true));
	if (!OidIsValid(root))
		return;
	old = MemoryContextSwitchTo(cvg_outgoing->effects.mcxt);
	removed = palloc_object(RemovedPartition);
	removed->relid = objid;
	removed->parent = get_partition_parent(objid, true);
	removed->root = root;
	removed->bounds = cvg_shelf_maybe_quarantined(root, NULL) ? cvg_partition_bounds(objid) : NULL;
	cvg_outgoing->removed_partitions = lappend(cvg_outgoing->removed_partitions, removed);
	MemoryContextSwitchTo(old);
}

/* Log a quarantined row again.  A CvgShelvedRowFn. */
static void
log_again(CvgRel *rel, const CvgShelved *row, void *arg)
{
	(void) cvg_relog_row(rel, row->key);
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
cvg_record_unreturned_rows(const CvgOutgoing *c)
{
	foreach_ptr(ObjectAddress, target, IsA(c->stmt, DropStmt) ? c->targets : NIL)
	{
		if (target->classId == RelationRelationId &&
			cvg_class_ownercheck(target->objectId, GetUserId()))
			cvg_record_moved_rows(target->objectId);
	}
}

/*
 * Commit a DETACH CONCURRENTLY, and begin another transaction.  Its tables stay locked, so that the
 * rest of our work has no lock to wait for, where it could be canceled.
 */
static void
commit_detach(const RemovedPartition *removed)
{
	LockRelId	tables[] = {{removed->root, MyDatabaseId}, {removed->relid, MyDatabaseId}};

	for (int i = 0; i < lengthof(tables); i++)
		LockRelationIdForSession(&tables[i], AccessShareLock);
	while (ActiveSnapshotSet())
		PopActiveSnapshot();
	CommitTransactionCommand();
	StartTransactionCommand();
	for (int i = 0; i < lengthof(tables); i++)
	{
		LockRelationOid(tables[i].relId, AccessShareLock);
		UnlockRelationIdForSession(&tables[i], AccessShareLock);
	}
}

void
cvg_log_unreturned_rows(CvgOutgoing *c, bool is_concurrent)
{
	List	   *noted = NIL;

	/* other nodes detach in the background; a note in a later transaction waits for that */
	if (is_concurrent && c->removed_partitions != NIL)
		commit_detach(linitial(c->removed_partitions));
	foreach_ptr(RemovedPartition, removed, c->removed_partitions)
	{
		Relation	table;
		Relation	detached;

		/* a dropped parent stands for its partitions, whose bounds may need it to be tested */
		if (get_rel_name(removed->parent) == NULL ||
			(table = open_if_replicated(removed->root)) == NULL)
			continue;
		PushActiveSnapshot(GetTransactionSnapshot());
		if ((is_concurrent || cvg_steps_passed_over() != NULL) &&
			!list_member_oid(noted, removed->root))
			cvg_note_partition_removed(removed->root);
		if (!c->keeps_partition && !list_member_oid(noted, removed->root))
			cvg_note_own_removal(removed->root, InvalidOid, 0);
		noted = lappend_oid(noted, removed->root);
		if (c->keeps_partition && (detached = open_if_replicated(removed->relid)) != NULL)
		{
			cvg_note_own_removal(removed->root, removed->relid, 0);
			cvg_complete_own_detached(removed->relid, removed->root, removed->bounds);
			table_close(detached, NoLock);
		}
		else if (removed->bounds != NULL)
			cvg_each_shelved_within(CVG_QUARANTINE, removed->root, removed->bounds, log_again,
									NULL);
		PopActiveSnapshot();
		table_close(table, NoLock);
	}
}
