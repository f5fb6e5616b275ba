/*-------------------------------------------------------------------------
 *
 * apply_entry.c
 *	  Applying other nodes' entries: the local transaction, and each entry in it.
 *
 * This file implements most of apply.h, which shows the order of the calls.  The receiver
 * (replication/receive/intake.c) calls it for entries.  Joins and resyncs (group/copy) call it for
 * the rows of a peer's snapshot.
 *
 * Atomicity.  All changes of an entry, its row in our log and the progress of its origin are in one
 * local transaction, which holds one or more entries.  An error leaves nothing behind.  After a
 * crash whole transactions are repeated, and what was applied already is recognized by the progress
 * or, for single changes, by the vector clock that each row has.
 *
 * Concurrency.  See apply_progress.c for origins, and apply_row.c for rows.  The transaction is
 * READ COMMITTED whatever the database's default is.
 *
 * An entry is *admitted* if it is the next of its origin, and all that it depends on is here.  To
 * *foresee* is to read its notes before any of its changes is applied, since they decide how its
 * commands are run.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "core/log/incarnation.h"
#include "node/backend/errors.h"
#include "node/backend/scope.h"
#include "node/backend/worker_xact.h"
#include "node/catalog/descriptors.h"
#include "node/catalog/meta.h"
#include "node/catalog/origins.h"
#include "node/catalog/pending_commands.h"
#include "node/guc.h"
#include "node/shmem/member_slots.h"
#include "node/shmem/origin_slots.h"
#include "node/shmem/refreshes.h"
#include "node/shmem/renumbering.h"
#include "node/shmem/stamps.h"
#include "port/pg_bswap.h"
#include "replication/apply/handed_moves.h"
#include "replication/apply/repeated_writes.h"
#include "replication/apply/lookahead.h"
#include "replication/apply/prefetch.h"
#include "replication/branch/gate.h"
#include "replication/schema_calls.h"
#include "storage/log/attach.h"
#include "storage/log/changelog.h"
#include "storage/log/xactlog.h"
#include "utils/snapmgr.h"
#include "utils/timestamp.h"

/* ERROR: the peer has sent something that it must not.  The arguments are those of errmsg(). */
#define protocol_error(...) \
	ereport(ERROR, (errcode(ERRCODE_PROTOCOL_VIOLATION), errmsg(__VA_ARGS__)))

/* ----------------------------------------------------------------
 *		Entries
 * ----------------------------------------------------------------
 */

/*
 * Begin a transaction for applying, and reset the state of apply.  Its writes are not captured as
 * local ones.
 */
void
cvg_apply_begin(void)
{
	CvgApply   *ap = cvg_apply_state();

	memset(&ap->counts, 0, offsetof(CvgApply, header) - offsetof(CvgApply, counts));
	ap->header.origin = cvg_slice(NULL, 0);
	cvg_apply_context(NULL, NULL);
	cvg_worker_begin();
	ap->db = cvg_db();
	ap->xact_mcxt = AllocSetContextCreate(TopTransactionContext, "pg_converge apply",
										  ALLOCSET_DEFAULT_SIZES);
	ap->row_mcxt = AllocSetContextCreate(ap->xact_mcxt, "pg_converge apply row",
										 ALLOCSET_DEFAULT_SIZES);
	ap->any_quarantined = cvg_change_quarantine_any(ap->db);
	cvg_open_stores = NULL;
	cvg_progress_begin(ap);
	cvg_bulk_begin();
	cvg_lookahead_clear();
	cvg_suspend_in_transaction(CVG_CAPTURE, true);
}

/*
 * Look up the descriptors that the current entry names, into ap->descs, and set ap->has_commands.
 * ERROR if the peer has not sent one of them, or if one of the tables must not change yet.
 */
