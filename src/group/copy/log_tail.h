/*-------------------------------------------------------------------------
 *
 * log_tail.h
 *	  The tail of the change log: the entries of a snapshot that some member still lacks.
 *
 * These entries come along with the rows of a join, so that the new node can relay them if its peer
 * is lost.  Without them, a member that lacks them has to resync with the new node.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_COPY_LOG_TAIL_H
#define CVG_COPY_LOG_TAIL_H

#include "node/compat.h"

#include "replication/serve/serve.h"

/* ---- the node that sends ---- */

/*
 * Queue an 'F' message with the floor, and then the whole tail, in an empty queue.  The queue stays
 * empty if the tail is too long or cannot be read, since a join can do without it.
 */
extern void cvg_tail_queue_all(CvgDb *db, Snapshot snapshot, const CvgJoinStart *start,
							   CvgMessages *out);

/* ---- the node that joins, in the transaction that takes over the snapshot's progress ---- */

/*
 * Add the tail in a peer's spool to our log, and set start->floor to where it begins, in the
 * current memory context.  If the spool has none, the floor is the progress.
 */
extern void cvg_tail_write_spooled(CvgDb *db, const char *peer, CvgJoinStart *start);

#endif							/* CVG_COPY_LOG_TAIL_H */
