/*-------------------------------------------------------------------------
 *
 * apply_row.c
 *	  One change to one row.
 *
 * core/row/arrival.c decides what becomes of the row; these are its callbacks into the server.
 *
 * Values.  A change carries the units that it wrote.  If the merge takes
 * another unit from it, the base of the change is missing here, and the whole
 * row is fetched from the peer and merged first.  Units of a dead row that the
 * peer does not know either are left out of its image, and fetched if it ever
 * comes back.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "core/log/incarnation.h"
#include "core/row/move_marks.h"
#include "core/schema/tables.h"
#include "node/backend/errors.h"
#include "node/catalog/descriptors.h"
#include "node/catalog/meta.h"
#include "node/catalog/resent_tables.h"
#include "node/catalog/stale_tables.h"
#include "node/catalog/terms.h"
#include "node/guc.h"
#include "node/peer/branch_peers.h"
#include "node/shmem/member_slots.h"
#include "node/shmem/node_clocks.h"
#include "node/shmem/origin_slots.h"
#include "node/shmem/stamps.h"
#include "replication/apply/apply_values.h"
#include "replication/apply/attached_tables.h"
#include "replication/apply/detached_tables.h"
#include "replication/apply/merge_losses.h"
#include "replication/apply/index_check.h"
#include "replication/apply/struck_rows.h"
#include "replication/apply/unchecked_rows.h"
#include "replication/branch/gate.h"
#include "storage/history/translate.h"
#include "storage/log/xactlog.h"
#include "storage/loss/lost_row.h"
#include "storage/quarantine/quarantine.h"
#include "storage/rows/lookup.h"
#include "storage/rows/relog.h"
#include "storage/tombstone/tombstone.h"
#include "utils/snapmgr.h"

static RowWork *
work_of(CvgArrival *a)
{
	return (RowWork *) a;
}

static CvgShelf
shelf_of(CvgRowLocation location)
{
	return location == CVG_ROW_TOMBSTONE ? CVG_TOMBSTONES : CVG_QUARANTINE;
}

/* Look for a tombstone or quarantined row, and put it into w->shelved. */
static bool
find_shelved(RowWork *w, CvgRowLocation location, const CvgKey *key)
{
	return cvg_shelf_find(shelf_of(location), w->rel, key, NULL, &w->shelved[location]);
}

static bool
take_shelved(RowWork *w, CvgRowLocation location)
{
	if (!cvg_shelf_delete(shelf_of(location), &w->shelved[location].tid))
		return false;
	CommandCounterIncrement();
	return true;
}

static void
add(CvgArrival *a, CvgRowLocation location)
{
	RowWork    *w = work_of(a);

	cvg_values_add_image(w, w->shelved[location].state, w->shelved[location].image, false);
}

/* Changes that arrived while this node could not read the key go into the row, too. */
static void
take_unreadable(RowWork *w)
{
	CvgStore   *store = w->map->store;
	CvgKey		key;

	if (w->unreadable_taken || w->unreadable != NULL || w->keyless || !cvg_quarantine_any(store))
		return;
	w->unreadable_taken = true;
	key.bytes = cvg_rel_unreadable_key(store->info, w->change->key);
	cvg_shelf_lock_quarantined(store->relid);
	for (CvgRowLocation location = CVG_ROW_TOMBSTONE; location <= CVG_ROW_QUARANTINED; location++)
	{
		if (!find_shelved(w, location, &key) || !take_shelved(w, location) ||
			(location == CVG_ROW_TOMBSTONE && cvg_rowstate_covered(w->shelved[location].state, w->at.stable)))
			continue;
		add(&w->at, location);
		w->at.dug_up = true;
	}
}

static bool
find_live(RowWork *w)
{
	CvgStore   *store = w->map->store;
	bool		live;

	CHECK_FOR_INTERRUPTS();
	take_unreadable(w);
	w->calm = cvg_deleters_calm(w->ap->db, w->rel->rootid);
	if (w->keyless)
	{
		w->target = cvg_row_find_birth(store, w->key.bytes);
		live = w->target != NULL;
	}
	else
	{
		w->target = w->unreadable != NULL ? cvg_store_nowhere(store, w->unreadable) :
			cvg_store_route(store, w->key.values, NULL);
		live = cvg_row_find(w->target, &w->key);
	}
	w->at.table = w->target;
	w->at.apart = live && w->target->info->state_attnum == 0;
	return live;
}

