/*-------------------------------------------------------------------------
 *
 * holds.c
 *	  Holding this node's writers for the migrations of other nodes.
 *
 * This is steps 4 and 6 of core/schema/turns.h.  A hold is no lock: the changes of other nodes, and
 * in the end the migration itself, have to get past the writers that wait (held_writers.c).
 *
 * A hold goes through stages (CvgHoldStage).  Each is published, the table is invalidated, and then
 * we list the transactions that have it locked for writing.  Whoever locks it later sees the stage.
 * When all that were listed have let go, the next stage begins.  It takes two rounds, because a
 * statement that has no chance to wait may start to write during the first.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "core/base/backoff.h"
#include "node/backend/worker_xact.h"
#include "node/catalog/pending_commands.h"
#include "node/catalog/replicated.h"
#include "node/shmem/join_state.h"
#include "node/shmem/turn_state.h"
#include "schema/turns/holds.h"
#include "storage/lock.h"
#include "utils/inval.h"
#include "utils/memutils.h"
#include "utils/syscache.h"

#define REPORT_MS	500

/* The request that is being answered. */
static CvgStamp request = 0;
static int64 backlog;			/* the last entry that its node had then */
static bool holding;			/* its holds have been put */

/* The writers that the holds wait for in this round, in TopMemoryContext; -1: there is no round. */
static VirtualTransactionId *writers = NULL;
static int	nwriters = -1;

/* The holds, which nobody else changes. */
static CvgTurnState *
state_unlocked(CvgDb *db)
{
	return cvg_db_area(&cvg_turn_area, db);
}

/* A held table and its partitions, or those of all tables. */
static List *
held_relations(const CvgHold *hold)
{
	List	   *relids = NIL;

	foreach_oid(rootid, OidIsValid(hold->rootid) ? list_make1_oid(hold->rootid) :
				cvg_registered_tables())
	{
		if (SearchSysCacheExists1(RELOID, ObjectIdGetDatum(rootid)))
			relids = list_concat(relids, cvg_table_tree(rootid, NoLock));
	}
	return relids;
}

static bool
is_heard(const CvgMemberSlot *member)
{
	return cvg_member_counts(member) &&
		!cvg_has_passed(member->received_at, GetCurrentTimestamp(), CVG_TURN_SILENCE_MS);
}

/* ----------------------------------------------------------------
 *		Waiting for writers
 * ----------------------------------------------------------------
 */

/* Have all backends look at the holds that are not quiet yet, and plan their statements again. */
static void
invalidate_tables(CvgDb *db)
{
	CvgTurnState *state = state_unlocked(db);

	cvg_worker_begin();
	for (const CvgHold *hold = state->holds; hold < state->holds + state->nholds; hold++)
	{
		foreach_oid(relid, hold->stage != CVG_HOLD_QUIET ? held_relations(hold) : NIL)
		{
			HeapTuple	tuple = SearchSysCache1(RELOID, ObjectIdGetDatum(relid));

			if (!HeapTupleIsValid(tuple))
				continue;
			CacheInvalidateRelcacheByTuple(tuple);
			ReleaseSysCache(tuple);
		}
	}
	cvg_worker_commit();
}

static bool
is_listed(const VirtualTransactionId *list, int n, VirtualTransactionId vxid)
{
	for (int i = 0; i < n; i++)
	{
		if (VirtualTransactionIdEquals(list[i], vxid))
			return true;
	}
	return false;
}

