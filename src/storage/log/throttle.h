/*-------------------------------------------------------------------------
 *
 * throttle.h
 *	  Slow commits down while another node is further behind than converge.max_lag.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_LOG_THROTTLE_H
#define CVG_LOG_THROTTLE_H

#include "node/compat.h"

#include "node/shmem.h"

/* From _PG_init(). */
extern void cvg_throttle_init(void);

/* The transaction is about to commit with an entry, and may have to pause afterwards. */
extern void cvg_throttle_commit(CvgDb *db);

#endif							/* CVG_LOG_THROTTLE_H */
