/*-------------------------------------------------------------------------
 *
 * replica_role.c
 *	  What session_replication_role = replica means in this process.
 *
 * The setting has two kinds of users.  Replication software sets it to apply changes that were made
 * elsewhere, and those changes must not be sent on.  People set it to load data without foreign key
 * checks and triggers, and expect that data on all nodes.  With converge.always_capture on, we tell
 * the two apart, and treat people's sessions like any other session.  With it off, every such
 * process is taken for replication software.
 *
 * Subscribers are recognized by their replication origin, not by the type of their process:
 * pglogical copies the initial rows through an ordinary connection, and job schedulers run people's
 * statements in background workers.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "commands/trigger.h"
#include "node/backend/replica_role.h"
#include "node/backend/scope.h"
#include "node/backend/worker_xact.h"
#include "replication/logicalworker.h"
#include "replication/origin.h"

bool		cvg_always_capture = true;

bool
cvg_is_subscriber(void)
{
	return replorigin_session_origin != InvalidRepOriginId || IsLogicalWorker();
}

bool
cvg_acts_as_replica(void)
{
	/*
	 * our own workers, and any process that applies other nodes' changes, are replication software
	 */
	return SessionReplicationRole == SESSION_REPLICATION_ROLE_REPLICA &&
		(!cvg_always_capture || cvg_is_applying() || cvg_is_subscriber() || cvg_is_worker());
}
