/*-------------------------------------------------------------------------
 *
 * former_identity.c
 *	  Handing over from one replica id of this node to the next.
 *
 * A database can store only CVG_MAX_ORIGINS replica ids, and each restore or promotion uses one up.
 * Once half of them are taken, a node looks among its former ids for one that nobody needs any more
 * (core/log/incarnation.h has the rule).  Until then it creates a new id, which works even if no
 * other node is reachable.
 *
 * Two incarnations that start at the same time, as when a copy runs beside the node, must not take
 * the same id.  Each starts its search at a random place, and the members that know the first
 * refuse the second.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/htup_details.h"
#include "access/table.h"
#include "access/xact.h"
#include "common/pg_prng.h"
#include "core/base/vclock.h"
#include "node/catalog/log_tables.h"
#include "node/catalog/meta.h"
#include "node/catalog/origins.h"
#include "node/guc.h"
#include "node/shmem/node_clocks.h"
#include "node/shmem/origin_slots.h"
#include "storage/log/changelog.h"
#include "storage/log/former_identity.h"
#include "utils/fmgroids.h"
#include "utils/snapmgr.h"
#include "utils/timestamp.h"

/* Return the seq of the last entry that stays with the ending incarnation. */
static int64
last_certain(const CvgPast *past)
{
	return cvg_past_certain(past->floor, past->confirmed_seq, past->boot_seq, past->lost_seq);
}

/* Return an origin's replica id as a slice. */
static CvgSlice
id_of(const CvgOriginSlot *origin)
{
	return cvg_slice_cstring(origin->replica_id);
}

/* Return the last seq of an origin in the change log, or 0 if the log has none. */
static int64
last_logged(int32 origin)
{
	CvgStamp	stamp;

	return cvg_log_last_now(origin, &stamp);
}

/*
 * Return a vector clock with a seq for each origin: the last one that this node has or, with
 * "moved", the last one that has moved to a later id.  "latest" is this node's current origin,
 * whose last seq is read from the log.
 */
static CvgSlice
clock_of(const CvgOriginSlot *origins, int norigins, int32 latest, bool moved)
{
	CvgClockEntry *entries = palloc(sizeof(CvgClockEntry) * norigins);

	for (int i = 0; i < norigins; i++)
	{
		const CvgOriginSlot *o = &origins[i];

		entries[i].id = id_of(o);
		entries[i].value = moved ? o->moved_seq :
			Max(o->id == latest ? last_logged(latest) : o->seq, o->floor);
	}
	return cvg_make_clock(entries, norigins);
}

const CvgOriginSlot *
cvg_former_self_find(const CvgOriginSlot *origins, int norigins, const CvgNodeRow *node,
					 const CvgPast *past, CvgAskMembersFn ask)
{
	CvgFormerQuestion question = {.latest = cvg_slice_cstring(node->replica_id)};
	int64		seconds = Max(cvg_max_hint_age_s, cvg_tombstone_retention_s);
	int64		moves_after = last_certain(past);
	CvgStamp	oldest;
	int			first;

	if (norigins <= CVG_MAX_ORIGINS / 2)
		return NULL;

	/*
	 * A node that was heard from after this time may merely be disconnected, or be restored from a
	 * backup, and still use the id in its old meaning.  With unlimited retention, that can happen
	 * after any time.
	 */
	oldest = cvg_tombstone_retention_s < 0 ? 0 : GetCurrentTimestamp() - seconds * USECS_PER_SEC;
	if (last_logged(past->origin) <= moves_after)
		moves_after = PG_INT64_MAX; /* no entries move to the next id */
	first = pg_prng_uint32(&pg_global_prng_state) % norigins;
	for (int i = 0; i < norigins; i++)
	{
		const CvgOriginSlot *o = &origins[(first + i) % norigins];

		if (o->id == node->origin ||
			!cvg_is_incarnation(id_of(o), cvg_slice_cstring(cvg_node_name)))
			continue;

		/*
		 * known_until is its latest timestamp in an entry, in its horizon, or in the stable clock,
		 * up to which tombstones are removed
		 */
		question.former = (CvgFormerSelf) {
			.replica_id = id_of(o),
			.seq = Max(o->seq, o->floor),
			.moved_seq = o->moved_seq,
			.known_until = Max(Max(o->stamp, o->horizon), cvg_vclock_get(node->stable, id_of(o))),
			.in_log = last_logged(o->id) > 0
		};
		if (!cvg_former_is_done(&question.former, oldest, moves_after))
			continue;
		question.progress = clock_of(origins, norigins, node->origin, false);
		question.past = clock_of(origins, norigins, node->origin, true);
		return ask(&question) ? o : NULL;
	}
	return NULL;
}

