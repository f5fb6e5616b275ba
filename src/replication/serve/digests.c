/*-------------------------------------------------------------------------
 *
 * digests.c
 *	  What peers ask about the rows of a table.
 *
 * converge.digests(): a peer compares a table with ours (core/copy/sums.h).  The sums of the
 * latest table are kept between calls.  They only lead to the rows that may differ, which are
 * looked up afresh.  If a pooler hands this session to another client meanwhile, the table is read
 * once more.
 *
 * converge.again(): the peer has lost rows that we have, so we log them again.
 *
 * converge.fetch(): the peer needs the whole of one row to apply a change.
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
#include "node/catalog/history.h"
#include "node/catalog/node.h"
#include "node/catalog/versions.h"
#include "node/shmem.h"
#include "node/shmem/node_clocks.h"
#include "replication/serve/serve.h"
#include "replication/serve/smart_stop.h"
#include "storage/log/attach.h"
#include "storage/table/lookup.h"
#include "storage/table/relcache.h"
#include "storage/table/relog.h"
#include "storage/table/rowhash.h"
#include "storage/tombstone/tombstone.h"
#include "types/types.h"
#include "utils/memutils.h"
#include "utils/rel.h"
#include "utils/snapmgr.h"

/* A message is sent once it has reached this size. */
#define MESSAGE_BYTES	(64 * 1024)

static CvgSums *sums = NULL;	/* those of the table "summed" */
static Oid	summed = InvalidOid;

typedef struct Answer
{
	ReturnSetInfo *rsinfo;
	CvgBuf		buf;
	const bool *wanted;			/* by leaf: are its rows asked for? */
} Answer;

static void
send_message(Answer *answer)
{
	Datum		value = cvg_varlena_finish(&answer->buf);
	bool		isnull = false;

	tuplestore_putvalues(answer->rsinfo->setResult, answer->rsinfo->setDesc, &value, &isnull);
	cvg_buf_free(&answer->buf);
	cvg_varlena_begin(&answer->buf);
}

/* A CvgRowHashFn. */
static void
add_row(CvgSlice key, XXH128_hash_t hash, void *arg)
{
	cvg_sums_add(arg, key, hash.low64);
}

static void
sum_rows(Relation rel)
{
	if (sums == NULL)
		sums = MemoryContextAlloc(TopMemoryContext, sizeof(CvgSums));
	summed = InvalidOid;
	memset(sums, 0, sizeof(CvgSums));
	cvg_rows_hash(rel, GetActiveSnapshot(), true, add_row, sums);
	summed = RelationGetRelid(rel);
}

/* A CvgRowHashFn.  The buffer must outlive the row's memory context. */
static void
send_row(CvgSlice key, XXH128_hash_t hash, void *arg)
{
	Answer	   *answer = arg;
	MemoryContext old;

	if (!answer->wanted[cvg_sums_leaf(key)])
		return;
	old = MemoryContextSwitchTo(answer->rsinfo->econtext->ecxt_per_query_memory);
	cvg_put_u64(&answer->buf, hash.low64);
	cvg_put_slice(&answer->buf, key);
	if (answer->buf.len >= MESSAGE_BYTES)
		send_message(answer);
	MemoryContextSwitchTo(old);
}

static void
send_rows(Answer *answer, Relation rel, const CvgSumsRequest *req)
{
	bool	   *wanted = palloc0(sizeof(bool) * CVG_SUM_LEAVES);

	for (int i = 0; i < req->n; i++)
		wanted[req->places[i]] = true;
	answer->wanted = wanted;
	cvg_rows_hash(rel, GetActiveSnapshot(), true, send_row, answer);
	send_message(answer);
}

