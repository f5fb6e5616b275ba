/*-------------------------------------------------------------------------
 *
 * digests.c
 *	  The functions with which peers compare, repair and fetch the rows of a table.
 *
 * converge.digests(): a peer compares a table with ours.  core/copy/sums.h has the protocol: each
 * row belongs to a *leaf* by the hash of its key, a leaf's *sum* is that of its rows' hashes, and
 * leaves form *groups*.  The peer asks for the total, then for the leaves, row hashes and rows that
 * differ.  The sums of the latest table are kept between calls.  They may be out of date, since
 * they only lead to the rows that may differ, which are looked up afresh.  If a pooler hands this
 * session to another client meanwhile, the table is read once more.
 *
 * converge.again(): the peer has lost rows that we have, so we write them to our change log again.
 *
 * converge.fetch(): the peer needs the whole of one row to apply a change.
 *
 * To a branch, the rows outside its subset are absent.
 *
 * None of them checks privileges on the table: the functions themselves are granted to peers.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/table.h"
#include "core/copy/sums.h"
#include "core/log/wire.h"
#include "funcapi.h"
#include "node/catalog/comparisons.h"
#include "node/catalog/copied_tables.h"
#include "node/catalog/history.h"
#include "node/catalog/node.h"
#include "node/catalog/versions.h"
#include "node/peer/callers.h"
#include "node/shmem.h"
#include "node/shmem/node_clocks.h"
#include "replication/branch/standby.h"
#include "replication/serve/serve.h"
#include "replication/serve/smart_stop.h"
#include "storage/log/attach.h"
#include "storage/log/changelog.h"
#include "storage/rows/lookup.h"
#include "storage/rows/relog.h"
#include "storage/rows/rowhash.h"
#include "storage/rows/shape.h"
#include "storage/table/relcache.h"
#include "storage/tombstone/tombstone.h"
#include "types/types.h"
#include "utils/memutils.h"
#include "utils/rel.h"
#include "utils/snapmgr.h"

/* A message is sent once it has reached this size. */
#define MESSAGE_BYTES	(64 * 1024)

static CvgSums *sums = NULL;	/* those of the table "summed" */
static Oid	summed = InvalidOid;

/* The result of converge.digests(), while it is being built.  Each row of it is one message. */
typedef struct Answer
{
	ReturnSetInfo *rsinfo;
	CvgBuf		buf;			/* the message that is being filled */
	const bool *wanted;			/* by leaf: are its rows asked for? */
} Answer;

/* Add the current message to the result, and begin an empty one. */
static void
send_message(Answer *answer)
{
	Datum		value = cvg_varlena_finish(&answer->buf);
	bool		isnull = false;

	tuplestore_putvalues(answer->rsinfo->setResult, answer->rsinfo->setDesc, &value, &isnull);
	cvg_buf_free(&answer->buf);
	cvg_varlena_begin(&answer->buf);
}

/* Add the hash of a row to the CvgSums in "arg". */
static void
add_row(CvgSlice key, XXH128_hash_t hash, void *arg)
{
	cvg_sums_add(arg, key, hash.low64);
}

/* Scan a table, and keep the sums of its rows for this call and later ones. */
static void
sum_rows(Relation rel)
{
	Assert(ActiveSnapshotSet());
	if (sums == NULL)
		sums = MemoryContextAlloc(TopMemoryContext, sizeof(CvgSums));

	/* an error must not leave partial sums marked as valid */
	summed = InvalidOid;
	memset(sums, 0, sizeof(CvgSums));
	cvg_rows_hash(rel, GetActiveSnapshot(), cvg_caller_filter(), true, add_row, sums);
	summed = RelationGetRelid(rel);
}

/* Append the hash and key of a row to the Answer in "arg", if the row's leaf was asked for. */
static void
send_row(CvgSlice key, XXH128_hash_t hash, void *arg)
{
	Answer	   *answer = arg;
	MemoryContext old;

	if (!answer->wanted[cvg_sums_leaf(key)])
		return;

	/* the buffer must outlive the row's memory context */
	old = MemoryContextSwitchTo(answer->rsinfo->econtext->ecxt_per_query_memory);
	cvg_put_u64(&answer->buf, hash.low64);
	cvg_put_slice(&answer->buf, key);
	if (answer->buf.len >= MESSAGE_BYTES)
		send_message(answer);
	MemoryContextSwitchTo(old);
}

/* Answer a request for the hashes and keys of all rows in some leaves. */
static void
send_rows(Answer *answer, Relation rel, const CvgSumsRequest *req)
{
	bool	   *wanted = palloc0(sizeof(bool) * CVG_SUM_LEAVES);

	Assert(req->what == CVG_SUMS_ROWS);
	for (int i = 0; i < req->n; i++)
		wanted[req->numbers[i]] = true;
	answer->wanted = wanted;
	cvg_rows_hash(rel, GetActiveSnapshot(), cvg_caller_filter(), true, send_row, answer);
	send_message(answer);
}

