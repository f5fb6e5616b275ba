/*-------------------------------------------------------------------------
 *
 * route.h
 *	  Which of a peer's addresses to try first, shared by all processes of a database.
 *
 * A connection string may list several hosts, and a host name may have several addresses.
 * connect.c stores which one has worked, so that after a failover only one connection has to wait
 * for the dead host.  This is only a hint: it is lost at a restart, and an address that is no
 * longer configured matches nothing.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SHMEM_ROUTE_H
#define CVG_SHMEM_ROUTE_H

/* Where the latest connection to a peer went.  Part of the peer's CvgPeerSlot, under CvgDb.lock. */
typedef struct CvgRoute
{
	uint32		host;			/* hash of the host and port */
	uint32		address;		/* hash of the address that the host name resolved to */
	int			needs_ms;		/* a connection timeout that is long enough for this address */
	bool		hung;			/* the address has since stopped responding, so try it last */
} CvgRoute;

#endif							/* CVG_SHMEM_ROUTE_H */
