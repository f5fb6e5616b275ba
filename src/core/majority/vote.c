/*-------------------------------------------------------------------------
 *
 * vote.c
 *	  A voter: its durable state, its requests and its answers.
 *
 * vote.h explains sets of voters, registers and ballots, and describes the exported functions.
 *
 *-------------------------------------------------------------------------
 */
#include "core/majority/vote.h"

#include "core/base/vclock.h"

#define VERSION		1
#define MAX_VALUE	(512 * 1024 * 1024)

/* ----------------------------------------------------------------
 *		Formats
 * ----------------------------------------------------------------
 */

/* Append a ballot. */
static void
put_ballot(CvgBuf *out, CvgBallot ballot)
{
	cvg_put_varint(out, (uint64) ballot.round);
	cvg_put_u64(out, ballot.nonce);
}

/* Read a ballot. */
static CvgBallot
get_ballot(CvgReader *r)
{
	CvgBallot	ballot;

	/* leave room for later rounds */
	ballot.round = (int64) cvg_get_varint_max(r, PG_INT64_MAX / 2);
	ballot.nonce = cvg_get_u64(r);
	return ballot;
}

/* Append a register's name and its accepted value. */
static void
put_agreed(CvgBuf *out, const char *name, const CvgAcceptedValue *agreed)
{
	cvg_put_slice(out, cvg_slice_cstring(name));
	put_ballot(out, agreed->ballot);
	cvg_put_u64(out, (uint64) agreed->age);
	cvg_put_slice(out, agreed->value);
}

/* Read a register's name, into a buffer of CVG_MAX_VOTE_NAME + 1 bytes, and its accepted value. */
static void
get_agreed(CvgReader *r, char *name, CvgAcceptedValue *agreed)
{
	cvg_get_name(r, name, CVG_MAX_VOTE_NAME + 1);
	agreed->ballot = get_ballot(r);
	agreed->age = (int64) cvg_get_u64(r);
	agreed->value = cvg_get_slice(r, MAX_VALUE);
}

void
cvg_put_listed(CvgBuf *out, const CvgListed *item)
{
	put_ballot(out, item->promised);
	put_agreed(out, item->name, &item->agreed);
}

void
cvg_get_listed(CvgReader *r, CvgListed *item)
{
	item->promised = get_ballot(r);
	get_agreed(r, item->name, &item->agreed);
}

void
cvg_vote_request_encode(const CvgVoteRequest *req, CvgBuf *out)
{
	CvgAcceptedValue wish = {req->ballot, req->age, req->value};

	cvg_put_u8(out, VERSION);
	cvg_put_u8(out, (uint8) req->kind);
	cvg_put_varint(out, (uint64) req->set);
	cvg_put_slice(out, cvg_slice_cstring(req->voter));
	cvg_put_slice(out, cvg_slice_cstring(req->asker));
	cvg_put_u8(out, req->polite);
	put_agreed(out, req->name, &wish);
	cvg_put_slice(out, req->list);
}

CvgStatus
cvg_vote_request_decode(CvgSlice bytes, CvgVoteRequest *req)
{
	CvgReader	r = cvg_reader(bytes);
	CvgAcceptedValue wish;

	cvg_get_version(&r, VERSION);
	req->kind = (CvgVoteKind) cvg_get_u8(&r);
	cvg_reader_fail_if(&r, req->kind < CVG_VOTE_PREPARE || req->kind > CVG_VOTE_GUARD,
					   CVG_E_MALFORMED);
	req->set = (int64) cvg_get_varint_max(&r, PG_INT64_MAX / 2);
	cvg_get_name(&r, req->voter, sizeof(req->voter));
	cvg_get_name(&r, req->asker, sizeof(req->asker));
	req->polite = cvg_get_u8(&r) != 0;
	get_agreed(&r, req->name, &wish);
	req->ballot = wish.ballot;
	req->age = wish.age;
	req->value = wish.value;
	req->list = cvg_get_slice(&r, MAX_VALUE);
	return cvg_reader_finish(&r, NULL);
}

/* Append an answer with this verdict, the state of the register "vote", and a list. */
static void
put_answer(CvgBuf *out, CvgVoteWord word, const CvgListed *vote, CvgSlice list)
{
	cvg_put_u8(out, VERSION);
	cvg_put_u8(out, (uint8) word);
	put_ballot(out, vote->promised);
	put_agreed(out, "", &vote->agreed);
	cvg_put_slice(out, list);
}

