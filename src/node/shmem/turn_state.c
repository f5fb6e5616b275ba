/*-------------------------------------------------------------------------
 *
 * turn_state.c
 *	  This node's part in the turns of migrations, and the holds on its tables.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "core/base/backoff.h"
#include "node/shmem/manager_state.h"
#include "node/shmem/origin_slots.h"
#include "node/shmem/own_commits.h"
#include "node/shmem/peer_slots.h"
#include "node/shmem/report_requests.h"
#include "node/shmem/stuck_entry.h"
#include "node/shmem/turn_state.h"
#include "utils/builtins.h"
#include "utils/lsyscache.h"

#include <xxhash.h>

/* Reports have a turn until nobody has wanted one for so long. */
#define REPORTED_MS		60000

CvgDbArea	cvg_turn_area = {"pg_converge turns", sizeof(CvgTurnState)};

/* ----------------------------------------------------------------
 *		Reports
 * ----------------------------------------------------------------
 */

/*
 * After a start, any entry until now may have been a migration.  That is settled once: others would
 * never catch up with a busy node's last entry.
 */
void
cvg_turn_is_wanted(CvgDb *db)
{
	CvgTurnState *state = cvg_db_turn(db);

	if (state->wanted_at == 0)
		state->own.migrated = cvg_db_commits_unlocked(db)->last_committed_seq;
	state->wanted_at = cvg_boot_clock();
}

/* A new replica id counts from 1 again. */
CvgTurn
cvg_turn_to_report(CvgDb *db)
{
	const CvgTurnState *state = cvg_db_turn(db);
	int64		last_seq = cvg_db_commits_unlocked(db)->last_committed_seq;
	CvgTurn		turn = {0};

	if (state->sessions == 0 &&
		(state->wanted_at == 0 || cvg_has_passed(state->wanted_at, cvg_boot_clock(), REPORTED_MS)))
		return turn;
	turn = state->own;
	turn.migrated = Min(turn.migrated, last_seq);
	return turn;
}

bool
cvg_turn_absorb(CvgDb *db, CvgMemberSlot *member, CvgSlice horizon)
{
	CvgTurnState *state = cvg_db_turn(db);
	CvgTurn		turn;
	bool		changed;

	cvg_turn_decode(horizon, &turn);
	changed = cvg_turn_hear(&state->own, &turn);
	if (turn.ticket != 0)
		cvg_turn_is_wanted(db);

	/* only those who wait need this, and they are told of what else changes */
	member->turn.migrated = turn.migrated;
	changed |= memcmp(&member->turn, &turn, sizeof(turn)) != 0;
	memcpy(&member->turn, &turn, sizeof(turn));
	return changed;
}

void
cvg_turn_announce(CvgDb *db)
{
	pg_atomic_fetch_add_u64(&cvg_db_asking_unlocked(db)->told, 1);
	ConditionVariableBroadcast(&db->news);
	ConditionVariableBroadcast(&db->hurry);
	ConditionVariableBroadcast(&db->changed);
	cvg_wake_manager(db);
}

uint32
cvg_turn_table_name(Oid relid)
{
	char	   *table = get_rel_name(relid);
	char	   *schema = get_namespace_name(get_rel_namespace(relid));
	char	   *name = table != NULL && schema != NULL ? psprintf("%s.%s", schema, table) : "";

	return XXH32(name, strlen(name), 0);
}

/* ----------------------------------------------------------------
 *		Holds
 * ----------------------------------------------------------------
 */

/* Without a manager nobody would end a hold. */
static CvgDb *
db_with_holds(void)
{
	CvgDb	   *db = cvg_shared != NULL ? cvg_db_find(MyDatabaseId) : NULL;

	return db != NULL && ((CvgTurnState *) cvg_db_area(&cvg_turn_area, db))->nholds > 0 &&
		cvg_manager_pid(db) != 0 ? db : NULL;
}

bool
cvg_any_holds(void)
{
	static CvgDb *db = NULL;	/* every statement that writes asks, so the slot is kept */

	if (db == NULL || db->dboid != MyDatabaseId)
		db = cvg_db_find(MyDatabaseId);
	return db != NULL && ((CvgTurnState *) cvg_db_area(&cvg_turn_area, db))->nholds > 0;
}

CvgHoldStage
cvg_hold_of(Oid rootid, CvgHold *hold)
{
	CvgDb	   *db = db_with_holds();
	CvgHoldStage stage = CVG_NOT_HELD;

	if (db == NULL)
		return stage;
	LWLockAcquire(&db->lock, LW_SHARED);
	for (int i = 0; i < cvg_db_turn(db)->nholds; i++)
	{
		const CvgHold *found = &cvg_db_turn(db)->holds[i];

		if ((found->rootid != rootid && OidIsValid(found->rootid)) || found->stage <= stage)
			continue;
		stage = found->stage;
		if (hold != NULL)
			*hold = *found;
	}
	LWLockRelease(&db->lock);
	return stage;
}

TimestampTz
cvg_holds_draining_since(CvgDb *db)
{
	TimestampTz since = 0;

	LWLockAcquire(&db->lock, LW_SHARED);
	for (int i = 0; i < cvg_db_turn(db)->nholds && since == 0; i++)
	{
		if (cvg_db_turn(db)->holds[i].stage != CVG_HOLD_QUIET)
			since = cvg_db_turn(db)->holds[i].since;
	}
	LWLockRelease(&db->lock);
	return since;
}

/* ----------------------------------------------------------------
 *		Members
 * ----------------------------------------------------------------
 */

static bool
waits_for_locks(const CvgStuckEntry *stuck)
{
	return stuck->sqlerrcode == ERRCODE_LOCK_NOT_AVAILABLE ||
		ERRCODE_TO_CATEGORY(stuck->sqlerrcode) == ERRCODE_TRANSACTION_ROLLBACK;
}

/* Any link will do, since entries are passed on.  An entry that fails does so on all links. */
bool
cvg_entries_can_come(CvgDb *db, const CvgMemberSlot *member)
{
	bool		linked = false;

	for (int i = 0; i < CVG_MAX_PEERS; i++)
	{
		CvgPeerSlot link = cvg_peer_get_at(db, i);
		CvgStuckEntry stuck;

		if (!link.in_use)
			continue;
		if (link.pid != 0 && link.resync.pid == link.pid)
			return false;
		if (!cvg_stuck_get(db, i, &stuck) || waits_for_locks(&stuck))
			linked |= !link.paused && (link.failures == 0 || link.greeted);
		else if (strcmp(stuck.origin, member->replica_id) == 0)
			return false;
	}
	return linked;
}

int64
cvg_applied_of_member(CvgDb *db, const CvgMemberSlot *member)
{
	return cvg_origin_get_by_name(db, cvg_slice_cstring(member->replica_id)).seq;
}
