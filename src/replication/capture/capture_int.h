/*-------------------------------------------------------------------------
 *
 * capture_int.h
 *	  Declarations that the files of this folder share to capture a local write.
 *
 * A write is handled in two steps.  Before the row is written it is *stamped*: it gets its new row
 * state (stamp.c).  Afterwards it is *captured*: the change is added to the transaction's entry in
 * the change log (capture.c).  Both happen in our row triggers, or in faster replacements for them.
 *
 * Where a function takes oldslot and newslot, oldslot is NULL for an insert.  A CvgReplaced
 * collects new values for some columns of the row, which the caller has to store.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CAPTURE_CAPTURE_INT_H
#define CVG_CAPTURE_CAPTURE_INT_H

#include "node/compat.h"

#include "commands/trigger.h"
#include "core/row/move_marks.h"
#include "lib/ilist.h"
#include "node/shmem.h"
#include "storage/log/xactlog.h"
#include "storage/rows/restamp.h"
#include "storage/table/relkey.h"
#include "storage/table/relrow.h"
#include "storage/tombstone/tombstone.h"

/* A SET list of a running statement (set_lists.c). */
typedef struct CvgSetList CvgSetList;

/* A table that this transaction writes to. */
typedef struct CvgWriter
{
	CvgDb	   *db;
	Relation	relation;
	CvgRel	   *rel;			/* what we know about "relation" */
	bool		loading;		/* a COPY has more rows to write (copy_from.c) */
	TupleTableSlot *deleted;	/* the row whose twins are being deleted, or NULL */
	CvgSlice	moved;			/* the counts of a row that is inserted under its new key */
	bool		is_wholesale;	/* all rows of the table are captured, as by TRUNCATE */
	const CvgLineage *lineage;	/* of the row, if this delete or insert is half of a move */
	CvgLeaving	leaving;		/* why the row is deleted */
	CvgSetList *statement;		/* from cvg_updating_statement(), or NULL */
} CvgWriter;

/* Return the replica id under which this node writes. */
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

/* --- stamp.c --- */

/* Does a row satisfy the partition constraint of a replicated relation, if that has one? */
extern bool cvg_fits_partition(Relation relation, TupleTableSlot *slot);

/* --- write.c --- */

/*
 * Check that a function was called as a trigger, and return its replicated table.  Returns NULL if
 * our triggers are to ignore this process (cvg_passes_over()), or if the table comes from a dump
 * and the database is not a node yet.  In a node, such a table is an ERROR.
 */
extern CvgRel *cvg_trigger_rel(FunctionCallInfo fcinfo, const char *function);

/* Do two versions of a row differ in the key? */
extern bool cvg_key_changed(CvgRel *rel, TupleTableSlot *oldslot, TupleTableSlot *newslot);

/* Raise an ERROR about a damaged row state, unless the status is CVG_OK. */
extern void cvg_check_state(CvgStatus status, CvgRel *rel);

/* Return the merge of two states, either of which may be empty. */
extern CvgSlice cvg_join_states(CvgRel *rel, CvgSlice a, CvgSlice b);

/*
 * Return the state for a row that is inserted now.  "old" and "image" are those of an earlier row
 * of its key, such as a deleted one, or empty.  If a strategy gives a column another value than
 * "slot" has, that is added to "replaced".
 */
extern CvgSlice cvg_write_insert(const CvgWriter *w, CvgSlice old,
								 TupleTableSlot *slot, CvgReplaced *replaced);

/*
 * Return the state for a row with the state "old" that is updated now, from oldslot to newslot.
 * "shown" is the row's current version.  If a strategy gives a column another value than that has,
 * the value is added to "replaced".
 */
extern CvgSlice cvg_write_update(const CvgWriter *w, CvgSlice old, TupleTableSlot *oldslot,
								 TupleTableSlot *newslot, TupleTableSlot *shown,
								 CvgReplaced *replaced);

/* Return the state for the row in "slot", which has the state "old", and is deleted now. */
extern CvgSlice cvg_write_delete(const CvgWriter *w, CvgSlice old, TupleTableSlot *slot);

