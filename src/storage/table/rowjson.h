/*-------------------------------------------------------------------------
 *
 * rowjson.h
 *	  Rows and keys as jsonb, for people to read.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_TABLE_ROWJSON_H
#define CVG_TABLE_ROWJSON_H

#include "node/compat.h"

#include "storage/table/relinfo.h"
#include "storage/table/row_texts.h"

/*
 * Some columns of a row; 0 if none are included.  Runs the types' casts, so call it as the table's
 * owner.
 */
extern Datum cvg_conflict_row(Relation rel, TupleTableSlot *slot, const bool *include);

/* The JSON text of a value of a built-in type. */
extern char *cvg_value_json(Oid type, Datum value);

/*
 * The columns of an image that the table still has; 0 if the image or its descriptor is missing.
 * An invalid value is shown as text if it came as text.  This and the next function switch to the
 * table's owner themselves.
 */
extern Datum cvg_image_json(Relation relation, CvgRel *rel, CvgSlice image,
							const CvgDescriptor *descriptor);

/* Those columns as texts.  Call this as the table's owner. */
extern CvgRowTexts *cvg_image_texts(Relation relation, CvgRel *rel, CvgSlice image,
									const CvgDescriptor *descriptor);

/* A key as in a change; 0 in a table without a key, or if the key is unreadable. */
extern Datum cvg_key_json(Relation relation, CvgRel *rel, CvgSlice key);

#endif							/* CVG_TABLE_ROWJSON_H */
