/*-------------------------------------------------------------------------
 *
 * ask.h
 *	  The state machine of one question to a majority.
 *
 * The caller sends a request to each of ask.targets for which cvg_ask_wants() is true, and delivers
 * the answers in any order, or not at all.  If the voters have changed, or a change was left
 * unfinished, the question handles that first.  It never gives up; the caller does, on timeout.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_MAJORITY_ASK_H
#define CVG_CORE_MAJORITY_ASK_H

#include "core/majority/vote.h"

typedef enum CvgAskWish
{
	CVG_ASK_LEASE,				/* acquire or extend a lease */
	CVG_ASK_END,				/* end a lease, whoever holds it */
	CVG_ASK_LIST,				/* see all leases */
	CVG_ASK_VOTERS,				/* change the voters */
	CVG_ASK_BID,				/* record bids */
	CVG_ASK_RIVAL,				/* ask the one node in "wanted" about its bid */
	CVG_ASK_GUARD,				/* make all members guard an index */
	CVG_ASK_MEND				/* update the voters to their current replica ids */
} CvgAskWish;

typedef enum CvgAskPhase
{
	CVG_ASK_PREPARE,
	CVG_ASK_AGREE,
	CVG_ASK_DROP,				/* tell the holder to drop its lease */
	CVG_ASK_COLLECT,			/* collect the voters' lists */
	CVG_ASK_OPEN,				/* hand the state to a new set of voters */
	CVG_ASK_NOTE,
	CVG_ASK_HEAR,				/* ask a rival's node */
	CVG_ASK_TELL,				/* tell all members about an index */
	CVG_ASK_LOOK,				/* does any member know of later voters? */
	CVG_ASK_PAUSE,
	CVG_ASK_DONE
} CvgAskPhase;

typedef enum CvgAskResult
{
	CVG_ASK_OPEN_END,			/* none yet */
	CVG_ASK_TAKEN,				/* lease.number, until */
	CVG_ASK_HELD,				/* by lease.holder */
	CVG_ASK_ENDED,				/* lease is what it was */
	CVG_ASK_LISTED,				/* listed */
	CVG_ASK_CHANGED,			/* electorate */
	CVG_ASK_NOTED,				/* rivals, forgotten */
	CVG_ASK_HEARD,				/* word, last_seq */
	CVG_ASK_GUARDED,
	CVG_ASK_NO_VOTERS			/* nobody has chosen any */
} CvgAskResult;

/* The latest value that any voter has accepted, and how many have accepted it. */
typedef struct CvgLatest
{
	CvgAgreed	agreed;
	int			n;
} CvgLatest;

typedef struct CvgAsk
{
	/* the question */
	CvgAskWish	wish;
	CvgElector	me;
	char		name[CVG_MAX_VOTE_NAME + 1];	/* with CVG_VOTE_LEASE */
	int64		length;
	CvgTenure		mine;			/* this node's hold on the lease */
	CvgStamp	stamp;			/* current time, for lease numbers */
	bool		only_mine;		/* CVG_ASK_END: if this node has it */
	int64		latency;		/* how long a quorum takes to answer; may be updated at any time */
	CvgElectorate members;		/* all nodes of the group */
	CvgElectorate electorate;	/* the latest one known, or the members */
	CvgElectorate wanted;
	CvgSlice	bids;			/* of cvg_put_bid(); GUARD: which index */
	CvgStamp	rival;			/* of the bid that is asked about */

	/* the answer */
	CvgAskResult result;
	CvgLease	lease;
	int64		until;
	int			nlisted;
	CvgListed  *listed;			/* registers, leases with CVG_VOTE_LEASE */
	CvgBuf		rivals;			/* bids of others, some of them twice */
	CvgSlice	forgotten;		/* the rivals are complete only for a node with these entries */
	CvgVoteWord word;			/* 0: the node could not be asked */
	int64		last_seq;

	/* working state */
	CvgAskPhase phase;
	int			turn;			/* answers to earlier ones do not count */
	CvgElectorate targets;
	uint64		asked;			/* of targets, as bits */
	uint64		answered;
	uint64		yes;
	int			nbehind;		/* targets that do not know these voters */
	int64		over_at;		/* end of the pause or phase */
	CvgBallot	ballot;
	int64		seen_round;		/* the highest that anybody has promised */
	uint64		random;
	int			failures;
	bool		rude;			/* ask for a promise even if the lease seems held */
	bool		about_set;		/* we are deciding on the next set of voters */
	bool		unfinished;		/* somebody has begun to change voters */
	bool		told;			/* all members know the index; their earlier writes are in
								 * "forgotten" */
	bool		opened;			/* we have seen a majority of the electorate ready to vote */
	CvgLatest	promised;		/* among voters that promised */
	CvgLatest	held;			/* among voters that declined because the lease is held */
	CvgAgreed	proposal;
	CvgAskResult then;			/* the result when a majority agrees to it */
	int64		sent_at;
} CvgAsk;

/* Start.  The question and ballot.nonce (random) must be set, and the rest zero. */
extern void cvg_ask_begin(CvgAsk *ask, int64 now);

/* Give the targets of the current phase their whole time again, from now. */
extern void cvg_ask_prolong(CvgAsk *ask, int64 now);

/* Handle timeouts. */
extern void cvg_ask_tick(CvgAsk *ask, int64 now);

/*
 * Should this target be asked now?  If so, cvg_ask_request() builds the request and marks it as
 * asked.
 */
extern bool cvg_ask_wants(const CvgAsk *ask, int target);
extern void cvg_ask_request(CvgAsk *ask, int target, CvgBuf *out);

/* Deliver a target's answer to the request of that turn; empty if the target is unreachable. */
extern void cvg_ask_answer(CvgAsk *ask, int target, int turn, CvgSlice answer, int64 now);

/*
 * Do the current requests propose this node as the holder of a lease?  Once one is sent, the node
 * must either take the lease or release it by CVG_ASK_END with only_mine.
 */
extern bool cvg_ask_claims_lease(const CvgAsk *ask);

#endif							/* CVG_CORE_MAJORITY_ASK_H */
