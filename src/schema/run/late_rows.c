/*-------------------------------------------------------------------------
 *
 * late_rows.c
 *	  Rows that keep another node's command from running here.
 *
 * A row that arrives after a new constraint or type is quarantined if it does not fit.  The same
 * must become of it where it was first.  We cannot tell which rows a command refuses, so all that
 * its node had not seen go into the quarantine, the command runs, and the usual look at quarantined
 * rows brings back those that fit.  That is the code that decides on the other side, too.
 *
 * If that is not enough, all rows are moved.  In a resync, rows that the node had seen may be
 * outdated here.  And an index is also built from the rows that its transaction has deleted, which
 * only an empty table can get rid of.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "catalog/namespace.h"
#include "node/catalog/replicated.h"
#include "replication/apply/apply_int.h"
#include "schema/run/dropped_values.h"
#include "schema/run/late_rows.h"
#include "storage/table/relcache.h"
#include "storage/table/relrow.h"
#include "storage/table/user_tables.h"
#include "storage/tombstone/tombstone.h"
#include "utils/memutils.h"
#include "utils/snapmgr.h"

typedef struct Moving
{
	CvgApply   *ap;
	CvgStore   *store;
	const CvgSlice *seen;		/* NULL: all rows are moved */
	int64		moved;
} Moving;

/* The replicated table whose rows may have caused the error, or InvalidOid. */
static Oid
blamed_table(Node *stmt, const ErrorData *error)
{
	int			category = ERRCODE_TO_CATEGORY(error->sqlerrcode);
	RangeVar   *name = IsA(stmt, AlterTableStmt) ? ((AlterTableStmt *) stmt)->relation :
		IsA(stmt, IndexStmt) ? ((IndexStmt *) stmt)->relation : NULL;
	Oid			relid = InvalidOid;

	if (category != ERRCODE_DATA_EXCEPTION && category != ERRCODE_INTEGRITY_CONSTRAINT_VIOLATION &&
		error->sqlerrcode != ERRCODE_PROGRAM_LIMIT_EXCEEDED)
		return InvalidOid;
	if (error->schema_name != NULL && error->table_name != NULL)
		relid = cvg_relation_named(error->schema_name, error->table_name);
	else if (name != NULL)
		relid = RangeVarGetRelid(name, NoLock, true);
	return OidIsValid(relid) ? cvg_registered_root(relid) : InvalidOid;
}

/* A CvgRowFn. */
static bool
move_row(CvgRel *rel, TupleTableSlot *slot, void *arg)
{
	Moving	   *m = arg;
	CvgSlice	state = cvg_rel_state(rel, slot);
	uint64		version = cvg_row_version(&slot->tts_tid);
	CvgKey		key;

	if (state.len == 0 || (m->seen != NULL && cvg_rowstate_covered(state, *m->seen)))
		return true;
	cvg_key_of_row(rel, slot, state, &key);
	m->moved += cvg_row_move(m->ap, m->store, key.bytes, state, &version);
	m->store->recheck.n = 0;
	return true;
}

static void
close_tables(CvgApply *ap)
{
	cvg_apply_close_tables(ap);
	CommandCounterIncrement();
	UpdateActiveSnapshotCommandId();
}

/* Returns the number of rows that were moved into the quarantine. */
static int64
move_rows(CvgApply *ap, Oid rootid, const CvgSlice *seen)
{
	List	   *tree = cvg_lock_for_migration(rootid);
	Moving		m = {ap, cvg_store_open(rootid), seen};
	CvgApplyCounts counts = ap->counts;

	ap->sifting = true;
	cvg_owner_enter(ap, m.store);
	cvg_foreach_leaf(leaf, tree, NoLock)
		(void) cvg_rel_each_row(cvg_rel(leaf), leaf, move_row, &m);
	m.store->recheck_all = false;
	close_tables(ap);
	ap->sifting = false;
	ap->counts = counts;
	return m.moved;
}

/* A CvgRowFn. */
static bool
stop_at_once(CvgRel *rel, TupleTableSlot *slot, void *arg)
{
	return false;
}

