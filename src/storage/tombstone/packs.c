/*-------------------------------------------------------------------------
 *
 * packs.c
 *	  Access to converge.tombstone_packs: tombstones of large transactions, many to a row.
 *
 * packs.h explains the design.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/htup_details.h"
#include "access/table.h"
#include "access/tableam.h"
#include "common/pg_prng.h"
#include "miscadmin.h"
#include "node/backend/arming.h"
#include "node/backend/varlena.h"
#include "node/catalog/meta.h"
#include "node/shmem.h"
#include "storage/lmgr.h"
#include "storage/tombstone/packs.h"
#include "utils/fmgroids.h"
#include "utils/memutils.h"
#include "utils/rel.h"
#include "utils/snapmgr.h"

#define LAYERS			4
#define PACK_ROWS_MIN	4

/* An insert looks twice, so even keys in order read a pack twice. */
#define READS_BEFORE_KEEPING	2

/* The most copies in a layer.  Their list is sorted, so each new one moves half of it. */
#define MAX_KEPT		100000

/* Packs that one call of the sweep looks at. */
#define SWEEP_PACKS		200

enum
{
	PACK_RELID = 1,
	PACK_LAYER,
	PACK_LAST,
	PACK_ID,					/* random: bits that have outlived their pack fit no other */
	PACK_TAKEN,					/* null in the pack itself */
	PACK_COUNT,					/* this and the rest are null in a row of bits */
	PACK_FIRST,
	PACK_BODY,
	PACK_COLUMNS = PACK_BODY
};

/* The identity of a pack, and its position in the index. */
typedef struct PackName
{
	int64		id;				/* must be first: it is the key of own.packs */
	Oid			relid;
	int16		layer;
	int64		last;
} PackName;

/* A pack in which this transaction has found something. */
typedef struct KnownPack
{
	PackName	name;
	uint32		number;			/* its index in own.numbered */
	uint64		taken;			/* a bit for each tombstone that this transaction took */
	int			reads;
	struct Pack *kept;			/* a copy, or NULL */
} KnownPack;

/* A decoded pack. */
typedef struct Pack
{
	PackName	name;
	int64		first;
	uint64		taken;			/* bits set by committed transactions */
	bool		ours;			/* this transaction has written it */
	KnownPack	   *known;			/* or NULL */
	uint64		calm;			/* in a copy: CvgShelfKey.calm when it was read */
	uint32		epoch;			/* in a copy: own.epoch when it was read */
	int			n;
	Size		len;			/* of the body; a kept copy has room for no more */
	CvgKeyedRow	rows[CVG_PACK_ROWS];
	uint8		body[CVG_PACK_BYTES];
} Pack;

/* The tombstones that a subtransaction has taken from one pack. */
typedef struct Undo
{
	SubTransactionId subid;
	KnownPack	   *pack;
	uint64		bits;
} Undo;

/* No pack of a layer ends at or after "from" and before "until". */
typedef struct Gap
{
	Oid			relid;
	int64		from;
	int64		until;
	uint64		packers;		/* CvgShared.packers before it was found */
} Gap;

/* What the current transaction knows of packs. */
static struct
{
	HTAB	   *packs;			/* of KnownPack; all of this is in TopTransactionContext */
	List	   *numbered;		/* the same, by number */
	List	   *undo;
	MemoryContextCallback forget;
	Pack	   *at_hand;		/* the copy that was used last, or NULL */
	int			next;			/* the row of it that is likely to be wanted next */
	Pack	   *spare;			/* for the copy of a pack that is not kept */
	List	   *kept[LAYERS];	/* copies, in the order of the index */
	Size		kept_bytes;
	uint32		epoch;			/* changes when no copy can be trusted any more */
	PackName	written;		/* the last pack that this transaction wrote, */
	int64		free_until;		/* and up to where its layer has nothing after it */
	bool		wrote;			/* any pack */
	bool		counted;		/* in CvgShared.packers */
	Gap			gaps[LAYERS];
}			own;

/* The width of the range of hashes in the pack that was read last. */
static uint64 usual_width = PG_UINT64_MAX;

struct CvgPackScan
{
	Relation	rel;
	Relation	index;
	IndexScanDesc scan;
	TupleTableSlot *slot;
	Oid			relid;
	int			layer;
	int64		first;
	int64		last;
	int64		until;			/* where the index scan ends for now */
	Gap			gap;			/* since the layer was entered; unused if its relid is invalid */
	List	   *passed;			/* copies of the rows that were read, for the sweep */
	bool		keeps_passed;
	int			next;			/* index in pack.rows */
	Pack		pack;
};

