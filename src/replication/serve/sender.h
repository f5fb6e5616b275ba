/*-------------------------------------------------------------------------
 *
 * sender.h
 *	  The process that serves a peer over a connection which this node has opened.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SERVE_SENDER_H
#define CVG_SERVE_SENDER_H

#include "node/compat.h"

#include "postmaster/bgworker.h"

/*
 * Start a sender for a peer; false if no worker slot is free.  A quiet one does not log why it
 * could not connect.  The handle is allocated in TopMemoryContext.
 */
extern bool cvg_sender_launch(const char *peer, bool quiet, BackgroundWorkerHandle **handle);

extern PGDLLEXPORT void cvg_sender_main(Datum arg);

#endif							/* CVG_SERVE_SENDER_H */
