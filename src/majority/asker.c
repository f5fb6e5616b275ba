/*-------------------------------------------------------------------------
 *
 * asker.c
 *	  The worker that puts sessions' questions to the voters.
 *
 * A job is a question in progress (core/majority/ask.h).  Jobs run concurrently, but only one per lease,
 * so this node's view of a lease changes in one place.  There is also one job for bids: sessions that
 * arrive while it runs are batched into the next.
 *
 * A session that timed out or disconnected may have won a lease without knowing it.  So its job continues
 * briefly and releases whatever the voters agreed to, unless a new question about that lease arrives.
 *
 * A link to a voter carries one call at a time.  It stays open until the process exits, because connecting
 * takes far longer than asking.  We do not try a node that our receiver knows to be unreachable.
 *
 *-------------------------------------------------------------------------
 */
#include "compat.h"

#include "catalog/attempt.h"
#include "catalog/sql.h"
#include "catalog/versions.h"
#include "errors.h"
#include "guc.h"
#include "majority/places.h"
#include "majority/question.h"
#include "majority/vote.h"
#include "peer/conn.h"
#include "peer/worker_main.h"
#include "pgstat.h"
#include "session/wants.h"
#include "storage/ipc.h"
#include "utils/memutils.h"

#define IDLE_US			INT64CONST(600000000)	/* exit after this long without a question */
#define TAKE_BACK_US	INT64CONST(3000000)
#define BID_US			INT64CONST(1000000)	/* after this, bidders get an answer and retry */
#define LOOK_MS			1000
#define OPEN_MS			1000
#define ANSWER_US		INT64CONST(3000000)
#define RETRY_US		INT64CONST(500000)	/* pause after a failed connection */

typedef struct Job
{
	MemoryContext mcxt;			/* NULL: free */
	CvgAsk	   *ask;
	CvgQuestion *question;		/* NULL: nobody waits for it */
	int			nbidders;		/* for bids: the number of bidders' questions */
	CvgQuestion *bidders[CVG_MAX_QUESTIONS];
	int64		give_up_at;
} Job;

/* A request of a job to one of its targets. */
typedef struct Call
{
	Job		   *job;
	int			target;
	int			turn;
} Call;

typedef struct Link
{
	char		node_name[CVG_NAME_LEN];
	CvgConn    *conn;
	bool		calling;
	Call		call;
	CvgSlice	request;		/* valid while it is being sent */
	int64		sent_at;
	int64		answered_at;	/* 0: no answer on this connection yet */
	CvgSlice	answer;			/* as far as it has arrived */
	int64		failed_at;		/* 0: no recent failure */
	char		problem[CVG_ERROR_LEN];
} Link;

#define NJOBS	(CVG_MAX_QUESTIONS + 1)

static Job	jobs[NJOBS];
static CvgElectorate voters;	/* the latest that this process has heard of */
static Link links[CVG_MAX_ELECTORS];
static int	nlinks = 0;

/* ----------------------------------------------------------------
 *		Links
 * ----------------------------------------------------------------
 */

/* Find or create a node's link; NULL if we have seen more nodes than there can be members. */
static Link *
find_link(const char *node_name)
{
	int			i = 0;

	while (i < nlinks && strcmp(links[i].node_name, node_name) != 0)
		i++;
	if (i == CVG_MAX_ELECTORS)
		return NULL;
	if (i == nlinks)
		strlcpy(links[nlinks++].node_name, node_name, CVG_NAME_LEN);
	return &links[i];
}

/* Call work(link); if it fails, close the connection. */
static bool
try_link(Link *link, CvgAttemptFn work)
{
	ErrorData  *error = cvg_worker_attempt(work, link);
	int64		now = cvg_boot_clock();
	bool		stale;

	if (error == NULL)
		return true;

	/* if an idle connection fails at once, the node may merely have restarted, and we can retry */
	stale = link->conn != NULL && link->answered_at != 0 && now - link->answered_at > RETRY_US &&
		(!link->calling || now - link->sent_at < RETRY_US);
	link->failed_at = stale ? 0 : now;
	link->answered_at = 0;
	cvg_conn_close(link->conn);
	link->conn = NULL;
	strlcpy(link->problem, error->message, CVG_ERROR_LEN);
	return false;
}

