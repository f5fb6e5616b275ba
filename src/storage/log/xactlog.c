/*-------------------------------------------------------------------------
 *
 * xactlog.c
 *	  From captured changes to a log entry.
 *
 * Changes are appended to memory.  Beyond CVG_SPILL_BYTES they are cut into parts, which go to a temporary
 * file as the log will hold them, sealed and compressed; so memory is bounded for any transaction.  A subtransaction
 * notes the position of its first change, at which a part always begins, and cuts back to it when it aborts.
 *
 * At PRE_COMMIT, in this order:
 *	 1. descriptors that the log does not have yet are stored;
 *	 2. the parts of a spilled transaction are copied to the log, under
 *	    a stamp that is drawn for them, for the seq is not known;
 *	 3. under commit_lock: seq, commit stamp and a place in the log (ownlog.c)
 *	    are taken, and the seq is entered in our in-flight slot.  The entry's
 *	    horizon was computed before, by us or by a recent commit;
 *	 4. the entry is inserted there, and the transaction goes on to commit.
 * Late assignment keeps the time between 3 and the end of the commit short,
 * for during it the watermark, and so delivery of all later seqs, waits.
 *
 * In the COMMIT callback the transaction is visible to others already; the seq
 * leaves the in-flight slot, and whoever waits for entries is woken.  In ABORT
 * the seq leaves too, and is a hole for ever.  Neither takes the lock
 * (node/shmem/own_commits.h).
 *
 * Crash: before the commit record is flushed nothing of it is ever told to
 * anyone (the watermark flushes), so the seq may be taken again; after it,
 * recovery restores rows and entry together.  Parts without an entry are
 * never looked at and go with their segment.
 *
 * An entry carries only those dependencies and parts of the stable clock that no committed entry has carried
 * yet; *_logged are the versions known to be in one.  We read them before taking our seq, so that entry has a
 * smaller seq than ours and is applied before ours everywhere.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/htup_details.h"
#include "access/table.h"
#include "access/xact.h"
#include "access/xlog.h"
#include "core/log/progress.h"
#include "node/backend/scope.h"
#include "node/backend/temp_file.h"
#include "node/backend/varlena.h"
#include "node/backend/wait_event.h"
#include "node/backend/worker_xact.h"
#include "node/catalog/branch_users.h"
#include "node/catalog/branch_writes.h"
#include "node/catalog/descriptors.h"
#include "node/catalog/log_tables.h"
#include "node/catalog/meta.h"
#include "node/catalog/roster.h"
#include "node/catalog/terms.h"
#include "node/shmem/join_state.h"
#include "node/shmem/latency_stats.h"
#include "node/shmem/node_clocks.h"
#include "node/shmem/origin_slots.h"
#include "node/shmem/own_commits.h"
#include "node/shmem/stamps.h"
#include "steps.h"
#include "storage/fd.h"
#include "storage/log/changelog.h"
#include "storage/log/commit_wait.h"
#include "storage/log/open_spills.h"
#include "storage/log/ownlog.h"
#include "storage/log/throttle.h"
#include "storage/log/xactlog.h"
#include "utils/memutils.h"

/* Changes held in memory before they go to a file. */
#define CVG_SPILL_BYTES		(1024 * 1024)

/* Size of a part in the log: what fits a page without TOAST. */
#define CVG_PART_BYTES		(7 * 1024)

/* A part that must hold one larger change grows up to this. */
#define CVG_PART_MAX_BYTES	(64 * 1024 * 1024)

/* After so many draws a transaction's clock moves in steps.  Stamps in between are consecutive, which compresses well. */
#define STEPS_AFTER		100
#define STEP_US			2000

/* A horizon is used again for so long for each in-flight slot that a scan would read, up to a limit. */
#define HORIZON_US_PER_SLOT	5
#define HORIZON_MAX_US		1000

/* What the temporary file holds. */
typedef struct Spilled
{
	int64		file_bytes;
	int64		change_bytes;
	int64		nparts;
	uint32		seal;			/* of the last part */
} Spilled;

