/*-------------------------------------------------------------------------
 *
 * adopt.h
 *	  What adopt.c offers to the rest of this folder; ids.h has its other functions.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_IDS_ADOPT_H
#define CVG_IDS_ADOPT_H

#include "schema/ids/sequence.h"

/* Move a sequence past the ids in all replicated tables that use it. */
extern void cvg_ids_pass_rows(Oid sequence);

/*
 * Return the bound (core/schema/id_values.h) after the ids in all replicated tables that use a
 * sequence, or CVG_ID_NO_BOUND if there are none.
 */
extern int64 cvg_ids_after_rows(CvgSequence *seq);

/* Change to a sequence offset that this node had before it was restored.  Asks no peer. */
extern void cvg_ids_resume_share(int number);

#endif							/* CVG_IDS_ADOPT_H */
