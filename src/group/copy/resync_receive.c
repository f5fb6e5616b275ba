/*-------------------------------------------------------------------------
 *
 * resync_receive.c
 *	  The first half of a resync: storing the peer's rows in the spool.
 *
 * The receiver calls cvg_resync_receive() for a resync (resync.c), and for the last rows of a join
 * (join_copy.c).  missing_rows.c is the other side.  No replicated table is locked meanwhile.  The
 * request has a clock, "known", of the writes that need not be sent.  At each *checkpoint* of the
 * answer, the spool is committed with the clock for the next request, so a transfer that is
 * interrupted goes on from there, with a later snapshot.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "core/base/compress.h"
#include "core/copy/bulk_copy.h"
#include "core/copy/census.h"
#include "group/copy/join.h"
#include "group/copy/resync.h"
#include "group/copy/resync_census.h"
#include "group/copy/resync_whole.h"
#include "node/backend/errors.h"
#include "node/catalog/descriptors.h"
#include "node/catalog/meta.h"
#include "node/catalog/node.h"
#include "node/catalog/origins.h"
#include "node/guc.h"
#include "node/shmem/node_clocks.h"
#include "node/shmem/peer_slots.h"
#include "node/sql/sql.h"
#include "replication/apply/apply.h"
#include "storage/log/identity.h"
#include "utils/memutils.h"

/* The peer sends nothing while it sorts the rows.  A dead link is noticed by its keepalives. */
#define SCAN_MS		(15 * 60 * 1000)

/* The state of one request for rows and of its answer. */
typedef struct Transfer
{
	CvgResync  *rs;
	CvgResyncRow *row;
	CvgSlice	known;			/* as in the request */
	bool		census;			/* the request includes a census */
	CvgCensusBase base;			/* what we had before the request */
	CvgWholeTables whole;			/* as in the request */
	bool		had_tail;		/* an earlier answer to a join has got as far as the log's tail */
	bool		in_tail;		/* this answer has reached the tail */
	CvgJoinStart start;
	int64		rows_before;	/* rows that earlier transfers have received */
	uint64		messages;
	bool		ended;
} Transfer;

/* Return the writes and entries that this node has now, for deciding about a census. */
static CvgCensusBase
read_base(CvgDb *db)
{
	CvgBuf		known = cvg_new_buf();

	if (cvg_vclock_join(cvg_visible_clock(db), cvg_stable_clock(db), &known) != CVG_OK)
		cvg_report_stable_too_large();
	return (CvgCensusBase) {cvg_buf_slice(&known), cvg_progress_clock(db)};
}

/*
 * May a peer with this progress and stable clock have removed tombstones that we lack?  Needs SPI.
 */
static bool
needs_census(Transfer *t, CvgSlice progress, CvgSlice stable)
{
	CvgDb	   *db = t->rs->db;
	CvgCensusBase now = read_base(db);

	Assert(IsTransactionState());

	/* a join has a rule of its own, cvg_copy_is_outdated(), and a branch replaces all rows */
	return t->rs->sent_ahead.len == 0 && !cvg_resync_replaces(t->row->reason) &&
		cvg_census_needed(&now, db->origin > 1 ? cvg_node_since() : 0, progress, stable);
}

/*
 * Delete the census of an earlier request from the spool.  If this request has a census, store what
 * we had when we counted.
 */
static void
replace_census(Transfer *t)
{
	CvgBuf		base = cvg_new_buf();

	cvg_spool_delete(t->rs->peer, CVG_SPOOL_CENSUS);
	cvg_spool_delete(t->rs->peer, CVG_SPOOL_CENSUS_BASE);
	if (!t->census)
		return;
	cvg_put_clock(&base, t->base.known);
	cvg_put_clock(&base, t->base.progress);
	cvg_spool_add(t->row, CVG_SPOOL_CENSUS_BASE, 0, cvg_buf_slice(&base));
}

/* Commit what has been spooled, and begin the next transaction. */
static void
commit_spool(Transfer *t)
{
	cvg_resync_write(t->row);
	cvg_sql_end();
	cvg_sql_begin();
}

/*
 * Handle the 'S' message that describes the peer's snapshot.  Raises an error if the snapshot shows
 * that this node has lost writes of its own, or needs a census that was not requested.
 */
static void
take_start(Transfer *t, CvgSlice message)
{
	CvgResync  *rs = t->rs;
	MemoryContext old = MemoryContextSwitchTo(rs->mcxt);
	int64		lost_seq;

	t->row->start = cvg_slice_copy(message);
	MemoryContextSwitchTo(old);
	cvg_check_message(cvg_join_start_decode(t->row->start, &t->start, NULL), rs->peer,
					  "start of its rows");

	/* does the peer have entries of ours that we have lost, as after a restore? */
	if (cvg_note_claim(rs->db, t->start.progress, &lost_seq))
		ereport(ERROR,
				(errcode(ERRCODE_T_R_SERIALIZATION_FAILURE),
				 errmsg("resync with peer \"%s\" is waiting for this node to switch to a new "
						"replica id",
						rs->peer)));
	if (!t->census && needs_census(t, t->start.progress, t->start.stable))
		ereport(ERROR,
				(errcode(ERRCODE_T_R_SERIALIZATION_FAILURE),
				 errmsg("peer \"%s\" has removed tombstones of deletes that this node has not "
						"applied",
						rs->peer),
				 errdetail("This node was restored from a backup older than "
						   "converge.tombstone_retention.")));
	replace_census(t);
	cvg_spool_delete(rs->peer, CVG_SPOOL_PROMISES);
	if (t->had_tail)
		cvg_spool_delete(rs->peer, CVG_SPOOL_LOG);
	cvg_spool_add(t->row, CVG_SPOOL_ROWS, 0, message);
}

