/*-------------------------------------------------------------------------
 *
 * fates.h
 *	  Handing in or recording the rows of a branch that a copy replaces.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_BRANCH_FATES_H
#define CVG_BRANCH_FATES_H

#include "node/compat.h"

#include "core/copy/hand_in.h"
#include "group/branch/rekeyed_rows.h"
#include "group/branch/replace.h"

/* What is known about a copy, and what has become of the rows. */
typedef struct CvgFates
{
	CvgHandIn	core;
	CvgStamp	sent_until;		/* if not 0, our later writes are on their way, and stay */
	int64		handed_in;		/* rows */
	int64		recorded;
	const CvgRekeyed *rekeyed;	/* or NULL */
} CvgFates;

/*
 * Replace the rows of locked tables of users (OIDs) by the copy's, and carry out the fate of each
 * that differs.  The terms must be the office's by now.
 */
extern void cvg_replace_users_rows(CvgCopy *copy, List *tables, CvgFates *fates);

/*
 * Record the rows that a restored office brings back, although they were deleted here so long ago
 * that the delete is forgotten.  Call while the terms are still the branch's own.
 */
extern void cvg_record_revived_rows(const char *peer, CvgFates *fates);

#endif							/* CVG_BRANCH_FATES_H */
