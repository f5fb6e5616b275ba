/*-------------------------------------------------------------------------
 *
 * holds.c
 *	  The manager's periodic work on the holds that migrations of all nodes need on this node.
 *
 * This is the manager's part of the protocol in core/schema/turns.h.  In each pass, hold_requests.c
 * puts the holds that migrators ask for, and deadlocks.c looks at the sessions that wait.  This
 * file ends holds, and keeps our turn up to date.
 *
 * A hold normally ends when its claim is withdrawn, or when its migration has been applied here.
 * It also ends when its migrator's node stops reporting, or when the changes of that node cannot be
 * applied.  Statements then go on, and their rows are treated like those of a disconnected node.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "core/base/backoff.h"
#include "node/backend/worker_xact.h"
#include "node/catalog/change_quarantine.h"
#include "node/catalog/key_holds.h"
#include "node/catalog/terms.h"
#include "schema/turns/deadlocks.h"
#include "schema/turns/hold_requests.h"
#include "schema/turns/holds.h"
#include "utils/timestamp.h"

/* How often we report while a migrator or a hold depends on our being heard. */
#define REPORT_MS		500

/* A brief hold ends after so long; or after the second time, if its migration has committed. */
#define BRIEF_MS		2000
#define COMMITTED_MS	5000

/* How soon we look again: while a session is about to go on, and during a long wait. */
#define SOON_MS			10
#define NOW_AND_THEN_MS	100

/*
 * Has a lock on this node kept the committed migration of a hold from being applied for too long?
 */
static bool
migration_is_blocked(CvgDb *db, const CvgNodeTurn *node, const CvgHold *hold)
{
	TimestampTz since = cvg_entries_blocked_since(db, node);

	Assert(hold->committed_at != 0);
	return since != 0 &&
		cvg_has_passed(Max(since, hold->committed_at), GetCurrentTimestamp(), CVG_TURN_SILENCE_MS);
}

/*
 * Return whether a hold is to be removed.  Sets hold->committed_at when we first see that its
 * migration has committed.
 */
static bool
check_hold_is_over(const CvgHoldScene *scene, CvgHold *hold)
{
	foreach_ptr(CvgNodeTurn, node, scene->nodes)
	{
		if (node->slot != hold->member)
			continue;
		if (!cvg_node_is_heard(node) || !cvg_entries_can_come(scene->db, node) ||
			cvg_hold_is_over(&node->turn, hold->migrator, &hold->claim, node->applied,
							 &hold->needed))
			return true;

		/* the migration has committed, and has yet to be applied here */
		if (hold->needed >= 0)
		{
			if (hold->committed_at == 0)
				hold->committed_at = GetCurrentTimestamp();
			return migration_is_blocked(scene->db, node, hold) ||
				(hold->claim.is_brief &&
				 cvg_has_passed(hold->since, GetCurrentTimestamp(), COMMITTED_MS));
		}
		return hold->claim.is_brief && cvg_claim_is_granted(&node->turn, &hold->claim) &&
			cvg_has_passed(hold->since, GetCurrentTimestamp(), BRIEF_MS);
	}
	return true;
}

/* Remove the holds that are over.  Returns true if one waits for its migration to be applied. */
static bool
end_holds(const CvgHoldScene *scene)
{
	CvgTurnState *state = cvg_db_turn_unlocked(scene->db);
	bool		ending = false;

	for (int i = state->nholds - 1; i >= 0; i--)
	{
		if (check_hold_is_over(scene, &state->holds[i]))
			cvg_remove_hold(scene->db, i);
		else
			ending |= state->holds[i].needed >= 0;
	}
	return ending;
}

/* Serve all migrators that ask for holds, and put the answers into our copy of our turn. */
static void
serve_migrators(const CvgHoldScene *scene, CvgTurn *own)
{
	own->nanswers = 0;

	/* no migration waits for a branch, so it holds nothing for one */
	foreach_ptr(CvgNodeTurn, node,
				list_length(scene->nodes) > 1 && cvg_own_branch() == NULL ? scene->nodes : NIL)
	{
		for (int i = 0; i < CVG_MAX_MIGRATORS && cvg_node_is_heard(node); i++)
		{
			const CvgMigrator *migrator = &node->turn.migrators[i];

			if (cvg_migrator_runs(migrator) && migrator->asked != 0 &&
				own->nanswers < CVG_MAX_ANSWERS)
				own->answers[own->nanswers++] = cvg_serve_migrator(scene, node, migrator);
		}
	}
	cvg_forget_idle_requests();
}

