/*-------------------------------------------------------------------------
 *
 * sequence.c
 *	  The sequences that this node shares with the others.
 *
 * Each node has a sequence offset ("share" in names), such as 2 of 16.  From a "shared" sequence it
 * generates only the values of that offset: 2, 18, 34 and so on.  This file has the local list of
 * such sequences, each process's cache of them, and the functions with which the rest of this
 * folder reads and moves their positions.
 *
 * A sequence with a declared increment ("step") of 1 gets the number of offsets as its increment,
 * so that the server keeps to the node's offset by itself.  Nothing else of a definition is
 * changed, and it is equal on all nodes.
 *
 * The server's setval() cannot move a sequence safely while others use it: between looking and
 * setting, the sequence may pass the new value.  So we compare and write under the lock of its
 * page, and write the WAL record that the server would write.
 *
 * In a CvgIdShare, "stride" is the distance between two values of this node; cvg_id_next() returns
 * the first of them at or after a bound.  CVG_ID_NO_BOUND is below all values, and CVG_ID_EXHAUSTED
 * above.  "Marks" are replicated rows that say how far sequences have got (marks.c), and a "leap"
 * skips values after a restore or failover (leaps.c).
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/relation.h"
#include "access/xact.h"
#include "access/xloginsert.h"
#include "commands/sequence.h"
#include "node/backend/relcache_watch.h"
#include "node/catalog/meta.h"
#include "node/catalog/node.h"
#include "node/catalog/sql_objects.h"
#include "node/guc.h"
#include "node/sql/share_range.h"
#include "schema/ids/sequence.h"
#include "storage/lmgr.h"
#include "storage/log/attach.h"
#include "utils/inval.h"
#include "utils/lsyscache.h"
#include "utils/syscache.h"

/* The number of CacheSlots of a database. */
#define CACHE_SLOTS		256

/* The columns of converge.shared_sequences. */
enum
{
	SHARED_SEQUENCE = 1,
	SHARED_STEP,
	SHARED_ANCHOR,
	SHARED_UNDIVIDED
};

uint64		cvg_sequences_version = 1;

/* This process's CvgSequence entries, by OID.  They are never removed. */
static HTAB *sequences = NULL;

/* ----------------------------------------------------------------
 *		converge.shared_sequences
 * ----------------------------------------------------------------
 */

CvgSharing
cvg_sharing_read(Oid relid)
{
	CvgSharing	sharing = {0};

	cvg_foreach_row(row, CVG_T_SHARED_SEQUENCES, relid, AccessShareLock)
	{
		sharing.step = DatumGetInt64(cvg_rows_get(&row, SHARED_STEP));
		sharing.anchor = DatumGetInt64(cvg_rows_get(&row, SHARED_ANCHOR));
		sharing.undivided = DatumGetBool(cvg_rows_get(&row, SHARED_UNDIVIDED));
	}
	return sharing;
}

void
cvg_sharing_delete(Oid relid)
{
	cvg_rows_delete_all(CVG_T_SHARED_SEQUENCES, relid);
}

void
cvg_sharing_write(Oid relid, CvgSharing sharing)
{
	cvg_sharing_delete(relid);
	CacheInvalidateRelcacheByRelid(relid);
	cvg_rows_add(CVG_T_SHARED_SEQUENCES,
				 CVG_ROW(ObjectIdGetDatum(relid), Int64GetDatum(sharing.step),
						 Int64GetDatum(sharing.anchor), BoolGetDatum(sharing.undivided)));
}

List *
cvg_sharing_list(void)
{
	List	   *relids = NIL;

	cvg_foreach_row(row, CVG_T_SHARED_SEQUENCES, InvalidOid, AccessShareLock)
		relids = lappend_oid(relids, DatumGetObjectId(cvg_rows_get(&row, SHARED_SEQUENCE)));
	return relids;
}

/* ----------------------------------------------------------------
 *		The cache
 * ----------------------------------------------------------------
 */

/* Invalidate all entries.  A syscache callback for pg_sequence and pg_namespace. */
static void
catalog_changed(Datum arg, int cache, uint32 hash)
{
	cvg_sequences_version++;
}

/* Invalidate the entry of one sequence, or all entries for InvalidOid.  A relcache callback. */
static void
relation_changed(Datum arg, Oid relid)
{
	CvgSequence *seq = hash_search(sequences, &relid, HASH_FIND, NULL);

	if (seq != NULL)
		seq->version = 0;
	else if (!OidIsValid(relid))
		cvg_sequences_version++;
}

/*
 * Create the hash table, and register its callbacks.  This also works if the library is not
 * preloaded, because own_sequences() is a step in removing the extension.
 */
