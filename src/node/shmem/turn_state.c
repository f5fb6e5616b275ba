/*-------------------------------------------------------------------------
 *
 * turn_state.c
 *	  The shared memory through which migrations of all nodes lock objects and tables.
 *
 * See turn_state.h for what each exported function does.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "core/base/backoff.h"
#include "core/schema/turn_formats.h"
#include "node/shmem/manager_state.h"
#include "node/shmem/origin_slots.h"
#include "node/shmem/own_commits.h"
#include "node/shmem/peer_slots.h"
#include "node/shmem/report_requests.h"
#include "node/shmem/stuck_entry.h"
#include "node/shmem/turn_state.h"

/* Our reports include our turn until no node has had a migrator for this long. */
#define REPORTED_MS		60000

CvgDbArea	cvg_turn_area = {"pg_converge turns", sizeof(CvgTurnState)};

/* ----------------------------------------------------------------
 *		Reports
 * ----------------------------------------------------------------
 */

void
cvg_turn_note_migrator(CvgDb *db)
{
	CvgTurnState *state = cvg_db_turn(db);

	Assert(LWLockHeldByMeInMode(&db->lock, LW_EXCLUSIVE));

	/*
	 * After a restart, any of our entries so far may have been a migration.  Fix that bound only
	 * once: other nodes would never catch up with the latest entry of a busy node.
	 */
	if (state->wanted_at == 0)
		state->own.migrated = cvg_committed_seq(db);
	state->wanted_at = cvg_boot_clock();
}

CvgSlice
cvg_turn_to_report(CvgDb *db)
{
	const CvgTurnState *state = cvg_db_turn_unlocked(db);
	CvgTurn    *turn;
	int64		last_seq;
	CvgSlice	clock;
	bool		is_reported;

	LWLockAcquire(&db->lock, LW_SHARED);
	is_reported = state->own.ticket != 0 ||
		(state->wanted_at != 0 && !cvg_has_passed(state->wanted_at, cvg_boot_clock(), REPORTED_MS));
	LWLockRelease(&db->lock);
	if (!is_reported)
		return cvg_slice(NULL, 0);
	turn = palloc_object(CvgTurn);
	LWLockAcquire(&db->lock, LW_SHARED);
	*turn = state->own;
	last_seq = cvg_committed_seq(db);
	LWLockRelease(&db->lock);

	/* under a new replica id our entries are numbered from 1 again, so cap older numbers */
	turn->migrated = Min(turn->migrated, last_seq);
	for (int i = 0; i < CVG_MAX_MIGRATORS; i++)
		turn->migrators[i].committed = Min(turn->migrators[i].committed, Max(last_seq, 1));
	clock = cvg_turn_encode(turn);
	pfree(turn);
	return clock;
}

/*
 * Replace the stored turn of one member.  If there is no room for the new turn, the member seems to
 * have none.
 */
static void
store_turn(CvgTurnState *state, CvgTurnExtent *extent, CvgSlice clock)
{
	int			end = extent->offset + extent->len;

	/* close the gap that the old turn leaves */
	memmove(state->turns + extent->offset, state->turns + end, state->turns_len - end);
	state->turns_len -= extent->len;
	for (CvgTurnExtent *other = state->extents; other < state->extents + CVG_MAX_MEMBERS; other++)
		other->offset -= other != extent && other->offset >= end ? extent->len : 0;

	/* append the new turn */
	extent->offset = state->turns_len;
	extent->len = clock.len <= CVG_TURNS_SIZE - state->turns_len ? (int) clock.len : 0;
	if (extent->len > 0)
		memcpy(state->turns + extent->offset, clock.data, extent->len);
	state->turns_len += extent->len;
}

bool
cvg_turn_absorb(CvgDb *db, const CvgMemberSlot *member, CvgSlice clock, const CvgTurn *turn)
{
	CvgTurnState *state = cvg_db_turn(db);
	CvgTurnExtent *extent = &state->extents[cvg_member_index(db, member)];
	bool		changed = !cvg_slice_eq(clock,
										cvg_slice(state->turns + extent->offset, extent->len));

	Assert(LWLockHeldByMeInMode(&db->lock, LW_EXCLUSIVE));
	extent->generation = member->generation;
	if (changed)
		store_turn(state, extent, clock);
	if (turn == NULL)
		return changed;
	if (turn->ticket != 0)
		cvg_turn_note_migrator(db);
	/* true if the turn has a higher ticket than any that we knew of, which we must report */
	return cvg_turn_hear(&state->own, turn) || changed;
}

