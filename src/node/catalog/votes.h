/*-------------------------------------------------------------------------
 *
 * votes.h
 *	  The tables of majorities: this node's votes and bids, and converge.guards.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_VOTES_H
#define CVG_CATALOG_VOTES_H

#include "node/compat.h"

#include "core/majority/bids.h"
#include "core/majority/vote.h"

/* The store for core/majority/vote.h.  Use it as the superuser, with SPI connected. */
extern CvgVoteStore cvg_votes(void);

/*
 * Serialize voting until the transaction ends, so that what a voter has read stays true until it
 * answers.
 */
extern void cvg_votes_lock(void);

/* Is the table there?  Not before ALTER EXTENSION UPDATE. */
extern bool cvg_bids_exist(void);

/* Delete a replica's bids up to a stamp; get the oldest bid of each replica. */
extern void cvg_bids_drop(const char *replica_id, CvgStamp upto);
extern int	cvg_bids_oldest(CvgBid **oldest);

/*
 * A guarded index.  converge.guards is an ordinary replicated table, and names tables as
 * cvg_table_name() does.
 */
typedef struct CvgGuardRow
{
	char	   *table;
	char	   *index;
	char	   *definition;		/* in the form of storage/table/guarded.h */
} CvgGuardRow;

/* Is any index guarded? */
extern bool cvg_guards_exist(void);

/* The guards of a table, or all if it is NULL; palloc'ed. */
extern List *cvg_guard_rows(const char *table);

/*
 * Find the guard of an index by its optionally qualified name; false if there is none.  *relid is
 * set to its table, or InvalidOid if that was dropped.
 */
extern bool cvg_guard_find(const char *index, CvgGuardRow *row, Oid *relid);

/* Both changes are replicated.  Call cvg_guard_add() as the superuser, with SPI connected. */
extern void cvg_guard_add(const char *table, const char *index, const char *definition);
extern void cvg_guard_remove(const CvgGuardRow *row);

/* The table's OID, invalidated when guards change; InvalidOid before ALTER EXTENSION UPDATE. */
extern Oid	cvg_guards_oid(void);

#endif							/* CVG_CATALOG_VOTES_H */
