/*-------------------------------------------------------------------------
 *
 * lease.h
 *	  A lease as the voters store it, and as its holder sees it.
 *
 * A *lease* is a named lock that one node of the group holds for a limited time.  A majority of the
 * *voters*, the nodes that take part in such decisions, grants it by Paxos (vote.h, ask.h).  The
 * holder is known by its *replica id*, which changes when a node is restored or promoted.
 *
 * The holder counts that time from before it asked.  The next node that wants the lease counts from
 * when a voter accepted, and waits 1% longer to allow for clock drift.  Both use the time since
 * boot, which cannot be set.  A restarted voter counts from its restart.
 *
 * Lease numbers increase with each holder.  They are the holder's clock in microseconds, unless
 * that is behind, so they increase even if nobody remembers the previous number.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_MAJORITY_LEASE_H
#define CVG_CORE_MAJORITY_LEASE_H

#include "core/base/buf.h"

#define CVG_MAX_ELECTORS	256	/* all nodes of a group */

/* A node, with the replica id under which it votes or holds a lease. */
typedef struct CvgElector
{
	char		node_name[CVG_MAX_REPLICA_ID + 1];
	char		replica_id[CVG_MAX_REPLICA_ID + 1];
} CvgElector;

/* Read a possibly empty name into a buffer of this size, with a terminating NUL. */
extern void cvg_get_name(CvgReader *r, char *name, size_t size);

/* The state of a lease, as the voters store it. */
typedef struct CvgLease
{
	int64		number;			/* 0 if nobody has ever held the lease */
	int64		length;			/* microseconds */
	CvgElector	holder;			/* has empty names if the lease was released */
} CvgLease;

/* Append the bytes of a lease to "out". */
extern void cvg_lease_encode(const CvgLease *lease, CvgBuf *out);

/* Decode a lease.  An empty slice gives a lease that nobody has ever held. */
extern CvgStatus cvg_lease_decode(CvgSlice bytes, CvgLease *lease);

/*
 * May the node with this replica id take the lease, which a voter accepted "age" microseconds ago?
 * It may if the lease is released, expired, or its own.
 */
extern bool cvg_lease_is_free(const CvgLease *lease, int64 age, const char *replica_id);

/* A node's own view of its hold on a lease. */
typedef struct CvgTenure
{
	int64		number;			/* the latest lease number that it held, or that was revoked */
	int64		until;			/* expiry, by its own clock; 0 if this number has ended for good */
} CvgTenure;

/* Does this node hold the lease now?  "held" may be NULL. */
extern bool cvg_tenure_lasts(const CvgTenure *held, int64 now);

/*
 * Record that a majority has granted us the lease with this number.  Returns false, and records
 * nothing, if it was revoked meanwhile.
 */
extern bool cvg_tenure_take(CvgTenure *held, int64 number, int64 until);

/* Record that the lease was released or revoked, for all numbers up to this one. */
extern void cvg_tenure_drop(CvgTenure *held, int64 number);

#endif							/* CVG_CORE_MAJORITY_LEASE_H */
