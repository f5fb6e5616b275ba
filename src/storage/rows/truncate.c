/*-------------------------------------------------------------------------
 *
 * truncate.c
 *	  Emptying a user's table without a TRUNCATE statement.
 *
 * A node that joins a group empties its tables before it loads another node's rows (group/copy).  A
 * TRUNCATE statement would run triggers with the rights of its caller, and refuse a table that
 * foreign keys refer to unless the referring tables are truncated too.  So we take the steps of
 * ExecuteTruncateGuts() ourselves, as the table's owner.  relrow.h declares the functions.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/heapam_xlog.h"
#include "access/table.h"
#include "access/xact.h"
#include "access/xloginsert.h"
#include "catalog/catalog.h"
#include "commands/tablecmds.h"
#include "pgstat.h"
#include "storage/lmgr.h"
#include "storage/predicate.h"
#include "storage/table/relrow.h"

/*
 * Give a table, its TOAST table and its indexes new, empty files.  A rollback restores the old
 * ones.
 */
static void
replace_files(Relation rel)
{
	Oid			toast = rel->rd_rel->reltoastrelid;

	Assert(CheckRelationLockedByMe(rel, AccessExclusiveLock, false));
	CheckTableForSerializableConflictIn(rel);
	cvg_set_new_file(rel);
	if (OidIsValid(toast))
	{
		Relation	toastrel = table_open(toast, AccessExclusiveLock);

		cvg_set_new_file(toastrel);
		table_close(toastrel, NoLock);
	}
	cvg_reindex_relation(RelationGetRelid(rel));
	pgstat_count_truncate(rel);
}

/* Give new files to a table in which no row is visible any more.  Fires no triggers. */
void
cvg_shed_deleted_rows(Relation rel)
{
	CvgAsOwner	outer = cvg_as_owner_of(rel, CVG_SETTINGS_IF_CODE);

	CheckTableNotInUse(rel, "TRUNCATE");
	replace_files(rel);
	cvg_as_owner_end(&outer);
	CommandCounterIncrement();
}

/* Write the WAL record by which logical decoding learns of a TRUNCATE, if the table needs one. */
static void
log_logically(Relation rel)
{
	xl_heap_truncate record = {.dbId = MyDatabaseId,.nrelids = 1};
	Oid			relid = RelationGetRelid(rel);

	if (!RelationIsLogicallyLogged(rel))
		return;
	XLogBeginInsert();
	XLogRegisterData((char *) &record, SizeOfHeapTruncate);
	XLogRegisterData((char *) &relid, sizeof(Oid));
	XLogSetRecordFlags(XLOG_INCLUDE_ORIGIN);
	(void) XLogInsert(RM_HEAP_ID, XLOG_HEAP_TRUNCATE);
}

/*
 * Do a TRUNCATE ONLY as the owner, whatever foreign keys refer to the table.  The caller fills the
 * table again in this transaction.
 */
void
cvg_truncate(Oid relid)
{
	Relation	rel = table_open(relid, AccessExclusiveLock);
	CvgAsOwner	outer = cvg_as_owner_of(rel, CVG_SETTINGS_IF_CODE);
	EState	   *estate = CreateExecutorState();
	ResultRelInfo *info = makeNode(ResultRelInfo);

	CheckTableNotInUse(rel, "TRUNCATE");
	InitResultRelInfo(info, rel, 0, NULL, 0);
	AfterTriggerBeginQuery();
	ExecBSTruncateTriggers(estate, info);
	replace_files(rel);
	log_logically(rel);
	ExecASTruncateTriggers(estate, info);
	AfterTriggerEndQuery(estate);
	FreeExecutorState(estate);
	cvg_as_owner_end(&outer);
	table_close(rel, NoLock);
	CommandCounterIncrement();
}
