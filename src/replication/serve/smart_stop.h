/*-------------------------------------------------------------------------
 *
 * smart_stop.h
 *	  A smart shutdown of the server does not wait for peers.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SERVE_SMART_STOP_H
#define CVG_SERVE_SMART_STOP_H

#include "node/compat.h"

/* Mark this session as serving a peer.  Every function of the protocol calls this. */
extern void cvg_smart_stop_mark(void);

/*
 * End the sessions of peers, if a smart shutdown is under way and no other clients are left.  The
 * launcher calls this every second.
 */
extern void cvg_smart_stop_check(void);

/*
 * End the peers' sessions in a database that do not fetch changes, such as those that ask for our
 * vote on a globally unique value.  Called before the database is dropped or copied.
 */
extern void cvg_end_nonstreaming_peers(Oid dboid);

#endif							/* CVG_SERVE_SMART_STOP_H */
