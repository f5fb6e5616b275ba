/*-------------------------------------------------------------------------
 *
 * hand_in.h
 *	  What becomes of a branch's rows when it is reinitialized.
 *
 * A branch (core/log/subset.h) that is reinitialized replaces its rows and its progress by those of
 * an office's snapshot, and takes a new replica id.  It *hands in* what the office lacks: it logs
 * those rows again, with the states that they had before the merge.  So a row that two branches
 * hand in counts once, and the office merges what the branch has merged.
 *
 * The dots of such a row may belong to entries that never arrive, and then no horizon ever covers
 * them.  A later reinitialization hands the row in again, which does no harm.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_COPY_HAND_IN_H
#define CVG_CORE_COPY_HAND_IN_H

#include "core/log/subset.h"

typedef enum CvgRowFate
{
	CVG_FATE_REPLACED,			/* the office's version takes its place */
	CVG_FATE_HANDED_IN,			/* it is logged again, and merged with the office's version */
	CVG_FATE_LOST				/* it is replaced, although the branch has an unsent write in it */
} CvgRowFate;

/* The branch, and what the office's snapshot says. */
typedef struct CvgHandIn
{
	CvgSlice	name;			/* of the branch */
	CvgSlice	horizons;		/* for each origin, up to where the office has its writes */
} CvgHandIn;

/* Return the fate of a row, tombstone or quarantined row.  "rule" is by the office's terms. */
extern CvgRowFate cvg_row_fate(const CvgHandIn *h, const CvgRule *rule, CvgSlice key,
							   CvgSlice state, CvgOnDelete on_delete);

#endif							/* CVG_CORE_COPY_HAND_IN_H */