static bool
find(CvgArrival *a, CvgRowLocation location, CvgFoundRow *out)
{
	RowWork    *w = work_of(a);

	if (location == CVG_ROW_LIVE)
	{
		if (!find_live(w))
			return false;
		*out = (CvgFoundRow) {cvg_row_state(w->target), cvg_row_version(&w->target->found->tts_tid)};
		return true;
	}
	if (location == CVG_ROW_QUARANTINED && !cvg_quarantine_any(w->map->store))
		return false;
	if (location == CVG_ROW_QUARANTINED)
		cvg_shelf_lock_quarantined(w->map->store->relid);
	if (!find_shelved(w, location, &w->key))
		return false;
	*out = (CvgFoundRow) {w->shelved[location].state, cvg_row_version(&w->shelved[location].tid)};
	return true;
}

static bool
take(CvgArrival *a, CvgRowLocation location, const CvgFoundRow *row)
{
	RowWork    *w = work_of(a);

	Assert(cvg_row_version(&w->shelved[location].tid) == row->version);
	return take_shelved(w, location);
}

static void
lock_quarantine(CvgArrival *a)
{
	cvg_shelf_lock_quarantined(work_of(a)->map->store->relid);
}

pg_noreturn static void
report_base_quarantined(void)
{
	ereport(ERROR,
			(errcode(ERRCODE_BASE_QUARANTINED),
			 errmsg("change depends on an earlier change to the row that is quarantined")));
}

/* Was a tombstone found that lacks more than its image tells, and that the change does not replace? */
static bool
found_bare(const RowWork *w)
{
	const CvgArrival *a = &w->at;

	return a->location == CVG_ROW_TOMBSTONE && w->shelved[CVG_ROW_TOMBSTONE].image.len == 0 &&
		(cvg_own_branch() != NULL || cvg_rowstate_is_bare(a->found.state)) &&
		!(a->is_insert && cvg_rowstate_knows(a->change, a->found.state));
}

static bool
copies_instead(CvgArrival *a)
{
	RowWork    *w = work_of(a);

	if (!a->is_insert || w->change->ncolumns > 0 || a->location == CVG_ROW_ABSENT ||
		!(a->lacks || cvg_rowstate_is_bare(a->change)) || cvg_own_branch() == NULL)
		return false;
	cvg_owner_pause(w->ap);
	cvg_stale_table_mark(w->rel->rootid);
	cvg_owner_resume(w->ap);
	return true;
}

static void
merge(CvgArrival *a)
{
	RowWork    *w = work_of(a);

	if (a->location == CVG_ROW_ABSENT && !a->is_insert && !w->ap->joining && !w->ap->ahead &&
		!w->ap->sifting && w->target != NULL && w->target->no_partition == NULL)
		cvg_check_missing_row(w->target->rel, &w->key);
	w->as_it_is = false;
	w->ap->merging = true;
	cvg_values_merge(w);
	w->ap->merging = false;
	w->is_irregular |= w->is_disputed && cvg_own_branch() == NULL && !cvg_slice_eq(w->state, a->found.state);
	if (unlikely(w->ap->branch != NULL) && !a->alive && a->found.state.len > 0 &&
		cvg_is_arriving(w) && cvg_rowstate_alive(a->found.state, a->policy))
		cvg_gate_delete(w->ap->branch, w->map->theirs);
	w->is_reborn = cvg_is_reborn(w);
	if (w->is_reborn)
		w->order = CVG_CONCURRENT;
	a->lacks = (w->incomplete && cvg_needs_values(a, w->merged_unknown)) ||
		(a->alive && !a->fetched && found_bare(w));

	/* the peer may have quarantined the same change as we have */
	if (a->lacks && a->alive && a->fetched && w->ap->isolated)
		report_base_quarantined();
}

static bool
had_other_ids(CvgArrival *a)
{
	CvgDb	   *db = work_of(a)->ap->db;
	bool		found = cvg_is_reborn(work_of(a));

	LWLockAcquire(&db->lock, LW_SHARED);
	for (int i = 0; i < cvg_db_origins(db)->n && !found; i++)
		found = cvg_is_other_life(cvg_slice_cstring(cvg_db_origins(db)->slots[i].replica_id), a->origin);
	LWLockRelease(&db->lock);
	return found;
}

/* Is this a branch, and the change an office's?  The rows of a resync have no origin. */
static bool
discards_live(CvgArrival *a)
{
	return cvg_own_branch() != NULL &&
		(a->origin.len == 0 ||
		 !cvg_node_is_branch(cvg_slice_string(cvg_incarnation_node(a->origin))));
}

