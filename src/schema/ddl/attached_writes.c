/*-------------------------------------------------------------------------
 *
 * attached_writes.c
 *	  Keeping this node's writes to a table that another node has attached as a partition.
 *
 * A replicated table ends when it becomes a partition.  Our writes that the command's issuer lacked
 * are *unseen*, and not all nodes can apply them to the parent
 * (replication/apply/attached_tables.c).  Attaching logs the rows again that have unseen
 * inserts and updates, and own_deletes.c repeats the deletes.
 *
 * But a branch logs only what it may write, and the parent may get its access later in the same
 * migration.  So a branch looks again when that has ended.  It then logs its unseen writes, or
 * records them as losses.  If the access comes in a later migration, but before the table is
 * copied, schema/notes/refused_writes.c sends them after all.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/table.h"
#include "node/backend/scope.h"
#include "node/backend/transaction_list.h"
#include "node/catalog/replicated.h"
#include "node/catalog/stale_tables.h"
#include "node/catalog/terms.h"
#include "schema/ddl/attached_writes.h"
#include "schema/notes/own_deletes.h"
#include "schema/run/run_command.h"
#include "storage/lmgr.h"
#include "storage/log/attach.h"
#include "storage/loss/lost_row.h"
#include "storage/rows/relog.h"
#include "storage/table/relrow.h"
#include "storage/table/user_tables.h"
#include "utils/lsyscache.h"
#include "utils/snapmgr.h"

/* A replicated table that this transaction has attached. */
typedef struct Attached
{
	Oid			relid;
	Oid			rootid;
	CvgStamp	seen;			/* the issuer had our writes up to this */
	List	   *deletes;		/* its unseen ones */
} Attached;

static List *attached = NIL;	/* in TopTransactionContext, the latest first */

/* Does a branch read the same rows of a table that is replicated, once it is part of another? */
static bool
reads_alike(Oid relid, Oid rootid)
{
	CvgAccess	before = cvg_table_access(relid);
	CvgAccess	after = cvg_table_access(rootid);

	return cvg_registration_find(relid, NULL) && cvg_access_reads_alike(&before, &after) &&
		(after.read != CVG_REACH_OWN ||
		 strcmp(get_attname(relid, before.split_column, false),
				get_attname(rootid, after.split_column, false)) == 0);
}

void
cvg_before_attach(Oid relid, Oid rootid)
{
	MemoryContext old;
	Attached   *table;

	if (!cvg_command_is_foreign())
		return;
	if (cvg_own_branch() != NULL && cvg_table_access(rootid).read != CVG_REACH_ALL &&
		!reads_alike(relid, rootid) && cvg_has_rows(relid, "true"))
		cvg_stale_table_mark(rootid);
	if (!cvg_registration_find(relid, NULL) || cvg_command_had_until() == PG_INT64_MAX)
		return;

	/* the command takes this lock later, and no delete may come in between */
	LockRelationOid(relid, AccessExclusiveLock);
	old = cvg_enter_transaction_list(&attached);
	table = palloc_object(Attached);
	*table = (Attached) {relid, rootid, cvg_command_had_until(),
		cvg_own_deletes_after(relid, cvg_command_had_until())};
	attached = lcons(table, attached);
	MemoryContextSwitchTo(old);
}

/* At a branch, log the current row of a scan again, or record it and return false. */
static bool
send_or_record(CvgRowScan *scan, const CvgScannedRow *row)
{
	const CvgDescriptor *desc = cvg_row_scan_descriptor(scan);
	CvgRule		rule = cvg_branch_rule(cvg_db()->node_name, desc);
	CvgSlice	key = cvg_row_scan_key(scan);
	CvgSlice	none = cvg_slice(NULL, 0);
	Relation	root;
	CvgLoss		loss;

	if (cvg_gate_test(&rule, CVG_OP_INSERT, key, row->state, desc->on_delete) == CVG_NO_OFFENCE)
	{
		cvg_relog_scanned(scan, row);
		return true;
	}
	root = table_open(row->info->rootid, NoLock);
	loss = cvg_lost_row(root, CVG_LOSS_REFUSED, key, row->state,
						row->location != CVG_ROW_TOMBSTONE ? cvg_row_scan_image(scan) : none, none);
	(void) cvg_loss_record(&loss);
	table_close(root, NoLock);
	return false;
}

/* Call send_or_record() for each row of a table that has an unseen write. */
static void
send_unseen(Oid rootid)
{
	CvgSlice	self = cvg_slice_cstring(cvg_db()->replica_id);
	CvgStamp	seen = PG_INT64_MAX;
	Snapshot	snapshot;
	CvgRowScan *scan;
	CvgScannedRow *row;
	bool		all_sent = true;
	int			nest;

	if (!cvg_registration_find(rootid, NULL))
		return;
	(void) cvg_lock_table_tree(rootid, ShareRowExclusiveLock);
	foreach_ptr(Attached, table, attached)
	{
		if (table->rootid != rootid)
			continue;

		/* splitting the parent has dropped its tombstones */
		cvg_own_deletes_repeat(rootid, table->deletes);
		seen = Min(seen, table->seen);
	}
	cvg_tombstones_write();
	snapshot = RegisterSnapshot(GetLatestSnapshot());
	nest = cvg_codec_enter();
	scan = cvg_row_scan_begin(list_make1_oid(rootid), snapshot, CVG_ALL_ROWS, NULL, NULL);
	while ((row = cvg_row_scan_next(scan)) != NULL)
	{
		if (cvg_rowstate_latest(row->state, self) > seen)
			all_sent &= send_or_record(scan, row);
	}
	cvg_codec_leave(nest);
	UnregisterSnapshot(snapshot);
	if (!all_sent)
		cvg_stale_table_mark(rootid);
}

void
cvg_after_attach(Oid relid)
{
	const Attached *table = attached != NIL ? linitial(attached) : NULL;

	if (table == NULL || table->relid != relid)
		return;
	cvg_own_deletes_repeat(table->rootid, table->deletes);
	if (cvg_own_branch() != NULL)
		cvg_command_defer(send_unseen, table->rootid);
}
