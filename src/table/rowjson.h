/*-------------------------------------------------------------------------
 *
 * rowjson.h
 *	  Rows and keys as jsonb, for people to read.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_TABLE_ROWJSON_H
#define CVG_TABLE_ROWJSON_H

#include "compat.h"

#include "table/relinfo.h"

/*
 * Some columns of a row as jsonb, in the current context; 0 if none are
 * included.  Runs the column types' casts: call as the table's owner.
 */
extern Datum cvg_conflict_row(Relation rel, TupleTableSlot *slot, const bool *include);

/*
 * The columns of an image that the table has, as jsonb; 0 if nothing is known of the row.
 * What a column cannot have is there as text, where it came as such.  descriptor is
 * what the image refers to.  Both functions run the types' functions as the table's owner.
 */
extern Datum cvg_image_json(Relation relation, CvgRel *rel, CvgSlice image,
							const CvgDescriptor *descriptor);

/* A key as in a change; 0 in a table without a key, and if there is no such key here. */
extern Datum cvg_key_json(Relation relation, CvgRel *rel, CvgSlice key);

#endif							/* CVG_TABLE_ROWJSON_H */
