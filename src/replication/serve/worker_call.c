/*-------------------------------------------------------------------------
 *
 * worker_call.c
 *	  Calling a function of the peer protocol in a background worker, on behalf of a peer.
 *
 * Peers, the other nodes, usually call these functions, such as converge.stream(), as clients.  The
 * workers that serve a peer over a connection that we have opened (sender.c) have no client, and
 * run the calls through this file.
 *
 * The statement runs in a portal, as a client's does, and not through SPI.  So rows are handed on
 * one by one, and a function that waits can release the statement's snapshot
 * (node/sql/release_snapshot.c).
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "catalog/pg_type.h"
#include "node/backend/varlena.h"
#include "node/backend/worker_xact.h"
#include "node/peer/worker_main.h"
#include "replication/serve/worker_call.h"
#include "tcop/pquery.h"
#include "tcop/tcopprot.h"
#include "utils/snapmgr.h"

/* A DestReceiver that passes each row to take(row, arg). */
typedef struct RowReceiver
{
	DestReceiver dest;
	CvgCallRowFn take;
	void	   *arg;
} RowReceiver;

void
cvg_worker_become(Oid role)
{
	MemoryContext mcxt = CurrentMemoryContext;

	cvg_worker_begin();
	cvg_worker_set("session_authorization", GetUserNameFromId(role, false));
	cvg_worker_commit();
	MemoryContextSwitchTo(mcxt);
}

/* Pass the only column of a result row to the caller's function. */
static bool
receive_row(TupleTableSlot *slot, DestReceiver *self)
{
	RowReceiver *receiver = (RowReceiver *) self;
	bool		isnull;
	Datum		value = slot_getattr(slot, 1, &isnull);

	if (isnull)
		elog(ERROR, "function of the peer protocol returned null");
	receiver->take(cvg_datum_slice(value), receiver->arg);
	return true;
}

/* Do nothing: the startup callback of a RowReceiver. */
static void
begin_rows(DestReceiver *self, int operation, TupleDesc desc)
{
}

/* Do nothing: the shutdown and destroy callback of a RowReceiver. */
static void
end_rows(DestReceiver *self)
{
}

/*
 * Plan a statement whose only parameter is "request", and return a started portal for it.  The plan
 * is allocated in the current memory context.
 */
static Portal
start_portal(const char *sql, CvgSlice request)
{
	Oid			type = BYTEAOID;
	ParamListInfo params = makeParamList(1);
	Portal		portal = CreatePortal("", true, true);
	RawStmt    *raw = linitial_node(RawStmt, pg_parse_query(sql));
	List	   *plans;

	Assert(IsTransactionState());
	params->params[0] = (ParamExternData) {cvg_varlena_copy(request), false, 0, type};
	PushActiveSnapshot(GetTransactionSnapshot());
	plans = pg_plan_queries(pg_analyze_and_rewrite_fixedparams(raw, sql, &type, 1, NULL),
							sql, 0, NULL);
	PopActiveSnapshot();
	PortalDefineQuery(portal, NULL, sql, CMDTAG_SELECT, plans, NULL);
	PortalStart(portal, params, 0, InvalidSnapshot);
	return portal;
}

void
cvg_worker_call(const char *function, CvgSlice request, CvgCallRowFn take, void *arg)
{
	RowReceiver receiver = {{receive_row, begin_rows, end_rows, end_rows, DestNone}, take, arg};
	MemoryContext mcxt = CurrentMemoryContext;
	char	   *sql;
	Portal		portal;

	cvg_worker_begin();
	sql = psprintf("SELECT %s($1)", function);
	cvg_worker_activity(sql);
	portal = start_portal(sql, request);
	(void) cvg_portal_run(portal, &receiver.dest);
	PortalDrop(portal, false);
	cvg_worker_commit();
	cvg_worker_idle();
	MemoryContextSwitchTo(mcxt);
}
