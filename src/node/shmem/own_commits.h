/*-------------------------------------------------------------------------
 *
 * own_commits.h
 *	  The seqs of this node's own transactions, and the log segment that takes new entries.
 *
 * A transaction that has written replicated rows adds one entry to the change log when it commits
 * (storage/log/xactlog.c).  It takes the entry's number, the seq, under CvgDb.commit_lock, and
 * stores the seq in its backend's in-flight slot (CvgInflight in shmem.h) before it releases the
 * lock.  It ends without a lock: it first raises the values in CvgEndedCommits, and then clears its
 * slot.
 *
 * Nobody scans the slots under the lock, so readers depend on that order.  If a seq was taken
 * before a scan began, and the scan does not find it, then its transaction has ended.  If that has
 * committed, CvgEndedCommits includes it when it is read after the scan.
 *
 * Of its dependencies and the stable clock, an entry carries only what has changed since the
 * versions (origin_slots.h) that committed entries have carried.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SHMEM_OWN_COMMITS_H
#define CVG_SHMEM_OWN_COMMITS_H

#include "node/compat.h"

#include "node/shmem.h"

/*
 * The highest values among this node's committed entries.  Within an incarnation, each only grows.
 */
typedef struct CvgEndedCommits
{
	pg_atomic_uint64 seq;		/* the highest committed seq */
	pg_atomic_uint64 lsn;		/* WAL must be flushed to here before other nodes learn of that
								 * seq */
	pg_atomic_uint64 stable_logged; /* cvg_stable_version() up to which committed entries carry the
									 * stable clock */
	pg_atomic_uint64 deps_logged;	/* cvg_progress_version() up to which they carry the
									 * dependencies */
} CvgEndedCommits;

/* The shared state of one database's own commits. */
typedef struct CvgOwnCommits
{
	/* under CvgDb.commit_lock */
	int64		last_seq;		/* the last seq that was taken, committed or not */
	CvgStamp	horizon;		/* own writes up to this timestamp are in entries up to last_seq */
	TimestampTz horizon_at;		/* when a commit last computed "horizon"; also read without the
								 * lock */

	int32		log_segment;	/* changed under CvgDb.lock, and read without a lock */
	CvgEndedCommits ended CVG_NEW_CACHE_LINE;
} CvgOwnCommits;

extern CvgDbArea cvg_commits_area;

/* Return the state of a database's own commits.  The caller holds CvgDb.commit_lock. */
static inline CvgOwnCommits *
cvg_db_commits(const CvgDb *db)
{
	Assert(LWLockHeldByMe(unconstify(LWLock *, &db->commit_lock)));
	return cvg_db_area(&cvg_commits_area, db);
}

/*
 * Return the state of a database's own commits without the lock.  This is for readers that can do
 * with an earlier value: within an incarnation, all values only grow.
 */
static inline CvgOwnCommits *
cvg_db_commits_unlocked(const CvgDb *db)
{
	return cvg_db_area(&cvg_commits_area, db);
}

/* Return the log segment that takes new entries.  Needs no lock. */
static inline int32
cvg_current_segment(const CvgDb *db)
{
	return cvg_db_commits_unlocked(db)->log_segment;
}

/* Set the log segment that takes new entries.  The caller holds CvgDb.lock exclusively. */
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
 * Read an in-flight slot without a lock.  If it has a transaction that writes to this database,
 * return the lower bound of that transaction's timestamps, and set *seq to its seq, or to 0 if it
 * has none yet.  Otherwise return 0.  *seq may belong to a later transaction of the same backend
 * than the result does; the earlier one has ended then.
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

/* Return the last own seq that was taken, committed or not.  Takes CvgDb.commit_lock. */
extern int64 cvg_last_seq(CvgDb *db);

/*
 * Record that an own entry has committed: its seq, the end of its commit record in WAL, and the
 * versions of the two clocks that it carries, or 0.  Takes no lock, and cannot fail.
 */
extern void cvg_commit_ended(CvgDb *db, int64 seq, XLogRecPtr lsn, uint64 deps_version,
							 uint64 stable_version);

/*
 * Reset the state, so that seqs continue after last_seq, the last one that the log has of this
 * incarnation.  The caller holds CvgDb.commit_lock exclusively, and no seq is in flight.
 */
extern void cvg_commits_restart(CvgDb *db, int64 last_seq);

/*
 * Return the WAL position that must be flushed before other nodes learn of a committed own entry.
 */
extern XLogRecPtr cvg_committed_lsn(const CvgDb *db);

#endif							/* CVG_SHMEM_OWN_COMMITS_H */
