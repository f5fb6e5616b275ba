/*-------------------------------------------------------------------------
 *
 * branch_calls.h
 *	  Which calls of the peer protocol may pass between an office and a branch.
 *
 * What is not listed in branch_calls.c is refused with SQLSTATE 42501.  The name of a function may
 * have the prefix "converge.", and may be followed by its arguments.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_PEER_BRANCH_CALLS_H
#define CVG_PEER_BRANCH_CALLS_H

#include "node/compat.h"

/* May a branch call this function at an office? */
extern bool cvg_branch_may_call(const char *function);

/* May a branch give this setting this value?  The value is NULL if it is not a plain string. */
extern bool cvg_branch_may_set(const char *name, const char *value);

/* May this node call the function at this peer?  Needs no transaction; takes CvgDb.lock. */
extern bool cvg_may_call_peer(const char *peer, const char *function);

/* Raise an ERROR unless it may, or if this node is a branch that the peer would refuse. */
extern void cvg_check_may_call_peer(const char *peer, const char *function);

/* Raise an ERROR if the peer to whose address we are about to connect is a branch. */
extern void cvg_check_may_connect(const char *peer);

/* Raise an ERROR if the caller or this node is a branch, and this call is not allowed then. */
extern void cvg_branch_check_call(const char *function);

/* Likewise for an action of converge.membership() that is asked in the name of this node. */
extern void cvg_branch_check_action(const char *action, const char *name);

/* Raise an ERROR if the caller's role or this name is a branch's, and the other is not. */
extern void cvg_branch_check_name(const char *name);

/* Raise the ERROR that the calling branch may not do this, as in "be a witness". */
pg_noreturn extern void cvg_report_branch_denied(const char *branch, const char *what);

#endif							/* CVG_PEER_BRANCH_CALLS_H */
