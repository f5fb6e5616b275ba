/*-------------------------------------------------------------------------
 *
 * fetching.c
 *	  What apply asks peers for: a whole row, and whether a table is still replicated anywhere.
 *
 * A row is as it is there now.  A column of it may have been dropped and added again since the
 * entries that are here (past/readded.h), and neither its old value may be taken for one of the new
 * column, nor its new one be passed over: the row's clock covers it.  So where that
 * is possible the peer is asked before and after, and for the row again if it was migrated in between.
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include "catalog/history.h"
#include "core/base/buf.h"
#include "core/gossip/peers.h"
#include "guc.h"
#include "past/readded.h"
#include "peer/conn.h"
#include "receive/fetching.h"
#include "table/relcache.h"
#include "table/relinfo.h"

#define ANSWER_MS	10000
#define LIFE_MS		3000

/* Those of 0.1.0 cannot. */
static bool
can_tell(CvgConn *conn)
{
	return cvg_conn_has_function(conn, "converge.holds(pg_catalog.bytea)", ANSWER_MS);
}

void
cvg_fetching_begin(CvgConn *conn)
{
	cvg_conn_prepare(conn, "converge.fetch", ANSWER_MS);
	if (can_tell(conn))
		cvg_conn_prepare(conn, "converge.holds", ANSWER_MS);
}

static CvgSlice
fetch(CvgConn *conn, const CvgFetchRequest *req)
{
	CvgBuf		buf = cvg_new_buf();

	cvg_fetch_request_encode(req, &buf);
	return cvg_conn_call(conn, "converge.fetch", cvg_buf_slice(&buf), ANSWER_MS);
}

/* Does the peer have other columns than we knew? */
static bool
see_columns(CvgConn *conn, const char *peer, CvgSlice replica, Oid relid, const CvgFetchRequest *req)
{
	CvgBuf		buf;
	CvgReader	r;
	CvgSlice	told;

	if (!can_tell(conn))
		return false;
	cvg_buf_init(&buf);
	cvg_put_u8(&buf, CVG_ASK_PAST);
	cvg_put_slice(&buf, req->schema);
	cvg_put_slice(&buf, req->table);
	r = cvg_reader(cvg_conn_call(conn, "converge.holds", cvg_buf_slice(&buf), ANSWER_MS));
	(void) cvg_get_u8(&r);
	(void) cvg_get_slice(&r, r.len);
	told = cvg_get_slice(&r, r.len);
	if (cvg_reader_finish(&r, NULL) != CVG_OK)
		ereport(ERROR,
				(errcode(ERRCODE_PROTOCOL_VIOLATION),
				 errmsg("peer \"%s\" sent an invalid list of columns", peer)));
	return cvg_readded_seen(relid, peer, replica, told);
}

CvgSlice
cvg_fetch_row(CvgConn *conn, const char *peer, const char *replica_id, const CvgFetchRequest *req)
{
	Oid			relid = cvg_history_oid(req->schema, req->table);
	CvgRel	   *rel = OidIsValid(relid) ? cvg_rel_by_oid(relid) : NULL;
	CvgSlice	replica = cvg_slice_cstring(replica_id);
	CvgSlice	answer;

	if (rel == NULL || !rel->has_former)
		return fetch(conn, req);
	(void) see_columns(conn, peer, replica, relid, req);
	do
		answer = fetch(conn, req);
	while (see_columns(conn, peer, replica, relid, req));
	return answer;
}

/* ----------------------------------------------------------------
 *		Is a table still replicated anywhere?
 * ----------------------------------------------------------------
 */

static bool
is_paused(CvgDb *db, const char *peer)
{
	const CvgPeerSlot *slot;
	bool		paused;

	LWLockAcquire(&db->lock, LW_SHARED);
	slot = cvg_peer_slot(db, peer);
	paused = slot != NULL && slot->paused;
	LWLockRelease(&db->lock);
	return paused;
}

/* One of 0.2.0 does not understand the question, and its error is no answer either. */
static CvgStamp
ask(CvgDb *db, const CvgPeerSpec *peer, CvgSlice question)
{
	ErrorData  *error;
	CvgReader	r;
	CvgStamp	answer;

	if (is_paused(db, peer->name))
		return CVG_LIFE_UNKNOWN;
	r = cvg_reader(cvg_ask_peer(peer->name, peer->conninfo, "pg_converge receiver", "converge.holds", question,
									 LIFE_MS, &error));
	(void) cvg_get_u8(&r);
	answer = cvg_get_int64(&r);
	return cvg_reader_finish(&r, NULL) == CVG_OK ? answer : CVG_LIFE_UNKNOWN;
}

/*
 * Somebody may have replicated a table by mistake, or dropped it since.  The node it comes from has to say so, and
 * no other peer that answers may have it.  Who is out of reach does not count: a node that has it, and that nobody
 * hears of, would hold up all tables of this one.
 */
CvgStamp
cvg_given_up(CvgDb *db, const char *peer, CvgSlice schema, CvgSlice table)
{
	CvgStamp	since = CVG_LIFE_UNKNOWN;
	bool		replicated = false;
	CvgPeerSpec *specs;
	int			nspecs = cvg_peers_now(&specs);
	CvgBuf		question = cvg_new_buf();

	cvg_put_u8(&question, CVG_ASK_LIFE);
	cvg_put_slice(&question, schema);
	cvg_put_slice(&question, table);
	for (int i = 0; i < nspecs; i++)
	{
		if (strcmp(specs[i].name, peer) == 0)
			since = ask(db, &specs[i], cvg_buf_slice(&question));
	}
	replicated = since == CVG_LIFE_REPLICATED;
	for (int i = 0; i < nspecs && since != CVG_LIFE_UNKNOWN && !replicated; i++)
	{
		if (strcmp(specs[i].name, peer) != 0)
			replicated = ask(db, &specs[i], cvg_buf_slice(&question)) == CVG_LIFE_REPLICATED;
	}
	cvg_peers_free(specs, nspecs);
	return replicated ? CVG_LIFE_UNKNOWN : since;
}