/* Return a state with the marks of a move that the writer has, if any (core/row/move_marks.h). */
extern CvgSlice cvg_write_marks(const CvgWriter *w, CvgSlice state);

/* Return a state after a passive update (core/row/rowstate.h). */
extern CvgSlice cvg_write_passively(const CvgWriter *w, CvgSlice state);

/* Put the replaced values into a virtual slot.  The table is not written. */
extern void cvg_set_values(TupleTableSlot *slot, const CvgReplaced *replaced);

/* Return a virtual copy of any slot, with the replaced values.  The table is not written. */
extern TupleTableSlot *cvg_with_values(Relation relation, TupleTableSlot *slot,
									   const CvgReplaced *replaced);

/*
 * Update a row that this transaction has written, to give it another state or other values.  *slot
 * becomes its new version.  If "state" is empty, a state outside the table stays as it is.
 */
extern void cvg_write_again(const CvgWriter *w, CvgSlice state, CvgReplaced *replaced,
							TupleTableSlot **slot);

/* Add the insert of a row with this state to the transaction's changes. */
extern void cvg_log_inserted(const CvgWriter *w, TupleTableSlot *slot, CvgSlice state);

/*
 * Add an update to the transaction's changes, with the values in "slot".  "old" is the state before
 * this write, and "written" the state after it, which tells the units that it wrote.  "state" is
 * sent with the change; it differs from "written" if the row was deleted since.  oldslot is NULL if
 * the earlier values are not known.
 */
extern bool cvg_needs_restatement(const CvgWriter *w, CvgSlice old);

/* Return true if the restatement of a live row is left to the commit (late_restatements.c). */
extern bool cvg_restate_late(const CvgWriter *w, TupleTableSlot *slot, CvgSlice state);
extern void cvg_log_updated(const CvgWriter *w, CvgSlice old, TupleTableSlot *oldslot,
							TupleTableSlot *slot, CvgSlice written, CvgSlice state);

/*
 * Does a tombstone that was found still count?  It does not once all members have seen the delete
 * and may have removed theirs.  It is then deleted here too.
 */
extern bool cvg_tombstone_counts(const CvgWriter *w, const CvgKey *key, CvgShelved *grave);

/* Find the tombstone of a key.  Returns false if there is none that counts. */
extern bool cvg_find_tombstone(const CvgWriter *w, const CvgKey *key, CvgShelved *out);

/*
 * Find a quarantined row of this key.  Also finds a quarantined row or tombstone that was stored
 * while the key could not be read here (relkey.h).  Returns false if there is none.
 */
extern bool cvg_find_quarantined(const CvgWriter *w, const CvgKey *key, CvgShelved *out);

/*
 * Store the tombstone of a deleted row that had the state "old", and return the state after the
 * delete.  Nothing is logged.
 */
extern CvgSlice cvg_entomb(const CvgWriter *w, TupleTableSlot *slot, CvgSlice old,
						   const CvgKey *key);

/*
 * Store the tombstone of a deleted row that had the state "old", log the delete, and return the
 * state after it.  Nothing is done if "old" is empty, since such a row was never replicated.
 */
extern CvgSlice cvg_bury(const CvgWriter *w, TupleTableSlot *slot, CvgSlice old);

/* Do the same for a row that has a state, and whose key the caller has at hand. */
extern CvgSlice cvg_bury_key(const CvgWriter *w, TupleTableSlot *slot, CvgSlice old,
							 const CvgKey *key);

/*
 * Can rows of this table do without the step before they are written?  They can if its states are
 * outside, and it has neither CRDT columns nor indexes that are kept unique across nodes.
 */
extern bool cvg_needs_no_stamp(Relation relation, const CvgRel *rel);

/* --- archivals.c --- */

/* Call this for a statement that inserts into a relation. */
extern void cvg_note_insert_into(Relation relation, bool has_writing_cte);

/* Call this before a statement that creates a table from a query. */
extern void cvg_note_create_table_as(const CreateTableAsStmt *stmt);

/* Call this for a row that is deleted or truncated.  Returns why it presumably leaves. */
extern CvgLeaving cvg_note_delete_from(const CvgRel *rel);