/* Where a subtransaction began to capture. */
typedef struct SubxactMark
{
	SubTransactionId subid;
	Spilled		spilled;
	size_t		tail;			/* bytes after that */
	Spilled		moved;			/* the same position, once the spill that is under way has succeeded */
	int64		nchanges;
	bool		announced;
} SubxactMark;

typedef struct XactDescriptor
{
	uint64		hash;
	CvgSlice	bytes;			/* copied into the transaction's context */
	CvgStamp	first_insert;	/* see CvgInsertedRows; both are 0 if there is none */
	CvgStamp	last_insert;
	CvgDescriptor *decoded;		/* at a branch, once it is needed */
} XactDescriptor;

typedef struct XactLog
{
	CvgDb	   *db;				/* NULL: nothing drawn yet */
	int32		origin;			/* own origin when the first stamp was drawn */
	CvgStamp	first_stamp;
	CvgStamp	last_stamp;
	TimestampTz clock;			/* the time that stamps are drawn from; see STEP_US */
	int64		draws;
	MemoryContext mcxt;			/* all below; child of TopTransactionContext */
	CvgBuf		tail;			/* changes that are not in the file */
	size_t		change_start;
	int			change_descriptor;
	File		file;			/* 0: there is none */
	Spilled		spilled;
	bool		held_back;		/* its parts are not sent before the commit */
	int64		nchanges;
	bool		announced;		/* make an entry, even of no changes */
	int			ndescriptors;
	int			max_descriptors;
	XactDescriptor *descriptors;
	int			nmarks;
	int			max_marks;
	SubxactMark *marks;
	/* between taking the seq and the end */
	int64		seq;
	char		replica_id[CVG_NAME_LEN];
	uint64		deps_version;	/* said by this entry; 0 = not said */
	uint64		stable_version;
} XactLog;

static XactLog xl;				/* of the current transaction */

/* ----------------------------------------------------------------
 *		Stamps
 * ----------------------------------------------------------------
 */

/* A node that joins takes no writes before it has what the others have: group/copy/join.c. */
static void
refuse_while_joining(CvgDb *db)
{
	CvgJoin		join = cvg_join_get(db);

	ereport(ERROR,
			(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
			 errmsg("cannot write to replicated tables while this node is joining"),
			 errdetail("It is copying data from peer \"%s\".", join.peer),
			 errhint("Write on another node, or wait. See converge.stat_join for the progress.")));
}

static void
start_xactlog(CvgDb *db)
{
	CvgInflight *slot = cvg_my_inflight();

	cvg_reach_check(db);

	/*
	 * Publish before drawing.  The bound is at most the stamp that comes: hlc
	 * only grows.
	 */
	slot->db = db - cvg_shared->db;
	pg_write_barrier();
	pg_atomic_write_u64(&slot->first_stamp, cvg_last_stamp(db) + 1);
	pg_memory_barrier();
	xl.db = db;
	cvg_arm(CVG_ON_ROWS);
	xl.origin = db->origin;
	xl.first_stamp = (CvgStamp) pg_atomic_read_u64(&slot->first_stamp);

	/* the fence is for users: a node that joins or leaves still has to follow migrations */
	if (cvg_is_applying() || cvg_is_suspended(CVG_WRITE_FENCE))
		return;

	/* looked at after publishing: who sets it looks at what is published after that */
	if (cvg_join_state(db) != CVG_JOIN_NONE)
		refuse_while_joining(db);
	cvg_check_takes_writes(db);
}

CvgStamp
cvg_xactlog_stamps(CvgDb *db, int n)
{
	TimestampTz now;
	CvgStamp	first;

	if (xl.db == NULL)
		start_xactlog(db);
	now = GetCurrentTimestamp();
	if (xl.draws++ < STEPS_AFTER || now - xl.clock >= STEP_US)
		xl.clock = now;
	first = cvg_stamps_draw(db, xl.clock, n);
	xl.last_stamp = first + n - 1;
	return first;
}

bool
cvg_xactlog_has_begun(void)
{
	return xl.db != NULL;
}

