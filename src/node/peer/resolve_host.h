/*-------------------------------------------------------------------------
 *
 * resolve_host.h
 *	  Resolving host names without blocking.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_RESOLVE_HOST_H
#define CVG_RESOLVE_HOST_H

#include "nodes/pg_list.h"

typedef struct CvgLookup CvgLookup;

/* Is it a host name, rather than a socket directory or an address? */
extern bool cvg_is_host_name(const char *host);

/* Start to resolve a name; NULL if no thread can be started.  End it with cvg_lookup_end(). */
extern CvgLookup *cvg_lookup_start(const char *name);

/* A descriptor that becomes readable when the lookup is complete. */
extern int	cvg_lookup_fd(const CvgLookup *lookup);

/*
 * The addresses of a complete lookup, as palloc'ed strings.  If there are none, *problem says why.
 */
extern List *cvg_lookup_addresses(const CvgLookup *lookup, const char **problem);

/* Release a lookup, complete or not.  Never raises an error. */
extern void cvg_lookup_end(CvgLookup *lookup);

#endif							/* CVG_RESOLVE_HOST_H */
