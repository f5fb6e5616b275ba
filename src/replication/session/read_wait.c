/*-------------------------------------------------------------------------
 *
 * read_wait.c
 *	  Waiting until this node has the changes that a statement must see.
 *
 * statement.c calls this before a statement begins, for converge.read_consistency,
 * converge.session_guarantees and converge.max_staleness.
 *
 * A consistency *level*, such as "quorum", says how many nodes' changes a statement must see.  To
 * reach it we *poll* the other nodes with cvg_ask(): all peers that fetch changes from us are
 * answered at once, and their next request begins with a newer report.  So any number of sessions
 * share one round trip, and none needs a connection or message of its own.  Members that do not
 * fetch from us get the poll from others, who pass the answers on (core/members/heard.h).
 *
 * A member counts as *seen* when it has answered, and we have applied all entries that it had, of
 * every origin.  A commit that has reached enough nodes is then visible to all who poll enough
 * nodes.
 *
 * Every wait ends.  Apply may need a lock that our transaction holds, and the deadlock detector
 * does not know that we wait for apply.  So we follow whom the receivers wait for, and give up at
 * once if that leads back to us.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "core/base/backoff.h"
#include "core/log/incarnation.h"
#include "lib/stringinfo.h"
#include "node/backend/errors.h"
#include "node/backend/lock_blockers.h"
#include "node/backend/wait_event.h"
#include "node/catalog/origins.h"
#include "node/guc.h"
#include "node/shmem/manager_state.h"
#include "node/shmem/member_slots.h"
#include "node/shmem/origin_slots.h"
#include "node/shmem/own_commits.h"
#include "node/shmem/peer_slots.h"
#include "node/shmem/renumbering.h"
#include "node/shmem/report_requests.h"
#include "replication/session/read_wait.h"
#include "storage/log/attach.h"
#include "storage/proc.h"
#include "utils/timestamp.h"

/*
 * The interval at which we check again without a wakeup.  We get none when a receiver begins to
 * wait for a lock, or has got a member's report through other nodes.
 */
#define LOOK_AGAIN_MS	20

/* After waiting this long for a token, we ask whether any member has its entries at all. */
#define DOUBT_MS		50

/* The last applied seq of each origin, indexed like the origin slots. */
typedef struct Applied
{
	CvgDb	   *db;
	int64		seq[CVG_MAX_ORIGINS];
} Applied;

/* The state of one call of cvg_wants_await(). */
typedef struct Wait
{
	CvgDb	   *db;
	CvgWants	wants;
	bool		fixed;			/* "applied" is what the statement's snapshot shows */
	Applied		applied;
	CvgPoll		poll;			/* all zeroes if no other node is polled */
	/* the results of check_conditions() */
	bool		answered;		/* enough nodes have answered */
	bool		level;			/* enough nodes are seen */
	bool		clock;			/* we have the entries of wants.clock */
	bool		lost;			/* we lack some, although all members are seen */
	int			nodes;			/* that count, with this one */
	int			norigins;		/* that are known here */
	bool		has_new_origin; /* since the check before */
	int64		staleness_us;	/* of the stalest member; -1: unknown */
} Wait;

/* ----------------------------------------------------------------
 *		What is applied here.  All under CvgDb.lock.
 * ----------------------------------------------------------------
 */

/*
 * Fill *applied from shared memory.  With "fixed", the other origins keep the values that
 * read_fixed() has stored.
 *
 * All our own entries count as applied, and so do those that we wrote under a former replica id and
 * have logged again under the current one.  Others may know of more if this machine was restored to
 * an older state and has not noticed yet.  An entry gets its seq before any other node learns of
 * it, so commit_lock is not needed.
 */
static void
read_applied(CvgDb *db, Applied *applied, bool fixed)
{
	Assert(LWLockHeldByMe(&db->lock));
	applied->db = db;
	for (int i = 0; i < cvg_db_origins(db)->n; i++)
	{
		const CvgOriginSlot *origin = &cvg_db_origins(db)->slots[i];

		if (!fixed)
			applied->seq[i] = origin->seq;
		applied->seq[i] = origin->id == db->origin ? cvg_db_commits_unlocked(db)->last_seq :
													 Max(applied->seq[i], origin->moved_seq);
	}
}

/*
 * Return the last seq of a replica id in the Applied that "arg" points to, or 0 for an unknown one.
 */
static int64
applied_of(CvgSlice replica_id, void *arg)
{
	const Applied *applied = arg;
	const CvgOriginSlot *slot = cvg_origin_slot_by_name(applied->db, replica_id);

	Assert(LWLockHeldByMe(&applied->db->lock));
	return slot != NULL ? applied->seq[cvg_origin_index(applied->db, slot)] : 0;
}

