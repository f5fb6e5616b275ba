/*-------------------------------------------------------------------------
 *
 * capture_int.h
 *	  What the files of this folder share when a write is captured.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CAPTURE_CAPTURE_INT_H
#define CVG_CAPTURE_CAPTURE_INT_H

#include "commands/trigger.h"
#include "compat.h"
#include "lib/ilist.h"
#include "shmem.h"
#include "table/relkey.h"
#include "table/relrow.h"
#include "table/tombstone.h"

/* --- capture.c: states --- */

/* The table that a trigger was called for; NULL: one from a dump, in a database that is no node. */
extern CvgRel *cvg_trigger_rel(FunctionCallInfo fcinfo, const char *function);

/* A core function refused our own row's state: its bytes are damaged. */
extern void cvg_check_state(CvgStatus status, CvgRel *rel);

/*
 * The state of a row that is inserted, over that of a deleted one, whose image goes with
 * it; or updated.  A fresh stamp is drawn.  replaced: columns that come out with other
 * values than the row has; of an updated one that is in shown, its current version.
 */
extern void cvg_write_insert(CvgDb *db, CvgRel *rel, CvgSlice old, CvgSlice image,
							 TupleTableSlot *slot, CvgBuf *out, CvgReplaced *replaced);
extern void cvg_write_update(CvgDb *db, CvgRel *rel, CvgSlice old, TupleTableSlot *oldslot,
							 TupleTableSlot *newslot, TupleTableSlot *shown, CvgBuf *out,
							 CvgReplaced *replaced);

/* Both in one; either may be empty. */
extern CvgSlice cvg_join_states(CvgRel *rel, CvgSlice a, CvgSlice b);

/*
 * A row that this transaction has written gets another state and other values.  *slot becomes its
 * new version.  An empty state leaves one that is outside as it is.
 */
extern void cvg_write_again(Relation relation, CvgRel *rel, CvgSlice state, CvgReplaced *replaced,
							TupleTableSlot **slot);

/* --- capture.c: what is known of a key --- */

extern bool cvg_key_changed(CvgRel *rel, TupleTableSlot *oldslot, TupleTableSlot *newslot);

/* The tombstone of a key that still counts; one that does not is dropped. */
extern bool cvg_find_tombstone(CvgDb *db, CvgRel *rel, const CvgKey *key, CvgShelved *out);
extern bool cvg_find_quarantined(CvgDb *db, CvgRel *rel, const CvgKey *key, CvgShelved *out);

/* --- capture.c: the log --- */

/*
 * A row goes: its tombstone, and a DELETE.  old_state is what it had.  Or the tombstone
 * alone, whose state is returned.
 */
extern void cvg_bury(CvgDb *db, Relation relation, CvgRel *rel, TupleTableSlot *slot, CvgSlice old_state);
extern CvgSlice cvg_entomb(CvgDb *db, Relation relation, CvgRel *rel, TupleTableSlot *slot,
						   CvgSlice old_state, const CvgKey *key);
extern void cvg_captured_insert(CvgRel *rel, TupleTableSlot *slot, CvgSlice state, const CvgKey *key);

/*
 * written: the state after this write, and so the units that it wrote; state: what the row has
 * by now.  oldslot is NULL if nothing is known of the row.
 */
extern void cvg_captured_update(CvgDb *db, CvgRel *rel, CvgSlice old, TupleTableSlot *oldslot,
								TupleTableSlot *slot, CvgSlice written, CvgSlice state);

/* What the AFTER ROW trigger does for a deleted row that has its state in the column. */
extern void cvg_capture_deleted(Relation relation, TupleTableSlot *slot);

/* --- standin.c --- */

/* The first member of the state of a function that stands in front of one of the executor's. */
typedef struct CvgStandIn
{
	slist_node	link;
	const void *node;
	MemoryContextCallback forget;
} CvgStandIn;

/* A zeroed state of this size for a node of the executor; it lives as long as the query. */
extern void *cvg_standin_make(EState *estate, const void *node, Size size);
extern void *cvg_standin_find(const void *node);

/* --- execstamp.c, execdelete.c --- */

/* Is ours of this name the only row trigger for an event, and does it fire? */
extern bool cvg_is_only_trigger(const ResultRelInfo *rri, const char *name, int16 timing, int16 event);

/* The executor has been started for a DELETE from this table. */
extern void cvg_delete_begins(ModifyTableState *mtstate, ResultRelInfo *rri);

/* --- late.c --- */

/* Has this transaction updated or deleted this version of a row? */
extern bool cvg_is_replaced_here(TupleTableSlot *slot);

/*
 * A row was written.  *slot becomes its last version under its key; false if that was deleted,
 * or given another key.
 */
extern bool cvg_find_current(Relation relation, CvgRel *rel, TupleTableSlot **slot);

/* A row with other values, in memory only. */
extern TupleTableSlot *cvg_with_values(Relation relation, TupleTableSlot *slot, const CvgReplaced *replaced);

/* If it was: what the event of this write, an insert if there is no oldslot, still has to say. */
extern void cvg_captured_late(CvgDb *db, Relation relation, CvgRel *rel, TupleTableSlot *oldslot,
							  TupleTableSlot *newslot, TupleTableSlot *last);

/* --- outside.c --- */

/*
 * Before a row is written: the values of columns that merge by their type.  oldslot is NULL
 * if it is inserted.
 */
extern void cvg_outside_stamp(CvgDb *db, CvgRel *rel, TupleTableSlot *oldslot,
							 TupleTableSlot *newslot, CvgReplaced *replaced);

/* After: all else. */
extern void cvg_outside_capture(CvgDb *db, CvgRel *rel, TriggerData *trigdata);

/* --- restored.c --- */

/* A row of a table from a dump that is not replicated: before and after it is written. */
extern HeapTuple cvg_restored_stamp(Relation relation, HeapTuple tuple);
extern void cvg_restored_written(TriggerData *trigdata);

/* --- overtake.c --- */

/* A row was written and captured with this state: put it ahead of quarantined rows that want its values. */
extern void cvg_overtake(CvgDb *db, Relation relation, CvgRel *rel, TupleTableSlot *slot, CvgSlice state);

#endif							/* CVG_CAPTURE_CAPTURE_INT_H */
