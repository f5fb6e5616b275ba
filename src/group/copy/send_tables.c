/*-------------------------------------------------------------------------
 *
 * send_tables.c
 *	  converge.copy_tables(): the settled rows of some tables, in the order of their pages.
 *
 * The loaders of a joining node call this function (loaders.c).  core/copy/bulk_copy.h has the
 * rules and the messages.  Only the tables of the request are locked, and nothing is kept from one
 * call to the next, so the peer can go on after any resume point, whatever has happened here
 * meanwhile.
 *
 * Each message begins with a letter: 'H' begins a table, 'R' has rows, 'M' is a resume point, and
 * 'Z' ends the answer.
 *
 * A *resume point* has the position in a table from which a copy can go on.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/table.h"
#include "access/tableam.h"
#include "access/transam.h"
#include "access/xlog.h"
#include "group/copy/send.h"
#include "node/catalog/versions.h"
#include "replication/serve/requester.h"
#include "replication/serve/serve.h"
#include "storage/bufmgr.h"
#include "storage/table/relcache.h"
#include "storage/table/user_tables.h"
#include "utils/hsearch.h"
#include "utils/memutils.h"
#include "utils/snapmgr.h"

/* A message is sent once it has reached this size. */
#define MESSAGE_BYTES	(64 * 1024)

/*
 * A resume point follows so many bytes, or so many rows that were read.  A broken link loses that
 * much.
 */
#define RESUME_BYTES	(512 * 1024)
#define RESUME_ROWS		100000

/*
 * A position in a table is a TID as one number: the offset in these low bits, the block above them.
 */
#define OFFSET_BITS		16

/* The state of one call of converge.copy_tables(). */
typedef struct Sender
{
	CvgCopyBasis basis;
	bool		compress;
	List	   *tables;			/* CvgCopyPosition *: those that have not been begun */
	List	   *locked;			/* OIDs of those that were locked before the snapshot */
	Snapshot	snapshot;		/* NULL after the end */
	CvgRowFilter filter;
	uint64		next_xid;		/* read after the snapshot was taken */
	CvgMessages ready;			/* messages that wait to be returned */
	uint64		messages;		/* how many were sent */

	/* the table that is being sent */
	MemoryContext table_mcxt;
	CvgRowScan *scan;			/* NULL: there is none */
	CvgCopyPosition position;
	BlockNumber nblocks;
	uint64		descriptor;
	int64		bytes;			/* queued since the last resume point */
	int			rows;			/* read since the last resume point */
} Sender;

/*
 * Queue a resume point with the position in the current table, and the share of its pages that was
 * read.
 */
static void
queue_resume_point(Sender *s, CvgCopyOutcome outcome)
{
	CvgBuf		buf = cvg_message_begin(CVG_MESSAGE_RESUME);
	int64		block = Min(s->position.row >> OFFSET_BITS, s->nblocks);
	int			share = outcome != CVG_COPY_GOES_ON ? CVG_COPY_WHOLE :
		(int) (block * CVG_COPY_WHOLE / Max(s->nblocks, 1));

	cvg_put_resume_point(&buf, &(CvgResumePoint) {s->position, outcome, share});
	cvg_message_put(&s->ready, &buf);
	s->bytes = s->rows = 0;
}

/*
 * Open a relation if it is a replicated heap table, whose rows can be sent by TID; else return
 * NULL.
 */
static Relation
open_table(Oid relid)
{
	Relation	rel = try_relation_open(relid, AccessShareLock);

	if (rel == NULL || (rel->rd_rel->relkind == RELKIND_RELATION &&
						rel->rd_tableam == GetHeapamTableAmRoutine() && cvg_rel(rel) != NULL))
		return rel;
	relation_close(rel, AccessShareLock);
	return NULL;
}

/*
 * Queue the descriptor and the 'H' message of a requested table, and begin to scan it at the
 * requested position, or at the start if it has been rewritten.  A table that cannot be sent gets
 * only a resume point that refuses it.
 */
static void
begin_table(Sender *s, const CvgCopyPosition *wanted)
{
	Oid			relid = (Oid) wanted->id;
	Relation	rel = list_member_oid(s->locked, relid) ? open_table(relid) : NULL;
	MemoryContext old;
	CvgBuf		buf;

	Assert(s->scan == NULL);
	s->position = *wanted;
	if (rel == NULL)
	{
		queue_resume_point(s, CVG_COPY_REFUSED);
		return;
	}
	s->position.file = (uint64) rel->rd_rel->reltablespace << 32 | rel->rd_rel->relfilenode;
	s->position.row = cvg_copy_resumes_at(wanted, s->position.file);
	s->nblocks = RelationGetNumberOfBlocks(rel);
	s->descriptor = cvg_rel(rel)->desc->hash;
	cvg_message_put_described(&s->ready, cvg_rel(rel), s->descriptor);
	buf = cvg_message_begin(CVG_MESSAGE_TABLE_HEAD);
	cvg_put_position(&buf, &s->position);
	cvg_put_u64(&buf, s->descriptor);
	cvg_message_put(&s->ready, &buf);

	MemoryContextReset(s->table_mcxt);
	old = MemoryContextSwitchTo(s->table_mcxt);
	s->scan = cvg_row_scan_begin_at(relid, s->snapshot, s->filter,
									Min(s->position.row >> OFFSET_BITS, MaxBlockNumber));
	MemoryContextSwitchTo(old);
	relation_close(rel, NoLock);
}

