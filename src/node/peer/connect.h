/*-------------------------------------------------------------------------
 *
 * connect.h
 *	  Establishing a connection to a peer without blocking.  Others use it through conn.h.
 *
 * A connector is a state machine that tries the addresses of a connection string in turn, and sets
 * up the session.  The caller alternates between cvg_connector_poll() and waiting for what
 * cvg_connector_wait() returns.  Only conn.c and conn_duplex.c do that; all other code uses conn.h.
 *
 * The address of a peer that worked last (route.h) is tried first, or last if it has hung since.  A
 * connection is *pooled* if it goes through a pooler such as PgBouncer, so that settings and
 * prepared statements do not outlast a transaction.  A *stranger* has the name of a node of our
 * group, but does not list this node in converge.peers, as when it was set up anew.  A node without
 * a final group id cannot tell that by the ids, and has to ask.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_PEER_CONNECT_H
#define CVG_PEER_CONNECT_H

#include "node/compat.h"

#include "libpq-fe.h"
#include "node/shmem/route.h"

typedef struct CvgConnector CvgConnector;

/* An established, non-blocking connection.  Close it with libpqsrv_disconnect(). */
typedef struct CvgSession
{
	PGconn	   *pg;
	bool		pooled;			/* a pooler shares its sessions, so nothing was set up */
	bool		has_function;	/* the wanted function exists, and is prepared unless pooled */
	char		group_id[NAMEDATALEN];	/* the peer's converge.group_id */
	CvgRoute	route;			/* the address that has worked */
} CvgSession;

/* What a connector waits for. */
typedef struct CvgSocketWait
{
	pgsocket	socket;			/* or PGINVALID_SOCKET */
	uint32		events;			/* WL_SOCKET_* */
	long		timeout_ms;
} CvgSocketWait;

/*
 * Create a connector for the peer "name", in a memory context of its own; it starts when it is
 * first polled.  "function", unless it is NULL, names a function of one bytea argument, which is
 * prepared under its own name if the peer has it.  Each address gets timeout_ms, or
 * converge.connect_timeout if that is longer, unless the connection string has its own
 * connect_timeout.
 */
extern CvgConnector *cvg_connector_create(const char *name, const char *conninfo,
										  const char *application_name, const char *function,
										  int timeout_ms);

/*
 * Continue to connect, without waiting.  Returns true when *session is established, which the
 * caller then owns.  Raises an ERROR when all addresses have failed.  The caller must not hold
 * CvgDb.lock.
 */
extern bool cvg_connector_poll(CvgConnector *c, CvgSession *session);

/* Return what to wait for before the next poll. */
extern CvgSocketWait cvg_connector_wait(const CvgConnector *c);

/* Free a connector in any state.  Never raises an error. */
extern void cvg_connector_free(CvgConnector *c);

/* Store the route to a peer, if the peer is in converge.peers.  Takes CvgDb.lock. */
extern void cvg_route_set(const char *peer, CvgRoute route);

/* Return palloc'ed SQL that begins a transaction with our settings, for a pooled session. */
extern char *cvg_session_begin_sql(PGconn *pg);

/* Raise the ERROR for a peer whose database lacks the extension. */
pg_noreturn extern void cvg_report_no_extension(const char *peer, PGconn *pg);

#endif							/* CVG_PEER_CONNECT_H */
