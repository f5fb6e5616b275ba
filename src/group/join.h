/*-------------------------------------------------------------------------
 *
 * join.h
 *	  This node takes over all replicated rows of a peer.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_GROUP_JOIN_H
#define CVG_GROUP_JOIN_H

#include "compat.h"

#include "peer/conn.h"
#include "shmem.h"

/* Manager, once a turn: the next step, if it is time.  True: look again soon. */
extern bool cvg_join_tend(CvgDb *db);

/* Have we applied all that the linked members had when they answered this cvg_kick()? */
extern bool cvg_covers_members(CvgDb *db, uint64 kick);

/* Must the receiver for a peer not run at the moment?  Under db->lock. */
extern bool cvg_join_blocks_peer(const CvgDb *db, const char *peer);

/* Receiver, connected to its peer: are its rows to be taken over? */
extern bool cvg_join_is_due(CvgDb *db, const char *peer);

/* Take them over.  invalid: rows with values that do not fit here are quarantined. */
extern void cvg_join_take(CvgDb *db, CvgConn *conn, const char *peer, const char *replica_id,
						  bool invalid);

/* Taking them over has failed.  Ends the join, unless trying again may help. */
extern void cvg_join_failed(CvgDb *db, int sqlerrcode, const char *text);

#endif							/* CVG_GROUP_JOIN_H */