/* Take from the row that was just looked up by a key all that the caller may not read. */
static void
hide_unless_readable(const CvgRel *root, CvgSlice key, CvgFetchAnswer *row)
{
	CvgRowFilter filter = cvg_caller_filter();

	if (!cvg_filter_passes(filter, root->desc, key))
		*row = (CvgFetchAnswer) {0};
	else if (row->found == 2 && filter.branch != NULL)
		*row = (CvgFetchAnswer) {row->found, cvg_filter_tombstone(filter, row->state)};
	else
		row->image = cvg_filter_image(filter, root, row->image);
}

/*
 * Answer a request for the state and values of the rows with some keys.
 *
 * The first message says whether rows may be quarantined, which writes were visible before we read
 * the rows, and the table's shape (storage/rows/shape.h).  In a group
 * with terms, our progress follows.  The last message has the stable clock after we read the rows,
 * so it covers each tombstone that counted as absent.
 */
static void
send_keys(Answer *answer, CvgRel *rel, CvgSlice shape, const CvgSumsRequest *req)
{
	CvgDb	   *db = cvg_db();
	CvgSlice	progress = cvg_progress_to_compare(db);
	CvgSlice	descriptor = {NULL, 0};
	uint64		none = 0;
	int			nest = cvg_rel_codec_enter(rel);
	MemoryContext row_mcxt = AllocSetContextCreate(CurrentMemoryContext,
												   "pg_converge row to compare",
												   ALLOCSET_DEFAULT_SIZES);

	Assert(req->what == CVG_SUMS_KEYS);
	cvg_put_u8(&answer->buf,
			   cvg_caller_filter().branch != NULL || cvg_shelf_any_quarantined(rel->rootid, &none));
	cvg_put_slice(&answer->buf, cvg_visible_clock(db));
	cvg_put_slice(&answer->buf, shape);
	if (progress.len > 0)
		cvg_put_slice(&answer->buf, progress);
	send_message(answer);
	for (int i = 0; i < req->n; i++)
	{
		MemoryContext old = MemoryContextSwitchTo(row_mcxt);
		CvgFetchAnswer row = {0};
		CvgFetchAnswer beside = {0};

		CHECK_FOR_INTERRUPTS();
		cvg_row_lookup_both(rel, req->keys[i], &row, &beside);

		/*
		 * "beside" is set if a live row also has a tombstone: it was deleted, and inserted again
		 * with our triggers off.  Other nodes never got that insert, so we send the row without a
		 * state.
		 */
		if (beside.found != 0)
			row.state = cvg_slice(NULL, 0);
		hide_unless_readable(rel, req->keys[i], &row);
		MemoryContextSwitchTo(old);
		cvg_sums_put_row(&row, &descriptor, &answer->buf);
		if (answer->buf.len >= MESSAGE_BYTES || i == req->n - 1)
		{
			send_message(answer);
			descriptor = cvg_slice(NULL, 0);
			MemoryContextReset(row_mcxt);
		}
	}
	cvg_codec_leave(nest);
	cvg_log_flush_own(db);
	cvg_put_slice(&answer->buf, cvg_stable_clock(db));
	send_message(answer);
}

/*
 * Answer a request for the total of a table, or for the sums of the leaves in some groups, each of
 * which has CVG_SUM_SPREAD leaves.  A request for the total begins a comparison, so it always scans
 * the table.
 */
static void
send_sums(Answer *answer, Relation rel, const CvgSumsRequest *req)
{
	if (req->what == CVG_SUMS_TOTAL || summed != RelationGetRelid(rel))
		sum_rows(rel);
	if (req->what == CVG_SUMS_LEAVES)
	{
		for (int i = 0; i < req->n; i++)
		{
			for (int k = 0; k < CVG_SUM_SPREAD; k++)
				cvg_put_u64(&answer->buf, sums->leaves[req->numbers[i] * CVG_SUM_SPREAD + k]);
		}
	}
	else
	{
		cvg_put_u64(&answer->buf, cvg_sums_total(sums));
		cvg_put_varint(&answer->buf, (uint64) sums->rows);
		cvg_put_u64(&answer->buf, cvg_columns_hash(rel));
		for (int i = 0; i < CVG_SUM_GROUPS; i++)
			cvg_put_u8(&answer->buf, (uint8) cvg_sums_group(sums, i));
	}
	send_message(answer);
}