/* ----------------------------------------------------------------
 *		Reading
 * ----------------------------------------------------------------
 */

/* Return a column of a row, which must not be null. */
static Datum
column(HeapTuple tuple, TupleDesc desc, AttrNumber attnum)
{
	bool		isnull;

	return heap_getattr(tuple, attnum, desc, &isnull);
}

/* Decode the tombstones of a pack whose head has been read.  Raises an ERROR if it is damaged. */
static void
open_body(Pack *pack, HeapTuple tuple, TupleDesc desc)
{
	Datum		stored = column(tuple, desc, PACK_BODY);
	struct varlena *whole = PG_DETOAST_DATUM_PACKED(stored);
	CvgSlice	body = cvg_varlena_slice(whole);
	CvgReader	r = cvg_reader(cvg_slice(pack->body, body.len <= CVG_PACK_BYTES ? body.len : 0));

	pack->len = r.len;
	memcpy(pack->body, body.data, r.len);
	if (PointerGetDatum(whole) != stored)
		pfree(whole);
	pack->n = cvg_pack_decode(&r, pack->name.relid, pack->first, pack->rows);
	if (pack->n != DatumGetInt16(column(tuple, desc, PACK_COUNT)))
		cvg_reader_fail(&r, CVG_E_TRUNCATED);
	if (cvg_reader_finish(&r, NULL) != CVG_OK)
		ereport(ERROR,
				(errcode(ERRCODE_DATA_CORRUPTED),
				 errmsg("row of table \"converge.tombstone_packs\" is damaged: %s",
						cvg_status_message(r.status)),
				 errdetail("Its id is " INT64_FORMAT ".", pack->name.id)));
}

/*
 * Read a row's name and first hash into *pack.  Returns false, with only the name, for a row of
 * bits.
 */
static bool
read_head(Pack *pack, HeapTuple tuple, TupleDesc desc)
{
	pack->name = (PackName) {DatumGetInt64(column(tuple, desc, PACK_ID)),
							DatumGetObjectId(column(tuple, desc, PACK_RELID)),
							DatumGetInt16(column(tuple, desc, PACK_LAYER)),
							DatumGetInt64(column(tuple, desc, PACK_LAST))};
	if (heap_attisnull(tuple, PACK_BODY, desc))
		return false;
	pack->first = DatumGetInt64(column(tuple, desc, PACK_FIRST));
	return true;
}

void
cvg_pack_read(HeapTuple tuple, TupleDesc desc, CvgKeyedRowFn fn, void *arg)
{
	Pack		pack;

	if (!read_head(&pack, tuple, desc))
		return;
	open_body(&pack, tuple, desc);
	for (int i = 0; i < pack.n; i++)
		(void) fn(&pack.rows[i], arg);
}

/* Reset "own" when the transaction has ended, and count it as ended in CvgShared.packers. */
static void
forget_own(void *arg)
{
	if (own.counted)
		pg_atomic_fetch_add_u64(&cvg_shared->packers, (UINT64CONST(1) << 32) - 1);
	memset(&own, 0, sizeof(own));
}

/* Have forget_own() called when the transaction's memory is freed. */
static void
forget_at_end(void)
{
	if (own.forget.func != NULL)
		return;
	own.forget.func = forget_own;
	MemoryContextRegisterResetCallback(TopTransactionContext, &own.forget);
}

/* Scan a range of the layer, or its part before or after a known gap. */
static void
scan_index(CvgPackScan *s, int64 from, int64 until)
{
	const Gap  *gap = &own.gaps[s->layer];
	ScanKeyData keys[4];

	if (OidIsValid(gap->relid) && gap->relid == s->gap.relid && gap->packers == s->gap.packers &&
		from < gap->until)
	{
		if (from < gap->from)
			until = Min(until, gap->from - 1);
		else
		{
			s->gap.from = Min(s->gap.from, gap->from);
			from = gap->until;
			until = Max(until, from);
		}
	}
	ScanKeyInit(&keys[0], PACK_RELID, BTEqualStrategyNumber, F_OIDEQ, ObjectIdGetDatum(s->relid));
	ScanKeyInit(&keys[1], PACK_LAYER, BTEqualStrategyNumber, F_INT2EQ, Int16GetDatum(s->layer));
	ScanKeyInit(&keys[2], PACK_LAST, BTGreaterEqualStrategyNumber, F_INT8GE, Int64GetDatum(from));
	ScanKeyInit(&keys[3], PACK_LAST, BTLessEqualStrategyNumber, F_INT8LE, Int64GetDatum(until));
	index_rescan(s->scan, keys, s->scan->numberOfKeys, NULL, 0);
	s->until = until;
}

