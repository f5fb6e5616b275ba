/*-------------------------------------------------------------------------
 *
 * resolve_host.h
 *	  Resolving host names without blocking.
 *
 * connect.c starts a lookup, waits until its file descriptor is readable, and takes the addresses.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_RESOLVE_HOST_H
#define CVG_RESOLVE_HOST_H

#include "nodes/pg_list.h"

typedef struct CvgLookup CvgLookup;

/* Is this a host name, rather than an empty string, a socket directory or a numeric address? */
extern bool cvg_is_host_name(const char *host);

/*
 * Start to resolve a host name.  Returns NULL if no thread can be started.  Otherwise the caller
 * must release the lookup with cvg_lookup_end().
 */
extern CvgLookup *cvg_lookup_start(const char *name);

/* Return a file descriptor that becomes readable when the lookup is complete. */
extern int	cvg_lookup_fd(const CvgLookup *lookup);

/*
 * Return the numeric addresses that a complete lookup has found, as a list of palloc'ed strings.
 * If the list is empty, *problem says why.
 */
extern List *cvg_lookup_addresses(const CvgLookup *lookup, const char **problem);

/* Release a lookup, complete or not.  Never raises an error. */
extern void cvg_lookup_end(CvgLookup *lookup);

#endif							/* CVG_RESOLVE_HOST_H */
