/*-------------------------------------------------------------------------
 *
 * clients.h
 *	  What converge.require_leader (leader/sessions.c) shares with converge.require_membership.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SETUP_CLIENTS_H
#define CVG_SETUP_CLIENTS_H

#include "node/compat.h"

#define CVG_REQUIRE_LEADER	"converge.require_leader"

/* Make this session read-only because it is not at the leader, or end that. */
extern void cvg_client_hold(bool hold);

/* If we have made the session read-only, give a new transaction the mode that it would have had. */
extern void cvg_client_release_transaction(void);

/* Is a relation neither the server's, nor ours, nor temporary? */
extern bool cvg_is_application_relation(Oid relid);

#endif							/* CVG_SETUP_CLIENTS_H */