bool
cvg_xactlog_is_own(CvgStamp stamp)
{
	return xl.db != NULL && stamp >= xl.first_stamp && stamp <= xl.last_stamp;
}

/* ----------------------------------------------------------------
 *		The buffer
 * ----------------------------------------------------------------
 */

/* Before each change: start the buffer, and remember where a subtransaction began. */
static void
prepare_change(void)
{
	SubTransactionId subid = GetCurrentSubTransactionId();
	MemoryContext old;

	Assert(xl.db != NULL);
	if (xl.mcxt == NULL)
		xl.mcxt = AllocSetContextCreate(TopTransactionContext, "pg_converge captured changes", ALLOCSET_DEFAULT_SIZES);
	old = MemoryContextSwitchTo(xl.mcxt);
	if (xl.tail.data == NULL)
		cvg_buf_init(&xl.tail);
	if (subid != TopSubTransactionId && (xl.nmarks == 0 || xl.marks[xl.nmarks - 1].subid < subid))
		*CVG_PUSH(xl.marks, xl.nmarks, xl.max_marks) = (SubxactMark) {subid, xl.spilled, xl.tail.len, {0}, xl.nchanges, xl.announced};
	MemoryContextSwitchTo(old);
}

/* Index of a table's descriptor in this transaction. */
static int
descriptor_index(uint64 hash, CvgSlice bytes)
{
	MemoryContext old;

	for (int i = xl.ndescriptors - 1; i >= 0; i--)
	{
		if (xl.descriptors[i].hash == hash)
			return i;
	}
	if (xl.ndescriptors == CVG_MAX_DESCRIPTORS)
		ereport(ERROR,
				(errcode(ERRCODE_PROGRAM_LIMIT_EXCEEDED),
				 errmsg("cannot modify more than %d replicated tables in one transaction",
						CVG_MAX_DESCRIPTORS)));
	old = MemoryContextSwitchTo(xl.mcxt);
	bytes = cvg_slice_copy(bytes);
	*CVG_PUSH(xl.descriptors, xl.ndescriptors, xl.max_descriptors) = (XactDescriptor) {hash, bytes};
	MemoryContextSwitchTo(old);
	return xl.ndescriptors - 1;
}

/* The length of the next part: whole changes, or a piece of one that is larger than a row of the log should be. */
static size_t
part_length(size_t from, size_t to, size_t *change_end)
{
	if (*change_end == from)
	{
		while (*change_end < to)
		{
			size_t		size = cvg_change_size(cvg_slice(xl.tail.data + *change_end, to - *change_end));

			if (*change_end > from && *change_end - from + size > CVG_PART_BYTES)
				break;
			*change_end += size;
		}
	}
	return Min(*change_end - from, CVG_PART_MAX_BYTES);
}

/*
 * Append a range of the tail to the file, as the values of parts.  They are the transaction's data and not a
 * query's scratch space, so we avoid FileWrite(), which would count them towards temp_file_limit.
 */
static void
write_parts(size_t from, size_t to, Spilled *spilled)
{
	for (size_t change_end = from, len; from < to; from += len)
	{
		CvgBuf		buf;
		Pointer		part;

		len = part_length(from, to, &change_end);
		cvg_varlena_begin(&buf);
		cvg_buf_reserve(&buf, len + sizeof(spilled->seal));
		cvg_put_bytes(&buf, xl.tail.data + from, len);
		cvg_seal(&buf, VARHDRSZ, &spilled->seal);
		part = DatumGetPointer(cvg_log_part_value(cvg_varlena_finish(&buf)));
		if (!cvg_temp_file_try_write(FilePathName(xl.file), spilled->file_bytes, cvg_slice(part, VARSIZE(part))))
			ereport(ERROR,
					(errcode_for_file_access(),
					 errmsg("could not write to temporary file of captured changes: %m")));
		spilled->file_bytes += VARSIZE(part);
		spilled->change_bytes += len;
		spilled->nparts++;
		pfree(part);
	}
}

