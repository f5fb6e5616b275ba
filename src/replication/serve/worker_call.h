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

/* Give up the worker's privileges for those of a role.  Call it outside a transaction. */
extern void cvg_worker_become(Oid role);

/* Takes a row of the answer, which is valid until it returns. */
typedef void (*CvgCallRowFn) (CvgSlice row, void *arg);

/*
 * Run "SELECT function($1)" in a transaction of its own.  The function takes and returns bytea, and
 * its name must not come from a peer.  The current memory context is kept.
 */
extern void cvg_worker_call(const char *function, CvgSlice request, CvgCallRowFn take, void *arg);

#endif							/* CVG_SERVE_WORKER_CALL_H */
