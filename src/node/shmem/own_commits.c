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

/* Return the last own seq that was taken.  Takes commit_lock. */
int64
cvg_last_seq(CvgDb *db)
{
	int64		seq;

	LWLockAcquire(&db->commit_lock, LW_SHARED);
	seq = cvg_db_commits(db)->last_seq;
	LWLockRelease(&db->commit_lock);
	return seq;
}

/* Make a value at least as large as "target". */
static inline void
raise_to(pg_atomic_uint64 *value, uint64 target)
{
	uint64		now = pg_atomic_read_u64(value);

	while (now < target && !pg_atomic_compare_exchange_u64(value, &now, target))
		;
}

/*
 * Record that an own entry has committed: its seq, the end of its commit record, and the versions
 * of the clocks that it carries, or 0.  Takes no lock, and cannot fail.
 */
void
cvg_commit_ended(CvgDb *db, int64 seq, XLogRecPtr lsn, uint64 deps_version, uint64 stable_version)
{
	CvgEndedCommits *ended = &cvg_db_commits_unlocked(db)->ended;

	/* whoever has seen the seq flushes up to the position, so that comes first */
	raise_to(&ended->lsn, lsn);
	pg_memory_barrier();
	raise_to(&ended->seq, (uint64) seq);
	raise_to(&ended->deps_logged, deps_version);
	raise_to(&ended->stable_logged, stable_version);
}

/*
 * Continue after the last seq that the log has of this incarnation.  The caller holds commit_lock,
 * and no seq is in flight.
 */
void
cvg_commits_restart(CvgDb *db, int64 last_seq)
{
	CvgOwnCommits *commits = cvg_db_commits(db);

	commits->last_seq = last_seq;
	commits->horizon = commits->horizon_at = 0;
	pg_atomic_write_u64(&commits->ended.seq, (uint64) last_seq);

	/* what the log has of these may be from another incarnation */
	pg_atomic_write_u64(&commits->ended.deps_logged, 0);
	pg_atomic_write_u64(&commits->ended.stable_logged, 0);
}

/* Return the WAL position that must be flushed before anybody is told of a committed own entry. */
XLogRecPtr
cvg_committed_lsn(const CvgDb *db)
{
	return cvg_ended_read(&cvg_db_commits_unlocked(db)->ended.lsn);
}
