/*-------------------------------------------------------------------------
 *
 * replace.c
 *	  Replacing a branch's rows by those in the spool.
 *
 * Rows are compared by a hash of their descriptor and of the insert that would send them, which has
 * their state and all their values.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "common/hashfn.h"
#include "core/log/incarnation.h"
#include "group/branch/replace.h"
#include "miscadmin.h"
#include "node/catalog/commands.h"
#include "node/catalog/descriptors.h"
#include "node/catalog/meta.h"
#include "node/shmem/node_clocks.h"
#include "node/sql/sql.h"
#include "replication/apply/apply.h"
#include "storage/rows/lookup.h"
#include "storage/table/user_tables.h"
#include "utils/inval.h"
#include "utils/memutils.h"
#include "utils/snapmgr.h"

/* The bit of a hash which says that the row is here already. */
#define IS_HERE		UINT64CONST(1)

/* The letter and the descriptor's hash, with which a message with rows begins. */
#define HEAD_BYTES	(1 + sizeof(uint64))

struct CvgCopy
{
	struct Merge *merge;
	const char *peer;
	MemoryContext scratch;		/* reset for each message or row */
	uint64	   *hashes;			/* ascending, but for IS_HERE */
	Size		n;
	Size		room;
	bool		ours;			/* the tables that are being merged are our own */
	CvgCopiedRowFn visit;		/* the arguments of cvg_spool_each_row() */
	void	   *visit_arg;
};

/* Is called for a message with rows, with the reader at the first of them. */
typedef void (*MessageFn) (CvgCopy *copy, CvgSlice head, uint64 descriptor, CvgReader *rows);

bool
cvg_spool_has_new_command(const char *peer)
{
	CvgSpoolCursor cursor = {peer, CVG_SPOOL_COMMANDS};
	CvgSlice	message;

	while (cvg_spool_next(&cursor, &message))
	{
		const char *id = cvg_spooled_command_id(message, peer);

		if (message.data[0] == CVG_MESSAGE_LIVE_ROWS &&
			cvg_row_state_by_name(cvg_relation_named(CVG_SCHEMA, "commands"), id).len == 0 &&
			cvg_row_state_by_name(cvg_relation_named(CVG_SCHEMA, "notes"), id).len == 0 &&
			!cvg_command_was_seen(id))
			return true;
	}
	return false;
}

CvgJoinStart
cvg_spool_first_start(const char *peer)
{
	CvgSlice	message = {0};
	CvgJoinStart first;

	(void) cvg_spool_next(&(CvgSpoolCursor) {peer, CVG_SPOOL_ROWS}, &message);
	cvg_check_message(cvg_join_start_decode(message, &first, NULL), peer, "start of its rows");
	return first;
}

bool
cvg_spool_segments_fit(const char *peer, const CvgJoinStart *last)
{
	CvgJoinStart first = cvg_spool_first_start(peer);
	CvgBuf		known = cvg_new_buf();

	return cvg_vclock_join(first.horizon, first.stable, &known) == CVG_OK &&
		cvg_vclock_covered(last->stable, cvg_buf_slice(&known));
}

bool
cvg_is_ahead_of(CvgDb *db, const CvgJoinStart *start)
{
	/* what the office lacks of our former replica ids has moved to the present one */
	cvg_vclock_foreach(entry, cvg_progress_clock(db))
	{
		if (entry.value > cvg_vclock_get(start->progress, entry.id) &&
			!cvg_is_incarnation(entry.id, cvg_slice_cstring(db->node_name)))
			return true;
	}
	return false;
}

