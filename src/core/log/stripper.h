/*-------------------------------------------------------------------------
 *
 * stripper.h
 *	  Removing from an entry all that a branch could not have read.
 *
 * That is first of all the changes outside its subset (subset.h).  But it is also the versions of a
 * row that the transaction has itself replaced, and which thus never committed.  In a group with
 * branches, a writer follows each further change of a row by a *restatement*: an insert of the row
 * as it is now, which other nodes find applied already.  A branch gets only the last one.  A
 * command may depend on the rows before it, so the last restatement before each command stays too,
 * unless the row ends up deleted.  Of a deleted row, a branch gets only the key and the bare state.
 *
 * A restatement can also be *late*: the row is inserted twice in succession, anywhere in the entry.
 * That replaces all its earlier versions, whatever commands lie between.
 *
 * So an entry is read twice.  The *survey* finds the restatements, and the second pass strips.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_LOG_STRIPPER_H
#define CVG_CORE_LOG_STRIPPER_H

#include "core/log/subset.h"

/*
 * What a branch gets beyond the rule of a table that the entry itself opens: the changes after the
 * note that says so, to rows that the same transaction has inserted.  These have no hidden past.
 */
typedef struct CvgOpened
{
	CvgRule		rule;
	uint32		note;			/* the result of cvg_survey_find_note() */
	CvgDot		since;			/* such a row was born on this replica, and no earlier */
} CvgOpened;

/* The stripping of one entry.  The caller sets the first four fields, and zeroes the others. */
typedef struct CvgStripper
{
	const CvgRule *rules;		/* for each descriptor; they may be narrowed after the survey */
	const CvgDescriptor *const *descs;	/* NULL for one that is unknown */
	int			nrules;
	const CvgOpened *opened;	/* NULL; after the survey it may be set, for each descriptor */

	/* the results of the survey */
	bool		alters;			/* more is to be done than the rules say */
	CvgBuf		notes;			/* the ids of the entry's notes, as slices */
	struct CvgRestated *restated;
	int			nrestated;
	int			max_restated;

	/* the present pass */
	uint64		kept;			/* number of changes so far */
	size_t		left;			/* bytes that are still to come of the last change */
	bool		keeps_last;
	CvgBuf		head;			/* the start of a change whose key has not come yet */
	uint32		commands;		/* how many there have been */
	uint32		notes_passed;
	uint64		last_row[2];	/* the hash of the last change's row */
	bool		last_is_insert;
} CvgStripper;

/* Survey the next bytes of an entry's changes.  These may begin and end within a change. */
extern void cvg_survey_changes(CvgStripper *s, CvgSlice bytes);

/* End the survey. */
extern void cvg_survey_changes_end(CvgStripper *s);

/* Return the place of a note among those that the survey has found, from 1; or else 0. */
extern uint32 cvg_survey_find_note(const CvgStripper *s, CvgSlice id);

/* After the survey, append to "out" what a branch gets of the next bytes of the changes. */
extern void cvg_strip(CvgStripper *s, CvgSlice bytes, CvgBuf *out);

/* Free what a stripper has allocated. */
extern void cvg_stripper_free(CvgStripper *s);

/*
 * Write the sealed body of a stripped entry into an empty buffer.  "body" is the original, with the
 * caller's changes or parts in place of its own.  If no change is left, neither are the
 * descriptors, except those that bring strategies.  descs[i] may be NULL.
 */
extern void cvg_stripped_body(const CvgEntryHeader *header, CvgBody body,
							  const CvgDescriptor *const *descs, CvgBuf *out);

#endif							/* CVG_CORE_LOG_STRIPPER_H */
