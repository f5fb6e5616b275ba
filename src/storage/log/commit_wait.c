/*-------------------------------------------------------------------------
 *
 * commit_wait.c
 *	  Making COMMIT wait until enough nodes have the transaction.
 *
 * With converge.write_consistency above "one", COMMIT returns once that many nodes have applied and
 * flushed the transaction, or after converge.consistency_timeout.  It is already committed here,
 * and spreads whatever the outcome of the wait.
 *
 * We wait in a resource release callback, after the locks are released.  The rows are visible by
 * then and nobody waits for us, so applying, here or elsewhere, needs nothing that we hold.
 *
 * It is too late to abort, so an ERROR would bring the server down.  Like the server's wait for
 * standbys, we check the interrupt flags ourselves and allocate nothing.  We also avoid condition
 * variables, which end the process when the postmaster dies.
 *
 * A member acknowledges entries by asking for later ones.  The backend that serves it sets the
 * latches of the sessions whose entries that covers (cvg_reach_tell()), and each of them counts the
 * members for itself.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "core/base/backoff.h"
#include "node/backend/errors.h"
#include "node/backend/wait_event.h"
#include "node/guc.h"
#include "node/shmem/member_slots.h"
#include "port/pg_bitutils.h"
#include "steps.h"
#include "storage/condition_variable.h"
#include "storage/log/acks.h"
#include "storage/log/attach.h"
#include "storage/log/commit_wait.h"
#include "tcop/tcopprot.h"
#include "utils/resowner.h"
#include "utils/timestamp.h"

/* Names of nodes in a warning; what does not fit is cut off. */
#define NAMES_LEN	1024

CvgLastWrite cvg_last_write;

typedef struct CommitWaits
{
	pg_atomic_uint32 waiting;	/* commits that wait for other nodes; never reset */
	CvgAdaptive adaptive;		/* under CvgDb.lock */
} CommitWaits;

static CvgDbArea area = {
	"pg_converge commit waits", sizeof(CommitWaits), offsetof(CommitWaits, adaptive)
};

static CvgDb *due = NULL;		/* cvg_last_write is to be waited for */

/* For further puts of a transaction, all members count. */
#define MAX_PUTS	16

/* Changes that must reach the owners of their key. */
typedef struct Put
{
	int64		from;			/* the number of changes in the transaction before it */
	int64		until;			/* and after it */
	CvgLevel	level;
	CvgOwners	owners;
} Put;

typedef struct Puts
{
	int			n;
	uint32		more;			/* a bit for each level of those that did not fit, as one level need
								 * not imply another */
	bool		adaptive;		/* one of them was asked for as that */
	Put			puts[MAX_PUTS];
} Puts;

static Puts put;				/* of the current transaction */

/* What cvg_last_write is to reach: its puts, and a level for all its other changes. */
static Puts last;
static CvgLevel last_rest;

typedef enum Outcome
{
	REACHED,
	TIMED_OUT,
	CANCELED,
	TERMINATED,
	ABANDONED					/* there is no server any more */
} Outcome;

static inline pg_atomic_uint32 *
waiting_of(CvgDb *db)
{
	return &((CommitWaits *) cvg_db_area(&area, db))->waiting;
}

/* The caller holds CvgDb.lock. */
static CvgAdaptive *
adaptive_of(CvgDb *db)
{
	Assert(LWLockHeldByMe(&db->lock));
	return &((CommitWaits *) cvg_db_area(&area, db))->adaptive;
}

bool
cvg_commits_wait(CvgDb *db)
{
	return pg_atomic_read_u32(waiting_of(db)) != 0;
}

CvgAdaptive
cvg_adaptive_get(CvgDb *db)
{
	CvgAdaptive copy;

	LWLockAcquire(&db->lock, LW_SHARED);
	copy = *adaptive_of(db);
	LWLockRelease(&db->lock);
	return copy;
}

/* ----------------------------------------------------------------
 *		Counting nodes
 * ----------------------------------------------------------------
 */

/* The caller holds CvgDb.lock. */
int
cvg_voters(CvgDb *db, CvgHasFn has, const void *arg, CvgVoter *voters,
		   const CvgMemberSlot **members)
{
	int			n = 0;

	if (members != NULL)
		members[n] = NULL;
	voters[n++] = (CvgVoter) {cvg_topology_datacenter(&cvg_topology, db->node_name), true};
	cvg_foreach_member(m, db)
	{
		if (!cvg_member_counts(m))
			continue;
		if (members != NULL)
			members[n] = m;
		voters[n++] = (CvgVoter) {cvg_topology_datacenter(&cvg_topology, m->node_name),
								  has != NULL && has(db, m, arg)};
	}
	return n;
}

