/*-------------------------------------------------------------------------
 *
 * ask.c
 *	  The state machine that puts one question to a majority of the voters.
 *
 * ask.h lists the phases and describes the exported functions; vote.h explains the protocol.
 *
 * start_attempt() chooses the first phase of each attempt.  After every answer, check_answers()
 * decides whether the phase has succeeded, in which case next_phase() goes on, or has failed.
 *
 *-------------------------------------------------------------------------
 */
#include "core/majority/ask.h"

#include "core/base/vclock.h"

#define PHASE_US	INT64CONST(2000000)	/* for answers, plus twice the latency */
#define PAUSE_US	INT64CONST(5000)	/* initial backoff between competing askers */
#define MAX_DOUBLED	7			/* how often that backoff doubles */
#define LOOK_EVERY	4			/* failures between checks for newer voters */

static void start_attempt(CvgAsk *ask, int64 now);

void
cvg_ask_prolong(CvgAsk *ask, int64 now)
{
	if (ask->phase < CVG_ASK_PAUSE)
		ask->over_at = now + PHASE_US + 2 * ask->latency;
}

/*
 * Enter a phase that sends requests to these targets.  Answers to earlier phases no longer count.
 */
static void
begin_phase(CvgAsk *ask, CvgAskPhase phase, const CvgElectorate *targets, int64 now)
{
	Assert(phase < CVG_ASK_PAUSE);
	ask->phase = phase;
	ask->turn++;
	ask->targets = *targets;
	memset(ask->asked, 0, sizeof(ask->asked));
	memset(ask->answered, 0, sizeof(ask->answered));
	ask->nanswered = ask->nyes = ask->nbehind = 0;
	cvg_ask_prolong(ask, now);
}

/* End the question with this result. */
static void
finish(CvgAsk *ask, CvgAskResult result)
{
	Assert(result != CVG_ASK_UNDECIDED);
	ask->phase = CVG_ASK_DONE;
	ask->turn++;
	ask->result = result;
}

/*
 * Give up this attempt, and start another after a pause.  The pause is random and grows, so that
 * competing askers stop interrupting each other.
 */
static void
retry_later(CvgAsk *ask, int64 now)
{
	/* xorshift */
	ask->random ^= ask->random << 13;
	ask->random ^= ask->random >> 7;
	ask->random ^= ask->random << 17;
	ask->phase = CVG_ASK_PAUSE;
	ask->turn++;
	ask->over_at = now +
		(int64) (ask->random % (uint64) (PAUSE_US << Min(ask->failures, MAX_DOUBLED)));
	ask->failures++;
}

/* ----------------------------------------------------------------
 *		Merging the voters' answers
 * ----------------------------------------------------------------
 */

/* Return the register with this name in ask->listed, adding an empty one if it is missing. */
static CvgListed *
find_or_add_listed(CvgAsk *ask, const char *name)
{
	CvgListed  *item;

	for (int i = 0; i < ask->nlisted; i++)
	{
		if (strcmp(ask->listed[i].name, name) == 0)
			return &ask->listed[i];
	}
	ask->listed = cvg_grow(ask->listed, ask->nlisted, sizeof(CvgListed));
	item = &ask->listed[ask->nlisted++];
	memset(item, 0, sizeof(*item));
	strlcpy(item->name, name, sizeof(item->name));
	return item;
}

/*
 * Return the union of two vector clocks, palloc'ed; or the first, if the union would be too large.
 */
static CvgSlice
join_clocks(CvgSlice a, CvgSlice b)
{
	CvgBuf		both = cvg_new_buf();

	return cvg_vclock_join(a, b, &both) == CVG_OK ? cvg_buf_slice(&both) : a;
}

/*
 * Replace *to with a copy of *from if that has the later ballot.  For the same ballot, keep the
 * greater age.  Returns how the ballot of "from" compares with the one that "to" had.
 */
static int
merge_agreed(CvgAcceptedValue *to, const CvgAcceptedValue *from)
{
	int			cmp = cvg_ballot_cmp(from->ballot, to->ballot);

	if (cmp > 0)
		*to = (CvgAcceptedValue) {from->ballot, from->age, cvg_slice_copy(from->value)};
	else if (cmp == 0)
		to->age = Max(to->age, from->age);
	return cmp;
}

