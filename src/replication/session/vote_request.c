/*-------------------------------------------------------------------------
 *
 * vote_request.c
 *	  How a session puts a question to the voters, and the leases that this node has won.
 *
 * A session puts a question into a slot in shared memory, starts or wakes the asker, and sleeps
 * until the answer is in the slot.  The callers are the SQL functions for leases and voters, and
 * unique_values.c.  The second half of the file keeps the list of this node's leases, which
 * sessions and the asker share.
 *
 * A lease is *in doubt* if voters may count it as this node's, although the node does not hold it.
 * The asker releases such leases.
 *
 * A *tenure* is the number under which this node holds a lease, and until when.  A *repair* updates
 * the set of voters to their current replica ids.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "core/base/backoff.h"
#include "node/backend/wait_event.h"
#include "node/catalog/branch_users.h"
#include "node/guc.h"
#include "node/peer/worker_main.h"
#include "node/shmem/member_slots.h"
#include "replication/session/vote_request.h"
#include "storage/ipc.h"
#include "storage/log/attach.h"
#include "utils/timestamp.h"

#define LOOK_MS		100			/* how often to check that the asker runs */

/* The least time between two repairs of the voters. */
#define MEND_US		INT64CONST(5000000)
#define START_US	INT64CONST(5000000) /* start it again if it has not appeared by then */

/* A node that makes this node drop a lease has this long to release it, before this node does. */
#define DROPPED_US	INT64CONST(5000000)

/* After this long, no request for an expired or revoked lease can still be in progress. */
#define FORGET_US	INT64CONST(600000000)

StaticAssertDecl(CVG_MAX_ELECTORS > CVG_MAX_MEMBERS, "no member may be left out");

void
cvg_all_members(CvgDb *db, CvgElectorate *members)
{
	memset(members, 0, sizeof(*members));
	LWLockAcquire(&db->lock, LW_SHARED);
	strlcpy(members->electors[0].node_name, db->node_name, CVG_NAME_LEN);
	strlcpy(members->electors[0].replica_id, db->replica_id, CVG_NAME_LEN);
	members->n = 1;
	for (int i = 0; i < cvg_db_members(db)->n; i++)
	{
		const CvgMemberSlot *m = &cvg_db_members(db)->slots[i];

		if (!cvg_member_votes(m) || strcmp(m->node_name, db->node_name) == 0)
			continue;
		strlcpy(members->electors[members->n].node_name, m->node_name, CVG_NAME_LEN);
		strlcpy(members->electors[members->n++].replica_id, m->replica_id, CVG_NAME_LEN);
	}
	LWLockRelease(&db->lock);
}

/* Wake the asker, or start it.  Returns false if no worker slot is free. */
static bool
wake_asker(CvgDb *db)
{
	CvgAsker   *asker = cvg_asker(db);
	int64		now = cvg_boot_clock();
	bool		start;

	LWLockAcquire(&cvg_shared->majority.lock, LW_EXCLUSIVE);
	start = asker->pid == 0 && (asker->started_at == 0 || now - asker->started_at > START_US);
	if (start)
		asker->started_at = now;
	else if (asker->pid != 0)
		SetLatch(asker->latch);
	LWLockRelease(&cvg_shared->majority.lock);
	if (!start ||
		cvg_worker_launch("cvg_asker_main", "asker", db->node_name, MyDatabaseId, NULL, NULL))
		return true;
	LWLockAcquire(&cvg_shared->majority.lock, LW_EXCLUSIVE);
	asker->started_at = 0;
	LWLockRelease(&cvg_shared->majority.lock);
	return false;
}

/* Wake or start the asker, and raise an error if no worker slot is free. */
static void
need_asker(CvgDb *db)
{
	if (!wake_asker(db))
		ereport(ERROR,
				(errcode(ERRCODE_INSUFFICIENT_RESOURCES),
				 errmsg("no background worker slot is free to contact the voters"),
				 errhint("Increase max_worker_processes.")));
}

/* Copy a question into a free slot in shared memory, and return the slot; NULL if all are taken. */
static CvgQuestion *
put_question(const CvgQuestion *question)
{
	CvgMajority *m = &cvg_shared->majority;
	CvgQuestion *slot = NULL;

	LWLockAcquire(&m->lock, LW_EXCLUSIVE);
	for (int i = 0; i < CVG_MAX_QUESTIONS && slot == NULL; i++)
	{
		if (m->questions[i].state == CVG_QUESTION_FREE)
			slot = &m->questions[i];
	}
	if (slot != NULL)
	{
		*slot = *question;
		slot->dboid = MyDatabaseId;
		slot->state = CVG_QUESTION_ASKED;
	}
	LWLockRelease(&m->lock);
	return slot;
}

/*
 * Withdraw the question in the slot "arg", after an error or at exit.  If the asker is working on
 * it, the asker frees the slot.
 */
