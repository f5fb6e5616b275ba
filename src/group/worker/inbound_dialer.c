/*-------------------------------------------------------------------------
 *
 * inbound_dialer.c
 *	  The manager's part in being an inbound peer: keep a spare connection to whoever wants one.
 *
 * Each connection has a sender (replication/serve/sender.c).  When the spare one is taken, we start
 * the next.  If it ends without having been taken, we pause, longer with each failure in a row; but
 * not beyond the moment when our receiver reaches that peer again.
 *
 * Senders belong to the manager, like receivers.  They are stopped when it exits, and when their
 * peer is removed from converge.peers or gets another connection string.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "common/pg_prng.h"
#include "core/base/backoff.h"
#include "group/worker/workers.h"
#include "node/guc.h"
#include "node/peer/inbound.h"
#include "node/shmem/peer_slots.h"
#include "replication/serve/sender.h"

#define RETRY_BASE_MS	200

/* A repeated failure is logged only once in this many times. */
#define LOG_EVERY		20

/* The senders for one peer slot. */
typedef struct Senders
{
	BackgroundWorkerHandle *spare;	/* or NULL */
	List	   *taken;			/* handles, in TopMemoryContext */
	int			failures;		/* in a row */
	int64		retry_at;		/* by cvg_boot_clock() */
	TimestampTz connected_at;	/* of our receiver, as last seen */
} Senders;

static Senders all_senders[CVG_MAX_PEERS];

/* Has a worker ended?  Then its handle is freed. */
static bool
reap(BackgroundWorkerHandle *handle)
{
	pid_t		pid;

	if (GetBackgroundWorkerPid(handle, &pid) != BGWH_STOPPED)
		return false;
	pfree(handle);
	return true;
}

void
cvg_dialer_stop(int peer)
{
	Senders    *s = &all_senders[peer];

	if (s->spare != NULL)
	{
		TerminateBackgroundWorker(s->spare);
		pfree(s->spare);
	}
	foreach_ptr(BackgroundWorkerHandle, handle, s->taken)
		TerminateBackgroundWorker(handle);
	list_free_deep(s->taken);
	*s = (Senders) {0};
}

/* There is no spare sender after all: pause before the next one. */
static void
note_failure(Senders *s)
{
	int64		pause_ms = cvg_backoff_ms(++s->failures, RETRY_BASE_MS,
										  Max(cvg_max_retry_interval_ms, RETRY_BASE_MS),
										  pg_prng_uint32(&pg_global_prng_state));

	s->spare = NULL;
	s->retry_at = cvg_boot_clock() + pause_ms * 1000;
}

/* Notice which senders have ended, and whether the spare one was taken. */
static void
watch_senders(CvgDb *db, const char *name, Senders *s)
{
	ListCell   *lc;
	bool		ended;
	CvgSpareState state;

	foreach(lc, s->taken)
	{
		if (reap(lfirst(lc)))
			s->taken = foreach_delete_current(s->taken, lc);
	}
	if (s->spare == NULL)
		return;

	/* in this order, since it may be taken and end at any moment */
	ended = reap(s->spare);
	state = cvg_dial_spare(db, name);
	if (state != CVG_SPARE_DIALING)
		s->failures = 0;
	if (state == CVG_SPARE_TAKEN)
	{
		if (!ended)
			s->taken = lappend(s->taken, s->spare);
		s->spare = NULL;
	}
	else if (ended)
		note_failure(s);
}

static void
start_spare(CvgDb *db, const char *name, Senders *s)
{
	bool		quiet = s->failures % LOG_EVERY != 0;

	cvg_dial_set_spare(db, name, CVG_SPARE_DIALING);
	if (cvg_sender_launch(name, quiet, &s->spare))
		return;
	note_failure(s);
	if (!quiet)
		ereport(LOG,
				(errcode(ERRCODE_INSUFFICIENT_RESOURCES),
				 errmsg("no background worker slot is free to send changes to peer \"%s\"", name),
				 errhint("Increase max_worker_processes.")));
}

/* Call it in TopMemoryContext. */
void
cvg_dialer_tend(CvgDb *db, int peer)
{
	Senders    *s = &all_senders[peer];
	/* only the manager changes it */
	const char *name = cvg_db_peers_unlocked(db)->slots[peer].name;
	TimestampTz connected_at;

	Assert(CurrentMemoryContext == TopMemoryContext);
	watch_senders(db, name, s);
	if (s->spare != NULL || !cvg_dial_is_wanted(db, name))
		return;
	connected_at = cvg_peer_get_at(db, peer).connected_at;
	if (connected_at != s->connected_at || cvg_boot_clock() >= s->retry_at)
		start_spare(db, name, s);
	s->connected_at = connected_at;
}
