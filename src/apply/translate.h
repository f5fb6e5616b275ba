/*-------------------------------------------------------------------------
 *
 * translate.h
 *	  Changes and rows of another definition of a table, as ones of today's.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_APPLY_TRANSLATE_H
#define CVG_APPLY_TRANSLATE_H

#include "compat.h"

#include "apply/rowstore.h"

typedef struct CvgTranslation CvgTranslation;

/* Are a foreign descriptor's columns ours, all of them, as they are now? */
extern bool cvg_same_definition(const CvgDescriptor *ours, const CvgDescriptor *theirs);

/*
 * How to read what was written with a definition that differs from ours, by what
 * is recorded of this table; NULL if nothing is.  Lives in the current
 * context.  What this table never had is ahead of this node: if strict, an
 * ERROR, and passed over otherwise.  foreign: numbers of columns that are other ones there, by
 * whatever name.
 */
extern CvgTranslation *cvg_translation(CvgStore *store, const CvgDescriptor *theirs,
									   const Bitmapset *foreign, bool strict);

/* ERROR unless both definitions name rows by the same columns. */
extern void cvg_translation_check_key(const CvgTranslation *t);

/* Columns of ours about which the other definition says nothing. */
extern bool cvg_translation_lacks(const CvgTranslation *t, int column);

/*
 * The change as one of our own definition, in "out", which is reused; the rest
 * is in the current context.
 */
extern void cvg_translate_change(CvgTranslation *t, const CvgChange *change, CvgChange *out);

/* Translate a row's state, or its image, to our own definition. */
extern CvgSlice cvg_translate_state(const CvgTranslation *t, CvgSlice state);
extern void cvg_translate_image(CvgTranslation *t, CvgSlice state, CvgImage *image);

#endif							/* CVG_APPLY_TRANSLATE_H */
