/*-------------------------------------------------------------------------
 *
 * tool_lock.c
 *	  Making the advisory lock of a migration tool count on all reachable nodes.
 *
 * Many tools take an advisory lock, read their versions, and run what is missing in several
 * transactions.  The lock keeps out only the tools of this node, and a migration's claims end with
 * its transaction.  So two nodes could both commit a step that is recorded only afterwards.
 *
 * We take an exclusive advisory lock for a tool's if it is held while a session reads versions, and
 * that session has not used the application's tables yet.  At the session's first write it gets a
 * migrator of its own (core/schema/turns.h), with a claim.  A tool that finds nothing to do thus
 * asks no other node.
 *
 * A daemon that holds a lock and checks the version looks the same.  So the claim *lapses* a few
 * seconds after that write, or after a later command.  Only once the session has recorded a
 * version does it last until the lock is released.
 *
 * The second tool waits only briefly, and then fails.  It has locked tables by then that the first
 * may need, and what it has read is about to be outdated anyway.  But a lock on another connection
 * may be none of ours.  A session with such a lock that only writes rows waits for the lapse, and
 * fails only if the versions have changed, or the claim goes on.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "node/catalog/terms.h"
#include "node/catalog/versions.h"
#include "node/shmem/own_commits.h"
#include "node/shmem/stamps.h"
#include "node/shmem/turn_state.h"
#include "node/sql/sql.h"
#include "pgstat.h"
#include "schema/send/send_call.h"
#include "schema/turns/claim_names.h"
#include "schema/turns/stale_reads.h"
#include "schema/turns/tool_lock.h"
#include "schema/turns/tool_session.h"
#include "schema/turns/turn_wait.h"
#include "steps.h"
#include "storage/ipc.h"
#include "storage/log/attach.h"
#include "storage/table/user_tables.h"
#include "utils/lsyscache.h"

#define LAPSE_US	(5 * USECS_PER_SEC)

/* How long a session waits for another node's claim to lapse. */
#define OUTLAST_US	(LAPSE_US + 2 * USECS_PER_SEC)

bool		cvg_tool_lock_is_due = false;

/* The lock, from when it is found until it is released. */
static struct
{
	bool		is_found;
	LOCKTAG		tag;
	bool		is_own;			/* false if the tool has a second connection for it */
	int64		migrator;		/* the id of the one that claims it, or 0 */
	bool		has_recorded;	/* the session has written a version under it */
	bool		is_renewed;		/* this transaction keeps the claim from lapsing */
}			lock;

/* Return the migrator with the lock's claim, or NULL.  The caller holds CvgDb.lock. */
static CvgMigrator *
find_migrator(CvgDb *db)
{
	const CvgMigrator *migrator = cvg_turn_find(&cvg_db_turn(db)->own, lock.migrator);

	/* one that has lapsed stays listed for a while */
	return migrator != NULL && migrator->pid == MyProcPid ? unconstify(CvgMigrator *, migrator) :
		NULL;
}

/*
 * End a migrator's claim.  Whoever gets it next first applies what we have committed.  The caller
 * holds CvgDb.lock exclusively.
 */
static void
leave(CvgDb *db, CvgMigrator *migrator)
{
	CvgTurnState *state = cvg_db_turn(db);

	state->lapses_at[migrator - state->own.migrators] = 0;
	cvg_turn_leave(&state->own, migrator, migrator->granted != 0 ? cvg_committed_seq(db) : 0);
	cvg_turn_note_migrator(db);
}

/* Set when our claim lapses; 0 means never.  Returns false if it has lapsed already. */
static bool
set_lapse(int64 at)
{
	CvgDb	   *db = cvg_db_find(MyDatabaseId);
	CvgMigrator *migrator = NULL;

	if (db == NULL)
		return false;
	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	if ((migrator = find_migrator(db)) != NULL)
		cvg_db_turn(db)->lapses_at[migrator - cvg_db_turn(db)->own.migrators] = at;
	LWLockRelease(&db->lock);
	return migrator != NULL;
}