/* --- assigned_counts.c --- */

/*
 * Before an update of a table with states outside, add to "replaced" the counters that will show
 * another value than was assigned.
 */
extern void cvg_counts_foresee(const CvgWriter *w, TupleTableSlot *oldslot, TupleTableSlot *newslot,
							   CvgReplaced *replaced);

/* Does a table have columns for which that may be so? */
extern bool cvg_has_counters(const CvgRel *rel);

/* Return the new row of an update with the values that were assigned to those counters. */
extern TupleTableSlot *cvg_counts_as_assigned(const CvgWriter *w, TupleTableSlot *oldslot,
											  TupleTableSlot *newslot);

/* --- set_lists.c --- */

/* Before a query is planned, note in one of its SET lists which entries read their own column. */
extern void cvg_label_set_list(const Query *query, List *targets);

/* Call this when the executor has started a statement that writes. */
extern void cvg_note_set_lists(const ModifyTableState *node);

/*
 * Return the running statement that has updated a row to this stored version, or with NULL the one
 * that is about to update a row.  May return NULL if it writes only what differs.
 */
extern CvgSetList *cvg_updating_statement(TupleTableSlot *written);

/*
 * Set written[] for the units that w->statement writes although their values stay the same.  It is
 * indexed like CvgRel.units, and true for those that differ.  Stores up to CVG_MAX_ASSIGNMENTS
 * marks for them, and returns their number (core/row/assignments.h).
 */
extern int	cvg_add_assigned_units(const CvgWriter *w, bool *written, uint32 *marks);

/* --- upserts.c --- */

/* Call this when the executor has started a statement that writes. */
extern void cvg_note_upsert(ModifyTableState *mtstate);

/* Is an inserted count a seed?  Not if its statement would have added to an existing row's. */
extern bool cvg_inserts_seed(const CvgRel *rel, int column);

/* --- put_back.c --- */

/*
 * Capture the delete of a row that is being truncated, and remember the row in case it is put back.
 * Returns false for a row without a state, which was never replicated.
 */
extern bool cvg_bury_truncated(const CvgWriter *w, TupleTableSlot *slot);

/*
 * Is a row that is about to be inserted equal to one that this transaction has truncated?  If so,
 * set "replaced" to give it its former state.  The caller must then neither stamp the row nor
 * reserve its unique values.
 */
extern bool cvg_put_back_offer(const CvgWriter *w, TupleTableSlot *slot, CvgReplaced *replaced);

/*
 * If a row that was inserted is equal to one that this transaction has truncated, undo that delete
 * and return true.  The insert must then not be logged.
 */
extern bool cvg_put_back(const CvgWriter *w, TupleTableSlot *slot);

/* --- standins.c --- */

/*
 * The header of the state of a *stand-in*, a function of ours that the executor calls in place of
 * one of its own.  The executor passes only its node, so the state is found by the address of that.
 */
typedef struct CvgStandIn
{
	dlist_node	link;
	const void *node;
	const EState *estate;
	Relation	counted;		/* if the statement's row count is that of this table's rows */
	uint64		rows;			/* how many it has captured, or stamped */
	bool		may_repeat;		/* it may see rows that are not written in the end */
	MemoryContextCallback forget;	/* unlinks the state when the query ends */
} CvgStandIn;

/* Raise an ERROR unless the query's stand-ins have seen every row that the server has counted. */
extern void cvg_standins_check(const EState *estate);

/*
 * Allocate and register a zeroed state of this size for a node of the executor.  It begins with a
 * CvgStandIn, and lives as long as the query.
 */
extern void *cvg_standin_make(EState *estate, const void *node, Size size);

/* Return the state that was registered for a node.  ERROR if there is none. */
extern void *cvg_standin_find(const void *node);

/*
 * Is our trigger of this name the only row trigger for this timing and event, and will it do its
 * work in this session?  Then a stand-in can replace it.
 */
extern bool cvg_is_only_trigger(const ResultRelInfo *rri, const char *name, int16 timing,
								int16 event);

/* --- execwritten.c --- */

