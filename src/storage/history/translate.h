/*-------------------------------------------------------------------------
 *
 * translate.h
 *	  Translating changes and rows from another definition of a table to the present one.
 *
 * "Theirs" and "there" refer to the definition (*descriptor*) that a change was written with,
 * "ours" and "here" to the table's present one.  Columns are numbered as in the two descriptors.  A
 * *fill* is the value that existing rows got for an added column.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_HISTORY_TRANSLATE_H
#define CVG_HISTORY_TRANSLATE_H

#include "node/compat.h"

#include "nodes/execnodes.h"
#include "storage/history/first_value.h"

/* How to convert changes from one other definition of a table. */
typedef struct CvgTranslation
{
	const CvgDescriptor *theirs;
	CvgRel	   *ours;			/* of the root table */
	EState	   *estate;			/* runs the conversions */
	int		   *to;				/* column there -> column here; negative: dropped here */
	bool		drops;			/* is any of their columns dropped here? */
	struct Retype **retype;		/* by column there; NULL: the type is the same */
	bool	   *lacks;			/* by column here: they do not send it, and we have no fill */
	CvgFill    *fills;			/* by column here: the value that rows got when it was added */
	bool	   *filled;			/* by column here: is there such a fill? */
	struct Retype **fill_retype;	/* by column here: set if the fill has a former type */
	int			nmoves;
	CvgUnitMove *moves;			/* which of their units in a row state become which of ours */
	int			ncell_moves;	/* number of moves, including those that are needed only for a state
								 * that contains values */
} CvgTranslation;

/*
 * Work out how to convert what was written with the definition "theirs".  The result is allocated
 * in the current context.  Returns NULL if that definition does not differ from ours, or the table
 * has no recorded history.  Call as the table's owner.
 *
 * A column that our table never had is an ERROR if "strict", and is skipped otherwise.  "foreign"
 * has the attribute numbers of our columns that are known to be different columns there, whatever
 * their names.
 */
extern CvgTranslation *cvg_translation(CvgRel *ours, EState *estate, const CvgDescriptor *theirs,
									   const Bitmapset *foreign, bool strict);

/*
 * Return t->to as it applies to a change.  An update of a CRDT column that has an ordinary type
 * here has only a delta, which cannot be converted, so that column counts as dropped.
 */
extern const int *cvg_translation_targets(const CvgTranslation *t, CvgOp op);

/*
 * Translate a change into *out.  What that points to is in the current context or in the original.
 */
extern void cvg_translate_change(CvgTranslation *t, const CvgChange *change, CvgChange *out);

/*
 * Return the key of a stored row in our types.  Both keys must have the same columns.  If the
 * conversion fails with whatever error, the result cannot be decoded.
 */
extern CvgSlice cvg_translate_key(CvgTranslation *t, CvgSlice key);

/* Does any of their columns have another type here, or recomputed values? */
extern bool cvg_translation_converts(const CvgTranslation *t);

/* May two of their keys become equal here? */
extern bool cvg_translation_may_fold_keys(const CvgTranslation *t);

/* Return a row state with their units renamed to ours.  The result may be the argument itself. */
extern CvgSlice cvg_translate_state(const CvgTranslation *t, CvgSlice state);

/*
 * Translate all values of a row in place.  "state" is the row's state, from which the values of
 * added columns may be derived.
 */
extern void cvg_translate_image(CvgTranslation *t, CvgSlice state, CvgImage *image);

/* Raise an ERROR: a column of the origin's table does not exist here. */
pg_noreturn extern void cvg_raise_column_missing(const CvgDescriptor *theirs, const CvgColumn *col);

/* Raise an ERROR: a column differs between the nodes in the property "what", such as "type". */
pg_noreturn extern void cvg_raise_column_differs(const CvgDescriptor *theirs, const CvgColumn *col,
												 const char *what, CvgSlice here, CvgSlice there);

#endif							/* CVG_HISTORY_TRANSLATE_H */