/*
 * Move the tail to the file, which belongs to the top transaction.  An error leaves the tail, the marks and what was
 * written before as they were.  A BufFile could not promise that: a short write upsets its position.
 */
static void
spill(void)
{
	MemoryContext old = MemoryContextSwitchTo(xl.mcxt);
	Spilled		spilled = xl.spilled;
	size_t		done = 0;

	if (xl.file == 0)
		xl.file = cvg_temp_file_of_transaction();
	for (SubxactMark *mark = xl.marks; mark < xl.marks + xl.nmarks; mark++)
	{
		write_parts(done, mark->tail, &spilled);
		done = mark->tail;
		mark->moved = mark->tail > 0 ? spilled : mark->spilled;
	}
	write_parts(done, xl.tail.len, &spilled);
	xl.spilled = spilled;
	for (int i = 0; i < xl.nmarks; i++)
	{
		xl.marks[i].spilled = xl.marks[i].moved;
		xl.marks[i].tail = 0;
	}
	if (xl.tail.size > 4 * CVG_SPILL_BYTES)
	{
		/* one huge row made it large: do not keep that */
		cvg_buf_free(&xl.tail);
		cvg_buf_init(&xl.tail);
	}
	cvg_buf_reset(&xl.tail);
	MemoryContextSwitchTo(old);
	if (!xl.held_back)
		cvg_open_spill_publish(xl.db, FilePathName(xl.file), xl.spilled.nparts);
}

/* Extend the range of stamps in which the transaction has inserted into a table. */
static inline void
note_insert(XactDescriptor *table, CvgSlice state)
{
	if (table->first_insert == 0)
		table->first_insert = Max(cvg_rowstate_born_at(state), xl.first_stamp);
	table->last_insert = xl.last_stamp;
}

CvgBuf *
cvg_xactlog_begin(uint64 hash, CvgSlice descriptor, CvgOp op, CvgSlice state)
{
	int			index;

	prepare_change();
	index = descriptor_index(hash, descriptor);
	if (op == CVG_OP_INSERT)
		note_insert(&xl.descriptors[index], state);
	xl.change_descriptor = index;
	xl.change_start = cvg_change_start(&xl.tail, op, index, state);
	return &xl.tail;
}

/* A stamp has been drawn. */
void
cvg_xactlog_announce(uint64 hash, CvgSlice descriptor)
{
	if (!cvg_is_worker())
		cvg_check_office(CVG_TASK_STRATEGY);
	prepare_change();
	if (descriptor.len > 0)
		(void) descriptor_index(hash, descriptor);
	xl.announced = true;
}

/* The tail ends with a new change. */
static inline void
count_change(void)
{
	xl.nchanges++;
	if (xl.tail.len > CVG_SPILL_BYTES)
		spill();
}

/* At a branch, test the change with which the tail ends, and return whether it is to be logged. */
static bool
passes_at_branch(const CvgBranch *branch)
{
	XactDescriptor *table = &xl.descriptors[xl.change_descriptor];
	CvgSlice	change = cvg_slice(xl.tail.data + xl.change_start, xl.tail.len - xl.change_start);

	if (table->decoded == NULL)
	{
		MemoryContext old = MemoryContextSwitchTo(xl.mcxt);

		table->decoded = palloc_object(CvgDescriptor);
		(void) cvg_descriptor_decode(table->bytes, table->decoded, NULL);
		MemoryContextSwitchTo(old);
	}
	return cvg_own_write_passes(branch->name, table->decoded, change);
}

void
cvg_xactlog_end(void)
{
	const CvgBranch *branch = cvg_own_branch();

	cvg_change_finish(&xl.tail, xl.change_start);
	if (likely(branch == NULL) || passes_at_branch(branch))
		count_change();
	else
		xl.tail.len = xl.change_start;
}

static void
read_spilled(File file, void *to, int len, int64 position)
{
	if (FileRead(file, to, len, position, WAIT_EVENT_BUFFILE_READ) != len)
		ereport(ERROR,
				(errcode_for_file_access(),
				 errmsg("could not read temporary file of captured changes: %m")));
}