static void
look_up_descriptors(CvgApply *ap)
{
	int			n = Max(ap->body.ndescriptors, 1);

	ap->descs = MemoryContextAlloc(ap->xact_mcxt, sizeof(CvgDescriptor *) * n);
	ap->entry_maps = MemoryContextAllocZero(ap->xact_mcxt, sizeof(CvgMap *) * n);
	ap->has_commands = false;
	for (int i = 0; i < ap->body.ndescriptors; i++)
	{
		uint64		hash = cvg_body_hash(&ap->body, i);

		ap->descs[i] = cvg_descriptor_use(hash);
		if (ap->descs[i] == NULL)
			protocol_error("peer did not send table description %016llx",
						   (unsigned long long) hash);
		ap->has_commands |= cvg_descriptor_is_commands(ap->descs[i]);
	}
	if (unlikely(cvg_may_be_refreshing(ap->db)))
	{
		List	   *pending = cvg_pending_all();

		for (int i = 0; i < ap->body.ndescriptors; i++)
		{
			if (!cvg_slice_eq(ap->descs[i]->schema, cvg_slice_cstring(CVG_SCHEMA)))
				(void) cvg_yield_to_refreshes(pending, ap->descs[i]->table);
		}
	}
}

/*
 * Raise an ERROR if the current change has a timestamp too far in the future.  Such a row would win
 * for ever, and later writers would have to exceed its timestamp.  No change should be later than
 * its entry, whose timestamp was checked when it was admitted.
 */
static void
check_stamps(CvgApply *ap)
{
	CvgStamp	stamp = cvg_rowstate_last_dot(ap->change.state).stamp;

	if (stamp > ap->latest)
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("row received from peer has a timestamp in the future"),
				 errdetail("Its timestamp is %s, which is further ahead than "
						   "converge.max_clock_skew allows.",
						   timestamptz_to_str(stamp))));
}

/* Raise an ERROR unless the branch may make the current change, which is encoded in "bytes". */
static void
pass_gate(CvgApply *ap, CvgSlice bytes)
{
	MemoryContext old = MemoryContextSwitchTo(ap->row_mcxt);

	cvg_gate_change(ap->branch, ap->descs[ap->change.descriptor], &ap->change, bytes,
					ap->entry_maps[ap->change.descriptor] == NULL);
	MemoryContextSwitchTo(old);
	MemoryContextReset(ap->row_mcxt);
}

/*
 * Decode the next change from the reader into ap->change, and apply it, unless the entry was
 * applied before (ap->known).  "bytes" is that change in encoded form.
 */
static void
apply_next_change(CvgApply *ap, CvgReader *reader, CvgSlice bytes)
{
	CvgError	err;
	CvgReadSample sample;

	if (!ap->known && cvg_prefetch_is_due())
	{
		cvg_bulk_flush(ap);		/* use the pages of the last batch while they are cached */
		ap->unread = cvg_reader_rest(*reader);
		cvg_prefetch();
	}
	if (cvg_change_decode(reader, ap->descs, ap->body.ndescriptors, &ap->change, &err) != CVG_OK)
		protocol_error("invalid change in a peer's entry: %s", cvg_status_message(err.status));
	check_stamps(ap);
	if (unlikely(ap->branch != NULL))
		pass_gate(ap, bytes);
	ap->changes_done++;
	ap->changes_ever++;
	if (ap->known)
		return;
	ap->unread = cvg_reader_rest(*reader);

	/* measure waits for the disk, which turn prefetching on */
	cvg_read_sample_begin(&sample, 1);
	if (cvg_change_may_be_quarantined(ap))
		cvg_apply_or_quarantine(ap, bytes);
	else
		cvg_apply_decoded(ap, bytes);
	cvg_read_sample_end(&sample);
}

/*
 * Apply all complete changes in these bytes, and return how many bytes they took.  The rest begins
 * a change that continues in the next part.
 */
static size_t
apply_changes(CvgApply *ap, CvgSlice bytes)
{
	CvgReader	reader = cvg_reader(bytes);

	Assert(ActiveSnapshotSet());
	while (!cvg_reader_at_end(&reader))
	{
		CvgSlice	left = cvg_reader_rest(reader);
		size_t		size = cvg_change_size(left);

		if (size == 0 || size > left.len)
			break;
		apply_next_change(ap, &reader, cvg_slice(left.data, size));
	}
	cvg_bulk_end_changes(ap);
	cvg_owner_leave(ap);
	ap->unread = cvg_slice(NULL, 0);
	return reader.pos;
}

/* Push the error context callback of apply.  The caller pops it. */
static void
begin_context(ErrorContextCallback *callback)
{
	*callback = (ErrorContextCallback) {.previous = error_context_stack,
									   .callback = cvg_apply_error_context,
									   .arg = cvg_apply_state()};
	error_context_stack = callback;
}