static CvgSlice
stable(CvgArrival *a)
{
	return cvg_stable_clock(work_of(a)->ap->db);
}

/* There is no row to be fetched.  An isolated change must not take that for a delete. */
static bool
nothing_fetched(RowWork *w)
{
	if (w->at.alive && w->ap->isolated)
		report_base_quarantined();
	return false;
}

/* Does the change come from the log of a branch? */
static bool
is_of_branch(const RowWork *w)
{
	CvgSlice	origin = w->ap->header.origin;

	return origin.len > 0 && cvg_branches() != NIL &&
		cvg_branch_find(cvg_slice_string(cvg_incarnation_node(origin))) != NULL;
}

/* Ask the peer for the whole row; false when it has none. */
static bool
fetch(CvgArrival *a)
{
	RowWork    *w = work_of(a);
	CvgApply   *ap = w->ap;
	const CvgDescriptor *desc = w->map->theirs;
	/* ask with the names and types that the peer's own entry uses */
	bool		translated = (w->map->translation != NULL || w->unreadable != NULL) && !w->keyless;
	CvgFetchRequest req = {desc->schema, cvg_numbered_name(desc->table, desc->number), translated ? ap->change.key : w->key.bytes};
	CvgFetchAnswer answer;
	CvgDot		last;
	CvgError	err;
	CvgSlice	bytes;
	CvgMap	   *map;
	CvgBuf		joined;

	/* nobody has the values of a tombstone from a dump, so a branch's row that outlives it counts alone */
	if (a->alive && a->is_insert && a->location == CVG_ROW_TOMBSTONE && w->shelved[a->location].image.len == 0 &&
		cvg_own_branch() == NULL && is_of_branch(w))
		return take_shelved(w, CVG_ROW_TOMBSTONE);
	if (ap->fetch == NULL)		/* the manager has no peer */
		return nothing_fetched(w);

	/* a branch is asked only for a row of a user's table that it has itself changed */
	if (ap->branch != NULL && (!cvg_is_arriving(w) || cvg_slice_eq(desc->schema, cvg_slice_cstring(CVG_SCHEMA))))
		return nothing_fetched(w);
	ap->counts.fetches++;
	cvg_owner_pause(ap);
	ap->fetching = true;
	bytes = ap->fetch(&req, ap->fetch_arg);
	ap->fetching = false;
	if (cvg_fetch_answer_decode(bytes, &answer, &err) != CVG_OK ||
		(answer.found != 0 &&
		 cvg_rowstate_validate(answer.state, &err) != CVG_OK))
		ereport(ERROR,
				(errcode(ERRCODE_PROTOCOL_VIOLATION),
				 errmsg("peer sent an invalid row: %s", cvg_status_message(err.status))));
	if (answer.found != 0 && answer.descriptor.len > 0)
		cvg_descriptor_store(answer.descriptor);
	cvg_owner_resume(ap);

	if (answer.found == 0 || cvg_fetched_other_row(w, answer.state))
		return nothing_fetched(w);

	if (ap->branch != NULL && !cvg_gate_fetched(ap->branch, desc, &ap->change, &answer))
		return nothing_fetched(w);
	if (ap->branch != NULL)
		answer.stable = ap->stable.clock;

	/* the peer's table may have another definition */
	map = cvg_values_of_image(ap, w->map->store, answer.state, answer.image, true).map;
	if (map != NULL && map->translation != NULL)
		answer.state = cvg_translate_state(map->translation, answer.state);

	last = cvg_rowstate_last_dot(answer.state);
	if (last.stamp > cvg_latest_stamp())
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("row fetched from peer has a timestamp in the future"),
				 errdetail("The clock of the node that wrote it is further ahead than "
						   "converge.max_clock_skew allows."),
				 errhint("Correct the system clocks. The row will be fetched again.")));
	cvg_check_stable(answer.stable, cvg_latest_stamp());
	cvg_stamp_observe(ap->db, last.stamp);

	/*
	 * The peer may have forgotten a tombstone of the row that we still have.  Its
	 * answer will never include it again, so we must forget it too, or the row
	 * would have another clock here.  The peer had everything that was concurrent
	 * to the tombstone when it forgot it, so all of that is in the answer.  This
	 * holds for this row only; our own S grows only through the log.
	 */
	cvg_buf_init(&joined);
	if (cvg_vclock_join(w->at.stable, answer.stable, &joined) != CVG_OK)
		cvg_report_stable_too_large();
	w->at.stable = cvg_buf_slice(&joined);
	cvg_values_add_image(w, answer.state, answer.image, true);
	if (found_bare(w) && cvg_rowstate_knows(answer.state, a->found.state))
		(void) take_shelved(w, CVG_ROW_TOMBSTONE);
	return true;
}

