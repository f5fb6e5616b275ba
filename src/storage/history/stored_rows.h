/*-------------------------------------------------------------------------
 *
 * stored_rows.h
 *	  Reading a row that is stored outside its table, whatever migrations have run since.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_HISTORY_STORED_ROWS_H
#define CVG_HISTORY_STORED_ROWS_H

#include "node/compat.h"

#include "executor/tuptable.h"
#include "storage/table/relinfo.h"

/* Return the definition that an image was written with; NULL if it is empty, or that is unknown. */
extern const CvgDescriptor *cvg_image_definition(const CvgRel *rel, CvgSlice bytes);

/*
 * Return the values that an image, written with the definition "desc", has for the present columns
 * of a table or partition.  An element is NULL if it has none.  A value that could not be converted
 * is text, or is otherwise not valid for its column.  Columns that were added since get their
 * values only if "state", the row's state, is not empty.  ERROR if the image is damaged.
 */
extern const CvgValue **cvg_image_values(CvgRel *rel, CvgSlice bytes, const CvgDescriptor *desc,
										 CvgSlice state);

/*
 * Fill a virtual slot with those values, and with nulls for those that are missing or could not be
 * converted.  Returns false if a key column is among these.
 */
extern bool cvg_image_to_slot(CvgRel *rel, CvgSlice bytes, CvgSlice state, TupleTableSlot *slot);

#endif							/* CVG_HISTORY_STORED_ROWS_H */
