/*-------------------------------------------------------------------------
 *
 * rowjson.h
 *	  Converting rows and keys to jsonb, for people to read.
 *
 * The records of conflicts and the views of quarantined rows show rows this way.  A row becomes an
 * object with a member for each column.  The functions that return a Datum return 0 if there is
 * nothing to show.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_LOSS_ROWJSON_H
#define CVG_LOSS_ROWJSON_H

#include "node/compat.h"

#include "storage/rows/row_texts.h"
#include "storage/table/relinfo.h"

/*
 * Return the columns of a row for which include[attnum - 1] is true, or 0 if there are none.  This
 * runs the types' casts to json, so call it as the table's owner.
 */
extern Datum cvg_conflict_row(Relation rel, TupleTableSlot *slot, const bool *include);

/*
 * Likewise for a caller that is not retried with cvg_invalid_allowed: a value that jsonb cannot
 * hold is always shown as text.  Returns 0 if even that fails.  Uses a subtransaction.
 */
extern Datum cvg_careful_row(Relation rel, TupleTableSlot *slot, const bool *include);

/* Return a value of a built-in type as a palloc'ed JSON text. */
extern char *cvg_value_json(Oid type, Datum value);

/*
 * Return what an image has for the table's present columns, or 0 if the image is empty or the
 * descriptor is NULL.  An invalid value is shown as text if it arrived as text, and otherwise as
 * null.  The conversion to jsonb runs as the table's owner.
 */
extern Datum cvg_image_json(Relation relation, CvgRel *rel, CvgSlice image,
							const CvgDescriptor *descriptor);

/*
 * Return the columns of an image that the table still has, as texts.  Call this as the table's
 * owner.
 */
extern CvgRowTexts *cvg_image_texts(Relation relation, CvgRel *rel, CvgSlice image,
									const CvgDescriptor *descriptor);

/*
 * Return a key that is encoded as in a change, or 0 if the table has no key or the key is
 * unreadable.  The conversion to jsonb runs as the table's owner.
 */
extern Datum cvg_key_json(Relation relation, CvgRel *rel, CvgSlice key);

#endif							/* CVG_LOSS_ROWJSON_H */
