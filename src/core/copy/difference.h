/*-------------------------------------------------------------------------
 *
 * difference.h
 *	  Deciding whether two nodes differ in a row while writes go on, and how to repair the row.
 *
 * The functions that compare and repair tables (api/compare) call this for each suspicious row.
 * To *relog* a row is to write it to the change log again with its present state, which is no new
 * write.
 *
 * Each node reports its horizon, and then what it has of the row.  If one node lacks a write that
 * its horizon does not cover, the write is still on its way.  If the horizon covers it, the write
 * was lost.
 *
 * A tombstone that either stable clock covers counts as absent.  If one node has the
 * row and the other has nothing, and the latter's stable clock covers the row, then it
 * was either deleted and forgotten, or lost; no clock can tell which.  Even that holds
 * only if the row was read last, since a row read before its delete proves nothing.
 *
 * A row that was written bypassing the extension, *by hand*, has no state.  A row can also exist
 * beside its tombstone, which none of our writes causes: somebody has put the row back.
 *
 * Nothing automatic undoes a delete.  A tombstone that one node has lost is sent to it again.  A
 * row beside its tombstone is sent to the other nodes only when a person asks for that.
 *
 * What clocks cannot decide is put to a vote, among the nodes that *vouch* for the table: it
 * is not in doubt (node/catalog/doubts.h), and is defined as on the node that asks.  If more than
 * half of all nodes with data have one other version, that node's own is damaged.  It takes theirs,
 * and sends nothing.  So a vote never changes another node.  Nor does it touch a row of which
 * nothing shows that it was ever replicated, since that may be its only copy.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_COPY_DIFFERENCE_H
#define CVG_CORE_COPY_DIFFERENCE_H

#include "core/row/rowstate.h"

/* One node's view of a row. */
typedef struct CvgRowView
{
	CvgSlice	horizon;		/* read before the row */
	bool		deleted;		/* there is a tombstone, and "state" is its state */
	bool		by_hand;		/* there is a row without a state */
	CvgSlice	state;			/* empty if there is neither a tombstone nor a row with a state */
	CvgSlice	stable;			/* read after the row */
	bool		vouches;		/* only damage can make its table differ */
	bool		by_default;		/* "state" is the default state, which any row gets that has none */
} CvgRowView;

/* The result of comparing two views of a row. */
typedef enum CvgDifference
{
	CVG_ROWS_EQUAL,			/* equal clocks: the rows are the same */
	CVG_ROWS_IN_FLIGHT,			/* a write may be on its way: compare again later */
	CVG_LOST_FIRST,				/* a write that the second node has was lost at the first */
	CVG_LOST_SECOND,			/* a write that the first node has was lost at the second */
	CVG_LOST_BOTH,				/* each has lost something that the other has */
	CVG_GONE,					/* one has the row; the other has deleted and forgotten it, or never
								 * got it */
	CVG_DIFFERS_CONTENT			/* for callers that compare values: both have the row, and they are
								 * not the same */
} CvgDifference;

/*
 * Compare two nodes' views of a row by their clocks.  The second must have been read after the
 * first.
 */
extern CvgDifference cvg_row_difference(const CvgRowView *first, const CvgRowView *second);

/* Which version a repair keeps. */
typedef enum CvgKeep
{
	CVG_KEEP_PROVEN,			/* automatic: repair only what clocks prove */
	CVG_KEEP_KNOWN,				/* also keep rows that were written by hand, and deletes that
								 * damage has undone */
	CVG_KEEP_HERE,
	CVG_KEEP_THERE
} CvgKeep;

/* The actions that repair a row in which we differ from a peer, as bits. */
#define CVG_REPAIR_RELOG_HERE		1	/* log our version again (storage/rows/relog.h) */
#define CVG_REPAIR_RELOG_THERE		2	/* ask the peer to log its version again */
#define CVG_REPAIR_WRITE		4	/* make a new write of our row, which wins over the peer's */
#define CVG_REPAIR_DELETE		8	/* delete our row */
#define CVG_REPAIR_ON_PEER		16	/* the write has to be made on the peer */
#define CVG_REPAIR_TAKE			32	/* first replace our version with the peer's, only here */
#define CVG_REPAIR_BURY			64	/* log a delete of the peer's row, which we do not have */

/*
 * Return the actions that repair a difference, as CVG_REPAIR_ bits; 0 if a person must decide.
 * "here" must have been the first argument of cvg_row_difference().
 */
extern int	cvg_row_repair_actions(CvgDifference difference, const CvgRowView *here,
								   const CvgRowView *there, CvgKeep keep);

/* Is the peer's version of a row that differs a vote against ours? */
extern bool cvg_row_is_vote(CvgDifference difference, const CvgRowView *here,
							const CvgRowView *there);

/* Does the peer have a replicated row of which we have nothing? */
extern bool cvg_row_is_missing(const CvgRowView *here, const CvgRowView *there);

/* Do so many votes for one version decide, in a group with so many nodes that have data? */
static inline bool
cvg_votes_decide(int votes, int nodes)
{
	return votes * 2 > nodes;
}

/*
 * Is a vote still good?  Not if our stable clock has passed the voter's horizon since: we may have
 * applied and forgotten a delete that the voter did not have yet.
 */
extern bool cvg_vote_is_current(CvgSlice horizon, CvgSlice stable);

/* The most rows of a table that a vote may replace. */
#define CVG_MAX_OUTVOTED	1000

/* Can an accident explain that so many of a table's rows are outvoted?  Else a person decides. */
static inline bool
cvg_may_be_accident(int64 outvoted, int64 rows)
{
	return outvoted <= Min(Max(rows / 4, 100), CVG_MAX_OUTVOTED);
}

#endif							/* CVG_CORE_COPY_DIFFERENCE_H */
