/*-------------------------------------------------------------------------
 *
 * hand_in.h
 *	  What becomes of a branch's rows when it takes a copy of the office's.
 *
 * A branch (core/log/subset.h) replaces its rows by those of an office's snapshot when its terms
 * have changed, and when it is reinitialized.  No write may vanish in that.  So the branch *hands
 * in* what the office lacks: it logs those rows again, with the states that they had before the
 * merge.  A row that two branches hand in then counts once, and the office merges what the branch
 * has merged.  What it may not hand in, it records as a loss.
 *
 * The office's horizons do not prove that a write is in its row, since they also cover what it has
 * skipped.  They only tell a row that the office never had from one whose delete it has forgotten.
 *
 * The dots of a row that is handed in may belong to entries that never arrive, and then no horizon
 * ever covers them.  A later reinitialization hands the row in again, which does no harm.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_COPY_HAND_IN_H
#define CVG_CORE_COPY_HAND_IN_H

#include "core/log/subset.h"

/* In all but CVG_FATE_HANDED_IN, the office's version takes the row's place. */
typedef enum CvgRowFate
{
	CVG_FATE_REPLACED,			/* nothing is lost */
	CVG_FATE_HANDED_IN,			/* it is logged again, and merged with the office's version */
	CVG_FATE_FORGOTTEN,			/* the office has presumably deleted it, and forgotten that */
	CVG_FATE_UNCAPTURED,		/* it has values that no logged write accounts for */
	CVG_FATE_REFUSED,			/* it has an unsent write of the branch, which the terms forbid */
	CVG_FATE_UNRECOVERED		/* it has another node's write, which the office has lost */
} CvgRowFate;

/* The branch, and what the office's snapshot says. */
typedef struct CvgHandIn
{
	CvgSlice	name;			/* of the branch */
	CvgSlice	horizons;		/* for each origin, up to where the office has had its writes */
	CvgSlice	dumped_stable;	/* the stable clock of the dump that it comes from, or empty */
	bool		is_ahead;		/* the branch has applied entries of others that the office lacks */
	bool		trusts_others;	/* the office has had all writes but the branch's own */
} CvgHandIn;

/* A row, tombstone or quarantined row of the branch that the copy does not have as it is. */
typedef struct CvgDifferingRow
{
	CvgSlice	key;
	CvgSlice	state;			/* empty if it was written while nothing was captured */
	CvgSlice	theirs;			/* the state in the copy; empty if that lacks the key */
	bool		other_values;	/* both are live, and their values differ */
	CvgOnDelete on_delete;
} CvgDifferingRow;

/*
 * Return the fate of a row.  "rule" is by the office's terms.  A row that is handed in while
 * "theirs" is empty may be handed in whatever the copy has.
 */
extern CvgRowFate cvg_row_fate(const CvgHandIn *h, const CvgRule *rule, const CvgDifferingRow *row);

#endif							/* CVG_CORE_COPY_HAND_IN_H */
