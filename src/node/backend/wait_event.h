/*-------------------------------------------------------------------------
 *
 * wait_event.h
 *	  Names for what our processes wait for, as pg_stat_activity shows them
 *	  (17 and later; before, all extensions share the event "Extension").
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_BACKEND_WAIT_EVENT_H
#define CVG_BACKEND_WAIT_EVENT_H

#include "node/compat.h"

#include "utils/wait_event.h"

typedef enum CvgWaitEvent
{
	CVG_WAIT_LAUNCHER_MAIN,
	CVG_WAIT_MANAGER_MAIN,
	CVG_WAIT_RECEIVER_MAIN,		/* waits for the peer's answer */
	CVG_WAIT_RECEIVER_BACKOFF,
	CVG_WAIT_PULL,				/* a peer's long poll waits for entries */
	CVG_WAIT_SYNC,				/* wait_for_sync() */
	CVG_WAIT_ATTACH,			/* waits for the manager to start */
	CVG_WAIT_CONNECT,
	CVG_WAIT_COMPARER,			/* between two tables */
	CVG_WAIT_COMMIT,			/* a COMMIT waits for other nodes to have it */
	CVG_WAIT_LAG,				/* a COMMIT pauses for converge.max_lag */
	CVG_WAIT_STATEMENT,			/* a statement waits for what other nodes have */
	CVG_WAIT_MAJORITY,			/* for voters to answer, or for a question to them */
	CVG_WAIT_TRANSFER,			/* for the loaders of a join */
	CVG_WAIT_RELAY,				/* on the connection of a node that only dials out */
	CVG_WAIT_MIGRATION,			/* for the turn to migrate, or for a migration of another node */
	CVG_WAIT_STANDBY,			/* until the standby has what is to be sent to a branch */
	CVG_WAIT_LEADER,			/* for a switchover, or for one of its steps */
	CVG_NUM_WAIT_EVENTS
} CvgWaitEvent;

extern uint32 cvg_wait_event(CvgWaitEvent event);

/* Sleep until our latch is set, which returns true, or the time is up.  Then serve interrupts. */
extern bool cvg_wait_latch(long timeout_ms, CvgWaitEvent event);

#endif							/* CVG_BACKEND_WAIT_EVENT_H */