/* Call fn for each message with rows in a pass of the spool. */
static void
each_message(CvgCopy *copy, CvgSpoolPass pass, MessageFn fn)
{
	MemoryContext old = MemoryContextSwitchTo(copy->scratch);
	CvgSpoolCursor cursor = {copy->peer, pass};
	CvgSlice	message;

	while (cvg_spool_next(&cursor, &message))
	{
		CvgReader	r = cvg_reader(message);

		CHECK_FOR_INTERRUPTS();
		if (cvg_get_u8(&r) != CVG_MESSAGE_START)
		{
			uint64		descriptor = cvg_get_u64(&r);

			fn(copy, cvg_slice(message.data, HEAD_BYTES), descriptor, &r);
			cvg_check_message(r.status, copy->peer, "row");
		}
		MemoryContextSwitchTo(copy->scratch);
		MemoryContextReset(copy->scratch);
	}
	MemoryContextSwitchTo(old);
}

/* Return the hash of a change. */
static uint64
hash_change(uint64 descriptor, CvgSlice change)
{
	return hash_bytes_extended(change.data, (int) change.len, descriptor) & ~IS_HERE;
}

/* Compare two hashes, for qsort() and bsearch(). */
static int
compare_hashes(const void *a, const void *b)
{
	uint64		x = *(const uint64 *) a | IS_HERE;
	uint64		y = *(const uint64 *) b | IS_HERE;

	return (x > y) - (x < y);
}

/* Return the copy's hash of a change, or NULL if it has no such row. */
static uint64 *
find_hash(const CvgCopy *copy, uint64 descriptor, CvgSlice change)
{
	uint64		hash = hash_change(descriptor, change);

	return bsearch(&hash, copy->hashes, copy->n, sizeof(uint64), compare_hashes);
}

/* Add the hashes of some rows to the copy.  A MessageFn. */
static void
add_hashes(CvgCopy *copy, CvgSlice head, uint64 descriptor, CvgReader *rows)
{
	CvgSpooledRow row;

	while (cvg_resync_next_row(rows, &row))
	{
		if (copy->n == copy->room)
			copy->hashes = repalloc_huge(copy->hashes, (copy->room *= 2) * sizeof(uint64));
		copy->hashes[copy->n++] = hash_change(descriptor, row.bytes);
	}
}

CvgCopy *
cvg_copy_read(struct Merge *m, const char *peer)
{
	CvgCopy    *copy = palloc_object(CvgCopy);

	*copy = (CvgCopy) {m, peer,.hashes = palloc_object(uint64),.room = 1};
	copy->scratch = AllocSetContextCreate(CurrentMemoryContext, "pg_converge replaced rows",
										  ALLOCSET_DEFAULT_SIZES);
	each_message(copy, CVG_SPOOL_COMMANDS, add_hashes);
	each_message(copy, CVG_SPOOL_ROWS, add_hashes);
	qsort(copy->hashes, copy->n, sizeof(uint64), compare_hashes);
	return copy;
}

/* Pass some rows to copy->visit.  A MessageFn. */
static void
visit_rows(CvgCopy *copy, CvgSlice head, uint64 descriptor, CvgReader *rows)
{
	CvgSpooledRow row;

	while (cvg_resync_next_row(rows, &row))
		copy->visit(cvg_descriptor_lookup(descriptor), &row, copy->visit_arg);
}

void
cvg_spool_each_row(const char *peer, CvgCopiedRowFn fn, void *arg)
{
	CvgCopy		copy = {.peer = peer,.visit = fn,.visit_arg = arg};

	copy.scratch = AllocSetContextCreate(CurrentMemoryContext, "pg_converge spooled rows",
										 ALLOCSET_DEFAULT_SIZES);
	each_message(&copy, CVG_SPOOL_ROWS, visit_rows);
	MemoryContextDelete(copy.scratch);
}

void
cvg_lock_for_copy(List *tables)
{
	List	   *relids = NIL;

	foreach_oid(relid, tables)
		relids = list_concat(relids, cvg_table_tree(relid, NoLock));
	cvg_lock_together(relids, ExclusiveLock);
	foreach_oid(relid, tables)
		(void) cvg_table_tree(relid, ExclusiveLock);
}

