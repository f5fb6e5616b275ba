/*-------------------------------------------------------------------------
 *
 * uncaptured.h
 *	  Writes to replicated tables that our triggers do not see.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CAPTURE_UNCAPTURED_H
#define CVG_CAPTURE_UNCAPTURED_H

#include "compat.h"

#include "utility.h"
#include "utils/reltrigger.h"

/*
 * A statement is about to write to a relation with these triggers.  ERROR while
 * a change of another node is applied.
 */
extern void cvg_uncaptured_check(Relation rel, const TriggerDesc *triggers);

/* Utility hook: cvg_uncaptured_check() for the tables that COPY and TRUNCATE write to. */
extern void cvg_uncaptured_utility(CvgUtility *u);

#endif							/* CVG_CAPTURE_UNCAPTURED_H */
