/*-------------------------------------------------------------------------
 *
 * apply_bulk.c
 *	  Many inserts into one table at once.
 *
 * During a load almost no row exists here yet.  So rows are inserted without looking for them
 * first, many per page visit, and the unique indexes report if one did exist or another row is in
 * its way.  In that case, or if a local transaction has buried one meanwhile (storage/tombstone/deleters.c), the
 * whole batch is deleted again and applied row by row (apply_row.c); deleting our own new rows needs
 * no subtransaction.  The transaction then makes no more batches, because conflicts seldom come alone.
 *
 * A reload inserts the keys that a large transaction has deleted.  Such a tombstone is taken away
 * as the row joins the batch (cvg_insert_replaces), and is not missed if the batch fails.
 *
 * A batch is open only while inserts into one table follow each other, and is
 * written before anything else is applied.
 *
 * Small entries that insert into the same table share a batch, which then stays open at the end of
 * an entry.  Its rows cannot be applied one by one later, since their entries are no longer at
 * hand, and an error could not be blamed on the right entry.  So if such a batch fails in any way,
 * the transaction is retried, and entries share no batches for a while.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "core/row/arrival.h"
#include "node/backend/varlena.h"
#include "replication/apply/detached_tables.h"
#include "replication/apply/misdirected_rows.h"
#include "replication/apply/handed_rows.h"
#include "replication/apply/lookahead.h"
#include "replication/apply/prefetch.h"
#include "replication/apply/truncated_changes.h"
#include "storage/table/relrow.h"
#include "storage/tombstone/tombstone.h"
#include "utils/snapmgr.h"

/* An entry with fewer changes joins a batch only after MIN_RUN inserts into its table in a row. */
#define MIN_CHANGES		32
#define MIN_RUN			2

/* After a shared batch has failed, this many transactions make none. */
#define UNSHARED_TRANSACTIONS	100

#define MAX_ROWS		1000
#define MAX_BYTES		(256 * 1024)

/* The open batch. */
typedef struct Bulk
{
	CvgTarget  *target;			/* NULL: none is open */
	CvgMap	   *map;
	MemoryContext mcxt;			/* values of the rows */
	uint64		calm;			/* cvg_deleters_calm() before the shelf was looked at */
	bool		shelf_empty;	/* no batch of the transaction has seen a tombstone of any table */
	size_t		bytes;
	int			n;
	CvgSlice	changes[MAX_ROWS];	/* encoded, to apply them another way */
	TupleTableSlot *slots[MAX_ROWS];
	CvgSlice	states[MAX_ROWS];	/* of the rows */
	int			nslots;			/* made for this target, */
	MemoryContext slots_mcxt;	/* in here */
	const CvgMap *run_map;		/* the last changes of the transaction were inserts with this map, */
	int			run_length;		/* this many of them */
	bool		is_handed_in;	/* the batch has rows that a branch hands in (handed_rows.h) */
	bool		shared;			/* the batch has rows of an entry that has ended */
	bool		writing_shared; /* such a batch is being written; stays set after an error */
	int			unshared;		/* transactions to come that make no such batch */
} Bulk;

static Bulk bulk;

void
cvg_bulk_begin(void)
{
	bulk.target = NULL;
	bulk.n = 0;
	bulk.nslots = 0;
	bulk.shelf_empty = true;
	bulk.mcxt = bulk.slots_mcxt = NULL;
	bulk.run_map = NULL;
	bulk.unshared = bulk.writing_shared ? UNSHARED_TRANSACTIONS : Max(bulk.unshared - 1, 0);
	bulk.shared = bulk.writing_shared = false;
}

/* Return whether the current error was raised for a batch with the rows of several entries. */
bool
cvg_apply_shared_batch_failed(void)
{
	return bulk.writing_shared;
}

/* Count a change, and return whether it continues a run of inserts that is worth a batch. */
static bool
continues_run(const CvgMap *map, const CvgChange *change)
{
	const CvgMap *run_map = change->op == CVG_OP_INSERT ? map : NULL;

	bulk.run_length = run_map == bulk.run_map ? Min(bulk.run_length + 1, MIN_RUN) : 0;
	bulk.run_map = run_map;
	return run_map != NULL && bulk.run_length == MIN_RUN;
}

/* Return whether the current entry is small, and may leave its batch open for the next one. */
static bool
may_share(const CvgApply *ap)
{
	return bulk.unshared == 0 && ap->counts.entries > 0 && ap->body.nchanges < MIN_CHANGES &&
		ap->body.ndescriptors == 1 && !ap->incomplete && cvg_lookahead_has_more();
}

