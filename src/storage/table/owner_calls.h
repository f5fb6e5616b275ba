/*-------------------------------------------------------------------------
 *
 * owner_calls.h
 *	  Defining users' objects as a superuser, while their code runs with their own rights.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_TABLE_OWNER_CALLS_H
#define CVG_TABLE_OWNER_CALLS_H

#include "node/compat.h"

/*
 * Call fn(arg), which defines an object as the superuser.  Functions that this evaluates run as
 * the object's owner, or raise an ERROR.
 */
extern void cvg_define_for_owner(const char *owner, void (*fn) (void *), void *arg);

/* Call fn(arg), which alters a locked table.  In our workers, its functions run as its owner. */
extern void cvg_alter_for_owner(Oid relid, void (*fn) (void *), void *arg);

#endif							/* CVG_TABLE_OWNER_CALLS_H */