/*
 * Go to the first pack of a layer that ends at or after a hash.  An index scan copies all that
 * matches of a page before it returns anything, so it first goes only as far as two packs are
 * likely to reach.
 */
static void
enter_layer(CvgPackScan *s, int layer, int64 keyhash)
{
	uint64		room = (uint64) PG_INT64_MAX - (uint64) keyhash;

	s->layer = layer;
	s->next = s->pack.n = 0;
	s->gap = (Gap) {InvalidOid, keyhash};
	if (s->scan->xs_snapshot == SnapshotSelf && cvg_shared != NULL)
	{
		pg_memory_barrier();
		s->gap.packers = pg_atomic_read_u64(&cvg_shared->packers);
		pg_memory_barrier();
		if ((uint32) s->gap.packers == 0)
			s->gap.relid = s->relid;
	}
	scan_index(s, keyhash,
			   OidIsValid(s->relid) && usual_width < room / 2 ?
				   (int64) (keyhash + 2 * usual_width) :
				   PG_INT64_MAX);
}

/*
 * Fetch the next pack or row of bits of the layer into the slot; false at the end.  We switch
 * contexts because the index allocates as it goes, and the caller's may be reset for each row.
 */
static bool
next_row(CvgPackScan *s)
{
	MemoryContext old = MemoryContextSwitchTo(GetMemoryChunkContext(s));
	bool		found;

	while (!(found = index_getnext_slot(s->scan, ForwardScanDirection, s->slot)) &&
		   s->until < PG_INT64_MAX)
		scan_index(s, s->until + 1, PG_INT64_MAX);
	MemoryContextSwitchTo(old);
	return found;
}

Relation
cvg_packs_open(void)
{
	return table_open(cvg_table_oid(CVG_T_TOMBSTONE_PACKS), AccessShareLock);
}

CvgPackScan *
cvg_packs_begin(Oid relid, int64 first, int64 last, Snapshot snapshot)
{
	CvgPackScan *s = palloc(sizeof(CvgPackScan));

	s->rel = cvg_packs_open();
	s->index = index_open(cvg_index_oid(CVG_T_TOMBSTONE_PACKS), AccessShareLock);
	s->scan = cvg_index_beginscan(s->rel, s->index, snapshot != NULL ? snapshot : SnapshotSelf,
								  NULL, OidIsValid(relid) ? 4 : 0, 0);
	s->slot = table_slot_create(s->rel, NULL);
	s->relid = relid;
	s->first = first;
	s->last = last;
	s->passed = NIL;
	s->keeps_passed = false;
	enter_layer(s, 0, first);
	return s;
}

void
cvg_packs_end(CvgPackScan *s)
{
	if (s == NULL)
		return;
	ExecDropSingleTupleTableSlot(s->slot);
	index_endscan(s->scan);
	index_close(s->index, AccessShareLock);
	table_close(s->rel, AccessShareLock);
	pfree(s);
}

/*
 * Note that the gap since enter_layer() ends at "until", and remember it if the scan had to go far.
 */
static void
end_gap(CvgPackScan *s, int64 until)
{
	if (OidIsValid(s->gap.relid) && s->until == PG_INT64_MAX)
	{
		forget_at_end();
		s->gap.until = until;
		own.gaps[s->layer] = s->gap;
	}
	s->gap.relid = InvalidOid;
}

/*
 * Return the tuple of the layer's next pack, or NULL if none is left in the range.  Fills in
 * s->pack, except for its tombstones.
 */