/* Like applied_of(), but an entry also counts if it is applied under a new number. */
static int64
covered_of(CvgSlice replica_id, void *arg)
{
	CvgDb	   *db = ((const Applied *) arg)->db;
	const CvgRenumbering *moved = cvg_renumbering_of(db, replica_id);
	const CvgMemberSlot *member;
	int64		seq = applied_of(replica_id, arg);

	if (moved == NULL || applied_of(cvg_slice_cstring(moved->heir), arg) < moved->heir_seq)
		return seq;

	/* a node may take an old id again, whose numbers then mean new entries */
	member = cvg_member_slot(db, cvg_incarnation_node(replica_id));
	return member != NULL && strcmp(member->replica_id, moved->former) == 0 ?
		seq : Max(seq, moved->seq);
}

bool
cvg_token_is_at(CvgDb *db, const CvgMemberSlot *member, CvgSlice clock)
{
	Applied		applied = {db};

	if (member == NULL)
		read_applied(db, &applied, false);
	else
		memcpy(applied.seq, member->progress, sizeof(int64) * cvg_db_origins(db)->n);
	return cvg_clock_is_applied(clock, covered_of, &applied);
}

bool
cvg_clock_is_here(CvgDb *db, CvgSlice clock)
{
	Applied		applied;

	read_applied(db, &applied, false);
	return cvg_clock_is_applied(clock, applied_of, &applied);
}

bool
cvg_clock_is_there(CvgDb *db, const CvgMemberSlot *member, CvgSlice clock)
{
	Applied		there = {db};

	Assert(LWLockHeldByMe(&db->lock));
	memcpy(there.seq, member->progress, sizeof(int64) * cvg_db_origins(db)->n);
	return cvg_clock_is_applied(clock, applied_of, &there);
}

/* Has this member answered the poll of the Wait in "arg"? */
static bool
has_answered(CvgDb *db, const CvgMemberSlot *member, const void *arg)
{
	const Wait *w = arg;

	Assert(LWLockHeldByMe(&db->lock));
	return cvg_poll_answered(w->poll, &member->heard);
}

/*
 * Has this member answered the poll of the Wait in "arg", and have we applied all that it had?
 * False if there is no poll.
 */
static bool
is_seen(CvgDb *db, const CvgMemberSlot *member, const void *arg)
{
	const Wait *w = arg;

	Assert(LWLockHeldByMe(&db->lock));
	return w->poll.kick != 0 &&
		cvg_poll_counts(w->poll,
						&(CvgMemberReport) {&member->heard, member->flags, member->progress},
						w->applied.seq, cvg_db_origins(db)->n);
}

/*
 * Return the staleness of a member in microseconds, given these applied entries; -1 if it is
 * unknown.
 */
static int64
staleness_of(Applied *applied, const CvgMemberSlot *member)
{
	return cvg_heard_age(&member->heard, applied_of(cvg_slice_cstring(member->replica_id), applied),
						 cvg_boot_clock());
}

int64
cvg_member_staleness(CvgDb *db, const CvgMemberSlot *member)
{
	Applied		applied;

	read_applied(db, &applied, false);
	return staleness_of(&applied, member);
}

/*
 * Return the largest staleness of any member in microseconds, or -1 if that of some member is
 * unknown.  A member that this very wait has seen counts as fresh, however tight the limit.
 */
static int64
worst_staleness(Wait *w)
{
	CvgDb	   *db = w->db;
	int64		worst = 0;

	Assert(LWLockHeldByMe(&db->lock));
	for (int i = 0; i < cvg_db_members(db)->n && worst >= 0; i++)
	{
		const CvgMemberSlot *m = &cvg_db_members(db)->slots[i];
		int64		age;

		if (!cvg_member_counts(m) || is_seen(db, m, w))
			continue;
		age = staleness_of(&w->applied, m);
		worst = age < 0 ? -1 : Max(worst, age);
	}
	return worst;
}

/* ----------------------------------------------------------------
 *		Checking the conditions
 * ----------------------------------------------------------------
 */

/* Was the staleness within its limit at the last check? */
static bool
is_fresh(const Wait *w)
{
	return w->wants.max_staleness_ms < 0 ||
		(w->staleness_us >= 0 && w->staleness_us <= w->wants.max_staleness_ms * INT64CONST(1000));
}

/*
 * Is the level reached by this node alone?  Even the level "one" needs a poll if only the owners of
 * a key count: the nodes to which a key-value store assigns it, which need not include this one.
 */