CvgSlice
cvg_turn_of_member(const CvgDb *db, const CvgMemberSlot *member)
{
	const CvgTurnState *state = cvg_db_turn(db);
	const CvgTurnExtent *extent = &state->extents[cvg_member_index(db, member)];

	/* if the generations differ, the slot may have gone to another member since */
	return cvg_slice(state->turns + extent->offset,
					 extent->generation == member->generation ? extent->len : 0);
}

/*
 * Fill *node from a member slot, except for its turn, which is appended to "clock" still encoded.
 * Returns false if the slot has no member with data.
 */
static bool
copy_member(CvgDb *db, int slot, CvgNodeTurn *node, CvgBuf *clock)
{
	const CvgMemberSlot *member;
	bool		counts;

	LWLockAcquire(&db->lock, LW_SHARED);
	member = &cvg_db_members(db)->slots[slot];
	counts = cvg_member_counts(member);
	if (counts)
	{
		const CvgOriginSlot *origin =
			cvg_origin_slot_by_name(db, cvg_slice_cstring(member->replica_id));
		CvgSlice	turn = cvg_turn_of_member(db, member);

		node->slot = slot;
		strlcpy(node->name, member->node_name, CVG_NAME_LEN);
		strlcpy(node->replica_id, member->replica_id, CVG_NAME_LEN);
		node->generation = member->generation;
		node->received_at = member->received_at;
		node->last_seq = member->last_seq;
		node->applied = origin != NULL ? origin->seq : 0;
		node->has = cvg_own_slot(db) >= 0 ? member->progress[cvg_own_slot(db)] : 0;
		cvg_put_bytes(clock, turn.data, turn.len);
	}
	LWLockRelease(&db->lock);
	return counts;
}

List *
cvg_node_turns(CvgDb *db)
{
	CvgNodeTurn *node = palloc0_object(CvgNodeTurn);
	List	   *nodes = list_make1(node);
	CvgBuf		clock = cvg_new_buf();

	node->slot = CVG_THIS_NODE;
	node->applied = node->has = PG_INT64_MAX;
	LWLockAcquire(&db->lock, LW_SHARED);
	strlcpy(node->name, db->node_name, CVG_NAME_LEN);
	node->turn = cvg_db_turn(db)->own;
	LWLockRelease(&db->lock);

	cvg_buf_reserve(&clock, CVG_TURNS_SIZE);	/* so that nothing fails under the lock */
	for (int slot = 0; slot < cvg_db_members_unlocked(db)->n; slot++)
	{
		node = palloc_object(CvgNodeTurn);
		cvg_buf_reset(&clock);
		if (!copy_member(db, slot, node, &clock))
			continue;
		cvg_turn_decode(cvg_buf_slice(&clock), &node->turn);
		nodes = lappend(nodes, node);
	}
	cvg_buf_free(&clock);
	return nodes;
}

bool
cvg_node_is_heard(const CvgNodeTurn *node)
{
	return node->slot == CVG_THIS_NODE ||
		!cvg_has_passed(node->received_at, GetCurrentTimestamp(), CVG_TURN_SILENCE_MS);
}

void
cvg_turn_announce(CvgDb *db)
{
	/* this counter makes the backends that serve members pass reports on at once */
	pg_atomic_fetch_add_u64(&cvg_db_asking_unlocked(db)->told, 1);
	ConditionVariableBroadcast(&db->news);
	ConditionVariableBroadcast(&db->hurry);
	ConditionVariableBroadcast(&db->changed);
	cvg_wake_manager(db);
}

/* ----------------------------------------------------------------
 *		Links
 * ----------------------------------------------------------------
 */

/* Is a link stuck only because of a lock timeout, a deadlock or a serialization failure? */
static bool
waits_for_locks(const CvgStuckEntry *stuck)
{
	return stuck->sqlerrcode == ERRCODE_LOCK_NOT_AVAILABLE ||
		ERRCODE_TO_CATEGORY(stuck->sqlerrcode) == ERRCODE_TRANSACTION_ROLLBACK;
}

