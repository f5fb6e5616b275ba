/*-------------------------------------------------------------------------
 *
 * wait_event.c
 *	  Waiting under a name that pg_stat_activity shows.
 *
 *-------------------------------------------------------------------------
 */
#include "node/compat.h"

#include "miscadmin.h"
#include "node/backend/wait_event.h"
#include "storage/latch.h"

/* The server keeps the names in shared memory, so whoever asks for one gets the same number. */
uint32
cvg_wait_event(CvgWaitEvent event)
{
#ifdef CVG_NAMED_WAIT_EVENTS
	static const char *const names[] = {
		[CVG_WAIT_LAUNCHER_MAIN] = "ConvergeLauncherMain",
		[CVG_WAIT_MANAGER_MAIN] = "ConvergeManagerMain",
		[CVG_WAIT_RECEIVER_MAIN] = "ConvergeReceiverMain",
		[CVG_WAIT_RECEIVER_BACKOFF] = "ConvergeReceiverBackoff",
		[CVG_WAIT_PULL] = "ConvergePull",
		[CVG_WAIT_SYNC] = "ConvergeSync",
		[CVG_WAIT_ATTACH] = "ConvergeAttach",
		[CVG_WAIT_CONNECT] = "ConvergeConnect",
		[CVG_WAIT_COMPARER] = "ConvergeComparer",
		[CVG_WAIT_COMMIT] = "ConvergeCommit",
		[CVG_WAIT_LAG] = "ConvergeMaxLag",
		[CVG_WAIT_STATEMENT] = "ConvergeStatement",
		[CVG_WAIT_MAJORITY] = "ConvergeMajority",
		[CVG_WAIT_TRANSFER] = "ConvergeTransfer",
		[CVG_WAIT_RELAY] = "ConvergeRelay",
		[CVG_WAIT_MIGRATION] = "ConvergeMigration",
		[CVG_WAIT_STANDBY] = "ConvergeStandby",
		[CVG_WAIT_LEADER] = "ConvergeLeader",
	};
	static uint32 numbers[CVG_NUM_WAIT_EVENTS];

	StaticAssertDecl(lengthof(names) == CVG_NUM_WAIT_EVENTS, "a name per event");
	if (numbers[event] == 0)
		numbers[event] = WaitEventExtensionNew(names[event]);
	return numbers[event];
#else
	return PG_WAIT_EXTENSION;
#endif
}

bool
cvg_wait_latch(long timeout_ms, CvgWaitEvent event)
{
	int			rc = WaitLatch(MyLatch, WL_LATCH_SET | WL_TIMEOUT | WL_EXIT_ON_PM_DEATH, timeout_ms, cvg_wait_event(event));

	if (rc & WL_LATCH_SET)
		ResetLatch(MyLatch);
	CHECK_FOR_INTERRUPTS();
	return (rc & WL_LATCH_SET) != 0;
}