/*
 * Merge one voter's list of registers into ask->listed.  We keep the bids of all voters, and count
 * as forgotten what any voter has forgotten.  For other registers, the latest ballots win.
 */
static void
merge_list(CvgAsk *ask, CvgSlice list)
{
	CvgReader	r = cvg_reader(list);

	while (!cvg_reader_at_end(&r))
	{
		CvgListed	from;
		CvgListed  *item;

		cvg_get_listed(&r, &from);
		if (!cvg_reader_ok(&r))
			return;
		item = find_or_add_listed(ask, from.name);
		if (strcmp(item->name, CVG_VOTE_FORGOTTEN) == 0)
			item->agreed.value = join_clocks(item->agreed.value, from.agreed.value);
		else if (strcmp(item->name, CVG_VOTE_BIDS) == 0)
		{
			CvgBuf		both = cvg_new_buf();

			cvg_put_bytes(&both, item->agreed.value.data, item->agreed.value.len);
			cvg_put_bytes(&both, from.agreed.value.data, from.agreed.value.len);
			item->agreed.value = cvg_buf_slice(&both);
		}
		else
		{
			if (cvg_ballot_cmp(from.promised, item->promised) > 0)
				item->promised = from.promised;
			(void) merge_agreed(&item->agreed, &from.agreed);
		}
	}
}

/* Merge a voter's answer to our bids into ask->forgotten and ask->rivals. */
static void
merge_rivals(CvgAsk *ask, CvgSlice list)
{
	CvgReader	r = cvg_reader(list);
	CvgSlice	forgotten;

	forgotten = cvg_get_slice(&r, list.len);
	if (!cvg_reader_ok(&r))
		return;
	ask->forgotten = join_clocks(ask->forgotten, forgotten);
	cvg_put_bytes(&ask->rivals, list.data + r.pos, list.len - r.pos);
}

/* Count one voter's accepted value in *latest, which it replaces if its ballot is later. */
static void
merge_latest(CvgLatestValue *latest, const CvgAcceptedValue *agreed)
{
	int			cmp = merge_agreed(&latest->agreed, agreed);

	latest->n = cmp > 0 ? 1 : latest->n + (cmp == 0);
}

/* ----------------------------------------------------------------
 *		From phase to phase
 * ----------------------------------------------------------------
 */

/*
 * Begin CVG_ASK_AGREE: ask the voters to accept a value under our ballot.  "age" is how long ago
 * the value was first accepted, or 0 for a new one.  "then" becomes the result if a majority
 * accepts.
 */
static void
propose(CvgAsk *ask, CvgSlice value, int64 age, CvgAskResult then, int64 now)
{
	Assert(ask->phase == CVG_ASK_PREPARE || ask->phase == CVG_ASK_DROP);
	ask->proposal = (CvgAcceptedValue) {ask->ballot, age, value};
	ask->then = then;
	ask->sent_at = now;
	begin_phase(ask, CVG_ASK_AGREE, &ask->electorate, now);
}

/* Propose a new state of the lease.  "then" becomes the result if a majority accepts it. */
static void
propose_lease(CvgAsk *ask, const CvgLease *lease, CvgAskResult then, int64 now)
{
	CvgBuf		value = cvg_new_buf();

	cvg_lease_encode(lease, &value);
	propose(ask, cvg_buf_slice(&value), 0, then, now);
}

/*
 * After the promises for a change of voters, propose the next set: the one that some voter has
 * accepted already, or else the one that we want.  If there is neither, finish or retry.
 */
static void
propose_voters(CvgAsk *ask, int64 now)
{
	Assert(ask->about_set);
	ask->unfinished = false;
	ask->nlisted = 0;
	if (ask->promised.agreed.ballot.round > 0)
		propose(ask, ask->promised.agreed.value, 0, CVG_ASK_CHANGED, now);
	else if (ask->wish == CVG_ASK_VOTERS || ask->wish == CVG_ASK_REFRESH_VOTERS)
	{
		CvgBuf		value = cvg_new_buf();

		ask->wanted.number = ask->electorate.number + 1;
		cvg_electorate_encode(&ask->wanted, &value);
		propose(ask, cvg_buf_slice(&value), 0, CVG_ASK_CHANGED, now);
	}
	else if (ask->electorate.number == 0)
		finish(ask, CVG_ASK_NO_VOTERS);
	else
		retry_later(ask, now);
}

