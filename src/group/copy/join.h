/*-------------------------------------------------------------------------
 *
 * join.h
 *	  The phases of a join, in which this node copies all replicated rows of a peer (join.c).
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_COPY_JOIN_H
#define CVG_COPY_JOIN_H

#include "node/compat.h"

#include "node/peer/conn.h"
#include "node/shmem.h"

/*
 * Start the next phase of a join if the current one is done.  The manager calls this in each cycle,
 * outside a transaction.  Returns true if it should call again soon.
 */
extern bool cvg_join_tend(CvgDb *db);

/* Should the receiver for this peer copy the peer's rows now?  Takes CvgDb.lock. */
extern bool cvg_join_is_due(CvgDb *db, const char *peer);

/*
 * Advance this node's sequences past the ids in its tables, in a transaction of its own.  A failure
 * is only a warning.
 */
extern void cvg_join_advance_sequences(void);

/* Delete the record of an unfinished copy from a peer, if there is one, and its spool. */
extern void cvg_join_discard_copy(const char *peer);

/*
 * Check the 'Z' message that ends a peer's answer.  Raises an error unless the count in it equals
 * "messages", the number of messages that were received before it.
 */
extern void cvg_check_end(const char *peer, CvgSlice message, uint64 messages);

/*
 * May an error in copying a peer's rows go away on a retry?  That is true of a lost connection, a
 * lock conflict, a lack of resources and a shutdown, and of a value that its column cannot have
 * here, unless cvg_invalid_allowed is set: the next try sets it, and quarantines such rows outside
 * their tables.
 */
extern bool cvg_error_is_transient(int sqlerrcode);

/*
 * Record that the receiver's copy has failed.  Unless the error is transient, this ends the join,
 * or counts a fault if a first copy has begun to fill the tables.  Takes CvgDb.lock.
 */
extern void cvg_join_failed(CvgDb *db, int sqlerrcode, const char *text);

/*
 * Ask the peer for what a joining node needs besides replicated rows (join_extras.c).  Returns the
 * palloc'ed answer, which is empty if the peer's release lacks converge.beside().
 */
extern CvgSlice cvg_join_extras_ask(CvgConn *conn, int timeout_ms);

/*
 * Store an answer of cvg_join_extras_ask().  Call with SPI connected, in the transaction that
 * copies the rows.
 */
extern void cvg_join_extras_store(const char *peer, CvgSlice answer);

#endif							/* CVG_COPY_JOIN_H */