/* ----------------------------------------------------------------
 *		Conflicts
 * ----------------------------------------------------------------
 */

/*
 * What the peer did to the row.  A resync brings every row as an insert.  So does a hand-in
 * (core/copy/hand_in.h), and a branch gets restatements (core/log/stripper.h).
 */
static CvgOp
remote_op(RowWork *w)
{
	CvgSlice	state = w->change->state;
	CvgDot		birth;

	if (!w->at.is_insert || w->at.found.state.len == 0 ||
		!(w->ap->resyncing || cvg_own_branch() != NULL || is_of_branch(w)))
		return w->change->op;
	if (!cvg_rowstate_alive(state, w->at.policy))
		return CVG_OP_DELETE;
	birth = cvg_rowstate_birth(state);
	return cvg_rowstate_latest(w->at.found.state, birth.replica) >= birth.stamp ? CVG_OP_UPDATE : CVG_OP_INSERT;
}

/* A passive update conflicts with nothing. */
static CvgConflictType
conflict_type(RowWork *w)
{
	bool		concurrent = w->is_reborn || (w->order == CVG_CONCURRENT &&
		!cvg_rowstate_adds_only_passive(w->change->state, w->at.found.state) &&
		!cvg_rowstate_adds_only_passive(w->at.found.state, w->change->state));
	CvgOp		op = remote_op(w);

	if (op == CVG_OP_INSERT && (w->at.location == CVG_ROW_LIVE || w->at.location == CVG_ROW_QUARANTINED))
		return !concurrent && w->at.found.state.len > 0 ? CVG_CT_NONE :
			!w->is_reborn && cvg_is_same_move(w->at.found.state, w->change->state) ?
			CVG_CT_UPDATE_ORIGIN_DIFFERS : CVG_CT_INSERT_EXISTS;
	if (op == CVG_OP_INSERT && w->at.location == CVG_ROW_ABSENT && w->at.alive && w->ap->twin_entry &&
		!cvg_slice_eq(w->map->theirs->schema, cvg_slice_cstring(CVG_SCHEMA)))
		return CVG_CT_INSERTED_TWICE;

	/* a delete that has not seen our insert has hidden it, but its counts return with the row */
	if (op == CVG_OP_INSERT && concurrent && w->at.alive && cvg_seeds_meet(w))
		return CVG_CT_INSERT_EXISTS;
	if (op == CVG_OP_INSERT)
		return concurrent && (!w->at.alive || cvg_may_be_moved(w)) ? CVG_CT_UPDATE_DELETED : CVG_CT_NONE;
	if (w->at.location == CVG_ROW_ABSENT)
		return w->at.is_delete ? CVG_CT_DELETE_MISSING : CVG_CT_UPDATE_MISSING;
	if (!concurrent)
		return CVG_CT_NONE;
	if (w->at.location == CVG_ROW_TOMBSTONE)
		return op == CVG_OP_DELETE ? CVG_CT_DELETE_MISSING : CVG_CT_UPDATE_DELETED;
	return op == CVG_OP_DELETE ? CVG_CT_DELETE_ORIGIN_DIFFERS : CVG_CT_UPDATE_ORIGIN_DIFFERS;
}

/* Whose side the merge took. */
static CvgConflictDecision
conflict_decision(RowWork *w)
{
	bool		local = false;
	bool		remote = false;
	RowInput   *change = &w->inputs[w->ninputs - 1];

	if (remote_op(w) == CVG_OP_DELETE)
		return w->at.alive ? CVG_CD_KEEP_LOCAL : CVG_CD_APPLY_REMOTE;
	if (!w->at.alive)
		return CVG_CD_KEEP_LOCAL;
	if (w->at.location == CVG_ROW_ABSENT || w->at.location == CVG_ROW_TOMBSTONE)
		return CVG_CD_APPLY_REMOTE;
	for (int i = 0; i < w->rel->nunits; i++)
	{
		if (w->source[i] == w->ninputs - 1)
			remote = true;
		else if (change->carries[i])
			local = true;		/* the change wrote it, and was not taken */
		if (w->source[i] == FROM_FOLD && w->order == CVG_CONCURRENT)
			return CVG_CD_MERGE;
	}
	for (int i = 0; w->merged != NULL && i < change->ncolumns; i++)
	{
		int			at = change->map->local[change->cols[i]];

		if (at >= 0 && w->rel->columns[at].crdt != NULL)
			return CVG_CD_MERGE;
	}
	if ((remote && local) || w->paths_merged)
		return CVG_CD_MERGE;
	return remote ? CVG_CD_APPLY_REMOTE : CVG_CD_KEEP_LOCAL;
}