/* Read the value of the part at *position, and move that on to the next one. */
static char *
read_part(File file, int64 *position)
{
	varattrib_4b header;
	char	   *part;

	CHECK_FOR_INTERRUPTS();
	read_spilled(file, &header, VARHDRSZ, *position);
	part = palloc(VARSIZE(&header));
	read_spilled(file, part, VARSIZE(&header), *position);
	*position += VARSIZE(&header);
	return part;
}

/* ----------------------------------------------------------------
 *		Leaving changes out
 * ----------------------------------------------------------------
 */

/* The former changes while they are copied. */
typedef struct Omitting
{
	CvgNextChangeFn next;
	void	   *arg;
	int64		omitted;		/* the number of the next change to leave out, or -1 */
	int64		number;			/* that of the change at hand */
	size_t		left;			/* its bytes that are still to come; 0 between two changes */
} Omitting;

/* Append some of the former bytes, except those of omitted changes.  No length is cut in two. */
static void
copy_changes(Omitting *o, CvgSlice bytes)
{
	for (size_t at = 0, len; at < bytes.len; at += len)
	{
		if (o->left == 0)
			o->left = cvg_change_size(cvg_slice(bytes.data + at, bytes.len - at));
		Assert(o->left > 0);
		len = Min(o->left, bytes.len - at);
		o->left -= len;
		if (o->number != o->omitted)
			cvg_put_bytes(&xl.tail, bytes.data + at, len);
		if (o->left > 0)
			break;				/* it goes on in the next part */
		if (o->number++ == o->omitted)
			o->omitted = o->next(o->arg);
		else
			count_change();
	}
}

static void
copy_parts(Omitting *o, File file, int64 nparts)
{
	int64		position = 0;
	uint32		seal = 0;

	for (int64 i = 0; i < nparts; i++)
	{
		char	   *part = read_part(file, &position);
		struct varlena *plain = PG_DETOAST_DATUM(PointerGetDatum(part));
		CvgSlice	bytes = cvg_varlena_slice(plain);

		if (cvg_unseal(&bytes, &seal, NULL) != CVG_OK)
			ereport(ERROR,
					(errcode(ERRCODE_DATA_CORRUPTED),
					 errmsg("temporary file of captured changes is damaged")));
		copy_changes(o, bytes);
		if ((char *) plain != part)
			pfree(plain);
		pfree(part);
	}
}

void
cvg_xactlog_hold_back(void)
{
	if (!xl.held_back && xl.file != 0)
		cvg_open_spill_withdraw(xl.db);
	xl.held_back = true;
}

/* The other changes are copied to a new tail and file.  An error aborts the transaction. */
void
cvg_xactlog_omit(CvgNextChangeFn next, void *arg)
{
	Omitting	o = {next, arg, next(arg)};
	CvgBuf		tail = xl.tail;
	File		file = xl.file;
	int64		nparts = xl.spilled.nparts;
	MemoryContext old;

	Assert(xl.nmarks == 0);
	if (o.omitted < 0)
		return;
	cvg_xactlog_hold_back();
	old = MemoryContextSwitchTo(xl.mcxt);
	cvg_buf_init(&xl.tail);
	xl.file = 0;
	xl.spilled = (Spilled) {0};
	xl.nchanges = 0;
	copy_parts(&o, file, nparts);
	copy_changes(&o, cvg_buf_slice(&tail));
	Assert(o.omitted < 0 && o.left == 0);
	cvg_buf_free(&tail);
	if (file != 0)
		FileClose(file);
	MemoryContextSwitchTo(old);
}

/* ----------------------------------------------------------------
 *		Commit
 * ----------------------------------------------------------------
 */

