/*-------------------------------------------------------------------------
 *
 * crdt_column.h
 *	  Columns of CRDT types in replicated tables: what a write makes of the
 *	  values assigned to them, and their deltas.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_TABLE_CRDT_COLUMN_H
#define CVG_TABLE_CRDT_COLUMN_H

#include "compat.h"

#include "core/crdt/crdt.h"
#include "table/relrow.h"

/* Let updates of CRDT values draw their dots from this node's clock. */
extern void cvg_dot_source_init(void);

/* The operations of a column type, NULL if it is none of ours; a catalog lookup. */
extern const CvgCrdtOps *cvg_crdt_of_type(Oid type);

/*
 * A value of a CRDT column; no bytes for NULL, which is the bottom: less than
 * the empty value of the type, and gone once there was another.
 */
typedef CvgSlice CvgCrdtValue;

extern CvgCrdtValue cvg_crdt_slot_value(const CvgRelColumn *col, TupleTableSlot *slot);
extern Datum cvg_crdt_datum(CvgCrdtValue value, bool *isnull);

/* Merge; allocates in the current context unless one of them is the result. */
extern CvgCrdtValue cvg_crdt_merge_values(CvgCrdtValue a, CvgCrdtValue b);

/*
 * A row is inserted.  old_image: of the tombstone or quarantined row that it is
 * written over, empty if there is none.  again: the row is in the table, and
 * was written over another one before.
 */
extern void cvg_crdt_insert_columns(CvgRel *rel, TupleTableSlot *slot,
									CvgSlice old_image, bool again, CvgReplaced *out);

/* A row is updated; first: it was written past the extension until now. */
extern void cvg_crdt_update_columns(CvgRel *rel, TupleTableSlot *oldslot,
									TupleTableSlot *newslot, bool first, CvgReplaced *out);

/* A row was there before its table was replicated: its values become such as rows have. */
extern void cvg_crdt_keep_columns(CvgRel *rel, TupleTableSlot *slot, CvgReplaced *out);

/*
 * What a delete of the row undoes, for the state of the tombstone (CvgLocalWrite.undone); and what that is for one
 * column, no bytes if there is nothing.
 */
extern CvgSlice cvg_crdt_undone(CvgRel *rel, TupleTableSlot *slot);
extern CvgCrdtValue cvg_crdt_undone_of(const CvgRel *rel, int column, CvgSlice undone);

/* A value as a row has it: how it was made is forgotten. */
extern CvgCrdtValue cvg_crdt_kept(CvgCrdtValue value);

/* Append the delta from old to new as a value in a change. */
extern void cvg_crdt_put_delta(CvgCrdtValue old, CvgCrdtValue new, CvgBuf *out);

#endif							/* CVG_TABLE_CRDT_COLUMN_H */
