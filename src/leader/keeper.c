/*-------------------------------------------------------------------------
 *
 * keeper.c
 *	  The keeper: the background worker that looks after the leader's lease.
 *
 * It runs on each candidate of a group with failover.  On the leader it renews the lease.
 * Elsewhere it asks for the lease once the leader seems gone; if it gets that, it fetches what the
 * members have, and appoints its node.  cvg_lead_lease_duty() decides which of these is due.
 *
 * It never waits for the voters, so that it can end the sessions on time when they do not answer.
 * The asker (group/majority/vote_worker.c) puts its questions, and records a lease that was won.
 * leader.h describes the exported functions.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "core/base/backoff.h"
#include "group/majority/listing.h"
#include "group/members/membership_calls.h"
#include "group/worker/readiness.h"
#include "leader/leader.h"
#include "miscadmin.h"
#include "node/backend/worker_xact.h"
#include "node/peer/peer_list.h"
#include "node/peer/worker_main.h"
#include "node/shmem/manager_state.h"
#include "node/shmem/stamps.h"
#include "node/sql/sql.h"
#include "replication/session/vote_request.h"
#include "storage/ipc.h"
#include "utils/memutils.h"
#include "utils/timestamp.h"

#define RENEWALS		5		/* in the length of a lease */
#define PATIENCE_US		(3 * USECS_PER_SEC) /* for the voters' answer */
#define RESTART_MS		2000	/* until a keeper that has not appeared is started again */

/* The time between two turns; it is short for a while after the duty has changed. */
#define TURN_MS			100
#define HURRIED_MS		3
#define HURRY_MS		1000

/* What the keeper remembers between turns. */
typedef struct Keeper
{
	CvgDb	   *db;
	CvgLeaseDuty duty;
	int64		duty_began;		/* by cvg_boot_clock() */
	CvgFetch   *fetch;			/* for the lease with the number fetch_number; or NULL */
	int64		fetch_number;
	int64		looked_at;		/* whether the lease is still needed */
} Keeper;

/* ----------------------------------------------------------------
 *		Questions to the voters
 * ----------------------------------------------------------------
 */

/* Copy this node's hold on the lease to the facts, unless another process has seen a later one. */
static void
note_tenure(CvgDb *db)
{
	CvgTenure	tenure = cvg_own_lease(CVG_LEADER_LEASE);

	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	if (tenure.number >= cvg_db_lead(db)->facts.tenure.number)
		cvg_db_lead(db)->facts.tenure = tenure;
	LWLockRelease(&db->lock);
}

/* Return the question for the lease, and get ready for it. */
static CvgQuestion
lease_question(int64 length)
{
	CvgTenure	tenure = cvg_own_lease(CVG_LEADER_LEASE);
	int64		end = cvg_boot_clock() + length;

	/* the voters may agree to a shorter lease without our hearing of that */
	if (tenure.until > end)
		(void) cvg_own_lease_take(CVG_LEADER_LEASE, tenure.number, end);
	cvg_own_lease_reserve(CVG_LEADER_LEASE);
	return (CvgQuestion) {.wish = CVG_ASK_LEASE,
						  .name = CVG_LEADER_LEASE,
						  .length = length,
						  .patience = Min(length / 2, PATIENCE_US)};
}

int
cvg_lease_obtain(CvgDb *db, int64 length, CvgQuestion *question)
{
	*question = lease_question(length);
	question->patience = PATIENCE_US;
	cvg_sql_step_begin();
	cvg_question(db, question);
	cvg_sql_step_end();
	note_tenure(db);
	return question->result;
}

char *
cvg_majority_problem(CvgDb *db)
{
	/* releasing a lease that nobody takes has no effect, and opens the links that we will need */
	CvgQuestion question = {.wish = CVG_ASK_END,
							.only_mine = true,
							.name = CVG_LEADER_LEASE " test",
							.patience = PATIENCE_US};

	cvg_question(db, &question);
	if (question.result == CVG_ASK_ENDED)
		return NULL;
	return psprintf("Node \"%s\" reaches no majority of the voters. %s", db->node_name,
					question.problem);
}

/* Raise the error that failover cannot be turned on or off. */
pg_noreturn static void
refuse_failover(const char *detail, const char *hint)
{
	ereport(ERROR,
			(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
			 errmsg("cannot turn failover on or off"), errdetail_internal("%s", detail),
			 errhint("%s", hint)));
}

