/*-------------------------------------------------------------------------
 *
 * activity.c
 *	  Whether anything has happened on this server that periodic work has to look at.
 *
 * The server counts the transactions that end with a transaction id, in all databases.  An idle
 * node has a few of its own, such as the one that moves its "ceiling", a bound on its timestamps
 * that it keeps on disk.  These routine commits are counted here and subtracted, so the
 * transactions of users pay nothing.
 *
 * A routine commit is counted just before it ends.  A version that is read in between is one too
 * low, which can hide one other commit from that reading, but not from the next.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "common/hashfn.h"
#include "node/shmem/activity.h"
#include "utils/snapmgr.h"
#include "utils/timestamp.h"

/*
 * For each database slot (CvgDb), the number of routine commits.  The third field keeps it from
 * being zeroed when another database takes the slot, which would change the version.
 */
CvgDbArea	cvg_activity_area = {
	"pg_converge routine commits", sizeof(pg_atomic_uint64), sizeof(pg_atomic_uint64)
};

/*
 * Return a number that changes when a transaction that has written ends, unless it is routine; when
 * the configuration is reloaded; and when the system clock is set.  Sequences, and what is only in
 * memory, can change without it.
 */
uint64
cvg_activity_version(void)
{
	/* the clock since boot cannot be set, so this changes when the system clock is */
	int64		clock_offset = (GetCurrentTimestamp() - cvg_boot_clock()) / USECS_PER_SEC;
	uint64		commits;

	/* the first snapshot of a transaction may be a copy, which lacks the count */
	Assert(ActiveSnapshotSet());
	commits = GetLatestSnapshot()->snapXactCompletionCount;
	pg_read_barrier();
	for (CvgDb *db = cvg_shared->db; db < cvg_shared->db + CVG_MAX_DATABASES; db++)
		commits -= pg_atomic_read_u64(cvg_db_area(&cvg_activity_area, db));
	return hash_combine64(hash_combine64(clock_offset, PgReloadTime), commits);
}

/*
 * Keep the current transaction from changing cvg_activity_version().  Call this just before its
 * commit.
 */
void
cvg_commit_is_routine(CvgDb *db)
{
	if (TransactionIdIsValid(GetTopTransactionIdIfAny()))
		pg_atomic_fetch_add_u64(cvg_db_area(&cvg_activity_area, db), 1);
}