/*
 * Capture the rows of an UPDATE or DELETE of this table without our AFTER ROW trigger, if the
 * statement is simple enough.  Call after the executor has started, and only if no BEFORE ROW
 * trigger will fire.
 */
extern void cvg_watch_scan(ModifyTableState *mtstate, ResultRelInfo *rri);

/* --- execinserted.c --- */

/*
 * Stamp and capture the rows of an INSERT without our triggers, as far as the statement and the
 * table allow.  Call after the executor has started, and only if ours is the only BEFORE ROW
 * trigger.
 */
extern void cvg_watch_insert(ModifyTableState *mtstate, ResultRelInfo *rri, const CvgRel *rel);

/* --- guarded.c --- */

/*
 * Before a row is written, reserve its values in indexes that are kept unique across all nodes.
 * This may be put off for all but the first row of a statement.
 */
extern void cvg_guard_write(Relation relation, TupleTableSlot *oldslot, TupleTableSlot *newslot);

/*
 * After a row is written, reserve those of its guarded values that are not reserved yet.  ERROR if
 * that fails, or if a quarantined row has such a value.
 */
extern void cvg_guard_written(Relation relation, TupleTableSlot *oldslot, TupleTableSlot *newslot);

/* --- uncaptured.c --- */

/*
 * Check whether our trigger will capture what a statement writes to a relation with these triggers.
 * If not, record that, or raise an ERROR while a change of another node is applied.
 */
extern void cvg_uncaptured_check(Relation rel, const TriggerDesc *triggers);

/*
 * Record that our trigger has ignored a row.  The check at the start of a statement misses this if
 * one of the statement's own triggers sets session_replication_role.
 */
extern void cvg_uncaptured_row(Relation rel);

/* --- late_events.c --- */

/* Has this transaction updated or deleted this version of a row? */
extern bool cvg_is_replaced_here(TupleTableSlot *slot);

/*
 * Advance *slot to the last version of its row that has the same key, following this transaction's
 * updates.  Returns false if that version was deleted or got another key.
 */
extern bool cvg_find_current(const CvgWriter *w, TupleTableSlot **slot);

/*
 * Capture a write to a row that this transaction has deleted since.  "last" is the version at which
 * cvg_find_current() has stopped.
 */
extern void cvg_captured_late(const CvgWriter *w, TupleTableSlot *oldslot, TupleTableSlot *newslot,
							  TupleTableSlot *last);

/*
 * Note that the insert of this row is being captured.  cvg_captured_delete() relies on being told
 * of every insert.
 */
extern void cvg_note_inserted(TupleTableSlot *slot);

/*
 * Capture a delete in a table that has its states in a column.  Returns a later row of the same key
 * whose insert has to be captured once more, or NULL.
 */
extern TupleTableSlot *cvg_captured_delete(const CvgWriter *w, TupleTableSlot *slot);

/*
 * Log one delete for a deleted row and for its "successor", a later row of the same key whose
 * insert is logged already.  "state" covers both.  Returns the successor if it still exists, or
 * NULL.
 */
extern TupleTableSlot *cvg_bury_both(const CvgWriter *w, TupleTableSlot *slot,
									 TupleTableSlot *successor, const CvgKey *key, CvgSlice state);

/* --- rewrite_row.c --- */

/* What the tombstones of one key have contained. */
typedef struct CvgTakenTombstones
{
	CvgSlice	state;			/* the merge of their states; empty if there were none */
	CvgSlice	image;			/* the image of the last one */
} CvgTakenTombstones;

/*
 * Remove the tombstones of a key, and return what they contained.  In a keyless table the tombstone
 * stays.  The result is in the current memory context.
 */
extern CvgTakenTombstones cvg_take_tombstones(const CvgWriter *w, const CvgKey *key);

/*
 * Write a locked row again with the values that it has, and log it.  Its new state comes after its
 * tombstones, and after the state "over", which may be empty.
 */
extern void cvg_write_row_anew(const CvgWriter *w, CvgRestamp *restamp, TupleTableSlot *slot,
							   CvgSlice over);

/* --- outside_states.c --- */

