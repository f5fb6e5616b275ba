/*-------------------------------------------------------------------------
 *
 * translate.h
 *	  Translating changes and rows from another definition of a table to the present one.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_APPLY_TRANSLATE_H
#define CVG_APPLY_TRANSLATE_H

#include "node/compat.h"

#include "replication/apply/rowstore.h"
#include "schema/history/first_value.h"

typedef struct CvgTranslation
{
	const CvgDescriptor *theirs;
	CvgRel	   *ours;			/* of the root */
	int		   *to;				/* column there -> column here; negative: dropped here */
	bool		drops;			/* is there such a column? */
	struct Retype **retype;		/* by column there; NULL: the type is the same */
	bool	   *lacks;			/* by column here: nothing is known of it */
	CvgFill    *fills;			/* by column here: what rows got when it was added, */
	bool	   *filled;			/* if that is known */
	struct Retype **fill_retype;	/* by our column: if that value is of a former type */
	int			nmoves;
	CvgUnitMove *moves;
	int			ncell_moves;	/* more of them, for states with values that merge */
} CvgTranslation;

/*
 * Work out how to read what was written with another definition; allocated in the current context.
 * NULL if it does not differ from ours, or the table has no recorded history.  A column that this
 * table never had is an ERROR if strict, and is passed over otherwise.  foreign: attribute numbers
 * of columns that are different columns there, whatever their names.  Call it as the table's owner.
 */
extern CvgTranslation *cvg_translation(CvgStore *store, const CvgDescriptor *theirs,
									   const Bitmapset *foreign, bool strict);

/* Translate a change into "out", which is reused; what that points to is in the current context. */
extern void cvg_translate_change(CvgTranslation *t, const CvgChange *change, CvgChange *out);

/* Translate a row's state, or its image, to our own definition. */
extern CvgSlice cvg_translate_state(const CvgTranslation *t, CvgSlice state);
extern void cvg_translate_image(CvgTranslation *t, CvgSlice state, CvgImage *image);

/* Errors about a column of the origin's table; "what" is the property that differs. */
pg_noreturn extern void cvg_raise_column_missing(const CvgDescriptor *theirs, const CvgColumn *col);
pg_noreturn extern void cvg_raise_column_differs(const CvgDescriptor *theirs, const CvgColumn *col,
												 const char *what, CvgSlice here, CvgSlice there);

#endif							/* CVG_APPLY_TRANSLATE_H */
