/*-------------------------------------------------------------------------
 *
 * vote_worker.c
 *	  The asker: the background worker that puts sessions' questions to the voters.
 *
 * Sessions start this worker, and leave their questions in shared memory (vote_request.c).  A *job*
 * is a question in progress; core/majority/ask.h decides whom it asks, its *targets*.  Jobs run
 * concurrently, but only one per lease, so this node's view of a lease changes in one place.  There
 * is also one job for bids: sessions that arrive while it runs are batched into the next.
 *
 * A session that timed out or disconnected may have won a lease without knowing it.  So a lease is
 * "in doubt" from when we propose ourselves as its holder until this node has taken it.  Whenever
 * a lease is in doubt, this node does not hold it, and nobody asks for it, a job without a question
 * releases it, for as long as that takes.  The flag is in shared memory, and outlives this process.
 *
 * The time that it takes to connect to a voter that is known to be up does not count against a
 * question's timeout.  Otherwise the first question over a slow network link would always fail.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "group/majority/vote.h"
#include "group/majority/voter_links.h"
#include "node/backend/errors.h"
#include "node/backend/worker_xact.h"
#include "node/catalog/versions.h"
#include "node/guc.h"
#include "node/peer/worker_main.h"
#include "node/shmem/manager_state.h"
#include "node/shmem/stamps.h"
#include "node/sql/sql.h"
#include "node/sql/try_catch.h"
#include "replication/session/read_wait.h"
#include "replication/session/unique_values.h"
#include "replication/session/vote_request.h"
#include "storage/ipc.h"
#include "utils/memutils.h"
#include "utils/timestamp.h"

#define IDLE_US			INT64CONST(600000000)	/* exit after this long without a question */
#define RELEASE_US		INT64CONST(30000000)	/* time limit of a job that releases a lease */
#define MAX_RELEASES	4		/* jobs at a time that release leases */
#define BID_US			INT64CONST(1000000)	/* after this, bidders get an answer and retry */
#define LOOK_MS			1000

/* A question in progress.  Times are in microseconds, by cvg_boot_clock(). */
typedef struct Job
{
	MemoryContext mcxt;			/* NULL: free */
	CvgAsk	   *ask;			/* the state of the protocol */
	CvgQuestion *question;		/* NULL: nobody waits for it */
	int			nbidders;		/* for bids: the number of bidders' questions */
	CvgQuestion *bidders[CVG_MAX_QUESTIONS];
	int64		started_at;
	int64		patience;		/* how long the job may take */
	int64		give_up_at;
} Job;

#define NJOBS	(CVG_MAX_QUESTIONS + 1 + MAX_RELEASES)

static Job	jobs[NJOBS];
static CvgElectorate voters;	/* the latest that this process has heard of */
static CvgVoterLinks *links;

/* ----------------------------------------------------------------
 *		Questions
 * ----------------------------------------------------------------
 */

/*
 * Hand the result of a CvgAsk to the waiting session, or free the slot if nobody waits.  ask is
 * NULL if there is no result, and problem then says why.
 */
static void
answer_question(CvgQuestion *question, const CvgAsk *ask, const char *problem)
{
	CvgMajority *m = &cvg_shared->majority;

	LWLockAcquire(&m->lock, LW_EXCLUSIVE);
	question->result = ask != NULL ? ask->result : CVG_ASK_UNDECIDED;
	if (ask != NULL)
	{
		question->lease = ask->lease;
		question->word = ask->word;
		question->last_seq = ask->last_seq;
	}
	strlcpy(question->problem, problem, CVG_ERROR_LEN);
	question->state = question->unattended || question->state == CVG_QUESTION_GIVEN_UP ?
		CVG_QUESTION_FREE : CVG_QUESTION_ANSWERED;
	LWLockRelease(&m->lock);
	ConditionVariableBroadcast(&m->answered);
}

/* Free a job and its memory. */
static void
end_job(Job *job)
{
	Assert(job->mcxt != NULL);

	/* a lease that stays in doubt is released in the next turn */
	if (job->question != NULL && job->ask->name[0] == CVG_VOTE_LEASE)
		SetLatch(MyLatch);
	MemoryContextDelete(job->mcxt);
	memset(job, 0, sizeof(*job));
}

/* Return the running job with this name, or NULL. */
static Job *
find_job(const char *name)
{
	for (Job *job = jobs; job < jobs + NJOBS; job++)
	{
		if (job->mcxt != NULL && strcmp(job->ask->name, name) == 0)
			return job;
	}
	return NULL;
}

