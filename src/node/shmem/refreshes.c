/*-------------------------------------------------------------------------
 *
 * refreshes.c
 *	  Whether a REFRESH MATERIALIZED VIEW may be among the pending commands, and their snapshots.
 *
 * The manager cannot see the row of a transaction that is still running.  So it vouches only for
 * the transactions that had ended before it looked.  The functions are described in refreshes.h.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "node/shmem/refreshes.h"
#include "storage/spin.h"

/* A keeper holds its snapshots until it ends, so it must not get new ones for ever. */
#define MAX_KEPT	128

/* Counts of the transactions that queue refreshes, and the kept snapshots. */
typedef struct Refreshes
{
	pg_atomic_uint32 begun;
	pg_atomic_uint32 ended;
	volatile uint32 done;		/* their refreshes have left the queue */
	volatile bool any_postponed;
	slock_t		mutex;			/* protects the rest */
	CvgStamp	backlog_end;
	CvgKeptSnapshot kept[MAX_KEPT];
} Refreshes;

/* Count what an earlier run of the server may have left in the queue. */
static void
reset_refreshes(void *state)
{
	pg_atomic_init_u32(&((Refreshes *) state)->begun, 1);
	pg_atomic_init_u32(&((Refreshes *) state)->ended, 1);
	SpinLockInit(&((Refreshes *) state)->mutex);
}

CvgDbArea	cvg_refreshes_area = {"pg_converge refreshes", sizeof(Refreshes), 0, reset_refreshes};

/* Return the counts of a database. */
static Refreshes *
counts_of(const CvgDb *db)
{
	return cvg_db_area(&cvg_refreshes_area, db);
}

bool
cvg_may_be_refreshing(const CvgDb *db)
{
	return pg_atomic_read_u32(&counts_of(db)->begun) != counts_of(db)->done;
}

void
cvg_refreshes_queuing(CvgDb *db)
{
	(void) pg_atomic_fetch_add_u32(&counts_of(db)->begun, 1);
}

void
cvg_refreshes_queued(CvgDb *db)
{
	(void) pg_atomic_fetch_add_u32(&counts_of(db)->ended, 1);
}

uint32
cvg_refreshes_before_look(const CvgDb *db)
{
	return pg_atomic_read_u32(&counts_of(db)->ended);
}

void
cvg_refreshes_found_none(CvgDb *db, uint32 before_look)
{
	counts_of(db)->done = before_look;
}

bool
cvg_refreshes_note_postponed(CvgDb *db, bool any)
{
	bool		is_news = counts_of(db)->any_postponed != any;

	counts_of(db)->any_postponed = any;
	pg_write_barrier();			/* cvg_refreshes_found_none() may follow */
	return is_news;
}

bool
cvg_may_owe_refresh(const CvgDb *db)
{
	if (cvg_may_be_refreshing(db))
		return true;
	pg_read_barrier();
	return counts_of(db)->any_postponed;
}

CvgStamp
cvg_refreshes_backlog_end(CvgDb *db, CvgStamp at, CvgStamp newest)
{
	Refreshes  *r = counts_of(db);
	CvgStamp	end;

	SpinLockAcquire(&r->mutex);
	end = r->backlog_end = at > r->backlog_end ? newest : r->backlog_end;
	SpinLockRelease(&r->mutex);
	return end;
}

/* Return the first snapshot in a state, or NULL.  The caller holds the mutex. */
static CvgKeptSnapshot *
first_in_state(Refreshes *r, CvgKeptState state)
{
	for (CvgKeptSnapshot *k = r->kept; k < r->kept + MAX_KEPT; k++)
	{
		if (k->state == state)
			return k;
	}
	return NULL;
}

/* Return the snapshot of a refresh, or NULL.  The caller holds the mutex. */
static CvgKeptSnapshot *
with_number(Refreshes *r, uint32 number)
{
	for (CvgKeptSnapshot *k = r->kept; k < r->kept + MAX_KEPT; k++)
	{
		if (k->state != CVG_KEPT_NONE && k->number == number)
			return k;
	}
	return NULL;
}

/* Release the mutex, and return a copy of a snapshot, which may be NULL. */
static CvgKeptSnapshot
copy_and_release(Refreshes *r, const CvgKeptSnapshot *found)
{
	CvgKeptSnapshot copy = found != NULL ? *found : (CvgKeptSnapshot) {0};

	SpinLockRelease(&r->mutex);
	return copy;
}

void
cvg_kept_ask(CvgDb *db, uint32 number)
{
	Refreshes  *r = counts_of(db);
	CvgKeptSnapshot *unused;

	SpinLockAcquire(&r->mutex);
	if (with_number(r, number) == NULL && (unused = first_in_state(r, CVG_KEPT_NONE)) != NULL)
		*unused = (CvgKeptSnapshot) {number, CVG_KEPT_WANTED};
	SpinLockRelease(&r->mutex);
}

CvgKeptSnapshot
cvg_kept_find(CvgDb *db, uint32 number)
{
	Refreshes  *r = counts_of(db);

	SpinLockAcquire(&r->mutex);
	return copy_and_release(r, with_number(r, number));
}

CvgKeptSnapshot
cvg_kept_wanted(CvgDb *db)
{
	Refreshes  *r = counts_of(db);

	SpinLockAcquire(&r->mutex);
	return copy_and_release(r, first_in_state(r, CVG_KEPT_WANTED));
}

void
cvg_kept_update(CvgDb *db, CvgKeptSnapshot snapshot)
{
	Refreshes  *r = counts_of(db);
	CvgKeptSnapshot *found;

	SpinLockAcquire(&r->mutex);
	if ((found = with_number(r, snapshot.number)) != NULL)
		*found = snapshot;
	SpinLockRelease(&r->mutex);
}

void
cvg_kept_forget(CvgDb *db, CvgKeptState state)
{
	Refreshes  *r = counts_of(db);

	SpinLockAcquire(&r->mutex);
	for (CvgKeptSnapshot *k = r->kept; k < r->kept + MAX_KEPT; k++)
	{
		if (k->state == state)
			k->state = CVG_KEPT_NONE;
	}
	SpinLockRelease(&r->mutex);
}
