/*-------------------------------------------------------------------------
 *
 * vote.h
 *	  A voter: its durable state, its requests and its answers.
 *
 * *Voters* are the nodes whose majority grants leases (lease.h) and records bids for unique values
 * (bids.h).  This is the acceptor's side of Paxos, which group/majority/vote.c calls for each
 * request.  The proposer, which we call the *asker*, is in ask.h.
 *
 * Sets of voters are numbered, and each has one successor, chosen by a majority of its voters.  Set
 * 0 consists of all members, and must be unanimous in choosing the first real set.
 *
 * A voter is identified by its replica id.  A node restored from a backup has lost its promises, so
 * it returns with a new id and must be chosen again.
 *
 * Each lease is a separate Paxos *register*, with successive decisions and no log.  An asker gets a
 * majority's promise for its *ballot*, along with the last accepted value, and then has a majority
 * accept ("agree to") the next value.  The successor of a set of voters is decided in the same way.
 * The stored state of one register is called a *vote*.
 *
 * A voter that has accepted a successor is *closed*: it takes part in nothing else for its set.
 * What a majority reports at that point is final, and is handed to the new voters.  Once a majority
 * of the new voters has it on disk, an asker that knows this may address them as the new set, which
 * is how they learn that the set has begun.
 *
 * A voter writes to disk before it answers.  One that missed the start of its set, or lost its
 * state, recovers from a majority of the others, since one of those has also made every promise
 * that mattered.
 *
 * Voters decide nothing about bids: they record them, and return the rivals.  A bid is *seen* on a
 * node once its transaction has ended and the result is applied there.  A voter may then forget it
 * (cvg_vote_forget()).
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_MAJORITY_VOTE_H
#define CVG_CORE_MAJORITY_VOTE_H

#include "core/majority/bids.h"
#include "core/majority/lease.h"

/* A set of voters. */
typedef struct CvgElectorate
{
	int64		number;			/* 0: all members, until there are voters */
	int			n;
	CvgElector	electors[CVG_MAX_ELECTORS];
} CvgElectorate;

/* Return how many voters of a set have to agree: a majority, or all in set 0. */
extern int	cvg_electorate_quorum(const CvgElectorate *e);

/* Do the sets have the same replica ids, ignoring their numbers and order? */
extern bool cvg_electorate_same(const CvgElectorate *a, const CvgElectorate *b);

/* Return the voter with this node name, or NULL. */
extern const CvgElector *cvg_electorate_find(const CvgElectorate *e, const char *node_name);

/* Append the bytes of a set of voters to "out". */
extern void cvg_electorate_encode(const CvgElectorate *e, CvgBuf *out);

/* Decode a set of voters. */
extern CvgStatus cvg_electorate_decode(CvgSlice bytes, CvgElectorate *e);

/* Register names.  A lease's name is prefixed with CVG_VOTE_LEASE. */
#define CVG_VOTE_LEASE		'='
#define CVG_VOTE_SET		"voters"		/* the set that this voter is in */
#define CVG_VOTE_SUCCESSOR	"next voters"
#define CVG_VOTE_COMING		"coming voters" /* a later set, with its initial state */
#define CVG_VOTE_FORGOTTEN	"forgotten bids" /* see cvg_vote_forget() */
#define CVG_VOTE_BIDS		"bids"	/* all bids, as one item of a list */
#define CVG_MAX_VOTE_NAME	(CVG_MAX_REPLICA_ID + 1)

/*
 * Identifies an attempt.  Ballots are unique: the nonce is random, and each retry has a higher
 * round.
 */
typedef struct CvgBallot
{
	int64		round;			/* 0: none */
	uint64		nonce;
} CvgBallot;

/* Compare two ballots, and return -1, 0 or 1. */
static inline int
cvg_ballot_cmp(CvgBallot a, CvgBallot b)
{
	if (a.round != b.round)
		return a.round < b.round ? -1 : 1;
	return a.nonce < b.nonce ? -1 : a.nonce > b.nonce;
}

/* The value that a voter has accepted, under which ballot, and how long ago. */
typedef struct CvgAcceptedValue
{
	CvgBallot	ballot;			/* round 0: nothing accepted */
	int64		age;			/* in microseconds; on disk, the time by the voter's clock */
	CvgSlice	value;
} CvgAcceptedValue;

/* The state of one register, as it is stored and listed. */
typedef struct CvgListed
{
	char		name[CVG_MAX_VOTE_NAME + 1];
	CvgBallot	promised;		/* the voter accepts no lower ballot */
	CvgAcceptedValue agreed;
} CvgListed;

/* A voter's durable storage, implemented by the server and by the simulator. */
typedef struct CvgVoteStore
{
	void	   *arg;

	/* Return a register's bytes, or an empty slice.  They are valid until the answer is built. */
	CvgSlice	(*get) (void *arg, const char *name);

	/* Store a register's bytes. */
	void		(*put) (void *arg, const char *name, CvgSlice vote);

	/* Remove all that is stored. */
	void		(*clear) (void *arg);

	/* Set *names to the register names of all leases, and return their number. */
	int			(*list) (void *arg, char (**names)[CVG_MAX_VOTE_NAME + 1]);

	/* Record n bids. */
	void		(*put_bids) (void *arg, const CvgBid *bids, int n);

	/* Set *found to the bids for the places in "wanted", or to all if n is 0; return how many. */
	int			(*get_bids) (void *arg, const CvgBid *wanted, int n, CvgBid **found);
} CvgVoteStore;