/* The caller holds CvgDb.lock. */
bool
cvg_has_write(CvgDb *db, const CvgMemberSlot *member, const void *arg)
{
	const CvgLastWrite *write = arg;

	return cvg_acks_member_has(db, member, write->origin, write->seq);
}

void
cvg_reach_check(CvgDb *db)
{
	CvgVoter	voters[CVG_MAX_MEMBERS + 1];
	int			nvoters;

	if (likely(cvg_write_level <= CVG_LEVEL_ONE))
		return;

	/* registering a wait event can fail, so do it before the commit */
	(void) cvg_wait_event(CVG_WAIT_COMMIT);
	cvg_await_members(db);
	if (cvg_write_level == CVG_LEVEL_ADAPTIVE)
		return;
	LWLockAcquire(&db->lock, LW_SHARED);
	nvoters = cvg_voters(db, NULL, NULL, voters, NULL);
	LWLockRelease(&db->lock);
	if (!cvg_level_possible(cvg_write_level, nvoters))
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("not enough nodes for converge.write_consistency = '%s'",
						cvg_level_name(cvg_write_level)),
				 errdetail_plural("There is %d node.", "There are %d nodes.", nvoters, nvoters)));
}

/* ----------------------------------------------------------------
 *		Keys that some nodes answer for
 * ----------------------------------------------------------------
 */

bool
cvg_owners_reached(CvgDb *db, CvgLevel level, const CvgOwners *owners, const CvgVoter *voters,
				   const CvgMemberSlot **members, int nvoters)
{
	CvgVoter	counted[CVG_MAX_MEMBERS + 1];
	int			n = 0;

	for (int i = 0; i < nvoters; i++)
	{
		int			member = members[i] == NULL ? CVG_SELF : cvg_member_index(db, members[i]);

		for (int k = 0; k < owners->n; k++)
		{
			if (owners->members[k] == member)
				counted[n++] = voters[i];
		}
	}
	return cvg_level_reached_by(level, counted, n, voters[0].datacenter);
}

void
cvg_reach_put(CvgDb *db, CvgLevel asked, const CvgOwners *owners, int64 from, int64 until)
{
	CvgLevel	level = cvg_level_now(db, asked, true);

	(void) cvg_wait_event(CVG_WAIT_COMMIT); /* as above */
	put.adaptive |= asked == CVG_LEVEL_ADAPTIVE;
	if (put.n < MAX_PUTS)
		put.puts[put.n++] = (Put) {from, until, level, *owners};
	else
		put.more |= 1 << level;
}

/* Once a put did not fit, all members count, whatever is left. */
void
cvg_reach_undone(int64 changes)
{
	while (put.more == 0 && put.n > 0 && put.puts[put.n - 1].until > changes)
		put.n--;
	put.adaptive &= put.n > 0;
}

/* ----------------------------------------------------------------
 *		After the commit.  Nothing here may fail.
 * ----------------------------------------------------------------
 */

/* "adaptive" is a quorum, if it is more than this node. */
static CvgLevel
strictest(CvgLevel level)
{
	return level == CVG_LEVEL_ADAPTIVE ? CVG_LEVEL_QUORUM : level;
}

void
cvg_reach_committed(CvgDb *db, int32 origin, int64 seq, int64 changes)
{
	CvgLevel	highest = pg_leftmost_one_pos32(put.more | 1 << CVG_LEVEL_ANY);

	memcpy(&last, &put, offsetof(Puts, puts) + put.n * sizeof(Put));
	for (int i = 0; i < put.n; i++)
	{
		highest = Max(highest, put.puts[i].level);
		changes -= put.puts[i].until - put.puts[i].from;
	}
	last_rest = put.n > 0 && put.more == 0 && changes <= 0 ? CVG_LEVEL_ANY : cvg_write_level;
	cvg_last_write = (CvgLastWrite) {origin, seq, Max(strictest(last_rest), highest)};
	if (cvg_last_write.asked == CVG_LEVEL_QUORUM &&
		(last_rest == CVG_LEVEL_ADAPTIVE || put.adaptive))
		cvg_last_write.asked = CVG_LEVEL_ADAPTIVE;	/* which learns from this wait */
	due = last_rest > CVG_LEVEL_ONE || highest > CVG_LEVEL_ANY ? db : NULL;
}