static void
shed_moved_rows(Oid rootid)
{
	cvg_foreach_leaf(leaf, cvg_table_tree(rootid, AccessExclusiveLock), NoLock)
	{
		if (cvg_rel_each_row(cvg_rel(leaf), leaf, stop_at_once, NULL))
			cvg_shed_deleted_rows(leaf);
	}
}

/* Store a quarantined row again, with what keeps it out. */
static void
give_reason(CvgApply *ap, CvgStore *store, CvgShelved *row)
{
	CvgViolation violation = {0};
	CvgTarget  *target;
	CvgKey		key;

	if (!cvg_row_from_image(ap, store, row->key, row->state, row->image, &target))
		return;
	if (cvg_row_complete(target, true, &violation))
		(void) cvg_row_violates(target, false, &violation);
	cvg_key_of_bytes(store->info, row->key, &key);
	if (cvg_shelf_delete(CVG_QUARANTINE, &row->tid))
		cvg_quarantine_put(target, &key, cvg_rel_present_state(store->info, row->state),
						   &violation);
}

/* Rows that stay in the quarantine were put there before there was a reason. */
static void
give_reasons(CvgApply *ap, Oid rootid)
{
	CvgStore   *store = cvg_store_open(rootid);
	Snapshot	snapshot = RegisterSnapshot(GetLatestSnapshot());
	CvgShelfScan scan;
	CvgShelved	row;
	int			nest;

	cvg_owner_enter(ap, store);
	nest = cvg_store_codec_enter(store);
	cvg_shelf_begin(&scan, CVG_QUARANTINE, rootid, PG_INT64_MIN, PG_INT64_MAX, snapshot);
	while (cvg_shelf_next(&scan))
	{
		MemoryContext old = MemoryContextSwitchTo(ap->row_mcxt);

		CHECK_FOR_INTERRUPTS();
		cvg_shelf_row(&scan, &row);
		give_reason(ap, store, &row);
		MemoryContextSwitchTo(old);
		MemoryContextReset(ap->row_mcxt);
	}
	cvg_shelf_end(&scan);
	cvg_codec_leave(nest);
	UnregisterSnapshot(snapshot);
	close_tables(ap);
}

static void
bring_back(CvgApply *ap, List *tables)
{
	bool		allowed = cvg_invalid_allowed;

	foreach_oid(rootid, tables)
		cvg_store_open(rootid)->recheck_all = true;
	cvg_invalid_allowed = true;
	PG_TRY();
	{
		close_tables(ap);
		foreach_oid(rootid, tables)
			give_reasons(ap, rootid);
	}
	PG_FINALLY();
	{
		cvg_invalid_allowed = allowed;
	}
	PG_END_TRY();
}

/* A domain's constraint may fail on one table after another. */
ErrorData *
cvg_run_without_late_rows(Node *stmt, const CvgRecord *record, ErrorData *error, CvgAttemptFn fn,
						  void *arg)
{
	CvgApply   *ap = cvg_apply_state();
	List	   *sifted = NIL;
	List	   *emptied = NIL;
	int64		moved = 0;
	Oid			rootid;

	/* without a record nobody knows which rows are late */
	if (record == NULL && !ap->resyncing)
		return error;
	while (error != NULL && OidIsValid(rootid = blamed_table(stmt, error)))
	{
		bool		again = list_member_oid(sifted, rootid);

		if (again && ((!ap->resyncing && moved == 0) || list_member_oid(emptied, rootid)))
			break;
		if (again)
			emptied = lappend_oid(emptied, rootid);
		else
			sifted = lappend_oid(sifted, rootid);
		moved = move_rows(ap, rootid, again || record == NULL ? NULL : &record->seen);
		if (moved > 0)
			error = cvg_attempt(fn, arg);
		if (again && error != NULL)
		{
			shed_moved_rows(rootid);
			error = cvg_attempt(fn, arg);
		}
	}
	if (sifted != NIL)
		bring_back(ap, sifted);
	return error;
}
