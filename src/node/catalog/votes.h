/*-------------------------------------------------------------------------
 *
 * votes.h
 *	  The tables behind decisions by majority: converge.votes, converge.bids and converge.guards.
 *
 * Some decisions, such as granting a lease, need a majority of the voting nodes
 * (core/majority/vote.h).  A voter keeps its votes in converge.votes, each under a name.
 *
 * A "guarded" index is kept unique across all nodes; converge.guards lists these indexes.  A value
 * of such an index is called a "place", and is identified by a hash.  A transaction that wants a
 * value sends the voters a "bid" for its place, which they keep in converge.bids.
 *
 * All functions that access a table need a transaction.
 *
 * A *vote* is a voter's stored state for one decision, such as who holds a lease; it is opaque
 * here.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_VOTES_H
#define CVG_CATALOG_VOTES_H

#include "node/compat.h"

#include "core/majority/bids.h"
#include "core/majority/vote.h"

/*
 * Return the callbacks through which core/majority/vote.h reads and writes votes and bids.  Use
 * them as the superuser, with SPI connected.
 */
extern CvgVoteStore cvg_votes(void);

/*
 * Serialize voting until the transaction ends, so that what a voter has read stays true until it
 * answers.
 */
extern void cvg_votes_lock(void);

/* Delete the bids of a replica id up to a timestamp.  Needs SPI. */
extern void cvg_bids_drop(const char *replica_id, CvgStamp upto);

/*
 * Set *oldest to a palloc'ed array with the timestamp of each replica id's oldest bid, and return
 * its length.  The places are 0.  Needs SPI.
 */
extern int	cvg_bids_oldest(CvgBid **oldest);

/* A row of converge.guards, which is an ordinary replicated table. */
typedef struct CvgGuardRow
{
	char	   *table;			/* the qualified name, as cvg_table_name() returns it */
	char	   *index;
	char	   *definition;		/* in the form of storage/quarantine/guarded.h */
} CvgGuardRow;

/* Is any index guarded? */
extern bool cvg_guards_exist(void);

/* Return the guards (CvgGuardRow *) of a table, or of all tables if "table" is NULL; palloc'ed. */
extern List *cvg_guard_rows(const char *table);

/*
 * Find the guard of an index by the index's name, which may be qualified.  Returns false if there
 * is none.  Otherwise sets *row, and sets *relid to the table, or to InvalidOid if that was
 * dropped.
 */
extern bool cvg_guard_find(const char *index, CvgGuardRow *row, Oid *relid);

/* Insert or update a guard, on all nodes.  Call as the superuser, with SPI connected. */
extern void cvg_guard_add(const char *table, const char *index, const char *definition);

/* Delete a guard, on all nodes. */
extern void cvg_guard_remove(const CvgGuardRow *row);

/* Return the OID of converge.guards, whose relcache entry is invalidated when guards change. */
extern Oid	cvg_guards_oid(void);

#endif							/* CVG_CATALOG_VOTES_H */
