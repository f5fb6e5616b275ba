/*-------------------------------------------------------------------------
 *
 * inbound_roles.h
 *	  converge.inbound_roles: the roles that inbound peers have had in our list.
 *
 * A row outlives its item in converge.peers, so that the role stays confined (node/peer/callers.h).
 * The grants of converge.grant_peer() go into dumps and to joining nodes, so the rows do too.
 * Any session may call these functions, in a transaction.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_CATALOG_INBOUND_ROLES_H
#define CVG_CATALOG_INBOUND_ROLES_H

#include "node/compat.h"

#include "nodes/pg_list.h"

/*
 * Stands for a peer in a row which says that a user of the role was removed.  No node has it.  The
 * row tells a restored dump or a new node, which may not know of the removal.
 */
#define CVG_EXPELLED_MARK	"~expelled"

/* Record that a peer logs in as this role of inbound peers, if the role exists. */
extern void cvg_inbound_role_note(const char *peer, const char *role);

/* Delete what has come from another database about this role. */
extern void cvg_inbound_role_release(const char *role);

/* Return the names (char *) of the peers for which a role was recorded. */
extern List *cvg_inbound_role_users(Oid role);

/* Return the OIDs of the roles that were recorded for a peer. */
extern List *cvg_inbound_peer_roles(const char *peer);

/* Return a JSON object with an array of those names for the name of each wanted role. */
extern char *cvg_inbound_roles_export(bool (*is_wanted) (Oid role));

/* Record what another node has exported, if not NULL, for the roles that exist here. */
extern void cvg_inbound_roles_import(const char *roles);

/* Record the one peer that this database may join through, or with NULL that there is none. */
extern void cvg_trusted_source_write(const char *peer);

/* Return the name of that peer, or NULL. */
extern char *cvg_trusted_source(void);

#endif							/* CVG_CATALOG_INBOUND_ROLES_H */
