/*-------------------------------------------------------------------------
 *
 * release_snapshot.h
 *	  Waiting in a function without holding back VACUUM.
 *
 *-------------------------------------------------------------------------
 */
#ifndef CVG_RELEASE_SNAPSHOT_H
#define CVG_RELEASE_SNAPSHOT_H

#include "node/compat.h"

/*
 * Before a wait: if the statement only calls this function, replace its snapshot with an empty one.
 */
extern void cvg_snapshot_give_back(FunctionCallInfo fcinfo);

/* After the last wait: give such a statement a fresh snapshot. */
extern void cvg_snapshot_renew(FunctionCallInfo fcinfo);

#endif							/* CVG_RELEASE_SNAPSHOT_H */