static bool
needs_no_poll(const CvgWants *wants)
{
	return wants->level <= CVG_LEVEL_ONE && wants->owners == NULL;
}

/* Do the nodes for which has() is true suffice for the wanted level? */
static bool
enough_nodes(Wait *w, CvgHasFn has)
{
	CvgVoter	voters[CVG_MAX_MEMBERS + 1];
	const CvgMemberSlot *members[CVG_MAX_MEMBERS + 1];
	int			n = cvg_voters(w->db, has, w, voters, members);

	Assert(LWLockHeldByMe(&w->db->lock));
	return w->wants.owners == NULL ? cvg_level_reached(w->wants.level, voters, n) :
		cvg_owners_reached(w->db, w->wants.level, w->wants.owners, voters, members, n);
}

/*
 * Check the level, the clock and the staleness, and store the results in *w.  Returns true if all
 * three are met.
 */
static bool
check_conditions(Wait *w)
{
	LWLockAcquire(&w->db->lock, LW_SHARED);
	read_applied(w->db, &w->applied, w->fixed);
	w->has_new_origin = w->norigins < cvg_db_origins(w->db)->n;
	w->norigins = cvg_db_origins(w->db)->n;
	w->answered = w->level = needs_no_poll(&w->wants);
	if (!w->level && w->poll.kick != 0)
	{
		w->answered = enough_nodes(w, has_answered);
		w->level = enough_nodes(w, is_seen);
	}
	w->clock = cvg_clock_is_applied(w->wants.clock, w->wants.exact ? applied_of : covered_of,
									&w->applied);
	w->lost = !w->clock && w->poll.kick != 0 && !w->fixed && !w->wants.exact;
	w->nodes = 1;
	cvg_foreach_member(m, w->db)
	{
		w->nodes += cvg_member_counts(m);
		w->lost = w->lost && (!cvg_member_counts(m) || is_seen(w->db, m, w));
	}
	w->staleness_us = w->wants.max_staleness_ms < 0 ? 0 : worst_staleness(w);
	LWLockRelease(&w->db->lock);
	return w->level && w->clock && is_fresh(w);
}

/*
 * Fill w->applied with the progress of the other origins as a snapshot shows it, and keep that for
 * the whole wait.  Our own commits are in the snapshot if they came before the statement.
 */
static void
read_fixed(Wait *w, Snapshot snapshot)
{
	CvgProgressRow *rows;
	int			n = cvg_progress_read(snapshot, &rows);

	LWLockAcquire(&w->db->lock, LW_SHARED);
	for (int i = 0; i < n; i++)
	{
		CvgOriginSlot *slot = cvg_origin_slot(w->db, rows[i].origin);

		if (slot != NULL)
			w->applied.seq[cvg_origin_index(w->db, slot)] = rows[i].reached.seq;
	}
	LWLockRelease(&w->db->lock);
	w->fixed = true;
	pfree(rows);
}

bool
cvg_apply_waits_for_us(CvgDb *db)
{
	int			receivers[CVG_MAX_PEERS];
	List	   *blockers = NIL;

	LWLockAcquire(&db->lock, LW_SHARED);
	for (int i = 0; i < CVG_MAX_PEERS; i++)
		receivers[i] = cvg_db_peers(db)->slots[i].in_use ? cvg_db_peers(db)->slots[i].pid : 0;
	LWLockRelease(&db->lock);
	for (int i = 0; i < CVG_MAX_PEERS; i++)
		blockers = list_concat_unique_int(blockers, cvg_lock_blockers(receivers[i]));

	/* search breadth-first; a wait that ends while we follow it does no harm */
	for (int i = 0; i < Min(list_length(blockers), CVG_MAX_FOLLOWED_WAITS); i++)
	{
		if (list_nth_int(blockers, i) == MyProcPid)
			return true;
		blockers = list_concat_unique_int(blockers, cvg_lock_blockers(list_nth_int(blockers, i)));
	}
	return false;
}

/* ----------------------------------------------------------------
 *		Errors
 * ----------------------------------------------------------------
 */

/*
 * Return a list of the members that are not seen, for an error detail.  With "staleness", it has
 * those that exceed the limit, and their staleness.  Otherwise it says for each why it is not seen.
 */
