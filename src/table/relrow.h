/*-------------------------------------------------------------------------
 *
 * relrow.h
 *	  Rows of replicated tables: state, image, and all of them.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_TABLE_RELROW_H
#define CVG_TABLE_RELROW_H

#include "compat.h"

#include "core/gossip/entry.h"
#include "core/row/rowstate.h"
#include "table/relinfo.h"
#include "table/states.h"

/*
 * The state of a row, in the present units, in the current context; empty if it has
 * none.  Where it is kept outside the table (states.h) it is that of now, as good as the
 * caller's hold on the row, or that which belongs to a snapshot's version.
 */
extern CvgSlice cvg_rel_state(CvgRel *rel, TupleTableSlot *slot);
extern CvgSlice cvg_rel_state_as_of(CvgRel *rel, TupleTableSlot *slot, Snapshot snapshot);

/* A row's state with its entry, in a table whose states are outside. */
extern void cvg_rel_find_entry(CvgRel *rel, const CvgKey *key, Snapshot snapshot,
							   CvgStateEntry *entry);

/* A state that was kept elsewhere than in the row, in the present units. */
extern CvgSlice cvg_rel_present_state(const CvgRel *rel, CvgSlice state);

/* A state after some moves of units; the same bytes if there is nothing to move. */
extern CvgSlice cvg_rel_move_units(const CvgRel *rel, CvgSlice state, const CvgUnitMove *moves, int n);

/* Give a row that is being made its state, if that is in the row; it lives as long as the slot's values. */
extern void cvg_rel_set_state(const CvgRel *rel, TupleTableSlot *slot, Datum state);

/* ---- rows that are written anew ---- */

/* Columns of a row that is being written whose values are to be others. */
typedef struct CvgReplaced
{
	int			n;
	int		   *attnums;
	Datum	   *values;
	bool	   *nulls;
} CvgReplaced;

/* None yet; with room for all that a write to such a row replaces, and the state. */
extern void cvg_replaced_init(CvgReplaced *replaced, CvgRel *rel);
extern void cvg_replaced_init_all(CvgReplaced *replaced, CvgRel *rel);	/* any column may be replaced */
extern void cvg_replaced_add(CvgReplaced *replaced, AttrNumber attnum, Datum value,
							 bool isnull);

/* The row gets this state, which is copied. */
extern void cvg_replaced_state(CvgReplaced *replaced, AttrNumber state_attnum, CvgSlice state);

/* ---- whole rows ---- */

/*
 * Append a whole row as an image (all stored columns, key included).  invalid:
 * values that are not in the slot, for the columns cannot have them.
 */
struct CvgInvalid;
extern void cvg_rel_put_image(CvgRel *rel, TupleTableSlot *slot, const struct CvgInvalid *invalid,
							  CvgBuf *out);

/* What to do with a row; false: go no further. */
typedef bool (*CvgRowFn) (CvgRel *rel, TupleTableSlot *slot, void *arg);

/*
 * Call fn for every row of one relation that is committed or ours, in a memory
 * context that is reset after each.  The caller's lock keeps writers out.
 * False if fn did not want to see all.
 */
extern bool cvg_rel_each_row(CvgRel *rel, Relation relation, CvgRowFn fn, void *arg);

/* TRUNCATE ONLY, whatever foreign keys refer to the table: the caller fills it again in this transaction. */
extern void cvg_truncate(Oid relid);

/*
 * The moves that bring what a row state says of former units of a table to the present ones; NULL if there are none.
 * Those with "before" come last, since rows in the table do not need them.
 */
extern CvgUnitMove *cvg_history_moves(const CvgRel *rel, int *n);

/*
 * The value that an image has for a present column, whatever the column was called when the
 * image was made.  NULL if it has none, or one of another type.
 */
extern const CvgValue *cvg_earlier_value(const CvgRel *rel, int column, const CvgImage *image);

/* Is this the unit of the column, or one that it had under an earlier name? */
extern bool cvg_earlier_unit(const CvgRel *rel, int column, uint32 unit);

#endif							/* CVG_TABLE_RELROW_H */