/*
 * Copy our answers into the shared turn, and stop listing the migrations that all reachable members
 * have applied.  Returns true if the answers have changed.
 */
static bool
update_turn(const CvgHoldScene *scene, const CvgTurn *copy)
{
	int64		everywhere = PG_INT64_MAX;
	size_t		size = copy->nanswers * sizeof(CvgHoldAnswer);
	CvgTurn    *own;
	bool		changed;

	foreach_ptr(CvgNodeTurn, node, scene->nodes)
	{
		if (!cvg_node_is_heard(node) || node->slot == CVG_THIS_NODE)
			continue;

		/* "has" is the seq of our last entry that the node has applied */
		everywhere = Min(everywhere, node->has);
	}
	LWLockAcquire(&scene->db->lock, LW_EXCLUSIVE);
	own = &cvg_db_turn(scene->db)->own;
	changed = own->nanswers != copy->nanswers || memcmp(own->answers, copy->answers, size) != 0;
	own->nanswers = copy->nanswers;
	memcpy(own->answers, copy->answers, size);
	(void) cvg_turn_retire(own, everywhere);
	LWLockRelease(&scene->db->lock);
	return changed;
}

/* Have the changes that receivers have postponed retried now, in case their rows are free. */
static void
retry_postponed_changes(CvgDb *db)
{
	CvgTurnState *state = cvg_db_turn_unlocked(db);

	if (state->postpone_until == 0)
		return;
	if (state->nwaiters == 0 && cvg_boot_clock() > state->postpone_until)
		state->postpone_until = 0;
	LWLockAcquire(&db->lock, LW_EXCLUSIVE);

	/* ask for a retry, unless one is outstanding */
	cvg_retry_requests(db)->asked += cvg_retry_requests(db)->asked == cvg_retry_requests(db)->done;
	LWLockRelease(&db->lock);
}

/*
 * Are there any holds, waiters, migrators or postponed changes to look after?  wanted_at is when
 * any node last had a migrator.  Takes no lock.
 */
static bool
has_work(CvgDb *db)
{
	const CvgTurnState *state = cvg_db_turn_unlocked(db);

	return state->nholds > 0 || state->nwaiters > 0 || !state->no_key_holds ||
		state->postpone_until != 0 || state->own.nanswers > 0 || state->own.ticket != 0 ||
		(state->wanted_at != 0 &&
		 !cvg_has_passed(state->wanted_at, cvg_boot_clock(), CVG_TURN_SILENCE_MS));
}

/* Do one pass of cvg_holds_tend(), in a transaction, and return its result. */
static int
look_after_holds(CvgDb *db, pid_t runner)
{
	static int64 reported_at = 0;
	CvgHoldScene scene = {db, cvg_node_turns(db), cvg_waiters(db), runner};
	CvgTurn    *own = &((CvgNodeTurn *) linitial(scene.nodes))->turn;
	bool		is_urgent;
	bool		is_news;

	/* the holds of the next migration begin before those of the last one end */
	serve_migrators(&scene, own);
	is_urgent = end_holds(&scene);
	is_news = cvg_break_deadlocks(db, scene.nodes, scene.waiters);
	is_news |= update_turn(&scene, own);
	retry_postponed_changes(db);
	cvg_key_holds_refresh(db);

	/* tell the others now and then that this node is alive, while anything depends on that */
	if (is_news || ((own->ticket != 0 || cvg_db_turn_unlocked(db)->nholds > 0) &&
					cvg_has_passed(reported_at, cvg_boot_clock(), REPORT_MS)))
	{
		reported_at = cvg_boot_clock();
		cvg_turn_announce(db);
	}
	for (int i = 0; i < own->nanswers; i++)
		is_urgent |= own->answers[i].state == CVG_HOLD_BEHIND ||
			own->answers[i].state == CVG_HOLD_DRAINING;
	return is_urgent ? SOON_MS : own->nanswers > 0 || scene.waiters != NIL ? NOW_AND_THEN_MS : 0;
}

int
cvg_holds_tend(CvgDb *db, pid_t runner)
{
	MemoryContext mcxt;
	int			again_ms;

	Assert(!IsTransactionOrTransactionBlock());
	if (!has_work(db))
		return 0;
	mcxt = AllocSetContextCreate(TopMemoryContext, "pg_converge holds", ALLOCSET_DEFAULT_SIZES);
	cvg_worker_begin();
	MemoryContextSwitchTo(mcxt);
	again_ms = look_after_holds(db, runner);
	cvg_worker_commit();
	MemoryContextDelete(mcxt);
	return again_ms;
}