void
cvg_reach_tell(CvgDb *db, int64 progress)
{
	int			dbno = db - cvg_shared->db;

	if (!cvg_commits_wait(db))
		return;
	for (int i = 0; i < cvg_inflight_used(); i++)
	{
		CvgInflight *slot = &cvg_shared->inflight[i];
		int64		seq = (int64) pg_atomic_read_u64(&slot->wait_seq);

		/* waking one whose wait has just ended is harmless */
		if (seq != 0 && seq <= progress && slot->wait_db == dbno)
			SetLatch(slot->wait_latch);
	}
}

/*
 * The highest level that the last write has yet to reach, or "any".  "rest" is the one for changes
 * other than puts.
 */
static CvgLevel
missed_level(CvgDb *db, CvgLevel rest)
{
	CvgVoter	voters[CVG_MAX_MEMBERS + 1];
	const CvgMemberSlot *members[CVG_MAX_MEMBERS + 1];
	int			nvoters;
	CvgLevel	missed = CVG_LEVEL_ALL;

	LWLockAcquire(&db->lock, LW_SHARED);
	nvoters = cvg_voters(db, cvg_has_write, &cvg_last_write, voters, members);
	LWLockRelease(&db->lock);
	while (missed > CVG_LEVEL_ANY &&
		   ((missed != rest && !(last.more >> missed & 1)) ||
			cvg_level_reached(missed, voters, nvoters)))
		missed--;
	for (Put *p = last.puts; p < last.puts + last.n; p++)
	{
		if (p->level > missed &&
			!cvg_owners_reached(db, p->level, &p->owners, voters, members, nvoters))
			missed = p->level;
	}
	return missed;
}

bool
cvg_last_write_reached(CvgDb *db)
{
	return missed_level(db, strictest(last_rest)) == CVG_LEVEL_ANY;
}

static Outcome
wait_for_members(CvgDb *db, CvgLevel level, TimestampTz deadline, CvgLevel *missed)
{
	for (;;)
	{
		int64		left;
		int			rc;

		ResetLatch(MyLatch);
		*missed = missed_level(db, level);
		if (*missed == CVG_LEVEL_ANY)
			return REACHED;
		if (ProcDiePending)
			return TERMINATED;
		if (QueryCancelPending)
		{
			QueryCancelPending = false;
			return CANCELED;
		}
		left = cvg_left_ms(deadline, GetCurrentTimestamp(), cvg_consistency_timeout_ms);
		if (left <= 0)
			return TIMED_OUT;
		rc = WaitLatch(MyLatch, WL_LATCH_SET | WL_TIMEOUT | WL_POSTMASTER_DEATH, left,
					   cvg_wait_event(CVG_WAIT_COMMIT));
		if (rc & WL_POSTMASTER_DEATH)
		{
			/* as in the server: end, and do not answer */
			ProcDiePending = true;
			whereToSendOutput = DestNone;
			return ABANDONED;
		}
	}
}

/* List the nodes that have the commit, or those that do not, in the caller's buffer. */
static void
list_names(CvgDb *db, bool have, char *names)
{
	CvgVoter	voters[CVG_MAX_MEMBERS + 1];
	const CvgMemberSlot *members[CVG_MAX_MEMBERS + 1];
	int			nvoters;
	size_t		len = 0;

	names[0] = '\0';
	LWLockAcquire(&db->lock, LW_SHARED);
	nvoters = cvg_voters(db, cvg_has_write, &cvg_last_write, voters, members);
	for (int i = 0; i < nvoters && len < NAMES_LEN; i++)
	{
		if (voters[i].has == have)
			len += snprintf(names + len, NAMES_LEN - len, "%s\"%s\"", len > 0 ? ", " : "",
							members[i] == NULL ? db->node_name : members[i]->node_name);
	}
	LWLockRelease(&db->lock);
	if (len == 0)
		strlcpy(names, "none", NAMES_LEN);
}