/* Report a conflict. */
static void
applied(CvgArrival *a, bool refused)
{
	RowWork    *w = work_of(a);
	CvgConflictType type;

	if (!refused)
		type = conflict_type(w);
	else if (w->violation.nindexes > 1 || w->as_it_is)
		type = CVG_CT_MULTIPLE_UNIQUE_CONFLICTS;
	else
		type = a->is_insert ? CVG_CT_INSERT_EXISTS : CVG_CT_UPDATE_EXISTS;
	if (w->ap->sifting)
		return;

	/* an office from a dump has inserted its commands and branches again */
	if (w->ap->resyncing && cvg_standing(w->ap->db)->branch &&
		cvg_slice_eq(w->rel->desc->schema, cvg_slice_cstring(CVG_SCHEMA)))
		return;

	/* these conflicts are the offices', except that a restored one undoes a delete unawares */
	if (type != CVG_CT_NONE && !refused && w->ap->resyncing && cvg_standing(w->ap->db)->branch &&
		!cvg_branches_write(w->rel->rootid) && !(type == CVG_CT_UPDATE_DELETED && a->alive))
		type = CVG_CT_NONE;
	w->ap->counts.conflicts += type != CVG_CT_NONE;
	if (type != CVG_CT_NONE && cvg_log_conflicts)
		cvg_values_log_conflict(w, type, refused ? CVG_CD_SET_ASIDE : conflict_decision(w));
	if (w->ap->resyncing && w->map->unchecked_until != 0 && !w->as_it_is)
		cvg_notice_merged_row(w);
	cvg_losses_note_change(w, refused);
}

/* ----------------------------------------------------------------
 *		Writing
 * ----------------------------------------------------------------
 */

static void
keep(CvgArrival *a)
{
	RowWork    *w = work_of(a);

	w->as_it_is = true;
	w->state = a->found.state;
	if (a->location != CVG_ROW_LIVE)
		return;
	ExecCopySlot(w->target->fresh, w->target->found);
	w->target->invalid = NULL;
	w->violation = (CvgViolation) {0};
	if (w->target->nrivals > 0)
		w->violation.constraint = RelationGetRelationName(w->target->rivals[0].index);
}

/* Record that a row has returned from the quarantine.  That needs no review. */
static void
record_return(RowWork *w)
{
	const CvgShelved *row = &w->shelved[CVG_ROW_QUARANTINED];
	CvgLoss		loss;

	/* a row that wins its unique value on arrival passes through the quarantine too */
	if (!cvg_log_conflicts || cvg_quarantined_by_this_transaction(&row->tid))
		return;
	loss = cvg_lost_row(w->map->store->rel, CVG_LOSS_RETURNED, row->key, row->state,
						cvg_slice(NULL, 0), row->image);
	loss.acknowledged = true;
	(void) cvg_loss_record(&loss);
}

static CvgWrite
insert(CvgArrival *a)
{
	RowWork    *w = work_of(a);
	CvgWrite	result;

	if (!w->as_it_is)
		cvg_values_fill_absent(w);
	else if (!cvg_row_from_image(w->ap, w->map->store, w->key.bytes, w->state, w->shelved[a->location].image, &w->target))
		return CVG_WRITE_RETRY;
	w->routed = w->target;
	result = cvg_row_insert(w->target, &w->violation);
	if (result == CVG_WRITE_OK && w->as_it_is && a->location == CVG_ROW_QUARANTINED)
		record_return(w);
	return result;
}

static CvgWrite
update(CvgArrival *a)
{
	RowWork    *w = work_of(a);
	Bitmapset  *changed = cvg_values_fill_live(w);

	if (cvg_rowstate_adds_only_passive(w->state, a->found.state))
		return cvg_row_update_passively(w->target, &w->violation);
	return cvg_row_update(w->target, changed, &w->violation);
}

static CvgWrite
remove_row(CvgArrival *a)
{
	return cvg_row_delete(work_of(a)->target);
}

/* Was a bare state merged?  The result then lacks the same values. */
static bool
has_bare_input(RowWork *w)
{
	bool		is_bare = cvg_rowstate_is_bare(w->at.found.state);

	for (int i = 0; i < w->ninputs; i++)
		is_bare |= cvg_rowstate_is_bare(w->inputs[i].state);
	return is_bare;
}