/* Store the descriptor in a 'D' message, and spool it unless it belongs to the tail of the log. */
static void
take_descriptor(Transfer *t, CvgSlice message)
{
	CvgSlice	bytes = cvg_slice(message.data + 1, message.len - 1);
	uint32		seal = 0;

	cvg_check_message(cvg_unseal(&bytes, &seal, NULL), t->rs->peer, "table description");
	cvg_descriptor_store(bytes);
	if (!t->in_tail)
		cvg_spool_add(t->row, CVG_SPOOL_TABLES, 0, message);
}

/* Spool a message of the log's tail.  The first is committed, for ask_for_rest() after a break. */
static void
take_tail(Transfer *t, CvgSlice message)
{
	bool		is_first = message.data[0] == CVG_MESSAGE_FLOOR;

	if (t->rs->sent_ahead.len == 0 || is_first == t->in_tail)
		cvg_check_message(CVG_E_MALFORMED, t->rs->peer, "message");
	t->in_tail = true;
	cvg_spool_add(t->row, CVG_SPOOL_LOG, 0, message);
	if (is_first)
		commit_spool(t);
}

/*
 * Spool the rows of a message.  Each command becomes a message of its own, in the pass
 * of the commands, which is ordered by timestamp.
 */
static void
take_rows(Transfer *t, CvgSlice message)
{
	CvgReader	r = cvg_reader(message);
	CvgSlice	head = cvg_get_bytes(&r, 1 + sizeof(uint64));
	CvgReader	hash = cvg_reader(head);
	CvgBuf		kept = cvg_new_buf();
	const CvgDescriptor *desc;
	CvgSpooledRow row;
	bool		commands;

	(void) cvg_get_u8(&hash);
	desc = cvg_descriptor_lookup(cvg_get_u64(&hash));
	cvg_check_message(desc != NULL ? r.status : CVG_E_MALFORMED, t->rs->peer, "row");
	commands = desc != NULL && cvg_descriptor_is_commands(desc);
	cvg_put_bytes(&kept, head.data, head.len);
	while (cvg_resync_next_row(&r, &row))
	{
		t->row->rows_received++;
		cvg_put_bytes(&kept, row.bytes.data, row.bytes.len);
		if (!commands)
			continue;
		cvg_spool_add(t->row, CVG_SPOOL_COMMANDS, cvg_rowstate_born_at(row.state),
					  cvg_buf_slice(&kept));
		kept.len = head.len;
	}
	cvg_check_message(r.status, t->rs->peer, "row");
	if (kept.len > head.len)
		cvg_spool_add(t->row, CVG_SPOOL_ROWS, 0, cvg_buf_slice(&kept));
	t->row->rows_total = Max(t->row->rows_total, t->row->rows_received);
}

/* Commit the spool, with a clock for the next request that covers all rows up to this position. */
static void
take_checkpoint(Transfer *t, CvgStamp position)
{
	CvgResync  *rs = t->rs;
	CvgBuf		known = cvg_new_buf();

	cvg_check_message(cvg_resync_resume(t->known, t->start.horizon, position, &known), rs->peer,
					  "checkpoint");
	cvg_whole_checkpoint(&t->whole, t->row, t->start.horizon, position);
	t->row->known = cvg_buf_slice(&known);
	commit_spool(t);

	/* the new clock was in the memory of this message */
	t->row->known = t->known;

	/* if the link breaks now, it has not failed in vain, and is tried again soon */
	cvg_peer_note_data(rs->db, rs->slot);
}

