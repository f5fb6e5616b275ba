/*-------------------------------------------------------------------------
 *
 * commit_wait.c
 *	  Making COMMIT wait until enough nodes have the transaction.
 *
 * With converge.write_consistency above "one", COMMIT returns once that many nodes have applied and
 * flushed the transaction, or after converge.consistency_timeout.  The transaction is already
 * committed here, and is replicated whatever the outcome of the wait.  So if too many nodes are
 * known to be down, it fails before it commits.
 *
 * We wait in a resource release callback, after the locks are released.  The rows are visible by
 * then and nobody waits for us, so the wait cannot block the application of changes, here or on
 * another node.
 *
 * It is too late to abort, so an ERROR would bring the server down.  Like the server's wait for
 * standbys, we check the interrupt flags ourselves and allocate nothing.  We also avoid condition
 * variables, which end the process when the postmaster dies.
 *
 * A member acknowledges our entries by requesting later ones.  The backend that serves the member
 * then sets the latches of the sessions whose entries are acknowledged (cvg_reach_wake()).  Each of
 * these sessions checks for itself whether it has enough acknowledgements.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "core/base/backoff.h"
#include "node/backend/errors.h"
#include "node/backend/wait_event.h"
#include "node/catalog/branch_users.h"
#include "node/catalog/commands.h"
#include "node/guc.h"
#include "node/shmem/latency_stats.h"
#include "node/shmem/member_slots.h"
#include "node/shmem/origin_slots.h"
#include "node/shmem/peer_slots.h"
#include "node/shmem/report_requests.h"
#include "port/pg_bitutils.h"
#include "steps.h"
#include "storage/condition_variable.h"
#include "storage/log/acks.h"
#include "storage/log/attach.h"
#include "storage/log/commit_wait.h"
#include "tcop/tcopprot.h"
#include "utils/resowner.h"
#include "utils/timestamp.h"

/* Size of a list of node names in a warning; a longer list is truncated. */
#define NAMES_LEN	1024

CvgLastWrite cvg_last_write;

/* The shared state of one database. */
typedef struct CommitWaits
{
	pg_atomic_uint32 waiting;	/* commits that wait for other nodes; never reset */
	CvgAdaptive adaptive;		/* under CvgDb.lock */
} CommitWaits;

static CvgDbArea area = {
	"pg_converge commit waits", sizeof(CommitWaits), offsetof(CommitWaits, adaptive)
};

static CvgDb *due = NULL;		/* set if we still have to wait for cvg_last_write */

/* Puts that are tracked with their owners.  Further puts must reach their level among all nodes. */
#define MAX_PUTS	16

/* One put: a range of the transaction's changes that must reach the owners of a key. */
typedef struct Put
{
	int64		from;			/* the number of changes in the transaction before it */
	int64		until;			/* and after it */
	CvgLevel	level;
	CvgOwners	owners;
} Put;

/* The puts of one transaction. */
typedef struct Puts
{
	int			n;
	uint32		more;			/* a bit for the level of each put beyond MAX_PUTS; the highest
								 * is not enough, as one level need not imply another */
	bool		adaptive;		/* did any put ask for level "adaptive"? */
	Put			puts[MAX_PUTS];
} Puts;

static Puts put;				/* of the current transaction */

/* What cvg_last_write has to reach: the levels of its puts, and one for all its other changes. */
static Puts last;
static CvgLevel last_rest;

/* How the wait of a commit has ended. */
typedef enum Outcome
{
	REACHED,
	TIMED_OUT,
	CANCELED,
	TERMINATED,
	ABANDONED					/* the postmaster has died */
} Outcome;

/* Return the shared count of commits that are waiting. */
static inline pg_atomic_uint32 *
waiting_of(CvgDb *db)
{
	return &((CommitWaits *) cvg_db_area(&area, db))->waiting;
}

/* Return the shared state of level "adaptive". */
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

