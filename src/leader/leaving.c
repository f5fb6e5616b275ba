/*-------------------------------------------------------------------------
 *
 * leaving.c
 *	  Passing the lead on when its node leaves the group.
 *
 * A leader that is to leave first tries a switchover to each candidate.  That can fail, for example
 * while they lag, but leaving must not depend on it.  So if it still has the lead when the others
 * have all its entries, it appoints one without asking.  leader.h describes the exported functions.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "group/setup/setup.h"
#include "leader/leader.h"
#include "node/shmem/latency_stats.h"
#include "node/shmem/stamps.h"
#include "node/sql/try_catch.h"

/* An attempt to hand over. */
typedef struct Attempt
{
	CvgDb	   *db;
	CvgLeadOrder order;
	bool		has_worked;
} Attempt;

/* Make an Attempt. */
static void
try_switchover(void *arg)
{
	Attempt    *attempt = arg;

	attempt->has_worked = cvg_switch_over(attempt->db, &attempt->order);
}

/* If this node is the leader, return the candidates, those in contact first.  Sets *facts. */
static List *
find_successors(CvgDb *db, CvgLeadFacts *facts)
{
	List	   *present = NIL;
	List	   *absent = NIL;

	cvg_step_begin();
	(void) cvg_lead_refresh(db, true, facts);
	if (cvg_lead_latest(facts) == &facts->applied && strcmp(facts->applied.leader, facts->me) == 0)
	{
		foreach_ptr(CvgMemberSlot, m, cvg_candidates(db))
		{
			if (cvg_reported_lately(m->received_at))
				present = lappend(present, m);
			else
				absent = lappend(absent, m);
		}
	}
	cvg_step_commit();
	return list_concat(present, absent);
}

/* Tell the caller of converge.leave_group() who leads. */
static void
report_successor(const CvgMemberSlot *successor)
{
	ereport(NOTICE, (errmsg("node \"%s\" is now the leader", successor->node_name)));
}

void
cvg_lead_hand_on(CvgDb *db)
{
	CvgLeadFacts facts;

	foreach_ptr(CvgMemberSlot, m, find_successors(db, &facts))
	{
		Attempt		attempt = {db, {m->node_name, .failover = -1}};

		if (!cvg_reported_lately(m->received_at))
			return;
		cvg_rethrow_if_canceled(cvg_worker_attempt(try_switchover, &attempt));
		if (attempt.has_worked)
		{
			report_successor(m);
			return;
		}
	}
}

void
cvg_lead_give_up(CvgDb *db)
{
	CvgLeadFacts facts;
	List	   *successors = find_successors(db, &facts);
	CvgAppointment next;

	if (successors == NIL)
		return;
	next = cvg_lead_hand_over(&facts, ((CvgMemberSlot *) linitial(successors))->node_name,
							  cvg_failover_of(&facts.applied), cvg_stamp_now(db));
	cvg_appoint(db, &next);
	report_successor(linitial(successors));
}