/* Can "voters" be the present ones?  Not if one was removed, as when the group starts over. */
static bool
knows_voters(const CvgElectorate *members)
{
	for (int i = 0; i < voters.n; i++)
	{
		if (cvg_electorate_find(members, voters.electors[i].node_name) == NULL)
			return false;
	}
	return voters.number > 0;
}

/* Create a job without starting it.  Returns NULL if all slots are taken. */
static Job *
make_job(CvgDb *db, CvgAskKind wish, const char *name, int64 patience)
{
	Job		   *job = jobs;

	while (job < jobs + NJOBS && job->mcxt != NULL)
		job++;
	if (job == jobs + NJOBS)
		return NULL;
	job->mcxt = AllocSetContextCreate(TopMemoryContext, "pg_converge question",
									  ALLOCSET_DEFAULT_SIZES);
	job->ask = MemoryContextAllocZero(job->mcxt, sizeof(CvgAsk));
	job->started_at = cvg_boot_clock();
	job->patience = patience;
	job->give_up_at = job->started_at + patience;
	job->ask->wish = wish;
	strlcpy(job->ask->name, name, sizeof(job->ask->name));
	job->ask->stamp = cvg_stamp_draw(db);
	cvg_all_members(db, &job->ask->members);
	job->ask->me = job->ask->members.electors[0];
	job->ask->electorate = knows_voters(&job->ask->members) ? voters : job->ask->members;
	cvg_strong_random(&job->ask->ballot.nonce, sizeof(job->ask->ballot.nonce));
	return job;
}

/* Start or restart the protocol of a job.  Its requests are sent by advance_job(). */
static void
begin_job(Job *job)
{
	MemoryContext old = MemoryContextSwitchTo(job->mcxt);

	job->ask->latency = cvg_voter_links_latency(links, &job->ask->electorate);
	cvg_ask_begin(job->ask, cvg_boot_clock());
	MemoryContextSwitchTo(old);
}

/*
 * Append the nodes that a question names to *wanted, with their current replica ids.  Returns false
 * if one is unknown.
 */
static bool
find_voters(const CvgElectorate *members, const CvgQuestion *question, CvgElectorate *wanted)
{
	for (int i = 0; i < question->nvoters; i++)
	{
		const CvgElector *member = cvg_electorate_find(members, question->voters[i]);

		if (member == NULL || member->replica_id[0] == '\0')
			return false;
		wanted->electors[wanted->n++] = *member;
	}
	return true;
}

/* Copy the details of a rival or guard question into the job's memory. */
static void
give_details(Job *job, const CvgQuestion *question)
{
	MemoryContext old = MemoryContextSwitchTo(job->mcxt);
	CvgBid		bid = {question->rival.place};
	CvgBuf		bytes = cvg_new_buf();

	if (question->wish == CVG_ASK_RIVAL)
	{
		LWLockAcquire(&cvg_shared->majority.lock, LW_SHARED);
		bid.stamp = cvg_bidders[question->session].bidder.stamp;
		LWLockRelease(&cvg_shared->majority.lock);
		strlcpy(bid.replica_id, job->ask->me.replica_id, sizeof(bid.replica_id));
		cvg_put_bid(&bytes, &bid);
		job->ask->rival = question->rival.stamp;
	}
	else if (question->wish == CVG_ASK_GUARD)
		cvg_put_bytes(&bytes, question->index, question->index_len);
	job->ask->bids = cvg_buf_slice(&bytes);
	MemoryContextSwitchTo(old);
}

/*
 * Start a job for a question other than a bid.  If a job with the same name is running for another
 * question, or no slot is free, the question stays for a later cycle.
 */
