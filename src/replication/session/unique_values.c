/*-------------------------------------------------------------------------
 *
 * unique_values.c
 *	  Reserving values of guarded indexes for the current transaction.
 *
 * replication/capture/guarded.c calls cvg_places_take() for the rows that a transaction writes.  We
 * have a majority of the voters record our bids, and they return the rivals.  Then we wait until
 * each rival is *seen*: its transaction has ended, and its rows are here.  After that the local
 * index decides whether the value is free.  core/majority/bids.h has the protocol.
 *
 * We wait for a rival by watching its node's horizon, which comes with every report.  Other
 * transactions on that node can hold the horizon back, so we also ask the node directly.
 *
 * Two simultaneous bids may each find the other as a rival.  The younger one then *yields* when it
 * is asked: it lets the older one go *ahead*, and waits for it.  Once it has seen all its rivals, a
 * transaction *holds* its places, and yields no more.
 *
 * A transaction that bids has a slot in shared memory, so that other processes can answer for it.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "access/xact.h"
#include "core/base/backoff.h"
#include "node/backend/wait_event.h"
#include "node/guc.h"
#include "node/shmem/node_clocks.h"
#include "node/shmem/origin_slots.h"
#include "node/shmem/own_commits.h"
#include "node/shmem/report_requests.h"
#include "replication/reports/reports.h"
#include "replication/session/read_wait.h"
#include "replication/session/unique_values.h"
#include "replication/session/vote_request.h"
#include "steps.h"
#include "storage/log/xactlog.h"
#include "utils/timestamp.h"

#define VOTE_US			INT64CONST(1000000)	/* after this we ask again, because others wait for the
											 * same round */
#define RIVAL_US		INT64CONST(1000000)
#define LOOK_MS			20
#define NEWS_MS			1000
#define MAX_DOUBLED		5			/* ask about an open rival less and less often */

/* A rival of the current transaction, and what its node has said about it. */
typedef struct Rival
{
	CvgBid		bid;
	bool		waits;			/* it waits for us */
	int64		over_in;		/* its node's last entry when it ended; -1: it may still run */
} Rival;

/* The state of one call of cvg_places_take(). */
typedef struct Reservation
{
	CvgDb	   *db;
	CvgBidderSlot *slot;		/* this backend's, in shared memory */
	TimestampTz deadline;
	int			n;				/* elements of "rivals" in use */
	Rival		rivals[CVG_MAX_RIVALS + CVG_MAX_AHEAD];
	int			nahead;			/* how many rivals we have yielded to */
	int			looks;			/* how often we have checked the rivals and had to wait */
	char		problem[CVG_ERROR_LEN];
} Reservation;

static bool bids = false;		/* this transaction has a stamp in its slot */

/* Has converge.consistency_timeout passed since the reservation began? */
static bool
is_late(const Reservation *t)
{
	return cvg_has_come(t->deadline, GetCurrentTimestamp(), cvg_consistency_timeout_ms);
}

/* ----------------------------------------------------------------
 *		What is known of a rival
 * ----------------------------------------------------------------
 */

bool
cvg_bid_is_here(CvgDb *db, const CvgBid *bid, int64 over_in)
{
	CvgBidFacts facts = {.over_in = over_in};
	const CvgOriginSlot *origin;

	LWLockAcquire(&db->lock, LW_SHARED);
	facts.ours = strcmp(bid->replica_id, db->replica_id) == 0;
	origin = cvg_origin_slot_by_name(db, cvg_slice_cstring(bid->replica_id));
	if (origin != NULL)
	{
		facts.horizon = origin->horizon;
		facts.progress = origin->seq;
	}
	LWLockRelease(&db->lock);
	return cvg_bid_is_seen(bid, &facts);
}

/*
 * Copy the name of the member that has this replica id now into node_name.  Returns false if none
 * has.
 */