static HeapTuple
next_in_layer(CvgPackScan *s)
{
	TupleDesc	desc = RelationGetDescr(s->rel);
	Pack	   *pack = &s->pack;
	int64		id = 0;

	pack->taken = 0;
	while (next_row(s))
	{
		HeapTuple	tuple = ExecFetchSlotHeapTuple(s->slot, false, NULL);
		bool		is_pack = read_head(pack, tuple, desc);

		CHECK_FOR_INTERRUPTS();
		if (pack->name.id != id)
			pack->taken = 0;
		id = pack->name.id;
		if (s->keeps_passed)
			s->passed = lappend(s->passed, heap_copytuple(tuple));
		if (is_pack)
		{
			end_gap(s, pack->name.last);
			usual_width = (uint64) pack->name.last - (uint64) pack->first;
			return pack->first <= s->last ? tuple : NULL;
		}
		pack->taken |= (uint64) DatumGetInt64(column(tuple, desc, PACK_TAKEN));
	}
	end_gap(s, PG_INT64_MAX);
	return NULL;
}

/* Decode the scan's next pack into s->pack, going through all layers.  Returns false at the end. */
static bool
next_pack(CvgPackScan *s)
{
	Pack	   *pack = &s->pack;
	HeapTuple	tuple = NULL;

	/* one that reaches the end of the range is the last of its layer */
	if (pack->n == 0 || pack->name.last < s->last || !OidIsValid(s->relid))
		tuple = next_in_layer(s);
	while (tuple == NULL)
	{
		if (!OidIsValid(s->relid) || s->layer == LAYERS - 1)
			return false;
		enter_layer(s, s->layer + 1, s->first);
		tuple = next_in_layer(s);
	}
	open_body(pack, tuple, RelationGetDescr(s->rel));
	pack->ours = TransactionIdIsCurrentTransactionId(HeapTupleHeaderGetXmin(tuple->t_data));
	pack->known = own.packs != NULL ? hash_search(own.packs, &pack->name.id, HASH_FIND, NULL) :
									  NULL;
	s->next = 0;
	return true;
}

/* Has a committed transaction, or this one, taken tombstone i of a pack? */
static bool
is_taken(const Pack *pack, int i)
{
	return ((pack->taken | (pack->known != NULL ? pack->known->taken : 0)) >> i & 1) != 0;
}

bool
cvg_packs_next(CvgPackScan *s, CvgPacked *out)
{
	while (s != NULL && (s->next < s->pack.n || next_pack(s)))
	{
		int			i = s->next++;
		const CvgKeyedRow *row = &s->pack.rows[i];

		if (i < s->pack.n && row->keyhash >= s->first && row->keyhash <= s->last &&
			!is_taken(&s->pack, i))
		{
			*out = (CvgPacked) {row, PG_UINT32_MAX, i};
			return true;
		}
	}
	return false;
}

bool
cvg_packs_survey(CvgPackScan *s, int64 most, CvgKeyedRowFn fn, void *arg)
{
	for (; most > 0; most -= CVG_PACK_ROWS)
	{
		if (s == NULL || !next_pack(s))
			return true;
		for (int i = 0; i < s->pack.n; i++)
		{
			if (!is_taken(&s->pack, i))
				(void) fn(&s->pack.rows[i], arg);
		}
	}
	return false;
}

/* ----------------------------------------------------------------
 *		One key
 * ----------------------------------------------------------------
 */

/* Allocate the transaction's hash table of packs and its spare copy, on first use. */
static void
begin_own(void)
{
	if (own.packs != NULL)
		return;
	forget_at_end();
	own.spare = MemoryContextAlloc(TopTransactionContext, sizeof(Pack));
	own.packs = CVG_HASH_CREATE("pg_converge packs of tombstones", int64, KnownPack,
								TopTransactionContext);
}

/* Return the position of the first kept copy of a layer that ends at or after a hash. */
static int
kept_position(int layer, Oid relid, int64 keyhash)
{
	int			low = 0;
	int			high = list_length(own.kept[layer]);

	while (low < high)
	{
		int			middle = low + (high - low) / 2;
		const PackName *name = &((Pack *) list_nth(own.kept[layer], middle))->name;

		if (name->relid < relid || (name->relid == relid && name->last < keyhash))
			low = middle + 1;
		else
			high = middle;
	}
	return low;
}

