/*-------------------------------------------------------------------------
 *
 * unseen_writes.c
 *	  Telling which writes a migration of another node had not seen.
 *
 * For each origin, the migration's record gives two timestamps.  Its node had all writes up to
 * "seen", and none after "applied_at", the commit of the last entry that it had applied.  The two
 * are as far apart as a transaction of the origin had been open.  A write in between is "doubtful":
 * it is unseen if it is in a later entry, which only the change log can tell.
 *
 * We cannot tell if the record is of a release before 1.1.0, which has only "seen", or if the log
 * has been cut.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "catalog/partition.h"
#include "node/catalog/commands.h"
#include "node/shmem/origin_slots.h"
#include "node/shmem/turn_state.h"
#include "schema/run/unseen_writes.h"
#include "storage/log/attach.h"
#include "storage/log/changelog.h"
#include "utils/lsyscache.h"
#include "utils/snapmgr.h"

/* Consecutive timestamps, such as those of the rows of one statement. */
typedef struct StampRange
{
	CvgStamp	first;
	CvgStamp	last;
} StampRange;

/* The doubtful writes of one origin that are in entries which the migration had not applied. */
typedef struct LateWrites
{
	CvgSlice	replica;
	CvgStamp	seen;			/* writes after this ... */
	CvgStamp	applied_at;		/* ... and up to this are doubtful */
	bool		is_cut;			/* the log no longer has all of those entries */
	StampRange *ranges;			/* in the end sorted, and without overlaps */
	int			n;
	int			size;			/* allocated length of "ranges" */
} LateWrites;

/* ----------------------------------------------------------------
 *		Reading the change log
 * ----------------------------------------------------------------
 */

/* Add the write of an encoded change, if it is doubtful. */
static void
add_change(LateWrites *late, CvgSlice change)
{
	CvgReader	r = cvg_reader(change);
	CvgSlice	state;
	CvgStamp	stamp;

	(void) cvg_change_head(&r, NULL, &state);
	stamp = state.len > 0 ? cvg_rowstate_latest(state, late->replica) : 0;
	if (stamp <= late->seen || stamp > late->applied_at)
		return;
	if (late->n > 0 && late->ranges[late->n - 1].last == stamp - 1)
		late->ranges[late->n - 1].last = stamp;
	else
		*CVG_PUSH(late->ranges, late->n, late->size) = (StampRange) {stamp, stamp};
}

/* Add the changes that are whole in "bytes", and return the rest. */
static CvgSlice
add_changes(LateWrites *late, CvgSlice bytes)
{
	size_t		size;

	while ((size = cvg_change_size(bytes)) != 0 && size <= bytes.len)
	{
		CHECK_FOR_INTERRUPTS();
		add_change(late, cvg_slice(bytes.data, size));
		bytes = cvg_slice(bytes.data + size, bytes.len - size);
	}
	return bytes;
}

/* Add the changes of a spilled entry.  Returns false if a part cannot be read. */
static bool
add_parts(LateWrites *late, int32 origin, int64 spill_key, int64 nparts, Snapshot snapshot)
{
	CvgBuf		pending = cvg_new_buf();
	uint32		chain = 0;

	for (int part = 1; part <= nparts; part++)
	{
		CvgSlice	bytes;

		if (!cvg_log_read_part(origin, spill_key, part, snapshot, &bytes) ||
			cvg_unseal(&bytes, &chain, NULL) != CVG_OK)
			return false;
		cvg_put_bytes(&pending, bytes.data, bytes.len);

		/* the bytes are the contents of a palloc'ed bytea */
		pfree((char *) bytes.data - VARHDRSZ);
		bytes = add_changes(late, cvg_buf_slice(&pending));
		memmove(pending.data, bytes.data, bytes.len);
		pending.len = bytes.len;
	}
	cvg_buf_free(&pending);
	return true;
}

/* Add the doubtful writes in the entries after seq "applied", and set is_cut. */
static void
read_log(LateWrites *late, int64 applied)
{
	int32		origin = cvg_origin_get_by_name(cvg_db(), late->replica).id;
	Snapshot	snapshot = RegisterSnapshot(GetLatestSnapshot());
	CvgLogScan *scan = cvg_log_scan_begin(origin, applied + 1, PG_INT64_MAX, snapshot);
	CvgLogRow	row;

	while (cvg_log_scan_next(scan, &row))
	{
		CvgEntryHeader header = {late->replica, row.seq, row.prev_seq, row.stamp};
		CvgBody		body;

		if (cvg_sealed_body_decode(&header, row.body, &body, NULL) != CVG_OK ||
			!add_parts(late, origin, row.spill_key, body.nparts, snapshot))
		{
			late->is_cut = true;
			continue;
		}
		(void) add_changes(late, body.changes);

		/* the transactions that were open have ended */
		if (cvg_body_horizon(&body, row.stamp) >= late->applied_at)
			break;
	}
	cvg_log_scan_end(scan);
	UnregisterSnapshot(snapshot);
	late->is_cut |= cvg_origin_get(cvg_db(), origin).floor > applied;
}

/* Compare two StampRanges by their first timestamps, for qsort(). */
static int
compare_ranges(const void *a, const void *b)
{
	return CVG_SIGN_OF(((const StampRange *) a)->first, ((const StampRange *) b)->first);
}

