/*-------------------------------------------------------------------------
 *
 * join.h
 *	  Joining a group by copying all replicated rows of a peer.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_COPY_JOIN_H
#define CVG_COPY_JOIN_H

#include "node/compat.h"

#include "node/peer/conn.h"
#include "node/shmem.h"

/* For the manager, once per turn: take the next step if it is time.  True means call again soon. */
extern bool cvg_join_tend(CvgDb *db);

/* Must the receiver for a peer not run at the moment?  Under db->lock. */
extern bool cvg_join_blocks_peer(const CvgDb *db, const char *peer);

/* For a connected receiver: should it copy its peer's rows?  Takes CvgDb.lock. */
extern bool cvg_join_is_due(CvgDb *db, const char *peer);

/* Move the sequences past the ids that have arrived.  Outside a transaction. */
extern void cvg_join_follow_rows(void);

/* Forget a copy in parts, if there is one, and its spool.  In a transaction. */
extern void cvg_join_drop_parts(const char *peer);

/* ERROR unless the last message of a peer's rows says that this many came before it. */
extern void cvg_check_end(const char *peer, CvgSlice message, uint64 messages);

/*
 * May an error in taking a peer's rows pass by itself?  A lost connection, a lock conflict and a
 * shutdown do, and so does a value that the next try will quarantine.
 */
extern bool cvg_error_is_transient(int sqlerrcode);

/*
 * Copying has failed.  Ends the join, unless a retry may help or it keeps its rows.  Takes
 * CvgDb.lock.
 */
extern void cvg_join_failed(CvgDb *db, int sqlerrcode, const char *text);

/*
 * What a joining node needs besides rows (join_extras.c).  The answer is palloc'ed, and empty if
 * the peer runs an older release.  Store it in the transaction that copies the rows, with SPI
 * connected.
 */
extern CvgSlice cvg_beside_ask(CvgConn *conn, int timeout_ms);
extern void cvg_beside_take(const char *peer, CvgSlice answer);

#endif							/* CVG_COPY_JOIN_H */