/*
 * Check that the current entry was complete, and advance the progress of its origin within this
 * transaction.
 */
static void
finish_entry(CvgApply *ap)
{
	if (ap->changes_done != ap->body.nchanges || ap->rest.len > 0)
		protocol_error("peer's entry has " UINT64_FORMAT " changes instead of " UINT64_FORMAT,
					   ap->changes_done, ap->body.nchanges);
	if (ap->parts_seal != ap->body.parts_seal)
		protocol_error("parts of a peer's entry belong to a different entry");
	if (unlikely(ap->handed != NULL))
		cvg_mend_handed_moves(ap);
	if (unlikely(ap->late_writes != NIL))
		cvg_repeat_late_writes(ap);
	cvg_reached_entry(&ap->origin->reached, &ap->header, &ap->body,
					  cvg_slice_cstring(ap->db->replica_id));
	ap->counts.entries++;
	ap->incomplete = false;
}

/* Check the seal of an entry, and decode it into *body.  ERROR if it is invalid. */
static void
decode_body(const CvgEntryHeader *header, CvgSlice bytes, CvgBody *body)
{
	CvgError	err;

	if (cvg_sealed_body_decode(header, bytes, body, &err) != CVG_OK)
		ereport(ERROR,
				(errcode(ERRCODE_PROTOCOL_VIOLATION),
				 errmsg("invalid entry from a peer: %s", cvg_status_message(err.status)),
				 errdetail("The error is at byte %zu.", err.offset)));
}

/*
 * Was the entry with this origin, seq and timestamp applied here?  One that was removed from our
 * log counts, since all members had acknowledged it.  "arg" is the CvgDb.
 */
static bool
has_entry(CvgSlice origin, int64 seq, CvgStamp stamp, void *arg)
{
	CvgDb	   *db = arg;
	CvgOriginSlot slot = cvg_origin_get_by_name(db, origin);
	CvgStamp	here;

	if (slot.id == 0)
		return false;
	return cvg_log_find(slot.id, seq, &here) ? here == stamp : seq <= slot.floor;
}

/*
 * Is this an entry that we wrote under a former replica id, and have since moved to a later one?
 * Then its changes are here already.  A restored or promoted node moves the entries that no peer is
 * known to have, since its log may have gaps before them (core/log/incarnation.h).
 */
static bool
is_own_moved_entry(CvgDb *db, const CvgEntryHeader *header)
{
	int32		ids[CVG_MAX_ORIGINS];
	CvgStamp	stamp;
	bool		found = false;
	int			n = cvg_origins_moved_to(db, header->origin, header->seq, ids);

	for (int i = 0; i < n && !found; i++)
		found = cvg_log_find(ids[i], header->seq, &stamp) && stamp == header->stamp;
	return found;
}

/*
 * Prepare to apply an admitted entry, and adopt any new merge strategies in its descriptors.
 * Returns CVG_ADMIT, or CVG_BUSY if it has such strategies and is not the first entry of the
 * transaction: adopting them needs all tables closed.
 */
static CvgVerdict
begin_entry(CvgApply *ap)
{
	bool		adopt;

	look_up_descriptors(ap);
	if (ap->branch != NULL)
		cvg_gate_entry(ap->db, ap->branch, &ap->body, ap->descs, ap->stable.clock);
	adopt = cvg_entry_has_new_strategies(ap);
	if (adopt && (ap->counts.entries > 0 || ap->ahead))
		return CVG_BUSY;
	cvg_progress_enter(ap);
	if (adopt)
		cvg_entry_adopt_strategies(ap);
	return CVG_ADMIT;
}

/*
 * Does the current entry belong in our log?  A branch passes on no entry of another node, so it has
 * no use for one that is empty.  Those would make its log grow with the writes of the whole chain.
 */
static bool
is_worth_logging(const CvgApply *ap)
{
	return ap->body.nchanges > 0 || !cvg_standing(ap->db)->branch ||
		cvg_is_incarnation(ap->header.origin, cvg_slice_cstring(ap->db->node_name));
}

