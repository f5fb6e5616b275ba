/*-------------------------------------------------------------------------
 *
 * ask.h
 *	  The state machine that puts one question to a majority of the voters.
 *
 * This is the proposer's side of Paxos, and vote.h is the acceptor's.  The callers are
 * group/majority/vote_worker.c and listing.c.
 *
 * A *question* goes through *phases*.  In each, the caller sends a request to every node in
 * ask.targets for which cvg_ask_wants() is true, and delivers the answers in any order, or not at
 * all.  If the voters have changed, or a change of voters was left unfinished, the question handles
 * that first.  It never gives up; the caller does, on timeout.
 *
 * For example, acquiring a lease takes two phases.  In CVG_ASK_PREPARE, a majority promises our
 * ballot and returns the lease as it was last accepted.  If it is free, a majority accepts this
 * node as its holder in CVG_ASK_AGREE.  A phase that fails leads to a random pause, and to a new
 * attempt with a higher ballot.
 *
 * Times are microseconds since boot.
 *
 * Each electorate chooses its successor, which is then *opened*: it is handed the old one's state.
 * Electorate 0 is all members, and must be unanimous.  A *register* is one value that Paxos
 * decides: a lease, or the next electorate.  A *ballot* identifies an attempt to change it, and a
 * value's *age* is how long ago a voter accepted it.  Bids are only recorded.  A voter forgets
 * those that have ended, and returns instead a vector clock of the transactions that the bidder
 * must have applied.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_MAJORITY_ASK_H
#define CVG_CORE_MAJORITY_ASK_H

#include "core/majority/vote.h"

/* The kinds of question. */
typedef enum CvgAskKind
{
	CVG_ASK_LEASE,				/* acquire or extend a lease */
	CVG_ASK_END,				/* end a lease, whoever holds it */
	CVG_ASK_LIST,				/* list all leases */
	CVG_ASK_VOTERS,				/* change the voters to "wanted" */
	CVG_ASK_BID,				/* record bids */
	CVG_ASK_RIVAL,				/* ask the one node in "wanted" about its bid */
	CVG_ASK_GUARD,				/* make all members guard an index */
	CVG_ASK_REFRESH_VOTERS				/* update the voters to their current replica ids */
} CvgAskKind;

/* The phases of a question.  Those before CVG_ASK_PAUSE send requests. */
typedef enum CvgAskPhase
{
	CVG_ASK_PREPARE,			/* Paxos phase 1: get promises, and the last accepted value */
	CVG_ASK_AGREE,				/* Paxos phase 2: have the proposal accepted */
	CVG_ASK_DROP,				/* tell the holder to drop its lease */
	CVG_ASK_COLLECT,			/* collect the voters' registers */
	CVG_ASK_OPEN,				/* hand the registers to a new set of voters */
	CVG_ASK_NOTE,				/* have the voters record our bids */
	CVG_ASK_HEAR,				/* ask a rival's node about its bid */
	CVG_ASK_TELL,				/* tell all members to guard an index */
	CVG_ASK_LOOK,				/* ask all members whether there is a later set of voters */
	CVG_ASK_PAUSE,				/* wait before the next attempt */
	CVG_ASK_DONE
} CvgAskPhase;

/* The outcome of a question, with the fields of CvgAsk that have the details. */
typedef enum CvgAskResult
{
	CVG_ASK_UNDECIDED,			/* there is no result yet */
	CVG_ASK_TAKEN,				/* we hold the lease: lease.number, until */
	CVG_ASK_HELD,				/* another node holds it: lease.holder */
	CVG_ASK_ENDED,				/* the lease is ended; "lease" has its former state */
	CVG_ASK_LISTED,				/* the leases are in "listed" */
	CVG_ASK_CHANGED,			/* the voters are now "electorate" */
	CVG_ASK_NOTED,				/* the bids are recorded: rivals, forgotten */
	CVG_ASK_HEARD,				/* the rival's node was asked: word, last_seq */
	CVG_ASK_GUARDED,			/* all members guard the index */
	CVG_ASK_NO_VOTERS			/* the group has not chosen any voters */
} CvgAskResult;

/* The latest value that any voter has accepted, and how many have accepted it. */
typedef struct CvgLatestValue
{
	CvgAcceptedValue agreed;
	int			n;
} CvgLatestValue;