bool
cvg_entries_can_come(CvgDb *db, const CvgNodeTurn *member)
{
	bool		linked = false;

	if (member->slot == CVG_THIS_NODE)
		return true;

	/* Any link will do, since nodes relay entries.  An entry that fails does so on all links. */
	for (int i = 0; i < CVG_MAX_PEERS; i++)
	{
		CvgPeerSlot link = cvg_peer_get_at(db, i);
		CvgStuckEntry stuck;

		if (!link.in_use)
			continue;
		/* the receiver of this link is running a resync */
		if (link.pid != 0 && link.resync.pid == link.pid)
			return false;
		/*
		 * "stuck": applying an entry keeps failing.  "greeted": the peer has answered the
		 * handshake.
		 */
		if (!cvg_stuck_get(db, i, &stuck) || waits_for_locks(&stuck))
			linked |= !link.paused && (link.failures == 0 || link.greeted);
		else if (strcmp(stuck.origin, member->replica_id) == 0)
			return false;
	}
	return linked;
}

int64
cvg_backlog_end(CvgDb *db, const char *replica_id, char *peer)
{
	int64		end = 0;

	for (int i = 0; i < CVG_MAX_PEERS; i++)
	{
		CvgPeerSlot link = cvg_peer_get_at(db, i);
		CvgStuckEntry stuck;
		bool		is_stuck;
		const CvgMemberSlot *member;
		const CvgOriginSlot *origin;

		if (!link.in_use || link.paused)
			continue;
		is_stuck = cvg_stuck_get(db, i, &stuck);
		if (is_stuck && !waits_for_locks(&stuck))
			return 0;
		LWLockAcquire(&db->lock, LW_SHARED);
		member = cvg_member_slot(db, cvg_slice_cstring(link.name));
		origin = cvg_origin_slot_by_name(db, cvg_slice_cstring(replica_id));
		if (member != NULL && (is_stuck ? link.greeted : cvg_link_works(&link, member)))
		{
			int64		has = Max(origin != NULL ? member->progress[cvg_origin_index(db, origin)] :
												   0,
								  strcmp(link.replica_id, replica_id) == 0 ? link.head_seq : 0);

			if (has > Max(end, origin != NULL ? origin->seq : 0))
			{
				end = has;
				if (peer != NULL)
					strlcpy(peer, link.name, CVG_NAME_LEN);
			}
		}
		LWLockRelease(&db->lock);
	}
	return end;
}

/*
 * Is the direct link to a member working, with no entry that fails or waits for the entries of
 * another origin?
 */
static bool
direct_link_is_flowing(CvgDb *db, const CvgNodeTurn *member)
{
	int			peer = cvg_peer_find(db, member->name);
	CvgPeerSlot link;
	CvgStuckEntry stuck;

	if (peer < 0)
		return false;
	link = cvg_peer_get_at(db, peer);
	return link.pid != 0 && link.greeted && !link.paused && !link.waits &&
		!cvg_stuck_get(db, peer, &stuck);
}

TimestampTz
cvg_entries_blocked_since(CvgDb *db, const CvgNodeTurn *member)
{
	TimestampTz since = 0;

	if (member->slot == CVG_THIS_NODE || direct_link_is_flowing(db, member))
		return 0;

	/* the member's entries may come on any link, and may depend on those of any origin */
	for (int i = 0; i < CVG_MAX_PEERS; i++)
	{
		CvgStuckEntry stuck;

		if (cvg_stuck_get(db, i, &stuck) && stuck.sqlerrcode == ERRCODE_LOCK_NOT_AVAILABLE &&
			(since == 0 || stuck.since < since))
			since = stuck.since;
	}
	return since;
}

bool
cvg_postpones_changes(const CvgDb *db)
{
	int64		until = cvg_db_turn_unlocked(db)->postpone_until;

	return until != 0 && cvg_boot_clock() < until;
}

/* ----------------------------------------------------------------
 *		Holds
 * ----------------------------------------------------------------
 */

bool
cvg_any_holds(bool writes)
{
	const CvgDb *db = cvg_db_peek();

	return db != NULL && (cvg_db_turn_unlocked(db)->nholds > 0 ||
						  (writes && !cvg_db_turn_unlocked(db)->no_key_holds));
}

/*
 * Return the shared state of this database if it has holds, else NULL.  Holds are ignored while no
 * manager runs, since nobody would end them.
 */
static CvgDb *
db_with_holds(void)
{
	CvgDb	   *db = cvg_any_holds(false) ? cvg_db_find(MyDatabaseId) : NULL;

	return db != NULL && cvg_manager_pid(db) != 0 ? db : NULL;
}

/*
 * Does a hold block this lock mode on this relation, or with "in_tree" on a partition of it?  A
 * hold for a migrator of this node stops counting when that transaction ends, even before the
 * manager removes the hold.
 */
