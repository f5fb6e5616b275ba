/*-------------------------------------------------------------------------
 *
 * fetch.c
 *	  Waiting for all that the reachable members have, before this node appoints itself.
 *
 * The old leader may have sent its last commits to one member only.  So we ask all members how far
 * they are, and apply that much.  A member that has missed its last heartbeat is not waited for.
 * leader.h describes the exported functions.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "core/base/backoff.h"
#include "leader/leader.h"
#include "node/guc.h"
#include "node/shmem/origin_slots.h"
#include "node/shmem/peer_slots.h"
#include "node/shmem/report_requests.h"
#include "utils/timestamp.h"

#define LATE_MS			500		/* by which a heartbeat may be late */
#define ANSWER_MS		1000	/* how long we wait for the members' answers */
#define FIRST_ANSWER_MS 3000	/* for one whose link is still being opened */
#define STALL_MS		3000	/* and for the next of their entries */
#define LOOK_MS			2

struct CvgFetch
{
	CvgPoll		poll;
	TimestampTz asked_at;
	bool		has_target;
	int64		target[CVG_MAX_ORIGINS];	/* indexed like the origin slots */
	int64		missing;		/* entries up to the target, at the last look */
	int64		advanced_at;	/* by cvg_boot_clock() */
};

CvgFetch *
cvg_fetch_begin(CvgDb *db)
{
	CvgFetch   *fetch = palloc0_object(CvgFetch);

	fetch->asked_at = GetCurrentTimestamp();
	fetch->advanced_at = cvg_boot_clock();
	fetch->poll = cvg_ask(db);
	return fetch;
}

/* Return for how many milliseconds a member's answer is awaited.  The caller holds CvgDb.lock. */
static int
patience_with(CvgDb *db, const CvgFetch *fetch, const CvgMemberSlot *member)
{
	const CvgPeerSlot *link = cvg_peer_slot(db, member->node_name);

	/* just after our start; it may have taken the lead by force while we were down */
	if (member->received_at == 0 && link != NULL && !link->paused && link->failures == 0)
		return FIRST_ANSWER_MS;
	return cvg_has_passed(member->received_at, Max(fetch->asked_at, member->received_at),
						  cvg_heartbeat_interval_ms + LATE_MS) ? 0 : ANSWER_MS;
}

/* Set the target, if the members have answered or had their time.  The caller holds CvgDb.lock. */
static void
find_target(CvgDb *db, CvgFetch *fetch)
{
	int			patience = 0;

	cvg_foreach_member(m, db)
	{
		bool		has_answered = cvg_poll_answered(fetch->poll, &m->heard);

		if (!cvg_member_counts(m))
			continue;
		if (!has_answered || m->lacks_origins)
			patience = Max(patience, patience_with(db, fetch, m));
		for (int i = 0; has_answered && i < cvg_db_origins(db)->n; i++)
			fetch->target[i] = Max(fetch->target[i], m->progress[i]);
	}
	fetch->has_target = cvg_boot_clock() - fetch->advanced_at >= patience * INT64CONST(1000);
}

bool
cvg_fetch_is_over(CvgDb *db, CvgFetch *fetch)
{
	int64		missing = 0;

	LWLockAcquire(&db->lock, LW_SHARED);
	if (!fetch->has_target)
		find_target(db, fetch);
	for (int i = 0; i < cvg_db_origins(db)->n; i++)
	{
		const CvgOriginSlot *origin = &cvg_db_origins(db)->slots[i];

		if (origin->id != db->origin)
			missing += Max(fetch->target[i] - origin->seq, 0);
	}
	LWLockRelease(&db->lock);
	if (!fetch->has_target)
		return false;
	if (missing != fetch->missing)
		fetch->advanced_at = cvg_boot_clock();
	fetch->missing = missing;
	return missing == 0 || cvg_has_passed(fetch->advanced_at, cvg_boot_clock(), STALL_MS);
}

void
cvg_fetch_await(CvgDb *db)
{
	CvgFetch   *fetch = cvg_fetch_begin(db);

	while (!cvg_fetch_is_over(db, fetch))
		(void) cvg_wait_latch(LOOK_MS, CVG_WAIT_LEADER);
	pfree(fetch);
}