static void
open_link(void *arg)
{
	Link	   *link = arg;
	char	   *conninfo = cvg_exchange ? cvg_peer_conninfo(link->node_name, true) : NULL;

	if (conninfo == NULL)
		ereport(ERROR,
				(errcode(ERRCODE_UNDEFINED_OBJECT),
				 errmsg("node \"%s\" is not in converge.peers", link->node_name)));
	link->conn = cvg_conn_open(link->node_name, conninfo, "pg_converge asker", OPEN_MS);
	pfree(conninfo);
	if (!cvg_conn_try_prepare(link->conn, "converge.vote", OPEN_MS))
		ereport(ERROR,
				(errcode(ERRCODE_FEATURE_NOT_SUPPORTED),
				 errmsg("peer \"%s\" runs an older version of pg_converge", link->node_name)));
}

static bool
is_open(CvgDb *db, Link *link)
{
	const CvgPeerSlot *peer;
	bool		up;

	if (link->conn != NULL)
		return true;
	if (link->failed_at != 0 && cvg_boot_clock() - link->failed_at < RETRY_US)
		return false;

	/* judge by our receiver's connection to the peer, unless that is paused */
	LWLockAcquire(&db->lock, LW_SHARED);
	peer = cvg_peer_slot(db, link->node_name);
	up = peer == NULL || peer->paused || peer->failures == 0 || peer->state == CVG_PEER_STREAMING;
	LWLockRelease(&db->lock);
	if (!up)
		strlcpy(link->problem, "it is not connected", CVG_ERROR_LEN);
	return up && try_link(link, open_link);
}

static void
send_request(void *arg)
{
	Link	   *link = arg;

	cvg_conn_send(link->conn, "converge.vote", link->request, OPEN_MS);
	link->calling = true;
	link->sent_at = cvg_boot_clock();
	link->answer = cvg_slice(NULL, 0);
	link->problem[0] = '\0';
	link->failed_at = 0;
}

static void
poll_link(void *arg)
{
	Link	   *link = arg;
	MemoryContext old = MemoryContextSwitchTo(TopMemoryContext);	/* the answer may span several polls */
	bool		complete = cvg_conn_poll(link->conn, &link->answer);

	MemoryContextSwitchTo(old);
	if (complete)
	{
		link->calling = false;
		link->answered_at = cvg_boot_clock();
	}
	else if (cvg_boot_clock() - link->sent_at > ANSWER_US)
		ereport(ERROR,
				(errcode(ERRCODE_CONNECTION_FAILURE),
				 errmsg("peer \"%s\" does not answer", link->node_name)));
}

/* ----------------------------------------------------------------
 *		Questions
 * ----------------------------------------------------------------
 */

