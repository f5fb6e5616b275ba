/*-------------------------------------------------------------------------
 *
 * adopt.h
 *	  What adopt.c offers to the rest of this folder.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_IDS_ADOPT_H
#define CVG_IDS_ADOPT_H

#include "schema/ids/sequence.h"

#define CVG_SHARE_HINT \
	"Call converge.own_sequences(1, 16) on this node, converge.own_sequences(2, 16) on the next, " \
	"and so on."

/* Move a sequence past the rows of all replicated tables that use it. */
extern void cvg_ids_pass_rows(Oid sequence);

/* The bound after those rows. */
extern int64 cvg_ids_after_rows(CvgSequence *seq);

/* Change to an id share that this node had before it was restored.  Asks no peer. */
extern void cvg_ids_resume_share(int number);

#endif							/* CVG_IDS_ADOPT_H */
