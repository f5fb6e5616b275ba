/*-------------------------------------------------------------------------
 *
 * stream.h
 *	  The receiver's end of converge.stream(): requests out, unpacked messages in.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_RECEIVE_STREAM_H
#define CVG_RECEIVE_STREAM_H

#include "node/compat.h"

#include "core/base/compress.h"
#include "core/stream/flight.h"
#include "node/peer/conn.h"

/* A request, as far as its answers need to know. */
typedef struct CvgSentRequest
{
	int64		number;			/* see CvgReceive.requests */
	uint64		kick;			/* cvg_kicks() before it was made, */
	int64		at;				/* and the time by cvg_boot_clock() */
} CvgSentRequest;

/* Zeroes, but for the first two fields. */
typedef struct CvgStream
{
	CvgConn    *conn;
	const char *peer;
	CvgDecompressor decompressor;
	CvgWindow	window;
	int64		heard;			/* answers */
	int64		taken;			/* bytes since the last request */
	int64		last_call;

	/* by call; each answer in flight causes one request at most */
	CvgSentRequest sent[2 * CVG_MAX_IN_FLIGHT];
} CvgStream;

/* Complete a request with what concerns the stream, and send it. */
extern void cvg_stream_request(CvgStream *s, CvgRequest *req, const CvgSentRequest *sent,
							   int timeout_ms);

/* A message of a stream, or of an answer of an older peer. */
typedef struct CvgArrival
{
	CvgSlice	message;		/* unpacked, and palloc'ed in the current context */
	size_t		size;			/* as it has travelled */
	CvgSentRequest request;		/* the last one that the peer had when it made it */
} CvgArrival;

/* The next message.  With timeout_ms 0, false if none has arrived; otherwise, if none will. */
extern bool cvg_stream_next(CvgStream *s, int timeout_ms, CvgArrival *arrival);

#endif							/* CVG_RECEIVE_STREAM_H */
