/*-------------------------------------------------------------------------
 *
 * contents.h
 *	  Between the values of columns, and their contents as core/facts/fact_cell.h describes them.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_MERGE_CONTENTS_H
#define CVG_MERGE_CONTENTS_H

#include "node/compat.h"

#include "core/facts/fact_cell.h"
#include "storage/table/relinfo.h"

/* Return the shape that a column's values have as sequences, or as members; or CVG_SHAPE_NONE. */
extern CvgShape cvg_column_shape(const CvgRelColumn *col, bool is_sequence);

/*
 * Has a value no parts of this shape?  That is so for NULL, for JSON of another kind, and as a list
 * for an array that has several dimensions or does not begin at 1.
 */
extern bool cvg_is_opaque(const CvgRelColumn *col, CvgShape shape, NullableDatum value);

extern CvgContent cvg_content_of(const CvgRelColumn *col, CvgShape shape, NullableDatum value);

/* Return the value with a content.  A set is sorted. */
extern Datum cvg_content_value(const CvgRelColumn *col, CvgShape shape, CvgSlice content);

/*
 * Set write->old and write->new from two detoasted values, which are NULL or have its shape.  The
 * values of members say only whether they differ.  Unless "with_all", equal ones may be left out.
 */
extern void cvg_contents_to_write(const CvgRelColumn *col, const NullableDatum *values,
								  bool with_all, CvgFactWrite *write);

/* Return a text of a content in the server's encoding.  A CvgRecodeFn. */
extern CvgSlice cvg_content_recode(CvgSlice text);

#endif							/* CVG_MERGE_CONTENTS_H */