/* May this change go into a batch? */
static bool
is_eligible(CvgApply *ap, CvgMap *map, const CvgChange *change)
{
	bool		in_run = continues_run(map, change);

	return !ap->bulk_off && !cvg_invalid_allowed &&
		change->op == CVG_OP_INSERT &&
		(ap->body.nchanges >= MIN_CHANGES || (in_run && (bulk.n > 0 || may_share(ap)))) &&
		map->store->info->desc->nkeys > 0 &&
		!cvg_quarantine_any(map->store) &&
		!cvg_is_resent_to_partitions(ap, map, change) &&
		!cvg_may_be_taken(ap, map, change) &&
		!cvg_may_be_misdirected(ap, map->store->relid) &&
		cvg_rowstate_alive(change->state, map->store->info->desc->on_delete);
}

/* A slot for the next row.  Those of the last target go: rows may come to partitions in turn. */
static TupleTableSlot *
next_slot(CvgApply *ap)
{
	if (bulk.slots_mcxt == NULL)
		bulk.slots_mcxt = AllocSetContextCreate(ap->xact_mcxt, "pg_converge bulk slots", ALLOCSET_DEFAULT_SIZES);
	else if (bulk.nslots == 0)
		MemoryContextReset(bulk.slots_mcxt);
	if (bulk.n >= bulk.nslots)
	{
		MemoryContext old = MemoryContextSwitchTo(bulk.slots_mcxt);

		/* copy the descriptor: a thousand pins on the table's own would make each further pin slow */
		TupleDesc	desc = bulk.nslots > 0 ? bulk.slots[0]->tts_tupleDescriptor :
			CreateTupleDescCopyConstr(RelationGetDescr(bulk.target->rel));

		bulk.slots[bulk.nslots++] = MakeSingleTupleTableSlot(desc, &TTSOpsVirtual);
		MemoryContextSwitchTo(old);
	}
	return bulk.slots[bulk.n];
}

/* Lay the change's row out in a slot. */
static void
fill_slot(CvgMap *map, CvgTarget *target, const CvgChange *change, TupleTableSlot *slot)
{
	CvgRel	   *rel = target->info;

	ExecStoreAllNullTuple(slot);
	for (int i = 0; !map->complete && i < rel->desc->ncolumns; i++)
		cvg_row_set_default(target, slot, i, change->state);
	for (int i = 0; i < change->ncolumns; i++)
	{
		CvgRelColumn *col = &rel->columns[map->local[change->cols[i]]];

		slot->tts_values[col->attnum - 1] =
			cvg_codec_get(&col->codec, change->values[i], &slot->tts_isnull[col->attnum - 1]);
	}
	cvg_rel_set_state(rel, slot, cvg_varlena_copy(change->state));
}

/* Apply the batch's changes one by one. */
static void
apply_singly(CvgApply *ap)
{
	static CvgChange again;		/* large */

	ap->bulk_off = true;
	for (int i = 0; i < bulk.n; i++)
	{
		CvgReader	reader = cvg_reader(bulk.changes[i]);

		if (cvg_change_decode(&reader, ap->descs, ap->body.ndescriptors, &again, NULL) != CVG_OK)
			elog(ERROR, "could not decode a change that was decoded before");
		cvg_apply_change(ap, bulk.map, &again);
	}
}

/* Has a local transaction buried one of the rows since the batch began? */
static bool
any_buried(void *ap)
{
	CvgRel	   *rel = bulk.target->info;

	if (cvg_deleters_still_calm(((CvgApply *) ap)->db, rel->rootid, bulk.calm))
		return false;
	for (int i = 0; i < bulk.n; i++)
	{
		CvgShelved	grave;
		CvgKey		key;

		cvg_key_of_row(rel, bulk.slots[i], cvg_slice(NULL, 0), &key);
		if (cvg_shelf_find(CVG_TOMBSTONES, rel, &key, NULL, &grave))
			return true;
	}
	return false;
}

/* Take note of the rows of a batch that a branch has handed in. */
static void
note_handed_rows(CvgApply *ap)
{
	int			nest = cvg_rel_codec_enter(bulk.target->info);

	for (int i = 0; i < bulk.n; i++)
		cvg_note_handed_row(ap, bulk.target->info, bulk.slots[i], bulk.states[i]);
	cvg_codec_leave(nest);
}

