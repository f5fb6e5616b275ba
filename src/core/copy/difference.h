/*-------------------------------------------------------------------------
 *
 * difference.h
 *	  Deciding whether two nodes differ in a row while writes go on.
 *
 * Each node reports its horizon, up to which it has applied every write, and then
 * what it has of the row.  If one of them lacks a write that its horizon does not
 * cover, the write is on its way.  If the horizon covers it, the write was lost.
 *
 * A tombstone that either stable clock covers counts as absent.  If one node has the
 * row and the other has nothing, and the latter's stable clock covers the row, then it
 * was either deleted and forgotten, or lost; no clock can tell which.  Even that holds
 * only if the row was read last, since a row read before its delete proves nothing.
 *
 * A row written behind the extension's back has no clock.  A row can also exist beside
 * its tombstone, which none of our writes causes: somebody has put it back.
 *
 * Two rules govern repairs: a live row is somebody's write, however it was made, and no
 * repair undoes a delete.  So a row beside its tombstone is sent to the others, a
 * tombstone that one node has lost comes back, and if no node remembers a delete any
 * more, a person decides.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_COPY_DIFFERENCE_H
#define CVG_CORE_COPY_DIFFERENCE_H

#include "core/row/rowstate.h"

/* One node's view of a row. */
typedef struct CvgSight
{
	CvgSlice	horizon;		/* vclock of stamps; read first */
	bool		deleted;		/* there is a tombstone, and this is its state */
	bool		by_hand;		/* there is a row without a state, written behind the extension's
								 * back */
	bool		vague;			/* of an older release, which shows no tombstone beside a row */
	CvgSlice	state;			/* empty: neither a tombstone nor a row with a clock */
	CvgSlice	stable;			/* vclock of stamps; read last */
} CvgSight;

typedef enum CvgDifference
{
	CVG_DIFFERS_NOT,			/* equal clocks: the rows are the same */
	CVG_DIFFERS_YET,			/* something is on its way: look again */
	CVG_LOST_FIRST,				/* a write that the second node has was lost at the first */
	CVG_LOST_SECOND,
	CVG_LOST_BOTH,				/* each has lost something that the other has */
	CVG_GONE,					/* one has the row, the other had it or never got it */
	CVG_DIFFERS_CONTENT			/* for callers that compare values: both have the row, and they are
								 * not the same */
} CvgDifference;

/* The second view must have been taken after the first. */
extern CvgDifference cvg_row_difference(const CvgSight *first, const CvgSight *second);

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

/*
 * Repairs for a row in which we differ from a peer, as bits.  None means that a person must decide.
 */
#define CVG_MEND_SAY		1	/* we log what we have of it again (storage/table/relog.h), */
#define CVG_MEND_ASK		2	/* the peer does; */
#define CVG_MEND_WRITE		4	/* our row is written anew, over what the peer has, */
#define CVG_MEND_REMOVE		8	/* or deleted; */
#define CVG_MEND_THERE		16	/* the peer has to do that */

/* "here" must have been the first argument of cvg_row_difference(). */
extern int	cvg_row_mend(CvgDifference difference, const CvgSight *here, const CvgSight *there,
						 CvgKeep keep);

#endif							/* CVG_CORE_COPY_DIFFERENCE_H */
