/*-------------------------------------------------------------------------
 *
 * fetching.c
 *	  The questions that apply asks peers: for a whole row, and whether a table is still replicated
 *	  anywhere.
 *
 * This runs in the receiver (receiver.c).  A change may contain only some columns of a row.  If the
 * version that it builds on is missing here, apply fetches the whole row, over a second connection.
 *
 * The peer returns its current row, which may be newer than the entries (transactions) that we have
 * applied.
 *
 * Rows are fetched in *batches*: along with the row that is needed, we ask for
 * those of the coming changes (core/stream/fetch_ahead.h).  The requests are calls in a pipeline.
 * A batch is kept until the next one, also across a retry of the transaction.  It has rows only of
 * tables for which a row was really needed a moment ago.  A request for a table that the peer has
 * dropped would fail, although apply never needed it.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "common/hashfn.h"
#include "core/base/buf.h"
#include "core/members/peers.h"
#include "core/schema/tables.h"
#include "core/stream/fetch_ahead.h"
#include "node/catalog/history.h"
#include "node/guc.h"
#include "node/peer/conn.h"
#include "node/shmem/member_slots.h"
#include "node/shmem/peer_slots.h"
#include "replication/apply/apply.h"
#include "replication/apply/lookahead.h"
#include "replication/receive/fetching.h"
#include "storage/table/relcache.h"
#include "storage/table/relinfo.h"

/* The timeout for the question whether a table is replicated. */
#define LIFE_MS		3000

/* How many changes are searched for rows to fetch ahead. */
#define MAX_CHANGES_AHEAD	(16 * CVG_FETCH_AHEAD_MAX)

/* One request of a batch, and its answer. */
typedef struct FetchedRow
{
	CvgSlice	request;
	CvgSlice	answer;			/* empty if there was no room for it */
	bool		used;			/* apply has asked for this row */
} FetchedRow;

/* The rows of the latest round trip. */
typedef struct Batch
{
	MemoryContext mcxt;			/* reset for each batch */
	CvgSlice	received;		/* vector clock of the entries that may use the batch */
	int			nrows;			/* the first row is the one that was needed */
	FetchedRow	rows[1 + CVG_FETCH_AHEAD_MAX];
	CvgFetchRound round;		/* measurements, for the size of the next batch */
	uint64		fetched_at;		/* cvg_lookahead_change_number() at the fetch; 0: there was no batch
								 * yet */
	List	   *tables;			/* table_hash() of the tables whose rows were needed lately */
} Batch;

static Batch batch;

void
cvg_fetching_begin(CvgConn *conn)
{
	cvg_conn_prepare(conn, "converge.fetch", CVG_ANSWER_MS);
}

/* Return the argument for converge.fetch(), palloc'ed. */
static CvgSlice
encode_request(const CvgFetchRequest *req)
{
	CvgBuf		buf = cvg_new_buf();

	cvg_fetch_request_encode(req, &buf);
	return cvg_buf_slice(&buf);
}

/* Fetch one row in a round trip of its own, and return the encoded answer. */
static CvgSlice
fetch_single(CvgConn *conn, const CvgFetchRequest *req)
{
	return cvg_conn_call(conn, "converge.fetch", encode_request(req), CVG_ANSWER_MS);
}

/* Return a hash of the schema and table that a request names. */
static int
table_hash(const CvgFetchRequest *req)
{
	return (int) hash_combine(hash_bytes(req->schema.data, (int) req->schema.len),
							  hash_bytes(req->table.data, (int) req->table.len));
}

/* Return the row of the batch that has this encoded request, or NULL. */
static FetchedRow *
find_in_batch(CvgSlice request)
{
	for (int i = 0; i < batch.nrows; i++)
	{
		if (cvg_slice_eq(batch.rows[i].request, request))
			return &batch.rows[i];
	}
	return NULL;
}