/* One question, its result, and the state of the machine. */
typedef struct CvgAsk
{
	/* the question */
	CvgAskKind	wish;
	CvgElector	me;				/* this node */
	char		name[CVG_MAX_VOTE_NAME + 1];	/* the lease's register, with its prefix */
	int64		length;			/* of the lease */
	CvgTenure	mine;			/* this node's hold on the lease */
	CvgStamp	stamp;			/* current timestamp, for lease numbers */
	bool		only_mine;		/* CVG_ASK_END: only if this node holds the lease */
	int64		latency;		/* how long a quorum takes to answer; may be updated at any time */
	CvgElectorate members;		/* all nodes of the group */
	CvgElectorate electorate;	/* the latest set of voters known, or the members */
	CvgElectorate wanted;		/* the new voters; CVG_ASK_RIVAL: the node to ask */
	CvgSlice	bids;			/* from cvg_put_bid(); CVG_ASK_GUARD: describes the index */
	CvgStamp	rival;			/* CVG_ASK_RIVAL: the timestamp of the bid in question */

	/* the answer */
	CvgAskResult result;
	CvgLease	lease;
	int64		until;			/* when our lease expires */
	int			nlisted;
	CvgListed  *listed;			/* the registers; names of leases begin with CVG_VOTE_LEASE */
	CvgBuf		rivals;			/* bids of others, some of them twice */
	CvgSlice	forgotten;		/* a clock of the transactions that we must have applied, in place
								 * of rivals that voters have forgotten */
	CvgVoteWord word;			/* what the rival's node said; 0 if it could not be asked */
	int64		last_seq;		/* if its bid has ended, then by this transaction */

	/* working state */
	CvgAskPhase phase;
	int			turn;			/* changes with each phase, so that late answers are ignored */
	CvgElectorate targets;		/* the nodes to ask in this phase */
	bool		asked[CVG_MAX_ELECTORS];	/* for each target: it was asked */
	bool		answered[CVG_MAX_ELECTORS]; /* it has answered, or failed */
	int			nanswered;
	int			nyes;			/* targets that have said yes */
	int			nbehind;		/* targets that do not know these voters */
	int64		over_at;		/* end of the pause or phase */
	CvgBallot	ballot;
	int64		seen_round;		/* the highest that anybody has promised */
	uint64		random;			/* state of the generator for pauses */
	int			failures;		/* attempts that have failed */
	bool		rude;			/* ask for a promise even if the lease seems held */
	bool		about_set;		/* we are deciding on the next set of voters */
	bool		unfinished;		/* somebody has begun to change voters */
	bool		told;			/* all members know the index; their earlier writes are in
								 * "forgotten" */
	bool		opened;			/* we have seen a majority of the electorate ready to vote */
	CvgLatestValue promised;	/* the latest value among voters that promised */
	CvgLatestValue held;		/* the latest among voters that said the lease is held */
	CvgAcceptedValue proposal;	/* the value to be accepted in CVG_ASK_AGREE */
	CvgAskResult then;			/* the result once a majority has accepted it */
	int64		sent_at;		/* when that phase began */
} CvgAsk;

/* Start a question.  Its fields and ballot.nonce (random) must be set, and the rest be zero. */
extern void cvg_ask_begin(CvgAsk *ask, int64 now);

/* Restart the timeout of the current phase. */
extern void cvg_ask_prolong(CvgAsk *ask, int64 now);

/* Handle the end of a pause, or the timeout of a phase.  Does nothing before ask->over_at. */
extern void cvg_ask_tick(CvgAsk *ask, int64 now);

/* Is a request to be sent to the target with this index now? */
extern bool cvg_ask_wants(const CvgAsk *ask, int target);

/*
 * Append the request for a target to "out", and mark the target as asked.  cvg_ask_wants() must be
 * true for it.
 */
extern void cvg_ask_request(CvgAsk *ask, int target, CvgBuf *out);

/*
 * Process a target's answer, which may end the phase.  "turn" is ask->turn as it was when the
 * request was built.  Pass an empty answer if the target is unreachable.
 */
extern void cvg_ask_answer(CvgAsk *ask, int target, int turn, CvgSlice answer, int64 now);

/*
 * Do the current requests propose this node as the holder of a lease?  Once one is sent, the node
 * must either take the lease or release it by CVG_ASK_END with only_mine.
 */
extern bool cvg_ask_requests_lease(const CvgAsk *ask);

#endif							/* CVG_CORE_MAJORITY_ASK_H */
