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
 * Two rules govern repairs: a live row is somebody's write, however it was made, and no repair
 * undoes a delete.  So a row beside its tombstone is sent to the other nodes, a tombstone that one
 * node has lost is sent to it again, and if no node remembers a delete any more, a person decides.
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
	bool		vague;			/* the node's release reports no tombstone beside a row */
	CvgSlice	state;			/* empty if there is neither a tombstone nor a row with a state */
	CvgSlice	stable;			/* read after the row */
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
	CVG_KEEP_PROVEN,			/* automatic: repair only what clocks, or a tombstone beside the
								 * row, prove */
	CVG_KEEP_KNOWN,				/* also keep rows without a state where the other node has
								 * nothing */
	CVG_KEEP_HERE,
	CVG_KEEP_THERE
} CvgKeep;

/* The actions that repair a row in which we differ from a peer, as bits. */
#define CVG_REPAIR_RELOG_HERE		1	/* log our version again (storage/rows/relog.h) */
#define CVG_REPAIR_RELOG_THERE		2	/* ask the peer to log its version again */
#define CVG_REPAIR_WRITE		4	/* make a new write of our row, which wins over the peer's */
#define CVG_REPAIR_DELETE		8	/* delete our row */
#define CVG_REPAIR_ON_PEER		16	/* the write or delete has to be made on the peer */

/*
 * Return the actions that repair a difference, as CVG_REPAIR_ bits; 0 if a person must decide.
 * "here" must have been the first argument of cvg_row_difference().
 */
extern int	cvg_row_repair_actions(CvgDifference difference, const CvgRowView *here,
								   const CvgRowView *there, CvgKeep keep);

#endif							/* CVG_CORE_COPY_DIFFERENCE_H */
