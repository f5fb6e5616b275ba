/*-------------------------------------------------------------------------
 *
 * route.h
 *	  Which of a peer's addresses to try first, shared by all processes of a database.
 *
 * This is only a hint.  It is lost at a restart, and an address that is no longer configured
 * matches nothing.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_PEER_ROUTE_H
#define CVG_PEER_ROUTE_H

/* The latest connection to a peer.  Part of its CvgPeerSlot, under CvgDb.lock. */
typedef struct CvgRoute
{
	uint32		host;			/* hash of its host and port */
	uint32		address;		/* hash of the address that the host name resolved to */
	int			needs_ms;		/* a connection timeout that is enough for it */
	bool		hung;			/* it has since stopped answering: try it last */
} CvgRoute;

#endif							/* CVG_PEER_ROUTE_H */