void
cvg_tool_locks_tend(CvgDb *db)
{
	int64		now = cvg_boot_clock();
	bool		any = false;

	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	for (int i = 0; i < CVG_MAX_MIGRATORS; i++)
	{
		if (cvg_db_turn(db)->lapses_at[i] == 0 || cvg_db_turn(db)->lapses_at[i] > now)
			continue;
		cvg_db_turn(db)->own.migrators[i].pid = 0;
		leave(db, &cvg_db_turn(db)->own.migrators[i]);
		any = true;
	}
	LWLockRelease(&db->lock);
	if (any)
		cvg_turn_announce(db);
}

/* End the claim, if there is one. */
static void
end_claim(void)
{
	CvgDb	   *db = lock.migrator != 0 ? cvg_db_find(MyDatabaseId) : NULL;
	CvgMigrator *migrator;

	if (db != NULL)
	{
		LWLockAcquire(&db->lock, LW_EXCLUSIVE);
		if ((migrator = find_migrator(db)) != NULL)
			leave(db, migrator);
		LWLockRelease(&db->lock);
		cvg_turn_announce(db);
	}
	lock.migrator = 0;
}

/* End the claim when the session ends.  A callback for before_shmem_exit(). */
static void
end_claim_at_exit(int code, Datum arg)
{
	LWLockReleaseAll();
	end_claim();
}

/* Is the lock still held? */
static bool
is_held(void)
{
	return lock.is_own ? cvg_lock_is_mine(&lock.tag, ExclusiveLock) :
		LockWaiterCount(&lock.tag) > 0;		/* it counts the holders too */
}

/* After each transaction of a session with such a lock, forget the lock, or set the lapse. */
void
cvg_tool_lock_after_locks(bool committed)
{
	CVG_ASSERT_ARMED(lock.is_found);
	if (!lock.is_found)
		return;
	if (!is_held())
	{
		end_claim();
		lock.is_found = lock.has_recorded = cvg_tool_lock_is_due = false;
		cvg_disarm(CVG_ON_TOOL_LOCK);
	}

	/* nothing tells an idle session that another connection has released the lock */
	else if (lock.is_renewed && !(lock.has_recorded && lock.is_own))
		(void) set_lapse(cvg_boot_clock() + LAPSE_US);
	lock.is_renewed = false;
}

/*
 * Look for an exclusive advisory lock, and set lock.tag and lock.is_own if there is one.  Besides
 * our own, that is the lock of an idle connection which our client has opened after this one.
 */
static bool
look_up_lock(void)
{
	List	   *rows = cvg_trusted_rows(
		"SELECT l.classid, l.objid, l.objsubid, l.pid = pg_backend_pid()"
		" FROM pg_locks l JOIN pg_stat_activity a USING (pid), pg_stat_activity me"
		" WHERE l.locktype = 'advisory' AND l.mode = 'ExclusiveLock' AND l.granted"
		"   AND me.pid = pg_backend_pid() AND l.database = me.datid"
		"   AND (a.pid = me.pid OR (a.state = 'idle' AND a.backend_start > me.backend_start"
		"     AND (a.usesysid, a.client_addr, a.application_name)"
		"       IS NOT DISTINCT FROM (me.usesysid, me.client_addr, me.application_name)))"
		" ORDER BY 4 DESC, 1, 2 LIMIT 1", "");
	char	  **row = rows != NIL ? linitial(rows) : NULL;

	pgstat_clear_backend_activity_snapshot();
	if (row == NULL)
		return false;
	SET_LOCKTAG_ADVISORY(lock.tag, MyDatabaseId, atooid(row[0]), atooid(row[1]), atoi(row[2]));
	lock.is_own = row[3][0] == 't';
	return true;
}

void
cvg_tool_lock_find(void)
{
	CvgToolSession session = cvg_tool_session();

	if (lock.migrator != 0 || !session.is_untouched || IsInParallelMode() ||
		!cvg_sends_commands() || !OidIsValid(cvg_registered_root(session.versions)))
		return;
	lock.is_found = cvg_tool_lock_is_due = lock.is_found || look_up_lock();
	if (lock.is_found)
		cvg_arm_lastingly(CVG_ON_TOOL_LOCK);
}

