/*-------------------------------------------------------------------------
 *
 * lead.c
 *	  What this node knows of its group's leader, in shared memory.
 *
 * lead.h describes the exported functions.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include <signal.h>

#include "core/members/gossip.h"
#include "miscadmin.h"
#include "node/shmem/lead.h"
#include "node/shmem/own_past.h"
#include "node/shmem/report_requests.h"
#include "steps.h"
#include "storage/latch.h"
#include "storage/shmem.h"
#include "utils/builtins.h"

CvgLeadSession *cvg_lead_sessions = NULL;
const CvgLeadCalls *cvg_lead_calls = NULL;

/* Initialize the state of a database. */
static void
reset_lead(void *state)
{
	CvgLead    *lead = state;

	pg_atomic_init_u64(&lead->serves_until, 0);
	pg_atomic_init_u64(&lead->reign, 1);
	ConditionVariableInit(&lead->changed);
}

CvgDbArea	cvg_lead_area = {
	.name = "pg_converge lead",
	.size = sizeof(CvgLead),
	.reset = reset_lead
};

/* Request the shared memory for the sessions. */
void
cvg_lead_request(void)
{
	RequestAddinShmemSpace(mul_size(MaxBackends, sizeof(CvgLeadSession)));
}

/* Set it up. */
void
cvg_lead_startup(void)
{
	Size		size = mul_size(MaxBackends, sizeof(CvgLeadSession));
	bool		found;

	LWLockAcquire(AddinShmemInitLock, LW_EXCLUSIVE);
	cvg_lead_sessions = ShmemInitStruct("pg_converge sessions of the leader", size, &found);
	for (int i = 0; i < MaxBackends && !found; i++)
	{
		cvg_lead_sessions[i] = (CvgLeadSession) {0};
		pg_atomic_init_u64(&cvg_lead_sessions[i].reign, 0);
	}
	LWLockRelease(AddinShmemInitLock);
}

/* Bring the facts up to date that follow from other shared state.  The caller holds CvgDb.lock. */
static void
gather_facts(CvgDb *db, CvgLead *lead)
{
	CvgLeadFacts *facts = &lead->facts;

	strlcpy(facts->me, db->node_name, sizeof(facts->me));
	facts->is_fit = lead->is_member && db->ready && !cvg_db_past(db)->is_behind &&
		cvg_db_past(db)->lost_seq == 0;
	facts->reported = (CvgAppointment) {0};
	cvg_foreach_member(m, db)
	{
		if (cvg_member_counts(m) && cvg_appointment_compare(&m->appointment, &facts->reported) > 0)
			facts->reported = m->appointment;
	}

	/* a peer may report our own appointment before its writer has noted the commit */
	if (cvg_appointment_compare(&lead->writing, &facts->reported) == 0 &&
		cvg_appointment_compare(&lead->writing, &facts->applied) > 0)
		facts->applied = lead->writing;
}

/* End the sessions that were served before this reign. */
static void
end_sessions(CvgDb *db, uint64 reign)
{
	for (CvgLeadSession *s = cvg_lead_sessions; s < cvg_lead_sessions + MaxBackends; s++)
	{
		if (cvg_lead_session_counts(s, db) && pg_atomic_read_u64(&s->reign) < reign)
			(void) kill(s->pid, SIGTERM);
	}
}

CvgLeadVerdict
cvg_lead_settle(CvgDb *db, CvgLeadFacts *facts)
{
	CvgLead    *lead = cvg_db_lead_unlocked(db);
	CvgLeadVerdict verdict;
	int64		now;
	int64		before;
	int64		until;
	uint64		reign = 0;
	bool		begins;

	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	now = cvg_boot_clock();
	before = (int64) pg_atomic_read_u64(&lead->serves_until);
	gather_facts(db, lead);
	verdict = cvg_lead_verdict(&lead->facts, now, &until);

	/* a session that finds this node serving must find the right reign */
	if (before != 0 && (until == 0 || now >= before))
	{
		pg_atomic_write_u64(&lead->serves_until, 0);
		reign = pg_atomic_add_fetch_u64(&lead->reign, 1);
	}
	begins = until != 0 && (before == 0 || reign != 0);
	if (begins)
		lead->reign_began = GetCurrentTimestamp();
	if (until != 0)
		lead->served_at = now;
	pg_atomic_write_u64(&lead->serves_until, (uint64) until);
	if (facts != NULL)
		*facts = lead->facts;
	LWLockRelease(&db->lock);
	if (reign != 0)
		end_sessions(db, reign);
	if (reign != 0 || begins)
	{
		ConditionVariableBroadcast(&lead->changed);
		(void) cvg_kick(db);	/* so that the members get a report at once */
	}
	return verdict;
}

CvgLeadView
cvg_lead_view(void)
{
	CvgDb	   *db = cvg_db_peek();
	CvgLeadView view = {0};
	const CvgAppointment *latest;
	const CvgMemberSlot *leader;

	if (db == NULL)
		return view;
	LWLockAcquire(&db->lock, LW_SHARED);
	latest = cvg_lead_latest(&cvg_db_lead(db)->facts);
	leader = cvg_member_slot(db, cvg_slice_cstring(latest->leader));
	view.exists = latest->term != 0;
	namestrcpy(&view.name, latest->leader);
	view.serves = cvg_lead_serves(db) ||
		(leader != NULL && cvg_member_counts(leader) && (leader->status & CVG_STATUS_LEADS) != 0 &&
		 cvg_appointment_compare(&leader->appointment, latest) == 0);
	LWLockRelease(&db->lock);
	return view;
}

int
cvg_lead_status(CvgDb *db)
{
	const CvgLead *lead = cvg_db_lead(db);

	return (lead->is_loaded && lead->facts.is_fit ? CVG_STATUS_KNOWS_LEAD : 0) |
		(lead->facts.applied.failover ? CVG_STATUS_FAILOVER : 0) |
		(cvg_lead_serves(db) ? CVG_STATUS_LEADS : 0);
}

bool
cvg_lead_hear(CvgDb *db, const CvgMemberSlot *member, const CvgAppointment *before, bool is_direct)
{
	CvgLead    *lead = cvg_db_lead(db);
	bool		clears = is_direct && (member->status & CVG_STATUS_KNOWS_LEAD) != 0 &&
		!lead->facts.is_cleared;

	Assert(LWLockHeldByMeInMode(&db->lock, LW_EXCLUSIVE));
	if (!cvg_member_counts(member))
		return false;
	if (before != NULL && (member->status & CVG_STATUS_LEADS) != 0 &&
		cvg_appointment_compare(&member->appointment, &lead->facts.applied) >= 0)
		lead->served_at = cvg_boot_clock();
	lead->facts.is_cleared |= clears;

	/* the manager has to record at once that this node is no longer alone */
	return clears || (is_direct && lead->noted_alone > 0) ||
		 (before != NULL && cvg_appointment_compare(before, &member->appointment) != 0);
}
