/*-------------------------------------------------------------------------
 *
 * lock_blockers.h
 *	  Finding the processes that keep another one from getting a heavyweight lock.
 *
 * Used by code that follows chains of lock waits, to find waits and deadlocks that the server
 * cannot see by itself.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_BACKEND_LOCK_BLOCKERS_H
#define CVG_BACKEND_LOCK_BLOCKERS_H

#include "node/compat.h"

#include "nodes/pg_list.h"

/* Callers that follow a chain of waits look at no more processes than this. */
#define CVG_MAX_FOLLOWED_WAITS	256

/*
 * Return the pids of the processes that block a process, as a list of integers, like
 * pg_blocking_pids().  Returns NIL if the process waits for no lock, which is found out without
 * locking the lock manager's tables.
 */
extern List *cvg_lock_blockers(pid_t pid);

#endif							/* CVG_BACKEND_LOCK_BLOCKERS_H */