/*
 * After the promises, propose this node as the holder of the lease if it is free or ours.
 * Otherwise work toward the result CVG_ASK_HELD.
 */
static void
take_lease(CvgAsk *ask, int64 now)
{
	const CvgAcceptedValue *agreed = &ask->promised.agreed;
	CvgLease	next = {0, ask->length, ask->me};
	bool		renews = cvg_tenure_lasts(&ask->mine, now) && ask->mine.number == ask->lease.number;

	Assert(ask->wish == CVG_ASK_LEASE);
	if (!cvg_lease_is_free(&ask->lease, agreed->age, ask->me.replica_id))
	{
		/* a failed attempt may have left the holder on a minority: complete that, with its age */
		if (ask->promised.n >= cvg_electorate_quorum(&ask->electorate))
			finish(ask, CVG_ASK_HELD);
		else
			propose(ask, agreed->value, agreed->age, CVG_ASK_HELD, now);
		return;
	}

	/* a renewal keeps the number of the lease; a new holder gets a higher one */
	next.number = renews ? ask->mine.number :
		Max(Max(ask->lease.number, ask->mine.number) + 1, ask->stamp);
	propose_lease(ask, &next, CVG_ASK_TAKEN, now);
}

/* Propose that nobody holds the lease.  It keeps its number. */
static void
free_lease(CvgAsk *ask, int64 now)
{
	CvgLease	nobody = {ask->lease.number};

	propose_lease(ask, &nobody, CVG_ASK_ENDED, now);
}

/*
 * After the promises, begin to end the lease.  A holder whose lease has not expired must be told
 * first, before anyone else can get it.
 */
static void
end_lease(CvgAsk *ask, int64 now)
{
	const char *holder = ask->lease.holder.replica_id;
	CvgElectorate target = {0, 1};

	target.electors[0] = ask->lease.holder;
	if (holder[0] == '\0' || (ask->only_mine && strcmp(holder, ask->me.replica_id) != 0))
	{
		/*
		 * A voter outside this majority may have accepted our request, and the next asker would
		 * complete it.  So have the present value accepted again, under our later ballot.
		 */
		if (ask->only_mine)
			propose(ask, ask->promised.agreed.value, ask->promised.agreed.age, CVG_ASK_ENDED, now);
		else
			finish(ask, CVG_ASK_ENDED);
	}
	else if (cvg_lease_is_free(&ask->lease, ask->promised.agreed.age, ""))
		free_lease(ask, now);
	else
		begin_phase(ask, CVG_ASK_DROP, &target, now);
}

/* Go on after a majority has accepted our proposal: open the new set of voters, or finish. */
static void
after_accepted(CvgAsk *ask, int64 now)
{
	CvgElectorate next;

	Assert(ask->phase == CVG_ASK_AGREE);
	if (ask->about_set)
	{
		if (cvg_electorate_decode(ask->proposal.value, &next) == CVG_OK)
			begin_phase(ask, CVG_ASK_OPEN, &next, now);
		else
			retry_later(ask, now);
		return;
	}

	/* count the lease from before any voter accepted it; it may have expired already */
	ask->until = ask->sent_at + ask->length;
	if (ask->then == CVG_ASK_TAKEN)
		(void) cvg_lease_decode(ask->proposal.value, &ask->lease);
	if (ask->then == CVG_ASK_TAKEN && now >= ask->until)
		retry_later(ask, now);
	else
		finish(ask, ask->then);
}