/* Sort the ranges, and join those that overlap: a row that is logged again repeats its write. */
static void
sort_ranges(LateWrites *late)
{
	int			last = 0;

	if (late->n == 0)
		return;
	qsort(late->ranges, late->n, sizeof(StampRange), compare_ranges);
	for (int i = 1; i < late->n; i++)
	{
		if (late->ranges[i].first <= late->ranges[last].last)
			late->ranges[last].last = Max(late->ranges[last].last, late->ranges[i].last);
		else
			late->ranges[++last] = late->ranges[i];
	}
	late->n = last + 1;
}

/* Return the late writes of an origin.  The log is read only the first time. */
static const LateWrites *
late_writes_of(CvgUnseen *unseen, CvgSlice replica)
{
	const CvgRecord *record = unseen->record;
	MemoryContext old;
	LateWrites *late;

	foreach_ptr(LateWrites, known, unseen->origins)
	{
		if (cvg_slice_eq(known->replica, replica))
			return known;
	}
	old = MemoryContextSwitchTo(unseen->mcxt);
	late = palloc_object(LateWrites);
	*late = (LateWrites) {cvg_slice_copy(replica), cvg_vclock_get(record->seen, replica),
						  cvg_vclock_get(record->applied_at, replica)};
	read_log(late, cvg_vclock_get(record->applied, replica));
	sort_ranges(late);
	unseen->origins = lappend(unseen->origins, late);
	MemoryContextSwitchTo(old);
	return late;
}

/* Compare a timestamp with a StampRange, for bsearch(). */
static int
compare_with_range(const void *stamp, const void *range)
{
	return (*(const CvgStamp *) stamp > ((const StampRange *) range)->last) -
		(*(const CvgStamp *) stamp < ((const StampRange *) range)->first);
}

/* ----------------------------------------------------------------
 *		The answers
 * ----------------------------------------------------------------
 */

/*
 * May a node have written while the migration ran?  It may if the migration went on without it.
 * Another one resumes writing if it restarts or loses its link, which only that node knows.
 */
static bool
wrote_freely(const CvgUnseen *unseen, CvgSlice replica)
{
	char	   *node = cvg_command_author(cvg_slice_string(replica));

	return unseen->held_nobody || list_member(unseen->record->absent, makeString(node)) ||
		(!unseen->was_held && strcmp(node, cvg_db()->node_name) == 0);
}

/*
 * Answer cvg_is_unseen() from the record alone.  For a doubtful write, this returns false and sets
 * *ask_log.
 */
static bool
is_unseen_by_record(const CvgUnseen *unseen, CvgDot dot, bool in_doubt, bool *ask_log)
{
	const CvgRecord *record = unseen->record;

	*ask_log = false;
	if (record == NULL || dot.stamp > record->migration.stamp)
		return true;
	if (dot.stamp <= cvg_vclock_get(record->seen, dot.replica) ||
		!wrote_freely(unseen, dot.replica))
		return false;
	if (record->applied_at.len == 0)
		return in_doubt;
	*ask_log = dot.stamp <= cvg_vclock_get(record->applied_at, dot.replica);
	return !*ask_log;
}

CvgUnseen
cvg_unseen_of(Oid relid, const CvgRecord *record)
{
	/* a hold that began after the migration's commit does not count: an earlier one had ended */
	bool		was_held = record != NULL && cvg_was_held_at(relid, record->migration.stamp);

	/* a hold on a table covers its partitions */
	while (record != NULL && !was_held && get_rel_relispartition(relid))
	{
		relid = get_partition_parent(relid, true);
		was_held = cvg_was_held_at(relid, record->migration.stamp);
	}
	return (CvgUnseen) {record, was_held};
}

bool
cvg_is_unseen(CvgUnseen *unseen, CvgDot dot, bool in_doubt)
{
	bool		ask_log;
	bool		is_unseen = is_unseen_by_record(unseen, dot, in_doubt, &ask_log);
	const LateWrites *late;

	Assert(unseen->mcxt != NULL);
	if (!ask_log)
		return is_unseen;
	late = late_writes_of(unseen, dot.replica);
	return (late->is_cut && in_doubt) ||
		(late->n > 0 &&
		 bsearch(&dot.stamp, late->ranges, late->n, sizeof(StampRange), compare_with_range));
}

bool
cvg_has_unseen_write(CvgUnseen *unseen, CvgSlice state, bool in_doubt, CvgDot *dot)
{
	CvgBuf		clock = cvg_new_buf();

	cvg_rowstate_clock(state, &clock);
	cvg_vclock_foreach(entry, cvg_buf_slice(&clock))
	{
		*dot = (CvgDot) {entry.id, entry.value};
		if (cvg_is_unseen(unseen, *dot, in_doubt))
			return true;
	}
	return false;
}

bool
cvg_may_have_unseen(CvgUnseen *unseen)
{
	CvgDb	   *db = cvg_db();
	CvgOriginSlot *slots = palloc_array(CvgOriginSlot, CVG_MAX_ORIGINS);
	bool		ask_log;

	unseen->mcxt = CurrentMemoryContext;
	if (unseen->record == NULL)
		return true;

	/* go by the commit of each origin's last entry: if that is doubtful, it was applied */
	for (int i = cvg_origins_copy(db, slots) - 1; i >= 0; i--)
	{
		CvgDot		last = {cvg_slice_cstring(slots[i].replica_id), slots[i].stamp};

		if (unseen->was_held && !wrote_freely(unseen, last.replica))
			continue;

		/* our own last entry is known only from the log, which may have been cut */
		if (slots[i].id == db->origin && cvg_log_last_now(db->origin, &last.stamp) == 0)
			last.stamp = cvg_log_own_watermark(db) > 0 ? PG_INT64_MAX : 0;
		if (is_unseen_by_record(unseen, last, true, &ask_log))
			return true;
	}
	return false;
}
