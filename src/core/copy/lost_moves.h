/*-------------------------------------------------------------------------
 *
 * lost_moves.h
 *	  Leaving one live version of a row whose move a restored office has lost.
 *
 * Each half of a move (core/row/move_marks.h) comes back only if the branch that has it hands it in
 * (hand_in.h).  The insert alone would count the row twice, and the delete alone would lose it.  So
 * after each hand-in the office looks at the versions of the rows that it concerns, and mends them
 * with ordinary writes:
 *
 * - Of two live versions, the one that was just handed in is *removed*.  The other goes instead if
 *   it is older and a person has named the branch, or if it is a stand-in.  So a forged tag removes
 *   no other row that the office had.
 * - If none is live, and the latest has left by a lost move or archival, it is inserted again as a
 *   *stand-in*.  That undoes the move, until a branch hands in its other half.
 * - A row that the office has itself moved or archived, after the birth of a version, is accounted
 *   for.  That version is removed, and needs no stand-in.
 * - A row that somebody has really deleted gets no stand-in either.  But such a delete does not
 *   follow a move, so it is only reported if another version is live.
 *
 * Another row may have taken the key that a row has left:
 *
 * - Its hand-in *displaces* the version that the office has there.  That cannot stand in, so it
 *   goes on record, until another version is live.
 * - If the office has removed that version already, the delete *strikes* the other row too, since
 *   deletes win.  That row counts as live all the same, and is inserted again if it is to stay.
 *
 * A state does not say whether its delete was lost, and the next birth of its key ends its marks.
 * Nor does a row that has never moved say whether other versions exist.  So the office keeps
 * *notes* of what hand-ins have brought.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_COPY_LOST_MOVES_H
#define CVG_CORE_COPY_LOST_MOVES_H

#include "core/row/move_marks.h"

/* CvgMoveNote.deleted_at if a version was displaced.  This number is stored. */
#define CVG_DISPLACED	INT64CONST(-1)

/* What the office remembers about a row.  Of two notes about one delete, the first counts. */
typedef struct CvgMoveNote
{
	CvgStamp	deleted_at;		/* of a delete; 0 if a version with a tag was handed in */
	CvgLeaving	leaving;
	bool		is_lost;		/* the other half of that delete may be nowhere */
} CvgMoveNote;

/* What a row that is handed in brings. */
typedef struct CvgMoveNews
{
	bool		is_born;		/* a version that the office did not have */
	bool		was_live;		/* the office had a live version under this key */
	bool		is_struck;		/* it is live, but for the removal of another row */
	bool		displaces;		/* it has replaced another row, which may have left the key */
	int			nnotes;
	CvgMoveNote *notes;			/* palloc'ed, or NULL */
} CvgMoveNews;

/* The states of a key that is handed in. */
typedef struct CvgHandedKey
{
	CvgSlice	had;			/* the office's; may be empty */
	CvgSlice	handed_in;
	CvgSlice	merged;
	bool		had_other_row;	/* "had" has another tag */
} CvgHandedKey;

/* Would the removal of a double, in the state "removed", strike a later row of its key? */
extern bool cvg_removal_strikes(CvgSlice removed, CvgSlice later);

/*
 * Return what a key brings.  The row's versions have to be mended if there are notes, or if it is
 * born and has earlier notes.
 */
extern CvgMoveNews cvg_move_news(const CvgHandedKey *key);

/* What is to be done with a version.  All but the first go on record. */
typedef enum CvgVersionFate
{
	CVG_VERSION_STAYS,
	CVG_VERSION_REMOVED,		/* delete it, with the mark CVG_LEAVING_REMOVED */
	CVG_VERSION_STANDS_IN,		/* insert it again */
	CVG_VERSION_UNRECOVERED,	/* it would stand in, but nobody has its values */
	CVG_VERSION_VOIDED,			/* it would stand in, but another version was really deleted */
	CVG_VERSION_MISSED			/* it was really deleted, but another version is live */
} CvgVersionFate;

/* A row, quarantined row or tombstone of the office. */
typedef struct CvgRowVersion
{
	CvgSlice	state;			/* if it is struck, that of the hand-in */
	bool		is_born;		/* these two are from the CvgMoveNews of this hand-in, if any */
	bool		was_live;
	bool		has_values;

	/* the results */
	CvgVersionFate fate;
	CvgLeaving	leaving;		/* by which lost delete a tombstone has left */
} CvgRowVersion;

/* All that the office has of one row. */
typedef struct CvgMovedRow
{
	CvgRowVersion *versions;
	int			nversions;
	const CvgMoveNote *notes;	/* the oldest first, with those of this hand-in */
	int			nnotes;
	bool		is_named;		/* a person has named the branch that hands in */
} CvgMovedRow;

/* Set the fates of a row's versions.  Returns the live one that stays, or NULL. */
extern CvgRowVersion *cvg_mend_versions(const CvgMovedRow *row);

#endif							/* CVG_CORE_COPY_LOST_MOVES_H */