/* Copy a pack that was just read to own.at_hand, and keep the copy if it has been read often. */
static void
take_in_hand(const Pack *pack, uint64 calm)
{
	MemoryContext old = MemoryContextSwitchTo(TopTransactionContext);
	const PackName *name = &pack->name;
	Size		size = offsetof(Pack, body) + pack->len;
	KnownPack	   *known;
	bool		found;

	begin_own();
	known = hash_search(own.packs, &name->id, HASH_ENTER, &found);
	if (!found)
	{
		*known = (KnownPack) {*name, list_length(own.numbered)};
		own.numbered = lappend(own.numbered, known);
		cvg_arm(CVG_ON_ROWS);
	}

	/* cvg_waiting_memory() is the limit for such caches, derived from maintenance_work_mem */
	if (known->kept == NULL && known->reads++ >= READS_BEFORE_KEEPING &&
		own.kept_bytes < cvg_waiting_memory() && list_length(own.kept[name->layer]) < MAX_KEPT)
	{
		known->kept = palloc(size);
		known->kept->len = pack->len;
		own.kept_bytes += GetMemoryChunkSpace(known->kept);
		own.kept[name->layer] = list_insert_nth(own.kept[name->layer],
												kept_position(name->layer, name->relid, name->last),
												known->kept);
	}
	own.at_hand = memcpy(known->kept != NULL && known->kept->len == pack->len ? known->kept :
																				own.spare,
						 pack, size);
	for (int i = 0; i < pack->n; i++)
		own.at_hand->rows[i].bytes = own.at_hand->body + (pack->rows[i].bytes - pack->body);
	own.at_hand->known = known;
	own.at_hand->calm = calm;
	own.at_hand->epoch = own.epoch;
	MemoryContextSwitchTo(old);
}

/* Return the index of a pack's first row whose hash is not below this one.  Tries "guess" first. */
static int
first_row_from(const Pack *pack, int64 keyhash, int guess)
{
	int			low = 0;
	int			high = pack->n;

	if (guess > 0 && guess < high && pack->rows[guess - 1].keyhash < keyhash &&
		pack->rows[guess].keyhash >= keyhash)
		return guess;
	while (low < high)
	{
		int			middle = (low + high) / 2;

		if (pack->rows[middle].keyhash < keyhash)
			low = middle + 1;
		else
			high = middle;
	}
	return low;
}

/* Look for a key in one copy, as cvg_packed_at_hand() does.  On success, that copy is at hand. */
static bool
find_in_copy(Pack *pack, const CvgShelfKey *key, CvgPacked *out, bool *certain)
{
	if (pack->epoch != own.epoch || pack->name.relid != key->relid || key->keyhash < pack->first ||
		key->keyhash > pack->name.last)
		return false;
	for (int i = first_row_from(pack, key->keyhash, pack == own.at_hand ? own.next : 0);
		 i < pack->n && pack->rows[i].keyhash == key->keyhash; i++)
	{
		if (is_taken(pack, i) || !key->matches(cvg_keyed_key(&pack->rows[i]), key->arg))
			continue;
		own.at_hand = pack;
		own.next = i + 1;
		*out = (CvgPacked) {&pack->rows[i], pack->known->number, i};
		*certain = key->calm != 0 && key->calm == pack->calm;
		return true;
	}
	return false;
}

bool
cvg_packed_at_hand(const CvgShelfKey *key, CvgPacked *out, bool *certain)
{
	if (own.at_hand == NULL)
		return false;
	if (find_in_copy(own.at_hand, key, out, certain))
		return true;
	for (int layer = 0; layer < LAYERS; layer++)
	{
		int			i = kept_position(layer, key->relid, key->keyhash);

		if (i < list_length(own.kept[layer]) &&
			find_in_copy(list_nth(own.kept[layer], i), key, out, certain))
			return true;
	}
	return false;
}

void
cvg_packs_distrust_copies(void)
{
	own.epoch++;
}

bool
cvg_packed_find(const CvgShelfKey *key, Snapshot snapshot, CvgPacked *out)
{
	CvgPackScan *s = cvg_packs_begin(key->relid, key->keyhash, key->keyhash, snapshot);
	bool		found = false;

	while (!found && cvg_packs_next(s, out))
		found = !(key->others && s->pack.ours) && key->matches(cvg_keyed_key(out->row), key->arg);
	if (found)
	{
		take_in_hand(&s->pack, snapshot == NULL ? key->calm : 0);
		own.next = out->index + 1;
		*out = (CvgPacked) {&own.at_hand->rows[out->index], own.at_hand->known->number, out->index};
	}
	cvg_packs_end(s);
	return found;
}