static void
warn(CvgDb *db, Outcome outcome, CvgLevel missed)
{
	char		have[NAMES_LEN];
	char		lack[NAMES_LEN];

	list_names(db, true, have);
	list_names(db, false, lack);
	ereport(WARNING,
			(errcode(CVG_ERRCODE_NOT_REACHED),
			 outcome == TIMED_OUT ?
				 errmsg("commit did not reach consistency level \"%s\" within %d ms",
						cvg_level_name(missed == strictest(cvg_last_write.asked) ?
										   cvg_last_write.asked :
										   missed),
						cvg_consistency_timeout_ms) :
				 outcome == CANCELED ?
				 errmsg("canceling wait for replication due to user request") :
				 errmsg("terminating connection while waiting for replication"),
			 errdetail("Confirmed by: %s; not confirmed by: %s.", have, lack),
			 errhint("The transaction has already committed locally and will still be replicated; "
					 "see converge.last_write().")));
}

void
cvg_level_count(CvgDb *db, CvgLevel asked, bool commit, bool reached, int64 us)
{
	CvgLevelStats *stats = &cvg_figures(db)->levels[asked];
	CvgAdaptiveChange change = CVG_ADAPTIVE_STAYS;

	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	stats->commits += commit;
	stats->statements += !commit;
	stats->reached += reached;
	stats->timeouts += !reached;
	cvg_histogram_add(&stats->waits, us);
	if (asked == CVG_LEVEL_ADAPTIVE)
		change = cvg_adaptive_add(adaptive_of(db), us, !reached, GetCurrentTimestamp());
	LWLockRelease(&db->lock);
	if (change == CVG_ADAPTIVE_BACK)
		ereport(LOG, (errmsg("consistency level \"adaptive\" has returned to \"quorum\"")));
	else if (change != CVG_ADAPTIVE_STAYS)
		ereport(LOG,
				(errmsg("consistency level \"adaptive\" has fallen back to \"one\" until the other "
						"nodes recover"),
				 change == CVG_ADAPTIVE_FAILING ?
				 errdetail("At least 10%% of the waits did not reach a quorum.") :
				 errdetail("More than 1%% of the waits took longer than 100 ms.")));
}

CvgLevel
cvg_level_now(CvgDb *db, CvgLevel asked, bool commit)
{
	bool		waits;

	if (asked != CVG_LEVEL_ADAPTIVE)
		return asked;
	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	waits = cvg_adaptive_waits(adaptive_of(db));
	if (!waits && commit)
		cvg_figures(db)->levels[asked].commits++;
	else if (!waits)
		cvg_figures(db)->levels[asked].statements++;
	LWLockRelease(&db->lock);
	return waits ? CVG_LEVEL_QUORUM : CVG_LEVEL_ONE;
}

static void
await_members(CvgDb *db)
{
	CvgLevel	level = cvg_level_now(db, last_rest, true);
	CvgLevel	missed;
	CvgInflight *slot;
	TimestampTz start;
	Outcome		outcome;

	if (level <= CVG_LEVEL_ONE && missed_level(db, level) == CVG_LEVEL_ANY)
		return;
	start = GetCurrentTimestamp();

	/* let others wake us, and tell processes that pause to hurry */
	slot = cvg_my_inflight();
	slot->wait_db = db - cvg_shared->db;
	slot->wait_latch = MyLatch;
	pg_write_barrier();
	pg_atomic_write_u64(&slot->wait_seq, (uint64) cvg_last_write.seq);
	if (pg_atomic_fetch_add_u32(waiting_of(db), 1) == 0)
	{
		ConditionVariableBroadcast(&db->hurry);
		ConditionVariableBroadcast(&db->news);	/* backends that stream answers end their request */
	}
	outcome = wait_for_members(db, level,
							   TimestampTzPlusMilliseconds(start, cvg_consistency_timeout_ms),
							   &missed);
	pg_atomic_fetch_sub_u32(waiting_of(db), 1);
	pg_atomic_write_u64(&slot->wait_seq, 0);

	cvg_level_count(db, cvg_last_write.asked, true, outcome == REACHED,
					GetCurrentTimestamp() - start);
	if (outcome != REACHED && outcome != ABANDONED)
		warn(db, outcome, missed);
}

void
cvg_levels_after_locks(bool committed)
{
	CvgDb	   *db = due;

	if (likely(db == NULL && put.n == 0))
		return;
	due = NULL;
	if (db != NULL && committed)
		await_members(db);
	memset(&put, 0, offsetof(Puts, puts));
}

void
cvg_reach_init(void)
{
	cvg_db_area_add(&area);
	cvg_acks_init();
}