void
cvg_check_all_voters(CvgDb *db)
{
	const char *wait = "Try again when all voters are reachable.";
	char	   *problem;
	const CvgAsk *found = cvg_list_votes(db, &problem);

	if (found == NULL)
		refuse_failover(psprintf("No majority of the voters answers. %s", problem), wait);
	if (found->result == CVG_ASK_NO_VOTERS || found->electorate.n < 3)
		refuse_failover("Failover needs at least three voters.",
						"Choose them with converge.set_voters(). The third can be a witness.");
	for (int i = 0; i < found->electorate.n; i++)
	{
		const char *name = found->electorate.electors[i].node_name;
		const char *address = cvg_peer_list_find(name);
		ErrorData  *error = NULL;

		if (strcmp(name, db->node_name) != 0 &&
			(address == NULL ||
			 cvg_membership_ask(name, address,
								cvg_membership_request("identify", db->node_name, NULL),
								&error) == NULL))
			refuse_failover(psprintf("Voter \"%s\" does not answer.", name), wait);
	}
}

/* ----------------------------------------------------------------
 *		The duties
 * ----------------------------------------------------------------
 */

/* Is the leader gone, and this node ready to stand in? */
static bool
stands_in(CvgDb *db, const CvgLeadFacts *facts)
{
	const char *name = cvg_lead_latest(facts)->leader;
	CvgMemberSlot leader;
	int64		idle;
	bool		is_ready;

	if (!facts->applied.failover || strcmp(name, facts->me) == 0)
		return false;
	LWLockAcquire(&db->lock, LW_SHARED);
	idle = cvg_boot_clock() - cvg_db_lead(db)->served_at;
	LWLockRelease(&db->lock);
	if (!cvg_lead_is_deserted(facts, idle,
							  cvg_member_get(db, name, &leader) ?
							  GetCurrentTimestamp() - leader.received_at : idle))
		return false;
	cvg_sql_step_begin();
	is_ready = cvg_node_is_ready(db, CVG_READY_LAG_US) &&
		cvg_candidate_problem(db, facts->me) == NULL;
	cvg_sql_step_end();
	return is_ready;
}

/* With a new lease: fetch what the members have, and then appoint this node. */
static void
claim(Keeper *k, int64 number)
{
	CvgLeadFacts facts;
	CvgAppointment next;
	bool		is_wanted;

	if (k->fetch == NULL || k->fetch_number != number)
	{
		MemoryContext old = MemoryContextSwitchTo(TopMemoryContext);

		if (k->fetch != NULL)
			pfree(k->fetch);
		k->fetch = cvg_fetch_begin(k->db);
		k->fetch_number = number;
		MemoryContextSwitchTo(old);
	}
	if (!cvg_fetch_is_over(k->db, k->fetch))
		return;
	cvg_lead_reread(k->db, &facts);
	is_wanted = stands_in(k->db, &facts);
	if (cvg_lead_lease_duty(&facts, cvg_boot_clock(), is_wanted) != CVG_LEASE_CLAIM)
		return;
	next = cvg_lead_claim(&facts, cvg_failover_of(&facts.applied), cvg_stamp_now(k->db));
	cvg_appoint(k->db, &next);
}

/* Give the lease back, so that the next leader need not wait for its end. */
static void
release(CvgDb *db, int64 number)
{
	cvg_own_lease_drop(CVG_LEADER_LEASE, number);
	note_tenure(db);
	if (!cvg_question_post(db, &(CvgQuestion) {.wish = CVG_ASK_END,
											   .only_mine = true,
											   .name = CVG_LEADER_LEASE,
											   .patience = PATIENCE_US}))
		cvg_own_lease_doubt(CVG_LEADER_LEASE, true);
}

/* After the end of failover: do without the lease once all candidates know. */
static void
drop_lease(Keeper *k, const CvgLeadFacts *facts)
{
	CvgAppointment lowest = facts->applied;
	CvgAppointment next;

	if (facts->applied.failover || !cvg_has_passed(k->looked_at, cvg_boot_clock(), HURRY_MS / 2))
		return;
	k->looked_at = cvg_boot_clock();
	cvg_sql_step_begin();
	foreach_ptr(CvgMemberSlot, m, cvg_candidates(k->db))
	{
		if (cvg_appointment_compare(&m->appointment, &lowest) < 0)
			lowest = m->appointment;
	}
	cvg_sql_step_end();
	if (cvg_lead_drops_lease(facts, &lowest, cvg_boot_clock(), cvg_stamp_now(k->db), &next))
		cvg_appoint(k->db, &next);
}

