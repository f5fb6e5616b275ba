/*-------------------------------------------------------------------------
 *
 * callers.h
 *	  Who may call the peer protocol, and under which names.
 *
 * A role needs converge.grant_peer().  It is also *confined* if some inbound item has or had it,
 * and no other item of our lists has.  Our lists do not say how other nodes log in here, so its
 * *users* are those inbound peers, and all nodes that have greeted or voted with it.  A confined
 * role speaks only while a user is a member, or is listed and yet to join, and never as a removed
 * user or as the inbound peer of another role.  A member can become a user at any time, under its
 * known replica id.  That is no secret, so once a user was removed, the role gains no other unless
 * a node that was not removed is listed with it.  Superusers are never confined, nor are the calls
 * that a hub makes over our connection.
 *
 * These functions also apply the rules for branches (branch_calls.h).
 *
 * The functions need a transaction, and take CvgDb.lock.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_PEER_CALLERS_H
#define CVG_PEER_CALLERS_H

#include "node/compat.h"

/* ERROR unless the current user may call this function of the peer protocol. */
extern void cvg_check_peer(const char *function);

/* Like cvg_check_peer(), but not for removals.  cvg_check_caller_name() has to follow. */
extern void cvg_check_peer_grant(const char *function);

/* ERROR if the caller's role is confined, and may not use this name.  The id may be NULL. */
extern void cvg_check_caller_name(const char *name, const char *replica_id);

/* Likewise, but also allow a name that nobody knows, as a node needs that asks to be admitted. */
extern void cvg_check_newcomer_name(const char *name);

/* Like cvg_check_caller_name(), for the name that a replica id belongs to. */
extern void cvg_check_caller_id(const char *replica_id);

/* ERROR if a confined caller's node was removed since that check.  Runs no query. */
extern void cvg_check_caller_stays(void);

/* Is the caller's role confined, and this the name of one of its nodes that was removed? */
extern bool cvg_caller_was_removed(const char *name);

/* Is the caller's role confined, with no node left to speak for? */
extern bool cvg_caller_is_shut_out(void);

/* Is this role confined? */
extern bool cvg_role_is_confined(Oid role);

/* Is this role confined with no node left, counting the removals of this transaction? */
extern bool cvg_role_is_shut_out(Oid role);

/* Raise the error for a caller that accepts no connections, and is not in converge.peers. */
pg_noreturn extern void cvg_report_inbound_unlisted(const char *name);

#endif							/* CVG_PEER_CALLERS_H */
