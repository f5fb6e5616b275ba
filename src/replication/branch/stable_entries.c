/*-------------------------------------------------------------------------
 *
 * stable_entries.c
 *	  How branches learn the stable clock, which only offices compute.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/catalog/roster.h"
#include "node/catalog/terms.h"
#include "node/shmem/member_slots.h"
#include "node/shmem/origin_slots.h"
#include "node/shmem/own_commits.h"
#include "node/sql/sql.h"
#include "replication/branch/stable_entries.h"
#include "storage/log/xactlog.h"

void
cvg_stable_entries_tend(CvgDb *db)
{
	static uint64 done_version = 0;
	static uint64 done_members = 0;
	uint64		version = cvg_stable_version(db);
	uint64		members = cvg_members_version(db);

	if ((version == done_version && members == done_members) ||
		cvg_ended_read(&cvg_db_commits_unlocked(db)->ended.stable_logged) >= version)
		return;
	cvg_sql_begin();
	cvg_terms_refresh();
	if (cvg_branches() != NIL && cvg_own_branch() == NULL && cvg_takes_writes(db))
	{
		(void) cvg_xactlog_stamp(db);
		cvg_xactlog_announce(0, cvg_slice(NULL, 0));
	}
	cvg_sql_end();
	done_version = version;
	done_members = members;
}
