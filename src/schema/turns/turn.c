/*-------------------------------------------------------------------------
 *
 * turn.c
 *	  The turn of a transaction to migrate, and its holds on the writers of other nodes.
 *
 * This is the migrating side of core/schema/turns.h.  The turn is the node's: its sessions share
 * it, and their locks order them as on any server.
 *
 * We wait as long as it takes for another migration, and for transactions that write; lock_timeout
 * limits that, as it would on one server.  A member that is silent or behind is passed over in
 * time.  All sessions then know that, and do not wait for it again until it has caught up.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "core/base/backoff.h"
#include "node/backend/scope.h"
#include "node/backend/wait_event.h"
#include "node/catalog/versions.h"
#include "node/guc.h"
#include "node/shmem/latency_stats.h"
#include "node/shmem/node_clocks.h"
#include "node/shmem/origin_slots.h"
#include "node/shmem/own_commits.h"
#include "node/shmem/peer_slots.h"
#include "node/shmem/stamps.h"
#include "node/shmem/turn_state.h"
#include "replication/session/read_wait.h"
#include "schema/turns/held_writers.h"
#include "schema/turns/turn.h"
#include "steps.h"
#include "storage/log/attach.h"
#include "storage/log/commit_wait.h"
#include "storage/log/xactlog.h"
#include "utils/lsyscache.h"
#include "utils/memutils.h"

/*
 * How long we wait for an answer, for a backlog to be applied, and for one with a migration in it.
 */
#define ANSWER_MS		10000
#define BACKLOG_MS		60000
#define MIGRATION_MS	600000

/* Without its own link, how long after a heartbeat a member's report takes through others. */
#define DETOUR_MS		1000

/* How long we wait once the apply of changes here waits for one of our own locks. */
#define BLOCKED_MS		1000

#define LOOK_AGAIN_MS	20

/* This transaction's part; the lists are in TopTransactionContext. */
static struct
{
	CvgDb	   *db;				/* set while it wants or has the turn */
	bool		taken;
	bool		wants_all;
	bool		warned;
	List	   *held;			/* OIDs */
	List	   *absent;			/* String */
	CvgSlice	seen;
}			mine;

/* What one member is waited for. */
typedef struct Awaited
{
	CvgTurnWait what;			/* CVG_TURN_HOPELESS once it is passed over */
	TimestampTz since;
	int64		needed;			/* see cvg_hold_wait() */
	const char *why_absent;		/* a predicate, once it is passed over */
	char		name[CVG_NAME_LEN];
} Awaited;

/* One wait for all members. */
typedef struct Round
{
	CvgDb	   *db;
	CvgStamp	asked;			/* of the holds; 0 if it is for the turn */
	TimestampTz began;
	TimestampTz unblocked_at;
	int64		own_seq;		/* our last entry when it began */
	Awaited		members[CVG_MAX_MEMBERS];	/* by their slots */
} Round;

/* ----------------------------------------------------------------
 *		Passing a member over
 * ----------------------------------------------------------------
 */

/* For how long may the member be silent before it counts as away?  Negative: it does already. */
static int
patience_with(CvgDb *db, const CvgMemberSlot *member)
{
	bool		own_link_is_down = false;
	bool		other_links = false;

	for (int i = 0; i < CVG_MAX_PEERS; i++)
	{
		CvgPeerSlot link = cvg_peer_get_at(db, i);
		bool		down = link.paused || (link.failures > 0 && !link.greeted);

		if (link.in_use && strcmp(link.name, member->node_name) == 0)
			own_link_is_down = down;
		else
			other_links |= link.in_use && !down;
	}
	if (member->received_at != 0 && !cvg_reported_lately(member->received_at))
		return -1;
	if (!own_link_is_down)
		return CVG_TURN_SILENCE_MS;
	return other_links ? Min(cvg_heartbeat_interval_ms + DETOUR_MS, CVG_TURN_SILENCE_MS) : -1;
}

static bool
is_silent(const Round *r, const CvgMemberSlot *member, CvgPassedOver *passed)
{
	int			patience = patience_with(r->db, member);

	if (member->generation >= passed->generation && patience >= 0 &&
		!cvg_has_passed(Max(member->received_at, r->began), GetCurrentTimestamp(), patience))
		return false;
	passed->generation = member->generation + 1;
	return true;
}

/* Has the wait lasted too long, or did one for less than this? */
static bool
is_too_far(const Awaited *a, int64 reached, int64 wanted, int limit_ms, int64 *given_up_on)
{
	if (reached >= Min(*given_up_on, wanted) &&
		!cvg_has_passed(a->since, GetCurrentTimestamp(), limit_ms))
		return false;
	*given_up_on = wanted;
	return true;
}

