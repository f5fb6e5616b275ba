/*-------------------------------------------------------------------------
 *
 * sender.h
 *	  The worker that serves a peer over a connection which this node has opened.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SERVE_SENDER_H
#define CVG_SERVE_SENDER_H

#include "node/compat.h"

#include "postmaster/bgworker.h"

/*
 * Start a sender for a peer.  Returns false if no worker slot is free.  With "quiet", the sender
 * does not log why it could not connect.  The handle is allocated in TopMemoryContext.
 */
extern bool cvg_sender_launch(const char *peer, bool quiet, BackgroundWorkerHandle **handle);

/*
 * Main function of a sender: connect, and answer calls until the connection is closed or a call
 * fails.  "arg" is the OID of the database.
 */
extern PGDLLEXPORT void cvg_sender_main(Datum arg);

#endif							/* CVG_SERVE_SENDER_H */
