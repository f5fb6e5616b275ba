/*-------------------------------------------------------------------------
 *
 * replace_rows.h
 *	  Replacing this node's version of rows with that of another node.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_APPLY_REPLACE_ROWS_H
#define CVG_APPLY_REPLACE_ROWS_H

#include "node/compat.h"

#include "core/copy/sums.h"
#include "nodes/pg_list.h"

/* A row to replace.  In a CvgFetchAnswer, "found" is 1 for a row. */
typedef struct CvgReplacement
{
	CvgSlice	key;
	CvgFetchAnswer ours;		/* as it was compared */
	CvgFetchAnswer theirs;
	bool		is_damage;		/* record our version as a loss */
	bool		contests;		/* a missing row: quarantine it if another has taken its value */
	bool		done;			/* set by cvg_replace_rows() */
} CvgReplacement;

/* Return a palloc'ed CvgReplacement with copies of its arguments. */
extern CvgReplacement *cvg_replacement(CvgSlice key, const CvgFetchAnswer *ours,
									   const CvgFetchAnswer *theirs);

/*
 * Carry out a list of CvgReplacements, and log nothing.  A row is skipped if it has changed since
 * it was compared, is quarantined, or would violate a constraint.  The caller has locked the table
 * and its partitions against writers.
 */
extern void cvg_replace_rows(Oid rootid, List *replacements);

#endif							/* CVG_APPLY_REPLACE_ROWS_H */
