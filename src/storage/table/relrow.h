/*-------------------------------------------------------------------------
 *
 * relrow.h
 *	  Reading the states and values of rows in replicated tables, and scanning whole tables.
 *
 * These helpers hide whether a table keeps its row states in the column _converge or outside the
 * table (states.h), and adapt states that were written before a column was renamed or dropped.  The
 * header also declares truncate.c and earlier_columns.c.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_TABLE_RELROW_H
#define CVG_TABLE_RELROW_H

#include "node/compat.h"

#include "core/log/entry.h"
#include "core/row/rowstate.h"
#include "storage/table/relinfo.h"

struct CvgInvalid;
struct CvgPastColumn;
#include "core/row/truncation.h"
#include "storage/state/states.h"

/*
 * Return the state of a row with the present unit ids, or an empty slice if it has none.  If states
 * are outside the table, this is the latest one, which stays right only while the caller has the
 * row locked.
 */
extern CvgSlice cvg_rel_state(CvgRel *rel, TupleTableSlot *slot);

/* Return a row's state like cvg_rel_state(); one outside the table is read with the snapshot. */
extern CvgSlice cvg_rel_state_as_of(CvgRel *rel, TupleTableSlot *slot, Snapshot snapshot);

/* Find a state outside the table like cvg_state_find(), and convert it to the present unit ids. */
extern void cvg_rel_find_state(CvgRel *rel, const CvgKey *key, Snapshot snapshot,
							   CvgStateLookup *lookup);

/* Convert the state of a deleted or quarantined row to the present unit ids. */
extern CvgSlice cvg_rel_present_state(const CvgRel *rel, CvgSlice state);

/* Return a state with n moves applied to it, or the input itself if none concerns it. */
extern CvgSlice cvg_rel_move_units(const CvgRel *rel, CvgSlice state, const CvgUnitMove *moves,
								   int n);

/*
 * Set the state column of a virtual slot, if the table has one.  The state must live as long as the
 * slot's values.
 */
extern void cvg_rel_set_state(const CvgRel *rel, TupleTableSlot *slot, Datum state);

/* Return the latest TRUNCATE of a plain table or leaf partition that has left no tombstones. */
extern const CvgTruncation *cvg_rel_truncation(CvgRel *leaf);

/* ---- rows that are written anew ---- */

/* New values for some columns of a row that is being written. */
typedef struct CvgReplaced
{
	int			n;
	int		   *attnums;
	Datum	   *values;
	bool	   *nulls;
} CvgReplaced;

/*
 * Start an empty list, with room for the state and for all columns that are CRDTs or have a
 * strategy.
 */
extern void cvg_replaced_init(CvgReplaced *replaced, CvgRel *rel);

/* Start an empty list, with room for the state and for every column. */
extern void cvg_replaced_init_all(CvgReplaced *replaced, CvgRel *rel);

/* Add a column's new value to the list, which must have room for it. */
extern void cvg_replaced_add(CvgReplaced *replaced, AttrNumber attnum, Datum value,
							 bool isnull);

/* Add a copy of a row state to the list, as the new value of the state column. */
extern void cvg_replaced_state(CvgReplaced *replaced, AttrNumber state_attnum, CvgSlice state);

/* ---- whole rows ---- */

/*
 * Append the image of a row: all columns but generated ones, including the key.  Values in the list
 * "invalid" (invalid_value.h), which may be NULL, override those in the slot.
 */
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
 * Call cvg_rel_scan() with the latest snapshot, as the table's owner and inside cvg_codec_enter().
 * The caller holds a lock that keeps writers out.
 */
extern bool cvg_rel_each_row(CvgRel *rel, Relation relation, CvgRowFn fn, void *arg);

/*
 * Run a query about all rows of a table ($1) as its owner, and return its one value as text, or
 * NULL.
 */
extern char *cvg_ask_table(const char *query, Oid relid);

/* Does a table have a row for which this SQL condition holds? */
extern bool cvg_has_rows(Oid relid, const char *condition);

/* ---- truncate.c ---- */

/*
 * Do a TRUNCATE ONLY, whatever foreign keys refer to the table.  The caller fills the table again
 * in this transaction.
 */
extern void cvg_truncate(Oid relid);

/*
 * Physically remove the deleted rows of a table in which no row is visible any more, by giving it
 * new files.  Fires no triggers.  The caller holds AccessExclusiveLock.
 */
extern void cvg_shed_deleted_rows(Relation rel);

/* ---- earlier_columns.c ---- */

/*
 * Return the moves from former unit ids to the present ones, or NULL, and set *n.  "past" is the
 * history of the table's columns.  Moves with a time limit ("before") come last, because rows that
 * are in the table do not need them.
 */
extern CvgUnitMove *cvg_history_moves(const CvgRel *rel, const struct CvgPastColumn *past,
									  int npast, int *n);

/*
 * Return the value that an image has for a present column, whatever the column was called when the
 * image was written.  Returns NULL if the image has none, or one of another type.
 */
extern const CvgValue *cvg_earlier_value(const CvgRel *rel, int column, const CvgImage *image);

/* Is this the unit id of a column, or one that the column had under an earlier name? */
extern bool cvg_earlier_unit(const CvgRel *rel, int column, uint32 unit);

#endif							/* CVG_TABLE_RELROW_H */
