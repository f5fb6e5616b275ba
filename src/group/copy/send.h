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
#include "storage/table/rowscan.h"

/* ERROR unless a peer may call the function now.  Returns the database. */
extern CvgDb *cvg_send_begin_call(const char *function);

/* Returns the state of an answer.  It and the request are in a context that lasts as long. */
typedef void *(*CvgSendBeginFn) (CvgSlice request);

/* Returns the next message, or NULL after the last. */
typedef bytea *(*CvgSendNextFn) (void *answer, FunctionCallInfo fcinfo, bool *compress);

/* The body of a function from bytea to SETOF bytea. */
extern Datum cvg_send_answer(FunctionCallInfo fcinfo, CvgSendBeginFn begin, CvgSendNextFn next);

/* A snapshot that is taken after this call has every write up to the returned stamps. */
extern CvgSlice cvg_send_horizon(CvgDb *db);

/* cvg_copy_is_settled(), for the row at hand. */
extern bool cvg_send_is_settled(CvgRowScan *scan, const CvgCopyBasis *basis, uint64 next_xid);

#endif							/* CVG_COPY_SEND_H */