static void
bury(CvgArrival *a)
{
	RowWork    *w = work_of(a);
	CvgSlice	image = w->as_it_is ? w->shelved[a->location].image : cvg_values_dead_image(w);

	if (unlikely(has_bare_input(w)))
	{
		CvgBuf		bare = cvg_new_buf();

		cvg_rowstate_bare(w->state, &bare);
		w->state = cvg_buf_slice(&bare);
		image = cvg_slice(NULL, 0);
	}

	/* without the lock of a live row, others must see the tombstone at once */
	if (a->location == CVG_ROW_LIVE)
		cvg_tombstone_insert(w->rel, &w->key, w->state, image, (int64) w->ap->body.nchanges);
	else
		cvg_shelf_insert(CVG_TOMBSTONES, w->rel, &w->key, w->state, image, NULL, NULL);
}

/* The merged row is in target->fresh, unless it was quarantined before. */
static void
quarantine(CvgArrival *a)
{
	RowWork    *w = work_of(a);

	if (a->location == CVG_ROW_QUARANTINED)
	{
		cvg_values_fill_absent(w);
		if (cvg_row_complete(w->target, true, &w->violation))
			(void) cvg_row_violates(w->target, false, &w->violation);
	}
	else
	{
		if (w->target == NULL)
			w->target = w->routed;	/* without a key only a live row says where it belongs */
		w->ap->counts.quarantined++;
	}
	cvg_quarantine_put(w->target, &w->key, w->state, &w->violation);
}

static void
wake(CvgArrival *a, bool had, bool has)
{
	RowWork    *w = work_of(a);

	if (w->target->nrivals > 0)
		cvg_quarantine_wake(w->target, &w->key, had ? &a->found.state : NULL, has ? &w->state : NULL);
}

static void
wake_contest(CvgArrival *a)
{
	RowWork    *w = work_of(a);

	/* a circle takes two constraints, and rows whose keys can be read */
	if (w->unreadable == NULL && (w->target == NULL || w->target->nrivals > 1))
		cvg_quarantine_wake_contest(w->ap, w->map->store, &w->shelved[CVG_ROW_QUARANTINED]);
}

static void
note_key(CvgArrival *a)
{
	cvg_quarantine_note_key(work_of(a)->map->store, &work_of(a)->key);
}

static void
note_delete(CvgArrival *a)
{
	cvg_wait_for_attach(a);
	cvg_deleters_join(work_of(a)->ap->db, work_of(a)->rel->rootid);
}

static bool
buried_since(CvgArrival *a)
{
	return !cvg_deleters_still_calm(work_of(a)->ap->db, work_of(a)->rel->rootid, work_of(a)->calm);
}

static bool
buried_twice(CvgArrival *a)
{
	return cvg_tombstone_of_others(work_of(a)->rel, &work_of(a)->key);
}

static const CvgArrivalOps ops = {
	.find = find,
	.take = take,
	.add = add,
	.lock_quarantine = lock_quarantine,
	.merge = merge,
	.fetch = fetch,
	.insert = insert,
	.update = update,
	.remove = remove_row,
	.bury = bury,
	.keep = keep,
	.quarantine = quarantine,
	.wake = wake,
	.wake_contest = wake_contest,
	.note_key = note_key,
	.note_delete = note_delete,
	.buried_since = buried_since,
	.buried_twice = buried_twice,
	.stable = stable,
	.had_other_ids = had_other_ids,
	.discards_live = discards_live,
	.copies_instead = copies_instead,
	.is_taken = cvg_is_taken,
	.was_replaced = cvg_was_replaced,
	.applied = applied,
};

/* ----------------------------------------------------------------
 *		Changes
 * ----------------------------------------------------------------
 */

