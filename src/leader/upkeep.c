/*-------------------------------------------------------------------------
 *
 * upkeep.c
 *	  What the manager does about the leader, and how a group gets its first one.
 *
 * The manager reads the appointment when entries have arrived, and starts the keeper if there is a
 * lease.  It appoints its own node in two cases: in a group that has no leader yet, as after an
 * upgrade, and when the leader has been renamed.  While nothing happens, it runs no query.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "core/base/backoff.h"
#include "core/members/gossip.h"
#include "group/worker/workers.h"
#include "leader/leader.h"
#include "node/catalog/own_lead.h"
#include "node/catalog/roster.h"
#include "node/catalog/versions.h"
#include "node/shmem/manager_state.h"
#include "node/shmem/origin_slots.h"
#include "node/shmem/own_commits.h"
#include "node/shmem/stamps.h"
#include "node/sql/sql.h"
#include "utils/guc.h"

#define BUSY_MS		1000		/* between two looks while entries arrive */
#define IDLE_MS		5000		/* and while none do */

/* Is this node the one that appoints itself in a group without a leader?  Needs a transaction. */
static bool
is_first(CvgDb *db, const CvgLeadFacts *facts)
{
	List	   *candidates;

	if (cvg_own_state() != CVG_NODE_ACTIVE || !cvg_all_have(db, CVG_CAP_LEADER, NULL) ||
		cvg_node_stands_aside(db) || cvg_candidate_problem(db, facts->me) != NULL)
		return false;
	candidates = cvg_candidates(db);
	foreach_ptr(CvgMemberSlot, m, candidates)
	{
		if ((m->status & CVG_STATUS_ASIDE) == 0 && strcmp(m->node_name, facts->me) < 0)
			return false;
	}
	return facts->is_cleared || candidates == NIL;
}

/*
 * Read the appointment, and write one if that is up to this node.  Returns whether the node needs a
 * keeper: the appointment has a lease, and this node could lead.
 */
static bool
look(CvgDb *db, bool reads)
{
	static bool has_one_name = false;
	CvgAppointment next = {0};
	CvgLeadFacts facts;
	CvgLeadVerdict verdict;
	char	   *former = NULL;
	bool		is_candidate;

	cvg_sql_step_begin();
	(void) set_config_option("lock_timeout", "100ms", PGC_SUSET, PGC_S_OVERRIDE, GUC_ACTION_LOCAL,
							 true, 0, false);
	verdict = cvg_lead_refresh(db, reads, &facts);

	/* a new name needs a new manager */
	if (facts.is_fit && !has_one_name)
		has_one_name = (former = cvg_former_name_read()) == NULL;
	if (facts.is_fit && verdict == CVG_LEAD_NOBODY && is_first(db, &facts))
		next = cvg_lead_first(&facts);
	else if (former != NULL && strcmp(cvg_lead_latest(&facts)->leader, former) == 0 &&
			 cvg_lead_latest(&facts) == &facts.applied)
		next = cvg_lead_hand_over(&facts, facts.me, cvg_failover_of(&facts.applied),
								  cvg_stamp_now(db));
	else if (former != NULL)
		cvg_former_name_write(NULL);
	is_candidate = facts.applied.lease > 0 && cvg_candidate_problem(db, facts.me) == NULL;
	cvg_sql_step_end();
	if (next.term != 0)
		cvg_appoint(db, &next);
	return is_candidate;
}

/* The manager's task. */
static void
tend(CvgDb *db)
{
	static int64 looked_at = 0;
	static uint64 seen_entries = 0;
	static uint64 seen_orders = 0;
	static bool is_candidate = false;
	uint64		entries = cvg_progress_version(db) + cvg_committed_seq(db);
	uint64		orders = cvg_members_version(db) + cvg_orders_followed(db);
	CvgLeadFacts facts;
	CvgLeadVerdict verdict = cvg_lead_settle(db, &facts);
	bool		reads = entries != seen_entries || orders != seen_orders;
	bool		is_urgent = looked_at == 0 || orders != seen_orders ||
		(reads && (cvg_lead_latest(&facts) != &facts.applied || !facts.is_fit));
	bool		is_awaited = verdict == CVG_LEAD_NOBODY && facts.is_cleared;

	if (is_urgent || (facts.applied.lease > 0 && !is_candidate && reads) ||
		cvg_has_passed(looked_at, cvg_boot_clock(), reads || is_awaited ? BUSY_MS : IDLE_MS))
	{
		is_candidate = look(db, reads);
		looked_at = cvg_boot_clock();
		seen_entries = entries;
		seen_orders = orders;
	}
	cvg_lead_note_alone(db);
	if (is_candidate)
		(void) cvg_keeper_wake(db);
}

/* Make this node the leader of its new group.  A copy may still have another group's leader. */
static void
found_group(CvgDb *db)
{
	CvgLeadFacts facts = {.applied = cvg_appointment_read()};
	CvgAppointment first;

	strlcpy(facts.me, db->node_name, sizeof(facts.me));
	first = facts.applied.term == 0 ? cvg_lead_first(&facts) :
		cvg_lead_force(&facts, 0, cvg_stamp_now(db));
	cvg_appointment_write(&first);
}

/* Have the founder of a group serve at once, without waiting for the manager's next look. */
static void
begin_serving(CvgDb *db)
{
	(void) cvg_lead_refresh(db, true, NULL);
}

void
cvg_leader_init(void)
{
	static const CvgLeadCalls calls = {found_group, begin_serving, cvg_lead_hand_on,
									   cvg_lead_give_up, cvg_appointments_delete, cvg_lead_spare};

	cvg_lead_calls = &calls;
	cvg_janitor_add("look after the leader", tend);
}
