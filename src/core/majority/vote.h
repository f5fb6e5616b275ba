/*-------------------------------------------------------------------------
 *
 * vote.h
 *	  A voter: its durable state, its requests and its answers.
 *
 * Sets of voters are numbered, and each has one successor, chosen by a majority of its voters.  Set
 * 0 consists of all members, and must be unanimous in choosing the first real set.
 *
 * A voter is one incarnation of a node, identified by its replica id.  A node restored from a
 * backup has lost its promises, so it returns with a new id and must be chosen again.
 *
 * Each lease is a separate Paxos register, with successive decisions and no log.  An asker gets a
 * majority's promise for its ballot, along with the last accepted value, and then has a majority
 * accept the next value.  The successor of a set of voters is decided in the same way.
 *
 * A voter that has accepted a successor is closed: it takes part in nothing else for its set.  What
 * a majority reports at that point is final, and is handed to the new voters.  Once a majority of
 * those has it on disk, an asker that knows this may address them as the new set, which is how they
 * learn it.
 *
 * A voter writes to disk before it answers.  One that missed the start of its set, or lost its
 * state, recovers from a majority of the others, since one of them also made every promise that
 * mattered.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_MAJORITY_VOTE_H
#define CVG_CORE_MAJORITY_VOTE_H

#include "core/majority/bids.h"
#include "core/majority/lease.h"

typedef struct CvgElectorate
{
	int64		number;			/* 0: all members, until there are voters */
	int			n;
	CvgElector	electors[CVG_MAX_ELECTORS];
} CvgElectorate;

/* How many of them have to agree. */
extern int	cvg_electorate_quorum(const CvgElectorate *e);

/* Do the sets have the same replica ids, ignoring their numbers and order? */
extern bool cvg_electorate_same(const CvgElectorate *a, const CvgElectorate *b);

/* The elector with this node name, or NULL. */
extern const CvgElector *cvg_electorate_find(const CvgElectorate *e, const char *node_name);

extern void cvg_electorate_encode(const CvgElectorate *e, CvgBuf *out);
extern CvgStatus cvg_electorate_decode(CvgSlice bytes, CvgElectorate *e);

/* Register names.  A lease's name is prefixed with CVG_VOTE_LEASE. */
#define CVG_VOTE_LEASE		'='
#define CVG_VOTE_SET		"voters"		/* the set that this voter is in */
#define CVG_VOTE_SUCCESSOR	"next voters"
#define CVG_VOTE_COMING		"coming voters" /* a later set, with its initial state */
#define CVG_VOTE_FORGOTTEN	"forgotten bids" /* the entries a bidder needs in place of forgotten
											  * bids */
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

static inline int
cvg_ballot_cmp(CvgBallot a, CvgBallot b)
{
	if (a.round != b.round)
		return a.round < b.round ? -1 : 1;
	return a.nonce < b.nonce ? -1 : a.nonce > b.nonce;
}

/* What a voter has agreed to, and how long ago. */
typedef struct CvgAgreed
{
	CvgBallot	ballot;			/* round 0: nothing accepted */
	int64		age;			/* microseconds; on disk, the time by its clock */
	CvgSlice	value;
} CvgAgreed;

/* The state of one register, as it is stored and listed. */
typedef struct CvgListed
{
	char		name[CVG_MAX_VOTE_NAME + 1];
	CvgBallot	promised;		/* the voter accepts no lower ballot */
	CvgAgreed	agreed;
} CvgListed;

typedef struct CvgVoteStore
{
	void	   *arg;
	/* a vote's bytes, empty if there is none; valid until the answer is built */
	CvgSlice	(*get) (void *arg, const char *name);
	void		(*put) (void *arg, const char *name, CvgSlice vote);
	void		(*clear) (void *arg);
	/* the register names of all leases */
	int			(*list) (void *arg, char (**names)[CVG_MAX_VOTE_NAME + 1]);
	/* record bids; fetch the bids for the same places as "wanted", or all if n is 0 */
	void		(*put_bids) (void *arg, const CvgBid *bids, int n);
	int			(*get_bids) (void *arg, const CvgBid *wanted, int n, CvgBid **found);
} CvgVoteStore;

/* The voter's identity and clock. */
typedef struct CvgVoterSelf
{
	const char *replica_id;
	int64		now;
	int64		started_at;		/* when its server started, by the same clock */
	uint64		start;			/* identifies that start */
} CvgVoterSelf;