/* The voter's identity and clock. */
typedef struct CvgVoterSelf
{
	const char *replica_id;
	int64		now;			/* microseconds since boot */
	int64		started_at;		/* when its server started, by the same clock */
	uint64		start;			/* identifies that start */
} CvgVoterSelf;

/* The kinds of request.  The values are sent. */
typedef enum CvgVoteKind
{
	CVG_VOTE_PREPARE = 1,		/* promise the ballot, and return the accepted value */
	CVG_VOTE_AGREE,				/* accept "value" under the ballot */
	CVG_VOTE_LIST,				/* list the state of all leases */
	CVG_VOTE_OPEN,				/* prepare to vote in the set "value", with state "list" */
	CVG_VOTE_DROP,				/* to a lease's holder, voter or not: drop it */
	CVG_VOTE_NOTE,				/* record the bids in "list", and return their rivals */
	CVG_VOTE_RIVAL,				/* to a bidder's node: has the bid stamped "age" ended?  "list" is
								 * the asker's bid */
	CVG_VOTE_GUARD				/* to members: guard the index "value"; yes if they have applied the
								 * clock in "list" */
} CvgVoteKind;

/* A request to a voter.  CvgVoteKind says how each kind uses the last three fields. */
typedef struct CvgVoteRequest
{
	CvgVoteKind kind;
	int64		set;			/* the number of the set in which it is asked to vote */
	char		voter[CVG_MAX_REPLICA_ID + 1];	/* the replica id that the asker expects it to
												 * have */
	char		asker[CVG_MAX_REPLICA_ID + 1];	/* the asker's replica id */
	char		name[CVG_MAX_VOTE_NAME + 1];	/* of the register */
	CvgBallot	ballot;
	bool		polite;			/* make no promise if another node holds the lease; for LIST, leave
								 * out the bids */
	int64		age;			/* of the proposed value; DROP: the lease number */
	CvgSlice	value;
	CvgSlice	list;			/* items from cvg_put_listed() or cvg_put_bid() */
} CvgVoteRequest;

/* The verdict in an answer.  The values are sent. */
typedef enum CvgVoteWord
{
	CVG_VOTE_YES = 1,
	CVG_VOTE_REFUSED,			/* it has promised a higher ballot */
	CVG_VOTE_HELD,				/* to a polite request: another node holds the lease */
	CVG_VOTE_CLOSED,			/* this set of voters has a successor */
	CVG_VOTE_LATER,				/* the voter is in a later set, which is in agreed.value */
	CVG_VOTE_BEHIND,			/* it does not vote in this set yet */
	CVG_VOTE_OTHER_REPLICA_ID,		/* its replica id has changed */
	CVG_VOTE_WAITS				/* for bids only; see cvg_vote_say_bid() */
} CvgVoteWord;

/* A voter's answer. */
typedef struct CvgVoteAnswer
{
	CvgVoteWord word;
	CvgBallot	promised;		/* the register's highest promise */
	CvgAcceptedValue agreed;	/* its accepted value */
	CvgSlice	list;			/* registers, rival bids or a clock, depending on the request */
} CvgVoteAnswer;

/* Append a request to "out". */
extern void cvg_vote_request_encode(const CvgVoteRequest *req, CvgBuf *out);

/* Decode a request.  Its slices point into the bytes. */
extern CvgStatus cvg_vote_request_decode(CvgSlice bytes, CvgVoteRequest *req);

/* Decode an answer.  Its slices point into the bytes. */
extern CvgStatus cvg_vote_answer_decode(CvgSlice bytes, CvgVoteAnswer *answer);

/* Append an answer that has only a verdict. */
extern void cvg_vote_say(CvgVoteWord word, CvgBuf *out);

/*
 * Append the answer to CVG_VOTE_RIVAL.  If the bid is over, its result is in this node's
 * transactions up to last_seq.
 */
extern void cvg_vote_say_bid(CvgBidWord word, int64 last_seq, CvgBuf *out);

/* Append a yes to CVG_VOTE_GUARD, with a clock that covers this member's transactions so far. */
extern void cvg_vote_say_clock(CvgSlice clock, CvgBuf *out);

/* Return the accepted value in the stored bytes of a register; empty if there is none. */
extern CvgSlice cvg_vote_value(CvgSlice vote);

/* Append one register to a list. */
extern void cvg_put_listed(CvgBuf *out, const CvgListed *item);

/* Read one register from a list.  Errors go into the reader. */
extern void cvg_get_listed(CvgReader *r, CvgListed *item);

/*
 * Record that bids which this node has seen are about to be deleted.  "progress" is a clock of the
 * transactions that contain their results; later bidders must apply those in place of waiting for
 * the bids.  Commit this before deleting the bids.
 */
extern void cvg_vote_forget(const CvgVoterSelf *self, const CvgVoteStore *store, CvgSlice progress);

/* May answering this request write to the store?  Such requests must be answered one at a time. */
extern bool cvg_vote_may_write(const CvgVoteStore *store, const CvgVoteRequest *req);

/*
 * Answer a request other than DROP, RIVAL and GUARD: update the store, append the answer to "out",
 * and return its verdict.
 *
 * Everything stored must be on disk before the answer is sent.  After BEHIND or OTHER_REPLICA_ID,
 * the caller should start a CVG_ASK_REFRESH_VOTERS question, which updates the set to the replica
 * ids that its nodes have now.
 */
extern CvgVoteWord cvg_vote(const CvgVoterSelf *self, const CvgVoteStore *store,
							const CvgVoteRequest *req, CvgBuf *out);

#endif							/* CVG_CORE_MAJORITY_VOTE_H */