/*
 * Queue a message with the next settled rows of the current table, and a resume point if one is
 * due.
 */
static void
queue_rows(Sender *s)
{
	CvgBuf		buf = cvg_message_begin(CVG_MESSAGE_ROWS);
	CvgScannedRow *row;
	size_t		empty;
	bool		more = true;

	cvg_put_u64(&buf, s->descriptor);
	empty = buf.len;
	while (buf.len < MESSAGE_BYTES && s->rows < RESUME_ROWS &&
		   (more = cvg_row_scan_step(s->scan, &row)))
	{
		ItemPointer tid = &cvg_row_scan_tuple(s->scan)->t_self;
		int64		row_number = (int64) ItemPointerGetBlockNumber(tid) << OFFSET_BITS |
			ItemPointerGetOffsetNumber(tid);

		s->rows++;
		if (row_number < s->position.row)
			continue;
		s->position.row = row_number + 1;
		if (row != NULL && cvg_send_is_settled(s->scan, &s->basis, s->next_xid))
			cvg_row_scan_put_insert(s->scan, &buf);
	}
	s->bytes += buf.len;
	if (buf.len > empty)
		cvg_message_put(&s->ready, &buf);
	if (!more || s->bytes >= RESUME_BYTES || s->rows >= RESUME_ROWS)
		queue_resume_point(s, more ? CVG_COPY_GOES_ON : CVG_COPY_COMPLETE);
	if (!more)
		s->scan = NULL;
}

/* Queue the 'Z' message that ends the answer, and release the snapshot. */
static void
queue_end(Sender *s)
{
	CvgBuf		buf = cvg_message_begin(CVG_MESSAGE_END);

	cvg_put_varint(&buf, s->messages);
	cvg_message_put(&s->ready, &buf);
	UnregisterSnapshot(s->snapshot);
	s->snapshot = NULL;
}

/*
 * Decode a request, lock its tables, take a snapshot, and return the Sender.  The locks come first,
 * because a table that is rewritten is empty to older snapshots.
 */
static void *
begin_sending(CvgSlice request)
{
	Sender	   *s = palloc0_object(Sender);
	CvgReader	r = cvg_reader(request);
	List	   *relids = NIL;
	int			nest;

	(void) cvg_send_begin_call("copy_tables");
	cvg_get_version(&r, CVG_COPY_VERSION);
	s->compress = cvg_get_u8(&r) != 0;
	s->basis = cvg_get_basis(&r);
	while (cvg_reader_has_more(&r))
	{
		CvgCopyPosition *position = palloc_object(CvgCopyPosition);

		*position = cvg_get_position(&r);
		s->tables = lappend(s->tables, position);
		relids = lappend_oid(relids, (Oid) position->id);
	}
	cvg_check_request(cvg_reader_finish(&r, NULL), "request for tables");
	nest = cvg_limit_lock_waits();
	cvg_lock_together(relids, AccessShareLock);
	foreach_ptr(CvgCopyPosition, position, s->tables)
	{
		Relation	rel = open_table((Oid) position->id);

		if (rel == NULL)
			continue;
		relation_close(rel, NoLock);
		s->locked = lappend_oid(s->locked, (Oid) position->id);
	}
	AtEOXact_GUC(true, nest);
	s->snapshot = RegisterSnapshot(GetLatestSnapshot());
	s->next_xid = U64FromFullTransactionId(ReadNextFullTransactionId());
	s->filter = cvg_caller_filter();

	/* flush all that we show: a row state outside the table may be newer than its settled row */
	XLogFlush(cvg_log_message("pg_converge", "", 0));
	s->ready.mcxt = CurrentMemoryContext;
	s->ready.descriptors = CVG_HASH_CREATE("pg_converge descriptors sent", uint64, uint64,
										   CurrentMemoryContext);
	s->table_mcxt = AllocSetContextCreate(CurrentMemoryContext, "pg_converge table to send",
										  ALLOCSET_DEFAULT_SIZES);
	return s;
}

/* Queue the next messages: rows of the current table, the start of the next table, or the end. */
static void
queue_next(Sender *s)
{
	int			nest = cvg_codec_enter();

	Assert(s->snapshot != NULL);

	/* the peer commits at a resume point, which must not wait here while we read on */
	if (s->rows == 0)
		cvg_requester->flush();
	if (s->scan != NULL)
		queue_rows(s);
	else if (s->tables != NIL)
	{
		begin_table(s, linitial(s->tables));
		s->tables = list_delete_first(s->tables);
	}
	else
		queue_end(s);
	cvg_codec_leave(nest);
}

/* Return the next message of a Sender, or NULL after the last. */
static bytea *
next_message(void *arg, FunctionCallInfo fcinfo, bool *compress)
{
	Sender	   *s = arg;
	bytea	   *message;

	while ((message = cvg_message_take(&s->ready)) == NULL && s->snapshot != NULL)
		queue_next(s);
	s->messages++;
	*compress = s->compress;
	return message;
}

/* converge.copy_tables(): return the settled rows of the requested tables. */
CVG_FUNCTION(copy_tables)
{
	return cvg_send_answer(fcinfo, begin_sending, next_message);
}
