/*-------------------------------------------------------------------------
 *
 * inbound_dialer.c
 *	  Opening spare connections to the peers that cannot connect to us.
 *
 * A node behind NAT is an *inbound peer* of the nodes that it connects to (node/peer/inbound.c).
 * When a process there wants to call this node, it takes a *spare* connection that this node has
 * opened beforehand.  Each such connection is served by a background worker, a *sender*
 * (replication/serve/sender.c).  This file starts and stops the senders, and runs in the manager.
 *
 * When the spare sender is taken, we start the next if one is needed.  If it ends without having
 * been taken, we pause, longer with each failure in a row.  The pause ends early when our receiver
 * reaches the peer again.
 *
 * Senders are stopped when the manager exits, and when their peer is removed from converge.peers or
 * gets another connection string.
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
	BackgroundWorkerHandle *spare;	/* the sender that is not in use yet, or NULL */
	List	   *taken;			/* handles of those in use, in TopMemoryContext */
	int			failures;		/* spare senders in a row that could not connect */
	int64		retry_at;		/* when to start the next, by cvg_boot_clock() */
	TimestampTz connected_at;	/* when our receiver connected, as last seen */
} Senders;

static Senders all_senders[CVG_MAX_PEERS];

/* If a worker has ended, free its handle and return true. */
static bool
free_if_stopped(BackgroundWorkerHandle *handle)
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

	Assert(peer >= 0 && peer < CVG_MAX_PEERS);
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

/*
 * Record that the spare sender has ended unused or could not be started, and set the time of the
 * next attempt.
 */
static void
note_failure(Senders *s)
{
	int64		pause_ms = cvg_backoff_ms(++s->failures, RETRY_BASE_MS,
										  Max(cvg_max_retry_interval_ms, RETRY_BASE_MS),
										  pg_prng_uint32(&pg_global_prng_state));

	s->spare = NULL;
	s->retry_at = cvg_boot_clock() + pause_ms * 1000;
}

/*
 * Update our view of the senders for the peer "name": forget those that have ended, and move the
 * spare one to the taken ones if it is in use.
 */
static void
watch_senders(CvgDb *db, const char *name, Senders *s)
{
	ListCell   *lc;
	bool		ended;
	CvgSpareState state;

	foreach(lc, s->taken)
	{
		if (free_if_stopped(lfirst(lc)))
			s->taken = foreach_delete_current(s->taken, lc);
	}
	if (s->spare == NULL)
		return;

	/* check for its end first, since it may be taken and end at any moment */
	ended = free_if_stopped(s->spare);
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

/* Start a spare sender for the peer "name".  Only every LOG_EVERY-th failure in a row is logged. */
static void
start_spare(CvgDb *db, const char *name, Senders *s)
{
	bool		quiet = s->failures % LOG_EVERY != 0;

	Assert(s->spare == NULL);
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

void
cvg_dialer_tend(CvgDb *db, int peer)
{
	Senders    *s = &all_senders[peer];
	/* no lock is needed, since only the manager changes the name */
	const char *name = cvg_db_peers_unlocked(db)->slots[peer].name;
	TimestampTz connected_at;

	Assert(peer >= 0 && peer < CVG_MAX_PEERS);
	Assert(CurrentMemoryContext == TopMemoryContext);
	watch_senders(db, name, s);
	if (s->spare != NULL || !cvg_dial_needs_spare(db, name))
		return;
	connected_at = cvg_peer_get_at(db, peer).connected_at;
	if (connected_at != s->connected_at || cvg_boot_clock() >= s->retry_at)
		start_spare(db, name, s);
	s->connected_at = connected_at;
}