/* Go on to the next phase, or finish, after enough targets have said yes in this one. */
static void
next_phase(CvgAsk *ask, int64 now)
{
	switch (ask->phase)
	{
		case CVG_ASK_PREPARE:
			if (ask->about_set)
				propose_voters(ask, now);
			else if (cvg_lease_decode(ask->promised.agreed.value, &ask->lease) != CVG_OK)
				retry_later(ask, now);
			else if (ask->wish == CVG_ASK_LEASE)
				take_lease(ask, now);
			else
				end_lease(ask, now);
			break;
		case CVG_ASK_AGREE:
			after_accepted(ask, now);
			break;
		case CVG_ASK_DROP:
			free_lease(ask, now);
			break;
		case CVG_ASK_COLLECT:
			if (ask->wish == CVG_ASK_LIST || ask->opened)
				finish(ask, ask->wish == CVG_ASK_LIST ? CVG_ASK_LISTED : CVG_ASK_CHANGED);
			else
				begin_phase(ask, CVG_ASK_OPEN, &ask->electorate, now);
			break;
		case CVG_ASK_NOTE:
			finish(ask, CVG_ASK_NOTED);
			break;
		case CVG_ASK_TELL:
			/*
			 * Ask the members a second time.  They say yes once they have applied everything that
			 * was written before the guard.
			 */
			if (ask->told)
				finish(ask, CVG_ASK_GUARDED);
			else
				begin_phase(ask, CVG_ASK_TELL, &ask->members, now);
			ask->told = true;
			break;
		case CVG_ASK_OPEN:
			ask->electorate = ask->targets;
			ask->opened = true;
			start_attempt(ask, now);
			break;
		default:
			break;
	}
}

/* Begin to collect the voters' registers or, if we know no voters, to ask the members for some. */
static void
start_listing(CvgAsk *ask, int64 now)
{
	ask->nlisted = 0;
	if (ask->electorate.number == 0)
		begin_phase(ask, CVG_ASK_LOOK, &ask->members, now);
	else
		begin_phase(ask, CVG_ASK_COLLECT, &ask->electorate, now);
}

/* Set ask->wanted to the current voters, each with the replica id that its node has now. */
static void
want_same_nodes(CvgAsk *ask)
{
	ask->wanted = ask->electorate;
	for (int i = 0; i < ask->wanted.n; i++)
	{
		const CvgElector *member = cvg_electorate_find(&ask->members,
													   ask->wanted.electors[i].node_name);

		if (member != NULL && member->replica_id[0] != '\0')
			ask->wanted.electors[i] = *member;
	}
}

/* Start an attempt with a new ballot, and choose its first phase. */
static void
start_attempt(CvgAsk *ask, int64 now)
{
	bool		changes = ask->wish == CVG_ASK_VOTERS || ask->wish == CVG_ASK_REFRESH_VOTERS;

	if (ask->wish == CVG_ASK_RIVAL)
	{
		begin_phase(ask, CVG_ASK_HEAR, &ask->wanted, now);
		return;
	}
	if (ask->wish == CVG_ASK_REFRESH_VOTERS)
		want_same_nodes(ask);
	memset(&ask->promised, 0, sizeof(ask->promised));
	memset(&ask->held, 0, sizeof(ask->held));
	ask->ballot.round = Max(ask->ballot.round, ask->seen_round) + 1;

	/* if the voters have to be chosen or changed, that comes before any other question */
	ask->about_set = ask->electorate.number == 0 || ask->unfinished ||
		(changes && !cvg_electorate_same(&ask->electorate, &ask->wanted));

	/* repeated failures may mean that our voters were replaced, and are gone */
	if (ask->failures % LOOK_EVERY == LOOK_EVERY - 1 && ask->phase == CVG_ASK_PAUSE)
		begin_phase(ask, CVG_ASK_LOOK, &ask->members, now);
	else if (ask->wish == CVG_ASK_LIST || (ask->wish == CVG_ASK_REFRESH_VOTERS && !ask->opened))
		start_listing(ask, now);
	else if (changes && !ask->about_set && ask->opened)
		start_listing(ask, now);	/* being asked tells them that they are voters now */
	else if (changes && !ask->about_set)
		finish(ask, CVG_ASK_CHANGED);
	else if (ask->wish == CVG_ASK_BID && !ask->about_set)
	{
		/* voters that answered an earlier attempt have recorded the bids, so keep their rivals */
		if (ask->rivals.data == NULL)
			cvg_buf_init(&ask->rivals);
		begin_phase(ask, CVG_ASK_NOTE, &ask->electorate, now);
	}
	else if (ask->wish == CVG_ASK_GUARD && !ask->about_set)
		begin_phase(ask, CVG_ASK_TELL, &ask->members, now);
	else
		begin_phase(ask, CVG_ASK_PREPARE, &ask->electorate, now);
}

/* ----------------------------------------------------------------
 *		Messages
 * ----------------------------------------------------------------
 */

/*
 * Should voters refuse their promise while another node holds the lease?  That keeps a hopeless
 * attempt from disturbing the holder's renewals.
 */
