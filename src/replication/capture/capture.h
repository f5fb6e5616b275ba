/*-------------------------------------------------------------------------
 *
 * capture.h
 *	  Row triggers that stamp and capture, and what happens at commit.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CAPTURE_CAPTURE_H
#define CVG_CAPTURE_CAPTURE_H

#include "node/compat.h"

#include "commands/trigger.h"
#include "core/row/move_marks.h"
#include "node/shmem.h"
#include "storage/rows/row_texts.h"
#include "storage/state/detached.h"
#include "storage/table/relinfo.h"

/*
 * Names of our row triggers, which fire in byte order of their names: the stamp
 * must come after every user trigger, because it is for the row that is stored;
 * the capture before them, because what they change in turn must come after it in
 * the log.
 */
#define CVG_TRIGGER_STAMP		"~~converge_stamp"
#define CVG_TRIGGER_CAPTURE		"!converge_capture"

/* And of the one that fires for TRUNCATE. */
#define CVG_TRIGGER_TRUNCATE	"~~converge_truncate"

/* A TRUNCATE that is sent as a whole (core/row/truncation.h). */
typedef struct CvgWholeTruncate
{
	List	   *leaves;			/* OIDs of its tables, whose truncations are stored already */
	bool		covers_all;		/* else the rows that those do not cover are captured as deletes */
} CvgWholeTruncate;

/* The running statement, if it is such a TRUNCATE; otherwise all zeroes. */
extern CvgWholeTruncate cvg_whole_truncate;

/* NULL if there is no trigger of that name. */
static inline Trigger *
cvg_find_trigger(const TriggerDesc *desc, const char *name)
{
	for (int i = 0; desc != NULL && i < desc->numtriggers; i++)
	{
		if (strcmp(desc->triggers[i].tgname, name) == 0)
			return &desc->triggers[i];
	}
	return NULL;
}

/* Does a trigger fire in this session?  As the server decides it. */
static inline bool
cvg_trigger_fires(const Trigger *trigger)
{
	char		wanted = SessionReplicationRole == SESSION_REPLICATION_ROLE_REPLICA ?
		TRIGGER_FIRES_ON_REPLICA : TRIGGER_FIRES_ON_ORIGIN;

	return trigger->tgenabled == wanted || trigger->tgenabled == TRIGGER_FIRES_ALWAYS;
}

/* Are these the triggers of a table in the default form?  See schema/replicate/own_triggers.c. */
extern bool cvg_excepts_subscriptions(const TriggerDesc *desc);

/* The part of cvg_passes_over() for session_replication_role = replica. */
extern bool cvg_passes_over_replica(const TriggerDesc *desc);

/* Must our triggers, if they fire, ignore what this process writes to the table that has them? */
static inline bool
cvg_passes_over(const TriggerDesc *desc)
{
	return unlikely(SessionReplicationRole == SESSION_REPLICATION_ROLE_REPLICA) &&
		cvg_passes_over_replica(desc);
}

/*
 * Put the state into a new row version, as the trigger does: newslot holds
 * values only, which this may replace with others in the current context.
 * oldslot is NULL if the row will be inserted.
 */
extern void cvg_stamp(Relation relation, TupleTableSlot *oldslot, TupleTableSlot *newslot);

/* What the AFTER ROW trigger does.  oldslot is NULL for an insert, and newslot for a delete. */
extern void cvg_capture(Relation relation, TupleTableSlot *oldslot, TupleTableSlot *newslot);

/* A table that has just been attached as a partition. */
typedef struct CvgAttachedRows
{
	CvgSlice	known;			/* the rows that this clock covers need not be logged */
	bool		are_converted;	/* other nodes may have other values for the states of the rest */
	CvgSlice	stable;			/* cvg_applied_stable() */
} CvgAttachedRows;

/*
 * Log every row of a table as an insert.  attached is NULL, unless it is a partition whose rows may
 * have been deleted elsewhere since it was detached.  False: call again after the command's entry.
 */
extern bool cvg_capture_table(Relation rel, const CvgAttachedRows *attached);

/* --- restored_tables.c --- */

/* The arguments of our triggers on a replicated table, as SQL: the columns of its key, unless that is the primary one. */
extern const char *cvg_key_arguments(Oid relid);

/* For finding the states of a relation that is restored or detached.  NULL if its key is not known. */
extern CvgRel *cvg_restored_rel(Relation relation);

/* --- preexisting_rows.c --- */

/*
 * Have the present rows of these tables reach other nodes by a copy, and not through the log.  The
 * transaction must go on to replicate the tables, and then call this with NIL.
 */
extern void cvg_leave_rows_unlogged(List *tables);
extern bool cvg_rows_stay_unlogged(const CvgRel *rel);

/*
 * After an entry whose command has replicated a table or attached a partition: log the
 * rows that were there before and that it has not brought.  They get this state.
 */
extern void cvg_capture_left_over(Oid relid, CvgSlice state);

/* Write a row anew as it is.  over: its state at a peer, or empty.  False if there is no such row. */
extern bool cvg_write_anew(CvgRel *root, CvgSlice key, CvgSlice over);

/* Log a delete of a peer's row, which has this image and state.  False if the row is here. */
extern bool cvg_delete_anew(Relation root, CvgSlice key, CvgSlice image, CvgSlice over);

/*
 * Store and log a tombstone again, unless its row is here.  Unlike a new delete, it does not beat
 * the writes that are later than the old one.  The caller's lock keeps writers out.
 */
extern void cvg_delete_again(Relation root, CvgSlice image, CvgSlice state);

/*
 * Return an encoded change of ours to the row with this state and image, with the marks of a move.
 * A delete removes a version, and an update writes only the marks.  Nothing is stored or logged.
 * The change is empty if the key is not valid.
 */
extern CvgSlice cvg_marked_change(Relation root, CvgOp op, const CvgLineage *lineage, CvgSlice old,
								  CvgSlice image);

/* Likewise for a plain update that writes the known values, or with NULL for a plain delete. */
extern CvgSlice cvg_own_change(Relation root, CvgSlice old, CvgSlice image,
							   const CvgRowTexts *values);

/*
 * Give a CRDT column a later value, and log that, without firing triggers.  The row is locked, and has a state.
 * The update is passive (core/row/rowstate.h).
 */
extern void cvg_write_crdt_value(Relation leaf, TupleTableSlot *slot, AttrNumber attnum, Datum value);

struct CvgRestamp;

/* Write one column of all rows anew as it is.  The caller's lock keeps writers out. */
extern void cvg_write_column_anew(Oid rootid, AttrNumber attnum);

/*
 * Do the same in one table or partition, through the caller's restamp, for the rows for which
 * "wanted" returns true.  NULL means all.
 */
extern void cvg_write_column_where(Relation leaf, struct CvgRestamp *restamp, const char *column,
								   bool (*wanted) (CvgRel *, TupleTableSlot *, void *), void *arg);

/*
 * Write another value into a column of one such row.  The column must be no part of the key, and
 * have neither a strategy nor a CRDT type.
 */
extern void cvg_write_value(Relation leaf, struct CvgRestamp *restamp, TupleTableSlot *slot,
							AttrNumber attnum, Datum value);

/* Record again which unique values the quarantined rows of a table want, after a migration. */
extern void cvg_renew_reasons(Oid relid);

#endif							/* CVG_CAPTURE_CAPTURE_H */