static char *
list_unseen(Wait *w, bool staleness)
{
	StringInfoData list;

	/* make room beforehand, so that nothing is allocated under the lock */
	initStringInfo(&list);
	enlargeStringInfo(&list, (CVG_MAX_MEMBERS + 1) * (CVG_NAME_LEN + 64));
	LWLockAcquire(&w->db->lock, LW_SHARED);
	for (int i = 0; i < CVG_MAX_MEMBERS; i++)
	{
		const CvgMemberSlot *m = &cvg_db_members(w->db)->slots[i];
		const char *comma = list.len > 0 ? ", " : "";
		int64		age;

		if (!cvg_member_counts(m) || is_seen(w->db, m, w))
			continue;
		if (!staleness)
			appendStringInfo(&list, "%s\"%s\" %s", comma, m->node_name,
							 has_answered(w->db, m, w) ?
								 "has changes that are not visible on this node" :
								 "has not answered");
		else if ((age = staleness_of(&w->applied, m)) < 0)
			appendStringInfo(&list, "%sunknown for node \"%s\"", comma, m->node_name);
		else if (age > w->wants.max_staleness_ms * INT64CONST(1000))
			appendStringInfo(&list, "%sbehind node \"%s\" by %.3f s", comma, m->node_name,
							 (double) age / USECS_PER_SEC);
	}
	LWLockRelease(&w->db->lock);
	return list.data;
}

/* Return a list of the entries of wants.clock that are not applied here, for an error detail. */
static char *
list_missing_entries(Wait *w)
{
	StringInfoData list;

	initStringInfo(&list);
	cvg_vclock_foreach(entry, w->wants.clock)
	{
		int64		here;

		LWLockAcquire(&w->db->lock, LW_SHARED);
		here = covered_of(entry.id, &w->applied);
		LWLockRelease(&w->db->lock);
		if (here < entry.value)
			appendStringInfo(&list,
							 "%sreplica id \"%.*s\" after " INT64_FORMAT " up to " INT64_FORMAT,
							 list.len > 0 ? ", " : "", CVG_SLICE_ARGS(entry.id), here, entry.value);
	}
	return list.data;
}

/* Report that converge.max_staleness is exceeded, as an ERROR or a WARNING. */
static void
report_stale(Wait *w, int elevel)
{
	ereport(elevel,
			(errcode(elevel == ERROR ? ERRCODE_T_R_SERIALIZATION_FAILURE : ERRCODE_WARNING),
			 errmsg("replication lag exceeds converge.max_staleness"),
			 errdetail("Lag: %s.", list_unseen(w, true))));
}

/* Raise an ERROR about the first condition that was not met at the last check. */
static void
report_unmet(Wait *w)
{
	const char *when = w->fixed ? "in the snapshot of this statement" :
		psprintf("within %d ms", cvg_consistency_timeout_ms);

	if (!w->clock)
		ereport(ERROR,
				(errcode(ERRCODE_T_R_SERIALIZATION_FAILURE),
				 errmsg("changes that this session wrote or saw on other nodes were not applied %s",
						when),
				 errdetail("Missing entries: %s.", list_missing_entries(w)),
				 errhint("Retry, or continue on a node that converge.nodes_with() returns.")));
	if (!w->level)
		ereport(ERROR,
				(errcode(ERRCODE_T_R_SERIALIZATION_FAILURE),
				 errmsg("consistency level \"%s\" was not reached %s",
						cvg_level_name(w->wants.level), when),
				 errdetail("Node status: %s.", list_unseen(w, false)),
				 w->fixed ? errhint("Retry the transaction. BEGIN waits for other nodes before the "
									"snapshot is taken.") : 0));
	report_stale(w, ERROR);
}

/* ----------------------------------------------------------------
 *		The wait
 * ----------------------------------------------------------------
 */

/* Raise an ERROR, which is not 40001, if neither waiting nor a retry can help. */
static void
check_impossible(Wait *w)
{
	if (w->lost)
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("session token names changes that no node has"),
				 errdetail("Missing entries: %s.", list_missing_entries(w)),
				 errhint("They were lost or renumbered in a failover or restore, or the token is "
						 "from another group. Set converge.session_token to an empty string.")));
	if (w->wants.owners == NULL && !cvg_level_possible(w->wants.level, w->nodes))
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("not enough nodes for converge.read_consistency = '%s'",
						cvg_level_name(w->wants.level)),
				 errdetail_plural("There is %d node.", "There are %d nodes.", w->nodes, w->nodes)));
}

/*
 * Raise an ERROR if we lack entries and waiting cannot help: the snapshot is fixed, or apply waits
 * for a lock of ours.  Returns if we only wait for nodes to answer.
 */