/*
 * Return the name in the lock's claim, which follows from that of the version table.  The lock's
 * key would not do: tools derive it from the name of the database, which may differ by node.
 */
static uint32
claim_name(void)
{
	return cvg_claim_name("pg_locks", cvg_qualified_name(cvg_tool_session().versions));
}

/* Add a migrator with the claim to the node's turn, and return it; NULL if there is no room. */
static CvgMigrator *
begin_claim(CvgDb *db)
{
	static bool has_callback = false;
	CvgStamp	now = cvg_stamp_draw(db);
	uint32		node = cvg_claim_name(NULL, db->node_name);
	uint32		name = claim_name();
	CvgMigrator *migrator = NULL;
	CvgTurn    *own;

	if (!has_callback)
		before_shmem_exit(end_claim_at_exit, 0);
	has_callback = true;
	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	own = &cvg_db_turn(db)->own;
	cvg_turn_note_migrator(db);
	if (own->nclaims < CVG_MAX_CLAIMS - CVG_MAX_MIGRATORS)
		migrator = cvg_turn_enter(own, now, node);
	if (migrator != NULL)
	{
		migrator->pid = MyProcPid;
		lock.migrator = migrator->id;
		own->claims[own->nclaims++] = (CvgTurnClaim) {
			migrator->ticket, name, (uint8) (migrator - own->migrators), CVG_CLAIM_CHANGES
		};
	}
	LWLockRelease(&db->lock);
	return migrator;
}

/* Do nothing.  A wait that is brief needs no new ticket to get out of a deadlock. */
static void
keep_ticket(void)
{
}

/* Wait until the claim is granted; or return false if another tool still has it after "until". */
static bool
await_claim(CvgDb *db, CvgMigrator *migrator, int64 until)
{
	CvgAwait	await = {db, migrator, &(CvgPace) {0}, keep_ticket,
						 CVG_AWAIT_QUIETLY | CVG_AWAIT_BRIEFLY};
	volatile bool is_clear = false;

	PG_TRY();
	{
		do
			is_clear = cvg_await_nodes(&await);
		while (!is_clear && cvg_boot_clock() < until);
	}
	PG_CATCH();
	{
		end_claim();
		PG_RE_THROW();
	}
	PG_END_TRY();
	if (!is_clear)
		return false;
	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	cvg_turn_grant(&cvg_db_turn(db)->own, migrator);
	migrator->is_waiting = 0;
	LWLockRelease(&db->lock);
	cvg_turn_announce(db);
	return true;
}

void
cvg_tool_lock_claim(CvgToolWrite write)
{
	CvgMigrator *migrator;
	CvgDb	   *db;
	bool		may_be_none = write == CVG_TOOL_WRITES_ROWS && !lock.is_own;

	if (cvg_tool_lock_is_due && lock.migrator != 0)
	{
		lock.has_recorded |= write == CVG_TOOL_RECORDS;
		if (!lock.is_renewed && (lock.has_recorded || write != CVG_TOOL_WRITES_ROWS))
			cvg_tool_lock_is_due = lock.is_renewed = set_lapse(0);
		return;
	}
	if (!cvg_tool_lock_is_due || !cvg_sends_commands() || cvg_own_branch() != NULL || !is_held() ||
		get_rel_name(cvg_tool_session().versions) == NULL)
		return;
	db = cvg_db();
	(void) cvg_members_known_soon(db);
	migrator = begin_claim(db);
	if (migrator != NULL &&
		!await_claim(db, migrator, may_be_none ? cvg_boot_clock() + OUTLAST_US : 0))
	{
		end_claim();
		cvg_tool_lock_is_due = false;
		ereport(ERROR,
				(errcode(ERRCODE_T_R_SERIALIZATION_FAILURE),
				 errmsg("could not serialize access due to a migration of another node"),
				 errdetail("A migration tool is running there, under an advisory lock."),
				 errhint("Start the migration again when that one has ended.")));
	}
	cvg_tool_lock_is_due = lock.is_renewed = migrator != NULL;
	lock.has_recorded = write == CVG_TOOL_RECORDS;
	cvg_stale_check_table(cvg_tool_session().versions);
}
