/*-------------------------------------------------------------------------
 *
 * capabilities.h
 *	  Asking for what an earlier release may lack.
 *
 * Nodes are upgraded one by one, and on each the library comes before ALTER EXTENSION UPDATE.  So
 * a node may find that it has no table converge.notes yet, or that a peer could not apply a row of
 * it.  A "capability" names such a thing; capability_list.h has them all.
 *
 * Before code uses a newer SQL object, it asks cvg_installed().  Before it writes what other nodes
 * must understand, it asks cvg_all_have() (versions.h).  It never compares release numbers.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_CAPABILITIES_H
#define CVG_CATALOG_CAPABILITIES_H

#include "node/compat.h"

#include "core/log/wire.h"
#include "node/catalog/meta.h"

/*
 * The *floor*: the oldest release whose nodes we talk to, and on whose SQL objects we run.
 * "make release" moves it.
 */
#define CVG_FLOOR	CVG_RELEASE(1, 1, 0)

/* The oldest release, which nodes report as 0. */
#define CVG_FIRST_RELEASE	CVG_RELEASE(0, 1, 0)

typedef enum CvgCapability
{
	CVG_CAP_NONE,
#define CVG_CAPABILITY(name, major, minor, proof) name,
#include "node/catalog/capability_list.h"
#undef CVG_CAPABILITY
} CvgCapability;

/* Return the capability that SQL calls by this name: "witnesses" for CVG_CAP_WITNESSES. */
extern CvgCapability cvg_capability_named(const char *name);

/* Return the first release that has a capability, as CVG_RELEASE() encodes it. */
extern int	cvg_release_with(CvgCapability capability);

/* Does a release, such as the one that a member has stated, have a capability? */
extern bool cvg_release_has(int release, CvgCapability capability);

/* Likewise for a version such as "1.2.3", as in a peer's greeting. */
extern bool cvg_version_has(CvgSlice version, CvgCapability capability);

/* Return a release as text, such as "0.2.0". */
extern char *cvg_release_name(int release);

/*
 * Do the SQL objects of this database have a capability?  This looks for the object, and not at
 * the version of the extension, because update scripts call us halfway.  Needs a transaction.
 */
extern bool cvg_installed(CvgCapability capability);

#endif							/* CVG_CATALOG_CAPABILITIES_H */