/*
 * Add the current entry, whose encoded body is "bytes", to our log and apply its changes.  For an
 * entry with parts, only prepare for cvg_apply_part().
 */
static void
apply_admitted(CvgApply *ap, CvgSlice bytes)
{
	Assert(!ap->incomplete);
	cvg_stamp_observe(ap->db, ap->header.stamp);
	/* our clock may have been set back since the entry was admitted */
	ap->latest = Max(ap->header.stamp, cvg_latest_stamp());
	cvg_progress_join_stable(ap, ap->body.stable, ap->latest);
	if (is_worth_logging(ap))
		cvg_log_add(ap->db, ap->origin->id, ap->header.seq, ap->header.prev_seq, ap->header.stamp,
					bytes);

	/* after a node has changed its replica id, an entry can arrive again under another number */
	ap->known = is_own_moved_entry(ap->db, &ap->header) ||
		cvg_moved_is_known(&ap->body, ap->header.stamp, has_entry, ap->db);
	cvg_renumbering_note(ap->db, ap->body.moved, ap->header.origin, ap->header.seq);
	if (ap->has_commands)
		cvg_origin_note_ddl(ap->db, ap->origin->id, ap->header.seq);
	ap->changes_done = 0;
	ap->parts_done = 0;
	ap->parts_seal = 0;
	ap->rest.len = 0;
	ap->twin_entry = false;
	ap->foreseeing = ap->has_commands && !ap->known && ap->branch == NULL;
	if (ap->body.flags & CVG_BODY_SPILLED)
	{
		MemoryContext old = MemoryContextSwitchTo(ap->xact_mcxt);

		/* keep copies, since the parts arrive after our caller's bytes may be gone */
		ap->header.origin = ap->origin->replica_id;
		decode_body(&ap->header, cvg_slice_copy(bytes), &ap->body);
		cvg_buf_init(&ap->rest);
		ap->incomplete = true;
		MemoryContextSwitchTo(old);
		if (ap->body.nparts > 0)
			return;
	}
	if (ap->foreseeing)
	{
		(void) cvg_foresee_changes(ap, ap->body.changes);
		cvg_entry_foreseen(ap);
	}
	if (apply_changes(ap, ap->body.changes) != ap->body.changes.len)
		protocol_error("peer's entry ends in the middle of a change");
	finish_entry(ap);
}

/*
 * Apply an entry if it can be admitted.  CVG_ADMIT means that it was applied, or waits for its
 * parts.  With any other verdict nothing was done, and *missing may name an entry that it depends
 * on.
 */
CvgVerdict
cvg_apply_entry(const CvgEntryHeader *header, CvgSlice body, CvgClockEntry *missing)
{
	CvgApply   *ap = cvg_apply_state();
	ErrorContextCallback callback;
	CvgVerdict	verdict;

	Assert(IsTransactionState());
	if (ap->incomplete)
		protocol_error("peer did not send all parts of an entry");
	cvg_worker_next_statement();
	ap->header = *header;
	ap->entry_stamp = header->stamp;
	begin_context(&callback);
	decode_body(header, body, &ap->body);
	if (ap->counts.entries == 0 && ap->peer != NULL)
		ap->branch = cvg_gated_peer(ap->peer);
	if (ap->branch != NULL)
		cvg_gate_origin(ap->db, ap->branch, header, &ap->body);
	verdict = cvg_progress_admit(ap, missing);
	if (verdict == CVG_ADMIT)
		verdict = begin_entry(ap);
	if (verdict == CVG_ADMIT)
	{
		PushActiveSnapshot(GetTransactionSnapshot());
		apply_admitted(ap, body);
		PopActiveSnapshot();
	}
	cvg_lookahead_clear();
	error_context_stack = callback.previous;
	return verdict;
}

/*
 * Return the verdict that cvg_apply_entry() would have now, without applying the entry.  Call
 * outside a transaction.  The verdict may differ later.
 */
CvgVerdict
cvg_apply_look(CvgDb *db, const CvgEntryHeader *header, CvgSlice body, CvgClockEntry *missing)
{
	CvgApply   *ap = cvg_apply_state();
	CvgBody		decoded;
	CvgAdmission admission;

	ap->db = db;
	ap->norigins = 0;
	decode_body(header, body, &decoded);
	admission = cvg_progress_admission(ap, NULL);
	return cvg_admission_look(&admission, header, decoded.deps, missing);
}

