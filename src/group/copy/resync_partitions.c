/*-------------------------------------------------------------------------
 *
 * resync_partitions.c
 *	  Partitions that are detached or dropped by a command that a resync replays.
 *
 * Our own writes to such a partition that the peer has not seen are *late* for the command, and
 * have to survive in the partitioned table (schema/notes/removed_partitions.c).  The peer would
 * send them back, but it may never get them if our log is gone too.  So those rows are put into the
 * quarantine of the partitioned table at once.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "group/copy/resync_partitions.h"
#include "node/backend/varlena.h"
#include "node/catalog/replicated.h"
#include "storage/lmgr.h"
#include "storage/table/relcache.h"
#include "storage/table/relrow.h"
#include "storage/table/user_tables.h"
#include "storage/tombstone/tombstone.h"
#include "utils/snapmgr.h"

/* The search for a row state that a clock does not cover. */
typedef struct UncoveredSearch
{
	CvgSlice	clock;
	bool		found;
} UncoveredSearch;

/* Set "found" in the UncoveredSearch if its clock does not cover this row state. */
static void
look_at_state(Datum value, void *arg)
{
	UncoveredSearch *search = arg;
	struct varlena *state = PG_DETOAST_DATUM_PACKED(value);

	search->found = search->found || !cvg_rowstate_covered(cvg_varlena_slice(state), search->clock);
	if ((Pointer) state != DatumGetPointer(value))
		pfree(state);
}

/*
 * May a relation have a row with a write that the clock does not cover?  This does not read the
 * relation itself, so the answer is always true if the states are in a column of it.
 */
static bool
may_exceed_clock(CvgRel *rel, CvgSlice clock)
{
	UncoveredSearch search = {clock};

	if (rel->state_attnum != 0 ||
		(rel->first_state.len > 0 && !cvg_rowstate_covered(rel->first_state, clock)))
		return true;
	cvg_states_each(rel->relid, look_at_state, &search);
	return search.found;
}

/*
 * Copy a row into the quarantine, unless the clock "seen" covers its writes or its key is there
 * already.  Always returns true, to continue the scan.
 */
static bool
keep_if_late(CvgRel *rel, TupleTableSlot *slot, void *seen)
{
	CvgSlice	state = cvg_rel_state(rel, slot);
	CvgKey		key;

	if (state.len == 0 || cvg_rowstate_covered(state, *(CvgSlice *) seen))
		return true;
	cvg_key_of_row(rel, slot, state, &key);
	cvg_quarantine_late_row(rel, slot, &key, state);
	return true;
}

void
cvg_keep_late_rows(Oid partition, CvgSlice seen)
{
	Assert(IsTransactionState());
	cvg_foreach_leaf(leaf, cvg_table_tree(partition, NoLock), NoLock)
	{
		Assert(CheckRelationLockedByMe(leaf, AccessExclusiveLock, false));
		if (may_exceed_clock(cvg_rel(leaf), seen))
			(void) cvg_rel_each_row(cvg_rel(leaf), leaf, keep_if_late, &seen);
	}
	CommandCounterIncrement();
}

bool
cvg_has_quarantined_seen(Oid root, CvgSlice seen)
{
	Snapshot	snapshot = RegisterSnapshot(GetLatestSnapshot());
	CvgShelfScan scan;
	CvgShelved	row;
	bool		found = false;

	cvg_shelf_begin(&scan, CVG_QUARANTINE, root, PG_INT64_MIN, PG_INT64_MAX, snapshot);
	while (!found && cvg_shelf_next(&scan))
	{
		CHECK_FOR_INTERRUPTS();
		if (!TransactionIdIsCurrentTransactionId(HeapTupleHeaderGetXmin(scan.tuple->t_data)))
			continue;
		cvg_shelf_row(&scan, &row);
		found = cvg_rowstate_covered(row.state, seen);
	}
	cvg_shelf_end(&scan);
	UnregisterSnapshot(snapshot);
	return found;
}