CvgStatus
cvg_vote_answer_decode(CvgSlice bytes, CvgVoteAnswer *answer)
{
	CvgReader	r = cvg_reader(bytes);
	char		name[CVG_MAX_VOTE_NAME + 1];

	cvg_get_version(&r, VERSION);
	answer->word = (CvgVoteWord) cvg_get_u8(&r);
	cvg_reader_fail_if(&r, answer->word < CVG_VOTE_YES || answer->word > CVG_VOTE_WAITS,
					   CVG_E_MALFORMED);
	answer->promised = get_ballot(&r);
	get_agreed(&r, name, &answer->agreed);
	answer->list = cvg_get_slice(&r, MAX_VALUE);
	return cvg_reader_finish(&r, NULL);
}

void
cvg_vote_say(CvgVoteWord word, CvgBuf *out)
{
	put_answer(out, word, &(CvgListed) {0}, cvg_slice(NULL, 0));
}

void
cvg_vote_say_bid(CvgBidWord word, int64 last_seq, CvgBuf *out)
{
	static const CvgVoteWord words[] = {
		[CVG_BID_OVER] = CVG_VOTE_YES,
		[CVG_BID_WAITS] = CVG_VOTE_WAITS,
		[CVG_BID_STANDS] = CVG_VOTE_HELD,
		[CVG_BID_CIRCLE] = CVG_VOTE_REFUSED
	};

	put_answer(out, words[word], &(CvgListed) {.agreed.age = last_seq}, cvg_slice(NULL, 0));
}

void
cvg_vote_say_clock(CvgSlice clock, CvgBuf *out)
{
	put_answer(out, CVG_VOTE_YES, &(CvgListed) {0}, clock);
}

/* ----------------------------------------------------------------
 *		What is on disk
 * ----------------------------------------------------------------
 */

/*
 * Decode a register as it is stored.  In the result, agreed.age is still the time of acceptance,
 * and *start identifies the server start by whose clock that was measured.
 */
static CvgListed
decode_vote(CvgSlice bytes, uint64 *start)
{
	CvgListed	vote;
	CvgReader	r;

	/* if there is none, every field reads as zero */
	r = cvg_reader(bytes);
	cvg_get_version(&r, VERSION);
	vote.promised = get_ballot(&r);
	*start = cvg_get_u64(&r);
	get_agreed(&r, vote.name, &vote.agreed);
	return vote;
}

CvgSlice
cvg_vote_value(CvgSlice bytes)
{
	uint64		start;

	return decode_vote(bytes, &start).agreed.value;
}

/*
 * Read a register from the store, and compute the age of its value.  If the server has restarted
 * since, the age counts from the restart.  A missing register has ballots of round 0.
 */
static CvgListed
read_vote(const CvgVoterSelf *self, const CvgVoteStore *store, const char *name)
{
	uint64		start;
	CvgListed	vote = decode_vote(store->get(store->arg, name), &start);

	strlcpy(vote.name, name, sizeof(vote.name));
	vote.agreed.age = self->now - (start == self->start ? vote.agreed.age : self->started_at);
	return vote;
}

/* Store a register.  The age of its value is stored as a time by our clock. */
static void
write_vote(const CvgVoterSelf *self, const CvgVoteStore *store, const char *name,
		   CvgBallot promised, CvgAcceptedValue agreed)
{
	CvgBuf		buf;

	agreed.age = self->now - agreed.age;
	cvg_buf_init(&buf);
	cvg_put_u8(&buf, VERSION);
	put_ballot(&buf, promised);
	cvg_put_u64(&buf, self->start);
	put_agreed(&buf, name, &agreed);
	store->put(store->arg, name, cvg_buf_slice(&buf));
	cvg_buf_free(&buf);
}

/* Read a register from the store, and append it to a list. */
static void
put_item(const CvgVoterSelf *self, const CvgVoteStore *store, const char *name, CvgBuf *out)
{
	CvgListed	item = read_vote(self, store, name);

	cvg_put_listed(out, &item);
}

/* Append all recorded bids to a list, as one register named CVG_VOTE_BIDS. */
static void
put_bids_item(const CvgVoteStore *store, CvgBuf *out)
{
	CvgListed	item = {.name = CVG_VOTE_BIDS};
	CvgBid	   *bids;
	int			n = store->get_bids(store->arg, NULL, 0, &bids);
	CvgBuf		value;

	cvg_buf_init(&value);
	for (int i = 0; i < n; i++)
		cvg_put_bid(&value, &bids[i]);
	item.agreed.value = cvg_buf_slice(&value);
	cvg_put_listed(out, &item);
	cvg_buf_free(&value);
}

