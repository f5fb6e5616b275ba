/*-------------------------------------------------------------------------
 *
 * listing.c
 *	  Asking the voters who they are and which leases they have granted.
 *
 * converge.leases() calls this file, and so do the checks before a node leaves or is removed.
 * Reading needs no promises from the voters, and writes nothing.  So the session connects to them
 * itself, without the background worker.  core/majority/ask.h decides whom to ask (the *targets*),
 * and when the answers are enough.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "group/majority/listing.h"
#include "group/majority/vote.h"
#include "group/majority/voter_links.h"
#include "node/guc.h"
#include "node/sql/sql.h"
#include "replication/session/vote_request.h"

/* Pass a voter's answer to the CvgAsk that the call belongs to. */
static void
deliver_answer(CvgVoterCall call, CvgSlice answer)
{
	cvg_ask_answer(call.owner, call.target, call.turn, answer, cvg_boot_clock());
}

/* Answer the current request locally.  "target" is this node's index among the targets. */
static void
ask_ourselves(CvgDb *db, CvgAsk *ask, int target)
{
	CvgVoterCall call = {ask, target, ask->turn};
	CvgBuf		request = cvg_new_buf();
	CvgTrusted	caller;
	CvgSlice	answer;

	Assert(IsTransactionState());
	cvg_ask_request(ask, target, &request);
	caller = cvg_trusted_begin();
	answer = cvg_vote_here(db, cvg_buf_slice(&request));
	MemoryContextSwitchTo(caller.mcxt);
	answer = cvg_slice_copy(answer);
	cvg_trusted_end(&caller);
	deliver_answer(call, answer);
}

/* Send the current request to each target that is still to be asked, and whose link is free. */
static void
ask_targets(CvgDb *db, CvgVoterLinks *links, CvgAsk *ask)
{
	for (int i = 0; i < ask->targets.n; i++)
	{
		int			turn = ask->turn;

		if (!cvg_ask_wants(ask, i))
			continue;
		if (strcmp(ask->targets.electors[i].node_name, ask->me.node_name) == 0)
			ask_ourselves(db, ask, i);
		else
			(void) cvg_voter_links_ask(links, ask, i, ask);
		if (ask->turn != turn)
			i = -1;				/* there are others to ask now */
	}
}

/*
 * Ask until the listing is complete, and return NULL.  Gives up, and returns the reason, when an
 * attempt has failed after converge.consistency_timeout and no connection is still being opened.
 */
static char *
await_listing(CvgDb *db, CvgVoterLinks *links, CvgAsk *ask)
{
	int64		give_up_at = cvg_boot_clock() + cvg_consistency_timeout_ms * INT64CONST(1000);

	Assert(ask->wish == CVG_ASK_LIST);
	for (ask_targets(db, links, ask); ask->phase != CVG_ASK_DONE; ask_targets(db, links, ask))
	{
		bool		opening = cvg_voter_links_opening(links, &ask->targets, false);

		if (ask->phase == CVG_ASK_PAUSE && cvg_boot_clock() > give_up_at && !opening)
			return cvg_voter_links_problems(links, &ask->targets);

		cvg_voter_links_wait(links, ask->over_at);
		cvg_voter_links_poll(links);
		ask->latency = cvg_voter_links_latency(links, &ask->targets);

		/* do not conclude that there are no voters before the members could be asked */
		if (ask->electorate.number == 0 && opening)
			cvg_ask_prolong(ask, cvg_boot_clock());
		cvg_ask_tick(ask, cvg_boot_clock());
	}
	return NULL;
}

const CvgAsk *
cvg_list_votes(CvgDb *db, char **problem)
{
	CvgVoterLinks *links = cvg_voter_links_create(db, "pg_converge leases()", deliver_answer);
	CvgAsk	   *ask = palloc0_object(CvgAsk);

	cvg_all_members(db, &ask->members);
	ask->wish = CVG_ASK_LIST;
	ask->electorate = ask->members;
	ask->me = ask->members.electors[0];
	ask->ballot.nonce = (uint64) MyProcPid;
	cvg_ask_begin(ask, cvg_boot_clock());
	PG_TRY();
	{
		*problem = await_listing(db, links, ask);
	}
	PG_FINALLY();
	{
		cvg_voter_links_close(links);
	}
	PG_END_TRY();
	return *problem == NULL ? ask : NULL;
}

bool
cvg_is_still_voter(CvgDb *db, const char *node_name)
{
	char	   *problem;
	const CvgAsk *found;

	if (!cvg_is_voter(node_name))
		return false;
	found = cvg_list_votes(db, &problem);
	return found == NULL || found->result == CVG_ASK_NO_VOTERS ||
		cvg_electorate_find(&found->electorate, node_name) != NULL;
}
