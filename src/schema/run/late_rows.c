/*-------------------------------------------------------------------------
 *
 * late_rows.c
 *	  Retrying a received command without the rows that made it fail on this node.
 *
 * Suppose that london adds CHECK (price > 0) while paris, disconnected, inserts a row with price 0.
 * When that "late" row reaches london, it is quarantined.  On paris the row was there first, and
 * makes the command fail.  For the nodes to converge, paris has to quarantine it too.  arrival.c
 * calls this file after such a failure.
 *
 * We cannot tell which rows a command rejects.  So all rows that the issuing node had not seen are
 * moved into the quarantine, the command runs, and the usual recheck of quarantined rows brings
 * back those that fit.  That is the same code that decides on the issuing node.
 *
 * A row that has returned from the quarantine here counts as late too.  The issuing node has seen
 * it, but may have run the command before the row returned there.
 *
 * If the command still fails, all rows are moved, for two reasons.  In a resync, rows that the
 * issuing node had seen may be outdated here; so they may if the command comes in the entry of
 * another replica id, which has recovered it without its writes.  And an index build also reads the
 * rows that its own transaction has deleted, which we can only discard from an empty table.
 *
 * Rows may be outdated at a branch too: the office strips old entries under its present terms, so
 * the branch can miss the UPDATE that prepared its rows for the command.  If such a row does not
 * fit and the issuing node had all its writes, it is removed, and the table is copied again.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "catalog/namespace.h"
#include "node/catalog/losses.h"
#include "node/catalog/replicated.h"
#include "node/catalog/stale_tables.h"
#include "node/catalog/terms.h"
#include "replication/apply/apply_int.h"
#include "schema/run/dropped_values.h"
#include "schema/run/late_rows.h"
#include "storage/table/relcache.h"
#include "storage/table/relrow.h"
#include "storage/table/user_tables.h"
#include "storage/tombstone/tombstone.h"
#include "utils/memutils.h"
#include "utils/snapmgr.h"

/* A scan that moves rows of one table into the quarantine. */
typedef struct RowMover
{
	CvgApply   *ap;
	CvgStore   *store;			/* the table, opened for applying */
	const CvgSlice *seen;		/* the writes that the issuing node had; NULL to move all rows */
	HTAB	   *returned;		/* see cvg_returned_writes() */
	int64		moved;			/* number of rows moved so far */
} RowMover;

/* Return the replicated table whose rows may have caused the error, or InvalidOid. */
static Oid
blamed_table(Node *stmt, const ErrorData *error)
{
	RangeVar   *name = IsA(stmt, AlterTableStmt) ? ((AlterTableStmt *) stmt)->relation :
		IsA(stmt, IndexStmt) ? ((IndexStmt *) stmt)->relation : NULL;
	Oid			relid = InvalidOid;

	if (!cvg_error_blames_data(error->sqlerrcode))
		return InvalidOid;
	if (error->schema_name != NULL && error->table_name != NULL)
		relid = cvg_relation_named(error->schema_name, error->table_name);
	else if (name != NULL)
		relid = RangeVarGetRelid(name, NoLock, true);
	return OidIsValid(relid) ? cvg_registered_root(relid) : InvalidOid;
}

/* Is it possible that the issuing node did not have the row with this state in its table? */
static bool
is_late(const RowMover *m, CvgSlice state)
{
	CvgStamp	written = cvg_rowstate_last_write(state).stamp;

	return m->seen == NULL || !cvg_rowstate_covered(state, *m->seen) ||
		hash_search(m->returned, &written, HASH_FIND, NULL) != NULL;
}

/* Move a row into the quarantine if it is late.  A CvgRowFn that never stops the scan. */
static bool
move_row(CvgRel *rel, TupleTableSlot *slot, void *arg)
{
	RowMover   *m = arg;
	CvgSlice	state = cvg_rel_state(rel, slot);
	uint64		version = cvg_row_version(&slot->tts_tid);
	CvgKey		key;

	if (state.len == 0 || !is_late(m, state))
		return true;
	cvg_key_of_row(rel, slot, state, &key);
	m->moved += cvg_row_move(m->ap, m->store, key.bytes, state, &version);

	/* no recheck may bring rows back before the command has run */
	m->store->recheck.n = 0;
	return true;
}

/* Close the tables that the apply has open, and make its changes visible. */
static void
close_tables(CvgApply *ap)
{
	Assert(ActiveSnapshotSet());
	cvg_apply_close_tables(ap);
	CommandCounterIncrement();
	UpdateActiveSnapshotCommandId();
}

static int64 nmoved = 0;

/*
 * Lock a table, and quarantine the rows that are late for a node with the clock *seen; all rows if
 * seen is NULL.  Returns how many were moved.  The moves do not count in the apply's statistics.
 */
static int64
move_rows(CvgApply *ap, Oid rootid, const CvgSlice *seen)
{
	List	   *tree = cvg_lock_for_migration(rootid);
	RowMover	m = {ap, cvg_store_open(rootid), seen, cvg_returned_writes(rootid)};
	CvgApplyCounts counts = ap->counts;

	/* tell the apply code that rows only pass through the quarantine */
	ap->sifting = true;
	cvg_owner_enter(ap, m.store);
	cvg_foreach_leaf(leaf, tree, NoLock)
		(void) cvg_rel_each_row(cvg_rel(leaf), leaf, move_row, &m);
	m.store->recheck_all = false;
	close_tables(ap);
	ap->sifting = false;
	ap->counts = counts;
	hash_destroy(m.returned);
	nmoved += m.moved;
	return m.moved;
}