/*
 * Append the registers of all leases to a list.  With "bids", add the recorded and the forgotten
 * bids.  With same_set, add the successor too, since the list may be for a voter of the same set.
 */
static void
put_list(const CvgVoterSelf *self, const CvgVoteStore *store, bool bids, bool same_set, CvgBuf *out)
{
	char		(*names)[CVG_MAX_VOTE_NAME + 1];
	int			n = store->list(store->arg, &names);

	for (int i = 0; i < n; i++)
		put_item(self, store, names[i], out);
	if (bids)
	{
		/* read the bids first: one that is missing then is covered by the clock that follows */
		put_bids_item(store, out);
		put_item(self, store, CVG_VOTE_FORGOTTEN, out);
	}
	if (same_set)
		put_item(self, store, CVG_VOTE_SUCCESSOR, out);
}

/* ----------------------------------------------------------------
 *		Sets of voters
 * ----------------------------------------------------------------
 */

int
cvg_electorate_quorum(const CvgElectorate *e)
{
	return e->number == 0 ? e->n : e->n / 2 + 1;
}

bool
cvg_electorate_same(const CvgElectorate *a, const CvgElectorate *b)
{
	for (int i = 0; i < a->n; i++)
	{
		bool		found = false;

		for (int j = 0; j < b->n && !found; j++)
			found = strcmp(a->electors[i].replica_id, b->electors[j].replica_id) == 0;
		if (!found)
			return false;
	}
	return a->n == b->n;
}

const CvgElector *
cvg_electorate_find(const CvgElectorate *e, const char *node_name)
{
	for (int i = 0; i < e->n; i++)
	{
		if (strcmp(e->electors[i].node_name, node_name) == 0)
			return &e->electors[i];
	}
	return NULL;
}

void
cvg_electorate_encode(const CvgElectorate *e, CvgBuf *out)
{
	cvg_put_varint(out, (uint64) e->number);
	cvg_put_varint(out, (uint64) e->n);
	for (int i = 0; i < e->n; i++)
	{
		cvg_put_slice(out, cvg_slice_cstring(e->electors[i].node_name));
		cvg_put_slice(out, cvg_slice_cstring(e->electors[i].replica_id));
	}
}

CvgStatus
cvg_electorate_decode(CvgSlice bytes, CvgElectorate *e)
{
	CvgReader	r = cvg_reader(bytes);

	e->number = cvg_get_int64(&r);
	e->n = (int) cvg_get_varint_max(&r, CVG_MAX_ELECTORS);
	for (int i = 0; i < e->n; i++)
	{
		cvg_get_name(&r, e->electors[i].node_name, sizeof(e->electors[i].node_name));
		cvg_get_name(&r, e->electors[i].replica_id, sizeof(e->electors[i].replica_id));
	}
	return cvg_reader_finish(&r, NULL);
}

/* Return the number of an encoded set of voters; 0 if the bytes are empty or invalid. */
static int64
set_number(CvgSlice value)
{
	CvgElectorate set;

	return cvg_electorate_decode(value, &set) == CVG_OK ? set.number : 0;
}

/*
 * Handle CVG_VOTE_OPEN: store the set that this voter is to join, with its initial registers.
 * Returns REFUSED if a later set is expected already.
 */
static CvgVoteWord
expect_set(const CvgVoterSelf *self, const CvgVoteStore *store, const CvgVoteRequest *req)
{
	CvgAcceptedValue coming = {{set_number(req->value), 0}};
	CvgBuf		value;

	Assert(req->kind == CVG_VOTE_OPEN);

	/* in this register, the ballot's round is the number of the set */
	if (read_vote(self, store, CVG_VOTE_COMING).agreed.ballot.round > coming.ballot.round)
		return CVG_VOTE_REFUSED;
	cvg_buf_init(&value);
	cvg_put_slice(&value, req->value);
	cvg_put_slice(&value, req->list);
	coming.value = cvg_buf_slice(&value);
	write_vote(self, store, CVG_VOTE_COMING, coming.ballot, coming);
	cvg_buf_free(&value);
	return CVG_VOTE_YES;
}

/*
 * Record the bids in "list", with replica_id for those that have none.  Sets *bids to a palloc'ed
 * array of them, and returns their number.
 */
