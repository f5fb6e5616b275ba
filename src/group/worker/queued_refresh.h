/*-------------------------------------------------------------------------
 *
 * queued_refresh.h
 *	  Running another node's REFRESH MATERIALIZED VIEW while later rows are applied.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_WORKER_QUEUED_REFRESH_H
#define CVG_WORKER_QUEUED_REFRESH_H

#include "node/compat.h"

#include "node/catalog/commands.h"
#include "node/catalog/pending_commands.h"

/* Run a pending refresh, and remove it from the queue.  Begins and commits its own transactions. */
extern void cvg_run_queued_refresh(CvgPendingCommand *job, const CvgCommand *command);

/* Likewise for a postponed refresh (schema/run/postponed_views.c).  ERROR if it fails. */
extern void cvg_run_postponed_refresh(const CvgPendingCommand *job, const CvgCommand *command);

/*
 * Lock the tables that a list of refreshes (CvgPendingCommand *) read, and no others, so that a
 * TRUNCATE waits as for a running refresh.  Call this at each look while they wait.
 */
extern void cvg_guard_sources(List *refreshes);

#endif							/* CVG_WORKER_QUEUED_REFRESH_H */
