/*-------------------------------------------------------------------------
 *
 * old_edited.h
 *	  Values that are merged edit by edit: the strategies "text" and "list".
 *
 * core/row/old_edits.h keeps the history, and knows a value only as a number of items.  Here they
 * are the bytes of a text in UTF-8, or the elements of an array or JSON array.
 *
 * Only the cells of 0.8.0 and earlier need this file (core/row/old_cells.h).
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_STORAGE_MERGE_OLD_EDITED_H
#define CVG_STORAGE_MERGE_OLD_EDITED_H

#include "node/compat.h"

#include "core/row/old_edits.h"
#include "core/row/rowstate.h"
#include "storage/table/relinfo.h"

/* Return the beginning of the history in a cell; zeroes if it has none. */
extern CvgEditsHead cvg_edited_head(const CvgCellView *view);

/* Describe a write to a column.  Without oldslot it is a whole write. */
extern const CvgEditWrite *cvg_edited_write(const CvgRelColumn *col, TupleTableSlot *oldslot,
											TupleTableSlot *newslot);

/*
 * Return the state that an update sends.  written[] says which units it has written.  Where only
 * the inserted items are to be sent, they are put into inserted[], which is indexed by units too.
 */
extern CvgSlice cvg_edited_brief(CvgRel *rel, CvgSlice state, TupleTableSlot *slot,
								 const bool *written, Datum *inserted);

/* Put a column's merged value together from those of two sides; false if they do not fit. */
extern bool cvg_edited_splice(const CvgRelColumn *col, const NullableDatum *sides,
							  const CvgSplice *how, Datum *result);

#endif							/* CVG_STORAGE_MERGE_OLD_EDITED_H */
