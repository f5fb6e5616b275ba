/*-------------------------------------------------------------------------
 *
 * schema_calls.h
 *	  All that the way of a row asks of the folders above it.
 *
 * Commands travel as rows, so "schema" is built on "replication".  But a row must also respect what
 * commands have done, and a command must run exactly between the rows around it.  These functions
 * are the places where that happens.  They do nothing for a table that has no sequence and is never
 * migrated, so a reader who follows a row can pass over them.
 *
 * Lint allows no other call from a top folder into one above it, and this list may only get
 * shorter.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_REPLICATION_SCHEMA_CALLS_H
#define CVG_REPLICATION_SCHEMA_CALLS_H

#include "node/compat.h"

#include "core/log/entry.h"
#include "executor/tuptable.h"
#include "utils/relcache.h"

struct CvgApply;
struct CvgMap;

/* ---- a row is written (schema/turns, schema/ids) ---- */

/*
 * Check a write to a replicated table before it is captured for the change log.  ERROR if a
 * migration or a change of key holds the table.  Returns whether later writes have to be checked
 * too.
 */
extern bool cvg_holds_check(Oid rootid);

/*
 * Move sequences past the ids in a row that a local statement has written.  root is the replicated
 * table that rel belongs to, and "old" is the row before an UPDATE, or NULL.
 */
extern void cvg_ids_row_written(Relation rel, Oid root, TupleTableSlot *old, TupleTableSlot *row);

/*
 * Have the commit move sequences past the ids in another node's row that is about to be applied, or
 * act on the row if it is in converge.sequence_marks.  The arguments are as above.
 */
extern void cvg_ids_row_arrived(Relation rel, Oid root, TupleTableSlot *old, TupleTableSlot *row);

/* ---- a change may be for a former table or key (schema/notes, schema/history) ---- */

/*
 * Return the former OID of the dropped table to which an incoming change was written, so that the
 * change is skipped.  Return InvalidOid if the change is not for such a table.
 *
 * desc is the change's descriptor, and relid the replicated table that has its name here, or
 * InvalidOid.  origin and stamp are the replica id and timestamp of the change's transaction.
 */
extern Oid	cvg_dropped_predecessor(const CvgDescriptor *desc, Oid relid, CvgSlice origin,
									CvgStamp stamp);

/*
 * Does the descriptor of an incoming change use a key or options that this replicated table has
 * since given up?  Such a change must be skipped.  Locks the table.
 */
extern bool cvg_is_former_key(Oid rootid, const CvgDescriptor *theirs);

/*
 * Ask all other nodes to send their rows of a table again, because we have skipped changes that
 * identify their rows by a former key of the table.  This node asks only once for each writer (a
 * replica id, which marks a node's writes) and descriptor (the hash of the table's definition in
 * those changes).
 */
extern void cvg_note_changes_skipped(Oid relid, CvgSlice writer, uint64 descriptor);

/* ---- an entry has commands or notes (schema/run) ---- */

/* Apply a new command or note and obey it, before anything that comes after it. */
extern void cvg_apply_command(struct CvgApply *ap, struct CvgMap *map, const CvgChange *change);

/* Look through changes for notes.  Returns the number of bytes in complete changes. */
extern size_t cvg_foresee_changes(struct CvgApply *ap, CvgSlice bytes);

/* That has been done for all of the current entry. */
extern void cvg_entry_foreseen(struct CvgApply *ap);

/* Before the commit: do what the entry's commands have put off until its end. */
extern void cvg_apply_finish_commands(struct CvgApply *ap);

#endif							/* CVG_REPLICATION_SCHEMA_CALLS_H */
