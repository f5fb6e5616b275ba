/*-------------------------------------------------------------------------
 *
 * capabilities.h
 *	  The releases that this one works with, and what the earlier of them lack.
 *
 * Nodes are upgraded one by one, and on each the library comes before ALTER EXTENSION UPDATE.  So
 * a node may find that it lacks a new table, or that a peer could not apply a row of it.  A
 * "capability" names such a thing; capability_list.h has them all.
 *
 * Before code uses a newer SQL object, it asks cvg_installed().  Before it writes what other nodes
 * must understand, it asks cvg_all_have() (versions.h).  It never compares release
 * numbers.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_CAPABILITIES_H
#define CVG_CATALOG_CAPABILITIES_H

#include "node/compat.h"

#include "core/log/wire.h"

/*
 * The *floor*: the oldest release whose nodes we talk to, and on whose SQL objects we run.
 * "make release" moves it.
 */
#define CVG_FLOOR	CVG_RELEASE(2, 0, 0)

typedef enum CvgCapability
{
	CVG_CAP_NONE,				/* all that the floor has */
#define CVG_CAPABILITY(name, major, minor) name,
#include "node/catalog/capability_list.h"
#undef CVG_CAPABILITY
} CvgCapability;

/*
 * Return the capability that SQL calls by this name: "new_format" for CVG_CAP_NEW_FORMAT.  The SQL
 * objects of the floor also ask for some that are no longer listed; those are CVG_CAP_NONE.
 */
extern CvgCapability cvg_capability_named(const char *name);

/* Return the first release that has a capability, as CVG_RELEASE() encodes it. */
extern int	cvg_release_with(CvgCapability capability);

/* Return a release as text, such as "1.1.0". */
extern char *cvg_release_name(int release);

#endif							/* CVG_CATALOG_CAPABILITIES_H */
