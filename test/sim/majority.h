/*
 * majority.h: what the histories of majority.c and values.c share.
 */
#ifndef MAJORITY_H
#define MAJORITY_H

#include "postgres_fe.h"

#include "core/majority/ask.h"

#define NODES		7
#define LEASES		2
#define TXNS		2			/* that a node has in progress, and that take values */
#define FIRST_TXN	(LEASES + 3)	/* before it: for voters, to see all, to mend voters */
#define ASKS		(FIRST_TXN + TXNS)
#define ROWS		10
#define BIDS		3000
#define MESSAGES	4000
#define MS			INT64CONST(1000)
#define SECOND		INT64CONST(1000000)
#define LENGTH		(20 * SECOND)
#define HISTORY		(300 * SECOND)
#define PATIENCE	(4 * SECOND)	/* of who asks */

typedef struct Store
{
	int			n;
	char		names[ROWS][CVG_MAX_VOTE_NAME + 1];
	CvgSlice	votes[ROWS];
	int			nbids;
	struct
	{
		CvgStamp	stamp;
		int16		place;
		int16		origin;
	}			bids[BIDS];
} Store;

typedef struct Asking
{
	bool		busy;
	int64		give_up_at;		/* true time, as all without a node's clock */
	CvgAsk		ask;
} Asking;

typedef struct Node
{
	bool		there;			/* joined, and not removed */
	bool		up;
	char		name[8];
	char		id[16];
	int			lives;
	double		rate;			/* of the clock since boot */
	double		offset;
	int64		started_at;		/* by that clock */
	uint64		start;
	int64		wall;			/* time of day, less the true one */
	int64		cut_until;		/* from all others */
	Store		store;
	Store		disk;			/* what of it a crash leaves */
	Store		backup;
	bool		has_backup;
	CvgTenure		held[LEASES];
	bool		in_doubt[LEASES];	/* it has claimed the lease, and neither taken nor released
									 * it */
	int64		believes[LEASES];	/* until then at most, whatever has become of it */
	CvgElectorate known;		/* voters, since it was started */
	Asking		asks[ASKS];
	struct Data *data;			/* values.c: what is replicated, */
	struct Data *data_backup;
	struct Txn *txns;			/* and transactions in progress */
} Node;

typedef struct Message
{
	int64		at;
	int			from;			/* asker */
	int			to;				/* -1: nobody */
	int			ask;			/* ASKS and above: a transaction asks about a rival */
	int			target;
	int			turn;
	bool		back;			/* it is the answer */
	uint64		start;			/* of the asker */
	CvgSlice	bytes;
} Message;

extern Node nodes[NODES];
extern int64 now;
extern bool faults;

extern uint64 draw(void);
extern int	below(int n);
extern void say(const char *format,...) pg_attribute_printf(1, 2);
extern void fail(const char *format,...) pg_attribute_printf(1, 2);
extern void post(const Message *m);
extern void begin_ask(Node *n, int which, CvgAskKind wish);
extern CvgVoteStore store_of(Node *n);
extern CvgVoterSelf self_of(Node *n);

/* ---- values.c ---- */

extern int	values_taken;
extern int	values_waited;

extern void values_begin(void);	/* a history */
extern void values_start(Node *n);	/* a server: its transactions are gone */
extern void values_back_up(Node *n);
extern void values_restore(Node *n);
extern void values_join(Node *n);
extern void values_leave(Node *n);
extern void values_act(Node *n);

/* Bids of a transaction; a majority has noted them; an answer about a rival, and a question. */
extern CvgSlice values_bids(Node *n, int txn);
extern void values_noted(Node *n, int txn, const CvgAsk *ask);
extern void values_heard(Node *n, const Message *m);
extern void values_answer(Node *n, const CvgVoteRequest *req, CvgBuf *out);

/* Of a store: bids by origin. */
extern void values_put_bids(void *arg, const CvgBid *bids, int n);
extern int	values_get_bids(void *arg, const CvgBid *wanted, int n, CvgBid **found);

/*
 * For scripts: three nodes are up; a voter forgets; does a node know that one has, as of its latest
 * question?
 */
extern void values_script(void);
extern void values_forget(Node *n);
extern bool values_heard_of_forgotten(const Node *n);

/* After the last fault each value is to be had. */
extern void values_check_end(void (*run_until) (int64 end));

#endif							/* MAJORITY_H */
