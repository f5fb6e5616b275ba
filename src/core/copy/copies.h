/*-------------------------------------------------------------------------
 *
 * copies.h
 *	  Deciding what becomes of the rows that a table already has when replicate() is called.
 *
 * schema/replicate/stale_copies.c and the simulator supply the access to tables and peers.
 *
 * Such rows are new to the group, and win over what other nodes have written before.  That is right
 * for the first node that has them.  But if the table is an old *copy* of another node's, its rows
 * would replace newer ones and bring deleted ones back.  So the peers are asked first for a digest
 * of their rows, and the table is refused if one of them has other rows.  A peer that cannot be
 * asked does not prevent the call: it may be the next to be set up.
 *
 * Whatever a peer writes after it has answered must win over the copy, however long the copy waits
 * for its lock, and whatever the peer's clock says.  So the timestamps of the rows are reserved
 * before the request, which carries the latest of them.  The peer advances its clock past that, and
 * answers only when the transactions that were writing to the table have ended.
 *
 * That is not enough if a member was not asked, for its writes may still be on their way.  Nor is
 * it enough with the delete policy update_wins, where any write that a delete has not seen brings
 * the row back, or with *merge strategies*, the rules that merge a column as a counter or the like,
 * where a counter would add the copy to what it has counted.  Then the copy is not written to the
 * change log at all: its rows are *adopted*, with the row states (the metadata that records which
 * writes a row contains) that they have at the peer.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_COPY_COPIES_H
#define CVG_CORE_COPY_COPIES_H

#include "core/row/rowstate.h"

/* ---- the peer ---- */

/* Access to a table, implemented by the server and by the simulator. */
typedef struct CvgCopyAnswerOps
{
	/* Advance the node's clock, so that later writes get timestamps after "seen". */
	void		(*observe) (void *table, CvgStamp seen);

	/* Wait until the transactions that are writing to the table have ended. */
	void		(*await_writers) (void *table);

	/* Does the table have rows, or tombstones of deleted ones? */
	bool		(*has_had_rows) (void *table);

	/* Return a digest of the values of the table's rows; never empty. */
	CvgSlice	(*digest) (void *table);
} CvgCopyAnswerOps;

/*
 * Return this node's answer about one table: a digest of its rows, or an empty slice if the table
 * is not replicated here or has never had rows.  "stamp" is the timestamp in the request.
 */
extern CvgSlice cvg_copy_answer(const CvgCopyAnswerOps *ops, void *table, bool replicated,
								CvgStamp stamp);

/* ---- the node that calls replicate() ---- */

typedef struct CvgCopies CvgCopies;

/* Access to the peers and the local tables, implemented by the server and by the simulator. */
typedef struct CvgCopiesOps
{
	/* Reserve timestamps for all rows, and return a later one. */
	CvgStamp	(*reserve_stamps) (CvgCopies *c);

	/* Ask a peer, and store its answer for each table.  Returns false if it cannot be asked. */
	bool		(*ask) (CvgCopies *c, int peer, CvgSlice *answers);

	/* Is the peer a known member of the group? */
	bool		(*is_member) (CvgCopies *c, int peer);

	/* Return the digest of the local table's rows. */
	CvgSlice	(*digest) (CvgCopies *c, int table);
} CvgCopiesOps;

/* What the peers have answered about one table. */
typedef struct CvgCopy
{
	int			peer;			/* a peer that has the same rows; -1 if there is none */
	CvgSlice	digest;			/* of those rows */
} CvgCopy;

/* The state of one call of replicate().  Peers and tables are identified by their index. */
struct CvgCopies
{
	const CvgCopiesOps *ops;
	int			nmembers;		/* other than this node */
	int			npeers;
	int			ntables;
	bool		strategies;		/* a peer has merge strategies for these tables; set by ops->ask */

	/* set by cvg_copies_ask() */
	CvgStamp	stamp;			/* the result of ops->reserve_stamps */
	CvgCopy    *tables;			/* by table; palloc'ed */
	bool		all_asked;		/* the peers that answered are exactly the members */
	int			other_table;	/* after a refusal: the table that differs */
	int			other_peer;		/* after a refusal: the peer that has other rows */
};

/*
 * Ask all peers about the tables, and return whether they may be replicated.  Call this before
 * locking them, since a peer may be asking us the same.
 */
extern bool cvg_copies_ask(CvgCopies *c);

/* What to do with the existing rows of a table. */
typedef enum CvgCopyFate
{
	CVG_COPY_LOG,				/* log them as inserts, with the reserved timestamps */
	CVG_COPY_ADOPT,				/* take their values and states from CvgCopy.peer */
	CVG_COPY_CHANGED			/* refuse: adopting would lose writes made since we asked */
} CvgCopyFate;

/*
 * Return what to do with a table's rows.  Call this after cvg_copies_ask(), with the table locked
 * against writers.
 */
extern CvgCopyFate cvg_copy_fate(CvgCopies *c, int table, CvgOnDelete policy);

#endif							/* CVG_CORE_COPY_COPIES_H */