/* A member that pulls from us is heard, but there may be no link at all that brings its entries. */
static int
time_for_arrival(const Round *r, const CvgMemberSlot *member)
{
	if (cvg_peer_find(r->db, member->node_name) < 0 && cvg_applied_of_member(r->db, member) == 0)
		return ANSWER_MS;
	return r->asked != 0 ? BACKLOG_MS : MIGRATION_MS;
}

/* Why the member is to be passed over now; NULL if it is not. */
static const char *
why_absent(const Round *r, const Awaited *a, const CvgMemberSlot *member, const CvgTurn *own,
		   CvgPassedOver *passed)
{
	int64		has = member->progress[cvg_own_slot(r->db)];

	switch (a->what)
	{
		case CVG_TURN_ANSWER:
			if (cvg_has_passed(a->since, GetCurrentTimestamp(), ANSWER_MS))
				return "does not answer";
			break;
		case CVG_TURN_BACKLOG:
			if (is_too_far(a, has, r->own_seq, has < own->migrated ? MIGRATION_MS : BACKLOG_MS,
						   &passed->own_seq))
				return "is too far behind";
			break;
		case CVG_TURN_ARRIVAL:
			if (!cvg_entries_can_come(r->db, member))
				return "has changes that cannot be applied on this node";
			if (is_too_far(a, cvg_applied_of_member(r->db, member),
						   r->asked != 0 ? a->needed : member->turn.migrated,
						   time_for_arrival(r, member), &passed->its_seq))
				return "is too far ahead";
			break;
		case CVG_TURN_HOPELESS:
			return "cannot apply the changes of this node";
		default:
			break;
	}
	return is_silent(r, member, passed) ? "is not reachable" : NULL;
}

/* ----------------------------------------------------------------
 *		Waiting for all members
 * ----------------------------------------------------------------
 */

/* Look at the member of a slot; false if it is not waited for. */
static bool
look_at_member(Round *r, int slot, CvgMemberSlot *member)
{
	CvgDb	   *db = r->db;
	Awaited    *a = &r->members[slot];
	CvgPassedOver passed;
	CvgTurn		own;
	CvgTurnWait what;
	int64		applied;

	LWLockAcquire(&db->lock, LW_SHARED);
	cvg_member_copy(member, &cvg_db_members(db)->slots[slot], cvg_own_slot(db) + 1);
	own = cvg_db_turn(db)->own;
	passed = cvg_db_turn(db)->passed_over[slot];
	LWLockRelease(&db->lock);
	if (!cvg_member_counts(member) || a->why_absent != NULL)
		return false;
	strlcpy(a->name, member->node_name, CVG_NAME_LEN);
	applied = cvg_applied_of_member(db, member);
	what = r->asked != 0 ?
		cvg_hold_wait(&own, r->asked, &member->turn, member->last_seq, applied, &a->needed) :
		cvg_turn_wait(&own, &member->turn, strcmp(db->node_name, member->node_name) < 0, applied);
	if (what != a->what)
		a->since = GetCurrentTimestamp();
	a->what = what;
	if (what == CVG_TURN_CLEAR)
		return false;
	a->why_absent = why_absent(r, a, member, &own, &passed);
	if (a->why_absent == NULL)
		return true;
	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	cvg_db_turn(db)->passed_over[slot] = passed;
	LWLockRelease(&db->lock);
	return false;
}

/* Has the apply of changes been waiting for one of our locks for a while? */
static bool
is_blocked(Round *r)
{
	if (!cvg_apply_waits_for_us(r->db))
		r->unblocked_at = GetCurrentTimestamp();
	return cvg_has_passed(r->unblocked_at, GetCurrentTimestamp(), BLOCKED_MS);
}

/* Wait until each member is clear or passed over.  With may_fail, see cvg_turn_hold(). */
static bool
await_members(Round *r, bool may_fail)
{
	CvgMemberSlot *member = palloc_object(CvgMemberSlot);
	bool		waits = true;

	while (waits)
	{
		bool		blocked = r->asked != 0 && is_blocked(r);

		waits = false;
		for (int i = 0; i < cvg_db_members_unlocked(r->db)->n; i++)
		{
			Awaited    *a = &r->members[i];

			if (!look_at_member(r, i, member))
				continue;
			if (a->what == CVG_TURN_OTHER || a->what == CVG_TURN_WRITERS)
				cvg_check_migration_timeout(a->since, a->name);
			if (r->asked == 0 && a->what != CVG_TURN_ANSWER)
				cvg_check_migration_deadlock(r->db, r->began, a->name);
			if (blocked && a->what == CVG_TURN_ARRIVAL && may_fail)
				return false;
			if (blocked && a->what == CVG_TURN_ARRIVAL)
				a->why_absent = "has changes that wait for a lock of this transaction";
			else
				waits = true;
		}
		if (waits)
			(void) ConditionVariableTimedSleep(&r->db->changed, LOOK_AGAIN_MS,
											   cvg_wait_event(CVG_WAIT_MIGRATION));
	}
	pfree(member);
	return true;
}

