/*-------------------------------------------------------------------------
 *
 * send.c
 *	  What the functions have in common that send this node's rows to a peer.
 *
 * Those functions are in snapshot.c, send_tables.c and missing_rows.c.  Each takes a request as
 * bytea, and returns its answer as a set of messages.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/htup_details.h"
#include "funcapi.h"
#include "group/copy/send.h"
#include "node/backend/varlena.h"
#include "node/guc.h"
#include "node/peer/callers.h"
#include "node/shmem/node_clocks.h"
#include "replication/serve/serve.h"
#include "replication/serve/smart_stop.h"
#include "storage/log/attach.h"

CvgDb *
cvg_send_begin_call(const char *function)
{
	CvgDb	   *db = cvg_db();

	cvg_check_peer(function);

	/* mark this session as one that serves a peer */
	cvg_smart_stop_mark();

	/* the peer must have made its handshake, converge.hello(), in this session */
	cvg_check_greeted(function);
	cvg_check_serving(db, true);

	/* a branch serves no copies */
	if (strcmp(function, "log_bounds") != 0)
		cvg_check_has_all_rows(cvg_node_name, "copy rows from");
	return db;
}

Datum
cvg_send_answer(FunctionCallInfo fcinfo, CvgSendBeginFn begin, CvgSendNextFn next)
{
	static CvgCompressor compressor;	/* kept, since an error would leak it */
	FuncCallContext *funcctx;
	bytea	   *message;
	bool		compress;

	if (SRF_IS_FIRSTCALL())
	{
		MemoryContext old;

		funcctx = SRF_FIRSTCALL_INIT();
		old = MemoryContextSwitchTo(funcctx->multi_call_memory_ctx);
		funcctx->user_fctx = begin(cvg_datum_slice_copy(PG_GETARG_DATUM(0)));
		MemoryContextSwitchTo(old);
		compressor.begun = false;
	}
	funcctx = SRF_PERCALL_SETUP();
	message = next(funcctx->user_fctx, fcinfo, &compress);
	if (message == NULL)
		SRF_RETURN_DONE(funcctx);
	if (compress)
		message = cvg_message_compress(&compressor, message);
	SRF_RETURN_NEXT(funcctx, PointerGetDatum(message));
}

CvgSlice
cvg_send_horizon(CvgDb *db)
{
	CvgSlice	reported = cvg_horizon_clock(db, NULL);
	CvgBuf		both = cvg_new_buf();

	/* promise no more than the horizon that we report, which also holds after a crash */
	if (cvg_vclock_meet(reported, cvg_visible_clock(db), &both) != CVG_OK)
		elog(ERROR, "could not combine two horizons");
	return cvg_buf_slice(&both);
}

bool
cvg_send_is_settled(CvgRowScan *scan, const CvgCopyBasis *basis, uint64 next_xid)
{
	HeapTuple	tuple = cvg_row_scan_tuple(scan);

	return tuple != NULL &&
		cvg_copy_is_settled(basis, HeapTupleHeaderGetRawXmin(tuple->t_data), next_xid);
}
