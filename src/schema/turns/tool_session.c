/*-------------------------------------------------------------------------
 *
 * tool_session.c
 *	  What this session has read and committed, as far as that tells a migration tool.
 *
 * Only a tool's habits tell its step from an application's work.  It reads its versions, and the
 * next thing that it commits is the step.  An application may read them too when it starts, but
 * then goes on to its own tables.  When in doubt we take a transaction for the application's, and a
 * record for that of a step which has committed, so that doubt refuses nothing.
 *
 * Some tools record on another connection of their pool, and some scripts open a session for each
 * statement.  So the node also remembers in which schemas a step is *open*: tables were changed
 * there, and no record has followed.
 *
 * stale_reads.c tells us of reads, and deeds.c of commits.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "core/base/backoff.h"
#include "node/shmem/turn_state.h"
#include "replication/capture/written_tables.h"
#include "schema/turns/tool_session.h"
#include "steps.h"
#include "storage/log/attach.h"
#include "storage/proc.h"
#include "utils/lsyscache.h"
#include "utils/memutils.h"

/* What this session has done.  Its *work* is the number of its commits that may be steps. */
static struct
{
	uint64		no_work;		/* commits that have recorded, or written only tools' tables */
	Oid			versions;		/* the version table that it has last read or recorded in */
	TimestampTz looked_at;		/* when that was */
	uint64		work_at_look;	/* its work then */
	uint64		work_at_start;	/* and at its last record, or else at its first read */
	LocalTransactionId read_other_in;	/* the first transaction since then to read another table */
	bool		has_read_other; /* ever */
	bool		is_marked;		/* its last record had no step, which may thus be yet to come */
	TimestampTz begun_at;		/* when it last recorded on a side that may not deploy */
}			session;

/* What this transaction adds to that if it commits; the list is in TopTransactionContext. */
static struct
{
	bool		is_set;
	CvgToolCommit commit;
	Oid			schema;			/* of commit.recorded */
	bool		is_mark;
}			pending;

/* Return the session's work so far. */
static uint64
work(void)
{
	return cvg_written_commits() - session.no_work;
}

/* Was a time, which may be 0, so shortly before this transaction that one run can have both? */
static bool
is_recent(TimestampTz at)
{
	return at != 0 && !cvg_has_passed(at, Max(at, GetCurrentTransactionStartTimestamp()),
									  CVG_TOOL_PAUSE_MS);
}

void
cvg_tool_reads_versions(Oid relid)
{
	if (session.looked_at == 0)
		session.work_at_start = work();
	session.versions = relid;
	session.looked_at = GetCurrentTimestamp();
	session.work_at_look = work();
	session.read_other_in = InvalidLocalTransactionId;
}

void
cvg_tool_reads_other(void)
{
	session.has_read_other = true;
	if (session.read_other_in == InvalidLocalTransactionId)
		session.read_other_in = CVG_MY_LXID();
}

CvgToolSession
cvg_tool_session(void)
{
	bool		has_worked = session.looked_at != 0 && work() > session.work_at_look;

	return (CvgToolSession) {
		.versions = session.versions,
		.is_untouched = !session.has_read_other && !has_worked && work() == session.work_at_start,
		.has_just_looked = is_recent(session.looked_at) && !has_worked &&
			(session.read_other_in == InvalidLocalTransactionId ||
			 session.read_other_in == CVG_MY_LXID()),
		.has_open_step = has_worked || (session.is_marked && is_recent(session.looked_at)),
		.has_begun = is_recent(session.begun_at)
	};
}

/* Return the shared slot for the open step of a schema.  The caller holds CvgDb.lock. */
static CvgOpenStep *
open_step(CvgDb *db, Oid schema)
{
	return &cvg_db_turn(db)->open_steps[schema % CVG_MAX_OPEN_STEPS];
}

bool
cvg_tool_may_follow_step(Oid versions)
{
	CvgDb	   *db = cvg_db();
	Oid			schema = get_rel_namespace(versions);
	CvgOpenStep step;

	LWLockAcquire(&db->lock, LW_SHARED);
	step = *open_step(db, schema);
	LWLockRelease(&db->lock);
	return work() > session.work_at_start ||
		(step.schema == schema && is_recent(step.at) &&
		 (step.was_apart || step.at >= MyStartTimestamp));
}

void
cvg_tool_commits(CvgToolCommit commit)
{
	MemoryContext old;

	pending.schema = get_rel_namespace(commit.recorded);
	pending.is_mark = commit.only_records && !session.is_marked &&
		!cvg_tool_may_follow_step(commit.recorded);
	old = MemoryContextSwitchTo(TopTransactionContext);
	commit.reshaped = list_copy(commit.reshaped);
	MemoryContextSwitchTo(old);
	pending.commit = commit;
	pending.is_set = true;
	cvg_arm(CVG_ON_DDL);
}

/* Tell the other sessions which schemas have an open step after this transaction. */
static void
publish_steps(const CvgToolCommit *commit)
{
	CvgDb	   *db = cvg_db_find(MyDatabaseId);

	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	foreach_oid(schema, commit->reshaped)
		*open_step(db, schema) = (CvgOpenStep) {schema, commit->is_apart, GetCurrentTimestamp()};
	if (open_step(db, pending.schema)->schema == pending.schema)
		*open_step(db, pending.schema) = (CvgOpenStep) {0};
	LWLockRelease(&db->lock);
}

/* After a commit, add the transaction to what the session has done.  It is counted by now. */
void
cvg_tool_session_at_end(CvgXactEnd end)
{
	const CvgToolCommit *commit = &pending.commit;

	CVG_ASSERT_ARMED(pending.is_set);
	if (pending.is_set && end == CVG_COMMITTED)
	{
		session.no_work += OidIsValid(commit->recorded) || commit->only_tools_tables;
		if (OidIsValid(commit->recorded))
		{
			cvg_tool_reads_versions(commit->recorded);
			session.work_at_start = work();
			session.is_marked = pending.is_mark;
			session.begun_at = commit->may_not_deploy ? session.looked_at : 0;
		}
		if (OidIsValid(commit->recorded) || commit->reshaped != NIL)
			publish_steps(commit);
	}
	pending.is_set = false;
}