static void
take_up_question(CvgDb *db, CvgQuestion *question)
{
	char		name[CVG_MAX_VOTE_NAME + 1];
	Job		   *job;

	/* jobs with the same name run one at a time; a lease's job has its name after a prefix byte */
	if (question->name[0] != '\0')
		snprintf(name, sizeof(name), "%c%s", CVG_VOTE_LEASE, question->name);
	else if (question->wish == CVG_ASK_RIVAL)
		snprintf(name, sizeof(name), "rival of %d", question->session);
	else
		strlcpy(name, question->wish == CVG_ASK_GUARD ? "guard" : CVG_VOTE_SUCCESSOR, sizeof(name));
	job = find_job(name);

	/* wait for another session's job, but replace a job that only releases the lease */
	if (job != NULL && job->question != NULL)
		return;
	if (job != NULL)
		end_job(job);
	job = make_job(db, (CvgAskKind) question->wish, name, question->patience);
	if (job == NULL)
		return;
	LWLockAcquire(&cvg_shared->majority.lock, LW_EXCLUSIVE);
	if (question->state == CVG_QUESTION_ASKED)
	{
		question->state = CVG_QUESTION_TAKEN_UP;
		job->question = question;
	}
	LWLockRelease(&cvg_shared->majority.lock);
	if (job->question == NULL)
	{
		end_job(job);
		return;
	}
	job->ask->length = question->length;
	job->ask->only_mine = question->only_mine;
	if (question->name[0] != '\0')
		job->ask->mine = cvg_own_lease(question->name);
	give_details(job, question);
	if (find_voters(&job->ask->members, question, &job->ask->wanted))
	{
		/* under a later replica id, that node would not know the bid */
		if (question->wish == CVG_ASK_RIVAL)
			strlcpy(job->ask->wanted.electors[0].replica_id, question->rival.replica_id,
					CVG_NAME_LEN);
		begin_job(job);
	}
	else
	{
		answer_question(question, NULL, "One of the nodes is not known to this node yet.");
		end_job(job);
	}
}

/* Is this a question from our database that no job has taken up yet? */
static bool
is_asked(const CvgQuestion *question)
{
	return question->state == CVG_QUESTION_ASKED && question->dboid == MyDatabaseId;
}

#define BID_BYTES		20		/* in a request */

/*
 * Add the waiting bidders to a job, and their bids to the list, as far as they fit without
 * enlarging it.  Returns false if there are none.
 */
static bool
gather_bidders(Job *job, CvgBuf *list)
{
	CvgMajority *m = &cvg_shared->majority;

	LWLockAcquire(&m->lock, LW_EXCLUSIVE);
	for (int i = 0; i < CVG_MAX_QUESTIONS; i++)
	{
		CvgQuestion *question = &m->questions[i];
		const CvgBidder *bidder = &cvg_bidders[question->session].bidder;

		if (!is_asked(question) || question->wish != CVG_ASK_BID ||
			list->size - list->len < (size_t) bidder->nplaces * BID_BYTES)
			continue;
		question->state = CVG_QUESTION_TAKEN_UP;
		job->bidders[job->nbidders++] = question;
		for (int k = 0; k < bidder->nplaces; k++)
			cvg_put_bid(list, &(CvgBid) {bidder->places[k], bidder->stamp});
	}
	LWLockRelease(&m->lock);
	return job->nbidders > 0;
}

/* Start one job for all waiting bidders, who want nplaces in all, unless such a job is running. */
static void
take_up_bidders(CvgDb *db, int nplaces)
{
	Job		   *job = find_job(CVG_VOTE_BIDS) == NULL ?
		make_job(db, CVG_ASK_BID, CVG_VOTE_BIDS, BID_US) :
		NULL;
	MemoryContext old;
	CvgBuf		list;

	if (job == NULL)
		return;
	old = MemoryContextSwitchTo(job->mcxt);
	cvg_buf_init(&list);
	cvg_buf_reserve(&list, nplaces * BID_BYTES);	/* now, so that nothing is allocated under the
													 * lock */
	if (gather_bidders(job, &list))
	{
		job->ask->bids = cvg_buf_slice(&list);
		begin_job(job);
	}
	else
		end_job(job);
	MemoryContextSwitchTo(old);
}

/* Is this a job that releases a lease in doubt? */
static bool
is_release(const Job *job)
{
	return job->mcxt != NULL && job->ask->wish == CVG_ASK_END && job->question == NULL;
}

/* Start jobs for the leases in doubt that this node does not hold and nobody asks about. */
static void
take_up_releases(CvgDb *db)
{
	char		name[CVG_MAX_VOTE_NAME + 1] = {CVG_VOTE_LEASE};
	int			position = 0;
	int			running = 0;

	for (Job *job = jobs; job < jobs + NJOBS; job++)
		running += is_release(job);
	while (running < MAX_RELEASES && cvg_own_lease_next_to_release(&position, name + 1))
	{
		Job		   *job = find_job(name) == NULL ? make_job(db, CVG_ASK_END, name, RELEASE_US) :
												   NULL;

		if (job == NULL)
			continue;
		job->ask->only_mine = true;
		begin_job(job);
		running++;
	}
}

