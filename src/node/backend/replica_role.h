/*-------------------------------------------------------------------------
 *
 * replica_role.h
 *	  What session_replication_role = replica means in this process.
 *
 * To "capture" a write is to record it in the change log, from which other nodes receive it.
 * Writes under session_replication_role = replica are normally not captured.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_BACKEND_REPLICA_ROLE_H
#define CVG_BACKEND_REPLICA_ROLE_H

#include "node/compat.h"

/* The setting converge.always_capture; see replica_role.c. */
extern bool cvg_always_capture;

/*
 * Is this process the worker of a logical subscription, or has it set up a replication origin as
 * such a worker does?
 */
extern bool cvg_is_subscriber(void);

/*
 * Do the writes and DDL of this process stay on this node because of session_replication_role?  Use
 * this function instead of testing that setting.
 */
extern bool cvg_acts_as_replica(void);

#endif							/* CVG_BACKEND_REPLICA_ROLE_H */
