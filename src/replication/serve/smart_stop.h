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
 * For the launcher, every second: if the server waits for its clients, and only peers are left, end
 * their sessions.
 */
extern void cvg_smart_stop_look(void);

/*
 * Before a database is dropped or copied, end the peers' sessions that do not pull, such as those
 * that ask for votes.
 */
extern void cvg_end_askers(Oid dboid);

#endif							/* CVG_SERVE_SMART_STOP_H */
