/*-------------------------------------------------------------------------
 *
 * owner_calls.h
 *	  Running DDL on users' objects as a superuser, without running their code as one.
 *
 * We call these functions to load a dump of another node's schema, as on joining a group, or to
 * alter a user's table.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_RIGHTS_OWNER_CALLS_H
#define CVG_RIGHTS_OWNER_CALLS_H

#include "node/compat.h"

/*
 * Call fn(arg), which defines an object of role "owner" as the superuser.  Functions that the
 * server evaluates meanwhile run as that role, or raise an ERROR.
 */
extern void cvg_define_for_owner(const char *owner, void (*fn) (void *), void *arg);

/*
 * Call fn(arg), which alters a table that the caller has locked.  The functions in the table's
 * expressions run as its owner meanwhile.
 */
extern void cvg_alter_for_owner(Oid relid, void (*fn) (void *), void *arg);

#endif							/* CVG_RIGHTS_OWNER_CALLS_H */