/* Hand the answer to the waiting session, or free the slot if nobody waits. */
static void
answer_question(CvgQuestion *question, const CvgAsk *ask, const char *problem)
{
	CvgMajority *m = &cvg_shared->majority;

	LWLockAcquire(&m->lock, LW_EXCLUSIVE);
	question->result = ask != NULL ? ask->result : CVG_ASK_OPEN_END;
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

/* Describe which nodes could not be asked, and why. */
static char *
describe_problem(const CvgAsk *ask)
{
	StringInfoData text;

	initStringInfo(&text);
	for (int i = 0; i < ask->targets.n; i++)
	{
		const Link *link = find_link(ask->targets.electors[i].node_name);

		if (link != NULL && link->problem[0] != '\0')
			appendStringInfo(&text, "%sNode \"%s\": %s.", text.len > 0 ? " " : "", link->node_name, link->problem);
	}
	return text.data;
}

static void
end_job(Job *job)
{
	MemoryContextDelete(job->mcxt);
	memset(job, 0, sizeof(*job));
}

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

/* Create a job without starting it; NULL if all slots are taken. */
static Job *
make_job(CvgDb *db, CvgAskWish wish, const char *name, int64 patience)
{
	Job		   *job = jobs;

	while (job < jobs + NJOBS && job->mcxt != NULL)
		job++;
	if (job == jobs + NJOBS)
		return NULL;
	job->mcxt = AllocSetContextCreate(TopMemoryContext, "pg_converge question", ALLOCSET_DEFAULT_SIZES);
	job->ask = MemoryContextAllocZero(job->mcxt, sizeof(CvgAsk));
	job->give_up_at = cvg_boot_clock() + patience;
	job->ask->wish = wish;
	strlcpy(job->ask->name, name, sizeof(job->ask->name));
	job->ask->stamp = cvg_stamp_draw(db);
	cvg_all_members(db, &job->ask->members);
	job->ask->me = job->ask->members.electors[0];
	job->ask->electorate = voters.number > 0 ? voters : job->ask->members;
	cvg_strong_random(&job->ask->ballot.nonce, sizeof(job->ask->ballot.nonce));
	return job;
}

static void
begin_job(Job *job)
{
	MemoryContext old = MemoryContextSwitchTo(job->mcxt);

	cvg_ask_begin(job->ask, cvg_boot_clock());
	MemoryContextSwitchTo(old);
}

/* Look up the current replica ids of the named nodes; false if one is unknown. */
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

static void
take_up(CvgDb *db, CvgQuestion *question)
{
	char		name[CVG_MAX_VOTE_NAME + 1];
	Job		   *job;

	/* jobs with the same name run one at a time */
	if (question->name[0] != '\0')
		snprintf(name, sizeof(name), "%c%s", CVG_VOTE_LEASE, question->name);
	else if (question->wish == CVG_ASK_RIVAL)
		snprintf(name, sizeof(name), "rival of %d", question->session);
	else
		strlcpy(name, question->wish == CVG_ASK_GUARD ? "guard" : CVG_VOTE_SUCCESSOR, sizeof(name));
	job = find_job(name);
	if (job != NULL && job->question != NULL)
		return;
	if (job != NULL)
		end_job(job);
	job = make_job(db, (CvgAskWish) question->wish, name, question->patience);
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
		/* a later incarnation of that node would not know the bid */
		if (question->wish == CVG_ASK_RIVAL)
			strlcpy(job->ask->wanted.electors[0].replica_id, question->rival.replica_id, CVG_NAME_LEN);
		begin_job(job);
	}
	else
	{
		answer_question(question, NULL, "One of the nodes is not known here yet.");
		end_job(job);
	}
}

static bool
is_asked(const CvgQuestion *question)
{
	return question->state == CVG_QUESTION_ASKED && question->dboid == MyDatabaseId;
}

#define BID_BYTES		20		/* in a request */

/* Collect the places of all waiting bidders that fit in the list; false if there are none. */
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

static void
take_up_bidders(CvgDb *db, int nplaces)
{
	Job		   *job = find_job(CVG_VOTE_BIDS) == NULL ? make_job(db, CVG_ASK_BID, CVG_VOTE_BIDS, BID_US) : NULL;
	MemoryContext old;
	CvgBuf		list;

	if (job == NULL)
		return;
	old = MemoryContextSwitchTo(job->mcxt);
	cvg_buf_init(&list);
	cvg_buf_reserve(&list, nplaces * BID_BYTES);	/* now, so that nothing is allocated under the lock */
	if (gather_bidders(job, &list))
	{
		job->ask->bids = cvg_buf_slice(&list);
		begin_job(job);
	}
	else
		end_job(job);
	MemoryContextSwitchTo(old);
}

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
			take_up(db, &m->questions[i]);
	}
	if (nplaces > 0)
		take_up_bidders(db, nplaces);
}

/* ----------------------------------------------------------------
 *		Results
 * ----------------------------------------------------------------
 */