int
cvg_voters(CvgDb *db, CvgHasFn has, const void *arg, CvgVoter *voters,
		   const CvgMemberSlot **members)
{
	int			n = 0;

	Assert(LWLockHeldByMe(&db->lock));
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

	/* cvg_write_level is converge.write_consistency; this node alone satisfies "any" and "one" */
	if (likely(cvg_write_level <= CVG_LEVEL_ONE))
		return;
	cvg_check_office(CVG_TASK_LEVELS);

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
 *		Puts, and the owners of their keys
 * ----------------------------------------------------------------
 */

bool
cvg_owners_reached(CvgDb *db, CvgLevel level, const CvgOwners *owners, const CvgVoter *voters,
				   const CvgMemberSlot **members, int nvoters)
{
	CvgVoter	counted[CVG_MAX_MEMBERS + 1];
	int			n = 0;

	Assert(nvoters >= 1 && members[0] == NULL);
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

	cvg_arm(CVG_ON_ROWS);
	(void) cvg_wait_event(CVG_WAIT_COMMIT); /* can fail, so do it before the commit */
	put.adaptive |= asked == CVG_LEVEL_ADAPTIVE;
	if (put.n < MAX_PUTS)
		put.puts[put.n++] = (Put) {from, until, level, *owners};
	else
		put.more |= 1 << level;
}

void
cvg_reach_undone(int64 changes)
{
	/* once MAX_PUTS was exceeded, we no longer know which puts were rolled back, and keep all */
	while (put.more == 0 && put.n > 0 && put.puts[put.n - 1].until > changes)
		put.n--;
	put.adaptive &= put.n > 0;
}

/* ----------------------------------------------------------------
 *		Just before the commit
 * ----------------------------------------------------------------
 */

/* Is this node connected to any member that counts, which might pass on the news of others? */
static bool
has_any_contact(CvgDb *db)
{
	cvg_foreach_member(m, db)
	{
		const CvgPeerSlot *link = cvg_peer_slot(db, m->node_name);

		if (cvg_member_counts(m) && (m->server_pid != 0 || (link != NULL && link->greeted)))
			return true;
	}
	return false;
}

/*
 * Could a member confirm a commit, for all we know?  Silence alone proves nothing.  It cannot if it
 * fetches nothing from us, our last attempt to connect has failed, and no other node has recent
 * news of it.  A CvgHasFn.
 */
static bool
may_confirm(CvgDb *db, const CvgMemberSlot *member, const void *arg)
{
	const CvgPeerSlot *link = cvg_peer_slot(db, member->node_name);

	if (member->server_pid != 0 || link == NULL || link->paused || link->unlinked || link->back ||
		link->failures == 0 || link->greeted)
		return true;
	return cvg_reported_lately(member->received_at) &&
		(member->received_at > link->last_error_at || has_any_contact(db));
}

/* Return a level of the transaction that these voters cannot reach, or CVG_LEVEL_ANY. */
static CvgLevel
hopeless_level(CvgDb *db, int64 changes, const CvgVoter *voters, const CvgMemberSlot **members,
			   int nvoters)
{
	for (Put *p = put.puts; p < put.puts + put.n; p++)
	{
		changes -= p->until - p->from;
		if (!put.adaptive &&
			!cvg_owners_reached(db, p->level, &p->owners, voters, members, nvoters))
			return p->level;
	}
	if ((put.n > 0 && put.more == 0 && changes <= 0) || cvg_write_level == CVG_LEVEL_ADAPTIVE ||
		cvg_level_reached(cvg_write_level, voters, nvoters))
		return CVG_LEVEL_ANY;
	return cvg_write_level;
}

void
cvg_reach_check_nodes(CvgDb *db, int64 changes)
{
	CvgVoter	voters[CVG_MAX_MEMBERS + 1];
	const CvgMemberSlot *members[CVG_MAX_MEMBERS + 1];
	StringInfoData down;
	CvgLevel	level;
	int			nvoters;

	if (likely(cvg_write_level <= CVG_LEVEL_ONE && put.n == 0))
		return;
	initStringInfo(&down);
	LWLockAcquire(&db->lock, LW_SHARED);
	nvoters = cvg_voters(db, may_confirm, NULL, voters, members);
	for (int i = 1; i < nvoters; i++)
	{
		if (!voters[i].has)
			appendStringInfo(&down, "%s\"%s\"", down.len > 0 ? ", " : "", members[i]->node_name);
	}
	LWLockRelease(&db->lock);
	level = down.len > 0 ? hopeless_level(db, changes, voters, members, nvoters) : CVG_LEVEL_ANY;
	if (level != CVG_LEVEL_ANY)
		ereport(ERROR,
				(errcode(ERRCODE_T_R_SERIALIZATION_FAILURE),
				 errmsg("too few nodes are up for consistency level \"%s\"", cvg_level_name(level)),
				 errdetail("These nodes cannot be reached: %s.", down.data),
				 errhint("The transaction was rolled back. Try again when they are up, or with a "
						 "lower level.")));
	pfree(down.data);
}

/* ----------------------------------------------------------------
 *		After the commit.  Nothing here may fail.
 * ----------------------------------------------------------------
 */

/* Return the most that a level can demand, which for "adaptive" is "quorum". */
static CvgLevel
strictest(CvgLevel level)
{
	return level == CVG_LEVEL_ADAPTIVE ? CVG_LEVEL_QUORUM : level;
}

void
cvg_reach_committed(CvgDb *db, int32 origin, int64 seq, int64 changes)
{
	CvgLevel	highest = pg_leftmost_one_pos32(put.more | 1 << CVG_LEVEL_ANY);

	if (unlikely(cvg_command_was_written))
		cvg_origin_note_ddl(db, origin, seq);
	cvg_command_was_written = false;
	memcpy(&last, &put, offsetof(Puts, puts) + put.n * sizeof(Put));
	for (int i = 0; i < put.n; i++)
	{
		highest = Max(highest, put.puts[i].level);
		changes -= put.puts[i].until - put.puts[i].from;
	}

	/* the session's level does not apply if all changes belong to puts */
	last_rest = put.n > 0 && put.more == 0 && changes <= 0 ? CVG_LEVEL_ANY : cvg_write_level;
	cvg_last_write = (CvgLastWrite) {origin, seq, Max(strictest(last_rest), highest)};
	if (cvg_last_write.asked == CVG_LEVEL_QUORUM &&
		(last_rest == CVG_LEVEL_ADAPTIVE || put.adaptive))
		cvg_last_write.asked = CVG_LEVEL_ADAPTIVE;	/* so that it learns from this wait */
	due = last_rest > CVG_LEVEL_ONE || highest > CVG_LEVEL_ANY ? db : NULL;
}

void
cvg_reach_wake(CvgDb *db, int64 progress)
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
 * Return the highest level that cvg_last_write has yet to reach, or CVG_LEVEL_ANY if it has reached
 * all.  "rest" is the level for its changes outside of puts.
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

	/* among all nodes: step down past the levels that are not wanted, or are reached */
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

/*
 * Sleep until cvg_last_write has reached its levels, the deadline has passed, or we are
 * interrupted.  "level" applies to the changes outside of puts.  *missed is set to the highest
 * level that was not reached.
 */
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

/*
 * Write the names of the nodes that have cvg_last_write, or with have = false of those that lack
 * it, into a buffer of NAMES_LEN bytes.
 */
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

/* Warn the client that its commit has not reached level "missed", and say which nodes have it. */
static void
warn_not_reached(CvgDb *db, Outcome outcome, CvgLevel missed)
{
	char		have[NAMES_LEN];
	char		lack[NAMES_LEN];

	Assert(outcome != REACHED && outcome != ABANDONED);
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

	Assert(asked < CVG_NUM_LEVELS);
	Assert(!LWLockHeldByMe(&db->lock));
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
	waits = cvg_adaptive_next_waits(adaptive_of(db));
	if (!waits && commit)
		cvg_figures(db)->levels[asked].commits++;
	else if (!waits)
		cvg_figures(db)->levels[asked].statements++;
	LWLockRelease(&db->lock);
	return waits ? CVG_LEVEL_QUORUM : CVG_LEVEL_ONE;
}

/* Wait for other nodes to acknowledge cvg_last_write, count the wait, and warn if it fails. */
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

	/*
	 * advertise the wait in this backend's shared slot, so that cvg_reach_wake() wakes us and
	 * senders stop batching
	 */
	slot = cvg_my_inflight();
	slot->wait_db = db - cvg_shared->db;
	slot->wait_latch = MyLatch;
	pg_write_barrier();
	pg_atomic_write_u64(&slot->wait_seq, (uint64) cvg_last_write.seq);

	/* nodes that pass on acknowledgements have to learn of the first wait in a while */
	if (!cvg_waits_lately(db))
		(void) cvg_kick(db);
	cvg_note_wait(db);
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
		warn_not_reached(db, outcome, missed);
}

/*
 * Wait for other nodes if the transaction that has just ended requires it, and forget its puts.
 * This runs after the transaction's locks are released (steps.c).
 */
void
cvg_levels_after_locks(bool committed)
{
	CvgDb	   *db = due;

	CVG_ASSERT_ARMED(db != NULL || put.n > 0);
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
