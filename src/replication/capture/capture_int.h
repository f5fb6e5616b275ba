/*-------------------------------------------------------------------------
 *
 * capture_int.h
 *	  What the files of this folder share when a write is captured.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CAPTURE_CAPTURE_INT_H
#define CVG_CAPTURE_CAPTURE_INT_H

#include "node/compat.h"

#include "commands/trigger.h"
#include "lib/ilist.h"
#include "node/shmem.h"
#include "storage/log/xactlog.h"
#include "storage/table/relkey.h"
#include "storage/table/relrow.h"
#include "storage/table/restamp.h"
#include "storage/tombstone/tombstone.h"

/* A table that this transaction writes to. */
typedef struct CvgWriter
{
	CvgDb	   *db;
	Relation	relation;
	CvgRel	   *rel;
	bool		loading;		/* the statement has more rows to write (copy_from.c) */
} CvgWriter;

static inline CvgSlice
cvg_writer_id(const CvgWriter *w)
{
	return cvg_slice_cstring(w->db->replica_id);
}

/* Has this transaction written the row that has this state? */
static inline bool
cvg_is_own_state(const CvgWriter *w, CvgSlice state)
{
	return cvg_xactlog_is_own(cvg_rowstate_latest(state, cvg_writer_id(w)));
}

/* --- write.c --- */

/*
 * The table that a trigger was called for, or NULL if it is from a dump and the database is no
 * node, or if cvg_passes_over() is true.
 */
extern CvgRel *cvg_trigger_rel(FunctionCallInfo fcinfo, const char *function);
extern bool cvg_key_changed(CvgRel *rel, TupleTableSlot *oldslot, TupleTableSlot *newslot);

/* Report a row's state as damaged unless the status is CVG_OK. */
extern void cvg_check_state(CvgStatus status, CvgRel *rel);

/* Merge two states, either of which may be empty. */
extern CvgSlice cvg_join_states(CvgRel *rel, CvgSlice a, CvgSlice b);

/*
 * The state, with a fresh stamp, of a row that is updated, or inserted over the state and image of
 * a deleted one.  Columns that count may need other values than the row has (in "shown", its
 * current version): they are added to "replaced".
 */
extern CvgSlice cvg_write_insert(const CvgWriter *w, CvgSlice old, CvgSlice image,
								 TupleTableSlot *slot, CvgReplaced *replaced);
extern CvgSlice cvg_write_update(const CvgWriter *w, CvgSlice old, TupleTableSlot *oldslot,
								 TupleTableSlot *newslot, TupleTableSlot *shown,
								 CvgReplaced *replaced);

/*
 * Replace values in memory only: in a slot that has nothing but values, or in a copy of any slot.
 */
extern void cvg_set_values(TupleTableSlot *slot, const CvgReplaced *replaced);
extern TupleTableSlot *cvg_with_values(Relation relation, TupleTableSlot *slot,
									   const CvgReplaced *replaced);

/*
 * Update a row that this transaction has written; *slot becomes its new version.  An empty state
 * leaves one that is outside as it is.
 */
extern void cvg_write_again(const CvgWriter *w, CvgSlice state, CvgReplaced *replaced,
							TupleTableSlot **slot);

extern void cvg_log_inserted(const CvgWriter *w, TupleTableSlot *slot, CvgSlice state);

/*
 * "written" is the state after this write, which tells the units that it wrote, and "state" is what
 * the row has by now.  oldslot is NULL if the earlier values are not known.
 */
extern void cvg_log_updated(const CvgWriter *w, CvgSlice old, TupleTableSlot *oldslot,
							TupleTableSlot *slot, CvgSlice written, CvgSlice state);

/* Tombstones that are forgotten do not count, and are deleted when they are found. */
extern bool cvg_tombstone_counts(const CvgWriter *w, const CvgKey *key, CvgShelved *grave);
extern bool cvg_find_tombstone(const CvgWriter *w, const CvgKey *key, CvgShelved *out);

/* A quarantined row of this key, or any shelved row under its unreadable form (relkey.h). */
extern bool cvg_find_quarantined(const CvgWriter *w, const CvgKey *key, CvgShelved *out);

/* Make the tombstone of a row that had the state "old", and return its state. */
extern CvgSlice cvg_entomb(const CvgWriter *w, TupleTableSlot *slot, CvgSlice old,
						   const CvgKey *key);

/* Like that, and log the delete.  Nothing is done for a row that had no state. */
extern CvgSlice cvg_bury(const CvgWriter *w, TupleTableSlot *slot, CvgSlice old);

/* Is there nothing to put into a row, and nothing to ask, before it is written? */
extern bool cvg_needs_no_stamp(Relation relation, const CvgRel *rel);

/* --- put_back.c --- */

/* Capture the delete of a row that is truncated. */
extern void cvg_bury_truncated(const CvgWriter *w, TupleTableSlot *slot);

/*
 * Is a row that is about to be inserted one that was truncated?  Then it needs no values but those
 * that "replaced" is set to, and asks for no guarded ones.
 */
extern bool cvg_put_back_offer(const CvgWriter *w, TupleTableSlot *slot, CvgReplaced *replaced);

/* If a row that has been inserted is one that was truncated, undo its delete and return true. */
extern bool cvg_put_back(const CvgWriter *w, TupleTableSlot *slot);

