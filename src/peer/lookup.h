/*-------------------------------------------------------------------------
 *
 * lookup.h
 *	  Resolving host names without blocking.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_PEER_LOOKUP_H
#define CVG_PEER_LOOKUP_H

#include "datatype/timestamp.h"

/* libpq parameters: comma-separated lists, NULL or empty if not set. */
typedef struct CvgHosts
{
	char	   *host;
	char	   *hostaddr;
	char	   *port;
} CvgHosts;

/*
 * Resolve all names into hostaddr, repeating a host for each of its addresses.  Returns NULL, or a
 * palloc'ed message if no host has an address.  Handles interrupts.
 */
extern char *cvg_lookup_hosts(CvgHosts *hosts, int timeout_ms);

/* Add the host names to the addresses in a libpq message; palloc'ed. */
extern char *cvg_name_hosts(const CvgHosts *hosts, const char *message);

/* Wait for io (WL_SOCKET_*), handling interrupts.  False at the deadline, which was set timeout_ms ahead. */
extern bool cvg_await_socket(int fd, int io, TimestampTz deadline, int timeout_ms);

#endif							/* CVG_PEER_LOOKUP_H */
