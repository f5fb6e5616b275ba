/*-------------------------------------------------------------------------
 *
 * own_commits.h
 *	  The seqs of this node's own transactions, and the log segment that takes new entries.
 *
 * Covered by CvgDb.commit_lock.  storage/log/xactlog.c advances it at each commit.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SHMEM_OWN_COMMITS_H
#define CVG_SHMEM_OWN_COMMITS_H

#include "node/compat.h"

#include "node/shmem.h"

typedef struct CvgOwnCommits
{
	int64		last_seq;		/* taken */
	int64		last_committed_seq;
	XLogRecPtr	last_commit_lsn;	/* flush to here before telling anyone */
	uint64		stable_logged;	/* cvg_stable_version() known to be in a committed entry */
	uint64		deps_logged;	/* cvg_progress_version() likewise */
	int32		log_segment;	/* changed under CvgDb.lock, and read without a lock */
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

/* The last own seq that was taken, and the last that has committed.  They take commit_lock. */
extern int64 cvg_last_seq(CvgDb *db);
extern int64 cvg_committed_seq(CvgDb *db);

#endif							/* CVG_SHMEM_OWN_COMMITS_H */
