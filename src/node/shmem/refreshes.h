/*-------------------------------------------------------------------------
 *
 * refreshes.h
 *	  Whether a REFRESH MATERIALIZED VIEW may be among the pending commands.
 *
 * Every entry that is applied has to know that, and so has every report.  None of these functions
 * takes a lock.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_SHMEM_REFRESHES_H
#define CVG_SHMEM_REFRESHES_H

#include "node/compat.h"

#include "node/shmem.h"

extern CvgDbArea cvg_refreshes_area;

/* May a refresh be queued?  That is so from before its commit until the manager finds it done. */
extern bool cvg_may_be_refreshing(const CvgDb *db);

/* Note that this transaction queues a refresh; and that such a transaction has ended. */
extern void cvg_refreshes_queuing(CvgDb *db);
extern void cvg_refreshes_queued(CvgDb *db);

/* The manager calls the first before it reads the queue, and the second if that has no refresh. */
extern uint32 cvg_refreshes_before_look(const CvgDb *db);
extern void cvg_refreshes_found_none(CvgDb *db, uint32 before_look);

#endif							/* CVG_SHMEM_REFRESHES_H */
