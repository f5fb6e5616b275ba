/*-------------------------------------------------------------------------
 *
 * appointment.c
 *	  Who leads a group, and whether it may serve.
 *
 * appointment.h explains the rules, and describes the exported functions.
 *
 *-------------------------------------------------------------------------
 */
#include "core/leader/appointment.h"

/* A leader stops this part of its lease before the end, so that its sessions are gone by then. */
#define MARGIN		10

int
cvg_appointment_compare(const CvgAppointment *a, const CvgAppointment *b)
{
	if (a->term != b->term)
		return a->term > b->term ? 1 : -1;
	if (a->at != b->at)
		return a->at > b->at ? 1 : -1;
	return strcmp(b->leader, a->leader);
}

const CvgAppointment *
cvg_lead_latest(const CvgLeadFacts *facts)
{
	return cvg_appointment_compare(&facts->reported, &facts->applied) > 0 ? &facts->reported :
																			&facts->applied;
}

/* Return the verdict on a node as if it had the lease. */
static CvgLeadVerdict
verdict_with_lease(const CvgLeadFacts *facts)
{
	const CvgAppointment *latest = cvg_lead_latest(facts);

	if (latest->term == 0)
		return CVG_LEAD_NOBODY;
	if (strcmp(latest->leader, facts->me) != 0)
		return CVG_LEAD_OTHER;
	if (latest != &facts->applied)
		return CVG_LEAD_UNAPPLIED;
	if (!facts->is_fit)
		return CVG_LEAD_UNFIT;
	if (facts->has_resigned)
		return CVG_LEAD_RESIGNED;

	/* with failover, the lease shows that nobody else serves */
	return facts->is_cleared || latest->failover ? CVG_LEAD_SERVES : CVG_LEAD_UNCLEARED;
}

CvgLeadVerdict
cvg_lead_verdict(const CvgLeadFacts *facts, int64 now, int64 *until)
{
	CvgLeadVerdict verdict = verdict_with_lease(facts);
	int64		end = PG_INT64_MAX;

	/* under a new number, another node may have led meanwhile */
	if (facts->applied.lease > 0)
		end = facts->tenure.number == facts->applied.term ?
			facts->tenure.until - facts->applied.lease / MARGIN : 0;
	if (verdict == CVG_LEAD_SERVES && now >= end)
		verdict = CVG_LEAD_NO_LEASE;
	*until = verdict == CVG_LEAD_SERVES ? end : 0;
	return verdict;
}

CvgLeaseDuty
cvg_lead_lease_duty(const CvgLeadFacts *facts, int64 now, bool stands_in)
{
	const CvgAppointment *latest = cvg_lead_latest(facts);
	bool		needs = facts->applied.lease > 0 && verdict_with_lease(facts) == CVG_LEAD_SERVES;
	bool		may_take = stands_in && facts->is_fit && facts->applied.failover &&
		latest->failover;

	if (!cvg_tenure_lasts(&facts->tenure, now))
		return needs || may_take ? CVG_LEASE_ASK : CVG_LEASE_NOTHING;
	if (facts->tenure.number > latest->term && (needs || may_take))
		return CVG_LEASE_CLAIM;
	return needs && facts->tenure.number == latest->term ? CVG_LEASE_KEEP : CVG_LEASE_RELEASE;
}

bool
cvg_lead_is_deserted(const CvgLeadFacts *facts, int64 idle, int64 silent)
{
	int64		lease = facts->applied.lease;

	return idle > 2 * lease || Min(idle, silent) > lease / 2;
}

/* Return an appointment that comes after the one that this node has applied. */
static CvgAppointment
appoint(const CvgLeadFacts *facts, const char *leader, int64 term, int64 failover, CvgStamp at)
{
	CvgAppointment next = {.term = term,
						   .at = Max(at, facts->applied.at + 1),
						   .failover = failover > 0,
						   .lease = failover};

	strlcpy(next.leader, leader, sizeof(next.leader));
	return next;
}

CvgAppointment
cvg_lead_first(const CvgLeadFacts *facts)
{
	return appoint(facts, facts->me, 1, 0, 1);
}

CvgAppointment
cvg_lead_hand_over(const CvgLeadFacts *facts, const char *successor, int64 failover, CvgStamp at)
{
	CvgAppointment next = appoint(facts, successor, facts->applied.term, failover, at);

	/* a node that has not heard of the end of failover may still take the lease */
	if (failover == 0)
		next.lease = facts->applied.lease;
	return next;
}

CvgAppointment
cvg_lead_claim(const CvgLeadFacts *facts, int64 failover, CvgStamp at)
{
	CvgAppointment next = cvg_lead_hand_over(facts, facts->me, failover, at);

	next.term = facts->tenure.number;
	return next;
}

CvgAppointment
cvg_lead_force(const CvgLeadFacts *facts, int64 failover, CvgStamp at)
{
	/*
	 * like the number of a lease, the term follows the clock, to beat those that are unknown here
	 */
	return appoint(facts, facts->me, Max(cvg_lead_latest(facts)->term + 1, at), failover, at);
}

bool
cvg_lead_drops_lease(const CvgLeadFacts *facts, const CvgAppointment *lowest, int64 now,
					 CvgStamp at, CvgAppointment *next)
{
	int64		until;

	*next = appoint(facts, facts->me, facts->applied.term, 0, at);
	return facts->applied.lease > 0 && !facts->applied.failover &&
		cvg_appointment_compare(lowest, &facts->applied) == 0 &&
		cvg_lead_verdict(facts, now, &until) == CVG_LEAD_SERVES;
}