static bool
is_polite(const CvgAsk *ask)
{
	return ask->phase == CVG_ASK_PREPARE && ask->wish == CVG_ASK_LEASE && !ask->about_set &&
		!ask->rude;
}

/*
 * Return how many targets must say yes in this phase.  For CVG_ASK_LOOK that is more than there
 * are, so that it waits for all answers.
 */
static int
quorum(const CvgAsk *ask)
{
	return ask->phase == CVG_ASK_LOOK ? ask->targets.n + 1 : cvg_electorate_quorum(&ask->targets);
}

/* Advance, finish or retry, if the answers so far decide the current phase. */
static void
check_answers(CvgAsk *ask, int64 now)
{
	if (ask->phase == CVG_ASK_HEAR)
	{
		if (ask->nanswered > 0)
			finish(ask, CVG_ASK_HEARD);
	}
	else if (ask->nyes >= quorum(ask))
		next_phase(ask, now);
	else if (ask->held.n >= quorum(ask))
	{
		(void) cvg_lease_decode(ask->held.agreed.value, &ask->lease);
		finish(ask, CVG_ASK_HELD);
	}
	else if (ask->nanswered < ask->targets.n)
		return;
	else if (ask->phase != CVG_ASK_LOOK)
	{
		/* only some voters say that the lease is held: get real promises next time */
		ask->rude = is_polite(ask) && ask->held.n > 0;
		retry_later(ask, now);
	}
	else if ((ask->wish == CVG_ASK_LIST || ask->wish == CVG_ASK_REFRESH_VOTERS) &&
			 ask->electorate.number == 0)
		finish(ask, CVG_ASK_NO_VOTERS);
	else
	{
		/* an administrator has reset the votes on all members: start over */
		if (ask->nbehind == ask->members.n)
			ask->electorate = ask->members;
		start_attempt(ask, now);
	}
}

/*
 * Switch to the set of voters encoded in "value", which an answer has named, and start a new
 * attempt.  Does nothing unless that set is later than ours.
 */
static void
switch_voters(CvgAsk *ask, CvgSlice value, int64 now)
{
	CvgElectorate later;

	if (cvg_electorate_decode(value, &later) != CVG_OK || later.number <= ask->electorate.number)
		return;
	ask->electorate = later;
	/* a former voter may not know the latest set, so a listing waits for the other answers */
	if (ask->wish == CVG_ASK_LIST && ask->phase == CVG_ASK_LOOK)
		return;
	ask->unfinished = ask->opened = false;
	start_attempt(ask, now);
}

/* Record a target's decoded answer in the state of the current phase. */
static void
record_answer(CvgAsk *ask, const CvgVoteAnswer *a)
{
	ask->seen_round = Max(ask->seen_round, a->promised.round);
	ask->word = a->word;

	/* a rival's node uses this field for the transaction number by which its bid had ended */
	ask->last_seq = a->agreed.age;

	/*
	 * Besides yes, a voter may say that another node holds the lease (HELD), that its set has
	 * chosen a successor (CLOSED), or that it does not vote in our set yet (BEHIND).
	 */
	switch (a->word)
	{
		case CVG_VOTE_YES:
			ask->nyes++;
			if (ask->phase == CVG_ASK_PREPARE)
				merge_latest(&ask->promised, &a->agreed);
			if (ask->phase == CVG_ASK_NOTE)
				merge_rivals(ask, a->list);
			else if (ask->phase == CVG_ASK_TELL)
				ask->forgotten = join_clocks(ask->forgotten, a->list);
			else
				merge_list(ask, a->list);
			break;
		case CVG_VOTE_HELD:
			merge_latest(&ask->held, &a->agreed);
			break;
		case CVG_VOTE_CLOSED:
			ask->unfinished = true;
			break;
		case CVG_VOTE_BEHIND:
			ask->nbehind++;
			break;
		default:
			break;
	}
}

void
cvg_ask_answer(CvgAsk *ask, int target, int turn, CvgSlice answer, int64 now)
{
	CvgVoteAnswer a;

	Assert(target >= 0 && target < CVG_MAX_ELECTORS);
	if (turn != ask->turn || ask->answered[target])
		return;
	ask->answered[target] = true;
	ask->nanswered++;
	if (answer.len > 0 && cvg_vote_answer_decode(answer, &a) == CVG_OK)
	{
		record_answer(ask, &a);
		if (a.word == CVG_VOTE_LATER)
			switch_voters(ask, a.agreed.value, now);
	}

	/* unless switch_voters() has begun another phase */
	if (turn == ask->turn)
		check_answers(ask, now);
}

