/*-------------------------------------------------------------------------
 *
 * worker_main.h
 *	  What our background processes have in common.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_WORKER_MAIN_H
#define CVG_WORKER_MAIN_H

#include "node/compat.h"

#include "node/backend/wait_event.h"
#include "node/shmem.h"
#include "postmaster/bgworker.h"

/* Passed to a receiver in bgw_extra. */
typedef struct CvgReceiverArg
{
	int			slot;			/* index of its CvgPeerSlot */
	char		name[CVG_NAME_LEN];
} CvgReceiverArg;

StaticAssertDecl(sizeof(CvgReceiverArg) <= BGW_EXTRALEN, "argument must fit");

extern PGDLLEXPORT void cvg_launcher_main(Datum arg);
extern PGDLLEXPORT void cvg_manager_main(Datum arg);
extern PGDLLEXPORT void cvg_receiver_main(Datum arg);
extern PGDLLEXPORT void cvg_comparer_main(Datum arg);
extern PGDLLEXPORT void cvg_asker_main(Datum arg);

/* Describe a worker of type "pg_converge <kind>"; subject, or "", completes its name. */
extern void cvg_worker_init(BackgroundWorker *worker, const char *function,
							const char *kind, const char *subject, Oid dboid);

/*
 * Start such a worker; false if no slot is free.  The handle is allocated in TopMemoryContext.
 * Without one, the caller is not notified and may exit first.  extra may be NULL.
 */
extern bool cvg_worker_launch(const char *function, const char *kind, const char *subject, Oid dboid,
							  const CvgReceiverArg *extra, BackgroundWorkerHandle **handle);

/* Likewise, with any argument of at most BGW_EXTRALEN bytes. */
extern bool cvg_worker_launch_with(const char *function, const char *kind, const char *subject, Oid dboid,
								   const void *extra, size_t size, BackgroundWorkerHandle **handle);

/*
 * Set up signals, connect (to no database if dboid is invalid), and override database and role settings
 * that could end our waits or change what our statements mean.
 */
extern void cvg_worker_start(Oid dboid);

/* Set the session settings that depend on whether the worker applies changes. */
extern void cvg_worker_session(bool applies);

/*
 * Set when this process has settings that it cannot get rid of (schema/run/session_settings.c).  It
 * may finish what it is applying, but must not begin anything else.
 */
extern bool cvg_worker_is_spent;

/* Override a setting for this process. */
extern void cvg_worker_set(const char *name, const char *value);

/* Sleep for the whole time, even if the latch is set. */
extern void cvg_worker_rest(int64 us, CvgWaitEvent event);

/* While on, lock waits repeat the deadlock check, because the other side may close the cycle much later. */
extern void cvg_worker_watch_locks(bool on);

/* Reload the configuration if SIGHUP arrived, and return whether it did. */
extern bool cvg_worker_reload(void);

#endif							/* CVG_WORKER_MAIN_H */
