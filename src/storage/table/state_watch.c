/*-------------------------------------------------------------------------
 *
 * state_watch.c
 *	  Does what a process has found out about the stored row states of a table still hold?
 *
 * The word for the packer has its xid and a phase.  Nobody can change the word at the moment when
 * a commit becomes visible, so for the short time around that moment readers ask the server, as
 * their visibility checks do.
 *
 * Crash.  Shared memory starts again, and so do all processes that have remembered something.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "node/catalog/meta.h"
#include "steps.h"
#include "storage/lock.h"
#include "storage/procarray.h"
#include "storage/table/state_watch.h"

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

static pg_atomic_uint64 *
counter_of(int watch, CvgStateStore store)
{
	CvgStateWatch *w = &cvg_shared->state_watches[watch];

	return store == CVG_SINGLE_STATES ? &w->singles : &w->packs;
}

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

	return (uint64) xid << 1 |
		(phase == PHASE_ENDED || (phase == PHASE_COMMITTING && !TransactionIdIsInProgress(xid)));
}

/* The lock covers a watch, so it belongs to no database. */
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

static void
enter_phase(Phase phase)
{
	(void) pg_atomic_exchange_u64(&packing->packer, (uint64) packing_xid << PHASE_BITS | phase);
}

void
cvg_packer_begins(Oid relid)
{
	if (packing != NULL)
		return;
	packing_xid = GetTopTransactionId();
	packing = &cvg_shared->state_watches[cvg_state_watch_of(relid)];
	enter_phase(PHASE_WRITING);
}

/* Let readers of states know that the packer's transaction is about to commit. */
void
cvg_state_watch_before_commit(void)
{
	if (packing != NULL)
		enter_phase(PHASE_COMMITTING);
}

/* Let them know that it has ended.  The server releases its locks afterwards. */
void
cvg_state_watch_at_end(CvgXactEnd end)
{
	if (packing != NULL)
		enter_phase(PHASE_ENDED);
	packing = NULL;
}
