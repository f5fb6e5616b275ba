/*-------------------------------------------------------------------------
 *
 * vote.c
 *	  This node as a voter: converge.vote().
 *
 * The asker of another node calls converge.vote(), and our own asker calls cvg_vote_here().
 * core/majority/vote.h decides on the requests that concern a voter's durable state: its Paxos
 * promises and accepted values for leases, and the bids that it has recorded.  Three kinds go to
 * any member, and are answered here: to drop a lease, to say whether a bid has ended, and to begin
 * guarding an index.  The manager also has old bids deleted here.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "catalog/namespace.h"
#include "core/log/incarnation.h"
#include "group/majority/vote.h"
#include "group/members/witness.h"
#include "node/backend/errors.h"
#include "node/backend/varlena.h"
#include "node/catalog/reported_voters.h"
#include "node/catalog/versions.h"
#include "node/catalog/votes.h"
#include "node/guc.h"
#include "node/peer/callers.h"
#include "node/shmem/manager_state.h"
#include "node/shmem/member_slots.h"
#include "node/shmem/node_clocks.h"
#include "node/shmem/own_commits.h"
#include "node/sql/sql.h"
#include "replication/reports/duplicates.h"
#include "replication/serve/smart_stop.h"
#include "replication/session/read_wait.h"
#include "replication/session/unique_values.h"
#include "replication/session/vote_request.h"
#include "storage/log/attach.h"
#include "storage/quarantine/guarded.h"
#include "utils/memutils.h"
#include "utils/timestamp.h"

/*
 * Return this node's replica id, palloc'ed, and its clock, as a voter needs them.  Takes
 * CvgDb.lock.
 */
static CvgVoterSelf
voter_self(CvgDb *db)
{
	const CvgMajority *m = &cvg_shared->majority;
	char	   *replica_id = palloc(CVG_NAME_LEN);

	LWLockAcquire(&db->lock, LW_SHARED);
	/* a node that is changing its identity has none */
	strlcpy(replica_id, db->ready ? db->replica_id : "", CVG_NAME_LEN);
	LWLockRelease(&db->lock);
	return (CvgVoterSelf) {replica_id, cvg_boot_clock(), m->started_at, m->start};
}

bool
cvg_is_voter(const char *node_name)
{
	CvgElectorate voters;

	(void) cvg_own_voters(&voters);
	return cvg_electorate_find(&voters, node_name) != NULL;
}

bool
cvg_become_only_voter(CvgDb *db)
{
	CvgVoteStore store = cvg_votes();
	CvgVoterSelf self = voter_self(db);
	CvgVoteRequest req = {CVG_VOTE_OPEN};
	CvgElectorate voters;
	CvgBuf		set = cvg_new_buf();
	CvgBuf		answer = cvg_new_buf();
	CvgTrusted	caller;
	bool		is_voter;

	cvg_votes_lock();
	if (cvg_own_voters(&voters) != 0)
		return false;
	voters = (CvgElectorate) {.number = 1,.n = 1};
	strlcpy(voters.electors[0].node_name, db->node_name, sizeof(voters.electors[0].node_name));
	strlcpy(voters.electors[0].replica_id, self.replica_id, sizeof(req.voter));
	strlcpy(req.voter, self.replica_id, sizeof(req.voter));
	cvg_electorate_encode(&voters, &set);
	req.value = cvg_buf_slice(&set);

	/* as an asker does: hand over the set, and then address its voter */
	caller = cvg_trusted_begin();
	(void) cvg_vote(&self, &store, &req, &answer);
	req.kind = CVG_VOTE_LIST;
	req.set = voters.number;
	is_voter = cvg_vote(&self, &store, &req, &answer) == CVG_VOTE_YES;
	cvg_trusted_end(&caller);
	return is_voter;
}