static void
insert_parts(int64 spill_key)
{
	Relation	rel;
	int64		position = 0;

	spill();
	rel = cvg_log_open(cvg_current_segment(xl.db), false, RowExclusiveLock);
	for (int64 i = 1; i <= xl.spilled.nparts; i++)
	{
		char	   *part = read_part(xl.file, &position);
		HeapTuple	tuple;

		tuple = cvg_log_tuple_of(rel, xl.db->origin, -spill_key, (int) i, 0, xl.last_stamp, 0, PointerGetDatum(part));
		cvg_meta_insert_tuple(rel, tuple);
		heap_freetuple(tuple);
		pfree(part);
	}
	table_close(rel, NoLock);
}

/* Everything that was applied here since a version: the transaction may depend on it. */
static CvgSlice
dependencies(CvgDb *db, uint64 said)
{
	CvgClockEntry entries[CVG_MAX_ORIGINS];
	CvgOriginSlot slots[CVG_MAX_ORIGINS];
	int			norigins;
	int			n = 0;

	norigins = cvg_origins_copy(db, slots);
	for (int i = 0; i < norigins; i++)
	{
		if (slots[i].id == db->origin || !cvg_is_unsaid(slots[i].seq_version, said))
			continue;
		entries[n].id = cvg_slice_cstring(pstrdup(slots[i].replica_id));
		entries[n].value = Max(slots[i].seq, slots[i].pending_seq);
		n++;
	}
	return cvg_make_clock(entries, n);
}

/*
 * Add what is new of the dependencies and the stable clock; see the head of this file.  No lock is needed, because
 * *_logged only grow.  The versions must be read before the clocks.
 */
static void
add_clocks(CvgDb *db, CvgBody *body)
{
	uint64		deps_version = cvg_progress_version(db);
	uint64		stable_version = cvg_stable_version(db);
	uint64		deps_said = cvg_ended_read(&cvg_db_commits_unlocked(db)->ended.deps_logged);
	uint64		stable_said = cvg_ended_read(&cvg_db_commits_unlocked(db)->ended.stable_logged);

	pg_memory_barrier();
	if (deps_said < deps_version)
	{
		body->deps = dependencies(db, deps_said);
		xl.deps_version = deps_version;
	}
	if (stable_said < stable_version)
	{
		body->stable = cvg_stable_news(db, stable_said);
		xl.stable_version = stable_version;
	}
}

/*
 * Return a horizon that holds once this transaction has its seq, or 0 if a recent commit has left
 * one that will do.  An older horizon promises less, so it is always safe.
 */
static CvgStamp
fresh_horizon(CvgDb *db, TimestampTz now)
{
	int64		age = now - cvg_db_commits_unlocked(db)->horizon_at;
	CvgHorizon	horizon;

	if (age >= 0 && age < Min(cvg_inflight_used() * HORIZON_US_PER_SLOT, HORIZON_MAX_US))
		return 0;
	cvg_horizon_inflight(db, CVG_OTHER_WRITERS, &horizon);
	return horizon.stamp;
}

/* Take the next seq, and leave a fresh horizon, if there is one, to later commits.  Under commit_lock. */
static void
enter_seq(CvgDb *db, TransactionId xid, CvgStamp fresh, TimestampTz now)
{
	CvgOwnCommits *commits = cvg_db_commits(db);
	CvgInflight *slot = cvg_my_inflight();

	xl.seq = ++commits->last_seq;
	slot->xid = xid;
	pg_write_barrier();
	pg_atomic_write_u64(&slot->seq, (uint64) xl.seq);
	if (fresh == 0)
		return;
	commits->horizon = Max(commits->horizon, fresh);
	commits->horizon_at = now;
}

/*
 * Take seq, commit stamp, horizon and a place in the log; see the header of
 * this file.  The body is complete but for the horizon and the seal.
 */