static int
note_bids(const CvgVoteStore *store, CvgSlice list, const char *replica_id, CvgBid **bids)
{
	CvgReader	r;
	int			n = 0;

	*bids = NULL;
	r = cvg_reader(list);
	while (cvg_reader_has_more(&r))
	{
		CvgBid	   *bid;

		*bids = cvg_grow(*bids, n, sizeof(CvgBid));
		bid = &(*bids)[n];
		cvg_get_bid(&r, bid);
		if (bid->replica_id[0] == '\0')
			strlcpy(bid->replica_id, replica_id, sizeof(bid->replica_id));
		n += cvg_reader_ok(&r);
	}
	store->put_bids(store->arg, *bids, n);
	return n;
}

/*
 * Become a voter of the set with this number, now that an asker has addressed us as one.  The
 * registers that came with CVG_VOTE_OPEN replace ours.  Returns false if we do not expect that set.
 */
static bool
enter_set(const CvgVoterSelf *self, const CvgVoteStore *store, int64 number)
{
	CvgListed	coming = read_vote(self, store, CVG_VOTE_COMING);
	CvgAcceptedValue set = {{1, 0}};
	CvgReader	r;
	CvgReader	list;

	if (coming.agreed.ballot.round != number)
		return false;
	r = cvg_reader(coming.agreed.value);
	set.value = cvg_get_slice(&r, MAX_VALUE);
	list = cvg_reader(cvg_get_slice(&r, MAX_VALUE));
	store->clear(store->arg);
	write_vote(self, store, CVG_VOTE_SET, set.ballot, set);
	while (cvg_reader_has_more(&list))
	{
		CvgListed	item;
		CvgBid	   *bids;

		cvg_get_listed(&list, &item);

		/* the value has aged while it was waiting here */
		item.agreed.age += coming.agreed.age;
		if (!cvg_reader_ok(&list))
			break;
		if (strcmp(item.name, CVG_VOTE_BIDS) == 0)
			note_bids(store, item.agreed.value, "", &bids);
		else if (item.name[0] == CVG_VOTE_LEASE || strcmp(item.name, CVG_VOTE_SUCCESSOR) == 0 ||
				 strcmp(item.name, CVG_VOTE_FORGOTTEN) == 0)
			write_vote(self, store, item.name, item.promised, item.agreed);
	}
	return true;
}

/*
 * Check that a request is for this voter and its set, which is encoded in "set".  If the request
 * names a later set, expect or enter that.  Returns YES if the voter may go on to answer, and
 * otherwise the verdict to send.
 */
static CvgVoteWord
switch_to_set(const CvgVoterSelf *self, const CvgVoteStore *store, const CvgVoteRequest *req,
			  CvgSlice set)
{
	int64		number = set_number(set);
	int64		asked = req->kind == CVG_VOTE_OPEN ? set_number(req->value) : req->set;

	if (strcmp(req->voter, self->replica_id) != 0)
		return CVG_VOTE_OTHER_REPLICA_ID;
	if (asked < number)
		return CVG_VOTE_LATER;
	if (asked == number)
		return CVG_VOTE_YES;
	if (req->kind == CVG_VOTE_OPEN)
		return expect_set(self, store, req);
	return enter_set(self, store, asked) ? CVG_VOTE_YES : CVG_VOTE_BEHIND;
}

bool
cvg_vote_may_write(const CvgVoteStore *store, const CvgVoteRequest *req)
{
	/* even a listing writes, if it is the first request to name a later set */
	return req->kind != CVG_VOTE_LIST ||
		req->set > set_number(cvg_vote_value(store->get(store->arg, CVG_VOTE_SET)));
}

/* ----------------------------------------------------------------
 *		Answers
 * ----------------------------------------------------------------
 */

/* Has this voter accepted a successor to its set? */
static bool
is_closed(const CvgVoterSelf *self, const CvgVoteStore *store)
{
	return read_vote(self, store, CVG_VOTE_SUCCESSOR).agreed.ballot.round > 0;
}

/*
 * Handle CVG_VOTE_PREPARE or CVG_VOTE_AGREE by the rules of Paxos, and return the verdict.  Unless
 * that is CLOSED, *vote is set to the register as it is afterwards.
 */