static bool
keeps_out(const CvgTurnState *state, const CvgHold *hold, Oid relid, bool in_tree,
		  bool is_replicated, LOCKMODE mode)
{
	const CvgMigrator *own = &state->own.migrators[hold->claim.migrator];

	return (!OidIsValid(hold->relid) ? is_replicated :
			(in_tree ? hold->rootid : hold->relid) == relid) &&
		DoLockModesConflict(hold->claim.lock_mode, mode) &&
		(hold->member != CVG_THIS_NODE || (own->id == hold->migrator && cvg_migrator_runs(own)));
}

/* Do the work of cvg_hold_on(), or with "in_tree" of cvg_hold_of(). */
static CvgHoldStage
find_hold(Oid relid, bool in_tree, bool is_replicated, LOCKMODE mode, int64 except, CvgHold *hold)
{
	CvgDb	   *db = db_with_holds();
	CvgHoldStage stage = CVG_NOT_HELD;
	const CvgTurnState *state;

	if (db == NULL)
		return stage;
	LWLockAcquire(&db->lock, LW_SHARED);
	state = cvg_db_turn(db);
	for (const CvgHold *found = state->holds; found < state->holds + state->nholds; found++)
	{
		if (found->stage <= stage || found->migrator == except ||
			!keeps_out(state, found, relid, in_tree, is_replicated, mode))
			continue;
		stage = found->stage;
		if (hold != NULL)
			*hold = *found;
	}
	LWLockRelease(&db->lock);
	return stage;
}

CvgHoldStage
cvg_hold_on(Oid relid, bool is_replicated, LOCKMODE mode, int64 except, CvgHold *hold)
{
	return find_hold(relid, false, is_replicated, mode, except, hold);
}

CvgHoldStage
cvg_hold_of(Oid rootid, bool is_replicated, LOCKMODE mode, int64 except, CvgHold *hold)
{
	return find_hold(rootid, true, is_replicated, mode, except, hold);
}

List *
cvg_held_children(void)
{
	CvgDb	   *db = db_with_holds();
	List	   *relids = NIL;

	if (db == NULL)
		return NIL;
	LWLockAcquire(&db->lock, LW_SHARED);
	for (int i = 0; i < cvg_db_turn(db)->nholds; i++)
	{
		if (cvg_db_turn(db)->holds[i].is_child)
			relids = list_append_unique_oid(relids, cvg_db_turn(db)->holds[i].relid);
	}
	LWLockRelease(&db->lock);
	return relids;
}

void
cvg_holds_note_entry(Oid rootid, const CvgEntryHeader *entry)
{
	CvgDb	   *db = db_with_holds();
	CvgTurnState *state;

	if (likely(db == NULL))
		return;
	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	state = cvg_db_turn(db);
	for (CvgHold *hold = state->holds; hold < state->holds + state->nholds; hold++)
	{
		if ((hold->rootid == rootid || !OidIsValid(hold->relid)) && hold->member != CVG_THIS_NODE &&
			!cvg_slice_eq(cvg_slice_cstring(cvg_db_members(db)->slots[hold->member].replica_id),
						  entry->origin))
			hold->applied_until = Max(hold->applied_until, entry->stamp);
	}
	LWLockRelease(&db->lock);
}

/* Do what cvg_was_held_at() does, and set *hold if the result is true. */
static bool
find_hold_since(Oid rootid, CvgStamp stamp, CvgHold *hold)
{
	CvgMemberSlot member;

	if (cvg_hold_on(rootid, true, RowExclusiveLock, 0, hold) != CVG_HOLD_QUIET ||
		hold->member == CVG_THIS_NODE)
		return false;
	cvg_member_get_at(cvg_db_find(MyDatabaseId), hold->member, &member);

	/* convert the start of the hold to the member's clock */
	return hold->since + member.clock_ahead - member.clock_error < stamp;
}

bool
cvg_was_held_at(Oid rootid, CvgStamp stamp)
{
	return find_hold_since(rootid, stamp, &(CvgHold) {});
}

bool
cvg_was_held_for(Oid rootid, const CvgTruncation *truncation)
{
	CvgDb	   *db = cvg_db_find(MyDatabaseId);
	CvgHold		hold;
	bool		was_held = true;

	if (!find_hold_since(rootid, truncation->at, &hold))
		return false;
	LWLockAcquire(&db->lock, LW_SHARED);
	cvg_foreach_member(m, db)
	{
		if (cvg_member_has_data(m) && cvg_member_index(db, m) != hold.member)
			was_held &= hold.applied_until <=
				cvg_vclock_get(truncation->had, cvg_slice_cstring(m->replica_id));
	}
	LWLockRelease(&db->lock);
	return was_held;
}