/* A CvgHasFn. */
static bool
takes_part(CvgDb *db, const CvgMemberSlot *member, const void *arg)
{
	return ((const Round *) arg)->members[cvg_member_index(db, member)].why_absent == NULL;
}

static void
note_seen(CvgDb *db)
{
	MemoryContext old = MemoryContextSwitchTo(TopTransactionContext);

	mine.seen = cvg_visible_clock(db);
	MemoryContextSwitchTo(old);
}

/* Note who was passed over, and return the first of them, or NULL.  ERROR if they are too many. */
static const Awaited *
end_round(const Round *r)
{
	CvgVoter	voters[CVG_MAX_MEMBERS + 1];
	const CvgMemberSlot *members[CVG_MAX_MEMBERS + 1];
	MemoryContext old = MemoryContextSwitchTo(TopTransactionContext);
	const Awaited *first = NULL;
	int			n;

	for (const Awaited *a = r->members; a < r->members + CVG_MAX_MEMBERS; a++)
	{
		if (a->why_absent == NULL)
			continue;
		if (mine.absent == NIL)
			note_seen(r->db);
		mine.absent = list_append_unique(mine.absent, makeString(pstrdup(a->name)));
		first = first != NULL ? first : a;
	}
	MemoryContextSwitchTo(old);
	LWLockAcquire(&r->db->lock, LW_SHARED);
	n = cvg_voters(r->db, takes_part, r, voters, members);
	LWLockRelease(&r->db->lock);
	if (first != NULL && !cvg_level_reached(cvg_ddl_level, voters, n))
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 cvg_ddl_level == CVG_LEVEL_ALL ? errmsg("cannot migrate without all nodes") :
				 errmsg("cannot migrate without a majority of the nodes"),
				 errdetail("Node \"%s\" %s.", first->name, first->why_absent),
				 errhint("See converge.check(), or lower converge.ddl_consistency.")));
	return first;
}

static Round *
begin_round(CvgDb *db, CvgStamp asked)
{
	Round	   *r = palloc0_object(Round);

	r->db = db;
	r->asked = asked;
	r->began = r->unblocked_at = GetCurrentTimestamp();
	r->own_seq = cvg_db_commits_unlocked(db)->last_committed_seq;
	for (int i = 0; i < CVG_MAX_MEMBERS; i++)
		r->members[i].needed = PG_INT64_MAX;
	cvg_turn_announce(db);
	return r;
}

/* ----------------------------------------------------------------
 *		The turn
 * ----------------------------------------------------------------
 */

/* Give up the turn and the holds.  migrated: the transaction has committed.  Never an error. */
static void
leave(bool migrated)
{
	CvgDb	   *db = mine.db;
	CvgTurnState *state;
	CvgTurn    *own;

	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	state = cvg_db_turn(db);
	own = &state->own;
	if (migrated)
		own->migrated = cvg_db_commits_unlocked(db)->last_committed_seq;
	for (int i = own->ntables - 1; i >= 0; i--)
	{
		if (state->askers[i] != MyProcPid)
			continue;
		own->ntables--;
		own->tables[i] = own->tables[own->ntables];
		state->askers[i] = state->askers[own->ntables];
	}
	state->wanting_all -= mine.wants_all;
	own->all_tables = state->wanting_all > 0;
	if (own->ntables == 0 && !own->all_tables)
		own->asked = 0;
	if (--state->sessions == 0)
		own->ticket = own->running = 0;
	state->wanted_at = cvg_boot_clock();
	LWLockRelease(&db->lock);
	memset(&mine, 0, sizeof(mine));
	cvg_turn_announce(db);
}

/* Get into the queue; false if this node has its turn already. */
static bool
queue_up(CvgDb *db)
{
	CvgStamp	now = cvg_stamp_draw(db);
	CvgTurnState *state;
	bool		running;

	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	state = cvg_db_turn(db);
	if (state->sessions++ == 0)
		cvg_turn_want(&state->own, now);
	cvg_turn_is_wanted(db);
	running = state->own.running != 0;
	mine.db = db;
	LWLockRelease(&db->lock);
	return !running;
}

