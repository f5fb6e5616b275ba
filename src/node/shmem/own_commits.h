/*-------------------------------------------------------------------------
 *
 * own_commits.h
 *	  The seqs of this node's own transactions, and the log segment that takes new entries.
 *
 * A commit (storage/log/xactlog.c) takes its seq under CvgDb.commit_lock, and enters it in its
 * in-flight slot before it releases the lock.  It ends without a lock: it first raises the values
 * in CvgEndedCommits, and then clears its slot.
 *
 * Nobody scans the slots under the lock, so readers depend on that order.  A seq that was taken
 * before a scan began, and that the scan does not find, has ended; and CvgEndedCommits includes it
 * if it is read after the scan.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SHMEM_OWN_COMMITS_H
#define CVG_SHMEM_OWN_COMMITS_H

#include "node/compat.h"

#include "node/shmem.h"

/* What committed entries have reached.  Within an incarnation, each value only grows. */
typedef struct CvgEndedCommits
{
	pg_atomic_uint64 seq;
	pg_atomic_uint64 lsn;		/* flush to here before telling anyone */
	pg_atomic_uint64 stable_logged; /* cvg_stable_version() known to be in a committed entry */
	pg_atomic_uint64 deps_logged;	/* cvg_progress_version() likewise */
} CvgEndedCommits;

typedef struct CvgOwnCommits
{
	/* under CvgDb.commit_lock */
	int64		last_seq;		/* taken */
	CvgStamp	horizon;		/* own stamps up to it are in entries up to last_seq */
	TimestampTz horizon_at;		/* when a commit last computed that; also read without the lock */

	int32		log_segment;	/* changed under CvgDb.lock, and read without a lock */
	CvgEndedCommits ended CVG_NEW_CACHE_LINE;
} CvgOwnCommits;

extern CvgDbArea cvg_commits_area;

/* The caller holds CvgDb.commit_lock. */
static inline CvgOwnCommits *
cvg_db_commits(const CvgDb *db)
{
	Assert(LWLockHeldByMe(unconstify(LWLock *, &db->commit_lock)));
	return cvg_db_area(&cvg_commits_area, db);
}

/* For readers that can do with an earlier value: within an incarnation all only grow. */
static inline CvgOwnCommits *
cvg_db_commits_unlocked(const CvgDb *db)
{
	return cvg_db_area(&cvg_commits_area, db);
}

/* The segment of the log where inserts go; needs no lock. */
static inline int32
cvg_current_segment(const CvgDb *db)
{
	return cvg_db_commits_unlocked(db)->log_segment;
}

/* The caller holds CvgDb.lock exclusively. */
extern void cvg_current_segment_set(CvgDb *db, int32 segment);

/* Read a value of CvgEndedCommits, in order with the reads before and after it. */
static inline uint64
cvg_ended_read(pg_atomic_uint64 *value)
{
	uint64		result;

	pg_read_barrier();
	result = pg_atomic_read_u64(value);
	pg_read_barrier();
	return result;
}

/* Return the highest own seq that has committed.  Any lock may be held. */
static inline int64
cvg_committed_seq(const CvgDb *db)
{
	return (int64) cvg_ended_read(&cvg_db_commits_unlocked(db)->ended.seq);
}

/*
 * If an in-flight slot has a transaction that writes to this database, return the lower bound of
 * its stamps, and set *seq to its seq or 0.  Otherwise return 0.  *seq may belong to a later
 * transaction of the same slot than the result does; the earlier one has ended then.
 */
static inline CvgStamp
cvg_inflight_read(const CvgDb *db, CvgInflight *slot, int64 *seq)
{
	CvgStamp	first = (CvgStamp) pg_atomic_read_u64(&slot->first_stamp);

	pg_read_barrier();
	if (first == 0 || slot->db != db - cvg_shared->db)
		return 0;
	*seq = (int64) pg_atomic_read_u64(&slot->seq);
	return first;
}

extern int64 cvg_last_seq(CvgDb *db);
extern void cvg_commit_ended(CvgDb *db, int64 seq, XLogRecPtr lsn, uint64 deps_version,
							 uint64 stable_version);
extern void cvg_commits_restart(CvgDb *db, int64 last_seq);
extern XLogRecPtr cvg_committed_lsn(const CvgDb *db);

#endif							/* CVG_SHMEM_OWN_COMMITS_H */
