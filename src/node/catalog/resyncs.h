/*-------------------------------------------------------------------------
 *
 * resyncs.h
 *	  The durable state of resyncs: converge.resyncs and converge.resync_spool.
 *
 * In a "resync", a node catches up by merging a peer's rows, because no change log has the
 * transactions that it lacks (core/copy/resync.h).  It first stores the peer's messages in the
 * "spool", converge.resync_spool, and then merges them.  The spool is divided into "passes" by the
 * kind of message.  converge.resyncs has one row for the latest resync with each peer.
 *
 * Only the worker that receives from a peer writes that peer's rows (group/copy).  All functions
 * that access a table need a transaction.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_RESYNCS_H
#define CVG_CATALOG_RESYNCS_H

#include "node/compat.h"

#include "core/base/base.h"
#include "datatype/timestamp.h"
#include "nodes/pg_list.h"

/* The stages of a resync. */
typedef enum CvgResyncStage
{
	CVG_RESYNC_RECEIVING,		/* filling the spool */
	CVG_RESYNC_MERGING,			/* the spool is complete */
	CVG_RESYNC_DONE,
	CVG_RESYNC_CANCELED
} CvgResyncStage;

/* Why a resync was started. */
typedef enum CvgResyncReason
{
	CVG_RESYNC_GAP,				/* the peer's log no longer has what we need */
	CVG_RESYNC_DAMAGE,			/* the peer's log cannot be read */
	CVG_RESYNC_JOIN,			/* it completes the initial copy of a new node */
	CVG_RESYNC_TERMS,			/* a branch copies some tables again (group/branch/recopy.c) */
	CVG_RESYNC_ORDER,			/* a branch is reinitialized (group/branch/reinitialize.c) */
	CVG_RESYNC_REQUESTED		/* by converge.resync() */
} CvgResyncReason;

/* Do the rows of such a resync replace ours, instead of being merged with them? */
static inline bool
cvg_resync_replaces(CvgResyncReason reason)
{
	return reason == CVG_RESYNC_TERMS || reason == CVG_RESYNC_ORDER;
}

/* A row of converge.resyncs. */
typedef struct CvgResyncRow
{
	const char *peer;
	CvgResyncStage stage;
	CvgResyncReason reason;
	const char *peer_replica_id;	/* the spool is useless once this or the next field is out of
									 * date */
	const char *own_replica_id;
	CvgSlice	known;			/* vector clock of the writes that the next request need not ask
								 * for */
	CvgSlice	start;			/* the latest 'S' message, with which an answer of the peer
								 * starts */
	int64		messages;		/* how many messages were spooled */
	int64		rows_total;
	int64		rows_received;
	int64		bytes_received;
	int64		rows_merged;
	int64		conflicts;
	TimestampTz started_at;
} CvgResyncRow;

/* Read a peer's row, with its strings and bytes in mcxt.  Returns false if there is none. */
extern bool cvg_resync_read(const char *peer, MemoryContext mcxt, CvgResyncRow *row);

/*
 * Insert or replace a peer's row.
 *
 * A transaction that deletes the spool of an unfinished resync also marks it as canceled.  After
 * that, writing any other stage for the same resync is an ERROR, so no merge commits with only a
 * part of its rows.
 */
extern void cvg_resync_write(const CvgResyncRow *row);

/* Return the text for a reason, as the table has it. */
extern const char *cvg_resync_reason_name(CvgResyncReason reason);

/*
 * The passes of a spool.  Their numbers are stored.  The letters are the types of the messages
 * (core/copy/resync.h): 'S' starts an answer.  'R' has rows, 'L' rows that are visible at the peer,
 * and 'A' rows of a detached partition.  'D' defines a table, 'U' names one whose changes the peer
 * has skipped, and 'H' one that it promises to send whole.  'K' answers the census.  'E' has
 * transactions of the peer's change log, 'P' a part of a large one, and 'F' says where they begin.
 */
typedef enum CvgSpoolPass
{
	CVG_SPOOL_COMMANDS,			/* 'R', each with one row of converge.commands */
	CVG_SPOOL_TABLES,			/* 'D' and 'U', which describe tables */
	CVG_SPOOL_CENSUS,			/* 'K', for finding rows that the peer has deleted long ago */
	CVG_SPOOL_ROWS,				/* 'S', 'R', 'L' and 'A' */
	CVG_SPOOL_RETRIES,			/* written by 0.4.0 only */
	CVG_SPOOL_CENSUS_BASE,		/* two clocks, known and progress, from when our rows were
								 * counted */
	CVG_SPOOL_WHOLE,			/* the tables that are copied whole: group/copy/resync_whole.c */
	CVG_SPOOL_PROMISES,			/* 'H', of the last answer */
	CVG_SPOOL_LOG,				/* 'F', 'E' and 'P' of the last answer: group/copy/log_tail.h */
	CVG_SPOOL_STATES,			/* row states by relation, not by peer: group/copy/load_states.c */
	CVG_SPOOL_STEPS,			/* what committed commands have left: group/copy/resync_steps.c */
	CVG_SPOOL_PREMISES,			/* what a branch had when it began: group/branch/recopy.c */
	CVG_SPOOL_ALL				/* only for cvg_spool_delete() */
} CvgSpoolPass;

/*
 * Add a message to a pass of a peer's spool, and count it in row->messages.  A pass is read in the
 * order of "stamp", and then in the order of adding.
 */
extern void cvg_spool_add(CvgResyncRow *row, CvgSpoolPass pass, CvgStamp stamp, CvgSlice message);

/* A position in one pass of a peer's spool. */
typedef struct CvgSpoolCursor
{
	const char *peer;
	CvgSpoolPass pass;
	CvgStamp	stamp;			/* this and "number" identify the last message read; 0 at first */
	int64		number;
} CvgSpoolCursor;

/* Read the next message into the current memory context.  Returns false at the end of the pass. */
extern bool cvg_spool_next(CvgSpoolCursor *cursor, CvgSlice *message);

/* Delete one pass of a peer's spool, or all passes for CVG_SPOOL_ALL. */
extern void cvg_spool_delete(const char *peer, CvgSpoolPass pass);

/* ---- CVG_SPOOL_STATES, which is written by the process that loads the relation ---- */

/* Add a message with the row states (the merge metadata of rows) of a relation. */
extern void cvg_spool_add_states(Oid relid, CvgSlice message);

/* Does the spool have row states of this relation? */
extern bool cvg_spool_has_states(Oid relid);

/*
 * Read a relation's next message of row states into the current memory context, and advance
 * *number, which is 0 at first.  Returns false at the end.
 */
extern bool cvg_spool_next_states(Oid relid, int64 *number, CvgSlice *message);

/* Delete the row states of a relation, or those of all relations for InvalidOid. */
extern void cvg_spool_delete_states(Oid relid);

/*
 * If the spool has pages but no rows, and nobody else uses it, return its OID, with
 * AccessExclusiveLock held, so that it can be truncated.  Otherwise return InvalidOid; the lock may
 * have been taken even then.
 */
extern Oid	cvg_spool_lock_if_empty(void);

/* Return the names (char *) of the peers whose resync has not ended, or still has a spool. */
extern List *cvg_resyncs_unfinished(void);

#endif							/* CVG_CATALOG_RESYNCS_H */