static void
create_cache(void)
{
	sequences = CVG_HASH_CREATE("pg_converge sequences", Oid, CvgSequence, TopMemoryContext);
	cvg_watch_relcache(relation_changed);
	CacheRegisterSyscacheCallback(SEQRELID, catalog_changed, (Datum) 0);
	CacheRegisterSyscacheCallback(NAMESPACEOID, catalog_changed, (Datum) 0);
}

bool
cvg_sequence_definition(Oid relid, FormData_pg_sequence *form)
{
	HeapTuple	tuple = SearchSysCache1(SEQRELID, ObjectIdGetDatum(relid));

	if (!HeapTupleIsValid(tuple))
		return false;
	memcpy(form, GETSTRUCT(tuple), offsetof(FormData_pg_sequence, seqcycle) + sizeof(bool));
	ReleaseSysCache(tuple);
	return true;
}

/*
 * Return the ids that this group of nodes generates from a sequence, given the group's range of
 * offsets.  Returns all ids if there is no range, or if this node's offset is outside it.
 */
static CvgIdWindow
group_window(const CvgIdShare *share, CvgOwnNumbers own)
{
	CvgShareRange range = cvg_share_range();

	if (!cvg_share_range_has(range, own.number))
		range = (CvgShareRange) {0, 0};
	range = cvg_share_range_usable(range, own.total);
	return cvg_id_window(share, own.number - range.first, range.last - own.number);
}

bool
cvg_sequence_fill(CvgSequence *seq, int64 step, CvgOwnNumbers own)
{
	FormData_pg_sequence form;
	bool		down;

	if (step == 0 || !cvg_sequence_definition(seq->relid, &form))
		return false;
	seq->descends = down = form.seqincrement < 0;
	seq->cycles = form.seqcycle;
	seq->unlogged = get_rel_persistence(seq->relid) == RELPERSISTENCE_UNLOGGED;
	seq->may_be_reset = seq->unlogged;
	seq->cache = form.seqcache;
	seq->caches = form.seqcache > 1;
	seq->increment = cvg_upward(down, form.seqincrement);
	seq->start = cvg_upward(down, form.seqstart);
	seq->end = down ? form.seqmin : form.seqmax;
	seq->reached = seq->covered = seq->stale_before = seq->drawn_ahead = CVG_ID_NO_BOUND;
	if (own.number == 0)
		return false;
	if (!cvg_id_share_init(&seq->share, cvg_upward(down, down ? form.seqmax : form.seqmin),
						   cvg_upward(down, down ? form.seqmin : form.seqmax), seq->start,
						   cvg_upward(step < 0, step), own.number, own.total))
		return false;
	seq->window = group_window(&seq->share, own);
	return true;
}

void
cvg_sequence_check_objects(Oid relid)
{
	if (!cvg_extension_exists() && cvg_objects_are_outdated() &&
		cvg_rows_any(CVG_T_SHARED_SEQUENCES, relid))
		cvg_check_objects();
}

/* Fill in a cache entry from the catalogs, and return whether the sequence is shared. */
static bool
load_sequence(CvgSequence *seq)
{
	int64		step;

	if (!cvg_extension_exists() || get_rel_relkind(seq->relid) != RELKIND_SEQUENCE ||
		get_rel_persistence(seq->relid) == RELPERSISTENCE_TEMP)
		return false;
	step = cvg_sharing_read(seq->relid).step;
	return step != 0 && cvg_sequence_fill(seq, step, cvg_own_numbers());
}

CvgSequence *
cvg_sequence(Oid relid)
{
	static CvgSequence *last = NULL;
	CvgSequence *seq = last;

	if (seq == NULL || seq->relid != relid)
	{
		bool		found;

		if (sequences == NULL)
			create_cache();
		last = seq = hash_search(sequences, &relid, HASH_ENTER, &found);
		if (!found)
			*seq = (CvgSequence) {relid};
	}

	/* cvg_meta_version changes when one of our own tables is invalidated */
	while (unlikely(seq->version != cvg_sequences_version + cvg_meta_version))
	{
		uint64		version = cvg_sequences_version + cvg_meta_version;

		/* this value stays invalid if loading fails; an invalidation meanwhile sets it to 0 */
		seq->version = PG_UINT64_MAX;
		seq->shared = load_sequence(seq);
		if (seq->version != 0)
			seq->version = version;
	}
	return seq->shared ? seq : NULL;
}

List *
cvg_sequences(void)
{
	Relation	catalog = table_open(SequenceRelationId, AccessShareLock);
	SysScanDesc scan = systable_beginscan(catalog, InvalidOid, false, NULL, 0, NULL);
	List	   *result = NIL;
	HeapTuple	tuple;

	while (HeapTupleIsValid(tuple = systable_getnext(scan)))
	{
		CvgSequence *seq = cvg_sequence(((Form_pg_sequence) GETSTRUCT(tuple))->seqrelid);

		if (seq != NULL)
			result = lappend(result, seq);
	}
	systable_endscan(scan);
	table_close(catalog, AccessShareLock);
	return result;
}