/* Handle one message of the answer. */
static void
take_message(Transfer *t, CvgSlice message)
{
	const char *peer = t->rs->peer;
	CvgReader	r = cvg_reader(message);
	uint8		letter = cvg_get_u8(&r);

	if ((letter == CVG_MESSAGE_START) != (t->messages == 0))
		cvg_check_message(CVG_E_MALFORMED, peer, "message");
	t->row->bytes_received += message.len;
	switch (letter)
	{
		case CVG_MESSAGE_START:
			take_start(t, message);
			break;
		case CVG_MESSAGE_DESCRIPTOR:
			take_descriptor(t, message);
			break;
		case CVG_MESSAGE_UNAPPLIED:
			cvg_spool_add(t->row, CVG_SPOOL_TABLES, 0, message);
			break;
		case CVG_MESSAGE_PROMISE:
			cvg_spool_add(t->row, CVG_SPOOL_PROMISES, 0, message);
			break;
		case CVG_MESSAGE_KEYS:
			cvg_check_message(t->census ? CVG_OK : CVG_E_MALFORMED, peer, "message");
			cvg_spool_add(t->row, CVG_SPOOL_CENSUS, 0, message);
			break;
		case CVG_MESSAGE_WORKING:
			t->row->rows_total = t->rows_before + (int64) cvg_get_varint_max(&r, PG_INT64_MAX / 4);
			commit_spool(t);
			break;
		case CVG_MESSAGE_ROWS:
		case CVG_MESSAGE_LIVE_ROWS:
			take_rows(t, message);
			break;
		case CVG_MESSAGE_CHECKPOINT:
			take_checkpoint(t, (CvgStamp) cvg_get_u64(&r));
			break;
		case CVG_MESSAGE_END:
			cvg_check_end(peer, message, t->messages);
			t->ended = true;
			break;
		case CVG_MESSAGE_FLOOR:
		case CVG_MESSAGE_ENTRIES:
		case CVG_MESSAGE_PART:
			take_tail(t, message);
			break;
		default:
			cvg_check_message(CVG_E_MALFORMED, peer, "message");
	}
	cvg_check_message(r.status, peer, "message");
	t->messages++;
}

/*
 * Send a request for missing rows as a call of converge.copy_rest(), which completes a join.  If
 * the link has once broken in the tail of the log, it might do so each time, so we then do without
 * the tail.
 */
static void
ask_for_rest(Transfer *t, CvgSlice request)
{
	CvgResync  *rs = t->rs;
	CvgBuf		buf = cvg_new_buf();
	CvgSlice	head;

	Assert(rs->sent_ahead.len > 0);
	t->had_tail = t->row->start.len > 0 &&
		cvg_spool_next(&(CvgSpoolCursor) {rs->peer, CVG_SPOOL_LOG}, &head);
	cvg_put_u8(&buf, CVG_COPY_VERSION);
	cvg_put_slice(&buf, request);
	cvg_put_bytes(&buf, rs->sent_ahead.data, rs->sent_ahead.len);
	if (!t->had_tail)
		cvg_put_varint(&buf, CVG_COPY_LOG_ID);
	cvg_conn_prepare(rs->conn, "converge.copy_rest", SCAN_MS);
	cvg_conn_send(rs->conn, "converge.copy_rest", cvg_buf_slice(&buf), SCAN_MS);
}

/* Send the request for the rows that we lack. */
static void
send_request(Transfer *t)
{
	CvgResync  *rs = t->rs;
	CvgResyncRequest req = {t->known,.compress = cvg_compression};
	CvgBuf		buf = cvg_new_buf();

	Assert(IsTransactionState());
	if (t->census)
		req.census = cvg_census_request(rs->db);
	req.only_whole = t->row->reason == CVG_RESYNC_TERMS;

	cvg_whole_put_request(&t->whole, &req);
	cvg_resync_request_encode(&req, &buf);
	if (rs->sent_ahead.len > 0)
		ask_for_rest(t, cvg_buf_slice(&buf));
	else
		cvg_conn_send(rs->conn, "converge.missing_rows", cvg_buf_slice(&buf), SCAN_MS);
}

void
cvg_resync_receive(CvgResync *rs, const CvgLogBounds *bounds)
{
	Transfer	t = {rs, &rs->row, rs->row.known,.rows_before = rs->row.rows_received};
	MemoryContext mcxt = AllocSetContextCreate(rs->mcxt, "pg_converge resync message",
											   ALLOCSET_DEFAULT_SIZES);
	CvgDecompressor decompressor = {0};
	CvgSlice	message;

	Assert(!IsTransactionOrTransactionBlock());
	MemoryContextSwitchTo(rs->mcxt);
	t.base = read_base(rs->db);
	cvg_sql_begin();
	MemoryContextSwitchTo(rs->mcxt);
	t.whole = cvg_whole_read(rs->peer);
	t.census = needs_census(&t, bounds->progress, bounds->stable);
	commit_spool(&t);
	send_request(&t);
	commit_spool(&t);
	while (!t.ended)
	{
		MemoryContextSwitchTo(mcxt);
		MemoryContextReset(mcxt);
		if (!cvg_conn_recv(rs->conn, SCAN_MS, &message))
			cvg_check_message(CVG_E_TRUNCATED, rs->peer, "end of its rows");
		if (cvg_is_frame(message))
			cvg_check_message(cvg_decompress(&decompressor, message, &message), rs->peer,
							  "compressed message");
		take_message(&t, message);
	}
	cvg_decompressor_free(&decompressor);

	/* a join goes on to use the connection, so its call has to end */
	if (rs->sent_ahead.len > 0 && cvg_conn_recv(rs->conn, SCAN_MS, &message))
		cvg_check_message(CVG_E_MALFORMED, rs->peer, "end of its rows");
	rs->row.stage = CVG_RESYNC_MERGING;
	take_checkpoint(&t, PG_INT64_MAX);
	cvg_sql_end();
	MemoryContextSwitchTo(rs->mcxt);
}