static void
begin_work(RowWork *w, CvgApply *ap, CvgMap *map, const CvgChange *change)
{
	w->ap = ap;
	w->map = map;
	w->rel = map->store->info;
	w->change = change;
	w->keyless = (w->rel->desc->flags & CVG_DESC_KEYLESS) != 0;
	w->at = (CvgArrival) {
		.ops = &ops,
		.is_insert = change->op == CVG_OP_INSERT,
		.is_delete = change->op == CVG_OP_DELETE,
		.change = change->state,
		.may_be_restored = ap->resyncing && cvg_standing(ap->db)->branch,
		.origin = ap->header.origin,
		.dot = cvg_rowstate_latest(change->state, ap->header.origin),
		.policy = w->rel->desc->on_delete,
		.stable = ap->stable.clock,
	};
	w->unreadable = NULL;
	w->unreadable_taken = w->is_reborn = w->is_disputed = false;
	w->target = NULL;
	w->key.bytes = change->key;
	if (w->keyless)
	{
		CvgBuf		birth = cvg_new_buf();

		cvg_rowstate_birth_bytes(change->state, &birth);
		w->key.bytes = cvg_buf_slice(&birth);
	}
	else if (cvg_invalid_allowed)
		w->unreadable = cvg_rel_try_key(w->rel, change->key, w->key.values);
	else
		cvg_rel_decode_key(w->rel, change->key, w->key.values);
	if (w->unreadable != NULL)
		w->key.bytes = cvg_rel_unreadable_key(w->rel, change->key);

	w->inputs[0] = (RowInput) {change->state, map, change->ncolumns, change->cols, change->values,
	.has_keys = w->at.is_insert,.whole = w->at.is_insert};
	cvg_values_note_carried(&w->inputs[0]);
	w->ninputs = 1;
}

/* Begin work on a shelved row, with a change that writes nothing. */
static RowWork *
begin_shelved(CvgApply *ap, CvgStore *store, CvgOp op, const CvgShelved *row, CvgSlice key)
{
	RowWork    *w = palloc(sizeof(RowWork) + sizeof(CvgChange));	/* both are large, and freed together */
	CvgChange  *change = (CvgChange *) (w + 1);

	*change = (CvgChange) {.op = op,.state = row->state,.key = key};
	begin_work(w, ap, cvg_map_loose(ap, store->info->desc, store, false), change);
	w->is_irregular = false;
	w->shelved[CVG_ROW_QUARANTINED] = *row;
	return w;
}

bool
cvg_row_move(CvgApply *ap, CvgStore *store, CvgSlice key, CvgSlice state, const uint64 *version)
{
	CvgShelved	row = {.state = state};
	RowWork    *w = begin_shelved(ap, store, CVG_OP_UPDATE, &row, key);

	return version != NULL ? cvg_row_displace(&w->at, *version) : cvg_row_release(&w->at);
}

/* Called in the row context, as the owner. */
bool
cvg_row_merge_quarantined(CvgApply *ap, CvgStore *store, CvgShelved *row)
{
	RowWork    *w = begin_shelved(ap, store, CVG_OP_UPDATE, row, row->key);
	CvgFoundRow	found = {row->state, cvg_row_version(&row->tid)};
	bool		is_settled = cvg_shelved_settle(&w->at, CVG_ROW_QUARANTINED, &found);

	if (w->is_disputed)
		cvg_relog_if_irregular(w);
	return is_settled;
}

/*
 * The row's key has become readable, or unreadable.  The row is merged into whatever has
 * arrived for that key, or stays quarantined under the key's other form.
 */
static void
change_key(CvgApply *ap, CvgStore *store, CvgShelved *row, CvgSlice key)
{
	RowWork    *w = begin_shelved(ap, store, CVG_OP_UPDATE, row, key);

	if (!take_shelved(w, CVG_ROW_QUARANTINED))
		return;
	cvg_row_locate(&w->at);
	w->shelved[CVG_ROW_QUARANTINED] = *row;
	if (w->at.location != CVG_ROW_ABSENT)
		cvg_shelved_merge(&w->at, CVG_ROW_QUARANTINED);
	else
	{
		cvg_shelf_insert(CVG_QUARANTINE, store->info, &w->key, row->state, row->image,
						 "value", w->unreadable);
		cvg_quarantine_version_bump(ap->db);
		cvg_quarantine_note_key(store, &w->key);
	}
	pfree(w);
}

bool
cvg_row_settle_key(CvgApply *ap, CvgStore *store, CvgShelved *row)
{
	bool		was_unreadable = cvg_rel_key_is_unreadable(store->info, row->key);
	CvgSlice	key = cvg_rel_ordinary_key(store->info, row->key);
	Datum		keys[CVG_MAX_KEY_COLUMNS];

	if (store->info->desc->nkeys == 0)
		return true;
	if (cvg_invalid_allowed && (cvg_rel_try_key(store->info, key, keys) != NULL) != was_unreadable)
	{
		change_key(ap, store, row, key);
		return false;
	}
	return !was_unreadable;
}