CvgIdMargins
cvg_sequence_margins(const CvgSequence *seq)
{
	return cvg_id_margins(&seq->share, seq->cache, cvg_id_margin);
}

/* ----------------------------------------------------------------
 *		Values that sessions have cached
 * ----------------------------------------------------------------
 */

/*
 * The shared memory by which sessions learn that the values which they have cached (CACHE) must not
 * be used.  Several sequences may share a slot, and "drawn" does not go back with a restart.  If it
 * is too high, an imported id may stay in a cache, as it would on a single server.
 */
typedef struct CacheSlot
{
	pg_atomic_uint32 moves;		/* incremented to invalidate the cached values */
	pg_atomic_uint64 drawn;		/* the highest value that a session has returned */
} CacheSlot;

/* Initialize the slots of a database in shared memory. */
static void
reset_slots(void *state)
{
	for (CacheSlot *slot = state; slot < (CacheSlot *) state + CACHE_SLOTS; slot++)
	{
		pg_atomic_init_u32(&slot->moves, 0);
		pg_atomic_init_u64(&slot->drawn, (uint64) CVG_ID_NO_BOUND);
	}
}

static CvgDbArea caches_area = {
	.name = "pg_converge sequence caches",
	.size = CACHE_SLOTS * sizeof(CacheSlot),
	.reset = reset_slots
};

/* Return the slot of a sequence. */
static CacheSlot *
cache_slot(const CvgDb *db, const CvgSequence *seq)
{
	return (CacheSlot *) cvg_db_area(&caches_area, db) + seq->relid % CACHE_SLOTS;
}

/* Make all sessions give up the values of a sequence that they have cached. */
static void
invalidate_cached_values(const CvgSequence *seq)
{
	CvgDb	   *db = seq->caches && cvg_shared != NULL ? cvg_db_find(MyDatabaseId) : NULL;

	if (db != NULL)
		pg_atomic_fetch_add_u32(&cache_slot(db, seq)->moves, 1);
}

uint32
cvg_sequence_moves(const CvgSequence *seq)
{
	return pg_atomic_read_u32(&cache_slot(cvg_db(), seq)->moves);
}

void
cvg_sequence_note_drawn(const CvgSequence *seq, int64 value)
{
	pg_atomic_uint64 *drawn = &cache_slot(cvg_db(), seq)->drawn;
	uint64		highest = pg_atomic_read_u64(drawn);

	Assert(seq->caches);

	while ((int64) highest < value && !pg_atomic_compare_exchange_u64(drawn, &highest, value))
		continue;
}

void
cvg_sequence_note_row(CvgSequence *seq, int64 id)
{
	int64		highest;

	if (!seq->caches || !cvg_id_is_in_share(&seq->share, id))
		return;
	highest = (int64) pg_atomic_read_u64(&cache_slot(cvg_db(), seq)->drawn);

	/* cached values lie between the highest value that was returned and the sequence's next */
	if (id >= cvg_id_after_value(&seq->share, highest) && id < cvg_sequence_next(seq, NULL))
		invalidate_cached_values(seq);
}

/* ----------------------------------------------------------------
 *		Positions
 * ----------------------------------------------------------------
 */

/* The only row of a sequence, in its locked buffer. */
typedef struct Position
{
	Buffer		buffer;
	HeapTupleData tuple;
	Form_pg_sequence_data data;
} Position;

/* Lock the page of a sequence exclusively, and return its row.  The caller releases the buffer. */
static Position
lock_position(Relation rel)
{
	Position	at = {ReadBuffer(rel, 0)};
	Page		page = BufferGetPage(at.buffer);
	ItemId		item;

	Assert(rel->rd_rel->relkind == RELKIND_SEQUENCE);

	LockBuffer(at.buffer, BUFFER_LOCK_EXCLUSIVE);
	item = PageGetItemId(page, FirstOffsetNumber);
	if (!ItemIdIsNormal(item))
		elog(ERROR, "sequence \"%s\" has no row", RelationGetRelationName(rel));
	at.tuple.t_data = (HeapTupleHeader) PageGetItem(page, item);
	at.tuple.t_len = ItemIdGetLength(item);
	at.data = (Form_pg_sequence_data) GETSTRUCT(&at.tuple);
	return at;
}

