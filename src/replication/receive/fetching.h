/*-------------------------------------------------------------------------
 *
 * fetching.h
 *	  The questions that apply asks peers.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_RECEIVE_FETCHING_H
#define CVG_RECEIVE_FETCHING_H

#include "node/compat.h"

#include "core/log/wire.h"
#include "node/peer/conn.h"
#include "node/shmem.h"

/* Prepare the statements of cvg_fetch_row() on a new connection. */
extern void cvg_fetching_begin(CvgConn *conn);

/*
 * Fetch the current version of a row from a peer, which has this name and replica id (the name that
 * marks its writes).  Returns an encoded CvgFetchAnswer, palloc'ed.  Call during apply.
 */
extern CvgSlice cvg_fetch_row(CvgConn *conn, const char *peer,
							  const CvgFetchRequest *req);

/*
 * Return when "peer" stopped replicating a table that is unknown here.  Returns 0 if that peer or
 * another one still replicates the table, or if "peer" cannot say.
 *
 * A table may have been replicated by mistake, or dropped since, and its changes should then not
 * block apply.  The other peers count only if they answer.  Otherwise one unreachable node would
 * hold up all tables of this one.
 */
extern CvgStamp cvg_unreplicated_since(CvgDb *db, const char *peer, CvgSlice schema,
									   CvgSlice table);

#endif							/* CVG_RECEIVE_FETCHING_H */
