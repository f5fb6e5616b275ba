/*-------------------------------------------------------------------------
 *
 * copies.h
 *	  What becomes of the rows that a table has when replicate() is called.
 *
 * Such rows are new to the group, and win over what others have written before.  That is right
 * for the first node that has them.  On a node whose table was copied from it some time ago
 * they would replace newer rows and bring deleted ones back.  So the peers are asked first, and
 * the table is refused if one of them has other rows.  A peer that cannot be asked does not stand
 * in the way: it may be the next to be set up.
 *
 * Whatever a peer writes after it has answered must win over the copy, however long the copy waits
 * for its lock, and whatever the peer's clock says.  So the stamps of the rows are drawn before
 * the question, which carries the latest of them, and the peer answers only when the transactions
 * that were writing to the table have ended.
 *
 * That is not enough if a member was not asked, for its writes may still be on their way.  Nor is
 * it with update_wins, where any write that a delete has not seen brings the row back, or with
 * strategies, where a counter would add the copy to what it has counted.  Then the copy is not
 * written at all: its rows are *adopted*, with the states that they have at the peer.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_COPY_COPIES_H
#define CVG_CORE_COPY_COPIES_H

#include "core/row/rowstate.h"

/* ---- the peer ---- */

/* Access to a table, implemented by the server and by the simulator. */
typedef struct CvgHoldsOps
{
	void		(*observe) (void *table, CvgStamp seen);
	void		(*await_writers) (void *table);
	bool		(*has_had_rows) (void *table);	/* tombstones count */
	CvgSlice	(*digest) (void *table);	/* of the values of its rows; not empty */
} CvgHoldsOps;

/* The answer to a question with this stamp: a digest, or nothing if the table has no say. */
extern CvgSlice cvg_copy_answer(const CvgHoldsOps *ops, void *table, bool replicated,
								CvgStamp stamp);

/* ---- the node that calls replicate() ---- */

typedef struct CvgCopies CvgCopies;

typedef struct CvgCopiesOps
{
	/* Draw stamps for all rows, and return a later one; 0 if some node is too old to be told. */
	CvgStamp	(*reserve_stamps) (CvgCopies *c);

	/* Fill in a peer's answer for each table; false if it cannot be asked. */
	bool		(*ask) (CvgCopies *c, int peer, CvgSlice *answers);
	bool		(*is_member) (CvgCopies *c, int peer);
	CvgSlice	(*digest) (CvgCopies *c, int table);
} CvgCopiesOps;

typedef struct CvgCopy
{
	int			peer;			/* has the same rows; -1: none has */
	CvgSlice	digest;			/* of those */
} CvgCopy;

struct CvgCopies
{
	const CvgCopiesOps *ops;
	int			nmembers;		/* other than this node */
	int			npeers;
	int			ntables;
	bool		strategies;		/* a peer has some for these tables; set by CvgCopiesOps.ask */

	/* set by cvg_copies_ask() */
	CvgStamp	stamp;
	CvgCopy    *tables;			/* palloc'ed */
	bool		all_asked;		/* the peers that answered are exactly the members */
	int			other_table;	/* if it returns false: this table has other rows ... */
	int			other_peer;		/* ... than this peer */
};

/* May the tables be replicated?  Call before they are locked: a peer may be asking us the same. */
extern bool cvg_copies_ask(CvgCopies *c);

typedef enum CvgCopyFate
{
	CVG_COPY_LOG,				/* the rows are inserts, with the reserved stamps */
	CVG_COPY_ADOPT,				/* they take their values and states from CvgCopy.peer */
	CVG_COPY_CHANGED			/* they were written here since the question: adopting would lose
								 * that */
} CvgCopyFate;

/* Call when the table is locked against writers. */
extern CvgCopyFate cvg_copy_fate(CvgCopies *c, int table, CvgOnDelete policy);

#endif							/* CVG_CORE_COPY_COPIES_H */
