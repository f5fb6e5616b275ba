/*-------------------------------------------------------------------------
 *
 * stream.h
 *	  The receiver's end of converge.stream(): sending requests, and reading messages.
 *
 * The receiver (receiver.c) sends each *request* as a call of converge.stream() in libpq's pipeline
 * mode.  The peer returns *answers* until the next call arrives.  An answer consists of messages,
 * one per row, and ends with a *head*, a message with the peer's status.  Each request acknowledges
 * the answers so far, and says how many bytes may be in flight, the *window*
 * (core/stream/flight.h).
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_RECEIVE_STREAM_H
#define CVG_RECEIVE_STREAM_H

#include "node/compat.h"

#include "core/base/compress.h"
#include "core/log/brief.h"
#include "core/stream/flight.h"
#include "node/peer/conn.h"

/*
 * When a request was sent.  The answers to it are newer than all of these values.  A *kick* is a
 * local session's call for fresh status from all peers; this tells which kicks an answer satisfies.
 */
typedef struct CvgSentRequest
{
	int64		number;			/* counts the requests (CvgReceive.requests) */
	uint64		kick;			/* the count of kicks before the request was built */
	int64		at;				/* the time, by cvg_boot_clock() */
} CvgSentRequest;

/* The state of a stream.  To start one, set the first three fields, and zero the rest. */
typedef struct CvgStream
{
	CvgConn    *conn;
	const char *peer;			/* the peer's name, for error messages */
	bool		brief;			/* do requests and heads have the brief form? */
	CvgBriefs	requests;		/* then, what they have said so far */
	CvgBriefs	heads;
	int64		heard_at;		/* when the last head was read, by cvg_boot_clock(), or 0 */
	CvgDecompressor decompressor;
	CvgWindow	window;			/* how fast we consume answers */
	int64		heard;			/* number of complete answers received */
	int64		taken;			/* uncompressed bytes received since the last request */
	int64		last_call;		/* the number of the last call on the connection */

	/* ring buffer by number of call; each answer in flight causes one request at most */
	CvgSentRequest sent[2 * CVG_MAX_IN_FLIGHT];
} CvgStream;

/*
 * Fill in the acknowledgement, window and compression of a request, and send it without waiting for
 * an answer.  *sent is returned with the messages of this call.
 */
extern void cvg_stream_request(CvgStream *s, CvgRequest *req, const CvgSentRequest *sent,
							   int timeout_ms);

/* A message that has arrived, in a stream or in the answer of follow(). */
typedef struct CvgIncoming
{
	CvgSlice	message;		/* decompressed, and palloc'ed in the current context */
	size_t		size;			/* its size on the network */
	CvgSentRequest request;		/* the last request that the peer had when it built the message */
} CvgIncoming;

/*
 * Read the next message into *arrival.  With a timeout_ms of 0, returns false if no message has
 * arrived yet.  Otherwise it waits, and returns false only if all calls have ended.
 */
extern bool cvg_stream_next(CvgStream *s, int timeout_ms, CvgIncoming *arrival);

/*
 * Decode a head, which is palloc'ed in the current context, and add the bytes that it takes to
 * *bytes.  Each head of a stream has to be decoded, in their order.
 */
extern void cvg_stream_head(CvgStream *s, CvgSlice message, CvgHead *head, int64 *bytes);

#endif							/* CVG_RECEIVE_STREAM_H */