/*
 * Check the seal of a part, and pass its changes to fn, which returns how many bytes it has used.
 * A change that continues in the next part is kept in ap->rest.
 */
static void
read_part(CvgApply *ap, CvgSlice bytes, size_t (*fn) (CvgApply *ap, CvgSlice bytes))
{
	CvgError	err;
	size_t		used;

	if (cvg_unseal(&bytes, &ap->parts_seal, &err) != CVG_OK)
		protocol_error("invalid part of a peer's entry: %s", cvg_status_message(err.status));
	if (ap->rest.len > 0)
	{
		cvg_put_bytes(&ap->rest, bytes.data, bytes.len);
		used = fn(ap, cvg_buf_slice(&ap->rest));
		memmove(ap->rest.data, ap->rest.data + used, ap->rest.len - used);
		ap->rest.len -= used;
	}
	else
	{
		used = fn(ap, bytes);
		cvg_put_bytes(&ap->rest, bytes.data + used, bytes.len - used);
	}
}

/*
 * Must the parts of the current entry go through cvg_apply_foresee_part() before they are applied?
 */
bool
cvg_apply_wants_foresight(void)
{
	return cvg_apply_state()->foreseeing;
}

/* Read the notes in one part of the current entry.  After the last part, rewind for applying. */
void
cvg_apply_foresee_part(int part, CvgSlice bytes)
{
	CvgApply   *ap = cvg_apply_state();

	read_part(ap, bytes, cvg_foresee_changes);
	if (part < ap->body.nparts)
		return;
	cvg_entry_foreseen(ap);
	ap->parts_seal = 0;
	ap->rest.len = 0;
}

/*
 * Add the next part of the current entry to our log, and apply its changes.  The last part
 * completes the entry.
 */
void
cvg_apply_part(int part, CvgSlice bytes)
{
	CvgApply   *ap = cvg_apply_state();
	ErrorContextCallback callback;

	Assert(IsTransactionState());
	begin_context(&callback);
	if (!ap->incomplete || part != ap->parts_done + 1)
		protocol_error("part %d of a peer's entry arrived out of order", part);
	PushActiveSnapshot(GetTransactionSnapshot());
	cvg_apply_log_only(&ap->header, part, bytes);
	read_part(ap, bytes, apply_changes);
	ap->parts_done = part;
	PopActiveSnapshot();
	if (part == ap->body.nparts)
		finish_entry(ap);
	error_context_stack = callback.previous;
}

/* ----------------------------------------------------------------
 *		Joining
 * ----------------------------------------------------------------
 */

/*
 * Apply rows of a peer's snapshot, which are encoded as inserts with one descriptor.  Returns the
 * number of rows that the transaction has applied so far.
 *
 * Such rows have no origin.  A row counts as known here when all the writes in its state are, not
 * just the peer's latest.
 */
int64
cvg_apply_rows(uint64 descriptor, CvgSlice inserts)
{
	CvgApply   *ap = cvg_apply_state();
	ErrorContextCallback callback;
	uint64		hash = pg_hton64(descriptor);

	Assert(IsTransactionState());
	ap->header = (CvgEntryHeader) {0};
	ap->body =
		(CvgBody) {.ndescriptors = 1,.hashes = (const uint8 *) &hash,.nchanges = PG_INT32_MAX};
	ap->latest = cvg_latest_stamp();
	ap->known = false;
	ap->joining = true;
	begin_context(&callback);
	look_up_descriptors(ap);
	PushActiveSnapshot(GetTransactionSnapshot());
	if (apply_changes(ap, inserts) != inserts.len)
		protocol_error("data from peer ends in the middle of a row");

	/*
	 * An empty message announces that the rows of the next one are in the peer's table, and not in
	 * its quarantine.  They must get into ours too, so for them we waive the constraints that are
	 * NOT VALID or run users' code.
	 */
	cvg_suspend_in_transaction(CVG_UNPROVEN_CONSTRAINTS, inserts.len == 0);
	PopActiveSnapshot();
	error_context_stack = callback.previous;
	return ap->counts.rows;
}