/* --- standins.c --- */

/*
 * The first member of the state of a function that stands in front of one of the executor's.  The
 * executor passes only its own node, so the state is found by the address of that.
 */
typedef struct CvgStandIn
{
	dlist_node	link;
	const void *node;
	MemoryContextCallback forget;
} CvgStandIn;

/* A zeroed state of this size for a node of the executor; it lives as long as the query. */
extern void *cvg_standin_make(EState *estate, const void *node, Size size);
extern void *cvg_standin_find(const void *node);

/* Is ours of this name the only row trigger for an event, and does it fire? */
extern bool cvg_is_only_trigger(const ResultRelInfo *rri, const char *name, int16 timing,
								int16 event);

/* --- execwritten.c --- */

/*
 * The executor has been started for an UPDATE or DELETE of this table, and no BEFORE ROW trigger
 * will fire.
 */
extern void cvg_watch_scan(ModifyTableState *mtstate, ResultRelInfo *rri);

/* --- execinserted.c --- */

extern void cvg_watch_insert(ModifyTableState *mtstate, ResultRelInfo *rri, const CvgRel *rel);

/* --- guarded.c: a row is about to be written, or has been; oldslot is NULL for an insert --- */

extern void cvg_guard_write(Relation relation, TupleTableSlot *oldslot, TupleTableSlot *newslot);
extern void cvg_guard_written(Relation relation, TupleTableSlot *oldslot, TupleTableSlot *newslot);

/* --- uncaptured.c --- */

/*
 * A statement is about to write to a relation with these triggers.  ERROR while a change of another
 * node is applied.
 */
extern void cvg_uncaptured_check(Relation rel, const TriggerDesc *triggers);

/* Our trigger has passed over a row: record that, unless it has been done for the statement. */
extern void cvg_uncaptured_row(Relation rel);

/* --- late_events.c --- */

/* Has this transaction updated or deleted this version of a row? */
extern bool cvg_is_replaced_here(TupleTableSlot *slot);

/*
 * Follow *slot to the row's last version under its key.  Returns false if that was deleted or got
 * another key.
 */
extern bool cvg_find_current(const CvgWriter *w, TupleTableSlot **slot);

/* Capture a write to such a row; "last" is that version.  oldslot is NULL for an insert. */
extern void cvg_captured_late(const CvgWriter *w, TupleTableSlot *oldslot, TupleTableSlot *newslot,
							  TupleTableSlot *last);

/*
 * Capture a delete in a table with states in its rows, all of whose inserts are noted.  Returns a
 * row of the same key whose insert has to be captured once more, or NULL.
 */
extern void cvg_note_inserted(TupleTableSlot *slot);
extern TupleTableSlot *cvg_captured_delete(const CvgWriter *w, TupleTableSlot *slot);

/*
 * Log one delete, over "state", for a row and for the later one of its key.  Returns the later one
 * if it is still there.
 */
extern TupleTableSlot *cvg_bury_both(const CvgWriter *w, TupleTableSlot *slot,
									 TupleTableSlot *successor, const CvgKey *key, CvgSlice state);

/* --- rewrite_row.c --- */

typedef struct CvgTaken
{
	CvgSlice	state;			/* the join of their states; empty if there were none */
	CvgSlice	image;			/* that of the last one */
} CvgTaken;

/* Remove the tombstones of a key.  The result is in the current memory context. */
extern CvgTaken cvg_take_tombstones(const CvgWriter *w, const CvgKey *key);

/* Write a locked row over its tombstones and over another state, which may be empty; and log it. */
extern void cvg_write_row_anew(const CvgWriter *w, CvgRestamp *restamp, TupleTableSlot *slot,
							   CvgSlice over);

/* --- outside_states.c; oldslot is NULL for an insert --- */

/* Before a row is written, its columns that merge by their type get their values. */
extern void cvg_outside_stamp(const CvgWriter *w, TupleTableSlot *oldslot, TupleTableSlot *newslot,
							  CvgReplaced *replaced);

/*
 * Capture a write and return the row's state.  *last is the row's current version, before and
 * after.
 */
extern CvgSlice cvg_outside_written(const CvgWriter *w, TupleTableSlot *oldslot,
									TupleTableSlot *newslot, TupleTableSlot **last);

/* Like cvg_captured_delete(). */
extern TupleTableSlot *cvg_outside_deleted(const CvgWriter *w, TupleTableSlot *slot);

/* --- restored_tables.c --- */

/* A row of a table from a dump that is not replicated: before and after it is written. */
extern HeapTuple cvg_restored_stamp(Relation relation, HeapTuple tuple);
extern void cvg_restored_written(TriggerData *trigdata);

/* --- local_write.c --- */

/*
 * Put a row that was just captured with this state ahead of quarantined rows that want its values.
 */
extern void cvg_overtake(const CvgWriter *w, TupleTableSlot *slot, CvgSlice state);

/*
 * Collect the ids of the units that have one of these attributes, in ascending order, and return
 * their number.
 */
extern int	cvg_units_of(const CvgRel *rel, const Bitmapset *attrs, uint32 *units);

#endif							/* CVG_CAPTURE_CAPTURE_INT_H */
