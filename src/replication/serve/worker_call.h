/*-------------------------------------------------------------------------
 *
 * worker_call.h
 *	  Calling a function of the peer protocol in a background worker, on behalf of a peer.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SERVE_WORKER_CALL_H
#define CVG_SERVE_WORKER_CALL_H

#include "node/compat.h"

#include "core/base/base.h"

/*
 * Make a role the session user of this worker, giving up its own privileges.  Call outside a
 * transaction.
 */
extern void cvg_worker_become(Oid role);

/* Process one result row of cvg_worker_call().  The row is valid until the function returns. */
typedef void (*CvgCallRowFn) (CvgSlice row, void *arg);

/*
 * Run "SELECT function(request)" in a transaction of its own, and pass each row to take(row, arg).
 * The function takes and returns bytea.  Its name is put into SQL as it is, and so must not come
 * from a peer.  The current memory context is kept.
 */
extern void cvg_worker_call(const char *function, CvgSlice request, CvgCallRowFn take, void *arg);

#endif							/* CVG_SERVE_WORKER_CALL_H */