bool
cvg_packed_take(uint32 number, int index)
{
	KnownPack	   *pack = list_nth(own.numbered, number);
	uint64		bit = UINT64CONST(1) << index;
	SubTransactionId subid = GetCurrentSubTransactionId();

	Assert(index >= 0 && index < CVG_PACK_ROWS);
	if (pack->taken & bit)
		return false;
	if (subid != TopSubTransactionId)
	{
		Undo	   *undo = own.undo != NIL ? llast(own.undo) : NULL;

		if (undo == NULL || undo->subid != subid || undo->pack != pack)
		{
			MemoryContext old = MemoryContextSwitchTo(TopTransactionContext);

			undo = palloc(sizeof(Undo));
			*undo = (Undo) {subid, pack};
			own.undo = lappend(own.undo, undo);
			MemoryContextSwitchTo(old);
		}
		undo->bits |= bit;
	}
	pack->taken |= bit;
	return true;
}

void
cvg_packs_roll_back(SubTransactionId subid)
{
	memset(own.gaps, 0, sizeof(own.gaps));	/* packs that it deleted are back */
	own.epoch++;				/* and those that it wrote are gone */
	own.written.relid = InvalidOid; /* and the lock may be gone */

	/* the subtransaction's children have larger ids than it, and earlier ones smaller ids */
	while (own.undo != NIL && ((Undo *) llast(own.undo))->subid >= subid)
	{
		Undo	   *undo = llast(own.undo);

		undo->pack->taken &= ~undo->bits;
		own.undo = list_delete_last(own.undo);
		pfree(undo);
	}
}

/* ----------------------------------------------------------------
 *		Writing
 * ----------------------------------------------------------------
 */

/* Insert a pack of n tombstones or, if "body" is empty, a row of bits. */
static void
insert_row(const PackName *name, uint64 taken, int n, int64 first, CvgSlice body)
{
	bool		bits = body.len == 0;
	Datum		values[PACK_COLUMNS] = {ObjectIdGetDatum(name->relid),
										Int16GetDatum(name->layer),
										Int64GetDatum(name->last),
										Int64GetDatum(name->id),
										Int64GetDatum((int64) taken),
										Int16GetDatum(n),
										Int64GetDatum(first),
										cvg_varlena_compress(cvg_varlena_copy(body))};
	bool		nulls[PACK_COLUMNS] = {[PACK_TAKEN - 1] = !bits,
									   [PACK_COUNT - 1] = bits,
									   [PACK_FIRST - 1] = bits,
									   [PACK_BODY - 1] = bits};

	cvg_rows_add(CVG_T_TOMBSTONE_PACKS, values, nulls, PACK_COLUMNS);
	pfree(DatumGetPointer(values[PACK_BODY - 1]));
}

void
cvg_packs_commit(void)
{
	CVG_ASSERT_ARMED(own.wrote || own.numbered != NIL);
	if (own.wrote)
	{
		pg_atomic_fetch_add_u64(&cvg_shared->packers, 1);
		own.counted = true;
	}
	foreach_ptr(KnownPack, pack, own.numbered)
	{
		if (pack->taken != 0)
			insert_row(&pack->name, pack->taken, 0, 0, cvg_slice(NULL, 0));
	}
}

/*
 * Set name->layer to a layer that has no pack in the range from "first" to name->last.  Returns
 * false if there is none, or if somebody else is writing packs for the table.
 */
static bool
choose_layer(PackName *name, int64 first)
{
	CvgPackScan *s;

	if (own.written.relid == name->relid && first > own.written.last &&
		name->last <= own.free_until)
	{
		name->layer = own.written.layer;
		own.written = *name;
		return true;
	}
	if (!cvg_lock(CVG_LOCK_PACKS, name->relid, false))
		return false;
	s = cvg_packs_begin(name->relid, first, PG_INT64_MAX, NULL);
	for (name->layer = 0; name->layer < LAYERS; name->layer++)
	{
		bool		more;

		enter_layer(s, name->layer, first);
		more = next_in_layer(s) != NULL;
		if (more && s->pack.first <= name->last)
			continue;
		begin_own();
		own.written = *name;
		own.free_until = more ? s->pack.first - 1 : PG_INT64_MAX;
		break;
	}
	cvg_packs_end(s);
	return name->layer < LAYERS;
}

bool
cvg_packs_begun(Oid relid)
{
	return own.written.relid == relid;
}

