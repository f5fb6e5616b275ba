/*-------------------------------------------------------------------------
 *
 * request.h
 *	  What a peer says when it asks for entries.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SERVE_REQUEST_H
#define CVG_SERVE_REQUEST_H

#include "replication/serve/serve.h"

/* ERROR unless it is the peer that greeted, and has our history. */
extern void cvg_request_check(CvgDb *db, const CvgRequest *req);

/*
 * The acknowledgement, and what else the requester reports.  wants: which origins it
 * takes from us, as in CvgMemberTable.wants.  kick and head_at: as of the last answer that it had.
 * Takes CvgDb.lock.
 */
extern void cvg_request_take(CvgDb *db, const CvgRequest *req, uint64 wants, uint64 kick,
							 int64 head_at);

/* The last own entry of an answer; seq 0: there was none. */
extern void cvg_request_sent(const CvgSent *sent);

/* Entries up to this are no longer in the log. */
extern int64 cvg_request_floor(CvgDb *db, int32 origin);

/* ERROR: own entries after this one were asked for, and the log begins later. */
pg_noreturn extern void cvg_request_removed(CvgDb *db, int64 position);

#endif							/* CVG_SERVE_REQUEST_H */