/* Start jobs for all questions that are waiting. */
static void
take_up_all(CvgDb *db)
{
	CvgMajority *m = &cvg_shared->majority;
	int			nplaces = 0;

	for (int i = 0; i < CVG_MAX_QUESTIONS; i++)
	{
		if (is_asked(&m->questions[i]) && m->questions[i].wish == CVG_ASK_BID)
			nplaces += cvg_bidders[m->questions[i].session].bidder.nplaces;
		else if (is_asked(&m->questions[i]))
			take_up_question(db, &m->questions[i]);
	}
	if (nplaces > 0)
		take_up_bidders(db, nplaces);
}

/* ----------------------------------------------------------------
 *		Results
 * ----------------------------------------------------------------
 */

/*
 * Return the rivals that the voters have named, without those whose rows are already here.  A value
 * that was recently reused can have many.
 */
static CvgSlice
unseen_rivals(CvgDb *db, const CvgAsk *ask)
{
	CvgReader	r = cvg_reader(cvg_buf_slice(&ask->rivals));
	CvgBuf		left = cvg_new_buf();

	while (cvg_reader_has_more(&r))
	{
		CvgBid		bid;

		cvg_get_bid(&r, &bid);
		if (cvg_reader_ok(&r) && !cvg_bid_is_here(db, &bid, -1))
			cvg_put_bid(&left, &bid);
	}
	return cvg_buf_slice(&left);
}

/*
 * Store in a bidder's slot the rivals that want one of its places.  Several bids of one transaction
 * count as one.
 */
static void
give_rivals(CvgBidderSlot *slot, CvgSlice rivals)
{
	CvgReader	r;

	Assert(LWLockHeldByMeInMode(&cvg_shared->majority.lock, LW_EXCLUSIVE));
	slot->nrivals = 0;
	slot->more = false;
	r = cvg_reader(rivals);
	while (cvg_reader_has_more(&r))
	{
		CvgBid		bid;
		bool		ours = false;

		cvg_get_bid(&r, &bid);
		for (int i = 0; i < slot->bidder.nplaces && !ours; i++)
			ours = slot->bidder.places[i] == bid.place;
		for (int i = 0; i < slot->nrivals && ours; i++)
			ours = slot->rivals[i].stamp != bid.stamp ||
				strcmp(slot->rivals[i].replica_id, bid.replica_id) != 0;
		if (!cvg_reader_ok(&r) || !ours)
			continue;
		if (slot->nrivals < CVG_MAX_RIVALS)
			slot->rivals[slot->nrivals++] = bid;
		else
			slot->more = true;
	}
}

/*
 * Answer all bidders of a job: with their rivals if it is done, or else with the problem.  Voters
 * delete old bids, and name the transactions (ask->forgotten) that a bidder must have applied in
 * their place.  If this node lacks some of those, it is "behind", and the bidders have to wait.
 */
static void
answer_bidders(CvgDb *db, Job *job, const char *problem)
{
	const CvgAsk *ask = job->ask->phase == CVG_ASK_DONE ? job->ask : NULL;
	CvgSlice	rivals = {NULL, 0};
	bool		behind;

	if (job->nbidders == 0)
		return;
	if (ask != NULL)
		rivals = unseen_rivals(db, ask);
	LWLockAcquire(&db->lock, LW_SHARED);
	behind = ask != NULL && !cvg_clock_is_here(db, ask->forgotten);
	LWLockRelease(&db->lock);
	for (int i = 0; i < job->nbidders; i++)
	{
		CvgQuestion *question = job->bidders[i];

		LWLockAcquire(&cvg_shared->majority.lock, LW_EXCLUSIVE);
		question->behind = behind;
		if (ask != NULL && question->state == CVG_QUESTION_TAKEN_UP)
			give_rivals(&cvg_bidders[question->session], rivals);
		LWLockRelease(&cvg_shared->majority.lock);
		answer_question(question, ask, problem);
	}
	job->nbidders = 0;
	SetLatch(MyLatch);			/* others may have come meanwhile */
}

/* End a job that has run out of time, and tell its sessions which voters could not be asked. */
static void
time_out_job(CvgDb *db, Job *job)
{
	char	   *problem = cvg_voter_links_problems(links, &job->ask->targets);

	answer_bidders(db, job, problem);
	if (job->question != NULL)
		answer_question(job->question, NULL, problem);
	end_job(job);
}

/*
 * End a job that is done, record a lease that it has won, and answer its sessions.  If that lease
 * was revoked meanwhile, restart the job instead.
 */