/* List the writers if a round begins, or else strike out those that have let go. */
static void
look_at_writers(CvgDb *db)
{
	CvgTurnState *state = state_unlocked(db);
	VirtualTransactionId *found = NULL;
	int			nfound = 0;
	int			size = 0;

	cvg_worker_begin();
	for (const CvgHold *hold = state->holds; hold < state->holds + state->nholds; hold++)
	{
		foreach_oid(relid, hold->stage != CVG_HOLD_QUIET ? held_relations(hold) : NIL)
		{
			VirtualTransactionId *holders;
			LOCKTAG		tag;
			int			n;

			SET_LOCKTAG_RELATION(tag, MyDatabaseId, relid);
			holders = GetLockConflicts(&tag, ShareLock, &n);
			MemoryContextSwitchTo(TopMemoryContext);
			for (int i = 0; i < n; i++)
			{
				if ((nwriters < 0 || is_listed(writers, nwriters, holders[i])) &&
					!is_listed(found, nfound, holders[i]))
					*CVG_PUSH(found, nfound, size) = holders[i];
			}
			MemoryContextSwitchTo(CurTransactionContext);
			pfree(holders);
		}
	}
	cvg_worker_commit();
	if (writers != NULL)
		pfree(writers);
	writers = found;
	nwriters = nfound;
}

/* Advance the holds as far as their writers allow. */
static void
drain(CvgDb *db)
{
	CvgTurnState *state = state_unlocked(db);

	while (cvg_holds_draining_since(db) != 0)
	{
		if (nwriters < 0)
			invalidate_tables(db);
		look_at_writers(db);
		if (nwriters > 0)
			return;
		nwriters = -1;
		LWLockAcquire(&db->lock, LW_EXCLUSIVE);
		for (CvgHold *hold = state->holds; hold < state->holds + state->nholds; hold++)
			hold->stage = Min(hold->stage + 1, CVG_HOLD_QUIET);
		LWLockRelease(&db->lock);
	}
}

/* ----------------------------------------------------------------
 *		Beginning and end
 * ----------------------------------------------------------------
 */

/* False if there is no room.  A hold that ends gives way to the next one without a gap. */
static bool
put_hold(CvgDb *db, const CvgMemberSlot *asker, Oid rootid, uint32 name)
{
	CvgTurnState *state = state_unlocked(db);
	CvgHold		hold = {rootid, name, "", asker->turn.ticket, CVG_HOLD_CLOSING,
	GetCurrentTimestamp(), -1};

	for (const CvgHold *other = state->holds; other < state->holds + state->nholds; other++)
	{
		if (other->rootid == rootid && other->ticket == hold.ticket && other->needed < 0)
			return true;
	}
	if (state->nholds == CVG_MAX_HOLDS)
		return false;
	strlcpy(hold.node, asker->node_name, CVG_NAME_LEN);
	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	state->holds[state->nholds] = hold;
	state->nholds++;
	LWLockRelease(&db->lock);
	nwriters = -1;
	return true;
}

/* The migration would wait here for a command in the background, and our writers with it. */
static bool
asks_for_busy_table(const CvgMemberSlot *asker)
{
	bool		found = false;

	cvg_worker_begin();
	foreach_ptr(CvgPending, pending, cvg_pending_all())
	{
		Oid			rootid = OidIsValid(pending->relid) ? cvg_registered_root(pending->relid) :
			InvalidOid;

		found |= asker->turn.all_tables ||
			(OidIsValid(rootid) && cvg_turn_asks_for(&asker->turn, cvg_turn_table_name(rootid)));
	}
	cvg_worker_commit();
	return found;
}

static bool
put_holds(CvgDb *db, const CvgMemberSlot *asker)
{
	bool		fit = true;

	if (asker->turn.all_tables)
		return put_hold(db, asker, InvalidOid, 0);
	cvg_worker_begin();
	foreach_oid(rootid, cvg_registered_tables())
	{
		uint32		name = cvg_turn_table_name(rootid);

		if (cvg_turn_asks_for(&asker->turn, name))
			fit &= put_hold(db, asker, rootid, name);
	}
	cvg_worker_commit();
	return fit;
}

static bool
is_over(CvgDb *db, CvgHold *hold)
{
	CvgMemberSlot node;
	bool		asked;

	if (!cvg_member_get(db, hold->node, &node) || !is_heard(&node) ||
		!cvg_entries_can_come(db, &node))
		return true;
	asked = node.turn.ticket == hold->ticket &&
		(OidIsValid(hold->rootid) ? cvg_turn_asks_for(&node.turn, hold->name) :
		 node.turn.all_tables != 0);
	return cvg_hold_is_over(&node.turn, asked, cvg_applied_of_member(db, &node), &hold->needed);
}