static void
check_hopeless(Wait *w)
{
	check_impossible(w);
	if (w->clock && (w->level || !w->answered))
		return;

	/* see to it that the retry, for which the error asks, finds the token's entries */
	if (w->fixed && !w->clock)
		cvg_wants_await(w->db, &(CvgWants) {CVG_LEVEL_ONE, w->wants.clock, -1}, InvalidSnapshot);
	if (w->fixed)
		report_unmet(w);
	if (cvg_apply_waits_for_us(w->db))
		ereport(ERROR,
				(errcode(ERRCODE_T_R_SERIALIZATION_FAILURE),
				 errmsg("changes that this statement must see are waiting for a lock held by its "
						"own transaction"),
				 errhint("Retry the transaction.")));
}

/*
 * Sleep until something may have changed, but at most left_ms of a wait of limit_ms.  Polls the
 * members if the wait is for a token, and has lasted a while.
 */
static void
sleep_once(Wait *w, int64 left_ms, int64 limit_ms)
{
	/* answers that have overtaken an origin's first entry are partial, and must be repeated */
	if (w->poll.kick != 0 && w->has_new_origin)
		(void) cvg_ask(w->db);
	if (!w->clock && !w->wants.exact && w->poll.kick == 0 &&
		limit_ms - left_ms >= Min(DOUBT_MS, limit_ms / 2) && cvg_members_are_read(w->db))
		w->poll = cvg_ask(w->db);
	if (w->poll.kick != 0)
		cvg_note_wait(w->db);
	ConditionVariableTimedSleep(&w->db->changed, Min(left_ms, LOOK_AGAIN_MS),
								cvg_wait_event(CVG_WAIT_STATEMENT));
}

/*
 * Count the statement in the staleness statistics, and return whether it has to wait for fresher
 * data.  If the data is too stale and converge.staleness_action is not "wait", raise the WARNING or
 * ERROR that the setting asks for.
 */
static bool
judge_staleness(Wait *w)
{
	CvgLevelStats *stats = &cvg_figures(w->db)->levels[cvg_read_level];
	bool		waits = cvg_staleness_action == CVG_STALENESS_WAIT;

	if (w->wants.max_staleness_ms < 0)
		return false;
	LWLockAcquire(&w->db->lock, LW_EXCLUSIVE);
	if (is_fresh(w))
		stats->within_bound++;
	else if (waits)
		stats->waited_for_bound++;
	else
		stats->beyond_bound++;
	stats->staleness_known += w->staleness_us >= 0;
	stats->staleness_us += Max(w->staleness_us, 0);
	LWLockRelease(&w->db->lock);
	if (is_fresh(w))
		return false;
	if (!waits)
		report_stale(w, cvg_staleness_action == CVG_STALENESS_ERROR ? ERROR : WARNING);
	return waits;
}

void
cvg_wants_await(CvgDb *db, const CvgWants *wants, Snapshot fixed)
{
	Wait	   *w = palloc0(sizeof(Wait));
	TimestampTz deadline;

	Assert(!LWLockHeldByMe(&db->lock));

	/* just after a start the members are not loaded yet, and this node would seem to be alone */
	if (!needs_no_poll(wants) || wants->max_staleness_ms >= 0)
		cvg_await_members(db);
	deadline = TimestampTzPlusMilliseconds(GetCurrentTimestamp(), cvg_consistency_timeout_ms);
	w->db = db;
	w->wants = *wants;
	if (fixed != InvalidSnapshot)
		read_fixed(w, fixed);
	(void) check_conditions(w);
	if (judge_staleness(w) || !needs_no_poll(wants))
		w->poll = cvg_ask(db);
	else
		w->wants.max_staleness_ms = -1;
	ConditionVariablePrepareToSleep(&db->changed);
	while (!check_conditions(w))
	{
		int64		left = cvg_left_ms(deadline, GetCurrentTimestamp(), cvg_consistency_timeout_ms);

		check_hopeless(w);
		if (left <= 0)
			report_unmet(w);
		sleep_once(w, left, cvg_consistency_timeout_ms);
	}
	ConditionVariableCancelSleep();
	pfree(w);
}

bool
cvg_token_await(CvgDb *db, CvgSlice clock, int64 limit_ms)
{
	Wait		w = {db, {CVG_LEVEL_ONE, clock, -1}};
	TimestampTz deadline = TimestampTzPlusMilliseconds(GetCurrentTimestamp(), limit_ms);
	int64		left;

	while (!check_conditions(&w) && !w.lost && !cvg_apply_waits_for_us(db) &&
		   (left = cvg_left_ms(deadline, GetCurrentTimestamp(), limit_ms)) > 0)
		sleep_once(&w, left, limit_ms);
	ConditionVariableCancelSleep();
	return w.clock || w.lost;
}
