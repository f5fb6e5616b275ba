/*-------------------------------------------------------------------------
 *
 * own_commits.c
 *	  The seqs of this node's own transactions, and the log segment that takes new entries.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/shmem/own_commits.h"

CvgDbArea	cvg_commits_area = {"pg_converge own commits", sizeof(CvgOwnCommits)};

void
cvg_current_segment_set(CvgDb *db, int32 segment)
{
	Assert(LWLockHeldByMeInMode(&db->lock, LW_EXCLUSIVE));
	cvg_db_commits_unlocked(db)->log_segment = segment;
}

int64
cvg_last_seq(CvgDb *db)
{
	int64		seq;

	LWLockAcquire(&db->commit_lock, LW_SHARED);
	seq = cvg_db_commits(db)->last_seq;
	LWLockRelease(&db->commit_lock);
	return seq;
}

int64
cvg_committed_seq(CvgDb *db)
{
	int64		seq;

	LWLockAcquire(&db->commit_lock, LW_SHARED);
	seq = cvg_db_commits(db)->last_committed_seq;
	LWLockRelease(&db->commit_lock);
	return seq;
}
