/*-------------------------------------------------------------------------
 *
 * lookup.h
 *	  Addresses of hosts, found without blocking.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_PEER_LOOKUP_H
#define CVG_PEER_LOOKUP_H

#include "datatype/timestamp.h"

/* Parameters of libpq: lists with commas, NULL or empty if not set. */
typedef struct CvgHosts
{
	char	   *host;
	char	   *hostaddr;
	char	   *port;
} CvgHosts;

/*
 * Put the addresses of all names into hostaddr, so that libpq has none to look up.  A
 * host of several addresses is there several times.  Returns NULL, or why there is no
 * address of any host, palloc'ed.  Handles interrupts.
 */
extern char *cvg_lookup_hosts(CvgHosts *hosts, int timeout_ms);

/* What libpq says of such hosts, with their names beside the addresses; palloc'ed. */
extern char *cvg_name_hosts(const CvgHosts *hosts, const char *message);

/* Wait for io (WL_SOCKET_*), handling interrupts.  False at the deadline, which was set timeout_ms ahead. */
extern bool cvg_await_socket(int fd, int io, TimestampTz deadline, int timeout_ms);

#endif							/* CVG_PEER_LOOKUP_H */
