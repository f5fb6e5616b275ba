/*-------------------------------------------------------------------------
 *
 * own_leases.c
 *	  The leases that this node holds.
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include "majority/own_leases.h"
#include "shmem.h"

/* After this long, no request for an expired or revoked lease can still be in progress. */
#define FORGET_US	INT64CONST(600000000)

/* The caller holds the lock. */
static CvgOwnLease *
find(const char *name)
{
	CvgMajority *m = &cvg_shared->majority;

	for (int i = 0; i < m->nleases; i++)
	{
		if (m->leases[i].dboid == MyDatabaseId && strcmp(m->leases[i].name, name) == 0)
			return &m->leases[i];
	}
	return NULL;
}

/* A free slot, or NULL. */
static CvgOwnLease *
find_room(int64 now)
{
	CvgMajority *m = &cvg_shared->majority;

	for (int i = 0; i < m->nleases; i++)
	{
		CvgOwnLease *lease = &m->leases[i];

		if (!cvg_tenure_lasts(&lease->held, now) && now - lease->changed_at > FORGET_US)
			return lease;
	}
	return m->nleases < CVG_MAX_LEASES ? &m->leases[m->nleases++] : NULL;
}

CvgTenure
cvg_own_lease(const char *name)
{
	CvgTenure		held = {0};
	CvgOwnLease *lease;

	LWLockAcquire(&cvg_shared->majority.lock, LW_SHARED);
	lease = find(name);
	if (lease != NULL)
		held = lease->held;
	LWLockRelease(&cvg_shared->majority.lock);
	return held;
}

void
cvg_own_lease_reserve(const char *name)
{
	int64		now = cvg_boot_clock();
	CvgOwnLease *lease;

	LWLockAcquire(&cvg_shared->majority.lock, LW_EXCLUSIVE);
	lease = find(name);
	if (lease == NULL && (lease = find_room(now)) != NULL)
	{
		memset(lease, 0, sizeof(*lease));
		lease->dboid = MyDatabaseId;
		strlcpy(lease->name, name, sizeof(lease->name));
	}
	if (lease != NULL)
		lease->changed_at = now;
	LWLockRelease(&cvg_shared->majority.lock);
	if (lease == NULL)
		ereport(ERROR,
				(errcode(ERRCODE_PROGRAM_LIMIT_EXCEEDED),
				 errmsg("too many leases"),
				 errdetail("This server can have %d at a time.", CVG_MAX_LEASES)));
}

bool
cvg_own_lease_take(const char *name, int64 number, int64 until)
{
	CvgOwnLease *lease;
	bool		taken = false;

	LWLockAcquire(&cvg_shared->majority.lock, LW_EXCLUSIVE);
	lease = find(name);
	if (lease != NULL)
	{
		taken = cvg_tenure_take(&lease->held, number, until);
		lease->changed_at = cvg_boot_clock();
	}
	LWLockRelease(&cvg_shared->majority.lock);
	return taken;
}

void
cvg_own_lease_drop(const char *name, int64 number)
{
	CvgOwnLease *lease;

	LWLockAcquire(&cvg_shared->majority.lock, LW_EXCLUSIVE);
	lease = find(name);
	if (lease != NULL)
	{
		cvg_tenure_drop(&lease->held, number);
		lease->changed_at = cvg_boot_clock();
	}
	LWLockRelease(&cvg_shared->majority.lock);
}