static void
take_seq(CvgDb *db, CvgBuf *body, bool spilled, CvgOwnPlace *place, CvgEntryHeader *header)
{
	TransactionId xid = GetTopTransactionId();
	TimestampTz now;
	CvgStamp	fresh;
	int64		lag;

	for (;;)
	{
		cvg_ownlog_open(db, place);
		now = cvg_believed_time(db);
		fresh = fresh_horizon(db, now);
		LWLockAcquire(&db->commit_lock, LW_EXCLUSIVE);
		if (!db->ready || db->origin != xl.origin)
		{
			LWLockRelease(&db->commit_lock);
			ereport(ERROR,
					(errcode(ERRCODE_T_R_SERIALIZATION_FAILURE),
					 errmsg("replica id of this node has changed since the transaction began"),
					 errhint("Retry the transaction.")));
		}

		/* own stamps up to the horizon are in this entry or an earlier one */
		header->stamp = cvg_stamp_draw_at(db, now);
		lag = header->stamp - Max(cvg_db_commits(db)->horizon, fresh);
		if (cvg_ownlog_reserve(db, place, cvg_sealed_body_size(body, lag), spilled))
			break;
		LWLockRelease(&db->commit_lock);
		table_close(place->rel, NoLock);
	}
	enter_seq(db, xid, fresh, now);
	LWLockRelease(&db->commit_lock);

	/* the identity stays as it is while a seq is in flight */
	strlcpy(xl.replica_id, db->replica_id, CVG_NAME_LEN);
	header->seq = xl.seq;
	header->origin = cvg_slice_cstring(xl.replica_id);
	cvg_body_set_lag(body, lag);
	cvg_body_seal(body, header);
}

/* An abort leaves that to the resource owner. */
static void
close_file(void)
{
	if (xl.file == 0)
		return;
	cvg_open_spill_withdraw(xl.db);
	FileClose(xl.file);
	xl.file = 0;
}

static void
log_transaction(void)
{
	CvgDb	   *db = xl.db;
	MemoryContext old = MemoryContextSwitchTo(xl.mcxt);
	CvgBody		body = {0};
	CvgBuf		bytes = cvg_new_buf();
	CvgOwnPlace place;
	uint64	   *hashes = palloc(sizeof(uint64) * xl.ndescriptors);
	int64		spill_key = 0;
	CvgEntryHeader header;

	/* the session may have changed its mind */
	cvg_reach_check(db);
	cvg_reach_check_nodes(db, xl.nchanges);
	cvg_throttle_commit(db);
	for (int i = 0; i < xl.ndescriptors; i++)
	{
		cvg_descriptor_store(xl.descriptors[i].bytes);
		hashes[i] = xl.descriptors[i].hash;
	}
	body.nchanges = xl.nchanges;
	if (xl.spilled.nparts > 0)
	{
		/* not first_stamp: that is only a lower bound, which transactions may share */
		spill_key = cvg_xactlog_stamp(db);
		body.flags |= CVG_BODY_SPILLED;
		insert_parts(spill_key);
		body.nparts = xl.spilled.nparts;
		body.parts_seal = xl.spilled.seal;
		body.total_bytes = xl.spilled.change_bytes;
	}
	else
		body.changes = cvg_buf_slice(&xl.tail);
	body.ndescriptors = xl.ndescriptors;
	add_clocks(db, &body);
	cvg_body_encode(&body, hashes, &bytes);

	/* the watermark waits from here to the commit, so everything slow is done before */
	take_seq(db, &bytes, spill_key != 0, &place, &header);
	cvg_ownlog_insert(db, &place, header.seq, header.stamp, spill_key, cvg_buf_slice(&bytes));
	MemoryContextSwitchTo(old);
}

/* After the end of the transaction: no-fail code only. */
static void
end_xactlog(bool commit)
{
	CvgDb	   *db = xl.db;
	CvgInflight *slot = cvg_my_inflight();
	bool		wake = xl.seq != 0;

	if (xl.seq != 0 && commit)
	{
		cvg_commit_ended(db, xl.seq, XactLastCommitEnd, xl.deps_version, xl.stable_version);
		if (!cvg_figures_is_watching(db))
			cvg_figures_watch(db, xl.seq, GetCurrentTransactionStopTimestamp());
	}
	pg_memory_barrier();
	pg_atomic_write_u64(&slot->seq, 0);
	if (xl.seq != 0 && commit)
		cvg_reach_committed(db, xl.origin, xl.seq, xl.nchanges);
	if (xl.file != 0)
		cvg_open_spill_withdraw(xl.db);
	pg_atomic_write_u64(&slot->first_stamp, 0);
	memset(&xl, 0, sizeof(xl));
	if (wake)
		ConditionVariableBroadcast(&db->news);
}

