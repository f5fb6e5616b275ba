/*-------------------------------------------------------------------------
 *
 * log_tail.c
 *	  Sending the tail of the change log to a node that joins, and storing it there.
 *
 * snapshot.c and missing_rows.c send the tail along with a snapshot.  join_rows.c and
 * resync_merge.c add it to the log of the new node, without applying it: the copied rows contain
 * its effects.
 *
 * An 'E' message contains entries.  A large entry continues in 'P' messages, one for each *part*.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "core/copy/bulk_copy.h"
#include "group/copy/log_tail.h"
#include "node/catalog/notes.h"
#include "node/catalog/origins.h"
#include "node/catalog/pending_erasures.h"
#include "node/catalog/resyncs.h"
#include "node/peer/conn.h"
#include "node/sql/try_catch.h"
#include "replication/apply/apply.h"
#include "replication/serve/request.h"
#include "schema/notes/note_kinds.h"
#include "storage/log/changelog.h"
#include "utils/hsearch.h"
#include "utils/memutils.h"

/* A message is sent once it has reached this size. */
#define MESSAGE_BYTES	(64 * 1024)

/* A longer tail is left out: it is held in memory, and cannot be resumed after a break. */
#define MAX_TAIL_BYTES	(8 * 1024 * 1024)

/* The entries of one origin that are still to be sent. */
typedef struct OriginRange
{
	int32		origin;
	char		replica_id[CVG_NAME_LEN];
	int64		after;			/* the last seq that was sent */
	int64		until;			/* the last seq to send */
} OriginRange;

/* The state of reading a tail. */
typedef struct TailReader
{
	CvgDb	   *db;
	Snapshot	snapshot;
	List	   *ranges;			/* OriginRange *; the first is being sent */
} TailReader;

/* The state of adding a tail to our log. */
typedef struct TailWriter
{
	CvgDb	   *db;
	const char *peer;
	const CvgJoinStart *start;
	bool		wants_parts;	/* the latest entry was added to our log */
} TailWriter;

/* The argument of read_all(): a reader, and the messages that it has produced. */
typedef struct WholeTail
{
	TailReader *reader;
	CvgMessages messages;
} WholeTail;

/* ----------------------------------------------------------------
 *		The node that sends
 * ----------------------------------------------------------------
 */

/*
 * Begin to read the entries between start->floor and start->progress.  Returns NULL if there are
 * none.
 */
static TailReader *
begin_tail(CvgDb *db, Snapshot snapshot, const CvgJoinStart *start)
{
	TailReader *reader;
	List	   *ranges = NIL;

	cvg_vclock_foreach(entry, start->progress)
	{
		int64		after = cvg_vclock_get(start->floor, entry.id);
		OriginRange *range;

		if (after >= entry.value)
			continue;
		range = palloc_object(OriginRange);
		*range = (OriginRange) {cvg_origin_id(db, entry.id),.after = after,.until = entry.value};
		cvg_id_copy(range->replica_id, entry.id);
		ranges = lappend(ranges, range);
	}
	if (ranges == NIL)
		return NULL;
	reader = palloc_object(TailReader);
	*reader = (TailReader) {db, snapshot, ranges};
	return reader;
}

/* Append an entry of the log to a message.  If the entry has parts, they are queued next. */
static void
add_entry(OriginRange *range, const CvgLogRow *row, CvgBuf *message, CvgMessages *out)
{
	CvgEntryHeader header = cvg_log_header(row, range->replica_id);
	CvgBody		body;

	if (row->prev_seq == 0)
		header.prev_seq = range->after;
	cvg_message_read_entry(&header, row->body, &body);
	cvg_message_add_entry(out, &header, row->body, &body, message);
	out->parts = (CvgParts) {header, range->origin, row->spill_key, body.nparts};
	range->after = row->seq;
}

/* Queue a message with the next entries of an origin.  Returns false if none are left. */
static bool
queue_entries(TailReader *reader, OriginRange *range, CvgMessages *out)
{
	int64		begin = range->after;
	CvgBuf		message = cvg_message_begin(CVG_MESSAGE_ENTRIES);
	CvgLogScan *scan = cvg_log_scan_begin(range->origin, begin + 1, range->until, reader->snapshot);
	CvgLogRow	row;
	bool		more = true;

	while (message.len < MESSAGE_BYTES && !cvg_message_has_parts(out) &&
		   (more = cvg_log_scan_next(scan, &row)))
		add_entry(range, &row, &message, out);
	cvg_log_scan_end(scan);

	/* a log segment that is truncated vanishes from older snapshots too */
	if (cvg_request_floor(reader->db, range->origin) > begin)
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("change log was truncated while it was being sent"),
				 errhint("The join will be retried. Increase converge.max_log_size until the node "
						 "has joined.")));
	if (range->after > begin)
		cvg_message_put(out, &message);
	return more;
}

/*
 * Queue the next message of the tail.  Returns false at the end, and raises an error if the log was
 * truncated meanwhile.
 */