int
cvg_pack_write(CvgKeyedRow **rows, int n, bool *packed)
{
	PackName	name = {(int64) pg_prng_uint64(&pg_global_prng_state), rows[0]->relid, 0,
						rows[0]->keyhash};
	CvgBuf		body = cvg_new_buf();
	int			i;

	Assert(n > 0);
	i = cvg_pack_encode(rows, n, &body);
	name.last = rows[Max(i - 1, 0)]->keyhash;
	*packed = i >= PACK_ROWS_MIN && choose_layer(&name, rows[0]->keyhash);
	if (*packed)
	{
		insert_row(&name, 0, i, rows[0]->keyhash, cvg_buf_slice(&body));
		own.wrote = true;
		cvg_arm(CVG_ON_ROWS);
		own.gaps[name.layer].relid = InvalidOid;
	}
	cvg_buf_free(&body);
	return Max(i, 1);
}

bool
cvg_packs_shorten(CvgPackScan *s, CvgImageFn fn, CvgKeyedRowFn written, void *arg)
{
	bool		done = true;

	while (s != NULL && next_pack(s))
	{
		CvgSlice	body = cvg_pack_with_images(s->pack.rows, s->pack.n, fn, arg);
		HeapTuple	tuple;
		bool		indexed;

		if (body.len == 0)
			continue;
		tuple = heap_modify_tuple_by_cols(ExecFetchSlotHeapTuple(s->slot, false, NULL),
										  RelationGetDescr(s->rel), 1, (int[]) {PACK_BODY},
										  (Datum[]) {cvg_varlena_compress(cvg_varlena_copy(body))},
										  (bool[]) {false});
		LockRelation(s->rel, RowExclusiveLock);
		done &= cvg_meta_try_update(s->rel, &s->slot->tts_tid, tuple, &indexed) == TM_Ok;
		for (int i = 0; i < s->pack.n; i++)
			(void) written(&s->pack.rows[i], NULL);
		own.epoch++;
	}
	return done;
}

/* ----------------------------------------------------------------
 *		Dropping
 * ----------------------------------------------------------------
 */

void
cvg_packs_delete(Oid relid)
{
	cvg_rows_delete_all(CVG_T_TOMBSTONE_PACKS, relid);
	own.epoch++;
}

/*
 * Delete the rows that the scan has passed, except those of pack "kept", and return their number.
 */
static int
delete_passed(CvgPackScan *s, const Pack *kept)
{
	TM_FailureData failure;
	int			n = 0;

	foreach_ptr(HeapTupleData, tuple, s->passed)
	{
		if (kept != NULL &&
			DatumGetInt64(column(tuple, RelationGetDescr(s->rel), PACK_ID)) == kept->name.id)
			continue;
		LockRelation(s->rel, RowExclusiveLock);
		n += cvg_heap_delete(s->rel, &tuple->t_self, GetCurrentCommandId(true), &failure) == TM_Ok;
	}
	list_free_deep(s->passed);
	s->passed = NIL;
	return n;
}

bool
cvg_packs_sweep(CvgKeyedRowFn forgotten, void *arg, int *dropped)
{
	static PackName at;			/* the next pack; no relid: the sweep has not begun */
	Snapshot	snapshot;
	CvgPackScan *s;
	bool		more = true;

	if (!OidIsValid(at.relid))
		at = (PackName) {0, cvg_rows_next_relid(CVG_T_TOMBSTONE_PACKS, InvalidOid), 0,
						 PG_INT64_MIN};
	if (!OidIsValid(at.relid))
		return true;

	/* in a snapshot, bits without their pack have outlived it */
	snapshot = RegisterSnapshot(GetLatestSnapshot());
	s = cvg_packs_begin(at.relid, PG_INT64_MIN, PG_INT64_MAX, snapshot);
	s->keeps_passed = true;
	enter_layer(s, at.layer, at.last);
	for (int n = 0; n < SWEEP_PACKS && more; n++)
	{
		int			i = 0;

		more = next_pack(s);
		while (more && i < s->pack.n && (is_taken(&s->pack, i) || forgotten(&s->pack.rows[i], arg)))
			i++;
		*dropped += delete_passed(s, more && i < s->pack.n ? &s->pack : NULL) * CVG_PACK_ROWS;
	}
	at = more ?
		s->pack.name :
		(PackName) {0, cvg_rows_next_relid(CVG_T_TOMBSTONE_PACKS, at.relid), 0, PG_INT64_MIN};
	cvg_packs_end(s);
	UnregisterSnapshot(snapshot);
	return !OidIsValid(at.relid);
}