void
cvg_xactlog_before_commit(void)
{
	CVG_ASSERT_ARMED(cvg_xactlog_pending() || xl.file != 0);
	cvg_log_flush();
	/* DROP EXTENSION in this very transaction: nobody will ask */
	if (cvg_xactlog_pending() && cvg_extension_exists())
		log_transaction();
	close_file();
}

void
cvg_xactlog_before_prepare(void)
{
	CVG_ASSERT_ARMED(xl.db != NULL);
	if (cvg_xactlog_pending())
		ereport(ERROR,
				(errcode(ERRCODE_FEATURE_NOT_SUPPORTED),
				 errmsg("cannot PREPARE a transaction that has modified replicated tables"),
				 errhint("Use COMMIT, or do not modify replicated tables in two-phase transactions.")));
	close_file();
}

void
cvg_xactlog_at_end(CvgXactEnd end)
{
	CVG_ASSERT_ARMED(xl.db != NULL);
	if (xl.db != NULL)
		end_xactlog(end == CVG_COMMITTED);
}

static void
abort_marks(SubTransactionId subid)
{
	while (xl.nmarks > 0 && xl.marks[xl.nmarks - 1].subid >= subid)
	{
		SubxactMark *mark = &xl.marks[--xl.nmarks];

		if (mark->spilled.nparts < xl.spilled.nparts && !xl.held_back)
			cvg_open_spill_publish(xl.db, FilePathName(xl.file), mark->spilled.nparts);
		xl.spilled = mark->spilled;
		xl.tail.len = mark->tail;
		xl.nchanges = mark->nchanges;
		xl.announced = mark->announced;
	}
	cvg_reach_undone(xl.nchanges);
}

static void
commit_marks(SubTransactionId subid, SubTransactionId parent)
{
	while (xl.nmarks > 0 && xl.marks[xl.nmarks - 1].subid >= subid)
	{
		bool		below = xl.nmarks > 1 && xl.marks[xl.nmarks - 2].subid >= parent;

		/* the parent has a mark of its own, or needs none: forget this one */
		if (parent == TopSubTransactionId || below)
			xl.nmarks--;
		else
			xl.marks[xl.nmarks - 1].subid = parent;
	}
}

void
cvg_xactlog_subxact(SubXactEvent event, SubTransactionId mySubid, SubTransactionId parentSubid)
{
	if (event == SUBXACT_EVENT_ABORT_SUB)
		abort_marks(mySubid);
	else if (event == SUBXACT_EVENT_COMMIT_SUB)
		commit_marks(mySubid, parentSubid);
}

bool
cvg_xactlog_pending(void)
{
	return xl.nchanges > 0 || xl.announced;
}

bool
cvg_xactlog_has(uint64 hash)
{
	for (int i = 0; xl.nchanges > 0 && i < xl.ndescriptors; i++)
	{
		if (xl.descriptors[i].hash == hash)
			return true;
	}
	return false;
}

int64
cvg_xactlog_changes(void)
{
	return xl.nchanges;
}

List *
cvg_xactlog_inserts(void)
{
	List	   *result = NIL;

	for (int i = 0; i < xl.ndescriptors; i++)
	{
		const XactDescriptor *table = &xl.descriptors[i];
		CvgInsertedRows *rows;
		CvgDescriptor desc;

		if (table->first_insert == 0 || cvg_descriptor_decode(table->bytes, &desc, NULL) != CVG_OK ||
			cvg_slice_eq(desc.schema, cvg_slice_cstring(CVG_SCHEMA)))
			continue;
		rows = palloc_object(CvgInsertedRows);
		*rows = (CvgInsertedRows) {cvg_slice_string(desc.schema), cvg_slice_string(desc.table),
								   desc.number, table->first_insert, table->last_insert};
		result = lappend(result, rows);
	}
	return result;
}