/* ----------------------------------------------------------------
 *		Starting to guard an index
 *
 * The requesting node records the index in a replicated table, so nodes that join later
 * know of it before they take writes.  Once a member has that row, it briefly locks out
 * writers: transactions that did not bid have then ended, and all later ones bid.  It
 * answers with its last entry.  When all members have all these entries, every index
 * contains every value that was taken without a bid.
 * ----------------------------------------------------------------
 */

void
cvg_guard_put(const char *table, const char *index, const char *definition, CvgBuf *out)
{
	cvg_put_slice(out, cvg_slice_cstring(table));
	cvg_put_slice(out, cvg_slice_cstring(index));
	cvg_put_slice(out, cvg_slice_cstring(definition));
}

/* Read the next string that cvg_guard_put() has written.  Raises an error if it is malformed. */
static char *
next_part(CvgReader *r)
{
	CvgSlice	part = cvg_get_slice(r, CVG_GUARD_LEN);

	if (!cvg_reader_ok(r))
		ereport(ERROR,
				(errcode(ERRCODE_PROTOCOL_VIOLATION),
				 errmsg("invalid request to guard an index")));
	return cvg_slice_string(part);
}

/*
 * Lock a table against writers, and raise an error unless it has this index with this definition.
 */
static void
check_index(const char *table, const char *index, const char *definition)
{
	RangeVar   *name = makeRangeVarFromNameList(cvg_name_list(table));
	char	   *table_here;
	Oid			indexid;

	(void) RangeVarGetRelid(name, ShareRowExclusiveLock, false);
	name->relname = pstrdup(index);
	indexid = RangeVarGetRelid(name, NoLock, false);
	if (strcmp(cvg_guarded_check(indexid, &table_here), definition) != 0 ||
		strcmp(table_here, table) != 0)
		ereport(ERROR,
				(errcode(ERRCODE_OBJECT_NOT_IN_PREREQUISITE_STATE),
				 errmsg("index \"%s\" has a different definition on this node", index)));
}

/* Does converge.guards have this index with this definition? */
static bool
is_guarded(const char *table, const char *index, const char *definition)
{
	foreach_ptr(CvgGuardRow, row, cvg_guard_rows(table))
	{
		if (strcmp(row->index, index) == 0 && strcmp(row->definition, definition) == 0)
			return true;
	}
	return false;
}

/*
 * Answer a request to guard an index with our last entry, or refuse it if we lack the entries that
 * it names, or the index's row in converge.guards.  The node that asks adds that row.  Raises an
 * error if the index is missing here, or defined differently.
 */
static void
guard_here(CvgDb *db, const CvgVoteRequest *req, CvgBuf *out)
{
	CvgReader	r = cvg_reader(req->value);
	char	   *table;
	char	   *index;
	char	   *definition;
	CvgClockEntry last;
	bool		ours = strcmp(req->asker, req->voter) == 0;
	bool		behind;

	Assert(req->kind == CVG_VOTE_GUARD);
	table = next_part(&r);
	index = next_part(&r);
	definition = next_part(&r);
	if (cvg_standing(db)->witness)
	{
		cvg_vote_say_clock(cvg_make_clock(&last, 0), out);	/* it has no tables, and no entries */
		return;
	}
	LWLockAcquire(&db->lock, LW_SHARED);
	behind = !cvg_clock_is_here(db, req->list);
	LWLockRelease(&db->lock);
	if (!behind)
		check_index(table, index, definition);
	if (behind || (!ours && !is_guarded(table, index, definition)))
	{
		cvg_vote_say(CVG_VOTE_REFUSED, out);
		return;
	}
	if (ours)
		cvg_guard_add(table, index, definition);
	last = (CvgClockEntry) {cvg_slice_cstring(db->replica_id), cvg_committed_seq(db)};
	cvg_vote_say_clock(cvg_make_clock(&last, 1), out);
}

/* ----------------------------------------------------------------
 *		Requests
 * ----------------------------------------------------------------
 */

/*
 * Answer a request to stop holding a lease.  It is ignored if it is for another of our replica ids.
 * req->name is the lease's name after a prefix byte, and req->age carries the lease's number.
 */
