/*-------------------------------------------------------------------------
 *
 * own_commits.c
 *	  The seqs of this node's own transactions, and the log segment that takes new entries.
 *
 * See own_commits.h for what each exported function does.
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

/* Atomically raise a value to "target", unless it is at least that large. */
static inline void
raise_to(pg_atomic_uint64 *value, uint64 target)
{
	uint64		now = pg_atomic_read_u64(value);

	while (now < target && !pg_atomic_compare_exchange_u64(value, &now, target))
		;
}

void
cvg_commit_ended(CvgDb *db, int64 seq, XLogRecPtr lsn, uint64 deps_version, uint64 stable_version)
{
	CvgEndedCommits *ended = &cvg_db_commits_unlocked(db)->ended;

	/* a reader that has seen the seq flushes WAL up to lsn, so lsn must be raised first */
	raise_to(&ended->lsn, lsn);
	pg_memory_barrier();
	raise_to(&ended->seq, (uint64) seq);
	raise_to(&ended->deps_logged, deps_version);
	raise_to(&ended->stable_logged, stable_version);
}

void
cvg_commits_restart(CvgDb *db, int64 last_seq)
{
	CvgOwnCommits *commits = cvg_db_commits(db);

	Assert(LWLockHeldByMeInMode(&db->commit_lock, LW_EXCLUSIVE));
	commits->last_seq = last_seq;
	commits->horizon = commits->horizon_at = 0;
	pg_atomic_write_u64(&commits->ended.seq, (uint64) last_seq);

	/*
	 * the clocks in the log may be from another incarnation, so the next entry carries them whole
	 */
	pg_atomic_write_u64(&commits->ended.deps_logged, 0);
	pg_atomic_write_u64(&commits->ended.stable_logged, 0);
}

XLogRecPtr
cvg_committed_lsn(const CvgDb *db)
{
	return cvg_ended_read(&cvg_db_commits_unlocked(db)->ended.lsn);
}
