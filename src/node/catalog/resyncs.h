/*-------------------------------------------------------------------------
 *
 * resyncs.h
 *	  The latest resync with each peer (converge.resyncs), and what it has received (resync_spool).
 *
 * Only the peer's receiver writes its rows.  All functions need a transaction.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_RESYNCS_H
#define CVG_CATALOG_RESYNCS_H

#include "node/compat.h"

#include "core/base/base.h"
#include "datatype/timestamp.h"
#include "nodes/pg_list.h"

typedef enum CvgResyncStage
{
	CVG_RESYNC_RECEIVING,
	CVG_RESYNC_MERGING,			/* the spool is complete */
	CVG_RESYNC_DONE,
	CVG_RESYNC_CANCELED
} CvgResyncStage;

typedef enum CvgResyncReason
{
	CVG_RESYNC_GAP,
	CVG_RESYNC_DAMAGE,
	CVG_RESYNC_JOIN,			/* it completes a copy in parts */
	CVG_RESYNC_REQUESTED
} CvgResyncReason;

typedef struct CvgResyncRow
{
	const char *peer;
	CvgResyncStage stage;
	CvgResyncReason reason;
	const char *peer_replica_id;	/* the spool is of no use once one of these has changed */
	const char *own_replica_id;
	CvgSlice	known;			/* the clock for the next request */
	CvgSlice	start;			/* the latest 'S' message */
	int64		messages;		/* how many were spooled */
	int64		rows_total;
	int64		rows_received;
	int64		bytes_received;
	int64		rows_merged;
	int64		conflicts;
	TimestampTz started_at;
} CvgResyncRow;

/* Do the tables exist?  Not before ALTER EXTENSION UPDATE. */
extern bool cvg_resyncs_exist(void);

/* Read a peer's row into mcxt; false if there is none. */
extern bool cvg_resync_read(const char *peer, MemoryContext mcxt, CvgResyncRow *row);

/*
 * Whoever drops the spool of an unfinished resync marks it as canceled, in the same transaction.
 * Then it is an ERROR to write any other stage, so no merge commits with a part of its rows.
 */
extern void cvg_resync_write(const CvgResyncRow *row);

extern const char *cvg_resync_reason_name(CvgResyncReason reason);

/* The parts of a spool.  Their numbers are stored. */
typedef enum CvgSpoolPass
{
	CVG_SPOOL_COMMANDS,			/* 'R', each with one row of converge.commands */
	CVG_SPOOL_TABLES,			/* 'D' and 'U' */
	CVG_SPOOL_CENSUS,			/* 'K' */
	CVG_SPOOL_ROWS,				/* 'S', 'R', 'L' and 'A' */
	CVG_SPOOL_RETRIES,			/* written by 0.4.0 only */
	CVG_SPOOL_CENSUS_BASE,		/* clock known | clock progress, when rows were counted */
	CVG_SPOOL_WHOLE,			/* the tables that are copied whole: group/copy/resync_whole.c */
	CVG_SPOOL_PROMISES,			/* 'H', of the last answer */
	CVG_SPOOL_LOG,				/* 'F', 'E' and 'P', likewise: group/copy/log_tail.h */
	CVG_SPOOL_STATES,			/* of no peer, by relation: group/copy/load_states.c */
	CVG_SPOOL_ALL
} CvgSpoolPass;

/* Add a message, and count it in *row.  A pass is read by stamp, then in the order of adding. */
extern void cvg_spool_add(CvgResyncRow *row, CvgSpoolPass pass, CvgStamp stamp, CvgSlice message);

typedef struct CvgSpoolCursor
{
	const char *peer;
	CvgSpoolPass pass;
	CvgStamp	stamp;			/* of the last message that was read; both are 0 at first */
	int64		number;
} CvgSpoolCursor;

/* Read the next message into the current context; false at the end. */
extern bool cvg_spool_next(CvgSpoolCursor *cursor, CvgSlice *message);

/* Delete one pass, or all, of a peer's spool. */
extern void cvg_spool_delete(const char *peer, CvgSpoolPass pass);

/* ---- CVG_SPOOL_STATES, which is written by the process that loads the relation ---- */

extern void cvg_spool_add_states(Oid relid, CvgSlice message);
extern bool cvg_spool_has_states(Oid relid);
extern bool cvg_spool_next_states(Oid relid, int64 *number, CvgSlice *message);
extern void cvg_spool_delete_states(Oid relid);
extern Oid	cvg_spool_lock_if_empty(void);

/* The names (char *) of the peers that have a spool, in the current context. */
extern List *cvg_resyncs_unfinished(void);

#endif							/* CVG_CATALOG_RESYNCS_H */