static bool
find_node(CvgDb *db, const char *replica_id, char *node_name)
{
	CvgElectorate members;

	cvg_all_members(db, &members);
	for (int i = 0; i < members.n; i++)
	{
		if (strcmp(members.electors[i].replica_id, replica_id) != 0)
			continue;
		strlcpy(node_name, members.electors[i].node_name, CVG_NAME_LEN);
		return true;
	}
	return false;
}

uint64
cvg_places_await_news(CvgDb *db)
{
	TimestampTz deadline = TimestampTzPlusMilliseconds(GetCurrentTimestamp(),
													   Min(NEWS_MS, cvg_consistency_timeout_ms));
	uint64		kick = cvg_kick(db);

	ConditionVariablePrepareToSleep(&db->changed);
	while (!cvg_covers_members(db, kick))
	{
		long		left = cvg_left_ms(deadline, GetCurrentTimestamp(), NEWS_MS);

		if (left <= 0)
			break;
		ConditionVariableTimedSleep(&db->changed, Min(left, LOOK_MS),
									cvg_wait_event(CVG_WAIT_MAJORITY));
	}
	ConditionVariableCancelSleep();
	return kick;
}

/* Raise the serialization failure for a conflict with the first rival in t->rivals. */
pg_noreturn static void
report_rival(Reservation *t, const char *hint)
{
	char		node_name[CVG_NAME_LEN];
	const char *id = t->n > 0 ? t->rivals[0].bid.replica_id : "";
	bool		there = find_node(t->db, id, node_name);

	ereport(ERROR,
			(errcode(ERRCODE_T_R_SERIALIZATION_FAILURE),
			 errmsg("could not reserve a unique value due to a concurrent transaction"),
			 there ? errdetail("The transaction is running on node \"%s\".", node_name) :
			 errdetail("The transaction ran under replica id \"%s\", "
					   "and its outcome is not known yet.", id),
			 errhint("%s", hint)));
}

/*
 * Ask a rival's node about its bid, and record the answer in *rival.  Raises an error if the two
 * transactions wait for each other and ours has to abort.
 */
static void
ask_about(Reservation *t, Rival *rival)
{
	CvgQuestion question = {.wish = CVG_ASK_RIVAL,
							.patience = RIVAL_US,
							.rival = rival->bid,
							.session = t->slot - cvg_bidders};

	if (!find_node(t->db, rival->bid.replica_id, question.voters[0]))
	{
		/* no member has that replica id, so the bid is over if the id is gone for good */
		if (cvg_incarnation_has_ended(t->db, rival->bid.replica_id, cvg_places_await_news(t->db)))
			rival->over_in = 0;
		return;
	}
	question.nvoters = 1;
	cvg_question(t->db, &question);
	if (question.result != CVG_ASK_HEARD)
		return;

	/* the rival has ended; or it waits for us; or each holds what the other wants */
	if (question.word == CVG_VOTE_YES)
		rival->over_in = question.last_seq;
	else if (question.word == CVG_VOTE_WAITS)
		rival->waits = true;
	else if (question.word == CVG_VOTE_REFUSED)
		report_rival(t, "The transactions are waiting for each other. Retry the transaction.");
}

/* ----------------------------------------------------------------
 *		Taking
 * ----------------------------------------------------------------
 */

/* Add a bid to the rivals, unless its transaction is listed already or the array is full. */
static void
add_rival(Reservation *t, const CvgBid *bid)
{
	for (int i = 0; i < t->n; i++)
	{
		if (t->rivals[i].bid.stamp == bid->stamp &&
			strcmp(t->rivals[i].bid.replica_id, bid->replica_id) == 0)
			return;
	}
	if (t->n < lengthof(t->rivals))
		t->rivals[t->n++] = (Rival) {*bid, false, -1};
}

/* Move the rivals we still wait for to the front, and return their number. */
static int
sort_rivals(Reservation *t)
{
	int			left = 0;

	for (int i = 0; i < t->n; i++)
	{
		Rival		rival = t->rivals[i];

		if (rival.waits || cvg_bid_is_here(t->db, &rival.bid, rival.over_in))
			continue;
		t->rivals[i] = t->rivals[left];
		t->rivals[left++] = rival;
	}
	return left;
}

