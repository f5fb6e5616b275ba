/*-------------------------------------------------------------------------
 *
 * stuck_entry.c
 *	  The entry that a link is stuck on, because applying it fails.
 *
 * See stuck_entry.h for what each exported function does.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/shmem/manager_state.h"
#include "node/shmem/origin_slots.h"
#include "node/shmem/peer_slots.h"
#include "node/shmem/stuck_entry.h"

/* So many links can be known to be stuck at once.  Any further one just keeps failing meanwhile. */
#define MAX_STUCK	40

/* The shared state of one database. */
typedef struct StuckLinks
{
	CvgStuckEntry entries[MAX_STUCK];	/* under CvgDb.lock; at most one for each peer */
	volatile int64 priority_since[CVG_MAX_PEERS];	/* by peer slot; see cvg_stuck_set_priority() */
} StuckLinks;

static CvgDbArea area = {"pg_converge stuck entries", sizeof(StuckLinks)};

void
cvg_stuck_init(void)
{
	cvg_db_area_add(&area);
}

/* Return the state of a database.  Needs no lock. */
static StuckLinks *
state_of(CvgDb *db)
{
	return cvg_db_area(&area, db);
}

/* Return the record of the peer in a slot, or NULL.  The caller holds CvgDb.lock. */
static CvgStuckEntry *
entry_of(CvgDb *db, int peer)
{
	const CvgPeerSlot *slot = &cvg_db_peers(db)->slots[peer];

	Assert(peer >= 0 && peer < CVG_MAX_PEERS);
	for (int i = 0; slot->in_use && i < MAX_STUCK; i++)
	{
		if (strcmp(state_of(db)->entries[i].peer, slot->name) == 0)
			return &state_of(db)->entries[i];
	}
	return NULL;
}

/* Is a record unused, or is its peer gone or its entry applied?  The caller holds CvgDb.lock. */
static bool
is_obsolete(CvgDb *db, const CvgStuckEntry *entry)
{
	const CvgOriginSlot *origin;

	if (entry->seq == 0 || cvg_peer_slot(db, entry->peer) == NULL)
		return true;
	origin = cvg_origin_slot_by_name(db, cvg_slice_cstring(entry->origin));
	return origin != NULL && origin->seq >= entry->seq;
}

/* Are two records about the same entry, received from the same peer? */
static bool
is_same_entry(const CvgStuckEntry *a, const CvgStuckEntry *b)
{
	return a->seq == b->seq && strcmp(a->origin, b->origin) == 0 && strcmp(a->peer, b->peer) == 0;
}

/*
 * Choose how to apply an entry that has just failed in mode "last".
 *
 * A user's order to quarantine stays in force.  A merged value that is too large is quarantined
 * without such an order.  If the failing row is unknown, the next attempt goes row by row to find
 * it.  In that mode a trigger that looks at several rows may fail needlessly, so the mode is used
 * only every other time.
 */
static CvgApplyMode
next_mode(const CvgStuckEntry *entry, CvgApplyMode last)
{
	if (last == CVG_APPLY_QUARANTINE)
		return last;
	if (entry->site.merging && entry->sqlerrcode == ERRCODE_PROGRAM_LIMIT_EXCEEDED)
		return CVG_APPLY_QUARANTINE_LIMIT;
	if (entry->site.movable && entry->site.op == 0 && last != CVG_APPLY_ROW_BY_ROW &&
		ERRCODE_TO_CATEGORY(entry->sqlerrcode) != ERRCODE_TRANSACTION_ROLLBACK)
		return CVG_APPLY_ROW_BY_ROW;
	return last == CVG_APPLY_ROW_BY_ROW ? CVG_APPLY_NORMAL : last;
}

void
cvg_stuck_note(CvgDb *db, int peer, const CvgStuckEntry *entry)
{
	CvgStuckEntry next = *entry;
	CvgStuckEntry *last;
	bool		again;

	next.since = GetCurrentTimestamp();
	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	last = entry_of(db, peer);
	for (int i = 0; last == NULL && i < MAX_STUCK; i++)
		last = is_obsolete(db, &state_of(db)->entries[i]) ? &state_of(db)->entries[i] : NULL;
	if (last == NULL)
	{
		LWLockRelease(&db->lock);
		return;
	}
	again = is_same_entry(last, entry);
	if (again)
		next.since = last->since;
	next.attempts = again ? last->attempts + 1 : 1;

	/* an earlier attempt may have found the row */
	if (again && entry->site.op == 0 && entry->sqlerrcode == last->sqlerrcode &&
		strcmp(entry->site.table, last->site.table) == 0)
		next.site = last->site;
	next.mode = next_mode(&next, again ? last->mode : CVG_APPLY_NORMAL);
	*last = next;
	LWLockRelease(&db->lock);
}

void
cvg_stuck_forget(CvgDb *db, const char *peer)
{
	Assert(LWLockHeldByMeInMode(&db->lock, LW_EXCLUSIVE));
	for (int i = 0; i < MAX_STUCK; i++)
	{
		if (strcmp(state_of(db)->entries[i].peer, peer) == 0)
			state_of(db)->entries[i].seq = 0;
	}
}

bool
cvg_stuck_get(CvgDb *db, int peer, CvgStuckEntry *out)
{
	const CvgStuckEntry *entry;
	bool		stuck;

	LWLockAcquire(&db->lock, LW_SHARED);
	entry = entry_of(db, peer);
	stuck = entry != NULL && !is_obsolete(db, entry);
	if (stuck)
		*out = *entry;
	LWLockRelease(&db->lock);
	return stuck;
}

void
cvg_stuck_retry_now(CvgDb *db)
{
	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	for (int peer = 0; peer < CVG_MAX_PEERS; peer++)
		cvg_db_peers(db)->slots[peer].retry_at = 0;
	LWLockRelease(&db->lock);
	cvg_wake_manager(db);
}

void
cvg_stuck_order_quarantine(CvgDb *db, int peer, const CvgStuckEntry *entry)
{
	CvgStuckEntry *current;

	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	current = entry_of(db, peer);
	if (current != NULL && is_same_entry(current, entry))
	{
		current->mode = CVG_APPLY_QUARANTINE;
		cvg_db_peers(db)->slots[peer].retry_at = 0;
	}
	LWLockRelease(&db->lock);
	cvg_wake_manager(db);
}

void
cvg_stuck_set_priority(CvgDb *db, int peer, int64 since)
{
	state_of(db)->priority_since[peer] = since;
}

int64
cvg_stuck_priority_of(CvgDb *db, pid_t pid)
{
	for (int i = 0; i < cvg_peer_slots_used(db); i++)
	{
		if (cvg_db_peers_unlocked(db)->slots[i].pid == pid)
			return state_of(db)->priority_since[i];
	}
	return 0;
}

const char *
cvg_op_name(CvgOp op)
{
	return op == CVG_OP_INSERT ? "INSERT" : op == CVG_OP_UPDATE ? "UPDATE" :
		op == CVG_OP_DELETE ? "DELETE" : NULL;
}