static void
finish_job(CvgDb *db, Job *job)
{
	CvgAsk	   *ask = job->ask;
	const char *name = ask->name + 1;

	Assert(ask->phase == CVG_ASK_DONE);
	voters = ask->electorate;
	answer_bidders(db, job, "");
	if (ask->only_mine)
		cvg_own_lease_doubt(name, false);

	/* a new lease whose session has gone stays in doubt, and is released */
	if (ask->result == CVG_ASK_TAKEN &&
		(job->question->state != CVG_QUESTION_GIVEN_UP ||
		 cvg_tenure_lasts(&ask->mine, cvg_boot_clock())) &&
		!cvg_own_lease_take(name, ask->lease.number, ask->until))
	{
		/* it was revoked while we asked */
		ask->mine = cvg_own_lease(name);
		begin_job(job);
		return;
	}
	if (job->question != NULL)
		answer_question(job->question, ask, "");
	end_job(job);
}

/* ----------------------------------------------------------------
 *		Messages
 * ----------------------------------------------------------------
 */

/* Pass the answer to one of its requests to the job that owns the call, unless that has ended. */
static void
deliver_answer(CvgVoterCall call, CvgSlice answer)
{
	Job		   *job = call.owner;
	MemoryContext old;

	if (job->mcxt == NULL)
		return;
	old = MemoryContextSwitchTo(job->mcxt);
	cvg_ask_answer(job->ask, call.target, call.turn, answer, cvg_boot_clock());
	MemoryContextSwitchTo(old);
}

/*
 * Vote locally, in a transaction of its own, and return the answer.  An error is logged, and gives
 * an empty answer.
 */
static CvgSlice
ask_ourselves(CvgDb *db, CvgSlice request)
{
	MemoryContext mcxt = CurrentMemoryContext;
	CvgSlice	answer;

	Assert(!IsTransactionOrTransactionBlock());
	PG_TRY();
	{
		CvgSlice	bytes;

		cvg_sql_begin();
		(void) cvg_limit_lock_waits();
		bytes = cvg_vote_here(db, request);
		MemoryContextSwitchTo(mcxt);
		answer = cvg_slice_copy(bytes);
		cvg_sql_end();
	}
	PG_CATCH();
	{
		MemoryContextSwitchTo(mcxt);
		EmitErrorReport();
		cvg_worker_recover();
		answer = cvg_slice(NULL, 0);
	}
	PG_END_TRY();
	MemoryContextSwitchTo(mcxt);
	return answer;
}

/*
 * Send a job's request to one target, which may be this node.  Returns false if the link is not
 * free.
 */
static bool
ask_target(CvgDb *db, Job *job, int target, bool ourselves)
{
	CvgVoterCall call = {job, target, job->ask->turn};
	CvgBuf		request;

	if (cvg_ask_requests_lease(job->ask))
		cvg_own_lease_doubt(job->ask->name + 1, true);
	if (!ourselves)
		return cvg_voter_links_ask(links, job->ask, target, job);
	cvg_buf_init(&request);
	cvg_ask_request(job->ask, target, &request);
	deliver_answer(call, ask_ourselves(db, cvg_buf_slice(&request)));
	return true;
}

/*
 * Ask one target that is due and available, and return false if there is none.  Other nodes go
 * first, so that they work while this node votes.
 */
static bool
ask_one(CvgDb *db, Job *job)
{
	CvgAsk	   *ask = job->ask;

	for (int ours = 0; ours < 2; ours++)
	{
		for (int i = 0; i < ask->targets.n; i++)
		{
			if (cvg_ask_wants(ask, i) &&
				(strcmp(ask->targets.electors[i].node_name, ask->me.node_name) == 0) ==
					(ours == 1) &&
				ask_target(db, job, i, ours == 1))
				return true;
		}
	}
	return false;
}

/*
 * Postpone a job's timeout while a connection is being opened.  Questions about bids are repeated
 * in short rounds by their sessions, so each round must be long enough for one answer.
 */
static void
extend_job(Job *job, int64 now)
{
	CvgAsk	   *ask = job->ask;

	if (now - job->started_at < cvg_connect_timeout_s * USECS_PER_SEC &&
		cvg_voter_links_opening(links, &ask->targets, true))
		job->give_up_at = Max(job->give_up_at, now + job->patience);
	if (ask->wish == CVG_ASK_BID || ask->wish == CVG_ASK_RIVAL)
		job->give_up_at = Max(job->give_up_at, job->started_at + 3 * ask->latency);
}