static void
withdraw_question(int code, Datum arg)
{
	CvgQuestion *slot = (CvgQuestion *) DatumGetPointer(arg);

	LWLockAcquire(&cvg_shared->majority.lock, LW_EXCLUSIVE);
	slot->state = slot->state == CVG_QUESTION_TAKEN_UP ? CVG_QUESTION_GIVEN_UP : CVG_QUESTION_FREE;
	LWLockRelease(&cvg_shared->majority.lock);
}

/* Wait until the question in a slot is answered, copy it to *question, and free the slot. */
static void
wait_for_answer(CvgDb *db, CvgQuestion *slot, CvgQuestion *question)
{
	CvgMajority *m = &cvg_shared->majority;

	need_asker(db);
	ConditionVariablePrepareToSleep(&m->answered);
	for (;;)
	{
		LWLockAcquire(&m->lock, LW_EXCLUSIVE);
		if (slot->state == CVG_QUESTION_ANSWERED)
			break;
		LWLockRelease(&m->lock);
		if (ConditionVariableTimedSleep(&m->answered, LOOK_MS, cvg_wait_event(CVG_WAIT_MAJORITY)))
			need_asker(db);
	}
	*question = *slot;
	slot->state = CVG_QUESTION_FREE;
	LWLockRelease(&m->lock);
	ConditionVariableCancelSleep();
}

void
cvg_question(CvgDb *db, CvgQuestion *question)
{
	TimestampTz deadline = GetCurrentTimestamp() + question->patience;
	ConditionVariable *answered = &cvg_shared->majority.answered;
	CvgQuestion *slot;

	cvg_check_office(CVG_TASK_VOTES);
	Assert(!LWLockHeldByMe(&cvg_shared->majority.lock));
	cvg_await_members(db);
	while ((slot = put_question(question)) == NULL)
	{
		long		left = cvg_left_ms(deadline, GetCurrentTimestamp(), question->patience / 1000);

		if (left <= 0)
		{
			ConditionVariableCancelSleep();
			strlcpy(question->problem, "Too many sessions are waiting for the voters.",
					CVG_ERROR_LEN);
			return;
		}
		ConditionVariableTimedSleep(answered, Min(left, LOOK_MS),
									cvg_wait_event(CVG_WAIT_MAJORITY));
	}
	ConditionVariableCancelSleep();
	PG_ENSURE_ERROR_CLEANUP(withdraw_question, PointerGetDatum(slot));
	{
		wait_for_answer(db, slot, question);
	}
	PG_END_ENSURE_ERROR_CLEANUP(withdraw_question, PointerGetDatum(slot));
}

bool
cvg_question_post(CvgDb *db, CvgQuestion *question)
{
	CvgMajority *m = &cvg_shared->majority;
	bool		is_open = false;

	LWLockAcquire(&m->lock, LW_SHARED);
	for (const CvgQuestion *q = m->questions; q < m->questions + CVG_MAX_QUESTIONS; q++)
		is_open |= q->state != CVG_QUESTION_FREE && q->dboid == MyDatabaseId &&
			strcmp(q->name, question->name) == 0;
	LWLockRelease(&m->lock);
	question->unattended = true;
	is_open = is_open || put_question(question) == NULL;
	(void) wake_asker(db);
	return !is_open;
}

void
cvg_repair_voters(CvgDb *db)
{
	CvgAsker   *asker = cvg_asker(db);
	CvgQuestion question = {.wish = CVG_ASK_REFRESH_VOTERS,
							.unattended = true,
							.patience = 2 * MEND_US};
	int64		now = cvg_boot_clock();
	bool		due;

	LWLockAcquire(&cvg_shared->majority.lock, LW_EXCLUSIVE);
	due = asker->mended_at == 0 || now - asker->mended_at > MEND_US;
	if (due)
		asker->mended_at = now;
	LWLockRelease(&cvg_shared->majority.lock);
	if (due && put_question(&question) != NULL)
		(void) wake_asker(db);
}

void
cvg_report_no_voters(void)
{
	ereport(ERROR,
			(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
			 errmsg("no voters are configured"),
			 errhint("Call converge.set_voters('{...}') once, on any node.")));
}

void
cvg_report_no_majority(const char *problem)
{
	ereport(ERROR,
			(errcode(ERRCODE_T_R_SERIALIZATION_FAILURE),
			 errmsg("could not reach a quorum of voters within %d ms",
					cvg_consistency_timeout_ms),
			 problem[0] != '\0' ? errdetail_internal("%s", problem) : 0,
			 errhint("Try again, or increase converge.consistency_timeout.")));
}

/* ----------------------------------------------------------------
 *		The leases that this node holds
 *
 * They are kept only in shared memory, because they must not survive a crash: their users are no
 * longer connected, but may still be working.  So the node acquires them again, with a new number.
 * ----------------------------------------------------------------
 */