/* ----------------------------------------------------------------
 *		Taking over the log of the former incarnation
 *
 * core/log/incarnation.h says which entries keep their number and which move.  This happens in
 * the transaction that makes the new incarnation (identity.c), before anybody can read or write the
 * log.
 *
 * Everything that no peer has had yet moves, which may be a lot, so entries are rewritten one at a
 * time.  The parts of spilled entries stay in their table and only change their origin.  Entries
 * that move go to the table with an index, because in the other one they would be out of order.
 *
 * Rows are deleted with heap functions: the server refuses an UPDATE or DELETE of a published table
 * that has no replica identity, and a publication FOR ALL TABLES includes ours.
 * ----------------------------------------------------------------
 */

/*
 * Insert a copy of an entry into the log table "rel", under the new replica id.  The first entry
 * that moves has to depend on the last one that stays, whose seq is "kept"; pass 0 for the others.
 */
static void
move_entry(const CvgPast *past, const CvgLogRow *row, int64 kept, Relation rel)
{
	CvgEntryHeader header = cvg_log_header(row, past->replica_id);
	CvgBuf		body = cvg_new_buf();

	/*
	 * re-encode the body with a new checksum.  It names its former seq, so that a peer that has
	 * applied it skips it; unless we have lost entries, and the seq means another one there
	 */
	if (cvg_sealed_body_move(&header, row->body, cvg_slice_cstring(past->later_id),
							 past->lost_seq == 0, kept, &body) != CVG_OK)
		ereport(ERROR,
				(errcode(ERRCODE_DATA_CORRUPTED),
				 errmsg("entry " INT64_FORMAT " of replica id \"%s\" in the log is damaged",
						row->seq, past->replica_id)));
	cvg_meta_insert_tuple(rel,
						  cvg_log_form_tuple(rel, past->later, row->seq, 0, row->prev_seq,
											 row->stamp, row->spill_key < 0 ? -row->spill_key : 0,
											 cvg_buf_slice(&body)));
}

/* A scan of the former incarnation's rows in one table of the log. */
typedef struct OldRows
{
	const CvgPast *past;
	int64		certain;		/* entries up to here stay */
	Snapshot	before;			/* a snapshot from before anything was moved */
	Relation	rel;			/* the table that is being scanned */
	int64	   *spills;			/* column "seq" of the parts that belong to entries that move */
	int			nspills;
	int			max_spills;
} OldRows;

/* Process one row of the log; seq is its column "seq". */
typedef void (*OldRowFn) (OldRows *old, HeapTuple tuple, int64 seq);

/*
 * Call fn for each row of the former incarnation in one table of a segment of the log: the table
 * for this node's own entries, which has no index, or the table for all other rows.
 */
static void
each_old_row(OldRows *old, int segment, bool own, OldRowFn fn)
{
	SysScanDesc scan;
	ScanKeyData key;
	HeapTuple	tuple;

	Assert(segment >= 0 && segment < CVG_LOG_SEGMENTS);
	old->rel = cvg_log_open(segment, own, RowExclusiveLock);
	ScanKeyInit(&key, CVG_LOG_ORIGIN, BTEqualStrategyNumber, F_INT4EQ,
				Int32GetDatum(old->past->origin));
	scan = systable_beginscan(old->rel, own ? InvalidOid : cvg_log_index(segment), !own,
							  old->before, 1, &key);
	while (HeapTupleIsValid(tuple = systable_getnext(scan)))
	{
		CHECK_FOR_INTERRUPTS();
		fn(old, tuple, cvg_log_number(old->rel, tuple, CVG_LOG_SEQ));
	}
	systable_endscan(scan);
	table_close(old->rel, NoLock);
}

/* Delete a row of the log.  Nobody else writes to the log while the replica id changes. */
static void
delete_row(OldRows *old, HeapTuple tuple)
{
	TM_FailureData failure;

	if (cvg_heap_delete(old->rel, &tuple->t_self, GetCurrentCommandId(true), &failure) != TM_Ok)
		elog(ERROR,
			 "row of table \"%s\" was modified while the node was switching to a new replica id",
			 RelationGetRelationName(old->rel));
}

/* Copy the certain entries of a batch (a row with several entries) into rows of their own. */
static void
keep_certain(OldRows *old, HeapTuple tuple)
{
	CvgBatchReader batch;

	cvg_batch_open(&batch, old->rel, tuple);
	while (cvg_batch_next(&batch) && batch.entry.seq <= old->certain)
	{
		const CvgLogRow *row = cvg_batch_entry(&batch);

		cvg_meta_insert_tuple(old->rel,
							  cvg_log_form_tuple(old->rel, old->past->origin, row->seq, 0,
												 row->prev_seq, row->stamp, 0, row->body));
	}
	cvg_batch_close(&batch);
}

