/*-------------------------------------------------------------------------
 *
 * peer_logins.h
 *	  Trying whether this server can log in to all peers of its node.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SETUP_PEER_LOGINS_H
#define CVG_SETUP_PEER_LOGINS_H

#include "node/compat.h"

/* The result of logging in to one peer. */
typedef struct CvgPeerLogin
{
	const char *name;			/* of the peer */
	const char *problem;		/* why a link would fail, as sentences; NULL if it would work */
} CvgPeerLogin;

/*
 * Log in to each peer in converge.peers, except inbound ones, and return the results as a list of
 * CvgPeerLogin.  This works on a standby, and needs a transaction.
 */
extern List *cvg_try_peer_logins(void);

#endif							/* CVG_SETUP_PEER_LOGINS_H */