static CvgVoteWord
promise_or_accept(const CvgVoterSelf *self, const CvgVoteStore *store, const CvgVoteRequest *req,
				  CvgListed *vote)
{
	CvgLease	lease;
	int			cmp;

	Assert(req->kind == CVG_VOTE_PREPARE || req->kind == CVG_VOTE_AGREE);
	if (req->name[0] == CVG_VOTE_LEASE && is_closed(self, store))
		return CVG_VOTE_CLOSED;
	*vote = read_vote(self, store, req->name);
	cmp = cvg_ballot_cmp(req->ballot, vote->promised);
	if (req->kind == CVG_VOTE_PREPARE)
	{
		if (req->polite && cvg_lease_decode(vote->agreed.value, &lease) == CVG_OK &&
			!cvg_lease_is_free(&lease, vote->agreed.age, req->asker))
			return CVG_VOTE_HELD;
		if (cmp <= 0)
			return CVG_VOTE_REFUSED;
	}
	else
	{
		if (cmp < 0)
			return CVG_VOTE_REFUSED;
		vote->agreed = (CvgAcceptedValue) {req->ballot, req->age, req->value};
	}
	vote->promised = req->ballot;
	write_vote(self, store, req->name, vote->promised, vote->agreed);
	return CVG_VOTE_YES;
}

/*
 * Handle CVG_VOTE_NOTE: record the bids, and append the clock of forgotten bids and the rivals to
 * "out".  Returns the verdict.  Rivals from the asker's own node are omitted, since its index
 * orders those.
 */
static CvgVoteWord
answer_bids(const CvgVoterSelf *self, const CvgVoteStore *store, const CvgVoteRequest *req,
			CvgBuf *out)
{
	CvgBid	   *bids;
	CvgBid	   *others;
	int			n;
	int			nothers;

	Assert(req->kind == CVG_VOTE_NOTE);
	if (is_closed(self, store))
		return CVG_VOTE_CLOSED;
	n = note_bids(store, req->list, req->asker, &bids);
	nothers = n > 0 ? store->get_bids(store->arg, bids, n, &others) : 0;
	/* read the clock after the bids, so that it covers any bid that was forgotten meanwhile */
	cvg_put_slice(out, read_vote(self, store, CVG_VOTE_FORGOTTEN).agreed.value);
	for (int i = 0; i < nothers; i++)
	{
		if (strcmp(others[i].replica_id, req->asker) != 0)
			cvg_put_bid(out, &others[i]);
	}
	return CVG_VOTE_YES;
}

void
cvg_vote_forget(const CvgVoterSelf *self, const CvgVoteStore *store, CvgSlice progress)
{
	CvgListed	forgotten = read_vote(self, store, CVG_VOTE_FORGOTTEN);
	CvgBuf		both;

	cvg_buf_init(&both);
	if (cvg_vclock_join(forgotten.agreed.value, progress, &both) == CVG_OK)
	{
		forgotten.agreed.value = cvg_buf_slice(&both);
		write_vote(self, store, CVG_VOTE_FORGOTTEN, forgotten.promised, forgotten.agreed);
	}
	cvg_buf_free(&both);
}

CvgVoteWord
cvg_vote(const CvgVoterSelf *self, const CvgVoteStore *store, const CvgVoteRequest *req,
		 CvgBuf *out)
{
	CvgListed	vote = read_vote(self, store, CVG_VOTE_SET);
	CvgVoteWord word = switch_to_set(self, store, req, vote.agreed.value);
	bool		lists = req->kind == CVG_VOTE_LIST;
	CvgBuf		list;

	Assert(req->kind != CVG_VOTE_DROP && req->kind != CVG_VOTE_RIVAL);
	Assert(req->kind != CVG_VOTE_GUARD);
	cvg_buf_init(&list);
	if (word == CVG_VOTE_YES && (req->kind == CVG_VOTE_PREPARE || req->kind == CVG_VOTE_AGREE))
	{
		memset(&vote, 0, sizeof(vote));
		word = promise_or_accept(self, store, req, &vote);

		/* a voter that accepts a successor hands over its registers, which are final now */
		lists = req->kind == CVG_VOTE_AGREE && strcmp(req->name, CVG_VOTE_SUCCESSOR) == 0;
	}
	else if (word == CVG_VOTE_YES && req->kind == CVG_VOTE_NOTE)
	{
		memset(&vote, 0, sizeof(vote));
		word = answer_bids(self, store, req, &list);
	}
	if (word == CVG_VOTE_YES && lists)
		put_list(self, store, !req->polite, req->kind == CVG_VOTE_LIST, &list);
	put_answer(out, word, &vote, cvg_buf_slice(&list));
	cvg_buf_free(&list);
	return word;
}