/* Release a lease that the voters may have granted. */
static void
take_back(Job *job)
{
	MemoryContext old = MemoryContextSwitchTo(job->mcxt);

	job->question = NULL;
	job->give_up_at = cvg_boot_clock() + TAKE_BACK_US;
	cvg_ask_take_back(job->ask, cvg_boot_clock());
	MemoryContextSwitchTo(old);
}

/* Drop the rivals whose rows are already here; a recently reused value can have many. */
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

/* Give a bidder its rivals.  Several bids of one transaction count as one. */
static void
give_rivals(CvgBidderSlot *slot, CvgSlice rivals)
{
	CvgReader	r;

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
			ours = slot->rivals[i].stamp != bid.stamp || strcmp(slot->rivals[i].replica_id, bid.replica_id) != 0;
		if (!cvg_reader_ok(&r) || !ours)
			continue;
		if (slot->nrivals < CVG_MAX_RIVALS)
			slot->rivals[slot->nrivals++] = bid;
		else
			slot->more = true;
	}
}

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

static void
give_up(CvgDb *db, Job *job)
{
	CvgQuestion *question = job->question;

	answer_bidders(db, job, describe_problem(job->ask));
	if (question != NULL)
		answer_question(question, NULL, describe_problem(job->ask));
	/* a node that already holds the lease keeps it until it expires */
	if (question != NULL && job->ask->wish == CVG_ASK_LEASE && !cvg_tenure_lasts(&job->ask->mine, cvg_boot_clock()))
		take_back(job);
	else
		end_job(job);
}

static void
finish_job(CvgDb *db, Job *job)
{
	CvgAsk	   *ask = job->ask;
	const char *name = ask->name + 1;

	voters = ask->electorate;
	answer_bidders(db, job, "");
	if (ask->result == CVG_ASK_TAKEN && !cvg_own_lease_take(name, ask->lease.number, ask->until))
	{
		/* it was revoked while we asked */
		ask->mine = cvg_own_lease(name);
		begin_job(job);
	}
	else if (ask->result == CVG_ASK_TAKEN && job->question->state == CVG_QUESTION_GIVEN_UP &&
			 !cvg_tenure_lasts(&ask->mine, cvg_boot_clock()))
	{
		answer_question(job->question, ask, "");
		take_back(job);
	}
	else
	{
		if (job->question != NULL)
			answer_question(job->question, ask, "");
		end_job(job);
	}
}

/* ----------------------------------------------------------------
 *		Messages
 * ----------------------------------------------------------------
 */

/* The answer is empty if the call has failed. */
static void
hear(Call call, CvgSlice answer)
{
	MemoryContext old;

	if (call.job->mcxt == NULL)
		return;
	old = MemoryContextSwitchTo(call.job->mcxt);
	cvg_ask_answer(call.job->ask, call.target, call.turn, answer, cvg_boot_clock());
	MemoryContextSwitchTo(old);
}

static void
hear_links(void)
{
	for (Link *link = links; link < links + nlinks; link++)
	{
		if (!link->calling)
			continue;
		if (!try_link(link, poll_link))
		{
			link->calling = false;
			link->answer = cvg_slice(NULL, 0);
		}
		if (link->calling)
			continue;
		hear(link->call, link->answer);
		if (link->answer.len > 0)
			pfree(unconstify(uint8 *, link->answer.data));
	}
}