/* Remove the holds that are over.  Returns true if one waits for its migration to be applied. */
static bool
end_holds(CvgDb *db)
{
	CvgTurnState *state = state_unlocked(db);
	bool		ending = false;

	for (int i = state->nholds - 1; i >= 0; i--)
	{
		if (!is_over(db, &state->holds[i]))
		{
			ending |= state->holds[i].needed >= 0;
			continue;
		}
		holding &= state->holds[i].needed >= 0;
		LWLockAcquire(&db->lock, LW_EXCLUSIVE);
		state->nholds--;
		state->holds[i] = state->holds[state->nholds];
		LWLockRelease(&db->lock);
		nwriters = -1;
		ConditionVariableBroadcast(&db->changed);
	}
	return ending;
}

/* ----------------------------------------------------------------
 *		Answers
 * ----------------------------------------------------------------
 */

/* The member that asks for holds; false if none does.  Two do only if they have been apart. */
static bool
find_asker(CvgDb *db, CvgMemberSlot *asker)
{
	const CvgMemberSlot *found = NULL;

	LWLockAcquire(&db->lock, LW_SHARED);
	cvg_foreach_member(m, db)
	{
		if (m->turn.asked != 0 && is_heard(m) &&
			(found == NULL || m->turn.ticket < found->turn.ticket))
			found = m;
	}
	if (found != NULL)
		cvg_member_copy(asker, found, 0);
	LWLockRelease(&db->lock);
	return found != NULL;
}

/* Put the holds if it is time for that.  Returns the answer, but for the wait for writers. */
static CvgHoldAnswer
consider(CvgDb *db, const CvgMemberSlot *asker)
{
	if (asker->turn.asked != request)
	{
		request = asker->turn.asked;
		backlog = PG_INT64_MAX;
		holding = false;
	}
	backlog = Min(backlog, asker->last_seq);

	/* a node that is joining has no writers */
	if (cvg_join_state(db) != CVG_JOIN_NONE)
		return CVG_HOLD_HELD;
	if (state_unlocked(db)->own.running || !cvg_entries_can_come(db, asker))
		return CVG_HOLD_UNABLE;
	if (!holding && cvg_applied_of_member(db, asker) >= backlog && !asks_for_busy_table(asker))
		holding = put_holds(db, asker);
	return holding ? CVG_HOLD_HELD : CVG_HOLD_BEHIND;
}

/* Also tell the others now and then that this node is alive, while anything depends on that. */
static void
report(CvgDb *db, CvgStamp answers, CvgHoldAnswer answer, bool awaited)
{
	static int64 reported_at = 0;
	CvgTurn    *own;
	bool		due;

	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	own = &cvg_db_turn(db)->own;
	due = own->answers != answers || own->answer != answer ||
		((own->ticket != 0 || awaited) && cvg_has_passed(reported_at, cvg_boot_clock(), REPORT_MS));
	own->answers = answers;
	own->answer = answer;
	LWLockRelease(&db->lock);
	if (!due)
		return;
	reported_at = cvg_boot_clock();
	cvg_turn_announce(db);
}

bool
cvg_holds_tend(CvgDb *db)
{
	static CvgMemberSlot asker;
	bool		asked;
	CvgHoldAnswer answer;
	bool		ending;

	if (state_unlocked(db)->own.heard == 0)
		return false;

	/* the holds of the next migration begin before those of the last one end */
	asked = find_asker(db, &asker);
	answer = asked ? consider(db, &asker) : CVG_HOLD_BEHIND;
	ending = end_holds(db);
	drain(db);
	if (answer == CVG_HOLD_HELD && cvg_holds_draining_since(db) != 0)
		answer = CVG_HOLD_DRAINING;
	report(db, asked ? request : 0, answer, state_unlocked(db)->nholds > 0);
	return ending || (asked && (answer == CVG_HOLD_BEHIND || answer == CVG_HOLD_DRAINING));
}
