/*-------------------------------------------------------------------------
 *
 * join_rows.h
 *	  The steps of a transaction in which a joining node applies the messages of a peer's snapshot.
 *
 * They are exported for upgrade/legacy/whole_copy.c.  core/log/wire.h describes the messages.
 *
 * A message begins with a letter for its type.  'S' describes the snapshot, 'T' has the name, key
 * and history (earlier names and columns) of a table, 'D' a descriptor, 'R' rows, and 'Z' ends the
 * answer.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_COPY_JOIN_ROWS_H
#define CVG_COPY_JOIN_ROWS_H

#include "node/compat.h"

#include "group/copy/resync.h"

/* The state of reading one snapshot of a peer. */
typedef struct CvgJoinReader
{
	CvgResync  *rs;
	MemoryContext mcxt;			/* to be reset after each message */
	List	   *tables;			/* CvgJoinTable: the peer's tables, sorted by name */
	CvgSlice	beside;			/* the peer's data besides replicated rows (join_extras.c) */
	CvgJoinStart start;			/* from the first message */
	uint64		messages;		/* how many were handled */
	bool		ended;			/* the 'Z' message has arrived */
} CvgJoinReader;

/* ---- outside a transaction ---- */

/* Return the initial state, with a new memory context under rs->mcxt. */
extern CvgJoinReader cvg_reading_begin(CvgResync *rs);

/* Ask the peer for its tables, replicate them here, and set t->tables and t->beside. */
extern void cvg_reading_prepare(CvgJoinReader *t);

/* ---- after cvg_apply_begin() ---- */

/* Remove all rows of the replicated tables, with their tombstones and quarantined rows. */
extern void cvg_reading_empty_tables(void);

/*
 * Count a message, and handle it if it is 'S' (start), 'D' (descriptor) or 'Z' (end).  Returns 0 in
 * that case, and otherwise the letter of the message, which the caller has to handle.
 */
extern uint8 cvg_reading_message(CvgJoinReader *t, CvgSlice message);

/* Decode a 'T' message into *table.  Is that table in t->tables, with the same history? */
extern bool cvg_reading_is_listed(const CvgJoinReader *t, CvgSlice message, CvgJoinTable *table);

/* Raise the error for a table that fails cvg_reading_is_listed().  The copy is then retried. */
pg_noreturn extern void cvg_reading_report_altered(const CvgJoinReader *t,
												   const CvgJoinTable *table);

/* Apply a message with rows.  "bytes" are added to those that converge.stat_join shows. */
extern void cvg_reading_apply_rows(CvgJoinReader *t, CvgSlice message, int64 bytes);

/* Take over the peer's progress, record that the rows are copied, and commit. */
extern void cvg_reading_commit(CvgJoinReader *t);

#endif							/* CVG_COPY_JOIN_ROWS_H */