/*
 * Before a row is written to a table with states outside, compute the values of its CRDT columns,
 * and add them to "replaced".
 */
extern void cvg_outside_stamp(const CvgWriter *w, TupleTableSlot *oldslot, TupleTableSlot *newslot,
							  CvgReplaced *replaced);

/*
 * Capture an insert or update in a table with states outside, and return the row's new state.
 * *last is the row's current version, and is advanced if the row has to be written again.
 */
extern CvgSlice cvg_outside_written(const CvgWriter *w, TupleTableSlot *oldslot,
									TupleTableSlot *newslot, TupleTableSlot **last);

/*
 * Capture a delete in a table with states outside.  Returns a later row of the same key whose
 * insert has to be captured once more, or NULL.
 */
extern TupleTableSlot *cvg_outside_deleted(const CvgWriter *w, TupleTableSlot *slot);

/* --- restored_tables.c --- */

/*
 * Before a row is written to a restored or detached table, return it with NULL in its state column,
 * if it has one.
 */
extern HeapTuple cvg_restored_stamp(const TriggerData *trigdata);

/*
 * After a row is written to a restored or detached table, remove its state if that is outside the
 * table.
 */
extern void cvg_restored_written(TriggerData *trigdata);

/* --- replication/quarantine/local_write.c --- */

/*
 * Make a row that was just captured with this state win over the quarantined rows that want its
 * unique values.  May update the row, and log that.
 */
extern void cvg_overtake(const CvgWriter *w, TupleTableSlot *slot, CvgSlice state);

/* Capture the delete of a row by TRUNCATE. */
extern void cvg_capture_truncated(const CvgWriter *w, TupleTableSlot *slot);

/* Before the delete of a row is captured, return its state if it may end twins; else nothing. */
extern CvgSlice cvg_state_for_twins(const CvgWriter *w, TupleTableSlot *slot);

/*
 * Delete the quarantined twins of a row whose delete was just captured, given that state.  If it is
 * the latest truncated row, that is done at the commit, unless the row is put back.
 */
extern void cvg_delete_twins(const CvgWriter *w, TupleTableSlot *slot, CvgSlice state,
							 bool truncated);

/* Delete a locked quarantined row, whose values are in "slot", on all nodes. */
extern void cvg_delete_quarantined(const CvgWriter *w, const CvgShelved *row, TupleTableSlot *slot);

/*
 * Return the rows that have had a unique value of a tombstone while its row was alive, as the texts
 * of cvg_identifying_json().  They are quarantined, or have returned since.
 */
extern List *cvg_duplicates_of(Oid rootid, const CvgShelved *tombstone);

/*
 * Store in "units" the ids of the units that contain one of these attributes, in ascending order,
 * and return their number.  The attributes are offset by FirstLowInvalidHeapAttributeNumber.
 */
extern int	cvg_units_of(const CvgRel *rel, const Bitmapset *attrs, uint32 *units);

/* ---- updated_keys.c ---- */

/* Return the key of a row as jsonb, or all its values if it has none. */
extern Datum cvg_identifying_json(const CvgWriter *w, TupleTableSlot *slot);

/*
 * Call this before the delete of a row is captured; is_update says that its key was changed.  It
 * sets the marks that the delete is to get.
 */
extern void cvg_key_given_up(CvgWriter *w, TupleTableSlot *slot, bool is_update);

/*
 * Call this before the insert of a row is captured.  If that gives a row a new key, it sets what
 * the row brings along: its counts (counter_moves.h) and its lineage.
 */
extern void cvg_key_arrives(CvgWriter *w, TupleTableSlot *slot);

/* Call this after the insert of a row was captured, with its state if that is known. */
extern void cvg_key_taken(const CvgWriter *w, TupleTableSlot *slot, CvgSlice state);

/* ---- large_objects.c ---- */

/* Note the OIDs in a write, for the commit to refuse large objects.  Either slot may be NULL. */
extern void cvg_note_large_objects(const CvgRel *rel, TupleTableSlot *oldslot,
								   TupleTableSlot *newslot);

#endif							/* CVG_CAPTURE_CAPTURE_INT_H */