/* Add requests for the rows of coming updates and deletes to the batch, up to its limit. */
static void
add_coming_rows(void)
{
	CvgLookahead *ahead = cvg_lookahead_begin();
	const CvgDescriptor *desc = NULL;
	CvgFetchRequest req = {0};
	bool		wanted = false;

	Assert(CurrentMemoryContext == batch.mcxt);
	for (int i = 0; i < MAX_CHANGES_AHEAD && batch.nrows <= batch.round.limit; i++)
	{
		CvgSlice	request;

		/* a branch is asked only about changes that have passed the gate */
		if (cvg_apply_is_gated() || !cvg_lookahead_next(ahead))
			break;
		if (ahead->change.op == CVG_OP_INSERT)
			continue;

		/*
		 * "desc" is the table's definition on the writing node; its number tells apart tables of
		 * one name
		 */
		if (ahead->desc != desc)
		{
			desc = ahead->desc;
			req.schema = desc->schema;
			req.table = cvg_numbered_name(desc->table, desc->number);
			wanted = list_member_int(batch.tables, table_hash(&req));
		}
		if (!wanted)
			continue;
		req.key = ahead->change.key;

		/* a row without a key is identified by the replica id and timestamp of its insert */
		if (desc->flags & CVG_DESC_KEYLESS)
		{
			CvgBuf		birth = cvg_new_buf();

			cvg_rowstate_birth_bytes(ahead->change.state, &birth);
			req.key = cvg_buf_slice(&birth);
		}
		request = encode_request(&req);
		batch.received = cvg_fetch_ahead_received(batch.received, ahead->header);
		if (find_in_batch(request) == NULL)
			batch.rows[batch.nrows++] = (FetchedRow) {request};
	}
}

/*
 * Send all requests of the batch, read the answers, and record how long that took.  Answers beyond
 * CVG_FETCH_AHEAD_BYTES are discarded, except the first.
 */
static void
exchange_batch(CvgConn *conn, const char *peer)
{
	CvgFetchRound *round = &batch.round;
	int64		start = cvg_boot_clock();
	int64		first_call = 0;
	int64		bytes = 0;
	int64		call;
	CvgSlice	answer;

	Assert(CurrentMemoryContext == batch.mcxt && batch.nrows > 0);
	for (int i = 0; i < batch.nrows; i++)
		first_call = cvg_conn_queue(conn, "converge.fetch", batch.rows[i].request, CVG_ANSWER_MS) -
			i;
	for (int i = 0; i < batch.nrows; i++)
	{
		if (!cvg_conn_next(conn, CVG_ANSWER_MS, &answer, &call) || call != first_call + i)
			cvg_report_bad_answer(peer, NULL);
		bytes += answer.len;
		if (i == 0)
			round->first_us = cvg_boot_clock() - start;
		if (i == 0 || bytes <= CVG_FETCH_AHEAD_BYTES)
			batch.rows[i].answer = answer;
		else
			pfree(unconstify(uint8 *, answer.data));
	}
	if (cvg_conn_next(conn, CVG_ANSWER_MS, &answer, &call))
		cvg_report_bad_answer(peer, NULL);
	round->extra = batch.nrows - 1;
	round->extra_us = cvg_boot_clock() - start - round->first_us;
	round->row_bytes = bytes / batch.nrows;
	elog(DEBUG1, "fetched %d rows from peer \"%s\" in one round trip", batch.nrows, peer);
}

/* Replace the batch with a newly fetched one, whose first row answers "req". */
static void
fetch_batch(CvgConn *conn, const char *peer, const CvgFetchRequest *req)
{
	uint64		now = cvg_lookahead_change_number();
	int			limit = 0;
	MemoryContext old;

	/* a retry counts its changes again, so the gap is never negative */
	if (batch.fetched_at > 0)
		limit = cvg_fetch_ahead_limit(&batch.round, now - batch.fetched_at);
	if (batch.mcxt == NULL)
		batch.mcxt = AllocSetContextCreate(TopMemoryContext, "pg_converge fetched rows",
										   ALLOCSET_DEFAULT_SIZES);
	old = MemoryContextSwitchTo(TopMemoryContext);
	if (limit == 0)
	{
		list_free(batch.tables);
		batch.tables = NIL;
	}
	batch.tables = list_append_unique_int(batch.tables, table_hash(req));

	MemoryContextReset(batch.mcxt);
	MemoryContextSwitchTo(batch.mcxt);
	batch.fetched_at = now;
	batch.round = (CvgFetchRound) {.limit = limit};
	batch.received = cvg_fetch_ahead_received(cvg_slice(NULL, 0), cvg_lookahead_current());
	batch.rows[0] = (FetchedRow) {.request = encode_request(req),.used = true};
	batch.nrows = 1;
	add_coming_rows();
	exchange_batch(conn, peer);
	MemoryContextSwitchTo(old);
}