/*
 * Publish the first "left" rivals, for which we wait, in our slot.  Add to the rivals those that
 * were allowed to go ahead of us meanwhile.
 */
static void
exchange_rivals(Reservation *t, int left)
{
	CvgBid		ahead[CVG_MAX_AHEAD];

	Assert(left <= t->n);
	LWLockAcquire(&cvg_shared->majority.lock, LW_EXCLUSIVE);
	t->slot->bidder.nrivals = Min(left, CVG_MAX_AHEAD);
	for (int i = 0; i < t->slot->bidder.nrivals; i++)
		t->slot->bidder.rivals[i] = t->rivals[i].bid;
	t->nahead = t->slot->bidder.nahead;
	memcpy(ahead, t->slot->bidder.ahead, sizeof(ahead));
	LWLockRelease(&cvg_shared->majority.lock);
	for (int i = 0; i < t->nahead; i++)
		add_rival(t, &ahead[i]);
}

/*
 * Wait for the change log entry of a rival that is known to have ended, and return true.  Returns
 * false if there is no such rival, and raises an error if the entry does not arrive.
 */
static bool
await_entries(Reservation *t)
{
	for (int i = 0; i < t->n; i++)
	{
		const Rival *rival = &t->rivals[i];
		CvgClockEntry entry = {cvg_slice_cstring(rival->bid.replica_id), rival->over_in};
		CvgWants	wants = {.level = CVG_LEVEL_ONE,.max_staleness_ms = -1,.exact = true};

		if (rival->over_in <= 0 || cvg_bid_is_here(t->db, &rival->bid, rival->over_in))
			continue;
		wants.clock = cvg_make_clock(&entry, 1);
		cvg_wants_await(t->db, &wants, InvalidSnapshot);
		return true;
	}
	return false;
}

/*
 * Wait until all rivals are seen, and then hold the places, unless the voters had more rivals than
 * fit into the slot.  Raises an error at the deadline.
 */
static void
await_rivals(Reservation *t)
{
	for (;;)
	{
		int			left;
		bool		held;

		exchange_rivals(t, sort_rivals(t));
		left = sort_rivals(t);
		if (left == 0)
		{
			LWLockAcquire(&cvg_shared->majority.lock, LW_EXCLUSIVE);
			held = t->slot->more || cvg_bidder_hold(&t->slot->bidder, t->nahead);
			LWLockRelease(&cvg_shared->majority.lock);
			if (held)
				return;
			continue;
		}
		if (is_late(t))
			report_rival(t, "Retry the transaction.");
		if (await_entries(t))
			continue;

		/* ask at looks 0, 1, 2, 4, 8, ..., and then at a fixed interval */
		if ((t->looks & (t->looks - 1)) == 0 || t->looks % (1 << MAX_DOUBLED) == 0)
		{
			for (int i = 0; i < left; i++)
				ask_about(t, &t->rivals[i]);
		}
		t->looks++;
		if (sort_rivals(t) > 0 && !await_entries(t))
			ConditionVariableTimedSleep(&t->db->changed, LOOK_MS,
										cvg_wait_event(CVG_WAIT_MAJORITY));
		ConditionVariableCancelSleep();
	}
}

/*
 * Have a majority record our bids, which puts the rivals into our slot.  Returns false if the
 * caller should try again, and raises an error at the deadline.
 */
