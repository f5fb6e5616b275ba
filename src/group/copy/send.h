/*-------------------------------------------------------------------------
 *
 * send.h
 *	  What the functions have in common that send this node's rows to a peer.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_COPY_SEND_H
#define CVG_COPY_SEND_H

#include "node/compat.h"

#include "core/copy/bulk_copy.h"
#include "node/shmem.h"
#include "storage/rows/rowscan.h"

/*
 * Raise an error unless the caller is a peer that may call this function now.  Returns our CvgDb.
 */
extern CvgDb *cvg_send_begin_call(const char *function);

/*
 * Begin an answer, and return its state.  The current memory context and the request last as long.
 */
typedef void *(*CvgSendBeginFn) (CvgSlice request);

/* Return the next message of an answer, or NULL after the last.  Sets whether to compress it. */
typedef bytea *(*CvgSendNextFn) (void *answer, FunctionCallInfo fcinfo, bool *compress);

/* Run one call of a function from bytea to SETOF bytea, whose messages the callbacks produce. */
extern Datum cvg_send_answer(FunctionCallInfo fcinfo, CvgSendBeginFn begin, CvgSendNextFn next);

/* Return a clock of timestamps up to which any snapshot taken after this call has every write. */
extern CvgSlice cvg_send_horizon(CvgDb *db);

/* Is the current row of a scan settled?  next_xid was read after the scan's snapshot was taken. */
extern bool cvg_send_is_settled(CvgRowScan *scan, const CvgCopyBasis *basis, uint64 next_xid);

#endif							/* CVG_COPY_SEND_H */