typedef enum CvgVoteKind
{
	CVG_VOTE_PREPARE = 1,		/* promise, and say what was agreed to */
	CVG_VOTE_AGREE,
	CVG_VOTE_LIST,				/* list the state of all leases */
	CVG_VOTE_OPEN,				/* prepare to vote in the set "value", with state "list" */
	CVG_VOTE_DROP,				/* to a lease's holder, voter or not: drop it */
	CVG_VOTE_NOTE,				/* record the bids in "list", and return their rivals */
	CVG_VOTE_RIVAL,				/* to a bidder's node: has the bid stamped "age" ended?  "list" is
								 * the asker's bid */
	CVG_VOTE_GUARD				/* to members: guard the index "value"; yes if they have the entries
								 * in "list" */
} CvgVoteKind;

typedef struct CvgVoteRequest
{
	CvgVoteKind kind;
	int64		set;			/* number */
	char		voter[CVG_MAX_REPLICA_ID + 1];	/* who is asked */
	char		asker[CVG_MAX_REPLICA_ID + 1];
	char		name[CVG_MAX_VOTE_NAME + 1];
	CvgBallot	ballot;
	bool		polite;			/* no promise if somebody else has the lease; LIST: leases alone */
	int64		age;			/* of the proposed value; DROP: the lease number */
	CvgSlice	value;
	CvgSlice	list;			/* of cvg_put_listed(), or cvg_put_bid() */
} CvgVoteRequest;

typedef enum CvgVoteWord
{
	CVG_VOTE_YES = 1,
	CVG_VOTE_REFUSED,			/* it has promised a higher ballot */
	CVG_VOTE_HELD,				/* see polite */
	CVG_VOTE_CLOSED,			/* this set of voters has a successor */
	CVG_VOTE_LATER,				/* the voter is in a later set: value */
	CVG_VOTE_BEHIND,			/* it does not vote in this set yet */
	CVG_VOTE_OTHER_LIFE,		/* its replica id has changed */
	CVG_VOTE_WAITS				/* for bids only; see cvg_vote_say_bid() */
} CvgVoteWord;

typedef struct CvgVoteAnswer
{
	CvgVoteWord word;
	CvgBallot	promised;
	CvgAgreed	agreed;
	CvgSlice	list;
} CvgVoteAnswer;

extern void cvg_vote_request_encode(const CvgVoteRequest *req, CvgBuf *out);
extern CvgStatus cvg_vote_request_decode(CvgSlice bytes, CvgVoteRequest *req);
extern CvgStatus cvg_vote_answer_decode(CvgSlice bytes, CvgVoteAnswer *answer);

/* Encode an answer that has only a word. */
extern void cvg_vote_say(CvgVoteWord word, CvgBuf *out);

/*
 * Encode an answer about a bid, which ended by entry last_seq; and a yes with a clock of a member's
 * writes.
 */
extern void cvg_vote_say_bid(CvgBidWord word, int64 last_seq, CvgBuf *out);
extern void cvg_vote_say_clock(CvgSlice clock, CvgBuf *out);

/* The value in the bytes of a vote; empty if there is none. */
extern CvgSlice cvg_vote_value(CvgSlice vote);

/* One register, as an item of a list. */
extern void cvg_put_listed(CvgBuf *out, const CvgListed *item);
extern void cvg_get_listed(CvgReader *r, CvgListed *item);

/*
 * Record that bids this node has seen are about to be forgotten.  progress is a clock of entries
 * that covers their results; bidders need those entries in their place.  Commit this before
 * deleting the bids.
 */
extern void cvg_vote_forget(const CvgVoterSelf *self, const CvgVoteStore *store, CvgSlice progress);

/* Requests that may write must be answered one at a time. */
extern bool cvg_vote_may_write(const CvgVoteStore *store, const CvgVoteRequest *req);

/*
 * Answer a request other than DROP, RIVAL and GUARD.  Everything stored must be on disk before the
 * answer is sent.  After BEHIND or OTHER_LIFE, the caller should start a CVG_ASK_MEND question.
 */
extern CvgVoteWord cvg_vote(const CvgVoterSelf *self, const CvgVoteStore *store,
							const CvgVoteRequest *req, CvgBuf *out);

#endif							/* CVG_CORE_MAJORITY_VOTE_H */
