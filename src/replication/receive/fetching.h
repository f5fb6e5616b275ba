/*-------------------------------------------------------------------------
 *
 * fetching.h
 *	  What apply asks peers for.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_RECEIVE_FETCHING_H
#define CVG_RECEIVE_FETCHING_H

#include "node/compat.h"

#include "core/log/wire.h"
#include "node/peer/conn.h"
#include "node/shmem.h"

/* Make a connection ready for it. */
extern void cvg_fetching_begin(CvgConn *conn);

/* The answer's bytes (CvgFetchAnswer), palloc'ed. */
extern CvgSlice cvg_fetch_row(CvgConn *conn, const char *peer, const char *replica_id,
							  const CvgFetchRequest *req);

/* As a CvgGivenUpFn (replication/apply/apply.h) answers, for entries that come from this peer. */
extern CvgStamp cvg_given_up(CvgDb *db, const char *peer, CvgSlice schema, CvgSlice table);

#endif							/* CVG_RECEIVE_FETCHING_H */