/* Advance a job as far as possible without waiting. */
static void
advance_job(CvgDb *db, Job *job)
{
	MemoryContext old = MemoryContextSwitchTo(job->mcxt);
	int64		now = cvg_boot_clock();

	job->ask->latency = cvg_voter_links_latency(links, &job->ask->targets);
	cvg_ask_tick(job->ask, now);
	while (ask_one(db, job))
		 /* an answer may lead to more requests */ ;
	MemoryContextSwitchTo(old);
	extend_job(job, now);
	if (job->ask->phase == CVG_ASK_DONE)
		finish_job(db, job);
	else if (now >= job->give_up_at)
		time_out_job(db, job);
}

/* ----------------------------------------------------------------
 *		Main loop
 * ----------------------------------------------------------------
 */

/* At exit, fail all open questions so that no session keeps waiting. */
static void
unregister_asker(int code, Datum arg)
{
	CvgAsker   *asker = (CvgAsker *) DatumGetPointer(arg);

	LWLockAcquire(&cvg_shared->majority.lock, LW_EXCLUSIVE);
	asker->pid = 0;
	asker->started_at = 0;
	LWLockRelease(&cvg_shared->majority.lock);
	for (Job *job = jobs; job < jobs + NJOBS; job++)
	{
		if (job->question != NULL)
			answer_question(job->question, NULL,
							"The background worker that contacts the voters was terminated.");
		for (int i = 0; i < job->nbidders; i++)
			answer_question(job->bidders[i], NULL,
							"The background worker that contacts the voters was terminated.");
	}
}

/* Register as the database's asker.  Returns false if it already has one. */
static bool
register_asker(CvgDb *db)
{
	CvgAsker   *asker = cvg_asker(db);
	bool		first;

	LWLockAcquire(&cvg_shared->majority.lock, LW_EXCLUSIVE);
	first = asker->pid == 0;
	if (first)
	{
		asker->pid = MyProcPid;
		asker->latch = MyLatch;
	}
	LWLockRelease(&cvg_shared->majority.lock);
	if (first)
		before_shmem_exit(unregister_asker, PointerGetDatum(asker));
	return first;
}

/* Wait for an answer, for the latch, or until a job needs attention. */
static void
await_work(void)
{
	int64		until = cvg_boot_clock() + LOOK_MS * 1000;

	for (Job *job = jobs; job < jobs + NJOBS; job++)
	{
		if (job->mcxt != NULL)
			until = Min(until, Min(job->give_up_at, job->ask->over_at));
	}
	cvg_voter_links_wait(links, until);
}

/* The entry point of the asker.  The argument is the OID of the database. */
void
cvg_asker_main(Datum arg)
{
	CvgDb	   *db;
	pid_t		manager;
	int64		idle_since = cvg_boot_clock();
	bool		busy = false;
	MemoryContext turn;

	cvg_worker_start(DatumGetObjectId(arg));
	cvg_worker_session(false);
	db = cvg_db_find(MyDatabaseId);
	if (db == NULL || !register_asker(db))
		return;
	manager = cvg_manager_pid(db);
	MemoryContextSwitchTo(TopMemoryContext);
	links = cvg_voter_links_create(db, "pg_converge asker", deliver_answer);
	turn = AllocSetContextCreate(TopMemoryContext, "pg_converge asker", ALLOCSET_DEFAULT_SIZES);
	/* a new manager means that settings changed, or that the database is being dropped */
	while (db->dboid == MyDatabaseId && cvg_manager_wanted(db) &&
		   cvg_boot_clock() - idle_since < IDLE_US && (cvg_manager_pid(db) == manager || busy))
	{
		MemoryContextReset(turn);
		MemoryContextSwitchTo(turn);
		take_up_all(db);
		take_up_releases(db);

		/* the time since the last turn was spent connecting, if that is about to end */
		for (Job *job = jobs; job < jobs + NJOBS; job++)
		{
			if (job->mcxt != NULL)
				extend_job(job, cvg_boot_clock());
		}
		cvg_voter_links_poll(links);
		busy = false;
		for (Job *job = jobs; job < jobs + NJOBS; job++)
		{
			if (job->mcxt != NULL)
				advance_job(db, job);
			busy |= job->mcxt != NULL && !is_release(job);
		}
		if (busy)
			idle_since = cvg_boot_clock();
		else
			cvg_worker_idle();
		await_work();
		(void) cvg_worker_reload();
	}
}