/* A session that shares a running turn does not wait, but finds out who has been passed over. */
static void
await_turn(CvgDb *db, bool waits)
{
	Round	   *r = begin_round(db, 0);
	CvgMemberSlot *member = palloc_object(CvgMemberSlot);

	if (waits)
		(void) await_members(r, false);
	for (int i = 0; !waits && i < cvg_db_members_unlocked(db)->n; i++)
	{
		if (look_at_member(r, i, member))
			r->members[i].why_absent = "was passed over by another migration of this node";
	}
	ConditionVariableCancelSleep();
	(void) end_round(r);
	pfree(member);
	pfree(r);
}

bool
cvg_turn_take(void)
{
	CvgDb	   *db;

	if (mine.taken)
		return false;
	db = cvg_db();
	if (cvg_ddl_level != CVG_LEVEL_ONE)
		cvg_require_release(db, CVG_RELEASE_MIGRATIONS, "cannot enforce converge.ddl_consistency");
	if (!cvg_all_run(db, CVG_RELEASE_MIGRATIONS, NULL))
		return false;
	PG_TRY();
	{
		await_turn(db, queue_up(db));
	}
	PG_CATCH();
	{
		/* only a subtransaction may end */
		if (mine.db != NULL)
			leave(false);
		PG_RE_THROW();
	}
	PG_END_TRY();
	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	cvg_db_turn(db)->own.running = 1;
	LWLockRelease(&db->lock);
	mine.taken = true;
	cvg_suspend_in_transaction(CVG_HOLDS, true);
	if (mine.absent == NIL)
		note_seen(db);
	return true;
}

bool
cvg_has_turn(void)
{
	return mine.taken;
}

List *
cvg_turn_absent(void)
{
	return mine.absent;
}

CvgSlice
cvg_turn_seen(void)
{
	return mine.seen;
}

/* Give up the turn and the holds, if this transaction has asked for them. */
void
cvg_turn_at_end(CvgXactEnd end)
{
	if (mine.db != NULL)
		leave(end == CVG_COMMITTED);
}

/* ----------------------------------------------------------------
 *		Holds
 * ----------------------------------------------------------------
 */

/* Add tables to the node's request, and return its new stamp. */
static CvgStamp
ask_for(CvgDb *db, List *rootids)
{
	CvgStamp	now = cvg_stamp_draw(db);
	bool		all = list_member_oid(rootids, InvalidOid);
	List	   *names = NIL;
	CvgTurnState *state;
	CvgTurn    *own;

	foreach_oid(rootid, all ? NIL : rootids)
		names = lappend_oid(names, cvg_turn_table_name(rootid));
	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	state = cvg_db_turn(db);
	own = &state->own;
	all |= own->ntables + list_length(names) > CVG_TURN_TABLES;
	foreach_oid(name, all ? NIL : names)
	{
		state->askers[own->ntables] = MyProcPid;
		own->tables[own->ntables++] = name;
	}
	state->wanting_all += all && !mine.wants_all;
	mine.wants_all |= all;
	own->all_tables = state->wanting_all > 0;
	now = own->asked = Max(now, own->asked + 1);
	LWLockRelease(&db->lock);
	return now;
}

static void
warn_of_absent(const Awaited *absent)
{
	if (absent == NULL || mine.warned)
		return;
	mine.warned = true;
	ereport(WARNING,
			(errmsg("migration goes on without node \"%s\"", absent->name),
			 errdetail("That node %s. Rows that it writes meanwhile are quarantined if they do not "
					   "fit, and values for dropped columns are kept in converge.conflicts.",
					   absent->why_absent),
			 errhint("To refuse such migrations, set converge.ddl_consistency to \"all\".")));
}

bool
cvg_turn_hold(List *rootids, bool may_fail)
{
	List	   *wanted = list_difference_oid(rootids, mine.held);
	MemoryContext old;
	Round	   *r;
	bool		held;

	if (!mine.taken || wanted == NIL || list_member_oid(mine.held, InvalidOid))
		return true;
	r = begin_round(mine.db, ask_for(mine.db, wanted));
	held = await_members(r, may_fail);
	ConditionVariableCancelSleep();
	if (!held)
		return false;
	warn_of_absent(end_round(r));
	pfree(r);
	old = MemoryContextSwitchTo(TopTransactionContext);
	mine.held = list_concat_copy(mine.held, mine.wants_all ? list_make1_oid(InvalidOid) : wanted);
	MemoryContextSwitchTo(old);
	return true;
}