void
cvg_row_settle_grave(CvgApply *ap, CvgStore *store, CvgShelved *grave)
{
	Datum		keys[CVG_MAX_KEY_COLUMNS];
	RowWork    *w;

	/* one whose state is alive is that of a discarded row; one that is stable counts as absent */
	if (!cvg_rel_key_is_unreadable(store->info, grave->key) || cvg_rowstate_alive(grave->state, store->info->desc->on_delete) ||
		cvg_rowstate_covered(grave->state, ap->stable.clock) || cvg_rel_try_key(store->info, cvg_rel_unreadable_key_values(grave->key), keys) != NULL)
		return;
	grave->state = cvg_rel_present_state(store->info, grave->state);
	w = begin_shelved(ap, store, CVG_OP_DELETE, grave, cvg_rel_unreadable_key_values(grave->key));
	w->unreadable_taken = true;
	cvg_row_locate(&w->at);
	w->shelved[CVG_ROW_TOMBSTONE] = *grave;
	if (w->at.location != CVG_ROW_ABSENT && take_shelved(w, CVG_ROW_TOMBSTONE))
		cvg_shelved_merge(&w->at, CVG_ROW_TOMBSTONE);
	pfree(w);
}

/* Do nothing with a row that has been locked.  A CvgLockedRowFn. */
static void
leave_locked(Relation leaf, CvgRel *info, TupleTableSlot *slot, void *arg)
{
}

/*
 * Answer a discard that a branch had no right to make: record it as a loss, and write the row, which
 * is then logged, so that the other nodes keep it too.
 */
static void
keep_discarded(RowWork *w)
{
	CvgApply   *ap = w->ap;
	CvgChange  *write = palloc0_object(CvgChange);
	CvgBuf		state = cvg_new_buf();
	CvgFetchAnswer row = {0};
	CvgLoss		loss;

	/* in the order of storage/rows/relog.h */
	cvg_owner_pause(ap);
	CommandCounterIncrement();
	(void) cvg_xactlog_stamp(ap->db);
	if (w->unreadable != NULL || !cvg_row_lock(w->rel, w->key.bytes, leave_locked, NULL))
		cvg_shelf_lock_quarantined(w->rel->rootid);
	cvg_row_lookup(w->rel, w->key.bytes, &row);
	cvg_owner_resume(ap);
	if (row.found != 1 || row.state.len == 0)
		return;
	loss = cvg_lost_row(w->map->store->rel, CVG_LOSS_REFUSED, w->key.bytes, row.state,
						cvg_slice(NULL, 0), row.image);
	loss.lost_write = (CvgDot) {ap->header.origin, ap->header.stamp};
	(void) cvg_loss_record(&loss);

	cvg_stamp_observe(ap->db, cvg_rowstate_last_dot(row.state).stamp);
	if (cvg_gate_keep(row.state, cvg_slice_cstring(ap->db->replica_id), cvg_xactlog_stamp(ap->db), &state) != CVG_OK)
		elog(ERROR, "could not write the state of a discarded row");
	*write = (CvgChange) {.op = CVG_OP_UPDATE,.state = cvg_buf_slice(&state),.key = w->change->key};
	begin_work(w, ap, w->map, write);
	w->at.dot = 0;
	cvg_change_apply(&w->at);
	w->is_irregular = true;
}

void
cvg_apply_change(CvgApply *ap, CvgMap *map, const CvgChange *change)
{
	static RowWork work;		/* large, and one at a time */
	MemoryContext old = MemoryContextSwitchTo(ap->row_mcxt);
	RowWork    *w = &work;
	int			nest;

	cvg_apply_context(change, map);
	cvg_owner_enter(ap, map->store);
	nest = cvg_store_codec_enter(map->store);
	begin_work(w, ap, map, change);
	w->is_irregular = false;
	if (unlikely(ap->branch != NULL) && cvg_is_arriving(w) && cvg_gate_keeps_row(ap->branch, map->theirs, &ap->change))
		keep_discarded(w);
	else if (!ap->resyncing || !cvg_change_is_spared(w))
		cvg_change_apply(&w->at);
	cvg_codec_leave(nest);
	if (w->at.location == CVG_ROW_ABSENT && cvg_is_resent_to_partitions(ap, map, change) && w->at.alive)
	{
		cvg_refuse_ahead(ap->ahead, "a missing row is replaced");
		cvg_resent_note(w->rel->rootid, ap->header.origin);
	}
	cvg_relog_if_irregular(w);
	ap->counts.rows++;
	MemoryContextSwitchTo(old);
	MemoryContextReset(ap->row_mcxt);
	UpdateActiveSnapshotCommandId();
}