static void
drop_lease(const CvgVoterSelf *self, const CvgVoteRequest *req, CvgBuf *out)
{
	bool		mine = strcmp(req->voter, self->replica_id) == 0;

	Assert(req->kind == CVG_VOTE_DROP);
	if (mine)
		cvg_own_lease_drop(req->name + 1, req->age);
	cvg_vote_say(mine ? CVG_VOTE_YES : CVG_VOTE_OTHER_REPLICA_ID, out);
}

/*
 * Tell another node the state of one of our bids that is in its way.  req->age carries the
 * timestamp of that bid, and req->list the bid of the node that asks.
 */
static void
answer_rival(CvgDb *db, const CvgVoterSelf *self, const CvgVoteRequest *req, CvgBuf *out)
{
	CvgReader	r = cvg_reader(req->list);
	CvgBid		asker;
	CvgBidWord	word;
	int64		last_seq;

	Assert(req->kind == CVG_VOTE_RIVAL);
	cvg_get_bid(&r, &asker);
	if (strcmp(req->voter, self->replica_id) != 0 || !cvg_reader_ok(&r))
	{
		cvg_vote_say(CVG_VOTE_OTHER_REPLICA_ID, out);
		return;
	}
	word = cvg_places_answer(db, req->age, &asker, &last_seq);
	cvg_vote_say_bid(word, last_seq, out);
}

CvgSlice
cvg_vote_here(CvgDb *db, CvgSlice request)
{
	CvgVoteStore store = cvg_votes();
	CvgVoterSelf self;
	CvgVoteRequest req;
	CvgBuf		out = cvg_new_buf();

	Assert(IsTransactionState());
	cvg_check_request(cvg_vote_request_decode(request, &req), "request for a vote");

	/* refuse a second server that runs under the name of a member */
	cvg_duplicate_check_vote(db, cvg_slice_cstring(req.asker));
	/* three kinds of requests do not concern the durable state of a voter */
	if (req.kind != CVG_VOTE_DROP && req.kind != CVG_VOTE_RIVAL && req.kind != CVG_VOTE_GUARD &&
		cvg_vote_may_write(&store, &req))
		cvg_votes_lock();
	self = voter_self(db);		/* read the clock after waiting for the lock */
	if (req.kind == CVG_VOTE_DROP)
		drop_lease(&self, &req, &out);
	else if (req.kind == CVG_VOTE_RIVAL)
		answer_rival(db, &self, &req, &out);
	else if (req.kind == CVG_VOTE_GUARD)
		guard_here(db, &req, &out);
	else
	{
		CvgVoteWord word = cvg_vote(&self, &store, &req, &out);

		/* we do not vote in the asker's set of voters yet, or it has a former replica id of ours */
		if (word == CVG_VOTE_BEHIND || word == CVG_VOTE_OTHER_REPLICA_ID)
			cvg_repair_voters(db);
	}
	return cvg_buf_slice(&out);
}

/* converge.vote(): answer one request of another node's asker. */
CVG_FUNCTION(vote)
{
	CvgDb	   *db = cvg_db();
	CvgTrusted	caller;
	CvgSlice	bytes;
	Datum		answer;
	int			nest;
	CvgVoteRequest req;

	cvg_check_peer("vote");
	if (cvg_vote_request_decode(cvg_datum_slice(PG_GETARG_DATUM(0)), &req) == CVG_OK)
	{
		cvg_check_caller_id(req.asker);
		cvg_check_member_release(db, cvg_incarnation_node(cvg_slice_cstring(req.asker)));
	}
	cvg_smart_stop_mark();
	if (!cvg_manager_wanted(db))
		cvg_end_peer_session();
	/* flush at commit whatever the database's setting, so that the answer is durable */
	(void) set_config_option("synchronous_commit", "local", PGC_USERSET, PGC_S_SESSION,
							 GUC_ACTION_LOCAL, true, 0, false);
	nest = cvg_limit_lock_waits();
	caller = cvg_trusted_begin();
	bytes = cvg_vote_here(db, cvg_datum_slice(PG_GETARG_DATUM(0)));
	MemoryContextSwitchTo(caller.mcxt);
	answer = cvg_varlena_copy(bytes);
	cvg_trusted_end(&caller);
	AtEOXact_GUC(true, nest);
	PG_RETURN_DATUM(answer);
}

