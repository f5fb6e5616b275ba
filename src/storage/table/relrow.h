/*-------------------------------------------------------------------------
 *
 * relrow.h
 *	  Rows of replicated tables: their states and images, and scans of whole tables.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_TABLE_RELROW_H
#define CVG_TABLE_RELROW_H

#include "node/compat.h"

#include "core/log/entry.h"
#include "core/row/rowstate.h"
#include "storage/table/relinfo.h"

struct CvgPastColumn;
#include "storage/table/states.h"

/*
 * The state of a row, in the present units; empty if it has none.  A state outside the table
 * (states.h) is the latest one, which stays valid only while the caller holds the row, or the one
 * that the snapshot sees.
 */
extern CvgSlice cvg_rel_state(CvgRel *rel, TupleTableSlot *slot);
extern CvgSlice cvg_rel_state_as_of(CvgRel *rel, TupleTableSlot *slot, Snapshot snapshot);

/* A row's state with its entry, in a table whose states are outside. */
extern void cvg_rel_find_entry(CvgRel *rel, const CvgKey *key, Snapshot snapshot,
							   CvgStateEntry *entry);

/* A state that was kept elsewhere than in the row, in the present units. */
extern CvgSlice cvg_rel_present_state(const CvgRel *rel, CvgSlice state);

/* Apply moves of units to a state.  Returns the input if nothing moves. */
extern CvgSlice cvg_rel_move_units(const CvgRel *rel, CvgSlice state, const CvgUnitMove *moves,
								   int n);

/*
 * Set the state column of a virtual slot, if the table has one.  The state must live as long as the
 * slot's values.
 */
extern void cvg_rel_set_state(const CvgRel *rel, TupleTableSlot *slot, Datum state);

/* ---- rows that are written anew ---- */

/* New values for some columns of a row that is being written. */
typedef struct CvgReplaced
{
	int			n;
	int		   *attnums;
	Datum	   *values;
	bool	   *nulls;
} CvgReplaced;

/* Start an empty list, with room for the state and for all columns that merge. */
extern void cvg_replaced_init(CvgReplaced *replaced, CvgRel *rel);
/* any column may be replaced */
extern void cvg_replaced_init_all(CvgReplaced *replaced, CvgRel *rel);
extern void cvg_replaced_add(CvgReplaced *replaced, AttrNumber attnum, Datum value,
							 bool isnull);

/* Add a copy of the state. */
extern void cvg_replaced_state(CvgReplaced *replaced, AttrNumber state_attnum, CvgSlice state);

/* ---- whole rows ---- */

/*
 * Append the image of a row: all stored columns, with the key.  The invalid values override those
 * in the slot.
 */
struct CvgInvalid;
extern void cvg_rel_put_image(CvgRel *rel, TupleTableSlot *slot, const struct CvgInvalid *invalid,
							  CvgBuf *out);

/*
 * Called for each row, in a memory context that is reset afterwards.  Returns false to stop the
 * scan.
 */
typedef bool (*CvgRowFn) (CvgRel *rel, TupleTableSlot *slot, void *arg);

/* Call fn for each row of one relation that the snapshot sees.  Returns false if fn stopped it. */
extern bool cvg_rel_scan(CvgRel *rel, Relation relation, Snapshot snapshot, CvgRowFn fn, void *arg);

/*
 * Scan the latest rows, as the owner and inside cvg_codec_enter().  The caller's lock keeps writers
 * out.
 */
extern bool cvg_rel_each_row(CvgRel *rel, Relation relation, CvgRowFn fn, void *arg);

/*
 * Run a query about all rows of a table ($1) as its owner, and return its one value as text, or
 * NULL.
 */
extern char *cvg_ask_table(const char *query, Oid relid);

/* Does it have a row for which this SQL condition holds? */
extern bool cvg_has_rows(Oid relid, const char *condition);

/* ---- truncate.c ---- */

/*
 * TRUNCATE ONLY, whatever foreign keys refer to the table: the caller fills it again in this
 * transaction.
 */
extern void cvg_truncate(Oid relid);

/* Rid a table that is empty for us, and locked exclusively, of its deleted rows. */
extern void cvg_shed_deleted_rows(Relation rel);

/* ---- earlier_columns.c ---- */

/*
 * The moves from former units to the present ones, or NULL.  Those with "before" come last: live
 * rows do not need them.
 */
extern CvgUnitMove *cvg_history_moves(const CvgRel *rel, const struct CvgPastColumn *past,
									  int npast, int *n);

/*
 * The value that an image has for a present column, whatever the column was called when the
 * image was made.  NULL if it has none, or one of another type.
 */
extern const CvgValue *cvg_earlier_value(const CvgRel *rel, int column, const CvgImage *image);

/* Is this the unit of the column, or one that it had under an earlier name? */
extern bool cvg_earlier_unit(const CvgRel *rel, int column, uint32 unit);

#endif							/* CVG_TABLE_RELROW_H */