/* Do what is due.  Returns false if there is no more work for a keeper. */
static bool
take_turn(Keeper *k)
{
	/* while converge.set_leader() has the lock, the lease is only renewed or asked for */
	bool		is_locked = cvg_lead_lock(false);
	CvgLeadFacts facts;
	CvgLeaseDuty duty;
	int64		now;
	int64		length;

	note_tenure(k->db);
	(void) cvg_lead_settle(k->db, &facts);
	length = facts.applied.lease;
	duty = cvg_lead_lease_duty(&facts, cvg_boot_clock(), stands_in(k->db, &facts));
	now = cvg_boot_clock();
	if (duty != k->duty)
		k->duty_began = now;
	k->duty = duty;
	if (duty == CVG_LEASE_RELEASE && is_locked)
		release(k->db, facts.tenure.number);
	else if (duty != CVG_LEASE_NOTHING && length > 0 &&
			 (facts.tenure.until < now + length - length / RENEWALS ||
			  facts.tenure.until > now + length))
	{
		CvgQuestion question = lease_question(length);

		(void) cvg_question_post(k->db, &question);
	}
	if (!is_locked)
		return true;
	if (duty == CVG_LEASE_CLAIM)
		claim(k, facts.tenure.number);
	else if (duty == CVG_LEASE_KEEP)
		drop_lease(k, &facts);
	cvg_lead_unlock();
	return length > 0 || duty != CVG_LEASE_NOTHING;
}

/* ----------------------------------------------------------------
 *		The process
 * ----------------------------------------------------------------
 */

bool
cvg_keeper_wake(CvgDb *db)
{
	CvgLead    *lead = cvg_db_lead_unlocked(db);
	bool		runs;
	bool		starts;

	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	runs = lead->keeper != NULL;
	starts = !runs && cvg_has_passed(lead->keeper_started_at, cvg_boot_clock(), RESTART_MS);
	if (runs)
		SetLatch(lead->keeper);
	if (starts)
		lead->keeper_started_at = cvg_boot_clock();
	LWLockRelease(&db->lock);
	if (starts &&
		!cvg_worker_launch("cvg_keeper_main", "lease keeper", db->node_name, MyDatabaseId, NULL,
						   NULL))
		ereport(ERROR,
				(errcode(ERRCODE_INSUFFICIENT_RESOURCES),
				 errmsg("no background worker slot is free to keep the lease of the leader"),
				 errhint("Increase max_worker_processes.")));
	return runs;
}

/* Say that the keeper has ended.  An exit callback; "arg" is the CvgDb. */
static void
unregister_keeper(int code, Datum arg)
{
	CvgDb	   *db = (CvgDb *) DatumGetPointer(arg);

	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	if (cvg_db_lead(db)->keeper == MyLatch)
		cvg_db_lead(db)->keeper = NULL;
	if (code == 0)
		cvg_db_lead(db)->keeper_started_at = 0;
	LWLockRelease(&db->lock);
}

/* Become the database's keeper.  Returns false if it has one. */
static bool
register_keeper(CvgDb *db)
{
	bool		is_first;

	LWLockAcquire(&db->lock, LW_EXCLUSIVE);
	is_first = cvg_db_lead(db)->keeper == NULL;
	if (is_first)
		cvg_db_lead(db)->keeper = MyLatch;
	LWLockRelease(&db->lock);
	before_shmem_exit(unregister_keeper, PointerGetDatum(db));
	return is_first;
}

void
cvg_keeper_main(Datum arg)
{
	Keeper		k = {0};
	MemoryContext turn;

	cvg_worker_start(DatumGetObjectId(arg));
	cvg_worker_session(false);
	k.db = cvg_db_find(MyDatabaseId);
	if (k.db == NULL || !register_keeper(k.db))
		return;
	turn = AllocSetContextCreate(TopMemoryContext, "pg_converge keeper", ALLOCSET_DEFAULT_SIZES);
	while (k.db->dboid == MyDatabaseId && cvg_manager_wanted(k.db))
	{
		bool		hurries;

		MemoryContextReset(turn);
		MemoryContextSwitchTo(turn);
		if (!take_turn(&k))
			break;
		cvg_worker_idle();

		/* only an appointed node can expect the lease at once */
		hurries = !cvg_has_passed(k.duty_began, cvg_boot_clock(), HURRY_MS) &&
			(k.duty == CVG_LEASE_CLAIM || k.duty == CVG_LEASE_RELEASE ||
			 (k.duty == CVG_LEASE_ASK && strcmp(cvg_lead_view().name.data, k.db->node_name) == 0));
		(void) cvg_wait_latch(hurries ? HURRIED_MS : TURN_MS, CVG_WAIT_LEADER);
		(void) cvg_worker_reload();
	}
}