/* Return the slot of this database's lease with that name, or NULL. */
static CvgOwnLease *
find_lease(const char *name)
{
	CvgMajority *m = &cvg_shared->majority;

	Assert(LWLockHeldByMe(&m->lock));
	for (int i = 0; i < m->nleases; i++)
	{
		if (m->leases[i].dboid == MyDatabaseId && strcmp(m->leases[i].name, name) == 0)
			return &m->leases[i];
	}
	return NULL;
}

/*
 * Return a slot for another lease: one that is long out of use, or a new one, or as a last resort
 * that of an old lease in doubt.  Returns NULL if there is none.
 */
static CvgOwnLease *
find_room(int64 now)
{
	CvgMajority *m = &cvg_shared->majority;
	CvgOwnLease *in_doubt = NULL;

	Assert(LWLockHeldByMeInMode(&m->lock, LW_EXCLUSIVE));
	for (int i = 0; i < m->nleases; i++)
	{
		CvgOwnLease *lease = &m->leases[i];

		if (cvg_tenure_lasts(&lease->held, now) || now - lease->changed_at <= FORGET_US)
			continue;
		if (lease->release_at == 0)
			return lease;
		in_doubt = lease;
	}
	return m->nleases < CVG_MAX_LEASES ? &m->leases[m->nleases++] : in_doubt;
}

CvgTenure
cvg_own_lease(const char *name)
{
	CvgTenure	held = {0};
	CvgOwnLease *lease;

	LWLockAcquire(&cvg_shared->majority.lock, LW_SHARED);
	lease = find_lease(name);
	if (lease != NULL)
		held = lease->held;
	LWLockRelease(&cvg_shared->majority.lock);
	return held;
}

void
cvg_own_lease_reserve(const char *name)
{
	int64		now = cvg_boot_clock();
	CvgOwnLease *lease;

	LWLockAcquire(&cvg_shared->majority.lock, LW_EXCLUSIVE);
	lease = find_lease(name);
	if (lease == NULL && (lease = find_room(now)) != NULL)
	{
		memset(lease, 0, sizeof(*lease));
		lease->dboid = MyDatabaseId;
		strlcpy(lease->name, name, sizeof(lease->name));
	}
	if (lease != NULL)
		lease->changed_at = now;
	LWLockRelease(&cvg_shared->majority.lock);
	if (lease == NULL)
		ereport(ERROR,
				(errcode(ERRCODE_PROGRAM_LIMIT_EXCEEDED),
				 errmsg("too many leases"),
				 errdetail("This server can hold at most %d leases at a time.", CVG_MAX_LEASES)));
}

bool
cvg_own_lease_take(const char *name, int64 number, int64 until)
{
	CvgOwnLease *lease;
	bool		taken = false;

	LWLockAcquire(&cvg_shared->majority.lock, LW_EXCLUSIVE);
	lease = find_lease(name);
	if (lease != NULL)
	{
		taken = cvg_tenure_take(&lease->held, number, until);
		lease->changed_at = cvg_boot_clock();
		if (taken)
			lease->release_at = 0;
	}
	LWLockRelease(&cvg_shared->majority.lock);
	return taken;
}

void
cvg_own_lease_drop(const char *name, int64 number)
{
	CvgOwnLease *lease;

	LWLockAcquire(&cvg_shared->majority.lock, LW_EXCLUSIVE);
	lease = find_lease(name);
	if (lease != NULL)
	{
		lease->changed_at = cvg_boot_clock();
		if (number >= lease->held.number && cvg_tenure_lasts(&lease->held, lease->changed_at))
			lease->release_at = lease->changed_at + DROPPED_US;
		cvg_tenure_drop(&lease->held, number);
	}
	LWLockRelease(&cvg_shared->majority.lock);
}

void
cvg_own_lease_doubt(const char *name, bool in_doubt)
{
	CvgOwnLease *lease;

	LWLockAcquire(&cvg_shared->majority.lock, LW_EXCLUSIVE);
	lease = find_lease(name);
	if (lease != NULL)
		lease->release_at = in_doubt ? cvg_boot_clock() : 0;
	LWLockRelease(&cvg_shared->majority.lock);
}

bool
cvg_own_lease_next_to_release(int *position, char *name)
{
	CvgMajority *m = &cvg_shared->majority;
	int64		now = cvg_boot_clock();
	bool		found = false;

	LWLockAcquire(&m->lock, LW_SHARED);
	while (!found && *position < m->nleases)
	{
		const CvgOwnLease *lease = &m->leases[(*position)++];

		found = lease->release_at != 0 && lease->release_at <= now &&
			lease->dboid == MyDatabaseId && !cvg_tenure_lasts(&lease->held, now);
		if (found)
			strlcpy(name, lease->name, CVG_NAME_LEN);
	}
	LWLockRelease(&m->lock);
	return found;
}

void
cvg_own_leases_tend(CvgDb *db)
{
	char		name[CVG_NAME_LEN];
	int			position = 0;

	if (cvg_own_lease_next_to_release(&position, name))
		(void) wake_asker(db);
}
