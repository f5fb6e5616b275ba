/*-------------------------------------------------------------------------
 *
 * replica_role.h
 *	  What session_replication_role = replica means in this process.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_BACKEND_REPLICA_ROLE_H
#define CVG_BACKEND_REPLICA_ROLE_H

#include "node/compat.h"

/* The setting converge.always_capture. */
extern bool cvg_always_capture;

/* Is this process the worker of a subscription, or has it set up a replication origin like one? */
extern bool cvg_is_subscriber(void);

/*
 * Does session_replication_role keep the writes and DDL of this process on this node?  Use this in
 * place of a test of that setting.
 */
extern bool cvg_acts_as_replica(void);

#endif							/* CVG_BACKEND_REPLICA_ROLE_H */
