/*-------------------------------------------------------------------------
 *
 * request.h
 *	  Checking a peer's request for change log entries, and recording what it reports.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SERVE_REQUEST_H
#define CVG_SERVE_REQUEST_H

#include "replication/serve/serve.h"

/*
 * Raise an ERROR unless a request comes from the peer that called converge.hello() in this session,
 * that peer is admitted as a member, and its last entry of ours is in our history.
 */
extern void cvg_request_check(CvgDb *db, CvgRequest *req);

/*
 * Record in shared memory what a checked request acknowledges and reports.
 *
 * "wants" has a bit for each origin whose entries the peer takes from us.  "kick" and head_at are
 * our kick counter and the time at the end of the last answer that the peer had received; its
 * report is newer than both.
 */
extern void cvg_request_record(CvgDb *db, const CvgRequest *req, uint64 wants, uint64 kick,
							 int64 head_at);

/*
 * Remember the last of our own entries in an answer, so that a request which acknowledges it can be
 * checked without reading the log.  Does nothing if sent->seq is 0.
 */
extern void cvg_request_sent(const CvgSent *sent);

/* Return the seq up to which the entries of an origin have been removed from our log. */
extern int64 cvg_request_floor(CvgDb *db, int32 origin);

/* Raise an ERROR: the peer wants our entries after "position", but the log begins later. */
pg_noreturn extern void cvg_report_entries_removed(CvgDb *db, int64 position);

#endif							/* CVG_SERVE_REQUEST_H */
