/*-------------------------------------------------------------------------
 *
 * label.h
 *	  The text of a label, which says whose a row is.
 *
 * A table that has no column fit to be its split column is split by a *label*, which a trigger
 * computes.  A label is a text[] exactly as PostgreSQL prints it:
 *
 *   {7}      the row of the branch that has the value 7, its *owner*
 *   {7,9}    likewise, and the branch with the value 9, its *reader*, may read it
 *   {NULL}   a row without a value
 *   {}       a row that only offices have
 *   {NULL,9} a row of the offices that has a reader
 *
 * Any other text is nobody's, also another spelling of these.  So each label has one spelling, and
 * labels and their elements compare as bytes.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CORE_LOG_LABEL_H
#define CVG_CORE_LOG_LABEL_H

#include "core/base/buf.h"

typedef enum CvgLabelKind
{
	CVG_LABEL_INVALID,
	CVG_LABEL_OFFICES,			/* {} and {NULL,9} */
	CVG_LABEL_NULL,				/* {NULL} */
	CVG_LABEL_OWNED
} CvgLabelKind;

/* A parsed label.  Its elements are as they are written, with any quotes; empty if absent. */
typedef struct CvgLabel
{
	CvgLabelKind kind;
	CvgSlice	owner;
	CvgSlice	reader;
} CvgLabel;

/* Is this the label {}? */
static inline bool
cvg_label_is_empty(CvgLabel label)
{
	return label.kind == CVG_LABEL_OFFICES && label.reader.len == 0;
}

/* Parse any bytes.  The result points into them. */
extern CvgLabel cvg_label_parse(CvgSlice text);

/* Append the text of a value as an element, in quotes if it needs them. */
extern void cvg_label_put_element(CvgBuf *out, CvgSlice value);

/* Append the text of a label.  An invalid one becomes {}. */
extern void cvg_label_put(CvgBuf *out, CvgLabel label);

/*
 * Return the label of a row that has two parents.  {NULL} yields to any other label, different
 * owners give {}, and a reader stays only if both have it.  An invalid label counts as {}.  More
 * parents may be combined in any order.
 */
extern CvgLabel cvg_label_combine(CvgLabel a, CvgLabel b);

/* Are the rows with these labels the same branch's, or of the same kind without one? */
extern bool cvg_label_owners_equal(CvgLabel a, CvgLabel b);

/* Are two labels the same? */
extern bool cvg_label_equal(CvgLabel a, CvgLabel b);

/*
 * Does a child take the label that its parents give it now, after one of them has moved from the
 * label "before"?  "others" is what the other parents give it.  A branch can hang its own row on
 * any parent, so a row that its parents did not explain stays its branch's.  It does not go to the
 * offices either, since the next move would hand it on from there.
 */
extern bool cvg_label_follows(CvgLabel child, CvgLabel before, CvgLabel others, CvgLabel computed);

#endif							/* CVG_CORE_LOG_LABEL_H */