/* The horizon is read before the rows, and the stable clock after them. */
static void
send_keys(Answer *answer, CvgRel *rel, const CvgSumsRequest *req)
{
	CvgDb	   *db = cvg_db();
	CvgSlice	descriptor = {NULL, 0};
	uint64		none = 0;
	int			nest = cvg_rel_codec_enter(rel);
	MemoryContext row_mcxt = AllocSetContextCreate(CurrentMemoryContext,
												   "pg_converge row to compare",
												   ALLOCSET_DEFAULT_SIZES);

	cvg_put_u8(&answer->buf, cvg_shelf_any_quarantined(rel->rootid, &none));
	cvg_put_slice(&answer->buf, cvg_visible_clock(db));
	send_message(answer);
	for (int i = 0; i < req->n; i++)
	{
		MemoryContext old = MemoryContextSwitchTo(row_mcxt);
		CvgFetchAnswer row = {0};
		CvgFetchAnswer beside = {0};

		CHECK_FOR_INTERRUPTS();
		cvg_row_lookup_with(rel, req->keys[i], &row, &beside);
		if (beside.found != 0)
			row.state = cvg_slice(NULL, 0);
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
	cvg_put_slice(&answer->buf, cvg_stable_clock(db));
	send_message(answer);
}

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
				cvg_put_u64(&answer->buf, sums->leaves[req->places[i] * CVG_SUM_SPREAD + k]);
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

static void
get_request(FunctionCallInfo fcinfo, const char *function, CvgSumsRequest *req)
{
	CvgError	err;

	cvg_check_peer(function);
	cvg_smart_stop_mark();
	cvg_check_serving(cvg_db(), true);
	if (cvg_sums_request_decode(PG_GETARG_CVG_SLICE(0), req, &err) != CVG_OK)
		cvg_report_bad_request("request about rows of a table", err.status, CVG_PROTOCOL_VERSION);
}

/* The answer is a varint: how many rows were logged again. */
CVG_FUNCTION(again)
{
	int			nest = cvg_limit_lock_waits();
	uint64		said = 0;
	CvgSumsRequest req;
	Relation	rel;
	CvgBuf		out;

	get_request(fcinfo, "again", &req);
	rel = table_open(cvg_replicated_table(req.schema, req.table), RowExclusiveLock);
	for (int i = 0; i < req.n && req.what == CVG_SUMS_KEYS; i++)
	{
		CHECK_FOR_INTERRUPTS();
		said += cvg_relog_row(cvg_rel(rel), req.keys[i]);
	}
	table_close(rel, NoLock);
	AtEOXact_GUC(true, nest);
	cvg_varlena_begin(&out);
	cvg_put_varint(&out, said);
	PG_RETURN_DATUM(cvg_varlena_finish(&out));
}

CVG_FUNCTION(digests)
{
	Answer		answer = {.rsinfo = (ReturnSetInfo *) fcinfo->resultinfo};
	int			nest = cvg_limit_lock_waits();
	CvgSumsRequest req;
	Relation	rel;

	get_request(fcinfo, "digests", &req);
	cvg_joining_refuse_compare(cvg_db());
	InitMaterializedSRF(fcinfo, MAT_SRF_USE_EXPECTED_DESC);
	cvg_varlena_begin(&answer.buf);
	rel = table_open(cvg_replicated_table(req.schema, req.table), AccessShareLock);
	if (req.what == CVG_SUMS_ROWS)
		send_rows(&answer, rel, &req);
	else if (req.what == CVG_SUMS_KEYS)
		send_keys(&answer, cvg_rel(rel), &req);
	else
		send_sums(&answer, rel, &req);
	table_close(rel, NoLock);
	AtEOXact_GUC(true, nest);
	return (Datum) 0;
}

/*
 * A stable tombstone counts as absent (storage/table/lookup.h), so the answer says what is stable
 * here: it may not be yet at the peer.  The row may be newer than the entry that the peer is
 * applying; it merges.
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

	cvg_smart_stop_mark();
	if (cvg_fetch_request_decode(cvg_datum_slice(PG_GETARG_DATUM(0)), &req, &err) != CVG_OK)
		ereport(ERROR,
				(errcode(ERRCODE_PROTOCOL_VIOLATION),
				 errmsg("invalid request for a row: %s", cvg_status_message(err.status))));
	root = cvg_rel_by_oid(cvg_replicated_table(req.schema, req.table));
	nest = cvg_rel_codec_enter(root);
	cvg_row_lookup(root, req.key, &answer);
	cvg_codec_leave(nest);
	AtEOXact_GUC(true, limit);
	if (answer.state.len == 0)
		answer.found = 0;		/* it was written while triggers were off, so others must not see
								 * it */

	/* read this last, so that it covers every tombstone that counted as absent */
	answer.stable = cvg_stable_clock(cvg_db());
	cvg_varlena_begin(&out);
	cvg_fetch_answer_encode(&answer, &out);
	PG_RETURN_DATUM(cvg_varlena_finish(&out));
}
