/*-------------------------------------------------------------------------
 *
 * state_watch.c
 *	  Detecting changes to the stored row states of a table, so that searches can be cached.
 *
 * state_watch.h explains watches.
 *
 * A watch's atomic word for the packer has the xid of its transaction, and a phase.  Nobody can
 * change the word at the very moment when a commit becomes visible.  So during PHASE_COMMITTING,
 * readers ask the server whether the transaction is in progress, as their visibility checks do.
 *
 * After a crash the counters start again, but so do all processes that have cached something.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "node/catalog/meta.h"
#include "steps.h"
#include "storage/lock.h"
#include "storage/procarray.h"
#include "storage/state/state_watch.h"

/* How far the packer's transaction is. */
typedef enum Phase
{
	PHASE_ENDED,
	PHASE_WRITING,
	PHASE_COMMITTING
} Phase;

#define PHASE_BITS	2

/* In the packer: the watch that names its current transaction, or NULL. */
static CvgStateWatch *packing = NULL;
static TransactionId packing_xid;

/* Return a watch's counter for one of the two tables. */
static pg_atomic_uint64 *
counter_of(int watch, CvgStateStore store)
{
	CvgStateWatch *w = &cvg_shared->state_watches[watch];

	Assert(watch >= 0 && watch < CVG_STATE_WATCHES);
	return store == CVG_SINGLE_STATES ? &w->singles : &w->packs;
}

/* Read an atomic word, with read barriers before and after. */
static uint64
read_word(pg_atomic_uint64 *word)
{
	uint64		value;

	pg_read_barrier();
	value = pg_atomic_read_u64(word);
	pg_read_barrier();
	return value;
}

uint64
cvg_state_changes(int watch, CvgStateStore store)
{
	return cvg_shared != NULL ? read_word(counter_of(watch, store)) : 0;
}

void
cvg_state_changed(Oid relid, CvgStateStore store)
{
	if (cvg_shared != NULL)
		pg_atomic_fetch_add_u64(counter_of(cvg_state_watch_of(relid), store), 1);
}

uint64
cvg_packer_version(Oid relid)
{
	uint64		word = cvg_shared != NULL ?
		read_word(&cvg_shared->state_watches[cvg_state_watch_of(relid)].packer) : 0;
	TransactionId xid = (TransactionId) (word >> PHASE_BITS);
	Phase		phase = word % (1 << PHASE_BITS);

	/* the lowest bit says whether the transaction has ended */
	return (uint64) xid << 1 |
		(phase == PHASE_ENDED || (phase == PHASE_COMMITTING && !TransactionIdIsInProgress(xid)));
}

/*
 * Return the tag of the lock on a relation's packs.  It covers a whole watch, so it has no
 * database.
 */
static LOCKTAG
lock_tag(Oid relid)
{
	LOCKTAG		tag;

	SET_LOCKTAG_ADVISORY(tag, InvalidOid, CVG_LOCK_STATE_PACKS, cvg_state_watch_of(relid), 3);
	return tag;
}

bool
cvg_state_packs_lock(Oid relid, bool wait)
{
	LOCKTAG		tag = lock_tag(relid);

	return LockAcquire(&tag, ExclusiveLock, false, !wait) != LOCKACQUIRE_NOT_AVAIL;
}

void
cvg_state_packs_unlock(Oid relid)
{
	LOCKTAG		tag = lock_tag(relid);

	LockRelease(&tag, ExclusiveLock, false);
}

/* Publish the phase of the packer's transaction.  This is a full memory barrier. */
static void
enter_phase(Phase phase)
{
	Assert(packing != NULL);
	(void) pg_atomic_exchange_u64(&packing->packer, (uint64) packing_xid << PHASE_BITS | phase);
}

void
cvg_packer_begins(Oid relid)
{
	if (packing != NULL)
		return;
	packing_xid = GetTopTransactionId();
	packing = &cvg_shared->state_watches[cvg_state_watch_of(relid)];
	cvg_arm(CVG_ON_ROWS);
	enter_phase(PHASE_WRITING);
}

/* Let readers of states know that the packer's transaction is about to commit. */
void
cvg_state_watch_before_commit(void)
{
	CVG_ASSERT_ARMED(packing != NULL);
	if (packing != NULL)
		enter_phase(PHASE_COMMITTING);
}

/* Let readers of states know that the packer's transaction has ended.  It still has its locks. */
void
cvg_state_watch_at_end(CvgXactEnd end)
{
	CVG_ASSERT_ARMED(packing != NULL);
	if (packing != NULL)
		enter_phase(PHASE_ENDED);
	packing = NULL;
}