/*
 * Delete a row of the log if it holds an entry that moves.  Remembers the parts of a large entry
 * for move_part(), and preserves the certain entries of a batch.
 */
static void
delete_entry(OldRows *old, HeapTuple tuple, int64 seq)
{
	int64		spill;

	if (seq <= old->certain)
		return;
	spill = cvg_log_number(old->rel, tuple, CVG_LOG_SPILL);
	if (spill < 0)
		keep_certain(old, tuple);
	else if (spill > 0)
		*CVG_PUSH(old->spills, old->nspills, old->max_spills) = -spill;
	delete_row(old, tuple);
}

/* If a row is a part of a large entry that moves, replace it by a copy with the new origin. */
static void
move_part(OldRows *old, HeapTuple tuple, int64 seq)
{
	int			column = CVG_LOG_ORIGIN;
	Datum		later = Int32GetDatum(old->past->later);
	bool		isnull = false;
	HeapTuple	moved;

	if (seq >= 0 || bsearch(&seq, old->spills, old->nspills, sizeof(int64), cvg_int64_cmp) == NULL)
		return;
	moved = heap_modify_tuple_by_cols(tuple, RelationGetDescr(old->rel), 1, &column, &later,
									  &isnull);
	cvg_meta_insert_tuple(old->rel, moved);
	heap_freetuple(moved);
	delete_row(old, tuple);
}

/* Delete the entries after "certain" from the whole log, and give their parts the new origin. */
static void
clear_entries(const CvgPast *past, int64 certain, Snapshot before)
{
	OldRows		old = {past, certain, before};

	for (int i = 0; i < CVG_LOG_SEGMENTS; i++)
	{
		each_old_row(&old, i, false, delete_entry);
		each_old_row(&old, i, true, delete_entry);
	}
	if (old.nspills > 0)
		qsort(old.spills, old.nspills, sizeof(int64), cvg_int64_cmp);
	for (int i = 0; i < CVG_LOG_SEGMENTS && old.nspills > 0; i++)
		each_old_row(&old, i, false, move_part);
	CommandCounterIncrement();
}

/*
 * Move the entries after "certain", up to "last", to the new incarnation.  We delete them first,
 * and then copy them through an older snapshot.  In between, the end of the log shows the last
 * entry that stays, which is needed because there may be no entry with the seq "certain".
 */
static void
move_entries(const CvgPast *past, int64 certain, int64 last, int segment)
{
	MemoryContext one = AllocSetContextCreate(CurrentMemoryContext, "pg_converge entry",
											  ALLOCSET_DEFAULT_SIZES);
	Snapshot	before = RegisterSnapshot(GetLatestSnapshot());
	Relation	rel;
	CvgLogScan *scan;
	CvgLogRow	row;
	int64		kept;

	Assert(certain < last);
	clear_entries(past, certain, before);
	kept = Max(last_logged(past->origin), past->floor);

	rel = cvg_log_open(segment, false, RowExclusiveLock);
	scan = cvg_log_scan_begin(past->origin, certain + 1, last, before);
	while (cvg_log_scan_next(scan, &row))
	{
		MemoryContext old = MemoryContextSwitchTo(one);

		CHECK_FOR_INTERRUPTS();
		move_entry(past, &row, kept, rel);
		kept = 0;
		MemoryContextSwitchTo(old);
		MemoryContextReset(one);
	}
	cvg_log_scan_end(scan);
	table_close(rel, NoLock);
	UnregisterSnapshot(before);
	MemoryContextDelete(one);

	/* record up to which seq entries have moved; if we have lost some, that is any seq */
	cvg_origin_note_moved(past->origin, cvg_past_brought(last, past->lost_seq != 0));
}

void
cvg_past_hand_over(const CvgPast *past, int segment)
{
	CvgStamp	stamp;
	int64		last = cvg_log_last_now(past->origin, &stamp);
	int64		certain = last_certain(past);

	Assert(IsTransactionState());
	if (certain < last)
		move_entries(past, certain, last, segment);
	if (past->lost_seq != 0 && past->confirmed_seq > past->boot_seq)
		ereport(WARNING,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("entries " INT64_FORMAT " to " INT64_FORMAT
						" of replica id \"%s\" were sent to peers in two different versions",
						past->boot_seq + 1, past->confirmed_seq, past->replica_id),
				 errdetail("This node was restored to an earlier state without detecting it, "
						   "and accepted writes before a peer reported its later entries."),
				 errhint("Compare the tables of all nodes with converge.digest().")));

	/* the former incarnation becomes an origin like any other */
	last = cvg_log_last_now(past->origin, &stamp);
	cvg_progress_retire(past->origin, last, stamp,
						last > 0 ? cvg_log_horizon_at(past->origin, past->replica_id, last) : 0);
}