/* Vote locally, as durably as any other voter. */
static CvgSlice
ask_ourselves(CvgDb *db, CvgSlice request)
{
	MemoryContext mcxt = CurrentMemoryContext;
	CvgSlice	answer;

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

/* Send the request to one target; false if another call to it is in progress. */
static bool
ask_target(CvgDb *db, Job *job, int target, bool ourselves)
{
	Call		call = {job, target, job->ask->turn};
	Link	   *link = find_link(job->ask->targets.electors[target].node_name);
	CvgBuf		request;

	if (link != NULL && link->calling)
		return false;
	cvg_buf_init(&request);
	cvg_ask_request(job->ask, target, &request);
	if (link != NULL)
	{
		link->call = call;
		link->request = cvg_buf_slice(&request);
	}
	if (ourselves)
		hear(call, ask_ourselves(db, cvg_buf_slice(&request)));
	else if (link == NULL || !is_open(db, link) || !try_link(link, send_request))
		hear(call, cvg_slice(NULL, 0));
	return true;
}

/* Ask one available target.  Other nodes go first, so that they work while this one votes. */
static bool
ask_one(CvgDb *db, Job *job)
{
	CvgAsk	   *ask = job->ask;

	for (int ours = 0; ours < 2; ours++)
	{
		for (int i = 0; i < ask->targets.n; i++)
		{
			if (cvg_ask_wants(ask, i) &&
				(strcmp(ask->targets.electors[i].node_name, ask->me.node_name) == 0) == (ours == 1) &&
				ask_target(db, job, i, ours == 1))
				return true;
		}
	}
	return false;
}

/* Advance a job as far as possible without waiting. */
static void
go_on(CvgDb *db, Job *job)
{
	MemoryContext old = MemoryContextSwitchTo(job->mcxt);
	int64		now = cvg_boot_clock();

	cvg_ask_tick(job->ask, now);
	while (ask_one(db, job))
		 /* an answer may lead to more requests */ ;
	MemoryContextSwitchTo(old);
	if (job->ask->phase == CVG_ASK_DONE)
		finish_job(db, job);
	else if (now >= job->give_up_at)
		give_up(db, job);
}

/* ----------------------------------------------------------------
 *		Main loop
 * ----------------------------------------------------------------
 */

/* At exit, fail all open questions so that no session keeps waiting. */
static void
leave(int code, Datum arg)
{
	CvgAsker   *asker = (CvgAsker *) DatumGetPointer(arg);

	LWLockAcquire(&cvg_shared->majority.lock, LW_EXCLUSIVE);
	asker->pid = 0;
	asker->started_at = 0;
	LWLockRelease(&cvg_shared->majority.lock);
	for (Job *job = jobs; job < jobs + NJOBS; job++)
	{
		if (job->question != NULL)
			answer_question(job->question, NULL, "The process that asks was ended.");
		for (int i = 0; i < job->nbidders; i++)
			answer_question(job->bidders[i], NULL, "The process that asks was ended.");
	}
}

/* Register as the database's asker; false if there already is one. */
static bool
enter(CvgDb *db)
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
		before_shmem_exit(leave, PointerGetDatum(asker));
	return first;
}

/* Wait for an answer, for the latch, or until a job needs attention. */
static void
await_work(void)
{
	int64		now = cvg_boot_clock();
	int64		until = now + LOOK_MS * 1000;
	CvgConn    *conns[CVG_MAX_ELECTORS];
	int			n = 0;

	for (Job *job = jobs; job < jobs + NJOBS; job++)
	{
		if (job->mcxt != NULL)
			until = Min(until, Min(job->give_up_at, job->ask->over_at));
	}
	for (Link *link = links; link < links + nlinks; link++)
	{
		if (link->calling)
			conns[n++] = link->conn;
	}
	cvg_conns_wait(conns, n, until <= now ? 0 : (until - now + 999) / 1000, CVG_WAIT_MAJORITY);
}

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
	if (db == NULL || !enter(db))
		return;
	manager = db->manager_pid;
	turn = AllocSetContextCreate(TopMemoryContext, "pg_converge asker", ALLOCSET_DEFAULT_SIZES);
	/* a new manager means that settings changed, or that the database is being dropped */
	while (db->dboid == MyDatabaseId && db->manager_wanted && cvg_boot_clock() - idle_since < IDLE_US &&
		   (db->manager_pid == manager || busy))
	{
		MemoryContextReset(turn);
		MemoryContextSwitchTo(turn);
		take_up_all(db);
		hear_links();
		busy = false;
		for (Job *job = jobs; job < jobs + NJOBS; job++)
		{
			if (job->mcxt != NULL)
				go_on(db, job);
			busy |= job->mcxt != NULL;
		}
		if (busy)
			idle_since = cvg_boot_clock();
		else
			pgstat_report_stat(false);
		await_work();
		(void) cvg_worker_reload();
	}
}