void
cvg_bulk_flush(CvgApply *ap)
{
	MemoryContext old;
	CvgReadSample sample;
	bool		ok;

	if (bulk.n == 0)
		return;
	cvg_apply_context(NULL, NULL);
	cvg_owner_enter(ap, bulk.map->store);
	bulk.writing_shared = bulk.shared;
	old = MemoryContextSwitchTo(bulk.mcxt);
	cvg_read_sample_begin(&sample, bulk.n);
	ok = cvg_rows_insert(bulk.target, bulk.slots, bulk.states, bulk.n, any_buried, ap);
	cvg_read_sample_end(&sample);
	if (ok && unlikely(bulk.is_handed_in))
		note_handed_rows(ap);
	MemoryContextSwitchTo(old);
	if (ok)
		ap->counts.rows += bulk.n;
	else if (!bulk.shared)
		apply_singly(ap);
	else
		ereport(ERROR,
				(errcode(ERRCODE_T_R_SERIALIZATION_FAILURE),
				 errmsg("rows of several entries could not be inserted together")));
	bulk.n = 0;
	bulk.shared = bulk.writing_shared = false;
	UpdateActiveSnapshotCommandId();
	MemoryContextReset(bulk.mcxt);
}

/* The changes of an entry or part are done.  Flush the batch, unless the next entry may join it. */
void
cvg_bulk_end_changes(CvgApply *ap)
{
	if (bulk.n > 0 && !bulk.is_handed_in && may_share(ap))
		bulk.shared = true;
	else
		cvg_bulk_flush(ap);
}

void
cvg_bulk_close(CvgApply *ap)
{
	cvg_bulk_flush(ap);
	bulk.target = NULL;
	bulk.nslots = 0;
}

/* Take the key's tombstone away, if it has one.  False if it has to be merged with the change. */
static bool
clear_key(CvgMap *map, const CvgChange *change, const CvgKey *key)
{
	CvgRel	   *rel = map->store->info;
	CvgShelved	grave;

	if (!cvg_shelf_find(CVG_TOMBSTONES, rel, key, NULL, &grave))
		return true;
	return map->complete && !cvg_tombstone_is_row(&grave.tid) &&
		cvg_insert_replaces(change->state, grave.state, rel->desc->on_delete) && cvg_shelf_delete(CVG_TOMBSTONES, &grave.tid);
}

/* Called in the batch's memory context.  False if the row does not belong in this batch. */
static bool
add_row(CvgApply *ap, CvgMap *map, const CvgChange *change, CvgSlice bytes)
{
	CvgKey		key;
	CvgTarget  *target;

	if (bulk.n == 0)
	{
		bulk.calm = cvg_deleters_calm(ap->db, map->store->info->rootid);
		bulk.shelf_empty = bulk.shelf_empty && cvg_tombstones_none();
	}
	if (map->store->plain == NULL || !bulk.shelf_empty)
		cvg_key_of_bytes(map->store->info, change->key, &key);
	target = cvg_store_route(map->store, key.values, NULL);
	if (bulk.n > 0 && (target != bulk.target || map != bulk.map))
		return false;
	if (bulk.n == 0)
	{
		if (!target->has_unique || target->rri->ri_TrigDesc != NULL)
		{
			ap->bulk_off = ap->body.nchanges >= MIN_CHANGES;
			return false;
		}
		if (bulk.target != target)
			bulk.nslots = 0;
		bulk.target = target;
		bulk.map = map;
		bulk.bytes = 0;
		bulk.is_handed_in = false;
	}
	if (cvg_change_is_truncated(target->info, change->state))
		return false;
	if (!bulk.shelf_empty && !clear_key(map, change, &key))
		return false;
	fill_slot(map, target, change, next_slot(ap));
	cvg_row_announce(target, bulk.slots[bulk.n]);
	bulk.states[bulk.n] = change->state;
	bulk.changes[bulk.n++] = bytes;
	bulk.bytes += bytes.len;
	bulk.is_handed_in |= cvg_is_handed_in(ap, change);
	return true;
}

bool
cvg_bulk_add(CvgApply *ap, CvgMap *map, const CvgChange *change, CvgSlice bytes)
{
	MemoryContext old;
	bool		taken;
	int			nest;

	if (!is_eligible(ap, map, change))
	{
		cvg_bulk_flush(ap);
		return false;
	}
	if (bulk.mcxt == NULL)
		bulk.mcxt = AllocSetContextCreate(ap->xact_mcxt, "pg_converge bulk insert", ALLOCSET_DEFAULT_SIZES);
	cvg_apply_context(change, map);
	cvg_owner_enter(ap, map->store);
	old = MemoryContextSwitchTo(bulk.mcxt);
	nest = cvg_rel_codec_enter(map->store->info);
	taken = add_row(ap, map, change, bytes);
	cvg_codec_leave(nest);
	MemoryContextSwitchTo(old);
	if (bulk.n == 0)
		MemoryContextReset(bulk.mcxt);	/* it may hold a tombstone with a large row */

	/* a change that goes another way must find the rows before it */
	if (!taken || bulk.n >= MAX_ROWS || bulk.bytes >= MAX_BYTES || cvg_read_probe_is_due(bulk.n))
		cvg_bulk_flush(ap);
	return taken;
}