static bool
ask_voters(Reservation *t)
{
	CvgQuestion question = {.wish = CVG_ASK_BID,
							.patience = VOTE_US,
							.session = t->slot - cvg_bidders};

	Assert(bids);
	cvg_question(t->db, &question);
	if (question.result == CVG_ASK_NO_VOTERS)
		cvg_report_no_voters();
	if (question.result != CVG_ASK_NOTED && is_late(t))
		cvg_report_no_majority(question.problem);
	if (question.result == CVG_ASK_NOTED && question.behind)
	{
		if (is_late(t))
			ereport(ERROR,
					(errcode(ERRCODE_T_R_SERIALIZATION_FAILURE),
					 errmsg("could not check a globally unique value"),
					 errdetail("This node is missing rows that all other nodes have applied."),
					 errhint("Retry the transaction when the node has caught up.")));
		ConditionVariableTimedSleep(&t->db->changed, LOOK_MS, cvg_wait_event(CVG_WAIT_MAJORITY));
		ConditionVariableCancelSleep();
	}
	return question.result == CVG_ASK_NOTED && !question.behind;
}

/* Put the wanted places into our slot.  All bids of a transaction have the same timestamp. */
static void
start_bidding(CvgDb *db, CvgBidderSlot *slot, const uint64 *places, int n)
{
	CvgStamp	stamp = bids ? slot->bidder.stamp : cvg_xactlog_stamp(db);

	Assert(n <= CVG_MAX_BIDS);
	LWLockAcquire(&cvg_shared->majority.lock, LW_EXCLUSIVE);
	slot->dboid = MyDatabaseId;
	slot->bidder.stamp = stamp;
	slot->bidder.nplaces = n;
	memcpy(slot->bidder.places, places, sizeof(uint64) * n);
	slot->bidder.nahead = slot->bidder.nrivals = 0;
	LWLockRelease(&cvg_shared->majority.lock);
	bids = true;
	cvg_arm(CVG_ON_ROWS);
}

void
cvg_places_take(CvgDb *db, const uint64 *places, int n)
{
	Reservation *t = palloc0(sizeof(Reservation));
	bool		more;

	(void) cvg_my_inflight();	/* make sure that searches for bidders reach our slot */
	t->db = db;
	t->slot = &cvg_bidders[CVG_MY_SLOT()];
	t->deadline = TimestampTzPlusMilliseconds(GetCurrentTimestamp(), cvg_consistency_timeout_ms);
	start_bidding(db, t->slot, places, n);
	do
	{
		while (!ask_voters(t))
			CHECK_FOR_INTERRUPTS();
		if (t->looks > 0 && is_late(t))
			report_rival(t, "Retry the transaction.");
		t->n = 0;
		for (int i = 0; i < t->slot->nrivals; i++)
			add_rival(t, &t->slot->rivals[i]);
		more = t->slot->more;
		await_rivals(t);
	} while (more);
	pfree(t);
}

/* End this transaction's bids, at commit or abort. */
void
cvg_bids_at_end(CvgXactEnd end)
{
	CVG_ASSERT_ARMED(bids);
	if (!bids)
		return;
	LWLockAcquire(&cvg_shared->majority.lock, LW_EXCLUSIVE);
	cvg_bidders[CVG_MY_SLOT()].bidder.stamp = 0;
	LWLockRelease(&cvg_shared->majority.lock);
	bids = false;
}

/* ----------------------------------------------------------------
 *		Others ask
 * ----------------------------------------------------------------
 */

CvgBidWord
cvg_places_answer(CvgDb *db, CvgStamp stamp, const CvgBid *asker, int64 *last_seq)
{
	CvgBidder  *bidder = NULL;
	CvgBidWord	word;

	LWLockAcquire(&cvg_shared->majority.lock, LW_EXCLUSIVE);
	for (int i = 0; i < cvg_inflight_used() && bidder == NULL; i++)
	{
		if (cvg_bidders[i].bidder.stamp == stamp && cvg_bidders[i].dboid == MyDatabaseId)
			bidder = &cvg_bidders[i].bidder;
	}
	word = cvg_bidder_answer(bidder, db->replica_id, asker);
	LWLockRelease(&cvg_shared->majority.lock);

	/* read this second: if the transaction has ended, its entry is included */
	*last_seq = cvg_committed_seq(db);
	return word;
}
