/*-------------------------------------------------------------------------
 *
 * connect.h
 *	  Establishing a connection to a peer without blocking.  Others use it through conn.h.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_PEER_CONNECT_H
#define CVG_PEER_CONNECT_H

#include "node/compat.h"

#include "libpq-fe.h"
#include "node/peer/route.h"

typedef struct CvgConnector CvgConnector;

/* An established, non-blocking connection.  Close it with libpqsrv_disconnect(). */
typedef struct CvgSession
{
	PGconn	   *pg;
	bool		pooled;			/* a pooler shares its sessions, so nothing was set up */
	bool		has_function;	/* the function exists, and is prepared unless pooled */
	char		group_id[NAMEDATALEN];	/* converge.group_id there */
	CvgRoute	route;
} CvgSession;

/* What a connector waits for. */
typedef struct CvgSocketWait
{
	pgsocket	socket;			/* or PGINVALID_SOCKET */
	uint32		events;			/* WL_SOCKET_* */
	long		timeout_ms;
} CvgSocketWait;

/*
 * Create a connector in a memory context of its own; it starts when it is polled.  function, or
 * NULL, takes a bytea and is prepared under its own name.  timeout_ms is as for cvg_conn_open().
 */
extern CvgConnector *cvg_connector_create(const char *name, const char *conninfo,
										  const char *application_name, const char *function,
										  int timeout_ms);

/*
 * Go on without waiting.  Returns true when *session is established, which the caller then owns.
 * ERROR when all addresses have failed.  The caller must not hold CvgDb.lock.
 */
extern bool cvg_connector_poll(CvgConnector *c, CvgSession *session);

/* What to wait for before the next poll. */
extern CvgSocketWait cvg_connector_wait(const CvgConnector *c);

/* Free a connector in any state.  Never raises an error. */
extern void cvg_connector_free(CvgConnector *c);

/* Remember a route; does nothing if the peer is not in converge.peers.  Takes CvgDb.lock. */
extern void cvg_route_set(const char *peer, CvgRoute route);

/* The SQL that begins a transaction with our settings in a pooled session; palloc'ed. */
extern char *cvg_session_begin_sql(PGconn *pg);

/* ERROR: the database at the other end lacks the extension. */
pg_noreturn extern void cvg_report_no_extension(const char *peer, PGconn *pg);

#endif							/* CVG_PEER_CONNECT_H */