/*
 * Check that the caller is a peer whom we can serve, and decode the request in the first argument.
 * "function" is the name of the SQL function, for error messages.
 */
static void
decode_request(FunctionCallInfo fcinfo, const char *function, CvgSumsRequest *req)
{
	CvgError	err;

	cvg_check_peer(function);

	/* a smart shutdown is not to wait for this session */
	cvg_smart_stop_mark();
	cvg_check_serving(cvg_db(), true);
	if (cvg_sums_request_decode(PG_GETARG_CVG_SLICE(0), req, &err) != CVG_OK)
		cvg_report_bad_request("request about rows of a table", err.status, CVG_PROTOCOL_VERSION);
}

/*
 * converge.again(): write the rows with the requested keys to our change log again.  Returns the
 * number of such rows as a varint.
 */
CVG_FUNCTION(again)
{
	int			nest = cvg_limit_lock_waits();
	uint64		relogged = 0;
	CvgSumsRequest req;
	Relation	rel;
	CvgBuf		out;

	decode_request(fcinfo, "again", &req);
	rel = table_open(cvg_replicated_table(req.schema, req.table), RowExclusiveLock);
	for (int i = 0; i < req.n && req.what == CVG_SUMS_KEYS; i++)
	{
		CHECK_FOR_INTERRUPTS();
		relogged += cvg_relog_row(cvg_rel(rel), req.keys[i]);
	}
	table_close(rel, NoLock);
	AtEOXact_GUC(true, nest);
	cvg_varlena_begin(&out);
	cvg_put_varint(&out, relogged);
	PG_RETURN_DATUM(cvg_varlena_finish(&out));
}

/* converge.digests(): answer one question of a peer that compares a table with ours. */
CVG_FUNCTION(digests)
{
	Answer		answer = {.rsinfo = (ReturnSetInfo *) fcinfo->resultinfo};
	int			nest = cvg_limit_lock_waits();
	CvgSumsRequest req;
	Relation	rel;

	decode_request(fcinfo, "digests", &req);

	/* a node that is still joining may have rows that all others have deleted */
	cvg_joining_refuse_compare(cvg_db());
	InitMaterializedSRF(fcinfo, MAT_SRF_USE_EXPECTED_DESC);
	cvg_varlena_begin(&answer.buf);
	rel = table_open(cvg_replicated_table(req.schema, req.table), AccessShareLock);
	if (req.what == CVG_SUMS_ROWS)
		send_rows(&answer, rel, &req);
	else if (req.what == CVG_SUMS_KEYS)
		send_keys(&answer, cvg_rel(rel),
				  cvg_is_unconfirmed(RelationGetRelid(rel)) ? cvg_slice(NULL, 0) :
				  cvg_table_shape(rel), &req);
	else
		send_sums(&answer, rel, &req);
	table_close(rel, NoLock);
	AtEOXact_GUC(true, nest);
	return (Datum) 0;
}

/*
 * converge.fetch(): return the current state and values of one row, or its tombstone.
 *
 * A tombstone that our stable clock covers counts as absent (storage/rows/lookup.h).  The answer
 * includes that clock, because the peer's may be behind.  The row may be newer than the change that
 * the peer is applying, which is harmless, since the two are merged.
 */
CVG_FUNCTION(converge_fetch)
{
	CvgFetchRequest req;
	CvgFetchAnswer answer = {0};
	CvgError	err;
	CvgBuf		out;
	CvgRel	   *root;
	int			limit = cvg_limit_lock_waits();
	int			nest;

	cvg_check_peer("fetch");
	cvg_smart_stop_mark();
	if (cvg_fetch_request_decode(cvg_datum_slice(PG_GETARG_DATUM(0)), &req, &err) != CVG_OK)
		ereport(ERROR,
				(errcode(ERRCODE_PROTOCOL_VIOLATION),
				 errmsg("invalid request for a row: %s", cvg_status_message(err.status))));
	root = cvg_rel_by_oid(cvg_replicated_table(req.schema, req.table));
	nest = cvg_rel_codec_enter(root);
	cvg_row_lookup(root, req.key, &answer);
	hide_unless_readable(root, req.key, &answer);
	cvg_codec_leave(nest);
	AtEOXact_GUC(true, limit);
	if (answer.state.len == 0)
		answer.found = 0;		/* a row that was written with triggers disabled stays local */
	cvg_log_flush_own(cvg_db());

	/* read this last, so that it covers every tombstone that counted as absent */
	answer.stable = cvg_stable_clock(cvg_db());
	cvg_await_standby_for_rows(cvg_db());
	cvg_varlena_begin(&out);
	cvg_fetch_answer_encode(&answer, &out);
	PG_RETURN_DATUM(cvg_varlena_finish(&out));
}