/* Return the copy's hash of the tombstone of a scan, in the form that an office sends; or NULL. */
static uint64 *
find_bare(const CvgCopy *copy, CvgRowScan *scan, const CvgScannedRow *row)
{
	CvgBuf		state = cvg_new_buf();
	CvgBuf		change = cvg_new_buf();
	size_t		start;

	cvg_rowstate_bare(row->state, &state);
	start = cvg_change_start(&change, CVG_OP_INSERT, 0, cvg_buf_slice(&state));
	cvg_change_whole_row(&change, cvg_row_scan_key(scan), cvg_slice(NULL, 0));
	cvg_change_finish(&change, start);
	return find_hash(copy, row->info->desc->hash, cvg_buf_slice(&change));
}

/* Decide whether the current row of a scan is kept. */
static bool
keeps_row(CvgCopy *copy, CvgRowScan *scan, const CvgScannedRow *row, CvgStaysFn stays, void *arg)
{
	CvgBuf		change = cvg_new_buf();
	uint64	   *hash;

	/* discarding a quarantined row is no write, and only the office's discards count */
	if (row->location == CVG_ROW_TOMBSTONE &&
		cvg_rowstate_alive(row->state, row->info->desc->on_delete))
		return false;
	cvg_row_scan_put_insert(scan, &change);
	hash = find_hash(copy, row->descriptor, cvg_buf_slice(&change));
	if (hash == NULL && row->location == CVG_ROW_TOMBSTONE)
		hash = find_bare(copy, scan, row);
	if (hash == NULL)
		return stays(scan, row, arg);

	/* a quarantined row is merged again, since its rival may have gone */
	if (row->location == CVG_ROW_QUARANTINED)
		return false;
	*hash |= IS_HERE;
	return true;
}

/* Merge those of some rows that are not here.  A MessageFn. */
static void
merge_missing(CvgCopy *copy, CvgSlice head, uint64 descriptor, CvgReader *rows)
{
	CvgBuf		missing = cvg_new_buf();
	CvgSpooledRow row;

	if (cvg_slice_eq(cvg_descriptor_lookup(descriptor)->schema,
					 cvg_slice_cstring(CVG_SCHEMA)) != copy->ours)
		return;
	cvg_put_bytes(&missing, head.data, head.len);
	while (cvg_resync_next_row(rows, &row))
	{
		if ((*find_hash(copy, descriptor, row.bytes) & IS_HERE) == 0)
			cvg_put_bytes(&missing, row.bytes.data, row.bytes.len);
	}
	if (missing.len > head.len)
		cvg_resync_merge_message(copy->merge, cvg_buf_slice(&missing));
}

void
cvg_copy_replace(CvgCopy *copy, List *tables, bool ours, CvgStaysFn stays, void *arg)
{
	MemoryContext old = CurrentMemoryContext;
	int			nest = cvg_codec_enter();
	CvgRowScan *scan;
	CvgScannedRow *row;

	PushCopiedSnapshot(GetLatestSnapshot());
	scan = cvg_row_scan_begin(tables, GetActiveSnapshot(), CVG_ALL_ROWS, NULL, NULL);
	if (!ours)
		cvg_row_scan_add_stateless(scan);
	while ((row = cvg_row_scan_next(scan)) != NULL)
	{
		MemoryContextSwitchTo(copy->scratch);
		if (!keeps_row(copy, scan, row, stays, arg))
			cvg_row_scan_remove(scan);
		else if (row->location == CVG_ROW_QUARANTINED)
			CacheInvalidateRelcacheByRelid(row->info->rootid);	/* the manager looks at it again */
		MemoryContextSwitchTo(old);
		MemoryContextReset(copy->scratch);
	}
	PopActiveSnapshot();
	cvg_codec_leave(nest);
	CommandCounterIncrement();
	copy->ours = ours;
	if (ours)
		each_message(copy, CVG_SPOOL_COMMANDS, merge_missing);
	each_message(copy, CVG_SPOOL_ROWS, merge_missing);
	cvg_apply_settle(false);
	MemoryContextSwitchTo(old);
}