/*
 * Return the answer to a request, palloc'ed.  It comes from the current batch if that has the row
 * and is recent enough for the entry being applied, and otherwise from a new batch.
 */
static CvgSlice
fetch_in_batch(CvgConn *conn, const char *peer, const CvgFetchRequest *req)
{
	FetchedRow *row = find_in_batch(encode_request(req));

	if (row == NULL || row->answer.len == 0 ||
		!cvg_fetch_ahead_serves(batch.received, cvg_lookahead_current()))
	{
		fetch_batch(conn, peer, req);
		row = &batch.rows[0];
	}
	batch.round.used += !row->used;
	row->used = true;
	return cvg_slice_copy(row->answer);
}

CvgSlice
cvg_fetch_row(CvgConn *conn, const char *peer, const CvgFetchRequest *req)
{
	Oid			relid = cvg_history_oid(req->schema, req->table);
	CvgRel	   *rel = OidIsValid(relid) ? cvg_rel_by_oid(relid) : NULL;

	/* batches need an entry to look ahead from, and a pipeline, which a pooler does not allow */
	if (rel != NULL && cvg_lookahead_current() != NULL && cvg_conn_can_queue(conn))
		return fetch_in_batch(conn, peer, req);
	return fetch_single(conn, req);
}

/* ----------------------------------------------------------------
 *		Is a table still replicated anywhere?
 * ----------------------------------------------------------------
 */

/* Is replication from this peer paused? */
static bool
is_paused(CvgDb *db, const char *peer)
{
	return cvg_peer_get(db, peer).paused;
}

/*
 * Ask a peer, over a temporary connection, whether it replicates a table.  Returns the time at
 * which it stopped, or CVG_LIFE_REPLICATED.  Returns CVG_LIFE_UNKNOWN if the peer does not know, is
 * paused or is unreachable, or fails.
 */
static CvgStamp
ask_table_status(CvgDb *db, const CvgPeerSpec *peer, CvgSlice question)
{
	ErrorData  *error;
	CvgReader	r;
	CvgStamp	answer;

	if (is_paused(db, peer->name))
		return CVG_LIFE_UNKNOWN;
	r = cvg_reader(cvg_ask_peer(peer->name, peer->conninfo, "pg_converge receiver",
								"converge.holds", question, LIFE_MS, &error));
	(void) cvg_get_u8(&r);
	answer = cvg_get_int64(&r);
	return cvg_reader_finish(&r, NULL) == CVG_OK ? answer : CVG_LIFE_UNKNOWN;
}

CvgStamp
cvg_unreplicated_since(CvgDb *db, const char *peer, CvgSlice schema, CvgSlice table)
{
	CvgStamp	since = CVG_LIFE_UNKNOWN;
	bool		replicated = false;
	CvgPeerSpec *specs;
	int			nspecs = cvg_peers_now(&specs);
	CvgBuf		question = cvg_new_buf();

	/* the question: is the table replicated, and if not, since when?  CVG_LIFE_UNKNOWN is 0. */
	cvg_put_u8(&question, CVG_ASK_LIFE);
	cvg_put_slice(&question, schema);
	cvg_put_slice(&question, table);
	for (int i = 0; i < nspecs; i++)
	{
		if (strcmp(specs[i].name, peer) == 0)
			since = ask_table_status(db, &specs[i], cvg_buf_slice(&question));
	}
	replicated = since == CVG_LIFE_REPLICATED;
	for (int i = 0; i < nspecs && since != CVG_LIFE_UNKNOWN && !replicated; i++)
	{
		if (strcmp(specs[i].name, peer) != 0 && strcmp(specs[i].name, cvg_node_name) != 0)
			replicated = ask_table_status(db, &specs[i], cvg_buf_slice(&question)) ==
				CVG_LIFE_REPLICATED;
	}
	cvg_peers_free(specs, nspecs);
	return replicated ? CVG_LIFE_UNKNOWN : since;
}
