/*
 * test_ask.c: a question to all nodes of the largest group.  test/sim/majority.c tests the protocol
 * itself, among a few nodes.
 */
#include "unit.h"

#include "core/majority/ask.h"

/* The first voters need a promise of each member, and no answer counts twice. */
static void
test_largest_group(void)
{
	static CvgAsk ask = {CVG_ASK_VOTERS};
	CvgBuf		yes = cvg_new_buf();
	CvgBuf		request = cvg_new_buf();

	for (CvgElector *e = ask.members.electors; ask.members.n < CVG_MAX_ELECTORS; e++)
	{
		snprintf(e->node_name, sizeof(e->node_name), "n%d", ++ask.members.n);
		strlcpy(e->replica_id, e->node_name, sizeof(e->replica_id));
	}
	ask.me = ask.members.electors[0];
	ask.wanted = ask.electorate = ask.members;
	ask.wanted.n = 3;
	ask.ballot.nonce = 1;
	cvg_vote_say(CVG_VOTE_YES, &yes);
	cvg_ask_begin(&ask, 1);
	for (int i = 0, turn = ask.turn; i < CVG_MAX_ELECTORS; i++)
	{
		CHECK(ask.phase == CVG_ASK_PREPARE && cvg_ask_wants(&ask, i), "member %d is asked", i);
		cvg_ask_request(&ask, i, &request);
		cvg_ask_answer(&ask, i, turn, cvg_buf_slice(&yes), 1);
		cvg_ask_answer(&ask, i, turn, cvg_buf_slice(&yes), 1);
	}
	CHECK(ask.phase == CVG_ASK_AGREE, "the last promise ends the phase");
	cvg_buf_free(&request);
	cvg_buf_free(&yes);
}

int
main(void)
{
	test_largest_group();
	return unit_done();
}
