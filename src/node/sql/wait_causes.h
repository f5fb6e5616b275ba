/*-------------------------------------------------------------------------
 *
 * wait_causes.h
 *	  Following lock waits to the client that causes them.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SQL_WAIT_CAUSES_H
#define CVG_SQL_WAIT_CAUSES_H

#include "node/compat.h"

/*
 * Return the process that a message should name if "pid" is in the way: the one at the end of its
 * lock waits, which is pid itself if that does not wait.  This is never a process of pg_converge,
 * since ending one only has its work begin again.  If the waits end at one, it is the last client
 * before that.  Returns 0 if there is none, or if they end at a prepared transaction.
 */
extern pid_t cvg_wait_cause(pid_t pid);

#endif							/* CVG_SQL_WAIT_CAUSES_H */
