/*-------------------------------------------------------------------------
 *
 * force.c
 *	  Taking the lead without the consent of the old leader.
 *
 * If that is only cut off, it goes on serving until it hears of the new appointment, and its
 * commits are merged then.  With failover it needs the lease, so we go ahead only once we have
 * that, or if no majority answers.  leader.h describes the exported functions.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "core/base/backoff.h"
#include "leader/leader.h"
#include "node/shmem/stamps.h"
#include "node/sql/sql.h"
#include "replication/session/vote_request.h"
#include "utils/builtins.h"

#define LOOK_MS		100
#define FIT_MS		30000		/* for a restored node to catch up */

/* The length of the lease if this node has not applied the appointment that has it. */
#define USUAL_LEASE_US	(5 * USECS_PER_SEC)

/* Wait until this node is a member that is not catching up after a restore, and set *facts. */
static void
await_fitness(CvgDb *db, CvgLeadFacts *facts)
{
	int64		began = cvg_boot_clock();

	for (cvg_lead_reread(db, facts); !facts->is_fit; cvg_lead_reread(db, facts))
	{
		if (!cvg_db_lead_unlocked(db)->is_member || cvg_has_passed(began, cvg_boot_clock(), FIT_MS))
			cvg_report_cannot_lead(db->node_name, ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE,
								   "It is no member, or is catching up after a restore.",
								   "See converge.check().");
		(void) cvg_wait_latch(LOOK_MS, CVG_WAIT_LEADER);
	}
}

/*
 * Ask for the lease until its holder could have let it run out, or another node is appointed.
 * Returns a CvgAskResult.
 */
static int
await_lease(CvgDb *db, const char *leader, int64 length, CvgQuestion *question)
{
	int64		began = cvg_boot_clock();

	while (cvg_lease_obtain(db, length, question) == CVG_ASK_HELD &&
		   strcmp(cvg_lead_view().name.data, leader) == 0 &&
		   cvg_boot_clock() - began < question->lease.length * 11 / 10 + USECS_PER_SEC)
		(void) cvg_wait_latch(LOOK_MS, CVG_WAIT_LEADER);
	return question->result;
}

/*
 * Get what this node needs to take the lead, and set *next to its appointment.  Returns false if
 * another node has been appointed meanwhile.
 */
static bool
prepare(CvgDb *db, const CvgLeadOrder *order, CvgAppointment *next)
{
	CvgLeadFacts facts;
	CvgAppointment known;
	CvgQuestion question = {0};
	int64		failover;
	bool		needs_lease;

	await_fitness(db, &facts);
	known = *cvg_lead_latest(&facts);
	failover = order->failover >= 0 ? order->failover : cvg_failover_of(&facts.applied);
	needs_lease = failover > 0 || facts.applied.lease > 0 || known.failover;
	if (failover > 0 && !facts.applied.failover)
	{
		cvg_sql_step_begin();
		cvg_check_all_voters(db);
		cvg_sql_step_end();
	}
	if (needs_lease)
		(void) await_lease(db, known.leader,
						   Max(failover, facts.applied.lease) > 0 ?
						   Max(failover, facts.applied.lease) : USUAL_LEASE_US, &question);
	if (question.result != CVG_ASK_HELD)
		cvg_fetch_await(db);
	cvg_lead_reread(db, &facts);
	if (strcmp(cvg_lead_latest(&facts)->leader, known.leader) != 0 &&
		question.result != CVG_ASK_TAKEN)
		return false;
	if (question.result == CVG_ASK_HELD)
		cvg_report_cannot_lead(db->node_name, ERRCODE_OBJECT_IN_USE,
							   psprintf("Node \"%s\" still renews its lease with the voters, so it "
										"is running.", question.lease.holder.node_name),
							   "Restore the connection to that node, or stop it.");
	if (question.result != CVG_ASK_TAKEN && failover > 0)
	{
		ereport(NOTICE,
				(errmsg("turning failover off, because no majority of the voters answers"),
				 errhint("When they are back, run SELECT converge.set_leader(%s, failover => "
						 "'" INT64_FORMAT " ms');", quote_literal_cstr(db->node_name),
						 failover / 1000)));
		failover = 0;
	}
	*next = question.result == CVG_ASK_TAKEN &&
			facts.tenure.number > cvg_lead_latest(&facts)->term ?
		cvg_lead_claim(&facts, failover, cvg_stamp_now(db)) :
		cvg_lead_force(&facts, failover, cvg_stamp_now(db));
	return true;
}

bool
cvg_lead_take(CvgDb *db, const CvgLeadOrder *order)
{
	CvgAppointment next;
	bool		is_prepared;
	char	   *problem;

	Assert(strcmp(order->successor, db->node_name) == 0);
	(void) cvg_lead_lock(true);
	is_prepared = !cvg_lead_serves(db) && prepare(db, order, &next);
	if (is_prepared)
		cvg_appoint(db, &next);
	cvg_lead_unlock();
	if (!is_prepared)
		return false;
	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	cvg_db_lead(db)->facts.is_cleared = true;
	LWLockRelease(&db->lock);
	cvg_sql_step_begin();
	problem = cvg_await_serving(db, &next);
	if (problem != NULL)
		cvg_report_not_serving(db->node_name, problem);
	cvg_sql_step_end();
	cvg_lead_note_alone(db);
	return true;
}

void
cvg_lead_inherit(CvgDb *db, const char *removed)
{
	CvgLeadFacts facts;
	CvgAppointment next;
	char	   *problem;

	(void) cvg_lead_settle(db, &facts);
	if (strcmp(cvg_lead_latest(&facts)->leader, removed) != 0)
		return;
	problem = cvg_candidate_problem(db, db->node_name);
	if (problem != NULL)
	{
		ereport(WARNING,
				(errmsg("node \"%s\" was the leader, and this node cannot take its place", removed),
				 errdetail_internal("%s", problem),
				 errhint("On the node that is to lead, call converge.set_leader() with its name "
						 "and force => true.")));
		return;
	}
	cvg_fetch_await(db);
	(void) cvg_lead_settle(db, &facts);
	if (strcmp(cvg_lead_latest(&facts)->leader, removed) != 0)
		return;
	next = cvg_lead_force(&facts, cvg_failover_of(&facts.applied), cvg_stamp_now(db));
	cvg_appointment_write(&next);
	ereport(NOTICE,
			(errmsg("node \"%s\" becomes the leader in place of node \"%s\"", db->node_name,
					removed)));
}
