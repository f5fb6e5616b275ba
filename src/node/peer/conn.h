/*-------------------------------------------------------------------------
 *
 * conn.h
 *	  A client connection to a peer.
 *
 * All waits handle interrupts.  Every failure is an ERROR that names the peer and never shows its
 * connection string.  After one, the connection can only be closed.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_PEER_CONN_H
#define CVG_PEER_CONN_H

#include "node/compat.h"

#include "core/base/base.h"
#include "node/backend/wait_event.h"

/* How long a peer may take to answer; and if it has to read tables or ask others for that. */
#define CVG_ANSWER_MS		10000
#define CVG_SLOW_ANSWER_MS	60000

typedef struct CvgConn CvgConn;

/*
 * Connect and set up the session.  name is the peer's.  Each of its addresses gets
 * converge.connect_timeout, or timeout_ms if that is longer, unless the connection string has its
 * own connect_timeout.
 */
extern CvgConn *cvg_conn_open(const char *name, const char *conninfo,
							  const char *application_name, int timeout_ms);
extern void cvg_conn_close(CvgConn *conn);

/* Connect, call fn, and close the connection however that ends. */
typedef void (*CvgConnFn) (CvgConn *conn, void *arg);
extern void cvg_conn_use(const char *name, const char *conninfo, const char *application_name,
						 CvgConnFn fn, void *arg);

/*
 * Connect, call one function from bytea to bytea, and disconnect.  The answer is empty if the peer lacks
 * the function, or if the call fails; then *error is set, and the transaction continues.
 */
extern CvgSlice cvg_ask_peer(const char *name, const char *conninfo, const char *application_name, const char *function,
							 CvgSlice request, int answer_ms, ErrorData **error);

/* Call a function on a peer as cvg_ask_peer() does, but give up connecting after connect_ms. */
extern CvgSlice cvg_ask_peer_within(const char *name, const char *conninfo,
									const char *application_name, const char *function,
									CvgSlice request, int connect_ms, int answer_ms,
									ErrorData **error);

/* The peer's converge.group_id when we connected; "" if it had none, or is inbound. */
extern const char *cvg_conn_group_id(CvgConn *conn);

/* Encoding of the peer's database, by name; NULL if it has not said so. */
extern const char *cvg_conn_encoding(CvgConn *conn);

/* Behind a pooler, each call starts with converge.hello().  The callback returns its argument, palloc'ed. */
typedef CvgSlice (*CvgGreeting) (void *arg);
extern void cvg_conn_greet(CvgConn *conn, CvgGreeting greeting, void *arg);

/* The first value of a query, which must not be null; palloc'ed.  Not for an inbound peer. */
extern char *cvg_conn_query(CvgConn *conn, const char *sql, int timeout_ms);

/* Does the peer have a function?  signature as for regprocedure, without quotes. */
extern bool cvg_conn_has_function(CvgConn *conn, const char *signature, int timeout_ms);

/* Prepare "SELECT function($1)", a function from bytea to bytea. */
extern void cvg_conn_prepare(CvgConn *conn, const char *function, int timeout_ms);

/* The detail may be NULL. */
pg_noreturn extern void cvg_report_bad_answer(const char *peer, const char *detail);

/* ERROR if a message from a peer could not be decoded; "what" names it. */
extern void cvg_check_message(CvgStatus status, const char *peer, const char *what);

/*
 * Call a prepared function: send the call, then get row by row; the row is
 * palloc'ed in the current context.  Returns false at the end of the rows.
 * ERROR when nothing, or next to nothing, arrives for timeout_ms.
 */
extern void cvg_conn_send(CvgConn *conn, const char *function, CvgSlice arg,
						  int timeout_ms);
extern bool cvg_conn_recv(CvgConn *conn, int timeout_ms, CvgSlice *row);

/* Send a call and return its single row. */
extern CvgSlice cvg_conn_call(CvgConn *conn, const char *function,
							  CvgSlice arg, int timeout_ms);

/* ---- calls that do not wait for earlier ones: libpq's pipeline mode ---- */

/* Not through a pooler. */
extern bool cvg_conn_can_queue(CvgConn *conn);

/* Send a call of a prepared function, and return its number.  They count from 1. */
extern int64 cvg_conn_queue(CvgConn *conn, const char *function, CvgSlice arg, int timeout_ms);

/*
 * Likewise for a function that returns rows until the peer sees our next call (replication/serve/requester.h).
 * Any other call ends it too, and first reads its remaining rows into memory.
 */
extern int64 cvg_conn_queue_open(CvgConn *conn, const char *function, CvgSlice arg,
								 int timeout_ms);

/*
 * The next row of the queued calls, palloc'ed in the current context, and the number of its call.
 * False when all have ended; with timeout_ms 0, also when no row has arrived yet.
 */
extern bool cvg_conn_next(CvgConn *conn, int timeout_ms, CvgSlice *row, int64 *call);

/* Have fn called whenever bytes arrive that do not complete a row. */
typedef void (*CvgConnInputFn) (void *arg);
extern void cvg_conn_watch_input(CvgConn *conn, CvgConnInputFn fn, void *arg);

/* ---- for a process that talks to several peers at once; they do not wait unless they say so ---- */

/* Start to connect, in order to call this function from bytea to bytea. */
extern CvgConn *cvg_conn_start(const char *name, const char *conninfo, const char *application_name,
							   const char *function);

/* Is the connection established?  If so, *has_function says whether the peer has the function. */
extern bool cvg_conn_poll_start(CvgConn *conn, bool *has_function);

/* Wait until it is established; returns whether the peer has the function.  ERROR after limit_ms. */
extern bool cvg_conn_await_start(CvgConn *conn, int limit_ms);

/* Start a call.  The name of the function must stay valid until it is complete. */
extern void cvg_conn_start_call(CvgConn *conn, const char *function, CvgSlice arg);

/* Is the call complete?  Stores the latest row in *row, palloc'ed in the current context. */
extern bool cvg_conn_poll_call(CvgConn *conn, CvgSlice *row);

/* The peer has not answered in time: new connections try its other addresses first. */
extern void cvg_conn_note_hung(CvgConn *conn);

/* Wait until one of these should be polled, the latch is set, or the time is over. */
extern void cvg_conns_wait(CvgConn **conns, int n, long timeout_ms, CvgWaitEvent event);

#endif							/* CVG_PEER_CONN_H */
