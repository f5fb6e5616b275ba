/*-------------------------------------------------------------------------
 *
 * lease.h
 *	  A lease as the voters store it, and as its holder sees it.
 *
 * The holder counts from before it asked.  The next claimant counts from when a voter accepted, and
 * waits 1% longer to allow for clock drift.  Both use the time since boot, which cannot be set.  A
 * restarted voter counts from its restart.
 *
 * Lease numbers increase with each holder.  They are the holder's clock in microseconds, unless
 * that is behind, so they increase even if nobody remembers the previous number.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_MAJORITY_LEASE_H
#define CVG_CORE_MAJORITY_LEASE_H

#include "core/base/buf.h"

#define CVG_MAX_ELECTORS	64

/* One incarnation of a node. */
typedef struct CvgElector
{
	char		node_name[CVG_MAX_REPLICA_ID + 1];
	char		replica_id[CVG_MAX_REPLICA_ID + 1];
} CvgElector;

/* Read a possibly empty name into a buffer of this size, with a terminating NUL. */
extern void cvg_get_name(CvgReader *r, char *name, size_t size);

typedef struct CvgLease
{
	int64		number;			/* 0: nobody has ever had it */
	int64		length;			/* microseconds */
	CvgElector	holder;			/* empty name: it was released */
} CvgLease;

extern void cvg_lease_encode(const CvgLease *lease, CvgBuf *out);

/* An empty slice is a lease that nobody has held. */
extern CvgStatus cvg_lease_decode(CvgSlice bytes, CvgLease *lease);

/* May this replica take the lease, which a voter accepted "age" ago? */
extern bool cvg_lease_is_free(const CvgLease *lease, int64 age, const char *replica_id);

/* A node's own view of its hold on a lease. */
typedef struct CvgTenure
{
	int64		number;			/* the latest that it held, or that was revoked */
	int64		until;			/* by its clock; 0: released, for good under this number */
} CvgTenure;

/* Does the node hold it now?  held may be NULL. */
extern bool cvg_tenure_lasts(const CvgTenure *held, int64 now);

/* Record that a majority agreed; false if the lease was revoked meanwhile. */
extern bool cvg_tenure_take(CvgTenure *held, int64 number, int64 until);

/* Record a release or revocation, up to this number. */
extern void cvg_tenure_drop(CvgTenure *held, int64 number);

#endif							/* CVG_CORE_MAJORITY_LEASE_H */