bool
cvg_ask_wants(const CvgAsk *ask, int target)
{
	return ask->phase < CVG_ASK_PAUSE && target < ask->targets.n && !ask->asked[target];
}

void
cvg_ask_request(CvgAsk *ask, int target, CvgBuf *out)
{
	static const CvgVoteKind kinds[] = {
		[CVG_ASK_PREPARE] = CVG_VOTE_PREPARE,
		[CVG_ASK_AGREE] = CVG_VOTE_AGREE,
		[CVG_ASK_DROP] = CVG_VOTE_DROP,
		[CVG_ASK_COLLECT] = CVG_VOTE_LIST,
		[CVG_ASK_OPEN] = CVG_VOTE_OPEN,
		[CVG_ASK_NOTE] = CVG_VOTE_NOTE,
		[CVG_ASK_HEAR] = CVG_VOTE_RIVAL,
		[CVG_ASK_TELL] = CVG_VOTE_GUARD,
		[CVG_ASK_LOOK] = CVG_VOTE_LIST
	};
	CvgVoteRequest req = {kinds[ask->phase], ask->electorate.number};
	CvgBuf		value = cvg_new_buf();
	CvgBuf		list = cvg_new_buf();

	Assert(cvg_ask_wants(ask, target));
	ask->asked[target] = true;
	strlcpy(req.voter, ask->targets.electors[target].replica_id, sizeof(req.voter));
	strlcpy(req.asker, ask->me.replica_id, sizeof(req.asker));
	strlcpy(req.name, ask->about_set ? CVG_VOTE_SUCCESSOR : ask->name, sizeof(req.name));
	req.ballot = ask->ballot;

	/* in a listing, "polite" means that the bids are left out */
	req.polite = is_polite(ask) || ask->phase == CVG_ASK_LOOK || ask->wish == CVG_ASK_LIST;

	/* age, value and list mean something different in each kind of request (CvgVoteKind) */
	if (ask->phase == CVG_ASK_AGREE)
	{
		req.age = ask->proposal.age;
		req.value = ask->proposal.value;
	}
	else if (ask->phase == CVG_ASK_DROP)
		req.age = ask->lease.number;
	else if (ask->phase == CVG_ASK_NOTE)
		req.list = ask->bids;
	else if (ask->phase == CVG_ASK_HEAR)
	{
		req.age = ask->rival;
		req.list = ask->bids;
	}
	else if (ask->phase == CVG_ASK_TELL)
	{
		req.value = ask->bids;
		req.list = ask->told ? ask->forgotten : cvg_slice(NULL, 0);
	}
	else if (ask->phase == CVG_ASK_OPEN)
	{
		cvg_electorate_encode(&ask->targets, &value);
		req.value = cvg_buf_slice(&value);
		for (int i = 0; i < ask->nlisted; i++)
			cvg_put_listed(&list, &ask->listed[i]);
		req.list = cvg_buf_slice(&list);
	}
	cvg_vote_request_encode(&req, out);
	cvg_buf_free(&list);
	cvg_buf_free(&value);
}

void
cvg_ask_tick(CvgAsk *ask, int64 now)
{
	if (ask->phase == CVG_ASK_DONE || now < ask->over_at)
		return;
	if (ask->phase == CVG_ASK_PAUSE)
		start_attempt(ask, now);
	else
	{
		/* whoever has not answered is not waited for */
		memset(ask->answered, true, sizeof(ask->answered));
		ask->nanswered = ask->targets.n;
		check_answers(ask, now);
	}
}

void
cvg_ask_begin(CvgAsk *ask, int64 now)
{
	ask->random = ask->ballot.nonce | 1;
	ask->turn = (int) (ask->ballot.nonce >> 34);	/* answers to another question do not count
													 * either */
	start_attempt(ask, now);
}

bool
cvg_ask_requests_lease(const CvgAsk *ask)
{
	return ask->phase == CVG_ASK_AGREE && ask->then == CVG_ASK_TAKEN;
}