/* ----------------------------------------------------------------
 *		Forgetting bids
 *
 * A voter could forget a bid as soon as it has the bid's rows, but later bidders would then
 * need those rows too.  To keep slightly lagging nodes from waiting, it waits until all
 * members have them, though no longer than the log is kept for an absent node.
 * ----------------------------------------------------------------
 */

/*
 * The cutoff: what this node had applied at one time.  The bids that it covers are forgotten next.
 */
static struct
{
	TimestampTz at;				/* 0: none */
	CvgSlice	stamps;			/* writes up to these stamps were applied */
	CvgSlice	entries;		/* they are in entries up to these */
	MemoryContext mcxt;			/* holds both */
}			cutoff;

/* Set the cutoff to what this node has applied now.  A witness goes by the members' reports. */
static void
set_cutoff(CvgDb *db)
{
	MemoryContext old;

	if (cutoff.mcxt == NULL)
		cutoff.mcxt = AllocSetContextCreate(TopMemoryContext, "pg_converge mark of bids",
										  ALLOCSET_SMALL_SIZES);
	cutoff.at = 0;
	MemoryContextReset(cutoff.mcxt);
	old = MemoryContextSwitchTo(cutoff.mcxt);
	cutoff.stamps = cvg_visible_clock(db);
	cutoff.entries = cvg_progress_clock(db);
	if (cvg_standing(db)->witness)
		cvg_witness_clocks(db, &cutoff.stamps, &cutoff.entries);
	cutoff.at = GetCurrentTimestamp();
	MemoryContextSwitchTo(old);
}

/* Have all members applied the entries up to the cutoff?  Takes CvgDb.lock. */
static bool
all_reached_cutoff(CvgDb *db)
{
	bool		all = true;

	LWLockAcquire(&db->lock, LW_SHARED);
	for (int i = 0; i < CVG_MAX_MEMBERS && all; i++)
		all = !cvg_member_counts(&cvg_db_members(db)->slots[i]) ||
			cvg_clock_is_there(db, &cvg_db_members(db)->slots[i], cutoff.entries);
	LWLockRelease(&db->lock);
	return all;
}

/*
 * Delete the bids that the cutoff covers.  First commit the record that later bidders need the
 * cutoff's entries in their place.
 */
static void
forget_bids(CvgDb *db)
{
	CvgVoteStore store = cvg_votes();
	CvgVoterSelf self;
	CvgBid	   *oldest;
	int			n;

	Assert(cutoff.at != 0);
	cvg_sql_begin();
	n = cvg_bids_oldest(&oldest);
	if (n > 0)
	{
		cvg_votes_lock();
		self = voter_self(db);
		cvg_vote_forget(&self, &store, cutoff.entries);
		cvg_sql_end();
		cvg_sql_begin();
		n = cvg_bids_oldest(&oldest);
	}
	for (int i = 0; i < n; i++)
		cvg_bids_drop(oldest[i].replica_id,
					  cvg_vclock_get(cutoff.stamps, cvg_slice_cstring(oldest[i].replica_id)));
	cvg_sql_end();
}

void
cvg_bids_tend(CvgDb *db)
{
	Assert(!IsTransactionOrTransactionBlock());
	if (cutoff.at != 0 && !all_reached_cutoff(db) &&
		!TimestampDifferenceExceeds(cutoff.at, GetCurrentTimestamp(),
									Min(cvg_max_hint_age_s, INT_MAX / 1000) * 1000))
		return;
	if (cutoff.at != 0)
		forget_bids(db);
	set_cutoff(db);
}
