/*-------------------------------------------------------------------------
 *
 * log_tail.h
 *	  The tail of the change log: the entries of a snapshot that some member still lacks.
 *
 * They come along with the rows of a join, so that the new node can hand them on if its peer dies.
 * Without them, such a member has to resync with the new node.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_COPY_LOG_TAIL_H
#define CVG_COPY_LOG_TAIL_H

#include "node/compat.h"

#include "replication/serve/serve.h"

/* ---- the node that sends ---- */

typedef struct CvgTailReader CvgTailReader;

/* Begin to read the entries between a snapshot's floor and its progress; NULL if there are none. */
extern CvgTailReader *cvg_tail_begin(CvgDb *db, Snapshot snapshot, const CvgJoinStart *start);

/* Queue some more of them; false after the last.  ERROR if the log no longer has them. */
extern bool cvg_tail_queue(CvgTailReader *reader, CvgMessages *out);

/*
 * Queue an 'F' message and the whole tail in an empty queue.  It stays empty if the tail is too
 * long or cannot be read, since a join can do without.
 */
extern void cvg_tail_queue_all(CvgDb *db, Snapshot snapshot, const CvgJoinStart *start,
							   CvgMessages *out);

/* ---- the node that joins, in the transaction that takes over the snapshot's progress ---- */

typedef struct CvgTailWriter
{
	CvgDb	   *db;
	const char *peer;
	const CvgJoinStart *start;
	bool		wants_parts;	/* the latest entry was added to our log */
} CvgTailWriter;

/* Add what our log lacks of an 'E' or 'P' message. */
extern void cvg_tail_write(CvgTailWriter *writer, CvgSlice message);

/*
 * Add the tail in a peer's spool to our log, and set start->floor to where it begins, in the
 * current memory context.  If the spool has none, the floor is the progress.
 */
extern void cvg_tail_write_spooled(CvgDb *db, const char *peer, CvgJoinStart *start);

#endif							/* CVG_COPY_LOG_TAIL_H */