int64
cvg_late_rows_moved(void)
{
	return nmoved;
}

/* Stop a scan at its first row, to test whether there is one.  A CvgRowFn. */
static bool
stop_at_once(CvgRel *rel, TupleTableSlot *slot, void *arg)
{
	return false;
}

/* Physically discard the deleted rows of a table, in each partition that is empty now. */
static void
shed_moved_rows(Oid rootid)
{
	cvg_foreach_leaf(leaf, cvg_table_tree(rootid, AccessExclusiveLock), NoLock)
	{
		if (cvg_rel_each_row(cvg_rel(leaf), leaf, stop_at_once, NULL))
			cvg_shed_deleted_rows(leaf);
	}
}

/* Store a quarantined row again, with the violation that keeps it out of its table. */
static void
give_reason(CvgApply *ap, CvgStore *store, CvgShelved *row)
{
	CvgViolation violation = {0};
	CvgTarget  *target;
	CvgKey		key = {.bytes = row->key};

	/* a row whose key the table cannot have is not loaded (storage/table/relkey.c) */
	if (cvg_rel_key_is_unreadable(store->info, row->key))
	{
		CvgSlice	values = cvg_rel_unreadable_key_values(row->key);
		const char *why = cvg_rel_try_key(store->info, values, key.values);

		if (cvg_shelf_delete(CVG_QUARANTINE, &row->tid))
			cvg_shelf_insert(CVG_QUARANTINE, store->info, &key, row->state, row->image, "value",
							 why);
		return;
	}
	if (!cvg_row_from_image(ap, store, row->key, row->state, row->image, &target))
		return;

	/* compute the generated columns; if that works, look for a violated constraint */
	if (cvg_row_complete(target, true, &violation))
		(void) cvg_row_violates(target, false, &violation);
	cvg_key_of_bytes(store->info, row->key, &key);
	if (cvg_shelf_delete(CVG_QUARANTINE, &row->tid))
		cvg_quarantine_put(target, &key, cvg_rel_present_state(store->info, row->state),
						   &violation);
}

/*
 * Record a reason for each quarantined row of a table.  The rows that we have moved had none, since
 * the command had not run yet.
 */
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

/*
 * Remove the quarantined rows of a table that a clock covers, and have this branch copy it again.
 */
static void
remove_outdated(Oid rootid, CvgSlice seen)
{
	Snapshot	snapshot = RegisterSnapshot(GetLatestSnapshot());
	CvgApply   *ap = cvg_apply_state();
	bool		any = false;
	CvgShelfScan scan;
	CvgShelved	row;

	cvg_shelf_begin(&scan, CVG_QUARANTINE, rootid, PG_INT64_MIN, PG_INT64_MAX, snapshot);
	while (cvg_shelf_next(&scan))
	{
		MemoryContext old = MemoryContextSwitchTo(ap->row_mcxt);

		CHECK_FOR_INTERRUPTS();
		cvg_shelf_row(&scan, &row);
		if (cvg_rowstate_covered(row.state, seen))
			any |= cvg_shelf_delete(CVG_QUARANTINE, &row.tid);
		MemoryContextSwitchTo(old);
		MemoryContextReset(ap->row_mcxt);
	}
	cvg_shelf_end(&scan);
	UnregisterSnapshot(snapshot);
	if (any)
		cvg_stale_table_mark(rootid);
	close_tables(ap);
}

/*
 * Put the quarantined rows of these tables (OIDs) back if they fit the present definitions, and
 * record why the others stay.
 */
static void
bring_back(CvgApply *ap, List *tables)
{
	bool		allowed = cvg_invalid_allowed;

	foreach_oid(rootid, tables)
		cvg_store_open(rootid)->recheck_all = true;

	/* a value that its column cannot take now keeps its row quarantined, and is no ERROR */
	cvg_invalid_allowed = true;
	PG_TRY();
	{
		/* closing the tables runs the recheck */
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

ErrorData *
cvg_run_without_late_rows(Node *stmt, const CvgRecord *record, ErrorData *error, CvgAttemptFn fn,
						  void *arg)
{
	CvgApply   *ap = cvg_apply_state();
	List	   *sifted = NIL;	/* tables whose late rows were moved */
	List	   *emptied = NIL;	/* tables of which all rows were moved */
	List	   *roots = NIL;
	bool		at_branch = cvg_own_branch() != NULL;
	bool		may_be_outdated = ap->resyncing || at_branch ||
		(record != NULL && ap->header.origin.len > 0 &&
		 !cvg_slice_eq(ap->header.origin, record->migration.origin));
	int64		moved = 0;
	Oid			rootid;

	Assert(IsTransactionState());
	Assert(error != NULL);

	/* without a record nobody knows which rows are late; and no row gives way to a view */
	if ((record == NULL && !ap->resyncing) || IsA(stmt, RefreshMatViewStmt) ||
		IsA(stmt, CreateTableAsStmt))
		return error;

	/* a domain's constraint may fail on one table after another */
	while (error != NULL && OidIsValid(rootid = blamed_table(stmt, error)))
	{
		bool		again = list_member_oid(sifted, rootid);

		if (again && ((!may_be_outdated && moved == 0) || list_member_oid(emptied, rootid)))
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

	/* the command may have attached such a table, with its quarantined rows */
	foreach_oid(relid, sifted)
		roots = list_append_unique_oid(roots, cvg_registered_root(relid));
	if (roots != NIL)
		bring_back(ap, roots);
	if (at_branch && !ap->resyncing && error == NULL)
	{
		foreach_oid(relid, emptied)
			remove_outdated(cvg_registered_root(relid), record->seen);
	}
	return error;
}
