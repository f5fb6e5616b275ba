/*-------------------------------------------------------------------------
 *
 * crdt_column.h
 *	  Columns of CRDT types in replicated tables: assignments, merges and deltas.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_TABLE_CRDT_COLUMN_H
#define CVG_TABLE_CRDT_COLUMN_H

#include "node/compat.h"

#include "core/crdt/crdt.h"
#include "storage/table/relrow.h"

/* Let updates of CRDT values draw their dots from this node's clock. */
extern void cvg_dot_source_init(void);

/* The operations of a column type, NULL if it is none of ours; a catalog lookup. */
extern const CvgCrdtOps *cvg_crdt_of_type(Oid type);

/* A value of a CRDT column.  NULL has no bytes, and is less than every other value, even the empty one. */
typedef CvgSlice CvgCrdtValue;

extern CvgCrdtValue cvg_crdt_slot_value(const CvgRelColumn *col, TupleTableSlot *slot);
extern Datum cvg_crdt_datum(CvgCrdtValue value, bool *isnull);

/*
 * What an UPDATE stores in a column of this slot.  Every node writes the whole value for each edit, and pglz would
 * take most of that time.  So a large one is compressed with lz4, unless the column says otherwise.
 */
extern Datum cvg_crdt_updated(const CvgRelColumn *col, TupleTableSlot *slot, CvgCrdtValue value);

/* Merge; allocates in the current context unless one of them is the result. */
extern CvgCrdtValue cvg_crdt_merge_values(CvgCrdtValue a, CvgCrdtValue b);

/*
 * For an INSERT.  old_image is that of the tombstone or quarantined row that it replaces, or empty.  again means
 * that the row is already in the table, and has replaced another one before.
 */
extern void cvg_crdt_insert_columns(CvgRel *rel, TupleTableSlot *slot,
									CvgSlice old_image, bool again, CvgReplaced *out);

/* For an UPDATE.  first means that earlier writes to the row bypassed the extension. */
extern void cvg_crdt_update_columns(CvgRel *rel, TupleTableSlot *oldslot,
									TupleTableSlot *newslot, bool first, CvgReplaced *out);

/* Apply cvg_crdt_kept() to a row that existed before its table was replicated. */
extern void cvg_crdt_keep_columns(CvgRel *rel, TupleTableSlot *slot, CvgReplaced *out);

/* What deleting a row undoes, for its tombstone's state (CvgLocalWrite.undone); and one column's part of that. */
extern CvgSlice cvg_crdt_undone(CvgRel *rel, TupleTableSlot *slot);
extern CvgCrdtValue cvg_crdt_undone_of(const CvgRel *rel, int column, CvgSlice undone);

/* A value as rows store it: without the flag that says how it was made. */
extern CvgCrdtValue cvg_crdt_kept(CvgCrdtValue value);

/* Append the delta of a column as a value in a change; without oldslot, the whole value. */
extern void cvg_crdt_put_delta(const CvgRel *rel, int column, TupleTableSlot *oldslot, TupleTableSlot *slot, CvgBuf *out);

#endif							/* CVG_TABLE_CRDT_COLUMN_H */