/* Raise an ERROR unless cvg_apply_rows() could match this descriptor with a table here. */
void
cvg_apply_check_table(uint64 descriptor)
{
	CvgApply   *ap = cvg_apply_state();

	(void) cvg_apply_rows(descriptor, cvg_slice("", 0));
	cvg_suspend_in_transaction(CVG_UNPROVEN_CONSTRAINTS, false);
	PushActiveSnapshot(GetTransactionSnapshot());
	(void) cvg_map(ap, ap->descs[0]);
	PopActiveSnapshot();
}

/* In a resync, read rows of converge.notes before any command is applied. */
void
cvg_apply_foresee_rows(uint64 descriptor, CvgSlice inserts)
{
	CvgApply   *ap = cvg_apply_state();
	uint64		hash = pg_hton64(descriptor);

	ap->body = (CvgBody) {.ndescriptors = 1,.hashes = (const uint8 *) &hash};
	look_up_descriptors(ap);
	(void) cvg_foresee_changes(ap, inserts);
}

/*
 * Declare that the rows of this transaction are those of a resync, and are merged with ours.
 * "repeated" collects the inserts of DDL transactions that both nodes have run; it may be NULL.
 */
void
cvg_apply_resyncing(CvgRepeatedInserts *repeated)
{
	CvgApply   *ap = cvg_apply_state();

	ap->resyncing = true;
	ap->repeated_inserts = repeated;

	/* with converge.mark_origins, let logical decoding attribute the rows to the peer */
	cvg_progress_mark(ap, cvg_slice_cstring(ap->peer));
}

/*
 * After cvg_apply_rows(), decide about quarantined rows and close all tables, as the commit would.
 * With "commands", first do the work that DDL commands have put off.
 */
void
cvg_apply_settle(bool commands)
{
	CvgApply   *ap = cvg_apply_state();

	if (!ap->joining)
		return;					/* nothing was applied */
	PushActiveSnapshot(GetTransactionSnapshot());
	if (commands)
		cvg_apply_finish_commands(ap);
	cvg_apply_close_tables(ap);
	PopActiveSnapshot();
	CommandCounterIncrement();
}

bool
cvg_apply_is_gated(void)
{
	return cvg_apply_state()->branch != NULL;
}

/* Return what the open transaction has applied so far. */
CvgApplyCounts
cvg_apply_counts(void)
{
	return cvg_apply_state()->counts;
}

/*
 * Store an entry, or one of its parts, in our log without applying it.  "part" is 0 for the entry
 * itself.
 */
void
cvg_apply_log_only(const CvgEntryHeader *header, int part, CvgSlice bytes)
{
	CvgApply   *ap = cvg_apply_state();

	cvg_log_insert(ap->db, cvg_origin_id(ap->db, header->origin),
				   header->seq, part, header->prev_seq, header->stamp, 0, bytes);
}

/*
 * Record that the copied rows include the entries of an origin up to "reached", and that our log of
 * that origin begins after the seq "floor".
 */
void
cvg_apply_taken_over(CvgSlice origin, const CvgReached *reached, int64 floor)
{
	cvg_progress_take_over(cvg_apply_state(), origin, reached, floor);
}

/* Merge the stable clock of the peer whose rows we copy into ours. */
void
cvg_apply_stable(CvgSlice stable)
{
	cvg_progress_join_stable(cvg_apply_state(), stable, cvg_latest_stamp());
}

/*
 * Finish all pending work, store the progress, and commit.  Returns what the transaction has
 * applied.
 */
CvgApplyCounts
cvg_apply_commit(void)
{
	CvgApply   *ap = cvg_apply_state();

	Assert(IsTransactionState());
	if (ap->incomplete)
		protocol_error("peer did not send all parts of entry " INT64_FORMAT " of origin \"%.*s\"",
					   ap->header.seq, CVG_SLICE_ARGS(ap->header.origin));
	ap->committing = true;
	PushActiveSnapshot(GetTransactionSnapshot());
	cvg_bulk_flush(ap);
	cvg_owner_leave(ap);
	cvg_apply_finish_commands(ap);
	cvg_quarantine_recheck(ap);
	cvg_maps_close(ap);
	cvg_progress_write(ap);
	PopActiveSnapshot();
	cvg_worker_commit();
	return ap->counts;
}
