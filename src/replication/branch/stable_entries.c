/*-------------------------------------------------------------------------
 *
 * stable_entries.c
 *	  How branches learn the stable clock, which only offices compute.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "core/base/backoff.h"
#include "node/catalog/roster.h"
#include "node/catalog/terms.h"
#include "node/shmem/origin_slots.h"
#include "node/shmem/own_commits.h"
#include "node/shmem/peer_slots.h"
#include "node/sql/sql.h"
#include "replication/branch/stable_entries.h"
#include "storage/log/xactlog.h"
#include "utils/timestamp.h"

void
cvg_stable_entry_request(CvgDb *db)
{
	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	cvg_db_peers(db)->owes_stable = true;
	LWLockRelease(&db->lock);
}

/* Was an entry requested since the last call? */
static bool
take_request(CvgDb *db)
{
	/* only the manager clears the flag, and does so before it reads the clock */
	if (!cvg_db_peers_unlocked(db)->owes_stable)
		return false;
	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	cvg_db_peers(db)->owes_stable = false;
	LWLockRelease(&db->lock);
	return true;
}

void
cvg_stable_entries_tend(CvgDb *db)
{
	static TimestampTz done_at = 0; /* 0 also after a start, which may have lost a request */
	TimestampTz now = GetCurrentTimestamp();
	bool		is_done = true;

	if (take_request(db))
		done_at = 0;
	if (!cvg_has_passed(done_at, now, SECS_PER_DAY * INT64CONST(1000)))
		return;
	if (cvg_ended_read(&cvg_db_commits_unlocked(db)->ended.stable_logged) < cvg_stable_version(db))
	{
		cvg_sql_begin();
		cvg_terms_refresh();
		if (cvg_branches() != NIL && cvg_own_branch() == NULL && (is_done = cvg_takes_writes(db)))
		{
			(void) cvg_xactlog_stamp(db);
			cvg_xactlog_announce(0, cvg_slice(NULL, 0));
		}
		cvg_sql_end();
	}
	if (is_done)
		done_at = now;
}