static bool
queue_tail(TailReader *reader, CvgMessages *out)
{
	if (cvg_message_has_parts(out))
		cvg_message_put_part(out, reader->snapshot);
	else if (reader->ranges == NIL)
		return false;
	else if (!queue_entries(reader, linitial(reader->ranges), out))
		reader->ranges = list_delete_first(reader->ranges);
	return true;
}

/* Queue the messages of a WholeTail, until the tail ends or exceeds MAX_TAIL_BYTES. */
static void
read_all(void *arg)
{
	WholeTail  *tail = arg;

	while (tail->messages.bytes <= MAX_TAIL_BYTES && queue_tail(tail->reader, &tail->messages))
		CHECK_FOR_INTERRUPTS();
}

void
cvg_tail_queue_all(CvgDb *db, Snapshot snapshot, const CvgJoinStart *start, CvgMessages *out)
{
	WholeTail	tail = {begin_tail(db, snapshot, start), {out->mcxt}};
	CvgBuf		head;
	ErrorData  *error;

	Assert(out->n == 0);
	if (tail.reader == NULL)
		return;
	tail.messages.descriptors = CVG_HASH_CREATE("pg_converge descriptors of a log tail", uint64,
												uint64, out->mcxt);
	head = cvg_message_begin(CVG_MESSAGE_FLOOR);
	cvg_put_clock(&head, start->floor);
	cvg_message_put(&tail.messages, &head);
	error = cvg_attempt_undone(read_all, &tail);
	cvg_rethrow_if_canceled(error);
	if (error == NULL && tail.messages.bytes <= MAX_TAIL_BYTES)
		*out = tail.messages;
	else
		ereport(LOG,
				(errmsg("node \"%s\" joins without the entries that other members still lack",
						cvg_serving.node_name),
				 error != NULL ? errdetail("They could not be read: %s.", error->message) :
				 errdetail("They take more than %d MB.", MAX_TAIL_BYTES >> 20)));
}

/* ----------------------------------------------------------------
 *		The node that joins
 * ----------------------------------------------------------------
 */

/* Should an entry be added to our log?  A node that was a member before already has some. */
static bool
lacks_entry(const TailWriter *writer, const CvgEntryHeader *header)
{
	CvgStamp	stamp;

	return !cvg_slice_eq(header->origin, cvg_slice_cstring(writer->db->replica_id)) &&
		header->seq <= cvg_vclock_get(writer->start->progress, header->origin) &&
		!cvg_log_find(cvg_origin_id(writer->db, header->origin), header->seq, &stamp);
}

/* Add the entries of an 'E' message, or the part in a 'P' message, to our log if it lacks them. */
static void
write_tail(TailWriter *writer, CvgSlice message)
{
	CvgReader	r = cvg_reader(message);
	CvgEntryHeader header;
	CvgSlice	bytes;

	Assert(IsTransactionState());
	if (cvg_get_u8(&r) == CVG_MESSAGE_ENTRIES)
	{
		while (cvg_entries_next(&r, &header, &bytes))
		{
			writer->wants_parts = lacks_entry(writer, &header);
			if (writer->wants_parts)
				cvg_apply_log_only(&header, 0, bytes);
		}
	}
	else if (cvg_entry_header_decode(&r, &header) == CVG_OK)
	{
		int			part = (int) cvg_get_varint_max(&r, PG_INT32_MAX);

		if (cvg_reader_ok(&r) && part > 0 && writer->wants_parts)
			cvg_apply_log_only(&header, part, cvg_reader_rest(r));
	}
	cvg_check_message(r.status, writer->peer, "entry");
}

void
cvg_tail_write_spooled(CvgDb *db, const char *peer, CvgJoinStart *start)
{
	TailWriter writer = {db, peer, start};
	CvgSpoolCursor cursor = {peer, CVG_SPOOL_LOG};
	MemoryContext old = CurrentMemoryContext;
	MemoryContext mcxt;
	CvgSlice	message;
	CvgReader	r;

	Assert(IsTransactionState());
	start->floor = start->progress;
	if (!cvg_spool_next(&cursor, &message))
		return;
	r = cvg_reader(message);
	cvg_reader_fail_if(&r, cvg_get_u8(&r) != CVG_MESSAGE_FLOOR, CVG_E_MALFORMED);
	start->floor = cvg_get_clock(&r);
	cvg_check_message(cvg_reader_finish(&r, NULL), peer, "start of its log");
	if (!cvg_vclock_covered(start->floor, start->progress))
		cvg_check_message(CVG_E_MALFORMED, peer, "start of its log");

	/*
	 * the entries may have erased values, and a new node does not act on the notes that it copies
	 */
	if (cvg_note_kind_exists(CVG_ERASURE_NOTE) || cvg_note_kind_exists(CVG_OLD_ERASURE_NOTE))
		cvg_pending_erasure_set("", false);

	mcxt = AllocSetContextCreate(old, "pg_converge log tail", ALLOCSET_DEFAULT_SIZES);
	for (MemoryContextSwitchTo(mcxt); cvg_spool_next(&cursor, &message); MemoryContextReset(mcxt))
	{
		CHECK_FOR_INTERRUPTS();
		write_tail(&writer, message);
	}
	MemoryContextSwitchTo(old);
	MemoryContextDelete(mcxt);
}