/* Set last_value and is_called in the locked row of a sequence, and write the WAL record. */
static void
write_position(Relation rel, const Position *at, int64 value, bool called)
{
	Assert(CheckRelationLockedByMe(rel, RowExclusiveLock, false));

	START_CRIT_SECTION();
	at->data->last_value = value;
	at->data->is_called = called;
	at->data->log_cnt = 0;
	MarkBufferDirty(at->buffer);
	if (RelationNeedsWAL(rel))
	{
		xl_seq_rec	record = {CVG_FILE_LOCATOR(rel)};
		XLogRecPtr	lsn;

		XLogBeginInsert();
		XLogRegisterBuffer(0, at->buffer, REGBUF_WILL_INIT);
		XLogRegisterData((char *) &record, sizeof(record));
		XLogRegisterData((char *) at->tuple.t_data, at->tuple.t_len);
		lsn = XLogInsert(RM_SEQ_ID, XLOG_SEQ_LOG);
		PageSetLSN(BufferGetPage(at->buffer), lsn);
	}
	END_CRIT_SECTION();
}

/* Return the bound that the locked row of a sequence stands for. */
static int64
current_bound(const CvgSequence *seq, const Position *at)
{
	int64		last = cvg_upward(seq->descends, at->data->last_value);

	return at->data->is_called ? cvg_id_after_value(&seq->share, last) : last;
}

/*
 * Open and lock a sequence.  Returns NULL if it is gone, or no longer shared, once we have the
 * lock.
 */
static Relation
open_sequence(CvgSequence *seq, LOCKMODE mode)
{
	Relation	rel = try_relation_open(seq->relid, mode);

	Assert(IsTransactionState());

	if (rel == NULL || cvg_sequence(seq->relid) != NULL)
		return rel;
	relation_close(rel, mode);
	return NULL;
}

int64
cvg_sequence_next(CvgSequence *seq, bool *called)
{
	Relation	rel = open_sequence(seq, AccessShareLock);
	Position	at;
	int64		bound;

	if (called != NULL)
		*called = false;
	if (rel == NULL)
		return CVG_ID_EXHAUSTED;
	at = lock_position(rel);
	bound = current_bound(seq, &at);
	if (called != NULL)
		*called = at.data->is_called;
	UnlockReleaseBuffer(at.buffer);
	relation_close(rel, AccessShareLock);
	return cvg_id_next(&seq->share, bound);
}

/* Would the server's own nextval() return this value next, given the locked row of a sequence? */
static bool
server_generates_next(const CvgSequence *seq, const Position *at, int64 value)
{
	uint64		last = cvg_upward(seq->descends, at->data->last_value);

	return (uint64) value - last == (at->data->is_called ? seq->increment : 0);
}

int64
cvg_sequence_pass(CvgSequence *seq, int64 bound)
{
	Relation	rel = open_sequence(seq, RowExclusiveLock);
	Position	at;
	int64		from;
	int64		next;

	if (rel == NULL)
		return CVG_ID_EXHAUSTED;
	(void) GetTopTransactionId();	/* so that the commit flushes the WAL record */
	at = lock_position(rel);
	from = current_bound(seq, &at);
	next = cvg_id_next(&seq->share, Max(from, bound));
	if (next == CVG_ID_EXHAUSTED)
		write_position(rel, &at, seq->end, true);
	else if (bound > from || !server_generates_next(seq, &at, next))
		write_position(rel, &at, cvg_upward(seq->descends, next), false);
	UnlockReleaseBuffer(at.buffer);

	/* release the lock: a move is no part of the transaction, and there may be thousands */
	relation_close(rel, RowExclusiveLock);
	return cvg_id_next(&seq->share, from);
}

int64
cvg_sequence_move(CvgSequence *seq, int64 bound)
{
	int64		next = cvg_sequence_pass(seq, bound);

	if (bound != CVG_ID_NO_BOUND)
		invalidate_cached_values(seq);
	return next;
}

/*
 * converge_internal.peek_sequence(): return the next value of a shared sequence without using it
 * up.  This is for converge.check(), which must not wait for a migration, so the result is null if
 * the sequence is locked.  It is also null on a standby, and for a sequence that is not shared.
 */
CVG_FUNCTION(peek_sequence)
{
	Oid			relid = PG_GETARG_OID(0);
	CvgSequence *seq;
	int64		value = 0;

	if (RecoveryInProgress() || !ConditionalLockRelationOid(relid, AccessShareLock))
		PG_RETURN_NULL();
	seq = cvg_sequence(relid);
	fcinfo->isnull = seq == NULL;
	if (seq != NULL)
		value = cvg_upward(seq->descends, cvg_sequence_next(seq, NULL));
	UnlockRelationOid(relid, AccessShareLock);
	PG_RETURN_INT64(value);
}

void
cvg_sequences_init(void)
{
	cvg_db_area_add(&caches_area);
	create_cache();
}
