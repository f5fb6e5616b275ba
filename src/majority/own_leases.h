/*-------------------------------------------------------------------------
 *
 * own_leases.h
 *	  The leases that this node holds.
 *
 * They are kept only in shared memory, because they must not survive a crash: their users are no longer
 * connected, but may still be working.  So the node acquires them again, with a new number.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_MAJORITY_OWN_LEASES_H
#define CVG_MAJORITY_OWN_LEASES_H

#include "compat.h"

#include "core/majority/lease.h"

/* The state of a lease; all zero if it is unknown. */
extern CvgTenure cvg_own_lease(const char *name);

/* Reserve a slot before requesting a lease; ERROR if none is free. */
extern void cvg_own_lease_reserve(const char *name);

/* See cvg_tenure_take() and cvg_tenure_drop(). */
extern bool cvg_own_lease_take(const char *name, int64 number, int64 until);
extern void cvg_own_lease_drop(const char *name, int64 number);

#endif							/* CVG_MAJORITY_OWN_LEASES_H */
